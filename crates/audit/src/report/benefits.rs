//! Who benefited from staff actions. These actions break no rule, but each of them can favour somebody.

use std::collections::{BTreeMap, HashSet};

use serde::Serialize;
use serde_json::Value;
use usher_events::event::{Event, SourceRule};
use usher_events::ids::{ActedBy, SeatId, ShowingId, Source, Ticket};
use usher_events::time::{Timestamp, rfc3339};
use usher_log::record::Offset;

use super::{NAMED, ROWS, changed_rules, who};
use crate::history::{Act, History, Holder, Moment};

/// A way in which staff can favour somebody.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum BenefitKind {
    /// Staff booked seats without queueing, or an operator confirmed a visitor's hold.
    StaffBooking,
    /// Seats that were blocked, house seats or held by staff went on sale.
    Release,
    /// Staff moved a booking to other seats.
    Move,
    /// A booking was made while a setting or a price differed from that at opening time.
    TemporaryRule,
    /// Staff cancelled or moved a booking, cancelled its showing or removed a holder, and somebody else took the seats.
    Reassignment,
    /// Queue tickets were removed.
    Removal,
    /// Staff admitted visitors by hand.
    Admission,
    /// A source was exempted from the limit per source.
    Exemption,
}

/// All cases of one kind.
#[derive(Debug, Clone, Serialize)]
pub struct Benefit {
    pub kind: BenefitKind,
    /// The number of cases, and the sums of their seats and queue tickets, including cases that are not
    /// listed.
    pub count: usize,
    pub seats: usize,
    pub tickets: usize,
    /// At most 50: seats that were taken fastest, or rules that lasted shortest, first; then the largest.
    pub cases: Vec<Case>,
}

/// One action with one beneficiary. Its lists have at most 12 items.
#[derive(Debug, Clone, Default, Serialize)]
pub struct Case {
    #[serde(with = "rfc3339")]
    pub at: Timestamp,
    pub offset: Offset,
    /// `kind:name`.
    pub actor: String,
    pub reason: Option<String>,
    pub showing: Option<ShowingId>,
    pub seat_count: usize,
    pub seats: Vec<SeatId>,
    /// The seats that a moved booking had before.
    pub former_seats: Vec<SeatId>,
    /// How many queue tickets got the seats, or were admitted or removed. 0 for seats that staff got.
    pub tickets: usize,
    /// Their queue numbers, where they have one.
    pub numbers: Vec<u32>,
    /// How soon the seats were taken. None if nobody took them.
    pub taken_after_ms: Option<i64>,
    /// Whether they were then booked, and not only held.
    pub booked: bool,
    pub rule: Option<TemporaryRule>,
    pub source: Option<Source>,
}

/// A value that staff gave a setting for a while.
#[derive(Debug, Clone, Serialize)]
pub struct TemporaryRule {
    pub setting: String,
    pub value: Value,
    pub lasted_ms: i64,
}

impl Case {
    pub(super) fn new(when: Moment, actor: &str) -> Self {
        let reason = ActedBy::read(actor).reason.map(ToOwned::to_owned);
        Self { at: when.at, offset: when.offset, actor: who(actor), reason, ..Self::default() }
    }

    pub(super) fn with_seats(self, history: &History, showing: u32, seats: &[u32]) -> Self {
        let ids = history.halls.ids(showing, seats).into_iter().take(NAMED).cloned().collect();
        let showing = history.halls.shown(showing).map(|shown| shown.showing.showing.clone());
        Self { showing, seat_count: seats.len(), seats: ids, ..self }
    }

    pub(super) fn with_visitors(self, history: &History, visitors: impl IntoIterator<Item = u32>) -> Self {
        let mut numbers: Vec<u32> =
            visitors.into_iter().map(|at| history.visitors[at as usize].number).collect();
        let tickets = numbers.len();
        numbers.retain(|number| *number > 0);
        numbers.sort_unstable();
        numbers.truncate(NAMED);
        Self { tickets, numbers, ..self }
    }
}

/// Seats that became free through staff.
struct Freed {
    kind: BenefitKind,
    case: Case,
    showing: u32,
    seats: Vec<u32>,
    /// Whether it is a case even if no visitor took the seats.
    always: bool,
}

struct Finder<'a> {
    history: &'a History,
    cases: BTreeMap<BenefitKind, Vec<Case>>,
    freed: Vec<Freed>,
    /// The holders of each seat, for the showings that were needed so far.
    holders: BTreeMap<u32, Vec<Vec<Holder>>>,
}

