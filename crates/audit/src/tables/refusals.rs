//! Builds the tables of refused commands, by reason and by seat.

use std::collections::BTreeMap;

use super::ColumnType::{Text, Time, Whole};
use super::{Row, Table};
use crate::history::History;

pub(super) fn refusals_table(history: &History) -> Table<'_> {
    let rows = history.refusals.iter().flat_map(|(_, counted)| {
        counted.by_reason.iter().map(|(reason, count)| -> Row {
            vec![reason.as_str().into(), counted.since.into(), counted.at.into(), (*count).into()]
        })
    });
    let columns = &[("reason", Text), ("since", Time), ("until", Time), ("refusals", Whole)];
    Table::with_as_of_time(history, "refusals_v1", columns, rows)
}

pub(super) fn conflicts_table(history: &History) -> Table<'_> {
    let mut seats = BTreeMap::new();
    for (_, counted) in &history.refusals {
        for refused in &counted.by_seat {
            let (count, since, until) =
                seats.entry((&refused.showing, &refused.seat)).or_insert((0_u64, counted.since, counted.at));
            *count = count.saturating_add(refused.count);
            (*since, *until) = (counted.since.min(*since), counted.at.max(*until));
        }
    }
    let rows = seats.into_iter().map(|((showing, seat), (count, since, until))| -> Row {
        vec![showing.as_str().into(), seat.as_str().into(), count.into(), since.into(), until.into()]
    });
    let columns = &[("showing", Text), ("seat", Text), ("refusals", Whole), ("since", Time), ("until", Time)];
    Table::with_as_of_time(history, "conflicts_v1", columns, rows)
}
