//! Derives the commands behind the events of an exchange, and stands in for the other opening of one.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::json;
use usher_events::event::{BookingConfirmed, BookingExchanged, ExchangeLink, ExchangeOrder, ExchangeStarted};
use usher_events::ids::{Actor, BookingId, PaymentReference};
use usher_events::plan::Money;
use usher_events::prices::Fares;
use usher_events::venues::VenueAccess;
use usher_opening::{Command, CommandResult, ExchangeRequest};

use super::{Oracle, WriterInputs, amounts_of, ticket_types_of};
use crate::history::opening_id;

/// Builds an exchange request that names no hold, keeps no seats and states no amounts.
pub(crate) fn bare_request(new_booking: BookingId, payment_reference: PaymentReference) -> ExchangeRequest {
    ExchangeRequest {
        new_booking,
        hold: None,
        keep: Vec::new(),
        ticket_types: BTreeMap::new(),
        paid: BTreeMap::new(),
        difference: None,
        payment_reference,
    }
}

/// The commands for an exchange within the opening: with or without stated amounts.
pub(super) fn exchange_commands(event: &BookingExchanged) -> Vec<Command> {
    let new = &event.new;
    let command = |paid| {
        let exchange = ExchangeRequest {
            hold: (!event.creates_hold()).then_some(new.hold),
            keep: event.kept.clone(),
            ticket_types: ticket_types_of(&new.fares, &new.seats),
            paid,
            ..bare_request(new.booking, new.payment_reference.clone())
        };
        Command::Exchange { opening: opening_id(), booking: event.old.booking, exchange: Box::new(exchange) }
    };

    vec![command(BTreeMap::new()), command(amounts_of(&new.fares))]
}

/// The command that starts an exchange. The other opening may have quoted any order, at any price that is not negative.
pub(super) fn start_command(event: &ExchangeStarted) -> Option<Command> {
    let ExchangeStarted { booking, new, order, .. } = event;
    let credit = new.credit.as_ref().map_or(0, |credit| credit.amount);
    let price = match &new.difference {
        Some(it) => {
            Some(Money { amount: credit.checked_add_signed(it.amount)?, currency: it.currency.clone() })
        }
        None => None,
    };
    let quote = json!({
        "showing": new.showing, "hold": order.hold, "seats": order.seats, "fares": order.fares, "price": price,
    });

    Some(Command::StartExchange {
        booking: *booking,
        new_opening: new.opening.clone(),
        exchange: Box::new(bare_request(new.booking, order.payment_reference.clone())),
        quote: serde_json::from_value(quote).unwrap(),
    })
}

impl Oracle {
    /// The command that makes an exchange's new booking, if the old booking's opening could have sent it. That opening
    /// accepts one exchange per booking, and splits the quoted price into the credit and the difference.
    pub(super) fn book_command(&self, event: &BookingConfirmed, old: &ExchangeLink) -> Option<Command> {
        let order = ExchangeOrder {
            hold: event.hold,
            seats: event.seats.clone(),
            fares: event.fares.restricted_to(&event.seats),
            payment_reference: event.payment_reference.clone(),
            method: None,
        };
        let command = Command::BookExchange {
            booking: event.booking,
            old: Box::new(old.clone()),
            order: Box::new(order),
        };

        let price = self.price_after(&command, event)?;
        let credit = old.credit.as_ref().map_or(0, |credit| credit.amount);
        let sum = old.difference.as_ref().map(|it| (credit.checked_add_signed(it.amount), &it.currency));
        let counts = |credit: &Money| credit.amount > 0 && sum.is_some_and(|(_, of)| *of == credit.currency);
        let adds_up = sum == price.as_ref().map(|price| (Some(price.amount), &price.currency));
        let is_first = !self.replaced_bookings.contains(&(old.opening.clone(), old.booking));

        (adds_up && old.credit.as_ref().is_none_or(counts) && is_first).then_some(command)
    }

    /// The price of the booking that `command` makes, which may be unknown, or `None` if it makes none.
    fn price_after(&self, command: &Command, event: &BookingConfirmed) -> Option<Option<Money>> {
        let staff = Actor::Operator("any".into());
        let decided = self.decide(&staff, command, event.at, WriterInputs::default()).ok()??;
        let mut trial = self.clone();
        trial.apply(&staff, command, &Arc::new(decided));

        let Ok(CommandResult::Booking { places, .. }) =
            trial.opening.booking(&VenueAccess::All, event.booking)
        else {
            return None;
        };
        let places = places.places();
        let price_of = |seat: &_| places.iter().find(|place| place.seat == *seat)?.price.clone();
        Some(Fares::default().total(&event.seats, price_of))
    }
}
