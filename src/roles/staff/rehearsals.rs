//! Runs `usher rehearse` over HTTP, for operators who only have a browser. The rehearsal runs in separate
//! low-priority processes that inherit none of this instance's settings. One response streams all of its
//! output, so no later request has to reach the same instance.

use std::convert::Infallible;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use rustix::process::{Pid, Signal, kill_process_group, setpriority_pgrp};
use serde::Deserialize;
use serde_json::json;
use serde_json::value::RawValue;
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};
use tokio::sync::{Mutex, mpsc};
use tokio_util::sync::CancellationToken;
use tracing::{debug, info};
use usher_http::auth::{Keys, Right};
use usher_http::body::{LARGE_LIMIT_BYTES, Query};
use usher_http::problem::{Problem, ProblemType};
use usher_rehearsal::draft::DraftOpening;
use usher_telemetry::{spawn_blocking_in_context, spawn_in_context};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::{NoParams, read_json_body};

const MAX_VISITORS: u32 = 5_000;
const MAX_SEATS: u32 = 100_000;
const MAX_TIME_LIMIT_S: u32 = 600;
/// Time allowed for setup and the final audit, in addition to the rehearsal's own time limit.
const SETUP_AND_AUDIT_TIMEOUT: Duration = Duration::from_secs(240);
/// An empty line is sent after this long without output, so that proxies keep the connection open.
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(10);
/// The rehearsal's niceness. On a core shared with a real sale, it gets a tenth of the CPU time.
const NICENESS: i32 = 10;

#[derive(Clone)]
struct RehearsalState {
    keys: Keys,
    /// The data directory, which is the only writable path in a container.
    data_dir: PathBuf,
    run_lock: Arc<Mutex<()>>,
    stop: CancellationToken,
}

pub(super) fn routes(keys: Keys, data_dir: PathBuf, stop: CancellationToken) -> OpenApiRouter {
    OpenApiRouter::new().routes(routes!(rehearse)).with_state(RehearsalState {
        keys,
        data_dir,
        run_lock: Arc::default(),
        stop,
    })
}

/// Rehearsal parameters.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"visitors": 100, "opening": {
    "title": "Northern Lights",
    "plans": {"hall": {"name": "Hall 1", "zones": [{"rows": [{"seats": [{"seat_guid": "A1"}]}]}]}},
    "showings": [{"showing": "late", "title": "Late", "starts_at": "2099-01-01T20:00:00Z", "plan": "hall"}]
}}))]
struct RehearsalBody {
    /// The request body that would schedule the opening, with at most 100,000 seats.
    #[schema(value_type = Object)]
    opening: Box<RawValue>,
    /// Number of visitors. Defaults to 200.
    #[schema(minimum = 1, maximum = 5_000)]
    visitors: Option<u32>,
    /// Time limit in seconds, which applies even if visitors are still waiting. Defaults to 60.
    #[schema(minimum = 5, maximum = 600)]
    seconds: Option<u32>,
}

/// Rehearse a draft opening, isolated from real openings. Aborting the request stops the rehearsal.
#[utoipa::path(
    post, path = "/v1/rehearsals", tag = "console",
    security(("operator" = [])),
    request_body = RehearsalBody,
    responses(
        (status = 200, body = String, content_type = "application/x-ndjson",
            description = "JSON Lines, with blank lines: `progress` every second, then `report` or `failed`"),
        (status = 409, description = "Problem `rehearsal-running`"),
        (status = 503, description = "Problem `rehearsal-unavailable`")
    )
)]
async fn rehearse(
    State(state): State<RehearsalState>,
    _: Query<NoParams>,
    request: Request,
) -> Result<Response, Problem> {
    let RehearsalState { keys, data_dir, run_lock, stop } = state;
    let by = Arc::clone(keys.caller(request.headers())?.authorize(Right::Manage, None)?);
    let body: RehearsalBody = read_json_body::<_, LARGE_LIMIT_BYTES>(request).await?;
    let visitors = require_in_range("visitors", body.visitors.unwrap_or(200), 1, MAX_VISITORS)?;
    let seconds = require_in_range("seconds", body.seconds.unwrap_or(60), 5, MAX_TIME_LIMIT_S)?;

    let run_guard = run_lock.try_lock_owned().map_err(|_| Problem::of(ProblemType::RehearsalRunning))?;
    let starting = spawn_blocking_in_context(move || {
        let draft =
            DraftOpening::parse(body.opening.get()).map_err(|why| Problem::invalid("opening", why))?;
        if draft.seats > MAX_SEATS {
            let why =
                format!("for more than {MAX_SEATS} seats, run `usher rehearse --draft` on another machine");
            return Err(Problem::invalid("opening", why));
        }
        RehearsalProcess::start(&data_dir, body.opening.get(), visitors, seconds).map_err(|error| {
            Problem::of(ProblemType::RehearsalUnavailable)
                .detail(format!("it cannot be started here: {error}"))
        })
    });
    let mut rehearsal = starting.await.map_err(Problem::internal)??;
    info!(%by, visitors, seconds, "starting a rehearsal");

    let (sender, mut receiver) = mpsc::channel(16);
    spawn_in_context(async move {
        let failed = |why: &str| json!({"failed": why}).to_string();
        let last = tokio::select! {
            last = rehearsal.forward_progress(&sender) => last.unwrap_or_else(|| failed("its process ended without a verdict")),
            () = tokio::time::sleep(SETUP_AND_AUDIT_TIMEOUT + Duration::from_secs(seconds.into())) => failed("it took too long"),
            () = stop.cancelled() => failed("this instance is stopping"),
            () = sender.closed() => String::new(),
        };

        // Release the lock before sending the result, so that the client can start the next rehearsal at
        // once.
        rehearsal.kill_and_wait().await;
        drop(run_guard);
        drop(sender.send_timeout(last, KEEPALIVE_INTERVAL).await);
    });

    let ended = |line: String| Ok::<_, Infallible>(line + "\n");
    let lines =
        futures::stream::poll_fn(move |context| receiver.poll_recv(context).map(|line| line.map(ended)));
    let headers = [
        ("content-type", "application/x-ndjson"),
        ("cache-control", "no-store"),
        ("x-accel-buffering", "no"),
    ];
    Ok((headers, Body::from_stream(lines)).into_response())
}

