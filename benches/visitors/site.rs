//! One installation as the manual describes it, `serve` behind nginx, and what it has used.

use std::fs;
use std::net::SocketAddr;
use std::process::Command;
use std::time::Duration;

use serde_json::json;
use tempfile::{NamedTempFile, TempDir};
use usher_testing::{ChildGuard, Nginx, NginxLimits};

use super::crowd::Crowd;
use crate::shared::measurements::MeasuredBinary;
use crate::shared::servers::{cpu_time_s, seating_plan, start_binary_with_opening, usher_command};

pub(super) const SHOWING: &str = "premiere";
const SEAT_COUNT: usize = 400;
/// The hall then sells out within the measured minute.
const ADMISSIONS_PER_MINUTE: u32 = 300;
/// The release whose manual has the baseline's server block.
const BASELINE_COMMIT: &str = "f6213c77";
const MANUAL_PAGE: &str = "docs/operate/install.md";
/// The visitors who come before the measurement, so that each file is compressed already.
pub(super) const WARM_UP_VISITORS: u32 = 2;

pub(super) struct Site {
    pub(super) nginx: Nginx,
    pub(super) usher_address: SocketAddr,
    usher: ChildGuard,
    data_dir: TempDir,
}

pub(super) struct Usage {
    pub(super) usher: ProcessUsage,
    pub(super) nginx: ProcessUsage,
    /// The bytes that nginx has sent on the visitors' open connections.
    pub(super) sent_bytes: f64,
}

pub(super) struct ProcessUsage {
    pub(super) cpu_s: f64,
    pub(super) memory_kb: f64,
}

impl Site {
    /// Starts the installation, with an opening whose lobby is open.
    pub(super) fn start(subject: &MeasuredBinary) -> Self {
        let data_dir = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
        let opening = json!({
            "title": "The premiere", "opens_at": "2098-01-01T10:00:00Z", "closes_at": "2098-01-02T10:00:00Z",
            "policy": {"payment": "none", "capacity": 100, "admissions_per_minute": ADMISSIONS_PER_MINUTE},
            "plans": {"hall": seating_plan(SEAT_COUNT)},
            "showings": [{"showing": SHOWING, "title": "A film", "starts_at": "2098-01-03T10:00:00Z", "plan": "hall"}],
        });
        let (usher, usher_address) = start_binary_with_opening(&subject.path, data_dir.path(), &opening, &[]);
        let nginx = Nginx::start(NginxLimits::Shipped, &server_block(subject), &usher_address.to_string());
        Crowd { visitors: WARM_UP_VISITORS, arrive_over: Duration::ZERO, linger: Duration::ZERO }
            .send(&nginx);
        Self { nginx, usher_address, usher, data_dir }
    }

    pub(super) fn usage(&self) -> Usage {
        let usher = ProcessUsage::of(&[self.usher.0.id()]);
        let nginx = ProcessUsage::of(&self.nginx.child_ids());
        let sockets = output_of(Command::new("ss").args(["-tin", "src", &self.nginx.address()]));
        let sent = sockets.split_whitespace().filter_map(|field| field.strip_prefix("bytes_sent:"));
        Usage { usher, nginx, sent_bytes: sent.map(|bytes| bytes.parse::<f64>().unwrap()).sum() }
    }

    pub(super) fn stop_and_audit(self, subject: &MeasuredBinary) {
        drop((self.nginx, self.usher));
        output_of(usher_command(&subject.path).args(["audit", "check", "--log"]).arg(self.data_dir.path()));
    }
}

impl ProcessUsage {
    fn of(process_ids: &[u32]) -> Self {
        let private_memory_kb = |id: &u32| {
            let status = fs::read_to_string(format!("/proc/{id}/status")).unwrap();
            let amount = status.lines().find_map(|line| line.strip_prefix("RssAnon:")).unwrap();
            amount.trim_end_matches("kB").trim().parse::<f64>().unwrap()
        };
        Self {
            cpu_s: process_ids.iter().copied().map(cpu_time_s).sum(),
            memory_kb: process_ids.iter().map(private_memory_kb).sum(),
        }
    }
}

/// The server block of the binary's manual, after the manual's `sed` command that raises its limit.
fn server_block(subject: &MeasuredBinary) -> String {
    let manual = match subject.is_baseline {
        true => output_of(Command::new("git").args(["show", &format!("{BASELINE_COMMIT}:{MANUAL_PAGE}")])),
        false => fs::read_to_string(MANUAL_PAGE).unwrap(),
    };
    let (_, from_block) = manual.split_once("```nginx\n").unwrap();
    let (block, after_block) = from_block.split_once("```").unwrap();
    let script = after_block
        .lines()
        .find_map(|line| line.strip_prefix("sed -i '")?.strip_suffix("' /etc/nginx/conf.d/usher.conf"))
        .expect("the manual no longer raises the limit with `sed`");

    let file = NamedTempFile::new().unwrap();
    fs::write(&file, block).unwrap();
    output_of(Command::new("sed").args(["-e", script]).arg(file.path()))
}

fn output_of(command: &mut Command) -> String {
    let output = command.output().unwrap_or_else(|error| panic!("cannot run {command:?}: {error}"));
    assert!(output.status.success(), "{command:?}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}
