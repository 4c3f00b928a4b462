//! A discrete-event simulation that replays a sale under different rules.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

use usher_events::event::Event;
use usher_events::time::Timestamp;

use super::behaviour::{ObservedHold, ObservedVisit, VisitorBehaviour};
use super::{RuleOverrides, SaleOutcome, is_mostly_sold};
use crate::history::{History, HoldEnd, SeatCounts};

/// The most unused time that the admission rate limit lets a later admission make up for.
const MAX_BURST_MS: i64 = 1_000;

/// An event that is scheduled in the simulation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum SimulatedEvent {
    /// A visitor becomes present (`true`) or absent (`false`).
    PresenceChanged(u32, bool),
    /// A hold ends, and its seats are freed or sold.
    HoldEnded {
        freed: i64,
        sold: i64,
    },
    /// A visitor pays for this many seats after the hold expired, within the grace period.
    PaysLate(u32, i64),
    /// A visitor tries to make one of their observed holds, given by its index. `ChooseSeatsAgain` is the
    /// single retry after too few seats were free.
    ChooseSeats(u32, u32),
    ChooseSeatsAgain(u32, u32),
    /// A visitor's place in the seat window becomes free.
    WindowPlaceFreed,
    /// Try admitting again, because the rate, the policy, a pause or the number of seats may have changed.
    RecheckAdmissions,
}

struct Simulation<'a> {
    history: &'a History,
    rules: &'a RuleOverrides,
    behaviour: VisitorBehaviour,
    pending_events: BinaryHeap<Reverse<(Timestamp, SimulatedEvent)>>,
    /// The indexes of present, waiting visitors, by queue number.
    present_by_number: BTreeMap<u32, u32>,
    /// The times at which admissions started (`true`) or paused (`false`).
    admission_periods: Vec<(Timestamp, bool)>,
    seat_counts: Vec<SeatCounts>,
    window_occupancy: u32,
    next_admission_at: Timestamp,
    /// The time of the `RecheckAdmissions` event that is already scheduled for the rate limit.
    next_recheck_at: Timestamp,
    held_seat_count: i64,
    sold_seat_count: i64,
    /// Number of visitors in the seat window who hold seats.
    visitors_with_holds: u32,
    visits: Vec<Option<ObservedVisit>>,
    waits_ms: Vec<i64>,
    admitted: Vec<bool>,
    has_bought: Vec<bool>,
    mostly_sold_at: Option<Timestamp>,
    sold_out_at: Option<Timestamp>,
}

pub(super) fn run_simulation(history: &History, rules: &RuleOverrides) -> SaleOutcome {
    let behaviour = VisitorBehaviour::from_history(history);
    let mut simulation = Simulation {
        history,
        rules,
        pending_events: BinaryHeap::with_capacity(behaviour.presence_changes.len()),
        behaviour,
        present_by_number: BTreeMap::new(),
        admission_periods: admission_periods(history),
        seat_counts: history.seat_counts(None),
        window_occupancy: 0,
        next_admission_at: Timestamp::default(),
        next_recheck_at: Timestamp::default(),
        held_seat_count: 0,
        sold_seat_count: 0,
        visitors_with_holds: 0,
        visits: vec![None; history.visitors.len()],
        waits_ms: Vec::new(),
        admitted: vec![false; history.visitors.len()],
        has_bought: vec![false; history.visitors.len()],
        mostly_sold_at: None,
        sold_out_at: None,
    };

    for presence in &simulation.behaviour.presence_changes {
        simulation.pending_events.push(Reverse((
            presence.at,
            SimulatedEvent::PresenceChanged(presence.visitor, presence.is_present),
        )));
    }

    let changes = history
        .policies()
        .map(|(from, _)| from.at)
        .chain(simulation.admission_periods.iter().map(|(at, _)| *at));
    let stock = simulation.seat_counts.iter().map(|stock| stock.when.at);
    let looks: Vec<Timestamp> = changes.chain(stock).collect();
    simulation
        .pending_events
        .extend(looks.into_iter().map(|at| Reverse((at, SimulatedEvent::RecheckAdmissions))));

    // Ignore an early close of the real sale, because staff close when nobody is left. The simulated sale
    // runs until the scheduled closing time.
    let end = history.closes_at();
    while let Some(Reverse((now, next))) =
        simulation.pending_events.pop().filter(|Reverse((now, _))| *now < end)
    {
        simulation.handle_event(now, next);
        simulation.admit_waiting(now);
    }

    simulation.outcome()
}

/// Returns the times at which admissions started or resumed (`true`) and paused (`false`).
fn admission_periods(history: &History) -> Vec<(Timestamp, bool)> {
    let turns = history.acts.iter().filter_map(|act| {
        let starts = matches!(*act.event, Event::OpeningOpened(_) | Event::OpeningResumed(_));
        (starts || matches!(*act.event, Event::OpeningPaused(_))).then_some((act.when.at, starts))
    });
    turns.collect()
}

