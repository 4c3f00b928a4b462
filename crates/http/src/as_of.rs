//! The `as_of` token: the log positions that a response reflects.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use usher_log::Partition;
use usher_log::record::Offset;

/// The maximum number of positions in one token.
const MAX_POSITIONS: usize = 1_024;

/// One or more positions of the log. Opaque to clients; `partition.position`
/// pairs, joined by `_`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct AsOf(Vec<(Partition, Offset)>);

impl AsOf {
    /// Creates a token that covers the records of `partition` before the offset `position`.
    pub fn one(partition: Partition, position: Offset) -> Self {
        Self(vec![(partition, position)])
    }

    /// Creates a token with positions in several partitions.
    pub fn several(positions: Vec<(Partition, Offset)>) -> Self {
        Self(positions)
    }

    /// The token that covers both `self` and `other`.
    pub fn merged(&self, other: &Self) -> Self {
        let mut positions = [&self.0[..], &other.0[..]].concat();
        positions.sort_by_key(|&(partition, position)| (partition, std::cmp::Reverse(position)));
        positions.dedup_by_key(|(partition, _)| *partition);
        Self(positions)
    }

    /// The token's `(partition, offset)` pairs.
    pub fn positions(&self) -> &[(Partition, Offset)] {
        &self.0
    }

    /// Returns the token's position in `partition`. If it has none, returns 0, which every view has reached.
    pub fn position(&self, partition: Partition) -> Offset {
        let of_partition = self.0.iter().filter(|(of, _)| *of == partition);
        of_partition.map(|(_, position)| *position).max().unwrap_or(0)
    }

    /// Whether the token covers all records of `partition` before `position`.
    pub fn covers(&self, partition: Partition, position: Offset) -> bool {
        self.position(partition) >= position
    }
}

/// Parses a decimal number without a sign or leading zeros, so that each token has only one spelling.
fn parse_canonical_number<N: FromStr>(text: &str) -> Result<N, ParseAsOfError> {
    let plain = text.bytes().all(|b| b.is_ascii_digit()) && (text.len() == 1 || !text.starts_with('0'));
    if plain { text.parse().map_err(|_| ParseAsOfError) } else { Err(ParseAsOfError) }
}

impl fmt::Display for AsOf {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, (partition, position)) in self.0.iter().enumerate() {
            f.write_str(if i == 0 { "" } else { "_" })?;
            partition.fmt(f)?;
            f.write_str(".")?;
            position.fmt(f)?;
        }
        Ok(())
    }
}

/// The text is not a valid `as_of` token.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("expected the `as_of` of an earlier response")]
pub struct ParseAsOfError;

impl FromStr for AsOf {
    type Err = ParseAsOfError;

    fn from_str(text: &str) -> Result<Self, ParseAsOfError> {
        let pair = |part: &str| {
            let (partition, position) = part.split_once('.').ok_or(ParseAsOfError)?;
            Ok((parse_canonical_number(partition)?, parse_canonical_number(position)?))
        };
        let positions: Vec<_> =
            text.split('_').take(MAX_POSITIONS + 1).map(pair).collect::<Result<_, _>>()?;
        if positions.len() > MAX_POSITIONS { Err(ParseAsOfError) } else { Ok(Self(positions)) }
    }
}

impl Serialize for AsOf {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for AsOf {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = <std::borrow::Cow<'de, str>>::deserialize(deserializer)?;
        text.parse().map_err(de::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn an_as_of_round_trips_through_text(positions in prop::collection::vec(any::<(u32, u64)>(), 1..20)) {
            let as_of = AsOf::several(positions);
            prop_assert_eq!(as_of.to_string().parse::<AsOf>(), Ok(as_of));
        }

        #[test]
        fn only_the_canonical_text_of_an_as_of_parses(text in "[-+a.0-9_ ]{0,20}") {
            if let Ok(as_of) = text.parse::<AsOf>() {
                prop_assert_eq!(as_of.to_string(), text);
            }
        }
    }

    #[test]
    fn a_malformed_as_of_token_is_rejected() {
        for text in ["", "3", "3.", ".4", "3.4_", "+3.4", "3.-4", "03.4", "3.4 ", "4294967296.1", "a.b"] {
            assert_eq!(text.parse::<AsOf>(), Err(ParseAsOfError), "{text}");
        }
        assert!(vec!["1.1"; MAX_POSITIONS].join("_").parse::<AsOf>().is_ok());
        assert!(vec!["1.1"; MAX_POSITIONS + 1].join("_").parse::<AsOf>().is_err());
    }

    #[test]
    fn an_as_of_token_covers_earlier_offsets_of_the_same_partition() {
        let as_of: AsOf = "3.1042_7.12".parse().unwrap();
        assert!(as_of.covers(3, 1042) && !as_of.covers(3, 1043));
        assert!(as_of.covers(7, 12) && as_of.covers(1, 0) && !as_of.covers(1, 1));
    }
}
