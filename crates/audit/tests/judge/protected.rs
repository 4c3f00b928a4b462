//! A sale with a presale, source limits, removals, withheld returns and a waitlist; and the same log falsified.

use serde_json::{Value, json};
use usher_audit::report::Report;
use usher_audit::what_if::{Outcome, Rules};
use usher_audit::why::Explainer;
use usher_audit::words::{Clock, Language, name};
use usher_events::event::{Event, SourceRule, VisitorsWentAway};
use usher_events::ids::{Actor, Hash, Source, Ticket};
use usher_log::record::{StoredRecord, encode};
use usher_opening::{Command, Joiner, Pseudonyms, ShowingPatch};
use usher_testing::sale::{OPENS, ScriptedSale, evening, rechain, seats, shop, staff};

use crate::faults::change;
use crate::{history, judged};

const SCRIPT: Source = Source([1; 8]);
const SCHOOL: Source = Source([2; 8]);
const ANN: Hash = Hash([1; 32]);
const BEN: Hash = Hash([2; 32]);

fn ticket(who: u8) -> Ticket {
    Ticket([who; 32])
}

fn join(house: &mut ScriptedSale, who: u8, subject: Option<Hash>, source: Option<Source>) -> Ticket {
    let joiner =
        Joiner { groups: subject.map(|_| Vec::new()), pseudonyms: Some(Pseudonyms { subject, source }) };
    house.submit(Actor::Visitor(ticket(who)), Command::JoinWith { ticket: ticket(who), joiner });
    ticket(who)
}

/// | After | What happens |
/// |---|---|
/// | lobby | Ann (ticket 1) and the script (2) join; 2 is removed |
/// | 0:10 | Ann books A1 A2 and rejoins (3). The script (4, 5), Ben (6) and an unknown source (7) join |
/// | 0:20 | 4 holds A3 and Ann holds A4 A5. 7 joins the waitlist. The script and Ben are removed; A3 is withheld |
/// | 0:30 | Ann books A4 A5 |
/// | 1:40 | the second phase starts |
/// | 2:45 | A3 is on sale again, and 7 is admitted |
/// | 5:00 | 7 books A3, the last seat. The school (8, 9, 10) joins with an exemption |
/// | 5:10 | A1 is cancelled and blocked. A2 is cancelled and withheld, and then staff keep it |
/// | 10:00 | the close; the box office then sells A1 |
fn played() -> Vec<StoredRecord> {
    let phase = json!({"starts_at": OPENS.plus_s(100).to_rfc3339(), "join": "anyone", "max_seats": 5});
    let mut house = ScriptedSale::new(
        json!({"capacity": 2, "stay_for_s": 120, "hold_for_s": 60, "max_seats": 4,
        "max_per_source": 1, "max_per_source_after_draw": 2, "only_while_seats_last": true, "return_within_s": 50,
        "waitlist_enter_within_s": 900, "rejoin": true, "phases": [phase]}),
    );
    let ann = join(&mut house, 1, Some(ANN), Some(SCRIPT));
    let early = join(&mut house, 2, None, Some(SCRIPT));
    house.submit(staff(), Command::Remove { ticket: early, reason: "<b>a bot</b>".to_owned() });
    house.advance_to(10);
    house.enter(ann);
    let hold = house.hold(ann, "A1 A2");
    let first = house.pay(hold, "p-1");
    let ann = join(&mut house, 3, Some(ANN), None);
    let [script, _] = [4, 5].map(|who| join(&mut house, who, None, Some(SCRIPT)));
    join(&mut house, 6, Some(BEN), Some(SCRIPT));
    let fan = join(&mut house, 7, None, None);
    house.advance_to(20);
    [ann, script].into_iter().for_each(|ticket| house.enter(ticket));
    house.hold(script, "A3");
    let hold = house.hold(ann, "A4 A5");
    house.submit(Actor::Visitor(fan), Command::JoinWaitlist { ticket: fan });
    house.submit(staff(), Command::RuleSource { source: SCRIPT, rule: SourceRule::Blocked });
    house.submit(
        staff(),
        Command::RemoveSource { source: SCRIPT, signed_in: true, reason: "a script".to_owned() },
    );
    house.advance_to(30);
    house.pay(hold, "p-2");
    house.advance_to(300);
    house.enter(fan);
    let hold = house.hold(fan, "A3");
    house.pay(hold, "p-3");
    for who in [8, 9] {
        join(&mut house, who, None, Some(SCHOOL));
    }
    house.submit(staff(), Command::RuleSource { source: SCHOOL, rule: SourceRule::Exempt });
    join(&mut house, 10, None, Some(SCHOOL));
    house.advance_to(310);
    let reason = "resold".to_owned();
    house.submit(
        staff(),
        Command::CancelAndBlock { booking: first, seat: seats("A1").pop(), reason: reason.clone() },
    );
    house.submit(shop(), Command::Cancel { booking: first, seat: None });
    house.advance_to(311);
    house.submit(staff(), Command::BlockSeats { showing: evening(), seats: seats("A2"), reason });
    house.advance_to(600);
    house.submit(staff(), Command::Close);
    house.submit(staff(), Command::UnblockSeats { showing: evening(), seats: seats("A1") });
    let hold = house.hold(Ticket::HOUSE, "A1");
    house.pay(hold, "p-4");
    house.log
}

