//! Tests of the explanations for visitors who wait for a venue.

use serde_json::json;
use usher_audit::formatting::TimeFormatter;
use usher_audit::why::Explainer;
use usher_events::ids::{Actor, Ticket};
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{evening_showing, staff};

use super::{ALL_SEATS, ChainSale};
use crate::report_statements::assert_contains_all;
use crate::steps::Steps;
use crate::{explain_ticket, valid_history};

const GANGNAM: Option<&str> = Some("Gangnam");

/// Asserts that the English explanation has `sentences` in this order, and nothing that starts with `!`.
#[track_caller]
pub(super) fn assert_story(chain: &ChainSale, ticket: Ticket, sentences: &[&str]) {
    let [story, _] = explain_ticket(&chain.log(), &ticket);
    let mut rest = story.as_str();

    for sentence in sentences {
        match sentence.strip_prefix('!') {
            Some(wrong) => assert!(!story.contains(wrong), "`{wrong}` must not be in:\n{story}"),
            None => {
                rest =
                    rest.split_once(sentence).unwrap_or_else(|| panic!("`{sentence}` is missing:\n{story}")).1
            }
        }
    }
}

#[test]
fn a_fan_who_waits_until_the_close_is_told_that_her_venue_had_no_seats_and_none_came_back() {
    let (mut chain, booking) = ChainSale::with_gangnam_sold_out(json!({}));
    let fan = chain.arrive_and_wait(GANGNAM);
    chain.sale.wait(60);
    chain.sale.submit(staff(), Command::Close);
    chain.return_seat(booking, "A1");

    assert_story(
        &chain,
        fan,
        &[
            "The request named Gangnam as the visitor's venue.",
            "Chose to wait for Gangnam, and kept the place. Gangnam had no free seat.",
            "The sale closed at 11:01:03. Until then, the visitor was still waiting for Gangnam.",
            "No seats became free at Gangnam during the wait.",
            "!marked away",
            "!eturn",
            "!seats were free",
        ],
    );
    let [_, korean] = explain_ticket(&chain.log(), &fan);
    assert_contains_all(
        &korean,
        &["Gangnam의 좌석을 기다리기로 했습니다.", "Gangnam에는 남은 좌석이 없었습니다."],
    );
    assert!(!korean.contains("자리 비움") && !korean.contains("돌아온"), "{korean}");
}

#[test]
fn seats_that_came_back_and_went_to_others_are_named_but_those_of_other_venues_are_not() {
    let (mut chain, booking) = ChainSale::with_gangnam_sold_out(json!({}));
    let fan = chain.arrive_and_wait(GANGNAM);
    chain.add_showing("s4", "Jeju");
    for seat in ["A1", "A2"] {
        chain.sale.wait(10);
        chain.return_seat(booking, seat);
    }
    let newcomer = chain.arrive(GANGNAM);
    chain.buy(newcomer, "evening", "A1 A2");

    let came_back =
        "Seats became free at Gangnam 2 times during the wait, first at 11:00:13. At most 2 were then free";
    assert_story(&chain, fan, &["The log ends at", "still waiting for Gangnam", came_back]);
}

#[test]
fn a_returned_seat_has_not_come_back_while_it_is_withheld() {
    let (mut chain, booking) = ChainSale::with_gangnam_sold_out(json!({"return_within_s": 600}));
    let fan = chain.arrive_and_wait(GANGNAM);
    chain.return_seat(booking, "A1");

    chain.sale.wait(1);
    assert_story(&chain, fan, &["No seats became free at Gangnam"]);

    chain.sale.wait(600);
    assert_story(&chain, fan, &["Seats became free at Gangnam once"]);
}

#[test]
fn each_of_two_waits_has_its_own_seats_and_the_booking_names_the_venue_and_the_film() {
    let (mut chain, booking) = ChainSale::with_gangnam_sold_out(json!({}));
    let fan = chain.arrive_and_wait(GANGNAM);
    chain.sale.wait(30);
    chain.return_seat(booking, "A1");
    chain.come_back(fan, GANGNAM);

    chain.wait_for(fan, GANGNAM);
    chain.sale.wait(20);
    chain.add_showing("s41", "Gangnam");
    chain.come_back(fan, GANGNAM);
    chain.buy(fan, "s41", "A1 A2");

    assert_story(
        &chain,
        fan,
        &[
            "Gangnam had no free seat.",
            "Asked for another turn",
            "once during the wait, at 11:00:33. At most 1 was then free there.",
            "waiting for a venue by choice for 30 s.",
            "Chose to wait for Gangnam, and kept the place. Gangnam had 1 free seat.",
            "once during the wait, at 11:00:54. At most 6 were then free there.",
            "waiting for a venue by choice for 20 s.",
            "confirmed the booking of A1 A2 (s41: Gangnam, Dune).",
            "!marked away",
            "!still waiting",
        ],
    );
}

#[test]
fn a_fan_who_waits_and_then_books_elsewhere_is_told_both_venues() {
    let (mut chain, _) = ChainSale::with_gangnam_sold_out(json!({}));
    let fan = chain.arrive_and_wait(GANGNAM);
    chain.add_showing("s4", "Jeju");
    chain.come_back(fan, Some("Jeju"));
    chain.buy(fan, "s4", "A1");

    let story = [
        "Chose to wait for Gangnam",
        "No seats became free at Gangnam",
        "named Jeju",
        "Held A1 (s4: Jeju, Dune)",
    ];
    assert_story(&chain, fan, &story);
}

