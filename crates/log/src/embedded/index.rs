//! Where the records stand in the log's file, kept beside it: a start then reads
//! only what came since, however old the log is.
//!
//! It is made from the file. One that is missing, or of another file, costs time
//! and nothing else.

use std::path::Path;

use serde::{Deserialize, Serialize};
use tracing::debug;
use usher_shelf::snapshot;

use super::file::Run;
use super::frame::FrameHeader;
use super::window::FileWindow;
use crate::record::Offset;

/// What can be read back.
const VERSION: &str = "log index 1";
/// From how many new bytes on it is worth writing again.
const MIN_GROWTH_BYTES: u64 = if cfg!(test) { 1 } else { 64 * 1024 * 1024 };

/// The file up to some position, all of it read and checked.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Index {
    /// Where the next frame begins.
    pub(super) position: u64,
    /// The last frame before: by it the file is known again.
    pub(super) last: (u64, FrameHeader),
    /// Of each partition: its runs, and the offset after its last record.
    pub(super) partitions: Vec<(Vec<Run>, Offset)>,
}

impl Index {
    /// The one in `path`, if it is of the file in `window` with so many partitions.
    pub(super) fn read(path: &Path, window: &mut FileWindow, partitions: usize) -> Option<Self> {
        let read = snapshot::read::<Self>(path, VERSION);
        let (index, _) = read.inspect_err(|fault| debug!(%fault, "scanning the whole log")).ok()?;
        let (begin, last) = index.last;
        let is_known = window.frame(begin).ok()? == Some(last);
        (is_known && index.partitions.len() == partitions).then_some(index)
    }

    /// Keeps it in `path`, if it says much more than one up to `known` did.
    pub(super) fn save_if_grown(&self, path: &Path, known: u64) {
        if self.position < known + MIN_GROWTH_BYTES {
            return;
        }
        if let Err(fault) = snapshot::write(path, VERSION, |_| Ok(self)) {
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

    /// Opens the log, and appends so many records by one write each.
    async fn open_and_append(path: &std::path::Path, more: u64) -> EmbeddedLog {
        let log = EmbeddedLog::open(path, 2).unwrap();
        for _ in 0..more {
            let next = log.end(1).await.unwrap();
            log.append(1, vec![record(next)], &(Arc::new(|_| {}) as crate::ReportSink));
        }
        log
    }

    async fn values(log: &EmbeddedLog, count: usize) -> Result<Vec<u64>, ReadError> {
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
    async fn a_start_reads_only_what_came_since_the_last_one() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("log.usher");
        drop(open_and_append(&path, 5).await);
        drop(open_and_append(&path, 5).await);
        let log = open_and_append(&path, 5).await;
        assert_eq!(values(&log, 15).await.unwrap(), (0..15).collect::<Vec<_>>());
        drop(log);
        // Damage of long ago is met by whoever reads there, and by who reads all.
        fs::File::options().write(true).open(&path).unwrap().write_all_at(b"?", 70).unwrap();
        assert!(values(&open_and_append(&path, 0).await, 15).await.is_err());
        fs::remove_file(path.with_extension("index")).unwrap();
        let whole = EmbeddedLog::open(&path, 2).unwrap_err().to_string();
        assert!(whole.contains("damaged at byte 16"), "{whole}");
    }

    #[tokio::test]
    async fn an_index_of_another_log_is_not_believed() {
        let directory = tempfile::tempdir().unwrap();
        let [one, other] = ["one.usher", "other.usher"].map(|name| directory.path().join(name));
        for (path, count) in [(&one, 3), (&other, 9)] {
            drop(open_and_append(path, count).await);
            drop(open_and_append(path, 0).await);
        }
        fs::copy(one.with_extension("index"), other.with_extension("index")).unwrap();
        assert_eq!(values(&open_and_append(&other, 1).await, 10).await.unwrap(), (0..10).collect::<Vec<_>>());
        fs::copy(other.with_extension("index"), one.with_extension("index")).unwrap();
        assert_eq!(values(&open_and_append(&one, 1).await, 4).await.unwrap(), (0..4).collect::<Vec<_>>());
    }
}
