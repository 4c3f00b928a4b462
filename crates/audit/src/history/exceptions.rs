//! Bookings that needed a rule which was looser than at opening time.
//!
//! Seating rules and groups are not compared: the log has neither a visitor's need for a wheelchair space nor the
//! groups in their claim.

use usher_events::event::Event;
use usher_events::policy::{Join, Payment, Phase, Policy};
use usher_events::time::Timestamp;

use super::{Act, Booking, History, Hold, HoldChange, How, Moment};
use crate::deadlines;

/// A rule without whose change a booking could not have been made as it was.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Exception {
    /// The policy's field.
    pub(crate) rule: &'static str,
    /// When the booking relied on it.
    pub(crate) when: Moment,
}

// No `..`: a new rule does not compile until it is listed. If `exceptions` compares it and serialisation omits its
// default, name it in `exception` in `why/booking.rs` too.
const _: fn(Policy) = |policy| {
    let Policy {
        // Compared.
        join: _,
        rejoin: _,
        stay_for_s: _,
        books_again: _,
        max_seats: _,
        sold_until_s: _,
        max_extensions: _,
        hold_for_s: _,
        max_payment_s: _,
        late_payment_grace_s: _,
        payment: _,
        // Not compared.
        capacity: _,
        admissions_per_minute: _,
        enter_within_s: _,
        away_after_s: _,
        misses: _,
        max_tickets: _,
        no_single_seat: _,
        wheelchair_until_s: _,
        companion_with_wheelchair: _,
        booking_names_seats: _,
        only_while_seats_last: _,
        cancel_until_s: _,
        max_per_source: _,
        max_per_source_after_draw: _,
        return_within_s: _,
        waitlist_enter_within_s: _,
        groups: _,
        phases: _,
    } = policy;
};

impl History {
    /// The policy in force at a moment. Unlike a time, a moment orders the events of one millisecond.
    pub(crate) fn policy_in_force(&self, when: Moment) -> Option<&Policy> {
        self.policies().take_while(|(from, _)| *from <= when).last().map(|(_, policy)| policy)
    }

    pub(super) fn lobby_closed(&self) -> Option<Moment> {
        self.acts.iter().find(|act| matches!(*act.event, Event::LobbyClosed(_))).map(|act| act.when)
    }

    /// Who decided a change of the policy. If a timer started a phase, that is whoever scheduled the phase.
    pub(crate) fn policy_author<'a>(&'a self, change: &'a Act) -> &'a Act {
        if change.is_by_hand() {
            return change;
        }
        let earlier = Vec::from_iter(self.policies().take_while(|(from, _)| *from < change.when));
        let phase = earlier.last().and_then(|(_, policy)| policy.phases.first());
        let listing =
            earlier.iter().rev().take_while(|(_, policy)| phase.is_some_and(|it| policy.phases.contains(it)));
        listing.last().and_then(|(from, _)| self.acts.iter().find(|act| act.when == *from)).unwrap_or(change)
    }

    /// The policy at opening time, after those of its phases that have started by `when`. None before the opening.
    pub(crate) fn policy_promised(&self, when: Moment) -> Option<Policy> {
        let opened = self.lobby_closed()?;
        let mut policy = self.policy_in_force(opened).filter(|_| opened <= when)?.clone();
        for phase in std::mem::take(&mut policy.phases).iter().filter(|phase| phase.starts_at <= when.at) {
            let Phase { starts_at: _, join, groups: _, max_seats } = phase;
            policy.join = *join;
            policy.max_seats = max_seats.unwrap_or(policy.max_seats);
        }
        Some(policy)
    }

