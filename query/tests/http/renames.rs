//! Renamed venues and halls keep their ids, and are shown with their new names.

use serde_json::{Value, from_value, json};
use usher_events::event::{Event, HallFactsStated};

use crate::chain::{DAY_MINUTES, counter_sale, read, scheduled, showing_at};
use crate::fixtures::*;
use crate::listing::opening_closed;
use crate::requests::OPERATOR_KEY;
use crate::staff::{csv_lines, money_in_krw};
use crate::test_app::{PREMIERE_PATH, TestApp};

fn renamed(second: u32, venue: &str) -> Event {
    let names = json!([{"venue": "Jeju", "name": venue}, {"venue": "Jeju", "hall": "Hall", "name": "Dolby"}]);
    HallFactsStated { at: at(second), facts: from_value(json!({"names": names})).unwrap() }.into()
}

async fn sell_in_jeju(app: &TestApp, opening: &str, day: i64) {
    let events =
        [scheduled([showing_at("Jeju", "evening", day * DAY_MINUTES)])].into_iter().chain(counter_sale());
    app.apply_operator_events("jeju", opening, &Vec::from_iter(events)).await;
}

#[tokio::test]
async fn every_response_keeps_the_ids_and_adds_the_new_names() {
    let app = TestApp::new();
    sell_in_jeju(&app, "premiere", 2).await;
    let as_of = app.apply_events("premiere", [renamed(200, "Jeju Harbour")]).await;

    for (path, venue, hall) in [
        ("/v1/openings/premiere?", "/showings/0", Some("/showings/0")),
        ("/v1/openings/premiere/showings/evening?", "", Some("")),
        ("/v1/openings/premiere/venues?venue=Jeju&", "/venues/0", Some("/venues/0/halls/0")),
        ("/v1/openings/premiere/halls?", "/halls/0", Some("/halls/0")),
        ("/v1/openings/premiere/sales/venues?", "/venues/0", None),
        ("/v1/openings/premiere/report?", "/till/0", None),
        ("/v1/timetable?venue=Jeju&", "/showings/0", Some("/showings/0")),
        ("/v1/showings?venue=Jeju&", "/openings/0/showings/0", Some("/openings/0/showings/0")),
        ("/v1/venues?", "/venues/0", None),
        ("/v1/till?to=2027-01-15&venue=Jeju&", "/by_key/0", None),
    ] {
        let response = read(&app, OPERATOR_KEY, &format!("{path}after={as_of}")).await;
        let field =
            |item: &str, name: &str| response.pointer(&format!("{item}/{name}")).and_then(Value::as_str);

        assert_eq!(
            [field(venue, "venue"), field(venue, "venue_name")],
            [Some("Jeju"), Some("Jeju Harbour")],
            "{path}"
        );
        assert_eq!(hall.and_then(|hall| field(hall, "hall_name")), hall.map(|_| "Dolby"), "{path}");
    }
}

#[tokio::test]
async fn each_rename_gives_the_showings_a_new_version_and_the_first_name_restores_them() {
    let app = TestApp::new();
    sell_in_jeju(&app, "premiere", 2).await;
    let status_after = async |events: Vec<Event>| {
        let as_of = app.apply_events("premiere", events).await;
        let compact = app.get_after(&format!("{PREMIERE_PATH}?compact=true"), &as_of).await;
        let full = app.get_after(PREMIERE_PATH, &as_of).await;
        (compact["showings_version"].clone(), full["showings"][0].get("venue_name").cloned())
    };

    let before = status_after(vec![]).await;
    let first = status_after(vec![renamed(200, "Jeju Harbour")]).await;
    let undone = status_after(vec![renamed(300, "Jeju")]).await;

    assert_ne!(first.0, before.0);
    assert_ne!(undone.0, first.0);
    assert_eq!([before.1, first.1, undone.1], [None, Some(json!("Jeju Harbour")), None]);
}

#[tokio::test]
async fn reports_have_one_row_with_the_latest_name_also_for_an_opening_that_is_long_over() {
    let app = TestApp::new();
    sell_in_jeju(&app, "premiere", -30).await;
    app.apply_events("premiere", [opening_closed()]).await;
    for (opening, day, rename) in
        [("week-1", 2, renamed(300, "Jeju Harbour")), ("week-2", 9, renamed(200, "Jeju Harbor"))]
    {
        sell_in_jeju(&app, opening, day).await;
        app.apply_events(opening, [rename]).await;
    }

    let till = read(&app, OPERATOR_KEY, "/v1/till?to=2027-01-15").await;
    let lines = till["till"].as_array().unwrap().iter().map(|it| json!([it["venue_name"], it["taken"]]));
    assert_eq!(Value::from_iter(lines), json!([["Jeju Harbour", money_in_krw(57_000)]]));

    let lines = csv_lines(&app, "report?format=csv&by=showing").await;
    assert!(lines[0].ends_with("\tvenue_name\thall_name\tfilm_code\tdistributor"), "{lines:?}");
    assert!(
        lines[1].contains("\tJeju\tHall\t") && lines[1].ends_with("\tJeju Harbour\tDolby\t\t"),
        "{lines:?}"
    );

    let lines = csv_lines(&app, "bookings?format=csv").await;
    assert!(lines[0].ends_with("\thall_name"), "{lines:?}");
    assert!(lines[1].contains("\tHall\t") && lines[1].ends_with("\tDolby"), "{lines:?}");
}
