//! Tests that the owner and its followers archive long-ended openings identically.

use usher_command::writer::{ArchivedOpening, last_record_before_jump};
use usher_events::event::{Event, MessageChanged, WriterClaimed};
use usher_events::ids::{CommandId, Hash};
use usher_events::time::Timestamp;
use usher_log::record::{Headers, Record, encode};
use usher_log::tenure::{FencingToken, tenure_id};
use usher_opening::{Command, Refusal, ShowingPatch};
use uuid::Uuid;

use crate::writer::cluster::{TestCluster, config};
use crate::writer::commands::{at, draw_keys, hold, join, opening, schedule, set_message_command, showing};

const DAY_S: i64 = 86_400;
/// When the test showing starts, in seconds after the opening time.
const SHOWING_STARTS_AT_S: i64 = DAY_S;

/// Returns the time `days` after the last showing.
fn days_after_showing(days: i64) -> Timestamp {
    at(SHOWING_STARTS_AT_S + days * DAY_S)
}

/// Returns a node's archive record of the opening, or `None` while the node still has the full opening.
fn archived_opening(cluster: &mut TestCluster, node: usize) -> Option<ArchivedOpening> {
    let state = cluster.partition(node).state();
    let archived_state = state.archived.get(&opening()).cloned();
    let is_kept = state.openings.contains_key(&opening()) || state.evicted().any(|id| *id == opening());
    assert_eq!(archived_state.is_none(), is_kept);
    archived_state
}

/// Creates a closed opening, with the clock set to `days` after its last showing.
fn cluster_days_after_showing(days: i64) -> TestCluster {
    let mut cluster = TestCluster::with_open_opening();
    cluster.advance_to(days_after_showing(0));
    cluster.append_and_report(0);
    assert!(matches!(cluster.events().last(), Some(Event::OpeningClosed(_))));
    cluster.advance_to(days_after_showing(days));
    cluster
}

#[test]
fn an_opening_accepts_commands_for_half_a_year_after_its_last_showing() {
    let mut cluster = cluster_days_after_showing(179);
    cluster.advance_to(Timestamp(days_after_showing(180).0 - 1));
    cluster.send_ok(0, set_message_command("Thanks for coming"));
    cluster.advance_ms(1);
    for command in [set_message_command("Come again"), join(1), schedule(&draw_keys("k"))] {
        let late = cluster.send(0, command);
        cluster.append_and_report(0);
        assert_eq!(*cluster.expect_refused(late).0, Refusal::Archived { over_at: at(SHOWING_STARTS_AT_S) });
    }
    assert_eq!(archived_opening(&mut cluster, 0), None, "the opening must stay loaded for another day");
}

#[test]
fn an_opening_whose_gate_is_bypassed_is_archived_only_after_the_bypass_has_ended() {
    let set_bypass = |bypass| Command::ChangeGate { bypass: Some(bypass), rollover: None };
    let mut cluster = cluster_days_after_showing(1);
    cluster.send_ok(0, set_bypass(true));

    let node = restart_at(&mut cluster, 0, days_after_showing(365));
    cluster.advance_to(days_after_showing(367));
    cluster.send_ok(node, set_bypass(false));

    cluster.advance_to(days_after_showing(367 + 180));
    expect_archived_refusal(&mut cluster, node);
}

#[test]
fn the_owner_and_followers_archive_an_opening_at_the_same_record() {
    let mut cluster = cluster_days_after_showing(181);
    for command in [join(1), join(1), schedule(&draw_keys("k"))] {
        let late = cluster.send(0, command);
        cluster.append_and_report(0);
        assert_eq!(*cluster.expect_refused(late).0, Refusal::Archived { over_at: at(SHOWING_STARTS_AT_S) });
    }
    let records = cluster.log.records(0, 0, usize::MAX);
    let last = records.iter().rfind(|stored| stored.record.key.is_some()).unwrap();
    let Headers { seq, chain, .. } = last.record.headers;
    let archived_state = Some(ArchivedOpening { seq, chain, over_at: at(SHOWING_STARTS_AT_S) });
    assert_eq!(archived_opening(&mut cluster, 0), archived_state);
    cluster.read_log(1);
    assert_eq!(
        archived_opening(&mut cluster, 1),
        archived_state,
        "a follower must archive at the same record"
    );
    cluster.advance_ms(60_000);
    assert_eq!(
        cluster.in_flight_count(0),
        0,
        "an archived opening must not append timer events or refusal counts"
    );
}

