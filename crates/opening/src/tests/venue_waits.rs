//! Visitors wait for one venue. `calls.rs` has the order of their calls, and `promises.rs` the seats that are set aside.

mod calls;
mod promises;

use serde_json::json;
use usher_events::event::*;
use usher_events::ids::{Hash, Ticket};
use usher_events::plan::{Plan, Showing};
use usher_events::policy::Policy;

use super::fixtures::*;
use super::{Refusal, Scenario, at, given};
use crate::{Command, CommandResult, Joiner, Schedule, ShowingPatch};

const GANGNAM_SEATS: [&str; 7] = ["A1", "A2", "A3", "A4", "B1", "B2", "B3"];

fn showing_at(name: &str, venue: &str) -> Showing {
    Showing { venue: Some(venue.to_owned()), ..showing(name) }
}

/// Gangnam's evening showing has no free seat, and Jeju's matinee has all. Ann, Ben, Cat and Dan are admitted, and fill
/// the seat window. Each has a claim.
fn sale() -> Scenario {
    sale_with(Policy::default(), hall_plan())
}

fn sale_with(policy: Policy, plan: Plan) -> Scenario {
    let mut sale = given(open_events_with_schedule(Schedule {
        policy: Policy { capacity: 4, only_while_seats_last: true, rejoin: true, ..policy },
        plans: [(plan_name("hall"), plan)].into(),
        showings: vec![showing_at(EVENING_SHOWING, "Gangnam"), showing_at("matinee", "Jeju")],
        closes_at: at(200_000),
        ..schedule()
    }));

    sale.execute_anew(block(&GANGNAM_SEATS));
    for ticket in [ANN, BEN, CAT, DAN] {
        sale.execute(Command::Join { ticket, joiner: Joiner::person(Hash(ticket.0)) });
    }
    sale.run_due_timers();
    sale
}

/// The same sale, in which each of these visitors waits for that many seats in Gangnam.
fn sale_where_wait(parties: &[(Ticket, u32)]) -> Scenario {
    let mut sale = sale();
    parties.iter().for_each(|(ticket, seats)| drop(sale.execute(wait(*ticket, *seats))));
    sale
}

fn wait(ticket: Ticket, seats: u32) -> Command {
    wait_at("Gangnam", ticket, seats)
}

fn wait_at(venue: &str, ticket: Ticket, seats: u32) -> Command {
    Command::WaitForVenue { ticket, venue: venue.to_owned(), party: Party { seats, wheelchair: false } }
}

fn block(names: &[&str]) -> Command {
    Command::BlockSeats {
        showing: showing_id(EVENING_SHOWING),
        seats: seats(names),
        reason: "sold".to_owned(),
    }
}

fn unblock(names: &[&str]) -> Command {
    Command::UnblockSeats { showing: showing_id(EVENING_SHOWING), seats: seats(names) }
}

fn change_evening(patch: ShowingPatch) -> Command {
    Command::ChangeShowing { showing: showing_id(EVENING_SHOWING), patch, only_if_unsold: false }
}

/// What the timers did with calls.
#[derive(Debug, Default, PartialEq)]
struct CallActivity {
    ended: Vec<(Ticket, CallOutcome)>,
    called: Vec<Ticket>,
}

impl Scenario {
    fn run_calls(&mut self) -> CallActivity {
        let mut activity = CallActivity::default();
        for event in self.run_due_timers() {
            match event {
                Event::VisitorsCalled(event) => {
                    activity.called.extend(event.called.iter().map(|it| it.ticket))
                }
                Event::CallsEnded(event) => {
                    activity.ended.extend(event.calls.iter().map(|it| (it.ticket, it.outcome)))
                }
                _ => {}
            }
        }
        activity
    }

    /// Like `execute`, but with an idempotency key that has not been used.
    #[track_caller]
    fn execute_anew(&mut self, command: Command) {
        let event = self.when_with_id(1_000 + self.applied_event_count, command).then_accepted();
        self.apply_event(event);
    }

    /// Executes `command`, and then runs the timers.
    #[track_caller]
    fn calls_after(&mut self, command: Command) -> CallActivity {
        self.execute_anew(command);
        self.run_calls()
    }

    /// Puts seats of Gangnam's evening showing on sale, and returns who is called.
    #[track_caller]
    fn free(&mut self, names: &[&str]) -> Vec<Ticket> {
        self.calls_after(unblock(names)).called
    }

    fn state_of(&self, ticket: Ticket) -> TicketState {
        self.state_and_number(ticket).0
    }

    fn ahead_of(&self, ticket: Ticket) -> Option<usize> {
        self.opening.waits_for(&ticket).map(|wait| wait.ahead)
    }
}

