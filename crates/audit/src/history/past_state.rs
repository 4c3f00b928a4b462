//! The queue's state just before a log offset, for comparison with a page that shows data as of that offset.

use std::collections::BTreeMap;

use usher_events::event::TicketState;
use usher_log::record::Offset;

use super::{History, TransitionCause};

impl History {
    /// Returns the number of visitors in each ticket state just before the log offset `position`.
    pub fn queue_counts_at(&self, position: Offset) -> BTreeMap<TicketState, u32> {
        let mut states = vec![None; self.visitors.len()];
        for step in self.steps.iter().take_while(|step| step.when.offset < position) {
            states[step.visitor as usize] = Some(step.became);
        }
        let mut counts = BTreeMap::new();
        states.into_iter().flatten().for_each(|state| *counts.entry(state).or_default() += 1);
        counts
    }

    /// Returns the state that a visitor is told just before the log offset `position`, or `None` if they had not joined
    /// yet. One who waits for a venue counts as away, but is told that they are waiting.
    pub fn ticket_state_at(&self, visitor: u32, position: Offset) -> Option<TicketState> {
        let steps = self.steps.iter().take_while(|step| step.when.offset < position);
        let step = steps.filter(|step| step.visitor == visitor).last()?;

        // Only a visitor who waits for a venue is still away after a move to another device.
        let waits_for_venue = step.became == TicketState::Away
            && matches!(
                step.how,
                TransitionCause::WaitStarted | TransitionCause::WaitResumed | TransitionCause::Moved
            );
        Some(if waits_for_venue { TicketState::Waiting } else { step.became })
    }
}
