//! Routes that schedule and update openings.

use std::collections::BTreeMap;

use axum::extract::{FromRequest, Request, State};
use axum::http::StatusCode;
use axum::response::Response;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;
use serde_json::{Map, Value};
use usher_events::event::Beacon;
use usher_events::halls::HallFacts;
use usher_events::ids::{Actor, OpeningId, PlanName};
use usher_events::plan::{Plan, SeatDetails, Showing, Titles};
use usher_events::policy::{Join, Policy};
use usher_events::rehearsal::rehearsal_field;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::body::{IdempotencyKey, Json, LARGE_LIMIT_BYTES, Path};
use usher_http::problem::Problem;
use usher_opening::{Command, Schedule, schedule_id};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::beacon::BeaconSpec;
use super::callers::Operator;
use super::halls::Programmer;
use super::openapi::{OpeningResponse, PlanResponse};
use super::policy_schema::PolicySettings;
use super::seating::SeatingBody;
use super::showing_fields::{ShowingBody, start_offsets_s};
use super::{CommandState, SharedState, problems, response};
use crate::writer::{Priority, Read};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new()
        .routes(routes!(schedule_opening, reschedule_opening))
        .routes(routes!(change_policy))
        .routes(routes!(add_plan))
}

/// A new opening.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct ScheduleBody {
    /// The opening's title, as shown to visitors.
    #[schema(example = "Northern Lights: the concert film")]
    title: String,
    /// Translations of the title, by BCP 47 language tag.
    #[serde(default)]
    #[schema(value_type = Map<String, String>, required = false, example = json!({"ko": "노던 라이츠"}))]
    titles: Titles,
    /// HTTPS URL of the poster image that visitors see.
    poster: Option<String>,
    /// When the lobby closes and the opening opens.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2036-03-01T11:00:00Z")]
    opens_at: Timestamp,
    /// When the opening starts draining automatically.
    #[serde(default, with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime)]
    drains_at: Option<Timestamp>,
    /// When the opening closes.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2036-03-01T15:00:00Z")]
    closes_at: Timestamp,
    /// Optional public randomness beacon that the draw waits for. It cannot be added or changed later.
    #[serde(default)]
    beacon: Option<BeaconSpec>,
    /// The policy. Omitted rules use their defaults.
    #[serde(default)]
    #[schema(value_type = PolicySettings, example = json!({"capacity": 200, "payment": "merchant"}))]
    policy: Policy,
    /// Halls by name, in pretix's seating-plan format. The schema `Seating` has the fields that usher keeps.
    #[serde(default)]
    #[schema(value_type = Map<String, Value>, example = json!({"gangnam-1": {
        "name": "Lumen Gangnam, hall 1",
        "categories": [{"name": "Prime", "color": "#b45309"}],
        "zones": [{"name": "Floor", "position": {"x": 0, "y": 0}, "rows": [{
            "row_number": "G", "position": {"x": 0, "y": 0},
            "seats": [
                {"seat_guid": "G7", "seat_number": "7", "position": {"x": 0, "y": 0}, "category": "Prime"},
                {"seat_guid": "G8", "seat_number": "8", "position": {"x": 25, "y": 0}, "category": "Prime"},
                {"seat_guid": "G9", "seat_number": "9", "position": {"x": 50, "y": 0}, "category": "Prime"}
            ]
        }]}],
        "size": {"width": 100, "height": 100}
    }}))]
    plans: BTreeMap<PlanName, SeatingBody>,
    /// Seat details for each plan: seat kinds (`wheelchair`, `companion`, `restricted_view`, and `house`,
    /// which only an operator can hold), `blocked` seats with a reason, `opens_at` for later releases, prices
    /// and `ticket_types`.
    #[serde(default)]
    #[schema(value_type = Map<String, Value>, example = json!({"gangnam-1": {
        "kinds": {"G8": "companion"}, "blocked": {},
        "category_prices": {"Prime": {"amount": 27000, "currency": "KRW"}}, "seat_prices": {}
    }}))]
    details: BTreeMap<PlanName, SeatDetails>,
    /// The showings that the opening sells seats for.
    #[serde(default)]
    #[schema(example = json!([{
        "showing": "gangnam-1-1900", "title": "Lumen Gangnam, hall 1, 19:00",
        "starts_at": "2036-03-02T10:00:00Z", "plan": "gangnam-1"
    }]))]
    showings: Vec<ShowingBody>,
    /// Facts that hold from the start, as in `PATCH /v1/openings/{opening}/halls`.
    #[schema(example = json!(null))]
    halls: Option<HallFacts>,
    /// True for a load test. Its showings occupy no hall, lists and reports leave it out, and only receivers that ask get its
    /// webhooks. Required with the title "A rehearsal", or an id like `rehearsal-1790000000`.
    #[schema(value_type = bool, required = false, example = false)]
    rehearsal: Option<bool>,
}

