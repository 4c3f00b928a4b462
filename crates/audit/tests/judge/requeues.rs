//! Tests of explanations for visitors who return to the queue after a turn without seats.

use serde_json::json;
use usher_events::ids::{Actor, Ticket};
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, staff};

use crate::channels::sell_through_channel;
use crate::report_statements::{assert_contains_all, join_and_enter};
use crate::{explain_ticket, valid_history, violated_rules};

/// Builds a sale with two visitors inside, of whom the first holds `taken`. Also returns the second one's ticket.
fn sale_with_held_seats(taken: &str) -> (ScriptedSale, Ticket) {
    let mut sale = ScriptedSale::new(json!({"only_while_seats_last": true, "waitlist_enter_within_s": 600,
        "max_seats": 5, "stay_for_s": 60, "wheelchair_until_s": 0}));
    sale.advance_to(1);
    let tickets = [sale.join(1), sale.join(2)];
    sale.advance_to(5);
    tickets.into_iter().for_each(|ticket| sale.enter(ticket));
    sale.hold(tickets[0], taken);
    (sale, tickets[1])
}

#[test]
fn a_visitor_who_ends_a_turn_in_a_sold_out_sale_is_not_said_to_have_declined() {
    type Request = fn(Ticket) -> Command;
    let requests: [(Request, bool); 3] = [
        (|ticket| Command::LeaveWindow { ticket }, false),
        (|ticket| Command::Decline { ticket }, false),
        (|ticket| Command::JoinWaitlist { ticket }, true),
    ];
    for (request, is_waitlisted) in requests {
        let (mut sale, ticket) = sale_with_held_seats("A1 A2 A3 A4 A5");
        sale.submit(Actor::Visitor(ticket), request(ticket));
        let [english, korean] = explain_ticket(&sale.log, &ticket);
        assert_contains_all(&english, &["Ended the turn while no seat was free. The visitor kept the place"]);
        assert_contains_all(&korean, &["남은 좌석이 없는 상태에서 차례를 마쳤습니다."]);
        assert!(!english.contains("eclined") && !korean.contains("사양"), "{english}{korean}");
        assert_eq!([english.contains("on the waitlist"), korean.contains("취소표 대기")], [is_waitlisted; 2]);
    }
}

#[test]
fn a_turn_that_ends_while_seats_are_free_states_how_many_were_free_at_that_time() {
    let (mut sale, ticket) = sale_with_held_seats("A1 A2 A3");
    sale.submit(Actor::Visitor(ticket), Command::Decline { ticket });
    sale.advance_to(400);
    let [english, korean] = explain_ticket(&sale.log, &ticket);
    assert_contains_all(&english, &["without holding seats, while 2 seats were free. The visitor kept"]);
    assert_contains_all(&korean, &["그때 남은 좌석은 2석이었습니다."]);
}

#[test]
fn reserved_wheelchair_spaces_are_named_among_the_free_seats_and_house_seats_are_left_out() {
    let (mut sale, ticket) = sale_with_held_seats("A1 A2 A3");
    let mut plan = valid_history(&sale.log).halls.showings[0].hall.plan.clone().unwrap();
    plan.details.kinds = serde_json::from_value(json!({"A4": "house", "A5": "wheelchair"})).unwrap();
    sale.submit(staff(), Command::AddPlan { name: "accessible".parse().unwrap(), plan });
    let patch = ShowingPatch { plan: "accessible".parse().ok(), ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    sale.submit(Actor::Visitor(ticket), Command::LeaveWindow { ticket });
    let [english, korean] = explain_ticket(&sale.log, &ticket);
    assert_contains_all(&english, &["1 seat was free. Reserved wheelchair spaces among them: 1."]);
    assert_contains_all(&korean, &["그중 1석은 휠체어 이용자 전용이었습니다."]);
}

#[test]
fn a_turn_that_expires_in_a_sold_out_sale_says_that_the_seats_ran_out() {
    let (mut sale, ticket) = sale_with_held_seats("A1 A2 A3 A4 A5");
    sale.advance_to(70);
    let [english, korean] = explain_ticket(&sale.log, &ticket);
    assert_contains_all(&english, &["The seats ran out during this turn."]);
    assert_contains_all(&korean, &["차례 중에 좌석이 모두 나갔습니다."]);
}

#[test]
fn a_channel_may_sell_seats_that_the_only_waiting_visitor_declined_from_release_0_5_0_on() {
    let audit = |version| {
        let mut sale = ScriptedSale::new(json!({"only_while_seats_last": true}));
        sale.take_over_as(version);
        sale.advance_to(1);
        let ticket = join_and_enter(&mut sale, 1);
        sale.submit(Actor::Visitor(ticket), Command::Decline { ticket });
        sell_through_channel(&mut sale, "kiosk-1", "A1");
        violated_rules(&sale.log).1
    };
    assert_eq!(audit("0.5.0"), "");
    assert!(audit("0.4.0").contains("that no visitor is waiting"));
}
