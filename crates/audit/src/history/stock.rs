//! What each seat was when, and how many were for sale, held and sold: a replay of the ledger.

use std::sync::Arc;

use usher_events::event::{Event, HallChanged, HouseSeatsReleased, ShowingChanged};
use usher_events::ids::{SeatId, ShowingId};
use usher_events::ledger::Entry;
use usher_events::states::SeatState;
use usher_log::record::Offset;

use super::{History, Moment};
use crate::halls::{Hall, Halls, Shown};

/// The seats of an opening, or of one showing, from a moment on.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Stock {
    pub when: Moment,
    /// Neither blocked, nor the house's, nor in a cancelled showing. Withheld seats count, as they come back.
    pub for_sale: i64,
    pub held: i64,
    pub sold: i64,
}

impl Stock {
    /// Whether the last seat is sold.
    pub fn is_sold_out(&self) -> bool {
        self.for_sale > 0 && self.sold >= self.for_sale
    }

    fn add(&mut self, sign: i64, [for_sale, held, sold]: [bool; 3]) {
        self.for_sale += sign * i64::from(for_sale);
        self.held += sign * i64::from(held);
        self.sold += sign * i64::from(sold);
    }
}

#[derive(Debug)]
enum Change {
    /// The showing as it is from now on, and whether its seats begin anew.
    Showing(Box<Shown>, bool),
    /// Seats of its hall at that time, their new state, and whether the house has them.
    Seats(Box<[u32]>, SeatState, bool),
    /// Returned seats, which are blocked for a while.
    Withheld(Box<[u32]>),
}

/// Every change of seats, with the showing's place in the list.
#[derive(Debug, Default)]
pub(super) struct Changes(Vec<(Moment, u32, Change)>);

impl Changes {
    /// `halls` have seen the event, and `added` showings with it.
    pub(super) fn see(
        &mut self,
        when: Moment,
        event: &Event,
        entries: &[Entry<'_>],
        halls: &Halls,
        added: usize,
    ) {
        let mut shown = |at: u32, fresh| {
            self.0.extend(
                halls.shown(at).map(|shown| (when, at, Change::Showing(Box::new(shown.clone()), fresh))),
            );
        };
        (0..).take(halls.showings.len()).skip(halls.showings.len() - added).for_each(|at| shown(at, true));
        if let Event::ShowingChanged(ShowingChanged { showing, .. })
        | Event::HouseSeatsReleased(HouseSeatsReleased { showing, .. })
        | Event::HallChanged(HallChanged { showing, .. }) = event
            && let Some(at) = halls.find(&showing.showing)
        {
            shown(at, matches!(event, Event::HallChanged(HallChanged { fresh: true, .. })));
        }
        let find = |showing: &ShowingId, seats: &[SeatId]| {
            let at = halls.find(showing)?;
            let hall = &halls.shown(at)?.hall;
            Some((at, seats.iter().filter_map(|seat| hall.find(seat)).collect()))
        };
        self.0.extend(entries.iter().filter_map(|entry| {
            let (at, seats) = find(entry.showing?, entry.seats)?;
            Some((when, at, Change::Seats(seats, entry.state()?, entry.is_house())))
        }));
        if let Event::SeatsBlocked(event) = event {
            let withheld = event.until.and_then(|_| find(&event.showing, &event.seats));
            self.0.extend(withheld.map(|(at, seats)| (when, at, Change::Withheld(seats))));
            let kept = find(&event.showing, &event.kept);
            self.0
                .extend(kept.map(|(at, seats)| (when, at, Change::Seats(seats, SeatState::Blocked, false))));
        }
    }
}

#[derive(Debug, Clone, Copy)]
struct Seat {
    state: SeatState,
    is_house: bool,
    /// Whether only the house can hold it.
    is_kept: bool,
    is_withheld: bool,
}

/// One showing during a replay.
#[derive(Debug, Default, Clone)]
struct Replay {
    hall: Arc<Hall>,
    is_cancelled: bool,
    seats: Vec<Seat>,
}

impl Replay {
    /// Whether a seat is for sale, held and sold.
    fn counts(&self, seat: Seat) -> [bool; 3] {
        let is_taken = |state| seat.state == state && !seat.is_house && !self.is_cancelled;
        let (held, sold) = (is_taken(SeatState::Held), is_taken(SeatState::Booked));
        let is_left = seat.state == SeatState::Free || seat.is_withheld;
        [held || sold || is_left && !seat.is_kept && !self.is_cancelled, held, sold]
    }

