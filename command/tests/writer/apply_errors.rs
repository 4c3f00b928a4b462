//! Records that do not fit what was before them.

use std::collections::BTreeSet;

use usher_command::writer::{LogLocation, WriterConfig};
use usher_events::event::{Event, HoldReleased, ReleasedHold, WriterClaimed};
use usher_events::ids::{CommandId, Hash, HoldId};
use usher_log::record::{Headers, Record, encode};
use usher_log::tenure::Stamp;
use uuid::Uuid;

use crate::writer::asks::{join, opening, seat, showing, ticket};
use crate::writer::bench::{Bench, config};

/// Another version of usher takes the partition over, and releases a hold that
/// nobody has; where that stands.
fn release_of_nothing(bench: &mut Bench) -> u64 {
    let takeover = WriterClaimed {
        at: bench.now,
        address: "http://other".to_owned(),
        version: "7.0".to_owned(),
        partitions: 1,
    };
    let epoch = bench.end();
    bench.write(Record::of_writer(Stamp { tenure: 5, n: 0 }, &Event::WriterClaimed(takeover)).unwrap());
    let released = ReleasedHold { hold: HoldId(Uuid::nil()), showing: showing(), seats: vec![seat(0)] };
    let event = HoldReleased { at: bench.now, ticket: ticket(1), released };
    let headers = Headers {
        tenure: 5 + epoch,
        n: 1,
        seq: 99,
        command_id: CommandId(Uuid::nil()),
        digest: Hash::default(),
        actor: "timer:test".into(),
        chain: Hash([9; 32]),
    };
    bench.write(Record { key: Some(opening()), value: encode(&event.into()).unwrap().into(), headers });
    epoch + 1
}

#[test]
fn a_record_that_does_not_fit_stops_its_partition_until_an_operator_names_it() {
    let mut bench = Bench::opened();
    let offset = release_of_nothing(&mut bench);
    let late = bench.add(config());
    bench.read(late);
    bench.want(late, true);
    bench.pass(60_000);
    assert_eq!(bench.in_flight(late), 0, "nobody knows which seats are free");
    assert!(
        bench.fault(late).contains(&format!("record at offset {offset} cannot be applied")),
        "{}",
        bench.fault(late)
    );
    assert!(!bench.partition(late).caught_up(), "and no snapshot is taken of it");
    let told = BTreeSet::from([LogLocation { partition: 0, offset }]);
    let told = bench.add(WriterConfig { pass_over: told, ..config() });
    bench.serve(told);
    let chained = &bench.partition(told).state().openings[&opening()];
    assert_eq!((chained.seq, chained.chain), (99, Hash([9; 32])), "its chain goes on behind the record");
    bench.done(told, join(9));
}
