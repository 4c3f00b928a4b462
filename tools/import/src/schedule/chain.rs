//! Splits a chain's schedule by venue, so that each part can be imported into an opening of its own.

use std::collections::BTreeSet;
use std::sync::Arc;

use usher_events::time::Timestamp;

use super::changes::Comparison;
use super::halls::Room;
use super::rows::Entry;
use super::times::LocalTimes;
use super::{Programme, ScheduleCheck, ScheduleOptions};
use crate::files::{InputFile, MAX_ERRORS};

/// The rows of a chain's schedule that go into one opening.
pub(super) struct VenueRows {
    pub(super) entries: Vec<Entry>,
    times: Vec<LocalTimes>,
    /// The halls in the whole schedule. The price table may name any of them.
    pub(super) chain_halls: Arc<BTreeSet<Room>>,
}

impl std::fmt::Debug for VenueRows {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} rows", self.entries.len())
    }
}

impl VenueRows {
    pub(super) fn check(
        &self,
        options: &ScheduleOptions,
        programme: &Programme,
        now: Timestamp,
    ) -> ScheduleCheck {
        let mut entries = self.entries.clone();
        let mut check = match super::films::identify(&mut entries, programme) {
            Ok(()) => Comparison::new(programme, options, &entries).run(&entries, &self.times, now),
            Err(faults) => ScheduleCheck { faults, ..ScheduleCheck::default() },
        };

        check.faults.truncate(MAX_ERRORS);
        check.faults.iter_mut().for_each(|error| error.file = InputFile::Schedule);
        check
    }
}
