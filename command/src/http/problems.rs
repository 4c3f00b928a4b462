//! Maps every refusal to an HTTP error response (a "problem details" document).

use std::time::Duration;

use usher_http::as_of::AsOf;
use usher_http::auth::venues::other_venue;
use usher_http::problem::{Problem, ProblemType};
use usher_opening::{CommandResult, Refusal};

use crate::claims::{ClaimError, SubjectKeyError};

/// The `Retry-After` for commands that are refused until a rolling upgrade finishes.
const UPGRADE_RETRY_AFTER: Duration = Duration::from_secs(30);

/// Converts a refusal into a problem document with machine-readable details.
pub(super) fn from_refusal(refusal: &Refusal) -> Problem {
    let problem = Problem::of(problem_type(refusal)).detail(refusal.to_string());
    debug_assert_eq!(problem.kind(), refusal.kind(), "a refusal's kind must equal its problem type");

    match refusal {
        Refusal::Archived { over_at } => problem.with("over_at", over_at.to_rfc3339()),
        Refusal::AlreadyIn { reference, first } => {
            problem.with("reference", reference).with("at", first.at.to_rfc3339()).with("door", &first.door)
        }
        Refusal::PaymentDue { booking, due, places } => {
            problem.with("booking", booking).with("due", due).with("places", places)
        }
        Refusal::BookingExchanged { new } => problem.with("exchanged_for", new),
        Refusal::ExchangeUnfinished { new } => problem.with("unfinished_exchange", new),
        Refusal::OtherDifference { difference } => problem.with("difference", difference),
        Refusal::RepaidElsewhere { payment_place } => problem.with("payment_place", payment_place),
        Refusal::AlreadyRepaid { paid_at, by_staff } => {
            problem.with("paid_at", paid_at.to_rfc3339()).with("by_staff", by_staff)
        }
        Refusal::WrongTime { showing, starts_at, from, until } => problem
            .with("showing", showing)
            .with("starts_at", starts_at.to_rfc3339())
            .with("from", from.to_rfc3339())
            .with("until", until.to_rfc3339()),
        Refusal::HallInUse { showing, seat } => problem.with("showing", showing).with("seat", seat),
        Refusal::OutOfService { seat } => problem.with("seat", seat),
        Refusal::UnknownShowing { showing } | Refusal::OtherShowing { showing } => {
            problem.with("showing", showing)
        }
        Refusal::SaleOver { showing, until } => {
            problem.with("showing", showing).with("until", until.to_rfc3339())
        }
        Refusal::UnknownSeats { showing, seats } => problem.with("showing", showing).with("seats", seats),
        Refusal::Invalid { field, .. } => problem.field(field),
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
        | Refusal::VisitorsFirst { reason } => problem.with("reason", reason),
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
        Refusal::OtherVenue => other_venue(),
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
        | Refusal::NothingDue
        | Refusal::IdReused
        | Refusal::IdInUse
        | Refusal::LobbyClosed
        | Refusal::NoBeacon
        | Refusal::ClaimNeeded
        | Refusal::KeyNeeded
        | Refusal::SourceBlocked
        | Refusal::UnknownSource
        | Refusal::InsideElsewhere
        | Refusal::SalesPaused
        | Refusal::MerchantConfirms
        // Only the routes that know the caller list the overlaps.
        | Refusal::Overlap { .. }
        | Refusal::HallsUnchecked
        | Refusal::WrongSeed
        | Refusal::NotDue => problem,
    }
}

