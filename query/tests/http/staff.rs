//! The staff routes for lists, seats, sales and the report, including after a hall change.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::{CheckInId, PaymentReference, PlanName, RefundId, Ticket};
use usher_events::plan::{Money, SeatKind, Showing};
use uuid::Uuid;

use crate::fixtures::*;
use crate::requests::{DOOR_KEY, OPERATOR_KEY, PLAYS_OPERATOR_KEY, get};
use crate::test_app::{PREMIERE_PATH, TestApp};

pub(crate) async fn get_as_operator(world: &TestApp, path: &str) -> Value {
    world.send(&get(format!("{PREMIERE_PATH}/{path}")).bearer(OPERATOR_KEY)).await.expect_status(200)
}

/// Downloads a CSV export and returns its lines.
pub(crate) async fn csv_lines(world: &TestApp, path: &str) -> Vec<String> {
    let bytes = world.send(&get(format!("{PREMIERE_PATH}/{path}")).bearer(OPERATOR_KEY)).await.raw_body;
    let units: Vec<u16> = bytes.chunks(2).map(|pair| u16::from_le_bytes([pair[0], pair[1]])).collect();
    let text = String::from_utf16(&units).unwrap();
    text.strip_prefix('\u{feff}').unwrap().lines().map(ToOwned::to_owned).collect()
}

/// Selects the named fields from each row.
pub(crate) fn select_fields(rows: &Value, names: &[&str]) -> Value {
    let of = |row: &Value| names.iter().map(|name| row[name].clone()).collect::<Value>();
    rows.as_array().unwrap().iter().map(of).collect()
}

fn parse_payment_reference(text: &str) -> PaymentReference {
    PaymentReference::new(text).unwrap()
}

pub(crate) fn money_in_krw(amount: u64) -> Value {
    json!({"amount": amount, "currency": "KRW"})
}

fn refund_due(reason: RefundReason) -> Event {
    let (booking, hold, payment_reference) = (booking_id(2), hold_id(1), parse_payment_reference("=1+1"));
    RefundDue {
        at: at(101),
        booking,
        hold,
        ticket: ANN,
        payment_reference,
        reason,
        fares: Default::default(),
        seats: None,
    }
    .into()
}

/// Returns an app with a finished sale. Ann paid twice for A1 and A2, cancelled A1, was moved to A3, and
/// checked in at two doors. The house booked B1 for a no-show, and holds B2. Ben only waited.
async fn app_after_sale() -> TestApp {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let by_reason = [("not-inside".to_owned(), 1), ("seats-taken".to_owned(), 7)].into();
    let refused = RefusalsCounted { at: at(102), since: at(60), by_reason, by_seat: Vec::new() }.into();
    let bought = [booking_confirmed(ANN, hold_id(1), &["A1", "A2"]), refund_due(RefundReason::AlreadyBooked)];
    world.apply_events("premiere", bought.into_iter().chain([joined(BEN, Some(2)), refused])).await;
    let (at, booking, ticket, paid) = (at(130), booking_id(1), ANN, || parse_payment_reference("pay-1"));
    let Event::BookingConfirmed(guest) = booking_confirmed(Ticket::HOUSE, hold_id(2), &["B1"]) else {
        unreachable!()
    };
    let came = |n, door: &str| {
        let (check_in, door) = (CheckInId(Uuid::from_u128(n)), door.to_owned());
        CheckedIn {
            at,
            check_in,
            booking,
            ticket,
            showing: evening(),
            door,
            entered_at: at,
            seats: Vec::new(),
        }
        .into()
    };
    let staff_actions = [
        held(Ticket::HOUSE, hold_id(2), &["B1"]),
        BookingConfirmed {
            booking: booking_id(3),
            payment_reference: parse_payment_reference("none"),
            reference: None,
            visit_ended: false,
            ..guest
        }
        .into(),
        held(Ticket::HOUSE, hold_id(3), &["B2"]),
        BookingCancelled {
            at,
            booking,
            ticket,
            payment_reference: paid(),
            showing: evening(),
            freed: seats(&["A1"]),
            remaining: seats(&["A2"]),
            fares: Default::default(),
            unpaid: false,
            blocked: None,
            exchanged_for: None,
        }
        .into(),
        RefundPaid {
            at,
            refund: RefundId { booking, seats_left: 1 },
            ticket,
            payment_reference: paid(),
            taken_over: false,
        }
        .into(),
        BookingMoved {
            at,
            booking,
            ticket,
            payment_reference: paid(),
            showing: evening(),
            left: seats(&["A2"]),
            taken: seats(&["A3"]),
            seats: seats(&["A3"]),
            blocked: Some("broken".into()),
            fares: Default::default(),
            blocked_seats: Vec::new(),
        }
        .into(),
        came(1, "north"),
        came(2, "south"),
    ];
    world.apply_operator_events("desk", "premiere", &staff_actions).await;
    world
}

