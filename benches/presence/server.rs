//! A server in a process of its own, and what that process uses.

use std::process::{Child, Command, Stdio};
use std::time::Duration;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::shared::servers::{OPERATOR_KEY, binary, usher_command};

/// What a second of processor time is counted in, in /proc.
const TICKS_PER_SECOND: u64 = 100;

pub(crate) struct Server {
    child: Child,
    pub(crate) address: String,
    client: reqwest::Client,
    _directory: TempDir,
}

impl Drop for Server {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

fn free_port() -> u16 {
    std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port()
}

impl Server {
    /// The real one, with everything in one process and one opening, which is
    /// open and lets nobody in.
    pub(crate) async fn usher() -> Self {
        let (directory, port) = (TempDir::new().unwrap(), free_port());
        let mut command = usher_command(&binary());
        command
            .arg("serve")
            .env("USHER_HTTP__LISTEN", format!("127.0.0.1:{port}"))
            .env("USHER_DATA__DIR", directory.path())
            .env("USHER_LOG__PARTITIONS", "1")
            .env("USHER_TRACE__FILTER", "warn");
        let server = Self::started(command, port, directory).await;
        let now = jiff::Timestamp::now();
        let in_s = |seconds| (now + jiff::SignedDuration::from_secs(seconds)).to_string();
        let body = json!({"title": "A crowd", "opens_at": in_s(0), "closes_at": in_s(86_400)});
        server.operate(reqwest::Method::PUT, "", body).await;
        server.operate(reqwest::Method::POST, "/pause", json!({})).await;
        server
    }

    async fn started(mut command: Command, port: u16, directory: TempDir) -> Self {
        let child = command.stdout(Stdio::null()).spawn().unwrap();
        let address = format!("127.0.0.1:{port}");
        let server = Self { child, address, client: reqwest::Client::new(), _directory: directory };
        let ready = format!("http://{}/health/ready", server.address);
        for _ in 0..600 {
            let answer = server.client.get(&ready).send().await;
            if answer.is_ok_and(|answer| answer.status().is_success()) {
                return server;
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        panic!("{ready} is never ready");
    }

    async fn operate(&self, method: reqwest::Method, path: &str, body: Value) {
        let url = format!("http://{}/v1/openings/crowd{path}", self.address);
        let request = self.client.request(method, url).bearer_auth(OPERATOR_KEY).json(&body);
        let key = uuid::Uuid::new_v4().to_string();
        let answer = request.header("idempotency-key", key).send().await.unwrap();
        assert!(answer.status().is_success(), "{}", answer.text().await.unwrap());
    }

    /// The processor time that the process has used, in user and kernel.
    pub(crate) fn cpu(&self) -> Duration {
        let stat = std::fs::read_to_string(format!("/proc/{}/stat", self.child.id())).unwrap();
        let fields: Vec<&str> = stat.rsplit(") ").next().unwrap().split(' ').collect();
        let ticks: u64 = fields[11].parse::<u64>().unwrap() + fields[12].parse::<u64>().unwrap();
        Duration::from_millis(ticks * 1_000 / TICKS_PER_SECOND)
    }

    /// How many cores it uses when it is left alone for so long.
    pub(crate) async fn cores(&self, seconds: Duration) -> f64 {
        let before = self.cpu();
        tokio::time::sleep(seconds).await;
        (self.cpu() - before).as_secs_f64() / seconds.as_secs_f64()
    }
}
