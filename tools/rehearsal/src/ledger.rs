//! Records the responses that visitors received, so that they can be checked against the log.

use std::collections::BTreeMap;
use std::fmt;

use usher_events::time::Timestamp;

use super::request::{Eta, RequestKind};
use super::verdict::Rule;

/// Maximum number of contradictory responses that are stored. Further ones are only counted.
const MAX_STORED_INCONSISTENCIES: usize = 1_000;

/// A success that the server reported to a visitor.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Acknowledgement {
    Joined,
    /// The visitor was given this queue number.
    NumberAssigned(u32),
    Entered,
    Held {
        seats: Box<[Box<str>]>,
    },
    Released,
    Booked {
        seats: Box<[Box<str>]>,
    },
    Left,
}

/// A response that contradicts an earlier response to the same visitor.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Inconsistency {
    NumberChanged { before: u32, now: u32 },
    TicketForgotten { kind: RequestKind },
    HoldForgotten,
    DifferentResponse { kind: RequestKind, answer: String },
}

impl Inconsistency {
    /// The rule that this inconsistency violates.
    pub(super) fn rule(&self) -> Rule {
        match self {
            Self::DifferentResponse { .. } => Rule::Once,
            Self::NumberChanged { .. } | Self::TicketForgotten { .. } | Self::HoldForgotten => Rule::Kept,
        }
    }
}

impl fmt::Display for Inconsistency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NumberChanged { before, now } => write!(f, "was number {before}, and is number {now}"),
            Self::TicketForgotten { kind } => {
                write!(f, "had joined, and was unknown at `{}`", kind.name())
            }
            Self::HoldForgotten => f.write_str("held seats, and the hold was unknown when it was paid"),
            Self::DifferentResponse { kind, answer } => {
                write!(f, "repeated `{}` after its success, and was told {answer}", kind.name())
            }
        }
    }
}

/// An estimate of their admission time that a visitor received.
#[derive(Debug, Clone, Copy)]
pub(super) struct WaitEstimate {
    pub(super) visitor: u32,
    /// When the estimate was received, in milliseconds since the start of the run.
    pub(super) received_ms: u64,
    pub(super) expected_at: Timestamp,
    pub(super) earliest_at: Timestamp,
    pub(super) latest_at: Timestamp,
    /// The estimated probability of getting a seat.
    pub(super) seat_probability: Option<f64>,
}

impl WaitEstimate {
    pub(super) fn from_eta(visitor: u32, received_ms: u64, eta: Eta, chance: Option<f64>) -> Self {
        Self {
            visitor,
            received_ms,
            expected_at: eta.expected,
            earliest_at: eta.early,
            latest_at: eta.late,
            seat_probability: chance,
        }
    }
}

/// The acknowledgements, estimates and inconsistencies of all visitors.
#[derive(Debug, Default)]
pub(super) struct ResponseLedger {
    pub(super) acknowledgements: Vec<(u32, Acknowledgement)>,
    /// The visitors who joined before the draw.
    pub(super) lobby_visitors: Vec<u32>,
    pub(super) estimates: Vec<WaitEstimate>,
    /// When each visitor learned of their admission, in milliseconds since the start of the run.
    pub(super) admissions_seen: Vec<(u32, u64)>,
    /// The first contradictory responses, each with its visitor's index.
    pub(super) inconsistencies: Vec<(u32, Inconsistency)>,
    /// The number of contradictory responses that exceeded the storage limit, by violated rule.
    pub(super) unstored_inconsistencies: BTreeMap<Rule, u64>,
}

impl ResponseLedger {
    pub(super) fn record(&mut self, visitor: u32, acknowledgement: Acknowledgement) {
        self.acknowledgements.push((visitor, acknowledgement));
    }

    pub(super) fn record_admission_seen(&mut self, visitor: u32, now: u64) {
        self.admissions_seen.push((visitor, now));
    }

    pub(super) fn record_inconsistency(&mut self, visitor: u32, inconsistency: Inconsistency) {
        if self.inconsistencies.len() < MAX_STORED_INCONSISTENCIES {
            self.inconsistencies.push((visitor, inconsistency));
        } else {
            *self.unstored_inconsistencies.entry(inconsistency.rule()).or_default() += 1;
        }
    }
}
