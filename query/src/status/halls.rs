//! What a status says of the halls: how many seats are what, and which showings
//! there are. Both are read again only after something of them changed, as the
//! queue view notes it: a join costs nothing here.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::{Duration, Instant};

use parking_lot::RwLock;
use serde::Serialize;
use serde_json::value::RawValue;
use sha2::{Digest, Sha256};
use usher_events::ids::{Hash, OpeningId, SeatId, ShowingId};
use usher_events::plan::{Showing, Titles};
use usher_events::prices::Prices;
use usher_events::states::SeatState;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::queue::HallChanges;
use usher_projector::store::AsOf;
use utoipa::ToSchema;

use crate::state::{QueryState, away};
use crate::status::counts::Counts;
use crate::views::cache::{Cached, Wanted};

/// The booking view is asked so often whatever is noted: notes may be missing
/// while their projection stands still.
pub(crate) const SURE_EVERY: Duration = Duration::from_secs(10);

/// Counts a question to the booking view that others share the answer of.
pub(crate) fn read_bookings(of: &'static str) {
    metrics::counter!("usher_booking_view_reads_total", "of" => of).increment(1);
}

/// A showing.
#[derive(Serialize, ToSchema)]
pub(crate) struct ShowingDocument {
    #[schema(example = "gangnam-1-1900")]
    showing: String,
    #[schema(example = "Lumen Gangnam, hall 1, 19:00")]
    title: String,
    /// Translations of the title, if any.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    #[schema(value_type = std::collections::BTreeMap<String, String>, required = false, example = json!({"ko": "루멘 강남 1관, 19:00"}))]
    titles: Titles,
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-02T10:00:00Z")]
    starts_at: Timestamp,
    /// The venue's IANA time zone, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Asia/Seoul")]
    time_zone: Option<String>,
    /// Name of the hall's seating plan.
    #[schema(example = "gangnam-1")]
    plan: String,
    /// Present only if the showing is cancelled.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    cancelled: bool,
    /// `house` seats that have been released for sale, if any.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    #[schema(value_type = Vec<String>, required = false, example = json!(["H7"]))]
    released: BTreeSet<SeatId>,
    /// End time, if known.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-03-02T12:00:00Z")]
    ends_at: Option<Timestamp>,
    /// The cinema or theatre, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam")]
    venue: Option<String>,
    /// The venue's city or region, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Seoul")]
    region: Option<String>,
    /// The performance's id in the operator's own system, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "0013-20260302-01-4")]
    external_id: Option<String>,
    /// Prices that override the plan's, if any.
    #[serde(skip_serializing_if = "Prices::is_empty")]
    #[schema(required = false)]
    prices: Prices,
}

/// An opening's showings as they are sent.
#[derive(Debug)]
pub(crate) struct Showings {
    pub(crate) all: Vec<Showing>,
    pub(crate) list: Box<RawValue>,
    /// The same wherever the list is the same.
    pub(crate) version: String,
}

impl Showings {
    /// Some showings as they are sent.
    pub(crate) fn list_of<'a>(showings: impl Iterator<Item = &'a Showing>) -> Result<Box<RawValue>, Problem> {
        let document = |showing: &Showing| ShowingDocument {
            showing: showing.showing.to_string(),
            title: showing.title.clone(),
            titles: showing.titles.clone(),
            starts_at: showing.starts_at,
            time_zone: showing.time_zone.clone(),
            plan: showing.plan.to_string(),
            cancelled: showing.cancelled,
            released: showing.released.clone(),
            ends_at: showing.ends_at,
            venue: showing.venue.clone(),
            region: showing.region.clone(),
            external_id: showing.external_id.clone(),
            prices: showing.prices.clone(),
        };
        let listed: Vec<_> = showings.map(document).collect();
        serde_json::value::to_raw_value(&listed).map_err(Problem::internal)
    }

    fn new(showings: Vec<Showing>) -> Result<Self, Problem> {
        let list = Self::list_of(showings.iter())?;
        let mut version = Hash(Sha256::digest(list.get()).into()).to_string();
        version.truncate(16);
        Ok(Self { all: showings, list, version })
    }

    pub(crate) fn are_all_cancelled(&self) -> bool {
        !self.all.is_empty() && self.all.iter().all(|showing| showing.cancelled)
    }
}

/// Something of the booking view, with the position that it is true of.
#[derive(Debug, Clone)]
pub(crate) struct Known<T> {
    pub(crate) value: T,
    pub(crate) position: Offset,
    asked_at: Instant,
}

impl<T: Clone> Known<T> {
    fn is_recent(&self) -> bool {
        self.asked_at.elapsed() < SURE_EVERY
    }

    /// The same as of `position`, if nothing changed up to there.
    fn still(&self, is_as_at: impl FnOnce(Offset) -> bool, position: Offset) -> Option<Self> {
        let is_so = self.is_recent() && is_as_at(self.position);
        is_so.then(|| Self { position: self.position.max(position), ..self.clone() })
    }

