//! Joining, leaving, presence, entering.

use axum::Extension;
use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use usher_events::ids::{Actor, Hash, OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_http::body::{Json, Path};
use usher_http::problem::Problem;
use usher_opening::{Command, Refusal, Resource};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::Owner;
use super::heartbeats::{self, Heard};
use super::openapi::{EntryAnswer, PresenceAnswer, TicketAnswer};
use super::relay::Relay;
use super::{CommandState, Shared, answer, problems};
use crate::claims::StoreFault;
use crate::writer::Reply;

/// The route of joining.
pub(super) const PATH: &str = "/v1/openings/{opening}/tickets/{ticket}";

pub(super) fn routes() -> OpenApiRouter<Shared> {
    OpenApiRouter::new()
        .routes(routes!(join, leave))
        .routes(routes!(presence))
        .routes(routes!(enter, leave_window))
}

/// An empty body: send `{}` or omit it.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({}))]
pub(super) struct Nothing {}

/// Credentials that may be required to join.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({}))]
struct JoinBody {
    /// An entry claim, required if the policy's `join` is `claim`: a JWT signed by the booking frontend (EdDSA or
    /// RS256) with `iss`, `aud`, `sub` and `exp`. Otherwise it is verified but not stored.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    claim: Option<SecretString>,
}

/// Join the queue.
///
/// The ticket is the lower-case hexadecimal SHA-256 of the visitor's secret of 32 random bytes. Joining again with
/// the same ticket returns its current state.
///
/// If the policy requires claims, each person has one place. A new ticket with a claim for the same person takes
/// over the place and its number, and the earlier ticket is marked as left.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/tickets/{ticket}", tag = "queue",
    params(("opening" = String, Path), ("ticket" = String, Path)),
    request_body = JoinBody,
    responses(
        (status = 201, description = "Joined; tickets in the lobby have no number yet", body = TicketAnswer),
        (status = 200, description = "Already joined; returns the current ticket"),
        (status = 403, description = "Problem `claim-needed`; `claim-refused` with a reason: malformed, too-large, \
            algorithm, issuer, unknown-key, signature, audience, expired, not-yet-valid or subject"),
        (status = 404, description = "Problem `unknown-opening`"),
        (status = 409, description = "Problem `full` or `wrong-state`; `inside-elsewhere`, `already-served` with \
            the state of the person's ticket, or `too-many-tickets`"),
        (status = 410, description = "Problem `subjects-destroyed`: the opening ended long ago, and its subject \
            key was destroyed"),
        (status = 429, description = "Problem `too-many-joins`: the per-address or per-opening rate limit was \
            exceeded; `RateLimit` headers give the limit"),
        (status = 503, description = "Problem `claims-unavailable`")
    )
)]
async fn join(
    State(state): State<Shared>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    Json(body): Json<JoinBody>,
) -> Result<Response, Problem> {
    let actor = Actor::Visitor(ticket);
    let command = match body.claim {
        // In a box: most join without one, and would wait with room for it.
        Some(claim) => match Box::pin(subject_of(&state, &opening, ticket, claim)).await? {
            Joined::As(subject) => Command::JoinAs { ticket, subject },
            Joined::Answered(response) => return Ok(response),
        },
        None => Command::Join { ticket },
    };
    state.decide(opening, None, actor, command).await
}

/// What a claim led to.
enum Joined {
    /// Its person joins as this subject.
    As(Hash),
    /// The opening asks for no claim, or takes nobody: it has answered.
    Answered(Response),
}

/// Makes a subject of a claim's person. The opening is asked first whether it
/// wants one at all, unless it is known to: no key is made for an opening that
/// does not exist, or keeps no subjects.
async fn subject_of(
    state: &CommandState,
    opening: &OpeningId,
    ticket: Ticket,
    claim: SecretString,
) -> Result<Joined, Problem> {
    let person = state.claims.verify(claim.expose_secret(), opening, Timestamp::now()).await;
    let person = person.map_err(problems::claim_refused)?;
    if let Some(subject) = state.claims.known_subject(opening, &person) {
        return Ok(Joined::As(subject));
    }
    let without = Command::Join { ticket };
    let reply = state.ask(opening, None, Actor::Visitor(ticket), without)?.await;
    match reply {
        Ok(Reply::Refused { refusal, .. }) if *refusal == Refusal::ClaimNeeded => {
            let subject =
                state.claims.subject_checked(opening, &person, has_no_subjects(state, opening)).await;
            subject.map(Joined::As).map_err(problems::no_subject)
        }
        reply => {
            let partition = state.writers.partition_of(opening);
            answer::respond(opening, partition, reply).map(Joined::Answered)
        }
    }
}

