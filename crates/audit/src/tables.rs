//! Exports an opening as tables, with the same names, columns and meaning as the analytics views in Postgres
//! (`migrations/0009_seat_events.sql` and later).

mod booked_seats;
mod bookings;
mod estimates;
mod exchanges;
mod ledger_details;
mod occupancy;
mod refusals;
mod seat_labels;
mod seats;
mod showings;
mod till;
mod times;
mod venues;
mod visitors;

use std::collections::BTreeMap;

use serde_json::Value;
use usher_events::halls::ShownNames;
use usher_events::time::Timestamp;

use crate::history::History;
use crate::validation::ValidRecord;

/// The data type of a column. Every column is nullable.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ColumnType {
    Yes,
    Whole,
    Decimal,
    Text,
    Time,
    /// A list of strings.
    List,
}

/// A value in a table. `None` is SQL's NULL.
#[derive(Debug, Clone, PartialEq)]
pub enum Cell {
    None,
    Yes(bool),
    Whole(i64),
    Decimal(f64),
    Text(String),
    Time(Timestamp),
    List(Vec<String>),
}

impl<T: Into<Cell>> From<Option<T>> for Cell {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::None, Into::into)
    }
}

impl From<bool> for Cell {
    fn from(value: bool) -> Self {
        Self::Yes(value)
    }
}

impl From<i64> for Cell {
    fn from(value: i64) -> Self {
        Self::Whole(value)
    }
}

impl From<usize> for Cell {
    fn from(value: usize) -> Self {
        Self::Whole(i64::try_from(value).unwrap_or(i64::MAX))
    }
}

impl From<u64> for Cell {
    fn from(value: u64) -> Self {
        Self::Whole(i64::try_from(value).unwrap_or(i64::MAX))
    }
}

impl From<f64> for Cell {
    fn from(value: f64) -> Self {
        Self::Decimal(value)
    }
}

impl From<&str> for Cell {
    fn from(value: &str) -> Self {
        Self::Text(value.to_owned())
    }
}

impl From<String> for Cell {
    fn from(value: String) -> Self {
        Self::Text(value)
    }
}

impl From<Timestamp> for Cell {
    fn from(value: Timestamp) -> Self {
        Self::Time(value)
    }
}

/// A row, in the order of the table's columns.
pub type Row = Vec<Cell>;

/// A table whose rows are computed lazily.
pub struct Table<'a> {
    pub name: &'static str,
    pub columns: Vec<(&'static str, ColumnType)>,
    pub rows: Box<dyn Iterator<Item = Row> + 'a>,
}

