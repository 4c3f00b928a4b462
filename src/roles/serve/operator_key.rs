//! The operator key that `serve` generates if the settings have none.

use std::fs;
use std::path::Path;

use secrecy::ExposeSecret;
use tracing::info;
use usher_backup::inventory::{OPERATOR_HASH_FILE, OPERATOR_KEY_FILE};
use usher_config::Config;
use usher_events::ids::Hash;
use usher_http::auth::{self, KeyConfig, KeyKind, Keys, Right};
use usher_keys::{KeyRegister, KeyStore};
use usher_runtime::{RoleError, key_rings, other_error};
use usher_text::{terminal, text_file};

use super::write_key_file;
use crate::welcome::KeySource;

const KEY_NAME: &str = "operator";

/// Builds the configured API keys. If none is an operator's, adds the generated one.
pub(super) async fn api_keys(config: &Config, dir: &Path) -> Result<(Keys, KeySource), RoleError> {
    let configured = key_rings::api_keys(config, Vec::new())?;
    let store = KeyStore::in_directory(dir);
    let register = store.read().await.map_err(other_error)?.unwrap_or_default();

    if configured.has_operator() {
        // A damaged hash admits nobody, so it need not stop the start.
        let stored = stored_hash(dir).ok().flatten();
        let in_use = Vec::from_iter(configured.configured().iter().map(|key| key.config().sha256));
        let register = retire_replaced(stored, &in_use, register, &store).await?;
        if hash_of_key_file(dir).is_some_and(|sha256| register.revoked().contains_key(&sha256)) {
            remove_key_file(dir)?;
        }
        return Ok((configured, KeySource::Settings));
    }

    let (sha256, source) = match stored_hash(dir)? {
        Some(sha256) if !needs_successor(sha256, &register) => (sha256, earlier_source(dir, sha256)?),
        _ => generate(config, dir)?,
    };
    retire_replaced(Some(sha256), &[sha256], register, &store).await?;

    let generated = KeyConfig {
        name: KEY_NAME.to_owned(),
        kind: KeyKind::Operator,
        sha256,
        scopes: Vec::new(),
        prefixes: Vec::new(),
    };
    Ok((key_rings::api_keys(config, vec![generated])?, source))
}

fn stored_hash(dir: &Path) -> Result<Option<Hash>, RoleError> {
    let file = dir.join(OPERATOR_HASH_FILE);
    if !file.exists() {
        return Ok(None);
    }

    let text = text_file::read(&file).map_err(RoleError::Other)?;
    text.trim().parse().map(Some).map_err(|error| RoleError::Setting(format!("{}: {error}", file.display())))
}

/// Records the `stored` hash, and revokes every generated key that is not `in_use`. Deleting a hash is not enough,
/// because a restore would bring it back.
async fn retire_replaced(
    stored: Option<Hash>,
    in_use: &[Hash],
    before: KeyRegister,
    store: &KeyStore,
) -> Result<KeyRegister, RoleError> {
    let mut register = before.clone();
    if let Some(sha256) = stored {
        register.note_generated_operator_key(sha256);
    }
    register.revoke_generated_operator_keys(in_use);

    if register != before {
        store.merge(&register).await.map_err(other_error)?;
    }
    if register.revoked().len() > before.revoked().len() {
        info!("revoked a generated operator key, because another has replaced it");
    }
    Ok(register)
}

/// Whether the key is revoked, and no key is left that could create another.
fn needs_successor(sha256: Hash, register: &KeyRegister) -> bool {
    let revoked = register.revoked();
    let creates_keys = |key: &KeyConfig| {
        !revoked.contains_key(&key.sha256) && key.rights().any(|right| right == Right::Keys)
    };

    revoked.contains_key(&sha256) && !register.created().iter().any(|(key, _)| creates_keys(key))
}

fn generate(config: &Config, dir: &Path) -> Result<(Hash, KeySource), RoleError> {
    let (key, KeyConfig { sha256, .. }) = auth::generate_key(KEY_NAME, KeyKind::Operator);
    let key = key.expose_secret();
    let store_hash = || write_key_file(dir, OPERATOR_HASH_FILE, &sha256.to_string());

    if config.auth.print_generated_key {
        remove_key_file(dir)?;
        store_hash()?;
        terminal::show(&format!("operator key (shown this once, only its hash is kept): {key}\n"));
        return Ok((sha256, KeySource::ThisStart));
    }

    // The hash comes last, so that an interrupted start leaves no key that nobody can read.
    write_key_file(dir, OPERATOR_KEY_FILE, &format!("{key}\n"))?;
    store_hash()?;
    info!(file = %dir.join(OPERATOR_KEY_FILE).display(), "generated an operator key");
    Ok((sha256, KeySource::File))
}

/// Says where an earlier start left the key. Removes a file with any other key, as after a restore.
fn earlier_source(dir: &Path, sha256: Hash) -> Result<KeySource, RoleError> {
    match hash_of_key_file(dir) {
        Some(in_file) if in_file == sha256 => Ok(KeySource::File),
        Some(_) => remove_key_file(dir).map(|()| KeySource::FirstStart),
        None => Ok(KeySource::FirstStart),
    }
}

fn hash_of_key_file(dir: &Path) -> Option<Hash> {
    let text = text_file::read(&dir.join(OPERATOR_KEY_FILE)).ok()?;
    Some(Keys::config_from_plaintext(KEY_NAME, KeyKind::Operator, &text.trim().into()).ok()?.sha256)
}

fn remove_key_file(dir: &Path) -> Result<(), RoleError> {
    let file = dir.join(OPERATOR_KEY_FILE);
    if file.exists() {
        fs::remove_file(&file).map_err(|error| other_error(format!("{}: {error}", file.display())))?;
    }
    Ok(())
}
