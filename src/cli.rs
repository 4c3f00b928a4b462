//! The command line.

use std::io::{ErrorKind, Write};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use clap::{Args, Parser, Subcommand, ValueEnum};
use usher_events::time::Timestamp;
use usher_projector::analytics::ANALYST;

use crate::audit::{self, AuditAct};
use crate::config::Config;
use crate::keys::{self, SigningKeysAct};
use crate::log_copy::{self, LogAct};
use crate::plan::PlanCommand;
use crate::roles::capabilities::{self, Service};
use crate::sample::sample_opening;
use crate::shutdown::Shutdown;
use crate::verify_draw::VerifyDraw;
use crate::{cores, export, logging, rehearse, roles};

/// Takes a crowd from "tickets open at 20:00" to "you have seats G7 and G8":
/// fairly, without selling a seat twice, and so that anyone can check it.
#[derive(Debug, Parser)]
#[command(version, about)]
pub(crate) struct Cli {
    /// A settings file; `usher settings` prints the commented defaults.
    #[arg(long, global = true, value_name = "FILE")]
    config: Option<PathBuf>,
    #[command(subcommand)]
    role: Role,
}

#[derive(Debug, Subcommand)]
enum Role {
    /// Everything in one process: embedded log, views in memory.
    Serve {
        /// Add a sample opening that opens in half a minute.
        #[arg(long)]
        sample: bool,
    },
    /// Decides commands, over Kafka.
    Command {
        /// Add a sample opening that opens in half a minute, as soon as this
        /// instance decides everything.
        #[arg(long)]
        sample: bool,
    },
    /// Keeps the views in Redis and Postgres up to date with the log.
    Projector(Projector),
    /// Answers queries from Redis and Postgres.
    Query,
    /// Makes the topics and brings the database's tables up to date.
    Migrate {
        /// Also sets what is wrong with the settings of the log's topic to what
        /// the log needs. Everything else that was set for it stays.
        #[arg(long)]
        repair: bool,
        /// Also makes a role that reads the analysts' views and nothing else.
        #[arg(long, value_name = "ROLE", num_args = 0..=1, default_missing_value = ANALYST)]
        analyst: Option<String>,
    },
    /// Plays a whole opening with many visitors, and judges it from the log.
    ///
    /// Ends with 0 when every rule held, 1 when one was broken, 2 when it
    /// could not be played, and 3 when the log could not be read. Keys come
    /// from the settings, e.g. USHER_AUTH__OPERATOR_KEY.
    Rehearse(Box<rehearse::Options>),
    /// Checks openings from their log alone, and says why things went as they did.
    ///
    /// Needs no right to write, and changes nothing; usher may go on meanwhile.
    Audit {
        #[command(subcommand)]
        act: Box<AuditAct>,
    },
    /// Writes an opening as tables, for spreadsheets and analysts: docs/analytics.md.
    Export(Box<export::Options>),
    /// Makes a key: prints it, and what to configure.
    Key {
        /// What the key is for.
        kind: KeyKind,
    },
    /// Checks a draw from what was published of it, and from nothing else.
    VerifyDraw(VerifyDraw),
    /// Looks at seating plans.
    Plan(PlanCommand),
    /// Copies logs: backups, and moves to other servers.
    Log {
        #[command(subcommand)]
        act: LogAct,
    },
    /// Looks after the keys that tell visitors with claims apart.
    Subjects {
        #[command(subcommand)]
        act: SubjectsAct,
    },
    /// List or remove the former signing keys that still verify QR codes, receipts and passes.
    SigningKeys {
        #[command(subcommand)]
        act: SigningKeysAct,
    },
    /// Prints the commented default settings.
    Settings,
    /// Prints a sample opening that opens in half a minute, to be scheduled.
    Sample,
}