fn position(log: &[StoredRecord], kind: &str, nth: usize) -> usize {
    let mut found = (0..log.len()).filter(|at| log[*at].record.event().unwrap().kind() == kind);
    found.nth(nth).unwrap_or_else(|| panic!("no {kind} {nth}"))
}

/// The kinds of violations in a falsified log.
fn found(mut log: Vec<StoredRecord>) -> Vec<String> {
    rechain(&mut log);
    let judge = judged(&log).unwrap();
    let what = judge.referee.violations().iter().map(|it| name(&json!(it.broken)["what"]));
    what.collect()
}

#[test]
fn a_falsified_field_is_found() {
    let log = played();
    assert_eq!(found(log.clone()), [""; 0]);
    let after = |seconds| OPENS.plus_s(seconds).0;
    let phase = |seconds| json!([{"starts_at": OPENS.plus_s(seconds).to_rfc3339(), "join": "anyone", "max_seats": 5}]);
    let cases: [(&str, &str, usize, &str, Value); 25] = [
        ("source-limit", "OpeningScheduled", 0, "/policy/max_per_source_after_draw", json!(1)),
        ("source-limit", "VisitorJoined", 0, "/subject", Value::Null),
        ("source-limit", "SourceRuled", 1, "/rule", json!("limited")),
        ("source-blocked", "VisitorJoined", 7, "/source", json!(SCRIPT)),
        ("no-claim", "OpeningScheduled", 0, "/policy/join", json!("claim")),
        ("joined-again", "OpeningScheduled", 0, "/policy/rejoin", json!(false)),
        ("joined-again", "OpeningScheduled", 0, "/policy/max_seats", json!(2)),
        ("joined-again", "VisitorJoined", 5, "/subject", json!(ANN)),
        ("joined-again", "VisitorJoined", 7, "/subject", json!(BEN)),
        ("more-than-their-share", "OpeningScheduled", 0, "/policy/max_seats", json!(3)),
        ("removed-without-reason", "TicketsRemoved", 0, "/reason", json!(" ")),
        ("removed-as", "TicketsRemoved", 1, "/visits/2/state", json!("left")),
        ("removed-with-hold", "TicketsRemoved", 1, "/visits/0/released", json!([])),
        ("removed-from-other-source", "TicketsRemoved", 1, "/source", json!(SCHOOL)),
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
        change(&mut log, kind, nth, |event| {
            let (parent, field) = pointer.rsplit_once('/').unwrap();
            event.pointer_mut(parent).unwrap()[field] = value;
        });
        let found = found(log);
        assert!(
            found.iter().any(|found| found == what),
            "{kind} {nth} {pointer}: {what} is not in {found:?}"
        );
    }
}

#[test]
fn an_event_of_the_wrong_actor_is_found() {
    for (what, kind, nth, actor) in [
        ("removed-by", "TicketsRemoved", 0, "merchant:shop"),
        ("source-ruled-by", "SourceRuled", 0, "timer:script"),
        ("unblocked-early", "SeatsUnblocked", 1, "timer:open-seats"),
    ] {
        let mut log = played();
        let at = position(&log, kind, nth);
        log[at].record.headers.actor = actor.into();
        assert_eq!(found(log), [what]);
    }
    let mut log = played();
    let at = position(&log, "SeatsUnblocked", 1);
    log[at].record.headers.actor = "timer:open-seats".into();
    change(&mut log, "SeatsUnblocked", 1, |event| event["seats"] = json!(["A2"]));
    assert_eq!(found(log[..=at].to_vec()), ["unblocked-early"], "staff kept A2 while it was withheld");
}

#[test]
fn skipping_the_waitlist_selling_a_return_at_once_and_selling_after_the_close_are_found() {
    let log = played();
    // The log ends with another event in place of this one.
    let replaced = |kind, nth, event: &dyn Fn(&Event) -> Event| {
        let at = position(&log, kind, nth);
        let mut log = log[..=at].to_vec();
        log[at].record.value = encode(&event(&log[at].record.event().unwrap())).unwrap().into();
        log
    };
    let away = |event: &Event| VisitorsWentAway { at: event.at(), tickets: vec![ticket(7)] }.into();
    assert_eq!(found(replaced("SourceRuled", 0, &away)), ["waitlist-skipped"]);

    let house_hold = log[position(&log, "SeatsHeld", 4)].record.event().unwrap();
    let Event::SeatsHeld(house_hold) = &*house_hold else { unreachable!() };
    let grab = |event: &Event| {
        let Event::SeatsBlocked(blocked) = event else { unreachable!() };
        Event::SeatsHeld(usher_events::event::SeatsHeld {
            at: blocked.at,
            seats: blocked.seats.clone(),
            ..house_hold.clone()
        })
    };
    assert_eq!(found(replaced("SeatsBlocked", 0, &grab)), ["not-withheld"], "a hold in a sold-out showing");
    assert_eq!(found(replaced("SeatsBlocked", 1, &grab)), ["not-withheld"], "a cancelled seat");

    let mut early = log.clone();
    let at = position(&log, "VisitorEntered", 2);
    early[at].record.value =
        encode(&usher_events::event::OpeningClosed { at: OPENS.plus_s(20) }.into()).unwrap().into();
    assert!(found(early).contains(&"held-after-close".to_owned()));
}

