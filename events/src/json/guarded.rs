//! Wraps serde_json's deserializer to skip null fields, and to bound the memory that lists and maps take.

use std::borrow::Cow;
use std::cell::{Cell, RefCell};
use std::fmt;

use serde::de::value::StrDeserializer;
use serde::de::{DeserializeSeed, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::value::RawValue;

/// The items of a document's lists and maps may take this much memory, plus `ITEM_BYTES_PER_BYTE` for each byte of its
/// text. Real plans and programmes need about one for each byte, but `{}` can stand for a struct of hundreds.
const BASE_ITEM_BYTES: usize = 8 * 1024 * 1024;
const ITEM_BYTES_PER_BYTE: usize = 4;

/// The state that the passes over one document share.
pub(super) struct Guard<'de> {
    json: &'de [u8],
    item_bytes_left: Cell<usize>,
    /// The fields that have refused null, each with the name of its struct.
    omitted: RefCell<Vec<(&'static str, Cow<'de, str>)>>,
}

impl<'de> Guard<'de> {
    pub(super) fn new(json: &'de [u8]) -> Self {
        Self { json, item_bytes_left: Cell::default(), omitted: RefCell::default() }
    }

    /// Wraps a `deserializer` that reads this guard's document from the start.
    pub(super) fn start_pass<D>(&self, deserializer: D) -> Guarded<'_, 'de, D> {
        self.item_bytes_left.set(BASE_ITEM_BYTES + ITEM_BYTES_PER_BYTE * self.json.len());
        Guarded { inner: deserializer, guard: self, omits_nulls: true, struct_name: None }
    }

    pub(super) fn omitted_count(&self) -> usize {
        self.omitted.borrow().len()
    }

    fn count_item<T, E: Error>(&self, item: T) -> Result<T, E> {
        let left = self.item_bytes_left.get().checked_sub(size_of::<T>());
        let left =
            left.ok_or_else(|| E::custom("too many items that are empty or nearly so; remove them"))?;
        self.item_bytes_left.set(left);
        Ok(item)
    }

    /// Whether null follows `key`, which is a slice of the document. Serde cannot look ahead.
    fn has_null(&self, key: &str) -> bool {
        let end = key.as_ptr().addr().wrapping_sub(self.json.as_ptr().addr()).wrapping_add(key.len());
        let value = self.json.get(end..).and_then(|rest| rest.trim_ascii_start().strip_prefix(b":"));
        value.is_some_and(|value| value.trim_ascii_start().starts_with(b"null"))
    }
}

/// A deserializer, or one of the visitors, seeds and accessors through which it reaches the values inside.
pub(super) struct Guarded<'a, 'de, T> {
    inner: T,
    guard: &'a Guard<'de>,
    omits_nulls: bool,
    /// Set for the visitor of a struct.
    struct_name: Option<&'static str>,
}

impl<'a, 'de, T> Guarded<'a, 'de, T> {
    fn wrap<U>(&self, inner: U) -> Guarded<'a, 'de, U> {
        Guarded { inner, guard: self.guard, omits_nulls: self.omits_nulls, struct_name: None }
    }
}

macro_rules! forward_deserialize {
    ($($method:ident($($argument:ident: $type:ty),*))*) => {$(
        fn $method<V: Visitor<'de>>(self, $($argument: $type,)* visitor: V) -> Result<V::Value, D::Error> {
            self.inner.$method($($argument,)* visitor)
        }
    )*};
}

macro_rules! guard_deserialize {
    ($($method:ident($($argument:ident: $type:ty),*))*) => {$(
        fn $method<V: Visitor<'de>>(self, $($argument: $type,)* visitor: V) -> Result<V::Value, D::Error> {
            let visitor = self.wrap(visitor);
            self.inner.$method($($argument,)* visitor)
        }
    )*};
}

