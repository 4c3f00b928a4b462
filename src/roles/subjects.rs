//! Sets up, expires and manages subject keys, which pseudonymise the people named in claims.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use tokio_util::sync::CancellationToken;
use usher_audit_cli::opening_state::{LoggedState, logged_state};
use usher_command::claims::{Claims, KeyFiles, StoredKey, SubjectKeyStore};
use usher_command::writer::Writers;
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_runtime::{RoleError, other_error};
use usher_text::bounded_file::{MAX_FILE_BYTES, read_bounded};
use usher_text::terminal;

use super::key_location::KeyLocation;
use super::signing_keys;
use crate::cli::SubjectsAction;

/// How long `usher subjects destroy` searches the log for the close of the opening.
const LOG_SEARCH_TIMEOUT: Duration = Duration::from_secs(300);

/// Returns the subject key store in a data directory.
pub(crate) fn store_in_directory(dir: &Path) -> Arc<dyn SubjectKeyStore> {
    Arc::new(KeyFiles::new(dir.join("subjects")))
}

/// Builds the entry claim verifier from the settings.
pub(crate) async fn claim_verifier(
    config: &Config,
    store: &Arc<dyn SubjectKeyStore>,
) -> Result<Arc<Claims>, RoleError> {
    for file in key_set_files(config) {
        read_bounded(file, MAX_FILE_BYTES)
            .map_err(|error| RoleError::Setting(format!("claims.issuers: {}: {error}", file.display())))?;
    }

    let claims =
        Claims::start(config.claims.issuers.clone(), Arc::clone(store), config.claims.member_tickets).await;
    claims.map(Arc::new).map_err(|error| RoleError::Setting(format!("claims.issuers: {error}")))
}

/// The files from which the issuers' public keys are read.
pub(crate) fn key_set_files(config: &Config) -> impl Iterator<Item = &Path> {
    let locations = config.claims.issuers.iter().map(|issuer| issuer.jwks.as_str());
    locations.filter(|location| !location.contains("://")).map(Path::new)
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
    let location = KeyLocation::find(&config)?;
    let store = location.subject_keys(&config)?;
    match act {
        SubjectsAction::List => {
            let mut openings = store.openings().await.map_err(other_error)?;
            openings.sort();
            if openings.is_empty() {
                terminal::note(&format!("no opening has a subject key in {location}"));
            }
            terminal::show(&openings.iter().map(|opening| format!("{opening}\n")).collect::<String>());
            Ok(())
        }
        SubjectsAction::Destroy { opening, force } => {
            let destroyed = destroy(&config, &location, &*store, opening, force).await;
            destroyed.and(location.restore_ownership())
        }
    }
}

/// Destroys a subject key. Repeating this succeeds, and completes a run that was interrupted.
async fn destroy(
    config: &Config,
    location: &KeyLocation,
    store: &dyn SubjectKeyStore,
    opening: OpeningId,
    force: bool,
) -> Result<(), RoleError> {
    let has_key = store.openings().await.map_err(other_error)?.contains(&opening);
    let was_destroyed = store.destroyed().await.map_err(other_error)?.contains(&opening);

    let outcome = if was_destroyed {
        format!("the subject key of `{opening}` in {location} was already destroyed\n")
    } else if has_key {
        if !force {
            ensure_closed(&opening, search_log(config, &opening).await)?;
        }
        format!(
            "destroyed the subject key of `{opening}` in {location}; running instances drop it within a minute, and \
             the next backup erases it from its file\n"
        )
    } else {
        // Backups keep a key that was merely lost. Only the log tells such an opening from a mistyped id.
        let state = search_log(config, &opening).await;
        if !matches!(state, Ok(LoggedState::NotClosed | LoggedState::Closed)) {
            let reason = state.err().unwrap_or("the log does not have it");
            return Err(other_error(format!(
                "the opening `{opening}` has no subject key in {location}, and {reason}; see `usher subjects list`"
            )));
        }
        if !force {
            ensure_closed(&opening, state)?;
        }
        format!(
            "`{opening}` has no subject key in {location}; the next backup erases any copy from its file\n"
        )
    };

    if !store.destroy(&opening).await.map_err(other_error)? {
        store.keep(&opening, &StoredKey::Destroyed).await.map_err(other_error)?;
    }
    signing_keys::record_destroyed(&location.key_store(config)?, opening).await?;
    terminal::show(&outcome);
    Ok(())
}

/// Returns what the log records of `opening`, or why that is unknown.
async fn search_log(config: &Config, opening: &OpeningId) -> Result<LoggedState, &'static str> {
    match tokio::time::timeout(LOG_SEARCH_TIMEOUT, logged_state(config, opening)).await {
        Ok(state) => state.map_err(|_| "its log cannot be read (`usher audit check` says why)"),
        Err(_) => Err("reading its log took too long"),
    }
}

/// Fails unless the log records the close of `opening`.
fn ensure_closed(opening: &OpeningId, logged: Result<LoggedState, &str>) -> Result<(), RoleError> {
    let state = match logged {
        Ok(LoggedState::Closed) => return Ok(()),
        Ok(LoggedState::Absent | LoggedState::NotClosed) => "has not closed".to_owned(),
        Err(reason) => format!("may still be open: {reason}"),
    };

    Err(other_error(format!(
        "`{opening}` {state}. Without its key, members could not join, and guests would not be limited per address. \
         Close the opening first, or add --force"
    )))
}
