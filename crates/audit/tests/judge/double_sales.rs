//! Tests of finding a seat that was sold in two showings in one hall at one time.

use serde_json::{Value, json};
use usher_audit::rule_checker::{RecordedEvent, Rule, RuleChecker, ViolationKind};
use usher_audit::validation::LogValidator;
use usher_events::event::{Event, ShowingAdded};
use usher_events::ids::{BookingId, HoldId, OpeningId, Ticket};
use usher_log::record::{StoredRecord, encode};
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, seats, shop, staff};

const DAY_S: i64 = 86_400;

fn change(sale: &mut ScriptedSale, patch: ShowingPatch) {
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
}

/// At second `at`, moves the showing to "Hall 1" of `venue`, for two hours from `hour` hours into the next day.
fn sale_at(at: i64, venue: &str, hour: u32) -> ScriptedSale {
    let mut sale = ScriptedSale::new(json!({}));
    sale.advance_to(at);
    let starts_at = OPENS_AT.plus_s((24 + hour) * 3_600);
    let patch = ShowingPatch {
        venue: Some(Some(venue.to_owned())),
        starts_at: Some(starts_at),
        ends_at: Some(Some(starts_at.plus_s(7_200))),
        ..ShowingPatch::default()
    };
    change(&mut sale, patch);
    sale
}

fn book(sale: &mut ScriptedSale, at: i64, seats: &str) -> BookingId {
    sale.advance_to(at);
    let hold = sale.hold(Ticket::HOUSE, seats);
    sale.pay(hold, "cash")
}

fn cancel(sale: &mut ScriptedSale, at: i64, booking: BookingId) {
    sale.advance_to(at);
    sale.submit(shop(), Command::Cancel { booking, seat: None, as_visitor: false });
}

fn sold(at: i64, venue: &str, hour: u32, seats: &str) -> ScriptedSale {
    let mut sale = sale_at(at, venue, hour);
    book(&mut sale, at + 10, seats);
    sale
}

fn read(checker: &mut RuleChecker, partition: u32, opening: &str, log: &[StoredRecord]) {
    let opening = OpeningId::new(opening).unwrap();
    for StoredRecord { offset, record, .. } in log.iter().filter(|stored| stored.record.key.is_some()) {
        let event = record.event().unwrap();
        let actor = &record.headers.actor;
        checker.check_event(RecordedEvent {
            partition,
            offset: *offset,
            opening: &opening,
            actor,
            event: &event,
        });
    }
    checker.check_double_sales(None);
}

fn seats_sold_twice(checker: &RuleChecker) -> Vec<String> {
    let seat = |broken: &ViolationKind| match broken {
        ViolationKind::SeatSoldTwice { seat, .. } => seat.to_string(),
        other => panic!("{other}"),
    };
    checker.violations().iter().map(|violation| seat(&violation.broken)).collect()
}

/// Checks two openings in their own partitions, in both orders.
fn sold_twice(one: &ScriptedSale, (id, other): (&str, &ScriptedSale)) -> Vec<String> {
    let [found, reversed] =
        [[(0, "one", one), (1, id, other)], [(1, id, other), (0, "one", one)]].map(|order| {
            let mut checker = RuleChecker::default();
            order.into_iter().for_each(|(partition, id, sale)| read(&mut checker, partition, id, &sale.log));
            checker.check_double_sales(None);
            seats_sold_twice(&checker)
        });
    assert_eq!(found, reversed, "the order of the partitions must not matter");
    found
}

#[test]
fn a_seat_that_two_openings_sold_for_one_time_is_reported_once() {
    let first = sold(0, "Lumen", 0, "A1 A2");
    assert_eq!(sold_twice(&first, ("two", &sold(5, "lumen", 1, "A2 A3"))), ["A2"]);
}

#[test]
fn another_venue_a_later_time_and_a_rehearsal_may_sell_the_same_seat() {
    let first = sold(0, "Lumen", 0, "A1");
    for (id, other) in [
        ("elsewhere", sold(0, "Odeon", 0, "A1")),
        ("straight-after", sold(0, "Lumen", 2, "A1")),
        ("rehearsal-1790000000", sold(0, "Lumen", 0, "A1")),
    ] {
        assert_eq!(sold_twice(&first, (id, &other)), [""; 0], "{id}");
    }
}

#[test]
fn cancelling_a_booking_clears_the_seat_only_if_that_precedes_the_other_booking() {
    let mut second = sale_at(0, "Lumen", 0);
    book(&mut second, 100, "A1");

    for (cancelled_at, expected) in [(100, &[][..]), (5_000, &["A1"])] {
        let mut first = sale_at(0, "Lumen", 0);
        let booking = book(&mut first, 10, "A1");
        cancel(&mut first, cancelled_at, booking);
        assert_eq!(sold_twice(&first, ("two", &second)), expected);
    }
}

