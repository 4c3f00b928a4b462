//! CORS: which other sites' pages may call the API from a browser.

use std::time::Duration;

use axum::http::{HeaderName, HeaderValue, Method, Uri, header};
use axum::response::Response;
use tower_http::cors::{AllowOrigin, CorsLayer};
use tower_http::set_header::SetResponseHeaderLayer;

/// How long browsers may cache a preflight response. This is Chromium's maximum.
const PREFLIGHT_MAX_AGE: Duration = Duration::from_hours(2);

/// The configured text is not a valid origin.
#[derive(Debug, thiserror::Error)]
#[error("`{0}` is not a valid origin: expected one like https://shop.example, or `*`")]
pub struct InvalidOrigin(String);

/// The origins whose pages may send commands and read private responses. The API accepts no cookies, so a
/// page gains no credentials from the user who opens it.
#[derive(Debug, Clone, Default)]
pub struct Cors(Option<CorsLayer>);

impl Cors {
    /// Allows the origins in `sites`, or any origin if one of them is `*`.
    ///
    /// # Errors
    /// One of `sites` is not a valid origin.
    pub fn new(sites: &[String]) -> Result<Self, InvalidOrigin> {
        let allowed = match sites {
            [] => return Ok(Self::default()),
            sites if sites.iter().any(|site| site.trim() == "*") => AllowOrigin::any(),
            sites => AllowOrigin::list(
                sites.iter().map(|site| normalize_origin(site)).collect::<Result<Vec<_>, _>>()?,
            ),
        };
        let names = HeaderName::from_static;
        Ok(Self(Some(
            CorsLayer::new()
                .allow_origin(allowed)
                .allow_methods([Method::GET, Method::PUT, Method::POST, Method::PATCH, Method::DELETE])
                .allow_headers([
                    header::AUTHORIZATION,
                    header::CONTENT_TYPE,
                    header::IF_NONE_MATCH,
                    names("idempotency-key"),
                    names("last-event-id"),
                    names("x-request-id"),
                ])
                .expose_headers([
                    header::ETAG,
                    header::RETRY_AFTER,
                    names("ratelimit"),
                    names("ratelimit-policy"),
                    names("x-request-id"),
                ])
                .max_age(PREFLIGHT_MAX_AGE),
        )))
    }

    pub(crate) fn layer(&self) -> Option<CorsLayer> {
        self.0.clone()
    }
}

/// Normalises an origin as browsers send it: the scheme, the host, and the port unless it is the default.
fn normalize_origin(site: &str) -> Result<HeaderValue, InvalidOrigin> {
    let refused = || InvalidOrigin(site.to_owned());
    let uri: Uri = site.trim().trim_end_matches('/').parse().map_err(|_| refused())?;
    let (Some(scheme @ ("http" | "https")), Some(authority)) = (uri.scheme_str(), uri.authority()) else {
        return Err(refused());
    };
    if !matches!(uri.path(), "" | "/") || uri.query().is_some() || authority.as_str().contains('@') {
        return Err(refused());
    }
    let default_port = if scheme == "https" { ":443" } else { ":80" };
    let authority = authority.as_str().to_lowercase();
    let origin = format!("{scheme}://{}", authority.strip_suffix(default_port).unwrap_or(&authority));
    HeaderValue::from_str(&origin).map_err(|_| refused())
}

/// A layer that lets any origin read publicly cacheable responses. The header is the same for all origins, so
/// a shared cache cannot serve one meant for another site.
pub(crate) type PublicCorsLayer = SetResponseHeaderLayer<fn(&Response) -> Option<HeaderValue>>;

pub(crate) fn public_cors_layer() -> PublicCorsLayer {
    fn wildcard_if_public(response: &Response) -> Option<HeaderValue> {
        let cached = response.headers().get(header::CACHE_CONTROL)?;
        cached.as_bytes().starts_with(b"public").then(|| HeaderValue::from_static("*"))
    }
    SetResponseHeaderLayer::overriding(header::ACCESS_CONTROL_ALLOW_ORIGIN, wildcard_if_public)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn origins_are_normalised_and_other_urls_are_rejected() {
        for (written, expected) in [
            ("https://shop.example", "https://shop.example"),
            (" https://Shop.example/ ", "https://shop.example"),
            ("https://shop.example:443", "https://shop.example"),
            ("http://localhost:3000", "http://localhost:3000"),
        ] {
            assert_eq!(normalize_origin(written).unwrap(), expected);
        }
        for wrong in [
            "shop.example",
            "https://shop.example/tickets",
            "https://a@shop.example",
            "ftp://shop.example",
            "",
        ] {
            assert!(normalize_origin(wrong).is_err(), "{wrong}");
        }
    }
}
