//! Adds seat labels, prices and amounts to messages when they are sent.
//!
//! A stored message has only the seat ids and fares from the log. The rest comes from the booking view, and only from
//! facts that later events cannot change, so a message is the same however late it is sent:
//!
//! * A hold keeps its plan when its showing moves to another hall, and its seats and fares are final once it has ended.
//! * Once a showing has a booking, it can move only to a hall with the same labels and prices.
//! * A refund records its cause.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use usher_events::ids::{OpeningId, SeatId, Ticket};
use usher_events::prices::Fares;
use usher_events::takings::BookingPayment;
use usher_events::time::Timestamp;
use usher_log::Partition;

use super::kind::WebhookKind;
use super::message::Message;
use crate::booking::{HoldView, NamedHall, SeatNames};
use crate::store::{AsOf, ViewError};

/// The JSON field for a stored message's fares. On delivery, they move into the `places` field.
pub(super) const FARES_FIELD: &str = "fares";

/// Delay before querying the views again when they have not caught up with a message.
pub(super) const VIEW_RETRY_DELAY: Duration = Duration::from_millis(20);

/// Adds seat labels, prices and amounts from the booking view to webhook messages.
pub(super) struct MessageEnricher {
    seat_names: Arc<SeatNames>,
    /// Since when each partition's booking view has been unable to describe a message.
    unusable_since: Mutex<HashMap<Partition, Timestamp>>,
}

/// The booking view is unavailable, or has not reached a message's event. It may then still have a showing's
/// previous hall.
struct ViewNotReady;

impl From<ViewError> for ViewNotReady {
    fn from(_: ViewError) -> Self {
        Self
    }
}

/// Returns what was read from the booking view, if the view had reached the event of `message`.
fn including_event<T>(message: &Message, read: AsOf<T>) -> Result<T, ViewNotReady> {
    if read.position > message.order.offset { Ok(read.value) } else { Err(ViewNotReady) }
}

/// What a webhook with seats is about.
#[derive(Clone, Copy)]
enum SeatEvent {
    Held,
    HoldEnded,
    Booked,
    Cancelled,
    Moved,
    Unbooked,
}

impl SeatEvent {
    fn of(kind: WebhookKind) -> Option<Self> {
        match kind {
            WebhookKind::SeatsHeld => Some(Self::Held),
            WebhookKind::HoldReleased | WebhookKind::HoldExpired => Some(Self::HoldEnded),
            WebhookKind::BookingConfirmed => Some(Self::Booked),
            WebhookKind::BookingCancelled => Some(Self::Cancelled),
            WebhookKind::BookingMoved => Some(Self::Moved),
            WebhookKind::RefundDue => Some(Self::Unbooked),
            WebhookKind::HoldExtended
            | WebhookKind::ShowingChanged
            | WebhookKind::BookingPaid
            | WebhookKind::RefundPaid
            | WebhookKind::CodeReplaced
            | WebhookKind::VisitorAdmitted => None,
        }
    }
}

fn parse_field<T: DeserializeOwned>(data: &Value, name: &str) -> Option<T> {
    T::deserialize(data.get(name)?).ok()
}

impl MessageEnricher {
    pub(super) fn new(names: &Arc<SeatNames>) -> Self {
        Self { seat_names: Arc::clone(names), unusable_since: Mutex::default() }
    }

    /// Returns the message's body with `places`, `amount` and a refund's `cause`, or `None` if the caller should retry
    /// because the booking view is not ready. After `max_wait`, returns the body without them.
    pub(super) async fn enriched_body(
        &self,
        opening: &OpeningId,
        message: &Message,
        max_wait: Duration,
    ) -> Option<String> {
        let parse = |event| Some((event, serde_json::from_str::<Value>(&message.body).ok()?));
        let Some((event, mut body)) = SeatEvent::of(message.kind).and_then(parse) else {
            return Some(message.body.clone());
        };
        let data = &mut body["data"];
        // After a failed attempt, `serve` up to release 0.4.0 stored the body that it had sent, which has no fares.
        if data.get("places").is_some() {
            return Some(message.body.clone());
        }

        let fares = parse_field(data, FARES_FIELD).unwrap_or_default();
        data.as_object_mut().map(|fields| fields.remove(FARES_FIELD));

        let partition = self.seat_names.partition_of(opening);
        match self.add_details(opening, message, event, data, &fares).await {
            Ok(()) => drop(self.unusable_since.lock().remove(&partition)),
            // An old message waits too, because the view may have only just begun to rebuild.
            Err(ViewNotReady) => {
                let now = Timestamp::now();
                let unusable_since = *self.unusable_since.lock().entry(partition).or_insert(now);
                if now < message.since.max(unusable_since) + max_wait {
                    return None;
                }
            }
        }
        Some(body.to_string())
    }

