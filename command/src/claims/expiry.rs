//! Destroys a closed opening's subject key a configured number of days after its last showing.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::timeout;
use tracing::{info, warn};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_events::time::steady::SteadyClock;

use super::subject_keys::SubjectKeyStore;
use crate::writer::{EndTime, Owner, Read, Writers};

/// The interval between checks for expired subject keys.
const EXPIRY_CHECK_INTERVAL: Duration = Duration::from_secs(3_600);
const CHECKS_PER_DAY: usize = 24;
const SECONDS_PER_DAY: u32 = 24 * 3_600;
/// How long the first check waits for partitions. With several instances, some never come to this one.
const OWNER_WAIT: Duration = Duration::from_mins(10);
const OWNER_POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Periodically destroys the subject keys of openings that ended at least `keep_days` ago. Never returns.
/// Each instance handles the openings that it owns.
pub async fn run_key_expiry(store: Arc<dyn SubjectKeyStore>, writers: Writers, keep_days: u32) {
    let mut steps = RecentSteps::default();
    steps.undo(SteadyClock::read());
    // Otherwise a machine that runs for less than an hour at a time would never destroy a key.
    drop(timeout(OWNER_WAIT, wait_until_owned(&*store, &writers)).await);

    let mut ticks = tokio::time::interval(EXPIRY_CHECK_INTERVAL);
    ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    loop {
        ticks.tick().await;
        let destroying = destroy_expired_keys(&*store, &writers, keep_days, steps.undo(SteadyClock::read()));
        if timeout(EXPIRY_CHECK_INTERVAL, destroying).await.is_err() {
            warn!("cannot destroy expired subject keys: the key store is not responding; retrying");
        }
    }
}

/// The clock's total adjustment at each check of the last day. The log shows only jumps of more than a day.
#[derive(Default)]
struct RecentSteps(VecDeque<i64>);

impl RecentSteps {
    /// Returns the time of a check without the last day's steps ahead.
    fn undo(&mut self, (now, adjustment_ms): (Timestamp, i64)) -> Timestamp {
        self.0.push_front(adjustment_ms);
        self.0.truncate(CHECKS_PER_DAY + 1);

        let lowest_ms = self.0.iter().copied().min().unwrap_or(adjustment_ms);
        Timestamp(now.0 - (adjustment_ms - lowest_ms))
    }
}

/// Destroys the subject keys that have expired at `now`, unless the log's time has just jumped.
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
        let Some(EndTime { over_at, is_closed, settled }) = opening_end_time(writers, &opening).await else {
            continue;
        };
        let expires_at = over_at.plus_s(keep_days.saturating_mul(SECONDS_PER_DAY));
        if !is_closed || expires_at > now {
            continue;
        }
        if expires_at > settled.at(now) {
            info!(%opening, "keeping an expired subject key for a day, because the time has jumped: check the clock");
            continue;
        }

        match store.destroy(&opening).await {
            Ok(_) => info!(%opening, keep_days, "destroyed the expired subject key of an ended opening"),
            Err(fault) => warn!(%opening, %fault, "failed to destroy an expired subject key"),
        }
    }
}

/// Waits until this instance owns every opening that has a key. The check reports a failure of the store.
async fn wait_until_owned(store: &dyn SubjectKeyStore, writers: &Writers) {
    let openings = store.openings().await.unwrap_or_default();
    while openings.iter().any(|opening| writers.owner(opening) != Owner::Me) {
        tokio::time::sleep(OWNER_POLL_INTERVAL).await;
    }
}

/// Returns `None` if this instance does not own the opening.
async fn opening_end_time(writers: &Writers, opening: &OpeningId) -> Option<EndTime> {
    if writers.owner(opening) != Owner::Me {
        return None;
    }
    writers.read(opening, Read::end_time()).await.ok().map(|(end_time, _)| end_time)
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR_MS: i64 = 3_600_000;

    #[test]
    fn a_step_ahead_counts_only_after_a_day_and_a_step_back_at_once() {
        let mut steps = RecentSteps::default();
        let mut check = |hour: i64, stepped_hours: i64| {
            steps.undo((Timestamp((hour + stepped_hours) * HOUR_MS), stepped_hours * HOUR_MS)).0 / HOUR_MS
        };

        assert_eq!(check(0, 0), 0);
        for hour in 1..=24 {
            assert_eq!(check(hour, 12), hour);
        }
        assert_eq!(check(25, 12), 37);
        assert_eq!(check(26, 0), 26);
    }
}