fn require_in_range(field: &str, value: u32, min: u32, max: u32) -> Result<u32, Problem> {
    let fitting = Some(value).filter(|value| (min..=max).contains(value));
    fitting.ok_or_else(|| Problem::invalid(field, format!("expected {min} to {max}")))
}

/// The process group of `usher rehearse` and the usher server that it starts.
struct RehearsalProcess {
    child: Child,
    _temp_dir: TempDir,
}

impl RehearsalProcess {
    fn start(data_dir: &Path, draft: &str, visitors: u32, seconds: u32) -> io::Result<Self> {
        let name = "usher-rehearsal-";
        let temp_dir = TempDir::with_prefix(name).or_else(|_| TempDir::with_prefix_in(name, data_dir))?;
        std::fs::write(temp_dir.path().join("draft.json"), draft)?;

        // Choose the arrival period and admission rate so that every visitor can be admitted well before the
        // time limit.
        let over = (seconds / 6).min(visitors / 100).max(4);
        let rate = (visitors * 180 / seconds).max(600);
        let figures = [("visitors", visitors), ("at-most-s", seconds), ("over", over), ("rate", rate)];

        let child = Command::new(std::env::current_exe()?)
            .args(["rehearse", "--json-lines", "--draft=draft.json", "--visit=1", "--connections=32"])
            .args(figures.map(|(name, figure)| format!("--{name}={figure}")))
            .current_dir(temp_dir.path())
            .env_clear()
            .env("TMPDIR", temp_dir.path())
            .env("USHER_LOG__PARTITIONS", "1")
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .process_group(0)
            .spawn()?;
        let rehearsal = Self { child, _temp_dir: temp_dir };

        if let Some(group) = rehearsal.process_group() {
            // Make the out-of-memory killer choose the rehearsal's processes rather than the real server.
            let marked = std::fs::write(format!("/proc/{}/oom_score_adj", group.as_raw_nonzero()), "1000");
            let lowered = setpriority_pgrp(Some(group), NICENESS);
            debug!(?marked, ?lowered, "lowering the rehearsal's priority");
        }
        Ok(rehearsal)
    }

    /// Returns the process group id, or `None` once the child was reaped and its id may be reused.
    fn process_group(&self) -> Option<Pid> {
        Pid::from_raw(self.child.id()?.try_into().ok()?)
    }

    /// Forwards progress lines to `sender` and returns the final `report` or `failed` line.
    async fn forward_progress(&mut self, sender: &mpsc::Sender<String>) -> Option<String> {
        let mut lines = BufReader::new(self.child.stdout.take()?).lines();
        loop {
            let line = match tokio::time::timeout(KEEPALIVE_INTERVAL, lines.next_line()).await {
                Ok(line) => line.ok()??,
                Err(_) => String::new(),
            };
            if line.starts_with(r#"{"report":"#) || line.starts_with(r#"{"failed":"#) {
                return Some(line);
            }
            // Drop progress lines for a slow client rather than block the rehearsal.
            drop(sender.try_send(line));
        }
    }

    fn kill(&self) {
        if let Some(Err(error)) = self.process_group().map(|group| kill_process_group(group, Signal::KILL)) {
            debug!(%error, "the rehearsal had already exited");
        }
    }

    async fn kill_and_wait(mut self) {
        self.kill();
        drop(self.child.wait().await);
    }
}

impl Drop for RehearsalProcess {
    fn drop(&mut self) {
        self.kill();
    }
}
