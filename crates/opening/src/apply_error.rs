//! The error for an event that is inconsistent with its opening's state.

use usher_events::ids::{BookingId, HoldId, PlanName, SeatId, ShowingId, Ticket};

/// An event refers to something that the opening does not have. Ignoring this error could sell a seat twice.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "the error messages document the variants")]
pub enum ApplyError {
    #[error("the opening has no plan `{0}`")]
    Plan(PlanName),
    #[error("the opening has no showing `{0}`")]
    Showing(ShowingId),
    #[error("the showing `{0}` has no seat `{1}`")]
    Seat(ShowingId, SeatId),
    #[error("the opening has no hold {0}")]
    Hold(HoldId),
    #[error("the opening has no booking {0}")]
    Booking(BookingId),
    #[error("the opening has no ticket {0}")]
    Ticket(Ticket),
}
