//! Tests of closing the lobby and of the draw.

use usher_events::draw::{commitment, merkle_root};
use usher_events::event::*;
use usher_events::ids::Hash;

use super::fixtures::*;
use super::{DueTimer, Refusal, Scenario, at, given, schedule_id};
use crate::{Command, HashJob};

const LOBBY_TICKETS: [usher_events::ids::Ticket; 4] = [DAN, BEN, ANN, CAT];

fn events_with_four_in_lobby() -> Vec<Event> {
    let mut events = vec![scheduled_event()];
    events.extend(LOBBY_TICKETS.map(joined_lobby_event));
    events
}

fn events_until_lobby_closed() -> Vec<Event> {
    let mut events = events_with_four_in_lobby();
    events.push(lobby_closed_event(&LOBBY_TICKETS));
    events
}

fn due_hash_job(given: &Scenario) -> HashJob {
    match given.opening.due(given.now) {
        Some(DueTimer::Hash(job)) => job,
        other => panic!("expected a due hash job, got {other:?}"),
    }
}

#[test]
fn the_lobby_closes_when_the_opening_opens_and_not_before() {
    let lobby = given(events_with_four_in_lobby());
    assert_eq!(lobby.opening.next_due(lobby.now), Some(at(0)));
    let early = given(events_with_four_in_lobby()).at(just_before(at(0)));
    assert!(early.opening.due(early.now).is_none());
    let command = Command::CloseLobby { cohort_root: lobby_merkle_root(&LOBBY_TICKETS), count: 4 };
    early.when(command).then_refused(Refusal::NotDue);
}

#[test]
fn the_lobbys_merkle_root_is_sorted_and_omits_visitors_who_left() {
    let lobby = given(events_with_four_in_lobby()).and(left_event(at(-10), BEN)).at(at(0));
    let job = due_hash_job(&lobby);
    assert_eq!((job.len(), job.needs_seed()), (3, None));
    let event = LobbyClosed { at: at(0), cohort_root: merkle_root(&[ANN, CAT, DAN]), count: 3 };
    lobby.when(job.run(None)).then(event);
}

#[test]
fn closing_the_lobby_with_a_stale_merkle_root_is_refused() {
    let lobby = given(events_with_four_in_lobby()).at(at(0));
    let stale = due_hash_job(&lobby).run(None);
    lobby.and(left_event(at(0), ANN)).when(stale).then_refused(Refusal::NotDue);
}

#[test]
fn closing_the_lobby_a_second_time_is_refused() {
    let command = Command::CloseLobby { cohort_root: lobby_merkle_root(&LOBBY_TICKETS), count: 4 };
    given(events_until_lobby_closed()).when(command).then_refused(Refusal::NotDue);
}

#[test]
fn the_draw_numbers_the_lobby_in_the_order_of_seeded_hashes() {
    let mut drawing = given(events_until_lobby_closed());
    let job = due_hash_job(&drawing);
    let needed = job.needs_seed().expect("the draw's hash job must need a seed");
    assert_eq!(needed.draw_key_id, "key-1");
    assert_eq!(needed.scheduled_by, schedule_id(&super::opening_id()));
    drawing.execute(job.run(Some(DRAW_SEED)));
    for (number, ticket) in (1..).zip(expected_order(&LOBBY_TICKETS)) {
        assert_eq!(drawing.state_and_number(ticket), (TicketState::Waiting, Some(number)));
    }
}

#[test]
fn precomputed_and_replayed_draws_give_the_same_numbers() {
    let mut with = given(events_until_lobby_closed());
    let command = due_hash_job(&with).run(Some(DRAW_SEED));
    with.execute(command);
    let without = given(events_until_lobby_closed()).and(draw_event(&LOBBY_TICKETS));
    for ticket in LOBBY_TICKETS {
        assert_eq!(with.state_and_number(ticket), without.state_and_number(ticket));
    }
}

#[test]
fn a_seed_that_does_not_match_the_commitment_is_refused() {
    let drawing = given(events_until_lobby_closed());
    let forged = due_hash_job(&drawing).run(Some(Hash([8; 32])));
    drawing.when(forged).then_refused(Refusal::WrongSeed);
}

#[test]
fn a_draw_is_held_once_and_never_before_the_lobby_is_closed() {
    let command = due_hash_job(&given(events_until_lobby_closed())).run(Some(DRAW_SEED));
    given(events_with_four_in_lobby()).at(at(0)).when(command.clone()).then_refused(Refusal::NotDue);
    given(events_until_lobby_closed())
        .and(draw_event(&LOBBY_TICKETS))
        .when(command)
        .then_refused(Refusal::NotDue);
}

#[test]
fn a_visitor_who_leaves_just_before_the_draw_is_numbered_but_does_not_queue() {
    let drawn =
        given(events_until_lobby_closed()).and(left_event(at(0), ANN)).and(draw_event(&LOBBY_TICKETS));
    let (state, number) = drawn.state_and_number(ANN);
    assert_eq!((state, number.is_some()), (TicketState::Left, true));
    assert_eq!(drawn.opening.queue().present(), 3);
}

