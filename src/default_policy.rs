//! The rules with which the console, `usher schedule import` and the sample start an opening.

use serde_json::{Map, Value, json};
use usher_events::policy::{Payment, Policy};

/// A fan who has paid nothing can cancel until the showing starts, so that the seat is sold again.
pub(crate) const VENUE_CANCEL_UNTIL_S: u32 = 0;

/// The limit counts a person's seats for all films of an opening together, and a family must fit.
pub(crate) const PROGRAMME_MAX_SEATS: u32 = 8;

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

/// Gives a draft's `policy` the default rules that it does not mention, unless they could contradict its own.
pub(crate) fn add_default_rules(policy: &mut Map<String, Value>) {
    let is_paid_at_venue = policy.get("payment").is_some_and(|payment| payment == "none");
    let payment = if is_paid_at_venue { Payment::None } else { Payment::Merchant };
    let has_own_source_limit = policy.contains_key("max_per_source");
    let admits_when_sold_out = policy.get("only_while_seats_last") == Some(&Value::Bool(false));

    let defaults = json!(default_policy(payment));
    let of_api = json!(Policy::api_default());
    for (rule, value) in defaults.as_object().into_iter().flatten() {
        let could_contradict = match rule.as_str() {
            "max_per_source_after_draw" => has_own_source_limit,
            "return_within_s" | "waitlist_enter_within_s" => admits_when_sold_out,
            _ => false,
        };
        if of_api[rule] != *value && !could_contradict {
            policy.entry(rule).or_insert_with(|| value.clone());
        }
    }
}
