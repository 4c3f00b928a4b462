//! Plans what a valid schedule does besides changing showings: it blocks seats, and changes standard prices.

use std::collections::HashSet;

use usher_events::time::Timestamp;

use super::Comparison;
use crate::schedule::size::SizeError;
use crate::schedule::warnings::Concern;
use crate::schedule::{Change, ScheduleCheck, blocks, requests};

impl Comparison<'_> {
    /// Fills in `requests` and `standard_changes`.
    pub(super) fn plan_requests(
        &mut self,
        check: &mut ScheduleCheck,
        now: Timestamp,
    ) -> Result<(), SizeError> {
        let Self { programme, options, answers, .. } = *self;
        let imported = || check.showings.iter().filter(|line| line.is_imported());
        let repriced = imported().filter(|line| line.fields.contains(&"prices"));
        let repriced = HashSet::<_>::from_iter(repriced.map(|line| &line.showing.showing));

        let mut records = Vec::new();
        if programme.accepts_records() {
            // A table leaves out the halls that the file does not use, because each hall may have a table of its own.
            for (standard, mut showings) in self.standards.group(imported().map(|line| &line.showing)) {
                let table = standard.hall.bands.get("").filter(|_| !answers.one_off_prices);
                let change = table.and_then(|prices| standard.change_to(prices));
                if change.as_ref().is_some_and(|it| standard.looks_one_off(it, &showings, &check.removed)) {
                    showings.iter().for_each(|showing| self.warnings.add(Concern::NewStandard, showing));
                }

                showings.retain(|it| repriced.contains(&it.showing));
                records.extend(standard.record_after(change.as_ref(), &showings, &check.removed, now));
                check.standard_changes.extend(change);
            }
        }
        if !programme.is_published() {
            return Ok(());
        }

        let showings = imported()
            .map(|line| (&line.showing, line.change == Change::New || line.fields.contains(&"cancelled")));
        let seats = blocks::requests(showings, &self.standards, answers.single_blocks, &mut self.warnings)?;
        check.requests = requests::for_import(check, programme, options, answers);
        check.requests.extend(seats);
        check.requests.extend(records.into_iter().map(requests::record_request));
        Ok(())
    }
}
