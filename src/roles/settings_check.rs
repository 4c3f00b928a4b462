//! `usher settings check`: finds the settings that would stop a role from starting.
//!
//! It builds what the role builds from its settings, but opens no port and changes no file, so it is safe while the
//! role is running.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use usher_backup::inventory::LOG_FILE;
use usher_backup::logs::LogStorage;
use usher_command::writer::StartError;
use usher_config::Config;
use usher_http::auth;
use usher_http::cors::Cors;
use usher_runtime::{RoleError, key_rings};

use super::capabilities::Service;
use super::{serve, shared, subjects, webhooks};
use crate::logging;

#[derive(Debug, Subcommand)]
pub(crate) enum SettingsAction {
    /// Validate the settings, e.g. before a restart.
    ///
    /// Reads the file, the environment and the secrets that they refer to. It changes nothing, and does not test
    /// whether Kafka, Redis and Postgres respond.
    Check(CheckOptions),
}

#[derive(Debug, Args)]
pub(crate) struct CheckOptions {
    /// Settings file. It takes the place of --config.
    pub(crate) file: Option<PathBuf>,
    /// The role that will use the settings.
    #[arg(long, value_enum, default_value = "serve")]
    pub(crate) role: Service,
}

/// Returns the first error that `role` would report for these settings.
pub(crate) async fn check(config: &Config, role: Service) -> Result<(), RoleError> {
    key_rings::api_keys(config, Vec::new())?;
    Cors::new(&config.http.allowed_origins)
        .map_err(|error| RoleError::Setting(format!("http.allowed_origins: {error}")))?;
    check_listen_address(config.http.listen.trim()).await?;
    logging::start_tracing(&config.trace, "settings")?;
    webhooks::receivers(config)?;

    match role {
        Service::Serve => {
            serve::reject_scheduled_exports(config)?;
            // `serve` generates the keys that are not configured.
            let stand_in = |is_missing: bool| is_missing.then(|| auth::generate_secret().into());
            key_rings::draw_keys(config, stand_in(config.draw.keys.is_empty()))?;
            key_rings::pass_keys(config, stand_in(config.pass.keys.is_empty()))?;
            key_rings::receipt_keys(config, stand_in(config.receipt.keys.is_empty()))?;
            check_command_settings(config).await?;
            check_partition_count(config)
        }
        Service::Command => {
            check_servers(config, role)?;
            config.check_timeouts()?;
            key_rings::draw_keys(config, None)?;
            key_rings::pass_keys(config, None)?;
            key_rings::receipt_keys(config, None)?;
            if !config.http.advertise.trim().is_empty() {
                shared::check_advertised_url(config.http.advertise.trim())?;
            }
            check_command_settings(config).await
        }
        Service::Projector | Service::Query => check_servers(config, role),
    }
}

/// Checks that the address resolves. It cannot be bound, because the running service has it.
async fn check_listen_address(address: &str) -> Result<(), RoleError> {
    if address.is_empty() {
        return Ok(());
    }
    let resolved = tokio::net::lookup_host(address).await;
    resolved.map(drop).map_err(|error| RoleError::Setting(format!("http.listen: {address}: {error}")))
}

/// Checks the settings that `serve` and `command` share.
async fn check_command_settings(config: &Config) -> Result<(), RoleError> {
    shared::join_rate_limits(config)?;
    let store = subjects::store_in_directory(&config.data.dir);
    subjects::claim_verifier(config, &store).await.map(drop)
}

/// Compares `log.partitions` with the log in the data directory, if there is one.
fn check_partition_count(config: &Config) -> Result<(), RoleError> {
    let file = config.data.dir.join(LOG_FILE);
    let configured = config.log.partitions;
    if !file.metadata().is_ok_and(|file| file.len() > 0) {
        return Ok(());
    }
    let actual = LogStorage::File(file, None).partitions(config)?;
    if actual == configured { Ok(()) } else { Err(StartError::PartitionCount { configured, actual }.into()) }
}

#[cfg(feature = "servers")]
fn check_servers(config: &Config, role: Service) -> Result<(), RoleError> {
    use secrecy::ExposeSecret;
    use usher_runtime::connect;

    if role != Service::Query {
        connect::kafka(config)?;
    }
    if role != Service::Command || !config.postgres.url.expose_secret().is_empty() {
        connect::postgres(config)?;
    }
    if role != Service::Command {
        connect::redis_queues(config)?;
    }
    Ok(())
}

#[cfg(not(feature = "servers"))]
fn check_servers(_: &Config, _: Service) -> Result<(), RoleError> {
    Err(RoleError::NoServers)
}
