//! A million joins over Kafka, Redis and Postgres, while the draw, position queries and purchases run.
//!
//! `benches/run one_broker three_brokers`. Half of the visitors join the lobby, and the others during the draw and
//! the sale. With three brokers there are two `command` instances, each with half of the connections, and the
//! opening's owner is killed after three quarters of the joins. The benchmark fails if anything acknowledged is missing
//! from the views, or if `audit check` fails. Size: `USHER_BENCH_VISITORS`.

mod client;
mod crowd;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::future::try_join_all;
use reqwest::Method;
use serde_json::json;
use usher_events::time::Timestamp;

use crate::shared::exchange::Visitor;
use crate::shared::roles::{Role, Roles, usher};
use crate::shared::servers::{block_on, operate};
use crate::shared::{Limit, from_environment, percentile, tell};
use crowd::{BUYERS, Crowd};

const CONNECTIONS: usize = 512;

pub(crate) fn one_broker() {
    measure(Roles::start(1), Some(Limit::AtLeast(20_000.0)), Some(Limit::AtMost(1_000.0)));
}

pub(crate) fn three_brokers() {
    measure(Roles::start(2), None, None);
}

fn measure(mut roles: Roles, rate_target: Option<Limit>, lag_target: Option<Limit>) {
    let visitors = from_environment("USHER_BENCH_VISITORS", 1_000_000);
    let commands: Vec<SocketAddr> = roles.commands.iter().map(|role| role.address).collect();
    let mut opening = crate::seats::opening(BUYERS, BUYERS);
    opening["opens_at"] = (Timestamp::now() + Duration::from_secs(86_400)).to_string().into();
    opening["policy"]["away_after_s"] = 86_400.into();
    operate(commands[0], Method::PUT, "", &opening);
    let crowd = Arc::new(Crowd::new(commands.clone(), roles.query.address, visitors));

    block_on(async {
        let begun = Instant::now();
        let joins = try_join_all((0..CONNECTIONS).map(|index| tokio::spawn(Arc::clone(&crowd).join(index))));
        let joins = async { (joins.await.unwrap().concat(), begun.elapsed()) };
        let operator = async {
            crowd.until_joined(visitors / 2).await;
            let (command, now) = (commands[0], json!({"opens_at": Timestamp::now().plus_s(2).to_string()}));
            tokio::task::spawn_blocking(move || operate(command, Method::PATCH, "", &now)).await.unwrap();
            if commands.len() > 1 {
                crowd.until_joined(visitors * 3 / 4).await;
                kill_owner(&mut roles.commands).await;
            }
        };
        let ((joins_ms, took), positions_ms, lags, purchases, ()) =
            tokio::join!(joins, crowd.ask_positions(), crowd.watch_lag(), crowd.buy(), operator);

        crowd.assert_nothing_lost(&purchases).await;
        tell(&format!("Rate of {visitors} joins"), visitors as f64 / took.as_secs_f64(), "/s", rate_target);
        tell("p99 of joins, retries included", percentile(joins_ms, 0.99), "ms", None);
        tell("p99 of position queries", percentile(positions_ms, 0.99), "ms", None);
        let lag_ms = |until| {
            percentile(lags.iter().filter(|(joined, _)| *joined <= until).map(|(_, ms)| *ms).collect(), 0.99)
        };
        tell("p99 of the queue view's lag", lag_ms(visitors), "ms", lag_target);
        tell("p99 of the queue view's lag, before the draw", lag_ms(visitors / 2), "ms", None);
        tell("Purchases made meanwhile", purchases.len() as f64, "", None);
    });
    if commands.len() > 1 {
        tell(
            "Failover: longest time without a successful join",
            crowd.longest_gap().as_secs_f64(),
            "s",
            None,
        );
    }
    for (name, role) in
        [("command", &roles.commands[0]), ("projector", &roles.projector), ("query", &roles.query)]
    {
        tell(&format!("Peak memory of `{name}`"), role.process.peak_mb(), "MB", None);
    }
    tell("Peak memory of Redis", redis_peak_mb(), "MB", None);
    drop(roles);
    let begun = Instant::now();
    assert!(usher("audit").args(["check", "--log", "kafka"]).status().unwrap().success(), "the audit failed");
    tell("`audit check` of the topic, which passed", begun.elapsed().as_secs_f64(), "s", None);
}

async fn kill_owner(commands: &mut Vec<Role>) {
    for index in 0..commands.len() {
        // A request with this header is not forwarded, so only the owner answers it with success.
        let url = format!(
            "http://{}/v1/openings/premiere-2026/tickets/{}",
            commands[index].address,
            Visitor::nth(0).ticket
        );
        let response = reqwest::Client::new().put(url).header("usher-hop", "1").send().await.unwrap();
        if response.status().is_success() {
            return drop(commands.remove(index));
        }
    }
    panic!("no instance owns the opening");
}

fn redis_peak_mb() -> f64 {
    let mut redis = redis::Client::open(std::env::var("USHER_REDIS__URL").unwrap()).unwrap();
    let info: redis::InfoDict = redis::cmd("INFO").arg("memory").query(&mut redis).unwrap();
    info.get::<f64>("used_memory_peak").unwrap() / 1_048_576.0
}
