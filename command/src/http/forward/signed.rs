//! Signed requests with which one instance asks another opening's owner to take part in a staff command.

use axum::extract::Request;
use axum::http::{Response, StatusCode};
use bytes::Bytes;
use serde::Serialize;
use serde::de::DeserializeOwned;
use usher_events::ids::OpeningId;
use usher_http::body;
use usher_http::pass::PassKeys;
use usher_http::problem::{Problem, ProblemType};
use usher_log::Partition;
use usher_opening::Refusal;

use super::client::{self, ChannelKey, Forwarder};
use super::{problem_type, signature};
use crate::http::{RouteState, problems};
use crate::writer::Priority;

/// Posts `message` to `path` on the owner of `opening`. Returns `None` if no other instance owns it.
pub(in crate::http) async fn ask_owner(
    state: &RouteState,
    opening: &OpeningId,
    path: &'static str,
    message: &impl Serialize,
) -> Result<Option<Response<Bytes>>, Problem> {
    let Some((forwarder, address)) = state.forwarder.as_ref().zip(state.remote_owner_address(opening)) else {
        return Ok(None);
    };

    let partition = state.writers.partition_of(opening);
    post_signed(forwarder, &state.passes, &address, partition, path, message).await.map(Some)
}

/// Posts `message`, which concerns `partition`, to `path` on the instance at `address`.
pub(in crate::http) async fn post_signed(
    forwarder: &Forwarder,
    passes: &PassKeys,
    address: &str,
    partition: Partition,
    path: &'static str,
    message: &impl Serialize,
) -> Result<Response<Bytes>, Problem> {
    let body = serde_json::to_vec(message).map_err(Problem::internal)?;
    let signature = signature::sign(passes.ring(), &body);
    let mut request = client::post_json(path, body.into());
    request.headers_mut().extend(signature.map(|value| (signature::SIGNATURE_HEADER, value)));

    let channel = ChannelKey { partition, priority: Priority::High };
    let _permit = forwarder.reserve(channel)?;
    let response = forwarder.send(channel, address, request, body::LARGE_LIMIT_BYTES).await?;

    if response.status() == StatusCode::UNAUTHORIZED {
        return Err(Problem::internal(format!(
            "the instance at {address} has other `pass.keys`; give all the same"
        )));
    }
    match problem_type(&response) {
        // An instance of the previous release does not have the route.
        Some(ProblemType::NotFound) => Err(problems::from_refusal(&Refusal::OlderInstances)),
        _ => Ok(response),
    }
}

/// Reads the message of a request that [`post_signed`] sent.
pub(in crate::http) async fn read_signed<T: DeserializeOwned>(
    state: &RouteState,
    request: Request,
) -> Result<T, Problem> {
    body::parse(&signature::verified_body(state.passes.ring(), request, body::LARGE_LIMIT_BYTES).await?)
}