pub(super) fn benefits(history: &History) -> Vec<Benefit> {
    let mut finder = Finder { history, cases: BTreeMap::new(), freed: Vec::new(), holders: BTreeMap::new() };
    finder.acts();
    finder.bookings();
    finder.ended_holds();
    finder.takers();
    changed_rules::cases(history).for_each(|case| finder.add(BenefitKind::TemporaryRule, case));
    let benefit = |(kind, mut cases): (BenefitKind, Vec<Case>)| {
        let (seats, tickets) =
            (cases.iter().map(|it| it.seat_count).sum(), cases.iter().map(|it| it.tickets).sum());
        let count = cases.len();
        cases.sort_by_key(|case| {
            let ms = case.taken_after_ms.or(case.rule.as_ref().map(|rule| rule.lasted_ms));
            (ms.unwrap_or(i64::MAX), std::cmp::Reverse((case.seat_count, case.tickets)), case.offset)
        });
        cases.truncate(ROWS);
        Benefit { kind, count, seats, tickets, cases }
    };
    finder.cases.into_iter().map(benefit).collect()
}

/// The indexes of a showing and of some of its seats.
pub(super) fn find_seats(
    history: &History,
    showing: &ShowingId,
    seats: &[SeatId],
) -> Option<(u32, Vec<u32>)> {
    let at = history.halls.find(showing)?;
    let hall = &history.halls.shown(at)?.hall;
    Some((at, seats.iter().filter_map(|seat| hall.find(seat)).collect()))
}

impl<'a> Finder<'a> {
    fn add(&mut self, kind: BenefitKind, case: Case) {
        self.cases.entry(kind).or_default().push(case);
    }

    fn free(&mut self, kind: BenefitKind, case: Case, showing: &ShowingId, seats: &[SeatId]) {
        if let Some((showing, seats)) = find_seats(self.history, showing, seats) {
            self.freed.push(Freed { kind, case, showing, seats, always: kind == BenefitKind::Release });
        }
    }

