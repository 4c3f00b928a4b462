//! The opening: one ticket onsale, the consistency boundary.
//!
//! Pure: time, ids and randomness come in through the request. [`Opening::decide`]
//! says what a command leads to, [`Opening::fold`] applies what happened.

#![warn(missing_docs)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod admission;
mod aggregate;
mod apply_error;
mod as_pairs;
mod bookings;
mod choosing;
mod command;
mod deprecated;
mod draw;
mod holds;
mod indexes;
mod inventory;
mod joining;
mod queue;
mod refusal;
mod resource;
mod sales;
mod schedule;
mod showings;
#[cfg(test)]
pub(crate) mod tests;
mod timers;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{
    Beacon, BookingConfirmed, Event, HoldExtended, HoldSwapped, OpeningOpened, OpeningResumed,
    PaymentStarted, RefundDue, SeatsHeld,
};
use usher_events::ids::{
    Actor, AdmissionId, BookingId, CheckInId, CommandId, Hash, HoldId, PaymentReference, PlanName, RefundId,
    ShowingId, Ticket,
};
use usher_events::plan::Titles;
use usher_events::policy::Policy;
use usher_events::states::{HoldState, OpeningState};
use usher_events::time::Timestamp;

#[allow(deprecated)]
pub use crate::deprecated::Misfit;
pub use apply_error::ApplyError;
pub use bookings::check_ins::{Arrival, CheckIn};
pub use choosing::{Best, PlaceRule, Relax};
pub use command::{Command, Drawn, Request, Schedule, schedule_id};
pub use draw::quicknet;
pub use draw::{HashJob, SeedNeeded, Undrawn};
pub use inventory::alternative::Alternative;
pub use inventory::{Hall, NamedSeats};
pub use joining::presence;
pub use joining::{Joiner, Pseudonyms};
pub use queue::Numbering;
pub use queue::Queue;
pub use queue::{ReportedSource, SourceFigures};
pub use refusal::{KeptSeat, Refusal, SeatConflict, SeatProblem};
pub use resource::Resource;
pub use showings::ShowingPatch;
pub use timers::Due;

use admission::seat_window::Visit;
use holds::{Choice, Hold, Visitor};
use indexes::TicketIndex;
use inventory::ShowingSeats;
use inventory::availability::Stock;
use joining::subjects::Subjects;
use sales::settlements::Refund;
use sales::{Booking, Paid, Settlement};
use showings::returns::Returns;

/// Goes up when the same events come to something else, or an opening is written
/// otherwise: what another version kept of one is not used.
pub const VERSION: u32 = 7;

/// The most members that one event lists.
pub const MAX_MEMBERS: usize = 4_096;

/// An event with the command that caused it.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Fact {
    /// The command's id.
    pub command_id: CommandId,
    /// BLAKE3 of the command's canonical request.
    pub digest: Hash,
    /// What happened.
    pub event: Arc<Event>,
    /// Whether a visitor sent the command. A booking that its visitor confirms was not paid for.
    #[serde(default)]
    pub by_visitor: bool,
    /// A draw's numbers where they are known already; else its fold hashes.
    #[serde(skip)]
    pub numbering: Option<Arc<Numbering>>,
}

impl PartialEq for Fact {
    fn eq(&self, other: &Self) -> bool {
        self.command_id == other.command_id && self.digest == other.digest && self.event == other.event
    }
}

/// What a command leads to.
#[derive(Debug, Clone, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "taken apart at once; a box would be an allocation per command")]
pub enum Decision {
    /// This happens.
    Accepted(Event),
    /// The same command was done before, or there is nothing to do that
    /// anyone relies on: answer with the resource as it is.
    Repeated,
    /// What was asked for is so already. Only the partition's owner knows
    /// that it still is.
    Already,
}

/// The plan of draws: how the lobby becomes an order.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
struct DrawFacts {
    seed_commitment: Hash,
    key_id: String,
    beacon: Option<Beacon>,
    cohort_root: Option<Hash>,
    seed: Option<Hash>,
}

