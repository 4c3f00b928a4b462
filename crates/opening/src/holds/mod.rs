//! Holds: seats kept for one visitor until a deadline.

pub(crate) mod best;
mod fold;
pub(crate) mod payments;
pub(crate) mod slow_payments;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::event::{
    ExpiredHold, HoldExtended, HoldReleased, HoldSwapped, HoldsExpired, ReleasedHold, SeatsHeld, TicketState,
};
use usher_events::ids::{Actor, ExtensionId, HoldId, PaymentId, SeatId, ShowingId, Ticket};
use usher_events::plan::SeatLabel;
use usher_events::prices::Fares;
use usher_events::states::{HoldState, OpeningState};
use usher_events::time::Timestamp;

use crate::admission::seat_window::Visit;
use crate::holds::slow_payments::Slow;
use crate::inventory::NamedSeats;
use crate::inventory::fares::Repriced;
use crate::{Decision, MAX_MEMBERS, Opening, Refusal, Resource, as_many_as_fit};

/// The most seats of one hold, whoever has it: when all of them are swapped
/// for as many others, one event still lists both.
pub(crate) const MAX_SEATS_OF_HOLD: usize = MAX_MEMBERS / 2;
/// How often one visit may choose seats, by new holds and by swaps: far more
/// than anybody needs, and an end to what one visitor adds to the log.
const MAX_CHOICES: u32 = 200;

/// One hold, also after its end.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Hold {
    pub(crate) ticket: Ticket,
    pub(crate) showing: u32,
    pub(crate) seats: Vec<u32>,
    pub(crate) state: HoldState,
    pub(crate) expires_at: Timestamp,
    /// The most seats that one person could have when these were chosen.
    pub(crate) max_seats: u32,
    /// Payments that are under way.
    pub(crate) payments: Vec<PaymentId>,
    /// Whether the seats are others than at first, or than when somebody began
    /// to pay.
    pub(crate) swapped: bool,
    /// Whether somebody ever began to pay.
    pub(crate) was_paying: bool,
    /// Since the first payment began, or since the start if none has.
    pub(crate) repriced: Repriced,
    pub(crate) fares: Fares,
    /// Set while a payment with a deadline of its own is under way.
    pub(crate) slow: Option<Box<Slow>>,
    /// Its seats, if the showing has left their hall. A payment for them can still arrive.
    pub(crate) former_places: Box<[SeatLabel]>,
}

/// The seats that somebody asks for.
pub(crate) struct Choice<'a> {
    pub(crate) seats: &'a [SeatId],
    pub(crate) wheelchair: bool,
    pub(crate) ticket_types: &'a BTreeMap<SeatId, String>,
}

/// What one person has of the seats, with all of their tickets.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Visitor {
    /// Those that end with the visit.
    pub(crate) live_holds: Vec<HoldId>,
    /// Those that wait for a slow payment.
    pub(crate) slow_holds: Vec<HoldId>,
    pub(crate) booked_seats: u32,
    /// Whether the venue cancelled a showing of theirs since they last booked.
    pub(crate) lost_showing: bool,
}

impl Opening {
    /// Keeps `seats` for `ticket`: all of them or none.
    ///
    /// Refused when the visitor is not inside the seat window, when a seat is
    /// not free (all of them are named), against a rule about seats, or over the
    /// policy's limit. The house needs no visit and has no limit.
    pub(crate) fn hold(
        &self,
        now: Timestamp,
        hold: HoldId,
        ticket: Ticket,
        showing: &ShowingId,
        &Choice { seats, wheelchair, ticket_types }: &Choice<'_>,
    ) -> Result<Decision, Refusal> {
        self.may_hold(now, &ticket)?;
        check_size("seats", seats.len(), MAX_SEATS_OF_HOLD)?;
        self.check_limit(&ticket, seats.len(), None)?;
        let (at, indexes) = self.known_seats(showing, seats)?;
        self.check_sold(now, &ticket, at)?;
        let fares = self.fares(at, &indexes, ticket_types, None)?;
        self.check_places(now, ticket, at, &[], &indexes, wheelchair)?;
        Ok(self.keep(now, hold, ticket, showing, seats.to_vec(), fares))
    }

    pub(crate) fn keep(
        &self,
        now: Timestamp,
        hold: HoldId,
        ticket: Ticket,
        showing: &ShowingId,
        seats: Vec<SeatId>,
        fares: Fares,
    ) -> Decision {
        let expires_at = now.plus_s(self.policy.hold_for_s);
        let (leave_by, showing) = (self.leave_by(&ticket, expires_at), showing.clone());
        Decision::Accepted(
            SeatsHeld { at: now, hold, ticket, showing, seats, expires_at, leave_by, fares }.into(),
        )
    }

