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

pub(super) fn added_in_v2() -> Vec<&'static str> {
    TillByMethod::COLUMNS.into_iter().chain(["venue_name"]).collect()
}

fn line_columns() -> Vec<(&'static str, ColumnType)> {
    let methods = TillByMethod::COLUMNS.map(|name| (name, Whole));
    LINE_COLUMNS.into_iter().chain(methods).chain([("venue_name", Text)]).collect()
}

fn line_row(history: &History, line: &TillLine) -> Row {
    let mut row: Row = vec![
        line.day.to_string().into(),
        line.venue.clone().into(),
        api_name(&line.payment_place).into(),
        line.taken.currency.as_str().into(),
        line.taken.amount.into(),
        line.paid_out.amount.into(),
    ];
    row.extend(line.method_amounts().map(|money| Cell::from(money.map(|money| money.amount))));
    row.push(history.halls.venue_name(line.venue.as_deref()).into());
    row
}

pub(super) fn till_table(history: &History) -> Table<'_> {
    let rows = history.till.lines().iter().map(move |line| line_row(history, line));
    Table::with_added_columns(history, "till_v2", &line_columns(), 1, rows)
}

pub(super) fn key_till_table(history: &History) -> Table<'_> {
    let columns = [vec![("key_name", Text)], line_columns()].concat();
    let rows = history
        .key_till
        .lines()
        .iter()
        .map(move |it| [vec![it.key.as_str().into()], line_row(history, &it.line)].concat());

    Table::with_added_columns(history, "till_by_key_v2", &columns, 1, rows)
}
