//! Finds the actions with which staff took seats that were set aside for called visitors.
//!
//! The box office is exempt from those promises. The writer withdraws the calls that no longer fit at once, so the
//! withdrawal follows the action's record.

use usher_events::event::{CallOutcome, Event, SeatsBlocked};

use super::{Action, ActionKind, Audience, Effect, Terms};
use crate::deadlines;
use crate::history::{EventTime, History, is_staff};

impl History {
    /// Adds an effect to the latest action if `event` withdraws calls because of it. Call this before applying `event`.
    pub(in crate::history) fn record_taken_set_aside_seats(&mut self, when: EventTime, event: &Event) {
        let action = self.action_behind_withdrawal(event);
        self.actions.list.extend(action);

        // The seats that a move or an exchange frees are withheld before any call is withdrawn.
        if !matches!(event, Event::SeatsBlocked(SeatsBlocked { until: Some(_), .. })) {
            self.actions.previous_offset = when.offset;
        }
    }

    fn action_behind_withdrawal(&self, event: &Event) -> Option<Action> {
        let Event::CallsEnded(ended) = event else { return None };
        let withdrawn =
            Vec::from_iter(ended.calls.iter().filter(|call| call.outcome == CallOutcome::Withdrawn));
        let showing = self.halls.find(&withdrawn.first()?.showing)?;

        // No record marks the end of a showing's sale, which withdraws its calls too.
        let starts_at = self.halls.showing_at(showing)?.showing.starts_at;
        if !deadlines::allows_sale(self.policy_at(ended.at)?, starts_at, ended.at) {
            return None;
        }

        let of_previous_record =
            self.actions.list.iter().rev().take_while(|it| it.when.offset == self.actions.previous_offset);
        let taking = of_previous_record.filter(|it| is_staff(&it.actor)).find(|it| {
            matches!(it.effect.kind, ActionKind::Hold | ActionKind::StaffSale | ActionKind::Move)
                && it.effect.seats.as_ref().is_some_and(|(taken_in, _)| *taken_in == showing)
        })?;

        let audience =
            Audience::Visitors(withdrawn.iter().filter_map(|call| self.find(&call.ticket)).collect());
        let numbers = withdrawn.iter().map(|call| call.number).collect();
        Some(Action {
            actor: taking.actor.clone(),
            were_others_present: self.are_others_present(&audience),
            effect: Effect {
                kind: ActionKind::SetAside,
                seat_count: taking.effect.seat_count,
                seats: taking.effect.seats.clone(),
                audience,
                terms: Some(Box::new(Terms::CallsWithdrawn(numbers))),
                fact: None,
            },
            ..*taking
        })
    }
}
