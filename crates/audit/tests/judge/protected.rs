//! Tests on a sale with phases, source limits, removals, withheld returns and a waitlist, and on falsified
//! copies of its log.

use serde_json::{Value, json};
use usher_audit::formatting::{Language, TimeFormatter, api_name};
use usher_audit::report::{Report, ReportOptions};
use usher_audit::what_if::{RuleOverrides, SaleOutcome};
use usher_audit::why::Explainer;
use usher_events::event::{Event, SourceRule, VisitorsWentAway};
use usher_events::ids::{Actor, Hash, Source, Ticket};
use usher_log::record::{StoredRecord, encode};
use usher_opening::{Command, Joiner, Pseudonyms, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, rechain, seats, shop, staff};

use crate::faults::tamper_event;
use crate::report_statements::html;
use crate::{valid_history, validate_log};

const BOT_SOURCE: Source = Source([1; 8]);
const SCHOOL_SOURCE: Source = Source([2; 8]);
const ANN_SUBJECT: Hash = Hash([1; 32]);
const BEN_SUBJECT: Hash = Hash([2; 32]);

fn ticket(visitor: u8) -> Ticket {
    Ticket([visitor; 32])
}

pub(crate) fn join(
    sim: &mut ScriptedSale,
    visitor: u8,
    subject: Option<Hash>,
    source: Option<Source>,
) -> Ticket {
    let joiner =
        Joiner { groups: subject.map(|_| Vec::new()), pseudonyms: Some(Pseudonyms { subject, source }) };
    sim.submit(Actor::Visitor(ticket(visitor)), Command::Join { ticket: ticket(visitor), joiner });
    ticket(visitor)
}

/// Returns the log of a sale with protections against bots and resale. Numbers from 1 to 10 are tickets.
///
/// | Time after opening | What happens |
/// |---|---|
/// | lobby | Ann (ticket 1) and a bot (2) join; 2 is removed |
/// | 0:10 | Ann books A1 A2 and rejoins (3). The bot (4, 5), Ben (6) and an unknown source (7) join |
/// | 0:20 | 4 holds A3 and Ann holds A4 A5. 7 joins the waitlist. The bot and Ben are removed; A3 is withheld |
/// | 0:30 | Ann books A4 A5 |
/// | 1:40 | the second phase starts |
/// | 2:45 | A3 is on sale again, and 7 is admitted |
/// | 5:00 | 7 books A3, the last seat. A school (8, 9, 10) joins, and its source is exempted |
/// | 5:10 | A1 is cancelled and blocked. A2 is cancelled and withheld, and then staff block it |
/// | 10:00 | the opening closes; the box office then sells A1 |
pub(crate) fn protected_sale_log() -> Vec<StoredRecord> {
    let phase = json!({"starts_at": OPENS_AT.plus_s(100).to_rfc3339(), "join": "anyone", "max_seats": 5});
    let mut sim = ScriptedSale::new(
        json!({"capacity": 2, "stay_for_s": 120, "hold_for_s": 60, "max_seats": 4,
        "max_per_source": 1, "max_per_source_after_draw": 2, "only_while_seats_last": true, "return_within_s": 50,
        "waitlist_enter_within_s": 900, "rejoin": true, "phases": [phase]}),
    );
    let ann = join(&mut sim, 1, Some(ANN_SUBJECT), Some(BOT_SOURCE));
    let early = join(&mut sim, 2, None, Some(BOT_SOURCE));
    sim.submit(staff(), Command::Remove { ticket: early, reason: "<b>a bot</b>".to_owned() });
    sim.advance_to(10);
    sim.enter(ann);
    let hold = sim.hold(ann, "A1 A2");
    let first = sim.pay(hold, "p-1");
    let ann = join(&mut sim, 3, Some(ANN_SUBJECT), None);
    let [script, _] = [4, 5].map(|visitor| join(&mut sim, visitor, None, Some(BOT_SOURCE)));
    join(&mut sim, 6, Some(BEN_SUBJECT), Some(BOT_SOURCE));
    let fan = join(&mut sim, 7, None, None);
    sim.advance_to(20);
    [ann, script].into_iter().for_each(|ticket| sim.enter(ticket));
    sim.hold(script, "A3");
    let hold = sim.hold(ann, "A4 A5");
    sim.submit(Actor::Visitor(fan), Command::JoinWaitlist { ticket: fan });
    sim.submit(staff(), Command::RuleSource { source: BOT_SOURCE, rule: SourceRule::Blocked });
    sim.submit(
        staff(),
        Command::RemoveSource { source: BOT_SOURCE, signed_in: true, reason: "a script".to_owned() },
    );
    sim.advance_to(30);
    sim.pay(hold, "p-2");
    sim.advance_to(300);
    sim.enter(fan);
    let hold = sim.hold(fan, "A3");
    sim.pay(hold, "p-3");
    for visitor in [8, 9] {
        join(&mut sim, visitor, None, Some(SCHOOL_SOURCE));
    }
    sim.submit(staff(), Command::RuleSource { source: SCHOOL_SOURCE, rule: SourceRule::Exempt });
    join(&mut sim, 10, None, Some(SCHOOL_SOURCE));
    sim.advance_to(310);
    let reason = "resold".to_owned();
    sim.submit(
        staff(),
        Command::CancelAndBlock { booking: first, seat: seats("A1").pop(), reason: reason.clone() },
    );
    sim.submit(shop(), Command::Cancel { booking: first, seat: None, as_visitor: false });
    sim.advance_to(311);
    sim.submit(staff(), Command::BlockSeats { showing: evening_showing(), seats: seats("A2"), reason });
    sim.advance_to(600);
    sim.submit(staff(), Command::Close);
    sim.submit(staff(), Command::UnblockSeats { showing: evening_showing(), seats: seats("A1") });
    let hold = sim.hold(Ticket::HOUSE, "A1");
    sim.pay(hold, "p-4");
    sim.log
}

