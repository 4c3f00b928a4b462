//! An opening's lists for staff, returned in pages or as one spreadsheet file. Each list defines how to read
//! a page and its columns; this module does the rest.

pub(crate) mod bookings;
mod cursor;
pub(crate) mod holds;
pub(crate) mod refunds;
mod routes;
mod seat_details;
pub(crate) mod settlement;
mod visible;
mod visitors;
mod workbook;

use std::collections::BTreeSet;
use std::fmt::Display;

use axum::body::Body;
use axum::extract::FromRequestParts;
use axum::http::Request;
use axum::http::request::Parts;
use axum::response::Response;
use futures::{StreamExt, stream};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use usher_events::halls::ShownNames;
use usher_events::ids::{OpeningId, ShowingId, Ticket};
use usher_events::venues::VenueAccess;
use usher_http::as_of::AsOf;
use usher_http::auth::Right;
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_log::record::Offset;
use usher_projector::page::{Page, Paging};
use usher_projector::store::{self, ViewError};
use utoipa::IntoParams;

use self::cursor::Epoch;
pub(crate) use self::routes::routes;
use self::visible::VisibleList;
use crate::callers::SaleReader;
use crate::response::private_json;
use crate::staff::spreadsheet::{self, DecimalSeparator, ResponseFormat};
use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};

const MAX_PAGE_SIZE: usize = 1_000;
/// Rows read per query during an export. It is large because in-memory views scan all rows for each query.
const EXPORT_PAGE_SIZE: usize = 5_000;

/// The showings whose rows a list may have. `None` means all.
pub(crate) type ListedShowings<'a> = Option<&'a BTreeSet<ShowingId>>;
/// The result of reading one page of a list.
pub(crate) type PageResult<Row> = Result<store::AsOf<Page<Row>>, ViewError>;
/// An export column's heading, and the function that formats its cell.
type Column<Row> = (&'static str, fn(&Row, DecimalSeparator) -> String);
type LastChange<Row> = fn(&Row) -> Offset;
type AddNames<Row> = fn(&mut Row, &ShownNames);

/// A staff list, implemented by the type that holds its filters.
pub(crate) trait StaffList: DeserializeOwned + Send + Sync + 'static {
    /// The key by which rows are ordered.
    type Id: DeserializeOwned + Display + Copy + Send + Sync + 'static;
    type Row: Send + 'static;
    /// The name of the list's export file, without an extension.
    const FILE_STEM: &'static str;
    const REQUIRED_VIEWS: RequiredViews = RequiredViews::Booking;
    /// The projection that has the rows.
    const PROJECTION: &'static str = "booking";
    const COLUMNS: &'static [Column<Self::Row>];
    /// Gives a row the new names of renamed places. `None` if no column has them.
    const ADD_NAMES: Option<AddNames<Self::Row>> = None;
    /// Returns the log offset of a row's last change. `None` if the list cannot be read in order of change.
    const LAST_CHANGE: Option<LastChange<Self::Row>> = None;
    /// The permission with which staff may list the rows at their venues. `None` if the rows have no showing, so that the
    /// list requires access to the whole opening.
    const RIGHT_BY_VENUE: Option<Right> = None;

    /// Reads a page of the rows that belong to `showings`.
    fn read_page(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        showings: ListedShowings<'_>,
        paging: Paging<Self::Id>,
    ) -> impl Future<Output = PageResult<Self::Row>> + Send;

    fn row_id(row: &Self::Row) -> Self::Id;

    /// Removes from a row what the merchant and sales channels do not see.
    fn hide_staff_details(_row: &mut Self::Row) {}

    /// Returns the filter by owning ticket, which limits the list to one sales channel's rows. `None` if the list
    /// cannot be filtered by channel.
    fn owner_filter(&mut self) -> Option<&mut Option<Ticket>> {
        None
    }

    /// Returns the showing by which the list is filtered, if any.
    fn showing_filter(&self) -> Option<&ShowingId> {
        None
    }

    /// Whether the filters ask for an order of their own.
    fn has_own_order(&self) -> bool {
        false
    }

    /// Whether the filters name one booking or payment, so that an empty list says that it does not exist.
    fn is_lookup(&self) -> bool {
        false
    }
}

