//! Tests of detecting two openings that sell the same performance.

use usher_audit::rule_checker::overlaps::overlapping_showings;
use usher_audit::rule_checker::{DuplicateShowings, RecordedEvent, RuleChecker};
use usher_events::event::ShowingAdded;
use usher_events::ids::{OpeningId, Ticket};
use usher_log::record::encode;
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, shop, staff};

fn set_external_id(sim: &mut ScriptedSale, id: &str) {
    let patch = ShowingPatch { external_id: Some(Some(id.to_owned())), ..ShowingPatch::default() };
    sim.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
}

/// Runs a sale that books `seats` at second `from`, sets the showing's external id, and cancels the booking
/// at second `until`, if given.
fn sale_with_external_id(id: &str, seats: &str, from: i64, until: Option<i64>) -> ScriptedSale {
    let mut sim = ScriptedSale::new(serde_json::json!({}));
    sim.advance_to(from);
    let hold = sim.hold(Ticket::HOUSE, seats);
    let booking = sim.pay(hold, "p-1");
    set_external_id(&mut sim, id);
    if let Some(until) = until {
        sim.advance_to(until);
        sim.submit(shop(), Command::Cancel { booking, seat: None, as_visitor: false });
    }
    sim
}

/// Checks each opening in its own partition, one after the other.
fn check<const N: usize>(openings: [(&str, &ScriptedSale); N]) -> RuleChecker {
    let mut checker = RuleChecker::default();
    for (partition, (opening, sim)) in (0..).zip(openings) {
        let opening = OpeningId::new(opening).unwrap();
        for stored in &sim.log[1..] {
            let (actor, event) = (&stored.record.headers.actor, stored.record.event().unwrap());
            checker.check_event(RecordedEvent {
                partition,
                offset: stored.offset,
                opening: &opening,
                actor,
                event: &event,
            });
        }
    }
    checker
}

fn find_duplicates(openings: [(&str, &ScriptedSale); 2]) -> Vec<DuplicateShowings> {
    check(openings).duplicates()
}

#[test]
fn a_shared_external_id_is_reported_with_only_the_overlapping_bookings() {
    let first = sale_with_external_id("x", "A1 A2", 10, Some(30));
    let mut second = sale_with_external_id("x", "A1", 20, None);
    second.advance_to(30);
    let hold = second.hold(Ticket::HOUSE, "A2");
    second.pay(hold, "p-2");
    let showings =
        ["one", "two"].map(|opening| serde_json::json!({"opening": opening, "showing": "evening"}));
    let twice =
        serde_json::json!({"seat": "A1", "since": OPENS_AT.plus_s(20).to_rfc3339(), "showings": showings});
    let expected =
        serde_json::json!([{"external_id": "x", "showings": showings, "double_bookings": [twice]}]);
    assert_eq!(serde_json::json!(find_duplicates([("two", &second), ("one", &first)])), expected);
    assert_eq!(find_duplicates([("one", &first), ("rehearsal-1790000000", &second)]), []);
    assert_ne!(find_duplicates([("one", &first), ("rehearsal-dinner", &second)]), []);
    set_external_id(&mut second, "y");
    assert_eq!(
        find_duplicates([("one", &first), ("two", &second)]),
        [],
        "a corrected external id must not be reported"
    );
}

#[test]
fn reusing_a_cancelled_showings_external_id_is_not_a_duplicate() {
    let (mut first, second) =
        (sale_with_external_id("x", "A1", 10, None), sale_with_external_id("x", "A2", 10, None));
    let found = find_duplicates([("one", &first), ("two", &second)]);
    assert_eq!(found.iter().map(|it| it.double_bookings.len()).collect::<Vec<_>>(), [0]);
    let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
    first
        .submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    assert_eq!(find_duplicates([("one", &first), ("two", &second)]), []);
}

/// Books `seats` for a showing of two hours in "Hall 1" of `venue`, which starts `hour` hours after opening time.
fn sale_at(venue: &str, hour: u32, seats: &str) -> ScriptedSale {
    let mut sale = ScriptedSale::new(serde_json::json!({}));
    let patch = ShowingPatch {
        venue: Some(Some(venue.to_owned())),
        starts_at: Some(OPENS_AT.plus_s(hour * 3_600)),
        ends_at: Some(Some(OPENS_AT.plus_s((hour + 2) * 3_600))),
        ..ShowingPatch::default()
    };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    let hold = sale.hold(Ticket::HOUSE, seats);
    sale.pay(hold, "cash");
    sale
}

#[test]
fn two_openings_in_one_hall_at_one_time_overlap_without_an_external_id() {
    let checker = check([("one", &sale_at("Lumen", 1, "A1 A2")), ("two", &sale_at("lumen", 2, "A2 A3"))]);
    let showings =
        ["one", "two"].map(|opening| serde_json::json!({"opening": opening, "showing": "evening"}));
    assert_eq!(
        serde_json::json!(overlapping_showings(&checker)),
        serde_json::json!([{"venue": "Lumen", "hall": "Hall 1", "starts_at": "2026-12-15T12:00:00Z",
                            "showings": showings, "seats_booked_twice": ["A2"]}])
    );
    let without_end = ScriptedSale::new(serde_json::json!({}));
    assert_eq!(overlapping_showings(&check([("one", &without_end), ("two", &without_end)])).len(), 1);
}

#[test]
fn another_venue_a_later_time_a_rehearsal_and_a_cancelled_showing_do_not_overlap() {
    let first = sale_at("Lumen", 1, "A1");
    let mut cancelled = sale_at("Lumen", 1, "A1");
    let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
    cancelled
        .submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    for other in [
        ("elsewhere", &sale_at("Odeon", 1, "A1")),
        ("straight-after", &sale_at("Lumen", 3, "A1")),
        ("rehearsal-1790000000", &first),
        ("cancelled", &cancelled),
    ] {
        assert_eq!(overlapping_showings(&check([("one", &first), other])), [], "{}", other.0);
    }
}

#[test]
fn within_one_opening_showings_overlap_but_half_hourly_slots_do_not() {
    let overlap_count = |start_minutes: [u32; 2]| {
        let mut sale = sale_at("Lumen", 1, "A1");
        for minutes in start_minutes {
            let slot = serde_json::json!({"showing": format!("tour-{minutes}"), "title": "Tour", "plan": "hall-1",
                                          "venue": "Lumen", "starts_at": OPENS_AT.plus_s(minutes * 60)});
            // Today's writer would refuse an overlap, so the event is appended directly.
            let added = ShowingAdded { at: sale.now, showing: serde_json::from_value(slot).unwrap() };
            let mut stored = sale.log.last().unwrap().clone();
            stored.record.value = encode(&added.into()).unwrap().into();
            sale.log.push(stored);
        }
        overlapping_showings(&check([("one", &sale)])).len()
    };

    assert_eq!(overlap_count([180, 210]), 0);
    assert_eq!(overlap_count([150, 180]), 1);
}

#[test]
fn a_showing_whose_sale_has_ended_causes_no_warning_for_its_replacement() {
    let mut ended = sale_with_external_id("x", "A1", 10, None);
    let patch = ShowingPatch { sale_ended: Some(true), ..ShowingPatch::default() };
    ended
        .submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });

    let checker = check([("one", &ended), ("two", &sale_with_external_id("x", "A2", 20, None))]);
    assert_eq!(overlapping_showings(&checker), []);
    assert_eq!(checker.duplicates(), []);
}
