//! Tests of the totals on the report's first page. The hall has six seats at 11,000 won, and its plan blocks one.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use usher_audit::formatting::Language;
use usher_audit::report::ReportOptions;
use usher_events::event::Event;
use usher_events::ids::{
    Actor, AdmissionId, BookingId, ExtensionId, HoldId, PaymentId, PaymentReference, Ticket,
};
use usher_log::record::StoredRecord;
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, seats, shop, staff};
use usher_testing::small_sale::small_sale;

use crate::protected::protected_sale_log;
use crate::report_statements::{assert_contains_all, english_report, with_report};
use crate::steps::{Steps, kiosk, kiosk_ticket};
use crate::validate_log;

fn totals(log: &[StoredRecord]) -> Vec<Value> {
    let validator = validate_log(log).unwrap();
    let content = with_report(log, &validator, Language::English, |it| it.figures(ReportOptions::default()));
    json!(content)["actions"].as_array().unwrap().clone()
}

/// Asserts the rows that differ from those of a new opening, in the JSON and on the first page. The columns are: times,
/// before the draw, others present, seats and visitors.
#[track_caller]
fn assert_rows(sale: &ScriptedSale, expected: &[(&str, [u64; 5])]) {
    let initial = totals(&sale.log[..2]);
    let all = totals(&sale.log);
    let columns = ["count", "before_draw", "others_present", "seats", "visitors"];
    let rows = all.iter().filter(|row| !initial.contains(row));
    let rows = rows.map(|row| (row["kind"].as_str().unwrap(), columns.map(|it| row[it].as_u64().unwrap())));
    assert_eq!(Vec::from_iter(rows), expected);
    let page = english_report(&sale.log);
    let (header, rest) = page.split_once("</header>").unwrap();
    for (kind, counts) in expected {
        let row = header.split_once(&format!("href=\"#kind-{kind}\"")).unwrap().1;
        let cells = row.split("</td>").take(5).map(|cell| cell.rsplit_once('>').unwrap().1);
        assert_eq!(Vec::from_iter(cells), counts.map(|count| count.to_string()), "{kind}");
        assert_contains_all(rest, &[&format!("id=\"kind-{kind}\"")]);
    }
}

#[test]
fn every_record_of_a_key_is_counted_and_the_report_states_one_total() {
    for log in [small_sale().log, protected_sale_log()] {
        let rows = totals(&log);
        let keys = rows.iter().flat_map(|row| row["keys"].as_array().unwrap());
        let offsets = keys.flat_map(|key| key["offsets"].as_array().unwrap());
        let offsets = BTreeSet::from_iter(offsets.filter_map(Value::as_u64));
        let by_keys = log.iter().filter(|stored| {
            let actor = &stored.record.headers.actor;
            stored.record.key.is_some() && !actor.starts_with("visitor:") && !actor.starts_with("timer:")
        });
        assert_eq!(offsets, BTreeSet::from_iter(by_keys.map(|stored| stored.offset)));
        let page = english_report(&log);
        assert_eq!(page.matches(&format!("acted {} times", offsets.len())).count(), 2);
        assert_contains_all(&page, &[&format!("staff, shops and sales channels: {}.", offsets.len())]);
    }
}

#[test]
fn actions_in_the_lobby_are_counted_as_before_the_draw() {
    let mut sale = ScriptedSale::new(json!({}));
    sale.block("A1 A2");
    let [rival, _] = [1, 2].map(|visitor| sale.join(visitor));
    sale.submit(staff(), Command::Remove { ticket: rival, reason: "a bot".to_owned() });
    sale.set_policy(json!({"max_tickets": 1}));
    sale.advance_to(1);
    sale.set_policy(json!({"max_tickets": 100}));
    sale.unblock("A1");
    sale.join(3);
    assert_rows(
        &sale,
        &[
            ("join-rules", [2, 1, 2, 0, 1]),
            ("removal", [1, 1, 1, 0, 1]),
            ("block", [1, 1, 0, 2, 0]),
            ("unblock", [1, 0, 1, 1, 0]),
        ],
    );
}

