//! Adds seat labels, prices, amounts and the names of places to messages when they are sent.
//!
//! A stored message has only the seat ids and fares from the log. The rest comes from the booking view, and only from
//! facts that later events cannot change, so a message is the same however late it is sent:
//!
//! * A hold keeps its plan when its showing moves to another hall, and its seats and fares are final once it has ended.
//! * Once a showing has a booking, it can move only to a hall with the same labels and prices.
//! * A refund records its cause.
//! * Every name of a venue or a hall is kept with the offset at which it was stated.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use usher_events::ids::{HoldId, OpeningId, RefundId, ShowingId, Ticket};
use usher_events::prices::Fares;
use usher_events::takings::{BookingPayment, TakingsPart};
use usher_events::time::Timestamp;
use usher_log::Partition;

use super::data::{
    BookingCancelledData, BookingConfirmedData, BookingMovedData, HoldEndedData, RefundDueData,
    SeatsHeldData, ShowingChangedData, VisitorAdmittedData,
};
use super::kind::WebhookKind;
use super::message::{Body, Message, StoredData};
use crate::booking::{HoldView, NamedHall, SeatNames};
use crate::store::{AsOf, ViewError};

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

impl MessageEnricher {
    pub(super) fn new(names: &Arc<SeatNames>) -> Self {
        Self { seat_names: Arc::clone(names), unusable_since: Mutex::default() }
    }

    /// Returns the message's body with `places`, `amount`, new names and a refund's `cause`, or `None` if the caller
    /// should retry because the booking view is not ready. After `max_wait`, returns the body without them.
    pub(super) async fn enriched_body(
        &self,
        opening: &OpeningId,
        message: &Message,
        max_wait: Duration,
    ) -> Option<String> {
        match message.kind {
            WebhookKind::SeatsHeld => self.enrich::<SeatsHeldData>(opening, message, max_wait).await,
            WebhookKind::HoldReleased | WebhookKind::HoldExpired => {
                self.enrich::<HoldEndedData>(opening, message, max_wait).await
            }
            WebhookKind::BookingConfirmed => {
                self.enrich::<BookingConfirmedData>(opening, message, max_wait).await
            }
            WebhookKind::BookingCancelled => {
                self.enrich::<BookingCancelledData>(opening, message, max_wait).await
            }
            WebhookKind::BookingMoved => self.enrich::<BookingMovedData>(opening, message, max_wait).await,
            WebhookKind::RefundDue => self.enrich::<RefundDueData>(opening, message, max_wait).await,
            WebhookKind::ShowingChanged => {
                self.enrich::<ShowingChangedData>(opening, message, max_wait).await
            }
            WebhookKind::VisitorAdmitted => {
                self.enrich::<VisitorAdmittedData>(opening, message, max_wait).await
            }
            WebhookKind::HoldExtended
            | WebhookKind::BookingPaid
            | WebhookKind::RefundPaid
            | WebhookKind::CodeReplaced => Some(message.body.clone()),
        }
    }

    async fn enrich<D: SeatData>(
        &self,
        opening: &OpeningId,
        message: &Message,
        max_wait: Duration,
    ) -> Option<String> {
        // After a failed attempt, `serve` up to release 0.4.0 stored the body that it had sent, which has no fares. That
        // is sent as it is, like a body that only a newer release can read.
        let stored = serde_json::from_str::<Body<Map<String, Value>, StoredData<D>>>(&message.body).ok();
        let Some(Body { attributes, data: StoredData { mut data, fares } }) =
            stored.filter(|body| !body.data.data.has_places())
        else {
            return Some(message.body.clone());
        };

        let partition = self.seat_names.partition_of(opening);
        let lookup = Lookup { seat_names: &self.seat_names, opening, message };
        match data.add_details(&lookup, &fares).await {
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
        Some(Body { attributes, data }.to_json())
    }
}

/// Reads what one message needs from the booking view.
struct Lookup<'a> {
    seat_names: &'a SeatNames,
    opening: &'a OpeningId,
    message: &'a Message,
}

impl Lookup<'_> {
    async fn hall(&self, showing: &ShowingId) -> Result<Option<Arc<NamedHall>>, ViewNotReady> {
        including_event(self.message, self.seat_names.hall_of(self.opening, showing).await?)
    }

    /// Returns a hold with its hall. `None` if a restore has lost the hold, and its dead letter was redriven.
    async fn hold(&self, hold: HoldId) -> Result<Option<(HoldView, Arc<NamedHall>)>, ViewNotReady> {
        let Some(hold) = including_event(self.message, self.seat_names.hold(self.opening, hold).await?)?
        else {
            return Ok(None);
        };
        let hall = self.seat_names.hall_of_hold(self.opening, &hold).await?.ok_or(ViewNotReady)?;
        Ok(Some((hold, hall)))
    }

    /// Like [`Self::hold`], but a lost hold gets the current hall of `showing`.
    async fn hold_in(
        &self,
        hold: HoldId,
        showing: &ShowingId,
    ) -> Result<Option<(Option<HoldView>, Arc<NamedHall>)>, ViewNotReady> {
        Ok(match self.hold(hold).await? {
            Some((hold, hall)) => Some((Some(hold), hall)),
            None => self.hall(showing).await?.map(|hall| (None, hall)),
        })
    }

    async fn refund_cause(&self, refund: Option<RefundId>) -> Result<Option<String>, ViewNotReady> {
        let Some(refund) = refund else { return Ok(None) };
        Ok(self.seat_names.refund(self.opening, refund).await?.map(|refund| refund.cause().to_owned()))
    }
}

/// The `data` of a webhook with details from the booking view.
trait SeatData: Serialize + DeserializeOwned {
    fn has_places(&self) -> bool;

