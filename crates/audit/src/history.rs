//! The full history of one opening, by visitor, hold and payment. Explanations, reports, tables and what-if
//! comparisons are built from it.

mod actions;
mod exceptions;
mod exchanges;
mod hold_log;
mod outages;
mod past_state;
mod payments;
mod prices;
mod queue;
mod releases;
mod sales;
mod schedule;
mod seats;
mod showings;
mod stock;
mod venues;

use std::collections::HashMap;
use std::sync::Arc;

use usher_events::event::{Event, OpeningScheduled, PolicyChanged, RefusalsCounted, TicketState};
use usher_events::ids::{ActorHeader, Hash, OpeningId, Ticket};
use usher_events::ledger::{self, Cause};
use usher_events::policy::Policy;
use usher_events::till::{KeyTill, Till};
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;
use usher_log::Partition;
use usher_log::record::Offset;

use crate::halls::Halls;
use crate::validation::ValidRecord;

pub(crate) use actions::{Action, ActionKind, Effect, HallFact, Terms};
pub(crate) use exceptions::RelaxedRule;
pub(crate) use exchanges::{ExchangeStage, ExchangeStep};
pub(crate) use hold_log::{HoldChange, HoldRecord};
pub use prices::CurrencyTotals;
pub(crate) use prices::{add_totals, currency_totals};
pub(crate) use releases::SeatRelease;
pub use sales::{
    BookedSeatPeriod, Booking, BookingFollowUp, Cancellation, Hold, HoldEnd, HoldSpan, Refund, RefundAmount,
    Sales,
};
pub use seats::{SeatHolder, SeatLossReason};
pub use stock::SeatCounts;
pub(crate) use stock::{FreeSeats, VenueSeats};
pub(crate) use venues::VenueTotals;

/// An event's timestamp and log offset.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct EventTime {
    pub at: Timestamp,
    pub offset: Offset,
}

/// A visitor's place in the queue. The place stays the same when it is transferred to another queue ticket.
#[derive(Debug, Clone)]
pub struct Visitor {
    /// The visitor's current queue ticket.
    pub ticket: Ticket,
    /// The queue number, starting at 1, or 0 if none is assigned yet.
    pub number: u32,
    pub joined: EventTime,
    /// The ticket's state after the last record.
    pub state: TicketState,
}

/// The cause of a change to a queue ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TransitionCause {
    Joined,
    /// The draw assigned the ticket its number.
    Drawn,
    /// The place was transferred to another queue ticket.
    Moved,
    /// The visitor was marked away: their heartbeats stopped or, before 0.10.0, they chose to wait for a venue.
    FellSilent,
    CameBack,
    Admitted,
    /// The visitor did not enter before the admission expired.
    Missed,
    Entered,
    /// The visitor left the queue.
    Left,
    /// The visit was ended before its time limit, by the visitor, staff, a shop or the gate.
    WentOut,
    TimeUp,
    /// A booking ended the visit.
    Booked,
    /// The visitor joined the waitlist, and counts as present without heartbeats.
    Waitlisted,
    /// An operator removed the ticket.
    Removed,
    /// The visitor went back to the queue after a turn without seats.
    Requeued {
        /// True if the visitor gave up the turn, whether or not seats were free. False if the turn's deadline passed.
        declined: bool,
        waitlisted: bool,
    },
    /// The ticket had been away for long, and was ended so that its source could join again within `max_per_source`.
    Abandoned,
    /// The visitor began to wait for a venue, or changed their wait.
    WaitStarted,
    /// The visitor stopped waiting for a venue, and queues for an ordinary turn.
    WaitStopped,
    /// Seats were set aside for a visitor who waited for a venue. Unlike an admission, this is outside the queue's order.
    Called,
    /// A call was declined or withdrawn, and the visitor goes on waiting.
    WaitResumed,
}

/// A change to a visitor's queue ticket.
#[derive(Debug, Clone, Copy)]
pub struct TicketTransition {
    pub visitor: u32,
    pub when: EventTime,
    pub how: TransitionCause,
    /// The ticket's state after the change.
    pub became: TicketState,
    /// The deadline for the visitor's next step: entering after an admission, or leaving after an entry.
    pub until: Option<Timestamp>,
}

impl TicketTransition {
    /// Whether the visitor was admitted, or called for their venue.
    pub(crate) fn starts_turn(&self) -> bool {
        matches!(self.how, TransitionCause::Admitted | TransitionCause::Called)
    }
}

