//! Tests the events of a visitor who waits for a venue.

use serde_json::{Value, json};
use usher_events::event::Party;
use usher_events::ids::Actor;
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, seats, staff};

use crate::support::translate;

#[test]
fn a_wait_has_its_venue_and_party_and_each_call_its_seats_and_outcome() {
    let mut sale = ScriptedSale::new(json!({"capacity": 1, "only_while_seats_last": true}));
    let showing = evening_showing;
    let patch = ShowingPatch { venue: Some(Some("Gangnam".to_owned())), ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: showing(), patch, only_if_unsold: false });
    let reason = "For the press".to_owned();
    sale.submit(staff(), Command::BlockSeats { showing: showing(), seats: seats("A1 A2 A3 A4"), reason });
    sale.advance_to(1);
    let ticket = sale.join(1);
    sale.advance_to(5);

    let party = Party { seats: 2, wheelchair: false };
    sale.submit(Actor::Visitor(ticket), Command::WaitForVenue { ticket, venue: "Gangnam".to_owned(), party });
    sale.submit(staff(), Command::UnblockSeats { showing: showing(), seats: seats("A4") });
    sale.advance_to(10);
    sale.submit(Actor::Visitor(ticket), Command::Decline { ticket });
    sale.submit(Actor::Visitor(ticket), Command::StopWaiting { ticket });

    let events = translate(&sale.log);
    let describe = |event: &Value| {
        let data = &event["data"];
        json!([event["type"], data["state"], data["venue"], data["showing"], data["seats"], data["outcome"]])
    };
    let hers = events.iter().filter(|event| event["data"]["ticket"] == json!(ticket));
    assert_eq!(
        hers.skip(1).take(5).map(describe).collect::<Value>(),
        json!([
            ["visitor.admitted", "admitted", null, null, null, null],
            ["visitor.venue_wait_started", "away", "Gangnam", null, 2, null],
            ["visitor.admitted", "admitted", "Gangnam", "evening", 2, null],
            ["call.ended", "away", null, "evening", 2, "declined"],
            ["visitor.venue_wait_stopped", "waiting", "Gangnam", null, null, null],
        ])
    );
}
