//! The seat counts and showings in a status. They are read from the booking view again only when the queue
//! view records a change to them, so joins cause no reads.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use futures::TryFutureExt;
use parking_lot::RwLock;
use tokio::time::{Instant, timeout};
use usher_events::halls::ShownNames;
use usher_events::ids::{OpeningId, ShowingId};
use usher_events::policy::Policy;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::queue::HallChanges;
use usher_projector::store::AsOf;

use crate::state::{QueryState, view_unavailable};
use crate::status::counts::OpeningSeatCounts;
use crate::status::showings::ShowingList;
use crate::views::after::RequiredViews;
use crate::views::cache::{Cached, Freshness};

/// The booking view is checked at least this often, because recorded changes may be missing while the queue
/// projection is stalled.
pub(crate) const FORCED_REFRESH_INTERVAL: Duration = Duration::from_secs(10);

/// How long a seat map waits for the queue view before it reads the booking view instead.
const CHANGE_LOG_TIMEOUT: Duration = Duration::from_millis(100);

/// Increments the metric for reads of the booking view whose result is shared between requests.
pub(crate) fn count_booking_view_read(query_kind: &'static str) {
    metrics::counter!("usher_booking_view_reads_total", "of" => query_kind).increment(1);
}

/// A value from the booking view, with the log position at which it is known to be valid.
#[derive(Debug, Clone)]
pub(crate) struct Versioned<T> {
    pub(crate) value: T,
    pub(crate) position: Offset,
    read_at: Instant,
}

impl<T: Clone> Versioned<T> {
    fn is_recent(&self) -> bool {
        self.read_at.elapsed() < FORCED_REFRESH_INTERVAL
    }

    /// Returns the value as valid at `position`, if it was read recently and has not changed since.
    fn reuse_if_unchanged(
        &self,
        is_unchanged_since: impl FnOnce(Offset) -> bool,
        position: Offset,
    ) -> Option<Self> {
        let is_valid = self.is_recent() && is_unchanged_since(self.position);
        is_valid.then(|| Self { position: self.position.max(position), ..self.clone() })
    }

    /// Returns the newer of the value just read and the previous one. The booking view may lag, and the
    /// position must never go backwards.
    fn newest_of(
        found: AsOf<T>,
        is_unchanged_since: impl FnOnce(Offset) -> bool,
        position: Offset,
        previous: Option<&Self>,
    ) -> Self {
        let found = Self { value: found.value, position: found.position, read_at: Instant::now() };
        let found = found.reuse_if_unchanged(is_unchanged_since, position).unwrap_or(found);
        previous.filter(|previous| previous.position > found.position).cloned().unwrap_or(found)
    }
}

/// An opening's seat counts and showings, as last read from the booking view.
#[derive(Debug, Clone)]
pub(crate) struct HallSummary {
    pub(crate) counts: Versioned<Arc<OpeningSeatCounts>>,
    pub(crate) showings: Versioned<Arc<ShowingList>>,
}

impl HallSummary {
    /// The position that both the counts and the showings have reached.
    pub(crate) fn position(&self) -> Offset {
        self.counts.position.min(self.showings.position)
    }

    /// Returns the number of seats in `state`, over all showings.
    pub(crate) fn seats_in_state(&self, state: SeatState) -> u64 {
        self.counts.value.total(state)
    }

    /// Returns the number of free seats in the showings that are on sale.
    pub(crate) fn free_seat_count(&self, policy: &Policy, now: Timestamp) -> u64 {
        let showings = self.showings.value.showings.iter();
        let off_sale = showings.filter(|showing| !policy.is_on_sale(showing, now));
        self.seats_in_state(SeatState::Free)
            - off_sale.map(|showing| self.free_seats_in_showing(&showing.showing)).sum::<u64>()
    }

    /// Returns how many of the seats in [`Self::free_seat_count`] are set aside.
    pub(crate) fn set_aside_seat_count(&self, policy: &Policy, now: Timestamp) -> u64 {
        if !self.counts.value.has_set_aside_seats() {
            return 0;
        }

        let on_sale = self.showings.value.showings.iter().filter(|showing| policy.is_on_sale(showing, now));
        on_sale.map(|showing| self.set_aside_in_showing(&showing.showing)).sum()
    }

    /// Returns how many of a showing's free seats are set aside.
    pub(crate) fn set_aside_in_showing(&self, showing: &ShowingId) -> u64 {
        self.counts.value.set_aside_in_showing(showing)
    }

    /// Returns the number of free seats in a showing.
    pub(crate) fn free_seats_in_showing(&self, showing: &ShowingId) -> u64 {
        self.counts.value.free_seats_in_showing(showing)
    }
}

