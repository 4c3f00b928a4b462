//! Where a booking is paid for, and which part of the takings its price is. `tests/rules/cases.json` checks this against
//! its SQL and JavaScript versions.

use serde::{Deserialize, Serialize};

/// Where a payment was made. Its refund is repaid in the same place, unless staff take it over.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub enum PaymentPlace {
    /// To the shop or a sales channel.
    Online,
    /// To staff, at the box office or a door.
    Venue,
}

impl PaymentPlace {
    /// Staff take the money for their own holds, and for the bookings that visitors confirm without paying.
    pub fn of(is_house: bool, by_visitor: bool) -> Self {
        if is_house || by_visitor { Self::Venue } else { Self::Online }
    }
}

/// What has become of the price of a seat that is still booked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TakingsPart {
    /// Paid to the shop or a sales channel.
    PaidOnline,
    /// Paid to staff.
    Collected,
    /// Unpaid, for a showing that has not ended.
    Due,
    /// Unpaid, for a showing that has ended.
    NeverCollected,
}

impl TakingsPart {
    /// Whether the part counts as revenue.
    pub fn is_revenue(self) -> bool {
        self != Self::NeverCollected
    }

    /// The part's name in JSON and SQL.
    pub fn name(self) -> &'static str {
        match self {
            Self::PaidOnline => "paid_online",
            Self::Collected => "collected",
            Self::Due => "due",
            Self::NeverCollected => "never_collected",
        }
    }
}

/// What the log says about a booking's payment.
#[derive(Debug, Clone, Copy)]
pub struct BookingPayment {
    /// Whether the box office held the seats.
    pub is_house: bool,
    /// Whether the visitor confirmed the booking, which involves no payment.
    pub by_visitor: bool,
    /// Whether staff have recorded a payment since.
    pub is_recorded: bool,
}

impl BookingPayment {
    /// Returns where the booking is paid for.
    pub fn place(self) -> PaymentPlace {
        PaymentPlace::of(self.is_house, self.by_visitor)
    }

    /// Returns the part of the takings that the booking's price is in.
    pub fn part(self, has_showing_ended: bool) -> TakingsPart {
        match self.place() {
            PaymentPlace::Online => TakingsPart::PaidOnline,
            PaymentPlace::Venue if self.is_house || self.is_recorded => TakingsPart::Collected,
            PaymentPlace::Venue if has_showing_ended => TakingsPart::NeverCollected,
            PaymentPlace::Venue => TakingsPart::Due,
        }
    }
}
