//! Joining with an entry claim, which gives each person one place.

use usher_events::event::*;
use usher_events::ids::{Hash, Ticket};
use usher_events::policy::{Join, Policy};
use usher_events::states::OpeningState;

use super::fixtures::*;
use super::{Refusal, Scenario, at, given};
use crate::{Command, Joiner, Pseudonyms, Schedule};

const KIM_SUBJECT: Hash = Hash([0x6b; 32]);
const LEE_SUBJECT: Hash = Hash([0x1e; 32]);

fn claim_policy() -> Policy {
    Policy { join: Join::Claim, ..policy() }
}

fn join_as(ticket: Ticket, subject: Hash) -> Command {
    Command::Join { ticket, joiner: Joiner::person(subject) }
}

fn joined_with_claim_event(ticket: Ticket, number: Option<u32>, subject: Hash) -> Event {
    VisitorJoined { at: at(0), ticket, number, subject: Some(subject), source: None }.into()
}

fn ticket_moved_event(from: Ticket, to: Ticket, number: Option<u32>, state: TicketState) -> TicketMoved {
    TicketMoved { at: at(1), from, to, number, state, subject: KIM_SUBJECT }
}

/// An open opening that requires claims. Kim is number 1 with Ann's ticket, and Lee is number 2 with Ben's.
fn two_queued_with_claims() -> Scenario {
    let mut events = open_events_with_policy(claim_policy());
    events.extend([
        joined_with_claim_event(ANN, Some(1), KIM_SUBJECT),
        joined_with_claim_event(BEN, Some(2), LEE_SUBJECT),
    ]);
    given(events).at(at(1))
}

fn lobby_with_claims() -> Scenario {
    let opening = Schedule { policy: claim_policy(), ..schedule() };
    given([
        scheduled_event_from(opening),
        joined_with_claim_event(ANN, None, KIM_SUBJECT),
        joined_with_claim_event(BEN, None, LEE_SUBJECT),
    ])
    .at(at(-5))
}

#[test]
fn joining_without_a_required_claim_is_refused() {
    two_queued_with_claims().when(Command::join(CAT)).then_refused(Refusal::ClaimNeeded);
    let third =
        VisitorJoined { at: at(1), ticket: CAT, number: Some(3), subject: Some(Hash([3; 32])), source: None };
    two_queued_with_claims().when(join_as(CAT, Hash([3; 32]))).then(third);
}

#[test]
fn retrying_a_join_needs_no_claim() {
    two_queued_with_claims().when(Command::join(ANN)).then_repeated();
}

fn from_snapshot(scenario: Scenario) -> Scenario {
    let snapshot = serde_json::to_string(&scenario.opening).unwrap();
    Scenario { opening: serde_json::from_str(&snapshot).unwrap(), ..scenario }
}

#[test]
fn a_repeated_join_with_somebody_elses_claim_is_refused_for_every_ticket_that_the_person_had() {
    let moved_twice = || {
        two_queued_with_claims()
            .and(ticket_moved_event(ANN, CAT, Some(1), TicketState::Waiting).into())
            .and(ticket_moved_event(CAT, DAN, Some(1), TicketState::Waiting).into())
    };
    for queue in [moved_twice(), from_snapshot(moved_twice()), moved_twice().and(closed_event(at(1)))] {
        for ticket in [ANN, CAT, DAN] {
            queue.when(join_as(ticket, KIM_SUBJECT)).then_repeated();
            queue.when(join_as(ticket, LEE_SUBJECT)).then_refused(Refusal::IdInUse);
        }
        queue.when(join_as(BEN, Hash([3; 32]))).then_refused(Refusal::IdInUse);
    }
}

#[test]
fn a_ticket_without_a_pseudonym_repeats_with_any_claim_but_belongs_to_nobody() {
    let queue = two_queued_with_claims().and(joined_event(CAT, 3));
    queue.when(join_as(CAT, KIM_SUBJECT)).then_repeated();
    let is_kims = |ticket| queue.opening.is_ticket_of(&ticket, &KIM_SUBJECT);
    assert_eq!([ANN, BEN, CAT].map(is_kims), [Some(true), Some(false), None]);
}

#[test]
fn a_repeated_join_with_a_claim_is_refused_while_the_subject_key_is_unavailable() {
    let join =
        |pseudonyms| Command::Join { ticket: ANN, joiner: Joiner { groups: Some(vec![]), pseudonyms } };
    two_queued_with_claims().when(join(None)).then_refused(Refusal::KeyNeeded);
    two_queued_with_claims().when(join(Some(Pseudonyms::default()))).then_refused(Refusal::ClaimNeeded);
}

