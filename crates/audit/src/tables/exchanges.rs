//! Builds the table that links the two bookings of each finished exchange.

use super::ColumnType::{Text, Time, Whole};
use super::{Row, Table};
use crate::history::{ExchangeStage, ExchangeStep, History};

fn exchange_row(history: &History, step: &ExchangeStep) -> Option<Row> {
    let side = match step.stage {
        ExchangeStage::Replaced => "old",
        ExchangeStage::Made => "new",
        ExchangeStage::Started | ExchangeStage::Undone => return None,
    };
    let hold = history.sales.hold_by_index(history.sales.booking(&step.booking)?.hold);
    let other = &step.other;
    let difference = other.difference.as_ref();

    Some(vec![
        step.booking.to_string().into(),
        history.halls.showing_at(hold.showing)?.showing.showing.as_str().into(),
        side.into(),
        other.opening.as_str().into(),
        other.booking.to_string().into(),
        other.showing.as_str().into(),
        step.when.at.into(),
        difference.map(|_| other.credit.as_ref().map_or(0, |credit| credit.amount)).into(),
        difference.map(|difference| difference.amount).into(),
        difference.map(|difference| difference.currency.as_str()).into(),
    ])
}

pub(super) fn exchanges_table(history: &History) -> Table<'_> {
    let columns = &[
        ("booking", Text),
        ("showing", Text),
        ("side", Text),
        ("other_opening", Text),
        ("other_booking", Text),
        ("other_showing", Text),
        ("exchanged_at", Time),
        ("credit", Whole),
        ("difference", Whole),
        ("currency", Text),
    ];
    let rows = history.exchanges.steps().iter().filter_map(|step| exchange_row(history, step));
    Table::new(history, "exchanges_v1", columns, rows)
}
