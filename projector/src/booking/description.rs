//! The seat labels and amounts in webhooks and public events. Both get them here, so that they agree.

use usher_events::event::RefundReason;
use usher_events::ids::SeatId;
use usher_events::ledger;
use usher_events::plan::{Money, SeatLabel};
use usher_events::prices::Fares;

use super::NamedHall;

/// The seats that an event is about, with their labels and price.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatDescription {
    /// The seats that `amount` covers.
    pub seats: Vec<SeatId>,
    /// The labels and prices of `seats`, followed by those of the event's other seats.
    pub places: Vec<SeatLabel>,
    /// The total price of `seats`; `None` if it is unknown.
    pub amount: Option<Money>,
}

impl NamedHall {
    /// Describes `seats` at the event's `fares`. `others`, such as the seats that a swap gave up, get labels but do
    /// not count towards the amount.
    pub fn describe(&self, seats: &[SeatId], others: &[SeatId], fares: &Fares) -> SeatDescription {
        SeatDescription {
            seats: seats.to_vec(),
            places: fares.priced(self.labels(&[seats, others].concat())),
            amount: self.total(seats, fares),
        }
    }

    /// Describes a payment that did not become a booking. It was for the `listed` seats or, if the event lists
    /// none, for the `held` ones.
    pub fn describe_unbooked(
        &self,
        reason: Option<RefundReason>,
        listed: &[SeatId],
        held: &[SeatId],
        fares: &Fares,
    ) -> SeatDescription {
        let (seats, fares) = ledger::refunded(reason, listed, fares, held);
        self.describe(&seats, &[], &fares)
    }
}
