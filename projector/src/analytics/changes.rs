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
    pub(super) joined_at: Option<Timestamp>,
    pub(super) admitted_at: Option<Timestamp>,
    pub(super) entered_at: Option<Timestamp>,
    pub(super) held_at: Option<Timestamp>,
    pub(super) booked_at: Option<Timestamp>,
}

fn keep_earliest(earliest: &mut Option<Timestamp>, at: Option<Timestamp>) {
    *earliest = match (*earliest, at) {
        (Some(earliest), Some(at)) => Some(earliest.min(at)),
        (earliest, at) => earliest.or(at),
    };
}

impl StageTimes {
    fn merge(&mut self, other: Self) {
        keep_earliest(&mut self.joined_at, other.joined_at);
        keep_earliest(&mut self.admitted_at, other.admitted_at);
        keep_earliest(&mut self.entered_at, other.entered_at);
        keep_earliest(&mut self.held_at, other.held_at);
        keep_earliest(&mut self.booked_at, other.booked_at);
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
    pub(super) start: Option<HoldStart>,
    pub(super) seat_count: Option<usize>,
    pub(super) swap_count: i32,
    pub(super) extension_count: i32,
    pub(super) outcome: Option<(HoldOutcome, Timestamp)>,
}

/// The numbers of a showing's seats that one event booked, cancelled or blocked.
#[derive(Debug, Clone)]
pub(super) struct SaleRow {
    pub(super) opening: OpeningId,
    pub(super) offset: u64,
    pub(super) showing: ShowingId,
    pub(super) at: Timestamp,
    pub(super) booked_seats: i32,
    pub(super) cancelled_seats: i32,
    pub(super) blocked_seats: i32,
}

/// The number of refusals in one period, for one reason or one seat.
#[derive(Debug, Clone)]
pub(super) struct RefusalCount<T> {
    pub(super) opening: OpeningId,
    pub(super) offset: u64,
    pub(super) since: Timestamp,
    pub(super) until: Timestamp,
    pub(super) reason_or_seat: T,
    pub(super) count: u64,
}

/// An operator's change to an opening's setup. These are applied in order.
#[derive(Debug, Clone)]
pub(super) enum SetupChange {
    OpeningSet { title: String, opens_at: Timestamp },
    PlanAdded { name: PlanName, hall_name: String, seats: Vec<String>, on_sale: Vec<String> },
    ShowingAdded { showing: Showing, offset: u64, at: Timestamp },
    ShowingChanged { showing: Showing },
    HallsChanged { changes: Vec<HallChanged>, offset: u64, at: Timestamp },
}

/// All analytics changes derived from one batch.
#[derive(Debug, Default)]
pub(super) struct AnalyticsChanges {
    pub(super) setup_changes: Vec<(OpeningId, SetupChange)>,
    pub(super) visitors: HashMap<(OpeningId, Ticket), StageTimes>,
    /// Maps each queue ticket that was transferred to the ticket that finally holds its place.
    pub(super) transferred_tickets: HashMap<(OpeningId, Ticket), Ticket>,
    pub(super) holds: HashMap<(OpeningId, HoldId), HoldChanges>,
    pub(super) sales: Vec<SaleRow>,
    pub(super) refusals_by_reason: Vec<RefusalCount<String>>,
    pub(super) refusals_by_seat: Vec<RefusalCount<(ShowingId, String)>>,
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
        let opening = &located.opening;
        let at = Some(located.event.at());

        match &*located.event {
            Event::OpeningScheduled(event) => {
                self.set_opening(opening, &event.title, event.opens_at);
                event.plans.iter().for_each(|(name, plan)| self.add_plan(opening, name, plan));
                event.showings.iter().for_each(|showing| self.add_showing(located, showing));
            }
            Event::OpeningRescheduled(event) => self.set_opening(opening, &event.title, event.opens_at),
            Event::PlanAdded(event) => self.add_plan(opening, &event.name, &event.plan),
            Event::ShowingAdded(_)
            | Event::ShowingChanged(_)
            | Event::HallChanged(_)
            | Event::ShowingsChanged(_) => {
                self.change_showings(located);
            }
            Event::RefusalsCounted(event) => self.add_refusals(located, event),
            Event::VisitorJoined(event) => {
                self.record_stage_times(
                    opening,
                    event.ticket,
                    StageTimes { joined_at: at, ..StageTimes::default() },
                );
            }
            Event::TicketMoved(event) => self.move_ticket(opening, event.from, event.to),
            Event::VisitorsAdmitted(event) => {
                for admitted in &event.admitted {
                    let reached = StageTimes { admitted_at: at, ..StageTimes::default() };
                    self.record_stage_times(opening, admitted.ticket, reached);
                }
            }
            Event::VisitorEntered(event) => {
                self.record_stage_times(
                    opening,
                    event.ticket,
                    StageTimes { entered_at: at, ..StageTimes::default() },
                );
            }
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => {}
        }

        located.ledger().iter().for_each(|entry| self.add_ledger_entry(located, entry));
    }

