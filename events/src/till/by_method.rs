//! Splits a line of the till by payment method, so that a drawer's cash can be counted against it.

use serde::{Deserialize, Serialize};

use super::TillLine;
use crate::plan::Money;

/// The part of a line of the till that has one payment method.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct TillPart {
    /// The payments that were taken this way.
    pub taken: Money,
    /// The refunds that were paid out this way, however their bookings were paid for.
    pub paid_out: Money,
}

/// The parts of a line of the till. They add up to its `taken` and `paid_out`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct TillByMethod {
    /// The money that staff recorded with `method=cash`.
    pub cash: TillPart,
    /// The money that staff recorded with `method=card`.
    pub card: TillPart,
    /// The money that staff recorded with `method=other`.
    pub other: TillPart,
    /// The money that was recorded without a method.
    pub not_stated: TillPart,
}

impl TillByMethod {
    /// The names of [`TillLine::method_amounts`] in SQL, exports and downloads.
    pub const COLUMNS: [&'static str; 8] = [
        "cash_taken",
        "cash_paid_out",
        "card_taken",
        "card_paid_out",
        "other_taken",
        "other_paid_out",
        "not_stated_taken",
        "not_stated_paid_out",
    ];

    pub(super) fn new(line: &TillLine, stated: [[u64; 2]; 3]) -> Self {
        let money = |amount| Money { amount, ..line.taken.clone() };
        let part = |[taken, paid_out]: [u64; 2]| TillPart { taken: money(taken), paid_out: money(paid_out) };

        let rest = stated.iter().fold([line.taken.amount, line.paid_out.amount], |rest, part| {
            [rest[0].saturating_sub(part[0]), rest[1].saturating_sub(part[1])]
        });
        let [cash, card, other] = stated.map(part);

        Self { cash, card, other, not_stated: part(rest) }
    }

    /// Returns the parts in the order of the fields.
    pub fn parts(&self) -> [&TillPart; 4] {
        [&self.cash, &self.card, &self.other, &self.not_stated]
    }

    /// Returns the amounts in the order of [`Self::COLUMNS`].
    pub(super) fn amounts(&self) -> impl Iterator<Item = &Money> {
        self.parts().into_iter().flat_map(|part| [&part.taken, &part.paid_out])
    }

    pub(super) fn add(&mut self, other: &Self) {
        let sums = [&mut self.cash, &mut self.card, &mut self.other, &mut self.not_stated];
        for (sum, more) in sums.into_iter().zip(other.parts()) {
            sum.taken.amount = sum.taken.amount.saturating_add(more.taken.amount);
            sum.paid_out.amount = sum.paid_out.amount.saturating_add(more.paid_out.amount);
        }
    }
}
