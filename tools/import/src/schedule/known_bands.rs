//! Finds a band's prices on the days that the price table is not for. A week can have a rise in its middle, and one table
//! has the bands for only one side of it.

use std::collections::{BTreeMap, HashSet};

use jiff::civil::Date;
use usher_events::prices::{PriceBasis, Prices};
use usher_events::time::Timestamp;
use usher_halls::is_same_list;

use super::ScheduledShowing;
use super::standards::HallStandard;
use crate::band_names::band_key;

/// What a band cost when it was last used under one list of standard prices. Both lists are complete.
#[derive(Debug, Clone)]
pub(super) struct KnownBand {
    key: String,
    standard: Prices,
    prices: Prices,
}

impl HallStandard<'_> {
    /// Returns the bands of the hall's showings, if a change of the standard is still to come.
    pub(super) fn known_bands(&self) -> Vec<KnownBand> {
        if self.standard.later.is_empty() {
            return Vec::new();
        }

        // The day of a past change is not known, so a showing at the standard must vouch for each day.
        let at_standard = self.showings.iter().filter(|it| !self.has_own_prices(it) && self.has_standard(it));
        let sure_days = HashSet::<_>::from_iter(at_standard.map(|it| it.day()));

        let mut latest = BTreeMap::new();
        for showing in &self.showings {
            let day = showing.day();
            if let Some(PriceBasis::Band(band)) = &showing.price_basis
                && (self.standard.former.is_empty() || sure_days.contains(&day))
            {
                let period = self.standard.later.partition_point(|later| later.from <= day);
                latest.insert((period, band_key(band)), (day, &showing.prices));
            }
        }

        Vec::from_iter(latest.into_iter().map(|((_, key), (day, overrides))| KnownBand {
            key,
            standard: self.complete(self.standard.on(day)),
            prices: self.complete(&Prices { seat_prices: BTreeMap::new(), ..overrides.clone() }),
        }))
    }

    /// Returns the band's prices under the standard of `day`, from this opening or else from the earlier one.
    pub(super) fn known_band(&self, band: &str, day: Date) -> Option<Prices> {
        let key = band_key(band);
        let standard = self.complete(self.standard.on(day));
        let known = self.hall.earlier_bands.iter().cloned().chain(self.known_bands());
        known
            .filter(|it| it.key == key && is_same_list(&it.standard, &standard))
            .map(|it| it.prices)
            .next_back()
    }

    /// Returns the overrides of the band's upcoming showings around `copy`, if they have other amounts than the copy.
    pub(super) fn band_around(&self, band: &str, copy: &ScheduledShowing, now: Timestamp) -> Option<Prices> {
        let standard = self.standard.on(copy.day());
        let alike =
            self.upcoming(now).filter(|it| it.records_band(band) && self.standard.on(it.day()) == standard);
        let (before, after): (Vec<_>, Vec<_>) = alike.partition(|it| it.starts_at <= copy.starts_at);

        let amounts = |it: &ScheduledShowing| {
            self.complete(&Prices { seat_prices: BTreeMap::new(), ..it.prices.clone() })
        };
        let around = Vec::from_iter(before.last().into_iter().chain(after.first()).map(|it| amounts(it)));
        let own = amounts(copy);
        let is_usual = around.iter().any(|it| is_same_list(it, &own));
        around.first().filter(|_| !is_usual).map(|it| self.hall.overrides(it))
    }
}
