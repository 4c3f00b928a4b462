//! Finds out how a price table writes its amounts: their currency, their unit and their decimal comma.

use super::amount;
use super::columns::{Column, PriceLayout};
use super::heading::{self, ColumnRole};
use super::unit::{self, Unit};
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};
use crate::sheet::Row;

impl PriceLayout<'_> {
    /// Returns the currency signs in the price headings, titles and footnotes.
    pub(super) fn currencies(&self) -> Vec<String> {
        let of_notes = self.table.notes.iter().filter_map(|note| {
            if note.is_heading {
                heading::currency_in_heading(&note.text)
            } else {
                heading::declared_currency(&note.text)
            }
        });
        let mut signs: Vec<_> = self
            .price_columns
            .iter()
            .filter_map(|column| heading::currency_in_heading(column.heading))
            .chain(of_notes)
            .collect();
        signs.sort();
        signs.dedup();
        signs
    }

    /// Returns the amount unit that the user chose, or else major units such as euros. Fails if none was
    /// chosen but the table mentions a unit such as cents.
    pub(super) fn unit(&self, chosen: Option<Unit>) -> Result<Unit, ImportError> {
        let headed: Vec<_> =
            self.price_columns.iter().filter_map(|column| unit::unit_in_heading(column.heading)).collect();
        if let Some([(_, one), (_, other)]) = headed.array_windows().find(|[one, other]| one.0 != other.0) {
            return Err(ImportError::new(Cause::MixedUnits, &[one, other]).at_line(self.heading_line()));
        }
        if let Some(unit) = chosen {
            return Ok(unit);
        }

        let of_notes = self.table.notes.iter().filter_map(|note| {
            let mention = if note.is_heading {
                unit::unit_in_heading(&note.text)
            } else {
                unit::unit_in_note(&note.text)
            };
            Some((mention?, note.line))
        });
        let beside = self.unused_columns().into_iter().filter(|column| column.role == ColumnRole::Unknown);
        let beside = beside.filter_map(|column| unit::unit_in_note(column.cells.first()?));
        let mut mentions =
            headed.into_iter().chain(beside).map(|mention| (mention, self.heading_line())).chain(of_notes);
        let Some(((likely, text), line)) = mentions.next() else { return Ok(Unit::Major) };
        let likely =
            likely.ok_or_else(|| ImportError::new(Cause::UnsupportedUnit, &[&text]).at_line(line))?;

        // `x100` may mean that amounts were multiplied or divided by 100, so offer both cents and hundreds.
        let units = [Some(likely), (text == "100").then_some(Unit::Minor), Some(Unit::Major)];
        let candidates = units.into_iter().flatten().map(Unit::name_and_example).map(|(value, label)| {
            MappingCandidate { field: MappingField::Unit, value: value.to_owned(), label: label.to_owned() }
        });
        Err(ImportError::new(Cause::WhichUnit, &[&text]).with_candidates(candidates.collect()).at_line(line))
    }

    /// Rejects an unquoted decimal comma, so that `Prime,19,50` is not read as 19, unless the next column is
    /// known to hold numbers.
    pub(super) fn reject_unquoted_decimal_comma(&self, row: &Row) -> Result<(), ImportError> {
        let is_wider = self.table.heading_row.as_ref().is_some_and(|head| row.len() > head.len());
        for column in self.price_columns.iter().filter(|_| self.table.separator == b',') {
            let amount = row.cell(column.index);
            let next = row.cell(column.index + 1);
            let may_continue = amount.ends_with(|c: char| c.is_ascii_digit())
                && !amount.contains(',')
                && next.starts_with(|c: char| c.is_ascii_digit())
                && amount::is_amount(&format!("{amount},{next}"));
            let is_text =
                |column: &Column<'_>| matches!(column.role, ColumnRole::Note | ColumnRole::Currency);
            let is_stray = self.columns.get(column.index + 1).is_some_and(is_text) && !amount.contains('.');
            if may_continue && (is_wider || is_stray || next.starts_with("00")) {
                return Err(ImportError::new(Cause::UnquotedComma, &[&amount, &next]));
            }
        }
        Ok(())
    }
}
