//! What the visitors of the cluster benchmark do, and what they were told.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tokio::time::sleep;
use usher_events::draw::drawn_order;
use usher_events::ids::Ticket;
use uuid::Uuid;

use super::client::Client;
use crate::shared::exchange::{Visitor, seat};
use crate::shared::servers::{OPERATOR_KEY, tickets};

/// The seat window's capacity. Each of the first drawn visitors buys one seat, until the joins end.
pub(super) const BUYERS: usize = 5_000;
const PARALLEL_BUYERS: usize = 4;
const PAUSE: Duration = Duration::from_millis(10);
const PATIENCE: Duration = Duration::from_secs(600);
/// The lag is sampled with every so many joins.
const SAMPLE_EVERY: u64 = 100;

pub(super) struct Crowd {
    commands: Vec<SocketAddr>,
    query: SocketAddr,
    visitors: u64,
    started: AtomicU64,
    joined: AtomicU64,
    last: Mutex<LastJoin>,
}

#[derive(Default)]
struct LastJoin {
    at: Option<Instant>,
    longest_gap: Duration,
    /// A recent join's `as_of`, and when it was acknowledged.
    sample: Option<(String, Instant)>,
}

fn elapsed_ms(since: Instant) -> f64 {
    since.elapsed().as_secs_f64() * 1e3
}

fn as_of(response: &Value) -> String {
    response["as_of"].as_str().unwrap().to_owned()
}

impl Crowd {
    pub(super) fn new(commands: Vec<SocketAddr>, query: SocketAddr, visitors: u64) -> Self {
        Self { commands, query, visitors, started: 0.into(), joined: 0.into(), last: Mutex::default() }
    }

    fn is_joining(&self) -> bool {
        self.joined.load(Ordering::Relaxed) < self.visitors
    }

    pub(super) fn longest_gap(&self) -> Duration {
        self.last.lock().unwrap().longest_gap
    }

    pub(super) async fn until_joined(&self, count: u64) {
        while self.joined.load(Ordering::Relaxed) < count {
            sleep(PAUSE).await;
        }
    }

    /// Joins visitors over one connection until all have joined. Returns the latencies in milliseconds.
    pub(super) async fn join(self: Arc<Self>, connection: usize) -> Vec<f64> {
        let (mut client, mut latencies) = (Client::new(&self.commands, connection), Vec::new());
        loop {
            let visitor = self.started.fetch_add(1, Ordering::Relaxed);
            if visitor >= self.visitors {
                return latencies;
            }
            let begun = Instant::now();
            let response =
                client.send("PUT", &format!("/tickets/{}", Visitor::nth(visitor).ticket), "", "{}").await;
            latencies.push(elapsed_ms(begun));
            self.joined.fetch_add(1, Ordering::Relaxed);
            let (mut last, now) = (self.last.lock().unwrap(), Instant::now());
            let gap = last.at.replace(now).map_or(Duration::ZERO, |before| now - before);
            last.longest_gap = last.longest_gap.max(gap);
            if visitor.is_multiple_of(SAMPLE_EVERY) {
                last.sample = Some((as_of(&response.json()), now));
            }
        }
    }

    /// Asks for the positions of early visitors. Returns the latencies in milliseconds.
    pub(super) async fn ask_positions(&self) -> Vec<f64> {
        let (mut client, mut latencies) = (Client::new(&[self.query], 0), Vec::new());
        let early = self.visitors / 100;
        self.until_joined(2 * early).await;
        let sample = self.last.lock().unwrap().sample.clone();
        client.send("GET", &format!("?after={}", sample.unwrap().0), "", "").await;
        while self.is_joining() {
            let (visitor, begun) = (Visitor::nth(latencies.len() as u64 % early), Instant::now());
            client.send("GET", &format!("/tickets/{}", visitor.ticket), "", "").await;
            latencies.push(elapsed_ms(begun));
            sleep(PAUSE / 5).await;
        }
        latencies
    }

