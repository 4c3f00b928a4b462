//! Tests that a reply is sent only once the state that it reflects is durable, and carries that log position.

use usher_command::writer::{Priority, Read, Reply, WriterConfig};
use usher_events::event::{Event, TicketState};
use usher_events::ids::PlanName;
use usher_events::plan::Seat;
use usher_events::time::Timestamp;
use usher_log::record::MAX_RECORD_BYTES;
use usher_opening::{Command, CommandResult, Refusal, SeatProblem};

use crate::writer::cluster::{COMMAND_TIMEOUT_S, TestCluster, config};
use crate::writer::commands::{draw_keys, enter, hold, join, schedule, set_message_command};

#[test]
fn a_success_reply_waits_until_its_event_is_durable() {
    let mut cluster = TestCluster::with_scheduled_opening();
    let token = cluster.send(0, join(1));
    cluster.expect_no_reply(token);
    cluster.append_next_records(0, 1);
    cluster.expect_no_reply(token);
    cluster.deliver_reports(0);
    assert_eq!(cluster.expect_done(token), cluster.end_offset());
}

#[test]
fn a_success_reply_waits_until_every_earlier_record_is_confirmed() {
    let mut cluster = TestCluster::with_scheduled_opening();
    let tokens = [cluster.send(0, join(1)), cluster.send(0, join(2))];
    cluster.append_next_records(0, 1);
    let first = cluster.take_reports(0);
    cluster.append_next_records(0, 1);
    cluster.deliver_reports(0);
    for token in tokens {
        cluster.expect_no_reply(token);
    }
    cluster.deliver_given_reports(0, first);
    for token in tokens {
        cluster.expect_done(token);
    }
}

#[test]
fn a_slow_append_times_out_as_unknown_but_still_takes_effect() {
    let mut cluster = TestCluster::with_scheduled_opening();
    let token = cluster.send(0, join(1));
    cluster.advance_ms(COMMAND_TIMEOUT_S * 1_000 - 1);
    cluster.expect_no_reply(token);
    cluster.advance_ms(1);
    cluster.expect_unknown(token);
    cluster.append_and_report(0);
    let again = cluster.send(0, join(1));
    cluster.append_and_report(0);
    assert!(
        matches!(cluster.reply(again), Some(Reply::Done { created: false, .. })),
        "the timed-out join must have taken effect"
    );
}

#[test]
fn a_command_sees_the_effects_of_earlier_unconfirmed_commands() {
    let mut cluster = TestCluster::with_open_opening();
    let held = cluster.send(0, hold(1, 1, &[0, 1]));
    let refused = cluster.send(0, hold(2, 2, &[1]));
    let end = cluster.end_offset();
    cluster.expect_no_reply(refused);
    cluster.append_and_report(0);
    assert_eq!(cluster.expect_done(held), end + 1);
    let (refusal, position) = cluster.expect_refused(refused);
    assert_eq!(position, end + 1, "a refusal must report the position that it was decided at");
    let Refusal::SeatsTaken { conflicts, .. } = refusal else { panic!("{refusal:?}") };
    assert_eq!((conflicts.len(), conflicts[0].why), (1, SeatProblem::Held));
}

#[test]
fn a_refusal_waits_only_for_records_in_flight_when_it_was_decided() {
    let mut cluster = TestCluster::with_open_opening();
    let invalid_command = || Command::SetMessage { message: Some(String::new()) };
    let immediate = cluster.send(0, invalid_command());
    cluster.expect_refused(immediate);
    let held = cluster.send(0, hold(1, 1, &[0]));
    let refused = cluster.send(0, hold(2, 2, &[0]));
    let later = cluster.send(0, join(9));
    cluster.expect_no_reply(refused);
    cluster.append_next_records(0, 1);
    cluster.deliver_reports(0);
    cluster.expect_done(held);
    cluster.expect_refused(refused);
    cluster.expect_no_reply(later);
}

#[test]
fn an_idle_writer_proves_ownership_with_a_heartbeat_before_refusing_a_command() {
    let mut cluster = TestCluster::with_open_opening();
    let invalid_command = || Command::SetMessage { message: Some(String::new()) };
    let end = cluster.end_offset();
    cluster.now = Timestamp(cluster.now.0 + 1_001);
    let tokens = cluster.send_together(0, [invalid_command(), enter(9)]);
    for token in tokens {
        cluster.expect_no_reply(token);
    }
    cluster.append_and_report(0);
    for token in tokens {
        assert_eq!(
            cluster.expect_refused(token).1,
            end,
            "a refusal must report the position that it was decided at"
        );
    }
    assert_eq!((cluster.heartbeat_count(), cluster.end_offset()), (1, end + 1));
    let immediate = cluster.send(0, invalid_command());
    cluster.expect_refused(immediate);
}