#[test]
fn a_change_of_several_settings_counts_once_in_each_of_their_rows() {
    let mut sale = ScriptedSale::open(json!({}));
    sale.set_policy(json!({"capacity": 7, "hold_for_s": 77, "misses": 7, "max_seats": 7, "payment": "none"}));
    assert_rows(
        &sale,
        &["pace", "time-limits", "seat-rules", "payment-rules"].map(|kind| (kind, [1, 0, 0, 0, 0])),
    );
    assert_eq!(english_report(&sale.log).matches("Changed the policy: seat limit").count(), 1);
}

#[test]
fn a_showing_that_was_cancelled_and_reinstated_counts_the_seats_and_visitors_that_it_wiped() {
    let mut sale = ScriptedSale::open(json!({}));
    let [buyer, holder, _] = [1, 2, 3].map(|visitor| sale.arrive(visitor));
    sale.buy(buyer, "A1 A2");
    sale.hold(holder, "A3");
    for cancelled in [true, false] {
        sale.patch_showing(ShowingPatch { cancelled: Some(cancelled), ..Default::default() });
        sale.wait(1);
    }
    assert_rows(
        &sale,
        &[
            ("showing-cancellation", [1, 0, 1, 3, 2]),
            ("reinstatement", [1, 0, 1, 6, 0]),
            ("payment", [1, 0, 1, 2, 1]),
        ],
    );
}

#[test]
fn a_lasting_price_cut_and_a_new_plan_count_the_seats_that_they_changed() {
    let mut sale = ScriptedSale::open(json!({}));
    sale.set_kind_of_a5("house");
    sale.unblock("A5");
    let prices =
        serde_json::from_value(json!({"seat_prices": {"A5": {"amount": 1, "currency": "KRW"}}})).ok();
    sale.patch_showing(ShowingPatch { prices, starts_at: Some(OPENS_AT.plus_s(600)), ..Default::default() });
    assert_rows(
        &sale,
        &[
            ("showing-time", [1, 0, 0, 0, 0]),
            ("plan", [2, 0, 0, 6, 0]),
            ("price", [1, 0, 0, 1, 0]),
            ("reserved", [2, 1, 0, 3, 0]),
            ("unblock", [1, 0, 0, 1, 0]),
        ],
    );
}

#[test]
fn more_time_for_the_only_visitor_is_counted_with_nobody_else_present() {
    let mut sale =
        ScriptedSale::open(json!({"hold_for_s": 60, "max_payment_s": 600, "late_payment_grace_s": 600}));
    let ticket = sale.arrive(1);
    let hold = sale.hold(ticket, "A1");
    let extension = ExtensionId(sale.id());
    sale.submit(shop(), Command::Extend { hold, ticket, extension });
    let payment = PaymentId(sale.id());
    sale.submit(shop(), Command::StartPayment { hold, payment, pay_by: Some(OPENS_AT.plus_s(500)) });
    sale.submit(shop(), Command::EndPayment { hold, payment });
    sale.wait(200);
    sale.confirm(shop(), hold, "A1", 12_000);
    let once = [1, 0, 0, 1, 1];
    assert_rows(
        &sale,
        &[
            ("extension", [2, 0, 0, 2, 1]),
            ("release", once),
            ("payment", once),
            ("late-payment", once),
            ("surcharge", once),
        ],
    );
    let deadline = OPENS_AT.plus_s(500).to_string()[..19].replace('T', " ");
    assert_contains_all(
        &english_report(&sale.log),
        &[&format!("payment for A1 (Evening). New deadline: {deadline}.")],
    );
}

