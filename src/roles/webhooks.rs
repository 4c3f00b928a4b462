//! Sets up webhook delivery, and the operator routes that list and redrive webhooks.

pub(super) mod openapi;
#[cfg(test)]
mod tests;

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::{IntoResponse, Response};
use futures::FutureExt;
use serde::{Deserialize, Serialize};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tracing::{info, warn};
use usher_config::Config;
use usher_events::ids::{Actor, OpeningId};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::auth::venues::authorize_at_venues;
use usher_http::auth::{Keys, Right};
use usher_http::body;
use usher_http::problem::{Problem, ProblemType};
use usher_log::Log;
use usher_projector::lineage::checkpoint_matches_log;
use usher_projector::store::Store;
use usher_projector::webhooks::{
    self, DeliveryQueueStatus, Dispatcher, EmbeddedOutbox, Message, MessageEnricher, Outbox, OutboxError,
    Receiver, RetryPolicy, WebhookKind,
};
use usher_query::QueryState;
use usher_runtime::RoleError;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;
#[cfg(feature = "servers")]
use {usher_outbound::database::Database, usher_projector::webhooks::PostgresOutbox, usher_runtime::connect};

/// The delay before retrying an unavailable outbox.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// How long delivery waits at startup for the outbox to match the log.
const OUTBOX_CHECK_TIMEOUT: Duration = Duration::from_secs(30);
const MAX_LISTED_OPENINGS: usize = 20;

/// The webhook outbox with its receivers. It exists only if receivers are configured.
#[derive(Clone)]
pub(crate) struct Webhooks {
    outbox: Arc<dyn Outbox>,
    receivers: Arc<Vec<Receiver>>,
    retry_policy: RetryPolicy,
}

pub(super) fn receivers(config: &Config) -> Result<Option<Arc<Vec<Receiver>>>, RoleError> {
    let build = |config: &Config| {
        Receiver::from_configs(config.webhooks.receivers.clone())
            .map_err(|error| RoleError::Setting(format!("webhooks.receivers: {error}")))
    };
    let receivers = Arc::new(build(config)?);
    let current = Arc::clone(&receivers);
    config.rotation.subscribe(build, move |rotated| {
        for new in rotated {
            if let Some(receiver) = current.iter().find(|receiver| receiver.name() == new.name()) {
                receiver.replace_secrets(new);
            }
        }
    });
    Ok((!receivers.is_empty()).then_some(receivers))
}

fn retry_policy(config: &Config) -> RetryPolicy {
    let webhooks = &config.webhooks;
    RetryPolicy {
        timeout: Duration::from_secs(webhooks.timeout_s),
        refusals: webhooks.refusals,
        give_up_after: Duration::from_hours(webhooks.give_up_after_h),
        stop_when_gone: webhooks.stop_when_gone,
        ..RetryPolicy::default()
    }
}

impl Webhooks {
    /// Creates webhooks with an outbox in Postgres, or returns `None` if there are no receivers.
    #[cfg(feature = "servers")]
    pub(crate) fn in_database(config: &Config) -> Result<Option<Self>, RoleError> {
        let Some(receivers) = receivers(config)? else { return Ok(None) };
        let outbox = Arc::new(PostgresOutbox::new(connect::postgres(config)?, Arc::clone(&receivers)));
        Ok(Some(Self { outbox, receivers, retry_policy: retry_policy(config) }))
    }

    /// Creates webhooks with an outbox file in the data directory, or returns `None` if there are no
    /// receivers.
    pub(crate) fn in_directory(config: &Config, dir: &Path) -> Result<Option<Self>, RoleError> {
        let Some(receivers) = receivers(config)? else { return Ok(None) };
        let file = dir.join("webhooks.redb");
        let outbox = EmbeddedOutbox::open(&file, Arc::clone(&receivers));
        let outbox = outbox.map_err(|error| RoleError::Other(format!("{}: {error}", file.display())))?;
        Ok(Some(Self { outbox: Arc::new(outbox), receivers, retry_policy: retry_policy(config) }))
    }

    /// The projection that fills the outbox.
    pub(crate) fn projection_store(&self) -> Arc<dyn Store> {
        Arc::clone(&self.outbox) as Arc<dyn Store>
    }

