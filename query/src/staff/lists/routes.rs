//! The endpoints of the lists, which share one handler and one page format.

use axum::extract::State;
use axum::response::Response;
use serde::Serialize;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_http::body::Path;
use usher_http::problem::Problem;
use usher_projector::page::Page;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::bookings::{BookingList, ListedBooking};
use super::holds::{HoldList, ListedHold};
use super::refunds::{ListedRefund, RefundList};
use super::visitors::{ListedVisitor, VisitorList};
use super::{ListParams, ListRequest};
use crate::state::QueryState;

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new()
        .routes(routes!(bookings))
        .routes(routes!(refunds))
        .merge(super::refunds::routes())
        .routes(routes!(holds))
        .routes(routes!(visitors))
}

/// Defines a list's handler and its page type. Generics would not do, because utoipa takes the
/// operation id, the schema name and the descriptions from the items themselves.
macro_rules! endpoint {
    (
        $(#[$($summary:tt)*])*
        $name:ident($List:ident), path = $path:tt, tag = $tag:tt $(, also = $role:literal)?;
        $(#[$($page_doc:tt)*])*
        $Document:ident($Row:ident)
    ) => {
        $(#[$($page_doc)*])*
        #[derive(Serialize, ToSchema)]
        struct $Document {
            $name: Vec<$Row>,
            /// The `cursor` of the next page; null on the last page.
            #[schema(required = true, example = json!(null))]
            next: Option<String>,
            /// Total number of rows across all pages. Only on the first page.
            #[serde(skip_serializing_if = "Option::is_none")]
            total: Option<u64>,
            #[schema(value_type = String, example = "3.1042")]
            as_of: AsOf,
        }

        $(#[$($summary)*])*
        #[utoipa::path(
            get, path = $path, tag = $tag,
            security(("merchant" = []), ("operator" = []) $(, ($role = []))?),
            params(("opening" = String, Path), $List, ListParams),
            responses(
                (status = 200, description = "Current state, ordered by id or, with `changed_after`, by last change",
                 content(($Document = "application/json"), (String = "text/csv"),
                         (String = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"))),
                (status = 403, description = "Problem `forbidden`"),
                (status = 404, description = "Problem `not-found`: no such opening at `as_of`"),
                (status = 422, description = "Problem `invalid`: the page size is out of range, the list is too long for xlsx, or `changed_after` is from before a restore")
            )
        )]
        async fn $name(
            State(state): State<QueryState>,
            Path(opening): Path<OpeningId>,
            request: ListRequest<$List>,
        ) -> Result<Response, Problem> {
            let document = |Page { rows, total }, next, as_of| $Document { $name: rows, next, total, as_of };
            request.respond(state, opening, document).await
        }
    };
}

endpoint! {
    /// List an opening's bookings, for staff, doors and the shop.
    bookings(BookingList), path = "/v1/openings/{opening}/bookings", tag = "seats", also = "channel";
    /// A page of bookings.
    BookingsDocument(ListedBooking)
}

endpoint! {
    /// List an opening's refunds: every cancellation, and every payment that booked nothing.
    refunds(RefundList), path = "/v1/openings/{opening}/refunds", tag = "seats", also = "channel";
    /// A page of refunds.
    RefundsDocument(ListedRefund)
}

endpoint! {
    /// List an opening's holds, for staff and the shop.
    holds(HoldList), path = "/v1/openings/{opening}/holds", tag = "seats", also = "channel";
    /// A page of holds.
    HoldsDocument(ListedHold)
}

endpoint! {
    /// List an opening's visitors. A visitor whose place was transferred to a new ticket is listed once.
    visitors(VisitorList), path = "/v1/openings/{opening}/visitors", tag = "queue";
    /// A page of visitors.
    VisitorsDocument(ListedVisitor)
}
