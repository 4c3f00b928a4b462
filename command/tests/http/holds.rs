//! Tests of creating, extending and releasing holds.

use serde_json::{Value, json};
use usher_testing::Wait;
use usher_testing::events::parse_time;

use crate::http::fixtures::{
    CONCERT_PATH, confirm_hold, extend_hold, hold, hold_best, opening, release_hold, swap_seats,
    timestamp_from_now,
};
use crate::http::instance::Instance;
use crate::http::requests::{OPERATOR_KEY, RESTRICTED_OPERATOR_KEY, put, test_id};

#[tokio::test]
async fn a_repeated_hold_request_returns_the_current_hold_without_a_new_event() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let held = instance.send(&hold(1, &a, &["G7", "G8"])).await.expect_status(201);
    assert_eq!(held["hold"], test_id(1).to_string());
    assert_eq!((&held["state"], &held["seats"]), (&json!("live"), &json!(["G7", "G8"])));
    assert_eq!(held["places"][1]["seat"], "G8");
    let before = instance.event_count().await;
    assert_eq!(instance.send(&hold(1, &a, &["G7", "G8"])).await.expect_status(200)["state"], "live");
    assert_eq!(instance.event_count().await, before);
    instance.send(&release_hold(1, &a)).await.expect_status(200);
    let repeated = instance.send(&hold(1, &a, &["G7", "G8"])).await.expect_status(200);
    assert_eq!(repeated["state"], "released");
}

#[tokio::test]
async fn a_hold_with_taken_seats_is_refused_with_a_reason_for_each_taken_seat() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    let taken = instance
        .send_expecting_refusal(hold(2, &b, &["G1", "G2", "G7"]))
        .await
        .expect_problem(409, "seats-taken");
    let expected = json!([{"seat": "G1", "why": "blocked"}, {"seat": "G7", "why": "held"}]);
    assert_eq!((&taken["showing"], &taken["seats"]), (&json!("evening"), &expected));
    let labelled_seats: Vec<_> =
        taken["places"].as_array().unwrap().iter().map(|place| &place["seat"]).collect();
    assert_eq!(
        labelled_seats,
        ["G1", "G7", "G2", "G3", "G4"],
        "`places` must list the taken seats, then the alternative"
    );
    instance.send(&hold(2, &b, &["G2"])).await.expect_status(201);
}

#[tokio::test]
async fn only_an_operator_can_hold_and_book_house_seats() {
    let instance = Instance::new().await;
    let mut kept = opening(-1);
    kept["details"]["hall-1"]["kinds"]["G2"] = json!("house");
    instance.open_with(kept).await;
    let [a] = instance.join_and_enter(['a']).await;
    let refused =
        instance.send_expecting_refusal(hold(1, &a, &["G2"])).await.expect_problem(409, "place-rule");
    let kept = json!([{"seat": "G2", "rule": "house_kept"}]);
    assert_eq!((&refused["rule"], &refused["seats"]), (&json!("house_kept"), &kept));

    let seats = json!({"showing": "evening", "seats": ["G2", "G3", "G4", "G5", "G6"]});
    let for_house = put(format!("{CONCERT_PATH}/holds/{}", test_id(1))).bearer(OPERATOR_KEY).json(&seats);
    let held = instance.send(&for_house).await.expect_status(201);
    assert_eq!((&held["state"], held["seats"].as_array().unwrap().len()), (&json!("live"), 5));
    assert_eq!(held["extensions_left"], Value::Null);
    instance.send_expecting_refusal(release_hold(1, &a)).await.expect_problem(404, "unknown-hold");
    instance
        .send_expecting_refusal(for_house.bearer(RESTRICTED_OPERATOR_KEY))
        .await
        .expect_problem(403, "forbidden");
    let booked = instance.send(&confirm_hold(2, 1, "guests").bearer(OPERATOR_KEY)).await.expect_status(201);
    assert_eq!(booked["state"], "booked");

    instance.send(&hold(3, &a, &["G7"])).await.expect_status(201);
    instance
        .send_expecting_refusal(confirm_hold(4, 3, "p").bearer(OPERATOR_KEY))
        .await
        .expect_problem(403, "merchant-confirms");
}

