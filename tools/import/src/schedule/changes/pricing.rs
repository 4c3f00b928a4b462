//! Gives a row's showing its prices: those of its band, or else the hall's current ones.

use super::{Comparison, Placed};
use crate::schedule::ScheduledShowing;
use crate::schedule::halls::with_seat_prices;
use crate::schedule::warnings::Concern;

impl Comparison<'_> {
    /// Returns true if `showing` keeps its own prices although the price table has other standard prices, because the
    /// file has no band column to say which apply.
    pub(super) fn apply_prices(
        &mut self,
        showing: &mut ScheduledShowing,
        exists: bool,
        row: &Placed<'_>,
    ) -> bool {
        let with_table = row.location.hall.filter(|hall| hall.bands.contains_key(""));
        match (row.entry.band.as_deref(), with_table) {
            (Some(band), _) if exists && self.bands.means_current(band) => {}
            (Some(band), _) => self.apply_band(showing, exists, band, row),
            (None, Some(_)) if showing.prices.is_empty() => self.apply_band(showing, exists, "", row),
            (None, Some(hall)) => return !hall.has_band(&showing.prices, ""),
            (None, None) if exists || self.programme.draft => {}
            (None, None) => self.apply_current_prices(showing, exists),
        }
        false
    }

    fn apply_band(&mut self, showing: &mut ScheduledShowing, exists: bool, written: &str, row: &Placed<'_>) {
        let band = self.bands.resolve(written);
        showing.band = Some(band.clone());
        let Some(history) = self.histories.of(showing).filter(|_| !self.programme.draft) else { return };
        let hall = history.hall;
        if band.is_empty() && !hall.bands.contains_key("") {
            return self.apply_current_prices(showing, exists);
        }
        let Some(prices) = hall.band_prices(&band) else {
            return self.report_once(hall.unpriced_band_error(&band), row.entry);
        };
        if exists && hall.has_band(&showing.prices, &band) {
            return;
        }
        showing.prices = with_seat_prices(prices, &showing.prices);
        if history.is_outdated(&band, showing.day()) {
            self.warnings.add(Concern::OutdatedBand(band), showing);
        } else if history.is_lowered_by(showing, &band) {
            self.warnings.add(Concern::LowerPrices, showing);
        }
    }

    fn apply_current_prices(&mut self, showing: &mut ScheduledShowing, exists: bool) {
        let Some(history) = self.histories.of(showing) else { return };
        // Importing an old file again must not extend a later price change to its showings.
        if exists && showing.prices.is_empty() {
            return;
        }
        let latest = history.latest_standard();
        let own = history.hall.overrides(&showing.prices);
        let standard =
            if exists && own == *latest.prices { latest } else { history.standard_on(showing.day()) };
        if own != *standard.prices {
            showing.prices = with_seat_prices(standard.prices.clone(), &showing.prices);
        }
        if !standard.is_certain {
            self.warnings.add(Concern::UncertainPrices, showing);
        }
    }
}
