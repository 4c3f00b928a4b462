//! Checks that a view is a pure function of a log prefix: its results do not depend on how the log was
//! batched, and they match the aggregate.

use usher_events::event::{Event, TicketState};
use usher_events::states::HoldState;
use usher_log::record::StoredRecord;
use usher_opening::{Command, CommandResult};
use usher_projector::booking::BookingReader;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::queue::QueueReader;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::{Checkpoint, Store, ViewError};
use usher_projector::validation::validate_records;
use usher_testing::rule;

use super::ValidRecord;
use crate::simulation::crowd::opening;
use crate::simulation::world::World;

/// The queue and booking views, built from the log.
struct Views {
    queues: MemoryQueues,
    bookings: MemoryBookings,
}

pub(super) fn check_views(
    world: &World,
    records: &[StoredRecord],
    valid: &[ValidRecord<'_>],
) -> Result<(), String> {
    let runtime = tokio::runtime::Builder::new_current_thread().build().map_err(|fault| fault.to_string())?;
    runtime.block_on(async {
        let whole = Views::from_records(records, records.len()).await?;
        let batched = Views::from_records(records, 1 + records.len() % 13).await?;
        let to_message = |fault: ViewError| fault.to_string();
        for ValidRecord { stored, event } in valid {
            let results = whole.query_for_event(event).await.map_err(to_message)?;
            let again = batched.query_for_event(event).await.map_err(to_message)?;
            rule!(
                results == again,
                "offset {}: the views depend on the batch size: {results:?} versus {again:?}",
                stored.offset
            );
        }
        whole.check_against_owner(world, valid).await
    })
}

impl Views {
    /// Builds the views by folding the log in batches of `batch_size` records.
    async fn from_records(records: &[StoredRecord], batch_size: usize) -> Result<Self, String> {
        let views = Self { queues: MemoryQueues::new(1), bookings: MemoryBookings::new(1) };
        let mut checkpoint = Checkpoint::default();
        for step in records.chunks(batch_size) {
            let judged = validate_records(0, checkpoint, step);
            rule!(judged.poison.is_none(), "the projector rejected a record: {:?}", judged.poison);
            for store in [&views.queues as &dyn Store, &views.bookings] {
                store
                    .apply(&judged.batch)
                    .await
                    .map_err(|fault| format!("{}: {fault}", store.projection()))?;
            }
            checkpoint = judged.batch.to;
        }
        Ok(views)
    }

    /// Queries the views for whatever `event` created, and formats the results for comparison.
    async fn query_for_event(&self, event: &Event) -> Result<String, ViewError> {
        let (opening, queues, bookings) = (&opening(), &self.queues, &self.bookings);
        Ok(match event {
            Event::VisitorJoined(event) => format!("{:?}", queues.ticket(opening, 0, &event.ticket).await?),
            Event::SeatsHeld(event) => format!("{:?}", bookings.hold(opening, 0, event.hold).await?),
            Event::BookingConfirmed(event) => {
                format!("{:?}", bookings.booking(opening, 0, event.booking).await?)
            }
            Event::RefundDue(event) => {
                let settled = bookings.settlement(opening, 0, event.hold, &event.payment_reference).await?;
                format!("{settled:?}")
            }
            Event::DrawHeld(_) => format!("{:?}", queues.order(opening).await?),
            Event::OpeningScheduled(event) => {
                let (status, acts) = (queues.status(opening, 0).await?, bookings.operated(opening, 0).await?);
                let mut results = format!("{status:?} {acts:?}");
                for showing in &event.showings {
                    let seats = bookings.seats(opening, 0, &showing.showing).await?;
                    let version = seats.value.as_ref().map_or(0, |map| map.version);
                    let changes = bookings.changes(opening, 0, &showing.showing, version / 2).await?;
                    results += &format!(" {seats:?} {changes:?}");
                }
                results
            }
            _ => String::new(),
        })
    }

    /// Checks that the views' tickets and live holds match the owner's state.
    async fn check_against_owner(&self, world: &World, valid: &[ValidRecord<'_>]) -> Result<(), String> {
        let Some(chained) = world.owner().state().openings.get(&opening()) else { return Ok(()) };
        for ValidRecord { event, .. } in valid {
            match &**event {
                Event::VisitorJoined(event) => {
                    let view = self.queues.ticket(&opening(), 0, &event.ticket).await;
                    let view = view.map_err(|fault| fault.to_string())?.value;
                    let view = view.map(|view| {
                        (if view.waits_for_venue { TicketState::Waiting } else { view.state }, view.number)
                    });
                    let known = chained.opening.queue().ticket(&event.ticket);
                    rule!(
                        view == known,
                        "ticket {} is {known:?} in the owner's state, but {view:?} in the view",
                        event.ticket
                    );
                }
                Event::SeatsHeld(event) => {
                    let view = self.bookings.hold(&opening(), 0, event.hold).await;
                    let view = view.map_err(|fault| fault.to_string())?;
                    let release = Command::Release { hold: event.hold, ticket: event.ticket };
                    let CommandResult::Hold { state: HoldState::Live, seats, expires_at, .. } =
                        chained.opening.resource(&release)
                    else {
                        continue;
                    };
                    let viewed =
                        view.value.map(|hold| (hold.seats, hold.expires_at.effective_at(view.takeover)));
                    let known = Some((seats, expires_at));
                    rule!(
                        viewed == known,
                        "hold {} is {known:?} in the owner's state, but {viewed:?} in the view",
                        event.hold
                    );
                }
                _ => {}
            }
        }
        Ok(())
    }
}
