//! Checks that the two openings of an exchange agree on its steps: the start, the new booking, and the end.
//!
//! Partitions are read in any order, and each may end at another moment. So steps that contradict each other are reported
//! once both have been read, but a missing step only if the other opening shows that it cannot follow.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use hashbrown::HashMap;
use serde::Serialize;
use usher_events::event::{
    BookingConfirmed, Difference, Event, ExchangeLink, ExchangeOrder, ExchangeStarted,
};
use usher_events::ids::{ActorHeader, BookingId, OpeningId, ShowingId};
use usher_events::plan::Money;
use usher_events::states::HoldState;
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, setup_events, writer_events};
use usher_log::record::Offset;

use super::{MAX_CLOCK_SKEW_S, RecordedEvent, RuleChecker, TrackedOpening, Violation, ViolationKind};

type Openings = HashMap<OpeningId, Box<TrackedOpening>>;

/// Identifies a booking by its opening and booking id.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct BookingRef {
    pub opening: OpeningId,
    pub booking: BookingId,
}

impl BookingRef {
    fn linked_by(link: &ExchangeLink) -> Self {
        Self { opening: link.opening.clone(), booking: link.booking }
    }
}

impl fmt::Display for BookingRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.opening, self.booking)
    }
}

/// How the two openings of an exchange disagree.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ExchangeMismatch {
    #[error("was booked without having started")]
    NotStarted,
    #[error("was booked with other seats, amounts, references or another key than it started with")]
    OtherTerms,
    #[error("was finished without its new booking")]
    NotBooked,
    #[error("was undone, but its new booking exists")]
    UndoneButBooked,
    #[error("was booked, as was another exchange of the same old booking")]
    ReplacedTwice,
}

/// Identifies an exchange. An old booking's opening accepts each new booking's id only once.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct ExchangeId {
    old: BookingRef,
    new: BookingRef,
}

/// What the start and the new booking both record.
#[derive(Debug, PartialEq)]
struct Terms {
    old_showing: ShowingId,
    new_showing: ShowingId,
    credit: Option<Money>,
    difference: Option<Difference>,
    /// Without its `method`, which the new booking has only as metadata.
    order: ExchangeOrder,
    /// The staff key whose drawer has the difference.
    key: String,
}

impl Terms {
    fn of_start(event: &ExchangeStarted, actor: &str) -> Self {
        Self {
            old_showing: event.showing.clone(),
            new_showing: event.new.showing.clone(),
            credit: event.new.credit.clone(),
            difference: event.new.difference.clone(),
            order: ExchangeOrder { method: None, ..(*event.order).clone() },
            key: ActorHeader::parse(actor).name.to_owned(),
        }
    }

    fn of_booking(event: &BookingConfirmed, to_old: &ExchangeLink, actor: &str) -> Self {
        let BookingConfirmed { hold, showing, seats, fares, payment_reference, .. } = event.clone();
        Self {
            old_showing: to_old.showing.clone(),
            new_showing: showing,
            credit: to_old.credit.clone(),
            difference: to_old.difference.clone(),
            order: ExchangeOrder { hold, seats, fares, payment_reference, method: None },
            key: ActorHeader::parse(actor).name.to_owned(),
        }
    }
}

/// The steps of one exchange that have been read.
#[derive(Debug, Default)]
struct Steps {
    started: Option<Terms>,
    booked: Option<Terms>,
    is_undone: bool,
    /// The record of the step that was read last.
    last_offset: Offset,
}

/// A step that came without the step before it, which is in the other opening.
#[derive(Debug, Clone, Copy)]
struct EarlyStep {
    kind: EarlyStepKind,
    offset: Offset,
    at: Timestamp,
}

#[derive(Debug, Clone, Copy)]
enum EarlyStepKind {
    BookedWithoutStart,
    FinishedWithoutBooking,
}

