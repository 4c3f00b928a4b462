//! Replays the seat ledger to find each seat's state at any time, and the numbers of seats for sale, held and
//! sold.

mod venue_seats;

use std::sync::Arc;

use usher_events::event::{Event, HallChanged, HouseSeatsReleased, ShowingChanged};
use usher_events::ids::{SeatId, ShowingId};
use usher_events::ledger::Entry;
use usher_events::plan::SeatKind;
use usher_events::states::SeatState;
use usher_log::record::Offset;

pub(crate) use self::venue_seats::VenueSeats;
use super::{EventTime, History};
use crate::deadlines;
use crate::halls::{Hall, Halls, ShowingState};

/// The seat counts of an opening or of one showing, valid from `when` until the next change.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct SeatCounts {
    pub when: EventTime,
    /// Number of seats that are not blocked, not house seats and not in a cancelled showing. Withheld seats
    /// count, because they go back on sale.
    pub for_sale: i64,
    pub held: i64,
    pub sold: i64,
}

impl SeatCounts {
    /// Returns whether there were seats for sale and all of them are sold.
    pub fn is_sold_out(&self) -> bool {
        self.for_sale > 0 && self.sold >= self.for_sale
    }

    fn add(&mut self, sign: i64, [for_sale, held, sold]: [bool; 3]) {
        self.for_sale += sign * i64::from(for_sale);
        self.held += sign * i64::from(held);
        self.sold += sign * i64::from(sold);
    }
}

/// The seats that were free and on public sale at one moment.
#[derive(Debug, Default)]
pub(crate) struct FreeSeats {
    pub(crate) all: usize,
    /// How many of them were reserved for wheelchair users.
    pub(crate) wheelchair_spaces: usize,
}

#[derive(Debug)]
enum SeatChange {
    /// A showing was added or changed. Contains its new version, and whether its seat states are reset.
    ShowingVersion(Box<ShowingState>, bool),
    /// Seats changed state. Contains their indexes in the hall at that time, their new state, and whether the
    /// box office holds them.
    SeatStates(Box<[u32]>, SeatState, bool),
    /// Returned seats that are temporarily blocked before going back on sale.
    Withheld(Box<[u32]>),
}

/// Every change of seat states, with its time and showing index.
#[derive(Debug, Default)]
pub(super) struct SeatChanges(Vec<(EventTime, u32, SeatChange)>);

