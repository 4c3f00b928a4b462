//! What a step of the log says to analysts: rows to add and marks to set.

use std::collections::HashMap;

use usher_events::event::{Event, HallChanged, RefusalsCounted};
use usher_events::ids::{HoldId, OpeningId, PlanName, ShowingId, Ticket};
use usher_events::ledger::{Cause, Entry};
use usher_events::plan::{Plan, Showing};
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, setup_events, writer_events};

use crate::history::Stage;
use crate::store::{Batch, Located};

/// When a place in line first got so far; times are independent of the order
/// in which they are noted.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Reached {
    pub(super) joined: Option<Timestamp>,
    pub(super) admitted: Option<Timestamp>,
    pub(super) entered: Option<Timestamp>,
    pub(super) held: Option<Timestamp>,
    pub(super) booked: Option<Timestamp>,
}

fn first(known: &mut Option<Timestamp>, at: Option<Timestamp>) {
    *known = match (*known, at) {
        (Some(known), Some(at)) => Some(known.min(at)),
        (known, at) => known.or(at),
    };
}

impl Reached {
    fn and(&mut self, other: Self) {
        first(&mut self.joined, other.joined);
        first(&mut self.admitted, other.admitted);
        first(&mut self.entered, other.entered);
        first(&mut self.held, other.held);
        first(&mut self.booked, other.booked);
    }
}

/// How a hold ended, as the table keeps it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    Released = 1,
    Expired = 2,
    Booked = 3,
    BookedLate = 4,
}

/// A hold that began.
#[derive(Debug, Clone)]
pub(super) struct Begun {
    pub(super) ticket: Ticket,
    pub(super) showing: ShowingId,
    pub(super) at: Timestamp,
}

/// What happened to a hold in a step.
#[derive(Debug, Clone, Default)]
pub(super) struct HoldMarks {
    pub(super) begun: Option<Begun>,
    pub(super) seats: Option<usize>,
    pub(super) swaps: i32,
    pub(super) extensions: i32,
    pub(super) ended: Option<(Outcome, Timestamp)>,
}

/// Seats of a showing that were booked, given back, or put out of sale.
#[derive(Debug, Clone)]
pub(super) struct Sale {
    pub(super) opening: OpeningId,
    pub(super) offset: u64,
    pub(super) showing: ShowingId,
    pub(super) at: Timestamp,
    pub(super) booked: i32,
    pub(super) cancelled: i32,
    pub(super) blocked: i32,
}

/// A count of refusals, of a reason or of a seat.
#[derive(Debug, Clone)]
pub(super) struct Refused<T> {
    pub(super) opening: OpeningId,
    pub(super) offset: u64,
    pub(super) since: Timestamp,
    pub(super) until: Timestamp,
    pub(super) what: T,
    pub(super) count: u64,
}

/// What an operator changed; few, and applied one by one in order.
#[derive(Debug, Clone)]
pub(super) enum Setup {
    Opening { title: String, opens_at: Timestamp },
    Plan { name: PlanName, seats: Vec<String>, on_sale: Vec<String> },
    Showing { showing: Showing, offset: u64, at: Timestamp },
    Changed { showing: Showing },
    Hall { changed: HallChanged, offset: u64 },
}

/// All that a step says.
#[derive(Debug, Default)]
pub(super) struct Facts {
    pub(super) setups: Vec<(OpeningId, Setup)>,
    pub(super) visitors: HashMap<(OpeningId, Ticket), Reached>,
    /// Places in line that go on under another ticket: under which, in the
    /// end.
    pub(super) moved: HashMap<(OpeningId, Ticket), Ticket>,
    pub(super) holds: HashMap<(OpeningId, HoldId), HoldMarks>,
    pub(super) sales: Vec<Sale>,
    pub(super) reasons: Vec<Refused<String>>,
    pub(super) conflicts: Vec<Refused<(ShowingId, String)>>,
}

/// How many, as a column of 32 bits; no plan has so many seats.
pub(super) fn many(count: usize) -> i32 {
    i32::try_from(count).unwrap_or(i32::MAX)
}

impl Facts {
    pub(super) fn of(batch: &Batch) -> Self {
        let mut facts = Self::default();
        batch.events.iter().for_each(|located| facts.add(located));
        facts
    }

    fn add(&mut self, located: &Located) {
        let (opening, at) = (&located.opening, Some(located.event.at()));
        match &*located.event {
            Event::OpeningScheduled(event) => {
                self.named(opening, &event.title, event.opens_at);
                event.plans.iter().for_each(|(name, plan)| self.plan(opening, name, plan));
                event.showings.iter().for_each(|showing| self.showing(located, showing));
            }
            Event::OpeningRescheduled(event) => self.named(opening, &event.title, event.opens_at),
            Event::PlanAdded(event) => self.plan(opening, &event.name, &event.plan),
            Event::ShowingAdded(event) => self.showing(located, &event.showing),
            Event::ShowingChanged(event) => {
                let showing = Setup::Changed { showing: event.showing.clone() };
                self.setups.push((opening.clone(), showing));
            }
            Event::HallChanged(event) => {
                self.setups
                    .push((opening.clone(), Setup::Hall { changed: event.clone(), offset: located.offset }));
            }
            Event::RefusalsCounted(event) => self.refused(located, event),
            Event::VisitorJoined(event) => {
                self.reached(opening, event.ticket, Reached { joined: at, ..Reached::default() });
            }
            Event::TicketMoved(event) => self.go_on_as(opening, event.from, event.to),
            Event::VisitorsAdmitted(event) => {
                for admitted in &event.admitted {
                    let reached = Reached { admitted: at, ..Reached::default() };
                    self.reached(opening, admitted.ticket, reached);
                }
            }
            Event::VisitorEntered(event) => {
                self.reached(opening, event.ticket, Reached { entered: at, ..Reached::default() });
            }
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => {}
        }
        located.ledger().iter().for_each(|entry| self.enter(located, entry));
    }

