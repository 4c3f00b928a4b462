//! Checks usher's rules from the log alone, with a second, independent implementation.
//!
//! Pass it the valid events in log order, and it collects the violations. `sale.rs` lists the check for each
//! event type. A new rule in the aggregate needs its counterpart here: `tests/mutants` fails until the two
//! agree.

mod admissions;
mod bookings;
mod calls;
mod channels;
mod check;
mod double_sales;
mod duplicates;
mod exchange_steps;
mod exchanges;
mod fares;
mod hall;
mod hall_facts;
mod holds;
mod inputs;
mod joins;
mod list;
mod lobby;
mod occupancy;
pub mod overlaps;
mod payments;
mod requeue;
mod returns;
mod rule;
mod sale;
mod seats;
mod service;
mod set_aside;
mod setup;
mod showings;
#[cfg(test)]
mod tests;
mod tickets;
mod timers;
mod timetable;
mod venue_waits;

use std::collections::BTreeMap;
use std::fmt;

use hashbrown::HashMap;
use serde::Serialize;
use usher_events::event::{Event, TAKEOVER_GRACE_S, WriterClaimed};
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;

use check::EventCheck;
use double_sales::HallSales;
use duplicates::Performances;
use exchange_steps::ExchangeSteps;
use sale::SaleState;

pub use duplicates::{DoubleBooking, DuplicateShowings, ShowingRef};
pub use exchange_steps::{BookingRef, ExchangeMismatch};
pub use rule::{DeadlineKind, Rule, ViolationKind};
pub(crate) use timetable::HallNames;

/// Maximum number of violations that are stored. Further ones are only counted.
const MAX_STORED_VIOLATIONS: usize = 1_000;
/// How far the clocks of two writers are assumed to differ at most.
const MAX_CLOCK_SKEW_S: u32 = 3_600;
/// The writer version that releases 0.1.0 and 0.2.0 both write to the log.
const LEGACY_VERSION: &str = "0.1.0";

/// A valid event with its log position and actor.
#[derive(Debug, Clone, Copy)]
pub struct RecordedEvent<'a> {
    /// The partition that holds the event.
    pub partition: Partition,
    /// The event's offset in its partition.
    pub offset: Offset,
    /// The opening that the event belongs to.
    pub opening: &'a OpeningId,
    /// Who caused the event, as `kind:name`.
    pub actor: &'a str,
    /// The decoded event.
    pub event: &'a Event,
}

impl RecordedEvent<'_> {
    /// Returns whether a timer caused the event, rather than a person.
    pub fn is_by_timer(&self) -> bool {
        self.actor.starts_with("timer:")
    }
}

/// A rule violation and its position in the log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Violation {
    /// The offset of the offending record in its partition.
    pub offset: Offset,
    /// The opening in which the rule was violated.
    pub opening: OpeningId,
    /// The kind of violation, with its details.
    pub broken: ViolationKind,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "offset {}, opening {}: {}", self.offset, self.opening, self.broken)
    }
}

/// Event counts over all audited openings, for the report.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct AuditTotals {
    /// Number of tickets that joined.
    pub joined: u64,
    /// Number of tickets that took part in draws.
    pub drawn: u64,
    /// Number of tickets that were numbered in order of arrival, after the draw.
    pub numbered: u64,
    /// Number of admissions, including calls and repeated admissions of one ticket.
    pub admitted: u64,
    /// Number of entries into the seat window.
    pub entered: u64,
    /// Number of admissions that expired before the visitor entered.
    pub missed: u64,
    /// Number of times that a visitor was marked away.
    pub went_away: u64,
    /// Number of times that an away visitor returned.
    pub returned: u64,
    /// Number of tickets that reached a final state: left, done or spent.
    pub ended: u64,
    /// The highest number of visitors who were admitted or inside after an admission in one opening. Called visitors
    /// count once they have entered.
    pub most_in_window: u32,
    /// Number of seats that were put into a hold.
    pub held: u64,
    /// Number of seats booked.
    pub booked: u64,
    /// Number of payments that became bookings.
    pub bookings: u64,
    /// Number of payments that must be refunded.
    pub refunds: u64,
}

