//! Performs every check that is possible before the first write, so that a refused copy changes nothing.

use std::collections::BTreeSet;
use std::path::Path;

use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_keys::KeyRegister;
use usher_log::copy::CopyError;
use usher_log::tally::Tally;

use super::file::{BACKUP_FORMAT, LastTrailer, Manifest};
use super::integrity::{self, CheckedPart, Salvage};
use super::resume::ResumePoint;
use super::side::{CopyEndpoint, EndOffsets};
use super::state::BackupState;
use super::{CopyOptions, Error};
use crate::inventory::StateKind;
use crate::logs::{Location, LogStorage};

/// A copy whose source and destination have been checked to be compatible.
pub(super) struct CopyPlan {
    pub(super) from: CopyEndpoint,
    pub(super) to: CopyEndpoint,
    /// Whether the destination's file is written from its beginning.
    pub(super) is_new_file: bool,
    /// The part of the destination's backup file that was checked for damage.
    pub(super) checked: Option<CheckedPart>,
    pub(super) manifest: Manifest,
    /// A summary of the destination's records before the copy.
    pub(super) tally_before_copy: Tally,
    /// The summary of records that the destination must match after the copy.
    pub(super) expected: Tally,
    /// The offsets up to which the source is copied.
    pub(super) source_end_offsets: EndOffsets,
    /// The source's keys and webhook outbox, merged with the destination's.
    pub(super) state: BackupState,
    /// Whether the copy must write the webhook outbox in `state` to the destination deployment.
    pub(super) restores_outbox: bool,
    /// Why keys or webhooks of the source are not in `state`. The backup is written, and then fails with these.
    pub(super) unread: Vec<Error>,
    /// The openings whose subject key the source has lost, and only the backup still has.
    pub(super) lost_keys: BTreeSet<OpeningId>,
}

impl CopyPlan {
    /// Plans the copy. With `replaces`, the destination is a damaged backup, which a new file will replace.
    pub(super) async fn new(config: &Config, options: &CopyOptions, replaces: bool) -> Result<Self, Error> {
        let mut from = CopyEndpoint::new(config, &options.from)?;
        let mut to = CopyEndpoint::new(config, &options.to)?;
        let earlier =
            options.since.as_ref().map(|location| CopyEndpoint::new(config, location)).transpose()?;
        to.ensure_unlocked()?;

        let is_new_file = replaces || to.is_missing_or_empty_file();
        let salvage = to.existing_backup().filter(|_| replaces).map(Salvage::read).transpose()?;
        let appended_backup = to.existing_backup().filter(|_| !replaces && !options.state_only);
        let (to_point, checked) = check_backup(appended_backup, options)?;
        let (earlier_point, _) =
            check_backup(earlier.as_ref().and_then(CopyEndpoint::existing_backup), options).map_err(
                |error| match error {
                    Error::Damaged(damage) => Error::DamagedSince(damage),
                    error => error,
                },
            )?;

        let continued = if to.is_missing_or_empty_file() { &earlier_point } else { &to_point };
        // Skip the already copied records only if the source is a live log. A backup as the source is read in full,
        // so that a restore finds any damage.
        let copied = continued.as_ref().filter(|_| from.state_store().is_some());
        let (mut state, ends, unread) = read_source(&mut from, copied, options).await?;

        let mut replaced_records = Tally::default();
        if let Some(Salvage { trailer, tips }) = salvage {
            to.file.trailer = trailer;
            to.file.partition_starts = to.file.manifest().map(|old| old.base.clone()).unwrap_or_default();
            replaced_records.tips = tips;
            expected_tally(&from, &ends, &to.location, &replaced_records).await?;
        } else {
            prepare_destination(config, &from, &mut to, to_point).await?;
        }

        let (since, earlier_keys) = match earlier {
            Some(earlier) => read_since_backup(earlier, earlier_point, &from, &ends).await?,
            None => Default::default(),
        };
        if to.is_missing_or_empty_file() {
            to.file.partition_starts.clone_from(&since.tips);
        } else if since.check_continuous_with(&to.file.partition_starts).is_err() {
            return Err(Error::BeginsLater);
        }

        let before = to.tally().await?;
        let expected = if options.state_only {
            ensure_same_log(&from, &to, &before).await?
        } else {
            expected_tally(&from, &ends, &to.location, &before)
                .await
                .map_err(|error| explain_mismatch(error, &to.location, &before))?
        };

        // A bare log as the source may lack a whole partition, which the checks so far allow.
        expected.check_continuous_with(&replaced_records.tips)?;

        let counts =
            [expected.partitions, since.partitions, from.partitions(), before.partitions, to.partitions()];
        let partitions = agreed_partition_count(counts)?.unwrap_or(config.log.partitions);
        if from.file.trailer.is_some() && from.file.manifest().is_none() && !options.up_to_tear {
            check_format_1_backup_complete(&state, &expected, partitions)?;
        }

        let source_keys = state.openings_with_keys();
        let restores_outbox = merge_state(&mut state, &from, &to, &expected, &earlier_keys, options).await?;
        let knows_source_keys =
            from.state_store().is_some() && to.state_store().is_none() && unread.is_empty();
        let lost_keys =
            if knows_source_keys { &state.openings_with_keys() - &source_keys } else { BTreeSet::new() };

        let base = to.file.partition_starts.clone();
        let manifest = Manifest {
            format: BACKUP_FORMAT,
            partitions,
            base,
            resume: None,
            checked: checked.and_then(|part| part.end),
            is_erased: false,
        };
        Ok(Self {
            from,
            to,
            is_new_file,
            checked,
            manifest,
            tally_before_copy: before,
            expected,
            source_end_offsets: ends,
            state,
            restores_outbox,
            unread,
            lost_keys,
        })
    }
}

