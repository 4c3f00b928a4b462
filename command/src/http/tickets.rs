//! Routes for queue tickets: joining, leaving, heartbeats and entering the seat window.

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::{ErrorResponse, IntoResponse, Response};
use secrecy::{ExposeSecret, SecretString};
use serde::{Deserialize, Serialize};
use usher_events::event::TicketState;
use usher_events::ids::{Actor, OpeningId, ShowingId, Ticket};
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::body::{Json, Path};
use usher_http::problem::Problem;
use usher_opening::{Command, CommandResult, Refusal};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::{OwnerOrOperator, TicketOwner, VisitManager};
use super::forward::{self, ForwardToOwner, VisitorCommand};
use super::heartbeats;
use super::openapi::{EntryResponse, PresenceResponse, ShowingListResponse, TicketResponse};
use super::rate_limit::JoinClient;
use super::sender::Sender;
use super::stated::Stated;
use super::{CommandState, SharedState, joining, problems, response, sources};
use crate::writer::{Priority, Read};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new()
        .routes(routes!(join, leave_queue))
        .routes(routes!(join_waitlist))
        .routes(routes!(send_heartbeat))
        .routes(routes!(list_showings))
        .routes(routes!(enter_seat_window, leave_seat_window))
}

/// An empty body: send `{}` or omit it.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[schema(as = Nothing)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({}))]
pub(super) struct EmptyBody {}

/// Credentials that may be required to join.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({}))]
struct JoinBody {
    /// An entry claim, required if the policy's `join` is `claim`: a JWT signed by the booking frontend
    /// (EdDSA, ES256 or RS256) with `iss`, `aud`, `sub` and `exp`, and optionally `groups`. A join with a
    /// claim is exempt from the limit per source.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    claim: Option<SecretString>,
}

/// Join the queue.
///
/// The ticket is the lower-case hexadecimal SHA-256 of the visitor's secret of 32 random bytes. Joining again with
/// the same ticket returns its current state, unless the claim names somebody other than the person who joined with it.
///
/// If the policy requires claims, each person has one place. A new ticket with a claim for the same person takes
/// over the place and its number, and the earlier ticket is marked as left.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/tickets/{ticket}", tag = "queue",
    params(("opening" = String, Path), ("ticket" = String, Path)),
    request_body = JoinBody,
    responses(
        (status = 201, description = "Joined; tickets in the lobby have no number yet", body = TicketResponse),
        (status = 200, description = "Already joined; returns the current ticket"),
        (status = 403, description = "Problem `claim-needed`; `claim-refused` with a reason: malformed, too-large, \
            algorithm, issuer, unknown-key, signature, audience, expired, not-yet-valid or subject; \
            `not-in-group`; `source-blocked`"),
        (status = 404, description = "Problem `unknown-opening`"),
        (status = 409, description = "Problem `full` or `wrong-state`; `inside-elsewhere`, `already-served` with \
            the state of the person's ticket, or `too-many-tickets`; `source-limit` with `retry_at` if there is a \
            place behind the draw; `id-in-use` if the ticket is another person's"),
        (status = 410, description = "Problem `subjects-destroyed`: the opening ended long ago, and its subject \
            key was destroyed"),
        (status = 429, description = "Problem `too-many-joins`: the per-address or per-opening rate limit was \
            exceeded; `RateLimit` headers give the limit"),
        (status = 503, description = "Problem `claims-unavailable`")
    )
)]
async fn join(
    State(state): State<SharedState>,
    JoinClient(client): JoinClient,
    uri: Uri,
    path: Result<Path<(OpeningId, Ticket)>, Problem>,
    body: Result<Json<JoinBody>, Problem>,
) -> Response {
    let parsing = async {
        let Path((opening, ticket)) = path?;
        let Json(body) = body?;
        let person = match body.claim {
            Some(claim) => {
                // Box this future: most joins have no claim, and it would otherwise enlarge every join's
                // future.
                let verified =
                    Box::pin(state.claims.verify(claim.expose_secret(), &opening, Timestamp::now())).await;
                Some(verified.map_err(problems::claim_refused)?.person)
            }
            None => None,
        };
        Ok::<_, Problem>((opening, ticket, person))
    };

    // Only the owner applies the rate limits, and invalid joins count too. So a join that fails to parse is forwarded
    // as it arrived, instead of being refused here.
    let path_opening = forward::opening_in_path(&uri);
    if let Some(address) = path_opening.as_ref().and_then(|opening| state.remote_owner_address(opening)) {
        let command =
            parsing.await.ok().map(|(_, ticket, person)| VisitorCommand::Join { ticket, client, person });
        return ForwardToOwner { address, command }.into_response();
    }

    let (allowance, counted) = state.join_rates.count_join(client, path_opening.as_ref());
    let joining = async {
        counted?;
        let (opening, ticket, person) = parsing.await?;
        joining::join(&state, &opening, ticket, person.as_ref(), client).await
    };
    (allowance, joining.await).into_response()
}

