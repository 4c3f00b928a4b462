//! Tests the counts of free, held, booked and blocked seats.

use proptest::prelude::*;
use usher_events::ids::OpeningId;
use usher_events::states::SeatState;
use usher_projector::booking::BookingReader;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::store::Store;
use usher_testing::seed_count;

use crate::contents::store_equivalence::{choices, runtime, test_runner};
use crate::support::fixtures::*;
use crate::support::history::{PARTITION, records, split_into_batches};
use crate::support::queries::assert_seat_counts_match_map;
use crate::support::random_history::{Choice, generate_history};
use crate::support::servers::PostgresDatabase;

#[test]
fn seat_counts_are_correct_in_both_stores_after_every_batch() {
    let runtime = runtime();
    let case = |(choices, sizes): (Vec<Choice>, Vec<usize>)| {
        runtime.block_on(async {
            let fixture = PostgresDatabase::new().await;
            let (memory, postgres) = (MemoryBookings::new(1), PostgresBookings::new(fixture.pool.clone()));
            for batch in split_into_batches(&records(&generate_history(&choices)), &sizes) {
                memory.apply(&batch).await.unwrap();
                postgres.apply(&batch).await.unwrap();
                for opening in ["premiere", "encore"].map(|name| OpeningId::new(name).unwrap()) {
                    assert_seat_counts_match_map(&memory, &opening).await;
                    assert_seat_counts_match_map(&postgres, &opening).await;
                }
            }
            fixture.remove().await;
        });
        Ok(())
    };
    let sizes = prop::collection::vec(20usize..90, 1..4);
    test_runner(seed_count(6, 24)).run(&(choices(250), sizes), case).unwrap();
}

#[tokio::test]
async fn unchanged_seats_have_no_row_in_postgres() {
    let fixture = PostgresDatabase::new().await;
    let store = PostgresBookings::new(fixture.pool.clone());
    let rows = async || -> Vec<String> {
        let query = sqlx::query_scalar("SELECT seat FROM changed_seats ORDER BY seat");
        query.fetch_all(&fixture.pool).await.unwrap()
    };
    let history = to_history(events_until_ann_holds());
    apply_history(&store, &history[..1], 1).await;
    let counts = store.counts(&opening(), PARTITION).await.unwrap().value;
    let free: Vec<u64> = counts.values().map(|counts| counts.by_state[&SeatState::Free]).collect();
    assert_eq!((free, rows().await), (vec![11, 11], Vec::new()), "free seats must be counted without rows");
    apply_remaining(&store, &history).await;
    assert_eq!(rows().await, ["A1", "A2"]);
    fixture.remove().await;
}
