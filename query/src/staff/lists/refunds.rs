//! The staff list of due and paid refunds.

use serde::{Deserialize, Serialize};
use usher_events::ids::{BookingId, OpeningId, PaymentReference, RefundId, SeatId, ShowingId, Ticket};
use usher_events::time::{Timestamp, rfc3339};
use usher_projector::booking::{CommonFilter, RefundFilter, RefundState, RefundView};
use usher_projector::page::Paging;
use utoipa::{IntoParams, ToSchema};

use super::seat_details::PricedSeats;
use super::{Column, PageResult, StaffList};
use crate::staff::spreadsheet::{format_cell, format_time_cell};
use crate::state::QueryState;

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
    /// Filter by state: `due` or `paid`
    #[param(value_type = Option<String>)]
    state: Option<RefundState>,
    /// Filter by payment reference
    #[param(value_type = Option<String>)]
    payment_reference: Option<PaymentReference>,
}

/// A refund in a list.
#[derive(Serialize, ToSchema)]
pub(crate) struct ListedRefund {
    /// Refund id, used to mark it as paid.
    #[schema(value_type = String, example = "528ca33d-0b8e-4c9f-8f5e-3f1c7a3a9f10.0")]
    refund: RefundId,
    /// The refund's state: due or paid.
    #[schema(value_type = String, example = "due")]
    state: RefundState,
    /// Why the refund is owed: `cancelled`, or the reason why a payment could not be booked, as in the
    /// `refund-due` error.
    #[schema(example = "seats-taken")]
    reason: String,
    /// Booking id, or the id of the failed booking request.
    #[schema(value_type = uuid::Uuid)]
    booking: BookingId,
    /// Human-readable booking reference, if there was a booking.
    #[schema(required = true, example = json!(null))]
    reference: Option<String>,
    /// The owner's queue ticket; all zeros for the house.
    #[schema(value_type = String, example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: Ticket,
    #[schema(value_type = String, example = "payment-4711")]
    payment_reference: PaymentReference,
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
}

impl ListedRefund {
    fn new(view: RefundView, seated: PricedSeats) -> Self {
        let (state, booking) = (view.state(), view.refund.booking);
        let reason = view.reason.as_ref().map_or_else(|| "cancelled".to_owned(), format_cell);
        let RefundView { refund, reference, ticket, payment_reference, due_at, paid_at, .. } = view;
        Self { refund, state, reason, booking, reference, ticket, payment_reference, seated, due_at, paid_at }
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
    ];

    async fn read_page(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        paging: Paging<RefundId>,
    ) -> PageResult<ListedRefund> {
        let about =
            CommonFilter { showing: self.showing.clone(), ticket: self.ticket, seat: self.seat.clone() };
        let filter =
            RefundFilter { about, state: self.state, payment_reference: self.payment_reference.clone() };
        let found = state.bookings.refunds(opening, state.partition_of(opening), &filter, paging).await?;
        let row = ListedRefund::new;
        state
            .with_priced_seats(
                opening,
                found,
                |view| (&view.showing, &view.seats, &view.fares, view.former_plan.as_ref()),
                row,
            )
            .await
    }

    fn row_id(row: &ListedRefund) -> RefundId {
        row.refund
    }
}
