//! Finds seats that were booked in two showings in one hall at one time, in one opening or across openings.
//!
//! Partitions are read in any order, so this records from when to when each showing was in its hall and each seat was
//! booked, and compares those spans whenever all partitions have been read to their ends.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use hashbrown::{HashMap, HashSet};
use usher_events::event::{BookingConfirmed, Event};
use usher_events::halls::{HallKey, Period, is_overlap};
use usher_events::ids::{BookingId, OpeningId, PlanName, SeatId, ShowingId};
use usher_events::states::ARCHIVED_AFTER_S;
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, setup_events, writer_events};
use usher_log::Partition;
use usher_log::record::Offset;

use super::check::saturating_u32;
use super::timetable::{Slot, Timetable};
use super::{MAX_CLOCK_SKEW_S, RecordedEvent, ShowingRef, Violation, ViolationKind};

/// The end of a span that has not ended.
const ONGOING: Timestamp = Timestamp::MAX;

/// A span of an opening's log.
#[derive(Debug, Clone, Copy)]
struct Span {
    from: Timestamp,
    /// The record that began the span.
    offset: Offset,
    until: Timestamp,
}

impl Span {
    fn starting_with(recorded: RecordedEvent<'_>) -> Self {
        Self { from: recorded.event.at(), offset: recorded.offset, until: ONGOING }
    }

    fn intersect(self, other: Self) -> Option<Self> {
        let later = if self.offset < other.offset { other } else { self };
        let common = Self { until: self.until.min(other.until), ..later };
        (common.from < common.until).then_some(common)
    }
}

/// What a showing takes of a hall. A writer of 0.10.0 or later checks it against all other openings when it grows.
#[derive(Debug, PartialEq)]
struct Place {
    hall: HallKey,
    period: Period,
    plan: PlanName,
    is_shared: bool,
}

#[derive(Debug)]
struct Placement {
    place: Place,
    span: Span,
    is_by_earlier_release: bool,
}

/// One seat of one booking. There are millions, so it has numbers in place of ids.
#[derive(Debug)]
struct Sale {
    seat: u32,
    booking: u32,
    span: Span,
}

#[derive(Debug, Default)]
struct ShowingSales {
    is_of_earlier_release: bool,
    placements: Vec<Placement>,
    sales: Vec<Sale>,
}

impl ShowingSales {
    /// Earlier releases accepted overlaps, and without an end nobody knows whether there was one.
    fn place_of(&self, slot: &Slot) -> Option<Place> {
        (slot.ends_at.is_some() || !self.is_of_earlier_release).then(|| Place {
            hall: slot.key.clone(),
            period: slot.period.clone(),
            plan: slot.plan.clone(),
            is_shared: slot.is_shared,
        })
    }
}

#[derive(Debug, Default)]
struct OpeningSales {
    partition: Partition,
    timetable: Timetable,
    showings: HashMap<ShowingId, ShowingSales>,
    is_closed: bool,
    /// The latest of the close and the ends of the showings.
    over_at: Timestamp,
}

/// A sale during one placement of its showing.
struct Claim<'a> {
    showing: &'a ShowingRef,
    partition: Partition,
    placement: &'a Placement,
    booking: u32,
    span: Span,
}

enum Verdict {
    Separate,
    /// The record that separates the two may be in a part of the log that has not been read.
    Undecided,
    SoldTwice,
}

/// The showings and booked seats of every hall.
#[derive(Debug, Default)]
pub(crate) struct HallSales {
    openings: HashMap<OpeningId, OpeningSales>,
    /// The showings that are or were in each hall.
    halls: BTreeMap<HallKey, BTreeSet<ShowingRef>>,
    /// The halls that may have a double sale which has not been reported.
    unchecked_halls: BTreeSet<HallKey>,
    seat_numbers: HashMap<SeatId, u32>,
    seat_ids: Vec<SeatId>,
    /// The old and the new booking of each exchange across openings. Both exist for a moment, for the same guests.
    exchanges: HashSet<(u32, u32)>,
    /// The time of the latest record that has been read.
    read_until: HashMap<Partition, Timestamp>,
    reported: BTreeSet<(u32, [ShowingRef; 2])>,
}