/// The rule checker's state for one opening.
#[derive(Debug, Default)]
struct TrackedOpening {
    partition: Partition,
    last_event_at: Timestamp,
    sale: SaleState,
    performances: Performances,
    /// The log format that a writer must support to read the opening's events so far.
    format: u32,
    /// Whether the release version in the writer's takeover record must be false, because that release could not have
    /// read or written this opening's events.
    is_claim_disproved: bool,
}

/// The current writer of a partition.
#[derive(Debug, Clone, Copy, Default)]
struct WriterInfo {
    /// The latest takeover time. It never decreases, because a writer whose clock is behind still honours an
    /// earlier writer's takeover time.
    taken_over_at: Timestamp,
    /// Since when the takeovers say that sales are paused, if the latest does.
    sales_paused_at: Option<Timestamp>,
    is_legacy_release: bool,
    is_before_0_4: bool,
    is_before_0_5: bool,
    is_before_0_10: bool,
}

impl WriterInfo {
    /// Returns whether the usher release that the writer claims to run can read and write the log format `format`.
    fn supports_format(self, format: u32) -> bool {
        match self {
            Self { is_legacy_release: true, .. } => format <= 2,
            Self { is_before_0_4: true, .. } => format <= 3,
            Self { is_before_0_10: true, .. } => format <= 4,
            _ => true,
        }
    }
}

/// Returns whether `version` is a release before 0.`minor`.0. Returns false if it is not three numbers.
pub(crate) fn is_before_minor(version: &str, minor: u64) -> bool {
    let numbers: Result<Vec<u64>, _> = version.split('.').map(str::parse).collect();
    matches!(numbers.as_deref(), Ok([0, own, _]) if *own < minor)
}

/// Checks the events of any number of openings against the rules, and collects violations.
#[derive(Debug, Default)]
pub struct RuleChecker {
    openings: HashMap<OpeningId, Box<TrackedOpening>>,
    writers_by_partition: HashMap<Partition, WriterInfo>,
    exchange_steps: ExchangeSteps,
    pub(crate) hall_sales: HallSales,
    /// Other openings' showings that share an external id with the one opening that is audited.
    unaudited_performances: HashMap<OpeningId, Performances>,
    totals: AuditTotals,
    violations: Vec<Violation>,
    violation_count: BTreeMap<Rule, u64>,
    short_admissions: u64,
    legacy_events: u64,
}

impl RuleChecker {
    /// Checks the next valid event and applies it to the opening's state.
    pub fn check_event(&mut self, recorded: RecordedEvent<'_>) {
        let writer = self.writers_by_partition.get(&recorded.partition).copied().unwrap_or_default();
        let new = || Box::new(TrackedOpening { partition: recorded.partition, ..TrackedOpening::default() });
        let tracked = self.openings.entry_ref(recorded.opening).or_insert_with(new);

        // No hash chain covers a takeover record, so the release version in it may be forged. An older release's rules
        // apply only if it could have read the earlier events and written this one.
        tracked.format = tracked.format.max(recorded.event.format());
        let is_false_claim = !writer.supports_format(tracked.format);
        let is_new_false_claim =
            !std::mem::replace(&mut tracked.is_claim_disproved, is_false_claim) && is_false_claim;
        let writer = if is_false_claim {
            WriterInfo { taken_over_at: writer.taken_over_at, ..WriterInfo::default() }
        } else {
            writer
        };

        let mut check = EventCheck::new(recorded, writer, &mut self.totals);
        tracked.performances.apply(recorded, &tracked.sale);
        self.hall_sales.apply(recorded, writer.is_before_0_10);
        tracked.sale.check_event(&mut check);
        tracked.last_event_at = check.at;
        self.short_admissions += u64::from(check.is_excused_by_heartbeat_pause);
        self.legacy_events += u64::from(check.is_legacy_release);

        let false_claim = is_new_false_claim.then(|| ViolationKind::Precondition {
            event: recorded.event.kind(),
            requires: "a newer release than the one that its writer's takeover claims",
        });
        let mismatch = self.exchange_steps.record(recorded, &self.openings);
        for kind in check.violations().into_iter().chain(false_claim).chain(mismatch) {
            self.record_violation(recorded.offset, recorded.opening, kind);
        }
    }

