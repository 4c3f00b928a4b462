//! The venues that visitors stated, their choices to wait for one, and the figures of each venue.

use std::collections::{BTreeMap, HashMap, HashSet};

use usher_events::demand::{Demand, DemandRecord, Fan, VenueDemand, VenueKey, WaitHistory};
use usher_events::event::{Event, TicketState};
use usher_events::plan::Showing;
use usher_events::venues::name_key;
use usher_log::record::Offset;

use super::{History, TicketTransition, TransitionCause, Visitor};
use crate::validation::ValidRecord;

/// What the log says about the venues that visitors wanted.
#[derive(Debug, Default)]
pub(super) struct VenueWishes {
    demand: Demand,
    /// The key of the venue that a record stated, by the record's offset.
    statements: HashMap<Offset, String>,
    /// The venue of each choice to wait, by its record's offset. Before 0.10.0 it had two records.
    wait_records: HashMap<Offset, VenueKey>,
    /// The visitors whose state is `Away` only because they chose to wait.
    waiting_visitors: HashSet<u32>,
    counts: OldWaitCounts,
}

/// How many of the log's declines, absences and returns are really part of a wait for a venue from before 0.10.0.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct OldWaitCounts {
    /// The choices to wait. The log records each as one decline and one absence.
    pub(crate) started: u64,
    /// The waits that ended with a return to the queue.
    pub(crate) returned: u64,
}

impl VenueWishes {
    pub(super) fn record_transition(&mut self, step: &TicketTransition) {
        if matches!(step.how, TransitionCause::WaitStarted | TransitionCause::WaitResumed) {
            self.waiting_visitors.insert(step.visitor);
        }
        if step.became != TicketState::Away && self.waiting_visitors.remove(&step.visitor) {
            self.counts.returned += u64::from(step.how == TransitionCause::CameBack);
        }
    }

    /// The visitors who now wait for a venue instead of queuing for a turn.
    pub(super) fn waiting_visitors(&self) -> &HashSet<u32> {
        &self.waiting_visitors
    }
}

/// A venue's seats and fans after the last record.
#[derive(Debug)]
pub(crate) struct VenueTotals<'a> {
    pub(crate) demand: &'a VenueDemand,
    /// Whether a showing that is not cancelled takes place there.
    pub(crate) has_showings: bool,
    pub(crate) seats: usize,
    pub(crate) seats_booked: usize,
}

pub(super) fn venue_key(showing: &Showing) -> VenueKey {
    showing.venue.as_deref().map(name_key)
}

impl History {
    /// Records what a record says about venues. Call this before the record's ticket transitions are added.
    pub(super) fn record_venue_wishes(&mut self, valid_record: &ValidRecord<'_>) {
        let record = &valid_record.stored.record;
        let offset = valid_record.stored.offset;
        let event = &*valid_record.event;
        let metadata = &record.metadata();
        let by_visitor = record.headers.actor.starts_with("visitor:");

        let wishes = &mut self.venue_wishes;
        wishes.demand.apply(&DemandRecord { offset, event, metadata, by_visitor });
        wishes.statements.extend(metadata.venue.as_deref().map(|venue| (offset, name_key(venue))));

        if let Event::VenueWaitStarted(wait) = event {
            wishes.wait_records.insert(offset, Some(name_key(&wait.venue)));
        }
        if let Event::VisitorsWentAway(away) = event
            && let Some(ticket) = away.tickets.first()
            && let Some(fan) = wishes.demand.fans.get(ticket).filter(|fan| fan.chose_to_wait_with(offset))
            && let Some((visitor, decline)) = self.visitor_indexes.get(ticket).zip(self.steps.last())
        {
            wishes.wait_records.extend([decline.when.offset, offset].map(|offset| (offset, fan.venue())));
            wishes.waiting_visitors.insert(*visitor);
            wishes.counts.started += 1;
        }
    }

    /// Whether `step` records a choice to wait for a venue. Before 0.10.0, a decline and an absence did so together.
    pub(crate) fn is_choice_to_wait(&self, step: &TicketTransition) -> bool {
        self.venue_wishes.wait_records.contains_key(&step.when.offset)
    }

    /// Whether a visitor is away after `step` only because they wait for a venue.
    pub(crate) fn waits_for_venue_after(&self, step: &TicketTransition) -> bool {
        // Any other move of a place makes its visitor present.
        let continues = matches!(step.how, TransitionCause::WaitResumed | TransitionCause::Moved);

        step.became == TicketState::Away && (continues || self.is_choice_to_wait(step))
    }

    /// Returns a visitor's waits and calls, or `None` if they never waited for a venue.
    pub(crate) fn waits_of(&self, visitor: &Visitor) -> Option<&WaitHistory> {
        self.venue_wishes.demand.waits.get(&visitor.ticket)
    }

    /// Returns the visitors who ever waited for a venue, with their waits and calls.
    pub(crate) fn waits(&self) -> impl Iterator<Item = (&Visitor, &WaitHistory)> {
        self.visitors.iter().filter_map(|visitor| Some((visitor, self.waits_of(visitor)?)))
    }

    /// Returns the key of the venue that a visitor stated with `step`, or chose to wait for with it.
    pub(crate) fn wanted_venue(&self, step: &TicketTransition) -> Option<&str> {
        let VenueWishes { wait_records, statements, .. } = &self.venue_wishes;
        let awaited = wait_records.get(&step.when.offset).and_then(Option::as_ref);

        awaited.or_else(|| statements.get(&step.when.offset)).map(String::as_str)
    }

    pub(crate) fn old_wait_counts(&self) -> OldWaitCounts {
        self.venue_wishes.counts
    }

    /// Returns a venue's id, or `None` if no showing ever took place there.
    pub(crate) fn venue_id(&self, key: &str) -> Option<&str> {
        self.venue_wishes.demand.venues.get(&Some(key.to_owned()))?.name.as_deref()
    }

    /// Returns `None` for a visitor who has only queued.
    pub(crate) fn fan(&self, visitor: &Visitor) -> Option<&Fan> {
        self.venue_wishes.demand.fans.get(&visitor.ticket)
    }

    /// Returns the totals of each venue. The first are those of the fans and showings that name none.
    pub(crate) fn venue_totals(&self) -> Vec<VenueTotals<'_>> {
        let mut booked = vec![0; self.halls.showings.len()];
        for booking in &self.sales.bookings {
            if let Some(count) = booked.get_mut(self.sales.hold_by_index(booking.hold).showing as usize) {
                *count += booking.booked_seats().count();
            }
        }

        let without_seats = |demand| VenueTotals { demand, has_showings: false, seats: 0, seats_booked: 0 };
        let venues = self.venue_wishes.demand.venues.iter();
        let mut totals: BTreeMap<_, _> = venues.map(|(key, demand)| (key, without_seats(demand))).collect();

        for ((shown, capacity), booked) in self.halls.showings.iter().zip(self.capacities()).zip(booked) {
            if !shown.showing.cancelled
                && let Some(venue) = totals.get_mut(&venue_key(&shown.showing))
            {
                venue.has_showings = true;
                venue.seats += capacity;
                venue.seats_booked += booked;
            }
        }

        totals.into_values().collect()
    }
}
