//! Builds the tables of sales by category, of an opening's summary figures, and of the accuracy of wait
//! estimates.

use std::collections::BTreeMap;

use usher_events::event::Event;
use usher_events::time::Timestamp;

use super::ColumnType::{Decimal, Text, Time, Whole};
use super::times::{MINUTE_MS, percentile};
use super::{Cell, Row, Table, json_cell, ms_to_seconds, seats};
use crate::history::History;

/// The length of the time buckets from which the admission rate of the last five minutes is computed.
const RATE_BUCKET_MS: i64 = 10_000;
const RATE_WINDOW_MS: i64 = 300_000;

/// Numbers of booked and cancelled seats, by showing index, category and minute.
type SalesByMinute = BTreeMap<(u32, String, i64), (i64, i64)>;

/// Returns each change in sold seats, in time order, as time, showing, seat, and +1 for a visitor's booking
/// or -1 for its cancellation.
fn sold_seat_changes(history: &History) -> Vec<(crate::history::EventTime, u32, u32, i64)> {
    let mut sold = Vec::new();
    for booking in &history.sales.bookings {
        let hold = history.sales.hold_by_index(booking.hold);
        if hold.is_house() {
            continue;
        }
        sold.extend(booking.seats.iter().map(|seat| (booking.when, hold.showing, *seat, 1)));
        for cancelled in &booking.cancelled {
            sold.extend(cancelled.seats.iter().map(|seat| (cancelled.when, hold.showing, *seat, -1)));
        }
    }
    sold.sort_by_key(|(when, ..)| *when);
    sold
}

/// Returns the net number of seats that booking moves added, by showing, category and minute.
fn net_moves_by_minute(history: &History) -> BTreeMap<(u32, String, i64), i64> {
    let mut moved = BTreeMap::new();
    for booking in &history.sales.bookings {
        let hold = history.sales.hold_by_index(booking.hold);
        for stay in booking.stays.iter().filter(|_| !hold.is_house()) {
            let came = (stay.from != booking.when).then_some((stay.from, 1));
            let went = stay
                .until
                .filter(|(_, how)| *how == crate::history::SeatLossReason::Moved)
                .map(|(when, _)| (when, -1));
            for (when, more) in came.into_iter().chain(went) {
                let category = seats::seat_category(history, hold.showing, stay.seat);
                let minute = when.at.0.div_euclid(MINUTE_MS) * MINUTE_MS;
                *moved.entry((hold.showing, category, minute)).or_default() += more;
            }
        }
    }
    moved.retain(|_, more| *more != 0);
    moved
}

pub(super) fn sell_through_table(history: &History) -> Table<'_> {
    let mut minutes = SalesByMinute::new();
    for (when, showing, seat, change) in sold_seat_changes(history) {
        let minute = when.at.0.div_euclid(MINUTE_MS) * MINUTE_MS;
        let (booked, cancelled) =
            minutes.entry((showing, seats::seat_category(history, showing, seat), minute)).or_default();
        *if change > 0 { booked } else { cancelled } += 1;
    }

    let moved = net_moves_by_minute(history);
    for key in moved.keys() {
        minutes.entry(key.clone()).or_default();
    }

    let mut for_sale: BTreeMap<(u32, String), i64> = BTreeMap::new();
    for ((showing, category, _), (seats, ..)) in seats::sales_by_category(history) {
        *for_sale.entry((showing, category)).or_default() += seats;
    }

    let mut total: BTreeMap<(u32, String), i64> = BTreeMap::new();
    let row = move |((at, category, minute), (booked, cancelled)): ((u32, String, i64), (i64, i64))| {
        let kind = (at, category);
        let sold = total.entry(kind.clone()).or_default();
        *sold += booked - cancelled + moved.get(&(at, kind.1.clone(), minute)).unwrap_or(&0);
        let row: Row = vec![
            history.halls.showing_at(at).map(|shown| shown.showing.showing.as_str()).into(),
            kind.1.clone().into(),
            Timestamp(minute).into(),
            booked.into(),
            cancelled.into(),
            (*sold).into(),
            for_sale.get(&kind).copied().unwrap_or(0).into(),
        ];
        row
    };

    let columns = &[
        ("showing", Text),
        ("category", Text),
        ("minute", Time),
        ("booked", Whole),
        ("cancelled", Whole),
        ("sold", Whole),
        ("seats", Whole),
    ];
    Table::new(history, "sell_through_v2", columns, minutes.into_iter().map(row))
}

/// Returns the total time that the opening was paused, in milliseconds, and the number of policy changes.
fn paused_ms_and_policy_changes(history: &History) -> (i64, usize) {
    let mut paused = 0;
    let mut since = None;
    let mut changes = 0;
    for act in &history.acts {
        if let Event::OpeningPaused(_) = *act.event {
            since = Some(act.when.at);
        } else if let Event::OpeningResumed(_) | Event::OpeningDrained(_) | Event::OpeningClosed(_) =
            *act.event
        {
            paused += since.take().map_or(0, |since| act.when.at.ms_since(since));
        }
        changes += usize::from(matches!(*act.event, Event::PolicyChanged(_)));
    }
    (paused, changes)
}

/// Returns when the opening opened, or `None` if it has not yet.
fn opened_at(history: &History) -> Option<Timestamp> {
    let opened = history.acts.iter().find(|act| matches!(&*act.event, Event::OpeningOpened(_)));
    opened.map(|act| act.when.at)
}

pub(super) fn opening_summary_table(history: &History) -> Table<'_> {
    let mut waits: Vec<f64> = history.admission_waits_ms().into_iter().flatten().map(ms_to_seconds).collect();
    waits.sort_by(f64::total_cmp);

    let mut seats = 0;
    let mut booked = 0;
    for (for_sale, sold, _) in seats::sales_by_category(history).into_values() {
        (seats, booked) = (seats + for_sale, booked + sold);
    }

    let mut so_far = 0;
    let mut mostly = None;
    let sold = sold_seat_changes(history);
    for same_event in sold.chunk_by(|one, next| one.0 == next.0) {
        so_far += same_event.iter().map(|(.., change)| change).sum::<i64>();
        if mostly.is_none() && so_far * 20 >= seats * 19 {
            mostly = same_event.first().map(|(when, ..)| when.at);
        }
    }

    let (paused, changes) = paused_ms_and_policy_changes(history);
    let came = history.visitors.len();
    let called = waits.len();
    let after = mostly.zip(opened_at(history)).map(|(at, opened)| ms_to_seconds(at.ms_since(opened)));
    let row: Row = vec![
        opened_at(history).into(),
        came.into(),
        called.into(),
        (came - called).into(),
        percentile(&waits, 0.5).into(),
        percentile(&waits, 0.95).into(),
        history.buyer_count().into(),
        seats.into(),
        booked.into(),
        after.into(),
        ms_to_seconds(paused).into(),
        changes.into(),
        history.policies().last().map_or(Cell::None, |(_, policy)| json_cell(policy)),
    ];

    let columns = &[
        ("opened_at", Time),
        ("came", Whole),
        ("called", Whole),
        ("never_called", Whole),
        ("p50_s", Decimal),
        ("p95_s", Decimal),
        ("buyers", Whole),
        ("seats", Whole),
        ("sold", Whole),
        ("mostly_sold_after_s", Decimal),
        ("paused_s", Decimal),
        ("rules_changed", Whole),
        ("rules", Text),
    ];
    Table::new(history, "evenings_v1", columns, std::iter::once(row))
}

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
    let last = if self::opened_at(history).is_some() {
        admission_times.last().copied().unwrap_or(i64::MIN)
    } else {
        i64::MIN
    };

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
