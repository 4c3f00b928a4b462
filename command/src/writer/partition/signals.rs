//! What a partition learns about its surroundings, and what it reports about its own service.

use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;

use super::{ClockCheck, Partition};
use crate::writer::start::{MAX_CLOCK_SKEW_MS, check_draw_keys};

/// An observation that a partition cannot make itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Signal {
    /// Whether this instance has contact with the consumer group. The first one also tells the partition that there are
    /// other instances, and that the log has a clock of its own.
    GroupContact(bool),
    /// The writer has been unable to run since this time, because its process was suspended or its disk hung.
    SuspendedSince(Timestamp),
    /// The time of this and all later inputs is shifted by this many milliseconds.
    ClockStepped(i64),
    /// Visitors cannot reach the partition.
    VisitorsCutOff,
    /// Visitors reach the partition again.
    VisitorsBack,
    /// Visitors are still cut off, but their deadlines run again.
    GraceExhausted,
}

/// One partition's service on this instance.
#[derive(Debug, Clone, Default)]
pub struct PartitionHealth {
    /// Whether this instance should serve the partition, but does not.
    pub is_interrupted: bool,
    /// Whether the writer has been waiting for the log for seconds.
    pub is_log_silent: bool,
    /// Whether the writer's thread has stopped working. Only another thread can tell.
    pub is_writer_hung: bool,
    /// How this instance's clock compares with the log's.
    pub clock: ClockCheck,
    /// Whether it is interrupted because an opening needs a draw key that is not configured.
    pub lacks_draw_key: bool,
    /// The latest time in the log, if that is in the future.
    pub ahead_until: Option<Timestamp>,
    /// Some of the openings whose last event is in the future. Their time stands still until then.
    pub openings_ahead: Vec<OpeningId>,
}

/// Two instances can differ from the log's clock in opposite directions, so only a later time counts as the future.
const AHEAD_TOLERANCE_MS: i64 = 2 * MAX_CLOCK_SKEW_MS;
const MAX_OPENINGS_AHEAD_LISTED: usize = 10;

impl Signal {
    /// Passes this signal to `partition`. Call this before any other input with the time `now`.
    pub fn deliver<T>(self, partition: &mut Partition<T>, now: Timestamp, random: u64) {
        partition.now = now;
        match self {
            Self::GroupContact(has_contact) => {
                partition.rivals.set_group_contact(has_contact);
                partition.announce_owner();
            }
            Self::SuspendedSince(since) => partition.on_suspension(since, now, random),
            Self::ClockStepped(step_ms) => partition.on_clock_step(step_ms, now, random),
            Self::VisitorsCutOff => partition.renewal.start(),
            Self::VisitorsBack => partition.renewal.finish(),
            Self::GraceExhausted => partition.renewal.cancel(),
        }
        partition.advance_ownership(now, random);
    }
}

impl PartitionHealth {
    /// The health of `partition` at `now`.
    pub fn of<T>(partition: &Partition<T>, now: Timestamp) -> Self {
        let state = &partition.confirmed_state;
        let future = Timestamp(now.0 + AHEAD_TOLERANCE_MS);
        let ahead = || state.openings.iter().filter(|(_, chained)| chained.last_at > future);
        let latest = ahead().map(|(_, chained)| chained.last_at).fold(state.taken_over_at, Timestamp::max);
        let is_log_silent = partition.log_silence.is_long(now);
        let should_serve = partition.may_take_over() && partition.is_caught_up();
        let is_interrupted = should_serve && (is_log_silent || !partition.is_serving());

        Self {
            is_interrupted,
            is_writer_hung: false,
            is_log_silent,
            clock: partition.clock_check,
            lacks_draw_key: is_interrupted && check_draw_keys(state, &partition.config.draw_keys).is_err(),
            ahead_until: (latest > future).then_some(latest),
            openings_ahead: ahead().take(MAX_OPENINGS_AHEAD_LISTED).map(|(id, _)| id.clone()).collect(),
        }
    }
}
