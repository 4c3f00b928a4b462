//! Checks a rehearsal's log with the audit's rule checker, and against the responses that visitors received.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::time::Duration;

use serde::Serialize;
use usher_audit::rule_checker::{self as audit, AuditTotals};
use usher_audit::validation::{self, RecordClass};
use usher_events::event::Event;
use usher_events::ids::{HoldId, OpeningId, SeatId, Ticket};
use usher_events::ledger::{Cause, entries};
use usher_events::time::Timestamp;
use usher_events::{sale_events, setup_events, writer_events};
use usher_log::record::StoredRecord;
use usher_log::{Log, Partition};

use super::error::LogError;
use super::ledger::{Acknowledgement, ResponseLedger};
use super::request_factory::RequestFactory;
use super::seats::FreeSeatHistory;

/// How long to wait for the next records from the log.
const READ_TIMEOUT: Duration = Duration::from_secs(30);
/// Maximum number of example violations reported per rule.
const MAX_EXAMPLES_PER_RULE: usize = 5;

/// A guarantee that a rehearsal verifies.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Rule {
    Order,
    Capacity,
    Entry,
    Seats,
    Shares,
    Durable,
    Once,
    Kept,
}

impl Rule {
    pub(super) const ALL: [Self; 8] = [
        Self::Order,
        Self::Capacity,
        Self::Entry,
        Self::Seats,
        Self::Shares,
        Self::Durable,
        Self::Once,
        Self::Kept,
    ];

    pub(super) fn description(self) -> &'static str {
        match self {
            Self::Order => "nobody was admitted before a present visitor with a smaller number",
            Self::Capacity => "never more than the capacity were admitted or inside",
            Self::Entry => "nobody entered who was not admitted",
            Self::Seats => "no seat was given to two",
            Self::Shares => "nobody booked more seats than one person may have",
            Self::Durable => "everything that was acknowledged is in the log",
            Self::Once => "nothing that was repeated had a second effect",
            Self::Kept => "nobody lost their place, their number or their hold",
        }
    }

    /// Maps one of the audit's more detailed rules to the rehearsal's rule.
    fn from_audit_rule(rule: audit::Rule) -> Self {
        match rule {
            audit::Rule::Order => Self::Order,
            audit::Rule::Capacity => Self::Capacity,
            audit::Rule::Entry | audit::Rule::Joins | audit::Rule::Phases => Self::Entry,
            audit::Rule::Seats | audit::Rule::Returns => Self::Seats,
            audit::Rule::Removals => Self::Kept,
            audit::Rule::Shares => Self::Shares,
            audit::Rule::Payments => Self::Once,
            audit::Rule::Events | audit::Rule::Unchanged => Self::Durable,
            audit::Rule::Draw | audit::Rule::Numbers | audit::Rule::Deadlines => Self::Kept,
        }
    }
}

/// The violations of one rule.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub(super) struct RuleFinding {
    /// Number of violations.
    pub(super) broken: u64,
    pub(super) examples: Vec<String>,
}

impl RuleFinding {
    fn add_violation(&mut self, example: impl FnOnce() -> String) {
        self.broken += 1;
        if self.examples.len() < MAX_EXAMPLES_PER_RULE {
            self.examples.push(example());
        }
    }
}

/// What the log records about one simulated visitor.
#[derive(Debug, Clone, Default)]
pub(super) struct LoggedVisitor {
    join_count: u32,
    has_left: bool,
    entry_count: u32,
    /// The queue numbers that the log gives the visitor, from a join after the draw or from admissions.
    numbers: Vec<u32>,
    pub(super) admission_times: Vec<Timestamp>,
    pub(super) entered_at: Option<Timestamp>,
    /// Whether the visitor was ever marked away. Wait estimates apply only to visitors who stay present.
    pub(super) was_away: bool,
    hold_count: u32,
    held_seats: Vec<SeatId>,
    booking_count: u32,
    booked_seats: Vec<SeatId>,
}

/// Validates one opening's log, and collects what it records about each simulated visitor.
pub(super) struct LogVerifier {
    opening: OpeningId,
    visitor_index_by_ticket: HashMap<Ticket, u32>,
    pub(super) validator: validation::LogValidator,
    pub(super) logged_visitors: Vec<LoggedVisitor>,
    ended_holds: HashSet<HoldId>,
    pub(super) free_seat_history: FreeSeatHistory,
    /// Number of tickets that belong to no simulated visitor.
    pub(super) foreign_ticket_count: u64,
}

