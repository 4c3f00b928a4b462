//! Limits an export to some tables, and to a period of business days.

use std::collections::HashSet;
use std::ops::RangeInclusive;

use clap::Args;
use usher_audit::tables::{Cell, Row, Table, TableSource};
use usher_audit_cli::AuditError;
use usher_events::calendar::{BusinessDay, business_day_at};

#[derive(Debug, Default, Args)]
pub(super) struct Selection {
    /// Write only this table, such as `booked_seats_v3`. Repeat the flag for several tables.
    #[arg(long = "table", value_name = "NAME", value_parser = parse_table)]
    tables: Vec<String>,
    /// First business day to export, such as 2026-03-01.
    #[arg(long, value_name = "DAY", value_parser = parse_day)]
    from: Option<BusinessDay>,
    /// Last business day to export.
    #[arg(long, value_name = "DAY", value_parser = parse_day)]
    to: Option<BusinessDay>,
}

fn parse_table(name: &str) -> Result<String, String> {
    let mut names = Vec::from_iter(TableSource::default().tables().map(|table| table.name));
    if names.contains(&name) {
        return Ok(name.to_owned());
    }

    names.sort_unstable();
    Err(format!("there is no such table; choose from {}", names.join(", ")))
}

/// Refuses a time of day, which the parser would drop.
fn parse_day(text: &str) -> Result<BusinessDay, &'static str> {
    let day = text.parse::<BusinessDay>().ok().filter(|day| day.to_string() == text);
    day.ok_or("expected a day such as 2026-03-01")
}

impl Selection {
    pub(super) fn check(&self) -> Result<(), AuditError> {
        match self.from.zip(self.to) {
            Some((from, to)) if from > to => {
                Err(AuditError::bad_request(format!("--from {from} is after --to {to}")))
            }
            _ => Ok(()),
        }
    }

    pub(super) fn includes(&self, table: &str) -> bool {
        self.tables.is_empty() || self.tables.iter().any(|it| it == table)
    }

    /// Returns the selected tables of an opening, with only the rows of the period.
    pub(super) fn tables<'a>(&'a self, opening: &'a TableSource) -> impl Iterator<Item = Table<'a>> {
        let has_period = self.from.is_some() || self.to.is_some();
        let days = self.from.unwrap_or(BusinessDay::MIN)..=self.to.unwrap_or(BusinessDay::MAX);
        let period = has_period.then(|| OpeningPeriod::new(opening, days));

        opening.tables().filter(|table| self.includes(table.name)).map(move |table| match &period {
            Some(period) => period.limit(table),
            None => table,
        })
    }
}

/// The part of one opening that falls into a period.
struct OpeningPeriod {
    days: RangeInclusive<BusinessDay>,
    showings: HashSet<String>,
}

impl OpeningPeriod {
    fn new(opening: &TableSource, days: RangeInclusive<BusinessDay>) -> Self {
        let all = opening.history().halls.showings.iter().map(|state| &state.showing);
        let within = all.filter(|it| days.contains(&business_day_at(it.starts_at, it.time_zone.as_deref())));
        let showings = within.map(|it| it.showing.to_string()).collect();
        Self { days, showings }
    }

    /// Selects rows by their business day or else by their showing's. A table with neither describes the whole opening,
    /// and is kept if one of its showings is.
    fn limit<'a>(&self, table: Table<'a>) -> Table<'a> {
        let column = |name| table.columns.iter().position(|(column, _)| *column == name);
        let is_kept: Box<dyn Fn(&Row) -> bool> = if let Some(at) = column("business_day") {
            let days = self.days.clone();
            Box::new(
                move |row| matches!(&row[at], Cell::Text(day) if day.parse().is_ok_and(|day| days.contains(&day))),
            )
        } else if self.showings.is_empty() {
            return Table { rows: Box::new(std::iter::empty()), ..table };
        } else if let Some(at) = column("showing") {
            let showings = self.showings.clone();
            Box::new(move |row| !matches!(&row[at], Cell::Text(showing) if !showings.contains(showing)))
        } else {
            return table;
        };

        Table { rows: Box::new(table.rows.filter(move |row| is_kept(row))), ..table }
    }
}
