//! Gives halls of a published opening new standard and band prices, for `usher schedule reprice`. It reads no schedule,
//! so it cannot undo what staff have changed since the import.

mod options;
mod problems;

use std::collections::{BTreeMap, BTreeSet};

use usher_events::plan::Plan;
use usher_events::prices::{PriceBasis, Prices};
use usher_events::time::Timestamp;
use usher_halls::{StatedHall, price_list, short_list};
use usher_text::user_text::escape_line;

pub use self::options::RepricingOptions;
use self::problems::Findings;
pub use self::problems::check_prices;
use super::inputs::EncodingNotes;
use super::later_weeks::LaterWeek;
use super::mistyped_bands::warn_of_mistyped_bands;
use super::other_openings::{Occupancy, OtherOpening};
use super::prepared_halls::PreparedHalls;
use super::requests::{Batch, PlannedRequest};
use super::shared_prices::{HallRows, SharedPrices, all_categories};
use super::standard_changes::StandardChange;
use super::standards::{HallStandard, Standards};
use super::warnings::Warnings;
use super::{Hall, OpeningContent, Programme, ScheduleError, ScheduledShowing, preview};
use crate::band_names::band_key;
use crate::files::ImportError;

/// What new prices do to one opening.
#[derive(Debug, Default)]
pub struct PlannedRepricing {
    /// The new amounts, and a line for each upcoming showing in the halls that change.
    pub preview: String,
    /// The number of showings that get the new prices.
    pub repriced: usize,
    /// The number of upcoming showings in the same halls that keep their prices.
    pub kept: usize,
    pub notes: Vec<String>,
    pub requests: Vec<PlannedRequest>,
    findings: Findings,
}

/// An opening whose chosen halls have read the price table.
pub struct Repricing<'a> {
    programme: Programme,
    options: &'a RepricingOptions,
    /// The showings that record a band of the table, by id: the table's name for it, and their new overrides.
    banded: BTreeMap<String, (String, Prices)>,
    encoding_notes: Vec<String>,
    now: Timestamp,
}

impl<'a> Repricing<'a> {
    /// Fails if the opening lacks one of the halls, or the table does not fit one. `is_one_of_several` says whether the
    /// command changes other openings too.
    pub fn new(
        content: OpeningContent,
        bookings: BTreeMap<String, u64>,
        stated: Vec<StatedHall>,
        options: &'a RepricingOptions,
        is_one_of_several: bool,
        now: Timestamp,
    ) -> Result<Self, ScheduleError> {
        let prepared = PreparedHalls::published(content, stated);
        let plans = prepared.plans;
        let mut programme = Programme { bookings, ..prepared.programme };
        programme.halls.retain(|hall| !hall.is_spare());

        let mapping = options.mapping.in_zones(programme.time_zones());
        let table = SharedPrices {
            file: options.price_file.open(&options.prices, &mapping)?,
            path: &options.prices,
            hints: &options.hints,
            mapping: &mapping,
            categories: all_categories(plans.values()),
            is_for_chain: is_one_of_several,
        };
        let mut encodings = EncodingNotes::default();
        encodings.add(table.path, table.file.encoding());

        let encoding_notes = encodings.into_notes().collect();
        let mut repricing = Self { programme, options, banded: BTreeMap::new(), encoding_notes, now };
        repricing.read_table(&table, &plans)?;
        Ok(repricing)
    }

    fn read_table(
        &mut self,
        table: &SharedPrices<'_>,
        plans: &BTreeMap<String, Plan>,
    ) -> Result<(), ScheduleError> {
        let standards = Standards::new(&self.programme);
        let mut priced = Vec::new();
        for standard in self.options.chosen_halls(&standards)? {
            let mut hall = standard.hall.clone();
            let from = standard.first_day(self.options.from, self.now);
            let current =
                standard.complete(from.map_or(&standard.standard.prices, |day| standard.standard.on(day)));

            let rows = table.rows_for(&hall, &plans[&hall.plan], &current).map_err(|it| table.error(it))?;
            let Some(mut rows) = rows else {
                if self.options.all_halls {
                    continue;
                }
                return Err(table.no_rows_error(&hall));
            };

            hall.bands = rows.over(&hall, &current).map_err(|it| table.error(it))?;
            hall.price_group = rows.group.clone();
            check_fully_priced(&hall)?;
            let showings = standard.in_period(from, self.now);
            self.banded
                .extend(price_bands(showings, standard, &hall, &mut rows).map_err(|it| table.error(it))?);
            priced.push(hall);
        }

        for hall in priced {
            let own =
                self.programme.halls.iter_mut().find(|it| it.plan == hall.plan && it.venue == hall.venue);
            if let Some(own) = own {
                *own = hall;
            }
        }
        Ok(())
    }

