//! Tests of overlaps between openings, of changes to many showings, and of facts about halls.

use futures::future::join_all;
use serde_json::{Value, json};
use tower::ServiceExt;
use usher_log::simulated::SimulatedLog;

use crate::http::fixtures::{CONCERT_PATH, hold, opening, schedule, seating, timestamp_from_now};
use crate::http::forwarding::{FORWARD_TIMEOUT, instance_at, refusing_address, start_listening_instance};
use crate::http::instance::{Instance, PARTITION_COUNT, POLLING_WAIT};
use crate::http::requests::{OPERATOR_KEY, RESTRICTED_OPERATOR_KEY, TestRequest, patch, post, put, test_id};

fn publish(id: &str, body: &Value) -> TestRequest {
    put(format!("/v1/openings/{id}")).bearer(OPERATOR_KEY).json(body)
}

fn change(what: &str, key: u128, body: &Value) -> TestRequest {
    patch(format!("{CONCERT_PATH}/{what}")).bearer(OPERATOR_KEY).idempotency_key(500 + key).json(body)
}

fn at_venue(venue: &str) -> Value {
    let mut body = opening(60);
    body["showings"][0]["venue"] = json!(venue);
    body
}

#[tokio::test]
async fn an_overlap_names_the_other_showing_only_to_a_key_that_may_see_it() {
    let instance = Instance::new().await;
    let body = opening(60);
    instance.send(&schedule(&body)).await.expect_status(201);

    let by_head_office = instance.send_expecting_refusal(publish("play-1", &body)).await;
    let mut overlap = by_head_office.expect_problem(409, "hall-in-use")["overlaps"][0].clone();
    let other = overlap.as_object_mut().unwrap().remove("other");
    assert_eq!(other, Some(json!({"opening": "concert", "showing": "evening", "title": "Evening"})));
    assert_eq!(
        [&overlap["hall"], &overlap["starts_at"]],
        [&json!("Hall 1"), &body["showings"][0]["starts_at"]]
    );

    let restricted = put("/v1/openings/play-1").bearer(RESTRICTED_OPERATOR_KEY).json(&body);
    let problem = instance.send_expecting_refusal(restricted).await.expect_problem(409, "hall-in-use");
    assert_eq!(problem["overlaps"], json!([overlap]));
    assert!(!problem.to_string().contains("concert"), "the other opening must not be named: {problem}");
}

#[tokio::test]
async fn of_many_racing_publications_through_two_instances_exactly_one_gets_the_hall() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let instances = [start_listening_instance(&log, 0).await, start_listening_instance(&log, 1).await];
    let partitions = Vec::from_iter(0..PARTITION_COUNT);
    let (first, second) = partitions.split_at(partitions.len() / 2);
    instances[0].assign(first);
    instances[1].assign(second);
    let has_owners = async || instances.iter().all(|it| it.writers().ownerless_partitions().is_empty());
    POLLING_WAIT.until("every partition to have an owner", has_owners).await;

    let body = opening(60);
    let race = (0..6).map(async |nth| {
        let request = publish(&format!("racer-{nth}"), &body);
        loop {
            // A busy machine may make a racer give up on a rival's reservation, and the manual says to retry.
            match instances[nth % 2].send(&request).await.status {
                503 => {}
                status => return status,
            }
        }
    });

    let mut statuses = join_all(race).await;
    statuses.sort_unstable();
    assert_eq!(statuses, [201, 409, 409, 409, 409, 409]);
}

