//! The report's figures and sentences about exchanges.

use maud::{Markup, html};
use serde::Serialize;
use usher_events::event::{Difference, ExchangeLink};
use usher_events::ids::BookingId;
use usher_events::plan::Money;
use usher_events::time::{Timestamp, rfc3339};

use super::figures::PaymentTotals;
use super::{MAX_TABLE_ROWS, ReportPage};
use crate::exchange_text::ExchangeText;
use crate::history::{ExchangeStage, ExchangeStep, History, currency_totals};

/// An opening's exchanges, and their money that is neither a payment nor a refund.
#[derive(Debug, Clone, Default, Serialize)]
pub(super) struct ExchangeFigures {
    /// Credit for bookings of other openings, which took the payments.
    pub(super) credit_in: PaymentTotals,
    /// Payments that became credit for bookings of other openings.
    pub(super) credit_out: PaymentTotals,
    /// Differences that guests got back, for new bookings in this opening.
    pub(super) given_back: PaymentTotals,
    bookings: Vec<ExchangedBooking>,
}

/// A booking's part in one exchange.
#[derive(Debug, Clone, Serialize)]
struct ExchangedBooking {
    booking: BookingId,
    state: ExchangeState,
    #[serde(with = "rfc3339")]
    at: Timestamp,
    other: ExchangeLink,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
enum ExchangeState {
    ExchangedFor,
    ExchangedFrom,
    Unfinished,
    Undone,
}

impl ExchangeState {
    /// Returns `None` for a start that a later step has settled.
    fn after(step: &ExchangeStep, history: &History) -> Option<Self> {
        match step.stage {
            ExchangeStage::Started => history.exchanges.is_unfinished(step).then_some(Self::Unfinished),
            ExchangeStage::Undone => Some(Self::Undone),
            ExchangeStage::Replaced => Some(Self::ExchangedFor),
            ExchangeStage::Made => Some(Self::ExchangedFrom),
        }
    }
}

impl ExchangeFigures {
    pub(super) fn of(history: &History) -> Self {
        let add = |totals: &mut PaymentTotals, money: Option<&Money>| {
            if money.is_some() {
                totals.add_payment(&currency_totals(money));
            }
        };

        let mut figures = Self::default();
        for step @ ExchangeStep { booking, when, other, .. } in history.exchanges.steps() {
            let Some(state) = ExchangeState::after(step, history) else { continue };
            figures.bookings.push(ExchangedBooking {
                booking: *booking,
                state,
                at: when.at,
                other: other.clone(),
            });

            let crossing = other.credit.as_ref().filter(|_| history.is_in_other_opening(other));
            match state {
                ExchangeState::ExchangedFor => add(&mut figures.credit_out, crossing),
                ExchangeState::ExchangedFrom => {
                    let given_back = other.difference.as_ref().filter(|difference| difference.amount < 0);
                    add(&mut figures.given_back, given_back.map(Difference::magnitude).as_ref());
                    add(&mut figures.credit_in, crossing);
                }
                ExchangeState::Unfinished | ExchangeState::Undone => {}
            }
        }
        figures
    }

    pub(super) fn is_empty(&self) -> bool {
        self.bookings.is_empty()
    }
}

impl ReportPage<'_> {
    pub(super) fn describe_exchange(&self, step: &ExchangeStep) -> String {
        let text = ExchangeText {
            language: self.report.language,
            history: self.history,
            name_seats: |showing, seats: &[u32]| self.seats_with_showing(showing, seats),
        };
        let id = match step.stage {
            ExchangeStage::Started => "act-exchange-started",
            ExchangeStage::Undone => "act-exchange-undone",
            ExchangeStage::Replaced | ExchangeStage::Made => "act-exchanged",
        };

        let [old, new] = text.bookings(step);
        Vec::from_iter([t!(self, id, old = old, new = new)].into_iter().chain(text.outcome(step))).join(" ")
    }

    /// Lists the unfinished exchanges, and then the undone ones. Finished ones have their own list among the actions.
    pub(super) fn incomplete_exchanges_table(&self) -> Markup {
        let steps = self.history.exchanges.steps();
        let in_state =
            |state| steps.iter().filter(move |it| ExchangeState::after(it, self.history) == Some(state));
        let listed =
            Vec::from_iter(in_state(ExchangeState::Unfinished).chain(in_state(ExchangeState::Undone)));

        let row = |step: &ExchangeStep| {
            html! {
                th scope="row" { (self.time(step.when.at)) }
                td { (self.actor(&step.actor)) }
                td { (self.describe_exchange(step)) }
            }
        };
        self.table("rows", &["when", "who", "incomplete-exchange"], MAX_TABLE_ROWS, listed.into_iter(), row)
    }
}