/// The exchanges across openings that have been read so far.
#[derive(Debug, Default)]
pub(super) struct ExchangeSteps {
    by_id: BTreeMap<ExchangeId, Steps>,
    /// The old bookings that a booking in another opening has replaced.
    replaced: BTreeSet<BookingRef>,
    early_steps: BTreeMap<ExchangeId, EarlyStep>,
}

impl ExchangeSteps {
    /// Records the event if it is a step of an exchange, and returns the violation that it reveals.
    pub(super) fn record(
        &mut self,
        recorded: RecordedEvent<'_>,
        openings: &Openings,
    ) -> Option<ViolationKind> {
        let here = |booking| BookingRef { opening: recorded.opening.clone(), booking };
        let of_old = |old, to_new| ExchangeId { old: here(old), new: BookingRef::linked_by(to_new) };

        let (mismatch, id) = match recorded.event {
            Event::ExchangeStarted(event) => {
                let id = of_old(event.booking, &event.new);
                (self.record_start(&id, Terms::of_start(event, recorded.actor)), id)
            }
            Event::BookingConfirmed(event) => {
                let to_old = event.exchanged_from.as_deref()?;
                let id = ExchangeId { old: BookingRef::linked_by(to_old), new: here(event.booking) };
                let terms = Terms::of_booking(event, to_old, recorded.actor);
                (self.record_booking(&id, terms, recorded, openings), id)
            }
            Event::BookingCancelled(event) => {
                let id = of_old(event.booking, event.exchanged_for.as_deref()?);
                (self.record_finish(&id, recorded, openings), id)
            }
            Event::ExchangeUndone(event) => {
                let id = of_old(event.booking, &event.new);
                (self.record_undo(&id), id)
            }
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => return None,
        };

        if let Some(steps) = self.by_id.get_mut(&id) {
            steps.last_offset = recorded.offset;
        }
        mismatch.map(|mismatch| id.violation(mismatch))
    }

    fn record_start(&mut self, id: &ExchangeId, terms: Terms) -> Option<ExchangeMismatch> {
        self.early_steps.remove(id);
        let steps = self.by_id.entry(id.clone()).or_default();
        let differs = steps.booked.as_ref().is_some_and(|booked| *booked != terms);
        steps.started = Some(terms);

        differs.then_some(ExchangeMismatch::OtherTerms)
    }

    fn record_booking(
        &mut self,
        id: &ExchangeId,
        terms: Terms,
        recorded: RecordedEvent<'_>,
        openings: &Openings,
    ) -> Option<ExchangeMismatch> {
        self.early_steps.remove(id);
        let is_first = self.replaced.insert(id.old.clone());
        let steps = self.by_id.entry(id.clone()).or_default();
        let booked = steps.booked.insert(terms);

        match &steps.started {
            _ if !is_first => Some(ExchangeMismatch::ReplacedTwice),
            _ if steps.is_undone => Some(ExchangeMismatch::UndoneButBooked),
            Some(started) => (started != booked).then_some(ExchangeMismatch::OtherTerms),
            None => self.await_earlier_step(id, EarlyStepKind::BookedWithoutStart, recorded, openings),
        }
    }

    fn record_finish(
        &mut self,
        id: &ExchangeId,
        recorded: RecordedEvent<'_>,
        openings: &Openings,
    ) -> Option<ExchangeMismatch> {
        // An end without a start is reported with its own opening's events.
        if self.by_id.get(id)?.booked.is_some() {
            return None;
        }
        self.await_earlier_step(id, EarlyStepKind::FinishedWithoutBooking, recorded, openings)
    }

    fn record_undo(&mut self, id: &ExchangeId) -> Option<ExchangeMismatch> {
        let steps = self.by_id.get_mut(id)?;
        steps.is_undone = true;
        steps.booked.is_some().then_some(ExchangeMismatch::UndoneButBooked)
    }

