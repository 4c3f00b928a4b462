//! Tests of joining and leaving the queue.

use usher_events::event::*;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;

use super::fixtures::*;
use super::{CommandResult, Refusal, at, given};
use crate::{Command, Schedule};

fn join(ticket: usher_events::ids::Ticket) -> Command {
    Command::Join { ticket }
}

#[test]
fn a_join_before_the_opening_enters_the_lobby_without_a_number() {
    let lobby = given([scheduled(), in_lobby(ANN)]).at(at(-30));
    lobby.when(join(BEN)).then(VisitorJoined {
        at: at(-30),
        ticket: BEN,
        number: None,
        subject: None,
        source: None,
    });
    assert_eq!(lobby.ticket(ANN), (TicketState::Lobby, None));
}

#[test]
fn a_join_after_the_lobby_closed_is_numbered_behind_the_lobby() {
    let drawing = given([scheduled(), in_lobby(ANN), in_lobby(BEN), lobby_closed(&[ANN, BEN])]);
    let third = VisitorJoined { at: at(0), ticket: CAT, number: Some(3), subject: None, source: None };
    drawing.when(join(CAT)).then(third.clone());
    let drawing = drawing.and(third.into());
    drawing.when(join(DAN)).then(VisitorJoined {
        at: at(0),
        ticket: DAN,
        number: Some(4),
        subject: None,
        source: None,
    });
}

#[test]
fn a_join_to_an_open_or_paused_opening_gets_the_next_number() {
    let fifth =
        |now| VisitorJoined { at: now, ticket: visitor(5), number: Some(5), subject: None, source: None };
    given(four_queued()).at(at(1)).when(join(visitor(5))).then(fifth(at(1)));
    given(four_queued()).and(paused(at(2))).when(join(visitor(5))).then(fifth(at(2)));
}

#[test]
fn numbers_of_visitors_who_left_are_not_reused() {
    let queue = given(four_queued()).and(left(at(1), DAN));
    queue.when(join(visitor(5))).then(VisitorJoined {
        at: at(1),
        ticket: visitor(5),
        number: Some(5),
        subject: None,
        source: None,
    });
}

#[test]
fn joining_again_changes_nothing_and_returns_the_tickets_state() {
    let inside = given(ann_inside());
    inside.when(join(ANN)).then_repeated();
    let ticket = CommandResult::Ticket { ticket: ANN, state: TicketState::Inside, number: Some(1) };
    assert_eq!(inside.resource(&join(ANN)), ticket);
}

#[test]
fn a_visitor_who_left_cannot_rejoin_with_the_same_ticket() {
    let queue = given(four_queued()).and(left(at(1), ANN));
    queue.when(join(ANN)).then_repeated();
    assert_eq!(queue.ticket(ANN), (TicketState::Left, Some(1)));
}

#[test]
fn nobody_joins_an_opening_that_drains_or_is_closed() {
    let refusal = |state| Refusal::WrongState { state };
    given(open()).and(drained(at(1))).when(join(ANN)).then_refused(refusal(OpeningState::Draining));
    given(open()).and(closed(at(1))).when(join(ANN)).then_refused(refusal(OpeningState::Closed));
}

#[test]
fn joins_are_refused_while_max_tickets_are_live() {
    let small = Schedule { policy: Policy { max_tickets: 2, ..policy() }, ..schedule() };
    let lobby = given([scheduled_as(small.clone()), in_lobby(ANN), in_lobby(BEN)]);
    lobby.when(join(CAT)).then_refused(Refusal::Full { max_tickets: 2 });
    lobby.when(join(ANN)).then_repeated();
    let away = given([scheduled_as(small.clone()), in_lobby(ANN), in_lobby(BEN), went_away(at(-50), &[ANN])]);
    away.when(join(CAT)).then_refused(Refusal::Full { max_tickets: 2 });
    // Tickets that left do not count, so repeatedly joining and leaving cannot fill the opening.
    let one_left = given([scheduled_as(small), in_lobby(ANN), in_lobby(BEN), left(at(-50), BEN)]);
    one_left.when(join(CAT)).event();
}

#[test]
fn a_visitor_can_leave_the_lobby_or_the_queue() {
    let lobby = given([scheduled(), in_lobby(ANN)]);
    lobby.when(Command::Leave { ticket: ANN }).then(left(at(-60), ANN));
    let queue = given(four_queued());
    queue.when(Command::Leave { ticket: BEN }).then(left(at(0), BEN));
}

#[test]
fn leaving_the_queue_is_idempotent() {
    given(four_queued()).and(left(at(1), ANN)).when(Command::Leave { ticket: ANN }).then_repeated();
}

#[test]
fn an_unknown_ticket_can_neither_leave_nor_enter_nor_hold() {
    let queue = given(four_queued());
    let ticket = visitor(99);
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
        TicketMoved { at: at(2), from: ANN, to: visitor(9), number, state, subject }
    };
    let waiting = given(four_queued()).and(moved(Some(1), TicketState::Waiting).into());
    assert_eq!(waiting.ticket(ANN), (TicketState::Left, Some(1)));
    assert_eq!(waiting.ticket(visitor(9)), (TicketState::Waiting, Some(1)));
    assert_eq!(waiting.opening.queue().present(), 4);

    let admitted = given(four_queued()).and(admitted(at(1), &[(ANN, 1)]));
    let mut admitted = admitted.and(moved(Some(1), TicketState::Admitted).into()).at(at(121));
    let missed = AdmissionsExpired { at: at(121), away: vec![visitor(9)], spent: vec![] };
    assert!(admitted.run_due_timers().contains(&missed.into()), "the deadline to enter goes along");
}
