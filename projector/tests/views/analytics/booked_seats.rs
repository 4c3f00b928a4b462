//! The fact table of booked seats, as a view and as an export.

use serde_json::{Value, json};
use usher_events::event::Event;
use usher_events::ids::{Actor, BookingId, CheckInId, HoldId, PaymentReference, RefundId, Ticket};
use usher_opening::{Arrival, Command, ShowingPatch};
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, seats, shop, staff};
use usher_testing::small_sale::pay_at_venue_sale;

use crate::analytics::numbers::{
    assert_export_matches_views, export_source, project_analytics, query_json_rows,
};
use crate::analytics::outcomes::run_documented_query;
use crate::support::servers::PostgresDatabase;

/// An open sale at the Gangnam cinema, in which adults pay 11,000 won and youths 8,000.
fn sale_with_ticket_types() -> ScriptedSale {
    let mut sale = ScriptedSale::new(json!({}));
    let youth = json!({"name": "Youth", "category_prices": {"Floor": {"amount": 8_000, "currency": "KRW"}}});
    let prices = serde_json::from_value(json!({"ticket_types": [{"name": "Adult"}, youth]})).unwrap();
    let venue = Some(Some("Gangnam".to_owned()));
    let patch = ShowingPatch { prices: Some(prices), venue, ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    sale.advance_to(1);
    sale
}

/// Holds the seats `names`, with the youth ticket type for the seat `youth`.
fn hold_with_youth(
    sale: &mut ScriptedSale,
    actor: Actor,
    ticket: Ticket,
    names: &str,
    youth: &str,
) -> HoldId {
    let (hold, showing) = (HoldId(sale.id()), evening_showing());
    let ticket_types = [(seats(youth).remove(0), "Youth".to_owned())].into();
    sale.submit(
        actor,
        Command::Hold { hold, ticket, showing, seats: seats(names), wheelchair: false, ticket_types },
    );
    hold
}

/// A visitor books the seats `names`, with the youth ticket type for the seat `youth`.
fn book_as_visitor(sale: &mut ScriptedSale, names: &str, youth: &str) -> BookingId {
    let visitor = sale.join(1);
    sale.advance_to(10);
    sale.enter(visitor);
    let hold = hold_with_youth(sale, Actor::Visitor(visitor), visitor, names, youth);
    sale.pay(hold, "p-1")
}

pub(crate) async fn database_with(sale: &ScriptedSale) -> PostgresDatabase {
    let database = PostgresDatabase::new().await;
    project_analytics(&database, &sale.log, 5).await;
    assert_export_matches_views(&database, export_source(&sale.log).tables(), "").await;
    database
}

async fn booked_seats(database: &PostgresDatabase, columns: &str) -> Value {
    let query = format!(
        "SELECT jsonb_build_array({columns}) AS cells FROM analytics.booked_seats_v3 ORDER BY seat, cancelled_at"
    );
    query_json_rows(database, &query).await.iter().map(|row| row["cells"].clone()).collect()
}

#[tokio::test]
async fn revenue_is_split_by_ticket_type_and_by_who_sold_the_seat() {
    let mut sale = sale_with_ticket_types();
    book_as_visitor(&mut sale, "A1 A2", "A2");
    let kiosk = Ticket::for_channel("kiosk-1").unwrap();
    let hold = hold_with_youth(&mut sale, Actor::Channel(kiosk), kiosk, "A3", "A3");
    let discounted = serde_json::from_value(json!({"A3": {"amount": 7_500, "currency": "KRW"}})).unwrap();
    let (booking, payment_reference) = (BookingId(sale.id()), PaymentReference::new("p-2").unwrap());
    let confirm = Command::Confirm { booking, hold, payment_reference, seats: None, paid: discounted };
    sale.submit(Actor::Channel(kiosk), confirm);
    let hold = sale.hold(Ticket::HOUSE, "A4");
    sale.pay(hold, "p-3");

    let database = database_with(&sale).await;
    assert_eq!(
        booked_seats(&database, "seat, ticket_type, sold_by, channel, paid").await,
        json!([
            ["A1", "Adult", "queue", null, 11_000],
            ["A2", "Youth", "queue", null, 8_000],
            ["A3", "Youth", "channel", "kiosk-1", 7_500],
            ["A4", "Adult", "staff", null, 11_000]
        ])
    );
    assert_eq!(
        booked_seats(&database, r#"title, venue, hall, zone, "row", number, category, currency"#).await[0],
        json!(["Evening", "Gangnam", "Hall 1", "", "A", "1", "Floor", "KRW"])
    );
    let columns = ["film", "ticket_type", "seats", "revenue"];
    assert_eq!(
        run_documented_query(&database, "-- What did each ticket type earn?", &columns).await,
        json!([["Evening", "Adult", 2, 22_000], ["Evening", "Youth", 2, 15_500]])
    );
    database.remove().await;
}

#[tokio::test]
async fn a_seat_keeps_its_fare_and_check_in_through_a_move_and_a_cancelled_seat_keeps_its_row() {
    let mut sale = sale_with_ticket_types();
    let booking = book_as_visitor(&mut sale, "A1 A2 A3", "A2");
    let Event::BookingConfirmed(booked) = &*sale.log.last().unwrap().record.event().unwrap() else {
        panic!()
    };
    let (reference, door) = (booked.reference.clone().unwrap(), "East".to_owned());
    let arrival = Arrival {
        reference,
        showing: Some(evening_showing()),
        door,
        seats: seats("A2 A3"),
        entered_at: None,
        refuses_unpaid: false,
    };
    let check_in = CheckInId(sale.id());
    sale.submit(staff(), Command::CheckIn { check_in, arrival });
    sale.submit(shop(), Command::Cancel { booking, seat: seats("A1").pop(), as_visitor: false });
    sale.submit(shop(), Command::PayBack { refund: RefundId { booking, seats_left: 2 }, take_over: false });
    sale.submit(
        staff(),
        Command::Move { booking, seats: seats("A5 A3"), block: None, block_seats: Vec::new() },
    );
    sale.submit(shop(), Command::Cancel { booking, seat: seats("A3").pop(), as_visitor: false });

    let database = database_with(&sale).await;
    let columns = "seat, ticket_type, paid, refunded, refund_paid_at IS NOT NULL, checked_in_at IS NOT NULL";
    assert_eq!(
        booked_seats(&database, columns).await,
        json!([
            ["A1", "Adult", 11_000, 11_000, true, false],
            ["A3", "Adult", 11_000, 11_000, false, false],
            ["A5", "Youth", 8_000, 0, false, true]
        ])
    );
    database.remove().await;
}

#[tokio::test]
async fn a_seats_price_is_due_until_paid_at_the_venue_and_only_paid_seats_are_refunded() {
    let database = database_with(&pay_at_venue_sale().0).await;
    assert_eq!(
        booked_seats(&database, "seat, ticket_type, paid, due, refunded").await,
        json!([
            ["A1", null, 0, 0, 0],
            ["A2", null, 11_000, 0, 11_000],
            ["A3", null, 11_000, 0, 0],
            ["A4", null, 11_000, 11_000, 0],
            ["A5", null, 11_000, 11_000, 0]
        ])
    );
    database.remove().await;
}
