//! Explains the steps of an exchange.

use super::{LocalizedExplainer, Statement, join_sentences, statement};
use crate::exchange_text::ExchangeText;
use crate::history::{ExchangeStage, ExchangeStep};
use crate::messages::say;

impl LocalizedExplainer<'_> {
    fn exchange_text(&self) -> ExchangeText<'_, impl Fn(u32, &[u32]) -> String> {
        ExchangeText {
            language: self.language,
            history: self.history,
            name_seats: |showing, seats: &[u32]| self.seat_labels(showing, seats),
        }
    }

    /// Says who did what, and names the other booking. For a new booking, it continues the confirmation's sentences.
    pub(super) fn describe_exchange(&self, step: &ExchangeStep) -> String {
        let [old, new] = self.exchange_text().bookings(step);
        let id = match step.stage {
            ExchangeStage::Started => "why-exchange-started",
            ExchangeStage::Undone => "why-exchange-undone",
            ExchangeStage::Replaced => "why-exchanged",
            ExchangeStage::Made => return say!(self.language, "why-exchanged-from", old = old),
        };

        let says = say!(self.language, id, actor = self.actor_name(&step.actor), old = old, new = new);
        self.with_reason(says, &step.actor)
    }

    pub(super) fn exchange_outcome(&self, step: &ExchangeStep) -> Option<String> {
        self.exchange_text().outcome(step)
    }

    pub(super) fn explain_exchange(&self, step: &ExchangeStep, refund: Option<String>) -> Statement {
        let says = join_sentences([Some(self.describe_exchange(step)), self.exchange_outcome(step), refund]);
        statement(step.when, step.event, says)
    }
}
