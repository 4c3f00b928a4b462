//! Tests of holding seats, and of extending, releasing and expiring holds.

use usher_events::event::*;
use usher_events::ids::{Actor, PaymentId, Ticket};
use usher_events::policy::Policy;
use usher_events::states::{HoldState, OpeningState};
use usher_testing::halls;
use uuid::Uuid;

use super::fixtures::*;
use super::{CommandResult, Refusal, at, given, just_before};
use crate::{BestSeatsRequest, Command, Relaxation, SeatConflict, SeatProblem};

fn seats_taken_refusal(conflicts: &[(&str, SeatProblem)], alternative: Option<&[&str]>) -> Refusal {
    let conflict = |(seat, why): &(&str, SeatProblem)| {
        let seat = seats(&[seat]).remove(0);
        SeatConflict { seat, why: *why }
    };
    let conflicts = conflicts.iter().map(conflict).collect();
    let alternative = alternative.map(seats).into();
    Refusal::SeatsTaken { showing: showing_id(EVENING_SHOWING), conflicts, alternative }
}

#[test]
fn a_visitor_inside_holds_free_seats_for_the_policys_hold_time() {
    given(ann_inside()).when(hold(1, ANN, &["A2", "A1"])).then(held_event(at(1), 1, ANN, &["A2", "A1"]));
}

#[test]
fn holding_taken_seats_is_refused_with_a_reason_for_each() {
    let held_and_booked = given(ann_and_ben_inside())
        .and(held_event(at(2), 1, BEN, &["A1", "A2"]))
        .and(held_event(at(2), 2, BEN, &["B1"]))
        .and(BookingConfirmed { visit_ended: false, ..booked_event(at(3), 2, BEN, &["B1"]) }.into());
    let refusal = seats_taken_refusal(
        &[("A1", SeatProblem::Held), ("B1", SeatProblem::Booked), ("B4", SeatProblem::Blocked)],
        Some(&["A3", "A4", "B2", "B3"]),
    );
    let seats_named = refusal.seats().count();
    assert_eq!(seats_named, 3, "the refusal must name every unavailable seat");
    held_and_booked.when(hold(3, ANN, &["A1", "A3", "B1", "B4"])).then_refused(refusal);
}

#[test]
fn a_refused_hold_changes_nothing_and_its_id_may_be_used_again() {
    let mut inside = given(ann_and_ben_inside()).and(held_event(at(2), 1, BEN, &["A1"]));
    inside
        .when(hold(2, ANN, &["A1", "A2"]))
        .then_refused(seats_taken_refusal(&[("A1", SeatProblem::Held)], Some(&["A2", "A3"])));
    inside.execute(hold(2, ANN, &["A2", "A3"]));
}

#[test]
fn a_held_seat_is_still_free_in_another_showing() {
    let inside = given(ann_and_ben_inside()).and(held_event(at(2), 1, BEN, &["A1"]));
    let showing = showing_id("matinee");
    inside
        .when(Command::Hold {
            hold: hold_id(2),
            ticket: ANN,
            showing,
            seats: seats(&["A1"]),
            wheelchair: false,
            ticket_types: Default::default(),
        })
        .then_accepted();
}

#[test]
fn only_visitors_inside_the_seat_window_can_hold_seats() {
    let queue = given(four_queued()).and(admitted_event(at(1), &[(ANN, 1)]));
    let not_inside = |state| Refusal::NotInside { state };
    queue.when(hold(1, ANN, &["A1"])).then_refused(not_inside(TicketState::Admitted));
    queue.when(hold(1, BEN, &["A1"])).then_refused(not_inside(TicketState::Waiting));
}

#[test]
fn a_closed_opening_takes_no_new_holds_but_a_paused_or_draining_one_does() {
    let refusal = Refusal::WrongState { state: OpeningState::Closed };
    given(ann_inside()).and(closed_event(at(2))).when(hold(1, ANN, &["A1"])).then_refused(refusal);
    given(ann_inside()).and(paused_event(at(2))).when(hold(1, ANN, &["A1"])).then_accepted();
    given(ann_inside()).and(drained_event(at(2))).when(hold(1, ANN, &["A1"])).then_accepted();
}

