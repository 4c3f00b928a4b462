//! Books of a sale's seats, waits and calls. They are kept from the events, and share no code with the aggregate.

use std::collections::{BTreeMap, BTreeSet};

use usher_events::event::{CallOutcome, Event};
use usher_events::ids::{SeatId, ShowingId};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

/// A gain of seats: its position among the events, and its time.
type Gain = (usize, Timestamp);

#[derive(Default)]
struct Seats {
    venue: String,
    free: BTreeSet<SeatId>,
    /// The seats of each open call, by number.
    set_aside: BTreeMap<u32, usize>,
    gains: Vec<Gain>,
}

impl Seats {
    fn spare(&self) -> usize {
        self.free.len() - self.set_aside.values().sum::<usize>()
    }
}

struct Wait {
    seats: usize,
    passed_up: BTreeSet<ShowingId>,
    /// The position of the fan's last decline among the events.
    declined: usize,
    is_called: bool,
}

#[derive(Default)]
pub(super) struct Books {
    hall: Vec<SeatId>,
    showings: BTreeMap<ShowingId, Seats>,
    /// By venue and number.
    waits: BTreeMap<String, BTreeMap<u32, Wait>>,
    position: usize,
}

impl Books {
    pub(super) fn new(hall: Vec<SeatId>) -> Self {
        Self { hall, ..Self::default() }
    }

    /// The showings at `venue`, each with its free seats and the number of them that are not set aside.
    pub(super) fn showings_at(&self, venue: &str) -> impl Iterator<Item = (&ShowingId, Vec<SeatId>, usize)> {
        let showings = self.showings.iter().filter(move |(_, seats)| seats.venue == venue);
        showings.map(|(id, seats)| (id, seats.free.iter().cloned().collect(), seats.spare()))
    }

    /// The numbers that `showing` owes a call: the lowest ones whose parties fit.
    fn owed_calls(&self, showing: &ShowingId, now: Timestamp) -> Vec<u32> {
        let seats = &self.showings[showing];
        let Some((gain, _)) = seats.gains.last().filter(|(_, at)| now < at.plus_s(3_600)) else {
            return Vec::new();
        };

        let mut spare = seats.spare();
        let mut owed = Vec::new();
        for (number, wait) in self.waits.get(&seats.venue).into_iter().flatten() {
            if spare == 0 {
                break;
            }
            if !wait.is_called
                && wait.seats <= spare
                && wait.declined < *gain
                && !wait.passed_up.contains(showing)
            {
                spare -= wait.seats;
                owed.push(*number);
            }
        }
        owed
    }

    pub(super) fn check_nobody_is_owed_a_call(&self, now: Timestamp) {
        for showing in self.showings.keys() {
            assert_eq!(self.owed_calls(showing, now), [0; 0], "{showing} must call these numbers");
        }
    }

    pub(super) fn record(&mut self, event: &Event) {
        self.position += 1;
        self.record_seats(event);

        match event {
            Event::VenueWaitStarted(event) => {
                let seats = event.party.seats as usize;
                let fitting = self.showings_at(&event.venue).filter(|(.., spare)| *spare >= seats);
                let passed_up = fitting.map(|(id, ..)| id.clone()).collect();
                let wait = Wait { seats, passed_up, declined: 0, is_called: false };
                self.waits.entry(event.venue.clone()).or_default().insert(event.number, wait);
            }
            Event::VisitorsCalled(event) => {
                let numbers = Vec::from_iter(event.called.iter().map(|called| called.number));
                assert_eq!(numbers, self.owed_calls(&event.showing, event.at), "{event:?}");

                for number in numbers {
                    let wait = self.waits.get_mut(&event.venue).unwrap().get_mut(&number).unwrap();
                    wait.is_called = true;
                    self.showings.get_mut(&event.showing).unwrap().set_aside.insert(number, wait.seats);
                }
            }
            Event::CallsEnded(event) => {
                for call in &event.calls {
                    let seats = self.showings.get_mut(&call.showing).unwrap();
                    assert!(seats.set_aside.remove(&call.number).is_some(), "{call:?} must be open");

                    let waits = self.waits.get_mut(&seats.venue).unwrap();
                    let wait = waits.remove(&call.number).unwrap();
                    if call.outcome == CallOutcome::Declined {
                        waits.insert(call.number, Wait { declined: self.position, is_called: false, ..wait });
                    }
                }
            }
            _ => {}
        }
    }

    fn record_seats(&mut self, event: &Event) {
        let gain = (self.position, event.at());
        for showing in showings_in(event) {
            let venue = showing.venue.clone().unwrap();
            let free = self.hall.iter().cloned().collect();
            self.showings.insert(
                showing.showing.clone(),
                Seats { venue, free, gains: vec![gain], ..Seats::default() },
            );
        }

        for (showing, ids, state) in event.seats() {
            let seats = self.showings.get_mut(showing).unwrap();
            if state != SeatState::Free {
                seats.free.retain(|seat| !ids.contains(seat));
                let waits = self.waits.get_mut(&seats.venue).into_iter().flat_map(BTreeMap::values_mut);
                for wait in waits.filter(|wait| wait.seats > seats.free.len()) {
                    wait.passed_up.remove(showing);
                }
                continue;
            }
            seats.free.extend(ids.iter().cloned());
            if seats.gains.last() != Some(&gain) {
                seats.gains.push(gain);
            }
        }

        // Withheld seats count from their release.
        if let Event::SeatsBlocked(withheld) = event {
            self.showings.get_mut(&withheld.showing).unwrap().gains.pop();
        }
    }
}