/// Checks the due part of the backup file that the copy continues, and returns the point at which to resume it.
fn check_backup(
    path: Option<&Path>,
    options: &CopyOptions,
) -> Result<(Option<ResumePoint>, Option<CheckedPart>), Error> {
    let Some(path) = path else { return Ok((None, None)) };
    let last = LastTrailer::read(path);
    let checked = integrity::check_before_copy(path, last.as_ref(), options.follow)?;
    Ok((last.as_ref().and_then(LastTrailer::resume_point).cloned(), Some(checked)))
}

/// Returns the source's keys and webhook outbox, the offsets up to which it is copied, and why a backup lacks any keys
/// or webhooks.
async fn read_source(
    from: &mut CopyEndpoint,
    copied: Option<&ResumePoint>,
    options: &CopyOptions,
) -> Result<(BackupState, EndOffsets, Vec<Error>), Error> {
    // Read the webhook outbox before the log, because later webhooks can be derived from the log. Read
    // the keys after the log, so that every copied event has its key.
    let mut state = BackupState::default();
    let outbox = from.read_state(&mut state, |kind| kind == StateKind::Outbox).await;
    from.scan_file(options.up_to_tear, copied.and_then(ResumePoint::copied_from_source))?;
    let ends = from.end_offsets().await?;
    let keys = from.read_state(&mut state, |kind| kind != StateKind::Outbox).await;

    // A backup without some keys is better than none, but a deployment must not start without them.
    if !matches!(options.to, Location::File(_)) {
        return outbox.and(keys).map(|()| (state, ends, Vec::new()));
    }
    // A standby follows without the database on purpose, so that an outage there cannot stop it.
    let absent = match from.location {
        _ if options.follow || from.state_store().is_some() || from.file.trailer.is_some() => None,
        Location::Kafka(_) => Some(Error::SourceNeedsDatabase),
        _ => (!options.up_to_tear).then(|| Error::BareLog(from.location.to_string())),
    };
    Ok((state, ends, [keys.err(), outbox.err(), absent].into_iter().flatten().collect()))
}

/// Scans the destination's file, or creates its topics.
async fn prepare_destination(
    config: &Config,
    from: &CopyEndpoint,
    to: &mut CopyEndpoint,
    resume_point: Option<ResumePoint>,
) -> Result<(), Error> {
    if !to.is_missing_or_empty_file() {
        // Tolerate damage at the destination's end: it is a write that a crash interrupted, which this
        // run discards.
        to.scan_file(true, resume_point.map(|point| point.verified))?;
    }

    if let LogStorage::Cluster(cluster) = &to.storage {
        // Do not create a topic with the wrong partition count.
        agreed_partition_count([
            from.partitions().or(from.storage.partitions(config).ok()),
            to.partitions(),
        ])?;
        cluster.create_topics().await?;
    }
    Ok(())
}

/// Reports a deployment whose log differs from the source, but has no openings, as already started.
fn explain_mismatch(error: Error, destination: &Location, before: &Tally) -> Error {
    match error {
        Error::Ahead { .. } | Error::Copy(CopyError::Another { .. })
            if before.heads.is_empty() && !matches!(destination, Location::File(_)) =>
        {
            Error::AlreadyStarted
        }
        error => error,
    }
}

