//! Tests of `usher migrate` on a database whose analysts use a view that it would drop.

use usher_projector::checkpoints::MIGRATIONS;
use usher_testing::Process;

use crate::support::servers::Deployment;

const LAST_MIGRATION_OF_0_9_0: i64 = 49;

#[tokio::test]
async fn every_migrate_succeeds_and_warns_of_a_wrong_view_that_an_analyst_still_needs() {
    let deployment = Deployment::with_empty_database().await.with_one_partition();
    let pool = sqlx::PgPool::connect(deployment.setting("USHER_POSTGRES__URL")).await.unwrap();
    MIGRATIONS.run_to(LAST_MIGRATION_OF_0_9_0, &pool).await.unwrap();
    sqlx::raw_sql("CREATE VIEW weekly AS SELECT revenue FROM analytics.sales_v1")
        .execute(&pool)
        .await
        .unwrap();

    for _ in 0..2 {
        let mut migrate = Process::start(&["migrate"], &deployment.environment);
        assert_eq!(migrate.exited().await, Some(0), "{}", migrate.output());

        let output = migrate.output();
        let warnings = Vec::from_iter(output.lines().filter(|line| line.contains("wrong figures")));
        assert_eq!(warnings.len(), 1, "{output}");
        for expected in ["WARN", "DROP VIEW analytics.sales_v1", "view weekly", "booked_seats_v3"] {
            assert!(warnings[0].contains(expected), "`{expected}` is missing from: {output}");
        }
    }
}
