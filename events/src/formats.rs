//! The formats of the log: which build can read which events.
//!
//! Builds of two ages run beside each other during an upgrade, and after it
//! somebody may go back. So an event is written in the oldest version that says
//! all of it, and what only a newer build can read is written once all
//! instances are such builds. `docs/formats.md` names the first commit of each
//! format.

use crate::event::{Event, RefundReason};
use crate::plan::Showing;
use crate::policy::Policy;

/// The newest format: this build reads it and all before it. It goes up with
/// the first event, or version of one, that the last release cannot read.
pub const NEWEST: u32 = 3;

impl Event {
    /// The version that is written: the oldest that says all of it.
    pub fn version(&self) -> u32 {
        let says_more = match self {
            Self::OpeningScheduled(event) => {
                is_of_format_2(&event.policy)
                    || event.plans.values().any(|plan| !plan.is_of_format_1())
                    || !event.titles.is_empty()
                    || event.showings.iter().any(|showing| !is_of_format_1(showing))
            }
            Self::OpeningRescheduled(event) => !event.titles.is_empty(),
            Self::SeatsUnblocked(event) => event.by_hand,
            Self::PlanAdded(event) => !event.plan.is_of_format_1(),
            Self::ShowingAdded(event) => !is_of_format_1(&event.showing),
            Self::PolicyChanged(event) => {
                is_of_format_2(&event.policy)
                    || event.changed.iter().any(|rule| RULES_OF_FORMAT_2.contains(&rule.as_str()))
            }
            Self::RefundDue(event) => {
                event.reason == RefundReason::TooManySeats || !event.payment_reference.is_of_format_1()
            }
            Self::BookingConfirmed(event) => !event.payment_reference.is_of_format_1(),
            Self::BookingCancelled(event) => !event.payment_reference.is_of_format_1(),
            _ => return self.newest_version(),
        };
        if says_more { self.newest_version() } else { self.newest_version() - 1 }
    }

    /// The oldest format whose builds read this event as it is written.
    pub fn format(&self) -> u32 {
        match self {
            Self::PaymentStarted(_)
            | Self::PaymentEnded(_)
            | Self::ShowingChanged(_)
            | Self::HallChanged(_)
            | Self::HouseSeatsReleased(_)
            | Self::BookingMoved(_)
            | Self::CheckedIn(_)
            | Self::RefundPaid(_) => 2,
            Self::OpeningScheduled(_) | Self::PlanAdded(_) | Self::PolicyChanged(_) | Self::RefundDue(_) => {
                self.version() - 1
            }
            Self::OpeningRescheduled(_)
            | Self::ShowingAdded(_)
            | Self::SeatsUnblocked(_)
            | Self::BookingConfirmed(_)
            | Self::BookingCancelled(_) => self.version(),
            Self::KeysChanged(_) => 3,
            _ => 1,
        }
    }
}

/// Whether builds that read format 1 know all that is said of a showing.
fn is_of_format_1(showing: &Showing) -> bool {
    showing.time_zone.is_none() && showing.titles.is_empty()
}

/// Rules that builds of format 1 do not know.
const RULES_OF_FORMAT_2: [&str; 5] =
    ["booking_names_seats", "sold_until_s", "only_while_seats_last", "books_again", "cancel_until_s"];

/// Whether builds that read format 1 do not know a rule that is in force.
fn is_of_format_2(policy: &Policy) -> bool {
    let known = Policy::default();
    policy.booking_names_seats
        || policy.sold_until_s != known.sold_until_s
        || policy.only_while_seats_last
        || policy.books_again
        || policy.cancel_until_s.is_some()
}
