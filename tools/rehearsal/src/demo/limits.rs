//! The limits that keep the demo usable for a person who arrives at any time. The functions do no I/O.

use std::collections::BTreeMap;

use std::time::Duration;

use serde::Deserialize;
use usher_events::states::OpeningState;

use crate::plan::SeededRng;
use crate::request::Occupancy;
use crate::tally::QueueGauges;

/// The admission rate for which the number of simulated visitors is sized.
pub const ADMISSIONS_PER_MINUTE: u32 = 180;
/// Maximum queue length, which is 20 seconds of admissions.
const MAX_QUEUE_LENGTH: u32 = ADMISSIONS_PER_MINUTE / 3;
/// Maximum number of visitors queueing or in the seat window. It is below the window's capacity of 200, so
/// that a real person never finds the window full, even while an earlier process's visitors time out.
const MAX_PRESENT_VISITORS: u32 = 180;
/// Maximum number of tickets over the opening's lifetime, which bounds its log and memory across restarts.
const MAX_TOTAL_TICKETS: u32 = 20_000;
/// How long visitors keep arriving after a person's last action. The log only grows, so an
/// unattended demo must not write to it.
const IDLE_TIMEOUT: Duration = Duration::from_secs(300);
/// Simulated visitors always leave at least this percentage of a hall's seats free.
const MIN_FREE_PERCENT: usize = 30;
/// Below this percentage of free seats, earlier simulated buyers cancel, so that sales can continue.
const CANCEL_BELOW_FREE_PERCENT: usize = 40;

/// The part of an opening's status that the demo reads.
#[derive(Debug, Deserialize)]
pub struct Status {
    /// The opening's title.
    pub title: String,
    state: OpeningState,
    sold_out: bool,
    showings: Vec<Showing>,
    #[serde(flatten)]
    tickets: QueueGauges,
}

#[derive(Debug, Deserialize)]
struct Showing {
    showing: String,
    venue: Option<String>,
    #[serde(default)]
    cancelled: bool,
    #[serde(default)]
    sale_ended: bool,
}

impl Status {
    pub(super) fn parse(body: &[u8]) -> Option<Self> {
        serde_json::from_slice(body).ok()
    }

    /// Whether a person can still join and find a seat.
    pub fn is_on_sale(&self) -> bool {
        !self.sold_out && !matches!(self.state, OpeningState::Draining | OpeningState::Closed)
    }

    /// Returns whether the simulation has nothing left to do. A draining opening first serves its queue.
    pub(super) fn is_over(&self) -> bool {
        !self.is_on_sale()
            && (self.state != OpeningState::Draining || self.sold_out || self.present_count() == 0)
    }

    pub(super) fn showings(&self) -> Vec<String> {
        let on_sale = self.showings.iter().filter(|showing| !showing.cancelled && !showing.sale_ended);
        on_sale.map(|showing| showing.showing.clone()).collect()
    }

    pub(super) fn venues(&self) -> BTreeMap<String, String> {
        self.showings.iter().filter_map(|it| Some((it.showing.clone(), it.venue.clone()?))).collect()
    }

    fn queue_length(&self) -> u32 {
        self.tickets.lobby + self.tickets.waiting
    }

    fn present_count(&self) -> u32 {
        self.queue_length() + self.tickets.admitted + self.tickets.inside
    }
}

/// Returns how many visitors join in this second, given that no person has been active for `idle`.
pub(super) fn arrival_count(status: &Status, idle: Duration, rng: &mut SeededRng) -> u64 {
    if idle > IDLE_TIMEOUT || !status.is_on_sale() {
        return 0;
    }
    let QueueGauges { away, done, left, spent, .. } = status.tickets;
    let total = status.present_count() + away + done + left + spent;
    let room = MAX_QUEUE_LENGTH
        .saturating_sub(status.queue_length())
        .min(MAX_PRESENT_VISITORS.saturating_sub(status.present_count()))
        .min(MAX_TOTAL_TICKETS.saturating_sub(total));
    // Refill a short queue quickly, so that after an idle period there is a queue again by the time a real
    // person presses the join button.
    let is_rush = status.state != OpeningState::Scheduled && status.queue_length() < MAX_QUEUE_LENGTH * 2 / 3;
    let wanted = if is_rush { rng.between(10, 20) } else { rng.between(1, 5) };
    wanted.min(room.into())
}

/// Returns whether a simulated visitor may hold `seats` seats and still leave enough of the hall free.
pub(super) fn may_hold_seats(hall: Occupancy, seats: usize) -> bool {
    hall.free.saturating_sub(seats) * 100 >= hall.total * MIN_FREE_PERCENT
}

/// Returns whether the hall is so full that a simulated buyer should cancel a booking.
pub(super) fn needs_cancellation(hall: Occupancy) -> bool {
    hall.free * 100 < hall.total * CANCEL_BELOW_FREE_PERCENT
}

#[cfg(test)]
mod tests {
    use super::*;

    fn status(state: OpeningState, tickets: QueueGauges) -> Status {
        Status { title: String::new(), state, sold_out: false, showings: Vec::new(), tickets }
    }

    #[test]
    fn demo_arrivals_are_capped_by_the_queue_presence_ticket_and_idle_limits() {
        use OpeningState::{Draining, Open, Scheduled};
        let none = QueueGauges::default();
        for (state, tickets, idle_s, expected) in [
            (Scheduled, none, 0, 1..=5),
            (Scheduled, QueueGauges { lobby: 59, ..none }, 0, 1..=1),
            (Open, none, 300, 10..=20),
            (Open, none, 301, 0..=0),
            (Open, QueueGauges { waiting: 5_000, ..none }, 0, 0..=0),
            (Open, QueueGauges { admitted: 100, inside: 78, ..none }, 0, 2..=2),
            (Open, QueueGauges { done: 10_000, left: 5_000, spent: 4_000, away: 997, ..none }, 0, 3..=3),
            (Draining, none, 0, 0..=0),
        ] {
            for seed in 0..50 {
                let count = arrival_count(
                    &status(state, tickets),
                    Duration::from_secs(idle_s),
                    &mut SeededRng::new(seed, 0),
                );
                assert!(
                    expected.contains(&count),
                    "{count} arrivals for {state:?}, {tickets:?}, idle for {idle_s} s"
                );
            }
        }
    }

    #[test]
    fn the_demo_ends_once_a_draining_opening_has_served_its_queue() {
        let draining = |waiting| {
            status(OpeningState::Draining, QueueGauges { waiting, away: 1, ..QueueGauges::default() })
        };
        assert!(!draining(1).is_over());
        assert!(draining(0).is_over());
        assert!(Status { sold_out: true, ..draining(1) }.is_over());
        assert!(!status(OpeningState::Paused, QueueGauges::default()).is_over());
    }
}
