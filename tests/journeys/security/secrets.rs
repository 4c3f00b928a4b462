//! Secrets that are renewed while people join: each server's password is
//! changed first, and a moment later what AWS Secrets Manager has of it.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::time::Duration;

use serde_json::{Value, json};
use sqlx::{AssertSqlSafe, Executor};
use usher_testing::{ApiClient, Process, RedisServer, Stack, Wait, free_port, stack_command};

use crate::security::tls::{BROKERS, Brokers};
use crate::support::crowd::Load;
use crate::support::machine;
use crate::support::roles::Roles;
use crate::support::servers::Deployment;

/// How long anything may take.
const WITHIN: Duration = Duration::from_secs(60);

/// Secrets Manager, as moto plays it on this machine.
struct Aws {
    process: Process,
}

impl Aws {
    async fn start(port: u16) -> Self {
        let mut command = stack_command();
        command.args(["moto", &port.to_string()]);
        let process = Process::spawn(command, port);
        let serves = async || reqwest::get(format!("{}/moto-api/", process.url())).await.is_ok();
        // The first time it is downloaded, while others load the machine.
        Wait::up_to(10 * WITHIN).every_ms(100).until("moto to start", serves).await;
        Self { process }
    }

    async fn call(&self, act: &str, what: Value) {
        // What is signed is not looked at, but for the region and the service.
        let account = "AWS4-HMAC-SHA256 Credential=test/20260101/eu-central-1/secretsmanager/aws4_request, \
                       SignedHeaders=host, Signature=none";
        let answer = reqwest::Client::new()
            .post(self.process.url())
            .header("Authorization", account)
            .header("X-Amz-Target", format!("secretsmanager.{act}"))
            .header("Content-Type", "application/x-amz-json-1.1")
            .body(what.to_string())
            .send()
            .await
            .unwrap();
        assert!(answer.status().is_success(), "{act}: {}", answer.text().await.unwrap());
    }

    async fn create(&self, name: &str, secret: &Value) {
        self.call("CreateSecret", json!({"Name": name, "SecretString": secret.to_string()})).await;
    }

    async fn put(&self, name: &str, secret: &Value) {
        self.call("PutSecretValue", json!({"SecretId": name, "SecretString": secret.to_string()})).await;
    }

    /// What usher is told, so that nothing is asked but this.
    fn account(&self) -> Vec<(&'static str, String)> {
        vec![
            ("AWS_EC2_METADATA_DISABLED", "true".to_owned()),
            ("AWS_ACCESS_KEY_ID", "made-up".to_owned()),
            ("AWS_SECRET_ACCESS_KEY", "made-up".to_owned()),
            ("AWS_REGION", "eu-central-1".to_owned()),
            ("AWS_ENDPOINT_URL", self.process.url()),
        ]
    }
}

/// Three servers that want passwords.
struct Servers<'a> {
    brokers: &'a Brokers,
    redis: RedisServer,
    database: sqlx::PgPool,
    postgres: Stack,
}

impl<'a> Servers<'a> {
    async fn up(brokers: &'a Brokers) -> Self {
        let postgres = Stack::postgres();
        let database = sqlx::PgPool::connect(&postgres.addresses()[2]).await.unwrap();
        database.execute("CREATE ROLE app SUPERUSER LOGIN").await.unwrap();
        Self { brokers, redis: RedisServer::start(), database, postgres }
    }

    /// Kafka: who is connected has to log in again within three seconds.
    fn change_kafka(&self, password: &str) {
        let password = format!("SCRAM-SHA-256=[password={password}]");
        let tool = ["kafka", "kafka.admin.ConfigCommand", "--alter", "--entity-type", "users"];
        self.brokers
            .stack
            .call(&[&tool[..], &["--entity-name", "rotated", "--add-config", &password]].concat());
    }

    /// Redis: who is connected is thrown out.
    fn change_redis(&self, password: &str) {
        let password = format!(">{password}");
        self.redis.execute(&["ACL", "SETUSER", "usher", "reset", "on", &password, "~*", "&*", "+@all"]);
        self.redis.execute(&["CLIENT", "KILL", "USER", "usher"]);
    }

    /// Postgres: who is connected and does nothing just now is thrown out.
    async fn change_postgres(&self, password: &str) {
        let change = format!("ALTER ROLE app PASSWORD '{password}'");
        self.database.execute(AssertSqlSafe(change)).await.unwrap();
        let end =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'app' AND state = 'idle'";
        self.database.execute(end).await.unwrap();
    }
}

/// Asks for the opening again and again; how many were told to come again.
struct Watcher {
    stop: Arc<AtomicBool>,
    counts: [Arc<AtomicU32>; 2],
    task: tokio::task::JoinHandle<()>,
}

