//! What may be asked of an opening.

mod accepted;
mod ids;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Serialize;
use usher_events::event::{Beacon, BeaconValue, SeatRefusals, SourceRule};
use usher_events::ids::{
    Actor, AdmissionId, BookingId, CheckInId, CommandId, ExtensionId, Hash, HoldId, OpeningId, PaymentId,
    PaymentReference, PlanName, RefundId, SeatId, ShowingId, Source, Ticket,
};
use usher_events::plan::{Money, Plan, Showing, Titles};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

pub(crate) use self::accepted::AcceptedCommands;
pub use self::ids::schedule_id;
use super::bookings::Arrival;
use super::choosing::BestSeatsRequest;
use super::joining::Joiner;
use super::queue::Numbering;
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
    /// The URL of its poster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub poster: Option<String>,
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
    pub fn for_timer(opening: &OpeningId, command: Command, due: Timestamp, now: Timestamp) -> Self {
        let id = command.timer_id(opening, due);
        let digest = command.digest(opening);
        Self { id, digest, actor: Actor::Timer(command.name()), now, command }
    }
}

/// The lobby's order, as it was hashed.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct DrawResult {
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
        /// `Some(None)` removes it.
        #[serde(skip_serializing_if = "Option::is_none")]
        poster: Option<Option<String>>,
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
        drawn: Option<DrawResult>,
    },
    /// Get in line.
    Join { ticket: Ticket },
    /// Get in line as this person, or take over the place that they have.
    JoinAs { ticket: Ticket, subject: Hash },
    /// Get in line, with all that is known about the join. The digest is public, so it covers only the ticket.
    JoinWith {
        ticket: Ticket,
        #[serde(skip)]
        joiner: Joiner,
    },
    /// Stay in line without heartbeats.
    JoinWaitlist { ticket: Ticket },
    /// Remove a queue ticket.
    Remove { ticket: Ticket, reason: String },
    /// Remove a source's queue tickets without a claim, and with `signed_in` the others too.
    RemoveSource { source: Source, signed_in: bool, reason: String },
    /// Exempt or block a source, or undo that.
    RuleSource { source: Source, rule: SourceRule },
    /// Ask for the largest sources; changes nothing.
    AskSources,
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
        /// Seats that are not listed get the default type.
        #[serde(skip_serializing_if = "BTreeMap::is_empty")]
        ticket_types: BTreeMap<SeatId, String>,
    },
    /// Keep the best free seats for the visitor.
    HoldBest {
        hold: HoldId,
        ticket: Ticket,
        showing: ShowingId,
        best: BestSeatsRequest,
        /// One for each seat, or none.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        ticket_types: Vec<String>,
    },
    /// Exchange the seats of a live hold for these, or change nothing.
    Swap {
        hold: HoldId,
        ticket: Ticket,
        seats: Vec<SeatId>,
        /// As for a new hold.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        wheelchair: bool,
        /// Seats that are not listed keep their type, or get the default.
        #[serde(skip_serializing_if = "BTreeMap::is_empty")]
        ticket_types: BTreeMap<SeatId, String>,
    },
    /// Keep them longer.
    Extend { hold: HoldId, ticket: Ticket, extension: ExtensionId },
    /// Begin to pay for them: until that ends they are not swapped.
    StartPayment {
        hold: HoldId,
        payment: PaymentId,
        #[serde(skip_serializing_if = "Option::is_none")]
        pay_by: Option<Timestamp>,
    },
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
        /// The amount for each seat, if that is said.
        #[serde(skip_serializing_if = "BTreeMap::is_empty")]
        paid: BTreeMap<SeatId, Money>,
    },
    /// Give a booking's seats back, or one of them.
    Cancel {
        booking: BookingId,
        #[serde(skip_serializing_if = "Option::is_none")]
        seat: Option<SeatId>,
    },
    /// The same, and keep the seats off sale.
    CancelAndBlock { booking: BookingId, seat: Option<SeatId>, reason: String },
    /// Give a booking other seats, and block those that it leaves if there is a reason.
    Move { booking: BookingId, seats: Vec<SeatId>, block: Option<String> },
    /// Let a booking's guests in.
    CheckIn { check_in: CheckInId, arrival: Arrival },
    /// Undo a check-in.
    UndoCheckIn { check_in: CheckInId },
    /// Give a booking a new reference and door code.
    ReplaceCode { booking: BookingId },
    /// Note that money has gone back.
    PayBack { refund: RefundId },

    /// Timer: `opens_at` has come.
    CloseLobby { cohort_root: Hash, count: u32 },
    /// Timer: the lobby is closed, draw its order.
    HoldDraw(DrawResult),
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
    /// Timer: seats came back that must not go on sale at once.
    WithholdSeats { random: u32 },
    /// Timer: the policy's next phase starts.
    StartPhase,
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
    pub fn drawn(&self) -> Option<&DrawResult> {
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
}