/// The positions at which an opening's showings and seats last changed, according to the queue view.
#[derive(Debug, Default)]
pub(crate) struct HallChangeLog {
    /// Whether the queue view currently tracks changes to the opening's showings and seats.
    is_tracked: bool,
    /// The position of the last change to the list of showings.
    list_changed_at: Offset,
    /// When each showing's seats last changed. Shared between copies of this log, so an older copy may see a
    /// change early, which only causes an extra read.
    seat_changes: Arc<RwLock<SeatChangePositions>>,
    /// The log position just after the latest change to any seat.
    seats_changed_at: Offset,
}

/// The position after the latest change of each showing's seats.
#[derive(Debug, Default)]
struct SeatChangePositions {
    by_showing: HashMap<ShowingId, Offset>,
    by_position: BTreeSet<(Offset, ShowingId)>,
}

impl SeatChangePositions {
    fn record(&mut self, showing: ShowingId, at: Offset) {
        if let Some(before) = self.by_showing.insert(showing.clone(), at) {
            self.by_position.remove(&(before, showing.clone()));
        }
        self.by_position.insert((at, showing));
    }
}

impl HallChangeLog {
    /// Returns a log of only the changes in `all`.
    fn new(all: HallChanges) -> Self {
        Self::default().merged_with(all)
    }

    /// Returns a copy that also includes the changes in `since`.
    fn merged_with(&self, since: HallChanges) -> Self {
        let newest = since.seats.values().copied().max().unwrap_or(0);
        let mut changes = self.seat_changes.write();
        since.seats.into_iter().for_each(|(showing, at)| changes.record(showing, at));

        // A view that is being rebuilt reports earlier positions than before, so take the maximum.
        Self {
            is_tracked: since.listed.is_some(),
            list_changed_at: self.list_changed_at.max(since.listed.unwrap_or(0)),
            seat_changes: Arc::clone(&self.seat_changes),
            seats_changed_at: self.seats_changed_at.max(newest),
        }
    }

    /// Whether the list of showings is unchanged since `position`.
    pub(crate) fn is_list_unchanged_since(&self, position: Offset) -> bool {
        self.is_tracked && self.list_changed_at <= position
    }

    /// Whether all seats are unchanged since `position`.
    fn are_counts_unchanged_since(&self, position: Offset) -> bool {
        self.is_list_unchanged_since(position) && self.seats_changed_at <= position
    }

    /// Whether the seats of `showing` are unchanged since `position`.
    pub(crate) fn are_seats_unchanged_since(&self, showing: &ShowingId, position: Offset) -> bool {
        self.last_seat_change(showing).is_some_and(|at| at <= position)
    }

    /// The position after the latest change to `showing` or its seats. `None` if changes are not tracked.
    pub(crate) fn last_seat_change(&self, showing: &ShowingId) -> Option<Offset> {
        let own = self.seat_changes.read().by_showing.get(showing).copied();
        self.is_tracked.then(|| own.unwrap_or(self.list_changed_at))
    }

    /// The showings whose seats changed after `position`.
    pub(crate) fn showings_changed_since(&self, position: Offset) -> Vec<ShowingId> {
        let seats = self.seat_changes.read();
        let newer = seats.by_position.iter().rev().take_while(|(at, _)| *at > position);
        newer.map(|(_, showing)| showing.clone()).collect()
    }
}

impl QueryState {
    /// Returns an opening's hall change log with the requested freshness.
    pub(crate) async fn hall_change_log(
        &self,
        opening: &OpeningId,
        partition: Partition,
        freshness: Freshness,
    ) -> Result<Arc<Cached<HallChangeLog>>, Problem> {
        let read = |cached: Option<Arc<Cached<HallChangeLog>>>| async move {
            let since = cached.as_ref().map_or(0, |cached| cached.position);
            let read_since =
                |since| self.queues.hall_changes(opening, partition, since).map_err(view_unavailable);
            let found = read_since(since).await?;

            let change_log = match cached {
                // After an opening's queue is archived, the view starts its record anew, and what was merged before may
                // then lack a change.
                Some(cached) if found.value.listed > Some(cached.value.list_changed_at) => {
                    read_since(0).await?.map(HallChangeLog::new)
                }
                Some(cached) => found.map(|changes| cached.value.merged_with(changes)),
                None => found.map(HallChangeLog::new),
            };
            // Never lower the position: changes already seen remain valid while the view is rebuilt.
            Ok::<_, Problem>((change_log.value, change_log.position.max(since)))
        };
        self.hall_changes.get(opening, (), freshness, read).await
    }

