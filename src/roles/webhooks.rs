//! Webhooks: how they are wired, and what operators see and do about them.

pub(super) mod openapi;

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::{IntoResponse, Response};
use serde::Serialize;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tracing::{info, warn};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::auth::Keys;
use usher_http::body;
use usher_http::problem::Problem;
use usher_projector::booking::SeatNames;
use usher_projector::store::Store;
use usher_projector::webhooks::{
    self, Dispatcher, EmbeddedOutbox, Kind, LineState, Message, Outbox, OutboxError, Receiver, RetryPolicy,
};
use usher_runtime::RoleError;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;
#[cfg(feature = "servers")]
use {usher_projector::webhooks::PostgresOutbox, usher_reach::database::Database, usher_runtime::connect};

/// How long to wait before an outbox that is away is asked again.
const LOOK_AGAIN: Duration = Duration::from_secs(1);

/// The outbox with whom it is for; there is none where nobody is told.
#[derive(Clone)]
pub(crate) struct Webhooks {
    outbox: Arc<dyn Outbox>,
    receivers: Arc<Vec<Receiver>>,
    manner: RetryPolicy,
}

fn receivers(config: &Config) -> Result<Option<Arc<Vec<Receiver>>>, RoleError> {
    let make = |config: &Config| {
        Receiver::all(config.webhooks.receivers.clone())
            .map_err(|error| RoleError::Setting(format!("webhooks.receivers: {error}")))
    };
    let receivers = Arc::new(make(config)?);
    let renewing = Arc::clone(&receivers);
    config.rotation.follow(make, move |renewed| {
        for new in renewed {
            if let Some(receiver) = renewing.iter().find(|receiver| receiver.name() == new.name()) {
                receiver.sign_as(new);
            }
        }
    });
    Ok((!receivers.is_empty()).then_some(receivers))
}

fn manner(config: &Config) -> RetryPolicy {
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
    /// Over the database.
    #[cfg(feature = "servers")]
    pub(crate) fn in_database(config: &Config) -> Result<Option<Self>, RoleError> {
        let Some(receivers) = receivers(config)? else { return Ok(None) };
        let outbox = Arc::new(PostgresOutbox::new(connect::postgres(config)?, Arc::clone(&receivers)));
        Ok(Some(Self { outbox, receivers, manner: manner(config) }))
    }

    /// Over a file in the data directory.
    pub(crate) fn in_directory(config: &Config, dir: &Path) -> Result<Option<Self>, RoleError> {
        let Some(receivers) = receivers(config)? else { return Ok(None) };
        let file = dir.join("webhooks.redb");
        let outbox = EmbeddedOutbox::open(&file, Arc::clone(&receivers));
        let outbox = outbox.map_err(|error| RoleError::Other(format!("{}: {error}", file.display())))?;
        Ok(Some(Self { outbox: Arc::new(outbox), receivers, manner: manner(config) }))
    }

    /// The projection that fills the outbox.
    pub(crate) fn store(&self) -> Arc<dyn Store> {
        Arc::clone(&self.outbox) as Arc<dyn Store>
    }

    /// Makes the receivers known, before anything is projected; an outbox
    /// that is away is waited for. False: told to stop.
    pub(crate) async fn know(&self, stop: &CancellationToken) -> bool {
        let names: Vec<String> = self.receivers.iter().map(|receiver| receiver.name().to_owned()).collect();
        let mut told = false;
        while let Err(error) = webhooks::in_time(self.outbox.know(&names)).await {
            if !std::mem::replace(&mut told, true) {
                warn!(%error, "waiting for the webhook outbox (`usher migrate` creates its tables)");
            }
            if stop.run_until_cancelled(tokio::time::sleep(LOOK_AGAIN)).await.is_none() {
                return false;
            }
        }
        info!(receivers = names.join(", "), "started webhook delivery");
        true
    }

    /// Sends what waits until told to stop, with what `names` calls its seats; the
    /// tracker ends when the last attempt has.
    pub(crate) fn send(
        &self,
        names: &Arc<SeatNames>,
        stop: &CancellationToken,
    ) -> Result<TaskTracker, RoleError> {
        let couriers = Dispatcher::for_all(&self.outbox, &self.receivers, self.manner)
            .map_err(|error| RoleError::Other(error.to_string()))?;
        let tasks = TaskTracker::new();
        for courier in couriers {
            tasks.spawn(courier.naming(names).run(stop.clone()));
        }
        tasks.close();
        Ok(tasks)
    }

    /// What waits, for operators.
    pub(crate) fn outbox(&self) -> Arc<dyn Outbox> {
        Arc::clone(&self.outbox)
    }
}

