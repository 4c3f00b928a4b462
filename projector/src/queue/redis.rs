//! Queue views in Redis.
//!
//! All keys of an opening share a hash tag, and the script that changes an opening first checks the position
//! that the change follows. A partition's checkpoint lags behind its openings' positions, so events that are
//! replayed change nothing.
//!
//! The position of each changed opening is also stored with the checkpoint. This detects a server that lost
//! an opening's latest changes but not the partition's checkpoint, or the reverse, and those events are then
//! replayed.

mod archive;
mod checkpoint;
mod connection;
mod current;
mod draw_lists;
mod encode;
mod indexer;
mod large;
mod lobby;
mod notices;
mod read;
mod rebuild;
mod small;
#[cfg(test)]
mod tests;
mod tickets;

use std::collections::HashMap;
use std::sync::Arc;

use ::redis::{
    Client, ClientTlsConfig, ConnectionAddr, ErrorKind, IntoConnectionInfo, RedisError, Script,
    ServerErrorKind, TlsCertificates,
};
use async_trait::async_trait;
use futures::{StreamExt, TryStreamExt, stream};
use parking_lot::Mutex;
use usher_events::ids::OpeningId;
use usher_log::record::Offset;
use usher_log::{Log, Partition};
use usher_outbound::rotation::Rotating;
use usher_outbound::trust;

use crate::progress::EndOffsets;
use crate::repair::Repair;
use crate::store::{
    Batch, Checkpoint, Halt, OperatorAction, PositionedEvent, Skip, Store, StoreError, ViewError,
};

use archive::Archive;
use connection::Connection;
pub use notices::{listen, publish};
use tickets::TicketReadBatcher;

/// Version of the storage layout, included in every key. A release with another layout rebuilds from the log
/// instead of misreading existing data.
const LAYOUT_VERSION: u32 = 4;
/// Maximum number of a batch's openings that are updated concurrently.
const MAX_CONCURRENT_OPENINGS: usize = 32;

/// The Lua scripts. Each is sent to Redis once and then invoked by its hash.
#[derive(Debug)]
struct Scripts {
    apply_changes: Script,
    apply_joins: Script,
    mark_numbers_absent: Script,
    write_list_chunk: Script,
    save_index: Script,
    set_checkpoint: Script,
    resume_halted: Script,
    read_tickets: Script,
    read_nth_waiting: Script,
    read_status: Script,
    read_hall_changes: Script,
    set_unclosed_openings: Script,
    rebuild: Script,
    archive: Script,
    summaries: Script,
}

/// The Redis keys of one opening.
#[derive(Debug)]
struct OpeningKeys {
    status: String,
    tickets: String,
    /// The key of the queue numbers whose visitors are not waiting. Storing these instead of the waiting ones
    /// means that a join need not update them.
    absent_numbers: String,
    /// The key of the list of lobby tickets in join order; used until the draw.
    lobby: String,
    /// The key of the states of lobby tickets that changed after joining, in join order; used until the draw.
    lobby_states: String,
    /// The key of the lobby tickets' drawn numbers, in join order.
    drawn_numbers: String,
    moved_from: String,
    moved_to: String,
    join_counts: String,
    admission_counts: String,
    /// The key of a hash that maps each showing to the log position after its last seat change, and the empty
    /// string to the position after the last change of the showing list.
    hall_changes: String,
    draw_cohort: String,
    drawn_order: String,
    /// The keys of the [`super::DrawBlock`] indexes of `draw_cohort` and `drawn_order`. A short list has
    /// none, and neither has one that was drawn by a release before 0.4.0.
    cohort_index: String,
    order_index: String,
    /// The key that stores the final states of tickets that left or were removed after the queue was archived.
    departures: String,
    /// The key that stores the queue number of each ticket in `departures` that was still waiting when it departed.
    departed_numbers: String,
    /// The key that lists the tickets in `departures` whose departure has not yet been applied to the opening's counts
    /// and to `departed_numbers`.
    unsettled_departures: String,
}

impl OpeningKeys {
    /// The Redis keys whose values grow with the number of visitors. Archiving deletes them.
    fn per_visitor_keys(&self) -> [&str; 11] {
        [
            &self.tickets,
            &self.absent_numbers,
            &self.lobby,
            &self.lobby_states,
            &self.drawn_numbers,
            &self.moved_from,
            &self.moved_to,
            &self.draw_cohort,
            &self.drawn_order,
            &self.cohort_index,
            &self.order_index,
        ]
    }

