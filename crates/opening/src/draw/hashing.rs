//! Hash jobs that compute the lobby's Merkle root and the drawn order.

use std::sync::Arc;

use usher_events::draw::large_lobby::sort_in_buckets;
use usher_events::draw::{drawn_indices, merkle_root};
use usher_events::event::BeaconValue;
use usher_events::ids::{CommandId, Hash, Ticket};

use crate::queue::DrawTickets;
use crate::{Command, DrawResult, Numbering};

/// The inputs from which the draw's seed is derived.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeedInputs {
    /// The id of the secret key from which the draw's seed is derived.
    pub draw_key_id: String,
    /// The id of the command that scheduled the opening.
    pub scheduled_by: CommandId,
}

/// A job that hashes the lobby's tickets, to close the lobby or to hold the draw. A million tickets take a
/// second, so it can run on another thread.
#[derive(Debug)]
pub struct HashJob {
    lobby_tickets: DrawTickets,
    /// The inputs of the draw, or `None` if the job only computes the lobby's Merkle root.
    draw: Option<DrawJob>,
}

#[derive(Debug)]
struct DrawJob {
    seed_inputs: SeedInputs,
    lobby_root: Hash,
    beacon: Option<BeaconValue>,
}

impl HashJob {
    pub(crate) fn for_closing_lobby(cohort: DrawTickets) -> Self {
        Self { lobby_tickets: cohort, draw: None }
    }

    pub(super) fn draw(
        cohort: DrawTickets,
        needed: SeedInputs,
        cohort_root: Hash,
        beacon: Option<BeaconValue>,
    ) -> Self {
        Self {
            lobby_tickets: cohort,
            draw: Some(DrawJob { seed_inputs: needed, lobby_root: cohort_root, beacon }),
        }
    }

    /// The number of tickets to hash.
    pub fn len(&self) -> usize {
        self.lobby_tickets.len() as usize
    }

    /// Whether the lobby is empty.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The inputs from which the caller must derive the seed, if this job computes the draw.
    pub fn needs_seed(&self) -> Option<&SeedInputs> {
        self.draw.as_ref().map(|draw| &draw.seed_inputs)
    }

    /// Computes the lobby's Merkle root or, given the seed, the drawn order.
    pub fn run(self, seed: Option<Hash>) -> Command {
        match (self.draw, seed) {
            (Some(draw), Some(seed)) => draw.run(seed, &self.lobby_tickets),
            _ => {
                let (_, mut tickets) = self.lobby_tickets.indexes_and_tickets();
                sort_in_buckets(&mut tickets, |ticket| ticket.0[0]);
                Command::CloseLobby { cohort_root: merkle_root(&tickets), count: self.lobby_tickets.len() }
            }
        }
    }
}

impl DrawJob {
    fn run(self, seed: Hash, cohort: &DrawTickets) -> Command {
        let Self { lobby_root, beacon, .. } = self;
        let (indexes, tickets) = cohort.indexes_and_tickets();
        let randomness = beacon.as_ref().map(|value| &value.randomness);
        let shuffled = drawn_indices(&seed, &lobby_root, randomness, &tickets);
        let order: Vec<Ticket> = shuffled.iter().map(|at| tickets[*at as usize]).collect();
        let order_root = merkle_root(&order);
        let indexes = shuffled.into_iter().map(|at| indexes[at as usize]).collect();
        let drawn = DrawResult { seed, order_root, numbering: Arc::new(Numbering::new(indexes)) };
        match beacon {
            Some(beacon) => Command::BringBeacon { beacon, drawn: Some(drawn) },
            None => Command::HoldDraw(drawn),
        }
    }
}
