//! Sessions on an instance that does not own the room.
//!
//! It accepts an authentic cookie without waiting for the owner, and reports it
//! in the next batch. The owner answers with the visits that have ended, whose
//! cookies are refused from then on.

use std::collections::HashMap;
use std::time::Duration;

use futures::{StreamExt, stream};
use parking_lot::{Mutex, MutexGuard};
use serde::{Deserialize, Serialize};
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;
use usher_http::problem::Problem;

use super::room::Status;
use super::session::Session;
use super::site::Site;
use crate::http::forward::PostError;
use crate::http::problems;
use crate::writer::Owner;

/// The route between instances. It is safe to expose: a report grants nothing that its cookies do not.
pub(super) const PATH: &str = "/gate/activity";
/// So many cookies fit into a small request body.
const BATCH: usize = 200;
const BATCHES_AT_ONCE: usize = 16;
const ANSWER_WITHIN: Duration = Duration::from_secs(3);
const SHARDS: usize = 16;

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Report {
    pub(super) site: String,
    active: Vec<Active>,
}

#[derive(Debug, Serialize, Deserialize)]
struct Active {
    cookie: String,
    is_done: bool,
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Answer {
    status: Status,
    /// Tickets whose visits have ended, each with its cookie's expiry.
    ended: HashMap<Ticket, Timestamp>,
}

/// Bounded by the number of authentic cookies that have not expired.
#[derive(Default)]
pub(super) struct Activity([Mutex<Shard>; SHARDS]);

#[derive(Default)]
struct Shard {
    unreported: HashMap<Ticket, Active>,
    ended: HashMap<Ticket, Timestamp>,
}

impl Activity {
    fn shard(&self, ticket: &Ticket) -> MutexGuard<'_, Shard> {
        self.0[usize::from(ticket.0[0]) % SHARDS].lock()
    }

    /// Queues a request for the next report. Returns false if its visit is known to have ended.
    pub(super) fn record(&self, session: &Session, cookie: &str, is_done: bool) -> bool {
        let mut shard = self.shard(&session.ticket);
        // An ended visit is reported too, in case that verdict came from an owner that had been replaced.
        let active = || Active { cookie: cookie.to_owned(), is_done };
        shard.unreported.entry(session.ticket).or_insert_with(active).is_done |= is_done;
        !shard.ended.contains_key(&session.ticket)
    }

    /// Takes what is to be reported, and forgets ended visits whose cookies have expired.
    fn take(&self, now: Timestamp) -> Vec<(Ticket, Active)> {
        let take = |shard: &Mutex<Shard>| {
            let mut shard = shard.lock();
            shard.ended.retain(|_, expires_at| now < *expires_at);
            std::mem::take(&mut shard.unreported)
        };
        self.0.iter().flat_map(take).collect()
    }
}

/// The owner's side of a report.
pub(super) fn hear(site: &Site, report: &Report) -> Result<Answer, Problem> {
    let status = site.owned_room().ok_or_else(problems::owner_changed)?.status();
    let has_ended = |active: &Active| {
        let session = site.verify(&active.cookie)?;
        (!site.touch(&session, active.is_done)?).then_some((session.ticket, session.expires_at))
    };
    Ok(Answer { status, ended: report.active.iter().filter_map(has_ended).collect() })
}

/// Reports the activity since the last call, and returns the room's status if its owner answered.
/// A lost report is not repeated: the visitor's next request is reported again.
pub(super) async fn report(site: &Site) -> Option<Status> {
    let mut active = site.activity.take(Timestamp::now());
    let mut batches = Vec::new();
    while active.len() > BATCH {
        batches.push(active.split_off(active.len() - BATCH));
    }
    batches.push(active);
    let answers = stream::iter(batches).map(|batch| send(site, batch)).buffer_unordered(BATCHES_AT_ONCE);
    answers.fold(None, |earlier, status| async { status.or(earlier) }).await
}

/// The room's current status, from its owner.
pub(super) async fn ask_status(site: &Site) -> Option<Status> {
    send(site, Vec::new()).await
}

async fn send(site: &Site, batch: Vec<(Ticket, Active)>) -> Option<Status> {
    let (tickets, active): (Vec<_>, _) = batch.into_iter().unzip();
    let report = Report { site: site.config.name.clone(), active };
    let answer = match (site.state.writers.owner(&site.config.opening), &site.forwarder) {
        (Owner::Other(address), Some(forwarder)) => {
            let posted = forwarder.post(&address, PATH, serde_json::to_vec(&report).ok()?.into());
            let body = tokio::time::timeout(ANSWER_WITHIN, posted).await;
            let body = body.unwrap_or(Err(PostError::TimedOut));
            let body = body.inspect_err(|fault| {
                forwarder.warn(&address, &fault.to_string(), "failed to report gate activity")
            });
            serde_json::from_slice(&body.ok()?).ok()?
        }
        _ => hear(site, &report).ok()?,
    };
    for ticket in tickets {
        let ended = &mut site.activity.shard(&ticket).ended;
        match answer.ended.get(&ticket) {
            Some(expires_at) => ended.insert(ticket, *expires_at),
            None => ended.remove(&ticket),
        };
    }
    Some(answer.status)
}