#[test]
fn an_opening_left_open_by_an_outage_is_closed_before_it_can_be_archived() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.read_log(1);
    cluster.now = days_after_showing(200);
    cluster.make_owner(1);
    assert_eq!(archived_opening(&mut cluster, 1), None);
    cluster.advance_ms(60_000);
    cluster.append_and_report(1);
    assert!(matches!(cluster.events().last(), Some(Event::OpeningClosed(_))));
    cluster.send_ok(1, set_message_command("We are back"));
}

/// Starts a new instance whose clock shows `now`, and returns it once it has fired the overdue timers.
fn restart_at(cluster: &mut TestCluster, owner: usize, now: Timestamp) -> usize {
    cluster.set_wanted(owner, false);
    cluster.append_and_report(owner);

    cluster.now = now;
    let node = cluster.add_node(config());
    cluster.make_owner(node);
    cluster.advance_ms(60_000);
    cluster.append_and_report(node);
    node
}

/// Sends a command that the opening refuses as archived. Its reply needs a record, which has the clock's time.
fn expect_archived_refusal(cluster: &mut TestCluster, node: usize) {
    let late = cluster.send(node, set_message_command("Too late"));
    cluster.append_and_report(node);
    assert!(matches!(cluster.expect_refused(late).0, Refusal::Archived { .. }));
}

#[test]
fn a_clock_that_is_a_year_ahead_for_some_hours_archives_nothing() {
    let mut cluster = cluster_days_after_showing(1);
    let first = restart_at(&mut cluster, 0, days_after_showing(365));
    expect_archived_refusal(&mut cluster, first);
    let second = restart_at(&mut cluster, first, days_after_showing(365).plus_s(23 * 3_600));
    expect_archived_refusal(&mut cluster, second);

    let corrected = restart_at(&mut cluster, second, days_after_showing(2));
    cluster.send_ok(corrected, set_message_command("The clock was wrong"));
}

#[tokio::test]
async fn only_a_start_more_than_a_day_past_the_last_record_is_reported() {
    let cluster = TestCluster::with_open_opening();
    let log = cluster.log.node(0);
    let last = cluster.log.records(0, 0, usize::MAX).last().unwrap().appended_at;

    for (seconds, reported) in [(86_400, None), (86_401, Some(last))] {
        assert_eq!(last_record_before_jump(&log, 1, last.plus_s(seconds)).await.unwrap(), reported);
    }
}

fn closed_with_live_hold() -> TestCluster {
    let mut cluster = TestCluster::with_open_opening();
    cluster.send_ok(0, hold(1, 1, &[0]));
    cluster.send_ok(0, Command::Close);
    cluster
}

fn has_expired_hold(cluster: &TestCluster) -> bool {
    cluster.events().iter().any(|event| matches!(event, Event::HoldsExpired(_)))
}

#[test]
fn an_overdue_timer_does_not_bring_a_wrong_time_into_a_closed_opening() {
    for days in [30, 365] {
        let mut cluster = closed_with_live_hold();
        let wrong = restart_at(&mut cluster, 0, days_after_showing(days));

        let corrected = restart_at(&mut cluster, wrong, at(600));
        cluster.send_ok(corrected, set_message_command("The clock was wrong"));
        let last_at = cluster.partition(corrected).state().openings[&opening()].last_at;
        assert_eq!(last_at, cluster.now);
    }
}