/// One ticket opening. The default is one that does not exist yet.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Opening {
    scheduled_by: Option<CommandId>,
    state: OpeningState,
    title: String,
    titles: Titles,
    poster: Option<String>,
    opens_at: Timestamp,
    drains_at: Option<Timestamp>,
    closes_at: Timestamp,
    /// When it closed, once it has.
    closed_at: Timestamp,
    policy: Policy,
    message: Option<String>,
    draw: DrawFacts,
    halls: BTreeMap<PlanName, Arc<Hall>>,
    showings: Vec<ShowingSeats>,
    /// The place of each in the list.
    showing_at: HashMap<ShowingId, usize>,
    #[serde(skip)]
    stock: Stock,
    /// Seats that are not sold yet, of each showing, by when they are.
    #[serde(with = "as_pairs")]
    opening_seats: BTreeMap<(Timestamp, u32), Vec<u32>>,
    returns: Returns,
    queue: Queue,
    subjects: Subjects,
    /// Of who has more than one ticket: which was the first, for each later
    /// one, by their places in the queue's list.
    first_tickets: HashMap<TicketIndex, TicketIndex>,
    serving_number: u32,
    /// When the rate allows the next admission.
    next_admission_at: Timestamp,
    last_admission_at: Option<Timestamp>,
    admissions: HashMap<AdmissionId, u32>,
    /// The visits under way.
    visits: HashMap<Ticket, Visit>,
    holds: HashMap<HoldId, Hold>,
    /// Live holds by their end.
    ending_holds: BTreeSet<(Timestamp, HoldId)>,
    /// Who holds or has booked seats, or did.
    visitors: HashMap<Ticket, Visitor>,
    /// How many visitors hold seats now.
    holding: u32,
    bookings: HashMap<BookingId, Booking>,
    /// The same by what they are called at the door, or were before their code was replaced.
    references: HashMap<String, BookingId>,
    check_ins: HashMap<CheckInId, BookingId>,
    refunds: HashMap<RefundId, Refund>,
    /// Those that are to be cancelled, since their showing was called off.
    called_off: BTreeSet<BookingId>,
    #[serde(with = "as_pairs")]
    settlements: BTreeMap<(HoldId, PaymentReference), Settlement>,
    /// Accepted commands that no other state tells.
    commands: HashMap<CommandId, Remembered>,
}

/// What is kept of an accepted command.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct Remembered {
    digest: Hash,
    /// The visitor that it was about, by their place in the queue's list.
    visitor: Option<TicketIndex>,
}

impl Opening {
    /// Whether it was ever scheduled.
    pub fn exists(&self) -> bool {
        self.scheduled_by.is_some()
    }

    /// Where it stands.
    pub fn state(&self) -> OpeningState {
        self.state
    }

    /// The line.
    pub fn queue(&self) -> &Queue {
        &self.queue
    }

    /// The rules in force.
    pub fn policy(&self) -> &Policy {
        &self.policy
    }

