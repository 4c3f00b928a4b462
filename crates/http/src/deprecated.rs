//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `cors`")]
pub mod origins {
    #[deprecated(note = "renamed to `Cors`")]
    pub type Origins = crate::cors::Cors;
    #[deprecated(note = "renamed to `InvalidOrigin`")]
    pub type NoOrigin = crate::cors::InvalidOrigin;
}

#[deprecated(note = "renamed to `openapi`")]
pub mod description {
    pub use crate::openapi::{CommonProblems, ResponseDoc, complete, operations};

    #[cfg(feature = "check")]
    pub mod check {
        pub use crate::openapi::check::{AnsweredRequest, Route};

        #[deprecated(note = "renamed to `ApiSpec`")]
        pub type Description = crate::openapi::check::ApiSpec;
    }
}

#[deprecated(note = "renamed to `ConnectionLimit`")]
pub type Room = crate::server::ConnectionLimit;

#[deprecated(note = "renamed to `QueuePosition`")]
pub type Place<'a> = crate::receipt::QueuePosition<'a>;

pub(crate) mod as_of {
    #[deprecated(note = "renamed to `ParseAsOfError`")]
    pub use crate::as_of::ParseAsOfError as NotAnAsOf;
}

pub(crate) mod auth {
    #[deprecated(note = "renamed to `generate_secret`")]
    pub fn mint() -> String {
        crate::auth::generate_secret()
    }
    #[deprecated(note = "renamed to `generate_key`")]
    pub fn mint_key(
        name: &str,
        kind: crate::auth::KeyKind,
    ) -> (secrecy::SecretString, crate::auth::KeyConfig) {
        crate::auth::generate_key(name, kind)
    }
    #[deprecated(note = "renamed to `decode_secret`")]
    pub fn secret(text: &str) -> Option<[u8; 32]> {
        crate::auth::decode_secret(text)
    }
}

pub(crate) mod body {
    #[deprecated(note = "renamed to `LARGE_LIMIT_BYTES`")]
    pub const LARGE: usize = crate::body::LARGE_LIMIT_BYTES;
    #[deprecated(note = "renamed to `SMALL_LIMIT_BYTES`")]
    pub const SMALL: usize = crate::body::SMALL_LIMIT_BYTES;
}

pub(crate) mod compressed {
    #[deprecated(note = "renamed to `GzipCache`")]
    pub type Compressed = crate::compressed::GzipCache;
}

pub(crate) mod etag {
    #[deprecated(note = "renamed to `strong`")]
    pub fn of(body: &[u8]) -> axum::http::HeaderValue {
        crate::etag::strong(body)
    }
}

pub(crate) mod key_ring {
    #[deprecated(note = "renamed to `derive_key_id`")]
    pub fn id_of(secret: &secrecy::SecretString) -> Result<String, crate::key_ring::KeyRingError> {
        crate::key_ring::derive_key_id(secret)
    }
}

pub(crate) mod openapi {
    #[deprecated(note = "renamed to `CommonProblems`")]
    pub type Common = crate::openapi::CommonProblems;
    #[deprecated(note = "renamed to `ResponseDoc`")]
    pub type Said = crate::openapi::ResponseDoc;
}

#[cfg(feature = "check")]
pub(crate) mod openapi_check {
    #[deprecated(note = "renamed to `AnsweredRequest`")]
    pub type Answered<'a> = crate::openapi::check::AnsweredRequest<'a>;
}

pub(crate) mod pass {
    #[deprecated(note = "renamed to `PassClaims`")]
    pub type Claims = crate::pass::PassClaims;
    #[deprecated(note = "renamed to `MAX_LIFETIME_S`")]
    pub const LASTS_S: i64 = crate::pass::MAX_LIFETIME_S;
    #[deprecated(note = "renamed to `PassError`")]
    pub use crate::pass::PassError as PassRefused;
    #[deprecated(note = "renamed to `looks_like_pass`")]
    pub fn is_meant(credential: &str) -> bool {
        crate::pass::looks_like_pass(credential)
    }
}

pub(crate) mod peer {
    #[deprecated(note = "renamed to `InvalidNetwork`")]
    pub type NoNetwork = crate::peer::InvalidNetwork;
}

pub(crate) mod receipt {
    #[deprecated(note = "renamed to `ReceiptError`")]
    pub use crate::receipt::ReceiptError as NoReceipt;
}

pub(crate) mod server {
    #[deprecated(note = "renamed to `ApiGate`")]
    pub type Gate = crate::server::ApiGate;
    #[deprecated(note = "renamed to `OperationsState`")]
    pub type Operations = crate::server::OperationsState;
    #[deprecated(note = "renamed to `with_middleware`")]
    pub fn layered(
        router: axum::Router,
        timeout: std::time::Duration,
        gate: crate::server::ApiGate,
        origins: &crate::cors::Cors,
    ) -> axum::Router {
        crate::server::with_middleware(router, timeout, gate, origins)
    }
    #[deprecated(note = "renamed to `serve_with_limits`")]
    pub async fn serve_within(
        connection_limit: crate::server::ConnectionLimit,
        readiness: crate::server::Readiness,
        listener: tokio::net::TcpListener,
        router: axum::Router,
        stop: impl std::future::Future<Output = ()> + Send + 'static,
    ) -> std::io::Result<()> {
        crate::server::serve_with_limits(connection_limit, readiness, listener, router, stop).await
    }
}

