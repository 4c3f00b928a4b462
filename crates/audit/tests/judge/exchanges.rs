//! Tests of how the report, explanations and tables present exchanges, and refunds that staff took over. Every seat
//! costs 11,000 won.

use serde_json::{Value, json};
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::report::ReportOptions;
use usher_audit::tables::{Cell, TableSource};
use usher_audit::validation::{LogValidator, RecordClass};
use usher_audit::why::{ExplainError, Explainer, Explanation, LocalizedExplainer};
use usher_events::event::{Event, ExchangeLink, ExchangeStarted};
use usher_events::ids::{BookingId, PaymentReference, RefundId, Ticket};
use usher_events::plan::Money;
use usher_events::venues::VenueAccess;
use usher_opening::{Command, ExchangeRequest, ShowingPatch};
use usher_testing::simulated_sale::{ScriptedSale, opening, seats, staff};
use uuid::Uuid;

use crate::report_statements::{assert_contains_all, english_report, with_report};
use crate::steps::Steps;
use crate::{valid_history, validate_log};

const NEW: BookingId = BookingId(Uuid::from_u128(0xeeee));
const DAY_S: i64 = 86_400;

fn won(count: u32, amount: u32) -> Value {
    json!({"count": count, "amounts": {"KRW": amount}})
}

/// Asks for the booking [`NEW`], of the seats `held` and the old booking's seats `kept`.
fn request(sale: &mut ScriptedSale, held: Option<&str>, kept: Option<&str>) -> ExchangeRequest {
    ExchangeRequest {
        new_booking: NEW,
        hold: held.map(|names| sale.hold(Ticket::HOUSE, names)),
        keep: kept.map(seats).unwrap_or_default(),
        ticket_types: Default::default(),
        paid: Default::default(),
        difference: None,
        payment_reference: PaymentReference::new("exchange").unwrap(),
    }
}

fn submit_exchange(sale: &mut ScriptedSale, booking: BookingId, request: ExchangeRequest) {
    sale.submit(staff(), Command::Exchange { opening: opening(), booking, exchange: Box::new(request) });
}

fn exchange(sale: &mut ScriptedSale, booking: BookingId, held: Option<&str>, kept: Option<&str>) {
    let request = request(sale, held, kept);
    submit_exchange(sale, booking, request);
}

/// Returns a sale in which the box office has sold `names`, and that booking.
fn sale_at_box_office(names: &str) -> (ScriptedSale, BookingId) {
    let mut sale = ScriptedSale::open(json!({}));
    let booking = sale.buy(Ticket::HOUSE, names);
    (sale, booking)
}

/// Two openings, which know each other as `premiere` and `encore`, with an exchange that has started.
struct TwoOpenings {
    premiere: ScriptedSale,
    encore: ScriptedSale,
    started: ExchangeStarted,
}

impl TwoOpenings {
    fn start_exchange(old_seats: &str, new_seats: &str) -> Self {
        let (mut premiere, booking) = sale_at_box_office(old_seats);
        let mut encore = ScriptedSale::open(json!({}));
        let exchange = Box::new(request(&mut encore, Some(new_seats), None));
        let quote = Box::new(encore.opening.quote_exchange(&VenueAccess::All, &exchange).unwrap());

        let new_opening = "encore".parse().unwrap();
        let event =
            premiere.submit(staff(), Command::StartExchange { booking, new_opening, exchange, quote });
        let Event::ExchangeStarted(started) = Event::clone(&event) else { panic!("{event:?}") };
        Self { premiere, encore, started }
    }

    fn end(&mut self, is_made: bool) {
        let ExchangeStarted { booking, new, order, .. } = self.started.clone();
        if is_made {
            let old = Box::new(ExchangeLink { opening: "premiere".parse().unwrap(), booking, ..*new });
            self.encore.submit(staff(), Command::BookExchange { booking: NEW, old, order });
        }
        self.premiere.submit(staff(), Command::EndExchange { booking, new_booking: NEW, is_made });
    }
}

