//! The fields that a booking has alone and in lists: how staff took its payment, and the exchanges that it is part of.

use serde::Serialize;
use usher_events::event::ExchangeLink;
use usher_events::ids::{HoldId, SeatId};
use usher_events::metadata::PaymentMethod;
use usher_projector::booking::{BookingView, UnfinishedExchange};
use utoipa::ToSchema;

/// A booking's payment method and exchanges.
#[derive(Serialize, ToSchema)]
pub(crate) struct BookingSettlement {
    /// How staff took the payment or, with `exchanged_from`, settled the difference. Only for staff, and omitted if they
    /// stated none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) method: Option<PaymentMethod>,
    /// The booking that was exchanged for this one. Omitted for other bookings.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) exchanged_from: Option<Box<ExchangeLink>>,
    /// The booking that this one was exchanged for. Its own `state` is then `cancelled`. Omitted for other bookings.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) exchanged_for: Option<Box<ExchangeLink>>,
    /// An exchange for a booking in another opening, until staff finish or undo it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    unfinished_exchange: Option<Box<UnfinishedExchangeDocument>>,
}

/// An exchange whose new booking may not exist yet.
#[derive(Serialize, ToSchema)]
struct UnfinishedExchangeDocument {
    #[serde(flatten)]
    new: ExchangeLink,
    /// The box office's hold of the new seats. Only for staff.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<uuid::Uuid>, nullable = false)]
    hold: Option<HoldId>,
    /// The new seats. Only for staff.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>, required = false, example = json!(["G7", "G8"]))]
    seats: Vec<SeatId>,
    /// How the difference changed hands. Only for staff, and omitted if they stated none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    method: Option<PaymentMethod>,
    /// The name of the staff key that started the exchange, and whose drawer has the difference. Only for staff.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = "box-office-1")]
    key: Option<String>,
}

impl BookingSettlement {
    /// Returns what staff see of `view`.
    pub(crate) fn new(view: &BookingView) -> Self {
        let document = |UnfinishedExchange { new, hold, seats, method, key }| {
            Box::new(UnfinishedExchangeDocument { new, hold: Some(hold), seats, method, key })
        };

        Self {
            method: view.method,
            exchanged_from: view.exchanged_from.clone(),
            exchanged_for: view.exchanged_for.clone(),
            unfinished_exchange: view.unfinished_exchange.as_deref().cloned().map(document),
        }
    }

    pub(crate) fn hide_staff_details(&mut self) {
        self.method = None;
        if let Some(exchange) = &mut self.unfinished_exchange {
            let new = exchange.new.clone();
            **exchange =
                UnfinishedExchangeDocument { new, hold: None, seats: Vec::new(), method: None, key: None };
        }
    }
}
