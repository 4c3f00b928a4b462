//! Where a page of a list starts: the parameters `cursor` and `changed_after`.

use std::fmt::Display;

use serde::de::DeserializeOwned;
use usher_events::event::SalesPause;
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::page::{Page, Paging};

use super::StaffList;
use crate::state::QueryState;

/// In a list that is ordered by last change, a cursor is the log offset of that change, this separator, and the row's
/// id.
const SEPARATOR: char = '_';

/// No log has this partition. A token's position in it is the [`Epoch`], so the token is also valid as `after`.
const EPOCH_PARTITION: Partition = Partition::MAX;

/// Tells the positions from before a restore from those after it, since a restored log reuses the lost offsets.
///
/// It is 0 until the first restore. It changes with each restore, and again when sales are resumed, because a view may
/// still have the lost records when the pause begins. It is a time, because two restores of one backup can give their
/// pauses the same number.
#[derive(Debug, Clone, Copy)]
pub(super) struct Epoch(u64);

impl Epoch {
    pub(super) fn current(state: &QueryState) -> Self {
        let pause = state.sales_pause.get().map_or_else(SalesPause::default, |pause| *pause.borrow());
        let changed_at = if pause.is_active() { pause.begun_at() } else { pause.ended_at() };
        Self((changed_at.0.cast_unsigned() << 1) | u64::from(pause.is_active()))
    }

    /// Returns the `as_of` that continues a list of changes at `position`.
    pub(super) fn token(self, partition: Partition, position: Offset) -> AsOf {
        match self.0 {
            0 => AsOf::one(partition, position),
            epoch => AsOf::several(vec![(partition, position), (EPOCH_PARTITION, epoch)]),
        }
    }
}

/// Parses the parameters that select a page of at most `limit` rows.
pub(super) fn parse<Id: DeserializeOwned>(
    cursor: Option<&str>,
    changed_after: Option<&str>,
    partition: Partition,
    epoch: Epoch,
    limit: usize,
) -> Result<Paging<Id>, Problem> {
    let changed_from = changed_after.map(|token| first_offset_after(token, partition, epoch)).transpose()?;
    let Some(cursor) = cursor else { return Ok(Paging { behind: None, limit, changed_from }) };
    let malformed = |error: &dyn Display| {
        Problem::malformed(format!("query parameters: {error}")).with("field", "cursor")
    };
    let (changed_from, id) = match (changed_from, cursor.split_once(SEPARATOR)) {
        (None, None) => (None, cursor),
        (Some(_), Some((offset, id))) => (Some(offset.parse().map_err(|error| malformed(&error))?), id),
        _ => return Err(malformed(&"send the same `changed_after` as for the page that gave this cursor")),
    };
    let behind = serde_json::from_value(id.into()).map_err(|error| malformed(&error))?;
    Ok(Paging { behind: Some(behind), limit, changed_from })
}

fn first_offset_after(token: &str, partition: Partition, epoch: Epoch) -> Result<Offset, Problem> {
    if token == "start" {
        return Ok(0);
    }
    let as_of = token.parse::<AsOf>().ok().filter(|it| it.positions().iter().any(|(of, _)| *of == partition));
    let invalid =
        || Problem::invalid("changed_after", "expected `start`, or an `as_of` token of this opening");
    let as_of = as_of.ok_or_else(invalid)?;

    if as_of.position(EPOCH_PARTITION) != epoch.0 {
        return Err(Problem::invalid(
            "changed_after",
            "the log was restored, so rows may be gone or have an earlier state: read the list again from `start`",
        ));
    }
    Ok(as_of.position(partition))
}

/// The page that follows `page`, which was read with `paging`. `None` after the last page.
pub(super) fn next<L: StaffList>(page: &Page<L::Row>, paging: Paging<L::Id>) -> Option<Paging<L::Id>> {
    let last = page.rows.last().filter(|_| page.rows.len() == paging.limit)?;
    let changed_from = paging.changed_from.and(L::LAST_CHANGE).map(|last_change| last_change(last));
    Some(Paging { behind: Some(L::row_id(last)), changed_from, ..paging })
}

/// The `cursor` that selects `paging`.
pub(super) fn format<Id: Display>(Paging { behind, changed_from, .. }: Paging<Id>) -> Option<String> {
    behind.map(|id| changed_from.map_or_else(|| id.to_string(), |offset| format!("{offset}{SEPARATOR}{id}")))
}
