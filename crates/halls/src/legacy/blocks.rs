//! Blocks and releases in single showings that together concern the hall.

use std::collections::{BTreeMap, HashMap};

use usher_events::halls::SeatLabels;
use usher_events::ids::{SeatId, ShowingId};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;

use super::sales::{HallSales, ReadSeatStates};
use super::{Inference, LegacyShowing, SeatStatement};
use crate::blocks::{Block, BlockScope};
use crate::stated::{PlacedPlan, Plans};

/// The latest statement about one seat in each showing that has any.
#[derive(Default)]
struct SeatStatements<'a>(BTreeMap<&'a ShowingId, (&'a LegacyShowing, &'a SeatStatement)>);

impl<'a> SeatStatements<'a> {
    /// Returns the releases, that of the last showing first.
    fn releases(&self) -> Vec<(&'a LegacyShowing, Timestamp)> {
        let releases = self.0.values().filter(|(_, statement)| statement.reason.is_none());
        let mut releases = Vec::from_iter(releases.map(|(showing, statement)| (*showing, statement.at)));
        releases.sort_by_key(|(showing, _)| std::cmp::Reverse(showing.starts_at));
        releases
    }

    /// Returns the blocks that no release has ended, the earliest first.
    fn active_blocks(&self) -> Vec<(&'a LegacyShowing, &'a SeatStatement)> {
        let releases = self.releases();
        let mut blocks = Vec::from_iter(self.0.values().copied().filter(|(showing, statement)| {
            statement.reason.is_some() && !is_ended(showing, statement.at, &releases)
        }));
        blocks.sort_by_key(|(_, statement)| statement.at);
        blocks
    }
}

/// Staff release a repaired seat only in the showings to come, so those releases also end the blocks before them. While
/// the blocked showing is still to come, a release in one other is only an exception.
fn is_ended(
    blocked: &LegacyShowing,
    blocked_at: Timestamp,
    releases: &[(&LegacyShowing, Timestamp)],
) -> bool {
    let mut later = releases.iter().filter(|(released, at)| {
        *at > blocked_at && (blocked.cancelled || released.starts_at >= blocked.starts_at)
    });
    later
        .next()
        .is_some_and(|(_, at)| blocked.cancelled || blocked.starts_at <= *at || later.next().is_some())
}

/// The showings of a physical hall, seen from one of its plans.
struct HallShowings<'a> {
    inference: &'a Inference<'a>,
    hall: &'a PlacedPlan<'a>,
    /// By start, without cancelled ones.
    on_sale: Vec<&'a LegacyShowing>,
    labels: HashMap<&'a str, SeatLabels<'a>>,
    sales: HallSales<'a>,
}

impl Inference<'_> {
    /// Returns the seats of `hall` that staff blocked up to the end of its programme, and what became of those that its
    /// plan blocks. The blocks list no seats.
    pub(crate) fn blocks(
        &self,
        hall: &PlacedPlan<'_>,
        plans: &Plans<'_>,
        seat_states: ReadSeatStates<'_>,
        now: Timestamp,
    ) -> BTreeMap<SeatId, Block> {
        let mut showings = self.showings.get(&hall.key()).cloned().unwrap_or_default();
        showings.sort_by_key(|it| it.starts_at);
        if showings
            .iter()
            .all(|it| self.statements_in(&it.showing).all(|statement| !self.history.is_legacy(statement)))
        {
            return BTreeMap::new();
        }

        let mut labels = HashMap::from([(hall.plan_name, SeatLabels::new(hall.plan))]);
        for (name, plan) in showings.iter().filter_map(|it| plans.get_key_value(it.plan.as_str())) {
            labels.entry(name).or_insert_with(|| SeatLabels::new(plan));
        }
        let on_sale = showings.iter().copied().filter(|it| !it.cancelled).collect();
        let room =
            HallShowings { inference: self, hall, on_sale, labels, sales: HallSales::new(seat_states) };

        let mut by_seat = BTreeMap::<_, SeatStatements<'_>>::new();
        for showing in showings {
            for statement in self.statements_in(&showing.showing).filter(|it| self.history.is_legacy(it)) {
                let find = |seat| room.translate(seat, showing.plan.as_str(), hall.plan_name);
                for seat in statement.seats.iter().filter_map(find) {
                    by_seat.entry(seat).or_default().0.insert(&showing.showing, (showing, statement));
                }
            }
        }

        // Broken seats have the most statements, so the limit on seat histories affects them last.
        let mut by_seat = Vec::from_iter(by_seat);
        by_seat.sort_by_key(|(_, statements)| std::cmp::Reverse(statements.0.len()));
        let block =
            |(seat, statements): (&SeatId, _)| Some((seat.clone(), room.block(seat, &statements, now)?));
        by_seat.into_iter().filter_map(block).collect()
    }
}

