//! Indexes over an opening's history. The search for beneficiaries asks about many moments, and must not replay the
//! history for each. The large indexes are built on first use.

use std::cell::OnceCell;
use std::collections::HashMap;

use usher_events::event::TicketState;
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::venues::showings_in;
use usher_log::record::Offset;

use crate::history::{Buyer, EventTime, History, Hold, OpeningEvent, TicketTransition, TransitionCause};
use crate::report::policy;

/// The numbers of live queue tickets at one moment.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct QueueCounts {
    /// Visitors in the lobby or the queue who are present, and so compete for the next turn.
    pub(super) waiting: i32,
    pub(super) away: i32,
    /// Visitors who are admitted or inside.
    pub(super) active: i32,
}

impl QueueCounts {
    fn add(&mut self, state: TicketState, count: i32) {
        match state {
            TicketState::Lobby | TicketState::Waiting => self.waiting += count,
            TicketState::Away => self.away += count,
            TicketState::Admitted | TicketState::Inside => self.active += count,
            TicketState::Done | TicketState::Left | TicketState::Spent => {}
        }
    }
}

/// A version of a showing, and the event that created it.
pub(super) type ShowingVersion<'a> = (&'a OpeningEvent, &'a Showing);

pub(super) struct SaleIndex<'a> {
    pub(super) history: &'a History,
    /// The log offset at which the opening time was reached.
    pub(super) opening: Offset,
    policies: Vec<(EventTime, &'a Policy)>,
    versions: Vec<Vec<ShowingVersion<'a>>>,
    queue: OnceCell<Vec<(Offset, QueueCounts)>>,
    steps_by_visitor: OnceCell<Vec<&'a TicketTransition>>,
    buyers: OnceCell<HashMap<u32, Buyer<'a>>>,
}

impl<'a> SaleIndex<'a> {
    pub(super) fn new(history: &'a History) -> Self {
        let mut versions = vec![Vec::new(); history.halls.showings.len()];
        for act in &history.acts {
            for showing in showings_in(&act.event) {
                if let Some(index) = history.halls.find(&showing.showing) {
                    versions[index as usize].push((act, showing));
                }
            }
        }
        Self {
            history,
            opening: policy::opening_time_offset(history),
            policies: history.policies().collect(),
            versions,
            queue: OnceCell::new(),
            steps_by_visitor: OnceCell::new(),
            buyers: OnceCell::new(),
        }
    }

    pub(super) fn staff_events(&self) -> impl Iterator<Item = &'a OpeningEvent> {
        self.history.acts.iter().filter(|act| act.is_by_staff())
    }

    /// Returns the policy in force after the record at `offset`.
    pub(super) fn policy(&self, offset: Offset) -> Option<&'a Policy> {
        let past = self.policies.partition_point(|(from, _)| from.offset <= offset);
        self.policies[..past].last().map(|(_, policy)| *policy)
    }

    /// Returns the versions of a showing: those up to the record at `offset`, and the later ones.
    pub(super) fn versions(
        &self,
        showing: u32,
        offset: Offset,
    ) -> (&[ShowingVersion<'a>], &[ShowingVersion<'a>]) {
        let all = self.versions.get(showing as usize).map_or(&[][..], Vec::as_slice);
        all.split_at(all.partition_point(|(act, _)| act.when.offset <= offset))
    }

    /// Returns a showing as it was after the record at `offset`.
    pub(super) fn showing(&self, showing: u32, offset: Offset) -> Option<&'a Showing> {
        self.versions(showing, offset).0.last().map(|(_, version)| *version)
    }

    /// Returns the queue's counts after the record at `offset`.
    pub(super) fn queue(&self, offset: Offset) -> QueueCounts {
        let series = self.queue.get_or_init(|| {
            let mut states = vec![TicketState::Left; self.history.visitors.len()];
            let mut counts = QueueCounts::default();
            let after_record = |steps: &[TicketTransition]| {
                for step in steps {
                    counts.add(std::mem::replace(&mut states[step.visitor as usize], step.became), -1);
                    counts.add(step.became, 1);
                }
                (steps[0].when.offset, counts)
            };
            self.history.steps.chunk_by(|one, next| one.when == next.when).map(after_record).collect()
        });
        let past = &series[..series.partition_point(|(from, _)| *from <= offset)];
        past.last().map(|(_, counts)| *counts).unwrap_or_default()
    }

    /// Returns the changes to one visitor's queue ticket, in order.
    pub(super) fn steps_of(&self, visitor: u32) -> &[&'a TicketTransition] {
        let steps = self.steps_by_visitor.get_or_init(|| {
            let mut steps = Vec::from_iter(&self.history.steps);
            steps.sort_by_key(|step| step.visitor);
            steps
        });
        let later = &steps[steps.partition_point(|step| step.visitor < visitor)..];
        &later[..later.partition_point(|step| step.visitor == visitor)]
    }

    /// Returns whether a visitor was choosing seats just before `when`.
    pub(super) fn was_inside(&self, visitor: u32, when: EventTime) -> bool {
        let last = self.steps_of(visitor).iter().rfind(|step| step.when.offset < when.offset);
        last.is_some_and(|step| step.became == TicketState::Inside)
    }

    /// Returns when a visitor first entered.
    pub(super) fn entered(&self, visitor: u32) -> Option<EventTime> {
        self.steps_of(visitor).iter().find(|step| step.how == TransitionCause::Entered).map(|step| step.when)
    }

    /// Returns the holds and bookings of the person whom a visitor's ticket belongs to.
    pub(super) fn buyer(&self, visitor: u32) -> Option<&Buyer<'a>> {
        self.buyers
            .get_or_init(|| self.history.buyers_by_person(|_| true))
            .get(&self.history.person_of(visitor))
    }

    /// Returns the holds that were created after `when`, in order.
    pub(super) fn holds_after(&self, when: EventTime) -> &'a [Hold] {
        let holds = &self.history.sales.holds;
        &holds[holds.partition_point(|hold| hold.created_at().offset <= when.offset)..]
    }

    /// Returns the changes to queue tickets after `when`, in order.
    pub(super) fn steps_after(&self, when: EventTime) -> &'a [TicketTransition] {
        let steps = &self.history.steps;
        &steps[steps.partition_point(|step| step.when.offset <= when.offset)..]
    }
}