impl LogVerifier {
    pub(super) fn new(opening: OpeningId, script: &RequestFactory, visitors: u32) -> Self {
        Self {
            validator: validation::LogValidator::new(Some(opening.clone()), Vec::new()),
            opening,
            visitor_index_by_ticket: (0..visitors).map(|visitor| (script.ticket(visitor), visitor)).collect(),
            logged_visitors: vec![LoggedVisitor::default(); visitors as usize],
            ended_holds: HashSet::new(),
            free_seat_history: FreeSeatHistory::default(),
            foreign_ticket_count: 0,
        }
    }

    /// Reads the partition up to its current end.
    pub(super) async fn read(&mut self, log: &dyn Log, partition: Partition) -> Result<(), LogError> {
        // Kafka can skip offsets. Records that are really missing are detected by the hash chain.
        self.validator.has_gaps = true;
        let end = log.end(partition).await?;
        let mut reader = log.read(partition, 0);
        let mut at = 0;
        while at < end {
            let next = tokio::time::timeout(READ_TIMEOUT, reader.next()).await;
            let next = next.map_err(|_| LogError::Stalled)?;
            for stored in next? {
                at = stored.offset + 1;
                self.apply(partition, &stored)?;
            }
        }
        Ok(())
    }

    /// Validates and applies the partition's next record.
    pub(super) fn apply(&mut self, partition: Partition, stored: &StoredRecord) -> Result<(), LogError> {
        let seen = self.validator.validate(partition, stored)?;
        if let RecordClass::Counted(valid_record) = seen {
            self.free_seat_history.apply(&valid_record.event, valid_record.event.at());
            self.track_visitors(&valid_record.event);
        }
        Ok(())
    }

    fn visitor_mut(&mut self, ticket: &Ticket) -> Option<&mut LoggedVisitor> {
        let visitor = *self.visitor_index_by_ticket.get(ticket)?;
        self.logged_visitors.get_mut(visitor as usize)
    }

    fn track_visitors(&mut self, event: &Event) {
        match event {
            Event::VisitorJoined(event) => match self.visitor_mut(&event.ticket) {
                Some(logged) => {
                    logged.join_count += 1;
                    logged.numbers.extend(event.number);
                }
                None => self.foreign_ticket_count += 1,
            },
            Event::VisitorsAdmitted(event) => {
                for admitted in &event.admitted {
                    if let Some(logged) = self.visitor_mut(&admitted.ticket) {
                        logged.admission_times.push(event.at);
                        logged.numbers.push(admitted.number);
                    }
                }
            }
            Event::VisitorsCalled(event) => {
                for called in &event.called {
                    if let Some(logged) = self.visitor_mut(&called.ticket) {
                        logged.admission_times.push(event.at);
                        logged.numbers.push(called.number);
                    }
                }
            }
            Event::VenueWaitStarted(event) => self.mark_away(&[event.ticket]),
            Event::VisitorsWentAway(event) => self.mark_away(&event.tickets),
            Event::AdmissionsExpired(event) => {
                self.mark_away(&event.away);
                self.mark_away(&event.spent);
            }
            Event::VisitorEntered(event) => {
                if let Some(logged) = self.visitor_mut(&event.ticket) {
                    logged.entry_count += 1;
                    logged.entered_at = Some(event.at);
                }
            }
            Event::VisitorLeft(event) => {
                if let Some(logged) = self.visitor_mut(&event.ticket) {
                    logged.has_left = true;
                }
            }
            Event::TicketMoved(_)
            | Event::LobbyClosed(_)
            | Event::DrawHeld(_)
            | Event::VisitorsReturned(_)
            | Event::VisitsEnded(_)
            | Event::VenueWaitStopped(_)
            | Event::CallsEnded(_)
            | Event::VisitorWaitlisted(_)
            | Event::VisitorsRequeued(_)
            | Event::TicketsAbandoned(_)
            | Event::TicketsRemoved(_)
            | Event::SourceRuled(_)
            | setup_events!()
            | sale_events!()
            | writer_events!() => {}
        }

        for entry in entries(event, None) {
            if matches!(entry.cause, Cause::Released | Cause::Expired) {
                self.ended_holds.extend(entry.hold);
            }
            let Some(logged) = entry.ticket.and_then(|ticket| self.visitor_mut(&ticket)) else { continue };
            if entry.cause == Cause::Held {
                logged.hold_count += 1;
                logged.held_seats = entry.seats.to_vec();
            } else if matches!(entry.cause, Cause::Booked { .. }) {
                logged.booking_count += 1;
                logged.booked_seats = entry.seats.to_vec();
            }
        }
    }

