//! Tests of the rules for prices and time zones, which only writers of 0.10.0 and later enforce.

use serde_json::{Value, from_value};

use super::*;

/// Returns what the last of `events` lacks, if a writer of `version` wrote them.
fn failed_requirement(version: &str, events: &[Event]) -> Option<&'static str> {
    let Event::OpeningScheduled(scheduled) = scheduled_event() else { panic!("expected `OpeningScheduled`") };
    let upcoming =
        OpeningScheduled { opens_at: NOW.plus_s(60), closes_at: NOW.plus_s(120), ..scheduled }.into();

    let mut checker = RuleChecker::default();
    checker.set_writer_version(0, version);
    let opening = OpeningId::new("concert").unwrap();
    for (offset, event) in (0..).zip([&upcoming].into_iter().chain(events)) {
        checker.check_event(RecordedEvent {
            partition: 0,
            offset,
            opening: &opening,
            actor: "operator:kim",
            event,
        });
    }

    match checker.violations().iter().find(|violation| violation.offset == events.len() as u64)?.broken {
        ViolationKind::Precondition { requires, .. } => Some(requires),
        ref other => panic!("expected a failed precondition: {other:?}"),
    }
}

fn added(id: &str, field: &str, value: Value) -> Event {
    let starts_at = NOW.plus_s(if id == "early" { 3_600 } else { 7_200 });
    let showing =
        json!({"showing": id, "title": "Late", "starts_at": starts_at, "plan": "hall", field: value});
    ShowingAdded { at: NOW, showing: from_value(showing).unwrap() }.into()
}

/// Adds a showing that prices the seats G1 to G`last`. The plan blocks G9.
fn priced_up_to(last: u32) -> Event {
    let prices = (1..=last).map(|seat| (format!("G{seat}"), json!({"amount": 0, "currency": "KRW"})));
    added("late", "prices", json!({"seat_prices": Value::from_iter(prices)}))
}

#[test]
fn a_seat_on_sale_without_a_price_is_a_violation_from_0_10_on() {
    let showing = "late".parse().unwrap();
    let unblocked = SeatsUnblocked { at: NOW, showing, seats: vec!["G9".parse().unwrap()], by_hand: true };

    assert_eq!(failed_requirement("0.10.0", &[priced_up_to(8)]), None);
    for events in [vec![priced_up_to(7)], vec![priced_up_to(8), unblocked.into()]] {
        assert_eq!(failed_requirement("0.10.0", &events), Some("a price for every seat on sale"));
        assert_eq!(failed_requirement("0.9.0", &events), None);
    }
}

#[test]
fn a_showing_without_its_venues_time_zone_is_a_violation_from_0_10_on() {
    let in_seoul = || added("early", "time_zone", json!("Asia/Seoul"));
    let at_same_venue = [in_seoul(), added("late", "venue", json!(null))];

    assert_eq!(failed_requirement("0.10.0", &at_same_venue), Some("a time zone where the venue has one"));
    assert_eq!(failed_requirement("0.9.0", &at_same_venue), None);
    assert_eq!(failed_requirement("0.10.0", &[in_seoul(), added("late", "venue", json!("Jeju"))]), None);
}