#[tokio::test]
async fn a_seat_with_a_later_release_time_is_blocked_until_then() {
    let instance = Instance::new().await;
    let mut later = opening(-1);
    later["details"]["hall-1"]["opens_at"] =
        json!({"G2": timestamp_from_now(3), "G3": timestamp_from_now(3_600)});
    instance.open_with(later).await;
    let [a] = instance.join_and_enter(['a']).await;
    instance.send_expecting_refusal(hold(1, &a, &["G3"])).await.expect_problem(409, "seats-taken");
    let held = async || instance.send(&hold(2, &a, &["G2"])).await.status == 201;
    Wait::DEFAULT.until("G2 to go on sale", held).await;
}

#[tokio::test]
async fn a_hold_beyond_the_per_visitor_seat_limit_is_refused() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G2", "G3", "G4"])).await.expect_status(201);
    let refused = instance
        .send_expecting_refusal(hold(2, &a, &["G5", "G6"]))
        .await
        .expect_problem(409, "too-many-seats");
    assert_eq!(
        (&refused["max_seats"], &refused["held"], &refused["booked"]),
        (&json!(4), &json!(3), &json!(0))
    );
}

#[tokio::test]
async fn hold_extensions_are_idempotent_and_limited_by_the_policy() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let held = instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    assert_eq!(held["extensions_left"], 1);
    let extended = instance.send(&extend_hold(1, 2, &a)).await.expect_status(201);
    assert_eq!(extended["extensions_left"], 0);
    assert!(parse_time(&extended["expires_at"]) > parse_time(&held["expires_at"]), "{extended}");
    let repeated = instance.send(&extend_hold(1, 2, &a)).await.expect_status(200);
    assert_eq!(repeated["expires_at"], extended["expires_at"]);
    let refused = instance
        .send_expecting_refusal(extend_hold(1, 3, &a))
        .await
        .expect_problem(409, "no-more-extensions");
    assert_eq!(refused["max_extensions"], 1);
}

#[tokio::test]
async fn a_released_hold_frees_its_seats_and_cannot_be_extended() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    assert_eq!(instance.send(&release_hold(1, &a)).await.expect_status(200)["state"], "released");
    assert_eq!(instance.send(&release_hold(1, &a)).await.expect_status(200)["state"], "released");
    instance.send_expecting_refusal(extend_hold(1, 2, &a)).await.expect_problem(409, "hold-over");
    instance.send(&hold(3, &b, &["G7"])).await.expect_status(201);
}

#[tokio::test]
async fn another_visitor_cannot_access_a_hold_or_reuse_its_id() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance.send_expecting_refusal(hold(1, &b, &["G7"])).await.expect_problem(409, "id-in-use");
    instance.send_expecting_refusal(hold(1, &b, &["G5"])).await.expect_problem(409, "id-in-use");
    instance.send_expecting_refusal(release_hold(1, &b)).await.expect_problem(404, "unknown-hold");
    instance.send_expecting_refusal(extend_hold(1, 2, &b)).await.expect_problem(404, "unknown-hold");
    instance.send_expecting_refusal(hold(1, &a, &["G5"])).await.expect_problem(422, "id-reused");
}

#[tokio::test]
async fn the_id_of_a_refused_hold_can_be_used_again() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance.send_expecting_refusal(hold(2, &b, &["G7"])).await.expect_problem(409, "seats-taken");
    instance.send(&hold(2, &b, &["G6"])).await.expect_status(201);
}

