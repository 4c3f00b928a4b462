//! The staff list of visitors and the stage that each reached.

use futures::future::try_join_all;
use serde::{Deserialize, Serialize};
use usher_events::event::TicketState;
use usher_events::ids::{OpeningId, Ticket};
use usher_projector::history::FunnelStage;
use usher_projector::page::{Page, Paging};
use utoipa::{IntoParams, ToSchema};

use super::{Column, ListedShowings, PageResult, StaffList};
use crate::staff::spreadsheet::format_cell;
use crate::state::QueryState;
use crate::views::after::RequiredViews;

/// Visitor filters.
#[derive(Debug, Default, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct VisitorList {
    /// Filter by the furthest stage reached
    reached: Option<FunnelStage>,
}

/// A visitor in a list.
#[derive(Serialize, ToSchema)]
pub(crate) struct ListedVisitor {
    #[schema(value_type = String, example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: Ticket,
    /// Rank in the queue; null in the lobby.
    #[schema(required = true, example = 2100)]
    number: Option<u32>,
    /// The ticket's state; null until the queue view has the ticket.
    #[schema(required = true)]
    state: Option<TicketState>,
    /// The furthest stage reached.
    reached: FunnelStage,
}

/// Tickets are read in chunks of this size, so that visitors' own requests can run in between.
const MAX_CONCURRENT_TICKET_READS: usize = 256;

impl StaffList for VisitorList {
    type Id = Ticket;
    type Row = ListedVisitor;
    const FILE_STEM: &'static str = "visitors";
    const REQUIRED_VIEWS: RequiredViews = RequiredViews::Queue;
    const PROJECTION: &'static str = "analytics";
    const COLUMNS: &'static [Column<ListedVisitor>] = &[
        ("number", |row, _| format_cell(&row.number)),
        ("state", |row, _| format_cell(&row.state)),
        ("reached", |row, _| format_cell(&row.reached)),
        ("ticket", |row, _| format_cell(&row.ticket)),
    ];

    async fn read_page(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        _: ListedShowings<'_>,
        paging: Paging<Ticket>,
    ) -> PageResult<ListedVisitor> {
        let partition = state.partition_of(opening);
        let found = state.histories.visitors(opening, partition, self.reached, paging).await?;
        let mut rows = Vec::with_capacity(found.value.rows.len());
        for chunk in found.value.rows.chunks(MAX_CONCURRENT_TICKET_READS) {
            let views =
                try_join_all(chunk.iter().map(|(ticket, _)| state.queues.ticket(opening, partition, ticket)));
            for (view, &(ticket, reached)) in views.await?.into_iter().zip(chunk) {
                let (number, state) = view.value.map(|view| (view.number, view.state)).unzip();
                rows.push(ListedVisitor { ticket, number: number.flatten(), state, reached });
            }
        }
        Ok(found.map(|page| Page { rows, total: page.total }))
    }

    fn row_id(row: &ListedVisitor) -> Ticket {
        row.ticket
    }
}