    fn mark_away(&mut self, tickets: &[Ticket]) {
        for ticket in tickets {
            if let Some(logged) = self.visitor_mut(ticket) {
                logged.was_away = true;
            }
        }
    }

    pub(super) fn opening(&self) -> &OpeningId {
        &self.opening
    }

    pub(super) fn totals(&self) -> AuditTotals {
        self.validator.referee.totals()
    }

    /// Returns the violations of each rule, found in the log and in the responses that visitors received.
    pub(super) fn findings(
        &self,
        script: &RequestFactory,
        ledger: &ResponseLedger,
    ) -> BTreeMap<Rule, RuleFinding> {
        let mut findings: BTreeMap<Rule, RuleFinding> =
            Rule::ALL.into_iter().map(|rule| (rule, RuleFinding::default())).collect();
        let mut add = |rule, example: String| findings.entry(rule).or_default().add_violation(|| example);

        for violation in self.validator.referee.violations() {
            add(Rule::from_audit_rule(violation.broken.rule()), violation.to_string());
        }
        for (visitor, what) in &ledger.acknowledgements {
            let logged = &self.logged_visitors[*visitor as usize];
            if let Err((rule, why)) = self.check_acknowledgement(script, *visitor, logged, what) {
                add(rule, format!("ticket {}: {why}", script.ticket(*visitor)));
            }
        }
        for (visitor, inconsistency) in &ledger.inconsistencies {
            add(inconsistency.rule(), format!("ticket {}: {inconsistency}", script.ticket(*visitor)));
        }

        for (visitor, logged) in (0..).zip(&self.logged_visitors) {
            for (what, times) in [
                ("joined", logged.join_count),
                ("held seats", logged.hold_count),
                ("booked", logged.booking_count),
            ] {
                if times > 1 {
                    add(Rule::Once, format!("ticket {}: {what} {times} times", script.ticket(visitor)));
                }
            }
        }

        // Also count the violations whose details were not stored because there were too many.
        let checker = &self.validator.referee;
        for rule in audit::Rule::ALL {
            let stored = checker.violations().iter().filter(|found| found.broken.rule() == rule).count();
            findings.entry(Rule::from_audit_rule(rule)).or_default().broken +=
                checker.violations_of_rule(rule) - stored as u64;
        }
        for (rule, count) in &ledger.unstored_inconsistencies {
            findings.entry(*rule).or_default().broken += count;
        }

        findings
    }

    /// Checks that the log contains what was acknowledged to a visitor.
    fn check_acknowledgement(
        &self,
        script: &RequestFactory,
        visitor: u32,
        logged: &LoggedVisitor,
        acknowledgement: &Acknowledgement,
    ) -> Result<(), (Rule, String)> {
        let same = |acknowledged: &[Box<str>], in_log: &[SeatId]| {
            let mut in_log: Vec<&str> = in_log.iter().map(SeatId::as_str).collect();
            let mut acknowledged: Vec<&str> = acknowledged.iter().map(|seat| &**seat).collect();
            in_log.sort_unstable();
            acknowledged.sort_unstable();
            acknowledged == in_log
        };
        let durable = |is: bool, acknowledged: &str| match is {
            true => Ok(()),
            false => Err((Rule::Durable, format!("was told `{acknowledged}`, and the log has it not"))),
        };

        match acknowledgement {
            Acknowledgement::Joined => durable(logged.join_count > 0, "joined"),
            Acknowledgement::Entered => durable(logged.entry_count > 0, "entered"),
            Acknowledgement::Left => durable(logged.has_left, "left"),
            Acknowledgement::Held { seats } => durable(same(seats, &logged.held_seats), "held"),
            Acknowledgement::Booked { seats } => durable(same(seats, &logged.booked_seats), "booked"),
            Acknowledgement::Released => {
                durable(self.ended_holds.contains(&HoldId(script.hold_id(visitor))), "released")
            }
            Acknowledgement::NumberAssigned(number) => {
                match logged.numbers.iter().find(|in_log| *in_log != number) {
                    None => Ok(()),
                    Some(in_log) => {
                        Err((Rule::Kept, format!("was told number {number}, and the log says {in_log}")))
                    }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests;