    /// What was found, unless more was known: the booking view may be behind.
    /// So the position never goes back.
    fn or_newer(
        found: AsOf<T>,
        is_as_at: impl FnOnce(Offset) -> bool,
        position: Offset,
        known: Option<&Self>,
    ) -> Self {
        let found = Self { value: found.value, position: found.position, asked_at: Instant::now() };
        let found = found.still(is_as_at, position).unwrap_or(found);
        known.filter(|known| known.position > found.position).cloned().unwrap_or(found)
    }
}

/// What is known of an opening's halls.
#[derive(Debug, Clone)]
pub(crate) struct Halls {
    pub(crate) counts: Known<Arc<Counts>>,
    pub(crate) showings: Known<Arc<Showings>>,
}

impl Halls {
    /// The position that both the counts and the showings have reached.
    pub(crate) fn position(&self) -> Offset {
        self.counts.position.min(self.showings.position)
    }

    /// How many seats are in `state`, over all showings.
    pub(crate) fn count(&self, state: SeatState) -> u64 {
        self.counts.value.total(state)
    }

    /// How many seats are free, over the showings that are not cancelled.
    pub(crate) fn free(&self) -> u64 {
        let cancelled = self.showings.value.all.iter().filter(|showing| showing.cancelled);
        self.count(SeatState::Free) - cancelled.map(|showing| self.free_in(&showing.showing)).sum::<u64>()
    }

    /// How many seats of a showing are free.
    pub(crate) fn free_in(&self, showing: &ShowingId) -> u64 {
        self.counts.value.free_in(showing)
    }
}

/// What was noted of changes in an opening's halls.
#[derive(Debug, Default)]
pub(crate) struct Notes {
    /// Whether changes are noted now.
    are_taken: bool,
    /// Up to here anything may have changed.
    from: Offset,
    /// Shared with later notes. Whoever still has these may find a change early, which only causes a read.
    seats: Arc<RwLock<SeatChanges>>,
    /// After the newest change of any seat.
    newest: Offset,
}

/// The position after the newest change of each showing's seats.
#[derive(Debug, Default)]
struct SeatChanges {
    by_showing: HashMap<ShowingId, Offset>,
    in_order: BTreeSet<(Offset, ShowingId)>,
}

impl SeatChanges {
    fn note(&mut self, showing: ShowingId, at: Offset) {
        if let Some(before) = self.by_showing.insert(showing.clone(), at) {
            self.in_order.remove(&(before, showing.clone()));
        }
        self.in_order.insert((at, showing));
    }
}

impl Notes {
    /// With what is noted since.
    fn and(&self, since: HallChanges) -> Self {
        let newest = since.seats.values().copied().max().unwrap_or(0);
        let mut changes = self.seats.write();
        since.seats.into_iter().for_each(|(showing, at)| changes.note(showing, at));
        let seats = Arc::clone(&self.seats);
        // A view that is made anew says an earlier position than it did before.
        let from = self.from.max(since.listed.unwrap_or(0));
        Self { are_taken: since.listed.is_some(), from, seats, newest: self.newest.max(newest) }
    }

    /// Whether the list of showings is as it was at `position`.
    fn lists_as_at(&self, position: Offset) -> bool {
        self.are_taken && self.from <= position
    }

    /// Whether all seats are as they were at `position`.
    fn counts_as_at(&self, position: Offset) -> bool {
        self.lists_as_at(position) && self.newest <= position
    }

    /// Whether the seats of `showing` are as they were at `position`.
    pub(crate) fn seats_as_at(&self, showing: &ShowingId, position: Offset) -> bool {
        self.lists_as_at(position)
            && self.seats.read().by_showing.get(showing).is_none_or(|at| *at <= position)
    }

    /// The showings whose seats changed after `position`.
    fn changed_since(&self, position: Offset) -> Vec<ShowingId> {
        let seats = self.seats.read();
        let newer = seats.in_order.iter().rev().take_while(|(at, _)| *at > position);
        newer.map(|(_, showing)| showing.clone()).collect()
    }
}

impl QueryState {
    /// What is noted of an opening's halls, true of `wanted`.
    pub(crate) async fn notes(
        &self,
        opening: &OpeningId,
        partition: Partition,
        wanted: Wanted,
    ) -> Result<Arc<Cached<Notes>>, Problem> {
        let read = |kept: Option<Arc<Cached<Notes>>>| async move {
            let since = kept.as_ref().map_or(0, |kept| kept.position);
            let found = self.queues.hall_changes(opening, partition, since).await.map_err(away)?;
            let notes = match kept {
                Some(kept) => kept.value.and(found.value),
                None => Notes::default().and(found.value),
            };
            // What the log says does not become untrue where a view begins anew.
            Ok((notes, found.position.max(since)))
        };
        self.notes.get(opening, (), wanted, read).await
    }

