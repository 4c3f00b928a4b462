//! A rolling restart of every process during a sale, behind a load balancer that checks readiness.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures::future::join_all;
use usher_testing::{ApiClient, Process, Visitor, until};

use crate::support::crowd::VisitorLoad;
use crate::support::machine;
use crate::support::proxy::Proxy;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

/// How long to wait for the simulated visitors to get more commands acknowledged.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(60);

/// A Caddy configuration that routes `GET` and `HEAD` to `queries`, and everything else to `commands`.
fn caddyfile(commands: &[&Process], queries: &[&Process]) -> String {
    let to = |processes: &[&Process]| {
        let addresses: Vec<String> = processes.iter().map(|process| process.url()).collect();
        // The three-second shutdown delay allows five health checks. Avoid `round_robin`: its requests share
        // one counter, so some would try only the instance that is down.
        format!(
            "{} {{\n\t\thealth_uri /health/ready\n\t\thealth_interval 500ms\n\t\thealth_timeout 2s\n\t\tlb_policy least_conn\n\t}}",
            addresses.join(" ")
        )
    };
    format!(
        "{{\n\tadmin off\n\tauto_https off\n}}\n\n:8080 {{\n\t@commands not method GET HEAD\n\treverse_proxy @commands {}\n\treverse_proxy {}\n}}\n",
        to(commands),
        to(queries)
    )
}

/// The number of API requests that a process has served.
async fn api_request_count(process: &Process) -> u64 {
    let metrics = reqwest::get(format!("{}/metrics", process.url())).await.unwrap().text().await.unwrap();
    let counts = metrics.lines().filter(|line| {
        line.starts_with("usher_http_request_seconds_count{") && line.contains("route=\"/v1/")
    });
    counts.map(|line| line.rsplit(' ').next().unwrap().parse::<u64>().unwrap()).sum()
}

/// Restarts a process and, if it serves requests, waits until the load balancer routes to it.
async fn restart_behind_load_balancer(process: &mut Process, serves_requests: bool) {
    process.stop_and_restart().await;
    process.ready().await;
    until("a request from the proxy", async || !serves_requests || api_request_count(process).await > 0)
        .await;
}

/// Simulates a waiting visitor who keeps polling their ticket.
async fn poll_ticket(doors: ApiClient, stop: Arc<AtomicBool>) {
    let visitor = Visitor::new();
    let joined = visitor.join(&doors).await;
    let path = format!("/tickets/{}", visitor.ticket);
    while doors.query(&format!("{path}?after={}", joined.as_of()), "").await.status == 503 {}
    while !stop.load(Ordering::Relaxed) {
        let seen = doors.query(&path, "").await;
        assert!(matches!(seen.status, 200 | 503), "the ticket must stay readable during restarts: {seen:?}");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: restarts six processes under load"]
async fn a_rolling_restart_of_all_roles_fails_no_request_and_loses_nobodys_place() {
    let _permit = machine::exclusive_permit().await;
    let mut deployment = Deployment::new().await;
    deployment.environment.push(("USHER_HTTP__SHUTDOWN_DELAY_S".to_owned(), "3".to_owned()));
    let mut roles = RoleProcesses::start(&deployment, 2).await;
    let (mut projector, mut query) = (
        Process::start(&["projector"], &deployment.environment),
        Process::start(&["query"], &deployment.environment),
    );
    projector.ready().await;
    query.ready().await;
    let commands: Vec<&Process> = roles.commands.iter().collect();
    let proxy = Proxy::start(&caddyfile(&commands, &[&roles.query, &query])).await;
    let doors = ApiClient::new(vec![proxy.url()], proxy.url(), "journey");
    doors.schedule(3_000, 200).await;

    let (load, stop) = (VisitorLoad::start(&doors, 8, 3_000), Arc::new(AtomicBool::new(false)));
    let pollers: Vec<_> =
        (0..8).map(|_| tokio::spawn(poll_ticket(doors.clone(), Arc::clone(&stop)))).collect();
    load.wait_for_progress(100, PROGRESS_TIMEOUT).await;
    for process in [&mut roles.projector, &mut projector] {
        restart_behind_load_balancer(process, false).await;
        load.wait_for_progress(50, PROGRESS_TIMEOUT).await;
    }
    for process in roles.commands.iter_mut().chain([&mut roles.query, &mut query]) {
        restart_behind_load_balancer(process, true).await;
        load.wait_for_progress(50, PROGRESS_TIMEOUT).await;
    }
    stop.store(true, Ordering::Relaxed);
    for result in join_all(pollers).await {
        result.unwrap();
    }
    let acknowledged = load.stop().await;
    let seen = doors.stats();
    roles.assert_nothing_lost(&doors, &acknowledged).await;
    let failed: Vec<_> = seen.by_status.keys().filter(|status| **status >= 500 && **status != 503).collect();
    assert!(failed.is_empty() && seen.unanswered == 0, "{seen:?}");
    // Every 503 came from usher, so the load balancer always had an upstream.
    assert!(seen.unavailable.keys().all(|problem| problem.starts_with("urn:usher:problem:")), "{seen:?}");
    println!(
        "6 processes were replaced: {} requests, {:?} told to come again, the longest took {:.1?}; {} acknowledged, \
         none lost",
        seen.by_status.values().sum::<u64>(),
        seen.unavailable,
        seen.longest,
        acknowledged.len()
    );
}
