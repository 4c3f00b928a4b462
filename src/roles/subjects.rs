//! Sets up, expires and manages subject keys, which pseudonymise the people named in claims.

use std::path::Path;
use std::sync::Arc;

use secrecy::ExposeSecret;
use tokio_util::sync::CancellationToken;
use tracing::info;
use usher_command::claims::{Claims, KeyFiles, KeyStoreError, SubjectKeyStore};
use usher_command::writer::Writers;
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_runtime::{RoleError, connect};
use usher_text::terminal;

use crate::cli::SubjectsAction;

/// Returns the subject key store in a data directory.
pub(crate) fn store_in_directory(dir: &Path) -> Arc<dyn SubjectKeyStore> {
    Arc::new(KeyFiles::new(dir.join("subjects")))
}

/// Builds the entry claim verifier from the settings.
pub(crate) async fn claim_verifier(
    config: &Config,
    store: &Arc<dyn SubjectKeyStore>,
) -> Result<Arc<Claims>, RoleError> {
    let claims = Claims::start(config.claims.issuers.clone(), Arc::clone(store)).await;
    claims.map(Arc::new).map_err(|error| RoleError::Setting(format!("claims.issuers: {error}")))
}

/// Destroys expired subject keys in the background until `stop` is cancelled.
pub(crate) fn spawn_key_expiry(
    config: &Config,
    store: Arc<dyn SubjectKeyStore>,
    writers: Writers,
    stop: CancellationToken,
) {
    let watching = usher_command::claims::run_key_expiry(store, writers, config.claims.keep_days);
    tokio::spawn(stop.run_until_cancelled_owned(watching));
}

/// Runs `usher subjects list` or `destroy`.
pub(crate) async fn run_action(config: Config, act: SubjectsAction) -> Result<(), RoleError> {
    let has_database = !config.postgres.url.expose_secret().is_empty();
    let store =
        if has_database { connect::subject_keys(&config)? } else { store_in_directory(&config.data.dir) };
    let failed = |fault: KeyStoreError| RoleError::Other(fault.to_string());
    match act {
        SubjectsAction::List => {
            for opening in store.openings().await.map_err(failed)? {
                terminal::print(&format!("{opening}\n"));
            }
        }
        SubjectsAction::Destroy { opening } => {
            let opening = OpeningId::new(&opening).map_err(|error| RoleError::Other(error.to_string()))?;
            if !store.destroy(&opening).await.map_err(failed)? {
                return Err(RoleError::Other(format!("the opening `{opening}` has no subject key")));
            }
            super::signing_keys::record_destroyed(&config, opening.clone()).await?;
            info!(%opening, "destroyed the subject key; running instances drop it within a minute");
        }
    }
    Ok(())
}
