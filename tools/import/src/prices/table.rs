//! Splits a table into its heading, its rows of prices, and the titles, totals and footnotes around them.

use super::groups::TableSource;
use super::heading::{self, ColumnRole, TOTAL_WORDS};
use super::{PlanNames, TableMapping, amount, uncategorised, unused};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::remarks;
use crate::sheet::{Row, SAMPLE_ROWS};

const WORD_SEPARATORS: [char; 6] = [' ', ',', ';', '\t', '|', ':'];
const FOOTNOTE_MARKS: [char; 5] = ['※', '*', '#', '†', '('];

impl Row {
    pub(super) fn names_category_or_seat(&self, names: &PlanNames) -> bool {
        self.non_empty_cells().any(|cell| names.contains_name(cell))
    }

    fn has_amount(&self) -> bool {
        self.non_empty_cells().count() > 1 && self.non_empty_cells().any(amount::is_amount)
    }

    fn is_price_row(&self, names: &PlanNames) -> bool {
        self.has_amount()
            && if names.is_empty() {
                uncategorised::is_price_row(self)
            } else {
                self.names_category_or_seat(names)
            }
    }

    /// Returns whether the row is certainly a heading. Categories may be called `Standard` or `Category 1`,
    /// so one familiar word is not enough.
    fn is_surely_heading(&self, names: &PlanNames) -> bool {
        let is_term = |cell: &str| heading::exact_role(cell).is_some() && !names.contains_name(cell);
        let types = || {
            self.non_empty_cells()
                .filter(|cell| heading::heading_role(cell) == ColumnRole::TicketTypePrice)
                .count()
        };
        self.width() > 1
            && self.non_empty_cells().count() + usize::from(self.cell(0).is_empty()) > 1
            && !self.is_price_row(names)
            && (self.non_empty_cells().any(is_term) || (!self.has_amount() && types() > 1))
    }

    fn may_be_heading(&self, names: &PlanNames) -> bool {
        let is_known = |cell| {
            matches!(
                heading::heading_role(cell),
                ColumnRole::Category | ColumnRole::Price | ColumnRole::TicketTypePrice
            )
        };
        self.is_surely_heading(names)
            || (self.non_empty_cells().count() > 1
                && !self.has_amount()
                && !self.names_category_or_seat(names)
                && self.non_empty_cells().any(is_known))
    }

    fn is_total(&self, names: &PlanNames) -> bool {
        let mut labels = self.non_empty_cells().filter(|cell| !amount::is_amount(cell)).peekable();
        let is_total = |label: &&str| {
            let words = heading::words(label);
            [words.concat()]
                .iter()
                .chain(words.first())
                .any(|word| heading::is_in_word_list(word, TOTAL_WORDS))
        };
        labels.peek().is_some_and(is_total) && !labels.any(|label| names.contains_name(label))
    }

    /// Returns whether the row is a footnote. A price row with a misspelt name, the wrong separator or a ticket
    /// type without an amount is not one.
    fn is_footnote(&self, names: &PlanNames) -> bool {
        let first = self.non_empty_cells().next().unwrap_or("");
        let is_marked = first.starts_with(FOOTNOTE_MARKS);
        if self.is_price_row(names)
            || (self.names_category_or_seat(names) && (names.contains_name(first) || !is_marked))
        {
            return false;
        }
        if is_marked {
            return !names.contains_name(first.trim_matches(FOOTNOTE_MARKS).trim_end_matches(')'));
        }
        if self.non_empty_cells().count() > 1 && !heading::ticket_type_words(first).is_empty() {
            return false;
        }
        let has_digit = |cell: &str| cell.contains(|c: char| c.is_ascii_digit());
        let last_word = first.rsplit(WORD_SEPARATORS).next().unwrap_or("");
        let mut breaks = first.match_indices(WORD_SEPARATORS).take(SAMPLE_ROWS);
        let is_unsplit = (has_digit(last_word) || !amount::currency_codes(last_word).is_empty())
            && breaks.any(|(at, _)| names.contains_name(&first[..at]));
        !is_unsplit
            && !self.non_empty_cells().any(amount::is_amount)
            && !self.non_empty_cells().skip(1).any(has_digit)
    }
}

