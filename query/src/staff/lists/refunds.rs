//! The staff list of due and paid refunds, and the route for one of them.

use axum::extract::State;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use usher_events::ids::{BookingId, OpeningId, PaymentReference, RefundId, SeatId, ShowingId, Ticket};
use usher_events::metadata::PaymentMethod;
use usher_events::takings::PaymentPlace;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::auth::Right;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_log::record::Offset;
use usher_projector::booking::payments::refund_payment_place;
use usher_projector::booking::{CommonFilter, PaymentFilter, RefundFilter, RefundState, RefundView};
use usher_projector::page::{Page, Paging};
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::seat_details::PricedSeats;
use super::{Column, LastChange, ListedShowings, PageResult, StaffList};
use crate::callers::SaleReader;
use crate::response::private_json;
use crate::staff::spreadsheet::{format_cell, format_time_cell};
use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};

pub(super) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_refund))
}

/// Refund filters.
#[derive(Debug, Default, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct RefundList {
    /// Filter by showing
    #[param(value_type = Option<String>)]
    showing: Option<ShowingId>,
    /// Filter by queue ticket; all zeros selects the house
    #[param(value_type = Option<String>)]
    ticket: Option<Ticket>,
    /// Filter by seat id
    #[param(value_type = Option<String>)]
    seat: Option<SeatId>,
    /// Filter by state
    state: Option<RefundState>,
    /// Filter by payment reference
    #[param(value_type = Option<String>)]
    payment_reference: Option<PaymentReference>,
    #[serde(skip)]
    #[param(ignore)]
    refund: Option<RefundId>,
    /// Replaces `payment_reference` in a search.
    #[serde(skip)]
    #[param(ignore)]
    searched_payment: Option<PaymentFilter>,
}

/// A refund in a list.
#[derive(Serialize, ToSchema)]
pub(crate) struct ListedRefund {
    /// Refund id, used to mark it as paid.
    #[schema(value_type = String, example = "528ca33d-0b8e-4c9f-8f5e-3f1c7a3a9f10.0")]
    refund: RefundId,
    /// The refund's state.
    state: RefundState,
    /// Why the refund is owed: `cancelled`, or the reason why a payment could not be booked, as in the
    /// `refund-due` error.
    #[schema(example = "seats-taken")]
    reason: String,
    /// `showing-cancelled` if the refund is due because the showing was cancelled. Otherwise the same as `reason`.
    #[schema(example = "seats-taken")]
    cause: &'static str,
    /// The booking's id. If the payment booked no seats, the id that the shop chose for the booking.
    #[schema(value_type = uuid::Uuid)]
    booking: BookingId,
    /// Human-readable booking reference, if there was a booking.
    #[schema(required = true, example = json!(null))]
    reference: Option<String>,
    /// The owner's queue ticket; all zeros for the house.
    #[schema(value_type = String, example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: Ticket,
    /// The sales channel that made the sale. Omitted for other sales.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "kiosk-1")]
    channel: Option<String>,
    #[serde(skip)]
    changed: Offset,
    #[schema(value_type = String, example = "payment-4711")]
    payment_reference: PaymentReference,
    /// Where the payment was made. The refund is repaid in the same place, unless it is `taken_over`.
    payment_place: PaymentPlace,
    /// How staff took the payment: the booking's `method`. Only for staff, and omitted if they stated none, or if a part
    /// of the payment is an exchange's credit.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    payment_method: Option<PaymentMethod>,
    #[serde(flatten)]
    seated: PricedSeats,
    /// When the refund became due. Null if an older release stored it without the time.
    #[serde(with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime, required = true, example = "2026-03-01T11:15:00Z")]
    due_at: Option<Timestamp>,
    /// When the refund was marked as paid; null while it is due.
    #[serde(with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime, required = true, example = "2026-03-01T11:15:00Z")]
    paid_at: Option<Timestamp>,
    /// How staff paid the refund. Only for staff, and omitted if they stated none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    method: Option<PaymentMethod>,
    /// Whether staff repaid an online payment at the venue, in the shop's place.
    taken_over: bool,
    /// Whether the shop or channel has reported that its refund failed. Only staff can repay it then.
    failed: bool,
}

impl ListedRefund {
    fn new(view: RefundView, seated: PricedSeats, payment_place: PaymentPlace) -> Self {
        let state = view.state();
        let booking = view.refund.booking;
        let cause = view.cause();
        let reason = view.reason.as_ref().map_or_else(|| "cancelled".to_owned(), format_cell);
        let RefundView { refund, reference, ticket, payment_reference, due_at, repayment, changed, .. } =
            view;
        let channel = ticket.channel();
        Self {
            refund,
            state,
            reason,
            cause,
            booking,
            reference,
            ticket,
            channel,
            changed,
            payment_reference,
            payment_place,
            payment_method: view.payment_method,
            seated,
            due_at,
            paid_at: repayment.map(|repayment| repayment.at),
            method: repayment.and_then(|repayment| repayment.method),
            taken_over: repayment.is_some_and(|repayment| repayment.is_taken_over),
            failed: view.has_failed,
        }
    }
}

impl RefundList {
    pub(crate) fn for_payment(payment: PaymentFilter) -> Self {
        Self { searched_payment: Some(payment), ..Self::default() }
    }
}

