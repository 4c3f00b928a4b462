//! Builds the tables of the money taken and paid out on each business day.

use usher_events::till::{TillByMethod, TillLine};

use super::ColumnType::{self, Text, Whole};
use super::{Cell, Row, Table};
use crate::formatting::api_name;
use crate::history::History;

const LINE_COLUMNS: [(&str, ColumnType); 6] = [
    ("business_day", Text),
    ("venue", Text),
    ("payment_place", Text),
    ("currency", Text),
    ("taken", Whole),
    ("paid_out", Whole),
];

pub(super) const ADDED_IN_V2: &[&str] = &TillByMethod::COLUMNS;

fn line_columns() -> Vec<(&'static str, ColumnType)> {
    LINE_COLUMNS.into_iter().chain(TillByMethod::COLUMNS.map(|name| (name, Whole))).collect()
}

fn line_row(line: &TillLine) -> Row {
    let mut row: Row = vec![
        line.day.to_string().into(),
        line.venue.clone().into(),
        api_name(&line.payment_place).into(),
        line.taken.currency.as_str().into(),
        line.taken.amount.into(),
        line.paid_out.amount.into(),
    ];
    row.extend(line.method_amounts().map(|money| Cell::from(money.map(|money| money.amount))));
    row
}

pub(super) fn till_table(history: &History) -> Table<'_> {
    Table::new(history, "till_v2", &line_columns(), history.till.lines().iter().map(line_row))
}

pub(super) fn key_till_table(history: &History) -> Table<'_> {
    let columns = [vec![("key_name", Text)], line_columns()].concat();
    let rows =
        history.key_till.lines().iter().map(|it| [vec![it.key.as_str().into()], line_row(&it.line)].concat());

    Table::new(history, "till_by_key_v2", &columns, rows)
}
