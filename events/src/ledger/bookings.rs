//! The ledger entries of events that make, end or move a booking.

use super::{Cause, Entry};
use crate::event::{BookingCancelled, BookingConfirmed, BookingExchanged, BookingMoved};

pub(super) fn confirmed(event: &BookingConfirmed) -> Entry<'_> {
    let booked = Entry::for_booking(Cause::Booked { late: event.late }, event.ticket, event.booking);
    Entry {
        hold: Some(event.hold),
        reference: event.reference.as_deref(),
        payment: Some(&event.payment_reference),
        exchange: event.exchanged_from.as_deref(),
        ..booked.with_seats(&event.showing, &event.seats).with_remaining(&event.seats, &event.fares)
    }
}

pub(super) fn cancelled<'a>(event: &'a BookingCancelled, add: &mut impl FnMut(Entry<'a>)) {
    let cancelled = Entry::for_booking(Cause::Cancelled, event.ticket, event.booking);
    add(Entry {
        payment: Some(&event.payment_reference),
        refund: event.refund(),
        exchange: event.exchanged_for.as_deref(),
        ..cancelled.with_seats(&event.showing, &event.freed).with_remaining(&event.remaining, &event.fares)
    });

    if let Some(reason) = &event.blocked {
        add(Entry::new(Cause::Blocked(reason)).with_seats(&event.showing, &event.freed));
    }
}

pub(super) fn moved<'a>(event: &'a BookingMoved, add: &mut impl FnMut(Entry<'a>)) {
    let blocks_all = event.blocked_seats.is_empty();
    let from = Cause::MovedFrom { blocked: event.blocked.as_deref().filter(|_| blocks_all) };
    for (cause, seats) in [(from, &event.left), (Cause::MovedTo, &event.taken)] {
        let half = Entry::for_booking(cause, event.ticket, event.booking).with_seats(&event.showing, seats);
        add(Entry {
            payment: Some(&event.payment_reference),
            ..half.with_remaining(&event.seats, &event.fares)
        });
    }

    if let Some(reason) = event.blocked.as_ref().filter(|_| !blocks_all) {
        add(Entry::new(Cause::Blocked(reason)).with_seats(&event.showing, &event.blocked_seats));
    }
}

/// Kept seats pass through the new booking's hold, so that every booking has the seats of its hold.
pub(super) fn exchanged<'a>(event: &'a BookingExchanged, add: &mut impl FnMut(Entry<'a>)) {
    cancelled(&event.old, add);

    let new = &event.new;
    let of_hold = |cause, seats| Entry {
        deadline: Some(event.at),
        ..Entry::for_hold(cause, new.ticket, new.hold)
            .with_seats(&new.showing, seats)
            .with_remaining(&new.seats, &new.fares)
    };
    if event.creates_hold() {
        add(of_hold(Cause::Held, &new.seats));
    } else if !event.kept.is_empty() {
        add(of_hold(Cause::SwappedOut, &[]));
        add(of_hold(Cause::Swapped, &new.seats));
    }

    add(confirmed(new));
}
