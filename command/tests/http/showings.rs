//! Tests of changing showings and seats after an opening is scheduled.

use serde_json::{Value, json};

use crate::http::fixtures::{CONCERT_PATH, confirm_hold, hold, join, opening, timestamp_from_now};
use crate::http::instance::Instance;
use crate::http::requests::{OPERATOR_KEY, TestRequest, Visitor, patch, post, put, visitor};

fn change_showing(key: u128, body: &Value) -> TestRequest {
    patch(format!("{CONCERT_PATH}/showings/evening"))
        .bearer(OPERATOR_KEY)
        .idempotency_key(100 + key)
        .json(body)
}

fn change_seats(key: u128, body: &Value) -> TestRequest {
    patch(format!("{CONCERT_PATH}/showings/evening/seats"))
        .bearer(OPERATOR_KEY)
        .idempotency_key(100 + key)
        .json(body)
}

#[tokio::test]
async fn patching_a_showing_returns_its_updated_state() {
    let instance = Instance::new().await;
    instance.open().await;
    let body = json!({"starts_at": "2027-01-08T19:00:00+09:00", "titles": {"ko": "저녁 회차"}, "time_zone": "Asia/Seoul"});
    let now = instance.send(&change_showing(1, &body)).await.expect_status(200);
    assert_eq!((&now["starts_at"], &now["cancelled"]), (&json!("2027-01-08T10:00:00Z"), &json!(false)));
    assert_eq!((&now["titles"]["ko"], &now["time_zone"]), (&json!("저녁 회차"), &json!("Asia/Seoul")));
    let without =
        instance.send(&change_showing(2, &json!({"time_zone": null, "titles": {}}))).await.expect_status(200);
    assert_eq!((without.get("time_zone"), without.get("titles")), (None, None));
    instance
        .send_expecting_refusal(change_showing(2, &json!({"title": "Another"})))
        .await
        .expect_problem(422, "id-reused");
    let unknown = patch(format!("{CONCERT_PATH}/showings/dawn"))
        .bearer(OPERATOR_KEY)
        .idempotency_key(3)
        .json(&json!({"cancelled": true}));
    instance.send_expecting_refusal(unknown).await.expect_problem(404, "unknown-showing");
}

#[tokio::test]
async fn a_cancelled_showing_refuses_holds_until_it_is_reinstated() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance.send(&confirm_hold(2, 1, "p-1")).await.expect_status(201);
    assert_eq!(
        instance.send(&change_showing(1, &json!({"cancelled": true}))).await.expect_status(200)["cancelled"],
        true
    );
    instance.send_expecting_refusal(hold(3, &b, &["G8"])).await.expect_problem(409, "sale-over");
    instance.send(&change_showing(2, &json!({"cancelled": false}))).await.expect_status(200);
    // Cancelling the showing also cancelled its booking, so G7 is free.
    instance.send(&hold(3, &b, &["G7", "G8"])).await.expect_status(201);
}

#[tokio::test]
async fn free_seats_can_be_blocked_with_a_reason_and_unblocked() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    instance.send(&change_seats(1, &json!({"block": ["G7"], "reason": "a camera"}))).await.expect_status(200);
    let taken =
        instance.send_expecting_refusal(hold(1, &a, &["G7"])).await.expect_problem(409, "seats-taken");
    assert_eq!(taken["seats"], json!([{"seat": "G7", "why": "blocked"}]));
    instance.send(&change_seats(2, &json!({"free": ["G7"]}))).await.expect_status(200);
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance
        .send_expecting_refusal(change_seats(3, &json!({"block": ["G7"], "reason": "a camera"})))
        .await
        .expect_problem(409, "seats-taken");
}

