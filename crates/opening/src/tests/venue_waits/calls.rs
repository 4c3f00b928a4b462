//! Who is called, for which seats, and until when.

use usher_events::plan::SeatKind;

use super::*;

#[test]
fn freed_seats_go_to_the_lowest_numbers_whose_parties_fit() {
    let mut sale = sale_where_wait(&[(DAN, 1), (CAT, 1), (BEN, 2), (ANN, 4)]);
    sale.execute(unblock(&["A1", "A2", "A3"]));

    let called = |ticket, number, seats| Called { ticket, number, party: Party { seats, wheelchair: false } };
    let expected = VisitorsCalled {
        at: sale.now,
        venue: "Gangnam".to_owned(),
        showing: showing_id(EVENING_SHOWING),
        called: vec![called(BEN, 2, 2), called(CAT, 3, 1)],
        enter_by: sale.now.plus_s(300),
    };
    assert_eq!(sale.run_due_timers(), [expected.into()]);
}

#[test]
fn a_called_visitor_has_the_policys_time_to_enter_if_that_exceeds_five_minutes() {
    let mut sale = sale_with(Policy { enter_within_s: 400, ..Policy::default() }, hall_plan());
    sale.execute(wait(ANN, 1));
    sale.free(&["A1"]);

    assert_eq!(sale.clone().at(at(399)).run_calls().ended, []);
    assert_eq!(sale.at(at(400)).run_calls().ended, [(ANN, CallOutcome::Missed)]);
}

#[test]
fn a_visitor_is_not_called_for_a_showing_that_had_room_but_for_one_that_is_added() {
    let mut sale = sale();
    sale.free(&["A1", "A2"]);
    sale.execute(wait(ANN, 2));
    sale.execute(wait(BEN, 3));
    assert_eq!(sale.free(&["A3", "A4", "B1"]), [BEN]);

    let add = |name, venue| Command::AddShowing { showing: showing_at(name, venue), start_offset_s: 0 };
    assert_eq!(sale.calls_after(add("late-in-jeju", "Jeju")).called, []);
    assert_eq!(sale.calls_after(add("late", "gangnam")).called, [ANN]);
}

#[test]
fn a_showing_that_was_passed_up_calls_again_once_it_has_had_too_few_seats() {
    let mut sale = sale();
    sale.free(&["A1", "A2", "A3"]);
    sale.execute(wait(ANN, 1));
    sale.execute(wait(BEN, 2));

    sale.calls_after(block(&["A1", "A2"]));
    assert_eq!(sale.free(&["B1", "B2", "B3"]), [BEN]);
    assert_eq!(sale.opening.open_call(&ANN), None, "the showing has always had a seat for her");
}

#[test]
fn each_visitor_passes_up_what_had_room_when_their_own_wait_began() {
    let mut sale = sale_where_wait(&[(ANN, 1)]);
    assert_eq!(sale.free(&["A1"]), [ANN]);
    sale.execute(wait(BEN, 1));
    assert_eq!(sale.free(&["A2", "A3"]), [BEN]);

    sale.execute(wait(CAT, 1));
    assert_eq!(sale.free(&["A4"]), [], "a seat was free for her");

    sale.calls_after(block(&["A3", "A4"]));
    sale.execute(wait(DAN, 1));
    assert_eq!(sale.free(&["B1", "B2"]), [DAN], "the free seats were set aside when he began to wait");
}

#[test]
fn a_showing_that_was_at_another_venue_when_a_wait_began_was_not_passed_up() {
    let mut sale = sale();
    let move_to = |venue: &str| ShowingChanged { at: at(0), showing: showing_at("matinee", venue) }.into();
    sale.apply_event(move_to("Gangnam"));
    sale.execute(wait(ANN, 1));

    sale.apply_event(move_to("Jeju"));
    sale.execute(wait(BEN, 1));
    sale.apply_event(move_to("Gangnam"));
    assert_eq!(sale.run_calls().called, [BEN]);
}

