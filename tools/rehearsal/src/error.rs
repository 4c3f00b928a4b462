//! The errors of a rehearsal.

use std::error::Error;
use std::path::PathBuf;
use std::process::ExitStatus;

/// Why a rehearsal could not run, or its report could not be written.
#[derive(Debug, thiserror::Error)]
pub(crate) enum RehearsalError {
    #[error("--opening: {0}")]
    InvalidOpeningId(#[from] usher_events::ids::InvalidId),
    #[error("`{0}`: {1}")]
    InvalidAddress(String, &'static str),
    #[error("the TLS handshake with {host} failed: {cause}")]
    Tls { host: String, cause: &'static str },
    #[error("there is no address")]
    NoAddress,
    #[error("an operator key is required to schedule the opening: set USHER_AUTH__OPERATOR_KEY")]
    NoOperatorKey,
    #[error("{0}: {1}")]
    LocalServer(&'static str, Box<dyn Error + Send + Sync>),
    #[error("usher serve ended ({status}): {output}")]
    LocalServerExited { status: ExitStatus, output: String },
    #[error("usher serve has ended: {output}")]
    LocalServerGone { output: String },
    #[error("usher serve is not ready: {output}")]
    LocalServerNotReady { output: String },
    #[error("usher serve does not stop")]
    LocalServerStopTimeout,
    #[error("an operator request failed with {status}: {body}")]
    RequestFailed { status: u16, body: String },
    #[error(
        "port {port} of {host} gave no usable response for a minute ({cause}): check the address, whether it \
         needs https://, and that usher is running"
    )]
    UnknownOutcome { host: String, port: u16, cause: String },
    #[error("whole visitors cannot load {path} ({cause}): pass the address at which fans open usher's pages")]
    PageUnavailable { path: String, cause: String },
    #[error(
        "these whole visitors need {needed} open files, but the limit is {limit}: raise it (as root, \
         `ulimit -n {needed}`), or rehearse with fewer visitors"
    )]
    OpenFileLimit { needed: u64, limit: u64 },
    #[error("the rehearsal was stopped before its first visitor arrived")]
    Stopped,
    #[error("the source report cannot be read: {0}")]
    InvalidSourceReport(serde_json::Error),
    #[error(transparent)]
    Histogram(#[from] hdrhistogram::CreationError),
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error(transparent)]
    Format(#[from] std::fmt::Error),
    #[error("{0}: {1}")]
    File(PathBuf, std::io::Error),
}

/// Why the log cannot be checked. The report prints the message in place of a verdict.
#[derive(Debug, thiserror::Error)]
pub(crate) enum LogError {
    #[error(transparent)]
    StopServer(#[from] RehearsalError),
    #[error(transparent)]
    Open(#[from] usher_log::embedded::OpenError),
    #[error(transparent)]
    Connect(#[from] usher_runtime::RoleError),
    #[error(transparent)]
    Read(#[from] usher_log::ReadError),
    #[error(transparent)]
    Invalid(#[from] usher_audit::validation::LogValidationError),
    #[error("the log gives no more records")]
    Stalled,
    #[error(
        "as the log cannot be reached: run `usher audit check` on the server, or with Kafka, set USHER_KAFKA__BROKERS"
    )]
    NoBrokers,
    #[error("as the log could not be read: {0}")]
    ReadTopic(Box<Self>),
    #[error("as the topic `{0}` has nothing of this opening: is it the right one?")]
    WrongTopic(String),
}
