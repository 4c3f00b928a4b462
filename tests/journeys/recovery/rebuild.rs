//! Tests `usher projector rebuild` during a sale. The tutorial's test repairs a corrupt till with it.

use usher_testing::{OPERATOR_KEY, Process, Visitor, send_validated, succeeds, until};

use super::restored_views::{assert_sold, sell_seat};
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;
use crate::support::shop::WebhookReceiver;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_view_is_rebuilt_during_a_sale_while_the_others_serve_and_no_webhook_is_resent() {
    let _permit = machine::light_permit().await;
    let shop = WebhookReceiver::start().await;
    let mut deployment = Deployment::new().await;
    deployment.environment.push(shop.receiver_setting());
    let roles = RoleProcesses::start(&deployment, 1).await;
    let pool = sqlx::PgPool::connect(deployment.setting("USHER_POSTGRES__URL")).await.unwrap();
    let rebuild =
        |view| Process::start(&["projector", "rebuild", "--projection", view], &deployment.environment);
    let status = async |path: &str| {
        let url = format!("{}/v1/{path}", roles.query.url());
        send_validated(reqwest::Client::new().get(url).bearer_auth(OPERATOR_KEY)).await.0
    };

    let api = roles.api_client("gala");
    api.schedule(10, 5).await;
    let first_sale = sell_seat(&api, "S1").await;
    let visitor = Visitor::new();
    let joined = visitor.join(&api).await.as_of();
    let history = format!("openings/gala/tickets/{}/history", visitor.ticket);
    assert_sold(&api, &first_sale, &["S1"]).await;
    until("the history", async || status(&format!("{history}?after={joined}")).await == 200).await;

    // Lock the history's rows, so that its rebuild lasts until the test has observed it.
    let mut lock = pool.begin().await.unwrap();
    sqlx::query("SELECT FROM ticket_history FOR SHARE").execute(&mut *lock).await.unwrap();
    let mut crashing = rebuild("history");
    until("the history to be unavailable", async || status(&history).await == 503).await;
    assert!(crashing.output().contains("unavailable: visitors' histories"), "{}", crashing.output());
    assert_sold(&api, &sell_seat(&api, "S2").await, &["S1", "S2"]).await;
    assert_eq!(status("openings/gala/bookings").await, 200);

    // The second run survives a dropped SSH connection before it has cleared the view.
    crashing.kill();
    let mut second = rebuild("history");
    second.logged("Continuing").await;
    second.signal("HUP");
    lock.rollback().await.unwrap();
    assert_eq!(second.exited().await, Some(0), "{}", second.output());
    assert!(
        second.output().contains("Continuing") && second.output().contains("(100%)"),
        "{}",
        second.output()
    );
    until("the history to be served", async || status(&history).await == 200).await;

    let follow = ["projector", "rebuild", "--projection", "history", "--follow"];
    let mut too_late = Process::start(&follow, &deployment.environment);
    assert_eq!(too_late.exited().await, Some(0));
    assert!(too_late.output().contains("No rebuild of the history view"), "{}", too_late.output());

    sqlx::query("DELETE FROM changed_seats").execute(&pool).await.unwrap();
    for view in ["queue", "booking"] {
        let mut unconfirmed = rebuild(view);
        assert_eq!(unconfirmed.exited().await, Some(1));
        assert!(unconfirmed.output().contains("add --yes"), "{}", unconfirmed.output());
        succeeds(&["projector", "rebuild", "--projection", view, "--yes"], &deployment.environment).await;
    }

    assert_sold(&api, &sell_seat(&api, "S3").await, &["S1", "S2", "S3"]).await;
    until("three holds and three bookings", async || shop.received("gala").len() == 6).await;
    assert_eq!(shop.delivery_count(), 6);
}
