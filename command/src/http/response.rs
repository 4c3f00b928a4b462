//! Converts a writer's reply into an HTTP response.

use axum::body::Body;
use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::Serialize;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::pass::{PassKeys, Visit};
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_opening::CommandResult;

use super::forward::ForwardToOwner;
use super::problems;
use crate::writer::{Overloaded, Owner, Reply};

#[derive(Serialize)]
struct CommandResponse<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    opening: Option<&'a OpeningId>,
    #[serde(flatten)]
    resource: &'a CommandResult,
    #[serde(skip_serializing_if = "Option::is_none")]
    pass: Option<String>,
    as_of: AsOf,
}

/// Builds the HTTP response for a command's outcome.
pub(super) fn respond(
    opening: &OpeningId,
    partition: Partition,
    reply: Result<Reply, Overloaded>,
) -> Result<Response, Problem> {
    respond_with_optional_pass(opening, partition, reply, None)
}

/// Builds the response to an entry, with a pass if the visitor is inside the seat window. The response must
/// not be cached.
pub(super) fn respond_with_pass(
    passes: &PassKeys,
    opening: &OpeningId,
    partition: Partition,
    reply: Result<Reply, Overloaded>,
) -> Result<Response, Problem> {
    let pass = match &reply {
        Ok(Reply::Done { resource, .. }) => match **resource {
            CommandResult::Entry { ticket, leave_by: Some(leave_by), max_seats, .. } => {
                let visit = Visit { opening, ticket, leave_by, max_seats };
                Some(passes.sign(visit, Timestamp::now())?)
            }
            _ => None,
        },
        _ => None,
    };
    let mut response = respond_with_optional_pass(opening, partition, reply, pass)?;
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    Ok(response)
}

fn respond_with_optional_pass(
    opening: &OpeningId,
    partition: Partition,
    reply: Result<Reply, Overloaded>,
    pass: Option<String>,
) -> Result<Response, Problem> {
    match reply {
        Ok(Reply::Done { created, resource, position }) => {
            let as_of = AsOf::one(partition, position);
            if let CommandResult::Refund { .. } = *resource {
                return Err(problems::refund_due(&resource, as_of));
            }
            let names_itself = matches!(*resource, CommandResult::Opening { .. });
            let opening = names_itself.then_some(opening);
            let payload = CommandResponse { opening, resource: &resource, pass, as_of };
            json_response(if created { StatusCode::CREATED } else { StatusCode::OK }, &payload)
        }
        Ok(Reply::Refused { refusal, position }) => {
            Err(problems::from_refusal(&refusal).with("as_of", AsOf::one(partition, position)))
        }
        Ok(Reply::Unknown | Reply::Reserved(_) | Reply::Answered(_)) => Err(problems::outcome_unknown()),
        Ok(Reply::Elsewhere(owner)) => {
            let mut response = problems::owner_changed().into_response();
            if let Owner::Other(address) = owner {
                response.extensions_mut().insert(ForwardToOwner { address, command: None });
            }
            Ok(response)
        }
        Err(Overloaded) => Err(problems::overloaded()),
    }
}

/// Responds with the current state of a resource that the request did not create.
pub(super) fn respond_with_resource(resource: &CommandResult, as_of: AsOf) -> Result<Response, Problem> {
    json_response(StatusCode::OK, &CommandResponse { opening: None, resource, pass: None, as_of })
}

/// Builds a JSON response.
pub(super) fn json_response(status: StatusCode, payload: &impl Serialize) -> Result<Response, Problem> {
    let mut body = Vec::with_capacity(256);
    serde_json::to_writer(&mut body, payload).map_err(Problem::internal)?;
    let mut response = Response::new(Body::from(body));
    *response.status_mut() = status;
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    Ok(response)
}

/// Turns 201 into 200, because an update of an existing resource returns 200 even the first time.
pub(super) fn created_as_ok(response: Result<Response, Problem>) -> Result<Response, Problem> {
    response.map(|mut response| {
        if response.status() == StatusCode::CREATED {
            *response.status_mut() = StatusCode::OK;
        }
        response
    })
}

/// Builds a JSON response with `Cache-Control: no-store`.
pub(super) fn no_store_response(payload: &impl Serialize) -> Result<Response, Problem> {
    let mut response = json_response(StatusCode::OK, payload)?;
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    Ok(response)
}
