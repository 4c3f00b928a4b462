//! The commands that an opening accepts.

mod accepted;
mod declaration;
mod ids;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Serialize;
use usher_events::event::{
    Beacon, BeaconValue, ExchangeLink, ExchangeOrder, Party, SeatRefusals, SourceRule,
};
use usher_events::halls::{HallFacts, ShownName};
use usher_events::ids::{
    Actor, AdmissionId, BookingId, CheckInId, CommandId, ExtensionId, Hash, HoldId, OpeningId, PaymentId,
    PaymentReference, PlanName, RefundId, SeatId, ShowingId, Source, Ticket,
};
use usher_events::metadata::Metadata;
use usher_events::plan::{Money, Plan, Showing, Titles};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_events::venues::VenueAccess;

pub(crate) use self::accepted::AcceptedCommands;
pub(crate) use self::declaration::Resource;
pub use self::ids::schedule_id;
use super::bookings::Arrival;
use super::choosing::BestSeatsRequest;
use super::joining::Joiner;
use super::queue::Numbering;
use super::sales::{ExchangeQuote, ExchangeRequest};
use super::showings::{ShowingBatch, ShowingPatch};

/// A command with every input that its decision may depend on.
#[derive(Debug, Clone)]
pub struct Request {
    /// The command's id, used for deduplication.
    pub id: CommandId,
    /// The BLAKE3 hash of the canonical request; see [`Command::digest`].
    pub digest: Hash,
    /// The sender of the command.
    pub actor: Actor,
    /// The venues at which the sender may act.
    pub venues: VenueAccess,
    /// What the sender stated for the event's metadata. It decides nothing, so a retry may state something else.
    pub stated: Metadata,
    /// The time of the decision.
    pub now: Timestamp,
    /// The number from which a new booking reference is taken. A client must not be able to predict it.
    pub random: u64,
    /// The command to decide.
    pub command: Command,
}

/// The parameters of a new opening.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Schedule {
    /// The display title.
    pub title: String,
    /// Translations of the title.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    pub titles: Titles,
    /// The URL of the opening's poster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub poster: Option<String>,
    /// When the lobby closes and the opening opens.
    pub opens_at: Timestamp,
    /// When the opening starts draining automatically, if ever.
    pub drains_at: Option<Timestamp>,
    /// When the opening closes.
    pub closes_at: Timestamp,
    /// The opening's queue and sales rules.
    pub policy: Policy,
    /// The public randomness beacon round that the draw waits for, if any.
    pub beacon: Option<Beacon>,
    /// The seating plans, by name.
    pub plans: BTreeMap<PlanName, Plan>,
    /// The opening's showings.
    pub showings: Vec<Showing>,
    /// What staff state about the halls.
    #[serde(skip_serializing_if = "HallFacts::is_empty")]
    pub halls: Box<HallFacts>,
    /// Whether the opening is a load test, as the event is to say it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rehearsal: Option<bool>,
    /// The offset from UTC that each showing's start was written with. The request digest excludes it.
    #[serde(skip)]
    pub start_offsets_s: BTreeMap<ShowingId, i32>,
    /// SHA-256 of the draw's seed. The server supplies it, so the request digest excludes it.
    #[serde(skip)]
    pub seed_commitment: Hash,
    /// The id of the draw key that the seed derives from. The server supplies it, so the request digest
    /// excludes it.
    #[serde(skip)]
    pub draw_key_id: String,
}

impl Request {
    /// Builds a request whose sender may act at any venue, and states nothing. Its `random` follows from `id`, so it
    /// suits timers and simulations, but not a client's command.
    pub fn new(id: CommandId, digest: Hash, actor: Actor, now: Timestamp, command: Command) -> Self {
        let (_, random) = id.0.as_u64_pair();
        Self {
            id,
            digest,
            actor,
            venues: VenueAccess::All,
            stated: Metadata::default(),
            now,
            random,
            command,
        }
    }

    /// Builds the request for a timer's command, with a deterministic id.
    pub fn for_timer(opening: &OpeningId, command: Command, due: Timestamp, now: Timestamp) -> Self {
        let id = command.timer_id(opening, due);
        let digest = command.digest(opening);
        Self::new(id, digest, Actor::Timer(command.name()), now, command)
    }
}

/// The computed result of the draw.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct DrawResult {
    /// The revealed seed, whose hash is the published commitment.
    pub seed: Hash,
    /// RFC 6962 tree hash of the tickets in drawn order.
    pub order_root: Hash,
    /// The queue numbers that the draw assigned, cached so that `fold` does not recompute them.
    #[serde(skip)]
    pub numbering: Arc<Numbering>,
}

