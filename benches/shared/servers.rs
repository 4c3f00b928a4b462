//! Servers as processes of their own, and visitors who join over HTTP from a
//! third one.

use std::net::{SocketAddr, TcpListener};
use std::ops::Range;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use super::stage::ticket;
use super::{from_environment, median, seconds};

/// Which part of the benchmark a process is, and where its server is.
const PART: &str = "USHER_BENCH_PART";
const ADDRESS: &str = "USHER_BENCH_ADDRESS";
pub(crate) const CONNECTIONS: &str = "USHER_BENCH_CONNECTIONS";
/// If set, each visitor names an address of their own.
const ADDRESSES: &str = "USHER_BENCH_ADDRESSES";
/// How long a server has to come, and an opening to open.
const PATIENCE: Duration = Duration::from_secs(60);
pub(crate) const OPERATOR_KEY: &str = "operator-key-operator-key-operator-key";

/// A process that ends with its owner.
pub(crate) struct Process(pub(crate) Child);

impl Process {
    /// The most resident memory that it ever had.
    pub(crate) fn peak_mb(&self) -> f64 {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.0.id())).unwrap();
        let line = status.lines().find(|line| line.starts_with("VmHWM")).unwrap();
        line.split_whitespace().nth(1).unwrap().parse::<f64>().unwrap() / 1_024.0
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        drop(self.0.kill());
        drop(self.0.wait());
    }
}

/// The part that this process is to play; none in the one that begins.
pub(crate) fn my_part() -> Option<(String, SocketAddr)> {
    let part = std::env::var(PART).ok()?;
    Some((part, std::env::var(ADDRESS).unwrap().parse().unwrap()))
}

fn part(name: &str, address: SocketAddr) -> Command {
    let mut command = Command::new(std::env::current_exe().unwrap());
    command.args(std::env::args().skip(1)).env(PART, name).env(ADDRESS, address.to_string());
    command
}

pub(crate) fn free_address() -> SocketAddr {
    TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap()
}

/// Starts another part of the benchmark, which serves HTTP.
pub(crate) fn serving(name: &str, environment: &[(&str, &str)]) -> (Process, SocketAddr) {
    let address = free_address();
    let process = Process(part(name, address).envs(environment.iter().copied()).spawn().unwrap());
    wait_until_ready(address);
    (process, address)
}

/// Serves routes as bare as axum has them.
pub(crate) async fn serve_bare(address: SocketAddr, routes: axum::Router) {
    use axum::serve::ListenerExt;
    let routes = routes.route("/health/ready", axum::routing::get(|| async {}));
    let listener = tokio::net::TcpListener::bind(address).await.unwrap();
    let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
    axum::serve(listener, routes).await.unwrap();
}

/// Starts `usher serve` as it ships, with an opening that opens then.
pub(crate) fn usher(directory: &Path, opens_at: &str, closes_at: &str) -> (Process, SocketAddr) {
    usher_told(directory, opens_at, closes_at, &[])
}

/// The same with settings.
pub(crate) fn usher_told(
    directory: &Path,
    opens_at: &str,
    closes_at: &str,
    settings: &[(&str, &str)],
) -> (Process, SocketAddr) {
    let body = serde_json::json!({
        "title": "The premiere", "opens_at": opens_at, "closes_at": closes_at,
        "policy": {"capacity": 1}
    });
    started(directory, &body, settings)
}

/// The same with an opening of which all is said.
pub(crate) fn usher_with(directory: &Path, body: &serde_json::Value) -> (Process, SocketAddr) {
    started(directory, body, &[])
}

/// The same with both.
pub(crate) fn started(
    directory: &Path,
    body: &serde_json::Value,
    settings: &[(&str, &str)],
) -> (Process, SocketAddr) {
    started_from(&binary(), directory, body, settings)
}

/// The binary to measure: the one built with the benchmarks, unless `USHER_BENCH_BINARY` names another.
pub(crate) fn binary() -> String {
    std::env::var("USHER_BENCH_BINARY").unwrap_or_else(|_| env!("CARGO_BIN_EXE_usher").to_owned())
}

/// The same with another binary.
pub(crate) fn started_from(
    binary: &str,
    directory: &Path,
    body: &serde_json::Value,
    settings: &[(&str, &str)],
) -> (Process, SocketAddr) {
    let address = free_address();
    let mut command = usher_command(binary);
    command.arg("serve").env("USHER_DATA__DIR", directory).env("USHER_HTTP__LISTEN", address.to_string());
    command.envs(settings.iter().copied()).stdout(Stdio::null()).stderr(Stdio::null());
    let process = Process(command.spawn().unwrap());
    wait_until_ready(address);
    assert_eq!(operate(address, reqwest::Method::PUT, "", body), 201);
    (process, address)
}

