//! Tests of records that cannot be applied to the preceding state.

use std::collections::BTreeSet;

use usher_command::writer::{LogLocation, WriterConfig};
use usher_events::event::{Event, HoldReleased, ReleasedHold, WriterClaimed};
use usher_events::ids::{CommandId, Hash, HoldId};
use usher_log::record::{Headers, Record, encode};
use usher_log::tenure::FencingToken;
use uuid::Uuid;

use crate::writer::cluster::{TestCluster, config};
use crate::writer::commands::{join, opening, seat, showing, ticket};

/// Simulates another usher version that takes over and releases a hold that does not exist. Returns that
/// record's offset.
fn append_release_of_unknown_hold(cluster: &mut TestCluster) -> u64 {
    let takeover = WriterClaimed {
        at: cluster.now,
        address: "http://other".to_owned(),
        version: "7.0".to_owned(),
        partitions: 1,
        sales_paused: false,
    };
    let epoch = cluster.end_offset();
    cluster.append_external(
        Record::for_writer(FencingToken { tenure: 5, n: 0 }, &Event::WriterClaimed(takeover)).unwrap(),
    );
    let released = ReleasedHold { hold: HoldId(Uuid::nil()), showing: showing(), seats: vec![seat(0)] };
    let event = HoldReleased { at: cluster.now, ticket: ticket(1), released };
    let headers = Headers {
        tenure: 5 + epoch,
        n: 1,
        seq: 99,
        command_id: CommandId(Uuid::nil()),
        digest: Hash::default(),
        actor: "timer:test".into(),
        chain: Hash([9; 32]),
    };
    cluster.append_external(Record {
        key: Some(opening()),
        value: encode(&event.into()).unwrap().into(),
        headers,
    });
    epoch + 1
}

#[test]
fn an_inapplicable_record_halts_its_partition_until_an_operator_skips_it() {
    let mut cluster = TestCluster::with_open_opening();
    let offset = append_release_of_unknown_hold(&mut cluster);
    let late = cluster.add_node(config());
    cluster.read_log(late);
    cluster.set_wanted(late, true);
    cluster.advance_ms(60_000);
    assert_eq!(cluster.in_flight_count(late), 0, "a halted partition must not be taken over");
    assert!(
        cluster.blocking_error(late).contains(&format!("record at offset {offset} cannot be applied")),
        "{}",
        cluster.blocking_error(late)
    );
    assert!(!cluster.partition(late).is_caught_up(), "a halted partition must not count as caught up");
    let skipping = BTreeSet::from([LogLocation { partition: 0, offset }]);
    let skipping = cluster.add_node(WriterConfig { pass_over: skipping, ..config() });
    cluster.make_owner(skipping);
    let chained = &cluster.partition(skipping).state().openings[&opening()];
    assert_eq!(
        (chained.seq, chained.chain),
        (99, Hash([9; 32])),
        "a skipped record must advance the hash chain"
    );
    cluster.send_ok(skipping, join(9));
}
