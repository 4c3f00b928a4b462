//! Replays the seat ledger to find how many seats were free at a venue during a period.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use usher_events::demand::VenueKey;
use usher_events::plan::SeatKind;
use usher_events::policy::Policy;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;
use usher_events::venues::is_reserved_seat;

use super::{SeatChange, ShowingReplay};
use crate::deadlines;
use crate::history::venues::venue_key;
use crate::history::{EventTime, History};

/// The seats that were free at one venue, from `when` until the next change.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct VenueSeats {
    pub(crate) when: EventTime,
    /// Whether any of its showings was on sale.
    pub(crate) is_on_sale: bool,
    /// The seats that anybody could hold.
    pub(crate) open: usize,
    /// The seats that were reserved for wheelchair users and their companions.
    pub(crate) reserved: usize,
}

impl VenueSeats {
    pub(crate) fn all(&self) -> usize {
        self.open + self.reserved
    }
}

#[derive(Debug, Clone, Default)]
struct ShowingAtVenue {
    replay: ShowingReplay,
    venue: VenueKey,
    starts_at: Timestamp,
    has_sale_ended: bool,
    /// How many seats are free, and the kinds of the special ones among them. `None` if that must be counted again.
    free: Option<(usize, Vec<SeatKind>)>,
}

impl ShowingAtVenue {
    fn apply(&mut self, change: &SeatChange) {
        if let SeatChange::ShowingVersion(shown, _) = change {
            self.venue = venue_key(&shown.showing);
            self.starts_at = shown.showing.starts_at;
            self.has_sale_ended = shown.showing.sale_ended;
        }

        self.replay.apply(change, &mut Default::default());
        self.free = None;
    }

    fn add_free_seats(&mut self, policy: &Policy, seats: &mut VenueSeats) {
        let at = seats.when.at;
        if self.replay.is_cancelled
            || self.has_sale_ended
            || !deadlines::allows_sale(policy, self.starts_at, at)
        {
            return;
        }

        let (free, kinds) = self.free.get_or_insert_with(|| count_free_seats(&self.replay));
        let reserved =
            kinds.iter().filter(|kind| is_reserved_seat(**kind, policy, self.starts_at, at)).count();

        seats.is_on_sale = true;
        seats.open += *free - reserved;
        seats.reserved += reserved;
    }
}

fn count_free_seats(ShowingReplay { hall, seats, .. }: &ShowingReplay) -> (usize, Vec<SeatKind>) {
    let free = seats
        .iter()
        .zip(&hall.seats)
        .filter(|(seat, _)| seat.state == SeatState::Free && !seat.is_house_only);
    let kinds = free.clone().filter_map(|(_, id)| hall.plan.as_ref()?.details.kinds.get(id).copied());

    // A house seat that is free for the public has been released, and is an ordinary seat.
    (free.count(), kinds.filter(|kind| *kind != SeatKind::House).collect())
}

impl History {
    /// Returns the free seats of the selected venues by their keys: at `from`, and after each change up to `until`.
    pub(crate) fn free_seats_by_venue(
        &self,
        from: EventTime,
        until: EventTime,
        is_selected: impl Fn(&str) -> bool,
    ) -> BTreeMap<String, Vec<VenueSeats>> {
        let policies = Vec::from_iter(self.policies());
        let mut series = BTreeMap::<String, Vec<VenueSeats>>::new();
        let mut measure = |showings: &mut [ShowingAtVenue], venues: BTreeSet<String>, when: EventTime| {
            let Some((_, policy)) = policies.iter().rfind(|(since, _)| *since <= when) else { return };
            for venue in venues.into_iter().filter(|venue| is_selected(venue)) {
                let mut seats = VenueSeats { when, ..VenueSeats::default() };
                for showing in showings.iter_mut().filter(|it| it.venue.as_ref() == Some(&venue)) {
                    showing.add_free_seats(policy, &mut seats);
                }

                // A venue that got its first showing during the period had no seats before.
                let before = (when > from).then(|| VenueSeats { when: from, ..VenueSeats::default() });
                series.entry(venue).or_insert_with(|| Vec::from_iter(before)).push(seats);
            }
        };

        let changes = &self.seat_changes.0;
        let changes = &changes[..changes.partition_point(|(when, ..)| *when <= until)];
        let (earlier, during) = changes.split_at(changes.partition_point(|(when, ..)| *when <= from));

        let mut showings = vec![ShowingAtVenue::default(); self.halls.showings.len()];
        earlier.iter().for_each(|(_, at, change)| showings[*at as usize].apply(change));
        let venues = showings.iter().filter_map(|showing| showing.venue.clone()).collect();
        measure(&mut showings, venues, from);

        // Returned seats are withheld by the next record, before anybody can take them, so both count as one change.
        let withholding = during.iter().filter(|(.., change)| matches!(change, SeatChange::Withheld(_)));
        let withholding: HashSet<_> = withholding.map(|(when, ..)| when.offset).collect();

        for step in during.chunk_by(|(one, ..), (next, ..)| one == next || withholding.contains(&next.offset))
        {
            let mut venues = BTreeSet::new();
            for (_, at, change) in step {
                let showing = &mut showings[*at as usize];
                venues.extend(showing.venue.clone());
                showing.apply(change);
                venues.extend(showing.venue.clone());
            }
            measure(&mut showings, venues, step[0].0);
        }

        series
    }
}
