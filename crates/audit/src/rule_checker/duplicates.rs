//! Showings that share an external id, and seats that were booked in two of them at once.
//!
//! Partitions are read in any order, so bookings are compared by time after the log has been read.

use std::collections::BTreeMap;
use std::fmt;

use serde::Serialize;
use usher_events::event::{BookingExchanged, Event};
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::plan::Showing;
use usher_events::time::{Timestamp, rfc3339};
use usher_events::venues::showings_in;
use usher_events::{queue_events, sale_events, setup_events, writer_events};

use super::sale::SaleState;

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
}

/// Showings that share an external id, and therefore sell the same performance.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DuplicateShowings {
    pub external_id: String,
    pub showings: Vec<ShowingRef>,
    /// The first double booking of each affected seat.
    pub double_bookings: Vec<DoubleBooking>,
}

#[derive(Debug, Default)]
struct Performance {
    external_id: String,
    /// Whether the showing is meant to sell all seats of its hall.
    is_on_sale: bool,
    /// The periods during which each seat was booked, since the showing got this external id.
    booked_periods: BTreeMap<SeatId, Vec<(Timestamp, Timestamp)>>,
}

/// The showings of one opening that have an external id.
#[derive(Debug, Default)]
pub(super) struct Performances {
    /// Rehearsals are ignored, because they copy real showings and sell nothing.
    is_rehearsal: bool,
    showings: BTreeMap<ShowingId, Performance>,
}

impl Performances {
    pub(super) fn apply(&mut self, opening: &OpeningId, event: &Event, sale: &SaleState) {
        if let Event::OpeningScheduled(event) = event {
            self.is_rehearsal = event.is_rehearsal(opening);
        }
        showings_in(event).iter().for_each(|showing| self.set_external_id(event.at(), showing, sale));

        match event {
            Event::BookingConfirmed(event) => {
                self.update_booked_seats(event.at, &event.showing, &[], &event.seats)
            }
            Event::BookingMoved(event) => {
                self.update_booked_seats(event.at, &event.showing, &event.left, &event.taken)
            }
            Event::BookingCancelled(event) => {
                self.update_booked_seats(event.at, &event.showing, &event.freed, &[])
            }
            Event::BookingExchanged(BookingExchanged { at, old, new, .. }) => {
                self.update_booked_seats(*at, &old.showing, &old.freed, &[]);
                self.update_booked_seats(*at, &new.showing, &[], &new.seats);
            }
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => {}
        }
    }

    /// Records a showing's external id. Only the latest id counts, so that an operator can correct a wrong
    /// one.
    fn set_external_id(&mut self, at: Timestamp, showing: &Showing, sale: &SaleState) {
        let known = self.showings.remove(&showing.showing);
        let Some(id) = showing.external_id.as_ref().filter(|_| !self.is_rehearsal) else { return };
        let booked = match known {
            Some(known) if known.external_id == *id => known.booked_periods,
            _ => sale
                .booked_seats(&showing.showing)
                .map(|seat| (seat.clone(), vec![(at, OPEN_ENDED_BOOKING_TIME)]))
                .collect(),
        };
        let is_on_sale = !showing.cancelled && !showing.sale_ended && !showing.shares_hall;
        let performance = Performance { external_id: id.clone(), is_on_sale, booked_periods: booked };
        self.showings.insert(showing.showing.clone(), performance);
    }

    fn update_booked_seats(
        &mut self,
        at: Timestamp,
        showing: &ShowingId,
        freed: &[SeatId],
        taken: &[SeatId],
    ) {
        let Some(Performance { booked_periods, .. }) = self.showings.get_mut(showing) else { return };
        for seat in freed {
            if let Some((_, until)) = booked_periods.get_mut(seat).and_then(|times| times.last_mut()) {
                *until = at;
            }
        }
        taken.iter().for_each(|seat| {
            booked_periods.entry(seat.clone()).or_default().push((at, OPEN_ENDED_BOOKING_TIME))
        });
    }
}

/// Finds showings that share an external id. A showing that is cancelled, has ended its sale or shares its hall is
/// reported only if a seat was booked in both.
pub(super) fn find_duplicates<'a>(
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
            by_seat
                .entry(seat)
                .or_default()
                .extend(times.iter().map(|(from, until)| (*from, *until, showing)));
        }
    }
    let overlaps = by_seat.into_iter().filter_map(|(seat, mut times)| {
        times.sort_unstable();
        let mut pairs = times.iter().zip(times.iter().skip(1));
        let ((_, _, first), (since, _, second)) = pairs.find(|((_, until, _), (from, ..))| from < until)?;
        Some(DoubleBooking {
            seat: seat.clone(),
            since: *since,
            showings: [(*first).clone(), (*second).clone()],
        })
    });
    overlaps.collect()
}
