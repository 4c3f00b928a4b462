//! Tests that the report lists reassignments (seats that staff or a shop freed and somebody else then took), and
//! changes by staff to who can queue or get seats.

use serde_json::{Value, json};
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::report::{BenefitCase, BenefitKind};
use usher_audit::why::Explainer;
use usher_events::ids::{Actor, HoldId, PaymentId, Ticket};
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, seats, shop, staff};

use crate::channels::sell_through_channel;
use crate::report_statements::{assert_contains_all, join_and_enter, reports, with_report};
use crate::{valid_history, validate_log};

fn cases(sale: &ScriptedSale, kind: BenefitKind) -> Vec<BenefitCase> {
    let figures =
        with_report(&sale.log, &validate_log(&sale.log).unwrap(), Language::English, |it| it.figures());
    figures
        .benefits
        .into_iter()
        .filter(|benefit| benefit.kind == kind)
        .flat_map(|benefit| benefit.cases)
        .collect()
}

fn change_policy(patch: Value) -> Command {
    Command::ChangePolicy { patch }
}

fn change_showing(patch: ShowingPatch) -> Command {
    Command::ChangeShowing { showing: evening_showing(), patch }
}

fn reschedule(title: Option<&str>, opens_in_s: Option<u32>) -> Command {
    let (title, opens_at) = (title.map(Into::into), opens_in_s.map(|seconds| OPENS_AT.plus_s(seconds)));
    Command::Reschedule { title, titles: None, poster: None, opens_at, drains_at: None, closes_at: None }
}

fn start_payment(sale: &mut ScriptedSale, hold: HoldId, pay_by_s: Option<u32>) -> PaymentId {
    let (payment, pay_by) = (PaymentId(sale.id()), pay_by_s.map(|seconds| OPENS_AT.plus_s(seconds)));
    sale.submit(shop(), Command::StartPayment { hold, payment, pay_by });
    payment
}

/// Runs a sale in which visitor 1 holds A1 and loses it through `lose`, and visitor 2 then books it. Returns the actors
/// who freed the seat according to the report, and asserts that the seat's explanation agrees.
fn seat_freed_by(lose: impl FnOnce(&mut ScriptedSale, Ticket, HoldId)) -> Vec<String> {
    let mut sale = ScriptedSale::new(json!({"hold_for_s": 60, "max_payment_s": 86_400, "cancel_until_s": 0}));
    sale.advance_to(1);
    let [fan, friend] = [1, 2].map(|visitor| join_and_enter(&mut sale, visitor));
    let hold = sale.hold(fan, "A1");
    lose(&mut sale, fan, hold);
    sale.advance_to(200);
    let hold = sale.hold(friend, "A1");
    sale.pay(hold, "friend");
    let found = cases(&sale, BenefitKind::Reassignment);
    assert!(
        found.iter().all(|case| case.numbers == [2] && case.booked && case.seats == seats("A1")),
        "{found:?}"
    );
    let [english, korean] = reports(&sale.log);
    let (history, clock) = (valid_history(&sale.log), TimeFormatter::default());
    let why = Explainer { history: &history, clock: &clock }.seat("A1", None).unwrap().text(&clock, 0);
    assert_eq!(
        [
            english.contains("No. 2 took 1 seat"),
            korean.contains("1석을 가져가 예매"),
            why.contains("freed the seat")
        ],
        [!found.is_empty(); 3]
    );
    found.into_iter().map(|case| case.actor).collect()
}

#[test]
fn a_seat_that_staff_or_a_shop_take_from_its_holder_is_a_reassignment() {
    for actor in [staff(), shop()] {
        let expected = [actor.to_string()];
        let released = seat_freed_by(|sale, _, hold| {
            start_payment(sale, hold, Some(80_000));
            sale.submit(actor.clone(), Command::Release { hold, ticket: Ticket::HOUSE });
        });
        assert_eq!(released, expected, "releasing a hold with a slow payment must count");
        let ended = seat_freed_by(|sale, ticket, hold| {
            start_payment(sale, hold, None);
            sale.submit(actor.clone(), Command::LeaveWindow { ticket });
        });
        assert_eq!(ended, expected, "ending a visit must count");
        let cancelled = seat_freed_by(|sale, _, hold| {
            let booking = sale.pay(hold, "fan");
            sale.submit(actor.clone(), Command::Cancel { booking, seat: None });
        });
        assert_eq!(cancelled, expected, "cancelling a booking must count");
    }
}

