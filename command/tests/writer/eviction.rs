//! Closed openings that nothing happens to rest, and answer as if they did not.

use std::collections::BTreeMap;

use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use usher_command::writer::{Reply, Snapshots};
use usher_events::event::{Event, TicketState};
use usher_events::states::BookingState;
use usher_events::time::Timestamp;
use usher_opening::{Command, Decision, Fact, Opening, Refusal, Resource};

use crate::writer::asks::{cancel, confirm, enter, hold, join, message, request};
use crate::writer::bench::{Bench, config};

/// What somebody asks, and how long after the last one.
#[derive(Debug, Clone)]
struct Ask {
    after_s: i64,
    command: Command,
}

fn ask(pauses: &'static [i64], payments: u32) -> impl Strategy<Value = Ask> {
    let (hold_id, visitor, seats) = (1..8_u128, 1..3_u8, prop::collection::btree_set(0..6_usize, 1..3));
    let payment = prop::sample::select(&["p-1", "p-2"][..]);
    let command = prop_oneof![
        3 => (1..6_u8).prop_map(join),
        3 => (1..6_u8).prop_map(enter),
        6 => (hold_id, visitor, seats)
            .prop_map(|(id, visitor, seats)| hold(id, visitor, &seats.into_iter().collect::<Vec<_>>())),
        payments => (1..8_u128, payment).prop_map(|(id, payment)| confirm(id, payment)),
        2 => (1..8_u128, prop::option::of(0..6_usize)).prop_map(|(id, one)| cancel(id, one)),
        1 => (0..2_u8).prop_map(|day| message(&format!("Doors open at {day}"))),
    ];
    (prop::sample::select(pauses), command).prop_map(|(after_s, command)| Ask { after_s, command })
}

/// An evening, and who comes after its end.
fn history() -> impl Strategy<Value = (Vec<Ask>, Vec<Ask>)> {
    let busy = prop::collection::vec(ask(&[0, 1, 20], 2), 10..40);
    (busy, prop::collection::vec(ask(&[5, 61, 3_700, 3_700], 20), 5..25))
}

/// Time passes, and all that it brings is durable.
fn pass(bench: &mut Bench, seconds: i64) {
    bench.pass(seconds * 1_000);
    while bench.in_flight(0) > 0 {
        bench.land(0);
        bench.tick(0);
    }
}

/// The opening as the log alone tells it, and when its last event was.
fn told_by_log(bench: &Bench) -> (Opening, Timestamp) {
    let (mut opening, mut last_at) = (Opening::default(), Timestamp(0));
    for stored in bench.log.records(0, 0, usize::MAX) {
        let (event, headers) = (stored.record.event().unwrap(), stored.record.headers);
        if stored.record.key.is_some() {
            last_at = last_at.max(event.at());
            let (command_id, digest) = (headers.command_id, headers.digest);
            opening.fold(&Fact { command_id, digest, event, numbering: None, by_visitor: false }).unwrap();
        }
    }
    (opening, last_at)
}

/// Who paid late still gets their seats five hours later.
fn opened() -> Bench {
    let mut bench = Bench::opened();
    let patch = serde_json::json!({ "late_payment_grace_s": 18_000 });
    bench.done(0, Command::ChangePolicy { patch });
    bench
}

