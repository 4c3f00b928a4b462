//! Routes that list, create and revoke API keys.

use std::sync::Arc;

use axum::Json;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use secrecy::ExposeSecret;
use serde::{Deserialize, Serialize};
use tracing::{info, warn};
use usher_events::event::KeyAction;
use usher_http::auth::venues::check_prefix;
use usher_http::auth::{self, KeyConfig, KeyKind, Keys, Right};
use usher_http::body::{Path, Query, SMALL_LIMIT_BYTES};
use usher_http::problem::{Problem, ProblemType};
use usher_keys::{KeyAuditEntry, KeyRegister, Registrar};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::{NoParams, read_json_body};

const MAX_PREFIXES_PER_KEY: usize = 20;
/// The maximum size of a key's prefixes as JSON. With it, a log record of 400 key changes stays below 1 MiB.
const MAX_PREFIXES_BYTES: usize = 2_000;
const MAX_ACTIVE_KEYS: usize = 5_000;
/// The maximum number of keys ever created. Revoked keys are retained, so they count too.
const MAX_CREATED_KEYS: usize = 100_000;

pub(super) fn routes(registrar: Arc<Registrar>) -> OpenApiRouter {
    OpenApiRouter::new()
        .routes(routes!(list_keys, create_key))
        .routes(routes!(revoke_key))
        .with_state(registrar)
}

/// An API key's metadata, without anything that could reveal the key.
#[derive(Serialize, utoipa::ToSchema)]
struct KeyDocument {
    name: String,
    role: KeyKind,
    may: Vec<Right>,
    /// Opening id prefixes that the key is restricted to, each optionally followed by `@` and a venue; empty if unrestricted.
    prefixes: Vec<String>,
    /// Who created the key, and when. Null if the key is defined in the settings.
    #[schema(required = true)]
    made: Option<KeyAuditEntry>,
    #[schema(required = true)]
    withdrawn: Option<KeyAuditEntry>,
}

/// Keys from the settings, followed by keys created through the API.
#[derive(Serialize, utoipa::ToSchema)]
struct KeysDocument {
    keys: Vec<KeyDocument>,
    /// Only with `limit`: how many keys match.
    #[serde(skip_serializing_if = "Option::is_none")]
    total: Option<usize>,
}

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct KeysParams {
    /// Only the keys whose name, role or prefixes contain each of these words
    q: Option<String>,
    /// The most keys to list. If more match, the revoked ones are left out first
    limit: Option<usize>,
}

impl KeysParams {
    fn select(&self, mut keys: Vec<KeyDocument>) -> KeysDocument {
        for word in self.q.as_deref().unwrap_or_default().to_lowercase().split_whitespace() {
            keys.retain(|key| {
                key.name.contains(word)
                    || key.role.name().contains(word)
                    || key.prefixes.iter().any(|it| it.to_lowercase().contains(word))
            });
        }

        let total = self.limit.map(|_| keys.len());
        if let Some(limit) = self.limit.filter(|limit| keys.len() > *limit) {
            keys.sort_by_key(|key| key.withdrawn.is_some());
            keys.truncate(limit);
        }
        KeysDocument { keys, total }
    }
}

pub(super) fn authorize_key_manager(keys: &Keys, headers: &HeaderMap) -> Result<KeyConfig, Problem> {
    let caller = keys.caller(headers)?;
    caller.authorize(Right::Keys, None)?;
    Ok(caller.staff()?.config().clone())
}

/// Refuses a key that another instance has just revoked, so that it cannot create a new key.
pub(super) fn ensure_not_revoked(register: &KeyRegister, key: &KeyConfig) -> Result<(), Problem> {
    if register.revoked().contains_key(&key.sha256) {
        Err(Problem::unauthorized("this key was revoked"))
    } else {
        Ok(())
    }
}

fn all_keys<'a>(
    register: &'a KeyRegister,
    keys: &Keys,
) -> impl Iterator<Item = (KeyConfig, Option<&'a KeyAuditEntry>)> {
    let configured = keys.configured().into_iter().map(|key| (key.config().clone(), None));
    configured.chain(register.created().into_iter().map(|(key, act)| (key, Some(act))))
}

