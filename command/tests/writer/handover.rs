//! Tests of a partition moving from one owner to the next.

use usher_command::writer::{Owner, Read, Reply};
use usher_events::event::Event;
use usher_events::time::Timestamp;

use crate::writer::cluster::TestCluster;
use crate::writer::commands::{at, enter, hold, join, ticket};

fn redirects_to(reply: Option<&Reply>, address: &str) -> bool {
    matches!(reply, Some(Reply::Elsewhere(Owner::Other(to))) if &**to == address)
}

#[test]
fn a_stopping_owner_finishes_in_flight_records_and_then_becomes_a_follower() {
    let mut cluster = TestCluster::with_scheduled_opening();
    let sent = cluster.send(0, join(1));
    cluster.set_wanted(0, false);
    assert!(cluster.is_serving(0), "the owner must serve until its in-flight record is confirmed");
    cluster.append_and_report(0);
    cluster.expect_done(sent);
    assert!(!cluster.is_serving(0));
    assert!(cluster.partition(0).is_following());
    cluster.read_log(1);
    cluster.make_owner(1);
    cluster.send_ok(1, join(2));
    cluster.read_log(0);
    assert_eq!(*cluster.owner(0), Owner::Other("http://1".into()));
    assert_eq!(*cluster.owner(1), Owner::Me);
}

#[test]
fn an_owner_told_to_stop_decides_no_new_commands_or_timers() {
    let mut cluster = TestCluster::with_scheduled_opening();
    cluster.advance_to(at(-1));
    let sent = cluster.send(0, join(1));
    cluster.set_wanted(0, false);
    let waiting = cluster.send(0, join(2));
    // The stopping owner does not even run the timers that are due.
    cluster.advance_to(at(1));
    cluster.append_next_records(0, 1);
    assert_eq!(cluster.in_flight_count(0), 0, "a stopping owner must not append new records");
    assert!(
        cluster.partition(0).next_tick() > at(1),
        "a stopping owner must not schedule ticks for due timers"
    );
    cluster.deliver_reports(0);
    cluster.expect_done(sent);
    cluster.expect_no_reply(waiting);
    cluster.make_owner(1);
    cluster.read_log(0);
    assert!(redirects_to(cluster.reply(waiting), "http://1"));
}

#[test]
fn a_follower_redirects_commands_to_the_owner() {
    let mut cluster = TestCluster::with_scheduled_opening();
    cluster.read_log(1);
    cluster.set_wanted(1, false);
    let token = cluster.send(1, join(1));
    assert!(redirects_to(cluster.reply(token), "http://0"));
}

#[test]
fn an_owner_unaware_of_its_replacement_acknowledges_no_more_commands() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.read_log(1);
    cluster.make_owner(1);
    // The old owner was suspended, and still believes that it owns the partition.
    assert!(cluster.is_serving(0) && cluster.is_serving(1));
    let held = cluster.send(0, hold(1, 1, &[0]));
    let already = cluster.send(0, enter(2));
    cluster.append_next_records(0, 2);
    cluster.deliver_reports(0);
    assert!(!cluster.is_serving(0));
    cluster.expect_no_reply(held);
    cluster.expect_no_reply(already);
    // The old owner's fenced records occupy the offsets that the new owner expected. The new owner therefore
    // takes over again and then decides the command.
    cluster.set_wanted(0, false);
    let other = cluster.send(1, hold(2, 2, &[0]));
    cluster.append_next_records(1, 1);
    cluster.deliver_reports(1);
    cluster.expect_no_reply(other);
    cluster.advance_ms(1_500);
    cluster.read_log(1);
    cluster.complete_takeover(1);
    cluster.append_and_report(1);
    cluster.expect_done(other);
    assert_eq!(cluster.partition(1).state().voids, 3);
}

#[test]
fn an_owner_stops_serving_when_the_log_has_records_that_it_did_not_write() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.check_end_offset(0);
    assert!(cluster.is_serving(0));
    cluster.read_log(1);
    cluster.make_owner(1);
    cluster.check_end_offset(0);
    assert!(!cluster.is_serving(0));
}

