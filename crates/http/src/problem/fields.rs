//! The fields that problems add to those of RFC 9457, for the OpenAPI document.

#![allow(dead_code, reason = "never constructed; the HTTP tests compare every problem with these schemas")]

use usher_events::event::{Difference, ExchangeLink, TicketState};
use usher_events::plan::{Money, SeatLabel};
use usher_events::states::OpeningState;
use usher_events::takings::PaymentPlace;
use utoipa::openapi::{ObjectBuilder, RefOr, Schema, Type};
use utoipa::{PartialSchema, ToSchema};
use uuid::Uuid;

/// Machine-readable details. Each field lists the problem types that have it.
#[derive(ToSchema)]
pub(crate) struct ProblemFields {
    /// The log position at which the request was refused.
    as_of: Option<String>,
    /// In `invalid` and `malformed` problems, the path of the invalid field, or the name of the parameter or
    /// header.
    field: Option<String>,
    /// In `refund-due` problems, why the payment was not booked: `seats-taken`, `too-late`, `hold-released`,
    /// `already-booked`, `other-seats` or `too-many-seats`. In `pass-refused` and `claim-refused`, why the
    /// token was rejected. In `no-waitlist`, one of `off`, `seats-left` and `not-waiting`. In `cannot-decline`,
    /// one of `off`, `held-seats` and `not-admitted`. In `visitors-first`, one of `not-open`, `restricted`,
    /// `visitors-waiting`, `visitors-choosing` and `set-aside`. In `forbidden` problems, it is `other-venue` or missing.
    reason: Option<String>,
    /// In `refund-due` problems, `showing-cancelled` if `reason` is `too-late` because the showing was cancelled.
    /// Otherwise the same as `reason`.
    cause: Option<String>,
    /// In `hall-in-use` problems, up to 100 showings that are in the way.
    #[schema(inline)]
    overlaps: Option<Vec<RefusedOverlap>>,
    /// In `refund-due` problems, the refund's id, as in the `refund.due` webhook and the list of refunds.
    refund: Option<String>,
    /// In `refund-due` problems, the amount to refund. If null, refund the whole payment.
    amount: Option<Money>,
    /// In `payment-due` problems, the amount to collect.
    due: Option<Money>,
    /// In `refund-due` problems, the booking id under which the payment was settled. In `payment-due`, the
    /// booking's id.
    booking: Option<Uuid>,
    /// In `refund-due` problems, the reference of the payment to refund.
    payment_reference: Option<String>,
    /// The hold's id, in `refund-due`, `hold-over`, `hold-booked`, `payment-under-way` and `visitor-releases`
    /// problems.
    hold: Option<Uuid>,
    /// In `hold-over` problems, when the hold expired; null if it was released.
    #[schema(format = DateTime)]
    expired_at: Option<String>,
    /// In problems about a showing or its seats, the showing's id.
    showing: Option<String>,
    /// In `seats-taken` and `place-rule` problems, a `RefusedSeat` for each refused seat. In `unknown-seats`,
    /// the unknown seat ids.
    // The elements are untyped, because most generated clients cannot read a choice between a string and an
    // object.
    seats: Option<Vec<serde_json::Value>>,
    /// In `seats-taken` and `place-rule` problems, the nearest free seats, as many as were requested, if any
    /// were found.
    alternative: Option<Vec<String>>,
    /// In `seats-taken` and `place-rule` problems, the display labels of the seats in `seats` and
    /// `alternative`. In `payment-due`, those of the booking's seats.
    places: Option<Vec<SeatLabel>>,
    /// In `place-rule` problems, the first seating rule that was violated.
    rule: Option<SeatRule>,
    /// In `hall-in-use` problems, a seat that the new plan does not preserve.
    seat: Option<String>,
    /// In `no-such-choice` problems, the number of seats requested.
    count: Option<u32>,
    /// In `no-such-choice` problems, the number of free seats.
    free: Option<u32>,
    /// In `no-such-choice` problems, a value of `best.relax` with which the request would succeed, if any.
    would_do: Option<String>,
    /// In `too-many-seats` problems, the maximum number of seats per visitor.
    max_seats: Option<u32>,
    /// In `too-many-seats` problems, the number of seats that the visitor holds.
    held: Option<u32>,
    /// In `too-many-seats` problems, the number of seats that the visitor has booked.
    booked: Option<u32>,
    /// In `too-many-choices` problems, the maximum number of seat selections per visit.
    max_choices: Option<u32>,
    /// In `no-more-extensions` problems, the maximum number of hold extensions per visitor.
    max_extensions: Option<u32>,
    /// In `sale-over`, `too-late-to-hold` and `merchant-cancels` problems, the deadline that has passed, if
    /// there is one. In `wrong-time`, until when the ticket admits.
    #[schema(format = DateTime)]
    until: Option<String>,
    /// In `wrong-time` problems, from when the ticket admits.
    #[schema(format = DateTime)]
    from: Option<String>,
    /// In `wrong-time` problems, when the ticket's showing starts.
    #[schema(format = DateTime)]
    starts_at: Option<String>,
    /// In `booking-cancelled` problems, the new booking if this one was exchanged.
    exchanged_for: Option<ExchangeLink>,
    /// In `exchange-unfinished` problems, the booking that the exchange is to make.
    unfinished_exchange: Option<ExchangeLink>,
    /// In `other-difference` problems, the exchange's true difference. In `exchange-undone`, the one to reverse. Null if
    /// the new seats have no price.
    difference: Option<Difference>,
    /// In `repaid-elsewhere` problems, where the payment was made.
    payment_place: Option<PaymentPlace>,
    /// In `already-repaid` problems, when the refund was marked as paid.
    #[schema(format = DateTime)]
    paid_at: Option<String>,
    /// In `already-repaid` problems, whether staff paid the refund, and not the shop.
    by_staff: Option<bool>,
    /// In `wrong-state` problems, the opening's state. In `not-your-turn`, `not-inside`, `gone` and
    /// `already-served`, the queue ticket's state.
    state: Option<ProblemState>,
    /// In `not-your-turn` problems, the ticket's rank in the queue; null in the lobby.
    number: Option<u32>,
    /// In `not-your-turn` problems, the ticket's current position in the queue; null in the lobby.
    position: Option<u32>,
    /// In `not-your-turn` problems, the highest number admitted so far.
    serving_number: Option<u32>,
    /// In `full`, `too-many-tickets` and `source-limit` problems, the maximum number of queue tickets.
    max_tickets: Option<u32>,
    /// In `source-limit` problems, when the visitor can join the queue behind the lobby's visitors. In
    /// `not-in-group`, when the next phase starts. Null if there is no such time.
    #[schema(format = DateTime)]
    retry_at: Option<String>,
    /// In `nothing-to-admit` problems, the seat window's unused capacity.
    free_slots: Option<u32>,
    /// In `nothing-to-admit` problems, the number of waiting visitors who are present.
    present: Option<u32>,
    /// In `already-in` problems, the reference of the booking that is already checked in.
    reference: Option<String>,
    /// In `already-in` problems, the time of the first check-in.
    #[schema(format = DateTime)]
    at: Option<String>,
    /// In `already-in` problems, the door of the first check-in.
    door: Option<String>,
    /// In `archived` problems, when the opening and its last showing were over.
    #[schema(format = DateTime)]
    over_at: Option<String>,
    /// In `too-large` problems, the size limit in bytes, if known.
    max_bytes: Option<u64>,
    /// In `too-many-joins` problems, the name of the rate limit that was exceeded.
    limit: Option<String>,
    /// In `timed-out` problems, the time limit in seconds.
    timeout_s: Option<u64>,
    /// In `view-behind` problems, the log position that the view has not reached.
    after: Option<String>,
    /// In `queue-first` problems, the URL of the waiting room.
    waiting_room: Option<String>,
}

