//! Tests of how reports, explanations and tables show facts about halls, and changes to several showings at once.

use serde_json::{Value, json};
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::report::{Report, ReportOptions};
use usher_audit::tables::{Cell, TableSource};
use usher_audit::validation::{LogValidator, RecordClass};
use usher_audit::why::Explainer;
use usher_events::ids::Ticket;
use usher_events::prices::PriceBasis;
use usher_opening::{Command, ShowingBatch, ShowingChange, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, staff};

use crate::{valid_history, validate_log};

fn state(sale: &mut ScriptedSale, at: i64, facts: Value) {
    sale.submit(staff(), Command::StateHallFacts { facts: serde_json::from_value(facts).unwrap() });
    sale.advance_to(at);
}

/// Staff move the showing to a venue and add another, sell A1, take A2 out of service, and rename the places.
fn renamed_sale() -> ScriptedSale {
    let mut sale = ScriptedSale::new(json!({}));
    let patch = ShowingPatch { venue: Some(Some("Gangnam".to_owned())), ..ShowingPatch::default() };
    let late = json!({"showing": "late", "title": "Late", "plan": "hall-1", "venue": "Gangnam",
                      "starts_at": OPENS_AT.plus_s(100_000)});
    let batch = ShowingBatch {
        add: vec![serde_json::from_value(late).unwrap()],
        change: vec![ShowingChange { showing: evening_showing(), patch, only_if_unsold: false }],
        ..ShowingBatch::default()
    };
    sale.submit(staff(), Command::ChangeShowings(Box::new(batch)));

    let hold = sale.hold(Ticket::HOUSE, "A1");
    sale.pay(hold, "cash");
    state(
        &mut sale,
        10,
        json!({"out_of_service": [{"plan": "hall-1", "seats": ["A2"], "reason": "torn by Lee"}]}),
    );
    let names = json!([{"venue": "Gangnam", "name": "Station"}, {"hall": "Hall 1", "name": "Dolby"}]);
    state(&mut sale, 20, json!({"names": names}));
    sale
}

fn report(sale: &ScriptedSale, include_reasons: bool) -> String {
    let report = Report {
        history: &valid_history(&sale.log),
        judge: &validate_log(&sale.log).unwrap(),
        clock: &TimeFormatter::default(),
        language: Language::English,
        version: "1",
    };
    report.render(&report.figures(ReportOptions { include_reasons, now: None }))
}

#[test]
fn the_report_lists_each_showing_of_a_batch_and_each_fact_under_the_new_names() {
    let sale = renamed_sale();
    let page = report(&sale, true);
    for sentence in [
        "Changed the showing “Evening · Station”",
        "Added the showing “Late · Station”",
        "Took 1 seat of Station · Dolby out of service: A2.",
        "torn by Lee",
        "Renamed Gangnam to Station.",
        "Renamed Gangnam · Hall 1 to Dolby.",
    ] {
        assert!(page.contains(sentence), "{sentence}");
    }
    assert!(!report(&sale, false).contains("torn by Lee"));
}

#[test]
fn the_report_lists_a_new_age_rating_but_not_a_new_price_basis_or_import_mark() {
    let mut sale = renamed_sale();
    let mut report_after = |patch| {
        sale.submit(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        );
        let page = report(&sale, true);
        let (_, actions) = page.split_once(r#"id="hand""#).unwrap();
        actions.split_once("</section>").unwrap().0.to_owned()
    };

    let rated =
        report_after(ShowingPatch { age_rating: Some(Some("15+".to_owned())), ..ShowingPatch::default() });
    assert!(rated.contains("age rating") && rated.contains("15+"), "{rated}");

    let noted = ShowingPatch {
        price_basis: Some(PriceBasis::Own),
        import_mark: Some("a mark".to_owned()),
        ..ShowingPatch::default()
    };
    assert_eq!(report_after(noted), rated);
}

#[test]
fn tables_keep_the_ids_of_renamed_places_and_add_their_names() {
    let mut validator = LogValidator::default();
    let mut source = TableSource::default();
    for stored in &renamed_sale().log {
        if let RecordClass::Counted(record) = validator.validate(0, stored).unwrap() {
            source.apply(&record);
        }
    }
    let texts = |table: &str, columns: &[&str]| {
        let table = source.tables().find(|it| it.name == table).unwrap();
        let places = Vec::from_iter(
            columns.iter().map(|name| table.columns.iter().position(|it| it.0 == *name).unwrap()),
        );
        let text = |cell: &Cell| if let Cell::Text(text) = cell { text.clone() } else { "-".to_owned() };
        Vec::from_iter(
            table.rows.map(|row| Vec::from_iter(places.iter().map(|at| text(&row[*at]))).join("/")),
        )
    };

    let places = ["venue", "hall", "venue_name", "hall_name"];
    assert_eq!(texts("showings_v2", &places), ["Gangnam/Hall 1/Station/Dolby"; 2]);
    assert_eq!(texts("booked_seats_v3", &places), ["Gangnam/Hall 1/Station/Dolby"]);
    assert_eq!(texts("till_v2", &["venue", "venue_name"]), ["Gangnam/Station"]);
    assert_eq!(texts("changes_v1", &["what"])[..2], ["OpeningScheduled", "ShowingChanged"]);
}

#[test]
fn a_seats_explanation_tells_its_time_out_of_service_and_the_end_of_the_sale() {
    let mut sale = renamed_sale();
    state(&mut sale, 30, json!({"in_service": [{"plan": "hall-1", "seats": ["A2"]}]}));
    let patch = ShowingPatch { sale_ended: Some(true), ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });

    let history = valid_history(&sale.log);
    let clock = TimeFormatter::default();
    let explainer = Explainer { history: &history, clock: &clock }.in_language(Language::English);
    let text = explainer.seat("evening/A2", None).unwrap().text(&clock, 0);
    for sentence in
        ["evening: Station, Evening", "taken it out of service", "put it back in service", "sale for good"]
    {
        assert!(text.contains(sentence), "{sentence}: {text}");
    }
}
