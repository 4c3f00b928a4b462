//! Holding seats, extending and releasing.

use serde_json::{Value, json};
use usher_testing::Wait;

use crate::http::fixtures::{CONCERT, confirm, extend, from_now, hold, hold_best, opening, release, swap};
use crate::http::instance::Instance;
use crate::http::requests::{OPERATOR, OTHER_OPERATOR, put, test_id};

#[tokio::test]
async fn seats_are_held_once_and_the_same_again_answers_as_it_is_now() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let held = instance.send(&hold(1, &a, &["G7", "G8"])).await.expect(201);
    assert_eq!(held["hold"], test_id(1).to_string());
    assert_eq!((&held["state"], &held["seats"]), (&json!("live"), &json!(["G7", "G8"])));
    assert_eq!(held["places"][1]["seat"], "G8");
    let before = instance.event_count().await;
    assert_eq!(instance.send(&hold(1, &a, &["G7", "G8"])).await.expect(200)["state"], "live");
    assert_eq!(instance.event_count().await, before);
    instance.send(&release(1, &a)).await.expect(200);
    let repeated = instance.send(&hold(1, &a, &["G7", "G8"])).await.expect(200);
    assert_eq!(repeated["state"], "released");
}

#[tokio::test]
async fn a_hold_of_taken_seats_names_each_and_why_and_takes_none() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect(201);
    let taken = instance.send_refused(hold(2, &b, &["G1", "G2", "G7"])).await.problem(409, "seats-taken");
    let expected = json!([{"seat": "G1", "why": "blocked"}, {"seat": "G7", "why": "held"}]);
    assert_eq!((&taken["showing"], &taken["seats"]), (&json!("evening"), &expected));
    let labelled_seats: Vec<_> =
        taken["places"].as_array().unwrap().iter().map(|place| &place["seat"]).collect();
    assert_eq!(
        labelled_seats,
        ["G1", "G7", "G2", "G3", "G4"],
        "those that are taken, and those to take instead"
    );
    instance.send(&hold(2, &b, &["G2"])).await.expect(201);
}

#[tokio::test]
async fn an_operator_holds_and_books_for_the_house_what_no_visitor_may() {
    let instance = Instance::new().await;
    let mut kept = opening(-1);
    kept["details"]["hall-1"]["kinds"]["G2"] = json!("house");
    instance.open_with(kept).await;
    let [a] = instance.join_and_enter(['a']).await;
    let refused = instance.send_refused(hold(1, &a, &["G2"])).await.problem(409, "place-rule");
    let kept = json!([{"seat": "G2", "rule": "house_kept"}]);
    assert_eq!((&refused["rule"], &refused["seats"]), (&json!("house_kept"), &kept));

    let seats = json!({"showing": "evening", "seats": ["G2", "G3", "G4", "G5", "G6"]});
    let for_house = put(format!("{CONCERT}/holds/{}", test_id(1))).bearer(OPERATOR).json(&seats);
    let held = instance.send(&for_house).await.expect(201);
    assert_eq!((&held["state"], held["seats"].as_array().unwrap().len()), (&json!("live"), 5));
    assert_eq!(held["extensions_left"], Value::Null);
    instance.send_refused(release(1, &a)).await.problem(404, "unknown-hold");
    instance.send_refused(for_house.bearer(OTHER_OPERATOR)).await.problem(403, "forbidden");
    let booked = instance.send(&confirm(2, 1, "guests").bearer(OPERATOR)).await.expect(201);
    assert_eq!(booked["state"], "booked");

    instance.send(&hold(3, &a, &["G7"])).await.expect(201);
    instance.send_refused(confirm(4, 3, "p").bearer(OPERATOR)).await.problem(403, "merchant-confirms");
}

#[tokio::test]
async fn a_seat_that_is_sold_later_is_blocked_until_then() {
    let instance = Instance::new().await;
    let mut later = opening(-1);
    later["details"]["hall-1"]["opens_at"] = json!({"G2": from_now(3), "G3": from_now(3_600)});
    instance.open_with(later).await;
    let [a] = instance.join_and_enter(['a']).await;
    instance.send_refused(hold(1, &a, &["G3"])).await.problem(409, "seats-taken");
    let held = async || instance.send(&hold(2, &a, &["G2"])).await.status == 201;
    Wait::up_to(std::time::Duration::from_secs(30)).until("G2 to go on sale", held).await;
}

#[tokio::test]
async fn no_visitor_has_more_seats_than_the_policy_lets_them() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G2", "G3", "G4"])).await.expect(201);
    let refused = instance.send_refused(hold(2, &a, &["G5", "G6"])).await.problem(409, "too-many-seats");
    assert_eq!(
        (&refused["max_seats"], &refused["held"], &refused["booked"]),
        (&json!(4), &json!(3), &json!(0))
    );
}

#[tokio::test]
async fn a_hold_is_extended_once_per_extension_and_as_often_as_the_policy_lets_it() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let held = instance.send(&hold(1, &a, &["G7"])).await.expect(201);
    assert_eq!(held["extensions_left"], 1);
    let extended = instance.send(&extend(1, 2, &a)).await.expect(201);
    assert_eq!(extended["extensions_left"], 0);
    assert!(extended["expires_at"].as_str() > held["expires_at"].as_str(), "{extended}");
    let repeated = instance.send(&extend(1, 2, &a)).await.expect(200);
    assert_eq!(repeated["expires_at"], extended["expires_at"]);
    let refused = instance.send_refused(extend(1, 3, &a)).await.problem(409, "no-more-extensions");
    assert_eq!(refused["max_extensions"], 1);
}

