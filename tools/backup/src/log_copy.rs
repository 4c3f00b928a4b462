//! `usher log copy`: backup, restore, and moving a log to other servers.

mod backup_file;
mod error;
mod file;
mod integrity;
mod newest;
mod partial;
mod plan;
mod restore;
mod resume;
mod side;
mod state;
mod summary;
mod verification;

use std::sync::Arc;
use std::time::Duration;

use clap::{Args, Subcommand};
use rustix::fs::Mode;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_config::Config;
use usher_events::event::KeyPurpose;
use usher_keys::KeyRegister;
use usher_log::copy::{Copier, Target};
use usher_log::embedded::{Bookmark, EmbeddedLog};
use usher_log::partition::partition_of;
use usher_runtime::{RoleError, other_error};

use self::backup_file::BackupFile;
pub use self::error::Error;
pub use self::integrity::Damage;
use self::newest::TimedSource;
use self::partial::PartialFile;
use self::plan::CopyPlan;
use self::side::CopyEndpoint;
use self::state::BackupState;
pub(crate) use self::state::StateStore;
use self::verification::Verification;
use crate::inventory::StateKind;
use crate::logs::{Location, LogStorage, RecordReader};
use crate::ownership;

const FOLLOW_INTERVAL: Duration = Duration::from_secs(1);
/// `--follow` saves its progress in a trailer record after this many records, which bounds how much it has to read
/// again after a crash.
const MAX_RECORDS_BETWEEN_TRAILERS: u64 = 100_000;

/// Log subcommands.
#[derive(Debug, Subcommand)]
pub enum LogCommand {
    /// Back up, restore or move a log with its keys and undelivered webhooks, and verify the
    /// copy. The source may be in use. Running it again copies what is new.
    ///
    /// PLACE is `serve`'s data directory; a file whose name ends in `.usher`;
    /// `kafka`, as configured; or `kafka:FILE`, with the settings in FILE.
    Copy(CopyOptions),
}

#[derive(Debug, Args)]
pub struct CopyOptions {
    /// The source. It is not changed.
    #[arg(long, value_name = "PLACE")]
    from: Location,
    /// The destination: empty, or an earlier copy of the same log. Nothing else may write there.
    #[arg(long, value_name = "PLACE")]
    to: Location,
    /// Write an incremental backup: only what this earlier copy lacks.
    #[arg(long, value_name = "PLACE", conflicts_with = "follow")]
    since: Option<Location>,
    /// Keep copying until stopped.
    #[arg(long)]
    follow: bool,
    /// Accept a truncated or damaged source: copy what precedes the damage, and report the rest.
    #[arg(long)]
    up_to_tear: bool,
    /// Restore only lost keys and a lost webhook outbox, to a deployment that still has its log.
    #[arg(long, conflicts_with_all = ["since", "follow"])]
    state_only: bool,
    /// Do not pause sales after a restore, or in a standby. Use it only if the copy will have every record, as in a
    /// planned move.
    #[arg(long)]
    no_pause: bool,
}

/// Runs a `usher log` subcommand.
pub async fn run_command(
    config: Config,
    command: LogCommand,
    stop: CancellationToken,
) -> Result<(), RoleError> {
    let LogCommand::Copy(options) = command;
    let copied = match copy(&config, &options, None, &stop).await {
        Err(Error::Damaged(damage)) => copy(&config, &options, Some(damage), &stop).await,
        copied => copied,
    };
    copied.map_err(other_error)
}

/// Copies, reports the result and follows the source if asked to. With `damage`, a new file replaces the destination.
async fn copy(
    config: &Config,
    options: &CopyOptions,
    damage: Option<Damage>,
    stop: &CancellationToken,
) -> Result<(), Error> {
    let started = stop.run_until_cancelled(CopySession::start(config, options, damage.is_some())).await;
    // Even a failed copy may have created files.
    let inherited = inherit_ownership(&options.to);
    let mut session = match (started.ok_or(Error::Interrupted)?, damage) {
        (Err(cause), Some(damage)) => return Err(Error::Unreplaced { damage, cause: cause.into() }),
        (Ok(session), Some(damage)) => {
            warn!(%damage, "replaced the damaged backup with a verified new file: check its disk");
            session
        }
        (started, None) => started?,
    };
    inherited?;

    summary::print_copy_position(&session.copier, &session.plan);
    summary::print_contents(&session.plan);
    summary::warn_of_missing_data(&session.plan);
    summary::warn_of_lost_draw_key(config, &session.plan);
    restore::print_next_steps(config, &session.plan, options);

    if options.follow && session.plan.unread.is_empty() {
        info!("the copy is up to date; following new records");
        let followed = session.follow(options, stop).await;
        followed.inspect_err(|error| session.undo_failed_write(error))?;
        summary::print_copy_position(&session.copier, &session.plan);
    }
    session.finish()
}

