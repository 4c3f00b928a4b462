//! Finds the keys that `usher subjects` and `usher signing-keys` work on.

use std::fmt;
use std::fs::File;
use std::path::PathBuf;
use std::sync::Arc;

use secrecy::ExposeSecret;
use usher_backup::inventory::LOG_FILE;
use usher_backup::ownership;
use usher_command::claims::SubjectKeyStore;
use usher_config::Config;
use usher_keys::KeyStore;
use usher_runtime::{RoleError, connect, other_error};

use super::subjects;

/// Where a deployment stores its keys.
pub(super) enum KeyLocation {
    Database,
    Directory(PathBuf),
}

impl KeyLocation {
    /// Returns the database if one is configured, and otherwise the data directory. Fails if that has no log, because
    /// a wrong directory must not look like a deployment without keys.
    pub(super) fn find(config: &Config) -> Result<Self, RoleError> {
        if !config.postgres.url.expose_secret().is_empty() {
            return Ok(Self::Database);
        }
        let dir = std::path::absolute(&config.data.dir).unwrap_or_else(|_| config.data.dir.clone());
        let log = dir.join(LOG_FILE);
        match File::open(&log) {
            Ok(_) => Ok(Self::Directory(dir)),
            Err(error) => Err(other_error(format!(
                "found no data: {}: {error}; use the service's settings (--config), or set data.dir or postgres.url",
                log.display()
            ))),
        }
    }

    pub(super) fn key_store(&self, config: &Config) -> Result<KeyStore, RoleError> {
        match self {
            Self::Database => connect::key_store(config),
            Self::Directory(dir) => Ok(KeyStore::in_directory(dir)),
        }
    }

    pub(super) fn subject_keys(&self, config: &Config) -> Result<Arc<dyn SubjectKeyStore>, RoleError> {
        match self {
            Self::Database => connect::subject_keys(config),
            Self::Directory(dir) => Ok(subjects::store_in_directory(dir)),
        }
    }

    /// Gives the files that this command created to the service, which could not open them otherwise.
    pub(super) fn restore_ownership(&self) -> Result<(), RoleError> {
        match self {
            Self::Database => Ok(()),
            Self::Directory(dir) => ownership::inherit_from_directory(dir).map_err(other_error),
        }
    }
}

impl fmt::Display for KeyLocation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Database => f.write_str("the database of postgres.url"),
            Self::Directory(dir) => dir.display().fmt(f),
        }
    }
}
