//! Tests that the history and analytics views tolerate duplicate rows, although they insert without
//! `ON CONFLICT`.

use usher_events::event::VisitorJoined;
use usher_projector::analytics::PostgresAnalytics;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::store::Store;

use crate::support::fixtures::{
    ANN, BEN, apply_history, apply_remaining, at, joined, opening_scheduled, to_history,
};
use crate::support::history::{PARTITION, records};
use crate::support::servers::PostgresDatabase;

#[tokio::test]
async fn history_skips_existing_rows_and_writes_the_rest_of_the_batch() {
    let database = PostgresDatabase::new().await;
    let history = PostgresHistory::new(database.pool.clone());
    let facts = to_history([opening_scheduled(), joined(ANN, None), joined(BEN, None)]);
    apply_history(&history, &facts[..2], 100).await;
    sqlx::query("DELETE FROM places").execute(&database.pool).await.unwrap();

    apply_remaining(&history, &facts).await;
    let offsets = sqlx::query_scalar::<_, i64>("SELECT at_offset FROM ticket_history ORDER BY 1");
    assert_eq!(offsets.fetch_all(&database.pool).await.unwrap(), [2, 3]);
    assert_eq!(history.position(PARTITION).await.unwrap(), records(&facts).len() as u64);
    database.remove().await;
}

#[tokio::test]
async fn repeated_join_keeps_one_analytics_row_with_the_earliest_time() {
    let database = PostgresDatabase::new().await;
    let analytics = PostgresAnalytics::new(database.pool.clone());
    let join =
        |ticket, s| VisitorJoined { at: at(s), ticket, number: None, subject: None, source: None }.into();
    let facts = to_history([opening_scheduled(), join(ANN, 1), join(ANN, 2), join(BEN, 3)]);
    apply_history(&analytics, &facts[..2], 100).await;

    apply_remaining(&analytics, &facts).await;
    let times = sqlx::query_scalar::<_, i64>("SELECT joined_at FROM analytics.visitors ORDER BY 1");
    assert_eq!(times.fetch_all(&database.pool).await.unwrap(), [at(1).0, at(3).0]);
    database.remove().await;
}