    fn apply(&mut self, change: &Change, stock: &mut Stock) {
        match change {
            Change::Showing(shown, fresh) => {
                self.seats.iter().for_each(|seat| stock.add(-1, self.counts(*seat)));
                let free =
                    Seat { state: SeatState::Free, is_house: false, is_kept: false, is_withheld: false };
                let mut seats = vec![free; shown.hall.seats.len()];
                shown.hall.blocked.iter().for_each(|seat| seats[*seat as usize].state = SeatState::Blocked);
                for (seat, before) in seats.iter_mut().zip(self.in_hall(&shown.hall)).filter(|_| !fresh) {
                    *seat = Seat { is_kept: false, ..before.unwrap_or(*seat) };
                }
                shown.hall.kept(&shown.showing).for_each(|seat| seats[seat as usize].is_kept = true);
                *self = Self { hall: Arc::clone(&shown.hall), is_cancelled: shown.showing.cancelled, seats };
                self.seats.iter().for_each(|seat| stock.add(1, self.counts(*seat)));
            }
            Change::Seats(seats, state, is_house) => {
                self.update(seats, stock, |seat| Seat {
                    state: *state,
                    is_house: *is_house,
                    is_withheld: false,
                    ..seat
                });
            }
            Change::Withheld(seats) => self.update(seats, stock, |seat| Seat { is_withheld: true, ..seat }),
        }
    }

    fn update(&mut self, seats: &[u32], stock: &mut Stock, change: impl Fn(Seat) -> Seat) {
        for at in seats.iter().map(|seat| *seat as usize) {
            stock.add(-1, self.counts(self.seats[at]));
            self.seats[at] = change(self.seats[at]);
            stock.add(1, self.counts(self.seats[at]));
        }
    }

    /// Each seat of another hall, where this one has it.
    fn in_hall(&self, other: &Hall) -> impl Iterator<Item = Option<Seat>> {
        other.seats.iter().map(|seat| self.seats.get(self.hall.find(seat)? as usize).copied())
    }
}

impl History {
    /// Each change of the stock, of one showing or of all.
    pub fn stock(&self, only: Option<u32>) -> Vec<Stock> {
        let mut showings = vec![Replay::default(); self.halls.showings.len()];
        let (mut series, mut now) = (Vec::<Stock>::new(), Stock::default());
        for together in self.changes.0.chunk_by(|one, next| one.0 == next.0) {
            let before = now;
            for (_, at, change) in together.iter().filter(|(_, at, _)| only.is_none_or(|only| only == *at)) {
                showings[*at as usize].apply(change, &mut now);
            }
            if now != before {
                now.when = together[0].0;
                series.push(now);
            }
        }
        series
    }

    /// When the last seat was sold first.
    pub fn sold_out_at(&self) -> Option<Moment> {
        self.stock(None).iter().find(|stock| stock.is_sold_out()).map(|stock| stock.when)
    }

    /// What each seat of a showing's last hall was after the changes that are past.
    fn seats_after(&self, showing: u32, is_past: impl Fn(Moment) -> bool) -> Vec<SeatState> {
        let Some(shown) = self.halls.shown(showing) else { return Vec::new() };
        let (mut replay, past) =
            (Replay::default(), self.changes.0.iter().take_while(|(when, ..)| is_past(*when)));
        past.filter(|(_, at, _)| *at == showing)
            .for_each(|(.., change)| replay.apply(change, &mut Stock::default()));
        replay.in_hall(&shown.hall).map(|seat| seat.map_or(SeatState::Blocked, |seat| seat.state)).collect()
    }

    /// What each seat of a showing was before a position.
    pub fn seats_at(&self, showing: u32, position: Offset) -> Vec<SeatState> {
        self.seats_after(showing, |when| when.offset < position)
    }

    /// Whether the seat was for sale at a moment.
    pub fn is_for_sale(&self, showing: u32, seat: u32, at: Moment) -> bool {
        self.seats_after(showing, |when| when <= at)
            .get(seat as usize)
            .is_some_and(|state| *state != SeatState::Blocked)
    }
}
