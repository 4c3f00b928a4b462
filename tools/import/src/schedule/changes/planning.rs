//! Plans what a valid schedule does besides changing showings: it blocks seats, and changes standard prices.

use std::cell::LazyCell;
use std::collections::HashSet;

use usher_events::time::Timestamp;
use usher_halls::{HallRecord, price_differences};

use super::Comparison;
use super::mistyped_bands::warn_of_mistyped_bands;
use super::table::{PurposeGuess, warn_of_outdated_table, warn_of_shared_bands};
use crate::schedule::options::TablePurpose;
use crate::schedule::size::SizeError;
use crate::schedule::standard_changes::StandardChange;
use crate::schedule::warnings::Concern;
use crate::schedule::{Change, ScheduleCheck, blocks, requests};

#[derive(Default)]
struct PlannedStandards {
    changes: Vec<StandardChange>,
    table_differences: Vec<StandardChange>,
    records: Vec<HallRecord>,
}

impl Comparison<'_> {
    /// Fills in `requests`, `standard_changes` and `table_differences`.
    pub(super) fn plan_requests(
        &mut self,
        check: &mut ScheduleCheck,
        now: Timestamp,
    ) -> Result<(), SizeError> {
        let Self { programme, options, .. } = *self;
        warn_of_mistyped_bands(check, &self.standards, &mut self.warnings);

        let PlannedStandards { changes, table_differences, records } = if programme.accepts_records() {
            self.plan_standards(check, now)
        } else {
            PlannedStandards::default()
        };
        check.standard_changes = changes;
        check.table_differences = table_differences;
        if !programme.is_published() {
            return Ok(());
        }

        let imported = check.showings.iter().filter(|line| line.is_imported());
        let showings = imported
            .map(|line| (&line.showing, line.change == Change::New || line.fields.contains(&"cancelled")));
        let seats = blocks::requests(showings, &self.standards, options.single_blocks, &mut self.warnings)?;
        check.requests = requests::for_import(check, programme, options);
        check.requests.extend(seats);
        check.requests.extend(records.into_iter().map(requests::record_request));
        Ok(())
    }

    /// A table leaves out the halls that the file does not use, because each hall may have a table of its own.
    fn plan_standards(&mut self, check: &ScheduleCheck, now: Timestamp) -> PlannedStandards {
        let imported = || check.showings.iter().filter(|line| line.is_imported());
        let repriced = imported().filter(|line| line.fields.contains(&"prices"));
        let repriced = HashSet::<_>::from_iter(repriced.map(|line| &line.showing.showing));
        let used = self.standards.group(imported().map(|line| &line.showing));

        let stated_purpose = self.options.table_purpose();
        if stated_purpose == Some(TablePurpose::BandsOnly) {
            warn_of_outdated_table(&used, &mut self.warnings);
            warn_of_shared_bands(&used, &mut self.warnings);
        }

        let guess = LazyCell::new(|| PurposeGuess::new(check, &self.standards));
        let mut planned = PlannedStandards::default();
        for (standard, mut showings) in used {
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
            let change = standard.change_for(purpose);

            showings.retain(|it| repriced.contains(&it.showing));
            planned.records.extend(standard.record_after(change.as_ref(), &showings, &check.removed, now));
            planned.changes.extend(change);
            planned.table_differences.extend(difference);
        }
        planned
    }
}
