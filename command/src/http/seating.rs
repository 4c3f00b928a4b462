//! A seating plan in a request.

use serde::de::Error;
use serde::{Deserialize, Deserializer};
use usher_events::plan::{Category, Seating, Size, Zone};

/// Inside a newtype, null does not count as omitted: a null coordinate or category is a fault of the file.
#[derive(Debug, Deserialize)]
pub(super) struct SeatingBody(SeatingFields);

/// A [`Seating`] ignores unknown fields, because plan editors write many. Prices and blocked seats must not be lost
/// that way. Flattening it here would hide the path of a wrong field.
#[derive(Debug, Deserialize)]
struct SeatingFields {
    name: String,
    #[serde(default)]
    categories: Vec<Category>,
    zones: Vec<Zone>,
    #[serde(default)]
    size: Size,
    #[serde(default, rename = "details", deserialize_with = "misplaced")]
    #[serde(alias = "kinds", alias = "blocked", alias = "opens_at", alias = "ticket_types")]
    #[serde(alias = "category_prices", alias = "seat_prices", alias = "prices")]
    _details: (),
}

fn misplaced<'de, D: Deserializer<'de>>(_: D) -> Result<(), D::Error> {
    Err(D::Error::custom("this is no part of a seating plan; move it to the request's `details`"))
}

impl From<SeatingBody> for Seating {
    fn from(SeatingBody(SeatingFields { name, categories, zones, size, .. }): SeatingBody) -> Self {
        Self { name, categories, zones, size }
    }
}