impl Watcher {
    fn start(doors: &ApiClient) -> Self {
        let (stop, counts) =
            (Arc::new(AtomicBool::new(false)), [(); 2].map(|()| Arc::new(AtomicU32::new(0))));
        let (doors, stopped, [asked, failed]) = (doors.clone(), Arc::clone(&stop), counts.clone());
        let task = tokio::spawn(async move {
            while !stopped.load(Ordering::Relaxed) {
                let seats = doors.query("/showings/evening/seats", "").await;
                let status = doors.query("", "").await;
                asked.fetch_add(2, Ordering::Relaxed);
                for answer in [seats, status].iter().filter(|answer| answer.status != 200) {
                    assert!(answer.status == 503 && answer.retry_after.is_some(), "{answer:?}");
                    failed.fetch_add(1, Ordering::Relaxed);
                }
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        });
        Self { stop, counts, task }
    }

    async fn stop(self) -> (u32, u32) {
        self.stop.store(true, Ordering::Relaxed);
        self.task.await.unwrap();
        let [asked, failed] = self.counts.map(|count| count.load(Ordering::Relaxed));
        (asked, failed)
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn passwords_are_renewed_while_people_join_and_nobody_is_lost() {
    let shared = BROKERS.handle();
    let _permit = machine::loading().await;
    let brokers = shared.get_or_init(Brokers::up);
    let (servers, aws) = (Servers::up(brokers).await, Aws::start(free_port()).await);
    let secret = |n: u32| json!({"kafka": format!("kafka-{n}"), "redis": format!("redis-{n}"), "postgres": format!("postgres-{n}")});
    servers.change_kafka("kafka-0");
    servers.change_redis("redis-0");
    servers.change_postgres("postgres-0").await;
    aws.create("usher/servers", &secret(0)).await;

    let mut addresses = servers.postgres.addresses();
    addresses[0].clone_from(&brokers.stack.addresses()[0]);
    let mut place = Deployment::on(&addresses).await;
    let part = |key: &str| format!("{{aws_secret = \"usher/servers\", key = \"{key}\"}}");
    place.tell(&aws.account());
    place.tell(&[
        ("USHER_KAFKA__BROKERS", format!("127.0.0.1:{}", brokers.rotation_port)),
        ("USHER_KAFKA__MECHANISM", "SCRAM-SHA-256".to_owned()),
        ("USHER_KAFKA__USERNAME", "rotated".to_owned()),
        ("USHER_KAFKA__PASSWORD", part("kafka")),
        ("USHER_REDIS__URL", format!("redis://usher@{}/0", servers.redis.address)),
        ("USHER_REDIS__PASSWORD", part("redis")),
        ("USHER_POSTGRES__USERNAME", "app".to_owned()),
        ("USHER_POSTGRES__PASSWORD", part("postgres")),
        // Only who is refused notices in time.
        ("USHER_SECRETS__RENEW_EVERY_S", "3600".to_owned()),
    ]);
    let roles = Roles::start(&place, 2).await;
    let doors = roles.doors("journey");
    doors.schedule(3_000, 200).await;
    let load = Load::start(&doors, 8, 3_000);
    load.go_on(100, WITHIN).await;
    let watcher = Watcher::start(&doors);
    for n in 1..=2 {
        servers.change_kafka(&format!("kafka-{n}"));
        servers.change_redis(&format!("redis-{n}"));
        servers.change_postgres(&format!("postgres-{n}")).await;
        tokio::time::sleep(Duration::from_secs(1)).await;
        aws.put("usher/servers", &secret(n)).await;
        // All connections have to log in again within this.
        tokio::time::sleep(Duration::from_secs(5)).await;
        load.go_on(100, WITHIN).await;
    }
    let (asked, failed) = watcher.stop().await;
    let acknowledged = load.stop().await;
    roles.check(&doors, &acknowledged).await;
    println!(
        "three passwords were changed twice: {} acknowledged, none lost; {failed} of {asked} queries were told to come again",
        acknowledged.len()
    );
    for process in roles.commands.iter().chain([&roles.projector, &roles.query]) {
        let log = process.log();
        assert!(log.contains("rotated secrets"), "{log}");
        assert!(!["kafka-", "redis-", "postgres-"].iter().any(|secret| log.contains(secret)), "{log}");
    }
}

#[tokio::test]
async fn without_secrets_manager_the_known_secret_serves_on_and_no_role_starts() {
    let _permit = machine::beside_others().await;
    let aws = Aws::start(free_port()).await;
    aws.create("usher/operator", &json!("an-operator-key-of-at-least-32-characters")).await;
    let dir = tempfile::tempdir().unwrap();
    let account = aws.account();
    let settings = [
        ("USHER_DATA__DIR", dir.path().display().to_string()),
        ("USHER_AUTH__OPERATOR_KEY", "{aws_secret = \"usher/operator\"}".to_owned()),
        ("USHER_SECRETS__RENEW_EVERY_S", "1".to_owned()),
    ];
    let told = settings.into_iter().chain(account).map(|(name, value)| (name.to_owned(), value));
    let told: Vec<_> = told.collect();
    let usher = Process::start(&["serve"], &told);
    usher.ready().await;
    drop(aws);
    let logged = async || usher.log().contains("keeping the cached value");
    Wait::up_to(WITHIN).every_ms(100).until("the failed refresh", logged).await;
    usher.ready().await;
    let mut other = Process::start(&["query"], &told);
    assert_eq!(other.exited().await, Some(1));
    assert!(
        other.log().contains("a secret cannot be fetched: the secret `usher/operator`"),
        "{}",
        other.log()
    );
}