impl<'de, D: Deserializer<'de>> Deserializer<'de> for Guarded<'_, 'de, D> {
    type Error = D::Error;

    forward_deserialize! {
        deserialize_bool() deserialize_char() deserialize_f32() deserialize_f64()
        deserialize_i8() deserialize_i16() deserialize_i32() deserialize_i64() deserialize_i128()
        deserialize_u8() deserialize_u16() deserialize_u32() deserialize_u64() deserialize_u128()
        deserialize_str() deserialize_string() deserialize_bytes() deserialize_byte_buf()
        deserialize_unit() deserialize_unit_struct(name: &'static str)
        deserialize_identifier() deserialize_ignored_any()
        deserialize_enum(name: &'static str, variants: &'static [&'static str])
    }

    guard_deserialize! {
        deserialize_any() deserialize_option() deserialize_seq() deserialize_map()
        deserialize_tuple(len: usize) deserialize_tuple_struct(name: &'static str, len: usize)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        visitor: V,
    ) -> Result<V::Value, D::Error> {
        let visitor = Guarded { omits_nulls: false, ..self.wrap(visitor) };
        self.inner.deserialize_newtype_struct(name, visitor)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, D::Error> {
        let visitor = Guarded { struct_name: Some(name), ..self.wrap(visitor) };
        self.inner.deserialize_struct(name, fields, visitor)
    }
}

macro_rules! forward_visit {
    ($($method:ident($($argument:ident: $type:ty)?))*) => {$(
        fn $method<E: Error>(self, $($argument: $type)?) -> Result<V::Value, E> {
            self.inner.$method($($argument)?)
        }
    )*};
}

/// Has the methods that serde_json calls.
impl<'de, V: Visitor<'de>> Visitor<'de> for Guarded<'_, 'de, V> {
    type Value = V::Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.inner.expecting(f)
    }

    forward_visit! {
        visit_bool(value: bool) visit_i64(value: i64) visit_u64(value: u64) visit_f64(value: f64)
        visit_str(value: &str) visit_borrowed_str(value: &'de str) visit_unit() visit_none()
    }

    fn visit_some<D: Deserializer<'de>>(self, deserializer: D) -> Result<V::Value, D::Error> {
        let deserializer = self.wrap(deserializer);
        self.inner.visit_some(deserializer)
    }

    fn visit_newtype_struct<D: Deserializer<'de>>(self, deserializer: D) -> Result<V::Value, D::Error> {
        let deserializer = self.wrap(deserializer);
        self.inner.visit_newtype_struct(deserializer)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, items: A) -> Result<V::Value, A::Error> {
        let items = self.wrap(items);
        self.inner.visit_seq(items)
    }

    fn visit_map<A: MapAccess<'de>>(self, entries: A) -> Result<V::Value, A::Error> {
        let entries = self.wrap(entries);
        match self.struct_name {
            Some(struct_name) => self.inner.visit_map(Fields { entries, struct_name, null_field: None }),
            None => self.inner.visit_map(entries),
        }
    }
}

impl<'de, S: DeserializeSeed<'de>> DeserializeSeed<'de> for Guarded<'_, 'de, S> {
    type Value = S::Value;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<S::Value, D::Error> {
        let deserializer = self.wrap(deserializer);
        self.inner.deserialize(deserializer)
    }
}

impl<'de, A: SeqAccess<'de>> SeqAccess<'de> for Guarded<'_, 'de, A> {
    type Error = A::Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, A::Error> {
        let seed = self.wrap(seed);
        self.inner.next_element_seed(seed)?.map(|item| self.guard.count_item(item)).transpose()
    }
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for Guarded<'_, 'de, A> {
    type Error = A::Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, A::Error> {
        self.inner.next_key_seed(seed)?.map(|key| self.guard.count_item(key)).transpose()
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, A::Error> {
        let seed = self.wrap(seed);
        self.guard.count_item(self.inner.next_value_seed(seed)?)
    }
}

/// The fields of a struct, without those that are null and have refused null in an earlier pass.
struct Fields<'a, 'de, A> {
    entries: Guarded<'a, 'de, A>,
    struct_name: &'static str,
    /// The current field, if it is null and may be omitted.
    null_field: Option<Cow<'de, str>>,
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for Fields<'_, 'de, A> {
    type Error = A::Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, A::Error> {
        let Guarded { inner: entries, guard, omits_nulls, .. } = &mut self.entries;
        if !*omits_nulls {
            return entries.next_key_seed(seed);
        }

        while let Some(key) = entries.next_key::<&'de RawValue>()?.map(RawValue::get) {
            let name = match key.contains('\\') {
                true => {
                    Cow::Owned(serde_json::from_str(key).map_err(|_| A::Error::custom("invalid field name"))?)
                }
                false => Cow::Borrowed(key.trim_matches('"')),
            };
            let is_null = guard.has_null(key);
            if is_null && guard.omitted.borrow().contains(&(self.struct_name, name.clone())) {
                entries.next_value::<IgnoredAny>()?;
                continue;
            }

            let field = seed.deserialize(StrDeserializer::<A::Error>::new(&name))?;
            self.null_field = is_null.then_some(name);
            return Ok(Some(field));
        }
        Ok(None)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, A::Error> {
        let seed = self.entries.wrap(seed);
        self.entries.inner.next_value_seed(seed).inspect_err(|_| {
            let refused = self.null_field.take().map(|field| (self.struct_name, field));
            self.entries.guard.omitted.borrow_mut().extend(refused);
        })
    }
}
