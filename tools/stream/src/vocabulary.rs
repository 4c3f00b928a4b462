//! The types of the public events. An event that is also a webhook has the webhook's name, id and fields, except for
//! the private fields.
//!
//! No event may expose data that the analytics schema omits: claims, subjects, sources, payment and booking
//! references, reasons typed by staff, or the release times of withheld seats. The only key names in events are those
//! of sales channels, in `channel` and encoded in `ticket`.

mod details;
mod opening;
mod queue;
mod sale;

use serde::Serialize;
use serde_json::value::RawValue;
use usher_events::ids::OpeningId;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::openapi::register;
use usher_projector::webhooks::{Attributes, WebhookKind};
use utoipa::ToSchema;
use utoipa::openapi::{Components, Ref};

pub(crate) use self::details::*;
pub(crate) use self::opening::*;
pub(crate) use self::queue::*;
pub(crate) use self::sale::*;

/// A CloudEvent in structured JSON mode.
#[derive(Debug, Serialize)]
pub struct PublicEvent {
    #[serde(flatten)]
    pub attributes: Attributes,
    /// The log position from which reading skips no later event. `None` for a withdrawal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub position: Option<String>,
    pub data: Data,
}

/// The `data` of an event.
#[derive(Debug, Serialize)]
pub struct Data {
    #[serde(flatten)]
    pub context: OpeningContext,
    #[serde(flatten)]
    pub payload: Payload,
}

/// The fields in every event's `data`.
#[derive(Debug, Clone, Serialize, serde::Deserialize, ToSchema)]
pub struct OpeningContext {
    /// The opening's id.
    #[schema(value_type = String)]
    pub opening: OpeningId,
    /// Whether the opening is a rehearsal with simulated visitors.
    pub rehearsal: bool,
}

