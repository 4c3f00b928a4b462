//! What subcommands do with the key register.

use clap::Subcommand;
use secrecy::ExposeSecret;
use tracing::{info, warn};
use usher_backup::inventory::{PASS_KEY, RECEIPT_KEY};
use usher_config::Config;
use usher_events::event::{KeyAction, Signs};
use usher_events::ids::OpeningId;
use usher_http::key_ring::KeyRing;
use usher_keys::KeyStore;
use usher_runtime::{RoleError, connect, failed, key_rings};
use usher_text::terminal;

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
    if has_database { connect::key_store(config) } else { Ok(KeyStore::in_directory(&config.data.dir)) }
}

/// Records that a subject key was destroyed, so that a backup does not bring it back.
pub(crate) async fn record_destroyed(config: &Config, opening: OpeningId) -> Result<(), RoleError> {
    let store = store_of(config)?;
    let Some(mut register) = store.read().await.map_err(failed)? else {
        warn!("there is no key store yet: destroy the key again after restoring a backup");
        return Ok(());
    };
    register.record(KeyAction::Destroyed { opening }, "usher subjects");
    store.merge(&register).await.map_err(failed)
}

/// Runs `usher signing-keys`.
pub(crate) async fn act(config: Config, act: SigningKeysAct) -> Result<(), RoleError> {
    let store = store_of(&config)?;
    let has_database = !matches!(store, KeyStore::Directory(_));
    let absent = || failed("no key store found: check data.dir or postgres.url");
    let mut register = store.read().await.map_err(failed)?.ok_or_else(absent)?;
    let mut keys = Vec::new();
    for (signs, name, configured, file) in [
        (Signs::Passes, "pass", &config.pass.keys, PASS_KEY),
        (Signs::Receipts, "receipt", &config.receipt.keys, RECEIPT_KEY),
    ] {
        let generated = std::fs::read_to_string(config.data.dir.join(file)).ok();
        let generated =
            generated.filter(|_| configured.is_empty() && !has_database).map(|secret| secret.trim().into());
        let ring = key_rings::ring_of(configured, generated).map_err(failed)?;
        let active = if ring.is_empty() { Vec::new() } else { KeyRing::new(ring).map_err(failed)?.active() };
        keys.extend(register.verifying(signs).into_iter().map(|key| (name, active.contains(&key), key)));
    }
    let SigningKeysAct::Remove { id } = act else {
        for (name, is_active, key) in keys {
            terminal::say(&format!(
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
