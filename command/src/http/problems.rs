//! Maps every refusal to an HTTP error response (a "problem details" document).

use std::time::Duration;

use axum::http::StatusCode;
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_opening::{CommandResult, Refusal};

use crate::claims::{ClaimError, SubjectKeyError};

/// The `Retry-After` for commands that are refused until a rolling upgrade finishes.
const UPGRADE_RETRY_AFTER: Duration = Duration::from_secs(30);

/// Converts a refusal into a problem document with machine-readable details.
pub(super) fn from_refusal(refusal: &Refusal) -> Problem {
    let (status, title) = status_and_title(refusal);
    let problem = Problem::new(status, refusal.kind(), title).detail(refusal.to_string());
    match refusal {
        Refusal::Archived { over_at } => problem.with("over_at", over_at.to_rfc3339()),
        Refusal::AlreadyIn { reference, first } => {
            problem.with("reference", reference).with("at", first.at.to_rfc3339()).with("door", &first.door)
        }
        Refusal::HallInUse { showing, seat } => problem.with("showing", showing).with("seat", seat),
        Refusal::UnknownShowing { showing } | Refusal::OtherShowing { showing } => {
            problem.with("showing", showing)
        }
        Refusal::SaleOver { showing, until } => {
            problem.with("showing", showing).with("until", until.to_rfc3339())
        }
        Refusal::UnknownSeats { showing, seats } => problem.with("showing", showing).with("seats", seats),
        Refusal::Invalid { field, .. } => problem.with("field", field),
        Refusal::WrongState { state } => problem.with("state", state),
        Refusal::AlreadyServed { state } => problem.with("state", state),
        Refusal::Full { max_tickets } | Refusal::TooManyTickets { max_tickets } => {
            problem.with("max_tickets", max_tickets)
        }
        Refusal::NotInGroup { retry_at } => problem.with("retry_at", retry_at.map(|at| at.to_rfc3339())),
        Refusal::SourceLimit { max_tickets, retry_at } => {
            problem.with("max_tickets", max_tickets).with("retry_at", retry_at.map(|at| at.to_rfc3339()))
        }
        Refusal::NoWaitlist { reason }
        | Refusal::CannotDecline { reason }
        | Refusal::QueueFirst { reason } => problem.with("reason", reason),
        Refusal::TooLarge { max_bytes } => problem.with("max_bytes", max_bytes),
        Refusal::NotYourTurn { state, number, position, serving_number } => problem
            .with("state", state)
            .with("number", number)
            .with("position", position)
            .with("serving_number", serving_number)
            .retry_after(Duration::from_secs(2)),
        Refusal::Gone { state } | Refusal::NotInside { state } => problem.with("state", state),
        Refusal::NothingToAdmit { free_slots, present } => {
            let cause = match free_slots {
                0 => "the seat window is full; wait, or raise the policy's `capacity`",
                _ => "no visitor is waiting",
            };
            problem.detail(cause).with("free_slots", free_slots).with("present", present)
        }
        Refusal::SeatsTaken { showing, conflicts, alternative } => problem
            .with("showing", showing)
            .with("seats", conflicts)
            .with("alternative", alternative)
            .with("places", alternative.places(conflicts.iter().map(|conflict| &conflict.seat))),
        Refusal::PlaceRule { showing, rule, seats, alternative } => problem
            .with("showing", showing)
            .with("rule", rule)
            .with("seats", seats)
            .with("alternative", alternative)
            .with("places", alternative.places(seats.iter().map(|kept| &kept.seat))),
        Refusal::NoSuchChoice { showing, count, free, would_do } => problem
            .with("showing", showing)
            .with("count", count)
            .with("free", free)
            .with("would_do", would_do),
        Refusal::TooManySeats { max_seats, held, booked } => {
            problem.with("max_seats", max_seats).with("held", held).with("booked", booked)
        }
        Refusal::TooLateToHold { until } => problem.with("until", until.to_rfc3339()),
        Refusal::MerchantCancels { until } => problem.with("until", until.map(|until| until.to_rfc3339())),
        Refusal::TooManyChoices { max_choices } => problem.with("max_choices", max_choices),
        Refusal::HoldOver { hold, expired_at } => {
            problem.with("hold", hold).with("expired_at", expired_at.map(|at| at.to_rfc3339()))
        }
        Refusal::HoldBooked { hold }
        | Refusal::PaymentUnderWay { hold }
        | Refusal::VisitorReleases { hold } => problem.with("hold", hold),
        Refusal::NoMoreExtensions { max_extensions } => problem.with("max_extensions", max_extensions),
        Refusal::OlderInstances => problem.retry_after(UPGRADE_RETRY_AFTER),
        Refusal::UnknownOpening
        | Refusal::UnknownPlan
        | Refusal::UnknownTicket
        | Refusal::UnknownHold
        | Refusal::UnknownBooking
        | Refusal::UnknownRefund
        | Refusal::UnknownCheckIn
        | Refusal::CodeReplaced
        | Refusal::BookingCancelled
        | Refusal::IdReused
        | Refusal::IdInUse
        | Refusal::LobbyClosed
        | Refusal::NoBeacon
        | Refusal::ClaimNeeded
        | Refusal::KeyNeeded
        | Refusal::SourceBlocked
        | Refusal::UnknownSource
        | Refusal::InsideElsewhere
        | Refusal::MerchantConfirms
        | Refusal::WrongSeed
        | Refusal::NotDue => problem,
    }
}