async fn has_no_subjects(state: &CommandState, opening: &OpeningId) -> Result<bool, StoreFault> {
    match state.writers.ask(opening, Command::AskSubjects).await {
        Reply::Done { resource, .. } => Ok(*resource == Resource::Subjects { count: 0 }),
        _ => Err(StoreFault("cannot create a key while the opening's writer is unavailable".to_owned())),
    }
}

/// Leave the queue permanently.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/tickets/{ticket}", tag = "queue",
    security(("visitor" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    responses(
        (status = 200, description = "Left; returns the current ticket", body = TicketAnswer),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`")
    )
)]
async fn leave(
    State(state): State<Shared>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    Owner(actor): Owner,
) -> Result<Response, Problem> {
    answer::as_change(state.decide(opening, None, actor, Command::Leave { ticket }).await)
}

/// Send a heartbeat.
///
/// Send the next one after `next_in_s` seconds; the interval grows with the distance from the front. After three
/// intervals without a heartbeat, or the policy's `away_after_s` if that is shorter, the visitor is marked away:
/// skipped for admission, but keeping their place. An away visitor returns to that place shortly after a heartbeat,
/// whose response still says `away` and gives a short interval.
///
/// Joining, and every command with the visitor's secret, also count as heartbeats. A heartbeat is not a command: it
/// needs no idempotency key and is safe to repeat.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/tickets/{ticket}/presence", tag = "queue",
    security(("visitor" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    request_body = Nothing,
    responses(
        (status = 200, description = "Recorded; returns the ticket's state according to the log",
            body = PresenceAnswer),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`"),
        (status = 410, description = "Problem `gone`: the ticket is done, left or spent")
    )
)]
async fn presence(
    State(state): State<Shared>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    relay: Option<Extension<Relay>>,
    Owner(_actor): Owner,
    headers: HeaderMap,
    Json(Nothing {}): Json<Nothing>,
) -> Result<Response, Problem> {
    let heard = match (heartbeats::heard(&state.writers, &opening, &ticket).await, relay) {
        (Heard::Elsewhere, Some(Extension(relay))) => relay.tell(&state.writers, opening, &headers).await?,
        (heard, _) => heard,
    };
    heartbeats::respond(&ticket, heard)
}

/// Enter the seat window.
///
/// The pass proves to a booking site that the visitor is inside. It is valid for at most a minute, and never beyond
/// the visit. Repeat the request while inside to get a new pass. Sites verify it with the keys at
/// `/.well-known/jwks.json`.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/tickets/{ticket}/entry", tag = "queue",
    security(("visitor" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    request_body = Nothing,
    responses(
        (status = 201, description = "Entered", body = EntryAnswer),
        (status = 200, description = "Already inside; returns a new pass"),
        (status = 403, description = "Problem `not-your-turn` with state, number, position and serving number"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`"),
        (status = 409, description = "Problem `wrong-state`: the opening is closed"),
        (status = 410, description = "Problem `gone`: the visit has ended")
    )
)]
async fn enter(
    State(state): State<Shared>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    Owner(actor): Owner,
    Json(Nothing {}): Json<Nothing>,
) -> Result<Response, Problem> {
    let partition = state.writers.partition_of(&opening);
    let reply = state.ask(&opening, None, actor, Command::Enter { ticket })?.await;
    answer::admit(&state.passes, &opening, partition, reply)
}

/// Leave the seat window and release active holds.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/tickets/{ticket}/entry", tag = "queue",
    security(("visitor" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    responses(
        (status = 200, description = "Left the seat window, now or earlier", body = EntryAnswer),
        (status = 403, description = "Problem `not-inside`"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`")
    )
)]
async fn leave_window(
    State(state): State<Shared>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    Owner(actor): Owner,
) -> Result<Response, Problem> {
    answer::as_change(state.decide(opening, None, actor, Command::LeaveWindow { ticket }).await)
}
