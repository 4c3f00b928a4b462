//! The rules, checked from the log alone by a second implementation of them.
//!
//! Feed it the events that count, in order; it remembers what broke. `sale.rs` lists the check of each event type.
//! A new rule of the aggregate needs its counterpart here: `tests/mutants` fails until the two agree.

mod bookings;
mod check;
mod duplicates;
mod fares;
mod hall;
mod holds;
mod inputs;
mod joins;
mod line;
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

use check::Check;
use duplicates::Performances;
use sale::Sale;

pub use duplicates::{DoubleBooking, Duplicate, ShowingOf};
pub use rule::{Broken, Rule, Time};

/// The most violations that are kept; all are counted.
const KEPT: usize = 1_000;
/// The version that releases 0.1.0 and 0.2.0 both report.
const LEGACY_VERSION: &str = "0.1.0";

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
    sale: Sale,
    performances: Performances,
}

/// The current writer of a partition.
#[derive(Debug, Clone, Copy, Default)]
struct Writer {
    /// The latest takeover time. A writer whose clock is behind still honours an earlier writer's.
    since: Timestamp,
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
pub struct Referee {
    openings: HashMap<OpeningId, Box<Watched>>,
    writers: HashMap<Partition, Writer>,
    totals: Totals,
    violations: Vec<Violation>,
    broken: BTreeMap<Rule, u64>,
    short_admissions: u64,
}

impl Referee {
    /// Takes note of the next event that counts.
    pub fn see(&mut self, fact: Fact<'_>) {
        let writer = self.writers.get(&fact.partition).copied().unwrap_or_default();
        let new = || Box::new(Watched { partition: fact.partition, ..Watched::default() });
        let watched = self.openings.entry_ref(fact.opening).or_insert_with(new);
        let mut check = Check::new(fact, writer, &mut self.totals);
        watched.performances.see(fact.opening, fact.event, &watched.sale);
        watched.sale.see(&mut check);
        self.short_admissions += u64::from(check.excused_as_quiet);
        for broken in check.violations() {
            self.note(fact.offset, fact.opening, broken);
        }
    }

    /// A new writer took the partition over: time is given to everybody there.
    pub fn taken_over(&mut self, partition: Partition, at: Timestamp) {
        let writer = self.writers.entry(partition).or_default();
        writer.since = writer.since.max(at);
        for watched in self.openings.values_mut().filter(|watched| watched.partition == partition) {
            watched.sale.taken_over(writer.since.plus_s(TAKEOVER_GRACE_S));
        }
    }

    /// The partition's next events are checked against the rules of this version of usher. The default is the
    /// current one.
    pub fn written_by(&mut self, partition: Partition, version: &str) {
        let writer = self.writers.entry(partition).or_default();
        writer.is_legacy = version == LEGACY_VERSION;
        writer.allows_quiet = allows_quiet(version);
    }

    pub(crate) fn has_legacy_writer(&self, partition: Partition) -> bool {
        self.writers.get(&partition).is_some_and(|writer| writer.is_legacy)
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

    /// Automatic admissions that left slots free while visitors waited, and passed only because their writer
    /// reported a version before 0.4.0.
    pub fn short_admissions(&self) -> u64 {
        self.short_admissions
    }

    /// Showings that share an external id. Call this after the whole log has been read.
    pub fn duplicates(&self) -> Vec<Duplicate> {
        duplicates::find(self.openings.iter().map(|(opening, watched)| (opening, &watched.performances)))
    }

    /// Whether a seat exists and is not held, booked or blocked after the events so far.
    pub fn is_free(&self, opening: &OpeningId, showing: &ShowingId, seat: &SeatId) -> bool {
        let holder = || {
            let seats = &self.openings.get(opening)?.sale.seats;
            let shown = seats.shown(*seats.index.get(showing)?);
            Some(shown.holders[shown.hall.find(seat)? as usize])
        };
        holder() == Some(seats::FREE)
    }

    /// Whether a timer still has to withhold returned seats.
    pub fn has_pending_returns(&self, opening: &OpeningId) -> bool {
        self.openings.get(opening).is_some_and(|watched| watched.sale.returns.has_pending())
    }

    /// What happened.
    pub fn totals(&self) -> Totals {
        self.totals
    }
}