    fn act_at(&self, when: Moment) -> Option<&'a Act> {
        let acts = &self.history.acts;
        acts.get(acts.binary_search_by_key(&when.offset, |act| act.when.offset).ok()?)
    }

    fn acts(&mut self) {
        let history = self.history;
        let (mut released, mut cancelled_by) = (HashSet::new(), BTreeMap::<_, &str>::new());
        for act in &history.acts {
            let case = Case::new(act.when, &act.actor);
            if !act.is_by_hand() {
                // A timer cancels the bookings of a cancelled showing, which staff can then reinstate.
                if let Event::BookingCancelled(event) = &*act.event
                    && let Some(actor) =
                        cancelled_by.get(&event.showing).filter(|_| act.actor.starts_with("timer:"))
                {
                    self.free(
                        BenefitKind::Reassignment,
                        Case::new(act.when, actor),
                        &event.showing,
                        &event.freed,
                    );
                }
            } else if let Event::ShowingChanged(event) = &*act.event {
                if event.showing.cancelled {
                    cancelled_by.insert(&event.showing.showing, &*act.actor);
                }
            } else if let Event::SeatsUnblocked(event) = &*act.event {
                self.free(BenefitKind::Release, case, &event.showing, &event.seats);
            } else if let Event::HouseSeatsReleased(event) = &*act.event {
                // The event lists every house seat that was ever released.
                let showing = &event.showing.showing;
                let new = event.showing.released.iter().filter(|seat| released.insert((showing, *seat)));
                let mut seats: Vec<SeatId> = new.chain(&event.unblocked).cloned().collect();
                seats.sort();
                seats.dedup();
                self.free(BenefitKind::Release, case, showing, &seats);
            } else if let Event::BookingMoved(event) = &*act.event {
                self.free(BenefitKind::Reassignment, case.clone(), &event.showing, &event.left);
                let Some((showing, seats)) = find_seats(history, &event.showing, &event.taken) else {
                    continue;
                };
                let case = case
                    .with_seats(history, showing, &seats)
                    .with_visitors(history, history.find(&event.ticket));
                let former_seats = event.left.iter().take(NAMED).cloned().collect();
                self.add(BenefitKind::Move, Case { former_seats, booked: true, ..case });
            } else if let Event::BookingCancelled(event) = &*act.event {
                if act.actor.starts_with("operator:") && event.ticket != Ticket::HOUSE {
                    self.free(BenefitKind::Reassignment, case, &event.showing, &event.freed);
                }
            } else if let Event::TicketsRemoved(event) = &*act.event {
                let case = Case { reason: Some(event.reason.clone()), source: event.source, ..case };
                for hold in event.visits.iter().flat_map(|visit| &visit.released) {
                    self.free(BenefitKind::Reassignment, case.clone(), &hold.showing, &hold.seats);
                }
                let visitors = event.visits.iter().filter_map(|visit| history.find(&visit.ticket));
                self.add(BenefitKind::Removal, case.with_visitors(history, visitors));
            } else if let Event::VisitorsAdmitted(event) = &*act.event {
                let visitors = event.admitted.iter().filter_map(|one| history.find(&one.ticket));
                self.add(BenefitKind::Admission, case.with_visitors(history, visitors));
            } else if let Event::SourceRuled(event) = &*act.event
                && event.rule == SourceRule::Exempt
            {
                self.add(BenefitKind::Exemption, Case { source: Some(event.source), ..case });
            }
        }
    }

    fn bookings(&mut self) {
        let history = self.history;
        for booking in &history.sales.bookings {
            let hold = history.sales.hold_of(booking.hold);
            if hold.visitor.is_none() || booking.actor.starts_with("operator:") {
                // The shop may confirm what an operator held.
                let actor = self.act_at(hold.began()).map_or(&booking.actor, |act| &act.actor);
                let mut case =
                    Case::new(booking.when, actor).with_seats(history, hold.showing, &booking.seats);
                case.reason =
                    case.reason.or_else(|| ActedBy::read(&booking.actor).reason.map(ToOwned::to_owned));
                self.add(
                    BenefitKind::StaffBooking,
                    Case { booked: true, ..case.with_visitors(history, hold.visitor) },
                );
            }
        }
    }

    /// A staff hold or booking keeps seats off sale just as a block does.
    fn ended_holds(&mut self) {
        let (history, mut ended) = (self.history, BTreeMap::<_, Vec<u32>>::new());
        for hold in history.sales.holds.iter().filter(|hold| hold.visitor.is_none()) {
            self.holders.entry(hold.showing).or_insert_with(|| history.all_holders(hold.showing));
        }
        for (seat, holders) in self.holders.values().flat_map(|seats| (0..).zip(seats)) {
            for holder in holders.iter().filter(|it| history.sales.hold_of(it.hold).visitor.is_none()) {
                if let Some(until) = holder.until {
                    ended.entry((until, holder.hold)).or_default().push(seat);
                }
            }
        }
        for ((until, hold), seats) in ended {
            let hold = history.sales.hold_of(hold);
            let act = self.act_at(until).filter(|act| act.is_by_hand()).or_else(|| self.act_at(hold.began()));
            let case = Case::new(until, act.map_or("", |act| &act.actor));
            self.freed.push(Freed {
                kind: BenefitKind::Release,
                case,
                showing: hold.showing,
                seats,
                always: false,
            });
        }
    }

    /// Finds who took each freed seat next.
    fn takers(&mut self) {
        let (history, mut freed) = (self.history, std::mem::take(&mut self.freed));
        // Latest first: a seat that was freed twice before anybody took it counts for the second time.
        freed.sort_by_key(|it| std::cmp::Reverse(it.case.offset));
        let mut counted = HashSet::new();
        for Freed { kind, case, showing, seats, always } in freed {
            let holders = self.holders.entry(showing).or_insert_with(|| history.all_holders(showing));
            let mut takers = BTreeMap::<_, (bool, Vec<u32>)>::new();
            for seat in seats {
                let next = holders[seat as usize].iter().find(|holder| holder.from.offset > case.offset);
                let next = next.filter(|holder| counted.insert((showing, seat, holder.from.offset)));
                let (booked, seats) =
                    takers.entry(next.map(|holder| (holder.from, holder.hold))).or_default();
                *booked |= next.is_some_and(|holder| holder.booked.is_some());
                seats.push(seat);
            }
            for (taker, (booked, seats)) in takers {
                let visitor = taker.and_then(|(_, hold)| history.sales.hold_of(hold).visitor);
                if always || visitor.is_some() || taker.is_some() && kind == BenefitKind::Reassignment {
                    let taken_after_ms = taker.map(|(from, _)| from.at.ms_since(case.at));
                    let case = Case { taken_after_ms, booked, ..case.clone() };
                    self.add(kind, case.with_seats(history, showing, &seats).with_visitors(history, visitor));
                }
            }
        }
    }
}
