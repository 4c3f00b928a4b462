//! The rules with which the console, `usher schedule import` and the sample start an opening.

use usher_events::policy::{Payment, Policy};

/// A fan who has paid nothing can cancel until the showing starts, so that the seat is sold again.
pub(crate) const VENUE_CANCEL_UNTIL_S: u32 = 0;

/// The API's defaults, plus the rules against bots and resellers. Those are off in the API, because they need the fans'
/// real addresses, and pages that know the waitlist.
pub(crate) fn default_policy(payment: Payment) -> Policy {
    Policy {
        payment,
        cancel_until_s: (payment == Payment::None).then_some(VENUE_CANCEL_UNTIL_S),
        max_per_source: Some(10),
        max_per_source_after_draw: Some(100),
        return_within_s: Some(600),
        waitlist_enter_within_s: Some(1_800),
        rejoin: true,
        ..Policy::api_default()
    }
}
