//! usher behind the nginx configuration that the package ships and the manual shows.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use serde_json::{Value, json};
use tempfile::NamedTempFile;
use usher_testing::{
    ApiClient, ChildGuard, NGINX_SERVER_BLOCK, Nginx, NginxLimits, OPERATOR_KEY, Process, Visitor, Wait,
    free_port, until,
};

use crate::support::machine;

const DEBIAN_WORKER_CONNECTIONS: u32 = 768;
const REHEARSED_VISITORS: u64 = 20;
const ONE_WORKER: NginxLimits = NginxLimits::Low { workers: 1, connections: DEBIAN_WORKER_CONNECTIONS };

async fn serve(data_dir: &Path) -> Process {
    let key = ("USHER_AUTH__OPERATOR_KEY".to_owned(), OPERATOR_KEY.to_owned());
    let usher =
        Process::start(&["serve"], &[key, ("USHER_DATA__DIR".to_owned(), data_dir.display().to_string())]);
    usher.ready().await;
    usher
}

/// How often usher has responded with `status` on the routes that end in `route`.
async fn response_count(usher: &Process, route: &str, status: u16) -> u64 {
    let metrics = reqwest::get(usher.url() + "/metrics").await.unwrap().text().await.unwrap();
    let labels = format!(r#"{route}",status="{status}"}} "#);
    let counts = metrics.lines().filter(|line| line.starts_with("usher_http_request_seconds_count"));
    counts.filter_map(|line| line.split_once(&labels)?.1.parse::<u64>().ok()).sum()
}

fn nginx_without_usher() -> Nginx {
    Nginx::start(ONE_WORKER, NGINX_SERVER_BLOCK, &format!("127.0.0.1:{}", free_port()))
}

/// Returns the headers and bodies of the responses.
fn curl(nginx: &Nginx, arguments: &[&str]) -> String {
    let mut command = Command::new("curl");
    command.args(["--include", "--noproxy", "*", "--max-time", "120", "--cacert"]).arg(nginx.certificate());

    let output = command.args(arguments).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

/// Builds a library that puts nginx's clock ahead while `ahead_file` exists.
fn build_clock_library(ahead_file: &Path) -> PathBuf {
    let source = ahead_file.with_extension("c");
    let library = ahead_file.with_extension("so");
    fs::write(&source, include_str!("nginx_clock.c")).unwrap();

    let mut command = Command::new("cc");
    command.args(["-shared", "-fPIC", &format!("-DAHEAD_FILE=\"{}\"", ahead_file.display()), "-o"]);
    assert!(command.arg(&library).arg(source).status().unwrap().success());
    library
}

/// `serve` behind nginx with one worker.
struct ProxiedUsher {
    nginx: Nginx,
    usher: Process,
    dir: tempfile::TempDir,
}

impl ProxiedUsher {
    async fn start(connections: u32) -> Self {
        let dir = tempfile::tempdir().unwrap();
        let usher = serve(dir.path()).await;
        let limits = NginxLimits::Low { workers: 1, connections };
        let nginx = Nginx::start(limits, NGINX_SERVER_BLOCK, &usher.address());
        Self { nginx, usher, dir }
    }

    /// Starts a rehearsal with whole visitors who only wait.
    fn rehearse(&self) -> Process {
        let arguments = format!(
            "rehearse --whole-visitors --url https://{} --json {}/report.json --seats 100 --rate 1 --away 0 \
             --leave 0 --no-show 0 --cut 0 --visitors {REHEARSED_VISITORS} --over 4",
            self.nginx.address(),
            self.dir.path().display()
        );
        let key = ("USHER_AUTH__OPERATOR_KEY".to_owned(), OPERATOR_KEY.to_owned());
        let certificate = ("SSL_CERT_FILE".to_owned(), self.nginx.certificate().display().to_string());
        Process::start(&arguments.split(' ').collect::<Vec<_>>(), &[key, certificate])
    }

    /// Stops a rehearsal, and returns its report.
    async fn stop(&self, rehearsal: &mut Process) -> Value {
        rehearsal.signal("TERM");
        rehearsal.exited().await;
        serde_json::from_slice(&fs::read(self.dir.path().join("report.json")).unwrap()).unwrap()
    }
}

/// Requests for event streams. Those that nginx accepts stay open, each with a connection to usher.
struct StreamRequests {
    _curl: ChildGuard,
    bodies: NamedTempFile,
    statuses_of_ended: NamedTempFile,
}

impl StreamRequests {
    /// One curl runs at most 300 requests at once.
    const COUNT: u32 = DEBIAN_WORKER_CONNECTIONS / 3 + 8;

    fn send(nginx: &Nginx) -> Self {
        let bodies = NamedTempFile::new().unwrap();
        let statuses_of_ended = NamedTempFile::new().unwrap();
        let url = format!("https://{}/v1/openings/gala/updates", nginx.address());

        let mut command = Command::new("curl");
        command.args(["--http2", "--no-buffer", "--parallel", "--parallel-max", "300"]);
        command.args(["--no-progress-meter", "--noproxy", "*", "--write-out", "%{stderr}%{http_code}\n"]);
        command.arg("--cacert").arg(nginx.certificate()).args(vec![url; Self::COUNT as usize]);
        command.stdout(bodies.reopen().unwrap()).stderr(statuses_of_ended.reopen().unwrap());
        Self { _curl: ChildGuard::spawn(&mut command), bodies, statuses_of_ended }
    }

    fn has_received_an_event(&self) -> bool {
        fs::read_to_string(&self.bodies).unwrap().contains("data:")
    }

    fn refused(&self) -> u64 {
        fs::read_to_string(&self.statuses_of_ended).unwrap().matches("503\n").count() as u64
    }
}

#[test]
fn the_manual_shows_the_server_block_that_the_package_ships() {
    let manual = include_str!("../../../docs/operate/install.md");
    assert!(manual.contains(&format!("```nginx\n{NGINX_SERVER_BLOCK}```")));
}

#[test]
fn plain_http_redirects_to_https_except_for_certbots_challenges() {
    let nginx = nginx_without_usher();
    let challenges = nginx.directory().join(".well-known/acme-challenge");
    fs::create_dir_all(&challenges).unwrap();
    fs::write(challenges.join("token"), "proof").unwrap();
    let get =
        |path| curl(&nginx, &["--header", "Host: tickets.example", &format!("{}{path}", nginx.http_url())]);

    assert!(get("/console?opening=gala").contains("Location: https://tickets.example/console?opening=gala"));
    assert!(get("/.well-known/acme-challenge/token").ends_with("proof"));
}

#[test]
fn while_usher_is_down_the_logs_show_the_failures_and_their_cause_but_no_visitors_id() {
    let nginx = nginx_without_usher();
    let id = Visitor::new().ticket.to_string();
    let read = |name| fs::read_to_string(nginx.directory().join(name)).unwrap();

    for origin in [nginx.http_url(), format!("https://{}", nginx.address())] {
        let opening = format!("{origin}/v1/openings/gala");
        curl(&nginx, &["--request", "PUT", &format!("{opening}/{{tickets,holds,bookings}}/{id}")]);
        curl(&nginx, &[&format!("{opening}/{{draw?after={id},updates}}")]);
    }

    Wait::DEFAULT.until_blocking("the failures and their cause to be logged", || {
        read("usher-failures.log").matches("PUT status=502").count() == 3
            && nginx.error_log().contains("Connection refused")
    });
    for log in [nginx.error_log(), read("access.log"), read("usher-failures.log")] {
        assert!(!log.contains(&id), "{log}");
    }
}

#[tokio::test]
async fn after_the_clock_is_set_back_the_cache_serves_changes_and_still_shields_usher() {
    let _permit = machine::light_permit().await;
    let data_dir = tempfile::tempdir().unwrap();
    let usher = serve(data_dir.path()).await;
    let api = ApiClient::new(vec![usher.url()], usher.url(), "gala");
    api.caught_up(&api.schedule(4, 1).await.as_of()).await;

    let clock_dir = tempfile::tempdir().unwrap();
    // Under root, the workers run as another user.
    fs::set_permissions(&clock_dir, Permissions::from_mode(0o755)).unwrap();
    let ahead_file = clock_dir.path().join("ahead");
    let library = build_clock_library(&ahead_file);
    let environment = [("LD_PRELOAD", library.as_path())];
    let nginx = Nginx::start_with_environment(ONE_WORKER, NGINX_SERVER_BLOCK, &usher.address(), &environment);
    let status = format!("https://{}/v1/openings/gala", nginx.address());

    fs::write(&ahead_file, "").unwrap();
    assert!(curl(&nginx, &[&status]).contains("A journey"));
    fs::remove_file(&ahead_file).unwrap();
    assert_eq!(api.patch("", OPERATOR_KEY, json!({"title": "Renamed"})).await.status, 200);
    until("the cache to show the new title", async || curl(&nginx, &[&status]).contains("Renamed")).await;

    let started_at = Instant::now();
    let before = response_count(&usher, "/v1/openings/{opening}", 200).await;
    let responses = curl(&nginx, &[status.as_str(); 100]);
    let forwarded = response_count(&usher, "/v1/openings/{opening}", 200).await - before;
    assert!(before > 0 && !responses.contains("A journey"));
    assert_eq!(responses.matches("HTTP/2 200").count(), 100);
    assert!(forwarded <= 2 * (started_at.elapsed().as_secs() + 1), "{forwarded} requests reached usher");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn with_debians_limits_event_streams_leave_connections_for_joins_and_heartbeats() {
    let _permit = machine::light_permit().await;
    let proxied = ProxiedUsher::start(DEBIAN_WORKER_CONNECTIONS).await;
    let ProxiedUsher { nginx, usher, .. } = &proxied;
    let api = ApiClient::new(vec![usher.url()], usher.url(), "gala");
    api.caught_up(&api.schedule(4, 1).await.as_of()).await;
    let assert_has_connections =
        || assert!(!nginx.error_log().contains("not enough"), "nginx must not run out of connections");

    // Together, these streams would need more connections than the worker has. They are idle, because that many polling
    // pages would overload a slow machine.
    let streams = [nginx; 3].map(StreamRequests::send);
    until("every stream to be opened or refused", async || {
        assert_has_connections();
        let refused: u64 = streams.iter().map(StreamRequests::refused).sum();
        response_count(usher, "/updates", 200).await + refused == u64::from(3 * StreamRequests::COUNT)
    })
    .await;
    until("an event to arrive through nginx", async || {
        streams.iter().any(StreamRequests::has_received_an_event)
    })
    .await;

    let mut rehearsal = proxied.rehearse();
    until("all visitors to join and send heartbeats", async || {
        assert_has_connections();
        response_count(usher, "/tickets/{ticket}", 201).await == REHEARSED_VISITORS
            && response_count(usher, "/presence", 200).await >= 2 * REHEARSED_VISITORS
    })
    .await;

    let report = proxied.stop(&mut rehearsal).await;
    assert_eq!(report["requests"]["unanswered"], 0, "{}", rehearsal.output());
    assert_eq!(report["warnings"], json!([]));
    assert_eq!(report["pages"]["loads"]["count"], REHEARSED_VISITORS);
    assert!(report["pages"]["streams_refused"].as_u64() > Some(0), "the others must poll");
    assert!(report["seconds"].as_array().unwrap().iter().all(|second| second["gauges"]["away"] == 0));
}

#[tokio::test]
async fn a_pages_file_reaches_usher_only_once() {
    let _permit = machine::light_permit().await;
    let ProxiedUsher { nginx, usher, dir: _dir } = ProxiedUsher::start(DEBIAN_WORKER_CONNECTIONS).await;
    let page = curl(&nginx, &[&format!("https://{}/", nginx.address())]);
    let file = page.split_once("web/v-").unwrap().1.split('"').next().unwrap();

    let url = format!("https://{}/web/v-{file}", nginx.address());
    assert_eq!(curl(&nginx, &[url.as_str(); 20]).matches("HTTP/2 200").count(), 20);
    assert_eq!(response_count(&usher, "/web/{*file}", 200).await, 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rehearsal_that_exhausts_the_proxys_connections_reports_that_usher_did_not_refuse() {
    let _permit = machine::light_permit().await;
    let proxied = ProxiedUsher::start(24).await;
    let mut rehearsal = proxied.rehearse();
    // More failures than the visitors can have requests in flight, so that they have seen some of them.
    let has_failed_often = async || proxied.nginx.error_log().matches("are not enough").count() > 80;
    Wait::DEFAULT.until("nginx to run out of connections", has_failed_often).await;
    proxied.stop(&mut rehearsal).await;
    assert!(rehearsal.output().contains("usher did not refuse them"), "{}", rehearsal.output());
}

#[tokio::test]
async fn a_crowd_that_reads_the_timetable_and_the_seats_left_per_venue_is_served_from_the_cache() {
    let _permit = machine::light_permit().await;
    let data_dir = tempfile::tempdir().unwrap();
    let usher = serve(data_dir.path()).await;
    let api = ApiClient::new(vec![usher.url()], usher.url(), "gala");
    api.caught_up(&api.schedule(4, 1).await.as_of()).await;

    let nginx = Nginx::start(ONE_WORKER, NGINX_SERVER_BLOCK, &usher.address());
    for (route, path) in [
        ("/v1/openings/{opening}/venues", "/v1/openings/gala/venues?venue=Seoul"),
        ("/v1/openings", "/v1/openings?closed=false&limit=20"),
        ("/v1/onsales", "/v1/onsales"),
        ("/v1/venues", "/v1/venues?closed=false"),
        ("/v1/films", "/v1/films"),
        ("/v1/timetable", "/v1/timetable?venue=Seoul"),
    ] {
        let url = format!("https://{}{path}", nginx.address());
        let started_at = Instant::now();
        let responses = curl(&nginx, &[url.as_str(); 100]);

        let forwarded = response_count(&usher, route, 200).await;
        assert_eq!(responses.matches("HTTP/2 200").count(), 100);
        assert!((1..=2 * (started_at.elapsed().as_secs() + 1)).contains(&forwarded), "{forwarded} of {path}");
    }
}

#[tokio::test]
async fn a_staff_list_is_compressed_and_a_short_response_is_not() {
    let _permit = machine::light_permit().await;
    let data_dir = tempfile::tempdir().unwrap();
    let usher = serve(data_dir.path()).await;
    let api = ApiClient::new(vec![usher.url()], usher.url(), "gala");
    api.schedule(30, 1).await;
    for seat in 0..30 {
        let path = format!("/holds/{}", uuid::Uuid::new_v4());
        let hold = json!({"showing": "evening", "seats": [format!("S{seat}")]});
        api.caught_up(&api.command(reqwest::Method::PUT, &path, OPERATOR_KEY, Some(hold)).await.as_of())
            .await;
    }

    let nginx = Nginx::start(ONE_WORKER, NGINX_SERVER_BLOCK, &usher.address());
    let is_compressed = |limit| {
        let url = format!("https://{}/v1/openings/gala/holds?limit={limit}", nginx.address());
        let response = curl(&nginx, &["--compressed", "--oauth2-bearer", OPERATOR_KEY, &url]);
        assert!(response.contains(r#""holds":[{"#), "{response}");
        response.contains("content-encoding: gzip")
    };
    assert_eq!([30, 1].map(is_compressed), [true, false]);
}
