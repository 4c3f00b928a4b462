//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `rotation`")]
pub mod renewed {
    pub use crate::rotation::RotationListener;

    #[deprecated(note = "renamed to `Rotating`")]
    pub type Renewed<T> = crate::rotation::Rotating<T>;
    #[deprecated(note = "renamed to `RotationTrigger`")]
    pub type Renewals = crate::rotation::RotationTrigger;
}

impl crate::rotation::RotationListener {
    #[deprecated(note = "renamed to `trigger`")]
    pub fn renewals(&self) -> crate::rotation::RotationTrigger {
        self.trigger()
    }
}

#[cfg(feature = "servers")]
pub(crate) mod database {
    #[deprecated(note = "renamed to `connect_options`")]
    pub fn options(
        url: &str,
        username: &str,
        password: &str,
    ) -> Result<sqlx::postgres::PgConnectOptions, sqlx::Error> {
        crate::database::connect_options(url, username, password)
    }
}

pub(crate) mod rotation {
    #[deprecated(note = "renamed to `RotationListener`")]
    pub type Asking = crate::rotation::RotationListener;
}

pub(crate) mod trust {
    #[deprecated(note = "renamed to `tls_client_config`")]
    pub fn tls() -> Result<rustls::ClientConfig, rustls::Error> {
        crate::trust::tls_client_config()
    }
}

impl crate::fetch::Fetcher {
    #[deprecated(note = "renamed to `send`")]
    pub async fn ask(
        &self,
        request: http::Request<http_body_util::Full<bytes::Bytes>>,
        max_bytes: usize,
        timeout: std::time::Duration,
    ) -> Result<(http::StatusCode, bytes::Bytes), crate::fetch::FetchError> {
        self.send(request, max_bytes, timeout).await
    }
}

impl crate::rotation::RotationListener {
    #[deprecated(note = "renamed to `wait_for_request`")]
    pub async fn asked(&self) {
        self.wait_for_request().await
    }
    #[deprecated(note = "renamed to `report_result`")]
    pub fn answered(&self, rotated: bool) {
        self.report_result(rotated)
    }
}

impl crate::rotation::RotationTrigger {
    #[deprecated(note = "renamed to `request_refresh`")]
    pub fn ask(&self) -> bool {
        self.request_refresh()
    }
}

impl crate::token::ClientCredentials {
    #[deprecated(note = "renamed to `fetch_token`")]
    pub async fn token(
        &self,
        fetcher: &crate::fetch::Fetcher,
    ) -> Result<crate::token::Token, crate::token::TokenError> {
        self.fetch_token(fetcher).await
    }
}

impl<T> crate::rotation::Rotating<T> {
    #[deprecated(note = "renamed to `is_stale`")]
    pub fn is_old(&self, value: &std::sync::Arc<T>) -> bool {
        self.is_stale(value)
    }
    #[deprecated(note = "renamed to `wait_for_replacement`")]
    pub async fn after(&self, refused: &std::sync::Arc<T>) -> bool {
        self.wait_for_replacement(refused).await
    }
}