    /// Reports a missing step at once if both openings are in one partition, whose records are in order.
    fn await_earlier_step(
        &mut self,
        id: &ExchangeId,
        kind: EarlyStepKind,
        recorded: RecordedEvent<'_>,
        openings: &Openings,
    ) -> Option<ExchangeMismatch> {
        let (_, other, mismatch) = id.openings_of(kind);
        if openings.get(other).is_some_and(|other| other.partition == recorded.partition) {
            return Some(mismatch);
        }

        self.early_steps
            .insert(id.clone(), EarlyStep { kind, offset: recorded.offset, at: recorded.event.at() });
        None
    }

    /// Returns each step that has been shown to lack the step before it, and forgets it.
    pub(super) fn take_missing(&mut self, openings: &Openings) -> Vec<Violation> {
        let mut violations = Vec::new();
        self.early_steps.retain(|id, step| {
            let (own, other, mismatch) = id.openings_of(step.kind);
            let started = self.by_id.get(id).and_then(|steps| steps.started.as_ref());
            let is_missing =
                openings.get(other).is_some_and(|other| step.is_ruled_out_by(other, id, started));
            if is_missing {
                let broken = id.clone().violation(mismatch);
                violations.push(Violation { offset: step.offset, opening: own.clone(), broken });
            }
            !is_missing
        });
        violations
    }
}

impl RuleChecker {
    /// Returns the openings at both ends of the exchanges that have been read.
    pub(crate) fn exchanging_openings(&self) -> impl Iterator<Item = &OpeningId> {
        self.exchange_steps.by_id.keys().flat_map(|id| [&id.old.opening, &id.new.opening])
    }

    /// Takes over what `both_ends` found wrong with the exchanges of `opening`, the only one that this checker has read.
    pub(crate) fn adopt_exchange_violations(&mut self, opening: &OpeningId, both_ends: &Self) {
        for Violation { broken, .. } in both_ends.violations() {
            let ViolationKind::Exchange { old, new, .. } = broken else { continue };
            let id = ExchangeId { old: old.clone(), new: new.clone() };

            if let Some(offset) = self.exchange_steps.by_id.get(&id).map(|steps| steps.last_offset)
                && self.violations.iter().all(|known| known.broken != *broken)
            {
                self.record_violation(offset, opening, broken.clone());
            }
        }
    }
}

impl EarlyStep {
    /// Whether the `other` opening has been read beyond the point at which it could have the step before this one.
    fn is_ruled_out_by(&self, other: &TrackedOpening, id: &ExchangeId, started: Option<&Terms>) -> bool {
        let bookings = &other.sale.bookings.list;
        let holds = &other.sale.holds.list;
        let has_ended = match self.kind {
            EarlyStepKind::BookedWithoutStart => {
                bookings.find(id.old.booking.0.as_bytes()).is_some_and(|old| bookings[old].seats.is_empty())
            }
            EarlyStepKind::FinishedWithoutBooking => started
                .and_then(|terms| holds.find(terms.order.hold.0.as_bytes()))
                .is_some_and(|hold| holds[hold].state != HoldState::Live),
        };

        has_ended || other.last_event_at > self.at.plus_s(MAX_CLOCK_SKEW_S)
    }
}

impl ExchangeId {
    /// Returns the opening of an early step, the opening of the step before it, and the mismatch if that is missing.
    fn openings_of(&self, kind: EarlyStepKind) -> (&OpeningId, &OpeningId, ExchangeMismatch) {
        let Self { old, new } = self;
        match kind {
            EarlyStepKind::BookedWithoutStart => (&new.opening, &old.opening, ExchangeMismatch::NotStarted),
            EarlyStepKind::FinishedWithoutBooking => {
                (&old.opening, &new.opening, ExchangeMismatch::NotBooked)
            }
        }
    }

    fn violation(self, mismatch: ExchangeMismatch) -> ViolationKind {
        ViolationKind::Exchange { old: self.old, new: self.new, mismatch }
    }
}