    fn enter(&mut self, located: &Located, entry: &Entry<'_>) {
        let (opening, at) = (&located.opening, located.event.at());
        match entry.ticket.zip(Stage::of(entry)) {
            Some((ticket, Stage::Held)) => {
                self.reached(opening, ticket, Reached { held: Some(at), ..Reached::default() })
            }
            Some((ticket, _)) => {
                self.reached(opening, ticket, Reached { booked: Some(at), ..Reached::default() })
            }
            None => {}
        }
        let (booked, cancelled) = entry.turnover();
        let blocked = i32::try_from(entry.blocked()).unwrap_or(i32::MAX);
        if let Some(showing) = entry.showing.filter(|_| booked + cancelled > 0 || blocked != 0) {
            let (opening, offset, showing) = (opening.clone(), located.offset, showing.clone());
            let (booked, cancelled) = (many(booked), many(cancelled));
            // A cancellation that blocks has two entries, and the table has one row per event and showing.
            match self.sales.last_mut() {
                Some(sale) if (&sale.opening, sale.offset, &sale.showing) == (&opening, offset, &showing) => {
                    sale.blocked += blocked;
                }
                _ => self.sales.push(Sale { opening, offset, showing, at, booked, cancelled, blocked }),
            }
        }
        let Some(hold) = entry.hold else { return };
        let hold = self.holds.entry((opening.clone(), hold)).or_default();
        match entry.cause {
            Cause::Held => {
                hold.begun = entry.ticket.zip(entry.showing.cloned()).map(|(ticket, showing)| Begun {
                    ticket,
                    showing,
                    at,
                });
                hold.seats = Some(entry.seats.len());
            }
            Cause::Swapped => (hold.swaps, hold.seats) = (hold.swaps + 1, Some(entry.seats.len())),
            Cause::Extended => hold.extensions += 1,
            Cause::Released => hold.ended = Some((Outcome::Released, at)),
            Cause::Expired => hold.ended = Some((Outcome::Expired, at)),
            Cause::Booked { late } => {
                hold.ended = Some((if late { Outcome::BookedLate } else { Outcome::Booked }, at))
            }
            _ => {}
        }
    }

    fn go_on_as(&mut self, opening: &OpeningId, from: Ticket, to: Ticket) {
        if let Some(so_far) = self.visitors.remove(&(opening.clone(), from)) {
            self.reached(opening, to, so_far);
        }
        self.moved.values_mut().filter(|last| **last == from).for_each(|last| *last = to);
        self.moved.insert((opening.clone(), from), to);
    }

    pub(super) fn reached(&mut self, opening: &OpeningId, ticket: Ticket, reached: Reached) {
        // The house is no visitor.
        if ticket != Ticket::HOUSE {
            self.visitors.entry((opening.clone(), ticket)).or_default().and(reached);
        }
    }

    fn named(&mut self, opening: &OpeningId, title: &str, opens_at: Timestamp) {
        self.setups.push((opening.clone(), Setup::Opening { title: title.to_owned(), opens_at }));
    }

    fn plan(&mut self, opening: &OpeningId, name: &PlanName, plan: &Plan) {
        let (all, blocked) =
            (|| plan.seating.seats().map(|seat| &seat.seat_guid), plan.details.blocked_at_first());
        let on_sale = all().filter(|seat| !blocked.contains(seat)).map(ToString::to_string).collect();
        let plan =
            Setup::Plan { name: name.clone(), seats: all().map(ToString::to_string).collect(), on_sale };
        self.setups.push((opening.clone(), plan));
    }

    fn showing(&mut self, located: &Located, showing: &Showing) {
        let (offset, at) = (located.offset, located.event.at());
        let showing = Setup::Showing { showing: showing.clone(), offset, at };
        self.setups.push((located.opening.clone(), showing));
    }

    fn refused(&mut self, located: &Located, event: &RefusalsCounted) {
        let refused = (located.opening.clone(), located.offset, event.since, event.at);
        let reasons = event.by_reason.iter();
        self.reasons.extend(reasons.map(|(reason, count)| counted(&refused, reason.clone(), *count)));
        self.conflicts.extend(event.by_seat.iter().map(|seat| {
            counted(&refused, (seat.showing.clone(), seat.seat.as_str().to_owned()), seat.count)
        }));
    }
}

fn counted<T>(
    (opening, offset, since, until): &(OpeningId, u64, Timestamp, Timestamp),
    what: T,
    count: u64,
) -> Refused<T> {
    Refused { opening: opening.clone(), offset: *offset, since: *since, until: *until, what, count }
}
