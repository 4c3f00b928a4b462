//! API keys and signing keys from the settings, kept current when their secrets rotate.

use std::sync::Arc;

use secrecy::{ExposeSecret, SecretString};
use tracing::warn;
use usher_command::draw_keys::DrawKeys;
use usher_config::{Config, SigningKey};
use usher_http::auth::{KeyConfig, KeyKind, Keys};
use usher_http::key_ring::{self, KeyRingError};
use usher_http::pass::PassKeys;
use usher_http::receipt::ReceiptKeys;

use crate::RoleError;

/// The id of the draw key that `serve` generates.
pub const GENERATED_DRAW_KEY_ID: &str = "local";

/// The configured API keys, those given in clear hashed; `more` are added. Where
/// they are renewed, so are these.
pub fn keys(config: &Config, more: Vec<KeyConfig>) -> Result<Keys, RoleError> {
    let keys = keys_of(config, more.clone())?;
    let renewing = keys.clone();
    config.rotation.follow(move |config| keys_of(config, more.clone()), move |keys| renewing.replace(&keys));
    Ok(keys)
}

fn keys_of(config: &Config, more: Vec<KeyConfig>) -> Result<Keys, RoleError> {
    let mut keys = config.auth.keys.clone();
    let given = [
        ("operator", KeyKind::Operator, &config.auth.operator_key),
        ("merchant", KeyKind::Merchant, &config.auth.merchant_key),
    ];
    for (name, kind, key) in given {
        if !key.expose_secret().is_empty() {
            keys.push(
                Keys::hashed(name, kind, key)
                    .map_err(|error| RoleError::Setting(format!("auth: {error}")))?,
            );
        }
    }
    keys.extend(more);
    Keys::new(keys).map_err(|error| RoleError::Setting(format!("auth: {error}")))
}

/// The draw's key ring: as configured, and then the one that was `made`. Where
/// it is renewed, so is this.
pub fn draw_keys(config: &Config, made: Option<SecretString>) -> Result<Arc<DrawKeys>, RoleError> {
    let ring = Arc::new(draw_keys_of(config, made.clone())?);
    let renewing = Arc::clone(&ring);
    config.rotation.follow(
        move |config| draw_keys_of(config, made.clone()),
        move |ring| {
            if let Err(error) = renewing.rotate(&ring) {
                warn!(%error, "draw.keys: cannot use the new key ring; keeping the previous one");
            }
        },
    );
    Ok(ring)
}

/// The same ring, as it is now.
pub fn draw_keys_of(config: &Config, made: Option<SecretString>) -> Result<DrawKeys, RoleError> {
    let configured = config.draw.keys.iter().map(|key| (key.id.clone(), key.secret.clone()));
    // The settings of a deployment that moved from `serve` have the generated key already.
    let is_configured =
        |made: &SecretString| {
            config.draw.keys.iter().any(|key| {
                key.id == GENERATED_DRAW_KEY_ID && key.secret.expose_secret() == made.expose_secret()
            })
        };
    let made =
        made.filter(|made| !is_configured(made)).map(|secret| (GENERATED_DRAW_KEY_ID.to_owned(), secret));
    let ring = DrawKeys::new(configured.chain(made).collect());
    ring.map_err(|error| RoleError::Setting(format!("draw.keys: {error}")))
}

/// The key ring of passes: as configured, and if none is, `made`. Where it is
/// renewed, so is this.
pub fn passes(config: &Config, made: Option<SecretString>) -> Result<Arc<PassKeys>, RoleError> {
    let ring = Arc::new(passes_of(config, made.clone())?);
    let renewing = Arc::clone(&ring);
    config
        .rotation
        .follow(move |config| passes_of(config, made.clone()), move |ring| renewing.replace(&ring));
    Ok(ring)
}

fn passes_of(config: &Config, made: Option<SecretString>) -> Result<PassKeys, RoleError> {
    let keys = ring_of(&config.pass.keys, made).and_then(|keys| PassKeys::new(&config.pass.issuer, keys));
    keys.map_err(|error| RoleError::Setting(format!("pass.keys: {error}")))
}

/// The keys as configured, and `made` behind them.
pub fn ring_of(
    configured: &[SigningKey],
    made: Option<SecretString>,
) -> Result<Vec<(String, SecretString)>, KeyRingError> {
    let mut keys: Vec<_> = configured.iter().map(|key| (key.id.clone(), key.secret.clone())).collect();
    if let Some(secret) = made {
        let id = key_ring::id_of(&secret)?;
        if keys.iter().all(|(configured, _)| *configured != id) {
            keys.push((id, secret));
        }
    }
    Ok(keys)
}

/// The key ring of receipts. Without a secret it still verifies with former keys.
pub fn receipts(config: &Config, made: Option<SecretString>) -> Result<Arc<ReceiptKeys>, RoleError> {
    let ring = Arc::new(receipts_of(config, made.clone())?);
    let renewing = Arc::clone(&ring);
    config
        .rotation
        .follow(move |config| receipts_of(config, made.clone()), move |ring| renewing.replace(&ring));
    Ok(ring)
}

pub fn receipt_ring(config: &Config, keys: Vec<(String, SecretString)>) -> Result<ReceiptKeys, KeyRingError> {
    let issuer = &config.pass.issuer;
    if keys.is_empty() { Ok(ReceiptKeys::without_secrets(issuer)) } else { ReceiptKeys::new(issuer, keys) }
}

fn receipts_of(config: &Config, made: Option<SecretString>) -> Result<ReceiptKeys, RoleError> {
    let keys = ring_of(&config.receipt.keys, made).and_then(|keys| receipt_ring(config, keys));
    keys.map_err(|error| RoleError::Setting(format!("receipt.keys: {error}")))
}
