//! The command-line interface.

mod exit;
mod launcher;
mod service_settings;

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use clap::{Args, CommandFactory, FromArgMatches, Parser, Subcommand, ValueEnum};
use usher_audit_cli::verify_draw::VerifyDraw;
use usher_audit_cli::{AuditCommand, events, exit_code};
use usher_backup::log_copy::{self, LogCommand};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_import::PlanCommand;
use usher_projector::ANALYST;
use usher_runtime::shutdown::Shutdown;
use usher_text::terminal::print;
use usher_text::user_text::escape_line;

use self::exit::ExitCodes;
use self::launcher::{Launcher, Purpose, Settings};
use self::service_settings::ServicePaths;
use crate::roles;
use crate::roles::settings_check::{self, CheckOptions, SettingsAction};
use crate::roles::signing_keys::SigningKeysAction;
use crate::sample::printed_opening;
use crate::schedule::ScheduleCommand;

/// Waiting room and seat reservation for ticket onsales: a fair queue, no double bookings, and results that anyone
/// can verify.
#[derive(Debug, Parser)]
#[command(version, about, max_term_width = 100)]
struct Cli {
    /// Settings file. `usher settings` prints the commented defaults. Without it, commands other than the servers and
    /// `rehearse` read /etc/usher/usher.toml, if it exists.
    #[arg(long, global = true, value_name = "FILE")]
    config: Option<PathBuf>,
    #[command(subcommand)]
    role: Role,
}

