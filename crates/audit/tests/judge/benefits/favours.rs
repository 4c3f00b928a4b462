//! Favours appear as cases, with whoever gained.

use serde_json::{Value, json};
use usher_audit::report::BenefitKind;
use usher_events::ids::{Actor, AdmissionId, Ticket};
use usher_events::time::Timestamp;
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, seats, shop, staff};

use super::{NOBODY, Steps, kiosk};

#[track_caller]
fn assert_shown(sale: &ScriptedSale, kind: BenefitKind, numbers: &[u32], fields: Value) {
    assert_eq!(sale.named(), [(kind, numbers.to_vec())]);
    sale.assert_case(fields);
}

/// Returns a sale in which visitor 1 is inside, and visitor 2 waits for the only slot.
fn sale_with_queue() -> (ScriptedSale, [Ticket; 2]) {
    let mut sale = ScriptedSale::open(json!({"capacity": 1, "books_again": true}));
    let tickets = [sale.arrive(1), sale.join(2)];
    (sale, tickets)
}

#[test]
fn a_manual_admission_is_shown() {
    let (mut sale, _) = sale_with_queue();
    sale.submit(staff(), Command::Pause);
    sale.set_policy(json!({"capacity": 2}));
    let admission = AdmissionId(sale.id());
    sale.submit(staff(), Command::AdmitByHand { admission, count: 1 });
    assert_shown(&sale, BenefitKind::Admission, &[2], json!({"tickets": 1}));
}

#[test]
fn a_staff_booking_is_shown_if_visitors_came_first() {
    let phases = json!([{"starts_at": OPENS_AT.plus_s(3_600).to_string(), "join": "anyone"}]);
    let mut choosing = ScriptedSale::open(json!({}));
    choosing.arrive(1);
    let presale = ScriptedSale::open(json!({"join": "claim", "phases": phases}));
    for mut sale in [sale_with_queue().0, ScriptedSale::new(json!({})), presale, choosing] {
        sale.buy(Ticket::HOUSE, "A1 A2 A3 A4 A5");
        assert_shown(&sale, BenefitKind::StaffBooking, &[], json!({"seat_count": 5}));
    }
}

#[test]
fn a_move_is_shown_if_visitors_were_waiting_or_could_not_take_the_seats() {
    for seat in ["A2", "A5"] {
        let (mut sale, [friend, _]) = sale_with_queue();
        sale.set_kind_of_a5("house");
        let booking = sale.buy(friend, "A1");
        sale.submit(staff(), Command::Move { booking, seats: seats(seat), block: None });
        assert_shown(&sale, BenefitKind::Move, &[1], json!({"seats": [seat], "former_seats": ["A1"]}));
    }
}

#[test]
fn removing_a_visitor_or_ending_their_visit_is_shown_without_naming_them() {
    let (mut sale, [first, _]) = sale_with_queue();
    sale.submit(staff(), Command::Remove { ticket: first, reason: "a bot".to_owned() });
    assert_shown(&sale, BenefitKind::Removal, &[], json!({"tickets": 1}));
    let (mut sale, [first, _]) = sale_with_queue();
    sale.submit(shop(), Command::LeaveWindow { ticket: first });
    assert_shown(&sale, BenefitKind::SeatAccess, &[], json!({"event": "VisitsEnded", "tickets": 1}));
}

#[test]
fn an_opening_brought_forward_is_shown_only_if_the_notice_was_short() {
    let open_early = |notice_s| {
        let mut sale = ScriptedSale::new(json!({}));
        let mut reschedule = |opens_at| {
            let (title, titles, poster, drains_at, closes_at) = Default::default();
            let opens_at = Some(opens_at);
            sale.submit(
                staff(),
                Command::Reschedule { title, titles, poster, opens_at, drains_at, closes_at },
            );
        };
        reschedule(OPENS_AT.plus_s(7_000));
        reschedule(Timestamp(OPENS_AT.0 - 3_600_000).plus_s(notice_s));
        sale.advance_to(1);
        let friend = sale.arrive(1);
        sale.buy(friend, "A1");
        sale
    };
    assert_shown(&open_early(60), BenefitKind::QueueAccess, &[1], json!({"event": "OpeningRescheduled"}));
    assert_eq!(open_early(3_600).named(), NOBODY);
}

