//! Revenue, and how it was paid.

use serde::Serialize;
use usher_events::ids::Ticket;
use usher_events::plan::{Money, Showing};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_projector::booking::BookingSale;
use utoipa::ToSchema;

use super::tickets::Subtotal;

/// Whether `showing` has ended. Without `ends_at`, it ends when its sale does, but not before it starts.
pub(super) fn has_ended(showing: &Showing, policy: &Policy, now: Timestamp) -> bool {
    now >= showing.ends_at.unwrap_or_else(|| policy.sold_until(showing.starts_at).max(showing.starts_at))
}

/// What has become of a booking's price.
#[derive(Debug, Clone, Copy)]
pub(super) enum Payment {
    Online,
    /// Staff took it at this time, which is unknown for the box office sales of early releases.
    Collected(Option<Timestamp>),
    Due,
    NeverCollected,
}

impl Payment {
    pub(super) fn of(sale: &BookingSale, has_showing_ended: bool) -> Self {
        match sale.paid_at {
            Some(at) => Self::Collected(Some(at)),
            None if sale.booked.ticket == Ticket::HOUSE => Self::Collected(sale.booked_at),
            None if !sale.booked.unpaid => Self::Online,
            None if has_showing_ended => Self::NeverCollected,
            None => Self::Due,
        }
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
        if price.is_some_and(|price| price.amount > 0) {
            match payment {
                Payment::Online => self.paid_online.add(1, amount),
                Payment::Collected(_) => self.collected.add(1, amount),
                Payment::Due => self.due.add(1, amount),
                Payment::NeverCollected => return self.never_collected.add(1, amount),
            }
        }
        self.revenue.add(1, amount);
    }

    pub(super) fn add(&mut self, Self { revenue, paid_online, collected, due, never_collected }: &Self) {
        self.revenue.add_subtotal(revenue);
        self.paid_online.add_subtotal(paid_online);
        self.collected.add_subtotal(collected);
        self.due.add_subtotal(due);
        self.never_collected.add_subtotal(never_collected);
    }
}
