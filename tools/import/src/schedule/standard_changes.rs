//! Decides which halls get new standard prices.

use serde::Serialize;
use usher_events::prices::Prices;

use super::Hall;
use super::options::TablePurpose;
use super::standards::HallStandard;

/// A hall's old and new standard prices.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ScheduleStandardChange)]
pub(super) struct StandardChange {
    #[schema(example = "hall-1")]
    pub(super) plan: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) venue: Option<String>,
    pub(super) before: Prices,
    pub(super) after: Prices,
}

impl StandardChange {
    pub(super) fn is_about(&self, hall: &Hall) -> bool {
        self.plan == hall.plan && self.venue == hall.venue
    }

    fn keeps_amounts(&self) -> bool {
        let Self { before, after, .. } = self;
        // A table whose bands have ticket types must name a type for the standard prices too.
        let has_one_type = before.ticket_types.is_empty() && after.ticket_types.len() == 1;
        before.category_prices == after.category_prices
            && before.seat_prices == after.seat_prices
            && (before.ticket_types == after.ticket_types || has_one_type)
    }
}

impl HallStandard<'_> {
    fn compared_with(&self, prices: &Prices) -> StandardChange {
        StandardChange {
            plan: self.hall.plan.clone(),
            venue: self.hall.venue.clone(),
            before: self.complete_standard(),
            after: self.complete(prices),
        }
    }

    /// Returns `None` if `prices` are the standard already.
    pub(super) fn change_to(&self, prices: &Prices) -> Option<StandardChange> {
        Some(self.compared_with(prices)).filter(|change| !change.keeps_amounts())
    }

    /// Returns the change that the price table makes, given its `purpose`.
    pub(super) fn change_for(&self, purpose: TablePurpose) -> Option<StandardChange> {
        self.change_to(self.hall.bands.get("")?).filter(|change| match purpose {
            TablePurpose::NewStandard => true,
            TablePurpose::OneOff => false,
            TablePurpose::BandsOnly => change.before.is_empty(),
        })
    }

    /// Returns whether the hall had standard prices before this import, and the table states at least one of them.
    pub(super) fn is_comparable_with_table(&self) -> bool {
        let hall = self.hall;
        !hall.is_from_file()
            && !self.standard.prices.is_empty()
            && hall.bands.get("").is_some_and(|table| *table != hall.inherited)
    }

    /// Returns the hall's standard prices and the table's, if they are comparable and differ.
    pub(super) fn table_difference(&self) -> Option<StandardChange> {
        let table = self.hall.bands.get("").filter(|_| self.is_comparable_with_table())?;
        Some(self.compared_with(table)).filter(|change| !change.keeps_amounts())
    }

    pub(super) fn is_confirmed_by_table(&self) -> bool {
        self.is_comparable_with_table() && self.table_difference().is_none()
    }
}
