//! The results of commands, as API responses show them. A variant with a `title` is published in the OpenAPI document
//! under that name, with these comments and examples.

use serde::Serialize;
use usher_events::event::{ExchangeLink, RefundReason, TicketState};
use usher_events::ids::{
    AdmissionId, BookingId, ExtensionId, HoldId, OpeningId, PaymentReference, PlanName, RefundId, SeatId,
    ShowingId, Ticket,
};
use usher_events::plan::{Money, Showing, Titles};
use usher_events::policy::Policy;
use usher_events::prices::{PriceBasis, Prices};
use usher_events::states::{BookingState, HoldState, OpeningState};
use usher_events::time::{Timestamp, rfc3339};
use usher_events::venues::VenueAccess;

use super::command::Resource;
use super::inventory::NamedSeats;
use super::queue::SourceFigures;
use super::{CheckIn, Command, Opening, Refusal, UnfinishedExchange, WaitsFor};

/// A showing's descriptive fields in a command's result.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[allow(missing_docs, reason = "fields are named as in the HTTP responses and the events")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct ShowingDetails {
    #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1-1900"))]
    pub showing: ShowingId,
    #[cfg_attr(feature = "schema", schema(example = "Lumen Gangnam, hall 1, 19:00"))]
    pub title: String,
    /// Translations of the title, if any.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    #[cfg_attr(feature = "schema", schema(value_type = std::collections::BTreeMap<String, String>))]
    pub titles: Titles,
    #[serde(with = "rfc3339")]
    #[cfg_attr(
        feature = "schema",
        schema(value_type = String, format = DateTime, example = "2026-03-02T10:00:00Z")
    )]
    pub starts_at: Timestamp,
    /// The venue's time zone, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(required = false, example = "Asia/Seoul"))]
    pub time_zone: Option<String>,
    /// Whether the showing is cancelled.
    pub cancelled: bool,
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(
        feature = "schema",
        schema(value_type = Option<String>, format = DateTime, example = "2026-03-02T12:00:00Z")
    )]
    pub ends_at: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "Lumen Gangnam"))]
    pub venue: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "Seoul"))]
    pub region: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "0013-20260302-01-4"))]
    pub external_id: Option<String>,
    /// Prices that override the plan's, if any.
    #[serde(skip_serializing_if = "Prices::is_empty")]
    #[cfg_attr(feature = "schema", schema(value_type = Option<Prices>))]
    pub prices: Prices,
    /// True if another showing may sell the seats that this one's plan blocks, at the same time.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "schema", schema(required = false))]
    pub shares_hall: bool,
    /// True if staff have ended the sale for good.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "schema", schema(required = false))]
    pub sale_ended: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "20361234"))]
    pub film_code: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "15+"))]
    pub age_rating: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(example = "Lumen Pictures"))]
    pub distributor: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price_basis: Option<PriceBasis>,
}

impl From<&Showing> for ShowingDetails {
    fn from(showing: &Showing) -> Self {
        let Showing {
            showing,
            title,
            titles,
            starts_at,
            time_zone,
            cancelled,
            ends_at,
            venue,
            region,
            external_id,
            prices,
            shares_hall,
            sale_ended,
            film_code,
            age_rating,
            distributor,
            price_basis,
            ..
        } = showing.clone();
        Self {
            showing,
            title,
            titles,
            starts_at,
            time_zone,
            cancelled,
            ends_at,
            venue,
            region,
            external_id,
            prices,
            shares_hall,
            sale_ended,
            film_code,
            age_rating,
            distributor,
            price_basis,
        }
    }
}

