//! Tests of joining and leaving the queue.

use usher_events::event::*;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;

use super::fixtures::*;
use super::{CommandResult, Refusal, at, given};
use crate::{Command, Schedule};

fn join_command(ticket: usher_events::ids::Ticket) -> Command {
    Command::join(ticket)
}

#[test]
fn a_join_before_the_opening_enters_the_lobby_without_a_number() {
    let lobby = given([scheduled_event(), joined_lobby_event(ANN)]).at(at(-30));
    lobby.when(join_command(BEN)).then(VisitorJoined {
        at: at(-30),
        ticket: BEN,
        number: None,
        subject: None,
        source: None,
    });
    assert_eq!(lobby.state_and_number(ANN), (TicketState::Lobby, None));
}

#[test]
fn a_join_after_the_lobby_closed_is_numbered_behind_the_lobby() {
    let drawing = given([
        scheduled_event(),
        joined_lobby_event(ANN),
        joined_lobby_event(BEN),
        lobby_closed_event(&[ANN, BEN]),
    ]);
    let third = VisitorJoined { at: at(0), ticket: CAT, number: Some(3), subject: None, source: None };
    drawing.when(join_command(CAT)).then(third.clone());
    let drawing = drawing.and(third.into());
    drawing.when(join_command(DAN)).then(VisitorJoined {
        at: at(0),
        ticket: DAN,
        number: Some(4),
        subject: None,
        source: None,
    });
}

#[test]
fn a_join_to_an_open_or_paused_opening_gets_the_next_number() {
    let fifth = |now| VisitorJoined {
        at: now,
        ticket: visitor_ticket(5),
        number: Some(5),
        subject: None,
        source: None,
    };
    given(four_queued()).at(at(1)).when(join_command(visitor_ticket(5))).then(fifth(at(1)));
    given(four_queued()).and(paused_event(at(2))).when(join_command(visitor_ticket(5))).then(fifth(at(2)));
}

#[test]
fn numbers_of_visitors_who_left_are_not_reused() {
    let queue = given(four_queued()).and(left_event(at(1), DAN));
    queue.when(join_command(visitor_ticket(5))).then(VisitorJoined {
        at: at(1),
        ticket: visitor_ticket(5),
        number: Some(5),
        subject: None,
        source: None,
    });
}

#[test]
fn joining_again_changes_nothing_and_returns_the_tickets_state() {
    let inside = given(ann_inside());
    inside.when(join_command(ANN)).then_repeated();
    let ticket =
        CommandResult::Ticket { ticket: ANN, state: TicketState::Inside, number: Some(1), waits_for: None };
    assert_eq!(inside.command_result(&join_command(ANN)), ticket);
}

#[test]
fn a_visitor_who_left_cannot_rejoin_with_the_same_ticket() {
    let queue = given(four_queued()).and(left_event(at(1), ANN));
    queue.when(join_command(ANN)).then_repeated();
    assert_eq!(queue.state_and_number(ANN), (TicketState::Left, Some(1)));
}

#[test]
fn nobody_joins_an_opening_that_drains_or_is_closed() {
    let refusal = |state| Refusal::WrongState { state };
    given(open_events())
        .and(drained_event(at(1)))
        .when(join_command(ANN))
        .then_refused(refusal(OpeningState::Draining));
    given(open_events())
        .and(closed_event(at(1)))
        .when(join_command(ANN))
        .then_refused(refusal(OpeningState::Closed));
}

#[test]
fn the_lifetime_ticket_limit_rises_only_if_max_tickets_exceeds_its_default() {
    let ever = |max_tickets| Policy { max_tickets, ..policy() }.max_tickets_ever();
    assert_eq!(
        [2, 2_000_000, 3_000_000, 15_000_000].map(ever),
        [4_000_000, 4_000_000, 6_000_000, 16_000_000]
    );
}

#[test]
fn joins_are_refused_while_the_live_ticket_limit_is_reached() {
    let small = Schedule { policy: Policy { max_tickets: 2, ..policy() }, ..schedule() };
    let lobby =
        given([scheduled_event_from(small.clone()), joined_lobby_event(ANN), joined_lobby_event(BEN)]);
    lobby.when(join_command(CAT)).then_refused(Refusal::Full { max_tickets: 2 });
    lobby.when(join_command(ANN)).then_repeated();
    let away = given([
        scheduled_event_from(small.clone()),
        joined_lobby_event(ANN),
        joined_lobby_event(BEN),
        went_away_event(at(-50), &[ANN]),
    ]);
    away.when(join_command(CAT)).then_refused(Refusal::Full { max_tickets: 2 });
    // Tickets that left do not count, so repeatedly joining and leaving cannot fill the opening.
    let one_left = given([
        scheduled_event_from(small),
        joined_lobby_event(ANN),
        joined_lobby_event(BEN),
        left_event(at(-50), BEN),
    ]);
    one_left.when(join_command(CAT)).then_accepted();
}

#[test]
fn a_visitor_can_leave_the_lobby_or_the_queue() {
    let lobby = given([scheduled_event(), joined_lobby_event(ANN)]);
    lobby.when(Command::Leave { ticket: ANN }).then(left_event(at(-60), ANN));
    let queue = given(four_queued());
    queue.when(Command::Leave { ticket: BEN }).then(left_event(at(0), BEN));
}

#[test]
fn leaving_the_queue_is_idempotent() {
    given(four_queued()).and(left_event(at(1), ANN)).when(Command::Leave { ticket: ANN }).then_repeated();
}

#[test]
fn an_unknown_ticket_can_neither_leave_nor_enter_nor_hold() {
    let queue = given(four_queued());
    let ticket = visitor_ticket(99);
    for command in [
        Command::Leave { ticket },
        Command::Enter { ticket },
        Command::LeaveWindow { ticket },
        hold(1, ticket, &["A1"]),
    ] {
        queue.when(command).then_refused(Refusal::UnknownTicket);
    }
}

#[test]
fn a_transferred_ticket_keeps_its_number_state_and_deadline() {
    let moved = |number, state| {
        let subject = usher_events::ids::Hash([9; 32]);
        TicketMoved { at: at(2), from: ANN, to: visitor_ticket(9), number, state, subject }
    };
    let waiting = given(four_queued()).and(moved(Some(1), TicketState::Waiting).into());
    assert_eq!(waiting.state_and_number(ANN), (TicketState::Left, Some(1)));
    assert_eq!(waiting.state_and_number(visitor_ticket(9)), (TicketState::Waiting, Some(1)));
    assert_eq!(waiting.opening.queue().present(), 4);

    let admitted = given(four_queued()).and(admitted_event(at(1), &[(ANN, 1)]));
    let mut admitted = admitted.and(moved(Some(1), TicketState::Admitted).into()).at(at(121));
    let missed = AdmissionsExpired { at: at(121), away: vec![visitor_ticket(9)], spent: vec![] };
    assert!(
        admitted.run_due_timers().contains(&missed.into()),
        "a transferred ticket must keep its entry deadline"
    );
}
