//! Where fans went without: which venue each visitor came for, what became of them, and when each venue sold out.
//!
//! The Dashboard, the SQL views, exports and the audit report all get their figures from this fold.

mod fans;
mod stock;
#[cfg(test)]
mod tests;
mod waits;

use std::collections::{BTreeMap, HashMap};

use serde::{Deserialize, Serialize};

pub use self::fans::{Fan, FanOutcome, FanStep, fan_steps};
pub use self::stock::{PlanStock, ShowingStock, Stock, changed_showings};
pub use self::waits::{Call, RecordTime, Wait, WaitHistory, WaitOutcome};
use crate::event::Event;
use crate::ids::Ticket;
use crate::metadata::Metadata;
use crate::time::Timestamp;
use crate::venues::{name_key, showings_in};

/// A venue's [`name_key`]. `None` stands for fans who stated no venue, and for showings that name none.
pub type VenueKey = Option<String>;

/// The fans who wait for each venue. A venue for which nobody waits is left out.
pub type WaitingFans = BTreeMap<VenueKey, Waiting>;

/// The fans who wait for one venue, including those who are being called.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Waiting {
    /// How many they are.
    pub fans: u64,
    /// How many seats they want together.
    pub seats: u64,
}

/// A valid record of an opening.
#[derive(Debug, Clone, Copy)]
pub struct DemandRecord<'a> {
    /// The record's offset in its partition.
    pub offset: u64,
    /// The record's event.
    pub event: &'a Event,
    /// What the sender stated.
    pub metadata: &'a Metadata,
    /// Whether a visitor sent the command.
    pub by_visitor: bool,
}

/// The demand for one venue.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct VenueDemand {
    /// The venue as its first showing spelled it.
    pub name: Option<String>,
    /// The latest region that one of its showings named.
    pub region: Option<String>,
    /// When it first had no seat left to book; see [`Stock::is_sold_out`].
    pub sold_out_at: Option<Timestamp>,
    /// The seats that its waiting fans want together.
    pub seats_wanted: i64,
    fans: [i64; FanOutcome::ALL.len()],
}

impl VenueDemand {
    /// How many of the fans who came for this venue have `outcome`.
    pub fn fans(&self, outcome: FanOutcome) -> i64 {
        self.fans[outcome as usize]
    }
}

/// The demand in one opening.
///
/// A projection may start from only the `fans` and `stock` that its next records concern. `venues` and `waits` then
/// hold the changes that those records make.
#[derive(Debug, Clone, Default)]
pub struct Demand {
    /// Visitors by their current queue ticket. A missing one has done nothing but queue.
    pub fans: HashMap<Ticket, Fan>,
    /// The seats that are left to book.
    pub stock: Stock,
    /// The figures of each venue. Every visitor who joined is counted in exactly one.
    pub venues: BTreeMap<VenueKey, VenueDemand>,
    /// Every wait and call, by the visitor's current queue ticket.
    pub waits: HashMap<Ticket, WaitHistory>,
}

impl Demand {
    /// Applies the opening's next record.
    pub fn apply(&mut self, record: &DemandRecord<'_>) {
        if matches!(record.event, Event::OpeningScheduled(_)) {
            self.venues.entry(None).or_default();
        }
        if matches!(record.event, Event::VisitorJoined(_)) {
            count(&mut self.venues, &Fan::default(), 1);
        }

        self.name_venues(record.event);
        self.detect_sell_outs(record.event);
        for (ticket, step) in fan_steps(record) {
            self.move_fan(ticket, &step);
        }
    }

    fn name_venues(&mut self, event: &Event) {
        for showing in showings_in(event) {
            let Some(name) = &showing.venue else { continue };
            let venue = self.venues.entry(Some(name_key(name))).or_default();

            venue.name.get_or_insert_with(|| name.clone());
            venue.region = showing.region.clone().or(venue.region.take());
        }
    }

    fn detect_sell_outs(&mut self, event: &Event) {
        for key in self.stock.apply(event) {
            let venue = self.venues.entry(Some(key.clone())).or_default();
            if venue.sold_out_at.is_none() && self.stock.is_sold_out(&key, event.at()) {
                venue.sold_out_at = Some(event.at());
            }
        }
    }

    fn move_fan(&mut self, ticket: Ticket, step: &FanStep<'_>) {
        let mut fan = self.fans.remove(&ticket).unwrap_or_default();

        count(&mut self.venues, &fan, -1);
        let changed = fan.apply(step, |showing| self.stock.showings.get(showing)?.venue.clone());
        count(&mut self.venues, &fan, 1);

        let mut history = self.waits.remove(&ticket).unwrap_or_default();
        history.update(changed);
        if !history.is_empty() {
            self.waits.insert(step.ticket_after(ticket), history);
        }
        if fan != Fan::default() {
            self.fans.insert(step.ticket_after(ticket), fan);
        }
    }
}

fn count(venues: &mut BTreeMap<VenueKey, VenueDemand>, fan: &Fan, change: i64) {
    let venue = venues.entry(fan.venue()).or_default();

    venue.fans[fan.outcome() as usize] += change;
    venue.seats_wanted += change * i64::from(fan.seats_wanted());
}
