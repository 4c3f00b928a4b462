//! Which seats of a showing were on sale when, whoever had them.

use usher_events::event::Event;
use usher_events::plan::Showing;
use usher_events::states::SeatState;

use super::{History, Moment};
use crate::halls::{Hall, Halls, Shown};

/// One showing, followed through the acts, and through the halls that it had.
pub(super) struct OnSale<'a> {
    halls: &'a Halls,
    shown: &'a Shown,
    hall: Option<&'a Hall>,
    /// Of each seat of that hall.
    seats: Vec<bool>,
}

impl<'a> OnSale<'a> {
    pub(super) fn new(halls: &'a Halls, shown: &'a Shown) -> Self {
        Self { halls, shown, hall: None, seats: Vec::new() }
    }

    /// Takes note of an act; how many more seats are on sale after it.
    pub(super) fn see(&mut self, event: &Event) -> i64 {
        match event {
            Event::OpeningScheduled(event) => {
                event.showings.iter().map(|showing| self.seat(showing, true)).sum()
            }
            Event::ShowingAdded(event) => self.seat(&event.showing, true),
            Event::HallChanged(event) => self.seat(&event.showing, event.fresh),
            Event::SeatsBlocked(_)
            | Event::SeatsUnblocked(_)
            | Event::HouseSeatsReleased(_)
            | Event::BookingMoved(_) => self.change(event),
            _ => 0,
        }
    }

    fn seat(&mut self, showing: &Showing, fresh: bool) -> i64 {
        let hall = self.halls.hall(&showing.plan).filter(|_| showing.showing == self.shown.showing.showing);
        let Some(hall) = hall else { return 0 };
        let mut seats = vec![true; hall.seats.len()];
        hall.blocked.iter().for_each(|seat| seats[*seat as usize] = false);
        if !fresh {
            seats.iter_mut().zip(self.in_hall(hall)).for_each(|(now, was)| *now = was.unwrap_or(*now));
        }
        let count = |seats: &[bool]| seats.iter().copied().map(i64::from).sum::<i64>();
        let more = count(&seats) - count(&self.seats);
        (self.hall, self.seats) = (Some(hall), seats);
        more
    }

    fn change(&mut self, event: &Event) -> i64 {
        let mut more = 0;
        for (_, seats, state) in
            event.seats().into_iter().filter(|(of, ..)| **of == self.shown.showing.showing)
        {
            let now = state != SeatState::Blocked;
            for seat in seats.iter().filter_map(|seat| self.hall?.find(seat)) {
                more += i64::from(now) - i64::from(std::mem::replace(&mut self.seats[seat as usize], now));
            }
        }
        more
    }

    /// Of each seat of another hall, where this one has it.
    fn in_hall(&self, other: &Hall) -> impl Iterator<Item = Option<bool>> {
        other.seats.iter().map(|seat| Some(self.seats[self.hall?.find(seat)? as usize]))
    }
}

impl History {
    /// Whether each seat of a showing's last hall was on sale after the acts that are past.
    pub(super) fn on_sale(&self, showing: u32, is_past: impl Fn(Moment) -> bool) -> Vec<bool> {
        let Some(shown) = self.halls.shown(showing) else { return Vec::new() };
        let mut sale = OnSale::new(&self.halls, shown);
        for act in self.acts.iter().take_while(|act| is_past(act.when)) {
            sale.see(&act.event);
        }
        sale.in_hall(&shown.hall).map(|sold| sold == Some(true)).collect()
    }

    /// Whether the seat was for sale at a moment.
    pub fn is_for_sale(&self, showing: u32, seat: u32, at: Moment) -> bool {
        self.on_sale(showing, |when| when <= at).get(seat as usize) == Some(&true)
    }
}
