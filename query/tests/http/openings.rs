//! Tests of the routes that list openings and return an opening's status.

use serde_json::json;
use usher_events::event::*;
use usher_events::policy::{Join, Policy};
use usher_events::time::Timestamp;

use crate::fixtures::*;
use crate::requests::get;
use crate::test_app::{PREMIERE_PATH, TestApp, partition};

#[tokio::test]
async fn status_reports_state_queue_counts_seats_and_as_of() {
    let world = TestApp::new();
    let as_of = world.apply_events("premiere", events_until_hold(ANN)).await;
    let message = MessageChanged { at: at(91), message: Some("Ten minutes".to_owned()) };
    world.apply_events("premiere", [joined(BEN, Some(2)), message.into()]).await;
    let status = world.get_after(PREMIERE_PATH, &as_of).await;
    for (name, value) in [
        ("opening", json!("premiere")),
        ("state", json!("open")),
        ("title", json!("The premiere")),
        ("opens_at", json!(at(60).to_rfc3339())),
        ("drains_at", json!(null)),
        ("serving_number", json!(1)),
        ("waiting", json!(1)),
        ("inside", json!(1)),
        ("lobby", json!(0)),
        ("seats", json!({"free": 12, "held": 2, "booked": 0})),
        (
            "rules",
            json!({
                "payment": "merchant", "max_seats": 4, "max_extensions": 1, "sold_until_s": 86_400, "misses": 1,
                "books_again": false, "cancel_until_s": null, "rejoin": false, "waitlist": false,
                "decline": false, "late_payment_grace_s": 600,
            }),
        ),
        ("sold_out", json!(false)),
        ("message", json!("Ten minutes")),
        ("poll_after_ms", json!(2_001)),
        ("poll_within_ms", json!(50_000)),
        ("as_of", json!(format!("{}.{}", partition("premiere"), 10))),
    ] {
        assert_eq!(status[name], value, "{name}");
    }
    assert_eq!(status["rate"]["limit_per_minute"], 60);
    assert_eq!(status["showings"][0]["showing"], "evening");
    assert_eq!(status["showings"][1]["plan"], "hall-1");
    let server_time = Timestamp::parse_rfc3339(status["server_time"].as_str().unwrap()).unwrap();
    assert!(Timestamp::now().ms_since(server_time) < 60_000);
}

#[tokio::test]
async fn opening_is_sold_out_when_only_reserved_seats_are_free() {
    let showings = opening_scheduled().showings.into_iter().take(1).collect();
    let policy = Policy { wheelchair_until_s: Some(60), ..Policy::default() };
    let names = ["A2", "A3", "A4", "B1", "B2", "B3"];
    let inside = [joined(ANN, Some(1)), visitor_admitted(ANN, 1, at(70)), entered(ANN)];
    let mut events = open_queue_with(inside.into_iter().chain([held(ANN, hold_id(1), &names)]));
    events[0] = OpeningScheduled { showings, policy, ..opening_scheduled() }.into();
    let world = TestApp::new();
    let as_of = world.apply_events("premiere", events).await;
    let status = world.get_after(PREMIERE_PATH, &as_of).await;
    assert_eq!((&status["seats"]["free"], &status["sold_out"]), (&json!(1), &json!(true)));
    assert_eq!(status["only_wheelchair_spaces"], true);
    let as_of = world.apply_events("premiere", [hold_released(ANN, hold_id(1), &names)]).await;
    let status = world.get_after(PREMIERE_PATH, &as_of).await;
    assert_eq!((&status["sold_out"], status.get("only_wheelchair_spaces")), (&json!(false), None));
}

#[tokio::test]
async fn every_route_that_returns_a_showing_names_its_hall() {
    let world = TestApp::with_events([opening_scheduled().into()]).await;
    for (path, pointer) in [
        ("", "/showings/0/hall"),
        ("/showings", "/showings/1/hall"),
        ("/showings?seats_left=true&only=matinee", "/showings/0/hall"),
        ("/showings/evening", "/hall"),
    ] {
        let found = world.send(&get(format!("{PREMIERE_PATH}{path}"))).await.expect_status(200);
        assert_eq!(found.pointer(pointer), Some(&json!("Hall")), "{path}");
    }
}

