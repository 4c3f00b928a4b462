//! Showings that share an external id, and seats that were booked in two of them at once.
//!
//! Partitions are read in any order, so bookings are compared by time after the log has been read.

use std::collections::BTreeMap;
use std::fmt;

use hashbrown::HashSet;
use serde::Serialize;
use usher_events::event::{BookingExchanged, Event};
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::plan::Showing;
use usher_events::time::{Timestamp, rfc3339};
use usher_events::venues::showings_in;
use usher_events::{queue_events, sale_events, setup_events, writer_events};
use usher_log::record::Offset;

use super::sale::SaleState;
use super::{RecordedEvent, RuleChecker, ViolationKind};

/// The end time used for a booking that was not cancelled.
const OPEN_ENDED_BOOKING_TIME: Timestamp = Timestamp(i64::MAX);

/// Identifies a showing by its opening and showing id.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct ShowingRef {
    pub opening: OpeningId,
    pub showing: ShowingId,
}

impl fmt::Display for ShowingRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.opening, self.showing)
    }
}

/// A seat that was booked in two showings at once.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DoubleBooking {
    pub seat: SeatId,
    /// When the seat was booked for the second time.
    #[serde(with = "rfc3339")]
    pub since: Timestamp,
    /// The two showings, in the order in which the seat was booked in them.
    pub showings: [ShowingRef; 2],
    /// The record of each booking, in its opening's partition.
    #[serde(skip)]
    pub offsets: [Offset; 2],
}

/// Showings that share an external id, and therefore sell the same performance.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DuplicateShowings {
    pub external_id: String,
    pub showings: Vec<ShowingRef>,
    /// The first double booking of each affected seat.
    pub double_bookings: Vec<DoubleBooking>,
}

/// From when to when a seat was booked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct BookedPeriod {
    from: Timestamp,
    until: Timestamp,
    /// The record that began the period.
    offset: Offset,
}

impl BookedPeriod {
    fn starting_with(recorded: RecordedEvent<'_>) -> Self {
        Self { from: recorded.event.at(), until: OPEN_ENDED_BOOKING_TIME, offset: recorded.offset }
    }
}

#[derive(Debug, Default)]
struct Performance {
    external_id: String,
    /// Whether the showing is meant to sell all seats of its hall.
    is_on_sale: bool,
    /// The periods during which each seat was booked, since the showing got this external id.
    booked_periods: BTreeMap<SeatId, Vec<BookedPeriod>>,
}

/// The showings of one opening that have an external id.
#[derive(Debug, Default)]
pub(super) struct Performances {
    /// Rehearsals are ignored, because they copy real showings and sell nothing.
    is_rehearsal: bool,
    showings: BTreeMap<ShowingId, Performance>,
}

impl Performances {
    pub(super) fn apply(&mut self, recorded: RecordedEvent<'_>, sale: &SaleState) {
        let RecordedEvent { opening, event, .. } = recorded;
        if let Event::OpeningScheduled(event) = event {
            self.is_rehearsal = event.is_rehearsal(opening);
        }
        showings_in(event).iter().for_each(|showing| self.set_external_id(recorded, showing, sale));

        match event {
            Event::BookingConfirmed(event) => {
                self.update_booked_seats(recorded, &event.showing, &[], &event.seats)
            }
            Event::BookingMoved(event) => {
                self.update_booked_seats(recorded, &event.showing, &event.left, &event.taken)
            }
            Event::BookingCancelled(event) => {
                self.update_booked_seats(recorded, &event.showing, &event.freed, &[])
            }
            Event::BookingExchanged(BookingExchanged { old, new, .. }) => {
                self.update_booked_seats(recorded, &old.showing, &old.freed, &[]);
                self.update_booked_seats(recorded, &new.showing, &[], &new.seats);
            }
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => {}
        }
    }

    /// Records a showing's external id. Only the latest id counts, so that an operator can correct a wrong
    /// one.
    fn set_external_id(&mut self, recorded: RecordedEvent<'_>, showing: &Showing, sale: &SaleState) {
        let known = self.showings.remove(&showing.showing);
        let Some(id) = showing.external_id.as_ref().filter(|_| !self.is_rehearsal) else { return };
        let booked = match known {
            Some(known) if known.external_id == *id => known.booked_periods,
            _ => sale
                .booked_seats(&showing.showing)
                .map(|seat| (seat.clone(), vec![BookedPeriod::starting_with(recorded)]))
                .collect(),
        };
        let is_on_sale = !showing.cancelled && !showing.sale_ended && !showing.shares_hall;
        let performance = Performance { external_id: id.clone(), is_on_sale, booked_periods: booked };
        self.showings.insert(showing.showing.clone(), performance);
    }