/// Merges the destination's state, the logged keys and the earlier backup's keys into the source's `state`.
/// Returns whether the copy must restore the webhook outbox.
async fn merge_state(
    state: &mut BackupState,
    from: &CopyEndpoint,
    to: &CopyEndpoint,
    expected: &Tally,
    earlier_keys: &BackupState,
    options: &CopyOptions,
) -> Result<bool, Error> {
    let mut existing = BackupState::default();
    to.read_state(&mut existing, |_| true).await?;
    let keeps_outbox = from.shares_database(to) || options.state_only && state.shares_outbox(&existing);
    let restores_outbox = state.webhooks.is_some() && !keeps_outbox;
    if options.state_only {
        // Prefer the deployment's own state, because it is newer than the backup's.
        existing.webhooks.take_if(|_| restores_outbox);
        std::mem::swap(state, &mut existing);
    }

    let logged: KeyRegister = expected.key_changes.iter().map(|(_, change)| change.clone()).collect();
    state.register.add(logged.changes());
    // Merge the earlier backup's keys, so that the newest file has every key, even one that the source
    // has lost since.
    state.merge(earlier_keys)?;
    state.merge(&existing).map_err(|error| match error {
        Error::Conflict(key) if options.state_only => Error::Regenerated(key),
        error => error,
    })?;

    if to.state_store().is_none()
        && matches!(to.location, Location::Kafka(_))
        && state.needs_database(&logged)
    {
        return Err(Error::NeedsDatabase);
    }
    Ok(restores_outbox)
}

/// Returns the record summary and keys of the earlier backup that `--since` names.
async fn read_since_backup(
    mut earlier: CopyEndpoint,
    resume_point: Option<ResumePoint>,
    from: &CopyEndpoint,
    ends: &EndOffsets,
) -> Result<(Tally, BackupState), Error> {
    earlier.scan_file(false, resume_point.map(|point| point.verified))?;
    let tally = earlier.tally().await?;
    ensure_copy_not_ahead_of_source(&earlier.location, &tally, from, ends)
        .map_err(|_| Error::ForeignSince(earlier.location.to_string()))?;
    let partitions = tally.partitions.or(earlier.partitions());
    let keys = BackupState { webhooks: None, ..earlier.file.trailer.unwrap_or_default() };
    Ok((Tally { partitions, ..tally }, keys))
}

/// Returns the record summary that the destination, now at `before`, must have after the copy.
async fn expected_tally(
    from: &CopyEndpoint,
    ends: &EndOffsets,
    location: &Location,
    before: &Tally,
) -> Result<Tally, Error> {
    before.check_continuous_with(from.file.read_starts())?;
    ensure_copy_not_ahead_of_source(location, before, from, ends)?;
    from.continue_tally(before.clone(), ends).await
}

fn ensure_copy_not_ahead_of_source(
    location: &Location,
    tally: &Tally,
    from: &CopyEndpoint,
    ends: &EndOffsets,
) -> Result<(), Error> {
    // An incremental backup of format 1 does not mention unchanged partitions.
    let may_omit = from.file.manifest().is_none() && matches!(from.location, Location::File(_));
    for (&partition, tip) in &tally.tips {
        let offered = ends.get(&partition).copied().unwrap_or(if may_omit { tip.end } else { 0 });
        if offered < tip.end {
            return Err(Error::Ahead { place: location.to_string(), partition, has: tip.end, offered });
        }
    }
    Ok(())
}

/// Checks that the destination's log is the source's, or continues it.
async fn ensure_same_log(from: &CopyEndpoint, to: &CopyEndpoint, before: &Tally) -> Result<Tally, Error> {
    let backup = from.tally().await?;
    let ends = to.end_offsets().await?;
    if to.state_store().is_none() || before.check_continuous_with(&backup.tips).is_err() {
        return Err(Error::StateNeedsLog);
    }
    match to.continue_tally(backup, &ends).await {
        Err(Error::Copy(CopyError::Another { .. })) => Err(Error::StateNeedsLog),
        other => other.map(|_| before.clone()),
    }
}

/// Returns the partition count on which all given values agree, or an error if they differ.
fn agreed_partition_count(stated: impl IntoIterator<Item = Option<u32>>) -> Result<Option<u32>, Error> {
    let mut stated = stated.into_iter().flatten();
    let Some(actual) = stated.next() else { return Ok(None) };
    stated
        .find(|other| *other != actual)
        .map_or(Ok(Some(actual)), |other| Err(Error::Partitions { actual, other }))
}

/// Checks that a format 1 backup is complete. That format does not record which backup it continues, but
/// every partition of a complete log has a takeover, and the outbox's checkpoints give a lower bound for the
/// log's end.
fn check_format_1_backup_complete(
    state: &BackupState,
    expected: &Tally,
    partitions: u32,
) -> Result<(), Error> {
    if let Some(partition) = (0..partitions).find(|partition| expected.end(*partition) == 0) {
        return Err(Error::NotFull(partition));
    }
    for (&partition, checkpoint) in state.webhooks.iter().flat_map(|outbox| &outbox.checkpoints) {
        let from = expected.end(partition);
        if from < checkpoint.position {
            return Err(CopyError::Missing { partition, from, to: checkpoint.position - 1 }.into());
        }
    }
    Ok(())
}