impl SeatChanges {
    /// Records an event's seat changes. Apply the event to `halls` first; `added` is the number of showings
    /// that it added.
    pub(super) fn apply(
        &mut self,
        when: EventTime,
        event: &Event,
        entries: &[Entry<'_>],
        halls: &Halls,
        added: usize,
    ) {
        let mut shown = |at: u32, fresh| {
            self.0.extend(
                halls
                    .showing_at(at)
                    .map(|shown| (when, at, SeatChange::ShowingVersion(Box::new(shown.clone()), fresh))),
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
            let hall = &halls.showing_at(at)?.hall;
            Some((at, seats.iter().filter_map(|seat| hall.find(seat)).collect()))
        };
        self.0.extend(entries.iter().filter_map(|entry| {
            let (at, seats) = find(entry.showing?, entry.seats)?;
            Some((when, at, SeatChange::SeatStates(seats, entry.state()?, entry.is_house())))
        }));

        if let Event::SeatsBlocked(event) = event {
            let withheld = event.until.and_then(|_| find(&event.showing, &event.seats));
            self.0.extend(withheld.map(|(at, seats)| (when, at, SeatChange::Withheld(seats))));
            let kept = find(&event.showing, &event.kept);
            self.0.extend(
                kept.map(|(at, seats)| (when, at, SeatChange::SeatStates(seats, SeatState::Blocked, false))),
            );
        }
    }
}

#[derive(Debug, Clone, Copy)]
struct ReplayedSeat {
    state: SeatState,
    is_taken_by_house: bool,
    /// Whether only the box office may hold the seat.
    is_house_only: bool,
    is_withheld: bool,
}

/// The seat states of one showing during a replay.
#[derive(Debug, Default, Clone)]
struct ShowingReplay {
    hall: Arc<Hall>,
    is_cancelled: bool,
    seats: Vec<ReplayedSeat>,
}

impl ShowingReplay {
    /// Returns whether the seat counts as for sale, as held and as sold.
    fn count_flags(&self, seat: ReplayedSeat) -> [bool; 3] {
        let is_taken = |state| seat.state == state && !seat.is_taken_by_house && !self.is_cancelled;
        let held = is_taken(SeatState::Held);
        let sold = is_taken(SeatState::Booked);
        let is_left = seat.state == SeatState::Free || seat.is_withheld;
        [held || sold || is_left && !seat.is_house_only && !self.is_cancelled, held, sold]
    }

    fn apply(&mut self, change: &SeatChange, counts: &mut SeatCounts) {
        match change {
            SeatChange::ShowingVersion(shown, fresh) => {
                self.seats.iter().for_each(|seat| counts.add(-1, self.count_flags(*seat)));

                let free = ReplayedSeat {
                    state: SeatState::Free,
                    is_taken_by_house: false,
                    is_house_only: false,
                    is_withheld: false,
                };
                let mut seats = vec![free; shown.hall.seats.len()];
                shown.hall.blocked.iter().for_each(|seat| seats[*seat as usize].state = SeatState::Blocked);
                for (seat, before) in
                    seats.iter_mut().zip(self.seats_mapped_to(&shown.hall)).filter(|_| !fresh)
                {
                    *seat = ReplayedSeat { is_house_only: false, ..before.unwrap_or(*seat) };
                }
                shown
                    .hall
                    .house_seats(&shown.showing)
                    .for_each(|seat| seats[seat as usize].is_house_only = true);

                *self = Self { hall: Arc::clone(&shown.hall), is_cancelled: shown.showing.cancelled, seats };
                self.seats.iter().for_each(|seat| counts.add(1, self.count_flags(*seat)));
            }
            SeatChange::SeatStates(seats, state, is_house) => {
                self.update_seats(seats, counts, |seat| ReplayedSeat {
                    state: *state,
                    is_taken_by_house: *is_house,
                    is_withheld: false,
                    ..seat
                });
            }
            SeatChange::Withheld(seats) => {
                self.update_seats(seats, counts, |seat| ReplayedSeat { is_withheld: true, ..seat })
            }
        }
    }

    fn update_seats(
        &mut self,
        seats: &[u32],
        counts: &mut SeatCounts,
        change: impl Fn(ReplayedSeat) -> ReplayedSeat,
    ) {
        for at in seats.iter().map(|seat| *seat as usize) {
            counts.add(-1, self.count_flags(self.seats[at]));
            self.seats[at] = change(self.seats[at]);
            counts.add(1, self.count_flags(self.seats[at]));
        }
    }

    /// For each seat of `other`, returns the state of the same seat in this hall, or `None` if this hall
    /// lacks it.
    fn seats_mapped_to(&self, other: &Hall) -> impl Iterator<Item = Option<ReplayedSeat>> {
        other.seats.iter().map(|seat| self.seats.get(self.hall.find(seat)? as usize).copied())
    }
}

impl History {
    /// Returns the seat counts after each change, for the showing `only` or for all showings.
    pub fn seat_counts(&self, only: Option<u32>) -> Vec<SeatCounts> {
        let mut showings = vec![ShowingReplay::default(); self.halls.showings.len()];
        let mut series = Vec::<SeatCounts>::new();
        let mut now = SeatCounts::default();
        for same_event in self.seat_changes.0.chunk_by(|one, next| one.0 == next.0) {
            let before = now;
            for (_, at, change) in same_event.iter().filter(|(_, at, _)| only.is_none_or(|only| only == *at))
            {
                showings[*at as usize].apply(change, &mut now);
            }
            if now != before {
                now.when = same_event[0].0;
                series.push(now);
            }
        }
        series
    }

    /// Counts the seats of each showing that are not blocked. Withheld seats count, because they go back on sale. A
    /// showing whose sale has ended has given up the seats that nobody has.
    pub(super) fn capacities(&self) -> impl Iterator<Item = usize> {
        let mut showings = vec![ShowingReplay::default(); self.halls.showings.len()];
        for (_, at, change) in &self.seat_changes.0 {
            showings[*at as usize].apply(change, &mut SeatCounts::default());
        }

        showings.into_iter().zip(&self.halls.showings).map(|(replay, shown)| {
            let counts = |seat: &&ReplayedSeat| {
                let is_left = seat.state == SeatState::Free || seat.is_withheld;
                matches!(seat.state, SeatState::Held | SeatState::Booked)
                    || is_left && !shown.showing.sale_ended
            };
            replay.seats.iter().filter(counts).count()
        })
    }

    /// Counts the seats that were booked from the selected holds, in showings that are not cancelled.
    pub(crate) fn seats_booked_from(&self, is_selected: fn(&super::Hold) -> bool) -> i64 {
        let sold = self.sales.bookings.iter().filter(|booking| {
            let hold = self.sales.hold_by_index(booking.hold);
            is_selected(hold)
                && self.halls.showing_at(hold.showing).is_some_and(|shown| !shown.showing.cancelled)
        });
        sold.flat_map(|booking| booking.booked_seats()).map(|_| 1).sum()
    }

    /// Counts the seats that staff still hold.
    pub(crate) fn seats_held_by_staff(&self) -> i64 {
        let holds = self.sales.holds.iter().filter(|hold| hold.is_house() && hold.ended.is_none());
        holds.flat_map(super::Hold::seats).map(|_| 1).sum()
    }

    /// Returns when the opening first sold out.
    pub fn sold_out_at(&self) -> Option<EventTime> {
        self.seat_counts(None).iter().find(|counts| counts.is_sold_out()).map(|counts| counts.when)
    }

    /// Replays a showing's seat changes in order, and stops at the first whose time fails `is_past`.
    fn replay_showing(&self, showing: u32, is_past: impl Fn(EventTime) -> bool) -> ShowingReplay {
        let mut replay = ShowingReplay::default();
        let past = self.seat_changes.0.iter().take_while(|(when, ..)| is_past(*when));
        past.filter(|(_, at, _)| *at == showing)
            .for_each(|(.., change)| replay.apply(change, &mut SeatCounts::default()));
        replay
    }

    /// Counts the seats of all showings that were free and on public sale at `when`.
    pub(crate) fn free_seats_at(&self, when: EventTime) -> FreeSeats {
        let mut free = FreeSeats::default();
        let Some(policy) = self.policy_in_force(when) else { return free };
        for showing in (0..).take(self.halls.showings.len()) {
            let Some(version) = self.showing_at(showing, when) else { continue };
            if version.cancelled
                || version.sale_ended
                || !deadlines::allows_sale(policy, version.starts_at, when.at)
            {
                continue;
            }
            let ShowingReplay { hall, seats, .. } = self.replay_showing(showing, |changed| changed <= when);
            let reserves = deadlines::reserves_wheelchair_spaces(policy, version.starts_at, when.at);
            let kinds = hall.plan.as_ref().filter(|_| reserves == Some(true)).map(|plan| &plan.details.kinds);
            for (seat, id) in seats.iter().zip(&hall.seats) {
                if seat.state == SeatState::Free && !seat.is_house_only {
                    free.all += 1;
                    free.wheelchair_spaces +=
                        usize::from(kinds.and_then(|kinds| kinds.get(id)) == Some(&SeatKind::Wheelchair));
                }
            }
        }
        free
    }

    /// Returns the state of each seat in the showing's latest hall, after the changes for which `is_past` is
    /// true.
    fn seat_states_after(&self, showing: u32, is_past: impl Fn(EventTime) -> bool) -> Vec<SeatState> {
        let Some(shown) = self.halls.showing_at(showing) else { return Vec::new() };
        self.replay_showing(showing, is_past)
            .seats_mapped_to(&shown.hall)
            .map(|seat| seat.map_or(SeatState::Blocked, |seat| seat.state))
            .collect()
    }

    /// Returns the state of each seat of a showing just before the log offset `position`.
    pub fn seats_at(&self, showing: u32, position: Offset) -> Vec<SeatState> {
        self.seat_states_after(showing, |when| when.offset < position)
    }

    /// Returns whether the seat was for sale (not blocked) at `at`.
    pub fn is_for_sale(&self, showing: u32, seat: u32, at: EventTime) -> bool {
        self.seat_states_after(showing, |when| when <= at)
            .get(seat as usize)
            .is_some_and(|state| *state != SeatState::Blocked)
    }
}
