//! In-memory booking views: the default in embedded mode, and the reference against which the Postgres views
//! are tested.

mod bookings;
mod by_showing;
mod directory;
mod lists;
mod pages;
mod seats;
mod shared_plans;
mod till;
mod waiting_fans;

use std::collections::{BTreeMap, BTreeSet};

use async_trait::async_trait;
use usher_events::demand::fan_steps;
use usher_events::event::Event;
use usher_events::halls::ShownNames;
use usher_events::ids::{
    BookingId, HoldId, OpeningId, PaymentReference, PlanName, RefundId, SeatId, ShowingId,
};
use usher_events::plan::{Plan, Showing};
use usher_events::reference::BookingReference;
use usher_halls::HallHistory;
use usher_log::Partition;
use usher_log::record::Offset;

use self::bookings::Bookings;
use self::shared_plans::PlanCache;
use super::{
    BookingFilter, BookingReader, BookingView, Change, GuestCounts, HallHistoryReader, HoldFilter, HoldView,
    RefundFilter, RefundView, SeatChanges, SeatCounts, SeatHistoryEntry, SeatMap, SettlementView,
    ShowingStock, StaffAction,
};
use crate::memory_store::{MemoryView, PartitionState};
use crate::page::{Page, Paging};
use crate::store::{AsOf, Batch, Checkpoint, PositionedEvent, StoreError, ViewError};

/// Booking views in memory. Cheap to clone.
pub type MemoryBookings = MemoryView<Bookings>;

impl PartitionState<Bookings> {
    fn apply(&mut self, located: &PositionedEvent, houses: &PlanCache) -> Result<(), StoreError> {
        let changes = Change::try_from_event(located)
            .map_err(|error| StoreError::Poison { offset: located.offset, reason: error.to_string() })?;
        let stated = &located.metadata();
        let changes_entry = matches!(
            *located.event,
            Event::OpeningScheduled(_)
                | Event::OpeningRescheduled(_)
                | Event::OpeningClosed(_)
                | Event::HallFactsStated(_)
        );
        if !changes.is_empty() || changes_entry {
            let opening = self.view_mut_or_default(&located.opening).ok_or(StoreError::Refused)?;
            opening
                .validate_changes(&changes)
                .map_err(|error| StoreError::Poison { offset: located.offset, reason: error.to_string() })?;
            opening.add_to_hall_history(located);
            let mut bumped = Vec::new();
            changes.into_iter().for_each(|change| opening.apply(change, located.offset, houses, &mut bumped));
            opening.add_to_till(located, stated);
            opening.brief.directory.apply(located);
        }

        for (ticket, step) in fan_steps(&located.demand_record(stated)) {
            if let Some(opening) = self.view_mut(&located.opening) {
                opening.apply_fan_step(ticket, &step);
            }
        }
        self.update_unclosed_openings(&located.opening, &located.event);
        Ok(())
    }
}

impl MemoryBookings {
    async fn apply_batch(&self, batch: &Batch) -> Result<(), StoreError> {
        let mut at = 0;
        loop {
            self.prepare_event(batch, at).await?;
            let apply = |state: &mut PartitionState<Bookings>, located: &PositionedEvent| {
                state.apply(located, &self.shared_data)
            };
            at = self.apply_until_blocked(batch, at, |_| false, apply)?;
            if at >= batch.events.len() {
                return Ok(());
            }
        }
    }
}

#[async_trait]
impl BookingReader for MemoryBookings {
    async fn showings(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Vec<Showing>>, ViewError> {
        self.read_summary(opening, partition, |summary| {
            summary
                .into_iter()
                .flat_map(|summary| &summary.showings)
                .map(|entry| entry.showing.clone())
                .collect()
        })
    }

    async fn showings_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ids: &[ShowingId],
    ) -> Result<AsOf<Vec<Showing>>, ViewError> {
        self.read_summary(opening, partition, |summary| {
            ids.iter().filter_map(|id| Some(summary?.showing_summary(id)?.showing.clone())).collect()
        })
    }

    async fn plan(
        &self,
        opening: &OpeningId,
        partition: Partition,
        plan: &PlanName,
    ) -> Result<AsOf<Option<Plan>>, ViewError> {
        let read = |bookings: &Bookings| bookings.houses.get(plan).map(|house| house.plan.clone());
        self.read_opening(opening, partition, |bookings| bookings.and_then(read)).await
    }