fn status_and_title(refusal: &Refusal) -> (StatusCode, &'static str) {
    match refusal {
        Refusal::UnknownOpening => (StatusCode::NOT_FOUND, "Opening not found"),
        Refusal::Archived { .. } => (StatusCode::GONE, "The opening is archived"),
        Refusal::UnknownPlan => (StatusCode::NOT_FOUND, "Plan not found"),
        Refusal::UnknownShowing { .. } => (StatusCode::NOT_FOUND, "Showing not found"),
        Refusal::SaleOver { .. } => (StatusCode::CONFLICT, "The showing is no longer on sale"),
        Refusal::UnknownSeats { .. } => (StatusCode::UNPROCESSABLE_ENTITY, "Unknown seats"),
        Refusal::UnknownTicket => (StatusCode::NOT_FOUND, "Ticket not found"),
        Refusal::UnknownHold => (StatusCode::NOT_FOUND, "Hold not found"),
        Refusal::UnknownBooking => (StatusCode::NOT_FOUND, "Booking not found"),
        Refusal::UnknownRefund => (StatusCode::NOT_FOUND, "Refund not found"),
        Refusal::UnknownCheckIn => (StatusCode::NOT_FOUND, "Check-in not found"),
        Refusal::CodeReplaced => (StatusCode::CONFLICT, "The code was replaced"),
        Refusal::VisitorReleases { .. } => (StatusCode::FORBIDDEN, "Only the visitor can release this hold"),
        Refusal::BookingCancelled => (StatusCode::CONFLICT, "The booking was cancelled"),
        Refusal::AlreadyIn { .. } => (StatusCode::CONFLICT, "Already checked in"),
        Refusal::OtherShowing { .. } => (StatusCode::CONFLICT, "The booking is for another showing"),
        Refusal::HallInUse { .. } => (StatusCode::CONFLICT, "The seating plan is in use"),
        Refusal::Invalid { .. } => (StatusCode::UNPROCESSABLE_ENTITY, "Invalid field value"),
        Refusal::IdReused => (StatusCode::UNPROCESSABLE_ENTITY, "Id reused with different content"),
        Refusal::IdInUse => (StatusCode::CONFLICT, "The id is in use"),
        Refusal::WrongState { .. } => (StatusCode::CONFLICT, "The opening's state does not allow this"),
        Refusal::LobbyClosed => (StatusCode::CONFLICT, "The lobby is closed"),
        Refusal::NoBeacon => (StatusCode::CONFLICT, "The draw does not use a beacon"),
        Refusal::ClaimNeeded => (StatusCode::FORBIDDEN, "Entry claim required"),
        Refusal::NotInGroup { .. } => (StatusCode::FORBIDDEN, "This phase is for other groups"),
        Refusal::SourceLimit { .. } => (StatusCode::CONFLICT, "Too many queue tickets from this address"),
        Refusal::SourceBlocked => (StatusCode::FORBIDDEN, "This address is blocked"),
        Refusal::UnknownSource => (StatusCode::NOT_FOUND, "Source not found"),
        Refusal::NoWaitlist { .. } => (StatusCode::CONFLICT, "The waitlist is not available"),
        Refusal::CannotDecline { .. } => (StatusCode::CONFLICT, "The admission cannot be declined"),
        Refusal::InsideElsewhere => (StatusCode::CONFLICT, "The person is inside with another ticket"),
        Refusal::AlreadyServed { .. } => (StatusCode::CONFLICT, "The person already had their turn"),
        Refusal::TooManyTickets { .. } => (StatusCode::CONFLICT, "The person has had too many tickets"),
        Refusal::Full { .. } => (StatusCode::CONFLICT, "The opening is full"),
        Refusal::NotYourTurn { .. } => (StatusCode::FORBIDDEN, "It is not this visitor's turn"),
        Refusal::Gone { .. } => (StatusCode::GONE, "The queue ticket is no longer active"),
        Refusal::NotInside { .. } => (StatusCode::FORBIDDEN, "The visitor is not in the seat window"),
        Refusal::NothingToAdmit { .. } => (StatusCode::CONFLICT, "Nobody can be admitted now"),
        Refusal::SeatsTaken { .. } => (StatusCode::CONFLICT, "Some seats are unavailable"),
        Refusal::PlaceRule { .. } => (StatusCode::CONFLICT, "Seat rule violated"),
        Refusal::NoSuchChoice { .. } => (StatusCode::CONFLICT, "No free seats match the request"),
        Refusal::TooManySeats { .. } => (StatusCode::CONFLICT, "Per-visitor seat limit exceeded"),
        Refusal::TooLateToHold { .. } => (StatusCode::CONFLICT, "The deadline for new holds has passed"),
        Refusal::TooManyChoices { .. } => (StatusCode::CONFLICT, "Too many seat selections"),
        Refusal::PaymentUnderWay { .. } => (StatusCode::CONFLICT, "Payment in progress"),
        Refusal::HoldOver { .. } => (StatusCode::CONFLICT, "The hold has ended"),
        Refusal::HoldBooked { .. } => (StatusCode::CONFLICT, "The hold is booked"),
        Refusal::NoMoreExtensions { .. } => (StatusCode::CONFLICT, "Hold extension limit reached"),
        Refusal::QueueFirst { .. } => (StatusCode::CONFLICT, "The queue comes first"),
        Refusal::MerchantConfirms => (StatusCode::FORBIDDEN, "Merchant confirmation required"),
        Refusal::MerchantCancels { .. } => (StatusCode::FORBIDDEN, "Merchant cancellation required"),
        Refusal::TooLarge { .. } => (StatusCode::PAYLOAD_TOO_LARGE, "The request is too large"),
        Refusal::OlderInstances => (StatusCode::SERVICE_UNAVAILABLE, "Unavailable during the upgrade"),
        Refusal::WrongSeed | Refusal::NotDue | Refusal::KeyNeeded => {
            (StatusCode::CONFLICT, "The command cannot be processed now")
        }
    }
}

