//! Finds seat details in the wrong place of a plan's JSON. They would be lost silently, because the parser
//! ignores unknown fields.

use std::collections::BTreeSet;

use usher_events::json;
use usher_events::plan::PlanError;

use crate::cause::Cause;

const SEAT_DETAIL_FIELDS: [&str; 7] =
    ["kinds", "blocked", "category_prices", "seat_prices", "ticket_types", "opens_at", "prices"];

/// Returns an error for each misplaced field. Text that is not a JSON object gives none, because the plan
/// parser reports it.
pub(super) fn find_errors(json: &str) -> Vec<PlanError> {
    let in_seating = [&["details", "front"][..], &SEAT_DETAIL_FIELDS].concat();
    let paths = match json::member(json, "seating") {
        Some(seating) => {
            [paths_of(seating, "seating.", &in_seating), paths_of(json, "", &SEAT_DETAIL_FIELDS)].concat()
        }
        None => paths_of(json, "", &in_seating),
    };
    let problem = Cause::Misplaced.message(&[]);
    paths.into_iter().map(|path| PlanError { path, problem: problem.clone() }).collect()
}

/// The paths of those `fields` that `object` has.
fn paths_of(object: &str, prefix: &str, fields: &[&str]) -> Vec<String> {
    let mut found = BTreeSet::new();
    found.extend(json::members(object).map(|(name, _)| name).filter(|name| fields.contains(&name.as_str())));
    fields.iter().filter(|field| found.contains(**field)).map(|field| format!("{prefix}{field}")).collect()
}
