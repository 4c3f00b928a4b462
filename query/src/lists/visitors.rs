//! Who came, and how far each got.

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use futures::future::try_join_all;
use serde::{Deserialize, Serialize};
use usher_events::event::TicketState;
use usher_events::ids::{OpeningId, Ticket};
use usher_http::as_of::AsOf;
use usher_http::body::Path;
use usher_http::problem::Problem;
use usher_projector::history::Stage;
use usher_projector::page::{Page, Paging};
use utoipa::{IntoParams, ToSchema};

use super::{Asked, Column, Found, List, Manner};
use crate::after::Views;
use crate::spreadsheet::cell;
use crate::state::QueryState;

/// Visitor filters.
#[derive(Debug, Default, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Visitors {
    /// Filter by the furthest stage reached: `joined`, `admitted`, `entered`, `held` or `booked`
    #[param(value_type = Option<String>)]
    reached: Option<Stage>,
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
    #[schema(value_type = Option<String>, required = true, example = "done")]
    state: Option<TicketState>,
    /// The furthest stage reached: joined, admitted, entered, held or booked.
    #[schema(value_type = String, example = "booked")]
    reached: Stage,
}

/// So many tickets are asked for at once: visitors who ask for their own come between.
const AT_ONCE: usize = 256;

/// A page of visitors.
#[derive(Serialize, ToSchema)]
struct VisitorsDocument {
    visitors: Vec<ListedVisitor>,
    /// The `cursor` of the next page; null on the last page.
    #[schema(value_type = Option<String>, required = true, example = json!(null))]
    next: Option<Ticket>,
    /// Total number of rows across all pages. Only on the first page.
    #[serde(skip_serializing_if = "Option::is_none")]
    total: Option<u64>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

impl List for Visitors {
    type Id = Ticket;
    type Row = ListedVisitor;
    const NAME: &'static str = "visitors";
    const VIEWS: Views = Views::Queue;
    const COLUMNS: &'static [Column<ListedVisitor>] = &[
        ("number", |row, _| cell(&row.number)),
        ("state", |row, _| cell(&row.state)),
        ("reached", |row, _| cell(&row.reached)),
        ("ticket", |row, _| cell(&row.ticket)),
    ];

    async fn read(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        paging: Paging<Ticket>,
    ) -> Found<ListedVisitor> {
        let partition = state.partition_of(opening);
        let found = state.histories.visitors(opening, partition, self.reached, paging).await?;
        let mut rows = Vec::with_capacity(found.value.rows.len());
        for some in found.value.rows.chunks(AT_ONCE) {
            let views =
                try_join_all(some.iter().map(|(ticket, _)| state.queues.ticket(opening, partition, ticket)));
            for (view, &(ticket, reached)) in views.await?.into_iter().zip(some) {
                let (number, state) = view.value.map(|view| (view.number, view.state)).unzip();
                rows.push(ListedVisitor { ticket, number: number.flatten(), state, reached });
            }
        }
        Ok(found.map(|page| Page { rows, total: page.total }))
    }

    fn id(row: &ListedVisitor) -> Ticket {
        row.ticket
    }

    fn document(page: Page<ListedVisitor>, next: Option<Ticket>, as_of: AsOf) -> impl Serialize {
        VisitorsDocument { visitors: page.rows, next, total: page.total, as_of }
    }
}

/// List an opening's visitors. A place that another ticket took over is listed once.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/visitors", tag = "queue",
    security(("merchant" = []), ("operator" = [])),
    params(("opening" = String, Path), Visitors, Manner),
    responses(
        (status = 200, description = "Current state, ordered by id",
         content((VisitorsDocument = "application/json"), (String = "text/csv"))),
        (status = 403, description = "Problem `forbidden`"),
        (status = 422, description = "Problem `invalid`: the page size is out of range")
    )
)]
pub(super) async fn visitors(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    asked: Asked<Visitors>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    state.keys.caller(&headers)?.reading_staff(&opening)?;
    asked.answer(state, opening).await
}
