//! What a venue's key reads while the views lag, and of the overlaps that an earlier release accepted.

use std::time::Duration;

use serde_json::{from_value, json};
use usher_events::event::Event;
use usher_query::QueryConfig;

use crate::chain::{DAY_MINUTES, read, scheduled, showing_at};
use crate::fixtures::at;
use crate::requests::{JEJU_OPERATOR_KEY, OPERATOR_KEY, get};
use crate::test_app::{TestApp, config};

const WHOLE_OPENING_READS: [&str; 4] = ["report", "acts", "flow", "visitors"];

async fn jejus_week() -> TestApp {
    let app = TestApp::with_config(QueryConfig { after_timeout: Duration::from_millis(50), ..config() });
    app.apply_events("week", [scheduled([showing_at("Jeju", "evening", DAY_MINUTES)])]).await;

    assert_every_read_gets(&app, 200).await;
    app
}

fn seouls_showing() -> [Event; 1] {
    let showing = showing_at("Seoul", "guest", DAY_MINUTES);
    [Event::ShowingAdded(from_value(json!({"at": at(1), "showing": showing})).unwrap())]
}

async fn assert_every_read_gets(app: &TestApp, status: u16) {
    for path in WHOLE_OPENING_READS {
        app.send(&get(format!("/v1/openings/week/{path}")).bearer(JEJU_OPERATOR_KEY))
            .await
            .expect_status(status);
    }
}

#[tokio::test]
async fn whole_opening_reads_end_as_soon_as_the_booking_view_has_another_venues_showing() {
    let app = jejus_week().await;

    app.apply_to_booking_view("week", &seouls_showing()).await;

    assert_every_read_gets(&app, 403).await;
}

#[tokio::test]
async fn whole_opening_reads_wait_for_a_showing_that_only_the_queue_view_has() {
    let app = jejus_week().await;

    app.apply_to_queue_view("week", &seouls_showing()).await;
    assert_every_read_gets(&app, 503).await;

    app.apply_to_booking_view("week", &seouls_showing()).await;
    assert_every_read_gets(&app, 403).await;
}

#[tokio::test]
async fn an_unknown_opening_is_not_found_rather_than_forbidden() {
    assert_every_read_gets(&TestApp::new(), 404).await;
}

#[tokio::test]
async fn a_venues_key_lists_only_its_venues_overlaps() {
    let app = TestApp::new();
    for opening in ["concert", "film"] {
        let showings = [("Jeju", "jeju"), ("Seoul", "seoul"), ("", "nowhere")];
        app.apply_events(
            opening,
            [scheduled(showings.map(|(venue, id)| showing_at(venue, id, 2 * DAY_MINUTES)))],
        )
        .await;
    }

    let own = read(&app, JEJU_OPERATOR_KEY, "/v1/overlaps").await;

    assert_eq!(read(&app, OPERATOR_KEY, "/v1/overlaps").await["total"], 3);
    assert_eq!((&own["total"], &own["overlaps"][0]["earlier"]["showing"]), (&json!(1), &json!("jeju")));
}
