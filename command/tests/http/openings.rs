//! Tests of scheduling and managing openings.

use serde_json::json;

use crate::http::fixtures::{
    CONCERT_PATH, admit, enter, join, opening, schedule, seating, timestamp_from_now,
};
use crate::http::instance::Instance;
use crate::http::requests::{OPERATOR_KEY, patch, post, put, test_id, visitor};

#[tokio::test]
async fn a_repeated_schedule_request_returns_the_current_opening_without_a_new_event() {
    let instance = Instance::new().await;
    let body = opening(3_600);
    let scheduled = instance.send(&schedule(&body)).await.expect_status(201);
    assert_eq!(scheduled["opening"], "concert");
    assert_eq!(scheduled["state"], "scheduled");
    assert_eq!(scheduled["opens_at"], body["opens_at"]);
    assert_eq!(scheduled["policy"]["capacity"], 10);
    let before = instance.event_count().await;
    assert_eq!(instance.send(&schedule(&body)).await.expect_status(200), scheduled);
    assert_eq!(instance.event_count().await, before);
}

#[tokio::test]
async fn an_opening_id_cannot_be_reused_for_a_different_opening() {
    let instance = Instance::new().await;
    instance.open_lobby().await;
    let mut other = opening(3_600);
    other["title"] = json!("Southern Lights");
    instance.send_expecting_refusal(schedule(&other)).await.expect_problem(422, "id-reused");
}

#[tokio::test]
async fn after_the_lobby_closes_the_title_can_change_but_the_opening_time_cannot() {
    let instance = Instance::new().await;
    instance.open_lobby().await;
    let change = |n, body| patch(CONCERT_PATH).bearer(OPERATOR_KEY).idempotency_key(n).json(&body);
    let (opens_at, drains_at) = (timestamp_from_now(-60), timestamp_from_now(5_000));
    let later = instance.send(&change(1, json!({"drains_at": drains_at}))).await.expect_status(200);
    assert_eq!(later["drains_at"], drains_at.as_str());
    let opened =
        instance.send(&change(2, json!({"opens_at": opens_at, "drains_at": null}))).await.expect_status(200);
    assert_eq!((&opened["opens_at"], &opened["drains_at"]), (&json!(opens_at), &json!(null)));
    instance
        .send(&change(3, json!({"opens_at": timestamp_from_now(3_600)})))
        .await
        .expect_problem(409, "lobby-closed");
    let renamed =
        instance.send(&change(4, json!({"title": "Northern Lights, again"}))).await.expect_status(200);
    assert_eq!(renamed["title"], "Northern Lights, again");
    assert_eq!(renamed["state"], "open");
}

#[tokio::test]
async fn a_merge_patch_updates_the_current_policy() {
    let instance = Instance::new().await;
    instance.open_lobby().await;
    let change =
        |n, body| patch(format!("{CONCERT_PATH}/policy")).bearer(OPERATOR_KEY).idempotency_key(n).json(&body);
    let faster = json!({"capacity": 20, "admissions_per_minute": 60});
    let faster = change(1, faster).header("content-type", "application/merge-patch+json");
    let changed = instance.send(&faster).await.expect_status(200);
    assert_eq!(changed["policy"]["capacity"], 20);
    assert_eq!(changed["policy"]["admissions_per_minute"], 60);
    assert_eq!(changed["policy"]["max_seats"], 4, "an omitted field must keep its value");
    let back = json!({"capacity": null, "admissions_per_minute": null, "no_single_seat": null});
    let changed = instance.send(&change(2, back)).await.expect_status(200);
    assert_eq!(changed["policy"]["capacity"], 200, "null must restore the default");
    assert_eq!(changed["policy"]["admissions_per_minute"], json!(null));
}

#[tokio::test]
async fn plans_and_showings_can_be_added_to_an_open_opening_but_not_overwritten() {
    let instance = Instance::new().await;
    instance.open().await;
    let plan = |body| put(format!("{CONCERT_PATH}/plans/hall-2")).bearer(OPERATOR_KEY).json(&body);
    let seats = json!({"seating": seating(), "details": {"blocked": {"G8": "a camera"}}});
    let added = instance.send(&plan(seats.clone())).await.expect_status(201);
    assert_eq!((&added["plan"], &added["seats"]), (&json!("hall-2"), &json!(8)));
    instance.send(&plan(seats)).await.expect_status(200);
    instance
        .send_expecting_refusal(plan(json!({"seating": seating()})))
        .await
        .expect_problem(422, "id-reused");

    let showing = |title: &str| {
        let body = json!({"title": title, "starts_at": "2027-01-01T20:00:00Z", "plan": "hall-2"});
        put(format!("{CONCERT_PATH}/showings/late")).bearer(OPERATOR_KEY).json(&body)
    };
    let added = instance.send(&showing("Late")).await.expect_status(201);
    assert_eq!((&added["showing"], &added["plan"]), (&json!("late"), &json!("hall-2")));
    instance.send(&showing("Late")).await.expect_status(200);
    instance.send_expecting_refusal(showing("Later")).await.expect_problem(422, "id-reused");
}

