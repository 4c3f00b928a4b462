//! Refusal counts, which the writer periodically records as events.

use std::collections::BTreeMap;

use hashbrown::HashMap;
use usher_events::event::SeatRefusals;
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::time::Timestamp;
use usher_opening::{Command, Refusal};

/// The maximum number of seats that one refusal count event lists.
const MAX_COUNTED_SEATS: usize = 1_000;

/// Counts of the refusals that have not been recorded in the log yet, by opening.
#[derive(Debug, Default)]
pub(crate) struct RefusalCounts {
    by_opening: HashMap<OpeningId, RefusalTally>,
}

#[derive(Debug)]
struct RefusalTally {
    started_at: Timestamp,
    by_reason: BTreeMap<String, u64>,
    by_seat: HashMap<(ShowingId, SeatId), u64>,
}

impl RefusalCounts {
    /// Counts one refusal. The opening must exist.
    pub(crate) fn add(&mut self, opening: &OpeningId, refusal: &Refusal, now: Timestamp) {
        // No client sees `KeyNeeded`, because the handler retries with the subject key. `OtherVenue` is about a key's
        // rights, like the other 403 responses that never reach the writer.
        if matches!(refusal, Refusal::KeyNeeded | Refusal::OtherVenue) {
            return;
        }
        let tally = self.by_opening.entry(opening.clone()).or_insert_with(|| RefusalTally {
            started_at: now,
            by_reason: BTreeMap::new(),
            by_seat: HashMap::new(),
        });
        *tally.by_reason.entry(refusal.kind().to_owned()).or_default() += 1;
        for (showing, seat) in refusal.seats() {
            *tally.by_seat.entry((showing.clone(), seat.clone())).or_default() += 1;
        }
    }

    /// The time at which the oldest unrecorded refusal counts will be `interval_ms` old.
    pub(crate) fn next_due_at(&self, interval_ms: i64) -> Timestamp {
        let since = self.by_opening.values().map(|tally| tally.started_at).min();
        since.map_or(Timestamp::MAX, |since| Timestamp(since.0 + interval_ms))
    }

    /// Removes one opening's refusal counts, if counting began at or before `cutoff`, and returns the command
    /// that records them.
    pub(crate) fn take(&mut self, cutoff: Timestamp) -> Option<(OpeningId, Command)> {
        let (opening, tally) = self.by_opening.extract_if(|_, tally| tally.started_at <= cutoff).next()?;
        let mut by_seat: Vec<SeatRefusals> = tally
            .by_seat
            .into_iter()
            .map(|((showing, seat), count)| SeatRefusals { showing, seat, count })
            .collect();
        by_seat.sort_by(|a, b| {
            b.count.cmp(&a.count).then_with(|| (&a.showing, &a.seat).cmp(&(&b.showing, &b.seat)))
        });
        by_seat.truncate(MAX_COUNTED_SEATS);
        let command = Command::CountRefusals { since: tally.started_at, by_reason: tally.by_reason, by_seat };
        Some((opening, command))
    }
}
