//! Tests that idle closed openings are evicted to disk, and that eviction does not change any reply.

use std::collections::BTreeMap;

use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use usher_command::writer::{Priority, Read, Reply, Snapshots};
use usher_events::event::{Event, TicketState};
use usher_events::states::BookingState;
use usher_events::time::Timestamp;
use usher_opening::{Command, CommandResult, Decision, EventEnvelope, Opening, Refusal};
use usher_testing::seed_count;

use crate::writer::cluster::{TestCluster, config};
use crate::writer::commands::{
    cancel_booking, confirm_hold, enter, hold, join, request, set_message_command, ticket,
};

/// A command and its delay after the previous one.
#[derive(Debug, Clone)]
struct DelayedCommand {
    delay_s: i64,
    command: Command,
}

fn delayed_command_strategy(pauses: &'static [i64], payments: u32) -> impl Strategy<Value = DelayedCommand> {
    let (hold_id, visitor, seats) = (1..8_u128, 1..3_u8, prop::collection::btree_set(0..6_usize, 1..3));
    let payment = prop::sample::select(&["p-1", "p-2"][..]);
    let command = prop_oneof![
        3 => (1..6_u8).prop_map(join),
        3 => (1..6_u8).prop_map(enter),
        6 => (hold_id, visitor, seats)
            .prop_map(|(id, visitor, seats)| hold(id, visitor, &seats.into_iter().collect::<Vec<_>>())),
        payments => (1..8_u128, payment).prop_map(|(id, payment)| confirm_hold(id, payment)),
        2 => (1..8_u128, prop::option::of(0..6_usize)).prop_map(|(id, one)| cancel_booking(id, one)),
        1 => (0..2_u8).prop_map(|day| set_message_command(&format!("Doors open at {day}"))),
    ];
    (prop::sample::select(pauses), command).prop_map(|(delay_s, command)| DelayedCommand { delay_s, command })
}

/// Generates the commands sent before and after the opening closes.
fn command_history_strategy() -> impl Strategy<Value = (Vec<DelayedCommand>, Vec<DelayedCommand>)> {
    let busy = prop::collection::vec(delayed_command_strategy(&[0, 1, 20], 2), 10..40);
    (busy, prop::collection::vec(delayed_command_strategy(&[5, 61, 3_700, 3_700], 20), 5..25))
}

/// Advances the clock and makes all resulting records durable.
fn advance_and_flush(cluster: &mut TestCluster, seconds: i64) {
    cluster.advance_ms(seconds * 1_000);
    while cluster.in_flight_count(0) > 0 {
        cluster.append_and_report(0);
        cluster.tick(0);
    }
}

/// Folds the opening from the log alone, and returns it with the time of its last event.
fn replay_log(cluster: &TestCluster) -> (Opening, Timestamp) {
    let (mut opening, mut last_at) = (Opening::default(), Timestamp(0));
    for stored in cluster.log.records(0, 0, usize::MAX) {
        let (event, headers) = (stored.record.event().unwrap(), stored.record.headers);
        if stored.record.key.is_some() {
            last_at = last_at.max(event.at());
            let (command_id, digest) = (headers.command_id, headers.digest);
            opening
                .fold(&EventEnvelope {
                    command_id,
                    digest,
                    event,
                    numbering: None,
                    by_visitor: false,
                    by_channel: false,
                    staff_key: None,
                })
                .unwrap();
        }
    }
    (opening, last_at)
}

/// Creates an open opening that accepts late payments for five hours.
fn opened_with_long_payment_grace() -> TestCluster {
    let mut cluster = TestCluster::with_open_opening();
    let patch = serde_json::json!({ "late_payment_grace_s": 18_000 });
    cluster.send_ok(0, Command::ChangePolicy { patch });
    cluster
}