#[test]
fn a_channels_holds_ticket_types_and_discounts_are_counted() {
    let mut sale = ScriptedSale::open(json!({}));
    let child = json!({"name": "child", "category_prices": {"Floor": {"amount": 5_000, "currency": "KRW"}}});
    let prices = serde_json::from_value(json!({"ticket_types": [{"name": "adult"}, child]})).ok();
    sale.patch_showing(ShowingPatch { prices, ..Default::default() });
    let hold = sale.hold_in_kiosk("A1 A2");
    let ticket_types = [(seats("A3").remove(0), "child".to_owned())].into();
    sale.submit(
        kiosk(),
        Command::Swap { hold, ticket: kiosk_ticket(), seats: seats("A3"), wheelchair: false, ticket_types },
    );
    sale.confirm(kiosk(), hold, "A3", 4_000);
    let once = [1, 0, 0, 1, 0];
    assert_rows(
        &sale,
        &[
            ("price", [1, 0, 0, 6, 0]),
            ("hold", [2, 0, 0, 3, 0]),
            ("release", [1, 0, 0, 2, 0]),
            ("channel-sale", once),
            ("discount", once),
            ("ticket-type", once),
        ],
    );
}

#[test]
fn actions_on_a_booking_are_counted_and_only_a_check_in_before_its_payment_is_unpaid() {
    let mut sale = ScriptedSale::open(json!({"payment": "none"}));
    let visitor = sale.arrive(1);
    let booking = sale.book_unpaid(visitor, "A1 A2");
    sale.submit(
        staff(),
        Command::Move {
            booking,
            seats: seats("A3 A4"),
            block: Some("broken".to_owned()),
            block_seats: Vec::new(),
        },
    );
    let check_in = sale.check_in(booking, "");
    sale.submit(staff(), Command::UndoCheckIn { check_in });
    sale.pay_at_venue(booking, 22_000);
    sale.check_in(booking, "");
    sale.cancel(shop(), booking);
    let kinds = ["block", "payment", "move", "cancellation", "unpaid-entry", "door-correction", "other"];
    assert_rows(&sale, &kinds.map(|kind| (kind, [1, 0, 0, 2, 1])));
}

#[test]
fn visitors_count_as_present_until_the_sale_closes() {
    let mut sale = ScriptedSale::open(json!({"capacity": 1}));
    let inside = sale.arrive(1);
    sale.join(2);
    sale.join(3);
    sale.submit(staff(), Command::Pause);
    sale.submit(shop(), Command::LeaveWindow { ticket: inside });
    let admission = AdmissionId(sale.id());
    sale.submit(staff(), Command::AdmitByHand { admission, count: 1 });
    sale.submit(staff(), Command::Close);
    sale.buy(Ticket::HOUSE, "A1");
    assert_rows(
        &sale,
        &[
            ("schedule", [1, 0, 1, 0, 2]),
            ("pause", [1, 0, 1, 0, 3]),
            ("admission", [1, 0, 1, 0, 1]),
            ("visit-end", [1, 0, 1, 0, 1]),
            ("hold", [1, 0, 0, 1, 0]),
            ("staff-sale", [1, 0, 0, 1, 0]),
        ],
    );
}

#[test]
fn a_shortened_list_keeps_rare_keys_reasons_and_large_holds() {
    let mut sale = ScriptedSale::open(json!({}));
    let unusual =
        [(staff(), "A2 A3"), (staff().with_reason("a guest"), "A4"), (Actor::Operator("lee".into()), "A5")];
    for (actor, names) in std::iter::repeat_n((staff(), "A1"), 12).chain(unusual) {
        let hold = HoldId(sale.id());
        let ticket = Ticket::HOUSE;
        let command = Command::Hold {
            hold,
            ticket,
            showing: evening_showing(),
            seats: seats(names),
            wheelchair: false,
            ticket_types: Default::default(),
        };
        sale.submit(actor, command);
        sale.submit(staff(), Command::Release { hold, ticket });
    }
    assert_contains_all(
        &english_report(&sale.log),
        &[
            "<span>kim</span> <small>×14</small> <span>lee</span> <small>×1</small>",
            "queueing: A2 A3",
            "queueing: A4",
            "queueing: A5",
            "4 more not listed.",
        ],
    );
}

