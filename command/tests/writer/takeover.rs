//! Tests of when an instance takes a partition over and starts serving.

use usher_command::writer::{Owner, WriterConfig};
use usher_events::event::{Event, WriterClaimed};
use usher_events::ids::{CommandId, Hash};
use usher_events::time::Timestamp;
use usher_log::record::{Headers, Record};
use usher_log::tenure::FencingToken;
use usher_opening::{Command, DueTimer};
use uuid::Uuid;

use crate::writer::cluster::{COMMAND_TIMEOUT_S, TestCluster, config};
use crate::writer::commands::{at, draw_keys, join, opening, schedule};

#[test]
fn commands_wait_during_a_takeover_and_are_decided_after_it() {
    let mut cluster = TestCluster::new(1);
    cluster.set_wanted(0, true);
    let early = cluster.send(0, schedule(&draw_keys("k")));
    cluster.append_next_records(0, 1);
    cluster.deliver_reports(0);
    let earlier = cluster.send(0, join(1));
    assert!(!cluster.is_serving(0), "a writer must not serve before it has replayed its takeover");
    cluster.expect_no_reply(early);
    cluster.read_log(0);
    assert!(cluster.is_serving(0));
    assert_eq!(*cluster.owner(0), Owner::Me);
    cluster.append_and_report(0);
    cluster.expect_done(early);
    cluster.expect_done(earlier);
}

#[test]
fn a_command_that_times_out_without_an_owner_gets_unknown_and_is_dropped() {
    let mut cluster = TestCluster::new(1);
    let first = cluster.send(0, schedule(&draw_keys("k")));
    cluster.advance_ms(1_000);
    let second = cluster.send(0, join(1));
    cluster.advance_to(Timestamp(cluster.now.0 + COMMAND_TIMEOUT_S * 1_000 - 1_001));
    cluster.expect_no_reply(first);
    cluster.advance_ms(1);
    cluster.expect_unknown(first);
    cluster.expect_no_reply(second);
    cluster.advance_ms(1_000);
    cluster.expect_unknown(second);
    cluster.make_owner(0);
    assert_eq!(cluster.events(), [], "a timed-out command must not be decided later");
}

#[test]
fn an_unassigned_instance_does_not_take_over() {
    let mut cluster = TestCluster::new(1);
    cluster.advance_ms(60_000);
    assert_eq!(cluster.in_flight_count(0), 0);
    assert_eq!(*cluster.owner(0), Owner::Nobody);
}

#[test]
fn no_takeover_starts_before_the_instance_has_caught_up() {
    let mut cluster = TestCluster::with_scheduled_opening();
    let late = cluster.add_node(config());
    let end = cluster.end_offset();
    cluster.partition(late).catch_up_to(end);
    cluster.set_wanted(late, true);
    cluster.advance_ms(60_000);
    assert_eq!(cluster.in_flight_count(late), 0);
    cluster.read_log(late);
    assert_eq!(cluster.in_flight_count(late), 1, "the takeover must start once the instance has caught up");
}

#[test]
fn a_takeover_whose_record_is_lost_is_retried_after_a_backoff() {
    let mut cluster = TestCluster::new(1);
    cluster.set_wanted(0, true);
    cluster.lose_next_records(0, 1);
    cluster.deliver_reports(0);
    assert_eq!(cluster.in_flight_count(0), 0, "the retry must wait for the backoff");
    cluster.advance_ms(100);
    cluster.complete_takeover(0);
    assert!(cluster.is_serving(0));
}

#[test]
fn an_instance_with_over_ten_seconds_of_clock_skew_does_not_serve() {
    for (behind_ms, serves) in [(10_000, true), (10_001, false)] {
        let mut cluster = TestCluster::new(1);
        cluster.set_wanted(0, true);
        // Stamp the takeover with a log clock that is behind this instance's.
        cluster.now = Timestamp(cluster.now.0 - behind_ms);
        cluster.append_next_records(0, 1);
        cluster.now = Timestamp(cluster.now.0 + behind_ms);
        cluster.deliver_reports(0);
        cluster.read_log(0);
        assert_eq!(cluster.is_serving(0), serves, "with the log's clock {behind_ms} ms behind");
    }
    let mut ahead = TestCluster::new(1);
    ahead.set_wanted(0, true);
    ahead.now = Timestamp(ahead.now.0 + 10_001);
    ahead.append_next_records(0, 1);
    ahead.now = Timestamp(ahead.now.0 - 10_001);
    ahead.deliver_reports(0);
    ahead.read_log(0);
    assert!(!ahead.is_serving(0));
    assert!(ahead.blocking_error(0).contains("clock"), "{}", ahead.blocking_error(0));
    ahead.advance_ms(10_000);
    ahead.complete_takeover(0);
    assert!(ahead.is_serving(0), "the instance must serve once the clocks agree");
    assert_eq!(ahead.blocking_error(0), "");
}