#[tokio::test]
async fn a_closed_opening_lets_live_holds_finish_and_takes_no_new_ones() {
    let instance = Instance::new().await;
    let mut body = opening(-1);
    body["policy"]["payment"] = json!("none");
    instance.open_with(body).await;
    let [a] = instance.join_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    let close = crate::http::requests::post(format!("{}/close", crate::http::fixtures::CONCERT_PATH));
    instance
        .send(&close.bearer(crate::http::requests::OPERATOR_KEY).idempotency_key(5))
        .await
        .expect_status(200);
    instance.send_expecting_refusal(hold(2, &a, &["G6"])).await.expect_problem(409, "wrong-state");
    instance
        .send_expecting_refusal(crate::http::fixtures::join(&crate::http::requests::visitor('b')))
        .await
        .expect_problem(409, "wrong-state");
    instance
        .send(&crate::http::fixtures::confirm_hold(3, 1, "p-1").bearer(&a.secret))
        .await
        .expect_status(201);
}

#[tokio::test]
async fn a_best_seats_request_holds_the_best_free_seats() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    let held = instance.send(&hold_best(1, &a, json!({"count": 2}))).await.expect_status(201);
    assert_eq!(held["seats"], json!(["G4", "G5"]));
    let again = instance.send(&hold_best(1, &a, json!({"count": 2}))).await.expect_status(200);
    assert_eq!(again["seats"], held["seats"]);
    let four = json!({"count": 4, "category": "Prime", "relax": "split"});
    let refused =
        instance.send_expecting_refusal(hold_best(2, &b, four)).await.expect_problem(409, "no-such-choice");
    assert_eq!((&refused["free"], &refused["would_do"]), (&json!(5), &Value::Null));
    instance.send(&hold_best(2, &b, json!({"count": 1, "relax": "single"}))).await.expect_status(201);
}

#[tokio::test]
async fn a_seat_rule_refusal_names_the_rule_the_seats_and_an_alternative() {
    let instance = Instance::new().await;
    let mut body = opening(-1);
    body["policy"]["no_single_seat"] = json!(true);
    body["policy"]["wheelchair_until_s"] = json!(3_600);
    body["details"]["hall-1"]["kinds"] = json!({"G8": "wheelchair"});
    instance.open_with(body).await;
    let [a] = instance.join_and_enter(['a']).await;
    let single =
        instance.send_expecting_refusal(hold(1, &a, &["G3", "G4"])).await.expect_problem(409, "place-rule");
    let left = json!([{"seat": "G2", "rule": "no_single_seat"}]);
    assert_eq!((&single["rule"], &single["seats"]), (&json!("no_single_seat"), &left));
    assert_eq!(single["alternative"], json!(["G2", "G3"]));
    let kept = instance.send_expecting_refusal(hold(1, &a, &["G8"])).await.expect_problem(409, "place-rule");
    assert_eq!(kept["seats"], json!([{"seat": "G8", "rule": "wheelchair_kept"}]));
    let wheelchair = json!({"showing": "evening", "seats": ["G8"], "wheelchair": true});
    instance.send(&hold(1, &a, &[]).json(&wheelchair)).await.expect_status(201);
}

#[tokio::test]
async fn a_seat_swap_replaces_all_seats_or_leaves_the_hold_unchanged() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    let held = instance.send(&hold(1, &a, &["G2", "G3"])).await.expect_status(201);
    instance.send(&hold(2, &b, &["G5"])).await.expect_status(201);
    instance
        .send_expecting_refusal(swap_seats(1, 7, &a, &["G4", "G5"]))
        .await
        .expect_problem(409, "seats-taken");
    instance.send_expecting_refusal(hold(3, &b, &["G2"])).await.expect_problem(409, "seats-taken");
    let swapped = instance.send(&swap_seats(1, 7, &a, &["G3", "G4"])).await.expect_status(200);
    assert_eq!((&swapped["seats"], &swapped["expires_at"]), (&json!(["G3", "G4"]), &held["expires_at"]));
    instance.send(&swap_seats(1, 7, &a, &["G3", "G4"])).await.expect_status(200);
    instance.send_expecting_refusal(swap_seats(1, 8, &b, &["G6"])).await.expect_problem(404, "unknown-hold");
    instance.send(&hold(3, &b, &["G2"])).await.expect_status(201);
}
