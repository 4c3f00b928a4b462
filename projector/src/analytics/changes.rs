//! Derives from a batch of events the rows to insert and update in the analytics tables.

use std::collections::HashMap;

use usher_events::event::{Event, HallChanged, RefusalsCounted};
use usher_events::ids::{HoldId, OpeningId, PlanName, ShowingId, Ticket};
use usher_events::ledger::{Cause, Entry};
use usher_events::plan::{Plan, Showing};
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, setup_events, writer_events};

use crate::history::FunnelStage;
use crate::store::{Batch, PositionedEvent};

/// When a visitor first reached each stage of the sale. The result does not depend on the order in which
/// times are merged.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct StageTimes {
    pub(super) joined: Option<Timestamp>,
    pub(super) admitted: Option<Timestamp>,
    pub(super) entered: Option<Timestamp>,
    pub(super) held: Option<Timestamp>,
    pub(super) booked: Option<Timestamp>,
}

fn keep_earliest(earliest: &mut Option<Timestamp>, at: Option<Timestamp>) {
    *earliest = match (*earliest, at) {
        (Some(earliest), Some(at)) => Some(earliest.min(at)),
        (earliest, at) => earliest.or(at),
    };
}

impl StageTimes {
    fn merge(&mut self, other: Self) {
        keep_earliest(&mut self.joined, other.joined);
        keep_earliest(&mut self.admitted, other.admitted);
        keep_earliest(&mut self.entered, other.entered);
        keep_earliest(&mut self.held, other.held);
        keep_earliest(&mut self.booked, other.booked);
    }
}

/// How a hold ended. The discriminants are stored in the `outcome` column.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum HoldOutcome {
    Released = 1,
    Expired = 2,
    Booked = 3,
    BookedLate = 4,
}

/// The details of a newly created hold.
#[derive(Debug, Clone)]
pub(super) struct HoldStart {
    pub(super) ticket: Ticket,
    pub(super) showing: ShowingId,
    pub(super) at: Timestamp,
}

/// The changes to one hold within a batch.
#[derive(Debug, Clone, Default)]
pub(super) struct HoldChanges {
    pub(super) begun: Option<HoldStart>,
    pub(super) seats: Option<usize>,
    pub(super) swaps: i32,
    pub(super) extensions: i32,
    pub(super) ended: Option<(HoldOutcome, Timestamp)>,
}

/// The numbers of a showing's seats that one event booked, cancelled or blocked.
#[derive(Debug, Clone)]
pub(super) struct SaleRow {
    pub(super) opening: OpeningId,
    pub(super) offset: u64,
    pub(super) showing: ShowingId,
    pub(super) at: Timestamp,
    pub(super) booked: i32,
    pub(super) cancelled: i32,
    pub(super) blocked: i32,
}

/// The number of refusals in one period, for one reason or one seat.
#[derive(Debug, Clone)]
pub(super) struct RefusalCount<T> {
    pub(super) opening: OpeningId,
    pub(super) offset: u64,
    pub(super) since: Timestamp,
    pub(super) until: Timestamp,
    pub(super) subject: T,
    pub(super) count: u64,
}

/// An operator's change to an opening's setup. These are rare, and applied one at a time in order.
#[derive(Debug, Clone)]
pub(super) enum SetupChange {
    Opening { title: String, opens_at: Timestamp },
    Plan { name: PlanName, seats: Vec<String>, on_sale: Vec<String> },
    Showing { showing: Showing, offset: u64, at: Timestamp },
    Changed { showing: Showing },
    Hall { changed: HallChanged, offset: u64 },
}

/// All analytics changes derived from one batch.
#[derive(Debug, Default)]
pub(super) struct AnalyticsChanges {
    pub(super) setups: Vec<(OpeningId, SetupChange)>,
    pub(super) visitors: HashMap<(OpeningId, Ticket), StageTimes>,
    /// Maps each queue ticket that was transferred to the ticket that finally holds its place.
    pub(super) moved: HashMap<(OpeningId, Ticket), Ticket>,
    pub(super) holds: HashMap<(OpeningId, HoldId), HoldChanges>,
    pub(super) sales: Vec<SaleRow>,
    pub(super) reasons: Vec<RefusalCount<String>>,
    pub(super) conflicts: Vec<RefusalCount<(ShowingId, String)>>,
}

/// Converts a seat count for a 32-bit column. No plan is large enough to saturate it.
pub(super) fn saturating_i32(count: usize) -> i32 {
    i32::try_from(count).unwrap_or(i32::MAX)
}

impl AnalyticsChanges {
    pub(super) fn from_batch(batch: &Batch) -> Self {
        let mut changes = Self::default();
        batch.events.iter().for_each(|located| changes.add(located));
        changes
    }

    fn add(&mut self, located: &PositionedEvent) {
        let (opening, at) = (&located.opening, Some(located.event.at()));
        match &*located.event {
            Event::OpeningScheduled(event) => {
                self.set_opening(opening, &event.title, event.opens_at);
                event.plans.iter().for_each(|(name, plan)| self.add_plan(opening, name, plan));
                event.showings.iter().for_each(|showing| self.add_showing(located, showing));
            }
            Event::OpeningRescheduled(event) => self.set_opening(opening, &event.title, event.opens_at),
            Event::PlanAdded(event) => self.add_plan(opening, &event.name, &event.plan),
            Event::ShowingAdded(event) => self.add_showing(located, &event.showing),
            Event::ShowingChanged(event) => {
                let showing = SetupChange::Changed { showing: event.showing.clone() };
                self.setups.push((opening.clone(), showing));
            }
            Event::HallChanged(event) => {
                self.setups.push((
                    opening.clone(),
                    SetupChange::Hall { changed: event.clone(), offset: located.offset },
                ));
            }
            Event::RefusalsCounted(event) => self.add_refusals(located, event),
            Event::VisitorJoined(event) => {
                self.record_stage_times(
                    opening,
                    event.ticket,
                    StageTimes { joined: at, ..StageTimes::default() },
                );
            }
            Event::TicketMoved(event) => self.move_ticket(opening, event.from, event.to),
            Event::VisitorsAdmitted(event) => {
                for admitted in &event.admitted {
                    let reached = StageTimes { admitted: at, ..StageTimes::default() };
                    self.record_stage_times(opening, admitted.ticket, reached);
                }
            }
            Event::VisitorEntered(event) => {
                self.record_stage_times(
                    opening,
                    event.ticket,
                    StageTimes { entered: at, ..StageTimes::default() },
                );
            }
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => {}
        }
        located.ledger().iter().for_each(|entry| self.add_ledger_entry(located, entry));
    }

