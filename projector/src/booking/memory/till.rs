//! Keeps the till of an opening in memory.

use std::ops::RangeInclusive;

use async_trait::async_trait;
use usher_events::calendar::BusinessDay;
use usher_events::ids::{OpeningId, PlanName, RefundId, SeatId, ShowingId};
use usher_events::metadata::Metadata;
use usher_events::plan::Money;
use usher_events::prices::Fares;
use usher_events::till::{SaleFacts, ShowingPayment, TillLine, Venue};
use usher_log::Partition;

use super::super::BookingView;
use super::super::payments::refund_payment_place;
use super::MemoryBookings;
use super::bookings::Bookings;
use crate::store::{AsOf, Checkpoint, PositionedEvent, ViewError};
use crate::till::TillReader;

impl Bookings {
    /// Adds the money that an event moves. Its other changes must have been applied.
    pub(super) fn add_to_till(&mut self, located: &PositionedEvent, stated: &Metadata) {
        for entry in located.ledger() {
            let line = TillLine::of(&entry, located.event.at(), located.by_visitor, stated.method, &*self);
            self.brief.key_till.extend(line.as_ref().and_then(|line| line.by_key(&entry)));
            self.brief.till.extend(line);
        }
    }

    fn total_in_plan(&self, plan: &PlanName, seats: &[SeatId], fares: &Fares) -> Option<Money> {
        self.houses.get(plan)?.named_hall().total(seats, fares)
    }
}

impl SaleFacts for Bookings {
    fn venue(&self, showing: &ShowingId) -> Option<Venue> {
        Some(Venue::from(&self.brief.showing_summary(showing)?.showing))
    }

    fn total(&self, showing: &ShowingId, seats: &[SeatId], fares: &Fares) -> Option<Money> {
        self.total_in_plan(&self.brief.plan_of(showing)?, seats, fares)
    }

    fn refunded_payment(&self, refund: RefundId) -> Option<ShowingPayment> {
        let refund = self.refund_views(Some(refund)).next()?;
        let place = refund_payment_place(&refund, |booking| {
            self.bookings.get(booking).is_some_and(BookingView::is_confirmed_by_visitor)
        });
        let plan = refund.former_plan.or_else(|| self.brief.plan_of(&refund.showing))?;
        let amount = self.total_in_plan(&plan, &refund.seats, &refund.fares);
        Some(ShowingPayment { showing: refund.showing, place, amount })
    }
}

#[async_trait]
impl TillReader for MemoryBookings {
    async fn till(
        &self,
        openings: &[OpeningId],
        partition: Partition,
        days: &RangeInclusive<BusinessDay>,
    ) -> Result<AsOf<Vec<(OpeningId, TillLine)>>, ViewError> {
        let Checkpoint { position, takeover, .. } = self.current_checkpoint(partition)?;
        let mut lines = Vec::new();
        for opening in openings {
            self.read_summary(opening, partition, |summary| {
                let all = summary.into_iter().flat_map(|summary| summary.till.lines());
                lines.extend(
                    all.filter(|line| days.contains(&line.day)).map(|line| (opening.clone(), line.clone())),
                );
            })?;
        }
        Ok(AsOf { position, takeover, value: lines })
    }

    async fn till_openings(
        &self,
        partition: Partition,
        days: &RangeInclusive<BusinessDay>,
    ) -> Result<AsOf<Vec<OpeningId>>, ViewError> {
        self.openings_where(partition, |summary| {
            let latest_first = summary.till.lines().iter().rev();
            latest_first.take_while(|line| line.day >= *days.start()).any(|line| line.day <= *days.end())
        })
    }
}
