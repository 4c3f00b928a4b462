//! Two openings that sell the same performance.

use usher_audit::referee::{Duplicate, Fact, Referee};
use usher_events::ids::{OpeningId, Ticket};
use usher_opening::{Command, ShowingPatch};
use usher_testing::sale::{OPENS, ScriptedSale, evening, shop, staff};

fn identify(house: &mut ScriptedSale, id: &str) {
    let patch = ShowingPatch { external_id: Some(Some(id.to_owned())), ..ShowingPatch::default() };
    house.submit(staff(), Command::ChangeShowing { showing: evening(), patch });
}

/// Books `seats` at `from`, gets its external id only then, and cancels them at `until`.
fn sale(id: &str, seats: &str, from: i64, until: Option<i64>) -> ScriptedSale {
    let mut house = ScriptedSale::new(serde_json::json!({}));
    house.advance_to(from);
    let hold = house.hold(Ticket::HOUSE, seats);
    let booking = house.pay(hold, "p-1");
    identify(&mut house, id);
    if let Some(until) = until {
        house.advance_to(until);
        house.submit(shop(), Command::Cancel { booking, seat: None });
    }
    house
}

/// Each opening is in a partition of its own, which is read to its end before the next.
fn duplicates(openings: [(&str, &ScriptedSale); 2]) -> Vec<Duplicate> {
    let mut referee = Referee::default();
    for (partition, (opening, house)) in (0..).zip(openings) {
        let opening = OpeningId::new(opening).unwrap();
        for stored in &house.log[1..] {
            let (actor, event) = (&stored.record.headers.actor, stored.record.event().unwrap());
            referee.see(Fact { partition, offset: stored.offset, opening: &opening, actor, event: &event });
        }
    }
    referee.duplicates()
}

#[test]
fn a_shared_id_is_reported_and_a_seat_counts_as_sold_twice_only_while_both_have_it() {
    let first = sale("x", "A1 A2", 10, Some(30));
    let mut second = sale("x", "A1", 20, None);
    second.advance_to(30);
    let hold = second.hold(Ticket::HOUSE, "A2");
    second.pay(hold, "p-2");
    let showings =
        ["one", "two"].map(|opening| serde_json::json!({"opening": opening, "showing": "evening"}));
    let twice =
        serde_json::json!({"seat": "A1", "since": OPENS.plus_s(20).to_rfc3339(), "showings": showings});
    let expected =
        serde_json::json!([{"external_id": "x", "showings": showings, "double_bookings": [twice]}]);
    assert_eq!(serde_json::json!(duplicates([("two", &second), ("one", &first)])), expected);
    assert_eq!(duplicates([("one", &first), ("rehearsal-1", &second)]), []);
    identify(&mut second, "y");
    assert_eq!(duplicates([("one", &first), ("two", &second)]), [], "the id was corrected");
}

#[test]
fn a_cancelled_showing_may_be_replaced() {
    let (mut first, second) = (sale("x", "A1", 10, None), sale("x", "A2", 10, None));
    let found = duplicates([("one", &first), ("two", &second)]);
    assert_eq!(found.iter().map(|it| it.double_bookings.len()).collect::<Vec<_>>(), [0]);
    let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
    first.submit(staff(), Command::ChangeShowing { showing: evening(), patch });
    assert_eq!(duplicates([("one", &first), ("two", &second)]), []);
}
