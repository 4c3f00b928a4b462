//! Translates events into changes of the queue view. Views copy what events state and infer nothing.

use usher_events::event::{self, BeaconValue, Event, LobbyClosed, OpeningScheduled, TicketState};
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_events::plan::Titles;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_events::{sale_events, writer_events};

use super::{DrawView, HallChangeScope, OpeningStatus, add_to_bucket, bucket_start};
use crate::store::{Deadline, PositionedEvent};

/// A change to one queue ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TicketChange {
    /// The ticket that changes.
    pub ticket: Ticket,
    /// The new state. `Waiting` becomes `Lobby` for a ticket without a number.
    pub state: TicketState,
    /// Sets the ticket's venue flag, which means that an away visitor waits for a venue, or that an admitted one was
    /// called. Otherwise the change clears it, except that a ticket that leaves keeps it, for an admitted ticket to
    /// inherit from `moved_from`.
    pub is_for_venue: bool,
    /// The queue number, if the event assigns one; `None` leaves it unchanged.
    pub number: Option<u32>,
    /// The ticket's deadline to enter or leave the seat window, if the event sets one. Otherwise the ticket
    /// keeps its deadline, or inherits that of `moved_from`.
    pub deadline: Option<Deadline>,
    /// Whether the change may create the ticket. If not, the ticket must already exist.
    pub joins: bool,
    /// The ticket whose place is transferred to this one.
    pub moved_from: Option<Ticket>,
}

/// A change to an opening's status.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum StatusPatch {
    /// Creates the opening with this initial status.
    Scheduled(Box<OpeningStatus>),
    /// Changes the opening's title, poster and times.
    Rescheduled {
        /// The opening's display title.
        title: String,
        /// Translations of the title.
        titles: Titles,
        /// The URL of the opening's poster.
        poster: Option<String>,
        /// When the opening opens.
        opens_at: Timestamp,
        /// When the opening starts draining automatically.
        drains_at: Option<Timestamp>,
        /// When the opening closes.
        closes_at: Timestamp,
    },
    /// Replaces the policy.
    Policy(Box<Policy>),
    /// Sets or clears the operator's message to visitors.
    Message(Option<String>),
    /// Sets the opening's lifecycle state.
    State(OpeningState),
    /// Closes the opening at this time.
    Closed(Timestamp),
    /// Opens or resumes the opening, which admits visitors from this time.
    Admits(Timestamp),
    /// Visitors were admitted.
    Admitted {
        /// The highest number admitted so far.
        serving_number: u32,
        /// The start of the 10-second interval in which the admissions are counted, in Unix milliseconds.
        bucket: i64,
        /// The number of visitors admitted.
        count: u32,
    },
    /// The given number of visitors were called to a venue.
    Called(u32),
    /// A visitor joined.
    Joined {
        /// The start of the 10-second interval in which the join is counted, in Unix milliseconds.
        bucket: i64,
    },
    /// A visitor entered the seat window.
    Entered,
    /// Counts the given number of admissions as expired unused.
    Missed(u32),
}

/// The change that one event makes to a queue view.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum QueueChange {
    /// A change to individual tickets or the status, as opposed to closing the lobby or the draw.
    Small {
        /// Changes to tickets, in order.
        tickets: Vec<TicketChange>,
        /// The change to the opening's status, if any.
        status: Option<StatusPatch>,
        /// The showings and seats that the event changed.
        halls: Vec<HallChangeScope>,
    },
    /// Closes the lobby; the tickets in it take part in the draw.
    LobbyClosed {
        /// The hash that commits to the tickets that take part in the draw.
        cohort_root: Hash,
        /// The number of tickets that take part in the draw.
        count: u32,
    },
    /// Assigns queue numbers to all tickets in the draw, using the same function as the writer.
    DrawHeld {
        /// The revealed seed of the draw.
        seed: Hash,
        /// The randomness beacon's value, if the draw used one.
        beacon: Option<BeaconValue>,
        /// The hash that commits to the order in which the tickets were drawn.
        order_root: Hash,
    },
}

impl QueueChange {
    /// Returns the change that an event makes to the queue view, if any.
    pub(crate) fn from_event(located: &PositionedEvent) -> Option<Self> {
        let hall_changes = HallChangeScope::from_event(located);
        match Self::without_hall_changes(located) {
            Some(Self::Small { tickets, status, .. }) => {
                Some(Self::Small { tickets, status, halls: hall_changes })
            }
            None if !hall_changes.is_empty() => {
                Some(Self::Small { tickets: Vec::new(), status: None, halls: hall_changes })
            }
            other => other,
        }
    }

