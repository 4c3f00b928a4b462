//! Tests which events a log produces.

use serde_json::{Value, json};
use usher_events::ids::{OpeningId, Ticket};
use usher_log::record::StoredRecord;
use usher_opening::{Command, ShowingPatch};
use usher_stream::translator::Selection;
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, shop, staff};
use usher_testing::small_sale::{pay_at_venue_sale, small_sale};

use crate::support::{data_of, krw, renumber, translate, try_translate};

fn first_index_of(log: &[StoredRecord], kind: &str) -> usize {
    log.iter().position(|stored| stored.record.event().unwrap().kind() == kind).unwrap()
}

#[test]
fn bookings_and_refunds_carry_their_seats_and_amounts() {
    let events = translate(&small_sale().log);
    let fields = |kind, names: &[&str]| -> Value {
        let pick = |data: &&Value| names.iter().map(|name| data[name].clone()).collect::<Value>();
        data_of(&events, kind).iter().map(pick).collect()
    };
    assert_eq!(
        fields("booking.confirmed", &["seats", "amount", "late"]),
        json!([
            [["A1", "A2"], krw(22_000), false],
            [["A3"], krw(11_000), true],
            [["A4", "A5"], krw(22_000), false]
        ])
    );
    assert_eq!(
        fields("booking.cancelled", &["freed", "amount", "seats", "total"]),
        json!([[["A5"], krw(11_000), ["A4"], krw(11_000)]])
    );
    assert_eq!(
        fields("refund.due", &["showing", "seats", "amount", "cause"]),
        json!([["evening", ["A3"], krw(11_000), "already-booked"]])
    );
}

#[test]
fn a_payment_at_the_venue_carries_its_amount_and_only_later_cancellations_refund() {
    let events = translate(&pay_at_venue_sale().0.log);
    let amounts =
        |kind| -> Value { data_of(&events, kind).iter().map(|data| data["amount"].clone()).collect() };
    assert_eq!(amounts("booking.paid"), json!([krw(22_000)]));
    assert_eq!(amounts("booking.cancelled"), json!([null, krw(11_000)]));
}

#[test]
fn each_booking_event_says_whether_its_seats_are_paid_online_collected_or_due() {
    let (mut sale, _) = pay_at_venue_sale();
    let hold = sale.hold(Ticket::HOUSE, "A1");
    sale.pay(hold, "cash");
    let payments = |log: &[StoredRecord]| -> Value {
        let events = translate(log);
        let row = |event: &Value| {
            let data = &event["data"];
            assert_eq!(data["collected_at"].is_string(), data["collected"].is_object(), "{event}");
            json!([
                event["type"],
                data["paid_online"]["amount"],
                data["collected"]["amount"],
                data["due"]["amount"]
            ])
        };
        events
            .iter()
            .filter(|event| event["subject"].as_str().unwrap().starts_with("bookings/"))
            .map(row)
            .collect()
    };
    assert_eq!(
        payments(&sale.log),
        json!([
            ["booking.confirmed", null, null, 33_000],
            ["booking.confirmed", null, null, 22_000],
            ["booking.cancelled", null, null, 22_000],
            ["booking.paid", null, 22_000, null],
            ["booking.cancelled", null, 11_000, null],
            ["booking.confirmed", null, 11_000, null],
        ])
    );
    assert_eq!(payments(&small_sale().log)[0], json!(["booking.confirmed", 22_000, null, null]));
}

