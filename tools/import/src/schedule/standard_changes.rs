//! Decides which halls get a record of their standard prices.

use std::collections::HashSet;

use serde::Serialize;
use usher_events::prices::Prices;
use usher_events::time::Timestamp;
use usher_halls::internal::{HallPlace, HallRecord, StandardSource};

use super::standards::HallStandard;
use super::{Hall, ScheduledShowing};

/// A hall's old and new standard prices. They are equal if a table confirms prices that came from a repricing.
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

impl Hall {
    pub(super) fn record(&self, prices: Prices) -> HallRecord {
        let place = HallPlace {
            plan: self.plan.clone(),
            hall: self.name_or_plan().to_owned(),
            venue: self.venue.clone(),
            region: self.region().cloned(),
            time_zone: self.time_zone().cloned(),
        };
        let revision = self.stated.as_ref().map_or(0, |stated| stated.revision).saturating_add(1);
        HallRecord { place, revision, prices }
    }

    /// Returns the record that keeps the hall's place while it has no showings, if the place is known.
    pub(super) fn place_record(&self) -> Option<HallRecord> {
        let known = self.venue.as_ref().or(self.region()).or(self.time_zone());
        known.map(|_| HallRecord { revision: 0, ..self.record(Prices::default()) })
    }
}

impl HallStandard<'_> {
    /// Returns `None` if `prices` are the stated standard already.
    pub(super) fn change_to(&self, prices: &Prices) -> Option<StandardChange> {
        let before = self.complete(&self.standard.prices);
        let after = self.complete(prices);
        // A table whose bands have ticket types must name a type for the standard prices too.
        let has_one_type = before.ticket_types.is_empty() && after.ticket_types.len() == 1;
        let is_same = before.category_prices == after.category_prices
            && before.seat_prices == after.seat_prices
            && (before.ticket_types == after.ticket_types || has_one_type);

        let Hall { plan, venue, .. } = self.hall;
        (!is_same || self.standard.source == StandardSource::Repricing).then(|| StandardChange {
            plan: plan.clone(),
            venue: venue.clone(),
            before,
            after,
        })
    }

    /// Returns whether a table is probably meant only for the file's `showings`: it makes every seat free, or the hall
    /// goes on at the present standard after them. A return to an earlier standard is a correction.
    pub(super) fn looks_one_off(
        &self,
        change: &StandardChange,
        showings: &[&ScheduledShowing],
        cancelled: &[ScheduledShowing],
    ) -> bool {
        let Prices { category_prices, seat_prices, .. } = &change.after;
        let is_free = category_prices.values().chain(seat_prices.values()).all(|price| price.amount == 0);

        let changed =
            HashSet::<_>::from_iter(showings.iter().copied().chain(cancelled).map(|it| &it.showing));
        let goes_on = showings.iter().map(|it| it.starts_at).max().is_some_and(|last| {
            self.upcoming(last).any(|it| !changed.contains(&it.showing) && self.is_standard(&it.prices))
        });
        (is_free || goes_on) && !change.before.is_empty() && !self.is_ordinary(&change.after)
    }

    /// Returns the record to add after the `repriced` showings have changed. Without a `change`, one is needed only if
    /// no upcoming showing keeps the standard: that would otherwise count as a script's price rise.
    pub(super) fn record_after(
        &self,
        change: Option<&StandardChange>,
        repriced: &[&ScheduledShowing],
        cancelled: &[ScheduledShowing],
        now: Timestamp,
    ) -> Option<HallRecord> {
        if let Some(change) = change {
            return Some(self.hall.record(change.after.clone()));
        }
        if self.standard.prices.is_empty() || repriced.iter().all(|it| self.is_standard(&it.prices)) {
            return None;
        }

        let changed =
            HashSet::<_>::from_iter(repriced.iter().copied().chain(cancelled).map(|it| &it.showing));
        let is_kept =
            self.upcoming(now).any(|it| !changed.contains(&it.showing) && self.is_standard(&it.prices));
        (!is_kept).then(|| self.hall.record(self.standard.prices.clone()))
    }
}
