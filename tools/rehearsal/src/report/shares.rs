//! Compares the tickets and seats that the simulated bot, signed-in visitors and anonymous visitors got.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::identity::{GroupAssignment, VisitorGroup};
use crate::ledger::{Acknowledgement, ResponseLedger};
use crate::options::Options;

/// The tickets and seats that each visitor group got. It is computed from responses, so it needs no log.
#[derive(Debug, Serialize)]
pub(crate) struct GroupResults {
    /// The number of leading queue places that suffice to book every seat: the seat count divided by the
    /// limit per person.
    pub(super) first_numbers: u32,
    pub(super) groups: BTreeMap<VisitorGroup, GroupResult>,
}

#[derive(Debug, Default, Serialize)]
pub(super) struct GroupResult {
    tried: u64,
    tickets: u64,
    in_draw: u64,
    first_numbers: u64,
    seats_held: u64,
    seats_booked: u64,
}

impl GroupResults {
    /// Computes the results per group, or returns `None` if there is neither a bot nor signed-in fans.
    pub(crate) fn from_ledger(options: &Options, ledger: &ResponseLedger) -> Option<Self> {
        if options.script == 0 && options.signed_in == 0 {
            return None;
        }

        let first_numbers = options.seats().div_ceil(options.max_seats().max(1).into());
        let of = GroupAssignment::new(options);
        let mut groups = BTreeMap::<VisitorGroup, GroupResult>::new();
        for visitor in 0..options.total_tickets() {
            groups.entry(of.group_of(visitor)).or_default().tried += 1;
        }
        for visitor in &ledger.lobby_visitors {
            groups.entry(of.group_of(*visitor)).or_default().in_draw += 1;
        }

        for (visitor, acknowledgement) in &ledger.acknowledgements {
            let share = groups.entry(of.group_of(*visitor)).or_default();
            match acknowledgement {
                Acknowledgement::Joined => share.tickets += 1,
                Acknowledgement::NumberAssigned(number) => {
                    share.first_numbers += u64::from(*number <= first_numbers)
                }
                Acknowledgement::Held { seats } => share.seats_held += seats.len() as u64,
                Acknowledgement::Booked { seats } => share.seats_booked += seats.len() as u64,
                Acknowledgement::Entered | Acknowledgement::Released | Acknowledgement::Left => {}
            }
        }

        Some(Self { first_numbers, groups })
    }

    /// Returns the column headings for [`GroupResult::figures`].
    pub(super) fn headings(&self) -> [String; 6] {
        let first = format!("of first {}", self.first_numbers);
        ["tried", "tickets", "in the draw", &first, "seats held", "seats booked"].map(str::to_owned)
    }
}

impl GroupResult {
    pub(super) fn figures(&self) -> [u64; 6] {
        [self.tried, self.tickets, self.in_draw, self.first_numbers, self.seats_held, self.seats_booked]
    }
}
