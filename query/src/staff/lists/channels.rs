//! What each sales channel has sold, for an opening's report.

use std::collections::BTreeMap;

use serde::Serialize;
use usher_events::ids::OpeningId;
use usher_events::plan::Money;
use usher_projector::page::Paging;
use usher_projector::store::ViewError;
use utoipa::ToSchema;

use super::bookings::BookingList;
use super::{EXPORT_PAGE_SIZE, StaffList, cursor};
use crate::state::QueryState;

/// A sales channel's bookings that have not been cancelled.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct ChannelSales {
    /// The name of the channel's API key.
    #[schema(example = "kiosk-1")]
    channel: String,
    #[schema(example = 31)]
    bookings: u64,
    /// The number of seats.
    #[schema(example = 64)]
    sold: u64,
    /// The amounts of the bookings that have one, for each currency.
    revenue: Vec<Money>,
}

impl ChannelSales {
    fn add_booking(&mut self, seat_count: usize, amount: Option<Money>) {
        self.bookings += 1;
        self.sold += seat_count as u64;
        let Some(amount) = amount else { return };
        match self.revenue.iter_mut().find(|sum| sum.currency == amount.currency) {
            Some(sum) => sum.amount = sum.amount.saturating_add(amount.amount),
            None => self.revenue.push(amount),
        }
    }
}

/// Returns the sales of each channel, ordered by name.
pub(crate) async fn channel_sales(
    state: &QueryState,
    opening: &OpeningId,
) -> Result<Vec<ChannelSales>, ViewError> {
    let mut by_name = BTreeMap::<String, ChannelSales>::new();
    let (list, mut next) = (BookingList::for_channels(), Some(Paging::first(EXPORT_PAGE_SIZE)));
    while let Some(paging) = next {
        let page = list.read_page(state, opening, paging).await?.value;
        next = cursor::next::<BookingList>(&page, paging);
        for row in page.rows {
            if let Some(name) = row.channel {
                by_name.entry(name).or_default().add_booking(row.seated.seats.len(), row.seated.amount);
            }
        }
    }
    Ok(by_name.into_iter().map(|(channel, sales)| ChannelSales { channel, ..sales }).collect())
}
