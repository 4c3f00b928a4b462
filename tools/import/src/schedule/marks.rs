//! What an import remembers of a row and its showing, so that the next import can tell which of them has changed.

use std::fmt;

use serde::Serialize;
use usher_events::time::Timestamp;

use super::{Hall, ScheduledShowing};

const VERSION: &str = "1";
const MINUTE_MS: i64 = 60_000;

/// Replaces the mark of a showing that an import removes, so that no later row is taken for it.
pub(super) const REMOVED: &str = "removed";

/// A hash that is the same in every release. The default is that of no value.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub(super) struct Digest(u32);

impl Digest {
    /// Computes FNV-1a of the value's JSON.
    pub(super) fn of(value: &impl Serialize) -> Self {
        let bytes = serde_json::to_vec(value).unwrap_or_default();
        Self(bytes.iter().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193)))
    }
}

/// A schedule has no seconds, so they are not a difference.
pub(super) fn minute(at: Timestamp) -> i64 {
    at.0.div_euclid(MINUTE_MS)
}

/// What a row says.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct RowMark {
    pub(super) room: Digest,
    pub(super) start_minute: i64,
    pub(super) film: Digest,
    /// The film's details, the end, and the band or the one-off prices.
    pub(super) values: Digest,
}

/// A showing's `import_mark`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Mark {
    pub(super) row: RowMark,
    /// The showing as an import last left it. The amounts of the standard and of bands are not part of it, because a rise
    /// changes those.
    pub(super) showing: Digest,
    /// The amounts that the price table had for the row's band.
    pub(super) band_amounts: Digest,
    pub(super) is_one_off: bool,
}

impl Mark {
    /// `hall` is the showing's. Returns `None` for a mark that this release cannot read.
    pub(super) fn of(showing: &ScheduledShowing, hall: Option<&Hall>) -> Option<Self> {
        let text = showing.mark_text(hall)?;
        let [VERSION, room, start, film, values, showing, band_amounts, is_one_off] =
            Vec::from_iter(text.split('.'))[..]
        else {
            return None;
        };
        let digest = |text| u32::from_str_radix(text, 16).ok().map(Digest);

        Some(Self {
            row: RowMark {
                room: digest(room)?,
                start_minute: start.parse().ok()?,
                film: digest(film)?,
                values: digest(values)?,
            },
            showing: digest(showing)?,
            band_amounts: digest(band_amounts)?,
            is_one_off: is_one_off == "1",
        })
    }
}

impl fmt::Display for Mark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { row, showing, band_amounts, is_one_off } = self;
        write!(f, "{VERSION}.{:x}.{}.{:x}.{:x}", row.room.0, row.start_minute, row.film.0, row.values.0)?;
        write!(f, ".{:x}.{:x}.{}", showing.0, band_amounts.0, u8::from(*is_one_off))
    }
}

impl ScheduledShowing {
    pub(super) fn mark_text<'a>(&'a self, hall: Option<&'a Hall>) -> Option<&'a String> {
        self.import_mark.as_ref().or_else(|| hall?.stated.as_ref()?.import_marks.get(&self.showing))
    }
}

#[cfg(test)]
mod tests {
    use super::Digest;

    #[test]
    fn digests_never_change_because_showings_store_them() {
        assert_eq!(Digest::of(&1), Digest(0x340c_a71c));
    }
}
