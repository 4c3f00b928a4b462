//! What the booking view knows about halls, in memory and in Postgres.

use std::collections::BTreeSet;

use serde_json::{from_value, json};
use usher_events::event::Event;
use usher_events::ids::Ticket;
use usher_events::venues::showings_in;
use usher_halls::HallHistory;
use usher_opening::{Command, ShowingPatch};
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::booking::{BlockReasonReader, HallHistoryReader};
use usher_projector::store::Store;
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, opening, seats, staff};

use crate::analytics::outcomes::replace_analytics;
use crate::support::history::{PARTITION, split_into_batches};
use crate::support::servers::PostgresDatabase;

/// An opening that release 0.9.0 published and changed.
fn changed_programme() -> ScriptedSale {
    let mut sale = ScriptedSale::new(json!({}));
    let mut earlier = ScriptedSale::new(json!({}));
    earlier.log.clear();
    earlier.take_over_as("0.9.0");
    sale.log[0] = earlier.log.remove(0);

    change_programme(&mut sale);
    sale
}

fn change_programme(sale: &mut ScriptedSale) {
    sale.submit(
        staff(),
        Command::BlockSeats { showing: evening_showing(), seats: seats("A1"), reason: "broken".into() },
    );
    sale.submit(staff(), Command::UnblockSeats { showing: evening_showing(), seats: seats("A1") });

    let prices =
        from_value(json!({"seat_prices": {"A2": {"amount": sale.log.len(), "currency": "KRW"}}})).unwrap();
    for patch in [
        ShowingPatch { prices: Some(prices), ..ShowingPatch::default() },
        ShowingPatch { title: Some(format!("Dune {}", sale.log.len())), ..ShowingPatch::default() },
        ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() },
        ShowingPatch { cancelled: Some(false), ..ShowingPatch::default() },
    ] {
        sale.submit(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        );
    }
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

/// Returns the history, which must not depend on the store or the size of its batches.
async fn history_in_every_store(sale: &ScriptedSale) -> HallHistory {
    let history = history_after(sale, MemoryBookings::new(1), 1).await;
    for batch_size in [1, 100] {
        let database = PostgresDatabase::new().await;
        assert_eq!(
            history_after(sale, PostgresBookings::new(database.pool.clone()), batch_size).await,
            history
        );
        database.remove().await;
    }
    history
}

#[tokio::test]
async fn every_store_has_the_blocks_releases_and_price_changes_but_no_change_of_title() {
    let history = history_in_every_store(&changed_programme()).await;
    let steps = history
        .legacy
        .steps
        .iter()
        .map(|step| json!(step).as_object().unwrap().keys().cloned().collect::<String>());
    assert_eq!(Vec::from_iter(steps), ["repriced", "cancelled", "added"]);
    assert_eq!(
        Vec::from_iter(history.legacy.statements.iter().map(|it| it.reason.as_deref())),
        [Some("broken"), None]
    );
}

#[tokio::test]
async fn every_store_keeps_the_showings_as_the_earlier_release_left_them() {
    let mut sale = changed_programme();
    let before = history_in_every_store(&sale).await;
    let prices = sale
        .log
        .iter()
        .rev()
        .find_map(|it| showings_in(&it.record.event().unwrap()).first().cloned())
        .unwrap()
        .prices;

    sale.advance_to(-60);
    sale.take_over();
    let upgraded_at = sale.now;
    change_programme(&mut sale);
    let legacy = history_in_every_store(&sale).await.legacy;

    assert_eq!(legacy.steps, before.legacy.steps);
    let upgrade = legacy.upgrade.unwrap();
    assert_eq!(upgrade.at, upgraded_at);
    assert_eq!(Vec::from_iter(upgrade.showings.into_iter().map(|it| it.prices)), [prices]);
}

#[tokio::test]
async fn every_store_has_only_the_stated_facts_of_a_new_opening() {
    let mut sale = ScriptedSale::new(json!({}));
    change_programme(&mut sale);
    let facts = json!({"out_of_service": [{"plan": "hall-1", "seats": ["A3"], "reason": "broken"}]});
    sale.submit(staff(), Command::StateHallFacts { facts: from_value(facts.clone()).unwrap() });

    let history = history_in_every_store(&sale).await;
    assert_eq!(json!(history.facts), json!([[sale.now, facts]]));
    assert_eq!((history.legacy.steps, history.legacy.statements), (vec![], vec![]));
}

#[tokio::test]
async fn a_projector_that_resumes_knows_which_release_writes_the_log() {
    for (sale, expected) in [(changed_programme(), false), (ScriptedSale::new(json!({})), true)] {
        let database = PostgresDatabase::new().await;
        history_after(&sale, PostgresBookings::new(database.pool.clone()), 100).await;

        let resumed = PostgresBookings::new(database.pool.clone()).recover(PARTITION).await.unwrap();
        assert_eq!(resumed.is_since_0_10, expected);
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
    assert_eq!(
        migrated.unwrap().value.legacy.steps,
        history_after(&sale, MemoryBookings::new(1), 1).await.legacy.steps
    );
    database.remove().await;
}

#[tokio::test]
async fn every_store_knows_each_reason_that_staff_typed_for_a_block_also_after_a_change_of_plan() {
    // Varied syllables, so that Postgres cannot compress them into an index key.
    let longest =
        String::from_iter((0..1_000).filter_map(|nth| char::from_u32(0xac00 + nth * 7_919 % 11_000)));
    let typed = ["for (Kim) 100%\n\"VIP\"", "spilled drink", "torn", "out of order", &longest];
    let block = |names, reason: &str| Command::BlockSeats {
        showing: evening_showing(),
        seats: seats(names),
        reason: reason.into(),
    };

    let mut sale = ScriptedSale::new(json!({}));
    sale.submit(staff().with_reason("a call"), block("A1", typed[0]));
    let hold = sale.hold(Ticket::HOUSE, "A2");
    let booking = sale.pay(hold, "cash");
    let moved =
        Command::Move { booking, seats: seats("A3"), block: Some(typed[1].into()), block_seats: vec![] };
    sale.submit(staff(), moved);
    sale.submit(staff(), Command::CancelAndBlock { booking, seat: None, reason: typed[2].into() });
    let facts = json!({"out_of_service": [{"plan": "hall-1", "seats": ["A4"], "reason": typed[3]}]});
    sale.submit(staff(), Command::StateHallFacts { facts: from_value(facts).unwrap() });
    sale.submit(staff(), block("A5", typed[4]));

    let scheduled = sale.log[1].record.event().unwrap();
    let Event::OpeningScheduled(scheduled) = &*scheduled else { panic!("{scheduled:?}") };
    let plan = Box::new(scheduled.plans.values().next().unwrap().clone());
    sale.submit(staff(), Command::AddPlan { name: "other".parse().unwrap(), plan });
    let patch = ShowingPatch { plan: Some("other".parse().unwrap()), ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });

    let database = PostgresDatabase::new().await;
    let memory = MemoryBookings::new(1);
    let postgres = || PostgresBookings::new(database.pool.clone());
    history_after(&sale, memory.clone(), 100).await;
    history_after(&sale, postgres(), 100).await;

    let labels = BTreeSet::from_iter(typed.into_iter().chain(["camera", "spilled", "a call", "", "()"]));
    let expected = BTreeSet::from(typed.map(str::to_owned));
    assert_eq!(memory.typed_reasons(&labels).await.unwrap(), expected);
    assert_eq!(postgres().typed_reasons(&labels).await.unwrap(), expected);
    database.remove().await;
}
