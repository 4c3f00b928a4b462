//! Tests of the audit on logs that the real aggregate produced: validating and explaining them, and detecting
//! one injected fault at a time.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod actions;
mod calls;
mod channels;
mod double_sales;
mod duplicates;
mod endings;
mod exchanges;
mod faults;
mod hall_facts;
mod protected;
mod quiet;
mod refund_rules;
mod report;
mod report_chain;
mod report_claims;
mod report_statements;
mod report_wording;
mod reproduction;
mod requeues;
mod staff;
mod steps;
mod stories;
mod takeovers;
mod takings;
mod user_text;
mod venue_payments;
mod venues;
mod what_if;

use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::history::History;
use usher_audit::rule_checker::Rule;
use usher_audit::validation::{LogValidationError, LogValidator, RecordClass};
use usher_audit::why::Explainer;
use usher_events::ids::Ticket;
use usher_log::record::StoredRecord;

fn validate_log(log: &[StoredRecord]) -> Result<LogValidator, LogValidationError> {
    let mut validator = LogValidator::new(None, Vec::new());
    for stored in log {
        validator.validate(0, stored)?;
    }
    Ok(validator)
}

/// Builds the history of a log, and asserts that it violates no rule.
fn valid_history(log: &[StoredRecord]) -> History {
    let (mut validator, mut history) = (LogValidator::new(None, Vec::new()), History::default());
    for stored in log {
        match validator.validate(0, stored).unwrap() {
            RecordClass::Counted(valid_record) => history.apply(&valid_record),
            RecordClass::Takeover => history.record_takeover(),
            RecordClass::Void | RecordClass::Nothing => {}
        }
    }
    assert_eq!(validator.referee.violations(), []);
    history
}

/// Returns the explanation of a ticket in English and in Korean.
fn explain_ticket(log: &[StoredRecord], ticket: &Ticket) -> [String; 2] {
    let (history, clock) = (valid_history(log), TimeFormatter::default());
    [Language::English, Language::Korean].map(|language| {
        let explainer = Explainer { history: &history, clock: &clock }.in_language(language);
        explainer.ticket(ticket).map_or_else(|error| error.text(language), |found| found.text(&clock, 0))
    })
}

/// Returns the violated rules, each once, and the message of the first violation.
fn violated_rules(log: &[StoredRecord]) -> (Vec<Rule>, String) {
    let validator = validate_log(log).unwrap();
    let rules =
        Rule::ALL.into_iter().filter(|rule| validator.referee.violations_of_rule(*rule) > 0).collect();
    (rules, validator.referee.violations().first().map(ToString::to_string).unwrap_or_default())
}
