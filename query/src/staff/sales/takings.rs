//! Revenue, and how it was paid.

use serde::Serialize;
use usher_events::plan::Money;
use usher_events::takings::TakingsPart;
use usher_events::time::Timestamp;
use usher_projector::booking::BookedSeats;
use utoipa::ToSchema;

use super::tickets::Subtotal;

/// What has become of a booking's price.
#[derive(Debug, Clone, Copy)]
pub(super) struct Payment {
    pub(super) part: TakingsPart,
    /// When the booking was paid for, or else made. Early releases did not store that.
    pub(super) at: Option<Timestamp>,
}

impl Payment {
    pub(super) fn of(booking: &BookedSeats, has_showing_ended: bool) -> Self {
        Self { part: booking.payment().part(has_showing_ended), at: booking.paid_at.or(booking.booked_at) }
    }
}

/// The booked seats of all sellers, by how they were paid for. Seats that cost nothing count only in `revenue`.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
pub(crate) struct Takings {
    /// All booked seats except those in `never_collected`. Its amount is `paid_online` + `collected` + `due`.
    pub(crate) revenue: Subtotal,
    /// Paid to the shop or a sales channel.
    pub(crate) paid_online: Subtotal,
    /// Paid to staff at the venue, including box office sales.
    pub(crate) collected: Subtotal,
    /// Unpaid, for a showing that has not ended.
    pub(crate) due: Subtotal,
    /// Unpaid, for a showing that has ended.
    pub(crate) never_collected: Subtotal,
}

impl Takings {
    pub(super) fn add_seat(&mut self, price: Option<&Money>, payment: Payment) {
        let amount = price.map_or(&[][..], std::slice::from_ref);
        let is_free = price.is_none_or(|price| price.amount == 0);
        match payment.part {
            _ if is_free => {}
            TakingsPart::PaidOnline => self.paid_online.add(1, amount),
            TakingsPart::Collected => self.collected.add(1, amount),
            TakingsPart::Due => self.due.add(1, amount),
            TakingsPart::NeverCollected => self.never_collected.add(1, amount),
        }
        if is_free || payment.part.is_revenue() {
            self.revenue.add(1, amount);
        }
    }

    pub(super) fn add(&mut self, Self { revenue, paid_online, collected, due, never_collected }: &Self) {
        self.revenue.add_subtotal(revenue);
        self.paid_online.add_subtotal(paid_online);
        self.collected.add_subtotal(collected);
        self.due.add_subtotal(due);
        self.never_collected.add_subtotal(never_collected);
    }
}