#[test]
fn a_command_retried_on_the_next_owner_takes_effect_once() {
    let mut cluster = TestCluster::with_open_opening();
    let lost = cluster.send_with_key(0, hold(1, 1, &[0]), 1);
    // The record is appended, but its owner never gets the delivery report.
    cluster.append_next_records(0, 1);
    cluster.take_reports(0);
    cluster.read_log(1);
    cluster.make_owner(1);
    let again = cluster.send_with_key(1, hold(1, 1, &[0]), 1);
    cluster.append_and_report(1);
    cluster.expect_no_reply(lost);
    assert!(matches!(cluster.reply(again), Some(Reply::Done { created: false, .. })));
    let held = cluster.events().iter().filter(|event| matches!(event, Event::SeatsHeld(_))).count();
    assert_eq!(held, 1);
}

#[test]
fn unconfirmed_events_are_discarded_when_the_tenure_ends() {
    let mut cluster = TestCluster::with_open_opening();
    let lost = cluster.send(0, hold(1, 1, &[0]));
    cluster.lose_next_records(0, 1);
    cluster.deliver_reports(0);
    // The command times out while no instance is serving.
    cluster.now = Timestamp(cluster.now.0 + 60_000);
    cluster.tick(0);
    cluster.expect_unknown(lost);
    // The first takeover has waited for a minute, so it is repeated.
    cluster.complete_takeover(0);
    cluster.complete_takeover(0);
    let other = cluster.send(0, hold(2, 2, &[0]));
    cluster.append_and_report(0);
    cluster.expect_done(other);
}

#[test]
fn during_a_handover_the_owner_decides_commands_until_another_takes_over() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.partition(0).retire();
    cluster.send_ok(0, hold(1, 1, &[0]));
    assert!(cluster.is_serving(0), "a retiring owner must serve until another takes over");
    cluster.read_log(1);
    cluster.make_owner(1);
    // The new owner's takeover is in the log, but the old owner has not seen it.
    let late = cluster.send(0, hold(2, 2, &[1]));
    cluster.append_next_records(0, 1);
    cluster.deliver_reports(0);
    cluster.read_log(0);
    assert!(redirects_to(cluster.reply(late), "http://1"), "{:?}", cluster.reply(late));
    cluster.advance_ms(60_000);
    assert_eq!(
        cluster.in_flight_count(0),
        0,
        "a retired owner must not take the partition back, even if it is still assigned"
    );
    assert_eq!(*cluster.owner(0), Owner::Other("http://1".into()));
}

#[test]
fn an_unassigned_owner_serves_until_replaced_and_can_regain_the_partition() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.assign(0, false);
    cluster.advance_ms(60_000);
    cluster.send_ok(0, join(4));
    cluster.make_owner(1);
    cluster.check_end_offset(0);
    cluster.read_log(0);
    assert_eq!(*cluster.owner(0), Owner::Other("http://1".into()));
    cluster.advance_ms(2_000);
    cluster.assign(0, true);
    cluster.complete_takeover(0);
    cluster.send_ok(0, join(5));
}

#[test]
fn an_unassigned_owner_stops_serving_at_once_when_it_releases_the_partition() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.assign(0, false);
    cluster.set_wanted(0, false);
    assert!(!cluster.is_serving(0));
}

#[test]
fn a_replaced_owner_redirects_a_command_instead_of_refusing_it_from_stale_state() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.make_owner(1);
    cluster.send_ok(1, join(9));
    cluster.now = at(2);
    cluster.assign(0, false);
    let token = cluster.send(0, enter(9));
    cluster.expect_no_reply(token);
    cluster.append_and_report(0);
    cluster.read_log(0);
    assert!(redirects_to(cluster.reply(token), "http://1"), "{:?}", cluster.reply(token));
}

#[test]
fn a_follower_gives_receipts_only_once_it_has_caught_up() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.read_log(1);
    let end = cluster.end_offset();
    let (token, _) = cluster.read(1, Read::receipt(ticket(3)));
    assert_eq!(cluster.expect_done(token), end);
    cluster.partition(1).catch_up_to(end + 1);
    let (token, _) = cluster.read(1, Read::receipt(ticket(3)));
    assert!(redirects_to(cluster.reply(token), "http://0"));
}
