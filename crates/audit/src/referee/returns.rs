//! Blocked seats: those that staff block, those that go on sale later, and returns that the policy withholds.

use std::collections::{BTreeMap, BTreeSet};

use hashbrown::HashSet;
use usher_events::event::{SeatsBlocked, SeatsUnblocked};
use usher_events::time::Timestamp;

use super::Broken;
use super::check::{By, Check, MAX_MEMBERS};
use super::sale::Sale;
use super::seats::{BLOCKED, FREE};

/// The reason of a block that withholds returned seats.
const WITHHELD: &str = "returned; on sale again after a random delay";

/// Seats are listed by the index of their showing.
#[derive(Debug, Default)]
pub(super) struct Returns {
    /// Blocked seats, by when a timer puts them on sale.
    scheduled: BTreeMap<(Timestamp, u32), Vec<u32>>,
    /// The keys of `scheduled` that are returns. Only these go on sale after the close.
    withheld: BTreeSet<(Timestamp, u32)>,
    /// What the current event frees from visitors' holds, and how many seats from all holds.
    freed: BTreeMap<u32, (Vec<u32>, usize)>,
    /// Free seats that a timer must withhold next.
    pending: BTreeMap<u32, Vec<u32>>,
}

impl Returns {
    pub(super) fn has_pending(&self) -> bool {
        !self.pending.is_empty()
    }

    pub(super) fn unblock_at(&mut self, time: Timestamp, showing: u32, seats: &[u32]) {
        self.scheduled.entry((time, showing)).or_default().extend(seats);
    }

    /// The seats of a showing that a timer puts on sale by `until`.
    fn due(&self, showing: u32, until: Timestamp) -> HashSet<u32> {
        let due = self.scheduled.range(..=(until, u32::MAX)).filter(|((_, of), _)| *of == showing);
        due.flat_map(|(_, seats)| seats).copied().collect()
    }

    pub(super) fn renumber(&mut self, showing: u32, renumbered: impl Fn(&[u32]) -> Vec<u32>) {
        self.scheduled.retain(|(_, of), seats| {
            if *of == showing {
                *seats = renumbered(seats);
            }
            !seats.is_empty()
        });
    }
}

impl Sale {
    /// The next seats that a timer puts on sale.
    pub(super) fn next_unblock(&self) -> Option<(&(Timestamp, u32), &Vec<u32>)> {
        let Returns { scheduled, withheld, .. } = &self.returns;
        match self.is_closed() {
            true => withheld.iter().find_map(|key| scheduled.get_key_value(key)),
            false => scheduled.first_key_value(),
        }
    }

    /// Makes seats free or blocked for good. Held and booked ones stay with their holders.
    pub(super) fn replace_unheld(&mut self, showing: u32, seats: &[u32], holder: u32) {
        let shown = self.seats.shown_mut(showing);
        for seat in seats {
            if matches!(shown.holders[*seat as usize], FREE | BLOCKED) {
                shown.set(&[*seat], holder);
            }
        }
        let seats: HashSet<u32> = seats.iter().copied().collect();
        self.returns
            .renumber(showing, |later| later.iter().copied().filter(|it| !seats.contains(it)).collect());
    }

    pub(super) fn seats_blocked(&mut self, check: &mut Check<'_>, event: &SeatsBlocked) -> Option<()> {
        let showing = self.seats.find(check, &event.showing)?;
        let shown = self.seats.shown(showing);
        let (seats, kept) = (shown.indexes(check, &event.seats), shown.indexes(check, &event.kept));
        check.require(shown.all_are(&seats, FREE), "seats that are free");
        check.require(!seats.is_empty() || !kept.is_empty(), "at least one seat");
        if let Some(until) = event.until {
            self.check_withholding(check, event, showing, until);
        } else {
            check.actor(&[By::Operator]);
            check.text(Some(&event.reason));
            let later = self.returns.due(showing, Timestamp::MAX);
            check.require(
                kept.iter().all(|seat| later.contains(seat)),
                "`kept` seats that would go on sale later",
            );
        }
        self.replace_unheld(showing, &[seats.as_slice(), &kept].concat(), BLOCKED);
        let returns = &mut self.returns;
        returns.withheld.retain(|key| returns.scheduled.contains_key(key));
        if let Some(until) = event.until {
            returns.unblock_at(until, showing, &seats);
            returns.withheld.insert((until, showing));
        }
        Some(())
    }

