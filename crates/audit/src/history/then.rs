//! What was so before a position: what a screen has to show that is as old.

use std::collections::BTreeMap;

use usher_events::event::TicketState;
use usher_events::states::SeatState;
use usher_log::record::Offset;

use super::{End, History};

impl History {
    /// How many places are in each state.
    pub fn line_at(&self, position: Offset) -> BTreeMap<TicketState, u32> {
        let mut states = vec![None; self.visitors.len()];
        for step in self.steps.iter().take_while(|step| step.when.offset < position) {
            states[step.visitor as usize] = Some(step.became);
        }
        let mut counts = BTreeMap::new();
        states.into_iter().flatten().for_each(|state| *counts.entry(state).or_default() += 1);
        counts
    }

    /// The state of one place, if it was there.
    pub fn visitor_at(&self, visitor: u32, position: Offset) -> Option<TicketState> {
        let steps = self.steps.iter().take_while(|step| step.when.offset < position);
        steps.filter(|step| step.visitor == visitor).last().map(|step| step.became)
    }

    /// What each seat of a showing was.
    pub fn seats_at(&self, showing: u32, position: Offset) -> Vec<SeatState> {
        let on_sale = self.on_sale(showing, |when| when.offset < position).into_iter();
        let mut seats: Vec<_> =
            on_sale.map(|sold| if sold { SeatState::Free } else { SeatState::Blocked }).collect();
        for hold in self.sales.holds.iter().filter(|hold| hold.showing == showing) {
            for (span, end) in hold.stretches().filter(|(span, _)| span.from.offset < position) {
                if end.is_none_or(|end| end.offset >= position) {
                    span.seats.iter().for_each(|seat| seats[*seat as usize] = SeatState::Held);
                }
            }
        }
        for booking in self.sales.bookings.iter().filter(|booking| booking.when.offset < position) {
            let hold = self.sales.hold_of(booking.hold);
            debug_assert!(booking.late || matches!(hold.ended, Some((_, End::Booked))));
            if hold.showing != showing {
                continue;
            }
            let is_past = |when: super::Moment| when.offset < position;
            let kept = booking
                .stays
                .iter()
                .filter(|stay| is_past(stay.from) && !stay.until.is_some_and(|(end, _)| is_past(end)));
            kept.for_each(|stay| seats[stay.seat as usize] = SeatState::Booked);
        }
        seats
    }
}
