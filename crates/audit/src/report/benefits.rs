//! Finds who benefited from staff actions. These actions violate no rule, but each of them can favour
//! somebody.

use std::collections::{BTreeMap, HashSet};

use serde::Serialize;
use serde_json::Value;
use usher_events::event::{Event, SourceRule};
use usher_events::ids::{ActorHeader, SeatId, ShowingId, Source, Ticket};
use usher_events::time::{Timestamp, rfc3339};
use usher_log::record::Offset;

use super::{MAX_NAMED_ITEMS, MAX_TABLE_ROWS, actor_without_reason, changed_rules};
use crate::history::{EventTime, History, Hold, OpeningEvent, SeatHolder};

/// A way in which staff can favour somebody.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum BenefitKind {
    /// Staff booked seats without queueing, or an operator confirmed a visitor's hold.
    StaffBooking,
    /// Staff put seats on sale that had been blocked, reserved for the house, or held by staff.
    Release,
    /// Staff moved a booking to other seats.
    Move,
    /// A booking was made while a setting or a price differed from that at opening time.
    TemporaryRule,
    /// Staff cancelled or moved a booking, cancelled its showing or removed a holder, and somebody else took
    /// the seats.
    Reassignment,
    /// Queue tickets were removed.
    Removal,
    /// Staff admitted visitors manually.
    Admission,
    /// Staff exempted a source from the limit on joins per source.
    Exemption,
}

/// All cases of one kind of staff action that can favour somebody.
#[derive(Debug, Clone, Serialize)]
pub struct Benefit {
    pub kind: BenefitKind,
    /// The total number of cases, including those left out of `cases`, as `seats` and `tickets` do.
    pub count: usize,
    pub seats: usize,
    pub tickets: usize,
    /// Up to 50 cases, ordered by how quickly the seats were taken or how briefly the rule applied, then by
    /// size.
    pub cases: Vec<BenefitCase>,
}

/// One staff action and who benefited from it. Its lists of seats and queue numbers have at most 12 items
/// each.
#[derive(Debug, Clone, Default, Serialize)]
pub struct BenefitCase {
    #[serde(with = "rfc3339")]
    pub at: Timestamp,
    pub offset: Offset,
    /// Who acted, as `kind:name`.
    pub actor: String,
    pub reason: Option<String>,
    pub showing: Option<ShowingId>,
    pub seat_count: usize,
    pub seats: Vec<SeatId>,
    /// The seats that a moved booking had before.
    pub former_seats: Vec<SeatId>,
    /// Number of queue tickets that got the seats, or were admitted or removed. It is 0 if staff or a sales
    /// channel got the seats.
    pub tickets: usize,
    /// The queue numbers of the affected tickets that have one.
    pub numbers: Vec<u32>,
    /// The sales channel that got the seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Milliseconds from the staff action until somebody took the freed seats, or `None` if nobody did.
    pub taken_after_ms: Option<i64>,
    /// Whether the affected seats were booked, and not only held.
    pub booked: bool,
    pub rule: Option<TemporaryRule>,
    pub source: Option<Source>,
}

/// A temporary value that staff gave a setting.
#[derive(Debug, Clone, Serialize)]
pub struct TemporaryRule {
    pub setting: String,
    pub value: Value,
    pub lasted_ms: i64,
}

impl BenefitCase {
    pub(super) fn new(when: EventTime, actor: &str) -> Self {
        let reason = ActorHeader::parse(actor).reason.map(ToOwned::to_owned);
        Self {
            at: when.at,
            offset: when.offset,
            actor: actor_without_reason(actor),
            reason,
            ..Self::default()
        }
    }

    pub(super) fn with_seats(self, history: &History, showing: u32, seats: &[u32]) -> Self {
        let ids = history.halls.seat_ids(showing, seats).into_iter().take(MAX_NAMED_ITEMS).cloned().collect();
        let showing = history.halls.showing_at(showing).map(|shown| shown.showing.showing.clone());
        Self { showing, seat_count: seats.len(), seats: ids, ..self }
    }

    /// Names the visitor or sales channel that made `hold` as the one who got the seats.
    pub(super) fn with_holder(self, history: &History, hold: &Hold) -> Self {
        Self { channel: hold.channel_name(), ..self.with_visitors(history, hold.visitor) }
    }

    pub(super) fn with_visitors(self, history: &History, visitors: impl IntoIterator<Item = u32>) -> Self {
        let mut numbers: Vec<u32> =
            visitors.into_iter().map(|at| history.visitors[at as usize].number).collect();
        let tickets = numbers.len();
        numbers.retain(|number| *number > 0);
        numbers.sort_unstable();
        numbers.truncate(MAX_NAMED_ITEMS);
        Self { tickets, numbers, ..self }
    }
}

/// Seats that a staff action made free.
struct FreedSeats {
    kind: BenefitKind,
    case: BenefitCase,
    showing: u32,
    seats: Vec<u32>,
    /// Whether to report the case even if no visitor took the seats.
    is_always_listed: bool,
}

