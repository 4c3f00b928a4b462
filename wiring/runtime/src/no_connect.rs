//! Replaces `connect.rs` in a build without Kafka, Redis and Postgres. Every connection is refused.

use std::sync::Arc;

use usher_command::claims::SubjectKeyStore;
use usher_config::Config;
use usher_keys::KeyStore;
use usher_log::Log;

use crate::RoleError;

pub fn kafka_log(_: &Config) -> Result<Arc<dyn Log>, RoleError> {
    Err(RoleError::NoServers)
}

pub fn key_store(_: &Config) -> Result<KeyStore, RoleError> {
    Err(RoleError::NoServers)
}

pub fn subject_keys(_: &Config) -> Result<Arc<dyn SubjectKeyStore>, RoleError> {
    Err(RoleError::NoServers)
}
