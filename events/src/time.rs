//! Timestamps as the log stores them: whole milliseconds since the Unix epoch, UTC.

pub mod steady;

use std::fmt;
use std::ops::{Add, Sub};
use std::time::Duration;

use jiff::fmt::temporal::Pieces;
use jiff::tz::Offset;
use serde::{Deserialize, Deserializer, Serialize, de};

/// The local hour at which a business day starts. Cinemas count a show at 01:10 on Saturday towards Friday.
pub const DAY_START_HOUR: i8 = 5;

/// A moment, in milliseconds since the Unix epoch. An integer in the log,
/// RFC 3339 in HTTP (see [`Timestamp::to_rfc3339`]).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Timestamp(pub i64);

impl Timestamp {
    /// The latest representable time.
    pub const MAX: Self = Self(i64::MAX);

    /// The current system time. In usher's servers, a step of the system clock takes effect only once it has lasted.
    pub fn now() -> Self {
        steady::SteadyClock::read().0
    }

    /// Returns an error message if the year is outside the range accepted as input. Databases and analytics
    /// libraries cannot represent every year.
    pub fn validation_error(self) -> Option<&'static str> {
        const YEAR_2200_MS: i64 = 7_258_118_400_000;
        (!(0..YEAR_2200_MS).contains(&self.0)).then_some("expected a time between the years 1970 and 2200")
    }

    /// This moment plus `seconds`.
    pub fn plus_s(self, seconds: u32) -> Self {
        Self(self.0.saturating_add(i64::from(seconds) * 1000))
    }

    /// Milliseconds from `earlier` to this time. Negative if `earlier` is later.
    pub fn ms_since(self, earlier: Self) -> i64 {
        self.0.saturating_sub(earlier.0)
    }

    /// Formats the time as RFC 3339, e.g. `2026-03-01T11:00:00Z`.
    pub fn to_rfc3339(self) -> String {
        self.to_string()
    }

    /// Reads an RFC 3339 time; parts below a millisecond are dropped.
    pub fn parse_rfc3339(text: &str) -> Result<Self, jiff::Error> {
        text.parse::<jiff::Timestamp>().map(|time| Self(time.as_millisecond()))
    }
}

impl fmt::Display for Timestamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match jiff::Timestamp::from_millisecond(self.0) {
            Ok(time) => time.fmt(f),
            Err(_) => write!(f, "{} ms", self.0),
        }
    }
}

impl Add<Duration> for Timestamp {
    type Output = Self;
    fn add(self, duration: Duration) -> Self {
        Self(self.0.saturating_add(i64::try_from(duration.as_millis()).unwrap_or(i64::MAX)))
    }
}

impl Sub<Duration> for Timestamp {
    type Output = Self;
    fn sub(self, duration: Duration) -> Self {
        Self(self.0.saturating_sub(i64::try_from(duration.as_millis()).unwrap_or(i64::MAX)))
    }
}

/// An RFC 3339 time, with the offset that it was written with.
#[derive(Debug, Clone, Copy)]
pub struct WrittenTime {
    /// The moment.
    pub at: Timestamp,
    /// How far the writer's clock is ahead of UTC.
    pub offset_s: i32,
}

impl<'de> Deserialize<'de> for WrittenTime {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = <std::borrow::Cow<'de, str>>::deserialize(deserializer)?;
        let at = Timestamp::parse_rfc3339(&text)
            .map_err(|_| de::Error::custom("expected an RFC 3339 time like 2026-03-01T11:00:00Z"))?;

        let offset = Pieces::parse(text.as_bytes()).ok().and_then(|pieces| pieces.to_numeric_offset());
        Ok(Self { at, offset_s: offset.map_or(0, Offset::seconds) })
    }
}

/// Serialises a [`Timestamp`] as RFC 3339, for the HTTP API.
pub mod rfc3339 {
    use serde::{Deserialize, Deserializer, Serializer};

    use super::{Timestamp, WrittenTime};

    /// Serialises a timestamp as an RFC 3339 string.
    pub fn serialize<S: Serializer>(time: &Timestamp, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(time)
    }

    /// Parses a timestamp from an RFC 3339 string.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Timestamp, D::Error> {
        WrittenTime::deserialize(deserializer).map(|written| written.at)
    }

    /// RFC 3339 serialisation for an optional timestamp.
    pub mod option {
        use serde::{Deserialize, Deserializer, Serializer};

        use super::Timestamp;

        #[derive(Deserialize)]
        struct Rfc3339Timestamp(#[serde(with = "super")] Timestamp);

        /// Serialises an optional timestamp as an RFC 3339 string or null.
        pub fn serialize<S: Serializer>(time: &Option<Timestamp>, serializer: S) -> Result<S::Ok, S::Error> {
            match time {
                Some(time) => serializer.collect_str(time),
                None => serializer.serialize_none(),
            }
        }

        /// Parses an optional timestamp from an RFC 3339 string or null.
        pub fn deserialize<'de, D: Deserializer<'de>>(
            deserializer: D,
        ) -> Result<Option<Timestamp>, D::Error> {
            Ok(Option::<Rfc3339Timestamp>::deserialize(deserializer)?.map(|present| present.0))
        }
    }
}
