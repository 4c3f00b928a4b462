//! Builds the table of visitors, with the furthest stage and the latest status of each, and its totals.

use usher_events::event::TicketState;
use usher_events::time::Timestamp;

use super::ColumnType::{Decimal, Text, Time, Whole};
use super::{Cell, Row, Table, ms_to_seconds, time_cell};
use crate::history::{History, TicketTransition, TransitionCause, Visitor};

const FUNNEL_STAGE_NAMES: [&str; 6] = ["joined", "admitted", "entered", "held", "paying", "booked"];
const ADMITTED_STAGE: usize = 1;
const ENTERED_STAGE: usize = 2;
const HELD_STAGE: usize = 3;
const PAYING_STAGE: usize = 4;
const BOOKED_STAGE: usize = 5;

/// When a visitor first reached each stage of a purchase, from joining to booking.
type StageTimes = [Option<Timestamp>; FUNNEL_STAGE_NAMES.len()];

fn stage_times(history: &History) -> Vec<StageTimes> {
    let joined = |visitor: &Visitor| [Some(visitor.joined.at), None, None, None, None, None];
    let mut all: Vec<StageTimes> = history.visitors.iter().map(joined).collect();
    let mut reach = |visitor: Option<u32>, stage: usize, at: Timestamp| {
        if let Some(first) = visitor.map(|visitor| &mut all[visitor as usize][stage]) {
            *first = Some(first.map_or(at, |first| first.min(at)));
        }
    };

    for step in &history.steps {
        match step.how {
            TransitionCause::Admitted => reach(Some(step.visitor), ADMITTED_STAGE, step.when.at),
            TransitionCause::Entered => reach(Some(step.visitor), ENTERED_STAGE, step.when.at),
            _ => {}
        }
    }
    for hold in &history.sales.holds {
        reach(hold.visitor, HELD_STAGE, hold.created_at().at);
        if let Some(since) = hold.paid_since {
            reach(hold.visitor, PAYING_STAGE, since.at);
        }
    }
    for booking in &history.sales.bookings {
        reach(history.sales.hold_by_index(booking.hold).visitor, BOOKED_STAGE, booking.when.at);
    }

    all
}

fn status_name(step: &TicketTransition) -> &'static str {
    match (step.how, step.became) {
        (TransitionCause::Removed, _) => "removed",
        (TransitionCause::Missed, _) => "missed",
        (TransitionCause::Waitlisted | TransitionCause::Requeued { waitlisted: true, .. }, _) => "waitlisted",
        (TransitionCause::Abandoned, _) => "away",
        (_, TicketState::Lobby | TicketState::Waiting) => "waiting",
        (_, TicketState::Away) => "away",
        (_, TicketState::Admitted) => "admitted",
        (_, TicketState::Inside) => "inside",
        (_, TicketState::Done) => "finished",
        (_, TicketState::Left) => "left",
        (_, TicketState::Spent) => "timed_out",
    }
}

pub(super) fn visitors_table(history: &History) -> Table<'_> {
    let mut last: Vec<Option<&TicketTransition>> = vec![None; history.visitors.len()];
    for step in history.steps.iter().filter(|step| step.how != TransitionCause::Drawn) {
        last[step.visitor as usize] = Some(step);
    }

    let began = history.began_at();
    let row = move |((visitor, reached), last): ((&Visitor, StageTimes), Option<&TicketTransition>)| {
        let mut row: Row = vec![
            visitor.ticket.to_string().into(),
            reached.iter().rposition(Option::is_some).map(|stage| FUNNEL_STAGE_NAMES[stage]).into(),
            last.map(status_name).into(),
            last.map(|step| step.when.at).into(),
        ];
        row.extend(reached.map(Cell::from));
        row.push(
            reached[ADMITTED_STAGE].map(|at| ms_to_seconds(at.ms_since(visitor.joined.at.max(began)))).into(),
        );
        row
    };

    let columns = &[
        ("ticket", Text),
        ("stage", Text),
        ("status", Text),
        ("status_at", Time),
        ("joined_at", Time),
        ("admitted_at", Time),
        ("entered_at", Time),
        ("held_at", Time),
        ("paying_at", Time),
        ("booked_at", Time),
        ("waited_s", Decimal),
    ];
    let rows = history.visitors.iter().zip(stage_times(history)).zip(last).map(row);
    Table::new(history, "visitors_v1", columns, rows)
}

pub(super) fn funnel_table(history: &History) -> Table<'_> {
    let times = stage_times(history);
    let mut columns = vec![("title", Text), ("opens_at", Time)];
    let mut row: Row = vec![history.title().into(), time_cell(history.opened_at())];
    for (stage, name) in
        FUNNEL_STAGE_NAMES.into_iter().enumerate().filter(|(stage, _)| *stage != PAYING_STAGE)
    {
        columns.push((name, Whole));
        row.push(times.iter().filter(|reached| reached[stage].is_some()).count().into());
    }
    Table::with_as_of_time(history, "funnel_v1", &columns, std::iter::once(row))
}
