//! The roles, and how each is wired.

mod capabilities;
pub(crate) mod command;
mod health;
pub(crate) mod key;
pub(crate) mod metrics;
pub(crate) mod migrate;
mod own_address;
pub(crate) mod parts;
pub(crate) mod projector;
pub(crate) mod query;
pub(crate) mod serve;
pub(crate) mod servers;
pub(crate) mod staff;
pub(crate) mod subjects;
mod topic;
mod versions;
mod webhooks;

/// Why a role ended.
#[derive(Debug, thiserror::Error)]
pub(crate) enum RoleError {
    #[error("settings: {0}")]
    Config(#[from] crate::config::ConfigError),
    #[error("settings: {0}")]
    Setting(String),
    #[error(transparent)]
    Io(#[from] std::io::Error),
    #[error("the log: {0}; {1}")]
    Log(usher_log::embedded::OpenError, &'static str),
    #[error(transparent)]
    Start(#[from] usher_command::writer::StartError),
    #[error("{0}")]
    Other(String),
}
