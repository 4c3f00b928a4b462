//! Finds the overlaps at one venue.

use std::collections::HashMap;
use std::sync::Arc;

use usher_events::halls::{hall_key, occupied_periods};
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_projector::directory::{DirectoryEntries, SlotFilter, TimetableSlot};

use super::seats::SeatComparer;
use crate::directory::timetable::{MARGIN_MS, MAX_SLOTS};
use crate::state::{QueryState, view_unavailable};

const MAX_OVERLAPS_PER_VENUE: usize = 100;
/// A showing is compared with at most this many that are still running in its hall, because each needs its seats read.
const MAX_COMPARISONS: usize = 16;

pub(super) struct Overlap {
    pub(super) earlier: TimetableSlot,
    pub(super) later: TimetableSlot,
    ends_at: Timestamp,
}

impl Overlap {
    /// Whether it lasts until the directory records a change. That ignores the cancellation of a booking, which matters
    /// once a showing's sale has ended.
    fn is_settled(&self) -> bool {
        self.ends_at > Timestamp::now() && !self.earlier.sale_ended && !self.later.sale_ended
    }
}

/// A venue's overlaps, and what they were found from.
pub(super) struct VenueScan {
    pub(super) overlaps: Vec<Arc<Overlap>>,
    openings: DirectoryEntries,
    cache_epoch: u64,
    has_compared_seats: bool,
}

impl VenueScan {
    /// Whether a new scan of `openings` would have the same result.
    pub(super) fn is_current(&self, state: &QueryState, openings: &DirectoryEntries) -> bool {
        let are_unchanged = self.openings.values().zip(openings.values()).all(|(scanned, entry)| {
            scanned.showings_changed == entry.showings_changed
                && (!self.has_compared_seats || scanned.seats_changed == entry.seats_changed)
        });
        are_unchanged
            && self.openings.keys().eq(openings.keys())
            && self.cache_epoch == state.rebuild_tracker.generation_changes()
            && self.overlaps.iter().all(|overlap| overlap.is_settled())
    }

    pub(super) async fn run(
        state: &QueryState,
        venue_key: &str,
        openings: DirectoryEntries,
    ) -> Result<Self, Problem> {
        let mut scan = Self {
            overlaps: Vec::new(),
            openings,
            cache_epoch: state.rebuild_tracker.generation_changes(),
            has_compared_seats: false,
        };
        let now = Timestamp::now();
        let slots = scan.upcoming_slots(state, venue_key, now).await?;
        let periods = occupied_periods(
            slots.iter().map(|it| ((&it.opening, hall_key(&it.hall)), it.starts_at, it.ends_at)),
        );

        let mut comparer = SeatComparer::new(state, &scan.openings);
        let mut running_by_hall = HashMap::<_, Vec<(&TimetableSlot, Timestamp)>>::new();
        for (later, period) in slots.iter().zip(periods) {
            if period.end <= now || scan.overlaps.len() >= MAX_OVERLAPS_PER_VENUE {
                continue;
            }

            let running = running_by_hall.entry(hall_key(&later.hall)).or_default();
            running.retain(|(_, end)| *end > period.start);
            for &(earlier, end) in running.iter().rev().take(MAX_COMPARISONS) {
                scan.has_compared_seats = true;
                if comparer.share_seats(earlier, later).await? {
                    let ends_at = end.min(period.end);
                    scan.overlaps.push(Arc::new(Overlap {
                        earlier: earlier.clone(),
                        later: later.clone(),
                        ends_at,
                    }));
                }
            }
            running.push((later, period.end));
        }

        scan.overlaps.truncate(MAX_OVERLAPS_PER_VENUE);
        Ok(scan)
    }

    /// Returns the venue's showings by start.
    async fn upcoming_slots(
        &self,
        state: &QueryState,
        venue_key: &str,
        now: Timestamp,
    ) -> Result<Vec<TimetableSlot>, Problem> {
        let filter = SlotFilter {
            openings: self.openings.keys().cloned().collect(),
            venue_keys: Some(vec![venue_key.to_owned()]),
            hall_key: None,
            external_ids: None,
            period: Timestamp(now.0 - MARGIN_MS)..=Timestamp(i64::MAX),
            limit: MAX_SLOTS,
        };
        // Reads from memory never wait, so the scans of a whole chain would delay other requests.
        tokio::task::yield_now().await;

        let mut slots = state.directory.slots(&filter).await.map_err(view_unavailable)?;
        slots.sort_by_cached_key(|slot| (slot.starts_at, slot.opening.clone(), slot.showing.clone()));
        Ok(slots)
    }
}
