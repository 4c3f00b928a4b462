//! The reasons for refusing a command, with machine-readable details.

use serde::Serialize;
use usher_events::event::{Difference, ExchangeLink, TicketState};
use usher_events::ids::{BookingId, HoldId, SeatId, ShowingId};
use usher_events::plan::{Money, SeatLabel};
use usher_events::states::OpeningState;
use usher_events::takings::PaymentPlace;
use usher_events::time::Timestamp;

use super::choosing::{Relaxation, SeatRule};
use super::{Alternative, CheckIn, HallConflict};

/// Why a seat cannot be held.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SeatProblem {
    /// The seat is already held.
    Held,
    /// The seat is booked.
    Booked,
    /// The seat is off sale.
    Blocked,
    /// The seat is reserved for other visitors, such as wheelchair users.
    NotForYou,
}

/// A seat that cannot be held, and why.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatConflict {
    /// The unavailable seat.
    pub seat: SeatId,
    /// Why the seat is unavailable.
    pub why: SeatProblem,
}

/// A seat involved in a violation of a seat rule.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RestrictedSeat {
    /// The affected seat.
    pub seat: SeatId,
    /// The rule that reserves the seat, or that forbids leaving it isolated.
    pub rule: SeatRule,
}

/// Why a command is refused. Nothing was changed, and the same command may be
/// accepted later.
#[derive(Debug, Clone, PartialEq, thiserror::Error)]
#[allow(missing_docs, reason = "fields are named as in the events, which document them")]
pub enum Refusal {
    #[error("there is no such opening")]
    UnknownOpening,
    #[error("the opening is archived and read-only")]
    Archived { over_at: Timestamp },
    #[error("there is no such plan")]
    UnknownPlan,
    #[error("there is no such showing")]
    UnknownShowing { showing: ShowingId },
    #[error("the showing is no longer on sale")]
    SaleOver { showing: ShowingId, until: Timestamp },
    #[error("the showing or the booking has no such seats")]
    UnknownSeats { showing: ShowingId, seats: Vec<SeatId> },
    #[error("there is no such ticket in this opening")]
    UnknownTicket,
    #[error("there is no such hold")]
    UnknownHold,
    #[error("there is no such booking")]
    UnknownBooking,
    #[error("there is no such refund")]
    UnknownRefund,
    #[error("there is no such check-in")]
    UnknownCheckIn,
    #[error("the booking has a new code and reference; this one is no longer valid")]
    CodeReplaced,
    #[error("the shop can release a hold only while it has a payment with `pay_by`")]
    VisitorReleases { hold: HoldId },
    #[error("the booking was cancelled")]
    BookingCancelled,
    #[error("the booking was exchanged for another")]
    BookingExchanged { new: Box<ExchangeLink> },
    #[error("the booking has an unfinished exchange; the box office must finish or undo it first")]
    ExchangeUnfinished { new: Box<ExchangeLink> },
    #[error("the difference is not the one that was stated, because the booking or the hold has changed")]
    OtherDifference { difference: Option<Difference> },
    #[error("{}", match .payment_place {
        PaymentPlace::Online => "the payment was made online, so the shop repays it, unless staff send `take_over`",
        PaymentPlace::Venue => "the payment was made at the venue or the shop's refund has failed, so staff repay it",
    })]
    RepaidElsewhere { payment_place: PaymentPlace },
    #[error("somebody else has already paid this refund")]
    AlreadyRepaid { paid_at: Timestamp, by_staff: bool },
    #[error("the ticket's showing is not admitting guests now; to admit them anyway, name its `showing`")]
    WrongTime { showing: ShowingId, starts_at: Timestamp, from: Timestamp, until: Timestamp },
    #[error("{due} is due for the booking")]
    PaymentDue { booking: BookingId, due: Money, places: Vec<SeatLabel> },
    #[error("nothing is due: the booking is already paid for, or free")]
    NothingDue,
    #[error("the booking was already checked in at `{}`", .first.door)]
    AlreadyIn { reference: String, first: CheckIn },
    #[error("the booking is for the showing `{showing}`")]
    OtherShowing { showing: ShowingId },
    #[error(
        "seats were sold or are held, so the plan must keep each seat, its name and its price; `{seat}` differs"
    )]
    HallInUse { showing: ShowingId, seat: SeatId },
    #[error("another showing is in that hall at that time")]
    Overlap { conflicts: Vec<HallConflict> },
    #[error("the seat is out of service; put it back in service for the whole hall")]
    OutOfService { seat: SeatId },
    #[error("`{field}`: {problem}")]
    Invalid { field: String, problem: String },
    #[error("this id was already used with different content")]
    IdReused,
    #[error("the id belongs to another visitor")]
    IdInUse,
    #[error("this key is restricted to other venues")]
    OtherVenue,
    #[error("the opening is {state}", state = .state.as_str())]
    WrongState { state: OpeningState },
    #[error("the lobby is closed: the opening time can no longer be changed")]
    LobbyClosed,
    #[error("the opening's draw does not use a beacon")]
    NoBeacon,
    #[error("this opening requires an entry claim")]
    ClaimNeeded,
    #[error("the join needs the opening's subject key")]
    KeyNeeded,
    #[error("the entry claim names none of the groups that may join now")]
    NotInGroup { retry_at: Option<Timestamp> },
    #[error(
        "this network address has reached its limit of queue tickets; join with an entry claim, or later"
    )]
    SourceLimit { max_tickets: u32, retry_at: Option<Timestamp> },
    #[error("the operator has blocked this network address; join with an entry claim")]
    SourceBlocked,
    #[error("no queue ticket came from this source")]
    UnknownSource,
    #[error("only a waiting visitor can join the waitlist, if the policy has one and no seat is left")]
    NoWaitlist { reason: &'static str },
    #[error(
        "only a visitor who is admitted or inside and has held no seats can decline, under `only_while_seats_last`"
    )]
    CannotDecline { reason: &'static str },
    #[error("the person is in the seat window with another ticket")]
    InsideElsewhere,
    #[error("the person had their turn in this opening")]
    AlreadyServed { state: TicketState },
    #[error(
        "the person has joined this opening {max_tickets} times, counting every visit and change of device"
    )]
    TooManyTickets { max_tickets: u32 },
    #[error("the opening has reached its limit of queue tickets")]
    Full { max_tickets: u32 },
    #[error("it is not this visitor's turn")]
    NotYourTurn { state: TicketState, number: Option<u32>, position: Option<u32>, serving_number: u32 },
    #[error("the queue ticket is no longer active")]
    Gone { state: TicketState },
    #[error("the visitor is not in the seat window")]
    NotInside { state: TicketState },
    #[error("nobody can be admitted now")]
    NothingToAdmit { free_slots: u32, present: u32 },
    #[error("not every seat is free")]
    SeatsTaken { showing: ShowingId, conflicts: Vec<SeatConflict>, alternative: Alternative },
    #[error("{}", .rule.message())]
    PlaceRule { showing: ShowingId, rule: SeatRule, seats: Vec<RestrictedSeat>, alternative: Alternative },
    #[error("no free seats match the request")]
    NoSuchChoice { showing: ShowingId, count: u32, free: u32, would_do: Option<Relaxation> },
    #[error("the request exceeds the seat limit per visitor")]
    TooManySeats { max_seats: u32, held: u32, booked: u32 },
    #[error("the deadline for new holds has passed; existing holds remain valid")]
    TooLateToHold { until: Timestamp },
    #[error("the limit of seat selections per visit, or of changes to a wait for a venue, is reached")]
    TooManyChoices { max_choices: u32 },
    #[error("the hold's seats are being paid for")]
    PaymentUnderWay { hold: HoldId },
    #[error("the hold has ended")]
    HoldOver { hold: HoldId, expired_at: Option<Timestamp> },
    #[error("the hold is booked; cancel the booking instead")]
    HoldBooked { hold: HoldId },
    #[error("the visitor's limit of hold extensions is reached")]
    NoMoreExtensions { max_extensions: u32 },
    #[error(
        "{}",
        match *reason {
            "set-aside" => "the seats are set aside for visitors who have waited for this venue; choose fewer seats or \
                another showing",
            _ => "a sales channel can take seats only while the sale is open to everyone, nobody is waiting, and a seat \
                is left for each admitted visitor; retry later",
        }
    )]
    VisitorsFirst { reason: &'static str },
    #[error("sales are paused after a restore; retry when the operator has resumed them")]
    SalesPaused,
    #[error("payments of this opening are confirmed by the merchant")]
    MerchantConfirms,
    #[error("visitors cannot cancel this booking now; the merchant can")]
    MerchantCancels { until: Option<Timestamp> },
    #[error(
        "the resulting event exceeds the log's limit of {max_bytes} bytes per record (on Kafka, see the topic's \
         `max.message.bytes`); nothing was changed. Send less at once, e.g. smaller plans, one by one"
    )]
    TooLarge { max_bytes: usize },
    #[error(
        "an older usher instance is running and cannot take part in this change; retry when all are upgraded"
    )]
    OlderInstances,
    #[error("other openings could not be checked for showings in the same halls; nothing was changed")]
    HallsUnchecked,
    #[error("the seed does not match the draw's commitment")]
    WrongSeed,
    #[error("the timer is not due")]
    NotDue,
}

