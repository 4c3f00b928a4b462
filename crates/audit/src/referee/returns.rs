//! Returned seats are withheld, and no timer puts a seat on sale early.
//!
//! That nobody gets a seat while it is blocked is checked with all other seats.

use hashbrown::HashMap;
use usher_events::event::{Event, ReleasedHold, SeatsBlocked, TicketsRemoved, VisitsEnded};
use usher_events::ids::{SeatId, ShowingId, Ticket};
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, setup_events, writer_events};

use super::joins::Before;
use super::{Broken, Fact};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Status {
    /// Free, and must be withheld before anybody gets it.
    Returned,
    WithheldUntil(Timestamp),
    /// Only staff may put it on sale.
    Kept,
}

/// The returned seats of one opening.
#[derive(Debug, Default)]
pub(super) struct Returns(HashMap<ShowingId, HashMap<SeatId, Status>>);

/// Whether the policy withholds seats that come back in `showing` at that time.
fn applies(before: Before<'_>, showing: &ShowingId, at: Timestamp) -> bool {
    before.policy.return_within_s.is_some()
        && before.line.runs_timers()
        && before
            .seats
            .showing(showing)
            .is_some_and(|shown| !shown.cancelled && at < before.policy.sold_until(shown.starts_at))
}

impl Returns {
    pub(super) fn see(&mut self, fact: Fact<'_>, before: Before<'_>, broken: &mut Vec<Broken>) {
        let at = fact.event.at();
        match fact.event {
            Event::BookingCancelled(event) if event.blocked.is_some() => {
                self.set(&event.showing, &event.freed, Status::Kept);
            }
            Event::BookingCancelled(event) if applies(before, &event.showing, at) => {
                self.set(&event.showing, &event.freed, Status::Returned);
            }
            Event::HoldReleased(event) => self.release(at, event.ticket, &event.released, before),
            Event::HoldsExpired(event) => {
                event.holds.iter().for_each(|hold| self.release(at, hold.ticket, &hold.released, before));
            }
            Event::VisitorLeft(event) => {
                event.released.iter().for_each(|hold| self.release(at, event.ticket, hold, before));
            }
            Event::VisitsEnded(VisitsEnded { visits, .. })
            | Event::TicketsRemoved(TicketsRemoved { visits, .. }) => {
                for visit in visits {
                    visit.released.iter().for_each(|hold| self.release(at, visit.ticket, hold, before));
                }
            }
            Event::SeatsBlocked(event) => self.block(event, before, broken),
            Event::SeatsUnblocked(event) => {
                for (seat, status) in self.take(&event.showing, &event.seats) {
                    let is_due = matches!(status, Status::WithheldUntil(until) if until <= at);
                    if fact.is_by_timer() && !is_due {
                        broken.push(Broken::UnblockedEarly { showing: event.showing.clone(), seat });
                    }
                }
            }
            Event::HouseSeatsReleased(event) => drop(self.take(&event.showing.showing, &event.unblocked)),
            Event::HallChanged(event) if event.fresh => drop(self.0.remove(&event.showing.showing)),
            Event::SeatsHeld(event) => self.sell(at, &event.showing, &event.seats, before, broken),
            Event::HoldSwapped(event) => self.sell(at, &event.showing, &event.seats, before, broken),
            Event::BookingConfirmed(event) => self.sell(at, &event.showing, &event.seats, before, broken),
            Event::BookingMoved(event) => self.sell(at, &event.showing, &event.taken, before, broken),
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => {}
        }
    }

    fn set(&mut self, showing: &ShowingId, seats: &[SeatId], status: Status) {
        self.0.entry(showing.clone()).or_default().extend(seats.iter().map(|seat| (seat.clone(), status)));
    }

    /// Forgets `seats`, and returns those that were known.
    fn take(&mut self, showing: &ShowingId, seats: &[SeatId]) -> Vec<(SeatId, Status)> {
        let Some(known) = self.0.get_mut(showing) else { return Vec::new() };
        seats.iter().filter_map(|seat| known.remove_entry(seat)).collect()
    }

    /// The writer also withholds seats when only reserved ones, such as wheelchair spaces, were free. This
    /// requires it only when none was.
    fn release(&mut self, at: Timestamp, ticket: Ticket, hold: &ReleasedHold, before: Before<'_>) {
        if ticket != Ticket::HOUSE
            && applies(before, &hold.showing, at)
            && before.seats.is_full(&hold.showing)
        {
            self.set(&hold.showing, &hold.seats, Status::Returned);
        }
    }

    fn block(&mut self, event: &SeatsBlocked, before: Before<'_>, broken: &mut Vec<Broken>) {
        let showing = &event.showing;
        self.set(showing, &event.kept, Status::Kept);
        let Some(until) = event.until else { return drop(self.take(showing, &event.seats)) };
        self.set(showing, &event.seats, Status::WithheldUntil(until));
        let earliest = before.line.last_visit_ends().map_or(event.at, |end| end.max(event.at));
        if until <= earliest {
            broken.push(Broken::WithheldTooBriefly { showing: showing.clone(), until, earliest });
        }
    }

    fn sell(
        &mut self,
        at: Timestamp,
        showing: &ShowingId,
        seats: &[SeatId],
        before: Before<'_>,
        broken: &mut Vec<Broken>,
    ) {
        for (seat, status) in self.take(showing, seats) {
            if status == Status::Returned && applies(before, showing, at) {
                broken.push(Broken::NotWithheld { showing: showing.clone(), seat });
            }
        }
    }
}
