//! Tests that holds and payments take priority over joins under overload.

use usher_command::writer::WriterConfig;
use usher_events::event::Event;
use usher_events::time::Timestamp;

use crate::writer::cluster::{COMMAND_TIMEOUT_S, TestCluster, config};
use crate::writer::commands::{confirm_hold, hold, join};

/// Creates an open opening whose writer allows one record in flight, already used by a join.
fn overloaded_cluster() -> TestCluster {
    let mut cluster = TestCluster::with_open_opening();
    let slow = cluster.add_node(WriterConfig { max_in_flight: 1, ..config() });
    cluster.make_owner(slow);
    cluster.send(slow, join(10));
    cluster
}

const OWNER_NODE: usize = 2;

#[test]
fn a_hold_and_its_payment_overtake_waiting_joins_which_keep_their_order() {
    let mut cluster = overloaded_cluster();
    let before = cluster.events().len();
    cluster
        .send_together(OWNER_NODE, [join(11), hold(1, 1, &[0]), join(12), confirm_hold(1, "paid"), join(13)]);
    cluster.append_and_report(OWNER_NODE);
    let name = |event: &Event| match event {
        Event::VisitorJoined(joined) => Some(format!("join {}", joined.number?)),
        Event::SeatsHeld(_) | Event::BookingConfirmed(_) => Some(event.kind().to_owned()),
        _ => None,
    };
    let order: Vec<String> = cluster.events()[before..].iter().filter_map(name).collect();
    assert_eq!(order, ["join 4", "SeatsHeld", "BookingConfirmed", "join 5", "join 6", "join 7"]);
}

#[test]
fn a_join_overtaken_by_a_hold_still_times_out_at_its_own_deadline() {
    let mut cluster = overloaded_cluster();
    let (joined, joined_at) = (cluster.send(OWNER_NODE, join(11)), cluster.now);
    cluster.advance_ms(1_000);
    let held = cluster.send(OWNER_NODE, hold(1, 1, &[0]));
    cluster.advance_to(Timestamp(joined_at.0 + COMMAND_TIMEOUT_S * 1_000));
    cluster.expect_unknown(joined);
    cluster.expect_no_reply(held);
}
