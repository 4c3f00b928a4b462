//! An evening, played again by other rules.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

use usher_events::event::Event;
use usher_events::time::Timestamp;

use super::people::{Held, People, Visit};
use super::{Outcome, Rules, is_mostly_sold};
use crate::history::{End, History, Stock};

/// So much of the rate may be caught up at once.
const BURST_MS: i64 = 1_000;

/// What happens next, and to whom.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Next {
    /// Somebody is there, or not any more.
    Presence(u32, bool),
    /// Seats are free again, or paid for.
    Seats {
        freed: i64,
        sold: i64,
    },
    /// A visitor pays for this many seats after the hold expired, within the grace period.
    PaysLate(u32, i64),
    /// A visitor wants seats, as the hold at this place of their visit; or looks
    /// once more, as there were too few.
    Choose(u32, u32),
    LookAgain(u32, u32),
    /// A place in the window is free.
    Left,
    /// More may be called, or the stock changed.
    Look,
}

struct Simulation<'a> {
    history: &'a History,
    rules: &'a Rules,
    people: People,
    next: BinaryHeap<Reverse<(Timestamp, Next)>>,
    /// By number.
    there: BTreeMap<u32, u32>,
    /// Where the line moves, and from when on.
    moves: Vec<(Timestamp, bool)>,
    stock: Vec<Stock>,
    taken: u32,
    may_call_at: Timestamp,
    /// When that is looked at next.
    looks_at: Timestamp,
    held: i64,
    sold: i64,
    /// How many of those in the window hold seats.
    holding: u32,
    visits: Vec<Option<Visit>>,
    waits: Vec<i64>,
    called: Vec<bool>,
    bought: Vec<bool>,
    mostly_sold: Option<Timestamp>,
    sold_out: Option<Timestamp>,
}

pub(super) fn play(history: &History, rules: &Rules) -> Outcome {
    let people = People::of(history);
    let mut simulation = Simulation {
        history,
        rules,
        next: BinaryHeap::with_capacity(people.presence.len()),
        people,
        there: BTreeMap::new(),
        moves: moves(history),
        stock: history.stock(None),
        taken: 0,
        may_call_at: Timestamp::default(),
        looks_at: Timestamp::default(),
        held: 0,
        sold: 0,
        holding: 0,
        visits: vec![None; history.visitors.len()],
        waits: Vec::new(),
        called: vec![false; history.visitors.len()],
        bought: vec![false; history.visitors.len()],
        mostly_sold: None,
        sold_out: None,
    };
    for presence in &simulation.people.presence {
        simulation.next.push(Reverse((presence.at, Next::Presence(presence.visitor, presence.is_there))));
    }
    let changes =
        history.policies().map(|(from, _)| from.at).chain(simulation.moves.iter().map(|(at, _)| *at));
    let stock = simulation.stock.iter().map(|stock| stock.when.at);
    let looks: Vec<Timestamp> = changes.chain(stock).collect();
    simulation.next.extend(looks.into_iter().map(|at| Reverse((at, Next::Look))));
    // Staff close when nobody is left, so it is open until it has to close.
    let end = history.closes_at();
    while let Some(Reverse((now, next))) = simulation.next.pop().filter(|Reverse((now, _))| *now < end) {
        simulation.happens(now, next);
        simulation.call(now);
    }
    simulation.outcome()
}

/// From when on people were called, and from when on not.
fn moves(history: &History) -> Vec<(Timestamp, bool)> {
    let turns = history.acts.iter().filter_map(|act| {
        let starts = matches!(*act.event, Event::OpeningOpened(_) | Event::OpeningResumed(_));
        (starts || matches!(*act.event, Event::OpeningPaused(_))).then_some((act.when.at, starts))
    });
    turns.collect()
}