/// The current state of the resource that a command affects.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(untagged)]
#[allow(missing_docs, reason = "fields are named as in the HTTP responses and the events")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub enum CommandResult {
    /// An opening's current state.
    #[cfg_attr(feature = "schema", schema(title = "OpeningAnswer"))]
    Opening {
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(
            feature = "schema",
            schema(value_type = String, example = "concert-2026", required = true)
        )]
        opening: Option<OpeningId>,
        /// The opening's state.
        state: OpeningState,
        #[cfg_attr(feature = "schema", schema(example = "Northern Lights: the concert film"))]
        title: String,
        /// Translations of the title, if any.
        #[serde(skip_serializing_if = "Titles::is_empty")]
        #[cfg_attr(
            feature = "schema",
            schema(value_type = std::collections::BTreeMap<String, String>, example = json!({"ko": "노던 라이츠"}))
        )]
        titles: Titles,
        /// URL of the poster, if any.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "schema", schema(example = "https://tickets.example/poster.jpg"))]
        poster: Option<String>,
        #[serde(with = "rfc3339")]
        #[cfg_attr(
            feature = "schema",
            schema(value_type = String, format = DateTime, example = "2026-03-01T11:00:00Z")
        )]
        opens_at: Timestamp,
        /// When the opening starts draining automatically.
        #[serde(with = "rfc3339::option")]
        #[cfg_attr(
            feature = "schema",
            schema(value_type = Option<String>, format = DateTime, required = true, example = json!(null))
        )]
        drains_at: Option<Timestamp>,
        #[serde(with = "rfc3339::option")]
        #[cfg_attr(
            feature = "schema",
            schema(value_type = Option<String>, format = DateTime, required = true, example = "2026-03-01T15:00:00Z")
        )]
        closes_at: Option<Timestamp>,
        /// A message shown to all visitors.
        #[cfg_attr(feature = "schema", schema(required = true, example = json!(null)))]
        message: Option<String>,
        /// The current policy.
        #[cfg_attr(feature = "schema", schema(value_type = serde_json::Map<String, serde_json::Value>, example = json!({
            "capacity": 200, "admissions_per_minute": 600, "enter_within_s": 120, "stay_for_s": 600,
            "hold_for_s": 300, "max_extensions": 1, "max_seats": 4, "payment": "merchant",
            "late_payment_grace_s": 600, "away_after_s": 600, "misses": 1, "max_tickets": 2_000_000,
            "booking_names_seats": true
        })))]
        policy: Box<Policy>,
    },
    /// A stored seating plan.
    #[cfg_attr(feature = "schema", schema(title = "PlanAnswer"))]
    Plan {
        #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1"))]
        plan: PlanName,
        /// Number of seats in the plan.
        #[cfg_attr(feature = "schema", schema(value_type = u32, example = 320))]
        seats: usize,
    },
    /// A showing's current state.
    #[cfg_attr(feature = "schema", schema(title = "ShowingAnswer"))]
    Showing {
        #[serde(flatten)]
        #[cfg_attr(feature = "schema", schema(inline))]
        shown: Box<ShowingDetails>,
        #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1"))]
        plan: PlanName,
        /// Number of seats in the showing.
        #[cfg_attr(feature = "schema", schema(value_type = u32, example = 320))]
        seats: usize,
    },
    /// A queue ticket's current state.
    #[cfg_attr(feature = "schema", schema(title = "TicketAnswer"))]
    Ticket {
        #[cfg_attr(
            feature = "schema",
            schema(value_type = String, example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")
        )]
        ticket: Ticket,
        /// The ticket's state.
        state: TicketState,
        /// Rank in the queue; null in the lobby.
        #[cfg_attr(feature = "schema", schema(required = true, example = 1251))]
        number: Option<u32>,
        /// Only in the response to a decline: what the visitor waits for. Omitted if they wait for no venue.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "schema", schema(nullable = false))]
        waits_for: Option<WaitsFor>,
    },
    /// A visit to the seat window.
    #[cfg_attr(feature = "schema", schema(title = "EntryAnswer"))]
    Entry {
        #[cfg_attr(
            feature = "schema",
            schema(value_type = String, example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")
        )]
        ticket: Ticket,
        state: TicketState,
        /// The visit's deadline, extended while a hold lasts longer. Null once the visit has ended.
        #[serde(with = "rfc3339::option")]
        #[cfg_attr(
            feature = "schema",
            schema(value_type = Option<String>, format = DateTime, required = true, example = "2026-03-01T11:20:00Z")
        )]
        leave_by: Option<Timestamp>,
        /// Maximum number of held and booked seats for the visitor.
        #[cfg_attr(feature = "schema", schema(example = 4))]
        max_seats: u32,
    },
    /// The result of a manual admission.
    #[cfg_attr(feature = "schema", schema(title = "AdmissionAnswer"))]
    Admission {
        #[cfg_attr(feature = "schema", schema(value_type = uuid::Uuid))]
        admission: AdmissionId,
        #[cfg_attr(feature = "schema", schema(example = 50))]
        count: u32,
        /// The highest number admitted so far.
        #[cfg_attr(feature = "schema", schema(example = 1250))]
        serving_number: u32,
    },
    /// A hold's current state.
    #[cfg_attr(feature = "schema", schema(title = "HoldAnswer"))]
    Hold {
        #[cfg_attr(feature = "schema", schema(value_type = uuid::Uuid))]
        hold: HoldId,
        /// The hold's state.
        state: HoldState,
        #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1-1900"))]
        showing: ShowingId,
        #[cfg_attr(feature = "schema", schema(value_type = Vec<String>, example = json!(["G7", "G8"])))]
        seats: Vec<SeatId>,
        /// Each seat's label and price.
        #[cfg_attr(feature = "schema", schema(value_type = Vec<usher_events::plan::SeatLabel>, example = json!([{
            "seat": "G7", "zone": "Floor", "row": "G", "number": "7", "category": "Prime",
            "price": {"amount": 27_000, "currency": "KRW"}
        }, {
            "seat": "G8", "zone": "Floor", "row": "G", "number": "8", "category": "Prime",
            "price": {"amount": 27_000, "currency": "KRW"}
        }])))]
        places: NamedSeats,
        #[serde(with = "rfc3339")]
        #[cfg_attr(
            feature = "schema",
            schema(value_type = String, format = DateTime, example = "2026-03-01T11:15:00Z")
        )]
        expires_at: Timestamp,
        /// The visitor's remaining extensions, across all holds; null for the house, which has no limit.
        #[cfg_attr(feature = "schema", schema(required = true, example = 1))]
        extensions_left: Option<u32>,
        /// Whether a payment is in progress. Seats cannot be swapped until it ends.
        paying: bool,
        /// The deadline of a slow payment, such as a bank transfer, that keeps the hold beyond the visit.
        #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "schema", schema(value_type = Option<String>, format = DateTime))]
        pay_by: Option<Timestamp>,
        /// Id of the hold extension that this request asked for, if any.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "schema", schema(value_type = Option<uuid::Uuid>))]
        extension: Option<ExtensionId>,
    },
    /// A booking's current state.
    #[cfg_attr(feature = "schema", schema(title = "BookingAnswer"))]
    Booking {
        #[cfg_attr(feature = "schema", schema(value_type = uuid::Uuid))]
        booking: BookingId,
        /// The booking's state.
        state: BookingState,
        #[cfg_attr(feature = "schema", schema(value_type = uuid::Uuid))]
        hold: HoldId,
        #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1-1900"))]
        showing: ShowingId,
        /// The seats that are still booked.
        #[cfg_attr(feature = "schema", schema(value_type = Vec<String>, example = json!(["G7", "G8"])))]
        seats: Vec<SeatId>,
        /// Each seat's label and price.
        #[cfg_attr(feature = "schema", schema(value_type = Vec<usher_events::plan::SeatLabel>, example = json!([{
            "seat": "G7", "zone": "Floor", "row": "G", "number": "7", "category": "Prime",
            "price": {"amount": 27_000, "currency": "KRW"}
        }, {
            "seat": "G8", "zone": "Floor", "row": "G", "number": "8", "category": "Prime",
            "price": {"amount": 27_000, "currency": "KRW"}
        }])))]
        places: NamedSeats,
        #[cfg_attr(feature = "schema", schema(value_type = String, example = "payment-4711"))]
        payment_reference: PaymentReference,
        /// Human-readable booking reference, with a check letter; unique within the opening.
        #[cfg_attr(feature = "schema", schema(required = true, example = "K7M-4QXA"))]
        reference: Option<String>,
        /// Whether the payment arrived after the hold expired.
        late: bool,
        /// The amount to pay at the venue. Omitted if nothing is due.
        #[serde(skip_serializing_if = "Option::is_none")]
        due: Option<Money>,
        /// The booking that this one replaces, if an exchange made it.
        #[serde(skip_serializing_if = "Option::is_none")]
        exchanged_from: Option<Box<ExchangeLink>>,
        /// The booking that replaces this one, if it was exchanged.
        #[serde(skip_serializing_if = "Option::is_none")]
        exchanged_for: Option<Box<ExchangeLink>>,
        #[serde(skip)]
        unfinished_exchange: Option<Box<UnfinishedExchange>>,
        #[serde(skip)]
        is_checked_in: bool,
    },
    /// A booking's check-in details.
    #[cfg_attr(feature = "schema", schema(title = "GuestsAnswer"))]
    Guests {
        #[cfg_attr(feature = "schema", schema(value_type = uuid::Uuid))]
        booking: BookingId,
        #[cfg_attr(feature = "schema", schema(required = true, example = "K7M-4QXA"))]
        reference: Option<String>,
        #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1-1900"))]
        showing: ShowingId,
        /// The booking's current seats. After a move, they differ from those on the admission ticket.
        #[cfg_attr(feature = "schema", schema(value_type = Vec<String>, example = json!(["G7", "G8"])))]
        seats: Vec<SeatId>,
        /// Seat labels.
        #[cfg_attr(
            feature = "schema",
            schema(value_type = Vec<usher_events::plan::SeatLabel>, example = json!([{"seat": "G7", "zone": "", "row": "G", "number": "7", "category": "", "price": null}]))
        )]
        places: NamedSeats,
        /// Every check-in of this booking.
        #[cfg_attr(feature = "schema", schema(example = json!([{
            "at": "2026-03-02T09:41:00Z", "door": "North", "check_in": "528ca33d-6f0e-4c1b-9a57-0d1c2b3a4f5e", "seats": []
        }])))]
        check_ins: Vec<CheckIn>,
        /// The amount to pay at the venue. Omitted if nothing is due.
        #[serde(skip_serializing_if = "Option::is_none")]
        due: Option<Money>,
    },
    /// A paid refund.
    #[cfg_attr(feature = "schema", schema(title = "PaidBackAnswer"))]
    PaidBack {
        #[cfg_attr(
            feature = "schema",
            schema(value_type = String, example = "528ca33d-6f0e-4c1b-9a57-0d1c2b3a4f5e.0")
        )]
        refund: RefundId,
        /// When the refund was first marked as paid.
        #[serde(with = "rfc3339")]
        #[cfg_attr(
            feature = "schema",
            schema(value_type = String, format = DateTime, example = "2026-03-02T09:41:00Z")
        )]
        paid_at: Timestamp,
    },
    /// A payment that did not become a booking and must be refunded.
    Refund {
        #[cfg_attr(feature = "schema", schema(ignore))]
        refund: RefundId,
        #[cfg_attr(feature = "schema", schema(ignore))]
        booking: BookingId,
        #[cfg_attr(feature = "schema", schema(ignore))]
        hold: HoldId,
        #[cfg_attr(feature = "schema", schema(ignore))]
        payment_reference: PaymentReference,
        #[cfg_attr(feature = "schema", schema(ignore))]
        reason: RefundReason,
        cause: &'static str,
        amount: Option<Money>,
    },
    #[cfg_attr(feature = "schema", schema(value_type = Object))]
    Source(SourceFigures),
    /// No resource was found. Never returned for an accepted command.
    Nothing {},
}

