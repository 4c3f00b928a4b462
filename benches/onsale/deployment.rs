//! Starts `command` instances, a projector and a `query` instance from one binary.

use std::time::{Duration, Instant};

use reqwest::{Client, RequestBuilder, StatusCode};
use serde_json::Value;
use tokio::runtime::Runtime;
use usher_events::ids::{OpeningId, Ticket};
use usher_log::partition::partition_of;
use usher_testing::Wait;

use super::namespace::{Instance, Namespace, spawn};
use super::{MeasuredBinary, size_from_env};
use crate::shared::servers::wait_until_ready;

/// How long any wait may take. It allows for a million visitors.
const TIMEOUT: Duration = Duration::from_secs(600);
pub(super) const WAIT: Wait = Wait::up_to(TIMEOUT).every_ms(20);

/// Sends the benchmark's own requests, as opposed to the visitors'.
pub(super) struct ControlClient {
    pub(super) runtime: Runtime,
    pub(super) client: Client,
}

impl ControlClient {
    pub(super) fn new() -> Self {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build();
        Self { runtime: runtime.unwrap(), client: Client::builder().timeout(TIMEOUT).build().unwrap() }
    }

    /// Sends a request with [`send_with_retries`] and returns the response body.
    pub(super) fn send(&self, request: RequestBuilder) -> Value {
        self.runtime.block_on(send_with_retries(request))
    }
}

/// Repeats a request while usher is unavailable, and fails on any other error.
pub(super) async fn send_with_retries(request: RequestBuilder) -> Value {
    let begun = Instant::now();
    loop {
        match request.try_clone().unwrap().send().await {
            Ok(response) if response.status().is_success() => return response.json().await.unwrap(),
            Ok(response) if response.status() != StatusCode::SERVICE_UNAVAILABLE => {
                panic!("{request:?}: {}", response.text().await.unwrap())
            }
            failure => assert!(begun.elapsed() < TIMEOUT, "{request:?} is still unavailable: {failure:?}"),
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

/// Returns the URL path of a new, random queue ticket.
pub(super) fn new_ticket_path(opening: &OpeningId) -> String {
    format!("/v1/openings/{opening}/tickets/{}", Ticket(rand::random()))
}

pub(super) struct Deployment {
    pub(super) subject: MeasuredBinary,
    pub(super) commands: Vec<Instance>,
    pub(super) projector: Instance,
    pub(super) query: Instance,
    pub(super) control: ControlClient,
    pub(super) namespace: Namespace,
}

impl Deployment {
    pub(super) fn start(subject: &MeasuredBinary, commands: usize) -> Self {
        let namespace = Namespace::new(&subject.binary, size_from_env("USHER_BENCH_PARTITIONS", 16));
        let [projector, query] =
            ["projector", "query"].map(|role| spawn(namespace.command(&subject.binary, &[role])));
        let (subject, control) = (subject.clone(), ControlClient::new());
        let mut deployment = Self { subject, commands: Vec::new(), projector, query, control, namespace };
        deployment.scale_to(commands);
        wait_until_ready(deployment.projector.address);
        wait_until_ready(deployment.query.address);
        deployment
    }

    /// Adds `command` instances, and waits until all own an equal share of the partitions.
    pub(super) fn scale_to(&mut self, commands: usize) {
        while self.commands.len() < commands {
            self.commands.push(spawn(self.namespace.command(&self.subject.binary, &["command"])));
        }
        self.commands.iter().for_each(|command| wait_until_ready(command.address));
        let partitions = self.namespace.partitions;
        WAIT.until_blocking("the partitions to be shared", || {
            let mut owned = vec![0; commands];
            (0..partitions).filter_map(|partition| self.owner(partition)).for_each(|owner| owned[owner] += 1);
            let is_even = owned.iter().all(|count| *count >= partitions / commands as u32);
            is_even && owned.iter().sum::<u32>() == partitions
        });
    }

    /// Returns the index of the instance that owns `partition`, or `None` unless exactly one does.
    pub(super) fn owner(&self, partition: u32) -> Option<usize> {
        let mut unscheduled = (0..).map(|n| OpeningId::new(&format!("unscheduled-{n}")).unwrap());
        let path = new_ticket_path(
            &unscheduled.find(|id| partition_of(id, self.namespace.partitions) == partition).unwrap(),
        );
        let decides = |index: &usize| {
            // The `usher-hop` header prevents forwarding, so only the owner responds with 404 for the unknown
            // opening.
            let url = self.commands[*index].url() + &path;
            let request = self.control.client.put(url).header("usher-hop", "1");
            let response = self.control.runtime.block_on(async { request.send().await });
            response.unwrap().status() == StatusCode::NOT_FOUND
        };
        match (0..self.commands.len()).filter(decides).collect::<Vec<_>>()[..] {
            [owner] => Some(owner),
            _ => None,
        }
    }

    /// Stops the instances, and audits the whole log.
    pub(super) fn audit(self) {
        drop((self.commands, self.projector, self.query));
        self.namespace.run(&self.subject.binary, &["audit", "check", "--log", "kafka"]);
    }
}
