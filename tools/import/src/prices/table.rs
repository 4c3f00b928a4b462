//! Splits a table into its heading, its rows of prices, and the titles, totals and footnotes around them.

use super::heading::{self, Role, TOTALS};
use super::{Names, amount};
use crate::cause::Cause;
use crate::files::Fault;
use crate::sheet::{Row, SAMPLE, Sheet};

const MOST_COLUMNS: usize = 100;
const WORD_BREAKS: [char; 6] = [' ', ',', ';', '\t', '|', ':'];
const FOOTNOTE_MARKS: [char; 5] = ['※', '*', '#', '†', '('];

impl Row {
    pub(super) fn is_named(&self, names: &Names) -> bool {
        self.filled().any(|cell| names.has(cell))
    }

    fn has_amount(&self) -> bool {
        self.filled().count() > 1 && self.filled().any(amount::is_amount)
    }

    fn is_price(&self, names: &Names) -> bool {
        self.has_amount() && self.is_named(names)
    }

    /// Categories may be called `Standard` or `Category 1`, so one familiar word is not enough.
    fn is_surely_heading(&self, names: &Names) -> bool {
        let is_term = |cell: &str| heading::exact(cell).is_some() && !names.has(cell);
        let types = || self.filled().filter(|cell| heading::role(cell) == Role::TypePrice).count();
        self.width() > 1
            && self.filled().count() + usize::from(self.cell(0).is_empty()) > 1
            && !self.is_price(names)
            && (self.filled().any(is_term) || (!self.has_amount() && types() > 1))
    }

    fn may_be_heading(&self, names: &Names) -> bool {
        let is_known = |cell| matches!(heading::role(cell), Role::Category | Role::Price | Role::TypePrice);
        self.is_surely_heading(names)
            || (self.filled().count() > 1
                && !self.has_amount()
                && !self.is_named(names)
                && self.filled().any(is_known))
    }

    fn is_total(&self, names: &Names) -> bool {
        let mut labels = self.filled().filter(|cell| !amount::is_amount(cell)).peekable();
        let is_total = |label: &&str| {
            let words = heading::words(label);
            [words.concat()].iter().chain(words.first()).any(|word| heading::is_among(word, TOTALS))
        };
        labels.peek().is_some_and(is_total) && !labels.any(|label| names.has(label))
    }

    /// A price with a misspelt name or another separator is no footnote.
    fn is_footnote(&self, names: &Names) -> bool {
        let first = self.filled().next().unwrap_or("");
        let is_marked = first.starts_with(FOOTNOTE_MARKS);
        if self.is_price(names) || (self.is_named(names) && (names.has(first) || !is_marked)) {
            return false;
        }
        if is_marked {
            return !names.has(first.trim_matches(FOOTNOTE_MARKS).trim_end_matches(')'));
        }
        let has_digit = |cell: &str| cell.contains(|c: char| c.is_ascii_digit());
        let last_word = first.rsplit(WORD_BREAKS).next().unwrap_or("");
        let mut breaks = first.match_indices(WORD_BREAKS).take(SAMPLE);
        let is_unsplit = (has_digit(last_word) || !amount::codes(last_word).is_empty())
            && breaks.any(|(at, _)| names.has(&first[..at]));
        !is_unsplit && !amount::is_amount(first) && !self.filled().skip(1).any(has_digit)
    }
}

/// A title, total or footnote. It has no price, but may name the currency or unit.
pub(super) struct Note {
    pub(super) line: usize,
    pub(super) text: String,
    /// Whether it is an upper level of the heading.
    pub(super) is_heading: bool,
}

pub(super) struct Table {
    pub(super) separator: u8,
    pub(super) width: usize,
    pub(super) head: Option<Row>,
    pub(super) rows: Vec<Row>,
    pub(super) notes: Vec<Note>,
}

impl Table {
    pub(super) fn read(sheet: &Sheet, names: &Names) -> Result<Self, Fault> {
        let (separator, mut above) = sheet.rows(MOST_COLUMNS, |row| row.is_named(names))?;
        let width = above.iter().map(Row::width).max().unwrap_or(0);
        let (first, has_head) = start(&above, names);
        let below = above.split_off(first);
        let head = above.pop_if(|_| has_head);
        let mut table = Self { separator, width, head, rows: Vec::new(), notes: Vec::new() };
        for row in &above {
            table.note(row, row.may_be_heading(names));
        }
        for row in below {
            table.add(row, names)?;
        }
        if table.rows.is_empty() {
            return Err(Fault::new(Cause::NoPrices, &[]));
        }
        let is_named = |row: &&Row| row.is_named(names);
        if let Some(head) = table.head.as_ref().filter(is_named)
            && !table.rows.iter().any(|row| is_named(&row))
        {
            return Err(Fault::new(Cause::Transposed, &[]).at(head.line));
        }
        Ok(table)
    }

    fn add(&mut self, row: Row, names: &Names) -> Result<(), Fault> {
        if self.head.as_ref().is_some_and(|head| head.cells == row.cells) {
            return Ok(());
        }
        if !names.has(row.cell(0)) && !row.has_amount() && row.is_surely_heading(names) {
            return Err(Fault::new(Cause::SecondTable, &[]).at(row.line));
        }
        if row.is_total(names) || row.is_footnote(names) {
            self.note(&row, false);
        } else {
            self.rows.push(row);
        }
        Ok(())
    }

    fn note(&mut self, row: &Row, is_heading: bool) {
        let text = Vec::from_iter(row.filled()).join(&char::from(self.separator).to_string());
        self.notes.push(Note { line: row.line, text, is_heading });
    }

    pub(super) fn text(&self, row: &Row) -> String {
        Vec::from_iter(&row.cells).join(&char::from(self.separator).to_string())
    }
}

/// Where the prices start, and whether the row before them is their heading.
fn start(rows: &[Row], names: &Names) -> (usize, bool) {
    let above = rows.iter().take(SAMPLE).take_while(|row| !row.is_price(names)).count();
    let last = |is: fn(&Row, &Names) -> bool| rows[..above].iter().rposition(|row| is(row, names));
    // A misspelt first price is no title: it has an amount, or stands below the heading.
    let first = rows.iter().position(|row| row.is_named(names) || row.has_amount()).unwrap_or(rows.len());
    let unknown = first.checked_sub(1).filter(|at| rows[*at].filled().count() > 1);
    let head = last(Row::is_surely_heading).or_else(|| last(Row::may_be_heading).max(unknown));
    head.map_or((first, false), |at| (at + 1, true))
}