#[tokio::test]
async fn a_silent_partition_stops_new_showings_but_no_sale_and_no_retry() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let owner = start_listening_instance(&log, 0).await;
    owner.own_all_partitions().await;
    let body = opening(-1);
    owner.open_with(body.clone()).await;
    let [visitor] = owner.join_and_enter(['a']).await;

    let own = owner.writers().partition_of(&"concert".parse().unwrap());
    let silent = (own + 1) % PARTITION_COUNT;
    let (_socket, address) = refusing_address();
    let unreachable = instance_at(&log, 1, &address, FORWARD_TIMEOUT);
    owner.assign(&Vec::from_iter((0..PARTITION_COUNT).filter(|partition| *partition != silent)));
    unreachable.assign(&[silent]);
    let has_moved = async || {
        !owner.writers().owned_partitions().contains(&silent)
            && owner.writers().ownerless_partitions().is_empty()
    };
    POLLING_WAIT.until("the partition to move", has_moved).await;

    let postponed = change("showings/evening", 1, &json!({"starts_at": timestamp_from_now(180_000)}));
    owner.send(&postponed).await.expect_problem(503, "halls-unchecked");
    owner.send(&change("showings/evening", 2, &json!({"title": "Corrected"}))).await.expect_status(200);
    owner.send(&schedule(&body)).await.expect_status(200);
    owner.send(&hold(1, &visitor, &["G7"])).await.expect_status(201);
}

#[tokio::test]
async fn only_instances_can_ask_about_halls() {
    let instance = start_listening_instance(&SimulatedLog::new(PARTITION_COUNT), 0).await;
    let request = post("/v1/hall-questions").bearer(OPERATOR_KEY).json(&json!({}));
    let response = instance.router.clone().oneshot(request.to_http_request()).await.unwrap();
    assert_eq!(response.status(), 401);
}

#[tokio::test]
async fn many_showings_change_together_or_not_at_all() {
    let instance = Instance::new().await;
    let body = opening(60);
    instance.send(&schedule(&body)).await.expect_status(201);
    let mut replacement = body["showings"][0].clone();
    replacement["showing"] = json!("replacement");
    let postponed = json!({"showing": "evening", "starts_at": timestamp_from_now(180_000)});

    let only_added = change("showings", 1, &json!({"add": [replacement]}));
    instance.send_expecting_refusal(only_added).await.expect_problem(409, "hall-in-use");

    let events = instance.event_count().await;
    let both = change("showings", 2, &json!({"add": [replacement], "change": [postponed]}));
    for _ in 0..2 {
        instance.send(&both).await.expect_status(200);
    }
    assert_eq!(instance.event_count().await, events + 1);
}

#[tokio::test]
async fn a_seat_that_is_out_of_service_cannot_be_held_or_freed_until_it_is_back() {
    let instance = Instance::new().await;
    let [visitor] = instance.open_and_enter(['a']).await;
    let broken = json!({"out_of_service": [{"plan": "hall-1", "seats": ["G7"], "reason": "broken"}]});

    instance.send(&change("halls", 1, &broken)).await.expect_status(200);
    instance.send(&hold(1, &visitor, &["G7"])).await.expect_problem(409, "seats-taken");
    let freed = change("showings/evening/seats", 2, &json!({"free": ["G7"]}));
    instance.send_expecting_refusal(freed).await.expect_problem(409, "out-of-service");

    let repaired = json!({"in_service": [{"plan": "hall-1", "seats": ["G7"]}]});
    instance.send(&change("halls", 3, &repaired)).await.expect_status(200);
    instance.send(&hold(1, &visitor, &["G7"])).await.expect_status(201);
}

/// Publishes the opening `id` with its showing on `day`, and returns whether staff can hold G7 in it.
async fn sells_g7(instance: &Instance, id: &str, day: i64, mut body: Value) -> bool {
    body["showings"][0]["starts_at"] = json!(timestamp_from_now(day * 86_400));
    instance.send(&publish(id, &body)).await.expect_status(201);
    holds_g7(instance, id).await
}

async fn holds_g7(instance: &Instance, id: &str) -> bool {
    let hold = put(format!("/v1/openings/{id}/holds/{}", test_id(1))).bearer(OPERATOR_KEY);
    let response = instance.send(&hold.json(&json!({"showing": "evening", "seats": ["G7"]}))).await;
    let is_held = response.status == 201;
    if !is_held {
        response.expect_problem(409, "seats-taken");
    }
    is_held
}