/// An event that concerns the opening as a whole, or an action by staff.
#[derive(Debug, Clone)]
pub struct OpeningEvent {
    pub when: EventTime,
    /// Who caused the event, as `kind:name`.
    pub actor: Box<str>,
    pub event: Arc<Event>,
}

impl OpeningEvent {
    /// Returns whether an operator or a merchant caused the event.
    pub fn is_by_staff(&self) -> bool {
        is_staff(&self.actor)
    }
}

/// Returns whether an actor header names an operator or a merchant.
fn is_staff(actor: &str) -> bool {
    ["operator:", "merchant:"].iter().any(|kind| actor.starts_with(kind))
}

/// The history of one opening, built by applying its valid records in log order.
#[derive(Debug, Default)]
pub struct History {
    pub opening: Option<OpeningId>,
    pub partition: Partition,
    pub halls: Halls,
    /// The `OpeningScheduled` event that created the opening.
    pub scheduled: Option<Arc<Event>>,
    pub drawn: Option<Arc<Event>>,
    /// A record that changes several showings has one for each.
    pub acts: Vec<OpeningEvent>,
    pub visitors: Vec<Visitor>,
    /// All changes to the visitors' queue tickets, in log order.
    pub steps: Vec<TicketTransition>,
    pub sales: Sales,
    /// Counts of refused commands, which the writer logs about once a minute.
    pub refusals: Vec<(EventTime, RefusalsCounted)>,
    /// Possible outages, as start and end times: writer takeovers while visitors were being admitted,
    /// choosing or paying, or while the draw was due. The log does not show when the previous writer stopped,
    /// so each interval is the longest possible downtime.
    pub outages: Vec<(Timestamp, Timestamp)>,
    /// Number of the opening's valid log records.
    pub records: u64,
    pub first: (EventTime, Hash),
    pub last: (EventTime, Hash),
    /// Number of joins that had neither an identity claim nor a source while a per-source limit applied.
    pub joins_without_source: u64,
    /// The staff member, shop or gate that ended a visit, keyed by the offset of that event's record.
    pub(crate) visits_ended_by: HashMap<Offset, Box<str>>,
    pub(crate) exchanges: exchanges::Exchanges,
    pub(crate) till: Till,
    pub(crate) key_till: KeyTill,
    actions: actions::Actions,
    quoted_fares: prices::QuotedFares,
    has_per_source_limit: bool,
    seat_changes: stock::SeatChanges,
    releases: releases::SeatReleases,
    has_pending_takeover: bool,
    outage_continuation: outages::Continuation,
    hold_log: Vec<HoldRecord>,
    venue_wishes: venues::VenueWishes,
    /// Maps the subject of each identity claim to the index of the first visitor who presented it.
    first_visitor_by_subject: HashMap<Hash, u32>,
    /// Maps the index of each visitor with an identity claim to that of the same person's first visitor.
    first_visitor_of_person: HashMap<u32, u32>,
    visitor_indexes: HashMap<Ticket, u32>,
    /// The tickets that take part in the draw.
    draw_tickets: Vec<Ticket>,
    draw_tickets_root: Hash,
}

impl History {
    /// Applies the opening's next valid record.
    pub fn apply(&mut self, valid_record: &ValidRecord<'_>) {
        let headers = &valid_record.stored.record.headers;
        let event = &valid_record.event;
        let when = EventTime { at: event.at(), offset: valid_record.stored.offset };
        if self.records == 0 {
            (self.opening, self.partition) = (Some(valid_record.opening.clone()), valid_record.partition);
            self.first = (when, headers.chain);
        }

        if std::mem::take(&mut self.has_pending_takeover) {
            self.record_outage(event);
        }
        if headers.actor.starts_with("visitor:") {
            self.outage_continuation.record_visitor(when.at);
        }

        self.records += 1;
        self.last = (when, headers.chain);

        self.record_venue_wishes(valid_record);
        self.record_taken_set_aside_seats(when, event);
        if !event.parts().all(|part| self.changes_no_setting(&part)) {
            self.actions.count_record(&headers.actor);
        }
        if matches!(**event, Event::ShowingsChanged(_)) {
            event.parts().for_each(|part| self.apply_part(valid_record, when, &Arc::new(part.into_owned())));
        } else {
            self.apply_part(valid_record, when, event);
        }
    }

