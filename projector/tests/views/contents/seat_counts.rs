//! How many seats are free, held, booked and blocked.

use proptest::prelude::*;
use usher_events::ids::OpeningId;
use usher_events::states::SeatState;
use usher_projector::booking::BookingReader;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::store::Store;

use crate::contents::same_answers::{cases, choices, runtime};
use crate::support::answers::assert_counted;
use crate::support::history::{PARTITION, batches, records};
use crate::support::play::{Choice, play};
use crate::support::servers::PostgresCorner;
use crate::support::told::*;

#[test]
fn through_any_opening_both_stores_say_how_many_seats_are_in_each_state() {
    let runtime = runtime();
    let case = |(choices, sizes): (Vec<Choice>, Vec<usize>)| {
        runtime.block_on(async {
            let corner = PostgresCorner::new().await;
            let (memory, postgres) = (MemoryBookings::new(1), PostgresBookings::new(corner.pool.clone()));
            for batch in batches(&records(&play(&choices)), &sizes) {
                memory.apply(&batch).await.unwrap();
                postgres.apply(&batch).await.unwrap();
                for opening in ["premiere", "encore"].map(|name| OpeningId::new(name).unwrap()) {
                    assert_counted(&memory, &opening).await;
                    assert_counted(&postgres, &opening).await;
                }
            }
            corner.remove().await;
        });
        Ok(())
    };
    let sizes = prop::collection::vec(20usize..90, 1..4);
    cases(24).run(&(choices(250), sizes), case).unwrap();
}

#[tokio::test]
async fn a_seat_that_nothing_happened_to_takes_no_row() {
    let corner = PostgresCorner::new().await;
    let store = PostgresBookings::new(corner.pool.clone());
    let rows = async || -> Vec<String> {
        let query = sqlx::query_scalar("SELECT seat FROM changed_seats ORDER BY seat");
        query.fetch_all(&corner.pool).await.unwrap()
    };
    let happened = facts(ann_holds());
    apply(&store, &happened[..1], 1).await;
    let counts = store.counts(&opening(), PARTITION).await.unwrap().value;
    let free: Vec<u64> = counts.values().map(|counts| counts[&SeatState::Free]).collect();
    assert_eq!((free, rows().await), (vec![11, 11], Vec::new()), "two showings of eleven seats for sale");
    go_on(&store, &happened).await;
    assert_eq!(rows().await, ["A1", "A2"]);
    corner.remove().await;
}
