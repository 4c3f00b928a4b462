//! What is left for who comes next: nobody is called into a hall that is sold out.

use usher_events::event::TicketState;
use usher_events::time::Timestamp;

use super::Opening;
use super::choosing::PlaceRules;
use super::seats::ShowingSeats;

impl Opening {
    /// How many more may come in, at most `most`, so that each finds a seat: whoever
    /// is in and holds none may still take one. All where the policy does not ask for
    /// that, or no seats are sold here.
    pub(super) fn seats_for(&self, most: u32, now: Timestamp) -> u32 {
        if !self.policy.only_while_seats_last || self.showings.is_empty() {
            return most;
        }
        let here = self.queue.count(TicketState::Admitted) + self.queue.count(TicketState::Inside);
        let choosing = here.saturating_sub(self.holding) as usize;
        let enough = choosing + most as usize;
        let mut left = 0;
        for shown in &self.showings {
            left += self.left_in(shown, now);
            if left >= enough {
                return most;
            }
        }
        u32::try_from(left.saturating_sub(choosing)).unwrap_or(most)
    }

    pub(super) fn is_on_sale(&self, shown: &ShowingSeats, now: Timestamp) -> bool {
        !shown.showing.cancelled && now < self.policy.sold_until(shown.showing.starts_at)
    }

    /// How many seats of a showing whoever comes may have.
    pub(super) fn left_in(&self, shown: &ShowingSeats, now: Timestamp) -> usize {
        if !self.is_on_sale(shown, now) {
            return 0;
        }
        let rules = PlaceRules::in_force(&self.policy, &shown.showing, now);
        self.halls.get(&shown.showing.plan).map_or(0, |hall| shown.vacancy.left(&hall.floor, rules))
    }

    /// When places that are kept for wheelchairs are for everybody next.
    pub(super) fn next_unkept(&self, now: Timestamp) -> Option<Timestamp> {
        let times =
            self.showings.iter().filter_map(|shown| self.policy.wheelchair_until(shown.showing.starts_at));
        times.filter(|at| *at > now).min()
    }
}
