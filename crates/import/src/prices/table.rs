//! Splits a table into its heading, its rows of prices, and the titles, totals and footnotes around them.

use usher_events::plan::MAX_SEATS;

use super::heading::{self, Role};
use super::{Names, amount};
use crate::files::{Fault, Kind};

const SEPARATORS: [u8; 4] = *b"|,;\t";
/// So many rows show which of them a table has.
const SAMPLE: usize = 50;
/// One for each seat, and as many for categories.
const MOST_ROWS: usize = 2 * MAX_SEATS;
const MOST_COLUMNS: usize = 100;
const TOTALS: &str = "total totals subtotal grandtotal sum summe gesamt 합계 총계 소계 계 총합 총액";
const WORD_BREAKS: [char; 6] = [' ', ',', ';', '\t', '|', ':'];
const FOOTNOTE_MARKS: [char; 5] = ['※', '*', '#', '†', '('];

/// A row that is not empty.
pub(super) struct Row {
    pub(super) line: usize,
    cells: csv::StringRecord,
}

impl Row {
    pub(super) fn cell(&self, at: usize) -> &str {
        self.cells.get(at).unwrap_or("")
    }

    pub(super) fn len(&self) -> usize {
        self.cells.len()
    }

    fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().filter(|cell| !cell.is_empty())
    }

    /// Without the empty cells at its end.
    fn width(&self) -> usize {
        self.len() - self.cells.iter().rev().take_while(|cell| cell.is_empty()).count()
    }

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

fn rows(text: &str, separator: u8) -> impl Iterator<Item = Row> {
    let mut reader = csv::ReaderBuilder::new();
    reader.delimiter(separator).has_headers(false).flexible(true).trim(csv::Trim::All);
    // Text in memory with rows of any length has no faults to the reader.
    let rows = reader.from_reader(text.as_bytes()).into_records().flatten().map(|cells| {
        // A record begins with the empty lines before it.
        let (line, byte) = cells.position().map_or((1, 0), |at| (at.line() as usize, at.byte() as usize));
        let empty = text.as_bytes().iter().skip(byte).take_while(|b| **b == b'\n').count();
        Row { line: line + empty, cells }
    });
    rows.filter(|row| row.filled().next().is_some())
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

fn fault(problem: impl Into<String>) -> Fault {
    Fault::of_prices(Kind::Table, problem)
}

impl Table {
    pub(super) fn read(text: &str, names: &Names) -> Result<Self, Fault> {
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        let fit = |separator: &u8| {
            let split = || rows(&text, *separator).take(SAMPLE).filter(|row| row.len() > 1);
            (split().filter(|row| row.is_named(names)).count(), split().count())
        };
        let separator = SEPARATORS.into_iter().max_by_key(fit).unwrap_or(b',');
        let mut above: Vec<Row> = rows(&text, separator).take(MOST_ROWS + 1).collect();
        let width = above.iter().map(Row::width).max().unwrap_or(0);
        if above.len() > MOST_ROWS || width > MOST_COLUMNS {
            return Err(fault(format!("the table has more than {MOST_ROWS} rows or {MOST_COLUMNS} columns")));
        }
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
            return Err(fault(
                "there is no price: expected rows of a category or seat and an amount, like `Prime;50`",
            ));
        }
        let is_named = |row: &&Row| row.is_named(names);
        if let Some(head) = table.head.as_ref().filter(is_named)
            && !table.rows.iter().any(|row| is_named(&row))
        {
            return Err(fault("the categories are columns: transpose the table, so that each has a row")
                .at(head.line));
        }
        Ok(table)
    }

    fn add(&mut self, row: Row, names: &Names) -> Result<(), Fault> {
        if self.head.as_ref().is_some_and(|head| head.cells == row.cells) {
            return Ok(());
        }
        if !names.has(row.cell(0)) && !row.has_amount() && row.is_surely_heading(names) {
            return Err(fault("another table with other headings starts here: keep only one").at(row.line));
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
