//! Each visitor's history, derived from the log, which explains their current state.

mod funnel;
pub mod memory;
#[cfg(feature = "servers")]
pub mod postgres;

use std::collections::BTreeMap;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use usher_events::event::{CallOutcome, Event, ExchangeLink, Party, RefundReason, TicketState};
use usher_events::ids::{OpeningId, SeatId, ShowingId, Ticket};
use usher_events::ledger::{self, Cause, Entry};
use usher_events::time::Timestamp;
use usher_events::{sale_events, setup_events, writer_events};
use usher_log::Partition;
use usher_log::record::Offset;

use crate::page::{Page, Paging};
use crate::store::{AsOf, ViewError};

pub(crate) use funnel::FunnelTracker;
pub use funnel::{FunnelStage, OpeningFunnel};

/// The maximum number of history entries returned for a visitor; the newest are returned.
pub(crate) const MAX_HISTORY_ENTRIES: usize = 200;

/// One entry in a visitor's history: an event that affected their queue ticket, or everybody waiting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HistoryEntry {
    /// The event's offset in the log.
    pub offset: Offset,
    /// When the event happened.
    pub at: Timestamp,
    /// The event's type.
    pub what: String,
    /// The parts of the event that concern this ticket.
    pub details: HistoryDetails,
}

/// Some seats of a showing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seats {
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The ids of the seats.
    pub seats: Vec<SeatId>,
}

/// What a visitor began to wait for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
pub struct WaitDetails {
    /// The venue's id.
    #[schema(example = "Lumen Gangnam")]
    pub venue: String,
    /// The number of seats that the visitor needs.
    #[schema(example = 2)]
    pub seats: u32,
    /// Whether one of them must be a wheelchair space.
    #[schema(example = false)]
    pub wheelchair: bool,
}

/// The seats that a call set aside.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
pub struct CallDetails {
    /// The showing that has the seats.
    #[schema(value_type = String, example = "gangnam-1-1900")]
    pub showing: ShowingId,
    /// The number of seats.
    #[schema(example = 2)]
    pub seats: u32,
}

/// The parts of an event that concern one queue ticket.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct HistoryDetails {
    /// The ticket's new state, if the event type alone does not determine it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<TicketState>,
    /// The ticket's queue number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub number: Option<u32>,
    /// The deadline to enter, to leave or to pay.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<Timestamp>,
    /// The seats that the event concerns.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub seats: Vec<Seats>,
    /// The human-readable booking reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// Why the payment must be refunded.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refund: Option<RefundReason>,
    /// The booking that replaces the visitor's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exchanged_for: Option<Box<ExchangeLink>>,
    /// The door at which the guests were checked in.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub door: Option<String>,
    /// Why an operator removed the ticket.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// What the visitor began to wait for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waits_for: Option<WaitDetails>,
    /// The call that began or ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub call: Option<CallDetails>,
    /// How the call ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<CallOutcome>,
}

impl HistoryDetails {
    fn with_state(state: TicketState) -> Self {
        Self { state: Some(state), ..Self::default() }
    }

    fn with_deadline(until: Timestamp) -> Self {
        Self { until: Some(until), ..Self::default() }
    }

    fn waiting(number: u32) -> Self {
        Self { number: Some(number), ..Self::with_state(TicketState::Waiting) }
    }

    fn with_call(number: u32, showing: &ShowingId, seats: u32) -> Self {
        let call = CallDetails { showing: showing.clone(), seats };
        Self { number: Some(number), call: Some(call), ..Self::default() }
    }

    /// Merges in the seats, deadline and references of one of the event's seat or booking entries.
    fn merge_entry(&mut self, entry: &Entry<'_>) {
        let seats = if entry.cause == Cause::MovedTo { entry.remaining } else { entry.seats };
        if let Some(showing) = entry.showing.filter(|_| !seats.is_empty() && !entry.is_first_half()) {
            self.seats.push(Seats { showing: showing.clone(), seats: seats.to_vec() });
        }
        self.until = entry.deadline;
        self.reference = entry.reference.map(ToOwned::to_owned);
        match entry.cause {
            Cause::Unbooked(reason) => self.refund = Some(reason),
            Cause::Cancelled => self.exchanged_for = entry.exchange.cloned().map(Box::new),
            Cause::CheckedIn(scan) | Cause::CheckInUndone(scan) => self.door = Some(scan.door.to_owned()),
            _ => {}
        }
    }
}