#[test]
fn a_suspended_writer_does_not_refuse_from_stale_state() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.now = Timestamp(cluster.now.0 + 20_000);
    cluster.make_owner(1);
    cluster.send_ok(1, join(9));
    // The old owner knows neither the new ticket nor that it has been replaced.
    let left = cluster.send(0, enter(9));
    cluster.expect_no_reply(left);
    cluster.append_and_report(0);
    cluster.expect_no_reply(left);
    assert!(!cluster.is_serving(0));
}

/// Lets instance 1 take over and accept a join, unnoticed by instance 0, which must then not call the ticket unknown.
fn assert_no_stale_refusal_after_a_competing_takeover(mut cluster: TestCluster) {
    cluster.send_ok(0, join(8));
    cluster.complete_takeover(1);
    cluster.send_ok(1, join(9));
    let entry = cluster.send(0, enter(9));
    cluster.append_and_report(0);
    cluster.expect_no_reply(entry);
    assert!(!cluster.is_serving(0));
}

#[test]
fn a_new_owner_does_not_refuse_from_stale_state_if_a_competing_takeover_lands_late() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.read_log(1);
    cluster.set_wanted(1, true);
    cluster.set_wanted(0, false);
    cluster.make_owner(0);
    assert_no_stale_refusal_after_a_competing_takeover(cluster);
}

#[test]
fn an_owner_without_contact_to_its_group_does_not_refuse_from_stale_state() {
    let mut cluster = TestCluster::with_open_opening();
    let now = cluster.now;
    cluster.partition(0).expect_competition(now);
    cluster.read_log(1);
    cluster.set_wanted(1, true);
    assert_no_stale_refusal_after_a_competing_takeover(cluster);
}

#[test]
fn a_refusal_based_on_a_lost_record_is_not_sent() {
    let mut cluster = TestCluster::with_open_opening();
    let held = cluster.send(0, hold(1, 1, &[0]));
    let refused = cluster.send(0, hold(2, 2, &[0]));
    cluster.lose_next_records(0, 1);
    // The failed append ends the tenure, so neither caller gets a reply yet.
    cluster.deliver_reports(0);
    cluster.expect_no_reply(held);
    cluster.expect_no_reply(refused);
    assert!(!cluster.is_serving(0));
}

#[test]
fn no_op_commands_wait_for_one_shared_writer_heartbeat() {
    let mut cluster = TestCluster::with_open_opening();
    let end = cluster.end_offset();
    // Submit in one batch, so that all are decided before any output is taken.
    let tokens = cluster.send_together(0, [enter(1), enter(2), enter(1)]);
    for token in tokens {
        cluster.expect_no_reply(token);
    }
    assert_eq!((cluster.in_flight_count(0), cluster.heartbeat_count()), (1, 0));
    cluster.append_and_report(0);
    for token in tokens {
        assert_eq!(
            cluster.expect_done(token),
            end,
            "a reply must report the position that it was decided at"
        );
        let Some(Reply::Done { created: false, resource, .. }) = cluster.reply(token) else { panic!() };
        assert!(matches!(resource.as_ref(), CommandResult::Entry { state: TicketState::Inside, .. }));
    }
    assert_eq!(cluster.heartbeat_count(), 1);
}

#[test]
fn a_no_op_command_needs_no_writer_heartbeat_if_an_event_follows() {
    let mut cluster = TestCluster::with_open_opening();
    let [already, joined] = cluster.send_together(0, [enter(1), join(9)]);
    cluster.append_and_report(0);
    cluster.expect_done(already);
    cluster.expect_done(joined);
    assert_eq!(cluster.heartbeat_count(), 0);
}

#[test]
fn the_reply_to_a_no_op_command_waits_until_a_later_record_is_confirmed() {
    let mut cluster = TestCluster::with_open_opening();
    let joined = cluster.send(0, join(9));
    let already = cluster.send(0, enter(1));
    cluster.append_next_records(0, 1);
    cluster.deliver_reports(0);
    cluster.expect_done(joined);
    cluster.expect_no_reply(already);
    cluster.append_and_report(0);
    cluster.expect_done(already);
}

#[test]
fn a_retry_gets_its_reply_once_the_original_is_durable() {
    let mut cluster = TestCluster::with_open_opening();
    let first = cluster.send(0, hold(1, 1, &[0]));
    let again = cluster.send(0, hold(1, 1, &[0]));
    cluster.expect_no_reply(again);
    cluster.append_and_report(0);
    let position = cluster.expect_done(first);
    assert_eq!(cluster.expect_done(again), position);
    assert!(matches!(cluster.reply(again), Some(Reply::Done { created: false, .. })));
    let later = cluster.send(0, hold(1, 1, &[0]));
    cluster.expect_done(later);
    assert_eq!(cluster.in_flight_count(0), 0, "a retry must not append a record");
}

