//! The rules, checked from the log alone by code that shares nothing with the
//! writer's.
//!
//! Feed it the events that count, in order; it remembers what broke.

mod duplicates;
mod joins;
mod line;
mod lobby;
mod payments;
mod phases;
mod returns;
mod rule;
mod seats;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::fmt;

use hashbrown::HashMap;
use serde::Serialize;
use usher_events::event::{Event, OpeningScheduled, PolicyChanged};
use usher_events::ids::OpeningId;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;

use duplicates::Performances;
use joins::{Before, Joins};
use line::Line;
use payments::Payments;
use returns::Returns;
use seats::Seats;

pub use duplicates::{DoubleBooking, Duplicate, ShowingOf};
pub use rule::{Broken, Rule, Time};

/// The most violations that are kept; all are counted.
const KEPT: usize = 1_000;

/// An event that counts, where it stands, and who caused it.
#[derive(Debug, Clone, Copy)]
pub struct Fact<'a> {
    /// In which partition.
    pub partition: Partition,
    /// Where in it.
    pub offset: Offset,
    /// Of which opening.
    pub opening: &'a OpeningId,
    /// `kind:name`.
    pub actor: &'a str,
    /// What happened.
    pub event: &'a Event,
}

impl Fact<'_> {
    /// Whether a deadline caused it, and no person.
    pub fn is_by_timer(&self) -> bool {
        self.actor.starts_with("timer:")
    }

    fn is_by_operator(&self) -> bool {
        self.actor.starts_with("operator:")
    }
}

/// A rule that did not hold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Violation {
    /// Where in the partition.
    pub offset: Offset,
    /// In which opening.
    pub opening: OpeningId,
    /// What broke.
    pub broken: Broken,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "offset {}, opening {}: {}", self.offset, self.opening, self.broken)
    }
}

/// What happened in all openings together, for a report.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct Totals {
    /// Tickets that joined.
    pub joined: u64,
    /// Tickets that the draws were about.
    pub drawn: u64,
    /// Tickets that got their number by coming.
    pub numbered: u64,
    /// Admissions, those that came again included.
    pub admitted: u64,
    /// Visits begun.
    pub entered: u64,
    /// Admissions that were missed.
    pub missed: u64,
    /// Times that somebody fell silent.
    pub went_away: u64,
    /// Times that somebody was back.
    pub returned: u64,
    /// Tickets that were given up or used up: left, done, spent.
    pub ended: u64,
    /// The most that were admitted or inside at once, in one opening.
    pub most_in_window: u32,
    /// Seats put into a hold.
    pub held: u64,
    /// Seats booked.
    pub booked: u64,
    /// Payments that became bookings.
    pub bookings: u64,
    /// Payments that must go back.
    pub refunds: u64,
}

/// What is followed of one opening.
#[derive(Debug, Default)]
struct Watched {
    partition: Partition,
    policy: Policy,
    line: Line,
    seats: Seats,
    payments: Payments,
    joins: Joins,
    returns: Returns,
    performances: Performances,
}

impl Watched {
    fn see(&mut self, fact: Fact<'_>, totals: &mut Totals, broken: &mut Vec<Broken>) {
        let Self { policy, line, seats, payments, .. } = self;
        let before = Before { policy, line, seats, payments };
        phases::check(fact, policy, line, broken);
        self.joins.see(fact, before, broken);
        self.returns.see(fact, before, broken);
        self.performances.see(fact.opening, fact.event, seats);
        line.see(fact, policy, totals, broken);
        payments.see(fact.event, seats, totals, broken);
        seats.see(fact.event, totals, broken);
        if let Event::OpeningScheduled(OpeningScheduled { policy, .. })
        | Event::PolicyChanged(PolicyChanged { policy, .. }) = fact.event
        {
            self.policy.clone_from(policy);
        }
    }
}

/// Watches any number of openings.
#[derive(Debug, Default)]
pub struct Referee {
    openings: HashMap<OpeningId, Watched>,
    totals: Totals,
    violations: Vec<Violation>,
    broken: BTreeMap<Rule, u64>,
}

impl Referee {
    /// Takes note of the next event that counts.
    pub fn see(&mut self, fact: Fact<'_>) {
        let watched = self.openings.entry_ref(fact.opening).or_insert_with(|| {
            let (partition, seats) = (fact.partition, Seats::new());
            Watched { partition, seats, ..Watched::default() }
        });
        let mut broken = Vec::new();
        watched.see(fact, &mut self.totals, &mut broken);
        for broken in broken {
            self.note(fact.offset, fact.opening, broken);
        }
    }

    /// A new writer took the partition over: time is given to everybody there.
    pub fn taken_over(&mut self, partition: Partition, at: Timestamp) {
        for watched in self.openings.values_mut().filter(|watched| watched.partition == partition) {
            watched.line.taken_over(at);
            watched.seats.taken_over(at);
        }
    }

    pub(crate) fn note(&mut self, offset: Offset, opening: &OpeningId, broken: Broken) {
        *self.broken.entry(broken.rule()).or_default() += 1;
        if self.violations.len() < KEPT {
            self.violations.push(Violation { offset, opening: opening.clone(), broken });
        }
    }

    /// The first violations, in order.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// How many violations there were.
    pub fn broken(&self) -> u64 {
        self.broken.values().sum()
    }

    /// How often a rule was broken.
    pub fn broken_of(&self, rule: Rule) -> u64 {
        self.broken.get(&rule).copied().unwrap_or(0)
    }

    /// Showings that share an external id. Call this after the whole log has been read.
    pub fn duplicates(&self) -> Vec<Duplicate> {
        duplicates::find(self.openings.iter().map(|(opening, watched)| (opening, &watched.performances)))
    }

    /// What happened.
    pub fn totals(&self) -> Totals {
        self.totals
    }
}
