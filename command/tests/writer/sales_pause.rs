//! Tests of the pause after a restore.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use usher_command::writer::WriterConfig;
use usher_events::event::{KeyAction, KeyChange, Party, SalesPause, TicketState};
use usher_events::formats;
use usher_events::ids::{HoldId, Ticket};
use usher_events::time::Timestamp;
use usher_opening::{Command, Refusal};
use uuid::Uuid;

use crate::writer::cluster::{TestCluster, config};
use crate::writer::commands::{
    at, confirm_hold, draw_keys, enter, hold, join, opening, schedule, seat, showing, ticket,
};

const PAUSED: KeyAction = KeyAction::SalesPaused { pause: 1 };
const RESUMED: KeyAction = KeyAction::SalesResumed { pause: 1 };

fn change(action: KeyAction, at: Timestamp) -> KeyChange {
    KeyChange { at, by: "chief".to_owned(), action }
}

/// Tells the owner of `actions`, and lets it finish any takeover that they cause.
fn tell(cluster: &mut TestCluster, actions: &[KeyAction]) {
    let now = cluster.now;
    let mut pause = SalesPause::default();
    actions.iter().for_each(|action| pause.apply(&change(action.clone(), now)));
    cluster.partition(0).set_sales_pause(pause, now, 7);
    run_for(cluster, 1);
}

fn run_for(cluster: &mut TestCluster, seconds: u32) {
    for _ in 0..seconds * 4 {
        cluster.advance_ms(250);
        cluster.append_and_report(0);
        cluster.read_log(0);
    }
}

fn state_of(cluster: &mut TestCluster, visitor: u8) -> TicketState {
    cluster.partition(0).state().openings[&opening()].opening.queue().ticket(&ticket(visitor)).unwrap().0
}

fn assert_refused(cluster: &mut TestCluster, command: Command) {
    let token = cluster.send(0, command);
    cluster.append_and_report(0);
    assert_eq!(*cluster.expect_refused(token).0, Refusal::SalesPaused);
}

/// Changes the seats of visitor 1's hold.
fn swap_to(seats: &[usize]) -> Command {
    Command::Swap {
        hold: HoldId(Uuid::from_u128(1)),
        ticket: ticket(1),
        seats: seats.iter().copied().map(seat).collect(),
        wheelchair: false,
        ticket_types: Default::default(),
    }
}

/// Pauses sales after visitor 1's hold has expired.
fn paused_with_expired_hold() -> TestCluster {
    let mut cluster = TestCluster::with_open_opening();
    cluster.send_ok(0, hold(1, 1, &[0]));
    run_for(&mut cluster, 301);
    tell(&mut cluster, &[PAUSED]);
    cluster
}

fn count_events(cluster: &TestCluster, kind: &str) -> usize {
    cluster.events().iter().filter(|event| event.kind() == kind).count()
}

/// An open opening that nobody has joined.
fn empty_opening(schedule: Command) -> TestCluster {
    let mut cluster = TestCluster::new(1);
    cluster.make_owner(0);
    cluster.send_ok(0, schedule);
    cluster.advance_to(at(1));
    cluster.append_and_report(0);
    cluster
}

#[test]
fn only_the_box_office_takes_seats_but_an_earlier_hold_can_be_retried_and_paid() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.send_ok(0, hold(1, 1, &[0]));
    tell(&mut cluster, &[PAUSED]);

    assert_refused(&mut cluster, hold(2, 2, &[1]));
    assert_refused(&mut cluster, swap_to(&[1]));

    let mut at_the_counter = hold(3, 0, &[2]);
    if let Command::Hold { ticket, .. } = &mut at_the_counter {
        *ticket = Ticket::HOUSE;
    }
    for command in [at_the_counter, hold(1, 1, &[0]), confirm_hold(1, "p-1")] {
        cluster.send_ok(0, command);
    }
}

#[test]
fn a_hold_can_be_reduced_but_gains_no_seat() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.send_ok(0, hold(1, 1, &[0, 1, 2]));
    tell(&mut cluster, &[PAUSED]);

    assert_refused(&mut cluster, swap_to(&[0, 3]));
    cluster.send_ok(0, swap_to(&[0, 1]));
    assert_refused(&mut cluster, swap_to(&[0, 1, 2]));
}

#[test]
fn a_late_payment_is_booked_only_after_the_pause() {
    let mut cluster = paused_with_expired_hold();
    assert_refused(&mut cluster, confirm_hold(1, "p-1"));

    tell(&mut cluster, &[PAUSED, RESUMED]);
    cluster.send_ok(0, confirm_hold(1, "p-1"));
    assert_eq!(count_events(&cluster, "BookingConfirmed"), 1);
}

#[test]
fn a_late_payment_is_due_as_a_refund_once_staff_have_taken_its_seat() {
    let mut cluster = paused_with_expired_hold();
    assert_refused(&mut cluster, confirm_hold(1, "p-1"));

    let mut for_the_lost_booking = hold(2, 0, &[0]);
    if let Command::Hold { ticket, .. } = &mut for_the_lost_booking {
        *ticket = Ticket::HOUSE;
    }
    cluster.send_ok(0, for_the_lost_booking);
    cluster.send_ok(0, confirm_hold(1, "p-1"));
    assert_eq!(["BookingConfirmed", "RefundDue"].map(|kind| count_events(&cluster, kind)), [0, 1]);
}

