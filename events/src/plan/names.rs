//! Display labels and prices of seats. A label includes the zone, because two zones may both have a seat A1.

use std::collections::{BTreeMap, HashMap};

use serde::{Deserialize, Serialize};

use super::{Money, Plan, Row, Zone};
use crate::ids::SeatId;

/// A seat's label and price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
#[cfg_attr(feature = "schema", schema(example = json!({
    "seat": "balcony-3-7", "zone": "Balcony", "row": "3", "number": "7", "row_label": "Table 3",
    "seat_label": "Chair 7", "category": "Prime", "price": {"amount": 1500, "currency": "EUR"},
})))]
#[cfg_attr(feature = "schema", schema(as = Place))]
pub struct SeatLabel {
    /// The seat's id: its `seat_guid` in the plan.
    #[cfg_attr(feature = "schema", schema(value_type = String))]
    pub seat: SeatId,
    /// Floor or section of the hall; empty if the plan has none.
    pub zone: String,
    /// Row name.
    pub row: String,
    /// Seat number within the row.
    pub number: String,
    /// The plan's custom label for the row, e.g. for a table or a box.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub row_label: Option<String>,
    /// The plan's custom label for the seat.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seat_label: Option<String>,
    /// Price category; empty if the seat has none.
    pub category: String,
    /// The ticket type of a held or booked seat, if the showing has ticket types.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<String>,
    /// The price when the seat was held, or the amount that the shop stated. Null if it is unknown.
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub price: Option<Money>,
}

impl SeatLabel {
    /// The label as one line of text, e.g. `Balcony G7`, `Floor 12-7` or `Floor Table 3 Chair 7`.
    pub fn text(&self) -> String {
        let seat = match (&self.row_label, &self.seat_label) {
            (None, None) if self.number.is_empty() => self.seat.to_string(),
            (None, None) => {
                let apart = if self.row.ends_with(|last: char| last.is_ascii_digit()) { "-" } else { "" };
                format!("{}{apart}{}", self.row, self.number)
            }
            (row, seat) => {
                let row = row.as_ref().unwrap_or(&self.row);
                let seat = seat.as_ref().unwrap_or(&self.number);
                format!("{row} {seat}")
            }
        };
        if self.zone.is_empty() { seat } else { format!("{} {seat}", self.zone) }
    }
}

/// The labels of a hall's seats in plan order, stored in 12 bytes per seat.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Names {
    rows: Vec<RowName>,
    categories: Vec<(String, Option<Money>)>,
    /// Interned seat numbers, which most rows share.
    numbers: Vec<String>,
    seats: Vec<SeatName>,
    /// Prices of individual seats, which override the category's price.
    prices: BTreeMap<u32, Money>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
struct RowName {
    zone: String,
    row: String,
    row_label: Option<String>,
    seat_label: Option<String>,
}

/// A seat's label, as indexes into the lists in `Names`.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
struct SeatName {
    row: u32,
    number: u32,
    category: u32,
}

/// Stores each distinct string once and assigns it an index.
#[derive(Default)]
struct StringInterner<'a>(HashMap<&'a str, u32>, Vec<String>);

impl<'a> StringInterner<'a> {
    fn intern(&mut self, text: &'a str) -> u32 {
        let Self(known, texts) = self;
        *known.entry(text).or_insert_with(|| {
            texts.push(text.to_owned());
            index_to_u32(texts.len() - 1)
        })
    }
}

/// Converts an index to `u32`. Plans are far too small to overflow it.
fn index_to_u32(index: usize) -> u32 {
    u32::try_from(index).unwrap_or(u32::MAX)
}

/// Fills in a label template, e.g. `Table %s` becomes `Table 3`.
fn fill_template(label: Option<&String>, number: &str) -> Option<String> {
    label.map(|label| label.replace("%s", number))
}

impl RowName {
    fn new(zone: &Zone, row: &Row) -> Self {
        Self {
            zone: zone.name.clone(),
            row: row.row_number.clone(),
            row_label: fill_template(row.row_label.as_ref(), &row.row_number),
            seat_label: row.seat_label.clone(),
        }
    }
}

