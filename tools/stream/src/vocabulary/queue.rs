//! The fields of events about the draw and about visitors. Each visitor has an event of their own.

use serde::Serialize;
use usher_events::event::TicketState;
use usher_events::ids::{Hash, Ticket};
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
    /// Whether the visitor was on the waitlist. Only admissions from the waitlist also trigger a webhook.
    pub waitlist: bool,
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
