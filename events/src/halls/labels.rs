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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn case_counts_only_where_it_tells_seats_apart() {
        let row = |row: &str, id: &str| json!({"row_number": row, "seats": [{"seat_guid": id, "seat_number": "1"}]});
        let zones = json!([{"rows": [row("A", "upper"), row("a", "lower"), row("B", "only")]}]);
        let plan: Plan =
            serde_json::from_value(json!({"seating": {"name": "Hall", "zones": zones}})).unwrap();
        let labels = SeatLabels::new(&plan);

        let find = |label| labels.find(&SeatId::new("other").unwrap(), label).map(SeatId::as_str);
        assert_eq!(["A1", "a1", "b1", "C1"].map(find), [Some("upper"), Some("lower"), Some("only"), None]);
    }
}
