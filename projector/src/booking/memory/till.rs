//! Keeps the till of an opening in memory.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use async_trait::async_trait;
use usher_events::calendar::BusinessDay;
use usher_events::ids::{OpeningId, PlanName, RefundId, SeatId, ShowingId};
use usher_events::metadata::Metadata;
use usher_events::plan::Money;
use usher_events::prices::Fares;
use usher_events::till::{SaleFacts, ShowingPayment, TillLine, Venue};
use usher_events::venues::name_key;
use usher_log::Partition;
use usher_log::record::Offset;

use super::super::BookingView;
use super::super::payments::refund_payment_place;
use super::MemoryBookings;
use super::bookings::Bookings;
use crate::store::{AsOf, PositionedEvent, ViewError};
use crate::till::{TillReader, TillSource};

impl Bookings {
    /// Adds the money that an event moves. Its other changes must have been applied.
    pub(super) fn add_to_till(&mut self, located: &PositionedEvent, stated: &Metadata) {
        for entry in located.ledger() {
            let line = TillLine::of(&entry, located.event.at(), located.by_visitor, stated, &*self);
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

/// Returns the part of `lines`, which are sorted by `day_of`, that is on `days`.
pub(super) fn on_days<'a, Line>(
    lines: &'a [Line],
    days: &RangeInclusive<BusinessDay>,
    day_of: impl Fn(&Line) -> BusinessDay,
) -> &'a [Line] {
    let from_first = &lines[lines.partition_point(|line| day_of(line) < *days.start())..];
    &from_first[..from_first.partition_point(|line| day_of(line) <= *days.end())]
}

#[async_trait]
impl TillReader for MemoryBookings {
    async fn till(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Vec<TillLine>>, ViewError> {
        self.read_summary(opening, partition, |summary| {
            summary.map(|summary| summary.till.lines().to_vec()).unwrap_or_default()
        })
    }

    async fn till_positions(&self, _: u32) -> Result<Vec<Offset>, ViewError> {
        Ok(self.partition_positions().map(|(_, position)| position).collect())
    }

    async fn till_sources(
        &self,
        days: &RangeInclusive<BusinessDay>,
        venue_key: Option<&str>,
    ) -> Result<BTreeSet<TillSource>, ViewError> {
        let mut sources = BTreeSet::new();
        self.for_each_summary(None, |opening, summary| {
            let lines = on_days(summary.till.lines(), days, |line| line.day);
            sources.extend(lines.iter().map(|line| TillSource::of(opening, line)));
        })?;

        sources.retain(|source| venue_key.is_none_or(|key| key == name_key(&source.venue)));
        Ok(sources)
    }

    async fn till_lines(
        &self,
        days: &RangeInclusive<BusinessDay>,
        venues: &BTreeSet<String>,
    ) -> Result<Vec<(OpeningId, TillLine)>, ViewError> {
        let is_wanted = |line: &&TillLine| venues.contains(line.venue.as_deref().unwrap_or_default());
        let mut found = Vec::new();
        self.for_each_summary(None, |opening, summary| {
            let lines = on_days(summary.till.lines(), days, |line| line.day);
            found.extend(lines.iter().filter(is_wanted).map(|line| (opening.clone(), line.clone())));
        })?;
        Ok(found)
    }
}