    /// Ten times a second, measures how long after its response a join is visible in the queue view. The probes
    /// overlap, so a long stall counts as often as it would have been seen. Each lag comes with how many had joined.
    pub(super) async fn watch_lag(&self) -> Vec<(u64, f64)> {
        let mut probes = Vec::new();
        while self.is_joining() {
            let sample = self.last.lock().unwrap().sample.clone();
            if let Some((as_of, at)) = sample.filter(|(_, at)| at.elapsed() < 10 * PAUSE) {
                let (mut client, joined) =
                    (Client::new(&[self.query], 0), self.joined.load(Ordering::Relaxed));
                probes.push(tokio::spawn(async move {
                    client.send("GET", &format!("/draw?after={as_of}"), "", "").await;
                    (joined, elapsed_ms(at))
                }));
            }
            sleep(10 * PAUSE).await;
        }
        futures::future::try_join_all(probes).await.unwrap()
    }

    /// Once the draw is held, has its winners buy. Returns the acknowledged bookings.
    pub(super) async fn buy(&self) -> Vec<Uuid> {
        let winners = self.winners().await;
        let shares = (0..PARALLEL_BUYERS).map(|first| {
            let winners = winners.iter().enumerate().skip(first).step_by(PARALLEL_BUYERS);
            async move {
                let (mut client, mut bookings) = (Client::new(&self.commands, first), Vec::new());
                for (index, winner) in winners {
                    bookings.push(purchase(&mut client, winner, &seat(index)).await);
                    if !self.is_joining() {
                        break;
                    }
                }
                bookings
            }
        });
        futures::future::join_all(shares).await.concat()
    }

    /// The admitted visitors, computed from the published draw.
    async fn winners(&self) -> Vec<Visitor> {
        let (mut client, begun) = (Client::new(&[self.query], 0), Instant::now());
        self.until_joined(self.visitors / 2).await;
        while client.send("GET", "", "", "").await.json()["admitted"] != BUYERS {
            assert!(begun.elapsed() < PATIENCE, "the first visitors were not admitted");
            sleep(10 * PAUSE).await;
        }
        let draw = client.send("GET", "/draw", "", "").await.json();
        let url = format!("http://{}/v1/openings/premiere-2026/draw/cohort", self.query);
        let cohort = reqwest::get(url).await.unwrap().error_for_status().unwrap().bytes().await.unwrap();
        let visitors = self.visitors;
        let compute = move || {
            let cohort: Vec<Ticket> = cohort.as_chunks().0.iter().copied().map(Ticket).collect();
            let hash = |name: &str| serde_json::from_value(draw[name].clone()).unwrap();
            let order = drawn_order(&hash("seed"), &hash("cohort_root"), None, &cohort);
            let numbers: HashMap<Ticket, u64> = (0..visitors).map(|n| (Visitor::nth(n).ticket, n)).collect();
            order[..BUYERS].iter().map(|ticket| Visitor::nth(numbers[ticket])).collect()
        };
        tokio::task::spawn_blocking(compute).await.unwrap()
    }

    /// Every join was acknowledged and no other was sent, so one more visitor must get the next number.
    pub(super) async fn assert_nothing_lost(&self, bookings: &[Uuid]) {
        let path = format!("/tickets/{}", Visitor::nth(self.visitors).ticket);
        let last = Client::new(&self.commands, 0).send("PUT", &path, "", "{}").await.json();
        assert_eq!(last["number"], self.visitors + 1, "an acknowledged join is missing from the log");
        let (mut query, after) = (Client::new(&[self.query], 0), as_of(&last));
        let status = query.send("GET", &format!("?after={after}"), "", "").await.json();
        assert_eq!(tickets(&status), self.visitors + 1, "the queue view is incomplete");
        for booking in bookings {
            let path = format!("/bookings/{booking}?after={after}");
            assert_eq!(query.send("GET", &path, OPERATOR_KEY, "").await.json()["state"], "booked");
        }
    }
}

async fn purchase(client: &mut Client, visitor: &Visitor, seat: &str) -> Uuid {
    let (hold, booking) = (Uuid::new_v4(), Uuid::new_v4());
    for (path, body) in [
        (format!("/tickets/{}/entry", visitor.ticket), json!({})),
        (format!("/holds/{hold}"), json!({"showing": "evening", "seats": [seat]})),
        (format!("/bookings/{booking}"), json!({"hold": hold, "payment_reference": "none"})),
    ] {
        client.send("PUT", &path, &visitor.secret, &body.to_string()).await;
    }
    booking
}