fn event_offset(log: &[StoredRecord], kind: &str, nth: usize) -> usize {
    let mut found = (0..log.len()).filter(|at| log[*at].record.event().unwrap().kind() == kind);
    found.nth(nth).unwrap_or_else(|| panic!("the log has no {kind} event at index {nth}"))
}

/// Recomputes the hash chain of a falsified log, and returns the kinds of its violations.
fn violation_kinds(mut log: Vec<StoredRecord>) -> Vec<String> {
    rechain(&mut log);
    let validator = validate_log(&log).unwrap();
    let what = validator.referee.violations().iter().map(|it| api_name(&json!(it.broken)["what"]));
    what.collect()
}

#[test]
fn a_falsified_event_field_is_detected() {
    let log = protected_sale_log();
    assert_eq!(violation_kinds(log.clone()), [""; 0]);
    let after = |seconds| OPENS_AT.plus_s(seconds).0;
    let phase = |seconds| json!([{"starts_at": OPENS_AT.plus_s(seconds).to_rfc3339(), "join": "anyone", "max_seats": 5}]);
    let cases: [(&str, &str, usize, &str, Value); 25] = [
        ("source-limit", "OpeningScheduled", 0, "/policy/max_per_source_after_draw", json!(1)),
        ("source-limit", "VisitorJoined", 0, "/subject", Value::Null),
        ("source-limit", "SourceRuled", 1, "/rule", json!("limited")),
        ("source-blocked", "VisitorJoined", 7, "/source", json!(BOT_SOURCE)),
        ("no-claim", "OpeningScheduled", 0, "/policy/join", json!("claim")),
        ("joined-again", "OpeningScheduled", 0, "/policy/rejoin", json!(false)),
        ("joined-again", "OpeningScheduled", 0, "/policy/max_seats", json!(2)),
        ("joined-again", "VisitorJoined", 5, "/subject", json!(ANN_SUBJECT)),
        ("joined-again", "VisitorJoined", 7, "/subject", json!(BEN_SUBJECT)),
        ("more-than-their-share", "OpeningScheduled", 0, "/policy/max_seats", json!(3)),
        ("removed-without-reason", "TicketsRemoved", 0, "/reason", json!(" ")),
        ("removed-as", "TicketsRemoved", 1, "/visits/2/state", json!("left")),
        ("removed-with-hold", "TicketsRemoved", 1, "/visits/0/released", json!([])),
        ("removed-from-other-source", "TicketsRemoved", 1, "/source", json!(SCHOOL_SOURCE)),
        ("no-waitlist", "VisitorWaitlisted", 0, "/ticket", json!(ticket(3))),
        ("waitlist-admission", "VisitorsAdmitted", 2, "/enter_by", json!(after(400))),
        ("waitlist-admission", "VisitorsAdmitted", 2, "/waitlist", json!(false)),
        ("not-for-sale", "SeatsUnblocked", 0, "/seats", json!([])),
        ("not-for-sale", "SeatsUnblocked", 1, "/seats", json!([])),
        ("unblocked-early", "SeatsBlocked", 0, "/until", json!(after(170))),
        ("withheld-too-briefly", "SeatsBlocked", 0, "/until", json!(after(140))),
        ("phase-not-announced", "PolicyChanged", 0, "/policy/max_seats", json!(6)),
        ("phase-not-announced", "PolicyChanged", 0, "/policy/capacity", json!(3)),
        ("phase-not-announced", "OpeningScheduled", 0, "/policy/phases", phase(101)),
        ("phase-late", "OpeningScheduled", 0, "/policy/phases", phase(20)),
    ];
    for (what, kind, nth, pointer, value) in cases {
        let mut log = log.clone();
        tamper_event(&mut log, kind, nth, |event| {
            let (parent, field) = pointer.rsplit_once('/').unwrap();
            event.pointer_mut(parent).unwrap()[field] = value;
        });
        let found = violation_kinds(log);
        assert!(
            found.iter().any(|found| found == what),
            "{kind} {nth} {pointer}: {what} is not in {found:?}"
        );
    }
}