    /// Returns all keys, starting with the status key.
    fn all_keys(&self) -> Vec<&str> {
        [&*self.status, &self.join_counts, &self.admission_counts, &self.hall_changes]
            .into_iter()
            .chain(self.departure_keys())
            .chain(self.per_visitor_keys())
            .collect()
    }

    fn departure_keys(&self) -> [&str; 3] {
        [&self.departures, &self.departed_numbers, &self.unsettled_departures]
    }
}

/// Queue views in Redis. Cheap to clone.
#[derive(Clone)]
pub struct RedisQueues {
    connection: Connection,
    prefix: Arc<str>,
    scripts: Arc<Scripts>,
    /// Each opening's position, as last seen by this process.
    cached_positions: Arc<Mutex<HashMap<Partition, HashMap<OpeningId, Offset>>>>,
    ticket_reads: Arc<TicketReadBatcher>,
    archive: Option<Archive>,
}

impl std::fmt::Debug for RedisQueues {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("RedisQueues").field("prefix", &self.prefix).finish_non_exhaustive()
    }
}

/// Redis credentials that are configured separately from the URL.
#[derive(Default)]
pub struct RedisCredentials<'a> {
    /// The user name; if empty, the URL's is used.
    pub username: &'a str,
    /// The password; if empty, the URL's is used.
    pub password: &'a str,
    /// The client certificate chain and its private key, in PEM.
    pub identity: Option<(&'a str, &'a str)>,
}

/// Creates a client for the server at `url`.
pub fn client(url: &str) -> Result<Client, RedisError> {
    client_with(url, &RedisCredentials::default())
}

/// Creates a client for the server at `url`, with separately configured credentials.
pub fn client_with(url: &str, login: &RedisCredentials<'_>) -> Result<Client, RedisError> {
    let info = url.into_connection_info()?;
    let mut settings = info.redis_settings().clone();
    if !login.username.is_empty() {
        settings = settings.set_username(login.username);
    }
    if !login.password.is_empty() {
        settings = settings.set_password(login.password);
    }
    let info = info.set_redis_settings(settings);
    if !matches!(info.addr(), ConnectionAddr::TcpTls { .. }) {
        return Client::open(info);
    }
    let client_tls = login.identity.map(|(certificate, key)| ClientTlsConfig {
        client_cert: certificate.into(),
        client_key: key.into(),
    });
    let root_cert = Some(trust::authorities_in_pem().into());
    Client::build_with_tls(info, TlsCertificates { client_tls, root_cert })
}

fn versioned_prefix(prefix: &str) -> String {
    format!("{prefix}:{LAYOUT_VERSION}")
}

fn store_error(error: RedisError) -> StoreError {
    if error.code() == Some("OOM") {
        let remedy = "raise `maxmemory`, unless closed openings are about to free enough (docs/operate/troubleshooting.md)";
        return StoreError::Unavailable(format!("Redis is full (OOM): {remedy}"));
    }
    StoreError::Unavailable(format!("Redis: {error}"))
}

fn unexpected_response(what: impl std::fmt::Display) -> StoreError {
    StoreError::Unavailable(format!("Redis: {what}"))
}

fn poison_error(located: &PositionedEvent, reason: impl std::fmt::Display) -> StoreError {
    StoreError::Poison { offset: located.offset, reason: reason.to_string() }
}