/// Bookings are only compared, and a collision hides at most one sale.
fn booking_number(opening: &OpeningId, booking: BookingId) -> u32 {
    let mut hasher = DefaultHasher::new();
    (opening, booking).hash(&mut hasher);
    u32::try_from(hasher.finish() >> 32).unwrap_or_default()
}

impl HallSales {
    pub(crate) fn record_progress(&mut self, partition: Partition, at: Timestamp) {
        let until = self.read_until.entry(partition).or_insert(at);
        *until = at.max(*until);
    }

    pub(crate) fn apply(&mut self, recorded: RecordedEvent<'_>, is_by_earlier_release: bool) {
        self.record_progress(recorded.partition, recorded.event.at());
        match recorded.event {
            Event::BookingConfirmed(event) => {
                self.book(recorded, &event.showing, event.booking, &event.seats);
                self.record_exchange(recorded.opening, event);
            }
            Event::BookingMoved(event) => {
                self.free(recorded, &event.showing, &event.left);
                self.book(recorded, &event.showing, event.booking, &event.taken);
            }
            Event::BookingCancelled(event) => self.free(recorded, &event.showing, &event.freed),
            Event::BookingExchanged(event) => {
                self.free(recorded, &event.old.showing, &event.old.freed);
                self.book(recorded, &event.new.showing, event.new.booking, &event.new.seats);
            }
            setup_events!() => self.place_showings(recorded, is_by_earlier_release),
            queue_events!() | sale_events!() | writer_events!() => {}
        }
    }

    fn record_exchange(&mut self, opening: &OpeningId, new: &BookingConfirmed) {
        if let Some(old) = &new.exchanged_from {
            let old = booking_number(&old.opening, old.booking);
            self.exchanges.insert((old, booking_number(opening, new.booking)));
        }
    }

    fn place_showings(&mut self, recorded: RecordedEvent<'_>, is_by_earlier_release: bool) {
        let at = recorded.event.at();
        let opening = self.openings.entry_ref(recorded.opening).or_default();
        opening.partition = recorded.partition;
        opening.is_closed |= matches!(recorded.event, Event::OpeningClosed(_));
        opening.over_at = opening.over_at.max(at);

        for id in opening.timetable.apply(recorded.opening, recorded.event) {
            let new = || ShowingSales { is_of_earlier_release: is_by_earlier_release, ..Default::default() };
            let showing = opening.showings.entry(id.clone()).or_insert_with(new);
            let place = opening.timetable.slots.get(&id).and_then(|slot| showing.place_of(slot));

            let current = showing.placements.last_mut().filter(|last| last.span.until == ONGOING);
            if current.as_ref().map(|it| &it.place) == place.as_ref() {
                continue;
            }
            if let Some(current) = current {
                current.span.until = at;
            }
            let Some(place) = place else { continue };

            opening.over_at = opening.over_at.max(place.period.end);
            self.unchecked_halls.insert(place.hall.clone());
            let listed = ShowingRef { opening: recorded.opening.clone(), showing: id };
            self.halls.entry(place.hall.clone()).or_default().insert(listed);
            showing.placements.push(Placement {
                place,
                span: Span::starting_with(recorded),
                is_by_earlier_release,
            });
        }
    }

    fn book(
        &mut self,
        recorded: RecordedEvent<'_>,
        showing: &ShowingId,
        booking: BookingId,
        seats: &[SeatId],
    ) {
        let opening = self.openings.get_mut(recorded.opening);
        let Some(showing) = opening.and_then(|it| it.showings.get_mut(showing)) else { return };

        let booking = booking_number(recorded.opening, booking);
        for seat in seats {
            let seat = self.seat_numbers.get(seat).copied().unwrap_or_else(|| {
                let number = saturating_u32(self.seat_ids.len());
                self.seat_ids.push(seat.clone());
                self.seat_numbers.insert(seat.clone(), number);
                number
            });
            showing.sales.push(Sale { seat, booking, span: Span::starting_with(recorded) });
        }

        let hall = showing.placements.last().map(|it| &it.place.hall);
        if let Some(hall) = hall.filter(|hall| !self.unchecked_halls.contains(*hall)) {
            self.unchecked_halls.insert(hall.clone());
        }
    }