#[test]
fn an_event_from_an_unauthorised_actor_is_detected() {
    for (what, kind, nth, actor) in [
        ("removed-by", "TicketsRemoved", 0, "merchant:shop"),
        ("source-ruled-by", "SourceRuled", 0, "timer:script"),
        ("unblocked-early", "SeatsUnblocked", 1, "timer:open-seats"),
    ] {
        let mut log = protected_sale_log();
        let at = event_offset(&log, kind, nth);
        log[at].record.headers.actor = actor.into();
        assert_eq!(violation_kinds(log), [what]);
    }
    let mut log = protected_sale_log();
    let at = event_offset(&log, "SeatsUnblocked", 1);
    log[at].record.headers.actor = "timer:open-seats".into();
    tamper_event(&mut log, "SeatsUnblocked", 1, |event| event["seats"] = json!(["A2"]));
    assert_eq!(
        violation_kinds(log[..=at].to_vec()),
        ["unblocked-early"],
        "a timer must not unblock A2, which staff blocked while it was withheld"
    );
}

#[test]
fn audit_detects_skipped_waitlisted_visitors_unwithheld_seats_and_holds_after_closing() {
    let log = protected_sale_log();
    // Truncates the log after the given event, and replaces that event with another.
    let replaced = |kind, nth, event: &dyn Fn(&Event) -> Event| {
        let at = event_offset(&log, kind, nth);
        let mut log = log[..=at].to_vec();
        log[at].record.value = encode(&event(&log[at].record.event().unwrap())).unwrap().into();
        log
    };
    let away = |event: &Event| VisitorsWentAway { at: event.at(), tickets: vec![ticket(7)] }.into();
    assert_eq!(violation_kinds(replaced("SourceRuled", 0, &away)), ["waitlist-skipped"]);

    let house_hold = log[event_offset(&log, "SeatsHeld", 4)].record.event().unwrap();
    let Event::SeatsHeld(house_hold) = &*house_hold else { unreachable!() };
    let grab = |event: &Event| {
        let Event::SeatsBlocked(blocked) = event else { unreachable!() };
        Event::SeatsHeld(usher_events::event::SeatsHeld {
            at: blocked.at,
            seats: blocked.seats.clone(),
            ..house_hold.clone()
        })
    };
    assert_eq!(
        violation_kinds(replaced("SeatsBlocked", 0, &grab)),
        ["not-withheld"],
        "seats released in a sold-out showing must be withheld"
    );
    assert_eq!(
        violation_kinds(replaced("SeatsBlocked", 1, &grab)),
        ["not-withheld"],
        "a cancelled seat must be withheld"
    );

    let mut early = log.clone();
    let at = event_offset(&log, "VisitorEntered", 2);
    early[at].record.value =
        encode(&usher_events::event::OpeningClosed { at: OPENS_AT.plus_s(20) }.into()).unwrap().into();
    assert!(violation_kinds(early).contains(&"held-after-close".to_owned()));
}

#[test]
fn rejoining_after_a_cancelled_showing_is_allowed_even_if_rejoin_is_off() {
    let mut sim = ScriptedSale::new(json!({"join": "claim"}));
    let ann = join(&mut sim, 1, Some(ANN_SUBJECT), None);
    sim.advance_to(10);
    sim.enter(ann);
    let hold = sim.hold(ann, "A1");
    sim.pay(hold, "p-1");
    let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
    sim.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    sim.advance_to(20);
    join(&mut sim, 2, Some(ANN_SUBJECT), None);
    assert_eq!(violation_kinds(sim.log.clone()), [""; 0]);
    tamper_event(&mut sim.log, "ShowingChanged", 0, |event| event["showing"]["cancelled"] = json!(false));
    assert_eq!(violation_kinds(sim.log), ["precondition", "precondition", "joined-again"]);
}