#[test]
fn the_first_page_counts_the_keys_that_do_not_fit_and_the_records_name_them() {
    let mut sale = ScriptedSale::open(json!({}));
    for nth in 10..50 {
        let key = Actor::Operator(format!("box-office-{nth}").into());
        sale.submit(key, Command::ChangePolicy { patch: json!({"capacity": nth}) });
    }
    let page = english_report(&sale.log);
    let (header, rest) = page.split_once("</header>").unwrap();
    assert_eq!(header.matches("box-office-").count(), 31);
    assert_contains_all(header, &[">+9 keys</a>"]);
    assert_contains_all(rest, &["box-office-49 ×1"]);
}

#[test]
fn a_source_rule_touches_everybody_who_joined_from_that_source() {
    let log = protected_sale_log();
    let events = Vec::from_iter(log.iter().map(|stored| stored.record.event().unwrap()));
    let is_ruled =
        |source| events.iter().any(|it| matches!(&**it, Event::SourceRuled(it) if it.source == source));
    let joins = events
        .iter()
        .filter(|it| matches!(&***it, Event::VisitorJoined(it) if it.source.is_some_and(is_ruled)));
    let row = totals(&log).into_iter().find(|row| row["kind"] == "source").unwrap();
    assert_eq!(row["visitors"], joins.count());
}

#[test]
fn a_confirmation_is_one_action_and_its_price_rows_have_only_the_seats_concerned() {
    let mut sale = ScriptedSale::open(json!({}));
    let hold = sale.hold(Ticket::HOUSE, "A1 A2 A3");
    assert_contains_all(&english_report(&sale.log), &["Sold: 0 of 5 seats", "still holding 3 seats"]);
    let won = |amount: u64| json!({"amount": amount, "currency": "KRW"});
    let paid = serde_json::from_value(json!({"A1": won(0), "A2": won(11_000), "A3": won(12_000)})).unwrap();
    let booking = BookingId(sale.id());
    let payment_reference = PaymentReference::new("cash").unwrap();
    sale.submit(staff(), Command::Confirm { booking, hold, payment_reference, seats: None, paid });
    let rows = [("hold", 3), ("staff-sale", 3), ("discount", 1), ("surcharge", 1)];
    assert_rows(&sale, &rows.map(|(kind, seats)| (kind, [1, 0, 0, seats, 0])));
    let page = english_report(&sale.log);
    assert_contains_all(
        &page,
        &[
            "acted 3 times",
            "Sold: 3 of 5 seats",
            "1 seat: A1 (Evening). Paid 0 won instead of 11,000 won.",
            "1 seat: A3 (Evening). Paid 12,000 won instead of 11,000 won.",
        ],
    );
    assert_eq!(page.matches("<b class=\"badge\">3</b></th>").count(), 3);
}

#[test]
fn a_gate_bypass_and_a_payment_that_booked_nothing_have_their_own_rows() {
    let mut sale = ScriptedSale::open(json!({}));
    let visitor = sale.arrive(1);
    let hold = sale.hold(visitor, "A1");
    sale.confirm(shop(), hold, "A2", 11_000);
    sale.submit(staff(), Command::ChangeGate { bypass: Some(true), rollover: None });
    sale.submit(staff(), Command::ChangeGate { bypass: None, rollover: Some(true) });
    sale.submit(staff(), Command::Pause);
    assert_rows(
        &sale,
        &[("pause", [2, 0, 2, 0, 1]), ("bypass", [1, 0, 1, 0, 1]), ("unbooked-payment", [1, 0, 0, 1, 1])],
    );
}

#[test]
fn long_key_names_that_differ_only_in_the_middle_are_numbered() {
    let mut sale = ScriptedSale::open(json!({}));
    for (capacity, name) in (10..).zip(["manager-a-weekend-0", "manager-b-weekend-0", "manager-b-weekend-1"])
    {
        sale.submit(
            Actor::Operator(name.into()),
            Command::ChangePolicy { patch: json!({"capacity": capacity}) },
        );
    }
    assert_contains_all(
        &english_report(&sale.log),
        &[">weekend-0 [1]<", ">weekend-0 [2]<", ">weekend-1<", "[2] manager-b-weekend-0"],
    );
}
