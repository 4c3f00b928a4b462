//! The route that gives a signed-in member their tickets on any device.

use axum::extract::State;
use axum::response::{ErrorResponse, IntoResponse, Response};
use secrecy::{ExposeSecret, SecretString};
use serde::{Deserialize, Serialize};
use usher_events::ids::{Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::body::{Json, Path};
use usher_http::problem::{Problem, ProblemType};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::door_codes::AdmissionTicketResponse;
use super::forward::ForwardToOwner;
use super::rate_limit::JoinClient;
use super::response::no_store_response;
use super::{CommandState, SharedState, problems};
use crate::claims::Person;
use crate::writer::{Priority, Read};

/// A claim cannot be revoked, so one that gives door codes must expire soon.
const MAX_CLAIM_LIFE_S: u32 = 15 * 60;

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(list_member_tickets))
}

/// The member whose tickets to list.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct MemberBody {
    /// An entry claim that expires within 15 minutes.
    #[schema(value_type = String, example = "eyJhbGciOiJFZERTQSJ9...")]
    claim: SecretString,
}

/// A member's admission tickets.
#[derive(Serialize, ToSchema)]
struct MemberTickets {
    /// The bookings that are not cancelled, each with its `code`, earliest showing first.
    #[schema(example = json!([]))]
    tickets: Vec<AdmissionTicketResponse>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// List a member's admission tickets.
///
/// Requires the setting `claims.member_tickets`. It finds the bookings of every visit for which the opening stores the
/// person's pseudonym, until the subject key is destroyed. The request changes nothing, and its response allows
/// check-in but not cancellation. It is a POST so that the claim stays out of URLs.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/member-tickets", tag = "seats",
    params(("opening" = String, Path)),
    request_body = MemberBody,
    responses(
        (status = 200, description = "The tickets, if any", body = MemberTickets),
        (status = 403, description = "Problem `claim-refused`, with a reason as for a join, or long-lived"),
        (status = 404, description = "Problem `unknown-opening`; `not-found` if `claims.member_tickets` is \
            not set"),
        (status = 410, description = "Problem `subjects-destroyed`"),
        (status = 429, description = "Problem `too-many-joins`: the rate limit per address or member was exceeded"),
        (status = 503, description = "Problem `claims-unavailable`")
    )
)]
async fn list_member_tickets(
    State(state): State<SharedState>,
    JoinClient(client): JoinClient,
    Path(opening): Path<OpeningId>,
    Json(MemberBody { claim }): Json<MemberBody>,
) -> Result<Response, ErrorResponse> {
    if let Some(address) = state.remote_owner_address(&opening).filter(|_| state.claims.gives_member_tickets)
    {
        return Ok(ForwardToOwner { address, command: None }.into_response());
    }

    state.check_opening_known(&opening)?;
    state.join_rates.count_lookup_from(client)?;
    let person = authenticate_member(&state, &opening, &claim).await?;
    state.join_rates.count_lookup_by(&opening, &person)?;

    let keys = &*state.receipts;
    let subject = find_subject(&state, &opening, &person).await?;
    let read = Read::new(Priority::Low, move |opening| {
        Ok(subject.map_or_else(Vec::new, |subject| opening.member_tickets(&subject)))
    });
    let (tickets, as_of) = state.read(&opening, read).await?;

    let mut response = MemberTickets { tickets: Vec::new(), as_of: as_of.clone() };
    for ticket in tickets {
        response.tickets.push(AdmissionTicketResponse::with_code(ticket, keys, &opening, as_of.clone())?);
    }
    Ok(no_store_response(&response)?)
}

async fn authenticate_member(
    state: &CommandState,
    opening: &OpeningId,
    claim: &SecretString,
) -> Result<Person, Problem> {
    // The claim is verified even if the route is disabled, so that a page learns of a bad one at sign-in.
    let verified = state.claims.verify(claim.expose_secret(), opening, Timestamp::now()).await;
    let verified = verified.map_err(problems::claim_refused)?;
    if !state.claims.gives_member_tickets {
        return Err(Problem::not_found("member tickets are disabled: `claims.member_tickets` is not set"));
    }
    if !verified.expires_within(MAX_CLAIM_LIFE_S) {
        return Err(Problem::of(ProblemType::ClaimRefused)
            .detail(format!("issue a claim whose `exp` is at most {MAX_CLAIM_LIFE_S} seconds ahead"))
            .with("reason", "long-lived"));
    }
    Ok(verified.person)
}

/// Returns the person's pseudonym, or `None` if the opening stores none. Never creates a subject key.
pub(super) async fn find_subject(
    state: &CommandState,
    opening: &OpeningId,
    person: &Person,
) -> Result<Option<Hash>, ErrorResponse> {
    if let Some(subject) = state.claims.cached_subject(opening, person) {
        return Ok(Some(subject));
    }
    let read = Read::new(Priority::Low, |opening| Ok(opening.has_subjects()));
    let (has_subjects, _) = state.read(opening, read).await?;
    if !has_subjects {
        return Ok(None);
    }
    let is_unused = async { Ok(false) };
    let key =
        state.claims.subject_key(opening, is_unused).await.map_err(problems::subject_key_unavailable)?;
    Ok(key.subject_hash(person))
}
