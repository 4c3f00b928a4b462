//! Tests of what the report, the explanations, the export and what-if say about waits that the writer keeps.

use serde_json::json;
use usher_audit::what_if::{RuleOverrides, SaleOutcome};
use usher_events::event::Party;
use usher_events::ids::{Actor, BookingId, Ticket};
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::staff;

use super::report::{report_json, venue_rows};
use super::why::assert_story;
use super::{ChainSale, exported, table_source};
use crate::report_statements::{assert_contains_all, english_report, reports};
use crate::steps::Steps;
use crate::{explain_ticket, valid_history};

impl ChainSale {
    /// Waits for `seats` at `venue`, and then advances the clock by one second.
    fn wait_with_party(&mut self, ticket: Ticket, venue: &str, seats: u32) {
        let party = Party { seats, wheelchair: false };
        self.sale
            .submit(Actor::Visitor(ticket), Command::WaitForVenue { ticket, venue: venue.to_owned(), party });
        self.sale.wait(1);
    }

    /// Gangnam is sold out, and a fan waits for it with each of `parties`. They have the numbers from 2.
    fn with_waiting_fans<const N: usize>(parties: [u32; N]) -> (Self, BookingId, [Ticket; N]) {
        let (mut chain, booking) = Self::with_gangnam_sold_out(json!({}));
        let fans = parties.map(|seats| {
            let fan = chain.arrive(Some("Gangnam"));
            chain.wait_with_party(fan, "Gangnam", seats);
            fan
        });
        (chain, booking, fans)
    }

    /// Returns a seat, and lets the writer make its calls.
    fn free_seat(&mut self, booking: BookingId, seat: &str) {
        self.return_seat(booking, seat);
        self.sale.wait(1);
    }

    fn hold_at_box_office(&mut self, showing: &str, names: &str) {
        let (_, hold) = self.hold_command(Ticket::HOUSE, showing, names);
        self.sale.submit(staff(), hold);
        self.sale.wait(1);
    }

    fn answer_call(&mut self, ticket: Ticket, showing: &str, names: &str) {
        self.enter(ticket, None);
        let (hold, command) = self.hold_command(ticket, showing, names);
        self.sale.submit(Actor::Visitor(ticket), command);
        self.sale.wait(1);
        self.sale.pay(hold, &hold.to_string());
    }
}

/// Four fans wait for Gangnam. The family's party never fits. The second fan declines a seat, then waits for Jeju, and
/// books there. The third misses her call, and the fourth gets the seat.
fn sale_with_calls() -> (ChainSale, [Ticket; 4]) {
    let (mut chain, booking, fans @ [_, choosy, _, last]) = ChainSale::with_waiting_fans([4, 1, 1, 1]);
    chain.free_seat(booking, "A1");
    chain.decline(choosy);
    chain.sale.wait(301);
    chain.answer_call(last, "evening", "A1");

    chain.wait_with_party(choosy, "Jeju", 2);
    chain.add_showing("s4", "Jeju");
    chain.sale.wait(1);
    chain.answer_call(choosy, "s4", "A1 A2");
    (chain, fans)
}

#[test]
fn the_export_has_every_wait_with_its_party_and_every_call_with_its_outcome() {
    let source = table_source(&sale_with_calls().0.log());

    assert_eq!(
        exported(&source, "venue_waits_v1", "venue seats outcome"),
        [
            json!(["Gangnam", 4, null]),
            json!(["Gangnam", 1, "changed"]),
            json!(["Jeju", 2, "held"]),
            json!(["Gangnam", 1, "missed"]),
            json!(["Gangnam", 1, "held"]),
        ]
    );
    assert_eq!(
        exported(&source, "venue_calls_v1", "number showing seats outcome"),
        [
            json!([3, "evening", 1, "declined"]),
            json!([3, "s4", 2, "held"]),
            json!([4, "evening", 1, "missed"]),
            json!([5, "evening", 1, "held"]),
        ]
    );
    assert_eq!(exported(&source, "venue_calls_v1", "wait"), exported(&source, "venue_waits_v1", "wait")[1..]);
    assert_eq!(
        exported(&source, "venue_demand_v1", "venue asked_to_wait seats_wanted")[1],
        json!(["Gangnam", 1, 4])
    );
}

#[test]
fn the_report_counts_every_wait_and_call_and_keeps_calls_out_of_the_order_of_admissions() {
    let log = sale_with_calls().0.log();
    let [page, korean] = reports(&log);

    assert_eq!(venue_rows(&page, 1), ["All|5|2|1|0|1|0|1|", "Gangnam|4|1|1|0|1|0|1|", "Jeju|1|1|0|0|0|0|0|"]);
    assert_eq!(
        venue_rows(&page, 2),
        ["All|4|2|0|1|0|1|0|0|0|", "Gangnam|3|1|0|1|0|1|0|0|0|", "Jeju|1|1|0|0|0|0|0|0|0|"]
    );
    assert_contains_all(&page, &["5 of 5 came as soon as the queue reached", "are not in this chart: 4."]);
    assert_contains_all(&korean, &["방문자 4명이 5건 대기했고, 호출은 4건입니다."]);
    assert!(!page.contains("page watched") && !page.contains("Recorded departures"), "{page}");
    assert_eq!(
        report_json(&log)["waits"][1],
        json!({"venue": "Jeju", "waits": {"held": 1}, "calls": {"held": 1}})
    );
}