#[test]
fn a_showing_that_moves_onto_another_with_its_bookings_sells_their_seats_twice() {
    let mut first = sale_at(0, "Lumen", 0);
    book(&mut first, 100, "A1");
    let mut second = sold(0, "Odeon", 0, "A1");
    assert_eq!(sold_twice(&first, ("two", &second)), [""; 0]);

    second.advance_to(50);
    change(&mut second, ShowingPatch { venue: Some(Some("Lumen".to_owned())), ..ShowingPatch::default() });
    assert_eq!(sold_twice(&first, ("two", &second)), ["A1"]);
}

#[test]
fn a_showing_that_is_entered_after_its_end_sells_no_seat_twice() {
    let mut first = sold(0, "Lumen", 0, "A1");
    book(&mut first, 2 * DAY_S + 60, "A2");
    assert_eq!(sold_twice(&first, ("two", &sold(2 * DAY_S, "Lumen", 0, "A1"))), [""; 0]);
}

#[test]
fn a_replacement_is_not_blamed_before_the_other_partition_has_been_read_that_far() {
    let mut first = sold(0, "Lumen", 0, "A1");
    let before = first.log.len();
    first.advance_to(20);
    change(&mut first, ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() });
    let replacement = sold(30, "Lumen", 0, "A1");

    let mut checker = RuleChecker::default();
    read(&mut checker, 0, "one", &first.log[..before]);
    read(&mut checker, 1, "two", &replacement.log);
    assert_eq!(seats_sold_twice(&checker), [""; 0]);

    // The timer has not cancelled the booking yet.
    read(&mut checker, 0, "one", &first.log[before..]);
    checker.record_takeover(0, OPENS_AT.plus_s(60));
    checker.check_double_sales(None);
    assert_eq!(seats_sold_twice(&checker), [""; 0]);
}

#[test]
fn an_undecided_double_sale_is_reported_once_the_other_partition_has_a_later_record() {
    let mut checker = RuleChecker::default();
    read(&mut checker, 0, "one", &sold(0, "Lumen", 0, "A1").log);
    read(&mut checker, 1, "two", &sold(30, "Lumen", 0, "A1").log);
    assert_eq!(seats_sold_twice(&checker), [""; 0]);

    checker.record_takeover(0, OPENS_AT.plus_s(60));
    checker.check_double_sales(None);
    assert_eq!(seats_sold_twice(&checker), ["A1"]);
}

#[test]
fn a_cancellation_by_a_writer_whose_clock_is_ahead_is_no_double_sale() {
    let mut first = sold(0, "Lumen", 0, "A1");
    first.advance_to(45);
    change(&mut first, ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() });
    assert_eq!(sold_twice(&first, ("two", &sold(30, "Lumen", 0, "A1"))), [""; 0]);
}

/// Validates a log in which a writer of `version` adds a showing at the time of the first, and both sell A1.
fn violations_with_second_showing(version: &str, ends_at: &Value) -> Vec<ViolationKind> {
    let mut sale = ScriptedSale::new(json!({}));
    sale.take_over_as(version);
    let starts_at = OPENS_AT.plus_s(2 * 86_400);
    let showing = json!({"showing": "late", "title": "Late", "plan": "hall-1", "starts_at": starts_at, "ends_at": ends_at});
    let showing = serde_json::from_value(showing).unwrap();
    sale.submit(staff(), Command::AddShowing { showing, start_offset_s: 0 });
    book(&mut sale, 10, "A1");

    let hold = HoldId(sale.id());
    let seats = seats("A1");
    let showing = "late".parse().unwrap();
    let ticket_types = Default::default();
    sale.submit(
        staff(),
        Command::Hold { hold, ticket: Ticket::HOUSE, showing, seats, wheelchair: false, ticket_types },
    );
    sale.pay(hold, "cash");

    // Today's writer refuses the overlap, so the showing is moved in the log.
    let mut checker = LogValidator::default();
    for stored in &mut sale.log {
        if let Event::ShowingAdded(ShowingAdded { at, mut showing }) =
            (*stored.record.event().unwrap()).clone()
        {
            showing.starts_at = OPENS_AT.plus_s(86_400);
            let moved = Event::from(ShowingAdded { at, showing });
            stored.record.value = encode(&moved).unwrap().into();
        }
        checker.validate(0, stored).unwrap();
    }
    checker.finish();
    let violations = checker.referee.violations().iter().map(|it| it.broken.clone());
    violations.filter(|broken| broken.rule() != Rule::Unchanged).collect()
}

#[test]
fn within_one_opening_a_double_sale_fails_unless_an_earlier_releases_showing_has_no_end() {
    let ends_at = json!(OPENS_AT.plus_s(3 * 86_400));
    let found = violations_with_second_showing("0.9.0", &ends_at);
    assert!(matches!(&found[..], [ViolationKind::SeatSoldTwice { .. }]), "{found:?}");

    assert_eq!(violations_with_second_showing("0.9.0", &Value::Null), []);

    let found = violations_with_second_showing("0.10.0", &Value::Null);
    assert!(
        matches!(&found[..], [ViolationKind::Overlap { .. }, ViolationKind::SeatSoldTwice { .. }]),
        "{found:?}"
    );
}