    /// Returns an event's change to tickets and status, ignoring showings and seats.
    fn without_hall_changes(located: &PositionedEvent) -> Option<Self> {
        let offset = located.offset;
        let small = |tickets, status| Some(Self::Small { tickets, status, halls: Vec::new() });
        let status = |patch| small(Vec::new(), Some(patch));
        let tickets = |tickets| small(tickets, None);
        let counted = |tickets, patch| small(tickets, Some(patch));
        let state = |state| status(StatusPatch::State(state));

        match &*located.event {
            Event::OpeningScheduled(event) => status(initial_status_patch(event, &located.opening)),
            Event::OpeningRescheduled(event) => status(StatusPatch::Rescheduled {
                title: event.title.clone(),
                titles: event.titles.clone(),
                poster: event.poster.clone(),
                opens_at: event.opens_at,
                drains_at: event.drains_at,
                closes_at: event.closes_at,
            }),
            Event::PolicyChanged(event) => status(StatusPatch::Policy(Box::new(event.policy.clone()))),
            Event::MessageChanged(event) => status(StatusPatch::Message(event.message.clone())),
            Event::OpeningOpened(event::OpeningOpened { at })
            | Event::OpeningResumed(event::OpeningResumed { at }) => status(StatusPatch::Admits(*at)),
            Event::OpeningPaused(_) => state(OpeningState::Paused),
            Event::OpeningDrained(_) => state(OpeningState::Draining),
            Event::OpeningClosed(event) => status(StatusPatch::Closed(event.at)),
            Event::VisitorJoined(event) => {
                let state = if event.number.is_some() { TicketState::Waiting } else { TicketState::Lobby };
                let ticket =
                    TicketChange { number: event.number, joins: true, ..ticket_change(event.ticket, state) };
                counted(vec![ticket], StatusPatch::Joined { bucket: bucket_start(event.at) })
            }
            Event::TicketMoved(event) => tickets(vec![
                ticket_change(event.from, TicketState::Left),
                TicketChange {
                    number: event.number,
                    joins: true,
                    moved_from: Some(event.from),
                    // Only a visitor who waits for a venue is still away after a move.
                    is_for_venue: event.state == TicketState::Away,
                    ..ticket_change(event.to, event.state)
                },
            ]),
            Event::VisitorLeft(event) => tickets(vec![ticket_change(event.ticket, event.state)]),
            Event::LobbyClosed(LobbyClosed { cohort_root, count, .. }) => {
                Some(Self::LobbyClosed { cohort_root: *cohort_root, count: *count })
            }
            Event::DrawHeld(event) => Some(Self::DrawHeld {
                seed: event.seed,
                beacon: event.beacon.clone(),
                order_root: event.order_root,
            }),
            Event::VisitorsAdmitted(event) => {
                let deadline = Deadline { at: event.enter_by, given: offset };
                let admitted = event.admitted.iter();
                let tickets =
                    admitted.map(|admitted| with_deadline(admitted.ticket, TicketState::Admitted, deadline));
                let patch = StatusPatch::Admitted {
                    serving_number: event.serving_number,
                    bucket: bucket_start(event.at),
                    count: u32::try_from(event.admitted.len()).unwrap_or(u32::MAX),
                };
                counted(tickets.collect(), patch)
            }
            Event::VenueWaitStarted(event) => tickets(vec![waiting_for_venue(event.ticket)]),
            Event::VenueWaitStopped(event) => {
                tickets(vec![ticket_change(event.ticket, TicketState::Waiting)])
            }
            Event::VisitorsCalled(event) => {
                let deadline = Deadline { at: event.enter_by, given: offset };
                let called = event.called.iter().map(|called| TicketChange {
                    is_for_venue: true,
                    ..with_deadline(called.ticket, TicketState::Admitted, deadline)
                });
                let count = u32::try_from(event.called.len()).unwrap_or(u32::MAX);
                counted(called.collect(), StatusPatch::Called(count))
            }
            Event::CallsEnded(event) => {
                let resumed = event.calls.iter().filter(|call| call.outcome.resumes_wait());
                tickets(resumed.map(|call| waiting_for_venue(call.ticket)).collect())
            }
            Event::AdmissionsExpired(event) => {
                let away = event.away.iter().map(|ticket| ticket_change(*ticket, TicketState::Away));
                let spent = event.spent.iter().map(|ticket| ticket_change(*ticket, TicketState::Spent));
                let missed: Vec<TicketChange> = away.chain(spent).collect();
                let count = u32::try_from(missed.len()).unwrap_or(u32::MAX);
                counted(missed, StatusPatch::Missed(count))
            }
            Event::VisitorsWentAway(event) => tickets(
                event.tickets.iter().map(|ticket| ticket_change(*ticket, TicketState::Away)).collect(),
            ),
            Event::VisitorsReturned(event) => tickets(
                event.tickets.iter().map(|ticket| ticket_change(*ticket, TicketState::Waiting)).collect(),
            ),
            Event::VisitorsRequeued(event) => {
                tickets(event.tickets().map(|ticket| ticket_change(*ticket, TicketState::Waiting)).collect())
            }
            Event::TicketsAbandoned(event) => tickets(
                event.tickets.iter().map(|ticket| ticket_change(*ticket, TicketState::Spent)).collect(),
            ),
            Event::VisitorEntered(event) => {
                let deadline = Deadline { at: event.leave_by, given: offset };
                let ticket = with_deadline(event.ticket, TicketState::Inside, deadline);
                counted(vec![ticket], StatusPatch::Entered)
            }
            Event::VisitsEnded(event::VisitsEnded { visits, .. })
            | Event::TicketsRemoved(event::TicketsRemoved { visits, .. }) => {
                tickets(visits.iter().map(|visit| ticket_change(visit.ticket, visit.state)).collect())
            }
            // The house and sales channels are never in the queue.
            Event::SeatsHeld(event::SeatsHeld { ticket, .. })
            | Event::HoldExtended(event::HoldExtended { ticket, .. })
                if ticket.is_reserved() =>
            {
                None
            }
            Event::SeatsHeld(event) => {
                let deadline = Deadline { at: event.leave_by, given: offset };
                tickets(vec![with_deadline(event.ticket, TicketState::Inside, deadline)])
            }
            Event::HoldExtended(event) => {
                let deadline = Deadline { at: event.leave_by, given: offset };
                tickets(vec![with_deadline(event.ticket, TicketState::Inside, deadline)])
            }
            Event::BookingConfirmed(event) if event.visit_ended => {
                tickets(vec![ticket_change(event.ticket, TicketState::Done)])
            }
            Event::VisitorWaitlisted(_)
            | Event::SourceRuled(_)
            | Event::GateChanged(_)
            | Event::PlanAdded(_)
            | Event::ShowingAdded(_)
            | Event::ShowingChanged(_)
            | Event::HallChanged(_)
            | Event::ShowingsChanged(_)
            | Event::HallFactsStated(_)
            | Event::HouseSeatsReleased(_)
            | sale_events!()
            | writer_events!() => None,
        }
    }
}

