//! A sale that is small enough to work out every figure from the table below.
//!
//! Five seats are for sale, two visitors may choose at once, each up to two seats
//! for a minute. Four join the lobby, and two join after the draw.
//!
//! | after | what happens |
//! |---|---|
//! | 0:00 | the draw; 1 and 2 are admitted |
//! | 0:10 | 1 enters and holds A1 A2 |
//! | 0:20 | 5 and 6 join the queue |
//! | 0:30 | 2 has not entered in time; 3 is admitted. 1 pays for A1 A2; 4 is admitted |
//! | 0:40 | 3 enters and holds A3. 4 enters, is refused A3, and holds A4 |
//! | 0:50 | staff pause it; 2 is back |
//! | 1:00 | 4 releases A4 and leaves |
//! | 1:20 | staff resume it: 2 is admitted again |
//! | 1:30 | 2 enters, and holds A4 A5 |
//! | 1:40 | 3 did not pay in time; A3 is free |
//! | 1:45 | 3 pays late, and gets A3: sold are A1 A2 A3 |
//! | 2:00 | 2 pays for A4 A5: all five are sold |
//! | 2:10 | 5 was admitted when 3 was done, enters, finds nothing, and leaves |
//! | 2:20 | the shop cancels A5 of 2 |
//! | 2:30 | a second payment for A3 is due for a refund |
//! | 3:00 | staff close it; 6 has not entered |

use serde_json::json;
use usher_events::event::SeatRefusals;
use usher_events::ids::{Actor, BookingId, Ticket};
use usher_log::record::StoredRecord;
use usher_opening::Command;

use crate::simulated_sale::{ScriptedSale, evening_showing, seats, shop, staff};

pub struct SmallSale {
    pub log: Vec<StoredRecord>,
    /// The visitors' tickets in queue order, starting with number 1.
    pub tickets: Vec<Ticket>,
}

pub fn small_sale() -> SmallSale {
    let mut sale =
        ScriptedSale::new(json!({"capacity": 2, "enter_within_s": 30, "stay_for_s": 120, "hold_for_s": 60,
        "max_seats": 2, "max_extensions": 0}));

    sale.advance_to(-60);
    for visitor in 1..=4 {
        sale.join(visitor);
    }

    sale.advance_to(10);
    let one = sale.number(1);
    sale.enter(one);
    let first = sale.hold(one, "A1 A2");

    sale.advance_to(20);
    sale.join(5);
    sale.join(6);

    sale.advance_to(30);
    sale.pay(first, "p-1");

    sale.advance_to(40);
    let two = sale.number(2);
    let three = sale.number(3);
    let four = sale.number(4);
    sale.enter(three);
    let late = sale.hold(three, "A3");
    sale.enter(four);

    let hold_a3 = |sale: &mut ScriptedSale| {
        let hold = usher_events::ids::HoldId(sale.id());
        let ticket = four;
        let showing = evening_showing();
        let seats = seats("A3");
        Command::Hold { hold, ticket, showing, seats, wheelchair: false, ticket_types: Default::default() }
    };
    let command = hold_a3(&mut sale);
    sale.try_submit(Actor::Visitor(four), command)
        .expect_err("a hold of a seat that is already held must be refused");
    let given_back = sale.hold(four, "A4");

    sale.advance_to(50);
    sale.submit(staff(), Command::Pause);
    sale.mark_returned(&[two]);

    sale.advance_to(60);
    sale.submit(Actor::Visitor(four), Command::Release { hold: given_back, ticket: four });
    sale.submit(Actor::Visitor(four), Command::LeaveWindow { ticket: four });
    let by_seat = vec![SeatRefusals { showing: evening_showing(), seat: seats("A3").remove(0), count: 1 }];
    let by_reason = [("seats-taken".to_owned(), 1)].into();
    let since = sale.now;
    sale.submit(Actor::Timer("count_refusals"), Command::CountRefusals { since, by_reason, by_seat });

    sale.advance_to(80);
    sale.submit(staff(), Command::Resume);

    sale.advance_to(90);
    sale.enter(two);
    let second = sale.hold(two, "A4 A5");

    sale.advance_to(105);
    sale.pay(late, "p-2");

    sale.advance_to(120);
    let booking = sale.pay(second, "p-3");

    sale.advance_to(130);
    let five = sale.number(5);
    sale.enter(five);
    sale.submit(Actor::Visitor(five), Command::LeaveWindow { ticket: five });

    sale.advance_to(140);
    let seat = Some(seats("A5").remove(0));
    sale.submit(shop(), Command::Cancel { booking, seat, as_visitor: false });

    sale.advance_to(150);
    sale.pay(late, "p-4");

    sale.advance_to(180);
    sale.submit(staff(), Command::Close);

    let tickets = (1..=6).map(|number| sale.number(number)).collect();
    SmallSale { log: sale.log, tickets }
}

/// A sale with payment at the venue. Visitor 1 books A1 to A3. Staff cancel A1, record the payment for the rest, and
/// then cancel A2. Visitor 2 books A4 and A5, and has not paid. Also returns both booking ids.
pub fn pay_at_venue_sale() -> (ScriptedSale, [BookingId; 2]) {
    let mut sale = ScriptedSale::new(json!({"payment": "none", "capacity": 2, "max_seats": 4}));
    let visitors = [sale.join(1), sale.join(2)];
    sale.advance_to(10);
    visitors.into_iter().for_each(|visitor| sale.enter(visitor));
    let bookings = [sale.book_unpaid(visitors[0], "A1 A2 A3"), sale.book_unpaid(visitors[1], "A4 A5")];
    let cancel = |seat| Command::Cancel { booking: bookings[0], seat: seats(seat).pop(), as_visitor: false };
    sale.submit(staff(), cancel("A1"));
    sale.pay_at_venue(bookings[0], 22_000);
    sale.submit(staff(), cancel("A2"));
    (sale, bookings)
}