impl Refusal {
    /// The stable problem type that identifies this refusal in API responses.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::UnknownOpening => "unknown-opening",
            Self::Archived { .. } => "archived",
            Self::UnknownPlan => "unknown-plan",
            Self::UnknownShowing { .. } => "unknown-showing",
            Self::SaleOver { .. } => "sale-over",
            Self::UnknownSeats { .. } => "unknown-seats",
            Self::UnknownTicket => "unknown-ticket",
            Self::UnknownHold => "unknown-hold",
            Self::UnknownBooking => "unknown-booking",
            Self::UnknownRefund => "unknown-refund",
            Self::UnknownCheckIn => "unknown-check-in",
            Self::CodeReplaced => "code-replaced",
            Self::VisitorReleases { .. } => "visitor-releases",
            // A door that does not know exchanges must still refuse the old ticket.
            Self::BookingCancelled | Self::BookingExchanged { .. } => "booking-cancelled",
            Self::ExchangeUnfinished { .. } => "exchange-unfinished",
            Self::OtherDifference { .. } => "other-difference",
            Self::RepaidElsewhere { .. } => "repaid-elsewhere",
            Self::AlreadyRepaid { .. } => "already-repaid",
            Self::WrongTime { .. } => "wrong-time",
            Self::PaymentDue { .. } => "payment-due",
            Self::NothingDue => "nothing-due",
            Self::AlreadyIn { .. } => "already-in",
            Self::OtherShowing { .. } => "other-showing",
            Self::HallInUse { .. } | Self::Overlap { .. } => "hall-in-use",
            Self::OutOfService { .. } => "out-of-service",
            Self::Invalid { .. } => "invalid",
            Self::IdReused => "id-reused",
            Self::IdInUse => "id-in-use",
            Self::OtherVenue => "forbidden",
            Self::WrongState { .. } => "wrong-state",
            Self::LobbyClosed => "lobby-closed",
            Self::NoBeacon => "no-beacon",
            Self::ClaimNeeded => "claim-needed",
            Self::KeyNeeded => "key-needed",
            Self::NotInGroup { .. } => "not-in-group",
            Self::SourceLimit { .. } => "source-limit",
            Self::SourceBlocked => "source-blocked",
            Self::UnknownSource => "unknown-source",
            Self::NoWaitlist { .. } => "no-waitlist",
            Self::CannotDecline { .. } => "cannot-decline",
            Self::InsideElsewhere => "inside-elsewhere",
            Self::AlreadyServed { .. } => "already-served",
            Self::TooManyTickets { .. } => "too-many-tickets",
            Self::Full { .. } => "full",
            Self::NotYourTurn { .. } => "not-your-turn",
            Self::Gone { .. } => "gone",
            Self::NotInside { .. } => "not-inside",
            Self::NothingToAdmit { .. } => "nothing-to-admit",
            Self::SeatsTaken { .. } => "seats-taken",
            Self::PlaceRule { .. } => "place-rule",
            Self::NoSuchChoice { .. } => "no-such-choice",
            Self::TooManySeats { .. } => "too-many-seats",
            Self::TooLateToHold { .. } => "too-late-to-hold",
            Self::TooManyChoices { .. } => "too-many-choices",
            Self::PaymentUnderWay { .. } => "payment-under-way",
            Self::HoldOver { .. } => "hold-over",
            Self::HoldBooked { .. } => "hold-booked",
            Self::NoMoreExtensions { .. } => "no-more-extensions",
            Self::VisitorsFirst { .. } => "visitors-first",
            Self::SalesPaused => "sales-paused",
            Self::MerchantConfirms => "merchant-confirms",
            Self::MerchantCancels { .. } => "merchant-cancels",
            Self::TooLarge { .. } => "too-large",
            Self::OlderInstances => "older-instances",
            Self::HallsUnchecked => "halls-unchecked",
            Self::WrongSeed => "wrong-seed",
            Self::NotDue => "not-due",
        }
    }

    /// The seats that were refused because they are taken, for analytics.
    pub fn seats(&self) -> impl Iterator<Item = (&ShowingId, &SeatId)> {
        let taken = match self {
            Self::SeatsTaken { showing, conflicts, .. } => Some((showing, conflicts)),
            _ => None,
        };
        taken
            .into_iter()
            .flat_map(|(showing, seats)| seats.iter().map(move |conflict| (showing, &conflict.seat)))
    }

    pub(super) fn invalid(field: impl Into<String>, problem: impl Into<String>) -> Self {
        Self::Invalid { field: field.into(), problem: problem.into() }
    }
}