impl Simulation<'_> {
    fn seats_for_sale(&self, now: Timestamp) -> i64 {
        let at = self.seat_counts.partition_point(|stock| stock.when.at <= now);
        at.checked_sub(1).map_or(0, |at| self.seat_counts[at].for_sale)
    }

    fn handle_event(&mut self, now: Timestamp, next: SimulatedEvent) {
        match next {
            SimulatedEvent::PresenceChanged(visitor, is_present) => {
                let number = self.history.visitors[visitor as usize].number;
                if is_present && self.visits[visitor as usize].is_none() {
                    self.present_by_number.insert(number, visitor);
                } else {
                    self.present_by_number.remove(&number);
                }
            }
            SimulatedEvent::HoldEnded { freed, sold } => {
                self.held_seat_count -= freed + sold;
                self.visitors_with_holds = self.visitors_with_holds.saturating_sub(1);
                self.sell(now, sold);
            }
            SimulatedEvent::PaysLate(visitor, seats) => {
                if self.seats_for_sale(now) - self.held_seat_count - self.sold_seat_count >= seats {
                    self.has_bought[visitor as usize] = true;
                    self.sell(now, seats);
                }
            }
            SimulatedEvent::ChooseSeats(visitor, nth) => {
                self.choose_seats(now, visitor, nth, SimulatedEvent::ChooseSeatsAgain(visitor, nth))
            }
            SimulatedEvent::ChooseSeatsAgain(visitor, nth) => {
                self.choose_seats(now, visitor, nth, SimulatedEvent::WindowPlaceFreed)
            }
            SimulatedEvent::WindowPlaceFreed => {
                self.window_occupancy = self.window_occupancy.saturating_sub(1)
            }
            SimulatedEvent::RecheckAdmissions => {}
        }
    }

    fn sell(&mut self, now: Timestamp, seats: i64) {
        self.sold_seat_count += seats;
        let for_sale = self.seats_for_sale(now);
        if is_mostly_sold(self.sold_seat_count, for_sale) {
            self.mostly_sold_at.get_or_insert(now);
        }
        if self.sold_seat_count >= for_sale {
            self.sold_out_at.get_or_insert(now);
        }
    }

    /// Returns how long a hold lasts under the simulated rules, whether it is then booked, and when a late
    /// payment follows.
    fn hold_outcome(&self, now: Timestamp, held: &ObservedHold) -> (i64, bool, Option<i64>) {
        let rules = self
            .rules
            .hold_for_s
            .zip(self.history.policy_at(now))
            .filter(|(hold_for_s, policy)| *hold_for_s != policy.hold_for_s && !held.has_slow_payment);
        let Some((hold_for_s, policy)) = rules else {
            return (held.duration_ms, held.end == HoldEnd::Booked, None);
        };
        // A visitor who did not pay extends the hold only as often as in the real sale.
        let extends = held.can_be_extended && held.paid_after_ms.is_some();
        let extensions = if extends { policy.max_extensions } else { held.extension_count };
        let deadline = i64::from(hold_for_s) * 1_000 * i64::from(1 + extensions);
        let grace = i64::from(policy.late_payment_grace_s) * 1_000;
        match held.paid_after_ms {
            Some(paid) if paid < deadline => (paid, true, None),
            Some(paid) => (deadline, false, (paid <= deadline + grace).then_some(paid)),
            None if held.end == HoldEnd::Expired => (deadline, false, None),
            None => (held.duration_ms.min(deadline), false, None),
        }
    }

    /// Admits waiting visitors in order, as far as the rules allow.
    fn admit_waiting(&mut self, now: Timestamp) {
        let moves =
            self.admission_periods.iter().rev().find(|(at, _)| *at <= now).is_some_and(|(_, moves)| *moves);
        let Some(policy) = self.history.policy_at(now).filter(|_| moves) else { return };
        let capacity = self.rules.capacity.unwrap_or(policy.capacity);
        let rate = self.rules.admissions_per_minute.or(policy.admissions_per_minute);
        let interval_ms = rate.map(|rate| 60_000 / i64::from(rate.max(1)));

        while self.window_occupancy < capacity && !self.present_by_number.is_empty() {
            // Set one seat aside for each visitor in the seat window who holds none yet.
            let choosing = i64::from(self.window_occupancy.saturating_sub(self.visitors_with_holds));
            if policy.only_while_seats_last
                && self.seats_for_sale(now) - self.held_seat_count - self.sold_seat_count <= choosing
            {
                return;
            }

            if interval_ms.is_some() && now < self.next_admission_at {
                // Schedule the admission recheck only once, because this code runs after every simulated
                // event.
                if self.next_recheck_at != self.next_admission_at {
                    self.next_recheck_at = self.next_admission_at;
                    self.pending_events
                        .push(Reverse((self.next_admission_at, SimulatedEvent::RecheckAdmissions)));
                }
                return;
            }
            if let Some(interval_ms) = interval_ms {
                let from = self.next_admission_at.0.max(now.0 - MAX_BURST_MS.max(interval_ms) + interval_ms);
                self.next_admission_at = Timestamp(from + interval_ms);
            }

            let Some((_, visitor)) = self.present_by_number.pop_first() else { return };
            self.window_occupancy += 1;
            self.admitted(now, visitor, policy.enter_within_s);
        }
    }

    fn admitted(&mut self, now: Timestamp, visitor: u32, enter_within_s: u32) {
        let record = &self.history.visitors[visitor as usize];
        let visit = self.behaviour.visit_of(visitor, &record.ticket.0);
        let is_first = !std::mem::replace(&mut self.admitted[visitor as usize], true);
        if is_first {
            self.waits_ms.push(now.ms_since(record.joined.at.max(self.history.began_at())));
            if let Some(back_after) = visit.returned_after_ms {
                let missed = i64::from(enter_within_s) * 1_000;
                self.schedule(now, missed, SimulatedEvent::WindowPlaceFreed);
                return self.schedule(
                    now,
                    missed + back_after,
                    SimulatedEvent::PresenceChanged(visitor, true),
                );
            }
        }
        match visit.entered_after_ms {
            None => self.schedule(now, i64::from(enter_within_s) * 1_000, SimulatedEvent::WindowPlaceFreed),
            Some(after) => self.schedule_next_step(now, after, visitor, &visit, 0),
        }
        self.visits[visitor as usize] = Some(visit);
    }

    /// Schedules a visitor's next hold, or their departure, with an added delay of `ms`.
    fn schedule_next_step(&mut self, now: Timestamp, ms: i64, visitor: u32, visit: &ObservedVisit, nth: u32) {
        match visit.holds.get(nth as usize) {
            Some(held) => self.schedule(now, ms + held.delay_ms, SimulatedEvent::ChooseSeats(visitor, nth)),
            None => self.schedule(now, ms + visit.left_after_ms, SimulatedEvent::WindowPlaceFreed),
        }
    }

    fn schedule(&mut self, now: Timestamp, ms: i64, next: SimulatedEvent) {
        self.pending_events.push(Reverse((Timestamp(now.0 + ms), next)));
    }

    fn choose_seats(&mut self, now: Timestamp, visitor: u32, nth: u32, if_too_few: SimulatedEvent) {
        let Some(visit) = self.visits[visitor as usize].take() else { return };
        if let Some(held @ ObservedHold { delay_ms, seat_count, .. }) = visit.holds.get(nth as usize).copied()
        {
            let seat_count =
                self.rules.max_seats.map_or(seat_count, |max_seats| seat_count.min(i64::from(max_seats)));
            if self.seats_for_sale(now) - self.held_seat_count - self.sold_seat_count < seat_count {
                // Halve the duration of a visit that found too few seats, because it covers both the first
                // search and the retry.
                let stays = (self.behaviour.sold_out_visit_ms - delay_ms).max(0) / 2;
                self.schedule(now, stays, if_too_few);
            } else {
                let (lasts, buys, late) = self.hold_outcome(now, &held);
                if let Some(paid_after) = late {
                    self.schedule(now, paid_after, SimulatedEvent::PaysLate(visitor, seat_count));
                }

                self.held_seat_count += seat_count;
                self.visitors_with_holds += 1;
                self.has_bought[visitor as usize] |= buys;
                let (freed, sold) = if buys { (0, seat_count) } else { (seat_count, 0) };
                self.schedule(now, lasts, SimulatedEvent::HoldEnded { freed, sold });
                self.schedule_next_step(now, lasts, visitor, &visit, nth + 1);
            }
        }
        self.visits[visitor as usize] = Some(visit);
    }

    fn outcome(self) -> SaleOutcome {
        let called = self.waits_ms.len();
        let after = |at: Option<Timestamp>| at.map(|at| at.ms_since(self.history.began_at()));
        SaleOutcome {
            mostly_sold_after_ms: after(self.mostly_sold_at),
            sold_out_after_ms: after(self.sold_out_at),
            seats_sold: self.sold_seat_count,
            called,
            never_called: self.history.visitors.len() - called,
            buyers: self.has_bought.iter().filter(|bought| **bought).count(),
            ..SaleOutcome::default()
        }
        .with_wait_percentiles(self.waits_ms)
    }
}