/// Runs `before`, closes the opening, and checks each command of `after` against an opening folded from the
/// log. Counts the outcomes of the commands that arrived while the opening was evicted.
fn run_history(
    before: Vec<DelayedCommand>,
    after: Vec<DelayedCommand>,
    outcomes: &mut BTreeMap<&'static str, usize>,
) {
    let mut cluster = opened_with_long_payment_grace();
    for DelayedCommand { delay_s, command } in before {
        advance_and_flush(&mut cluster, delay_s);
        cluster.send(0, command);
        cluster.append_and_report(0);
    }
    cluster.send_ok(0, Command::Close);
    for (key, DelayedCommand { delay_s, command }) in (1_000..).zip(after) {
        advance_and_flush(&mut cluster, delay_s);
        let is_evicted = cluster.partition(0).state().evicted().count() == 1;
        let (opening, last_at) = replay_log(&cluster);
        let mut submitted = request(command.clone(), key);
        submitted.now = cluster.now.max(last_at);
        let decided = opening.decide(&submitted);
        let token = cluster.send_with_key(0, command.clone(), key);
        cluster.append_and_report(0);
        let kind = match (decided, cluster.reply(token)) {
            (Err(expected), Some(Reply::Refused { refusal, .. })) => {
                assert_eq!(**refusal, expected, "{command:?}");
                "refused"
            }
            (Ok(decision), Some(Reply::Done { created, resource, .. })) => {
                assert_eq!(**resource, replay_log(&cluster).0.resource(&command), "{command:?}");
                assert_eq!(*created, matches!(decision, Decision::Accepted(_)), "{command:?}");
                match decision {
                    Decision::Accepted(event) => {
                        let last = cluster
                            .events()
                            .into_iter()
                            .rfind(|event| !matches!(event, Event::RefusalsCounted(_)));
                        assert_eq!(last.as_ref(), Some(&event));
                        event.kind()
                    }
                    _ => "again",
                }
            }
            (decided, reply) => {
                panic!("{command:?}: replaying the log decides {decided:?}, but the writer replied {reply:?}")
            }
        };
        if is_evicted {
            *outcomes.entry(kind).or_default() += 1;
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: seed_count(16, 64), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn eviction_does_not_change_the_replies_of_a_closed_opening((before, after) in command_history_strategy()) {
        run_history(before, after, &mut BTreeMap::new());
    }
}

/// Guards the property test, which would pass trivially if no generated command reached an evicted opening.
#[test]
fn the_eviction_property_test_covers_every_kind_of_command_outcome() {
    let (mut runner, mut outcomes) = (TestRunner::deterministic(), BTreeMap::new());
    for _ in 0..64 {
        let (before, after) = command_history_strategy().new_tree(&mut runner).unwrap().current();
        run_history(before, after, &mut outcomes);
    }
    for kind in ["BookingConfirmed", "BookingCancelled", "RefundDue", "again", "refused"] {
        assert!(
            outcomes.get(kind).is_some_and(|count| *count >= 3),
            "too few {kind} outcomes in {outcomes:?}"
        );
    }
}

/// Counts the opening's copies in memory: 2 with a working copy, 1 without, and 0 if it is evicted.
fn copies_in_memory(cluster: &mut TestCluster) -> usize {
    let partition = cluster.partition(0);
    let copies = partition.state().openings.len() + partition.working_copies();
    assert_eq!(
        partition.state().evicted().count(),
        usize::from(copies == 0),
        "the opening must be either in memory or evicted"
    );
    copies
}

#[test]
fn a_closed_opening_is_evicted_after_a_minute_without_events() {
    let mut cluster = TestCluster::with_open_opening();
    advance_and_flush(&mut cluster, 580);
    cluster.send_ok(0, hold(1, 1, &[0]));
    advance_and_flush(&mut cluster, 400);
    assert_eq!(copies_in_memory(&mut cluster), 2, "an open opening must not be evicted");
    cluster.send_ok(0, Command::Close);
    advance_and_flush(&mut cluster, 200);
    cluster.send_ok(0, set_message_command("Thanks for coming"));
    advance_and_flush(&mut cluster, 59);
    assert_eq!(
        copies_in_memory(&mut cluster),
        2,
        "the opening must stay in memory for a minute after an event"
    );
    advance_and_flush(&mut cluster, 61);
    assert_eq!(copies_in_memory(&mut cluster), 0);
    let late = cluster.send(0, confirm_hold(1, "p-1"));
    cluster.advance_ms(120_000);
    assert_eq!(
        copies_in_memory(&mut cluster),
        2,
        "an opening with an unconfirmed record must not be evicted"
    );
    cluster.expect_unknown(late);
    cluster.append_and_report(0);
    // Two minutes without a confirmation were an outage, so the owner has taken over again.
    cluster.read_log(0);
    advance_and_flush(&mut cluster, 120);
    assert_eq!(copies_in_memory(&mut cluster), 1, "a reloaded opening must stay in memory for longer");
    advance_and_flush(&mut cluster, 3_600);
    assert_eq!(copies_in_memory(&mut cluster), 0);
    let again = cluster.send(0, confirm_hold(1, "p-1"));
    cluster.append_and_report(0);
    let Some(Reply::Done { created: false, resource, .. }) = cluster.reply(again) else {
        panic!("the repeated payment must return the existing booking")
    };
    assert!(matches!(**resource, CommandResult::Booking { state: BookingState::Booked, late: true, .. }));
}

/// Advances the clock until the last visit has ended and the opening is evicted.
fn advance_until_evicted(cluster: &mut TestCluster) {
    for _ in 0..100 {
        advance_and_flush(cluster, 61);
    }
    assert_eq!(copies_in_memory(cluster), 0);
}

#[test]
fn querying_an_evicted_openings_end_time_does_not_reload_it() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.send_ok(0, Command::Close);
    let over_at = replay_log(&cluster).0.over_at();
    advance_until_evicted(&mut cluster);
    let (submitted, value) = cluster.read(0, Read::end_time());
    cluster.append_and_report(0);
    cluster.expect_done(submitted);
    assert_eq!(value.take().unwrap().over_at, over_at);
    assert_eq!(copies_in_memory(&mut cluster), 0);
}

#[test]
fn ticket_queries_work_on_an_evicted_opening() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.send_ok(0, Command::Close);
    advance_until_evicted(&mut cluster);
    let mut state_of = |visitor| {
        let read = Read::new(Priority::High, move |opening| opening.live_ticket_state(&ticket(visitor)));
        let (submitted, value) = cluster.read(0, read.proving_ownership());
        cluster.append_and_report(0);
        value.take().ok_or_else(|| cluster.expect_refused(submitted).0.clone())
    };

    // The third visitor was never admitted.
    assert_eq!(state_of(3), Ok(TicketState::Waiting));
    assert_eq!(state_of(1), Err(Refusal::Gone { state: TicketState::Spent }));
    assert_eq!(state_of(9), Err(Refusal::UnknownTicket));
}

