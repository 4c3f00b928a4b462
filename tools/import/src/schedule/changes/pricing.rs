//! Gives a row's showing its prices: those of its band, or else the hall's standard ones.

use usher_events::prices::Prices;

use super::{Comparison, Placed, is_same_film_in_any_format};
use crate::files::{MappingCandidate, MappingField};
use crate::schedule::ScheduledShowing;
use crate::schedule::options::TablePurpose;
use crate::schedule::warnings::Concern;

impl Comparison<'_> {
    /// Returns true if `showing` keeps its own prices despite a price table or another film, because the file has no
    /// band column to say which apply.
    pub(super) fn apply_prices(
        &mut self,
        showing: &mut ScheduledShowing,
        old: Option<&ScheduledShowing>,
        row: &Placed<'_>,
    ) -> bool {
        let is_same_film = old.is_some_and(|old| is_same_film_in_any_format(old, row.entry));
        let with_table = row
            .location
            .hall
            .filter(|hall| hall.bands.contains_key("") && !self.ignores_table_standard(showing));
        let has_own_prices = !showing.prices.is_empty()
            && !self.standards.of(showing).is_some_and(|it| it.has_standard(showing));

        match (row.entry.band.as_deref(), with_table) {
            (Some(band), _) if old.is_some() && self.bands.means_current(band) => {}
            (Some(band), _) => self.apply_band(showing, is_same_film, band, row),
            (None, Some(hall)) if has_own_prices => return !hall.has_band(&showing.prices, ""),
            (None, Some(_)) => self.apply_band(showing, old.is_some(), "", row),
            (None, None) if has_own_prices => return !is_same_film,
            (None, None) if is_same_film || self.programme.draft => {}
            (None, None) => self.apply_standard(showing),
        }
        false
    }

    /// Reports a showing that would have seats without a price. The console's draft gets its prices later.
    pub(super) fn check_priced(&mut self, showing: &ScheduledShowing, row: &Placed<'_>) {
        let Some(hall) = self.halls.with_plan(&showing.plan).filter(|_| !self.programme.draft) else {
            return;
        };
        if hall.is_priced_with(&showing.prices) {
            return;
        }

        let error = hall.unpriced_seats_error(&showing.prices);
        if hall.prices.currency().or(showing.prices.currency()).is_some() {
            self.report_once(error, row.entry);
        } else if !self.options.shop_sets_prices {
            let answer = MappingCandidate::new(
                MappingField::ShopSetsPrices,
                true,
                "only if your shop sets all prices",
            );
            self.report_once(error.with_candidates(vec![answer]), row.entry);
        }
    }

    /// Returns whether the table is only for its bands. A hall without prices takes the table's standard all the same.
    fn ignores_table_standard(&self, showing: &ScheduledShowing) -> bool {
        self.options.table_purpose() == Some(TablePurpose::BandsOnly)
            && self.standards.of(showing).is_some_and(|it| !it.standard.prices.is_empty())
    }

    fn apply_band(
        &mut self,
        showing: &mut ScheduledShowing,
        is_same_film: bool,
        written: &str,
        row: &Placed<'_>,
    ) {
        let band = self.bands.resolve(written);
        showing.band = Some(band.clone());
        let Some(standard) = self.standards.of(showing).filter(|_| !self.programme.draft) else { return };
        let hall = standard.hall;
        if !is_same_film {
            showing.prices = Prices::default();
        }

        if band.is_empty() && (!hall.bands.contains_key("") || self.ignores_table_standard(showing)) {
            // Importing an old file again must not extend a later price change to its showings.
            if !(is_same_film && standard.is_ordinary(&showing.prices)) {
                self.apply_standard(showing);
            }
            return;
        }

        let Some(prices) = hall.band_prices(&band) else {
            return self.report_once(hall.unpriced_band_error(&band), row.entry);
        };
        if is_same_film && hall.has_band(&showing.prices, &band) {
            return;
        }
        showing.prices = hall.with_own_seat_prices(prices, &showing.prices);
        if standard.is_outdated(&band) {
            self.warnings.add(Concern::OutdatedBand(band), showing);
        }
    }

    fn apply_standard(&mut self, showing: &mut ScheduledShowing) {
        let Some(standard) = self.standards.of(showing) else { return };
        showing.prices =
            standard.hall.with_own_seat_prices(standard.overrides_on(showing.day()), &showing.prices);
        if let Some(doubt) = standard.doubt.as_ref().filter(|_| !standard.is_confirmed_by_table()) {
            self.warnings.add(Concern::UncertainPrices(doubt.clone()), showing);
        }
    }
}
