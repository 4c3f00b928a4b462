//! Finds bookings that were possible only because a rule was relaxed after opening time.
//!
//! Seating rules and groups are not compared: the log has neither a visitor's need for a wheelchair space nor
//! the groups in their claim.

use usher_events::event::Event;
use usher_events::policy::{Join, Payment, Phase, Policy};
use usher_events::time::Timestamp;

use super::{Booking, EventTime, History, Hold, HoldChange, OpeningEvent, TransitionCause};
use crate::deadlines;

/// A rule that was relaxed after opening time, and that a booking relied on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct RelaxedRule {
    /// The name of the policy field.
    pub(crate) rule: &'static str,
    /// When the booking relied on the relaxed rule.
    pub(crate) when: EventTime,
}

/// The holds and bookings of one person, across all of their queue tickets.
#[derive(Debug)]
struct Buyer<'a> {
    holds: Vec<&'a Hold>,
    bookings: Vec<(&'a Hold, &'a Booking)>,
}

// This pattern lists every policy field, so adding one fails to compile until it is listed here.
const _: fn(Policy) = |policy| {
    let Policy {
        // Fields that `relaxed_rules` compares.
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
        // Fields that `relaxed_rules` does not compare.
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
    /// Returns the policy in force at `when`. Unlike a timestamp, its offset orders events within one
    /// millisecond.
    pub(crate) fn policy_in_force(&self, when: EventTime) -> Option<&Policy> {
        self.policies().take_while(|(from, _)| *from <= when).last().map(|(_, policy)| policy)
    }

    pub(super) fn lobby_closed_at(&self) -> Option<EventTime> {
        self.acts.iter().find(|act| matches!(*act.event, Event::LobbyClosed(_))).map(|act| act.when)
    }

    /// Returns the staff action that decided a policy change. If a timer started a phase, that is the action
    /// that scheduled the phase.
    pub(crate) fn policy_change_origin<'a>(&'a self, change: &'a OpeningEvent) -> &'a OpeningEvent {
        if change.is_by_staff() {
            return change;
        }
        let earlier = Vec::from_iter(self.policies().take_while(|(from, _)| *from < change.when));
        let phase = earlier.last().and_then(|(_, policy)| policy.phases.first());
        let listing = earlier.iter().rev().take_while(|(_, policy)| {
            phase.is_some_and(|phase_to_find| policy.phases.contains(phase_to_find))
        });
        listing.last().and_then(|(from, _)| self.acts.iter().find(|act| act.when == *from)).unwrap_or(change)
    }

    /// Returns the policy announced at opening time, after applying its phases that have started by `when`.
    /// Returns `None` before opening time.
    pub(crate) fn announced_policy(&self, when: EventTime) -> Option<Policy> {
        let opened = self.lobby_closed_at()?;
        let mut policy = self.policy_in_force(opened).filter(|_| opened <= when)?.clone();
        for phase in std::mem::take(&mut policy.phases).iter().filter(|phase| phase.starts_at <= when.at) {
            let Phase { starts_at: _, join, groups: _, max_seats } = phase;
            policy.join = *join;
            policy.max_seats = max_seats.unwrap_or(policy.max_seats);
        }
        Some(policy)
    }

    /// Returns the relaxed rules that a booking relied on, each once.
    pub(crate) fn relaxed_rules(&self, booking: &Booking) -> Vec<RelaxedRule> {
        let hold = self.sales.hold_by_index(booking.hold);
        let (Some(visitor), Some(chosen)) = (hold.visitor, hold.spans.last().map(|span| span.from)) else {
            return Vec::new();
        };
        let buyer = &self.buyer(visitor);
        let mut steps = self.steps.iter().filter(|step| step.visitor == visitor);
        let entered = steps.find(|step| step.how == TransitionCause::Entered).map(|step| step.when);

        let mut search = RuleSearch { history: self, found: Vec::new() };
        self.check_join_rules(&mut search, visitor);
        check_visit_rules(&mut search, hold, buyer, visitor, entered);
        self.check_seat_rules(&mut search, booking, hold, buyer, chosen);
        self.check_deadline_rules(&mut search, booking, hold);
        check_payment_rules(&mut search, booking, hold);
        search.found
    }

    /// Returns the index of the first visitor who was the same person, as far as identity claims show.
    fn person_of(&self, visitor: u32) -> u32 {
        self.first_visitor_of_person.get(&visitor).copied().unwrap_or(visitor)
    }

    fn buyer(&self, visitor: u32) -> Buyer<'_> {
        let person = self.person_of(visitor);
        let is_own = |hold: &Hold| hold.visitor.is_some_and(|other| self.person_of(other) == person);
        let bookings = self.sales.bookings.iter().map(|it| (self.sales.hold_by_index(it.hold), it));

        Buyer {
            holds: self.sales.holds.iter().filter(|hold| is_own(hold)).collect(),
            bookings: bookings.filter(|(hold, _)| is_own(hold)).collect(),
        }
    }

    fn check_join_rules(&self, search: &mut RuleSearch<'_>, visitor: u32) {
        let joined = self.visitors[visitor as usize].joined;
        let person = self.first_visitor_of_person.get(&visitor);
        search.check("join", joined, |promised_policy, current| {
            promised_policy.join == Join::Claim && current.join != promised_policy.join && person.is_none()
        });
        search.check("rejoin", joined, |promised_policy, current| {
            !promised_policy.rejoin && current.rejoin && person.is_some_and(|first| *first != visitor)
        });
    }

    fn check_seat_rules(
        &self,
        search: &mut RuleSearch<'_>,
        booking: &Booking,
        hold: &Hold,
        buyer: &Buyer<'_>,
        chosen: EventTime,
    ) {
        for when in [chosen, booking.when] {
            search.check("max_seats", when, |promised_policy, current| {
                current.max_seats > promised_policy.max_seats
                    && buyer.seat_count(when) > promised_policy.max_seats as usize
            });
        }
        search.check("sold_until_s", hold.created_at(), |promised_policy, current| {
            current.sold_until_s > promised_policy.sold_until_s
                && self.showing_at(hold.showing, chosen).is_some_and(|showing| {
                    !deadlines::allows_sale(promised_policy, showing.starts_at, hold.created_at().at)
                })
        });
    }

    fn check_deadline_rules(&self, search: &mut RuleSearch<'_>, booking: &Booking, hold: &Hold) {
        let mut extensions = 0;
        let lasts = |policy: &Policy| {
            hold.created_at().at.plus_s(policy.hold_for_s.saturating_mul(1 + hold.extensions))
        };
        let outlasts = |deadline: Timestamp| !booking.late && booking.when.at > deadline;
        let is_slow = self.hold_records(hold).any(|record| record.payment_deadline().is_some());

        for record in self.hold_records(hold) {
            let is_extension = matches!(record.change, HoldChange::Extended);
            if is_extension {
                extensions += 1;
                search.check("max_extensions", record.when, |promised_policy, current| {
                    current.max_extensions > promised_policy.max_extensions
                        && extensions > promised_policy.max_extensions
                });
            }
            if !is_slow && (is_extension || record.when == hold.created_at()) {
                search.check("hold_for_s", record.when, |promised_policy, current| {
                    current.hold_for_s > promised_policy.hold_for_s && outlasts(lasts(promised_policy))
                });
            }
            if let Some(pay_by) = record.payment_deadline() {
                search.check("max_payment_s", record.when, |promised_policy, current| {
                    current.max_payment_s > promised_policy.max_payment_s
                        && promised_policy
                            .max_payment_s
                            .is_none_or(|max_s| pay_by > record.when.at.plus_s(max_s))
                });
            }
        }
    }
}

