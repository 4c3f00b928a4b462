//! An evening under other rules, against the same people really going through it so.

use serde_json::json;
use usher_audit::history::History;
use usher_audit::what_if::{Outcome, Rules};
use usher_events::event::TicketState;
use usher_events::ids::{Actor, Ticket};
use usher_opening::Command;

use crate::history;
use crate::house::House;

/// Six come to the lobby for five seats. Each comes in ten seconds after the call,
/// takes a seat, and has paid twenty seconds later; who finds none leaves.
fn played(capacity: u32) -> History {
    let mut house = House::new(json!({"capacity": capacity, "enter_within_s": 30}));
    house.at(-60);
    let everybody: Vec<Ticket> = (1..=6).map(|who| house.join(who)).collect();
    let (mut free, mut held) = ((1..=5).map(|seat| format!("A{seat}")), Vec::new());
    for second in (0..200).step_by(10) {
        house.at(second);
        for (since, hold) in &held {
            if since + 20 == second {
                house.pay(*hold, &format!("p-{hold}"));
            }
        }
        for ticket in &everybody {
            let called = house.state(ticket) == Some(TicketState::Admitted);
            if !called || house.called_at(ticket) == house.now {
                continue;
            }
            house.enter(*ticket);
            match free.next() {
                Some(seat) => held.push((second, house.hold(*ticket, &seat))),
                None => drop(house.ask(Actor::Visitor(*ticket), Command::LeaveWindow { ticket: *ticket })),
            }
        }
    }
    history(&house.log)
}

#[test]
fn under_the_rules_that_were_it_is_as_it_was() {
    let opening = played(2);
    let was = Outcome::of(&opening);
    assert_eq!((was.sold_out_after_ms, was.buyers, was.called), (Some(90_000), 5, 6));
    assert_eq!(Outcome::under(&opening, &Rules::default()), was);
}

#[test]
fn under_another_rule_it_is_as_when_it_is_really_played_so() {
    let rules = Rules { capacity: Some(4), ..Rules::default() };
    let really = Outcome::of(&played(4));
    assert_eq!(really.sold_out_after_ms, Some(60_000));
    assert_eq!(Outcome::under(&played(2), &rules), really);
}

#[test]
fn who_may_have_fewer_seats_leaves_more_for_others() {
    let opening = history(&crate::small::played().log);
    let rules = Rules { max_seats: Some(1), ..Rules::default() };
    let (was, would_be) = (Outcome::under(&opening, &Rules::default()), Outcome::under(&opening, &rules));
    assert!(would_be.buyers > was.buyers, "{would_be:?} after {was:?}");
}