impl StaffList for RefundList {
    type Id = RefundId;
    type Row = ListedRefund;
    const FILE_STEM: &'static str = "refunds";
    const COLUMNS: &'static [Column<ListedRefund>] = &[
        ("payment_reference", |row, _| format_cell(&row.payment_reference)),
        ("amount", |row, decimal| row.seated.amount_cell(decimal)),
        ("currency", |row, _| row.seated.currency()),
        ("state", |row, _| format_cell(&row.state)),
        ("reason", |row, _| format_cell(&row.reason)),
        ("reference", |row, _| format_cell(&row.reference)),
        ("seats", |row, _| row.seated.seat_labels()),
        ("showing", |row, _| format_cell(&row.seated.showing)),
        ("title", |row, _| row.seated.title.clone()),
        ("due_at", |row, _| format_time_cell(row.due_at)),
        ("paid_at", |row, _| format_time_cell(row.paid_at)),
        ("refund", |row, _| format_cell(&row.refund)),
        ("channel", |row, _| format_cell(&row.channel)),
        ("cause", |row, _| row.cause.to_owned()),
        ("payment_place", |row, _| format_cell(&row.payment_place)),
        ("payment_method", |row, _| format_cell(&row.payment_method)),
        ("method", |row, _| format_cell(&row.method)),
        ("taken_over", |row, _| format_cell(&row.taken_over)),
        ("failed", |row, _| format_cell(&row.failed)),
    ];
    const LAST_CHANGE: Option<LastChange<ListedRefund>> = Some(|row| row.changed);
    const RIGHT_BY_VENUE: Option<Right> = Some(Right::See);

    async fn read_page(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        showings: ListedShowings<'_>,
        paging: Paging<RefundId>,
    ) -> PageResult<ListedRefund> {
        let about = CommonFilter {
            showing: self.showing.clone(),
            showings: showings.cloned(),
            ticket: self.ticket,
            seat: self.seat.clone(),
        };
        let filter = RefundFilter {
            about,
            refund: self.refund,
            state: self.state,
            payment_reference: self
                .payment_reference
                .clone()
                .map(PaymentFilter::exact)
                .or(self.searched_payment.clone()),
        };

        let partition = state.partition_of(opening);
        let read_page = || state.bookings.refunds(opening, partition, &filter, paging);
        let found = state
            .with_priced_seats(
                opening,
                self.showing.as_ref(),
                read_page,
                |view| (&view.showing, &view.seats, &view.fares, view.former_plan.as_ref()),
                |view, seated, _| (view, seated),
            )
            .await?;

        let bookings: Vec<_> = found.value.rows.iter().map(|(view, _)| view.refund.booking).collect();
        let by_visitors = state.bookings.confirmed_by_visitors(opening, partition, &bookings).await?;
        let row = |(view, seated)| {
            let place = refund_payment_place(&view, |booking| by_visitors.contains(booking));
            ListedRefund::new(view, seated, place)
        };
        Ok(found.map(|page| Page { rows: page.rows.into_iter().map(row).collect(), total: page.total }))
    }

    fn hide_staff_details(row: &mut ListedRefund) {
        row.payment_method = None;
        row.method = None;
    }

    fn owner_filter(&mut self) -> Option<&mut Option<Ticket>> {
        Some(&mut self.ticket)
    }

    fn is_lookup(&self) -> bool {
        self.refund.is_some() || self.payment_reference.is_some()
    }

    fn showing_filter(&self) -> Option<&ShowingId> {
        self.showing.as_ref()
    }

    fn row_id(row: &ListedRefund) -> RefundId {
        row.refund
    }
}

/// A refund's current state.
#[derive(Serialize, ToSchema)]
struct RefundDocument {
    #[serde(flatten)]
    refund: ListedRefund,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Get a refund.
///
/// Only the visitor or sales channel that it belongs to, the merchant and staff may read it. Other callers get 404.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/refunds/{refund}", tag = "seats",
    security((), ("visitor" = []), ("merchant" = []), ("operator" = []), ("channel" = [])),
    params(
        ("opening" = String, Path), ("refund" = String, Path, description = "Id from a webhook, a problem or the list"),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The current state", body = RefundDocument),
        (status = 404, description = "Problem `not-found`: no such refund is visible to the caller at `as_of`")
    )
)]
async fn get_refund(
    State(state): State<QueryState>,
    Path((opening, refund)): Path<(OpeningId, RefundId)>,
    Query(after): Query<AfterParam>,
    reader: SaleReader,
) -> Result<Response, Problem> {
    let (partition, _) = after.wait_for_views(&state, &opening, RequiredViews::Booking).await?;
    let list = RefundList { refund: Some(refund), ..RefundList::default() };
    let mut found =
        list.read_page(&state, &opening, None, Paging::first(1)).await.map_err(view_unavailable)?;
    let mut refund = match found.value.rows.pop() {
        Some(row) if reader.may_read(&state, Right::See, &row.ticket, &row.seated.showing).await? => row,
        _ => return Err(state.not_found_as_of("refund", partition, found.position)),
    };

    if !reader.is_staff() {
        RefundList::hide_staff_details(&mut refund);
    }
    private_json(&RefundDocument { refund, as_of: AsOf::one(partition, found.position) })
}