/// A title, total or footnote. It has no price, but may name the currency or unit.
pub(super) struct TableNote {
    pub(super) line: usize,
    pub(super) text: String,
    /// Whether the line is an upper level of a multi-line heading.
    pub(super) is_heading: bool,
    /// Whether the line is a title or a total, which is skipped without asking.
    pub(super) is_harmless: bool,
    pub(super) comments: Vec<String>,
}

pub(super) struct PriceTable {
    pub(super) separator: u8,
    pub(super) width: usize,
    pub(super) heading_row: Option<Row>,
    pub(super) rows: Vec<Row>,
    pub(super) notes: Vec<TableNote>,
}

impl PriceTable {
    pub(super) fn read(
        sheet: &TableSource<'_>,
        names: &PlanNames,
        mapping: &TableMapping,
    ) -> Result<Self, ImportError> {
        let fits = |row: &Row| row.names_category_or_seat(names) || row.is_price_row(names);
        let (separator, mut above) = sheet.rows(fits)?;
        let width = above.iter().map(Row::width).max().unwrap_or(0);
        let (first, has_head) = find_first_price_row(&above, names);
        let below = above.split_off(first);
        let head = above.pop_if(|_| has_head);

        let mut table = Self { separator, width, heading_row: head, rows: Vec::new(), notes: Vec::new() };
        for row in &above {
            let is_heading = row.may_be_heading(names);
            table.add_note(row, is_heading, is_heading || remarks::is_title(&row.text()));
        }
        for row in below {
            if unused::is_skipped(row.line, mapping) {
                table.add_note(&row, false, true);
            } else {
                table.add_row(row, names)?;
            }
        }

        if table.rows.is_empty() {
            return Err(ImportError::new(Cause::NoPrices, &[]));
        }
        let is_named = |row: &&Row| row.names_category_or_seat(names);
        if let Some(head) = table.heading_row.as_ref().filter(is_named)
            && !table.rows.iter().any(|row| is_named(&row))
        {
            return Err(ImportError::new(Cause::Transposed, &[]).at_line(head.line));
        }
        Ok(table)
    }

    fn add_row(&mut self, row: Row, names: &PlanNames) -> Result<(), ImportError> {
        if self.heading_row.as_ref().is_some_and(|head| head.cells == row.cells) {
            return Ok(());
        }
        if !names.contains_name(row.cell(0)) && !row.has_amount() && row.is_surely_heading(names) {
            return Err(ImportError::new(Cause::SecondTable, &[]).at_line(row.line));
        }
        if row.is_total(names) || row.is_footnote(names) {
            self.add_note(&row, false, remarks::is_total(&row.text()));
        } else {
            self.rows.push(row);
        }
        Ok(())
    }

    fn add_note(&mut self, row: &Row, is_heading: bool, is_harmless: bool) {
        let text = Vec::from_iter(row.non_empty_cells()).join(&char::from(self.separator).to_string());
        let comments = row.comments().map(str::to_owned).collect();
        self.notes.push(TableNote { line: row.line, text, is_heading, is_harmless, comments });
    }

    pub(super) fn row_text(&self, row: &Row) -> String {
        Vec::from_iter(&row.cells).join(&char::from(self.separator).to_string())
    }
}

/// Returns the index of the first price row, and whether the row before it is the heading.
fn find_first_price_row(rows: &[Row], names: &PlanNames) -> (usize, bool) {
    let above = rows.iter().take(SAMPLE_ROWS).take_while(|row| !row.is_price_row(names)).count();
    let last = |is: fn(&Row, &PlanNames) -> bool| rows[..above].iter().rposition(|row| is(row, names));
    // Do not mistake a first price row with a misspelt name for a title. A row with an amount, or below the
    // heading, counts as a price row.
    let first = rows
        .iter()
        .position(|row| row.names_category_or_seat(names) || row.has_amount())
        .unwrap_or(rows.len());
    let unknown = first.checked_sub(1).filter(|at| rows[*at].non_empty_cells().count() > 1);
    let head = last(Row::is_surely_heading).or_else(|| last(Row::may_be_heading).max(unknown));
    head.map_or((first, false), |at| (at + 1, true))
}
