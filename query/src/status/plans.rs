//! The summary of a plan that the status document needs. Plans are immutable, so each is read only once.

use std::collections::BTreeMap;
use std::sync::Arc;

use usher_events::ids::{OpeningId, PlanName, SeatId};
use usher_events::plan::{Plan, SeatKind};
use usher_http::problem::Problem;
use usher_log::Partition;

use crate::state::{QueryState, view_unavailable};
use crate::status::halls::count_booking_view_read;
use crate::views::cache::{Cached, Freshness};

#[derive(Debug, Default)]
pub(crate) struct PlanSummary {
    /// `None` if the booking view does not have the plan.
    pub(crate) hall_name: Option<String>,
    pub(crate) seat_count: usize,
    /// The house, wheelchair and companion seats.
    pub(crate) reserved_seats: BTreeMap<SeatId, SeatKind>,
}

impl From<Plan> for PlanSummary {
    fn from(plan: Plan) -> Self {
        let seat_count = plan.seating.seats().count();
        let kinds = plan.details.kinds.into_iter().filter(|(_, kind)| *kind != SeatKind::RestrictedView);
        Self { hall_name: Some(plan.seating.name), seat_count, reserved_seats: kinds.collect() }
    }
}

impl QueryState {
    pub(crate) async fn plan_summary(
        &self,
        opening: &OpeningId,
        partition: Partition,
        plan: &PlanName,
    ) -> Result<Arc<PlanSummary>, Problem> {
        let read = |cached: Option<Arc<Cached<Arc<PlanSummary>>>>| async move {
            if let Some(cached) = cached.filter(|cached| cached.value.hall_name.is_some()) {
                return Ok((Arc::clone(&cached.value), cached.position));
            }
            count_booking_view_read("plan");
            let found = self.bookings.plan(opening, partition, plan).await.map_err(view_unavailable)?;
            Ok::<_, Problem>((
                Arc::new(found.value.map(PlanSummary::from).unwrap_or_default()),
                found.position,
            ))
        };
        let cached = self.plan_summaries.get(opening, plan.clone(), Freshness::at_least(0), read).await?;
        Ok(Arc::clone(&cached.value))
    }
}