/// A call of usher without this process's variables, which it would take for settings.
pub(crate) fn usher_command(binary: &str) -> Command {
    let mut command = Command::new(binary);
    for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("USHER_")) {
        command.env_remove(name);
    }
    command.env("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY);
    command
}

/// Schedules the opening of `usher`, or changes it; the status of the answer.
pub(crate) fn operate(
    address: SocketAddr,
    method: reqwest::Method,
    path: &str,
    body: &serde_json::Value,
) -> reqwest::StatusCode {
    let opening = format!("http://{address}/v1/openings/premiere-2026{path}");
    let request = reqwest::Client::new().request(method, opening).bearer_auth(OPERATOR_KEY);
    let request = request.header("idempotency-key", uuid::Uuid::new_v4().to_string()).json(body);
    block_on(async {
        let answer = request.send().await.unwrap();
        let status = answer.status();
        assert!(status.is_success(), "{}", answer.text().await.unwrap());
        status
    })
}

pub(crate) fn wait_until_ready(address: SocketAddr) {
    let ready = format!("http://{address}/health/ready");
    wait_until(|| async { reqwest::get(&ready).await.is_ok_and(|answer| answer.status().is_success()) });
}

/// Waits until the opening of `usher` is open.
pub(crate) fn wait_until_open(address: SocketAddr) {
    wait_until_status(address, PATIENCE, |status| status["state"] == "open");
}

/// Waits until the status of `usher`'s opening is so.
pub(crate) fn wait_until_status(
    address: SocketAddr,
    patience: Duration,
    is_so: impl Fn(&serde_json::Value) -> bool,
) {
    let (url, is_so) = (&format!("http://{address}/v1/openings/premiere-2026"), &is_so);
    wait_for(patience, || async move {
        let Ok(answer) = reqwest::get(url).await else { return false };
        answer.json().await.is_ok_and(|status| is_so(&status))
    });
}

/// How many tickets a status document counts.
pub(crate) fn tickets(status: &serde_json::Value) -> u64 {
    let states = ["lobby", "waiting", "away", "admitted", "inside", "done", "left", "spent"];
    states.iter().map(|state| status[state].as_u64().unwrap()).sum()
}

fn wait_until<F: Future<Output = bool>>(is_so: impl Fn() -> F) {
    wait_for(PATIENCE, is_so);
}

fn wait_for<F: Future<Output = bool>>(patience: Duration, is_so: impl Fn() -> F) {
    block_on(async {
        let begun = Instant::now();
        while !is_so().await {
            assert!(begun.elapsed() < patience, "it does not come");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    });
}

pub(crate) fn block_on<T>(future: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(future)
}

/// What is answered at `url`, as soon as the views have it.
pub(crate) fn get(url: &str) -> Vec<u8> {
    wait_until(|| async { reqwest::get(url).await.is_ok_and(|answer| answer.status().is_success()) });
    block_on(async { reqwest::get(url).await.unwrap().bytes().await.unwrap().to_vec() })
}

/// Runs a part of the benchmark as a process of its own; the figures that it
/// prints.
pub(crate) fn run(name: &str, address: SocketAddr) -> Vec<f64> {
    run_with(name, address, &[])
}

/// The same with something to say to it.
pub(crate) fn run_with(name: &str, address: SocketAddr, environment: &[(&str, String)]) -> Vec<f64> {
    let output = part(name, address).envs(environment.iter().cloned()).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let printed = String::from_utf8(output.stdout).unwrap();
    printed.split_whitespace().map(|figure| figure.parse().unwrap()).collect()
}

/// What a load measured.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Joins {
    pub(crate) per_second: f64,
    pub(crate) p99_us: f64,
}

/// Has visitors join at two servers, from another process. They take turns of
/// a second: the machine may change its pace from one to the next. The medians
/// of each.
pub(crate) fn measure(ours: SocketAddr, theirs: SocketAddr, connections: u64) -> (Joins, Joins) {
    measure_with(ours, theirs, &[(CONNECTIONS, connections.to_string())])
}

