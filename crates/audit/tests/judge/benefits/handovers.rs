//! When staff free seats, the audit report names the next buyer only if that purchase is unlikely to be a coincidence.

use serde_json::json;
use usher_audit::formatting::TimeFormatter;
use usher_audit::report::BenefitKind;
use usher_audit::why::Explainer;
use usher_events::event::SeatRefusals;
use usher_events::ids::{Actor, HoldId, PaymentId, Ticket};
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, seats, shop, staff};

use super::{NOBODY, Steps, kiosk, kiosk_ticket};
use crate::valid_history;

fn start_payment(sale: &mut ScriptedSale, hold: HoldId, pay_by_s: Option<u32>) -> PaymentId {
    let (payment, pay_by) = (PaymentId(sale.id()), pay_by_s.map(|seconds| OPENS_AT.plus_s(seconds)));
    sale.submit(shop(), Command::StartPayment { hold, payment, pay_by });
    payment
}

/// Runs a sale in which visitor 1 holds A1 and loses it through `lose`, and visitor 2 then books it. Returns the actors
/// who freed the seat according to the report, and asserts that the seat's explanation agrees.
fn seat_freed_by(lose: impl FnOnce(&mut ScriptedSale, Ticket, HoldId)) -> Vec<String> {
    let mut sale = ScriptedSale::new(json!({"hold_for_s": 60, "max_payment_s": 86_400, "cancel_until_s": 0}));
    sale.advance_to(1);
    let [fan, friend] = [1, 2].map(|visitor| sale.arrive(visitor));
    let hold = sale.hold(fan, "A1");
    lose(&mut sale, fan, hold);
    sale.wait(1);
    let hold = sale.hold(friend, "A1");
    sale.pay(hold, "friend");
    let found = Vec::from_iter(sale.benefits().into_iter().flat_map(|benefit| benefit.cases));
    assert!(found.iter().all(|case| case.booked && case.seats == seats("A1")), "{found:?}");
    assert_eq!(sale.named(), vec![(BenefitKind::Reassignment, vec![2]); found.len()]);
    let (history, clock) = (valid_history(&sale.log), TimeFormatter::default());
    let why = Explainer { history: &history, clock: &clock }.seat("A1", None).unwrap().text(&clock, 0);
    assert_eq!(why.contains("freed the seat"), !found.is_empty());
    found.into_iter().map(|case| case.actor).collect()
}

#[test]
fn a_seat_that_staff_or_a_shop_take_from_its_holder_is_a_reassignment() {
    for actor in [staff(), Actor::Merchant("extra".into())] {
        let expected = [actor.to_string()];
        let released = seat_freed_by(|sale, _, hold| {
            start_payment(sale, hold, Some(80_000));
            sale.submit(actor.clone(), Command::Release { hold, ticket: Ticket::HOUSE });
        });
        assert_eq!(released, expected, "releasing a hold with a slow payment must count");
        let ended = seat_freed_by(|sale, ticket, hold| {
            start_payment(sale, hold, None);
            sale.submit(actor.clone(), Command::LeaveWindow { ticket });
        });
        assert_eq!(ended, expected, "ending a visit must count");
        let cancelled = seat_freed_by(|sale, _, hold| {
            let booking = sale.pay(hold, "fan");
            sale.submit(actor.clone(), Command::Cancel { booking, seat: None });
        });
        assert_eq!(cancelled, expected, "cancelling a booking must count");
    }
}

#[test]
fn an_expiry_that_staff_or_a_shop_brought_forward_is_a_reassignment_by_them() {
    let failed = seat_freed_by(|sale, _, hold| {
        let payment = start_payment(sale, hold, Some(80_000));
        sale.advance_to(100);
        sale.submit(shop(), Command::EndPayment { hold, payment });
    });
    assert_eq!(failed, ["merchant:shop"]);
    let reinstated = seat_freed_by(|sale, _, _| {
        for cancelled in [true, false] {
            sale.patch_showing(ShowingPatch { cancelled: Some(cancelled), ..ShowingPatch::default() });
            sale.advance_to(50);
        }
    });
    assert_eq!(reinstated, ["operator:kim"]);
}

