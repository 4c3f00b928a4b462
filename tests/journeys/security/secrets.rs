//! Password rotation under load. Each server's password changes first, and its entry in AWS Secrets Manager a
//! moment later.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::time::Duration;

use serde_json::{Value, json};
use sqlx::{AssertSqlSafe, Executor};
use usher_testing::{ApiClient, Process, RedisServer, Stack, Wait, free_port, stack_command, until};

use crate::security::tls::{BROKERS, Brokers, KAFKA_LOGIN_LIFETIME};
use crate::support::crowd::VisitorLoad;
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

const WAIT_TIMEOUT: Duration = Duration::from_secs(60);
/// Part of every password, and of nothing else that usher could log.
const PASSWORD_MARKER: &str = "q7xk2";

fn password(server: &str, rotation: u32) -> String {
    format!("{PASSWORD_MARKER}-{server}-{rotation}")
}

/// A local mock of AWS Secrets Manager, run by moto.
struct MockSecretsManager {
    process: Process,
}

impl MockSecretsManager {
    async fn start(port: u16) -> Self {
        let mut command = stack_command();
        command.args(["moto", &port.to_string()]);
        let process = Process::spawn(command, port);
        let serves = async || reqwest::get(format!("{}/moto-api/", process.url())).await.is_ok();
        // The first run downloads moto, possibly while other tests load the machine.
        Wait::up_to(10 * WAIT_TIMEOUT).every_ms(100).until("moto to start", serves).await;
        Self { process }
    }

    async fn call_api(&self, action: &str, body: Value) {
        // The mock server, moto, reads only the region and service from the request signature.
        let account = "AWS4-HMAC-SHA256 Credential=test/20260101/eu-central-1/secretsmanager/aws4_request, \
                       SignedHeaders=host, Signature=none";
        let response = reqwest::Client::new()
            .post(self.process.url())
            .header("Authorization", account)
            .header("X-Amz-Target", format!("secretsmanager.{action}"))
            .header("Content-Type", "application/x-amz-json-1.1")
            .body(body.to_string())
            .send()
            .await
            .unwrap();
        assert!(response.status().is_success(), "{action}: {}", response.text().await.unwrap());
    }

    async fn create_secret(&self, name: &str, secret: &Value) {
        self.call_api("CreateSecret", json!({"Name": name, "SecretString": secret.to_string()})).await;
    }

    async fn update_secret(&self, name: &str, secret: &Value) {
        self.call_api("PutSecretValue", json!({"SecretId": name, "SecretString": secret.to_string()})).await;
    }

    /// Counts the API calls in moto's access log.
    fn request_count(&self) -> usize {
        self.process.output().matches("POST / ").count()
    }

    /// The environment that makes usher contact only this mock.
    fn environment(&self) -> Vec<(&'static str, String)> {
        vec![
            ("AWS_EC2_METADATA_DISABLED", "true".to_owned()),
            ("AWS_ACCESS_KEY_ID", "made-up".to_owned()),
            ("AWS_SECRET_ACCESS_KEY", "made-up".to_owned()),
            ("AWS_REGION", "eu-central-1".to_owned()),
            ("AWS_ENDPOINT_URL", self.process.url()),
        ]
    }
}

/// Kafka, Redis and Postgres servers that require passwords.
struct PasswordProtectedServers<'a> {
    brokers: &'a Brokers,
    redis: RedisServer,
    database: sqlx::PgPool,
    postgres: Stack,
}

impl<'a> PasswordProtectedServers<'a> {
    async fn start(brokers: &'a Brokers) -> Self {
        let postgres = Stack::postgres();
        let database = sqlx::PgPool::connect(&postgres.addresses()[2]).await.unwrap();
        database.execute("CREATE ROLE app SUPERUSER LOGIN").await.unwrap();
        Self { brokers, redis: RedisServer::start(), database, postgres }
    }

