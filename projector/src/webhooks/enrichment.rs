//! Adds seat labels, prices, amounts, the names of places and a rehearsal's mark to messages when they are sent.
//!
//! A stored message has only the seat ids and fares from the log. The rest comes from the booking view, and only from
//! facts that later events cannot change, so a message is the same however late it is sent:
//!
//! * A hold keeps its plan when its showing moves to another hall, and its seats and fares are final once it has ended.
//! * Once a showing has a booking, it can move only to a hall with the same labels and prices.
//! * A refund records its cause.
//! * Every name of a venue or a hall is kept with the offset at which it was stated.

use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use usher_events::ids::{HoldId, OpeningId, RefundId, ShowingId, Ticket};
use usher_events::prices::Fares;
use usher_events::takings::{BookingPayment, TakingsPart};

use super::data::{
    BookingCancelledData, BookingConfirmedData, BookingMovedData, HoldEndedData, RefundDueData,
    SeatsHeldData, ShowingChangedData, VisitorAdmittedData,
};
use super::kind::WebhookKind;
use super::message::{Body, Message, StoredData};
use crate::booking::{BookingReader, HoldView, NamedHall, SeatNames};
use crate::directory::{DirectoryReader, OpeningSelection};
use crate::store::{AsOf, ViewError};

/// Completes webhook messages from the views.
pub struct MessageEnricher {
    seat_names: SeatNames,
    directory: Arc<dyn DirectoryReader>,
}

/// A view is unavailable, or has not reached a message's event. It may then still have a showing's previous hall.
pub(super) struct ViewNotReady;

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
    /// Reads from the views of a log with `partitions` partitions.
    pub fn new(
        bookings: Arc<dyn BookingReader>,
        directory: Arc<dyn DirectoryReader>,
        partitions: u32,
    ) -> Self {
        Self { seat_names: SeatNames::new(bookings, partitions), directory }
    }

    /// Whether `opening`, which `message` is about, is a rehearsal. Only the event that scheduled it says so, and the
    /// outbox does not keep that.
    pub(super) async fn is_rehearsal(
        &self,
        opening: &OpeningId,
        message: &Message,
    ) -> Result<bool, ViewNotReady> {
        let read = || async {
            let entries =
                self.directory.entries(OpeningSelection::Named(std::slice::from_ref(opening))).await?;
            Ok::<_, ViewNotReady>(entries.get(opening).map(|entry| entry.is_rehearsal))
        };
        if let Some(is_rehearsal) = read().await? {
            return Ok(is_rehearsal);
        }

        let progress = self.directory.progress().await?;
        let position = progress.get(&self.seat_names.partition_of(opening)).map_or(0, |it| it.directory);
        if position <= message.order.offset {
            return Err(ViewNotReady);
        }
        // If the opening is still missing, a restore has lost it, and an operator has redriven its dead letters.
        Ok(read().await?.unwrap_or(false))
    }

    /// Returns the message's body with `places`, `amount`, new names, a refund's `cause`, and `rehearsal`.
    pub(super) async fn enriched_body(
        &self,
        opening: &OpeningId,
        message: &Message,
        is_rehearsal: bool,
    ) -> Result<String, ViewNotReady> {
        let lookup = Lookup { seat_names: &self.seat_names, opening, message };
        let body = match message.kind {
            WebhookKind::SeatsHeld => lookup.enrich::<SeatsHeldData>().await?,
            WebhookKind::HoldReleased | WebhookKind::HoldExpired => lookup.enrich::<HoldEndedData>().await?,
            WebhookKind::BookingConfirmed => lookup.enrich::<BookingConfirmedData>().await?,
            WebhookKind::BookingCancelled => lookup.enrich::<BookingCancelledData>().await?,
            WebhookKind::BookingMoved => lookup.enrich::<BookingMovedData>().await?,
            WebhookKind::RefundDue => lookup.enrich::<RefundDueData>().await?,
            WebhookKind::ShowingChanged => lookup.enrich::<ShowingChangedData>().await?,
            WebhookKind::VisitorAdmitted => lookup.enrich::<VisitorAdmittedData>().await?,
            WebhookKind::HoldExtended
            | WebhookKind::BookingPaid
            | WebhookKind::RefundPaid
            | WebhookKind::RefundFailed
            | WebhookKind::CodeReplaced => message.unmarked_body(),
        };
        Ok(if is_rehearsal { marked_as_rehearsal(body) } else { body })
    }
}

fn marked_as_rehearsal(body: String) -> String {
    let Ok(mut parsed) = serde_json::from_str::<Body<Map<String, Value>, Map<String, Value>>>(&body) else {
        return body;
    };
    parsed.data.insert("rehearsal".to_owned(), true.into());
    parsed.to_json()
}

/// Reads what one message needs from the booking view.
struct Lookup<'a> {
    seat_names: &'a SeatNames,
    opening: &'a OpeningId,
    message: &'a Message,
}

impl Lookup<'_> {
    async fn enrich<D: SeatData>(&self) -> Result<String, ViewNotReady> {
        // After a failed attempt, `serve` up to release 0.4.0 stored the body that it had sent, which has no fares. That
        // is sent as it is, like a body that only a newer release can read.
        let stored = serde_json::from_str::<Body<Map<String, Value>, StoredData<D>>>(&self.message.body).ok();
        let Some(Body { attributes, data: StoredData { mut data, fares } }) =
            stored.filter(|body| !body.data.data.has_places())
        else {
            return Ok(self.message.unmarked_body());
        };

        data.add_details(self, &fares).await?;
        Ok(Body { attributes, data }.to_json())
    }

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

    /// Adds the fields that come from the booking view.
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

        // A restore may have lost the plan, and waiting would not bring it back.
        let hall = seat_names.find_hall(opening, &self.plan).await?;
        let venue = self.venue.as_deref();
        self.venue_name = names.venue(venue).map(ToOwned::to_owned);
        self.hall_name = hall.and_then(|hall| names.hall(venue, hall.id(&self.plan)).map(ToOwned::to_owned));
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
