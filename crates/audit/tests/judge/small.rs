//! A small evening whose every number is known by hand.
//!
//! Five seats are for sale, two visitors may choose at once, each up to two seats
//! for a minute. Four come to the lobby, two later.
//!
//! | after | what happens |
//! |---|---|
//! | 0:00 | the draw; 1 and 2 are called |
//! | 0:10 | 1 comes in and holds A1 A2 |
//! | 0:20 | 5 and 6 get in line |
//! | 0:30 | 2 has not come in time; 3 is called. 1 pays for A1 A2; 4 is called |
//! | 0:40 | 3 comes in and holds A3. 4 comes in, asks for A3 in vain, and holds A4 |
//! | 0:50 | staff pause it; 2 is back |
//! | 1:00 | 4 gives A4 back and leaves |
//! | 1:20 | staff go on: 2 is called again |
//! | 1:30 | 2 comes in, and holds A4 A5 |
//! | 1:40 | 3 did not pay in time; A3 is free |
//! | 1:45 | 3 pays late, and gets A3: sold are A1 A2 A3 |
//! | 2:00 | 2 pays for A4 A5: all five are sold |
//! | 2:10 | 5 was called when 3 was done, comes in, finds nothing, and leaves |
//! | 2:20 | the shop cancels A5 of 2 |
//! | 2:30 | a second payment for A3 must go back |
//! | 3:00 | staff close it; 6 has not come in |

use serde_json::json;
use usher_events::event::SeatRefusals;
use usher_events::ids::{Actor, Ticket};
use usher_log::record::StoredRecord;
use usher_opening::Command;

use super::house::{House, evening, seats, shop, staff};

pub(crate) struct Small {
    pub(crate) log: Vec<StoredRecord>,
    /// By their numbers, from 1.
    pub(crate) tickets: Vec<Ticket>,
}

pub(crate) fn played() -> Small {
    let mut house =
        House::new(json!({"capacity": 2, "enter_within_s": 30, "stay_for_s": 120, "hold_for_s": 60,
        "max_seats": 2, "max_extensions": 0}));
    house.at(-60);
    for who in 1..=4 {
        house.join(who);
    }
    house.at(10);
    let one = house.number(1);
    house.enter(one);
    let first = house.hold(one, "A1 A2");
    house.at(20);
    house.join(5);
    house.join(6);
    house.at(30);
    house.pay(first, "p-1");
    house.at(40);
    let (two, three, four) = (house.number(2), house.number(3), house.number(4));
    house.enter(three);
    let late = house.hold(three, "A3");
    house.enter(four);
    let wants = |house: &mut House| {
        let hold = usher_events::ids::HoldId(house.id());
        let (ticket, showing, seats) = (four, evening(), seats("A3"));
        Command::Hold { hold, ticket, showing, seats, wheelchair: false, ticket_types: Default::default() }
    };
    let wish = wants(&mut house);
    house.try_to(Actor::Visitor(four), wish).expect_err("somebody has it");
    let given_back = house.hold(four, "A4");
    house.at(50);
    house.ask(staff(), Command::Pause);
    house.come_back(&[two]);
    house.at(60);
    house.ask(Actor::Visitor(four), Command::Release { hold: given_back, ticket: four });
    house.ask(Actor::Visitor(four), Command::LeaveWindow { ticket: four });
    let by_seat = vec![SeatRefusals { showing: evening(), seat: seats("A3").remove(0), count: 1 }];
    let by_reason = [("seats-taken".to_owned(), 1)].into();
    let since = house.now;
    house.ask(Actor::Timer("count_refusals"), Command::CountRefusals { since, by_reason, by_seat });
    house.at(80);
    house.ask(staff(), Command::Resume);
    house.at(90);
    house.enter(two);
    let second = house.hold(two, "A4 A5");
    house.at(105);
    house.pay(late, "p-2");
    house.at(120);
    let booking = house.pay(second, "p-3");
    house.at(130);
    let five = house.number(5);
    house.enter(five);
    house.ask(Actor::Visitor(five), Command::LeaveWindow { ticket: five });
    house.at(140);
    let seat = Some(seats("A5").remove(0));
    house.ask(shop(), Command::Cancel { booking, seat });
    house.at(150);
    house.pay(late, "p-4");
    house.at(180);
    house.ask(staff(), Command::Close);
    let tickets = (1..=6).map(|number| house.number(number)).collect();
    Small { log: house.log, tickets }
}
