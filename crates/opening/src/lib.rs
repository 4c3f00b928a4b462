//! The opening aggregate: one ticket onsale, and the consistency boundary for its queue and seats.
//!
//! The crate is pure: time, ids and randomness arrive with the request. Start with [`Opening::decide`], which turns
//! a command into an event or a refusal, and [`Opening::fold`], which applies an event.
//!
//! An [`Opening`] consists of parts with private fields. A part enforces its own invariants, and may read other
//! parts through their methods. Only `Opening` changes several parts at once. Child modules can see their parent's
//! private fields, so never put an `impl Opening` in a part's module or below it.

#![warn(missing_docs)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod admission;
mod aggregate;
mod apply_error;
mod as_pairs;
mod bookings;
mod choosing;
mod command;
mod draw;
mod fold;
mod hall_facts;
mod holds;
mod indexes;
mod inventory;
mod joining;
mod lookups;
mod occupancy;
mod queue;
mod refusal;
mod resource;
mod sales;
mod schedule;
mod showings;
#[cfg(test)]
pub(crate) mod tests;
mod timers;
mod venue_waits;
mod venues;

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use usher_events::event::{Event, RefusalsCounted};
use usher_events::ids::{ActorHeader, CommandId, Hash};
use usher_events::policy::Policy;
use usher_events::states::OpeningState;

pub use apply_error::ApplyError;
pub use bookings::{AdmissionTicket, Arrival, CheckIn, UnfinishedExchange};
pub use choosing::{BestSeatsRequest, Relaxation, SeatRule};
pub use command::{Command, DrawResult, Request, Schedule, schedule_id};
pub use draw::{HashJob, PendingDraw, SeedInputs, quicknet};
pub use inventory::{Alternative, Hall, NamedSeats};
pub use joining::{Joiner, Pseudonyms, SourceReport, presence};
pub use occupancy::{HallClaim, HallConflict, HallFindings, HallSummary, HallUse};
pub use queue::{Numbering, Queue, ReportedSource, SourceFigures};
pub use refusal::{Refusal, RestrictedSeat, SeatConflict, SeatProblem};
pub use resource::CommandResult;
pub use sales::{ExchangeQuote, ExchangeRequest};
pub use schedule::GateFlags;
pub use showings::{ShowingBatch, ShowingChange, ShowingPatch};
pub use timers::DueTimer;
pub use venue_waits::{OpenCall, WaitsFor};

use admission::{Admissions, Visits};
use bookings::{Bookings, Cancellation};
use command::AcceptedCommands;
use draw::Draw;
use hall_facts::StatedHalls;
use holds::{Customers, Holds, Selection};
use inventory::Inventory;
use joining::Subjects;
use lookups::{LazyLookups, Lookups};
use occupancy::HallCalendar;
use sales::{PaymentReport, Settlements};
use schedule::Lifecycle;
use showings::ReturnedSeats;
use venue_waits::{Calls, Offers, VenueQueues};

/// Snapshot version. Increment it when `fold` or the serialised layout changes. Snapshots of other versions are
/// ignored.
pub const VERSION: u32 = 15;

/// The maximum number of items, such as tickets or seats, that one event lists.
pub const MAX_MEMBERS: usize = 4_096;

/// An event with the command that caused it.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct EventEnvelope {
    /// The command's id.
    pub command_id: CommandId,
    /// The BLAKE3 hash of the command's canonical request.
    pub digest: Hash,
    /// The event that the command produced.
    #[serde(deserialize_with = "aggregate::deserialize_event")]
    pub event: Arc<Event>,
    /// Whether a visitor sent the command. A booking that its visitor confirms was not paid for.
    #[serde(default)]
    pub by_visitor: bool,
    /// Whether a sales channel sent the command.
    #[serde(default)]
    pub by_channel: bool,
    /// The name of the staff key that sent the command, if one did.
    #[serde(default)]
    pub staff_key: Option<Box<str>>,
    /// For a draw event, the tickets' precomputed queue numbers. If absent, `fold` computes them.
    #[serde(skip)]
    pub numbering: Option<Arc<Numbering>>,
}

impl EventEnvelope {
    /// Wraps `event`. `actor` is its record's actor header.
    pub fn new(command_id: CommandId, digest: Hash, event: Arc<Event>, actor: &str) -> Self {
        let actor = ActorHeader::parse(actor);
        Self {
            command_id,
            digest,
            event,
            by_visitor: actor.kind == "visitor",
            by_channel: actor.kind == "channel",
            staff_key: actor.staff_key().map(Box::from),
            numbering: None,
        }
    }
}

