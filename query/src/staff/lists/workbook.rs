//! Exports a list as an xlsx workbook.

use axum::response::Response;
use usher_events::ids::OpeningId;
use usher_http::problem::Problem;
use usher_projector::page::{Page, Paging};

use super::{StaffList, VisibleList, cursor, next_file_page};
use crate::staff::spreadsheet::{DecimalSeparator, Table, check_xlsx_size};
use crate::state::{QueryState, view_unavailable};

/// The columns that are written as numbers rather than text.
const NUMERIC_COLUMNS: [&str; 6] =
    ["amount", "check_ins", "due", "credit", "difference_taken", "difference_paid_out"];

pub(super) async fn xlsx_response<L: StaffList>(
    list: VisibleList<L>,
    state: QueryState,
    opening: OpeningId,
    mut page: Page<L::Row>,
    mut paging: Paging<L::Id>,
) -> Result<Response, Problem> {
    let mut rows: Vec<Vec<String>> = Vec::new();
    loop {
        check_xlsx_size(page.total.unwrap_or(rows.len() as u64))?;
        let cells =
            |row| L::COLUMNS.iter().map(|(_, cell)| cell(row, DecimalSeparator::Point)).collect::<Vec<_>>();
        rows.extend(page.rows.iter().map(cells));
        let Some(next) = cursor::next::<L>(&page, paging) else { break };
        paging = next;
        page = next_file_page(&list, &state, &opening, paging).await.map_err(view_unavailable)?;
    }
    let columns = L::COLUMNS.iter().map(|(name, _)| *name).collect();
    Table { name: L::FILE_STEM, columns, numeric_columns: &NUMERIC_COLUMNS, rows }.into_xlsx().await
}
