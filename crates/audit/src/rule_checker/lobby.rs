//! Checks the closing of the lobby and the draw, by recomputing them from the log.

use hashbrown::HashMap;
use usher_events::event::{Beacon, DrawHeld, LobbyClosed, OpeningScheduled};
use usher_events::ids::{Hash, Ticket};
use usher_events::states::OpeningState;

use super::ViolationKind;
use super::check::{ActorKind, EventCheck, saturating_u32};
use super::sale::SaleState;
use crate::draw::{self, BeaconError};

/// When round 0 of the drand quicknet randomness beacon would have been published, in Unix milliseconds.
const BEACON_ROUND_0_UNIX_MS: i128 = 1_692_803_364_000;
const BEACON_ROUND_PERIOD_MS: i128 = 3_000;

/// The inputs and the progress of the draw.
#[derive(Debug, Default)]
pub(super) struct Lobby {
    pub(super) seed_commitment: Hash,
    pub(super) beacon: Option<Beacon>,
    /// All tickets that joined the lobby. After it closes, only those that take part in the draw.
    pub(super) tickets: Vec<Ticket>,
    /// Queue places transferred to another ticket before the draw, as a map from the old ticket's index to
    /// the new one's.
    pub(super) transfers: HashMap<u32, u32>,
    tickets_merkle_root: Hash,
    pub(super) is_drawn: bool,
}

impl SaleState {
    pub(super) fn on_lobby_closed(&mut self, check: &mut EventCheck<'_>, event: &LobbyClosed) {
        check.require_actor(&[ActorKind::Timer]);
        check.require(self.state == OpeningState::Scheduled, "a lobby that is open");
        check.require(self.schedule.opens_at <= check.at, "that the opening time has come");
        let cohort = &mut self.lobby.tickets;
        cohort.retain(|ticket| self.tickets.state(ticket).is_some_and(|state| !state.is_final()));
        cohort.sort_unstable();
        let root = draw::merkle_root_of(cohort);
        let count = saturating_u32(cohort.len());
        if (event.cohort_root, event.count) != (root, count) {
            check.report(ViolationKind::Lobby {
                told: event.cohort_root,
                told_count: event.count,
                root,
                count,
            });
        }
        self.lobby.tickets_merkle_root = event.cohort_root;
        self.tickets.last_number = self.tickets.last_number.max(count);
        self.state = OpeningState::Drawing;
    }

    pub(super) fn on_draw_held(&mut self, check: &mut EventCheck<'_>, event: &DrawHeld) {
        let lobby = &mut self.lobby;
        // Staff may submit the randomness beacon's value when the writer cannot fetch it.
        check.require_actor(if lobby.beacon.is_some() {
            &[ActorKind::Timer, ActorKind::Operator]
        } else {
            &[ActorKind::Timer]
        });
        check.require(
            self.state == OpeningState::Drawing && !lobby.is_drawn,
            "a closed lobby that was not drawn",
        );

        if !draw::matches_commitment(&event.seed, &lobby.seed_commitment) {
            check.report(ViolationKind::Seed);
        }
        if let Err(fault) = lobby.verify_announced_beacon(event) {
            check.report(ViolationKind::Beacon { fault: fault.to_string() });
        }

        let beacon = event.beacon.as_ref().map(|value| &value.randomness);
        let order = draw::compute_drawn_order(
            &event.seed,
            &lobby.tickets_merkle_root,
            beacon,
            std::mem::take(&mut lobby.tickets),
        );
        let root = draw::merkle_root_of(&order);
        if root != event.order_root {
            check.report(ViolationKind::DrawnOrder { told: event.order_root, root });
        }

        check.totals.drawn += order.len() as u64;
        let moved = std::mem::take(&mut lobby.transfers);
        lobby.is_drawn = true;
        for (number, ticket) in (1..).zip(&order) {
            // The loop terminates, because a place is only ever transferred to a newer ticket.
            for at in std::iter::successors(self.tickets.find(ticket), |at| moved.get(at).copied()) {
                self.tickets.assign_number(at, number);
            }
        }
    }
}

impl Lobby {
    pub(super) fn on_opening_scheduled(&mut self, check: &mut EventCheck<'_>, event: &OpeningScheduled) {
        self.seed_commitment = event.seed_commitment;
        self.beacon.clone_from(&event.beacon);
        let is_real = |beacon: &Beacon| {
            beacon.source == "drand-quicknet"
                && beacon.round > 0
                && i128::from(beacon.round_at.0)
                    == BEACON_ROUND_0_UNIX_MS + i128::from(beacon.round) * BEACON_ROUND_PERIOD_MS
        };
        check.require(
            event.beacon.as_ref().is_none_or(is_real),
            "a round of drand's quicknet with its true time",
        );
    }

    pub(super) fn forget_tickets(&mut self) {
        (self.tickets, self.transfers) = (Vec::new(), HashMap::new());
    }

    /// Verifies that the draw used the signed value of the announced beacon round.
    fn verify_announced_beacon(&self, event: &DrawHeld) -> Result<(), BeaconError> {
        match (&self.beacon, &event.beacon) {
            (None, None) => Ok(()),
            (Some(announced), Some(value))
                if (&announced.source, announced.round) == (&value.source, value.round) =>
            {
                draw::verify_beacon(announced, value)
            }
            (Some(announced), Some(value)) => Err(BeaconError::RoundMismatch {
                used: (value.round, value.source.clone()),
                announced: (announced.round, announced.source.clone()),
            }),
            (Some(_), None) => Err(BeaconError::AnnouncedButUnused),
            (None, Some(_)) => Err(BeaconError::UsedButUnannounced),
        }
    }
}