#[tokio::test]
async fn booking_is_found_by_seat_reference_payment_check_in_or_ticket() {
    let world = app_after_sale().await;
    let by_ticket = format!("ticket={ANN}");
    for filter in ["seat=A3", "reference=4k9mqa4", "payment_reference=pay-1", "checked_in=twice", &by_ticket]
    {
        let found = get_as_operator(&world, &format!("bookings?{filter}")).await;
        assert_eq!(
            select_fields(&found["bookings"], &["seats", "amount"]),
            json!([[["A3"], money_in_krw(19_000)]]),
            "{filter}"
        );
        assert_eq!(
            select_fields(&found["bookings"][0]["check_ins"], &["door"]),
            json!([["north"], ["south"]])
        );
    }
    assert_eq!(get_as_operator(&world, "bookings?seat=A2").await["total"], 0);
    assert_eq!(
        select_fields(&get_as_operator(&world, "bookings?checked_in=no").await["bookings"], &["seats"]),
        json!([[["B1"]]])
    );
    let staff_actions = get_as_operator(&world, "acts").await.to_string();
    assert!(
        staff_actions.contains("A2 (broken) → A3") && !staff_actions.contains("CheckedIn"),
        "{staff_actions}"
    );
}

#[tokio::test]
async fn refund_list_gives_amounts_and_reasons_in_pages_and_as_csv() {
    let (world, columns) = (app_after_sale().await, ["state", "reason", "seats", "amount"]);
    let first = get_as_operator(&world, "refunds?limit=1").await;
    assert_eq!(first["total"], 2);
    assert_eq!(
        select_fields(&first["refunds"], &columns),
        json!([["paid", "cancelled", ["A1"], money_in_krw(19_000)]])
    );
    let rest = get_as_operator(&world, &format!("refunds?cursor={}", first["next"].as_str().unwrap())).await;
    assert_eq!(
        select_fields(&rest["refunds"], &columns),
        json!([["due", "already-booked", ["A1", "A2"], money_in_krw(38_000)]])
    );
    let lines = csv_lines(&world, "refunds?state=due&format=csv").await;
    assert!(lines.len() == 2 && lines[1].starts_with("'=1+1\t38000\tKRW\tdue\t"), "{lines:?}");
}

#[tokio::test]
async fn csv_export_spanning_several_pages_lists_each_visitor_once() {
    let join = |n: u32| joined(Ticket(std::array::from_fn(|at| n.to_le_bytes()[at % 4])), Some(n));
    let world = TestApp::with_events(open_queue_with((1..=5_003).map(join))).await;
    let lines = csv_lines(&world, "visitors?format=csv").await;
    assert_eq!(lines[0], "number\tstate\treached\tticket");
    assert_eq!((lines.len(), lines.iter().collect::<BTreeSet<_>>().len()), (5_004, 5_004));
}

#[tokio::test]
async fn seat_route_returns_the_owner_block_reason_and_history() {
    let world = app_after_sale().await;
    let seat = async |seat: &str| get_as_operator(&world, &format!("showings/evening/seats/{seat}")).await;
    let broken = seat("A2").await;
    assert_eq!([&broken["reason"], &seat("B4").await["reason"]], ["broken", "pillar"]);
    assert_eq!(
        select_fields(&broken["history"], &["state", "ticket", "by"]),
        json!([["held", ANN, null], ["booked", ANN, null], ["blocked", ANN, "desk"]])
    );
    assert_eq!(seat("A3").await["booking"]["reference"], BOOKING_REFERENCE);
    assert_eq!(seat("B2").await["hold"]["hold"], json!(hold_id(3)));
    for nowhere in
        [format!("{PREMIERE_PATH}/showings/evening/seats/Z9"), "/v1/openings/never/report".to_owned()]
    {
        world.send(&get(nowhere).bearer(OPERATOR_KEY)).await.expect_problem(404, "not-found");
    }
}

