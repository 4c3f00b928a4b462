//! The servers of the stack, and a place of one's own in them.

use std::process::Command;
use std::sync::{Arc, Mutex, OnceLock, Weak};

use sqlx::{Connection, Executor};
use uuid::Uuid;

use crate::support::way::Way;

/// What a journey's processes are told.
#[derive(Debug, Clone)]
pub(crate) struct Deployment {
    pub(crate) environment: Vec<(String, String)>,
    pub(crate) brokers: String,
    pub(crate) topic: String,
}

const ADDRESSES: [&str; 3] = ["USHER_KAFKA__BROKERS", "USHER_REDIS__URL", "USHER_POSTGRES__URL"];

fn address(name: &str) -> String {
    std::env::var(name)
        .unwrap_or_else(|_| panic!("{name} is not set: run this through `compose/stack run -- cargo test`"))
}

impl Deployment {
    /// Topics, keys and a database that nobody else uses, on the stack's servers.
    pub(crate) async fn new() -> Self {
        Self::on(&ADDRESSES.map(address)).await
    }

    /// The same on the servers of a stack of one's own.
    pub(crate) async fn on([brokers, redis, postgres]: &[String; 3]) -> Self {
        let unique = Uuid::new_v4().simple().to_string();
        let database = format!("journey_{unique}");
        let mut server = sqlx::PgConnection::connect(postgres).await.expect("Postgres answers");
        let create = format!("CREATE DATABASE {database}");
        server.execute(sqlx::AssertSqlSafe(create)).await.expect("a database can be made");
        server.close().await.unwrap();
        let (base, _) = postgres.rsplit_once('/').expect("a database's address ends in its name");
        let topic = format!("journey-log-{unique}");
        let environment = [
            ("USHER_KAFKA__BROKERS", brokers.clone()),
            ("USHER_KAFKA__TOPIC", topic.clone()),
            ("USHER_KAFKA__DEAD_LETTER_TOPIC", format!("journey-dead-letters-{unique}")),
            ("USHER_KAFKA__GROUP", format!("journey-{unique}")),
            ("USHER_REDIS__URL", redis.clone()),
            ("USHER_REDIS__PREFIX", format!("journey-{unique}")),
            ("USHER_POSTGRES__URL", format!("{base}/{database}")),
            ("USHER_LOG__PARTITIONS", "4".to_owned()),
            ("USHER_AUTH__OPERATOR_KEY", crate::support::process::OPERATOR_KEY.to_owned()),
            ("USHER_PASS__KEYS", format!("[{{id = \"a\", secret = \"{}A\"}}]", "p".repeat(42))),
            ("USHER_DRAW__KEYS", format!("[{{id = \"a\", secret = \"{}\"}}]", "k".repeat(40))),
        ];
        let environment = environment.map(|(name, value)| (name.to_owned(), value)).to_vec();
        Self { environment, brokers: brokers.clone(), topic }
    }