#[test]
fn a_missed_turn_still_counts_on_the_next_device() {
    let queue = two_queued_with_claims()
        .and(admitted_event(at(1), &[(ANN, 1)]))
        .and(AdmissionsExpired { at: at(1), away: vec![ANN], spent: vec![] }.into())
        .and(ticket_moved_event(ANN, CAT, Some(1), TicketState::Waiting).into());
    assert_eq!(queue.opening.missed_turns(&CAT), Ok(1));
    assert_eq!(queue.opening.missed_turns(&BEN), Ok(0));
}

#[test]
fn a_members_ticket_is_found_after_a_change_of_device_and_a_snapshot() {
    let sale = two_queued_with_claims()
        .and(ticket_moved_event(ANN, CAT, Some(1), TicketState::Waiting).into())
        .and(admitted_event(at(1), &[(CAT, 1)]))
        .and(entered_event(CAT, at(1)))
        .and(held_event(at(1), 1, CAT, &["A1"]))
        .and(booked_event(at(1), 1, CAT, &["A1"]).into());
    let opening = from_snapshot(sale).opening;
    let tickets = opening.member_tickets(&KIM_SUBJECT);
    assert_eq!(tickets.iter().map(|ticket| ticket.booking).collect::<Vec<_>>(), [booking_id(1)]);
    assert!(opening.member_tickets(&LEE_SUBJECT).is_empty());
}

#[test]
fn a_joiners_identity_is_not_recorded_if_anyone_may_join() {
    let third =
        VisitorJoined { at: at(0), ticket: visitor_ticket(5), number: Some(5), subject: None, source: None };
    given(four_queued()).when(join_as(visitor_ticket(5), KIM_SUBJECT)).then(third);
}

#[test]
fn a_persons_second_ticket_takes_over_their_place_and_number() {
    let expected = ticket_moved_event(ANN, CAT, Some(1), TicketState::Waiting);
    two_queued_with_claims().when(join_as(CAT, KIM_SUBJECT)).then(expected.clone());
    let after = two_queued_with_claims().and(expected.into());
    assert_eq!(after.state_and_number(ANN), (TicketState::Left, Some(1)));
    assert_eq!(after.state_and_number(CAT), (TicketState::Waiting, Some(1)));
    assert_eq!(after.opening.queue().present(), 2);
    after.when(join_as(CAT, KIM_SUBJECT)).then_repeated();
    // A further transfer starts from the newest ticket.
    after.when(join_as(DAN, KIM_SUBJECT)).then(ticket_moved_event(CAT, DAN, Some(1), TicketState::Waiting));
}

#[test]
fn an_away_visitor_is_present_again_after_a_ticket_transfer() {
    let away = two_queued_with_claims().and(went_away_event(at(1), &[ANN]));
    away.when(join_as(CAT, KIM_SUBJECT)).then(ticket_moved_event(ANN, CAT, Some(1), TicketState::Waiting));
    let away = lobby_with_claims().and(went_away_event(at(-5), &[ANN]));
    let expected = TicketMoved { at: at(-5), ..ticket_moved_event(ANN, CAT, None, TicketState::Lobby) };
    away.when(join_as(CAT, KIM_SUBJECT)).then(expected);
}

#[test]
fn a_ticket_transfer_keeps_the_admission_and_its_deadline() {
    let mut admitted = two_queued_with_claims().and(admitted_event(at(1), &[(ANN, 1)]));
    let expected = ticket_moved_event(ANN, CAT, Some(1), TicketState::Admitted);
    admitted.when(join_as(CAT, KIM_SUBJECT)).then(expected.clone());
    admitted = admitted.and(expected.into()).at(at(121));
    let missed = AdmissionsExpired { at: at(121), away: vec![CAT], spent: vec![] };
    assert!(admitted.run_due_timers().contains(&missed.into()));
}

#[test]
fn after_a_transfer_in_the_lobby_only_the_new_ticket_is_drawn() {
    let expected = TicketMoved { at: at(-5), ..ticket_moved_event(ANN, CAT, None, TicketState::Lobby) };
    lobby_with_claims().when(join_as(CAT, KIM_SUBJECT)).then(expected.clone());
    let mut lobby = lobby_with_claims().and(expected.into()).at(at(0));
    assert_eq!(lobby.run_due_timers().first(), Some(&lobby_closed_event(&[CAT, BEN])));
}