#[tokio::test]
async fn past_showings_have_no_seats_left_and_an_opening_with_only_past_showings_has_ended() {
    let in_hours = |hours: i64| Timestamp(Timestamp::now().0 + hours * 3_600_000);
    let (upcoming, running) = ((1, None), (-1, Some(1)));
    // By default, a showing is sold until a day after its start.
    let (finished, no_longer_sold) = ((-3, Some(-1)), (-25, None));
    for (times, seats_left, ended) in [
        ([upcoming, running], [7, 7], None),
        ([finished, upcoming], [0, 7], None),
        ([finished, no_longer_sold], [0, 0], Some(&json!(true))),
    ] {
        let mut scheduled = opening_scheduled();
        for (showing, (start, end)) in scheduled.showings.iter_mut().zip(times) {
            (showing.starts_at, showing.ends_at) = (in_hours(start), end.map(in_hours));
        }
        let world = TestApp::with_events([scheduled.into()]).await;
        let status = world.send(&get(PREMIERE_PATH)).await.expect_status(200);
        assert_eq!(status["seats"]["free"], seats_left[0] + seats_left[1], "{times:?}");
        assert_eq!(status.get("ended"), ended, "{times:?}");
        let listed = world.send(&get(format!("{PREMIERE_PATH}/showings?seats_left=true"))).await;
        let expected = json!({"evening": seats_left[0], "matinee": seats_left[1]});
        assert_eq!(listed.expect_status(200)["seats_left"], expected, "{times:?}");
    }
}

#[tokio::test]
async fn status_says_whether_joining_needs_a_claim_and_whether_it_is_a_presale() {
    let general_sale = json!([{"starts_at": at(600).to_rfc3339(), "join": "anyone"}]);
    for (join, groups, phases, expected) in [
        (Join::Claim, vec![], json!([]), json!([true, null])),
        (Join::Claim, vec!["fan-club".to_owned()], json!([]), json!([true, true])),
        (Join::Claim, vec![], general_sale.clone(), json!([true, true])),
        (Join::Anyone, vec![], general_sale, json!([null, null])),
    ] {
        let policy =
            Policy { join, groups, phases: serde_json::from_value(phases).unwrap(), ..Policy::default() };
        let world = TestApp::with_events([OpeningScheduled { policy, ..opening_scheduled() }.into()]).await;
        let rules = &world.send(&get(PREMIERE_PATH)).await.expect_status(200)["rules"];
        assert_eq!(json!([rules["claim_needed"], rules["presale"]]), expected);
    }
}

#[tokio::test]
async fn a_showings_effective_prices_are_the_plans_with_its_own_overrides() {
    let krw = |amount| json!({"amount": amount, "currency": "KRW"});
    let mut scheduled = opening_scheduled();
    scheduled.showings[0].prices =
        serde_json::from_value(json!({"seat_prices": {"A2": krw(5_000)}})).unwrap();
    scheduled.showings[1].prices =
        serde_json::from_value(json!({"category_prices": {"Prime": krw(9_000)}})).unwrap();
    let (ids, world) = (scheduled.showings.clone(), TestApp::new());
    let as_of = world.apply_events("premiere", [Event::from(scheduled)]).await;
    let expected = [
        json!({"category_prices": {"Prime": krw(19_000)}, "seat_prices": {"A2": krw(5_000)}}),
        json!({"category_prices": {"Prime": krw(9_000)}}),
    ];
    for (showing, prices) in ids.iter().zip(expected) {
        let found = world.get_after(&format!("{PREMIERE_PATH}/showings/{}", showing.showing), &as_of).await;
        assert_eq!(found["effective_prices"], prices);
    }
}

#[tokio::test]
async fn unknown_opening_returns_404_with_as_of() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let problem = world.send(&get("/v1/openings/encore")).await.expect_problem(404, "not-found");
    assert!(
        problem["as_of"].as_str().unwrap().starts_with(&format!("{}.", partition("encore"))),
        "{problem}"
    );
}

