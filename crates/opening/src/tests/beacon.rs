//! Draws that use a public randomness beacon.

use usher_events::draw::{drawn_order, merkle_root};
use usher_events::event::*;
use usher_events::ids::Hash;
use usher_events::states::OpeningState;

use super::fixtures::*;
use super::{Refusal, Scenario, at, given};
use crate::{Command, Opening, Schedule};

const LOBBY_TICKETS: [usher_events::ids::Ticket; 4] = [DAN, BEN, ANN, CAT];

/// An opening whose lobby is closed, and whose beacon round is published a minute after it opens.
fn awaiting_beacon() -> Scenario {
    let requested = Schedule { beacon: Some(beacon_at(60)), ..schedule() };
    let lobby = LOBBY_TICKETS
        .iter()
        .fold(given([scheduled_event_from(requested)]), |given, who| given.and(joined_lobby_event(*who)));
    lobby.and(lobby_closed_event(&LOBBY_TICKETS))
}

fn beacon_value(round: u64) -> BeaconValue {
    let (source, randomness) = ("drand-quicknet".to_owned(), Hash([6; 32]));
    BeaconValue { source, round, randomness, signature: "ab".repeat(48) }
}

fn announced_round() -> BeaconValue {
    beacon_value(beacon_at(60).round)
}

/// Builds a `BringBeacon` command with its precomputed draw, as the writer does.
fn bring_beacon_command(opening: &Opening, beacon: BeaconValue) -> Command {
    let command = Command::BringBeacon { beacon, drawn: None };
    match opening.hashes_for(&command) {
        Some(job) => job.run(Some(DRAW_SEED)),
        None => command,
    }
}

fn beacon_draw_event() -> Event {
    let root = lobby_merkle_root(&LOBBY_TICKETS);
    let order = drawn_order(&DRAW_SEED, &root, Some(&announced_round().randomness), &LOBBY_TICKETS);
    let order_root = merkle_root(&order);
    DrawHeld { at: at(60), seed: DRAW_SEED, beacon: Some(announced_round()), order_root }.into()
}

#[test]
fn the_announced_beacon_round_triggers_the_draw() {
    let waiting = awaiting_beacon().at(at(60));
    let command = bring_beacon_command(&waiting.opening, announced_round());
    waiting.when(command).then(beacon_draw_event());
}

#[test]
fn the_drawn_order_depends_on_the_beacon_round() {
    let mut with = awaiting_beacon();
    with.execute(bring_beacon_command(&with.opening, announced_round()));
    let order = drawn_order(
        &DRAW_SEED,
        &lobby_merkle_root(&LOBBY_TICKETS),
        Some(&announced_round().randomness),
        &LOBBY_TICKETS,
    );
    assert_ne!(order, expected_order(&LOBBY_TICKETS));
    for (number, ticket) in (1..).zip(order) {
        assert_eq!(with.state_and_number(ticket), (TicketState::Waiting, Some(number)));
    }
}

#[test]
fn any_beacon_round_but_the_announced_one_is_refused() {
    let waiting = awaiting_beacon().at(at(60));
    let named = beacon_at(60).round;
    for round in [named - 1, named + 1, 1, u64::MAX] {
        waiting.when(bring_beacon_command(&waiting.opening, beacon_value(round))).then_invalid("round");
    }
    let elsewhere = BeaconValue { source: "drand-default".to_owned(), ..announced_round() };
    waiting.when(bring_beacon_command(&waiting.opening, elsewhere)).then_invalid("round");
}

#[test]
fn a_beacon_round_is_refused_during_the_lobby_and_after_the_close() {
    let requested = Schedule { beacon: Some(beacon_at(60)), ..schedule() };
    let lobby = given([scheduled_event_from(requested), joined_lobby_event(ANN)]).at(at(-1));
    let refused = Refusal::WrongState { state: OpeningState::Scheduled };
    lobby.when(bring_beacon_command(&lobby.opening, announced_round())).then_refused(refused);
    let over = awaiting_beacon().and(closed_event(at(70)));
    let refused = Refusal::WrongState { state: OpeningState::Closed };
    over.when(bring_beacon_command(&over.opening, announced_round())).then_refused(refused);
}

#[test]
fn a_beacon_round_is_refused_if_the_opening_has_no_beacon() {
    let drawing = given([scheduled_event(), joined_lobby_event(ANN), lobby_closed_event(&[ANN])]);
    drawing.when(bring_beacon_command(&drawing.opening, announced_round())).then_refused(Refusal::NoBeacon);
}

#[test]
fn resending_the_beacon_round_changes_nothing_even_after_the_close() {
    let drawn = awaiting_beacon().and(beacon_draw_event());
    drawn.when(bring_beacon_command(&drawn.opening, announced_round())).then_repeated();
    drawn.when(bring_beacon_command(&drawn.opening, beacon_value(7))).then_invalid("round");
    let over = drawn.and(closed_event(at(90)));
    over.when(bring_beacon_command(&over.opening, announced_round())).then_repeated();
}

#[test]
fn an_opening_with_a_beacon_is_never_drawn_without_it() {
    let waiting = awaiting_beacon().at(at(3_600));
    assert!(waiting.opening.due(waiting.now).is_none());
    assert_eq!(waiting.opening.awaited_beacon(), Some(&beacon_at(60)));
    // The draw is refused both without the beacon round and without the precomputed order.
    let without = given([scheduled_event(), lobby_closed_event(&[])]);
    let Some(crate::DueTimer::Hash(job)) = without.opening.due(at(0)) else {
        panic!("a draw without a beacon must be due")
    };
    waiting.when(job.run(Some(DRAW_SEED))).then_refused(Refusal::NotDue);
    waiting
        .when(Command::BringBeacon { beacon: announced_round(), drawn: None })
        .then_refused(Refusal::NotDue);
}

#[test]
fn a_seed_that_does_not_match_the_commitment_is_refused() {
    let waiting = awaiting_beacon().at(at(60));
    let command = Command::BringBeacon { beacon: announced_round(), drawn: None };
    let job = waiting.opening.hashes_for(&command).expect("the announced round must start a hash job");
    waiting.when(job.run(Some(Hash([8; 32])))).then_refused(Refusal::WrongSeed);
}

#[test]
fn a_join_while_awaiting_the_beacon_is_numbered_behind_the_lobby() {
    let mut waiting = awaiting_beacon().at(at(10));
    let late = visitor_ticket(5);
    waiting.execute(Command::join(late));
    assert_eq!(waiting.state_and_number(late), (TicketState::Waiting, Some(5)));
    waiting.execute(bring_beacon_command(&waiting.opening, announced_round()));
    assert_eq!(waiting.state_and_number(late), (TicketState::Waiting, Some(5)));
}

#[test]
fn an_opening_closes_on_time_if_its_beacon_round_never_arrives() {
    let mut waiting = awaiting_beacon().at(at(36_000));
    assert_eq!(waiting.run_due_timers(), [closed_event(at(36_000))]);
    assert_eq!(waiting.opening.awaited_beacon(), None);
}

#[test]
fn the_command_digest_excludes_the_precomputed_draw() {
    let waiting = awaiting_beacon();
    let (bare, hashed) = (
        Command::BringBeacon { beacon: announced_round(), drawn: None },
        bring_beacon_command(&waiting.opening, announced_round()),
    );
    assert_ne!(bare, hashed);
    let opening = super::opening_id();
    assert_eq!(bare.digest(&opening), hashed.digest(&opening));
}