#[tokio::test]
async fn a_hold_that_was_released_is_over_and_its_seats_are_free() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect(201);
    assert_eq!(instance.send(&release(1, &a)).await.expect(200)["state"], "released");
    assert_eq!(instance.send(&release(1, &a)).await.expect(200)["state"], "released");
    instance.send_refused(extend(1, 2, &a)).await.problem(409, "hold-over");
    instance.send(&hold(3, &b, &["G7"])).await.expect(201);
}

#[tokio::test]
async fn a_hold_is_nobody_elses_to_see_and_its_id_nobody_elses_to_use() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect(201);
    instance.send_refused(hold(1, &b, &["G7"])).await.problem(409, "id-in-use");
    instance.send_refused(hold(1, &b, &["G5"])).await.problem(409, "id-in-use");
    instance.send_refused(release(1, &b)).await.problem(404, "unknown-hold");
    instance.send_refused(extend(1, 2, &b)).await.problem(404, "unknown-hold");
    instance.send_refused(hold(1, &a, &["G5"])).await.problem(422, "id-reused");
}

#[tokio::test]
async fn an_id_that_was_refused_may_be_used_again() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect(201);
    instance.send_refused(hold(2, &b, &["G7"])).await.problem(409, "seats-taken");
    instance.send(&hold(2, &b, &["G6"])).await.expect(201);
}

#[tokio::test]
async fn a_closed_opening_lets_live_holds_finish_and_takes_no_new_ones() {
    let instance = Instance::new().await;
    let mut body = opening(-1);
    body["policy"]["payment"] = json!("none");
    instance.open_with(body).await;
    let [a] = instance.join_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect(201);
    let close = crate::http::requests::post(format!("{}/close", crate::http::fixtures::CONCERT));
    instance.send(&close.bearer(crate::http::requests::OPERATOR).idempotency_key(5)).await.expect(200);
    instance.send_refused(hold(2, &a, &["G6"])).await.problem(409, "wrong-state");
    instance
        .send_refused(crate::http::fixtures::join(&crate::http::requests::visitor('b')))
        .await
        .problem(409, "wrong-state");
    instance.send(&crate::http::fixtures::confirm(3, 1, "p-1").bearer(&a.secret)).await.expect(201);
}

#[tokio::test]
async fn the_best_seats_are_chosen_for_who_asks_for_some() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    let held = instance.send(&hold_best(1, &a, json!({"count": 2}))).await.expect(201);
    assert_eq!(held["seats"], json!(["G4", "G5"]));
    let again = instance.send(&hold_best(1, &a, json!({"count": 2}))).await.expect(200);
    assert_eq!(again["seats"], held["seats"]);
    let four = json!({"count": 4, "category": "Prime", "relax": "split"});
    let refused = instance.send_refused(hold_best(2, &b, four)).await.problem(409, "no-such-choice");
    assert_eq!((&refused["free"], &refused["would_do"]), (&json!(5), &Value::Null));
    instance.send(&hold_best(2, &b, json!({"count": 1, "relax": "single"}))).await.expect(201);
}

#[tokio::test]
async fn a_rule_about_seats_is_named_with_what_it_is_about_and_what_to_take_instead() {
    let instance = Instance::new().await;
    let mut body = opening(-1);
    body["policy"]["no_single_seat"] = json!(true);
    body["policy"]["wheelchair_until_s"] = json!(3_600);
    body["details"]["hall-1"]["kinds"] = json!({"G8": "wheelchair"});
    instance.open_with(body).await;
    let [a] = instance.join_and_enter(['a']).await;
    let single = instance.send_refused(hold(1, &a, &["G3", "G4"])).await.problem(409, "place-rule");
    let left = json!([{"seat": "G2", "rule": "no_single_seat"}]);
    assert_eq!((&single["rule"], &single["seats"]), (&json!("no_single_seat"), &left));
    assert_eq!(single["alternative"], json!(["G2", "G3"]));
    let kept = instance.send_refused(hold(1, &a, &["G8"])).await.problem(409, "place-rule");
    assert_eq!(kept["seats"], json!([{"seat": "G8", "rule": "wheelchair_kept"}]));
    let wheelchair = json!({"showing": "evening", "seats": ["G8"], "wheelchair": true});
    instance.send(&hold(1, &a, &[]).json(&wheelchair)).await.expect(201);
}

#[tokio::test]
async fn a_holds_seats_are_swapped_in_one_step_or_kept() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    let held = instance.send(&hold(1, &a, &["G2", "G3"])).await.expect(201);
    instance.send(&hold(2, &b, &["G5"])).await.expect(201);
    instance.send_refused(swap(1, 7, &a, &["G4", "G5"])).await.problem(409, "seats-taken");
    instance.send_refused(hold(3, &b, &["G2"])).await.problem(409, "seats-taken");
    let swapped = instance.send(&swap(1, 7, &a, &["G3", "G4"])).await.expect(200);
    assert_eq!((&swapped["seats"], &swapped["expires_at"]), (&json!(["G3", "G4"]), &held["expires_at"]));
    instance.send(&swap(1, 7, &a, &["G3", "G4"])).await.expect(200);
    instance.send_refused(swap(1, 8, &b, &["G6"])).await.problem(404, "unknown-hold");
    instance.send(&hold(3, &b, &["G2"])).await.expect(201);
}
