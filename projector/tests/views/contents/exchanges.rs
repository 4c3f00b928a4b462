//! The booking view and the SQL views on histories with exchanges.

use std::collections::BTreeSet;

use serde_json::json;
use usher_events::event::Event;
use usher_events::ids::{BookingId, PaymentReference, Ticket};
use usher_events::plan::Money;
use usher_opening::{Command, ExchangeRequest};
use usher_projector::booking::postgres::PostgresBookings;
use usher_testing::simulated_sale::{self, ScriptedSale, seats, staff};

use crate::analytics::booked_seats::database_with;
use crate::analytics::numbers::query_json_rows;
use crate::analytics::outcomes::{random_sale, run_documented_query};
use crate::contents::staff::query_results;
use crate::support::fixtures::{apply_history, opening, views_after_history};
use crate::support::history::LogEntry;
use crate::support::queries::{QuerySet, assert_same_results, assert_seat_counts_match_map};
use crate::support::random_history::box_office::Exchanges;
use crate::support::servers::PostgresDatabase;

/// Names the kind of a step of an exchange.
fn exchange_step(fact: &LogEntry) -> Option<&'static str> {
    let LogEntry::Event(_, event) = fact else { return None };
    match event {
        Event::BookingExchanged(event) if event.creates_hold() => Some("only kept seats"),
        Event::BookingExchanged(event) if event.kept.is_empty() => Some("only new seats"),
        Event::BookingExchanged(_) => Some("kept and new seats"),
        Event::ExchangeUndone(_) => Some("undone"),
        Event::BookingConfirmed(event) if event.exchanged_from.is_some() => Some("made"),
        Event::BookingCancelled(event) if event.exchanged_for.is_some() => Some("ended"),
        _ => None,
    }
}

#[tokio::test]
async fn postgres_matches_memory_on_random_histories_with_every_kind_of_exchange() {
    let mut seen = BTreeSet::new();
    for (seed, batch_size) in (5..30).zip([3, 40, 1_000].into_iter().cycle()) {
        // Only a history with a new kind of step is worth a database.
        let facts = random_sale(seed, Exchanges::Some);
        let steps = BTreeSet::from_iter(facts.iter().filter_map(exchange_step));
        if steps.is_subset(&seen) {
            continue;
        }
        seen.extend(steps);

        let memory = views_after_history(&facts).await.bookings;
        let database = PostgresDatabase::new().await;
        let postgres = PostgresBookings::new(database.pool.clone());
        apply_history(&postgres, &facts, batch_size).await;

        let queries = QuerySet::for_history(&facts);
        let expected = [queries.query_booking_view(&memory).await, query_results(&memory).await].concat();
        let found = [queries.query_booking_view(&postgres).await, query_results(&postgres).await].concat();
        assert_same_results(&format!("Postgres with seed {seed}"), &found, &expected);
        assert_seat_counts_match_map(&postgres, &opening()).await;
        database.remove().await;
    }
    assert_eq!(seen.len(), 6, "the histories must have every kind of step: {seen:?}");
}

#[tokio::test]
async fn in_sql_an_exchange_for_a_cheaper_ticket_pays_out_the_difference_and_is_no_refund() {
    let mut sale = ScriptedSale::new(json!({}));
    sale.advance_to(1);
    let hold = sale.hold(Ticket::HOUSE, "A1");
    let booking = sale.pay(hold, "counter");
    let exchange = Box::new(ExchangeRequest {
        new_booking: BookingId(sale.id()),
        hold: None,
        keep: seats("A1"),
        ticket_types: Default::default(),
        paid: [(seats("A1").remove(0), Money { amount: 8_000, currency: "KRW".to_owned() })].into(),
        difference: None,
        payment_reference: PaymentReference::new("youth").unwrap(),
    });
    sale.submit(staff(), Command::Exchange { opening: simulated_sale::opening(), booking, exchange });

    let database = database_with(&sale).await;

    for (query, expected) in [
        ("SELECT taken, paid_out FROM analytics.till_v2", json!({"taken": 11_000, "paid_out": 3_000})),
        ("SELECT count(*) FROM analytics.refunds_v2", json!({"count": 0})),
        ("SELECT sum(paid), max(refunded) FROM analytics.booked_seats_v3", json!({"sum": 8_000, "max": 0})),
        ("SELECT held, house_booked FROM analytics.showings_v2", json!({"held": 0, "house_booked": 1})),
        ("SELECT DISTINCT outcome FROM analytics.holds_v2", json!({"outcome": "booked"})),
        ("SELECT sold FROM analytics.sell_through_v1 ORDER BY minute DESC LIMIT 1", json!({"sold": 1})),
    ] {
        assert_eq!(query_json_rows(&database, query).await, [expected], "{query}");
    }
    let columns = ["exchanges", "credit", "difference"];
    assert_eq!(
        run_documented_query(&database, "-- What did exchanges move?", &columns).await,
        json!([[1, 11_000, -3_000]])
    );
    database.remove().await;
}