/// Calls `visit_ticket` once for each queue ticket that an event concerns, with that ticket's details.
pub(crate) fn for_each_ticket_detail(event: &Event, mut visit_ticket: impl FnMut(&Ticket, HistoryDetails)) {
    let mut ledger_details = ledger_details_by_ticket(event);
    let mut end_details = |ticket: &Ticket, state| HistoryDetails {
        state: Some(state),
        ..ledger_details.remove(ticket).unwrap_or_default()
    };

    match event {
        Event::VisitorJoined(event) => {
            let state = if event.number.is_some() { TicketState::Waiting } else { TicketState::Lobby };
            visit_ticket(
                &event.ticket,
                HistoryDetails { number: event.number, ..HistoryDetails::with_state(state) },
            );
        }
        Event::TicketMoved(event) => {
            visit_ticket(&event.from, HistoryDetails::with_state(TicketState::Left));

            // Only a visitor who waits for a venue is still away after a move.
            let state = if event.state == TicketState::Away { TicketState::Waiting } else { event.state };
            visit_ticket(
                &event.to,
                HistoryDetails { number: event.number, ..HistoryDetails::with_state(state) },
            );
        }
        Event::VisitorLeft(event) => visit_ticket(&event.ticket, end_details(&event.ticket, event.state)),
        Event::VisitorsAdmitted(event) => {
            for admitted in &event.admitted {
                let number = Some(admitted.number);
                visit_ticket(
                    &admitted.ticket,
                    HistoryDetails { number, ..HistoryDetails::with_deadline(event.enter_by) },
                );
            }
        }
        Event::VenueWaitStarted(event) => {
            let Party { seats, wheelchair } = event.party;
            let waits_for = Some(WaitDetails { venue: event.venue.clone(), seats, wheelchair });
            visit_ticket(
                &event.ticket,
                HistoryDetails { waits_for, ..HistoryDetails::waiting(event.number) },
            );
        }
        Event::VenueWaitStopped(event) => visit_ticket(&event.ticket, HistoryDetails::waiting(event.number)),
        Event::VisitorsCalled(event) => {
            for called in &event.called {
                let details = HistoryDetails::with_call(called.number, &event.showing, called.party.seats);
                visit_ticket(&called.ticket, HistoryDetails { until: Some(event.enter_by), ..details });
            }
        }
        Event::CallsEnded(event) => {
            for call in &event.calls {
                let details = HistoryDetails::with_call(call.number, &call.showing, call.party.seats);
                let state = call.outcome.resumes_wait().then_some(TicketState::Waiting);
                visit_ticket(&call.ticket, HistoryDetails { state, outcome: Some(call.outcome), ..details });
            }
        }
        Event::AdmissionsExpired(event) => {
            event
                .away
                .iter()
                .for_each(|ticket| visit_ticket(ticket, HistoryDetails::with_state(TicketState::Away)));
            event
                .spent
                .iter()
                .for_each(|ticket| visit_ticket(ticket, HistoryDetails::with_state(TicketState::Spent)));
        }
        Event::VisitorEntered(event) => {
            visit_ticket(&event.ticket, HistoryDetails::with_deadline(event.leave_by))
        }
        Event::VisitsEnded(event) => {
            event
                .visits
                .iter()
                .for_each(|visit| visit_ticket(&visit.ticket, end_details(&visit.ticket, visit.state)));
        }
        Event::TicketsRemoved(event) => {
            for visit in &event.visits {
                visit_ticket(
                    &visit.ticket,
                    HistoryDetails {
                        reason: Some(event.reason.clone()),
                        ..end_details(&visit.ticket, visit.state)
                    },
                );
            }
        }
        Event::VisitorsRequeued(_) => {
            event.tickets(|ticket| visit_ticket(ticket, HistoryDetails::with_state(TicketState::Waiting)));
        }
        Event::TicketsAbandoned(_) => {
            event.tickets(|ticket| visit_ticket(ticket, HistoryDetails::with_state(TicketState::Spent)));
        }
        Event::VisitorsWentAway(_) | Event::VisitorsReturned(_) | Event::VisitorWaitlisted(_) => {
            event.tickets(|ticket| visit_ticket(ticket, HistoryDetails::default()));
        }
        sale_events!() => {
            ledger_details.into_iter().for_each(|(ticket, details)| visit_ticket(&ticket, details))
        }
        Event::LobbyClosed(_)
        | Event::DrawHeld(_)
        | Event::SourceRuled(_)
        | setup_events!()
        | writer_events!() => {}
    }
}

/// Merges an event's ledger entries into one set of details per queue ticket.
fn ledger_details_by_ticket(event: &Event) -> BTreeMap<Ticket, HistoryDetails> {
    let mut details = BTreeMap::<Ticket, HistoryDetails>::new();
    for entry in ledger::entries(event, None) {
        if let Some(ticket) = entry.ticket {
            details.entry(ticket).or_default().merge_entry(&entry);
        }
    }
    details
}

/// Read access to visitors' histories and opening funnels.
#[async_trait]
pub trait HistoryReader: Send + Sync + 'static {
    /// Returns a ticket's latest `MAX_HISTORY_ENTRIES` events, oldest first, including those that affected
    /// all waiting visitors since it joined. Empty for an unknown ticket.
    async fn of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Vec<HistoryEntry>>, ViewError>;

    /// Returns those of `openings` that `ticket` has joined.
    async fn openings_of(
        &self,
        openings: &[OpeningId],
        partitions: u32,
        ticket: &Ticket,
    ) -> Result<Vec<OpeningId>, ViewError>;

    /// Lists an opening's visitors with the furthest stage of the sale that each reached. A visitor who moved
    /// to a new ticket is listed under that one.
    async fn visitors(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reached: Option<FunnelStage>,
        paging: Paging<Ticket>,
    ) -> Result<AsOf<Page<(Ticket, FunnelStage)>>, ViewError>;

    /// Returns an opening's funnel, refusal and sales statistics so far.
    async fn course(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<OpeningFunnel>, ViewError>;
}