#[test]
fn an_expiry_that_staff_or_a_shop_brought_forward_is_a_reassignment_by_them() {
    let failed = seat_freed_by(|sale, _, hold| {
        let payment = start_payment(sale, hold, Some(80_000));
        sale.advance_to(100);
        sale.submit(shop(), Command::EndPayment { hold, payment });
    });
    assert_eq!(failed, ["merchant:shop"]);
    let reinstated = seat_freed_by(|sale, _, _| {
        for cancelled in [true, false] {
            sale.submit(
                staff(),
                change_showing(ShowingPatch { cancelled: Some(cancelled), ..ShowingPatch::default() }),
            );
            sale.advance_to(21);
        }
    });
    assert_eq!(reinstated, ["operator:kim"]);
}

#[test]
fn a_seat_freed_by_its_holder_or_a_deadline_is_not_a_reassignment() {
    let found = [
        seat_freed_by(|_, _, _| ()),
        seat_freed_by(|sale, _, hold| _ = start_payment(sale, hold, Some(150))),
        seat_freed_by(|sale, ticket, hold| {
            drop(sale.submit(Actor::Visitor(ticket), Command::Release { hold, ticket }))
        }),
        seat_freed_by(|sale, ticket, _| drop(sale.submit(Actor::Visitor(ticket), Command::Leave { ticket }))),
        seat_freed_by(|sale, ticket, hold| {
            let booking = sale.pay(hold, "fan");
            sale.submit(Actor::Visitor(ticket), Command::Cancel { booking, seat: None });
        }),
    ];
    assert!(found.iter().all(Vec::is_empty), "{found:?}");
}

#[test]
fn a_seat_that_its_former_holder_takes_again_is_not_a_reassignment() {
    let mut sale = ScriptedSale::new(json!({"max_payment_s": 86_400}));
    sale.advance_to(1);
    let fan = join_and_enter(&mut sale, 1);
    let hold = sale.hold(fan, "A1");
    start_payment(&mut sale, hold, Some(80_000));
    sale.submit(shop(), Command::Release { hold, ticket: Ticket::HOUSE });
    sale.hold(fan, "A1");
    assert_eq!(cases(&sale, BenefitKind::Reassignment).len(), 0);
}

#[test]
fn a_channels_booking_is_reassigned_only_if_somebody_else_cancels_it() {
    let kiosk = Actor::Channel(Ticket::for_channel("kiosk").unwrap());
    for (actor, expected) in [(kiosk, 0), (shop(), 1)] {
        let mut sale = ScriptedSale::new(json!({}));
        sale.advance_to(1);
        let booking = sell_through_channel(&mut sale, "kiosk", "A1");
        sale.submit(actor, Command::Cancel { booking, seat: None });
        let friend = join_and_enter(&mut sale, 1);
        sale.hold(friend, "A1");
        assert_eq!(cases(&sale, BenefitKind::Reassignment).len(), expected);
    }
}

/// Submits `command` as staff at `second`. Returns how many changes of queue access and of seat access the report
/// lists.
fn access_changes(second: i64, command: Command) -> [usize; 2] {
    let mut sale = ScriptedSale::new(json!({}));
    sale.advance_to(second);
    sale.submit(staff(), command);
    let [english, _] = reports(&sale.log);
    let counts = [BenefitKind::QueueAccess, BenefitKind::SeatAccess].map(|kind| cases(&sale, kind).len());
    assert_eq!(english.contains("The log shows no seat that staff booked"), counts == [0, 0]);
    counts
}

#[test]
fn a_staff_change_of_queue_access_is_listed() {
    for (second, command) in [
        (-60, reschedule(None, Some(600))),
        (-60, change_policy(json!({"join": "claim"}))),
        (5, change_policy(json!({"max_tickets": 1}))),
        (5, Command::ChangeGate { bypass: Some(true), rollover: None }),
        (5, Command::Drain),
        (5, Command::Close),
    ] {
        assert_eq!(access_changes(second, command.clone()), [1, 0], "{command:?}");
    }
}

#[test]
fn a_staff_change_of_seat_access_is_listed_only_after_opening_time() {
    let commands = [
        change_policy(json!({"capacity": 1})),
        change_policy(json!({"sold_until_s": -86_400})),
        change_showing(ShowingPatch { starts_at: Some(OPENS_AT.plus_s(600)), ..ShowingPatch::default() }),
        Command::BlockSeats { showing: evening_showing(), seats: seats("A1"), reason: "camera".to_owned() },
    ];
    for command in commands {
        assert_eq!(access_changes(-60, command.clone()), [0, 0], "{command:?}");
        assert_eq!(access_changes(5, command.clone()), [0, 1], "{command:?}");
    }
    assert_eq!(access_changes(5, Command::Pause), [0, 1]);
}