    pub fn venues(&self) -> BTreeSet<Option<String>> {
        let chosen = self.programme.halls.iter().filter(|hall| hall.table_standard().is_some());
        chosen.map(|hall| hall.venue.clone()).collect()
    }

    /// Works out the change. `other_openings` are those at the same venues that this command does not change.
    pub fn plan(&self, other_openings: &[OtherOpening]) -> PlannedRepricing {
        let standards = Standards::new(&self.programme);
        let occupancy = Occupancy::new(other_openings);
        let mut findings = Findings::new(&self.programme);
        let mut batch = Batch::default();
        let mut changed = Vec::new();
        let mut repriced = Vec::new();
        let mut kept = Vec::new();

        for standard in standards.all() {
            let Some(table) = standard.hall.table_standard() else { continue };
            let from = standard.first_day(self.options.from, self.now);
            let change = standard.change_to(table, from);

            let at_standard =
                standard.following(from, self.now).map(|old| with_new_standard(old, standard, table));
            let banded = standard.in_period(from, self.now).filter_map(|old| self.with_new_band(old));
            let own =
                BTreeMap::from_iter(at_standard.flatten().chain(banded).map(|it| (it.showing.clone(), it)));
            if change.is_some() || !own.is_empty() {
                kept.extend(standard.upcoming(self.now).filter(|it| !own.contains_key(&it.showing)));
                findings.check_bands(standard, standard.in_period(from, self.now));
            }
            for (band, prices) in band_changes(standard, &own) {
                let change = StandardChange { from, ..prices };
                findings.later_weeks.extend(LaterWeek::find(
                    standard,
                    Some(band),
                    &change,
                    self.now,
                    &occupancy,
                ));
            }
            repriced.extend(own.into_values());

            findings.add_hall(standard, change.as_ref());
            if let Some(change) = change {
                findings.later_weeks.extend(LaterWeek::find(standard, None, &change, self.now, &occupancy));
                batch.change_standard(standard.hall, &change);
                changed.push((standard, change));
            }
        }

        repriced.sort_by_key(|it| it.starts_at);
        repriced.iter().for_each(|showing| batch.reprice(showing));
        findings.problems.extend(self.mistyped_bands(&repriced, &standards));
        findings.check_structure(&changed, self.options);

        PlannedRepricing {
            preview: preview::describe_repricing(&self.programme, &changed, &repriced, &kept),
            repriced: repriced.len(),
            kept: kept.len(),
            notes: self.notes(&changed, &findings, &standards, &occupancy),
            requests: batch.into_requests(&standards),
            findings,
        }
    }

    fn with_new_band(&self, old: &ScheduledShowing) -> Option<ScheduledShowing> {
        let (band, prices) = self.banded.get(&old.showing).filter(|(_, prices)| *prices != old.prices)?;
        Some(ScheduledShowing { prices: prices.clone(), band: Some(band.clone()), ..old.clone() })
    }

    fn mistyped_bands(&self, repriced: &[ScheduledShowing], standards: &Standards<'_>) -> Vec<String> {
        let mut warnings = Warnings::new(&self.programme);
        let used = self.banded.values().map(|(band, _)| band);
        warn_of_mistyped_bands(used, &Vec::from_iter(repriced), standards, &mut warnings);
        warnings.finish().iter().map(preview::warning).collect()
    }

