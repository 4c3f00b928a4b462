//! The seats: each in one live hold or booking at a time, each payment
//! settled once.

mod returns;
mod sale;

use std::collections::{BTreeSet, HashMap};

use usher_events::event::{
    BookingCancelled, BookingConfirmed, Event, HoldExtended, HoldSwapped, RefundDue, RefundReason,
    ReleasedHold, SeatsHeld, TicketState, TicketsRemoved, VisitsEnded,
};
use usher_events::ids::{BookingId, HoldId, PaymentReference, PlanName, SeatId, ShowingId, Ticket};
use usher_events::plan::{Plan, Showing};
use usher_events::time::Timestamp;

use self::returns::Returns;
use super::places::Hall;
use super::shares::Shares;
use super::waiting_room::WaitingRoom;

/// One seat of one showing.
type Seat = (ShowingId, SeatId);

/// Who caused an event, and whether they may come in a wheelchair.
#[derive(Debug)]
pub(super) struct By<'a> {
    pub(super) actor: &'a str,
    pub(super) wheelchair: bool,
}

impl By<'_> {
    fn is_visitor(&self) -> bool {
        self.actor.starts_with("visitor:")
    }

    pub(super) fn is_timer(&self) -> bool {
        self.actor.starts_with("timer:")
    }
}

/// What a seat is taken by.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Taken {
    Hold(HoldId),
    Booking(BookingId),
    Blocked,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Stage {
    Live,
    Released,
    Expired,
    Booked,
}

#[derive(Debug, Clone)]
struct Hold {
    ticket: Ticket,
    seats: BTreeSet<Seat>,
    expires_at: Timestamp,
    stage: Stage,
}

#[derive(Debug, Clone)]
struct Booking {
    ticket: Ticket,
    payment: PaymentReference,
    seats: BTreeSet<Seat>,
}

/// The seats, holds, bookings and payments.
#[derive(Debug, Clone, Default)]
pub(super) struct Seats {
    plans: HashMap<PlanName, Hall>,
    showings: HashMap<ShowingId, Showing>,
    /// The plan that said how the seats of each began.
    begun_in: HashMap<ShowingId, PlanName>,
    /// Whoever is not here is free.
    taken: HashMap<Seat, Taken>,
    holds: HashMap<HoldId, Hold>,
    /// How often each visitor made a hold last longer.
    extensions: HashMap<Ticket, u32>,
    bookings: HashMap<BookingId, Booking>,
    settled: HashMap<(HoldId, PaymentReference), bool>,
    returns: Returns,
}

fn of(showing: &ShowingId, seats: &[SeatId]) -> BTreeSet<Seat> {
    seats.iter().map(|seat| (showing.clone(), seat.clone())).collect()
}

impl Seats {
    pub(super) fn settlement(&self, hold: HoldId, payment: &PaymentReference) -> Option<bool> {
        self.settled.get(&(hold, payment.clone())).copied()
    }

    pub(super) fn knows_hold(&self, hold: HoldId) -> bool {
        self.holds.contains_key(&hold)
    }

    /// No live hold ends before `floor`.
    pub(super) fn raise_deadlines(&mut self, floor: Timestamp) {
        for hold in self.holds.values_mut().filter(|hold| hold.stage == Stage::Live) {
            hold.expires_at = hold.expires_at.max(floor);
        }
    }

