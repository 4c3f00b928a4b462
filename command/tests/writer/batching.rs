//! Tests which commands wait for their batch, and which need no record at all.

use usher_command::writer::Read;
use usher_events::time::Timestamp;

use crate::writer::cluster::TestCluster;
use crate::writer::commands::{enter, hold, join, ticket};

/// An owner that has had two joins every millisecond for a while, and has sent and confirmed them all.
fn during_a_rush() -> TestCluster {
    let mut cluster = TestCluster::with_open_opening();
    for visitor in (10..70).step_by(2) {
        cluster.advance_ms(1);
        cluster.send_together(0, [join(visitor), join(visitor + 1)]);
    }
    cluster.advance_ms(4);
    cluster.append_and_report(0);
    assert_eq!(cluster.partition(0).in_flight(), 0);
    cluster
}

#[test]
fn joins_that_arrive_fast_leave_together_after_twenty_milliseconds() {
    let mut cluster = during_a_rush();
    for visitor in 100..120 {
        cluster.send(0, join(visitor));
        assert_eq!(cluster.in_flight_count(0), 0);
        cluster.advance_ms(1);
    }
    assert_eq!(cluster.in_flight_count(0), 20);
}

#[test]
fn waiting_joins_leave_when_no_more_arrive() {
    let mut cluster = during_a_rush();
    cluster.send(0, join(100));
    let due = cluster.partition(0).next_tick();
    assert_eq!(due, Timestamp(cluster.now.0 + 4));
    cluster.advance_to(due);
    assert_eq!(cluster.in_flight_count(0), 1);
}

#[test]
fn a_full_batch_of_joins_leaves_at_once() {
    let mut cluster = during_a_rush();
    (100..164).for_each(|visitor| _ = cluster.send(0, join(visitor)));
    assert_eq!(cluster.in_flight_count(0), 64);
}

#[test]
fn a_buyers_command_sends_the_waiting_joins_at_once_even_if_it_is_refused() {
    for (command, record_count) in [(hold(1, 1, &[0]), 2), (enter(3), 1)] {
        let mut cluster = during_a_rush();
        cluster.send(0, join(100));
        cluster.send(0, command);
        assert_eq!(cluster.in_flight_count(0), record_count);
    }
}

#[test]
fn a_lone_join_after_a_rush_does_not_wait() {
    let mut cluster = during_a_rush();
    cluster.advance_ms(50);
    cluster.send_ok(0, join(100));
}

#[test]
fn the_joins_of_a_single_fast_client_do_not_wait() {
    let mut cluster = TestCluster::with_open_opening();
    for visitor in 10..110 {
        cluster.advance_ms(1);
        cluster.send_ok(0, join(visitor));
    }
}

#[test]
fn a_receipt_needs_a_record_only_until_the_tickets_number_is_confirmed() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.send(0, join(9));
    let (early, _) = cluster.read(0, Read::receipt(ticket(9)));
    cluster.expect_no_reply(early);
    cluster.append_and_report(0);
    cluster.expect_done(early);
    cluster.advance_ms(5_000);
    let (later, _) = cluster.read(0, Read::receipt(ticket(9)));
    assert_eq!((cluster.expect_done(later), cluster.in_flight_count(0)), (cluster.end_offset(), 0));
}
