//! Counts, in memory, the fans who wait for each venue, and the seats that they want.

use async_trait::async_trait;
use usher_events::demand::{Fan, FanOutcome, FanStep, Waiting, WaitingFans};
use usher_events::ids::{OpeningId, Ticket};
use usher_events::venues::name_key;
use usher_log::Partition;

use super::MemoryBookings;
use super::bookings::Bookings;
use crate::demand::DemandReader;
use crate::store::{AsOf, ViewError};

impl Bookings {
    pub(super) fn apply_fan_step(&mut self, ticket: Ticket, step: &FanStep<'_>) {
        let mut fan = self.fans.get(&ticket).cloned().unwrap_or_default();
        self.fans.remove(&ticket);

        self.count_if_waiting(&fan, -1);
        fan.apply(step, |showing| {
            self.brief.showing_summary(showing)?.showing.venue.as_deref().map(name_key)
        });
        self.count_if_waiting(&fan, 1);

        // A fan who has booked or left never waits again.
        if fan != Fan::default() && matches!(fan.outcome(), FanOutcome::AskedToWait | FanOutcome::Queuing) {
            self.fans.insert(step.ticket_after(ticket), fan);
        }
    }

    fn count_if_waiting(&mut self, fan: &Fan, change: i64) {
        if fan.outcome() != FanOutcome::AskedToWait {
            return;
        }

        let before = self.brief.waiting_fans.remove(&fan.venue()).unwrap_or_default();
        let after = Waiting {
            fans: before.fans.saturating_add_signed(change),
            seats: before.seats.saturating_add_signed(change * i64::from(fan.seats_wanted())),
        };
        if after.fans > 0 {
            self.brief.waiting_fans.insert(fan.venue(), after);
        }
    }
}

#[async_trait]
impl DemandReader for MemoryBookings {
    async fn waiting_fans(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Option<WaitingFans>>, ViewError> {
        self.read_summary(opening, partition, |summary| summary.map(|it| it.waiting_fans.clone()))
    }
}
