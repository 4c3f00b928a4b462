//! What is on sale: showings that are called off, seats that go on sale, and who is called.

use std::collections::BTreeSet;

use usher_events::event::{BookingMoved, HallChanged, SeatsUnblocked, ShowingChanged};
use usher_events::ids::{SeatId, ShowingId, Ticket};
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::{By, Hold, Seats, Stage, Taken, WaitingRoom, of};

impl Seats {
    /// What is called off, nobody keeps a seat of.
    pub(super) fn changed(&mut self, event: &ShowingChanged) -> Result<(), String> {
        let now = &event.showing;
        let (before, _) = self.shown(&now.showing)?;
        rule!(before != now && before.plan == now.plan, "a showing changed to {now:?}");
        let live = self.holds.values_mut().filter(|hold| hold.stage == Stage::Live);
        for hold in live.filter(|hold| now.cancelled && hold.seats.iter().any(|(of, _)| *of == now.showing)) {
            hold.expires_at = event.at;
        }
        self.showings.insert(now.showing.clone(), now.clone());
        Ok(())
    }

    /// All halls here have the same seats, in one order or another.
    pub(super) fn other_hall(&mut self, event: &HallChanged) -> Result<(), String> {
        let id = &event.showing.showing;
        if !event.fresh {
            self.showings.insert(id.clone(), event.showing.clone());
            return Ok(());
        }
        for hold in self.holds.values_mut().filter(|hold| hold.seats.iter().any(|(of, _)| of == id)) {
            rule!(matches!(hold.stage, Stage::Released | Stage::Expired), "a hall began anew under {hold:?}");
            hold.seats.clear();
        }
        self.taken.retain(|(of, _), _| of != id);
        self.returns.forget(|(of, _)| of == id);
        self.showings.remove(id);
        self.showing(&event.showing)
    }

    pub(super) fn moved(&mut self, event: &BookingMoved) -> Result<(), String> {
        let booking = self.bookings.get_mut(&event.booking).ok_or("an unknown booking was moved")?;
        rule!(event.left.len() == event.taken.len(), "a booking has more seats, or fewer");
        for seat in of(&event.showing, &event.left) {
            rule!(booking.seats.remove(&seat), "seat {seat:?} was not booked");
            self.taken.remove(&seat);
            self.taken.extend(event.blocked.as_ref().map(|_| (seat, Taken::Blocked)));
        }
        for seat in of(&event.showing, &event.taken) {
            let by = self.taken.insert(seat.clone(), Taken::Booking(event.booking));
            rule!(by.is_none(), "a booking was moved to {seat:?}, which is taken by {by:?}");
            booking.seats.insert(seat);
        }
        rule!(booking.seats == of(&event.showing, &event.seats), "other seats are booked");
        Ok(())
    }

    pub(super) fn is_called_off(&self, hold: &Hold) -> bool {
        hold.seats.first().is_none_or(|(showing, _)| self.showings[showing].cancelled)
    }

    pub(super) fn unblocked(
        &mut self,
        event: &SeatsUnblocked,
        room: &WaitingRoom,
        by: &By<'_>,
    ) -> Result<(), String> {
        rule!(!event.seats.is_empty(), "nothing went on sale");
        rule!(event.by_hand != by.is_timer(), "{} put seats on sale", by.actor);
        if !event.by_hand {
            let hall = &self.plans[&self.begun_in[&event.showing]];
            for seat in of(&event.showing, &event.seats) {
                let is_due = match self.returns.withheld_until(&seat) {
                    Some(until) => until <= event.at,
                    None => hall.is_sold(&seat.1, event.at) && !room.closed() && !self.returns.is_kept(&seat),
                };
                rule!(is_due, "seat {seat:?} is not sold yet");
            }
        }
        self.unblock(&event.showing, &event.seats)
    }

    pub(super) fn unblock(&mut self, showing: &ShowingId, seats: &[SeatId]) -> Result<(), String> {
        for seat in of(showing, seats) {
            let by = self.taken.remove(&seat);
            rule!(by == Some(Taken::Blocked), "seat {seat:?} is sold from now on, and was {by:?}");
            self.returns.forget(|known| *known == seat);
        }
        Ok(())
    }

    /// The tickets with held or booked seats in a showing.
    pub(in super::super) fn customers(&self, showing: &ShowingId) -> Vec<Ticket> {
        let taken = self.taken.iter().filter(|((of, _), _)| of == showing);
        let tickets = taken.filter_map(|(_, by)| match by {
            Taken::Hold(hold) => Some(self.holds[hold].ticket),
            Taken::Booking(booking) => Some(self.bookings[booking].ticket),
            Taken::Blocked => None,
        });
        tickets.collect()
    }

    /// How many seats of a showing any visitor may have; none if it is not on sale.
    pub(super) fn left(&self, shown: &Showing, at: Timestamp, policy: &Policy) -> Option<usize> {
        let is_sold =
            !shown.cancelled && at.ms_since(shown.starts_at) < i64::from(policy.sold_until_s) * 1_000;
        let free = |seat: &SeatId| !self.taken.contains_key(&(shown.showing.clone(), seat.clone()));
        is_sold.then(|| self.plans[&shown.plan].left(free, policy, (shown, at)))
    }

    /// Somebody was called in, and finds a seat whatever those take who hold none yet.
    pub(in super::super) fn called(&self, at: Timestamp, room: &WaitingRoom) -> Result<(), String> {
        let policy = room.policy();
        if !policy.only_while_seats_last || self.showings.is_empty() {
            return Ok(());
        }
        let left: usize = self.showings.values().filter_map(|shown| self.left(shown, at, policy)).sum();
        let live =
            self.holds.values().filter(|hold| hold.stage == Stage::Live && hold.ticket != Ticket::HOUSE);
        let holding = live.map(|hold| hold.ticket).collect::<BTreeSet<_>>().len();
        let choosing = room.in_window() as usize - holding;
        rule!(choosing <= left, "{choosing} choose where {left} seats are left");
        Ok(())
    }
}
