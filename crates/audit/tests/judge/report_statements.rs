//! What the report says about staff, refunds, evidence and unusual openings.

use std::collections::BTreeSet;

use serde_json::json;
use usher_audit::evidence::Evidence;
use usher_audit::judge::Judge;
use usher_audit::report::{BenefitKind, Report};
use usher_audit::why::Explainer;
use usher_audit::words::{Clock, Language};
use usher_events::ids::{Actor, BookingId, Ticket};
use usher_log::record::StoredRecord;
use usher_opening::{Command, ShowingPatch};
use usher_testing::sale::{OPENS, ScriptedSale, evening, rechain, seats, shop, staff};
use usher_testing::small_sale::small_sale;

use crate::faults::change;
use crate::{history, judged};

const NAME: &str = "Jiwoo";

fn with_report<T>(
    log: &[StoredRecord],
    judge: &Judge,
    language: Language,
    read: impl Fn(Report<'_>) -> T,
) -> T {
    read(Report { history: &history(log), judge, clock: &Clock::default(), language, version: "1" })
}

/// The English page. Rendering the Korean one too finds its missing messages and values.
pub(crate) fn page(log: &[StoredRecord]) -> String {
    let judge = judged(log).unwrap();
    with_report(log, &judge, Language::Korean, |report| report.html());
    with_report(log, &judge, Language::English, |report| report.html())
}

#[track_caller]
pub(crate) fn says(page: &str, sentences: &[&str]) {
    let body = page.split_once("<body>").map_or(page, |(_, body)| body);
    for sentence in sentences {
        assert!(body.contains(sentence), "`{sentence}` is missing from: {body}");
    }
}

/// Joins after the opening, so the queue number is `who`, and enters.
fn inside(house: &mut ScriptedSale, who: u8) -> Ticket {
    let ticket = house.join(who);
    house.advance_to(i64::from(who) * 10);
    house.enter(ticket);
    ticket
}

/// The limit is one seat. Number 1 is moved to a blocked seat, number 2 books two seats, staff book one, number 3
/// is removed, and number 4 takes the seat that number 3 held.
fn favoured() -> ScriptedSale {
    let mut house = ScriptedSale::new(json!({"max_seats": 1}));
    let kim = || staff().because(NAME);
    house.submit(kim(), Command::SetMessage { message: Some(NAME.to_owned()) });
    house.submit(
        kim(),
        Command::BlockSeats { showing: evening(), seats: seats("A5"), reason: NAME.to_owned() },
    );
    house.advance_to(1);
    let first = inside(&mut house, 1);
    let hold = house.hold(first, "A1");
    let booking = house.pay(hold, "p-1");
    house.submit(kim(), Command::UnblockSeats { showing: evening(), seats: seats("A5") });
    house.advance_to(12);
    house.submit(kim(), Command::Move { booking, seats: seats("A5"), block: Some(NAME.to_owned()) });
    let second = inside(&mut house, 2);
    house.submit(kim(), Command::ChangePolicy { patch: json!({"max_seats": 10}) });
    let hold = house.hold(second, "A2 A3");
    house.pay(hold, "p-2");
    house.advance_to(21);
    house.submit(kim(), Command::ChangePolicy { patch: json!({"max_seats": 1}) });
    house.submit(kim(), Command::UnblockSeats { showing: evening(), seats: seats("A6") });
    let hold = house.hold(Ticket::HOUSE, "A6");
    house.pay(hold, "p-3");
    let third = inside(&mut house, 3);
    house.hold(third, "A4");
    house.submit(kim(), Command::Remove { ticket: third, reason: NAME.to_owned() });
    let fourth = inside(&mut house, 4);
    let hold = house.hold(fourth, "A4");
    house.pay(hold, "p-4");
    house
}

#[test]
fn every_kind_of_favouritism_stands_next_to_the_verdict_and_the_promise_is_the_announced_one() {
    let log = favoured().log;
    let page = page(&log);
    let (header, rest) = page.split_once("</header>").unwrap();
    says(
        header,
        &[
            "All 15 rules held.",
            "Staff booked 1 seat: A6",
            "No. 1 got A5 instead of A1",
            "No. 2 booked 2 seats; max_seats was 10 for 1 s: A2 A3",
            "No. 4 took 1 seat after 10 s and booked: A4",
            "Removed: No. 3.",
            "Seats blocked, then released",
        ],
    );
    says(
        rest,
        &[
            "No. 1 took 1 seat after 2 s and booked: A5",
            "At most 1 seat for each visitor.",
            "operator kim: max_seats from 1 to 10",
            "Held, as changed",
        ],
    );
    let figures = with_report(&log, &judged(&log).unwrap(), Language::English, |report| report.figures());
    let totals: Vec<_> = figures.benefits.iter().map(|it| (it.kind, it.count, it.seats)).collect();
    assert_eq!(
        totals,
        [
            (BenefitKind::StaffBooking, 1, 1),
            (BenefitKind::Release, 2, 2),
            (BenefitKind::Move, 1, 1),
            (BenefitKind::TemporaryRule, 1, 2),
            (BenefitKind::Reassignment, 1, 1),
            (BenefitKind::Removal, 1, 0),
        ]
    );
}

#[test]
fn a_staff_hold_counts_as_a_block_and_many_actions_neither_grow_the_list_nor_share_a_badge() {
    let mut house = ScriptedSale::new(json!({}));
    house.advance_to(1);
    let friend = inside(&mut house, 1);
    for _ in 0..60 {
        house.submit(
            staff(),
            Command::BlockSeats { showing: evening(), seats: seats("A2"), reason: NAME.to_owned() },
        );
        house.submit(staff(), Command::UnblockSeats { showing: evening(), seats: seats("A2") });
    }
    let hold = house.hold(Ticket::HOUSE, "A1");
    house.submit(staff(), Command::Release { hold, ticket: Ticket::HOUSE });
    house.hold(friend, "A1");
    let page = page(&house.log);
    says(&page, &["61 cases, 61 seats", "11 more not listed.", ">1–121</b>"]);
    says(page.split_once("</header>").unwrap().0, &["No. 1 held 1 seat after 0 ms, without a booking: A1"]);
    assert_eq!(page.matches("<g class=\"hand\">").count(), 1);
}

#[test]
fn omitting_reasons_removes_all_free_text_even_from_violations() {
    let log = favoured().log;
    let mut forged = log.clone();
    let removal = forged.iter_mut().find(|it| it.record.event().unwrap().kind() == "TicketsRemoved").unwrap();
    removal.record.headers.actor = shop().because(NAME).header();
    rechain(&mut forged);
    with_report(&log, &judged(&forged).unwrap(), Language::English, |report| {
        assert!(!report.figures().held);
        assert!(report.html().contains(NAME) && json!(report.figures()).to_string().contains(NAME));
        let (page, figures) = (report.without_reasons().html(), json!(report.without_reasons().figures()));
        assert!(!page.contains(NAME) && !figures.to_string().contains(NAME), "{page}\n{figures}");
        assert_eq!(figures["reasons_omitted"], true);
        says(&page, &["typed by staff are omitted", " --omit-reasons"]);
    });
}

#[test]
fn refunds_blame_the_buyer_only_for_what_the_buyer_did() {
    let mut house = ScriptedSale::new(json!({"hold_for_s": 60, "late_payment_grace_s": 0}));
    house.advance_to(1);
    let [booked, paying, removed, released, late] = [1, 2, 3, 4, 5].map(|who| {
        let ticket = house.join(who);
        house.advance_to(1 + i64::from(who));
        house.enter(ticket);
        ticket
    });
    let hold = house.hold(late, "A5");
    house.advance_to(70);
    house.pay(hold, "late");
    let hold = house.hold(removed, "A3");
    house.submit(staff(), Command::Remove { ticket: removed, reason: "a bot".to_owned() });
    house.pay(hold, "removed");
    let hold = house.hold(released, "A4");
    house.submit(Actor::Visitor(released), Command::Release { hold, ticket: released });
    house.pay(hold, "released");
    let hold = house.hold(booked, "A1");
    house.pay(hold, "booked");
    let hold = house.hold(paying, "A2");
    let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
    house.submit(staff(), Command::ChangeShowing { showing: evening(), patch });
    house.advance_to(80);
    house.pay(hold, "paying");
    says(
        &page(&house.log),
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
fn the_verdict_is_qualified_by_the_state_of_the_opening_its_draw_and_the_evidence() {
    const WARNING: &str = "choose a winner";
    let mut house = ScriptedSale::new(json!({}));
    let scheduled = page(&house.log);
    says(
        &scheduled,
        &["admissions had not started", "No draw had taken place.", WARNING, "only the organiser’s log"],
    );

    house.advance_to(1);
    let mut gate = house.log.clone();
    change(&mut gate, "OpeningScheduled", 0, |event| event["showings"] = json!([]));
    rechain(&mut gate);
    let gate = page(&gate);
    says(&gate, &["has no showings", "The lobby was empty"]);
    assert!(!gate.contains(WARNING) && !gate.contains("Was the draw fair?") && !gate.contains("public sale"));

    let log = small_sale().log;
    let mut judge = judged(&log).unwrap();
    judge.evidence = Evidence {
        checkpoints: 2,
        witnesses: vec!["witness.example".to_owned()],
        receipts: 1,
        records: 30,
        excluded: vec!["0.7".to_owned()],
        legacy_records: 3,
    };
    with_report(&log, &judge, Language::English, |report| {
        let page = report.html();
        says(
            page.split_once("</header>").unwrap().0,
            &[
                WARNING,
                "2 signed checkpoints and 1 receipt, which cover the first 30 of its 41 records. Cosigned by: witness.example.",
                "so they were not checked. Ask why. Positions: 0.7.",
                "usher 0.2 or older wrote 3 of these records",
            ],
        );
        says(
            &page,
            &[
                "could have been rewritten: 11.",
                "missed their turn: 2.",
                "usher audit extract --opening lights",
            ],
        );
    });
}

#[test]
fn links_lead_to_an_element_and_the_style_sheet_matches_its_hash() {
    use base64::Engine as _;
    use sha2::Digest as _;
    let page = page(&favoured().log);
    let after = |prefix| {
        page.split(prefix).skip(1).map(|rest| rest.split('"').next().unwrap()).collect::<BTreeSet<_>>()
    };
    assert!(after("href=\"#").is_subset(&after(" id=\"")));
    let style = page.split_once("<style>").unwrap().1.split_once("</style>").unwrap().0;
    let hash = base64::engine::general_purpose::STANDARD.encode(sha2::Sha256::digest(style));
    assert!(page.contains(&format!("style-src 'sha256-{hash}'")));
}

#[test]
fn favouritism_by_a_detour_stands_next_to_the_verdict_too() {
    let showing = |house: &mut ScriptedSale, patch: ShowingPatch| {
        house.submit(staff(), Command::ChangeShowing { showing: evening(), patch });
    };
    let priced = |amount: u32| {
        let prices = json!({"category_prices": {"Floor": {"amount": amount, "currency": "KRW"}}});
        ShowingPatch { prices: Some(serde_json::from_value(prices).unwrap()), ..ShowingPatch::default() }
    };
    // Number 1 has booked A1. After `favour`, the friend books `wanted`.
    let check =
        |favour: &dyn Fn(&mut ScriptedSale, BookingId), wanted: &str, summary: &str, further: &str| {
            let mut house = ScriptedSale::new(json!({"max_seats": 1}));
            house.advance_to(1);
            let (first, friend) = (inside(&mut house, 1), inside(&mut house, 2));
            let hold = house.hold(first, "A1");
            let booking = house.pay(hold, "p-1");
            favour(&mut house, booking);
            house.advance_to(22);
            let hold = house.hold(friend, wanted);
            house.pay(hold, "p-2");
            let page = page(&house.log);
            says(page.split_once("</header>").unwrap().0, &[summary]);
            let (history, clock) = (history(&house.log), Clock::default());
            let story =
                Explainer { history: &history, clock: &clock }.booking("p-2").unwrap().text(&clock, 0);
            says(&(page + &story), &[further]);
        };
    let policy =
        |house: &mut ScriptedSale, patch| drop(house.submit(staff(), Command::ChangePolicy { patch }));
    check(
        &|house, _| policy(house, json!({"max_seats": 3})),
        "A2 A3",
        "max_seats was 3 for 2 s",
        "`kim` set",
    );
    let phases =
        json!({"phases": [{"starts_at": OPENS.plus_s(21).to_string(), "join": "anyone", "max_seats": 3}]});
    check(&|house, _| policy(house, phases.clone()), "A2 A3", "max_seats was 3 for 1 s", "`kim` set");
    check(
        &|house, _| showing(house, priced(1)),
        "A2",
        "No. 2 booked 1 seat; prices was",
        "changed the showing's prices",
    );
    let reinstate = |house: &mut ScriptedSale, _| {
        for cancelled in [true, false] {
            showing(house, ShowingPatch { cancelled: Some(cancelled), ..ShowingPatch::default() });
            house.advance_to(21);
        }
    };
    check(&reinstate, "A1", "No. 2 took 1 seat after 2 s and booked: A1", "Reinstated the showing");
    let move_away = |house: &mut ScriptedSale, booking| {
        house.submit(staff(), Command::Move { booking, seats: seats("A5"), block: None });
        let earlier = ShowingPatch { starts_at: Some(OPENS.plus_s(3_600)), ..ShowingPatch::default() };
        showing(house, earlier);
    };
    check(
        &move_away,
        "A1",
        "No. 2 took 1 seat after 2 s",
        "starts_at from 2026-12-16 11:00:00 to 2026-12-15 12:00:00",
    );
}
