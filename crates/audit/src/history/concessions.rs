//! Records bookings that were confirmed below their price, and seats that were cancelled after their check-in.

use std::collections::HashMap;

use usher_events::ids::{BookingId, CheckInId, HoldId, SeatId};
use usher_events::ledger::{Cause, Entry};
use usher_events::plan::Money;
use usher_events::prices::Fares;
use usher_events::time::Timestamp;

use super::{EventTime, History};

/// A booking whose confirmation stated less than its seats cost.
#[derive(Debug)]
pub(crate) struct Underpayment {
    pub(crate) booking: BookingId,
    /// The seats below their price. The amounts are for these seats only.
    pub(crate) seats: Vec<SeatId>,
    pub(crate) paid: Money,
    pub(crate) price: Money,
}

/// Seats that were cancelled although their guests had been checked in.
#[derive(Debug)]
pub(crate) struct CancelledAfterCheckIn {
    pub(crate) booking: BookingId,
    pub(crate) when: EventTime,
    /// Who cancelled the seats or, if the visitor did, who had made that possible by undoing the check-in.
    pub(crate) actor: Box<str>,
    pub(crate) seats: Vec<SeatId>,
}

#[derive(Debug)]
struct CheckIn {
    id: CheckInId,
    /// The seats that were checked in. Empty for the whole booking.
    seats: Vec<SeatId>,
    undone_by: Option<Box<str>>,
}

impl CheckIn {
    fn covers(&self, seat: &SeatId) -> bool {
        self.seats.is_empty() || self.seats.contains(seat)
    }
}

#[derive(Debug, Default)]
pub(crate) struct Concessions {
    pub(crate) underpayments: Vec<Underpayment>,
    pub(crate) cancellations: Vec<CancelledAfterCheckIn>,
    /// The fares of holds that have not been booked, unless they are the plan's.
    pub(super) quoted: HashMap<HoldId, Fares>,
    check_ins: HashMap<BookingId, Vec<CheckIn>>,
}

impl Concessions {
    /// Returns whether a booking has a check-in that was not undone.
    pub(crate) fn is_checked_in(&self, booking: &BookingId) -> bool {
        self.check_ins.get(booking).into_iter().flatten().any(|check_in| check_in.undone_by.is_none())
    }