    pub(super) fn apply(
        &mut self,
        event: &Event,
        room: &WaitingRoom,
        shares: &Shares,
        by: &By<'_>,
    ) -> Result<(), String> {
        self.returns.check_on_time(event, by)?;
        let before = room.policy().return_within_s.filter(|_| !room.closed()).map(|_| self.taken.clone());
        match event {
            Event::OpeningScheduled(event) => {
                for (name, plan) in &event.plans {
                    self.plan(name, plan)?;
                }
                for showing in &event.showings {
                    self.showing(showing)?;
                }
            }
            Event::PlanAdded(event) => self.plan(&event.name, &event.plan)?,
            Event::ShowingAdded(event) => self.showing(&event.showing)?,
            Event::ShowingChanged(event) => self.changed(event)?,
            Event::HallChanged(event) => self.other_hall(event)?,
            Event::HouseSeatsReleased(event) => {
                self.showings.insert(event.showing.showing.clone(), event.showing.clone());
                self.unblock(&event.showing.showing, &event.unblocked)?;
            }
            Event::BookingMoved(event) => self.moved(event)?,
            Event::SeatsBlocked(event) => self.blocked(event, room, by)?,
            Event::SeatsUnblocked(event) => self.unblocked(event, room, by)?,
            Event::SeatsHeld(event) => self.held(event, room, by)?,
            Event::HoldSwapped(event) => self.swapped(event, room, by)?,
            Event::HoldExtended(event) => self.extended(event, room, shares, by)?,
            Event::HoldReleased(event) => {
                self.end(event.at, event.ticket, &event.released, Stage::Released)?;
            }
            Event::HoldsExpired(event) => {
                for expired in &event.holds {
                    let hold = expired.released.hold;
                    let overtaken = shares.is_being_paid(hold) && self.may_extend(expired.ticket, room);
                    let is_called_off = self.showings[&expired.released.showing].cancelled;
                    rule!(!overtaken || is_called_off, "the end of {hold} overtook its payment");
                    self.end(event.at, expired.ticket, &expired.released, Stage::Expired)?;
                }
            }
            Event::VisitorLeft(event) => {
                self.leave(event.at, event.ticket, event.state, &event.released, shares)?;
            }
            Event::VisitsEnded(VisitsEnded { visits, .. })
            | Event::TicketsRemoved(TicketsRemoved { visits, .. }) => {
                for visit in visits {
                    self.leave(event.at(), visit.ticket, visit.state, &visit.released, shares)?;
                }
            }
            Event::BookingConfirmed(event) => self.booked(event, room, shares, by)?,
            Event::BookingCancelled(event) => self.cancelled(event, room, shares, by)?,
            Event::RefundDue(event) => self.refunded(event, room, shares, by)?,
            _ => {}
        }
        if let Some(before) = before {
            self.note_returns(event, &before, room);
        }
        Ok(())
    }

    fn plan(&mut self, name: &PlanName, plan: &Plan) -> Result<(), String> {
        rule!(self.plans.insert(name.clone(), Hall::new(plan)).is_none(), "plan {name} changed");
        Ok(())
    }

    fn showing(&mut self, showing: &Showing) -> Result<(), String> {
        let Some(hall) = self.plans.get(&showing.plan) else {
            return Err(format!("showing {} has no plan", showing.showing));
        };
        let blocked = hall.blocked_at_first().map(|seat| (showing.showing.clone(), seat.clone()));
        self.taken.extend(blocked.map(|seat| (seat, Taken::Blocked)));
        self.begun_in.insert(showing.showing.clone(), showing.plan.clone());
        let before = self.showings.insert(showing.showing.clone(), showing.clone());
        rule!(before.is_none(), "showing {} changed", showing.showing);
        Ok(())
    }

    /// A showing with its hall.
    fn shown(&self, showing: &ShowingId) -> Result<(&Showing, &Hall), String> {
        let shown = self.showings.get(showing).ok_or_else(|| format!("there is no showing {showing}"))?;
        Ok((shown, &self.plans[&shown.plan]))
    }

    /// How many seats a visitor has, held or booked.
    fn has(&self, ticket: Ticket) -> usize {
        let live = self.holds.values().filter(|hold| hold.ticket == ticket && hold.stage == Stage::Live);
        let booked = self.bookings.values().filter(|booking| booking.ticket == ticket);
        live.map(|hold| hold.seats.len()).sum::<usize>()
            + booked.map(|booking| booking.seats.len()).sum::<usize>()
    }

