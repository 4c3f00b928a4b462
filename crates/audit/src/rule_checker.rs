//! The rules, checked from the log alone by a second implementation of them.
//!
//! Feed it the events that count, in order; it remembers what broke. `sale.rs` lists the check of each event type.
//! A new rule of the aggregate needs its counterpart here: `tests/mutants` fails until the two agree.

mod admissions;
mod bookings;
mod check;
mod duplicates;
mod fares;
mod hall;
mod holds;
mod inputs;
mod joins;
mod list;
mod lobby;
mod payments;
mod returns;
mod rule;
mod sale;
mod seats;
mod setup;
mod showings;
#[cfg(test)]
mod tests;
mod tickets;
mod timers;

use std::collections::BTreeMap;
use std::fmt;

use hashbrown::HashMap;
use serde::Serialize;
use usher_events::event::{Event, TAKEOVER_GRACE_S};
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;

use check::EventCheck;
use duplicates::Performances;
use sale::SaleState;

pub use crate::deprecated::rule_checker::*;
pub use duplicates::{DoubleBooking, DuplicateShowings, ShowingRef};
pub use rule::{DeadlineKind, Rule, ViolationKind};

/// The most violations that are kept; all are counted.
const MAX_STORED_VIOLATIONS: usize = 1_000;
/// The version that releases 0.1.0 and 0.2.0 both report.
const LEGACY_VERSION: &str = "0.1.0";

/// An event that counts, where it stands, and who caused it.
#[derive(Debug, Clone, Copy)]
pub struct RecordedEvent<'a> {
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

impl RecordedEvent<'_> {
    /// Whether a deadline caused it, and no person.
    pub fn is_by_timer(&self) -> bool {
        self.actor.starts_with("timer:")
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
    pub broken: ViolationKind,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "offset {}, opening {}: {}", self.offset, self.opening, self.broken)
    }
}

/// What happened in all openings together, for a report.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct AuditTotals {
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
struct TrackedOpening {
    partition: Partition,
    sale: SaleState,
    performances: Performances,
}

/// The current writer of a partition.
#[derive(Debug, Clone, Copy, Default)]
struct WriterInfo {
    /// The latest takeover time. A writer whose clock is behind still honours an earlier writer's.
    taken_over_at: Timestamp,
    is_legacy: bool,
    allows_quiet: bool,
}

/// Whether `version` is a release before 0.4.0, which removed quiet intervals. Anything but three numbers is not.
fn allows_quiet(version: &str) -> bool {
    let numbers: Result<Vec<u64>, _> = version.split('.').map(str::parse).collect();
    matches!(numbers.as_deref(), Ok([0, ..4, _]))
}

/// Watches any number of openings.
#[derive(Debug, Default)]
pub struct RuleChecker {
    openings: HashMap<OpeningId, Box<TrackedOpening>>,
    writers: HashMap<Partition, WriterInfo>,
    totals: AuditTotals,
    violations: Vec<Violation>,
    violation_count: BTreeMap<Rule, u64>,
    short_admissions: u64,
}

impl RuleChecker {
    /// Takes note of the next event that counts.
    pub fn check_event(&mut self, recorded: RecordedEvent<'_>) {
        let writer = self.writers.get(&recorded.partition).copied().unwrap_or_default();
        let new = || Box::new(TrackedOpening { partition: recorded.partition, ..TrackedOpening::default() });
        let tracked = self.openings.entry_ref(recorded.opening).or_insert_with(new);
        let mut check = EventCheck::new(recorded, writer, &mut self.totals);
        tracked.performances.apply(recorded.opening, recorded.event, &tracked.sale);
        tracked.sale.check_event(&mut check);
        self.short_admissions += u64::from(check.excused_as_quiet);
        for kind in check.violations() {
            self.record_violation(recorded.offset, recorded.opening, kind);
        }
    }

    /// A new writer took the partition over: time is given to everybody there.
    pub fn record_takeover(&mut self, partition: Partition, at: Timestamp) {
        let writer = self.writers.entry(partition).or_default();
        writer.taken_over_at = writer.taken_over_at.max(at);
        for tracked in self.openings.values_mut().filter(|tracked| tracked.partition == partition) {
            tracked.sale.extend_deadlines(writer.taken_over_at.plus_s(TAKEOVER_GRACE_S));
        }
    }

    /// The partition's next events are checked against the rules of this version of usher. The default is the
    /// current one.
    pub fn set_writer_version(&mut self, partition: Partition, version: &str) {
        let writer = self.writers.entry(partition).or_default();
        writer.is_legacy = version == LEGACY_VERSION;
        writer.allows_quiet = allows_quiet(version);
    }

    pub(crate) fn has_legacy_writer(&self, partition: Partition) -> bool {
        self.writers.get(&partition).is_some_and(|writer| writer.is_legacy)
    }

    pub(crate) fn record_violation(&mut self, offset: Offset, opening: &OpeningId, kind: ViolationKind) {
        *self.violation_count.entry(kind.rule()).or_default() += 1;
        if self.violations.len() < MAX_STORED_VIOLATIONS {
            self.violations.push(Violation { offset, opening: opening.clone(), broken: kind });
        }
    }

    /// The first violations, in order.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// How many violations there were.
    pub fn violation_count(&self) -> u64 {
        self.violation_count.values().sum()
    }

    /// How often a rule was broken.
    pub fn violations_of_rule(&self, rule: Rule) -> u64 {
        self.violation_count.get(&rule).copied().unwrap_or(0)
    }

    /// Automatic admissions that left slots free while visitors waited, and passed only because their writer
    /// reported a version before 0.4.0.
    pub fn short_admissions(&self) -> u64 {
        self.short_admissions
    }

    /// Showings that share an external id. Call this after the whole log has been read.
    pub fn duplicates(&self) -> Vec<DuplicateShowings> {
        duplicates::find_duplicates(
            self.openings.iter().map(|(opening, tracked)| (opening, &tracked.performances)),
        )
    }

    /// Whether a seat exists and is not held, booked or blocked after the events so far.
    pub fn is_free(&self, opening: &OpeningId, showing: &ShowingId, seat: &SeatId) -> bool {
        let holder = || {
            let seats = &self.openings.get(opening)?.sale.seats;
            let shown = seats.showing(*seats.index.get(showing)?);
            Some(shown.holders[shown.hall.find(seat)? as usize])
        };
        holder() == Some(seats::FREE)
    }

    /// Whether a timer still has to withhold returned seats.
    pub fn has_pending_returns(&self, opening: &OpeningId) -> bool {
        self.openings.get(opening).is_some_and(|tracked| tracked.sale.returns.has_pending())
    }

    /// What happened.
    pub fn totals(&self) -> AuditTotals {
        self.totals
    }
}