/// Why a change cannot be applied to the queue view.
#[derive(Debug, thiserror::Error)]
pub(super) enum QueueChangeError {
    #[error("the opening was scheduled before")]
    AlreadyScheduled,
    #[error("the opening was never scheduled")]
    NotScheduled,
    #[error("no cohort")]
    CohortNotPrepared,
    #[error("a draw before the lobby closed")]
    DrawBeforeLobbyClosed,
    #[error("there is no ticket {0}")]
    UnknownTicket(Ticket),
    #[error("the cohort has {found} tickets, not {expected}")]
    CohortSizeMismatch { found: usize, expected: u32 },
}

impl OpeningStatus {
    /// Applies a patch, or returns why it is invalid.
    pub(super) fn patch(&mut self, patch: StatusPatch) -> Result<(), QueueChangeError> {
        match patch {
            StatusPatch::Scheduled(_) => return Err(QueueChangeError::AlreadyScheduled),
            StatusPatch::Rescheduled { title, titles, poster, opens_at, drains_at, closes_at } => {
                (self.title, self.titles, self.poster) = (title, titles, poster);
                (self.opens_at, self.drains_at, self.closes_at) = (opens_at, drains_at, closes_at);
            }
            StatusPatch::Policy(policy) => self.policy = *policy,
            StatusPatch::Message(message) => self.message = message,
            StatusPatch::State(state) => self.state = state,
            StatusPatch::Closed(at) => (self.state, self.closed_at) = (OpeningState::Closed, Some(at)),
            StatusPatch::Admits(since) => (self.state, self.admits_since) = (OpeningState::Open, since),
            StatusPatch::Admitted { serving_number, bucket, count } => {
                self.serving_number = serving_number;
                self.totals.admitted += count;
                add_to_bucket(&mut self.outflow, bucket, count);
            }
            StatusPatch::Called(count) => self.totals.admitted += count,
            StatusPatch::Joined { bucket } => {
                self.totals.joined += 1;
                add_to_bucket(&mut self.inflow, bucket, 1);
            }
            StatusPatch::Entered => self.totals.entered += 1,
            StatusPatch::Missed(count) => self.totals.missed += count,
        }
        Ok(())
    }
}

pub(super) fn ticket_change(ticket: Ticket, state: TicketState) -> TicketChange {
    TicketChange {
        ticket,
        state,
        is_for_venue: false,
        number: None,
        deadline: None,
        joins: false,
        moved_from: None,
    }
}

fn waiting_for_venue(ticket: Ticket) -> TicketChange {
    TicketChange { is_for_venue: true, ..ticket_change(ticket, TicketState::Away) }
}

fn with_deadline(ticket: Ticket, state: TicketState, deadline: Deadline) -> TicketChange {
    TicketChange { deadline: Some(deadline), ..ticket_change(ticket, state) }
}

fn initial_status_patch(event: &OpeningScheduled, opening: &OpeningId) -> StatusPatch {
    StatusPatch::Scheduled(Box::new(OpeningStatus {
        title: event.title.clone(),
        titles: event.titles.clone(),
        poster: event.poster.clone(),
        is_rehearsal: event.is_rehearsal(opening),
        opens_at: event.opens_at,
        drains_at: event.drains_at,
        closes_at: event.closes_at,
        policy: event.policy.clone(),
        draw: DrawView {
            seed_commitment: event.seed_commitment,
            draw_key_id: event.draw_key_id.clone(),
            beacon: event.beacon.clone(),
            ..DrawView::default()
        },
        ..OpeningStatus::default()
    }))
}
