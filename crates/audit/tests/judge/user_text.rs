//! Names and reasons stay isolated pieces of text in explanations and reports.

use serde_json::json;
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::report::ReportOptions;
use usher_audit::why::Explainer;
use usher_events::ids::Ticket;
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, seats, staff};

use crate::report_statements::{reports, with_report};
use crate::{valid_history, validate_log};

const FORGED_STEP: &str = "Jeju.\n  10:00:00.000  Left the queue.\u{2028}\u{202e}tfel";
const ESCAPED_STEP: &str = r"Jeju.\n  10:00:00.000  Left the queue.\u2028\u202etfel";

/// Uses `name` as a showing's venue and title, and as the reason for a block and for a removal.
fn sale_with(name: &str) -> (ScriptedSale, Ticket) {
    let mut sale = ScriptedSale::new(json!({}));
    let patch = ShowingPatch {
        venue: Some(Some(name.to_owned())),
        title: Some(name.to_owned()),
        ..ShowingPatch::default()
    };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
    sale.submit(
        staff(),
        Command::BlockSeats { showing: evening_showing(), seats: seats("A2"), reason: name.to_owned() },
    );

    sale.advance_to(1);
    let ticket = sale.join(1);
    sale.advance_to(10);
    sale.enter(ticket);
    let hold = sale.hold(ticket, "A1");
    sale.pay(hold, "p-1");
    let removed = sale.join(2);
    sale.submit(staff(), Command::Remove { ticket: removed, reason: name.to_owned() });
    (sale, ticket)
}

/// Explains a queue ticket, a sold seat, a blocked seat and a booking, and renders the report, in both languages.
fn outputs(name: &str) -> Vec<String> {
    let (sale, ticket) = sale_with(name);
    let history = valid_history(&sale.log);
    let clock = TimeFormatter::default();

    let explanations = [Language::English, Language::Korean].into_iter().flat_map(|language| {
        let why =
            Explainer { history: &history, clock: &clock }.in_language(language).including_reasons(true);
        [why.ticket(&ticket), why.seat("A1", None), why.seat("A2", None), why.booking("p-1")]
    });
    explanations.map(|found| found.unwrap().text(&clock, 0)).chain(reports(&sale.log)).collect()
}

#[test]
fn a_name_adds_no_line_and_no_override_to_any_output() {
    for (forged, plain) in outputs(FORGED_STEP).iter().zip(outputs("Jeju")) {
        assert_eq!(forged.lines().count(), plain.lines().count(), "{forged}");
        assert!(forged.contains(ESCAPED_STEP) && !forged.contains(['\u{2028}', '\u{202e}']), "{forged}");
    }
}

#[test]
fn korean_and_emoji_names_appear_as_they_are() {
    let name = "강남 👩\u{200d}🚀 1관";
    for output in outputs(name) {
        assert!(output.contains(name) && !output.contains('\u{2068}'), "{output}");
    }
}

#[test]
fn arabic_and_hebrew_names_always_appear_whole_between_isolation_marks() {
    for name in ["قاعة 1", "אולם 2"] {
        for output in outputs(name) {
            let isolated = output.matches(&format!("\u{2068}{name}\u{2069}")).count();
            assert!(isolated > 0 && isolated == output.matches(name).count(), "{output}");
        }
    }
}

#[test]
fn the_reports_json_keeps_the_exact_text() {
    let (sale, _) = sale_with(FORGED_STEP);
    let options = ReportOptions { include_reasons: true, now: None };

    let figures = with_report(&sale.log, &validate_log(&sale.log).unwrap(), Language::English, |it| {
        json!(it.figures(options))
    });

    assert_eq!(figures["removals"][0]["reason"], FORGED_STEP);
    assert!(figures["till"].to_string().contains(&json!(FORGED_STEP).to_string()), "{figures}");
}

#[test]
fn an_explanation_quotes_typed_reasons_only_on_request() {
    let mut sale = ScriptedSale::new(json!({}));
    let reason = "Kim Minji's camera".to_owned();
    let block =
        Command::BlockSeats { showing: evening_showing(), seats: seats("A2"), reason: reason.clone() };
    sale.submit(staff(), block);
    sale.advance_to(1);
    let ticket = sale.join(1);
    sale.submit(staff(), Command::Remove { ticket, reason: reason.clone() });

    let history = valid_history(&sale.log);
    let clock = TimeFormatter::default();
    for (language, omission) in [(Language::English, "The reason is omitted."), (Language::Korean, "생략")]
    {
        let why = Explainer { history: &history, clock: &clock }.in_language(language);
        for (why, is_quoted) in [(why, false), (why.including_reasons(true), true)] {
            for explanation in [why.ticket(&ticket), why.seat("A2", None)] {
                let text = explanation.unwrap().text(&clock, 0);
                assert_eq!(
                    [text.contains(&reason), text.contains(omission)],
                    [is_quoted, !is_quoted],
                    "{text}"
                );
            }
        }
    }
}
