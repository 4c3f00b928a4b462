//! Tests of the gate on an instance that does not own the opening. `web/tests/gate/acceptance.mjs` covers the
//! gate's other behaviour.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::extract::{ConnectInfo, Request};
use axum::http::header::{COOKIE, LOCATION, SET_COOKIE};
use axum::middleware::map_request;
use axum::response::Response;
use serde_json::json;
use tokio::net::TcpListener;
use tower::ServiceExt;
use usher_command::claims::Claims;
use usher_command::http::{CommandState, Forwarder, JoinRateLimits, gate};
use usher_http::auth::Keys;
use usher_http::peer::Peer;
use usher_log::simulated::SimulatedLog;
use usher_testing::Wait;

use crate::http::fixtures::{opening, schedule};
use crate::http::forwarding::instance_at;
use crate::http::instance::{Instance, PARTITION_COUNT, pass_keys, writer_config};

const TEST_TIMEOUT: Duration = Duration::from_secs(120);
const POLLING_WAIT: Wait = Wait::up_to(TEST_TIMEOUT).every_ms(20);

fn gate_router(instance: &Instance, api: &Router) -> Router {
    let site = json!({
        "name": "shop", "url": "https://shop.example", "opening": "concert", "on_failure": "closed",
        "done_paths": ["/thanks"], "done_grace_s": 0
    });
    let state = CommandState {
        writers: instance.writers(),
        keys: Keys::default(),
        draw_keys: writer_config("").draw_keys,
        passes: Arc::new(pass_keys("usher", 'p')),
        receipts: None,
        claims: Arc::new(Claims::none()),
        join_rates: Arc::new(JoinRateLimits::unlimited()),
    };
    let (sites, forwarder) =
        ([serde_json::from_value(site).unwrap()], Forwarder::new(PARTITION_COUNT, TEST_TIMEOUT));
    let (routes, upkeep) = gate::router("https://queue.example", &sites, &state, api, Some(&forwarder));
    tokio::spawn(upkeep);
    routes
}

/// Sends the gate a request as the site's proxy at 10.0.0.1 would, for a visitor at 192.0.2.7.
async fn proxy_request(gate: &Router, route: &str, cookie: &str, target: &str) -> Response {
    let request = Request::get(format!("/gate/shop/{route}"))
        .header(COOKIE, cookie)
        .header("x-forwarded-uri", target)
        .header("x-forwarded-for", "192.0.2.7")
        .extension(ConnectInfo(Peer([10, 0, 0, 1].into())));
    gate.clone().oneshot(request.body(Body::empty()).unwrap()).await.unwrap()
}

#[tokio::test]
async fn a_non_owners_gate_forwards_the_visitors_address_and_the_end_of_the_visit() {
    let (log, listener) =
        (SimulatedLog::new(PARTITION_COUNT), TcpListener::bind("127.0.0.1:0").await.unwrap());
    let owner = instance_at(&log, 0, &format!("http://{}", listener.local_addr().unwrap()), TEST_TIMEOUT);
    let other = instance_at(&log, 1, "http://127.0.0.1:1", TEST_TIMEOUT);
    let forwarded = Arc::new(Mutex::new(String::new()));
    let seen = Arc::clone(&forwarded);
    let api = owner.router.clone().layer(map_request(move |request: Request| {
        let seen = Arc::clone(&seen);
        async move {
            let (head, body) = request.into_parts();
            let body = axum::body::to_bytes(body, usize::MAX).await.unwrap();
            seen.lock().unwrap().push_str(std::str::from_utf8(&body).unwrap());
            Request::from_parts(head, Body::from(body))
        }
    }));
    let (at_owner, at_other) = (gate_router(&owner, &owner.router), gate_router(&other, &other.router));
    tokio::spawn(usher_http::server::serve(listener, at_owner.clone().merge(api), std::future::pending()));
    owner.own_all_partitions().await;
    other.wait_for_other_owner().await;
    owner.send(&schedule(&opening(-1))).await.expect_status(201);

    // Until the opening has opened, visitors are sent to the waiting room.
    let probe = format!("usher_shop_probe={}", "A".repeat(43));
    let entered = POLLING_WAIT.until("a session", async || {
        let response = proxy_request(&at_other, "start?return=/films", &probe, "").await;
        response.headers().contains_key(SET_COOKIE).then_some(response)
    });
    let entered = entered.await;
    assert_eq!(entered.headers()[LOCATION], "https://shop.example/films");
    assert!(forwarded.lock().unwrap().contains(r#"{"Visitor":"192.0.2.7"}"#), "{forwarded:?}");
    let (cookie, attributes) = entered.headers()[SET_COOKIE].to_str().unwrap().split_once(';').unwrap();
    assert!(attributes.ends_with("HttpOnly; Secure; SameSite=None"), "{attributes}");

    assert_eq!(proxy_request(&at_owner, "auth-request", cookie, "/films").await.status(), 204);
    assert_eq!(proxy_request(&at_other, "auth-request", cookie, "/thanks").await.status(), 204);
    for gate in [&at_owner, &at_other] {
        let refused = async || proxy_request(gate, "auth-request", cookie, "/").await.status() == 401;
        POLLING_WAIT.until("the session to end", refused).await;
    }
}
