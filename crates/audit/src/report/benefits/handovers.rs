//! Finds seats that a key kept from visitors or took from a buyer, and then freed for the next buyer.
//!
//! Somebody buys nearly every seat that is ever freed, so that alone is no case. The buyer must have been quick, and
//! usually at hand when the seats became free.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::ops::RangeInclusive;

use usher_events::ids::{SeatId, ShowingId, Ticket};
use usher_events::ledger;
use usher_events::states::SeatState;
use usher_log::record::Offset;

use super::sale_index::SaleIndex;
use super::{BenefitCase, BenefitKind, Case, PROMPT_MS, find_seats};
use crate::history::{EventTime, History, Hold, HoldEnd, ReleasedFrom, SeatRelease};
use crate::report::{MAX_NAMED_ITEMS, actor_without_reason};

/// How soon seats must be taken if visitors had been refused them, or if staff move a booking into them.
const SLOW_MS: i64 = 300_000;
/// Seats that more buyers than this took promptly were freed for the public.
const MAX_TAKERS: usize = 3;
/// A visitor who is browsing needs longer than this to notice returned seats and choose them.
const INSTANT_MS: i64 = 5_000;
/// A key that returned seats more often than this does so as part of its daily work.
const MAX_OCCASIONAL_RETURNS: usize = 10;

/// The releases that every sale has: refunds, and holds that a channel gave up.
struct Returns {
    /// The offset of each cancellation by a key, and whether that key is the shop that had sold the booking.
    refunds: HashMap<Offset, bool>,
    count_by_key: HashMap<String, usize>,
}

impl Returns {
    fn of(history: &History) -> Self {
        let mut returns = Self { refunds: HashMap::new(), count_by_key: HashMap::new() };
        for booking in &history.sales.bookings {
            for cancelled in booking.cancelled.iter().filter(|it| !it.actor.starts_with("timer:")) {
                let by_own_shop = cancelled.actor.starts_with("merchant:")
                    && actor_without_reason(&cancelled.actor) == actor_without_reason(&booking.actor);
                returns.refunds.insert(cancelled.when.offset, by_own_shop);
            }
        }
        for release in history.seat_releases() {
            if returns.contains(release) {
                *returns.count_by_key.entry(actor_without_reason(&release.actor)).or_default() += 1;
            }
        }
        returns
    }

    fn contains(&self, release: &SeatRelease) -> bool {
        release.from == ReleasedFrom::Channel || self.refunds.contains_key(&release.when.offset)
    }

    /// Returns whether a shop refunded its own sale, or the key often returns seats.
    fn is_routine(&self, release: &SeatRelease) -> bool {
        let count = self.count_by_key.get(&actor_without_reason(&release.actor));
        self.refunds.get(&release.when.offset) == Some(&true)
            || self.contains(release) && count.is_some_and(|count| *count > MAX_OCCASIONAL_RETURNS)
    }
}

/// A moment at which a hold or booking got a seat.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Take {
    when: EventTime,
    /// The hold's index in `Sales::holds`.
    hold: u32,
    is_move: bool,
    is_booked: bool,
}

/// The seats of one release that one buyer took next.
struct Handover<'a> {
    release: &'a SeatRelease,
    showing: u32,
    seats: Vec<u32>,
    /// When the seats could first be taken. In a cancelled showing, that is its reinstatement.
    available: EventTime,
    /// When the former holder got the seats, or when they were blocked.
    kept_since: EventTime,
    take: Take,
}

pub(super) fn cases(sale: &SaleIndex<'_>) -> Vec<Case> {
    let handovers = handovers(sale);
    let returns = Returns::of(sale.history);
    let mut takers = HashMap::<Offset, HashSet<u32>>::new();
    for handover in handovers.iter().filter(|handover| handover.delay_ms() <= PROMPT_MS) {
        takers.entry(handover.available.offset).or_default().insert(handover.take.hold);
    }
    let is_rush =
        |it: &Handover<'_>| takers.get(&it.available.offset).is_some_and(|all| all.len() > MAX_TAKERS);
    handovers.iter().filter(|it| !is_rush(it)).filter_map(|it| it.case(sale, &returns)).collect()
}