#[test]
fn after_the_sale_deadline_only_the_box_office_can_hold_seats() {
    // The showing begins a day after the opening.
    for (sold_until_s, until) in [(-86_300, 100), (-86_000, 400)] {
        let policy = Policy { sold_until_s, ..policy() };
        let changed = PolicyChanged { at: at(1), policy, changed: vec!["sold_until_s".to_owned()] };
        let inside = given(ann_inside()).and(changed.into());
        let in_time = inside.at(at(until - 1));
        in_time.when(hold(1, ANN, &["A1"])).then_accepted();
        let late = in_time.at(at(until));
        let refusal = || Refusal::SaleOver { showing: showing_id(EVENING_SHOWING), until: at(until) };
        late.when(hold(1, ANN, &["A1"])).then_refused(refusal());
        let best =
            BestSeatsRequest { count: 1, category: None, relax: Relaxation::Nothing, wheelchair: false };
        let (ticket, showing) = (ANN, showing_id(EVENING_SHOWING));
        late.when(Command::HoldBest {
            hold: hold_id(1),
            ticket,
            showing,
            best,
            ticket_types: Default::default(),
        })
        .then_refused(refusal());
        late.when_by(Actor::Operator("desk".into()), hold(1, Ticket::HOUSE, &["A1"])).then_accepted();
    }
}

#[test]
fn after_the_sale_deadline_a_swap_may_drop_seats_but_not_add_any() {
    let policy = Policy { sold_until_s: -86_390, ..policy() };
    let changed = PolicyChanged { at: at(1), policy, changed: vec!["sold_until_s".to_owned()] };
    let holding =
        given(ann_inside()).and(changed.into()).and(held_event(at(2), 1, ANN, &["A1", "A2"])).at(at(10));
    let refusal = Refusal::SaleOver { showing: showing_id(EVENING_SHOWING), until: at(10) };
    holding.when(swap(1, ANN, &["A2", "A3"])).then_refused(refusal);
    holding.when(swap(1, ANN, &["A1"])).then_accepted();
    holding.when(confirm(1, 1, "pay-1")).then_accepted();
}

#[test]
fn a_hold_with_no_seats_or_duplicate_or_unknown_ones_is_refused() {
    let inside = given(ann_inside());
    inside.when(hold(1, ANN, &[])).then_invalid("seats");
    inside.when(hold(1, ANN, &["A1", "A2", "A1"])).then_invalid("seats[2]");
    let (showing, unknown) = (showing_id(EVENING_SHOWING), seats(&["Z1", "Z2"]));
    let refusal = Refusal::UnknownSeats { showing, seats: unknown };
    inside.when(hold(1, ANN, &["Z1", "A1", "Z2"])).then_refused(refusal);
    let showing = showing_id("never");
    let command = Command::Hold {
        hold: hold_id(1),
        ticket: ANN,
        showing: showing.clone(),
        seats: seats(&["A1"]),
        wheelchair: false,
        ticket_types: Default::default(),
    };
    inside.when(command).then_refused(Refusal::UnknownShowing { showing });
}

#[test]
fn held_and_booked_seats_count_towards_the_seat_limit() {
    let inside = given(ann_inside())
        .and(held_event(at(2), 1, ANN, &["A1", "A2"]))
        .and(held_event(at(2), 2, ANN, &["A3"]))
        .and(BookingConfirmed { visit_ended: false, ..booked_event(at(3), 2, ANN, &["A3"]) }.into());
    let refusal = Refusal::TooManySeats { max_seats: 4, held: 2, booked: 1 };
    inside.when(hold(3, ANN, &["B1", "B2"])).then_refused(refusal);
    inside.when(hold(3, ANN, &["B1"])).then_accepted();
    let fewer = inside.and(released_event(at(4), 1, ANN, &["A1", "A2"]));
    fewer.when(hold(3, ANN, &["A1", "B1", "B2"])).then_accepted();
}