    /// Applies a record's event, or the event for one of its showings.
    fn apply_part(&mut self, valid_record: &ValidRecord<'_>, when: EventTime, event: &Arc<Event>) {
        let headers = &valid_record.stored.record.headers;
        if let Event::HallChanged(event) = &**event
            && let Some((showing, moved)) = self.halls.seat_mapping(&event.showing)
            && let Some(shown) = self.halls.showing_at(showing)
        {
            self.sales.remap_seats(showing, &shown.hall, &moved);
        }
        if let Event::OpeningScheduled(OpeningScheduled { policy, .. })
        | Event::PolicyChanged(PolicyChanged { policy, .. }) = &**event
        {
            self.has_per_source_limit = policy.max_per_source.is_some();
        }

        self.record_showing_release(when, &headers.actor, event);
        let changed = showings_in(event).first().and_then(|showing| self.halls.find(&showing.showing));
        let former = changed.and_then(|index| self.halls.showing_at(index)).cloned();
        let is_action = !self.changes_no_setting(event);
        let added = self.halls.apply(event);

        let entries = ledger::entries(event, Some(ActorHeader::parse(&headers.actor)));
        let actions = if is_action {
            self.record_actions(when, &headers.actor, event, &entries, former.as_ref())
        } else {
            &[]
        };
        let is_intervention = actions.iter().any(Action::is_intervention);

        self.apply_queue_event(when, event, &headers.actor);
        self.seat_changes.apply(when, event, &entries, &self.halls, added);
        for entry in &entries {
            let visitor = entry.ticket.and_then(|ticket| self.find(&ticket));
            self.quoted_fares.apply(entry);
            self.record_release(when, &headers.actor, entry);
            self.sales.apply((when, event.kind(), &headers.actor), entry, &self.halls, visitor);
            self.exchanges.apply((when, event.kind(), &headers.actor), entry);
            self.record_hold_change(when, &headers.actor, entry);
            self.add_to_till(valid_record, entry);
        }

        // Record every block, unblock and cancellation, even if staff did not cause it, because it explains why a seat
        // was or was not available.
        let changes_availability = entries
            .iter()
            .any(|entry| matches!(entry.cause, Cause::Blocked(_) | Cause::Unblocked | Cause::Cancelled));
        if changes_availability || is_intervention {
            self.record_opening_event(when, &headers.actor, event);
        }
    }

    /// Adds an event to the opening's list of staff actions and other notable events, unless it is already there.
    fn record_opening_event(&mut self, when: EventTime, actor: &str, event: &Arc<Event>) {
        if self.acts.last().is_none_or(|last| !Arc::ptr_eq(&last.event, event) || last.when != when) {
            self.acts.push(OpeningEvent { when, actor: actor.into(), event: Arc::clone(event) });
        }
    }

    /// Returns the staff action or other notable event that was recorded at the log offset `offset`.
    pub(crate) fn act_at(&self, offset: Offset) -> Option<&OpeningEvent> {
        self.acts.get(self.acts.binary_search_by_key(&offset, |act| act.when.offset).ok()?)
    }

    /// Returns the visitor index of a ticket, including a ticket whose place was transferred to another.
    pub fn find(&self, ticket: &Ticket) -> Option<u32> {
        self.visitor_indexes.get(ticket).copied()
    }

    /// How many visitors booked, whether or not they cancelled later.
    pub(crate) fn buyer_count(&self) -> usize {
        let buyers =
            self.sales.bookings.iter().filter_map(|booking| self.sales.hold_by_index(booking.hold).visitor);
        buyers.collect::<std::collections::HashSet<u32>>().len()
    }

    /// Returns each visitor's wait for their first admission, in milliseconds. A wait starts when admissions
    /// began, or at the join if that was later.
    pub(crate) fn admission_waits_ms(&self) -> Vec<Option<i64>> {
        let began = self.began_at();
        let mut waits = vec![None; self.visitors.len()];
        for step in self.steps.iter().filter(|step| step.how == TransitionCause::Admitted) {
            let from = self.visitors[step.visitor as usize].joined.at.max(began);
            waits[step.visitor as usize].get_or_insert(step.when.at.ms_since(from));
        }
        waits
    }

    /// Returns each policy with the time at which it took effect, in order.
    pub fn policies(&self) -> impl Iterator<Item = (EventTime, &Policy)> {
        self.acts.iter().filter_map(|act| {
            let (Event::OpeningScheduled(OpeningScheduled { policy, .. })
            | Event::PolicyChanged(PolicyChanged { policy, .. })) = &*act.event
            else {
                return None;
            };
            Some((act.when, policy))
        })
    }

    /// Returns the policy that was in effect at `at`.
    pub(crate) fn policy_at(&self, at: Timestamp) -> Option<&Policy> {
        self.policies().take_while(|(from, _)| from.at <= at).last().map(|(_, policy)| policy)
    }
}