    fn check_ins_mut(&mut self, entry: &Entry<'_>) -> impl Iterator<Item = &mut CheckIn> + use<'_> {
        entry.booking.and_then(|booking| self.check_ins.get_mut(&booking)).into_iter().flatten()
    }

    fn record_cancellation(&mut self, when: EventTime, actor: &str, entry: &Entry<'_>) -> Option<()> {
        let booking = entry.booking?;
        let used = self.check_ins.get(&booking)?.iter();
        let used = Vec::from_iter(used.filter(|it| entry.seats.iter().any(|seat| it.covers(seat))));
        let undone_by = used.last()?.undone_by.as_deref();
        let seats = entry.seats.iter().filter(|seat| used.iter().any(|it| it.covers(seat)));
        self.cancellations.push(CancelledAfterCheckIn {
            booking,
            when,
            actor: undone_by.filter(|_| actor.starts_with("visitor:")).unwrap_or(actor).into(),
            seats: seats.cloned().collect(),
        });
        Some(())
    }
}

impl History {
    /// Applies the ledger entries of one event.
    pub(super) fn record_concessions(&mut self, when: EventTime, actor: &str, entries: &[Entry<'_>]) {
        let mut vacated: &[SeatId] = &[];
        for entry in entries {
            let concessions = &mut self.concessions;
            match (entry.cause, entry.hold, entry.booking) {
                (Cause::Held | Cause::Swapped, Some(hold), _) if entry.fares.is_empty() => {
                    concessions.quoted.remove(&hold);
                }
                (Cause::Held | Cause::Swapped, Some(hold), _) => {
                    concessions.quoted.insert(hold, entry.fares.clone());
                }
                (Cause::Booked { .. }, Some(hold), _) => {
                    let quoted = concessions.quoted.remove(&hold).unwrap_or_default();
                    let found = self.find_underpayment(entry, &quoted);
                    self.concessions.underpayments.extend(found);
                }
                (Cause::CheckedIn(scan), _, Some(booking)) => {
                    let check_in =
                        CheckIn { id: scan.check_in, seats: entry.seats.to_vec(), undone_by: None };
                    let missed = self.cancellations_since(booking, scan.at, &check_in);
                    self.concessions.cancellations.extend(missed);
                    self.concessions.check_ins.entry(booking).or_default().push(check_in);
                }
                (Cause::CheckInUndone(scan), ..) => {
                    let undone = concessions.check_ins_mut(entry).filter(|it| it.id == scan.check_in);
                    undone.for_each(|check_in| check_in.undone_by = Some(actor.into()));
                }
                (Cause::MovedFrom { .. }, ..) => vacated = entry.seats,
                (Cause::MovedTo, ..) => {
                    for seat in concessions.check_ins_mut(entry).flat_map(|check_in| &mut check_in.seats) {
                        if let Some((_, new)) = vacated.iter().zip(entry.seats).find(|(old, _)| *old == seat)
                        {
                            seat.clone_from(new);
                        }
                    }
                }
                // A timer cancels bookings only when their showing was cancelled, and then it cancels all of them.
                (Cause::Cancelled, ..) if !actor.starts_with("timer:") => {
                    concessions.record_cancellation(when, actor, entry);
                }
                _ => {}
            }
        }
    }

    /// Returns the cancellations between a scan at an offline door and the upload of its check-in.
    fn cancellations_since(
        &self,
        id: BookingId,
        scanned_at: Timestamp,
        check_in: &CheckIn,
    ) -> Vec<CancelledAfterCheckIn> {
        let Some(booking) = self.sales.booking(&id) else { return Vec::new() };
        let showing = self.sales.hold_by_index(booking.hold).showing;
        let is_known = |when| self.concessions.cancellations.iter().any(|known| known.when == when);
        let since = booking
            .cancelled
            .iter()
            .filter(|it| it.when.at > scanned_at && !it.actor.starts_with("timer:") && !is_known(it.when));
        let found = since.map(|cancelled| {
            let seats = self.halls.seat_ids(showing, &cancelled.seats).into_iter();
            let seats = seats.filter(|seat| check_in.covers(seat)).cloned().collect();
            CancelledAfterCheckIn { booking: id, when: cancelled.when, actor: cancelled.actor.clone(), seats }
        });
        found.filter(|it| !it.seats.is_empty()).collect()
    }

    /// Compares a confirmation with the hold's prices, or with the current prices where those are lower.
    fn find_underpayment(&self, confirmed: &Entry<'_>, quoted: &Fares) -> Option<Underpayment> {
        if confirmed.fares == quoted {
            return None;
        }
        let shown = self.halls.showing_at(self.halls.find(confirmed.showing?)?)?;
        let plan_price = |seat: &SeatId| shown.hall.plan_price(seat);
        let underpaid = |seats: &[SeatId]| {
            let mut price = quoted.total(seats, plan_price)?;
            let current = shown.hall.cost(seats, quoted, &shown.showing.prices);
            price.amount = price.amount.min(current.unwrap_or(u64::MAX));
            let paid = confirmed.fares.total(seats, plan_price)?;
            (paid.amount < price.amount).then_some((paid, price))
        };
        // A shop may divide the full price among the seats in its own way.
        underpaid(confirmed.seats)?;
        let seats = Vec::from_iter(
            confirmed.seats.chunks(1).filter(|seat| underpaid(seat).is_some()).flatten().cloned(),
        );
        let (paid, price) = underpaid(&seats)?;
        Some(Underpayment { booking: confirmed.booking?, seats, paid, price })
    }
}