    fn free(&mut self, recorded: RecordedEvent<'_>, showing: &ShowingId, seats: &[SeatId]) {
        let opening = self.openings.get_mut(recorded.opening);
        let Some(showing) = opening.and_then(|it| it.showings.get_mut(showing)) else { return };

        for seat in seats.iter().filter_map(|seat| self.seat_numbers.get(seat)) {
            if let Some(sale) = showing.sales.iter_mut().rfind(|sale| sale.seat == *seat) {
                sale.span.until = sale.span.until.min(recorded.event.at());
            }
        }
    }

    pub(super) fn timetables(&self) -> impl Iterator<Item = (&OpeningId, &Timetable)> {
        self.openings.iter().map(|(id, opening)| (id, &opening.timetable))
    }

    /// Whether any showing that has been read is or was in `hall` during `period`.
    pub(crate) fn is_used(&self, hall: &HallKey, period: &Period) -> bool {
        self.placements_in(hall).any(|(_, _, placement)| is_overlap(&placement.place.period, period))
    }

    fn placements_in<'a>(
        &'a self,
        hall: &'a HallKey,
    ) -> impl Iterator<Item = (&'a ShowingRef, &'a ShowingSales, &'a Placement)> {
        let showings = self.halls.get(hall).into_iter().flatten();
        let showings =
            showings.filter_map(|id| Some((id, self.openings.get(&id.opening)?.showings.get(&id.showing)?)));
        showings.flat_map(move |(id, showing)| {
            let in_hall = showing.placements.iter().filter(move |it| it.place.hall == *hall);
            in_hall.map(move |placement| (id, showing, placement))
        })
    }

    /// Returns the double sales that have not been reported. With `only`, it returns those that concern that opening,
    /// each at that opening's record.
    pub(super) fn take_violations(&mut self, only: Option<&OpeningId>) -> Vec<Violation> {
        let mut violations = Vec::new();
        for hall in std::mem::take(&mut self.unchecked_halls) {
            let (found, is_undecided) = self.check_hall(&hall, only);
            for (seat, mut showings, violation) in found {
                showings.sort();
                violations.extend(self.reported.insert((seat, showings)).then_some(violation));
            }
            self.unchecked_halls.extend(is_undecided.then_some(hall));
        }

        // A single opening is compared with the others later.
        if only.is_none() {
            self.forget_archived_openings();
        }
        violations.sort_by(|one, other| (&one.opening, one.offset).cmp(&(&other.opening, other.offset)));
        violations
    }

    /// Whether [`Self::take_violations`] has returned this double sale.
    pub(super) fn is_reported(&self, seat: &SeatId, mut showings: [ShowingRef; 2]) -> bool {
        showings.sort();
        self.seat_numbers.get(seat).is_some_and(|seat| self.reported.contains(&(*seat, showings)))
    }

    /// Also returns whether a verdict has to wait for more records.
    fn check_hall(
        &self,
        hall: &HallKey,
        only: Option<&OpeningId>,
    ) -> (Vec<(u32, [ShowingRef; 2], Violation)>, bool) {
        let mut found = Vec::new();
        let mut is_undecided = false;
        for (seat, mut claims) in self.contested_seats(hall) {
            claims.sort_by_key(|claim| (claim.span.from, claim.span.offset));
            for (nth, later) in claims.iter().enumerate() {
                let is_wanted = |earlier: &&Claim<'_>| {
                    only.is_none_or(|only| earlier.showing.opening == *only || later.showing.opening == *only)
                };
                let earlier = claims[..nth].iter().filter(is_wanted).find(|earlier| {
                    let verdict = self.compare(earlier, later);
                    is_undecided |= matches!(verdict, Verdict::Undecided);
                    matches!(verdict, Verdict::SoldTwice)
                });
                let Some(earlier) = earlier else { continue };

                let own =
                    if only.is_none_or(|only| later.showing.opening == *only) { later } else { earlier };
                let broken = ViolationKind::SeatSoldTwice {
                    seat: self.seat_ids[seat as usize].clone(),
                    first: earlier.showing.clone(),
                    second: later.showing.clone(),
                    since: later.span.from,
                };
                let violation =
                    Violation { offset: own.span.offset, opening: own.showing.opening.clone(), broken };
                found.push((seat, [earlier.showing.clone(), later.showing.clone()], violation));
            }
        }
        (found, is_undecided)
    }

    /// Returns the claims on each seat, once for each run of overlapping showings.
    fn contested_seats<'a>(&'a self, hall: &'a HallKey) -> Vec<(u32, Vec<Claim<'a>>)> {
        let mut placements = Vec::from_iter(self.placements_in(hall));
        placements.sort_by_key(|(_, _, placement)| placement.place.period.start);

        let mut occupied_until = Timestamp(i64::MIN);
        let runs = placements.chunk_by(|(_, _, earlier), (_, _, next)| {
            occupied_until = occupied_until.max(earlier.place.period.end);
            next.place.period.start < occupied_until
        });

        let mut contested = Vec::new();
        for run in runs.filter(|run| run.iter().any(|(showing, ..)| *showing != run[0].0)) {
            let mut by_seat = BTreeMap::<_, Vec<_>>::new();
            for &(showing, ShowingSales { sales, .. }, placement) in run {
                let partition = self.openings.get(&showing.opening).map_or(0, |it| it.partition);
                for Sale { seat, booking, span } in sales {
                    let claim = |span| Claim { showing, partition, placement, booking: *booking, span };
                    by_seat.entry(*seat).or_default().extend(span.intersect(placement.span).map(claim));
                }
            }
            contested.extend(by_seat);
        }
        contested
    }

    fn compare(&self, earlier: &Claim<'_>, later: &Claim<'_>) -> Verdict {
        let since = later.span.from;
        let until = earlier.span.until.min(later.span.until);
        // Only time that is still ahead can be sold.
        let [one, other] = [earlier, later].map(|claim| &claim.placement.place.period);
        let is_ahead = is_overlap(one, other) && since < one.end.min(other.end);
        let is_exchange =
            |old: &Claim<'_>, new: &Claim<'_>| self.exchanges.contains(&(old.booking, new.booking));
        if earlier.showing == later.showing
            || until <= since
            || !is_ahead
            || is_exchange(earlier, later)
            || is_exchange(later, earlier)
        {
            return Verdict::Separate;
        }

        let is_in_order = earlier.placement.span.from <= later.placement.span.from;
        let [first, second] = if is_in_order { [earlier, later] } else { [later, earlier] };
        if first.showing.opening == second.showing.opening || second.placement.is_by_earlier_release {
            return Verdict::SoldTwice;
        }

        // The second showing's writer asked the first one's. If both are honest, the first had given the seat up by then.
        if until <= since.plus_s(MAX_CLOCK_SKEW_S) {
            return Verdict::Separate;
        }
        let is_read =
            self.read_until.get(&first.partition).is_some_and(|read| *read >= second.placement.span.from);
        if is_read { Verdict::SoldTwice } else { Verdict::Undecided }
    }

    /// An archived opening gets no more events, and its showings are over, so no later booking can conflict with it.
    fn forget_archived_openings(&mut self) {
        let Some(now) = self.read_until.values().max().copied() else { return };
        let is_archived = |it: &OpeningSales| it.is_closed && it.over_at.plus_s(ARCHIVED_AFTER_S) < now;

        for (id, opening) in self.openings.iter_mut().filter(|(_, it)| is_archived(it)) {
            for (showing, sales) in std::mem::take(&mut opening.showings) {
                let listed = ShowingRef { opening: id.clone(), showing };
                for placement in sales.placements {
                    self.halls.entry(placement.place.hall).or_default().remove(&listed);
                }
            }
        }
    }
}
