//! The parts of a report that are counted over all of an opening's visitors, sales and refunds. All requests share them.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;
use usher_events::ids::OpeningId;
use usher_http::problem::Problem;
use usher_log::record::Offset;
use usher_projector::booking::{RefundFilter, RefundState};
use usher_projector::history::OpeningFunnel;
use usher_projector::page::Paging;
use usher_projector::store::{AsOf, ViewError};

use crate::state::QueryState;
use crate::views::cache::{Cached, Freshness};

/// Counts are reused for this many times as long as they took, so that a full house keeps Postgres busy for only a
/// small share of the time, and a small sale's report stays current.
const REUSE_FACTOR: u32 = 20;
const MAX_AGE: Duration = Duration::from_secs(10);

#[derive(Debug)]
pub(crate) struct ReportCounts {
    pub(super) course: OpeningFunnel,
    pub(super) refunds_due: u64,
    pub(super) refunds_paid: u64,
    reusable_for: Duration,
}

impl QueryState {
    pub(super) async fn report_counts(
        &self,
        opening: &OpeningId,
        at_least: Offset,
    ) -> Result<Arc<Cached<ReportCounts>>, Problem> {
        let max_staleness =
            self.reports.peek(opening, &()).map_or(Duration::ZERO, |it| it.value.reusable_for);
        let freshness = Freshness { at_least, max_staleness };
        let read = || async move {
            let cached = self.reports.get(opening, (), freshness, |_| self.count_for_report(opening)).await?;
            Ok(AsOf { position: cached.position, takeover: None, value: cached })
        };

        Ok(self.poll_until_position("analytics", self.partition_of(opening), at_least, read).await?.value)
    }

    async fn count_for_report(&self, opening: &OpeningId) -> Result<(ReportCounts, Offset), ViewError> {
        let started_at = Instant::now();
        let course = self.histories.course(opening, self.partition_of(opening)).await?;
        // Subtract instead of counting each state, so that a refund that is paid between the reads counts once.
        let paid = self.count_refunds(opening, Some(RefundState::Paid)).await?;
        let all = self.count_refunds(opening, None).await?;

        let counts = ReportCounts {
            course: course.value,
            refunds_due: all.value.saturating_sub(paid.value),
            refunds_paid: paid.value,
            reusable_for: MAX_AGE.min(started_at.elapsed() * REUSE_FACTOR),
        };
        Ok((counts, course.position.min(paid.position)))
    }

    async fn count_refunds(
        &self,
        opening: &OpeningId,
        state: Option<RefundState>,
    ) -> Result<AsOf<u64>, ViewError> {
        let filter = RefundFilter { state, ..RefundFilter::default() };
        let found =
            self.bookings.refunds(opening, self.partition_of(opening), &filter, Paging::first(1)).await?;
        Ok(found.map(|page| page.total.unwrap_or(0)))
    }
}
