//! Holds: seats reserved for one visitor until a deadline.

mod channels;
mod customers;
mod fold;
mod hold;
mod payments;
mod slow_payments;
mod state;

use std::collections::BTreeMap;

use usher_events::event::{
    ExpiredHold, HoldExtended, HoldReleased, HoldSwapped, HoldsExpired, Party, SeatsHeld, TicketState,
};
use usher_events::ids::{Actor, ExtensionId, HoldId, SeatId, ShowingId, Ticket};
use usher_events::prices::Fares;
use usher_events::states::HoldState;
use usher_events::time::Timestamp;

pub(crate) use self::customers::Customers;
pub(crate) use self::hold::Hold;
pub(crate) use self::state::Holds;
use crate::choosing::{BestSeatsRequest, MAX_BEST_SEATS};
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::{CommandResult, Decision, MAX_MEMBERS, Opening, Refusal, take_within_event_limit};

/// The maximum seats in one hold, even the venue's own. At this size, one swap event can list all old and all
/// new seats.
pub(crate) const MAX_SEATS_PER_HOLD: usize = MAX_MEMBERS / 2;

/// The seats that a hold or a swap requests.
pub(crate) struct Selection<'a> {
    pub(crate) seats: &'a [SeatId],
    pub(crate) has_wheelchair_user: bool,
    pub(crate) ticket_types: &'a BTreeMap<SeatId, String>,
}

impl Opening {
    /// Holds `seats` for `ticket`, all or none.
    ///
    /// Refuses if the visitor is not inside the seat window, a seat is not free (all such seats are listed),
    /// a seating rule is broken, a called visitor would lack seats, or the policy's limit is exceeded. The venue's own
    /// ticket needs no visit and has no limit. A sales channel needs no visit either, but must not jump the queue.
    pub(crate) fn hold(
        &self,
        now: Timestamp,
        hold: HoldId,
        ticket: Ticket,
        showing: &ShowingId,
        &Selection { seats, has_wheelchair_user: wheelchair, ticket_types }: &Selection<'_>,
    ) -> Result<Decision, Refusal> {
        self.check_may_hold(now, &ticket)?;
        check_seat_count("seats", seats.len(), MAX_SEATS_PER_HOLD)?;
        self.check_seat_limit(&ticket, seats.len(), None)?;
        self.check_channel_may_take(now, &ticket, seats.len())?;
        let (at, indexes) = self.inventory.require_seats(showing, seats)?;
        self.inventory.check_on_sale(at, ticket, now, &self.policy)?;
        let fares = self.inventory.fares(at, &indexes, ticket_types, None)?;
        self.check_may_take(now, ticket, at, &[], &indexes, wheelchair)?;
        Ok(self.accept_hold(now, hold, ticket, showing, seats.to_vec(), fares))
    }

    /// Holds the best free seats for `ticket`.
    pub(crate) fn hold_best(
        &self,
        now: Timestamp,
        hold: HoldId,
        ticket: Ticket,
        showing: &ShowingId,
        best: &BestSeatsRequest,
        ticket_types: &[String],
    ) -> Result<Decision, Refusal> {
        self.check_may_hold(now, &ticket)?;
        let count = best.count as usize;
        check_seat_count("best.count", count, MAX_BEST_SEATS)?;
        if !ticket_types.is_empty() && ticket_types.len() != count {
            return Err(Refusal::invalid("best.ticket_types", "expected one type for each seat"));
        }
        self.check_seat_limit(&ticket, count, None)?;
        self.check_channel_may_take(now, &ticket, count)?;

        let party = Party { seats: best.count, wheelchair: best.wheelchair };
        let (at, indexes) = self
            .inventory
            .choose_best(showing, best, ticket_types, ticket, now, &self.policy)
            .map_err(|refusal| self.without_set_aside_suggestion(refusal, now, &ticket, &[], party))?;
        self.check_keeps_set_aside(now, &ticket, at, &[], &indexes)?;
        let seats = self.inventory.seat_ids(at, &indexes);

        let ticket_types = seats.iter().cloned().zip(ticket_types.iter().cloned()).collect();
        let fares =
            self.inventory.fares(at, &indexes, &ticket_types, None).map_err(|refusal| match refusal {
                Refusal::Invalid { field, problem } if field.starts_with("ticket_types") => {
                    Refusal::invalid("best.ticket_types", problem)
                }
                other => other,
            })?;
        Ok(self.accept_hold(now, hold, ticket, showing, seats, fares))
    }