impl RedisQueues {
    /// Stores views under keys that begin with `prefix`. Connects lazily, and reconnects when the connection
    /// is lost or the server is unusable.
    pub fn new(client: impl Into<Rotating<Client>>, prefix: &str) -> Result<Self, RedisError> {
        let connection = Connection::new(client.into())?;
        let scripts = Scripts {
            apply_changes: Script::new(concat!(
                include_str!("redis/flow.lua"),
                include_str!("redis/lobby.lua"),
                include_str!("redis/parts.lua"),
                include_str!("redis/departures.lua"),
                include_str!("redis/step.lua")
            )),
            apply_joins: Script::new(concat!(
                include_str!("redis/flow.lua"),
                include_str!("redis/lobby.lua"),
                include_str!("redis/join.lua")
            )),
            mark_numbers_absent: Script::new(concat!(
                include_str!("redis/parts.lua"),
                include_str!("redis/absent.lua")
            )),
            write_list_chunk: Script::new(include_str!("redis/list.lua")),
            save_index: Script::new(include_str!("redis/index.lua")),
            set_checkpoint: Script::new(include_str!("redis/place.lua")),
            resume_halted: Script::new(include_str!("redis/act.lua")),
            read_tickets: Script::new(concat!(
                include_str!("redis/lobby.lua"),
                include_str!("redis/tickets.lua")
            )),
            read_nth_waiting: Script::new(include_str!("redis/nth.lua")),
            read_status: Script::new(include_str!("redis/status.lua")),
            read_hall_changes: Script::new(include_str!("redis/halls.lua")),
            set_unclosed_openings: Script::new(concat!(
                include_str!("redis/parts.lua"),
                include_str!("redis/current.lua")
            )),
            rebuild: Script::new(concat!(include_str!("redis/full.lua"), include_str!("redis/rebuild.lua"))),
            archive: Script::new(concat!(include_str!("redis/full.lua"), include_str!("redis/archive.lua"))),
            summaries: Script::new(concat!(
                include_str!("redis/parts.lua"),
                include_str!("redis/summaries.lua")
            )),
        };

        Ok(Self {
            connection,
            prefix: versioned_prefix(prefix).into(),
            scripts: Arc::new(scripts),
            cached_positions: Arc::default(),
            ticket_reads: Arc::default(),
            archive: None,
        })
    }

    /// Returns the server's `maxmemory-policy` if it is an `allkeys-*` policy, which could evict view data.
    /// Other policies spare keys without a TTL.
    pub async fn unsafe_eviction_policy(&self) -> Result<Option<String>, StoreError> {
        let mut command = ::redis::cmd("INFO");
        let info: String =
            command.arg("memory").query_async(&mut self.connection.clone()).await.map_err(store_error)?;
        let policy = info.lines().find_map(|line| line.strip_prefix("maxmemory_policy:"));
        Ok(policy.filter(|policy| policy.starts_with("allkeys-")).map(str::to_owned))
    }

    /// Returns the number of shards in the cluster, or 1 for a standalone server.
    pub async fn shard_count(&self) -> Result<u32, StoreError> {
        let mut command = ::redis::cmd("CLUSTER");
        let info: Result<String, RedisError> =
            command.arg("INFO").query_async(&mut self.connection.clone()).await;
        let size = match &info {
            Ok(info) => info.lines().find_map(|line| line.strip_prefix("cluster_size:")),
            // A server without cluster mode rejects the command.
            Err(error) if error.kind() == ErrorKind::Server(ServerErrorKind::ResponseError) => Some("1"),
            Err(_) => None,
        };
        size.and_then(|size| size.parse().ok())
            .ok_or_else(|| unexpected_response(format!("CLUSTER INFO: {info:?}")))
    }

    fn keys(&self, opening: &OpeningId) -> OpeningKeys {
        let key = |what: &str| format!("{}:{{{opening}}}:{what}", self.prefix);
        OpeningKeys {
            status: key("status"),
            tickets: key("tickets"),
            absent_numbers: key("absent"),
            lobby: key("lobby"),
            lobby_states: key("lobby-states"),
            drawn_numbers: key("numbers"),
            moved_from: key("moved-from"),
            moved_to: key("moved-to"),
            join_counts: key("inflow"),
            admission_counts: key("outflow"),
            hall_changes: key("halls"),
            draw_cohort: key("cohort"),
            drawn_order: key("order"),
            cohort_index: key("cohort-index"),
            order_index: key("order-index"),
            departures: key("departures"),
            departed_numbers: key("departed-numbers"),
            unsettled_departures: key("unsettled"),
        }
    }

    fn cached_position(&self, partition: Partition, opening: &OpeningId) -> Offset {
        let positions = self.cached_positions.lock();
        positions.get(&partition).and_then(|cached| cached.get(opening)).copied().unwrap_or(0)
    }

    fn cache_positions(&self, partition: Partition, positions: Vec<(OpeningId, Offset)>) {
        let mut cached = self.cached_positions.lock();
        cached.entry(partition).or_default().extend(positions);
    }

