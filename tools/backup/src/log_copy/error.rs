//! The errors of `usher log copy`.

use std::io;
use std::path::{Path, PathBuf};

use usher_log::Partition;
use usher_log::copy::CopyError;
use usher_log::embedded::{FramesError, OpenError};
use usher_runtime::RoleError;

use super::integrity::Damage;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("--since writes a part of a log: `--to` must be a file whose name ends in `.usher`")]
    SinceNeedsFile,
    #[error(
        "--state-only repairs a deployment: `--to` must be a data directory or a topic that has the same log"
    )]
    StateNeedsLog,
    #[error("--from and --to are the same place")]
    SamePlace,
    #[error("interrupted: the copy is incomplete; run the same command again")]
    Interrupted,
    #[error(
        "--since {0} has records that the source lacks, so they are different logs: take a new full backup"
    )]
    ForeignSince(String),
    #[error("{0}: {1}")]
    File(PathBuf, FramesError),
    #[error("{0} is incomplete: {1}. Use an intact copy, or --up-to-tear to accept what it has")]
    Incomplete(PathBuf, String),
    #[error("{0}: check its disk, and run the same command again to replace it")]
    Damaged(#[from] Damage),
    #[error("{0}, so a backup that continues it could not be restored: take a new full backup")]
    DamagedSince(Damage),
    #[error(
        "{damage}, and could not be replaced. Keep it, and back up to a new file meanwhile. The cause: {cause}"
    )]
    Unreplaced { damage: Damage, cause: Box<Self> },
    #[error(
        "the records were copied, but the backup's keys or webhooks are missing or out of date: {}",
        .0.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")
    )]
    Unread(Vec<Self>),
    #[error("postgres.url is not set for the source, whose database has them")]
    SourceNeedsDatabase,
    #[error("{0} is a bare log or an unfinished backup: copy from the data directory instead")]
    BareLog(String),
    #[error("{}", crate::extract::not_a_log_message(.0))]
    Extract(PathBuf),
    #[error("{0} has backup format {1}: use the newer usher that wrote it")]
    Newer(PathBuf, u32),
    #[error(
        "the destination is an incremental backup that begins later than this copy should: write to a new file"
    )]
    BeginsLater,
    #[error("this is an incremental backup without partition {0}: restore the full backup first")]
    NotFull(Partition),
    #[error(
        "usher has already been started at the destination, which now has its own log: restore into an empty directory or a new topic (kafka.topic), before starting usher"
    )]
    AlreadyStarted,
    #[error(
        "{place} has {has} records in partition {partition}, the source only {offered}: it is newer, or another log, or usher has run there since the last restore. Back up to a new file; restore backups oldest first, into an empty directory or a new topic"
    )]
    Ahead { place: String, partition: Partition, has: u64, offered: u64 },
    #[error(
        "the log has {actual} partitions, but the other side or log.partitions has {other}: they must be equal"
    )]
    Partitions { actual: u32, other: u32 },
    #[error("the source has keys or webhooks, which would be lost: set postgres.url for the destination")]
    NeedsDatabase,
    #[error(
        "a restore or a standby pauses sales, and records that in the database: set postgres.url, or add --no-pause if the copy will have every record"
    )]
    PauseNeedsDatabase,
    #[error(
        "a standby pauses sales in its database, which the source uses too: give it another postgres.url, follow into a file, or add --no-pause for a planned move"
    )]
    PauseReachesSource,
    #[error(
        "the destination or the --since backup has a different {0}. If the source has lost its key, restore it from a backup with --state-only; otherwise make a full copy to a new file, directory or database"
    )]
    Conflict(String),
    #[error(
        "the destination has a different {0}, probably generated after the loss: move it away, and run this again"
    )]
    Regenerated(String),
    #[error("{location}: {cause}")]
    State { location: String, cause: Box<dyn std::error::Error + Send + Sync> },
    #[error(
        "verification failed: {0} differs between source and copy. Do not use the copy; make sure that nothing else writes there, and copy into an empty place"
    )]
    Unverified(String),
    #[error("{0}; nothing in it was changed")]
    Open(#[from] OpenError),
    #[error(transparent)]
    Copy(#[from] CopyError),
    #[error(transparent)]
    Setup(#[from] RoleError),
}

impl Error {
    pub(super) fn io(path: &Path) -> impl Fn(io::Error) -> Self {
        |error| Self::File(path.to_owned(), error.into())
    }
}