/// Returns every take of the seats that were ever released, in order, by showing and seat.
fn takes_of_released_seats(history: &History) -> HashMap<(u32, u32), Vec<Take>> {
    let released =
        history.seat_releases().iter().filter_map(|it| find_seats(history, &it.showing, &it.seats));
    let released = released.flat_map(|(showing, seats)| seats.into_iter().map(move |seat| (showing, seat)));
    let mut takes: HashMap<_, Vec<Take>> = released.map(|seat| (seat, Vec::new())).collect();

    let mut add = |showing, seat, take| takes.get_mut(&(showing, seat)).map(|all| all.push(take));
    for (index, hold) in (0..).zip(&history.sales.holds) {
        let mut before: &[u32] = &[];
        for span in &hold.spans {
            for seat in span.seats.iter().filter(|seat| !before.contains(seat)) {
                let is_booked =
                    matches!(hold.ended, Some((_, HoldEnd::Booked))) && hold.seats().contains(seat);
                add(hold.showing, *seat, Take { when: span.from, hold: index, is_move: false, is_booked });
            }
            before = &span.seats;
        }
    }

    for booking in &history.sales.bookings {
        for stay in booking.stays.iter().filter(|stay| booking.late || stay.from != booking.when) {
            let is_move = stay.from != booking.when;
            let take = Take { when: stay.from, hold: booking.hold, is_move, is_booked: true };
            add(history.sales.hold_by_index(booking.hold).showing, stay.seat, take);
        }
    }

    takes.values_mut().for_each(|all| all.sort_unstable());
    takes
}

/// Returns when a seat was last blocked within `offsets`.
fn last_block(
    history: &History,
    showing: &ShowingId,
    seat: &SeatId,
    offsets: RangeInclusive<Offset>,
) -> Option<EventTime> {
    let earlier = &history.acts[..history.acts.partition_point(|act| act.when.offset <= *offsets.end())];
    let mut acts = earlier.iter().rev().take_while(|act| offsets.contains(&act.when.offset));
    let blocks = |entry: &ledger::Entry<'_>| {
        entry.state() == Some(SeatState::Blocked)
            && entry.showing == Some(showing)
            && entry.seats.contains(seat)
    };
    acts.find(|act| ledger::entries(&act.event, None).iter().any(blocks)).map(|act| act.when)
}

fn handovers<'a>(sale: &SaleIndex<'a>) -> Vec<Handover<'a>> {
    let history = sale.history;
    let takes = takes_of_released_seats(sale.history);
    let mut found = Vec::new();
    let mut attributed = HashSet::new();

    // Process the latest releases first, so that a seat freed twice before anybody took it is attributed to
    // the second release.
    for release in history.seat_releases().iter().rev() {
        let Some((showing, seats)) = find_seats(history, &release.showing, &release.seats) else { continue };
        let (earlier, later) = sale.versions(showing, release.when.offset);
        let reinstated = later.iter().find(|(_, version)| !version.cancelled);
        let available = reinstated
            .filter(|_| earlier.last().is_some_and(|(_, version)| version.cancelled))
            .map_or(release.when, |(act, _)| act.when);

        let mut by_take = BTreeMap::<Take, (EventTime, Vec<u32>)>::new();
        for seat in seats {
            let all = &takes[&(showing, seat)];
            let (before, after) =
                all.split_at(all.partition_point(|it| it.when.offset <= release.when.offset));
            let Some((take, id)) = after.first().zip(history.halls.seat(showing, seat)) else { continue };
            // A seat that was blocked in between, as returned seats are, became free at another time.
            if !attributed.insert((showing, seat, take.when.offset))
                || take.when.at.ms_since(available.at) > SLOW_MS
                || last_block(history, &release.showing, id, release.when.offset..=take.when.offset).is_some()
            {
                continue;
            }
            let taken = before.last().map(|take| take.when).unwrap_or_default();
            by_take.entry(*take).or_insert((taken, Vec::new())).1.push(seat);
        }

        for (take, (mut kept_since, seats)) in by_take {
            if release.from == ReleasedFrom::OffSale
                && let Some(id) = history.halls.seat(showing, seats[0])
            {
                let offsets = kept_since.offset..=release.when.offset;
                kept_since = last_block(history, &release.showing, id, offsets).unwrap_or(kept_since);
            }
            found.push(Handover { release, showing, seats, available, kept_since, take });
        }
    }

    found
}

