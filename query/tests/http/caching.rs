//! What everyone may keep: tags, 304, and how long.

use usher_events::event::*;
use usher_testing::until;

use crate::fixtures::*;
use crate::requests::get;
use crate::test_app::{PREMIERE_PATH, TestApp};

const PUBLIC_CACHE_CONTROL: &str = "public, max-age=1, stale-while-revalidate=4";

#[tokio::test]
async fn a_status_is_the_same_bytes_for_everyone_and_304_for_who_has_them() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let first = world.send(&get(PREMIERE_PATH)).await;
    let again = world.send(&get(PREMIERE_PATH)).await;
    assert_eq!(first.bytes, again.bytes);
    assert_eq!(first.header("cache-control"), PUBLIC_CACHE_CONTROL);
    let tag = first.header("etag").to_owned();
    assert!(tag.starts_with("W/\""), "{tag}");
    for matching in [tag.clone(), tag[2..].to_owned(), format!("\"other\", {tag}"), "*".to_owned()] {
        let response = world.send(&get(PREMIERE_PATH).header("if-none-match", &matching)).await;
        assert_eq!((response.status, response.bytes.len()), (304, 0), "{matching}");
        assert_eq!(
            (response.header("etag"), response.header("cache-control")),
            (&*tag, PUBLIC_CACHE_CONTROL)
        );
    }
    for other in ["\"other\"", "W/\"other\"", &tag[3..tag.len() - 1]] {
        world.send(&get(PREMIERE_PATH).header("if-none-match", other)).await.expect(200);
    }
    let two = get(PREMIERE_PATH).header("if-none-match", "\"other\"").header("if-none-match", &tag);
    assert_eq!(world.send(&two).await.status, 304, "the header may come twice");
}

#[tokio::test]
async fn another_moment_is_no_other_status() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    for path in [PREMIERE_PATH, "/v1/openings"] {
        let first = world.send(&get(path)).await;
        until("a later clock", async || world.send(&get(path)).await.bytes != first.bytes).await;
        let again = get(path).header("if-none-match", first.header("etag"));
        assert_eq!(world.send(&again).await.status, 304, "{path}");
    }
}

#[tokio::test]
async fn a_changed_status_has_another_tag() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let tag = world.send(&get(PREMIERE_PATH)).await.header("etag").to_owned();
    let as_of = world.apply_events("premiere", [joined(BEN, Some(2))]).await;
    let call = get(format!("{PREMIERE_PATH}?after={as_of}")).header("if-none-match", &tag);
    assert_eq!(world.send(&call).await.expect(200)["waiting"], 1);
}

#[tokio::test]
async fn seats_halls_and_draws_are_304_until_they_themselves_change() {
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
    assert_eq!(world.send(&call).await.expect(200)["version"], 2);
}

#[tokio::test]
async fn a_cohort_is_kept_for_long_as_it_never_changes() {
    let world =
        TestApp::with_events([opening_scheduled().into(), joined(ANN, None), lobby_closed(&[ANN])]).await;
    let path = format!("{PREMIERE_PATH}/draw/cohort");
    let response = world.send(&get(&path)).await;
    assert!(response.header("cache-control").contains("immutable"));
    let tag = response.header("etag").to_owned();
    assert_eq!(world.send(&get(&path).header("if-none-match", &tag)).await.status, 304);
}

#[tokio::test]
async fn what_concerns_one_visitor_and_what_failed_is_never_kept() {
    let mut events = events_until_hold(ANN);
    events.push(OpeningPaused { at: at(99) }.into());
    let world = TestApp::with_events(events).await;
    for path in [format!("{PREMIERE_PATH}/tickets/{ANN}"), format!("{PREMIERE_PATH}/tickets/{BEN}")] {
        assert_eq!(world.send(&get(path)).await.header("cache-control"), "no-store");
    }
    assert_eq!(world.send(&get("/v1/openings/encore")).await.header("cache-control"), "no-store");
}
