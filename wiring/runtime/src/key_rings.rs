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

/// Builds the API keys from the settings plus `extra`, hashing those given in plaintext. The result follows
/// secret rotations.
pub fn api_keys(config: &Config, extra: Vec<KeyConfig>) -> Result<Keys, RoleError> {
    let keys = build_api_keys(config, extra.clone())?;
    let handle = keys.clone();
    config
        .rotation
        .subscribe(move |config| build_api_keys(config, extra.clone()), move |keys| handle.replace(&keys));
    Ok(keys)
}

fn build_api_keys(config: &Config, extra: Vec<KeyConfig>) -> Result<Keys, RoleError> {
    let mut keys = config.auth.keys.clone();
    let given = [
        ("operator", KeyKind::Operator, &config.auth.operator_key),
        ("merchant", KeyKind::Merchant, &config.auth.merchant_key),
    ];
    for (name, kind, key) in given {
        if !key.expose_secret().is_empty() {
            keys.push(
                Keys::config_from_plaintext(name, kind, key)
                    .map_err(|error| RoleError::Setting(format!("auth: {error}")))?,
            );
        }
    }
    keys.extend(extra);
    Keys::new(keys).map_err(|error| RoleError::Setting(format!("auth: {error}")))
}

/// Builds the draw key ring: the configured keys, then the `generated` one. The result follows secret
/// rotations.
pub fn draw_keys(config: &Config, generated: Option<SecretString>) -> Result<Arc<DrawKeys>, RoleError> {
    let ring = Arc::new(build_draw_keys(config, generated.clone())?);
    let handle = Arc::clone(&ring);
    config.rotation.subscribe(
        move |config| build_draw_keys(config, generated.clone()),
        move |ring| {
            if let Err(error) = handle.rotate(&ring) {
                warn!(%error, "draw.keys: cannot use the new key ring; keeping the previous one");
            }
        },
    );
    Ok(ring)
}

/// Builds the draw key ring from the current settings, without following rotations.
pub fn build_draw_keys(config: &Config, generated: Option<SecretString>) -> Result<DrawKeys, RoleError> {
    let configured = config.draw.keys.iter().map(|key| (key.id.clone(), key.secret.clone()));
    // Skip the generated key if it was copied into the settings when moving away from `serve`.
    let is_configured = |generated: &SecretString| {
        config.draw.keys.iter().any(|key| {
            key.id == GENERATED_DRAW_KEY_ID && key.secret.expose_secret() == generated.expose_secret()
        })
    };
    let generated = generated
        .filter(|generated| !is_configured(generated))
        .map(|secret| (GENERATED_DRAW_KEY_ID.to_owned(), secret));
    let ring = DrawKeys::new(configured.chain(generated).collect());
    ring.map_err(|error| RoleError::Setting(format!("draw.keys: {error}")))
}

/// Builds the pass key ring: the configured keys, then the `generated` one. The result follows secret
/// rotations.
pub fn pass_keys(config: &Config, generated: Option<SecretString>) -> Result<Arc<PassKeys>, RoleError> {
    let ring = Arc::new(build_pass_keys(config, generated.clone())?);
    let handle = Arc::clone(&ring);
    config.rotation.subscribe(
        move |config| build_pass_keys(config, generated.clone()),
        move |ring| handle.replace(&ring),
    );
    Ok(ring)
}

fn build_pass_keys(config: &Config, generated: Option<SecretString>) -> Result<PassKeys, RoleError> {
    let keys = signing_key_pairs(&config.pass.keys, generated)
        .and_then(|keys| PassKeys::new(&config.pass.issuer, keys));
    keys.map_err(|error| RoleError::Setting(format!("pass.keys: {error}")))
}

/// Returns the configured keys as `(id, secret)` pairs, followed by the `generated` one unless it is among
/// them.
pub fn signing_key_pairs(
    configured: &[SigningKey],
    generated: Option<SecretString>,
) -> Result<Vec<(String, SecretString)>, KeyRingError> {
    let mut keys: Vec<_> = configured.iter().map(|key| (key.id.clone(), key.secret.clone())).collect();
    if let Some(secret) = generated {
        let id = key_ring::derive_key_id(&secret)?;
        if keys.iter().all(|(configured, _)| *configured != id) {
            keys.push((id, secret));
        }
    }
    Ok(keys)
}

/// Builds the receipt key ring: the configured keys, then the `generated` one. The result follows secret
/// rotations.
pub fn receipt_keys(config: &Config, generated: Option<SecretString>) -> Result<Arc<ReceiptKeys>, RoleError> {
    let ring = Arc::new(build_receipt_keys(config, generated.clone())?);
    let handle = Arc::clone(&ring);
    config.rotation.subscribe(
        move |config| build_receipt_keys(config, generated.clone()),
        move |ring| handle.replace(&ring),
    );
    Ok(ring)
}

fn build_receipt_keys(config: &Config, generated: Option<SecretString>) -> Result<ReceiptKeys, RoleError> {
    if config.receipt.keys.is_empty() && generated.is_none() {
        return Err(RoleError::Setting(
            "receipt.keys (USHER_RECEIPT__KEYS): required, because it signs the tickets' codes; run `usher key \
             receipt` once, and give every instance `[ITS OUTPUT]`"
                .to_owned(),
        ));
    }

    let keys = signing_key_pairs(&config.receipt.keys, generated)
        .and_then(|keys| ReceiptKeys::new(&config.pass.issuer, keys));
    keys.map_err(|error| RoleError::Setting(format!("receipt.keys: {error}")))
}
