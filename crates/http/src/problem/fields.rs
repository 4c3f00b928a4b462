//! The fields that problems add to those of RFC 9457, for the OpenAPI document.

#![allow(dead_code, reason = "never constructed; the HTTP tests compare every problem with these schemas")]

use usher_events::plan::{Money, SeatLabel};
use utoipa::ToSchema;
use uuid::Uuid;

/// Machine-readable details. Each field lists the problem types that have it.
#[derive(ToSchema)]
pub(crate) struct ProblemFields {
    /// The log position at which the request was refused.
    as_of: Option<String>,
    /// `invalid`, `malformed`: the path of the field, or the name of the parameter or header.
    field: Option<String>,
    /// `refund-due`: seats-taken, too-late, hold-released, already-booked, other-seats or too-many-seats.
    /// `pass-refused`, `claim-refused`: why the token was rejected. `no-waitlist`: off, seats-left or not-waiting.
    reason: Option<String>,
    /// `refund-due`: the refund's id, as in the `refund.due` webhook and the list of refunds.
    refund: Option<String>,
    /// `refund-due`: the amount to refund. If null, refund the whole payment.
    amount: Option<Money>,
    /// `refund-due`: the id under which the payment was settled.
    booking: Option<Uuid>,
    /// `refund-due`: the payment to refund.
    payment_reference: Option<String>,
    /// `refund-due`, `hold-over`, `hold-booked`, `payment-under-way`, `visitor-releases`: the hold's id.
    hold: Option<Uuid>,
    /// `hold-over`: when the hold expired; null if it was released.
    #[schema(format = DateTime)]
    expired_at: Option<String>,
    /// Problems about a showing or its seats: the showing's id.
    showing: Option<String>,
    /// `seats-taken`, `place-rule`: a `RefusedSeat` for each seat. `unknown-seats`: seat ids.
    // Untyped, because most generated clients cannot read a choice between a string and an object.
    seats: Option<Vec<serde_json::Value>>,
    /// `seats-taken`, `place-rule`: the nearest free seats of the same number, if any were found.
    alternative: Option<Vec<String>>,
    /// `seats-taken`, `place-rule`: the labels of `seats` and `alternative`.
    places: Option<Vec<SeatLabel>>,
    /// `place-rule`: the first rule that was violated.
    rule: Option<String>,
    /// `hall-in-use`: a seat that the new plan does not preserve.
    seat: Option<String>,
    /// `no-such-choice`: the number of seats requested.
    count: Option<u32>,
    /// `no-such-choice`: the number of free seats.
    free: Option<u32>,
    /// `no-such-choice`: a value of `best.relax` that would succeed, if any.
    would_do: Option<String>,
    /// `too-many-seats`: the limit per visitor.
    max_seats: Option<u32>,
    /// `too-many-seats`: the number of seats that the visitor holds.
    held: Option<u32>,
    /// `too-many-seats`: the number of seats that the visitor has booked.
    booked: Option<u32>,
    /// `too-many-choices`: the limit of seat selections per visit.
    max_choices: Option<u32>,
    /// `no-more-extensions`: the limit per visitor.
    max_extensions: Option<u32>,
    /// `sale-over`, `too-late-to-hold`, `merchant-cancels`: the deadline that has passed, if there is one.
    #[schema(format = DateTime)]
    until: Option<String>,
    /// `wrong-state`: the opening's state. `not-your-turn`, `not-inside`, `gone`, `already-served`: the queue
    /// ticket's state.
    state: Option<String>,
    /// `not-your-turn`: the rank in the queue; null in the lobby.
    number: Option<u32>,
    /// `not-your-turn`: the current position in the queue; null in the lobby.
    position: Option<u32>,
    /// `not-your-turn`: the highest number admitted so far.
    serving_number: Option<u32>,
    /// `full`, `too-many-tickets`, `source-limit`: the limit of queue tickets.
    max_tickets: Option<u32>,
    /// `source-limit`: when a place behind the draw is available. `not-in-group`: when the next phase starts. Null
    /// if there is none.
    #[schema(format = DateTime)]
    retry_at: Option<String>,
    /// `nothing-to-admit`: the unused capacity.
    free_slots: Option<u32>,
    /// `nothing-to-admit`: the number of waiting visitors who are present.
    present: Option<u32>,
    /// `already-in`: the booking reference.
    reference: Option<String>,
    /// `already-in`: the time of the first check-in.
    #[schema(format = DateTime)]
    at: Option<String>,
    /// `already-in`: the door of the first check-in.
    door: Option<String>,
    /// `archived`: when the opening and its last showing were over.
    #[schema(format = DateTime)]
    over_at: Option<String>,
    /// `too-large`: the size limit, if known.
    max_bytes: Option<u64>,
    /// `too-many-joins`: the rate limit that was exceeded.
    limit: Option<String>,
    /// `timed-out`: the time limit in seconds.
    timeout_s: Option<u64>,
    /// `view-behind`: the position that the view has not reached.
    after: Option<String>,
}

/// An element of `seats` in the problems `seats-taken` and `place-rule`.
#[derive(ToSchema)]
pub(crate) struct RefusedSeat {
    /// The `seat_guid`.
    #[schema(example = "G7")]
    seat: String,
    /// `seats-taken`: held, booked, blocked or not_for_you.
    why: Option<String>,
    /// `place-rule`: no_single_seat, wheelchair_kept, companion_with_wheelchair or house_kept.
    rule: Option<String>,
}
