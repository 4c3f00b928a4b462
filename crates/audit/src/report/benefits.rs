//! Finds cases: coincidences between an action and a visitor's gain, from which an auditor can start asking.
//!
//! These heuristics miss favours and name innocent visitors. They remain only in the JSON, which is released. Do not add
//! to them: the first page counts every action instead.

mod handovers;
mod out_of_turn;
mod payments;
mod reverted_policy;
mod reverted_showings;
mod sale_index;

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashSet};

use serde::Serialize;
use serde_json::Value;
use usher_events::event::Event;
use usher_events::ids::{ActorHeader, SeatId, ShowingId, Source};
use usher_events::time::{Timestamp, rfc3339};
use usher_log::record::Offset;

use self::sale_index::SaleIndex;
use super::{MAX_NAMED_ITEMS, MAX_TABLE_ROWS, actor_without_reason};
use crate::history::{Booking, EventTime, History, Hold, OpeningEvent};

/// Whoever takes seats within this time of their becoming available may have been told in advance.
const PROMPT_MS: i64 = 30_000;
/// A change that is reverted within this time is unlikely to have been meant for the public.
const BRIEF_MS: i64 = 600_000;
/// A change that more bookings than this gained from was open to everybody, so it names nobody.
const MAX_NAMED_GAINERS: usize = 10;

/// A way in which staff can favour somebody.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum BenefitKind {
    /// Staff booked seats ahead of visitors. With an `event`, a booking was paid below its price, or cancelled after
    /// check-in.
    StaffBooking,
    /// Seats that had been blocked, reserved for the house, or held by staff or a channel were freed for the next buyer.
    Release,
    /// Staff moved a booking to seats that visitors could not have had.
    Move,
    /// A booking gained from a change of a setting or a price that was then reverted.
    TemporaryRule,
    /// Staff or a shop freed a customer's seats for the next buyer.
    Reassignment,
    /// Queue tickets were removed.
    Removal,
    /// Staff admitted visitors manually.
    Admission,
    /// Staff exempted a source from the limit on joins per source.
    Exemption,
    /// Staff opened early, bypassed the queue, or changed for a while who could join it.
    QueueAccess,
    /// Staff ended a visit while others waited, or changed for a while who could take seats.
    SeatAccess,
}

/// All cases of one kind of staff action that can favour somebody.
#[derive(Debug, Clone, Serialize)]
pub struct Benefit {
    pub kind: BenefitKind,
    /// The total number of cases, including those left out of `cases`, as `seats` and `tickets` do.
    pub count: usize,
    pub seats: usize,
    pub tickets: usize,
    /// Up to 50 cases, ordered by how quickly the seats were taken, how briefly the rule applied or how little was
    /// paid, then by size.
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
    /// The type of the event that changed access, accepted a lower payment, or cancelled seats after check-in.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<&'static str>,
    pub showing: Option<ShowingId>,
    pub seat_count: usize,
    pub seats: Vec<SeatId>,
    /// The seats that a moved booking had before.
    pub former_seats: Vec<SeatId>,
    /// How many queue tickets the staff action gave seats to, admitted or removed. It is 0 if the seats went to staff
    /// or a sales channel.
    pub tickets: usize,
    /// The queue numbers of the visitors who benefited. Empty if the log does not single anybody out.
    pub numbers: Vec<u32>,
    /// The sales channel that got the seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Milliseconds from the staff action until somebody took the seats that it made available.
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
    fn new(when: EventTime, actor: &str) -> Self {
        let reason = ActorHeader::parse(actor).reason.map(ToOwned::to_owned);
        Self {
            at: when.at,
            offset: when.offset,
            actor: actor_without_reason(actor),
            reason,
            ..Self::default()
        }
    }

    /// Like `new`, but if the event removed tickets, the case includes its reason and source.
    fn for_event(history: &History, when: EventTime, actor: &str) -> Self {
        let case = Self::new(when, actor);
        if let Some(Event::TicketsRemoved(event)) = history.act_at(when.offset).map(|act| &*act.event) {
            return Self { reason: Some(event.reason.clone()), source: event.source, ..case };
        }
        case
    }

    fn with_event(self, act: &OpeningEvent) -> Self {
        Self { event: Some(act.event.kind()), ..self }
    }

    fn with_booking(self, history: &History, booking: &Booking) -> Self {
        let hold = history.sales.hold_by_index(booking.hold);
        Self { booked: true, ..self }
            .with_seats(history, hold.showing, &booking.seats)
            .with_holder(history, hold)
    }

    fn with_seats(self, history: &History, showing: u32, seats: &[u32]) -> Self {
        let ids = history.halls.seat_ids(showing, seats).into_iter().take(MAX_NAMED_ITEMS).cloned().collect();
        let showing = history.halls.showing_at(showing).map(|shown| shown.showing.showing.clone());
        Self { showing, seat_count: seats.len(), seats: ids, ..self }
    }

