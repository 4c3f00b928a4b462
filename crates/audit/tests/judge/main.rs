//! Logs of evenings that the real rules decided, judged and told; and the same
//! logs with one fault each.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod duplicates;
mod endings;
mod faults;
mod protected;
mod quiet;
mod report;
mod report_statements;
mod staff;
mod stories;
mod what_if;

use usher_audit::history::History;
use usher_audit::judge::{Fault, Judge, Seen};
use usher_audit::referee::Rule;
use usher_log::record::StoredRecord;

fn judged(log: &[StoredRecord]) -> Result<Judge, Fault> {
    let mut judge = Judge::new(None, Vec::new());
    for stored in log {
        judge.see(0, stored)?;
    }
    Ok(judge)
}

/// What the log says, which must keep every rule.
fn history(log: &[StoredRecord]) -> History {
    let (mut judge, mut history) = (Judge::new(None, Vec::new()), History::default());
    for stored in log {
        match judge.see(0, stored).unwrap() {
            Seen::Counted(counted) => history.see(&counted),
            Seen::Takeover => history.taken_over(),
            Seen::Void | Seen::Nothing => {}
        }
    }
    assert_eq!(judge.referee.violations(), []);
    history
}

/// The rules that broke, each once, and what was said first.
fn broken(log: &[StoredRecord]) -> (Vec<Rule>, String) {
    let judge = judged(log).unwrap();
    let rules = Rule::ALL.into_iter().filter(|rule| judge.referee.broken_of(*rule) > 0).collect();
    (rules, judge.referee.violations().first().map(ToString::to_string).unwrap_or_default())
}