#[tokio::test]
async fn an_invalid_showing_or_seat_change_is_refused_naming_the_field() {
    let instance = Instance::new().await;
    instance.open().await;
    for (call, field) in [
        (change_showing(1, &json!({"title": ""})), "title"),
        (change_showing(1, &json!({"titles": {"Korean": "x"}})), "titles"),
        (change_showing(1, &json!({"titles": {"ko": " "}})), "titles.ko"),
        (change_showing(1, &json!({"starts_at": "tomorrow"})), "starts_at"),
        (change_showing(1, &json!({"time_zone": "Seoul"})), "time_zone"),
        (change_showing(1, &json!({"cancelled": "yes"})), "cancelled"),
        (change_seats(1, &json!({})), "free"),
        (change_seats(1, &json!({"free": []})), "free"),
        (change_seats(1, &json!({"free": ["G7"], "block": ["G8"], "reason": "x"})), "free"),
        (change_seats(1, &json!({"block": ["G7"]})), "free"),
        (change_seats(1, &json!({"block": ["G7"], "reason": " "})), "reason"),
        (change_seats(1, &json!({"block": ["G7", "G7"], "reason": "x"})), "seats[1]"),
    ] {
        let problem = instance.send_expecting_refusal(call).await.expect_problem(422, "invalid");
        assert_eq!(problem["field"], field, "{problem}");
    }
    instance
        .send_expecting_refusal(change_seats(1, &json!({"free": ["Z9"]})))
        .await
        .expect_problem(422, "unknown-seats");
    let plan = put(format!("{CONCERT_PATH}/showings/evening")).bearer(OPERATOR_KEY);
    let body = json!({"title": "Another", "starts_at": "2027-01-08T10:00:00Z", "plan": "hall-1"});
    instance.send_expecting_refusal(plan.json(&body)).await.expect_problem(422, "id-reused");
}

#[tokio::test]
async fn the_writer_lists_showings_on_sale_to_admitted_visitors_only() {
    let instance = Instance::new().await;
    let mut body = opening(-1);
    let showing = |id: String, in_s| json!({"showing": id, "title": "Show", "starts_at": timestamp_from_now(in_s), "plan": "hall-1"});
    let upcoming = (0..101).map(|n| showing(format!("s{n:03}"), 90_000 + n * 3_600));
    body["showings"] = [showing("over".to_owned(), -90_000)].into_iter().chain(upcoming).collect();
    instance.open_with(body).await;
    let ([inside], waiting) = (instance.join_and_enter(['a']).await, visitor('b'));
    instance.send(&join(&waiting)).await.expect_status(201);
    let list = |visitor: &Visitor, preferred: Option<&str>| {
        post(format!("{CONCERT_PATH}/tickets/{}/showings", visitor.ticket))
            .bearer(&visitor.secret)
            .json(&json!({"preferred": preferred}))
    };

    for (preferred, first_two) in [
        (None, ["s000", "s001"]),
        (Some("unknown"), ["s000", "s001"]),
        (Some("s000"), ["s000", "s001"]),
        (Some("s100"), ["s100", "s000"]),
        (Some("over"), ["over", "s000"]),
    ] {
        let response = instance.send(&list(&inside, preferred)).await.expect_status(200);
        let showings = response["showings"].as_array().unwrap();
        assert_eq!(showings.len(), 100);
        assert_eq!(json!([showings[0]["showing"], showings[1]["showing"]]), json!(first_two));
    }
    instance.send(&list(&waiting, None)).await.expect_status(403);
}

#[tokio::test]
async fn a_showing_without_a_time_zone_takes_the_offset_that_its_start_is_written_with() {
    let instance = Instance::new().await;
    let mut body = opening(-1);
    body["showings"][0]["starts_at"] = json!("2036-01-08T10:00:00+09:00");
    instance.open_with(body).await;
    let add = |starts_at: &str| {
        let body = json!({"title": "Late", "starts_at": starts_at, "plan": "hall-1"});
        put(format!("{CONCERT_PATH}/showings/late")).bearer(OPERATOR_KEY).json(&body)
    };

    let refused = instance.send_expecting_refusal(add("2036-01-09T10:00:00+05:30")).await;
    assert_eq!(refused.expect_problem(422, "invalid")["field"], "time_zone");
    assert_eq!(
        instance.send(&add("2036-01-09T01:00:00Z")).await.expect_status(201)["time_zone"],
        "Etc/GMT-9"
    );
    // The offset is not part of a request's digest, so this is a retry.
    instance.send(&add("2036-01-09T10:00:00+09:00")).await.expect_status(200);

    let postponed = change_showing(1, &json!({"starts_at": "2036-01-10T10:00:00-05:00"}));
    assert_eq!(instance.send(&postponed).await.expect_status(200)["time_zone"], "Etc/GMT+5");
}
