//! Returned seats: withheld before anything else happens, and on sale again at their time and no earlier.

use std::collections::{BTreeSet, HashMap};

use usher_events::event::{Event, SeatsBlocked};
use usher_events::ids::{ShowingId, Ticket};
use usher_events::time::Timestamp;

use super::{By, Seat, Seats, Taken, WaitingRoom, of};

#[derive(Debug, Clone, Default)]
pub(super) struct Returns {
    /// Free, and to be withheld at once.
    pending: BTreeSet<Seat>,
    withheld: HashMap<Seat, Timestamp>,
    /// Blocked by staff, although they were to go on sale later.
    kept: BTreeSet<Seat>,
}

impl Returns {
    /// Nothing overtakes the withholding of seats, and nobody their return.
    pub(super) fn check_on_time(&self, event: &Event, by: &By<'_>) -> Result<(), String> {
        let withholds = matches!(event, Event::SeatsBlocked(SeatsBlocked { until: Some(_), .. }));
        rule!(self.pending.is_empty() || withholds, "{:?} were not withheld", self.pending);
        let overdue = self.withheld.iter().find(|(_, until)| **until <= event.at());
        rule!(overdue.is_none() || by.is_timer(), "{overdue:?} is not on sale again");
        Ok(())
    }

    pub(super) fn withheld_until(&self, seat: &Seat) -> Option<Timestamp> {
        self.withheld.get(seat).copied()
    }

    pub(super) fn is_kept(&self, seat: &Seat) -> bool {
        self.kept.contains(seat)
    }

    pub(super) fn forget(&mut self, is_meant: impl Fn(&Seat) -> bool) {
        self.withheld.retain(|seat, _| !is_meant(seat));
        self.kept.retain(|seat| !is_meant(seat));
    }
}

impl Seats {
    pub(super) fn blocked(
        &mut self,
        event: &SeatsBlocked,
        room: &WaitingRoom,
        by: &By<'_>,
    ) -> Result<(), String> {
        rule!(event.until.is_some() == by.is_timer(), "{} blocked seats until {:?}", by.actor, event.until);
        for seat in of(&event.showing, &event.kept) {
            rule!(self.taken.get(&seat) == Some(&Taken::Blocked), "seat {seat:?} was not blocked");
            self.returns.withheld.remove(&seat);
            self.returns.kept.insert(seat);
        }
        for seat in of(&event.showing, &event.seats) {
            let by = self.taken.insert(seat.clone(), Taken::Blocked);
            rule!(by.is_none(), "seat {seat:?} is taken by {by:?} and went off sale");
            let Some(until) = event.until else { continue };
            rule!(self.returns.pending.remove(&seat), "seat {seat:?} was withheld without a reason");
            let from = room.empty_by(event.at);
            let latest = from.plus_s(room.policy().return_within_s.unwrap_or(0));
            rule!(from < until && until <= latest, "withheld until {until}, not from {from} to {latest}");
            self.returns.withheld.insert(seat, until);
        }
        Ok(())
    }

    /// Notes which seats the event has returned; `before` is who had which.
    pub(super) fn note_returns(&mut self, event: &Event, before: &HashMap<Seat, Taken>, room: &WaitingRoom) {
        let is_cancelled = matches!(event, Event::BookingCancelled(_));
        let is_returned = |(seat, by): &(&Seat, &Taken)| match by {
            _ if self.taken.contains_key(*seat) => false,
            Taken::Hold(hold) => self.holds[hold].ticket != Ticket::HOUSE,
            Taken::Booking(_) => is_cancelled,
            Taken::Blocked => false,
        };
        let freed: Vec<&Seat> = before.iter().filter(is_returned).map(|(seat, _)| seat).collect();
        let must_wait = |showing: &ShowingId| {
            let freed =
                before.keys().filter(|seat| seat.0 == *showing && !self.taken.contains_key(*seat)).count();
            let left = self.left(&self.showings[showing], event.at(), room.policy());
            left.is_some_and(|left| is_cancelled || left <= freed)
        };
        let returned: Vec<Seat> =
            freed.iter().filter(|(showing, _)| must_wait(showing)).map(|seat| (*seat).clone()).collect();
        self.returns.pending.extend(returned);
    }
}