/// Gives the files in a data directory to its owner, because root restores for a service with another account.
fn inherit_ownership(destination: &Location) -> Result<(), RoleError> {
    match destination {
        Location::Directory(dir) => ownership::inherit_from_directory(dir).map_err(other_error),
        Location::File(_) | Location::Kafka(_) => Ok(()),
    }
}

/// Returns the key register that is stored with the log at `location`. An extract has only the public receipt
/// keys.
pub async fn stored_register(config: &Config, location: &Location) -> Result<KeyRegister, Error> {
    if let Some(extract) = LogStorage::from_location(config, location)?.extract()? {
        let mut register = KeyRegister::default();
        extract.header.receipt_keys().for_each(|key| register.publish(KeyPurpose::Receipts, key));
        return Ok(register);
    }
    let mut side = CopyEndpoint::new(config, location)?;
    let mut state = BackupState::default();
    if side.state_store().is_none() {
        side.scan_file(true, None)?;
    }
    side.read_state(&mut state, |kind| kind == StateKind::KeyRegister).await?;
    Ok(state.register)
}

struct CopySession {
    plan: CopyPlan,
    /// `None` unless the destination is a backup file.
    backup: Option<BackupFile>,
    copier: Copier,
    verification: Verification,
}

impl CopySession {
    /// Copies the source's current contents, and verifies the copy.
    async fn start(config: &Config, options: &CopyOptions, replaces: bool) -> Result<Self, Error> {
        if options.since.is_some() && !matches!(options.to, Location::File(_)) {
            return Err(Error::SinceNeedsFile);
        }
        if options.from == options.to {
            return Err(Error::SamePlace);
        }

        let mut plan = CopyPlan::new(config, options, replaces).await?;
        restore::check_can_pause(&plan, options)?;
        // Make new files readable only by their owner, because copies contain keys.
        rustix::process::umask(Mode::from_raw_mode(0o077));

        let partitions = plan.manifest.partitions;
        let mut partial = None;
        let target = match &mut plan.to.storage {
            LogStorage::Cluster(cluster) => {
                if plan.tally_before_copy.tips.is_empty() && !options.state_only {
                    cluster.note_restore().await?;
                }
                Target::Log(cluster.log()?)
            }
            LogStorage::File(path, _) if plan.is_new_file => {
                let created = if replaces { PartialFile::replacing(path) } else { PartialFile::create(path) };
                *path = partial.insert(created.map_err(Error::io(path))?).path();
                Target::File(Arc::new(EmbeddedLog::open_partial(path, partitions)?))
            }
            LogStorage::File(path, _) => {
                let log = match &plan.to.file.skipped {
                    Some(skipped) => EmbeddedLog::open_after(path, partitions, skipped.end)?,
                    None => EmbeddedLog::open_partial(path, partitions)?,
                };
                partial::remove_abandoned(path).map_err(Error::io(path))?;
                Target::File(Arc::new(log))
            }
        };
        restore::pause_sales(&mut plan, options).await?;

        let backup = match (&plan.to.storage, &target) {
            (LogStorage::File(path, None), Target::File(log)) => {
                Some(BackupFile::new(path.clone(), Arc::clone(log), &plan))
            }
            _ => None,
        };
        let since: Vec<_> = (0..partitions).map(|partition| plan.tally_before_copy.end(partition)).collect();
        let copier = Copier::new(target, &since).await?;
        let verification = Verification::new(&plan)?;
        let mut session = Self { plan, backup, copier, verification };
        let written = session.write_planned(options).await;
        written.inspect_err(|error| session.undo_failed_write(error))?;

        if let (LogStorage::File(path, _), Some(partial)) = (&mut session.plan.to.storage, partial) {
            *path = partial.publish().map_err(Error::io(path))?;
            if let Some(backup) = &mut session.backup {
                backup.path.clone_from(path);
            }
        }
        Ok(session)
    }

