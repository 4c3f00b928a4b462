//! Builders of plain halls and showings, for tests that do not depend on a hall's geometry or labels.

use serde_json::{Value, json};
use usher_events::ids::{PlanName, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::time::Timestamp;

/// The seat ids `prefix` + number, such as A1 to A4.
pub fn numbered(prefix: &str, numbers: impl Iterator<Item = usize>) -> Vec<String> {
    numbers.map(|number| format!("{prefix}{number}")).collect()
}

/// A seating layout of one row, without categories.
pub fn one_row(seats: &[String]) -> Value {
    json!({"name": "Hall", "zones": [{"rows": [{"seats": plain_seats(seats)}]}]})
}

/// A seating layout in rows of `row_length`, with all seats in `category`.
pub fn one_category(category: &str, seats: &[String], row_length: usize) -> Value {
    let seats: Vec<_> = seats.iter().map(|seat| json!({"seat_guid": seat, "category": category})).collect();
    let rows: Vec<_> = seats.chunks(row_length).map(|row| json!({"seats": row})).collect();
    json!({"name": "Hall", "categories": [{"name": category}], "zones": [{"rows": rows}]})
}

/// A plan of one row, without prices or blocked seats.
pub fn one_row_plan(seats: &[String]) -> Plan {
    serde_json::from_value(json!({"seating": one_row(seats)})).unwrap()
}

/// A plan with four seats in each of `rows`. A pillar blocks B4.
pub fn plan_with_pillar(rows: &[&str]) -> Plan {
    let row = |row: &&str| json!({"row_number": row, "seats": plain_seats(&numbered(row, 1..=4))});
    let seating = json!({"name": "Hall", "zones": [{"rows": Vec::from_iter(rows.iter().map(row))}]});
    serde_json::from_value(json!({"seating": seating, "details": {"blocked": {"B4": "pillar"}}})).unwrap()
}

/// A showing with only its required fields.
pub fn showing(showing: ShowingId, title: &str, starts_at: Timestamp, plan: PlanName) -> Showing {
    Showing {
        showing,
        title: title.to_owned(),
        starts_at,
        plan,
        cancelled: false,
        released: Default::default(),
        titles: Default::default(),
        prices: Default::default(),
        time_zone: None,
        ends_at: None,
        region: None,
        external_id: None,
        venue: None,
        shares_hall: false,
        sale_ended: false,
        film_code: None,
        age_rating: None,
        distributor: None,
        price_basis: None,
        import_mark: None,
    }
}

fn plain_seats(seats: &[String]) -> Vec<Value> {
    seats.iter().map(|seat| json!({"seat_guid": seat})).collect()
}
