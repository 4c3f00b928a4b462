//! Runs the log contract suite on Kafka.

use std::sync::{Arc, Mutex};

use usher_log::Log;

use super::test_topics::TestTopics;
use crate::contract;

/// The number of logs that the suite creates.
const LOG_COUNT: usize = 6;

#[tokio::test]
async fn the_kafka_log_passes_the_contract_suite() {
    let mut unused_topics = Vec::new();
    for _ in 0..LOG_COUNT {
        unused_topics.push(TestTopics::new(2).await);
    }
    let unused_topics = Mutex::new(unused_topics);
    contract::run_suite(&|| {
        let topics = unused_topics.lock().unwrap().pop().expect("the suite needs more logs: raise LOG_COUNT");
        Box::new(move || topics.log() as Arc<dyn Log>)
    })
    .await;
}
