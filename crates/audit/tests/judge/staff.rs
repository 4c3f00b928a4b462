//! An evening whose hall grows, and whose guests are moved.

use serde_json::json;
use usher_audit::why::Explainer;
use usher_audit::words::Clock;
use usher_events::event::Event;
use usher_events::states::SeatState::{Blocked, Booked, Free};
use usher_log::record::{StoredRecord, encode};
use usher_opening::{Command, ShowingPatch};
use usher_testing::sale::{ScriptedSale, evening, rechain, seats, staff};

use crate::{broken, history};

/// A1 and A2 are sold; A0 is put before them; A1 breaks, and its guest gets A0.
fn played() -> Vec<StoredRecord> {
    let mut house = ScriptedSale::new(json!({}));
    let tickets = [house.join(1), house.join(2)];
    house.advance_to(10);
    let [booking, _] = [(tickets[0], "A1"), (tickets[1], "A2")].map(|(ticket, seat)| {
        house.enter(ticket);
        let hold = house.hold(ticket, seat);
        house.pay(hold, &format!("for-{seat}"))
    });
    let mut plan = history(&house.log).halls.showings[0].hall.plan.clone().unwrap();
    let more = json!({"seat_guid": "A0", "seat_number": "0", "category": "Floor"});
    plan.seating.zones[0].rows[0].seats.insert(0, serde_json::from_value(more).unwrap());
    house.submit(staff(), Command::AddPlan { name: "more".parse().unwrap(), plan });
    let patch = ShowingPatch { plan: "more".parse().ok(), ..ShowingPatch::default() };
    house.submit(staff(), Command::ChangeShowing { showing: evening(), patch });
    house.submit(staff(), Command::Move { booking, seats: seats("A0"), block: Some("broken".to_owned()) });
    house.log
}

#[test]
fn seats_are_told_as_they_were_before_and_after_a_move_in_a_hall_that_grew() {
    let log = played();
    let (history, end) = (history(&log), log.len() as u64);
    assert_eq!(history.seats_at(0, end - 2), [Blocked, Booked, Booked, Free, Free, Free, Blocked]);
    assert_eq!(history.seats_at(0, end - 1), [Free, Booked, Booked, Free, Free, Free, Blocked]);
    assert_eq!(history.seats_at(0, end), [Booked, Blocked, Booked, Free, Free, Free, Blocked]);
    let stock: Vec<_> = history.stock(None).iter().map(|stock| (stock.for_sale, stock.sold)).collect();
    assert!(stock.ends_with(&[(5, 2), (6, 2), (5, 2)]), "{stock:?}");
    let clock = Clock::new("Asia/Seoul").unwrap();
    let explainer = Explainer { history: &history, clock: &clock };
    for story in [explainer.booking("for-A1"), explainer.seat("A0", None), explainer.seat("A1", None)] {
        let text = story.unwrap().text(&clock, 0);
        assert_eq!(text.matches("BookingMoved").count(), 1, "{text}");
    }
}

#[test]
fn a_move_onto_somebodys_seat_and_a_hall_that_forgets_its_guests_are_found() {
    for (from_the_end, seat) in [(1, "A2"), (2, "A1")] {
        let mut log = played();
        let at = log.len() - from_the_end;
        let mut event = Event::clone(&log[at].record.event().unwrap());
        match &mut event {
            Event::BookingMoved(moved) => (moved.taken, moved.seats) = (seats("A2"), seats("A2")),
            Event::HallChanged(changed) => changed.fresh = true,
            other => panic!("{other:?}"),
        }
        log[at].record.value = encode(&event).unwrap().into();
        rechain(&mut log);
        let (rules, said) = broken(&log[..=at]);
        assert!(rules.len() == 1 && said.contains(seat), "{rules:?}: {said}");
    }
}
