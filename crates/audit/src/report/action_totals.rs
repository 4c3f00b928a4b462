//! Counts the actions of staff, shops and sales channels by kind, and renders the first page's table of them.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use maud::{Markup, html};
use serde::Serialize;
use usher_events::ids::ActorHeader;
use usher_log::record::Offset;

use super::print_size::RowText;
use super::{ReportPage, actor_without_reason};
use crate::formatting::{api_name, format_count};
use crate::history::{ActionKind, History};

/// Maximum number of log offsets that the JSON lists for one key and kind.
const MAX_OFFSETS: usize = 10_000;
/// The lines of keys that the rows share, so that the table fits on one sheet. Every row gets at least one.
const KEY_LINES: usize = 33;
/// About how many characters fit on a printed line of keys, and how many a key's count takes.
const LINE_CHARS: usize = 28;
const COUNT_CHARS: usize = 5;
const COLUMNS: [&str; 5] = ["times", "before-draw", "others-present", "seats", "visitors"];

/// The actions of one kind.
#[derive(Debug, Clone, Serialize)]
pub(super) struct ActionTotals {
    pub(super) kind: ActionKind,
    pub(super) count: usize,
    before_draw: usize,
    others_present: usize,
    /// A seat counts once for each action.
    seats: usize,
    /// A visitor counts only once.
    visitors: usize,
    /// The busiest key comes first.
    pub(super) keys: Vec<KeyTotals>,
}

#[derive(Debug, Clone, Serialize)]
pub(super) struct KeyTotals {
    /// The key, as `kind:name`.
    pub(super) actor: String,
    pub(super) count: usize,
    offsets: Vec<Offset>,
}

impl KeyTotals {
    pub(super) fn name(&self) -> &str {
        ActorHeader::parse(&self.actor).name
    }
}

impl ActionTotals {
    /// Returns the totals of each kind that occurred.
    pub(super) fn all(history: &History) -> Vec<Self> {
        ActionKind::ALL.iter().filter_map(|kind| Self::of(history, *kind)).collect()
    }

    fn key_lines(&self) -> impl ExactSizeIterator<Item = &[KeyTotals]> {
        let longest = self.keys.iter().map(|key| key.name().len()).max().unwrap_or_default();
        self.keys.chunks((LINE_CHARS / (longest + COUNT_CHARS)).max(1))
    }

    fn of(history: &History, kind: ActionKind) -> Option<Self> {
        let actions = Vec::from_iter(history.actions().iter().filter(|action| action.effect.kind == kind));
        let mut by_key = BTreeMap::<_, Vec<_>>::new();
        for action in &actions {
            by_key.entry(actor_without_reason(&action.actor)).or_default().push(action.when.offset);
        }
        let mut keys = Vec::from_iter(by_key.into_iter().map(|(actor, offsets)| KeyTotals {
            actor,
            count: offsets.len(),
            offsets: offsets.into_iter().take(MAX_OFFSETS).collect(),
        }));
        keys.sort_by_key(|key| Reverse(key.count));
        (!actions.is_empty()).then(|| Self {
            kind,
            count: actions.len(),
            before_draw: actions.iter().filter(|action| action.is_before_draw).count(),
            others_present: actions.iter().filter(|action| action.were_others_present).count(),
            seats: actions.iter().map(|action| action.effect.seat_count).sum(),
            visitors: history.count_touched_visitors(&actions),
            keys,
        })
    }
}

/// Returns the anchor of a kind's records, which is also the id of its label.
pub(super) fn kind_id(kind: ActionKind) -> String {
    format!("kind-{}", api_name(&kind))
}

impl ReportPage<'_> {
    /// Returns how many lines of keys each row may have.
    fn max_key_lines(&self) -> usize {
        let total_lines =
            |limit| self.figures.actions.iter().map(|row| row.key_lines().len().min(limit)).sum::<usize>();
        (1..=KEY_LINES).rfind(|limit| total_lines(*limit) <= KEY_LINES).unwrap_or(1)
    }

    /// Returns the texts that determine the height of each row.
    pub(super) fn summary_texts(&self) -> Vec<RowText> {
        let max_lines = self.max_key_lines();
        let line_text = |keys: &[KeyTotals]| {
            Vec::from_iter(keys.iter().map(|key| format!("{} ×{}", key.name(), key.count))).join("  ")
        };

        Vec::from_iter(self.figures.actions.iter().map(|totals| {
            let mut key_lines = Vec::from_iter(totals.key_lines().take(max_lines).map(line_text));
            if totals.key_lines().len() > max_lines {
                key_lines.push(t!(self, "summary-more-keys", n = totals.keys.len()));
            }
            RowText { label: t!(self, &kind_id(totals.kind)), key_lines }
        }))
    }

    /// Renders the totals. Key names are the only text from the log here, so that the table names no visitor.
    pub(super) fn action_summary(&self) -> Markup {
        let columns = COLUMNS.map(|column| t!(self, &format!("column-{column}")));
        let max_lines = self.max_key_lines();
        html! {
            div.summary {
                h2 { (t!(self, "hand-answer", n = self.history.action_count())) }
                p.note { (t!(self, "summary-note")) }
                table {
                    thead { tr {
                        th scope="col" { (t!(self, "column-what")) }
                        @for column in &columns { th.n scope="col" { (column) } }
                        th scope="col" { (t!(self, "column-keys")) }
                    } }
                    tbody { @for totals in &self.figures.actions { "\n" (self.summary_row(totals, &columns, max_lines)) } }
                }
            }
        }
    }

    fn summary_row(&self, totals: &ActionTotals, columns: &[String], max_lines: usize) -> Markup {
        let id = kind_id(totals.kind);
        let counts = [totals.count, totals.before_draw, totals.others_present, totals.seats, totals.visitors];
        let lines = Vec::from_iter(totals.key_lines().take(max_lines));
        let rest: usize = totals.key_lines().skip(max_lines).map(<[KeyTotals]>::len).sum();

        html! {
            tr {
                th scope="row" { a href={ "#" (id) } { (t!(self, &id)) } }
                @for (column, count) in columns.iter().zip(counts) {
                    td.n.zero[count == 0] data-label=(column) { (format_count(count)) }
                }
                td.keys {
                    @for (nth, line) in lines.iter().enumerate() {
                        div {
                            @for key in *line {
                                (self.key_names.render(key.name())) " "
                                small { "×" (format_count(key.count)) } " "
                            }
                            @if rest > 0 && nth + 1 == lines.len() {
                                a href={ "#" (id) } { (t!(self, "summary-more-keys", n = rest)) }
                            }
                        }
                    }
                }
            }
        }
    }
}