/// The rules that a [`ScheduleBody`] states. Its parsed policy cannot tell them from omitted ones.
#[derive(Deserialize)]
struct StatedRules {
    #[serde(default)]
    policy: Map<String, Value>,
}

/// Extracts a JSON body that contains seating plans. If it is too large, the error states the limit and how
/// to stay within it.
struct JsonWithPlans<T>(T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for JsonWithPlans<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        let read = Json::<T, LARGE_LIMIT_BYTES>::from_request(request, state).await;
        read.map(|Json(body)| Self(body)).map_err(|problem| match problem.kind() {
            "too-large" => problem.with("max_bytes", LARGE_LIMIT_BYTES).detail(format!(
                "at most {LARGE_LIMIT_BYTES} bytes: omit the plan fields that usher ignores, or add plans one by one"
            )),
            _ => problem,
        })
    }
}

/// Schedules an opening on behalf of this process, with `name` as the actor. Returns false if the id is
/// already in use.
pub async fn schedule_as(
    name: &'static str,
    state: &CommandState,
    opening: &OpeningId,
    body: &Value,
) -> Result<bool, Problem> {
    let programmer = Programmer::in_process(Actor::Operator(name.into()).into());
    match schedule_from_body(state, opening.clone(), programmer, &body.to_string()).await {
        Ok(response) if response.status().is_success() => Ok(response.status() == StatusCode::CREATED),
        Ok(_) => Err(problems::owner_changed()),
        Err(problem) if problem.kind() == "id-reused" => Ok(false),
        Err(problem) => Err(problem),
    }
}

/// Schedule an opening.
#[utoipa::path(
    put, path = "/v1/openings/{opening}", operation_id = "schedule", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path, description = "`[a-z0-9][a-z0-9-]{0,63}`, never reused")),
    request_body = ScheduleBody,
    responses(
        (status = 201, description = "Scheduled", body = OpeningResponse),
        (status = 200, description = "Already scheduled by the same request; returns the current opening"),
        (status = 409, description = "Problem `hall-in-use` lists the showings that overlap"),
        (status = 422, description = "Problem `id-reused`: another opening has this id")
    )
)]
async fn schedule_opening(
    State(state): State<SharedState>,
    Path(opening): Path<OpeningId>,
    programmer: Programmer,
    JsonWithPlans(body): JsonWithPlans<Box<RawValue>>,
) -> Result<Response, Problem> {
    schedule_from_body(&state, opening, programmer, body.get()).await
}

async fn schedule_from_body(
    state: &CommandState,
    opening: OpeningId,
    programmer: Programmer,
    json: &str,
) -> Result<Response, Problem> {
    let body: ScheduleBody = usher_http::body::parse(json.as_bytes())?;
    let stated: StatedRules = usher_http::body::parse(json.as_bytes())?;

    let mut details = body.details;
    let with_details = |(name, seating): (PlanName, SeatingBody)| {
        let details = details.remove(&name).unwrap_or_default();
        (name, Plan::new(seating.into(), details))
    };
    let plans = body.plans.into_iter().map(with_details).collect();
    if let Some(name) = details.keys().next() {
        return Err(Problem::invalid(&format!("details.{name}"), "there is no such plan"));
    }

    check_policy_is_supported(state, &body.policy)?;
    if body.rehearsal.is_none() {
        refuse_unmarked_rehearsal(state, &opening, &body.title).await?;
    }

    let is_rehearsal = body.rehearsal == Some(true);
    let id = schedule_id(&opening);
    let (draw_key_id, seed_commitment) = state.draw_keys.commit(&opening, id).map_err(Problem::internal)?;
    let schedule = Schedule {
        title: body.title,
        titles: body.titles,
        poster: body.poster,
        opens_at: body.opens_at,
        drains_at: body.drains_at,
        closes_at: body.closes_at,
        policy: body.policy,
        beacon: body.beacon.map(Beacon::from),
        plans,
        start_offsets_s: start_offsets_s(&body.showings),
        showings: body.showings.into_iter().map(Showing::from).collect(),
        halls: Box::new(body.halls.unwrap_or_default()),
        rehearsal: is_rehearsal.then_some(true),
        seed_commitment,
        draw_key_id,
    };

    // The digest is taken before the API's defaults apply, so that a release with other defaults recognises a retry.
    let mut command = Command::Schedule(Box::new(schedule));
    let digest = command.digest(&opening);
    if let Command::Schedule(schedule) = &mut command {
        let is_left_out = |rule: &str| stated.policy.get(rule).is_none_or(Value::is_null);
        schedule.policy = schedule.policy.clone().with_api_defaults(!schedule.plans.is_empty(), is_left_out);
        // A member's tickets are found by their pseudonym. Of the rules that store one, `rejoin` restricts joins the least.
        let stores_pseudonyms = schedule.policy.uses_claims() || schedule.policy.max_per_source.is_some();
        if state.claims.gives_member_tickets && !stores_pseudonyms && is_left_out("rejoin") {
            schedule.policy.rejoin = true;
        }
        schedule.rehearsal = rehearsal_field(is_rehearsal, &opening, &schedule.title);
    }

    programmer.decide(state, &opening, Some(id), Some(digest), command).await
}