/// Leave the queue permanently, or remove a visitor from it.
///
/// An operator's request removes the ticket and releases its holds. It needs a `reason`, which the visitor and
/// auditors see. The ticket becomes spent, and nobody else's number changes.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/tickets/{ticket}", operation_id = "leave", tag = "queue",
    security(("visitor" = []), ("operator" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    responses(
        (status = 200, description = "Left or removed; returns the current ticket", body = TicketResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`"),
        (status = 410, description = "Problem `gone`: the ticket to remove has already ended"),
        (status = 422, description = "Problem `invalid`: an operator gave no `reason`")
    )
)]
async fn leave_queue(
    State(state): State<SharedState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    OwnerOrOperator(sender): OwnerOrOperator,
) -> Result<Response, Problem> {
    let command = match sender.actor {
        Actor::Visitor(_) => Command::Leave { ticket },
        _ => Command::Remove { ticket, reason: sources::required_reason(&sender.actor)? },
    };
    response::created_as_ok(state.decide(opening, None, sender, command).await)
}

/// Join the waitlist.
///
/// While no seat is left, a waiting visitor can stay in the queue without heartbeats. When their turn comes, the
/// webhook `visitor.admitted` is sent, and they have the policy's `waitlist_enter_within_s` to enter. A visitor who
/// is admitted or inside and finds no seats returns to their place on the waitlist.
///
/// While the sale is `wide` (see `GET .../venues`), the waitlist takes at most a tenth of `capacity`. Wait for a
/// venue instead, with `DELETE .../admission?away=true&venue=NAME`.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/tickets/{ticket}/waitlist", tag = "queue",
    security(("visitor" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    request_body = EmptyBody,
    responses(
        (status = 201, description = "On the waitlist", body = TicketResponse),
        (status = 200, description = "Already on the waitlist, or waiting for a venue"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`"),
        (status = 409, description = "Problem `no-waitlist` with a reason: off, seats-left or not-waiting; \
            `wrong-state`"),
        (status = 410, description = "Problem `gone`: the ticket is done, left or spent")
    )
)]
async fn join_waitlist(
    State(state): State<SharedState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    TicketOwner(actor): TicketOwner,
    Json(EmptyBody {}): Json<EmptyBody>,
) -> Result<Response, Problem> {
    state.decide(opening, None, actor, Command::JoinWaitlist { ticket }).await
}

/// Send a heartbeat.
///
/// Send the next one after `next_in_s` seconds; the interval grows with the distance from the front. After three
/// intervals without a heartbeat, or the policy's `away_after_s` if that is shorter, the visitor is marked away:
/// skipped for admission, but keeping their place. An away visitor returns to that place shortly after a heartbeat,
/// whose response still says `away` and gives a short interval.
///
/// Joining, and every command with the visitor's secret except a request for a receipt or for details, also count as
/// heartbeats. A heartbeat is not a command: it needs no idempotency key and is safe to repeat.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/tickets/{ticket}/presence", operation_id = "presence", tag = "queue",
    security(("visitor" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    request_body = EmptyBody,
    responses(
        (status = 200, description = "Recorded; returns the ticket's state according to the log",
            body = PresenceResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`"),
        (status = 410, description = "Problem `gone`: the ticket is done, left or spent")
    )
)]
async fn send_heartbeat(
    State(state): State<SharedState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    TicketOwner(_actor): TicketOwner,
    headers: HeaderMap,
    Json(EmptyBody {}): Json<EmptyBody>,
) -> Result<Response, Problem> {
    heartbeats::heartbeat_response(
        &state.writers,
        &ticket,
        heartbeats::deliver_heartbeat(&state, &opening, &ticket, &headers).await?,
    )
}

/// Selects the showings to list.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({}))]
struct ListShowingsBody {
    /// A showing to list first, even if it is no longer on sale. Ignored if there is no such showing.
    #[serde(default)]
    #[schema(value_type = Option<String>, example = "gangnam-1-1900")]
    preferred: Option<ShowingId>,
}

/// The body that [`ShowingListResponse`] describes.
#[derive(Serialize)]
struct ShowingList {
    showings: Vec<CommandResult>,
    as_of: AsOf,
}

/// List showings while the views are unavailable.
///
/// A fallback for `GET .../showings` during an outage, so that an admitted visitor can name a showing in a hold. It
/// lists at most 100 showings that are on sale. The request changes nothing. It is a POST because the opening's
/// writer answers it.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/tickets/{ticket}/showings", tag = "seats",
    security(("visitor" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    request_body = ListShowingsBody,
    responses(
        (status = 200, description = "The showings", body = ShowingListResponse),
        (status = 403, description = "Problem `not-inside`: the ticket is not admitted, inside or done"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`")
    )
)]
async fn list_showings(
    State(state): State<SharedState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    TicketOwner(actor): TicketOwner,
    Json(ListShowingsBody { preferred }): Json<ListShowingsBody>,
) -> Result<Response, ErrorResponse> {
    state.record_read_by(&opening, &actor);

    let now = Timestamp::now();
    let read =
        Read::new(Priority::High, move |opening| opening.showings_for(&ticket, preferred.as_ref(), now));
    let (showings, as_of) = state.read(&opening, read.proving_ownership()).await?;
    Ok(response::json_response(StatusCode::OK, &ShowingList { showings, as_of })?)
}

/// Enter the seat window.
///
/// The pass proves to a booking site that the visitor is inside. It is valid for at most a minute, and never beyond
/// the visit. Repeat the request while inside to get a new pass. Sites verify it with the keys at
/// `/.well-known/jwks.json`.
///
/// A site can renew the pass of a visitor who is inside, with the current pass or its merchant key. Only the visitor
/// can start the visit.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/tickets/{ticket}/entry", operation_id = "enter", tag = "queue",
    security(("visitor" = []), ("pass" = []), ("merchant" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path),
        ("venue" = Option<String>, Query, description = "The venue that the visitor came for. It is recorded for \
            reports, and decides nothing. A name that is not one of the opening's venues is ignored")),
    request_body = EmptyBody,
    responses(
        (status = 201, description = "Entered", body = EntryResponse),
        (status = 200, description = "Already inside; returns a new pass"),
        (status = 401, description = "Problem `pass-refused`"),
        (status = 403, description = "Problem `not-your-turn` with state, number, position and serving number; \
            `not-inside` for a merchant"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`"),
        (status = 409, description = "Problem `wrong-state`: the opening is closed"),
        (status = 410, description = "Problem `gone`: the visit has ended")
    )
)]
async fn enter_seat_window(
    State(state): State<SharedState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    VisitManager(actor): VisitManager,
    stated: Stated,
    Json(EmptyBody {}): Json<EmptyBody>,
) -> Result<Response, Problem> {
    if let Some(address) = state.remote_owner_address(&opening) {
        let command = matches!(actor, Actor::Visitor(_)).then_some(VisitorCommand::Enter { ticket });
        return Ok(ForwardToOwner { address, command }.into_response());
    }
    enter_as(&state, &opening, ticket, actor, stated).await
}

pub(super) async fn enter_as(
    state: &CommandState,
    opening: &OpeningId,
    ticket: Ticket,
    actor: Actor,
    stated: Stated,
) -> Result<Response, Problem> {
    let partition = state.writers.partition_of(opening);
    // A merchant may only renew a pass, because entering would start the visit's timer for a visitor who may
    // be absent.
    if matches!(actor, Actor::Merchant(_)) {
        let read = Read::new(Priority::High, move |opening| match opening.live_ticket_state(&ticket)? {
            TicketState::Inside => Ok(()),
            state => Err(Refusal::NotInside { state }),
        });
        if let Err(failure) = state.writers.read(opening, read.proving_ownership()).await {
            return response::respond(opening, partition, failure);
        }
        state.writers.record_activity(opening, &ticket);
    }

    let sender = Sender::from(actor).stating(stated);
    let reply = state.submit(opening, None, sender, Command::Enter { ticket })?.await;
    response::respond_with_pass(&state.passes, opening, partition, reply)
}

/// Leave the seat window and release active holds.
///
/// A site can end the visit with the visitor's pass or its merchant key, which makes room for another visitor
/// at once. Under `only_while_seats_last`, a visitor who leaves a sold-out sale without having held seats is `waiting`
/// again, with the same number.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/tickets/{ticket}/entry", operation_id = "leave_window", tag = "queue",
    security(("visitor" = []), ("pass" = []), ("merchant" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    responses(
        (status = 200, description = "Left the seat window, now or earlier", body = EntryResponse),
        (status = 401, description = "Problem `pass-refused`"),
        (status = 403, description = "Problem `not-inside`"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`")
    )
)]
async fn leave_seat_window(
    State(state): State<SharedState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    VisitManager(actor): VisitManager,
) -> Result<Response, Problem> {
    response::created_as_ok(state.decide(opening, None, actor, Command::LeaveWindow { ticket }).await)
}