    /// Says what `request` leads to: an event, nothing new, or a refusal.
    pub fn decide(&self, request: &Request) -> Result<Decision, Refusal> {
        // What was refused before is counted all the same.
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
            self.may_know(&request.actor, *hold)?;
        }
        if let Some(done) = self.commands.get(&request.id)
            && (done.digest == request.digest || request.command.has_chosen_id())
        {
            return self.repeated(request, done);
        }
        let now = request.now;
        match &request.command {
            Command::Schedule(_) => Err(Refusal::IdReused),
            Command::Reschedule { title, titles, poster, opens_at, drains_at, closes_at } => {
                let shown = (title.as_ref(), titles.as_ref(), poster.as_ref());
                self.reschedule(now, shown, *opens_at, *drains_at, *closes_at)
            }
            Command::AddPlan { name, plan } => self.add_plan(now, name, plan),
            Command::AddShowing { showing } => self.add_showing(now, showing),
            Command::ChangeShowing { showing, patch } => self.change_showing(now, showing, patch),
            Command::BlockSeats { showing, seats, reason } => self.block_seats(now, showing, seats, reason),
            Command::UnblockSeats { showing, seats } => self.unblock_seats(now, showing, seats),
            Command::ChangePolicy { patch } => self.change_policy(now, patch),
            Command::SetMessage { message } => self.set_message(now, message.as_ref()),
            Command::Pause => self.pause(now),
            Command::Resume => self.resume(now),
            Command::Drain => self.drain(now),
            Command::Close => self.close(now),
            Command::BringBeacon { beacon, drawn } => self.bring_beacon(now, beacon, drawn.as_ref()),
            Command::Join { ticket } => self.join(now, *ticket, &Joiner::default()),
            Command::JoinAs { ticket, subject } => self.join(now, *ticket, &Joiner::person(*subject)),
            Command::JoinWith { ticket, joiner } => self.join(now, *ticket, joiner),
            Command::JoinWaitlist { ticket } => self.join_waitlist(now, *ticket),
            Command::Remove { ticket, reason } => self.remove(now, *ticket, reason),
            Command::RemoveSource { source, signed_in, reason } => {
                self.remove_source(now, *source, *signed_in, reason)
            }
            Command::RuleSource { source, rule } => self.queue.sources().set_rule(now, *source, *rule),
            Command::Leave { ticket } => self.leave(now, *ticket),
            Command::Enter { ticket } => self.enter(now, *ticket),
            Command::LeaveWindow { ticket } => self.leave_window(now, *ticket),
            Command::AskWhenOver | Command::AskSubjects | Command::AskSources => Ok(Decision::Already),
            Command::AskTicket { ticket } => self.ask_ticket(ticket),
            Command::AskReceipt { ticket } => self.queue.require(ticket).map(|_| Decision::Already),
            Command::AskBooking { booking } => {
                self.known_booking(&request.actor, *booking).map(|_| Decision::Already)
            }
            Command::AskCalled { reference } => self.booking_called(reference).map(|_| Decision::Already),
            Command::AdmitByHand { admission, count } => self.admit_by_hand(now, *admission, *count),
            Command::Hold { hold, ticket, showing, seats, wheelchair, ticket_types } => self.hold(
                now,
                *hold,
                *ticket,
                showing,
                &Choice { seats, wheelchair: *wheelchair, ticket_types },
            ),
            Command::HoldBest { hold, ticket, showing, best, ticket_types } => {
                self.hold_best(now, *hold, *ticket, showing, best, ticket_types)
            }
            Command::Swap { hold, ticket, seats, wheelchair, ticket_types } => {
                self.swap(now, *hold, *ticket, &Choice { seats, wheelchair: *wheelchair, ticket_types })
            }
            Command::Extend { hold, ticket, extension } => {
                self.extend(now, &request.actor, *hold, *ticket, *extension)
            }
            Command::StartPayment { hold, payment, pay_by } => {
                self.start_payment(now, &request.actor, *hold, *payment, *pay_by)
            }
            Command::EndPayment { hold, payment } => self.end_payment(now, *hold, *payment),
            Command::Release { hold, ticket } => self.release(now, &request.actor, *hold, *ticket),
            Command::Confirm { booking, hold, payment_reference, seats, paid } => {
                let payment = Paid { reference: payment_reference, seats: seats.as_deref(), amounts: paid };
                self.confirm(now, &request.actor, *booking, *hold, &payment)
            }
            Command::Cancel { booking, seat } => {
                self.cancel(now, &request.actor, *booking, seat.as_ref(), None)
            }
            Command::CancelAndBlock { booking, seat, reason } => {
                self.cancel(now, &request.actor, *booking, seat.as_ref(), Some(reason))
            }
            Command::Move { booking, seats, block } => {
                self.move_booking(now, *booking, seats, block.as_ref())
            }
            Command::CheckIn { check_in, arrival } => self.check_in(now, *check_in, arrival),
            Command::UndoCheckIn { check_in } => self.undo_check_in(now, *check_in),
            Command::ReplaceCode { booking } => self.replace_code(now, *booking),
            Command::PayBack { refund } => self.pay_back(now, *refund),
            timer => self.decide_timer(now, timer),
        }
    }

    /// A command that was accepted before comes again, or its id does.
    fn repeated(&self, request: &Request, done: &Remembered) -> Result<Decision, Refusal> {
        if done.digest == request.digest {
            return Ok(Decision::Repeated);
        }
        if let Command::Confirm { hold, payment_reference, .. } = &request.command
            && self.settlements.contains_key(&(*hold, payment_reference.clone()))
        {
            return Ok(Decision::Repeated);
        }
        let own = match &request.actor {
            Actor::Visitor(ticket) => done.visitor.is_some() && self.queue.find(ticket) == done.visitor,
            _ => true,
        };
        Err(if own { Refusal::IdReused } else { Refusal::IdInUse })
    }

    /// Applies what happened. What does not fit is applied in part at most: the
    /// opening is of no use then.
    pub fn fold(&mut self, fact: &Fact) -> Result<(), ApplyError> {
        if Command::is_remembered(&fact.event) {
            let visitor = visitor_of(&fact.event).and_then(|ticket| self.queue.find(ticket));
            self.commands.entry(fact.command_id).or_insert(Remembered { digest: fact.digest, visitor });
        }
        match &*fact.event {
            Event::OpeningScheduled(event) => self.scheduled(fact.command_id, event)?,
            Event::OpeningRescheduled(event) => self.rescheduled(event),
            Event::PlanAdded(event) => self.plan_added(&event.name, &event.plan),
            Event::ShowingAdded(event) => self.showing_added(&event.showing)?,
            Event::ShowingChanged(event) => self.showing_changed(event)?,
            Event::HallChanged(event) => self.hall_changed(event)?,
            Event::HouseSeatsReleased(event) => {
                self.house_seats_released(&event.showing)?;
                self.seats_blocked(&event.showing.showing, &event.unblocked, false)?;
            }
            Event::PolicyChanged(event) => self.policy_changed(event),
            Event::MessageChanged(event) => self.message.clone_from(&event.message),
            Event::OpeningOpened(OpeningOpened { at }) | Event::OpeningResumed(OpeningResumed { at }) => {
                self.admissions_begin(OpeningState::Open, *at);
            }
            Event::OpeningPaused(_) => self.state = OpeningState::Paused,
            Event::OpeningDrained(event) => self.admissions_begin(OpeningState::Draining, event.at),
            Event::OpeningClosed(event) => {
                self.state = OpeningState::Closed;
                self.closed_at = event.at;
            }
            Event::VisitorJoined(event) => {
                self.queue.joined(event);
                if let Some(subject) = &event.subject {
                    self.belongs_to(&event.ticket, subject);
                }
            }
            Event::TicketMoved(event) => {
                self.queue.moved(event)?;
                self.belongs_to(&event.to, &event.subject);
            }
            Event::VisitorLeft(event) => self.visit_ended(event.ticket, event.state, &event.released)?,
            Event::LobbyClosed(event) => self.lobby_closed(event),
            Event::DrawHeld(event) => self.draw_held(event, fact.numbering.as_deref()),
            Event::VisitorsAdmitted(event) => self.admitted(event)?,
            Event::AdmissionsExpired(event) => self.queue.missed(&event.away, &event.spent)?,
            Event::VisitorsWentAway(event) => self.queue.went_away(&event.tickets)?,
            Event::VisitorsReturned(event) => self.queue.returned(&event.tickets)?,
            Event::VisitorEntered(event) => self.entered(event)?,
            Event::VisitsEnded(event) => {
                for visit in &event.visits {
                    self.visit_ended(visit.ticket, visit.state, &visit.released)?;
                }
            }
            Event::VisitorWaitlisted(event) => self.queue.waitlisted(&event.ticket)?,
            Event::TicketsRemoved(event) => self.tickets_removed(event)?,
            Event::SourceRuled(event) => self.queue.source_ruled(event),
            Event::SeatsBlocked(event) => self.blocked(event)?,
            Event::SeatsUnblocked(event) => self.seats_blocked(&event.showing, &event.seats, false)?,
            Event::SeatsHeld(event) => self.seats_held(event)?,
            Event::HoldSwapped(event) => self.hold_swapped(event)?,
            Event::HoldExtended(event) => self.hold_extended(event)?,
            Event::PaymentStarted(event) => self.payment_started(event)?,
            Event::PaymentEnded(event) => self.payment_ended(event)?,
            Event::HoldReleased(event) => self.hold_ended(&event.released, HoldState::Released)?,
            Event::HoldsExpired(event) => {
                for expired in &event.holds {
                    self.hold_ended(&expired.released, HoldState::Expired)?;
                }
            }
            Event::BookingConfirmed(event) => self.booking_confirmed(event, fact.by_visitor)?,
            Event::BookingCancelled(event) => self.booking_cancelled(event)?,
            Event::RefundDue(event) => self.refund_due(event),
            Event::RefundPaid(event) => self.refund_paid(event)?,
            Event::BookingMoved(event) => self.booking_moved(event)?,
            Event::CheckedIn(event) => self.checked_in(event)?,
            Event::CheckInUndone(event) => self.check_in_undone(event)?,
            Event::CodeReplaced(event) => self.code_replaced(event)?,
            Event::RefusalsCounted(_)
            | Event::WriterClaimed(_)
            | Event::KeysChanged(_)
            | Event::WriterAlive(_) => {}
        }
        self.review_returns(fact.event.at());
        Ok(())
    }
}

/// The visitor whose resource `event` is about: they are told that its id is taken, and others that it is in use.
fn visitor_of(event: &Event) -> Option<&Ticket> {
    let (Event::SeatsHeld(SeatsHeld { ticket, .. })
    | Event::HoldSwapped(HoldSwapped { ticket, .. })
    | Event::HoldExtended(HoldExtended { ticket, .. })
    | Event::PaymentStarted(PaymentStarted { ticket, .. })
    | Event::BookingConfirmed(BookingConfirmed { ticket, .. })
    | Event::RefundDue(RefundDue { ticket, .. })) = event
    else {
        return None;
    };
    Some(ticket)
}

/// The first of `items` that one event may list: with what they count for,
/// at most [`MAX_MEMBERS`].
fn as_many_as_fit<T>(items: impl Iterator<Item = T>, members: impl Fn(&T) -> usize) -> Vec<T> {
    let mut room = MAX_MEMBERS;
    let fits = |item: &T| {
        let left = room.checked_sub(members(item));
        room = left.unwrap_or(room);
        left.is_some()
    };
    items.take_while(fits).collect()
}
