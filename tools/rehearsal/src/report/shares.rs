//! What a script and the signed-in fans got, beside the other fans.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::identity::{Group, Groups};
use crate::ledger::{Acknowledged, Ledger};
use crate::options::Options;

/// By what the visitors were told, so it needs no log.
#[derive(Debug, Serialize)]
pub(crate) struct Shares {
    /// How many numbers could take every seat: the seats divided by the limit per person.
    pub(super) first_numbers: u32,
    pub(super) groups: BTreeMap<Group, Share>,
}

#[derive(Debug, Default, Serialize)]
pub(super) struct Share {
    tried: u64,
    tickets: u64,
    in_draw: u64,
    first_numbers: u64,
    seats_held: u64,
    seats_booked: u64,
}

impl Shares {
    /// None if all visitors are alike.
    pub(crate) fn of(options: &Options, ledger: &Ledger) -> Option<Self> {
        if options.script == 0 && options.signed_in == 0 {
            return None;
        }
        let first_numbers = options.seats().div_ceil(options.max_seats().max(1).into());
        let (of, mut groups) = (Groups::new(options), BTreeMap::<Group, Share>::new());
        for visitor in 0..options.tickets() {
            groups.entry(of.of(visitor)).or_default().tried += 1;
        }
        for visitor in &ledger.in_lobby {
            groups.entry(of.of(*visitor)).or_default().in_draw += 1;
        }
        for (visitor, what) in &ledger.acknowledged {
            let share = groups.entry(of.of(*visitor)).or_default();
            match what {
                Acknowledged::Joined => share.tickets += 1,
                Acknowledged::Numbered(number) => share.first_numbers += u64::from(*number <= first_numbers),
                Acknowledged::Held { seats } => share.seats_held += seats.len() as u64,
                Acknowledged::Booked { seats } => share.seats_booked += seats.len() as u64,
                Acknowledged::Entered | Acknowledged::Released | Acknowledged::Left => {}
            }
        }
        Some(Self { first_numbers, groups })
    }

    /// The headings of [`Share::figures`].
    pub(super) fn headings(&self) -> [String; 6] {
        let first = format!("of first {}", self.first_numbers);
        ["tried", "tickets", "in the draw", &first, "seats held", "seats booked"].map(str::to_owned)
    }
}

impl Share {
    pub(super) fn figures(&self) -> [u64; 6] {
        [self.tried, self.tickets, self.in_draw, self.first_numbers, self.seats_held, self.seats_booked]
    }
}
