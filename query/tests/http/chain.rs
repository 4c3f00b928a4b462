//! Questions across the openings of a chain.

use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::Ticket;
use usher_events::plan::Showing;
use usher_events::time::Timestamp;

use crate::fixtures::*;
use crate::listing::{opening_closed, opening_ids};
use crate::requests::{DOOR_KEY, MERCHANT_KEY, OPERATOR_KEY, PLAYS_OPERATOR_KEY, get};
use crate::staff::money_in_krw;
use crate::test_app::TestApp;

pub(crate) const DAY_MINUTES: i64 = 1_440;

/// Returns a showing of two hours that starts `minutes` after the start of the present day in UTC.
pub(crate) fn showing_at(venue: &str, id: &str, minutes: i64) -> Showing {
    static TODAY_MS: std::sync::LazyLock<i64> =
        std::sync::LazyLock::new(|| Timestamp::now().0 / 86_400_000 * 86_400_000);
    let starts_at = Timestamp(*TODAY_MS + minutes * 60_000);
    Showing {
        showing: id.parse().unwrap(),
        venue: Some(venue.to_owned()).filter(|venue| !venue.is_empty()),
        starts_at,
        ends_at: Some(starts_at.plus_s(7_200)),
        ..opening_scheduled().showings.remove(0)
    }
}

pub(crate) fn scheduled<const N: usize>(showings: [Showing; N]) -> Event {
    OpeningScheduled { closes_at: showings[0].starts_at, showings: showings.into(), ..opening_scheduled() }
        .into()
}

pub(crate) fn counter_sale() -> [Event; 2] {
    let Event::BookingConfirmed(booked) = booking_confirmed(Ticket::HOUSE, hold_id(1), &["A1"]) else {
        unreachable!()
    };
    [held(Ticket::HOUSE, hold_id(1), &["A1"]), BookingConfirmed { visit_ended: false, ..booked }.into()]
}

pub(crate) async fn read(app: &TestApp, key: &str, path: &str) -> Value {
    app.send(&get(path).bearer(key)).await.expect_status(200)
}

/// In each opening, one key has sold one seat, with the same reference.
async fn chain() -> TestApp {
    let app = TestApp::new();
    let on_day = |venue, day| showing_at(venue, "evening", day * DAY_MINUTES);
    let in_jeju = Showing {
        region: Some("South".into()),
        external_id: Some("a,1".into()),
        ..showing_at("Jeju", "jeju", 9 * DAY_MINUTES)
    };

    for (opening, key, event, is_closed) in [
        ("jeju-0", "jeju", scheduled([on_day("Jeju", -9)]), true),
        ("jeju-1", "jeju", scheduled([on_day("Jeju", -2)]), true),
        ("jeju-2", "jeju", scheduled([on_day("JE-JU", 2)]), false),
        ("national", "jeju", scheduled([on_day("Seoul", 9), in_jeju]), false),
        ("play-seoul", "seoul", scheduled([on_day("Seoul", 2)]), false),
        ("rehearsal-1790000000", "jeju", scheduled([on_day("Nowhere", 2)]), false),
    ] {
        let events = [event].into_iter().chain(counter_sale()).chain(is_closed.then(opening_closed));
        app.apply_operator_events(key, opening, &Vec::from_iter(events)).await;
    }
    app
}

#[tokio::test]
async fn each_venue_is_listed_once_however_it_is_spelt() {
    let app = chain().await;
    let venues =
        async |query| app.send(&get(format!("/v1/venues{query}"))).await.expect_status(200)["venues"].take();
    let seoul = json!({"venue": "Seoul", "region": null});

    assert_eq!(venues("").await, json!([{"venue": "Jeju", "region": "South"}, seoul]));
    assert_eq!(venues("?prefix=play-").await, json!([seoul]));
}

#[tokio::test]
async fn a_venue_has_its_weeks_the_national_sale_and_the_openings_that_name_no_venue() {
    let app = chain().await;
    app.apply_events("busan", [scheduled([showing_at("Busan", "a", 0), showing_at("", "b", 0)])]).await;
    app.apply_events("tour", [scheduled([showing_at("", "evening", DAY_MINUTES)])]).await;

    for (query, expected) in [
        ("venue=jeju", &["jeju-0", "jeju-1", "jeju-2", "national", "tour"][..]),
        ("venue=jeju&current=true", &["jeju-1", "jeju-2", "national", "tour"]),
        ("venue=jeju&closed=false", &["jeju-2", "national", "tour"]),
        ("venue=jeju&closed=true&limit=1", &["jeju-0"]),
        ("prefix=play-,nat", &["national", "play-seoul"]),
    ] {
        assert_eq!(
            opening_ids(&read(&app, DOOR_KEY, &format!("/v1/openings?{query}")).await),
            expected,
            "{query}"
        );
    }
}

