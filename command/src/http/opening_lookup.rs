//! Tells routes outside this crate whether an opening exists, in a process that has no views.

use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::http::header;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::Value;
use tower::ServiceExt;
use usher_events::ids::{OpeningId, Ticket};
use usher_http::body;
use usher_http::problem::Problem;
use usher_opening::Refusal;

use super::problems;

/// Fails with `unknown-opening` if the opening's owner does not know it. `api` is [`super::router`].
///
/// It sends a heartbeat, which reaches the owner from any instance and leaves no event. If no owner responds, the
/// opening is assumed to exist.
pub async fn reject_unknown_opening(api: &Router, opening: &OpeningId) -> Result<(), Problem> {
    let secret: [u8; 32] = rand::random();
    let request =
        Request::post(format!("/v1/openings/{opening}/tickets/{}/presence", Ticket::from_secret(&secret)))
            .header(header::AUTHORIZATION, format!("Bearer {}", URL_SAFE_NO_PAD.encode(secret)))
            .body(Body::empty())
            .map_err(Problem::internal)?;
    let Ok(response) = api.clone().oneshot(request).await;
    let document = body::read(response.into_body(), body::SMALL_LIMIT_BYTES).await?;
    let document: Value = serde_json::from_slice(&document).map_err(Problem::internal)?;
    match document["type"] == "urn:usher:problem:unknown-opening" {
        true => Err(problems::from_refusal(&Refusal::UnknownOpening)),
        false => Ok(()),
    }
}
