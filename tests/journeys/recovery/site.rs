//! An operator's shell: a working directory, `usher` on the path, and exported settings that persist.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use usher_testing::{ApiClient, OPERATOR_KEY, Process, binary, until};

use super::resuming::resume_sales;
use crate::setup::smoke::{SmokeTarget, SmokeTest};
use crate::support::servers::Deployment;

/// The shell code blocks under a heading of a documentation page. There must be exactly `N`.
pub(super) fn shell_blocks<const N: usize>(page: &str, heading: &str) -> [String; N] {
    let page = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(page)).unwrap();
    let (_, rest) = page.split_once(&format!("# {heading}\n")).expect(heading);
    let section = rest.split("\n##").next().unwrap();
    let blocks =
        section.split("```sh\n").skip(1).map(|block| block.split_once("\n```").unwrap().0.to_owned());
    blocks.collect::<Vec<_>>().try_into().expect(heading)
}

/// A running `serve` process, or the three role processes.
pub(super) struct RunningUsher {
    processes: Vec<Process>,
    log_location: String,
}

impl RunningUsher {
    pub(super) fn command_process(&self) -> &Process {
        &self.processes[0]
    }

    pub(super) fn api_client(&self, opening: &str) -> ApiClient {
        ApiClient::new(vec![self.command_process().url()], self.processes.last().unwrap().url(), opening)
    }

    pub(super) async fn stop(mut self) {
        futures::future::join_all(self.processes.iter_mut().map(Process::stop)).await;
    }
}

pub(super) struct OperatorShell {
    dir: tempfile::TempDir,
    settings: BTreeMap<String, String>,
    operator_key: String,
    smoke_test: SmokeTest,
    sale_count: usize,
    /// Whether a command has said that sales are paused, and they have not been resumed since.
    must_resume: bool,
}

impl OperatorShell {
    /// A shell with default settings and a test shop.
    pub(super) fn new() -> Self {
        let (dir, smoke_test) = (tempfile::tempdir().unwrap(), SmokeTest::new());
        Self {
            dir,
            settings: smoke_test.settings().into(),
            operator_key: OPERATOR_KEY.to_owned(),
            smoke_test,
            sale_count: 0,
            must_resume: false,
        }
    }

    pub(super) fn with_operator_key() -> Self {
        let mut site = Self::new();
        site.export_setting(("USHER_AUTH__OPERATOR_KEY".to_owned(), OPERATOR_KEY.to_owned()));
        site
    }

    /// A shell with the settings that the roles need for a deployment.
    pub(super) fn for_deployment(deployment: &Deployment) -> Self {
        let mut site = Self::new();
        site.settings.extend(deployment.environment.iter().cloned());
        site.run(r#"unset USHER_LOG__PARTITIONS; export USHER_RECEIPT__KEYS="[$(usher key receipt)]""#);
        site
    }

    pub(super) fn export_setting(&mut self, (name, value): (String, String)) {
        self.settings.insert(name, value);
    }

    pub(super) fn use_servers(&mut self, deployment: &Deployment) {
        let is_server =
            |name: &str| ["KAFKA", "REDIS", "POSTGRES"].iter().any(|server| name.contains(server));
        self.settings.extend(deployment.environment.iter().filter(|(name, _)| is_server(name)).cloned());
    }

    pub(super) fn replace_database(&mut self) {
        self.run(
            r#"url=$USHER_POSTGRES__URL; psql "${url%/*}/postgres" -v ON_ERROR_STOP=1 \
            -c "DROP DATABASE ${url##*/} WITH (FORCE)" -c "CREATE DATABASE ${url##*/}""#,
        );
    }

    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.dir.path().join(name)
    }

    pub(super) fn corrupt_file(&self, file: &str, at: usize) {
        let mut bytes = fs::read(self.path(file)).unwrap();
        bytes[at] ^= 1;
        fs::write(self.path(file), bytes).unwrap();
    }