impl Simulation<'_> {
    fn for_sale(&self, now: Timestamp) -> i64 {
        let at = self.stock.partition_point(|stock| stock.when.at <= now);
        at.checked_sub(1).map_or(0, |at| self.stock[at].for_sale)
    }

    fn happens(&mut self, now: Timestamp, next: Next) {
        match next {
            Next::Presence(visitor, is_there) => {
                let number = self.history.visitors[visitor as usize].number;
                if is_there && self.visits[visitor as usize].is_none() {
                    self.there.insert(number, visitor);
                } else {
                    self.there.remove(&number);
                }
            }
            Next::Seats { freed, sold } => {
                self.held -= freed + sold;
                self.holding = self.holding.saturating_sub(1);
                self.sell(now, sold);
            }
            Next::PaysLate(visitor, seats) => {
                if self.for_sale(now) - self.held - self.sold >= seats {
                    self.bought[visitor as usize] = true;
                    self.sell(now, seats);
                }
            }
            Next::Choose(visitor, nth) => self.chooses(now, visitor, nth, Next::LookAgain(visitor, nth)),
            Next::LookAgain(visitor, nth) => self.chooses(now, visitor, nth, Next::Left),
            Next::Left => self.taken = self.taken.saturating_sub(1),
            Next::Look => {}
        }
    }

    fn sell(&mut self, now: Timestamp, seats: i64) {
        self.sold += seats;
        let for_sale = self.for_sale(now);
        if is_mostly_sold(self.sold, for_sale) {
            self.mostly_sold.get_or_insert(now);
        }
        if self.sold >= for_sale {
            self.sold_out.get_or_insert(now);
        }
    }

    /// How long a hold lasts under the rules, whether it is booked then, and when a late payment follows.
    fn outcome_of(&self, now: Timestamp, held: &Held) -> (i64, bool, Option<i64>) {
        let rules = self
            .rules
            .hold_for_s
            .zip(self.history.policy_at(now))
            .filter(|(hold_for_s, policy)| *hold_for_s != policy.hold_for_s && !held.is_slow);
        let Some((hold_for_s, policy)) = rules else { return (held.lasted, held.end == End::Booked, None) };
        // Whoever did not pay extends only as often as they did.
        let extends = held.extends && held.paid_after.is_some();
        let extensions = if extends { policy.max_extensions } else { held.extensions };
        let deadline = i64::from(hold_for_s) * 1_000 * i64::from(1 + extensions);
        let grace = i64::from(policy.late_payment_grace_s) * 1_000;
        match held.paid_after {
            Some(paid) if paid < deadline => (paid, true, None),
            Some(paid) => (deadline, false, (paid <= deadline + grace).then_some(paid)),
            None if held.end == End::Expired => (deadline, false, None),
            None => (held.lasted.min(deadline), false, None),
        }
    }

    /// Calls who is next, as far as the rules allow.
    fn call(&mut self, now: Timestamp) {
        let moves = self.moves.iter().rev().find(|(at, _)| *at <= now).is_some_and(|(_, moves)| *moves);
        let Some(policy) = self.history.policy_at(now).filter(|_| moves) else { return };
        let capacity = self.rules.capacity.unwrap_or(policy.capacity);
        let rate = self.rules.admissions_per_minute.or(policy.admissions_per_minute);
        let apart = rate.map(|rate| 60_000 / i64::from(rate.max(1)));
        while self.taken < capacity && !self.there.is_empty() {
            // Whoever is in and holds no seats may still take one.
            let choosing = i64::from(self.taken.saturating_sub(self.holding));
            if policy.only_while_seats_last && self.for_sale(now) - self.held - self.sold <= choosing {
                return;
            }
            if apart.is_some() && now < self.may_call_at {
                // Once: whatever happens meanwhile comes here too.
                if self.looks_at != self.may_call_at {
                    self.looks_at = self.may_call_at;
                    self.next.push(Reverse((self.may_call_at, Next::Look)));
                }
                return;
            }
            if let Some(apart) = apart {
                let from = self.may_call_at.0.max(now.0 - BURST_MS.max(apart) + apart);
                self.may_call_at = Timestamp(from + apart);
            }
            let Some((_, visitor)) = self.there.pop_first() else { return };
            self.taken += 1;
            self.called(now, visitor, policy.enter_within_s);
        }
    }

    fn called(&mut self, now: Timestamp, visitor: u32, enter_within_s: u32) {
        let who = &self.history.visitors[visitor as usize];
        let visit = self.people.visit(visitor, &who.ticket.0);
        let is_first = !std::mem::replace(&mut self.called[visitor as usize], true);
        if is_first {
            self.waits.push(now.ms_since(who.joined.at.max(self.history.began_at())));
            if let Some(back_after) = visit.was_back_after {
                let missed = i64::from(enter_within_s) * 1_000;
                self.later(now, missed, Next::Left);
                return self.later(now, missed + back_after, Next::Presence(visitor, true));
            }
        }
        match visit.came_after {
            None => self.later(now, i64::from(enter_within_s) * 1_000, Next::Left),
            Some(after) => self.goes_on(now, after, visitor, &visit, 0),
        }
        self.visits[visitor as usize] = Some(visit);
    }

    /// After `ms` somebody inside goes on to their next wish, or leaves.
    fn goes_on(&mut self, now: Timestamp, ms: i64, visitor: u32, visit: &Visit, nth: u32) {
        match visit.held.get(nth as usize) {
            Some(held) => self.later(now, ms + held.after, Next::Choose(visitor, nth)),
            None => self.later(now, ms + visit.left_after, Next::Left),
        }
    }

    fn later(&mut self, now: Timestamp, ms: i64, next: Next) {
        self.next.push(Reverse((Timestamp(now.0 + ms), next)));
    }

    fn chooses(&mut self, now: Timestamp, visitor: u32, nth: u32, if_too_few: Next) {
        let Some(visit) = self.visits[visitor as usize].take() else { return };
        if let Some(held @ Held { after, seats, .. }) = visit.held.get(nth as usize).copied() {
            let seats = self.rules.max_seats.map_or(seats, |most| seats.min(i64::from(most)));
            if self.for_sale(now) - self.held - self.sold < seats {
                // Looking for them was a part of the visit in vain, and so is looking again.
                let stays = (self.people.in_vain - after).max(0) / 2;
                self.later(now, stays, if_too_few);
            } else {
                let (lasts, buys, late) = self.outcome_of(now, &held);
                if let Some(paid_after) = late {
                    self.later(now, paid_after, Next::PaysLate(visitor, seats));
                }
                self.held += seats;
                self.holding += 1;
                self.bought[visitor as usize] |= buys;
                let (freed, sold) = if buys { (0, seats) } else { (seats, 0) };
                self.later(now, lasts, Next::Seats { freed, sold });
                self.goes_on(now, lasts, visitor, &visit, nth + 1);
            }
        }
        self.visits[visitor as usize] = Some(visit);
    }

    fn outcome(self) -> Outcome {
        let called = self.waits.len();
        let after = |at: Option<Timestamp>| at.map(|at| at.ms_since(self.history.began_at()));
        Outcome {
            mostly_sold_after_ms: after(self.mostly_sold),
            sold_out_after_ms: after(self.sold_out),
            seats_sold: self.sold,
            called,
            never_called: self.history.visitors.len() - called,
            buyers: self.bought.iter().filter(|bought| **bought).count(),
            ..Outcome::default()
        }
        .waited(self.waits)
    }
}
