//! Tests that time without service is not held against visitors.

use usher_events::event::{Event, TicketState};

use crate::writer::cluster::TestCluster;
use crate::writer::commands::{at, hold, join, opening, ticket};

/// When the visits of visitors 1 and 2 end, in seconds after the opening time, unless they are extended.
const VISIT_END_S: i64 = 602;

/// An owner with visitors 1 and 2 inside, five seconds before their visits end.
fn five_seconds_left() -> TestCluster {
    let mut cluster = TestCluster::with_open_opening();
    cluster.advance_to(at(VISIT_END_S - 5));
    cluster
}

/// Stores the node's records and lets it read them, until it serves and has nothing in flight.
fn settle(cluster: &mut TestCluster, node: usize) {
    for _ in 0..5 {
        cluster.advance_ms(100);
        cluster.append_and_report(node);
        cluster.read_log(node);
    }
    assert!(cluster.is_serving(node) && cluster.in_flight_count(node) == 0);
}

/// Runs the owner until visitor 1's visit ends, and returns that second.
fn second_of_visit_end(cluster: &mut TestCluster, node: usize) -> i64 {
    settle(cluster, node);
    while cluster.partition(node).state().openings[&opening()].opening.queue().ticket(&ticket(1)).unwrap().0
        == TicketState::Inside
    {
        cluster.advance_ms(500);
        cluster.append_and_report(node);
    }
    let ended = cluster.events().into_iter().find(|event| matches!(event, Event::VisitsEnded(_)));
    ended.unwrap().at().ms_since(at(0)) / 1_000
}

fn takeover_count(cluster: &TestCluster) -> usize {
    cluster.log.records(0, 0, usize::MAX).iter().filter(|stored| stored.record.stamp().is_takeover()).count()
}

/// Stores the node's takeover at once, but lets it read that back only `seconds` later.
fn read_takeover_after(cluster: &mut TestCluster, node: usize, seconds: i64) {
    cluster.append_next_records(node, 1);
    cluster.deliver_reports(node);
    cluster.now = cluster.now.plus_s(seconds.try_into().unwrap());
    cluster.read_log(node);
}

#[test]
fn a_takeover_that_is_read_back_late_is_repeated_so_that_the_grace_period_starts_with_service() {
    let mut cluster = five_seconds_left();
    cluster.set_wanted(0, false);
    cluster.read_log(1);
    cluster.set_wanted(1, true);
    read_takeover_after(&mut cluster, 1, 37);
    assert_eq!(second_of_visit_end(&mut cluster, 1), VISIT_END_S - 5 + 37 + 30);
}

#[test]
fn a_slow_takeover_is_repeated_only_once() {
    let mut cluster = TestCluster::new(1);
    cluster.set_wanted(0, true);
    read_takeover_after(&mut cluster, 0, 37);
    assert!(!cluster.is_serving(0));
    read_takeover_after(&mut cluster, 0, 37);
    assert!(cluster.is_serving(0));
}

#[test]
fn a_takeover_that_takes_ten_seconds_is_not_repeated() {
    let mut cluster = TestCluster::new(1);
    cluster.set_wanted(0, true);
    read_takeover_after(&mut cluster, 0, 10);
    assert!(cluster.is_serving(0));
}

#[test]
fn each_pause_of_more_than_ten_seconds_extends_deadlines_from_its_end() {
    let mut cluster = five_seconds_left();
    for seconds in [11, 60] {
        cluster.pause(0, seconds);
        settle(&mut cluster, 0);
        cluster.advance_ms(2_500);
    }
    assert_eq!(second_of_visit_end(&mut cluster, 0), VISIT_END_S - 5 + 11 + 3 + 60 + 30);
}

#[test]
fn a_pause_of_ten_seconds_extends_nothing() {
    let mut cluster = five_seconds_left();
    cluster.pause(0, 10);
    assert_eq!(second_of_visit_end(&mut cluster, 0), VISIT_END_S + 5);
    assert_eq!(takeover_count(&cluster), 1);
}

#[test]
fn commands_that_arrive_after_a_pause_wait_for_the_extended_deadlines() {
    let mut cluster = five_seconds_left();
    let before = cluster.send(0, join(4));
    cluster.pause(0, 11);
    let after = cluster.send(0, hold(1, 1, &[0]));
    assert_eq!(cluster.in_flight_count(0), 1, "only the command from before the pause may be in flight");
    settle(&mut cluster, 0);
    assert!(cluster.reply(before).is_some());
    cluster.expect_done(after);
}

#[test]
fn a_writer_that_needs_long_to_start_each_tenure_still_serves() {
    let mut cluster = five_seconds_left();
    cluster.pause(0, 11);
    cluster.complete_takeover(0);
    cluster.pause(0, 11);
    cluster.send_ok(0, join(4));
}

#[test]
fn an_expiry_is_not_written_while_an_acknowledgement_is_late() {
    let mut cluster = five_seconds_left();
    cluster.send(0, join(4));
    cluster.append_next_records(0, 1);
    for _ in 0..20 {
        cluster.advance_ms(1_000);
        assert_eq!(cluster.in_flight_count(0), 0);
    }
    cluster.deliver_reports(0);
    assert_eq!(second_of_visit_end(&mut cluster, 0), VISIT_END_S - 5 + 20 + 30);
}

#[test]
fn commands_that_were_held_back_during_a_short_silence_count_from_when_they_arrived() {
    let mut cluster = five_seconds_left();
    cluster.send(0, join(4));
    cluster.advance_ms(4_000);
    let in_time = cluster.send(0, hold(1, 1, &[0]));
    cluster.advance_ms(3_000);
    cluster.append_and_report(0);
    cluster.expect_done(in_time);
    assert_eq!(takeover_count(&cluster), 1);
}

#[test]
fn an_expiry_is_not_sent_to_an_unreachable_log_that_may_store_it_later() {
    let mut cluster = five_seconds_left();
    cluster.partition(0).on_log_unreachable(at(VISIT_END_S - 5));
    cluster.advance_to(at(VISIT_END_S));
    cluster.advance_to(at(VISIT_END_S + 20));
    assert_eq!(second_of_visit_end(&mut cluster, 0), VISIT_END_S + 20 + 30);
}

#[test]
fn an_idle_owner_extends_deadlines_when_the_log_returns_after_more_than_ten_seconds() {
    for (outage_s, visit_end_s) in [(10, VISIT_END_S), (11, VISIT_END_S - 1 + 30)] {
        let mut cluster = TestCluster::with_open_opening();
        cluster.partition(0).on_log_unreachable(at(VISIT_END_S - 1 - outage_s));
        cluster.advance_to(at(VISIT_END_S - 1));
        cluster.check_end_offset(0);
        assert_eq!(second_of_visit_end(&mut cluster, 0), visit_end_s, "after {outage_s} s");
    }
}
