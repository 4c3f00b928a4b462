//! Records each change of a hold, with its actor and the deadline that it set.

use std::sync::Arc;

use usher_events::ids::{HoldId, SeatId};
use usher_events::ledger::{Cause, Entry};
use usher_events::time::Timestamp;

use super::{EventTime, History, Hold};
use crate::halls::Hall;

#[derive(Debug)]
pub(crate) enum HoldChange {
    /// The hold was created or its seats were swapped. Contains the hall at that time and the new seats.
    SeatsChosen(Arc<Hall>, Box<[u32]>),
    Extended,
    PaymentStarted,
    PaymentFailed,
    Released,
}

#[derive(Debug)]
pub(crate) struct HoldRecord {
    hold: HoldId,
    pub(crate) when: EventTime,
    /// The actor header, or an empty string if the visitor made the change.
    pub(crate) actor: Box<str>,
    pub(crate) change: HoldChange,
    pub(crate) deadline: Option<Timestamp>,
}

impl HoldRecord {
    /// Returns the payment deadline if this record starts a slow payment, such as a bank transfer.
    pub(crate) fn payment_deadline(&self) -> Option<Timestamp> {
        self.deadline.filter(|_| matches!(self.change, HoldChange::PaymentStarted))
    }
}

impl History {
    pub(super) fn record_hold_change(
        &mut self,
        when: EventTime,
        actor: &str,
        entry: &Entry<'_>,
    ) -> Option<()> {
        let change = match entry.cause {
            Cause::Held | Cause::Swapped => {
                let hall = &self.halls.showing_at(self.halls.find(entry.showing?)?)?.hall;
                let seats = entry.seats.iter().filter_map(|seat| hall.find(seat));
                HoldChange::SeatsChosen(Arc::clone(hall), seats.collect())
            }
            Cause::Extended => HoldChange::Extended,
            Cause::PaymentStarted => HoldChange::PaymentStarted,
            Cause::PaymentEnded => HoldChange::PaymentFailed,
            Cause::Released => HoldChange::Released,
            _ => return None,
        };
        let actor = if actor.starts_with("visitor:") { "" } else { actor }.into();
        self.hold_log.push(HoldRecord { hold: entry.hold?, when, actor, change, deadline: entry.deadline });
        Some(())
    }

    pub(crate) fn hold_records(&self, hold: &Hold) -> impl Iterator<Item = &HoldRecord> {
        let first = self.hold_log.partition_point(|record| record.when.offset < hold.created_at().offset);
        let id = hold.id;
        let end = hold.ended.map_or(u64::MAX, |(when, _)| when.offset);
        let during = self.hold_log[first..].iter().take_while(move |record| record.when.offset <= end);
        during.filter(move |record| record.hold == id)
    }

    /// Returns each seat that a hold took or kept in a swap, in log order. It includes the seats of replaced plans.
    pub(crate) fn chosen_seats(&self) -> impl Iterator<Item = (&Hold, &SeatId, Timestamp)> {
        let choices = self.hold_log.iter().filter_map(|record| {
            let HoldChange::SeatsChosen(hall, seats) = &record.change else { return None };
            let hold = self.sales.hold(&record.hold)?;
            Some(seats.iter().map(move |seat| (hold, &hall.seats[*seat as usize], record.when.at)))
        });
        choices.flatten()
    }

    /// The record that set the hold's last deadline.
    pub(crate) fn last_deadline_record(&self, hold: &Hold) -> Option<&HoldRecord> {
        self.hold_records(hold).filter(|record| record.deadline.is_some()).last()
    }
}
