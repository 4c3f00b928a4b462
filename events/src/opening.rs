//! Events for an opening's schedule, policy, plans, state and refusal counts.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::halls::HallFacts;
use crate::ids::{Hash, PlanName, SeatId, ShowingId};
use crate::plan::{Plan, Showing, Titles};
use crate::policy::Policy;
use crate::time::Timestamp;

/// A public source of randomness that the draw waits for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Beacon {
    /// The beacon's name, e.g. `drand-quicknet`.
    pub source: String,
    /// The only beacon round that the draw accepts.
    pub round: u64,
    /// When the beacon round is published, which is after the opening opens.
    pub round_at: Timestamp,
}

/// An opening was created.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct OpeningScheduled {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The display title.
    pub title: String,
    /// Translations of the title.
    #[serde(default, skip_serializing_if = "Titles::is_empty")]
    pub titles: Titles,
    /// When the lobby closes and the opening opens.
    pub opens_at: Timestamp,
    /// When the opening starts draining automatically, if ever.
    pub drains_at: Option<Timestamp>,
    /// When the opening closes.
    pub closes_at: Timestamp,
    /// The opening's queue and sales rules.
    pub policy: Policy,
    /// SHA-256 of the draw's seed.
    pub seed_commitment: Hash,
    /// The id of the secret key from which the draw's seed is derived.
    pub draw_key_id: String,
    /// The public randomness beacon that the draw uses, if any.
    pub beacon: Option<Beacon>,
    /// The seating plans, by name.
    pub plans: BTreeMap<PlanName, Plan>,
    /// The opening's showings, in the order that the operator listed them.
    pub showings: Vec<Showing>,
    /// The URL of the opening's poster.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub poster: Option<String>,
    /// What staff state about the halls from the start.
    #[serde(default, skip_serializing_if = "HallFacts::is_empty")]
    pub halls: Box<HallFacts>,
    /// Whether the opening is a load test. If absent, the title or the id decides, so use [`Self::is_rehearsal`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rehearsal: Option<bool>,
}

/// An opening's title or times changed. The event carries all current values.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningRescheduled {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The display title.
    pub title: String,
    /// Translations of the title.
    #[serde(default, skip_serializing_if = "Titles::is_empty")]
    pub titles: Titles,
    /// When the lobby closes and the opening opens.
    pub opens_at: Timestamp,
    /// When the opening starts draining automatically, if ever.
    pub drains_at: Option<Timestamp>,
    /// When the opening closes.
    pub closes_at: Timestamp,
    /// The URL of the opening's poster.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub poster: Option<String>,
}

/// A seating plan was added to the opening.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PlanAdded {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The plan's name.
    pub name: PlanName,
    /// The seating plan.
    pub plan: Plan,
}

/// A showing was added to the opening.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowingAdded {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The new showing.
    pub showing: Showing,
}

/// A showing was corrected, postponed or cancelled. The event carries the whole updated showing, whose id and
/// plan are unchanged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowingChanged {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The updated showing.
    pub showing: Showing,
}

/// A showing switched to another plan, or its seats were reset.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HallChanged {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The updated showing.
    pub showing: Showing,
    /// Whether all seats are reset to the plan's initial state, which requires that none is held or was ever
    /// booked. Otherwise the new plan contains every previous seat with the same name and price. Those seats
    /// keep their state, and only added seats start from the plan.
    pub fresh: bool,
}

/// Seats that the plan reserves for the venue went on public sale for one showing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HouseSeatsReleased {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The updated showing, which lists every house seat released so far.
    pub showing: Showing,
    /// The house seats that were also blocked, and that this release unblocked.
    pub unblocked: Vec<SeatId>,
}

/// Seats of a showing were taken off sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatsBlocked {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The newly blocked seats, all of which were free.
    pub seats: Vec<SeatId>,
    /// The reason for the block.
    pub reason: String,
    /// When the seats go on sale again, if the policy's `return_within_s` withholds them. No view exposes
    /// this time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Timestamp>,
    /// Seats that were already withheld temporarily, and that this event blocks permanently.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub kept: Vec<SeatId>,
}

/// Blocked seats are free again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatsUnblocked {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The unblocked seats.
    pub seats: Vec<SeatId>,
    /// Whether an operator unblocked the seats, rather than a timer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_hand: bool,
}

/// The policy changed. The event carries the whole new policy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyChanged {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The new policy.
    pub policy: Policy,
    /// The names of the changed policy fields. Empty in version 1.
    #[serde(default)]
    pub changed: Vec<String>,
}

/// The operator's announcement to all visitors changed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MessageChanged {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The new announcement, or `None` if it was removed.
    pub message: Option<String>,
}

/// The opening's gate flags changed. Both flags are given with their new values.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GateChanged {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// Whether the gate lets everybody through without queueing.
    pub bypass: bool,
    /// Whether automatic admissions are off, because the gate is replacing one opening with another and controls
    /// admissions itself.
    pub rollover: bool,
}

/// The opening is open: admissions begin.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningOpened {
    /// When the writer decided this event.
    pub at: Timestamp,
}

/// Admissions stop until the opening resumes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningPaused {
    /// When the writer decided this event.
    pub at: Timestamp,
}

/// Admissions resume after a pause.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningResumed {
    /// When the writer decided this event.
    pub at: Timestamp,
}

/// The opening stops accepting joins, but still serves the visitors in its queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningDrained {
    /// When the writer decided this event.
    pub at: Timestamp,
}

/// The opening closed: it accepts no more joins, admissions, entries or new holds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningClosed {
    /// When the writer decided this event.
    pub at: Timestamp,
}

/// The number of refused requests for one seat.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatRefusals {
    /// The showing that the seat belongs to.
    pub showing: ShowingId,
    /// The requested seat.
    pub seat: SeatId,
    /// The number of refusals.
    pub count: u64,
}

/// Refusal counts over about one minute, for analytics.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefusalsCounted {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The start of the counting period.
    pub since: Timestamp,
    /// Refusal counts by problem type.
    pub by_reason: BTreeMap<String, u64>,
    /// Refusal counts for the seats with the most refused requests, at most 1,000 seats.
    pub by_seat: Vec<SeatRefusals>,
}
