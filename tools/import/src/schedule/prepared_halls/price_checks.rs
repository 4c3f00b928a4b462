//! Warnings and notes about prices that only the command line can give, because it reads the table and the earlier
//! opening itself.

use std::collections::{BTreeMap, HashSet};

use usher_halls::{is_same_list, price_differences, price_list, short_list};

use super::PreparedHalls;
use crate::schedule::options::TablePurpose;
use crate::schedule::preview::PRICES_REMEDY;
use crate::schedule::standards::Standards;
use crate::schedule::{Hall, ScheduleCheck};
use crate::text::sanitize;

/// Returns the bands of the showings that are imported into `hall`. The standard prices have the empty name.
fn bands_in<'a>(check: &'a ScheduleCheck, hall: &Hall) -> HashSet<&'a str> {
    let lines = check.showings.iter().filter(|it| it.is_imported() && it.showing.plan == hall.plan);
    lines.map(|line| line.showing.band.as_deref().unwrap_or_default()).collect()
}

impl PreparedHalls {
    pub(in crate::schedule) fn check_prices(&mut self, check: &ScheduleCheck, purpose: Option<TablePurpose>) {
        self.report_doubts(check, purpose);
        self.warn_of_outdated_prices(check);
        if purpose != Some(TablePurpose::BandsOnly) {
            self.note_inherited_amounts(check);
        }
    }

    /// Reports the doubts about the standard prices of copied halls, unless the price table settles them.
    fn report_doubts(&mut self, check: &ScheduleCheck, purpose: Option<TablePurpose>) {
        for (at, doubt) in std::mem::take(&mut self.doubts) {
            let hall = &self.programme.halls[at];
            let is_settled = hall.bands.get("").is_some_and(|table| match purpose {
                None | Some(TablePurpose::NewStandard) => true,
                Some(TablePurpose::OneOff) => false,
                Some(TablePurpose::BandsOnly) => {
                    let bands = bands_in(check, hall);
                    is_same_list(table, &hall.prices) || !(bands.is_empty() || bands.contains(""))
                }
            });
            if is_settled {
                continue;
            }

            let opening = hall.origin.as_deref().unwrap_or_default();
            let cause = sanitize(&format!("{} in `{opening}`: {doubt}", hall.place_name()));
            self.warnings.push(format!("{cause}\n  {PRICES_REMEDY}"));
        }
    }

    /// Warns of the halls that keep prices which the earlier opening has changed.
    fn warn_of_outdated_prices(&mut self, check: &ScheduleCheck) {
        for (at, standard) in std::mem::take(&mut self.earlier_standards) {
            let hall = &self.programme.halls[at];
            let own = hall.stated.as_ref().map_or(&hall.prices, |stated| &stated.standard.prices);
            let is_changed = check.standard_changes.iter().any(|it| it.is_about(hall));
            if !is_changed && standard.is_ordinary(own) && !is_same_list(own, &standard.prices) {
                let change = price_differences(own, &standard.prices);
                let cause = format!(
                    "{}: the draft lacks a price change of the earlier opening: {change}",
                    hall.place_name()
                );
                self.warnings.push(format!("{}\n  {PRICES_REMEDY}", sanitize(&cause)));
            }
        }
    }

    /// A concert's table with one column would otherwise sell youth tickets at a film's price, and nobody would notice.
    fn note_inherited_amounts(&mut self, check: &ScheduleCheck) {
        let standards = Standards::new(&self.programme);
        let mut halls = BTreeMap::<_, Vec<_>>::new();
        for difference in &check.table_differences {
            let Some(standard) = standards.at(&difference.plan, difference.venue.as_ref()) else { continue };
            let amounts = price_list(&standard.hall.inherited);
            if !amounts.is_empty() {
                halls.entry(amounts).or_default().push(standard.hall.place_name());
            }
        }

        self.notes.extend(halls.into_iter().map(|(amounts, halls)| {
            let cause = format!(
                "the price table omits these amounts, so they come from the standard prices of {}: {amounts}",
                short_list(halls.into_iter())
            );
            format!(
                "{}\n  to change them, add them to the table; to stop selling a ticket type, give it a column of dashes",
                sanitize(&cause)
            )
        }));
    }
}
