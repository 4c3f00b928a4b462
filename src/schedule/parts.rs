//! Splits a new opening that is too large for one request.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

/// The bodies that publish a draft, in the order in which they must be sent.
pub(super) struct Parts {
    /// The opening with its first showing, so that it never appears without seats.
    pub(super) opening: Value,
    /// The other plans, by name.
    pub(super) plans: Vec<(String, Value)>,
    pub(super) halls: Option<Value>,
    pub(super) showings: Value,
}

impl Parts {
    /// Returns `None` if the draft has no second showing to send separately.
    pub(super) fn of(mut draft: Value) -> Option<Self> {
        let showings = draft["showings"].take();
        let (first, later) = showings.as_array()?.split_first().filter(|(_, later)| !later.is_empty())?;
        let first_plan = first["plan"].as_str()?;

        let details = draft["details"].take();
        let mut plans = std::mem::take(draft["plans"].as_object_mut()?);
        let facts = draft["halls"].as_object().cloned().unwrap_or_default();

        draft["plans"] = json!({first_plan: plans.remove(first_plan)?});
        draft["details"] = json!({first_plan: details[first_plan]});
        draft["halls"] = facts_about(&facts, first).into();
        draft["showings"] = json!([first]);

        let with_details = |(name, seating): (String, Value)| {
            let mut body = json!({"details": details[&name]});
            body["seating"] = seating;
            (name, body)
        };
        Some(Self {
            opening: draft,
            plans: plans.into_iter().map(with_details).collect(),
            halls: (!facts.is_empty()).then(|| with_places(facts, later).into()),
            showings: json!({"add": later}),
        })
    }
}

/// Selects the facts about the hall of `showing`, which may take its prices from them.
fn facts_about(facts: &Map<String, Value>, showing: &Value) -> Map<String, Value> {
    let is_about = |fact: &&Value| {
        fact["plan"] == showing["plan"] && (fact["venue"].is_null() || fact["venue"] == showing["venue"])
    };
    let select = |list: &Value| list.as_array().into_iter().flatten().filter(is_about).cloned().collect();
    facts.iter().map(|(name, list)| (name.clone(), select(list))).collect()
}

/// Adds the places of the halls, because a fact needs its venue before the showings there are added.
fn with_places(mut facts: Map<String, Value>, showings: &[Value]) -> Map<String, Value> {
    let stated = facts.get("places").and_then(Value::as_array).into_iter().flatten();
    let places = BTreeMap::from_iter(showings.iter().chain(stated).map(|it| {
        let fields = ["plan", "venue", "region", "time_zone"].into_iter();
        let place = fields.filter_map(|field| Some((field.to_owned(), it.get(field)?.clone())));
        ((it["plan"].to_string(), it["venue"].to_string()), Value::Object(place.collect()))
    }));
    facts.insert("places".to_owned(), places.into_values().collect());
    facts
}

#[cfg(test)]
mod tests {
    use super::*;

    fn showing(id: &str, plan: &str, venue: &str) -> Value {
        json!({"showing": id, "plan": plan, "venue": venue, "time_zone": "Asia/Seoul"})
    }

    fn draft() -> Value {
        json!({
            "title": "Lights",
            "plans": {"jeju": {"name": "IMAX"}, "seoul": {"name": "Hall 1"}},
            "details": {"jeju": {"blocked": {"A1": "camera"}}, "seoul": {"blocked": {"B1": "camera"}}},
            "halls": {"out_of_service": [
                {"plan": "jeju", "seats": ["A2"]},
                {"plan": "seoul", "venue": "Seoul", "seats": ["B2"]},
                {"plan": "seoul", "venue": "Busan", "seats": ["B3"]},
            ]},
            "showings": [showing("a", "seoul", "Seoul"), showing("b", "jeju", "Jeju"), showing("c", "seoul", "Busan")],
        })
    }

    #[test]
    fn the_opening_starts_with_its_first_showing_and_only_that_halls_plan_and_facts() {
        let expected = json!({
            "title": "Lights",
            "plans": {"seoul": {"name": "Hall 1"}},
            "details": {"seoul": {"blocked": {"B1": "camera"}}},
            "halls": {"out_of_service": [{"plan": "seoul", "venue": "Seoul", "seats": ["B2"]}]},
            "showings": [showing("a", "seoul", "Seoul")],
        });

        assert_eq!(Parts::of(draft()).unwrap().opening, expected);
    }

    #[test]
    fn the_other_plans_and_showings_follow_with_all_facts_and_their_places() {
        let Parts { plans, halls, showings, .. } = Parts::of(draft()).unwrap();

        let jeju = json!({"seating": {"name": "IMAX"}, "details": {"blocked": {"A1": "camera"}}});
        assert_eq!(plans, [("jeju".to_owned(), jeju)]);
        let places = json!([
            {"plan": "jeju", "venue": "Jeju", "time_zone": "Asia/Seoul"},
            {"plan": "seoul", "venue": "Busan", "time_zone": "Asia/Seoul"},
        ]);
        assert_eq!(
            halls,
            Some(json!({"out_of_service": draft()["halls"]["out_of_service"], "places": places}))
        );
        assert_eq!(showings, json!({"add": [showing("b", "jeju", "Jeju"), showing("c", "seoul", "Busan")]}));
    }

    #[test]
    fn a_draft_with_one_showing_is_not_split() {
        let mut draft = draft();
        draft["showings"] = json!([showing("a", "seoul", "Seoul")]);

        assert!(Parts::of(draft).is_none());
    }
}
