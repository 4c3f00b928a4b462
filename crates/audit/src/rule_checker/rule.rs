//! The audited rules, and the kinds of violation of each.

use serde::Serialize;
use usher_events::event::{RefundReason, TicketState};
use usher_events::ids::{Hash, HoldId, PaymentReference, SeatId, ShowingId, Source, Ticket};
use usher_events::states::HoldState;
use usher_events::time::Timestamp;
use usher_log::record::Offset;

use super::{BookingRef, ExchangeMismatch, ShowingRef};
use crate::formatting::api_name;

/// A guarantee that usher gives to visitors, and that the audit checks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Rule {
    Draw,
    Numbers,
    Order,
    Capacity,
    Entry,
    Seats,
    Shares,
    Payments,
    Deadlines,
    Joins,
    Removals,
    Returns,
    Phases,
    Events,
    Unchanged,
}

impl Rule {
    /// All rules, in the order in which reports list them.
    pub const ALL: [Self; 15] = [
        Self::Draw,
        Self::Numbers,
        Self::Order,
        Self::Capacity,
        Self::Entry,
        Self::Seats,
        Self::Shares,
        Self::Payments,
        Self::Deadlines,
        Self::Joins,
        Self::Removals,
        Self::Returns,
        Self::Phases,
        Self::Events,
        Self::Unchanged,
    ];

    /// Returns the rule as one English sentence.
    pub fn description(self) -> &'static str {
        match self {
            Self::Draw => "the lobby's order follows from the published seed and list",
            Self::Numbers => "later visitors queue behind the lobby, in order of arrival",
            Self::Order => {
                "nobody is admitted before a present visitor with a smaller number, and calls keep each venue's order"
            }
            Self::Capacity => {
                "no admission fills the seat window beyond its capacity; called visitors may enter a full one"
            }
            Self::Entry => "only admitted visitors choose seats",
            Self::Seats => "no seat has two holders",
            Self::Shares => "no queue ticket or signed-in person books more seats than the limit",
            Self::Payments => "each payment is settled once, and as the rules say",
            Self::Deadlines => "nobody's time ends before their deadline",
            Self::Joins => "joins follow the rules for claims, sources and rejoining",
            Self::Removals => "only operators remove tickets, with a reason, and the holds are released",
            Self::Returns => "returned seats are withheld as the policy requires",
            Self::Phases => "phases start on time and as announced",
            Self::Events => "every event was possible at its time, and each of its fields is correct",
            Self::Unchanged => "the records form an unbroken chain that matches the evidence, if any",
        }
    }
}

/// The kind of deadline that a visitor had.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum DeadlineKind {
    /// The deadline for entering the seat window.
    Entry,
    /// The deadline for leaving the seat window.
    Visit,
    /// The expiry of a hold.
    Hold,
}

