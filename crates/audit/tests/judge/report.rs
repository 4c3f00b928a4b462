//! Tests of the audit report's figures and HTML page.

use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::report::{Report, ReportOptions};
use usher_audit::validation::LogValidator;
use usher_log::record::StoredRecord;
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, rechain, staff};
use usher_testing::small_sale::small_sale;

use crate::report_statements::html;
use crate::{valid_history, validate_log};

fn render_report(log: &[StoredRecord], validator: &LogValidator, language: Language) -> String {
    let (history, clock) = (valid_history(log), TimeFormatter::new("Asia/Seoul").unwrap());
    let report = Report { history: &history, judge: validator, clock: &clock, language, version: "1.0.0" };
    html(report)
}

#[test]
fn report_figures_match_the_known_sale() {
    let log = small_sale().log;
    let validator = validate_log(&log).unwrap();
    let (history, clock) = (valid_history(&log), TimeFormatter::new("Asia/Seoul").unwrap());
    let report = Report {
        history: &history,
        judge: &validator,
        clock: &clock,

        language: Language::English,
        version: "1.0.0",
    };
    let figures = report.figures(ReportOptions::default());
    assert_eq!((figures.came, figures.called, figures.entered), (6, 6, 5));
    assert_eq!((figures.seats, figures.sold), (5, 4), "the cancelled seat A5 must not count as sold");
    assert_eq!(figures.sold_out_at, Some(OPENS_AT.plus_s(120)));
    assert_eq!((figures.payments.count, figures.payments.amounts["KRW"]), (4, 66_000));
    assert_eq!((figures.kept.count, figures.kept.amounts["KRW"]), (3, 44_000));
    assert_eq!(
        (figures.back.count, figures.back.amounts["KRW"]),
        (2, 22_000),
        "A5 has no price, so its refund must add no amount"
    );
    insta::assert_json_snapshot!(figures);
}

#[test]
fn the_report_page_is_deterministic_and_self_contained() {
    let log = small_sale().log;
    let validator = validate_log(&log).unwrap();
    let [english, korean] =
        [Language::English, Language::Korean].map(|language| render_report(&log, &validator, language));
    assert_eq!(english, render_report(&log, &validator, Language::English));
    assert!(english.contains("All 15 rules held.") && korean.contains("규칙 15개가 모두 지켜졌습니다."));
    for page in [english, korean] {
        assert!(!page.contains("class=\"alarm\"") && !page.contains("id=\"broken\""));
        for outside in ["<script", "<link", "src=", "url(", "style=\""] {
            assert!(!page.contains(outside), "the page must be self-contained, but contains {outside}");
        }
        assert!(!page.contains("{") || page.split("</style>").nth(1).is_some_and(|body| !body.contains('{')));
    }
}

#[test]
fn the_report_lists_violations_first_and_marks_the_affected_seat() {
    let log = small_sale().log;
    let mut rewritten = log.clone();
    crate::faults::tamper_event(&mut rewritten, "SeatsHeld", 2, |event| {
        event["seats"] = serde_json::json!(["A3"])
    });
    rechain(&mut rewritten);
    let page = render_report(&log, &validate_log(&rewritten).unwrap(), Language::English);
    let (verdict, rest) = page.split_once("</h1>").unwrap();
    assert!(verdict.contains(" of 15 rules w"), "{verdict}");
    assert!(rest.find("id=\"broken\"") < rest.find("id=\"checks\""));
    assert!(rest.contains("seat A3 of evening was given to hold"));
    assert!(rest.contains("<circle class=\"twice\""), "the hall map must mark the affected seat");
}

#[test]
fn the_report_escapes_html_in_user_text() {
    let mut sim = ScriptedSale::new(serde_json::json!({}));
    let message = Some("<script>alert(1)</script> & \"all\"".to_owned());
    sim.submit(staff(), usher_opening::Command::SetMessage { message });
    sim.advance_to(1);
    let page = render_report(&sim.log, &validate_log(&sim.log).unwrap(), Language::English);
    assert!(page.contains("&lt;script&gt;alert(1)&lt;/script&gt; &amp; &quot;all&quot;"));
    assert!(!page.contains("<script"));
}
