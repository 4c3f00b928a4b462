//! Tests of the join rate limits per address and per opening.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::ConnectInfo;
use futures::future::join_all;
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tower::ServiceExt;
use usher_command::http::{Forwarder, JoinRateLimits};
use usher_events::ids::Ticket;
use usher_http::peer::{Peer, Proxies};
use usher_log::simulated::SimulatedLog;

use crate::http::fixtures::{CONCERT_PATH, admit, enter, join, leave, opening, schedule};
use crate::http::forwarding::FORWARD_TIMEOUT;
use crate::http::instance::{Instance, PARTITION_COUNT, read_response, writer_config};
use crate::http::requests::{TestRequest, TestResponse, put, visitor};

const HOME_ADDRESS: &str = "192.0.2.1";
const SCHOOL_ADDRESS: &str = "192.0.2.2";

fn limits_of_two_joins_per_address(trusted: &[&str]) -> JoinRateLimits {
    let trusted: Vec<String> = trusted.iter().map(|network| (*network).to_owned()).collect();
    JoinRateLimits::new(Some(2), 0, Proxies::new(&trusted).unwrap())
}

impl Instance {
    /// Sends a request as if its connection came from `address`.
    async fn send_from(&self, address: &str, call: &TestRequest) -> TestResponse {
        let mut request = call.to_http_request();
        let peer: IpAddr = address.parse().unwrap();
        request.extensions_mut().insert(ConnectInfo(Peer(peer)));
        read_response(self.router.clone().oneshot(request).await.unwrap()).await
    }
}

fn header_value<'a>(response: &'a TestResponse, name: &str) -> &'a str {
    response.headers[name].to_str().unwrap()
}

#[track_caller]
fn assert_rate_limited(response: TestResponse, limit: &str) -> Value {
    let after: u64 = header_value(&response, "retry-after").parse().unwrap();
    assert!(after >= 1, "{after}");
    let problem = response.expect_problem(429, "too-many-joins");
    assert_eq!((&problem["limit"], &problem["retry_after_s"]), (&limit.into(), &after.into()));
    problem
}

