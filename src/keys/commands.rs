//! What subcommands do with the key register.

use clap::Subcommand;
use secrecy::ExposeSecret;
use tracing::{info, warn};
use usher_events::event::{KeyAction, KeysChanged, Signs};
use usher_events::ids::OpeningId;
use usher_http::key_ring::KeyRing;
use usher_log::tally::Tally;
use usher_reach::database::Database;

use super::{KeyStore, Register};
use crate::cli;
use crate::config::Config;
use crate::inventory::{PASS_KEY, RECEIPT_KEY};
use crate::logs::{Origin, Place, Reading, failed};
use crate::roles::{RoleError, parts, servers};

/// Works on the database if `postgres.url` is set, otherwise on the data directory.
#[derive(Debug, Clone, Subcommand)]
pub(crate) enum SigningKeysAct {
    /// List the signing keys that are kept for verification.
    List,
    /// Remove a former signing key for good. Everything it signed is refused from then on.
    Remove {
        /// The key's id, as `list` shows it.
        #[arg(allow_hyphen_values = true)]
        id: String,
    },
}

fn store_of(config: &Config) -> Result<KeyStore, RoleError> {
    let has_database = !config.postgres.url.expose_secret().is_empty();
    Ok(if has_database {
        KeyStore::Database(servers::postgres(config)?)
    } else {
        KeyStore::in_directory(&config.data.dir)
    })
}

/// Records that a subject key was destroyed, so that a backup does not bring it back.
pub(crate) async fn record_destroyed(config: &Config, opening: OpeningId) -> Result<(), RoleError> {
    let store = store_of(config)?;
    let Some(mut register) = store.read().await.map_err(failed)? else {
        warn!("there is no key register yet: destroy the key again after restoring a backup");
        return Ok(());
    };
    register.record(KeyAction::Destroyed { opening }, "usher subjects");
    store.merge(&register).await.map_err(failed)
}

/// Runs `usher signing-keys`.
pub(crate) async fn signing_keys(config: Config, act: SigningKeysAct) -> Result<(), RoleError> {
    let store = store_of(&config)?;
    let has_database = matches!(store, KeyStore::Database(_));
    let absent = || failed("no key register found: check data.dir or postgres.url");
    let mut register = store.read().await.map_err(failed)?.ok_or_else(absent)?;
    let mut keys = Vec::new();
    for (signs, name, configured, file) in [
        (Signs::Passes, "pass", &config.pass.keys, PASS_KEY),
        (Signs::Receipts, "receipt", &config.receipt.keys, RECEIPT_KEY),
    ] {
        let generated = std::fs::read_to_string(config.data.dir.join(file)).ok();
        let generated =
            generated.filter(|_| configured.is_empty() && !has_database).map(|secret| secret.trim().into());
        let ring = parts::ring_of(configured, generated).map_err(failed)?;
        let active = if ring.is_empty() { Vec::new() } else { KeyRing::new(ring).map_err(failed)?.active() };
        keys.extend(register.verifying(signs).into_iter().map(|key| (name, active.contains(&key), key)));
    }
    let SigningKeysAct::Remove { id } = act else {
        for (name, is_active, key) in keys {
            cli::say(&format!(
                "{name}\t{}\t{}\n",
                key.id,
                if is_active { "in use" } else { "verifies only" }
            ));
        }
        return Ok(());
    };
    keys.retain(|(_, _, key)| key.id == id);
    let Some((name, ..)) = keys.first() else {
        return Err(failed(format!("there is no signing key `{id}`; see `usher signing-keys list`")));
    };
    if keys.iter().all(|(_, is_active, _)| *is_active) {
        return Err(failed(format!("`{id}` is in use: first replace it in {name}.keys on every instance")));
    }
    for (_, _, key) in keys.into_iter().filter(|(_, is_active, _)| !is_active) {
        register.record(KeyAction::Removed { id: key.id, public_key: key.x }, "usher signing-keys");
    }
    store.merge(&register).await.map_err(failed)?;
    info!(id, "removed the signing key; running instances refuse it within two seconds");
    Ok(())
}

/// The key changes that the log at `place` records before `position`.
pub(crate) async fn logged(config: &Config, place: &Place, position: u64) -> Result<Register, RoleError> {
    let origin = Origin::of(config, place)?;
    // This also waits for the leaders of a topic that `migrate` has just created.
    if let Origin::Cluster(cluster) = &origin
        && cluster.ends().await?.get(&KeysChanged::PARTITION) == Some(&0)
    {
        return Ok(Register::default());
    }
    let mut tally = Tally::default();
    let mut reading = Reading::of(&origin, [(KeysChanged::PARTITION, 0)])?;
    tally.read(reading.source()).await.map_err(failed)?;
    Ok(tally
        .key_changes
        .into_iter()
        .filter(|(offset, _)| *offset < position)
        .map(|(_, change)| change)
        .collect())
}

/// Gives a new database the register from the log. Without one, roles that do not read key
/// events refuse all API keys.
pub(crate) async fn seed_database(config: &Config, database: &Database) -> Result<(), RoleError> {
    let store = KeyStore::Database(database.clone());
    if store.read().await.map_err(failed)?.is_none() {
        match logged(config, &Place::Kafka(None), u64::MAX).await {
            Ok(register) => store.merge(&register).await.map_err(failed)?,
            Err(error) => {
                warn!(%error, "cannot read key revocations from the log: `query` refuses API keys until a `command` has stored them")
            }
        }
    }
    Ok(())
}
