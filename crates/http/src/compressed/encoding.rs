//! Chooses a response's encoding from `Accept-Encoding` (RFC 9110, section 12.5.3).

use axum::http::{HeaderMap, header};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Encoding {
    Brotli,
    Gzip,
    Identity,
}

impl Encoding {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Brotli => "br",
            Self::Gzip => "gzip",
            Self::Identity => "identity",
        }
    }

    /// The offered encoding with the highest weight, and the first among equals. A client that accepts none
    /// gets `Identity`, which is more useful than an error.
    pub(super) fn preferred(headers: &HeaderMap, offered: &[Self]) -> Self {
        let mut best = Self::Identity;
        let mut best_weight = 0.0;
        for &encoding in offered {
            let weight = weight(headers, encoding.name()).or_else(|| weight(headers, "*")).unwrap_or(0.0);
            if weight > best_weight {
                best = encoding;
                best_weight = weight;
            }
        }
        best
    }
}

/// The weight of `name`, if the request lists it. A malformed weight counts as a refusal.
fn weight(headers: &HeaderMap, name: &str) -> Option<f32> {
    let lists = headers.get_all(header::ACCEPT_ENCODING).iter().filter_map(|value| value.to_str().ok());
    let (_, parameter) = lists
        .flat_map(|list| list.split(','))
        .map(|entry| entry.split_once(';').unwrap_or((entry, "q=1")))
        .find(|(listed, _)| listed.trim().eq_ignore_ascii_case(name))?;
    let value = parameter.trim().strip_prefix(['q', 'Q']).and_then(|rest| rest.strip_prefix('='));
    Some(value.and_then(|value| value.parse().ok()).unwrap_or(0.0))
}

#[cfg(test)]
mod tests {
    use super::Encoding::{Brotli, Gzip, Identity};
    use super::*;

    #[test]
    fn the_highest_weight_wins_and_a_name_overrides_the_wildcard() {
        for (accepted, expected) in [
            ("gzip, deflate, br, zstd", Brotli),
            ("*", Brotli),
            ("BR ; Q=0.001", Brotli),
            ("gzip, deflate", Gzip),
            ("br;q=0.5, gzip;q=0.8", Gzip),
            ("*, br;q=0", Gzip),
            ("br;q=high, gzip", Gzip),
            ("br;q=0.5, identity", Identity),
            ("br;q=0.0, gzip;q=0", Identity),
            ("*;q=0", Identity),
            ("", Identity),
        ] {
            let headers = HeaderMap::from_iter([(header::ACCEPT_ENCODING, accepted.parse().unwrap())]);
            assert_eq!(Encoding::preferred(&headers, &[Brotli, Gzip, Identity]), expected, "{accepted}");
        }
    }
}