#[test]
fn a_transfer_after_the_lobby_closed_inherits_the_old_tickets_drawn_number() {
    let closed = lobby_with_claims().and(lobby_closed_event(&[ANN, BEN])).at(at(1));
    let expected = ticket_moved_event(ANN, CAT, None, TicketState::Lobby);
    closed.when(join_as(CAT, KIM_SUBJECT)).then(expected.clone());
    let drawn = closed.and(expected.into()).and(draw_event(&[ANN, BEN]));
    let (_, number) = drawn.state_and_number(ANN);
    assert_eq!(drawn.state_and_number(ANN), (TicketState::Left, number));
    assert_eq!(drawn.state_and_number(CAT), (TicketState::Waiting, number));
}

#[test]
fn a_ticket_inside_the_seat_window_cannot_be_transferred() {
    let inside =
        two_queued_with_claims().and(admitted_event(at(1), &[(ANN, 1)])).and(entered_event(ANN, at(1)));
    inside.when(join_as(CAT, KIM_SUBJECT)).then_refused(Refusal::InsideElsewhere);
}

#[test]
fn a_person_with_a_done_or_spent_ticket_cannot_join_again() {
    for state in [TicketState::Done, TicketState::Spent] {
        let inside =
            two_queued_with_claims().and(admitted_event(at(1), &[(ANN, 1)])).and(entered_event(ANN, at(1)));
        let after = inside.and(visit_ended_event(at(1), ANN, state));
        after.when(join_as(CAT, KIM_SUBJECT)).then_refused(Refusal::AlreadyServed { state });
    }
    let spent = AdmissionsExpired { at: at(1), away: vec![], spent: vec![ANN] };
    let after = two_queued_with_claims().and(admitted_event(at(1), &[(ANN, 1)])).and(spent.into());
    after.when(join_as(CAT, KIM_SUBJECT)).then_refused(Refusal::AlreadyServed { state: TicketState::Spent });
}

#[test]
fn a_person_who_left_may_rejoin_at_the_back() {
    let after = two_queued_with_claims().and(left_event(at(1), ANN));
    let third =
        VisitorJoined { at: at(1), ticket: CAT, number: Some(3), subject: Some(KIM_SUBJECT), source: None };
    after.when(join_as(CAT, KIM_SUBJECT)).then(third.clone());
    after.and(third.into()).when(join_as(DAN, KIM_SUBJECT)).then(ticket_moved_event(
        CAT,
        DAN,
        Some(3),
        TicketState::Waiting,
    ));
}

#[test]
fn a_person_is_limited_to_16_tickets() {
    let mut queue = two_queued_with_claims();
    let mut from = ANN;
    for number in 100..115 {
        let to = visitor_ticket(number);
        queue = queue.and(ticket_moved_event(from, to, Some(1), TicketState::Waiting).into());
        from = to;
    }
    let refusal = Refusal::TooManyTickets { max_tickets: 16 };
    queue.when(join_as(CAT, KIM_SUBJECT)).then_refused(refusal.clone());
    let queue = queue.and(left_event(at(1), from));
    queue.when(join_as(CAT, KIM_SUBJECT)).then_refused(refusal);
    queue.when(join_as(CAT, Hash([3; 32]))).then_accepted();
}

#[test]
fn ticket_transfers_work_while_full_or_draining_but_not_after_the_close() {
    let full = Policy { max_tickets: 2, ..claim_policy() };
    let mut events = open_events_with_policy(full);
    events.extend([
        joined_with_claim_event(ANN, Some(1), KIM_SUBJECT),
        joined_with_claim_event(BEN, Some(2), LEE_SUBJECT),
    ]);
    let full = given(events).at(at(1));
    full.when(join_as(CAT, Hash([3; 32]))).then_refused(Refusal::Full { max_tickets: 2 });
    let expected = ticket_moved_event(ANN, CAT, Some(1), TicketState::Waiting);
    full.when(join_as(CAT, KIM_SUBJECT)).then(expected.clone());
    let draining = two_queued_with_claims().and(OpeningDrained { at: at(1) }.into());
    draining.when(join_as(CAT, KIM_SUBJECT)).then(expected);
    let closed = two_queued_with_claims().and(closed_event(at(1)));
    let refusal = Refusal::WrongState { state: OpeningState::Closed };
    closed.when(join_as(CAT, KIM_SUBJECT)).then_refused(refusal.clone());
    closed.when(Command::join(CAT)).then_refused(refusal);
}

#[test]
fn subjects_survive_a_snapshot_and_similar_hashes_stay_distinct() {
    let queue = from_snapshot(two_queued_with_claims());
    queue.when(join_as(CAT, KIM_SUBJECT)).then(ticket_moved_event(ANN, CAT, Some(1), TicketState::Waiting));
    let mut close = KIM_SUBJECT;
    close.0[15] ^= 1;
    let third = VisitorJoined { at: at(1), ticket: CAT, number: Some(3), subject: Some(close), source: None };
    queue.when(join_as(CAT, close)).then(third);
}
