//! The report's totals by film, day and ticket type, and its downloads.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::{PaymentReference, PlanName, ShowingId, Ticket};
use usher_events::plan::{Money, Showing};
use usher_events::prices::{Fare, Fares};
use usher_events::time::Timestamp;

use crate::fixtures::*;
use crate::staff::{csv_lines, get_as_operator, money_in_krw as krw, select_fields};
use crate::test_app::TestApp;

/// A seat, its ticket type and its price in won.
type Seat<'a> = (&'a str, &'a str, u64);

fn showing(id: &str, title: &str, starts_at: &str, zone: &str) -> Showing {
    Showing {
        showing: ShowingId::new(id).unwrap(),
        title: title.to_owned(),
        starts_at: Timestamp::parse_rfc3339(starts_at).unwrap(),
        time_zone: Some(zone.to_owned()),
        venue: Some("Lumen".to_owned()),
        ..opening_scheduled().showings.remove(0)
    }
}

fn in_seoul(id: &str, title: &str, local_time: &str) -> Showing {
    showing(id, title, &format!("2027-03-{local_time}:00+09:00"), "Asia/Seoul")
}

fn fares(sold: &[Seat<'_>]) -> Fares {
    let fare = |(seat, ticket_type, amount): &Seat<'_>| {
        let price = Some(Money { amount: *amount, currency: "KRW".into() });
        (seats(&[*seat]).remove(0), Fare { ticket_type: Some((*ticket_type).to_owned()), price })
    };
    Fares(sold.iter().map(fare).collect())
}

/// Returns the events of hold and booking number `n`. Seats that are not in `fares` cost what their plan says.
fn sale_of(n: u128, ticket: Ticket, showing: &str, names: &[&str], fares: Fares) -> [Event; 2] {
    let (Event::SeatsHeld(hold), Event::BookingConfirmed(booking)) =
        (held(ticket, hold_id(n), names), booking_confirmed(ticket, hold_id(n), names))
    else {
        unreachable!()
    };
    let showing = ShowingId::new(showing).unwrap();
    [
        SeatsHeld { showing: showing.clone(), fares: fares.clone(), ..hold }.into(),
        BookingConfirmed {
            booking: booking_id(n),
            showing,
            fares,
            reference: None,
            visit_ended: false,
            ..booking
        }
        .into(),
    ]
}

