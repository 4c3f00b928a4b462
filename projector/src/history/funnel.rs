//! How an opening went, as the analysts' first views count it. Over Postgres it is read from
//! their tables; `serve` has none, and keeps a tally beside the line.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::event::Event;
use usher_events::ids::{ShowingId, Ticket};
use usher_events::ledger::{self, Cause, Entry};
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, setup_events, writer_events};

use crate::memory_store::cow_map::CowMap;

/// How far a place in line got.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum FunnelStage {
    /// Into the lobby or the line.
    Joined,
    /// Its turn came.
    Admitted,
    /// Into the seat window.
    Entered,
    /// It held seats.
    Held,
    /// It booked, cancelled later or not.
    Booked,
}

impl FunnelStage {
    /// All, in order.
    pub const ALL: [Self; 5] = [Self::Joined, Self::Admitted, Self::Entered, Self::Held, Self::Booked];

    /// The stage that a ledger entry proves.
    pub(crate) fn from_entry(entry: &Entry<'_>) -> Option<Self> {
        match entry.cause {
            Cause::Held => Some(Self::Held),
            Cause::Booked { .. } => Some(Self::Booked),
            _ => None,
        }
    }
}

/// How an opening went so far.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningFunnel {
    /// How many places reached each of [`Stage::ALL`].
    pub funnel: [u64; 5],
    /// Refused commands by reason.
    pub refusals: BTreeMap<String, u64>,
    /// Seats that were booked and cancelled, by showing and the beginning of a minute.
    pub minutes: BTreeMap<(ShowingId, Timestamp), (u64, u64)>,
}

/// The course of an opening in memory.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct FunnelTracker {
    pub(crate) course: OpeningFunnel,
    /// Of those who were admitted: the crowd that only waits costs nothing.
    stages: CowMap<Ticket, FunnelStage>,
}

impl FunnelTracker {
    /// How far a ticket got that is there.
    pub(crate) fn stage(&self, ticket: &Ticket) -> FunnelStage {
        self.stages.get(ticket).copied().unwrap_or(FunnelStage::Joined)
    }

    pub(crate) fn record_event(&mut self, event: &Event) {
        match event {
            Event::VisitorJoined(_) => self.course.funnel[FunnelStage::Joined as usize] += 1,
            Event::TicketMoved(moved) => self.stages.insert(moved.to, self.stage(&moved.from)),
            Event::VisitorsAdmitted(_) => {
                event.tickets(|ticket| self.advance_to(*ticket, FunnelStage::Admitted))
            }
            Event::VisitorEntered(entered) => self.advance_to(entered.ticket, FunnelStage::Entered),
            sale_events!() => {
                ledger::entries(event, None).iter().for_each(|entry| self.record_sale(entry, event.at()))
            }
            Event::RefusalsCounted(refused) => {
                for (reason, count) in &refused.by_reason {
                    *self.course.refusals.entry(reason.clone()).or_default() += count;
                }
            }
            queue_events!() | setup_events!() | writer_events!() => {}
        }
    }

    fn record_sale(&mut self, entry: &Entry<'_>, at: Timestamp) {
        if let Some((ticket, stage)) = entry.ticket.zip(FunnelStage::from_entry(entry)) {
            self.advance_to(ticket, stage);
        }
        let (booked, cancelled) = entry.turnover();
        if let Some(showing) = entry.showing.filter(|_| booked + cancelled > 0) {
            let minute = self.minute_totals(showing, at);
            *minute = (minute.0 + booked as u64, minute.1 + cancelled as u64);
        }
    }

    fn advance_to(&mut self, ticket: Ticket, stage: FunnelStage) {
        if ticket != Ticket::HOUSE && self.stage(&ticket) < stage {
            self.stages.insert(ticket, stage);
            self.course.funnel[stage as usize] += 1;
        }
    }

    fn minute_totals(&mut self, showing: &ShowingId, at: Timestamp) -> &mut (u64, u64) {
        self.course.minutes.entry((showing.clone(), Timestamp(at.0 / 60_000 * 60_000))).or_default()
    }
}
