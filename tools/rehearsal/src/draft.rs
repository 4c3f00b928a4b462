//! A draft opening, not yet scheduled, whose real plans and policy a rehearsal can use.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Map, Value};
use usher_events::json;
use usher_events::plan::Seating;
use usher_events::policy::{Join, Policy};
use usher_events::text::shorten_quotes;
use usher_events::time::Timestamp;

use super::target_opening::TITLE;

/// The request body that would schedule an opening, and the parts of it that simulated visitors need.
#[derive(Debug, Clone)]
pub struct DraftOpening {
    /// A JSON object. It stays text until it is sent, because a `Value` takes many times the memory.
    body: String,
    pub(super) policy: Policy,
    pub(super) showings: Vec<String>,
    /// The venue of each showing that names one.
    pub(super) venues: BTreeMap<String, String>,
    /// The total number of seats in all showings.
    pub seats: u32,
}

/// The parts of a draft that the rehearsal reads. The server validates the rest when scheduling it.
#[derive(Deserialize)]
struct DraftOutline {
    #[serde(default)]
    policy: Policy,
    plans: BTreeMap<String, Seating>,
    showings: Vec<Showing>,
}

#[derive(Deserialize)]
struct Showing {
    showing: String,
    plan: String,
    venue: Option<String>,
}

impl DraftOpening {
    pub(super) fn read(file: &str) -> Result<Self, String> {
        Self::parse(&usher_text::text_file::read(file.as_ref())?)
    }

    pub fn parse(json: &str) -> Result<Self, String> {
        json::check_syntax(json).map_err(|error| error.to_string())?;
        if !json.trim_start().starts_with('{') {
            return Err("expected an object".to_owned());
        }
        let DraftOutline { policy, plans, showings } =
            json::read(json.as_bytes()).map_err(|error| error.to_string())?;
        let mut seats = 0;
        for Showing { showing, plan, .. } in &showings {
            let hall = plans
                .get(plan)
                .ok_or_else(|| shorten_quotes(format_args!("the plan of showing `{showing}` is missing")))?;
            seats += hall.seats().count();
        }
        if seats == 0 {
            return Err("there is no showing with seats".to_owned());
        }

        let stated = json::member(json, "policy").unwrap_or_default();
        let is_left_out = |rule: &str| json::member(stated, rule).is_none_or(|value| value == "null");
        let policy = policy.with_api_defaults(true, is_left_out);

        let venues =
            showings.iter().filter_map(|one| Some((one.showing.clone(), one.venue.clone()?))).collect();
        let showings = showings.into_iter().map(|one| one.showing).collect();
        let body = json.to_owned();
        Ok(Self { body, policy, showings, venues, seats: u32::try_from(seats).unwrap_or(u32::MAX) })
    }

    /// Returns notes on the draft's join rules that a rehearsal omits.
    pub(super) fn notes(&self) -> Vec<String> {
        let Policy { join, phases, max_seats, .. } = &self.policy;
        let claims = "Claims and groups were not required: anyone could join.".to_owned();
        let limit =
            format!("Later phases were not played: the limit stayed at {max_seats} seats per person.");
        let notes = [(*join == Join::Claim, claims), (!phases.is_empty(), limit)];
        notes.into_iter().filter_map(|(applies, note)| applies.then_some(note)).collect()
    }

    /// Returns the request body with the rehearsal's title and times, and with `rules` overriding the draft's policy.
    pub(super) fn rehearsal_body(&self, opens_at: Timestamp, closes_at: Timestamp, rules: &Value) -> Value {
        let mut body: Map<String, Value> = serde_json::from_str(&self.body).unwrap_or_default();
        let all = [body.get("policy"), Some(rules)].into_iter().flatten().filter_map(Value::as_object);
        let mut policy: Map<String, Value> = all.flat_map(Map::clone).collect();
        // Drop rules that cannot be rehearsed. Simulated visitors book once, and no shop issues their claims
        // or names their seats. Phases are tied to the real sale's times.
        for rule in ["join", "groups", "phases", "booking_names_seats", "books_again"] {
            policy.remove(rule);
        }
        // Drop the randomness beacon's round and the draining time, which depend on the real sale's times.
        body.remove("beacon");
        body.remove("drains_at");
        // Leave a missing or blank title for the server to refuse, as it would for the real opening.
        if body.get("title").and_then(Value::as_str).is_some_and(|title| !title.trim().is_empty()) {
            body.insert("title".to_owned(), TITLE.into());
        }
        body.insert("policy".to_owned(), policy.into());
        body.insert("opens_at".to_owned(), opens_at.to_rfc3339().into());
        body.insert("closes_at".to_owned(), closes_at.to_rfc3339().into());
        body.into()
    }
}
