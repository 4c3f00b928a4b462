//! `usher audit extract` as a download. It is a `POST` because proxies send those to `command`,
//! and `query` cannot read the log.

use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::Router;
use axum::body::Body;
use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::{IntoResponse, Response};
use futures::StreamExt;
use serde::Deserialize;
use tokio::runtime::Handle;
use tokio::sync::{Mutex, mpsc};
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_backup::extract::{Chunk, ExtractWriter, Header, WriteError};
use usher_command::http::{check_whole_opening, look_up_opening};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_events::venues::VenueAccess;
use usher_http::auth::venues::authorize_at_venues;
use usher_http::auth::{Keys, Right};
use usher_http::body::{Path, Query};
use usher_http::key_ring::PublicKey;
use usher_http::problem::{Problem, ProblemType};
use usher_http::receipt::ReceiptKeys;
use usher_log::copy::LogSource;
use usher_log::record::Offset;
use usher_log::{Log, Partition};
use usher_telemetry::spawn_blocking_in_context;
use utoipa::openapi::RefOr;
use utoipa::openapi::schema::{KnownFormat, ObjectBuilder, Schema, SchemaFormat, Type};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

/// After each chunk the extraction pauses this many times as long as it worked, so it takes at most
/// a quarter of a core. A low thread priority would stall the writer whenever they share a lock.
const PAUSE_TO_WORK_RATIO: u32 = 3;
/// The longest pause between chunks; well below the minute of silence after which proxies give up.
const MAX_PAUSE: Duration = Duration::from_secs(5);
/// An extract is aborted if its client stops reading for this long.
const SEND_TIMEOUT: Duration = Duration::from_secs(60);
const MAX_EXTRACT_DURATION: Duration = Duration::from_secs(3_600);

/// The log and receipt keys from which a role makes extracts.
#[derive(Clone)]
pub(in crate::roles) struct ExtractLog {
    pub(in crate::roles) log: Arc<dyn Log>,
    pub(in crate::roles) receipts: Arc<ReceiptKeys>,
}

#[derive(Clone)]
struct ExtractsState {
    keys: Keys,
    log: Option<ExtractLog>,
    command_api: Option<Router>,
    partitions: u32,
    skipped_records: Vec<(Partition, Offset)>,
    extract_lock: Arc<Mutex<()>>,
    stop: CancellationToken,
}

pub(super) fn routes(
    keys: Keys,
    log: Option<ExtractLog>,
    command_api: Option<Router>,
    config: &Config,
    stop: CancellationToken,
) -> OpenApiRouter {
    let skipped_records = config.writer.pass_over.iter().map(|at| (at.partition, at.offset)).collect();
    let partitions = config.log.partitions;
    let extract_lock = Arc::default();
    let state = ExtractsState { keys, log, command_api, partitions, skipped_records, extract_lock, stop };
    OpenApiRouter::new().routes(routes!(download_extract)).with_state(state)
}

/// The OpenAPI schema of a downloaded log extract: a binary file.
struct ExtractFile;

impl utoipa::PartialSchema for ExtractFile {
    fn schema() -> RefOr<Schema> {
        let binary = SchemaFormat::KnownFormat(KnownFormat::Binary);
        ObjectBuilder::new().schema_type(Type::String).format(Some(binary)).into()
    }
}

impl utoipa::ToSchema for ExtractFile {}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ExtractParams {
    #[serde(default)]
    include_valid_references: bool,
}