/// Refuses a new opening with the title or the id by which earlier releases marked a load test. Their `usher rehearse`
/// would otherwise make its simulated sales real. An opening that exists is left to the writer, which recognises a retry.
async fn refuse_unmarked_rehearsal(
    state: &CommandState,
    opening: &OpeningId,
    title: &str,
) -> Result<(), Problem> {
    if rehearsal_field(false, opening, title).is_none() {
        return Ok(());
    }

    let exists = match state.writers.read(opening, Read::new(Priority::High, |it| Ok(it.exists()))).await {
        Ok((exists, _)) => exists,
        Err(reply) => match response::respond(opening, state.writers.partition_of(opening), reply) {
            Err(problem) if problem.kind() == "unknown-opening" => false,
            Err(problem) => return Err(problem),
            Ok(_) => return Err(problems::owner_changed()),
        },
    };
    if exists {
        return Ok(());
    }

    let field = if rehearsal_field(true, opening, title).is_none() { "title" } else { "opening" };
    Err(Problem::invalid(
        field,
        "earlier releases marked a load test this way: change it, or state `rehearsal` as true or false",
    ))
}

/// Changes to an opening. Omitted fields are unchanged.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"closes_at": "2036-03-01T18:00:00Z"}))]
struct RescheduleBody {
    /// The opening's new title, as shown to visitors.
    #[schema(value_type = String, required = false)]
    title: Option<String>,
    /// Replaces all translations of the title: `{}` removes them, and null leaves them unchanged.
    // The schema is nullable, because generated clients would otherwise send `{}` for an unset field.
    #[schema(value_type = Option<BTreeMap<String, String>>)]
    titles: Option<Titles>,
    /// HTTPS URL of the poster image that visitors see; null removes it.
    #[serde(default, deserialize_with = "deserialize_present")]
    #[schema(value_type = Option<String>)]
    poster: Option<Option<String>>,
    /// When the lobby closes. Can be changed only until it has closed.
    #[serde(default, with = "rfc3339::option")]
    #[schema(value_type = String, format = DateTime, required = false)]
    opens_at: Option<Timestamp>,
    /// When the opening starts draining automatically; null disables this.
    #[serde(default, deserialize_with = "deserialize_present_time")]
    #[schema(value_type = Option<String>, format = DateTime)]
    drains_at: Option<Option<Timestamp>>,
    /// When the opening closes.
    #[serde(default, with = "rfc3339::option")]
    #[schema(value_type = String, format = DateTime, required = false)]
    closes_at: Option<Timestamp>,
}

// Deserialises a field in which null removes the value, so that null differs from an omitted field.

pub(super) fn deserialize_present<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    deserializer: D,
) -> Result<Option<T>, D::Error> {
    T::deserialize(deserializer).map(Some)
}

pub(super) fn deserialize_present_time<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<Option<Timestamp>>, D::Error> {
    rfc3339::option::deserialize(deserializer).map(Some)
}

/// Update an opening's title, poster or times.
#[utoipa::path(
    patch, path = "/v1/openings/{opening}", operation_id = "reschedule", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path), ("Idempotency-Key" = uuid::Uuid, Header)),
    request_body = RescheduleBody,
    responses(
        (status = 200, description = "The current opening", body = OpeningResponse),
        (status = 404, description = "Problem `unknown-opening`"),
        (status = 409, description = "Problem `lobby-closed` or `wrong-state`"),
        (status = 422, description = "Problem `id-reused`")
    )
)]
async fn reschedule_opening(
    State(state): State<SharedState>,
    Path(opening): Path<OpeningId>,
    Operator(sender): Operator,
    IdempotencyKey(id): IdempotencyKey,
    Json(body): Json<RescheduleBody>,
) -> Result<Response, Problem> {
    let RescheduleBody { title, titles, poster, opens_at, drains_at, closes_at } = body;
    let command = Command::Reschedule { title, titles, poster, opens_at, drains_at, closes_at };
    response::created_as_ok(state.decide(opening, Some(id), sender, command).await)
}