#[cfg(feature = "check")]
impl crate::openapi::check::ApiSpec {
    #[deprecated(note = "renamed to `validate`")]
    pub fn fits(
        &self,
        schema: &serde_json::Value,
        value: &serde_json::Value,
    ) -> Result<(), (String, String)> {
        self.validate(schema, value)
    }
}

impl crate::auth::Caller {
    #[deprecated(note = "renamed to `authorize`")]
    pub fn with(
        &self,
        right: crate::auth::Right,
        opening: Option<&usher_events::ids::OpeningId>,
    ) -> Result<&std::sync::Arc<str>, crate::problem::Problem> {
        self.authorize(right, opening)
    }
    #[deprecated(note = "renamed to `authorize_staff_read`")]
    pub fn reading_operator(
        &self,
        opening: Option<&usher_events::ids::OpeningId>,
    ) -> Result<&std::sync::Arc<str>, crate::problem::Problem> {
        self.authorize_staff_read(opening)
    }
    #[deprecated(note = "renamed to `authorize_ticket_read`")]
    pub fn reader_of(
        &self,
        opening: &usher_events::ids::OpeningId,
        ticket: &usher_events::ids::Ticket,
    ) -> Result<(), crate::problem::Problem> {
        self.authorize_ticket_read(opening, ticket)
    }
    #[deprecated(note = "renamed to `authorize_opening_read`")]
    pub fn reading_staff(
        &self,
        opening: &usher_events::ids::OpeningId,
    ) -> Result<(), crate::problem::Problem> {
        self.authorize_opening_read(opening)
    }
    #[deprecated(note = "renamed to `authorize_guest_list_read`")]
    pub fn reading_guests(
        &self,
        opening: &usher_events::ids::OpeningId,
    ) -> Result<(), crate::problem::Problem> {
        self.authorize_guest_list_read(opening)
    }
    #[deprecated(note = "renamed to `can_read`")]
    pub fn may_read(
        &self,
        opening: &usher_events::ids::OpeningId,
        ticket: &usher_events::ids::Ticket,
    ) -> bool {
        self.can_read(opening, ticket)
    }
}

impl crate::auth::Keys {
    #[deprecated(note = "renamed to `set_runtime_keys`")]
    pub fn amend(
        &self,
        created: impl Iterator<Item = crate::auth::KeyConfig>,
        revoked: Vec<usher_events::ids::Hash>,
    ) {
        self.set_runtime_keys(created, revoked)
    }
    #[deprecated(note = "renamed to `config_from_plaintext`")]
    pub fn hashed(
        name: &'static str,
        kind: crate::auth::KeyKind,
        key: &secrecy::SecretString,
    ) -> Result<crate::auth::KeyConfig, crate::auth::KeyError> {
        Self::config_from_plaintext(name, kind, key)
    }
}

impl crate::compressed::GzipCache {
    #[deprecated(note = "renamed to `negotiate`")]
    pub fn choose(
        &self,
        request_headers: &axum::http::HeaderMap,
        body: &bytes::Bytes,
        response_headers: &mut axum::http::HeaderMap,
    ) -> bytes::Bytes {
        self.negotiate(request_headers, body, response_headers)
    }
}

impl crate::peer::Peer {
    #[deprecated(note = "renamed to `append_forwarded_for`")]
    pub fn note(self, headers: &mut axum::http::HeaderMap) {
        self.append_forwarded_for(headers)
    }
}

impl crate::peer::Proxies {
    #[deprecated(note = "renamed to `contains`")]
    pub fn contain(&self, address: std::net::IpAddr) -> bool {
        self.contains(address)
    }
}

impl crate::receipt::Receipt {
    #[deprecated(note = "renamed to `verify`")]
    pub fn read(
        text: &str,
        published: &jsonwebtoken::jwk::JwkSet,
    ) -> Result<Self, crate::receipt::ReceiptError> {
        Self::verify(text, published)
    }
}

impl crate::server::ConnectionLimit {
    #[deprecated(note = "renamed to `soft_limit`")]
    pub fn staying(self) -> u64 {
        self.soft_limit()
    }
}

impl crate::server::Readiness {
    #[deprecated(note = "renamed to `set_degraded`")]
    pub fn set_in_part(&self, part: &'static str, fault: String) {
        self.set_degraded(part, fault)
    }
    #[deprecated(note = "renamed to `begin_shutdown`")]
    pub fn leave(&self) {
        self.begin_shutdown()
    }
    #[deprecated(note = "renamed to `unhealthy_parts`")]
    pub fn unwell(&self) -> Vec<&'static str> {
        self.unhealthy_parts()
    }
}

impl crate::problem::Problem {
    #[deprecated(note = "use `Problem::of`, so that the type is in the API reference")]
    pub fn new(status: axum::http::StatusCode, kind: &'static str, title: &'static str) -> Self {
        Self::from_parts(status, kind, title)
    }
    #[deprecated(note = "use `Problem::of`, so that the type is in the API reference")]
    pub fn unavailable(kind: &'static str, detail: impl Into<String>) -> Self {
        Self::unavailable_as(kind, detail)
    }
}