#[test]
fn a_seat_freed_by_its_holder_or_a_deadline_is_not_a_reassignment() {
    let found = [
        seat_freed_by(|sale, _, _| sale.advance_to(63)),
        seat_freed_by(|sale, _, hold| {
            start_payment(sale, hold, Some(150));
            sale.advance_to(150);
        }),
        seat_freed_by(|sale, ticket, hold| {
            drop(sale.submit(Actor::Visitor(ticket), Command::Release { hold, ticket }))
        }),
        seat_freed_by(|sale, ticket, _| drop(sale.submit(Actor::Visitor(ticket), Command::Leave { ticket }))),
        seat_freed_by(|sale, ticket, hold| {
            let booking = sale.pay(hold, "fan");
            sale.submit(Actor::Visitor(ticket), Command::Cancel { booking, seat: None });
        }),
    ];
    assert!(found.iter().all(Vec::is_empty), "{found:?}");
}

#[test]
fn a_seat_that_its_former_holder_takes_again_is_not_a_reassignment() {
    let mut sale = ScriptedSale::open(json!({"max_payment_s": 86_400}));
    let fan = sale.arrive(1);
    let hold = sale.hold(fan, "A1");
    start_payment(&mut sale, hold, Some(80_000));
    sale.submit(shop(), Command::Release { hold, ticket: Ticket::HOUSE });
    sale.hold(fan, "A1");
    assert_eq!(sale.named(), NOBODY);
}

#[test]
fn a_cancelled_seat_names_a_visitor_who_was_inside_only_within_5_seconds() {
    let taken_after = |seconds| {
        let mut sale = ScriptedSale::open(json!({}));
        let [fan, next] = [1, 2].map(|visitor| sale.arrive(visitor));
        let booking = sale.buy(fan, "A1");
        sale.cancel(staff(), booking);
        sale.wait(seconds);
        sale.buy(next, "A1");
        sale.named()
    };
    assert_eq!(taken_after(5), [(BenefitKind::Reassignment, vec![2])]);
    assert_eq!(taken_after(6), NOBODY);
}

/// Keeps A1 from visitors in one of the ways open to a key, and returns the command that frees it again.
fn keep_a1(sale: &mut ScriptedSale, way: &str) -> (Actor, Command) {
    match way {
        "block" => {
            sale.block("A1");
            (staff(), Command::UnblockSeats { showing: evening_showing(), seats: seats("A1") })
        }
        "staff hold" => {
            (staff(), Command::Release { hold: sale.hold(Ticket::HOUSE, "A1"), ticket: Ticket::HOUSE })
        }
        "kiosk hold" => {
            (kiosk(), Command::Release { hold: sale.hold_in_kiosk("A1"), ticket: kiosk_ticket() })
        }
        "kiosk booking" => {
            let hold = sale.hold_in_kiosk("A1");
            (kiosk(), Command::Cancel { booking: sale.pay(hold, "kiosk"), seat: None })
        }
        other => panic!("{other}"),
    }
}

/// Records that three requests for a seat were refused in the next minute.
fn refuse(sale: &mut ScriptedSale, seat: &str) {
    let since = sale.now;
    sale.wait(60);
    let by_seat = vec![SeatRefusals { showing: evening_showing(), seat: seats(seat).remove(0), count: 3 }];
    let by_reason = [("seats-taken".to_owned(), 3)].into();
    sale.submit(Actor::Timer("count_refusals"), Command::CountRefusals { since, by_reason, by_seat });
}

const WAYS: [&str; 4] = ["block", "staff hold", "kiosk hold", "kiosk booking"];

#[test]
fn seats_that_any_key_frees_for_a_visitor_who_is_inside_name_that_visitor() {
    for way in WAYS {
        let mut sale = ScriptedSale::open(json!({}));
        let (actor, free) = keep_a1(&mut sale, way);
        let [friend, _] = [1, 2].map(|visitor| sale.arrive(visitor));
        if way == "kiosk booking" {
            refuse(&mut sale, "A1");
        }
        sale.submit(actor, free);
        sale.buy(friend, "A1");
        assert_eq!(sale.named(), [(BenefitKind::Release, vec![1])], "{way}");
        sale.assert_case(json!({"seats": ["A1"], "taken_after_ms": 0, "booked": true}));
    }
}

