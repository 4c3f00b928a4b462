//! The preview of `usher schedule import` and `usher schedule template` as HTTP routes, for the console.

use std::sync::Arc;

use axum::Json;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use usher_events::time::Timestamp;
use usher_http::auth::{Keys, Right};
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_import::encoding::UploadLanguage;
use usher_import::schedule::programme_check::{PriceChange, ProgrammeChanges, ProgrammeCheck};
use usher_import::schedule::size::check_programme_size;
use usher_import::schedule::template::limits::{TemplateError, checked_templates};
use usher_import::schedule::{
    Programme, ScheduleCheck, ScheduleOptions, ScheduledShowing, TemplateLanguage, Templates,
};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::NoParams;
use super::check_queue::CheckQueue;
use super::plan_checks::decoding;

#[derive(Clone)]
struct ScheduleChecksState {
    keys: Keys,
    queue: Arc<CheckQueue>,
}

pub(super) fn routes(keys: Keys) -> OpenApiRouter {
    OpenApiRouter::new()
        .routes(routes!(check_schedule))
        .routes(routes!(check_programme))
        .routes(routes!(schedule_templates))
        .with_state(ScheduleChecksState { keys, queue: Arc::default() })
}

/// A schedule file, and the opening to compare it with.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({
    "schedule": "RmlsbSxIYWxsLERhdGUsU3RhcnQKUGFwZXIgTW9vbnMsSGFsbCAxLDIwMzYtMDMtMDIsMTk6MDAK",
    "options": {"time_zone": "Asia/Seoul"},
    "programme": {"halls": [{"plan": "hall-1", "name": "Hall 1"}]}
}))]
struct ScheduleCheckBody {
    /// The schedule (CSV or xlsx), base64-encoded.
    schedule: String,
    /// Encoding of a schedule that is not Unicode. By default it is guessed, which needs a time zone or `language`.
    #[schema(example = "cp949")]
    encoding: Option<String>,
    language: Option<UploadLanguage>,
    #[serde(default)]
    options: ScheduleOptions,
    #[serde(default)]
    programme: Programme,
}

/// Read a schedule, and list the showings that it would add or change, or all errors. Changes nothing.
#[utoipa::path(
    post, path = "/v1/schedule-checks", tag = "console",
    security(("operator" = [])),
    request_body = ScheduleCheckBody,
    responses((status = 200, description = "Checked; the file is valid if `faults` is empty", body = ScheduleCheck))
)]
async fn check_schedule(
    State(checks): State<ScheduleChecksState>,
    _: Query<NoParams>,
    request: Request,
) -> Result<Response, Problem> {
    checks.keys.caller(request.headers())?.authorize(Right::Manage, None)?;
    let (ScheduleCheckBody { schedule, encoding, language, options, programme }, check_guard) =
        checks.queue.receive(request).await?;
    check_size(&programme)?;
    if options.has_conflicting_table_purposes() {
        let remedy = "set only one of `new_standard`, `one_off_prices` and `bands_only`";
        return Err(Problem::invalid("options", remedy));
    }

    let checking = tokio::task::spawn_blocking(move || {
        let _check_guard = check_guard;
        let file = STANDARD.decode(schedule).map_err(|_| Problem::invalid("schedule", "expected base64"))?;
        let decoding = decoding(encoding.as_deref(), language)?.in_zones(options.time_zones(&programme));
        let check = ScheduleCheck::new(&file, decoding, &options, &programme, Timestamp::now());
        Ok(Json(check).into_response())
    });
    checking.await.map_err(Problem::internal)?
}

/// An opening, and the showings to add to it.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({
    "programme": {"halls": [{"plan": "hall-1", "name": "Hall 1"}], "closes_at": "2036-03-01T15:00:00Z"},
    "showings": [{"showing": "premiere", "title": "Paper Moons", "plan": "hall-1", "starts_at": "2036-03-02T10:00:00Z"}]
}))]
struct ProgrammeCheckBody {
    programme: Programme,
    /// The new showings. One whose `band` is the empty string gets its hall's standard prices.
    #[serde(default)]
    showings: Vec<ScheduledShowing>,
    /// At most one for each hall.
    #[serde(default)]
    price_changes: Vec<PriceChange>,
}

/// Check new showings or prices as an import would, and get each hall's standard prices. Changes nothing.
#[utoipa::path(
    post, path = "/v1/programme-checks", tag = "console",
    security(("operator" = [])),
    request_body = ProgrammeCheckBody,
    responses((status = 200, description = "Checked", body = ProgrammeCheck))
)]
async fn check_programme(
    State(checks): State<ScheduleChecksState>,
    _: Query<NoParams>,
    request: Request,
) -> Result<Response, Problem> {
    checks.keys.caller(request.headers())?.authorize(Right::Manage, None)?;
    let (ProgrammeCheckBody { programme, showings, price_changes }, check_guard) =
        checks.queue.receive(request).await?;
    check_size(&programme)?;
    let checking = tokio::task::spawn_blocking(move || {
        let _check_guard = check_guard;
        let changes = ProgrammeChanges { showings, price_changes };
        let check = ProgrammeCheck::new(&programme, changes, Timestamp::now())
            .map_err(|error| Problem::invalid("showings", error.to_string()))?;
        Ok(Json(check).into_response())
    });
    checking.await.map_err(Problem::internal)?
}

fn check_size(programme: &Programme) -> Result<(), Problem> {
    check_programme_size(programme).map_err(|error| Problem::invalid("programme", error.to_string()))
}

/// The opening to write as tables.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"programme": {"halls": [{"plan": "hall-1", "name": "Hall 1", "categories": ["Standard"]}]}}))]
struct ScheduleTemplatesBody {
    programme: Programme,
    #[serde(default)]
    language: TemplateLanguage,
    /// IANA time zone for showings that have none. Defaults to UTC.
    time_zone: Option<String>,
}

/// Write an opening's halls, showings and prices as CSV files, to edit and import. Changes nothing.
#[utoipa::path(
    post, path = "/v1/schedule-templates", tag = "console",
    security(("operator" = [])),
    request_body = ScheduleTemplatesBody,
    responses((status = 200, description = "The files' contents", body = Templates))
)]
async fn schedule_templates(
    State(checks): State<ScheduleChecksState>,
    _: Query<NoParams>,
    request: Request,
) -> Result<Response, Problem> {
    checks.keys.caller(request.headers())?.authorize(Right::Manage, None)?;
    let (ScheduleTemplatesBody { programme, language, time_zone }, check_guard) =
        checks.queue.receive(request).await?;
    check_size(&programme)?;
    let writing = tokio::task::spawn_blocking(move || {
        let _check_guard = check_guard;
        match checked_templates(&programme, language, time_zone.as_deref(), Timestamp::now()) {
            Ok(templates) => Ok(Json(templates).into_response()),
            Err(error @ TemplateError::UnknownTimeZone) => {
                Err(Problem::invalid("time_zone", error.to_string()))
            }
            Err(error) => Err(Problem::invalid("programme", error.to_string())),
        }
    });
    writing.await.map_err(Problem::internal)?
}