    fn add_ledger_entry(&mut self, located: &PositionedEvent, entry: &Entry<'_>) {
        let (opening, at) = (&located.opening, located.event.at());
        match entry.ticket.zip(FunnelStage::from_entry(entry)) {
            Some((ticket, FunnelStage::Held)) => self.record_stage_times(
                opening,
                ticket,
                StageTimes { held: Some(at), ..StageTimes::default() },
            ),
            Some((ticket, _)) => self.record_stage_times(
                opening,
                ticket,
                StageTimes { booked: Some(at), ..StageTimes::default() },
            ),
            None => {}
        }
        let (booked, cancelled) = entry.turnover();
        let blocked = i32::try_from(entry.blocked()).unwrap_or(i32::MAX);
        if let Some(showing) = entry.showing.filter(|_| booked + cancelled > 0 || blocked != 0) {
            let (opening, offset, showing) = (opening.clone(), located.offset, showing.clone());
            let (booked, cancelled) = (saturating_i32(booked), saturating_i32(cancelled));
            // A cancellation that blocks has two entries, and the table has one row per event and showing.
            match self.sales.last_mut() {
                Some(sale) if (&sale.opening, sale.offset, &sale.showing) == (&opening, offset, &showing) => {
                    sale.blocked += blocked;
                }
                _ => self.sales.push(SaleRow { opening, offset, showing, at, booked, cancelled, blocked }),
            }
        }
        let Some(hold) = entry.hold else { return };
        let hold = self.holds.entry((opening.clone(), hold)).or_default();
        match entry.cause {
            Cause::Held => {
                hold.begun = entry.ticket.zip(entry.showing.cloned()).map(|(ticket, showing)| HoldStart {
                    ticket,
                    showing,
                    at,
                });
                hold.seats = Some(entry.seats.len());
            }
            Cause::Swapped => (hold.swaps, hold.seats) = (hold.swaps + 1, Some(entry.seats.len())),
            Cause::Extended => hold.extensions += 1,
            Cause::Released => hold.ended = Some((HoldOutcome::Released, at)),
            Cause::Expired => hold.ended = Some((HoldOutcome::Expired, at)),
            Cause::Booked { late } => {
                hold.ended = Some((if late { HoldOutcome::BookedLate } else { HoldOutcome::Booked }, at))
            }
            _ => {}
        }
    }

    fn move_ticket(&mut self, opening: &OpeningId, from: Ticket, to: Ticket) {
        if let Some(times) = self.visitors.remove(&(opening.clone(), from)) {
            self.record_stage_times(opening, to, times);
        }
        self.moved.values_mut().filter(|last| **last == from).for_each(|last| *last = to);
        self.moved.insert((opening.clone(), from), to);
    }

    pub(super) fn record_stage_times(&mut self, opening: &OpeningId, ticket: Ticket, reached: StageTimes) {
        // The house's pseudo-ticket does not count as a visitor.
        if ticket != Ticket::HOUSE {
            self.visitors.entry((opening.clone(), ticket)).or_default().merge(reached);
        }
    }

    fn set_opening(&mut self, opening: &OpeningId, title: &str, opens_at: Timestamp) {
        self.setups.push((opening.clone(), SetupChange::Opening { title: title.to_owned(), opens_at }));
    }

    fn add_plan(&mut self, opening: &OpeningId, name: &PlanName, plan: &Plan) {
        let (all, blocked) =
            (|| plan.seating.seats().map(|seat| &seat.seat_guid), plan.details.initially_blocked());
        let on_sale = all().filter(|seat| !blocked.contains(seat)).map(ToString::to_string).collect();
        let plan = SetupChange::Plan {
            name: name.clone(),
            seats: all().map(ToString::to_string).collect(),
            on_sale,
        };
        self.setups.push((opening.clone(), plan));
    }

    fn add_showing(&mut self, located: &PositionedEvent, showing: &Showing) {
        let (offset, at) = (located.offset, located.event.at());
        let showing = SetupChange::Showing { showing: showing.clone(), offset, at };
        self.setups.push((located.opening.clone(), showing));
    }

    fn add_refusals(&mut self, located: &PositionedEvent, event: &RefusalsCounted) {
        let refused = (located.opening.clone(), located.offset, event.since, event.at);
        let reasons = event.by_reason.iter();
        self.reasons.extend(reasons.map(|(reason, count)| refusal_count(&refused, reason.clone(), *count)));
        self.conflicts.extend(event.by_seat.iter().map(|seat| {
            refusal_count(&refused, (seat.showing.clone(), seat.seat.as_str().to_owned()), seat.count)
        }));
    }
}

fn refusal_count<T>(
    (opening, offset, since, until): &(OpeningId, u64, Timestamp, Timestamp),
    subject: T,
    count: u64,
) -> RefusalCount<T> {
    RefusalCount { opening: opening.clone(), offset: *offset, since: *since, until: *until, subject, count }
}