/// Parameters common to all lists.
#[derive(Debug, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
struct ListParams {
    /// Page size, at most 1,000
    limit: Option<usize>,
    /// Where the page starts: the `next` value of the previous page
    cursor: Option<String>,
    /// List only the rows that changed after this point, in order of change. Pass `start`, or the `as_of` of the last page
    /// of an earlier read with this parameter. After a restore, that gets 422: begin again with `start`. Not supported by the
    /// visitor list
    changed_after: Option<String>,
    /// Filter by the name of a sales channel. Not supported by the visitor list
    channel: Option<String>,
    /// Response format: `json` for one page, or `xlsx` or `csv` for all rows in one file. `xlsx` keeps
    /// references and seat labels as text
    #[param(value_type = Option<String>)]
    format: Option<ResponseFormat>,
    /// Decimal separator for amounts in CSV: `point` or `comma`
    #[param(value_type = Option<String>)]
    decimal: Option<DecimalSeparator>,
    /// An `as_of` token from an earlier response; the request waits until the view has reached it
    #[param(value_type = Option<String>)]
    after: Option<AsOf>,
}

const COMMON_PARAM_NAMES: [&str; 7] =
    ["limit", "cursor", "changed_after", "channel", "format", "decimal", "after"];

/// An authorised list request: the list's filters and the common parameters.
struct ListRequest<L: StaffList>(VisibleList<L>, ListParams);

// Parse the list's filters and the common parameters separately. With `flatten`, serde would neither reject
// an unknown parameter nor name an invalid one.
impl<L: StaffList> FromRequestParts<QueryState> for ListRequest<L> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &QueryState) -> Result<Self, Problem> {
        let Query(params) = Query::from_request_parts(parts, state).await?;
        let is_filter =
            |pair: &&str| pair.split('=').next().is_none_or(|name| !COMMON_PARAM_NAMES.contains(&name));
        let filters: Vec<_> = parts.uri.query().unwrap_or_default().split('&').filter(is_filter).collect();
        let rest = Request::get(format!("/?{}", filters.join("&"))).body(()).map_err(Problem::internal)?;
        let Query(list) = Query::from_request_parts(&mut rest.into_parts().0, state).await?;

        Self::authorize(list, params, &SaleReader::from_request_parts(parts, state).await?)
    }
}

impl<L: StaffList> ListRequest<L> {
    /// Applies the `channel` parameter, and authorises the caller. A sales channel may list its own rows.
    fn authorize(mut list: L, params: ListParams, reader: &SaleReader) -> Result<Self, Problem> {
        let own = reader.channel_ticket()?.filter(|_| list.owner_filter().is_some());
        let venues = match (own, L::RIGHT_BY_VENUE) {
            (Some(_), _) => VenueAccess::All,
            (None, right) => reader.venues(right.unwrap_or(Right::See))?,
        };

        let invalid = |problem| Problem::invalid("channel", problem);
        if let Some(name) = &params.channel {
            let ticket =
                Ticket::for_channel(name).ok_or_else(|| invalid("expected the name of an API key"))?;
            let filter = list.owner_filter().ok_or_else(|| invalid("channels have no rows in this list"))?;
            if filter.replace(ticket).is_some() {
                return Err(invalid("send either `channel` or `ticket`"));
            }
        }

        if let Some((own, filter)) = own.zip(list.owner_filter()) {
            reader.authorize_owner(filter.get_or_insert(own))?;
        }
        Ok(Self(VisibleList { list, venues, is_for_staff: reader.is_staff(), names: None }, params))
    }

