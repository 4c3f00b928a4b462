//! Generators of the commands that change many showings, or state facts about a hall.

use proptest::prelude::*;
use serde_json::json;
use usher_opening::{Command, ShowingBatch, ShowingChange, ShowingPatch};

use crate::steps::{any_seat, any_showing, any_showing_id, time_at_s};

pub(crate) fn any_showing_batch() -> impl Strategy<Value = Command> {
    let rarely = || prop::option::weighted(0.15, Just(true));
    let change = (any_showing_id(), 0..8_i64, rarely(), rarely()).prop_map(
        |(showing, slot, shares_hall, sale_ended)| {
            let starts_at = Some(time_at_s(9_300 + slot * 600));
            let patch = ShowingPatch { starts_at, shares_hall, sale_ended, ..ShowingPatch::default() };
            ShowingChange { showing, patch, only_if_unsold: false }
        },
    );

    (prop::collection::vec(any_showing(), 0..2), prop::collection::vec(change, 1..3)).prop_map(
        |(add, change)| {
            Command::ChangeShowings(Box::new(ShowingBatch { add, change, ..ShowingBatch::default() }))
        },
    )
}

pub(crate) fn any_seat_service() -> impl Strategy<Value = Command> {
    (prop::collection::btree_set(any_seat(), 1..3), 0..4_u8).prop_map(|(seats, kind)| {
        let facts = match kind {
            0 => json!({"out_of_service": [{"plan": "hall", "seats": seats, "reason": "broken"}]}),
            1 => json!({"out_of_service": [{"plan": "mirrored", "seats": seats, "reason": "a camera"}]}),
            _ => json!({"in_service": [{"plan": "hall", "seats": seats, "unblock_plan": kind == 3}]}),
        };
        Command::StateHallFacts { facts: serde_json::from_value(facts).unwrap() }
    })
}