impl<'a> Table<'a> {
    /// Creates a table, and adds the columns `opening` and `rehearsal` at the start and `as_of` at the end.
    fn new(
        history: &History,
        name: &'static str,
        columns: &[(&'static str, ColumnType)],
        rows: impl Iterator<Item = Row> + 'a,
    ) -> Self {
        Self { name, columns: columns.to_vec(), rows: Box::new(rows) }
            .with_first_column("rehearsal", ColumnType::Yes, history.is_rehearsal().into())
            .with_opening_and_as_of(history)
    }

    /// Creates a table whose last column is `as_of_at` and that has no `rehearsal` column, to match the SQL views in
    /// `migrations/0004_analytics.sql`.
    fn with_as_of_time(
        history: &History,
        name: &'static str,
        columns: &[(&'static str, ColumnType)],
        rows: impl Iterator<Item = Row> + 'a,
    ) -> Self {
        Self { name, columns: columns.to_vec(), rows: Box::new(rows) }
            .with_opening_and_as_of(history)
            .with_last_column("as_of_at", ColumnType::Time, history.last.0.at.into())
    }

    /// Returns the table's earlier version `name`, which lacks the columns `added`.
    fn earlier_version(mut self, name: &'static str, added: &[&str]) -> Self {
        let kept: Vec<bool> = self.columns.iter().map(|(column, _)| !added.contains(column)).collect();
        self.columns.retain(|(column, _)| !added.contains(column));
        let rows = self.rows.map(move |mut row| {
            let mut kept = kept.iter();
            row.retain(|_| kept.next() == Some(&true));
            row
        });
        Self { name, columns: self.columns, rows: Box::new(rows) }
    }

    /// Like [`Self::new`], but the last `added` columns follow `as_of`, as in a view that gained them later.
    fn with_added_columns(
        history: &History,
        name: &'static str,
        columns: &[(&'static str, ColumnType)],
        added: usize,
        rows: impl Iterator<Item = Row> + 'a,
    ) -> Self {
        let Self { mut columns, rows, .. } = Self::new(history, name, columns, rows);
        let first = columns.len() - 1 - added;
        columns[first..].rotate_right(1);
        let rows = rows.map(move |mut row| {
            row[first..].rotate_right(1);
            row
        });
        Self { name, columns, rows: Box::new(rows) }
    }

    fn with_opening_and_as_of(self, history: &History) -> Self {
        self.with_first_column("opening", ColumnType::Text, history.opening_name().into()).with_last_column(
            "as_of",
            ColumnType::Text,
            history.as_of().into(),
        )
    }

    fn with_first_column(self, name: &'static str, kind: ColumnType, value: Cell) -> Self {
        self.with_column(0, (name, kind), value)
    }

    fn with_last_column(self, name: &'static str, kind: ColumnType, value: Cell) -> Self {
        let index = self.columns.len();
        self.with_column(index, (name, kind), value)
    }

    /// Inserts a column that has the same value in every row.
    fn with_column(mut self, index: usize, column: (&'static str, ColumnType), value: Cell) -> Self {
        self.columns.insert(index, column);
        let rows = self.rows.map(move |mut row| {
            row.insert(index, value.clone());
            row
        });
        Self { rows: Box::new(rows), ..self }
    }
}

/// The data from which one opening's tables are built.
#[derive(Debug, Default)]
pub struct TableSource {
    history: History,
    ledger_details: ledger_details::LedgerDetails,
    occupancy: occupancy::Occupancy,
}

impl TableSource {
    /// Applies the opening's next valid record.
    pub fn apply(&mut self, valid_record: &ValidRecord<'_>) {
        self.history.apply(valid_record);
        for event in valid_record.event.parts() {
            self.ledger_details.apply(self.history.last.0, &event, &self.history);
            self.occupancy.apply(&event, &self.history.halls);
        }
    }

    /// Adds the names that other openings have stated. The tables show the latest.
    pub fn add_names(&mut self, names: &ShownNames) {
        self.history.halls.names.merge(names);
    }

    /// The opening's history.
    pub fn history(&self) -> &History {
        &self.history
    }

    /// All tables, in the same order for every opening.
    pub fn tables(&self) -> impl Iterator<Item = Table<'_>> {
        let tables: [fn(&Self) -> Table<'_>; _] = [
            |source| times::openings_table(&source.history),
            |source| times::changes_table(&source.history),
            |source| times::waiting_table(&source.history),
            |source| seats::holds_table(&source.history),
            |source| seats::demand_table(&source.history),
            |source| estimates::estimates_table(&source.history),
            |source| visitors::visitors_table(&source.history),
            bookings::bookings_table,
            |source| bookings::refunds_table(source).earlier_version("refunds_v1", &["payment_place"]),
            bookings::refunds_table,
            |source| till::till_table(&source.history).earlier_version("till_v1", &till::added_in_v2()),
            |source| {
                till::key_till_table(&source.history).earlier_version("till_by_key_v1", &till::added_in_v2())
            },
            bookings::check_ins_table,
            showings::showings_table,
            |source| bookings::channels_table(&source.history),
            booked_seats::booked_seats_v2,
            booked_seats::booked_seats_table,
            |source| seat_labels::seats_table(&source.history),
            |source| Table::new(&source.history, "freshness_v1", &[], std::iter::once(Row::new())),
            |source| visitors::funnel_table(&source.history),
            seats::hold_counts_table,
            |source| refusals::conflicts_table(&source.history),
            |source| refusals::refusals_table(&source.history),
            occupancy::occupancy_table,
            |source| venues::venue_demand_table(&source.history),
            |source| venues::visitor_venues_table(&source.history),
            |source| till::till_table(&source.history),
            |source| till::key_till_table(&source.history),
            |source| exchanges::exchanges_table(&source.history),
            |source| venues::venue_waits_table(&source.history),
            |source| venues::venue_calls_table(&source.history),
        ];
        tables.into_iter().map(|table| table(self))
    }
}

impl History {
    fn opening_name(&self) -> String {
        self.opening.as_ref().map(ToString::to_string).unwrap_or_default()
    }

    /// Returns whether the opening was created by `usher rehearse`.
    pub fn is_rehearsal(&self) -> bool {
        self.initial_schedule().zip(self.opening.as_ref()).is_some_and(|(event, id)| event.is_rehearsal(id))
    }

    /// Returns the log position, as `partition.offset`, up to which the tables are complete.
    pub fn as_of(&self) -> String {
        format!("{}.{}", self.partition, self.last.0.offset + 1)
    }
}

#[allow(clippy::cast_precision_loss, reason = "durations are far below 2^52 ms")]
fn ms_to_seconds(ms: i64) -> f64 {
    ms as f64 / 1_000.0
}

/// Returns NULL for a time before year 1, as the SQL views do. Old logs may contain such times.
fn time_cell(at: Timestamp) -> Cell {
    const START_OF_YEAR_1: Timestamp = Timestamp(-62_135_596_800_000);
    Some(at).filter(|at| *at >= START_OF_YEAR_1).into()
}

/// Serialises `value` as JSON text with its top-level keys sorted, to match the database views.
fn json_cell(value: &impl serde::Serialize) -> Cell {
    let fields: BTreeMap<String, Value> =
        serde_json::to_value(value).and_then(serde_json::from_value).unwrap_or_default();
    serde_json::to_string(&fields).unwrap_or_default().into()
}
