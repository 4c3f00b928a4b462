//! The errors of a replay.

use cqrs_es::persist::PersistenceError;
use usher_events::ids::OpeningId;
use usher_log::Partition;
use usher_log::copy::CopyError;
use usher_log::record::{DecodeError, Offset};
use usher_runtime::RoleError;

/// Why events cannot be replayed. `cqrs-es` carries it boxed, inside its own error types.
#[derive(Debug, thiserror::Error)]
pub enum ReplayError {
    #[error("cannot open the log: {0}")]
    Open(#[from] RoleError),
    #[error(transparent)]
    Read(#[from] CopyError),
    #[error(
        "the file ends within a record: copy it again or, if usher is writing it, give its data directory"
    )]
    Truncated,
    #[error(
        "partition {partition} lacks the records from {from} on: replay a complete log or a restored backup"
    )]
    Missing { partition: Partition, from: Offset },
    #[error(
        "record {partition}.{offset} cannot be decoded: {source}. If a newer usher wrote it, build against that release"
    )]
    Undecodable { partition: Partition, offset: Offset, source: DecodeError },
    #[error(
        "record {partition}.{offset} breaks the hash chain of `{opening}`: run `usher audit check` on the log"
    )]
    BrokenChain { partition: Partition, offset: Offset, opening: OpeningId },
    #[error("the log has no events of opening `{0}`: check the id and the log's location")]
    UnknownOpening(String),
    #[error("the log has no aggregates of type `{0}`: replay it as `usher_replay::Opening`")]
    WrongAggregate(&'static str),
    #[error("the log is read-only here: send commands to usher's HTTP API")]
    ReadOnly,
    #[error("cannot buffer the events in a temporary file: {0}. Free some space, or set TMPDIR")]
    Spool(#[from] std::io::Error),
    #[error("an event cannot be converted to or from JSON: {0}")]
    Json(#[from] serde_json::Error),
}

impl From<ReplayError> for PersistenceError {
    fn from(error: ReplayError) -> Self {
        match error {
            ReplayError::Open(_) | ReplayError::Read(_) => Self::ConnectionError(error.into()),
            ReplayError::Truncated
            | ReplayError::Missing { .. }
            | ReplayError::Undecodable { .. }
            | ReplayError::BrokenChain { .. }
            | ReplayError::Json(_) => Self::DeserializationError(error.into()),
            ReplayError::UnknownOpening(_)
            | ReplayError::WrongAggregate(_)
            | ReplayError::ReadOnly
            | ReplayError::Spool(_) => Self::UnknownError(error.into()),
        }
    }
}
