//! A protected site's periodic work: reporting activity, ending visits and replacing full openings.

use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use tracing::{info, warn};
use usher_opening::Command;

use super::activity;
use super::rollover::Rollover;
use super::room::WaitingRoom;
use super::site::Site;
use crate::presence::{OverdueCause, VisitTimeouts};

pub(super) const ROUNDS_PER_MINUTE: u64 = 120;
/// The maximum number of visits ended per round, so that the gate does not fill the writer's queue.
const MAX_VISITS_ENDED_PER_ROUND: usize = 1_024;
/// An unavailable queue is logged after this many rounds, so that a normal start is silent.
const FAILED_ROUNDS_BEFORE_WARNING: u32 = 20;

/// Runs a site's periodic work. Never returns.
pub(super) async fn run_upkeep(site: Arc<Site>) {
    let name = &site.config.name;
    let opening = &site.config.opening;
    let mut failed_rounds = 0_u32;
    let mut was_bypassed = false;
    let mut rollover = Rollover::default();

    for round in 0..=u64::MAX {
        site.session_keys.reload(site.state.passes.ring());
        site.store_status(activity::report_activity(&site).await);

        let status = site.known_status();
        let is_available = status.is_some();
        let is_bypassed = site.is_bypassed(status.as_ref());
        report_bypass(&site, std::mem::replace(&mut was_bypassed, is_bypassed), is_bypassed);

        metrics::gauge!("usher_gate_available", "site" => name.clone()).set(u8::from(is_available));
        if is_available && failed_rounds >= FAILED_ROUNDS_BEFORE_WARNING {
            info!(site = name, "the gate's queue is available again");
        }
        failed_rounds = if is_available { 0 } else { failed_rounds.saturating_add(1) };
        if failed_rounds == FAILED_ROUNDS_BEFORE_WARNING {
            warn!(
                site = name, %opening, on_failure = ?site.config.on_failure,
                "the gate's opening does not exist or has no owner; applying `on_failure`"
            );
        }

        if let Some(room) = site.owned_room() {
            rollover.advance(&site, &room, round).await;
            end_overdue_visits(&site, &room).await;
        }

        tokio::time::sleep(Duration::from_millis(60_000 / ROUNDS_PER_MINUTE)).await;
    }
}

fn report_bypass(site: &Site, was_bypassed: bool, is_bypassed: bool) {
    let name = &site.config.name;
    metrics::gauge!("usher_gate_bypass", "site" => name.clone()).set(u8::from(is_bypassed));
    match (was_bypassed, is_bypassed) {
        (false, true) => warn!(site = name, "the gate's bypass is on; everybody reaches the site"),
        (true, false) => info!(site = name, "the gate's bypass is off"),
        _ => {}
    }
}

async fn end_overdue_visits(site: &Site, room: &WaitingRoom) {
    let writers = &site.state.writers;
    let timeouts =
        VisitTimeouts { idle_timeout_s: site.config.idle_timeout_s, done_grace_s: site.config.done_grace_s };
    for opening in room.openings().iter().map(|member| &member.opening) {
        let overdue = writers.presence().overdue_visits(
            writers.partition_of(opening),
            opening,
            timeouts,
            MAX_VISITS_ENDED_PER_ROUND,
        );
        let end = |(ticket, cause)| {
            let reason = match cause {
                OverdueCause::Idle => "idle timeout",
                OverdueCause::ReachedDonePath => "done path",
            };
            site.submit_command(opening, None, reason, Command::LeaveWindow { ticket })
        };
        // Ignore failures: a visit that could not be ended is retried in the next round.
        drop(join_all(overdue.into_iter().map(end)).await);
    }
}