struct BenefitFinder<'a> {
    history: &'a History,
    cases: BTreeMap<BenefitKind, Vec<BenefitCase>>,
    freed_seats: Vec<FreedSeats>,
    /// A cache of each seat's holders, by showing index.
    holders_by_showing: BTreeMap<u32, Vec<Vec<SeatHolder>>>,
}

pub(super) fn find_benefits(history: &History) -> Vec<Benefit> {
    let mut finder = BenefitFinder {
        history,
        cases: BTreeMap::new(),
        freed_seats: Vec::new(),
        holders_by_showing: BTreeMap::new(),
    };
    finder.scan_staff_actions();
    finder.scan_bookings();
    finder.scan_ended_holds();
    finder.find_next_holders();
    changed_rules::temporary_rule_cases(history)
        .for_each(|case| finder.add_case(BenefitKind::TemporaryRule, case));
    let benefit = |(kind, mut cases): (BenefitKind, Vec<BenefitCase>)| {
        let (seats, tickets) =
            (cases.iter().map(|it| it.seat_count).sum(), cases.iter().map(|it| it.tickets).sum());
        let count = cases.len();
        cases.sort_by_key(|case| {
            let ms = case.taken_after_ms.or(case.rule.as_ref().map(|rule| rule.lasted_ms));
            (ms.unwrap_or(i64::MAX), std::cmp::Reverse((case.seat_count, case.tickets)), case.offset)
        });
        cases.truncate(MAX_TABLE_ROWS);
        Benefit { kind, count, seats, tickets, cases }
    };
    finder.cases.into_iter().map(benefit).collect()
}

/// Returns the index of a showing and the indexes of the given seats.
pub(super) fn find_seats(
    history: &History,
    showing: &ShowingId,
    seats: &[SeatId],
) -> Option<(u32, Vec<u32>)> {
    let at = history.halls.find(showing)?;
    let hall = &history.halls.showing_at(at)?.hall;
    Some((at, seats.iter().filter_map(|seat| hall.find(seat)).collect()))
}

impl<'a> BenefitFinder<'a> {
    fn add_case(&mut self, kind: BenefitKind, case: BenefitCase) {
        self.cases.entry(kind).or_default().push(case);
    }

    fn record_freed_seats(
        &mut self,
        kind: BenefitKind,
        case: BenefitCase,
        showing: &ShowingId,
        seats: &[SeatId],
    ) {
        if let Some((showing, seats)) = find_seats(self.history, showing, seats) {
            self.freed_seats.push(FreedSeats {
                kind,
                case,
                showing,
                seats,
                is_always_listed: kind == BenefitKind::Release,
            });
        }
    }

