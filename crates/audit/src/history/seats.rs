//! Who had a seat when.

use super::{EventTime, History, HoldEnd};

/// One who had a seat for a while.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SeatHolder {
    /// The hold's place in the list.
    pub hold: u32,
    pub from: EventTime,
    /// None: still.
    pub until: Option<EventTime>,
    /// Since when it is paid for.
    pub booked: Option<EventTime>,
    pub how: SeatLossReason,
}

/// How somebody's time with a seat ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SeatLossReason {
    NotYet,
    GaveBack,
    RanOut,
    /// Took others instead.
    Swapped,
    Cancelled,
    /// Staff gave the booking others.
    Moved,
}

impl History {
    /// Everybody who had the seat, in order.
    pub fn holders(&self, showing: u32, seat: u32) -> Vec<SeatHolder> {
        let mut all = self.all_holders(showing);
        if (seat as usize) < all.len() { all.swap_remove(seat as usize) } else { Vec::new() }
    }

    /// The same for each seat of a showing.
    pub fn all_holders(&self, showing: u32) -> Vec<Vec<SeatHolder>> {
        let size = self.halls.showing_at(showing).map_or(0, |shown| shown.hall.seats.len());
        let mut all: Vec<Vec<SeatHolder>> = vec![Vec::new(); size];
        for (hold, hold_index) in self.sales.holds.iter().zip(0..).filter(|(hold, _)| hold.showing == showing)
        {
            for (span, end) in hold.spans_with_ends() {
                for seat in &*span.seats {
                    let holders = &mut all[*seat as usize];
                    // Who swapped, and kept this one, has it still.
                    let continues = holders.last().is_some_and(|last: &SeatHolder| {
                        last.hold == hold_index && last.until == Some(span.from)
                    });
                    if !continues {
                        let (from, how) = (span.from, SeatLossReason::NotYet);
                        holders.push(SeatHolder { hold: hold_index, from, until: None, booked: None, how });
                    }
                    if let Some(holder) = holders.last_mut() {
                        (holder.until, holder.how) = (end, SeatLossReason::Swapped);
                        match hold.ended.filter(|(ended, _)| Some(*ended) == end) {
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
                    let (hold, from, booked) = (booking.hold, stay.from, Some(stay.from));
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
