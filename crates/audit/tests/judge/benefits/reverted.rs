//! A change that was reverted names those who gained while it lasted.

use serde_json::{Value, json};
use usher_audit::report::BenefitKind;
use usher_events::ids::Actor;
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, seats, staff};

use super::{NOBODY, Steps};

/// Runs `meanwhile` while the setting `name` has the value `during`. Before and afterwards, it is `usual`.
fn with_setting(
    sale: &mut ScriptedSale,
    name: &str,
    [usual, during]: [Value; 2],
    meanwhile: impl FnOnce(&mut ScriptedSale),
) {
    sale.set_policy(json!({name: during}));
    meanwhile(sale);
    sale.wait(1);
    sale.set_policy(json!({name: usual}));
}

#[test]
fn a_raised_seat_limit_names_only_who_exceeded_the_usual_one_and_only_once_it_is_reverted() {
    let mut sale = ScriptedSale::open(json!({"max_seats": 1}));
    let [other, friend] = [1, 2].map(|visitor| sale.arrive(visitor));
    sale.set_policy(json!({"max_seats": 8}));
    sale.buy(other, "A1");
    let hold = sale.hold(friend, "A2 A3");
    assert_eq!(sale.named(), NOBODY);
    sale.wait(2);
    sale.set_policy(json!({"max_seats": 1}));
    sale.pay(hold, "friend");
    assert_eq!(sale.named(), [(BenefitKind::TemporaryRule, vec![2])]);
    sale.assert_case(json!({"rule": {"setting": "max_seats", "value": 8, "lasted_ms": 2_000}}));
}

#[test]
fn the_same_favour_twice_names_both_friends_and_nobody_in_between() {
    let limit: fn(&mut ScriptedSale, bool) =
        |sale, is_favour| sale.set_policy(json!({"max_seats": if is_favour { 4 } else { 1 }}));
    let price: fn(&mut ScriptedSale, bool) =
        |sale, is_favour| sale.set_price(if is_favour { 1 } else { 11_000 });
    for (max_seats, change) in [(1, limit), (4, price)] {
        let mut sale = ScriptedSale::open(json!({"max_seats": max_seats}));
        for (visitor, seats, is_friend) in [(1, "A1 A2", true), (2, "A3", false), (3, "A4 A5", true)] {
            change(&mut sale, is_friend);
            let ticket = sale.arrive(visitor);
            sale.buy(ticket, seats);
        }
        change(&mut sale, false);
        assert_eq!(sale.named(), [1, 3].map(|number| (BenefitKind::TemporaryRule, vec![number])));
    }
}

#[test]
fn a_lowered_price_names_who_held_meanwhile_even_if_they_paid_afterwards() {
    let mut sale = ScriptedSale::open(json!({}));
    let [before, friend, after] = [1, 2, 3].map(|visitor| sale.arrive(visitor));
    let early = sale.hold(before, "A1");
    sale.set_price(1);
    sale.pay(early, "before");
    let hold = sale.hold(friend, "A2");
    sale.wait(2);
    sale.set_price(11_000);
    sale.pay(hold, "friend");
    sale.buy(after, "A3");
    assert_eq!(sale.named(), [(BenefitKind::TemporaryRule, vec![2])]);
    sale.assert_case(json!({"seats": ["A2"]}));
}

#[test]
fn price_rises_that_were_reverted_name_nobody() {
    let mut sale = ScriptedSale::open(json!({}));
    for (visitor, won) in [(1, 15_000), (2, 11_000), (3, 15_000), (4, 11_000)] {
        sale.set_price(won);
        let ticket = sale.arrive(visitor);
        sale.buy(ticket, &format!("A{visitor}"));
    }
    assert_eq!(sale.named(), NOBODY);
}

#[test]
fn a_lower_price_names_its_buyer_only_if_the_former_one_was_about_restored() {
    for (before, after, is_case) in [
        (&[18_000, 16_000][..], &[20_000][..], false),
        (&[10_000], &[15_000], false),
        (&[18_000, 16_000], &[18_000], true),
        (&[1_000], &[11_500], true),
        (&[2_000, 1_000], &[1_200, 11_000], true),
    ] {
        let mut sale = ScriptedSale::open(json!({}));
        let buyer = sale.arrive(1);
        before.iter().for_each(|won| sale.set_price(*won));
        sale.buy(buyer, "A1");
        after.iter().for_each(|won| sale.set_price(*won));
        assert_eq!(sale.named().len(), usize::from(is_case), "{before:?}, then {after:?}");
    }
}

