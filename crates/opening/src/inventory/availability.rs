//! How many seats are left, so that nobody is admitted to a sold-out opening.
//!
//! A seat is *available* if any visitor may hold it. The seats *on offer* also include reserved wheelchair spaces.
//! Neither count includes the seats that are set aside for called visitors.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::{FreedSeats, Hall, Inventory, ShowingSeats};
use crate::choosing::SeatRules;
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::queue::Round;

/// Availability is checked after every event, which must not scan thousands of showings that are sold out or over. Built
/// on first use, and not serialised.
#[derive(Debug, Clone, Default)]
pub(super) struct AvailableShowings(OnceLock<SaleIndex>);

#[derive(Debug, Clone, Default)]
struct SaleIndex {
    /// `on_sale` and `with_seats` leave out the showings whose sale had ended by this time.
    as_of: Timestamp,
    /// By the end of their sale.
    on_sale: ShowingsByTime,
    /// Those with available seats, before and after wheelchair spaces go on general sale, by their start.
    with_seats: [ShowingsByTime; 2],
    /// Like the second of those, but on sale or not: the release of their wheelchair spaces ends skips all the same.
    releasing: ShowingsByTime,
}

type ShowingsByTime = BTreeSet<(Timestamp, ShowingIndex)>;

/// Two extreme times: one before any wheelchair space goes on general sale, and one after all have.
const TIMES_AROUND_WHEELCHAIR_RELEASE: [Timestamp; 2] = [Timestamp(i64::MIN), Timestamp::MAX];

impl Inventory {
    /// Whether the opening has a seating plan, unlike a waiting room for another site.
    pub(crate) fn has_plans(&self) -> bool {
        !self.halls.is_empty()
    }

    /// The number of available seats in all showings. Stops counting at `limit`.
    pub(crate) fn count_available_up_to(&self, limit: usize, now: Timestamp, policy: &Policy) -> usize {
        let [early, late] = self.available_showings(policy);
        let on_sale = first_on_sale(now, policy);
        let reserved = sort_key_after(now.plus_s(policy.wheelchair_until_s.unwrap_or(0))).max(on_sale);
        let mut available = 0;
        for (_, at) in late.range(on_sale..reserved).chain(early.range(reserved..)) {
            available += self.count_available_in(*at, now, policy);
            if available >= limit {
                return limit;
            }
        }
        available
    }

    /// The number of seats on offer in all showings. Stops counting at `limit`.
    pub(crate) fn count_offered_up_to(&self, limit: usize, now: Timestamp, policy: &Policy) -> usize {
        let [_, late] = self.available_showings(policy);
        let mut offered = 0;
        for (_, at) in late.range(first_on_sale(now, policy)..) {
            if !self.is_on_sale(*at, now, policy) {
                continue;
            }
            let rules = SeatRules::from_policy_at(policy, self.showing(*at), now).for_wheelchair_user();
            offered += self.count_allowed_in(*at, rules);
            if offered >= limit {
                return limit;
            }
        }
        offered
    }

    /// The latest [`Round`] in which a seat that is still on offer was freed.
    pub(crate) fn newest_offer(&self, now: Timestamp, policy: &Policy) -> Round {
        let newest = self.freed.newest_first().find(|(_, (at, seat))| {
            let rules = SeatRules::from_policy_at(policy, self.showing(*at), now).for_wheelchair_user();
            let vacancy = &self.showing_seats(*at).vacancy;
            let is_open = |(seat, hall): (SeatIndex, &Arc<Hall>)| {
                rules.is_open_to_anyone(&hall.floor, vacancy, seat.position())
            };
            self.is_on_sale(*at, now, policy)
                && seat.zip(self.hall_of(*at)).is_none_or(is_open)
                && self.count_allowed_in(*at, rules) > 0
        });
        newest.map(|(round, _)| *round).unwrap_or_default()
    }

    /// Whether there are showings, and none has an available seat.
    pub(crate) fn is_sold_out(&self, now: Timestamp, policy: &Policy) -> bool {
        let mut showings = (0..self.showings.len()).map(ShowingIndex::new);
        !self.is_empty() && showings.all(|at| self.count_available_in(at, now, policy) == 0)
    }

    pub(crate) fn is_on_sale(&self, at: ShowingIndex, now: Timestamp, policy: &Policy) -> bool {
        policy.is_on_sale(self.showing(at), now)
    }

    /// The showings that are on sale, by the end of their sale.
    pub(crate) fn showings_on_sale(
        &self,
        now: Timestamp,
        policy: &Policy,
    ) -> impl Iterator<Item = ShowingIndex> {
        self.sale_index(policy).on_sale.range(sort_key_after(now)..).map(|(_, at)| *at)
    }

    /// The number of seats in a showing that any visitor may hold.
    pub(crate) fn count_available_in(&self, at: ShowingIndex, now: Timestamp, policy: &Policy) -> usize {
        if !self.is_on_sale(at, now, policy) {
            return 0;
        }
        self.count_allowed_in(at, SeatRules::from_policy_at(policy, self.showing(at), now))
    }