#[test]
fn a_wait_is_one_event_with_the_openings_spelling_and_a_retry_changes_nothing() {
    let mut sale = sale();
    let party = Party { seats: 2, wheelchair: false };
    let started =
        VenueWaitStarted { at: sale.now, ticket: BEN, number: 2, venue: "Gangnam".to_owned(), party };
    assert_eq!(sale.execute(wait_at("GANG-NAM", BEN, 2)), started.into());

    for retry in [wait(BEN, 2), Command::Decline { ticket: BEN }, Command::JoinWaitlist { ticket: BEN }] {
        sale.when(retry).then_repeated();
    }
    assert_eq!(sale.state_and_number(BEN), (TicketState::Waiting, Some(2)));
}

#[test]
fn only_the_response_to_a_decline_reveals_the_venue() {
    let sale = sale_where_wait(&[(ANN, 2)]);
    let reveals =
        |command| matches!(sale.command_result(&command), CommandResult::Ticket { waits_for: Some(_), .. });

    assert!(reveals(wait(ANN, 2)));
    assert!(!reveals(Command::join(ANN)), "anybody may repeat a join");
}

#[test]
fn a_wait_for_an_unknown_venue_is_a_plain_decline_after_which_the_visitor_may_still_wait() {
    let mut sale = sale();
    assert!(matches!(sale.execute(wait_at("Busan", ANN, 1)), Event::VisitorsRequeued(_)));
    assert_eq!(sale.opening.waits_for(&ANN), None);

    assert!(matches!(sale.execute(wait(ANN, 1)), Event::VenueWaitStarted(_)));
}

#[test]
fn a_renamed_venue_can_be_waited_for_under_either_name() {
    let mut sale = sale();
    let facts = serde_json::from_value(json!({"names": [{"venue": "Gangnam", "name": "Star"}]})).unwrap();
    sale.execute_anew(Command::StateHallFacts { facts });
    sale.execute(wait(ANN, 1));
    sale.execute(wait_at("Star", BEN, 1));

    let waits_for = sale.opening.waits_for(&BEN).unwrap();
    assert_eq!(
        (&*waits_for.venue, waits_for.venue_name.as_deref(), waits_for.ahead),
        ("Gangnam", Some("Star"), 1)
    );
}

#[test]
fn a_visitor_cannot_wait_before_their_turn_or_after_holding_seats() {
    let mut sale = sale();
    let newcomer = visitor_ticket(5);
    sale.execute(Command::join(newcomer));
    sale.when(wait(newcomer, 1)).then_refused(Refusal::CannotDecline { reason: "not-admitted" });

    sale.free(&["A1"]);
    sale.execute(Command::Enter { ticket: ANN });
    sale.execute(hold(1, ANN, &["A1"]));
    sale.when(wait(ANN, 1)).then_refused(Refusal::CannotDecline { reason: "held-seats" });
}

#[test]
fn a_party_has_at_least_one_seat_and_at_most_the_seat_limit() {
    let sale = sale();
    sale.when(wait(ANN, 0)).then_invalid("seats");
    sale.when(wait(ANN, 5)).then_refused(Refusal::TooManySeats { max_seats: 4, held: 0, booked: 0 });
}

#[test]
fn a_waiting_visitor_ignores_heartbeats_and_holds_up_neither_admissions_nor_kiosks() {
    let mut sale = sale_where_wait(&[(ANN, 1), (BEN, 1), (CAT, 1), (DAN, 1)]).at(at(1));
    for presence in [Command::Return { indexes: vec![0] }, Command::GoAway { indexes: vec![0] }] {
        sale.when(presence).then_refused(Refusal::NotDue);
    }
    assert_eq!(sale.opening.queue().present(), 0);

    let mut in_jeju = hold(1, Ticket::for_channel("kiosk").unwrap(), &["A1"]);
    if let Command::Hold { showing, .. } = &mut in_jeju {
        *showing = showing_id("matinee");
    }
    sale.execute(in_jeju);

    assert_eq!(sale.calls_after(Command::join(visitor_ticket(5))), CallActivity::default());
    assert_eq!(sale.state_of(visitor_ticket(5)), TicketState::Admitted);
    assert_eq!(sale.state_of(ANN), TicketState::Waiting);
}

#[test]
fn a_visitor_sees_how_many_lower_numbers_wait_for_the_same_venue() {
    let mut sale = sale_where_wait(&[(DAN, 1), (CAT, 2), (ANN, 3)]);
    sale.execute(wait_at("Jeju", BEN, 1));
    assert_eq!([ANN, BEN, CAT, DAN].map(|it| sale.ahead_of(it)), [Some(0), Some(0), Some(1), Some(2)]);

    sale.execute(Command::Leave { ticket: ANN });
    assert_eq!([ANN, DAN].map(|it| sale.ahead_of(it)), [None, Some(1)]);
}

