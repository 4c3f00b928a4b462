//! Parses the address of a running usher instance.

use hyper::Uri;
use hyper::header::HeaderValue;

use super::error::RehearsalError;

/// A server address, parsed from `http://host:port`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Address {
    pub(super) host: String,
    pub(super) port: u16,
    pub(super) host_header: HeaderValue,
}

impl Address {
    pub(super) fn parse(text: &str) -> Result<Self, RehearsalError> {
        let invalid = |why| Err(RehearsalError::InvalidAddress(text.to_owned(), why));
        let Ok(uri) = text.trim_end_matches('/').parse::<Uri>() else {
            return invalid("is not a URL like http://127.0.0.1:8080");
        };
        match uri.scheme_str() {
            Some("http") => {}
            Some("https") => {
                return invalid("a rehearsal uses plain HTTP; give the address behind the TLS proxy");
            }
            _ => return invalid("is not a URL like http://127.0.0.1:8080"),
        }
        let plain = matches!(uri.path(), "" | "/") && uri.query().is_none();
        let authority = uri.authority().filter(|authority| plain && !authority.as_str().contains('@'));
        let Some(authority) = authority else {
            return invalid("expected host and port only, and keys in the settings");
        };
        let Ok(host_header) = HeaderValue::from_str(authority.as_str()) else {
            return invalid("invalid host");
        };
        let host = authority.host().trim_start_matches('[').trim_end_matches(']').to_owned();
        Ok(Self { host, port: authority.port_u16().unwrap_or(80), host_header })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_host_and_port_from_a_url() {
        let address = Address::parse("http://127.0.0.1:8081/").unwrap();
        assert_eq!((address.host.as_str(), address.port), ("127.0.0.1", 8081));
        let address = Address::parse("http://[::1]").unwrap();
        assert_eq!((address.host.as_str(), address.port), ("::1", 80));
    }

    #[test]
    fn urls_with_credentials_paths_or_unsupported_schemes_are_rejected() {
        for invalid in ["", "127.0.0.1:8080", "https://a", "http://key@a:1", "http://a/b", "http://a?b"] {
            assert!(Address::parse(invalid).is_err(), "{invalid}");
        }
    }
}
