//! Webhooks from the real binary: none is lost, whichever process is killed and however the shop responds.

use std::sync::atomic::Ordering;
use std::time::Duration;

use serde_json::json;
use usher_log::embedded::EmbeddedLog;
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Wait, send_validated};

use crate::support::crowd::VisitorLoad;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;
use crate::support::shop::{WebhookReceiver, expected_webhooks};
use crate::support::{log, machine};

/// How long to wait for the last webhooks. It is long enough for a killed webhook dispatcher's lease to
/// expire.
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(90);

async fn send_with_key(method: reqwest::Method, url: &str, key: &str) -> (u16, serde_json::Value) {
    send_validated(reqwest::Client::new().request(method, url).bearer_auth(key)).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_webhooks_arrive_in_order_when_serve_is_killed_repeatedly() {
    let _permit = machine::heavy_permit().await;
    let (dir, shop) = (tempfile::tempdir().unwrap(), WebhookReceiver::start().await);
    let settings = [
        ("USHER_DATA__DIR", dir.path().display().to_string()),
        ("USHER_LOG__PARTITIONS", "4".to_owned()),
        ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY.to_owned()),
    ];
    let mut environment = settings.map(|(name, value)| (name.to_owned(), value)).to_vec();
    environment.push(shop.receiver_setting());
    let mut usher = Process::start(&["serve"], &environment);
    usher.ready().await;
    let client = ApiClient::new(vec![usher.url()], usher.url(), "journey");
    client.schedule(2_000, 200).await;
    let load = VisitorLoad::start(&client, 8, 2_000);
    for shop_status in [500, 200, 503] {
        shop.response_status.store(shop_status, Ordering::Relaxed);
        load.wait_for_progress(100, Duration::from_secs(60)).await;
        usher.kill_and_restart();
    }
    usher.ready().await;
    load.stop().await;
    shop.response_status.store(200, Ordering::Relaxed);
    // Webhooks are created only from records in the log, so wait for the outbox to drain and then compare
    // with the log.
    let url = format!("{}/v1/openings/journey/webhooks", usher.url());
    let delivered = async || {
        let (status, queues) = send_with_key(reqwest::Method::GET, &url, OPERATOR_KEY).await;
        assert_eq!((status, &queues["receivers"][0]["dead_count"]), (200, &json!(0)));
        if queues["receivers"][0]["waiting"] == 0 { Ok(()) } else { Err(queues) }
    };
    Wait::up_to(DELIVERY_TIMEOUT).until("an empty outbox", delivered).await;
    usher.stop().await;
    let reopened = EmbeddedLog::open(&dir.path().join("log.usher"), 4).unwrap();
    let events = log::valid_events(&log::read_all(&reopened, 4).await);
    shop.assert_receives("journey", &expected_webhooks(&events), Duration::ZERO).await;
    assert!(shop.received("journey").len() > 50);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: waits for many rebalances"]
async fn all_webhooks_arrive_in_order_when_projectors_are_killed_repeatedly() {
    let _permit = machine::heavy_permit().await;
    let (mut deployment, shop) = (Deployment::new().await, WebhookReceiver::start().await);
    deployment.environment.push(shop.receiver_setting());
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    let mut other = Process::start(&["projector"], &deployment.environment);
    other.ready().await;
    let client = roles.api_client("journey");
    client.schedule(1_000, 100).await;
    let load = VisitorLoad::start(&client, 8, 1_000);
    for shop_status in [200, 500] {
        shop.response_status.store(shop_status, Ordering::Relaxed);
        for projector in [&mut roles.projector, &mut other] {
            load.wait_for_progress(40, Duration::from_secs(60)).await;
            projector.kill_and_restart();
        }
    }
    load.stop().await;
    shop.response_status.store(200, Ordering::Relaxed);
    let events = log::valid_events(&log::read_all(&roles.log, 4).await);
    shop.assert_receives("journey", &expected_webhooks(&events), DELIVERY_TIMEOUT).await;
}

#[tokio::test]
async fn operator_can_list_and_redrive_dead_letters() {
    let _permit = machine::light_permit().await;
    let (mut deployment, shop) = (Deployment::new().await, WebhookReceiver::start().await);
    deployment
        .environment
        .extend([shop.receiver_setting(), ("USHER_WEBHOOKS__REFUSALS".to_owned(), "1".to_owned())]);
    let roles = RoleProcesses::start(&deployment, 1).await;
    shop.response_status.store(400, Ordering::Relaxed);
    crate::support::roles::assert_full_purchase_flow(&roles.api_client("journey")).await;
    let url = format!("{}/v1/openings/journey/webhooks", roles.projector.url());
    let dead = async || {
        let (status, queues) = send_with_key(reqwest::Method::GET, &url, OPERATOR_KEY).await;
        assert_eq!(status, 200, "{queues}");
        let receiver = &queues["receivers"][0];
        if receiver["dead_count"] == 2 { Ok(receiver["dead"].clone()) } else { Err(queues) }
    };
    let dead = Wait::up_to(DELIVERY_TIMEOUT).until("two dead letters", dead).await;
    assert_eq!((&dead[0]["type"], &dead[1]["type"]), (&json!("seats.held"), &json!("booking.confirmed")));
    assert_eq!(dead[0]["fault"], "answered 400 Bad Request");
    roles.projector.logged("dead-lettered a webhook").await;

    shop.response_status.store(200, Ordering::Relaxed);
    let post = reqwest::Method::POST;
    let (status, _) =
        send_with_key(post.clone(), &format!("{url}/shop/redrive"), "somebody-somebody-somebody-some").await;
    assert_eq!(status, 401);
    let (status, _) = send_with_key(post.clone(), &format!("{url}/nobody/redrive"), OPERATOR_KEY).await;
    assert_eq!(status, 404);
    let (status, redriven) = send_with_key(post, &format!("{url}/shop/redrive"), OPERATOR_KEY).await;
    assert_eq!((status, redriven), (200, json!({"redriven": 2})));
    let events = log::valid_events(&log::read_all(&roles.log, 4).await);
    shop.assert_receives("journey", &expected_webhooks(&events), DELIVERY_TIMEOUT).await;
}