#[test]
fn prices_that_were_levelled_for_a_moment_name_who_was_moved_to_a_dearer_seat() {
    let set_price_of_a5 = |sale: &mut ScriptedSale, won: u64| {
        let prices = json!({"seat_prices": {"A5": {"amount": won, "currency": "KRW"}}});
        sale.patch_showing(ShowingPatch {
            prices: serde_json::from_value(prices).ok(),
            ..Default::default()
        });
    };
    let mut sale = ScriptedSale::new(json!({}));
    set_price_of_a5(&mut sale, 20_000);
    sale.advance_to(1);
    let [friend, other] = [1, 2].map(|visitor| sale.arrive(visitor));
    let moves = [(sale.buy(friend, "A1"), "A5"), (sale.buy(other, "A2"), "A3")];
    set_price_of_a5(&mut sale, 11_000);
    for (booking, seat) in moves {
        sale.submit(staff(), Command::Move { booking, seats: seats(seat), block: None });
    }
    assert_eq!(sale.named(), NOBODY);
    set_price_of_a5(&mut sale, 20_000);
    assert_eq!(sale.named(), [(BenefitKind::TemporaryRule, vec![1])]);
    sale.assert_case(json!({"seats": ["A5"], "former_seats": ["A1"]}));
}

#[test]
fn a_showing_that_was_postponed_for_a_moment_names_who_cancelled_after_the_deadline() {
    let mut sale = ScriptedSale::open(json!({"cancel_until_s": 3_600}));
    let start = |seconds| ShowingPatch { starts_at: Some(OPENS_AT.plus_s(seconds)), ..Default::default() };
    sale.patch_showing(start(1_800));
    let friend = sale.arrive(1);
    let booking = sale.buy(friend, "A1");
    sale.wait(60);
    sale.patch_showing(start(9_000));
    sale.cancel(Actor::Visitor(friend), booking);
    assert_eq!(sale.named(), NOBODY);
    sale.patch_showing(start(1_800));
    assert_eq!(sale.named(), [(BenefitKind::TemporaryRule, vec![1])]);
    sale.assert_case(json!({"seats": ["A1"]}));
}

#[test]
fn a_promotion_that_many_used_is_counted_without_names() {
    let mut sale = ScriptedSale::open(json!({"max_seats": 1}));
    let mut plan = crate::valid_history(&sale.log).halls.showings[0].hall.plan.clone().unwrap();
    plan.seating.zones[0].rows[0].seats.extend((7..=12).map(|seat| {
        let seat =
            json!({"seat_guid": format!("A{seat}"), "seat_number": seat.to_string(), "category": "Floor"});
        serde_json::from_value(seat).unwrap()
    }));
    sale.submit(staff(), Command::AddPlan { name: "large".parse().unwrap(), plan });
    sale.patch_showing(ShowingPatch { plan: "large".parse().ok(), ..Default::default() });
    sale.set_price(5_000);
    for visitor in (1..=12).filter(|seat| *seat != 6) {
        let ticket = sale.arrive(visitor);
        sale.buy(ticket, &format!("A{visitor}"));
    }
    sale.set_price(11_000);
    assert_eq!(sale.named(), [(BenefitKind::TemporaryRule, vec![])]);
    sale.assert_case(json!({"seat_count": 11, "seats": []}));
}

#[test]
fn a_raised_queue_size_names_who_needed_it_and_a_raised_capacity_names_nobody() {
    for (name, expected) in [("capacity", vec![]), ("max_tickets", vec![(BenefitKind::QueueAccess, vec![2])])]
    {
        let mut sale = ScriptedSale::open(json!({name: 1}));
        let first = sale.arrive(1);
        with_setting(&mut sale, name, [json!(1), json!(2)], |sale| {
            let friend = sale.arrive(2);
            sale.buy(friend, "A1");
            sale.buy(first, "A2");
        });
        assert_eq!(sale.named(), expected, "{name}");
    }
}

#[test]
fn a_raised_admission_rate_names_nobody() {
    let mut sale = ScriptedSale::open(json!({"admissions_per_minute": 1}));
    sale.arrive(1);
    let friend = sale.join(2);
    with_setting(&mut sale, "admissions_per_minute", [json!(1), Value::Null], |sale| sale.wait(1));
    sale.enter(friend);
    sale.buy(friend, "A1");
    assert_eq!(sale.named(), NOBODY);
}

