//! Checks the events of one opening in tests, independently of the aggregate.
//!
//! The audit's [`RuleChecker`] does nearly all of it. This module adds only what the audit cannot see or deliberately
//! allows in a real log. Add a new rule to the audit if the log can prove it.

/// Returns the formatted message as an error unless the condition holds.
#[macro_export]
macro_rules! rule {
    ($holds:expr, $($what:tt)+) => {
        if !$holds {
            return Err(format!($($what)+));
        }
    };
}

mod deadlines;
mod places;

use std::collections::HashMap;

use usher_audit::rule_checker::{RecordedEvent, RuleChecker};
use usher_events::event::{EndedVisit, Event, ReleasedHold};
use usher_events::ids::{HoldId, OpeningId, PaymentReference, PlanName, SeatId, ShowingId, Ticket};
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use self::deadlines::Deadlines;
use self::places::Hall;

/// Maximum number of tickets, holds and seats that one event may list.
const MAX_ITEMS_PER_EVENT: usize = 4_096;

/// The state of one opening, rebuilt from its events.
#[derive(Debug)]
pub struct HistoryChecker {
    audit: RuleChecker,
    opening: OpeningId,
    last_event_at: Timestamp,
    policy: Policy,
    is_closed: bool,
    halls: HashMap<PlanName, Hall>,
    showings: HashMap<ShowingId, Showing>,
    deadlines: Deadlines,
    payment_outcomes: HashMap<(HoldId, PaymentReference), bool>,
}

impl HistoryChecker {
    pub fn new(opening: OpeningId) -> Self {
        let (audit, last_at, policy, is_closed, halls, showings, deadlines, settled) = Default::default();
        Self {
            audit,
            opening,
            last_event_at: last_at,
            policy,
            is_closed,
            halls,
            showings,
            deadlines,
            payment_outcomes: settled,
        }
    }

    /// Checks and applies the next event. `wheelchair` says whether the request asked for a wheelchair space,
    /// which no event records.
    pub fn apply(&mut self, event: &Event, actor: &str, wheelchair: bool) -> Result<(), String> {
        let fact = RecordedEvent { partition: 0, offset: 0, opening: &self.opening, actor, event };
        // Check this crate's extra rules first, because they need the state before the event. An audit
        // violation is still reported in preference.
        let unaudited =
            self.check_rules_beyond_audit(fact).and_then(|()| self.check_seat_choice(event, wheelchair));
        self.audit.check_event(fact);
        if let Some(violation) = self.audit.violations().first() {
            return Err(format!("audit: {}", violation.broken));
        }
        event.parts().for_each(|part| self.record(&part));
        unaudited
    }

    /// Records a writer's takeover of the partition, which extends the running deadlines.
    pub fn taken_over(&mut self, at: Timestamp) {
        self.audit.record_takeover(0, at);
        self.deadlines.extend_after_takeover(at);
    }

    /// Returns whether a payment became a booking (`true`) or a refund (`false`), or `None` if neither has
    /// happened.
    pub fn settlement(&self, hold: HoldId, payment: &PaymentReference) -> Option<bool> {
        self.payment_outcomes.get(&(hold, payment.clone())).copied()
    }

    /// Returns whether this hold was ever created, even if it has ended.
    pub fn knows_hold(&self, hold: HoldId) -> bool {
        self.deadlines.hold_deadlines.contains_key(&hold)
    }

    fn check_rules_beyond_audit(&self, fact: RecordedEvent<'_>) -> Result<(), String> {
        let event = fact.event;
        let at = fact.event.at();
        // The audit checks timestamp order together with the hash chain, which these events lack.
        rule!(at >= self.last_event_at, "time runs backwards");
        rule!(
            listed_item_count(event) <= MAX_ITEMS_PER_EVENT,
            "{} lists {} members",
            event.kind(),
            listed_item_count(event)
        );
        // The audit reports a late phase start or late seat withholding only once it affects a join or a
        // seat, so check both strictly here.
        let is_phase_due = !self.is_closed && self.policy.phases.first().is_some_and(|it| it.starts_at <= at);
        rule!(!is_phase_due || fact.is_by_timer(), "{} came before a phase that was due", event.kind());
        let withholds = matches!(event, Event::SeatsBlocked(blocked) if blocked.until.is_some());
        let services_seats = fact.actor == "timer:service-seats";
        rule!(
            withholds || services_seats || !self.audit.has_pending_returns(&self.opening),
            "returned seats were not withheld"
        );
        if fact.is_by_timer() { Ok(()) } else { self.deadlines.check_command(event) }
    }

