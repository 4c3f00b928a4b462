//! Keeps an instance from sending a takeover over another instance's that it has not read yet.

use usher_events::time::Timestamp;
use usher_log::record::Offset;

/// The longest wait for records that are known to exist, while the consumer group confirms the assignment.
const READ_TIMEOUT_S: u32 = 5;
/// For how long an end offset shows that nobody else has taken over.
const END_OFFSET_VALID_S: u32 = 1;

/// What this instance knows about others that may own the partition.
#[derive(Debug, Default)]
pub(crate) struct Rivals {
    /// Whether this instance has contact with the consumer group, or `None` if there is no group.
    has_group_contact: Option<bool>,
    /// An end offset beyond this writer's own records, and when it was seen.
    foreign_end: Option<(Offset, Timestamp)>,
    /// The result of the latest lookup of the end offset, and when it was seen.
    latest_end: Option<(Offset, Timestamp)>,
}

impl Rivals {
    pub(crate) fn set_group_contact(&mut self, has_contact: bool) {
        self.has_group_contact = Some(has_contact);
    }

    pub(crate) fn are_possible(&self) -> bool {
        self.has_group_contact.is_some()
    }

    /// Whether the group may have assigned the partition to another instance without telling this one.
    pub(super) fn is_assignment_stale(&self) -> bool {
        self.has_group_contact == Some(false)
    }

    pub(crate) fn record_foreign_records(&mut self, end: Offset, now: Timestamp) {
        self.foreign_end = Some((end, now));
        self.latest_end = None;
    }

    pub(super) fn record_end(&mut self, end: Offset, now: Timestamp) {
        self.latest_end = Some((end, now));
    }

    pub(crate) fn forget_times(&mut self) {
        *self = Self { has_group_contact: self.has_group_contact, ..Self::default() };
    }

    /// The earliest time for a takeover after reading up to `position`, or `None` if more must be known first.
    pub(super) fn earliest_takeover(&self, position: Offset, now: Timestamp) -> Option<Timestamp> {
        if self.is_assignment_stale() {
            let (end, seen_at) = self.latest_end?;
            return (position >= end && now <= seen_at.plus_s(END_OFFSET_VALID_S)).then_some(seen_at);
        }
        let unread = self.foreign_end.filter(|(end, _)| self.are_possible() && position < *end);
        Some(unread.map_or(Timestamp(i64::MIN), |(_, seen_at)| seen_at.plus_s(READ_TIMEOUT_S)))
    }
}