/// A time in RFC 3339.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[schema(value_type = String, format = DateTime)]
pub struct Time(#[serde(with = "rfc3339")] pub Timestamp);

/// An event that is no longer in the log.
#[derive(Debug, Serialize, ToSchema)]
pub struct Withdrawal {
    /// The whole event, as it was published.
    #[schema(value_type = Object)]
    pub event: Box<RawValue>,
}

/// One type of event, for the generated documents.
pub(crate) struct EventType {
    /// The name of the whole event's schema.
    pub(crate) schema_name: String,
    /// The CloudEvent's `type`.
    pub(crate) name: &'static str,
    pub(crate) summary: &'static str,
    pub(crate) payload: Ref,
}

macro_rules! payloads {
    ($(#[doc = $summary:literal] $variant:ident($payload:ty) = $name:expr,)+) => {
        /// The type of an event, with the fields that are specific to it.
        #[derive(Debug, Serialize)]
        #[serde(untagged)]
        pub enum Payload {
            $(#[doc = $summary] $variant($payload),)+
        }

        impl Payload {
            /// The CloudEvent's `type`.
            pub fn name(&self) -> &'static str {
                match self { $(Self::$variant(_) => $name,)+ }
            }

            /// Lists all types, and adds the schemas of their fields to `components`.
            pub(crate) fn types(components: &mut Components) -> Vec<EventType> {
                vec![$(EventType {
                    schema_name: format!("{}Event", stringify!($variant)),
                    name: $name,
                    summary: $summary.trim(),
                    payload: register::<$payload>(components),
                },)+]
            }
        }
    };
}

payloads! {
    /// An opening was created.
    OpeningScheduled(NewOpening) = "opening.scheduled",
    /// An opening's title or times changed.
    OpeningRescheduled(Schedule) = "opening.rescheduled",
    /// An opening's rules changed.
    PolicyChanged(PolicyChange) = "opening.policy_changed",
    /// The gate's bypass or rollover state changed for this opening.
    GateChanged(GateChange) = "opening.gate_changed",
    /// Admissions began.
    OpeningOpened(StateChange) = "opening.opened",
    /// Admissions were paused.
    OpeningPaused(StateChange) = "opening.paused",
    /// Admissions were resumed.
    OpeningResumed(StateChange) = "opening.resumed",
    /// The opening accepts no more joins.
    OpeningDrained(StateChange) = "opening.drained",
    /// The opening closed, and admits no more visitors.
    OpeningClosed(StateChange) = "opening.closed",
    /// A showing was added, or scheduled with its opening.
    ShowingAdded(ShowingDetails) = "showing.added",
    /// A showing was edited, postponed, cancelled, or given another plan or prices.
    ShowingChanged(ShowingDetails) = WebhookKind::ShowingChanged.name(),
    /// The lobby closed, which fixes the tickets in the draw.
    LobbyClosed(Cohort) = "lobby.closed",
    /// The draw assigned numbers to the lobby.
    DrawHeld(Draw) = "draw.held",
    /// A visitor joined the lobby or the queue.
    VisitorJoined(Arrival) = "visitor.joined",
    /// A person's place moved to a new queue ticket.
    VisitorMoved(Transfer) = "visitor.moved",
    /// A visitor stopped sending heartbeats.
    VisitorWentAway(TicketChange) = "visitor.went_away",
    /// A visitor who was away returned to their place.
    VisitorReturned(TicketChange) = "visitor.returned",
    /// A visitor joined the waitlist.
    VisitorWaitlisted(TicketChange) = "visitor.waitlisted",
    /// A visitor began to wait for seats at one venue, which ends their turn and any earlier wait.
    VenueWaitStarted(VenueWait) = "visitor.venue_wait_started",
    /// A visitor chose to stop waiting for a venue, and is back in the queue.
    VenueWaitStopped(StoppedWait) = "visitor.venue_wait_stopped",
    /// A visitor may enter the seat window.
    VisitorAdmitted(Admission) = WebhookKind::VisitorAdmitted.name(),
    /// An admitted visitor did not enter in time.
    AdmissionExpired(TicketChange) = "admission.expired",
    /// A visitor's call to a venue ended, and its seats are no longer set aside.
    CallEnded(CallResult) = "call.ended",
    /// A visitor entered the seat window.
    VisitorEntered(Visit) = "visitor.entered",
    /// A visitor is waiting again, after a turn without seats.
    VisitorRequeued(Requeue) = "visitor.requeued",
    /// A visit to the seat window ended.
    VisitEnded(TicketChange) = "visit.ended",
    /// A visitor gave up their place.
    VisitorLeft(TicketChange) = "visitor.left",
    /// A visitor who had long been away lost their place.
    VisitorAbandoned(TicketChange) = "visitor.abandoned",
    /// An operator removed a queue ticket.
    VisitorRemoved(TicketChange) = "visitor.removed",
    /// Seats were held or swapped.
    SeatsHeld(NewHold) = WebhookKind::SeatsHeld.name(),
    /// A hold has a new deadline.
    HoldExtended(HoldDeadline) = WebhookKind::HoldExtended.name(),
    /// A hold was released, or ended with its visit.
    HoldReleased(HeldSeats) = WebhookKind::HoldReleased.name(),
    /// A hold expired.
    HoldExpired(HeldSeats) = WebhookKind::HoldExpired.name(),
    /// A hold became a booking.
    BookingConfirmed(Confirmation) = WebhookKind::BookingConfirmed.name(),
    /// Staff recorded a booking's payment at the venue.
    BookingPaid(VenuePayment) = WebhookKind::BookingPaid.name(),
    /// Some or all seats of a booking were cancelled, or the booking was exchanged.
    BookingCancelled(Cancellation) = WebhookKind::BookingCancelled.name(),
    /// A booking moved to other seats.
    BookingMoved(Move) = WebhookKind::BookingMoved.name(),
    /// A booking has a new door code.
    CodeReplaced(BookingContext) = WebhookKind::CodeReplaced.name(),
    /// A payment could not be booked and must be refunded.
    RefundDue(UnbookedPayment) = WebhookKind::RefundDue.name(),
    /// A refund was marked as paid.
    RefundPaid(PaidRefund) = WebhookKind::RefundPaid.name(),
    /// The shop's refund has failed. It is due, and staff must pay it.
    RefundFailed(FailedRefund) = WebhookKind::RefundFailed.name(),
    /// A restore lost an event that had been published. Undo its effect.
    EventWithdrawn(Withdrawal) = "event.withdrawn",
}