    /// The changed rules that a booking relied on, each once.
    pub(crate) fn exceptions(&self, booking: &Booking) -> Vec<Exception> {
        let hold = self.sales.hold_of(booking.hold);
        let (Some(visitor), Some(chosen)) = (hold.visitor, hold.spans.last().map(|span| span.from)) else {
            return Vec::new();
        };
        let mut found: Vec<Exception> = Vec::new();
        // `needed` gets the promised policy and the one in force.
        let mut check = |rule, when, needed: &dyn Fn(&Policy, &Policy) -> bool| {
            let policies = self.policy_promised(when).zip(self.policy_in_force(when));
            if policies.is_some_and(|(promised, now)| needed(&promised, now))
                && found.iter().all(|known| known.rule != rule)
            {
                found.push(Exception { rule, when });
            }
        };

        let (joined, person) = (self.visitors[visitor as usize].joined, self.persons.get(&visitor));
        check("join", joined, &|was, now| {
            was.join == Join::Claim && now.join != was.join && person.is_none()
        });
        check("rejoin", joined, &|was, now| {
            !was.rejoin && now.rejoin && person.is_some_and(|first| *first != visitor)
        });
        let entered = self.steps.iter().find(|step| step.visitor == visitor && step.how == How::Entered);
        if let Some(entered) = entered.map(|step| step.when) {
            check("stay_for_s", entered, &|was, now| {
                now.stay_for_s > was.stay_for_s && hold.began().at >= entered.at.plus_s(was.stay_for_s)
            });
        }
        for earlier in self.bookings_that_end_visits(visitor).filter(|earlier| *earlier < hold.began()) {
            check("books_again", earlier, &|was, now| !was.books_again && now.books_again);
        }
        for when in [chosen, booking.when] {
            check("max_seats", when, &|was, now| {
                now.max_seats > was.max_seats && self.seats_of_person(visitor, when) > was.max_seats as usize
            });
        }
        if let Some(starts_at) = self.showing_at(hold.showing, chosen).map(|showing| showing.starts_at) {
            check("sold_until_s", hold.began(), &|was, now| {
                now.sold_until_s > was.sold_until_s
                    && !deadlines::allows_sale(was, starts_at, hold.began().at)
            });
        }

        let mut extensions = 0;
        let lasts =
            |policy: &Policy| hold.began().at.plus_s(policy.hold_for_s.saturating_mul(1 + hold.extensions));
        let outlasts = |deadline: Timestamp| !booking.late && booking.when.at > deadline;
        let is_slow = self.hold_records(hold).any(|record| record.pay_by().is_some());
        for record in self.hold_records(hold) {
            let is_extension = matches!(record.change, HoldChange::Extended);
            if is_extension {
                extensions += 1;
                check("max_extensions", record.when, &|was, now| {
                    now.max_extensions > was.max_extensions && extensions > was.max_extensions
                });
            }
            if !is_slow && (is_extension || record.when == hold.began()) {
                check("hold_for_s", record.when, &|was, now| {
                    now.hold_for_s > was.hold_for_s && outlasts(lasts(was))
                });
            }
            if let Some(pay_by) = record.pay_by() {
                check("max_payment_s", record.when, &|was, now| {
                    now.max_payment_s > was.max_payment_s
                        && was.max_payment_s.is_none_or(|most| pay_by > record.when.at.plus_s(most))
                });
            }
        }
        if let Some((ended, _)) = hold.ended.filter(|_| booking.late) {
            check("late_payment_grace_s", booking.when, &|was, now| {
                now.late_payment_grace_s > was.late_payment_grace_s
                    && booking.when.at > ended.at.plus_s(was.late_payment_grace_s)
            });
        }
        check("payment", booking.when, &|was, _| {
            was.payment == Payment::Merchant && booking.actor.starts_with("visitor:")
        });
        found
    }

    /// When a visitor booked while they had no other hold. Without `books_again`, that ends the visit.
    fn bookings_that_end_visits(&self, visitor: u32) -> impl Iterator<Item = Moment> {
        let is_own = move |hold: &&Hold| hold.visitor == Some(visitor);
        let own = self.sales.bookings.iter().filter(move |booking| is_own(&self.sales.hold_of(booking.hold)));
        own.map(|booking| booking.when)
            .filter(move |when| self.sales.holds.iter().filter(is_own).all(|hold| held_at(hold, *when) == 0))
    }

    /// The seats that a person has held or booked right after a moment, with all of their queue tickets.
    fn seats_of_person(&self, visitor: u32, when: Moment) -> usize {
        let person = |visitor: u32| self.persons.get(&visitor).copied().unwrap_or(visitor);
        let is_own = |hold: &Hold| hold.visitor.map(person) == Some(person(visitor));
        let held = self.sales.holds.iter().filter(|hold| is_own(hold)).map(|hold| held_at(hold, when));
        let booked = self.sales.bookings.iter().filter(|booking| is_own(self.sales.hold_of(booking.hold)));
        let stays = booked.flat_map(|booking| &booking.stays);
        held.sum::<usize>()
            + stays.filter(|stay| stay.from <= when && stay.until.is_none_or(|(end, _)| end > when)).count()
    }
}

fn held_at(hold: &Hold, when: Moment) -> usize {
    let current = hold.stretches().find(|(span, end)| span.from <= when && end.is_none_or(|end| end > when));
    current.map_or(0, |(span, _)| span.seats.len())
}
