//! Collects the violations found while one event is checked.

use serde::Serialize;
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;

use super::{AuditTotals, RecordedEvent, ViolationKind, WriterInfo};

/// Maximum number of items, such as tickets and seats, that one event lists.
pub(super) const MAX_ITEMS_PER_EVENT: usize = 4_096;
/// Maximum length of a value that a violation quotes, in characters.
const MAX_QUOTED_CHARS: usize = 200;

/// The kind of actor that caused an event. The log cannot prove which API key or timer it was, so their names
/// are ignored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ActorKind {
    /// A visitor, identified by the first eight bytes of their ticket.
    Visitor(u64),
    Operator,
    Merchant,
    /// A sales channel, identified by its ticket.
    Channel(Ticket),
    Timer,
    Unknown,
}

impl ActorKind {
    fn parse(actor: &str) -> Self {
        match actor.split_once(':') {
            Some(("visitor", name)) => u64::from_str_radix(name, 16).map_or(Self::Unknown, Self::Visitor),
            Some(("operator", _)) => Self::Operator,
            Some(("merchant", _)) => Self::Merchant,
            Some(("channel", name)) => Ticket::for_channel(name).map_or(Self::Unknown, Self::Channel),
            Some(("timer", _)) => Self::Timer,
            _ => Self::Unknown,
        }
    }

    pub(super) fn visitor(ticket: &Ticket) -> Self {
        Self::Visitor(ticket_prefix(ticket))
    }

    /// Returns the actor who may hold seats with `ticket`: an operator for the box office's ticket, and
    /// otherwise its channel or visitor.
    pub(super) fn holder_of(ticket: &Ticket) -> Self {
        match *ticket {
            Ticket::HOUSE => Self::Operator,
            _ if ticket.is_channel() => Self::Channel(*ticket),
            _ => Self::visitor(ticket),
        }
    }

    /// Returns the actors who may manage the payments and bookings of `ticket`: the shop, staff and, if it is a
    /// channel's ticket, that channel.
    pub(super) fn sellers_for(ticket: &Ticket) -> [Self; 3] {
        [Self::Merchant, Self::Operator, Self::Channel(*ticket)]
    }

    pub(super) fn is_visitor(self) -> bool {
        matches!(self, Self::Visitor(_))
    }
}

/// Returns the first eight bytes of a ticket, which identify its visitor in actor headers.
pub(super) fn ticket_prefix(ticket: &Ticket) -> u64 {
    ticket.0.first_chunk().copied().map_or(0, u64::from_be_bytes)
}

/// The context and the findings of checking one event.
pub(super) struct EventCheck<'a> {
    pub(super) recorded: RecordedEvent<'a>,
    pub(super) at: Timestamp,
    pub(super) actor_kind: ActorKind,
    /// Whether release 0.1.0 or 0.2.0 wrote the event. Those releases enforced fewer rules.
    pub(super) is_legacy_release: bool,
    /// Whether a release before 0.4.0 wrote the event. Those releases could stop admitting at a visitor who had no
    /// recent heartbeat but was not yet away. They also ignored reserved wheelchair spaces when they limited admissions
    /// to the number of free seats.
    pub(super) is_before_0_4: bool,
    /// Whether a release before 0.5.0 wrote the event. Those releases also kept sales channels waiting for visitors who
    /// were being skipped.
    pub(super) is_before_0_5: bool,
    /// Whether a release before 0.10.0 wrote the event. Those releases accepted commands that later ones refuse.
    pub(super) is_before_0_10: bool,
    /// Whether the writer's takeover says that sales are paused after a restore.
    pub(super) are_sales_paused: bool,
    /// Whether the event admitted too few visitors, and was accepted only because a release before 0.4.0 may have
    /// paused the next visitor's heartbeats.
    pub(super) is_excused_by_heartbeat_pause: bool,
    pub(super) totals: &'a mut AuditTotals,
    named_violations: Vec<ViolationKind>,
    first_failed_check: Option<ViolationKind>,
    earlier_violation: Option<ViolationKind>,
}

