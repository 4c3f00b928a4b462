//! Reads the price table for each hall, and finds the price problems that only the command line can see, because it reads
//! the table and the earlier opening itself.

use std::collections::HashSet;

use usher_events::prices::Prices;
use usher_halls::{is_same_list, price_differences};
use usher_text::user_text::escape_line;

use super::PreparedHalls;
use crate::prices::TableMapping;
use crate::schedule::halls::Room;
use crate::schedule::options::TablePurpose;
use crate::schedule::preview::PRICES_REMEDY;
use crate::schedule::shared_prices::{SharedPrices, UnusedGroups, all_categories};
use crate::schedule::standard_changes::withdrawal_problem;
use crate::schedule::standards::Standards;
use crate::schedule::{Hall, ImportFiles, ScheduleCheck, ScheduleError};

/// Returns whether the import gives any showing in `hall` the standard prices, or has no showing there to tell by.
fn relies_on_standard(check: &ScheduleCheck, hall: &Hall) -> bool {
    let mut lines =
        check.showings.iter().filter(|it| it.is_imported() && it.showing.plan == hall.plan).peekable();
    lines.peek().is_none() || lines.any(|line| line.showing.band.as_deref().is_none_or(str::is_empty))
}

impl PreparedHalls {
    /// Gives each hall the bands of `--prices`. A new hall without prices also gets the standard ones in its plan.
    pub(in crate::schedule) fn read_table(
        &mut self,
        files: &ImportFiles,
        mapping: &TableMapping,
    ) -> Result<(), ScheduleError> {
        let Some(path) = &files.prices else { return files.options.check_needs_no_table() };
        let table = SharedPrices {
            file: files.price_file.open(path, mapping)?,
            path,
            hints: &files.hints,
            mapping,
            categories: all_categories(self.plans.values()),
            is_for_chain: files.rows.is_some(),
        };
        self.encodings.add(path, table.file.encoding());

        let is_one_off = files.options.table_purpose() == Some(TablePurpose::OneOff);
        let standards = Standards::new(&self.programme);
        let current = Vec::from_iter(self.programme.halls.iter().map(|hall| {
            standards.at(&hall.plan, hall.venue.as_ref()).map_or_else(Default::default, |it| {
                let later = Vec::from_iter(it.standard.later.iter().map(|later| it.complete(&later.prices)));
                (it.complete_standard(), later, it.showings.is_empty())
            })
        }));

        for (hall, (current, later, is_unused)) in self.programme.halls.iter_mut().zip(current) {
            let Some(plan) = self.plans.get_mut(&hall.plan) else { continue };
            let read = table.rows_for(hall, plan, &current).and_then(|rows| {
                let Some(mut rows) = rows else { return Ok(None) };
                let bands = match is_one_off {
                    true => rows.over(hall, &Prices::default())?,
                    false => rows.over_any(hall, &current, &later)?,
                };
                Ok(Some((rows.group, bands)))
            });

            match read {
                Ok(Some(read)) => (hall.price_group, hall.bands) = read,
                // An event must not sell at the hall's usual prices because its table leaves the hall out.
                Ok(None) if is_one_off => drop(hall.bands.insert(String::new(), Prices::default())),
                Ok(None) => {}
                Err(faults) if is_unused => {
                    drop(self.table_errors.insert(hall.plan.clone(), self.encodings.error(path, faults)))
                }
                Err(faults) => return Err(self.encodings.error(path, faults)),
            }

            let takes_table = hall.is_from_file() && hall.prices.is_empty() && !is_one_off;
            if let Some(standard) = hall.table_standard().filter(|_| takes_table).cloned() {
                hall.set_plan_prices(plan, standard);
                hall.is_priced_by_table = true;
            }
        }

        let has_rows = |hall: &Hall| table.file.group_for(&hall.place_names()).is_some();
        match self.programme.halls.first() {
            Some(hall) if !table.is_for_chain && !self.programme.halls.iter().any(has_rows) => {
                Err(table.no_rows_error(hall))
            }
            _ => Ok(()),
        }
    }

    /// Fails if the price table fits no hall, or does not fit one that the schedule uses.
    pub(in crate::schedule) fn check_table(&mut self, check: &ScheduleCheck) -> Result<(), ScheduleError> {
        let fits_none = self.programme.halls.iter().all(|hall| hall.bands.is_empty());
        self.table_errors
            .retain(|plan, _| fits_none || check.showings.iter().any(|it| it.showing.plan == *plan));
        self.table_errors.pop_first().map_or(Ok(()), |(_, error)| Err(error))
    }