#[test]
fn visitors_keep_their_turn_and_place_until_two_minutes_after_a_long_pause() {
    let mut cluster = TestCluster::with_open_opening();
    tell(&mut cluster, &[PAUSED]);
    cluster.send_ok(0, Command::Leave { ticket: ticket(2) });
    run_for(&mut cluster, 1_000);
    assert_eq!([1, 3].map(|it| state_of(&mut cluster, it)), [TicketState::Inside, TicketState::Waiting]);

    tell(&mut cluster, &[PAUSED, RESUMED]);
    cluster.send_ok(0, enter(3));
    cluster.send_ok(0, hold(1, 3, &[0]));
    run_for(&mut cluster, 120);
    assert_eq!(state_of(&mut cluster, 1), TicketState::Inside);
    run_for(&mut cluster, 31);
    assert_eq!(state_of(&mut cluster, 1), TicketState::Spent, "deadlines must run again");
}

#[test]
fn a_pause_writes_nothing_while_nobody_has_their_turn_and_timers_still_run() {
    let mut cluster = empty_opening(schedule(&draw_keys("k")));
    tell(&mut cluster, &[PAUSED]);
    cluster.send_ok(0, join(1));
    let end = cluster.end_offset();
    run_for(&mut cluster, 100);
    assert_eq!((cluster.end_offset(), state_of(&mut cluster, 1)), (end, TicketState::Waiting));

    cluster.advance_to(at(36_000));
    cluster.append_and_report(0);
    assert_eq!(cluster.events().last().unwrap().kind(), "OpeningClosed");
}

/// Visitor 1 waits for one seat at a venue where staff have blocked all.
fn with_waiting_visitor() -> TestCluster {
    let Command::Schedule(mut sale) = schedule(&draw_keys("k")) else { panic!("expected a schedule") };
    sale.policy.only_while_seats_last = true;
    sale.showings[0].venue = Some("Lumen".to_owned());
    let mut cluster = empty_opening(Command::Schedule(sale));
    cluster.send_ok(0, join(1));
    run_for(&mut cluster, 1);
    cluster.send_ok(0, enter(1));

    let seats = (0..6).map(seat).collect();
    cluster.send_ok(0, Command::BlockSeats { showing: showing(), seats, reason: "a school".to_owned() });
    let party = Party { seats: 1, wheelchair: false };
    cluster.send_ok(0, Command::WaitForVenue { ticket: ticket(1), venue: "Lumen".to_owned(), party });
    cluster
}

#[test]
fn a_waiting_visitor_is_called_only_when_sales_resume_however_long_the_pause() {
    for pause_s in [1, 7_200] {
        let mut cluster = with_waiting_visitor();
        tell(&mut cluster, &[PAUSED]);
        cluster.send_ok(0, Command::UnblockSeats { showing: showing(), seats: vec![seat(0)] });
        run_for(&mut cluster, pause_s);
        cluster.send_ok(0, join(2));
        assert_eq!(count_events(&cluster, "VisitorsCalled"), 0);

        tell(&mut cluster, &[PAUSED, RESUMED]);
        assert_eq!(
            [1, 2].map(|it| state_of(&mut cluster, it)),
            [TicketState::Admitted, TicketState::Waiting]
        );
    }
}

#[test]
fn a_waiting_room_without_seats_keeps_admitting() {
    let Command::Schedule(mut room) = schedule(&draw_keys("k")) else { panic!("expected a schedule") };
    room.showings.clear();
    let mut cluster = empty_opening(Command::Schedule(room));
    tell(&mut cluster, &[PAUSED]);

    cluster.send_ok(0, join(1));
    run_for(&mut cluster, 1);
    assert_eq!(state_of(&mut cluster, 1), TicketState::Admitted);
}

#[test]
fn the_end_of_an_earlier_pause_does_not_end_a_later_one() {
    let mut cluster = TestCluster::with_open_opening();
    tell(&mut cluster, &[KeyAction::SalesPaused { pause: 2 }, PAUSED, RESUMED]);
    assert_refused(&mut cluster, hold(1, 1, &[0]));
}

#[test]
fn a_pause_is_logged_only_once_older_instances_are_gone() {
    let format = Arc::new(AtomicU32::new(4));
    let mut cluster = TestCluster::with_config(1, WriterConfig { format: Arc::clone(&format), ..config() });
    cluster.make_owner(0);

    for (readable, logged) in [(4, 0), (formats::NEWEST, 1)] {
        format.store(readable, Ordering::Relaxed);
        let now = cluster.now;
        cluster.partition(0).record_keys(vec![change(PAUSED, now)], now);
        run_for(&mut cluster, 1);
        assert_eq!(cluster.partition(0).state().keys.changes.len(), logged);
    }
}
