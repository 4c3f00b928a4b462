//! The state of the draw.

use serde::{Deserialize, Serialize};
use usher_events::draw::{commitment, drawn_indices};
use usher_events::event::{Beacon, BeaconValue, DrawHeld, LobbyClosed, OpeningScheduled};
use usher_events::ids::{CommandId, Hash};
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use super::{HashJob, PendingDraw, SeedInputs};
use crate::queue::DrawTickets;
use crate::schedule::Lifecycle;
use crate::{Decision, DrawResult, Numbering, Queue, Refusal};

/// The state of an opening's draw, which is held once, after the lobby has closed, with the committed seed
/// and the announced beacon round.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Draw {
    seed_commitment: Hash,
    key_id: String,
    beacon: Option<Beacon>,
    /// The Merkle root of the lobby's tickets, set when the lobby closes.
    cohort_root: Option<Hash>,
    /// The revealed seed, set when the draw is held.
    seed: Option<Hash>,
}

impl Draw {
    pub(crate) fn new(event: &OpeningScheduled) -> Self {
        Self {
            seed_commitment: event.seed_commitment,
            key_id: event.draw_key_id.clone(),
            beacon: event.beacon.clone(),
            cohort_root: None,
            seed: None,
        }
    }

    pub(crate) fn is_held(&self) -> bool {
        self.seed.is_some()
    }

    pub(super) fn to_pending_draw(&self, lifecycle: &Lifecycle) -> Option<PendingDraw> {
        let scheduled_by = lifecycle.scheduled_by()?;
        (!self.is_held() && !lifecycle.is_closed()).then(|| PendingDraw {
            draw_key_id: self.key_id.clone(),
            scheduled_by,
            seed_commitment: self.seed_commitment,
        })
    }

    pub(super) fn awaited_beacon(&self, state: OpeningState) -> Option<&Beacon> {
        self.beacon.as_ref().filter(|_| state == OpeningState::Drawing && !self.is_held())
    }

    /// When the timer should hold the draw. `None` for a draw with a beacon, which waits for a command.
    pub(crate) fn due_at(&self, lifecycle: &Lifecycle) -> Option<Timestamp> {
        let is_next = lifecycle.state() == OpeningState::Drawing && !self.is_held();
        (is_next && self.beacon.is_none()).then_some(lifecycle.opens_at())
    }

    /// The hash job that computes the draw. `None` while the lobby is open.
    pub(super) fn hash_job(
        &self,
        scheduled_by: CommandId,
        queue: &Queue,
        beacon: Option<BeaconValue>,
    ) -> Option<HashJob> {
        let cohort_root = self.cohort_root?;
        let needed = SeedInputs { draw_key_id: self.key_id.clone(), scheduled_by };
        Some(HashJob::draw(queue.cohort(), needed, cohort_root, beacon))
    }

    /// Refuses new times unless the beacon round is published after `opens_at` and, until the draw is held,
    /// before `closes_at`.
    pub(crate) fn check_beacon_timing(
        &self,
        opens_at: Timestamp,
        closes_at: Timestamp,
    ) -> Result<(), Refusal> {
        let Some(Beacon { round_at, .. }) = self.beacon else { return Ok(()) };
        if round_at <= opens_at {
            return Err(Refusal::invalid("opens_at", "must be before the beacon round is published"));
        }
        if !self.is_held() && round_at >= closes_at {
            return Err(Refusal::invalid("closes_at", "must be after the beacon round is published"));
        }
        Ok(())
    }

    pub(crate) fn hold(
        &self,
        now: Timestamp,
        drawn: &DrawResult,
        lifecycle: &Lifecycle,
    ) -> Result<Decision, Refusal> {
        self.due_at(lifecycle).ok_or(Refusal::NotDue)?;
        self.reveal_seed(now, drawn, None)
    }

    /// Holds the draw with a beacon round that the caller has verified.
    ///
    /// Refuses any round but the announced one, and any before the lobby has closed. A repeat changes nothing.
    pub(crate) fn hold_with_beacon(
        &self,
        now: Timestamp,
        beacon: &BeaconValue,
        drawn: Option<&DrawResult>,
        state: OpeningState,
    ) -> Result<Decision, Refusal> {
        match (self.is_awaiting_round(beacon, state)?, drawn) {
            (false, _) => Ok(Decision::Repeated),
            (true, Some(drawn)) => self.reveal_seed(now, drawn, Some(beacon)),
            (true, None) => Err(Refusal::NotDue),
        }
    }

    /// Whether the draw is waiting for this round. False once it has been held.
    pub(super) fn is_awaiting_round(
        &self,
        beacon: &BeaconValue,
        state: OpeningState,
    ) -> Result<bool, Refusal> {
        let announced = self.beacon.as_ref().ok_or(Refusal::NoBeacon)?;
        if (&announced.source, announced.round) != (&beacon.source, beacon.round) {
            let problem = format!("the draw requires round {}", announced.round);
            return Err(Refusal::invalid("round", problem));
        }
        match state {
            _ if self.is_held() => Ok(false),
            OpeningState::Drawing => Ok(true),
            state => Err(Refusal::WrongState { state }),
        }
    }

    fn reveal_seed(
        &self,
        now: Timestamp,
        drawn: &DrawResult,
        beacon: Option<&BeaconValue>,
    ) -> Result<Decision, Refusal> {
        if commitment(&drawn.seed) != self.seed_commitment {
            return Err(Refusal::WrongSeed);
        }
        let seed = drawn.seed;
        let order_root = drawn.order_root;
        Ok(Decision::Accepted(DrawHeld { at: now, seed, beacon: beacon.cloned(), order_root }.into()))
    }

    // --- applying events ---

    pub(super) fn apply_lobby_closed(&mut self, event: &LobbyClosed) {
        self.cohort_root = Some(event.cohort_root);
    }

    pub(super) fn apply_held(&mut self, event: &DrawHeld) {
        self.seed = Some(event.seed);
    }

    /// Recomputes the queue numbers that the draw assigned, because the event does not list them.
    pub(super) fn compute_numbering(&self, event: &DrawHeld, cohort: &DrawTickets) -> Numbering {
        let beacon = event.beacon.as_ref().map(|value| &value.randomness);
        let (indexes, tickets) = cohort.indexes_and_tickets();
        let order = drawn_indices(&event.seed, &self.cohort_root.unwrap_or_default(), beacon, &tickets);
        Numbering::new(order.into_iter().map(|at| indexes[at as usize]).collect())
    }
}
