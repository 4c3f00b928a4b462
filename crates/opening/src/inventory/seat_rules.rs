//! Which seats may be held: those that are on sale, free and allowed by the seating rules.

use std::sync::Arc;

use usher_events::ids::{ShowingId, Ticket};
use usher_events::policy::Policy;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use super::alternative::Search;
use super::{Hall, Inventory, ShowingSeats};
use crate::choosing::{BestSeatsRequest, FreeSeats, Relaxation, SeatRule, SeatRules, Vacancy};
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::{Alternative, Refusal, RestrictedSeat, SeatConflict, SeatProblem};

impl Inventory {
    /// The seating rules that apply to `ticket` at `now`.
    pub(crate) fn rules_for(
        &self,
        at: ShowingIndex,
        ticket: Ticket,
        now: Timestamp,
        policy: &Policy,
    ) -> SeatRules {
        match ticket {
            Ticket::HOUSE => SeatRules::unrestricted(),
            _ => SeatRules::from_policy_at(policy, self.showing(at), now),
        }
    }

    /// Refuses if the showing is cancelled or its sale has ended. The venue's own ticket may hold seats after
    /// the sale, unless staff have ended it for good.
    pub(crate) fn check_on_sale(
        &self,
        at: ShowingIndex,
        ticket: Ticket,
        now: Timestamp,
        policy: &Policy,
    ) -> Result<(), Refusal> {
        let showing = self.showing(at);
        if policy.is_on_sale(showing, now)
            || ticket == Ticket::HOUSE && !showing.cancelled && !showing.sale_ended
        {
            return Ok(());
        }

        let until = policy.sold_until(showing.starts_at, showing.ends_at);
        Err(Refusal::SaleOver { showing: showing.showing.clone(), until: until.min(now) })
    }

    /// Refuses unless all of `seats` may be held together. The requester's `own` seats count as free. A refusal
    /// lists each offending seat with its reason or rule, and can search for the nearest alternative.
    pub(crate) fn check_seats(
        &self,
        at: ShowingIndex,
        rules: SeatRules,
        own: &[SeatIndex],
        seats: &[SeatIndex],
        wheelchair: bool,
    ) -> Result<(), Refusal> {
        let Some(hall) = self.hall_of(at) else { return Ok(()) };
        let ShowingSeats { showing, states, vacancy, .. } = self.showing_seats(at);
        let floor = &hall.floor;
        let reserved = rules.violations(floor, vacancy, seats, wheelchair);
        let conflicts = seat_conflicts(hall, states, own, seats, &reserved);

        let wheelchair =
            wheelchair && seats.iter().any(|seat| floor.is_wheelchair_or_companion(seat.position()));
        let id = || showing.showing.clone();
        let alternative = || {
            let hall = Arc::clone(hall);
            let vacancy = Arc::clone(vacancy);
            let own = own.to_vec();
            let seats = seats.to_vec();
            let prices = showing.prices.clone();
            Alternative::Unsought(
                Search {
                    hall,
                    vacancy,
                    prices,
                    own_seats: own,
                    rules,
                    needs_wheelchair_space: wheelchair,
                    refused_seats: seats,
                }
                .into(),
            )
        };

        if conflicts.iter().any(|conflict| conflict.why != SeatProblem::NotForYou) {
            return Err(Refusal::SeatsTaken { showing: id(), conflicts, alternative: alternative() });
        }

        let violations: Vec<(SeatIndex, SeatRule)> = if reserved.is_empty() && rules.no_single_seat {
            let mut vacancy = Arc::clone(vacancy);
            Vacancy::set_free(&mut vacancy, floor, own, true);
            let free =
                FreeSeats { geometry: floor, rules, vacancy: &vacancy, needs_wheelchair_space: wheelchair };
            free.forbidden_single_seats(seats)
                .into_iter()
                .map(|seat| (seat.into(), SeatRule::NoSingleSeat))
                .collect()
        } else {
            reserved
        };

        let Some((_, rule)) = violations.first().copied() else { return Ok(()) };
        let seats = violations
            .iter()
            .map(|&(seat, rule)| RestrictedSeat { seat: hall.seat_id(seat), rule })
            .collect();
        Err(Refusal::PlaceRule { showing: id(), rule, seats, alternative: alternative() })
    }

    /// Chooses the best free seats on which all `ticket_types` are sold. If none match, the refusal says what the request would have to relax.
    pub(crate) fn choose_best(
        &self,
        showing: &ShowingId,
        best: &BestSeatsRequest,
        ticket_types: &[String],
        ticket: Ticket,
        now: Timestamp,
        policy: &Policy,
    ) -> Result<(ShowingIndex, Vec<SeatIndex>), Refusal> {
        let (at, hall) = self.require_hall(showing)?;
        let category = best.category.as_ref().map(|name| {
            let unknown = || Refusal::invalid("best.category", format!("unknown category `{name}`"));
            hall.floor.category_index(name).ok_or_else(unknown)
        });

        let prices = &self.showing(at).prices;
        let sells_all = |name: &str| ticket_types.iter().all(|kind| prices.sells(&hall.prices, name, kind));
        // If no category sells all the ticket types, the empty list allows any seat. Pricing the chosen seats then
        // fails with an error that names the ticket type.
        let mut categories = match category.transpose()? {
            Some(category) => vec![category],
            None if ticket_types.is_empty() => Vec::new(),
            None => hall.floor.categories_where(sells_all),
        };

        let count = best.count as usize;
        self.check_on_sale(at, ticket, now, policy)?;
        let rules = self.rules_for(at, ticket, now, policy);
        let vacancy = &*self.showing_seats(at).vacancy;
        let free =
            FreeSeats { geometry: &hall.floor, rules, vacancy, needs_wheelchair_space: best.wheelchair };

        let choose = |categories: &[u16]| Some(free.best_choice(count, categories, best.relax)?.into_seats());
        let mut choice = choose(&categories);
        // Releases before 0.10.0 stored showings with only some categories priced.
        if best.category.is_none() && hall.first_unpriced(prices, choice.iter().flatten().copied()).is_some()
        {
            let priced = prices.merged_over(&hall.prices).category_prices;
            categories = hall.floor.categories_where(|name| sells_all(name) && priced.contains_key(name));
            choice = choose(&categories);
        }

        match choice {
            Some(seats) => Ok((at, seats)),
            None => Err(Refusal::NoSuchChoice {
                showing: showing.clone(),
                count: best.count,
                free: free.selectable_count(&categories),
                would_do: if best.relax == Relaxation::Split {
                    None
                } else {
                    free.required_relaxation(count, &categories)
                },
            }),
        }
    }
}

/// The seats that cannot be held, with the reason for each.
fn seat_conflicts(
    hall: &Hall,
    states: &[SeatState],
    own: &[SeatIndex],
    seats: &[SeatIndex],
    reserved: &[(SeatIndex, SeatRule)],
) -> Vec<SeatConflict> {
    let is_reserved = |seat: SeatIndex| reserved.iter().any(|(other, _)| *other == seat);
    let problem = |seat: SeatIndex| match states[seat.position()] {
        state if state == SeatState::Free || own.contains(&seat) => {
            is_reserved(seat).then_some(SeatProblem::NotForYou)
        }
        SeatState::Free => None,
        SeatState::Held => Some(SeatProblem::Held),
        SeatState::Booked => Some(SeatProblem::Booked),
        SeatState::Blocked => Some(SeatProblem::Blocked),
    };
    let conflict =
        |seat: &SeatIndex| problem(*seat).map(|why| SeatConflict { seat: hall.seat_id(*seat), why });
    seats.iter().filter_map(conflict).collect()
}
