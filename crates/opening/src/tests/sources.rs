//! Tests of the limit on tickets per source, and of operators removing tickets.

use serde_json::json;
use usher_events::event::*;
use usher_events::ids::{Hash, Source, Ticket};
use usher_events::policy::Policy;

use super::fixtures::*;
use super::{Refusal, Scenario, at, given};
use crate::{Command, Joiner, Pseudonyms, Schedule};

const BOT_SOURCE: Source = Source([5; 8]);
const HOME_SOURCE: Source = Source([7; 8]);

fn join_command(ticket: Ticket, source: Source, subject: Option<Hash>) -> Command {
    let pseudonyms = Some(Pseudonyms { subject, source: Some(source) });
    Command::Join { ticket, joiner: Joiner { groups: subject.map(|_| Vec::new()), pseudonyms } }
}

fn join_from(source: Source, number: u32) -> Command {
    join_command(visitor_ticket(number), source, None)
}

fn join_with_claim(source: Source, number: u8) -> Command {
    join_command(visitor_ticket(number.into()), source, Some(Hash([number; 32])))
}

/// A lobby in which the bot's source has reached its limit of two tickets. The limit is three after the draw.
fn lobby_at_source_limit() -> Scenario {
    let policy = Policy { max_per_source: Some(2), max_per_source_after_draw: Some(3), ..policy() };
    let mut lobby = given([scheduled_event_from(Schedule { policy, ..schedule() })]).at(at(-5));
    lobby.execute(join_from(BOT_SOURCE, 1));
    lobby.execute(join_from(BOT_SOURCE, 2));
    lobby
}

fn remove_bot_tickets(signed_in: bool) -> Command {
    Command::RemoveSource { source: BOT_SOURCE, signed_in, reason: "script".to_owned() }
}

#[test]
fn a_source_at_its_lobby_limit_can_join_after_the_draw_up_to_a_higher_limit() {
    let mut lobby = lobby_at_source_limit();
    lobby
        .when(join_from(BOT_SOURCE, 3))
        .then_refused(Refusal::SourceLimit { max_tickets: 2, retry_at: Some(at(0)) });
    lobby.execute(join_from(HOME_SOURCE, 9));
    let mut open = lobby.at(at(0));
    open.run_due_timers();
    open.execute(join_from(BOT_SOURCE, 3));
    assert_eq!(open.state_and_number(visitor_ticket(3)).1, Some(4));
    open.when(join_from(BOT_SOURCE, 4)).then_refused(Refusal::SourceLimit { max_tickets: 3, retry_at: None });
}

#[test]
fn only_live_tickets_without_a_claim_count_towards_the_source_limit() {
    let mut lobby = lobby_at_source_limit();
    lobby.execute(join_with_claim(BOT_SOURCE, 3));
    lobby.execute(Command::Leave { ticket: visitor_ticket(1) });
    lobby.execute(join_from(BOT_SOURCE, 4));
    assert!(matches!(lobby.when(join_from(BOT_SOURCE, 5)).decision, Err(Refusal::SourceLimit { .. })));
}

#[test]
fn a_person_with_a_claim_gets_only_one_place_even_if_claims_are_optional() {
    let mut lobby = lobby_at_source_limit();
    lobby.execute(join_with_claim(BOT_SOURCE, 3));
    let again = lobby.execute(join_command(visitor_ticket(4), BOT_SOURCE, Some(Hash([3; 32]))));
    assert!(matches!(again, Event::TicketMoved(_)), "{again:?}");
}

#[test]
fn a_source_is_recorded_only_where_the_policy_limits_sources() {
    lobby_at_source_limit().when(Command::join(CAT)).then_refused(Refusal::KeyNeeded);
    let plain = given(open_events()).when(join_from(BOT_SOURCE, 1)).then_accepted();
    assert_eq!(plain, joined_event(visitor_ticket(1), 1));
    assert_eq!(plain.format(), 1);
}

#[test]
fn an_exempt_source_has_no_limit_and_a_blocked_one_joins_only_with_a_claim() {
    let (mut lobby, rule) =
        (lobby_at_source_limit(), |rule| Command::RuleSource { source: BOT_SOURCE, rule });
    lobby.execute(rule(SourceRule::Exempt));
    lobby.when(rule(SourceRule::Exempt)).then_already_applied();
    lobby.execute(join_from(BOT_SOURCE, 3));
    lobby.execute(rule(SourceRule::Blocked));
    lobby.execute(remove_bot_tickets(false));
    lobby.when(join_from(BOT_SOURCE, 4)).then_refused(Refusal::SourceBlocked);
    lobby.execute(join_with_claim(BOT_SOURCE, 4));
    lobby
        .when(Command::RuleSource { source: HOME_SOURCE, rule: SourceRule::Exempt })
        .then_refused(Refusal::UnknownSource);
}

