//! The real binary as processes.

use std::fs::File;
use std::process::{Child, Command, Stdio};
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::support::own_redis::free_port;

pub(crate) const OPERATOR_KEY: &str = "operator-key-operator-key-operator-key";
/// How long a process may take to be ready: a loaded machine is slow, not broken.
const PATIENCE: Duration = Duration::from_secs(120);

/// The binary under test: `USHER_STACK_BINARY` if set, otherwise the one that cargo built. Its
/// file name must be `usher`, because documented procedures find it through `PATH`.
pub(crate) fn binary() -> &'static str {
    static BINARY: LazyLock<String> = LazyLock::new(|| match std::env::var("USHER_STACK_BINARY") {
        Ok(path) if !path.is_empty() => std::path::absolute(path).unwrap().display().to_string(),
        _ => env!("CARGO_BIN_EXE_usher").to_owned(),
    });
    &BINARY
}

/// Runs a subcommand of the binary under test, which must exit with 0.
pub(crate) async fn succeeds(arguments: &[&str], environment: &[(String, String)]) {
    let mut process = Process::start(arguments, environment);
    assert_eq!(process.ended().await, Some(0), "{}", process.log());
}

/// Polls until the condition holds.
pub(crate) async fn until(what: &str, mut holds: impl AsyncFnMut() -> bool) {
    let deadline = Instant::now() + PATIENCE;
    while !holds().await {
        assert!(Instant::now() < deadline, "timed out waiting for {what}");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// One role, running.
pub(crate) struct Process {
    /// The program with its arguments.
    words: Vec<String>,
    environment: Vec<(String, String)>,
    port: u16,
    child: Child,
    log: tempfile::NamedTempFile,
}

impl Process {
    /// Starts a role on a port of its own.
    pub(crate) fn start(role: &[&str], environment: &[(String, String)]) -> Self {
        Self::start_by(&[], role, environment)
    }

    /// A role of another binary.
    pub(crate) fn start_other(binary: &str, role: &[&str], environment: &[(String, String)]) -> Self {
        let words = [binary].iter().chain(role).map(|&word| word.to_owned()).collect();
        Self::run(words, environment)
    }

    /// The same by a program that becomes it.
    pub(crate) fn start_by(program: &[&str], role: &[&str], environment: &[(String, String)]) -> Self {
        let words = [program, &[binary()], role].concat();
        Self::run(words.into_iter().map(str::to_owned).collect(), environment)
    }

    fn run(words: Vec<String>, environment: &[(String, String)]) -> Self {
        let (port, log) = (free_port(), tempfile::NamedTempFile::new().unwrap());
        let child = spawn(&words, environment, port, log.reopen().unwrap());
        Self { words, environment: environment.to_vec(), port, child, log }
    }

    pub(crate) fn id(&self) -> u32 {
        self.child.id()
    }

    pub(crate) fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    /// Waits until it says that it is ready.
    pub(crate) async fn ready(&self) {
        let begun = Instant::now();
        while self.readiness().await.is_none_or(|ready| ready["ready"] != true) {
            assert!(begun.elapsed() < PATIENCE, "not ready: {}", self.log());
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    /// What it says of its readiness, if it answers.
    pub(crate) async fn readiness(&self) -> Option<Value> {
        let answer = reqwest::get(format!("{}/health/ready", self.url())).await.ok()?;
        let status = answer.status();
        let said: Value = answer.json().await.ok()?;
        assert_eq!(status.is_success(), said["ready"] == true, "{status} {said}");
        Some(said)
    }

    /// What it has logged.
    pub(crate) fn log(&self) -> String {
        std::fs::read_to_string(self.log.path()).unwrap_or_default()
    }

    pub(crate) fn signal(&self, signal: &str) {
        let sent = Command::new("kill").args([&format!("-{signal}"), &self.child.id().to_string()]).status();
        assert!(sent.unwrap().success(), "the process is there");
    }

    /// `kill -9`, and start again on the same port.
    pub(crate) fn kill_and_restart(&mut self) {
        self.kill();
        self.start_again();
    }

    /// The same in good order.
    pub(crate) async fn stop_and_restart(&mut self) {
        self.stop().await;
        self.start_again();
    }

    /// Ends it in good order, and starts another binary in its place.
    pub(crate) async fn replace_by(&mut self, binary: &str) {
        self.stop().await;
        binary.clone_into(&mut self.words[0]);
        self.start_again();
    }

    /// Starts it on the same port after it has ended.
    pub(crate) fn start_again(&mut self) {
        self.child = spawn(&self.words, &self.environment, self.port, self.log.reopen().unwrap());
    }

    /// `kill -9`.
    pub(crate) fn kill(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }

    /// Whether it has not ended yet.
    pub(crate) fn runs(&mut self) -> bool {
        self.child.try_wait().unwrap().is_none()
    }

    /// Asks it to end, and waits until it has.
    pub(crate) async fn stop(&mut self) {
        self.signal("TERM");
        assert_eq!(self.ended().await, Some(0), "{}", self.log());
    }

    /// Waits until it has ended; its exit code.
    pub(crate) async fn ended(&mut self) -> Option<i32> {
        self.ended_within(PATIENCE).await
    }

    /// The same with another patience.
    pub(crate) async fn ended_within(&mut self, patience: Duration) -> Option<i32> {
        let begun = Instant::now();
        loop {
            if let Some(status) = self.child.try_wait().unwrap() {
                return status.code();
            }
            assert!(begun.elapsed() < patience, "does not end: {}", self.log());
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }
}

fn spawn(words: &[String], environment: &[(String, String)], port: u16, log: File) -> Child {
    let mut command = Command::new(&words[0]);
    for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("USHER_")) {
        command.env_remove(name);
    }
    // Appending, so that a restart keeps what was logged before.
    let log = File::options()
        .append(true)
        .open(format!("/proc/self/fd/{}", std::os::fd::AsRawFd::as_raw_fd(&log)))
        .unwrap();
    command
        .args(&words[1..])
        .envs(environment.iter().map(|(name, value)| (name, value)))
        .env("USHER_HTTP__LISTEN", format!("127.0.0.1:{port}"))
        .stdin(Stdio::null())
        .stdout(log.try_clone().unwrap())
        .stderr(log)
        .spawn()
        .expect("the binary starts")
}

impl Drop for Process {
    fn drop(&mut self) {
        let ended = self.child.try_wait().ok().flatten();
        drop(self.child.kill());
        drop(self.child.wait());
        if std::thread::panicking() {
            let load = std::fs::read_to_string("/proc/loadavg").unwrap_or_default();
            println!("--- the log of {:?} on port {} (load {}):", self.words, self.port, load.trim());
            println!("{}", self.log());
            if let Some(status) = ended {
                println!("--- it had already ended with {status}");
            }
        }
    }
}