/// A command to an opening, from a client or from one of its timers.
///
/// Its JSON is hashed into the [digest](Self::digest) that identifies a retry, also one that an earlier release
/// logged. So tags, field names and their order never change, and a new field is skipped while it has its default.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(tag = "command", rename_all = "snake_case")]
#[allow(missing_docs, reason = "fields are named as in the events, which document them")]
pub enum Command {
    /// Schedules a new opening.
    Schedule(Box<Schedule>),
    /// Changes the title or times. Omitted fields are unchanged.
    Reschedule {
        title: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        titles: Option<Titles>,
        /// The new poster URL. `Some(None)` removes the poster.
        #[serde(skip_serializing_if = "Option::is_none")]
        poster: Option<Option<String>>,
        opens_at: Option<Timestamp>,
        /// The new time to start draining. `Some(None)` disables automatic draining.
        drains_at: Option<Option<Timestamp>>,
        closes_at: Option<Timestamp>,
    },
    /// Adds a seating plan.
    AddPlan { name: PlanName, plan: Box<Plan> },
    /// Adds a showing.
    AddShowing {
        showing: Showing,
        /// The offset from UTC that its start was written with. The request digest excludes it.
        #[serde(skip)]
        start_offset_s: i32,
    },
    /// Corrects, postpones or cancels a showing.
    ChangeShowing {
        showing: ShowingId,
        patch: ShowingPatch,
        /// Whether to refuse the change if any of the showing's seats is held or booked.
        #[serde(skip)]
        only_if_unsold: bool,
    },
    /// Adds and changes many showings, all or none.
    ChangeShowings(Box<ShowingBatch>),
    /// States facts about halls and venues.
    StateHallFacts { facts: Box<HallFacts> },
    /// Takes free seats of a showing off sale.
    BlockSeats { showing: ShowingId, seats: Vec<SeatId>, reason: String },
    /// Puts blocked seats on sale.
    UnblockSeats { showing: ShowingId, seats: Vec<SeatId> },
    /// Changes the policy with a JSON merge patch (RFC 7396).
    ChangePolicy { patch: serde_json::Value },
    /// Sets or clears the announcement to all visitors.
    SetMessage { message: Option<String> },
    /// Changes the gate's `bypass` and `rollover` flags for this opening. `None` leaves a flag as it is.
    ChangeGate { bypass: Option<bool>, rollover: Option<bool> },
    /// Pauses admissions.
    Pause,
    /// Resumes admissions.
    Resume,
    /// Stops accepting joins.
    Drain,
    /// Closes the opening.
    Close,
    /// Holds the draw with a beacon round whose signature has been verified.
    BringBeacon {
        beacon: BeaconValue,
        /// The precomputed draw for this round. The server supplies it, so the request digest excludes it.
        /// See [`Opening::hashes_for`](super::Opening::hashes_for).
        #[serde(skip)]
        drawn: Option<DrawResult>,
    },
    /// Joins the queue. A person who has a place already takes it over. The command's digest is public, so it
    /// covers only the ticket.
    Join {
        ticket: Ticket,
        #[serde(skip)]
        joiner: Joiner,
    },
    /// Joins the waitlist. A visitor on it is not marked as away when their page stops sending heartbeats.
    JoinWaitlist { ticket: Ticket },
    /// Declines an admission. The visitor keeps their number, and is skipped until other seats are free.
    Decline { ticket: Ticket },
    /// Declines an admission, and waits to be called when `venue` has seats for `party`.
    WaitForVenue { ticket: Ticket, venue: String, party: Party },
    /// Stops waiting for a venue, and returns to the ordinary queue.
    StopWaiting { ticket: Ticket },
    /// Removes a queue ticket.
    Remove { ticket: Ticket, reason: String },
    /// Removes a source's queue tickets that have no entry claim, or all of them if `signed_in` is set.
    RemoveSource { source: Source, signed_in: bool, reason: String },
    /// Exempts or blocks a source, or restores its normal limit.
    RuleSource { source: Source, rule: SourceRule },
    /// Leaves the queue.
    Leave { ticket: Ticket },
    /// Enters the seat window.
    Enter { ticket: Ticket },
    /// Leaves the seat window.
    LeaveWindow { ticket: Ticket },
    /// Manually admits the next `count` visitors.
    AdmitByHand { admission: AdmissionId, count: u32 },
    /// Holds the given seats for a visitor.
    Hold {
        hold: HoldId,
        ticket: Ticket,
        showing: ShowingId,
        seats: Vec<SeatId>,
        /// Whether the party includes a wheelchair user.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        wheelchair: bool,
        /// The ticket type of each seat. Unlisted seats get the default type.
        #[serde(skip_serializing_if = "BTreeMap::is_empty")]
        ticket_types: BTreeMap<SeatId, String>,
    },
    /// Holds the best free seats for a visitor.
    HoldBest {
        hold: HoldId,
        ticket: Ticket,
        showing: ShowingId,
        best: BestSeatsRequest,
        /// One ticket type per seat, or empty for the default type.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        ticket_types: Vec<String>,
    },
    /// Atomically replaces the seats of a live hold.
    Swap {
        hold: HoldId,
        ticket: Ticket,
        seats: Vec<SeatId>,
        /// Whether the party includes a wheelchair user.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        wheelchair: bool,
        /// The ticket type of each seat. Unlisted seats keep their type or, if new, get the default.
        #[serde(skip_serializing_if = "BTreeMap::is_empty")]
        ticket_types: BTreeMap<SeatId, String>,
    },
    /// Extends a hold's deadline.
    Extend { hold: HoldId, ticket: Ticket, extension: ExtensionId },
    /// Starts a payment for a hold. Its seats cannot be swapped until the payment ends.
    StartPayment {
        hold: HoldId,
        payment: PaymentId,
        #[serde(skip_serializing_if = "Option::is_none")]
        pay_by: Option<Timestamp>,
    },
    /// Reports that a payment failed or was abandoned.
    EndPayment { hold: HoldId, payment: PaymentId },
    /// Releases a hold.
    Release { hold: HoldId, ticket: Ticket },
    /// Settles a payment for a hold, which yields a booking or a refund.
    Confirm {
        booking: BookingId,
        hold: HoldId,
        payment_reference: PaymentReference,
        /// The seats that were paid for, if reported.
        #[serde(skip_serializing_if = "Option::is_none")]
        seats: Option<Vec<SeatId>>,
        /// The amount paid for each seat, if reported.
        #[serde(skip_serializing_if = "BTreeMap::is_empty")]
        paid: BTreeMap<SeatId, Money>,
    },
    /// Records that staff collected the amount that is due for a booking.
    RecordPayment { booking: BookingId, amount: Money },
    /// Cancels a booking, or one of its seats.
    Cancel {
        booking: BookingId,
        #[serde(skip_serializing_if = "Option::is_none")]
        seat: Option<SeatId>,
        /// Whether to refuse the cancellation unless the booking's visitor could make it too.
        #[serde(skip)]
        as_visitor: bool,
    },
    /// Cancels a booking or one of its seats, and blocks the cancelled seats.
    CancelAndBlock { booking: BookingId, seat: Option<SeatId>, reason: String },
    /// Moves a booking to other seats. If `block` gives a reason, the vacated seats are blocked.
    Move {
        booking: BookingId,
        seats: Vec<SeatId>,
        block: Option<String>,
        /// The vacated seats to block. Empty means all.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        block_seats: Vec<SeatId>,
    },
    /// Exchanges a booking for a new one in the same opening, whose id is `opening`.
    Exchange { opening: OpeningId, booking: BookingId, exchange: Box<ExchangeRequest> },
    /// Starts to exchange a booking for one in another opening.
    StartExchange {
        booking: BookingId,
        new_opening: OpeningId,
        exchange: Box<ExchangeRequest>,
        /// What the other opening has quoted. The server supplies it, so the request digest excludes it.
        #[serde(skip)]
        quote: Box<ExchangeQuote>,
    },
    /// Makes the new booking of an exchange that started in another opening. Only the server sends it.
    BookExchange { booking: BookingId, old: Box<ExchangeLink>, order: Box<ExchangeOrder> },
    /// Finishes an exchange across openings if its new booking is made, and otherwise undoes it. Only the server sends it.
    EndExchange { booking: BookingId, new_booking: BookingId, is_made: bool },
    /// Checks a booking's guests in.
    CheckIn { check_in: CheckInId, arrival: Arrival },
    /// Undoes a check-in.
    UndoCheckIn { check_in: CheckInId },
    /// Gives a booking a new reference and door code.
    ReplaceCode { booking: BookingId },
    /// Records that a refund was paid.
    PayBack {
        refund: RefundId,
        /// Whether staff may repay an online payment in the shop's place.
        #[serde(skip)]
        take_over: bool,
    },
    /// Records that the shop's refund has failed for good, which leaves it to staff.
    FailRefund { refund: RefundId },

