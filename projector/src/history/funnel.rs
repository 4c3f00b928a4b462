//! An opening's funnel statistics, counted as in the analytics views. With Postgres they are read from the
//! analytics tables; `usher serve` counts them in the queue view instead.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::event::Event;
use usher_events::ids::{ShowingId, Ticket};
use usher_events::ledger::{self, Cause, Entry};
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, setup_events, writer_events};

use crate::memory_store::cow_map::CowMap;

/// The furthest stage of the sale that a visitor reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum FunnelStage {
    /// The visitor joined the lobby or the queue.
    Joined,
    /// The visitor was admitted to the seat window.
    Admitted,
    /// The visitor entered the seat window.
    Entered,
    /// The visitor held seats.
    Held,
    /// The visitor booked, even if the booking was cancelled later.
    Booked,
}

impl FunnelStage {
    /// All stages, in funnel order.
    pub const ALL: [Self; 5] = [Self::Joined, Self::Admitted, Self::Entered, Self::Held, Self::Booked];

    /// Returns `Held` or `Booked` if `entry` records a new hold or booking.
    pub(crate) fn from_entry(entry: &Entry<'_>) -> Option<Self> {
        match entry.cause {
            Cause::Held => Some(Self::Held),
            Cause::Booked { .. } => Some(Self::Booked),
            _ => None,
        }
    }
}

/// An opening's funnel, refusal and sales statistics.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpeningFunnel {
    /// The number of visitors who reached each of [`FunnelStage::ALL`].
    pub funnel: [u64; 5],
    /// The number of refused commands, by reason.
    pub refusals: BTreeMap<String, u64>,
    /// The numbers of seats booked and cancelled, by showing and start of minute.
    pub minutes: BTreeMap<(ShowingId, Timestamp), (u64, u64)>,
}

/// Counts an opening's funnel statistics in memory.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct FunnelTracker {
    pub(crate) course: OpeningFunnel,
    /// The furthest stage of each admitted visitor. Those who only wait have no entry, to save memory.
    stages: CowMap<Ticket, FunnelStage>,
}

impl FunnelTracker {
    /// Returns the furthest stage of a ticket that is known to exist.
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
        if !ticket.is_reserved() && self.stage(&ticket) < stage {
            self.stages.insert(ticket, stage);
            self.course.funnel[stage as usize] += 1;
        }
    }

    fn minute_totals(&mut self, showing: &ShowingId, at: Timestamp) -> &mut (u64, u64) {
        self.course.minutes.entry((showing.clone(), Timestamp(at.0 / 60_000 * 60_000))).or_default()
    }
}