#[test]
fn a_bypass_of_the_queue_is_shown() {
    let mut sale = ScriptedSale::open(json!({}));
    sale.submit(staff(), Command::ChangeGate { bypass: Some(true), rollover: None });
    assert_shown(&sale, BenefitKind::QueueAccess, &[], json!({"event": "GateChanged"}));
}

#[test]
fn a_payment_below_the_price_is_shown_whichever_key_confirmed_it() {
    let mut sale = ScriptedSale::open(json!({}));
    let [member, friend] = [1, 2].map(|visitor| sale.arrive(visitor));
    for (ticket, seat, won) in [(member, "A1", 10_000), (friend, "A2", 0)] {
        let hold = sale.hold(ticket, seat);
        sale.confirm(shop(), hold, seat, won);
    }
    assert_eq!(sale.named(), [2, 1].map(|number| (BenefitKind::StaffBooking, vec![number])));
    sale.assert_case(json!({"numbers": [2], "seats": ["A2"], "event": "BookingConfirmed"}));

    let mut sale = ScriptedSale::open(json!({}));
    let hold = sale.hold_in_kiosk("A1");
    sale.confirm(kiosk(), hold, "A1", 1);
    assert_shown(&sale, BenefitKind::StaffBooking, &[], json!({"channel": "kiosk"}));

    let mut sale = ScriptedSale::open(json!({}));
    sale.submit(staff(), Command::Close);
    let hold = sale.hold(Ticket::HOUSE, "A1");
    sale.confirm(staff(), hold, "A1", 0);
    assert_shown(&sale, BenefitKind::StaffBooking, &[], json!({"event": "BookingConfirmed"}));
}

#[test]
fn guests_who_were_admitted_unpaid_are_shown_once_their_showing_has_ended() {
    let mut sale = ScriptedSale::open(json!({"payment": "none", "sold_until_s": 0}));
    sale.patch_showing(ShowingPatch { starts_at: Some(OPENS_AT.plus_s(600)), ..Default::default() });
    let [payer, friend, no_show] = [1, 2, 3].map(|visitor| sale.arrive(visitor));
    let bookings =
        [(payer, "A1"), (friend, "A2"), (no_show, "A3")].map(|(who, seat)| sale.book_unpaid(who, seat));
    sale.pay_at_venue(bookings[0], 11_000);
    sale.check_in(bookings[1], "");
    assert_eq!(sale.named(), NOBODY);
    sale.wait(7_200);
    assert_shown(&sale, BenefitKind::StaffBooking, &[2], json!({"event": "CheckedIn"}));
}

#[test]
fn a_cancellation_after_check_in_is_shown_even_if_the_booking_was_moved_in_between() {
    let mut sale = ScriptedSale::open(json!({}));
    let friend = sale.arrive(1);
    let booking = sale.buy(friend, "A1 A2");
    sale.check_in(booking, "A1");
    sale.submit(staff(), Command::Move { booking, seats: seats("A3 A4"), block: None });
    sale.cancel(shop(), booking);
    assert_shown(
        &sale,
        BenefitKind::StaffBooking,
        &[1],
        json!({"event": "BookingCancelled", "seats": ["A3"]}),
    );
}

#[test]
fn a_cancellation_after_an_undone_check_in_is_attributed_to_staff() {
    for by_visitor in [false, true] {
        let mut sale = ScriptedSale::open(json!({"cancel_until_s": 0}));
        let friend = sale.arrive(1);
        let booking = sale.buy(friend, "A1");
        let check_in = sale.check_in(booking, "");
        sale.submit(staff(), Command::UndoCheckIn { check_in });
        sale.cancel(if by_visitor { Actor::Visitor(friend) } else { staff() }, booking);
        assert_shown(&sale, BenefitKind::StaffBooking, &[1], json!({"actor": "operator:kim"}));
    }
}

#[test]
fn a_cancellation_between_an_offline_scan_and_its_upload_is_after_check_in() {
    let mut sale = ScriptedSale::open(json!({}));
    let friend = sale.arrive(1);
    let booking = sale.buy(friend, "A1");
    let scanned_at = sale.now;
    sale.wait(60);
    sale.cancel(staff(), booking);
    sale.check_in_at(booking, "", Some(scanned_at));
    assert_shown(&sale, BenefitKind::StaffBooking, &[1], json!({"event": "BookingCancelled"}));
}