impl<'a> EventCheck<'a> {
    pub(super) fn new(fact: RecordedEvent<'a>, writer: WriterInfo, totals: &'a mut AuditTotals) -> Self {
        let at = fact.event.at();
        let actor_kind = ActorKind::parse(fact.actor);
        let WriterInfo { is_legacy_release, is_before_0_4, is_before_0_5, is_before_0_10, .. } = writer;
        Self {
            recorded: fact,
            at,
            actor_kind,
            is_legacy_release,
            is_before_0_4,
            is_before_0_5,
            is_before_0_10,
            are_sales_paused: writer.sales_paused_at.is_some(),
            is_excused_by_heartbeat_pause: false,
            totals,
            named_violations: Vec::new(),
            first_failed_check: None,
            earlier_violation: None,
        }
    }

    /// Reports a violation of a specific named rule.
    pub(super) fn report(&mut self, violation: ViolationKind) {
        self.named_violations.push(violation);
    }

    /// Reports a violation that happened before this event. It does not suppress the event's own violations.
    pub(super) fn report_earlier(&mut self, violation: ViolationKind) {
        self.earlier_violation = Some(violation);
    }

    /// Reports a failed precondition unless `condition` is true. `requires` describes the precondition.
    pub(super) fn require(&mut self, condition: bool, requires: &'static str) {
        if !condition && self.first_failed_check.is_none() {
            self.first_failed_check =
                Some(ViolationKind::Precondition { event: self.recorded.event.kind(), requires });
        }
    }

    /// Reports a failed precondition if `found`, which is needed to apply the event, is `None`.
    pub(super) fn require_some<T>(&mut self, found: Option<T>, requires: &'static str) -> Option<T> {
        self.require(found.is_some(), requires);
        found
    }

    /// Checks that an event field equals the value derived from the earlier log.
    pub(super) fn expect_field<T: PartialEq + Serialize + ?Sized>(
        &mut self,
        field: &'static str,
        found: &T,
        expected: &T,
    ) {
        if found != expected && self.first_failed_check.is_none() {
            let event = self.recorded.event.kind();
            let found = to_truncated_json(found);
            let expected = to_truncated_json(expected);
            self.first_failed_check = Some(ViolationKind::Field { event, field, found, expected });
        }
    }

    /// Checks that a timestamp field equals the expected time. A mismatch is reported in date format.
    pub(super) fn expect_time(&mut self, field: &'static str, found: Timestamp, expected: Timestamp) {
        if found != expected {
            self.expect_field(field, &found.to_string(), &expected.to_string());
            self.expect_field(field, &found, &expected);
        }
    }

    /// Checks that the actor is one of `allowed`.
    pub(super) fn require_actor(&mut self, allowed: &[ActorKind]) {
        if !allowed.contains(&self.actor_kind) && self.first_failed_check.is_none() {
            let event = self.recorded.event.kind();
            let actor = self.recorded.actor.to_owned();
            self.first_failed_check = Some(ViolationKind::Actor { event, actor });
        }
    }

    /// Returns the event's violations. One falsified value usually fails several checks, so this returns the
    /// violations of named rules, which describe it best, or else only the first failed check.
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

/// Returns as many leading `items` as fit into one event. Each counts `item_size` towards
/// `MAX_ITEMS_PER_EVENT`.
pub(super) fn take_batch<T>(items: impl Iterator<Item = T>, item_size: impl Fn(&T) -> usize) -> Vec<T> {
    let mut used = 0;
    let fits = |item: &T| {
        used += item_size(item);
        used <= MAX_ITEMS_PER_EVENT
    };
    items.take_while(fits).collect()
}

/// Converts a length or an index to `u32`, saturating at the maximum.
pub(super) fn saturating_u32(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}