    /// Registers the receivers with the outbox before anything is projected, retrying while it is
    /// unavailable. Returns false if `stop` is cancelled first.
    pub(crate) async fn register_receivers(&self, stop: &CancellationToken) -> bool {
        let names: Vec<String> = self.receivers.iter().map(|receiver| receiver.name().to_owned()).collect();
        let mut has_warned = false;
        while let Err(error) = webhooks::with_outbox_timeout(self.outbox.know(&names)).await {
            if !std::mem::replace(&mut has_warned, true) {
                warn!(%error, "waiting for the webhook outbox (`usher migrate` creates its tables)");
            }
            if stop.run_until_cancelled(tokio::time::sleep(RETRY_DELAY)).await.is_none() {
                return false;
            }
        }
        info!(receivers = names.join(", "), "started webhook delivery");
        true
    }

    /// Delivers pending webhooks until `stop` is cancelled, completed by `enricher`. The returned
    /// tracker completes after the last attempt.
    pub(crate) fn start_delivery(
        &self,
        enricher: &Arc<MessageEnricher>,
        (log, partitions): (&Arc<dyn Log>, u32),
        stop: &CancellationToken,
    ) -> Result<TaskTracker, RoleError> {
        let dispatchers = Dispatcher::for_all(&self.outbox, &self.receivers, self.retry_policy)
            .map_err(|error| RoleError::Other(error.to_string()))?;
        let tasks = TaskTracker::new();
        let checked =
            wait_until_outbox_matches_log(self.outbox(), Arc::clone(log), partitions).boxed().shared();
        for dispatcher in dispatchers {
            let checked = checked.clone();
            let stop = stop.clone();
            let dispatcher = dispatcher.with_enricher(enricher);
            tasks.spawn(async move {
                stop.run_until_cancelled(checked).await;
                dispatcher.run(stop).await;
            });
        }
        tasks.close();
        Ok(tasks)
    }

    /// The outbox, for the operator routes.
    pub(crate) fn outbox(&self) -> Arc<dyn Outbox> {
        Arc::clone(&self.outbox)
    }
}

/// Waits until the projection has turned the pending webhooks of events that a restore has lost into dead letters. Gives
/// up after `OUTBOX_CHECK_TIMEOUT`, so that one unreadable partition does not hold back all webhooks.
async fn wait_until_outbox_matches_log(outbox: Arc<dyn Outbox>, log: Arc<dyn Log>, partitions: u32) {
    let matches = async |partition| match outbox.checkpoint(partition).await {
        Ok(checkpoint) => checkpoint_matches_log(&*log, partition, checkpoint).await == Ok(true),
        Err(_) => false,
    };
    let checking = async {
        for partition in 0..partitions {
            while !matches(partition).await {
                tokio::time::sleep(RETRY_DELAY).await;
            }
        }
    };
    if tokio::time::timeout(OUTBOX_CHECK_TIMEOUT, checking).await.is_err() {
        warn!("the webhook outbox does not match the log yet; delivering its webhooks anyway");
    }
}

/// Opens the outbox for a role that only lists and redrives webhooks, and so needs no configured receivers.
#[cfg(feature = "servers")]
pub(super) fn postgres_outbox(database: Database, config: &Config) -> Result<Arc<dyn Outbox>, RoleError> {
    Ok(Arc::new(PostgresOutbox::new(database, receivers(config)?.unwrap_or_default())))
}

/// Renews the receivers of the outbox in `database` and reports its backlog as metrics, until `stop` is cancelled.
#[cfg(feature = "servers")]
pub(super) fn start_outbox_upkeep(database: Database, webhooks: &Webhooks, stop: CancellationToken) {
    let outbox = PostgresOutbox::new(database, Arc::clone(&webhooks.receivers));
    tokio::spawn(stop.clone().run_until_cancelled_owned(outbox.clone().renew_receivers()));
    tokio::spawn(stop.run_until_cancelled_owned(outbox.report_backlog()));
}

