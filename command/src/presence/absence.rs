//! Notices that most of a queue has fallen silent while other requests still arrive.
//!
//! This only alerts. If it gave grace, a script could stop the queue by joining and falling silent.

use std::collections::VecDeque;

use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::Partition as PartitionId;

use super::table::PresenceTable;
use super::{PartitionPresence, Presence};
use crate::writer::PartitionState;

const MIN_MISSING_VISITORS: usize = 30;
/// A visitor whose heartbeat is this late is missing. At the front, that is shortly before they are marked away.
const MISSING_AFTER_S: u32 = 15;
/// Longer than the default heartbeat interval at the back of a queue.
const WINDOW_S: u32 = 300;
const SAMPLE_INTERVAL_S: u32 = 5;

/// One opening's recent attendance.
#[derive(Debug, Default)]
pub(super) struct Attendance {
    samples: VecDeque<Sample>,
    /// How many visitors are missing, if they are the majority.
    missing_majority: Option<usize>,
}

#[derive(Debug)]
struct Sample {
    tick: u32,
    present: usize,
    ticket_count: usize,
}

impl Attendance {
    fn sample(&mut self, table: &PresenceTable, tick: u32) {
        let window_start = tick.saturating_sub(WINDOW_S);
        let overdue_before = tick.saturating_sub(MISSING_AFTER_S);
        let missing = table.count_due(&(window_start..overdue_before), usize::MAX);
        let present = table.count_due(&(overdue_before..u32::MAX), usize::MAX);
        let ticket_count = table.ticket_count();

        // Those who have had their turn count too. Otherwise the few who gave up would outnumber a queue that empties.
        self.samples.retain(|sample| sample.tick >= window_start);
        self.samples.push_back(Sample { tick, present, ticket_count });
        let waited = self.samples.iter().map(|sample| sample.present + ticket_count - sample.ticket_count);
        let waited = waited.fold(missing + present, usize::max);

        self.missing_majority = (missing >= MIN_MISSING_VISITORS && 2 * missing > waited).then_some(missing);
    }
}

impl Presence {
    /// Call this once per tick.
    pub(crate) fn sample_attendance(&self) {
        let tick = self.now_tick();
        if tick.is_multiple_of(SAMPLE_INTERVAL_S) {
            for (_, table) in self.tables().filter(|(_, table)| table.ticket_count() > 0) {
                table.attendance.lock().sample(&table, tick);
            }
        }
    }

    /// The openings in which most visitors are missing, and how many. An outage has an alert of its own.
    pub(crate) fn mass_absences(&self, partition: PartitionId) -> Vec<(OpeningId, usize)> {
        let slot = self.partition(partition).filter(|_| !self.contact.is_in_outage());
        let selling =
            slot.into_iter().flat_map(PartitionPresence::tables).filter(|(_, table)| !table.is_sold_out());

        selling
            .filter_map(|(opening, table)| Some((opening, table.attendance.lock().missing_majority?)))
            .collect()
    }

    /// Notes which of a partition's openings are sold out, because visitors who leave those raise no alert.
    pub(crate) fn mark_sold_out(&self, partition: PartitionId, state: &PartitionState, now: Timestamp) {
        for (opening, table) in self.partition(partition).into_iter().flat_map(PartitionPresence::tables) {
            if table.ticket_count() > 0
                && let Some(chained) = state.openings.get(&opening)
            {
                table.set_sold_out(chained.opening.is_sold_out(now));
            }
        }
    }
}
