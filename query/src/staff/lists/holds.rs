//! The staff list of current and past holds.

use serde::{Deserialize, Serialize};
use usher_events::ids::{BookingId, HoldId, OpeningId, SeatId, ShowingId, Ticket};
use usher_events::states::HoldState;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::auth::Right;
use usher_log::record::Offset;
use usher_projector::booking::{CommonFilter, HoldFilter, HoldView};
use usher_projector::page::Paging;
use utoipa::{IntoParams, ToSchema};

use super::seat_details::PricedSeats;
use super::{Column, LastChange, ListedShowings, PageResult, StaffList};
use crate::staff::spreadsheet::{format_cell, format_time_cell};
use crate::state::QueryState;

/// Hold filters.
#[derive(Debug, Default, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct HoldList {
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
    state: Option<HoldState>,
}

/// A hold in a list.
#[derive(Serialize, ToSchema)]
pub(crate) struct ListedHold {
    #[schema(value_type = uuid::Uuid)]
    hold: HoldId,
    /// The hold's state.
    state: HoldState,
    /// The owner's queue ticket; all zeros for the house.
    #[schema(value_type = String, example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: Ticket,
    /// The sales channel that made the sale. Omitted for other sales.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "kiosk-1")]
    channel: Option<String>,
    #[serde(skip)]
    changed: Offset,
    #[serde(flatten)]
    seated: PricedSeats,
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:15:00Z")]
    expires_at: Timestamp,
    /// The payment deadline. Present only while a slow payment keeps the hold alive beyond the visit.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-03-02T11:00:00Z")]
    pay_by: Option<Timestamp>,
    /// The booking that the hold became; null if it was not booked.
    #[schema(value_type = Option<uuid::Uuid>, required = true, example = json!(null))]
    booking: Option<BookingId>,
}

impl HoldList {
    /// Returns a filter for the live hold that has this seat.
    pub(crate) fn for_seat(showing: &ShowingId, seat: &SeatId) -> Self {
        Self {
            showing: Some(showing.clone()),
            seat: Some(seat.clone()),
            state: Some(HoldState::Live),
            ticket: None,
        }
    }
}

impl StaffList for HoldList {
    type Id = HoldId;
    type Row = ListedHold;
    const FILE_STEM: &'static str = "holds";
    const COLUMNS: &'static [Column<ListedHold>] = &[
        ("seats", |row, _| row.seated.seat_labels()),
        ("showing", |row, _| format_cell(&row.seated.showing)),
        ("title", |row, _| row.seated.title.clone()),
        ("state", |row, _| format_cell(&row.state)),
        ("amount", |row, decimal| row.seated.amount_cell(decimal)),
        ("currency", |row, _| row.seated.currency()),
        ("expires_at", |row, _| format_time_cell(Some(row.expires_at))),
        ("ticket", |row, _| format_cell(&row.ticket)),
        ("hold", |row, _| format_cell(&row.hold)),
        ("booking", |row, _| format_cell(&row.booking)),
        ("ticket_types", |row, _| row.seated.ticket_types()),
        ("channel", |row, _| format_cell(&row.channel)),
    ];
    const LAST_CHANGE: Option<LastChange<ListedHold>> = Some(|row| row.changed);
    const RIGHT_BY_VENUE: Option<Right> = Some(Right::See);

    async fn read_page(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        showings: ListedShowings<'_>,
        paging: Paging<HoldId>,
    ) -> PageResult<ListedHold> {
        let about = CommonFilter {
            showing: self.showing.clone(),
            showings: showings.cloned(),
            ticket: self.ticket,
            seat: self.seat.clone(),
        };
        let filter = HoldFilter { about, state: self.state };
        let partition = state.partition_of(opening);
        let read_page = || state.bookings.holds(opening, partition, &filter, paging);

        let row = |view: HoldView, seated, takeover| {
            let HoldView { hold, state, ticket, booking, changed, .. } = view;
            let expires_at = view.deadline(takeover);
            let pay_by = view.pay_by(takeover);
            ListedHold {
                hold,
                state,
                ticket,
                channel: ticket.channel(),
                changed,
                seated,
                expires_at,
                pay_by,
                booking,
            }
        };

        state
            .with_priced_seats(
                opening,
                self.showing.as_ref(),
                read_page,
                |view| (&view.showing, &view.seats, &view.fares, view.former_plan.as_ref()),
                row,
            )
            .await
    }

    fn owner_filter(&mut self) -> Option<&mut Option<Ticket>> {
        Some(&mut self.ticket)
    }

    fn showing_filter(&self) -> Option<&ShowingId> {
        self.showing.as_ref()
    }

    fn row_id(row: &ListedHold) -> HoldId {
        row.hold
    }
}
