//! Tests of how the report words staff actions.

use serde_json::json;
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::why::Explainer;
use usher_events::ids::Actor;
use usher_opening::Command;
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, seats, staff};

use crate::report_statements::{assert_contains_all, english_report, reports};
use crate::steps::Steps;
use crate::valid_history;

#[test]
fn a_move_away_from_a_broken_seat_says_that_the_seat_was_blocked() {
    let mut sale = ScriptedSale::open(json!({}));
    let fan = sale.arrive(1);
    let booking = sale.buy(fan, "A1");
    sale.submit(
        staff(),
        Command::Move {
            booking,
            seats: seats("A2"),
            block: Some("broken".to_owned()),
            block_seats: Vec::new(),
        },
    );

    let [english, korean] = reports(&sale.log);
    assert_contains_all(&english, &["and blocked its former seats"]);
    assert_contains_all(&korean, &["기존 좌석의 판매를 중지했습니다"]);
}

#[test]
fn a_move_that_blocks_only_some_seats_names_them_and_frees_the_others() {
    let mut sale = ScriptedSale::open(json!({}));
    let fan = sale.arrive(1);
    let booking = sale.buy(fan, "A1 A2");
    let block = Some("broken".to_owned());
    sale.submit(staff(), Command::Move { booking, seats: seats("A3 A4"), block, block_seats: seats("A2") });

    let [english, korean] = reports(&sale.log);
    assert_contains_all(&english, &["to A3 A4 (Evening), and blocked A2 (Evening)."]);
    assert_contains_all(&korean, &["판매를 중지한 좌석: A2"]);

    let history = valid_history(&sale.log);
    let clock = TimeFormatter::default();
    let explainer =
        Explainer { history: &history, clock: &clock }.in_language(Language::English).including_reasons(true);
    let is_blocked =
        |seat| explainer.seat(seat, None).unwrap().told.iter().any(|it| it.says.contains("broken"));
    assert_eq!(["A1", "A2"].map(is_blocked), [false, true]);
}

#[test]
fn a_rollover_flag_on_an_opening_with_showings_is_listed_without_blaming_the_gate() {
    let mut sale = ScriptedSale::open(json!({}));
    for rollover in [true, false] {
        sale.submit(staff(), Command::ChangeGate { bypass: None, rollover: Some(rollover) });
    }
    assert_contains_all(
        &english_report(&sale.log),
        &[
            "<td>Set the rollover flag",
            "never sets it on an opening with showings",
            "<td>Cleared the rollover flag",
        ],
    );
}

#[test]
fn the_report_shows_setting_changes_and_key_names_as_readable_text() {
    let mut sale = ScriptedSale::new(json!({"hold_for_s": 300}));
    sale.advance_to(1);
    let phase = json!({"starts_at": OPENS_AT.plus_s(60).to_string(), "join": "anyone", "max_seats": 2});
    let patch = json!({"hold_for_s": 3_601, "sold_until_s": -1_800, "join": "claim", "groups": ["fans"],
        "books_again": true, "payment": "none", "phases": [phase]});
    sale.submit(Actor::Operator("operator".into()), Command::ChangePolicy { patch });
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
