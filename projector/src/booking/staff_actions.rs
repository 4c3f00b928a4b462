//! Operators' actions on an opening, derived from the log.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use usher_events::event::{Event, PolicyChanged};
use usher_events::halls::HallFacts;
use usher_events::ids::SeatId;
use usher_events::ledger::{Cause, Entry};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, writer_events};
use usher_halls::{HallRecord, price_list};

use crate::store::PositionedEvent;

/// The maximum number of operator actions returned for an opening; the newest are returned.
pub(crate) const MAX_STAFF_ACTIONS: usize = 200;

/// One action by an operator.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StaffAction {
    /// When the operator acted.
    pub at: Timestamp,
    /// The name of the operator's key.
    pub by: String,
    /// The event's type.
    pub what: String,
    /// A human-readable summary, e.g. the new capacity; may be empty. Postgres finds the reason for a block in it by the
    /// parentheses around that.
    pub detail: String,
}

impl StaffAction {
    /// Converts an event to an action; `None` if no operator caused it.
    pub(super) fn from_event(located: &PositionedEvent) -> Option<Self> {
        let (by, reason) = located.operator_and_reason()?;
        let event = &located.event;
        // Omit check-ins: they are listed with their bookings, and would crowd out all other actions.
        if matches!(**event, Event::CheckedIn(_)) {
            return None;
        }
        // Join the event's description and the operator's reason.
        let parts = [describe_event(event), reason.to_owned()].into_iter().filter(|parts| !parts.is_empty());
        let detail = parts.collect::<Vec<_>>().join(": ");
        Some(Self { at: event.at(), by: by.to_owned(), what: event.kind().to_owned(), detail })
    }
}

fn describe_event(event: &Event) -> String {
    match event {
        Event::PolicyChanged(event) => describe_policy_change(event),
        Event::MessageChanged(event) => event.message.clone().unwrap_or_default(),
        Event::GateChanged(event) => {
            let flags = [(event.bypass, "bypass"), (event.rollover, "rollover")];
            let set: Vec<_> = flags.into_iter().filter_map(|(is_set, name)| is_set.then_some(name)).collect();
            if set.is_empty() { "queue".to_owned() } else { set.join(", ") }
        }
        Event::OpeningRescheduled(event) => {
            let drains = event.drains_at.map(|at| format!(", drains {at}")).unwrap_or_default();
            format!("{}, opens {}{drains}, closes {}", event.title, event.opens_at, event.closes_at)
        }
        Event::VisitorsAdmitted(event) => event.admitted.len().to_string(),
        Event::TicketsRemoved(event) => match (event.source, event.visits.as_slice()) {
            (None, [visit]) => visit.ticket.to_string(),
            (source, visits) => format!("{} × {}", source.unwrap_or_default(), visits.len()),
        },
        Event::SourceRuled(event) => {
            format!("{} {}", event.source, json!(event.rule).as_str().unwrap_or_default())
        }
        Event::SeatsBlocked(event) => {
            format!(
                "{}: {} ({})",
                event.showing,
                format_seat_list(&[&event.seats[..], &event.kept].concat()),
                event.reason
            )
        }
        Event::PlanAdded(event) => match HallRecord::decode_price_change(event.name.as_str(), &event.plan) {
            Some(record) => {
                format!("standard prices of {}: {}", record.hall_name(), price_list(&record.prices))
            }
            None => event.name.to_string(),
        },
        Event::ShowingAdded(event) => event.showing.showing.to_string(),
        Event::ShowingChanged(event) => {
            let Showing { showing, title, starts_at, cancelled, sale_ended, prices, .. } = &event.showing;
            let cancelled = if *cancelled { ", called off" } else { "" };
            let sale_ended = if *sale_ended { ", sale ended" } else { "" };
            let prices =
                prices.category_prices.iter().map(|(category, price)| format!(", {category} {price}"));
            format!("{showing}: {title}, {starts_at}{cancelled}{sale_ended}{}", prices.collect::<String>())
        }
        Event::HallChanged(event) => format!("{}: {}", event.showing.showing, event.showing.plan),
        // One action for all showings, because a week's import would crowd out every other action.
        Event::ShowingsChanged(many) => {
            format_list(event.parts().map(|part| describe_event(&part)), many.showings.len(), "; ")
        }
        Event::HallFactsStated(event) => describe_hall_facts(&event.facts),
        Event::HouseSeatsReleased(event) => {
            let seats: Vec<_> = event
                .unblocked
                .iter()
                .filter(|seat| !event.showing.released.contains(seat))
                .chain(&event.showing.released)
                .cloned()
                .collect();
            format!("{}: {}", event.showing.showing, format_seat_list(&seats))
        }
        sale_events!() => {
            let entries = usher_events::ledger::entries(event, None);
            let exchange = entries.iter().find_map(describe_exchange);
            exchange.unwrap_or_else(|| entries.iter().map(describe_ledger_entry).collect())
        }
        Event::OpeningScheduled(_)
        | Event::OpeningOpened(_)
        | Event::OpeningPaused(_)
        | Event::OpeningResumed(_)
        | Event::OpeningDrained(_)
        | Event::OpeningClosed(_)
        | queue_events!()
        | writer_events!() => String::new(),
    }
}