    /// Returns each problem with its answer.
    pub(in crate::schedule) fn price_problems(
        &self,
        check: &ScheduleCheck,
        files: &ImportFiles,
    ) -> Vec<String> {
        let purpose = files.options.table_purpose();
        let mut problems = self.doubts(check, purpose);
        problems.extend(self.outdated_prices(check, purpose));
        problems.extend(
            withdrawal_problem(check.standard_changes.iter()).filter(|_| !files.options.withdraw_tickets),
        );
        problems.extend(self.unused_rows(check, files).filter(|_| !files.options.ignore_unused_rows));
        problems
    }

    /// Reports the doubts about the standard prices of copied halls, unless the price table settles them.
    fn doubts(&self, check: &ScheduleCheck, purpose: Option<TablePurpose>) -> Vec<String> {
        let open =
            self.doubts.iter().map(|(at, doubt)| (&self.programme.halls[*at], doubt)).filter(|(hall, _)| {
                let is_settled = hall.table_standard().is_some_and(|table| match purpose {
                    Some(TablePurpose::OneOff) => false,
                    _ if check.standard_changes.iter().any(|it| it.is_about(hall)) => true,
                    _ => {
                        let mut later = hall.inherited_facts.later.iter().map(|it| &it.prices);
                        is_same_list(table, &hall.prices)
                            || later.any(|prices| is_same_list(table, prices))
                            || !relies_on_standard(check, hall)
                    }
                });
                !is_settled
            });

        Vec::from_iter(open.map(|(hall, doubt)| {
            let opening = hall.origin.as_deref().unwrap_or_default();
            let cause = escape_line(format!("{} in `{opening}`: {doubt}", hall.place_name()));
            format!("{cause}\n  {PRICES_REMEDY}")
        }))
    }

    /// Reports the halls that keep prices which the earlier opening has changed.
    fn outdated_prices(&self, check: &ScheduleCheck, purpose: Option<TablePurpose>) -> Vec<String> {
        Vec::from_iter(self.earlier_standards.iter().filter_map(|(at, standard)| {
            let hall = &self.programme.halls[*at];
            let own = hall.stated.as_ref().map_or(&hall.prices, |stated| &stated.standard.prices);
            let is_stated = check.standard_changes.iter().any(|it| it.is_about(hall))
                || (purpose == Some(TablePurpose::NewStandard) && hall.table_standard().is_some());
            if is_stated || !standard.is_ordinary(own) || is_same_list(own, &standard.prices) {
                return None;
            }

            let change = price_differences(own, &standard.prices);
            let cause = format!(
                "{}: the draft lacks a price change of the earlier opening: {change}",
                hall.place_name()
            );
            Some(format!("{}\n  {PRICES_REMEDY}", escape_line(&cause)))
        }))
    }

    /// A hall that takes its prices from the table has nothing to compare them with, so a mistyped `Hall` would give it
    /// the general rows unnoticed.
    fn unused_rows(&self, check: &ScheduleCheck, files: &ImportFiles) -> Option<String> {
        let is_one_off = files.options.table_purpose() == Some(TablePurpose::OneOff);
        let priced = check.showings.iter().filter(|line| line.sets_prices());
        let plans = HashSet::<_>::from_iter(priced.map(|line| &line.showing.plan));
        let takes_table = |hall: &&Hall| {
            (plans.contains(&hall.plan) && (is_one_off || hall.is_priced_by_table))
                || check.standard_changes.iter().any(|it| it.is_about(hall))
        };
        let halls = &self.programme.halls;
        let takers =
            Vec::from_iter(halls.iter().filter(takes_table).map(|it| (it.place_names(), &it.price_group)));
        if takers.is_empty() {
            return None;
        }

        let chain = files.rows.as_ref().map(|rows| &rows.chain_halls);
        let is_in_chain = |(venue, hall): &Room| {
            let mut from_venue =
                chain.into_iter().flat_map(|halls| halls.range((venue.clone(), hall.clone())..));
            if files.rows.as_ref().is_some_and(|rows| rows.other_venues.contains(venue)) {
                true
            } else if venue.is_empty() {
                from_venue.any(|(_, other)| hall.is_empty() || other == hall)
            } else {
                from_venue.next().is_some_and(|(at, other)| at == venue && (hall.is_empty() || other == hall))
            }
        };

        let places = Vec::from_iter(halls.iter().map(Hall::place_names));
        let unused = UnusedGroups::new(files.price_file.get()?, places.iter(), is_in_chain);
        unused.problem(takers.iter().map(|(place, group)| (place, *group)), chain.is_some())
    }
}
