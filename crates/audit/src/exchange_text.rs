//! Describes exchanges, for the report and for explanations.

use usher_events::plan::Money;

use crate::formatting::Language;
use crate::history::{Booking, ExchangeStage, ExchangeStep, History};
use crate::messages::say;

pub(crate) struct ExchangeText<'a, NameSeats> {
    pub(crate) language: Language,
    pub(crate) history: &'a History,
    /// Formats seats of the showing with the given index.
    pub(crate) name_seats: NameSeats,
}

impl<NameSeats: Fn(u32, &[u32]) -> String> ExchangeText<'_, NameSeats> {
    /// Names the old booking and the new one.
    pub(crate) fn bookings(&self, step: &ExchangeStep) -> [String; 2] {
        let name = |booking: &Booking| {
            let showing = self.history.sales.hold_by_index(booking.hold).showing;
            let seats = (self.name_seats)(showing, &booking.seats_at(step.when));
            say!(self.language, "exchange-booking", booking = booking.id.to_string(), seats = seats)
        };
        let name_elsewhere = || {
            say!(
                self.language,
                "exchange-booking-elsewhere",
                booking = step.other.booking.to_string(),
                showing = step.other.showing.as_str(),
                opening = step.other.opening.as_str()
            )
        };

        let own = self.history.sales.booking(&step.booking).map(name).unwrap_or_default();
        let other = self.history.linked_booking(&step.other).map_or_else(name_elsewhere, name);
        if step.stage == ExchangeStage::Made { [other, own] } else { [own, other] }
    }

    /// States how a finished exchange was paid for, or that it is unfinished.
    pub(crate) fn outcome(&self, step: &ExchangeStep) -> Option<String> {
        match step.stage {
            ExchangeStage::Started => {
                self.history.exchanges.is_unfinished(step).then(|| say!(self.language, "exchange-unfinished"))
            }
            ExchangeStage::Undone => Some(say!(self.language, "exchange-old-stands")),
            ExchangeStage::Replaced | ExchangeStage::Made => self.settlement(step),
        }
    }

    fn settlement(&self, ExchangeStep { stage, other, .. }: &ExchangeStep) -> Option<String> {
        let state = |id, money: &Money| {
            say!(self.language, id, amount = self.language.format_money(&money.currency, money.amount))
        };
        let difference = other.difference.as_ref()?;
        let id = match difference.amount {
            ..0 => "exchange-given-back",
            0 => "exchange-no-difference",
            1.. => "exchange-paid",
        };

        let mut sentences = Vec::from_iter(other.credit.as_ref().map(|it| state("exchange-credit", it)));
        sentences.push(state(id, &difference.magnitude()));
        if difference.amount != 0
            && *stage == ExchangeStage::Replaced
            && self.history.is_in_other_opening(other)
        {
            sentences.push(say!(self.language, "exchange-other-till"));
        }
        Some(sentences.join(" "))
    }
}
