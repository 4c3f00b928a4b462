//! Generators of random seating plans.

use proptest::prelude::*;
use serde_json::{Value, json};
use usher_events::ids::PlanName;
use usher_events::plan::Plan;
use usher_testing::halls;

use crate::steps::time_at_s;

pub(crate) fn any_plan_name() -> impl Strategy<Value = PlanName> {
    prop_oneof![2 => Just("hall"), 2 => Just("mirrored"), 1 => Just("roof")]
        .prop_map(|name| PlanName::new(name).unwrap())
}

/// Generates a plan of six seats, the last possibly blocked, or an invalid plan that is empty or has a
/// duplicate seat.
pub(crate) fn any_plan() -> impl Strategy<Value = Plan> {
    any_plan_with_seat_count(prop_oneof![8 => Just(6), 1 => Just(0), 1 => Just(7)])
}

pub(crate) fn any_plan_with_seat_count(count: impl Strategy<Value = usize>) -> impl Strategy<Value = Plan> {
    (count, any::<bool>(), prop::option::weighted(0.3, special_seat_details())).prop_map(
        |(count, blocked, special)| {
            let seats = halls::numbered("A", (0..count).map(|i| i % 6 + 1));
            let mut details = special.filter(|_| count == 6).unwrap_or_else(|| json!({}));
            if blocked && count == 6 {
                details["blocked"] = json!({"A6": "a pillar"});
            }
            serde_json::from_value(json!({
                "seating": halls::one_row(&seats),
                "details": details,
            }))
            .unwrap()
        },
    )
}

/// Generates seat details with special seat kinds and one seat that goes on sale later.
fn special_seat_details() -> impl Strategy<Value = Value> {
    let kind = prop_oneof![Just("wheelchair"), Just("companion"), Just("house"), Just("restricted_view")];
    let kinds = prop::collection::btree_map((1..=6_u8).prop_map(|i| format!("A{i}")), kind, 0..4);
    (kinds, 1..=5_u8, 0..600_i64).prop_map(|(kinds, later, opens_at)| {
        let later = format!("A{later}");
        json!({"kinds": kinds, "opens_at": {later: time_at_s(opens_at).to_rfc3339()}})
    })
}