/// The same through a proxy, where each visitor has another address.
pub(crate) fn measure_from_addresses(
    ours: SocketAddr,
    theirs: SocketAddr,
    connections: u64,
) -> (Joins, Joins) {
    measure_with(ours, theirs, &[(CONNECTIONS, connections.to_string()), (ADDRESSES, "1".to_owned())])
}

fn measure_with(ours: SocketAddr, theirs: SocketAddr, load: &[(&str, String)]) -> (Joins, Joins) {
    let turns = 0..seconds();
    let turns: Vec<_> = turns.map(|_| (turn(ours, load), turn(theirs, load))).collect();
    let of = |side: fn(&(Joins, Joins)) -> &Joins| Joins {
        per_second: median(turns.iter().map(|turn| side(turn).per_second)),
        p99_us: median(turns.iter().map(|turn| side(turn).p99_us)),
    };
    (of(|(ours, _)| ours), of(|(_, theirs)| theirs))
}

fn turn(address: SocketAddr, load: &[(&str, String)]) -> Joins {
    let figures = run_with("load", address, load);
    Joins { per_second: figures[0], p99_us: figures[1] }
}

/// The part `load`: one visitor after the other joins over each connection;
/// prints what [`measure`] reads.
pub(crate) fn load(address: SocketAddr) {
    let connections = from_environment(CONNECTIONS, 64);
    let took = Duration::from_secs(1);
    let first = u64::from(std::process::id()) << 32;
    let mut took_us: Vec<u32> = block_on(async {
        let mut streams = Vec::new();
        for _ in 0..connections {
            streams.push(TcpStream::connect(address).await.unwrap());
        }
        let until = Instant::now() + took;
        let join = |(i, stream)| {
            let first = first + (i << 20);
            tokio::spawn(visitors(stream, first..first + (1 << 20), until))
        };
        let visitors: Vec<_> = (0u64..).zip(streams).map(join).collect();
        let mut all = Vec::new();
        for visitor in visitors {
            all.append(&mut visitor.await.unwrap());
        }
        all
    });
    took_us.sort_unstable();
    println!("{} {}", took_us.len() as f64 / took.as_secs_f64(), took_us[took_us.len() * 99 / 100]);
}

/// Has `who` join one after the other, as long as there is time; how long each
/// join took, in microseconds.
async fn visitors(mut stream: TcpStream, who: Range<u64>, until: Instant) -> Vec<u32> {
    stream.set_nodelay(true).unwrap();
    let (mut request, mut answer) = (Vec::new(), [0; 4_096]);
    let (mut took_us, has_addresses) = (Vec::new(), std::env::var_os(ADDRESSES).is_some());
    for visitor in who {
        let begun = Instant::now();
        if begun >= until {
            break;
        }
        request.clear();
        request.extend_from_slice(b"PUT /v1/openings/premiere-2026/tickets/");
        request.extend_from_slice(ticket(visitor).to_string().as_bytes());
        request.extend_from_slice(b" HTTP/1.1\r\nhost: usher\r\ncontent-type: application/json\r\n");
        if has_addresses {
            let [a, b, c, d, ..] = visitor.wrapping_mul(0x9e37_79b9_7f4a_7c15).to_be_bytes();
            request.extend_from_slice(format!("x-forwarded-for: {}.{b}.{c}.{d}\r\n", 11 + a % 80).as_bytes());
        }
        request.extend_from_slice(b"content-length: 2\r\n\r\n{}");
        stream.write_all(&request).await.unwrap();
        // Answers are small and come whole.
        let length = stream.read(&mut answer).await.unwrap();
        let text = &answer[..length];
        let joined = text.starts_with(b"HTTP/1.1 201") && text.ends_with(b"}");
        assert!(joined, "{}", String::from_utf8_lossy(text));
        took_us.push(u32::try_from(begun.elapsed().as_micros()).unwrap());
    }
    took_us
}

/// Has the first `count` visitors join, over 512 connections.
pub(crate) fn join_all(address: SocketAddr, count: u64) {
    let each = count.div_ceil(512);
    block_on(async {
        let mut joining = Vec::new();
        for first in (0..count).step_by(usize::try_from(each).unwrap()) {
            let stream = TcpStream::connect(address).await.unwrap();
            let who = first..(first + each).min(count);
            joining.push(tokio::spawn(visitors(stream, who, Instant::now() + 10 * PATIENCE)));
        }
        let mut joined = 0;
        for joining in joining {
            joined += joining.await.unwrap().len() as u64;
        }
        assert_eq!(joined, count, "all in time");
    });
}
