//! Records everything that staff, shops and sales channels did with their keys, and what each action touched.
//!
//! Only the event and the state before it decide an action's kind. Nothing here guesses at intent.

mod classification;
mod set_aside;

use std::collections::HashSet;

use serde::Serialize;
use usher_events::event::{Event, TicketState};
use usher_events::halls::{HallPlace, SeatsInService, SeatsOutOfService, ShownName, StandardPrices};
use usher_events::ids::{SeatId, Source};
use usher_events::ledger::Entry;
use usher_events::plan::Money;
use usher_events::time::Timestamp;
use usher_log::record::Offset;

use super::{EventTime, History, OpeningEvent, is_staff};
use crate::halls::ShowingState;

macro_rules! action_kinds {
    ($($kind:ident),+ $(,)?) => {
        /// A row of the report's first page. Its label is the translated message `kind-NAME`.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
        #[serde(rename_all = "kebab-case")]
        pub(crate) enum ActionKind { $($kind),+ }

        impl ActionKind {
            pub(crate) const ALL: &[Self] = &[$(Self::$kind),+];
        }
    };
}

action_kinds! {
    Setup, Schedule, Notice,
    JoinRules, Pace, TimeLimits, SeatRules, PaymentRules,
    Source, Removal, Beacon, Pause, Bypass, Admission, VisitEnd,
    NewShowing, ShowingTime, ShowingCancellation, Reinstatement, Plan, Price,
    Reserved, Block, Unblock, Hold, SetAside, Extension, Release,
    StaffSale, ChannelSale, Payment, LatePayment, UnbookedPayment, Discount, Surcharge, TicketType,
    Move, Exchange, Cancellation, UnpaidEntry, DoorCorrection, Other,
}

impl ActionKind {
    /// Whether an ordinary purchase consists of such actions, so that a sale can have thousands.
    pub(crate) fn is_purchase_step(self) -> bool {
        matches!(
            self,
            Self::Hold | Self::StaffSale | Self::ChannelSale | Self::Payment | Self::TicketType | Self::Other
        )
    }
}

/// The visitors whom an action touched.
#[derive(Debug)]
pub(crate) enum Audience {
    /// The visitors with these indexes.
    Visitors(Vec<u32>),
    /// Everybody who joined from this source, earlier or later.
    Source(Source),
    /// Everybody who had a live queue ticket.
    Queue,
}

/// The amounts, the deadline or the payer that an action set, or the calls that it ended.
#[derive(Debug)]
pub(crate) enum Terms {
    Paid {
        paid: Money,
        price: Money,
    },
    Deadline(Timestamp),
    /// Staff paid a refund in the shop's place.
    TakenOver,
    /// The calls of the visitors with these queue numbers were withdrawn.
    CallsWithdrawn(Vec<u32>),
}

/// One thing that staff stated about a hall or a venue.
#[derive(Debug)]
pub(crate) enum HallFact {
    Place(HallPlace),
    OutOfService(SeatsOutOfService),
    InService(SeatsInService),
    Prices(StandardPrices),
    Name(ShownName),
}

/// What an action did. One event can have effects of several kinds.
#[derive(Debug)]
pub(crate) struct Effect {
    pub(crate) kind: ActionKind,
    pub(crate) seat_count: usize,
    /// The showing's index and the seats, if the action concerns a hold, a booking or a list of seats.
    pub(crate) seats: Option<(u32, Vec<SeatId>)>,
    pub(crate) audience: Audience,
    pub(crate) terms: Option<Box<Terms>>,
    pub(crate) fact: Option<Box<HallFact>>,
}

/// One effect of a record that an API key caused.
#[derive(Debug)]
pub(crate) struct Action {
    /// Numbers the records that keys caused, from 1. The effects of one record share a number.
    pub(crate) number: usize,
    pub(crate) when: EventTime,
    pub(crate) actor: Box<str>,
    /// The event's type.
    pub(crate) event: &'static str,
    /// The position that the event has in [`History::acts`], if it is there.
    act: usize,
    pub(crate) effect: Effect,
    pub(crate) is_before_draw: bool,
    /// Whether any visitor was waiting or choosing, apart from those whom the action singled out.
    pub(crate) were_others_present: bool,
}

impl Action {
    /// Whether staff or a shop took or freed seats, or cut a visit short. [`History::acts`] keeps the events of such
    /// actions, except for swaps.
    pub(super) fn is_intervention(&self) -> bool {
        use ActionKind::{Block, Hold, Move, Release, VisitEnd};
        is_staff(&self.actor)
            && self.event != "HoldSwapped"
            && matches!(self.effect.kind, Block | Hold | Move | Release | VisitEnd)
    }
}

