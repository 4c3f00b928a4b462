//! Whole visitors behind the nginx configuration that the package ships and the manual shows.

use std::time::Duration;

use serde_json::Value;
use usher_testing::{NGINX_SERVER_BLOCK, Nginx, NginxLimits, OPERATOR_KEY, Process, Wait};

use crate::support::machine;

const DEBIAN_WORKER_CONNECTIONS: u32 = 768;

/// A rehearsal with whole visitors who only wait, against `serve` behind nginx.
struct ProxiedRehearsal {
    rehearsal: Process,
    nginx: Nginx,
    usher: Process,
    dir: tempfile::TempDir,
}

impl ProxiedRehearsal {
    async fn start(connections: u32, options: &str) -> Self {
        let dir = tempfile::tempdir().unwrap();
        let root = dir.path().display().to_string();
        let key = ("USHER_AUTH__OPERATOR_KEY".to_owned(), OPERATOR_KEY.to_owned());
        let usher = Process::start(&["serve"], &[key.clone(), ("USHER_DATA__DIR".to_owned(), root.clone())]);
        usher.ready().await;
        let limits = NginxLimits::Low { workers: 1, connections };
        let nginx = Nginx::start(limits, NGINX_SERVER_BLOCK, &usher.address());
        let arguments = format!(
            "rehearse --whole-visitors --url https://{} --json {root}/report.json --seats 100 --rate 1 --away 0 \
             --leave 0 --no-show 0 --cut 0 {options}",
            nginx.address()
        );
        let certificate = ("SSL_CERT_FILE".to_owned(), nginx.certificate().display().to_string());
        let rehearsal = Process::start(&arguments.split(' ').collect::<Vec<_>>(), &[key, certificate]);
        Self { rehearsal, nginx, usher, dir }
    }

    /// How often usher has responded with `status` on the routes that end in `route`.
    async fn response_count(&self, route: &str, status: u16) -> u64 {
        let metrics = reqwest::get(self.usher.url() + "/metrics").await.unwrap().text().await.unwrap();
        let labels = format!(r#"{route}",status="{status}"}} "#);
        let counts = metrics.lines().filter(|line| line.starts_with("usher_http_request_seconds_count"));
        counts.filter_map(|line| line.split_once(&labels)?.1.parse::<u64>().ok()).sum()
    }

    async fn stop(&mut self) -> Value {
        self.rehearsal.signal("TERM");
        self.rehearsal.exited().await;
        serde_json::from_slice(&std::fs::read(self.dir.path().join("report.json")).unwrap()).unwrap()
    }
}

#[test]
fn the_manual_shows_the_server_block_that_the_package_ships() {
    let manual = include_str!("../../../docs/operate/install.md");
    assert!(manual.contains(&format!("```nginx\n{NGINX_SERVER_BLOCK}```")));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn with_debians_limits_event_streams_leave_connections_for_joins_and_heartbeats() {
    let _permit = machine::heavy_permit().await;
    // With a stream each, they would need more connections than the worker has.
    let visitors = u64::from(DEBIAN_WORKER_CONNECTIONS) / 2 + 16;
    let options = format!("--visitors {visitors} --over 10 --connections 8");
    let mut run = ProxiedRehearsal::start(DEBIAN_WORKER_CONNECTIONS, &options).await;
    let wait = Wait::up_to(Duration::from_secs(240)).every_ms(500);
    wait.until("all visitors to join and send heartbeats", async || {
        assert!(!run.nginx.error_log().contains("not enough"), "nginx must not run out of connections");
        run.response_count("/tickets/{ticket}", 201).await == visitors
            && run.response_count("/presence", 200).await >= 2 * visitors
    })
    .await;
    let report = run.stop().await;
    assert_eq!(report["requests"]["unanswered"], 0, "{}", run.rehearsal.output());
    assert_eq!(report["warnings"], serde_json::json!([]));
    assert_eq!(report["pages"]["loads"]["count"], visitors);
    assert!(report["requests"]["events"].as_u64() > Some(0), "some pages must get a stream");
    assert!(report["pages"]["streams_refused"].as_u64() > Some(0), "the others must poll");
    assert!(report["seconds"].as_array().unwrap().iter().all(|second| second["gauges"]["away"] == 0));
    let file_requests = run.response_count("/web/{*file}", 200).await;
    assert!((1..visitors).contains(&file_requests), "nginx must cache the files: {file_requests} requests");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rehearsal_that_exhausts_the_proxys_connections_reports_that_usher_did_not_refuse() {
    let _permit = machine::light_permit().await;
    let mut run = ProxiedRehearsal::start(24, "--visitors 20 --over 4").await;
    // More failures than the visitors can have requests in flight, so that they have seen some of them.
    let has_failed_often = async || run.nginx.error_log().matches("are not enough").count() > 80;
    Wait::DEFAULT.until("nginx to run out of connections", has_failed_often).await;
    run.stop().await;
    assert!(run.rehearsal.output().contains("usher did not refuse them"), "{}", run.rehearsal.output());
}
