//! Builds three export tables: the openings, the changes made to them, and visitors' waiting times.

use std::collections::BTreeMap;

use serde_json::{Value, json as value};
use usher_events::event::Event;
use usher_events::time::Timestamp;

use super::ColumnType::{Decimal, Text, Time, Whole, Yes};
use super::{Cell, Row, Table, json_cell, ms_to_seconds};
use crate::history::History;

pub(super) const MINUTE_MS: i64 = 60_000;

pub(super) fn openings_table(history: &History) -> Table<'_> {
    let opened = history.acts.iter().find(|act| matches!(&*act.event, Event::OpeningOpened(_)));
    let announced = history.initial_schedule();
    let row: Row = vec![
        history.opening_name().into(),
        announced.map(|event| event.title.as_str()).into(),
        history.is_rehearsal().into(),
        opened.map(|act| act.when.at).into(),
        history.policies().last().map_or(Cell::None, |(_, policy)| json_cell(policy)),
        history.as_of().into(),
    ];
    let columns = vec![
        ("opening", Text),
        ("title", Text),
        ("rehearsal", Yes),
        ("opened_at", Time),
        ("rules", Text),
        ("as_of", Text),
    ];
    Table { name: "openings_v1", columns, rows: Box::new(std::iter::once(row)) }
}

/// Returns the values that an event sets, as JSON, or `None` if the changes table does not list the event.
fn change_details(event: &Event) -> Option<Value> {
    Some(match event {
        Event::OpeningScheduled(event) => {
            let mut details = value!({
                "title": event.title, "opens_at": event.opens_at, "drains_at": event.drains_at,
                "closes_at": event.closes_at, "policy": event.policy,
            });
            if let Some(is_rehearsal) = event.rehearsal {
                details["rehearsal"] = is_rehearsal.into();
            }
            details
        }
        Event::ShowingChanged(event) => value!(event.showing),
        Event::HallChanged(event) => value!(event.showing),
        Event::OpeningRescheduled(event) => value!(event),
        Event::PolicyChanged(event) => value!(event),
        Event::GateChanged(event) => value!(event),
        Event::OpeningOpened(_)
        | Event::OpeningPaused(_)
        | Event::OpeningResumed(_)
        | Event::OpeningDrained(_)
        | Event::OpeningClosed(_) => value!({}),
        Event::PlanAdded(_)
        | Event::ShowingsChanged(_)
        | Event::HallFactsStated(_)
        | Event::ShowingAdded(_)
        | Event::HouseSeatsReleased(_)
        | Event::MessageChanged(_)
        | usher_events::queue_events!()
        | usher_events::sale_events!()
        | usher_events::writer_events!() => return None,
    })
}

pub(super) fn changes_table(history: &History) -> Table<'_> {
    let row = move |act: &crate::history::OpeningEvent| {
        let details = change_details(&act.event)?;
        let row: Row = vec![act.when.at.into(), act.event.kind().into(), json_cell(&details)];
        Some(row)
    };
    let columns = &[("at", Time), ("what", Text), ("details", Text)];
    Table::new(history, "changes_v1", columns, history.acts.iter().filter_map(row))
}

/// Returns a percentile of `sorted` with linear interpolation, like SQL's `percentile_cont`.
pub(super) fn percentile(sorted: &[f64], fraction: f64) -> Option<f64> {
    #[allow(clippy::cast_precision_loss, reason = "the length is far below 2^52")]
    let rank = fraction * sorted.len().checked_sub(1)? as f64;
    #[allow(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "the rank is an index into the list"
    )]
    let (low, high) = (rank.floor() as usize, rank.ceil() as usize);
    Some(sorted[low] + (sorted[high] - sorted[low]) * rank.fract())
}

pub(super) fn waiting_table(history: &History) -> Table<'_> {
    let mut minutes: BTreeMap<i64, (usize, Vec<f64>)> = BTreeMap::new();
    for (visitor, waited) in history.visitors.iter().zip(history.admission_waits_ms()) {
        let minute = visitor.joined.at.0.div_euclid(MINUTE_MS) * MINUTE_MS;
        let (came, waits) = minutes.entry(minute).or_default();
        *came += 1;
        waits.extend(waited.map(ms_to_seconds));
    }

    let row = move |(minute, (came, mut waits)): (i64, (usize, Vec<f64>))| {
        waits.sort_by(f64::total_cmp);
        let row: Row = vec![
            Timestamp(minute).into(),
            came.into(),
            waits.len().into(),
            (came - waits.len()).into(),
            percentile(&waits, 0.5).into(),
            percentile(&waits, 0.95).into(),
            percentile(&waits, 0.99).into(),
        ];
        row
    };

    let columns = &[
        ("minute", Time),
        ("came", Whole),
        ("called", Whole),
        ("never_called", Whole),
        ("p50_s", Decimal),
        ("p95_s", Decimal),
        ("p99_s", Decimal),
    ];
    Table::new(history, "waiting_v1", columns, minutes.into_iter().map(row))
}
