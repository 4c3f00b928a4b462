//! What may be asked of an opening.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Serialize;
use usher_events::event::{Beacon, BeaconValue, SeatRefusals};
use usher_events::ids::{
    Actor, AdmissionId, BookingId, CheckInId, CommandId, ExtensionId, Hash, HoldId, OpeningId, PaymentId,
    PaymentReference, PlanName, RefundId, SeatId, ShowingId, Ticket,
};
use usher_events::plan::{Plan, Showing, Titles};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use uuid::Uuid;

use super::check_ins::Arrival;
use super::choosing::Best;
use super::entries::Numbering;
use super::showings::ShowingPatch;

/// A command with all that its decision may depend on.
#[derive(Debug, Clone)]
pub struct Request {
    /// The command's id: the same id is the same command.
    pub id: CommandId,
    /// BLAKE3 of the canonical request; see [`Command::digest`].
    pub digest: Hash,
    /// Who sent it.
    pub actor: Actor,
    /// When it is decided.
    pub now: Timestamp,
    /// What is asked.
    pub command: Command,
}

/// All that a new opening is told.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Schedule {
    /// What people read.
    pub title: String,
    /// The same in other languages.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    pub titles: Titles,
    /// When the lobby closes and the opening opens.
    pub opens_at: Timestamp,
    /// When it starts to drain by itself, if it does.
    pub drains_at: Option<Timestamp>,
    /// When it closes.
    pub closes_at: Timestamp,
    /// The rules.
    pub policy: Policy,
    /// The beacon that the draw waits for, if any.
    pub beacon: Option<Beacon>,
    /// Its halls.
    pub plans: BTreeMap<PlanName, Plan>,
    /// Its showings.
    pub showings: Vec<Showing>,
    /// SHA-256 of the draw's seed; not part of what the caller asked.
    #[serde(skip)]
    pub seed_commitment: Hash,
    /// Which draw key the seed derives from; not part of what the caller asked.
    #[serde(skip)]
    pub draw_key_id: String,
}

impl Request {
    /// A timer's command, with the id that the state gives it.
    pub fn of_timer(opening: &OpeningId, command: Command, due: Timestamp, now: Timestamp) -> Self {
        let id = command.timer_id(opening, due);
        let digest = command.digest(opening);
        Self { id, digest, actor: Actor::Timer(command.name()), now, command }
    }
}

/// The lobby's order, as it was hashed.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Drawn {
    /// Opens the commitment.
    pub seed: Hash,
    /// RFC 6962 tree hash of the tickets in drawn order.
    pub order_root: Hash,
    /// The numbers, so that no fold need hash again.
    #[serde(skip)]
    pub numbering: Arc<Numbering>,
}

