//! Events that do not fit their opening.

use usher_events::ids::{BookingId, HoldId, PlanName, SeatId, ShowingId, Ticket};

/// Why an event cannot be applied: it speaks of what the opening does not have.
/// Whoever passed over that would sell seats that are sold.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "the message says what each is")]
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