    /// Returns the position up to which the seats of `showing` are as they were at `read_at`. `None` if they have changed,
    /// or if the queue view cannot tell: it is unavailable, or behind the booking view.
    pub(crate) async fn seats_unchanged_until(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        read_at: Offset,
    ) -> Option<Offset> {
        let booking_position = self.rebuild_guard.booking_position(partition)?;
        let read = self.hall_change_log(opening, partition, Freshness::latest(booking_position));
        let change_log = timeout(CHANGE_LOG_TIMEOUT, read).await.ok()?.ok()?;

        let is_unchanged = change_log.position >= booking_position
            && change_log.value.are_seats_unchanged_since(showing, read_at);
        is_unchanged.then(|| change_log.position.max(read_at))
    }

    /// Returns an opening's seat counts and showings as of log position `at_least`, reusing the unchanged
    /// parts of `previous`.
    pub(crate) async fn hall_summary(
        &self,
        opening: &OpeningId,
        partition: Partition,
        at_least: Offset,
        previous: Option<&HallSummary>,
    ) -> Result<HallSummary, Problem> {
        let cached = self.hall_change_log(opening, partition, Freshness::latest(at_least)).await?;
        let change_log = &cached.value;
        let position = cached.position;

        let renewed = self.renew_summary(previous, partition, position).await?;
        let previous = renewed.as_ref();

        let counts =
            self.seat_counts(opening, partition, &cached, previous.map(|previous| &previous.counts)).await?;

        let previous_showings = previous.map(|previous| &previous.showings);
        let is_list_unchanged = |at| change_log.is_list_unchanged_since(at);
        let showings = match previous_showings
            .and_then(|previous| previous.reuse_if_unchanged(is_list_unchanged, position))
        {
            Some(showings) => showings,
            None => {
                count_booking_view_read("showings");
                let found = self.bookings.showings(opening, partition).await.map_err(view_unavailable)?;
                let AsOf { position: at, takeover, value } = found;
                let names = self.shown_names(opening, partition).await?;
                let list = match previous_showings.map(|previous| &previous.value) {
                    Some(known) if known.is_up_to_date(&value, &names) => Arc::clone(known),
                    known => Arc::new(
                        self.showing_list(opening, partition, value, names, known.map(Arc::as_ref)).await?,
                    ),
                };
                let found = AsOf { position: at, takeover, value: list };
                Versioned::newest_of(found, is_list_unchanged, position, previous_showings)
            }
        };
        Ok(HallSummary { counts, showings })
    }

    /// Returns 503 if the booking view has stalled at `position`, before it got the opening's showings. Call it before
    /// saying that there are none.
    pub(crate) async fn check_showings_known(
        &self,
        opening: &OpeningId,
        partition: Partition,
        position: Offset,
    ) -> Result<(), Problem> {
        let Err(stalled) = self.rebuild_guard.check_not_stalled(partition, RequiredViews::Booking) else {
            return Ok(());
        };
        let change_log = self.hall_change_log(opening, partition, Freshness::latest(0)).await?;
        if change_log.value.is_list_unchanged_since(position) { Ok(()) } else { Err(stalled) }
    }

