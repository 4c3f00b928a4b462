//! Errors as RFC 9457 problem documents.

mod catalog;
pub(crate) mod fields;
mod problem_type;

use std::time::Duration;

use axum::body::Body;
use axum::http::{HeaderValue, Response, StatusCode, header};
use axum::response::IntoResponse;
use serde::Serialize;
use serde_json::{Map, Value};
use usher_events::text::{shorten_path, shorten_quotes};

pub use catalog::ProblemType;
use fields::ProblemFields;

use crate::request_log::ProblemKind;

/// The prefix of every problem's `type`, which is followed by its stable kind.
pub const TYPE_PREFIX: &str = "urn:usher:problem:";

const DEFAULT_RETRY_AFTER: Duration = Duration::from_secs(2);

/// A problem document, with a stable `type` and machine-readable details.
#[derive(Debug, Clone, PartialEq, Serialize, utoipa::ToSchema)]
#[schema(example = json!({
    "type": "urn:usher:problem:not-found",
    "title": "Resource not found",
    "status": 404,
    "detail": "there is no such ticket, as of this response",
    "as_of": "3.1042"
}))]
pub struct Problem {
    /// `urn:usher:problem:` followed by a stable name.
    #[serde(rename = "type", serialize_with = "serialize_kind_as_urn")]
    #[schema(value_type = ProblemType)]
    kind: &'static str,
    /// Human-readable summary of the problem type.
    title: &'static str,
    /// The HTTP status.
    #[serde(serialize_with = "serialize_status_as_number")]
    #[schema(value_type = u16)]
    status: StatusCode,
    /// Explanation of this occurrence.
    #[serde(skip_serializing_if = "str::is_empty")]
    #[schema(required = false)]
    detail: Box<str>,
    /// Seconds to wait before retrying; the same as the `Retry-After` header.
    #[serde(skip_serializing_if = "Option::is_none")]
    retry_after_s: Option<u64>,
    // This field has no doc comment, because one would wrap the inlined schema in another `allOf`.
    #[serde(flatten)]
    #[schema(inline, value_type = ProblemFields)]
    facts: Map<String, Value>,
    #[serde(skip)]
    fault: Option<InternalErrorDetail>,
}

/// The detail of an internal error, carried to the log. It is never sent to the client.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct InternalErrorDetail(pub(crate) Box<str>);

fn serialize_kind_as_urn<S: serde::Serializer>(
    kind: &&'static str,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_str(&format_args!("{TYPE_PREFIX}{kind}"))
}

fn serialize_status_as_number<S: serde::Serializer>(
    status: &StatusCode,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_u16(status.as_u16())
}

impl Problem {
    /// Creates a problem of a documented type. A 503 gets a default `Retry-After`.
    pub fn of(problem_type: ProblemType) -> Self {
        let problem = Self::from_parts(problem_type.status(), problem_type.name(), problem_type.title());
        if problem.status == StatusCode::SERVICE_UNAVAILABLE {
            return problem.retry_after(DEFAULT_RETRY_AFTER);
        }
        problem
    }

    pub(crate) fn from_parts(status: StatusCode, kind: &'static str, title: &'static str) -> Self {
        Self {
            kind,
            title,
            status,
            detail: Box::default(),
            retry_after_s: None,
            facts: Map::new(),
            fault: None,
        }
    }

    /// Sets the explanation of this occurrence. Of a long value that it quotes, only the start is kept.
    #[must_use]
    pub fn detail(mut self, detail: impl Into<String>) -> Self {
        self.detail = shorten_quotes(detail.into()).into();
        self
    }

    /// Names the invalid field, parameter or header.
    #[must_use]
    pub fn field(self, path: &str) -> Self {
        self.with("field", shorten_path(path))
    }