fn describe_hall_facts(facts: &HallFacts) -> String {
    let HallFacts { places, out_of_service, in_service, standard_prices, names } = facts;
    let mut parts = Vec::new();

    parts.extend(places.iter().map(|it| match &it.venue {
        Some(venue) => format!("{} at {venue}", it.plan),
        None => it.plan.to_string(),
    }));
    parts.extend(
        out_of_service
            .iter()
            .map(|it| format!("{}: {} out of service ({})", it.plan, format_seat_list(&it.seats), it.reason)),
    );
    parts.extend(
        in_service.iter().map(|it| format!("{}: {} in service", it.plan, format_seat_list(&it.seats))),
    );
    parts.extend(standard_prices.iter().map(|it| {
        let from = it.from.map(|day| format!(" from {day}")).unwrap_or_default();
        format!("standard prices of {}{from}: {}", it.plan, price_list(&it.prices))
    }));
    parts.extend(names.iter().map(|it| {
        let id = Vec::from_iter([it.venue.as_deref(), it.hall.as_deref()].into_iter().flatten());
        format!("{} → {}", id.join(", "), it.name)
    }));

    let count = parts.len();
    format_list(parts.into_iter(), count, "; ")
}

/// Names the old and the new booking, if `entry` is a step of an exchange.
fn describe_exchange(entry: &Entry<'_>) -> Option<String> {
    let booking = entry.booking?;
    let other = entry.exchange.map(|link| format!("{}/{}", link.opening, link.booking))?;

    Some(match entry.cause {
        Cause::Booked { .. } => format!("{booking} exchanged from {other}"),
        Cause::Cancelled => format!("{booking} exchanged for {other}"),
        _ => format!("{booking} → {other}"),
    })
}

fn describe_ledger_entry(entry: &Entry<'_>) -> String {
    fn display_or_empty(value: Option<impl ToString>) -> String {
        value.map(|value| value.to_string()).unwrap_or_default()
    }
    let showing = display_or_empty(entry.showing);
    let seats = format_seat_list(entry.seats);
    match entry.cause {
        // The leading comma separates this text from that of the cancellation that blocked the seats.
        Cause::Blocked(reason) => format!(", {showing}: {seats} ({reason})"),
        Cause::Unblocked => format!("{showing}: {seats}"),
        Cause::MovedFrom { blocked: None } => format!("{showing}: {seats} → "),
        Cause::MovedFrom { blocked: Some(reason) } => format!("{showing}: {seats} ({reason}) → "),
        Cause::MovedTo => seats,
        Cause::Cancelled | Cause::CodeReplaced | Cause::CheckInUndone(_) => display_or_empty(entry.booking),
        Cause::Paid(amount) => format!("{}, {amount}", display_or_empty(entry.booking)),
        Cause::Refunded => display_or_empty(entry.payment),
        _ => String::new(),
    }
}

fn format_seat_list(seats: &[SeatId]) -> String {
    format_list(seats.iter().map(SeatId::to_string), seats.len(), " ")
}

/// Formats the first of `count` items, followed by the number omitted.
fn format_list(items: impl Iterator<Item = String>, count: usize, separator: &str) -> String {
    const MAX_LISTED_ITEMS: usize = 12;
    let first = Vec::from_iter(items.take(MAX_LISTED_ITEMS)).join(separator);
    let more = count.saturating_sub(MAX_LISTED_ITEMS);
    if more > 0 { format!("{first} and {more} more") } else { first }
}

/// Formats each changed policy field with its new value, e.g. `capacity 300`.
fn describe_policy_change(event: &PolicyChanged) -> String {
    let rules = serde_json::to_value(&event.policy).unwrap_or_default();
    let described = event.changed.iter().map(|rule| match rules.get(rule) {
        // A policy field is missing from the JSON if it has its default value.
        None => format!("{rule} by default"),
        Some(Value::Null) => format!("{rule} none"),
        Some(Value::String(value)) => format!("{rule} {value}"),
        Some(value) => format!("{rule} {value}"),
    });
    described.collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use usher_events::policy::{Join, Policy};

    use super::*;

    #[test]
    fn policy_change_description_lists_only_the_changed_fields() {
        let described = |policy: Policy, changed: &[&str]| {
            let changed = changed.iter().map(ToString::to_string).collect();
            describe_event(&PolicyChanged { at: Timestamp(0), policy, changed }.into())
        };
        let policy = Policy { stay_for_s: 90, join: Join::Claim, ..Policy::default() };
        assert_eq!(described(policy.clone(), &["stay_for_s"]), "stay_for_s 90");
        assert_eq!(
            described(policy, &["admissions_per_minute", "join", "no_single_seat"]),
            "admissions_per_minute none, join claim, no_single_seat by default"
        );
    }
}