#[tokio::test]
async fn an_address_over_its_limit_gets_429_and_others_are_unaffected() {
    let instance = Instance::with_limits(limits_of_two_joins_per_address(&[])).await;
    instance.open().await;
    let first = instance.send_from(HOME_ADDRESS, &join(&visitor('a'))).await;
    assert_eq!(header_value(&first, "ratelimit-policy"), r#""address";q=2;w=60"#);
    assert_eq!(header_value(&first, "ratelimit"), r#""address";a=1;w=30;r=1;t=30"#);
    first.expect_status(201);
    // A repeated join also counts, because it costs as much to process.
    instance.send_from(HOME_ADDRESS, &join(&visitor('a'))).await.expect_status(200);
    let refused = instance.send_from(HOME_ADDRESS, &join(&visitor('b'))).await;
    assert!(header_value(&refused, "ratelimit").starts_with(r#""address";a=0;w="#));
    assert_rate_limited(refused, "address");
    instance.send_from(SCHOOL_ADDRESS, &join(&visitor('b'))).await.expect_status(201);
}

#[tokio::test]
async fn only_joins_count_against_the_rate_limit() {
    let instance = Instance::with_limits(limits_of_two_joins_per_address(&[])).await;
    instance.open().await;
    instance.send_from(HOME_ADDRESS, &join(&visitor('a'))).await.expect_status(201);
    instance.send_from(HOME_ADDRESS, &admit(1, 1)).await.expect_status(201);
    for _ in 0..5 {
        let entered = instance.send_from(HOME_ADDRESS, &enter(&visitor('a'))).await;
        assert!(!entered.headers.contains_key("ratelimit"));
        assert!(entered.status < 300, "{}", entered.body);
    }
    instance.send_from(HOME_ADDRESS, &leave(&visitor('a'))).await.expect_status(200);
    instance.send_from(HOME_ADDRESS, &join(&visitor('b'))).await.expect_status(201);
}

#[tokio::test]
async fn the_per_opening_limit_applies_across_all_clients() {
    let instance = Instance::with_limits(JoinRateLimits::new(Some(0), 3, Proxies::default())).await;
    instance.open().await;
    let calls: Vec<TestRequest> = ('a'..='z').map(|letter| join(&visitor(letter))).collect();
    let responses = join_all(calls.iter().cycle().take(200).map(|call| instance.send(call))).await;
    let (refused, taken): (Vec<_>, Vec<_>) =
        responses.into_iter().partition(|response| response.status == 429);
    assert!(taken.len() >= 3 && !refused.is_empty(), "{} of 200 joins were accepted", taken.len());
    assert!(taken.iter().all(|response| response.status < 300));
    for refused in refused {
        assert_eq!(header_value(&refused, "ratelimit-policy"), r#""opening";q=3;w=1"#);
        assert_rate_limited(refused, "opening");
    }
}

#[tokio::test]
async fn percent_encoding_the_path_does_not_bypass_the_per_opening_limit() {
    let instance = Instance::with_limits(JoinRateLimits::new(Some(0), 3, Proxies::default())).await;
    instance.open().await;
    let spelled = |letter| {
        let mut call = join(&visitor(letter));
        call.path = call.path.replace("concert", "%63oncert");
        call
    };
    let calls: Vec<TestRequest> =
        ('a'..='z').flat_map(|letter| [join(&visitor(letter)), spelled(letter)]).collect();
    let responses = join_all(calls.iter().map(|call| instance.send(call))).await;
    assert!(
        responses.iter().all(|response| response.headers.contains_key("ratelimit")),
        "every join must count against the limit"
    );
    assert!(responses.iter().any(|response| response.status == 429));
}

/// Returns the address that the rate limiter reports as a proxy missing from the trusted list, if any.
async fn detected_proxy(limits: &JoinRateLimits) -> Option<String> {
    let reported = tokio::time::timeout(Duration::from_millis(1), limits.unlisted_proxy()).await;
    reported.ok().map(|address| address.to_string())
}

#[tokio::test]
async fn a_proxy_that_is_missing_from_the_trusted_list_is_reported() {
    let through = |letter| join(&visitor(letter)).header("x-forwarded-for", SCHOOL_ADDRESS);
    let cases: [(&[&str], &str, Option<&str>); 3] =
        [(&[], "10.1.2.3", None), (&["10.0.0.0/8"], "10.1.2.3", None), (&[], HOME_ADDRESS, None)];
    for (trusted, peer, reported) in cases {
        let limits = Arc::new(limits_of_two_joins_per_address(trusted));
        let instance = Instance::with_limits(Arc::clone(&limits)).await;
        instance.open().await;
        instance.send_from(peer, &join(&visitor('a'))).await.expect_status(201);
        assert_eq!(detected_proxy(&limits).await, None);
        instance.send_from(peer, &through('b')).await.expect_status(201);
        assert_eq!(detected_proxy(&limits).await.as_deref(), reported, "{peer}");
        if peer == HOME_ADDRESS {
            // A client with a public address may have forged `X-Forwarded-For`, so it is reported as a proxy
            // only once a join is rate-limited.
            assert_rate_limited(instance.send_from(peer, &through('c')).await, "address");
            assert_eq!(detected_proxy(&limits).await.as_deref(), Some(HOME_ADDRESS));
        }
    }
}

/// Starts an owner and an instance that owns nothing, both trusting the proxies in `trusted`.
async fn start_owner_and_non_owner(trusted: &[&str]) -> (Instance, Instance) {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let instance = |node, address: &str| {
        let (config, forwarder) =
            (writer_config(address), Some(Forwarder::new(PARTITION_COUNT, FORWARD_TIMEOUT)));
        Instance::on_log_with_limits(
            Arc::new(log.node(node)),
            config,
            forwarder,
            limits_of_two_joins_per_address(trusted),
        )
    };
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let owner = instance(0, &format!("http://{}", listener.local_addr().unwrap()));
    let other = instance(1, "http://127.0.0.1:1");
    let router = owner.router.clone();
    tokio::spawn(usher_http::server::serve(listener, router, std::future::pending()));
    owner.own_all_partitions().await;
    other.wait_for_other_owner().await;
    (owner, other)
}

#[tokio::test]
async fn a_join_counts_once_against_the_clients_rate_limit_on_any_instance() {
    let (owner, other) = start_owner_and_non_owner(&["127.0.0.1"]).await;
    owner.open().await;
    other.send_from("192.0.2.3", &join(&visitor('x'))).await.expect_status(201);
    owner.send_from("192.0.2.3", &join(&visitor('y'))).await.expect_status(201);
    assert_rate_limited(owner.send_from("192.0.2.3", &join(&visitor('z'))).await, "address");
    for (address, letters) in
        [(HOME_ADDRESS, ['a', 'b']), (SCHOOL_ADDRESS, ['c', 'd']), ("2001:db8::1", ['e', 'f'])]
    {
        for letter in letters {
            other.send_from(address, &join(&visitor(letter))).await.expect_status(201);
        }
        assert_rate_limited(other.send_from(address, &join(&visitor('g'))).await, "address");
    }
}

#[tokio::test]
async fn batched_joins_are_rate_limited_per_client_without_any_trusted_proxy() {
    let (owner, other) = start_owner_and_non_owner(&[]).await;
    owner.open().await;
    for (address, letters) in [(HOME_ADDRESS, ['a', 'b']), (SCHOOL_ADDRESS, ['c', 'd'])] {
        for letter in letters {
            let response = other.send_from(address, &join(&visitor(letter))).await;
            assert_eq!(header_value(&response, "ratelimit-policy"), r#""address";q=2;w=60"#);
            response.expect_status(201);
        }
        let disguised = join(&visitor('e')).header("x-forwarded-for", "192.0.2.99");
        assert_rate_limited(other.send_from(address, &disguised).await, "address");
    }
}

#[tokio::test]
async fn forged_forwarding_headers_do_not_bypass_the_address_limit() {
    let (owner, _other) = start_owner_and_non_owner(&["127.0.0.1"]).await;
    owner.open().await;
    let forged = |letter, client: &str| {
        join(&visitor(letter)).header("usher-hop", "1").header("x-forwarded-for", client)
    };
    owner.send_from(HOME_ADDRESS, &forged('a', "192.0.2.7")).await.expect_status(201);
    owner.send_from(HOME_ADDRESS, &forged('b', "192.0.2.8")).await.expect_status(201);
    assert_rate_limited(owner.send_from(HOME_ADDRESS, &forged('c', "192.0.2.9")).await, "address");
}

#[tokio::test]
async fn forged_headers_sent_through_a_trusted_proxy_do_not_bypass_the_limit() {
    let (owner, other) = start_owner_and_non_owner(&["127.0.0.1", "10.0.0.0/8"]).await;
    owner.open().await;
    // A proxy forwards the client's forged header and appends the client's real address.
    let forged = |letter| {
        let forwarded_for = format!("192.0.2.99, {HOME_ADDRESS}");
        join(&visitor(letter)).header("usher-hop", "1").header("x-forwarded-for", &forwarded_for)
    };
    owner.send_from("10.1.2.3", &forged('a')).await.expect_status(201);
    owner.send_from("10.1.2.3", &forged('b')).await.expect_status(201);
    assert_rate_limited(owner.send_from("10.1.2.3", &forged('c')).await, "address");
    other.send_from("10.1.2.3", &forged('d')).await.expect_problem(503, "owner-changed");
}

#[tokio::test]
async fn joins_through_a_trusted_or_private_proxy_count_against_the_client_address() {
    let join_for = |letter, address| join(&visitor(letter)).header("x-forwarded-for", address);
    for (trusted, proxy) in [(&["203.0.113.0/24"][..], "203.0.113.9"), (&[], "127.0.0.1")] {
        let instance = Instance::with_limits(limits_of_two_joins_per_address(trusted)).await;
        instance.open().await;
        for (address, letters) in [(HOME_ADDRESS, ['a', 'b']), (SCHOOL_ADDRESS, ['c', 'd'])] {
            for letter in letters {
                instance.send_from(proxy, &join_for(letter, address)).await.expect_status(201);
            }
            assert_rate_limited(instance.send_from(proxy, &join_for('e', address)).await, "address");
        }
    }
}

/// Starts an instance with the default rate limits and a lobby for `max_tickets` tickets.
async fn lobby_with_default_limits(max_tickets: u32) -> Instance {
    let instance = Instance::with_limits(JoinRateLimits::new(None, 0, Proxies::default())).await;
    let mut body = opening(3_600);
    body["policy"]["max_tickets"] = json!(max_tickets);
    instance.send(&schedule(&body)).await.expect_status(201);
    instance
}

#[tokio::test]
async fn a_flood_from_one_address_does_not_fill_the_lobby_and_others_join_meanwhile() {
    const LOBBY_CAPACITY: u32 = 11_000;
    let instance = lobby_with_default_limits(LOBBY_CAPACITY).await;
    let ticket = |n: u32| Ticket::from_secret(&std::array::from_fn(|at| n.to_le_bytes()[at % 4]));
    let one_of_many = |n| put(format!("{CONCERT_PATH}/tickets/{}", ticket(n)));
    let (mut taken, mut refused) = (0, 0);
    for (first, letter) in (0..LOBBY_CAPACITY + 1_000).step_by(500).zip('B'..='Z') {
        let flood: Vec<TestRequest> = (first..first + 500).map(one_of_many).collect();
        for response in join_all(flood.iter().map(|call| instance.send_from(HOME_ADDRESS, call))).await {
            match response.status {
                201 => taken += 1,
                _ => {
                    assert_rate_limited(response, "address");
                    refused += 1;
                }
            }
        }
        instance.send_from(SCHOOL_ADDRESS, &join(&visitor(letter))).await.expect_status(201);
    }
    assert!(taken >= 10_000 && refused > 0, "{taken} joins were accepted and {refused} refused");
}

#[tokio::test]
async fn the_ratelimit_policy_header_shows_the_default_limit_for_each_client_type() {
    let instance = lobby_with_default_limits(100).await;
    let reported = async |peer, call: TestRequest| {
        let response = instance.send_from(peer, &call).await;
        let policy =
            response.headers.get("ratelimit-policy").map(|policy| policy.to_str().unwrap().to_owned());
        response.expect_status(201);
        policy
    };
    let address = Some(r#""address";q=10000;w=3600"#.to_owned());
    assert_eq!(reported(HOME_ADDRESS, join(&visitor('a'))).await, address);
    let for_another = |letter| join(&visitor(letter)).header("x-forwarded-for", SCHOOL_ADDRESS);
    assert_eq!(reported("10.0.0.1", for_another('b')).await, address);
    assert_eq!(
        reported(HOME_ADDRESS, for_another('c')).await,
        Some(r#""network";q=200000;w=3600"#.to_owned())
    );
    // A loopback client without `X-Forwarded-For`, such as a rehearsal, has no limit.
    assert_eq!(reported("127.0.0.1", join(&visitor('d'))).await, None);
}