    /// Timer: closes the lobby at `opens_at`.
    CloseLobby { cohort_root: Hash, count: u32 },
    /// Timer: holds the draw after the lobby closes.
    HoldDraw(DrawResult),
    /// Timer: starts admissions after the draw.
    Open,
    /// Timer: admits waiting visitors while the seat window has spare capacity.
    AdmitNext,
    /// Timer: calls visitors who wait for a venue, and sets seats aside for them.
    CallVisitors,
    /// Timer: withdraws the calls whose seats are gone.
    WithdrawCalls,
    /// Timer: records the outcomes of the calls that other events have ended.
    ReportCalls,
    /// Timer: expires the admissions of visitors who did not enter in time.
    ExpireAdmissions,
    /// Timer: ends visits that reached their deadline.
    EndVisits,
    /// Timer: expires holds that reached their deadline.
    ExpireHolds,
    /// Timer: extends a hold that reaches its deadline during a payment, using one of the visitor's remaining
    /// extensions.
    ExtendForPayment { hold: HoldId },
    /// Timer: cancels a booking whose showing was cancelled.
    CallOff { booking: BookingId },
    /// Timer: blocks returned seats for a random time before they go on sale again.
    WithholdSeats { random: u32 },
    /// Timer: blocks seats that are out of service, or frees those that are back. `step` makes its id unique.
    ServiceSeats { step: u64 },
    /// Timer: takes over the names that other openings have for this one's venues and halls.
    InheritNames { names: Vec<ShownName> },
    /// Timer: takes the seats out of service that are so in other openings.
    InheritSeats { facts: Box<HallFacts> },
    /// Timer: the policy's next phase starts.
    StartPhase,
    /// Timer: unblocks seats whose sale time has come.
    OpenSeats,
    /// Timer: marks visitors without a recent heartbeat as away. Tickets are identified by their permanent
    /// index in the queue.
    GoAway { indexes: Vec<u32> },
    /// Timer: marks visitors who were away as waiting again, because they sent a heartbeat.
    Return { indexes: Vec<u32> },
    /// Timer: requeues the visitors whose turn expired without seats.
    Requeue,
    /// Timer: ends abandoned tickets, to make room for a join from a source that is at its limit.
    EndAbandoned { source: Source },
    /// Timer: starts draining at `drains_at`.
    DrainOnTime,
    /// Timer: closes the opening at `closes_at`, or when a draining opening is empty.
    CloseOnTime,
    /// Timer: records the refusal counts of the last minute.
    CountRefusals { since: Timestamp, by_reason: BTreeMap<String, u64>, by_seat: Vec<SeatRefusals> },
}

