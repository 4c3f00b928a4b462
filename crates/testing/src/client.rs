//! An HTTP client for one opening, and visitors who use it.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use reqwest::{Client, Method};
use serde_json::{Value, json};
use usher_events::ids::Ticket;
use uuid::Uuid;

use crate::{OPERATOR_KEY, Wait, api_description, halls, read_validated};

/// How long a request is retried.
const RETRY_TIMEOUT: Duration = Duration::from_secs(120);
/// Longer than usher's own request timeout, so that only a hung process gives no response.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
/// How long a command waits for one instance, which may be paused, if there is another to try.
const FAILOVER_TIMEOUT: Duration = Duration::from_secs(15);
/// A lobby duration, in seconds, that outlasts any test. [`ApiClient::open_now`] ends the lobby early.
pub const LONG_LOBBY_S: i64 = 1_800;

#[derive(Debug, Clone)]
pub struct ApiResponse {
    pub status: u16,
    /// The `Retry-After` header, in seconds.
    pub retry_after: Option<u64>,
    pub body: Value,
}

impl ApiResponse {
    pub fn as_of(&self) -> String {
        self.body["as_of"].as_str().unwrap_or_default().to_owned()
    }
}

/// A client for one opening, on one or more `command` instances and a `query` instance. Paths are relative to
/// the opening's URL. A response that differs from the API description fails the test.
#[derive(Clone)]
pub struct ApiClient {
    pub client: Client,
    pub commands: Vec<String>,
    pub query: String,
    pub opening: String,
    pub stats: Arc<Mutex<RequestStats>>,
    /// Whether an older release may respond. Its responses need not match the current API description.
    pub calls_older_release: bool,
}

/// The outcomes of a client's requests so far.
#[derive(Debug, Clone, Default)]
pub struct RequestStats {
    /// The number of responses with each status.
    pub by_status: BTreeMap<u16, u64>,
    /// The number of requests that got no response.
    pub unanswered: u64,
    /// The number of 503 responses with each problem type.
    pub unavailable: BTreeMap<String, u64>,
    pub longest: Duration,
    /// The error of the last request that got no response.
    pub last_error: Option<String>,
}

impl ApiClient {
    pub fn new(commands: Vec<String>, query: String, opening: &str) -> Self {
        // Load the description now, so that it does not delay the first response of a timed test.
        api_description();
        let client = Client::builder().timeout(REQUEST_TIMEOUT).build().unwrap();
        Self {
            client,
            commands,
            query,
            opening: opening.to_owned(),
            stats: Arc::default(),
            calls_older_release: false,
        }
    }

    /// Returns a copy of this client whose requests have `address` in `X-Forwarded-For`.
    pub fn behind_proxy(&self, address: &str) -> Self {
        let header = ("x-forwarded-for".parse().unwrap(), address.parse().unwrap());
        let client =
            Client::builder().timeout(REQUEST_TIMEOUT).default_headers([header].into_iter().collect());
        Self { client: client.build().unwrap(), ..self.clone() }
    }

    pub fn stats(&self) -> RequestStats {
        self.stats.lock().unwrap().clone()
    }

    /// Sends one request to the instance at `base`, without retries. Returns `None` if there is no response.
    pub async fn once(
        &self,
        base: &str,
        method: Method,
        path: &str,
        bearer: &str,
        body: Option<Value>,
    ) -> Option<ApiResponse> {
        let mut request =
            self.client.request(method.clone(), format!("{base}/v1/openings/{}{path}", self.opening));
        if method != Method::GET && self.commands.len() > 1 {
            request = request.timeout(FAILOVER_TIMEOUT);
        }
        if !bearer.is_empty() {
            request = request.bearer_auth(bearer);
        }
        if let Some(body) = body {
            request = request.json(&body);
        }

        let started = Instant::now();
        let response = request.send().await;
        {
            let mut stats = self.stats.lock().unwrap();
            stats.longest = stats.longest.max(started.elapsed());
            match &response {
                Ok(response) => *stats.by_status.entry(response.status().as_u16()).or_default() += 1,
                Err(error) => {
                    stats.unanswered += 1;
                    stats.last_error = Some(format!("{error:?}"));
                }
            }
        }

        let response = response.ok()?;
        let status = response.status().as_u16();
        let retry_after = response.headers().get("retry-after");
        let retry_after = retry_after.and_then(|seconds| seconds.to_str().ok()?.parse().ok());
        let body = self.read_body(&method, response).await;

        if status == 503 {
            let kind = body["type"].as_str().unwrap_or("no problem document").to_owned();
            *self.stats.lock().unwrap().unavailable.entry(kind).or_default() += 1;
        }
        Some(ApiResponse { status, retry_after, body })
    }

    async fn read_body(&self, method: &Method, response: reqwest::Response) -> Value {
        if self.calls_older_release {
            return response.json().await.unwrap_or(Value::Null);
        }
        read_validated(method, response).await
    }