fn check_visit_rules(
    search: &mut RuleSearch<'_>,
    hold: &Hold,
    buyer: &Buyer<'_>,
    visitor: u32,
    entered: Option<EventTime>,
) {
    if let Some(entered) = entered {
        search.check("stay_for_s", entered, |promised_policy, current| {
            current.stay_for_s > promised_policy.stay_for_s
                && hold.created_at().at >= entered.at.plus_s(promised_policy.stay_for_s)
        });
    }
    for earlier in buyer.bookings_that_end_visits(visitor).filter(|earlier| *earlier < hold.created_at()) {
        search.check("books_again", earlier, |promised_policy, current| {
            !promised_policy.books_again && current.books_again
        });
    }
}

fn check_payment_rules(search: &mut RuleSearch<'_>, booking: &Booking, hold: &Hold) {
    if let Some((ended, _)) = hold.ended.filter(|_| booking.late) {
        search.check("late_payment_grace_s", booking.when, |promised_policy, current| {
            current.late_payment_grace_s > promised_policy.late_payment_grace_s
                && booking.when.at > ended.at.plus_s(promised_policy.late_payment_grace_s)
        });
    }
    search.check("payment", booking.when, |promised_policy, _| {
        promised_policy.payment == Payment::Merchant && booking.actor.starts_with("visitor:")
    });
}

/// Collects the relaxed rules that one booking relied on, each once.
struct RuleSearch<'a> {
    history: &'a History,
    found: Vec<RelaxedRule>,
}

impl RuleSearch<'_> {
    /// Records `rule` if `needed`, given the announced policy and the one in force, finds that the booking relied
    /// on the change.
    fn check(&mut self, rule: &'static str, when: EventTime, needed: impl Fn(&Policy, &Policy) -> bool) {
        let policies = self.history.announced_policy(when).zip(self.history.policy_in_force(when));
        if policies.is_some_and(|(promised, current)| needed(&promised, current))
            && self.found.iter().all(|known| known.rule != rule)
        {
            self.found.push(RelaxedRule { rule, when });
        }
    }
}

impl Buyer<'_> {
    /// Returns the times at which a visitor booked while having no other hold. Without `books_again`, such a
    /// booking ends the visit.
    fn bookings_that_end_visits(&self, visitor: u32) -> impl Iterator<Item = EventTime> {
        let own = self.bookings.iter().filter(move |(hold, _)| hold.visitor == Some(visitor));
        own.map(|(_, booking)| booking.when).filter(move |when| {
            self.holds
                .iter()
                .all(|hold| hold.visitor != Some(visitor) || held_seat_count_at(hold, *when) == 0)
        })
    }

    /// Counts the seats that the person has held or booked right after `when`.
    fn seat_count(&self, when: EventTime) -> usize {
        let held = self.holds.iter().map(|hold| held_seat_count_at(hold, when));
        let stays = self.bookings.iter().flat_map(|(_, booking)| &booking.stays);
        held.sum::<usize>()
            + stays.filter(|stay| stay.from <= when && stay.until.is_none_or(|(end, _)| end > when)).count()
    }
}

fn held_seat_count_at(hold: &Hold, when: EventTime) -> usize {
    let current =
        hold.spans_with_ends().find(|(span, end)| span.from <= when && end.is_none_or(|end| end > when));
    current.map_or(0, |(span, _)| span.seats.len())
}
