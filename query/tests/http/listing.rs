//! The list of openings, as far as somebody wants it.

use serde_json::{Value, json};
use usher_events::event::*;

use crate::fixtures::*;
use crate::requests::get;
use crate::test_app::TestApp;

fn opening_closed() -> Event {
    OpeningClosed { at: at(200) }.into()
}

fn opening_ids(listed: &Value) -> Vec<&str> {
    listed["openings"]
        .as_array()
        .unwrap()
        .iter()
        .map(|opening| opening["opening"].as_str().unwrap())
        .collect()
}

/// One in which these are on, and `old-1` to `old-3` are closed.
async fn world_with_openings(unclosed: &[&str]) -> (TestApp, String) {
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
async fn those_that_are_on_those_that_are_closed_and_all_can_be_asked_for() {
    let (world, as_of) = world_with_openings(&["premiere", "encore"]).await;
    let unclosed = world.get_after("/v1/openings?closed=false", &as_of).await;
    assert_eq!(opening_ids(&unclosed), ["encore", "premiere"]);
    let closed_list = world.get_after("/v1/openings?closed=true", &as_of).await;
    assert_eq!(opening_ids(&closed_list), ["old-1", "old-2", "old-3"]);
    let all = world.get_after("/v1/openings", &as_of).await;
    assert_eq!(opening_ids(&all), ["encore", "old-1", "old-2", "old-3", "premiere"]);
    assert!(!all.as_object().unwrap().contains_key("next"), "who asks as ever gets what there ever was");
    assert_eq!(all["openings"][0]["showings"].as_array().unwrap().len(), 2);

    let as_of = world.apply_events("encore", [opening_closed()]).await;
    assert_eq!(opening_ids(&world.get_after("/v1/openings?closed=false", &as_of).await), ["premiere"]);
    let closed_list = world.get_after("/v1/openings?closed=true", &as_of).await;
    assert_eq!(opening_ids(&closed_list), ["encore", "old-1", "old-2", "old-3"]);
}

#[tokio::test]
async fn a_list_may_be_compact() {
    let (world, as_of) = world_with_openings(&["premiere"]).await;
    let listed = world.get_after("/v1/openings?closed=false&compact=true", &as_of).await;
    let opening = &listed["openings"][0];
    assert_eq!((&opening["showings"], opening["showings_version"].is_string()), (&json!([]), true));
}

#[tokio::test]
async fn pages_go_on_where_the_last_one_ended_whatever_comes_and_closes_meanwhile() {
    let (world, as_of) = world_with_openings(&["b", "d", "f", "h"]).await;
    let first = world.get_after("/v1/openings?closed=false&limit=2", &as_of).await;
    assert_eq!((opening_ids(&first), &first["next"]), (vec!["b", "d"], &json!("d")));
    // The one that the next page begins behind closes, and others come on both sides.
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
async fn a_page_that_is_just_full_may_be_the_last() {
    let (world, as_of) = world_with_openings(&["a", "b"]).await;
    let page = world.get_after("/v1/openings?closed=false&limit=2", &as_of).await;
    assert_eq!((opening_ids(&page), &page["next"]), (vec!["a", "b"], &json!(null)));
}

#[tokio::test]
async fn no_page_is_empty_or_has_more_than_a_hundred() {
    let (world, _) = world_with_openings(&[]).await;
    for limit in [0, 101, 1_000_000] {
        let response = world.send(&get(format!("/v1/openings?limit={limit}"))).await;
        assert_eq!(response.problem(422, "invalid")["field"], "limit");
    }
    for query in ["limit=100", "cursor=old-3"] {
        world.send(&get(format!("/v1/openings?{query}"))).await.expect(200);
    }
}

#[tokio::test]
async fn a_rehearsal_says_that_it_is_one_and_is_listed_only_for_who_asks() {
    let (world, as_of) = world_with_openings(&["premiere", "rehearsal-1"]).await;
    let mut by_title = opening_scheduled();
    by_title.title = "A rehearsal".to_owned();
    let as_of = format!("{as_of}_{}", world.apply_events("trial", [by_title.into()]).await);
    assert_eq!(opening_ids(&world.get_after("/v1/openings?closed=false", &as_of).await), ["premiere"]);
    let all = world.get_after("/v1/openings?closed=false&rehearsals=true", &as_of).await;
    assert_eq!(
        [0, 1, 2].map(|at| all["openings"][at]["rehearsal"].as_bool()),
        [None, Some(true), Some(true)]
    );
}
