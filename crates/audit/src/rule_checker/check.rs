//! What is found while one event is checked.

use serde::Serialize;
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;

use super::{AuditTotals, RecordedEvent, ViolationKind, WriterInfo};

/// The most members that one event lists.
pub(super) const MAX_ITEMS_PER_EVENT: usize = 4_096;
/// The longest value that a violation quotes, in characters.
const MAX_QUOTED_CHARS: usize = 200;

/// Who caused an event. The log cannot prove which key or timer it was, so their names are ignored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ActorKind {
    /// With the first eight bytes of their ticket.
    Visitor(u64),
    Operator,
    Merchant,
    Timer,
    Unknown,
}

impl ActorKind {
    fn parse(actor: &str) -> Self {
        match actor.split_once(':') {
            Some(("visitor", name)) => u64::from_str_radix(name, 16).map_or(Self::Unknown, Self::Visitor),
            Some(("operator", _)) => Self::Operator,
            Some(("merchant", _)) => Self::Merchant,
            Some(("timer", _)) => Self::Timer,
            _ => Self::Unknown,
        }
    }

    pub(super) fn visitor(ticket: &Ticket) -> Self {
        Self::Visitor(ticket_prefix(ticket))
    }

    /// Who chooses seats as `ticket`.
    pub(super) fn holder(ticket: &Ticket) -> Self {
        if *ticket == Ticket::HOUSE { Self::Operator } else { Self::visitor(ticket) }
    }

    pub(super) fn is_visitor(self) -> bool {
        matches!(self, Self::Visitor(_))
    }
}

/// The part of a ticket that names its visitor as an actor.
pub(super) fn ticket_prefix(ticket: &Ticket) -> u64 {
    ticket.0.first_chunk().copied().map_or(0, u64::from_be_bytes)
}

/// The check of one event.
pub(super) struct EventCheck<'a> {
    pub(super) recorded: RecordedEvent<'a>,
    pub(super) at: Timestamp,
    pub(super) actor_kind: ActorKind,
    /// Whether release 0.1.0 or 0.2.0 wrote the event. They lacked some of today's rules.
    pub(super) is_legacy: bool,
    /// Whether a release before 0.4.0 wrote the event, so that an admission may stop at a quiet visitor.
    pub(super) allows_quiet: bool,
    /// Set if the event is an admission that passed only for that reason.
    pub(super) excused_as_quiet: bool,
    pub(super) totals: &'a mut AuditTotals,
    named_violations: Vec<ViolationKind>,
    first_failed_check: Option<ViolationKind>,
    earlier_violation: Option<ViolationKind>,
}

impl<'a> EventCheck<'a> {
    pub(super) fn new(fact: RecordedEvent<'a>, writer: WriterInfo, totals: &'a mut AuditTotals) -> Self {
        let (at, by) = (fact.event.at(), ActorKind::parse(fact.actor));
        let WriterInfo { is_legacy, allows_quiet, .. } = writer;
        Self {
            recorded: fact,
            at,
            actor_kind: by,
            is_legacy,
            allows_quiet,
            excused_as_quiet: false,
            totals,
            named_violations: Vec::new(),
            first_failed_check: None,
            earlier_violation: None,
        }
    }

    /// Reports a violation of one of the named rules.
    pub(super) fn report(&mut self, violation: ViolationKind) {
        self.named_violations.push(violation);
    }

    /// Reports a violation that lies before the event, and so hides none of the event's own.
    pub(super) fn report_earlier(&mut self, violation: ViolationKind) {
        self.earlier_violation = Some(violation);
    }

    /// Checks a precondition.
    pub(super) fn require(&mut self, condition: bool, requires: &'static str) {
        if !condition && self.first_failed_check.is_none() {
            self.first_failed_check =
                Some(ViolationKind::Precondition { event: self.recorded.event.kind(), requires });
        }
    }

    /// Checks that something exists without which the event cannot be applied.
    pub(super) fn require_some<T>(&mut self, found: Option<T>, requires: &'static str) -> Option<T> {
        self.require(found.is_some(), requires);
        found
    }

    /// Checks a field whose value follows from the log.
    pub(super) fn expect_field<T: PartialEq + Serialize + ?Sized>(
        &mut self,
        field: &'static str,
        found: &T,
        expected: &T,
    ) {
        if found != expected && self.first_failed_check.is_none() {
            let (event, found, expected) =
                (self.recorded.event.kind(), to_truncated_json(found), to_truncated_json(expected));
            self.first_failed_check = Some(ViolationKind::Field { event, field, found, expected });
        }
    }

    /// The same for a time, which is quoted as a date.
    pub(super) fn expect_time(&mut self, field: &'static str, found: Timestamp, expected: Timestamp) {
        if found != expected {
            self.expect_field(field, &found.to_string(), &expected.to_string());
            self.expect_field(field, &found, &expected);
        }
    }

    /// Checks that the actor is one of `allowed`.
    pub(super) fn require_actor(&mut self, allowed: &[ActorKind]) {
        if !allowed.contains(&self.actor_kind) && self.first_failed_check.is_none() {
            let (event, actor) = (self.recorded.event.kind(), self.recorded.actor.to_owned());
            self.first_failed_check = Some(ViolationKind::Actor { event, actor });
        }
    }

    /// One falsified value usually fails several checks. The named rules describe it best; without one, the first
    /// failed check stands for the event.
    pub(super) fn violations(self) -> Vec<ViolationKind> {
        let mut all = if self.named_violations.is_empty() {
            self.first_failed_check.into_iter().collect()
        } else {
            self.named_violations
        };
        all.extend(self.earlier_violation);
        all
    }
}

fn to_truncated_json<T: Serialize + ?Sized>(value: &T) -> String {
    let text = serde_json::to_string(value).unwrap_or_default();
    match text.char_indices().nth(MAX_QUOTED_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

/// The first of `items` that fit into one event, where each takes `members` of its room.
pub(super) fn take_batch<T>(items: impl Iterator<Item = T>, item_size: impl Fn(&T) -> usize) -> Vec<T> {
    let mut used = 0;
    let fits = |item: &T| {
        used += item_size(item);
        used <= MAX_ITEMS_PER_EVENT
    };
    items.take_while(fits).collect()
}

/// A length or an index, as the state stores it.
pub(super) fn saturating_u32(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}
