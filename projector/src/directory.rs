//! The directory answers questions across openings: which of them a venue has, when its halls are in use, which one has
//! a booking, and what each staff key took.
//!
//! In Postgres it is a projection of its own. In memory it is a part of the booking view.

#[cfg(feature = "servers")]
pub mod postgres;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::Arc;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use usher_events::calendar::BusinessDay;
use usher_events::event::{Event, HallChanged, ShowingAdded, ShowingChanged};
use usher_events::halls::ShownNames;
use usher_events::ids::{BookingId, OpeningId, PaymentReference, PlanName, ShowingId};
use usher_events::ledger::Cause;
use usher_events::plan::Showing;
use usher_events::reference::BookingReference;
use usher_events::till::KeyTillLine;
use usher_events::time::Timestamp;
use usher_events::venues::name_key;
use usher_events::{queue_events, sale_events, setup_events, writer_events};
use usher_log::Partition;
use usher_log::record::Offset;

use crate::store::{PositionedEvent, ViewError};
use crate::till::TillSource;

/// How long a closed opening stays current after its sale and its showings, for late questions and refunds.
const STAYS_CURRENT_MS: i64 = 7 * 86_400_000;

/// What the directory knows of an opening.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DirectoryEntry {
    /// Whether the opening was published as a rehearsal. Renaming the opening does not change this.
    pub is_rehearsal: bool,
    pub is_closed: bool,
    closes_at: Timestamp,
    last_showing_at: Timestamp,
    /// The opening's venues, keyed by normalised name. Showings without a venue have the empty key.
    pub venues: BTreeMap<String, NamedVenue>,
    /// The new names of venues and halls that this opening has stated or inherited.
    #[serde(default)]
    pub names: ShownNames,
    /// The offset of the last event that added or changed a showing, or stated facts about halls.
    pub showings_changed: Offset,
    /// The offset of the last event that may have changed which seats the opening sells.
    pub seats_changed: Offset,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamedVenue {
    pub name: String,
    pub region: Option<String>,
}

/// A showing's venue, region and start.
pub(crate) type ShowingPlace<'a> = (Option<&'a str>, Option<&'a str>, Timestamp);

impl DirectoryEntry {
    /// Applies everything except changes to the venues. Returns whether the entry changed.
    pub(crate) fn apply(&mut self, located: &PositionedEvent) -> bool {
        self.names.apply(&located.event);
        let changes_showings =
            !showings_in(&located.event).is_empty() || located.event.hall_facts().is_some();
        if changes_showings {
            self.showings_changed = located.offset;
        }

        if let Event::OpeningScheduled(event) = &*located.event {
            self.is_rehearsal = event.is_rehearsal(&located.opening);
            self.closes_at = event.closes_at;
        } else if let Event::OpeningRescheduled(event) = &*located.event {
            self.closes_at = event.closes_at;
        } else if let Event::OpeningClosed(_) = &*located.event {
            self.is_closed = true;
        } else if !changes_showings && !changes_seats_on_sale(located) {
            return false;
        }

        self.seats_changed = located.offset;
        true
    }

    /// Sets the venues from all of the opening's showings. The result does not depend on their order.
    pub(crate) fn set_places<'a>(&mut self, places: impl Iterator<Item = ShowingPlace<'a>> + Clone) {
        self.last_showing_at = places.clone().map(|(.., starts_at)| starts_at).max().unwrap_or_default();

        self.venues.clear();
        for (name, region) in
            BTreeSet::from_iter(places.map(|(name, region, _)| (name.unwrap_or_default(), region)))
        {
            let named = || NamedVenue { name: name.to_owned(), region: None };
            let venue = self.venues.entry(name_key(name)).or_insert_with(named);
            venue.region = venue.region.take().or(region.map(str::to_owned));
        }
    }

    pub(crate) fn current_until(&self) -> Timestamp {
        let over_at = if self.is_closed { self.closes_at.max(self.last_showing_at).0 } else { i64::MAX };
        Timestamp(over_at.saturating_add(STAYS_CURRENT_MS))
    }

    /// The normalised names of the venues. An opening without showings names no venue either.
    pub(crate) fn venue_keys(&self) -> impl Iterator<Item = &str> {
        self.venues.keys().map(String::as_str).chain(self.venues.is_empty().then_some(""))
    }

    /// Whether a venue lists the opening: it has a showing there, or names no venue at all.
    pub fn is_listed_at(&self, venue_key: &str) -> bool {
        self.venues.contains_key(venue_key) || self.venue_keys().all(str::is_empty)
    }

    /// Whether the opening may take place at a venue, given its normalised name. A missing venue may be any venue.
    pub fn may_be_at(&self, venue_key: &str) -> bool {
        self.venue_keys().any(|own| own.is_empty() || own == venue_key)
    }
}

