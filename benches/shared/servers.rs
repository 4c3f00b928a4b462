//! Runs servers and load generators as child processes.

use std::net::SocketAddr;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use usher_testing::{ChildGuard, OPERATOR_KEY, Wait, free_port, halls, isolated_command};

use super::http_client::seat_id;

/// Environment variable that gives a child process its role in the benchmark, such as load generator.
const ROLE_VARIABLE: &str = "USHER_BENCH_PART";
const ADDRESS_VARIABLE: &str = "USHER_BENCH_ADDRESS";
/// How long to wait for a server to become ready or an opening to open.
const WAIT_TIMEOUT: Duration = Duration::from_secs(60);

pub(crate) trait ResourceUsage {
    /// Returns the process's peak resident memory.
    fn peak_memory_mb(&self) -> f64;

    /// Returns the user and system CPU time that all threads of the process have used.
    fn cpu_time_s(&self) -> f64;
}

impl ResourceUsage for ChildGuard {
    fn peak_memory_mb(&self) -> f64 {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.0.id())).unwrap();
        let line = status.lines().find(|line| line.starts_with("VmHWM")).unwrap();
        line.split_whitespace().nth(1).unwrap().parse::<f64>().unwrap() / 1_024.0
    }

    fn cpu_time_s(&self) -> f64 {
        cpu_time_s(self.0.id())
    }
}

pub(crate) fn cpu_time_s(pid: u32) -> f64 {
    let stat = std::fs::read_to_string(format!("/proc/{pid}/stat")).unwrap();
    let ticks = stat.rsplit_once(')').unwrap().1.split_whitespace().skip(11).take(2);
    let ticks: f64 = ticks.map(|ticks| ticks.parse::<f64>().unwrap()).sum();
    ticks / rustix::param::clock_ticks_per_second() as f64
}

/// Returns this process's role and server address if it is a child of the benchmark, or `None` in the parent.
pub(crate) fn child_role() -> Option<(String, SocketAddr)> {
    let part = std::env::var(ROLE_VARIABLE).ok()?;
    Some((part, std::env::var(ADDRESS_VARIABLE).unwrap().parse().unwrap()))
}

fn child_command(name: &str, address: SocketAddr) -> Command {
    let mut command = Command::new(std::env::current_exe().unwrap());
    command
        .args(std::env::args().skip(1))
        .env(ROLE_VARIABLE, name)
        .env(ADDRESS_VARIABLE, address.to_string());
    command
}

pub(crate) fn free_address() -> SocketAddr {
    ([127, 0, 0, 1], free_port()).into()
}

/// Starts a copy of this benchmark program that runs the HTTP server called `name`, and waits until it is ready.
pub(crate) fn start_child_server(name: &str) -> (ChildGuard, SocketAddr) {
    let address = free_address();
    let process = ChildGuard::spawn(&mut child_command(name, address));
    wait_until_ready(address);
    (process, address)
}

/// Serves `routes` with plain axum and no middleware, as a baseline.
pub(crate) async fn serve_baseline(address: SocketAddr, routes: axum::Router) {
    use axum::serve::ListenerExt;
    let routes = routes.route("/health/ready", axum::routing::get(|| async {}));
    let listener = tokio::net::TcpListener::bind(address).await.unwrap();
    let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
    axum::serve(listener, routes).await.unwrap();
}

/// The binary to measure: the one built with the benchmarks, unless `USHER_BENCH_BINARY` names another.
pub(crate) fn binary() -> String {
    std::env::var("USHER_BENCH_BINARY").unwrap_or_else(|_| env!("CARGO_BIN_EXE_usher").to_owned())
}

/// Starts `usher serve` with `settings`, and schedules an opening.
pub(crate) fn start_with_opening(
    directory: &Path,
    body: &serde_json::Value,
    settings: &[(&str, &str)],
) -> (ChildGuard, SocketAddr) {
    start_binary_with_opening(&binary(), directory, body, settings)
}

pub(crate) fn start_binary_with_opening(
    binary: &str,
    directory: &Path,
    body: &serde_json::Value,
    settings: &[(&str, &str)],
) -> (ChildGuard, SocketAddr) {
    let address = free_address();
    let mut command = usher_command(binary);
    command.arg("serve").env("USHER_DATA__DIR", directory).env("USHER_HTTP__LISTEN", address.to_string());
    command.envs(settings.iter().copied()).stdout(Stdio::null()).stderr(Stdio::null());
    let process = ChildGuard::spawn(&mut command);
    wait_until_ready(address);
    assert_eq!(send_operator_request(address, reqwest::Method::PUT, "", body), 201);
    (process, address)
}

/// Builds a command for `binary` without this process's `USHER_` variables, which usher would read as
/// settings.
pub(crate) fn usher_command(binary: &str) -> Command {
    let mut command = isolated_command(binary);
    command.env("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY);
    command
}

/// Sends an operator request that schedules or changes the benchmark's opening, and returns the status code.
pub(crate) fn send_operator_request(
    address: SocketAddr,
    method: reqwest::Method,
    path: &str,
    body: &serde_json::Value,
) -> reqwest::StatusCode {
    let opening = format!("http://{address}/v1/openings/premiere-2026{path}");
    let request = reqwest::Client::new().request(method, opening).bearer_auth(OPERATOR_KEY);
    let request = request.header("idempotency-key", uuid::Uuid::new_v4().to_string()).json(body);
    block_on(async {
        let response = request.send().await.unwrap();
        let status = response.status();
        assert!(status.is_success(), "{}", response.text().await.unwrap());
        status
    })
}

pub(crate) fn wait_until_ready(address: SocketAddr) {
    let ready = format!("http://{address}/health/ready");
    let is_ready = async || reqwest::get(&ready).await.is_ok_and(|response| response.status().is_success());
    block_on(Wait::up_to(WAIT_TIMEOUT).every_ms(20).until(&ready, is_ready));
}

/// Waits until the benchmark's opening is open.
pub(crate) fn wait_until_open(address: SocketAddr) {
    wait_until_status(address, WAIT_TIMEOUT, |status| status["state"] == "open");
}

/// Waits until the opening's status document satisfies `condition`.
pub(crate) fn wait_until_status(
    address: SocketAddr,
    timeout: Duration,
    condition: impl Fn(&serde_json::Value) -> bool,
) {
    let url = format!("http://{address}/v1/openings/premiere-2026");
    let client = reqwest::Client::new();
    block_on(Wait::up_to(timeout).every_ms(20).until("the expected opening status", async || {
        let Ok(response) = client.get(&url).send().await else { return false };
        response.json().await.is_ok_and(|status| condition(&status))
    }));
}

/// Returns a seating plan with `seats` seats in rows of 25.
pub(crate) fn seating_plan(seats: usize) -> serde_json::Value {
    halls::one_category("All", &Vec::from_iter((0..seats).map(seat_id)), 25)
}

/// Returns the total number of queue tickets in an opening's status document.
pub(crate) fn ticket_count(status: &serde_json::Value) -> u64 {
    let states = ["lobby", "waiting", "away", "admitted", "inside", "done", "left", "spent"];
    states.iter().map(|state| status[state].as_u64().unwrap()).sum()
}

pub(crate) fn block_on<T>(future: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(future)
}

/// Runs this benchmark program in the role `name`, and returns the numbers that it prints.
pub(crate) fn run_child(name: &str, address: SocketAddr, environment: &[(&str, String)]) -> Vec<f64> {
    let output = child_command(name, address).envs(environment.iter().cloned()).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let printed = String::from_utf8(output.stdout).unwrap();
    printed.split_whitespace().map(|figure| figure.parse().unwrap()).collect()
}
