//! The report's ticket sales as a table. It has no total rows, so a spreadsheet can sum or filter any column.

use serde::Deserialize;
use usher_events::calendar::business_day;
use usher_events::ids::OpeningId;
use usher_http::problem::Problem;

use super::totals::{ReportFilms, group, local_start};
use crate::seats::only::ShowingFilter;
use crate::staff::sales::takings::Takings;
use crate::staff::sales::tickets::{ShowingTickets, Subtotal};
use crate::staff::sales::{Sales, ShowingSales};
use crate::staff::spreadsheet::{DecimalSeparator, Table, format_amount, format_cell};
use crate::state::QueryState;

const FILM_COLUMNS: [&str; 2] = ["film", "day"];
const SHOWING_COLUMNS: [&str; 6] = ["film", "day", "start", "venue", "hall", "showing"];
/// These two come last, because scripts rely on the positions of the other columns.
const NAME_COLUMNS: [&str; 2] = ["venue_name", "hall_name"];
const DETAIL_COLUMNS: [&str; 2] = ["film_code", "distributor"];
const KIND_COLUMNS: [&str; 2] = ["ticket_type", "currency"];
const FIGURE_COLUMNS: [&str; 14] = [
    "tickets",
    "amount",
    "box_office_tickets",
    "box_office_amount",
    "unpaid_tickets",
    "unpaid_amount",
    "revenue_tickets",
    "revenue",
    "paid_online",
    "collected",
    "due",
    "never_collected",
    "house_tickets",
    "house_amount",
];

/// Which of [`FIGURE_COLUMNS`] the table has.
#[derive(Debug, Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum FigureSet {
    /// All booked seats, and then the revenue. Scripts rely on the positions of these columns.
    #[default]
    Booked,
    /// What the console shows.
    Revenue,
}

impl FigureSet {
    fn select<T>(self, all: &[T]) -> &[T] {
        match self {
            Self::Booked => &all[..12],
            Self::Revenue => &all[6..],
        }
    }
}

/// What the table's rows are grouped by, besides ticket type and currency.
#[derive(Debug, Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Grouping {
    /// Film, day and distributor.
    #[default]
    Film,
    Showing,
}

pub(super) async fn table(
    state: &QueryState,
    opening: &OpeningId,
    sales: &Sales,
    grouping: Grouping,
    figure_set: FigureSet,
    only: &ShowingFilter,
    decimal: DecimalSeparator,
) -> Result<Table, Problem> {
    let booked = sales.showings.iter().filter(|showing| !showing.tickets().is_empty());
    let films = ReportFilms::new(&sales.showings);

    let mut rows = Vec::new();
    let (name, group_columns, name_columns) = match grouping {
        Grouping::Film => {
            let groups = group(booked, |it| {
                (films.named_film_of(it), business_day(local_start(it)), films.all.distributor_of(it))
            });
            for (((name, film), day, distributor), showings) in groups {
                let details = [film.code(), distributor].map(|text| format_cell(&text));
                let sold = ticket_rows(&[name, day.to_string()], &showings, figure_set, decimal);
                rows.extend(sold.into_iter().map(|row| [&row[..], &details].concat()));
            }
            ("sales-by-film", FILM_COLUMNS.as_slice(), &[][..])
        }
        Grouping::Showing => {
            let listed = booked.filter(|showing| only.includes(&showing.info.showing));
            let partition = state.partition_of(opening);
            let names = state.with_current_names(state.shown_names(opening, partition).await?).await;
            for ((film, start), showings) in
                group(listed, |it| (films.all.spelling(&it.title), local_start(it)))
            {
                for showing in showings {
                    let plan = state.plan_summary(opening, partition, &showing.info.plan).await?;
                    let cells = [
                        film.clone(),
                        business_day(start).to_string(),
                        start.strftime("%Y-%m-%d %H:%M").to_string(),
                        format_cell(&showing.info.venue),
                        format_cell(&plan.hall_name),
                        showing.info.showing.to_string(),
                    ];

                    let venue = showing.info.venue.as_deref();
                    let hall = plan.hall_name.as_deref().filter(|name| !name.trim().is_empty());
                    let new_hall = names.hall(venue, hall.unwrap_or(showing.info.plan.as_str()));
                    let shown =
                        [names.venue(venue).or(venue), new_hall.or(hall)].map(|name| format_cell(&name));
                    let details =
                        [films.all.film_of(&*showing.info).code(), films.all.distributor_of(&*showing.info)]
                            .map(|text| format_cell(&text));
                    let sold = ticket_rows(&cells, &[showing], figure_set, decimal);
                    rows.extend(sold.into_iter().map(|row| [&row[..], &shown, &details].concat()));
                }
            }
            ("sales-by-showing", SHOWING_COLUMNS.as_slice(), NAME_COLUMNS.as_slice())
        }
    };

    let figure_columns = figure_set.select(&FIGURE_COLUMNS);
    let columns = [group_columns, &KIND_COLUMNS, figure_columns, name_columns, &DETAIL_COLUMNS].concat();
    Ok(Table { name, columns, numeric_columns: &FIGURE_COLUMNS, rows })
}

/// Returns a row for each ticket type and currency that `showings` sold. Each starts with `group_cells`.
fn ticket_rows(
    group_cells: &[String],
    showings: &[&ShowingSales],
    figure_set: FigureSet,
    decimal: DecimalSeparator,
) -> Vec<Vec<String>> {
    let mut rows = Vec::new();
    for (kind, figures) in ShowingTickets::sum_by_kind(showings.iter().map(|showing| showing.tickets())) {
        let mut row = group_cells.to_vec();
        row.extend([format_cell(&kind.ticket_type), format_cell(&kind.currency)]);

        // Tickets without a currency have no known price, so leave their amount empty instead of writing 0.
        let no_amount = if kind.currency.is_some() { "0" } else { "" };
        let amount = |part: Subtotal| {
            part.amount.first().map_or_else(|| no_amount.to_owned(), |money| format_amount(money, decimal))
        };

        let Takings { revenue, paid_online, collected, due, never_collected } = figures.takings;
        let count_and_amount = |part: Subtotal| [part.tickets.to_string(), amount(part)];
        let mut cells =
            [figures.all, figures.box_office, figures.unpaid, revenue].map(count_and_amount).concat();
        cells.extend([paid_online, collected, due, never_collected].map(amount));
        cells.extend(count_and_amount(figures.house));
        row.extend_from_slice(figure_set.select(&cells));
        rows.push(row);
    }
    rows
}