    /// Adds a key for signing receipts and door codes.
    pub(crate) fn with_receipt_key(mut self) -> Self {
        self.tell(&[("USHER_RECEIPT__KEYS", format!(r#"[{{id = "r", secret = "{}A"}}]"#, "r".repeat(42)))]);
        self
    }

    pub(crate) fn partitions(&self) -> u32 {
        self.told("USHER_LOG__PARTITIONS").parse().unwrap()
    }

    /// Tells the processes this too, or instead.
    pub(crate) fn tell(&mut self, settings: &[(&str, String)]) {
        for (name, value) in settings {
            self.environment.retain(|(known, _)| known != name);
            self.environment.push(((*name).to_owned(), value.clone()));
        }
    }

    /// What the processes are told under `name`.
    pub(crate) fn told(&self, name: &str) -> &str {
        let told = self.environment.iter().find(|(known, _)| known == name);
        &told.unwrap_or_else(|| panic!("{name} is not told")).1
    }

    /// Has the processes take a way that can fall silent to the server whose
    /// address they are told under `name`.
    pub(crate) fn detour(&mut self, name: &str) -> Way {
        let told = self.environment.iter_mut().find(|(known, _)| known == name);
        let (_, url) = told.unwrap_or_else(|| panic!("{name} is not told"));
        let begin = url.find(['@']).or_else(|| Some(url.find("//")? + 1)).expect("it is an address") + 1;
        let end = url[begin..].find('/').map_or(url.len(), |length| begin + length);
        let way = Way::to(&url[begin..end]);
        url.replace_range(begin..end, &way.address);
        way
    }
}

/// An expensive fixture that concurrent tests share. The first test that needs it creates it, and
/// it is dropped with the last handle.
pub(crate) struct Shared<T>(Mutex<Weak<OnceLock<T>>>);

impl<T> Shared<T> {
    pub(crate) const fn new() -> Self {
        Self(Mutex::new(Weak::new()))
    }

    /// Call this before waiting for a room, so that the fixture survives the wait.
    pub(crate) fn handle(&self) -> Arc<OnceLock<T>> {
        let mut current = self.0.lock().unwrap();
        let handle = current.upgrade().unwrap_or_default();
        *current = Arc::downgrade(&handle);
        handle
    }
}

/// Private servers, taken down on drop. The common stack supplies those that it does not start.
pub(crate) struct Stack {
    dir: tempfile::TempDir,
    /// Options for its broker's JVM.
    java_options: String,
    pub(crate) addresses: [String; 3],
}

impl Stack {
    /// Brings it up, with this many brokers.
    pub(crate) fn up(brokers: u32) -> Self {
        Self::start(&["up", "--brokers", &brokers.to_string()], "")
    }

    /// Only Postgres.
    pub(crate) fn postgres() -> Self {
        Self::start(&["up", "--only", "postgres"], "")
    }

    /// Only Kafka, with three brokers.
    pub(crate) fn three_brokers() -> Self {
        Self::start(&["up", "--only", "kafka", "--brokers", "3"], "")
    }

    /// With one broker that has further `settings`, and may take keys from an
    /// address.
    pub(crate) fn with_kafka(settings: &str, keys: &str) -> Self {
        Self::with_java_options(settings, &format!("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls={keys}"))
    }

    /// With one broker that has further `settings`, and options for its JVM.
    pub(crate) fn with_java_options(settings: &str, java_options: &str) -> Self {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), settings).unwrap();
        Self::start(&["up", "--only", "kafka", "--kafka", file.path().to_str().unwrap()], java_options)
    }

    fn start(arguments: &[&str], java_options: &str) -> Self {
        let dir = tempfile::tempdir().unwrap();
        let mut stack = Self { dir, addresses: Default::default(), java_options: java_options.to_owned() };
        stack.call(arguments);
        let env =
            std::fs::read_to_string(stack.dir.path().join("env")).expect("the stack tells its addresses");
        let value = |name: &str| {
            let line = env.lines().find_map(|line| line.strip_prefix(&format!("export {name}=")));
            line.map_or_else(|| address(name), |line| line.trim_matches(['\'', '"']).replace('\\', ""))
        };
        stack.addresses = ADDRESSES.map(value);
        stack
    }

    /// Calls the stack's script.
    pub(crate) fn call(&self, arguments: &[&str]) {
        let script = std::env::var("USHER_STACK")
            .unwrap_or_else(|_| concat!(env!("CARGO_MANIFEST_DIR"), "/compose/stack").to_owned());
        let output = Command::new(script)
            .args(arguments)
            .env("USHER_STACK_DIR", self.dir.path())
            .env("KAFKA_OPTS", &self.java_options)
            .env_remove("USHER_KAFKA__BROKERS")
            .output()
            .expect("the stack's script runs");
        assert!(output.status.success(), "stack {arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    }
}

impl Drop for Stack {
    fn drop(&mut self) {
        self.call(&["down"]);
    }
}