    /// What a status says of the halls, true of `at_least` where nothing changed
    /// since it was `known`.
    pub(crate) async fn halls(
        &self,
        opening: &OpeningId,
        partition: Partition,
        at_least: Offset,
        known: Option<&Halls>,
    ) -> Result<Halls, Problem> {
        let kept = self.notes(opening, partition, Wanted::newest(at_least)).await?;
        let (notes, position) = (&kept.value, kept.position);

        let counts = self.counts(opening, partition, &kept, known.map(|known| &known.counts)).await?;

        let known_showings = known.map(|known| &known.showings);
        let lists_as_at = |at| notes.lists_as_at(at);
        let showings = match known_showings.and_then(|known| known.still(lists_as_at, position)) {
            Some(showings) => showings,
            None => {
                read_bookings("showings");
                let found = self.bookings.showings(opening, partition).await.map_err(away)?;
                let AsOf { position: at, takeover, value } = found;
                let found = AsOf { position: at, takeover, value: Arc::new(Showings::new(value)?) };
                Known::or_newer(found, lists_as_at, position, known_showings)
            }
        };
        Ok(Halls { counts, showings })
    }

    /// The seat counts. While the list of showings stays the same, only those that changed are read.
    async fn counts(
        &self,
        opening: &OpeningId,
        partition: Partition,
        notes: &Cached<Notes>,
        known: Option<&Known<Arc<Counts>>>,
    ) -> Result<Known<Arc<Counts>>, Problem> {
        let (position, notes) = (notes.position, &notes.value);
        let counts_as_at = |at| notes.counts_as_at(at);
        if let Some(counts) = known.and_then(|known| known.still(counts_as_at, position)) {
            return Ok(counts);
        }
        read_bookings("counts");
        let Some(base) = known.filter(|base| base.is_recent() && notes.lists_as_at(base.position)) else {
            let found = self.bookings.counts(opening, partition).await.map_err(away)?;
            let found = found.map(|all| Arc::new(Counts::new(&all)));
            return Ok(Known::or_newer(found, counts_as_at, position, known));
        };
        let changed = notes.changed_since(base.position);
        let found = self.bookings.counts_of(opening, partition, &changed).await.map_err(away)?;
        let mut found = found.map(|changed| Arc::new(Counts::clone(&base.value).with(&changed)));
        // The other showings are known only as far as the notes go.
        found.position = found.position.min(position);
        Ok(Known { asked_at: base.asked_at, ..Known::or_newer(found, counts_as_at, position, known) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn changes(listed: Option<Offset>, seats: &[(&str, Offset)]) -> HallChanges {
        let seats = seats.iter().map(|(name, at)| (ShowingId::new(name).unwrap(), *at)).collect();
        HallChanges { listed, seats }
    }

    /// Whether the seats of `evening`, all seats, and the list are as at `position`.
    fn as_at(notes: &Notes, position: Offset) -> [bool; 3] {
        let evening = ShowingId::new("evening").unwrap();
        [notes.seats_as_at(&evening, position), notes.counts_as_at(position), notes.lists_as_at(position)]
    }

    #[test]
    fn what_was_read_before_a_change_is_old_and_the_rest_is_not() {
        let notes = Notes::default().and(changes(Some(3), &[("evening", 5)]));
        assert_eq!(as_at(&notes, 2), [false, false, false]);
        assert_eq!(as_at(&notes, 4), [false, false, true]);
        assert_eq!(as_at(&notes, 5), [true, true, true]);
        let later = notes.and(changes(Some(3), &[("matinee", 9)]));
        assert_eq!(as_at(&later, 8), [true, false, true]);
        assert_eq!(as_at(&later.and(changes(Some(3), &[])), 8), [true, false, true]);
        assert_eq!(as_at(&later.and(changes(Some(12), &[])), 11), [false, false, false]);
    }

    #[test]
    fn where_nobody_notes_anything_may_have_changed() {
        assert_eq!(as_at(&Notes::default().and(changes(None, &[])), Offset::MAX), [false, false, false]);
        let noted = Notes::default().and(changes(Some(7), &[]));
        // A view that is made anew: for a while it notes nothing, then it began earlier.
        let lost = noted.and(changes(None, &[]));
        assert_eq!(as_at(&lost, Offset::MAX), [false, false, false]);
        let again = lost.and(changes(Some(2), &[]));
        assert_eq!((as_at(&again, 6), as_at(&again, 7)), ([false, false, false], [true, true, true]));
    }

    #[test]
    fn a_view_that_is_behind_does_not_take_back_what_is_known() {
        let found = |position| AsOf { position, takeover: None, value: position };
        let known = Known::or_newer(found(4), |at| at >= 4, 9, None);
        assert_eq!((known.value, known.position), (4, 9), "nothing changed from 4 to 9");
        let changed_at_10 = |at| at >= 10;
        let still = Known::or_newer(found(6), changed_at_10, 12, Some(&known));
        assert_eq!((still.value, still.position), (4, 9));
        let caught_up = Known::or_newer(found(10), changed_at_10, 12, Some(&still));
        assert_eq!((caught_up.value, caught_up.position), (10, 12));
    }
}
