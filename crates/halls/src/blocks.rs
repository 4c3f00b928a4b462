//! A hall's blocked seats. Only staff release a block: a showing in which the seat was never blocked does not.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use serde::{Deserialize, Serialize};
use usher_events::ids::{SeatId, ShowingId};
use usher_events::plan::{Names, Plan, Showing};
use usher_events::time::Timestamp;

use crate::history::SeatStatement;
use crate::sales::HallSales;

/// Who blocked the seats, and how far. `layout` seats are blocked in the plan. Staff blocked the others up to what was
/// then the end of the hall's programme, in several showings (`lasting`) or in one (`last-showing`), or left them on sale
/// in a later showing (`one-showing`, with an entry for each block). `released` seats are blocked in the plan, but staff
/// have put them on sale.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = HallBlockScope)]
pub enum BlockScope {
    Lasting,
    Layout,
    LastShowing,
    OneShowing,
    Released,
}

/// A seat of the hall's plan.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, utoipa::ToSchema)]
#[schema(as = HallBlockedSeat)]
pub struct BlockedSeat {
    #[schema(value_type = String, example = "G7")]
    pub seat: SeatId,
    #[schema(example = "Balcony G7")]
    pub label: String,
}

/// Seats that are blocked in the same way.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, utoipa::ToSchema)]
#[schema(as = HallBlock)]
pub struct Block {
    pub scope: BlockScope,
    #[schema(example = "broken")]
    pub reason: String,
    /// The showing, if this block or release covers only one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "hall-1-0302-1900")]
    pub showing: Option<String>,
    /// The upcoming showings that were added after the block, and lack it.
    #[schema(example = json!([]))]
    pub missing_in: Vec<String>,
    pub seats: Vec<BlockedSeat>,
}

/// Finds a seat in another plan of its hall by its label, because plan editors generate new ids, and else by its id.
/// Case only counts where it tells seats apart.
#[derive(Default)]
pub struct SeatLabels<'a> {
    by_seat: HashMap<&'a SeatId, String>,
    by_label: HashMap<String, Vec<&'a SeatId>>,
    by_lowercase_label: HashMap<String, Vec<&'a SeatId>>,
}

impl<'a> SeatLabels<'a> {
    pub fn new(plan: &'a Plan) -> Self {
        let names = Names::from_plan(plan);
        let mut labels = Self::default();
        for (nth, seat) in plan.seating.seats().map(|seat| &seat.seat_guid).enumerate() {
            let label = names.label(nth, seat.clone()).map(|it| it.text()).unwrap_or_default();
            labels.by_label.entry(label.clone()).or_default().push(seat);
            labels.by_lowercase_label.entry(label.to_lowercase()).or_default().push(seat);
            labels.by_seat.insert(seat, label);
        }
        labels
    }

    pub fn labelled(&self, seat: &SeatId) -> Option<BlockedSeat> {
        Some(BlockedSeat { seat: seat.clone(), label: self.by_seat.get(seat)?.clone() })
    }

    pub fn find(&self, other: &BlockedSeat) -> Option<&'a SeatId> {
        let in_any_case = || self.by_lowercase_label.get(&other.label.to_lowercase());
        match self.by_label.get(&other.label).or_else(in_any_case).map(Vec::as_slice) {
            Some([only]) => Some(only),
            _ => self.by_seat.get_key_value(&other.seat).map(|(seat, _)| *seat),
        }
    }
}

pub(crate) struct RoomShowing<'a> {
    pub(crate) showing: &'a Showing,
    /// `None` if the opening was published with it.
    pub(crate) added_at: Option<Timestamp>,
    pub(crate) statements: &'a [&'a SeatStatement],
}

impl RoomShowing<'_> {
    fn is_added_since(&self, at: Timestamp) -> bool {
        self.added_at.is_some_and(|added_at| added_at >= at)
    }
}

/// The latest statement about one seat in each showing that has any.
#[derive(Default)]
struct SeatStatements<'a>(BTreeMap<&'a ShowingId, (&'a Showing, &'a SeatStatement)>);