#[tokio::test]
async fn cached_404_does_not_hide_an_opening_scheduled_later() {
    let world = TestApp::new();
    world.send(&get(PREMIERE_PATH)).await.expect_problem(404, "not-found");
    let as_of = world.apply_events("premiere", [opening_scheduled().into()]).await;
    assert_eq!(world.get_after(PREMIERE_PATH, &as_of).await["state"], "scheduled");
}

#[tokio::test]
async fn lagging_booking_view_lowers_the_status_position_only_if_seats_changed() {
    let inside = || open_queue_with([joined(ANN, Some(1)), visitor_admitted(ANN, 1, at(70)), entered(ANN)]);
    let as_of = async |event: Event| {
        let world = TestApp::with_events(inside()).await;
        world.apply_to_queue_view("premiere", &[event]).await;
        world.send(&get(PREMIERE_PATH)).await.expect_status(200)["as_of"].clone()
    };
    let at = |position| json!(format!("{}.{position}", partition("premiere")));
    // A join changes no seats, so the status need not wait for the booking view.
    assert_eq!(as_of(joined(BEN, Some(2))).await, at(8));
    assert_eq!(as_of(held(ANN, hold_id(1), &["A1"])).await, at(7));
}

#[tokio::test]
async fn poll_interval_grows_with_queue_length() {
    let world = TestApp::new();
    let many = (1..=3_000u32).map(|number| {
        let mut ticket = [9; 32];
        ticket[..4].copy_from_slice(&number.to_be_bytes());
        joined(usher_events::ids::Ticket(ticket), Some(number))
    });
    let as_of = world.apply_events("premiere", open_queue_with(many)).await;
    let status = world.get_after(PREMIERE_PATH, &as_of).await;
    assert_eq!((status["waiting"].as_u64(), status["poll_after_ms"].as_u64()), (Some(3_000), Some(5_000)));
    assert_eq!(status["poll_jitter"], 0.25);
}

#[tokio::test]
async fn wait_estimate_uses_the_policy_until_measured_and_is_null_while_paused() {
    let world = TestApp::new();
    let as_of = world.apply_events("premiere", open_queue_with([joined(ANN, Some(1))])).await;
    let estimate = world.get_after(PREMIERE_PATH, &as_of).await["estimate"].clone();
    assert_eq!((&estimate["basis"], &estimate["per_minute"]), (&json!("policy"), &json!(60.0)));

    let now = Timestamp::now();
    let minute_ago = |n: i64| Timestamp(now.0 - 60_000 + n * 10_000);
    world.apply_events("premiere", [OpeningResumed { at: minute_ago(0) }.into()]).await;
    let as_of = world.apply_events("premiere", (0..5).map(|n| visitor_admitted(ANN, 1, minute_ago(n)))).await;
    let estimate = world.get_after(PREMIERE_PATH, &as_of).await["estimate"].clone();
    assert_eq!(estimate["basis"], "measured");
    assert_eq!(estimate["admitted"].as_u64(), Some(4), "admissions in the first bucket must not be counted");

    let as_of = world.apply_events("premiere", [OpeningPaused { at: at(99) }.into()]).await;
    assert_eq!(world.get_after(PREMIERE_PATH, &as_of).await["estimate"], json!(null));
}

#[tokio::test]
async fn all_openings_are_listed_each_with_its_status() {
    let world = TestApp::new();
    assert_eq!(world.send(&get("/v1/openings")).await.expect_status(200)["openings"], json!([]));
    let premiere = world.apply_events("premiere", events_until_hold(ANN)).await;
    let encore = world.apply_events("encore", [opening_scheduled().into()]).await;
    assert_ne!(partition("premiere"), partition("encore"), "the test needs two partitions");
    let listed = world.get_after("/v1/openings", &format!("{premiere}_{encore}")).await;
    assert_eq!(listed["openings"][0]["opening"], "encore");
    assert_eq!(listed["openings"][1]["inside"], 1);
    let (first, second) = if encore < premiere { (&encore, &premiere) } else { (&premiere, &encore) };
    assert_eq!(listed["as_of"], format!("{first}_{second}"));
}