fn sale(n: u128, ticket: Ticket, showing: &str, sold: &[Seat<'_>]) -> [Event; 2] {
    sale_of(n, ticket, showing, &sold.iter().map(|(seat, ..)| *seat).collect::<Vec<_>>(), fares(sold))
}

fn cancellation(n: u128, ticket: Ticket, showing: &str, freed: &[Seat<'_>], remaining: &[Seat<'_>]) -> Event {
    BookingCancelled {
        at: at(130),
        booking: booking_id(n),
        ticket,
        payment_reference: PaymentReference::new("pay-1").unwrap(),
        showing: ShowingId::new(showing).unwrap(),
        freed: fares(freed).0.into_keys().collect(),
        remaining: fares(remaining).0.into_keys().collect(),
        fares: fares(&[freed, remaining].concat()),
        unpaid: false,
        blocked: None,
        exchanged_for: None,
    }
    .into()
}

/// Returns an app with the opening that `scheduled` creates, in which the visitor Ann is inside the seat window.
async fn app_with(scheduled: OpeningScheduled) -> TestApp {
    let mut events = open_queue_with([joined(ANN, Some(1)), visitor_admitted(ANN, 1, at(70)), entered(ANN)]);
    events[0] = scheduled.into();
    TestApp::with_events(events).await
}

fn programme() -> Vec<Showing> {
    let in_korean = BTreeMap::from([("ko".to_owned(), "듄".to_owned())]);
    vec![
        Showing { titles: in_korean, ..in_seoul("friday", "Dune 2", "12T19:00") },
        in_seoul("late", "Dune  2 ", "13T01:10"),
        in_seoul("saturday", "DUNE2", "13T05:00"),
        in_seoul("other", "=Arrival", "12T21:00"),
        in_seoul("unsold", "Zodiac", "14T21:00"),
    ]
}

const ADULT: Seat<'static> = ("A2", "Adult", 14_000);
const YOUTH: Seat<'static> = ("A3", "Youth", 11_000);

/// Returns a cinema in which Ann, the box office and a kiosk have bought tickets.
async fn cinema() -> TestApp {
    let app = app_with(OpeningScheduled { showings: programme(), ..opening_scheduled() }).await;
    let sales = [
        sale(1, ANN, "friday", &[ADULT, YOUTH]),
        sale(2, Ticket::HOUSE, "late", &[ADULT]),
        sale(3, Ticket::for_channel("kiosk-1").unwrap(), "saturday", &[("B1", "Youth", 8_000)]),
        sale(4, ANN, "other", &[ADULT]),
    ];
    app.apply_events("premiere", sales.into_iter().flatten()).await;
    app
}

async fn report_after(app: &TestApp, events: impl IntoIterator<Item = Event>) -> Value {
    let as_of = app.apply_events("premiere", events).await;
    get_as_operator(app, &format!("report?after={as_of}")).await
}

fn totals(rows: &Value, name: &str) -> Value {
    select_fields(rows, &[name, "tickets", "amount"])
}

#[tokio::test]
async fn report_totals_by_film_day_and_ticket_type() {
    let report = get_as_operator(&cinema().await, "report?only=late").await;
    assert_eq!(
        totals(&report["films"], "film"),
        json!([["=Arrival", 1, [krw(14_000)]], ["Dune 2", 4, [krw(47_000)]], ["Zodiac", 0, []]])
    );
    let dune = &report["films"][1];
    assert_eq!(dune["titles"], json!({"ko": "듄"}));
    assert_eq!(
        totals(&dune["days"], "day"),
        json!([["2027-03-12", 3, [krw(39_000)]], ["2027-03-13", 1, [krw(8_000)]]])
    );
    assert_eq!(
        totals(&dune["days"][0]["ticket_types"], "ticket_type"),
        json!([["Adult", 2, [krw(28_000)]], ["Youth", 1, [krw(11_000)]]])
    );
    assert_eq!(
        totals(&report["days"], "day"),
        json!([["2027-03-12", 4, [krw(53_000)]], ["2027-03-13", 1, [krw(8_000)]]])
    );
    assert_eq!(
        totals(&report["ticket_types"], "ticket_type"),
        json!([["Adult", 3, [krw(42_000)]], ["Youth", 2, [krw(19_000)]]])
    );
}

#[tokio::test]
async fn box_office_sales_are_those_of_staff_and_channels() {
    let report = get_as_operator(&cinema().await, "report").await;
    let (none, one) =
        (json!({"tickets": 0, "amount": []}), |won| json!({"tickets": 1, "amount": [krw(won)]}));
    assert_eq!(
        select_fields(&report["showings"], &["box_office"]),
        json!([[none], [one(14_000)], [one(8_000)], [none], [none]])
    );
    assert_eq!(report["box_office"], json!({"tickets": 2, "amount": [krw(22_000)]}));
    assert_eq!(
        report["channels"],
        json!([{"channel": "kiosk-1", "bookings": 1, "sold": 1, "revenue": [krw(8_000)]}])
    );
}

#[tokio::test]
async fn the_revenue_download_leads_with_the_revenue_and_does_not_count_kiosks_as_staff_sales() {
    let lines = csv_lines(&cinema().await, "report?format=csv&figures=revenue").await;
    assert!(
        lines[0].starts_with("film\tday\tticket_type\tcurrency\trevenue_tickets\trevenue\t"),
        "{lines:?}"
    );
    assert!(lines[0].ends_with("\thouse_amount\tfilm_code\tdistributor"), "{lines:?}");
    let sold_by_staff =
        lines[1..].iter().map(|line| line.rsplit('\t').nth(2).unwrap().parse::<u64>().unwrap());
    assert_eq!(sold_by_staff.sum::<u64>(), 14_000);
}

#[tokio::test]
async fn unpaid_tickets_are_part_of_the_sales_until_their_payment_is_recorded() {
    let app = cinema().await;
    let sold = [("B1", "Adult", 14_000), ("B2", "Youth", 11_000), ("B3", "Infant", 0)];
    let [hold, Event::BookingConfirmed(booking)] = sale(5, ANN, "friday", &sold) else { unreachable!() };
    let payment_reference = PaymentReference::new(&format!("none-{}", hold_id(5))).unwrap();
    let booking = BookingConfirmed { payment_reference: payment_reference.clone(), ..booking };
    let paid = BookingPaid {
        at: at(140),
        booking: booking.booking,
        ticket: ANN,
        payment_reference,
        showing: booking.showing.clone(),
        amount: Money { amount: 25_000, currency: "KRW".into() },
    };
    let due = json!({"tickets": 2, "amount": [krw(25_000)]});
    for (events, unpaid) in
        [(vec![hold, booking.into()], due), (vec![paid.into()], json!({"tickets": 0, "amount": []}))]
    {
        let report = report_after(&app, events).await;
        for figures in [&report, &report["films"][1], &report["days"][0], &report["showings"][0]] {
            assert_eq!(figures["unpaid"], unpaid);
        }
        assert_eq!(report["films"][1]["amount"], json!([krw(72_000)]));
    }
}

/// The events of a booking that Ann confirms herself, to pay at the venue.
fn unpaid_sale(n: u128, showing: &str, sold: &[Seat<'_>]) -> [Event; 2] {
    let [hold, Event::BookingConfirmed(booking)] = sale(n, ANN, showing, sold) else { unreachable!() };
    let payment_reference = PaymentReference::new(&format!("none-{}", hold_id(n))).unwrap();
    [hold, BookingConfirmed { payment_reference, ..booking }.into()]
}

#[tokio::test]
async fn revenue_includes_every_seller_and_loses_unpaid_tickets_once_their_showing_has_ended() {
    let upcoming = showing("evening", "Dune", "2099-03-12T19:00:00+09:00", "Asia/Seoul");
    let app = app_with(OpeningScheduled { showings: vec![upcoming.clone()], ..opening_scheduled() }).await;
    let paid = BookingPaid {
        at: Timestamp::parse_rfc3339("2027-03-13T00:30:00+09:00").unwrap(),
        booking: booking_id(3),
        ticket: ANN,
        payment_reference: PaymentReference::new("none").unwrap(),
        showing: upcoming.showing.clone(),
        amount: Money { amount: 4_000, currency: "KRW".into() },
    };
    let sales = [
        sale(1, Ticket::for_channel("kiosk-1").unwrap(), "evening", &[("A1", "Adult", 1_000)]),
        sale(2, Ticket::HOUSE, "evening", &[("A2", "Adult", 2_000)]),
        unpaid_sale(3, "evening", &[("A3", "Adult", 4_000)]),
        unpaid_sale(4, "evening", &[("B1", "Adult", 8_000), ("B2", "Adult", 0)]),
    ];
    let ended = Showing { starts_at: Timestamp(0), ends_at: Some(Timestamp(7_200_000)), ..upcoming };
    let part = |tickets: u64, won| json!({"tickets": tickets, "amount": Vec::from_iter((won > 0).then(|| krw(won)))});
    let steps: [(Vec<Event>, _); 2] = [
        (
            sales.into_iter().flatten().chain([paid.into()]).collect(),
            [part(5, 15_000), part(1, 8_000), part(0, 0)],
        ),
        (
            vec![ShowingChanged { at: at(130), showing: ended }.into()],
            [part(4, 7_000), part(0, 0), part(1, 8_000)],
        ),
    ];
    for (events, [revenue, due, never_collected]) in steps {
        let report = report_after(&app, events).await;
        let expected = json!({
            "revenue": revenue, "paid_online": part(1, 1_000), "collected": part(2, 6_000), "due": due,
            "never_collected": never_collected,
        });
        for pointer in ["/total", "/showings/0", "/films/0", "/days/0", "/ticket_types/0"] {
            assert_eq!(report.pointer(pointer).unwrap()["takings"], expected, "{pointer}");
        }
        assert_eq!(
            select_fields(&report["collected_by_day"], &["amount"]),
            json!([[[krw(2_000)]], [[krw(4_000)]]])
        );
        assert_eq!(report["collected_by_day"][1]["day"], "2027-03-12");
    }
    assert!(csv_lines(&app, "report?format=csv").await[1].ends_with("\t4\t7000\t1000\t6000\t0\t8000\t\t"));
}

#[tokio::test]
async fn business_day_follows_each_venues_time_zone_across_a_daylight_saving_change() {
    // Berlin's clocks go forward at 01:00 UTC on 28 March.
    let showings = vec![
        showing("before-five", "Dune", "2027-03-28T02:59:00Z", "Europe/Berlin"),
        showing("at-five", "Dune", "2027-03-28T03:00:00Z", "Europe/Berlin"),
        showing("west", "Dune", "2027-03-27T03:00:00Z", "America/Los_Angeles"),
        Showing { time_zone: None, ..showing("no-zone", "Dune", "2027-03-29T23:00:00Z", "") },
    ];
    let app = app_with(OpeningScheduled { showings, ..opening_scheduled() }).await;
    let ids = ["before-five", "at-five", "west", "no-zone"];
    let report = report_after(&app, (1..).zip(ids).flat_map(|(n, id)| sale(n, ANN, id, &[ADULT]))).await;
    assert_eq!(
        select_fields(&report["days"], &["day", "tickets"]),
        json!([["2027-03-26", 1], ["2027-03-27", 1], ["2027-03-28", 1], ["2027-03-29", 1]])
    );
}

#[tokio::test]
async fn cancelled_seats_and_showings_are_removed_from_the_totals() {
    let app = cinema().await;
    get_as_operator(&app, "report").await;
    let report = report_after(&app, [cancellation(1, ANN, "friday", &[YOUTH], &[ADULT])]).await;
    assert_eq!(
        totals(&report["films"][1]["days"][0]["ticket_types"], "ticket_type"),
        json!([["Adult", 2, [krw(28_000)]]])
    );
    let showing = Showing { cancelled: true, ..programme().remove(3) };
    let events =
        [ShowingChanged { at: at(130), showing }.into(), cancellation(4, ANN, "other", &[ADULT], &[])];
    assert_eq!(
        totals(&report_after(&app, events).await["films"], "film"),
        json!([["Dune 2", 3, [krw(36_000)]], ["Zodiac", 0, []]])
    );
}

#[tokio::test]
async fn sold_tickets_keep_their_price_and_follow_their_showing_to_another_day() {
    let app = cinema().await;
    get_as_operator(&app, "report").await;
    let mut showing = in_seoul("other", "Arrival", "15T21:00");
    showing.prices.category_prices.insert("Prime".into(), Money { amount: 1, currency: "KRW".into() });
    let moved = BookingMoved {
        at: at(130),
        booking: booking_id(4),
        ticket: ANN,
        payment_reference: PaymentReference::new("pay-1").unwrap(),
        showing: showing.showing.clone(),
        left: seats(&["A2"]),
        taken: seats(&["B2"]),
        seats: seats(&["B2"]),
        blocked: None,
        fares: fares(&[("B2", "Adult", 14_000)]),
        blocked_seats: Vec::new(),
    };
    let report = report_after(&app, [ShowingChanged { at: at(130), showing }.into(), moved.into()]).await;
    assert_eq!(report["films"][0]["film"], "Arrival");
    assert_eq!(totals(&report["films"][0]["days"], "day"), json!([["2027-03-15", 1, [krw(14_000)]]]));
}

#[tokio::test]
async fn currencies_are_never_added_up_and_an_unknown_price_is_not_zero() {
    let mut scheduled = opening_scheduled();
    for (name, price) in [("euro", Some(Money { amount: 1_950, currency: "EUR".into() })), ("unpriced", None)]
    {
        let (mut plan, plan_name) = (hall(), PlanName::new(name).unwrap());
        plan.details.category_prices = price.map(|price| ("Prime".to_owned(), price)).into_iter().collect();
        scheduled.plans.insert(plan_name.clone(), plan);
        scheduled.showings.push(Showing { plan: plan_name, ..in_seoul(name, "Dune", "12T19:00") });
    }
    scheduled.showings[0] = in_seoul("won", "Dune", "12T19:00");
    let app = app_with(scheduled).await;
    let sales =
        (1..).zip(["won", "euro", "unpriced"]).map(|(n, id)| sale_of(n, ANN, id, &["A2"], Fares::default()));
    let report = report_after(&app, sales.flatten()).await;
    assert_eq!(
        totals(&report["ticket_types"], "ticket_type"),
        json!([[null, 3, [{"amount": 1_950, "currency": "EUR"}, krw(19_000)]]])
    );
    assert_eq!(
        csv_lines(&app, "report?format=csv&decimal=comma").await[1..],
        [
            "Dune\t2027-03-12\t\t\t1\t\t0\t\t0\t\t1\t\t\t\t\t\t\t",
            "Dune\t2027-03-12\t\tEUR\t1\t19,50\t0\t0\t0\t0\t1\t19,50\t19,50\t0\t0\t0\t\t",
            "Dune\t2027-03-12\t\tKRW\t1\t19000\t0\t0\t0\t0\t1\t19000\t19000\t0\t0\t0\t\t",
        ]
    );
}

#[tokio::test]
async fn download_has_a_row_per_film_day_and_ticket_type_or_per_showing() {
    let app = cinema().await;
    assert_eq!(
        csv_lines(&app, "report?format=csv").await,
        [
            "film\tday\tticket_type\tcurrency\ttickets\tamount\tbox_office_tickets\tbox_office_amount\tunpaid_tickets\tunpaid_amount\trevenue_tickets\trevenue\tpaid_online\tcollected\tdue\tnever_collected\tfilm_code\tdistributor",
            "'=Arrival\t2027-03-12\tAdult\tKRW\t1\t14000\t0\t0\t0\t0\t1\t14000\t14000\t0\t0\t0\t\t",
            "Dune 2\t2027-03-12\tAdult\tKRW\t2\t28000\t1\t14000\t0\t0\t2\t28000\t14000\t14000\t0\t0\t\t",
            "Dune 2\t2027-03-12\tYouth\tKRW\t1\t11000\t0\t0\t0\t0\t1\t11000\t11000\t0\t0\t0\t\t",
            "Dune 2\t2027-03-13\tYouth\tKRW\t1\t8000\t1\t8000\t0\t0\t1\t8000\t8000\t0\t0\t0\t\t",
        ]
    );
    assert_eq!(
        csv_lines(&app, "report?format=csv&by=showing&only=late,unsold").await[1..],
        [
            "Dune 2\t2027-03-12\t2027-03-13 01:10\tLumen\tHall\tlate\tAdult\tKRW\t1\t14000\t1\t14000\t0\t0\t1\t14000\t0\t14000\t0\t0\tLumen\tHall\t\t"
        ]
    );
}

/// Returns a cinema that has sold one ticket for each showing, given as its title, film code and distributor.
async fn cinema_showing(films: &[(&str, Option<&str>, Option<&str>)]) -> TestApp {
    let showing = |(n, (title, code, distributor)): (u128, &(&str, Option<&str>, Option<&str>))| Showing {
        film_code: code.map(str::to_owned),
        distributor: distributor.map(str::to_owned),
        ..in_seoul(&format!("s{n}"), title, "12T19:00")
    };
    let showings = (1..).zip(films).map(showing).collect();

    let app = app_with(OpeningScheduled { showings, ..opening_scheduled() }).await;
    let sales = (1..).zip(films).flat_map(|(n, _)| sale(n, ANN, &format!("s{n}"), &[ADULT]));
    app.apply_events("premiere", sales).await;
    app
}

/// Returns the film, the tickets, the code and the distributor in each row of a download.
async fn settlement(app: &TestApp, by: &str) -> Vec<String> {
    let lines = csv_lines(app, &format!("report?format=csv&by={by}")).await;
    let columns = ["film", "tickets", "film_code", "distributor"]
        .map(|name| lines[0].split('\t').position(|it| it == name).unwrap());
    lines[1..].iter().map(|line| columns.map(|at| line.split('\t').nth(at).unwrap()).join("/")).collect()
}

#[tokio::test]
async fn showings_with_one_code_are_one_film_which_a_showing_without_a_code_joins_by_its_title() {
    let app = cinema_showing(&[
        ("Dune (3D)", Some("7"), Some("Warner")),
        ("듄", Some("7"), None),
        ("DUNE (3D)", None, None),
    ])
    .await;

    let films = &get_as_operator(&app, "report").await["films"];
    assert_eq!(
        select_fields(films, &["film", "film_code", "distributor", "tickets"]),
        json!([["Dune", "7", "Warner", 3]])
    );
    assert_eq!(settlement(&app, "film").await, ["Dune/3/7/Warner"]);
    assert_eq!(
        settlement(&app, "showing").await,
        ["Dune (3D)/1/7/Warner", "Dune (3D)/1/7/Warner", "듄/1/7/Warner"]
    );
}

#[tokio::test]
async fn two_codes_with_one_title_are_two_films_and_a_showing_without_a_code_joins_neither() {
    let films = [("Hero", Some("1"), Some("CJ")), ("Hero", Some("2"), Some("NEW")), ("Hero", None, None)];
    let app = cinema_showing(&films).await;

    assert_eq!(settlement(&app, "film").await, ["Hero/1/1/CJ", "Hero/1/2/NEW", "Hero/1//"]);
}

#[tokio::test]
async fn a_film_whose_showings_name_two_distributors_is_settled_with_each_for_its_own() {
    let films = [("Hero", None, Some("CJ")), ("Hero", None, Some("NEW")), ("Hero", None, None)];
    let app = cinema_showing(&films).await;

    let films = &get_as_operator(&app, "report").await["films"];
    assert_eq!(select_fields(films, &["distributor", "tickets"]), json!([[null, 3]]));
    assert_eq!(settlement(&app, "film").await, ["Hero/1//", "Hero/1//CJ", "Hero/1//NEW"]);
}

#[tokio::test]
async fn sales_follow_each_change_and_name_the_showings_whose_seats_changed() {
    let showings = vec![in_seoul("early", "Film", "02T10:00"), in_seoul("late", "Film", "02T20:00")];
    let world = TestApp::with_events([OpeningScheduled { showings, ..opening_scheduled() }.into()]).await;
    let figures_after = async |events: Vec<Event>| {
        let after = world.apply_events("premiere", events).await;
        let sales = get_as_operator(&world, &format!("sales?after={after}")).await;
        (
            select_fields(&sales["showings"], &["bookings", "checked_in"]),
            select_fields(&sales["showings"], &["seats_changed"]),
        )
    };
    let seat = [("A1", "Adult", 9_000)];

    let both = [sale(1, Ticket::HOUSE, "early", &seat), sale(2, Ticket::HOUSE, "late", &seat)].concat();
    let (guests, when_sold) = figures_after(both).await;
    assert_eq!(guests, json!([[1, 0], [1, 0]]));

    let check_in = CheckedIn {
        at: at(130),
        check_in: usher_events::ids::CheckInId(uuid::Uuid::from_u128(1)),
        booking: booking_id(1),
        ticket: Ticket::HOUSE,
        showing: ShowingId::new("early").unwrap(),
        door: "North".to_owned(),
        entered_at: at(130),
        seats: Vec::new(),
    };
    assert_eq!(figures_after(vec![check_in.into()]).await, (json!([[1, 1], [1, 0]]), when_sold.clone()));

    let (guests, when_cancelled) =
        figures_after(vec![cancellation(2, Ticket::HOUSE, "late", &seat, &[])]).await;
    assert_eq!(guests, json!([[1, 1], [0, 0]]));
    assert_eq!([0, 1].map(|showing| when_cancelled[showing] == when_sold[showing]), [true, false]);

    let showing = Showing { cancelled: true, ..in_seoul("late", "Film", "02T20:00") };
    let after = world.apply_events("premiere", vec![ShowingChanged { at: at(140), showing }.into()]).await;
    let sales = get_as_operator(&world, &format!("sales?after={after}")).await;
    assert_eq!(select_fields(&sales["showings"], &["cancelled"]), json!([[false], [true]]));
}