    /// Adds a machine-readable field to the document.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl Serialize) -> Self {
        self.facts.insert(name.to_owned(), serde_json::to_value(value).unwrap_or(Value::Null));
        self
    }

    /// Sets `Retry-After` to about `after`: at least one second, with jitter so that clients do not all retry
    /// at once.
    #[must_use]
    pub fn retry_after(mut self, after: Duration) -> Self {
        let min_s = after.as_secs().max(1);
        let jitter_s = (min_s / 2).max(1);
        self.retry_after_s = Some(min_s + u64::from(rand::random::<u32>()) % (jitter_s + 1));
        self
    }

    /// The problem's stable kind, e.g. `seats-taken`.
    pub fn kind(&self) -> &'static str {
        self.kind
    }

    /// The HTTP status.
    pub fn status(&self) -> StatusCode {
        self.status
    }

    /// Creates a 400 problem: the request cannot be parsed.
    pub fn malformed(detail: impl Into<String>) -> Self {
        Self::of(ProblemType::Malformed).detail(detail)
    }

    /// Creates a 422 problem: `field` has an invalid value.
    pub fn invalid(field: &str, detail: impl Into<String>) -> Self {
        Self::of(ProblemType::Invalid).detail(detail).field(field)
    }

    /// Creates a 401 problem: the credentials are missing or unknown.
    pub fn unauthorized(detail: impl Into<String>) -> Self {
        Self::of(ProblemType::Unauthorized).detail(detail)
    }

    /// Creates a 403 problem: the caller lacks permission.
    pub fn forbidden(detail: impl Into<String>) -> Self {
        Self::of(ProblemType::Forbidden).detail(detail)
    }

    /// Creates a 404 problem: there is no such resource.
    pub fn not_found(detail: impl Into<String>) -> Self {
        Self::of(ProblemType::NotFound).detail(detail)
    }

    /// Creates a 503 problem: the dependency that `kind` identifies is temporarily unavailable.
    pub(crate) fn unavailable_as(kind: &'static str, detail: impl Into<String>) -> Self {
        Self::from_parts(StatusCode::SERVICE_UNAVAILABLE, kind, "Service temporarily unavailable")
            .detail(detail)
            .retry_after(DEFAULT_RETRY_AFTER)
    }

    /// Creates a 500 problem for an internal error. `detail` is logged, and not sent to the caller.
    pub fn internal(detail: impl std::fmt::Display) -> Self {
        let problem = Self::of(ProblemType::Internal);
        Self { fault: Some(InternalErrorDetail(detail.to_string().into())), ..problem }
    }
}

impl IntoResponse for Problem {
    fn into_response(mut self) -> Response<Body> {
        let fault = self.fault.take();
        metrics::counter!("usher_problems_total", "type" => self.kind).increment(1);
        let body = serde_json::to_vec(&self).unwrap_or_default();
        let mut response = Response::new(Body::from(body));
        *response.status_mut() = self.status;
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        if let Some(seconds) = self.retry_after_s {
            headers.insert(header::RETRY_AFTER, HeaderValue::from(seconds));
        }
        if self.status == StatusCode::UNAUTHORIZED {
            headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        // The middleware logs the error, once and with the request's details.
        response.extensions_mut().insert(ProblemKind(self.kind));
        if let Some(fault) = fault {
            response.extensions_mut().insert(fault);
        }
        response
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn a_problem_serialises_its_type_status_and_extra_fields() {
        let problem = Problem::of(ProblemType::SeatsTaken)
            .with("seats", [serde_json::json!({"seat": "G7", "why": "held"})]);
        insta::assert_json_snapshot!(problem, @r#"
        {
          "type": "urn:usher:problem:seats-taken",
          "title": "Some seats are unavailable",
          "status": 409,
          "seats": [
            {
              "seat": "G7",
              "why": "held"
            }
          ]
        }
        "#);
    }

    #[test]
    fn a_problem_has_only_the_start_of_a_long_value_or_field() {
        let long = "x".repeat(100_000);
        let problem = Problem::invalid(&format!("titles.{long}"), format!("`{long}` is not a language tag"));
        let sent = serde_json::to_string(&problem).unwrap();
        assert!(sent.len() < 1_000 && sent.contains("x…` is not a language tag"), "{sent}");
    }

    #[test]
    fn an_internal_errors_detail_is_logged_but_not_sent() {
        let response = Problem::internal("the password is 1234").into_response();
        assert_eq!(response.extensions().get(), Some(&InternalErrorDetail("the password is 1234".into())));
        let sent = serde_json::to_string(&Problem::internal("the password is 1234")).unwrap();
        assert!(!sent.contains("1234"), "{sent}");
    }

    #[test]
    fn a_401_has_www_authenticate_and_a_503_has_retry_after() {
        let unauthorized = Problem::unauthorized("").into_response();
        assert_eq!(unauthorized.headers()[header::WWW_AUTHENTICATE], "Bearer");
        let unavailable = Problem::of(ProblemType::Overloaded).retry_after(Duration::ZERO).into_response();
        assert!(unavailable.headers().contains_key(header::RETRY_AFTER));
        assert_eq!(unavailable.headers()[header::CONTENT_TYPE], "application/problem+json");
    }

    #[test]
    fn retry_after_is_jittered_and_at_least_one_second() {
        let waits = |after| -> BTreeSet<u64> {
            let problem = || Problem::of(ProblemType::Overloaded).retry_after(Duration::from_secs(after));
            (0..1_000).map(|_| problem().retry_after_s.unwrap()).collect()
        };
        assert_eq!(waits(0), BTreeSet::from([1, 2]));
        assert_eq!(waits(1), BTreeSet::from([1, 2]));
        assert_eq!(waits(10), (10..=15).collect());
    }
}
