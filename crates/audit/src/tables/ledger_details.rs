//! Ledger data that the tables need and `History` does not store: check-ins by seat, the fares of cancelled
//! seats, when each refund was paid, and which seats are withheld.

use std::collections::{HashMap, HashSet};

use usher_events::event::{Event, RefundReason};
use usher_events::ids::{BookingId, CheckInId, HoldId, RefundId, SeatId, ShowingId};
use usher_events::ledger::{self, Cause, Entry};
use usher_events::prices::Fares;
use usher_events::time::Timestamp;

use crate::history::{EventTime, History};

#[derive(Debug)]
pub(super) struct CheckIn {
    pub(super) id: CheckInId,
    /// The door's number, from 1 in order of first use. Door names are not exported because they are free
    /// text.
    pub(super) door_number: usize,
    /// The current seats of the checked-in guests. Empty means the whole booking.
    pub(super) seats: Vec<SeatId>,
    pub(super) entered_at: Timestamp,
    pub(super) recorded_at: EventTime,
    pub(super) undone_at: Option<Timestamp>,
}

/// Seats that were cancelled together.
#[derive(Debug)]
pub(super) struct CancelledSeats {
    pub(super) at: Timestamp,
    pub(super) seats: Vec<SeatId>,
    pub(super) fares: Fares,
    /// The refund for the cancelled seats, or `None` if they were never paid for.
    pub(super) refund: Option<RefundId>,
}

/// Why a refund is due.
#[derive(Debug, Clone, Copy)]
pub(super) enum RefundCause {
    Cancelled,
    ShowingCancelled,
    /// A payment booked nothing. The refund reason is `None` if the showing was cancelled, which the log
    /// records as `too-late`.
    Unbooked(HoldId, Option<RefundReason>),
}

#[derive(Debug, Default)]
pub(super) struct LedgerDetails {
    pub(super) check_ins: HashMap<BookingId, Vec<CheckIn>>,
    pub(super) cancellations: HashMap<BookingId, Vec<CancelledSeats>>,
    /// Each hold's latest number of seats, including seats that a later change of hall removed.
    pub(super) hold_sizes: HashMap<HoldId, u32>,
    pub(super) refunds: Vec<(RefundId, Timestamp, RefundCause)>,
    pub(super) refund_paid_at: HashMap<RefundId, Timestamp>,
    pub(super) withheld_seats: HashMap<ShowingId, HashSet<SeatId>>,
    door_numbers: HashMap<Box<str>, usize>,
}

impl LedgerDetails {
    /// Applies an event, which must already be applied to `history`.
    pub(super) fn apply(&mut self, when: EventTime, event: &Event, history: &History) {
        if let Event::SeatsBlocked(event) = event {
            self.stop_withholding(&event.showing, &event.kept);
            if event.until.is_some() {
                self.withheld_seats
                    .entry(event.showing.clone())
                    .or_default()
                    .extend(event.seats.iter().cloned());
            }
        } else if let Event::HallChanged(event) = event
            && event.fresh
        {
            self.withheld_seats.remove(&event.showing.showing);
        }
        let mut vacated: &[SeatId] = &[];
        for entry in ledger::entries(event, None) {
            self.apply_entry(when, &entry, vacated, history);
            vacated = entry.seats;
        }
    }

    fn stop_withholding(&mut self, showing: &ShowingId, seats: &[SeatId]) {
        if let Some(withheld) = self.withheld_seats.get_mut(showing) {
            for seat in seats {
                withheld.remove(seat);
            }
        }
    }

    /// Applies a ledger entry. `vacated` has the previous entry's seats, which in a move are the seats that
    /// the booking left.
    fn apply_entry(
        &mut self,
        when: EventTime,
        entry: &Entry<'_>,
        vacated: &[SeatId],
        history: &History,
    ) -> Option<()> {
        let halls = &history.halls;
        match entry.cause {
            Cause::Unblocked => self.stop_withholding(entry.showing?, entry.seats),
            Cause::Held | Cause::Swapped => {
                self.hold_sizes.insert(entry.hold?, u32::try_from(entry.seats.len()).ok()?);
            }
            Cause::Cancelled => {
                self.cancellations.entry(entry.booking?).or_default().push(CancelledSeats {
                    at: when.at,
                    seats: entry.seats.to_vec(),
                    fares: entry.fares.restricted_to(entry.seats),
                    refund: entry.refund,
                });
                let is_showing_cancelled = halls.showing_at(halls.find(entry.showing?)?)?.showing.cancelled;
                let reason =
                    if is_showing_cancelled { RefundCause::ShowingCancelled } else { RefundCause::Cancelled };
                self.refunds.push((entry.refund?, when.at, reason));
            }
            Cause::Unbooked(reason) => {
                let shown = halls.showing_at(history.sales.hold(&entry.hold?)?.showing);
                let is_showing_cancelled =
                    reason == RefundReason::TooLate && shown.is_some_and(|it| it.showing.cancelled);
                let reason = RefundCause::Unbooked(entry.hold?, (!is_showing_cancelled).then_some(reason));
                self.refunds.push((entry.refund?, when.at, reason));
            }
            Cause::Refunded => {
                self.refund_paid_at.insert(entry.refund?, when.at);
            }
            Cause::RefundFailed { .. } => {
                self.refund_paid_at.remove(&entry.refund?);
            }
            Cause::CheckedIn(scan) => {
                let next = self.door_numbers.len() + 1;
                let check_in = CheckIn {
                    id: scan.check_in,
                    door_number: *self.door_numbers.entry(scan.door.into()).or_insert(next),
                    seats: entry.seats.to_vec(),
                    entered_at: scan.at,
                    recorded_at: when,
                    undone_at: None,
                };
                // Most bookings have only one check-in.
                self.check_ins.entry(entry.booking?).or_insert_with(|| Vec::with_capacity(1)).push(check_in);
            }
            Cause::CheckInUndone(scan) => {
                let mut known = self.check_ins.get_mut(&entry.booking?)?.iter_mut();
                known.find(|it| it.id == scan.check_in && it.undone_at.is_none())?.undone_at = Some(when.at);
            }
            Cause::MovedTo => {
                for seat in self.check_ins.get_mut(&entry.booking?)?.iter_mut().flat_map(|it| &mut it.seats) {
                    if let Some((_, new)) = vacated.iter().zip(entry.seats).find(|(old, _)| *old == seat) {
                        seat.clone_from(new);
                    }
                }
            }
            _ => {}
        }
        Some(())
    }

    pub(super) fn check_ins_of(&self, booking: &BookingId) -> &[CheckIn] {
        self.check_ins.get(booking).map_or(&[], Vec::as_slice)
    }
}
