//! Finds who gained from a reverted change of a showing's prices or start, or from a sale that was stopped and
//! restarted.

use std::cmp::Ordering;
use std::collections::{BTreeMap, HashSet};

use serde_json::{Value, json};
use usher_events::event::Event;
use usher_events::plan::Showing;
use usher_events::prices::Fares;
use usher_log::record::Offset;

use super::sale_index::{SaleIndex, ShowingVersion};
use super::{BRIEF_MS, BenefitCase, BenefitKind, Case, PROMPT_MS, TemporaryRule, name_if_few};
use crate::deadlines::{allows_cancellation, allows_sale};
use crate::history::{BookedSeatPeriod, Booking, EventTime, HoldEnd, OpeningEvent};
use crate::report::MAX_NAMED_ITEMS;

/// A change of a showing that made it cheaper for one buyer until it was reverted.
struct Dip<'a> {
    start: ShowingVersion<'a>,
    lasted_ms: i64,
    /// The lower of the costs before and after.
    usual_cost: u64,
}

impl Dip<'_> {
    fn facts(&self, setting: &str, value: Value) -> BenefitCase {
        let rule = Some(TemporaryRule { setting: setting.into(), value, lasted_ms: self.lasted_ms });
        BenefitCase { rule, ..BenefitCase::new(self.start.0.when, &self.start.0.actor) }
    }
}

/// `handed_over` has the offsets of holds that are already cases because of the seats that they took.
pub(super) fn cases(sale: &SaleIndex<'_>, handed_over: &HashSet<Offset>) -> Vec<Case> {
    let mut by_change = BTreeMap::<_, Vec<Case>>::new();
    for booking in &sale.history.sales.bookings {
        let purchase = lower_price(sale, booking).or_else(|| later_start(sale, booking));
        for case in
            [purchase, free_upgrade(sale, booking), late_cancellation(sale, booking)].into_iter().flatten()
        {
            by_change.entry((case.facts.offset, case.topic)).or_default().push(case);
        }
    }
    let restarts = sale.staff_events().filter_map(|act| first_after_restart(sale, act, handed_over));
    by_change.into_values().flat_map(name_if_few).chain(restarts).collect()
}

/// Returns the change after opening time, if any, that made `cost` lower at `when` than it was before and afterwards.
fn find_dip<'a>(
    sale: &SaleIndex<'a>,
    showing: u32,
    when: EventTime,
    cost: impl Fn(&Showing) -> Option<u64>,
) -> Option<Dip<'a>> {
    let (earlier, later) = sale.versions(showing, when.offset);
    if later.is_empty() {
        return None;
    }

    let current = cost(earlier.last()?.1)?;
    let is_higher = |(_, version): &ShowingVersion<'_>| cost(version).is_some_and(|cost| cost > current);
    let before = earlier.iter().rposition(is_higher)?;
    let after = later.iter().find(|it| is_higher(it))?;
    let start = earlier[before + 1];
    let [cost_before, cost_after] = [cost(earlier[before].1)?, cost(after.1)?];
    let lasted_ms = after.0.when.at.ms_since(start.0.when.at);

    // The normal price after a briefer rise is not a reduction.
    let rise = earlier[..before].iter().rposition(|it| !is_higher(it)).map(|normal| earlier[normal + 1].0);
    let announced = earlier[..earlier.partition_point(|(act, _)| act.when.offset < sale.opening)].last();
    let is_usual = lasted_ms > BRIEF_MS || cost(announced.unwrap_or(&earlier[0]).1) == Some(current);
    let is_normal = is_usual && rise.is_some_and(|rise| start.0.when.at.ms_since(rise.when.at) <= lasted_ms);

    // A cost that merely rises again is not restored: it must end up close to where it was, possibly in steps.
    let restores = |old: u64, new: u64| {
        new.abs_diff(old).saturating_mul(2) < old - current && (new >= old || lasted_ms <= BRIEF_MS)
    };
    let old_costs = climb(current, earlier[..=before].iter().rev().filter_map(|it| cost(it.1)));
    let new_costs = climb(current, later.iter().skip_while(|it| !is_higher(it)).filter_map(|it| cost(it.1)));
    let is_reverted = old_costs.iter().any(|old| new_costs.iter().any(|new| restores(*old, *new)));

    let dip = Dip { start, lasted_ms, usual_cost: cost_before.min(cost_after) };
    (start.0.when.offset > sale.opening && is_reverted && !is_normal).then_some(dip)
}

/// Returns the distinct costs above `from`, up to the first fall.
fn climb(from: u64, costs: impl Iterator<Item = u64>) -> Vec<u64> {
    let mut steps = Vec::new();
    for cost in costs {
        match cost.cmp(steps.last().unwrap_or(&from)) {
            Ordering::Less => break,
            Ordering::Equal => {}
            Ordering::Greater => steps.push(cost),
        }
    }
    steps
}

fn lower_price(sale: &SaleIndex<'_>, booking: &Booking) -> Option<Case> {
    let history = sale.history;
    let hold = sale.history.sales.hold_by_index(booking.hold);
    let seats = history.halls.seat_ids(hold.showing, &Vec::from_iter(booking.booked_seats()));
    let seats = Vec::from_iter(seats.into_iter().cloned());
    let cost =
        |version: &Showing| history.halls.hall(&version.plan)?.cost(&seats, &booking.fares, &version.prices);
    // A shop can also charge the prices that apply when it confirms.
    let mut moments = hold.spans.iter().map(|span| span.from).chain([booking.when]);
    let dip = moments.find_map(|when| find_dip(sale, hold.showing, when, cost))?;
    let hall = &history.halls.showing_at(hold.showing)?.hall;
    let paid = booking.fares.total(&seats, |seat| hall.plan_price(seat))?;
    (paid.amount < dip.usual_cost).then(|| {
        let facts = dip.facts("prices", json!(dip.start.1.prices)).with_booking(history, booking);
        Case::new(BenefitKind::TemporaryRule, facts)
    })
}

