//! Which blocked seats of a week reach an added showing, later weeks and a national onsale.

use serde_json::json;

use super::{Chain, NATIONAL, NEXT_WEEK, evening, film};
use crate::support::machine;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_broken_seat_stays_blocked_in_later_weeks_and_a_national_onsale_until_it_is_repaired() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.hold("jeju-w1", film(7), "A2").await;
    chain.break_seat("jeju-w1", "A2").await;

    chain.amend("jeju-w1", &[film(8)], "").unwrap();
    chain.publish("jeju-w2", &[film(9)], NEXT_WEEK).await.unwrap();
    chain.publish("jeju-w3", &[film(16)], "publish --from jeju-w2").await.unwrap();
    let national = NATIONAL.replace("*-w1", "*-w3");
    chain.publish("national", &[evening(16)], &national).await.unwrap();
    for (opening, row) in
        [("jeju-w1", film(8)), ("jeju-w2", film(9)), ("jeju-w3", film(16)), ("national", evening(16))]
    {
        assert_eq!(chain.blocked(opening, row).await, ["A2"], "{opening}");
    }

    chain.state("jeju-w3", json!({"in_service": [{"plan": "hall-1", "seats": ["A2"]}]})).await;
    chain.publish("jeju-w4", &[film(23)], "publish --from jeju-w3").await.unwrap();
    assert_eq!(chain.blocked("jeju-w3", film(16)).await, [""; 0]);
    assert_eq!(chain.blocked("jeju-w4", film(23)).await, [""; 0]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_schools_block_in_the_weeks_last_showings_reaches_no_other_showing() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.block("jeju-w1", &[film(7)], "A1", "school").await;
    chain.block("jeju-w1", &[film(6), film(7)], "A3", "school").await;

    chain.publish("jeju-w2", &[film(9)], NEXT_WEEK).await.unwrap();
    chain.amend("jeju-w1", &[film(8)], "").unwrap();
    assert_eq!(chain.blocked("jeju-w2", film(9)).await, [""; 0]);
    assert_eq!(chain.blocked("jeju-w1", film(8)).await, [""; 0]);
    assert_eq!(chain.blocked("jeju-w1", film(7)).await, ["A1", "A3"]);
}