#[test]
fn a_fan_is_told_of_each_of_her_waits_and_calls() {
    let (chain, [_, choosy, ..]) = sale_with_calls();

    assert_story(
        &chain,
        choosy,
        &[
            "Chose to wait for Gangnam, and kept the place. Asked for 1 seat. Gangnam had no free seat.",
            "1 visitor with a lower number was waiting for it.",
            "Set aside: 1 seat (evening: Gangnam, Dune).",
            "Declined the call",
            "The wait for Gangnam ended after",
            "Seats became free at Gangnam once",
            "2 calls there went to higher numbers.",
            "Chose to wait for Jeju, and kept the place. Asked for 2 seats.",
            "Set aside: 2 seats (s4: Jeju, Dune).",
            "Held A1 A2 (s4: Jeju, Dune)",
            "The wait for Jeju ended after 2 s.",
            "The call ended with a hold in that showing.",
            "!marked away",
            "!still waiting",
            "!asks for another turn",
        ],
    );
    let [_, korean] = explain_ticket(&chain.log(), &choosy);
    assert_contains_all(&korean, &["호출을 사양하고", "확보된 좌석: 2석"]);
}

#[test]
fn a_fan_who_was_never_called_is_told_that_higher_numbers_were_and_when_that_is_allowed() {
    let (chain, [family, _, sleeper, _]) = sale_with_calls();

    assert_story(
        &chain,
        family,
        &[
            "still waiting for Gangnam.",
            "3 calls there went to higher numbers.",
            "party does not fit",
            "!Was called",
        ],
    );
    assert_story(
        &chain,
        sleeper,
        &[
            "Was called",
            "Did not enter in time",
            "1 call there went to a lower number.",
            "The call was missed",
            "!still waiting",
        ],
    );
}

#[test]
fn a_wait_goes_on_with_a_new_queue_ticket_until_the_fan_stops_waiting() {
    let (mut chain, _, _) = ChainSale::with_waiting_fans([2]);
    let ticket = chain.join_as(2);
    assert_story(
        &chain,
        ticket,
        &["Continued with a new ticket", "still waiting for Gangnam. No seats became free"],
    );

    chain.sale.wait(30);
    chain.sale.submit(Actor::Visitor(ticket), Command::StopWaiting { ticket });
    chain.add_showing("s4", "Jeju");
    chain.sale.wait(1);

    assert_story(
        &chain,
        ticket,
        &[
            "Stopped waiting",
            "ended after 32 s.",
            "Was admitted",
            "by choice for 32 s.",
            "!marked away",
            "!still waiting",
        ],
    );
}

#[test]
fn a_fan_whose_call_is_withdrawn_at_the_close_is_told_that_she_was_still_waiting() {
    let (mut chain, booking, [fan]) = ChainSale::with_waiting_fans([1]);
    chain.free_seat(booking, "A1");
    chain.sale.submit(staff(), Command::Close);
    chain.sale.wait(1);

    assert_story(
        &chain,
        fan,
        &["was withdrawn", "The sale closed", "still waiting for Gangnam. Seats became free"],
    );
}

#[test]
fn a_box_office_hold_is_listed_only_if_it_takes_seats_that_were_set_aside() {
    let (mut chain, booking, [fan]) = ChainSale::with_waiting_fans([1]);
    chain.free_seat(booking, "A1");
    chain.free_seat(booking, "A2");
    chain.hold_at_box_office("evening", "A1");
    assert!(!english_report(&chain.log()).contains("kind-set-aside"));

    chain.hold_at_box_office("evening", "A2");

    let json = report_json(&chain.log());
    let taken = json["actions"].as_array().unwrap().iter().find(|it| it["kind"] == "set-aside").unwrap();
    assert_eq!([&taken["count"], &taken["seats"], &taken["visitors"]], [1, 1, 1]);
    assert_contains_all(
        &english_report(&chain.log()),
        &["Seats taken from called visitors", "Calls withdrawn: No. 2."],
    );
    assert_story(&chain, fan, &["The call was withdrawn", "still waiting for Gangnam"]);
}

#[test]
fn a_call_that_is_withdrawn_with_its_showing_is_not_blamed_on_an_earlier_hold() {
    let (mut chain, booking, _) = ChainSale::with_waiting_fans([1]);
    chain.free_seat(booking, "A1");
    chain.free_seat(booking, "A2");
    chain.hold_at_box_office("evening", "A1");
    chain.change_gangnam(ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() });
    chain.sale.wait(1);

    let json = report_json(&chain.log());
    assert_eq!(json["waits"][0]["calls"], json!({"withdrawn": 1}));
    assert!(!json["actions"].to_string().contains("set-aside"), "{json}");
}

#[test]
fn what_if_keeps_the_purchases_of_fans_who_were_called() {
    let history = valid_history(&sale_with_calls().0.log());

    assert_eq!(SaleOutcome::simulate(&history, &RuleOverrides::default()).buyers, 3);
}
