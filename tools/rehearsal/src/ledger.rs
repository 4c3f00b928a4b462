//! What visitors were told, so that it can be looked up in the log.

use std::fmt;

use usher_events::time::Timestamp;

use super::request::{Eta, RequestKind};

/// The most broken promises that are kept; all are counted.
const MAX_STORED_INCONSISTENCIES: usize = 1_000;

/// A success that was told to a visitor.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Acknowledgement {
    Joined,
    /// Their number.
    Numbered(u32),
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

/// Something that a visitor saw and that must not be.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Inconsistency {
    NumberChanged { before: u32, now: u32 },
    TicketForgotten { kind: RequestKind },
    HoldForgotten,
    DifferentResponse { kind: RequestKind, answer: String },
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

/// What one visitor was told of their turn.
#[derive(Debug, Clone, Copy)]
pub(super) struct WaitEstimate {
    pub(super) visitor: u32,
    /// When, in milliseconds from the beginning.
    pub(super) received_ms: u64,
    pub(super) expected: Timestamp,
    pub(super) early: Timestamp,
    pub(super) late: Timestamp,
    /// Of a seat.
    pub(super) chance: Option<f64>,
}

impl WaitEstimate {
    pub(super) fn from_eta(visitor: u32, received_ms: u64, eta: Eta, chance: Option<f64>) -> Self {
        Self { visitor, received_ms, expected: eta.expected, early: eta.early, late: eta.late, chance }
    }
}

/// All of it.
#[derive(Debug, Default)]
pub(super) struct ResponseLedger {
    pub(super) acknowledged: Vec<(u32, Acknowledgement)>,
    /// Who joined before the draw.
    pub(super) in_lobby: Vec<u32>,
    pub(super) estimates: Vec<WaitEstimate>,
    /// When visitors knew that it was their turn, from the beginning on.
    pub(super) admissions_seen: Vec<(u32, u64)>,
    /// The first ones.
    pub(super) inconsistencies: Vec<(u32, Inconsistency)>,
    pub(super) inconsistency_count: u64,
}

impl ResponseLedger {
    pub(super) fn record(&mut self, visitor: u32, acknowledgement: Acknowledgement) {
        self.acknowledged.push((visitor, acknowledgement));
    }

    pub(super) fn record_admission_seen(&mut self, visitor: u32, now: u64) {
        self.admissions_seen.push((visitor, now));
    }

    pub(super) fn record_inconsistency(&mut self, visitor: u32, inconsistency: Inconsistency) {
        self.inconsistency_count += 1;
        if self.inconsistencies.len() < MAX_STORED_INCONSISTENCIES {
            self.inconsistencies.push((visitor, inconsistency));
        }
    }
}
