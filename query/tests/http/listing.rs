//! Filtering and pagination of the list of openings.

use futures::FutureExt;
use http_body_util::BodyExt;
use serde_json::{Value, json};
use tower::ServiceExt;
use usher_events::event::*;
use usher_testing::events::parse_time;

use crate::fixtures::*;
use crate::requests::get;
use crate::test_app::TestApp;

pub(crate) fn opening_closed() -> Event {
    OpeningClosed { at: at(200) }.into()
}

pub(crate) fn opening_ids(listed: &Value) -> Vec<&str> {
    listed["openings"]
        .as_array()
        .unwrap()
        .iter()
        .map(|opening| opening["opening"].as_str().unwrap())
        .collect()
}

/// Creates the given unclosed openings, plus the closed `old-1` to `old-3`.
async fn app_with_openings(unclosed: &[&str]) -> (TestApp, String) {
    let world = TestApp::new();
    let mut as_of = Vec::new();
    for name in ["old-1", "old-2", "old-3"] {
        as_of.push(world.apply_events(name, [opening_scheduled().into(), opening_closed()]).await);
    }
    for name in unclosed {
        as_of.push(world.apply_events(name, [opening_scheduled().into()]).await);
    }
    (world, as_of.join("_"))
}

#[tokio::test]
async fn closed_parameter_selects_unclosed_closed_or_all_openings() {
    let (world, as_of) = app_with_openings(&["premiere", "encore"]).await;
    let unclosed = world.get_after("/v1/openings?closed=false", &as_of).await;
    assert_eq!(opening_ids(&unclosed), ["encore", "premiere"]);
    let closed_list = world.get_after("/v1/openings?closed=true", &as_of).await;
    assert_eq!(opening_ids(&closed_list), ["old-1", "old-2", "old-3"]);
    let all = world.get_after("/v1/openings", &as_of).await;
    assert_eq!(opening_ids(&all), ["encore", "old-1", "old-2", "old-3", "premiere"]);
    assert!(!all.as_object().unwrap().contains_key("next"), "an unpaginated list must not have `next`");
    assert_eq!(all["openings"][0]["showings"].as_array().unwrap().len(), 2);

    let as_of = world.apply_events("encore", [opening_closed()]).await;
    assert_eq!(opening_ids(&world.get_after("/v1/openings?closed=false", &as_of).await), ["premiere"]);
    let closed_list = world.get_after("/v1/openings?closed=true", &as_of).await;
    assert_eq!(opening_ids(&closed_list), ["encore", "old-1", "old-2", "old-3"]);
}

#[tokio::test]
async fn only_a_closed_opening_says_when_its_last_showing_starts() {
    let (world, as_of) = app_with_openings(&["premiere"]).await;
    let full = world.get_after("/v1/openings/old-1", &as_of).await;
    let starts = full["showings"].as_array().unwrap().iter().map(|showing| parse_time(&showing["starts_at"]));
    let listed = world.get_after("/v1/openings?compact=true", &as_of).await;
    assert_eq!(parse_time(&listed["openings"][0]["last_showing_at"]), starts.max().unwrap());
    assert_eq!(listed["openings"][3]["opening"], "premiere");
    assert_eq!(listed["openings"][3].get("last_showing_at"), None);
}

#[tokio::test]
async fn an_opening_that_staff_closed_says_when_and_keeps_its_planned_closing_time() {
    let (world, as_of) = app_with_openings(&["premiere"]).await;
    let planned = world.get_after("/v1/openings/premiere", &as_of).await;
    assert_eq!(planned.get("closed_at"), None);

    let as_of = world.apply_events("premiere", [opening_closed()]).await;
    let closed = world.get_after("/v1/openings/premiere", &as_of).await;
    assert_eq!(parse_time(&closed["closed_at"]), opening_closed().at());
    assert_eq!(closed["closes_at"], planned["closes_at"]);
}

#[tokio::test]
async fn compact_list_omits_showings() {
    let (world, as_of) = app_with_openings(&["premiere"]).await;
    let listed = world.get_after("/v1/openings?closed=false&compact=true", &as_of).await;
    let opening = &listed["openings"][0];
    assert_eq!((&opening["showings"], opening["showings_version"].is_string()), (&json!([]), true));
}