/// What may be asked of an opening, by people and by its own timers.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(tag = "command", rename_all = "snake_case")]
#[allow(missing_docs, reason = "fields are named as in the events, which document them")]
pub enum Command {
    /// Let the opening be.
    Schedule(Box<Schedule>),
    /// Change title or times; what is not named stays.
    Reschedule {
        title: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        titles: Option<Titles>,
        opens_at: Option<Timestamp>,
        /// `Some(None)` takes it away.
        drains_at: Option<Option<Timestamp>>,
        closes_at: Option<Timestamp>,
    },
    /// One more plan.
    AddPlan { name: PlanName, plan: Box<Plan> },
    /// One more showing.
    AddShowing { showing: Showing },
    /// Correct or postpone a showing, or call it off.
    ChangeShowing { showing: ShowingId, patch: ShowingPatch },
    /// Take free seats of a showing off sale.
    BlockSeats { showing: ShowingId, seats: Vec<SeatId>, reason: String },
    /// Put seats on sale that are not.
    UnblockSeats { showing: ShowingId, seats: Vec<SeatId> },
    /// Change the rules by a JSON merge patch (RFC 7396).
    ChangePolicy { patch: serde_json::Value },
    /// Change the word to everybody.
    SetMessage { message: Option<String> },
    /// Stop admissions.
    Pause,
    /// Go on with admissions.
    Resume,
    /// Take no new joins.
    Drain,
    /// End it.
    Close,
    /// The beacon's round, whose signature was verified: draw with it.
    BringBeacon {
        beacon: BeaconValue,
        /// What the round leads to; not part of what the caller asked. See
        /// [`Opening::hashes_for`](super::Opening::hashes_for).
        #[serde(skip)]
        drawn: Option<Drawn>,
    },
    /// Get in line.
    Join { ticket: Ticket },
    /// Get in line as this person, or take over the place that they have.
    JoinAs { ticket: Ticket, subject: Hash },
    /// Give the place up.
    Leave { ticket: Ticket },
    /// Enter the seat window.
    Enter { ticket: Ticket },
    /// Leave the seat window.
    LeaveWindow { ticket: Ticket },
    /// Ask when the opening will be over; changes nothing.
    AskWhenOver,
    /// Asks how many people have joined with a claim.
    AskSubjects,
    /// Ask how a ticket stands, where presence does not know; changes nothing.
    AskTicket { ticket: Ticket },
    /// Ask for what a receipt of a ticket's place says; changes nothing.
    AskReceipt { ticket: Ticket },
    /// Ask what is booked; changes nothing.
    AskBooking { booking: BookingId },
    /// Ask for the booking that is called so; changes nothing.
    AskCalled { reference: String },
    /// Let the next ones in, by hand.
    AdmitByHand { admission: AdmissionId, count: u32 },
    /// Keep these seats for the visitor.
    Hold {
        hold: HoldId,
        ticket: Ticket,
        showing: ShowingId,
        seats: Vec<SeatId>,
        /// Whether somebody who sits there comes in a wheelchair.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        wheelchair: bool,
    },
    /// Keep the best free seats for the visitor.
    HoldBest { hold: HoldId, ticket: Ticket, showing: ShowingId, best: Best },
    /// Exchange the seats of a live hold for these, or change nothing.
    Swap {
        hold: HoldId,
        ticket: Ticket,
        seats: Vec<SeatId>,
        /// As for a new hold.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        wheelchair: bool,
    },
    /// Keep them longer.
    Extend { hold: HoldId, ticket: Ticket, extension: ExtensionId },
    /// Begin to pay for them: until that ends they are not swapped.
    StartPayment { hold: HoldId, payment: PaymentId },
    /// A payment ended without money.
    EndPayment { hold: HoldId, payment: PaymentId },
    /// Give them back.
    Release { hold: HoldId, ticket: Ticket },
    /// Settle a payment of the hold.
    Confirm {
        booking: BookingId,
        hold: HoldId,
        payment_reference: PaymentReference,
        /// What was paid for, if that is said.
        #[serde(skip_serializing_if = "Option::is_none")]
        seats: Option<Vec<SeatId>>,
    },
    /// Give a booking's seats back, or one of them.
    Cancel {
        booking: BookingId,
        #[serde(skip_serializing_if = "Option::is_none")]
        seat: Option<SeatId>,
    },
    /// Give a booking other seats, and block those that it leaves if there is a reason.
    Move { booking: BookingId, seats: Vec<SeatId>, block: Option<String> },
    /// Let a booking's guests in.
    CheckIn { check_in: CheckInId, arrival: Arrival },
    /// Note that money has gone back.
    PayBack { refund: RefundId },

    /// Timer: `opens_at` has come.
    CloseLobby { cohort_root: Hash, count: u32 },
    /// Timer: the lobby is closed, draw its order.
    HoldDraw(Drawn),
    /// Timer: the order is drawn, open.
    Open,
    /// Timer: slots are free and visitors wait.
    AdmitNext,
    /// Timer: admitted visitors did not enter.
    ExpireAdmissions,
    /// Timer: visits have lasted long enough.
    EndVisits,
    /// Timer: holds ran out.
    ExpireHolds,
    /// Give a hold that is being paid for an extension that its visitor has left.
    ExtendForPayment { hold: HoldId },
    /// Timer: a booking's showing was called off.
    CallOff { booking: BookingId },
    /// Timer: seats are sold from now on.
    OpenSeats,
    /// Timer: these did not say that they are there; tickets by their index
    /// in the queue's list, which never changes.
    GoAway { indexes: Vec<u32> },
    /// Timer: these said that they are there; whoever of them was away is back.
    Return { indexes: Vec<u32> },
    /// Timer: `drains_at` has come.
    DrainOnTime,
    /// Timer: `closes_at` has come, or a drained opening is empty.
    CloseOnTime,
    /// Timer: there were refusals in the last minute.
    CountRefusals { since: Timestamp, by_reason: BTreeMap<String, u64>, by_seat: Vec<SeatRefusals> },
}

/// Where a command's id comes from.
enum IdFrom {
    /// It is that of what the client named.
    Resource(Uuid),
    /// The sender chose it: an `Idempotency-Key`.
    Sender,
    /// It is made from what is asked.
    WhatIsAsked,
    /// It is made from the opening's id, by [`schedule_id`].
    Opening,
}