/// Builds the operator routes for webhooks. Without an outbox they report no receivers.
pub(super) fn routes(
    outbox: Option<Arc<dyn Outbox>>,
    views: Option<QueryState>,
    command_api: Option<Router>,
    keys: Keys,
) -> OpenApiRouter {
    OpenApiRouter::new().routes(routes!(webhooks)).routes(routes!(redrive)).with_state(WebhooksState {
        outbox,
        views,
        command_api,
        keys,
    })
}

#[derive(Clone)]
struct WebhooksState {
    outbox: Option<Arc<dyn Outbox>>,
    views: Option<QueryState>,
    command_api: Option<Router>,
    keys: Keys,
}

impl WebhooksState {
    /// Checks that the caller has `right` in all of `opening`, and returns the key's name.
    async fn authorize(
        &self,
        headers: &HeaderMap,
        right: Right,
        opening: &OpeningId,
    ) -> Result<Arc<str>, Problem> {
        let caller = self.keys.caller(headers)?;
        let (name, venues) = authorize_at_venues(&caller, right, opening)?;

        if !venues.is_all() {
            match (&self.views, &self.command_api) {
                (Some(views), _) => views.check_whole_opening(opening, &venues).await?,
                (None, Some(api)) => {
                    drop(usher_command::http::check_whole_opening(api, opening, headers).await?)
                }
                (None, None) => return Err(Problem::forbidden("send a venue's key to `query` or `command`")),
            }
        }
        Ok(Arc::clone(name))
    }

    /// Returns the opening's delivery queues. Undelivered webhooks are listed even for an unknown opening,
    /// because a restored log may lack the opening that they are about.
    async fn queues(&self, opening: &OpeningId) -> Result<Vec<DeliveryQueueStatus>, Problem> {
        let queues = match &self.outbox {
            Some(outbox) => outbox.lines(opening).await.map_err(outbox_unavailable)?,
            None => Vec::new(),
        };
        if queues.iter().all(|queue| queue.waiting == 0 && queue.dead_count == 0) {
            if let Some(views) = &self.views {
                views.reject_unknown_opening(opening, 0).await?;
            } else if let Some(api) = &self.command_api {
                usher_command::http::reject_unknown_opening(api, opening).await?;
            }
        }
        Ok(queues)
    }

    /// Returns the first of the other openings that have dead letters, and whose webhooks the caller may list.
    async fn dead_elsewhere(
        &self,
        headers: &HeaderMap,
        here: &OpeningId,
    ) -> Result<Vec<OpeningDeadLetters>, Problem> {
        let Some(outbox) = &self.outbox else { return Ok(Vec::new()) };

        let mut listed = Vec::new();
        for (opening, dead_count) in outbox.dead_letter_counts().await.map_err(outbox_unavailable)? {
            if listed.len() == MAX_LISTED_OPENINGS {
                break;
            }
            if opening != *here && self.authorize(headers, Right::See, &opening).await.is_ok() {
                listed.push(OpeningDeadLetters { opening, dead_count });
            }
        }
        Ok(listed)
    }
}

fn outbox_unavailable(error: OutboxError) -> Problem {
    tracing::debug!(%error, "failed to query the outbox");
    Problem::of(ProblemType::OutboxUnavailable).detail("the webhook outbox cannot be reached now")
}

/// A pending or dead-lettered webhook.
#[derive(Serialize, utoipa::ToSchema)]
struct WebhookDocument {
    /// The CloudEvent's id.
    #[schema(example = "concert-1042-0")]
    id: String,
    #[schema(value_type = String, example = "booking.confirmed")]
    r#type: WebhookKind,
    /// When the webhook was queued: the time of the event, of the redrive, or at which a long wait for the views ended.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:02:00Z")]
    since: Timestamp,
    /// Number of failed delivery attempts.
    #[schema(example = 3)]
    attempts: u32,
    /// Why the last attempt failed, or `waiting for the views`.
    #[schema(example = "answered 500 Internal Server Error")]
    fault: Option<String>,
}