#[tokio::test]
async fn later_openings_inherit_a_broken_seat_until_it_is_repaired_in_any_of_them() {
    let instance = Instance::new().await;
    instance.send(&schedule(&at_venue("Gangnam"))).await.expect_status(201);
    let broken = json!({"out_of_service": [{"plan": "hall-1", "seats": ["G7"], "reason": "broken"}]});
    instance.send(&change("halls", 1, &broken)).await.expect_status(200);

    assert!(!sells_g7(&instance, "week-2", 8, at_venue("Gangnam")).await);
    assert!(sells_g7(&instance, "jeju", 8, at_venue("Jeju")).await);

    let repaired = json!({"in_service": [{"plan": "hall-1", "seats": ["G7"]}]});
    let repair = patch("/v1/openings/week-2/halls").bearer(OPERATOR_KEY).idempotency_key(1).json(&repaired);
    instance.send(&repair).await.expect_status(200);
    assert!(sells_g7(&instance, "week-3", 15, at_venue("Gangnam")).await);
}

#[tokio::test]
async fn a_draft_cannot_block_a_repaired_seat_until_it_is_reported_broken_again() {
    let instance = Instance::new().await;
    publish_days(&instance, &["week-1"], at_venue("Gangnam")).await;
    instance.send(&state_g7("week-1", 1, true)).await.expect_status(200);
    instance.send(&state_g7("week-1", 2, false)).await.expect_status(200);
    let draft = |venue, seat| {
        let mut draft = at_venue(venue);
        draft["showings"][0]["starts_at"] = json!(timestamp_from_now(8 * 86_400));
        draft["halls"] = json!({"out_of_service": [{"plan": "hall-1", "seats": [seat], "reason": "broken"}]});
        draft
    };

    // The hall may get its showings only in a later request.
    let mut without_showing = draft("Gangnam", "G7");
    without_showing["showings"][0]["venue"] = json!("Busan");
    without_showing["halls"]["places"] = json!([{"plan": "hall-1", "venue": "Gangnam"}]);
    without_showing["halls"]["out_of_service"][0]["venue"] = json!("Gangnam");
    for stale in [draft("Gangnam", "G7"), without_showing] {
        let refusal = instance.send(&publish("week-2", &stale)).await.expect_status(422);
        assert_eq!(refusal["field"], "halls.out_of_service");
        assert!(refusal["detail"].as_str().unwrap().contains("back in service: `G7` of `hall-1`"));
    }

    assert!(!sells_g7(&instance, "other-venue", 8, draft("Jeju", "G7")).await);
    assert!(sells_g7(&instance, "other-seat", 9, draft("Gangnam", "G8")).await);
    instance.send(&state_g7("week-1", 3, true)).await.expect_status(200);
    assert!(!sells_g7(&instance, "broken-again", 10, draft("Gangnam", "G7")).await);
}

/// Publishes the openings on successive days.
async fn publish_days(instance: &Instance, ids: &[&str], mut body: Value) {
    for (day, id) in (2..).zip(ids) {
        body["showings"][0]["starts_at"] = json!(timestamp_from_now(day * 86_400));
        instance.send(&publish(id, &body)).await.expect_status(201);
    }
}

fn state_g7(id: &str, key: u128, is_broken: bool) -> TestRequest {
    let facts = match is_broken {
        true => json!({"out_of_service": [{"plan": "hall-1", "seats": ["G7"], "reason": "broken"}]}),
        false => json!({"in_service": [{"plan": "hall-1", "seats": ["G7"]}]}),
    };
    patch(format!("/v1/openings/{id}/halls")).bearer(OPERATOR_KEY).idempotency_key(500 + key).json(&facts)
}

#[tokio::test]
async fn a_seat_breaks_and_is_repaired_in_every_opening_of_its_hall_on_any_instance() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let instances = [start_listening_instance(&log, 0).await, start_listening_instance(&log, 1).await];
    instances[0].assign(&[0, 1]);
    instances[1].assign(&Vec::from_iter(2..PARTITION_COUNT));
    let has_owners = async || instances.iter().all(|it| it.writers().ownerless_partitions().is_empty());
    POLLING_WAIT.until("every partition to have an owner", has_owners).await;

    let instance = &instances[0];
    let weeks = ["w1", "w2", "w3", "w4", "w5", "w6"];
    let partitions = weeks.map(|id| instance.writers().partition_of(&id.parse().unwrap()));
    assert!(partitions.iter().any(|it| *it < 2) && partitions.iter().any(|it| *it >= 2), "{partitions:?}");
    publish_days(instance, &weeks, at_venue("Gangnam")).await;
    publish_days(instance, &["jeju"], at_venue("Jeju")).await;

    instance.send(&state_g7("w1", 1, true)).await.expect_status(200);
    for week in weeks {
        assert!(!holds_g7(instance, week).await, "{week} sells a broken seat");
    }
    assert!(holds_g7(instance, "jeju").await);

    instance.send(&state_g7("w2", 2, false)).await.expect_status(200);
    let late_retry = state_g7("w1", 1, true);
    instance.send(&late_retry).await.expect_status(200);
    for week in weeks {
        assert!(holds_g7(instance, week).await, "{week} withholds a repaired seat");
    }
}

