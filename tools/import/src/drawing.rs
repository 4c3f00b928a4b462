//! Seat data shared by the text and SVG drawings of a hall.

use std::collections::BTreeMap;

use usher_events::plan::{Money, OpensAt, Plan, Row, Seat, SeatKind, Zone};
use usher_events::time::Timestamp;

/// A seat with its absolute position, kind, restrictions and price.
#[derive(Debug)]
pub(super) struct DrawnSeat<'a> {
    pub(super) seat: &'a Seat,
    /// The horizontal position, in the plan's units.
    pub(super) x: f64,
    pub(super) y: f64,
    pub(super) kind: Option<SeatKind>,
    pub(super) blocked_reason: Option<&'a str>,
    /// When the seat goes on sale, if not immediately.
    pub(super) opens_at: Option<Timestamp>,
    pub(super) price: Option<&'a Money>,
}

impl<'a> DrawnSeat<'a> {
    pub(super) fn new(plan: &'a Plan, zone: &Zone, row: &Row, seat: &'a Seat) -> Self {
        let details = &plan.details;
        let price = details.seat_prices.get(&seat.seat_guid);
        Self {
            seat,
            x: zone.position.x + row.position.x + seat.position.x,
            y: zone.position.y + row.position.y + seat.position.y,
            kind: details.kinds.get(&seat.seat_guid).copied(),
            blocked_reason: details.blocked.get(&seat.seat_guid).map(String::as_str),
            opens_at: details.opens_at.get(&seat.seat_guid).map(|OpensAt(at)| *at),
            price: price.or_else(|| details.category_prices.get(&seat.category)),
        }
    }
}

/// Returns the display name of a seat kind.
pub(super) fn kind_name(kind: SeatKind) -> &'static str {
    match kind {
        SeatKind::Wheelchair => "wheelchair place",
        SeatKind::Companion => "companion seat",
        SeatKind::RestrictedView => "restricted view",
        SeatKind::House => "kept for the house",
    }
}

/// Returns each category's index in the plan, by name.
pub(super) fn category_indexes(plan: &Plan) -> BTreeMap<&str, usize> {
    plan.seating.categories.iter().enumerate().map(|(i, category)| (category.name.as_str(), i)).collect()
}
