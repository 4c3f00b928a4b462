//! Who had a seat when.

use super::{End, History, Moment};

/// One who had a seat for a while.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Holder {
    /// The hold's place in the list.
    pub hold: u32,
    pub from: Moment,
    /// None: still.
    pub until: Option<Moment>,
    /// Since when it is paid for.
    pub booked: Option<Moment>,
    pub how: Lost,
}

/// How somebody's time with a seat ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Lost {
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
    pub fn holders(&self, showing: u32, seat: u32) -> Vec<Holder> {
        let mut all = self.all_holders(showing);
        if (seat as usize) < all.len() { all.swap_remove(seat as usize) } else { Vec::new() }
    }

    /// The same for each seat of a showing.
    pub fn all_holders(&self, showing: u32) -> Vec<Vec<Holder>> {
        let size = self.halls.shown(showing).map_or(0, |shown| shown.hall.seats.len());
        let mut all: Vec<Vec<Holder>> = vec![Vec::new(); size];
        for (hold, at) in self.sales.holds.iter().zip(0..).filter(|(hold, _)| hold.showing == showing) {
            for (span, end) in hold.stretches() {
                for seat in &*span.seats {
                    let holders = &mut all[*seat as usize];
                    // Who swapped, and kept this one, has it still.
                    let goes_on = holders
                        .last()
                        .is_some_and(|last: &Holder| last.hold == at && last.until == Some(span.from));
                    if !goes_on {
                        let (from, how) = (span.from, Lost::NotYet);
                        holders.push(Holder { hold: at, from, until: None, booked: None, how });
                    }
                    if let Some(holder) = holders.last_mut() {
                        (holder.until, holder.how) = (end, Lost::Swapped);
                        match hold.ended.filter(|(ended, _)| Some(*ended) == end) {
                            Some((_, End::Booked)) => {
                                (holder.booked, holder.until, holder.how) = (end, None, Lost::NotYet);
                            }
                            Some((_, End::Expired)) => holder.how = Lost::RanOut,
                            Some((_, End::Released)) => holder.how = Lost::GaveBack,
                            None if end.is_none() => holder.how = Lost::NotYet,
                            None => {}
                        }
                    }
                }
            }
        }
        for booking in &self.sales.bookings {
            if self.sales.hold_of(booking.hold).showing != showing {
                continue;
            }
            for stay in &booking.stays {
                let holders = &mut all[stay.seat as usize];
                if booking.late || stay.from != booking.when {
                    let (hold, from, booked) = (booking.hold, stay.from, Some(stay.from));
                    holders.push(Holder { hold, from, until: None, booked, how: Lost::NotYet });
                }
                let is_it = |it: &&mut Holder| it.hold == booking.hold && it.booked == Some(stay.from);
                if let (Some((until, how)), Some(holder)) = (stay.until, holders.iter_mut().find(is_it)) {
                    (holder.until, holder.how) = (Some(until), how);
                }
            }
        }
        all.iter_mut().for_each(|holders| holders.sort_by_key(|holder| holder.from));
        all
    }
}
