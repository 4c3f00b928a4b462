//! Visitors who find no seats, or decline those on offer, return to their place in the queue.
//!
//! usher does not know how many seats a visitor needs, or of which kind, so it offers any free seat to the next
//! visitor. A requeued visitor is skipped until a seat is free that was not free when their turn ended.

use usher_events::event::{Event, TicketState, VisitorsRequeued};
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;

use crate::indexes::TicketIndex;
use crate::queue::{Entry, Round};
use crate::{ApplyError, Decision, MAX_MEMBERS, Opening, Refusal};

impl Opening {
    /// Whether admissions depend on the seats that are left.
    pub(crate) fn is_limited_by_seats(&self) -> bool {
        self.policy.only_while_seats_last && !self.inventory.is_empty()
    }

    /// Whether the opening admits visitors only while seats last, and no seat is left that any visitor may hold.
    fn has_run_out(&self, now: Timestamp) -> bool {
        self.is_limited_by_seats() && self.inventory.count_available_up_to(1, now, &self.policy) == 0
    }

    /// Whether the visitor has held seats during this turn. Such a visitor is not requeued, because two partners could
    /// otherwise pass seats back and forth for ever.
    fn has_held_seats(&self, ticket: &Ticket) -> bool {
        self.visits.has_selected(ticket) || !self.customers.visit_holds(self.person_of(ticket)).is_empty()
    }

    /// Whether the seats have run out at `now` for an admitted or inside visitor who has held none during this turn.
    pub(crate) fn finds_no_seats(&self, now: Timestamp, ticket: &Ticket) -> bool {
        !self.lifecycle.is_closed()
            && self.has_run_out(now)
            && !self.has_held_seats(ticket)
            && self.open_call(ticket).is_none()
    }

    /// The latest [`Round`] in which a seat that is still on offer was freed. Visitors who were requeued in a later
    /// round have seen all free seats.
    pub(crate) fn newest_offer(&self, now: Timestamp) -> Round {
        if self.queue.skips().have_expired(now) {
            return Round::LAST;
        }
        self.inventory.newest_offer(now, &self.policy)
    }

    /// Whether admissions pass over this visitor at `now`.
    pub(crate) fn is_skipped(&self, at: TicketIndex, now: Timestamp) -> bool {
        self.queue.skips().passes_over(at, self.newest_offer(now))
    }

    /// Declines an admission or ends a visit, and keeps the visitor's place.
    pub(crate) fn decline(&self, now: Timestamp, ticket: Ticket) -> Result<Decision, Refusal> {
        let at = self.queue.find(&ticket).ok_or(Refusal::UnknownTicket)?;
        let refused = |reason| Err(Refusal::CannotDecline { reason });
        let Entry { state, number, .. } = self.queue.entry(at);
        match state {
            state if state.is_final() => Err(Refusal::Gone { state }),
            _ if self.queue.skips().contains(at) || self.queue.waits_for_venue(at) => Ok(Decision::Repeated),
            _ if self.lifecycle.is_closed() => Err(Refusal::WrongState { state: self.state() }),
            _ if let Some(declined) = self.decline_call(now, number) => Ok(declined),
            _ if !self.is_limited_by_seats() => refused("off"),
            TicketState::Admitted | TicketState::Inside if self.has_held_seats(&ticket) => {
                refused("held-seats")
            }
            TicketState::Admitted | TicketState::Inside => Ok(self.requeue(now, [at], true)),
            _ => refused("not-admitted"),
        }
    }

    /// The visitors whose turn has expired without a hold, and for whom the seats ran out at some point during the
    /// turn.
    pub(crate) fn turns_without_seats(&self, now: Timestamp) -> impl Iterator<Item = TicketIndex> {
        let applies = self.is_limited_by_seats() && !self.lifecycle.is_closed();
        self.queue.expired_turns(now).take_while(move |_| applies).filter(move |at| {
            (self.queue.saw_seats_run_out(*at) || self.has_run_out(now))
                && !self.has_held_seats(&self.queue.ticket_at(*at))
                && !self.calls.is_called(self.queue.entry(*at).number)
        })
    }

    /// Requeues [`Self::turns_without_seats`]. If seats have become free again, the visitors may not have noticed them,
    /// so they are not skipped.
    pub(crate) fn requeue_expired_turns(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let mut turns = self.turns_without_seats(now).take(MAX_MEMBERS).peekable();
        turns.peek().ok_or(Refusal::NotDue)?;
        Ok(self.requeue(now, turns, self.has_run_out(now)))
    }

    /// Requeues `tickets`. Those that were admitted from the waitlist return to it.
    fn requeue(
        &self,
        now: Timestamp,
        tickets: impl IntoIterator<Item = TicketIndex>,
        skipped: bool,
    ) -> Decision {
        let mut waiting = Vec::new();
        let mut waitlisted = Vec::new();
        for at in tickets {
            if self.queue.is_waitlisted_at(at) { &mut waitlisted } else { &mut waiting }
                .push(self.queue.ticket_at(at));
        }
        Decision::Accepted(VisitorsRequeued { at: now, waiting, waitlisted, skipped }.into())
    }

    // --- applying events ---

    pub(crate) fn apply_requeued(&mut self, event: &VisitorsRequeued) -> Result<(), ApplyError> {
        event.tickets().for_each(|ticket| self.visits.apply_ended(ticket));
        let round = event.skipped.then(|| self.inventory.start_round());
        self.queue.apply_requeued(
            event,
            round,
            self.inventory.next_wheelchair_release(event.at, &self.policy),
        )
    }

    /// Stops skipping all visitors if reserved wheelchair spaces have gone on general sale by `now`. This depends on
    /// the time, because no event records that they went on sale.
    pub(crate) fn end_expired_skips(&mut self, now: Timestamp) {
        if self.queue.skips().have_expired(now) {
            self.end_skips();
        }
    }

    /// After each event, updates who has seen the seats run out, and who is still skipped.
    pub(crate) fn update_offers(&mut self, event: &Event) {
        // These events can make a seat suitable for a visitor who declined it earlier, so they end all skips.
        if matches!(
            event,
            Event::ShowingAdded(_)
                | Event::ShowingChanged(_)
                | Event::ShowingsChanged(_)
                | Event::HallChanged(_)
                | Event::HouseSeatsReleased(_)
                | Event::PolicyChanged(_)
        ) {
            self.end_skips();
        }
        if self.queue.has_turn_with_seats() && self.has_run_out(event.at()) {
            self.queue.apply_seats_ran_out();
        }
    }

    fn end_skips(&mut self) {
        self.queue.end_skips();
        self.inventory.end_rounds();
    }
}
