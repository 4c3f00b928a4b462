//! A test instance's gate for the site `shop`, called as the site's proxy would call it.

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::ConnectInfo;
use serde_json::{Value, json};
use tokio::task::JoinHandle;
use tower::ServiceExt;
use usher_command::claims::Claims;
use usher_command::http::{CommandState, Forwarder, JoinRateLimits, gate};
use usher_http::auth::{Keys, generate_secret};
use usher_http::peer::Peer;
use usher_testing::Wait;

use crate::http::fixtures::{schedule, timestamp_from_now};
use crate::http::instance::{Instance, PARTITION_COUNT, pass_keys, receipt_keys, writer_config};
use crate::http::requests::{MERCHANT_KEY, OPERATOR_KEY, TestResponse, delete, get, post};

pub(super) const TEST_TIMEOUT: Duration = Duration::from_secs(120);
pub(super) const POLLING_WAIT: Wait = Wait::up_to(TEST_TIMEOUT).every_ms(20);

pub(super) type Headers<'a> = &'a [(&'static str, &'a str)];

pub(super) const PAGE_LOAD: Headers = &[("accept", "text/html"), ("sec-fetch-mode", "navigate")];
pub(super) const FORM: Headers =
    &[("accept", "text/html"), ("sec-fetch-mode", "navigate"), ("x-forwarded-method", "POST")];

pub(super) struct TestGate {
    pub(super) routes: Router,
    upkeep: JoinHandle<()>,
}

impl Drop for TestGate {
    fn drop(&mut self) {
        self.upkeep.abort();
    }
}

impl TestGate {
    /// Starts the gate of `instance`, with `settings` added to those of the site.
    pub(super) fn new(instance: &Instance, settings: &Value) -> Self {
        let mut site = json!({"name": "shop", "url": "https://shop.example", "opening": "concert", "on_failure": "closed"});
        site.as_object_mut().unwrap().extend(settings.as_object().unwrap().clone());
        let state = CommandState {
            writers: instance.writers(),
            keys: Keys::default(),
            draw_keys: writer_config("").draw_keys,
            passes: Arc::new(pass_keys("usher", 'p')),
            receipts: Arc::new(receipt_keys()),
            claims: Arc::new(Claims::none()),
            join_rates: Arc::new(JoinRateLimits::unlimited()),
        };
        let (sites, forwarder) =
            ([serde_json::from_value(site).unwrap()], Forwarder::new(PARTITION_COUNT, TEST_TIMEOUT));
        let (routes, upkeep) =
            gate::router("https://queue.example", &sites, &state, &instance.router, Some(&forwarder));
        Self { routes, upkeep: tokio::spawn(upkeep) }
    }

    /// Starts an instance with an opening that has `policy` and no showings, and its gate.
    pub(super) async fn with_room(policy: Value, settings: Value) -> (Instance, Self) {
        let instance = Instance::new().await;
        instance.send(&schedule(&room(policy))).await.expect_status(201);
        let gate = Self::new(&instance, &settings);
        (instance, gate)
    }

    /// Sends a request from a proxy at 10.0.0.1, for a visitor at 192.0.2.7.
    pub(super) async fn call(&self, route: &str, cookie: &str, headers: Headers<'_>) -> TestResponse {
        let call = get(format!("/gate/shop/{route}"))
            .header("cookie", cookie)
            .header("x-forwarded-uri", "/films")
            .header("x-forwarded-for", "192.0.2.7");
        let mut request =
            headers.iter().fold(call, |call, (name, value)| call.header(name, value)).to_http_request();
        request.extensions_mut().insert(ConnectInfo(Peer([10, 0, 0, 1].into())));
        TestResponse::read(self.routes.clone().oneshot(request).await.unwrap()).await
    }

    pub(super) async fn check(&self, cookie: &str, headers: Headers<'_>) -> TestResponse {
        self.call("forward-auth", cookie, headers).await
    }

    /// Requests `/.usher/start` as a redirected browser would, with `cookie` and a new cookie-support test cookie.
    pub(super) async fn start(&self, cookie: &str, headers: Headers<'_>) -> TestResponse {
        let cookies = format!("{cookie}; usher_shop_probe={}", generate_secret());
        self.call("start?return=/films", &cookies, headers).await
    }

    /// Waits until a new visitor is let in, and returns their cookie.
    pub(super) async fn start_visit(&self) -> String {
        let entered = POLLING_WAIT.until("a session", async || {
            Some(self.start("", &[]).await).filter(|response| response.headers.contains_key("set-cookie"))
        });
        let entered = entered.await;
        assert_eq!(entered.header("location"), "https://shop.example/films");
        assert!(entered.header("set-cookie").ends_with("HttpOnly; Secure; SameSite=None"));
        cookie_of(&entered)
    }
}

/// The body of an opening that is open and has no showings.
pub(super) fn room(policy: Value) -> Value {
    json!({
        "title": "Shop", "opens_at": timestamp_from_now(-1), "closes_at": timestamp_from_now(3_600),
        "policy": policy
    })
}

/// The cookie that a response sets, as a browser would send it back.
#[track_caller]
pub(super) fn cookie_of(response: &TestResponse) -> String {
    assert!(response.headers.contains_key("set-cookie"), "{}: {:?}", response.status, response.raw_body);
    response.header("set-cookie").split(';').next().unwrap().to_owned()
}

/// Ends the cookie's visit, as the site would.
pub(super) async fn end_visit(instance: &Instance, cookie: &str) {
    let parts: Vec<_> = cookie.split(['=', '.']).collect();
    let path = format!("/v1/openings/{}/tickets/{}/entry", parts[1], parts[2]);
    instance.send(&delete(path).bearer(MERCHANT_KEY)).await.expect_status(200);
}

/// Pauses, resumes, drains or closes an opening.
pub(super) async fn operate(instance: &Instance, opening: &str, action: &str) {
    let call = post(format!("/v1/openings/{opening}/{action}")).bearer(OPERATOR_KEY);
    instance.send(&call.idempotency_key(rand::random::<u32>().into())).await.expect_status(200);
}