impl PartialEq for EventEnvelope {
    fn eq(&self, other: &Self) -> bool {
        self.command_id == other.command_id && self.digest == other.digest && self.event == other.event
    }
}

/// The outcome of a command that is not refused.
#[derive(Debug, Clone, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "short-lived; boxing would allocate for every command")]
pub enum Decision {
    /// The command is accepted and produces this event.
    Accepted(Event),
    /// The command is a retry or a harmless no-op. The caller responds with the resource's current state.
    Repeated,
    /// The requested state already holds. The response is valid only if this writer still owns the partition.
    Already,
}

/// One ticket onsale. The default value is an opening that has not been scheduled.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Opening {
    lifecycle: Lifecycle,
    policy: Policy,
    draw: Draw,
    queue: Queue,
    subjects: Subjects,
    admissions: Admissions,
    visits: Visits,
    venue_queues: VenueQueues,
    offers: Offers,
    calls: Calls,
    inventory: Inventory,
    calendar: HallCalendar,
    stated: StatedHalls,
    returns: ReturnedSeats,
    holds: Holds,
    customers: Customers,
    bookings: Bookings,
    settlements: Settlements,
    commands: AcceptedCommands,
    #[serde(skip)]
    lookups: LazyLookups,
}

impl Opening {
    /// Whether the opening has been scheduled.
    pub fn exists(&self) -> bool {
        self.lifecycle.scheduled_by().is_some()
    }

    /// The opening's current lifecycle state.
    pub fn state(&self) -> OpeningState {
        self.lifecycle.state()
    }

    /// The opening's queue of tickets.
    pub fn queue(&self) -> &Queue {
        &self.queue
    }

    /// The current policy.
    pub fn policy(&self) -> &Policy {
        &self.policy
    }

    /// How the gate in front of a site treats this opening.
    pub fn gate(&self) -> GateFlags {
        self.lifecycle.gate()
    }

    fn lookups(&self) -> &Lookups {
        self.lookups.get(&self.inventory, &self.calendar, &self.policy)
    }

    /// Decides `request`, which yields an event, no change or a refusal.
    pub fn decide(&self, request: &Request) -> Result<Decision, Refusal> {
        let decision = self.within_venues(&request.venues, request.command.resource(), || {
            self.decide_or_deduplicate(request)
        })?;

        if let Decision::Accepted(event) = &decision {
            Self::check_stays_within(&request.venues, event)?;
            self.check_own_halls(event)?;
        }
        Ok(decision)
    }

    fn decide_or_deduplicate(&self, request: &Request) -> Result<Decision, Refusal> {
        // Refusals are still counted once the opening is archived.
        let counts = matches!(request.command, Command::CountRefusals { .. });
        if self.is_archived(request.now) && !counts {
            return Err(Refusal::Archived { over_at: self.over_at() });
        }
        if let Command::Schedule(schedule) = &request.command {
            return self.schedule(request, schedule);
        }
        if !self.exists() {
            return Err(Refusal::UnknownOpening);
        }

        if let Command::Confirm { hold, .. } | Command::StartPayment { hold, .. } = &request.command {
            self.holds.visible_to(&request.actor, *hold)?;
        }
        if let Command::ReplaceCode { booking } = &request.command {
            self.check_booking_access(&request.actor, *booking)?;
        }

        if let Some(outcome) = self.commands.duplicate_outcome(request, &self.queue) {
            return match &request.command {
                // A repeated confirmation of an already settled payment is a retry, even if its other fields
                // differ.
                Command::Confirm { hold, payment_reference, .. }
                    if outcome.is_err() && self.settlements.is_settled(*hold, payment_reference) =>
                {
                    Ok(Decision::Repeated)
                }
                _ => outcome,
            };
        }

        self.decide_command(request)
    }

