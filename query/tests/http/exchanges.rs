//! What bookings, refunds, histories and searches say about exchanges and payment methods.

use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::{PaymentReference, RefundId, Ticket};
use usher_events::metadata::PaymentMethod::{Card, Cash};
use usher_events::plan::Money;
use usher_events::reference::BookingReference;

use crate::fixtures::*;
use crate::requests::{DOOR_KEY, MERCHANT_KEY, OPERATOR_KEY, get, visitor_secret_and_ticket};
use crate::staff::{csv_lines, get_as_operator, select_fields};
use crate::test_app::{PREMIERE_PATH, TestApp};

fn payment() -> PaymentReference {
    PaymentReference::new("R-1001").unwrap()
}

/// Booking 1, of seat A1 for 19,000 won.
fn sale(ticket: Ticket) -> BookingConfirmed {
    let Event::BookingConfirmed(sale) = booking_confirmed(ticket, hold_id(1), &["A1"]) else {
        unreachable!()
    };
    BookingConfirmed { payment_reference: payment(), visit_ended: false, ..sale }
}

fn cancellation(ticket: Ticket, exchanged_for: Option<Box<ExchangeLink>>) -> BookingCancelled {
    BookingCancelled {
        at: at(130),
        booking: booking_id(1),
        ticket,
        payment_reference: payment(),
        showing: evening(),
        freed: seats(&["A1"]),
        remaining: Vec::new(),
        fares: Default::default(),
        unpaid: false,
        blocked: None,
        exchanged_for,
    }
}

fn repayment(ticket: Ticket, taken_over: bool) -> RefundPaid {
    let refund = RefundId { booking: booking_id(1), seats_left: 0 };
    RefundPaid { at: at(140), refund, ticket, payment_reference: payment(), taken_over }
}

/// A link of an exchange for a ticket of 16,000 won.
fn link(opening: &str, booking: u128, credit: Option<u64>) -> Box<ExchangeLink> {
    Box::new(ExchangeLink {
        opening: opening.parse().unwrap(),
        booking: booking_id(booking),
        showing: evening(),
        credit: credit.map(|amount| Money { amount, currency: "KRW".to_owned() }),
        difference: Some(Difference {
            amount: 16_000 - credit.unwrap_or(0).cast_signed(),
            currency: "KRW".to_owned(),
        }),
    })
}

async fn app_with_sale_by_card() -> TestApp {
    let app = TestApp::with_events(open_queue_with([held(Ticket::HOUSE, hold_id(1), &["A1"])])).await;
    app.apply_with_method(Card, sale(Ticket::HOUSE)).await;
    app
}

/// The sale by card is exchanged for booking 2, of the same seat, and the guest gets 3,000 won back in cash.
async fn app_with_exchange() -> TestApp {
    let new = BookingConfirmed {
        at: at(130),
        booking: booking_id(2),
        hold: hold_id(2),
        reference: None,
        fares: serde_json::from_value(json!({"A1": {"price": {"amount": 16_000, "currency": "KRW"}}}))
            .unwrap(),
        exchanged_from: Some(link("premiere", 1, Some(19_000))),
        ..sale(Ticket::HOUSE)
    };
    let old = cancellation(Ticket::HOUSE, Some(link("premiere", 2, Some(19_000))));

    let app = app_with_sale_by_card().await;
    let exchanged =
        BookingExchanged { at: at(130), old: Box::new(old), kept: seats(&["A1"]), new: Box::new(new) };
    app.apply_with_method(Cash, exchanged).await;
    app
}

fn start(ticket: Ticket) -> ExchangeStarted {
    let order = ExchangeOrder {
        hold: hold_id(7),
        seats: seats(&["G7"]),
        fares: Default::default(),
        payment_reference: payment(),
        method: Some(Cash),
    };
    ExchangeStarted {
        at: at(120),
        booking: booking_id(1),
        ticket,
        showing: evening(),
        new: link("encore", 2, None),
        order: Box::new(order),
    }
}

/// A fan has paid online, and staff have started to exchange her booking for one in another opening.
async fn app_with_unfinished_exchange(fan: Ticket) -> TestApp {
    let inside = [joined(fan, Some(1)), visitor_admitted(fan, 1, at(70)), entered(fan)];
    let bought = [held(fan, hold_id(1), &["A1"]), sale(fan).into()];
    let app = TestApp::with_events(open_queue_with(inside.into_iter().chain(bought))).await;
    app.apply_with_method(Cash, start(fan)).await;
    app
}