#[test]
fn an_away_visitor_gets_a_number_in_the_draw_and_stays_away() {
    let lobby = given(events_with_four_in_lobby()).and(went_away_event(at(-5), &[ANN]));
    let drawn = lobby.and(lobby_closed_event(&LOBBY_TICKETS)).and(draw_event(&LOBBY_TICKETS));
    let (state, number) = drawn.state_and_number(ANN);
    assert_eq!((state, number.is_some()), (TicketState::Away, true));
    assert_eq!(drawn.opening.queue().present(), 3);
}

#[test]
fn a_visitor_who_joins_during_the_draw_queues_behind_the_lobby() {
    let mut opened = given(events_until_lobby_closed())
        .and(joined_event(visitor_ticket(5), 5))
        .and(draw_event(&LOBBY_TICKETS));
    opened.run_due_timers();
    let first = expected_order(&LOBBY_TICKETS);
    assert_eq!(opened.state_and_number(first[0]).0, TicketState::Admitted);
    assert_eq!(opened.state_and_number(first[1]).0, TicketState::Admitted);
    assert_eq!(opened.state_and_number(visitor_ticket(5)), (TicketState::Waiting, Some(5)));
}

#[test]
fn chained_transfers_before_the_draw_inherit_the_original_tickets_number() {
    let (from, to, subject) = (ANN, visitor_ticket(9), Hash([9; 32]));
    let moved = TicketMoved { at: at(0), from, to, number: None, state: TicketState::Lobby, subject };
    let again = TicketMoved { from: to, to: visitor_ticket(10), ..moved.clone() };
    let drawn = given(events_until_lobby_closed())
        .and(moved.into())
        .and(again.into())
        .and(draw_event(&LOBBY_TICKETS));
    let number =
        expected_order(&LOBBY_TICKETS).iter().position(|ticket| *ticket == ANN).map(|at| at as u32 + 1);
    assert_eq!(drawn.state_and_number(visitor_ticket(10)), (TicketState::Waiting, number));
    assert_eq!(drawn.state_and_number(ANN), (TicketState::Left, number));
    assert_eq!(drawn.opening.queue().present(), 4);
}

#[test]
fn the_queue_reports_tickets_transferred_before_the_draw_with_their_numbers() {
    let (from, to, subject) = (expected_order(&LOBBY_TICKETS)[2], visitor_ticket(9), Hash([9; 32]));
    let moved = TicketMoved { at: at(0), from, to, number: None, state: TicketState::Lobby, subject };
    let after = given(events_until_lobby_closed()).and(moved.into()).and(draw_event(&LOBBY_TICKETS));
    let queue = after.opening.queue();
    assert_eq!(queue.transferred_before_draw().collect::<Vec<_>>(), [to]);
    let now = queue.ticket_status(&to).unwrap();
    assert_eq!((now.number, now.state), (3, TicketState::Waiting));
}

#[test]
fn a_ticket_transferred_after_the_draw_is_admitted_by_the_original_number() {
    let (from, to, subject) = (expected_order(&LOBBY_TICKETS)[0], visitor_ticket(9), Hash([9; 32]));
    let moved = TicketMoved { at: at(0), from, to, number: Some(1), state: TicketState::Waiting, subject };
    let mut opened = given(events_until_lobby_closed()).and(draw_event(&LOBBY_TICKETS)).and(moved.into());
    opened.run_due_timers();
    assert_eq!(opened.state_and_number(to), (TicketState::Admitted, Some(1)));
    assert_eq!(opened.state_and_number(from), (TicketState::Left, Some(1)));
}

#[test]
fn a_transfer_in_the_lobby_puts_the_new_ticket_into_the_draw() {
    let (from, to, subject) = (ANN, visitor_ticket(9), Hash([9; 32]));
    let moved = TicketMoved { at: at(-5), from, to, number: None, state: TicketState::Lobby, subject };
    let lobby = given(events_with_four_in_lobby()).and(moved.into()).at(at(0));
    let event = lobby.when(due_hash_job(&lobby).run(None)).then_accepted();
    assert_eq!(event, lobby_closed_event(&[visitor_ticket(9), BEN, CAT, DAN]));
}

#[test]
fn an_empty_lobby_is_drawn_too_and_the_opening_opens() {
    let mut empty = given([scheduled_event()]).at(at(0));
    let opened = OpeningOpened { at: at(0) };
    assert_eq!(empty.run_due_timers(), [lobby_closed_event(&[]), draw_event(&[]), opened.into()]);
}

#[test]
fn a_draw_is_pending_until_it_is_held_or_the_opening_closes() {
    let undrawn = given(events_until_lobby_closed())
        .opening
        .pending_draw()
        .expect("the draw must be pending once the lobby closes");
    assert_eq!(undrawn.seed_commitment, commitment(&DRAW_SEED));
    assert_eq!(
        given(events_until_lobby_closed()).and(draw_event(&LOBBY_TICKETS)).opening.pending_draw(),
        None
    );
    assert_eq!(given([scheduled_event(), closed_event(at(-5))]).opening.pending_draw(), None);
    assert_eq!(given([]).opening.pending_draw(), None);
}
