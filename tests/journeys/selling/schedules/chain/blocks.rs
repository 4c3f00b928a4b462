//! Which blocked seats of a week reach an added showing and the next week.

use super::{Chain, NEXT_WEEK, assert_says, daily, film};
use crate::support::machine;

/// The blocked seats of a new showing, and what its import printed.
struct Imported {
    blocked: Vec<String>,
    output: String,
}

impl Chain {
    async fn add_showing(&self, flags: &str) -> Imported {
        let output = self.amend("jeju-w1", &[film(8)], flags).unwrap();
        Imported { blocked: self.blocked("jeju-w1", film(8)).await, output }
    }

    async fn publish_next_week(&self) -> Imported {
        let output = self.publish("jeju-w2", &[film(9)], NEXT_WEEK).await.unwrap();
        Imported { blocked: self.blocked("jeju-w2", film(9)).await, output }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_broken_seat_stays_blocked_although_it_was_taken_in_the_last_showing() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.hold("jeju-w1", film(7), "A2").await;
    chain.block("jeju-w1", &daily(3..=6), "A2", "broken").await;

    assert_eq!(chain.publish_next_week().await.blocked, ["A2"]);
    assert_eq!(chain.add_showing("").await.blocked, ["A2"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_seat_that_was_blocked_for_one_or_two_groups_is_on_sale_next_week_with_a_note() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.block("jeju-w1", &[film(2)], "A1", "school").await;
    chain.block("jeju-w1", &[film(4)], "A1", "stage greeting").await;
    chain.block("jeju-w1", &[film(3)], "A3", "critic").await;

    let Imported { blocked, output } = chain.publish_next_week().await;
    assert_eq!(blocked, [""; 0]);
    for block in ["A1: school", "A1: stage greeting", "A3: critic"] {
        assert_says(&output, "note", &["will be on sale", block, "--single-blocks keep"]);
    }
    assert_eq!(chain.add_showing("--single-blocks keep").await.blocked, ["A1", "A3"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_block_in_the_last_showing_reaches_next_week_and_an_added_showing_gets_only_a_note() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.block("jeju-w1", &[film(7)], "A2", "broken").await;

    let Imported { blocked, output } = chain.add_showing("").await;
    assert_eq!(blocked, [""; 0]);
    assert_says(&output, "note", &["last showing", "A2: broken", "--single-blocks keep"]);
    assert_eq!(chain.publish_next_week().await.blocked, ["A2"]);
}