    /// Seats are chosen from inside, and by operators for the house.
    fn chosen(
        &self,
        event: (&ShowingId, &[SeatId], Timestamp),
        (ticket, own): (Ticket, &BTreeSet<Seat>),
        room: &WaitingRoom,
        by: &By<'_>,
    ) -> Result<BTreeSet<Seat>, String> {
        let (showing, seats, at) = event;
        let chosen = of(showing, seats);
        rule!(chosen.len() == seats.len() && !chosen.is_empty(), "a seat is chosen twice at once");
        rule!(!room.closed() || ticket == Ticket::HOUSE, "seats were chosen after the close");
        let (shown, hall) = self.shown(showing)?;
        rule!(!shown.cancelled, "seats were chosen of what does not take place");
        let unknown = seats.iter().find(|seat| !hall.has(seat));
        rule!(unknown.is_none(), "seat {unknown:?} does not exist");
        if ticket == Ticket::HOUSE {
            rule!(by.actor.starts_with("operator:"), "{} chose seats for the house", by.actor);
            return Ok(chosen);
        }
        rule!(by.is_visitor() && room.inside(&ticket), "seats were chosen from outside");
        let begun_ms = at.ms_since(shown.starts_at);
        rule!(begun_ms < i64::from(room.policy().sold_until_s) * 1_000, "a showing was sold too late");
        let had = self.has(ticket) - own.len();
        let most = room.policy().max_seats as usize;
        rule!(had + chosen.len() <= most, "a visitor has more than {most} seats");
        let free = |seat: &SeatId| {
            let seat = (showing.clone(), seat.clone());
            own.contains(&seat) || !self.taken.contains_key(&seat)
        };
        let names = seats.iter().cloned().collect();
        hall.may_be_held(&names, free, room.policy(), (shown, at, by.wheelchair))?;
        Ok(chosen)
    }

    fn swapped(&mut self, event: &HoldSwapped, room: &WaitingRoom, by: &By<'_>) -> Result<(), String> {
        let Some(hold) = self.holds.get(&event.hold) else { return Err("no hold was swapped".to_owned()) };
        rule!(
            hold.stage == Stage::Live && hold.ticket == event.ticket,
            "another's or an old hold was swapped"
        );
        rule!(hold.expires_at == event.expires_at, "a swap moved a hold's end");
        let before = hold.seats.clone();
        let choice = (&event.showing, &event.seats[..], event.at);
        let after = self.chosen(choice, (event.ticket, &before), room, by)?;
        let freed: BTreeSet<Seat> = before.difference(&after).cloned().collect();
        rule!(of(&event.showing, &event.freed) == freed, "a swap frees other seats than it gives back");
        for seat in &freed {
            self.taken.remove(seat);
        }
        for seat in after.difference(&before) {
            let by = self.taken.insert(seat.clone(), Taken::Hold(event.hold));
            rule!(by.is_none(), "seat {seat:?} is taken by {by:?} and swapped for");
        }
        if let Some(hold) = self.holds.get_mut(&event.hold) {
            hold.seats = after;
        }
        Ok(())
    }

    fn held(&mut self, event: &SeatsHeld, room: &WaitingRoom, by: &By<'_>) -> Result<(), String> {
        let choice = (&event.showing, &event.seats[..], event.at);
        let seats = self.chosen(choice, (event.ticket, &BTreeSet::new()), room, by)?;
        rule!(event.expires_at == event.at.plus_s(room.policy().hold_for_s), "a hold of another length");
        for seat in &seats {
            let by = self.taken.insert(seat.clone(), Taken::Hold(event.hold));
            rule!(by.is_none(), "seat {seat:?} is taken by {by:?} and held again");
        }
        let (ticket, expires_at) = (event.ticket, event.expires_at);
        let hold = Hold { ticket, seats, expires_at, stage: Stage::Live };
        rule!(self.holds.insert(event.hold, hold).is_none(), "hold {} came twice", event.hold);
        Ok(())
    }

    fn may_extend(&self, ticket: Ticket, room: &WaitingRoom) -> bool {
        let extended = self.extensions.get(&ticket).copied().unwrap_or_default();
        ticket != Ticket::HOUSE && extended < room.policy().max_extensions
    }