    /// Returns the new names of venues and halls that an opening has stated or inherited.
    pub(crate) async fn shown_names(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<ShownNames, Problem> {
        Ok(self.bookings.shown_names(opening, partition, Offset::MAX).await.map_err(view_unavailable)?.value)
    }

    /// Spares `summary` its forced refresh if the change log, at `position`, covers all that the booking view has. A
    /// chain's doors would otherwise have every programme read again and again.
    async fn renew_summary(
        &self,
        summary: Option<&HallSummary>,
        partition: Partition,
        position: Offset,
    ) -> Result<Option<HallSummary>, Problem> {
        let Some(mut summary) = summary.cloned() else { return Ok(None) };

        let is_due = !(summary.counts.is_recent() && summary.showings.is_recent());
        if is_due && self.bookings.reached(partition).await.map_err(view_unavailable)?.position <= position {
            summary.counts.read_at = Instant::now();
            summary.showings.read_at = Instant::now();
        }
        Ok(Some(summary))
    }

    /// Returns the seat counts. While the list of showings is unchanged, only showings whose seats changed
    /// are read.
    async fn seat_counts(
        &self,
        opening: &OpeningId,
        partition: Partition,
        change_log: &Cached<HallChangeLog>,
        previous: Option<&Versioned<Arc<OpeningSeatCounts>>>,
    ) -> Result<Versioned<Arc<OpeningSeatCounts>>, Problem> {
        let position = change_log.position;
        let change_log = &change_log.value;
        let are_counts_unchanged = |at| change_log.are_counts_unchanged_since(at);
        if let Some(counts) =
            previous.and_then(|previous| previous.reuse_if_unchanged(are_counts_unchanged, position))
        {
            return Ok(counts);
        }

        count_booking_view_read("counts");
        let Some(base) =
            previous.filter(|base| base.is_recent() && change_log.is_list_unchanged_since(base.position))
        else {
            let found = self.bookings.counts(opening, partition).await.map_err(view_unavailable)?;
            let found = found.map(|all| Arc::new(OpeningSeatCounts::new(&all)));
            return Ok(Versioned::newest_of(found, are_counts_unchanged, position, previous));
        };

        let changed = change_log.showings_changed_since(base.position);
        let found = self.bookings.counts_of(opening, partition, &changed).await.map_err(view_unavailable)?;
        let mut found =
            found.map(|changed| Arc::new(OpeningSeatCounts::clone(&base.value).updated_with(&changed)));
        // The counts of the showings that were not read are valid only up to the change log's position.
        found.position = found.position.min(position);
        Ok(Versioned {
            read_at: base.read_at,
            ..Versioned::newest_of(found, are_counts_unchanged, position, previous)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hall_changes(listed: Option<Offset>, seats: &[(&str, Offset)]) -> HallChanges {
        let seats = seats.iter().map(|(name, at)| (ShowingId::new(name).unwrap(), *at)).collect();
        HallChanges { listed, seats }
    }

    /// Returns whether the seats of `evening`, all seats, and the list are each unchanged since `position`.
    fn unchanged_since(change_log: &HallChangeLog, position: Offset) -> [bool; 3] {
        let evening = ShowingId::new("evening").unwrap();
        [
            change_log.are_seats_unchanged_since(&evening, position),
            change_log.are_counts_unchanged_since(position),
            change_log.is_list_unchanged_since(position),
        ]
    }

    #[test]
    fn only_data_read_before_a_relevant_change_is_stale() {
        let change_log = HallChangeLog::new(hall_changes(Some(3), &[("evening", 5)]));
        assert_eq!(unchanged_since(&change_log, 2), [false, false, false]);
        assert_eq!(unchanged_since(&change_log, 4), [false, false, true]);
        assert_eq!(unchanged_since(&change_log, 5), [true, true, true]);
        let later = change_log.merged_with(hall_changes(Some(3), &[("matinee", 9)]));
        assert_eq!(unchanged_since(&later, 8), [true, false, true]);
        assert_eq!(unchanged_since(&later.merged_with(hall_changes(Some(3), &[])), 8), [true, false, true]);
        assert_eq!(
            unchanged_since(&later.merged_with(hall_changes(Some(12), &[("evening", 12)])), 11),
            [false, false, false]
        );
    }

    #[test]
    fn change_to_one_showing_leaves_the_seats_of_the_others_valid() {
        let added = HallChangeLog::new(hall_changes(Some(9), &[("evening", 3), ("extra", 9)]));
        assert_eq!(unchanged_since(&added, 3), [true, false, false]);
    }

    #[test]
    fn showing_is_stale_if_the_view_has_started_its_record_anew() {
        let after_archiving = HallChangeLog::new(hall_changes(Some(9), &[("matinee", 9)]));
        assert_eq!(unchanged_since(&after_archiving, 8), [false, false, false]);
    }

    #[test]
    fn everything_is_stale_while_hall_changes_are_not_tracked() {
        assert_eq!(
            unchanged_since(&HallChangeLog::new(hall_changes(None, &[])), Offset::MAX),
            [false, false, false]
        );
        let tracked = HallChangeLog::new(hall_changes(Some(7), &[]));
        // A view that is being rebuilt first tracks nothing, and then reports an earlier position.
        let lost = tracked.merged_with(hall_changes(None, &[]));
        assert_eq!(unchanged_since(&lost, Offset::MAX), [false, false, false]);
        let again = lost.merged_with(hall_changes(Some(2), &[]));
        assert_eq!(
            (unchanged_since(&again, 6), unchanged_since(&again, 7)),
            ([false, false, false], [true, true, true])
        );
    }

    #[test]
    fn read_from_a_lagging_view_does_not_replace_a_newer_cached_value() {
        let found = |position| AsOf { position, takeover: None, value: position };
        let previous = Versioned::newest_of(found(4), |at| at >= 4, 9, None);
        assert_eq!(
            (previous.value, previous.position),
            (4, 9),
            "an unchanged value must advance to position 9"
        );
        let changed_at_10 = |at| at >= 10;
        let still = Versioned::newest_of(found(6), changed_at_10, 12, Some(&previous));
        assert_eq!((still.value, still.position), (4, 9));
        let caught_up = Versioned::newest_of(found(10), changed_at_10, 12, Some(&still));
        assert_eq!((caught_up.value, caught_up.position), (10, 12));
    }
}
