//! Runs a sale in every partition, behind a simulated load balancer whose instances change. Its visitors send
//! every kind of visitor command, and measure the latency of each, including retries.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use futures::future::join_all;
use reqwest::Method;
use serde_json::{Value, json};
use tokio::task::JoinHandle;
use usher_events::event::{Event, WriterClaimed};
use usher_events::ids::OpeningId;
use usher_log::partition::partition_of;
use usher_testing::{ApiClient, ApiResponse, LONG_LOBBY_S, Process, Visitor, succeeds, until};
use uuid::Uuid;

use crate::support::crowd::AcknowledgedCommand;
use crate::support::log;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

/// How long to wait for a response or a purchase before the test fails.
const WAIT_TIMEOUT: Duration = Duration::from_secs(120);
/// The pause between a visitor's steps.
const THINK_TIME: Duration = Duration::from_millis(250);
/// The number of concurrent visitors per opening. The seat window holds one, so somebody is always waiting.
const VISITORS_PER_OPENING: usize = 2;
const SEATS_PER_OPENING: usize = 1_000;
/// The venue that every visitor states when entering. It is recorded only if the opening has a showing there.
pub(crate) const STATED_VENUE: &str = "루멘 강남";

/// Returns API clients for one unscheduled opening per partition, in partition order.
pub(crate) fn opening_per_partition(
    roles: &RoleProcesses,
    deployment: &Deployment,
    prefix: &str,
) -> Vec<ApiClient> {
    let partitions = deployment.partitions();
    let in_partition = |partition| {
        let mut names = (0..u32::MAX).map(|n| format!("{prefix}-{n}"));
        names.find(|name| partition_of(&OpeningId::new(name).unwrap(), partitions) == partition).unwrap()
    };
    (0..partitions).map(|partition| roles.api_client(&in_partition(partition))).collect()
}

/// Fills a lobby in each partition with `size` visitors, one append each. Returns each lobby's last visitor.
pub(crate) async fn fill_lobbies(
    roles: &RoleProcesses,
    deployment: &Deployment,
    size: usize,
) -> Vec<(ApiClient, Visitor)> {
    let fill = async |api: ApiClient| {
        api.schedule_in(LONG_LOBBY_S, 1, 1).await;
        let mut visitors: Vec<Visitor> = (0..size).map(|_| Visitor::new()).collect();
        for visitor in &visitors {
            assert!(matches!(visitor.join(&api).await.status, 200 | 201));
        }
        (api, visitors.pop().unwrap())
    };
    join_all(opening_per_partition(roles, deployment, "lobby").into_iter().map(fill)).await
}

/// Returns the newest takeover event of each partition.
pub(crate) async fn latest_takeovers(roles: &RoleProcesses, deployment: &Deployment) -> Vec<WriterClaimed> {
    let partitions = log::read_all(&roles.log, deployment.partitions()).await;
    let newest = |records| {
        let mut events = log::valid_events(std::slice::from_ref(records)).into_iter();
        match events.rfind(|event| matches!(event, Event::WriterClaimed(_))) {
            Some(Event::WriterClaimed(takeover)) => takeover,
            _ => panic!("a partition never had an owner"),
        }
    };
    partitions.iter().map(newest).collect()
}

/// The acknowledgements, receipts, latency and retries that a sale's visitors observed.
#[derive(Default)]
pub(crate) struct SaleOutcome {
    /// Acknowledged commands by partition.
    acknowledged_by_partition: BTreeMap<usize, Vec<AcknowledgedCommand>>,
    receipts: Vec<String>,
    /// The longest time that any command took, including retries, and a description of that command.
    pub(crate) slowest_command: (Duration, String),
    /// Number of retried requests by cause.
    pub(crate) retries_by_cause: BTreeMap<String, u64>,
}

#[derive(Default)]
struct SaleState {
    /// The URLs of the instances that the load balancer uses.
    instance_urls: Mutex<Vec<String>>,
    outcome: Mutex<SaleOutcome>,
    is_ending: AtomicBool,
}

