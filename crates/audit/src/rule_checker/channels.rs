//! Checks that sales channels never take seats ahead of a visitor.

use usher_events::policy::Join;
use usher_events::states::OpeningState;

use super::check::EventCheck;
use super::sale::SaleState;

impl SaleState {
    /// If `owner` is a sales channel, checks that it may take `count` more seats.
    pub(super) fn require_no_visitor_ahead(&self, check: &mut EventCheck<'_>, owner: u32, count: usize) {
        if !self.tickets.list[owner].is_channel {
            return;
        }
        let is_public = self.policy.join == Join::Anyone && self.policy.groups.is_empty();
        check.require(self.state == OpeningState::Open && is_public, "a sale that is open to everyone");
        let is_anyone_waiting = if check.is_before_0_5 {
            !self.tickets.present_by_number.is_empty()
        } else {
            self.next_in_turn(self.newest_offer(check.at)).next().is_some()
        };
        check.require(!is_anyone_waiting, "that no visitor is waiting");
        let choosing = self.choosing_count();
        let available = self
            .seats
            .showings
            .iter()
            .map(|shown| shown.available_count(&self.policy, check.at, self.seats.ended));
        check.require(
            choosing == 0 || available.sum::<usize>() >= choosing + count,
            "a seat left for each admitted visitor",
        );
    }
}