#[test]
fn cancelled_seats_do_not_count_towards_the_seat_limit() {
    let cancelled = cancelled_event(at(4), 1, ANN, &["A1", "A2", "A3"]);
    let inside = given(ann_inside())
        .and(held_event(at(2), 1, ANN, &["A1", "A2", "A3"]))
        .and(
            BookingConfirmed { visit_ended: false, ..booked_event(at(3), 1, ANN, &["A1", "A2", "A3"]) }
                .into(),
        )
        .and(cancelled.into());
    inside.when(hold(2, ANN, &["A1", "A2", "A3", "B1"])).then_accepted();
}

// --- extending --------------------------------------------------------------

#[test]
fn an_extension_prolongs_both_the_hold_and_the_visit() {
    let inside = given(ann_inside()).and(held_event(at(100), 1, ANN, &["A1"]));
    let extended = HoldExtended {
        at: at(150),
        hold: hold_id(1),
        ticket: ANN,
        extension: extension_id(1),
        expires_at: at(700),
        leave_by: at(700),
    };
    let mut extended_once = inside.at(at(150));
    extended_once.when(extend(1, ANN, 1)).then(extended.clone());
    extended_once.apply_event(extended.into());
    extended_once.when(extend(1, ANN, 2)).then_refused(Refusal::NoMoreExtensions { max_extensions: 1 });
    extended_once.now = just_before(at(700));
    extended_once.when(Command::ExpireHolds).then_refused(Refusal::NotDue);
    extended_once.when(Command::EndVisits).then_refused(Refusal::NotDue);
    extended_once.now = at(700);
    extended_once.when(Command::ExpireHolds).then(hold_expired_event(at(700), 1, ANN, &["A1"]));
}

#[test]
fn retrying_an_extension_does_not_extend_the_hold_again() {
    let mut inside = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    inside.execute(extend(1, ANN, 1));
    inside.when(extend(1, ANN, 1)).then_repeated();
    let CommandResult::Hold { expires_at, extension, .. } = inside.command_result(&extend(1, ANN, 1)) else {
        panic!("expected `CommandResult::Hold`");
    };
    assert_eq!((expires_at, extension), (at(602), Some(extension_id(1))));
}

#[test]
fn the_shop_can_extend_a_hold_within_the_visitors_extension_limit() {
    let shop = || Actor::Merchant("shop".into());
    let mut inside = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    // The shop does not know the owner's ticket, so the command carries a placeholder.
    let event = inside.when_by(shop(), extend(1, Ticket::HOUSE, 1)).then_accepted();
    assert!(
        matches!(&event, Event::HoldExtended(event) if event.ticket == ANN && event.expires_at == at(602))
    );
    inside.apply_event(event);
    let refused = Refusal::NoMoreExtensions { max_extensions: 1 };
    inside.when_by(shop(), extend(1, Ticket::HOUSE, 2)).then_refused(refused);
    inside.when_by(shop(), extend(9, Ticket::HOUSE, 3)).then_refused(Refusal::UnknownHold);
}

#[test]
fn a_hold_being_paid_is_extended_automatically_while_extensions_remain() {
    let start = PaymentStarted {
        at: at(3),
        hold: hold_id(1),
        ticket: ANN,
        payment: PaymentId(Uuid::from_u128(7)),
        pay_by: None,
    };
    let mut paying = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"])).and(start.into());
    paying.now = at(302);
    let happened = paying.run_due_timers();
    assert!(matches!(&happened[0], Event::HoldExtended(event) if event.expires_at == at(602)));
    paying.now = at(602);
    assert!(
        matches!(&paying.run_due_timers()[0], Event::HoldsExpired(_)),
        "the hold must expire once its extensions are used up"
    );
}