    /// When the visit ends that has a hold until `expires_at`.
    fn leave_by(&self, ticket: &Ticket, expires_at: Timestamp) -> Timestamp {
        self.queue.get(ticket).map_or(expires_at, |entry| entry.deadline.max(expires_at))
    }

    /// Visitors choose seats while inside and until the close. The box office sells after the close, too.
    fn may_choose(&self, ticket: &Ticket) -> Result<(), Refusal> {
        if *ticket == Ticket::HOUSE {
            return Ok(());
        }
        if self.state == OpeningState::Closed {
            return Err(Refusal::WrongState { state: self.state });
        }
        match self.queue.require(ticket)?.state {
            TicketState::Inside => {}
            state if state.is_final() => return Err(Refusal::Gone { state }),
            state => return Err(Refusal::NotInside { state }),
        }
        self.check_choices(ticket)
    }

    /// One visit adds only so much to the log.
    pub(crate) fn check_choices(&self, ticket: &Ticket) -> Result<(), Refusal> {
        let chosen = self.visits.get(ticket).map_or(0, |visit| visit.choices);
        if chosen >= MAX_CHOICES { Err(Refusal::TooManyChoices { max_choices: MAX_CHOICES }) } else { Ok(()) }
    }

    /// New holds begin before the visit's own end: else each would prolong
    /// the visit for the next one.
    pub(crate) fn may_hold(&self, now: Timestamp, ticket: &Ticket) -> Result<(), Refusal> {
        self.may_choose(ticket)?;
        match self.visits.get(ticket) {
            Some(visit) if visit.ends_at <= now => Err(Refusal::TooLateToHold { until: visit.ends_at }),
            _ => Ok(()),
        }
    }

    /// The visitor may have so many seats more, when those of `swapped` are
    /// given back: all that the person holds and has booked counts together.
    pub(crate) fn check_limit(
        &self,
        ticket: &Ticket,
        asked: usize,
        swapped: Option<HoldId>,
    ) -> Result<(), Refusal> {
        if *ticket == Ticket::HOUSE {
            return Ok(());
        }
        let has = self.held_seats(ticket, swapped) + self.booked_seats(ticket);
        if has as usize + asked <= self.policy.max_seats as usize {
            return Ok(());
        }
        Err(self.too_many_seats(ticket, swapped))
    }

    /// What a person has who asks for too many; `but` is not counted.
    pub(crate) fn too_many_seats(&self, ticket: &Ticket, but: Option<HoldId>) -> Refusal {
        Refusal::TooManySeats {
            max_seats: self.policy.max_seats,
            held: self.held_seats(ticket, but),
            booked: self.booked_seats(ticket),
        }
    }

    fn held_seats(&self, ticket: &Ticket, but: Option<HoldId>) -> u32 {
        let kept = self.live_holds(ticket).chain(self.slow_holds(ticket)).filter(|(id, _)| Some(*id) != but);
        kept.map(|(_, hold)| u32::try_from(hold.seats.len()).unwrap_or(u32::MAX)).sum()
    }

    /// How many seats the person with `ticket` has booked, with all tickets.
    pub(crate) fn booked_seats(&self, ticket: &Ticket) -> u32 {
        self.visitors.get(&self.first_ticket(ticket)).map_or(0, |visitor| visitor.booked_seats)
    }

    /// Exchanges the seats of a live hold for `seats`, of the same showing and
    /// until the same time. Seats may be among both. Refused as a new hold
    /// would be, and then the hold keeps the seats that it has.
    pub(crate) fn swap(
        &self,
        now: Timestamp,
        hold: HoldId,
        ticket: Ticket,
        &Choice { seats, wheelchair, ticket_types }: &Choice<'_>,
    ) -> Result<Decision, Refusal> {
        let found = self.own_live_hold(hold, ticket)?;
        self.may_choose(&ticket)?;
        if !found.payments.is_empty() {
            return Err(Refusal::PaymentUnderWay { hold });
        }
        check_size("seats", seats.len(), MAX_SEATS_OF_HOLD)?;
        self.check_limit(&ticket, seats.len(), Some(hold))?;
        let showing = self.showing_id(found);
        let (at, indexes) = self.known_seats(&showing, seats)?;
        let given_back: Vec<u32> =
            found.seats.iter().copied().filter(|seat| !indexes.contains(seat)).collect();
        let fares = self.fares(at, &indexes, ticket_types, Some(found))?;
        let has_same_seats = given_back.is_empty() && indexes.len() == found.seats.len();
        if has_same_seats && fares == found.fares {
            return Ok(Decision::Already);
        }
        // Seats may be given back after the sale, too.
        if indexes.iter().any(|seat| !found.seats.contains(seat)) {
            self.check_sold(now, &ticket, at)?;
            // Returned seats wait for the visits under way, which a hold's extensions must not outlast.
            if self.policy.return_within_s.is_some() {
                self.may_hold(now, &ticket)?;
            }
        }
        if !has_same_seats {
            self.check_places(now, ticket, at, &found.seats, &indexes, wheelchair)?;
        }
        let freed = self.hall_of(at).map(|hall| hall.ids(&given_back)).unwrap_or_default();
        let (seats, expires_at) = (seats.to_vec(), found.expires_at);
        Ok(Decision::Accepted(
            HoldSwapped { at: now, hold, ticket, showing, freed, seats, expires_at, fares }.into(),
        ))
    }