#[test]
fn a_visitor_who_stops_waiting_is_admitted_with_the_same_number_and_is_not_called() {
    let mut sale = sale_where_wait(&[(ANN, 1)]).at(at(1));
    sale.calls_after(Command::StopWaiting { ticket: ANN });

    assert_eq!(sale.state_and_number(ANN), (TicketState::Admitted, Some(1)));
    assert_eq!(sale.free(&["A1"]), []);
    sale.when(Command::StopWaiting { ticket: ANN }).then_already_applied();
}

#[test]
fn a_waiting_visitor_can_change_their_party_a_limited_number_of_times() {
    let mut sale = sale_where_wait(&[(ANN, 2)]);
    for change in 0..16 {
        sale.execute(wait(ANN, 3 + change % 2));
    }
    sale.when(wait(ANN, 1)).then_refused(Refusal::TooManyChoices { max_choices: 16 });

    assert_eq!(sale.free(&["A1", "A2", "A3"]), []);
    assert_eq!(sale.free(&["A4"]), [ANN]);
}

#[test]
fn a_wait_and_a_call_follow_the_visitor_to_another_device() {
    let mut sale = sale_where_wait(&[(ANN, 2)]);
    let [phone, laptop] = [5, 6].map(visitor_ticket);
    let sign_in = |ticket| Command::Join { ticket, joiner: Joiner::person(Hash(ANN.0)) };

    sale.execute(sign_in(phone));
    assert_eq!([ANN, phone].map(|it| sale.ahead_of(it)), [None, Some(0)]);
    assert_eq!(sale.free(&["A1", "A2"]), [phone]);

    sale.execute(sign_in(laptop));
    assert_eq!(sale.opening.queue().window_occupancy(), 3);
    sale.execute(Command::Enter { ticket: laptop });
    assert_eq!(sale.calls_after(hold(1, laptop, &["A1", "A2"])).ended, [(laptop, CallOutcome::Held)]);
}

#[test]
fn a_party_above_a_lowered_seat_limit_is_called_for_what_it_may_hold() {
    let mut sale = sale_where_wait(&[(ANN, 4)]);
    sale.free(&["A1", "A2"]);

    assert_eq!(sale.calls_after(change_policy(json!({"max_seats": 2}))).called, [ANN]);
    assert_eq!(sale.opening.open_call(&ANN).map(|call| call.seats), Some(2));
}

#[test]
fn a_party_above_a_lowered_seat_limit_is_called_as_soon_as_the_seats_that_it_passed_up_are_too_few() {
    // Gains count only once somebody has waited.
    let mut sale = sale();
    sale.execute(wait_at("Jeju", BEN, 1));
    sale.free(&["A1", "A2", "A3", "A4"]);
    sale.execute(wait(ANN, 4));
    assert_eq!(sale.calls_after(change_policy(json!({"max_seats": 2}))).called, []);

    assert_eq!(sale.calls_after(block(&["A1"])).called, [ANN]);
}

/// Ann has booked two seats in Jeju and joined again. With the returned ticket, she waits for two more in Gangnam.
fn sale_where_a_buyer_waits_again() -> (Scenario, Ticket) {
    let again = Ticket([0x77; 32]);
    let mut sale = sale();
    sale.execute(Command::Enter { ticket: ANN });
    let mut in_jeju = hold(1, ANN, &["A1", "A2"]);
    if let Command::Hold { showing, .. } = &mut in_jeju {
        *showing = showing_id("matinee");
    }
    sale.execute(in_jeju);
    sale.execute(confirm(1, 1, "p-1"));

    sale.execute(Command::Join { ticket: again, joiner: Joiner::person(Hash(ANN.0)) });
    let mut sale = sale.at(at(30));
    sale.run_due_timers();
    sale.execute(wait(again, 2));
    (sale, again)
}

#[test]
fn earlier_bookings_reduce_a_call_only_as_far_as_the_seat_limit_requires() {
    for (max_seats, called_for) in [(5, 2), (3, 1)] {
        let (mut sale, ann) = sale_where_a_buyer_waits_again();
        sale.calls_after(change_policy(json!({"max_seats": max_seats})));

        assert_eq!(sale.free(&["A1", "A2"]), [ann]);
        assert_eq!(sale.opening.open_call(&ann).map(|call| call.seats), Some(called_for));
    }
}

#[test]
fn a_visitor_at_the_seat_limit_is_not_called_until_they_cancel_a_booking() {
    let (mut sale, ann) = sale_where_a_buyer_waits_again();
    sale.calls_after(change_policy(json!({"max_seats": 2})));
    assert_eq!(sale.free(&["A1", "A2"]), []);

    assert_eq!(sale.calls_after(cancel(1)).called, [ann]);
}