#[test]
fn a_new_hold_does_not_reset_the_extension_count() {
    let left = |inside: &super::Scenario, id| match inside.command_result(&release(id, ANN)) {
        CommandResult::Hold { extensions_left, .. } => extensions_left,
        other => panic!("{other:?}"),
    };
    let twice = Policy { max_extensions: 2, ..policy() };
    let mut inside = given(ann_inside_with(twice)).and(held_event(at(2), 1, ANN, &["A1"]));
    assert_eq!(left(&inside, 1), Some(2));
    inside.execute(extend(1, ANN, 1));
    inside.execute(release(1, ANN));
    inside.execute(hold(2, ANN, &["A1"]));
    assert_eq!(left(&inside, 2), Some(1));
    inside.execute(extend(2, ANN, 2));
    inside.execute(hold(3, ANN, &["A2"]));
    assert_eq!(left(&inside, 3), Some(0));
    inside.when(extend(3, ANN, 3)).then_refused(Refusal::NoMoreExtensions { max_extensions: 2 });
}

#[test]
fn an_ended_hold_cannot_be_extended() {
    let over = |event: Event| given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"])).and(event);
    let refusal = Refusal::HoldOver { hold: hold_id(1), expired_at: Some(at(302)) };
    over(released_event(at(3), 1, ANN, &["A1"])).when(extend(1, ANN, 1)).then_refused(refusal.clone());
    over(hold_expired_event(at(302), 1, ANN, &["A1"])).when(extend(1, ANN, 1)).then_refused(refusal);
    let refusal = Refusal::HoldBooked { hold: hold_id(1) };
    over(booked_event(at(3), 1, ANN, &["A1"]).into()).when(extend(1, ANN, 1)).then_refused(refusal);
}

// --- releasing --------------------------------------------------------------

#[test]
fn a_released_holds_seats_are_free_again() {
    let mut inside = given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    inside.when(release(1, ANN)).then(released_event(at(2), 1, ANN, &["A1"]));
    inside.execute(release(1, ANN));
    inside.execute(hold(2, BEN, &["A1"]));
    inside.when(release(1, ANN)).then_repeated();
    inside
        .when(hold(3, ANN, &["A1"]))
        .then_refused(seats_taken_refusal(&[("A1", SeatProblem::Held)], Some(&["A2"])));
}

#[test]
fn releasing_a_booked_hold_is_refused() {
    let done = given(ann_inside())
        .and(held_event(at(2), 1, ANN, &["A1"]))
        .and(booked_event(at(3), 1, ANN, &["A1"]).into());
    done.when(release(1, ANN)).then_refused(Refusal::HoldBooked { hold: hold_id(1) });
}

#[test]
fn another_visitors_hold_is_reported_as_unknown() {
    let inside = given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    inside.when(release(1, BEN)).then_refused(Refusal::UnknownHold);
    inside.when(extend(1, BEN, 1)).then_refused(Refusal::UnknownHold);
    inside.when(release(9, ANN)).then_refused(Refusal::UnknownHold);
}

#[test]
fn live_holds_can_be_released_extended_or_booked_after_the_opening_closes() {
    let inside = || given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"])).and(closed_event(at(3)));
    inside().when(release(1, ANN)).then_accepted();
    inside().when(extend(1, ANN, 1)).then_accepted();
    inside().when(confirm(1, 1, "p-1")).then_accepted();
}

// --- expiring ---------------------------------------------------------------

#[test]
fn holds_expire_on_time_and_their_seats_are_free_again() {
    let mut inside = given(ann_and_ben_inside())
        .and(held_event(at(2), 1, ANN, &["A1"]))
        .and(held_event(at(3), 2, ANN, &["A2"]))
        .at(just_before(at(302)));
    inside.when(Command::ExpireHolds).then_refused(Refusal::NotDue);
    inside.now = at(302);
    inside.when(Command::ExpireHolds).then(hold_expired_event(at(302), 1, ANN, &["A1"]));
    inside.execute(Command::ExpireHolds);
    inside.when(hold(3, BEN, &["A1"])).then_accepted();
    inside
        .when(hold(3, BEN, &["A2"]))
        .then_refused(seats_taken_refusal(&[("A2", SeatProblem::Held)], Some(&["A1"])));
    let CommandResult::Hold { state, .. } = inside.command_result(&release(1, ANN)) else {
        panic!("an expired hold must still have a result");
    };
    assert_eq!(state, HoldState::Expired);
}