    /// Makes a live hold last longer, as often as the policy lets its visitor:
    /// all holds count, so that a new one brings no new extensions. The shop may
    /// as often, for any of them.
    pub(crate) fn extend(
        &self,
        now: Timestamp,
        actor: &Actor,
        hold: HoldId,
        ticket: Ticket,
        extension: ExtensionId,
    ) -> Result<Decision, Refusal> {
        let ticket = match actor {
            Actor::Merchant(_) => self.may_know(actor, hold)?.ticket,
            _ => ticket,
        };
        let found = self.own_live_hold(hold, ticket)?;
        if found.slow.is_some() {
            return Err(Refusal::PaymentUnderWay { hold });
        }
        if self.extensions_left(&ticket) == Some(0) {
            return Err(Refusal::NoMoreExtensions { max_extensions: self.policy.max_extensions });
        }
        Ok(Decision::Accepted(self.extended(now, hold, found, extension).into()))
    }

    fn extended(&self, now: Timestamp, id: HoldId, hold: &Hold, extension: ExtensionId) -> HoldExtended {
        let (ticket, expires_at) = (hold.ticket, hold.expires_at.plus_s(self.policy.hold_for_s));
        let leave_by = self.leave_by(&ticket, expires_at);
        HoldExtended { at: now, hold: id, ticket, extension, expires_at, leave_by }
    }

    /// How often a visitor may still make a hold last longer; the house may
    /// as often as it likes.
    fn extensions_left(&self, ticket: &Ticket) -> Option<u32> {
        let left = |visit: &Visit| self.policy.max_extensions.saturating_sub(visit.extensions);
        (*ticket != Ticket::HOUSE).then(|| self.visits.get(ticket).map_or(0, left))
    }

    /// Gives a live hold back. The shop and staff may release a visitor's while it waits for a slow payment.
    pub(crate) fn release(
        &self,
        now: Timestamp,
        actor: &Actor,
        hold: HoldId,
        ticket: Ticket,
    ) -> Result<Decision, Refusal> {
        let found = self.may_know(actor, hold)?;
        let ticket = match actor {
            Actor::Merchant(_) if found.state == HoldState::Live && found.slow.is_none() => {
                return Err(Refusal::VisitorReleases { hold });
            }
            Actor::Merchant(_) => found.ticket,
            Actor::Operator(_) if found.slow.is_some() => found.ticket,
            _ => ticket,
        };
        let found = self.own_hold(hold, ticket)?;
        match found.state {
            HoldState::Live => {
                let released = self.released(hold, found);
                Ok(Decision::Accepted(HoldReleased { at: now, ticket, released }.into()))
            }
            HoldState::Booked => Err(Refusal::HoldBooked { hold }),
            HoldState::Released | HoldState::Expired => Ok(Decision::Repeated),
        }
    }

    fn own_hold(&self, hold: HoldId, ticket: Ticket) -> Result<&Hold, Refusal> {
        let found = self.holds.get(&hold).ok_or(Refusal::UnknownHold)?;
        // Whose hold it is, is nobody else's to know.
        if found.ticket == ticket { Ok(found) } else { Err(Refusal::UnknownHold) }
    }

    pub(crate) fn own_live_hold(&self, hold: HoldId, ticket: Ticket) -> Result<&Hold, Refusal> {
        let found = self.own_hold(hold, ticket)?;
        match found.state {
            HoldState::Live => Ok(found),
            HoldState::Booked => Err(Refusal::HoldBooked { hold }),
            HoldState::Released | HoldState::Expired => {
                Err(Refusal::HoldOver { hold, expired_at: Some(found.expires_at) })
            }
        }
    }

