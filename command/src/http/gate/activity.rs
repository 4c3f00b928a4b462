//! Tracks gate sessions on an instance that does not own the site's waiting room.
//!
//! The instance accepts an authentic cookie without waiting for the owner, and reports it in the next batch.
//! The owner responds with the visits that have ended, whose cookies are refused from then on.

use std::collections::HashMap;
use std::time::Duration;

use axum::http::HeaderMap;
use futures::{StreamExt, stream};
use parking_lot::{Mutex, MutexGuard};
use serde::{Deserialize, Serialize};
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;
use usher_http::problem::Problem;

use super::room::RoomStatus;
use super::session::Session;
use super::site::Site;
use crate::http::forward::PostError;
use crate::http::problems;
use crate::writer::Owner;

/// The path of the activity report route between instances. It is safe to expose, because a report grants
/// nothing that its cookies do not.
pub(super) const REPORT_PATH: &str = "/gate/activity";
/// The most session cookies that one report of visitor activity lists, so that it fits the request body limit.
const MAX_COOKIES_PER_REPORT: usize = 200;
const MAX_CONCURRENT_REPORTS: usize = 16;
const REPORT_TIMEOUT: Duration = Duration::from_secs(3);
const SHARD_COUNT: usize = 16;

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct ActivityReport {
    pub(super) site: String,
    active: Vec<ActiveSession>,
}

#[derive(Debug, Serialize, Deserialize)]
struct ActiveSession {
    cookie: String,
    is_done: bool,
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct ActivityResponse {
    status: RoomStatus,
    /// Tickets whose visits have ended, each with its cookie's expiry.
    ended: HashMap<Ticket, Timestamp>,
}

/// Unreported session activity and known ended visits. Its size is bounded by the number of authentic,
/// unexpired cookies.
#[derive(Default)]
pub(super) struct ActivityBuffer([Mutex<Shard>; SHARD_COUNT]);

#[derive(Default)]
struct Shard {
    unreported_sessions: HashMap<Ticket, ActiveSession>,
    ended_visits: HashMap<Ticket, Timestamp>,
}

impl ActivityBuffer {
    fn shard(&self, ticket: &Ticket) -> MutexGuard<'_, Shard> {
        self.0[usize::from(ticket.0[0]) % SHARD_COUNT].lock()
    }

    /// Notes a session's activity for the next report. Returns false if its visit is known to have ended.
    pub(super) fn record(&self, session: &Session, cookie: &str, is_done: bool) -> bool {
        let mut shard = self.shard(&session.ticket);
        // Report activity even for an ended visit, in case an outdated owner wrongly declared it ended.
        let active = || ActiveSession { cookie: cookie.to_owned(), is_done };
        shard.unreported_sessions.entry(session.ticket).or_insert_with(active).is_done |= is_done;
        !shard.ended_visits.contains_key(&session.ticket)
    }

    /// Takes the unreported activity, and forgets ended visits whose cookies have expired.
    fn take_unreported(&self, now: Timestamp) -> Vec<(Ticket, ActiveSession)> {
        let take = |shard: &Mutex<Shard>| {
            let mut shard = shard.lock();
            shard.ended_visits.retain(|_, expires_at| now < *expires_at);
            std::mem::take(&mut shard.unreported_sessions)
        };
        self.0.iter().flat_map(take).collect()
    }
}

/// Applies an activity report on the owner, and returns the visits that have ended.
pub(super) fn apply_report(site: &Site, report: &ActivityReport) -> Result<ActivityResponse, Problem> {
    let status = site.owned_room().ok_or_else(problems::owner_changed)?.status();
    let has_ended = |active: &ActiveSession| {
        let session = site.verify_session_cookie(&active.cookie)?;
        (!site.record_activity(&session, active.is_done)?).then_some((session.ticket, session.expires_at))
    };
    Ok(ActivityResponse { status, ended: report.active.iter().filter_map(has_ended).collect() })
}

/// Reports the activity since the last call, and returns the waiting room's status if its owner responded. A
/// lost report is not retried, because the visitor's next request is reported again.
pub(super) async fn report_activity(site: &Site) -> Option<RoomStatus> {
    let mut active = site.activity.take_unreported(Timestamp::now());
    let mut batches = Vec::new();
    while active.len() > MAX_COOKIES_PER_REPORT {
        batches.push(active.split_off(active.len() - MAX_COOKIES_PER_REPORT));
    }
    batches.push(active);
    let statuses =
        stream::iter(batches).map(|batch| send_report(site, batch)).buffer_unordered(MAX_CONCURRENT_REPORTS);
    statuses.fold(None, |earlier, status| async { status.or(earlier) }).await
}

/// Like [`Site::is_inside`], but first checks the session with the partition's owner, instead of waiting for the next
/// periodic activity report.
pub(super) async fn is_inside_for_owner(site: &Site, headers: &HeaderMap) -> bool {
    if !site.is_inside(headers, false) {
        return false;
    }
    if let Some(session) = site.latest_session(headers)
        && let Some(cookie) = site.session_keys.sign(&session)
    {
        send_report(site, vec![(session.ticket, ActiveSession { cookie, is_done: false })]).await;
    }
    site.is_inside(headers, false)
}

/// Fetches the waiting room's current status from its owner.
pub(super) async fn fetch_status(site: &Site) -> Option<RoomStatus> {
    send_report(site, Vec::new()).await
}

async fn send_report(site: &Site, batch: Vec<(Ticket, ActiveSession)>) -> Option<RoomStatus> {
    let (tickets, active): (Vec<_>, _) = batch.into_iter().unzip();
    let report = ActivityReport { site: site.config.name.clone(), active };
    let response = match (site.state.writers.owner(&site.config.opening), &site.forwarder) {
        (Owner::Other(address), Some(forwarder)) => {
            let posted = forwarder.post(&address, REPORT_PATH, serde_json::to_vec(&report).ok()?.into());
            let body = tokio::time::timeout(REPORT_TIMEOUT, posted).await;
            let body = body.unwrap_or(Err(PostError::TimedOut));
            let body = body.inspect_err(|fault| {
                forwarder.warn_throttled(&address, &fault.to_string(), "failed to report gate activity")
            });
            serde_json::from_slice(&body.ok()?).ok()?
        }
        _ => apply_report(site, &report).ok()?,
    };
    for ticket in tickets {
        let ended = &mut site.activity.shard(&ticket).ended_visits;
        match response.ended.get(&ticket) {
            Some(expires_at) => ended.insert(ticket, *expires_at),
            None => ended.remove(&ticket),
        };
    }
    Some(response.status)
}
