//! Gives a row's showing its prices: those of its band, the hall's standard ones, or an event's own.

use usher_events::prices::{PriceBasis, Prices, TicketType};
use usher_halls::price_differences;

use super::{Comparison, Placed};
use crate::band_names::band_key;
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField, listed};
use crate::schedule::marks::Digest;
use crate::schedule::options::TablePurpose;
use crate::schedule::standards::HallStandard;
use crate::schedule::warnings::Concern;
use crate::schedule::{Hall, ScheduledShowing};

/// The showing that a row is about, as it is before the import.
#[derive(Clone, Copy)]
pub(super) struct Existing<'a> {
    pub(super) showing: &'a ScheduledShowing,
    /// False if the row gives it another film or hall.
    pub(super) stays: bool,
    /// The amounts that the last import's table had for its band, unless the user wants it restored.
    pub(super) band_amounts: Option<Digest>,
}

/// What pricing a row found, besides the prices.
#[derive(Default)]
pub(super) struct Priced {
    /// True if the showing keeps its own prices despite a price table or another film, because the file has no band
    /// column to say which apply.
    pub(super) keeps_own_prices: bool,
    /// The table's amounts for the row's band, if they apply to the showing.
    pub(super) band_amounts: Option<Digest>,
    pub(super) concern: Option<Concern>,
}

impl Comparison<'_> {
    /// Sets the `prices`, `price_basis` and `band` of `showing`.
    pub(super) fn apply_prices(
        &self,
        showing: &mut ScheduledShowing,
        old: Option<Existing<'_>>,
        row: &Placed<'_>,
    ) -> Result<Priced, ImportError> {
        if row.keeps_prices && old.is_some() {
            return Ok(Priced::default());
        }
        showing.band = row.band.clone().or(showing.band.take());

        // The console's draft gets its amounts later.
        if self.programme.draft {
            showing.price_basis = Some(showing.basis_by_band());
            let is_replaced = old.is_some_and(|old| !old.stays);
            let keeps_own_prices = row.band.is_none() && is_replaced && !showing.prices.is_empty();
            return Ok(Priced { keeps_own_prices, ..Priced::default() });
        }

        let Some(standard) = self.standards.of(showing) else { return Ok(Priced::default()) };
        let priced = match (row.band.as_deref(), old) {
            (band, _) if self.is_one_off => {
                showing.prices = standard.event_prices(band.unwrap_or_default())?;
                showing.price_basis = Some(PriceBasis::Own);
                Priced::default()
            }
            (None, Some(old)) if standard.has_own_prices(old.showing) => {
                let has_table = standard.hall.table_standard().is_some()
                    && self.options.table_purpose() != Some(TablePurpose::BandsOnly);
                let keeps_own_prices =
                    if has_table { !standard.hall.has_band(&showing.prices, "") } else { !old.stays };
                return Ok(Priced { keeps_own_prices, ..Priced::default() });
            }
            (None | Some(""), _) => self.apply_standard(showing, old, standard),
            (Some(band), _) => self.apply_band(showing, old, band, standard)?,
        };

        // Overrides can spell the same prices in several ways.
        if let Some(old) = old.map(|old| old.showing).filter(|old| old.plan == showing.plan)
            && standard.complete(&old.prices) == standard.complete(&showing.prices)
        {
            showing.prices.clone_from(&old.prices);
        }
        Ok(priced)
    }

    fn apply_standard(
        &self,
        showing: &mut ScheduledShowing,
        old: Option<Existing<'_>>,
        standard: &HallStandard<'_>,
    ) -> Priced {
        let purpose = self.options.table_purpose();
        let hall = standard.hall;
        showing.price_basis = Some(PriceBasis::Standard);

        if let Some(change) = standard.change_for(purpose) {
            showing.prices = with_seat_prices(hall, hall.overrides(&change.after), old);
            return Priced::default();
        }

        // Importing an old file again must not extend a later price change to showings that are on sale.
        let keeps_amounts = old.is_some_and(|Existing { showing: old, stays, .. }| {
            stays
                && !old.cancelled
                && standard.follows_a_standard(old)
                && standard.standard.on(old.day()) == standard.standard.on(showing.day())
        });
        if keeps_amounts && self.programme.is_published() && purpose != Some(TablePurpose::NewStandard) {
            return Priced::default();
        }

        showing.prices = with_seat_prices(hall, standard.overrides_on(showing.day()), old);
        let doubt = standard.doubt.clone().filter(|_| !standard.is_confirmed_by_table());
        Priced { concern: doubt.map(Concern::UncertainPrices), ..Priced::default() }
    }

    fn apply_band(
        &self,
        showing: &mut ScheduledShowing,
        old: Option<Existing<'_>>,
        band: &str,
        standard: &HallStandard<'_>,
    ) -> Result<Priced, ImportError> {
        let hall = standard.hall;
        let in_hall = old.filter(|old| old.showing.plan == showing.plan);
        let has_band = in_hall.is_some_and(|old| old.showing.records_band(band));
        if !has_band {
            showing.price_basis = Some(PriceBasis::Band(band.to_owned()));
        }

        let Some(prices) = hall.band_prices(band) else {
            let may_stay = has_band && hall.table_standard().is_none();
            return if may_stay { Ok(Priced::default()) } else { Err(hall.unpriced_band_error(band)) };
        };

        // What a browser remembers says nothing about this import, and has only one side of a rise.
        if hall.remembered_bands.contains(band) {
            let on = |it: &ScheduledShowing| standard.standard.on(it.day());
            if has_band && in_hall.is_some_and(|old| !old.showing.cancelled && on(old.showing) == on(showing))
            {
                return Ok(Priced::default());
            }
            if standard.is_outdated(band, showing.day())
                && let Some(known) = standard.known_band(band, showing.day())
            {
                showing.prices = with_seat_prices(hall, hall.overrides(&known), old);
                return Ok(Priced::default());
            }
        }

        let changes_standard = standard.change_for(self.options.table_purpose()).is_some();
        if !changes_standard
            && let Some(table) = hall.table_standard()
            && let Some(difference) = standard.change_to(table, Some(showing.day()))
        {
            // After a rise, one table cannot be right both before and after the first day.
            let is_for_other_days = has_band && standard.is_ordinary(table);
            if is_for_other_days || in_hall.is_some_and(|old| hall.has_band(&old.showing.prices, band)) {
                return Ok(Priced::default());
            }
            if let Some(known) =
                standard.known_band(band, showing.day()).filter(|_| standard.is_ordinary(table))
            {
                showing.prices = with_seat_prices(hall, hall.overrides(&known), old);
                return Ok(Priced::default());
            }
            let amounts = price_differences(&difference.before, &difference.after);
            let day = standard.first_day_like(showing.day());
            return Err(ImportError::new(
                Cause::BandForOtherStandard,
                &[&band, &difference.place, &day, &amounts],
            ));
        }

        // Staff may have raised the band since the last import, which an unchanged table must not undo.
        let band_amounts = Some(Digest::of(&standard.complete(&prices)));
        // Nor may a table that has the raised band bring the rise forward.
        let has_risen = |other: &ScheduledShowing| {
            matches!(other.price_basis, Some(PriceBasis::Band(_)))
                && other.prices != showing.prices
                && other.records_band(band)
                && hall.has_band(&other.prices, band)
                && self.mark_of(other).is_some_and(|mark| Some(mark.band_amounts) != band_amounts)
        };
        let keeps_amounts = |imported: Digest| {
            Some(imported) == band_amounts || standard.showings.iter().copied().any(has_risen)
        };
        if has_band
            && !changes_standard
            && in_hall.and_then(|old| old.band_amounts).is_some_and(keeps_amounts)
        {
            return Ok(Priced::default());
        }

        showing.prices = with_seat_prices(hall, prices, old);
        let concern =
            standard.is_outdated(band, showing.day()).then(|| Concern::OutdatedBand(band.to_owned()));
        Ok(Priced { band_amounts, concern, ..Priced::default() })
    }

    /// Reports a showing that would have seats without a price. Skips the console's draft, which is priced in a later step.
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
}

