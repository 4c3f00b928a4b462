//! Measures how long a change takes to reach thousands of server-sent event subscribers over loopback, and
//! the memory per connection. The subscribers run in a second process.
//!
//! Run `cargo bench -p usher-query --bench updates -- 5000`. Each connection needs a file descriptor in both
//! processes (`ulimit -n`).

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::print_stdout, clippy::cast_precision_loss)]

mod pen;

use std::net::SocketAddr;
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;
use tokio_util::sync::CancellationToken;
use usher_events::event::VisitorJoined;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_http::auth::Keys;
use usher_http::cors::Cors;
use usher_http::server::{ApiGate, serve, with_middleware};
use usher_log::simulated::SimulatedLog;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::history::memory::LogBackedHistory;
use usher_projector::progress::InProcessProgress;
use usher_projector::projection::Announcer;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::ViewChange;
use usher_query::{QueryConfig, QueryState, Readers, router};

use pen::{OPENING, PARTITION_COUNT, ViewWriter, opening_scheduled};

/// The environment variable that gives the subscriber process the server's address.
const SERVER_ADDRESS_VAR: &str = "USHER_BENCH_LISTEN_TO";
/// The number of changes that are published and timed.
const CHANGE_COUNT: usize = 10;

fn main() {
    let connections = std::env::args().filter_map(|argument| argument.parse().ok()).next().unwrap_or(5_000);
    let mut runtime = match std::env::var(SERVER_ADDRESS_VAR) {
        Ok(_) => tokio::runtime::Builder::new_current_thread(),
        Err(_) => tokio::runtime::Builder::new_multi_thread(),
    };
    let runtime = runtime.enable_all().build().unwrap();
    match std::env::var(SERVER_ADDRESS_VAR) {
        Ok(address) => runtime.block_on(run_subscribers(address.parse().unwrap(), connections)),
        Err(_) => runtime.block_on(run_server(connections)),
    }
}

fn now_us() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_micros().try_into().unwrap()
}

/// Serves the query routes, and periodically publishes and times a change.
async fn run_server(connections: usize) {
    let (queues, bookings) = (MemoryQueues::new(PARTITION_COUNT), MemoryBookings::new(PARTITION_COUNT));
    let announcer = Announcer::default();
    let (mut queue_writer, mut seats) = (ViewWriter::new(&queues), ViewWriter::new(&bookings));
    let now = Timestamp::now();
    for writer in [&mut queue_writer, &mut seats] {
        writer.write(opening_scheduled(now, now)).await;
        writer.flush().await;
    }
    let address = start_server(&queues, &bookings, &announcer, connections).await;
    let before = resident_kb();
    let mut child = tokio::process::Command::new(std::env::current_exe().unwrap())
        .arg(connections.to_string())
        .env(SERVER_ADDRESS_VAR, address.to_string())
        .stdout(Stdio::piped())
        .kill_on_drop(true)
        .spawn()
        .unwrap();
    let mut child_output = BufReader::new(child.stdout.take().unwrap()).lines();
    assert_eq!(child_output.next_line().await.unwrap().unwrap(), "connected");
    let kb = (resident_kb() - before) as f64 / connections as f64;
    println!("{connections} connections, {kb:.1} KB of memory each");

    let mut took_ms = Vec::new();
    for change in 0..CHANGE_COUNT {
        tokio::time::sleep(Duration::from_millis(1_500)).await;
        let mut ticket = [1; 32];
        ticket[..8].copy_from_slice(&change.to_le_bytes());
        for writer in [&mut queue_writer, &mut seats] {
            writer
                .write(VisitorJoined {
                    at: now,
                    ticket: Ticket(ticket),
                    number: None,
                    subject: None,
                    source: None,
                })
                .await;
            writer.flush().await;
        }
        let started_us = now_us();
        let opening = OpeningId::new(OPENING).unwrap();
        announcer.announce(ViewChange { partition: 0, position: 2 + change as u64, openings: vec![opening] });
        let ended: u64 = child_output.next_line().await.unwrap().unwrap().parse().unwrap();
        took_ms.push(ended.saturating_sub(started_us) as f64 / 1_000.0);
    }
    took_ms.sort_by(f64::total_cmp);
    println!(
        "a change reached the last of them after {:.0} ms (median of {CHANGE_COUNT}; {:.0} at best, {:.0} at worst)",
        took_ms[CHANGE_COUNT / 2],
        took_ms[0],
        took_ms[CHANGE_COUNT - 1]
    );
}

async fn start_server(
    queues: &MemoryQueues,
    bookings: &MemoryBookings,
    announcer: &Announcer,
    connections: usize,
) -> SocketAddr {
    let config = QueryConfig {
        partitions: PARTITION_COUNT,
        after_timeout: Duration::from_secs(5),
        after_waiters: 1_000,
        updates_connections: connections,
    };
    let stop = CancellationToken::new();
    let log = Arc::new(SimulatedLog::new(PARTITION_COUNT).node(0));
    let readers = Readers {
        queues: Arc::new(queues.clone()),
        bookings: Arc::new(bookings.clone()),
        histories: Arc::new(LogBackedHistory { queues: queues.clone(), log: log.clone() }),
        progress: Arc::new(InProcessProgress { log, stores: Vec::new() }),
    };
    let state = QueryState::new(readers, announcer.clone(), Keys::default(), config, stop.clone());
    let routes =
        with_middleware(router(state).0, Duration::from_secs(30), ApiGate::new(true), &Cors::default());
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(serve(listener, routes, stop.cancelled_owned()));
    address
}

/// Returns this process's resident memory in kB.
fn resident_kb() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:")).unwrap();
    line.trim().trim_end_matches(" kB").parse().unwrap()
}

/// Opens the connections, and prints the time at which the last one receives each event.
async fn run_subscribers(address: SocketAddr, connections: usize) {
    let received_counts: Arc<Vec<AtomicUsize>> =
        Arc::new((0..=CHANGE_COUNT).map(|_| AtomicUsize::new(0)).collect());
    for _ in 0..connections {
        let stream = TcpStream::connect(address).await.unwrap();
        tokio::spawn(read_events(stream, Arc::clone(&received_counts), connections));
    }
    std::future::pending::<()>().await;
}

async fn read_events(mut stream: TcpStream, received_counts: Arc<Vec<AtomicUsize>>, connections: usize) {
    let request = format!("GET /v1/openings/{OPENING}/updates HTTP/1.1\r\nhost: a\r\n\r\n");
    stream.write_all(request.as_bytes()).await.unwrap();
    let (mut buffer, mut text, mut events) = ([0; 4_096], Vec::new(), 0);
    loop {
        let read = stream.read(&mut buffer).await.unwrap();
        assert_ne!(read, 0, "a connection ended");
        text.extend_from_slice(&buffer[..read]);
        while let Some(at) = text.windows(14).position(|window| window == b"event: status\n") {
            text.drain(..at + 14);
            let Some(all) = received_counts.get(events) else { return };
            if all.fetch_add(1, Ordering::Relaxed) + 1 == connections {
                if events == 0 {
                    println!("connected");
                } else {
                    println!("{}", now_us());
                }
            }
            events += 1;
        }
    }
}