    fn count_allowed_in(&self, at: ShowingIndex, rules: SeatRules) -> usize {
        let ShowingSeats { vacancy, set_aside, .. } = self.showing_seats(at);
        let free = self.hall_of(at).map_or(0, |hall| vacancy.available_count(&hall.floor, rules));
        free.saturating_sub(set_aside.seats())
    }

    /// When wheelchair spaces next go on general sale, in a showing that then has available seats.
    pub(crate) fn next_wheelchair_release(&self, now: Timestamp, policy: &Policy) -> Option<Timestamp> {
        let released = sort_key_after(now.plus_s(policy.wheelchair_until_s?));
        let (starts_at, _) = self.sale_index(policy).releasing.range(released..).next()?;
        policy.wheelchair_until(*starts_at)
    }

    fn available_showings(&self, policy: &Policy) -> &[ShowingsByTime; 2] {
        &self.sale_index(policy).with_seats
    }

    fn sale_index(&self, policy: &Policy) -> &SaleIndex {
        self.available.0.get_or_init(|| {
            let mut index = SaleIndex { as_of: Timestamp(i64::MIN), ..SaleIndex::default() };
            (0..self.showings.len())
                .for_each(|at| self.index_showing(&mut index, ShowingIndex::new(at), policy));
            index
        })
    }

    fn index_showing(&self, index: &mut SaleIndex, at: ShowingIndex, policy: &Policy) {
        let seats = self.showing_seats(at);
        let Showing { starts_at, ends_at, .. } = seats.showing;
        let is_on_sale = self.is_on_sale(at, index.as_of, policy);
        if is_on_sale {
            index.on_sale.insert((policy.sold_until(starts_at, ends_at), at));
        }

        let [has_early, has_late] =
            TIMES_AROUND_WHEELCHAIR_RELEASE.map(|time| self.has_available_seat(seats, time, policy));
        let [early, late] = &mut index.with_seats;
        for (showings, belongs) in [
            (early, is_on_sale && has_early),
            (late, is_on_sale && has_late),
            (&mut index.releasing, has_late),
        ] {
            if belongs {
                showings.insert((starts_at, at));
            } else {
                showings.remove(&(starts_at, at));
            }
        }
    }

    /// Whether a showing has a seat that any visitor may hold under the seating rules at `time`.
    fn has_available_seat(&self, seats: &ShowingSeats, time: Timestamp, policy: &Policy) -> bool {
        let rules = SeatRules::from_policy_at(policy, &seats.showing, time);
        let hall = self.halls.get(&seats.showing.plan).filter(|_| !seats.showing.cancelled);
        hall.is_some_and(|hall| {
            seats.vacancy.has_more_available_than(seats.set_aside.seats(), &hall.floor, rules)
        })
    }

    // --- applying events ---

    /// Starts a new [`Round`], so that seats freed from now on count as new to the visitors who are being skipped.
    pub(crate) fn start_round(&mut self) -> Round {
        self.freed.start_round()
    }

    pub(crate) fn end_rounds(&mut self) {
        self.freed = FreedSeats::default();
    }

    /// Discards the availability index. Used for rare changes: to the policy, or to a showing's time, hall or
    /// cancellation.
    pub(crate) fn invalidate_availability(&mut self) {
        self.available.0.take();
    }

    /// Updates the availability index for a showing that is new or whose seats changed.
    pub(super) fn update_availability(&mut self, at: ShowingIndex, policy: &Policy) {
        let Some(mut index) = self.available.0.take() else { return };
        self.index_showing(&mut index, at, policy);
        self.available.0 = index.into();
    }

    /// Removes the showings whose sale has ended at `now` from the availability index.
    pub(crate) fn drop_ended_sales(&mut self, now: Timestamp) {
        let Some(index) = self.available.0.get_mut() else { return };
        if now < index.as_of {
            return self.invalidate_availability();
        }

        index.as_of = now;
        while let Some(&(_, at)) = index.on_sale.first().filter(|(until, _)| *until <= now) {
            index.on_sale.pop_first();
            for showings in &mut index.with_seats {
                showings.remove(&(self.showings[at.position()].showing.starts_at, at));
            }
        }
    }
}

/// Returns a sort key that separates the showings whose sale `sold_until_s` has stopped at `now` from the later ones,
/// which are on sale unless they have ended. Showings are sorted by start time.
fn first_on_sale(now: Timestamp, policy: &Policy) -> (Timestamp, ShowingIndex) {
    sort_key_after(Timestamp(now.0.saturating_sub(i64::from(policy.sold_until_s) * 1_000)))
}

/// A key that sorts after those with `time` or an earlier one.
fn sort_key_after(time: Timestamp) -> (Timestamp, ShowingIndex) {
    (time, u32::MAX.into())
}
