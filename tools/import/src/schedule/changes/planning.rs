//! Works out what a price table does to the standard prices, and plans the requests for a valid schedule.

use std::collections::BTreeMap;

use usher_halls::{price_differences, short_list};

use super::Comparison;
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};
use crate::schedule::mistyped_bands::warn_of_mistyped_bands;
use crate::schedule::options::TablePurpose;
use crate::schedule::size::SizeError;
use crate::schedule::standard_changes::{StandardChange, flattened};
use crate::schedule::standards::HallStandard;
use crate::schedule::warnings::Concern;
use crate::schedule::{Change, ScheduleCheck, ScheduleLine, ScheduledShowing, requests};

/// Returns the showings of the halls that the file uses. A table leaves out the others, because each hall may have a
/// table of its own.
fn listed(lines: &[ScheduleLine]) -> impl Iterator<Item = &ScheduledShowing> {
    lines.iter().filter(|line| line.is_imported() || line.change == Change::Edited).map(|line| &line.showing)
}

impl Comparison<'_> {
    /// Fills in `table_differences`, and asks what the table is for if there are any.
    pub(super) fn compare_table(&mut self, check: &mut ScheduleCheck) {
        if self.programme.draft {
            return;
        }
        let used = self.standards.group(listed(&check.showings));
        check.table_differences = used.iter().filter_map(|(it, _)| it.table_difference()).collect();

        if self.options.table_purpose().is_none() && !check.table_differences.is_empty() {
            // Whether a row undoes a change by staff depends on the answer.
            self.errors.retain(|error| error.cause != Cause::StaffChanged);
            self.errors.extend(purpose_questions(&check.table_differences));
        }
    }

    /// Fills in `requests`, `standard_changes` and `replaced_standards`.
    pub(super) fn plan_requests(&mut self, check: &mut ScheduleCheck) -> Result<(), SizeError> {
        let Self { programme, options, .. } = *self;
        let priced = check.showings.iter().filter(|line| line.sets_prices()).map(|line| &line.showing);
        let named = listed(&check.showings).filter_map(|showing| showing.band.as_ref());
        warn_of_mistyped_bands(named, &Vec::from_iter(priced), &self.standards, &mut self.warnings);

        if options.table_purpose() == Some(TablePurpose::BandsOnly) {
            self.warn_of_outdated_table(check);
        }
        if programme.knows_standards() {
            self.plan_standards(check);
        }
        if programme.is_published() {
            check.requests = requests::for_import(check, programme, &self.standards, options)?;
        }
        Ok(())
    }

    fn plan_standards(&mut self, check: &mut ScheduleCheck) {
        let used = self.standards.group(listed(&check.showings));
        let changes =
            used.iter().filter_map(|(it, _)| Some((*it, it.change_for(self.options.table_purpose())?)));
        let changes = Vec::from_iter(changes);

        if self.options.table_purpose() == Some(TablePurpose::NewStandard) {
            let unchanged = self.standards.all().filter(|it| it.is_confirmed_by_table());
            let changed = changes.iter().map(|(standard, change)| standard.replaced_by(change));
            check.replaced_standards = changed.chain(unchanged.map(HallStandard::kept)).collect();
        }

        let mixed = flattened(&check.replaced_standards);
        let halls = used.iter().filter(|(standard, _)| mixed.iter().any(|it| it.is_about(standard.hall)));
        let showings = Vec::from_iter(halls.flat_map(|(_, showings)| showings.iter().copied()));
        self.warnings.add_all(Concern::MixedStandards(mixed), &showings);

        check.standard_changes = changes.into_iter().map(|(_, change)| change).collect();
    }

    /// Warns if the table's standard prices are those of none of the opening's halls.
    fn warn_of_outdated_table(&mut self, check: &ScheduleCheck) {
        if self.standards.all().any(HallStandard::is_confirmed_by_table) {
            return;
        }

        let changed = check.showings.iter().filter(|line| line.sets_prices()).map(|line| &line.showing);
        let mut differences = Vec::new();
        let mut showings = Vec::new();
        for (standard, in_hall) in self.standards.group(changed) {
            if let Some(difference) = standard.table_difference() {
                differences.push(difference);
                showings.extend(in_hall);
            }
        }
        self.warnings.add_all(Concern::OutdatedTable(differences), &showings);
    }
}

/// Returns one question for all halls that have the same amounts.
fn purpose_questions(differences: &[StandardChange]) -> Vec<ImportError> {
    let mut halls = BTreeMap::<_, Vec<_>>::new();
    for StandardChange { before, after, place, .. } in differences {
        halls.entry(price_differences(before, after)).or_default().push(place.clone());
    }

    let answers = [
        (MappingField::NewStandard, "the hall's prices from now on"),
        (MappingField::OneOffPrices, "only this file's showings"),
        (MappingField::BandsOnly, "only its bands; the hall keeps its prices"),
    ];
    Vec::from_iter(halls.into_iter().map(|(amounts, halls)| {
        ImportError::new(Cause::WhichPurpose, &[&short_list(halls.into_iter()), &amounts])
            .with_candidates(answers.map(|(field, label)| MappingCandidate::new(field, true, label)).into())
    }))
}