#[test]
fn a_longer_time_to_enter_names_only_who_needed_it() {
    let mut sale = ScriptedSale::open(json!({"enter_within_s": 30}));
    with_setting(&mut sale, "enter_within_s", [json!(30), json!(300)], |sale| {
        let (punctual, friend) = (sale.arrive(1), sale.join(2));
        sale.wait(60);
        sale.enter(friend);
        sale.buy(punctual, "A1");
        sale.buy(friend, "A2");
    });
    assert_eq!(sale.named(), [(BenefitKind::TemporaryRule, vec![2])]);
}

#[test]
fn a_lifted_wheelchair_reservation_names_only_who_took_the_space() {
    let mut sale = ScriptedSale::open(json!({"wheelchair_until_s": 0}));
    sale.set_kind_of_a5("wheelchair");
    let [other, friend] = [1, 2].map(|visitor| sale.arrive(visitor));
    with_setting(&mut sale, "wheelchair_until_s", [json!(0), Value::Null], |sale| {
        sale.buy(other, "A1");
        sale.buy(friend, "A5");
    });
    assert_eq!(sale.named(), [(BenefitKind::TemporaryRule, vec![2])]);
}

#[test]
fn suspending_the_delay_of_returned_seats_names_who_took_one() {
    let mut sale = ScriptedSale::open(
        json!({"only_while_seats_last": true, "return_within_s": 600, "cancel_until_s": 0}),
    );
    let [seller, friend] = [1, 2].map(|visitor| sale.arrive(visitor));
    let booking = sale.buy(seller, "A1");
    with_setting(&mut sale, "return_within_s", [json!(600), Value::Null], |sale| {
        sale.cancel(Actor::Visitor(seller), booking)
    });
    sale.buy(friend, "A1");
    assert_eq!(sale.named(), [(BenefitKind::TemporaryRule, vec![2])]);
}

#[test]
fn a_later_deadline_for_cancelling_names_who_used_it() {
    let mut sale = ScriptedSale::open(json!({"cancel_until_s": 172_800}));
    let friend = sale.arrive(1);
    let booking = sale.buy(friend, "A1");
    with_setting(&mut sale, "cancel_until_s", [json!(172_800), json!(0)], |sale| {
        sale.cancel(Actor::Visitor(friend), booking)
    });
    assert_eq!(sale.named(), [(BenefitKind::TemporaryRule, vec![1])]);
    sale.assert_case(json!({"rule": {"setting": "cancel_until_s", "value": 0, "lasted_ms": 1_000}}));
}

#[test]
fn a_showing_that_was_postponed_for_a_moment_names_who_bought_after_its_sale_had_ended() {
    let mut sale = ScriptedSale::open(json!({"sold_until_s": 0}));
    let start = |seconds| ShowingPatch { starts_at: Some(OPENS_AT.plus_s(seconds)), ..Default::default() };
    sale.patch_showing(start(60));
    sale.wait(120);
    sale.patch_showing(start(600));
    let friend = sale.arrive(1);
    sale.buy(friend, "A1");
    sale.patch_showing(start(60));
    assert_eq!(sale.named(), [(BenefitKind::SeatAccess, vec![1])]);
}

#[test]
fn a_sale_that_was_stopped_and_restarted_names_the_visitor_who_was_ready() {
    let mut sale = ScriptedSale::open(json!({"sold_until_s": 0}));
    sale.set_policy(json!({"sold_until_s": -172_800}));
    sale.wait(700);
    let friend = sale.arrive(1);
    sale.set_policy(json!({"sold_until_s": 0}));
    sale.buy(friend, "A1");
    assert_eq!(sale.named(), [(BenefitKind::SeatAccess, vec![1])]);
    sale.assert_case(json!({"event": "PolicyChanged", "taken_after_ms": 0}));
}

#[test]
fn a_brief_restriction_is_shown_without_names_and_a_loosening_that_nobody_used_is_not() {
    for (during, expected) in [(1, vec![(BenefitKind::SeatAccess, vec![])]), (8, vec![])] {
        let mut sale = ScriptedSale::open(json!({}));
        with_setting(&mut sale, "max_seats", [json!(4), json!(during)], |sale| {
            let visitor = sale.arrive(1);
            sale.buy(visitor, "A1");
        });
        assert_eq!(sale.named(), expected);
    }
}