#[tokio::test]
async fn report_counts_visitor_sales_separately_from_house_bookings() {
    let world = app_after_sale().await;
    let report = get_as_operator(&world, "report").await;
    let (none, one) =
        (json!({"tickets": 0, "amount": []}), json!({"tickets": 1, "amount": [money_in_krw(19_000)]}));
    let total = json!({
        "takings": {
            "revenue": {"tickets": 2, "amount": [money_in_krw(38_000)]},
            "paid_online": one, "collected": one, "due": none, "never_collected": none,
        },
        "free": 10, "kept": 0, "held": 1, "booked": 2, "blocked": 3,
        "sold": 1, "house_booked": 1, "house_value": [money_in_krw(19_000)],
        "bookings": 2, "checked_in": 1, "guests_in": 1, "twice": 1, "no_shows": 1,
    });
    assert_eq!(report["total"], total);
    assert_eq!(select_fields(&report["showings"], &["free", "no_shows"]), json!([[3, 1], [7, null]]));
    assert_eq!(report["funnel"], json!({"joined": 2, "admitted": 1, "entered": 1, "held": 1, "booked": 1}));
    assert_eq!(select_fields(&report["refusals"], &["count"]), json!([[7], [1]]));
    assert_eq!(
        select_fields(&report["sell_through"], &["booked", "cancelled", "sold"]),
        json!([[3, 0, 3], [0, 1, 2]])
    );
    assert_eq!(report["refunds"], json!({"due": 1, "paid": 1}));
    let waited = get_as_operator(&world, "visitors?reached=joined").await;
    assert_eq!(
        select_fields(&waited["visitors"], &["ticket", "number", "state"]),
        json!([[BEN, 2, "waiting"]])
    );

    let as_of = world.apply_events("premiere", [hold_released(Ticket::HOUSE, hold_id(3), &["B2"])]).await;
    let sales = get_as_operator(&world, &format!("sales?after={as_of}")).await;
    assert_eq!(select_fields(&sales["showings"], &["free", "held"]), json!([[4, 0], [7, 0]]));
}

#[tokio::test]
async fn door_key_can_read_only_the_booking_list() {
    let world = app_after_sale().await;
    for path in ["bookings", "refunds", "holds", "visitors", "sales", "report", "showings/evening/seats/A1"] {
        let call = get(format!("{PREMIERE_PATH}/{path}"));
        world.send(&call).await.expect_problem(401, "unauthorized");
        world.send(&call.clone().bearer(PLAYS_OPERATOR_KEY)).await.expect_problem(403, "forbidden");
        world.send(&call.bearer(DOOR_KEY)).await.expect_status(if path == "bookings" { 200 } else { 403 });
    }
}

#[tokio::test]
async fn hall_change_invalidates_caches_and_old_holds_keep_their_prices() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let (map, first_hold) = ("showings/evening/seats?compact=true", format!("holds/{}", hold_id(1)));
    for path in [map, "sales", "showings", &first_hold] {
        get_as_operator(&world, path).await;
    }
    // The new plan has one row of house seats, priced in euros.
    let (mut plan, name) = (hall(), PlanName::new("studio").unwrap());
    plan.seating.zones[0].rows.pop();
    plan.details.blocked.clear();
    plan.details.kinds = plan.seating.seats().map(|seat| (seat.seat_guid.clone(), SeatKind::House)).collect();
    plan.details.category_prices.insert("Prime".into(), Money { amount: 1_950, currency: "EUR".into() });
    let [evening, matinee] = opening_scheduled().showings.try_into().unwrap();
    let evening = Showing { plan: name.clone(), starts_at: at(u32::MAX), ..evening };
    let changes = [
        hold_released(ANN, hold_id(1), &["A1", "A2"]),
        ShowingChanged { at: at(96), showing: Showing { cancelled: true, ..matinee } }.into(),
        PlanAdded { at: at(96), name, plan }.into(),
        HallChanged { at: at(97), showing: evening.clone(), fresh: true }.into(),
        held(Ticket::HOUSE, hold_id(2), &["A1"]),
        refund_due(RefundReason::HoldReleased),
    ];
    let as_of = world.apply_events("premiere", changes).await;
    assert_eq!(get_as_operator(&world, &format!("{map}&after={as_of}")).await["states"], "hfff");
    assert_eq!(
        get_as_operator(&world, "showings/evening/seats?since=2").await["seats"].as_array().unwrap().len(),
        4
    );
    assert_eq!(get_as_operator(&world, &first_hold).await["places"][0]["price"], money_in_krw(19_000));
    assert_eq!(
        get_as_operator(&world, &format!("holds/{}", hold_id(2))).await["places"][0]["price"]["amount"],
        1_950
    );
    assert_eq!(get_as_operator(&world, "refunds").await["refunds"][0]["amount"], money_in_krw(38_000));
    assert!(
        csv_lines(&world, "holds?state=live&format=csv&decimal=comma").await[1].contains("\t19,50\tEUR\t")
    );
    assert_eq!(world.get_after(PREMIERE_PATH, &as_of).await["sold_out"], true);

    let showing = Showing { released: seats(&["A2"]).into_iter().collect(), ..evening };
    let as_of = world
        .apply_events("premiere", [HouseSeatsReleased { at: at(110), showing, unblocked: Vec::new() }.into()])
        .await;
    let status = world.get_after(PREMIERE_PATH, &as_of).await;
    assert_eq!((&status["sold_out"], &status["showings"][0]["released"]), (&json!(false), &json!(["A2"])));
    let sales = get_as_operator(&world, &format!("sales?after={as_of}")).await;
    assert_eq!(
        select_fields(&sales["showings"], &["free", "kept", "held", "blocked"]),
        json!([[1, 2, 1, 0], [0, 0, 0, 8]])
    );
}
