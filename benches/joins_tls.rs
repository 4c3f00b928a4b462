//! Joins decided and durable on Kafka over TLS, against joins in clear.
//!
//! `benches/run joins_tls` brings up one broker that does both, and has
//! as many in flight each way. Size: `USHER_BENCH_JOINS`.

use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use crate::authority::Authority;
use crate::shared::stage::Stage;
use crate::shared::{Limit, Pairs, ROUNDS, from_environment};
use usher_log::Log;
use usher_log::kafka::{Access, KafkaConfig, KafkaLog, Login, Security, Tls, ensure_topics};
use uuid::Uuid;

const PARTITIONS: u32 = 16;
const IN_FLIGHT: usize = 8_192;

/// A stack with one broker that has a listener for TLS, too.
struct Stack {
    dir: tempfile::TempDir,
    clear: String,
    tls: String,
}

impl Stack {
    fn up(authority: &Authority) -> Self {
        authority.sign("broker", &["127.0.0.1"]);
        let port = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
        let tls = format!("127.0.0.1:{port}");
        let settings = tempfile::NamedTempFile::new().unwrap();
        let keys = authority.file("broker.both.pem");
        let text = format!(
            "listeners=TLS://{tls}\nlistener.security.protocol.map=TLS:SSL\n\
             ssl.keystore.type=PEM\nssl.keystore.location={keys}\n"
        );
        std::fs::write(settings.path(), text).unwrap();
        let mut stack = Self { dir: tempfile::tempdir().unwrap(), clear: String::new(), tls };
        stack.call(&["up", "--kafka", settings.path().to_str().unwrap()]);
        let addresses = std::fs::read_to_string(stack.dir.path().join("stack/env")).unwrap();
        let clear = addresses.lines().find_map(|line| line.strip_prefix("export USHER_KAFKA__BROKERS="));
        stack.clear = clear.unwrap().to_owned();
        stack
    }

    fn call(&self, arguments: &[&str]) {
        let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("compose/stack");
        let called = Command::new(script)
            .args(arguments)
            .env("USHER_STACK_DIR", self.dir.path().join("stack"))
            .env("USHER_STACK_FAST", "1")
            .status();
        assert!(called.unwrap().success(), "stack {arguments:?}");
    }
}

impl Drop for Stack {
    fn drop(&mut self) {
        self.call(&["down"]);
    }
}

/// Joins in a second, over a log of its own.
async fn joins(brokers: &str, security: Security, count: u64) -> f64 {
    let name = format!("bench-{}", Uuid::new_v4().simple());
    let config = KafkaConfig {
        topic: name.clone(),
        dead_letter_topic: format!("{name}-dead"),
        partitions: PARTITIONS,
        security,
        ..KafkaConfig::new(brokers)
    };
    ensure_topics(&config).await.unwrap();
    let log: Arc<dyn Log> = Arc::new(KafkaLog::new(config).unwrap());
    let stage = Stage::new(log, PARTITIONS, IN_FLIGHT).await;
    stage.joins(count / 20, 12_000).await;
    let took = stage.joins(count, 12_000).await;
    tokio::task::spawn_blocking(|| stage.stop()).await.unwrap();
    count as f64 / took.as_secs_f64()
}

pub(crate) fn run() {
    let count = from_environment("USHER_BENCH_JOINS", 500_000);
    let authority = Authority::new();
    let stack = Stack::up(&authority);
    let tls = || {
        let authorities = std::fs::read_to_string(authority.file("authority.pem")).unwrap();
        let login: Option<Login> = None;
        Security::new(Access { tls: Some(Tls { authorities, identity: None }), login }, || {})
    };
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let mut pairs = Pairs::new("Joins on Kafka with TLS / plaintext", "/s");
    for _ in 0..ROUNDS {
        let over_tls = runtime.block_on(joins(&stack.tls, tls(), count));
        let in_clear = runtime.block_on(joins(&stack.clear, Security::default(), count));
        pairs.add(over_tls, in_clear);
    }
    pairs.tell(Limit::AtLeast(0.8));
}