#[test]
fn the_report_lists_removals_and_source_rules_and_counts_withheld_seats_as_for_sale() {
    let log = protected_sale_log();
    let (history, validator, clock) =
        (valid_history(&log), validate_log(&log).unwrap(), TimeFormatter::new("Asia/Seoul").unwrap());
    let report =
        |language| Report { history: &history, judge: &validator, clock: &clock, language, version: "1" };
    let figures = report(Language::English).figures(ReportOptions { include_reasons: true, now: None });
    assert_eq!(
        json!(figures.removals),
        json!([
            {"at": "2026-12-15T10:00:00Z", "actor": "operator:kim", "reason": "<b>a bot</b>", "source": null,
             "tickets": 1, "before_lobby_closed": true, "before_draw": true, "numbers": []},
            {"at": "2026-12-15T11:00:20Z", "actor": "operator:kim", "reason": "a script", "source": BOT_SOURCE,
             "tickets": 3, "before_lobby_closed": false, "before_draw": false, "numbers": [3, 4, 5]},
        ])
    );
    let rules: Vec<_> = figures.source_rules.iter().map(|ruling| (ruling.source, ruling.rule)).collect();
    assert_eq!(rules, [(BOT_SOURCE, SourceRule::Blocked), (SCHOOL_SOURCE, SourceRule::Exempt)]);
    assert_eq!(figures.joins_without_source, 1);
    assert_eq!(
        figures.sold_out_at,
        Some(OPENS_AT.plus_s(300)),
        "the sale must not count as sold out while A3 is withheld"
    );
    let mut for_sale: Vec<_> = history.seat_counts(None).iter().map(|stock| stock.for_sale).collect();
    for_sale.dedup();
    assert_eq!(for_sale, [5, 4, 3, 4, 3], "only staff actions may change the number of seats for sale");

    let [english, korean] = [Language::English, Language::Korean].map(|language| html(report(language)));
    for expected_text in [
        "removed 4 queue tickets, 1 of them before",
        "Numbers: 3–5",
        "&lt;b&gt;a bot",
        "Cancelled and blocked 1 seat",
    ] {
        assert!(english.contains(expected_text), "{expected_text}");
    }
    assert!(korean.contains("대기표 4장을 제거했으며") && !korean.contains("<b>a bot"));
    assert!(
        !english.contains("Changed the policy") && !english.contains("random delay"),
        "timer events must not be listed as staff actions"
    );
}

#[test]
fn the_report_shows_a_disabled_setting_and_escapes_group_names() {
    let mut sim = ScriptedSale::new(json!({"max_per_source": 3}));
    let patch = json!({"max_per_source": null, "join": "claim", "groups": ["<i>"]});
    sim.submit(staff(), Command::ChangePolicy { patch });
    let (history, validator, clock) =
        (valid_history(&sim.log), validate_log(&sim.log).unwrap(), TimeFormatter::default());
    let page = html(Report {
        history: &history,
        judge: &validator,
        clock: &clock,
        language: Language::English,
        version: "1",
    });
    assert!(page.contains("queue tickets per address from 3 to none") && page.contains("&lt;i&gt;"));
}

#[test]
fn explains_removed_and_waitlisted_tickets() {
    let (history, clock) = (valid_history(&protected_sale_log()), TimeFormatter::new("Asia/Seoul").unwrap());
    let explainer =
        Explainer { history: &history, clock: &clock }.in_language(Language::English).including_reasons(true);
    let explanations =
        [explainer.ticket(&ticket(4)), explainer.ticket(&ticket(7)), explainer.seat("A3", None)];
    insta::assert_snapshot!(explanations.map(|explanation| explanation.unwrap().text(&clock, 0)).join("\n"));
}

#[test]
fn what_if_simulation_keeps_waitlisted_visitors_in_the_queue() {
    let history = valid_history(&protected_sale_log());
    let (actual, simulated) =
        (SaleOutcome::actual(&history), SaleOutcome::simulate(&history, &RuleOverrides::default()));
    assert_eq!((actual.buyers, simulated.buyers), (3, 3));
}
