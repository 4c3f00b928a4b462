//! Builds `sell_through_v1`: each showing's sold and sellable seats in every minute with a change.

use std::collections::BTreeMap;
use std::sync::Arc;

use usher_events::event::{Event, HallChanged, ShowingChanged};
use usher_events::ledger;
use usher_events::time::Timestamp;

use super::ColumnType::{Decimal, Text, Time, Whole};
use super::times::MINUTE_MS;
use super::{Row, Table, TableSource, time_cell};
use crate::halls::{Hall, Halls, ShowingState};

/// The changes to a showing's seat counts during one minute.
#[derive(Debug, Clone, Copy, Default)]
struct MinuteChanges {
    booked: i64,
    cancelled: i64,
    /// The change in the number of seats that are not blocked.
    unblocked: i64,
}

#[derive(Debug, Default)]
struct ShowingOccupancy {
    hall: Arc<Hall>,
    /// The changes to the showing's seat counts in each minute. Like `is_cancelled_since`, it is keyed by the minute's
    /// start time in milliseconds.
    changes: BTreeMap<i64, MinuteChanges>,
    is_cancelled_since: BTreeMap<i64, bool>,
}

/// The changes to each showing, by showing index.
#[derive(Debug, Default)]
pub(super) struct Occupancy(Vec<ShowingOccupancy>);

impl ShowingOccupancy {
    /// Moves the showing to `hall`. If `is_fresh`, the count of unblocked seats is reset to the number in the new hall.
    /// Otherwise only the unblocked seats that the previous hall lacked are added to the count.
    fn change_hall(&mut self, minute: i64, hall: &Arc<Hall>, is_fresh: bool) {
        let is_new = |seat: &u32| is_fresh || self.hall.find(&hall.seats[*seat as usize]).is_none();
        let added = (0..).take(hall.seats.len()).filter(is_new).count() as i64;
        let blocked = hall.blocked.iter().copied().filter(is_new).count() as i64;
        let removed = if is_fresh { self.changes.values().map(|it| it.unblocked).sum() } else { 0 };
        self.changes.entry(minute).or_default().unblocked += added - blocked - removed;
        self.hall = Arc::clone(hall);
    }

    fn rows<'a>(&'a self, shown: &'a ShowingState) -> impl Iterator<Item = Row> + 'a {
        let mut sold = 0;
        let mut unblocked = 0;
        self.changes.iter().map(move |(minute, changes)| {
            sold += changes.booked - changes.cancelled;
            unblocked += changes.unblocked;
            let is_cancelled =
                self.is_cancelled_since.range(..=minute).next_back().is_some_and(|(_, is)| *is);
            let for_sale = if is_cancelled { 0 } else { unblocked };
            vec![
                shown.showing.showing.as_str().into(),
                shown.showing.title.as_str().into(),
                time_cell(shown.showing.starts_at),
                Timestamp(*minute).into(),
                changes.booked.into(),
                changes.cancelled.into(),
                sold.into(),
                for_sale.into(),
                rounded_share(sold, for_sale).into(),
            ]
        })
    }
}

/// Divides and rounds half up to four decimals, as Postgres does.
#[allow(clippy::cast_precision_loss, reason = "the value is at most 10,000 times a hall's seat count")]
fn rounded_share(part: i64, whole: i64) -> Option<f64> {
    (part * 20_000 + whole).checked_div(2 * whole).map(|share| share as f64 / 10_000.0)
}

impl Occupancy {
    /// Updates the showings' seat counts with an event. The caller must apply the event to `halls` first.
    pub(super) fn apply(&mut self, event: &Event, halls: &Halls) {
        let minute = event.at().0.div_euclid(MINUTE_MS) * MINUTE_MS;
        for added in &halls.showings[self.0.len()..] {
            let mut showing = ShowingOccupancy::default();
            showing.change_hall(minute, &added.hall, true);
            showing.is_cancelled_since.insert(minute, added.showing.cancelled);
            self.0.push(showing);
        }

        if let Event::ShowingChanged(ShowingChanged { showing, .. })
        | Event::HallChanged(HallChanged { showing, .. }) = event
            && let Some(index) = halls.find(&showing.showing).map(|index| index as usize)
        {
            self.0[index].is_cancelled_since.insert(minute, showing.cancelled);
            if let Event::HallChanged(changed) = event {
                self.0[index].change_hall(minute, &halls.showings[index].hall, changed.fresh);
            }
        }

        for entry in ledger::entries(event, None) {
            let (booked, cancelled) = entry.turnover();
            if (booked + cancelled > 0 || entry.blocked() != 0)
                && let Some(index) = entry.showing.and_then(|showing| halls.find(showing))
            {
                let changes = self.0[index as usize].changes.entry(minute).or_default();
                changes.booked += booked as i64;
                changes.cancelled += cancelled as i64;
                changes.unblocked -= entry.blocked();
            }
        }
    }
}

pub(super) fn occupancy_table(source: &TableSource) -> Table<'_> {
    let showings = source.occupancy.0.iter().zip(&source.history.halls.showings);
    let columns = &[
        ("showing", Text),
        ("title", Text),
        ("starts_at", Time),
        ("minute", Time),
        ("booked", Whole),
        ("cancelled", Whole),
        ("sold", Whole),
        ("for_sale", Whole),
        ("share", Decimal),
    ];
    let rows = showings.flat_map(|(occupancy, shown)| occupancy.rows(shown));
    Table::with_as_of_time(&source.history, "sell_through_v1", columns, rows)
}
