//! Extracts each visitor's behaviour from the history, as input for the simulation.

use usher_events::event::{RefundReason, TicketState};
use usher_events::time::Timestamp;

use crate::history::{EventTime, History, Hold, HoldEnd, Refund, TicketTransition, TransitionCause};

/// A hold that a visitor made in the real sale. Times are in milliseconds.
#[derive(Debug, Clone, Copy)]
pub(super) struct ObservedHold {
    /// Time from the visitor's entry, or from the end of their previous hold, to this hold.
    pub(super) delay_ms: i64,
    pub(super) seat_count: i64,
    pub(super) duration_ms: i64,
    pub(super) end: HoldEnd,
    /// Time from the hold's start until its payment, even if that came too late.
    pub(super) paid_after_ms: Option<i64>,
    /// Number of times that the hold was extended.
    pub(super) extension_count: u32,
    pub(super) can_be_extended: bool,
    /// Whether a slow payment, such as a bank transfer, replaced the hold's deadline with its own.
    pub(super) has_slow_payment: bool,
}

/// What a visitor did in the real sale after being admitted.
#[derive(Debug, Clone, Default)]
pub(super) struct ObservedVisit {
    /// If the visitor missed their first admission, the time from its expiry until they returned.
    pub(super) returned_after_ms: Option<i64>,
    /// Time from admission to entry, or `None` if the visitor did not enter.
    pub(super) entered_after_ms: Option<i64>,
    pub(super) holds: Vec<ObservedHold>,
    /// Time from the end of the last hold, or from entry if there was none, until the visitor left.
    pub(super) left_after_ms: i64,
}

/// A visitor becoming present or absent in the queue, before their first admission.
#[derive(Debug, Clone, Copy)]
pub(super) struct PresenceChange {
    pub(super) visitor: u32,
    pub(super) at: Timestamp,
    pub(super) is_present: bool,
}

/// The observed behaviour of all visitors of an opening.
#[derive(Debug, Default)]
pub(super) struct VisitorBehaviour {
    pub(super) presence_changes: Vec<PresenceChange>,
    /// Each visitor's observed visit. `None` if they were never admitted, or entered when too few seats were
    /// left.
    visits: Vec<Option<ObservedVisit>>,
    /// The visitors whose behaviour the simulation copies for visitors who have no observed visit.
    typical_visitors: Vec<u32>,
    /// The median duration of a visit in which too few seats were available.
    pub(super) sold_out_visit_ms: i64,
}

impl VisitorBehaviour {
    pub(super) fn from_history(history: &History) -> Self {
        let mut by_visitor: Vec<Vec<TicketTransition>> = vec![Vec::new(); history.visitors.len()];
        for step in &history.steps {
            by_visitor[step.visitor as usize].push(*step);
        }

        let mut ends: Vec<_> = history.sales.holds.iter().map(|hold| hold.ended).collect();
        // Treat a hold that a late payment booked as ending with that booking.
        for late in history.sales.bookings.iter().filter(|booking| booking.late) {
            ends[late.hold as usize] = Some((late.when, HoldEnd::Booked));
        }

        let mut paid: Vec<_> = ends
            .iter()
            .map(|end| end.filter(|(_, end)| *end == HoldEnd::Booked).map(|(when, _)| when))
            .collect();
        let is_late = |it: &&Refund| matches!(it.reason, RefundReason::TooLate | RefundReason::SeatsTaken);
        for refund in history.sales.refunds.iter().filter(is_late) {
            paid[refund.hold as usize].get_or_insert(refund.when);
        }

        let mut holds: Vec<Vec<HoldOutcome<'_>>> = vec![Vec::new(); history.visitors.len()];
        for ((hold, end), paid) in history.sales.holds.iter().zip(ends).zip(paid) {
            if let Some(visitor) = hold.visitor {
                let is_slow = hold.paid_since.is_some()
                    && history.hold_records(hold).any(|it| it.payment_deadline().is_some());
                holds[visitor as usize].push((hold, end, paid, is_slow));
            }
        }

        let stock = history.seat_counts(None);
        // A visitor had a real choice if at least `max_seats` seats were available.
        let has_choice = |when: EventTime| {
            let now = stock.partition_point(|stock| stock.when <= when).checked_sub(1).map(|at| stock[at]);
            let max_seats = history.policy_at(when.at).map_or(1, |policy| i64::from(policy.max_seats));
            // An opening that only gates a website has no seats and cannot sell out.
            history.halls.showings.is_empty()
                || now.is_some_and(|now| now.for_sale - now.held - now.sold >= max_seats)
        };

        let mut people = Self { sold_out_visit_ms: 5_000, ..Self::default() };
        let mut in_vain = Vec::new();
        for (visitor, steps) in (0..).zip(&by_visitor) {
            people.record_presence(visitor, steps);
            let holds = &holds[visitor as usize];
            let steps = skip_venue_waits(history, steps, holds);
            let visit = observed_visit(steps, holds);
            let came = steps.iter().find(|step| step.how == TransitionCause::Entered);
            let visit = visit.filter(|visit| {
                let is_informative = !visit.holds.is_empty() || came.is_none_or(|came| has_choice(came.when));
                if !is_informative {
                    in_vain.push(visit.left_after_ms);
                }
                is_informative
            });

            // The simulation copies only typical visitors' behaviour. Waitlisted visitors have longer to enter, removed
            // ones had their turn ended by staff, and requeued ones found no seats, so none of them is typical.
            let is_typical = !by_visitor[visitor as usize].iter().any(|step| {
                matches!(
                    step.how,
                    TransitionCause::Waitlisted
                        | TransitionCause::Removed
                        | TransitionCause::Requeued { .. }
                        | TransitionCause::WaitStarted
                )
            });
            if visit.is_some() && is_typical {
                people.typical_visitors.push(visitor);
            }
            people.visits.push(visit);
        }

        in_vain.sort_unstable();
        if let Some(middle) = in_vain.get(in_vain.len() / 2) {
            people.sold_out_visit_ms = *middle;
        }
        people
    }

