//! Plans the requests for a valid schedule, and what its price table does to the standard prices.

use std::cell::LazyCell;

use usher_halls::price_differences;

use super::Comparison;
use super::mistyped_bands::warn_of_mistyped_bands;
use super::table::{PurposeGuess, warn_of_outdated_table, warn_of_shared_bands};
use crate::schedule::options::TablePurpose;
use crate::schedule::size::SizeError;
use crate::schedule::warnings::Concern;
use crate::schedule::{ScheduleCheck, requests};

impl Comparison<'_> {
    /// Fills in `requests`, `standard_changes` and `table_differences`.
    pub(super) fn plan_requests(&mut self, check: &mut ScheduleCheck) -> Result<(), SizeError> {
        let Self { programme, options, .. } = *self;
        warn_of_mistyped_bands(check, &self.standards, &mut self.warnings);

        if programme.knows_standards() {
            self.plan_standards(check);
        }
        if programme.is_published() {
            check.requests = requests::for_import(check, programme, &self.standards, options)?;
        }
        Ok(())
    }

    /// A table leaves out the halls that the file does not use, because each hall may have a table of its own.
    fn plan_standards(&mut self, check: &mut ScheduleCheck) {
        let imported = check.showings.iter().filter(|line| line.is_imported());
        let used = self.standards.group(imported.map(|line| &line.showing));

        let stated_purpose = self.options.table_purpose();
        if stated_purpose == Some(TablePurpose::BandsOnly) {
            warn_of_outdated_table(&used, &mut self.warnings);
            warn_of_shared_bands(&used, &mut self.warnings);
        }

        let guess = LazyCell::new(|| PurposeGuess::new(check, &self.standards));
        let mut changes = Vec::new();
        let mut differences = Vec::new();
        for (standard, showings) in used {
            let difference = standard.table_difference();
            let purpose = match (stated_purpose, &difference) {
                (Some(purpose), _) => purpose,
                (None, None) => TablePurpose::NewStandard,
                (None, Some(difference)) => {
                    let purpose = guess.purpose(standard, difference);
                    let amounts = price_differences(&difference.before, &difference.after);
                    let concern = match purpose {
                        TablePurpose::NewStandard => Concern::NewStandard(amounts),
                        TablePurpose::OneOff | TablePurpose::BandsOnly => Concern::OneOffPrices(amounts),
                    };
                    self.warnings.add_all(concern, &showings);
                    purpose
                }
            };
            changes.extend(standard.change_for(purpose));
            differences.extend(difference);
        }

        drop(guess);
        check.standard_changes = changes;
        check.table_differences = differences;
    }
}
