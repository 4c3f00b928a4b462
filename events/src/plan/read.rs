//! Parses a user-supplied plan and reports all of its errors at once.

use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::{Category, Plan, PlanError, Row, Seat, SeatDetails, Seating, Zone};

impl Plan {
    /// Parses a plan from either bare seating JSON, as the editor exports it, or an object with `seating` and
    /// `details`.
    ///
    /// Returns every error with its path. The children of a malformed part are still parsed. Cross-references
    /// are checked only after everything parses.
    pub fn read(json: &str) -> Result<Self, Vec<PlanError>> {
        // Some editors start the file with a byte order mark.
        let value: Value = serde_json::from_str(json.trim_start_matches('\u{feff}'))
            .map_err(|error| vec![PlanError::new(".", format!("this is not JSON: {error}"))])?;
        let is_wrapped = value.get("seating").is_some();
        let (seating, details) =
            if is_wrapped { (&value["seating"], value.get("details")) } else { (&value, None) };
        let within = |faults: Vec<PlanError>| -> Vec<PlanError> {
            faults.into_iter().map(|fault| if is_wrapped { fault.within_seating() } else { fault }).collect()
        };
        let mut faults = within(seating_errors(seating));
        let details = details
            .map_or(Ok(SeatDetails::default()), |details| deserialize_with_error_path(details, "details"));
        let details = details.map_err(|fault| faults.push(fault)).unwrap_or_default();
        if !faults.is_empty() {
            return Err(faults);
        }
        let seating = deserialize_with_error_path::<Seating>(seating, "").map_err(|fault| vec![fault])?;
        let plan = Self::new(seating, details);
        let faults: Vec<PlanError> = plan.errors().collect();
        if faults.is_empty() { Ok(plan) } else { Err(within(faults)) }
    }
}

impl PlanError {
    /// Prefixes the path with `seating`, unless the error is in the details.
    fn within_seating(self) -> Self {
        if self.path.starts_with("details") {
            return self;
        }
        let path = if self.path == "." { "seating".to_owned() } else { format!("seating.{}", self.path) };
        Self { path, ..self }
    }
}

/// Parses each category, zone, row and seat separately and collects the errors.
fn seating_errors(seating: &Value) -> Vec<PlanError> {
    let mut faults = Vec::new();
    let mut note = |fault: Option<PlanError>| faults.extend(fault);
    note(error_ignoring_list_items::<Seating>(seating, "", &["zones", "categories"]));
    for (path, category) in items_with_paths(seating, "", "categories") {
        note(deserialize_with_error_path::<Category>(category, &path).err());
    }
    for (path, zone) in items_with_paths(seating, "", "zones") {
        note(error_ignoring_list_items::<Zone>(zone, &path, &["rows"]));
        for (path, row) in items_with_paths(zone, &path, "rows") {
            note(error_ignoring_list_items::<Row>(row, &path, &["seats"]));
            for (path, seat) in items_with_paths(row, &path, "seats") {
                note(deserialize_with_error_path::<Seat>(seat, &path).err());
            }
        }
    }
    faults
}

/// The items of the array `field` in `value`, each with its path.
fn items_with_paths<'a>(
    value: &'a Value,
    path: &str,
    field: &str,
) -> impl Iterator<Item = (String, &'a Value)> {
    let members = value.get(field).and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default();
    let path = join_path(path, field);
    members.iter().enumerate().map(move |(i, member)| (format!("{path}[{i}]"), member))
}

/// Parses `value` with its `lists` emptied, and returns the error if any. The lists' items are parsed
/// separately.
fn error_ignoring_list_items<T: DeserializeOwned>(
    value: &Value,
    path: &str,
    lists: &[&str],
) -> Option<PlanError> {
    let Value::Object(fields) = value else { return deserialize_with_error_path::<T>(value, path).err() };
    let empty = |(field, value): (&String, &Value)| {
        let apart = lists.contains(&field.as_str()) && value.is_array();
        (field.clone(), if apart { Value::Array(Vec::new()) } else { value.clone() })
    };
    let shell: Map<String, Value> = fields.iter().map(empty).collect();
    deserialize_with_error_path::<T>(&Value::Object(shell), path).err()
}