#[test]
fn removing_a_source_takes_it_out_of_the_draw_and_spares_people_with_claims() {
    let mut lobby = lobby_at_source_limit();
    lobby.execute(join_with_claim(BOT_SOURCE, 3));
    lobby.execute(join_from(HOME_SOURCE, 4));
    lobby.execute(remove_bot_tickets(false));
    lobby.when(remove_bot_tickets(false)).then_already_applied();
    assert_eq!(lobby.state_and_number(visitor_ticket(1)), (TicketState::Spent, None));
    assert_eq!(lobby.opening.to_be_drawn(), 2);
    lobby.execute(change_policy(json!({"rejoin": true})));
    lobby.execute(remove_bot_tickets(true));
    let again = join_command(visitor_ticket(5), HOME_SOURCE, Some(Hash([3; 32])));
    lobby.when(again).then_refused(Refusal::AlreadyServed { state: TicketState::Spent });
}

#[test]
fn removing_a_ticket_releases_its_holds_and_renumbers_nobody() {
    let mut queue = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    let reason = "script".to_owned();
    let visit =
        EndedVisit { ticket: ANN, state: TicketState::Spent, released: vec![released_hold(1, &["A1"])] };
    let removed = queue.execute(Command::Remove { ticket: ANN, reason: reason.clone() });
    assert_eq!(removed, TicketsRemoved { at: at(2), visits: vec![visit], source: None, reason }.into());
    assert_eq!(queue.run_due_timers(), [admitted_event(at(2), &[(BEN, 2), (CAT, 3)])]);
    queue.execute(Command::Enter { ticket: BEN });
    queue.execute(hold(2, BEN, &["A1"]));
}

#[test]
fn the_source_report_lists_the_largest_sources_and_blocked_ones() {
    let mut lobby = lobby_at_source_limit();
    for number in 10..40 {
        lobby.execute(join_from(Source([number; 8]), number.into()));
    }
    lobby.execute(join_with_claim(Source([39; 8]), 1 + 40));
    lobby.execute(join_with_claim(Source([39; 8]), 2 + 40));
    lobby.execute(Command::RuleSource { source: Source([38; 8]), rule: SourceRule::Blocked });
    let report = json!(lobby.opening.source_report());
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
fn a_ticket_in_a_final_state_cannot_be_removed() {
    let remove = |ticket| Command::Remove { ticket, reason: "script".to_owned() };
    let mut queue = given(four_queued()).and(left_event(at(1), ANN));
    queue.when(remove(ANN)).then_refused(Refusal::Gone { state: TicketState::Left });
    queue.execute(remove(BEN));
    queue.when(remove(BEN)).then_repeated();
}

/// A paused sale in which the bot's source is at its limit of three tickets, which all go away at second 10. A present
/// visitor from another source has number 3.
fn sale_with_away_tickets() -> Scenario {
    let policy = Policy { max_per_source: Some(3), away_after_s: 60, ..policy() };
    let mut sale = given(open_events_with_policy(policy)).and(paused_event(at(0)));
    for (source, number) in [(BOT_SOURCE, 1), (BOT_SOURCE, 2), (HOME_SOURCE, 3), (BOT_SOURCE, 4)] {
        sale.execute(join_from(source, number));
    }
    sale.and(went_away_event(at(10), &[1, 2, 4].map(visitor_ticket)))
}

const END_ABANDONED: Command = Command::EndAbandoned { source: BOT_SOURCE };

#[test]
fn an_abandoned_ticket_makes_room_for_one_join_and_cannot_return() {
    let sale = sale_with_away_tickets().at(at(69));
    sale.when(END_ABANDONED).then_refused(Refusal::NotDue);
    let mut sale = sale.at(at(70));
    let tickets = vec![visitor_ticket(1)];
    sale.when(END_ABANDONED).then(TicketsAbandoned { at: at(70), source: BOT_SOURCE, tickets });
    sale.execute(END_ABANDONED);
    sale.when(END_ABANDONED).then_refused(Refusal::NotDue);
    sale.execute(join_from(BOT_SOURCE, 5));
    sale.when(Command::Return { indexes: vec![0] }).then_refused(Refusal::NotDue);
    sale.when(join_from(BOT_SOURCE, 6)).then_refused(Refusal::SourceLimit { max_tickets: 3, retry_at: None });
}

#[test]
fn an_away_ticket_is_not_abandoned_before_the_queue_reaches_it() {
    let back = returned_event(at(20), &[1, 2].map(visitor_ticket));
    sale_with_away_tickets().and(back).at(at(900)).when(END_ABANDONED).then_refused(Refusal::NotDue);
}
