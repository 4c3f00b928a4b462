//! Finds the seats that staff or a shop freed, and who did it. Seats that their holder gave up, or whose hold simply
//! expired, do not count.
//!
//! Seats that a timer freed do count if staff had cancelled the showing or shortened the hold.

use std::collections::HashMap;

use usher_events::event::Event;
use usher_events::ids::{HoldId, SeatId, ShowingId};
use usher_events::ledger::{Cause, Entry};

use super::{EventTime, History, is_staff};

/// Seats of one showing that were freed with one event.
#[derive(Debug)]
pub(crate) struct SeatRelease {
    pub(crate) when: EventTime,
    /// The actor header of whoever caused the seats to be freed.
    pub(crate) actor: Box<str>,
    pub(crate) showing: ShowingId,
    pub(crate) seats: Vec<SeatId>,
}

#[derive(Debug, Default)]
pub(super) struct SeatReleases {
    list: Vec<SeatRelease>,
    /// When and by whom each showing was last cancelled.
    cancellations: HashMap<ShowingId, (EventTime, Box<str>)>,
    /// For each hold that staff shortened, the actor who did it.
    shortened_by: HashMap<HoldId, Box<str>>,
}

impl History {
    /// Returns the releases in log order.
    pub(crate) fn seat_releases(&self) -> &[SeatRelease] {
        &self.releases.list
    }

    /// Records the cancellation of a showing or the release of its house seats. Call this before applying `event` to
    /// the halls.
    pub(super) fn record_showing_release(&mut self, when: EventTime, actor: &str, event: &Event) {
        let current = |id| self.halls.showing_at(self.halls.find(id)?).map(|shown| &shown.showing);
        if let Event::ShowingChanged(event) = event
            && event.showing.cancelled
            && current(&event.showing.showing).is_some_and(|before| !before.cancelled)
        {
            self.releases.cancellations.insert(event.showing.showing.clone(), (when, actor.into()));
        } else if let Event::HouseSeatsReleased(event) = event
            && let Some(before) = current(&event.showing.showing)
        {
            // Leave out house seats that the event also unblocks, because `record_release` records those.
            let new = event.showing.released.difference(&before.released);
            let seats = new.filter(|seat| !event.unblocked.contains(seat)).cloned().collect();
            let showing = event.showing.showing.clone();
            self.releases.list.push(SeatRelease { when, actor: actor.into(), showing, seats });
        }
    }

    /// Records the seat release that a ledger entry represents, if any, and tracks who shortened a hold's deadline.
    /// Call this before the entry is applied to `self.sales`.
    pub(super) fn record_release(&mut self, when: EventTime, actor: &str, entry: &Entry<'_>) {
        if let Some((hold, deadline)) = entry.hold.and_then(|id| self.sales.hold(&id)).zip(entry.deadline) {
            if deadline < hold.expires_at && is_staff(actor) {
                self.releases.shortened_by.insert(hold.id, actor.into());
            } else if deadline > hold.expires_at {
                self.releases.shortened_by.remove(&hold.id);
            }
        }

        // Seats that an exchange keeps are booked again in the event that cancels them, so they were never free.
        if matches!(entry.cause, Cause::Booked { .. }) {
            let same_event = self.releases.list.iter_mut().rev().take_while(|release| release.when == when);
            for release in same_event.filter(|release| Some(&release.showing) == entry.showing) {
                release.seats.retain(|seat| !entry.seats.contains(seat));
            }
        }

        if let Some((actor, showing)) = self.freed_by(actor, entry).zip(entry.showing) {
            let seats = entry.seats.to_vec();
            let release = SeatRelease { when, actor: actor.into(), showing: showing.clone(), seats };
            self.releases.list.push(release);
        }
    }

    /// Returns the staff member or shop that caused `entry` to free seats, if any.
    fn freed_by<'a>(&'a self, actor: &'a str, entry: &Entry<'_>) -> Option<&'a str> {
        let cancellation = || self.releases.cancellations.get(entry.showing?);
        match entry.cause {
            // A timer cancels bookings only when their showing was cancelled.
            Cause::Cancelled if actor.starts_with("timer:") => cancellation().map(|(_, by)| &**by),
            Cause::Unblocked
            | Cause::SwappedOut
            | Cause::Released
            | Cause::Cancelled
            | Cause::MovedFrom { .. } => is_staff(actor).then_some(actor),
            Cause::Expired => {
                let hold = self.sales.hold(&entry.hold?)?;
                let cancelled_by =
                    cancellation().filter(|(when, _)| *when > hold.created_at()).map(|(_, by)| by);
                cancelled_by.or(self.releases.shortened_by.get(&hold.id)).map(|by| &**by)
            }
            Cause::Blocked(_)
            | Cause::Held
            | Cause::Swapped
            | Cause::Extended
            | Cause::PaymentStarted
            | Cause::PaymentEnded
            | Cause::Booked { .. }
            | Cause::Paid(_)
            | Cause::MovedTo
            | Cause::Unbooked(_)
            | Cause::Refunded
            | Cause::RefundFailed { .. }
            | Cause::CheckedIn(_)
            | Cause::CheckInUndone(_)
            | Cause::CodeReplaced
            | Cause::ExchangeStarted(_)
            | Cause::ExchangeUndone => None,
        }
    }
}
