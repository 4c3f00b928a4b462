//! Visitors keep their turn when the seats run out, and `max_per_source` does not lock out legitimate visitors.

use reqwest::Method;
use serde_json::{Value, json};
use tempfile::TempDir;
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Visitor, succeeds, until};
use uuid::Uuid;

/// Starts `serve` with an open sale of two seats.
async fn start_sale(policy: Value) -> (TempDir, Process, ApiClient) {
    let data = tempfile::tempdir().unwrap();
    let settings =
        [("USHER_DATA__DIR", data.path().to_str().unwrap()), ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY)]
            .map(|(name, value)| (name.to_owned(), value.to_owned()));
    let usher = Process::start(&["serve"], &settings);
    usher.ready().await;
    let client = ApiClient::new(vec![usher.url()], usher.url(), "gala");
    client.schedule_in(0, 2, 10).await;
    change_policy(&client, policy).await;
    (data, usher, client)
}

async fn change_policy(client: &ApiClient, changes: Value) {
    let changed = client.patch("/policy", OPERATOR_KEY, changes).await;
    assert_eq!(changed.status, 200, "{changed:?}");
}

async fn viewed_ticket(client: &ApiClient, visitor: &Visitor, as_of: &str) -> Value {
    client.query(&format!("/tickets/{}?after={as_of}", visitor.ticket), &visitor.secret).await.body
}

async fn assert_audit_passes(data: &TempDir) {
    succeeds(&["audit", "check", "--log", data.path().to_str().unwrap()], &[]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_visitor_who_declines_is_first_for_the_next_returned_seat_even_after_a_restart() {
    let (data, mut usher, client) = start_sale(json!({"only_while_seats_last": true})).await;
    let (single, couple) = (Visitor::new(), Visitor::new());
    let (hold, booking) = (Uuid::new_v4(), Uuid::new_v4());
    single.join(&client).await;
    single.enter(&client).await;
    single.hold(&client, hold, &["S0"]).await;
    single.book(&client, booking, hold).await;
    couple.join(&client).await;
    couple.enter(&client).await;

    let path = format!("/tickets/{}/admission", couple.ticket);
    let declined = client.command(Method::DELETE, &path, &couple.secret, None).await;
    assert_eq!((declined.status, &declined.body["state"]), (200, &json!("waiting")), "{declined:?}");
    usher.kill_and_restart();
    usher.ready().await;
    let next = Visitor::new();
    next.join(&client).await;
    let entered = next.enter(&client).await;
    let skipped = viewed_ticket(&client, &couple, &entered.as_of()).await;
    assert_eq!((&skipped["state"], &skipped["number"]), (&json!("waiting"), &json!(2)), "{skipped}");

    client.command(Method::DELETE, &format!("/bookings/{booking}"), OPERATOR_KEY, None).await;
    assert_eq!(couple.enter(&client).await.status, 201);
    assert_eq!(couple.hold(&client, Uuid::new_v4(), &["S0", "S1"]).await.status, 201);
    assert_audit_passes(&data).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_abandoned_ticket_is_replaced_by_the_next_join_from_its_address() {
    let policy = json!({"max_per_source": 1, "away_after_s": 600, "enter_within_s": 5});
    let (data, _usher, client) = start_sale(policy).await;
    let (home, gone, newcomer) = (client.behind_proxy("198.51.100.7"), Visitor::new(), Visitor::new());
    assert_eq!(gone.join(&home).await.status, 201);
    assert_eq!(newcomer.join(&home).await.body["type"], "urn:usher:problem:source-limit");

    // The limit is short only during this wait, so the refusals before and after it have no deadline to meet.
    change_policy(&client, json!({"away_after_s": 10})).await;
    until("the ticket to count as abandoned", async || newcomer.join(&home).await.status == 201).await;
    change_policy(&client, json!({"away_after_s": 600})).await;

    let as_of = newcomer.join(&home).await.as_of();
    assert_eq!(viewed_ticket(&client, &gone, &as_of).await["state"], "spent");
    assert_eq!(Visitor::new().join(&home).await.status, 409, "the per-source limit must still apply");
    assert_audit_passes(&data).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_proxy_without_x_forwarded_for_locks_nobody_out_and_is_reported() {
    let (_data, usher, client) = start_sale(json!({"max_per_source": 2})).await;
    for _ in 0..12 {
        assert_eq!(Visitor::new().join(&client).await.status, 201);
    }
    let readiness = async || reqwest::get(format!("{}/health/ready", usher.url())).await.unwrap();
    let is_reported = async || readiness().await.text().await.unwrap().contains("X-Forwarded-For");
    until("readiness to name the header", is_reported).await;
    assert_eq!(readiness().await.status(), 200);
    usher.logged("`max_per_source` does not apply").await;
    assert_eq!(usher.output().matches("`max_per_source` does not apply").count(), 1, "{}", usher.output());
}
