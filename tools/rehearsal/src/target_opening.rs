//! Schedules, configures and closes the opening that a rehearsal runs against.

use std::time::Duration;

use hyper::Method;
use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use uuid::Uuid;

use super::address::Address;
use super::connections::send_once;
use super::error::RehearsalError;
use super::identity::address;
use super::options::{MAX_HALL_SEATS, Options};
use super::progress::print_to_stderr;
use super::request::{ApiRequest, NoResponse, RequestKind, RequestOutcome, ResponseData};
use super::request_factory::{RequestFactory, basic_request, bearer};

/// The title that tells people, and release 0.9.0, that an opening is a rehearsal.
pub(super) const TITLE: &str = "A rehearsal";
const SEATS_PER_ROW: u32 = 25;
/// How long an operator request is retried.
const RETRY_TIMEOUT: Duration = Duration::from_secs(60);

/// The rehearsed opening, with the addresses and the operator key needed to manage it.
pub(super) struct TargetOpening {
    pub(super) opening: OpeningId,
    command_addresses: Vec<Address>,
    query_addresses: Vec<Address>,
    operator_key: SecretString,
}

pub(super) fn showing_ids(options: &Options) -> Vec<String> {
    if let Some(draft) = &options.draft {
        return draft.showings.clone();
    }
    (1..=options.seats().div_ceil(MAX_HALL_SEATS)).map(|at| format!("showing-{at}")).collect()
}

/// Returns the rehearsal's policy. Its deadlines are scaled to the rehearsal's length, so that missed ones
/// expire during the run.
pub(super) fn policy(options: &Options, merchant: bool) -> Value {
    let payment = if merchant { "merchant" } else { "none" };
    // Without a draft, every visitor gets a turn even after the last seat is sold, because the whole queue is the load.
    let only_while_seats_last =
        options.draft.as_ref().is_some_and(|draft| draft.policy.only_while_seats_last);
    if options.benchmark.is_some() {
        return json!({"payment": payment, "only_while_seats_last": only_while_seats_last});
    }

    let mut policy = json!({
        "capacity": options.capacity(),
        "admissions_per_minute": options.rate(),
        "enter_within_s": options.enter_within_s(),
        "stay_for_s": options.stay_for_s(),
        "hold_for_s": options.hold_for_s(),
        "away_after_s": (options.expected_duration_s() / 2).clamp(10, 120),
        "max_seats": options.max_seats(),
        "payment": payment,
        "only_while_seats_last": only_while_seats_last,
    });
    // Omit these policy fields unless they are set, so that a draft keeps its own values.
    for (rule, value) in
        [("max_per_source", options.max_per_source()), ("return_within_s", options.return_within_s())]
    {
        if let Some(value) = value {
            policy[rule] = value.into();
        }
    }
    policy
}

fn seating_plan(seats: u32) -> Value {
    let seat = |at: u32| json!({"seat_guid": format!("{}-{}", at / SEATS_PER_ROW + 1, at % SEATS_PER_ROW + 1), "category": "All"});
    let rows: Vec<Value> = (0..seats.div_ceil(SEATS_PER_ROW))
        .map(|row| json!({"seats": (row * SEATS_PER_ROW..((row + 1) * SEATS_PER_ROW).min(seats)).map(seat).collect::<Vec<_>>()}))
        .collect();
    json!({"name": "Hall", "categories": [{"name": "All"}], "zones": [{"rows": rows}]})
}

fn schedule_body(options: &Options, merchant: bool) -> Value {
    let now = Timestamp::now();
    let opens_at = now + Duration::from_millis(options.opens_after_ms());
    let closes_at = opens_at.plus_s(options.over + (options.at_most + 10) * 60);
    if let Some(draft) = &options.draft {
        return draft.rehearsal_body(opens_at, closes_at, &policy(options, merchant));
    }

    let last = options.seats() % MAX_HALL_SEATS;
    let showings = showing_ids(options);
    let count = showings.len();
    let showing = |(at, showing): (usize, &String)| {
        let plan = if at + 1 == count && last > 0 { "last" } else { "hall" };
        json!({"showing": showing, "title": showing, "starts_at": closes_at.plus_s(86_400).to_rfc3339(), "plan": plan})
    };

    let mut plans = serde_json::Map::new();
    if options.seats() >= MAX_HALL_SEATS {
        plans.insert("hall".to_owned(), seating_plan(MAX_HALL_SEATS));
    }
    if last > 0 {
        plans.insert("last".to_owned(), seating_plan(last));
    }

    json!({
        "title": TITLE,
        "opens_at": opens_at.to_rfc3339(),
        "closes_at": closes_at.to_rfc3339(),
        "policy": policy(options, merchant),
        "plans": plans,
        "showings": showings.iter().enumerate().map(showing).collect::<Vec<_>>(),
    })
}

impl TargetOpening {
    pub(super) fn new(
        opening: OpeningId,
        commands: Vec<Address>,
        queries: Vec<Address>,
        operator: SecretString,
    ) -> Self {
        Self { opening, command_addresses: commands, query_addresses: queries, operator_key: operator }
    }

    fn operator_request(&self, method: Method, path: &str, body: &Value) -> ApiRequest {
        ApiRequest {
            authorization: bearer(self.operator_key.expose_secret()),
            body: Some(body.to_string()),
            keep_body: true,
            ..basic_request(RequestKind::Join, method, format!("/v1/openings/{}{path}", self.opening))
        }
    }