#[test]
fn an_instance_with_the_wrong_draw_key_does_not_take_over() {
    let mut cluster = TestCluster::with_scheduled_opening();
    for wrong in [draw_keys("z"), {
        let keys = vec![("another".to_owned(), "k".repeat(32).into())];
        std::sync::Arc::new(usher_command::draw_keys::DrawKeys::new(keys).unwrap())
    }] {
        let other = cluster.add_node(WriterConfig { draw_keys: wrong, ..config() });
        cluster.read_log(other);
        cluster.set_wanted(other, true);
        cluster.advance_ms(20_000);
        assert_eq!(cluster.in_flight_count(other), 0);
        assert!(
            cluster.blocking_error(other).contains("does not match the commitment"),
            "{}",
            cluster.blocking_error(other)
        );
    }
    cluster.read_log(1);
    cluster.set_wanted(1, true);
    assert_eq!(cluster.in_flight_count(1), 1, "an instance with the right keys must take over");
}

#[test]
fn an_opening_does_not_need_its_draw_key_after_the_draw() {
    let mut cluster = TestCluster::with_scheduled_opening();
    cluster.advance_to(at(1));
    cluster.append_and_report(0);
    let other = cluster.add_node(WriterConfig { draw_keys: draw_keys("z"), ..config() });
    cluster.read_log(other);
    cluster.set_wanted(other, true);
    assert_eq!(cluster.in_flight_count(other), 1);
}

#[test]
fn an_instance_waits_at_least_a_second_before_taking_a_partition_back() {
    let mut cluster = TestCluster::new(2);
    cluster.set_wanted(1, true);
    cluster.set_wanted(0, true);
    cluster.append_next_records(0, 1);
    cluster.deliver_reports(0);
    cluster.read_log(1);
    cluster.append_next_records(1, 1);
    // Both takeovers are in the log. The second wins and ends the first one's tenure.
    cluster.deliver_reports(1);
    cluster.read_log(1);
    cluster.read_log(0);
    assert!(cluster.is_serving(1) && !cluster.is_serving(0));
    cluster.advance_ms(999);
    assert_eq!(cluster.in_flight_count(0), 0);
    cluster.advance_ms(501);
    assert_eq!(cluster.in_flight_count(0), 1, "the instance must try to take the partition back");
}

/// Builds a record with an event type that this binary does not know.
fn record_with_unknown_event(tenure: u64, n: u64) -> Record {
    let headers = Headers {
        tenure,
        n,
        seq: 2,
        command_id: CommandId(Uuid::from_u128(1)),
        digest: Hash::default(),
        actor: "operator:desk".into(),
        chain: Hash::default(),
    };
    let value = br#"{"type":"SeatsPainted","v":1,"at":1}"#.to_vec();
    Record { key: Some(opening()), value: value.into(), headers }
}

#[test]
fn an_undecodable_record_prevents_takeovers() {
    let mut cluster = TestCluster::new(2);
    let takeover = WriterClaimed {
        at: cluster.now,
        address: "http://newer".to_owned(),
        version: "99.0.0".to_owned(),
        partitions: 1,
        sales_paused: false,
    };
    let takeover =
        Record::for_writer(FencingToken { tenure: 5, n: 0 }, &Event::WriterClaimed(takeover)).unwrap();
    cluster.append_external(takeover);
    cluster.append_external(record_with_unknown_event(5, 1));
    cluster.read_log(0);
    cluster.set_wanted(0, true);
    let waiting = cluster.send(0, join(1));
    cluster.advance_ms(60_000);
    assert_eq!(cluster.in_flight_count(0), 0);
    cluster.expect_unknown(waiting);
    assert_eq!(cluster.partition(0).state().position, 1, "replay must stop before the undecodable record");
    assert!(
        cluster.blocking_error(0).starts_with("record at offset 1 cannot be folded"),
        "{}",
        cluster.blocking_error(0)
    );
}

#[test]
fn a_terminal_read_error_prevents_takeovers() {
    let mut cluster = TestCluster::new(1);
    cluster.partition(0).on_read_error("a record is in format 2".to_owned(), Timestamp(0));
    cluster.set_wanted(0, true);
    cluster.advance_ms(60_000);
    assert_eq!(cluster.in_flight_count(0), 0);
    assert_eq!(cluster.blocking_error(0), "a record is in format 2");
}

#[test]
fn an_undecodable_fenced_record_is_ignored() {
    let mut cluster = TestCluster::with_scheduled_opening();
    cluster.append_external(record_with_unknown_event(5, 1));
    cluster.set_wanted(0, false);
    cluster.make_owner(1);
    cluster.send_ok(1, join(1));
}

#[test]
fn a_follower_has_the_owners_state_but_runs_no_timers() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.read_log(1);
    let opening_json = |cluster: &mut TestCluster, node| {
        let chained = &cluster.partition(node).state().openings[&opening()];
        serde_json::to_value(&chained.opening).unwrap()
    };
    assert_eq!(opening_json(&mut cluster, 1), opening_json(&mut cluster, 0));
    let due = cluster.partition(1).state().openings[&opening()].opening.due(at(700));
    assert!(matches!(due, Some(DueTimer::Decide(Command::EndVisits))), "{due:?}");
    cluster.now = at(700);
    cluster.tick(1);
    assert_eq!(cluster.in_flight_count(1), 0, "a follower must not run timers");
}