impl<'a> HallShowings<'a> {
    /// Finds a seat of the plan `from` in the plan `to`.
    fn translate(&self, seat: &SeatId, from: &str, to: &str) -> Option<&'a SeatId> {
        self.labels.get(to)?.find(seat, self.labels.get(from)?.label(seat)?)
    }

    fn block(&self, seat: &SeatId, statements: &SeatStatements<'_>, now: Timestamp) -> Option<Block> {
        let blocks = statements.active_blocks();
        let reaches_end =
            blocks.iter().rev().any(|(showing, block)| self.reaches_end(seat, statements, showing, block.at));
        let reason = blocks.last().filter(|_| reaches_end).and_then(|(_, latest)| latest.reason.as_deref());

        if let Some(own) = self.hall.plan.details.blocked.get(seat) {
            return match reason {
                Some(reason) => Some(Block::new(BlockScope::Layout, reason)),
                None => self.is_released(statements).then(|| Block::inferred(BlockScope::Released, own)),
            };
        }

        // A block is lasting from its second showing on.
        let (_, second) = blocks.get(1)?;
        let block = Block::inferred(BlockScope::Lasting, reason?);
        Some(Block { missing_in: self.missing_in(seat, second.at, now), ..block })
    }

    /// Returns whether staff left the seat on sale in none of the showings that followed `blocked` at that time. They
    /// could not block it where the plan lacks it, or where somebody had taken it.
    fn reaches_end(
        &self,
        seat: &SeatId,
        statements: &SeatStatements<'_>,
        blocked: &LegacyShowing,
        at: Timestamp,
    ) -> bool {
        let was_blockable = |showing: &LegacyShowing| {
            let own_id = self.translate(seat, self.hall.plan_name, showing.plan.as_str());
            own_id.is_some_and(|id| !self.sales.was_taken(&showing.showing, id, at))
        };
        self.on_sale.iter().rev().take_while(|it| it.starts_at > blocked.starts_at).all(|it| {
            self.inference.is_added_since(&it.showing, at)
                || statements.0.contains_key(&it.showing)
                || !was_blockable(it)
        })
    }

    /// Returns whether the releases have ended the plan's block in all of its showings that existed by then.
    fn is_released(&self, statements: &SeatStatements<'_>) -> bool {
        let releases = statements.releases();
        let Some(first) = releases.iter().map(|(_, at)| *at).min() else { return false };

        self.on_sale.iter().filter(|it| it.plan.as_str() == self.hall.plan_name).all(|it| {
            statements.0.contains_key(&it.showing)
                || self.inference.is_added_since(&it.showing, first)
                || is_ended(it, Timestamp(0), &releases)
        })
    }

    /// Returns today's upcoming showings that were added `since` the block, and in which staff have not touched the seat.
    fn missing_in(&self, seat: &SeatId, since: Timestamp, now: Timestamp) -> Vec<String> {
        let is_missing = |it: &&Showing| {
            let is_new = !self.on_sale.iter().any(|old| old.showing == it.showing && old.plan == it.plan);
            !it.cancelled
                && it.starts_at > now
                && (is_new || self.inference.is_added_since(&it.showing, since))
                && !self.inference.statements_in(&it.showing).any(|statement| statement.seats.contains(seat))
        };
        let mut missing = Vec::from_iter(self.hall.showings.iter().copied().filter(is_missing));
        missing.sort_by_key(|it| it.starts_at);
        missing.iter().map(|it| it.showing.to_string()).collect()
    }
}