impl Command {
    /// BLAKE3 of the canonical request: the opening, then the command as JSON
    /// with its fields in their fixed order.
    pub fn digest(&self, opening: &OpeningId) -> Hash {
        // Put together first: the hash is fast over one text, not over many parts.
        let mut text = Vec::with_capacity(256);
        text.extend_from_slice(&(opening.as_str().len() as u64).to_le_bytes());
        text.extend_from_slice(opening.as_str().as_bytes());
        // A command holds nothing that JSON cannot: text keys, finite numbers
        // that came as JSON.
        drop(serde_json::to_writer(&mut text, self));
        Hash(blake3::hash(&text).into())
    }

    /// What was hashed for it.
    pub fn drawn(&self) -> Option<&Drawn> {
        match self {
            Self::HoldDraw(drawn) | Self::BringBeacon { drawn: Some(drawn), .. } => Some(drawn),
            _ => None,
        }
    }

    /// Takes what was hashed for the same round of a beacon.
    pub fn take_hashes(&mut self, made: &Self) {
        if let (Self::BringBeacon { beacon, drawn }, Self::BringBeacon { beacon: same, drawn: made }) =
            (self, made)
            && beacon == same
        {
            drawn.clone_from(made);
        }
    }

    /// Gives up what was hashed for a caller's command.
    pub fn drop_hashes(&mut self) {
        if let Self::BringBeacon { drawn, .. } = self {
            *drawn = None;
        }
    }

    /// Where its id comes from.
    fn id_from(&self) -> IdFrom {
        match self {
            Self::Schedule(_) => IdFrom::Opening,
            Self::AdmitByHand { admission, .. } => IdFrom::Resource(admission.0),
            Self::Hold { hold, .. } | Self::HoldBest { hold, .. } => IdFrom::Resource(hold.0),
            Self::Extend { extension, .. } => IdFrom::Resource(extension.0),
            Self::StartPayment { payment, .. } => IdFrom::Resource(payment.0),
            Self::Confirm { booking, .. } => IdFrom::Resource(booking.0),
            Self::CheckIn { check_in, .. } => IdFrom::Resource(check_in.0),
            Self::Reschedule { .. }
            | Self::ChangeShowing { .. }
            | Self::BlockSeats { .. }
            | Self::UnblockSeats { .. }
            | Self::ChangePolicy { .. }
            | Self::SetMessage { .. }
            | Self::Swap { .. }
            | Self::Move { .. }
            | Self::Pause
            | Self::Resume
            | Self::Drain
            | Self::Close => IdFrom::Sender,
            Self::AddPlan { .. }
            | Self::AddShowing { .. }
            | Self::CallOff { .. }
            | Self::BringBeacon { .. }
            | Self::Join { .. }
            | Self::JoinAs { .. }
            | Self::Leave { .. }
            | Self::Enter { .. }
            | Self::LeaveWindow { .. }
            | Self::AskWhenOver
            | Self::AskSubjects
            | Self::AskTicket { .. }
            | Self::AskReceipt { .. }
            | Self::AskBooking { .. }
            | Self::AskCalled { .. }
            | Self::EndPayment { .. }
            | Self::Release { .. }
            | Self::Cancel { .. }
            | Self::PayBack { .. }
            | Self::CloseLobby { .. }
            | Self::HoldDraw(_)
            | Self::Open
            | Self::AdmitNext
            | Self::ExpireAdmissions
            | Self::EndVisits
            | Self::ExpireHolds
            | Self::ExtendForPayment { .. }
            | Self::OpenSeats
            | Self::GoAway { .. }
            | Self::Return { .. }
            | Self::DrainOnTime
            | Self::CloseOnTime
            | Self::CountRefusals { .. } => IdFrom::WhatIsAsked,
        }
    }

    /// The id of a command whose resource the client named, or that can
    /// happen only once to it; none where an `Idempotency-Key` is needed.
    pub fn own_id(&self, digest: &Hash) -> Option<CommandId> {
        match self.id_from() {
            IdFrom::Resource(id) => Some(CommandId(id)),
            IdFrom::WhatIsAsked => Some(derived_id(digest)),
            IdFrom::Sender | IdFrom::Opening => None,
        }
    }

    /// Whether its id was chosen by whoever sent it, and so is taken for
    /// whatever else comes with it. Ids that are made from what is asked can
    /// be foreseen: who takes one of them first must be in nobody's way.
    pub(super) fn has_chosen_id(&self) -> bool {
        matches!(self.id_from(), IdFrom::Resource(_) | IdFrom::Sender)
    }

