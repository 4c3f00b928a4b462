//! The fields of events about the draw and about visitors. Each visitor has an event of their own.

use serde::Serialize;
use usher_events::event::{CallOutcome, TicketState};
use usher_events::ids::{Hash, ShowingId, Ticket};
use utoipa::ToSchema;

use super::Time;

#[derive(Debug, Serialize, ToSchema)]
pub struct Cohort {
    /// The number of tickets in the draw.
    pub count: u32,
    /// The Merkle root of those tickets in ascending order.
    #[schema(value_type = String)]
    pub cohort_root: Hash,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct Draw {
    /// The Merkle root of the tickets in drawn order.
    #[schema(value_type = String)]
    pub order_root: Hash,
}

/// A queue ticket and its state after the change that this event reports.
#[derive(Debug, Serialize, ToSchema)]
pub struct TicketChange {
    /// The visitor's queue ticket.
    #[schema(value_type = String)]
    pub ticket: Ticket,
    pub state: TicketState,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct Arrival {
    #[serde(flatten)]
    pub change: TicketChange,
    /// The ticket's number; null in the lobby.
    pub number: Option<u32>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct Transfer {
    #[serde(flatten)]
    pub arrival: Arrival,
    /// The previous queue ticket, whose state is now `left`.
    #[schema(value_type = String)]
    pub from: Ticket,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct Admission {
    #[serde(flatten)]
    pub change: TicketChange,
    pub number: u32,
    pub enter_by: Time,
    /// Whether the visitor was on the waitlist. Only those admissions, and calls to a venue, also trigger a webhook.
    pub waitlist: bool,
    /// Only for a call: the id of the venue that the visitor waited for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue: Option<String>,
    /// The venue's name at the time. Omitted unless it has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue_name: Option<String>,
    /// Only for a call: the showing in which seats are set aside for the visitor.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub showing: Option<ShowingId>,
    /// Only for a call: how many seats are set aside.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seats: Option<u32>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct VenueWait {
    #[serde(flatten)]
    pub change: TicketChange,
    pub number: u32,
    /// The venue's id.
    pub venue: String,
    /// The venue's name at the time. Omitted unless it has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue_name: Option<String>,
    /// The number of seats that the visitor needs.
    pub seats: u32,
    /// Whether one of them must be a wheelchair space.
    pub wheelchair: bool,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct StoppedWait {
    #[serde(flatten)]
    pub change: TicketChange,
    pub number: u32,
    /// The id of the venue that the visitor waited for.
    pub venue: String,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct CallResult {
    /// The visitor's queue ticket.
    #[schema(value_type = String)]
    pub ticket: Ticket,
    /// `away` if the visitor's turn ends and they wait for the venue again. Omitted if the state does not change.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub state: Option<TicketState>,
    pub number: u32,
    /// The showing in which the seats were set aside.
    #[schema(value_type = String)]
    pub showing: ShowingId,
    /// How many seats were set aside.
    pub seats: u32,
    pub outcome: CallOutcome,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct Visit {
    #[serde(flatten)]
    pub change: TicketChange,
    pub leave_by: Time,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct Requeue {
    #[serde(flatten)]
    pub change: TicketChange,
    /// Whether the visitor is on the waitlist.
    pub waitlist: bool,
    /// Whether admissions pass over the visitor until other seats are free.
    pub skipped: bool,
}
