//! Carries an opening's halls over to the next one, with their standard prices and blocked seats.

use usher_events::plan::Plan;
use usher_events::time::Timestamp;
use usher_halls::{Block, BlockScope, SeatLabels, StatedHall};

use super::blocks::{self, BlockChoice};
use super::inputs::set_prices;
use super::prepared_halls::PreparedHalls;
use super::standards::{PriceDoubt, Standards};
use super::{OpeningContent, ScheduleError};
use crate::text::sanitize;

pub(super) const SINGLE_BLOCK_REMEDY: &str =
    "block them in the new showings with --single-blocks keep, or sell them with --single-blocks release";

/// An opening from which a draft takes halls.
#[derive(Debug)]
pub struct EarlierOpening {
    pub id: String,
    pub content: OpeningContent,
    pub stated: Vec<StatedHall>,
    pub blocked_seats: Option<BlockChoice>,
}

#[derive(Clone)]
pub(super) struct EarlierHall {
    /// With the standard prices and the blocks that are kept.
    pub(super) plan: Plan,
    pub(super) stated: StatedHall,
    pub(super) doubt: Option<PriceDoubt>,
    pub(super) kept_blocks: Vec<Block>,
}

/// Blocks the seats in `plan`, which may be another layout of their hall.
pub(super) fn add_blocks(plan: &mut Plan, blocks: &[Block]) {
    let labels = SeatLabels::new(plan);
    let seats = Vec::from_iter(blocks.iter().flat_map(|block| {
        block.seats.iter().filter_map(|seat| Some((labels.find(seat)?.clone(), block.reason.clone())))
    }));
    for (seat, reason) in seats {
        plan.details.opens_at.remove(&seat);
        plan.details.blocked.entry(seat).or_insert(reason);
    }
}

/// Returns the blocks with only the seats that `plan` lacks, because they were removed or renamed.
pub(super) fn unmatched_blocks(plan: &Plan, mut blocks: Vec<Block>) -> Vec<Block> {
    let labels = SeatLabels::new(plan);
    blocks.retain_mut(|block| {
        block.seats.retain(|seat| labels.find(seat).is_none());
        !block.seats.is_empty()
    });
    blocks
}

impl EarlierOpening {
    /// Fails with a question if seats are blocked and there is no answer. A block in the middle of a programme is
    /// usually meant for that showing, so it only adds to `notes`.
    pub(super) fn halls(
        self,
        single_blocks: Option<BlockChoice>,
        notes: &mut Vec<String>,
        now: Timestamp,
    ) -> Result<Vec<EarlierHall>, ScheduleError> {
        let choice_for = |block: &Block| match block.scope {
            BlockScope::Lasting | BlockScope::Layout => self.blocked_seats,
            BlockScope::LastShowing => single_blocks.or(self.blocked_seats),
            BlockScope::OneShowing => {
                single_blocks.or(self.blocked_seats.filter(|it| *it == BlockChoice::Release))
            }
            BlockScope::Released => Some(BlockChoice::Release),
        };
        let PreparedHalls { plans, programme, .. } = PreparedHalls::published(self.content, self.stated);

        let mut halls = Vec::new();
        let mut question = String::new();
        for standard in Standards::new(&programme, now).all().filter(|it| it.is_current) {
            let hall = standard.hall;
            let Some((mut plan, stated)) = plans.get(&hall.plan).cloned().zip(hall.stated.clone()) else {
                continue;
            };
            for block in stated.blocks.iter().filter(|block| choice_for(block).is_none()) {
                let seats = sanitize(&format!("{}, {}", hall.place_name(), blocks::describe(block)));
                match block.showing.as_ref().filter(|_| block.scope == BlockScope::OneShowing) {
                    Some(showing) => notes.push(format!(
                        "seats that are blocked only in `{showing}` will be on sale: {seats}\n  {SINGLE_BLOCK_REMEDY}"
                    )),
                    None => question += &format!("\n  {seats}"),
                }
            }

            let mut kept_blocks = stated.blocks.clone();
            kept_blocks.retain(|block| choice_for(block) == Some(BlockChoice::Keep));
            set_prices(&mut plan, standard.complete_standard());
            // The times at which seats went on sale belong to the earlier sale.
            plan.details.opens_at.clear();
            plan.details.blocked.clear();
            add_blocks(&mut plan, &kept_blocks);
            halls.push(EarlierHall { plan, stated, doubt: standard.doubt.clone(), kept_blocks });
        }

        if question.is_empty() {
            return Ok(halls);
        }
        Err(ScheduleError::Invalid(format!(
            "these seats are blocked in the earlier opening:{question}\n    block them again: --blocked-seats keep\n    \
             put them on sale: --blocked-seats release"
        )))
    }
}