impl<'a> SeatStatements<'a> {
    /// Returns the releases, that of the last showing first.
    fn releases(&self) -> Vec<(&'a Showing, Timestamp)> {
        let releases = self.0.values().filter(|(_, statement)| statement.reason.is_none());
        let mut releases = Vec::from_iter(releases.map(|(showing, statement)| (*showing, statement.at)));
        releases.sort_by_key(|(showing, _)| std::cmp::Reverse(showing.starts_at));
        releases
    }

    /// Returns the blocks that no release has ended, the earliest first.
    fn active_blocks(&self) -> Vec<(&'a Showing, &'a SeatStatement)> {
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
fn is_ended(blocked: &Showing, blocked_at: Timestamp, releases: &[(&Showing, Timestamp)]) -> bool {
    let mut later = releases.iter().filter(|(released, at)| {
        *at > blocked_at && (blocked.cancelled || released.starts_at >= blocked.starts_at)
    });
    later
        .next()
        .is_some_and(|(_, at)| blocked.cancelled || blocked.starts_at <= *at || later.next().is_some())
}

/// The showings of a physical hall, whatever their plans.
pub(crate) struct RoomBlocks<'a> {
    /// By start.
    pub(crate) showings: Vec<RoomShowing<'a>>,
    pub(crate) labels: HashMap<&'a str, SeatLabels<'a>>,
    pub(crate) sales: HallSales<'a>,
    pub(crate) now: Timestamp,
}

impl RoomBlocks<'_> {
    /// Returns the blocks, with the seat ids of the plan `name`.
    pub(crate) fn in_plan(&self, name: &str, plan: &Plan) -> Vec<Block> {
        let Some(labels) = self.labels.get(name) else { return Vec::new() };
        let layout = &plan.details.blocked;
        let mut by_seat = BTreeMap::from_iter(layout.keys().map(|seat| (seat, SeatStatements::default())));
        for RoomShowing { showing, statements, .. } in &self.showings {
            let Some(own) = self.labels.get(showing.plan.as_str()) else { continue };
            for statement in *statements {
                for seat in statement.seats.iter().filter_map(|seat| labels.find(&own.labelled(seat)?)) {
                    by_seat.entry(seat).or_default().0.insert(&showing.showing, (showing, statement));
                }
            }
        }

        // Broken seats have the most statements, so the limit on seat histories affects them last.
        let mut by_seat = Vec::from_iter(by_seat);
        by_seat.sort_by_key(|(_, statements)| std::cmp::Reverse(statements.0.len()));

        let mut groups = BTreeMap::<Block, BTreeSet<_>>::new();
        for (id, statements) in by_seat {
            let Some(seat) = labels.labelled(id) else { continue };
            let mut blocks = self.staff_blocks(&seat, &statements, name);
            if let Some(reason) = layout.get(id) {
                blocks = vec![self.layout_block(&statements, name, reason, blocks.pop())];
            }
            for block in blocks {
                groups.entry(block).or_default().insert(seat.clone());
            }
        }
        groups.into_iter().map(|(block, seats)| Block { seats: Vec::from_iter(seats), ..block }).collect()
    }