    /// Records the visitor or sales channel that made `hold` as the beneficiary of the staff action.
    fn with_holder(self, history: &History, hold: &Hold) -> Self {
        Self { channel: hold.channel_name(), ..self.with_visitors(history, hold.visitor) }
    }

    fn with_visitors(self, history: &History, visitors: impl IntoIterator<Item = u32>) -> Self {
        let mut numbers: Vec<u32> =
            visitors.into_iter().map(|at| history.visitors[at as usize].number).collect();
        let tickets = numbers.len();
        numbers.retain(|number| *number > 0);
        numbers.sort_unstable();
        numbers.truncate(MAX_NAMED_ITEMS);
        Self { tickets, numbers, ..self }
    }
}

/// A group of cases that are ranked together. [`BenefitKind`] is a released type that cannot gain variants, so the
/// JSON reports the two groups about money as [`BenefitKind::StaffBooking`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Topic {
    Underpayment,
    AfterCheckIn,
    Kind(BenefitKind),
}

impl From<BenefitKind> for Topic {
    fn from(kind: BenefitKind) -> Self {
        Self::Kind(kind)
    }
}

/// A case with what is needed to rank it.
#[derive(Debug, Clone)]
struct Case {
    topic: Topic,
    facts: BenefitCase,
    /// Cases with a lower rank are more striking, and come first.
    rank: i64,
    /// The offset of the record in which freed seats were taken.
    taken_by: Option<Offset>,
}

impl Case {
    fn new(topic: impl Into<Topic>, facts: BenefitCase) -> Self {
        let rank =
            facts.taken_after_ms.or(facts.rule.as_ref().map(|rule| rule.lasted_ms)).unwrap_or(i64::MAX);
        Self { topic: topic.into(), facts, rank, taken_by: None }
    }
}

/// Returns the cases of one change, or a single case without names if many gained from it.
fn name_if_few(cases: Vec<Case>) -> Vec<Case> {
    let Some(first) = cases.first().filter(|_| cases.len() > MAX_NAMED_GAINERS) else { return cases };
    let facts = BenefitCase {
        seat_count: cases.iter().map(|case| case.facts.seat_count).sum(),
        tickets: cases.iter().map(|case| case.facts.tickets).sum(),
        showing: None,
        seats: Vec::new(),
        numbers: Vec::new(),
        channel: None,
        ..first.facts.clone()
    };
    vec![Case::new(first.topic, facts)]
}

/// All cases by topic, the most striking first.
#[derive(Debug, Clone)]
pub(super) struct Findings(BTreeMap<Topic, Vec<Case>>);

impl Findings {
    /// Searches a history for cases. Showings count as ended if they ended by `now`.
    pub(super) fn of(history: &History, now: Timestamp, omit_reasons: bool) -> Self {
        let sale = SaleIndex::new(history);
        let handovers = handovers::cases(&sale);
        let handed_over = HashSet::from_iter(handovers.iter().filter_map(|case| case.taken_by));
        let found = [
            out_of_turn::cases(&sale, &handed_over),
            handovers,
            payments::cases(&sale, now),
            reverted_policy::cases(&sale),
            reverted_showings::cases(&sale, &handed_over),
        ];
        let mut by_topic = BTreeMap::<_, Vec<Case>>::new();
        for mut case in found.into_iter().flatten() {
            case.facts.reason.take_if(|_| omit_reasons);
            by_topic.entry(case.topic).or_default().push(case);
        }
        for cases in by_topic.values_mut() {
            cases.sort_by_key(|Case { facts, rank, .. }| {
                let is_unnamed = facts.numbers.is_empty() && facts.rule.is_some();
                (is_unnamed, *rank, Reverse((facts.seat_count, facts.tickets)), facts.offset)
            });
        }
        Self(by_topic)
    }

    /// Returns the totals and the first cases of each kind. Topics that share a kind take turns.
    pub(super) fn benefits(&self) -> Vec<Benefit> {
        let mut by_kind = BTreeMap::<_, Vec<_>>::new();
        for (topic, cases) in &self.0 {
            let kind = if let Topic::Kind(kind) = topic { *kind } else { BenefitKind::StaffBooking };
            by_kind.entry(kind).or_default().extend(cases.iter().map(|case| &case.facts).enumerate());
        }
        let benefit = |(kind, mut cases): (BenefitKind, Vec<(usize, &BenefitCase)>)| {
            cases.sort_by_key(|(nth, _)| *nth);
            let all = || cases.iter().map(|(_, case)| *case);
            Benefit {
                kind,
                count: cases.len(),
                seats: all().map(|case| case.seat_count).sum(),
                tickets: all().map(|case| case.tickets).sum(),
                cases: all().take(MAX_TABLE_ROWS).cloned().collect(),
            }
        };
        by_kind.into_iter().map(benefit).collect()
    }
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
