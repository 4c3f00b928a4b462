//! The route from which the console and the command line read a new opening's rules.

use axum::Json;
use axum::extract::State;
use axum::http::HeaderMap;
use serde::Serialize;
use usher_config::Pages;
use usher_events::policy::{Payment, Policy};
use usher_http::auth::Keys;
use usher_http::body::Query;
use usher_http::problem::Problem;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::NoParams;
use crate::default_policy::{PROGRAMME_MAX_SEATS, VENUE_CANCEL_UNTIL_S, default_policy};

#[derive(Clone)]
struct DefaultPolicyState {
    keys: Keys,
    payment: Payment,
}

pub(super) fn routes(keys: Keys, pages: &Pages) -> OpenApiRouter {
    let payment = if pages.has_shop() { Payment::Merchant } else { Payment::None };

    OpenApiRouter::new().routes(routes!(get_default_policy)).with_state(DefaultPolicyState { keys, payment })
}

/// The rules with which the console and the command line start an opening.
#[derive(Serialize, utoipa::ToSchema)]
struct DefaultPolicyDocument {
    /// A `policy` for an opening with seats. Rules that are off may be omitted. `payment` is `merchant` if the pages
    /// can send fans to a shop, and otherwise `none`.
    #[schema(value_type = Object, example = json!(default_policy(Payment::None)))]
    policy: Policy,
    /// The `cancel_until_s` that goes with a `payment` of `none`.
    #[schema(example = 0)]
    venue_cancel_until_s: u32,
    /// The `max_seats` for a programme of several films.
    #[schema(example = 8)]
    programme_max_seats: u32,
}

/// Get the rules with which the console and the command line start an opening.
///
/// They add limits per address, delayed returns and a waitlist to the defaults of `PUT /v1/openings/{opening}`.
#[utoipa::path(
    get, path = "/v1/default-policy", operation_id = "default_policy", tag = "console",
    security(("operator" = [])),
    responses((status = 200, description = "The rules", body = DefaultPolicyDocument))
)]
async fn get_default_policy(
    State(state): State<DefaultPolicyState>,
    _: Query<NoParams>,
    headers: HeaderMap,
) -> Result<Json<DefaultPolicyDocument>, Problem> {
    state.keys.caller(&headers)?.authorize_staff_read(None)?;

    let policy = default_policy(state.payment);
    Ok(Json(DefaultPolicyDocument {
        policy,
        venue_cancel_until_s: VENUE_CANCEL_UNTIL_S,
        programme_max_seats: PROGRAMME_MAX_SEATS,
    }))
}
