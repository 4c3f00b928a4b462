//! Tests that the SQL views have a rehearsal's simulated sales only for an analyst who asks for them.

use serde_json::Value;
use sqlx::AssertSqlSafe;
use usher_events::event::{RefusalsCounted, SeatRefusals};
use usher_projector::analytics::grant_analyst_access;

use crate::analytics::analysts::{drop_role, execute_all, unique_role_name, view_rows};
use crate::analytics::numbers::{project_analytics, query_json_rows, view_names};
use crate::contents::every_event::every_event;
use crate::support::fixtures::{at, evening, seats, to_history};
use crate::support::history::records;
use crate::support::servers::PostgresDatabase;

const MARK_AS_REHEARSAL: &str =
    r#"UPDATE analytics.changes SET body = body || '{"rehearsal": true}' WHERE what = 'OpeningScheduled'"#;

pub(crate) async fn query_with_rehearsals(database: &PostgresDatabase, query: &str) -> Vec<Value> {
    let mut session = database.pool.begin().await.unwrap();
    sqlx::raw_sql("SET LOCAL usher.rehearsals = on").execute(&mut *session).await.unwrap();

    let query = format!("SELECT to_jsonb(v) FROM ({query}) v");
    sqlx::query_scalar(AssertSqlSafe(query)).fetch_all(&mut *session).await.unwrap()
}

async fn database_with_every_event() -> PostgresDatabase {
    let by_seat = vec![SeatRefusals { showing: evening(), seat: seats(&["A1"]).remove(0), count: 2 }];
    let by_reason = [("seats-taken".to_owned(), 2)].into();
    let refusals = RefusalsCounted { at: at(960), since: at(900), by_reason, by_seat };
    let history = [every_event().0, to_history([refusals.into()])].concat();

    let database = PostgresDatabase::new().await;
    project_analytics(&database, &records(&history), 100).await;
    database
}

#[tokio::test]
async fn every_view_has_a_rehearsal_only_on_request() {
    let database = database_with_every_event().await;
    let mut of_real_sale = Vec::new();
    for view in view_names(&database).await {
        let rows = view_rows(&database.pool, &view).await.len();
        of_real_sale.push((view, rows));
    }
    let empty = Vec::from_iter(of_real_sale.iter().filter(|(_, rows)| *rows == 0).map(|(view, _)| view));
    assert_eq!(
        empty,
        ["channels_v1", "estimates_v1", "till_by_key_v1", "till_by_key_v2"],
        "the history must fill every other view"
    );

    execute_all(&database.pool, &[MARK_AS_REHEARSAL.to_owned()]).await;

    for (view, rows) in of_real_sale {
        let query = format!("TABLE analytics.{view}");
        assert_eq!(query_with_rehearsals(&database, &query).await.len(), rows, "{view}");
        assert_eq!(query_json_rows(&database, &query).await, Vec::<Value>::new(), "{view}");
    }
    database.remove().await;
}

#[tokio::test]
async fn the_analyst_role_can_ask_for_rehearsals_and_still_filter_them_out() {
    let (database, role) = (database_with_every_event().await, unique_role_name());
    execute_all(&database.pool, &[MARK_AS_REHEARSAL.to_owned()]).await;
    grant_analyst_access(&database.pool, &role).await.unwrap();
    let analyst = database.connect_as_role(&role).await;

    let mut session = analyst.acquire().await.unwrap();
    let query =
        "SELECT EXISTS (TABLE booked_seats_v3), EXISTS (SELECT FROM booked_seats_v3 WHERE NOT rehearsal)";
    for (setting, has_seats) in [("SET usher.rehearsals = on", true), ("RESET usher.rehearsals", false)] {
        sqlx::raw_sql(setting).execute(&mut *session).await.unwrap();
        let found: (bool, bool) = sqlx::query_as(query).fetch_one(&mut *session).await.unwrap();
        assert_eq!(found, (has_seats, false), "{setting}");
    }

    drop(session);
    analyst.close().await;
    drop_role(&database, &role).await;
    database.remove().await;
}