#[test]
fn seats_name_a_later_buyer_only_if_staff_kept_them_and_visitors_were_refused_them() {
    for (way, refused_seat) in WAYS.into_iter().flat_map(|way| [(way, "A1"), (way, "A6")]) {
        let mut sale = ScriptedSale::open(json!({}));
        let (actor, free) = keep_a1(&mut sale, way);
        refuse(&mut sale, refused_seat);
        sale.submit(actor, free);
        sale.wait(100);
        let next = sale.arrive(1);
        sale.buy(next, "A1");
        let is_case = refused_seat == "A1" && !way.starts_with("kiosk");
        assert_eq!(sale.named().len(), usize::from(is_case), "{way}");
    }
}

#[test]
fn an_expired_staff_hold_names_a_newcomer_only_if_others_had_to_choose_around_it() {
    for is_busy in [true, false] {
        let mut sale = ScriptedSale::open(json!({"hold_for_s": 60}));
        sale.hold(Ticket::HOUSE, "A1");
        let fan = sale.arrive(1);
        if is_busy {
            sale.buy(fan, "A2");
        }
        sale.wait(60);
        let next = sale.arrive(2);
        sale.buy(next, "A1");
        assert_eq!(sale.named(), Vec::from_iter(is_busy.then(|| (BenefitKind::Release, vec![2]))));
    }
}

#[test]
fn a_shops_refund_of_its_own_sale_names_nobody_however_wanted_the_seat_was() {
    let mut sale = ScriptedSale::open(json!({}));
    let [fan, browsing, _] = [1, 2, 3].map(|visitor| sale.arrive(visitor));
    let booking = sale.buy(fan, "A1");
    refuse(&mut sale, "A1");
    sale.cancel(shop(), booking);
    sale.buy(browsing, "A1");
    assert_eq!(sale.named(), NOBODY);
}

#[test]
fn seats_that_a_kiosk_returns_do_not_name_a_browsing_visitor_if_nobody_was_refused_them() {
    for (way, is_busy, seconds) in
        [("kiosk booking", true, 0), ("kiosk hold", true, 10), ("kiosk hold", false, 0)]
    {
        let mut sale = ScriptedSale::open(json!({}));
        let (actor, free) = keep_a1(&mut sale, way);
        let browsing = sale.arrive(1);
        if is_busy {
            let other = sale.arrive(2);
            sale.buy(other, "A2");
        }
        sale.submit(actor, free);
        sale.wait(seconds);
        sale.buy(browsing, "A1");
        assert_eq!(sale.named(), NOBODY, "{way} after {seconds} s");
    }
}

#[test]
fn a_key_that_often_refunds_names_nobody() {
    let mut sale = ScriptedSale::open(json!({}));
    let first = sale.arrive(1);
    let mut booking = sale.buy(first, "A1");
    for visitor in 2..=12 {
        let next = sale.arrive(visitor);
        sale.cancel(staff(), booking);
        booking = sale.buy(next, "A1");
    }
    assert_eq!(sale.named(), NOBODY);
}

#[test]
fn released_seats_that_many_visitors_rush_for_name_nobody() {
    let mut sale = ScriptedSale::open(json!({}));
    sale.block("A1 A2 A3 A4");
    let visitors = [1, 2, 3, 4].map(|visitor| sale.arrive(visitor));
    sale.unblock("A1 A2 A3 A4");
    for (visitor, seat) in visitors.into_iter().zip(["A1", "A2", "A3", "A4"]) {
        sale.buy(visitor, seat);
    }
    assert_eq!(sale.named(), NOBODY);
}

#[test]
fn a_returned_seat_that_was_withheld_for_a_random_time_names_nobody() {
    let mut sale = ScriptedSale::open(json!({"only_while_seats_last": true, "return_within_s": 10}));
    let booking = sale.buy(Ticket::HOUSE, "A1");
    sale.cancel(staff(), booking);
    sale.wait(20);
    sale.hold_in_kiosk("A1");
    assert_eq!(sale.named(), NOBODY);
}