impl Command {
    /// A join without a claim or a source.
    pub fn join(ticket: Ticket) -> Self {
        Self::Join { ticket, joiner: Joiner::default() }
    }

    /// BLAKE3 of the canonical request: the opening, then the command as JSON
    /// with its fields in their fixed order.
    pub fn digest(&self, opening: &OpeningId) -> Hash {
        // Serialize into one buffer first: BLAKE3 is faster on one input than on many small ones.
        let mut text = Vec::with_capacity(256);
        text.extend_from_slice(&(opening.as_str().len() as u64).to_le_bytes());
        text.extend_from_slice(opening.as_str().as_bytes());
        // Serialization cannot fail: commands contain only string keys and finite numbers.
        drop(serde_json::to_writer(&mut text, self));
        Hash(blake3::hash(&text).into())
    }

    /// The precomputed draw that this command carries, if any.
    pub fn drawn(&self) -> Option<&DrawResult> {
        match self {
            Self::HoldDraw(drawn) | Self::BringBeacon { drawn: Some(drawn), .. } => Some(drawn),
            _ => None,
        }
    }

    /// For `BringBeacon`, copies the precomputed draw from the command `made` if both have the same beacon
    /// value.
    pub fn take_hashes(&mut self, made: &Self) {
        if let (Self::BringBeacon { beacon, drawn }, Self::BringBeacon { beacon: same, drawn: made }) =
            (self, made)
            && beacon == same
        {
            drawn.clone_from(made);
        }
    }

    /// Discards the precomputed draw of a `BringBeacon` command.
    pub fn drop_hashes(&mut self) {
        if let Self::BringBeacon { drawn, .. } = self {
            *drawn = None;
        }
    }
}
