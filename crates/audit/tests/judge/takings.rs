//! Tests of the report's takings.

use serde_json::{Value, json};
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::report::{Report, ReportOptions};
use usher_events::ids::Ticket;
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, staff};
use usher_testing::small_sale::pay_at_venue_sale;

use crate::channels::sell_through_channel;
use crate::report_statements::{assert_contains_all, join_and_enter};
use crate::steps::Steps;
use crate::{valid_history, validate_log};

const DAY_S: u32 = 86_400;

/// Returns the JSON and the pages, in Seoul time, of a report that is made `now_s` after opening time.
fn report_at(sale: &ScriptedSale, now_s: u32) -> (Value, [String; 2]) {
    let (history, judge) = (&valid_history(&sale.log), &validate_log(&sale.log).unwrap());
    let clock = &TimeFormatter::new("Asia/Seoul").unwrap();
    let options = ReportOptions { now: Some(OPENS_AT.plus_s(now_s)), include_reasons: false };
    let reports = [Language::English, Language::Korean].map(|language| Report {
        history,
        judge,
        clock,
        language,
        version: "1",
    });
    let figures = reports[0].figures(options);
    (json!(figures), reports.map(|report| report.render(&figures)))
}

fn won(count: u32, amount: u32) -> Value {
    json!({"count": count, "amounts": {"KRW": amount}})
}

/// One seat each is paid at the shop, sold by a kiosk, sold by the box office, paid after midnight, and unpaid. The
/// showing starts a day after opening time, and has no end time.
fn sale_with_every_kind_of_payment() -> ScriptedSale {
    let mut sale = ScriptedSale::new(json!({"payment": "none", "sold_until_s": 600}));
    sale.advance_to(1);
    let [online, at_door, no_show] = [1, 2, 3].map(|visitor| join_and_enter(&mut sale, visitor));
    for (ticket, seat) in [(online, "A1"), (Ticket::HOUSE, "A2")] {
        let hold = sale.hold(ticket, seat);
        sale.pay(hold, seat);
    }
    let booking = sale.book_unpaid(at_door, "A3");
    sale.book_unpaid(no_show, "A4");
    sell_through_channel(&mut sale, "kiosk", "A5");
    sale.advance_to(5 * 3_600);
    sale.pay_at_venue(booking, 11_000);
    sale
}

#[test]
fn takings_count_every_booking_by_how_and_when_it_was_paid() {
    let (json, [english, korean]) = report_at(&sale_with_every_kind_of_payment(), DAY_S);
    let none = json!({"count": 0, "amounts": {}});
    assert_eq!(
        json["takings"],
        json!({
            "at": "2026-12-15T16:00:00Z", "bookings": 5, "revenue": won(5, 55_000),
            "paid_online": won(2, 22_000), "collected": won(2, 22_000), "due": won(1, 11_000),
            "collected_by_day": {"2026-12-15": won(2, 22_000)},
            "free": none, "never_collected": none,
        })
    );
    assert_eq!([&json["kept"], &json["house"]], [&won(3, 33_000), &won(1, 11_000)]);
    let cells = r#"</th><td class="n">1</td><td class="n"><div>11,000"#;
    assert_contains_all(
        &english,
        &[
            "5 bookings stand.",
            &format!("Still due{cells}"),
            r#"2026-12-15</time></th><td class="n"><div>22,000"#,
        ],
    );
    assert_contains_all(&korean, &[&format!("결제 예정{cells}")]);
}

#[test]
fn money_is_collected_on_the_tills_day_whatever_the_zone_of_the_report() {
    let mut sale = ScriptedSale::open(json!({}));
    for (time_s, zone, seat) in [(60, "Pacific/Honolulu", "A1"), (6 * 3_600, "Pacific/Kiritimati", "A2")] {
        sale.advance_to(time_s);
        sale.patch_showing(ShowingPatch {
            time_zone: Some(Some(zone.to_owned())),
            ..ShowingPatch::default()
        });
        let hold = sale.hold(Ticket::HOUSE, seat);
        sale.pay(hold, seat);
    }

    let (json, _) = report_at(&sale, 0);
    assert_eq!(
        json["takings"]["collected_by_day"],
        json!({"2026-12-14": won(1, 11_000), "2026-12-16": won(1, 11_000)})
    );
    assert_eq!([&json["till"][0]["day"], &json["till"][1]["day"]], ["2026-12-14", "2026-12-16"]);
    assert_eq!(valid_history(&sale.log).clock().day(OPENS_AT), "2026-12-16");
}

#[test]
fn an_unpaid_booking_leaves_the_revenue_when_its_showing_ends() {
    let mut sale = sale_with_every_kind_of_payment();
    assert_eq!(report_at(&sale, DAY_S + 599).0["takings"]["due"], won(1, 11_000));
    let takings = &report_at(&sale, DAY_S + 600).0["takings"];
    assert_eq!([&takings["never_collected"], &takings["revenue"]], [&won(1, 11_000), &won(4, 44_000)]);
    assert_eq!([&takings["due"]["count"], &takings["bookings"]], [0, 5]);

    let ends_at = Some(Some(OPENS_AT.plus_s(DAY_S + 7_200)));
    let patch = ShowingPatch { ends_at, ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    assert_eq!(report_at(&sale, DAY_S + 600).0["takings"]["due"], won(1, 11_000));
}

#[test]
fn the_time_of_a_report_matters_only_when_an_unpaid_showing_ends_and_the_page_then_states_it() {
    let sale = sale_with_every_kind_of_payment();
    let [early, before_end, after_end, late] =
        [0, DAY_S, 2 * DAY_S, 9 * DAY_S].map(|now| report_at(&sale, now));
    assert!(early == before_end && after_end == late);
    assert!(!early.1[0].contains(" --at "));
    assert_contains_all(&late.1[0], &[" --at 2026-12-16T11:10:00"]);
}

#[test]
fn cancelled_seats_are_not_takings_whether_or_not_they_were_paid() {
    let (mut sale, [_, unpaid]) = pay_at_venue_sale();
    sale.submit(staff(), Command::Cancel { booking: unpaid, seat: None, as_visitor: false });
    let takings = &report_at(&sale, 0).0["takings"];
    assert_eq!([&takings["collected"], &takings["revenue"]], [&won(1, 11_000); 2]);
    assert_eq!(takings["bookings"], 1);
}

#[test]
fn a_free_booking_is_neither_due_nor_never_collected() {
    let mut sale = ScriptedSale::new(json!({"payment": "none"}));
    let prices = json!({"category_prices": {"Floor": {"amount": 0, "currency": "KRW"}}});
    let patch = ShowingPatch { prices: serde_json::from_value(prices).ok(), ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    sale.advance_to(1);
    let visitor = join_and_enter(&mut sale, 1);
    sale.book_unpaid(visitor, "A1");
    let (json, [english, _]) = report_at(&sale, 9 * DAY_S);
    assert_eq!([&json["takings"]["free"]["count"], &json["takings"]["never_collected"]["count"]], [1, 0]);
    assert_contains_all(&english, &["1 booking stands.", "Nothing to pay"]);
}