async fn read(app: &TestApp, credential: &str, path: &str) -> Value {
    app.send(&get(format!("{PREMIERE_PATH}/{path}")).bearer(credential)).await.expect_status(200)
}

/// Returns the cells of the `columns` of a download, row by row.
async fn downloaded(app: &TestApp, list: &str, columns: &[&str]) -> Value {
    let lines = csv_lines(app, &format!("{list}?format=csv")).await;
    let row = |line: &String| Value::from_iter(lines[0].split('\t').zip(line.split('\t')));
    select_fields(&lines[1..].iter().map(row).collect(), columns)
}

#[tokio::test]
async fn exchanged_bookings_name_each_other_and_leave_no_refund() {
    let app = app_with_exchange().await;
    let fields = ["state", "method", "exchanged_for", "exchanged_from"];
    let expected = json!([
        ["cancelled", "card", link("premiere", 2, Some(19_000)), null],
        ["booked", "cash", null, link("premiere", 1, Some(19_000))]
    ]);

    assert_eq!(select_fields(&read(&app, DOOR_KEY, "bookings").await["bookings"], &fields), expected);
    let old = get_as_operator(&app, &format!("bookings/{}", booking_id(1))).await;
    let new = get_as_operator(&app, &format!("bookings/{}", booking_id(2))).await;
    assert_eq!(select_fields(&json!([old, new]), &fields), expected);
    assert_eq!(get_as_operator(&app, "refunds").await["total"], 0);
}

#[tokio::test]
async fn the_download_traces_each_amount_in_the_drawer_to_its_booking() {
    let columns = [
        "amount",
        "method",
        "exchanged_for",
        "credit",
        "exchanged_from",
        "difference_taken",
        "difference_paid_out",
    ];
    let [old, new] = [1, 2].map(|n| format!("premiere/{}", booking_id(n)));

    assert_eq!(
        downloaded(&app_with_exchange().await, "bookings", &columns).await,
        json!([["", "card", new, "19000", "", "", ""], ["16000", "cash", "", "", old, "", "3000"]])
    );
}

#[tokio::test]
async fn a_kept_seats_history_and_the_action_log_name_the_other_booking() {
    let app = app_with_exchange().await;

    let seat = get_as_operator(&app, "showings/evening/seats/A1").await;
    assert_eq!(
        select_fields(&seat["history"], &["event", "state", "exchanged_for", "exchanged_from"]),
        json!([
            ["SeatsHeld", "held", null, null],
            ["BookingConfirmed", "booked", null, null],
            ["BookingExchanged", "free", link("premiere", 2, Some(19_000)), null],
            ["BookingExchanged", "booked", null, link("premiere", 1, Some(19_000))]
        ])
    );

    let log = get_as_operator(&app, "acts").await.to_string();
    assert!(log.contains(&format!("{} exchanged for premiere/{}", booking_id(1), booking_id(2))), "{log}");
}

#[tokio::test]
async fn only_staff_see_the_hold_and_the_key_of_an_unfinished_exchange() {
    let (secret, fan) = visitor_secret_and_ticket('a');
    let app = app_with_unfinished_exchange(fan).await;
    let booking = format!("bookings/{}", booking_id(1));
    let public = json!(link("encore", 2, None));

    assert_eq!(read(&app, &secret, &booking).await["unfinished_exchange"], public);
    assert_eq!(read(&app, MERCHANT_KEY, "bookings").await["bookings"][0]["unfinished_exchange"], public);

    let for_staff = json!([get_as_operator(&app, &booking).await["unfinished_exchange"]]);
    assert_eq!(
        select_fields(&for_staff, &["opening", "hold", "seats", "method", "key"]),
        json!([["encore", hold_id(7), ["G7"], "cash", "box-office"]])
    );
}

