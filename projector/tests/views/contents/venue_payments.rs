//! What the booking view knows about payments at the venue, in memory and in Postgres.

use usher_events::ids::{BookingId, Ticket};
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::booking::{BookingFilter, BookingReader};
use usher_projector::page::Paging;
use usher_projector::store::Store;
use usher_testing::simulated_sale::{evening_showing, opening, seats};
use usher_testing::small_sale::pay_at_venue_sale;

use crate::support::history::{PARTITION, split_into_batches};
use crate::support::servers::PostgresDatabase;

async fn unpaid_bookings(view: &dyn BookingReader) -> Vec<BookingId> {
    let filter = BookingFilter { only_unpaid: true, ..BookingFilter::default() };
    let page = view.bookings(&opening(), PARTITION, &filter, Paging::first(10)).await.unwrap().value;
    page.rows.iter().map(|row| row.booking).collect()
}

async fn assert_follows_payments(view: &(impl Store + BookingReader), batch_size: usize) {
    let ((sale, [paid, unpaid]), opening) = (pay_at_venue_sale(), &opening());
    for batch in split_into_batches(&sale.log, &[batch_size]) {
        view.apply(&batch).await.unwrap();
    }
    assert_eq!(unpaid_bookings(view).await, [unpaid]);
    assert_eq!(view.guests(opening, PARTITION).await.unwrap().value[&evening_showing()].unpaid, 1);
    let booking = view.booking(opening, PARTITION, paid).await.unwrap().value.unwrap();
    assert_eq!((booking.unpaid, booking.paid_at), (false, Some(sale.now)));
    let refunds = view.refunds(opening, PARTITION, &Default::default(), Paging::first(10)).await.unwrap();
    let refunded: Vec<_> = refunds.value.rows.into_iter().flat_map(|refund| refund.seats).collect();
    assert_eq!(refunded, seats("A2"), "A1 was cancelled unpaid, so only A2 must be refunded");
    let actions = view.operated(opening, PARTITION).await.unwrap().value;
    let payment = actions.iter().find(|action| action.what == "BookingPaid").unwrap();
    assert_eq!((payment.by.as_str(), &payment.detail), ("kim", &format!("{paid}, 22000 KRW")));
}

#[tokio::test]
async fn a_booking_confirmed_by_its_visitor_is_unpaid_until_a_payment_is_recorded() {
    for batch_size in [1, 100] {
        assert_follows_payments(&MemoryBookings::new(1), batch_size).await;
        let database = PostgresDatabase::new().await;
        assert_follows_payments(&PostgresBookings::new(database.pool.clone()), batch_size).await;
        database.remove().await;
    }
}

#[tokio::test]
async fn an_older_releases_booking_is_unpaid_if_it_has_the_placeholder_payment_reference() {
    let (database, (mut sale, [_, unpaid])) = (PostgresDatabase::new().await, pay_at_venue_sale());
    let hold = sale.hold(Ticket::HOUSE, "A1");
    sale.pay(hold, "none");
    let view = PostgresBookings::new(database.pool.clone());
    for batch in split_into_batches(&sale.log, &[100]) {
        view.apply(&batch).await.unwrap();
    }
    sqlx::query("UPDATE bookings SET by_visitor = NULL").execute(&database.pool).await.unwrap();
    assert_eq!(unpaid_bookings(&view).await, [unpaid]);
    database.remove().await;
}
