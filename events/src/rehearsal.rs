//! How a load test's opening is told from a real sale. The analytics views repeat this in SQL.
//!
//! The event's field decides. Without it, the event means what it did up to release 0.9.0, which marked a rehearsal by
//! its title. Up to 0.4.0, the rehearsal of a draft kept the draft's title, but had an id that ends in the Unix time.

use crate::event::OpeningScheduled;
use crate::ids::OpeningId;

const IMPLYING_TITLE: &str = "A rehearsal";

impl OpeningScheduled {
    /// Whether this event, of `opening`, starts a load test.
    pub fn is_rehearsal(&self, opening: &OpeningId) -> bool {
        self.is_marked_as_rehearsal() || self.rehearsal.is_none() && has_generated_id(opening)
    }

    /// Like [`Self::is_rehearsal`], but misses those of releases up to 0.4.0 that only the id reveals.
    pub fn is_marked_as_rehearsal(&self) -> bool {
        self.rehearsal.unwrap_or(self.title == IMPLYING_TITLE)
    }
}

/// The value of [`OpeningScheduled::rehearsal`] to write. It is omitted wherever that means the same, so that earlier
/// releases can read the event.
pub fn rehearsal_field(is_rehearsal: bool, opening: &OpeningId, title: &str) -> Option<bool> {
    let is_implied = match is_rehearsal {
        true => title == IMPLYING_TITLE,
        false => title != IMPLYING_TITLE && !has_generated_id(opening),
    };
    (!is_implied).then_some(is_rehearsal)
}

fn has_generated_id(opening: &OpeningId) -> bool {
    let is_rest_of_time =
        |digits: &str| digits.len() == 9 && digits.bytes().all(|byte| byte.is_ascii_digit());
    opening.as_str().strip_prefix("rehearsal-1").is_some_and(is_rest_of_time)
}
