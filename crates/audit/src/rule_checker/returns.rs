//! Checks blocked seats: those that staff block, those that go on sale later, and returned seats that the
//! policy withholds.

use std::collections::{BTreeMap, BTreeSet};

use hashbrown::HashSet;
use usher_events::event::{SeatsBlocked, SeatsUnblocked};
use usher_events::time::Timestamp;

use super::ViolationKind;
use super::check::{ActorKind, EventCheck, MAX_ITEMS_PER_EVENT};
use super::sale::SaleState;
use super::seats::{BLOCKED, FREE};

/// The `reason` of a block that withholds returned seats.
const WITHHELD_REASON: &str = "returned; on sale again after a random delay";

/// Seats that a timer will withhold or unblock, by showing index.
#[derive(Debug, Default)]
pub(super) struct SeatReturns {
    /// Blocked seats, keyed by the time at which a timer puts them on sale.
    scheduled_unblocks: BTreeMap<(Timestamp, u32), Vec<u32>>,
    /// The entries of `scheduled_unblocks` that are for withheld seats. Only these seats go on sale after the
    /// opening closes.
    withheld_keys: BTreeSet<(Timestamp, u32)>,
    /// For each showing, the seats that the current event frees from visitors' holds, and how many it frees
    /// from all holds, including the box office's.
    freed_by_showing: BTreeMap<u32, (Vec<u32>, usize)>,
    /// Free seats that a timer must withhold next.
    seats_to_withhold: BTreeMap<u32, Vec<u32>>,
}

impl SeatReturns {
    pub(super) fn has_pending(&self) -> bool {
        !self.seats_to_withhold.is_empty()
    }

    /// How many of a showing's free seats a timer must withhold.
    pub(super) fn pending_count(&self, showing: u32) -> usize {
        self.seats_to_withhold.get(&showing).map_or(0, Vec::len)
    }

    pub(super) fn unblock_at(&mut self, time: Timestamp, showing: u32, seats: &[u32]) {
        self.scheduled_unblocks.entry((time, showing)).or_default().extend(seats);
    }

    /// The seats of a showing that a timer puts on sale by `until`.
    pub(super) fn due_seats(&self, showing: u32, until: Timestamp) -> HashSet<u32> {
        let due = self
            .scheduled_unblocks
            .range(..=(until, u32::MAX))
            .filter(|((_, showing_index), _)| *showing_index == showing);
        due.flat_map(|(_, seats)| seats).copied().collect()
    }

    pub(super) fn remap_seats(&mut self, showing: u32, renumbered: impl Fn(&[u32]) -> Vec<u32>) {
        self.scheduled_unblocks.retain(|(_, showing_index), seats| {
            if *showing_index == showing {
                *seats = renumbered(seats);
            }
            !seats.is_empty()
        });
    }
}

impl SaleState {
    /// Returns the next seats that a timer must put on sale.
    pub(super) fn next_unblock(&self) -> Option<(&(Timestamp, u32), &Vec<u32>)> {
        let SeatReturns { scheduled_unblocks, withheld_keys, .. } = &self.returns;
        match self.is_closed() {
            true => withheld_keys.iter().find_map(|key| scheduled_unblocks.get_key_value(key)),
            false => scheduled_unblocks.first_key_value(),
        }
    }

    /// Makes seats free or blocked, and cancels their scheduled unblocking. Held and booked seats keep their
    /// holders.
    pub(super) fn set_unheld_seats(&mut self, showing: u32, seats: &[u32], holder: u32) {
        let shown = self.seats.showing_mut(showing);
        for seat in seats {
            if matches!(shown.holders[*seat as usize], FREE | BLOCKED) {
                shown.set_holder(&[*seat], holder);
            }
        }
        let seats: HashSet<u32> = seats.iter().copied().collect();
        self.returns
            .remap_seats(showing, |later| later.iter().copied().filter(|it| !seats.contains(it)).collect());
    }

    pub(super) fn on_seats_blocked(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &SeatsBlocked,
    ) -> Option<()> {
        let showing = self.seats.find(check, &event.showing)?;
        let shown = self.seats.showing(showing);
        let seats = shown.checked_indexes(check, &event.seats);
        let kept = shown.checked_indexes(check, &event.kept);
        check.require(shown.all_have_holder(&seats, FREE), "seats that are free");
        check.require(!seats.is_empty() || !kept.is_empty(), "at least one seat");

        if let Some(until) = event.until {
            self.check_withholding(check, event, showing, until);
        } else if check.actor_kind == ActorKind::Timer {
            self.check_service_block(check, event, showing);
        } else {
            check.require_actor(&[ActorKind::Operator]);
            check.validate_text(Some(&event.reason));
            let later = self.returns.due_seats(showing, Timestamp::MAX);
            check.require(
                kept.iter().all(|seat| {
                    later.contains(seat) || shown.is_serviced_for_other_reason(*seat, &event.reason)
                }),
                "`kept` seats that would go on sale later",
            );
        }

        let blocked = [seats.as_slice(), &kept].concat();
        self.set_unheld_seats(showing, &blocked, BLOCKED);
        self.seats.showing_mut(showing).set_block_reason(&blocked, &event.reason);
        let returns = &mut self.returns;
        returns.withheld_keys.retain(|key| returns.scheduled_unblocks.contains_key(key));
        if let Some(until) = event.until {
            returns.unblock_at(until, showing, &seats);
            returns.withheld_keys.insert((until, showing));
        }
        Some(())
    }

