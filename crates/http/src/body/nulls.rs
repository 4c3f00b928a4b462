//! Reads a null field as omitted, unless the field's type gives null a meaning.
//!
//! Generated clients send null for every field that was not set. Serde does not reveal whether a field accepts null
//! until it has read the key, when the field can no longer be skipped. So the body is read again without each field
//! that refused null. The number of passes is bounded by the fields that the types declare, not by the input.

use std::cell::RefCell;

use serde::de::value::SeqDeserializer;
use serde::de::{DeserializeOwned, DeserializeSeed, Deserializer, IntoDeserializer, MapAccess, Visitor};
use serde_json::{Error, Value};
use serde_path_to_error::{Path, Segment};

type ErrorWithPath = serde_path_to_error::Error<Error>;

/// The fields that rejected null, each with the name of its struct.
type OmittedFields<'a> = RefCell<Vec<(&'static str, &'a str)>>;

/// Whether `body` has null at `path`.
pub(super) fn is_null_at(body: &Value, path: &Path) -> bool {
    let found = path.iter().try_fold(body, |value, segment| match segment {
        Segment::Seq { index } => value.get(index),
        Segment::Map { key } | Segment::Enum { variant: key } => value.get(key),
        Segment::Unknown => None,
    });
    found.is_some_and(Value::is_null)
}

/// Deserialises `body`, treating nulls as omitted. Null remains an error in a required field, a list and a
/// map.
pub(super) fn deserialize_omitting_nulls<T: DeserializeOwned>(body: &Value) -> Result<T, ErrorWithPath> {
    let omitted = OmittedFields::default();
    let mut refusals = Vec::new();
    loop {
        match serde_path_to_error::deserialize(NullSkippingDeserializer { value: body, omitted: &omitted }) {
            Ok(read) => return Ok(read),
            Err(refusal) if omitted.borrow().len() > refusals.len() => refusals.push(refusal),
            Err(error) => {
                return Err(refusals
                    .into_iter()
                    .find(|null| is_caused_by_omission(null, &error))
                    .unwrap_or(error));
            }
        }
    }
}

/// Whether `error` is a "missing field" error that arose only because the field in the earlier error `null`
/// was omitted. If so, `null` names the field more precisely.
fn is_caused_by_omission(null: &ErrorWithPath, error: &ErrorWithPath) -> bool {
    let segments = |error: &ErrorWithPath| error.path().iter().map(Segment::to_string).collect::<Vec<_>>();
    segments(null).split_last().is_some_and(|(field, parent)| {
        parent == segments(error) && error.inner().to_string() == format!("missing field `{field}`")
    })
}

/// Reads a value without the null fields that are in `omitted`.
#[derive(Clone, Copy)]
struct NullSkippingDeserializer<'de, 'a> {
    value: &'de Value,
    omitted: &'a OmittedFields<'de>,
}

impl<'de> NullSkippingDeserializer<'de, '_> {
    /// Passes the value to `visitor`. `owner` is the name of the struct being read, if the value is one.
    fn visit<V: Visitor<'de>>(self, owner: Option<&'static str>, visitor: V) -> Result<V::Value, Error> {
        let Self { value, omitted } = self;
        match value {
            Value::Object(entries) => visitor.visit_map(NullSkippingMapAccess {
                remaining_entries: entries.iter(),
                current_entry: None,
                struct_name: owner,
                omitted,
            }),
            Value::Array(items) => SeqDeserializer::new(items.iter().map(|value| Self { value, omitted }))
                .deserialize_any(visitor),
            scalar => scalar.deserialize_any(visitor),
        }
    }
}

impl<'de> IntoDeserializer<'de, Error> for NullSkippingDeserializer<'de, '_> {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

impl<'de> Deserializer<'de> for NullSkippingDeserializer<'de, '_> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.visit(None, visitor)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.visit(Some(name), visitor)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if self.value.is_null() { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    // Delegate newtypes to serde_json, because only it can deserialise the newtype `RawValue`.
    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.value.deserialize_newtype_struct(name, visitor)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.value.deserialize_enum(name, variants, visitor)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf unit unit_struct seq
        tuple tuple_struct map identifier ignored_any
    }
}

/// The fields of a struct, or the entries of a map.
struct NullSkippingMapAccess<'de, 'a> {
    remaining_entries: serde_json::map::Iter<'de>,
    current_entry: Option<(&'de String, &'de Value)>,
    struct_name: Option<&'static str>,
    omitted: &'a OmittedFields<'de>,
}

impl<'de> MapAccess<'de> for NullSkippingMapAccess<'de, '_> {
    type Error = Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, Error> {
        let omitted = self.omitted.borrow();
        let is_omitted = |key: &str| self.struct_name.is_some_and(|owner| omitted.contains(&(owner, key)));
        self.current_entry =
            self.remaining_entries.find(|(key, value)| !(value.is_null() && is_omitted(key)));
        self.current_entry.map(|(key, _)| seed.deserialize(Value::from(key.as_str()))).transpose()
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Error> {
        let (key, value) =
            self.current_entry.take().ok_or_else(|| serde::de::Error::custom("value without a key"))?;
        seed.deserialize(NullSkippingDeserializer { value, omitted: self.omitted }).inspect_err(|_| {
            if let Some(owner) = self.struct_name.filter(|_| value.is_null()) {
                self.omitted.borrow_mut().push((owner, key));
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use usher_events::plan::SeatDetails;
    use usher_events::policy::Policy;

    use crate::body::parse;

    #[test]
    fn a_null_field_gets_its_default_unless_its_type_accepts_null() {
        let body = json!({"capacity": null, "payment": null, "admissions_per_minute": null, "max_seats": 3});
        let expected = Policy { admissions_per_minute: None, max_seats: 3, ..Policy::default() };
        assert_eq!(parse::<Policy>(body.to_string().as_bytes()), Ok(expected));
    }

    #[test]
    fn null_is_treated_as_omitted_at_any_depth() {
        let read = |body: serde_json::Value| parse::<SeatDetails>(body.to_string().as_bytes()).unwrap();
        let types = json!([{"name": "Adult", "titles": null}, {"name": "Youth", "titles": {"ko": "청소년"}}]);
        assert_eq!(
            read(json!({"blocked": null, "kinds": {"G8": "companion"}, "ticket_types": types})),
            read(json!({"kinds": {"G8": "companion"}, "ticket_types": [{"name": "Adult"}, types[1]]})),
        );
    }

    #[test]
    fn errors_name_the_right_field_when_the_body_contains_nulls() {
        for (body, field) in [
            (
                json!({"blocked": null, "ticket_types": [{"name": null, "titles": null}]}),
                "ticket_types[0].name",
            ),
            (json!({"blocked": null, "ticket_types": [{"titles": null}]}), "ticket_types[0]"),
            (json!({"blocked": null, "ticket_types": [null]}), "ticket_types[0]"),
            (json!({"blocked": null, "seat_prices": {"G7": null}}), "seat_prices.G7"),
            (json!({"blocked": null, "kinds": 7}), "kinds"),
            (json!({"blocked": null, "colour": null}), "colour"),
        ] {
            let problem = json!(parse::<SeatDetails>(body.to_string().as_bytes()).unwrap_err());
            assert_eq!((&problem["status"], &problem["field"]), (&json!(422), &json!(field)), "{body}");
        }
    }
}
