//! Tests of the migration that drops the views with wrong figures.

use usher_projector::analytics::{grant_analyst_access, remaining_retired_views};
use usher_projector::checkpoints::migrate;
use usher_testing::small_sale::small_sale;

use crate::analytics::analysts::{drop_role, execute_all, unique_role_name, view_rows};
use crate::analytics::numbers::{project_analytics, query_json_rows, view_names};
use crate::analytics::upgrades::database_migrated_to;
use crate::support::servers::PostgresDatabase;

const LAST_MIGRATION_OF_0_9_0: i64 = 49;

/// Upgrades a database of 0.9.0, and returns the names of the views that this drops.
async fn dropped_by_upgrade(database: &PostgresDatabase) -> Vec<String> {
    let before = view_names(database).await;
    migrate(&database.pool).await.unwrap();

    let after = view_names(database).await;
    before.into_iter().filter(|view| !after.contains(view)).collect()
}

/// Returns each remaining view with what depends on it.
async fn reported(database: &PostgresDatabase) -> Vec<String> {
    let views = remaining_retired_views(&database.pool).await.unwrap();
    views.iter().map(|view| format!("{}: {}", view.name, view.dependents.join(", "))).collect()
}

#[tokio::test]
async fn an_upgrade_drops_exactly_the_views_that_are_reported_as_retired() {
    let database = database_migrated_to(LAST_MIGRATION_OF_0_9_0).await;
    let retired = remaining_retired_views(&database.pool).await.unwrap();

    let dropped = dropped_by_upgrade(&database).await;

    assert_eq!(dropped, ["booked_seats_v1", "evenings_v1", "sales_v1", "sell_through_v2", "showings_v1"]);
    assert_eq!(dropped, Vec::from_iter(retired.into_iter().map(|view| view.name)));
    assert_eq!(remaining_retired_views(&database.pool).await.unwrap(), []);
    database.remove().await;
}

#[tokio::test]
async fn a_view_that_an_analysts_own_view_needs_stays_readable_and_is_reported_until_it_is_dropped() {
    let (database, role) = (database_migrated_to(LAST_MIGRATION_OF_0_9_0).await, unique_role_name());
    project_analytics(&database, &small_sale().log, 1_000).await;
    grant_analyst_access(&database.pool, &role).await.unwrap();
    let own =
        ["CREATE SCHEMA reports", "CREATE VIEW reports.weekly AS SELECT sold FROM analytics.evenings_v1"];
    execute_all(&database.pool, &own.map(String::from)).await;

    assert_eq!(dropped_by_upgrade(&database).await, ["booked_seats_v1", "sell_through_v2", "showings_v1"]);
    assert_eq!(query_json_rows(&database, "TABLE reports.weekly").await[0]["sold"], 4);
    let analyst = database.connect_as_role(&role).await;
    assert_eq!(view_rows(&analyst, "evenings_v1").await.len(), 1);

    migrate(&database.pool).await.unwrap();
    assert_eq!(
        reported(&database).await,
        ["evenings_v1: view reports.weekly", "sales_v1: view analytics.evenings_v1"],
        "a second run must report them again"
    );

    let remedy =
        ["DROP VIEW reports.weekly", "DROP VIEW analytics.evenings_v1", "DROP VIEW analytics.sales_v1"];
    execute_all(&database.pool, &remedy.map(String::from)).await;
    assert_eq!(remaining_retired_views(&database.pool).await.unwrap(), []);

    analyst.close().await;
    drop_role(&database, &role).await;
    database.remove().await;
}

#[tokio::test]
async fn materialized_views_and_functions_also_keep_a_view() {
    let database = database_migrated_to(LAST_MIGRATION_OF_0_9_0).await;
    let own = [
        "CREATE MATERIALIZED VIEW nightly AS SELECT paid FROM analytics.booked_seats_v1",
        "CREATE FUNCTION listed() RETURNS SETOF analytics.showings_v1 LANGUAGE sql AS 'TABLE analytics.showings_v1'",
    ];
    execute_all(&database.pool, &own.map(String::from)).await;

    migrate(&database.pool).await.unwrap();

    assert_eq!(
        reported(&database).await,
        ["booked_seats_v1: materialized view nightly", "showings_v1: function listed()"]
    );
    database.remove().await;
}
