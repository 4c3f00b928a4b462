//! Tests that the command which a report prints covers everything that the report uses.

use serde_json::json;
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::history::History;
use usher_audit::published_heads::ChainHead;
use usher_audit::report::{Report, ReportOptions};
use usher_audit::validation::{LogValidator, RecordClass};
use usher_log::record::{Offset, StoredRecord};
use usher_opening::Command;
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, staff};

use crate::report_statements::{assert_contains_all, english_report};
use crate::steps::Steps;
use crate::validate_log;

/// Renders the report an hour after opening time.
fn later_report(log: &[StoredRecord], mut validator: LogValidator) -> String {
    let mut history = History::default();
    for stored in log {
        match validator.validate(0, stored).unwrap() {
            RecordClass::Counted(record) => history.apply(&record),
            RecordClass::Takeover => history.record_takeover(),
            RecordClass::Void | RecordClass::Nothing => {}
        }
    }
    validator.finish();
    let clock = TimeFormatter::default();
    let report = Report {
        history: &history,
        judge: &validator,
        clock: &clock,
        language: Language::English,
        version: "1",
    };
    let options = ReportOptions { now: Some(OPENS_AT.plus_s(3_600)), include_reasons: true };
    report.render(&report.figures(options))
}

fn printed_position(page: &str) -> Option<Offset> {
    Some(page.split_once("--as-of 0.")?.1.split_once(' ').unwrap().0.parse().unwrap())
}

fn end(sale: &ScriptedSale) -> Offset {
    sale.log.last().unwrap().offset + 1
}

#[test]
fn an_outage_after_the_last_record_is_within_the_position_and_does_not_grow_with_time() {
    let mut sale = ScriptedSale::open(json!({}));
    sale.arrive(1);
    for _ in 0..2 {
        sale.now = sale.now.plus_s(7);
        sale.take_over();
    }
    let page = later_report(&sale.log, LogValidator::default());
    assert_contains_all(&page, &["In 1 period", "<td>14 s</td>"]);
    assert_eq!(printed_position(&page), Some(end(&sale)));
    assert_eq!(page, english_report(&sale.log));
}

#[test]
fn a_restart_that_interrupted_nobody_leaves_the_report_unchanged() {
    let mut sale = ScriptedSale::open(json!({}));
    let before = english_report(&sale.log);
    sale.take_over();
    assert_eq!(english_report(&sale.log), before);
}

#[test]
fn an_excluded_last_record_is_within_the_position() {
    let mut sale = ScriptedSale::open(json!({}));
    sale.submit(staff(), Command::Pause);
    let page = later_report(&sale.log, LogValidator::new(None, vec![(0, end(&sale) - 1)]));
    assert_eq!(printed_position(&page), Some(end(&sale)));
}

#[test]
fn the_command_skips_no_receipt_from_after_the_last_record_even_if_the_log_is_truncated() {
    let mut sale = ScriptedSale::open(json!({}));
    sale.take_over();
    let head = validate_log(&sale.log).unwrap().heads().next().unwrap();
    for (position, printed) in [(end(&sale), Some(end(&sale))), (end(&sale) + 5, None)] {
        let mut validator = LogValidator::default();
        validator.add_published_head(ChainHead { position, ..head.clone() });
        assert_eq!(printed_position(&later_report(&sale.log, validator)), printed);
    }
}