fn changes_seats_on_sale(located: &PositionedEvent) -> bool {
    located.ledger().iter().any(|entry| matches!(entry.cause, Cause::Blocked(_) | Cause::Unblocked))
}

/// Returns the showings whose title, venue or plan `event` sets.
pub(crate) fn showings_in(event: &Event) -> &[Showing] {
    match event {
        Event::OpeningScheduled(event) => &event.showings,
        Event::ShowingsChanged(event) => &event.showings,
        Event::ShowingAdded(ShowingAdded { showing, .. })
        | Event::ShowingChanged(ShowingChanged { showing, .. })
        | Event::HallChanged(HallChanged { showing, .. }) => std::slice::from_ref(showing),
        setup_events!() | queue_events!() | sale_events!() | writer_events!() => &[],
    }
}

pub type DirectoryEntries = BTreeMap<OpeningId, Arc<DirectoryEntry>>;

#[derive(Debug, Clone, Copy)]
pub enum OpeningSelection<'a> {
    /// The openings that have not closed, or whose sale or last showing is at most a week before this time.
    CurrentAt(Timestamp),
    /// See [`DirectoryEntry::may_be_at`].
    AtVenue(&'a str),
    Named(&'a [OpeningId]),
}

/// Where and when a showing takes place.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct TimetableSlot {
    pub opening: OpeningId,
    pub showing: ShowingId,
    pub title: String,
    pub plan: PlanName,
    pub hall: String,
    pub venue: Option<String>,
    pub time_zone: Option<String>,
    pub starts_at: Timestamp,
    pub ends_at: Option<Timestamp>,
    pub external_id: Option<String>,
    pub shares_hall: bool,
    pub sale_ended: bool,
    pub film_code: Option<String>,
    pub age_rating: Option<String>,
    pub distributor: Option<String>,
}

/// Selects showings that are not cancelled.
#[derive(Debug, Clone)]
pub struct SlotFilter {
    pub openings: Vec<OpeningId>,
    pub venue_keys: Option<Vec<String>>,
    pub hall_key: Option<String>,
    pub external_ids: Option<BTreeSet<String>>,
    /// Matches the showings that touch this period. For one without an end, only its start counts.
    pub period: RangeInclusive<Timestamp>,
    pub limit: usize,
}

/// The ids that a search text can be.
#[derive(Debug, Clone)]
pub struct BookingSearch {
    pub booking: Option<BookingId>,
    pub reference: Option<BookingReference>,
    pub payment: Option<PaymentReference>,
}

impl BookingSearch {
    pub fn new(text: &str) -> Self {
        Self {
            booking: text.parse().map(BookingId).ok(),
            reference: text.parse().ok(),
            payment: PaymentReference::new(text).ok(),
        }
    }
}

/// Selects lines of the till by key.
#[derive(Debug, Clone)]
pub enum KeyTillFilter {
    /// Those with one of these spellings of a venue; see [`TillSource::venue`].
    Venues(BTreeSet<String>),
    /// Those of the keys with these names.
    Keys(BTreeSet<String>),
}

/// How far the directory and the booking view have read one partition.
#[derive(Debug, Clone, Copy)]
pub struct DirectoryProgress {
    pub directory: Offset,
    pub booking: Offset,
}

#[async_trait]
pub trait DirectoryReader: Send + Sync + 'static {
    async fn progress(&self) -> Result<BTreeMap<Partition, DirectoryProgress>, ViewError>;

    async fn entries(&self, selection: OpeningSelection<'_>) -> Result<DirectoryEntries, ViewError>;

    /// Returns the matching showings in arbitrary order.
    async fn slots(&self, filter: &SlotFilter) -> Result<Vec<TimetableSlot>, ViewError>;

    /// Returns those of `openings` that have a matching booking or payment.
    async fn openings_with(
        &self,
        openings: &[OpeningId],
        search: &BookingSearch,
    ) -> Result<BTreeSet<OpeningId>, ViewError>;

    /// Returns where the matching lines on `days` come from, with their keys' names.
    async fn key_till_sources(
        &self,
        days: &RangeInclusive<BusinessDay>,
        filter: &KeyTillFilter,
    ) -> Result<BTreeSet<(TillSource, String)>, ViewError>;

    /// Returns what each staff key took and paid out in each opening, in arbitrary order.
    async fn key_till(
        &self,
        days: &RangeInclusive<BusinessDay>,
        filter: &KeyTillFilter,
    ) -> Result<Vec<(OpeningId, KeyTillLine)>, ViewError>;
}
