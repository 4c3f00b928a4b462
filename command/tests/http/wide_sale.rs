//! HTTP tests of a visitor who waits for one venue, and of the last moment to hold.

use serde_json::{Value, json};

use crate::http::fixtures::{
    CONCERT_PATH, admit, enter, heartbeat_request, hold, join, opening, timestamp_from_now,
};
use crate::http::instance::{Instance, stop_presence_clock};
use crate::http::requests::{TestRequest, Visitor, delete, post, visitor};

/// A paused sale with one showing at each of `venues`, in which `fan` is admitted.
async fn sale_at(venues: [&str; 2], fan: &Visitor) -> Instance {
    let mut body = opening(-1);
    let showing = body["showings"][0].clone();
    body["policy"]["only_while_seats_last"] = json!(true);
    body["policy"]["stay_for_s"] = json!(120);
    body["showings"] = json!([showing, showing]);
    body["showings"][0]["venue"] = json!(venues[0]);
    body["showings"][1]["venue"] = json!(venues[1]);
    body["showings"][1]["showing"] = json!("matinee");
    body["showings"][1]["starts_at"] = json!(timestamp_from_now(110_000));

    let instance = Instance::with_config(stop_presence_clock).await;
    instance.open_with(body).await;
    instance.send(&join(fan)).await.expect_status(201);
    instance.send(&admit(1, 1)).await.expect_status(201);
    instance
}

fn decline(fan: &Visitor, query: &str) -> TestRequest {
    delete(format!("{CONCERT_PATH}/tickets/{}/admission{query}", fan.ticket)).bearer(&fan.secret)
}

async fn details(instance: &Instance, fan: &Visitor) -> Value {
    let request = post(format!("{CONCERT_PATH}/tickets/{}/details", fan.ticket)).bearer(&fan.secret);
    instance.send(&request).await.expect_status(200)
}

#[tokio::test]
async fn a_visitor_waits_for_a_venue_with_or_without_heartbeats_and_only_they_learn_which() {
    let fan = visitor('a');
    let instance = sale_at(["Seoul", "Jeju"], &fan).await;
    let events = instance.event_count().await;
    let waits_for = json!({"venue": "Seoul", "seats": 2, "wheelchair": true, "ahead": 0});

    for _ in 0..2 {
        let request = decline(&fan, "?away=true&venue=seoul&seats=2&wheelchair=true");
        let ticket = instance.send(&request).await.expect_status(200);
        assert_eq!((&ticket["state"], &ticket["waits_for"]), (&json!("waiting"), &waits_for));

        assert_eq!(instance.send(&heartbeat_request(&fan)).await.expect_status(200)["state"], "waiting");
        instance.pass_seconds(700);
        assert_eq!(details(&instance, &fan).await["waits_for"], waits_for);
    }

    let public = instance.send(&join(&fan)).await.expect_status(200);
    assert_eq!((&public["state"], public.get("waits_for")), (&json!("waiting"), None));
    assert_eq!(instance.event_count().await, events + 1);
}

#[tokio::test]
async fn a_visitor_who_stops_waiting_after_a_long_silence_is_present_and_needs_heartbeats_again() {
    let fan = visitor('a');
    let instance = sale_at(["Seoul", "Jeju"], &fan).await;
    instance.send(&decline(&fan, "?away=true&venue=Seoul")).await.expect_status(200);
    instance.pass_seconds(700);

    let stop = delete(format!("{CONCERT_PATH}/tickets/{}/venue-wait", fan.ticket)).bearer(&fan.secret);
    assert_eq!(instance.send(&stop).await.expect_status(200).get("waits_for"), None);
    instance.pass_seconds(10);
    assert_eq!(instance.send(&join(&fan)).await.expect_status(200)["state"], "waiting");

    instance.pass_seconds(700);
    assert_eq!(instance.send(&join(&fan)).await.expect_status(200)["state"], "away");
}

#[tokio::test]
async fn a_decline_without_away_or_a_known_venue_starts_no_wait() {
    for query in ["", "?away=false&venue=Seoul", "?venue=Seoul", "?away=true", "?away=true&venue=Busan"] {
        let fan = visitor('a');
        let instance = sale_at(["Seoul", "Jeju"], &fan).await;

        let ticket = instance.send(&decline(&fan, query)).await.expect_status(200);
        assert_eq!((&ticket["state"], ticket.get("waits_for")), (&json!("waiting"), None), "{query}");
    }
}

#[tokio::test]
async fn a_wait_with_invalid_parameters_is_refused_and_keeps_the_turn() {
    let fan = visitor('a');
    let instance = sale_at(["Seoul", "Jeju"], &fan).await;

    for (query, status, problem) in [
        ("?away=seoul", 400, "malformed"),
        ("?away=true&venue=Seoul&seats=two", 400, "malformed"),
        ("?away=true&venue=Seoul&seats=0", 422, "invalid"),
        ("?away=true&venue=Seoul&seats=99", 409, "too-many-seats"),
    ] {
        instance.send_expecting_refusal(decline(&fan, query)).await.expect_problem(status, problem);
    }
}

#[tokio::test]
async fn a_hold_prolongs_the_visit_but_not_the_time_to_hold() {
    let fan = visitor('a');
    let instance = sale_at(["Seoul", "Seoul"], &fan).await;
    assert_eq!(details(&instance, &fan).await.get("hold_by"), None);

    let entry = instance.send(&enter(&fan)).await.expect_status(201);
    instance.send(&hold(2, &fan, &["G7"])).await.expect_status(201);

    assert_ne!(instance.send(&enter(&fan)).await.expect_status(200)["leave_by"], entry["leave_by"]);
    assert_eq!(details(&instance, &fan).await["hold_by"], entry["leave_by"]);
}
