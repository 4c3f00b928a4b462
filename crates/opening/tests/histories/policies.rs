//! Random policies, and random changes to them.

use proptest::prelude::*;
use serde_json::{Value, json};
use usher_events::policy::{Join, Payment, Phase, Policy};

use crate::steps::time_at_s;

pub(crate) fn any_policy_patch() -> impl Strategy<Value = Value> {
    let field = prop_oneof![
        8 => (0..6_u32).prop_map(|max| json!({"capacity": max})),
        2 => prop::option::of(0..700_u32).prop_map(|rate| json!({"admissions_per_minute": rate})),
        1 => (0..40_u32).prop_map(|time| json!({"hold_for_s": time})),
        1 => (0..60_u32).prop_map(|time| json!({"stay_for_s": time, "enter_within_s": time})),
        1 => (0..120_u32).prop_map(|time| json!({"late_payment_grace_s": time})),
        1 => (0..6_u32).prop_map(|max| json!({"max_seats": max, "misses": max, "max_extensions": max})),
        1 => (0..12_u32).prop_map(|max| json!({"max_tickets": max})),
        2 => any_seat_rule_settings().prop_map(|(single, until_s, companion)| json!({
            "no_single_seat": single, "wheelchair_until_s": until_s, "companion_with_wheelchair": companion
        })),
        1 => (prop::option::of(0..3_u32), prop::option::of(0..5_u32))
            .prop_map(|(max, after)| json!({"max_per_source": max, "max_per_source_after_draw": after})),
        1 => (prop::option::of(0..60_u32), prop::option::of(0..120_u32))
            .prop_map(|(back, enter)| json!({"return_within_s": back, "waitlist_enter_within_s": enter})),
        1 => (any_join_requirement(), any::<bool>())
            .prop_map(|((join, groups), rejoin)| json!({"join": join, "groups": groups, "rejoin": rejoin})),
        1 => any_phases().prop_map(|phases| json!({"phases": phases})),
        1 => Just(json!({"payment": "none"})),
        1 => Just(json!({"payment": "merchant", "capacity": null})),
        1 => Just(json!({"capacity": -1})),
        1 => Just(json!({"capacity": "many"})),
        1 => Just(json!({"seats": 4})),
        1 => Just(json!(null)),
    ];
    field.boxed()
}

/// Generates seat rule settings. Wheelchair spaces stay reserved for part or all of a history.
fn any_seat_rule_settings() -> impl Strategy<Value = (bool, Option<u32>, bool)> {
    (any::<bool>(), prop::option::of(8_000..9_000_u32), any::<bool>())
}

fn any_basic_policy() -> impl Strategy<Value = Policy> {
    let rate = prop::option::weighted(0.2, 1..700_u32);
    let times = (5..40_u32, 10..60_u32, 5..60_u32);
    let sold = prop_oneof![4 => Just(0), 1 => -9_000..-7_000_i32];
    let afterwards = (any::<bool>(), any::<bool>(), prop::option::of(8_000..9_000_u32));
    (1..5_u32, rate, times, 0..3_u32, any::<bool>(), any_seat_rule_settings(), (sold, afterwards)).prop_map(
        |(capacity, admissions_per_minute, times, misses, paid, place_rules, (sold_until_s, afterwards))| {
            let (only_while_seats_last, books_again, cancel_until_s) = afterwards;
            let (enter_within_s, stay_for_s, hold_for_s) = times;
            let (no_single_seat, wheelchair_until_s, companion_with_wheelchair) = place_rules;
            Policy {
                capacity,
                admissions_per_minute,
                enter_within_s,
                stay_for_s,
                hold_for_s,
                misses,
                payment: if paid { Payment::Merchant } else { Payment::None },
                late_payment_grace_s: 60,
                no_single_seat,
                wheelchair_until_s,
                companion_with_wheelchair,
                sold_until_s,
                only_while_seats_last,
                books_again,
                cancel_until_s,
                ..Policy::default()
            }
        },
    )
}

/// Generates a policy. Half of them have anti-abuse rules or phases.
pub(crate) fn any_policy() -> impl Strategy<Value = Policy> {
    let sources = prop::option::of((1..3_u32, prop::option::of(0..3_u32)));
    let sold_out = (prop::option::weighted(0.8, 1..60_u32), prop::option::weighted(0.8, 5..120_u32));
    let more = prop::option::of((sources, sold_out, any::<bool>(), any_join_requirement(), any_phases()));
    (any_basic_policy(), more).prop_map(|(basic, more)| {
        let Some((sources, (return_within_s, waitlist_enter_within_s), rejoin, (join, groups), phases)) =
            more
        else {
            return basic;
        };
        Policy {
            max_per_source: sources.map(|(max, _)| max),
            max_per_source_after_draw: sources.and_then(|(max, more)| Some(max + more?)),
            only_while_seats_last: true,
            return_within_s,
            waitlist_enter_within_s,
            rejoin,
            join,
            groups,
            phases,
            ..basic
        }
    })
}

/// Generates a join mode with its required groups.
fn any_join_requirement() -> impl Strategy<Value = (Join, Vec<String>)> {
    prop_oneof![
        3 => Just((Join::Anyone, vec![])),
        1 => Just((Join::Claim, vec![])),
        1 => Just((Join::Claim, vec!["fans".to_owned()])),
    ]
}

fn any_phases() -> impl Strategy<Value = Vec<Phase>> {
    prop::collection::btree_map(1..200_i64, (any_join_requirement(), prop::option::of(1..6_u32)), 0..3)
        .prop_map(|phases| {
            let phase = |(seconds, ((join, groups), max_seats))| Phase {
                starts_at: time_at_s(seconds),
                join,
                groups,
                max_seats,
            };
            phases.into_iter().map(phase).collect()
        })
}
