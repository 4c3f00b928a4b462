//! Facts about an opening itself: schedule, policy, plans, states, refusals.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::ids::{Hash, PlanName, SeatId, ShowingId};
use crate::plan::{Plan, Showing, Titles};
use crate::policy::Policy;
use crate::time::Timestamp;

/// A public source of randomness that the draw waits for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Beacon {
    /// The source's name, e.g. `drand-quicknet`.
    pub source: String,
    /// The round whose value is taken, and no other.
    pub round: u64,
    /// When that round comes out; after the opening opens.
    pub round_at: Timestamp,
}

/// An opening came to be.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct OpeningScheduled {
    /// When this was decided.
    pub at: Timestamp,
    /// What people read.
    pub title: String,
    /// The same in other languages, where it is known.
    #[serde(default, skip_serializing_if = "Titles::is_empty")]
    pub titles: Titles,
    /// When the lobby closes and the opening opens.
    pub opens_at: Timestamp,
    /// When it starts to drain by itself, if it does.
    pub drains_at: Option<Timestamp>,
    /// When it closes.
    pub closes_at: Timestamp,
    /// The rules.
    pub policy: Policy,
    /// SHA-256 of the draw's seed.
    pub seed_commitment: Hash,
    /// Which draw key the seed derives from.
    pub draw_key_id: String,
    /// The beacon that the draw takes, if any.
    pub beacon: Option<Beacon>,
    /// Its halls.
    pub plans: BTreeMap<PlanName, Plan>,
    /// Its showings, in the order given.
    pub showings: Vec<Showing>,
    /// The URL of its poster.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub poster: Option<String>,
}

/// Title or times changed; all are listed as they are now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningRescheduled {
    /// When this was decided.
    pub at: Timestamp,
    /// What people read.
    pub title: String,
    /// The same in other languages, where it is known.
    #[serde(default, skip_serializing_if = "Titles::is_empty")]
    pub titles: Titles,
    /// When the lobby closes and the opening opens.
    pub opens_at: Timestamp,
    /// When it starts to drain by itself, if it does.
    pub drains_at: Option<Timestamp>,
    /// When it closes.
    pub closes_at: Timestamp,
    /// The URL of its poster.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub poster: Option<String>,
}

/// One more plan.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PlanAdded {
    /// When this was decided.
    pub at: Timestamp,
    /// Its name.
    pub name: PlanName,
    /// Its seats.
    pub plan: Plan,
}

/// One more showing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowingAdded {
    /// When this was decided.
    pub at: Timestamp,
    /// The showing.
    pub showing: Showing,
}

/// A showing is something else now: corrected, postponed, or called off. All of it is
/// listed as it is now; its id and its plan are as before.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowingChanged {
    /// When this was decided.
    pub at: Timestamp,
    /// The showing.
    pub showing: Showing,
}

/// A showing has another plan, or begins anew.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HallChanged {
    /// When this was decided.
    pub at: Timestamp,
    /// All of the showing as it is now.
    pub showing: Showing,
    /// Whether all seats begin as the plan says: none was ever booked, and none is held.
    /// Otherwise the plan has every seat from before, by the same name and at the same
    /// price; these stay what they are, and only the others begin as it says.
    pub fresh: bool,
}

/// Seats that a plan keeps for the house are for everybody in one showing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HouseSeatsReleased {
    /// When this was decided.
    pub at: Timestamp,
    /// All of the showing as it is now, with all that were ever released.
    pub showing: Showing,
    /// Blocked seats that are free again by the same act.
    pub unblocked: Vec<SeatId>,
}

/// Seats of a showing are taken off sale, with the reason.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatsBlocked {
    /// When this was decided.
    pub at: Timestamp,
    /// Of which showing.
    pub showing: ShowingId,
    /// Which seats; all of them were free.
    pub seats: Vec<SeatId>,
    /// Why.
    pub reason: String,
    /// When they go on sale again, if the policy's `return_within_s` withholds them. No view exposes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Timestamp>,
    /// Other seats, which were blocked until some time and now stay blocked.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub kept: Vec<SeatId>,
}

/// Blocked seats are free again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatsUnblocked {
    /// When this was decided.
    pub at: Timestamp,
    /// Of which showing.
    pub showing: ShowingId,
    /// Which seats.
    pub seats: Vec<SeatId>,
    /// Whether somebody asked for it, before their time came.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_hand: bool,
}

/// The rules changed; all of them are listed as they are now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyChanged {
    /// When this was decided.
    pub at: Timestamp,
    /// The rules from now on.
    pub policy: Policy,
    /// Which of them are others than before, by name; none are named in
    /// version 1.
    #[serde(default)]
    pub changed: Vec<String>,
}

/// The operator's word to everybody changed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MessageChanged {
    /// When this was decided.
    pub at: Timestamp,
    /// The message; none takes it away.
    pub message: Option<String>,
}

/// The opening is open: admissions begin.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningOpened {
    /// When this was decided.
    pub at: Timestamp,
}

/// Admissions stop until the opening resumes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningPaused {
    /// When this was decided.
    pub at: Timestamp,
}

/// Admissions go on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningResumed {
    /// When this was decided.
    pub at: Timestamp,
}

/// No new joins; who is in line is still served.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningDrained {
    /// When this was decided.
    pub at: Timestamp,
}

/// No joins, admissions, entries and new holds any more.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningClosed {
    /// When this was decided.
    pub at: Timestamp,
}

/// How often one seat was refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatRefusals {
    /// Of which showing.
    pub showing: ShowingId,
    /// Which seat.
    pub seat: SeatId,
    /// How often.
    pub count: u64,
}

/// Refusals of about a minute, for analysts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefusalsCounted {
    /// When this was decided.
    pub at: Timestamp,
    /// Since when they were counted.
    pub since: Timestamp,
    /// By the problem's type.
    pub by_reason: BTreeMap<String, u64>,
    /// The most refused seats, at most 1,000.
    pub by_seat: Vec<SeatRefusals>,
}
