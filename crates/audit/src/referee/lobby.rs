//! The lobby's end and its draw, computed again from what was published.

use hashbrown::HashMap;
use usher_events::event::{Beacon, DrawHeld, LobbyClosed, OpeningScheduled};
use usher_events::ids::{Hash, Ticket};
use usher_events::states::OpeningState;

use super::Broken;
use super::check::{By, Check, narrow};
use super::sale::Sale;
use crate::draw::{self, BeaconError};

/// When round 0 of drand's quicknet would have come out, and the time between rounds.
const ROUND_0_MS: i128 = 1_692_803_364_000;
const ROUND_MS: i128 = 3_000;

/// What the draw rests on.
#[derive(Debug, Default)]
pub(super) struct Lobby {
    pub(super) commitment: Hash,
    pub(super) beacon: Option<Beacon>,
    /// Everybody who joined the lobby; once it has closed, the cohort.
    pub(super) tickets: Vec<Ticket>,
    /// Which ticket took over which place before it had a number.
    pub(super) moved: HashMap<u32, u32>,
    root: Hash,
    pub(super) is_drawn: bool,
}

impl Sale {
    pub(super) fn lobby_closed(&mut self, check: &mut Check<'_>, event: &LobbyClosed) {
        check.actor(&[By::Timer]);
        check.require(self.state == OpeningState::Scheduled, "a lobby that is open");
        check.require(self.announced.opens_at <= check.at, "that the opening time has come");
        let cohort = &mut self.lobby.tickets;
        cohort.retain(|ticket| self.tickets.state(ticket).is_some_and(|state| !state.is_final()));
        cohort.sort_unstable();
        let (root, count) = (draw::root_of(cohort), narrow(cohort.len()));
        if (event.cohort_root, event.count) != (root, count) {
            check.broke(Broken::Lobby { told: event.cohort_root, told_count: event.count, root, count });
        }
        self.lobby.root = event.cohort_root;
        self.tickets.last_number = self.tickets.last_number.max(count);
        self.state = OpeningState::Drawing;
    }

    pub(super) fn draw_held(&mut self, check: &mut Check<'_>, event: &DrawHeld) {
        let lobby = &mut self.lobby;
        // Staff may deliver the beacon's round when the writer cannot fetch it.
        check.actor(if lobby.beacon.is_some() { &[By::Timer, By::Operator] } else { &[By::Timer] });
        check.require(
            self.state == OpeningState::Drawing && !lobby.is_drawn,
            "a closed lobby that was not drawn",
        );
        if !draw::opens(&event.seed, &lobby.commitment) {
            check.broke(Broken::Seed);
        }
        if let Err(fault) = lobby.beacon_is_named(event) {
            check.broke(Broken::Beacon { fault: fault.to_string() });
        }
        let beacon = event.beacon.as_ref().map(|value| &value.randomness);
        let order = draw::order_of(&event.seed, &lobby.root, beacon, std::mem::take(&mut lobby.tickets));
        let root = draw::root_of(&order);
        if root != event.order_root {
            check.broke(Broken::DrawnOrder { told: event.order_root, root });
        }
        check.totals.drawn += order.len() as u64;
        let moved = std::mem::take(&mut lobby.moved);
        lobby.is_drawn = true;
        for (number, ticket) in (1..).zip(&order) {
            // A place moves only to a newer ticket, so this ends.
            for at in std::iter::successors(self.tickets.find(ticket), |at| moved.get(at).copied()) {
                self.tickets.give_number(at, number);
            }
        }
    }
}

impl Lobby {
    pub(super) fn scheduled(&mut self, check: &mut Check<'_>, event: &OpeningScheduled) {
        self.commitment = event.seed_commitment;
        self.beacon.clone_from(&event.beacon);
        let is_real = |beacon: &Beacon| {
            beacon.source == "drand-quicknet"
                && beacon.round > 0
                && i128::from(beacon.round_at.0) == ROUND_0_MS + i128::from(beacon.round) * ROUND_MS
        };
        check.require(
            event.beacon.as_ref().is_none_or(is_real),
            "a round of drand's quicknet with its true time",
        );
    }

    pub(super) fn forget_tickets(&mut self) {
        (self.tickets, self.moved) = (Vec::new(), HashMap::new());
    }

    /// The beacon's value is the signed one of the announced round.
    fn beacon_is_named(&self, event: &DrawHeld) -> Result<(), BeaconError> {
        match (&self.beacon, &event.beacon) {
            (None, None) => Ok(()),
            (Some(named), Some(value)) if (&named.source, named.round) == (&value.source, value.round) => {
                draw::is_signed(named, value)
            }
            (Some(named), Some(value)) => Err(BeaconError::OtherRound {
                used: (value.round, value.source.clone()),
                announced: (named.round, named.source.clone()),
            }),
            (Some(_), None) => Err(BeaconError::Unused),
            (None, Some(_)) => Err(BeaconError::Unannounced),
        }
    }
}
