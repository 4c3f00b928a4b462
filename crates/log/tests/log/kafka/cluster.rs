//! Private Kafka clusters, whose brokers a test may kill.

use std::sync::{Arc, Weak};

use rdkafka::ClientConfig;
use rdkafka::consumer::{BaseConsumer, Consumer};
use tokio::sync::{Mutex, MutexGuard};
use usher_log::kafka::KafkaConfig;
use usher_testing::{Stack, send_signal};

use super::test_topics::{TIMEOUT, config};

/// Held while a test uses private brokers, so that two clusters never compete for the CPU.
static CLUSTER_LOCK: Mutex<()> = Mutex::const_new(());
/// The shared single-broker stack. It lives while a test uses it or waits for it.
static SINGLE_BROKER_STACK: std::sync::Mutex<Weak<Stack>> = std::sync::Mutex::new(Weak::new());

/// A running Kafka cluster that one test has exclusive use of.
pub(crate) struct Cluster {
    stack: Arc<Stack>,
    brokers: String,
    _cluster_lock_guard: MutexGuard<'static, ()>,
}

impl Cluster {
    /// Takes the single-broker cluster that tests use in turn, restarting it if a test killed it.
    pub(crate) async fn with_single_broker() -> Self {
        let stack = {
            let mut single = SINGLE_BROKER_STACK.lock().unwrap();
            let stack = single.upgrade().unwrap_or_else(|| Arc::new(Stack::empty()));
            *single = Arc::downgrade(&stack);
            stack
        };
        Self::start(stack, "1").await
    }

    /// Starts a new cluster of three brokers.
    pub(crate) async fn with_three_brokers() -> Self {
        Self::start(Arc::new(Stack::empty()), "3").await
    }

    async fn start(stack: Arc<Stack>, count: &str) -> Self {
        let turn = CLUSTER_LOCK.lock().await;
        stack.call(&["up", "--only", "kafka", "--brokers", count]);
        let [brokers, ..] = stack.addresses();
        Self { stack, brokers, _cluster_lock_guard: turn }
    }

    pub(crate) fn config(&self, partitions: u32) -> KafkaConfig {
        KafkaConfig { brokers: self.brokers.clone(), ..config(partitions) }
    }

    pub(crate) fn leader_id(&self, topic: &str) -> i32 {
        let client: BaseConsumer =
            ClientConfig::new().set("bootstrap.servers", &self.brokers).create().unwrap();
        client.fetch_metadata(Some(topic), TIMEOUT).unwrap().topics()[0].partitions()[0].leader()
    }

    pub(crate) fn kill_broker(&self, broker: i32) {
        self.stack.call(&["kill-broker", &broker.to_string()]);
    }

    /// Restarts a killed broker and waits until it serves.
    pub(crate) fn restart_broker(&self, broker: i32) {
        self.stack.call(&["start-broker", &broker.to_string()]);
    }

    /// Sends a signal to one of the brokers that this cluster started.
    pub(crate) fn signal_broker(&self, broker: i32, signal: &str) {
        send_signal(&self.stack.pid(&format!("kafka-{broker}")), signal);
    }
}
