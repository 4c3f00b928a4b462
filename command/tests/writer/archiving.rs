//! Openings that were over long ago are forgotten, by all who follow the log
//! alike.

use usher_command::writer::Archived;
use usher_events::event::{Event, MessageChanged, WriterClaimed};
use usher_events::ids::{CommandId, Hash};
use usher_events::time::Timestamp;
use usher_log::record::{Headers, Record, encode};
use usher_log::tenure::{Stamp, named};
use usher_opening::Refusal;
use uuid::Uuid;

use crate::writer::asks::{at, join, keys, message, opening, schedule};
use crate::writer::bench::{Bench, config};

const DAY_S: i64 = 86_400;
/// The showing begins a day after the opening opens.
const OVER_AT_S: i64 = DAY_S;

/// The moment `days` after the last showing.
fn days_after(days: i64) -> Timestamp {
    at(OVER_AT_S + days * DAY_S)
}

/// What a node keeps of the archived opening; none while it keeps it whole.
fn archived(bench: &mut Bench, node: usize) -> Option<Archived> {
    let state = bench.partition(node).state();
    let kept = state.archived.get(&opening()).cloned();
    assert_eq!(kept.is_none(), state.openings.contains_key(&opening()));
    kept
}

/// An opening that is over, and was archived `days` after its last showing.
fn long_over(days: i64) -> Bench {
    let mut bench = Bench::opened();
    bench.pass_to(days_after(0));
    bench.land(0);
    assert!(matches!(bench.events().last(), Some(Event::OpeningClosed(_))));
    bench.pass_to(days_after(days));
    bench
}

#[test]
fn an_opening_takes_commands_for_half_a_year_after_its_last_showing() {
    let mut bench = long_over(179);
    bench.pass_to(Timestamp(days_after(180).0 - 1));
    bench.done(0, message("Thanks for coming"));
    bench.pass(1);
    for command in [message("Come again"), join(1), schedule(&keys("k"))] {
        let late = bench.ask(0, command);
        bench.land(0);
        assert_eq!(*bench.expect_refused(late).0, Refusal::Archived { over_at: at(OVER_AT_S) });
    }
    assert_eq!(archived(&mut bench, 0), None, "it is forgotten a day later");
}

#[test]
fn with_the_first_record_of_a_day_owner_and_followers_forget_the_same() {
    let mut bench = long_over(181);
    for command in [join(1), join(1), schedule(&keys("k"))] {
        let late = bench.ask(0, command);
        bench.land(0);
        assert_eq!(*bench.expect_refused(late).0, Refusal::Archived { over_at: at(OVER_AT_S) });
    }
    let records = bench.log.records(0, 0, usize::MAX);
    let last = records.iter().rfind(|stored| stored.record.key.is_some()).unwrap();
    let Headers { seq, chain, .. } = last.record.headers;
    let kept = Some(Archived { seq, chain, over_at: at(OVER_AT_S) });
    assert_eq!(archived(&mut bench, 0), kept);
    bench.read(1);
    assert_eq!(archived(&mut bench, 1), kept, "by the log's time, not by a clock");
    bench.pass(60_000);
    assert_eq!(bench.in_flight(0), 0, "it has no timers, and refusals are not counted");
}

#[test]
fn what_an_outage_left_open_is_ended_first() {
    let mut bench = Bench::opened();
    bench.read(1);
    bench.now = days_after(200);
    bench.serve(1);
    assert_eq!(archived(&mut bench, 1), None);
    bench.pass(60_000);
    bench.land(1);
    assert!(matches!(bench.events().last(), Some(Event::OpeningClosed(_))));
    bench.done(1, message("We are back"));
}

#[test]
fn a_record_that_comes_all_the_same_goes_on_with_the_chain() {
    let mut bench = long_over(181);
    let late = bench.ask(0, join(1));
    bench.land(0);
    bench.expect_refused(late);
    let before = archived(&mut bench, 0).unwrap();
    let takeover = WriterClaimed {
        at: bench.now,
        address: "http://2".to_owned(),
        version: "0".to_owned(),
        partitions: 1,
    };
    let offset = bench.end();
    bench.write(Record::of_writer(Stamp { tenure: 5, n: 0 }, &Event::WriterClaimed(takeover)).unwrap());
    let headers = Headers {
        tenure: named(5, offset),
        n: 1,
        seq: before.seq + 1,
        command_id: CommandId(Uuid::from_u128(1)),
        digest: Hash::default(),
        actor: "operator:desk".into(),
        chain: Hash([7; 32]),
    };
    let value = encode(&MessageChanged { at: bench.now, message: None }.into()).unwrap();
    bench.write(Record { key: Some(opening()), value: value.into(), headers });
    let follower = bench.add(config());
    bench.read(follower);
    let after = Archived { seq: before.seq + 1, chain: Hash([7; 32]), ..before };
    assert_eq!(archived(&mut bench, follower), Some(after));
}
