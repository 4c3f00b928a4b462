//! Finds a seat in another plan of its hall.

use std::collections::HashMap;

use crate::ids::SeatId;
use crate::plan::{Names, Plan};

/// A plan's seats by label. Another plan's seat is found by its label, because plan editors generate new ids, and else
/// by its id. Case only counts where it tells seats apart.
#[derive(Default)]
pub struct SeatLabels<'a> {
    by_seat: HashMap<&'a SeatId, String>,
    by_label: HashMap<String, Vec<&'a SeatId>>,
    by_lowercase_label: HashMap<String, Vec<&'a SeatId>>,
}

impl<'a> SeatLabels<'a> {
    /// Indexes the seats of `plan`.
    pub fn new(plan: &'a Plan) -> Self {
        Self::from_names(&Names::from_plan(plan), plan.seating.seats().map(|seat| &seat.seat_guid))
    }

    /// Indexes a plan's `seats`, which are in its order.
    pub fn from_names(names: &Names, seats: impl Iterator<Item = &'a SeatId>) -> Self {
        let mut labels = Self::default();
        for (nth, seat) in seats.enumerate() {
            let label = names.label(nth, seat.clone()).map(|it| it.text()).unwrap_or_default();
            labels.by_label.entry(label.clone()).or_default().push(seat);
            labels.by_lowercase_label.entry(label.to_lowercase()).or_default().push(seat);
            labels.by_seat.insert(seat, label);
        }
        labels
    }

    /// The label of one of this plan's seats.
    pub fn label(&self, seat: &SeatId) -> Option<&str> {
        self.by_seat.get(seat).map(String::as_str)
    }

    /// This plan's id for the seat that has the id `seat` and the `label` in another plan.
    pub fn find(&self, seat: &SeatId, label: &str) -> Option<&'a SeatId> {
        let in_any_case = || self.by_lowercase_label.get(&label.to_lowercase());
        match self.by_label.get(label).or_else(in_any_case).map(Vec::as_slice) {
            Some([only]) => Some(only),
            _ => self.by_seat.get_key_value(seat).map(|(seat, _)| *seat),
        }
    }
}
