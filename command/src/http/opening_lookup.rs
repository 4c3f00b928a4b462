//! Tells routes outside this crate what only an opening's writer knows, without views.

use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::http::{HeaderMap, StatusCode, header};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::Deserialize;
use serde_json::Value;
use tower::ServiceExt;
use usher_events::ids::{OpeningId, Ticket};
use usher_http::as_of::AsOf;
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

/// What the owner of an opening says about it.
#[derive(Debug, Deserialize)]
pub struct WholeOpening {
    /// The position up to which this holds.
    pub as_of: AsOf,
    /// Whether booking references may still admit guests. An owner of an earlier release does not say.
    pub has_valid_references: Option<bool>,
}

/// Refuses unless the key in `headers` reaches all showings of `opening`, which nobody knows of an archived one.
pub async fn check_whole_opening(
    api: &Router,
    opening: &OpeningId,
    headers: &HeaderMap,
) -> Result<WholeOpening, Problem> {
    look_up_opening(api, opening, headers).await?.ok_or_else(|| {
        Problem::forbidden("an archived opening's venues are no longer known: use a key without a venue")
    })
}

/// Like [`check_whole_opening`], but returns `None` for an archived opening, whatever the key's venues.
///
/// It asks for a source report, which is a read of the whole opening that reaches the owner from any instance.
pub async fn look_up_opening(
    api: &Router,
    opening: &OpeningId,
    headers: &HeaderMap,
) -> Result<Option<WholeOpening>, Problem> {
    let mut request = Request::post(format!("/v1/openings/{opening}/source-reports"))
        .header(header::CONTENT_TYPE, "application/json");
    if let Some(key) = headers.get(header::AUTHORIZATION) {
        request = request.header(header::AUTHORIZATION, key);
    }
    let Ok(response) = api.clone().oneshot(request.body(Body::from("{}")).map_err(Problem::internal)?).await;

    match response.status() {
        StatusCode::OK => {}
        StatusCode::FORBIDDEN => return Err(problems::from_refusal(&Refusal::OtherVenue)),
        StatusCode::NOT_FOUND => return Err(problems::from_refusal(&Refusal::UnknownOpening)),
        StatusCode::GONE => return Ok(None),
        _ => return Err(problems::owner_changed()),
    }
    let document = body::read(response.into_body(), body::SMALL_LIMIT_BYTES).await?;
    serde_json::from_slice(&document).map(Some).map_err(Problem::internal)
}