/// Simulated buyers who keep booking in the background until [`Sale::end`].
pub(crate) struct Sale {
    state: Arc<SaleState>,
    /// Each buyer's task, with its number of bookings.
    buyers: Vec<(JoinHandle<()>, Arc<AtomicUsize>)>,
}

impl Sale {
    /// Schedules the openings and starts selling through `roles.commands`.
    pub(crate) async fn start(roles: &RoleProcesses, deployment: &Deployment) -> Self {
        let mut sale = Self { state: Arc::default(), buyers: Vec::new() };
        sale.route_to(&roles.commands);
        for (partition, api) in opening_per_partition(roles, deployment, "sale").into_iter().enumerate() {
            api.schedule_in(0, SEATS_PER_OPENING, 1).await;
            for first_seat in 0..VISITORS_PER_OPENING {
                let buyer = Buyer { partition, api: api.clone(), sale_state: Arc::clone(&sale.state) };
                let bookings = Arc::new(AtomicUsize::new(0));
                sale.buyers.push((tokio::spawn(buyer.run(first_seat, Arc::clone(&bookings))), bookings));
            }
        }
        sale
    }

    /// Sends all further requests to `instances`.
    pub(crate) fn route_to<'a>(&self, instances: impl IntoIterator<Item = &'a Process>) {
        *self.state.instance_urls.lock().unwrap() = instances.into_iter().map(Process::url).collect();
    }

    /// Waits until every buyer has booked `more` times. Each purchase shifts a buyer's requests by one
    /// instance, so `n` whole purchases send every kind of command to `n` instances.
    pub(crate) async fn wait_for_bookings(&self, more: usize) {
        let before: Vec<_> =
            self.buyers.iter().map(|(_, bookings)| bookings.load(Ordering::Relaxed)).collect();
        for ((task, bookings), before) in self.buyers.iter().zip(before) {
            until("the sale to progress", async || {
                let done = bookings.load(Ordering::Relaxed) >= before + more;
                assert!(done || !task.is_finished(), "a visitor failed");
                done
            })
            .await;
        }
    }

    /// Lets the visitors finish. Nothing acknowledged may be lost, nobody may have missed a turn, and the
    /// audit must accept the log and every receipt.
    pub(crate) async fn end(self, roles: &RoleProcesses, deployment: &Deployment) -> SaleOutcome {
        self.state.is_ending.store(true, Ordering::Relaxed);
        for (task, _) in self.buyers {
            task.await.expect("a simulated buyer failed");
        }
        let outcome = std::mem::take(&mut *self.state.outcome.lock().unwrap());
        for (partition, records) in
            log::read_all(&roles.log, deployment.partitions()).await.into_iter().enumerate()
        {
            let events = log::valid_events(&[records]);
            log::assert_nothing_lost(&events, &outcome.acknowledged_by_partition[&partition]);
            let missed = events.iter().find(|event| matches!(event, Event::AdmissionsExpired(_)));
            assert!(missed.is_none(), "no admission may expire: {missed:?}");
        }
        let receipts = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&receipts, outcome.receipts.join("\n")).unwrap();
        let audit = ["audit", "check", "--log", "kafka", "--receipts", receipts.path().to_str().unwrap()];
        succeeds(&audit, &deployment.environment).await;
        println!(
            "{} purchases; slowest command {:.2?}; retries {:?}",
            outcome.receipts.len(),
            outcome.slowest_command,
            outcome.retries_by_cause
        );
        outcome
    }
}

/// A task that runs one simulated visitor after another in one opening.
struct Buyer {
    partition: usize,
    api: ApiClient,
    sale_state: Arc<SaleState>,
}

