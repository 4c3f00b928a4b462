//! The route that returns an opening's full policy to operators.

use axum::extract::State;
use axum::response::Response;
use serde::Serialize;
use usher_events::ids::OpeningId;
use usher_events::policy::{Join, Payment, Phase, Policy};
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::callers::VenueStaff;
use crate::response::private_json;
use crate::state::QueryState;
use crate::views::after::{AfterParam, RequiredViews};
use crate::views::cache::Freshness;

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_policy))
}

/// A copy of `Policy` that serialises every field, even those with default values.
#[derive(Serialize)]
struct FullPolicy {
    capacity: u32,
    admissions_per_minute: Option<u32>,
    enter_within_s: u32,
    stay_for_s: u32,
    hold_for_s: u32,
    max_extensions: u32,
    max_seats: u32,
    payment: Payment,
    late_payment_grace_s: u32,
    away_after_s: u32,
    misses: u32,
    max_tickets: u32,
    no_single_seat: bool,
    wheelchair_until_s: Option<u32>,
    companion_with_wheelchair: bool,
    join: Join,
    booking_names_seats: bool,
    sold_until_s: i32,
    only_while_seats_last: bool,
    books_again: bool,
    cancel_until_s: Option<u32>,
    max_payment_s: Option<u32>,
    max_per_source: Option<u32>,
    max_per_source_after_draw: Option<u32>,
    return_within_s: Option<u32>,
    waitlist_enter_within_s: Option<u32>,
    rejoin: bool,
    groups: Vec<String>,
    phases: Vec<Phase>,
}

/// An opening's policy.
#[derive(Serialize, ToSchema)]
struct PolicyDocument {
    #[schema(value_type = Policy)]
    policy: FullPolicy,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

impl From<&Policy> for FullPolicy {
    fn from(policy: &Policy) -> Self {
        // Destructure exhaustively, so that a new policy field fails to compile until it is added here.
        let Policy {
            capacity,
            admissions_per_minute,
            enter_within_s,
            stay_for_s,
            hold_for_s,
            max_extensions,
            max_seats,
            payment,
            late_payment_grace_s,
            away_after_s,
            misses,
            max_tickets,
            no_single_seat,
            wheelchair_until_s,
            companion_with_wheelchair,
            join,
            booking_names_seats,
            sold_until_s,
            only_while_seats_last,
            books_again,
            cancel_until_s,
            max_payment_s,
            max_per_source,
            max_per_source_after_draw,
            return_within_s,
            waitlist_enter_within_s,
            rejoin,
            groups,
            phases,
        } = policy.clone();
        Self {
            capacity,
            admissions_per_minute,
            enter_within_s,
            stay_for_s,
            hold_for_s,
            max_extensions,
            max_seats,
            payment,
            late_payment_grace_s,
            away_after_s,
            misses,
            max_tickets,
            no_single_seat,
            wheelchair_until_s,
            companion_with_wheelchair,
            join,
            booking_names_seats,
            sold_until_s,
            only_while_seats_last,
            books_again,
            cancel_until_s,
            max_payment_s,
            max_per_source,
            max_per_source_after_draw,
            return_within_s,
            waitlist_enter_within_s,
            rejoin,
            groups,
            phases,
        }
    }
}

/// Get the current policy.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/policy", operation_id = "policy", tag = "console",
    security(("operator" = [])),
    params(("opening" = String, Path), ("after" = Option<String>, Query)),
    responses(
        (status = 200, description = "Current state", body = PolicyDocument),
        (status = 403, description = "Problem `forbidden`"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn get_policy(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(after): Query<AfterParam>,
    _: VenueStaff,
) -> Result<Response, Problem> {
    let (partition, at_least) = after.wait_for_views(&state, &opening, RequiredViews::Queue).await?;
    let queue_status = state.queue_status(&opening, partition, Freshness::at_least(at_least)).await?;
    let status = queue_status
        .value
        .status
        .as_ref()
        .ok_or_else(|| state.not_found_as_of("opening", partition, queue_status.position))?;
    private_json(&PolicyDocument {
        policy: (&status.policy).into(),
        as_of: AsOf::one(partition, queue_status.position),
    })
}