#[tokio::test]
async fn a_doors_feed_gets_each_step_of_an_exchange_across_openings() {
    let app = app_with_unfinished_exchange(ANN).await;
    let new = link("encore", 2, None);
    let undone = ExchangeUndone {
        at: at(121),
        booking: booking_id(1),
        ticket: ANN,
        showing: evening(),
        new: new.clone(),
    };
    let mut feed = read(&app, DOOR_KEY, "bookings?showing=evening&changed_after=start").await;

    for (step, expected) in [
        (Event::from(undone), json!(["booked", false, null])),
        (start(ANN).into(), json!(["booked", true, null])),
        (cancellation(ANN, Some(new.clone())).into(), json!(["cancelled", false, new])),
    ] {
        app.apply_events("premiere", [step]).await;
        let path = format!("bookings?showing=evening&changed_after={}", feed["as_of"].as_str().unwrap());
        feed = read(&app, DOOR_KEY, &path).await;

        let row = &feed["bookings"][0];
        assert_eq!(
            json!([row["state"], row["unfinished_exchange"].is_object(), row["exchanged_for"]]),
            expected
        );
    }
}

#[tokio::test]
async fn an_exchanged_online_booking_has_an_ordinary_refund_that_staff_can_take_over() {
    let app = app_with_unfinished_exchange(ANN).await;
    let fields = ["state", "cause", "payment_place", "method", "taken_over"];
    let refunds = async || select_fields(&get_as_operator(&app, "refunds").await["refunds"], &fields);

    app.apply_events("premiere", [cancellation(ANN, Some(link("encore", 2, None))).into()]).await;
    assert_eq!(refunds().await, json!([["due", "cancelled", "online", null, false]]));
    let history = get_as_operator(&app, &format!("tickets/{ANN}/history")).await;
    assert_eq!(history["events"].as_array().unwrap().last().unwrap()["exchanged_for"]["opening"], "encore");

    app.apply_with_method(Cash, repayment(ANN, true)).await;
    assert_eq!(refunds().await, json!([["paid", "cancelled", "online", "cash", true]]));
}

#[tokio::test]
async fn a_refund_tells_only_staff_how_it_and_its_booking_were_paid() {
    let app = app_with_sale_by_card().await;
    app.apply_events("premiere", [cancellation(Ticket::HOUSE, None).into()]).await;
    app.apply_with_method(Cash, repayment(Ticket::HOUSE, false)).await;
    let fields = ["payment_method", "method"];

    assert_eq!(downloaded(&app, "refunds", &fields).await, json!([["card", "cash"]]));
    for (key, expected) in [(OPERATOR_KEY, json!(["card", "cash"])), (MERCHANT_KEY, json!([null, null]))] {
        let listed = read(&app, key, "refunds").await["refunds"][0].take();
        let alone = read(&app, key, &format!("refunds/{}.0", booking_id(1))).await;
        assert_eq!(select_fields(&json!([listed, alone]), &fields), json!([expected, expected]));
    }
}

async fn search(app: &TestApp, text: &str) -> Value {
    let request = get(format!("/v1/search?q={text}&opening=premiere")).bearer(OPERATOR_KEY);
    app.send(&request).await.expect_status(200)["openings"][0].take()
}

#[tokio::test]
async fn a_reissued_tickets_old_reference_is_found_by_a_search_but_is_no_booking() {
    let app = app_with_sale_by_card().await;
    let reference = BookingReference::from_number(7).to_string();
    let replaced = CodeReplaced {
        at: at(120),
        booking: booking_id(1),
        ticket: Ticket::HOUSE,
        payment_reference: payment(),
        showing: evening(),
        reference: reference.clone(),
    };
    app.apply_events("premiere", [replaced.into()]).await;

    for (text, former) in [("4k9mqa4", Some(BOOKING_REFERENCE)), (&reference, None)] {
        let found = search(&app, text).await;
        assert_eq!(found["booking"]["reference"], reference, "{found}");
        assert_eq!(found["former_reference"].as_str(), former);
    }
    let by_old_reference = get(format!("{PREMIERE_PATH}/bookings/{BOOKING_REFERENCE}")).bearer(DOOR_KEY);
    app.send(&by_old_reference).await.expect_problem(404, "not-found");
}

#[tokio::test]
async fn a_search_ignores_the_case_of_a_payment_reference_but_the_lists_do_not() {
    let app = app_with_sale_by_card().await;
    app.apply_events("premiere", [cancellation(Ticket::HOUSE, None).into()]).await;

    let found = search(&app, "r-1001").await;
    for (searched, list) in [("paid_bookings", "bookings"), ("refunds", "refunds")] {
        assert_eq!(found[searched][0]["payment_reference"], "R-1001", "{found}");
        assert_eq!(get_as_operator(&app, &format!("{list}?payment_reference=r-1001")).await["total"], 0);
    }
}