#[tokio::test]
async fn seat_details_misplaced_inside_the_seating_object_are_rejected() {
    let instance = Instance::new().await;
    instance.open().await;
    for field in ["details", "blocked", "category_prices"] {
        let mut seating = seating();
        seating[field] = json!({});
        let plan = put(format!("{CONCERT_PATH}/plans/hall-2"))
            .bearer(OPERATOR_KEY)
            .json(&json!({"seating": seating}));
        assert_eq!(
            instance.send_expecting_refusal(plan).await.expect_problem(422, "invalid")["field"],
            format!("seating.{field}")
        );
    }
}

#[tokio::test]
async fn an_opening_pauses_resumes_drains_and_closes() {
    let instance = Instance::new().await;
    instance.send(&schedule(&opening(-1))).await.expect_status(201);
    // A waiting visitor keeps the draining opening from closing automatically.
    instance
        .send(&post(format!("{CONCERT_PATH}/pause")).bearer(OPERATOR_KEY).idempotency_key(1))
        .await
        .expect_status(200);
    instance.send(&join(&visitor('a'))).await.expect_status(201);
    for (n, verb, state) in [
        (2, "resume", "open"),
        (3, "pause", "paused"),
        (4, "pause", "paused"),
        (5, "drain", "draining"),
        (6, "close", "closed"),
        (7, "close", "closed"),
    ] {
        let response = instance
            .send(&post(format!("{CONCERT_PATH}/{verb}")).bearer(OPERATOR_KEY).idempotency_key(n))
            .await;
        assert_eq!(response.expect_status(200)["state"], state);
    }
    let resume = post(format!("{CONCERT_PATH}/resume")).bearer(OPERATOR_KEY).idempotency_key(8);
    assert_eq!(
        instance.send_expecting_refusal(resume).await.expect_problem(409, "wrong-state")["state"],
        "closed"
    );
}

#[tokio::test]
async fn repeating_a_change_with_the_same_idempotency_key_has_no_second_effect() {
    let instance = Instance::new().await;
    instance.open().await;
    let resume = post(format!("{CONCERT_PATH}/resume")).bearer(OPERATOR_KEY).idempotency_key(1);
    let pause = post(format!("{CONCERT_PATH}/pause")).bearer(OPERATOR_KEY).idempotency_key(2);
    instance.send(&resume).await.expect_status(200);
    instance.send(&pause).await.expect_status(200);
    let repeated = instance.send(&resume).await.expect_status(200);
    assert_eq!(repeated["state"], "paused", "a repeated request must return the current state");
    let other = post(format!("{CONCERT_PATH}/drain")).bearer(OPERATOR_KEY).idempotency_key(1);
    instance.send_expecting_refusal(other).await.expect_problem(422, "id-reused");
}

#[tokio::test]
async fn the_message_to_visitors_can_be_set_and_removed() {
    let instance = Instance::new().await;
    instance.open_lobby().await;
    let set_message = |message| {
        put(format!("{CONCERT_PATH}/message")).bearer(OPERATOR_KEY).json(&json!({"message": message}))
    };
    let updated = instance.send(&set_message(json!("A little later"))).await.expect_status(200);
    assert_eq!(updated["message"], "A little later");
    assert_eq!(instance.send(&set_message(json!(null))).await.expect_status(200)["message"], json!(null));
}

#[tokio::test]
async fn a_manual_admission_needs_waiting_visitors_and_is_idempotent() {
    let instance = Instance::new().await;
    instance.open().await;
    let nobody = instance.send_expecting_refusal(admit(1, 5)).await.expect_problem(409, "nothing-to-admit");
    assert_eq!((&nobody["free_slots"], &nobody["present"]), (&json!(10), &json!(0)));
    for letter in ['a', 'b', 'c'] {
        instance.send(&join(&visitor(letter))).await.expect_status(201);
    }
    let admitted = instance.send(&admit(1, 2)).await.expect_status(201);
    assert_eq!(admitted["admission"], test_id(1).to_string());
    assert_eq!((&admitted["count"], &admitted["serving_number"]), (&json!(2), &json!(2)));
    let repeated = instance.send(&admit(1, 2)).await.expect_status(200);
    assert_eq!(repeated["count"], 2);
    instance.send_expecting_refusal(enter(&visitor('c'))).await.expect_problem(403, "not-your-turn");
    instance.send_expecting_refusal(admit(1, 1)).await.expect_problem(422, "id-reused");
}

#[tokio::test]
async fn an_operators_reason_is_validated_and_does_not_affect_idempotency() {
    let instance = Instance::new().await;
    instance.open().await;
    let pause = |reason: &str| {
        post(format!("{CONCERT_PATH}/pause?reason={reason}"))
            .bearer(OPERATOR_KEY)
            .idempotency_key(1)
            .json(&json!({}))
    };
    assert_eq!(instance.send(&pause("a%20fire%20alarm")).await.expect_status(200)["state"], "paused");
    // A retry with a different reason is still the same command.
    assert_eq!(instance.send(&pause("%ED%99%94%EC%9E%AC")).await.expect_status(200)["state"], "paused");
    for wrong in ["%0A%0A_two_%0Alines", &"x".repeat(301)] {
        let problem = instance.send_expecting_refusal(pause(wrong)).await.expect_problem(422, "invalid");
        assert_eq!(problem["field"], "reason");
    }
}
