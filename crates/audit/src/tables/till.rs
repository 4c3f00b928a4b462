//! Builds the tables of the money taken and paid out on each business day.

use usher_events::internal::TillLine;

use super::ColumnType::{self, Text, Whole};
use super::{Row, Table};
use crate::formatting::api_name;
use crate::history::History;

const COLUMNS: &[(&str, ColumnType)] = KEY_COLUMNS.split_at(1).1;
const KEY_COLUMNS: &[(&str, ColumnType)] = &[
    ("key_name", Text),
    ("business_day", Text),
    ("venue", Text),
    ("payment_place", Text),
    ("currency", Text),
    ("taken", Whole),
    ("paid_out", Whole),
];

fn line_row(TillLine { day, venue, payment_place, taken, paid_out }: &TillLine) -> Row {
    vec![
        day.to_string().into(),
        venue.clone().into(),
        api_name(payment_place).into(),
        taken.currency.as_str().into(),
        taken.amount.into(),
        paid_out.amount.into(),
    ]
}

pub(super) fn till_table(history: &History) -> Table<'_> {
    Table::new(history, "till_v1", COLUMNS, history.till.lines().iter().map(line_row))
}

pub(super) fn key_till_table(history: &History) -> Table<'_> {
    let rows =
        history.key_till.lines().iter().map(|it| [vec![it.key.as_str().into()], line_row(&it.line)].concat());
    Table::new(history, "till_by_key_v1", KEY_COLUMNS, rows)
}
