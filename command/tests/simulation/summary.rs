//! Counts of notable situations, which show that the simulation exercises each of them.

/// How often each notable situation, such as a takeover or a refund, occurred in simulation runs.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct CoverageCounts {
    pub(crate) records: u64,
    pub(crate) takeovers: u64,
    pub(crate) void_records: u64,
    pub(crate) replies: u64,
    pub(crate) bookings: u64,
    pub(crate) refunds: u64,
    /// Bookings of holds that had expired.
    pub(crate) late_bookings: u64,
    pub(crate) cancelled_bookings: u64,
    /// Holds that expired.
    pub(crate) expired_holds: u64,
    /// Admissions that expired unused.
    pub(crate) missed_admissions: u64,
    pub(crate) closed_openings: u64,
    /// Commands that were refused because the opening was archived.
    pub(crate) archived_refusals: u64,
    /// Takeovers by a different process than the previous owner.
    pub(crate) owner_changes: u64,
    /// The number of success or refusal replies that were delivered as part of a batch.
    pub(crate) batched_replies: u64,
    /// The number of commands that an owner accepted after the consumer group had revoked its partition.
    pub(crate) commands_during_handover: u64,
    /// The number of queue receipts that were issued by an instance that does not own the partition.
    pub(crate) follower_receipts: u64,
    /// Commands that were refused because their key is for another venue.
    pub(crate) other_venues: u64,
    /// Cancellations that were refused under the visitor's rules.
    pub(crate) late_cancellations: u64,
    /// Calls of visitors who waited for a venue.
    pub(crate) calls: u64,
    /// How often an owner was without service for more than ten seconds.
    pub(crate) outages: u64,
}

impl CoverageCounts {
    pub(crate) fn add(&mut self, other: &Self) {
        self.records += other.records;
        self.takeovers += other.takeovers;
        self.void_records += other.void_records;
        self.replies += other.replies;
        self.bookings += other.bookings;
        self.refunds += other.refunds;
        self.late_bookings += other.late_bookings;
        self.cancelled_bookings += other.cancelled_bookings;
        self.expired_holds += other.expired_holds;
        self.missed_admissions += other.missed_admissions;
        self.closed_openings += other.closed_openings;
        self.archived_refusals += other.archived_refusals;
        self.owner_changes += other.owner_changes;
        self.batched_replies += other.batched_replies;
        self.commands_during_handover += other.commands_during_handover;
        self.follower_receipts += other.follower_receipts;
        self.other_venues += other.other_venues;
        self.late_cancellations += other.late_cancellations;
        self.calls += other.calls;
        self.outages += other.outages;
    }
}