    fn update_booked_seats(
        &mut self,
        recorded: RecordedEvent<'_>,
        showing: &ShowingId,
        freed: &[SeatId],
        taken: &[SeatId],
    ) {
        let Some(Performance { booked_periods, .. }) = self.showings.get_mut(showing) else { return };
        for seat in freed {
            if let Some(period) = booked_periods.get_mut(seat).and_then(|times| times.last_mut()) {
                period.until = recorded.event.at();
            }
        }
        taken.iter().for_each(|seat| {
            booked_periods.entry(seat.clone()).or_default().push(BookedPeriod::starting_with(recorded))
        });
    }
}

impl RuleChecker {
    /// Returns the showings that share an external id. Call this after the whole log has been read.
    pub fn duplicates(&self) -> Vec<DuplicateShowings> {
        let audited = self.openings.iter().map(|(opening, tracked)| (opening, &tracked.performances));
        find_duplicates(audited.chain(&self.unaudited_performances))
    }

    /// Returns the external ids of the audited openings' showings.
    pub(crate) fn external_ids(&self) -> HashSet<String> {
        let performances = self.openings.values().flat_map(|tracked| tracked.performances.showings.values());
        performances.map(|performance| performance.external_id.clone()).collect()
    }

    /// Takes from `others` the showings that have one of the audited showings' external ids.
    pub(crate) fn adopt_duplicates(&mut self, others: Self) {
        let ids = self.external_ids();
        for (opening, tracked) in others.openings {
            let mut performances = tracked.performances;
            performances.showings.retain(|_, performance| ids.contains(&performance.external_id));
            self.unaudited_performances.insert(opening, performances);
        }
    }

    /// Records a violation for each seat of `opening` that was also booked under the same external id, unless the
    /// comparison of halls has found it. Call this once, last.
    pub fn check_duplicate_sales(&mut self, opening: &OpeningId) {
        for found in self.duplicates().into_iter().flat_map(|duplicate| duplicate.double_bookings) {
            let DoubleBooking { seat, since, showings, offsets } = found;
            let Some(own) = showings.iter().rposition(|showing| showing.opening == *opening) else {
                continue;
            };
            if self.hall_sales.is_reported(&seat, showings.clone()) {
                continue;
            }

            let [first, second] = showings;
            let broken = ViolationKind::PerformanceSoldTwice { seat, first, second, since };
            self.record_violation(offsets[own], opening, broken);
        }
    }
}

/// Finds showings that share an external id. A showing that is cancelled, has ended its sale or shares its hall is
/// reported only if a seat was booked in both.
fn find_duplicates<'a>(
    openings: impl Iterator<Item = (&'a OpeningId, &'a Performances)>,
) -> Vec<DuplicateShowings> {
    let mut by_id = BTreeMap::<&str, BTreeMap<ShowingRef, &Performance>>::new();
    for (opening, performances) in openings {
        for (showing, performance) in &performances.showings {
            let showing = ShowingRef { opening: opening.clone(), showing: showing.clone() };
            by_id.entry(&performance.external_id).or_default().insert(showing, performance);
        }
    }
    let shared = by_id.into_iter().filter(|(_, showings)| showings.len() > 1);
    let duplicates = shared.filter_map(|(id, showings)| {
        let double_bookings = double_bookings(&showings);
        let on_sale = showings.values().filter(|performance| performance.is_on_sale).count();
        (on_sale > 1 || !double_bookings.is_empty()).then(|| DuplicateShowings {
            external_id: id.to_owned(),
            showings: showings.into_keys().collect(),
            double_bookings,
        })
    });
    duplicates.collect()
}

fn double_bookings(showings: &BTreeMap<ShowingRef, &Performance>) -> Vec<DoubleBooking> {
    let mut by_seat = BTreeMap::<&SeatId, Vec<_>>::new();
    for (showing, performance) in showings {
        for (seat, times) in &performance.booked_periods {
            by_seat.entry(seat).or_default().extend(times.iter().map(|period| (*period, showing)));
        }
    }
    let overlaps = by_seat.into_iter().filter_map(|(seat, mut times)| {
        times.sort_unstable();
        let mut pairs = times.iter().zip(times.iter().skip(1));
        let ((earlier, first), (later, second)) =
            pairs.find(|((earlier, _), (later, _))| later.from < earlier.until)?;
        Some(DoubleBooking {
            seat: seat.clone(),
            since: later.from,
            showings: [(*first).clone(), (*second).clone()],
            offsets: [earlier.offset, later.offset],
        })
    });
    overlaps.collect()
}
