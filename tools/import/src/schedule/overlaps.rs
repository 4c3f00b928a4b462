//! Finds the overlaps for which the writer would refuse a change (`usher_opening::occupancy`), so that a preview can
//! report them first. Where a showing shares its hall, an overlap depends on the seats, and only the writer decides.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use usher_events::halls::{LONG_FILM_MS, Period, is_overlap, occupied_periods};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;

use super::halls::{Room, venue_key};
use super::other_openings::{Occupancy, OtherShowing};
use super::{Programme, ScheduledShowing};

/// How a change concerns a showing. Of two showings, the later in this order gets the overlap.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Involvement {
    None,
    Listed,
    Rescheduled,
}

#[derive(Clone, Copy)]
pub(super) enum Occupant<'a> {
    Own(&'a ScheduledShowing),
    Other(&'a OpeningId, &'a OtherShowing),
}

impl<'a> Occupant<'a> {
    pub(super) fn title(self) -> &'a str {
        match self {
            Self::Own(showing) => &showing.title,
            Self::Other(_, showing) => &showing.title,
        }
    }

    pub(super) fn starts_at(self) -> Timestamp {
        match self {
            Self::Own(showing) => showing.starts_at,
            Self::Other(_, showing) => showing.starts_at,
        }
    }

    fn has_end(self) -> bool {
        match self {
            Self::Own(showing) => showing.ends_at.is_some(),
            Self::Other(_, showing) => showing.ends_at.is_some(),
        }
    }
}

/// Two showings that follow each other in a hall. The `earlier` has no end, and may still be running.
pub(super) struct UnknownEnd<'a> {
    /// The one of them that is rescheduled.
    pub(super) showing: &'a ScheduledShowing,
    pub(super) earlier: Occupant<'a>,
    pub(super) later: Occupant<'a>,
}

pub(super) struct Overlap<'a> {
    pub(super) showing: &'a ScheduledShowing,
    pub(super) occupant: Occupant<'a>,
    /// The occupant's.
    pub(super) period: Period,
}

struct Slot<'a> {
    showing: &'a ScheduledShowing,
    involvement: Involvement,
    period: Period,
    /// The key of its venue.
    venue: String,
}

impl Slot<'_> {
    fn conflicts(&self, period: &Period, is_shared: bool, now: Timestamp) -> bool {
        !is_shared
            && !self.showing.is_shared()
            && is_overlap(&self.period, period)
            && self.period.end.min(period.end) > now
    }
}

/// Groups the showings that take place by hall, in the order of their starts.
fn slots<'a>(
    showings: impl IntoIterator<Item = (&'a ScheduledShowing, Involvement)>,
    room_of: &impl Fn(&ScheduledShowing) -> Room,
) -> BTreeMap<Room, Vec<Slot<'a>>> {
    let mut showings = Vec::from_iter(showings.into_iter().filter(|(showing, _)| !showing.cancelled));
    showings.sort_by_key(|(showing, _)| showing.starts_at);
    let rooms = Vec::from_iter(showings.iter().map(|(showing, _)| room_of(showing)));
    let times = rooms.iter().zip(&showings).map(|(room, (it, _))| (room, it.starts_at, it.ends_at));
    let periods = occupied_periods(times);

    let mut slots = BTreeMap::<_, Vec<_>>::new();
    for ((room, period), (showing, involvement)) in rooms.into_iter().zip(periods).zip(showings) {
        let venue = venue_key(showing.venue.as_ref());
        slots.entry(room).or_default().push(Slot { showing, involvement, period, venue });
    }
    slots
}

/// Returns the first overlap of each involved showing. `after` has all of the opening's showings after the change.
pub(super) fn find_overlaps<'a>(
    programme: &'a Programme,
    after: impl IntoIterator<Item = (&'a ScheduledShowing, Involvement)>,
    room_of: impl Fn(&ScheduledShowing) -> Room,
    now: Timestamp,
) -> Vec<Overlap<'a>> {
    if programme.rehearsal {
        return Vec::new();
    }

    // Releases up to 0.9.0 accepted overlaps, and such showings stay changeable.
    let published = programme.showings.iter().filter(|_| programme.is_published());
    let before = slots(published.map(|showing| (showing, Involvement::None)), &room_of);
    let occupancy = Occupancy::new(&programme.other_openings);

    let mut overlaps = Vec::new();
    for (room, slots) in slots(after, &room_of) {
        let former = before.get(&room).into_iter().flatten();
        let former = HashMap::<_, _>::from_iter(former.map(|slot| (&slot.showing.showing, slot)));
        let former = Vec::from_iter(slots.iter().map(|slot| former.get(&slot.showing.showing).copied()));

        let own = own_overlaps(&slots, &former, now);
        for ((slot, former), own) in slots.iter().zip(former).zip(own) {
            if slot.involvement != Involvement::None {
                overlaps.extend(own.or_else(|| other_overlap(slot, former, &room.1, &occupancy, now)));
            }
        }
    }
    overlaps
}