impl From<Message> for WebhookDocument {
    fn from(message: Message) -> Self {
        let Message { id, kind, since, attempts, fault, .. } = message;
        Self { id, r#type: kind, since, attempts, fault }
    }
}

/// One receiver's undelivered webhooks for an opening.
#[derive(Serialize, utoipa::ToSchema)]
struct ReceiverDocument {
    /// The receiver's name in the settings.
    #[schema(example = "shop")]
    receiver: String,
    /// Number of pending webhooks.
    waiting: u64,
    /// The next webhook to be sent.
    next: Option<WebhookDocument>,
    /// Number of webhooks whose delivery was given up (dead letters).
    dead_count: u64,
    /// The first 100 dead letters, in order.
    dead: Vec<WebhookDocument>,
}

impl From<DeliveryQueueStatus> for ReceiverDocument {
    fn from(queue: DeliveryQueueStatus) -> Self {
        let DeliveryQueueStatus { receiver, waiting, next, dead, dead_count } = queue;
        let dead = dead.into_iter().map(WebhookDocument::from).collect();
        Self { receiver, waiting, next: next.map(WebhookDocument::from), dead_count, dead }
    }
}

/// An opening that has dead letters.
#[derive(Serialize, utoipa::ToSchema)]
struct OpeningDeadLetters {
    #[schema(value_type = String, example = "gangnam-week-10")]
    opening: OpeningId,
    /// Number of its dead letters, for all receivers.
    #[schema(example = 3)]
    dead_count: u64,
}

/// The webhooks of an opening.
#[derive(Serialize, utoipa::ToSchema)]
struct WebhooksDocument {
    receivers: Vec<ReceiverDocument>,
    /// With `elsewhere=true`: up to 20 other openings that have dead letters and that the key covers, ordered by id.
    /// Omitted if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    dead_elsewhere: Vec<OpeningDeadLetters>,
}

#[derive(Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
struct WebhooksParams {
    /// Also list the other openings that have dead letters
    elsewhere: Option<bool>,
}

/// List an opening's pending webhooks and dead letters.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/webhooks", tag = "webhooks",
    security(("operator" = [])),
    params(("opening" = String, Path), WebhooksParams),
    responses(
        (status = 200, description = "One entry per configured receiver", body = WebhooksDocument),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`"),
        (status = 503, description = "Problem `outbox-unavailable`")
    )
)]
async fn webhooks(
    State(state): State<WebhooksState>,
    body::Path(opening): body::Path<OpeningId>,
    body::Query(WebhooksParams { elsewhere }): body::Query<WebhooksParams>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    state.authorize(&headers, Right::See, &opening).await?;
    let receivers = state.queues(&opening).await?.into_iter().map(ReceiverDocument::from).collect();
    let dead_elsewhere =
        if elsewhere == Some(true) { state.dead_elsewhere(&headers, &opening).await? } else { Vec::new() };

    Ok(axum::Json(WebhooksDocument { receivers, dead_elsewhere }).into_response())
}

/// The number of dead letters queued for delivery again.
#[derive(Serialize, utoipa::ToSchema)]
#[schema(as = RedrivenDocument)]
struct RedriveResponse {
    #[schema(example = 3)]
    redriven: u64,
}

/// Redrive a receiver's dead letters for an opening.
///
/// They are resent in order, before pending webhooks. Safe to retry; needs no body or `Idempotency-Key`.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/webhooks/{receiver}/redrive", tag = "webhooks",
    security(("operator" = [])),
    params(("opening" = String, Path), ("receiver" = String, Path, description = "Receiver name from the settings")),
    responses(
        (status = 200, description = "Queued for delivery again", body = RedriveResponse),
        (status = 404, description = "Problem `unknown-opening` or `not-found`: there is no such opening or receiver"),
        (status = 503, description = "Problem `outbox-unavailable`")
    )
)]
async fn redrive(
    State(state): State<WebhooksState>,
    body::Path((opening, receiver)): body::Path<(OpeningId, String)>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let actor = Actor::Operator(state.authorize(&headers, Right::Manage, &opening).await?);
    let queues = state.queues(&opening).await?;
    let outbox =
        state.outbox.ok_or_else(|| Problem::not_found("no receiver is configured on this instance"))?;
    if !queues.iter().any(|queue| queue.receiver == receiver) {
        return Err(Problem::not_found("there is no such receiver"));
    }
    let redriven = outbox.redrive(&receiver, &opening).await.map_err(outbox_unavailable)?;
    info!(%opening, receiver, redriven, by = %actor, "redriving webhooks");
    Ok(axum::Json(RedriveResponse { redriven }).into_response())
}
