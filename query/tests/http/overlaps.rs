//! The list of showings that sell the same seats at the same time.

use serde_json::{from_value, json};
use usher_events::event::*;
use usher_events::plan::Showing;

use crate::chain::{DAY_MINUTES, counter_sale, read, scheduled, showing_at};
use crate::fixtures::*;
use crate::listing::opening_closed;
use crate::requests::{OPERATOR_KEY, PLAYS_OPERATOR_KEY};
use crate::test_app::TestApp;

const START: i64 = 2 * DAY_MINUTES;
const NONE: [&str; 0] = [];

async fn overlaps(app: &TestApp) -> Vec<String> {
    let found = read(app, OPERATOR_KEY, "/v1/overlaps").await;
    let pairs = found["overlaps"].as_array().unwrap().iter();
    pairs.map(|it| ["earlier", "later"].map(|part| it[part]["opening"].as_str().unwrap()).join(" ")).collect()
}

/// Publishes a concert in Jeju, and then `opening` with `showing`.
async fn concert_and(opening: &str, showing: Showing) -> TestApp {
    let app = TestApp::new();
    app.apply_events("concert", [scheduled([showing_at("Jeju", "evening", START)])]).await;
    app.apply_events(opening, [scheduled([showing])]).await;
    app
}

fn film(minutes_later: i64) -> Showing {
    showing_at("JEJU", "evening", START + minutes_later)
}

fn blocked(seats: &[&str]) -> [Event; 1] {
    [Event::SeatsBlocked(
        from_value(json!({"at": at(1), "showing": "evening", "seats": seats, "reason": "split"})).unwrap(),
    )]
}

#[tokio::test]
async fn a_film_that_is_moved_onto_a_concert_is_listed_until_it_moves_away() {
    let app = concert_and("week", film(120)).await;
    assert_eq!(overlaps(&app).await, NONE);

    for (minutes, expected) in [(119, &["concert week"][..]), (-120, &[])] {
        let moved = from_value(json!({"at": at(1), "showing": film(minutes)})).unwrap();
        app.apply_events("week", [Event::ShowingChanged(moved)]).await;
        assert_eq!(overlaps(&app).await, expected);
    }
}

#[tokio::test]
async fn other_venues_rehearsals_and_cancelled_showings_do_not_overlap() {
    for (opening, showing) in [
        ("elsewhere", showing_at("Seoul", "evening", START)),
        ("without-venue", showing_at("", "evening", START)),
        ("rehearsal-1790000000", film(0)),
        ("cancelled", Showing { cancelled: true, ..film(0) }),
    ] {
        assert_eq!(overlaps(&concert_and(opening, showing).await).await, NONE);
    }
}

#[tokio::test]
async fn one_opening_can_overlap_itself_but_not_in_the_past_or_with_half_hourly_slots() {
    let app = TestApp::new();
    let slot = |id, minutes| Showing { ends_at: None, ..showing_at("Museum", id, START + minutes) };
    app.apply_events("morning", [scheduled([slot("a", 0), slot("b", 30)])]).await;
    app.apply_events("noon", [scheduled([slot("a", 60), slot("b", 90)])]).await;
    app.apply_events("past", [scheduled(["a", "b"].map(|id| showing_at("", id, -121)))]).await;
    app.apply_events("twice", [scheduled(["a", "b"].map(|id| showing_at("", id, START)))]).await;

    assert_eq!(overlaps(&app).await, ["twice twice"]);
}

#[tokio::test]
async fn showings_overlap_until_they_sell_no_seat_in_common() {
    let app = concert_and("week", film(0)).await;
    app.apply_events("concert", blocked(&["A1", "A2", "A3", "A4"])).await;
    app.apply_events("week", blocked(&["B1", "B2"])).await;
    assert_eq!(overlaps(&app).await, ["concert week"]);

    app.apply_events("week", blocked(&["B3"])).await;
    assert_eq!(overlaps(&app).await, NONE);
}

#[tokio::test]
async fn a_redrawn_plan_with_new_seat_ids_is_compared_by_its_labels() {
    let Event::OpeningScheduled(mut week) = scheduled([film(0)]) else { unreachable!() };
    let redrawn = json!(week.plans).to_string().replace(r#""seat_guid":"A"#, r#""seat_guid":"new-"#);
    week.plans = serde_json::from_str(&redrawn).unwrap();

    let app = TestApp::new();
    app.apply_events("concert", [scheduled([film(0)])]).await;
    app.apply_events("concert", blocked(&["A2", "A3", "A4", "B1", "B2", "B3"])).await;
    app.apply_events("week", [Event::OpeningScheduled(week)]).await;
    assert_eq!(overlaps(&app).await, ["concert week"]);

    app.apply_events("week", blocked(&["new-1"])).await;
    assert_eq!(overlaps(&app).await, NONE);
}

#[tokio::test]
async fn each_of_several_simultaneous_showings_is_compared_by_its_own_seats() {
    let app = TestApp::new();
    app.apply_events("concert", [scheduled(["all", "evening"].map(|id| showing_at("Jeju", id, START)))])
        .await;
    app.apply_events("concert", blocked(&["A1", "A2", "A3", "A4"])).await;
    app.apply_events("week", [scheduled([film(0)])]).await;
    app.apply_events("week", blocked(&["B1", "B2", "B3"])).await;

    assert_eq!(overlaps(&app).await, ["concert concert", "concert week"]);
}

#[tokio::test]
async fn a_closed_presale_overlaps_until_its_sale_ends_and_then_only_with_the_seats_that_it_sold() {
    let app = concert_and("presale", film(0)).await;
    app.apply_events("presale", counter_sale().into_iter().chain([opening_closed()])).await;
    app.apply_events("concert", blocked(&["A1"])).await;
    assert_eq!(overlaps(&app).await, ["concert presale"], "the box office still sells the free seats");

    let ended = ShowingChanged { at: at(1), showing: Showing { sale_ended: true, ..film(0) } };
    app.apply_events("presale", [ended.into()]).await;
    assert_eq!(overlaps(&app).await, NONE);

    let unblocked = SeatsUnblocked { at: at(2), showing: evening(), seats: seats(&["A1"]), by_hand: true };
    app.apply_events("concert", [unblocked.into()]).await;
    assert_eq!(overlaps(&app).await, ["concert presale"]);
}

#[tokio::test]
async fn a_key_sees_an_overlap_if_it_may_read_one_of_the_openings() {
    for (opening, venue, total) in [("play-1", "Jeju", 1), ("play-1", "Seoul", 0), ("week", "Jeju", 0)] {
        let app = concert_and(opening, film(0)).await;
        let found = read(&app, PLAYS_OPERATOR_KEY, &format!("/v1/overlaps?venue={venue}")).await;
        assert_eq!(found["total"], total, "{opening} {venue}");
    }
}