    fn extended(
        &mut self,
        event: &HoldExtended,
        room: &WaitingRoom,
        shares: &Shares,
        by: &By<'_>,
    ) -> Result<(), String> {
        let Some(hold) = self.holds.get_mut(&event.hold) else {
            return Err("an unknown hold was extended".to_owned());
        };
        rule!(
            hold.ticket == event.ticket && hold.stage == Stage::Live,
            "a {:?} hold was extended",
            hold.stage
        );
        // Nobody can ask for that: only who is paying gets it.
        let for_payment = by.is_timer() && shares.is_being_paid(event.hold);
        rule!(for_payment == (hold.expires_at <= event.at), "a hold was extended after its end, or before");
        let extensions = self.extensions.entry(event.ticket).or_default();
        *extensions += 1;
        let few = *extensions <= room.policy().max_extensions || event.ticket == Ticket::HOUSE;
        rule!(few, "a visitor extended holds too often");
        let expires_at = hold.expires_at.plus_s(room.policy().hold_for_s);
        rule!(event.expires_at == expires_at, "an extension of another length");
        hold.expires_at = expires_at;
        Ok(())
    }

    fn end(
        &mut self,
        at: Timestamp,
        ticket: Ticket,
        ended: &ReleasedHold,
        stage: Stage,
    ) -> Result<(), String> {
        let Some(hold) = self.holds.get_mut(&ended.hold) else {
            return Err("an unknown hold ended".to_owned());
        };
        rule!(hold.stage == Stage::Live, "a {:?} hold ended again", hold.stage);
        rule!(hold.ticket == ticket, "a hold ended as another visitor's");
        let due = hold.expires_at <= at;
        rule!(due == (stage == Stage::Expired), "{stage:?} at {at}, and it lasts to {}", hold.expires_at);
        rule!(hold.seats == of(&ended.showing, &ended.seats), "other seats come free than were held");
        hold.stage = stage;
        for seat in &hold.seats {
            let by = self.taken.remove(seat);
            rule!(by == Some(Taken::Hold(ended.hold)), "seat {seat:?} comes free from {by:?}");
        }
        Ok(())
    }

    /// A visit ends with all of its live holds, and not before.
    fn leave(
        &mut self,
        at: Timestamp,
        ticket: Ticket,
        state: TicketState,
        released: &[ReleasedHold],
        shares: &Shares,
    ) -> Result<(), String> {
        for ended in released {
            self.end(at, ticket, ended, Stage::Released)?;
        }
        rule!(!self.has_live(ticket), "a visit ended with a live hold");
        let booked = shares.booked_by(ticket) > 0;
        rule!(booked == (state == TicketState::Done), "{state:?} with a booking: {booked}");
        Ok(())
    }

    fn has_live(&self, ticket: Ticket) -> bool {
        self.holds.values().any(|hold| hold.ticket == ticket && hold.stage == Stage::Live)
    }

    /// How a payment of `hold` must end now: booked (late or not), or not.
    fn ends(
        &self,
        id: HoldId,
        at: Timestamp,
        room: &WaitingRoom,
        shares: &Shares,
    ) -> Result<Result<bool, RefundReason>, String> {
        let Some(hold) = self.holds.get(&id) else {
            return Err("an unknown hold was paid for".to_owned());
        };
        let too_many = !shares.has_room(hold.ticket, id);
        let until = hold.expires_at.plus_s(room.policy().late_payment_grace_s);
        Ok(match hold.stage {
            Stage::Live => {
                rule!(hold.expires_at > at, "a hold was alive after its end");
                if too_many { Err(RefundReason::TooManySeats) } else { Ok(false) }
            }
            Stage::Booked => Err(RefundReason::AlreadyBooked),
            Stage::Released => Err(RefundReason::HoldReleased),
            Stage::Expired if self.is_called_off(hold) => Err(RefundReason::TooLate),
            Stage::Expired if at > until => Err(RefundReason::TooLate),
            Stage::Expired if hold.seats.iter().any(|seat| self.taken.contains_key(seat)) => {
                Err(RefundReason::SeatsTaken)
            }
            Stage::Expired if too_many => Err(RefundReason::TooManySeats),
            Stage::Expired => Ok(true),
        })
    }

