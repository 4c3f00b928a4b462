//! Follows the two procedures in docs/integrate/showings.md that sell one performance through two openings.

use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, ApiResponse, OPERATOR_KEY, Process, halls, succeeds};
use uuid::Uuid;

use crate::selling::embedded::environment;
use crate::support::machine;

/// Schedules the performance in a hall with S0 to S3. With `blocked` seats, it shares the hall.
async fn schedule(api: &ApiClient, blocked: &[&str]) -> ApiResponse {
    let reasons: Value = blocked.iter().map(|seat| (*seat, "another sale")).collect();
    let body = json!({
        "title": "Concert", "opens_at": "2020-01-01T10:00:00Z", "closes_at": "2099-01-01T10:00:00Z",
        "plans": {"hall": halls::one_row(&halls::numbered("S", 0..4))}, "details": {"hall": {"blocked": reasons}},
        "showings": [{
            "showing": "evening", "title": "Evening", "plan": "hall", "shares_hall": !blocked.is_empty(),
            "starts_at": "2099-01-01T19:00:00Z", "ends_at": "2099-01-01T21:00:00Z",
        }],
    });
    api.command(Method::PUT, "", OPERATOR_KEY, Some(body)).await
}

/// Returns whether the box office can sell the seat.
async fn sell(api: &ApiClient, seat: &str) -> bool {
    let put = async |path: String, body| {
        api.command(Method::PUT, &path, OPERATOR_KEY, Some(body)).await.status == 201
    };
    let hold = Uuid::new_v4();

    put(format!("/holds/{hold}"), json!({"showing": "evening", "seats": [seat]})).await
        && put(format!("/bookings/{}", Uuid::new_v4()), json!({"hold": hold, "payment_reference": "cash"}))
            .await
}

fn assert_hall_in_use(response: &ApiResponse) {
    assert_eq!(response.body["type"], "urn:usher:problem:hall-in-use", "{response:?}");
}

#[tokio::test]
async fn a_second_draw_sells_only_the_seats_that_the_first_leaves_out() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;
    let [first, second] =
        ["first", "second"].map(|name| ApiClient::new(vec![usher.url()], usher.url(), name));

    assert_eq!(schedule(&first, &["S2", "S3"]).await.status, 201);
    assert_hall_in_use(&schedule(&second, &["S0"]).await);
    assert_eq!(schedule(&second, &["S0", "S1"]).await.status, 201);

    assert_eq!([sell(&first, "S0").await, sell(&first, "S2").await], [true, false]);
    assert_eq!([sell(&second, "S0").await, sell(&second, "S2").await], [false, true]);
    succeeds(&["audit", "check"], &environment(&dir)).await;
}

#[tokio::test]
async fn after_a_mistaken_close_a_new_opening_sells_the_rest_once_the_old_sale_has_ended() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;
    let [old, new] = ["old", "new"].map(|name| ApiClient::new(vec![usher.url()], usher.url(), name));
    schedule(&old, &[]).await;
    assert!(sell(&old, "S0").await);

    let close = old.client.post(format!("{}/v1/openings/old/close", usher.url())).bearer_auth(OPERATOR_KEY);
    assert_eq!(
        close.header("idempotency-key", Uuid::new_v4().to_string()).send().await.unwrap().status(),
        200
    );
    assert_hall_in_use(&schedule(&new, &["S0"]).await);

    let ending = json!({"change": [{"showing": "evening", "sale_ended": true}]});
    let ended = old.patch("/showings", OPERATOR_KEY, ending).await;
    let map = old.query(&format!("/showings/evening/seats?since=0&after={}", ended.as_of()), "").await.body;
    let taken = map["seats"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|seat| seat["state"] == "held" || seat["state"] == "booked");
    let taken = Vec::from_iter(taken.map(|seat| seat["seat"].as_str().unwrap()));

    assert_hall_in_use(&schedule(&new, &[]).await);
    assert_eq!(schedule(&new, &taken).await.status, 201);
    assert_eq!(
        [sell(&old, "S1").await, sell(&new, "S0").await, sell(&new, "S1").await],
        [false, false, true]
    );
    succeeds(&["audit", "check"], &environment(&dir)).await;
}
