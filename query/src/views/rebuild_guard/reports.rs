//! Notices that no projector reports the log's end any more. The views may then be behind without it showing.

use std::collections::BTreeMap;

use usher_events::time::Timestamp;
use usher_projector::progress::Progress;

use super::STALL_THRESHOLD;

/// When a projector last reported one partition's end. Projectors do so every second, even if the log is idle.
#[derive(Debug, Default)]
pub(super) struct EndReports {
    /// The time on each projection's last report, by its projector's clock.
    stamps: BTreeMap<String, Timestamp>,
    /// When the last report arrived, by this process's clock.
    received_at: Option<Timestamp>,
}

impl EndReports {
    /// Records the reports in `progress`, and returns whether the next one is overdue.
    pub(super) fn record(&mut self, progress: &[Progress], now: Timestamp) -> bool {
        for Progress { projection, end, .. } in progress {
            let Some(end) = end else { continue };
            // Any change is a new report, whatever the projector's clock says. Only the age of the first report has
            // to be taken from that clock.
            let received_at = match self.stamps.insert(projection.clone(), end.at) {
                Some(previous) if previous == end.at => continue,
                Some(_) => now,
                None => end.at,
            };
            self.received_at = self.received_at.max(Some(received_at));
        }

        let received_at = self.received_at.unwrap_or(now).min(now);
        self.received_at = Some(received_at);
        i128::from(now.ms_since(received_at)) >= STALL_THRESHOLD.as_millis().cast_signed()
    }
}

#[cfg(test)]
mod tests {
    use usher_projector::progress::EndOffset;

    use super::*;

    /// Returns whether a report is overdue after each poll of (the projector's second, this process's second).
    fn is_overdue_after_each<const N: usize>(polls: [(i64, i64); N]) -> [bool; N] {
        let mut reports = EndReports::default();
        polls.map(|(reported_s, now_s)| {
            let end = Some(EndOffset { offset: 7, at: Timestamp(reported_s * 1_000) });
            let progress = Progress { projection: "queue".to_owned(), position: 7, end };
            reports.record(&[progress], Timestamp(now_s * 1_000))
        })
    }

    #[test]
    fn report_is_overdue_after_30_seconds_until_the_next_one() {
        let polls = [(100, 100), (100, 129), (100, 130), (200, 200)];
        assert_eq!(is_overdue_after_each(polls), [false, false, true, false]);
    }

    #[test]
    fn new_process_notices_at_once_that_the_projectors_stopped_long_ago() {
        assert_eq!(is_overdue_after_each([(100, 500), (100, 501)]), [true, true]);
    }

    #[test]
    fn reports_of_an_idle_log_count_whatever_the_projectors_clock_says() {
        assert_eq!(is_overdue_after_each([(500, 500), (140, 540), (180, 580)]), [false; 3]);
        assert_eq!(is_overdue_after_each([(100, 500), (101, 501), (141, 541)]), [true, false, false]);
        assert_eq!(is_overdue_after_each([(900, 500), (940, 540), (940, 570)]), [false, false, true]);
    }
}