impl Buyer {
    async fn run(self, first_seat: usize, bookings: Arc<AtomicUsize>) {
        for (purchase, seat) in (first_seat..SEATS_PER_OPENING).step_by(VISITORS_PER_OPENING).enumerate() {
            if self.sale_state.is_ending.load(Ordering::Relaxed) {
                return;
            }
            self.buy(purchase + first_seat, format!("S{seat}")).await;
            bookings.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// Makes one purchase. Its requests go to consecutive instances, starting at index `first`.
    async fn buy(&self, first: usize, seat: String) {
        let (visitor, hold, booking) = (Visitor::new(), Uuid::new_v4(), Uuid::new_v4());
        let send = async |step: usize, method: Method, path: &str, body: Value| {
            self.send(first + step, method, path, &visitor, body).await.body
        };
        let record = |command| {
            self.sale_state
                .outcome
                .lock()
                .unwrap()
                .acknowledged_by_partition
                .entry(self.partition)
                .or_default()
                .push(command)
        };
        let ticket = format!("/tickets/{}", visitor.ticket);
        send(0, Method::PUT, &ticket, json!({})).await;
        record(AcknowledgedCommand::Joined(visitor.ticket));
        loop {
            send(1, Method::POST, &format!("{ticket}/presence"), json!({})).await;
            let heartbeat = send(2, Method::POST, &format!("{ticket}/presence"), json!({})).await;
            if heartbeat["state"] == "admitted" {
                break;
            }
            assert!(heartbeat["state"] == "waiting" || heartbeat["state"] == "lobby", "{heartbeat}");
            tokio::time::sleep(THINK_TIME).await;
        }
        let receipt = send(3, Method::POST, &format!("{ticket}/receipt"), json!({})).await;
        self.sale_state
            .outcome
            .lock()
            .unwrap()
            .receipts
            .push(receipt["receipt"].as_str().unwrap().to_owned());
        send(4, Method::PUT, &format!("{ticket}/entry?venue={STATED_VENUE}"), json!({})).await;
        send(5, Method::PUT, &format!("/holds/{hold}"), json!({"showing": "evening", "seats": [seat]})).await;
        record(AcknowledgedCommand::Held { hold, seat: seat.clone() });
        tokio::time::sleep(THINK_TIME).await;
        let payment = json!({"hold": hold, "payment_reference": "none"});
        send(6, Method::PUT, &format!("/bookings/{booking}"), payment).await;
        record(AcknowledgedCommand::Booked { booking, seat });
    }

    /// Sends a command that must succeed. Like usher's web pages, it retries after a 503 or a lost response,
    /// and honours `Retry-After`.
    async fn send(
        &self,
        instance: usize,
        method: Method,
        path: &str,
        visitor: &Visitor,
        body: Value,
    ) -> ApiResponse {
        let (started, mut attempts) = (Instant::now(), Vec::new());
        loop {
            let instances = self.sale_state.instance_urls.lock().unwrap().clone();
            let base = &instances[(instance + attempts.len()) % instances.len()];
            let response =
                self.api.once(base, method.clone(), path, &visitor.secret, Some(body.clone())).await;
            let command = format!("{method} {}{path} at {base}, after {attempts:?}", self.api.opening);
            let (cause, retry_after) = match response {
                Some(response) if response.status == 503 => {
                    (response.body["type"].to_string(), response.retry_after)
                }
                None => ("no response".to_owned(), None),
                Some(response) => {
                    assert!(matches!(response.status, 200 | 201), "{command}: {response:?}");
                    let slowest = &mut self.sale_state.outcome.lock().unwrap().slowest_command;
                    if started.elapsed() > slowest.0 {
                        *slowest =
                            (started.elapsed(), format!("{command}, until {}", jiff::Timestamp::now()));
                    }
                    return response;
                }
            };
            assert!(started.elapsed() < WAIT_TIMEOUT, "{command}: {cause}");
            *self.sale_state.outcome.lock().unwrap().retries_by_cause.entry(cause.clone()).or_default() += 1;
            attempts.push(cause);
            tokio::time::sleep(retry_after.map_or(THINK_TIME, Duration::from_secs)).await;
        }
    }
}
