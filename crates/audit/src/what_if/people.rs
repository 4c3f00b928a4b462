//! What each visitor showed of themselves.

use usher_events::event::{RefundReason, TicketState};
use usher_events::time::Timestamp;

use crate::history::{End, History, Hold, How, Moment, Refund, Step};

/// Some seats that somebody kept. Times are in milliseconds.
#[derive(Debug, Clone, Copy)]
pub(super) struct Held {
    /// From coming in, or from the end of the ones before.
    pub(super) after: i64,
    pub(super) seats: i64,
    pub(super) lasted: i64,
    pub(super) end: End,
    /// From its start until it was paid for, even if too late.
    pub(super) paid_after: Option<i64>,
    /// How often it was extended, and whether it would be again if time ran out.
    pub(super) extensions: u32,
    pub(super) extends: bool,
    /// Whether a slow payment's deadline replaced the hold's.
    pub(super) is_slow: bool,
}

/// A visit from being called on.
#[derive(Debug, Clone, Default)]
pub(super) struct Visit {
    /// Missed the first call, and was back so long after.
    pub(super) was_back_after: Option<i64>,
    /// From the call to coming in; none: did not come.
    pub(super) came_after: Option<i64>,
    pub(super) held: Vec<Held>,
    /// From the last of it to leaving.
    pub(super) left_after: i64,
}

/// When somebody is there or not, before they are called.
#[derive(Debug, Clone, Copy)]
pub(super) struct Presence {
    pub(super) visitor: u32,
    pub(super) at: Timestamp,
    pub(super) is_there: bool,
}

/// All of them.
#[derive(Debug, Default)]
pub(super) struct People {
    pub(super) presence: Vec<Presence>,
    /// Of those who were called, and found seats if they came.
    visits: Vec<Option<Visit>>,
    /// Whose visits stand for others'.
    shown: Vec<u32>,
    /// How long a visit takes in which nothing is free.
    pub(super) in_vain: i64,
}

impl People {
    pub(super) fn of(history: &History) -> Self {
        let mut by_visitor: Vec<Vec<Step>> = vec![Vec::new(); history.visitors.len()];
        for step in &history.steps {
            by_visitor[step.visitor as usize].push(*step);
        }
        let mut ends: Vec<_> = history.sales.holds.iter().map(|hold| hold.ended).collect();
        // A late payment is one, too.
        for late in history.sales.bookings.iter().filter(|booking| booking.late) {
            ends[late.hold as usize] = Some((late.when, End::Booked));
        }
        let mut paid: Vec<_> =
            ends.iter().map(|end| end.filter(|(_, end)| *end == End::Booked).map(|(when, _)| when)).collect();
        let is_late = |it: &&Refund| matches!(it.reason, RefundReason::TooLate | RefundReason::SeatsTaken);
        for refund in history.sales.refunds.iter().filter(is_late) {
            paid[refund.hold as usize].get_or_insert(refund.when);
        }
        let mut holds: Vec<Vec<HoldOutcome<'_>>> = vec![Vec::new(); history.visitors.len()];
        for ((hold, end), paid) in history.sales.holds.iter().zip(ends).zip(paid) {
            if let Some(visitor) = hold.visitor {
                let is_slow =
                    hold.paid_since.is_some() && history.hold_records(hold).any(|it| it.pay_by().is_some());
                holds[visitor as usize].push((hold, end, paid, is_slow));
            }
        }
        let stock = history.stock(None);
        // Whoever may want most finds it.
        let has_choice = |when: Moment| {
            let now = stock.partition_point(|stock| stock.when <= when).checked_sub(1).map(|at| stock[at]);
            let most = history.policy_at(when.at).map_or(1, |policy| i64::from(policy.max_seats));
            // Behind a gate there is nothing to sell out.
            history.halls.showings.is_empty()
                || now.is_some_and(|now| now.for_sale - now.held - now.sold >= most)
        };
        let mut people = Self { in_vain: 5_000, ..Self::default() };
        let mut in_vain = Vec::new();
        for (visitor, steps) in (0..).zip(&by_visitor) {
            people.note_presence(visitor, steps);
            let visit = visit(steps, &holds[visitor as usize]);
            let came = steps.iter().find(|step| step.how == How::Entered);
            let visit = visit.filter(|visit| {
                let is_shown = !visit.held.is_empty() || came.is_none_or(|came| has_choice(came.when));
                if !is_shown {
                    in_vain.push(visit.left_after);
                }
                is_shown
            });
            // A long time to enter, or a visit that was cut short, is not typical of others.
            let is_typical = !steps.iter().any(|step| matches!(step.how, How::Waitlisted | How::Removed));
            if visit.is_some() && is_typical {
                people.shown.push(visitor);
            }
            people.visits.push(visit);
        }
        in_vain.sort_unstable();
        if let Some(middle) = in_vain.get(in_vain.len() / 2) {
            people.in_vain = *middle;
        }
        people
    }