    /// Sends a command. After a 5xx or no response, retries it on the next instance.
    pub async fn command(
        &self,
        method: Method,
        path: &str,
        bearer: &str,
        body: Option<Value>,
    ) -> ApiResponse {
        let started = Instant::now();
        for attempt in 0.. {
            let base = &self.commands[attempt % self.commands.len()];
            match self.once(base, method.clone(), path, bearer, body.clone()).await {
                Some(response) if response.status < 500 => return response,
                last => {
                    assert!(started.elapsed() < RETRY_TIMEOUT, "{method} {path} kept failing: {last:?}")
                }
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        unreachable!()
    }

    /// Sends a PATCH with a new idempotency key. After a 503, retries it with the same key.
    pub async fn patch(&self, path: &str, bearer: &str, body: Value) -> ApiResponse {
        let url = format!("{}/v1/openings/{}{path}", self.commands[0], self.opening);
        let key = Uuid::new_v4().to_string();

        let attempt = async || {
            let request = self.client.patch(&url).bearer_auth(bearer).json(&body);
            let response = request.header("Idempotency-Key", &key).send().await.unwrap();
            let status = response.status().as_u16();
            let body = self.read_body(&Method::PATCH, response).await;
            if status == 503 { Err(body) } else { Ok(ApiResponse { status, retry_after: None, body }) }
        };
        Wait::DEFAULT.every_ms(100).until(&format!("the outcome of PATCH {path}"), attempt).await
    }

    pub async fn query(&self, path: &str, bearer: &str) -> ApiResponse {
        let response = self.once(&self.query, Method::GET, path, bearer, None).await;
        response.unwrap_or_else(|| panic!("GET {path} got no response: {:?}", self.stats().last_error))
    }

    /// Waits until the views have reached the log position `as_of`, and returns how long that took. It needs
    /// no sleep, because the server delays each response.
    pub async fn caught_up(&self, as_of: &str) -> Duration {
        let started = Instant::now();
        loop {
            let status = self.query(&format!("?after={as_of}"), "").await;
            if status.status == 200 {
                return started.elapsed();
            }
            assert_eq!(status.status, 503, "{status:?}");
            assert!(started.elapsed() < RETRY_TIMEOUT, "the views did not reach {as_of}: {status:?}");
        }
    }

    /// Schedules an opening that opens in two seconds, with `seats` seats.
    pub async fn schedule(&self, seats: usize, capacity: u32) -> ApiResponse {
        self.schedule_in(2, seats, capacity).await
    }

    /// Ends the lobby.
    pub async fn open_now(&self) {
        let body = json!({"opens_at": jiff::Timestamp::now().to_string()});
        let response = self.patch("", OPERATOR_KEY, body).await;
        assert_eq!(response.status, 200, "{response:?}");
    }

    /// Schedules an opening that opens in `seconds`. Its hall is named after it, so that no two openings overlap.
    pub async fn schedule_in(&self, seconds: i64, seats: usize, capacity: u32) -> ApiResponse {
        let now = jiff::Timestamp::now();
        let mut hall = halls::one_category("All", &halls::numbered("S", 0..seats), 20);
        hall["name"] = json!(format!("Hall of {}", self.opening));
        let body = json!({
            "title": "A journey",
            "opens_at": (now + jiff::SignedDuration::from_secs(seconds)).to_string(),
            "closes_at": (now + jiff::SignedDuration::from_secs(3600)).to_string(),
            // Journeys fill the seat window, however few seats the hall has.
            "policy": {
                "capacity": capacity, "payment": "none", "max_seats": 4, "stay_for_s": 600, "enter_within_s": 60,
                "only_while_seats_last": false,
            },
            "plans": {"hall": hall},
            "showings": [{"showing": "evening", "title": "Evening", "starts_at": "2030-01-01T20:00:00Z", "plan": "hall"}],
        });
        let response = self.command(Method::PUT, "", OPERATOR_KEY, Some(body)).await;
        assert!(matches!(response.status, 200 | 201), "{response:?}");
        response
    }
}

/// A visitor with a random secret.
pub struct Visitor {
    pub secret: String,
    pub ticket: Ticket,
}

impl Visitor {
    #[expect(clippy::new_without_default, reason = "each call creates a visitor with a new random secret")]
    pub fn new() -> Self {
        let mut bytes = [0; 32];
        bytes[..16].copy_from_slice(Uuid::new_v4().as_bytes());
        bytes[16..].copy_from_slice(Uuid::new_v4().as_bytes());
        Self { secret: URL_SAFE_NO_PAD.encode(bytes), ticket: Ticket::from_secret(&bytes) }
    }

    pub async fn join(&self, client: &ApiClient) -> ApiResponse {
        client.command(Method::PUT, &format!("/tickets/{}", self.ticket), "", Some(json!({}))).await
    }

    /// Enters the seat window, retrying until the visitor is admitted.
    pub async fn enter(&self, client: &ApiClient) -> ApiResponse {
        let started = Instant::now();
        loop {
            let path = format!("/tickets/{}/entry", self.ticket);
            let response = client.command(Method::PUT, &path, &self.secret, None).await;
            if response.status != 403 {
                return response;
            }
            assert!(started.elapsed() < RETRY_TIMEOUT, "the visitor was not admitted: {response:?}");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    pub async fn hold(&self, client: &ApiClient, hold: Uuid, seats: &[&str]) -> ApiResponse {
        let body = json!({"showing": "evening", "seats": seats});
        client.command(Method::PUT, &format!("/holds/{hold}"), &self.secret, Some(body)).await
    }

    pub async fn book(&self, client: &ApiClient, booking: Uuid, hold: Uuid) -> ApiResponse {
        let body = json!({"hold": hold, "payment_reference": "none"});
        client.command(Method::PUT, &format!("/bookings/{booking}"), &self.secret, Some(body)).await
    }
}
