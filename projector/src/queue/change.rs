//! What an event changes in a queue view. Views copy and never infer.

use usher_events::event::{self, BeaconValue, Event, LobbyClosed, OpeningScheduled, TicketState};
use usher_events::ids::{Hash, Ticket};
use usher_events::plan::Titles;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_events::{sale_events, writer_events};

use super::{DrawView, HallChangeScope, OpeningStatus, add_to_bucket, bucket_start};
use crate::store::{Deadline, PositionedEvent};

/// A ticket's new state.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TicketChange {
    /// Which ticket.
    pub ticket: Ticket,
    /// Its state from now on; `Waiting` of a ticket without a number is `Lobby`.
    pub state: TicketState,
    /// Its number, where this event gives it one; else it keeps what it has.
    pub number: Option<u32>,
    /// Until when to enter or to leave, where this event says so; else it
    /// keeps what it has, or gets that of the place it takes over.
    pub deadline: Option<Deadline>,
    /// Whether the ticket may be new; else it is there already.
    pub joins: bool,
    /// Whose place it takes over.
    pub moved_from: Option<Ticket>,
}

/// What changes in an opening's status.
#[derive(Debug, Clone, PartialEq)]
pub enum StatusPatch {
    /// The opening came to be.
    Scheduled(Box<OpeningStatus>),
    /// Title and times.
    Rescheduled {
        /// What people read.
        title: String,
        /// The same in other languages.
        titles: Titles,
        /// The URL of its poster.
        poster: Option<String>,
        /// When it opens.
        opens_at: Timestamp,
        /// When it drains by itself.
        drains_at: Option<Timestamp>,
        /// When it closes.
        closes_at: Timestamp,
    },
    /// The rules.
    Policy(Box<Policy>),
    /// The operator's word.
    Message(Option<String>),
    /// The state.
    State(OpeningState),
    /// Open, and admitting from this time on.
    Admits(Timestamp),
    /// Admissions.
    Admitted {
        /// The greatest number so far.
        serving_number: u32,
        /// The bucket they fall into.
        bucket: i64,
        /// How many.
        count: u32,
    },
    /// A join.
    Joined {
        /// The bucket it falls into.
        bucket: i64,
    },
    /// A visitor entered the seat window.
    Entered,
    /// So many admissions were missed.
    Missed(u32),
}

/// What one event changes in a queue view.
#[derive(Debug, Clone, PartialEq)]
pub enum QueueChange {
    /// Tickets, status and what is noted of the halls; small.
    Small {
        /// Tickets, in order.
        tickets: Vec<TicketChange>,
        /// The status.
        status: Option<StatusPatch>,
        /// What changed in the halls.
        halls: Vec<HallChangeScope>,
    },
    /// The cohort is everybody who is in the lobby.
    LobbyClosed {
        /// The root over it.
        cohort_root: Hash,
        /// How many they are.
        count: u32,
    },
    /// The whole cohort gets its numbers, by the one function that draws.
    DrawHeld {
        /// The seed.
        seed: Hash,
        /// The beacon's value.
        beacon: Option<BeaconValue>,
        /// The root over the drawn order.
        order_root: Hash,
    },
}

impl QueueChange {
    /// What `located` changes; none when that is nothing.
    pub fn from_event(located: &PositionedEvent) -> Option<Self> {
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

    /// What `located` changes in the line.
    fn without_hall_changes(located: &PositionedEvent) -> Option<Self> {
        let offset = located.offset;
        let small = |tickets, status| Some(Self::Small { tickets, status, halls: Vec::new() });
        let status = |patch| small(Vec::new(), Some(patch));
        let tickets = |tickets| small(tickets, None);
        let counted = |tickets, patch| small(tickets, Some(patch));
        let state = |state| status(StatusPatch::State(state));
        match &*located.event {
            Event::OpeningScheduled(event) => status(scheduled_patch(event)),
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
            Event::OpeningClosed(_) => state(OpeningState::Closed),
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
            Event::VisitorEntered(event) => {
                let deadline = Deadline { at: event.leave_by, given: offset };
                let ticket = with_deadline(event.ticket, TicketState::Inside, deadline);
                counted(vec![ticket], StatusPatch::Entered)
            }
            Event::VisitsEnded(event::VisitsEnded { visits, .. })
            | Event::TicketsRemoved(event::TicketsRemoved { visits, .. }) => {
                tickets(visits.iter().map(|visit| ticket_change(visit.ticket, visit.state)).collect())
            }
            // The house stands in no line.
            Event::SeatsHeld(event::SeatsHeld { ticket: Ticket::HOUSE, .. })
            | Event::HoldExtended(event::HoldExtended { ticket: Ticket::HOUSE, .. }) => None,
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
            | Event::PlanAdded(_)
            | Event::ShowingAdded(_)
            | Event::ShowingChanged(_)
            | Event::HallChanged(_)
            | Event::HouseSeatsReleased(_)
            | sale_events!()
            | writer_events!() => None,
        }
    }
}

/// Why a step does not fit the view.
#[derive(Debug, thiserror::Error)]
pub(super) enum StepError {
    #[error("the opening was scheduled before")]
    AlreadyScheduled,
    #[error("the opening was never scheduled")]
    NotScheduled,
    #[error("no cohort")]
    NoCohort,
    #[error("a draw before the lobby closed")]
    EarlyDraw,
    #[error("there is no ticket {0}")]
    UnknownTicket(Ticket),
    #[error("the cohort has {found} tickets, not {expected}")]
    CohortSize { found: usize, expected: u32 },
}

impl OpeningStatus {
    /// Applies a change, or says why it cannot be.
    pub(super) fn patch(&mut self, patch: StatusPatch) -> Result<(), StepError> {
        match patch {
            StatusPatch::Scheduled(_) => return Err(StepError::AlreadyScheduled),
            StatusPatch::Rescheduled { title, titles, poster, opens_at, drains_at, closes_at } => {
                (self.title, self.titles, self.poster) = (title, titles, poster);
                (self.opens_at, self.drains_at, self.closes_at) = (opens_at, drains_at, closes_at);
            }
            StatusPatch::Policy(policy) => self.policy = *policy,
            StatusPatch::Message(message) => self.message = message,
            StatusPatch::State(state) => self.state = state,
            StatusPatch::Admits(since) => (self.state, self.admits_since) = (OpeningState::Open, since),
            StatusPatch::Admitted { serving_number, bucket, count } => {
                self.serving_number = serving_number;
                self.totals.admitted += count;
                add_to_bucket(&mut self.outflow, bucket, count);
            }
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

fn ticket_change(ticket: Ticket, state: TicketState) -> TicketChange {
    TicketChange { ticket, state, number: None, deadline: None, joins: false, moved_from: None }
}

fn with_deadline(ticket: Ticket, state: TicketState, deadline: Deadline) -> TicketChange {
    TicketChange { deadline: Some(deadline), ..ticket_change(ticket, state) }
}

fn scheduled_patch(event: &OpeningScheduled) -> StatusPatch {
    StatusPatch::Scheduled(Box::new(OpeningStatus {
        title: event.title.clone(),
        titles: event.titles.clone(),
        poster: event.poster.clone(),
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