    /// Discards the cached log positions of a partition's openings, because they may be stale.
    fn clear_cached_positions(&self, partition: Partition) {
        self.cached_positions.lock().remove(&partition);
    }

    /// Applies one opening's events from its current position, and returns its new position.
    async fn apply_opening(
        &self,
        partition: Partition,
        opening: &OpeningId,
        events: Vec<&PositionedEvent>,
    ) -> Result<(OpeningId, Offset), StoreError> {
        let mut position = self.cached_position(partition, opening);
        loop {
            match self.apply_from(partition, opening, &events, position).await? {
                ApplyOutcome::Applied(position) => return Ok((opening.clone(), position)),
                // Another projector has already applied some events, so continue after them.
                ApplyOutcome::PositionMismatch(stored) if stored > position => position = stored,
                ApplyOutcome::PositionMismatch(_) => return Err(StoreError::Refused),
            }
        }
    }
}

/// The result of running a script that changes an opening.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ApplyOutcome {
    /// The change was applied; holds the opening's new position.
    Applied(Offset),
    /// The change was not applied; holds the position that Redis has stored.
    PositionMismatch(Offset),
}

impl ApplyOutcome {
    /// Parses the response of a script that applied an event; on success the opening is at position `to`.
    fn from_response(response: &str, located: &PositionedEvent, to: Offset) -> Result<Self, StoreError> {
        match response {
            "OK" => Ok(Self::Applied(to)),
            other => match other.strip_prefix("POISON ") {
                Some(reason) => Err(poison_error(located, reason)),
                None => other.parse().map(Self::PositionMismatch).map_err(|_| unexpected_response(other)),
            },
        }
    }
}

#[async_trait]
impl Store for RedisQueues {
    fn projection(&self) -> &'static str {
        "queue"
    }

    async fn checkpoint(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.read_checkpoint(partition).await.map_err(store_error)
    }

    async fn recover(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.recover_checkpoint(partition).await
    }

    fn repair(&self) -> Repair<'_> {
        Repair::Rebuild(self)
    }

    async fn position(&self, partition: Partition) -> Result<Offset, StoreError> {
        self.read_position(partition).await.map_err(store_error)
    }

    async fn positions(&self, partitions: u32) -> Result<Vec<Offset>, StoreError> {
        let progress = self.progress_of(0..partitions).await;
        Ok(progress.map_err(store_error)?.into_iter().map(|progress| progress.position).collect())
    }

    async fn apply(&self, batch: &Batch) -> Result<(), StoreError> {
        let mut by_opening: HashMap<&OpeningId, Vec<&PositionedEvent>> = HashMap::new();
        for located in &batch.events {
            by_opening.entry(&located.opening).or_default().push(located);
        }
        let mut steps = Vec::with_capacity(by_opening.len());
        for (opening, events) in by_opening {
            steps.push(self.apply_opening(batch.partition, opening, events));
        }
        let applied = stream::iter(steps).buffer_unordered(MAX_CONCURRENT_OPENINGS);
        let positions: Vec<(OpeningId, Offset)> = applied.try_collect().await?;
        self.move_checkpoint(batch, &positions).await?;
        self.cache_positions(batch.partition, positions);
        Ok(())
    }

    async fn maintain(&self, log: &dyn Log, partition: Partition) {
        tokio::join!(self.run_archiver(log, partition), self.run_indexer(partition));
    }

    async fn keep_ends(&self, ends: &EndOffsets) -> Result<(), StoreError> {
        self.save_end_offsets(ends).await.map_err(store_error)
    }

    async fn stop(&self, partition: Partition, stop: &Halt) -> Result<(), StoreError> {
        self.save_halt(partition, stop).await
    }

    async fn stopped(&self, partition: Partition) -> Result<Option<Halt>, StoreError> {
        self.read_halt(partition).await
    }

    async fn go_on(
        &self,
        partition: Partition,
        skip: Option<&Skip>,
        act: &OperatorAction,
    ) -> Result<(), StoreError> {
        self.resume_halted(partition, skip, act).await
    }

    async fn acts(&self, partition: Partition) -> Result<Vec<OperatorAction>, StoreError> {
        self.read_operator_actions(partition).await
    }
}

fn view_error(error: RedisError) -> ViewError {
    ViewError { view: "queue view", reason: format!("Redis: {error}") }
}
