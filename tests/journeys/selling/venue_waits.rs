//! Fans wait for a sold-out venue on the separate roles, and are called in order.

use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Visitor, halls, succeeds, until};
use uuid::Uuid;

use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;
use crate::support::shop::WebhookReceiver;

const OPENING: &str = "national";
const GANGNAM_SEATS: [&str; 2] = ["S0", "S1"];

/// The showing `evening` is in Gangnam.
async fn schedule(api: &ApiClient) {
    let now = jiff::Timestamp::now();
    let showing = |id, venue, plan| json!({"showing": id, "title": "Lights", "venue": venue, "plan": plan, "starts_at": "2099-01-01T19:00:00Z"});
    let opening = json!({
        "title": "Lights", "opens_at": now.to_string(),
        "closes_at": (now + jiff::SignedDuration::from_hours(1)).to_string(),
        "policy": {"payment": "none"},
        "plans": {
            "small": halls::one_row(&GANGNAM_SEATS.map(str::to_owned)),
            "large": halls::one_row(&halls::numbered("S", 0..10)),
        },
        "showings": [showing("evening", "Gangnam", "small"), showing("island", "Jeju", "large")],
    });

    let scheduled = api.command(Method::PUT, "", OPERATOR_KEY, Some(opening)).await;
    assert_eq!(scheduled.status, 201, "{scheduled:?}");
}

async fn fan_inside(api: &ApiClient) -> Visitor {
    let fan = Visitor::new();
    fan.join(api).await;
    fan.enter(api).await;
    fan
}

async fn book_gangnam(api: &ApiClient, fan: &Visitor) -> Uuid {
    let hold = Uuid::new_v4();
    let booking = Uuid::new_v4();

    assert_eq!(fan.hold(api, hold, &GANGNAM_SEATS).await.status, 201);
    assert_eq!(fan.book(api, booking, hold).await.status, 201);
    booking
}

async fn waiting_couple(api: &ApiClient) -> Visitor {
    let fan = fan_inside(api).await;
    let path = format!("/tickets/{}/admission?away=true&venue=Gangnam&seats=2", fan.ticket);

    let waiting = api.command(Method::DELETE, &path, &fan.secret, None).await;
    assert_eq!(waiting.body["waits_for"]["seats"], 2, "{waiting:?}");
    fan
}

/// The states of `fans` and the seats that are set aside in Gangnam, once the views have reached `as_of`.
async fn viewed(api: &ApiClient, fans: [&Visitor; 2], as_of: &str) -> Value {
    let read = async |path: String| {
        let response = until(&path, async || {
            let response = api.query(&format!("{path}?after={as_of}"), "").await;
            if response.status == 200 { Ok(response) } else { Err(response) }
        });
        response.await.body
    };

    json!([
        read(format!("/tickets/{}", fans[0].ticket)).await["state"],
        read(format!("/tickets/{}", fans[1].ticket)).await["state"],
        read("/showings/evening/seats".to_owned()).await["set_aside"],
    ])
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn waits_and_calls_outlast_a_killed_writer_and_rebuilt_views() {
    let _permit = machine::light_permit().await;
    let shop = WebhookReceiver::start().await;
    let mut deployment = Deployment::new().await.with_one_partition();
    deployment.environment.push(shop.receiver_setting());
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    let api = roles.api_client(OPENING);

    schedule(&api).await;
    let booking = book_gangnam(&api, &fan_inside(&api).await).await;
    let first = waiting_couple(&api).await;
    let second = waiting_couple(&api).await;
    let newcomer = fan_inside(&api).await;
    api.command(Method::DELETE, &format!("/bookings/{booking}"), OPERATOR_KEY, None).await;

    roles.commands[0].kill_and_restart();
    let refused = newcomer.hold(&api, Uuid::new_v4(), &["S0"]).await;
    assert_eq!((refused.status, &refused.body["reason"]), (409, &json!("set-aside")), "{refused:?}");

    for view in ["queue", "booking"] {
        succeeds(&["projector", "rebuild", "--projection", view, "--yes"], &deployment.environment).await;
    }
    assert_eq!(viewed(&api, [&first, &second], &refused.as_of()).await, json!(["admitted", "waiting", 2]));

    api.command(Method::DELETE, &format!("/tickets/{}/admission", first.ticket), &first.secret, None).await;
    second.enter(&api).await;
    book_gangnam(&api, &second).await;
    assert_eq!(
        viewed(&api, [&first, &second], &newcomer.join(&api).await.as_of()).await,
        json!(["waiting", "done", 0])
    );

    let calls = until("a webhook for each call", async || {
        let admitted =
            shop.received_payloads(OPENING).into_iter().filter(|(kind, _)| kind.contains("visitor.admitted"));
        let calls =
            Vec::from_iter(admitted.map(|(_, data)| json!([data["ticket"], data["venue"], data["seats"]])));
        if calls.len() >= 2 { Ok(calls) } else { Err(calls) }
    });
    assert_eq!(calls.await, [&first, &second].map(|fan| json!([fan.ticket, "Gangnam", 2])));
    succeeds(&["audit", "check", "--log", "kafka"], &deployment.environment).await;
}