#[test]
fn a_showing_whose_sale_had_ended_when_a_wait_began_was_not_passed_up() {
    let mut sale = sale();
    let running = |ends_at_s| Showing {
        starts_at: at(0),
        ends_at: Some(at(ends_at_s)),
        ..showing_at("matinee", "Gangnam")
    };
    sale.apply_event(ShowingChanged { at: at(0), showing: running(10) }.into());
    sale.execute(wait(ANN, 1));

    let mut sale = sale.at(at(10));
    sale.execute(wait(BEN, 1));
    sale.apply_event(
        ShowingChanged { at: at(10), showing: Showing { starts_at: at(1), ..running(9_000) } }.into(),
    );
    assert_eq!(sale.run_calls().called, [BEN]);
}

#[test]
fn a_retry_of_the_wait_does_not_decline_the_call() {
    let mut sale = sale_where_wait(&[(ANN, 1)]);
    sale.free(&["A1"]);

    sale.when(wait(ANN, 1)).then_repeated();
}

#[test]
fn seats_that_are_set_aside_when_a_wait_begins_do_not_count_as_passed_up() {
    let mut sale = sale_where_wait(&[(ANN, 2)]);
    sale.free(&["A1", "A2"]);
    sale.execute(wait(BEN, 2));

    assert_eq!(sale.calls_after(Command::Decline { ticket: ANN }).called, [BEN]);
}

#[test]
fn a_miss_passes_the_seats_on_and_leaves_the_visitor_away_without_a_wait() {
    let mut sale = sale_where_wait(&[(ANN, 1), (BEN, 1), (CAT, 1), (DAN, 1)]);
    sale.execute(Command::BlockSeats {
        showing: showing_id("matinee"),
        seats: seats(&GANGNAM_SEATS),
        reason: "sold".to_owned(),
    });
    sale.free(&["A1"]);

    let mut sale = sale.at(at(300));
    assert_eq!(sale.run_calls(), CallActivity { ended: vec![(ANN, CallOutcome::Missed)], called: vec![BEN] });
    assert_eq!((sale.state_of(ANN), sale.opening.missed_turns(&ANN)), (TicketState::Away, Ok(1)));
    assert_eq!(sale.opening.waits_for(&ANN), None);
}

#[test]
fn a_visitor_who_declines_a_call_is_called_again_only_for_seats_that_become_free_later() {
    for decline in [Command::Decline { ticket: ANN }, wait(ANN, 1)] {
        let mut sale = sale_where_wait(&[(ANN, 1), (BEN, 1)]);
        sale.free(&["A1"]);
        sale.execute(Command::Enter { ticket: ANN });

        assert_eq!(sale.calls_after(decline).called, [BEN]);
        assert_eq!(sale.calls_after(Command::Decline { ticket: BEN }).called, []);
        assert_eq!(sale.free(&["A2"]), [ANN, BEN]);
    }
}

#[test]
fn a_called_visitor_who_waits_for_another_party_gives_up_the_call() {
    let mut sale = sale_where_wait(&[(ANN, 2), (BEN, 2)]);
    sale.free(&["A1", "A2"]);

    let expected = CallActivity { ended: vec![(ANN, CallOutcome::Changed)], called: vec![BEN] };
    assert_eq!(sale.calls_after(wait(ANN, 1)), expected);
    assert_eq!(sale.free(&["A3"]), [ANN]);
}

#[test]
fn a_showing_calls_for_an_hour_after_its_last_gain_and_passing_seats_on_gains_none() {
    for (second, called) in [(3_599, vec![BEN]), (3_600, vec![])] {
        let mut sale = sale_where_wait(&[(ANN, 1), (BEN, 1)]);
        sale.free(&["A1"]);

        let mut sale = sale.at(at(second));
        assert_eq!(sale.run_calls().called, called);
        assert_eq!(sale.ahead_of(BEN), Some(0), "the visitor must keep their wait");
    }
}

#[test]
fn a_showing_does_not_call_in_the_last_hour_of_its_sale() {
    for (second, called) in [(82_799, vec![ANN]), (82_800, vec![])] {
        let mut sale = sale_with(Policy { sold_until_s: 0, ..Policy::default() }, hall_plan());
        sale.execute(wait(ANN, 1));

        assert_eq!(sale.at(at(second)).free(&["A1"]), called);
    }
}

