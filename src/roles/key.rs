//! Making keys.

use std::process::ExitCode;

use secrecy::{ExposeSecret, SecretString};
use usher_http::{auth, key_ring};
use usher_projector::webhooks;
use usher_text::terminal;

use crate::cli::KeyKind;

/// Prints a new key, and what to configure: of an API key only the hash is kept.
pub(crate) fn mint(kind: KeyKind) -> ExitCode {
    let kind = match kind {
        KeyKind::Operator => auth::KeyKind::Operator,
        KeyKind::BoxOffice => auth::KeyKind::BoxOffice,
        KeyKind::Door => auth::KeyKind::Door,
        KeyKind::Reader => auth::KeyKind::Reader,
        KeyKind::Merchant => auth::KeyKind::Merchant,
        KeyKind::Pass | KeyKind::Receipt => return mint_signing_key(),
        KeyKind::Webhook => return terminal::say(&format!("{}\n", webhooks::mint().expose_secret())),
    };
    let name = kind.name();
    let (key, config) = auth::mint_key(&format!("{name}-1"), kind);
    let (key, hash) = (key.expose_secret(), config.sha256);
    terminal::say(&format!(
        "key (shown once): {key}\nfor the settings:  {{ name = \"{name}-1\", kind = \"{name}\", sha256 = \"{hash}\" }}\n"
    ))
}

fn mint_signing_key() -> ExitCode {
    let secret = SecretString::from(auth::mint());
    match key_ring::id_of(&secret) {
        Ok(id) => terminal::say(&format!("{{ id = \"{id}\", secret = \"{}\" }}\n", secret.expose_secret())),
        Err(error) => terminal::fail(&error.to_string()),
    }
}
