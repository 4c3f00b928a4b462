//! Finds seat details in the wrong place of a plan's JSON. They would be lost silently, because the parser
//! ignores unknown fields.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde::de::IgnoredAny;
use usher_events::plan::PlanError;

use crate::cause::Cause;

const SEAT_DETAIL_FIELDS: [&str; 7] =
    ["kinds", "blocked", "category_prices", "seat_prices", "ticket_types", "opens_at", "prices"];

type JsonFieldNames = BTreeMap<String, IgnoredAny>;

#[derive(Deserialize)]
struct WrappedPlan {
    seating: JsonFieldNames,
}

/// Returns an error for each misplaced field. Text that is not a JSON object gives none, because the plan
/// parser reports it.
pub(super) fn find_errors(json: &str) -> Vec<PlanError> {
    let outer: JsonFieldNames = serde_json::from_str(json).unwrap_or_default();
    let (prefix, seating, beside) = match serde_json::from_str(json) {
        Ok(WrappedPlan { seating }) => ("seating.", seating, outer),
        Err(_) if outer.contains_key("seating") => return Vec::new(),
        Err(_) => ("", outer, JsonFieldNames::new()),
    };
    let inside =
        ["details", "front"].iter().chain(&SEAT_DETAIL_FIELDS).filter(|field| seating.contains_key(**field));
    let beside = SEAT_DETAIL_FIELDS.iter().filter(|field| beside.contains_key(**field));
    let paths = inside.map(|field| format!("{prefix}{field}")).chain(beside.map(|field| (*field).to_owned()));
    let problem = Cause::Misplaced.message(&[]);
    paths.map(|path| PlanError { path, problem: problem.clone() }).collect()
}