/// Download an extract of the log for auditors. Changes nothing.
///
/// The file has this opening's records and the public receipt keys, and no private key or other opening. Every
/// `usher audit` and `usher export` command accepts it as `--log`. It includes booking and payment references, and
/// the reasons that staff gave. If an error occurs after the response has begun, the transfer is aborted.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/extracts", tag = "console",
    security(("operator" = [])),
    params(
        ("opening" = String, Path),
        ("include_valid_references" = Option<bool>, Query, description = "Make the extract although its booking \
            references still admit guests, as they do until the opening's last showing ends.")
    ),
    responses(
        (status = 200, description = "The extract, streamed", body = inline(ExtractFile),
            content_type = "application/octet-stream"),
        (status = 404, description = "Problem `unknown-opening`; `not-found` from `query` or `projector`"),
        (status = 409, description = "Problem `extract-running`: an instance makes one extract at a time"),
        (status = 422, description = "Problem `invalid`: booking references still admit guests"),
        (status = 503, description = "Problem `extract-unavailable`: the log cannot be read now")
    )
)]
async fn download_extract(
    State(state): State<ExtractsState>,
    Path(opening): Path<OpeningId>,
    Query(ExtractParams { include_valid_references }): Query<ExtractParams>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let ExtractsState { keys, log, command_api, partitions, skipped_records, extract_lock, stop } = state;
    let caller = keys.caller(&headers)?;
    let (by, venues) = authorize_at_venues(&caller, Right::Manage, &opening)?;
    let (ExtractLog { log, receipts }, command_api) =
        log.zip(command_api).ok_or_else(|| Problem::not_found("only `serve` and `command` make extracts"))?;

    // Ask the writer, because the log would tell only after the response has begun.
    let checked = match venues {
        VenueAccess::All => look_up_opening(&command_api, &opening, &headers).await?,
        VenueAccess::Only(_) => Some(check_whole_opening(&command_api, &opening, &headers).await?),
    };
    if !include_valid_references && checked.as_ref().is_some_and(|it| it.has_valid_references != Some(false))
    {
        let detail = "the extract's booking references admit guests until the opening's last showing ends: wait until \
                      then, or add `?include_valid_references=true` if its reader may have them";
        return Err(Problem::invalid("include_valid_references", detail));
    }

    let extract_lock = extract_lock
        .try_lock_owned()
        .map_err(|_| Problem::of(ProblemType::ExtractRunning).detail("try again when it has finished"))?;
    info!(%by, %opening, "making an extract");

    let disposition = format!("attachment; filename=\"{opening}.usher\"");
    let receipt_keys = public_keys(&receipts)?;
    let header = Header::new(opening.clone(), partitions, receipt_keys);
    let source = LogSource::new(log, [(header.partition(), 0)]);
    // End at the check, so that the extract lacks a first booking, or another venue's showing, that arrives meanwhile.
    let end = checked.map(|checked| checked.as_of.position(header.partition()));
    let extraction = ExtractWriter::new(header, end, skipped_records).map_err(Problem::internal)?;

    let (sender, mut receiver) = mpsc::channel(1);
    let runtime = Handle::current();
    // Use a blocking thread, because reading the embedded log blocks and hashing must not delay the workers
    // that serve visitors.
    spawn_blocking_in_context(move || {
        runtime.block_on(async {
            let last = tokio::select! {
                last = send_chunks(extraction, source, &sender) => last,
                () = tokio::time::sleep(MAX_EXTRACT_DURATION) => Err(extract_unavailable("it took too long")),
                () = stop.cancelled() => Err(extract_unavailable("this instance is stopping")),
                () = sender.closed() => return,
            };
            if let Err(problem) = &last {
                warn!(%opening, ?problem, "the extract was not completed");
            }
            // Release the lock before the last chunk, because a client with the whole file may request the
            // next one immediately.
            drop(extract_lock);
            drop(stop.run_until_cancelled(sender.send_timeout(last, SEND_TIMEOUT)).await);
        })
    });

    let first = receiver.recv().await.ok_or_else(|| Problem::internal("the extraction ended early"))??;
    // Without the last chunk the body must fail, or a client would save a truncated file.
    let rest = futures::stream::unfold(first.trailer.is_none().then_some(receiver), async |receiver| {
        let mut receiver = receiver?;
        Some(match receiver.recv().await {
            Some(Ok(Chunk { bytes, trailer })) => (Ok(bytes), trailer.is_none().then_some(receiver)),
            _ => (Err(io::Error::other("the extract was not completed")), None),
        })
    });
    let body = Body::from_stream(futures::stream::iter([Ok(first.bytes)]).chain(rest));
    let headers = [
        ("content-type", "application/octet-stream"),
        ("content-disposition", &disposition),
        ("cache-control", "no-store"),
        ("x-accel-buffering", "no"),
    ];
    Ok((headers, body).into_response())
}

/// Sends the extract's chunks to `sender`, except the last one, which it returns.
async fn send_chunks(
    mut extraction: ExtractWriter,
    mut source: LogSource,
    sender: &mpsc::Sender<Result<Chunk, Problem>>,
) -> Result<Chunk, Problem> {
    loop {
        let started = Instant::now();
        let chunk = extraction.next_chunk(&mut source).await.map_err(|error| match error {
            WriteError::UnknownOpening(_) => Problem::of(ProblemType::UnknownOpening),
            error => extract_unavailable(error.to_string()),
        })?;
        if chunk.trailer.is_some() {
            return Ok(chunk);
        }
        let pause = (started.elapsed() * PAUSE_TO_WORK_RATIO).min(MAX_PAUSE);
        let sent = sender.send_timeout(Ok(chunk), SEND_TIMEOUT).await;
        sent.map_err(|_| extract_unavailable("the client stopped reading"))?;
        tokio::time::sleep(pause).await;
    }
}

/// The keys that `/.well-known/usher-receipts.json` lists.
fn public_keys(receipts: &ReceiptKeys) -> Result<Vec<PublicKey>, Problem> {
    #[derive(Deserialize)]
    struct KeySet {
        keys: Vec<Jwk>,
    }
    #[derive(Deserialize)]
    struct Jwk {
        kid: String,
        x: String,
    }
    let KeySet { keys } = serde_json::from_slice(&receipts.published()).map_err(Problem::internal)?;
    Ok(keys.into_iter().map(|Jwk { kid, x }| PublicKey { id: kid, x }).collect())
}

fn extract_unavailable(why: impl Into<String>) -> Problem {
    Problem::of(ProblemType::ExtractUnavailable).detail(why)
}