/// Plays an evening until it is closed; whoever comes then is answered as the
/// log's own opening decides. Counts what became of them, and how often the
/// opening rested before.
fn played(before: Vec<Ask>, after: Vec<Ask>, met: &mut BTreeMap<&'static str, usize>) {
    let mut bench = opened();
    for Ask { after_s, command } in before {
        pass(&mut bench, after_s);
        bench.ask(0, command);
        bench.land(0);
    }
    bench.done(0, Command::Close);
    for (key, Ask { after_s, command }) in (1_000..).zip(after) {
        pass(&mut bench, after_s);
        let is_evicted = bench.partition(0).state().evicted().count() == 1;
        let (opening, last_at) = told_by_log(&bench);
        let mut asked = request(command.clone(), key);
        asked.now = bench.now.max(last_at);
        let decided = opening.decide(&asked);
        let token = bench.ask_again(0, command.clone(), key);
        bench.land(0);
        let kind = match (decided, bench.reply(token)) {
            (Err(expected), Some(Reply::Refused { refusal, .. })) => {
                assert_eq!(**refusal, expected, "{command:?}");
                "refused"
            }
            (Ok(decision), Some(Reply::Done { created, resource, .. })) => {
                assert_eq!(**resource, told_by_log(&bench).0.resource(&command), "{command:?}");
                assert_eq!(*created, matches!(decision, Decision::Accepted(_)), "{command:?}");
                match decision {
                    Decision::Accepted(event) => {
                        let last = bench
                            .events()
                            .into_iter()
                            .rfind(|event| !matches!(event, Event::RefusalsCounted(_)));
                        assert_eq!(last.as_ref(), Some(&event));
                        event.kind()
                    }
                    _ => "again",
                }
            }
            (decided, reply) => panic!("{command:?} led to {decided:?}, and was answered {reply:?}"),
        };
        if is_evicted {
            *met.entry(kind).or_default() += 1;
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn whoever_comes_to_a_closed_opening_is_answered_as_if_it_had_never_rested((before, after) in history()) {
        played(before, after, &mut BTreeMap::new());
    }
}

/// Without this, the other could pass on evenings that nobody comes back to.
#[test]
fn those_who_come_while_it_rests_are_of_every_kind() {
    let (mut runner, mut met) = (TestRunner::deterministic(), BTreeMap::new());
    for _ in 0..64 {
        let (before, after) = history().new_tree(&mut runner).unwrap().current();
        played(before, after, &mut met);
    }
    for kind in ["BookingConfirmed", "BookingCancelled", "RefundDue", "again", "refused"] {
        assert!(met.get(kind).is_some_and(|count| *count >= 3), "{kind} in {met:?}");
    }
}

/// Where the opening is: in memory twice, once, or not at all.
fn in_memory(bench: &mut Bench) -> usize {
    let partition = bench.partition(0);
    let copies = partition.state().openings.len() + partition.working_copies();
    assert_eq!(partition.state().evicted().count(), usize::from(copies == 0), "it is somewhere");
    copies
}

#[test]
fn an_opening_leaves_memory_when_it_has_been_closed_and_quiet_for_a_minute() {
    let mut bench = Bench::opened();
    pass(&mut bench, 580);
    bench.done(0, hold(1, 1, &[0]));
    pass(&mut bench, 400);
    assert_eq!(in_memory(&mut bench), 2, "it is open");
    bench.done(0, Command::Close);
    pass(&mut bench, 200);
    bench.done(0, message("Thanks for coming"));
    pass(&mut bench, 59);
    assert_eq!(in_memory(&mut bench), 2, "somebody may still be paying");
    pass(&mut bench, 61);
    assert_eq!(in_memory(&mut bench), 0);
    let late = bench.ask(0, confirm(1, "p-1"));
    bench.pass(120_000);
    assert_eq!(in_memory(&mut bench), 2, "its payment is not durable yet");
    bench.expect_unknown(late);
    bench.land(0);
    pass(&mut bench, 120);
    assert_eq!(in_memory(&mut bench), 1, "who came once may come again");
    pass(&mut bench, 3_600);
    assert_eq!(in_memory(&mut bench), 0);
    let again = bench.ask(0, confirm(1, "p-1"));
    bench.land(0);
    let Some(Reply::Done { created: false, resource, .. }) = bench.reply(again) else {
        panic!("it was paid")
    };
    assert!(matches!(**resource, Resource::Booking { state: BookingState::Booked, late: true, .. }));
}

/// Passes the time until the last visit is over, and a quiet minute.
fn fall_asleep(bench: &mut Bench) {
    for _ in 0..100 {
        pass(bench, 61);
    }
    assert_eq!(in_memory(bench), 0);
}

#[test]
fn when_an_opening_is_over_is_told_without_waking_it() {
    let mut bench = Bench::opened();
    bench.done(0, Command::Close);
    let over_at = told_by_log(&bench).0.resource(&Command::AskWhenOver);
    fall_asleep(&mut bench);
    let asked = bench.ask(0, Command::AskWhenOver);
    bench.land(0);
    let Some(Reply::Done { resource, .. }) = bench.reply(asked) else { panic!("it is known") };
    assert_eq!(**resource, over_at);
    assert_eq!(in_memory(&mut bench), 0);
}

#[test]
fn whoever_shows_up_after_the_end_is_told_how_their_ticket_stands() {
    let mut bench = Bench::opened();
    bench.done(0, Command::Close);
    fall_asleep(&mut bench);
    let mut told = |visitor| {
        let Command::Join { ticket } = join(visitor) else { unreachable!() };
        let asked = bench.ask(0, Command::AskTicket { ticket });
        bench.land(0);
        bench.reply(asked).cloned().unwrap()
    };
    // Nobody let the third one in.
    let Reply::Done { resource, .. } = told(3) else { panic!("they wait still") };
    assert!(matches!(*resource, Resource::There { state: TicketState::Waiting, next_in_s: 60.. }));
    let Reply::Refused { refusal, .. } = told(1) else { panic!("their visit is over") };
    assert_eq!(*refusal, Refusal::Gone { state: TicketState::Spent });
    let Reply::Refused { refusal, .. } = told(9) else { panic!("nobody knows them") };
    assert_eq!(*refusal, Refusal::UnknownTicket);
}

#[test]
fn who_asks_for_an_opening_that_the_disk_has_lost_is_answered_once_the_log_was_read_again() {
    let directory = tempfile::tempdir().unwrap();
    let snapshots = Snapshots::in_directory(directory.path().to_owned());
    let mut bench = opened();
    bench.done(0, hold(1, 1, &[0]));
    bench.done(0, Command::Close);
    fall_asleep(&mut bench);
    snapshots.keep(0, bench.partition(0).state().clone()).unwrap();
    let late = bench.add(config());
    bench.partition(late).resume(snapshots.find(0).unwrap());
    bench.serve(late);
    let file = std::fs::read_dir(directory.path()).unwrap().next().unwrap().unwrap().path();
    let whole = std::fs::read(&file).unwrap();
    std::fs::write(&file, vec![b'x'; whole.len()]).unwrap();
    let asked = bench.ask(late, confirm(1, "p-1"));
    assert!(!bench.serving(late));
    bench.read(late);
    bench.pass(2_000);
    bench.take_over(late);
    bench.land(late);
    let Some(Reply::Done { created: true, resource, .. }) = bench.reply(asked) else { panic!("it was held") };
    assert!(matches!(**resource, Resource::Booking { state: BookingState::Booked, .. }));
}