    fn booked(
        &mut self,
        event: &BookingConfirmed,
        room: &WaitingRoom,
        shares: &Shares,
        by: &By<'_>,
    ) -> Result<(), String> {
        let ends = self.ends(event.hold, event.at, room, shares)?;
        rule!(ends == Ok(event.late), "booked, late: {}, where {ends:?} was due", event.late);
        self.settle(event.hold, &event.payment_reference, true)?;
        let seats = of(&event.showing, &event.seats);
        let Some(hold) = self.holds.get_mut(&event.hold) else { return Ok(()) };
        rule!(hold.ticket == event.ticket, "a hold is booked for somebody else");
        rule!(hold.seats == seats, "other seats are booked than were held");
        hold.stage = Stage::Booked;
        for seat in &seats {
            let by = self.taken.insert(seat.clone(), Taken::Booking(event.booking));
            let own = if event.late { by.is_none() } else { by == Some(Taken::Hold(event.hold)) };
            rule!(own, "seat {seat:?} is booked from {by:?}");
        }
        let booking = Booking { ticket: event.ticket, payment: event.payment_reference.clone(), seats };
        rule!(self.bookings.insert(event.booking, booking).is_none(), "booking {} came twice", event.booking);
        let most = room.policy().max_seats as usize;
        let limited = event.late && by.is_visitor();
        rule!(!limited || self.has(event.ticket) <= most, "a visitor confirmed more than {most} seats");
        let has = shares.booked_by(event.ticket) + event.seats.len();
        let again = room.policy().books_again && room.has_time(&event.ticket, event.at) && has < most;
        let ends = room.inside(&event.ticket) && !self.has_live(event.ticket) && !again;
        rule!(event.visit_ended == ends, "a booking ended the visit: {}, not {ends}", event.visit_ended);
        Ok(())
    }

    fn refunded(
        &mut self,
        event: &RefundDue,
        room: &WaitingRoom,
        shares: &Shares,
        by: &By<'_>,
    ) -> Result<(), String> {
        rule!(!by.is_visitor(), "a refund is due where nothing was paid");
        let ends = self.ends(event.hold, event.at, room, shares)?;
        // What was paid for stands in no event.
        let others = event.reason == RefundReason::OtherSeats
            && !matches!(ends, Err(RefundReason::AlreadyBooked | RefundReason::HoldReleased));
        rule!(others || ends == Err(event.reason), "a refund for {:?}, where {ends:?} was due", event.reason);
        rule!(self.holds[&event.hold].ticket == event.ticket, "a refund to somebody else");
        self.settle(event.hold, &event.payment_reference, false)
    }

    fn settle(&mut self, hold: HoldId, payment: &PaymentReference, booked: bool) -> Result<(), String> {
        let before = self.settled.insert((hold, payment.clone()), booked);
        rule!(before.is_none(), "a payment was settled twice: {before:?}, then {booked}");
        Ok(())
    }

    fn cancelled(
        &mut self,
        event: &BookingCancelled,
        room: &WaitingRoom,
        shares: &Shares,
        by: &By<'_>,
    ) -> Result<(), String> {
        if by.is_visitor() {
            let left_ms = self.showings[&event.showing].starts_at.ms_since(event.at);
            let in_time =
                room.policy().cancel_until_s.is_some_and(|until_s| left_ms > i64::from(until_s) * 1_000);
            rule!(in_time, "a visitor cancelled {left_ms} ms before the showing");
            rule!(shares.booked_by(event.ticket) > 0, "a visitor cancelled what was none of theirs");
        }
        let called_off = self.showings[&event.showing].cancelled;
        rule!(called_off || !by.is_timer(), "a booking was cancelled by nobody");
        let Some(booking) = self.bookings.get_mut(&event.booking) else {
            return Err("an unknown booking was cancelled".to_owned());
        };
        rule!(booking.ticket == event.ticket, "somebody else's booking was cancelled");
        rule!(booking.payment == event.payment_reference, "a booking with another payment was cancelled");
        for seat in of(&event.showing, &event.freed) {
            rule!(booking.seats.remove(&seat), "seat {seat:?} was not booked");
            let by = self.taken.remove(&seat);
            rule!(by == Some(Taken::Booking(event.booking)), "seat {seat:?} comes free from {by:?}");
            self.taken.extend(event.blocked.as_ref().map(|_| (seat, Taken::Blocked)));
        }
        rule!(booking.seats == of(&event.showing, &event.remaining), "other seats stay booked");
        Ok(())
    }
}