    fn check_withholding(&self, check: &mut Check<'_>, event: &SeatsBlocked, showing: u32, until: Timestamp) {
        check.actor(&[By::Timer]);
        check.field("reason", event.reason.as_str(), WITHHELD);
        check.field("kept", event.kept.as_slice(), &[]);
        let pending = self.returns.pending.first_key_value().filter(|(first, _)| **first == showing);
        if let Some((_, seats)) = check.need(pending, "returned seats that the policy withholds") {
            let seats = self.seats.shown(showing).hall.ids(&seats[..seats.len().min(MAX_MEMBERS)]);
            check.field("seats", &event.seats, &seats);
        }
        let inside = self.tickets.leaving.last().map(|(leave_by, _)| *leave_by);
        let admitted =
            self.tickets.entering.last().map(|(enter_by, _)| enter_by.plus_s(self.policy.stay_for_s));
        let earliest = inside.into_iter().chain(admitted).fold(check.at, Timestamp::max);
        if until <= earliest {
            check.broke(Broken::WithheldTooBriefly { showing: event.showing.clone(), until, earliest });
        }
        let latest = earliest.plus_s(self.policy.return_within_s.unwrap_or(0));
        check.require(until <= latest, "a delay of at most `return_within_s`");
    }

    pub(super) fn seats_unblocked(&mut self, check: &mut Check<'_>, event: &SeatsUnblocked) -> Option<()> {
        let showing = self.seats.find(check, &event.showing)?;
        let shown = self.seats.shown(showing);
        let seats = shown.indexes(check, &event.seats);
        check.actor(&[if event.by_hand { By::Operator } else { By::Timer }]);
        check.require(!seats.is_empty(), "at least one seat");
        if check.by != By::Timer {
            self.unblock_by_hand(check, showing, &seats);
            return Some(());
        }
        let due = self.returns.due(showing, check.at);
        for seat in seats.iter().filter(|seat| !due.contains(*seat)) {
            check.broke(Broken::UnblockedEarly {
                showing: shown.id().clone(),
                seat: shown.hall.id(*seat).clone(),
            });
        }
        let next = self.next_unblock().filter(|((_, of), _)| *of == showing);
        if let Some((_, next)) = check.need(next, "the seats that are next to go on sale") {
            check.field("seats", &event.seats, &shown.hall.ids(&next[..next.len().min(MAX_MEMBERS)]));
        }
        self.replace_unheld(showing, &seats, FREE);
        Some(())
    }

    /// Seats of a hold are free again. The house's are never withheld, but they show that none was left.
    pub(super) fn note_freed(&mut self, showing: u32, seats: &[u32], is_house: bool) {
        if self.policy.return_within_s.is_some() {
            let (of_visitors, count) = self.returns.freed.entry(showing).or_default();
            of_visitors.extend(seats.iter().filter(|_| !is_house));
            *count += seats.len();
        }
    }

    pub(super) fn note_cancelled(&mut self, showing: u32, seats: &[u32]) {
        self.returns.pending.entry(showing).or_default().extend(seats);
    }

    /// After each event, decides which seats are still to be withheld.
    pub(super) fn review_returns(&mut self, at: Timestamp) {
        let applies = self.policy.return_within_s.is_some() && !self.is_closed();
        let Returns { freed, pending, .. } = &mut self.returns;
        while let Some((showing, (seats, count))) = freed.pop_first() {
            let was_sold_out = self.seats.shown(showing).left(&self.policy, at) <= count;
            if was_sold_out {
                pending.entry(showing).or_default().extend(seats);
            }
        }
        pending.retain(|showing, seats| {
            let shown = self.seats.shown(*showing);
            seats.retain(|seat| shown.holders.get(*seat as usize) == Some(&FREE));
            applies && shown.is_on_sale(&self.policy, at) && !seats.is_empty()
        });
    }

    /// Nobody gets a returned seat before it has been withheld.
    pub(super) fn check_withheld(&self, check: &mut Check<'_>, showing: u32, seats: &[u32]) {
        let (Some(pending), shown) = (self.returns.pending.get(&showing), self.seats.shown(showing)) else {
            return;
        };
        for seat in seats.iter().filter(|seat| self.runs_timers() && pending.contains(seat)) {
            check.broke(Broken::NotWithheld {
                showing: shown.id().clone(),
                seat: shown.hall.id(*seat).clone(),
            });
        }
    }
}
