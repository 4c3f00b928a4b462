//! An index of record positions, saved next to the log file so that startup scans only newer frames.
//!
//! The index is derived from the file. If it is missing or belongs to another file, startup is merely slower.

use std::path::Path;

use serde::{Deserialize, Serialize};
use tracing::debug;
use usher_spill::snapshot;

use super::file::FrameRun;
use super::frame::FrameHeader;
use super::window::FileWindow;
use crate::record::Offset;

/// The index format version. Other versions are ignored.
const INDEX_VERSION: &str = "log index 1";
/// The index is saved again only after the log has grown by this much.
const MIN_GROWTH_BYTES: u64 = if cfg!(test) { 1 } else { 64 * 1024 * 1024 };

/// The index of a verified prefix of the log file.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Index {
    /// The file position after the last indexed frame.
    pub(super) position: u64,
    /// The position and header of the last indexed frame, which identify the file.
    pub(super) last: (u64, FrameHeader),
    /// Each partition's frame ranges and end offset.
    pub(super) partitions: Vec<(Vec<FrameRun>, Offset)>,
}

impl Index {
    /// Loads the index at `path`, if it matches the file in `window` and the partition count.
    pub(super) fn read(path: &Path, window: &mut FileWindow, partitions: usize) -> Option<Self> {
        let read = snapshot::read::<Self>(path, INDEX_VERSION);
        let (index, _) = read.inspect_err(|fault| debug!(%fault, "scanning the whole log")).ok()?;
        let (begin, last) = index.last;
        let is_known = window.frame_header_at(begin).ok()? == Some(last);
        (is_known && index.partitions.len() == partitions).then_some(index)
    }

    /// Saves the index if the log has grown enough beyond `known`, where the saved index ends.
    pub(super) fn save_if_grown(&self, path: &Path, known: u64) {
        if self.position < known + MIN_GROWTH_BYTES {
            return;
        }
        if let Err(fault) = snapshot::write(path, INDEX_VERSION, |_| Ok(self)) {
            debug!(%fault, "the next start will scan the whole log");
        }
    }
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::os::unix::fs::FileExt;
    use std::sync::Arc;

    use usher_events::ids::{CommandId, Hash};
    use uuid::Uuid;

    use crate::embedded::EmbeddedLog;
    use crate::record::{Headers, Record};
    use crate::{Log, ReadError};

    fn record(n: u64) -> Record {
        let headers = Headers {
            tenure: 1,
            n,
            seq: n,
            command_id: CommandId(Uuid::nil()),
            digest: Hash::default(),
            actor: "timer:test".into(),
            chain: Hash::default(),
        };
        Record { key: None, value: n.to_string().into_bytes().into(), headers }
    }

    /// Opens the log and appends `more` records, one per write.
    async fn open_and_append(path: &std::path::Path, more: u64) -> EmbeddedLog {
        let log = EmbeddedLog::open(path, 2).unwrap();
        for _ in 0..more {
            let next = log.end(1).await.unwrap();
            log.append(1, vec![record(next)], &(Arc::new(|_| {}) as crate::ReportSink));
        }
        log
    }

    async fn read_values(log: &EmbeddedLog, count: usize) -> Result<Vec<u64>, ReadError> {
        let (mut reader, mut values) = (log.read(1, 0), Vec::new());
        while values.len() < count {
            let records = reader.next().await?;
            values.extend(
                records
                    .iter()
                    .map(|stored| std::str::from_utf8(&stored.record.value).unwrap().parse::<u64>().unwrap()),
            );
        }
        Ok(values)
    }

    #[tokio::test]
    async fn opening_the_log_scans_only_frames_after_the_saved_index() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("log.usher");
        drop(open_and_append(&path, 5).await);
        drop(open_and_append(&path, 5).await);
        let log = open_and_append(&path, 5).await;
        assert_eq!(read_values(&log, 15).await.unwrap(), (0..15).collect::<Vec<_>>());
        drop(log);
        // Damage in the indexed part is detected only by reading it, or by a full scan.
        fs::File::options().write(true).open(&path).unwrap().write_all_at(b"?", 70).unwrap();
        assert!(read_values(&open_and_append(&path, 0).await, 15).await.is_err());
        fs::remove_file(path.with_extension("index")).unwrap();
        let whole = EmbeddedLog::open(&path, 2).unwrap_err().to_string();
        assert!(whole.contains("damaged at byte 16"), "{whole}");
    }

    #[tokio::test]
    async fn an_index_from_another_log_is_ignored() {
        let directory = tempfile::tempdir().unwrap();
        let [one, other] = ["one.usher", "other.usher"].map(|name| directory.path().join(name));
        for (path, count) in [(&one, 3), (&other, 9)] {
            drop(open_and_append(path, count).await);
            drop(open_and_append(path, 0).await);
        }
        fs::copy(one.with_extension("index"), other.with_extension("index")).unwrap();
        assert_eq!(
            read_values(&open_and_append(&other, 1).await, 10).await.unwrap(),
            (0..10).collect::<Vec<_>>()
        );
        fs::copy(other.with_extension("index"), one.with_extension("index")).unwrap();
        assert_eq!(
            read_values(&open_and_append(&one, 1).await, 4).await.unwrap(),
            (0..4).collect::<Vec<_>>()
        );
    }
}