/// A specific way in which a rule was violated, with its details.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, thiserror::Error)]
#[serde(tag = "what", rename_all = "kebab-case")]
pub enum ViolationKind {
    #[error(
        "the lobby is recorded with hash {told} and {told_count} tickets, but has hash {root} and {count} tickets"
    )]
    Lobby { told: Hash, told_count: u32, root: Hash, count: u32 },
    #[error("the seed is not the one that was promised when the sale was announced")]
    Seed,
    #[error("invalid beacon value: {fault}")]
    Beacon { fault: String },
    #[error("the drawn order is recorded with hash {told}, but has hash {root}")]
    DrawnOrder { told: Hash, root: Hash },
    #[error("ticket {ticket} got number {number}, but the next number was {expected}")]
    Numbering { ticket: Ticket, number: u32, expected: u32 },
    #[error("number {admitted} was admitted before {first}, who was present")]
    Inversion { admitted: u32, first: u32 },
    #[error("ticket {ticket} was admitted while it was {}", api_name(state))]
    NotInLine { ticket: Ticket, state: Option<TicketState> },
    #[error("ticket {ticket} is recorded with number {told}, but has number {number}")]
    WrongNumber { ticket: Ticket, told: u32, number: u32 },
    #[error(
        "number {called} was called before {first}, who waited for the same venue and whose party fitted"
    )]
    CalledOutOfOrder { called: u32, first: u32 },
    #[error("visitors were called for more seats than {showing} had for them")]
    CalledWithoutSeats { showing: ShowingId },
    #[error(
        "ticket {ticket} took seats of {showing} that were set aside for visitors who waited for its venue"
    )]
    SetAsideTaken { ticket: Ticket, showing: ShowingId },
    #[error("{taken} visitors were admitted or inside, but the capacity was {capacity}")]
    OverCapacity { taken: u32, capacity: u32 },
    #[error("ticket {ticket} entered while it was {}", api_name(state))]
    EnteredUnasked { ticket: Ticket, state: Option<TicketState> },
    #[error("ticket {ticket} held seats while it was {}", api_name(state))]
    HeldOutside { ticket: Ticket, state: Option<TicketState> },
    #[error("seat {seat} of {showing} was given to hold {hold} while {other} had it")]
    SeatTwice { showing: ShowingId, seat: SeatId, hold: HoldId, other: HoldId },
    #[error(
        "seat {seat} was booked in both {first} and {second} from {since}, which are in one hall at one time"
    )]
    SeatSoldTwice { seat: SeatId, first: ShowingRef, second: ShowingRef, since: Timestamp },
    #[error("seat {seat} was booked in both {first} and {second} from {since}, which share an external id")]
    PerformanceSoldTwice { seat: SeatId, first: ShowingRef, second: ShowingRef, since: Timestamp },
    #[error("showing {showing} was put into the hall of {other} at the same time")]
    Overlap { showing: ShowingId, other: ShowingId },
    #[error("seat {seat} of {showing} was taken or put on sale while it was out of service")]
    OutOfService { showing: ShowingId, seat: SeatId },
    #[error("seat {seat} of {showing} was given to hold {hold}, but was not for sale")]
    NotForSale { showing: ShowingId, seat: SeatId, hold: HoldId },
    #[error("seat {seat} of {showing} was released by hold {hold}, which did not have it")]
    NotTheirs { showing: ShowingId, seat: SeatId, hold: HoldId },
    #[error("seat {seat} of {showing} was taken from hold {hold} by a change of the hall")]
    SeatLost { showing: ShowingId, seat: SeatId, hold: HoldId },
    #[error("the person with ticket {ticket} has {booked} seats booked, but the limit is {max_seats}")]
    MoreThanTheirShare { ticket: Ticket, booked: u32, max_seats: u32 },
    #[error("payment {payment} of hold {hold} was settled twice")]
    SettledTwice { hold: HoldId, payment: PaymentReference },
    #[error("hold {hold} was booked with payment {payment} while it was {}", api_name(state))]
    NotBookable { hold: HoldId, payment: PaymentReference, state: Option<HoldState> },
    #[error(
        "payment {payment} of hold {hold} was refused with the reason {}, which did not apply",
        api_name(reason)
    )]
    RefusedPayment { hold: HoldId, payment: PaymentReference, reason: RefundReason },
    #[error("the exchange of booking {old} for {new} {mismatch}")]
    Exchange { old: BookingRef, new: BookingRef, mismatch: ExchangeMismatch },
    #[error("ticket {ticket} had time until {until}, but lost it earlier")]
    TooEarly { ticket: Ticket, time: DeadlineKind, until: Timestamp },
    #[error("ticket {ticket} held seats after the close")]
    HeldAfterClose { ticket: Ticket },
    #[error("ticket {ticket} was marked away while on the waitlist")]
    WaitlistSkipped { ticket: Ticket },
    #[error(
        "ticket {ticket} joined the waitlist without one in the policy, or without waiting; it was {}",
        api_name(state)
    )]
    NoWaitlist { ticket: Ticket, state: Option<TicketState> },
    #[error("ticket {ticket} was on the waitlist, but was not notified or not given until {until} to enter")]
    WaitlistAdmission { ticket: Ticket, until: Timestamp },
    #[error("ticket {ticket} joined without the claim that the policy requires")]
    NoClaim { ticket: Ticket },
    #[error("ticket {ticket} joined although the same person's ticket {earlier} was {}", api_name(state))]
    JoinedAgain { ticket: Ticket, earlier: Ticket, state: Option<TicketState> },
    #[error("source {from} has {tickets} live tickets, but the limit is {max_tickets}")]
    SourceLimit { from: Source, tickets: u32, max_tickets: u32 },
    #[error("ticket {ticket} joined from the blocked source {from}")]
    SourceBlocked { ticket: Ticket, from: Source },
    #[error("the rule for source {from} was changed by {actor}, who is not an operator")]
    SourceRuledBy { from: Source, actor: String },
    #[error("tickets were removed by {actor}, who is not an operator")]
    RemovedBy { actor: String },
    #[error("tickets were removed without a reason")]
    RemovedWithoutReason,
    #[error("ticket {ticket} was removed with source {from}, but is not a live ticket of that source")]
    RemovedFromOtherSource { ticket: Ticket, from: Source },
    #[error("ticket {ticket} is {} after its removal", api_name(state))]
    RemovedAs { ticket: Ticket, state: TicketState },
    #[error("ticket {ticket} was removed, but its hold {hold} was not released")]
    RemovedWithHold { ticket: Ticket, hold: HoldId },
    #[error("seat {seat} of {showing} was returned and taken again without being withheld")]
    NotWithheld { showing: ShowingId, seat: SeatId },
    #[error("seats of {showing} were withheld until {until}, which is not after {earliest}")]
    WithheldTooBriefly { showing: ShowingId, until: Timestamp, earliest: Timestamp },
    #[error("a timer put seat {seat} of {showing} on sale before its time, or although staff had blocked it")]
    UnblockedEarly { showing: ShowingId, seat: SeatId },
    #[error("a timer changed the policy, but not to an announced phase that was due")]
    PhaseNotAnnounced,
    #[error("the phase that was announced for {starts_at} had not started")]
    PhaseLate { starts_at: Timestamp },
    #[error("{event} was recorded after a deadline, without the {missing} that had to come first")]
    TimerSkipped { event: &'static str, missing: &'static str },
    #[error("{event} was not possible: it requires {requires}")]
    Precondition { event: &'static str, requires: &'static str },
    #[error("{event} has `{field}` {found}, but it must be {expected}")]
    Field { event: &'static str, field: &'static str, found: String, expected: String },
    #[error("{event} was caused by {actor}, who may not do that")]
    Actor { event: &'static str, actor: String },
    #[error("the record's hash does not follow from the previous record: one of the two was changed")]
    Changed,
    #[error(
        "this is record {seq} of its opening, but {expected} was expected: records were removed or inserted"
    )]
    Missing { seq: u64, expected: u64 },
    #[error(
        "the record follows the one at offset {void}, which a replaced writer wrote and which must be ignored"
    )]
    Obeyed { void: Offset },
    #[error("the record is dated {at}, before the previous record at {before}")]
    WentBack { at: Timestamp, before: Timestamp },
    #[error(
        "a checkpoint or receipt shows {told_seq} records with chain value {told} at this position, but the \
         log has {seq} with {chain}: the log was rewritten"
    )]
    Rewritten { told_seq: u64, told: Hash, seq: u64, chain: Hash },
    #[error("a checkpoint or receipt shows {told_seq} records at this position, but the log ends earlier")]
    CutOff { told_seq: u64 },
}

