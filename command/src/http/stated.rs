//! Reads the event metadata that a request states in its query string.

use std::convert::Infallible;

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use usher_events::metadata::Metadata;

/// The longest query string whose statements count. It bounds the writer's work, and lets a statement fit into the
/// headers of a forwarded batch. The longest venue fits in any script.
const MAX_QUERY_BYTES: usize = 4 * 1024;

/// Describes the query parameter `method`, which [`Stated`] reads.
#[derive(utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
#[allow(dead_code, reason = "only describes a parameter")]
pub(super) struct MethodParam {
    /// Staff only: how the money changed hands, for the till. `cash`, `card` or `other`; any other value counts as not
    /// stated. A retry cannot change it
    #[param(example = "cash")]
    method: Option<String>,
}

/// What a request's sender stated. It never refuses a request, because metadata decides nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Stated(pub(super) Metadata);

impl Stated {
    pub(super) fn from_query(query: &str) -> Self {
        if query.is_empty() || query.len() > MAX_QUERY_BYTES {
            return Self::default();
        }
        Self(Metadata::from_members(form_urlencoded::parse(query.as_bytes())))
    }

    /// The inverse of [`Self::from_query`]. The result contains no comma.
    pub(super) fn to_query(&self) -> String {
        if self.0.is_empty() {
            return String::new();
        }
        form_urlencoded::Serializer::new(String::new()).extend_pairs(self.0.members()).finish()
    }
}

impl<S: Send + Sync> FromRequestParts<S> for Stated {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        Ok(Self::from_query(parts.uri.query().unwrap_or_default()))
    }
}

#[cfg(test)]
mod tests {
    use usher_events::limits::MAX_VENUE_CHARS;

    use super::*;

    #[test]
    fn the_longest_venue_in_the_widest_characters_can_be_stated() {
        let stated = Stated(Metadata::from_members([("venue".to_owned(), "🎬".repeat(MAX_VENUE_CHARS))]));

        assert_eq!(Stated::from_query(&stated.to_query()), stated);
    }
}
