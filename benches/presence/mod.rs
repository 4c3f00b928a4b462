//! What a million visitors' heartbeats cost, paced by the server.
//!
//! `benches/run presence` starts `usher serve` and puts a line of
//! visitors before it, who say that they are there whenever they were told
//! to. Measured is the processor time of the server's process alone, less what it
//! takes when nobody says anything: with the heartbeats together, as another
//! instance sends them on, and each as a request of its own.
//!
//! Sizes: `USHER_BENCH_VISITORS` (1,000,000), `USHER_BENCH_SECONDS`.

mod connection;
mod crowd;
mod server;

use std::time::Duration;

use crowd::{Crowd, Way};
use server::Server;

use crate::shared::{Limit, from_environment, seconds, tell};

/// The most that it may cost, in cores.
const LIMIT: f64 = 0.1;

pub(crate) fn run() {
    let visitors = from_environment("USHER_BENCH_VISITORS", 1_000_000) as u32;
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
    runtime.block_on(measure(visitors, Duration::from_secs(3 * seconds())));
}

async fn measure(visitors: u32, duration: Duration) {
    let usher = Server::usher().await;
    let mut crowd = Crowd::join(&usher, visitors).await;
    let idle = usher.cores(duration / 3).await;
    for (way, name, limit) in
        [(Way::Together, "batched", Some(Limit::AtMost(LIMIT))), (Way::Alone, "one request each", None)]
    {
        crowd.learn(&usher, Way::Together).await;
        let before = usher.cpu();
        let paced = crowd.beat(&usher, way, duration).await;
        assert_eq!(paced.failed, 0, "every heartbeat is answered");
        let cores = (usher.cpu() - before).as_secs_f64() / paced.lasted.as_secs_f64() - idle;
        println!("  {:.0} heartbeats a second", paced.heard as f64 / paced.lasted.as_secs_f64());
        tell(&format!("CPU for the heartbeats of {visitors} visitors, {name}"), cores, "cores", limit);
    }
    println!("  {} were marked away", crowd.away);
}