/// Update the policy with a JSON merge patch.
#[utoipa::path(
    patch, path = "/v1/openings/{opening}/policy", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path), ("Idempotency-Key" = uuid::Uuid, Header)),
    request_body(
        content = Object, description = "The rules to change, as in `PolicySettings`; null resets a rule to its default",
        example = json!({"capacity": 300, "admissions_per_minute": null})
    ),
    responses(
        (status = 200, description = "The opening with its policy", body = OpeningResponse),
        (status = 404, description = "Problem `unknown-opening`"),
        (status = 409, description = "Problem `wrong-state`: the opening is closed"),
        (status = 422, description = "Problem `id-reused`")
    )
)]
async fn change_policy(
    State(state): State<SharedState>,
    Path(opening): Path<OpeningId>,
    Operator(sender): Operator,
    IdempotencyKey(id): IdempotencyKey,
    Json(patch): Json<Value>,
) -> Result<Response, Problem> {
    check_policy_patch(&state, &patch)?;
    response::created_as_ok(state.decide(opening, Some(id), sender, Command::ChangePolicy { patch }).await)
}

/// Rejects policy rules that this deployment cannot enforce.
fn check_policy_is_supported(state: &CommandState, policy: &Policy) -> Result<(), Problem> {
    if policy.uses_claims() && !state.claims.has_issuers() {
        let field = if policy.join == Join::Claim { "policy.join" } else { "policy.phases" };
        return Err(Problem::invalid(field, "no claim issuer is configured (`claims.issuers`)"));
    }
    if policy.max_per_source.is_some() && !state.claims.has_key_store() {
        return Err(Problem::invalid(
            "policy.max_per_source",
            "`command` needs `postgres.url` to store the key",
        ));
    }
    Ok(())
}

/// Checks that every field of a policy patch exists and has the right type. The aggregate validates the
/// values.
fn check_policy_patch(state: &CommandState, patch: &Value) -> Result<(), Problem> {
    let Value::Object(changes) = patch else {
        return Err(Problem::invalid("policy", "expected an object with the rules to change"));
    };
    // Null resets a rule to its default, so check it with a sample valid value instead. The sample policy
    // sets the rules whose defaults are not serialised.
    let any = Policy { join: Join::Claim, ..Policy::api_default() };
    let defaults = serde_json::to_value(any).map_err(Problem::internal)?;
    for (field, requested) in changes {
        let value = if requested.is_null() { defaults.get(field).unwrap_or(requested) } else { requested };
        let single_rule = Map::from_iter([(field.clone(), value.clone())]);
        let single_rule = serde_json::from_value::<Policy>(Value::Object(single_rule));
        let single_rule =
            single_rule.map_err(|error| Problem::invalid(&format!("policy.{field}"), error.to_string()))?;
        if !requested.is_null() {
            check_policy_is_supported(state, &single_rule)?;
        }
    }
    Ok(())
}

/// A seating plan to add.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct PlanBody {
    /// The hall, in pretix's seating-plan format. The schema `Seating` has the fields that usher keeps.
    #[schema(value_type = Map<String, Value>, example = json!({
        "name": "Lumen Gangnam, hall 2", "categories": [],
        "zones": [{"name": "Floor", "position": {"x": 0, "y": 0}, "rows": [{
            "row_number": "A", "position": {"x": 0, "y": 0}, "seats": [{"seat_guid": "A1"}]
        }]}]
    }))]
    seating: SeatingBody,
    /// Seat kinds (`wheelchair`, `companion`, `restricted_view`, and `house`, which only an operator can hold),
    /// `blocked` seats with a reason, `opens_at` for later releases, prices and `ticket_types`.
    #[serde(default)]
    #[schema(value_type = Map<String, Value>, example = json!({"blocked": {"A1": "a pillar"}}))]
    details: SeatDetails,
}

/// Add a seating plan.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/plans/{plan}", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path), ("plan" = String, Path)),
    request_body = PlanBody,
    responses(
        (status = 201, description = "Added", body = PlanResponse),
        (status = 200, description = "Already added by the same request"),
        (status = 404, description = "Problem `unknown-opening`"),
        (status = 409, description = "Problem `wrong-state`: the opening is closed"),
        (status = 422, description = "Problem `id-reused`: plans are immutable")
    )
)]
async fn add_plan(
    State(state): State<SharedState>,
    Path((opening, name)): Path<(OpeningId, PlanName)>,
    Operator(sender): Operator,
    JsonWithPlans(body): JsonWithPlans<PlanBody>,
) -> Result<Response, Problem> {
    let plan = Box::new(Plan::new(body.seating.into(), body.details));
    state.decide(opening, None, sender, Command::AddPlan { name, plan }).await
}
