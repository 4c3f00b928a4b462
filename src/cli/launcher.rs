//! Starts a subcommand that needs the settings, logging and an async runtime.

use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use tokio::runtime::Runtime;
use usher_config::Config;
use usher_runtime::RoleError;
use usher_runtime::log_queue::{finish_logging, start_log_queue};
use usher_runtime::shutdown::Shutdown;

use super::exit::{ExitCodes, log_failure};
use super::service_settings::ServicePaths;
use crate::{logging, runtime};

/// The Kafka client's threads may hang while a broker is unavailable.
const RUNTIME_SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(5);

/// What the settings are loaded for. Without `--config`, this decides whether the installed service's file is read.
#[derive(Debug, Clone, Copy)]
pub(super) enum Purpose {
    /// Never reads it: a server that is started by hand, such as a demo, must not write to the service's log.
    Server,
    /// Reads it if this user may.
    Tool,
    /// Reads it if it exists: the check must not pass because it cannot read the file.
    SettingsCheck,
}

pub(super) struct Settings {
    pub(super) file: Option<PathBuf>,
    pub(super) config: Config,
}

pub(super) struct Launcher<'a> {
    purpose: Purpose,
    file: Option<&'a Path>,
    codes: ExitCodes,
    build_runtime: fn() -> io::Result<Runtime>,
}

impl<'a> Launcher<'a> {
    pub(super) fn new(purpose: Purpose, file: Option<&'a Path>, codes: ExitCodes) -> Self {
        Self { purpose, file, codes, build_runtime: runtime::unpinned_runtime }
    }

    pub(super) fn with_pinned_workers(self) -> Self {
        Self { build_runtime: runtime::pinned_runtime, ..self }
    }

    /// Runs a subcommand that reports its own errors.
    pub(super) fn run(&self, subcommand: impl AsyncFnOnce(Settings) -> ExitCode) -> ExitCode {
        self.run_fallible(None, async |settings| Ok(subcommand(settings).await))
    }

    /// Runs a subcommand that shuts down gracefully on a signal, and logs its error.
    pub(super) fn run_role(
        &self,
        role: impl AsyncFnOnce(Settings, Shutdown) -> Result<(), RoleError>,
    ) -> ExitCode {
        let exit_message =
            matches!(self.purpose, Purpose::Server).then_some("exiting after SIGINT or SIGTERM");

        self.run_fallible(exit_message, async |settings| {
            let shutdown = Shutdown::on_signal(Duration::from_secs(settings.config.http.shutdown_delay_s))?;
            role(settings, shutdown).await.map(|()| ExitCode::SUCCESS)
        })
    }

    /// Logs `exit_message` if the subcommand ends without an error.
    fn run_fallible(
        &self,
        exit_message: Option<&'static str>,
        subcommand: impl AsyncFnOnce(Settings) -> Result<ExitCode, RoleError>,
    ) -> ExitCode {
        let codes = self.codes;
        let (settings, runtime) = match self.prepare() {
            Ok(prepared) => prepared,
            Err(error) => return codes.fail(error),
        };
        let format = settings.config.trace.format;

        let outcome = catch_unwind(AssertUnwindSafe(|| runtime.block_on(subcommand(settings))));
        usher_telemetry::stop();
        runtime.shutdown_timeout(RUNTIME_SHUTDOWN_TIMEOUT);

        let cause = if let Ok(Err(error)) = &outcome { Some(error.to_string()) } else { None };
        let exit_message = exit_message.filter(|_| matches!(outcome, Ok(Ok(_))));
        finish_logging(move || {
            if let Some(cause) = cause {
                log_failure(format, &cause);
            } else if let Some(message) = exit_message {
                tracing::info!(target: "usher::cli", "{message}");
            }
        });
        outcome.unwrap_or_else(|panic| resume_unwind(panic)).unwrap_or(codes.failure())
    }

    fn prepare(&self) -> Result<(Settings, Runtime), RoleError> {
        let settings = self.load_settings()?;

        logging::start(&settings.config.trace)
            .map_err(|error| RoleError::Setting(format!("trace.filter: {error}")))?;
        if matches!(self.purpose, Purpose::Server) {
            start_log_queue()?;
        }

        let runtime = (self.build_runtime)()
            .map_err(|error| RoleError::Other(format!("cannot start the runtime: {error}")))?;
        Ok((settings, runtime))
    }

    fn load_settings(&self) -> Result<Settings, RoleError> {
        let given = self.file.map(Path::to_owned);
        let service = ServicePaths::packaged();
        let file = match self.purpose {
            Purpose::Server => return Ok(Settings { file: given, config: Config::load(self.file)? }),
            Purpose::Tool => given.or_else(|| service.readable_settings()),
            Purpose::SettingsCheck => given.or_else(|| service.existing_settings()),
        };
        let config = service.load(file.as_deref())?;
        Ok(Settings { file, config })
    }
}