#[test]
fn a_person_whose_showing_was_cancelled_may_rejoin_without_the_policy() {
    let mut house = ScriptedSale::new(json!({"join": "claim"}));
    let ann = join(&mut house, 1, Some(ANN), None);
    house.advance_to(10);
    house.enter(ann);
    let hold = house.hold(ann, "A1");
    house.pay(hold, "p-1");
    let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
    house.submit(staff(), Command::ChangeShowing { showing: evening(), patch });
    house.advance_to(20);
    join(&mut house, 2, Some(ANN), None);
    assert_eq!(found(house.log.clone()), [""; 0]);
    change(&mut house.log, "ShowingChanged", 0, |event| event["showing"]["cancelled"] = json!(false));
    assert_eq!(found(house.log), ["precondition", "precondition", "joined-again"]);
}

#[test]
fn the_report_lists_removals_and_source_rules_and_counts_withheld_seats_as_for_sale() {
    let log = played();
    let (history, judge, clock) = (history(&log), judged(&log).unwrap(), Clock::new("Asia/Seoul").unwrap());
    let report =
        |language| Report { history: &history, judge: &judge, clock: &clock, language, version: "1" };
    let figures = report(Language::English).figures();
    assert_eq!(
        json!(figures.removals),
        json!([
            {"at": "2026-12-15T10:00:00Z", "actor": "operator:kim", "reason": "<b>a bot</b>", "source": null,
             "tickets": 1, "before_lobby_closed": true, "before_draw": true, "numbers": []},
            {"at": "2026-12-15T11:00:20Z", "actor": "operator:kim", "reason": "a script", "source": SCRIPT,
             "tickets": 3, "before_lobby_closed": false, "before_draw": false, "numbers": [3, 4, 5]},
        ])
    );
    let rules: Vec<_> = figures.source_rules.iter().map(|ruling| (ruling.source, ruling.rule)).collect();
    assert_eq!(rules, [(SCRIPT, SourceRule::Blocked), (SCHOOL, SourceRule::Exempt)]);
    assert_eq!(figures.joins_without_source, 1);
    assert_eq!(figures.sold_out_at, Some(OPENS.plus_s(300)), "not while A3 was withheld");
    let mut for_sale: Vec<_> = history.stock(None).iter().map(|stock| stock.for_sale).collect();
    for_sale.dedup();
    assert_eq!(for_sale, [5, 4, 3, 4, 3], "only staff change it");

    let [english, korean] = [Language::English, Language::Korean].map(|language| report(language).html());
    for says in [
        "removed 4 queue tickets, 1 of them before",
        "Numbers: 3–5",
        "&lt;b&gt;a bot",
        "Cancelled and blocked 1 seat",
    ] {
        assert!(english.contains(says), "{says}");
    }
    assert!(korean.contains("대기표 4장을 제거했으며") && !korean.contains("<b>a bot"));
    assert!(
        !english.contains("Changed the policy") && !english.contains("random delay"),
        "timers are not staff"
    );
}

#[test]
fn the_report_shows_a_rule_that_staff_switch_off_and_keeps_group_names_as_text() {
    let mut house = ScriptedSale::new(json!({"max_per_source": 3}));
    let patch = json!({"max_per_source": null, "join": "claim", "groups": ["<i>"]});
    house.submit(staff(), Command::ChangePolicy { patch });
    let (history, judge, clock) = (history(&house.log), judged(&house.log).unwrap(), Clock::default());
    let page =
        Report { history: &history, judge: &judge, clock: &clock, language: Language::English, version: "1" }
            .html();
    assert!(page.contains("max_per_source from 3 to off") && page.contains("&lt;i&gt;"));
}

#[test]
fn removed_and_waitlisted_visitors_are_told_what_happened() {
    let (history, clock) = (history(&played()), Clock::new("Asia/Seoul").unwrap());
    let explainer = Explainer { history: &history, clock: &clock };
    let stories = [explainer.ticket(&ticket(4)), explainer.ticket(&ticket(7)), explainer.seat("A3", None)];
    insta::assert_snapshot!(stories.map(|story| story.unwrap().text(&clock, 0)).join("\n"));
}

#[test]
fn what_if_keeps_waitlisted_visitors_in_the_queue() {
    let history = history(&played());
    let (was, again) = (Outcome::of(&history), Outcome::under(&history, &Rules::default()));
    assert_eq!((was.buyers, again.buyers), (3, 3));
}