fn problem_type(refusal: &Refusal) -> ProblemType {
    match refusal {
        Refusal::UnknownOpening => ProblemType::UnknownOpening,
        Refusal::Archived { .. } => ProblemType::Archived,
        Refusal::UnknownPlan => ProblemType::UnknownPlan,
        Refusal::UnknownShowing { .. } => ProblemType::UnknownShowing,
        Refusal::SaleOver { .. } => ProblemType::SaleOver,
        Refusal::UnknownSeats { .. } => ProblemType::UnknownSeats,
        Refusal::UnknownTicket => ProblemType::UnknownTicket,
        Refusal::UnknownHold => ProblemType::UnknownHold,
        Refusal::UnknownBooking => ProblemType::UnknownBooking,
        Refusal::UnknownRefund => ProblemType::UnknownRefund,
        Refusal::UnknownCheckIn => ProblemType::UnknownCheckIn,
        Refusal::CodeReplaced => ProblemType::CodeReplaced,
        Refusal::VisitorReleases { .. } => ProblemType::VisitorReleases,
        Refusal::BookingCancelled | Refusal::BookingExchanged { .. } => ProblemType::BookingCancelled,
        Refusal::ExchangeUnfinished { .. } => ProblemType::ExchangeUnfinished,
        Refusal::OtherDifference { .. } => ProblemType::OtherDifference,
        Refusal::RepaidElsewhere { .. } => ProblemType::RepaidElsewhere,
        Refusal::AlreadyRepaid { .. } => ProblemType::AlreadyRepaid,
        Refusal::WrongTime { .. } => ProblemType::WrongTime,
        Refusal::PaymentDue { .. } => ProblemType::PaymentDue,
        Refusal::NothingDue => ProblemType::NothingDue,
        Refusal::AlreadyIn { .. } => ProblemType::AlreadyIn,
        Refusal::OtherShowing { .. } => ProblemType::OtherShowing,
        Refusal::HallInUse { .. } | Refusal::Overlap { .. } => ProblemType::HallInUse,
        Refusal::OutOfService { .. } => ProblemType::OutOfService,
        Refusal::HallsUnchecked => ProblemType::HallsUnchecked,
        Refusal::Invalid { .. } => ProblemType::Invalid,
        Refusal::IdReused => ProblemType::IdReused,
        Refusal::IdInUse => ProblemType::IdInUse,
        Refusal::OtherVenue => ProblemType::Forbidden,
        Refusal::WrongState { .. } => ProblemType::WrongState,
        Refusal::LobbyClosed => ProblemType::LobbyClosed,
        Refusal::NoBeacon => ProblemType::NoBeacon,
        Refusal::ClaimNeeded => ProblemType::ClaimNeeded,
        Refusal::KeyNeeded => ProblemType::KeyNeeded,
        Refusal::NotInGroup { .. } => ProblemType::NotInGroup,
        Refusal::SourceLimit { .. } => ProblemType::SourceLimit,
        Refusal::SourceBlocked => ProblemType::SourceBlocked,
        Refusal::UnknownSource => ProblemType::UnknownSource,
        Refusal::NoWaitlist { .. } => ProblemType::NoWaitlist,
        Refusal::CannotDecline { .. } => ProblemType::CannotDecline,
        Refusal::InsideElsewhere => ProblemType::InsideElsewhere,
        Refusal::AlreadyServed { .. } => ProblemType::AlreadyServed,
        Refusal::TooManyTickets { .. } => ProblemType::TooManyTickets,
        Refusal::Full { .. } => ProblemType::Full,
        Refusal::NotYourTurn { .. } => ProblemType::NotYourTurn,
        Refusal::Gone { .. } => ProblemType::Gone,
        Refusal::NotInside { .. } => ProblemType::NotInside,
        Refusal::NothingToAdmit { .. } => ProblemType::NothingToAdmit,
        Refusal::SeatsTaken { .. } => ProblemType::SeatsTaken,
        Refusal::PlaceRule { .. } => ProblemType::PlaceRule,
        Refusal::NoSuchChoice { .. } => ProblemType::NoSuchChoice,
        Refusal::TooManySeats { .. } => ProblemType::TooManySeats,
        Refusal::TooLateToHold { .. } => ProblemType::TooLateToHold,
        Refusal::TooManyChoices { .. } => ProblemType::TooManyChoices,
        Refusal::PaymentUnderWay { .. } => ProblemType::PaymentUnderWay,
        Refusal::HoldOver { .. } => ProblemType::HoldOver,
        Refusal::HoldBooked { .. } => ProblemType::HoldBooked,
        Refusal::NoMoreExtensions { .. } => ProblemType::NoMoreExtensions,
        Refusal::VisitorsFirst { .. } => ProblemType::VisitorsFirst,
        Refusal::SalesPaused => ProblemType::SalesPaused,
        Refusal::MerchantConfirms => ProblemType::MerchantConfirms,
        Refusal::MerchantCancels { .. } => ProblemType::MerchantCancels,
        Refusal::TooLarge { .. } => ProblemType::TooLarge,
        Refusal::OlderInstances => ProblemType::OlderInstances,
        Refusal::WrongSeed => ProblemType::WrongSeed,
        Refusal::NotDue => ProblemType::NotDue,
    }
}

/// The problem for a payment that could not be booked and must be refunded.
pub(super) fn refund_due(refund: &CommandResult, as_of: AsOf) -> Problem {
    let problem = Problem::of(ProblemType::RefundDue);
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
    Problem::of(ProblemType::OutcomeUnknown)
        .detail("the command may or may not have been applied: retry with the same id")
}

/// The problem for a command whose partition this instance does not own. The last known owner may be this same
/// instance before a restart, so the text blames no other.
pub(super) fn owner_changed() -> Problem {
    Problem::of(ProblemType::OwnerChanged)
        .detail("this opening's writer is restarting or moving: retry with the same id")
}

/// The error response for a command that is rejected because the writer's queue is full.
pub(super) fn overloaded() -> Problem {
    Problem::of(ProblemType::Overloaded).detail("too many commands are queued for this opening")
}

/// The problem for a command whose partition owner does not respond.
pub(super) fn owner_unreachable() -> Problem {
    Problem::of(ProblemType::OwnerUnreachable)
        .detail("the instance that owns this opening cannot be reached: retry with the same id")
}

/// The problem for an entry claim that is invalid or cannot be verified at present.
pub(super) fn claim_refused(error: ClaimError) -> Problem {
    if error == ClaimError::KeysUnreadable {
        return claims_unavailable();
    }
    Problem::of(ProblemType::ClaimRefused).with("reason", error.to_string())
}

/// The problem for a claim that cannot be hashed because the subject key is destroyed, missing or
/// unavailable.
pub(super) fn subject_key_unavailable(error: SubjectKeyError) -> Problem {
    match error {
        SubjectKeyError::Destroyed => Problem::of(ProblemType::SubjectsDestroyed)
            .detail("the opening's subject key was destroyed, so it no longer accepts entry claims"),
        SubjectKeyError::Missing => claims_unavailable()
            .detail("the opening's subject key is missing; the operator must restore it from a backup"),
        SubjectKeyError::Store(fault) => {
            tracing::error!(%fault, "claims are temporarily unavailable");
            claims_unavailable()
        }
    }
}

fn claims_unavailable() -> Problem {
    Problem::of(ProblemType::ClaimsUnavailable).detail("entry claims cannot be checked now")
}