    /// Changes the Kafka password. Connected clients must log in again within [`KAFKA_LOGIN_LIFETIME`].
    fn set_kafka_password(&self, password: &str) {
        let password = format!("SCRAM-SHA-256=[password={password}]");
        let tool = ["kafka", "ConfigCommand", "--alter", "--entity-type", "users"];
        self.brokers
            .stack
            .call(&[&tool[..], &["--entity-name", "rotated", "--add-config", &password]].concat());
    }

    /// Changes the Redis password and disconnects its clients.
    fn set_redis_password(&self, password: &str) {
        let password = format!(">{password}");
        self.redis.execute(&["ACL", "SETUSER", "usher", "reset", "on", &password, "~*", "&*", "+@all"]);
        self.redis.execute(&["CLIENT", "KILL", "USER", "usher"]);
    }

    /// Changes the Postgres password and disconnects idle clients.
    async fn set_postgres_password(&self, password: &str) {
        let change = format!("ALTER ROLE app PASSWORD '{password}'");
        self.database.execute(AssertSqlSafe(change)).await.unwrap();
        let end =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'app' AND state = 'idle'";
        self.database.execute(end).await.unwrap();
    }
}

/// Polls the query API, and counts all requests and those that get a 503.
struct QueryPoller {
    stop: Arc<AtomicBool>,
    total_and_failed_counts: [Arc<AtomicU32>; 2],
    task: tokio::task::JoinHandle<()>,
}

impl QueryPoller {
    fn start(doors: &ApiClient) -> Self {
        let (stop, total_and_failed_counts) =
            (Arc::new(AtomicBool::new(false)), [(); 2].map(|()| Arc::new(AtomicU32::new(0))));
        let (doors, stopped, [total, failed]) =
            (doors.clone(), Arc::clone(&stop), total_and_failed_counts.clone());
        let task = tokio::spawn(async move {
            while !stopped.load(Ordering::Relaxed) {
                let seats = doors.query("/showings/evening/seats", "").await;
                let status = doors.query("", "").await;
                total.fetch_add(2, Ordering::Relaxed);
                for response in [seats, status].iter().filter(|response| response.status != 200) {
                    assert!(response.status == 503 && response.retry_after.is_some(), "{response:?}");
                    failed.fetch_add(1, Ordering::Relaxed);
                }
                tokio::time::sleep(Duration::from_millis(100)).await;
            }
        });
        Self { stop, total_and_failed_counts, task }
    }

