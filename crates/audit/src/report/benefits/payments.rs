//! Finds bookings that cost their buyer less than the price in force.

use usher_events::calendar::showing_end;
use usher_events::time::Timestamp;

use super::sale_index::SaleIndex;
use super::{BenefitCase, Case, Topic, find_seats};
use crate::history::{Booking, BookingFollowUp, CancelledAfterCheckIn, EventTime, History, Underpayment};
use crate::report::figures::total_still_booked;

/// Showings count as ended if they ended by `now`.
pub(super) fn cases(sale: &SaleIndex<'_>, now: Timestamp) -> Vec<Case> {
    let history = sale.history;
    let underpaid = history.concessions.underpayments.iter().filter_map(|it| underpaid(history, it));
    let cancelled = history.concessions.cancellations.iter().filter_map(|it| cancelled(history, it));
    // Releases before 0.4.0 could not record a payment at the venue, and some venues never do.
    let mut follow_ups = history.sales.later.values().flatten();
    let records_payments = follow_ups.any(|(.., follow_up)| matches!(follow_up, BookingFollowUp::Paid(_)));
    let bookings = history.sales.bookings.iter().filter(|_| records_payments);
    underpaid.chain(cancelled).chain(bookings.filter_map(|it| admitted_unpaid(sale, it, now))).collect()
}

fn facts(
    history: &History,
    booking: &Booking,
    when: EventTime,
    actor: &str,
    event: &'static str,
) -> BenefitCase {
    BenefitCase { event: Some(event), ..BenefitCase::new(when, actor) }.with_booking(history, booking)
}

/// Creates a case that ranks by the share of the price that was paid, so that gifts come before small discounts.
fn below_price(facts: BenefitCase, paid: u64, price: u64) -> Case {
    let rank = u128::from(paid) * 1_000 / u128::from(price.max(1));
    let case = Case::new(Topic::Underpayment, facts);
    Case { rank: rank.try_into().unwrap_or(i64::MAX), ..case }
}

fn underpaid(history: &History, Underpayment { booking, seats, paid, price }: &Underpayment) -> Option<Case> {
    let booking = history.sales.booking(booking)?;
    let facts = facts(history, booking, booking.when, &booking.actor, "BookingConfirmed");
    let (showing, seats) = find_seats(history, facts.showing.as_ref()?, seats)?;
    let facts = facts.with_seats(history, showing, &seats);
    Some(below_price(facts, paid.amount, price.amount))
}

/// Returns a case if the door let the guests in, and their booking was still unpaid when the showing had ended.
fn admitted_unpaid(sale: &SaleIndex<'_>, booking: &Booking, now: Timestamp) -> Option<Case> {
    let history = sale.history;
    if !history.sales.is_unpaid(booking) || !history.concessions.is_checked_in(&booking.id) {
        return None;
    }
    let showing = &history.halls.showing_at(history.sales.hold_by_index(booking.hold).showing)?.showing;
    let has_ended = showing_end(showing, sale.policy(history.last.0.offset)?) <= now;
    let price =
        total_still_booked(history, booking)?.into_values().find(|amount| has_ended && *amount > 0)?;
    let mut follow_ups = history.sales.later.get(&booking.id)?.iter();
    let (when, actor, _) =
        follow_ups.rfind(|(.., follow_up)| matches!(follow_up, BookingFollowUp::CameIn(..)))?;
    Some(below_price(facts(history, booking, *when, actor, "CheckedIn"), 0, price))
}

fn cancelled(history: &History, cancelled: &CancelledAfterCheckIn) -> Option<Case> {
    let booking = history.sales.booking(&cancelled.booking)?;
    let showing = &history.halls.showing_at(history.sales.hold_by_index(booking.hold).showing)?.showing;
    let (showing, seats) = find_seats(history, &showing.showing, &cancelled.seats)?;
    let facts = facts(history, booking, cancelled.when, &cancelled.actor, "BookingCancelled");
    Some(Case::new(Topic::AfterCheckIn, facts.with_seats(history, showing, &seats)))
}