impl Names {
    /// Collects the labels of a plan's seats.
    pub fn from_plan(plan: &Plan) -> Self {
        let details = &plan.details;
        let mut numbers = StringInterner::default();
        let mut categories = StringInterner::default();
        let mut rows = Vec::new();
        let mut seats = Vec::new();
        let mut prices = BTreeMap::new();

        for (zone, row) in
            plan.seating.zones.iter().flat_map(|zone| zone.rows.iter().map(move |row| (zone, row)))
        {
            for seat in &row.seats {
                if let Some(price) = details.seat_prices.get(&seat.seat_guid) {
                    prices.insert(index_to_u32(seats.len()), price.clone());
                }
                let number = numbers.intern(&seat.seat_number);
                let category = categories.intern(&seat.category);
                seats.push(SeatName { row: index_to_u32(rows.len()), number, category });
            }
            rows.push(RowName::new(zone, row));
        }

        let price = |name: String| {
            let price = details.category_prices.get(&name).cloned();
            (name, price)
        };
        let categories = categories.1.into_iter().map(price).collect();
        Self { rows, categories, numbers: numbers.1, seats, prices }
    }

    /// The position and category of each seat that has no price in the plan.
    pub fn unpriced(&self) -> impl Iterator<Item = (usize, &str)> {
        self.seats.iter().enumerate().filter_map(|(nth, name)| {
            let (category, price) = self.categories.get(name.category as usize)?;
            (price.is_none() && !self.prices.contains_key(&index_to_u32(nth)))
                .then_some((nth, category.as_str()))
        })
    }

    /// The label of the plan's `nth` seat, whose id is `seat`.
    pub fn label(&self, nth: usize, seat: SeatId) -> Option<SeatLabel> {
        let name = self.seats.get(nth)?;
        let row = self.rows.get(name.row as usize)?;
        let number = self.numbers.get(name.number as usize)?;
        let (category, price) = self.categories.get(name.category as usize)?;
        Some(SeatLabel {
            seat,
            zone: row.zone.clone(),
            row: row.row.clone(),
            number: number.clone(),
            row_label: row.row_label.clone(),
            seat_label: fill_template(row.seat_label.as_ref(), number),
            category: category.clone(),
            ticket_type: None,
            price: self.prices.get(&index_to_u32(nth)).or(price.as_ref()).cloned(),
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn seat_labels_take_zone_row_number_and_price_from_the_plan() {
        let seat = |name: &str, number: &str, category: &str| json!({"seat_guid": name, "seat_number": number, "category": category});
        let stalls =
            json!({"row_number": "A", "seats": [seat("s-A-1", "1", "Prime"), seat("s-A-2", "2", "")]});
        let tables = json!({
            "row_number": "3", "row_label": "Table %s", "seat_label": "Chair %s",
            "seats": [seat("t-3-1", "1", "Prime")],
        });
        let plan = json!({
            "seating": {
                "name": "Hall", "categories": [{"name": "Prime"}],
                "zones": [{"name": "Stalls", "rows": [stalls]}, {"name": "Balcony", "rows": [tables]}],
            },
            "details": {
                "category_prices": {"Prime": {"amount": 500, "currency": "EUR"}},
                "seat_prices": {"t-3-1": {"amount": 300, "currency": "EUR"}},
            },
        });
        let names = Names::from_plan(&Plan::read(&plan.to_string()).unwrap());
        let place = |nth, id| serde_json::to_value(names.label(nth, SeatId::new(id).unwrap())).unwrap();
        assert_eq!(
            place(0, "s-A-1"),
            json!({
                "seat": "s-A-1", "zone": "Stalls", "row": "A", "number": "1", "category": "Prime",
                "price": {"amount": 500, "currency": "EUR"},
            })
        );
        assert_eq!(place(1, "s-A-2")["price"], json!(null));
        assert_eq!(
            place(2, "t-3-1"),
            json!({
                "seat": "t-3-1", "zone": "Balcony", "row": "3", "number": "1", "row_label": "Table 3",
                "seat_label": "Chair 1", "category": "Prime", "price": {"amount": 300, "currency": "EUR"},
            })
        );
        assert_eq!(names.label(3, SeatId::new("x").unwrap()), None);
        let text = |nth, id| names.label(nth, SeatId::new(id).unwrap()).unwrap().text();
        assert_eq!([text(0, "s-A-1"), text(2, "t-3-1")], ["Stalls A1", "Balcony Table 3 Chair 1"]);
    }
}
