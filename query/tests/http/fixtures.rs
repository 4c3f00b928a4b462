//! Helpers that build test events.

use std::collections::BTreeMap;

use usher_events::draw::commitment;
use usher_events::event::*;
use usher_events::ids::{HoldId, PaymentReference, PlanName, ShowingId, Ticket};
use usher_events::plan::Plan;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
pub(crate) use usher_testing::events::*;
use usher_testing::halls;

/// Returns the test seating plan: two rows of four seats, with B4 blocked.
pub(crate) fn hall() -> Plan {
    let row = |row: &str| {
        let seat = |i| serde_json::json!({"seat_guid": format!("{row}{i}"), "seat_number": format!("{i}"), "category": "Prime"});
        let seats: Vec<_> = (1..=4).map(seat).collect();
        serde_json::json!({"row_number": row, "seats": seats})
    };
    serde_json::from_value(serde_json::json!({
        "seating": {"name": "Hall", "categories": [{"name": "Prime"}], "zones": [{"name": "Balcony", "rows": [row("A"), row("B")]}]},
        "details": {
            "blocked": {"B4": "pillar"}, "kinds": {"A1": "wheelchair"},
            "category_prices": {"Prime": {"amount": 19_000, "currency": "KRW"}}
        }
    }))
    .unwrap()
}

pub(crate) fn opening_scheduled() -> OpeningScheduled {
    let plan = PlanName::new("hall-1").unwrap();
    let showing = |name: &str| {
        halls::showing(ShowingId::new(name).unwrap(), &format!("The {name}"), at(86_400), plan.clone())
    };
    OpeningScheduled {
        titles: Default::default(),
        at: at(0),
        title: "The premiere".to_owned(),
        opens_at: at(60),
        drains_at: None,
        closes_at: at(36_000),
        policy: Policy { capacity: 4, admissions_per_minute: Some(60), ..Policy::default() },
        seed_commitment: commitment(&SEED),
        draw_key_id: "key-1".to_owned(),
        beacon: None,
        showings: vec![showing("evening"), showing("matinee")],
        plans: BTreeMap::from([(plan, hall())]),
        poster: None,
        halls: Default::default(),
        rehearsal: None,
    }
}

/// Prepends the events that open an opening with an empty lobby, so that joins in `events` get numbers.
pub(crate) fn open_queue_with(events: impl IntoIterator<Item = Event>) -> Vec<Event> {
    let prefix =
        [opening_scheduled().into(), lobby_closed(&[]), drawn(&[]).1, OpeningOpened { at: at(62) }.into()];
    prefix.into_iter().chain(events).collect()
}

pub(crate) fn visitor_admitted(ticket: Ticket, number: u32, at: Timestamp) -> Event {
    VisitorsAdmitted {
        at,
        admission: None,
        admitted: vec![Admitted { ticket, number }],
        enter_by: at.plus_s(20),
        serving_number: number,
        next_admission_at: at.plus_s(1),
        waitlist: false,
    }
    .into()
}

pub(crate) fn hold_released(ticket: Ticket, hold: HoldId, names: &[&str]) -> Event {
    let released = ReleasedHold { hold, showing: evening(), seats: seats(names) };
    HoldReleased { at: at(95), ticket, released }.into()
}

/// The human-readable reference of the test booking.
pub(crate) const BOOKING_REFERENCE: &str = "4K9-MQA4";

pub(crate) fn booking_confirmed(ticket: Ticket, hold: HoldId, names: &[&str]) -> Event {
    BookingConfirmed {
        at: at(100),
        booking: booking_id(1),
        hold,
        ticket,
        showing: evening(),
        seats: seats(names),
        payment_reference: PaymentReference::new("pay-1").unwrap(),
        late: false,
        visit_ended: true,
        reference: Some(BOOKING_REFERENCE.to_owned()),
        fares: Default::default(),
        exchanged_from: None,
    }
    .into()
}

/// Returns the events after which `ticket` is inside and holds A1 and A2.
pub(crate) fn events_until_hold(ticket: Ticket) -> Vec<Event> {
    open_queue_with([
        joined(ticket, Some(1)),
        visitor_admitted(ticket, 1, at(70)),
        entered(ticket),
        held(ticket, hold_id(1), &["A1", "A2"]),
    ])
}
