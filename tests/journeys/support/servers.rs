//! Access to the test servers (Kafka, Redis and Postgres), with isolated topics, keys and databases for each
//! test.

use std::sync::{Arc, Mutex, OnceLock, Weak};

use usher_projector::checkpoints::MIGRATIONS;
use usher_testing::{
    ADDRESS_VARIABLES, OPERATOR_KEY, TcpProxy, create_database, create_migrated_database, stack_env,
};
use uuid::Uuid;

use crate::support::events::TOPIC_SETTING;

/// The environment variables and Kafka topic of one test's usher processes.
#[derive(Debug, Clone)]
pub(crate) struct Deployment {
    pub(crate) environment: Vec<(String, String)>,
    pub(crate) brokers: String,
    pub(crate) topic: String,
}

impl Deployment {
    /// Creates a deployment with unique topics, Redis prefix and database on the shared test servers. The database
    /// has its tables already, but the topics need `usher migrate`.
    pub(crate) async fn new() -> Self {
        let [brokers, redis, postgres] = ADDRESS_VARIABLES.map(stack_env);
        let database = create_migrated_database(&postgres, &unique_database_name(), &MIGRATIONS).await;
        Self::with_database(&brokers, &redis, database)
    }

    /// Like [`Self::new`], for tests of installing, restoring or an older release.
    pub(crate) async fn with_empty_database() -> Self {
        Self::on_servers(&ADDRESS_VARIABLES.map(stack_env)).await
    }

    /// Creates an isolated deployment with an empty database on the servers at the given addresses.
    pub(crate) async fn on_servers([brokers, redis, postgres]: &[String; 3]) -> Self {
        Self::with_database(brokers, redis, create_database(postgres, &unique_database_name()).await)
    }

    fn with_database(brokers: &str, redis: &str, database: String) -> Self {
        let unique = Uuid::new_v4().simple().to_string();
        let topic = format!("journey-log-{unique}");
        let environment = [
            ("USHER_KAFKA__BROKERS", brokers.to_owned()),
            ("USHER_KAFKA__TOPIC", topic.clone()),
            ("USHER_KAFKA__DEAD_LETTER_TOPIC", format!("journey-dead-letters-{unique}")),
            ("USHER_KAFKA__GROUP", format!("journey-{unique}")),
            ("USHER_REDIS__URL", redis.to_owned()),
            ("USHER_REDIS__PREFIX", format!("journey-{unique}")),
            ("USHER_POSTGRES__URL", database),
            ("USHER_LOG__PARTITIONS", "4".to_owned()),
            // On a busy machine, the views can take longer than the default of five seconds.
            ("USHER_QUERY__AFTER_TIMEOUT_MS", "25000".to_owned()),
            ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY.to_owned()),
            ("USHER_PASS__KEYS", format!("[{{id = \"a\", secret = \"{}A\"}}]", "p".repeat(42))),
            ("USHER_RECEIPT__KEYS", format!("[{{id = \"r\", secret = \"{}A\"}}]", "r".repeat(42))),
            ("USHER_DRAW__KEYS", format!("[{{id = \"a\", secret = \"{}\"}}]", "k".repeat(40))),
        ];
        let environment = environment.map(|(name, value)| (name.to_owned(), value)).to_vec();
        Self { environment, brokers: brokers.to_owned(), topic }
    }

    /// For long tests with a single opening. Each view polls for each partition, so idle ones would cost most of
    /// their CPU time.
    pub(crate) fn with_one_partition(mut self) -> Self {
        self.configure(&[("USHER_LOG__PARTITIONS", "1".to_owned())]);
        self
    }

    /// Makes the projectors publish the public events.
    pub(crate) fn with_events_topic(mut self) -> Self {
        self.configure(&[(TOPIC_SETTING, format!("{}-events", self.topic))]);
        self
    }

    pub(crate) fn partitions(&self) -> u32 {
        self.setting("USHER_LOG__PARTITIONS").parse().unwrap()
    }

    /// Sets environment variables for the processes, replacing existing values.
    pub(crate) fn configure(&mut self, settings: &[(&str, String)]) {
        for (name, value) in settings {
            self.environment.retain(|(key, _)| key != name);
            self.environment.push(((*name).to_owned(), value.clone()));
        }
    }

    /// Returns the value of the processes' environment variable `name`.
    pub(crate) fn setting(&self, name: &str) -> &str {
        let entry = self.environment.iter().find(|(key, _)| key == name);
        &entry.unwrap_or_else(|| panic!("{name} is not set in the deployment")).1
    }

    /// Routes connections to the server whose URL is in the environment variable `name` through a TCP proxy
    /// that the test can stall.
    pub(crate) fn route_through_proxy(&mut self, name: &str) -> TcpProxy {
        let entry = self.environment.iter_mut().find(|(key, _)| key == name);
        let (_, url) = entry.unwrap_or_else(|| panic!("{name} is not set in the deployment"));
        let begin =
            url.find(['@']).or_else(|| Some(url.find("//")? + 1)).expect("the setting must be a URL") + 1;
        let end = url[begin..].find('/').map_or(url.len(), |length| begin + length);
        let proxy = TcpProxy::to(&url[begin..end]);
        url.replace_range(begin..end, &proxy.address);
        proxy
    }
}

fn unique_database_name() -> String {
    format!("journey_{}", Uuid::new_v4().simple())
}

/// An expensive fixture that concurrent tests share. The first test that needs it creates it, and
/// it is dropped with the last handle.
pub(crate) struct SharedFixture<T>(Mutex<Weak<OnceLock<T>>>);

impl<T> SharedFixture<T> {
    pub(crate) const fn new() -> Self {
        Self(Mutex::new(Weak::new()))
    }

    /// Returns a handle to the fixture. Call this before waiting for a test permit, so that the fixture
    /// survives the wait.
    pub(crate) fn handle(&self) -> Arc<OnceLock<T>> {
        let mut current = self.0.lock().unwrap();
        let handle = current.upgrade().unwrap_or_default();
        *current = Arc::downgrade(&handle);
        handle
    }
}
