//! Admissions that stop at a quiet visitor, whom the log does not show.

use serde_json::json;
use usher_audit::referee::Rule;
use usher_events::event::TicketState;
use usher_events::ids::{Actor, Ticket};
use usher_opening::Command;

use crate::broken;
use crate::house::House;

/// The audit of a lobby of 600 with a slot for each, where admissions stop before `number`.
fn stopped_before(number: u32) -> (Vec<Rule>, String) {
    let mut house = House::new(json!({"capacity": 600}));
    for visitor in 0..600_u16 {
        let ticket = Ticket::of_secret(&std::array::from_fn(|at| visitor.to_le_bytes()[at % 2]));
        house.ask(Actor::Visitor(ticket), Command::Join { ticket });
    }
    house.opening.hold_admissions_from(Some(number));
    house.at(10);
    assert_eq!(house.state(&house.number(number - 1)), Some(TicketState::Admitted));
    assert_eq!(house.state(&house.number(number)), Some(TicketState::Waiting));
    broken(&house.log)
}

#[test]
fn an_admission_may_stop_at_a_visitor_who_can_be_quiet() {
    assert_eq!(stopped_before(501), (vec![], String::new()));
}

#[test]
fn an_admission_must_not_stop_among_the_first_five_hundred() {
    let (rules, message) = stopped_before(500);
    assert_eq!(rules, [Rule::Events]);
    assert!(message.contains("everybody whose turn it is"), "{message}");
}