impl ViolationKind {
    /// Whether the details can contain text that staff typed: any field of the record, the reason that follows an actor's
    /// name, or the box office's note in a payment reference.
    pub(crate) fn may_quote_staff(&self) -> bool {
        matches!(
            self,
            Self::Field { .. }
                | Self::Actor { .. }
                | Self::RemovedBy { .. }
                | Self::SourceRuledBy { .. }
                | Self::SettledTwice { .. }
                | Self::NotBookable { .. }
                | Self::RefusedPayment { .. }
        )
    }

    /// Returns the rule that was violated.
    pub fn rule(&self) -> Rule {
        match self {
            Self::Lobby { .. } | Self::Seed | Self::Beacon { .. } | Self::DrawnOrder { .. } => Rule::Draw,
            Self::Numbering { .. } | Self::WrongNumber { .. } => Rule::Numbers,
            Self::Inversion { .. }
            | Self::NotInLine { .. }
            | Self::CalledOutOfOrder { .. }
            | Self::CalledWithoutSeats { .. }
            | Self::SetAsideTaken { .. }
            | Self::WaitlistSkipped { .. }
            | Self::NoWaitlist { .. } => Rule::Order,
            Self::OverCapacity { .. } => Rule::Capacity,
            Self::EnteredUnasked { .. } | Self::HeldOutside { .. } | Self::HeldAfterClose { .. } => {
                Rule::Entry
            }
            Self::SeatTwice { .. }
            | Self::SeatSoldTwice { .. }
            | Self::PerformanceSoldTwice { .. }
            | Self::Overlap { .. }
            | Self::OutOfService { .. }
            | Self::NotForSale { .. }
            | Self::NotTheirs { .. }
            | Self::SeatLost { .. } => Rule::Seats,
            Self::MoreThanTheirShare { .. } => Rule::Shares,
            Self::SettledTwice { .. }
            | Self::NotBookable { .. }
            | Self::RefusedPayment { .. }
            | Self::Exchange { .. } => Rule::Payments,
            Self::TooEarly { .. } | Self::WaitlistAdmission { .. } => Rule::Deadlines,
            Self::NoClaim { .. }
            | Self::JoinedAgain { .. }
            | Self::SourceLimit { .. }
            | Self::SourceBlocked { .. }
            | Self::SourceRuledBy { .. } => Rule::Joins,
            Self::RemovedBy { .. }
            | Self::RemovedWithoutReason
            | Self::RemovedFromOtherSource { .. }
            | Self::RemovedAs { .. }
            | Self::RemovedWithHold { .. } => Rule::Removals,
            Self::NotWithheld { .. } | Self::WithheldTooBriefly { .. } | Self::UnblockedEarly { .. } => {
                Rule::Returns
            }
            Self::PhaseNotAnnounced | Self::PhaseLate { .. } => Rule::Phases,
            Self::TimerSkipped { .. }
            | Self::Precondition { .. }
            | Self::Field { .. }
            | Self::Actor { .. } => Rule::Events,
            Self::Changed
            | Self::Missing { .. }
            | Self::Obeyed { .. }
            | Self::WentBack { .. }
            | Self::Rewritten { .. }
            | Self::CutOff { .. } => Rule::Unchanged,
        }
    }
}