impl Handover<'_> {
    fn delay_ms(&self) -> i64 {
        self.take.when.at.ms_since(self.available.at)
    }

    fn case(&self, sale: &SaleIndex<'_>, returns: &Returns) -> Option<Case> {
        let history = sale.history;
        let release = self.release;
        let hold = history.sales.hold_by_index(self.take.hold);
        let is_customers = release.from == ReleasedFrom::Customer;
        let refused = if is_customers { 0 } else { self.refusals(history) };
        let is_quick = self.delay_ms() <= PROMPT_MS || refused > 0 || self.take.is_move;
        if !is_quick
            || self.is_former_holder(history, hold)
            || !self.singles_out(sale, returns, hold, refused)
        {
            return None;
        }
        let facts = BenefitCase {
            taken_after_ms: Some(self.delay_ms()),
            booked: self.take.is_booked,
            ..BenefitCase::for_event(history, release.when, &release.actor)
        };
        let case = Case::new(
            if is_customers { BenefitKind::Reassignment } else { BenefitKind::Release },
            facts.with_holder(history, hold).with_seats(history, self.showing, &self.seats),
        );
        Some(Case { taken_by: Some(self.take.when.offset), ..case })
    }

    fn is_former_holder(&self, history: &History, hold: &Hold) -> bool {
        self.release.holder.is_some_and(|former| match (hold.visitor, &hold.channel) {
            (Some(visitor), _) => history
                .find(&former)
                .is_some_and(|former| history.person_of(former) == history.person_of(visitor)),
            (None, Some(channel)) => **channel == former,
            (None, None) => former == Ticket::HOUSE,
        })
    }

    /// Returns whether more than the timing connects the release with this buyer.
    fn singles_out(&self, sale: &SaleIndex<'_>, returns: &Returns, hold: &Hold, refused: u64) -> bool {
        let release = self.release;
        let by_operator = release.actor.starts_with("operator:");
        let visitor = match hold.visitor {
            _ if self.take.is_move => return true,
            // Before opening time, everybody has the same chance of freed seats.
            _ if release.when.offset < sale.opening && !hold.is_house() => return false,
            None => return by_operator && !returns.contains(release),
            Some(visitor) => visitor,
        };

        if returns.contains(release) {
            return sale.was_inside(visitor, self.available)
                && self.is_unusual_return(sale, returns, refused);
        }
        if refused > 0 || sale.was_inside(visitor, self.available) {
            return true;
        }

        match release.from {
            ReleasedFrom::OffSale => release.seats.len() <= MAX_NAMED_ITEMS,
            // Whoever arrives after a booking was moved or its showing reinstated simply finds free seats.
            _ if release.was_booked => false,
            ReleasedFrom::Customer => by_operator,
            ReleasedFrom::Staff | ReleasedFrom::ExpiredStaffHold | ReleasedFrom::Channel => {
                self.others_chose_around(sale)
            }
        }
    }

    /// Returns whether the log shows more than a browsing visitor who found returned seats.
    fn is_unusual_return(&self, sale: &SaleIndex<'_>, returns: &Returns, refused: u64) -> bool {
        let release = self.release;
        let is_routine = returns.is_routine(self.release);
        if refused > 0 {
            return self.delay_ms() <= PROMPT_MS && !(release.was_booked && is_routine);
        }
        // The last minute's refusals may not be counted yet, so it is enough that a hold kept seats from somebody.
        let kept_from_others = || {
            !release.was_booked
                && (sale.queue(release.when.offset).active > 1 || self.others_chose_around(sale))
        };
        self.delay_ms() <= INSTANT_MS
            && !is_routine
            && (release.from != ReleasedFrom::Channel || kept_from_others())
    }

    /// Visitors who see that seats are taken do not request them, so a choice of others counts as a refusal.
    fn others_chose_around(&self, sale: &SaleIndex<'_>) -> bool {
        let holds = sale.holds_after(self.kept_since).iter();
        holds
            .take_while(|other| other.created_at() < self.release.when)
            .any(|other| other.showing == self.showing && other.visitor.is_some())
    }

    /// Returns the most requests for one of the seats that were refused while they were kept. Refusals are counted
    /// about once a minute, so this can include some from just before or after.
    fn refusals(&self, history: &History) -> u64 {
        let first = history.refusals.partition_point(|(when, _)| when.offset < self.kept_since.offset);
        let counted = history.refusals[first..].iter().map(|(_, counted)| counted);
        let mut by_seat: HashMap<&SeatId, u64> =
            history.halls.seat_ids(self.showing, &self.seats).into_iter().map(|seat| (seat, 0)).collect();
        for refused in counted.take_while(|it| it.since <= self.release.when.at).flat_map(|it| &it.by_seat) {
            if refused.showing == self.release.showing
                && let Some(count) = by_seat.get_mut(&refused.seat)
            {
                *count += refused.count;
            }
        }
        by_seat.into_values().max().unwrap_or_default()
    }
}