fn figures(sale: &ScriptedSale) -> Value {
    let validator = validate_log(&sale.log).unwrap();
    json!(with_report(&sale.log, &validator, Language::English, |it| it.figures(ReportOptions::default())))
}

/// Returns each line of the till as its place, and the amounts taken and paid out.
fn till(figures: &Value) -> Value {
    let lines = figures["till"].as_array().unwrap().iter();
    lines.map(|it| json!([it["payment_place"], it["taken"]["amount"], it["paid_out"]["amount"]])).collect()
}

/// Returns how many actions of `kind` the first page counts.
fn action_count(figures: &Value, kind: &str) -> u64 {
    let mut rows = figures["actions"].as_array().unwrap().iter();
    rows.find(|row| row["kind"] == kind).map_or(0, |row| row["count"].as_u64().unwrap())
}

/// Returns the English explanation. It also writes the Korean one, to detect missing messages and values.
fn explain(
    sale: &ScriptedSale,
    ask: impl Fn(LocalizedExplainer<'_>) -> Result<Explanation, ExplainError>,
) -> String {
    let history = valid_history(&sale.log);
    let clock = TimeFormatter::default();
    let explainer = Explainer { history: &history, clock: &clock };

    let [english, _] =
        [Language::English, Language::Korean].map(|it| ask(explainer.in_language(it)).unwrap());
    english.text(&clock, 0)
}

fn explain_booking(sale: &ScriptedSale, booking: BookingId) -> String {
    explain(sale, |explainer| explainer.booking(&booking.to_string()))
}

fn explain_seat(sale: &ScriptedSale, seat: &str) -> String {
    explain(sale, |explainer| explainer.seat(seat, None))
}

fn exported(sale: &ScriptedSale, name: &str, columns: &[&str]) -> Vec<Vec<Cell>> {
    let mut validator = LogValidator::new(None, Vec::new());
    let mut source = TableSource::default();
    for stored in &sale.log {
        if let RecordClass::Counted(record) = validator.validate(0, stored).unwrap() {
            source.apply(&record);
        }
    }

    let table = source.tables().find(|table| table.name == name).unwrap();
    let index = |wanted| table.columns.iter().position(|(column, _)| column == wanted).unwrap();
    let indexes = Vec::from_iter(columns.iter().map(index));
    table.rows.map(|row| indexes.iter().map(|index| row[*index].clone()).collect()).collect()
}

#[test]
fn a_dearer_exchange_adds_only_its_difference_on_its_own_day_and_is_no_refund() {
    let (mut sale, old) = sale_at_box_office("A1");
    sale.wait(DAY_S - 3_600);
    exchange(&mut sale, old, Some("A2 A3"), None);

    let figures = figures(&sale);
    assert_eq!([&figures["payments"], &figures["house"]], [&won(2, 22_000), &won(1, 22_000)]);
    assert_eq!([&figures["back"]["count"], &figures["refunded"]["count"]], [0, 0]);
    assert_eq!(till(&figures), json!([["venue", 11_000, 0], ["venue", 11_000, 0]]));
    assert_eq!(
        figures["takings"]["collected_by_day"],
        json!({"2026-12-15": won(1, 11_000), "2026-12-16": won(1, 11_000)})
    );
    assert_eq!(["exchange", "cancellation"].map(|kind| action_count(&figures, kind)), [1, 0]);
    assert_contains_all(
        &english_report(&sale.log),
        &[&format!(
            "Exchanged booking {old} of A1 (Evening) for booking {NEW} of A2 A3 (Evening). \
             The old payment of 11,000 won counted as credit. The guest paid 11,000 won."
        )],
    );
}

#[test]
fn a_cheaper_exchange_gives_its_difference_back_without_a_payment_or_a_refund() {
    let (mut sale, old) = sale_at_box_office("A1 A2");
    exchange(&mut sale, old, None, Some("A1"));

    let figures = figures(&sale);
    assert_eq!([&figures["payments"], &figures["house"]], [&won(1, 22_000), &won(1, 11_000)]);
    assert_eq!(figures["exchanges"]["given_back"], won(1, 11_000));
    assert_eq!(figures["takings"]["collected_by_day"], json!({"2026-12-15": won(1, 11_000)}));
    assert_eq!(till(&figures), json!([["venue", 22_000, 11_000]]));
    assert_eq!(action_count(&figures, "hold"), 1, "a kept seat must not count as held again");
    assert_eq!(exported(&sale, "refunds_v2", &["refund"]), Vec::<Vec<Cell>>::new());

    let row = |side: &str, other: BookingId| {
        vec![side.into(), other.to_string().into(), Cell::Whole(22_000), Cell::Whole(-11_000)]
    };
    assert_eq!(
        exported(&sale, "exchanges_v1", &["side", "other_booking", "credit", "difference"]),
        [row("old", NEW), row("new", old)]
    );
}

#[test]
fn credit_that_crosses_openings_makes_the_payments_of_each_add_up() {
    let mut both = TwoOpenings::start_exchange("A1 A2", "A3");
    both.end(true);
    let [premiere, encore] = [&both.premiere, &both.encore].map(figures);

    assert_eq!([&premiere["payments"], &premiere["exchanges"]["credit_out"]], [&won(1, 22_000); 2]);
    assert_eq!([&premiere["house"]["count"], &premiere["exchanges"]["given_back"]["count"]], [0, 0]);
    assert_eq!(till(&premiere), json!([["venue", 22_000, 0]]));

    assert_eq!([&encore["payments"], &encore["exchanges"]["credit_in"]], [&won(0, 0), &won(1, 22_000)]);
    assert_eq!([&encore["house"], &encore["exchanges"]["given_back"]], [&won(1, 11_000); 2]);
    assert_eq!(encore["takings"]["collected_elsewhere"], won(1, 11_000));
    assert_eq!(encore["takings"]["collected_by_day"], json!({}));
    assert_eq!(till(&encore), json!([["venue", 0, 11_000]]));

    assert_eq!([&premiere, &encore].map(|it| action_count(it, "exchange")), [1, 1]);
    assert_contains_all(
        &english_report(&both.premiere.log),
        &[
            "Credit to other openings",
            &format!("for booking {NEW} of the showing evening in the opening encore."),
        ],
    );
    assert_contains_all(
        &english_report(&both.encore.log),
        &["Credit from other openings", "Given back in exchanges", "in the opening premiere for booking"],
    );
    assert_contains_all(
        &explain_booking(&both.premiere, both.started.booking),
        &["started to exchange", "The guest got 11,000 won back. That is in the other opening’s till."],
    );
}

#[test]
fn an_unfinished_or_undone_exchange_is_explained_and_moves_no_money() {
    let mut both = TwoOpenings::start_exchange("A1", "A3 A4");
    let old = both.started.booking;
    let check = |sale: &ScriptedSale, state: &str, sentence: &str| {
        let figures = figures(sale);
        let listed = figures["exchanges"]["bookings"].as_array().unwrap();
        assert_eq!(Vec::from_iter(listed.iter().map(|it| &it["state"])), [state]);
        assert_eq!([&figures["payments"], &figures["house"]], [&won(1, 11_000); 2]);
        assert_eq!(exported(sale, "exchanges_v1", &["side"]), Vec::<Vec<Cell>>::new());

        for text in [english_report(&sale.log), explain_booking(sale, old)] {
            assert_contains_all(&text, &[sentence, &NEW.to_string()]);
            assert_eq!(text.contains("is unfinished"), state == "unfinished", "{text}");
        }
    };

    check(&both.premiere, "unfinished", "The exchange is unfinished.");
    both.end(false);
    check(&both.premiere, "undone", "the old one stayed valid");
}

#[test]
fn an_exchanged_online_payment_is_refunded_and_staff_who_take_that_over_pay_it_at_the_venue() {
    let mut sale = ScriptedSale::open(json!({}));
    let fan = sale.arrive(1);
    let old = sale.buy(fan, "A1");
    exchange(&mut sale, old, Some("A2"), None);
    sale.submit(
        staff(),
        Command::PayBack { refund: RefundId { booking: old, seats_left: 0 }, take_over: true },
    );

    let figures = figures(&sale);
    assert_eq!([&figures["payments"], &figures["refunded"]], [&won(2, 22_000), &won(1, 11_000)]);
    assert_eq!(till(&figures), json!([["online", 11_000, 0], ["venue", 11_000, 11_000]]));
    assert_contains_all(
        &english_report(&sale.log),
        &[
            "exchanged by staff key kim. An online payment is refunded instead of credited. Staff repaid the online",
            "Reported a refund as paid. Staff repaid the online payment at the venue.",
        ],
    );
    assert_contains_all(
        &explain_booking(&sale, old),
        &["was paid online, so a refund became due.", "took the refund over from the shop"],
    );
}

#[test]
fn both_bookings_of_an_exchange_name_each_other_and_neither_was_cancelled() {
    let (mut sale, old) = sale_at_box_office("A1 A2");
    exchange(&mut sale, old, Some("A3"), Some("A1"));

    let [of_old, of_new] = [old, NEW].map(|booking| explain_booking(&sale, booking));
    assert_contains_all(&of_old, &[&format!("for booking {NEW} of A1 A3"), "No money changed hands."]);
    assert_contains_all(
        &of_new,
        &[&format!("It was exchanged from booking {old} of A1 A2"), "BookingExchanged"],
    );
    for text in [of_old, of_new] {
        assert!(!text.contains("cancel") && !text.contains("HoldSwapped"), "{text}");
    }
}

#[test]
fn a_seat_that_an_exchange_kept_was_neither_freed_nor_held_again() {
    let (mut sale, old) = sale_at_box_office("A1 A2");
    exchange(&mut sale, old, Some("A3"), Some("A1"));
    sale.cancel(staff(), NEW);
    sale.buy(Ticket::HOUSE, "A1");

    let history = valid_history(&sale.log);
    assert_eq!([0, 2].map(|seat| history.holders(0, seat).len()), [3, 1]);
    let kept = explain_seat(&sale, "A1");
    assert_contains_all(&kept, &["Staff key `kim` exchanged booking"]);
    assert_eq!(
        ["held the seat", "freed the seat"].map(|words| kept.matches(words).count()),
        [2, 1],
        "{kept}"
    );
}

#[test]
fn a_cheaper_ticket_type_in_an_exchange_is_no_discount_but_a_corrected_amount_is() {
    let price_rows = |paid_won: Option<u64>| {
        let mut sale = ScriptedSale::open(json!({}));
        let floor = |amount: u64| json!({"Floor": {"amount": amount, "currency": "KRW"}});
        let types = json!([{"name": "adult"}, {"name": "youth", "category_prices": floor(8_000)}]);
        let prices =
            serde_json::from_value(json!({"category_prices": floor(14_000), "ticket_types": types})).ok();
        sale.patch_showing(ShowingPatch { prices, ..ShowingPatch::default() });
        let old = sale.buy(Ticket::HOUSE, "A1 A2");

        let mut request = request(&mut sale, None, Some("A1 A2"));
        request.ticket_types.insert("A2".parse().unwrap(), "youth".to_owned());
        if let Some(paid_won) = paid_won {
            let amounts = [14_000, paid_won].map(|amount| Money { amount, currency: "KRW".to_owned() });
            request.paid = seats("A1 A2").into_iter().zip(amounts).collect();
        }
        submit_exchange(&mut sale, old, request);

        let figures = figures(&sale);
        ["ticket-type", "discount", "surcharge"].map(|kind| action_count(&figures, kind))
    };

    assert_eq!(price_rows(None), [1, 0, 0]);
    assert_eq!(price_rows(Some(5_000)), [1, 1, 0]);
}
