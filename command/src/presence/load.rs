//! How full an opening is, readable without querying its writer.

use usher_events::states::OpeningState;
use usher_opening::Opening;

/// An opening's state and counts, as of its last durable event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct OpeningLoad {
    /// The opening's state.
    pub state: OpeningState,
    /// The number of tickets ever issued.
    pub tickets: u32,
    /// Visitors who have a number and are present.
    pub waiting: u32,
    /// Visitors who count against the seat window's capacity.
    pub occupied: u32,
    /// The policy's seat window capacity.
    pub capacity: u32,
    /// The policy's admission rate limit, if any.
    pub admissions_per_minute: Option<u32>,
}

impl OpeningLoad {
    pub(super) fn from_opening(opening: &Opening) -> Self {
        let queue = opening.queue();
        let policy = opening.policy();
        Self {
            state: opening.state(),
            tickets: u32::try_from(queue.len()).unwrap_or(u32::MAX),
            waiting: queue.present(),
            occupied: queue.window_occupancy(),
            capacity: policy.capacity,
            admissions_per_minute: policy.admissions_per_minute,
        }
    }
}

/// Whether the opening sells seats. This sums over all showings, so it is not part of [`OpeningLoad`], which
/// is computed for every join.
pub(super) fn has_seats(opening: &Opening) -> bool {
    opening.size() > opening.queue().len()
}
