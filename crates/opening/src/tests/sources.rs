//! The limit per source, and removals.

use serde_json::json;
use usher_events::event::*;
use usher_events::ids::{Hash, Source, Ticket};
use usher_events::policy::Policy;

use super::facts::*;
use super::{Given, Refusal, at, given};
use crate::{Command, Joiner, Pseudonyms, Schedule};

const SCRIPT: Source = Source([5; 8]);
const HOME: Source = Source([7; 8]);

fn join(ticket: Ticket, source: Source, subject: Option<Hash>) -> Command {
    let pseudonyms = Some(Pseudonyms { subject, source: Some(source) });
    Command::JoinWith { ticket, joiner: Joiner { groups: subject.map(|_| Vec::new()), pseudonyms } }
}

fn from(source: Source, number: u32) -> Command {
    join(visitor(number), source, None)
}

fn signed_in(source: Source, number: u8) -> Command {
    join(visitor(number.into()), source, Some(Hash([number; 32])))
}

/// A lobby with two tickets of the script, which is its limit until the draw. Then it is three.
fn lobby() -> Given {
    let policy = Policy { max_per_source: Some(2), max_per_source_after_draw: Some(3), ..policy() };
    let mut lobby = given([scheduled_as(Schedule { policy, ..schedule() })]).at(at(-5));
    lobby.done(from(SCRIPT, 1));
    lobby.done(from(SCRIPT, 2));
    lobby
}

fn remove_script(signed_in: bool) -> Command {
    Command::RemoveSource { source: SCRIPT, signed_in, reason: "script".to_owned() }
}

#[test]
fn a_source_over_its_limit_gets_a_place_behind_the_draw_up_to_the_later_limit() {
    let mut lobby = lobby();
    lobby.when(from(SCRIPT, 3)).then_refused(Refusal::SourceLimit { max_tickets: 2, retry_at: Some(at(0)) });
    lobby.done(from(HOME, 9));
    let mut open = lobby.at(at(0));
    open.timers();
    open.done(from(SCRIPT, 3));
    assert_eq!(open.ticket(visitor(3)).1, Some(4));
    open.when(from(SCRIPT, 4)).then_refused(Refusal::SourceLimit { max_tickets: 3, retry_at: None });
}

#[test]
fn only_live_tickets_without_a_claim_count() {
    let mut lobby = lobby();
    lobby.done(signed_in(SCRIPT, 3));
    lobby.done(Command::Leave { ticket: visitor(1) });
    lobby.done(from(SCRIPT, 4));
    assert!(matches!(lobby.when(from(SCRIPT, 5)).decided, Err(Refusal::SourceLimit { .. })));
}

#[test]
fn one_claim_is_one_place_although_anyone_may_join() {
    let mut lobby = lobby();
    lobby.done(signed_in(SCRIPT, 3));
    let again = lobby.done(join(visitor(4), SCRIPT, Some(Hash([3; 32]))));
    assert!(matches!(again, Event::TicketMoved(_)), "{again:?}");
}

#[test]
fn a_source_is_recorded_only_where_the_policy_limits_sources() {
    lobby().when(Command::Join { ticket: CAT }).then_refused(Refusal::KeyNeeded);
    let plain = given(open()).when(from(SCRIPT, 1)).event();
    assert_eq!(plain, joined(visitor(1), 1));
    assert_eq!(plain.format(), 1);
}

#[test]
fn an_exempt_source_has_no_limit_and_a_blocked_one_joins_only_with_a_claim() {
    let (mut lobby, rule) = (lobby(), |rule| Command::RuleSource { source: SCRIPT, rule });
    lobby.done(rule(SourceRule::Exempt));
    lobby.when(rule(SourceRule::Exempt)).then_already();
    lobby.done(from(SCRIPT, 3));
    lobby.done(rule(SourceRule::Blocked));
    lobby.done(remove_script(false));
    lobby.when(from(SCRIPT, 4)).then_refused(Refusal::SourceBlocked);
    lobby.done(signed_in(SCRIPT, 4));
    lobby
        .when(Command::RuleSource { source: HOME, rule: SourceRule::Exempt })
        .then_refused(Refusal::UnknownSource);
}

#[test]
fn removing_a_source_takes_it_out_of_the_draw_and_spares_people_with_claims() {
    let mut lobby = lobby();
    lobby.done(signed_in(SCRIPT, 3));
    lobby.done(from(HOME, 4));
    lobby.done(remove_script(false));
    lobby.when(remove_script(false)).then_already();
    assert_eq!(lobby.ticket(visitor(1)), (TicketState::Spent, None));
    assert_eq!(lobby.opening.to_be_drawn(), 2);
    lobby.done(change_policy(json!({"rejoin": true})));
    lobby.done(remove_script(true));
    let again = join(visitor(5), HOME, Some(Hash([3; 32])));
    lobby.when(again).then_refused(Refusal::AlreadyServed { state: TicketState::Spent });
}

#[test]
fn a_removal_releases_the_holds_and_renumbers_nobody() {
    let mut line = given(ann_inside()).and(held(at(2), 1, ANN, &["A1"]));
    let reason = "script".to_owned();
    let visit = EndedVisit { ticket: ANN, state: TicketState::Spent, released: vec![of_hold(1, &["A1"])] };
    let removed = line.done(Command::Remove { ticket: ANN, reason: reason.clone() });
    assert_eq!(removed, TicketsRemoved { at: at(2), visits: vec![visit], source: None, reason }.into());
    assert_eq!(line.timers(), [admitted(at(2), &[(BEN, 2), (CAT, 3)])]);
    line.done(Command::Enter { ticket: BEN });
    line.done(hold(2, BEN, &["A1"]));
}

#[test]
fn the_report_lists_the_largest_sources_and_those_with_a_rule() {
    let mut lobby = lobby();
    for number in 10..40 {
        lobby.done(from(Source([number; 8]), number.into()));
    }
    lobby.done(signed_in(Source([39; 8]), 1 + 40));
    lobby.done(signed_in(Source([39; 8]), 2 + 40));
    lobby.done(Command::RuleSource { source: Source([38; 8]), rule: SourceRule::Blocked });
    let report = json!(lobby.resource(&Command::AskSources));
    let sources = report["sources"].as_array().unwrap();
    assert_eq!((&report["tickets"], sources.len()), (&json!(34), 21));
    let largest = json!({
        "source": "2727272727272727", "tickets": 1, "signed_in": 2, "removed": 0, "rule": "limited", "held_seats": 0
    });
    assert_eq!(
        (&sources[0], &sources[1]["tickets"], &sources[20]["rule"]),
        (&largest, &json!(2), &json!("blocked"))
    );
}

#[test]
fn a_ticket_that_has_ended_by_itself_cannot_be_removed() {
    let remove = |ticket| Command::Remove { ticket, reason: "script".to_owned() };
    let mut line = given(four_in_line()).and(left(at(1), ANN));
    line.when(remove(ANN)).then_refused(Refusal::Gone { state: TicketState::Left });
    line.done(remove(BEN));
    line.when(remove(BEN)).then_repeated();
}
