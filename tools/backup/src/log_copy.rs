//! `usher log copy`: backup, restore, and moving a log to other servers.

mod error;
mod file;
mod plan;
mod resume;
mod side;
mod state;
mod summary;
mod verification;

use std::fs;
use std::sync::Arc;
use std::time::Duration;

use clap::{Args, Subcommand};
use rustix::fs::Mode;
use tokio_util::sync::CancellationToken;
use tracing::info;
use usher_config::Config;
use usher_events::event::KeyPurpose;
use usher_keys::KeyRegister;
use usher_log::copy::{Copier, Target};
use usher_log::embedded::{Bookmark, EmbeddedLog};
use usher_log::partition::partition_of;
use usher_runtime::{RoleError, other_error};

pub use self::error::Error;
use self::file::Manifest;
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
    /// Also read and verify what earlier copies wrote to the backup file, or to the `--since` file.
    #[arg(long)]
    verify: bool,
}

/// Runs a `usher log` subcommand.
pub async fn run_command(
    config: Config,
    command: LogCommand,
    stop: CancellationToken,
) -> Result<(), RoleError> {
    let LogCommand::Copy(options) = command;
    let interrupted = || other_error("interrupted: the copy is incomplete; run the same command again");
    let copied = stop.run_until_cancelled(CopySession::start(&config, &options)).await;
    // Even a failed copy may have created files.
    let inherited = inherit_ownership(&options.to);
    let mut session = copied.ok_or_else(interrupted)?.map_err(other_error)?;
    inherited?;
    summary::print_copy_position(&session.copier, &session.plan);
    summary::print_contents(&session.plan);
    summary::warn_of_missing_data(&session.plan);
    summary::warn_of_lost_draw_key(&config, &session.plan);
    if options.follow {
        info!("the copy is up to date; following new records");
        session.follow(&stop).await.map_err(other_error)?;
        summary::print_copy_position(&session.copier, &session.plan);
    }
    session.finish().map_err(other_error)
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
    target: Target,
    copier: Copier,
    verification: Verification,
}

impl CopySession {
    /// Copies the source's current contents, and verifies the copy.
    async fn start(config: &Config, options: &CopyOptions) -> Result<Self, Error> {
        if options.since.is_some() && !matches!(options.to, Location::File(_)) {
            return Err(Error::SinceNeedsFile);
        }
        if options.from == options.to {
            return Err(Error::SamePlace);
        }

        let mut plan = CopyPlan::new(config, options).await?;
        // Make new files readable only by their owner, because copies contain keys.
        rustix::process::umask(Mode::from_raw_mode(0o077));

        // A new file has the extension `.partial` until it is verified, so that an incomplete copy is not
        // mistaken for a backup.
        let is_new = plan.to.is_missing_or_empty_file();
        let partitions = plan.manifest.partitions;
        let mut rename = None;
        let target = match &mut plan.to.storage {
            LogStorage::Cluster(cluster) => {
                if plan.tally_before_copy.tips.is_empty() && !options.state_only {
                    cluster.note_restore().await?;
                }
                Target::Log(cluster.log()?)
            }
            LogStorage::File(path, _) => {
                let name = std::path::absolute(&path).map_err(Error::io(path))?;
                let dir = name.with_file_name("");
                fs::create_dir_all(&dir).map_err(Error::io(&dir))?;
                if is_new {
                    path.add_extension("partial");
                    discard_partial_file(path).map_err(Error::io(path))?;
                    rename = Some((name, dir));
                }
                Target::File(Arc::new(match &plan.to.file.skipped {
                    Some(skipped) => EmbeddedLog::open_after(path, partitions, skipped.end)?,
                    None => EmbeddedLog::open_partial(path, partitions)?,
                }))
            }
        };

        let since: Vec<_> = (0..partitions).map(|partition| plan.tally_before_copy.end(partition)).collect();
        let mut copier = Copier::new(target.clone(), &since).await?;
        let mut verification = Verification::new(&plan)?;
        if !options.state_only {
            copier
                .copy(&mut plan.from.bounded_source(&plan.tally_before_copy, &plan.source_end_offsets)?)
                .await?;
            verification.check(&plan.expected).await?;
        }

        let mut session = Self { plan, target, copier, verification };
        session.write_state(session.plan.from.file.end).await?;
        if let (LogStorage::File(path, _), Some((name, dir))) = (&mut session.plan.to.storage, rename) {
            fs::rename(&path, &name)
                .and_then(|()| fs::File::open(dir)?.sync_all())
                .map_err(Error::io(&name))?;
            *path = name;
        }

        Ok(session)
    }

    /// Writes the keys and the webhook outbox to the destination. If the source is a file, `source_end` marks the
    /// last frame that was copied from it.
    async fn write_state(&mut self, source_end: Option<Bookmark>) -> Result<(), Error> {
        let Self { plan, target, copier, verification } = self;
        let partition = |opening: &_| partition_of(opening, plan.manifest.partitions);
        let mut state = plan.state.clone();
        if let Some(outbox) = &mut state.webhooks {
            outbox.remap_offsets(partition, |partition, offset| copier.moved(partition, offset));
        }
        match (plan.to.state_store(), target) {
            (Some(home), _) => {
                state.webhooks.take_if(|_| !plan.restores_outbox);
                let known = &plan.expected.heads;
                let openings = known.keys().chain(copier.openings().filter(|new| !known.contains_key(new)));
                let openings: Vec<_> =
                    openings.map(|opening| (opening.clone(), partition(opening))).collect();
                state.write(home, &openings).await
            }
            (None, Target::File(log)) => {
                let resume = verification.resume_point(source_end).await?;
                state.manifest = Some(Manifest { resume, ..plan.manifest.clone() });
                file::append_trailer(log, &state)
            }
            (None, Target::Log(_)) => Ok(()),
        }
    }

    async fn follow(&mut self, stop: &CancellationToken) -> Result<(), Error> {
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
            self.copier.copy(reading.source()).await?;
            from.read_state(&mut state, |kind| kind != StateKind::Outbox).await?;
            if let RecordReader::File(source) = &reading
                && let Some(trailer) = source.beside.last().filter(|_| from.state_store().is_none())
            {
                let unreadable = |cause: serde_json::Error| Error::State {
                    location: from.location.to_string(),
                    cause: cause.into(),
                };
                state = serde_json::from_slice(&trailer.record.value).map_err(unreadable)?;
            }

            self.plan.restores_outbox |=
                self.plan.state.webhooks.is_none() && !from.shares_database(&self.plan.to);
            state.merge(&self.plan.state)?;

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

    /// Trims a backup's preallocated space, so that any truncation is detectable.
    fn finish(self) -> Result<(), Error> {
        match (&self.plan.to.storage, &self.target) {
            (LogStorage::File(path, None), Target::File(log)) => log.trim().map_err(Error::io(path)),
            _ => Ok(()),
        }
    }
}

/// Truncates the partial file of an interrupted copy. Fails if that copy is still running.
fn discard_partial_file(path: &std::path::Path) -> std::io::Result<()> {
    let file = fs::File::options().append(true).create(true).open(path)?;
    file.try_lock().map_err(|_| std::io::Error::other("another copy is writing it"))?;
    file.set_len(0)
}
