//! Tests of a writer's answers about halls. `simulation/halls.rs` runs the whole protocol under faults.

use std::sync::Arc;

use usher_command::writer::{HallAnswer, HallQuestion, Reply, SubmittedQuestion};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_opening::{Command, Decision, Opening, Request};

use crate::writer::cluster::TestCluster;
use crate::writer::commands::{draw_keys, opening, request, schedule};

#[test]
fn an_evicted_openings_showing_is_still_found_by_a_question() {
    let mut cluster = TestCluster::with_open_opening();
    cluster.send_ok(0, Command::Close);
    for _ in 0..3 {
        cluster.advance_ms(3_700_000);
        cluster.append_and_report(0);
    }
    assert!(cluster.partition(0).state().evicted().eq([&opening()]), "the opening must be evicted");

    let now = cluster.now;
    let rival = Opening::default();
    let Ok(Decision::Accepted(event)) =
        rival.decide(&Request { now, ..request(schedule(&draw_keys("k")), 1) })
    else {
        panic!("the rival's schedule must be valid")
    };
    let claim = Arc::new(rival.hall_claim(&event).unwrap());
    let question = HallQuestion { opening: OpeningId::new("rival").unwrap(), claim, stated_by: None };
    let submitted = SubmittedQuestion { question, patience_until: Timestamp::MAX, reply_to: u64::MAX };
    cluster.partition(0).submit_question(Box::new(submitted), now);
    cluster.tick(0);
    cluster.expect_no_reply(u64::MAX);
    cluster.append_and_report(0);

    let Some(Reply::Answered(answer)) = cluster.reply(u64::MAX) else { panic!("expected an answer") };
    let HallAnswer::Found(found) = &**answer else { panic!("expected findings, got {answer:?}") };
    assert!(found.uses.iter().map(|(opening, _)| opening).eq([&opening()]), "{found:?}");
}