#[test]
fn blocking_the_seats_freed_by_a_move_or_cancellation_is_reported_as_a_change_of_seat_access() {
    let mut sale = ScriptedSale::new(json!({}));
    sale.advance_to(1);
    let fan = join_and_enter(&mut sale, 1);
    let hold = sale.hold(fan, "A1");
    let booking = sale.pay(hold, "fan");
    sale.submit(staff(), Command::Move { booking, seats: seats("A2"), block: None });
    sale.submit(staff(), Command::Move { booking, seats: seats("A3"), block: Some("broken".to_owned()) });
    sale.submit(staff(), Command::CancelAndBlock { booking, seat: None, reason: "camera".to_owned() });
    let events = Vec::from_iter(cases(&sale, BenefitKind::SeatAccess).iter().filter_map(|case| case.event));
    assert_eq!(events, ["BookingMoved", "BookingCancelled"]);
    let [english, korean] = reports(&sale.log);
    assert_contains_all(&english, &["and blocked its former seats"]);
    assert_contains_all(&korean, &["기존 좌석의 판매를 중지했습니다"]);
}

#[test]
fn changing_a_title_or_message_is_not_a_change_of_access() {
    for command in [
        reschedule(Some("Southern Lights"), None),
        change_showing(ShowingPatch { title: Some("Late".to_owned()), ..ShowingPatch::default() }),
        Command::SetMessage { message: Some("hello".to_owned()) },
    ] {
        assert_eq!(access_changes(5, command.clone()), [0, 0], "{command:?}");
    }
}

#[test]
fn a_change_of_access_names_who_joined_or_held_seats_next() {
    let mut sale = ScriptedSale::new(json!({"max_tickets": 1}));
    sale.advance_to(1);
    let first = join_and_enter(&mut sale, 1);
    sale.submit(staff(), change_policy(json!({"max_tickets": 2})));
    let friend = join_and_enter(&mut sale, 2);
    sale.submit(shop(), Command::LeaveWindow { ticket: first });
    sale.advance_to(23);
    sale.hold(friend, "A1");
    let [english, korean] = reports(&sale.log);
    assert_contains_all(
        english.split_once("</header>").unwrap().0,
        &[
            "Changed the policy: queue size from 1 to 2. No. 2 joined next, after 0 ms.",
            "Ended the visit of No. 1. No. 2 held seats next, after 3 s.",
        ],
    );
    assert_contains_all(
        &korean,
        &["대기 1번의 이용을 종료했습니다. 3초 뒤에 대기 2번이 처음으로 좌석을 선점했습니다."],
    );
}

#[test]
fn the_report_shows_setting_changes_and_key_names_as_readable_text() {
    let mut sale = ScriptedSale::new(json!({"hold_for_s": 300}));
    sale.advance_to(1);
    let phase = json!({"starts_at": OPENS_AT.plus_s(60).to_string(), "join": "anyone", "max_seats": 2});
    let patch = json!({"hold_for_s": 3_601, "sold_until_s": -1_800, "join": "claim", "groups": ["fans"],
        "books_again": true, "payment": "none", "phases": [phase]});
    sale.submit(Actor::Operator("operator".into()), change_policy(patch));
    sale.submit(Actor::Operator("operator-2".into()), Command::Pause);
    let [english, korean] = reports(&sale.log);
    assert_contains_all(
        &english,
        &[
            "the operator: hold time from 5 min to 1 h 1 s",
            "<td>key operator-2</td>",
            "to 30 min before the showing",
            "who may join from anyone to signed-in visitors",
            "groups that may join from none to “fans”",
            "booking again in one visit from off to on",
            "payment method from paid at the shop to no payment",
            "upcoming sale phases from none to 2026-12-15 11:01:00 (anyone, 2 seats)",
        ],
    );
    assert_contains_all(&korean, &["운영자: 좌석 선점 시간 5분 → 1시간 1초", "회차 시작 30분 전"]);
    for page in [english, korean] {
        let body = page.split_once("<body>").unwrap().1;
        assert!(!body.contains('_') && !body.contains("operator operator"), "{body}");
    }
}