    async fn respond<Document: Serialize>(
        self,
        state: QueryState,
        opening: OpeningId,
        document: impl FnOnce(Page<L::Row>, Option<String>, AsOf) -> Document,
    ) -> Result<Response, Problem> {
        let Self(mut list, ListParams { limit, cursor, changed_after, format, decimal, after, .. }) = self;
        let limit = limit.unwrap_or(MAX_PAGE_SIZE);
        if !(1..=MAX_PAGE_SIZE).contains(&limit) {
            return Err(Problem::invalid(
                "limit",
                format!("a page has from 1 to {MAX_PAGE_SIZE} {}", L::FILE_STEM),
            ));
        }
        if changed_after.is_some() && L::LAST_CHANGE.is_none() {
            return Err(Problem::invalid(
                "changed_after",
                "only bookings, holds and refunds can be read in order of change",
            ));
        }
        if changed_after.is_some() && list.list.has_own_order() {
            return Err(Problem::invalid("order", "send either `order` or `changed_after`"));
        }

        let is_file = matches!(format, Some(ResponseFormat::Csv | ResponseFormat::Xlsx));
        let limit = if is_file { EXPORT_PAGE_SIZE } else { limit };
        let epoch = Epoch::current(&state);
        let paging = cursor::parse(
            cursor.as_deref(),
            changed_after.as_deref(),
            state.partition_of(&opening),
            epoch,
            limit,
        )?;

        let (partition, at_least) =
            AfterParam::new(after).wait_for_views(&state, &opening, L::REQUIRED_VIEWS).await?;
        if is_file && L::ADD_NAMES.is_some() {
            list.names = Some(state.with_current_names(state.shown_names(&opening, partition).await?).await);
        }
        let found = state
            .poll_until_position(L::PROJECTION, partition, at_least, || {
                list.read_page(&state, &opening, paging)
            })
            .await?;
        if L::RIGHT_BY_VENUE.is_none() {
            state.check_whole_opening(&opening, &list.venues).await?;
        }
        if found.value.rows.is_empty() {
            state.reject_unknown_opening(&opening, at_least).await?;
            if list.list.is_lookup() {
                state.rebuild_guard.check_not_stalled(partition, L::REQUIRED_VIEWS)?;
            }
        }

        if format == Some(ResponseFormat::Xlsx) {
            return workbook::xlsx_response(list, state, opening, found.value, paging).await;
        }
        if is_file {
            return Ok(csv_response(
                list,
                state,
                opening,
                &found.value,
                paging,
                decimal.unwrap_or(DecimalSeparator::Point),
            ));
        }

        let next = cursor::next::<L>(&found.value, paging).and_then(cursor::format);
        let as_of = match changed_after {
            Some(_) => epoch.token(partition, found.position),
            None => AsOf::one(partition, found.position),
        };
        private_json(&document(found.value, next, as_of))
    }
}

/// Returns the first row of a list, if any, at whichever venue it is.
pub(crate) async fn first_row<L: StaffList>(
    list: L,
    state: &QueryState,
    opening: &OpeningId,
) -> Result<Option<L::Row>, Problem> {
    Ok(list
        .read_page(state, opening, None, Paging::first(1))
        .await
        .map_err(view_unavailable)?
        .value
        .rows
        .pop())
}

/// Reads a file's next page. A view that was cleared meanwhile is an error, because the file would end early.
async fn next_file_page<L: StaffList>(
    list: &VisibleList<L>,
    state: &QueryState,
    opening: &OpeningId,
    paging: Paging<L::Id>,
) -> Result<Page<L::Row>, ViewError> {
    let page = list.read_page(state, opening, paging).await?.value;

    let views = [L::REQUIRED_VIEWS.projections(), &[L::PROJECTION]].concat();
    match state.rebuild_tracker.ensure_not_rebuilding(state.partition_of(opening), &views) {
        Ok(()) => Ok(page),
        Err(_) => Err(ViewError { view: "list", reason: "its view is being rebuilt".to_owned() }),
    }
}

/// Streams all rows as CSV, page by page. An error aborts the response, so that a partial file is not
/// mistaken for a complete one.
fn csv_response<L: StaffList>(
    list: VisibleList<L>,
    state: QueryState,
    opening: OpeningId,
    first: &Page<L::Row>,
    paging: Paging<L::Id>,
    decimal: DecimalSeparator,
) -> Response {
    let encode_page = move |page: &Page<L::Row>| -> Vec<u8> {
        let line = |row| spreadsheet::encode_row(L::COLUMNS.iter().map(|(_, cell)| cell(row, decimal)));
        page.rows.iter().flat_map(line).collect()
    };
    let head = spreadsheet::encode_row(L::COLUMNS.iter().map(|(name, _)| name));
    let begin = [spreadsheet::UTF16_BOM.to_vec(), head, encode_page(first)].concat();
    let from = (list, state, opening, cursor::next::<L>(first, paging));
    let rest = stream::try_unfold(from, move |(list, state, opening, next)| async move {
        let Some(paging) = next else { return Ok::<_, ViewError>(None) };
        let page = next_file_page(&list, &state, &opening, paging).await?;
        Ok(Some((encode_page(&page), (list, state, opening, cursor::next::<L>(&page, paging)))))
    });
    spreadsheet::csv_attachment(L::FILE_STEM, Body::from_stream(stream::iter([Ok(begin)]).chain(rest)))
}