/// Keeps the prices that staff gave single seats, unless they belong to another film or to one-off prices.
fn with_seat_prices(hall: &Hall, prices: Prices, old: Option<Existing<'_>>) -> Prices {
    match old.filter(|old| old.stays && old.showing.price_basis != Some(PriceBasis::Own)) {
        Some(old) => hall.with_own_seat_prices(prices, &old.showing.prices),
        None => prices,
    }
}

impl ScheduledShowing {
    pub(in crate::schedule) fn records_band(&self, band: &str) -> bool {
        matches!(&self.price_basis, Some(PriceBasis::Band(own)) if band_key(own) == band_key(band))
    }
}

impl HallStandard<'_> {
    /// Returns the overrides that leave a showing with the one-off table's prices for `band`, and with none of the plan's.
    pub(super) fn event_prices(&self, band: &str) -> Result<Prices, ImportError> {
        let hall = self.hall;
        let mut prices = match hall.bands.iter().find(|(name, _)| band_key(name) == band_key(band)) {
            Some((_, prices)) => hall.restricted(prices.clone().normalized()),
            None if band.is_empty() => Prices::default(),
            None => return Err(hall.unpriced_band_error(band)),
        };

        let usual = self.complete_standard();
        let categories = usual.category_prices.keys().filter(|name| hall.categories.contains(*name));
        let mut omitted = Vec::from_iter(
            categories.filter(|name| !prices.category_prices.contains_key(*name)).map(String::as_str),
        );
        for seat in hall.prices.seat_prices.keys() {
            let category = hall.seat_categories.get(seat);
            match prices.seat_prices.get(seat).or_else(|| prices.category_prices.get(category?)).cloned() {
                Some(price) => drop(prices.seat_prices.insert(seat.clone(), price)),
                None => {
                    omitted.push(category.filter(|it| !it.is_empty()).map_or(seat.as_str(), String::as_str))
                }
            }
        }
        if !omitted.is_empty() {
            return Err(ImportError::new(
                Cause::IncompleteTable,
                &[&hall.place_name(), &listed(omitted.into_iter())],
            ));
        }

        // Without any ticket type, the showing would have the plan's.
        let known = || usual.ticket_types.iter().chain(&hall.prices.ticket_types);
        if prices.ticket_types.is_empty() {
            let default =
                known().next().map(|it| TicketType { category_prices: Default::default(), ..it.clone() });
            prices.ticket_types.extend(default);
        }
        for kind in prices.ticket_types.iter_mut().filter(|kind| kind.titles.is_empty()) {
            kind.titles =
                known().find(|it| it.name == kind.name).map(|it| it.titles.clone()).unwrap_or_default();
        }
        Ok(hall.overrides(&prices))
    }
}