/// Returns the overlaps that the writer cannot rule out, because it assumes an hour for a showing without an end. Two
/// showings of one change may be that close, because their author saw both.
pub(super) fn find_unknown_ends<'a>(
    programme: &'a Programme,
    after: impl IntoIterator<Item = (&'a ScheduledShowing, Involvement)>,
    room_of: impl Fn(&ScheduledShowing) -> Room,
    now: Timestamp,
) -> Vec<UnknownEnd<'a>> {
    if programme.rehearsal {
        return Vec::new();
    }

    let occupancy = Occupancy::new(&programme.other_openings);
    let mut found = Vec::new();
    for ((_, hall), slots) in slots(after, &room_of) {
        let own = slots.iter().filter(|slot| !slot.showing.is_shared());
        let mut in_hall = Vec::from_iter(own.map(|slot| (Occupant::Own(slot.showing), slot.involvement)));
        for venue in BTreeSet::from_iter(slots.iter().map(|slot| &slot.venue)) {
            let room = (venue.clone(), hall.clone());
            let others = occupancy.slots_in(&room).iter().filter(|slot| !slot.showing.is_shared());
            in_hall
                .extend(others.map(|slot| (Occupant::Other(slot.opening, slot.showing), Involvement::None)));
        }
        in_hall.sort_by_key(|(occupant, _)| occupant.starts_at());

        for pair in in_hall.array_windows() {
            let [(earlier, _), (later, _)] = *pair;
            let may_be_running = !earlier.has_end()
                && later.starts_at() > now
                && later.starts_at().ms_since(earlier.starts_at()) < LONG_FILM_MS;
            if may_be_running
                && let [(Occupant::Own(showing), Involvement::Rescheduled), (_, Involvement::None)]
                | [(_, Involvement::None), (Occupant::Own(showing), Involvement::Rescheduled)] = *pair
            {
                found.push(UnknownEnd { showing, earlier, later });
            }
        }
    }
    found
}

/// Returns an entry for each of one hall's `slots`. `former` has the same showings before the change.
fn own_overlaps<'a>(
    slots: &[Slot<'a>],
    former: &[Option<&Slot<'_>>],
    now: Timestamp,
) -> Vec<Option<Overlap<'a>>> {
    let conflict =
        |one: &Slot<'_>, other: &Slot<'_>| one.conflicts(&other.period, other.showing.is_shared(), now);
    let mut overlaps = Vec::from_iter(slots.iter().map(|_| None));

    for (first, earlier) in slots.iter().enumerate() {
        let following = slots.iter().enumerate().skip(first + 1);
        for (second, later) in following.take_while(|(_, it)| it.period.start < earlier.period.end) {
            let existed =
                || former[first].zip(former[second]).is_some_and(|(one, other)| conflict(one, other));
            let (at, other) =
                if earlier.involvement > later.involvement { (first, later) } else { (second, earlier) };

            if overlaps[at].is_none() && conflict(earlier, later) && !existed() {
                let occupant = Occupant::Own(other.showing);
                overlaps[at] =
                    Some(Overlap { showing: slots[at].showing, occupant, period: other.period.clone() });
            }
        }
    }
    overlaps
}

fn other_overlap<'a>(
    slot: &Slot<'a>,
    former: Option<&Slot<'_>>,
    hall: &str,
    occupancy: &Occupancy<'a>,
    now: Timestamp,
) -> Option<Overlap<'a>> {
    let former = former.filter(|former| former.venue == slot.venue);
    let other = occupancy.slots_in(&(slot.venue.clone(), hall.to_owned())).iter().find(|other| {
        let conflicts = |own: &Slot<'_>| own.conflicts(&other.period, other.showing.is_shared(), now);
        conflicts(slot) && !former.is_some_and(conflicts)
    })?;

    let occupant = Occupant::Other(other.opening, other.showing);
    Some(Overlap { showing: slot.showing, occupant, period: other.period.clone() })
}