#[test]
fn a_command_for_a_corrupted_evicted_opening_succeeds_after_a_log_replay() {
    let directory = tempfile::tempdir().unwrap();
    let snapshots = Snapshots::in_directory(directory.path().to_owned());
    let mut cluster = opened_with_long_payment_grace();
    cluster.send_ok(0, hold(1, 1, &[0]));
    cluster.send_ok(0, Command::Close);
    advance_until_evicted(&mut cluster);
    snapshots.save(0, cluster.partition(0).state().clone()).unwrap();
    let late = cluster.add_node(config());
    cluster.partition(late).resume(snapshots.load(0).unwrap());
    cluster.make_owner(late);
    let file = std::fs::read_dir(directory.path()).unwrap().next().unwrap().unwrap().path();
    let whole = std::fs::read(&file).unwrap();
    std::fs::write(&file, vec![b'x'; whole.len()]).unwrap();
    let submitted = cluster.send(late, confirm_hold(1, "p-1"));
    assert!(!cluster.is_serving(late));
    cluster.read_log(late);
    cluster.advance_ms(2_000);
    cluster.complete_takeover(late);
    cluster.append_and_report(late);
    let Some(Reply::Done { created: true, resource, .. }) = cluster.reply(submitted) else {
        panic!("the payment must be accepted after the replay")
    };
    assert!(matches!(**resource, CommandResult::Booking { state: BookingState::Booked, .. }));
}
