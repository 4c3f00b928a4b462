//! HTTP tests of a visitor who waits for one venue, and of the last moment to hold.

use serde_json::{Value, json};

use crate::http::fixtures::{
    CONCERT_PATH, admit, enter, heartbeat_request, hold, join, opening, timestamp_from_now,
};
use crate::http::instance::{Instance, stop_presence_clock};
use crate::http::receipts::receipt_request;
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
async fn a_visitor_who_declines_and_goes_away_stays_away_through_retries_until_a_heartbeat() {
    let fan = visitor('a');
    let instance = sale_at(["Seoul", "Jeju"], &fan).await;
    let events = instance.event_count().await;

    for _ in 0..2 {
        let ticket = instance.send(&decline(&fan, "?away=true")).await.expect_status(200);
        assert_eq!((&ticket["state"], &ticket["number"]), (&json!("away"), &json!(1)));
        assert_eq!(details(&instance, &fan).await["missed"], 0);
        instance.send(&receipt_request(&fan.ticket).bearer(&fan.secret)).await.expect_status(200);

        instance.pass_seconds(5);
        assert_eq!(instance.send(&join(&fan)).await.expect_status(200)["state"], "away");
    }
    assert_eq!(instance.event_count().await, events + 2);

    instance.send(&heartbeat_request(&fan)).await.expect_status(200);
    instance.pass_seconds(1);
    assert_eq!(instance.send(&join(&fan)).await.expect_status(200)["state"], "waiting");
}

#[tokio::test]
async fn a_visitor_stays_present_after_a_plain_decline_or_in_a_sale_at_one_venue() {
    for (venues, query) in
        [(["Seoul", "Jeju"], ""), (["Seoul", "Jeju"], "?away=false"), (["Seoul", "Seoul"], "?away=true")]
    {
        let fan = visitor('a');
        let instance = sale_at(venues, &fan).await;

        let ticket = instance.send(&decline(&fan, query)).await.expect_status(200);
        assert_eq!(ticket["state"], "waiting", "{venues:?} {query}");
    }
}

#[tokio::test]
async fn an_away_parameter_that_is_no_boolean_is_refused_and_keeps_the_turn() {
    let fan = visitor('a');
    let instance = sale_at(["Seoul", "Jeju"], &fan).await;

    let refused = instance.send_expecting_refusal(decline(&fan, "?away=seoul")).await;
    assert_eq!(refused.expect_problem(400, "malformed")["field"], "away");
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
