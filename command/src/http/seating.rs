//! Deserialises a seating plan in a request body.

use serde::de::Error;
use serde::{Deserialize, Deserializer};
use usher_events::plan::{Category, Seating, Size, Zone};

/// A seating plan in a request. The newtype stops null from being treated as omitted, because a null
/// coordinate or category is an error in the plan file.
#[derive(Debug, Deserialize)]
pub(super) struct SeatingBody(SeatingFields);

/// Mirrors [`Seating`], which ignores unknown fields because plan editors write many. This type rejects
/// misplaced prices and blocked seats so that they are not silently lost. Flattening `Seating` here would
/// hide the path of an invalid field.
#[derive(Debug, Deserialize)]
struct SeatingFields {
    name: String,
    #[serde(default)]
    categories: Vec<Category>,
    zones: Vec<Zone>,
    #[serde(default)]
    size: Size,
    #[serde(default, rename = "details", deserialize_with = "reject_misplaced")]
    #[serde(alias = "kinds", alias = "blocked", alias = "opens_at", alias = "ticket_types")]
    #[serde(alias = "category_prices", alias = "seat_prices", alias = "prices")]
    _details: (),
}

fn reject_misplaced<'de, D: Deserializer<'de>>(_: D) -> Result<(), D::Error> {
    Err(D::Error::custom("this is no part of a seating plan; move it to the request's `details`"))
}

impl From<SeatingBody> for Seating {
    fn from(SeatingBody(SeatingFields { name, categories, zones, size, .. }): SeatingBody) -> Self {
        Self { name, categories, zones, size }
    }
}
