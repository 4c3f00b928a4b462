//! Holding the best of the free seats.

use usher_events::ids::{HoldId, ShowingId, Ticket};
use usher_events::time::Timestamp;

use crate::choosing::{Best, FreeSeats, MAX_BEST, Relax};
use crate::holds::check_size;
use crate::{Decision, Opening, Refusal};

impl Opening {
    /// Keeps the best free seats for `ticket`, as many as are asked for.
    ///
    /// Refused when none are as they were asked for; it names what would have
    /// to be relaxed.
    pub(crate) fn hold_best(
        &self,
        now: Timestamp,
        hold: HoldId,
        ticket: Ticket,
        showing: &ShowingId,
        best: &Best,
        ticket_types: &[String],
    ) -> Result<Decision, Refusal> {
        self.may_hold(now, &ticket)?;
        let count = best.count as usize;
        check_size("best.count", count, MAX_BEST)?;
        if !ticket_types.is_empty() && ticket_types.len() != count {
            return Err(Refusal::invalid("best.ticket_types", "expected one type for each seat"));
        }
        self.check_limit(&ticket, count, None)?;
        let unknown = || Refusal::UnknownShowing { showing: showing.clone() };
        let at = self.find_showing(showing).ok_or_else(unknown)?;
        let (shown, hall) = (&self.showings[at], self.hall_of(at).ok_or_else(unknown)?);
        let category =
            match &best.category {
                None => None,
                Some(name) => Some(hall.floor.category(name).ok_or_else(|| {
                    Refusal::invalid("best.category", format!("unknown category `{name}`"))
                })?),
            };
        self.check_sold(now, &ticket, at)?;
        let (rules, vacancy) = (self.place_rules(now, ticket, shown), &*shown.vacancy);
        let free = FreeSeats { floor: &hall.floor, rules, vacancy, wheelchair: best.wheelchair };
        match free.best(count, category, best.relax) {
            Some(choice) => {
                let seats = hall.ids(&choice.seats);
                let ticket_types = seats.iter().cloned().zip(ticket_types.iter().cloned()).collect();
                let fares =
                    self.fares(at, &choice.seats, &ticket_types, None).map_err(|refusal| match refusal {
                        Refusal::Invalid { problem, .. } => Refusal::invalid("best.ticket_types", problem),
                        other => other,
                    })?;
                Ok(self.keep(now, hold, ticket, showing, seats, fares))
            }
            None => Err(Refusal::NoSuchChoice {
                showing: showing.clone(),
                count: best.count,
                free: free.count(category),
                would_do: if best.relax == Relax::Split { None } else { free.would_do(count, category) },
            }),
        }
    }
}