/// The state of an opening or of a queue ticket. Its schema merges both enumerations into one, because most generated
/// clients cannot read a `oneOf` of two.
struct ProblemState;

impl PartialSchema for ProblemState {
    fn schema() -> RefOr<Schema> {
        let values =
            [OpeningState::schema(), TicketState::schema()].into_iter().flat_map(|schema| match schema {
                RefOr::T(Schema::Object(states)) => states.enum_values.unwrap_or_default(),
                _ => Vec::new(),
            });
        ObjectBuilder::new()
            .schema_type(Type::String)
            .description(Some("The state of an opening or of a queue ticket."))
            .enum_values(Some(values))
            .into()
    }
}

impl ToSchema for ProblemState {}

/// An element of `seats` in the problems `seats-taken` and `place-rule`.
#[derive(ToSchema)]
pub(crate) struct RefusedSeat {
    /// The seat's id: its `seat_guid` in the seating plan.
    #[schema(example = "G7")]
    seat: String,
    /// In `seats-taken` problems, why the seat is unavailable.
    why: Option<SeatProblem>,
    /// In `place-rule` problems, the violated seating rule.
    rule: Option<SeatRule>,
}

/// An element of `overlaps` in the problem `hall-in-use`.
#[derive(ToSchema)]
struct RefusedOverlap {
    /// The id of the request's showing.
    showing: String,
    /// The venue's id.
    venue: Option<String>,
    /// The hall's id.
    hall: String,
    /// When the other showing starts.
    #[schema(format = DateTime)]
    starts_at: String,
    /// When the other showing ends, or is assumed to.
    #[schema(format = DateTime)]
    ends_at: String,
    /// True if the two only may overlap, because the earlier one has no `ends_at`.
    end_unknown: Option<bool>,
    /// The other showing, if the key may see it.
    #[schema(inline)]
    other: Option<OverlappingShowing>,
}

#[derive(ToSchema)]
struct OverlappingShowing {
    /// The id of its opening.
    opening: String,
    /// Its id.
    showing: String,
    /// Its title.
    title: String,
}

/// Why a seat cannot be held.
#[derive(ToSchema)]
#[schema(rename_all = "snake_case")]
enum SeatProblem {
    Held,
    Booked,
    Blocked,
    NotForYou,
}

/// A restriction on which seats a visitor may hold.
#[derive(ToSchema)]
#[schema(rename_all = "snake_case")]
enum SeatRule {
    NoSingleSeat,
    WheelchairKept,
    CompanionWithWheelchair,
    HouseKept,
}