#[test]
fn after_a_shutdown_past_the_last_showing_a_closed_openings_timers_fire_a_day_later() {
    let mut cluster = closed_with_live_hold();
    let node = restart_at(&mut cluster, 0, days_after_showing(30));
    assert!(!has_expired_hold(&cluster));

    cluster.advance_to(days_after_showing(31));
    cluster.append_and_report(node);
    assert!(has_expired_hold(&cluster));
}

#[test]
fn after_a_long_shutdown_a_closed_opening_frees_the_seats_of_a_coming_showing_at_once() {
    let mut cluster = TestCluster::with_open_opening();
    let patch = ShowingPatch { starts_at: Some(days_after_showing(7)), ..ShowingPatch::default() };
    cluster.send_ok(0, Command::ChangeShowing { showing: showing(), patch, only_if_unsold: false });
    cluster.send_ok(0, hold(1, 1, &[0]));
    cluster.send_ok(0, Command::Close);

    restart_at(&mut cluster, 0, days_after_showing(3));
    assert!(has_expired_hold(&cluster));
}

#[test]
fn a_command_by_a_wrong_clock_follows_the_overdue_timers_and_does_not_archive_its_opening() {
    let mut cluster = closed_with_live_hold();
    let wrong = restart_at(&mut cluster, 0, days_after_showing(365));
    cluster.send_ok(wrong, set_message_command("Thanks for coming"));
    assert!(has_expired_hold(&cluster));

    let corrected = restart_at(&mut cluster, wrong, days_after_showing(1));
    cluster.send_ok(corrected, set_message_command("The clock was wrong"));
}

#[test]
fn refusals_from_before_a_jump_do_not_bring_its_time_into_a_closed_opening() {
    let mut cluster = cluster_days_after_showing(1);
    let refused = cluster.send(0, join(9));
    cluster.append_and_report(0);
    cluster.expect_refused(refused);

    let events = cluster.events();
    cluster.advance_to(days_after_showing(365));
    cluster.append_and_report(0);
    assert_eq!(cluster.events(), events);
}

#[test]
fn after_a_long_shutdown_an_opening_is_archived_once_the_time_has_lasted_a_day() {
    let mut cluster = cluster_days_after_showing(1);
    let node = restart_at(&mut cluster, 0, days_after_showing(365));
    assert_eq!(archived_opening(&mut cluster, node), None);

    cluster.advance_to(days_after_showing(367));
    expect_archived_refusal(&mut cluster, node);
    assert!(archived_opening(&mut cluster, node).is_some());
    cluster.read_log(1);
    assert_eq!(archived_opening(&mut cluster, 1), archived_opening(&mut cluster, node));
}

#[test]
fn a_late_record_for_an_archived_opening_continues_its_hash_chain() {
    let mut cluster = cluster_days_after_showing(181);
    let late = cluster.send(0, join(1));
    cluster.append_and_report(0);
    cluster.expect_refused(late);
    let before = archived_opening(&mut cluster, 0).unwrap();
    let takeover = WriterClaimed {
        at: cluster.now,
        address: "http://2".to_owned(),
        version: "0".to_owned(),
        partitions: 1,
        sales_paused: false,
    };
    let offset = cluster.end_offset();
    cluster.append_external(
        Record::for_writer(FencingToken { tenure: 5, n: 0 }, &Event::WriterClaimed(takeover)).unwrap(),
    );
    let headers = Headers {
        tenure: tenure_id(5, offset),
        n: 1,
        seq: before.seq + 1,
        command_id: CommandId(Uuid::from_u128(1)),
        digest: Hash::default(),
        actor: "operator:desk".into(),
        chain: Hash([7; 32]),
    };
    let value = encode(&MessageChanged { at: cluster.now, message: None }.into()).unwrap();
    cluster.append_external(Record { key: Some(opening()), value: value.into(), headers });
    let follower = cluster.add_node(config());
    cluster.read_log(follower);
    let after = ArchivedOpening { seq: before.seq + 1, chain: Hash([7; 32]), ..before };
    assert_eq!(archived_opening(&mut cluster, follower), Some(after));
}
