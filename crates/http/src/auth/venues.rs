//! Keys for one venue. An entry of a key's `prefixes` may end in a venue, as in `national-@Jeju`.
//!
//! No opening's id contains `@`, so such an entry matches nothing as a prefix. [`Caller::authorize`] therefore
//! refuses it. A route that can keep to a venue opts in through [`authorize_at_venues`].

use std::collections::BTreeSet;
use std::sync::Arc;

use usher_events::ids::{InvalidId, OpeningId};
use usher_events::venues::{VenueAccess, name_key};

use super::{Caller, KeyConfig, KeyKind, Right};
use crate::problem::Problem;

const SEPARATOR: char = '@';

/// The response to a request for something that [`VenueAccess::includes`] rules out.
pub fn other_venue() -> Problem {
    Problem::forbidden("this key is restricted to other venues").with("reason", "other-venue")
}

/// Like [`Caller::authorize`], but also accepts a key that covers only some venues of `opening`. The caller must then
/// keep to the returned venues.
pub fn authorize_at_venues<'a>(
    caller: &'a Caller,
    right: Right,
    opening: &OpeningId,
) -> Result<(&'a Arc<str>, VenueAccess), Problem> {
    let venues = match caller {
        Caller::Operator(key) | Caller::Staff(key) if right.is_granted_by_venue() => {
            key.config.venues_in(opening)
        }
        _ => BTreeSet::new(),
    };

    if venues.is_empty() {
        Ok((caller.authorize(right, Some(opening))?, VenueAccess::All))
    } else {
        Ok((caller.authorize(right, None)?, VenueAccess::Only(venues)))
    }
}

impl KeyConfig {
    pub(super) fn covers_whole(&self, opening: &OpeningId) -> bool {
        self.prefixes.is_empty()
            || self.prefixes.iter().any(|prefix| opening.as_str().starts_with(prefix.as_str()))
    }

    pub(super) fn covers_any_whole_opening(&self) -> bool {
        self.prefixes.is_empty() || self.prefixes.iter().any(|entry| !entry.contains(SEPARATOR))
    }

    /// The venues to which the key is restricted in `opening`. Empty if it covers all of the opening, or none of it.
    pub(super) fn venues_in(&self, opening: &OpeningId) -> BTreeSet<String> {
        if self.covers_whole(opening) {
            return BTreeSet::new();
        }

        let entries = self.prefixes.iter().filter_map(|entry| entry.split_once(SEPARATOR));
        let matching = entries.filter(|(prefix, _)| opening.as_str().starts_with(prefix));
        matching.map(|(_, venue)| name_key(venue)).filter(|key| !key.is_empty()).collect()
    }
}

/// Why an entry of a key's `prefixes` is invalid.
#[derive(Debug, thiserror::Error)]
pub enum PrefixError {
    /// No opening's id can begin like this.
    #[error(transparent)]
    Prefix(#[from] InvalidId),
    /// No showing can have this venue.
    #[error("expected a venue's name after `@`, on one line, as in `national-@Jeju`")]
    Venue,
    /// The key's role is not staff.
    #[error("only staff keys can be restricted to a venue; give a merchant or channel key a plain prefix")]
    Role,
}

/// Checks one entry of the `prefixes` of a key with the role `kind`.
pub fn check_prefix(entry: &str, kind: KeyKind) -> Result<(), PrefixError> {
    let Some((prefix, venue)) = entry.split_once(SEPARATOR) else {
        return Ok(OpeningId::new(entry).map(drop)?);
    };

    if !prefix.is_empty() {
        OpeningId::new(prefix)?;
    }
    if name_key(venue).is_empty() || venue.chars().any(char::is_control) {
        return Err(PrefixError::Venue);
    }
    if kind.rights().is_empty() {
        return Err(PrefixError::Role);
    }
    Ok(())
}

/// Reports a configured key's invalid entries. They are not refused, because earlier releases started with them.
pub(super) fn warn_of_invalid_prefixes(config: &KeyConfig) {
    for entry in &config.prefixes {
        if let Err(error) = check_prefix(entry, config.kind)
            && !entry.is_empty()
        {
            tracing::warn!(key = config.name, entry, %error, "an entry of this key's `prefixes` is invalid");
        }
    }
}