fn keys_document(register: &KeyRegister, keys: &Keys) -> KeysDocument {
    let revoked = register.revoked();
    let listed = all_keys(register, keys).map(|(key, made)| KeyDocument {
        may: key.rights().collect(),
        made: made.cloned(),
        withdrawn: revoked.get(&key.sha256).copied().cloned(),
        name: key.name,
        role: key.kind,
        prefixes: key.prefixes,
    });
    KeysDocument { keys: listed.collect(), total: None }
}

fn record_created_key(
    register: &mut KeyRegister,
    key: KeyConfig,
    keys: &Keys,
    by: &KeyConfig,
) -> Result<(), Problem> {
    ensure_not_revoked(register, by)?;
    // Names must be unique, because the log identifies staff only by key name.
    if all_keys(register, keys).any(|(known, _)| known.name == key.name) {
        return Err(Problem::of(ProblemType::NameTaken));
    }

    let created = register.created();
    let revoked = register.revoked();
    let too_many = Problem::of(ProblemType::TooManyKeys);
    if created.len() >= MAX_CREATED_KEYS {
        return Err(too_many
            .detail(format!("at most {MAX_CREATED_KEYS} can ever be created: add keys to `auth.keys`")));
    }
    if created.iter().filter(|(key, _)| !revoked.contains_key(&key.sha256)).count() >= MAX_ACTIVE_KEYS {
        return Err(too_many.detail(format!("at most {MAX_ACTIVE_KEYS}: revoke one first")));
    }

    let KeyConfig { name, kind, sha256, prefixes, .. } = key;
    register.record(KeyAction::Created { name, role: kind.name().to_owned(), sha256, prefixes }, &by.name);
    Ok(())
}

/// Revokes every key of this name: the settings may have several.
fn record_revocation(
    register: &mut KeyRegister,
    name: &str,
    keys: &Keys,
    by: &KeyConfig,
) -> Result<(), Problem> {
    ensure_not_revoked(register, by)?;
    if name == by.name {
        let problem = Problem::of(ProblemType::OwnKey);
        return Err(problem.detail("create another operator key, and revoke this one with it"));
    }
    let named: Vec<_> =
        all_keys(register, keys).filter(|(key, _)| key.name == name).map(|(key, _)| key.sha256).collect();
    if named.is_empty() {
        return Err(Problem::not_found("there is no such key"));
    }
    for sha256 in named {
        if !register.revoked().contains_key(&sha256) {
            register.record(KeyAction::Revoked { name: name.to_owned(), sha256 }, &by.name);
        }
    }
    Ok(())
}

/// List all API keys and their permissions.
#[utoipa::path(
    get, path = "/v1/keys", tag = "keys",
    security(("operator" = [])),
    params(KeysParams),
    responses(
        (status = 200, description = "All keys, including revoked ones", body = KeysDocument),
        (status = 503, description = "Problem `keys-unavailable`")
    )
)]
async fn list_keys(
    State(state): State<Arc<Registrar>>,
    Query(params): Query<KeysParams>,
    headers: HeaderMap,
) -> Result<Json<KeysDocument>, Problem> {
    authorize_key_manager(&state.keys, &headers)?;
    Ok(Json(params.select(keys_document(&state.sync().await?, &state.keys).keys)))
}

/// An API key to create.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"name": "door-1", "role": "door"}))]
struct KeyBody {
    /// Name of the key's user, as recorded in the log: 1 to 40 characters from `[a-z0-9-]`.
    #[schema(example = "door-1")]
    name: String,
    role: KeyKind,
    /// Opening id prefixes to restrict the key to. Without any, it is unrestricted. A staff key's entry may end in a
    /// venue's id, as in `@Jeju` or `national-@Jeju`. The key then reaches only that venue's showings in all of its
    /// openings, and manages only openings without another venue.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 20)]
    prefixes: Vec<String>,
}

fn check_prefixes(prefixes: &[String], role: KeyKind) -> Result<(), Problem> {
    for (index, entry) in prefixes.iter().enumerate() {
        check_prefix(entry, role)
            .map_err(|error| Problem::invalid(&format!("prefixes[{index}]"), error.to_string()))?;
    }

    if prefixes.len() > MAX_PREFIXES_PER_KEY {
        return Err(Problem::invalid("prefixes", format!("expected at most {MAX_PREFIXES_PER_KEY}")));
    }
    if serde_json::to_vec(prefixes).map_err(Problem::internal)?.len() > MAX_PREFIXES_BYTES {
        return Err(Problem::invalid(
            "prefixes",
            format!("expected at most {MAX_PREFIXES_BYTES} bytes in all"),
        ));
    }
    Ok(())
}

