//! Tests on a sale in which staff add a seat to the hall and move a booking.

use serde_json::json;
use usher_audit::formatting::TimeFormatter;
use usher_audit::why::Explainer;
use usher_events::event::Event;
use usher_events::states::SeatState::{Blocked, Booked, Free};
use usher_log::record::{StoredRecord, encode};
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, rechain, seats, staff};

use crate::{valid_history, violated_rules};

/// Builds a log in which seats A1 and A2 are sold, A0 is inserted before them, and the guest in the broken
/// seat A1 is moved to A0.
fn log_with_hall_change() -> Vec<StoredRecord> {
    let mut sim = ScriptedSale::new(json!({}));
    let tickets = [sim.join(1), sim.join(2)];
    sim.advance_to(10);
    let [booking, _] = [(tickets[0], "A1"), (tickets[1], "A2")].map(|(ticket, seat)| {
        sim.enter(ticket);
        let hold = sim.hold(ticket, seat);
        sim.pay(hold, &format!("for-{seat}"))
    });
    let mut plan = valid_history(&sim.log).halls.showings[0].hall.plan.clone().unwrap();
    let more = json!({"seat_guid": "A0", "seat_number": "0", "category": "Floor"});
    plan.seating.zones[0].rows[0].seats.insert(0, serde_json::from_value(more).unwrap());
    sim.submit(staff(), Command::AddPlan { name: "more".parse().unwrap(), plan });
    let patch = ShowingPatch { plan: "more".parse().ok(), ..ShowingPatch::default() };
    sim.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    sim.submit(
        staff(),
        Command::Move {
            booking,
            seats: seats("A0"),
            block: Some("broken".to_owned()),
            block_seats: Vec::new(),
        },
    );
    sim.log
}

#[test]
fn seat_history_is_correct_across_a_hall_change_and_a_booking_move() {
    let log = log_with_hall_change();
    let (history, end) = (valid_history(&log), log.len() as u64);
    assert_eq!(history.seats_at(0, end - 2), [Blocked, Booked, Booked, Free, Free, Free, Blocked]);
    assert_eq!(history.seats_at(0, end - 1), [Free, Booked, Booked, Free, Free, Free, Blocked]);
    assert_eq!(history.seats_at(0, end), [Booked, Blocked, Booked, Free, Free, Free, Blocked]);
    let stock: Vec<_> = history.seat_counts(None).iter().map(|stock| (stock.for_sale, stock.sold)).collect();
    assert!(stock.ends_with(&[(5, 2), (6, 2), (5, 2)]), "{stock:?}");
    let clock = TimeFormatter::new("Asia/Seoul").unwrap();
    let explainer = Explainer { history: &history, clock: &clock };
    for explanation in [explainer.booking("for-A1"), explainer.seat("A0", None), explainer.seat("A1", None)] {
        let text = explanation.unwrap().text(&clock, 0);
        assert_eq!(text.matches("BookingMoved").count(), 1, "{text}");
    }
}

#[test]
fn a_move_onto_a_booked_seat_and_a_hall_change_that_drops_bookings_are_detected() {
    for (from_the_end, seat) in [(1, "A2"), (2, "A1")] {
        let mut log = log_with_hall_change();
        let at = log.len() - from_the_end;
        let mut event = Event::clone(&log[at].record.event().unwrap());
        match &mut event {
            Event::BookingMoved(moved) => (moved.taken, moved.seats) = (seats("A2"), seats("A2")),
            Event::HallChanged(changed) => changed.fresh = true,
            other => panic!("{other:?}"),
        }
        log[at].record.value = encode(&event).unwrap().into();
        rechain(&mut log);
        let (rules, message) = violated_rules(&log[..=at]);
        assert!(rules.len() == 1 && message.contains(seat), "{rules:?}: {message}");
    }
}