    fn event_at(&self, when: EventTime) -> Option<&'a OpeningEvent> {
        let acts = &self.history.acts;
        acts.get(acts.binary_search_by_key(&when.offset, |act| act.when.offset).ok()?)
    }

    fn scan_staff_actions(&mut self) {
        let history = self.history;
        let (mut released, mut cancelled_by) = (HashSet::new(), BTreeMap::<_, &str>::new());
        for act in &history.acts {
            let case = BenefitCase::new(act.when, &act.actor);
            if !act.is_by_staff() {
                // When a timer cancels the bookings of a cancelled showing, attribute that to the staff
                // member who cancelled the showing, since staff can reinstate it afterwards.
                if let Event::BookingCancelled(event) = &*act.event
                    && let Some(actor) =
                        cancelled_by.get(&event.showing).filter(|_| act.actor.starts_with("timer:"))
                {
                    self.record_freed_seats(
                        BenefitKind::Reassignment,
                        BenefitCase::new(act.when, actor),
                        &event.showing,
                        &event.freed,
                    );
                }
            } else if let Event::ShowingChanged(event) = &*act.event {
                if event.showing.cancelled {
                    cancelled_by.insert(&event.showing.showing, &*act.actor);
                }
            } else if let Event::SeatsUnblocked(event) = &*act.event {
                self.record_freed_seats(BenefitKind::Release, case, &event.showing, &event.seats);
            } else if let Event::HouseSeatsReleased(event) = &*act.event {
                // The event lists every house seat that was ever released.
                let showing = &event.showing.showing;
                let new = event.showing.released.iter().filter(|seat| released.insert((showing, *seat)));
                let mut seats: Vec<SeatId> = new.chain(&event.unblocked).cloned().collect();
                seats.sort();
                seats.dedup();
                self.record_freed_seats(BenefitKind::Release, case, showing, &seats);
            } else if let Event::BookingMoved(event) = &*act.event {
                self.record_freed_seats(BenefitKind::Reassignment, case.clone(), &event.showing, &event.left);
                let Some((showing, seats)) = find_seats(history, &event.showing, &event.taken) else {
                    continue;
                };
                let case = case
                    .with_seats(history, showing, &seats)
                    .with_visitors(history, history.find(&event.ticket));
                let former_seats = event.left.iter().take(MAX_NAMED_ITEMS).cloned().collect();
                self.add_case(
                    BenefitKind::Move,
                    BenefitCase { former_seats, booked: true, channel: event.ticket.channel(), ..case },
                );
            } else if let Event::BookingCancelled(event) = &*act.event {
                if act.actor.starts_with("operator:") && event.ticket != Ticket::HOUSE {
                    self.record_freed_seats(BenefitKind::Reassignment, case, &event.showing, &event.freed);
                }
            } else if let Event::TicketsRemoved(event) = &*act.event {
                let case = BenefitCase { reason: Some(event.reason.clone()), source: event.source, ..case };
                for hold in event.visits.iter().flat_map(|visit| &visit.released) {
                    self.record_freed_seats(
                        BenefitKind::Reassignment,
                        case.clone(),
                        &hold.showing,
                        &hold.seats,
                    );
                }
                let visitors = event.visits.iter().filter_map(|visit| history.find(&visit.ticket));
                self.add_case(BenefitKind::Removal, case.with_visitors(history, visitors));
            } else if let Event::VisitorsAdmitted(event) = &*act.event {
                let visitors = event.admitted.iter().filter_map(|one| history.find(&one.ticket));
                self.add_case(BenefitKind::Admission, case.with_visitors(history, visitors));
            } else if let Event::SourceRuled(event) = &*act.event
                && event.rule == SourceRule::Exempt
            {
                self.add_case(BenefitKind::Exemption, BenefitCase { source: Some(event.source), ..case });
            }
        }
    }

    fn scan_bookings(&mut self) {
        let history = self.history;
        for booking in &history.sales.bookings {
            let hold = history.sales.hold_by_index(booking.hold);
            if hold.is_house() || booking.actor.starts_with("operator:") {
                // Attribute the booking to whoever created the hold, because the shop may confirm a hold that
                // an operator made.
                let actor = self.event_at(hold.created_at()).map_or(&booking.actor, |act| &act.actor);
                let mut case =
                    BenefitCase::new(booking.when, actor).with_seats(history, hold.showing, &booking.seats);
                case.reason =
                    case.reason.or_else(|| ActorHeader::parse(&booking.actor).reason.map(ToOwned::to_owned));
                self.add_case(
                    BenefitKind::StaffBooking,
                    BenefitCase { booked: true, ..case.with_holder(history, hold) },
                );
            }
        }
    }

    /// Treats the end of a staff hold or booking as a release, because it kept seats off sale just as a block
    /// does.
    fn scan_ended_holds(&mut self) {
        let (history, mut ended) = (self.history, BTreeMap::<_, Vec<u32>>::new());
        for hold in history.sales.holds.iter().filter(|hold| hold.is_house()) {
            self.holders_by_showing.entry(hold.showing).or_insert_with(|| history.all_holders(hold.showing));
        }
        for (seat, holders) in self.holders_by_showing.values().flat_map(|seats| (0..).zip(seats)) {
            for holder in holders.iter().filter(|it| history.sales.hold_by_index(it.hold).is_house()) {
                if let Some(until) = holder.until {
                    ended.entry((until, holder.hold)).or_default().push(seat);
                }
            }
        }
        for ((until, hold), seats) in ended {
            let hold = history.sales.hold_by_index(hold);
            let act = self
                .event_at(until)
                .filter(|act| act.is_by_staff())
                .or_else(|| self.event_at(hold.created_at()));
            let case = BenefitCase::new(until, act.map_or("", |act| &act.actor));
            self.freed_seats.push(FreedSeats {
                kind: BenefitKind::Release,
                case,
                showing: hold.showing,
                seats,
                is_always_listed: false,
            });
        }
    }

    /// Finds who took each freed seat next.
    fn find_next_holders(&mut self) {
        let (history, mut freed) = (self.history, std::mem::take(&mut self.freed_seats));
        // Process the latest releases first, so that a seat freed twice before anybody took it is attributed
        // to the second release.
        freed.sort_by_key(|it| std::cmp::Reverse(it.case.offset));
        let mut counted = HashSet::new();
        for FreedSeats { kind, case, showing, seats, is_always_listed: always } in freed {
            let holders =
                self.holders_by_showing.entry(showing).or_insert_with(|| history.all_holders(showing));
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
                let hold = taker.map(|(_, hold)| history.sales.hold_by_index(hold));
                if always || hold.is_some_and(|hold| !hold.is_house() || kind == BenefitKind::Reassignment) {
                    let taken_after_ms = taker.map(|(from, _)| from.at.ms_since(case.at));
                    let case = BenefitCase { taken_after_ms, booked, ..case.clone() };
                    let case = hold.into_iter().fold(case, |case, hold| case.with_holder(history, hold));
                    self.add_case(kind, case.with_seats(history, showing, &seats));
                }
            }
        }
    }
}
