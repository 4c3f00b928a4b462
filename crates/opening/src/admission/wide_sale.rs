//! Limits the waitlist of a wide sale, in which a freed seat is probably at a venue that a visitor does not want.

use usher_events::time::Timestamp;
use usher_events::venues::is_wide_sale;

use crate::Opening;

/// The waitlist of a wide sale is limited to the capacity divided by this. One freed seat admits everybody on it, each
/// with the waitlist's long time to enter.
const CAPACITY_PER_WAITLIST_PLACE: u32 = 10;

impl Opening {
    fn is_wide(&self, now: Timestamp) -> bool {
        let capacity = self.policy.capacity;
        let available = self.inventory.count_available_up_to(capacity as usize + 1, now, &self.policy);

        // Several venues have a showing on sale exactly as long as these two are.
        let on_sale =
            self.lookups().longest_sales().filter(|at| self.inventory.is_on_sale(*at, now, &self.policy));
        is_wide_sale(on_sale.map(|at| self.inventory.showing(at)), available as u64, capacity)
    }

    pub(crate) fn is_waitlist_full(&self, now: Timestamp) -> bool {
        self.queue.waitlist_len() >= self.policy.capacity.div_ceil(CAPACITY_PER_WAITLIST_PLACE)
            && self.is_wide(now)
    }
}
