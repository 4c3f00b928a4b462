//! Builds what the roles and subcommands share from the settings: connections, key rings and the HTTP
//! listener.
//!
//! Start with [`listener`] for serving, [`connect`] for Kafka, Redis and Postgres, and [`key_rings`] for
//! keys.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod clock;
#[cfg_attr(not(feature = "servers"), path = "no_connect.rs")]
pub mod connect;
mod description;
pub mod key_rings;
pub mod listener;
pub mod log_queue;
pub mod metrics;
pub mod open_files;
pub mod shutdown;

/// An error that stops a role or a subcommand.
#[derive(Debug, thiserror::Error)]
pub enum RoleError {
    #[error("settings: {}", usher_events::text::shorten_quotes(.0))]
    Config(#[from] usher_config::ConfigError),
    #[error("settings: {}", usher_events::text::shorten_quotes(.0))]
    Setting(String),
    #[error(transparent)]
    Io(#[from] std::io::Error),
    #[error("the log: {0}; {1}")]
    Log(usher_log::embedded::OpenError, &'static str),
    #[error(transparent)]
    Start(#[from] usher_command::writer::StartError),
    #[error(
        "this build has no Kafka, Redis or Postgres support: use the full build, `cargo build --release`"
    )]
    NoServers,
    #[error("{0}")]
    Other(String),
}

/// Converts any error into a [`RoleError`] that keeps only its message.
pub fn other_error(error: impl std::fmt::Display) -> RoleError {
    RoleError::Other(error.to_string())
}
