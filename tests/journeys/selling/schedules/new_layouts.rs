//! Starts the next opening with a layout whose `--hall` argument names no venue.

use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY};

use super::Cinema;
use crate::support::machine;

const NEW_LAYOUT: &str = "--from march --hall 'Hall 1=small.csv'";

/// Imports a showing in each of `halls` (`VENUE,NAME`) on `day`. Returns the output and the draft.
fn import(cinema: &Cinema, day: u32, halls: &[&str], flags: &str) -> (String, Value) {
    let rows = Vec::from_iter(halls.iter().map(|hall| format!("Paper Moons,{hall},2036-03-{day},19:00")));
    let draft =
        json!({"title": "Week", "opens_at": "2036-03-01T00:00:00Z", "closes_at": "2036-04-01T00:00:00Z"});
    let path = |name| cinema.files.path().join(name);
    std::fs::write(path("week.csv"), format!("Film,Venue,Hall,Date,Start\n{}", rows.join("\n"))).unwrap();
    std::fs::write(path("week.json"), draft.to_string()).unwrap();

    let output = cinema.run(&format!(
        "usher schedule import week.csv --draft week.json --url $URL --time-zone Asia/Seoul --prices prices.csv \
         --strict --apply {flags}"
    ));
    (output, serde_json::from_slice(&std::fs::read(path("week.json")).unwrap()).unwrap())
}

async fn publish(cinema: &Cinema, opening: &str, draft: Value) {
    let api = ApiClient::new(vec![cinema.usher.url()], cinema.usher.url(), opening);
    let published = api.command(Method::PUT, "", OPERATOR_KEY, Some(draft)).await;
    assert_eq!(published.status, 201, "{published:?}");
    assert_eq!(api.query(&format!("/sales?after={}", published.as_of()), OPERATOR_KEY).await.status, 200);
}

/// Publishes `march` with Seoul's Hall 1, where A1 is broken, and the `other` hall. Both have six rows.
async fn first_week(other: &str) -> Cinema {
    let cinema = Cinema::start().await;
    cinema.run("head -n 5 hall.csv > small.csv");

    let flags = format!("--hall 'Seoul/Hall 1=hall.csv' --hall '{}=hall.csv'", other.replace(',', "/"));
    let (_, mut draft) = import(&cinema, 10, &["Seoul,Hall 1", other], &flags);
    draft["details"]["seoul-hall-1"]["blocked"] = json!({"A1": "broken"});
    publish(&cinema, "march", draft).await;
    cinema
}

/// The number of rows in the first showing's hall, and why A1 is blocked there.
fn rows_and_block(draft: &Value) -> (usize, Option<&str>) {
    let plan = draft["showings"][0]["plan"].as_str().unwrap();
    let rows = draft["plans"][plan]["zones"][0]["rows"].as_array().unwrap();
    (rows.len(), draft["details"][plan]["blocked"]["A1"].as_str())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_layout_goes_to_the_schedules_only_venue_or_is_reported_as_unused() {
    let _permit = machine::light_permit().await;
    let cinema = first_week("Busan,Hall 1").await;

    let (_, draft) = import(&cinema, 17, &["Seoul,Hall 1"], NEW_LAYOUT);
    assert_eq!(rows_and_block(&draft), (4, Some("broken")));

    let (output, draft) = import(&cinema, 17, &["Seoul,Hall 1", "Busan,Hall 1"], NEW_LAYOUT);
    assert!(output.contains("hall `Hall 1`: not added"), "{output}");
    assert_eq!(rows_and_block(&draft), (6, Some("broken")));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_venues_hall_does_not_get_the_blocks_of_another_venues_hall() {
    let _permit = machine::light_permit().await;
    let cinema = first_week("Seoul,Hall 2").await;

    let (_, draft) = import(&cinema, 17, &["Jeju,Hall 1"], NEW_LAYOUT);
    assert_eq!(rows_and_block(&draft), (4, None));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hall_keeps_its_new_layout_venue_and_blocks_through_a_week_without_showings() {
    let _permit = machine::light_permit().await;
    let cinema = first_week("Seoul,Hall 2").await;
    let (_, draft) = import(&cinema, 17, &["Seoul,Hall 2"], NEW_LAYOUT);
    publish(&cinema, "second", draft).await;

    let flags = "--from second --hall 'Jeju/Hall 1=hall.csv'";
    let (_, draft) = import(&cinema, 24, &["Seoul,Hall 1", "Jeju,Hall 1"], flags);
    assert_eq!(rows_and_block(&draft), (4, Some("broken")));
}
