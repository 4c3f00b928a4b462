//! Whether seats may be held: free, for who asks, by the rules about seats,
//! and what else there is when they may not.

use std::sync::Arc;

use usher_events::ids::Ticket;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use crate::choosing::{FreeSeats, PlaceRule, PlaceRules, Vacancy};
use crate::inventory::alternative::Search;
use crate::inventory::{Hall, ShowingSeats};
use crate::{Alternative, KeptSeat, Opening, Refusal, SeatConflict, SeatProblem};

impl Opening {
    /// All of `seats` may be held together. Otherwise each that cannot is named
    /// with its reason, or with the rule that is against it; and the nearest
    /// seats that may be held instead. The asker's `own` seats count as free.
    pub(crate) fn check_places(
        &self,
        now: Timestamp,
        ticket: Ticket,
        showing: usize,
        own: &[u32],
        seats: &[u32],
        wheelchair: bool,
    ) -> Result<(), Refusal> {
        let (Some(shown), Some(hall)) = (self.showings.get(showing), self.hall_of(showing)) else {
            return Ok(());
        };
        let floor = &hall.floor;
        let rules = self.place_rules(now, ticket, shown);
        let not_for_you = rules.not_for_you(floor, &shown.vacancy, seats, wheelchair);
        let conflicts = conflicts(hall, &shown.states, own, seats, &not_for_you);
        let wheelchair = wheelchair && seats.iter().any(|seat| floor.is_special(*seat as usize));
        let id = || shown.showing.showing.clone();
        let alternative = || {
            let (hall, vacancy) = (Arc::clone(hall), Arc::clone(&shown.vacancy));
            let (own, seats, prices) = (own.to_vec(), seats.to_vec(), shown.showing.prices.clone());
            Alternative::Unsought(Search { hall, vacancy, prices, own, rules, wheelchair, seats }.into())
        };
        if conflicts.iter().any(|conflict| conflict.why != SeatProblem::NotForYou) {
            return Err(Refusal::SeatsTaken { showing: id(), conflicts, alternative: alternative() });
        }
        let against: Vec<(u32, PlaceRule)> = match not_for_you.is_empty() {
            true if rules.no_single_seat => {
                let mut vacancy = Arc::clone(&shown.vacancy);
                Vacancy::set(&mut vacancy, floor, own, true);
                let free = FreeSeats { floor, rules, vacancy: &vacancy, wheelchair };
                free.singles_left(seats).iter().map(|seat| (*seat, PlaceRule::NoSingleSeat)).collect()
            }
            _ => not_for_you,
        };
        let Some((_, rule)) = against.first().copied() else { return Ok(()) };
        let kept = |(seat, rule): &(u32, PlaceRule)| KeptSeat { seat: hall.seat(*seat), rule: *rule };
        let seats = against.iter().map(kept).collect();
        Err(Refusal::PlaceRule { showing: id(), rule, seats, alternative: alternative() })
    }

    /// A showing is sold until the policy says, or until it is called off. The house gives
    /// seats away later, too.
    pub(crate) fn check_sold(&self, now: Timestamp, ticket: &Ticket, showing: usize) -> Result<(), Refusal> {
        let Some(ShowingSeats { showing, .. }) = self.showings.get(showing) else { return Ok(()) };
        let until = self.policy.sold_until(showing.starts_at);
        if !showing.cancelled && (now < until || *ticket == Ticket::HOUSE) {
            return Ok(());
        }
        Err(Refusal::SaleOver { showing: showing.showing.clone(), until: until.min(now) })
    }

    /// The rules about seats for who asks `now`.
    pub(crate) fn place_rules(&self, now: Timestamp, ticket: Ticket, shown: &ShowingSeats) -> PlaceRules {
        match ticket {
            Ticket::HOUSE => PlaceRules::of_the_house(),
            _ => PlaceRules::in_force(&self.policy, &shown.showing, now),
        }
    }
}

/// Which of the seats cannot be held, and why.
fn conflicts(
    hall: &Hall,
    states: &[SeatState],
    own: &[u32],
    seats: &[u32],
    not_for_you: &[(u32, PlaceRule)],
) -> Vec<SeatConflict> {
    let is_for_others = |seat: u32| not_for_you.iter().any(|(other, _)| *other == seat);
    let problem = |seat: u32| match states[seat as usize] {
        state if state == SeatState::Free || own.contains(&seat) => {
            is_for_others(seat).then_some(SeatProblem::NotForYou)
        }
        SeatState::Free => None,
        SeatState::Held => Some(SeatProblem::Held),
        SeatState::Booked => Some(SeatProblem::Booked),
        SeatState::Blocked => Some(SeatProblem::Blocked),
    };
    let conflict = |seat: &u32| problem(*seat).map(|why| SeatConflict { seat: hall.seat(*seat), why });
    seats.iter().filter_map(conflict).collect()
}