    /// Decides a request for an existing opening, once it is known not to be a duplicate.
    fn decide_command(&self, request: &Request) -> Result<Decision, Refusal> {
        let now = request.now;
        match &request.command {
            Command::Schedule(_) => Err(Refusal::IdReused),
            Command::Reschedule { title, titles, poster, opens_at, drains_at, closes_at } => {
                let texts = (title.as_ref(), titles.as_ref(), poster.as_ref());
                self.lifecycle.reschedule(now, texts, *opens_at, *drains_at, *closes_at, &self.draw)
            }
            Command::AddPlan { name, plan } => {
                self.lifecycle.check_not_closed()?;
                self.inventory.add_plan(now, name, plan)
            }
            Command::AddShowing { showing, start_offset_s } => {
                self.add_showing(now, showing, *start_offset_s)
            }
            Command::ChangeShowing { showing, patch, only_if_unsold } => {
                self.change_showing(now, showing, patch, *only_if_unsold)
            }
            Command::ChangeShowings(batch) => self.change_showings(now, batch),
            Command::StateHallFacts { facts } | Command::InheritSeats { facts } => {
                self.state_hall_facts(request, facts)
            }
            Command::BlockSeats { showing, seats, reason } => self.block_seats(now, showing, seats, reason),
            Command::UnblockSeats { showing, seats } => self.unblock_seats(now, showing, seats),
            Command::ChangePolicy { patch } => self.change_policy(now, patch),
            Command::SetMessage { message } => self.lifecycle.set_message(now, message.as_ref()),
            Command::ChangeGate { bypass, rollover } => {
                Ok(self.lifecycle.change_gate(now, *bypass, *rollover))
            }
            Command::Pause => self.lifecycle.pause(now),
            Command::Resume => self.lifecycle.resume(now),
            Command::Drain => self.lifecycle.drain(now),
            Command::Close => self.lifecycle.close(now),
            Command::BringBeacon { beacon, drawn } => {
                self.draw.hold_with_beacon(now, beacon, drawn.as_ref(), self.state())
            }
            Command::Join { ticket, joiner } => self.join(now, *ticket, joiner),
            Command::JoinWaitlist { ticket } => self.join_waitlist(now, *ticket),
            Command::Decline { ticket } => self.decline(now, *ticket),
            Command::WaitForVenue { ticket, venue, party } => {
                self.wait_for_venue(now, *ticket, venue, *party)
            }
            Command::StopWaiting { ticket } => self.stop_waiting(now, *ticket),
            Command::Remove { ticket, reason } => self.remove_ticket(now, *ticket, reason),
            Command::RemoveSource { source, signed_in, reason } => {
                self.remove_source(now, *source, *signed_in, reason)
            }
            Command::RuleSource { source, rule } => self.queue.sources().set_rule(now, *source, *rule),
            Command::Leave { ticket } => self.leave(now, *ticket),
            Command::Enter { ticket } => self.enter(now, *ticket),
            Command::LeaveWindow { ticket } => self.leave_window(now, &request.actor, *ticket),
            Command::AdmitByHand { admission, count } => self.admit_manually(now, *admission, *count),
            Command::Hold { hold, ticket, showing, seats, wheelchair, ticket_types } => self.hold(
                now,
                *hold,
                *ticket,
                showing,
                &Selection { seats, has_wheelchair_user: *wheelchair, ticket_types },
            ),
            Command::HoldBest { hold, ticket, showing, best, ticket_types } => {
                self.hold_best(now, *hold, *ticket, showing, best, ticket_types)
            }
            Command::Swap { hold, ticket, seats, wheelchair, ticket_types } => self.swap_seats(
                now,
                *hold,
                *ticket,
                &Selection { seats, has_wheelchair_user: *wheelchair, ticket_types },
            ),
            Command::Extend { hold, ticket, extension } => {
                self.extend_hold(now, &request.actor, *hold, *ticket, *extension)
            }
            Command::StartPayment { hold, payment, pay_by } => {
                self.start_payment(now, &request.actor, *hold, *payment, *pay_by)
            }
            Command::EndPayment { hold, payment } => self.end_payment(now, &request.actor, *hold, *payment),
            Command::Release { hold, ticket } => self.release_hold(now, &request.actor, *hold, *ticket),
            Command::Confirm { booking, hold, payment_reference, seats, paid } => {
                let payment =
                    PaymentReport { reference: payment_reference, seats: seats.as_deref(), amounts: paid };
                self.confirm(request, *booking, *hold, &payment)
            }
            Command::RecordPayment { booking, amount } => {
                self.bookings.record_payment(now, *booking, amount, &self.inventory, &self.holds)
            }
            &Command::Cancel { booking, ref seat, as_visitor } => {
                let cancellation =
                    Cancellation { booking, seat: seat.as_ref(), block_reason: None, as_visitor };
                self.cancel(now, &request.actor, &cancellation)
            }
            &Command::CancelAndBlock { booking, ref seat, ref reason } => {
                let cancellation = Cancellation {
                    booking,
                    seat: seat.as_ref(),
                    block_reason: Some(reason),
                    as_visitor: false,
                };
                self.cancel(now, &request.actor, &cancellation)
            }
            Command::Move { booking, seats, block, block_seats } => {
                self.bookings.move_to(now, *booking, seats, block.as_ref(), block_seats, &self.inventory)
            }
            Command::Exchange { opening, booking, exchange } => {
                self.exchange(request, opening, *booking, exchange)
            }
            Command::StartExchange { booking, new_opening, exchange, quote } => {
                self.start_exchange(request, *booking, new_opening, exchange, quote)
            }
            Command::BookExchange { booking, old, order } => {
                self.book_exchange(request, *booking, old, order)
            }
            &Command::EndExchange { booking, new_booking, is_made } => {
                self.bookings.end_exchange(now, booking, new_booking, is_made, &self.inventory, &self.holds)
            }
            Command::CheckIn { check_in, arrival } => {
                self.bookings.check_in(now, *check_in, arrival, &self.inventory, &self.holds)
            }
            Command::UndoCheckIn { check_in } => self.bookings.undo_check_in(now, *check_in, &self.inventory),
            Command::ReplaceCode { booking } => {
                self.bookings.replace_code(now, *booking, &self.inventory, request.random)
            }
            &Command::PayBack { refund, take_over } => {
                self.settlements.record_refund_paid(now, &request.actor, refund, take_over)
            }
            &Command::FailRefund { refund } => {
                self.settlements.record_refund_failed(now, &request.actor, refund)
            }

            // Timers, which only the writer issues.
            Command::CloseLobby { cohort_root, count } => self.close_lobby(now, *cohort_root, *count),
            Command::HoldDraw(drawn) => self.draw.hold(now, drawn, &self.lifecycle),
            Command::Open => self.open_on_time(now),
            Command::WithholdSeats { random } => {
                self.returns.withhold(now, *random, &self.inventory, &self.queue, &self.policy)
            }
            Command::ServiceSeats { .. } => self.service_seats(now),
            Command::InheritNames { names } => Ok(Self::inherit_names(now, names)),
            Command::StartPhase => self.start_phase(now),
            Command::AdmitNext => self.admit_next(now),
            Command::CallVisitors => self.call_visitors(now),
            Command::WithdrawCalls => self.withdraw_calls(now),
            Command::ReportCalls => self.report_calls(now),
            Command::Requeue => self.requeue_expired_turns(now),
            Command::EndAbandoned { source } => self.end_abandoned(now, *source),
            Command::ExpireAdmissions => self.expire_admissions(now),
            Command::EndVisits => self.end_visits(now),
            Command::OpenSeats => self.put_due_seats_on_sale(now),
            Command::ExpireHolds => self.expire_holds(now),
            Command::CallOff { booking } => self.cancel_with_showing(now, *booking),
            Command::ExtendForPayment { hold } => self.extend_for_payment(now, *hold),
            Command::GoAway { indexes } => self.mark_away(now, indexes),
            Command::Return { indexes } => self.mark_returned(now, indexes),
            Command::DrainOnTime => self.drain_on_time(now),
            Command::CloseOnTime => self.close_on_time(now),
            Command::CountRefusals { since, by_reason, by_seat } => {
                let counted = RefusalsCounted {
                    at: now,
                    since: *since,
                    by_reason: by_reason.clone(),
                    by_seat: by_seat.clone(),
                };
                Ok(Decision::Accepted(counted.into()))
            }
        }
    }
}

/// Takes leading `items` while their sizes, given by `members`, total at most [`MAX_MEMBERS`], so that they
/// fit into one event.
fn take_within_event_limit<T>(items: impl Iterator<Item = T>, members: impl Fn(&T) -> usize) -> Vec<T> {
    let mut room = MAX_MEMBERS;
    let fits = |item: &T| {
        let left = room.checked_sub(members(item));
        room = left.unwrap_or(room);
        left.is_some()
    };
    items.take_while(fits).collect()
}