    /// Refuses unless `seats` are free or `own`, follow the seating rules, and leave enough for the called visitors.
    fn check_may_take(
        &self,
        now: Timestamp,
        ticket: Ticket,
        at: ShowingIndex,
        own: &[SeatIndex],
        seats: &[SeatIndex],
        wheelchair: bool,
    ) -> Result<(), Refusal> {
        let rules = self.inventory.rules_for(at, ticket, now, &self.policy);
        let party = Party { seats: u32::try_from(seats.len()).unwrap_or(u32::MAX), wheelchair };

        self.inventory
            .check_seats(at, rules, own, seats, wheelchair)
            .map_err(|refusal| self.without_set_aside_suggestion(refusal, now, &ticket, own, party))?;
        self.check_keeps_set_aside(now, &ticket, at, own, seats)
    }

    fn accept_hold(
        &self,
        now: Timestamp,
        hold: HoldId,
        ticket: Ticket,
        showing: &ShowingId,
        seats: Vec<SeatId>,
        fares: Fares,
    ) -> Decision {
        let expires_at = now.plus_s(self.policy.hold_for_s);
        let leave_by = self.visit_deadline_with_hold(&ticket, expires_at);
        let showing = showing.clone();
        Decision::Accepted(
            SeatsHeld { at: now, hold, ticket, showing, seats, expires_at, leave_by, fares }.into(),
        )
    }

    /// When a visit ends if it has a hold until `expires_at`.
    fn visit_deadline_with_hold(&self, ticket: &Ticket, expires_at: Timestamp) -> Timestamp {
        self.queue.get(ticket).map_or(expires_at, |entry| entry.deadline.max(expires_at))
    }

    /// Refuses unless the visitor is inside the seat window and the opening is not closed. The box office and sales
    /// channels always pass, because they do not queue.
    fn check_may_choose(&self, ticket: &Ticket) -> Result<(), Refusal> {
        if ticket.is_reserved() {
            return Ok(());
        }
        self.lifecycle.check_not_closed()?;
        match self.queue.require(ticket)?.state {
            TicketState::Inside => self.visits.check_selection_limit(ticket),
            state if state.is_final() => Err(Refusal::Gone { state }),
            state => Err(Refusal::NotInside { state }),
        }
    }

    fn check_may_hold(&self, now: Timestamp, ticket: &Ticket) -> Result<(), Refusal> {
        self.check_may_choose(ticket)?;
        self.visits.check_time_limit(now, ticket)
    }

    /// Refuses unless the person may have `requested` more seats. All their held and booked seats count,
    /// except those of the `replaced` hold. A channel sells to many people, so its limit applies to each hold.
    pub(crate) fn check_seat_limit(
        &self,
        ticket: &Ticket,
        requested: usize,
        replaced: Option<HoldId>,
    ) -> Result<(), Refusal> {
        if *ticket == Ticket::HOUSE {
            return Ok(());
        }
        let has = self.held_seat_count(ticket, replaced) + self.booked_seat_count(ticket);
        if has as usize + requested <= self.policy.max_seats as usize {
            return Ok(());
        }
        Err(self.too_many_seats_refusal(ticket, replaced))
    }

    /// How many more seats `max_seats` allows the person with `ticket`.
    pub(crate) fn seat_allowance(&self, ticket: &Ticket) -> u32 {
        self.policy
            .max_seats
            .saturating_sub(self.held_seat_count(ticket, None) + self.booked_seat_count(ticket))
    }