    fn record_presence(&mut self, visitor: u32, steps: &[TicketTransition]) {
        for step in steps.iter().take_while(|step| step.how != TransitionCause::Admitted) {
            // Visitors in the lobby cannot be admitted until the draw has numbered them.
            let is_present = match step.how {
                TransitionCause::Joined
                | TransitionCause::Moved
                | TransitionCause::CameBack
                | TransitionCause::Drawn
                | TransitionCause::Waitlisted => step.became == TicketState::Waiting,
                _ => false,
            };
            self.presence_changes.push(PresenceChange { visitor, at: step.when.at, is_present });
        }
    }

    /// Returns what a visitor does when admitted: their observed visit, or else a typical visitor's, chosen
    /// by ticket.
    pub(super) fn visit_of(&self, visitor: u32, ticket: &[u8; 32]) -> ObservedVisit {
        if let Some(Some(visit)) = self.visits.get(visitor as usize) {
            return visit.clone();
        }
        let chance = ticket.iter().take(8).fold(0_u64, |chance, byte| chance << 8 | u64::from(*byte));
        let other = chance % (self.typical_visitors.len() as u64).max(1);
        let other = usize::try_from(other).ok().and_then(|at| self.typical_visitors.get(at));
        other.and_then(|at| self.visits[*at as usize].clone()).unwrap_or_default()
    }
}

/// A hold, when and how it ended, when it was paid for, and whether that payment was slow.
type HoldOutcome<'a> = (&'a Hold, Option<(EventTime, HoldEnd)>, Option<EventTime>, bool);

/// Leaves out the turns and calls after which a visitor waited for a venue, if they held seats later. The simulation gives
/// each visitor one turn, and would otherwise count such a buyer as having left without seats.
fn skip_venue_waits<'a>(
    history: &History,
    steps: &'a [TicketTransition],
    holds: &[HoldOutcome<'_>],
) -> &'a [TicketTransition] {
    let Some((first_hold, ..)) = holds.first() else { return steps };
    let last_wait = steps
        .iter()
        .rposition(|step| step.when < first_hold.created_at() && history.waits_for_venue_after(step));

    &steps[last_wait.unwrap_or(0)..]
}

/// Returns a visitor's visit after their first admission, or after the second if they missed the first.
/// Returns `None` if the log does not contain the whole visit.
fn observed_visit(steps: &[TicketTransition], holds: &[HoldOutcome<'_>]) -> Option<ObservedVisit> {
    let admission = steps.iter().position(TicketTransition::starts_turn)?;
    let first = steps[admission];
    let next = steps.get(admission + 1)?;
    if next.how == TransitionCause::Entered {
        return visit_from_entry(steps, holds, first, *next);
    }
    // A visitor who declines without entering has not missed the turn, and frees the slot at that moment.
    if matches!(next.how, TransitionCause::Requeued { declined: true, .. } | TransitionCause::WaitStarted) {
        let left_after_ms = next.when.at.ms_since(first.when.at);
        return Some(ObservedVisit { entered_after_ms: Some(0), left_after_ms, ..ObservedVisit::default() });
    }

    let rest = &steps[admission + 2..];
    let again = rest
        .iter()
        .position(|step| step.how == TransitionCause::Admitted)
        .and_then(|at| rest.get(at..at + 2));
    match (rest.first(), again) {
        (Some(back), Some([again, entered]))
            if back.how == TransitionCause::CameBack && entered.how == TransitionCause::Entered =>
        {
            let returned_after_ms = Some(back.when.at.ms_since(next.when.at));
            Some(ObservedVisit { returned_after_ms, ..visit_from_entry(steps, holds, *again, *entered)? })
        }
        _ => Some(ObservedVisit::default()),
    }
}

fn visit_from_entry(
    steps: &[TicketTransition],
    holds: &[HoldOutcome<'_>],
    admission: TicketTransition,
    next: TicketTransition,
) -> Option<ObservedVisit> {
    let over =
        steps.iter().find(|step| step.when > next.when && step.how != TransitionCause::Entered)?.when.at;

    let mut last = next.when.at;
    let mut held = Vec::new();
    for (hold, end, paid, is_slow) in holds {
        let (ended, end) = (*end)?;
        let began = hold.created_at();
        if began < next.when || began.at > over {
            continue;
        }
        held.push(ObservedHold {
            delay_ms: began.at.ms_since(last).max(0),
            seat_count: i64::try_from(hold.seats().len()).unwrap_or(0),
            duration_ms: ended.at.ms_since(began.at),
            end,
            paid_after_ms: paid.map(|paid| paid.at.ms_since(began.at)),
            extension_count: hold.extensions,
            // A hold whose payment has started is extended automatically.
            can_be_extended: hold.extensions > 0 || hold.paid_since.is_some(),
            has_slow_payment: *is_slow,
        });
        last = ended.at;
    }

    let entered_after_ms = Some(next.when.at.ms_since(admission.when.at));
    Some(ObservedVisit {
        entered_after_ms,
        holds: held,
        left_after_ms: over.ms_since(last).max(0),
        returned_after_ms: None,
    })
}