/// The outbox for a role that sends nothing, and need not know the receivers.
#[cfg(feature = "servers")]
pub(super) fn outbox_in(database: Database, config: &Config) -> Result<Arc<dyn Outbox>, RoleError> {
    Ok(Arc::new(PostgresOutbox::new(database, receivers(config)?.unwrap_or_default())))
}

/// The routes for operators; without an outbox there are no receivers.
pub(super) fn routes(outbox: Option<Arc<dyn Outbox>>, keys: Keys) -> OpenApiRouter {
    OpenApiRouter::new()
        .routes(routes!(webhooks))
        .routes(routes!(redrive))
        .with_state(WebhooksState { outbox, keys })
}

#[derive(Clone)]
struct WebhooksState {
    outbox: Option<Arc<dyn Outbox>>,
    keys: Keys,
}

fn away(error: OutboxError) -> Problem {
    tracing::debug!(%error, "failed to query the outbox");
    Problem::unavailable("outbox-unavailable", "the webhook outbox cannot be reached now")
}

/// A pending or dead-lettered webhook.
#[derive(Serialize, utoipa::ToSchema)]
struct WebhookDocument {
    /// The CloudEvent's id.
    #[schema(example = "concert-1042-0")]
    id: String,
    #[schema(value_type = String, example = "booking.confirmed")]
    r#type: Kind,
    /// When it was queued: the time of the event, or of the redrive.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:02:00Z")]
    since: Timestamp,
    /// Number of failed delivery attempts.
    #[schema(example = 3)]
    attempts: u32,
    /// Why the last attempt failed.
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
    /// Number of dead letters.
    dead_count: u64,
    /// The first 100 dead letters, in order.
    dead: Vec<WebhookDocument>,
}

impl From<LineState> for ReceiverDocument {
    fn from(line: LineState) -> Self {
        let LineState { receiver, waiting, next, dead, dead_count } = line;
        let dead = dead.into_iter().map(WebhookDocument::from).collect();
        Self { receiver, waiting, next: next.map(WebhookDocument::from), dead_count, dead }
    }
}

/// The webhooks of an opening.
#[derive(Serialize, utoipa::ToSchema)]
struct WebhooksDocument {
    receivers: Vec<ReceiverDocument>,
}

/// List an opening's pending webhooks and dead letters.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/webhooks", tag = "webhooks",
    security(("operator" = [])),
    params(("opening" = String, Path)),
    responses(
        (status = 200, description = "One entry per configured receiver", body = WebhooksDocument),
        (status = 503, description = "Problem `outbox-unavailable`")
    )
)]
async fn webhooks(
    State(state): State<WebhooksState>,
    body::Path(opening): body::Path<OpeningId>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    state.keys.caller(&headers)?.reading_operator(Some(&opening))?;
    let lines = match &state.outbox {
        Some(outbox) => outbox.lines(&opening).await.map_err(away)?,
        None => Vec::new(),
    };
    let receivers = lines.into_iter().map(ReceiverDocument::from).collect();
    Ok(axum::Json(WebhooksDocument { receivers }).into_response())
}

/// The number of dead letters queued for delivery again.
#[derive(Serialize, utoipa::ToSchema)]
struct RedrivenDocument {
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
        (status = 200, description = "Queued for delivery again", body = RedrivenDocument),
        (status = 404, description = "Problem `not-found`: there is no such receiver"),
        (status = 503, description = "Problem `outbox-unavailable`")
    )
)]
async fn redrive(
    State(state): State<WebhooksState>,
    body::Path((opening, receiver)): body::Path<(OpeningId, String)>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let actor = state.keys.caller(&headers)?.operator(&opening)?;
    let outbox =
        state.outbox.ok_or_else(|| Problem::not_found("no receiver is configured on this instance"))?;
    let lines = outbox.lines(&opening).await.map_err(away)?;
    if !lines.iter().any(|line| line.receiver == receiver) {
        return Err(Problem::not_found("there is no such receiver"));
    }
    let redriven = outbox.redrive(&receiver, &opening).await.map_err(away)?;
    info!(%opening, receiver, redriven, by = %actor, "redriving webhooks");
    Ok(axum::Json(RedrivenDocument { redriven }).into_response())
}

