//! The parts of the OpenAPI document that all roles share: the security scheme and the common problem
//! responses.

#[cfg(feature = "check")]
pub mod check;

use serde_json::Value;
use utoipa::ToSchema;
use utoipa::openapi::path::{Operation, PathItem};
use utoipa::openapi::security::{Http, HttpAuthScheme, SecurityRequirement, SecurityScheme};
use utoipa::openapi::{Components, Content, OpenApi, Ref, RefOr, Response};

use crate::problem::Problem;
use crate::problem::fields::RefusedSeat;

/// The name of the only security scheme.
const BEARER_SCHEME_NAME: &str = "bearer";
const CREDENTIALS_DESCRIPTION: &str = "Each route lists the roles that may call it. `visitor`: the visitor's secret, 32 random \
    bytes as 43 characters of base64url. `pass`: the pass of a visitor who is inside, for the opening in the path. \
    `merchant`: a merchant's API key. `channel`: a sales channel's API key, for its own sales. \
    `operator`: an operator key, or a staff key whose role has the permission.";

/// The extension that lists a string's known values. Unlike `enum`, it allows others.
pub const OPEN_ENUM_KEYWORD: &str = "x-extensible-enum";

/// The problem responses that the server and its middleware can return for any route.
const SERVER_PROBLEMS: [ResponseDoc; 2] = [
    ("500", "Problem `internal`"),
    ("503", "On any route: `starting`, `timed-out`, `too-many-connections` or `log-endangered`"),
];
/// The problem response of an instance that does not know yet which API keys are revoked.
const KEY_PROBLEM: ResponseDoc = ("503", "With an API key: `keys-unavailable`");

/// A status code and its description.
pub type ResponseDoc = (&'static str, &'static str);

/// The problem responses that many routes of a role share.
#[derive(Debug, Clone, Copy)]
pub struct CommonProblems {
    /// The problem responses that every route can return.
    pub any: &'static [ResponseDoc],
    /// The problem responses of routes that check credentials.
    pub with_credentials: &'static [ResponseDoc],
    /// The problem responses of routes that take a body.
    pub with_body: &'static [ResponseDoc],
}

/// Adds the security scheme, the problem schema and the common problems to a role's OpenAPI document.
pub fn complete(openapi: &mut OpenApi, common: &CommonProblems) {
    let components = openapi.components.get_or_insert_with(Components::new);
    register::<Problem>(components);
    register::<RefusedSeat>(components);
    let mut bearer = Http::new(HttpAuthScheme::Bearer);
    bearer.description = Some(CREDENTIALS_DESCRIPTION.to_owned());
    components.security_schemes.insert(BEARER_SCHEME_NAME.to_owned(), RefOr::T(SecurityScheme::Http(bearer)));
    for operation in openapi.paths.paths.values_mut().flat_map(operations) {
        add_problems(operation, common);
        add_response_schemas(operation);
        operation.security.iter_mut().flatten().for_each(convert_to_bearer_roles);
    }
}

/// Adds the schema of `T` and those that it refers to.
pub fn register<T: ToSchema>(components: &mut Components) -> Ref {
    let mut schemas = vec![(T::name().into_owned(), T::schema())];
    T::schemas(&mut schemas);
    components.schemas.extend(schemas);
    Ref::from_schema_name(T::name())
}

/// Merges `other` into `openapi`, including the webhooks that [`OpenApi::merge`] would drop.
pub fn merge(openapi: &mut OpenApi, mut other: OpenApi) {
    if let Some(webhooks) = other.webhooks.take() {
        openapi.webhooks.get_or_insert_default().merge(webhooks);
    }
    openapi.merge(other);
}

/// Rewrites a route's security requirement, which names each kind of caller as a scheme, into roles of the
/// single bearer scheme. A generated client's `setBearerToken` sets the token of only one scheme.
fn convert_to_bearer_roles(requirement: &mut SecurityRequirement) {
    // `SecurityRequirement` exposes its names only through serialisation.
    if let Ok(Value::Object(callers)) = serde_json::to_value(&*requirement)
        && !callers.is_empty()
    {
        *requirement = SecurityRequirement::new(BEARER_SCHEME_NAME, callers.keys());
    }
}

/// Returns the operations of a path.
pub fn operations(path: &mut PathItem) -> impl Iterator<Item = &mut Operation> {
    let PathItem { get, put, post, patch, delete, .. } = path;
    [get, put, post, patch, delete].into_iter().flatten()
}

fn add_problems(operation: &mut Operation, common: &CommonProblems) {
    let mut problems = common.any.to_vec();
    problems.extend(SERVER_PROBLEMS);
    if operation.security.is_some() {
        problems.push(KEY_PROBLEM);
        problems.extend(common.with_credentials);
    }
    if operation.request_body.is_some() {
        problems.extend(common.with_body);
    }
    for (status, description) in problems {
        let response = operation.responses.responses.entry(status.to_owned());
        let response = response.or_insert_with(|| Response::new("").into());
        let RefOr::T(Response { description: existing, .. }) = response else { continue };
        *existing =
            if existing.is_empty() { description.to_owned() } else { format!("{existing}. {description}") };
    }
}

/// Gives every error response the problem schema. A 200 response without content, which a retried creation
/// returns, gets the schema of the 201 response.
fn add_response_schemas(operation: &mut Operation) {
    let responses = &mut operation.responses.responses;
    let content = |response: &RefOr<Response>| match response {
        RefOr::T(response) => response.content.clone(),
        RefOr::Ref(_) => Default::default(),
    };
    let created = responses.get("201").map(content);
    for (status, response) in responses {
        let RefOr::T(response) = response else { continue };
        if status.starts_with(['4', '5']) {
            let problem = Content::new(Some(Ref::from_schema_name("Problem")));
            response.content.insert("application/problem+json".to_owned(), problem.into());
        } else if status == "200"
            && response.content.is_empty()
            && let Some(created) = &created
        {
            response.content.clone_from(created);
        }
    }
}