    /// A timer's id: made from what is due and when.
    pub fn timer_id(&self, opening: &OpeningId, due: Timestamp) -> CommandId {
        let mut hasher = blake3::Hasher::new();
        hasher.update(opening.as_str().as_bytes()).update(b"\0").update(self.name().as_bytes());
        hasher.update(&due.0.to_le_bytes());
        // All bookings of a showing are due at once.
        if let Self::CallOff { booking } = self {
            hasher.update(booking.0.as_bytes());
        }
        derived_id(&Hash(hasher.finalize().into()))
    }

    /// The command's name, as logs and the `actor` of timers show it.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Schedule(_) => "schedule",
            Self::Reschedule { .. } => "reschedule",
            Self::AddPlan { .. } => "add-plan",
            Self::AddShowing { .. } => "add-showing",
            Self::ChangeShowing { .. } => "change-showing",
            Self::BlockSeats { .. } => "block-seats",
            Self::UnblockSeats { .. } => "unblock-seats",
            Self::CallOff { .. } => "call-off",
            Self::ChangePolicy { .. } => "change-policy",
            Self::SetMessage { .. } => "set-message",
            Self::Pause => "pause",
            Self::Resume => "resume",
            Self::Drain => "drain",
            Self::Close => "close",
            Self::BringBeacon { .. } => "bring-beacon",
            Self::Join { .. } => "join",
            Self::JoinAs { .. } => "join-as",
            Self::Leave { .. } => "leave",
            Self::Enter { .. } => "enter",
            Self::LeaveWindow { .. } => "leave-window",
            Self::OpenSeats => "open-seats",
            Self::AskWhenOver => "ask-when-over",
            Self::AskSubjects => "ask-subjects",
            Self::AskTicket { .. } => "ask-ticket",
            Self::AskReceipt { .. } => "ask-receipt",
            Self::AskBooking { .. } => "ask-booking",
            Self::AskCalled { .. } => "ask-called",
            Self::AdmitByHand { .. } => "admit-by-hand",
            Self::Hold { .. } => "hold",
            Self::HoldBest { .. } => "hold-best",
            Self::Swap { .. } => "swap",
            Self::Extend { .. } => "extend",
            Self::StartPayment { .. } => "start-payment",
            Self::EndPayment { .. } => "end-payment",
            Self::Release { .. } => "release",
            Self::Confirm { .. } => "confirm",
            Self::Cancel { .. } => "cancel",
            Self::Move { .. } => "move",
            Self::CheckIn { .. } => "check-in",
            Self::PayBack { .. } => "pay-back",
            Self::CloseLobby { .. } => "close-lobby",
            Self::HoldDraw(_) => "draw",
            Self::Open => "open",
            Self::AdmitNext => "admit",
            Self::ExpireAdmissions => "expire-admissions",
            Self::EndVisits => "end-visits",
            Self::ExpireHolds => "expire-holds",
            Self::ExtendForPayment { .. } => "extend-for-payment",
            Self::GoAway { .. } => "go-away",
            Self::Return { .. } => "return",
            Self::DrainOnTime => "drain-on-time",
            Self::CloseOnTime => "close-on-time",
            Self::CountRefusals { .. } => "count-refusals",
        }
    }

    /// Whether an accepted one is remembered by its id. What a ticket's own
    /// state tells, and what timers do, need not be.
    pub(super) fn is_remembered(event: &usher_events::event::Event) -> bool {
        use usher_events::event::Event::*;
        !matches!(
            event,
            VisitorJoined(_)
                | TicketMoved(_)
                | VisitorLeft(_)
                | VisitorsReturned(_)
                | VisitorsWentAway(_)
                | VisitorEntered(_)
                | VisitsEnded(_)
                | LobbyClosed(_)
                | DrawHeld(_)
                | OpeningOpened(_)
                | AdmissionsExpired(_)
                | HoldsExpired(_)
                | HoldReleased(_)
                | PaymentEnded(_)
                | RefundPaid(_)
                | RefusalsCounted(_)
        ) && !matches!(event, SeatsUnblocked(unblocked) if !unblocked.by_hand)
            && !matches!(event, VisitorsAdmitted(admitted) if admitted.admission.is_none())
            && !matches!(event, HoldExtended(extended) if extended.extension == ExtensionId::FOR_PAYMENT)
    }
}

/// The id of the command that schedules `opening`: an opening's id is never
/// reused, so it is made from that alone.
pub fn schedule_id(opening: &OpeningId) -> CommandId {
    derived_id(&Hash(blake3::hash(opening.as_str().as_bytes()).into()))
}

fn derived_id(digest: &Hash) -> CommandId {
    let mut bytes = [0; 16];
    bytes.copy_from_slice(&digest.0[..16]);
    CommandId(Uuid::new_v8(bytes))
}
