//! Tests of refusal counts. Refusals are not events, but their counts are logged once a minute if there are
//! any.

use usher_events::event::{Event, RefusalsCounted};
use usher_events::time::Timestamp;
use usher_opening::{Command, Schedule};

use crate::writer::cluster::TestCluster;
use crate::writer::commands::{
    at, draw_keys, enter, hold, join, schedule, seat, set_message_command, showing,
};

fn refusal_count_events(cluster: &TestCluster) -> Vec<RefusalsCounted> {
    let count = |event| match event {
        Event::RefusalsCounted(counted) => Some(counted),
        _ => None,
    };
    cluster.events().into_iter().filter_map(count).collect()
}

fn send_refused(cluster: &mut TestCluster, command: Command) {
    let token = cluster.send(0, command);
    cluster.append_and_report(0);
    cluster.expect_refused(token);
}

#[test]
fn refusals_are_counted_once_a_minute_by_reason_and_by_seat() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.advance_to(at(3));
    cluster.send_ok(0, hold(1, 1, &[0, 1]));
    cluster.advance_to(at(10));
    send_refused(&mut cluster, hold(2, 2, &[0, 1]));
    cluster.advance_to(at(20));
    send_refused(&mut cluster, hold(3, 2, &[1, 2]));
    send_refused(&mut cluster, enter(3));
    cluster.advance_to(Timestamp(at(70).0 - 1));
    assert_eq!(refusal_count_events(&cluster), []);
    assert_eq!(cluster.partition(0).next_tick(), at(70));
    cluster.advance_to(at(70));
    cluster.append_and_report(0);
    let [count] = refusal_count_events(&cluster).try_into().unwrap();
    assert_eq!((count.since, count.at), (at(10), at(70)));
    let reasons: Vec<_> = count.by_reason.iter().map(|(reason, count)| (reason.as_str(), *count)).collect();
    assert_eq!(reasons, [("not-your-turn", 1), ("seats-taken", 2)]);
    let seats: Vec<_> = count.by_seat.iter().map(|seat| (&seat.showing, &seat.seat, seat.count)).collect();
    assert_eq!(seats, [(&showing(), &seat(1), 2), (&showing(), &seat(0), 1)]);
}

#[test]
fn a_minute_without_refusals_appends_no_count_event() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.advance_to(at(10));
    send_refused(&mut cluster, enter(3));
    cluster.advance_to(at(70));
    cluster.append_and_report(0);
    cluster.advance_to(at(300));
    cluster.append_and_report(0);
    assert_eq!(refusal_count_events(&cluster).len(), 1);
    send_refused(&mut cluster, enter(3));
    cluster.advance_to(at(360));
    cluster.append_and_report(0);
    assert_eq!(refusal_count_events(&cluster).len(), 2);
}

#[test]
fn an_owner_records_refusal_counts_before_it_hands_over() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.advance_to(at(10));
    send_refused(&mut cluster, enter(3));
    cluster.set_wanted(0, false);
    cluster.append_and_report(0);
    assert_eq!(refusal_count_events(&cluster).len(), 1);
    assert!(!cluster.is_serving(0));
}

#[test]
fn during_a_handover_the_owner_records_refusal_counts_within_a_second() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.advance_to(at(10));
    send_refused(&mut cluster, enter(3));
    cluster.partition(0).retire();
    cluster.advance_to(at(11));
    cluster.append_and_report(0);
    assert_eq!(refusal_count_events(&cluster).len(), 1);
}

#[test]
fn refusals_for_an_unknown_opening_are_not_counted() {
    let mut cluster = TestCluster::new(1);
    cluster.make_owner(0);
    send_refused(&mut cluster, join(1));
    let Command::Schedule(scheduled) = schedule(&draw_keys("k")) else { panic!() };
    send_refused(&mut cluster, Command::Schedule(Box::new(Schedule { title: String::new(), ..*scheduled })));
    assert_eq!(cluster.partition(0).next_tick(), Timestamp::MAX);
    cluster.advance_ms(60_000);
    assert_eq!(cluster.in_flight_count(0), 0);
    cluster.send_ok(0, schedule(&draw_keys("k")));
    cluster.send_ok(0, set_message_command("Welcome"));
}
