//! HTTP caching: ETags, 304 responses and `Cache-Control`.

use usher_events::event::*;
use usher_testing::until;

use crate::fixtures::*;
use crate::requests::get;
use crate::test_app::{PREMIERE_PATH, TestApp};

const PUBLIC_CACHE_CONTROL: &str = "public, max-age=1, stale-while-revalidate=4";

#[tokio::test]
async fn status_is_byte_identical_and_returns_304_for_a_matching_etag() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let first = world.send(&get(PREMIERE_PATH)).await;
    let again = world.send(&get(PREMIERE_PATH)).await;
    assert_eq!(first.raw_body, again.raw_body);
    assert_eq!(first.header("cache-control"), PUBLIC_CACHE_CONTROL);
    let tag = first.header("etag").to_owned();
    assert!(tag.starts_with("W/\""), "{tag}");
    for matching in [tag.clone(), tag[2..].to_owned(), format!("\"other\", {tag}"), "*".to_owned()] {
        let response = world.send(&get(PREMIERE_PATH).header("if-none-match", &matching)).await;
        assert_eq!((response.status, response.raw_body.len()), (304, 0), "{matching}");
        assert_eq!(
            (response.header("etag"), response.header("cache-control")),
            (&*tag, PUBLIC_CACHE_CONTROL)
        );
    }
    for other in ["\"other\"", "W/\"other\"", &tag[3..tag.len() - 1]] {
        world.send(&get(PREMIERE_PATH).header("if-none-match", other)).await.expect_status(200);
    }
    let two = get(PREMIERE_PATH).header("if-none-match", "\"other\"").append_header("if-none-match", &tag);
    assert_eq!(world.send(&two).await.status, 304, "a repeated If-None-Match header must be honoured");
}

#[tokio::test]
async fn status_etag_does_not_change_with_server_time() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    for path in [PREMIERE_PATH, "/v1/openings"] {
        let first = world.send(&get(path)).await;
        until("the time in the response to advance", async || {
            world.send(&get(path)).await.raw_body != first.raw_body
        })
        .await;
        let again = get(path).header("if-none-match", first.header("etag"));
        assert_eq!(world.send(&again).await.status, 304, "{path}");
    }
}

#[tokio::test]
async fn changed_status_has_a_new_etag() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let tag = world.send(&get(PREMIERE_PATH)).await.header("etag").to_owned();
    let as_of = world.apply_events("premiere", [joined(BEN, Some(2))]).await;
    let call = get(format!("{PREMIERE_PATH}?after={as_of}")).header("if-none-match", &tag);
    assert_eq!(world.send(&call).await.expect_status(200)["waiting"], 1);
}

#[tokio::test]
async fn seats_plans_and_draws_return_304_despite_unrelated_events() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let paths =
        ["showings/evening/seats", "plans/hall-1", "draw"].map(|path| format!("{PREMIERE_PATH}/{path}"));
    let mut tags = Vec::new();
    for path in &paths {
        let response = world.send(&get(path)).await;
        assert_eq!(response.header("cache-control"), PUBLIC_CACHE_CONTROL);
        assert!(response.header("etag").starts_with("W/\""), "{path}");
        tags.push(response.header("etag").to_owned());
    }
    let as_of = world.apply_events("premiere", [joined(BEN, Some(2))]).await;
    for (path, tag) in paths.iter().zip(&tags) {
        let call = get(format!("{path}?after={as_of}")).header("if-none-match", tag);
        assert_eq!(world.send(&call).await.status, 304, "{path}");
    }
    let as_of = world.apply_events("premiere", [hold_released(ANN, hold_id(1), &["A1", "A2"])]).await;
    let call = get(format!("{}?after={as_of}", paths[0])).header("if-none-match", &tags[0]);
    assert_eq!(world.send(&call).await.expect_status(200)["version"], 2);
}

#[tokio::test]
async fn cohort_is_cacheable_as_immutable() {
    let world =
        TestApp::with_events([opening_scheduled().into(), joined(ANN, None), lobby_closed(&[ANN])]).await;
    let path = format!("{PREMIERE_PATH}/draw/cohort");
    let response = world.send(&get(&path)).await;
    assert!(response.header("cache-control").contains("immutable"));
    let tag = response.header("etag").to_owned();
    assert_eq!(world.send(&get(&path).header("if-none-match", &tag)).await.status, 304);
}

#[tokio::test]
async fn ticket_and_error_responses_are_not_cacheable() {
    let mut events = events_until_hold(ANN);
    events.push(OpeningPaused { at: at(99) }.into());
    let world = TestApp::with_events(events).await;
    for path in [format!("{PREMIERE_PATH}/tickets/{ANN}"), format!("{PREMIERE_PATH}/tickets/{BEN}")] {
        assert_eq!(world.send(&get(path)).await.header("cache-control"), "no-store");
    }
    assert_eq!(world.send(&get("/v1/openings/encore")).await.header("cache-control"), "no-store");
}