/// Adds a plan to the opening, and gives its showing that plan.
async fn switch_plan(instance: &Instance, id: &str, key: u128, name: &str, plan: &Value) {
    let added = put(format!("/v1/openings/{id}/plans/{name}")).bearer(OPERATOR_KEY).json(plan);
    instance.send(&added).await.expect_status(201);

    let switch = patch(format!("/v1/openings/{id}/showings/evening")).bearer(OPERATOR_KEY);
    instance.send(&switch.idempotency_key(100 + key).json(&json!({"plan": name}))).await.expect_status(200);
}

#[tokio::test]
async fn an_opening_learns_what_became_of_a_seat_while_its_plan_lacked_it() {
    let instance = Instance::new().await;
    let whole = json!({"seating": seating()});
    let mut without_g7 = whole.clone();
    without_g7["seating"]["zones"][0]["rows"][0]["seats"].as_array_mut().unwrap().truncate(6);
    publish_days(&instance, &["w1", "w2"], opening(60)).await;

    switch_plan(&instance, "w2", 1, "reduced", &without_g7).await;
    instance.send(&state_g7("w1", 1, true)).await.expect_status(200);
    switch_plan(&instance, "w2", 2, "whole", &whole).await;
    assert!(!holds_g7(&instance, "w2").await, "the broken seat must be off sale");

    switch_plan(&instance, "w2", 3, "reduced-again", &without_g7).await;
    instance.send(&state_g7("w1", 2, false)).await.expect_status(200);
    switch_plan(&instance, "w2", 4, "whole-again", &whole).await;
    assert!(holds_g7(&instance, "w2").await, "the repaired seat must be on sale");
}

#[tokio::test]
async fn a_broken_seat_crosses_neither_a_key_s_limits_nor_those_of_a_rehearsal() {
    let instance = Instance::new().await;
    publish_days(&instance, &["play-1", "play-2", "film"], opening(60)).await;
    let mut rehearsal = opening(60);
    rehearsal["rehearsal"] = json!(true);
    publish_days(&instance, &["play-test", "load-test"], rehearsal).await;

    instance.send(&state_g7("load-test", 1, true)).await.expect_status(200);
    instance.send(&state_g7("play-1", 2, true).bearer(RESTRICTED_OPERATOR_KEY)).await.expect_status(200);

    assert!(!holds_g7(&instance, "play-2").await);
    assert!(holds_g7(&instance, "film").await);
    assert!(holds_g7(&instance, "play-test").await);
}

#[tokio::test]
async fn a_broken_seat_is_not_confirmed_until_every_partition_has_it() {
    let log = SimulatedLog::new(PARTITION_COUNT);
    let owner = start_listening_instance(&log, 0).await;
    owner.own_all_partitions().await;
    let partition_of = |id: &str| owner.writers().partition_of(&id.parse().unwrap());
    let other = ["w2", "w3", "w4"].into_iter().find(|id| partition_of(id) != partition_of("w1")).unwrap();
    publish_days(&owner, &["w1", other], opening(60)).await;

    let silent = partition_of(other);
    let (_socket, address) = refusing_address();
    let unreachable = instance_at(&log, 1, &address, FORWARD_TIMEOUT);
    owner.assign(&Vec::from_iter((0..PARTITION_COUNT).filter(|partition| *partition != silent)));
    unreachable.assign(&[silent]);
    let has_moved = async || {
        !owner.writers().owned_partitions().contains(&silent)
            && owner.writers().ownerless_partitions().is_empty()
    };
    POLLING_WAIT.until("the partition to move", has_moved).await;

    let broken = state_g7("w1", 1, true);
    owner.send(&broken).await.expect_problem(503, "outcome-unknown");
    assert!(!holds_g7(&owner, "w1").await);

    unreachable.assign(&[]);
    owner.assign(&Vec::from_iter(0..PARTITION_COUNT));
    owner.own_all_partitions().await;
    owner.send(&broken).await.expect_status(200);
    assert!(!holds_g7(&owner, other).await);
}

