//! Maintains the backup file that a copy writes: its trailers, the erasure of destroyed keys, and periodic checks.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use serde::Deserialize;
use tracing::{info, warn};
use usher_events::ids::OpeningId;
use usher_log::copy::CopyError;
use usher_log::embedded::{Bookmark, EmbeddedLog, FramesError};

use super::Error;
use super::file::{self, Manifest};
use super::integrity::{self, Damage};
use super::plan::CopyPlan;
use super::state::BackupState;
use super::verification::Verification;

/// How often a copy that follows its source checks a part of the file.
const CHECK_INTERVAL: Duration = Duration::from_secs(60);

pub(super) struct BackupFile {
    pub(super) path: PathBuf,
    log: Arc<EmbeddedLog>,
    manifest: Manifest,
    /// The openings whose subject keys the file contains, or `None` if it may contain any.
    contained_keys: Option<BTreeSet<OpeningId>>,
    checked_at: Instant,
    /// The length of the file's data after the last write that succeeded.
    restorable_length: u64,
    /// Whether that write was a trailer.
    ends_with_trailer: bool,
}

impl BackupFile {
    pub(super) fn new(path: PathBuf, log: Arc<EmbeddedLog>, plan: &CopyPlan) -> Self {
        let contained_keys = match &plan.to.file.trailer {
            Some(last) if !plan.is_new_file => (!last.has_unerased_keys()).then(|| last.openings_with_keys()),
            _ => Some(BTreeSet::new()),
        };
        Self {
            path,
            manifest: plan.manifest.clone(),
            contained_keys,
            checked_at: Instant::now(),
            restorable_length: log.data_length(),
            ends_with_trailer: !plan.to.file.has_records_after_trailer,
            log,
        }
    }

    /// Appends a trailer with `state`, and erases the keys that it marks as destroyed from all earlier trailers.
    pub(super) async fn write_state(
        &mut self,
        mut state: BackupState,
        verification: &mut Verification,
        source_end: Option<Bookmark>,
    ) -> Result<(), Error> {
        let may_contain = |opening| self.contained_keys.as_ref().is_none_or(|keys| keys.contains(opening));
        if state.destroyed().any(may_contain) {
            // With this trailer, a restore needs none of those that are overwritten, and a run after a crash knows that
            // the erasure is unfinished.
            self.append_trailer(&mut state, false, verification, source_end).await?;
            self.erase_destroyed_keys(&state)?;
        }

        self.append_trailer(&mut state, true, verification, source_end).await?;
        self.contained_keys = Some(state.openings_with_keys());
        Ok(())
    }

    async fn append_trailer(
        &mut self,
        state: &mut BackupState,
        is_erased: bool,
        verification: &mut Verification,
        source_end: Option<Bookmark>,
    ) -> Result<(), Error> {
        let resume = verification.resume_point(source_end).await?;
        state.manifest = Some(Manifest { resume, is_erased, ..self.manifest.clone() });
        let written = file::append_trailer(&self.log, state)?;

        self.restorable_length = self.log.data_length();
        self.ends_with_trailer = true;
        verification.check_trailer(&written).await
    }

    fn erase_destroyed_keys(&self, state: &BackupState) -> Result<(), Error> {
        let destroyed = state.destroyed().collect();
        match self.log.edit_auxiliary(&self.path, |trailer| without_keys(trailer, &destroyed)) {
            Ok(()) => info!("erased the destroyed subject keys from the backup file"),
            Err(FramesError::Torn { at, .. }) => return Err(Damage { path: self.path.clone(), at }.into()),
            Err(error) => return Err(Error::File(self.path.clone(), error)),
        }
        Ok(())
    }

    /// Keeps the records that were just copied, even if a later write fails.
    pub(super) fn keep_records(&mut self) {
        let length = self.log.data_length();
        self.ends_with_trailer &= length == self.restorable_length;
        self.restorable_length = length;
    }

    pub(super) fn check_if_due(&mut self) -> Result<(), Error> {
        let elapsed = self.checked_at.elapsed();
        if elapsed >= CHECK_INTERVAL {
            self.checked_at = Instant::now();
            let bytes = integrity::due_bytes(&self.path, elapsed)?;
            self.manifest.checked = integrity::check_part(&self.path, self.manifest.checked, bytes)?.end;
        }
        Ok(())
    }

    /// If `error` is a failed write, as on a full disk, removes what it tore: a restore would refuse the file.
    pub(super) fn undo_failed_write(&self, error: &Error) {
        if !matches!(error, Error::Copy(CopyError::Append(_))) {
            return;
        }

        let mut undone = self.log.set_file_length(self.restorable_length);
        if !self.ends_with_trailer {
            // A zero after the last record tells an unfinished backup from a truncated one.
            undone = undone.and_then(|()| self.log.set_file_length(self.restorable_length + 1));
        }
        if let Err(cause) = undone {
            warn!(%cause, "cannot remove the failed write: until a backup succeeds, a restore needs --up-to-tear");
        }
    }

    /// Trims the preallocated space, so that any truncation is detectable.
    pub(super) fn finish(self) -> Result<(), Error> {
        self.log.trim().map_err(Error::io(&self.path))
    }
}

/// Returns `trailer` at the same length, with `null` for the keys of the `destroyed` openings, or `None` if it has none
/// of them. Serialising it again could lengthen an older release's trailer.
fn without_keys(trailer: &[u8], destroyed: &BTreeSet<&OpeningId>) -> io::Result<Option<Vec<u8>>> {
    #[derive(Deserialize)]
    struct Subjects {
        #[serde(default)]
        subjects: BTreeMap<OpeningId, Option<String>>,
    }

    let text = str::from_utf8(trailer).map_err(io::Error::other)?;
    let mut edited: Option<String> = None;
    for (opening, key) in serde_json::from_str::<Subjects>(text)?.subjects {
        let Some(key) = key.filter(|_| destroyed.contains(&opening)) else { continue };
        let quoted = format!("\"{key}\"");
        let null = format!("{:1$}", "null", quoted.len());
        edited = Some(edited.as_deref().unwrap_or(text).replace(&quoted, &null));
    }
    Ok(edited.map(String::into_bytes))
}