    pub(crate) fn too_many_seats_refusal(&self, ticket: &Ticket, except: Option<HoldId>) -> Refusal {
        Refusal::TooManySeats {
            max_seats: self.policy.max_seats,
            held: self.held_seat_count(ticket, except),
            booked: self.booked_seat_count(ticket),
        }
    }

    fn held_seat_count(&self, ticket: &Ticket, except: Option<HoldId>) -> u32 {
        if ticket.is_channel() {
            return 0;
        }
        let person = self.person_of(ticket);
        let lists = [self.customers.visit_holds(person), self.customers.slow_payment_holds(person)];
        let holds =
            lists.into_iter().flat_map(|ids| self.holds.get_all(ids)).filter(|(id, _)| Some(*id) != except);
        holds.map(|(_, hold)| u32::try_from(hold.seats().len()).unwrap_or(u32::MAX)).sum()
    }

    /// How many seats the person with `ticket` has booked, with any of their tickets. 0 for a channel.
    pub(crate) fn booked_seat_count(&self, ticket: &Ticket) -> u32 {
        if ticket.is_channel() { 0 } else { self.customers.booked_seat_count(self.person_of(ticket)) }
    }

    /// Replaces the seats of a live hold with `seats`, which may include some of them. The showing and the deadline
    /// stay. Refuses as for a new hold, and the hold then keeps its seats.
    pub(crate) fn swap_seats(
        &self,
        now: Timestamp,
        hold: HoldId,
        ticket: Ticket,
        &Selection { seats, has_wheelchair_user: wheelchair, ticket_types }: &Selection<'_>,
    ) -> Result<Decision, Refusal> {
        let found = self.holds.live_and_owned_by(ticket, hold)?;
        self.check_may_choose(&ticket)?;
        if found.is_paying() {
            return Err(Refusal::PaymentUnderWay { hold });
        }
        check_seat_count("seats", seats.len(), MAX_SEATS_PER_HOLD)?;
        self.check_seat_limit(&ticket, seats.len(), Some(hold))?;

        let showing = self.inventory.showing_id(found.showing());
        let held = found.seats();
        let (at, indexes) = self.inventory.require_seats(&showing, seats)?;
        let released_seats = seats_except(held, &indexes);
        let fares = self.inventory.fares(at, &indexes, ticket_types, Some((held, found.fares())))?;
        let has_same_seats = released_seats.is_empty() && indexes.len() == held.len();
        if has_same_seats && fares == *found.fares() {
            return Ok(Decision::Already);
        }

        // A swap that only drops seats is allowed after the sale has ended.
        let taken = seats_except(&indexes, held).len();
        if taken > 0 {
            self.check_channel_may_take(now, &ticket, taken)?;
            self.inventory.check_on_sale(at, ticket, now, &self.policy)?;
            // Returned seats are withheld until current visits end, so an extended hold must not take new
            // seats after its visit's time limit.
            if self.policy.return_within_s.is_some() {
                self.check_may_hold(now, &ticket)?;
            }
        }

        if !has_same_seats {
            self.check_may_take(now, ticket, at, held, &indexes, wheelchair)?;
        }

        let freed = self.inventory.seat_ids(at, &released_seats);
        let seats = seats.to_vec();
        let expires_at = found.expires_at();
        Ok(Decision::Accepted(
            HoldSwapped { at: now, hold, ticket, showing, freed, seats, expires_at, fares }.into(),
        ))
    }

    /// Extends a live hold, within the policy's limit for the whole visit. The shop may extend any visitor's hold,
    /// within the same limit.
    pub(crate) fn extend_hold(
        &self,
        now: Timestamp,
        actor: &Actor,
        hold: HoldId,
        ticket: Ticket,
        extension: ExtensionId,
    ) -> Result<Decision, Refusal> {
        let ticket = match actor {
            Actor::Merchant(_) => self.holds.visible_to(actor, hold)?.ticket(),
            _ => ticket,
        };
        let found = self.holds.live_and_owned_by(ticket, hold)?;
        if found.has_slow_payment() {
            return Err(Refusal::PaymentUnderWay { hold });
        }
        if self.extensions_left(found) == Some(0) {
            return Err(Refusal::NoMoreExtensions { max_extensions: self.policy.max_extensions });
        }
        Ok(self.accept_extension(now, hold, found, extension))
    }