    fn add_ledger_entry(&mut self, located: &PositionedEvent, entry: &Entry<'_>) {
        let opening = &located.opening;
        let at = located.event.at();
        match entry.ticket.zip(FunnelStage::from_entry(entry)) {
            Some((ticket, FunnelStage::Held)) => self.record_stage_times(
                opening,
                ticket,
                StageTimes { held_at: Some(at), ..StageTimes::default() },
            ),
            Some((ticket, _)) => self.record_stage_times(
                opening,
                ticket,
                StageTimes { booked_at: Some(at), ..StageTimes::default() },
            ),
            None => {}
        }

        let (booked, cancelled) = entry.turnover();
        let blocked = i32::try_from(entry.blocked()).unwrap_or(i32::MAX);
        if let Some(showing) = entry.showing.filter(|_| booked + cancelled > 0 || blocked != 0) {
            let opening = opening.clone();
            let offset = located.offset;
            let showing = showing.clone();
            let booked = saturating_i32(booked);
            let cancelled = saturating_i32(cancelled);
            // Merge into the previous row: an exchange, or a cancellation that also blocks its seats, yields several
            // entries, but the table has one row per event and showing.
            match self.sales.last_mut() {
                Some(sale) if (&sale.opening, sale.offset, &sale.showing) == (&opening, offset, &showing) => {
                    sale.booked_seats += booked;
                    sale.cancelled_seats += cancelled;
                    sale.blocked_seats += blocked;
                }
                _ => self.sales.push(SaleRow {
                    opening,
                    offset,
                    showing,
                    at,
                    booked_seats: booked,
                    cancelled_seats: cancelled,
                    blocked_seats: blocked,
                }),
            }
        }

        let Some(hold) = entry.hold else { return };
        let hold = self.holds.entry((opening.clone(), hold)).or_default();
        match entry.cause {
            Cause::Held => {
                hold.start = entry.ticket.zip(entry.showing.cloned()).map(|(ticket, showing)| HoldStart {
                    ticket,
                    showing,
                    at,
                });
                hold.seat_count = Some(entry.seats.len());
            }
            Cause::Swapped => {
                (hold.swap_count, hold.seat_count) = (hold.swap_count + 1, Some(entry.seats.len()))
            }
            Cause::Extended => hold.extension_count += 1,
            Cause::Released => hold.outcome = Some((HoldOutcome::Released, at)),
            Cause::Expired => hold.outcome = Some((HoldOutcome::Expired, at)),
            Cause::Booked { late } => {
                hold.outcome = Some((if late { HoldOutcome::BookedLate } else { HoldOutcome::Booked }, at))
            }
            _ => {}
        }
    }

    fn move_ticket(&mut self, opening: &OpeningId, from: Ticket, to: Ticket) {
        if let Some(times) = self.visitors.remove(&(opening.clone(), from)) {
            self.record_stage_times(opening, to, times);
        }
        self.transferred_tickets.values_mut().filter(|last| **last == from).for_each(|last| *last = to);
        self.transferred_tickets.insert((opening.clone(), from), to);
    }

    pub(super) fn record_stage_times(&mut self, opening: &OpeningId, ticket: Ticket, reached: StageTimes) {
        // The house and sales channels do not count as visitors.
        if !ticket.is_reserved() {
            self.visitors.entry((opening.clone(), ticket)).or_default().merge(reached);
        }
    }

    fn set_opening(&mut self, opening: &OpeningId, title: &str, opens_at: Timestamp) {
        self.setup_changes
            .push((opening.clone(), SetupChange::OpeningSet { title: title.to_owned(), opens_at }));
    }

    fn add_plan(&mut self, opening: &OpeningId, name: &PlanName, plan: &Plan) {
        let all = || plan.seating.seats().map(|seat| &seat.seat_guid);
        let blocked = plan.details.initially_blocked();
        let on_sale = all().filter(|seat| !blocked.contains(seat)).map(ToString::to_string).collect();
        let plan = SetupChange::PlanAdded {
            name: name.clone(),
            hall_name: plan.seating.name.clone(),
            seats: all().map(ToString::to_string).collect(),
            on_sale,
        };
        self.setup_changes.push((opening.clone(), plan));
    }

    /// Groups an event's showings by the kind of change, so that each kind takes one statement. They are distinct, so
    /// their order does not matter.
    fn change_showings(&mut self, located: &PositionedEvent) {
        let mut changed = Vec::new();
        let mut changes = Vec::new();
        for part in located.event.parts() {
            if let Event::ShowingAdded(event) = &*part {
                self.add_showing(located, &event.showing);
            } else if let Event::ShowingChanged(event) = &*part {
                changed.push(SetupChange::ShowingChanged { showing: event.showing.clone() });
            } else if let Event::HallChanged(event) = &*part {
                changes.push(event.clone());
            }
        }

        if !changes.is_empty() {
            changed.push(SetupChange::HallsChanged {
                changes,
                offset: located.offset,
                at: located.event.at(),
            });
        }
        self.setup_changes.extend(changed.into_iter().map(|change| (located.opening.clone(), change)));
    }

    fn add_showing(&mut self, located: &PositionedEvent, showing: &Showing) {
        let offset = located.offset;
        let at = located.event.at();
        let showing = SetupChange::ShowingAdded { showing: showing.clone(), offset, at };
        self.setup_changes.push((located.opening.clone(), showing));
    }

    fn add_refusals(&mut self, located: &PositionedEvent, event: &RefusalsCounted) {
        let refused = (located.opening.clone(), located.offset, event.since, event.at);
        let reasons = event.by_reason.iter();
        self.refusals_by_reason
            .extend(reasons.map(|(reason, count)| refusal_count(&refused, reason.clone(), *count)));
        self.refusals_by_seat.extend(event.by_seat.iter().map(|seat| {
            refusal_count(&refused, (seat.showing.clone(), seat.seat.as_str().to_owned()), seat.count)
        }));
    }
}

fn refusal_count<T>(
    (opening, offset, since, until): &(OpeningId, u64, Timestamp, Timestamp),
    subject: T,
    count: u64,
) -> RefusalCount<T> {
    RefusalCount {
        opening: opening.clone(),
        offset: *offset,
        since: *since,
        until: *until,
        reason_or_seat: subject,
        count,
    }
}
