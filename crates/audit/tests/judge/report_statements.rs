//! Tests of the report's text about staff actions, refunds, evidence and unusual openings.

use std::collections::BTreeSet;

use serde_json::json;
use usher_audit::evidence::Evidence;
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::report::{Report, ReportOptions};
use usher_audit::validation::LogValidator;
use usher_audit::why::Explainer;
use usher_events::ids::{Actor, BookingId, HoldId, Ticket};
use usher_log::record::StoredRecord;
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, rechain, seats, shop, staff};
use usher_testing::small_sale::small_sale;

use crate::faults::tamper_event;
use crate::{valid_history, validate_log};

const STAFF_FREE_TEXT: &str = "Jiwoo";

pub(crate) fn with_report<T>(
    log: &[StoredRecord],
    validator: &LogValidator,
    language: Language,
    read: impl Fn(Report<'_>) -> T,
) -> T {
    read(Report {
        history: &valid_history(log),
        judge: validator,
        clock: &TimeFormatter::default(),
        language,
        version: "1",
    })
}

pub(crate) const WITH_REASONS: ReportOptions = ReportOptions { include_reasons: true, now: None };

pub(crate) fn html(report: Report<'_>) -> String {
    report.render(&report.figures(WITH_REASONS))
}

/// Renders the report in English and in Korean.
pub(crate) fn reports(log: &[StoredRecord]) -> [String; 2] {
    let validator = validate_log(log).unwrap();
    [Language::English, Language::Korean].map(|language| with_report(log, &validator, language, html))
}

/// Renders the English report. It also renders the Korean one, to detect missing messages and values.
pub(crate) fn english_report(log: &[StoredRecord]) -> String {
    let [english, _] = reports(log);
    english
}

#[track_caller]
pub(crate) fn assert_contains_all(page: &str, sentences: &[&str]) {
    let body = page.split_once("<body>").map_or(page, |(_, body)| body);
    for sentence in sentences {
        assert!(body.contains(sentence), "`{sentence}` is missing from: {body}");
    }
}

/// Joins once the sale is open, so that the queue number is `visitor`, and enters the seat window.
pub(crate) fn join_and_enter(sim: &mut ScriptedSale, visitor: u8) -> Ticket {
    let ticket = sim.join(visitor);
    sim.advance_to(i64::from(visitor) * 10);
    sim.enter(ticket);
    ticket
}

/// Builds a sale with a one-seat limit in which staff favour visitors: number 1 is moved to a blocked seat,
/// number 2 books two seats, staff book one, number 3 is removed, and number 4 takes the seat that number 3
/// held.
fn sale_with_favouritism() -> ScriptedSale {
    let mut sim = ScriptedSale::new(json!({"max_seats": 1}));
    let kim = || staff().with_reason(STAFF_FREE_TEXT);
    sim.submit(kim(), Command::SetMessage { message: Some(STAFF_FREE_TEXT.to_owned()) });
    sim.submit(
        kim(),
        Command::BlockSeats {
            showing: evening_showing(),
            seats: seats("A5"),
            reason: STAFF_FREE_TEXT.to_owned(),
        },
    );
    sim.advance_to(1);
    let first = join_and_enter(&mut sim, 1);
    let hold = sim.hold(first, "A1");
    let booking = sim.pay(hold, "p-1");
    sim.submit(kim(), Command::UnblockSeats { showing: evening_showing(), seats: seats("A5") });
    sim.advance_to(12);
    sim.submit(
        kim(),
        Command::Move {
            booking,
            seats: seats("A5"),
            block: Some(STAFF_FREE_TEXT.to_owned()),
            block_seats: Vec::new(),
        },
    );
    let second = join_and_enter(&mut sim, 2);
    sim.submit(kim(), Command::ChangePolicy { patch: json!({"max_seats": 10}) });
    let hold = sim.hold(second, "A2 A3");
    sim.pay(hold, "p-2");
    sim.advance_to(21);
    sim.submit(kim(), Command::ChangePolicy { patch: json!({"max_seats": 1}) });
    sim.submit(kim(), Command::UnblockSeats { showing: evening_showing(), seats: seats("A6") });
    let hold = sim.hold(Ticket::HOUSE, "A6");
    sim.pay(hold, "p-3");
    let third = join_and_enter(&mut sim, 3);
    sim.hold(third, "A4");
    sim.submit(kim(), Command::Remove { ticket: third, reason: STAFF_FREE_TEXT.to_owned() });
    let fourth = join_and_enter(&mut sim, 4);
    let hold = sim.hold(fourth, "A4");
    sim.pay(hold, "p-4");
    sim
}

#[test]
fn the_report_lists_staff_favours_and_shows_the_rules_as_first_announced() {
    let log = sale_with_favouritism().log;
    let page = english_report(&log);
    let (header, rest) = page.split_once("</header>").unwrap();
    assert_contains_all(header, &["All 15 rules held."]);
    assert_contains_all(
        rest,
        &[
            "Held 1 seat without queueing: A6",
            "At most 1 seat for each visitor.",
            "staff key kim: seat limit per person from 1 to 10",
            "Held, as changed",
        ],
    );
}

#[test]
fn the_timeline_merges_staff_actions_at_the_same_moment_into_one_mark() {
    let mut sim = ScriptedSale::new(json!({}));
    sim.advance_to(1);
    let friend = join_and_enter(&mut sim, 1);
    for _ in 0..60 {
        sim.submit(
            staff(),
            Command::BlockSeats {
                showing: evening_showing(),
                seats: seats("A2"),
                reason: STAFF_FREE_TEXT.to_owned(),
            },
        );
        sim.submit(staff(), Command::UnblockSeats { showing: evening_showing(), seats: seats("A2") });
        let hold = sim.hold(friend, "A2");
        sim.submit(Actor::Visitor(friend), Command::Release { hold, ticket: friend });
    }
    let hold = sim.hold(Ticket::HOUSE, "A1");
    sim.submit(staff(), Command::Release { hold, ticket: Ticket::HOUSE });
    sim.hold(friend, "A1");
    let page = english_report(&sim.log);
    assert_contains_all(&page, &[">2–123</b>"]);
    assert_eq!(page.matches("<g class=\"hand\">").count(), 1);
}

#[test]
fn typed_text_is_in_a_report_only_on_request_even_in_violations() {
    let log = sale_with_favouritism().log;
    let mut forged = log.clone();
    let removal = forged.iter_mut().find(|it| it.record.event().unwrap().kind() == "TicketsRemoved").unwrap();
    removal.record.headers.actor = shop().with_reason(STAFF_FREE_TEXT).header();
    rechain(&mut forged);
    with_report(&log, &validate_log(&forged).unwrap(), Language::English, |report| {
        let figures = report.figures(WITH_REASONS);
        assert!(!figures.held);
        assert_contains_all(&html(report), &[" --include-reasons"]);
        assert!(
            html(report).contains(STAFF_FREE_TEXT) && json!(figures).to_string().contains(STAFF_FREE_TEXT)
        );

        let figures = report.figures(ReportOptions::default());
        let (page, figures) = (report.render(&figures), json!(figures));
        assert!(
            !page.contains(STAFF_FREE_TEXT) && !figures.to_string().contains(STAFF_FREE_TEXT),
            "{page}\n{figures}"
        );
        assert_eq!(figures["reasons_omitted"], true);
        assert_contains_all(&page, &["typed by staff are omitted"]);
        assert!(!page.contains("--include-reasons"));
    });
}

#[test]
fn a_violation_that_quotes_no_typed_text_has_its_details_by_default() {
    let log = sale_with_favouritism().log;
    let mut forged = log.clone();
    tamper_event(&mut forged, "TicketsRemoved", 0, |event| event["reason"] = json!(""));

    with_report(&log, &validate_log(&forged).unwrap(), Language::English, |report| {
        let figures = report.figures(ReportOptions::default());
        for shown in [report.render(&figures), json!(figures).to_string()] {
            assert!(shown.contains("tickets were removed without a reason"), "{shown}");
        }
    });
}

#[test]
fn the_report_attributes_each_refund_to_its_real_cause() {
    let mut sim = ScriptedSale::new(json!({"hold_for_s": 60, "late_payment_grace_s": 0}));
    sim.advance_to(1);
    let [booked, paying, removed, released, late] = [1, 2, 3, 4, 5].map(|visitor| {
        let ticket = sim.join(visitor);
        sim.advance_to(1 + i64::from(visitor));
        sim.enter(ticket);
        ticket
    });
    let hold = sim.hold(late, "A5");
    sim.advance_to(70);
    sim.pay(hold, "late");
    let hold = sim.hold(removed, "A3");
    sim.submit(staff(), Command::Remove { ticket: removed, reason: "a bot".to_owned() });
    sim.pay(hold, "removed");
    let hold = sim.hold(released, "A4");
    sim.submit(Actor::Visitor(released), Command::Release { hold, ticket: released });
    sim.pay(hold, "released");
    let hold = sim.hold(booked, "A1");
    sim.pay(hold, "booked");
    let hold = sim.hold(paying, "A2");
    let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
    sim.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    sim.advance_to(80);
    sim.pay(hold, "paying");
    assert_contains_all(
        &english_report(&sim.log),
        &[
            "The organiser cancelled 1 showing.",
            "A1 (Evening): the organiser cancelled the showing.",
            "A2 (Evening): the organiser cancelled the showing.",
            "A3 (Evening): an operator removed the visitor",
            "A4 (Evening): the hold was released before",
            "A5 (Evening): the confirmation arrived 4 s after the hold had expired.",
        ],
    );
}

#[test]
fn the_verdict_has_caveats_for_the_opening_state_the_draw_and_the_evidence() {
    const DRAW_FAIRNESS_WARNING: &str = "choose a winner";
    let mut sim = ScriptedSale::new(json!({}));
    let scheduled = english_report(&sim.log);
    assert_contains_all(
        &scheduled,
        &[
            "admissions had not started",
            "No draw had taken place.",
            DRAW_FAIRNESS_WARNING,
            "only the organiser’s log",
        ],
    );

    sim.advance_to(1);
    let mut gate = sim.log.clone();
    tamper_event(&mut gate, "OpeningScheduled", 0, |event| event["showings"] = json!([]));
    rechain(&mut gate);
    let gate = english_report(&gate);
    assert_contains_all(&gate, &["has no showings", "The lobby was empty"]);
    assert!(
        !gate.contains(DRAW_FAIRNESS_WARNING)
            && !gate.contains("How was the order drawn?")
            && !gate.contains("Sold:")
    );

    let log = small_sale().log;
    let mut validator = validate_log(&log).unwrap();
    validator.evidence = Evidence {
        checkpoints: 2,
        witnesses: vec!["witness.example".to_owned()],
        receipts: 1,
        records: 30,
        excluded: vec!["0.7".to_owned()],
        legacy_records: 3,
    };
    with_report(&log, &validator, Language::English, |report| {
        let page = html(report);
        assert_contains_all(
            page.split_once("</header>").unwrap().0,
            &[
                DRAW_FAIRNESS_WARNING,
                "2 signed checkpoints and 1 receipt, which cover the first 30 of its 41 records.",
                "The first 30 were cosigned by witness.example.",
                "so they were not checked. Ask why. Positions: 0.7.",
                "usher 0.2 or older wrote 3 of these records",
            ],
        );
        assert_contains_all(
            &page,
            &[
                "without a verified cosignature: 11.",
                "missed their turn: 2.",
                "usher audit extract --opening lights",
            ],
        );
    });
}

#[test]
fn report_links_resolve_and_the_style_sheet_matches_its_csp_hash() {
    use base64::Engine as _;
    use sha2::Digest as _;
    let page = english_report(&sale_with_favouritism().log);
    let after = |prefix| {
        page.split(prefix).skip(1).map(|rest| rest.split('"').next().unwrap()).collect::<BTreeSet<_>>()
    };
    assert!(after("href=\"#").is_subset(&after(" id=\"")));
    let style = page.split_once("<style>").unwrap().1.split_once("</style>").unwrap().0;
    let hash = base64::engine::general_purpose::STANDARD.encode(sha2::Sha256::digest(style));
    assert!(page.contains(&format!("style-src 'sha256-{hash}'")));
}

#[test]
fn the_report_lists_indirect_staff_favours() {
    let showing = |sim: &mut ScriptedSale, patch: ShowingPatch| {
        sim.submit(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        );
    };
    let priced = |amount: u32| {
        let prices = json!({"category_prices": {"Floor": {"amount": amount, "currency": "KRW"}}});
        ShowingPatch { prices: Some(serde_json::from_value(prices).unwrap()), ..ShowingPatch::default() }
    };
    // Visitor 1 has booked A1. Staff then perform `favour`, and their friend books the seats `wanted`.
    // Finally, staff restore the seat limit and the price.
    let check = |favour: &dyn Fn(&mut ScriptedSale, BookingId), wanted: &str, further: &str| {
        let mut sim = ScriptedSale::new(json!({"max_seats": 1}));
        sim.advance_to(1);
        let (first, friend) = (join_and_enter(&mut sim, 1), join_and_enter(&mut sim, 2));
        let hold = sim.hold(first, "A1");
        let booking = sim.pay(hold, "p-1");
        favour(&mut sim, booking);
        sim.advance_to(22);
        let hold = sim.hold(friend, wanted);
        sim.pay(hold, "p-2");
        sim.submit(staff(), Command::ChangePolicy { patch: json!({"max_seats": 1, "misses": 2}) });
        showing(&mut sim, ShowingPatch { title: Some("Late".to_owned()), ..priced(11_000) });
        let page = english_report(&sim.log);
        let (history, clock) = (valid_history(&sim.log), TimeFormatter::default());
        let explanation =
            Explainer { history: &history, clock: &clock }.booking("p-2").unwrap().text(&clock, 0);
        assert_contains_all(&(page + &explanation), &[further]);
    };
    let policy = |sim: &mut ScriptedSale, patch| drop(sim.submit(staff(), Command::ChangePolicy { patch }));
    check(&|sim, _| policy(sim, json!({"max_seats": 3})), "A2 A3", "`kim` set");
    let phases =
        json!({"phases": [{"starts_at": OPENS_AT.plus_s(21).to_string(), "join": "anyone", "max_seats": 3}]});
    check(&|sim, _| policy(sim, phases.clone()), "A2 A3", "`kim` set");
    check(&|sim, _| showing(sim, priced(1)), "A2", "changed the showing's prices");
    let reinstate = |sim: &mut ScriptedSale, _| {
        for cancelled in [true, false] {
            showing(sim, ShowingPatch { cancelled: Some(cancelled), ..ShowingPatch::default() });
            sim.advance_to(21);
        }
    };
    check(&reinstate, "A1", "Reinstated the showing");
    let move_away = |sim: &mut ScriptedSale, booking| {
        sim.submit(
            staff(),
            Command::Move { booking, seats: seats("A5"), block: None, block_seats: Vec::new() },
        );
        let earlier = ShowingPatch { starts_at: Some(OPENS_AT.plus_s(3_600)), ..ShowingPatch::default() };
        showing(sim, earlier);
    };
    check(&move_away, "A1", "start time from 2026-12-16 11:00:00 to 2026-12-15 12:00:00");
}

#[test]
fn the_hall_map_shows_every_unsold_seat() {
    let mut sim = ScriptedSale::new(json!({}));
    sim.advance_to(1);
    let [buyer, holder] = [1, 2].map(|visitor| join_and_enter(&mut sim, visitor));
    let hold = sim.hold(buyer, "A1");
    sim.pay(hold, "p-1");
    sim.hold(holder, "A2");
    sim.hold(Ticket::HOUSE, "A3");
    let page = english_report(&sim.log);
    let unsold = page.split_once(r#"<path class="free" d=""#).unwrap().1.split_once('"').unwrap().0;
    assert_eq!(unsold.matches('M').count(), 3, "the map must show A2, A4 and A5 as unsold");
}

#[test]
fn only_halls_with_bookings_are_drawn_in_date_order_and_equal_titles_get_their_halls() {
    let mut sim = ScriptedSale::new(json!({}));
    sim.advance_to(1);
    for (id, hall, starts_in_s) in [("red", "Red hall", 9_000), ("blue", "Blue hall", 7_200)] {
        let mut plan = valid_history(&sim.log).halls.showings[0].hall.plan.clone().unwrap();
        plan.seating.name = hall.into();
        sim.submit(staff(), Command::AddPlan { name: id.parse().unwrap(), plan });
        let showing =
            json!({"showing": id, "title": "Dune", "starts_at": OPENS_AT.plus_s(starts_in_s), "plan": id});
        sim.submit(
            staff(),
            Command::AddShowing { showing: serde_json::from_value(showing).unwrap(), start_offset_s: 0 },
        );
        let hold = HoldId(sim.id());
        let command = Command::Hold {
            hold,
            ticket: Ticket::HOUSE,
            showing: id.parse().unwrap(),
            seats: seats("A1"),
            wheelchair: false,
            ticket_types: Default::default(),
        };
        sim.submit(staff(), command);
        sim.pay(hold, id);
    }
    let page = english_report(&sim.log);
    assert_contains_all(
        &page,
        &["Added the showing “Dune · Red hall”", "Added the showing “Dune · Blue hall”"],
    );
    let halls = page.split_once("</figure>").unwrap().0.split("<h3>").skip(1);
    let names = Vec::from_iter(halls.map(|hall| hall.split_once(',').unwrap().0));
    assert_eq!(names, ["Dune · Blue hall", "Dune · Red hall"]);
}

#[test]
fn the_first_page_has_no_queue_number_seat_or_free_text() {
    for page in reports(&sale_with_favouritism().log) {
        let (header, rest) = page.split_once("<header").unwrap().1.split_once("</header>").unwrap();
        let number = if page.contains(r#"<html lang="en""#) { "No. " } else { "대기 2번" };
        for text in [number, "A5", STAFF_FREE_TEXT] {
            assert!(!header.contains(text) && rest.contains(text), "{text}");
        }
    }
}

#[test]
fn a_record_of_standard_prices_is_reported_as_a_price_change_and_not_as_a_plan() {
    let place = json!({"plan": "hall", "hall": "Hall 1", "venue": "Star"});
    let zone = json!({"name": place.to_string(), "rows": [{"seats": [{"seat_guid": "-"}]}]});
    let record = json!({
        "seating": {"name": "Record", "categories": [{"name": "Prime"}], "zones": [zone]},
        "details": {"category_prices": {"Prime": {"amount": 15_000, "currency": "KRW"}}},
    });
    let name = "usher-hall-fe5f97663924bb3b-1";
    let mut sim = ScriptedSale::new(json!({}));
    sim.advance_to(1);
    sim.submit(
        staff(),
        Command::AddPlan { name: name.parse().unwrap(), plan: serde_json::from_value(record).unwrap() },
    );

    let page = english_report(&sim.log);
    assert_contains_all(
        &page,
        &["Prices or ticket types changed", "standard prices of Star · Hall 1: Prime 15000 KRW"],
    );
    assert!(!page.contains(name));
}