#[derive(Debug, Subcommand)]
enum Role {
    /// Run all roles in one process, with an embedded log and in-memory views.
    Serve(roles::serve::ServeOptions),
    /// Run the command role: process commands and append events to Kafka.
    Command {
        /// Add a sample opening that opens in 30 seconds, once this instance owns all partitions.
        #[arg(long)]
        sample: bool,
    },
    /// Run the projector role: update the views in Redis and Postgres from the log.
    Projector(ProjectorArgs),
    /// Run the query role: serve queries from Redis and Postgres.
    Query,
    /// Create the Kafka topics and apply database migrations.
    Migrate {
        /// Also correct the log topic's settings that differ from what the log requires. Its other settings are
        /// preserved.
        #[arg(long)]
        repair: bool,
        /// Also create a database role that can only read the analytics views.
        #[arg(long, value_name = "ROLE", num_args = 0..=1, default_missing_value = ANALYST)]
        analyst: Option<String>,
    },
    /// Build the snapshots that `command` instances download from Postgres when they start.
    ///
    /// Run it with the settings of `command`, after `migrate` and before an upgrade. It only reads the log, is safe
    /// while usher is running, and skips partitions that have a recent snapshot of this version.
    Snapshot,
    /// Simulate a whole opening with many visitors, and audit its log.
    ///
    /// API keys come from the settings, e.g. USHER_AUTH__OPERATOR_KEY.
    Rehearse(Box<usher_rehearsal::Options>),
    /// Verify openings and explain their outcomes, using only the log.
    ///
    /// Read-only: needs no write access, and is safe to run while usher is running.
    Audit {
        #[command(subcommand)]
        act: Box<AuditCommand>,
    },
    /// Print the public events as JSON lines, in the CloudEvents format (see docs/integrate/events.md).
    ///
    /// Read-only, and safe to run while usher is running.
    Events(events::Options),
    /// Export openings as tables for spreadsheets and analysis (see docs/audit/exports.md).
    Export(Box<usher_export::Options>),
    /// Generate a key, and print it with the settings to configure.
    Key {
        /// Key type.
        kind: KeyKind,
        /// Print only the key, for scripts.
        #[arg(long)]
        plain: bool,
    },
    /// Verify a draw using only its published data.
    VerifyDraw(VerifyDraw),
    /// Validate and preview seating plans.
    Plan(Box<PlanCommand>),
    /// Import showings from a spreadsheet, and change standard prices.
    Schedule {
        #[command(subcommand)]
        act: Box<ScheduleCommand>,
    },
    /// Copy logs, for backups and for migration to other servers.
    Log {
        #[command(subcommand)]
        act: LogCommand,
    },
    /// List or destroy the per-opening pseudonymisation keys for entry claims.
    Subjects {
        #[command(subcommand)]
        act: SubjectsAction,
    },
    /// List or remove the former signing keys that still verify QR codes, receipts and passes.
    SigningKeys {
        #[command(subcommand)]
        act: SigningKeysAction,
    },
    /// Print the commented default settings, or validate yours.
    Settings {
        #[command(subcommand)]
        act: Option<SettingsAction>,
    },
    /// Print a sample opening, ready to schedule, that opens in 30 seconds.
    Sample,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum KeyKind {
    /// Manages openings, and has all permissions of the other staff roles.
    Operator,
    /// Looks up, books and moves bookings, releases seats and marks refunds as paid.
    BoxOffice,
    /// Reads door lists, and checks guests in.
    Door,
    /// Has read-only access to what operators see.
    Reader,
    /// A shop: confirms and cancels bookings.
    Merchant,
    /// A kiosk or a server that sells without a queue ticket.
    Channel,
    /// Signing key for passes.
    Pass,
    /// Signing key for receipts and checkpoints.
    Receipt,
    /// Signing secret for webhooks.
    Webhook,
}

/// Manage subject keys. They are stored in Postgres if `postgres.url` is set, otherwise in the data directory.
#[derive(Debug, Clone, Subcommand)]
pub(crate) enum SubjectsAction {
    /// List the openings that have a key.
    List,
    /// Permanently destroy a closed opening's key, so that its queue tickets can no longer be linked to people.
    Destroy {
        /// Opening id.
        #[arg(long)]
        opening: OpeningId,
        /// Destroy the key without checking that the opening has closed. Nobody can join it with a claim afterwards.
        #[arg(long)]
        force: bool,
    },
}

#[derive(Debug, Args)]
pub(crate) struct ProjectorArgs {
    #[command(subcommand)]
    pub(crate) act: Option<ProjectorAction>,
}

/// A view in Redis or Postgres, by the name of its projection.
#[derive(Debug, Clone, Copy, ValueEnum)]
#[value(rename_all = "snake_case")]
pub(crate) enum View {
    Queue,
    Booking,
    History,
    Analytics,
    SeatEvents,
    Outcomes,
    Till,
    Directory,
    Demand,
}

/// Inspect, recover and rebuild projections.
#[derive(Debug, Clone, Subcommand)]
pub(crate) enum ProjectorAction {
    /// Show each projection's position, and which have stopped and why.
    Inspect,
    /// List the bookings and refunds that Kafka has lost, as JSON lines.
    LostRecords {
        /// Also accept the loss: rebuild the views without these bookings, and pause sales until an operator
        /// resumes them.
        #[arg(long)]
        accept: bool,
    },
    /// Rebuild one view from the log, while the others keep serving.
    ///
    /// Prints what will be unavailable, clears the view, and shows progress while the running projectors replay the
    /// log. No webhook is sent again.
    Rebuild {
        /// Projection name.
        #[arg(long)]
        projection: View,
        /// Rebuild `queue` or `booking` even though that interrupts a sale.
        #[arg(long)]
        yes: bool,
        /// Continue and follow a rebuild that is in progress, but never start one.
        #[arg(long)]
        follow: bool,
    },
    /// Retry the event that stopped a projection.
    Resume {
        /// Projection name.
        #[arg(long)]
        projection: String,
        /// Partition number.
        #[arg(long)]
        partition: u32,
        /// Name of the operator taking this action.
        #[arg(long)]
        by: String,
    },
    /// Skip the event that stopped a projection, and continue after it.
    Skip {
        /// Projection name.
        #[arg(long)]
        projection: String,
        /// Partition number.
        #[arg(long)]
        partition: u32,
        /// Offset of the event to skip.
        #[arg(long)]
        offset: u64,
        /// Name of the operator taking this action.
        #[arg(long)]
        by: String,
        /// Reason for skipping the event.
        #[arg(long)]
        reason: String,
    },
}

/// Parses the arguments, and runs the subcommand until it finishes or is told to stop.
pub(crate) fn run() -> ExitCode {
    let parsed = exit::document_exit_codes(Cli::command(), &[])
        .try_get_matches()
        .and_then(|arguments| Ok((Cli::from_arg_matches(&arguments)?, ExitCodes::of_invocation(&arguments))));
    match parsed {
        Ok((cli, codes)) => codes.finish(cli.run(codes)),
        Err(error) => exit::report_usage(&error),
    }
}

impl Cli {
    fn run(self, codes: ExitCodes) -> ExitCode {
        let file = self.config.as_deref();
        let server = Launcher::new(Purpose::Server, file, codes);
        let tool = Launcher::new(Purpose::Tool, file, codes);

        match self.role {
            Role::Serve(options) => server.with_pinned_workers().run_role(async |settings, shutdown| {
                roles::serve::run(settings.config, options, shutdown).await
            }),
            #[cfg(feature = "servers")]
            Role::Command { sample } => server.run_role(async |settings, shutdown| {
                roles::command::run(settings.config, sample, shutdown).await
            }),
            #[cfg(feature = "servers")]
            Role::Projector(ProjectorArgs { act: None }) => server
                .run_role(async |settings, shutdown| roles::projector::run(settings.config, shutdown).await),
            #[cfg(feature = "servers")]
            Role::Projector(ProjectorArgs { act: Some(act) }) => tool.run_role(async |settings, shutdown| {
                roles::projector::run_action(settings.config, act, shutdown.leaving).await
            }),
            #[cfg(feature = "servers")]
            Role::Query => {
                server.run_role(async |settings, shutdown| roles::query::run(settings.config, shutdown).await)
            }
            #[cfg(feature = "servers")]
            Role::Migrate { repair, analyst } => tool.run_role(async |settings, shutdown| {
                roles::migrate::run(settings.config, repair, analyst, &shutdown.leaving).await
            }),
            #[cfg(feature = "servers")]
            Role::Snapshot => tool.run_role(async |settings, shutdown| {
                roles::snapshots::build(settings.config, shutdown.leaving).await
            }),
            #[cfg(not(feature = "servers"))]
            Role::Command { .. }
            | Role::Projector(_)
            | Role::Query
            | Role::Migrate { .. }
            | Role::Snapshot => server.run_role(async |_, _| Err(usher_runtime::RoleError::NoServers)),
            Role::Rehearse(options) => server.run(async |settings| rehearse(settings, *options, codes).await),
            Role::Audit { act } => {
                tool.run(async |settings| usher_audit_cli::run(settings.config, *act).await)
            }
            Role::Events(options) => {
                tool.run(async |settings| exit_code(events::run(&settings.config, options).await))
            }
            Role::Export(options) => {
                tool.run(async |settings| exit_code(usher_export::run(&settings.config, *options).await))
            }
            Role::Key { kind, plain } => roles::key::generate(kind, plain),
            Role::VerifyDraw(verify) => verify.run(),
            Role::Plan(plan) => plan.run(),
            Role::Schedule { act } => tool.run(async |settings| act.run(settings.config).await),
            Role::Log { act } => tool.run_role(async |settings, shutdown| {
                log_copy::run_command(settings.config, act, shutdown.stop).await
            }),
            Role::Subjects { act } => {
                tool.run_role(async |settings, _| roles::subjects::run_action(settings.config, act).await)
            }
            Role::SigningKeys { act } => {
                tool.run_role(async |settings, _| roles::signing_keys::run_action(settings.config, act).await)
            }
            Role::Settings { act: None } => print(usher_config::DEFAULTS),
            Role::Settings { act: Some(SettingsAction::Check(options)) } => {
                Launcher::new(Purpose::SettingsCheck, options.file.as_deref().or(file), codes)
                    .run(async |settings| check_settings(&settings, &options, codes).await)
            }
            Role::Sample => print(&format!("{}\n", printed_opening(Timestamp::now()))),
        }
    }
}

async fn rehearse(settings: Settings, options: usher_rehearsal::Options, codes: ExitCodes) -> ExitCode {
    match Shutdown::on_signal(Duration::ZERO) {
        Ok(shutdown) => {
            usher_rehearsal::run(settings.config, settings.file.as_deref(), options, shutdown.stop).await
        }
        Err(error) => codes.fail(format!("signals: {error}")),
    }
}

async fn check_settings(settings: &Settings, options: &CheckOptions, codes: ExitCodes) -> ExitCode {
    let file = settings.file.as_deref();
    let checked = settings_check::check(&settings.config, options.role)
        .await
        .and_then(|()| ServicePaths::packaged().check_named_files(file, &settings.config));
    match (checked, file) {
        (Ok(()), Some(file)) => {
            print(&format!("the settings in {} are valid\n", escape_line(file.display())))
        }
        (Ok(()), None) => print("no settings file was given; the environment's settings are valid\n"),
        (Err(error), _) => codes.fail(error),
    }
}
