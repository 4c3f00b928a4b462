//! A visitor's waits for a venue, and the calls that set seats aside for them.

use serde::{Deserialize, Serialize};

use super::VenueKey;
use crate::event::{CallOutcome, Party};
use crate::ids::ShowingId;
use crate::time::Timestamp;

/// A record's position and time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordTime {
    /// The record's offset in its partition.
    pub offset: u64,
    /// The time of the record's event.
    pub at: Timestamp,
}

/// How a wait ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum WaitOutcome {
    /// The visitor held seats, at any venue.
    Held,
    /// The visitor asked for an ordinary turn instead.
    Stopped,
    /// Another wait replaced it.
    Changed,
    /// The visitor did not answer a call in time.
    Missed,
    /// The queue ticket ended for another reason.
    Left,
}

impl WaitOutcome {
    /// The outcome's name in the analysts' tables.
    pub fn name(self) -> &'static str {
        match self {
            Self::Held => "held",
            Self::Stopped => "stopped",
            Self::Changed => "changed",
            Self::Missed => "missed",
            Self::Left => "left",
        }
    }
}

/// One wait for a venue. Postgres stores this as JSON, so a new field needs a default.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Wait {
    /// The record that started it. Its offset identifies the wait.
    #[serde(rename = "time")]
    pub start: RecordTime,
    /// `None` only in logs from before 0.10.0.
    pub venue: VenueKey,
    /// `None` in logs from before 0.10.0.
    pub(super) party: Option<Party>,
    /// `None` while the visitor waits or is called.
    pub end: Option<(RecordTime, WaitOutcome)>,
}

impl Wait {
    /// Whether the writer calls the visitor. Before 0.10.0, their page watched the venue and asked for a turn.
    pub fn is_kept_by_writer(&self) -> bool {
        self.party.is_some()
    }

    /// The seats that the visitor needs. A wait from before 0.10.0 is for one.
    pub fn party(&self) -> Party {
        self.party.unwrap_or(Party { seats: 1, wheelchair: false })
    }
}

/// One call of one visitor. Postgres stores this as JSON, so a new field needs a default.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Call {
    /// The record that made it, which may have called other visitors too.
    pub start: RecordTime,
    /// The visitor's queue number.
    pub number: u32,
    /// The offset that identifies the visitor's wait.
    pub wait: u64,
    /// The venue of that wait.
    pub venue: VenueKey,
    /// The showing in which seats were set aside.
    pub showing: ShowingId,
    /// The seats that were set aside.
    pub party: Party,
    /// The deadline for entering the seat window.
    pub enter_by: Timestamp,
    /// `None` while the seats are set aside.
    pub end: Option<(RecordTime, CallOutcome)>,
}

/// Waits and calls of one visitor, each in log order.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct WaitHistory {
    /// The waits.
    pub waits: Vec<Wait>,
    /// The calls.
    pub calls: Vec<Call>,
}

impl WaitHistory {
    pub(super) fn is_empty(&self) -> bool {
        self.waits.is_empty() && self.calls.is_empty()
    }

    /// Adds the waits and calls of `later`, in place of their earlier versions.
    pub(super) fn update(&mut self, later: Self) {
        for wait in later.waits {
            insert_or_replace(&mut self.waits, wait, |it| it.start.offset);
        }
        for call in later.calls {
            insert_or_replace(&mut self.calls, call, |it| it.start.offset);
        }
    }
}

fn insert_or_replace<T>(sorted: &mut Vec<T>, item: T, offset: fn(&T) -> u64) {
    match sorted.binary_search_by_key(&offset(&item), offset) {
        Ok(at) => sorted[at] = item,
        Err(at) => sorted.insert(at, item),
    }
}