#[derive(Debug, Default)]
pub(super) struct Actions {
    list: Vec<Action>,
    /// The number of records that keys caused.
    record_count: usize,
    /// The number of visitors who are waiting or choosing.
    present: usize,
    /// The offset of the record that a withdrawal of calls would be due to.
    previous_offset: Offset,
    is_closed: bool,
    is_bypassed: bool,
    is_rolling_over: bool,
    sources: Vec<(u32, Source)>,
}

fn is_present(state: TicketState) -> bool {
    !state.is_final() && state != TicketState::Away
}

fn is_key(actor: &str) -> bool {
    is_staff(actor) || actor.starts_with("channel:")
}

impl Actions {
    pub(super) fn count_record(&mut self, actor: &str) {
        self.record_count += usize::from(is_key(actor));
    }

    pub(super) fn record_join(&mut self, visitor: u32, source: Option<Source>) {
        self.present += 1;
        self.sources.extend(source.map(|source| (visitor, source)));
    }

    pub(super) fn record_transition(&mut self, from: TicketState, to: TicketState) {
        self.present = self.present + usize::from(is_present(to)) - usize::from(is_present(from));
    }
}

impl History {
    /// Returns all actions in log order.
    pub(crate) fn actions(&self) -> &[Action] {
        &self.actions.list
    }

    /// Counts the records that keys caused.
    pub(crate) fn action_count(&self) -> usize {
        self.actions.record_count
    }

    /// Returns the event behind an action, unless it is only a step of a hold or booking.
    pub(crate) fn act_of(&self, action: &Action) -> Option<&OpeningEvent> {
        self.acts.get(action.act).filter(|act| act.when == action.when)
    }

    /// Records and returns the actions of an event. Call this when only the halls have been updated. `former` is the
    /// showing that the event replaced.
    pub(super) fn record_actions(
        &mut self,
        when: EventTime,
        actor: &str,
        event: &Event,
        entries: &[Entry<'_>],
        former: Option<&ShowingState>,
    ) -> &[Action] {
        let first = self.actions.list.len();
        if is_key(actor) {
            let number = self.action_count();
            for effect in self.effects(when, event, entries, former) {
                self.actions.list.push(Action {
                    number,
                    when,
                    actor: actor.into(),
                    event: event.kind(),
                    act: self.acts.len(),
                    is_before_draw: self.drawn.is_none(),
                    were_others_present: self.are_others_present(&effect.audience),
                    effect,
                });
            }
        }

        self.actions.is_closed |= matches!(event, Event::OpeningClosed(_));
        if let Event::GateChanged(gate) = event {
            self.actions.is_bypassed = gate.bypass;
            self.actions.is_rolling_over = gate.rollover;
        }

        &self.actions.list[first..]
    }

    fn are_others_present(&self, audience: &Audience) -> bool {
        let waiting_for_venue = self.venue_wishes.waiting_visitors();
        let counts =
            |at: &&u32| is_present(self.visitors[**at as usize].state) || waiting_for_venue.contains(*at);
        let own = match audience {
            Audience::Visitors(visitors) => visitors.iter().filter(counts).count(),
            Audience::Source(_) | Audience::Queue => 0,
        };

        // Queue tickets keep their state after the close, but have nothing left to wait for.
        !self.actions.is_closed && self.actions.present + waiting_for_venue.len() > own
    }

    /// Counts the visitors whom at least one of `actions` touched. They must be in log order.
    pub(crate) fn count_touched_visitors(&self, actions: &[&Action]) -> usize {
        let mut is_touched = vec![false; self.visitors.len()];
        let mut sources = HashSet::new();
        let mut offsets = Vec::new();
        for action in actions {
            match &action.effect.audience {
                Audience::Visitors(visitors) => {
                    visitors.iter().for_each(|at| is_touched[*at as usize] = true)
                }
                Audience::Source(source) => _ = sources.insert(source),
                Audience::Queue => offsets.push(action.when.offset),
            }
        }

        for (visitor, _) in self.actions.sources.iter().filter(|(_, source)| sources.contains(source)) {
            is_touched[*visitor as usize] = true;
        }

        if !offsets.is_empty() {
            let mut ends = vec![Offset::MAX; self.visitors.len()];
            for step in self.steps.iter().rev().filter(|step| step.became.is_final()) {
                ends[step.visitor as usize] = step.when.offset;
            }
            for ((visitor, end), is_touched) in self.visitors.iter().zip(ends).zip(&mut is_touched) {
                let next = offsets.get(offsets.partition_point(|offset| *offset < visitor.joined.offset));
                *is_touched |= next.is_some_and(|offset| *offset < end);
            }
        }

        is_touched.into_iter().filter(|is_touched| *is_touched).count()
    }
}