    fn on_sale(&self) -> impl DoubleEndedIterator<Item = &RoomShowing<'_>> {
        self.showings.iter().filter(|it| !it.showing.cancelled)
    }

    /// Returns the showings after `blocked`, the last one first.
    fn later_than(&self, blocked: &Showing) -> impl Iterator<Item = &RoomShowing<'_>> {
        let starts_at = blocked.starts_at;
        self.on_sale().rev().take_while(move |it| it.showing.starts_at > starts_at)
    }

    /// Returns the plan's showings in which staff have neither blocked nor released the seat.
    fn untouched(&self, statements: &SeatStatements<'_>, plan: &str) -> Vec<&RoomShowing<'_>> {
        let is_untouched = |it: &Showing| it.plan.as_str() == plan && !statements.0.contains_key(&it.showing);
        self.on_sale().filter(|it| is_untouched(it.showing)).collect()
    }

    /// Returns whether staff could have blocked `seat` in `showing`: its plan has the seat, and nobody had taken it.
    fn was_blockable(&self, seat: &BlockedSeat, showing: &Showing, at: Timestamp) -> bool {
        let own_id = self.labels.get(showing.plan.as_str()).and_then(|labels| labels.find(seat));
        own_id.is_some_and(|id| !self.sales.was_taken(&showing.showing, id, at))
    }

    /// Returns whether staff left the seat on sale in none of the showings that followed `blocked` at that time.
    fn reaches_end(
        &self,
        seat: &BlockedSeat,
        statements: &SeatStatements<'_>,
        blocked: &Showing,
        at: Timestamp,
    ) -> bool {
        self.later_than(blocked).all(|it| {
            it.is_added_since(at)
                || statements.0.contains_key(&it.showing.showing)
                || !self.was_blockable(seat, it.showing, at)
        })
    }

    /// Returns one lasting block, or else each single block that still matters, the earliest first.
    fn staff_blocks(&self, seat: &BlockedSeat, statements: &SeatStatements<'_>, plan: &str) -> Vec<Block> {
        let blocks = statements.active_blocks();
        let reaches_end =
            blocks.iter().rev().any(|(showing, block)| self.reaches_end(seat, statements, showing, block.at));
        let untouched = self.untouched(statements, plan);
        let new_block = |scope, statement: &SeatStatement, showing: Option<&Showing>, since| {
            let missing =
                untouched.iter().filter(|it| it.is_added_since(since) && it.showing.starts_at > self.now);
            Block {
                scope,
                reason: statement.reason.clone().unwrap_or_default(),
                showing: showing.map(|it| it.showing.to_string()),
                missing_in: missing.map(|it| it.showing.showing.to_string()).collect(),
                seats: Vec::new(),
            }
        };

        if reaches_end && let (Some((_, second)), Some((_, latest))) = (blocks.get(1), blocks.last()) {
            // A block is lasting from its second showing on.
            return vec![new_block(BlockScope::Lasting, latest, None, second.at)];
        }

        let scope = if reaches_end { BlockScope::LastShowing } else { BlockScope::OneShowing };
        let current =
            blocks.iter().filter(|(showing, block)| !self.is_outlived(seat, statements, showing, block.at));
        current.map(|(showing, block)| new_block(scope, block, Some(showing), block.at)).collect()
    }

    /// Returns whether a later showing has started with the seat on sale.
    fn is_outlived(
        &self,
        seat: &BlockedSeat,
        statements: &SeatStatements<'_>,
        blocked: &Showing,
        at: Timestamp,
    ) -> bool {
        self.later_than(blocked).any(|RoomShowing { showing, .. }| {
            let is_blocked = statements.0.get(&showing.showing).is_some_and(|(_, it)| it.reason.is_some());
            showing.starts_at > at
                && showing.starts_at <= self.now
                && !is_blocked
                && self.was_blockable(seat, showing, at)
        })
    }

    fn layout_block(
        &self,
        statements: &SeatStatements<'_>,
        plan: &str,
        reason: &str,
        by_staff: Option<Block>,
    ) -> Block {
        let releases = statements.releases();
        let is_released = by_staff.is_none()
            && releases.iter().map(|(_, at)| *at).min().is_some_and(|first| {
                let is_over = |it: &&RoomShowing<'_>| {
                    it.is_added_since(first) || is_ended(it.showing, Timestamp(0), &releases)
                };
                self.untouched(statements, plan).iter().all(is_over)
            });

        Block {
            scope: if is_released { BlockScope::Released } else { BlockScope::Layout },
            reason: by_staff.map_or_else(|| reason.to_owned(), |block| block.reason),
            showing: match releases[..] {
                [(only, _)] if is_released => Some(only.showing.to_string()),
                _ => None,
            },
            missing_in: Vec::new(),
            seats: Vec::new(),
        }
    }
}