    fn check_withholding(
        &self,
        check: &mut EventCheck<'_>,
        event: &SeatsBlocked,
        showing: u32,
        until: Timestamp,
    ) {
        check.require_actor(&[ActorKind::Timer]);
        check.expect_field("reason", event.reason.as_str(), WITHHELD_REASON);
        check.expect_field("kept", event.kept.as_slice(), &[]);

        let pending =
            self.returns.seats_to_withhold.first_key_value().filter(|(first, _)| **first == showing);
        if let Some((_, seats)) = check.require_some(pending, "returned seats that the policy withholds") {
            let seats =
                self.seats.showing(showing).hall.seat_ids(&seats[..seats.len().min(MAX_ITEMS_PER_EVENT)]);
            check.expect_field("seats", &event.seats, &seats);
        }

        let inside = self.tickets.visit_deadlines.last().map(|(leave_by, _)| *leave_by);
        // Called visitors delay withheld seats only once they have entered.
        let admitted = self.tickets.entry_deadlines.iter().rfind(|(_, it)| self.waits.call_of(*it).is_none());
        let admitted = admitted.map(|(enter_by, _)| enter_by.plus_s(self.policy.stay_for_s));
        let earliest = inside.into_iter().chain(admitted).fold(check.at, Timestamp::max);
        if until <= earliest {
            check.report(ViolationKind::WithheldTooBriefly {
                showing: event.showing.clone(),
                until,
                earliest,
            });
        }
        let latest = earliest.plus_s(self.policy.return_within_s.unwrap_or(0));
        check.require(until <= latest, "a delay of at most `return_within_s`");
    }

    pub(super) fn on_seats_unblocked(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &SeatsUnblocked,
    ) -> Option<()> {
        let showing = self.seats.find(check, &event.showing)?;
        let shown = self.seats.showing(showing);
        let seats = shown.checked_indexes(check, &event.seats);
        check.require_actor(&[if event.by_hand { ActorKind::Operator } else { ActorKind::Timer }]);
        check.require(!seats.is_empty(), "at least one seat");

        if check.actor_kind != ActorKind::Timer {
            self.unblock_manually(check, showing, &seats);
            return Some(());
        }

        if self.service.frees_next(showing, &seats) {
            self.set_unheld_seats(showing, &seats, FREE);
            return Some(());
        }

        let due = self.returns.due_seats(showing, check.at);
        for seat in seats.iter().filter(|seat| !due.contains(*seat)) {
            check.report(ViolationKind::UnblockedEarly {
                showing: shown.id().clone(),
                seat: shown.hall.seat_id(*seat).clone(),
            });
        }

        let next = self.next_unblock().filter(|((_, showing_index), _)| *showing_index == showing);
        if let Some((_, next)) = check.require_some(next, "the seats that are next to go on sale") {
            check.expect_field(
                "seats",
                &event.seats,
                &shown.hall.seat_ids(&next[..next.len().min(MAX_ITEMS_PER_EVENT)]),
            );
        }

        self.set_unheld_seats(showing, &seats, FREE);
        Some(())
    }

    /// Records seats freed from a hold. Box office seats are never withheld, but count when deciding whether
    /// the showing was sold out.
    pub(super) fn record_freed_seats(&mut self, showing: u32, seats: &[u32], is_house: bool) {
        if self.policy.return_within_s.is_some() {
            let (of_visitors, count) = self.returns.freed_by_showing.entry(showing).or_default();
            of_visitors.extend(seats.iter().filter(|_| !is_house));
            *count += seats.len();
        }
    }

    pub(super) fn record_cancelled_seats(&mut self, showing: u32, seats: &[u32]) {
        self.returns.seats_to_withhold.entry(showing).or_default().extend(seats);
    }

    /// After each event, decides which seats are still to be withheld.
    pub(super) fn update_pending_returns(&mut self, at: Timestamp) {
        let applies = self.policy.return_within_s.is_some() && !self.is_closed();
        let SeatReturns { freed_by_showing, seats_to_withhold, .. } = &mut self.returns;
        while let Some((showing, (seats, count))) = freed_by_showing.pop_first() {
            let was_sold_out =
                self.seats.showing(showing).available_count(&self.policy, at, self.seats.ended) <= count;
            if was_sold_out {
                seats_to_withhold.entry(showing).or_default().extend(seats);
            }
        }
        seats_to_withhold.retain(|showing, seats| {
            let shown = self.seats.showing(*showing);
            seats.retain(|seat| shown.holders.get(*seat as usize) == Some(&FREE));
            applies && shown.is_on_sale(&self.policy, at, self.seats.ended) && !seats.is_empty()
        });
    }

    /// Checks that none of `seats` is a returned seat that should have been withheld first.
    pub(super) fn check_withheld(&self, check: &mut EventCheck<'_>, showing: u32, seats: &[u32]) {
        let (Some(pending), shown) =
            (self.returns.seats_to_withhold.get(&showing), self.seats.showing(showing))
        else {
            return;
        };
        for seat in seats.iter().filter(|seat| self.runs_timers() && pending.contains(seat)) {
            check.report(ViolationKind::NotWithheld {
                showing: shown.id().clone(),
                seat: shown.hall.seat_id(*seat).clone(),
            });
        }
    }
}
