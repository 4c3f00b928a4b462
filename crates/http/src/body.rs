//! Extractors for request bodies and parameters. Invalid input becomes a problem document that names the
//! field.

use std::error::Error as _;

use axum::body::Body;
use axum::extract::path::ErrorKind;
use axum::extract::rejection::{PathRejection, QueryRejection};
use axum::extract::{FromRequest, FromRequestParts, Request};
use axum::http::{HeaderMap, header, request::Parts};
use bytes::Bytes;
use http_body_util::{BodyExt, LengthLimitError, Limited};
use serde::de::DeserializeOwned;
use usher_events::ids::CommandId;
use usher_events::json;
use uuid::Uuid;

use crate::problem::{Problem, ProblemType};

/// The body size limit for visitors and merchants, in bytes; more than any of their commands needs.
pub const SMALL_LIMIT_BYTES: usize = 64 * 1024;
/// The body size limit for operators, in bytes. With its metadata, such a body fits into one log record.
pub const LARGE_LIMIT_BYTES: usize = 15 * 1024 * 1024;

/// A JSON body of type `T`, of at most `MAX` bytes. An empty one is read as
/// `{}`.
#[derive(Debug, Clone)]
pub struct Json<T, const MAX: usize = SMALL_LIMIT_BYTES>(pub T);

impl<S: Send + Sync, T: DeserializeOwned, const MAX: usize> FromRequest<S> for Json<T, MAX> {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &S) -> Result<Self, Problem> {
        let is_json = is_json(request.headers());
        let body = read(request.into_body(), MAX).await?;
        if !is_json && !body.is_empty() {
            return Err(Problem::of(ProblemType::UnsupportedMediaType)
                .detail("expected `Content-Type: application/json`"));
        }
        parse(if body.is_empty() { b"{}" } else { &body }).map(Self)
    }
}

/// Reads a whole body, of at most `max` bytes.
pub async fn read(body: Body, max: usize) -> Result<Bytes, Problem> {
    let read = Limited::new(body, max).collect().await;
    read.map(|body| body.to_bytes()).map_err(|fault| match fault.downcast::<LengthLimitError>() {
        Ok(_) => Problem::of(ProblemType::TooLarge),
        Err(_) => Problem::malformed("the body ended early"),
    })
}

/// Parses a JSON body. An error names the field and the location. A null in an optional field is treated as
/// omitted, unless the field's type gives null its own meaning.
pub fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<T, Problem> {
    // Some editors begin a file with a byte order mark.
    let body = body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body);
    json::read(body).map_err(|error| match error.is_malformed {
        true => Problem::malformed(format!("the body is not JSON: {error}")),
        false => Problem::invalid(&error.path, error.detail()),
    })
}

fn is_json(headers: &HeaderMap) -> bool {
    let media_type = headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok());
    let media_type = media_type.and_then(|value| value.split(';').next()).unwrap_or("").trim();
    media_type.eq_ignore_ascii_case("application/json")
        || media_type.eq_ignore_ascii_case("application/merge-patch+json")
}

/// Path parameters of type `T`.
#[derive(Debug, Clone)]
pub struct Path<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned + Send> FromRequestParts<S> for Path<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        match axum::extract::Path::<T>::from_request_parts(parts, state).await {
            Ok(axum::extract::Path(value)) => Ok(Self(value)),
            Err(rejection) => Err(path_problem(rejection)),
        }
    }
}

fn path_problem(rejection: PathRejection) -> Problem {
    let PathRejection::FailedToDeserializePathParams(rejection) = rejection else {
        return Problem::internal(rejection);
    };
    match rejection.into_kind() {
        ErrorKind::DeserializeError { key, message, .. } => Problem::malformed(message).field(&key),
        ErrorKind::InvalidUtf8InPathParam { key } => Problem::malformed("expected UTF-8").field(&key),
        // The route and its handler disagree about the parameters, which is a bug.
        kind @ (ErrorKind::WrongNumberOfParameters { .. } | ErrorKind::UnsupportedType { .. }) => {
            Problem::internal(kind)
        }
        kind => Problem::malformed(kind.to_string()),
    }
}

/// Query parameters of type `T`, which should reject unknown fields.
#[derive(Debug, Clone)]
pub struct Query<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequestParts<S> for Query<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        axum::extract::Query::try_from_uri(&parts.uri)
            .map(|query| Self(query.0))
            .map_err(|it| query_problem(&it))
    }
}

/// axum's own message joins the field and the cause. Its source has them apart.
fn query_problem(rejection: &QueryRejection) -> Problem {
    let mut sources = std::iter::successors(rejection.source(), |&error| error.source());
    let Some(error) =
        sources.find_map(|it| it.downcast_ref::<serde_path_to_error::Error<serde::de::value::Error>>())
    else {
        return Problem::malformed(rejection.body_text());
    };

    let problem = Problem::malformed(format!("query parameters: {}", error.inner()));
    match error.path().to_string() {
        whole if whole == "." => problem,
        field => problem.field(&field),
    }
}

/// The `Idempotency-Key` header: the command's id.
#[derive(Debug, Clone, Copy)]
pub struct IdempotencyKey(pub CommandId);