#[tokio::test]
async fn cursor_is_stable_when_openings_are_added_or_closed_between_pages() {
    let (world, as_of) = app_with_openings(&["b", "d", "f", "h"]).await;
    let first = world.get_after("/v1/openings?closed=false&limit=2", &as_of).await;
    assert_eq!((opening_ids(&first), &first["next"]), (vec!["b", "d"], &json!("d")));
    // Close the opening that the page cursor names, and add openings that sort before and after it.
    let mut as_of = vec![world.apply_events("d", [opening_closed()]).await];
    for name in ["a", "c", "e"] {
        as_of.push(world.apply_events(name, [opening_scheduled().into()]).await);
    }
    let as_of = as_of.join("_");
    let second = world.get_after("/v1/openings?closed=false&limit=2&cursor=d", &as_of).await;
    assert_eq!((opening_ids(&second), &second["next"]), (vec!["e", "f"], &json!("f")));
    let last = world.get_after("/v1/openings?closed=false&limit=2&cursor=f", &as_of).await;
    assert_eq!((opening_ids(&last), &last["next"]), (vec!["h"], &json!(null)));
    assert!(last.as_object().unwrap().contains_key("next"));
}

#[tokio::test]
async fn exactly_full_last_page_has_no_next_cursor() {
    let (world, as_of) = app_with_openings(&["a", "b"]).await;
    let page = world.get_after("/v1/openings?closed=false&limit=2", &as_of).await;
    assert_eq!((opening_ids(&page), &page["next"]), (vec!["a", "b"], &json!(null)));
}

#[tokio::test]
async fn limit_must_be_between_1_and_100() {
    let (world, _) = app_with_openings(&[]).await;
    for limit in [0, 101, 1_000_000] {
        let response = world.send(&get(format!("/v1/openings?limit={limit}"))).await;
        assert_eq!(response.expect_problem(422, "invalid")["field"], "limit");
    }
    for query in ["limit=100", "cursor=old-3"] {
        world.send(&get(format!("/v1/openings?{query}"))).await.expect_status(200);
    }
}

#[tokio::test]
async fn rehearsals_are_flagged_and_listed_only_on_request() {
    let (world, as_of) = app_with_openings(&["rehearsal-1790000000", "rehearsal-dinner"]).await;
    let mut by_title = opening_scheduled();
    by_title.title = "A rehearsal".to_owned();
    let as_of = format!("{as_of}_{}", world.apply_events("trial", [by_title.into()]).await);
    assert_eq!(
        opening_ids(&world.get_after("/v1/openings?closed=false", &as_of).await),
        ["rehearsal-dinner"]
    );
    let all = world.get_after("/v1/openings?closed=false&rehearsals=true", &as_of).await;
    assert_eq!(
        [0, 1, 2].map(|at| all["openings"][at]["rehearsal"].as_bool()),
        [Some(true), None, Some(true)]
    );
}

#[tokio::test]
async fn the_events_field_marks_a_rehearsal_whatever_its_id_and_also_while_the_directory_lags() {
    let app = TestApp::new();
    let marked = |rehearsal| {
        [usher_events::event::OpeningScheduled { rehearsal: Some(rehearsal), ..opening_scheduled() }.into()]
    };
    app.apply_events("rehearsal-1790000000", marked(false)).await;
    app.apply_events("trial", marked(true)).await;
    app.apply_to_queue_view("not-in-the-directory", &marked(true)).await;

    assert_eq!(
        opening_ids(&app.send(&get("/v1/openings")).await.expect_status(200)),
        ["rehearsal-1790000000"]
    );
}

#[tokio::test]
async fn a_long_list_is_sent_whole_while_another_client_has_stopped_reading_it() {
    let names = Vec::from_iter((100..201).map(|number| format!("week-{number}")));
    let names = Vec::from_iter(names.iter().map(String::as_str));
    let (world, _) = app_with_openings(&names).await;
    let mut stalled = world.router.clone().oneshot(get("/v1/openings").to_http_request()).await.unwrap();
    assert!(stalled.frame().now_or_never().is_none());

    let response = world.send(&get("/v1/openings?closed=false")).await;
    assert!(!response.headers.contains_key("etag"), "the list must not be built in memory");
    let listed = response.expect_status(200);
    assert_eq!(opening_ids(&listed), names);
    assert_eq!(listed["openings"][100]["showings"].as_array().unwrap().len(), 2);
    assert_eq!(listed.get("next"), None);
}
