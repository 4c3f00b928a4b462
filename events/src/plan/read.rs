//! Parses a user-supplied plan and reports all of its errors at once.

use serde::de::DeserializeOwned;

use super::check::MAX_ERRORS;
use super::{Category, Plan, PlanError, Row, Seat, SeatDetails, Seating, Zone};
use crate::json::{self, Strict, join_path};

impl Plan {
    /// Parses a plan from either bare seating JSON, as the editor exports it, or an object with `seating` and
    /// `details`.
    ///
    /// Returns the first 1,000 errors with their paths. The children of a malformed part are still parsed.
    /// Cross-references are checked only after everything parses.
    pub fn read(json: &str) -> Result<Self, Vec<PlanError>> {
        // Some editors start the file with a byte order mark.
        let json = json.trim_start_matches('\u{feff}');
        json::check_syntax(json)
            .map_err(|error| vec![PlanError::new(".", format!("this is not JSON: {error}"))])?;

        let wrapped = json::member(json, "seating");
        let within = |fault: PlanError| if wrapped.is_some() { fault.within_seating() } else { fault };
        let seating = read_seating(wrapped.unwrap_or(json));
        let details = wrapped.and_then(|_| json::member(json, "details"));
        let details = details.map_or(Ok(SeatDetails::default()), |details| read_part(details, "details"));

        match (seating, details) {
            (Ok(seating), Ok(details)) => {
                let plan = Self::new(seating, details);
                let faults = Vec::from_iter(plan.errors().map(within));
                if faults.is_empty() { Ok(plan) } else { Err(faults) }
            }
            (seating, details) => {
                Err(seating.err().into_iter().flatten().map(within).chain(details.err()).collect())
            }
        }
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

/// If `seating` has an error, parses each category, zone, row and seat separately to find the others.
fn read_seating(seating: &str) -> Result<Seating, Vec<PlanError>> {
    read_part(seating, "").map_err(|first| {
        let own = error_ignoring_list_items::<Seating>(seating, "", &["zones", "categories"]);
        let categories = items_with_paths(seating, "", "categories")
            .filter_map(|(path, category)| read_part::<Category>(category, &path).err());
        let zones = items_with_paths(seating, "", "zones").flat_map(zone_errors);

        let faults = Vec::from_iter(own.into_iter().chain(categories).chain(zones).take(MAX_ERRORS));
        if faults.is_empty() { vec![first] } else { faults }
    })
}

fn zone_errors((path, zone): (String, &str)) -> impl Iterator<Item = PlanError> {
    let own = error_ignoring_list_items::<Zone>(zone, &path, &["rows"]);
    own.into_iter().chain(items_with_paths(zone, &path, "rows").flat_map(row_errors))
}

fn row_errors((path, row): (String, &str)) -> impl Iterator<Item = PlanError> {
    let own = error_ignoring_list_items::<Row>(row, &path, &["seats"]);
    let seats = items_with_paths(row, &path, "seats");
    own.into_iter().chain(seats.filter_map(|(path, seat)| read_part::<Seat>(seat, &path).err()))
}

/// The items of the array `field` in `part`, each with its path.
fn items_with_paths<'a>(
    part: &'a str,
    path: &str,
    field: &str,
) -> impl Iterator<Item = (String, &'a str)> + use<'a> {
    let items = json::items(json::member(part, field).unwrap_or_default());
    let path = join_path(path, field);
    items.enumerate().map(move |(i, item)| (format!("{path}[{i}]"), item))
}

/// Parses `part` with its `lists` emptied, and returns the error if any. The lists' items are parsed
/// separately.
fn error_ignoring_list_items<T: DeserializeOwned>(
    part: &str,
    path: &str,
    lists: &[&str],
) -> Option<PlanError> {
    let mut shell = String::new();
    let mut rest = part;
    for (field, value) in json::members(part) {
        if lists.contains(&field.as_str()) && value.starts_with('[') {
            let start = value.as_ptr().addr() - rest.as_ptr().addr();
            shell.extend([&rest[..start], "[]"]);
            rest = &rest[start + value.len()..];
        }
    }
    shell.push_str(rest);
    read_part::<T>(&shell, path).err()
}

/// The error has no line and column, because they would count from the start of `part`.
fn read_part<T: DeserializeOwned>(part: &str, path: &str) -> Result<T, PlanError> {
    json::read(part.as_bytes()).map(|Strict(value)| value).map_err(|error| {
        let path = join_path(path, &error.path);
        PlanError::new(if path.is_empty() { "." } else { &path }, error.problem)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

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
    fn a_syntax_error_is_named_with_its_line_and_column_also_in_an_ignored_field() {
        let faults = Plan::read("{\"name\": 1,\n\"uuid\": [1,]}").unwrap_err();
        assert_eq!(faults, [PlanError::new(".", "this is not JSON: trailing comma at line 2 column 12")]);
    }

    #[test]
    fn only_the_first_errors_are_listed() {
        for seat in [serde_json::json!({}), seat_json("A1")] {
            assert_eq!(read_errors(&seating_json(&vec![seat; 2 * MAX_ERRORS])).len(), MAX_ERRORS);
        }
    }

    #[test]
    fn an_error_quotes_only_the_start_of_a_long_value() {
        let long = "x".repeat(10_000);
        let unknown_category = serde_json::json!({"seat_guid": "A1", "category": long});
        for seat in [long.as_str().into(), unknown_category] {
            let errors = read_errors(&seating_json(&[seat]));
            assert!(errors[0].len() < 400 && errors[0].contains("xxx…"), "{}", errors[0]);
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