    fn environment(&self) -> Vec<(String, String)> {
        let binaries = Path::new(binary()).parent().unwrap().display();
        let path = ("PATH".to_owned(), format!("{binaries}:{}", std::env::var("PATH").unwrap()));
        self.settings.clone().into_iter().chain([path]).collect()
    }

    /// Runs shell lines. Returns their output, as an error if they failed.
    fn try_run(&mut self, lines: &str) -> Result<String, String> {
        let script = format!("{{\n{lines}\n}} >&2\nenv");
        let mut bash = Command::new("bash");
        bash.args(["-euo", "pipefail", "-c", &script]).current_dir(&self.dir).env_clear();
        let output = bash.envs(self.environment()).output().unwrap();
        let [exported, printed] = [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap());
        if !output.status.success() {
            return Err(printed);
        }
        let settings = exported
            .lines()
            .filter(|line| line.starts_with("USHER_"))
            .filter_map(|line| line.split_once('='));
        self.settings = settings.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        self.must_resume |= printed.contains("sales are paused");
        Ok(printed)
    }

    pub(super) fn run(&mut self, lines: &str) -> String {
        self.try_run(lines).unwrap_or_else(|printed| panic!("{lines}\n{printed}"))
    }

    /// Asserts that a shell command fails, prints `cause`, and changes no file.
    pub(super) fn assert_refuses(&mut self, command: &str, cause: &str) {
        let files = "find . -print -type f -exec cksum {} + | sort";
        let before = self.run(files);
        let printed = self.try_run(command).expect_err(command);
        assert!(printed.contains(cause), "{command}: expected `{cause}` in {printed}");
        assert_eq!(self.run(files), before, "{command}");
    }

    pub(super) fn spawn(&self, command: &str) -> Process {
        let script = format!("cd '{}' && exec {command}", self.dir.path().display());
        Process::start_other("bash", &["-c", &script], &self.environment())
    }

    pub(super) async fn start_serve(&mut self) -> RunningUsher {
        let usher = self.spawn("usher serve");
        usher.ready().await;
        // The server may generate an operator key only once: a restore must not cause a second one.
        if let Some(key) = usher.output().split_whitespace().find(|word| word.starts_with("usher_op_")) {
            assert_eq!(std::mem::replace(&mut self.operator_key, key.to_owned()), OPERATOR_KEY);
        }
        RunningUsher { processes: vec![usher], log_location: self.path("data").display().to_string() }
    }

    pub(super) async fn start_roles(&self) -> RunningUsher {
        let processes =
            Vec::from(["command", "projector", "query"].map(|role| self.spawn(&format!("usher {role}"))));
        for role in &processes {
            role.ready().await;
        }
        RunningUsher { processes, log_location: "kafka".to_owned() }
    }

    /// Makes the next sale resume sales first, for a pause that no finished command has announced.
    pub(super) fn expect_sales_pause(&mut self) {
        self.must_resume = true;
    }

    /// Checks the QR codes, receipts and keys of all earlier sales, then runs the smoke test. Resumes sales first if a
    /// restore has asked for that.
    pub(super) async fn verify_earlier_sales_and_sell(&mut self, running: &RunningUsher) {
        if std::mem::take(&mut self.must_resume) {
            let url = running.command_process().url();
            until("sales to resume", async || resume_sales(&url, &self.operator_key).await == 200).await;
        }

        let option = |name, sale| format!("--{name}={}", self.path(&format!("sale-{sale}.json")).display());
        let options: Vec<_> = (0..self.sale_count)
            .map(|sale| option("verify", sale))
            .chain([option("save", self.sale_count)])
            .collect();
        let mut environment = self.environment();
        environment.push(("USHER_AUTH__OPERATOR_KEY".to_owned(), self.operator_key.clone()));
        let doors = running.api_client("");
        let target = SmokeTarget {
            query_url: &doors.query,
            command_url: &doors.commands[0],
            log_location: &running.log_location,
            environment: &environment,
        };
        self.smoke_test.assert_passes(target, &options.iter().map(String::as_str).collect::<Vec<_>>()).await;
        self.sale_count += 1;
    }
}
