//! Runs `usher serve` as a child process for a rehearsal, with an empty log in a temporary directory.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};

use secrecy::{ExposeSecret, SecretString};
use tempfile::TempDir;
use tokio::process::{Child, Command};
use usher_http::auth;

use super::address::Address;
use super::error::RehearsalError;
use super::identity::{ClaimIssuer, ISSUER};

/// How long the server may take to become ready.
const STARTUP_TIMEOUT: Duration = Duration::from_secs(60);
/// How long the server may take to shut down.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(60);

/// A running `usher serve` process with its address and API keys.
pub(super) struct LocalServer {
    dir: TempDir,
    child: Child,
    pub(super) address: Address,
    pub(super) operator_key: SecretString,
    pub(super) merchant_key: SecretString,
}

impl LocalServer {
    /// Starts the server on a free port of 127.0.0.1 with new keys, and waits until it is ready. All other
    /// settings are as configured.
    pub(super) async fn start(
        config: Option<&Path>,
        issuer: Option<&ClaimIssuer>,
    ) -> Result<Self, RehearsalError> {
        let dir = tempfile::Builder::new()
            .prefix("usher-rehearsal-")
            .tempdir()
            .map_err(with_context("a directory"))?;
        let server_log = File::create(dir.path().join("serve.log")).map_err(with_context("a log file"))?;
        let listening = std::net::TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr());
        let listen = listening.map_err(with_context("a port"))?.to_string();

        let key = || SecretString::from(auth::generate_secret());
        let operator = key();
        let merchant = key();

        let mut command = Command::new(std::env::current_exe().map_err(with_context("this program"))?);
        if let Some(config) = config {
            command.arg("--config").arg(config);
        }
        if let Some(issuer) = issuer {
            let jwks = dir.path().join("jwks.json");
            std::fs::write(&jwks, issuer.jwks().to_string()).map_err(with_context("a key file"))?;
            // A JSON string is also a valid TOML string.
            let jwks = serde_json::to_string(&jwks).map_err(with_context("a key file"))?;
            let issuers = format!(r#"[{{issuer = "{ISSUER}", audience = "{ISSUER}", jwks = {jwks}}}]"#);
            command.env("USHER_CLAIMS__ISSUERS", issuers);
        }

        command
            .arg("serve")
            .env("USHER_HTTP__LISTEN", &listen)
            .env("USHER_DATA__DIR", dir.path().join("data"))
            .env("USHER_AUTH__OPERATOR_KEY", operator.expose_secret())
            .env("USHER_AUTH__MERCHANT_KEY", merchant.expose_secret())
            // Trust the rehearsal as a proxy, so that it can give its visitors' addresses in
            // `X-Forwarded-For`.
            .env("USHER_LIMITS__TRUSTED_PROXIES", r#"["127.0.0.1"]"#)
            // Disable webhooks, so that no shop is notified of simulated bookings.
            .env("USHER_WEBHOOKS__RECEIVERS", "[]")
            .stdin(Stdio::null())
            .stdout(server_log.try_clone().map_err(with_context("a log file"))?)
            .stderr(server_log)
            .kill_on_drop(true);

        let child = command.spawn().map_err(with_context("usher serve"))?;
        let address = Address::parse(&format!("http://{listen}"))?;
        let mut server = Self { dir, child, address, operator_key: operator, merchant_key: merchant };
        server.wait_until_ready().await?;
        Ok(server)
    }

    async fn wait_until_ready(&mut self) -> Result<(), RehearsalError> {
        let begun = Instant::now();
        loop {
            if let Ok(Some(status)) = self.child.try_wait() {
                return Err(RehearsalError::LocalServerExited { status, output: self.log_tail() });
            }
            let request = super::request_factory::basic_request(
                super::request::RequestKind::Status,
                hyper::Method::GET,
                "/health/ready".to_owned(),
            );
            if let Ok(super::request::RequestOutcome::Response { status: 200, .. }) =
                super::connections::send_once(&self.address, request).await
            {
                return Ok(());
            }
            if begun.elapsed() > STARTUP_TIMEOUT {
                return Err(RehearsalError::LocalServerNotReady { output: self.log_tail() });
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    /// Returns the last five lines of the server's output.
    fn log_tail(&self) -> String {
        let server_log = std::fs::read_to_string(self.dir.path().join("serve.log")).unwrap_or_default();
        let lines: Vec<&str> = server_log.lines().collect();
        lines[lines.len().saturating_sub(5)..].join("; ")
    }

    /// Returns the server's process id, for measuring its memory and CPU time.
    pub(super) fn process_id(&self) -> Option<u32> {
        self.child.id()
    }

    /// Returns the path of the server's event log.
    pub(super) fn log_path(&self) -> PathBuf {
        self.dir.path().join("data").join("log.usher")
    }

    /// Sends SIGTERM and waits for the server to exit. Acknowledged commands are in its log even if this
    /// fails.
    pub(super) async fn stop(&mut self) -> Result<(), RehearsalError> {
        let pid =
            self.child.id().and_then(|pid| i32::try_from(pid).ok()).and_then(rustix::process::Pid::from_raw);
        let Some(pid) = pid else { return Err(RehearsalError::LocalServerGone { output: self.log_tail() }) };
        rustix::process::kill_process(pid, rustix::process::Signal::TERM)
            .map_err(with_context("usher serve"))?;
        match tokio::time::timeout(SHUTDOWN_TIMEOUT, self.child.wait()).await {
            Ok(Ok(status)) if status.success() => Ok(()),
            Ok(Ok(status)) => Err(RehearsalError::LocalServerExited { status, output: self.log_tail() }),
            Ok(Err(error)) => Err(with_context("usher serve")(error)),
            Err(_) => Err(RehearsalError::LocalServerStopTimeout),
        }
    }
}

fn with_context<E: std::error::Error + Send + Sync + 'static>(
    what: &'static str,
) -> impl Fn(E) -> RehearsalError {
    move |error| RehearsalError::LocalServer(what, Box::new(error))
}

/// Returns a process's current and peak resident memory in MiB, if `/proc` provides them.
pub(super) fn memory_mib(process: u32) -> Option<(f64, f64)> {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let kib = |name: &str| -> Option<f64> {
        status
            .lines()
            .find_map(|line| line.strip_prefix(name))?
            .trim()
            .trim_end_matches(" kB")
            .trim()
            .parse()
            .ok()
    };
    Some((kib("VmRSS:")? / 1_024.0, kib("VmHWM:")? / 1_024.0))
}

/// Returns the CPU seconds that a process has used, if `/proc` provides them.
pub(super) fn cpu_seconds(process: u32) -> Option<f64> {
    let stat = std::fs::read_to_string(format!("/proc/{process}/stat")).ok()?;
    let fields: Vec<&str> = stat.rsplit_once(')')?.1.split_whitespace().collect();
    let ticks: f64 = fields.get(11)?.parse::<f64>().ok()? + fields.get(12)?.parse::<f64>().ok()?;
    let per_second = rustix::param::clock_ticks_per_second();
    #[allow(clippy::cast_precision_loss, reason = "the tick rate is small, usually 100")]
    Some(ticks / per_second as f64)
}