#[test]
fn waiting_commands_are_decided_again_after_a_failed_append() {
    let mut cluster = TestCluster::with_open_opening();
    let before = cluster.events().len();
    let held = cluster.send(0, hold(1, 1, &[0]));
    let refused = cluster.send(0, hold(2, 2, &[0]));
    let joined = cluster.send(0, join(9));
    // The first record is lost, so fencing invalidates the second although it is appended.
    cluster.lose_next_records(0, 1);
    cluster.append_next_records(0, 1);
    cluster.deliver_reports(0);
    assert!(!cluster.is_serving(0));
    cluster.advance_ms(1_000);
    cluster.read_log(0);
    cluster.complete_takeover(0);
    assert!(cluster.is_serving(0));
    cluster.append_and_report(0);
    cluster.expect_done(held);
    cluster.expect_refused(refused);
    cluster.expect_done(joined);
    let events = cluster.events();
    let held = |event: &&Event| matches!(event, Event::SeatsHeld(_));
    assert_eq!(events[before..].iter().filter(held).count(), 1);
    assert_eq!(cluster.partition(0).state().voids, 1);
}

#[test]
fn an_append_reported_at_an_unexpected_offset_ends_the_tenure() {
    let mut cluster = TestCluster::with_scheduled_opening();
    let token = cluster.send(0, join(1));
    cluster.append_next_records(0, 1);
    let mut reports = cluster.take_reports(0);
    reports[0].outcome = Ok(0);
    cluster.deliver_given_reports(0, reports);
    assert!(!cluster.is_serving(0));
    cluster.expect_no_reply(token);
    cluster.advance_ms(1_000);
    cluster.read_log(0);
    cluster.complete_takeover(0);
    cluster.append_and_report(0);
    assert!(
        matches!(cluster.reply(token), Some(Reply::Done { created: false, .. })),
        "the retry must find the original command in the log"
    );
}

#[test]
fn commands_beyond_the_in_flight_limit_wait() {
    let mut cluster = TestCluster::with_config(1, WriterConfig { max_in_flight: 2, ..config() });
    cluster.make_owner(0);
    cluster.send_ok(0, schedule(&draw_keys("k")));
    let tokens: Vec<u64> = (1..=5).map(|visitor| cluster.send(0, join(visitor))).collect();
    assert_eq!(cluster.in_flight_count(0), 2);
    cluster.append_next_records(0, 1);
    cluster.deliver_reports(0);
    assert_eq!(cluster.in_flight_count(0), 2);
    cluster.append_and_report(0);
    for token in tokens {
        cluster.expect_done(token);
    }
}

#[test]
fn replies_carry_the_log_position_that_they_reflect() {
    let mut cluster = TestCluster::with_scheduled_opening();
    let tokens =
        [cluster.send(0, join(1)), cluster.send(0, join(1)), cluster.send(0, set_message_command("Welcome"))];
    cluster.append_and_report(0);
    let positions = tokens.map(|token| cluster.expect_done(token));
    let end = cluster.end_offset();
    assert_eq!(positions, [end - 1, end - 1, end]);
}

#[test]
fn an_oversized_event_is_refused_without_ending_the_tenure() {
    let mut cluster = TestCluster::new(1);
    cluster.make_owner(0);
    let Command::Schedule(mut large_schedule) = schedule(&draw_keys("k")) else {
        panic!("expected `Command::Schedule`")
    };
    let mut plan = large_schedule.plans.values().next().unwrap().clone();
    let row = &mut plan.seating.zones[0].rows[0].seats;
    let seat = row[0].clone();
    row.extend(
        (0..90_000).map(|i| Seat { seat_guid: crate::writer::commands::seat(1_000 + i), ..seat.clone() }),
    );
    large_schedule.plans.extend((0..3).map(|i| (PlanName::new(&format!("hall-{i}")).unwrap(), plan.clone())));
    let token = cluster.send(0, Command::Schedule(large_schedule));
    let (refusal, _) = cluster.expect_refused(token);
    assert_eq!(*refusal, Refusal::TooLarge { max_bytes: MAX_RECORD_BYTES });
    assert_eq!(cluster.in_flight_count(0), 0);
    cluster.send_ok(0, schedule(&draw_keys("k")));
}

#[test]
fn only_a_read_that_proves_ownership_waits_for_another_record() {
    let mut cluster = TestCluster::with_open_opening();
    let state = || Read::new(Priority::High, |opening| Ok(opening.state()));

    let (plain, _) = cluster.read(0, state());
    assert_eq!((cluster.expect_done(plain), cluster.in_flight_count(0)), (cluster.end_offset(), 0));

    let (proving, _) = cluster.read(0, state().proving_ownership());
    cluster.expect_no_reply(proving);
    cluster.append_and_report(0);
    cluster.expect_done(proving);
}