#[test]
fn a_booking_event_has_the_film_start_and_hall_of_its_time() {
    let (mut sale, [_, booking]) = pay_at_venue_sale();
    let patch = ShowingPatch { title: Some("Dune".to_owned()), ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    sale.pay_at_venue(booking, 22_000);
    let events = translate(&sale.log);
    let starts_at = &data_of(&events, "showing.added")[0]["starts_at"];
    let showing = |data: &&Value| json!([data["title"], data["starts_at"], data["hall"]]);
    assert_eq!(
        data_of(&events, "booking.paid").iter().map(showing).collect::<Value>(),
        json!([["Evening", starts_at, "Hall 1"], ["Dune", starts_at, "Hall 1"]])
    );
}

#[test]
fn a_visitors_events_appear_in_order_from_joining_to_booking() {
    let sale = small_sale();
    let (events, ticket) = (translate(&sale.log), json!(sale.tickets[1]));
    let theirs = events.iter().filter(|event| event["data"]["ticket"] == ticket);
    assert_eq!(
        theirs.map(|event| event["type"].as_str().unwrap()).collect::<Vec<_>>(),
        [
            "visitor.joined",
            "visitor.admitted",
            "admission.expired",
            "visitor.returned",
            "visitor.admitted",
            "visitor.entered",
            "seats.held",
            "booking.confirmed",
            "visit.ended",
            "booking.cancelled",
        ]
    );
}

#[test]
fn a_booking_by_a_fenced_writer_is_not_published() {
    let mut log = small_sale().log;
    log.truncate(first_index_of(&log, "BookingConfirmed") + 1);
    assert_eq!(data_of(&translate(&log), "booking.confirmed").len(), 1);

    let (mut takeover, mut booking) = (log[0].clone(), log.pop().unwrap());
    (takeover.offset, booking.offset) = (booking.offset, booking.offset + 1);
    log.extend([takeover, booking]);
    assert_eq!(data_of(&translate(&log), "booking.confirmed").len(), 0);
}

#[test]
fn resuming_from_any_events_position_yields_all_later_events_unchanged() {
    let log = small_sale().log;
    let all = translate(&log);
    for (index, event) in all.iter().enumerate() {
        let from = event["position"].as_str().unwrap().strip_prefix("0.").unwrap().parse().unwrap();
        let (rest, _) = try_translate(&log, Selection::default(), from);
        assert!(all.ends_with(&rest) && rest.len() >= all.len() - index - 1, "after {event}");
    }
    let end = all.last().unwrap()["position"].as_str().unwrap();
    assert_eq!(end, format!("0.{}", log.len()), "nothing is repeated after the last event");
}

#[test]
fn refunds_have_their_amounts_after_many_other_openings_have_closed() {
    let mut sale = ScriptedSale::new(json!({"capacity": 1}));
    sale.advance_to(1);
    let ticket = sale.join(1);
    sale.advance_to(5);
    sale.enter(ticket);
    let hold = sale.hold(ticket, "A1 A2");
    let booking = sale.pay(hold, "p-1");
    sale.submit(staff(), Command::Close);
    let closed_at = sale.log.len();
    sale.submit(shop(), Command::Cancel { booking, seat: None, as_visitor: false });
    sale.pay(hold, "p-2");
    let for_each_opening = |records: &[StoredRecord]| {
        let mut copies = Vec::new();
        for opening in 0..30 {
            let key = OpeningId::new(&format!("week-{opening}")).ok();
            copies.extend(records.iter().cloned().map(|mut stored| {
                stored.record.key.clone_from(&key);
                stored
            }));
        }
        copies
    };
    let (sales, refunds) =
        (for_each_opening(&sale.log[1..closed_at]), for_each_opening(&sale.log[closed_at..]));
    let mut log = [&sale.log[..1], &sales, &refunds].concat();
    renumber(&mut log);

    let events = translate(&log);
    for kind in ["booking.cancelled", "refund.due"] {
        let amounts: Vec<_> = data_of(&events, kind).iter().map(|data| data["amount"].clone()).collect();
        assert_eq!(amounts, vec![krw(22_000); 30], "{kind}");
    }
}

#[test]
fn a_corrupt_record_stops_translation_until_an_operator_excludes_it() {
    let mut log = small_sale().log;
    let (all, index) = (translate(&log), first_index_of(&log, "OpeningPaused"));
    log[index].record.value = "{".into();
    let paused = all.iter().position(|event| event["type"] == "opening.paused").unwrap();

    let (events, result) = try_translate(&log, Selection::default(), 0);
    assert_eq!(events, all[..paused]);
    let error = result.unwrap_err().to_string();
    assert!(error.contains(&format!("0@{index}")) && error.contains("writer.pass_over"), "{error}");

    let selection = Selection { excluded_records: vec![(0, index as u64)], ..Selection::default() };
    assert_eq!(try_translate(&log, selection, 0).0, [&all[..paused], &all[paused + 1..]].concat());
}

#[test]
fn a_record_from_a_newer_release_stops_translation_and_asks_for_an_upgrade() {
    let mut log = small_sale().log;
    log[3].record.value = r#"{"type":"VisitorJoined","v":99,"at":0}"#.into();
    let error = try_translate(&log, Selection::default(), 9).1.unwrap_err().to_string();
    assert!(error.contains("upgrade"), "{error}");
}

#[test]
fn a_log_without_its_beginning_or_with_a_hole_is_refused() {
    let log = small_sale().log;
    for incomplete in [log[3..].to_vec(), [&log[..3], &log[6..]].concat()] {
        let error = try_translate(&incomplete, Selection::default(), 0).1.unwrap_err().to_string();
        assert!(error.contains("lacks records"), "{error}");
    }
}
