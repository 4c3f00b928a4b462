//! The route that publishes the public keys for verifying passes.

use axum::extract::State;
use axum::http::{HeaderName, HeaderValue, header};
use bytes::Bytes;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::SharedState;
use super::openapi::KeySetResponse;

/// How long a site may cache the pass keys. A key rotation must wait longer than this between its steps.
const KEY_SET_CACHE_CONTROL: HeaderValue = HeaderValue::from_static("public, max-age=300");

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(get_pass_key_set))
}

/// Get the public keys that verify passes, as a JSON Web Key Set.
///
/// A key is published well before it is first used for signing, and remains published for a while afterwards.
#[utoipa::path(
    get, path = "/.well-known/jwks.json", operation_id = "key_set", tag = "queue",
    responses((status = 200, description = "The keys", body = KeySetResponse))
)]
async fn get_pass_key_set(State(state): State<SharedState>) -> ([(HeaderName, HeaderValue); 2], Bytes) {
    let json = HeaderValue::from_static("application/json");
    ([(header::CONTENT_TYPE, json), (header::CACHE_CONTROL, KEY_SET_CACHE_CONTROL)], state.passes.published())
}
