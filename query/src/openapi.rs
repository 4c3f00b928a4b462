//! Parts of the query API's OpenAPI document that are shared by all routes.

use usher_http::openapi::{self, CommonProblems};
use utoipa::openapi::OpenApi;

const COMMON_RESPONSES: CommonProblems = CommonProblems {
    any: &[
        ("400", "Problem `malformed` identifies the parameter"),
        (
            "503",
            "Problem `view-behind`: the view has not reached `after`; `view-unavailable`: it cannot be read; \
             `view-filling`: it was lost and is being rebuilt. Retry after `Retry-After`",
        ),
    ],
    with_credentials: &[("401", "Problem `unauthorized`: unknown credentials")],
    with_body: &[],
};

/// A body of raw bytes.
#[derive(utoipa::ToSchema)]
#[schema(value_type = String, format = Binary)]
pub(crate) struct Binary(#[allow(dead_code, reason = "only describes a response")] Vec<u8>);

/// Adds the common error responses to every route.
pub(crate) fn add_common_responses(openapi: &mut OpenApi) {
    openapi::complete(openapi, &COMMON_RESPONSES);
}
