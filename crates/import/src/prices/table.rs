//! Where names and amounts stand in a table: its separator, its heading, its rows.

use usher_events::plan::MAX_SEATS;

use super::{Names, amount, folded};
use crate::files::{Fault, Kind};

const SEPARATORS: [u8; 4] = *b"|,;\t";
/// So many rows show which of them a table has.
const SAMPLE: usize = 50;
/// One for each seat, and as many for categories.
const MOST_ROWS: usize = 2 * MAX_SEATS;
/// Words above a table that say that its amounts are not what they seem.
const OTHER_UNITS: &str = "cent cents ct minor pence thousands tsd 천원 만원";

/// What a column holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Column {
    Category,
    Seat,
    /// Either of them.
    Name,
    Amount,
    Currency,
    Other,
}

const HEADINGS: [(Column, &str); 5] = [
    (Column::Category, "category categories kategorie preiskategorie preisgruppe 등급 좌석등급 구분"),
    (Column::Seat, "seat seatguid seatid platz sitz sitzplatz 좌석 좌석번호"),
    (Column::Name, "name categoryorseat categoryseat 이름"),
    (Column::Amount, "amount price preis betrag 가격 금액 요금"),
    (Column::Currency, "currency währung 통화"),
];

fn words(cell: &str) -> Vec<String> {
    let cell = folded(cell);
    let words = cell.split(|c: char| " ()[]_/:".contains(c)).filter(|word| !word.is_empty());
    words.map(str::to_owned).collect()
}

fn is_among(word: &str, known: &str) -> bool {
    known.split(' ').any(|known| known == word)
}

/// What a heading says that its column holds, with the currency of `Price (EUR)`.
fn heading(cell: &str) -> (Column, Option<String>) {
    let named =
        |word: &str| HEADINGS.iter().find(|(_, known)| is_among(word, known)).map(|(column, _)| *column);
    let words = words(cell);
    match &words[..] {
        [first, .., last] if named(first) == Some(Column::Amount) => {
            // `Price old` and `Price (net)` name none.
            let sign = last.to_uppercase();
            let is_meant = cell.contains(&sign) || cell.contains('(') || sign == "EURO";
            let is_meant = is_meant && !is_among(&sign, "NET VAT TAX UST");
            (Column::Amount, (is_meant && !amount::codes(&sign).is_empty()).then_some(sign))
        }
        _ => (named(&words.concat()).unwrap_or(Column::Other), None),
    }
}

/// A row that is not empty.
pub(super) struct Row {
    pub(super) line: usize,
    cells: csv::StringRecord,
}

impl Row {
    fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().filter(|cell| !cell.is_empty())
    }
}

fn rows(text: &str, separator: u8) -> impl Iterator<Item = Row> {
    let mut reader = csv::ReaderBuilder::new();
    reader.delimiter(separator).has_headers(false).flexible(true).trim(csv::Trim::All);
    // Text in memory with rows of any length has no faults to the reader.
    let rows = reader.from_reader(text.as_bytes()).into_records().flatten().map(|cells| {
        // A record begins with the empty lines before it.
        let (line, byte) = cells.position().map_or((1, 0), |at| (at.line() as usize, at.byte() as usize));
        let empty = text.bytes().skip(byte).take_while(|b| *b == b'\n').count();
        Row { line: line + empty, cells }
    });
    rows.filter(|row| row.filled().next().is_some())
}

/// The cells of a row that matter.
pub(super) struct Entry<'a> {
    pub(super) name: &'a str,
    /// Where the name stands.
    pub(super) column: Column,
    pub(super) amount: &'a str,
    /// May be empty.
    pub(super) currency: &'a str,
}

pub(super) struct Table {
    separator: u8,
    /// Empty without a heading that is known.
    columns: Vec<Column>,
    /// What the heading names; may be empty.
    pub(super) currency: String,
    /// Those below titles and heading.
    pub(super) rows: Vec<Row>,
}

fn fault(problem: impl Into<String>) -> Fault {
    Fault::of_prices(Kind::Table, problem)
}

