//! Tests of the `compose/demo` script, run the way a user runs it.

use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::time::{Duration, Instant};

use serde_json::Value;
use usher_testing::{Process, Wait, binary, free_port, send_signal};

use crate::setup::readme;
use crate::setup::smoke::{SmokeTarget, SmokeTest};
use crate::support::machine;

const START_TIMEOUT: Duration = Duration::from_secs(300);

struct DemoProcess(Process);

impl DemoProcess {
    fn start(port: u16, settings: &[(String, String)]) -> Self {
        let script = concat!(env!("CARGO_MANIFEST_DIR"), "/compose/demo");
        let binary = ("USHER_BINARY".to_owned(), binary().to_owned());
        // Tests that run as a background job inherit an ignored SIGINT, which bash cannot trap.
        let arguments = ["--default-signal=INT", script, "--port", &port.to_string()];
        Self(Process::start_other("env", &arguments, &[settings, &[binary]].concat()))
    }

    /// Waits for the demo's summary, and returns the value after `label`.
    async fn printed_value(&mut self, label: &str) -> String {
        let started = async || {
            let started = self.0.output().contains("Ctrl-C stops");
            assert!(started || self.0.is_running(), "the demo did not start");
            started
        };
        Wait::up_to(START_TIMEOUT).every_ms(100).until("the demo to start", started).await;
        self.0.output().lines().find_map(|line| line.trim().strip_prefix(label)).unwrap().trim().to_owned()
    }

    /// Returns the process ids of the roles and servers.
    async fn process_ids(&mut self) -> Vec<String> {
        let servers = readme::run_shell(
            &format!(". {}; $USHER_STACK status", self.printed_value("settings").await),
            &[],
        );
        let listed = self.0.output() + &servers;
        listed.lines().filter_map(|line| Some(line.split_once(", process ")?.1.to_owned())).collect()
    }

    async fn assert_cleaned_up(&mut self, port: u16, processes: &[String]) {
        assert_eq!(processes.len(), 6);
        for id in processes {
            let command_line = std::fs::read_to_string(format!("/proc/{id}/cmdline")).unwrap_or_default();
            assert_eq!(command_line, "", "process {id} still runs");
        }
        assert!(TcpStream::connect(("127.0.0.1", port)).is_err(), "the proxy still runs");
        assert!(!Path::new(&self.printed_value("settings").await).parent().unwrap().exists());
    }
}

impl Drop for DemoProcess {
    /// Sends SIGTERM, because `Process` would send SIGKILL and leave the servers running.
    fn drop(&mut self) {
        if self.0.is_running() {
            self.0.signal("TERM");
        }
        let started = Instant::now();
        while self.0.is_running() && started.elapsed() < START_TIMEOUT {
            std::thread::sleep(Duration::from_millis(100));
        }
    }
}

/// Follows a booking through the three stores, corrupts the till and repairs it.
fn assert_tutorial_works(settings_file: &str, url: &str) {
    let sections = [
        readme::TUTORIAL_PURCHASE,
        "The events in Kafka",
        "The queue in Redis",
        "The booking in Postgres",
        "Replaying the log",
    ];
    let output = readme::run_tutorial(&format!(". {settings_file}"), &sections, url);
    let documents: Vec<Value> = output.lines().filter_map(|line| serde_json::from_str(line).ok()).collect();

    let events = Vec::from_iter(documents.iter().filter_map(|document| document["type"].as_str()));
    assert_eq!(
        events,
        ["VisitorJoined", "VisitorsAdmitted", "VisitorEntered", "SeatsHeld", "BookingConfirmed"]
    );
    assert!(output.contains("\nentered\t1\n"), "{output}");
    assert!(output.contains(r#"gangnam-1-evening | ["G7", "G8"]"#), "{output}");

    let lines = documents.iter().filter_map(|document| document["till"].as_array()).flatten();
    let at_venue = lines.filter(|line| line["venue"] == "Gangnam (강남)");
    assert_eq!(
        Vec::from_iter(at_venue.map(|line| line["taken"]["amount"].clone())),
        [34_000, 1, 34_000],
        "{output}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn demo_passes_the_smoke_test_and_the_tutorial_and_cleans_up_on_ctrl_c() {
    let _permit = machine::light_permit().await;
    let (smoke, port) = (SmokeTest::new(), free_port());
    let mut demo = DemoProcess::start(port, &[smoke.receiver_setting()]);
    for page in ["waiting room", "console", "API"] {
        assert_eq!(reqwest::get(demo.printed_value(page).await).await.unwrap().status(), 200, "{page}");
    }
    let settings =
        readme::run_shell(&format!(". {}; env | grep ^USHER_", demo.printed_value("settings").await), &[]);
    assert!(settings.contains(&format!("OPERATOR_KEY={}\n", demo.printed_value("operator key").await)));
    let settings = settings.lines().filter_map(|line| line.split_once('='));
    let environment: Vec<_> = settings.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    let url = &format!("http://127.0.0.1:{port}");
    smoke
        .assert_passes(
            SmokeTarget {
                query_url: url,
                command_url: url,
                log_location: "kafka",
                environment: &environment,
            },
            &[],
        )
        .await;
    assert_tutorial_works(&demo.printed_value(". ").await, url);

    let processes = demo.process_ids().await;
    demo.0.signal("INT");
    assert_eq!(demo.0.exited().await, Some(0));
    demo.assert_cleaned_up(port, &processes).await;
}

#[tokio::test]
async fn demo_reports_a_crashed_role_and_stops_everything_else() {
    let _permit = machine::light_permit().await;
    let port = free_port();
    let mut demo = DemoProcess::start(port, &[]);
    let (processes, projector) = (demo.process_ids().await, demo.printed_value("projector").await);
    send_signal(projector.rsplit(' ').next().unwrap(), "KILL");
    assert_eq!(demo.0.exited().await, Some(1));
    assert!(demo.0.output().contains("projector exited with code 137"));
    demo.assert_cleaned_up(port, &processes).await;
}

#[tokio::test]
async fn demo_reports_a_port_in_use_before_starting_anything() {
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = taken.local_addr().unwrap().port();
    let mut demo = DemoProcess::start(port, &[]);
    assert_eq!(demo.0.exited().await, Some(1));
    assert!(demo.0.output().starts_with(&format!("demo: port {port} is in use")));
}