#[test]
fn withheld_seats_count_from_their_release() {
    let mut sale = sale_with(Policy { return_within_s: Some(3_600), ..Policy::default() }, hall_plan());
    sale.free(&["A1", "A2"]);
    sale.execute(Command::Enter { ticket: DAN });
    sale.execute(hold(1, DAN, &["A2"]));
    sale.execute(confirm(1, 1, "p-1"));
    sale.execute(block(&["A1"]));
    for ticket in [ANN, BEN, CAT] {
        sale.execute(wait(ticket, 1));
    }
    sale.free(&["A1"]);
    for ticket in [ANN, BEN, CAT] {
        sale.calls_after(Command::Decline { ticket });
    }

    assert_eq!(sale.calls_after(cancel(1)).called, [], "nobody may be called again for the declined seat");
    assert_eq!(sale.at(at(1_801)).run_calls().called, [ANN, BEN]);
}

#[test]
fn a_called_visitor_who_has_not_entered_does_not_delay_withheld_seats() {
    let mut sale = sale_with(Policy { return_within_s: Some(2), ..Policy::default() }, hall_plan());
    sale.free(&["A2"]);
    sale.execute(Command::Enter { ticket: DAN });
    sale.execute(hold(1, DAN, &["A2"]));
    sale.execute(confirm(1, 1, "p-1"));
    for ticket in [ANN, BEN, CAT] {
        sale.execute(wait(ticket, 1));
    }
    assert_eq!(sale.free(&["A1"]), [ANN]);

    sale.calls_after(cancel(1));
    assert_eq!(sale.at(at(2)).run_calls().called, [BEN]);
}

#[test]
fn seats_freed_during_a_pause_are_kept_and_called_for_when_it_ends() {
    let mut sale = sale_where_wait(&[(ANN, 1)]);
    sale.execute(Command::Enter { ticket: BEN });
    sale.calls_after(Command::Pause);
    assert_eq!(sale.free(&["A1"]), []);
    sale.when(hold(1, BEN, &["A1"])).then_refused(Refusal::VisitorsFirst { reason: "set-aside" });

    let mut sale = sale.at(at(7_200));
    sale.run_due_timers();
    assert_eq!(sale.calls_after(Command::Resume).called, [ANN]);
}

#[test]
fn a_reserved_wheelchair_space_and_its_companion_seat_go_only_to_a_wheelchair_user() {
    let mut plan = hall_plan();
    plan.details.kinds =
        seats(&["A1", "A2"]).into_iter().zip([SeatKind::Wheelchair, SeatKind::Companion]).collect();
    let policy =
        Policy { wheelchair_until_s: Some(60), companion_with_wheelchair: true, ..Policy::default() };
    let mut sale = sale_with(policy, plan);
    let with_wheelchair = |ticket, seats| Command::WaitForVenue {
        ticket,
        venue: "Gangnam".to_owned(),
        party: Party { seats, wheelchair: true },
    };
    sale.execute(with_wheelchair(ANN, 3));
    sale.execute(wait(BEN, 1));
    sale.execute(with_wheelchair(CAT, 2));

    assert_eq!(sale.clone().free(&["B1", "B2", "B3"]), [BEN]);
    assert_eq!(sale.clone().free(&["A1", "A2", "B1"]), [ANN]);
    assert_eq!(sale.clone().free(&["A2"]), []);
    assert_eq!(sale.free(&["A1", "A2"]), [CAT]);
}

#[test]
fn a_wheelchair_space_that_a_swap_frees_goes_to_the_wheelchair_user_who_waits() {
    let mut plan = hall_plan();
    plan.details.kinds = [(seats(&["A1"]).remove(0), SeatKind::Wheelchair)].into();
    let mut sale = sale_with(Policy::default(), plan);
    sale.free(&["A1"]);
    sale.execute(Command::Enter { ticket: BEN });
    sale.execute(hold(1, BEN, &["A1"]));

    let party = Party { seats: 1, wheelchair: true };
    sale.execute(Command::WaitForVenue { ticket: ANN, venue: "Gangnam".to_owned(), party });
    assert_eq!(sale.free(&["B1"]), []);
    assert_eq!(sale.calls_after(swap(1, BEN, &["B1"])).called, [ANN]);
}