/// The problem for a payment that could not be booked and must be refunded.
pub(super) fn refund_due(refund: &CommandResult, as_of: AsOf) -> Problem {
    let problem = Problem::new(StatusCode::CONFLICT, "refund-due", "Booking failed, refund due");
    let problem = problem.with("as_of", as_of);
    match refund {
        CommandResult::Refund { refund, booking, hold, payment_reference, reason, cause, amount } => problem
            .with("refund", refund)
            .with("amount", amount)
            .with("booking", booking)
            .with("hold", hold)
            .with("payment_reference", payment_reference)
            .with("reason", reason)
            .with("cause", cause),
        _ => problem,
    }
}

/// The problem for a command that may or may not have been applied.
pub(super) fn outcome_unknown() -> Problem {
    Problem::unavailable(
        "outcome-unknown",
        "the command may or may not have been applied: retry with the same id",
    )
}

/// The problem for a command whose partition moved to another instance while it waited.
pub(super) fn owner_changed() -> Problem {
    Problem::unavailable("owner-changed", "another instance now owns this opening: retry with the same id")
}

/// The error response for a command that is rejected because the writer's queue is full.
pub(super) fn overloaded() -> Problem {
    Problem::unavailable("overloaded", "too many commands are queued for this opening")
}

/// The problem for a command whose partition owner does not respond.
pub(super) fn owner_unreachable() -> Problem {
    Problem::unavailable(
        "owner-unreachable",
        "the instance that owns this opening cannot be reached: retry with the same id",
    )
}

/// The problem for an entry claim that is invalid or cannot be verified at present.
pub(super) fn claim_refused(error: ClaimError) -> Problem {
    if error == ClaimError::KeysUnreadable {
        return claims_unavailable();
    }
    Problem::new(StatusCode::FORBIDDEN, "claim-refused", "Entry claim rejected")
        .with("reason", error.to_string())
}

/// The problem for a claim that cannot be hashed because the subject key is destroyed, missing or
/// unavailable.
pub(super) fn subject_key_unavailable(error: SubjectKeyError) -> Problem {
    match error {
        SubjectKeyError::Destroyed => {
            Problem::new(StatusCode::GONE, "subjects-destroyed", "Subject key destroyed")
                .detail("the opening's subject key was destroyed, so it no longer accepts entry claims")
        }
        SubjectKeyError::Missing => claims_unavailable()
            .detail("the opening's subject key is missing; the operator must restore it from a backup"),
        SubjectKeyError::Store(fault) => {
            tracing::error!(%fault, "claims are temporarily unavailable");
            claims_unavailable()
        }
    }
}

fn claims_unavailable() -> Problem {
    Problem::unavailable("claims-unavailable", "entry claims cannot be checked now")
}