fn deserialize_with_error_path<T: DeserializeOwned>(value: &Value, path: &str) -> Result<T, PlanError> {
    serde_path_to_error::deserialize(value).map_err(|error| {
        let within = error.path().to_string();
        let problem = error.into_inner().to_string();
        match (path, within.as_str()) {
            ("", within) => PlanError::new(within, problem),
            (path, ".") => PlanError::new(path, problem),
            (path, within) => PlanError::new(join_path(path, within), problem),
        }
    })
}

fn join_path(path: &str, field: &str) -> String {
    if path.is_empty() { field.to_owned() } else { format!("{path}.{field}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read_errors(json: &Value) -> Vec<String> {
        let faults = Plan::read(&json.to_string()).expect_err("the plan must be rejected");
        faults.iter().map(ToString::to_string).collect()
    }

    fn seat_json(guid: &str) -> Value {
        serde_json::json!({"seat_guid": guid, "seat_number": "1", "category": "Prime"})
    }

    fn seating_json(seats: &[Value]) -> Value {
        serde_json::json!({
            "name": "Hall 1", "categories": [{"name": "Prime", "color": "#a00"}],
            "zones": [{"name": "Floor", "rows": [{"row_number": "A", "seats": seats}]}],
        })
    }

    #[test]
    fn every_malformed_part_of_a_plan_is_reported_with_its_path() {
        let mut broken =
            seating_json(&[seat_json("A1"), serde_json::json!({"seat_number": 2}), seat_json("")]);
        broken["zones"][0]["position"] = serde_json::json!({"x": "left", "y": 0});
        broken["categories"][0]["name"] = Value::Null;
        let named = read_errors(&broken);
        let starts = [
            "categories[0].name: invalid type: null",
            "zones[0].position.x: invalid type: string",
            "zones[0].rows[0].seats[1].seat_number: invalid type: integer",
            "zones[0].rows[0].seats[2].seat_guid: expected a seat_guid",
        ];
        assert_eq!(named.len(), starts.len(), "{named:#?}");
        for (fault, start) in named.iter().zip(starts) {
            assert!(fault.starts_with(start), "{fault}");
        }
    }

    #[test]
    fn all_inconsistencies_in_a_plan_are_reported_together() {
        let mut plan = serde_json::json!({"seating": seating_json(&[seat_json("A1"), seat_json("A1")])});
        plan["seating"]["zones"][0]["rows"][0]["seats"][0]["category"] = "Gold".into();
        plan["details"] = serde_json::json!({
            "kinds": {"Z9": "companion"},
            "category_prices": {"Prime": {"amount": 1, "currency": "won"}, "Silver": {"amount": 1, "currency": "KRW"}},
        });
        assert_eq!(
            read_errors(&plan),
            [
                "seating.zones[0].rows[0].seats[0].category: unknown category `Gold`",
                "seating.zones[0].rows[0].seats[1].seat_guid: duplicate seat `A1`",
                "details.kinds: no seat `Z9`",
                "details.category_prices: no category `Silver`",
                "details.category_prices.Prime.currency: `won` is not an ISO 4217 currency like `KRW` or `EUR`",
            ]
        );
    }

    #[test]
    fn input_that_is_not_a_plan_yields_a_single_error() {
        for (text, start) in [
            ("", ".: this is not JSON"),
            ("[]", ".: invalid"),
            ("{}", ".: missing field"),
            (r#"{"seating": 1}"#, "seating: invalid type"),
        ] {
            let faults = Plan::read(text).expect_err("the input must be rejected");
            assert_eq!(faults.len(), 1, "{faults:?}");
            assert!(faults[0].to_string().starts_with(start), "{}", faults[0]);
        }
    }

    #[test]
    fn a_plan_parses_with_or_without_details() {
        let alone = Plan::read(&seating_json(&[seat_json("A1")]).to_string()).unwrap();
        let is_wrapped = serde_json::json!({
            "seating": seating_json(&[seat_json("A1")]), "details": {"blocked": {"A1": "pillar"}},
        });
        let is_wrapped = Plan::read(&is_wrapped.to_string()).unwrap();
        assert_eq!(alone.seating, is_wrapped.seating);
        assert_eq!((alone.details.blocked.len(), is_wrapped.details.blocked.len()), (0, 1));
    }
}