    fn check_seat_choice(&self, event: &Event, wheelchair: bool) -> Result<(), String> {
        let (ticket, showing, seats, freed) = match event {
            Event::SeatsHeld(event) => (event.ticket, &event.showing, &event.seats, &[][..]),
            Event::HoldSwapped(event) => (event.ticket, &event.showing, &event.seats, &event.freed[..]),
            _ => return Ok(()),
        };
        let Some(shown) = self.showings.get(showing).filter(|_| ticket != Ticket::HOUSE) else {
            return Ok(());
        };
        // When a hold's seats are swapped, its current seats also count as free.
        let free = |seat: &SeatId| {
            seats.contains(seat) || freed.contains(seat) || self.audit.is_free(&self.opening, showing, seat)
        };
        self.halls[&shown.plan].check_hold_allowed(seats, free, &self.policy, (shown, event.at(), wheelchair))
    }

    fn record(&mut self, event: &Event) {
        self.last_event_at = event.at();
        self.deadlines.record(event);

        let mut show =
            |showing: &Showing| drop(self.showings.insert(showing.showing.clone(), showing.clone()));
        match event {
            Event::OpeningScheduled(event) => {
                self.policy = event.policy.clone();
                self.halls.extend(event.plans.iter().map(|(name, plan)| (name.clone(), Hall::new(plan))));
                event.showings.iter().for_each(show);
            }
            Event::PolicyChanged(event) => self.policy = event.policy.clone(),
            Event::OpeningClosed(_) => self.is_closed = true,
            Event::PlanAdded(event) => drop(self.halls.insert(event.name.clone(), Hall::new(&event.plan))),
            Event::ShowingAdded(event) => show(&event.showing),
            Event::ShowingChanged(event) => show(&event.showing),
            Event::HallChanged(event) => show(&event.showing),
            Event::BookingConfirmed(event) => {
                self.payment_outcomes.insert((event.hold, event.payment_reference.clone()), true);
            }
            Event::BookingExchanged(event) => {
                self.payment_outcomes.insert((event.new.hold, event.new.payment_reference.clone()), true);
            }
            Event::RefundDue(event) => {
                self.payment_outcomes.insert((event.hold, event.payment_reference.clone()), false);
            }
            _ => {}
        }
    }
}

/// Returns the number of tickets, holds, seats and other items that an event lists.
fn listed_item_count(event: &Event) -> usize {
    let of_hold = |released: &ReleasedHold| 1 + released.seats.len();
    let of_visit = |visit: &EndedVisit| 1 + visit.released.iter().map(of_hold).sum::<usize>();

    match event {
        Event::VisitorsAdmitted(event) => event.admitted.len(),
        Event::AdmissionsExpired(event) => event.away.len() + event.spent.len(),
        Event::VisitorsWentAway(event) => event.tickets.len(),
        Event::VisitorsReturned(event) => event.tickets.len(),
        Event::VisitorsRequeued(event) => event.tickets().count(),
        Event::VisitorsCalled(event) => event.called.len(),
        Event::CallsEnded(event) => event.calls.len(),
        Event::TicketsAbandoned(event) => event.tickets.len(),
        Event::VisitsEnded(event) => event.visits.iter().map(of_visit).sum(),
        Event::TicketsRemoved(event) => event.visits.iter().map(of_visit).sum(),
        Event::VisitorLeft(event) => event.released.iter().map(of_hold).sum(),
        Event::HoldsExpired(event) => event.holds.iter().map(|expired| of_hold(&expired.released)).sum(),
        Event::SeatsBlocked(event) => event.seats.len() + event.kept.len(),
        Event::SeatsUnblocked(event) => event.seats.len(),
        Event::SeatsHeld(event) => event.seats.len(),
        Event::HoldSwapped(event) => event.seats.len() + event.freed.len(),
        Event::HoldReleased(event) => of_hold(&event.released),
        Event::BookingConfirmed(event) => event.seats.len(),
        Event::BookingCancelled(event) => event.freed.len() + event.remaining.len(),
        Event::BookingExchanged(event) => event.old.freed.len() + event.kept.len() + event.new.seats.len(),
        Event::ExchangeStarted(event) => event.order.seats.len(),
        Event::RefusalsCounted(event) => event.by_reason.len() + event.by_seat.len(),
        _ => 0,
    }
}