#[test]
fn a_wait_that_continues_with_a_new_queue_ticket_is_explained_for_both() {
    let (mut chain, _) = ChainSale::with_gangnam_sold_out(json!({}));
    let first = chain.arrive_and_wait(GANGNAM);
    chain.sale.wait(30);
    let second = chain.join_as(2);

    for ticket in [first, second] {
        assert_story(
            &chain,
            ticket,
            &[
                "Chose to wait for Gangnam",
                "Continued with a new ticket and kept the place. No seats became free at Gangnam",
                "Was admitted",
                "by choice for 30 s.",
                "!marked away",
            ],
        );
    }
}

#[test]
fn a_fan_who_leaves_during_the_wait_is_told_only_of_the_seats_until_then() {
    let (mut chain, booking) = ChainSale::with_gangnam_sold_out(json!({}));
    let ticket = chain.arrive_and_wait(GANGNAM);
    chain.sale.submit(Actor::Visitor(ticket), Command::Leave { ticket });
    chain.return_seat(booking, "A1");

    assert_story(&chain, ticket, &["The visitor left at", "still waiting for Gangnam. No seats became free"]);
}

#[test]
fn silence_after_a_plain_decline_is_an_absence_and_no_return() {
    let (mut chain, _) = ChainSale::with_gangnam_sold_out(json!({}));
    let fan = chain.arrive(GANGNAM);
    chain.decline(fan);
    chain.sale.wait(30);
    chain.mark_away(fan);

    assert_story(
        &chain,
        fan,
        &[
            "while 10 seats were free. Gangnam had no free seat.",
            "Was marked away by the server.",
            "Has not had another turn yet.",
            "!Chose to wait",
            "!returning",
        ],
    );
}

#[test]
fn reserved_wheelchair_spaces_are_not_counted_among_a_venues_free_seats() {
    let mut chain = ChainSale::open(json!({"wheelchair_until_s": 0}));
    let mut plan = valid_history(&chain.log()).halls.showings[0].hall.plan.clone().unwrap();
    plan.details.kinds = serde_json::from_value(json!({"A4": "house", "A5": "wheelchair"})).unwrap();
    chain.sale.submit(staff(), Command::AddPlan { name: "accessible".parse().unwrap(), plan });
    let patch = ShowingPatch { plan: "accessible".parse().ok(), ..ShowingPatch::default() };
    chain
        .sale
        .submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });

    let buyer = chain.arrive(GANGNAM);
    chain.buy(buyer, "evening", "A1 A2 A3");
    let fan = chain.arrive_and_wait(GANGNAM);

    assert_story(&chain, fan, &["Gangnam had no free seat.", "wheelchair users and their companions: 1."]);
}

#[test]
fn without_a_stated_venue_those_that_were_sold_out_during_the_turn_are_named() {
    let mut chain = ChainSale::open(json!({}));
    let early = chain.arrive_and_wait(None);

    let buyer = chain.arrive(None);
    let booking = chain.buy(buyer, "evening", ALL_SEATS);
    let fan = chain.arrive(None);
    let buyer = chain.arrive(None);
    chain.buy(buyer, "s2", ALL_SEATS);
    chain.wait_for(fan, None);
    chain.return_seat(booking, "A1");

    assert_story(&chain, early, &["The log does not say for which. No venue was sold out during this turn."]);
    assert_story(
        &chain,
        fan,
        &[
            "as taken: Gangnam, Hongdae.",
            "still waiting for a venue.",
            "had been sold out: Gangnam.",
            "!Jeju",
        ],
    );
}

#[test]
fn a_long_list_of_sold_out_venues_is_shortened() {
    let mut chain = ChainSale::open(json!({}));
    for nth in 10..22 {
        let showing = format!("s{nth}");
        chain.add_showing(&showing, &format!("Seoul {nth}"));
        let buyer = chain.arrive(None);
        chain.buy(buyer, &showing, ALL_SEATS);
    }
    let fan = chain.arrive_and_wait(None);

    assert_story(&chain, fan, &["Seoul 18, Seoul 19 and 2 more."]);
}

#[test]
fn explanations_of_seats_and_bookings_name_the_venue_and_the_film_beside_the_showings_id() {
    let (chain, booking) = ChainSale::with_gangnam_sold_out(json!({}));
    let history = valid_history(&chain.log());
    let explainer = Explainer { history: &history, clock: &TimeFormatter::default() };

    let seat = explainer.seat("s3/A1", None).unwrap().title;
    let booking = explainer.booking(&booking.to_string()).unwrap().text(explainer.clock, 0);
    let ambiguous = explainer.seat("A1", None).unwrap_err().to_string();

    assert_contains_all(&seat, &["Seat A1 (s3: Jeju, Dune)"]);
    assert_contains_all(&booking, &["A5 (evening: Gangnam, Dune)"]);
    assert_contains_all(&ambiguous, &["evening/A1 (Gangnam, Dune), s2/A1 (Hongdae, Dune)"]);
}

#[test]
fn a_wait_for_a_venue_whose_showings_are_cancelled_says_that_nothing_was_on_sale() {
    let (mut chain, _) = ChainSale::with_gangnam_sold_out(json!({}));
    let fan = chain.arrive_and_wait(GANGNAM);
    assert_story(&chain, fan, &["!nothing was on sale"]);

    chain.sale.wait(10);
    chain.change_gangnam(ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() });

    assert_story(&chain, fan, &["Chose to wait for Gangnam", "nothing was on sale at Gangnam"]);
}