    /// Reports the exchanges that lack a step in an opening of another partition. Call this whenever all partitions have
    /// been read to their ends.
    pub fn check_missing_exchange_steps(&mut self) {
        for Violation { offset, opening, broken } in self.exchange_steps.take_missing(&self.openings) {
            self.record_violation(offset, &opening, broken);
        }
    }

    /// Reports the seats that were booked in two showings in one hall at one time, or with `only`, those that concern
    /// that opening. Call this whenever all partitions have been read to their ends.
    pub fn check_double_sales(&mut self, only: Option<&OpeningId>) {
        for Violation { offset, opening, broken } in self.hall_sales.take_violations(only) {
            self.record_violation(offset, &opening, broken);
        }
    }

    /// Records that a new writer took over the partition, which grants its openings a grace period on
    /// deadlines.
    pub fn record_takeover(&mut self, partition: Partition, at: Timestamp) {
        self.hall_sales.record_progress(partition, at);
        let writer = self.writers_by_partition.entry(partition).or_default();
        writer.taken_over_at = writer.taken_over_at.max(at);
        for tracked in self.openings.values_mut().filter(|tracked| tracked.partition == partition) {
            tracked.sale.extend_deadlines(writer.taken_over_at.plus_s(TAKEOVER_GRACE_S));
        }
    }

    /// Records whether `takeover` begins or ends the pause after a restore.
    pub(crate) fn record_sales_pause(&mut self, partition: Partition, takeover: &WriterClaimed) {
        let writer = self.writers_by_partition.entry(partition).or_default();
        if takeover.sales_paused {
            writer.sales_paused_at.get_or_insert(takeover.at);
        } else if let Some(paused_at) = writer.sales_paused_at.take() {
            for tracked in self.openings.values_mut().filter(|tracked| tracked.partition == partition) {
                tracked.sale.calls.restart_periods(paused_at, takeover.at);
            }
        }
    }

    /// Sets the usher version whose rules apply to the partition's following events. The default is the
    /// current version.
    pub(crate) fn set_writer_version(&mut self, partition: Partition, version: &str) {
        let writer = self.writers_by_partition.entry(partition).or_default();
        writer.is_legacy_release = version == LEGACY_VERSION;
        writer.is_before_0_4 = is_before_minor(version, 4);
        writer.is_before_0_5 = is_before_minor(version, 5);
        writer.is_before_0_10 = is_before_minor(version, 10);
    }

    /// Returns the number of events that were checked against the smaller rule set of releases 0.1.0 and 0.2.0.
    pub(crate) fn legacy_events(&self) -> u64 {
        self.legacy_events
    }

    pub(crate) fn record_violation(&mut self, offset: Offset, opening: &OpeningId, kind: ViolationKind) {
        *self.violation_count.entry(kind.rule()).or_default() += 1;
        if self.violations.len() < MAX_STORED_VIOLATIONS {
            self.violations.push(Violation { offset, opening: opening.clone(), broken: kind });
        }
    }

    /// Returns the first 1,000 violations, in the order in which they were found.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Returns the total number of violations.
    pub fn violation_count(&self) -> u64 {
        self.violation_count.values().sum()
    }

    /// Returns the number of violations of `rule`.
    pub fn violations_of_rule(&self, rule: Rule) -> u64 {
        self.violation_count.get(&rule).copied().unwrap_or(0)
    }

    /// Returns the number of automatic admissions that left room in the seat window while visitors waited.
    /// They are not violations only because their writer reported a version before 0.4.0.
    pub fn short_admissions(&self) -> u64 {
        self.short_admissions
    }

    /// Whether a seat exists and is not held, booked or blocked after the events so far.
    pub fn is_free(&self, opening: &OpeningId, showing: &ShowingId, seat: &SeatId) -> bool {
        let holder = || {
            let seats = &self.openings.get(opening)?.sale.seats;
            let shown = seats.showing(*seats.showing_indexes.get(showing)?);
            Some(shown.holders[shown.hall.find(seat)? as usize])
        };
        holder() == Some(seats::FREE)
    }

    /// Whether the opening has returned seats that a timer has yet to withhold from sale.
    pub fn has_pending_returns(&self, opening: &OpeningId) -> bool {
        self.openings.get(opening).is_some_and(|tracked| tracked.sale.returns.has_pending())
    }

    /// Returns the event counts over all openings.
    pub fn totals(&self) -> AuditTotals {
        self.totals
    }
}
