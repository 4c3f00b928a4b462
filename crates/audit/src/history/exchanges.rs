//! The exchanges that an opening's bookings took part in.

use std::collections::HashMap;

use usher_events::event::ExchangeLink;
use usher_events::ids::BookingId;
use usher_events::ledger::{Cause, Entry};

use super::{Booking, CurrencyTotals, EventTime, History};

/// What a step of an exchange did to a booking.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ExchangeStage {
    /// Staff began to exchange the booking for one in another opening.
    Started,
    /// That exchange ended without a new booking.
    Undone,
    /// The booking ended in favour of the other one.
    Replaced,
    /// The booking was made in place of the other one.
    Made,
}

/// One step of an exchange, for one booking. An exchange within an opening is `Replaced` and then `Made`, in one event.
#[derive(Debug)]
pub(crate) struct ExchangeStep {
    pub(crate) when: EventTime,
    /// The event's type.
    pub(crate) event: &'static str,
    pub(crate) actor: Box<str>,
    pub(crate) stage: ExchangeStage,
    pub(crate) booking: BookingId,
    pub(crate) other: ExchangeLink,
}

#[derive(Debug, Default)]
pub(crate) struct Exchanges {
    steps: Vec<ExchangeStep>,
    step_indexes: HashMap<BookingId, Vec<usize>>,
}

impl Exchanges {
    pub(super) fn apply(&mut self, (when, event, actor): (EventTime, &'static str, &str), entry: &Entry<'_>) {
        let Some((other, booking)) = entry.exchange.zip(entry.booking) else { return };
        let stage = match entry.cause {
            Cause::ExchangeStarted(_) => ExchangeStage::Started,
            Cause::ExchangeUndone => ExchangeStage::Undone,
            Cause::Cancelled => ExchangeStage::Replaced,
            Cause::Booked { .. } => ExchangeStage::Made,
            _ => return,
        };

        self.step_indexes.entry(booking).or_default().push(self.steps.len());
        self.steps.push(ExchangeStep {
            when,
            event,
            actor: actor.into(),
            stage,
            booking,
            other: other.clone(),
        });
    }

    /// Returns all steps in log order.
    pub(crate) fn steps(&self) -> &[ExchangeStep] {
        &self.steps
    }

    pub(crate) fn steps_of(&self, booking: BookingId) -> impl DoubleEndedIterator<Item = &ExchangeStep> {
        self.step_indexes.get(&booking).into_iter().flatten().map(|index| &self.steps[*index])
    }

    /// Returns the first step of the event at `when`, if that event belongs to an exchange.
    pub(crate) fn step_at(&self, when: EventTime) -> Option<&ExchangeStep> {
        let index = self.steps.partition_point(|step| step.when.offset < when.offset);
        self.steps.get(index).filter(|step| step.when == when)
    }

    /// Returns the step that made `booking`, if an exchange did.
    pub(crate) fn origin_of(&self, booking: BookingId) -> Option<&ExchangeStep> {
        self.steps_of(booking).next().filter(|step| step.stage == ExchangeStage::Made)
    }

    /// Whether `step` started an exchange that has neither finished nor been undone.
    pub(crate) fn is_unfinished(&self, step: &ExchangeStep) -> bool {
        step.stage == ExchangeStage::Started
            && self.steps_of(step.booking).next_back().is_some_and(|last| last.when == step.when)
    }
}

impl History {
    pub(crate) fn is_in_other_opening(&self, link: &ExchangeLink) -> bool {
        self.opening.as_ref() != Some(&link.opening)
    }

    /// Returns the booking that `link` names, if it is in this opening.
    pub(crate) fn linked_booking(&self, link: &ExchangeLink) -> Option<&Booking> {
        self.sales.booking(&link.booking).filter(|_| !self.is_in_other_opening(link))
    }

    /// Splits `worth`, the price of a booking's current seats, among the bookings for which the money was paid. `None`
    /// stands for those of other openings. Credit counts first, so a cancellation reduces the latest payment.
    pub(crate) fn trace_payments<'a>(
        &'a self,
        mut booking: &'a Booking,
        worth: &CurrencyTotals,
    ) -> Vec<(Option<&'a Booking>, CurrencyTotals)> {
        let mut parts = Vec::new();
        let mut rest = worth.clone();
        while let Some(ExchangeStep { other, .. }) = self.exchanges.origin_of(booking.id)
            && let Some(credit) = &other.credit
        {
            let in_currency = |amount| CurrencyTotals::from([(credit.currency.clone(), amount)]);
            let amount = rest.get(&credit.currency).copied().unwrap_or(0);
            if amount > credit.amount {
                parts.push((Some(booking), in_currency(amount - credit.amount)));
            }
            rest = in_currency(amount.min(credit.amount));

            // A forged log could link bookings in a circle.
            let Some(old) = self.linked_booking(other).filter(|old| old.when < booking.when) else {
                parts.push((None, rest));
                return parts;
            };
            booking = old;
        }

        parts.push((Some(booking), rest));
        parts
    }
}