    async fn write_planned(&mut self, options: &CopyOptions) -> Result<(), Error> {
        let Self { plan, copier, verification, .. } = self;
        if !options.state_only {
            copier
                .copy(&mut plan.from.bounded_source(&plan.tally_before_copy, &plan.source_end_offsets)?)
                .await?;
            verification.check(&plan.expected).await?;
        }
        self.write_state(self.plan.from.file.end).await
    }

    /// Writes the keys and the webhook outbox to the destination. If the source is a file, `source_end` marks the
    /// last frame that was copied from it.
    async fn write_state(&mut self, source_end: Option<Bookmark>) -> Result<(), Error> {
        let Self { plan, backup, copier, verification } = self;
        let partition = |opening: &_| partition_of(opening, plan.manifest.partitions);
        let mut state = plan.state.clone();
        if let Some(outbox) = &mut state.webhooks {
            outbox.remap_offsets(partition, |partition, offset| copier.moved(partition, offset));
        }
        match (plan.to.state_store(), backup) {
            (Some(home), _) => {
                state.webhooks.take_if(|_| !plan.restores_outbox);
                let known = &plan.expected.heads;
                let openings = known.keys().chain(copier.openings().filter(|new| !known.contains_key(new)));
                let openings: Vec<_> =
                    openings.map(|opening| (opening.clone(), partition(opening))).collect();
                state.write(home, &openings).await
            }
            (None, Some(backup)) => backup.write_state(state, verification, source_end).await,
            (None, None) => Ok(()),
        }
    }

    async fn follow(&mut self, options: &CopyOptions, stop: &CancellationToken) -> Result<(), Error> {
        // Start at the last copied records, so that the reader notices if the source no longer has them.
        let ends = self.plan.source_end_offsets.iter();
        let mut reading =
            self.plan.from.reader_from(ends.map(|(partition, end)| (*partition, end.saturating_sub(1))))?;
        let mut records_at_trailer = self.copier.summary().records;
        loop {
            // After the stop signal, copy once more to pick up the last second's records.
            let is_last = stop.run_until_cancelled(tokio::time::sleep(FOLLOW_INTERVAL)).await.is_none();

            let from = &self.plan.from;
            let mut state = BackupState::default();
            from.read_state(&mut state, |kind| kind == StateKind::Outbox).await?;
            let newest = &mut self.plan.expected.newest;
            self.copier.copy(&mut TimedSource { source: reading.source(), newest }).await?;
            if let Some(backup) = &mut self.backup {
                backup.keep_records();
                backup.check_if_due()?;
            }
            from.read_state(&mut state, |kind| kind != StateKind::Outbox).await?;
            if let RecordReader::File(source) = &reading
                && let Some(trailer) = source.beside.last().filter(|_| from.state_store().is_none())
            {
                let unreadable = |cause: serde_json::Error| Error::State {
                    location: from.location.to_string(),
                    cause: cause.into(),
                };
                state = file::parse_trailer(trailer).map_err(unreadable)?;
            }

            self.plan.restores_outbox |=
                self.plan.state.webhooks.is_none() && !from.shares_database(&self.plan.to);
            let source_pause = state.register.sales_pause();
            state.merge(&self.plan.state)?;
            restore::keep_paused(&self.plan, options, source_pause, &mut state.register);

            let records = self.copier.summary().records;
            let is_due = is_last || records - records_at_trailer >= MAX_RECORDS_BETWEEN_TRAILERS;
            if is_due || !state.has_same_contents(&self.plan.state) {
                (self.plan.state, records_at_trailer) = (state, records);
                let written = self.write_state(reading.bookmark()).await;
                let inherited = inherit_ownership(&self.plan.to.location);
                written?;
                inherited?;
            }

            if is_last {
                return Ok(());
            }
        }
    }

    fn undo_failed_write(&self, error: &Error) {
        if let Some(backup) = &self.backup {
            backup.undo_failed_write(error);
        }
    }

    fn finish(self) -> Result<(), Error> {
        self.backup.map_or(Ok(()), BackupFile::finish)?;
        if self.plan.unread.is_empty() { Ok(()) } else { Err(Error::Unread(self.plan.unread)) }
    }
}