    fn note_presence(&mut self, visitor: u32, steps: &[Step]) {
        for step in steps.iter().take_while(|step| step.how != How::Admitted) {
            // The lobby is let in only once it has numbers.
            let is_there = match step.how {
                How::Joined | How::Moved | How::CameBack | How::Drawn | How::Waitlisted => {
                    step.became == TicketState::Waiting
                }
                _ => false,
            };
            self.presence.push(Presence { visitor, at: step.when.at, is_there });
        }
    }

    /// What somebody does when they are called.
    pub(super) fn visit(&self, visitor: u32, ticket: &[u8; 32]) -> Visit {
        if let Some(Some(visit)) = self.visits.get(visitor as usize) {
            return visit.clone();
        }
        let chance = ticket.iter().take(8).fold(0_u64, |chance, byte| chance << 8 | u64::from(*byte));
        let other = chance % (self.shown.len() as u64).max(1);
        let other = usize::try_from(other).ok().and_then(|at| self.shown.get(at));
        other.and_then(|at| self.visits[*at as usize].clone()).unwrap_or_default()
    }
}

/// A hold, when and how it ended, when it was paid for, and whether that payment was slow.
type HoldOutcome<'a> = (&'a Hold, Option<(Moment, End)>, Option<Moment>, bool);

/// The visit after the first call, or after the second if that was missed; if
/// all of it is in the log.
fn visit(steps: &[Step], holds: &[HoldOutcome<'_>]) -> Option<Visit> {
    let called = steps.iter().position(|step| step.how == How::Admitted)?;
    let (first, next) = (steps[called], steps.get(called + 1)?);
    if next.how == How::Entered {
        return came(steps, holds, first, *next);
    }
    let rest = &steps[called + 2..];
    let again = rest.iter().position(|step| step.how == How::Admitted).and_then(|at| rest.get(at..at + 2));
    match (rest.first(), again) {
        (Some(back), Some([again, entered])) if back.how == How::CameBack && entered.how == How::Entered => {
            let was_back_after = Some(back.when.at.ms_since(next.when.at));
            Some(Visit { was_back_after, ..came(steps, holds, *again, *entered)? })
        }
        _ => Some(Visit::default()),
    }
}

fn came(steps: &[Step], holds: &[HoldOutcome<'_>], called: Step, next: Step) -> Option<Visit> {
    let over = steps.iter().find(|step| step.when > next.when && step.how != How::Entered)?.when.at;
    let (mut last, mut held) = (next.when.at, Vec::new());
    for (hold, end, paid, is_slow) in holds {
        let (ended, end) = (*end)?;
        let began = hold.began();
        if began < next.when || began.at > over {
            continue;
        }
        held.push(Held {
            after: began.at.ms_since(last).max(0),
            seats: i64::try_from(hold.seats().len()).unwrap_or(0),
            lasted: ended.at.ms_since(began.at),
            end,
            paid_after: paid.map(|paid| paid.at.ms_since(began.at)),
            extensions: hold.extensions,
            // A hold whose payment has started is extended automatically.
            extends: hold.extensions > 0 || hold.paid_since.is_some(),
            is_slow: *is_slow,
        });
        last = ended.at;
    }
    let came_after = Some(next.when.at.ms_since(called.when.at));
    Some(Visit { came_after, held, left_after: over.ms_since(last).max(0), was_back_after: None })
}