#[tokio::test]
async fn a_move_to_just_before_another_opening_s_showing_needs_an_end() {
    let instance = Instance::new().await;
    publish_days(&instance, &["next", "concert"], opening(60)).await;
    let mut moved = json!({"starts_at": timestamp_from_now(2 * 86_400 - 5_400)});

    let refused = instance.send_expecting_refusal(change("showings/evening", 1, &moved)).await;
    assert_eq!(refused.expect_problem(409, "hall-in-use")["overlaps"][0]["end_unknown"], true);

    moved["ends_at"] = json!(timestamp_from_now(2 * 86_400 - 600));
    instance.send(&change("showings/evening", 2, &moved)).await.expect_status(200);
}

#[tokio::test]
async fn nobody_inherits_a_rehearsal_s_broken_seat() {
    let instance = Instance::new().await;
    let mut rehearsal = opening(60);
    rehearsal["rehearsal"] = json!(true);
    rehearsal["halls"] = json!({"out_of_service": [{"plan": "hall-1", "seats": ["G7"], "reason": "a test"}]});

    assert!(!sells_g7(&instance, "load-test", 2, rehearsal).await);
    assert!(sells_g7(&instance, "play", 2, opening(60)).await);
}

#[tokio::test]
async fn a_renamed_venue_cannot_be_sold_again_under_either_name() {
    let instance = Instance::new().await;
    instance.send(&schedule(&at_venue("Gangnam"))).await.expect_status(201);
    let renamed = json!({"names": [{"venue": "Gangnam", "name": "Gangnam Station"}]});
    instance.send(&change("halls", 1, &renamed)).await.expect_status(200);

    instance.send(&publish("by-id", &at_venue("Gangnam"))).await.expect_problem(409, "hall-in-use");
    let by_name = instance.send(&publish("by-name", &at_venue("Gangnam Station"))).await;
    assert_eq!(by_name.expect_problem(422, "invalid")["field"], "venue");
}

#[tokio::test]
async fn only_the_field_makes_an_opening_a_rehearsal_that_leaves_its_hall_free() {
    let instance = Instance::new().await;
    let mut titled = opening(60);
    titled["title"] = json!("A rehearsal");
    titled["rehearsal"] = json!(false);
    let mut marked = opening(60);
    marked["rehearsal"] = json!(true);

    instance.send(&publish("load-test", &marked)).await.expect_status(201);
    instance.send(&publish("play", &titled)).await.expect_status(201);
    instance.send(&schedule(&opening(60))).await.expect_problem(409, "hall-in-use");
}

#[tokio::test]
async fn the_title_and_id_of_an_earlier_release_s_rehearsal_are_refused_without_the_field() {
    let instance = Instance::new().await;
    let mut titled = opening(60);
    titled["title"] = json!("A rehearsal");

    let by_title = instance.send(&publish("play", &titled)).await;
    assert_eq!(by_title.expect_problem(422, "invalid")["field"], "title");
    let by_id = instance.send(&publish("rehearsal-1790000000", &opening(60))).await;
    assert_eq!(by_id.expect_problem(422, "invalid")["field"], "opening");

    instance.send(&publish("rehearsal-dinner", &opening(60))).await.expect_status(201);
}

#[tokio::test]
async fn a_retry_without_the_field_finds_the_opening_that_has_a_rehearsal_s_title() {
    let instance = Instance::new().await;
    let mut retry = opening(60);
    retry["title"] = json!("A rehearsal");
    let mut first = retry.clone();
    first["rehearsal"] = json!(false);

    instance.send(&publish("play", &first)).await.expect_status(201);
    instance.send(&publish("play", &retry)).await.expect_status(200);
}