impl Table {
    pub(super) fn read(text: &str, names: &Names) -> Result<Self, Fault> {
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        let is_named = |row: &Row| row.filled().any(|cell| names.has(cell));
        let fit = |separator: &u8| {
            let split = || rows(&text, *separator).take(SAMPLE).filter(|row| row.cells.len() > 1);
            (split().filter(is_named).count(), split().count())
        };
        let separator = SEPARATORS.into_iter().max_by_key(fit).unwrap_or(b',');
        let mut above: Vec<Row> = rows(&text, separator).take(MOST_ROWS + 1).collect();
        if above.len() > MOST_ROWS {
            return Err(fault(format!("the table has more than {MOST_ROWS} rows")));
        }
        // A misspelt first price is no title: it has an amount, or stands below the heading.
        let has_amount = |row: &Row| row.filled().skip(1).any(|cell| amount::parts(cell).is_ok());
        let is_heading = |row: &Row| {
            row.filled().count() > 1 && row.filled().any(|cell| heading(cell).0 == Column::Amount)
        };
        let is_price = |row: &Row| is_named(row) && !is_heading(row);
        let head = above.iter().take_while(|row| !is_price(row)).position(is_heading);
        let first =
            head.map(|at| at + 1).or_else(|| above.iter().position(|row| is_named(row) || has_amount(row)));
        let rows = above.split_off(first.unwrap_or(above.len()));
        if rows.is_empty() {
            return Err(fault(
                "there is no price: expected rows of a category or seat and an amount, like `Prime;50`",
            ));
        }
        for row in &above {
            if let Some(unit) = row.filled().flat_map(words).find(|word| is_among(word, OTHER_UNITS)) {
                return Err(fault(format!(
                    "amounts in `{unit}` are not supported: write 50 for 50 euros or won"
                ))
                .at(row.line));
            }
        }
        let mut table = Self { separator, columns: Vec::new(), currency: String::new(), rows };
        if let Some(head) = head.and(above.last()) {
            table.heed(head)?;
        }
        Ok(table)
    }

    fn heed(&mut self, head: &Row) -> Result<(), Fault> {
        let columns: Vec<Column> = head.cells.iter().map(|cell| heading(cell).0).collect();
        if columns.iter().filter(|column| **column == Column::Amount).count() > 1 {
            return Err(fault("there are several columns of amounts: keep only one").at(head.line));
        }
        self.currency = head.filled().find_map(|cell| heading(cell).1).unwrap_or_default();
        if columns.iter().any(|column| matches!(column, Column::Category | Column::Seat | Column::Name)) {
            self.columns = columns;
        }
        Ok(())
    }

    pub(super) fn text(&self, row: &Row) -> String {
        Vec::from_iter(&row.cells).join(&char::from(self.separator).to_string())
    }

    pub(super) fn entry<'a>(&self, row: &'a Row) -> Result<Entry<'a>, Fault> {
        let unclear = || {
            let expected = "expected a category or seat and one amount; one with a comma needs quotes, \
                and other columns need headings";
            fault(format!("`{}`: {expected}", self.text(row)))
        };
        if self.columns.is_empty() {
            let column = Column::Name;
            return match Vec::from_iter(row.filled())[..] {
                [name, amount] => Ok(Entry { name, column, amount, currency: "" }),
                [name, amount, currency] if !amount::codes(currency).is_empty() => {
                    Ok(Entry { name, column, amount, currency })
                }
                _ => Err(unclear()),
            };
        }
        let place = |wanted| self.columns.iter().position(|column| *column == wanted);
        let cell = |wanted| place(wanted).and_then(|at| row.cells.get(at)).unwrap_or("");
        // `Prime,19,50` must not cost 19, whatever the column after the amount's is for.
        let next = place(Column::Amount).and_then(|at| row.cells.get(at + 1)).unwrap_or("");
        let may_go_on = self.separator == b',' && !cell(Column::Amount).contains(['.', ',']);
        if may_go_on && next.starts_with(|c: char| c.is_ascii_digit()) {
            let amount = cell(Column::Amount);
            return Err(fault(format!(
                "`{amount},{next}` can be one amount or two cells: separate cells by semicolons"
            )));
        }
        let column =
            [Column::Seat, Column::Category, Column::Name].into_iter().find(|one| !cell(*one).is_empty());
        let is_wider = row.cells.iter().skip(self.columns.len()).any(|cell| !cell.is_empty());
        let column = column.filter(|_| !is_wider).ok_or_else(unclear)?;
        Ok(Entry {
            name: cell(column),
            column,
            amount: cell(Column::Amount),
            currency: cell(Column::Currency),
        })
    }
}