#[cfg(test)]
mod tests {
    use axum::body::Body;
    use axum::http::{Request, header};
    use serde_json::Value;
    use tower::ServiceExt;
    use usher_http::auth::{KeyConfig, KeyKind, Scope};
    use usher_projector::webhooks::{ReceiverConfig, mint};

    use super::*;

    const OPERATOR: &str = "an-operator-key-of-at-least-32-characters";
    const READER: &str = "a-key-that-only-reads-32-characters-long";
    const ELSEWHERE: &str = "an-operator-key-that-is-for-plays-only";
    const MERCHANT: &str = "a-merchant-key-of-at-least-32-characters";

    fn keys() -> Keys {
        let key = |name, kind, text: &str| Keys::hashed(name, kind, &text.into()).unwrap();
        Keys::new(vec![
            key("desk", KeyKind::Operator, OPERATOR),
            KeyConfig { scopes: vec![Scope::Read], ..key("screen", KeyKind::Operator, READER) },
            KeyConfig { prefixes: vec!["play-".to_owned()], ..key("theatre", KeyKind::Operator, ELSEWHERE) },
            key("till", KeyKind::Merchant, MERCHANT),
        ])
        .unwrap()
    }

    #[tokio::test]
    async fn only_an_operator_of_the_opening_sees_its_webhooks_and_sends_them_again() {
        let dir = tempfile::tempdir().unwrap();
        let shop = ReceiverConfig {
            name: "shop".into(),
            url: "http://127.0.0.1:1/".into(),
            secrets: vec![mint()],
            prefixes: Vec::new(),
            types: Vec::new(),
        };
        let receivers = Arc::new(Receiver::all(vec![shop]).unwrap());
        let outbox = EmbeddedOutbox::open(&dir.path().join("webhooks.redb"), Arc::clone(&receivers)).unwrap();
        let (routes, _) = routes(Some(Arc::new(outbox)), keys()).split_for_parts();
        let (seen, redriven) =
            ("/v1/openings/concert/webhooks", "/v1/openings/concert/webhooks/shop/redrive");
        for (method, path, key, status, problem) in [
            ("GET", seen, OPERATOR, 200, ""),
            ("GET", seen, READER, 200, ""),
            ("GET", seen, "", 401, "unauthorized"),
            ("GET", seen, "somebody-somebody-somebody-somebody", 401, "unauthorized"),
            ("GET", seen, ELSEWHERE, 403, "forbidden"),
            ("GET", seen, MERCHANT, 403, "forbidden"),
            ("GET", "/v1/openings/Concert/webhooks", OPERATOR, 400, "malformed"),
            ("POST", redriven, OPERATOR, 200, ""),
            ("POST", redriven, "", 401, "unauthorized"),
            ("POST", redriven, READER, 403, "forbidden"),
            ("POST", redriven, ELSEWHERE, 403, "forbidden"),
            ("POST", redriven, MERCHANT, 403, "forbidden"),
            ("POST", redriven.replace("concert", "%00").as_str(), OPERATOR, 400, "malformed"),
            ("POST", redriven.replace("shop", "nobody").as_str(), OPERATOR, 404, "not-found"),
        ] {
            let mut request = Request::builder().method(method).uri(path);
            if !key.is_empty() {
                request = request.header(header::AUTHORIZATION, format!("Bearer {key}"));
            }
            let answer = routes.clone().oneshot(request.body(Body::empty()).unwrap()).await.unwrap();
            assert_eq!(answer.status(), status, "{method} {path} {key}");
            let body = axum::body::to_bytes(answer.into_body(), 10_000).await.unwrap();
            let body: Value = serde_json::from_slice(&body).unwrap();
            let told = body["type"].as_str().unwrap_or_default();
            assert_eq!(told.trim_start_matches("urn:usher:problem:"), problem, "{method} {path} {key}");
        }
    }
}
