//! Destroys an opening's subject key a configured number of days after its last showing.

use std::sync::Arc;
use std::time::Duration;

use tracing::{info, warn};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_opening::Refusal;

use super::subject_keys::SubjectKeyStore;
use crate::writer::{Owner, Read, Reply, Writers};

/// The interval between checks for expired subject keys.
const EXPIRY_CHECK_INTERVAL: Duration = Duration::from_secs(3_600);
const SECONDS_PER_DAY: u32 = 24 * 3_600;

/// Periodically destroys the subject keys of openings that ended at least `keep_days` ago. Never returns.
/// Each instance handles the openings that it owns.
pub async fn run_key_expiry(store: Arc<dyn SubjectKeyStore>, writers: Writers, keep_days: u32) {
    let mut ticks = tokio::time::interval(EXPIRY_CHECK_INTERVAL);
    ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    loop {
        ticks.tick().await;
        let destroying = destroy_expired_keys(&*store, &writers, keep_days, Timestamp::now());
        if tokio::time::timeout(EXPIRY_CHECK_INTERVAL, destroying).await.is_err() {
            warn!("cannot destroy expired subject keys: the key store is not responding; retrying");
        }
    }
}

/// Destroys the subject keys that have expired at `now`.
pub async fn destroy_expired_keys(
    store: &dyn SubjectKeyStore,
    writers: &Writers,
    keep_days: u32,
    now: Timestamp,
) {
    let openings = match store.openings().await {
        Ok(openings) => openings,
        Err(fault) => return warn!(%fault, "postponed destroying expired subject keys"),
    };
    for opening in openings {
        let Some(over_at) = opening_end_time(writers, &opening).await else { continue };
        if over_at.plus_s(keep_days.saturating_mul(SECONDS_PER_DAY)) > now {
            continue;
        }
        match store.destroy(&opening).await {
            Ok(_) => info!(%opening, keep_days, "destroyed the expired subject key of an ended opening"),
            Err(fault) => warn!(%opening, %fault, "failed to destroy an expired subject key"),
        }
    }
}

/// Returns the time at which the opening is over, or `None` if this instance does not own it.
async fn opening_end_time(writers: &Writers, opening: &OpeningId) -> Option<Timestamp> {
    if writers.owner(opening) != Owner::Me {
        return None;
    }
    match writers.read(opening, Read::end_time()).await {
        Ok((over_at, _)) => Some(over_at),
        Err(Ok(Reply::Refused { refusal, .. })) => match *refusal {
            Refusal::Archived { over_at } => Some(over_at),
            _ => None,
        },
        Err(_) => None,
    }
}