    /// Adds the fields that come from the booking view. After an error, it has added none.
    async fn add_details(&mut self, lookup: &Lookup<'_>, fares: &Fares) -> Result<(), ViewNotReady>;
}

impl SeatData for ShowingChangedData {
    fn has_places(&self) -> bool {
        false
    }

    async fn add_details(&mut self, lookup: &Lookup<'_>, _: &Fares) -> Result<(), ViewNotReady> {
        let Lookup { seat_names, opening, message } = *lookup;
        let names = including_event(message, seat_names.shown_names(opening, message.order.offset).await?)?;
        if names.is_empty() {
            return Ok(());
        }

        let hall = seat_names.hall(opening, &self.plan).await?;
        let venue = self.venue.as_deref();
        self.venue_name = names.venue(venue).map(ToOwned::to_owned);
        self.hall_name = names.hall(venue, hall.id(&self.plan)).map(ToOwned::to_owned);
        Ok(())
    }
}

impl SeatData for VisitorAdmittedData {
    fn has_places(&self) -> bool {
        false
    }

    async fn add_details(&mut self, lookup: &Lookup<'_>, _: &Fares) -> Result<(), ViewNotReady> {
        let Some(venue) = &self.venue else { return Ok(()) };
        let Lookup { seat_names, opening, message } = *lookup;

        let names = including_event(message, seat_names.shown_names(opening, message.order.offset).await?)?;
        self.venue_name = names.venue(Some(venue)).map(ToOwned::to_owned);
        Ok(())
    }
}

impl SeatData for SeatsHeldData {
    fn has_places(&self) -> bool {
        self.hall.places.is_some()
    }

    async fn add_details(&mut self, lookup: &Lookup<'_>, fares: &Fares) -> Result<(), ViewNotReady> {
        if let Some((_, hall)) = lookup.hold_in(self.hold.hold, &self.hall.showing).await? {
            let freed = self.freed.as_deref().unwrap_or_default();
            self.hall.places = Some(hall.describe(&self.seats, freed, fares).places);
        }
        Ok(())
    }
}

impl SeatData for HoldEndedData {
    fn has_places(&self) -> bool {
        self.hall.places.is_some()
    }

    async fn add_details(&mut self, lookup: &Lookup<'_>, fares: &Fares) -> Result<(), ViewNotReady> {
        if let Some((hold, hall)) = lookup.hold_in(self.hold.hold, &self.hall.showing).await? {
            // The event that ends a hold does not repeat its fares.
            let fares = hold.as_ref().map_or(fares, |hold| &hold.fares);
            self.hall.places = Some(hall.describe(&self.seats, &[], fares).places);
        }
        Ok(())
    }
}

impl SeatData for BookingConfirmedData {
    fn has_places(&self) -> bool {
        self.hall.places.is_some()
    }

    async fn add_details(&mut self, lookup: &Lookup<'_>, fares: &Fares) -> Result<(), ViewNotReady> {
        let Some(hall) = lookup.hall(&self.hall.showing).await? else { return Ok(()) };
        let described = hall.describe(&self.seats, &[], fares);
        self.hall.places = Some(described.places);
        self.amount = Some(described.amount.clone());

        // A message that a release before 0.5.0 stored does not say how the booking is paid for.
        let Some(by_visitor) = self.pay_at_venue else { return Ok(()) };
        let is_house = self.booking.ticket == Ticket::HOUSE;
        let payment = BookingPayment { is_house, by_visitor, is_recorded: false };
        let part = match payment.part(false) {
            TakingsPart::PaidOnline => &mut self.paid_online,
            TakingsPart::Collected => &mut self.collected,
            TakingsPart::Due | TakingsPart::NeverCollected => &mut self.due,
        };
        *part = described.amount.filter(|total| total.amount > 0);
        Ok(())
    }
}

impl SeatData for BookingCancelledData {
    fn has_places(&self) -> bool {
        self.hall.places.is_some()
    }

    async fn add_details(&mut self, lookup: &Lookup<'_>, fares: &Fares) -> Result<(), ViewNotReady> {
        let refund = self.refund.flatten();
        let hall = lookup.hall(&self.hall.showing).await?;
        self.cause = lookup.refund_cause(refund).await?;

        if let Some(hall) = hall {
            let described = hall.describe(&self.freed, &self.remaining, fares);
            self.hall.places = Some(described.places);
            self.amount = Some(described.amount.filter(|_| refund.is_some()));
        }
        Ok(())
    }
}

impl SeatData for BookingMovedData {
    fn has_places(&self) -> bool {
        self.hall.places.is_some()
    }

    async fn add_details(&mut self, lookup: &Lookup<'_>, fares: &Fares) -> Result<(), ViewNotReady> {
        if let Some(hall) = lookup.hall(&self.hall.showing).await? {
            self.hall.places = Some(hall.describe(&self.seats, &self.left, fares).places);
        }
        Ok(())
    }
}

impl SeatData for RefundDueData {
    fn has_places(&self) -> bool {
        self.places.is_some()
    }

    async fn add_details(&mut self, lookup: &Lookup<'_>, fares: &Fares) -> Result<(), ViewNotReady> {
        let hold = lookup.hold(self.hold).await?;
        self.cause = lookup.refund_cause(self.refund).await?;

        if let Some((hold, hall)) = hold {
            let listed = self.seats.as_deref().unwrap_or_default();
            let described = hall.describe_unbooked(Some(self.reason), listed, &hold.seats, fares);
            self.showing = Some(hold.showing);
            self.seats = Some(described.seats);
            self.places = Some(described.places);
            self.amount = Some(described.amount);
        }
        Ok(())
    }
}
