//! The sequence of holders of each seat.

use super::{EventTime, History, HoldEnd};

/// A period during which one hold or booking had a seat.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SeatHolder {
    /// The hold's index in `Sales::holds`.
    pub hold: u32,
    pub from: EventTime,
    /// When the holder lost the seat, or `None` if they still have it.
    pub until: Option<EventTime>,
    /// When the seat was booked, if it was.
    pub booked: Option<EventTime>,
    pub how: SeatLossReason,
}

/// Why a holder lost a seat.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SeatLossReason {
    NotYet,
    GaveBack,
    RanOut,
    /// The holder swapped the seat for others.
    Swapped,
    Cancelled,
    /// Staff moved the booking to other seats.
    Moved,
}

impl History {
    /// Returns every holder of the seat, in chronological order.
    pub fn holders(&self, showing: u32, seat: u32) -> Vec<SeatHolder> {
        let mut all = self.all_holders(showing);
        if (seat as usize) < all.len() { all.swap_remove(seat as usize) } else { Vec::new() }
    }

    /// Returns the holders of every seat of a showing, by seat index.
    pub(crate) fn all_holders(&self, showing: u32) -> Vec<Vec<SeatHolder>> {
        let size = self.halls.showing_at(showing).map_or(0, |shown| shown.hall.seats.len());
        let mut all: Vec<Vec<SeatHolder>> = vec![Vec::new(); size];
        for (hold, hold_index) in self.sales.holds.iter().zip(0..).filter(|(hold, _)| hold.showing == showing)
        {
            for (nth, (span, end)) in (1..).zip(hold.spans_with_ends()) {
                for seat in &*span.seats {
                    let holders = &mut all[*seat as usize];
                    // A seat that was kept in a swap stays with the same holder.
                    let continues = holders.last().is_some_and(|last: &SeatHolder| {
                        last.hold == hold_index && last.until == Some(span.from)
                    });
                    if !continues {
                        let from = span.from;
                        let how = SeatLossReason::NotYet;
                        holders.push(SeatHolder { hold: hold_index, from, until: None, booked: None, how });
                    }

                    if let Some(holder) = holders.last_mut() {
                        (holder.until, holder.how) = (end, SeatLossReason::Swapped);
                        match hold.ended.filter(|_| nth == hold.spans.len()) {
                            Some((_, HoldEnd::Booked)) => {
                                (holder.booked, holder.until, holder.how) =
                                    (end, None, SeatLossReason::NotYet);
                            }
                            Some((_, HoldEnd::Expired)) => holder.how = SeatLossReason::RanOut,
                            Some((_, HoldEnd::Released)) => holder.how = SeatLossReason::GaveBack,
                            None if end.is_none() => holder.how = SeatLossReason::NotYet,
                            None => {}
                        }
                    }
                }
            }
        }

        for booking in &self.sales.bookings {
            if self.sales.hold_by_index(booking.hold).showing != showing {
                continue;
            }
            for stay in &booking.stays {
                let holders = &mut all[stay.seat as usize];
                if booking.late || stay.from != booking.when {
                    let hold = booking.hold;
                    let from = stay.from;
                    let booked = Some(stay.from);
                    holders.push(SeatHolder { hold, from, until: None, booked, how: SeatLossReason::NotYet });
                }

                let is_same_booking = |candidate: &&mut SeatHolder| {
                    candidate.hold == booking.hold && candidate.booked == Some(stay.from)
                };
                if let (Some((until, how)), Some(holder)) =
                    (stay.until, holders.iter_mut().find(is_same_booking))
                {
                    (holder.until, holder.how) = (Some(until), how);
                }
            }
        }

        all.iter_mut().for_each(|holders| holders.sort_by_key(|holder| holder.from));
        all
    }
}