    fn notes(
        &self,
        changed: &[(&HallStandard<'_>, StandardChange)],
        findings: &Findings,
        standards: &Standards<'_>,
        occupancy: &Occupancy<'_>,
    ) -> Vec<String> {
        let halls = || changed.iter().map(|(standard, _)| standard.hall);
        let openings = halls().flat_map(|hall| occupancy.openings_in(&hall.room(), self.now));
        let other_layouts = standards.all().filter(|other| {
            other.hall.table_standard().is_none()
                && other.upcoming(self.now).next().is_some()
                && halls().any(|hall| hall.room() == other.hall.room())
        });
        let later = changed.iter().filter_map(|(standard, change)| standard.next_change(change.from));

        let notes = [
            list_with_remedy(
                "other standard prices are stated for later, and still apply",
                later.map(|it| format!("{} from {}", price_list(&it.prices), it.from)),
                "to change them, run the command with --from and that day",
            ),
            list_with_remedy(
                "the showings of these bands keep their prices, because the table lacks them",
                findings.unchanged_bands.iter().map(|band| format!("`{band}`")),
                "to change them, add their rows to the table",
            ),
            list_with_remedy(
                "the halls' plans with other prices are not changed",
                other_layouts.map(|it| format!("`{}`", it.hall.plan)),
                "if one of them needs these prices, name it with --hall",
            ),
            list_with_remedy(
                "the other openings that use the halls are not changed",
                openings.map(|id| format!("`{id}`")),
                "if one of them needs these prices, name it with --opening",
            ),
        ];
        self.encoding_notes.iter().cloned().chain(notes.into_iter().flatten()).collect()
    }
}

/// Prices the `showings` that record one of the bands which `hall` has read. What the table omits altogether, such as the
/// youth price in a table with one column, stays as the showing has it.
fn price_bands<'s>(
    showings: impl Iterator<Item = &'s ScheduledShowing>,
    standard: &HallStandard<'_>,
    hall: &Hall,
    rows: &mut HallRows,
) -> Result<BTreeMap<String, (String, Prices)>, Vec<ImportError>> {
    let mut by_old_prices = Vec::<(&Prices, BTreeMap<String, Prices>)>::new();
    let mut priced = BTreeMap::new();
    for showing in showings {
        let Some(PriceBasis::Band(recorded)) = &showing.price_basis else { continue };
        let Some(band) = hall.bands.keys().find(|name| band_key(name) == band_key(recorded)) else {
            continue;
        };

        let old = standard.complete(&showing.prices);
        if by_old_prices.iter().all(|(known, _)| **known != showing.prices) {
            by_old_prices.push((&showing.prices, rows.over(hall, &old)?));
        }
        let bands = by_old_prices.iter().find(|(known, _)| **known == showing.prices).map(|(_, bands)| bands);
        if let Some(new) = bands.and_then(|bands| bands.get(band)) {
            let prices =
                if standard.complete(new) == old { showing.prices.clone() } else { hall.overrides(new) };
            priced.insert(showing.showing.clone(), (band.clone(), prices));
        }
    }
    Ok(priced)
}

/// Returns each band's old and new prices in the last of its showings that is `repriced`.
fn band_changes<'s>(
    standard: &HallStandard<'_>,
    repriced: &'s BTreeMap<String, ScheduledShowing>,
) -> BTreeMap<&'s String, StandardChange> {
    BTreeMap::from_iter(standard.showings.iter().filter_map(|old| {
        let new = repriced.get(&old.showing)?;
        let band = new.band.as_ref()?;
        Some((band, standard.hall.difference(standard.complete(&old.prices), standard.complete(&new.prices))))
    }))
}

/// Returns `None` if there are no `items`.
fn list_with_remedy(cause: &str, items: impl Iterator<Item = String>, remedy: &str) -> Option<String> {
    let items = short_list(BTreeSet::from_iter(items).into_iter());
    (!items.is_empty()).then(|| format!("{cause}: {}\n  {remedy}", escape_line(&items)))
}

/// Returns the showing with the `table`'s standard prices, unless it has them already.
fn with_new_standard(
    old: &ScheduledShowing,
    standard: &HallStandard<'_>,
    table: &Prices,
) -> Option<ScheduledShowing> {
    let standard_seats = &standard.standard.on(old.day()).seat_prices;
    let mut own_seats = old.prices.seat_prices.clone();
    own_seats.retain(|seat, price| standard_seats.get(seat) != Some(price));

    let mut prices = standard.hall.overrides(table);
    prices.seat_prices.extend(own_seats);
    let differs = standard.complete(&prices) != standard.complete(&old.prices);
    differs.then(|| ScheduledShowing { prices, price_basis: Some(PriceBasis::Standard), ..old.clone() })
}

fn check_fully_priced(hall: &Hall) -> Result<(), ScheduleError> {
    match hall.table_standard() {
        Some(table) if !hall.is_priced_with(table) => {
            Err(ScheduleError::Invalid(escape_line(hall.unpriced_seats_error(table))))
        }
        _ => Ok(()),
    }
}
