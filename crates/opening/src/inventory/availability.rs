//! What is left for who comes next: nobody is called into a hall that is sold out.

use std::collections::BTreeSet;
use std::sync::OnceLock;

use usher_events::time::Timestamp;

use crate::Opening;
use crate::choosing::PlaceRules;
use crate::inventory::ShowingSeats;

/// The showings that have seats left. Every event asks whether a seat is left, and must not
/// search thousands of sold-out showings for it. Built on first use, and not stored.
#[derive(Debug, Clone, Default)]
pub(crate) struct Stock(OnceLock<[ByStart; 2]>);

/// Showings by their start and their index.
type ByStart = BTreeSet<(Timestamp, usize)>;

/// A time before any wheelchair place is released, and one after all are. The stock has a set for each.
const EARLY_AND_LATE: [Timestamp; 2] = [Timestamp(i64::MIN), Timestamp::MAX];

impl Stock {
    /// For rare changes: of the policy, or of a showing's time, hall or cancellation.
    pub(crate) fn reset(&mut self) {
        self.0.take();
    }
}

impl Opening {
    /// How many more may come in, at most `most`, so that each finds a seat: whoever
    /// is in and holds none may still take one. All where the policy does not ask for
    /// that, or no seats are sold here.
    pub(crate) fn seats_for(&self, most: u32, now: Timestamp) -> u32 {
        if !self.policy.only_while_seats_last || self.showings.is_empty() {
            return most;
        }
        let here = self.queue.admitted_or_inside();
        let choosing = here.saturating_sub(self.holding) as usize;
        let enough = choosing + most as usize;
        let mut left = 0;
        for shown in self.with_seats_left(now) {
            left += self.left_in(shown, now);
            if left >= enough {
                return most;
            }
        }
        u32::try_from(left.saturating_sub(choosing)).unwrap_or(most)
    }

    pub(crate) fn is_on_sale(&self, shown: &ShowingSeats, now: Timestamp) -> bool {
        !shown.showing.cancelled && now < self.policy.sold_until(shown.showing.starts_at)
    }

    /// How many seats of a showing whoever comes may have.
    pub(crate) fn left_in(&self, shown: &ShowingSeats, now: Timestamp) -> usize {
        if !self.is_on_sale(shown, now) {
            return 0;
        }
        let rules = PlaceRules::in_force(&self.policy, &shown.showing, now);
        self.halls.get(&shown.showing.plan).map_or(0, |hall| shown.vacancy.left(&hall.floor, rules))
    }

    /// When places that are kept for wheelchairs are for everybody next, in a showing that then has seats left.
    pub(crate) fn next_unkept(&self, now: Timestamp) -> Option<Timestamp> {
        let [_, late] = self.stock();
        let (starts_at, _) = late.range(after(now.plus_s(self.policy.wheelchair_until_s?))..).next()?;
        self.policy.wheelchair_until(*starts_at)
    }

    /// The showings that are on sale and have seats left at `now`.
    fn with_seats_left(&self, now: Timestamp) -> impl Iterator<Item = &ShowingSeats> {
        let [early, late] = self.stock();
        let on_sale = after(Timestamp(now.0.saturating_sub(i64::from(self.policy.sold_until_s) * 1_000)));
        let kept = after(now.plus_s(self.policy.wheelchair_until_s.unwrap_or(0))).max(on_sale);
        late.range(on_sale..kept).chain(early.range(kept..)).map(|(_, at)| &self.showings[*at])
    }

    fn stock(&self) -> &[ByStart; 2] {
        self.stock.0.get_or_init(|| {
            EARLY_AND_LATE.map(|time| {
                let left = self.showings.iter().enumerate().filter(|(_, shown)| self.has_left(shown, time));
                left.map(|(at, shown)| (shown.showing.starts_at, at)).collect()
            })
        })
    }

    /// Whether a showing has a seat for anybody under the seating rules of `time`.
    fn has_left(&self, shown: &ShowingSeats, time: Timestamp) -> bool {
        let rules = PlaceRules::in_force(&self.policy, &shown.showing, time);
        let hall = self.halls.get(&shown.showing.plan).filter(|_| !shown.showing.cancelled);
        hall.is_some_and(|hall| shown.vacancy.has_left(&hall.floor, rules))
    }

    /// A showing is new, or its seats have changed.
    pub(crate) fn restock(&mut self, at: usize) {
        let Some(mut stock) = self.stock.0.take() else { return };
        let shown = &self.showings[at];
        let key = (shown.showing.starts_at, at);
        for (showings, time) in stock.iter_mut().zip(EARLY_AND_LATE) {
            if self.has_left(shown, time) {
                showings.insert(key);
            } else {
                showings.remove(&key);
            }
        }
        self.stock.0 = stock.into();
    }
}

/// Sorts after the showings that start at `time` or earlier.
fn after(time: Timestamp) -> (Timestamp, usize) {
    (time, usize::MAX)
}