impl<S: Send + Sync> FromRequestParts<S> for IdempotencyKey {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        let value = parts.headers.get("idempotency-key").ok_or_else(|| {
            Problem::malformed("an `Idempotency-Key` header with a new UUID is required")
                .field("Idempotency-Key")
        })?;
        // The header's draft standard specifies a quoted string, but most clients omit the quotes.
        let bare = |text: &'_ str| -> Option<Uuid> {
            let text = text.trim();
            text.strip_prefix('"').and_then(|text| text.strip_suffix('"')).unwrap_or(text).parse().ok()
        };
        let id = value.to_str().ok().and_then(bare);
        id.map(|id| Self(CommandId(id))).ok_or_else(|| Problem::invalid("Idempotency-Key", "expected a UUID"))
    }
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;
    use tower::ServiceExt;
    use usher_events::ids::OpeningId;

    use super::*;

    #[derive(Debug, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Body {
        seats: Vec<u32>,
    }

    fn parse_problem(json: &str) -> serde_json::Value {
        serde_json::to_value(parse::<Body>(json.as_bytes()).unwrap_err()).unwrap()
    }

    #[test]
    fn a_value_of_the_wrong_type_gets_422_naming_the_field() {
        let problem = parse_problem(r#"{"seats": [1, "two"]}"#);
        assert_eq!(problem["field"], "seats[1]");
        assert_eq!(problem["status"], 422);
    }

    #[test]
    fn a_body_with_a_byte_order_mark_is_parsed() {
        assert_eq!(parse::<Body>("\u{feff}{\"seats\": [1]}".as_bytes()).unwrap().seats, [1]);
    }

    #[test]
    fn an_unknown_field_is_named_in_the_problem() {
        assert!(parse_problem(r#"{"seats": [], "sets": 1}"#)["detail"].as_str().unwrap().contains("sets"));
    }

    #[derive(Debug, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct TestQuery {
        since: Option<u64>,
    }

    async fn extract_parameters(uri: &str) -> Result<(OpeningId, Option<u64>), Problem> {
        let result = std::sync::Arc::new(std::sync::Mutex::new(None));
        let result_slot = std::sync::Arc::clone(&result);
        let handler = move |path: Result<Path<OpeningId>, Problem>, query| async move {
            let query: Result<Query<TestQuery>, Problem> = query;
            let both = path.and_then(|path| query.map(|query| (path.0, query.0.since)));
            *result_slot.lock().unwrap() = Some(both);
        };
        let router = axum::Router::new().route("/v1/openings/{opening}", axum::routing::get(handler));
        let request = Request::get(uri).body(axum::body::Body::empty()).unwrap();
        router.oneshot(request).await.unwrap();
        let result = result.lock().unwrap().take();
        result.unwrap()
    }

    #[tokio::test]
    async fn an_invalid_parameter_gets_400_naming_the_field() {
        assert_eq!(extract_parameters("/v1/openings/concert?since=3").await.unwrap().1, Some(3));
        for (uri, field, detail) in [
            ("/v1/openings/Concert", Some("opening"), "[a-z0-9]"),
            ("/v1/openings/%FF", Some("opening"), "UTF-8"),
            ("/v1/openings/concert?since=x", Some("since"), "invalid digit"),
            ("/v1/openings/concert?sinse=3", Some("sinse"), "unknown field"),
            ("/v1/openings/concert?since=1&since=2", None, "duplicate field `since`"),
        ] {
            let problem = extract_parameters(uri).await.unwrap_err();
            let document = serde_json::to_value(&problem).unwrap();
            let named = document.get("field").and_then(|field| field.as_str());
            assert_eq!((problem.status().as_u16(), named), (400, field), "{uri}");
            assert!(document["detail"].as_str().unwrap().contains(detail), "{document}");
        }
    }

    #[tokio::test]
    async fn the_json_extractor_refuses_oversized_or_non_json_bodies_but_accepts_empty_ones() {
        #[derive(Debug, Deserialize)]
        #[serde(deny_unknown_fields)]
        struct EmptyBody {}

        let send = |content_type: &'static str, body: &'static str| async move {
            let route = axum::routing::post(|_: Json<EmptyBody, 8>| async {});
            let router = axum::Router::new().route("/", route);
            let request = Request::post("/").header(header::CONTENT_TYPE, content_type);
            router
                .oneshot(request.body(axum::body::Body::from(body)).unwrap())
                .await
                .unwrap()
                .status()
                .as_u16()
        };
        assert_eq!(send("text/plain", "").await, 200);
        assert_eq!(send("application/json", "{}").await, 200);
        assert_eq!(send("application/json; charset=utf-8", "{}").await, 200);
        assert_eq!(send("text/plain", "{}").await, 415);
        assert_eq!(send("application/json", "{        }").await, 413);
    }

    #[tokio::test]
    async fn an_idempotency_key_must_be_a_bare_or_quoted_uuid() {
        for (key, status) in [
            (Some("0190163d-8694-739b-aea5-966c26f8ad91"), Ok(())),
            (Some("\"0190163d-8694-739b-aea5-966c26f8ad91\""), Ok(())),
            (Some("\"0190163d-8694-739b-aea5-966c26f8ad91"), Err(422)),
            (Some("4711"), Err(422)),
            (None, Err(400)),
        ] {
            let mut request = Request::post("/");
            if let Some(key) = key {
                request = request.header("idempotency-key", key);
            }
            let (mut parts, ()) = request.body(()).unwrap().into_parts();
            let read = IdempotencyKey::from_request_parts(&mut parts, &()).await;
            assert_eq!(read.map(drop).map_err(|problem| problem.status().as_u16()), status);
        }
    }

    #[test]
    fn malformed_json_and_trailing_text_are_400() {
        assert_eq!(parse_problem("{\"seats\": [")["status"], 400);
        assert_eq!(parse_problem("{\"seats\": []} x")["status"], 400);
    }
}