impl Role {
    fn service(&self) -> Option<Service> {
        match self {
            Self::Serve { .. } => Some(Service::Serve),
            Self::Command { .. } => Some(Service::Command),
            Self::Projector(Projector { act: None }) => Some(Service::Projector),
            Self::Query => Some(Service::Query),
            _ => None,
        }
    }
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum KeyKind {
    /// Manages openings, and may all that other staff may.
    Operator,
    /// Finds, books, moves, releases and pays back.
    BoxOffice,
    /// Reads door lists, and checks guests in.
    Door,
    /// Sees what operators see, and changes nothing.
    Reader,
    /// A shop: confirms and cancels bookings.
    Merchant,
    /// A key that passes are signed with.
    Pass,
    /// A key that receipts and checkpoints are signed with.
    Receipt,
    /// A secret that webhooks are signed with.
    Webhook,
}

/// What an operator does about subject keys. Where `postgres.url` is set they
/// are there, else in the data directory.
#[derive(Debug, Clone, Subcommand)]
pub(crate) enum SubjectsAct {
    /// Shows the openings that have a key.
    List,
    /// Destroys an opening's key for good: nobody joins it with a claim any
    /// more, and nobody can tell whose ticket was whose.
    Destroy {
        /// Which opening.
        #[arg(long)]
        opening: String,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Projector {
    #[command(subcommand)]
    pub(crate) act: Option<ProjectorAct>,
}

/// What an operator does about a projection that stopped.
#[derive(Debug, Clone, Subcommand)]
pub(crate) enum ProjectorAct {
    /// Shows how far each projection is, and which have stopped, and why.
    Inspect,
    /// Has a stopped projection try its event again.
    Resume {
        /// Which projection.
        #[arg(long)]
        projection: String,
        /// Of which partition.
        #[arg(long)]
        partition: u32,
        /// Who says so.
        #[arg(long)]
        by: String,
    },
    /// Has a stopped projection go on after the event that stopped it.
    Skip {
        /// Which projection.
        #[arg(long)]
        projection: String,
        /// Of which partition.
        #[arg(long)]
        partition: u32,
        /// The offset of the event that is skipped.
        #[arg(long)]
        offset: u64,
        /// Who says so.
        #[arg(long)]
        by: String,
        /// Why.
        #[arg(long)]
        reason: String,
    },
}

impl Cli {
    /// Runs the role until it ends or is told to stop.
    pub(crate) fn run(self) -> ExitCode {
        match &self.role {
            Role::Settings => return say(include_str!("../usher.default.toml")),
            Role::Key { kind } => return roles::key::mint(*kind),
            Role::Sample => return say(&format!("{}\n", sample_opening(Timestamp::now()))),
            Role::VerifyDraw(verify) => return verify.run(),
            Role::Plan(plan) => return plan.run(),
            _ => {}
        }
        let config = match Config::load(self.config.as_deref()) {
            Ok(config) => config,
            Err(error) => return fail(&format!("settings: {error}")),
        };
        if let Err(error) = logging::start(&config.trace) {
            return fail(&format!("settings: trace.filter: {error}"));
        }
        let runtime = match self.role {
            Role::Serve { .. } => cores::runtime_kept_apart(),
            _ => cores::runtime(),
        };
        let runtime = match runtime {
            Ok(runtime) => runtime,
            Err(error) => return fail(&format!("no runtime: {error}")),
        };
        let file = self.config;
        if let Role::Rehearse(options) = self.role {
            return runtime.block_on(async {
                match Shutdown::on_signal(Duration::ZERO) {
                    Ok(shutdown) => rehearse::run(config, file.as_deref(), *options, shutdown.stop).await,
                    Err(error) => fail(&format!("signals: {error}")),
                }
            });
        }
        if let Role::Audit { act } = self.role {
            return runtime.block_on(audit::run(config, *act));
        }
        if let Role::Export(options) = self.role {
            return runtime.block_on(async { audit::exit(export::run(&config, *options).await) });
        }
        let result = runtime.block_on(run_role(self.role, config));
        usher_trace::stop();
        // Threads of the Kafka client may outlive a broker that is away.
        runtime.shutdown_timeout(Duration::from_secs(5));
        match result {
            Ok(()) => ExitCode::SUCCESS,
            Err(error) => {
                tracing::error!(%error, "stopped");
                ExitCode::FAILURE
            }
        }
    }
}

async fn run_role(role: Role, config: Config) -> Result<(), roles::RoleError> {
    let shutdown = Shutdown::on_signal(Duration::from_secs(config.http.shutdown_delay_s))?;
    if let Some(service) = role.service() {
        capabilities::log_disabled(service, &config);
    }
    match role {
        Role::Serve { sample } => roles::serve::run(config, sample, shutdown).await,
        Role::Command { sample } => roles::command::run(config, sample, shutdown).await,
        Role::Projector(Projector { act: None }) => roles::projector::run(config, shutdown).await,
        Role::Projector(Projector { act: Some(act) }) => roles::projector::act(config, act).await,
        Role::Query => roles::query::run(config, shutdown).await,
        Role::Log { act } => log_copy::act(config, act, shutdown.stop).await,
        Role::Subjects { act } => roles::subjects::act(config, act).await,
        Role::SigningKeys { act } => keys::signing_keys(config, act).await,
        Role::Migrate { repair, analyst } => roles::migrate::run(config, repair, analyst).await,
        Role::Rehearse(_)
        | Role::Audit { .. }
        | Role::Export(_)
        | Role::Key { .. }
        | Role::VerifyDraw(_)
        | Role::Plan(_)
        | Role::Settings
        | Role::Sample => Ok(()),
    }
}

/// Prints what was asked for to standard output. Whoever has read enough of it
/// closes the pipe, as `head` does: then there is nobody to print for.
pub(crate) fn say(text: &str) -> ExitCode {
    let mut out = std::io::stdout().lock();
    match out.write_all(text.as_bytes()).and_then(|()| out.flush()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(fault) if fault.kind() == ErrorKind::BrokenPipe => ExitCode::SUCCESS,
        Err(fault) => fail(&format!("standard output: {fault}")),
    }
}

/// Says on standard error what went wrong before there was a log.
#[allow(clippy::print_stderr, reason = "there is no log yet")]
pub(crate) fn fail(text: &str) -> ExitCode {
    eprintln!("usher: {text}");
    ExitCode::FAILURE
}
