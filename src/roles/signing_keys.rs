//! The subcommands that read and change the key register.

use clap::Subcommand;
use usher_backup::inventory::{PASS_KEY_FILE, RECEIPT_KEY_FILE};
use usher_config::Config;
use usher_events::event::{KeyAction, KeyPurpose};
use usher_events::ids::OpeningId;
use usher_http::key_ring::KeyRing;
use usher_keys::KeyStore;
use usher_runtime::{RoleError, key_rings, other_error};
use usher_text::{terminal, text_file};

use super::key_location::KeyLocation;

/// Manage signing keys, in the database if `postgres.url` is set, otherwise in the data directory.
#[derive(Debug, Clone, Subcommand)]
pub(crate) enum SigningKeysAction {
    /// List the signing keys that are kept for verification.
    List,
    /// Remove a former signing key for good. Everything it signed is refused from then on.
    Remove {
        /// The key's id, as `list` shows it.
        #[arg(allow_hyphen_values = true)]
        id: String,
    },
}

/// Records that a subject key was destroyed, so that a backup does not bring it back.
pub(super) async fn record_destroyed(store: &KeyStore, opening: OpeningId) -> Result<(), RoleError> {
    let Some(mut register) = store.read().await.map_err(other_error)? else {
        terminal::note("there is no key store yet: destroy the key again after restoring a backup");
        return Ok(());
    };
    if register.destroyed().any(|recorded| *recorded == opening) {
        return Ok(());
    }
    register.record(KeyAction::Destroyed { opening }, "usher subjects");
    store.merge(&register).await.map_err(other_error)
}

/// Runs `usher signing-keys`.
pub(crate) async fn run_action(config: Config, act: SigningKeysAction) -> Result<(), RoleError> {
    let location = KeyLocation::find(&config)?;
    let store = location.key_store(&config)?;
    let absent = || other_error(format!("found no key store in {location}: check data.dir or postgres.url"));
    let mut register = store.read().await.map_err(other_error)?.ok_or_else(absent)?;

    let mut keys = Vec::new();
    for (purpose, name, configured, file) in [
        (KeyPurpose::Passes, "pass", &config.pass.keys, PASS_KEY_FILE),
        (KeyPurpose::Receipts, "receipt", &config.receipt.keys, RECEIPT_KEY_FILE),
    ] {
        let generated = match &location {
            KeyLocation::Directory(dir) if configured.is_empty() && dir.join(file).exists() => {
                Some(text_file::read(&dir.join(file)).map_err(RoleError::Other)?.trim().into())
            }
            _ => None,
        };
        let ring = key_rings::signing_key_pairs(configured, generated).map_err(other_error)?;
        let active =
            if ring.is_empty() { Vec::new() } else { KeyRing::new(ring).map_err(other_error)?.active() };
        keys.extend(
            register.verification_keys(purpose).into_iter().map(|key| (name, active.contains(&key), key)),
        );
    }

    let SigningKeysAction::Remove { id } = act else {
        for (name, is_active, key) in keys {
            terminal::show(&format!(
                "{name}\t{}\t{}\n",
                key.id,
                if is_active { "in use" } else { "verifies only" }
            ));
        }
        return Ok(());
    };

    keys.retain(|(_, _, key)| key.id == id);
    let Some((name, ..)) = keys.first() else {
        return Err(other_error(format!("there is no signing key `{id}`; see `usher signing-keys list`")));
    };
    if keys.iter().all(|(_, is_active, _)| *is_active) {
        return Err(other_error(format!(
            "`{id}` is in use: first replace it in {name}.keys on every instance"
        )));
    }

    for (_, _, key) in keys.into_iter().filter(|(_, is_active, _)| !is_active) {
        register.record(KeyAction::Removed { id: key.id, public_key: key.x }, "usher signing-keys");
    }
    store.merge(&register).await.map_err(other_error).and(location.restore_ownership())?;
    terminal::show(&format!(
        "removed the signing key `{id}`; running instances refuse it within two seconds\n"
    ));
    Ok(())
}
