//! Measures when sales, views and public events stand still, as their users see it.

use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use futures::future::{BoxFuture, FutureExt};
use tokio_util::task::AbortOnDropHandle;
use usher_testing::{ApiClient, until};

use super::deployment::Cluster;
use crate::support::crowd::VisitorLoad;

const POLL_INTERVAL: Duration = Duration::from_millis(200);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(1);
const SIGNALS: [&str; 4] = ["sales", "the queue view", "the booking view", "public events"];

type ProgressTimes = Arc<Mutex<Vec<Instant>>>;

/// The times at which each of [`SIGNALS`] has made progress.
pub(super) struct Pauses {
    progress: [ProgressTimes; 4],
    watchers: Vec<AbortOnDropHandle<()>>,
}

async fn get(url: &str) -> Option<reqwest::Response> {
    static CLIENT: std::sync::LazyLock<reqwest::Client> =
        std::sync::LazyLock::new(|| reqwest::Client::builder().pool_max_idle_per_host(0).build().unwrap());
    CLIENT.get(url).timeout(REQUEST_TIMEOUT).send().await.ok()?.error_for_status().ok()
}

/// The value of a metric without labels, or `None` if the instance at `url` does not report it.
pub(super) async fn metric_total(url: &str, name: &str) -> Option<u64> {
    let metrics = get(&format!("{url}/metrics")).await?.text().await.ok()?;
    metrics.lines().find_map(|line| line.strip_prefix(name)?.trim().parse().ok())
}

/// The log position of the view that responds at `url`.
async fn view_position(url: String) -> Option<u64> {
    let body: serde_json::Value = get(&url).await?.json().await.ok()?;
    body["as_of"].as_str()?.split_once('.')?.1.parse().ok()
}

impl Pauses {
    pub(super) const TABLE_HEADER: &str =
        "| lost | replaced or back after | sales | queue view | booking view | public events |";

    pub(super) fn watch(cluster: &Cluster, api: &ApiClient, load: &VisitorLoad) -> Self {
        let mut pauses = Self { progress: Default::default(), watchers: Vec::new() };
        let acknowledged = Arc::clone(&load.acknowledged_count);
        pauses.add(0, move || std::future::ready(Some(acknowledged.load(Ordering::Relaxed))).boxed());
        for (signal, path) in [(1, ""), (2, "/showings/evening/seats")] {
            let url = format!("{}/v1/openings/{}{path}", api.query, api.opening);
            pauses.add(signal, move || view_position(url.clone()).boxed());
        }
        for url in cluster.projectors().map(usher_testing::Process::url) {
            pauses.add(3, move || {
                let url = url.clone();
                async move { metric_total(&url, "usher_events_published_total").await }.boxed()
            });
        }
        pauses
    }

    /// Counts each increase of the value that `read` returns as progress of `signal`.
    fn add(&mut self, signal: usize, read: impl Fn() -> BoxFuture<'static, Option<u64>> + Send + 'static) {
        let progress = Arc::clone(&self.progress[signal]);
        self.watchers.push(AbortOnDropHandle::new(tokio::spawn(async move {
            let mut highest = None;
            loop {
                let value = read().await;
                if value > highest {
                    highest = value;
                    progress.lock().unwrap().push(Instant::now());
                }
                tokio::time::sleep(POLL_INTERVAL).await;
            }
        })));
    }

    async fn wait_for(&self, signal: usize, time: Instant) {
        let has_moved = async || self.progress[signal].lock().unwrap().last() > Some(&time);
        until(&format!("{} to make progress", SIGNALS[signal]), has_moved).await;
    }

    pub(super) async fn wait_for_sales_after(&self, time: Instant) {
        self.wait_for(0, time).await;
    }

    pub(super) async fn wait_for_progress_after(&self, time: Instant) {
        for signal in 0..SIGNALS.len() {
            self.wait_for(signal, time).await;
        }
    }

    /// Returns a table row with each signal's longest pause. No pause may last longer than `limit` after `available_at`.
    pub(super) fn finish(
        self,
        case: &str,
        lost_at: Instant,
        available_at: Instant,
        limit: Duration,
    ) -> String {
        let mut row = format!("| {case} | {:.0} s |", (available_at - lost_at).as_secs_f64());
        for (signal, progress) in SIGNALS.into_iter().zip(&self.progress) {
            let mut times = vec![lost_at];
            times.extend(progress.lock().unwrap().iter().filter(|time| **time > lost_at));
            let longest_after = |from: Instant| {
                times
                    .windows(2)
                    .map(|pair| pair[1].saturating_duration_since(pair[0].max(from)))
                    .max()
                    .unwrap()
            };
            let late = longest_after(available_at);
            assert!(late <= limit, "{case}: {signal} paused for {late:.1?} while the servers were available");
            row += &format!(" {:.0} s |", longest_after(lost_at).as_secs_f64());
        }
        row
    }
}
