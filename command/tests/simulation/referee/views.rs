//! A view is a pure function of a prefix of the log: however the log was cut
//! into steps, it answers the same, and as the aggregate would.

use usher_events::event::Event;
use usher_events::states::HoldState;
use usher_log::record::StoredRecord;
use usher_opening::{Command, Resource};
use usher_projector::booking::BookingReader;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::judge::judge;
use usher_projector::queue::QueueReader;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::{Checkpoint, Store, ViewError};
use usher_rule_check::rule;

use super::Valid;
use crate::simulation::crowd::opening;
use crate::simulation::world::World;

/// Both views of the log.
struct Views {
    queues: MemoryQueues,
    bookings: MemoryBookings,
}

pub(super) fn check(world: &World, records: &[StoredRecord], valid: &[Valid<'_>]) -> Result<(), String> {
    let runtime = tokio::runtime::Builder::new_current_thread().build().map_err(|fault| fault.to_string())?;
    runtime.block_on(async {
        let whole = Views::of(records, records.len()).await?;
        let cut = Views::of(records, 1 + records.len() % 13).await?;
        let unreadable = |fault: ViewError| fault.to_string();
        for Valid { stored, event } in valid {
            let answers = whole.about(event).await.map_err(unreadable)?;
            let again = cut.about(event).await.map_err(unreadable)?;
            rule!(answers == again, "offset {}: a view answers {answers:?}, and {again:?}", stored.offset);
        }
        whole.agree_with(world, valid).await
    })
}

impl Views {
    /// Folds the log, `at_once` records in each step.
    async fn of(records: &[StoredRecord], at_once: usize) -> Result<Self, String> {
        let views = Self { queues: MemoryQueues::new(1), bookings: MemoryBookings::new(1) };
        let mut checkpoint = Checkpoint::default();
        for step in records.chunks(at_once) {
            let judged = judge(0, checkpoint, step);
            rule!(judged.poison.is_none(), "no view understands {:?}", judged.poison);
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

    /// What is answered about things that `event` made, and about all.
    async fn about(&self, event: &Event) -> Result<String, ViewError> {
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
                let mut answers = format!("{status:?} {acts:?}");
                for showing in &event.showings {
                    let seats = bookings.seats(opening, 0, &showing.showing).await?;
                    let version = seats.value.as_ref().map_or(0, |map| map.version);
                    let changes = bookings.changes(opening, 0, &showing.showing, version / 2).await?;
                    answers += &format!(" {seats:?} {changes:?}");
                }
                answers
            }
            _ => String::new(),
        })
    }

    /// What the views say of tickets and live holds is what their owner knows.
    async fn agree_with(&self, world: &World, valid: &[Valid<'_>]) -> Result<(), String> {
        let Some(chained) = world.owner().state().openings.get(&opening()) else { return Ok(()) };
        for Valid { event, .. } in valid {
            match &**event {
                Event::VisitorJoined(event) => {
                    let view = self.queues.ticket(&opening(), 0, &event.ticket).await;
                    let view = view.map_err(|fault| fault.to_string())?.value;
                    let view = view.map(|view| (view.state, view.number));
                    let known = chained.opening.queue().ticket(&event.ticket);
                    rule!(view == known, "{} is {known:?}, and {view:?} by the view", event.ticket);
                }
                Event::SeatsHeld(event) => {
                    let view = self.bookings.hold(&opening(), 0, event.hold).await;
                    let view = view.map_err(|fault| fault.to_string())?;
                    let release = Command::Release { hold: event.hold, ticket: event.ticket };
                    let Resource::Hold { state: HoldState::Live, seats, expires_at, .. } =
                        chained.opening.resource(&release)
                    else {
                        continue;
                    };
                    let told = view.value.map(|hold| (hold.seats, hold.expires_at.falls(view.takeover)));
                    let known = Some((seats, expires_at));
                    rule!(told == known, "hold {} is {known:?}, and {told:?} by the view", event.hold);
                }
                _ => {}
            }
        }
        Ok(())
    }
}