impl Opening {
    /// The current state of the resource that `command` concerns.
    pub fn resource(&self, command: &Command) -> CommandResult {
        self.find_resource(command.resource()).unwrap_or(CommandResult::Nothing {})
    }

    /// The current state of a booking, for staff at `venues`.
    pub fn booking(&self, venues: &VenueAccess, booking: BookingId) -> Result<CommandResult, Refusal> {
        let resource = Resource::Booking(booking);
        self.within_venues(venues, resource, || self.find_resource(resource).ok_or(Refusal::UnknownBooking))
    }

    fn ticket_result(&self, ticket: &Ticket, waits_for: Option<WaitsFor>) -> Option<CommandResult> {
        let (state, number) = self.queue.ticket(ticket)?;
        Some(CommandResult::Ticket { ticket: *ticket, state, number, waits_for })
    }

    fn find_resource(&self, resource: Resource<'_>) -> Option<CommandResult> {
        let booking_result = |id| self.bookings.command_result(id, &self.inventory, &self.holds);
        match resource {
            Resource::Opening | Resource::Halls => Some(self.lifecycle.command_result(&self.policy)),
            Resource::Plan(name) => self.inventory.plan_result(name),
            Resource::Showing(showing) | Resource::Seats(showing) => self.inventory.showing_result(showing),
            Resource::Ticket(ticket) => self.ticket_result(ticket, None),
            Resource::Wait(ticket) => self.ticket_result(ticket, self.waits_for(ticket)),
            Resource::Visit(ticket) => {
                let entry = self.queue.get(ticket)?;
                let leave_by = (entry.state == TicketState::Inside).then_some(entry.deadline);
                let (state, _) = self.queue.ticket(ticket)?;
                let max_seats = self.policy.max_seats;
                Some(CommandResult::Entry { ticket: *ticket, state, leave_by, max_seats })
            }
            Resource::Source(source) => self.queue.sources().get(source).copied().map(CommandResult::Source),
            Resource::Admission(admission) => Some(self.admissions.command_result(admission)),
            Resource::NewHold(hold, _) | Resource::Hold(hold) => self.hold_result(hold, None),
            Resource::Extension(hold, extension) => self.hold_result(hold, Some(extension)),
            Resource::Payment(hold, reference, _) => {
                self.settlements.payment_result(hold, reference, booking_result)
            }
            Resource::Booking(booking) | Resource::Replacement { new: booking, .. } => {
                booking_result(booking)
            }
            Resource::NewCheckIn(check_in, _) | Resource::CheckIn(check_in) => {
                self.bookings.check_in_result(check_in, &self.inventory, &self.holds)
            }
            Resource::Refund(refund) => self.settlements.paid_refund_result(refund),
        }
    }
}