    async fn add_details(
        &self,
        opening: &OpeningId,
        message: &Message,
        event: SeatEvent,
        data: &mut Value,
        fares: &Fares,
    ) -> Result<(), ViewNotReady> {
        let hold = match (event, parse_field(data, "hold")) {
            (SeatEvent::Held | SeatEvent::HoldEnded | SeatEvent::Unbooked, Some(hold)) => {
                including_event(message, self.seat_names.hold(opening, hold).await?)?
            }
            _ => None,
        };
        let hall = match (&hold, parse_field(data, "showing")) {
            (Some(hold), _) => Some(self.seat_names.hall_of_hold(opening, hold).await?.ok_or(ViewNotReady)?),
            // A booking, or a hold that a restore has lost and whose dead letter was redriven.
            (None, Some(showing)) => {
                including_event(message, self.seat_names.hall_of(opening, &showing).await?)?
            }
            (None, None) => None,
        };

        if let Some(refund) = parse_field(data, "refund")
            && let Some(refund) = self.seat_names.refund(opening, refund).await?
        {
            data["cause"] = json!(refund.cause());
        }
        if let Some(hall) = hall {
            add_places_and_amount(data, event, &hall, hold.as_ref(), fares);
        }
        Ok(())
    }
}

/// Returns the field that says how a new booking is paid for. `None` for a message that a release before 0.5.0 stored.
fn payment_field(data: &Value) -> Option<&'static str> {
    let payment = BookingPayment {
        is_house: parse_field::<Ticket>(data, "ticket")? == Ticket::HOUSE,
        by_visitor: parse_field(data, "pay_at_venue")?,
        is_recorded: false,
    };
    Some(payment.part(false).name())
}

fn add_places_and_amount(
    data: &mut Value,
    event: SeatEvent,
    hall: &NamedHall,
    hold: Option<&HoldView>,
    fares: &Fares,
) {
    let listed = |name| parse_field::<Vec<SeatId>>(data, name).unwrap_or_default();
    let described = match event {
        SeatEvent::Held => hall.describe(&listed("seats"), &listed("freed"), fares),
        // The event that ends a hold does not repeat its fares.
        SeatEvent::HoldEnded => hall.describe(&listed("seats"), &[], hold.map_or(fares, |hold| &hold.fares)),
        SeatEvent::Booked => hall.describe(&listed("seats"), &[], fares),
        SeatEvent::Cancelled => hall.describe(&listed("freed"), &listed("remaining"), fares),
        SeatEvent::Moved => hall.describe(&listed("seats"), &listed("left"), fares),
        SeatEvent::Unbooked => {
            let held = hold.map_or(&[][..], |hold| &hold.seats);
            hall.describe_unbooked(parse_field(data, "reason"), &listed("seats"), held, fares)
        }
    };
    data["places"] = json!(described.places);

    match event {
        SeatEvent::Held | SeatEvent::HoldEnded | SeatEvent::Moved => {}
        SeatEvent::Booked => {
            data["amount"] = json!(described.amount);
            if described.amount.is_some_and(|total| total.amount > 0)
                && let Some(field) = payment_field(data)
            {
                data[field] = data["amount"].clone();
            }
        }
        SeatEvent::Cancelled => {
            data["amount"] = json!(described.amount.filter(|_| !data["refund"].is_null()))
        }
        SeatEvent::Unbooked => {
            data["showing"] = json!(hold.map(|hold| &hold.showing));
            (data["seats"], data["amount"]) = (json!(described.seats), json!(described.amount));
        }
    }
}