    /// A hold whose time is over while it is being paid for, and whose visitor has
    /// an extension left: the bank may be slower than the clock.
    pub(crate) fn overtaken_payment(&self, now: Timestamp) -> Option<HoldId> {
        let due = self.ending_holds.iter().take_while(|(deadline, _)| *deadline <= now);
        due.map(|(_, id)| *id)
            .find(|id| self.holds.get(id).is_some_and(|hold| self.goes_on_for_payment(hold)))
    }

    fn goes_on_for_payment(&self, hold: &Hold) -> bool {
        !hold.payments.is_empty()
            && hold.slow.is_none()
            && !self.is_called_off(hold.showing)
            && self.extensions_left(&hold.ticket).is_some_and(|left| left > 0)
    }

    /// Gives it that extension.
    pub(crate) fn extend_for_payment(&self, now: Timestamp, hold: HoldId) -> Result<Decision, Refusal> {
        let found = self.holds.get(&hold).filter(|_| self.overtaken_payment(now) == Some(hold));
        let found = found.ok_or(Refusal::NotDue)?;
        Ok(Decision::Accepted(self.extended(now, hold, found, ExtensionId::FOR_PAYMENT).into()))
    }

    /// Holds whose time is over.
    pub(crate) fn expire_holds(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let due = self.ending_holds.iter().take_while(|(deadline, _)| *deadline <= now);
        let expired = due.filter_map(|(_, id)| {
            let hold = self.holds.get(id).filter(|hold| !self.goes_on_for_payment(hold))?;
            Some(ExpiredHold { ticket: hold.ticket, released: self.released(*id, hold) })
        });
        let holds = as_many_as_fit(expired, |expired| 1 + expired.released.seats.len());
        if holds.is_empty() {
            return Err(Refusal::NotDue);
        }
        Ok(Decision::Accepted(HoldsExpired { at: now, holds }.into()))
    }

    /// The live holds that end with the visit of the person with `ticket`. Only one of their tickets is inside at
    /// a time.
    pub(crate) fn live_holds(&self, ticket: &Ticket) -> impl Iterator<Item = (HoldId, &Hold)> {
        let ids = self
            .visitors
            .get(&self.first_ticket(ticket))
            .map(|visitor| visitor.live_holds.as_slice())
            .unwrap_or_default();
        ids.iter().filter_map(|id| self.holds.get(id).map(|hold| (*id, hold)))
    }

    pub(crate) fn released(&self, id: HoldId, hold: &Hold) -> ReleasedHold {
        ReleasedHold { hold: id, showing: self.showing_id(hold), seats: self.seat_ids(hold) }
    }

    pub(crate) fn showing_id(&self, hold: &Hold) -> ShowingId {
        self.showings[hold.showing as usize].showing.showing.clone()
    }

    pub(crate) fn seat_ids(&self, hold: &Hold) -> Vec<SeatId> {
        self.hall_of(hold.showing as usize).map(|hall| hall.ids(&hold.seats)).unwrap_or_default()
    }

    /// What people call some seats of a showing.
    pub(crate) fn places_of(&self, showing: u32, seats: &[u32], fares: &Fares) -> NamedSeats {
        NamedSeats {
            hall: self.hall_of(showing as usize).cloned(),
            seats: seats.to_vec(),
            fares: fares.clone(),
        }
    }

    pub(crate) fn hold_resource(&self, hold: HoldId, extension: Option<ExtensionId>) -> Resource {
        let Some(found) = self.holds.get(&hold) else { return Resource::Nothing {} };
        Resource::Hold {
            hold,
            state: found.state,
            showing: self.showing_id(found),
            seats: self.seat_ids(found),
            places: self.places_of(found.showing, &found.seats, &found.fares),
            expires_at: found.expires_at,
            extensions_left: self.extensions_left(&found.ticket),
            paying: found.state == HoldState::Live && !found.payments.is_empty(),
            pay_by: (found.state == HoldState::Live && found.slow.is_some()).then_some(found.expires_at),
            extension,
        }
    }
}

/// A hold is of at least one seat and of at most `most`.
pub(crate) fn check_size(field: &str, seats: usize, most: usize) -> Result<(), Refusal> {
    match seats {
        0 => Err(Refusal::invalid(field, "expected at least one seat")),
        seats if seats > most => Err(Refusal::invalid(field, format!("expected at most {most} seats"))),
        _ => Ok(()),
    }
}
