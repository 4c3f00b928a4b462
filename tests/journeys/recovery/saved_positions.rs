//! Tests that a client which follows a list's changes learns of a restore.

use serde_json::json;
use usher_testing::{ApiClient, ApiResponse, OPERATOR_KEY, until};

use super::restored_views::sell_seat;
use super::resuming::resume_sales;
use super::site::OperatorShell;
use crate::support::machine;

async fn changed_bookings(client: &ApiClient, parameters: &str) -> ApiResponse {
    client.query(&format!("/bookings?changed_after={parameters}"), OPERATOR_KEY).await
}

#[track_caller]
fn assert_must_start_again(response: &ApiResponse) {
    assert_eq!((response.status, &response.body["field"]), (422, &json!("changed_after")), "{response:?}");
}

#[tokio::test]
async fn a_saved_changed_after_survives_a_restart_but_is_refused_after_each_restore() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::with_operator_key();
    let mut usher = site.start_serve().await;
    usher.api_client("gala").schedule_in(0, 9, 5).await;
    site.run("usher log copy --from data --to full.usher");

    for _ in 0..2 {
        let gala = usher.api_client("gala");
        until("the opening", async || changed_bookings(&gala, "start").await.status == 200).await;
        let saved = changed_bookings(&gala, "start").await.as_of();
        let sold = sell_seat(&gala, "S1").await;
        usher.stop().await;

        usher = site.start_serve().await;
        let changes = changed_bookings(&usher.api_client("gala"), &format!("{saved}&after={sold}")).await;
        assert_eq!(changes.body["total"], 1, "{changes:?}");
        let saved = changes.as_of();
        let no_changes = changed_bookings(&usher.api_client("gala"), &format!("{saved}&after={saved}")).await;
        assert_eq!(no_changes.body["total"], 0, "{no_changes:?}");
        usher.stop().await;

        site.run("rm -r data; usher log copy --from full.usher --to data");
        usher = site.start_serve().await;
        let gala = usher.api_client("gala");
        assert_must_start_again(&changed_bookings(&gala, &saved).await);
        assert_eq!(changed_bookings(&gala, "start").await.body["total"], 0);

        assert_eq!(resume_sales(&gala.commands[0], OPERATOR_KEY).await, 200);
        until("the pause to end", async || gala.query("", "").await.body["sales_paused"].is_null()).await;
        assert_must_start_again(&changed_bookings(&gala, &saved).await);
    }
}

#[tokio::test]
async fn a_changed_after_from_a_pause_survives_a_restart_but_is_refused_after_another_restore() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::with_operator_key();
    let usher = site.start_serve().await;
    usher.api_client("gala").schedule_in(0, 9, 5).await;
    usher.stop().await;
    site.run("usher log copy --from data --to selling.usher");
    site.run("rm -r data; usher log copy --from selling.usher --to data");
    site.run("usher log copy --from data --to paused.usher");

    for backup in ["selling.usher", "paused.usher", "paused.usher"] {
        let usher = site.start_serve().await;
        let saved = once_ready(&usher.api_client("gala"), "start").await.as_of();
        usher.stop().await;
        let usher = site.start_serve().await;
        assert_eq!(once_ready(&usher.api_client("gala"), &saved).await.status, 200);
        usher.stop().await;

        site.run(&format!("rm -r data; usher log copy --from {backup} --to data"));
        let usher = site.start_serve().await;
        assert_must_start_again(&once_ready(&usher.api_client("gala"), &saved).await);
        usher.stop().await;
    }
}

/// Like [`changed_bookings`], once the views have the opening.
async fn once_ready(client: &ApiClient, parameters: &str) -> ApiResponse {
    until("the opening", async || changed_bookings(client, "start").await.status == 200).await;
    changed_bookings(client, parameters).await
}