    async fn stop(self) -> (u32, u32) {
        self.stop.store(true, Ordering::Relaxed);
        self.task.await.unwrap();
        let [total, failed] = self.total_and_failed_counts.map(|count| count.load(Ordering::Relaxed));
        (total, failed)
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn rotating_server_passwords_under_load_loses_no_acknowledged_command() {
    let shared = BROKERS.handle();
    let _permit = machine::light_permit().await;
    let brokers = shared.get_or_init(Brokers::start);
    let (servers, aws) =
        (PasswordProtectedServers::start(brokers).await, MockSecretsManager::start(free_port()).await);
    let secret = |n: u32| json!({"kafka": password("kafka", n), "redis": password("redis", n), "postgres": password("postgres", n)});
    servers.set_kafka_password(&password("kafka", 0));
    servers.set_redis_password(&password("redis", 0));
    servers.set_postgres_password(&password("postgres", 0)).await;
    aws.create_secret("usher/servers", &secret(0)).await;

    let mut addresses = servers.postgres.addresses();
    addresses[0].clone_from(&brokers.stack.addresses()[0]);
    let mut deployment = Deployment::on_servers(&addresses).await;
    let part = |key: &str| format!("{{aws_secret = \"usher/servers\", key = \"{key}\"}}");
    deployment.configure(&aws.environment());
    deployment.configure(&[
        ("USHER_KAFKA__BROKERS", format!("127.0.0.1:{}", brokers.rotation_port)),
        ("USHER_KAFKA__MECHANISM", "SCRAM-SHA-256".to_owned()),
        ("USHER_KAFKA__USERNAME", "rotated".to_owned()),
        ("USHER_KAFKA__PASSWORD", part("kafka")),
        ("USHER_REDIS__URL", format!("redis://usher@{}/0", servers.redis.address)),
        ("USHER_REDIS__PASSWORD", part("redis")),
        ("USHER_POSTGRES__USERNAME", "app".to_owned()),
        ("USHER_POSTGRES__PASSWORD", part("postgres")),
        // With this long refresh interval, only a rejected login makes usher fetch the new secrets in time.
        ("USHER_SECRETS__RENEW_EVERY_S", "3600".to_owned()),
    ]);
    let roles = RoleProcesses::start(&deployment, 2).await;
    let doors = roles.api_client("journey");
    doors.schedule(3_000, 200).await;
    let load = VisitorLoad::paced(&doors, 2, 3_000, Duration::from_millis(500));
    load.wait_for_progress(20, WAIT_TIMEOUT).await;
    let watcher = QueryPoller::start(&doors);
    let processes: Vec<_> = roles.commands.iter().chain([&roles.projector, &roles.query]).collect();
    for n in 1..=2 {
        let earlier_requests = aws.request_count();
        servers.set_kafka_password(&password("kafka", n));
        servers.set_redis_password(&password("redis", n));
        servers.set_postgres_password(&password("postgres", n)).await;
        until("a role to fetch the outdated secret", async || aws.request_count() > earlier_requests).await;

        aws.update_secret("usher/servers", &secret(n)).await;
        for process in &processes {
            let has_rotated = async || process.output().matches("rotated secrets").count() == n as usize;
            until("the role to apply the new secret", has_rotated).await;
        }

        // The later commands must be written over connections that have logged in again.
        tokio::time::sleep(KAFKA_LOGIN_LIFETIME).await;
        load.wait_for_progress(20, WAIT_TIMEOUT).await;
    }
    let (total, failed) = watcher.stop().await;
    let acknowledged = load.stop().await;
    roles.assert_nothing_lost(&doors, &acknowledged).await;
    println!(
        "three passwords were changed twice: {} acknowledged, none lost; {failed} of {total} queries were told to come again",
        acknowledged.len()
    );
    for process in processes {
        let log = process.output();
        assert!(!log.contains(PASSWORD_MARKER), "{log}");
    }
}

#[tokio::test]
async fn a_secrets_manager_outage_keeps_cached_secrets_but_blocks_new_starts() {
    let _permit = machine::light_permit().await;
    let aws = MockSecretsManager::start(free_port()).await;
    aws.create_secret("usher/operator", &json!("an-operator-key-of-at-least-32-characters")).await;
    let dir = tempfile::tempdir().unwrap();
    let account = aws.environment();
    let settings = [
        ("USHER_DATA__DIR", dir.path().display().to_string()),
        ("USHER_AUTH__OPERATOR_KEY", "{aws_secret = \"usher/operator\"}".to_owned()),
        ("USHER_SECRETS__RENEW_EVERY_S", "1".to_owned()),
    ];
    let environment = settings.into_iter().chain(account).map(|(name, value)| (name.to_owned(), value));
    let environment: Vec<_> = environment.collect();
    let usher = Process::start(&["serve"], &environment);
    usher.ready().await;
    drop(aws);
    let logged = async || usher.output().contains("keeping the cached value");
    Wait::up_to(WAIT_TIMEOUT).every_ms(100).until("the failed refresh", logged).await;
    usher.ready().await;
    let mut other = Process::start(&["query"], &environment);
    assert_eq!(other.exited().await, Some(1));
    assert!(
        other.output().contains("a secret cannot be fetched: the secret `usher/operator`"),
        "{}",
        other.output()
    );
}
