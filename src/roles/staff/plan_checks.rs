//! `usher plan check` as an HTTP route, for the console.

use std::str::FromStr;
use std::sync::Arc;

use axum::Json;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use usher_http::auth::{Keys, Right};
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_import::encoding::{ChosenEncoding, Decoding, UploadLanguage};
use usher_import::files::ImportResult;
use usher_import::prices::{Decimal, HallMapping, PlaceNames, PriceHints, TableMapping, Unit};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::NoParams;
use super::check_queue::CheckQueue;

#[derive(Clone)]
struct PlanChecksState {
    keys: Keys,
    queue: Arc<CheckQueue>,
}

pub(super) fn routes(keys: Keys) -> OpenApiRouter {
    OpenApiRouter::new()
        .routes(routes!(check_plan))
        .with_state(PlanChecksState { keys, queue: Arc::default() })
}

/// The seating plan and price files to validate, with options for reading them.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"plan": "cm93LHNlYXQKQSwxCkEsMgo=", "hall_name": "Hall 1"}))]
struct PlanCheckBody {
    /// The plan file (JSON, CSV or xlsx), base64-encoded.
    plan: String,
    /// The name to give the hall, if the plan is a CSV or xlsx table.
    hall_name: Option<String>,
    /// Sheet with the hall, in a workbook that has several.
    plan_sheet: Option<String>,
    /// Columns of a seat list, each as `ROLE=COLUMN`, such as `row=2`.
    plan_columns: Option<Vec<String>>,
    /// What notes, words and colours in the hall's table mean, each as `MEANING=TEXT`, such as `blocked=camera`.
    plan_marks: Option<Vec<String>>,
    /// The price table (CSV or xlsx), base64-encoded. Amounts are in major units, unless `unit` is set.
    prices: Option<String>,
    /// Sheet with the prices, in a workbook that has several.
    prices_sheet: Option<String>,
    /// Currency of the price table, if neither the table nor the plan specifies one.
    #[schema(example = "EUR")]
    currency: Option<String>,
    decimal: Option<Decimal>,
    /// Column with the categories or seats: its heading, or its number from 1. For a table without one, `none` prices
    /// all categories, and `only:NAME` one.
    name_column: Option<String>,
    /// The columns with prices, by heading or number. If there are several, each is a ticket type, and the
    /// first is the default.
    price_columns: Option<Vec<String>>,
    /// Column that names the ticket type, in a table with a row for each category and type.
    type_column: Option<String>,
    /// The name of the default ticket type.
    default_type: Option<String>,
    /// The columns that name each row's price band, or `headings` if each column of prices is a band.
    band_columns: Option<Vec<String>>,
    /// The name of the band with the standard prices.
    standard_band: Option<String>,
    /// Columns of the price table to ignore, by heading or number. `comments` ignores a workbook's comments, and
    /// `line:7` the note or row in line 7.
    ignore_columns: Option<Vec<String>>,
    unit: Option<Unit>,
    /// The names of the hall's venue, to choose the rows of a price table with a `Venue` column.
    for_venue: Option<Vec<String>>,
    /// The hall's names, for a `Hall` column, in the order of precedence. Defaults to the plan's name.
    for_hall: Option<Vec<String>>,
    /// Encoding of the tables that are not Unicode. By default it is guessed, which needs `time_zone` or `language`.
    #[schema(example = "cp949")]
    encoding: Option<String>,
    language: Option<UploadLanguage>,
    /// The venue's IANA time zone, as a hint for guessing the encoding.
    time_zone: Option<String>,
}

pub(super) fn decoding(
    encoding: Option<&str>,
    language: Option<UploadLanguage>,
) -> Result<Decoding, Problem> {
    let chosen = encoding.map(ChosenEncoding::from_str).transpose();
    Ok(Decoding::new(chosen.map_err(|error| Problem::invalid("encoding", error.to_string()))?, language))
}

/// Validate a plan and its prices, returning the parsed result or all errors. Changes nothing.
#[utoipa::path(
    post, path = "/v1/plan-checks", tag = "console",
    security(("operator" = [])),
    request_body = PlanCheckBody,
    responses((status = 200, description = "Checked; the files are valid if `faults` is empty", body = ImportResult))
)]
async fn check_plan(
    State(checks): State<PlanChecksState>,
    _: Query<NoParams>,
    request: Request,
) -> Result<Response, Problem> {
    checks.keys.caller(request.headers())?.authorize(Right::Manage, None)?;
    let (body, check_guard) = checks.queue.receive::<PlanCheckBody>(request).await?;

    let hints = PriceHints { currency: body.currency, decimal: body.decimal };
    let mapping = TableMapping {
        hall: HallMapping {
            hall_name: body.hall_name,
            plan_sheet: body.plan_sheet,
            plan_columns: body.plan_columns.unwrap_or_default(),
            plan_marks: body.plan_marks.unwrap_or_default(),
        },
        decoding: decoding(body.encoding.as_deref(), body.language)?.in_zones(body.time_zone.as_deref()),
        prices_sheet: body.prices_sheet,
        name_column: body.name_column,
        price_columns: body.price_columns.unwrap_or_default(),
        type_column: body.type_column,
        default_type: body.default_type,
        band_columns: body.band_columns.unwrap_or_default(),
        standard_band: body.standard_band,
        ignore_columns: body.ignore_columns.unwrap_or_default(),
        unit: body.unit,
        place: PlaceNames { venue: at_most_few(body.for_venue), hall: at_most_few(body.for_hall) },
    };

    let plan = body.plan;
    let prices = body.prices;
    let checking = tokio::task::spawn_blocking(move || {
        let _check_guard = check_guard;
        let bytes =
            |field, text| STANDARD.decode(text).map_err(|_| Problem::invalid(field, "expected base64"));
        let plan = bytes("plan", plan)?;
        let prices = prices.map(|prices| bytes("prices", prices)).transpose()?;
        Ok(Json(ImportResult::read(&plan, prices.as_deref(), &hints, &mapping)).into_response())
    });
    checking.await.map_err(Problem::internal)?
}

/// A hall has an id, a new name and a plan. Every pair of names is looked up, so their number is bounded.
fn at_most_few(names: Option<Vec<String>>) -> Vec<String> {
    names.into_iter().flatten().take(8).collect()
}
