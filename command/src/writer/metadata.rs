//! Decides which of a sender's statements enter the log.

use usher_events::event::Event;
use usher_events::ids::Actor;
use usher_events::metadata::Metadata;
use usher_opening::{Opening, Request};

/// Returns the part of what `request` states that is recorded with `event`. The rest is dropped without a refusal,
/// because a stale page must not cost a visitor their turn.
pub(super) fn to_record(request: &Request, opening: &Opening, event: &Event) -> Metadata {
    let Request { stated, actor, .. } = request;
    let mut recorded = Metadata::default();

    if matches!(event, Event::VisitorEntered(_)) {
        let venue = stated.venue.as_deref().and_then(|name| opening.venue_named(name));
        recorded.venue = venue.map(str::to_owned);
    }

    let moves_money = matches!(
        event,
        Event::BookingConfirmed(_)
            | Event::BookingExchanged(_)
            | Event::RefundDue(_)
            | Event::BookingPaid(_)
            | Event::RefundPaid(_)
    );
    if moves_money && matches!(actor, Actor::Operator(_)) {
        recorded.method = stated.method;
    }

    // A time outside these bounds comes from a wrong clock, so the time of the upload is the better guess.
    if let Event::BookingPaid(paid) = event
        && let Some(booked_at) = opening.booking_time(paid.booking)
    {
        recorded.taken_at = stated.taken_at.filter(|at| (booked_at..paid.at).contains(at));
    }

    recorded
}
