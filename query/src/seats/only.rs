//! The `only` query parameter, with which a page fetches just the showings that it displays.

use std::collections::BTreeSet;

use serde::Deserialize;
use usher_events::ids::{InvalidId, ShowingId};
use usher_http::as_of::AsOf;

const MAX_SHOWINGS: usize = 100;

/// Showing ids, separated by commas. By default, all showings.
#[derive(Debug, Default, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct ShowingFilter(Option<BTreeSet<ShowingId>>);

impl ShowingFilter {
    pub(crate) fn includes_all(&self) -> bool {
        self.0.is_none()
    }

    /// The requested ids, or `None` for all showings.
    pub(crate) fn ids(&self) -> Option<&BTreeSet<ShowingId>> {
        self.0.as_ref()
    }

    pub(crate) fn includes(&self, showing: &ShowingId) -> bool {
        self.0.as_ref().is_none_or(|ids| ids.contains(showing))
    }
}

/// Why the `only` query parameter is invalid.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ShowingFilterError {
    #[error("expected at most {MAX_SHOWINGS} showing ids; omit `only` to get all")]
    TooManyShowings,
    #[error(transparent)]
    InvalidShowingId(#[from] InvalidId),
}

impl TryFrom<String> for ShowingFilter {
    type Error = ShowingFilterError;

    fn try_from(ids: String) -> Result<Self, ShowingFilterError> {
        if ids.split(',').count() > MAX_SHOWINGS {
            return Err(ShowingFilterError::TooManyShowings);
        }
        let ids = ids.split(',').map(ShowingId::new);
        Ok(Self(Some(ids.collect::<Result<_, _>>()?)))
    }
}

/// The query parameters of routes that return figures per showing.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ShowingFilterQuery {
    #[serde(default)]
    pub(crate) only: ShowingFilter,
    pub(crate) after: Option<AsOf>,
}
