//! What the booking view knows about changes to showings and seats, in memory and in Postgres.

use serde_json::{from_value, json};
use usher_halls::HallHistory;
use usher_opening::{Command, ShowingPatch};
use usher_projector::booking::HallHistoryReader;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::store::Store;
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, opening, seats, staff};

use crate::analytics::outcomes::replace_analytics;
use crate::support::history::{PARTITION, split_into_batches};
use crate::support::servers::PostgresDatabase;

fn changed_programme() -> ScriptedSale {
    let mut sale = ScriptedSale::new(json!({}));
    sale.submit(
        staff(),
        Command::BlockSeats { showing: evening_showing(), seats: seats("A1"), reason: "broken".into() },
    );
    sale.submit(staff(), Command::UnblockSeats { showing: evening_showing(), seats: seats("A1") });

    let prices = from_value(json!({"seat_prices": {"A2": {"amount": 1, "currency": "KRW"}}})).unwrap();
    for patch in [
        ShowingPatch { prices: Some(prices), ..ShowingPatch::default() },
        ShowingPatch { title: Some("Dune".into()), ..ShowingPatch::default() },
        ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() },
        ShowingPatch { cancelled: Some(false), ..ShowingPatch::default() },
    ] {
        sale.submit(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        );
    }
    sale
}

async fn history_after(
    sale: &ScriptedSale,
    view: impl Store + HallHistoryReader,
    batch_size: usize,
) -> HallHistory {
    for batch in split_into_batches(&sale.log, &[batch_size]) {
        view.apply(&batch).await.unwrap();
    }
    view.hall_history(&opening(), PARTITION).await.unwrap().value
}

#[tokio::test]
async fn every_store_has_the_blocks_releases_and_price_changes_but_no_change_of_title() {
    let sale = changed_programme();
    let history = history_after(&sale, MemoryBookings::new(1), 1).await;
    let steps =
        history.steps.iter().map(|step| json!(step).as_object().unwrap().keys().cloned().collect::<String>());
    assert_eq!(Vec::from_iter(steps), ["repriced", "cancelled", "added"]);
    assert_eq!(
        Vec::from_iter(history.statements.iter().map(|it| it.reason.as_deref())),
        [Some("broken"), None]
    );

    for batch_size in [1, 100] {
        let database = PostgresDatabase::new().await;
        assert_eq!(
            history_after(&sale, PostgresBookings::new(database.pool.clone()), batch_size).await,
            history
        );
        database.remove().await;
    }
}

#[tokio::test]
async fn the_migration_fills_in_the_steps_of_earlier_openings() {
    let sale = changed_programme();
    let database = PostgresDatabase::new().await;
    replace_analytics(&database, &sale.log, 100).await;
    let migration = include_str!("../../../../migrations/0039_hall_steps.sql");
    sqlx::raw_sql(migration).execute(&database.pool).await.unwrap();

    let migrated = PostgresBookings::new(database.pool.clone()).hall_history(&opening(), PARTITION).await;
    assert_eq!(migrated.unwrap().value.steps, history_after(&sale, MemoryBookings::new(1), 1).await.steps);
    database.remove().await;
}