    /// Schedules the opening, and waits until the `query` instances serve it.
    pub(super) async fn schedule(&self, options: &Options, merchant: bool) -> Result<(), RehearsalError> {
        let put = async |body: &Value| {
            let make_request = || self.operator_request(Method::PUT, "", body);
            self.send_expecting_success(&self.command_addresses, make_request).await
        };
        let unmarked = schedule_body(options, merchant);
        let mut marked = unmarked.clone();
        marked["rehearsal"] = true.into();

        let response = match put(&marked).await {
            // The benchmarks send this build's visitors to the previous release too.
            Err(RehearsalError::RequestFailed { body, .. }) if body.contains("unknown field `rehearsal`") => {
                put(&unmarked).await?
            }
            outcome => outcome?,
        };

        let after = response.as_of.unwrap_or_default();
        let path = format!("/v1/openings/{}?after={after}", self.opening);
        let query = || ApiRequest {
            keep_body: true,
            ..basic_request(RequestKind::Status, Method::GET, path.clone())
        };
        self.send_expecting_success(&self.query_addresses, query).await.map(drop)
    }

    /// Returns whether usher trusts the addresses in `X-Forwarded-For`. It joins two tickets from different
    /// addresses, and makes them leave again.
    pub(super) async fn trusts_forwarded_addresses(
        &self,
        script: &RequestFactory,
    ) -> Result<bool, RehearsalError> {
        let mut leaves = Vec::new();
        for probe in 0..2 {
            let (join, leave) = script.probe_requests(probe, address(u32::MAX - probe));
            // Tolerate a refused join: with `max_per_source` of one, the second is refused if usher sees both
            // as the same source.
            if self.send_with_retries(&self.command_addresses, || join.clone()).await?.0 < 300 {
                leaves.push(leave);
            }
        }
        let report = self.send_expecting_success(&self.command_addresses, || {
            self.operator_request(Method::POST, "/source-reports", &json!({}))
        });
        let report: Value = serde_json::from_slice(&report.await?.body.unwrap_or_default())
            .map_err(RehearsalError::InvalidSourceReport)?;
        for leave in leaves {
            self.send_expecting_success(&self.command_addresses, || leave.clone()).await?;
        }
        Ok(report["sources"].as_array().is_some_and(|sources| sources.len() > 1))
    }

    pub(super) async fn disable_source_limit(&self) -> Result<(), RehearsalError> {
        let id = Some(Uuid::new_v4());
        let patch = json!({"max_per_source": null, "max_per_source_after_draw": null});
        let make_request =
            || ApiRequest { idempotency_key: id, ..self.operator_request(Method::PATCH, "/policy", &patch) };
        self.send_expecting_success(&self.command_addresses, make_request).await.map(drop)
    }

    /// Closes the opening, so that no real visitor joins it by accident.
    pub(super) async fn close(&self) -> Result<(), RehearsalError> {
        let id = Some(Uuid::new_v4());
        let make_request = || ApiRequest {
            idempotency_key: id,
            ..self.operator_request(Method::POST, "/close", &json!({}))
        };
        self.send_expecting_success(&self.command_addresses, make_request).await.map(drop)
    }

    /// Sends a request with retries, and fails unless the status is 2xx.
    async fn send_expecting_success(
        &self,
        addresses: &[Address],
        make_request: impl Fn() -> ApiRequest,
    ) -> Result<ResponseData, RehearsalError> {
        match self.send_with_retries(addresses, make_request).await? {
            (200..=299, response) => Ok(response),
            (status, response) => {
                let body = response.body.as_deref().map(String::from_utf8_lossy).unwrap_or_default();
                Err(RehearsalError::RequestFailed { status, body: body.into_owned() })
            }
        }
    }

    /// Retries a request until it gets a definite response. Its id makes the retries idempotent.
    async fn send_with_retries(
        &self,
        addresses: &[Address],
        make_request: impl Fn() -> ApiRequest,
    ) -> Result<(u16, ResponseData), RehearsalError> {
        let begun = tokio::time::Instant::now();
        for (attempt, address) in addresses.iter().cycle().enumerate() {
            let failed = match send_once(address, make_request()).await {
                Ok(RequestOutcome::Response { status, response }) => return Ok((status, response)),
                Ok(RequestOutcome::RetryLater { status, problem, .. }) => {
                    format!("status {status}, {problem}")
                }
                Err(NoResponse::TlsFailed(cause)) => {
                    return Err(RehearsalError::Tls { host: address.host.clone(), cause });
                }
                Ok(RequestOutcome::NoResponse(cause)) | Err(cause) => NoResponse::name(cause).to_owned(),
            };

            if attempt == 0 {
                let Address { host, port, .. } = address;
                print_to_stderr(&format!(
                    "a request to port {port} of {host} failed ({failed}); retrying for a minute"
                ));
            }
            if begun.elapsed() > RETRY_TIMEOUT {
                let host = address.host.clone();
                let port = address.port;
                return Err(RehearsalError::UnknownOutcome { host, port, cause: failed });
            }

            tokio::time::sleep(Duration::from_millis(200)).await;
        }
        Err(RehearsalError::NoAddress)
    }
}