#[tokio::test]
async fn a_search_covers_the_current_openings_that_the_key_may_read_nearest_first() {
    let app = chain().await;
    for (key, query, expected) in [
        (DOOR_KEY, "q=4k9mqa4", &["jeju-1", "jeju-2", "national", "play-seoul"][..]),
        (
            OPERATOR_KEY,
            "q=pay-1&opening=jeju-0&venue=Seoul",
            &["jeju-0", "national", "play-seoul", "jeju-1", "jeju-2"],
        ),
        (PLAYS_OPERATOR_KEY, &format!("q={}", booking_id(1)), &["play-seoul"]),
        (OPERATOR_KEY, "q=pay-2", &[]),
        (OPERATOR_KEY, "q=%00", &[]),
    ] {
        assert_eq!(opening_ids(&read(&app, key, &format!("/v1/search?{query}")).await), expected, "{query}");
    }

    let found = read(&app, OPERATOR_KEY, "/v1/search?q=4K9-MQA4").await;
    assert_eq!(found["openings"][0]["booking"]["seats"], json!(["A1"]));
    for key in [PLAYS_OPERATOR_KEY, MERCHANT_KEY] {
        app.send(&get("/v1/search?q=pay-1&opening=national").bearer(key)).await.expect_status(403);
    }
}

#[tokio::test]
async fn a_key_for_other_openings_sees_the_upcoming_showings_at_a_venue() {
    let app = chain().await;
    let timetable = async |query| read(&app, PLAYS_OPERATOR_KEY, &format!("/v1/showings?{query}")).await;

    let in_jeju = timetable("venue=Jeju").await;
    assert_eq!(opening_ids(&in_jeju), ["jeju-2", "national"]);
    assert_eq!(in_jeju["openings"][1]["showings"].as_array().unwrap().len(), 1);
    assert_eq!(opening_ids(&timetable("external_id=b%0Aa,1").await), ["national"]);
    assert_eq!(timetable("hall=Studio").await["openings"], json!([]));
}

#[tokio::test]
async fn a_film_has_the_showings_of_all_its_formats_also_in_a_closed_opening() {
    let app = TestApp::new();
    for (opening, title) in [("a", "Paper Moons (자막)"), ("b", "paper moons"), ("c", "Paper Moons 2")] {
        let showing = Showing { title: title.into(), ..showing_at("Jeju", "evening", 2 * DAY_MINUTES) };
        app.apply_operator_events("jeju", opening, &[scheduled([showing]), opening_closed()]).await;
    }

    let timetable = read(&app, OPERATOR_KEY, "/v1/showings?film=Paper%20Moons%20(3D)").await;

    assert_eq!(opening_ids(&timetable), ["a", "b"]);
}

#[tokio::test]
async fn a_key_has_the_money_that_it_took_for_another_venue() {
    let till = read(&chain().await, OPERATOR_KEY, "/v1/till?to=2027-01-15&venue=Jeju").await;
    let lines = |name: &str| {
        json!(Vec::from_iter(till[name].as_array().unwrap().iter().map(|it| [
            &it["key"],
            &it["venue"],
            &it["taken"]["amount"]
        ])))
    };

    assert_eq!(lines("till"), json!([[null, "JE-JU", 19_000], [null, "Jeju", 38_000]]));
    assert_eq!(
        lines("by_key"),
        json!([["jeju", "JE-JU", 19_000], ["jeju", "Jeju", 38_000], ["jeju", "Seoul", 19_000]])
    );
}

#[tokio::test]
async fn renaming_an_opening_does_not_change_whether_it_is_a_rehearsal() {
    let app = TestApp::new();
    for (opening, first, later) in [("sale", "Week 1", "A rehearsal"), ("trial", "A rehearsal", "Week 1")] {
        let renamed = json!({"at": at(300), "title": later, "opens_at": at(60), "drains_at": null, "closes_at": at(900)});
        app.apply_events(opening, [OpeningScheduled { title: first.into(), ..opening_scheduled() }.into()])
            .await;
        app.apply_operator_events(opening, opening, &counter_sale()).await;
        app.apply_events(opening, [Event::OpeningRescheduled(serde_json::from_value(renamed).unwrap())])
            .await;
    }

    let till = read(&app, OPERATOR_KEY, "/v1/till?to=2027-01-15").await;
    assert_eq!(till["till"][0]["taken"], money_in_krw(19_000));
    assert_eq!(till["by_key"][0]["key"], "sale");
    assert_eq!(opening_ids(&read(&app, OPERATOR_KEY, "/v1/openings").await), ["sale"]);
    assert_eq!(read(&app, OPERATOR_KEY, "/v1/openings/trial").await["rehearsal"], true);
}
