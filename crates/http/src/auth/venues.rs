//! Keys for a venue. An entry of a staff key's `prefixes` may end in a venue, as in `@Jeju` or `national-@Jeju`.
//!
//! Such a key is kept to its venues in every opening, also under its plain prefixes, because an opening's id says
//! nothing reliable about where its showings are. [`Caller::authorize`] knows no showings, and therefore refuses the
//! key for any opening. A route that keeps to the venues opts in through [`authorize_at_venues`].

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use usher_events::ids::{InvalidId, OpeningId};
use usher_events::venues::{VenueAccess, name_key, venue_key};

use super::{Caller, KeyConfig, KeyKind, Right};
use crate::problem::Problem;

const SEPARATOR: char = '@';

/// The response to a request for something that [`VenueAccess::includes`] rules out.
pub fn other_venue() -> Problem {
    Problem::forbidden("this key is restricted to other venues").with("reason", "other-venue")
}

/// Like [`Caller::authorize`], but also accepts a key for a venue. The caller must then keep to the returned venues.
pub fn authorize_at_venues<'a>(
    caller: &'a Caller,
    right: Right,
    opening: &OpeningId,
) -> Result<(&'a Arc<str>, VenueAccess), Problem> {
    if let Caller::Operator(key) | Caller::Staff(key) = caller
        && let Some(venues @ VenueAccess::Only(_)) = key.config.access_to(opening)
    {
        return Ok((caller.authorize(right, None)?, venues));
    }
    Ok((caller.authorize(right, Some(opening))?, VenueAccess::All))
}

/// Whether `access` reaches all of an opening, given the venue of each of its showings. An opening without showings is
/// at no venue.
pub fn reaches_all<'a>(access: &VenueAccess, venues: impl IntoIterator<Item = Option<&'a str>>) -> bool {
    let venues = BTreeSet::from_iter(venues);

    if venues.is_empty() { access.includes(None) } else { venues.into_iter().all(|it| access.includes(it)) }
}

impl KeyConfig {
    /// What the key reaches in `opening`. `None` if none of its entries matches the opening.
    pub(super) fn access_to(&self, opening: &OpeningId) -> Option<VenueAccess> {
        self.reach().access_to(opening)
    }

    fn reach(&self) -> KeyReach<'_> {
        KeyReach { prefixes: Cow::Borrowed(&self.prefixes), is_staff: !self.kind.rights().is_empty() }
    }
}

/// The openings and venues that a key reaches. It has no secret, so it can be sent to another instance.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct KeyReach<'a> {
    prefixes: Cow<'a, [String]>,
    is_staff: bool,
}

impl KeyReach<'static> {
    /// The reach of the caller's staff key.
    pub fn of_staff(caller: &Caller) -> Result<Self, Problem> {
        Ok(Self { prefixes: Cow::Owned(caller.staff()?.config.prefixes.clone()), is_staff: true })
    }
}

impl KeyReach<'_> {
    /// What the key reaches in `opening`. `None` if none of its entries matches the opening.
    pub fn access_to(&self, opening: &OpeningId) -> Option<VenueAccess> {
        let matches = |prefix: &str| opening.as_str().starts_with(prefix);
        // No opening's id contains the separator, so an entry with a venue never matches as a whole.
        let has_plain_prefix = self.prefixes.is_empty() || self.prefixes.iter().any(|entry| matches(entry));

        let mut venues = BTreeSet::from_iter(self.venue_entries().map(|(_, venue)| venue));
        if venues.is_empty() {
            return has_plain_prefix.then_some(VenueAccess::All);
        }

        if has_plain_prefix {
            venues.insert(venue_key(None));
        } else if !self.venue_entries().any(|(prefix, _)| matches(prefix)) {
            return None;
        }
        Some(VenueAccess::Only(venues))
    }

    /// The prefix and the venue's key of each entry that names a venue. Settings may have invalid ones, which are ignored.
    fn venue_entries(&self) -> impl Iterator<Item = (&str, String)> {
        let entries = self.prefixes.iter().filter_map(|entry| entry.split_once(SEPARATOR));

        entries
            .map(|(prefix, venue)| (prefix, name_key(venue)))
            .filter(|(_, venue)| self.is_staff && !venue.is_empty())
    }
}

/// Why an entry of a key's `prefixes` is invalid.
#[derive(Debug, thiserror::Error)]
pub enum PrefixError {
    /// No opening's id can begin like this.
    #[error(transparent)]
    Prefix(#[from] InvalidId),
    /// No showing can have this venue.
    #[error("expected a venue's name after `@`, on one line, as in `@Jeju`")]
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
