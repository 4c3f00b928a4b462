//! `usher key`: generates keys.

use std::process::ExitCode;

use secrecy::{ExposeSecret, SecretString};
use usher_http::{auth, key_ring};
use usher_projector::webhooks;
use usher_text::terminal;

use crate::cli::KeyKind;

/// Prints a new key and, unless `plain` is set, the settings for it. An API key's settings contain only its hash.
pub(crate) fn generate(kind: KeyKind, plain: bool) -> ExitCode {
    let kind = match kind {
        KeyKind::Operator => auth::KeyKind::Operator,
        KeyKind::BoxOffice => auth::KeyKind::BoxOffice,
        KeyKind::Door => auth::KeyKind::Door,
        KeyKind::Reader => auth::KeyKind::Reader,
        KeyKind::Merchant => auth::KeyKind::Merchant,
        KeyKind::Channel => auth::KeyKind::Channel,
        KeyKind::Pass | KeyKind::Receipt if plain => {
            return terminal::print(&format!("{}\n", auth::generate_secret()));
        }
        KeyKind::Pass | KeyKind::Receipt => return generate_signing_key(),
        KeyKind::Webhook => {
            return terminal::print(&format!("{}\n", webhooks::generate_secret().expose_secret()));
        }
    };

    let name = kind.name();
    let (key, config) = auth::generate_key(&format!("{name}-1"), kind);
    let key = key.expose_secret();
    let hash = config.sha256;
    if plain {
        return terminal::print(&format!("{key}\n"));
    }
    terminal::print(&format!(
        "key (shown once): {key}\nfor the settings:  {{ name = \"{name}-1\", kind = \"{name}\", sha256 = \"{hash}\" }}\n"
    ))
}

fn generate_signing_key() -> ExitCode {
    let secret = SecretString::from(auth::generate_secret());
    match key_ring::derive_key_id(&secret) {
        Ok(id) => terminal::print(&format!("{{ id = \"{id}\", secret = \"{}\" }}\n", secret.expose_secret())),
        Err(error) => terminal::fail(&error.to_string()),
    }
}