#[test]
fn a_policy_change_does_not_move_hold_deadlines() {
    let policy = Policy { hold_for_s: 5, ..policy() };
    let inside = given(ann_inside()).and(held_event(at(2), 1, ANN, &["A1"]));
    let inside =
        inside.and(PolicyChanged { at: at(3), policy, changed: Vec::new() }.into()).at(just_before(at(302)));
    inside.when(Command::ExpireHolds).then_refused(Refusal::NotDue);
}

#[test]
fn a_swapped_hold_has_the_new_seats_and_the_same_deadline() {
    let swapped = swapped_event(at(3), 1, ANN, &["A1"], &["A2", "A3"]);
    let mut inside = given(ann_and_ben_inside()).and(held_event(at(2), 1, ANN, &["A1", "A2"])).and(swapped);
    inside.when(hold(2, BEN, &["A1"])).then_accepted();
    let both =
        seats_taken_refusal(&[("A2", SeatProblem::Held), ("A3", SeatProblem::Held)], Some(&["B2", "B3"]));
    inside.when(hold(2, BEN, &["A2", "A3"])).then_refused(both);
    inside.now = at(302);
    inside.when(Command::ExpireHolds).then(hold_expired_event(at(302), 1, ANN, &["A2", "A3"]));
}

#[test]
fn a_blocked_seat_cannot_be_held_until_it_is_unblocked() {
    let (showing, blocked) = (showing_id(EVENING_SHOWING), seats(&["A1"]));
    let block = SeatsBlocked {
        at: at(2),
        showing: showing.clone(),
        seats: blocked.clone(),
        reason: "broken".to_owned(),
        until: None,
        kept: Vec::new(),
    };
    let inside = given(ann_inside()).and(block.into());
    inside
        .when(hold(1, ANN, &["A1"]))
        .then_refused(seats_taken_refusal(&[("A1", SeatProblem::Blocked)], Some(&["A2"])));
    let repaired = inside.and(SeatsUnblocked { by_hand: false, at: at(3), showing, seats: blocked }.into());
    repaired.when(hold(1, ANN, &["A1"])).then_accepted();
}

#[test]
fn an_event_of_expired_holds_lists_at_most_4096_seats_and_holds() {
    let wide = Policy { capacity: 2, max_seats: 100, ..policy() };
    let mut requested = crate::Schedule { policy: wide, ..schedule() };
    requested.plans.insert(plan_name("hall"), halls::one_row_plan(&halls::numbered("S", 0..10_000)));
    let mut arena = given(open_events_with_schedule(requested));
    for i in 0..100u32 {
        let ticket = visitor_ticket(i + 1);
        arena.apply_event(joined_event(ticket, i + 1));
        arena.apply_event(admitted_event(at(0), &[(ticket, i + 1)]));
        arena.apply_event(entered_event(ticket, at(0)));
        let names: Vec<String> = (i * 100..(i + 1) * 100).map(|i| format!("S{i}")).collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        arena.apply_event(held_event(at(0), u8::try_from(i).unwrap(), ticket, &names));
    }
    arena.now = at(300);
    let sizes: Vec<usize> = arena.run_due_timers().iter().map(expired_hold_count).collect();
    assert_eq!(sizes, [40, 40, 20]);
}

fn expired_hold_count(event: &Event) -> usize {
    match event {
        Event::HoldsExpired(event) => event.holds.len(),
        other => panic!("expected `HoldsExpired`, got {other:?}"),
    }
}
