//! Builds the table of the accuracy of wait estimates.

use usher_events::event::Event;
use usher_events::time::Timestamp;

use super::ColumnType::{Decimal, Time, Whole};
use super::times::MINUTE_MS;
use super::{Row, Table, ms_to_seconds};
use crate::history::History;

/// The length of the time buckets from which the admission rate of the last five minutes is computed.
const RATE_BUCKET_MS: i64 = 10_000;
const RATE_WINDOW_MS: i64 = 300_000;

/// Returns the rate of first admissions just before `minute`, as a count and a duration in milliseconds.
fn recent_admission_rate(history: &History, admission_times: &[i64], minute: i64) -> Option<(i64, i64)> {
    let began = history.acts.iter().filter(|act| {
        act.when.at.0 < minute && matches!(&*act.event, Event::OpeningOpened(_) | Event::OpeningResumed(_))
    });
    let began = began.map(|act| act.when.at.0.div_euclid(RATE_BUCKET_MS) * RATE_BUCKET_MS).max()?;
    let before = &admission_times[..admission_times.partition_point(|admitted_at| *admitted_at < minute)];
    let first = before
        [before.partition_point(|admitted_at| *admitted_at < began.max(minute - RATE_WINDOW_MS))..]
        .first()?;
    let from = first.div_euclid(RATE_BUCKET_MS) * RATE_BUCKET_MS + RATE_BUCKET_MS;
    let called = before.len() - before.partition_point(|admitted_at| *admitted_at < from);
    (called > 0).then_some((i64::try_from(called).ok()?, minute - from))
}

pub(super) fn estimates_table(history: &History) -> Table<'_> {
    let opened = history.began_at();
    let called = |(visitor, waited): (&crate::history::Visitor, Option<i64>)| {
        Some((visitor.joined.at.0, visitor.joined.at.max(opened).0 + waited?))
    };
    let mut visitors: Vec<(i64, i64)> =
        history.visitors.iter().zip(history.admission_waits_ms()).filter_map(called).collect();
    visitors.sort_unstable_by_key(|(_, admitted_at)| *admitted_at);
    let admission_times: Vec<i64> = visitors.iter().map(|(_, admitted_at)| *admitted_at).collect();

    let first = opened.0.div_euclid(MINUTE_MS) * MINUTE_MS + MINUTE_MS;
    let has_opened = history.acts.iter().any(|act| matches!(&*act.event, Event::OpeningOpened(_)));
    let last = admission_times.last().copied().filter(|_| has_opened).unwrap_or(i64::MIN);

    let mut rows: Vec<Row> = Vec::new();
    for minute in (first..=last).step_by(MINUTE_MS as usize) {
        let Some((called, ms)) = recent_admission_rate(history, &admission_times, minute) else { continue };
        let waiting: Vec<i64> = visitors
            [admission_times.partition_point(|admitted_at| *admitted_at < minute)..]
            .iter()
            .filter(|(joined, _)| *joined < minute)
            .map(|(_, admitted_at)| *admitted_at)
            .collect();

        let mut sampled_positions: Vec<usize> =
            (1..=3).map(|part| (waiting.len() * part).div_ceil(4)).collect();
        sampled_positions.dedup();
        for nth in sampled_positions.into_iter().filter(|nth| *nth > 0) {
            #[allow(clippy::cast_precision_loss, reason = "queue positions are far below 2^52")]
            let expected = (nth as i64 * ms) as f64 / 1_000.0 / called as f64;
            let waited = ms_to_seconds(waiting[nth - 1] - minute);
            rows.push(vec![Timestamp(minute).into(), (nth - 1).into(), expected.into(), waited.into()]);
        }
    }

    let columns = &[("minute", Time), ("ahead", Whole), ("expected_s", Decimal), ("waited_s", Decimal)];
    Table::new(history, "estimates_v1", columns, rows.into_iter())
}