/// A newly created API key.
#[derive(Serialize, utoipa::ToSchema)]
#[schema(as = MadeKeyDocument)]
struct CreatedKeyDocument {
    name: String,
    /// The API key itself. It is shown only once, because only its hash is stored.
    key: String,
}

/// Create an API key. If the response is lost, revoke the key and create another.
#[utoipa::path(
    post, path = "/v1/keys", operation_id = "make_key", tag = "keys",
    security(("operator" = [])),
    request_body = KeyBody,
    responses(
        (status = 201, description = "Created; other instances accept it after two seconds", body = CreatedKeyDocument),
        (status = 409, description = "Problem `name-taken`, `too-many-keys` or `keys-not-kept`"),
        (status = 503, description = "Problem `keys-unavailable`")
    )
)]
async fn create_key(
    State(state): State<Arc<Registrar>>,
    _: Query<NoParams>,
    request: Request,
) -> Result<Response, Problem> {
    let by = authorize_key_manager(&state.keys, request.headers())?;
    let KeyBody { name, role, prefixes } = read_json_body::<_, SMALL_LIMIT_BYTES>(request).await?;
    check_prefixes(&prefixes, role)?;

    let (key, config) = auth::generate_key(&name, role);
    let config = KeyConfig { prefixes, ..config };
    Keys::new(vec![config.clone()]).map_err(|error| Problem::invalid("name", error.to_string()))?;
    state.change(|register| record_created_key(register, config, &state.keys, &by)).await?;
    // The key already works and cannot be shown again, so the request succeeds even if logging it fails.
    if let Err(error) = state.flush().await {
        warn!(name, %error, "the new key will be logged later");
    }
    info!(name, role = role.name(), by = by.name, "created an API key");
    let made = CreatedKeyDocument { name, key: key.expose_secret().to_owned() };
    Ok((StatusCode::CREATED, [(header::CACHE_CONTROL, "no-store")], Json(made)).into_response())
}

/// Permanently revoke an API key, including one from the settings. Safe to retry.
#[utoipa::path(
    delete, path = "/v1/keys/{name}", operation_id = "withdraw_key", tag = "keys",
    security(("operator" = [])),
    params(("name" = String, Path, example = "door-1")),
    responses(
        (status = 200, description = "Revoked; other instances reject it after two seconds", body = KeysDocument),
        (status = 404, description = "Problem `not-found`"),
        (status = 409, description = "Problem `own-key` or `keys-not-kept`"),
        (status = 503, description = "Problem `keys-unavailable`")
    )
)]
async fn revoke_key(
    State(state): State<Arc<Registrar>>,
    Path(name): Path<String>,
    _: Query<NoParams>,
    headers: HeaderMap,
) -> Result<Json<KeysDocument>, Problem> {
    let by = authorize_key_manager(&state.keys, &headers)?;
    let register = state.change(|register| record_revocation(register, &name, &state.keys, &by)).await?;
    info!(name, by = by.name, "revoked an API key");
    state.flush().await?;
    Ok(Json(keys_document(&register, &state.keys)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn five_thousand_keys_can_be_active_and_revoking_one_makes_room() {
        let key = |name: &str| auth::generate_key(name, KeyKind::Operator).1;
        let owner = key("owner");
        let keys = Keys::new(vec![owner.clone()]).unwrap();
        let mut register = KeyRegister::default();
        for number in 1..5_000 {
            let KeyConfig { name, kind, sha256, prefixes, .. } = key(&format!("door-{number}"));
            register
                .record(KeyAction::Created { name, role: kind.name().to_owned(), sha256, prefixes }, "owner");
        }

        record_created_key(&mut register, key("last"), &keys, &owner).unwrap();
        record_created_key(&mut register, key("extra"), &keys, &owner).unwrap_err();

        record_revocation(&mut register, "door-1", &keys, &owner).unwrap();
        record_created_key(&mut register, key("extra"), &keys, &owner).unwrap();
    }
}