    async fn hall_names(
        &self,
        opening: &OpeningId,
        partition: Partition,
        plans: &[PlanName],
    ) -> Result<AsOf<BTreeMap<PlanName, String>>, ViewError> {
        self.read_opening(opening, partition, |bookings| {
            let name_of = |plan| Some(bookings?.houses.get(plan)?.plan.seating.name.clone());
            plans.iter().filter_map(|plan| Some((plan.clone(), name_of(plan)?))).collect()
        })
        .await
    }

    async fn seats(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<AsOf<Option<SeatMap>>, ViewError> {
        let read = |bookings: &Bookings| {
            let (seats, hall) = bookings.seats_and_hall(showing)?;
            let summary = bookings.brief.showing_summary(showing)?;
            Some(SeatMap {
                plan: summary.showing.plan.clone(),
                version: seats.version,
                set_aside: summary.set_aside,
                seats: seats.all_seats(hall),
            })
        };
        self.read_opening(opening, partition, |bookings| bookings.and_then(read)).await
    }

    async fn changes(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        since: u64,
    ) -> Result<AsOf<Option<SeatChanges>>, ViewError> {
        let read = |bookings: &Bookings| {
            let (seats, hall) = bookings.seats_and_hall(showing)?;
            let summary = bookings.brief.showing_summary(showing)?;
            (since <= seats.version).then(|| SeatChanges {
                plan: summary.showing.plan.clone(),
                version: seats.version,
                set_aside: summary.set_aside,
                seats: seats.changed_since(hall, since),
            })
        };
        self.read_opening(opening, partition, |bookings| bookings.and_then(read)).await
    }

    async fn counts(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<BTreeMap<ShowingId, SeatCounts>>, ViewError> {
        self.read_summary(opening, partition, |summary| {
            let showings = summary.into_iter().flat_map(|summary| &summary.showings);
            showings.map(|entry| (entry.showing.showing.clone(), entry.seat_counts())).collect()
        })
    }

    async fn counts_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: &[ShowingId],
    ) -> Result<AsOf<BTreeMap<ShowingId, SeatCounts>>, ViewError> {
        self.read_summary(opening, partition, |summary| {
            let found = showings.iter().filter_map(|showing| summary?.showing_summary(showing));
            found.map(|entry| (entry.showing.showing.clone(), entry.seat_counts())).collect()
        })
    }

    async fn hold_with_plan(
        &self,
        opening: &OpeningId,
        partition: Partition,
        hold: HoldId,
    ) -> Result<AsOf<Option<(HoldView, Option<PlanName>)>>, ViewError> {
        let read = |all: &Bookings| {
            let hold = all.holds.get(&hold)?;
            Some((hold.clone(), hold.former_plan.clone().or_else(|| all.brief.plan_of(&hold.showing))))
        };
        self.read_opening(opening, partition, |all| all.and_then(read)).await
    }

    async fn booking_with_plan(
        &self,
        opening: &OpeningId,
        partition: Partition,
        booking: BookingId,
    ) -> Result<AsOf<Option<(BookingView, Option<PlanName>)>>, ViewError> {
        let read = |all: &Bookings| {
            let booking = all.bookings.get(&booking)?;
            Some((booking.clone(), all.brief.plan_of(&booking.showing)))
        };
        self.read_opening(opening, partition, |all| all.and_then(read)).await
    }

    async fn booking_called(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reference: &BookingReference,
    ) -> Result<AsOf<Option<BookingView>>, ViewError> {
        let read = |bookings: &Bookings| bookings.booking_called(reference).cloned();
        self.read_opening(opening, partition, |bookings| bookings.and_then(read)).await
    }

    async fn bookings(
        &self,
        opening: &OpeningId,
        partition: Partition,
        filter: &BookingFilter,
        paging: Paging<BookingId>,
    ) -> Result<AsOf<Page<BookingView>>, ViewError> {
        self.read_opening(opening, partition, |all| pages::bookings(all, filter, paging)).await
    }

    async fn holds(
        &self,
        opening: &OpeningId,
        partition: Partition,
        filter: &HoldFilter,
        paging: Paging<HoldId>,
    ) -> Result<AsOf<Page<HoldView>>, ViewError> {
        self.read_opening(opening, partition, |all| pages::holds(all, filter, paging)).await
    }

    async fn refunds(
        &self,
        opening: &OpeningId,
        partition: Partition,
        filter: &RefundFilter,
        paging: Paging<RefundId>,
    ) -> Result<AsOf<Page<RefundView>>, ViewError> {
        self.read_opening(opening, partition, |all| pages::refunds(all, filter, paging)).await
    }

    async fn guests(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<BTreeMap<ShowingId, GuestCounts>>, ViewError> {
        let read = |all: Option<&Bookings>| {
            let counted = all.into_iter().flat_map(|all| all.guest_counts(0));
            counted.filter(|(_, guests)| guests.bookings > 0).collect()
        };
        self.read_opening(opening, partition, read).await
    }

    async fn changed_guests(
        &self,
        opening: &OpeningId,
        partition: Partition,
        from: Offset,
    ) -> Result<AsOf<BTreeMap<ShowingId, GuestCounts>>, ViewError> {
        let read = |all: Option<&Bookings>| all.map(|all| all.guest_counts(from)).unwrap_or_default();
        self.read_opening(opening, partition, read).await
    }

    async fn showing_stock(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: &[ShowingId],
    ) -> Result<AsOf<BTreeMap<ShowingId, ShowingStock>>, ViewError> {
        let read = |all: Option<&Bookings>| {
            showings.iter().filter_map(|showing| Some((showing.clone(), all?.stock_of(showing)?))).collect()
        };
        self.read_opening(opening, partition, read).await
    }

    async fn seat_steps(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        seat: &SeatId,
    ) -> Result<AsOf<Vec<SeatHistoryEntry>>, ViewError> {
        let read = |bookings: &Bookings| Some(bookings.seats_and_hall(showing)?.0.history_of(seat));
        self.read_opening(opening, partition, |bookings| bookings.and_then(read).unwrap_or_default()).await
    }

    async fn plan_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<AsOf<Option<PlanName>>, ViewError> {
        self.read_summary(opening, partition, |summary| summary?.plan_of(showing))
    }

    async fn shown_names(
        &self,
        opening: &OpeningId,
        partition: Partition,
        before: Offset,
    ) -> Result<AsOf<ShownNames>, ViewError> {
        self.read_summary(opening, partition, |summary| {
            let mut names = ShownNames::default();
            let stated = summary.into_iter().flat_map(|summary| &summary.shown_names);
            stated.take_while(|(offset, ..)| *offset < before).for_each(|(_, at, name)| names.set(name, *at));
            names
        })
    }

    async fn settlement(
        &self,
        opening: &OpeningId,
        partition: Partition,
        hold: HoldId,
        payment_reference: &PaymentReference,
    ) -> Result<AsOf<Option<SettlementView>>, ViewError> {
        let read =
            |bookings: &Bookings| bookings.settlements.get(&(hold, payment_reference.clone())).cloned();
        self.read_opening(opening, partition, |bookings| bookings.and_then(read)).await
    }

    async fn operated(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Vec<StaffAction>>, ViewError> {
        let read = |bookings: Option<&Bookings>| {
            bookings.into_iter().flat_map(|bookings| &bookings.operated).cloned().collect()
        };
        self.read_opening(opening, partition, read).await
    }

    async fn confirmed_by_visitors(
        &self,
        opening: &OpeningId,
        partition: Partition,
        bookings: &[BookingId],
    ) -> Result<BTreeSet<BookingId>, ViewError> {
        let read = |all: Option<&Bookings>| {
            let found = bookings.iter().filter_map(|id| all?.bookings.get(id));
            found.filter(|found| found.is_confirmed_by_visitor()).map(|found| found.booking).collect()
        };
        Ok(self.read_opening(opening, partition, read).await?.value)
    }

    async fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError> {
        self.current_checkpoint(partition)
    }
}

#[async_trait]
impl HallHistoryReader for MemoryBookings {
    async fn hall_history(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<HallHistory>, ViewError> {
        let read = |all: Option<&Bookings>| all.map(Bookings::hall_history).unwrap_or_default();
        self.read_opening(opening, partition, read).await
    }
}
