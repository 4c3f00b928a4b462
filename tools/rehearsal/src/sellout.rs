//! Detects that a sale has sold out for good. Without this, under the policy `only_while_seats_last`, the
//! remaining visitors would wait until the rehearsal's time limit.

use serde::Deserialize;

use super::options::Options;
use super::tally::QueueGauges;

/// The fields of an opening's status that the rehearsal monitors.
#[derive(Debug, Clone, Copy, Deserialize)]
pub(super) struct OpeningStatus {
    #[serde(default)]
    sold_out: bool,
    #[serde(flatten)]
    pub(super) gauges: QueueGauges,
}

/// Detects that a sale has sold out and no more visitors will be admitted. The default detector is disabled.
#[derive(Debug, Default)]
pub(super) struct SelloutDetector {
    /// Whether admissions stop when seats run out. Otherwise everybody is admitted, and finds no seats
    /// inside.
    stops_admitting_when_sold_out: bool,
    total_seats: u64,
    max_seat_return_ms: u64,
    idle_since_ms: Option<u64>,
    is_final: bool,
}

impl SelloutDetector {
    pub(super) fn new(options: &Options) -> Self {
        let longest_return_s = options
            .return_within_s()
            .map_or(0, |within_s| options.enter_within_s() + options.stay_for_s() + within_s + 1);
        Self {
            stops_admitting_when_sold_out: options
                .draft
                .as_ref()
                .is_some_and(|draft| draft.policy.only_while_seats_last),
            total_seats: options.seats().into(),
            max_seat_return_ms: u64::from(longest_return_s) * 1_000,
            idle_since_ms: None,
            is_final: false,
        }
    }

    pub(super) fn observe_status(&mut self, now_ms: u64, status: OpeningStatus) {
        let QueueGauges { admitted, inside, seats, .. } = status.gauges;
        if !self.stops_admitting_when_sold_out || !status.sold_out || admitted + inside > 0 || seats.held > 0
        {
            self.idle_since_ms = None;
            return;
        }
        let quiet_ms = now_ms - *self.idle_since_ms.get_or_insert(now_ms);
        // The status counts both withheld and permanently blocked seats as blocked, so wait until any
        // withheld seat would have returned.
        let has_blocked = seats.free + seats.booked < self.total_seats;
        self.is_final |= !has_blocked || quiet_ms >= self.max_seat_return_ms;
    }

    /// Whether nobody in the queue will be admitted any more.
    pub(super) fn is_final(&self) -> bool {
        self.is_final
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tally::SeatGauges;

    #[test]
    fn a_sellout_is_final_once_no_held_or_withheld_seat_can_become_free() {
        let is_final = |statuses: &[(u64, u64, u64)]| {
            let mut sellout = SelloutDetector {
                stops_admitting_when_sold_out: true,
                total_seats: 10,
                max_seat_return_ms: 40,
                idle_since_ms: None,
                is_final: false,
            };
            for &(at_ms, held, booked) in statuses {
                let gauges =
                    QueueGauges { seats: SeatGauges { free: 0, held, booked }, ..QueueGauges::default() };
                sellout.observe_status(at_ms, OpeningStatus { sold_out: true, gauges });
            }
            sellout.is_final()
        };
        assert!(is_final(&[(0, 0, 10)]));
        assert!(!is_final(&[(0, 2, 8), (90, 2, 8)]), "a sellout is not final while a hold can expire");
        assert!(
            !is_final(&[(0, 0, 8), (30, 1, 8), (35, 0, 9), (74, 0, 9)]),
            "a sellout is not final while a seat may be withheld"
        );
        assert!(is_final(&[(0, 0, 8), (40, 0, 8)]), "seats that stay blocked must not delay a final sellout");
    }
}