    /// How many more times `hold` may be extended. A visitor's extensions are counted per visit, and a channel's per
    /// hold. `None` for the venue's own holds, which have no limit.
    fn extensions_left(&self, hold: &Hold) -> Option<u32> {
        match hold.ticket() {
            Ticket::HOUSE => None,
            ticket if ticket.is_channel() => {
                Some(self.policy.max_extensions.saturating_sub(hold.extensions()))
            }
            ticket => Some(self.visits.extensions_left(&ticket, &self.policy)),
        }
    }

    fn accept_extension(&self, now: Timestamp, id: HoldId, hold: &Hold, extension: ExtensionId) -> Decision {
        let ticket = hold.ticket();
        let expires_at = hold.expires_at().plus_s(self.policy.hold_for_s);
        let leave_by = self.visit_deadline_with_hold(&ticket, expires_at);
        Decision::Accepted(HoldExtended { at: now, hold: id, ticket, extension, expires_at, leave_by }.into())
    }

    /// Releases a live hold. The shop and staff may release a visitor's hold only while it waits for a slow
    /// payment.
    pub(crate) fn release_hold(
        &self,
        now: Timestamp,
        actor: &Actor,
        hold: HoldId,
        ticket: Ticket,
    ) -> Result<Decision, Refusal> {
        let found = self.holds.visible_to(actor, hold)?;
        let ticket = match actor {
            Actor::Merchant(_) if found.state() == HoldState::Live && !found.has_slow_payment() => {
                return Err(Refusal::VisitorReleases { hold });
            }
            Actor::Merchant(_) => found.ticket(),
            Actor::Operator(_) if found.has_slow_payment() => found.ticket(),
            _ => ticket,
        };

        match self.holds.owned_by(ticket, hold)?.state() {
            HoldState::Live => {
                let released = found.to_released(hold, &self.inventory);
                Ok(Decision::Accepted(HoldReleased { at: now, ticket, released }.into()))
            }
            HoldState::Booked => Err(Refusal::HoldBooked { hold }),
            HoldState::Released | HoldState::Expired => Ok(Decision::Repeated),
        }
    }

    pub(crate) fn expire_holds(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let due = self.holds.due_to_expire(now).filter(|(_, hold)| !self.should_extend_for_payment(hold));
        let expired = due.map(|(id, hold)| ExpiredHold {
            ticket: hold.ticket(),
            released: hold.to_released(id, &self.inventory),
        });
        let holds = take_within_event_limit(expired, |expired| 1 + expired.released.seats.len());
        if holds.is_empty() {
            return Err(Refusal::NotDue);
        }
        Ok(Decision::Accepted(HoldsExpired { at: now, holds }.into()))
    }

    pub(crate) fn hold_result(&self, id: HoldId, extension: Option<ExtensionId>) -> Option<CommandResult> {
        let hold = self.holds.get(id)?;
        let extensions_left = self.extensions_left(hold);
        Some(hold.command_result(id, extension, extensions_left, &self.inventory))
    }
}

/// Refuses a seat count of zero or above `max`.
pub(crate) fn check_seat_count(field: &str, seats: usize, max: usize) -> Result<(), Refusal> {
    match seats {
        0 => Err(Refusal::invalid(field, "expected at least one seat")),
        seats if seats > max => Err(Refusal::invalid(field, format!("expected at most {max} seats"))),
        _ => Ok(()),
    }
}

/// Whether two lists have the same seats, in any order.
pub(crate) fn same_seats(one: &[SeatId], other: &[SeatId]) -> bool {
    let mut one = one.to_vec();
    let mut other = other.to_vec();
    one.sort_unstable();
    other.sort_unstable();
    one == other
}

pub(crate) fn seats_except(seats: &[SeatIndex], others: &[SeatIndex]) -> Vec<SeatIndex> {
    seats.iter().copied().filter(|seat| !others.contains(seat)).collect()
}