/// Returns a case if the booking was moved to seats that cost more than its own, except for a while.
fn free_upgrade(sale: &SaleIndex<'_>, booking: &Booking) -> Option<Case> {
    let history = sale.history;
    let hold = sale.history.sales.hold_by_index(booking.hold);
    let ids =
        |seats: &[u32]| Vec::from_iter(history.halls.seat_ids(hold.showing, seats).into_iter().cloned());
    let seats = |stays: &[BookedSeatPeriod]| Vec::from_iter(stays.iter().map(|stay| stay.seat));
    let mut moves = booking.stays.chunk_by(|one, next| one.from == next.from).skip(1);
    moves.find_map(|stays| {
        let when = stays[0].from;
        let taken = seats(stays);
        let left = booking.stays.iter().filter(|stay| stay.until.is_some_and(|(until, _)| until == when));
        let old = ids(&Vec::from_iter(left.map(|stay| stay.seat)));
        let new = ids(&taken);

        let is_dearer = |version: &Showing| {
            let hall = history.halls.hall(&version.plan)?;
            let standard = Fares::default();
            let cost = |seats| hall.cost(seats, &standard, &version.prices);
            Some(u64::from(cost(&new)? > cost(&old)?))
        };
        let dip = find_dip(sale, hold.showing, when, is_dearer)?;

        let facts = BenefitCase {
            former_seats: old.iter().take(MAX_NAMED_ITEMS).cloned().collect(),
            ..dip.facts("prices", json!(dip.start.1.prices)).with_booking(history, booking)
        };
        let facts = facts.with_seats(history, hold.showing, &taken);
        Some(Case::new(BenefitKind::TemporaryRule, facts))
    })
}

/// Returns a case if the visitor could cancel only because the showing's start had been postponed for a while.
fn late_cancellation(sale: &SaleIndex<'_>, booking: &Booking) -> Option<Case> {
    let showing = sale.history.sales.hold_by_index(booking.hold).showing;
    let dip =
        booking.cancelled.iter().filter(|it| it.actor.starts_with("visitor:")).find_map(|cancelled| {
            let when = cancelled.when;
            let policy = sale.policy(cancelled.when.offset)?;
            let is_late =
                |version: &Showing| Some(u64::from(!allows_cancellation(policy, version.starts_at, when.at)));
            find_dip(sale, showing, when, is_late)
        })?;
    let facts = dip.facts("starts_at", json!(dip.start.1.starts_at)).with_booking(sale.history, booking);
    Some(Case::new(BenefitKind::TemporaryRule, facts))
}

/// Returns a case if the booking's showing was on sale only because its start had been postponed for a while.
fn later_start(sale: &SaleIndex<'_>, booking: &Booking) -> Option<Case> {
    let hold = Some(sale.history.sales.hold_by_index(booking.hold)).filter(|hold| !hold.is_house())?;
    let when = hold.created_at();
    let policy = sale.policy(hold.created_at().offset)?;
    let is_over = |version: &Showing| Some(u64::from(!allows_sale(policy, version.starts_at, when.at)));
    let dip = find_dip(sale, hold.showing, when, is_over)?;
    let facts = dip.facts("starts_at", json!(dip.start.1.starts_at)).with_event(dip.start.0);
    Some(Case::new(BenefitKind::SeatAccess, facts.with_booking(sale.history, booking)))
}

/// Returns a case if `act` put a showing back on sale, and a visitor who was already inside was the first to hold seats.
fn first_after_restart(
    sale: &SaleIndex<'_>,
    act: &OpeningEvent,
    handed_over: &HashSet<Offset>,
) -> Option<Case> {
    if !matches!(*act.event, Event::PolicyChanged(_) | Event::ShowingChanged(_)) {
        return None;
    }

    let is_stopped = |showing, offset: Offset| {
        let found = sale.showing(showing, offset).zip(sale.policy(offset));
        found.is_some_and(|(version, policy)| {
            version.cancelled || !allows_sale(policy, version.starts_at, act.when.at)
        })
    };

    let delay_ms = |when: EventTime| when.at.ms_since(act.when.at);
    let holds = sale.holds_after(act.when).iter().take_while(|hold| delay_ms(hold.created_at()) <= PROMPT_MS);
    let hold = holds
        .filter(|hold| !is_stopped(hold.showing, act.when.offset))
        .find(|hold| is_stopped(hold.showing, act.when.offset.saturating_sub(1)))?;
    hold.visitor.filter(|visitor| {
        sale.was_inside(*visitor, act.when) && !handed_over.contains(&hold.created_at().offset)
    })?;

    let facts = BenefitCase {
        taken_after_ms: Some(delay_ms(hold.created_at())),
        booked: matches!(hold.ended, Some((_, HoldEnd::Booked))),
        ..BenefitCase::new(act.when, &act.actor).with_event(act)
    };
    let facts = facts.with_holder(sale.history, hold).with_seats(sale.history, hold.showing, hold.seats());
    Some(Case::new(BenefitKind::SeatAccess, facts))
}
