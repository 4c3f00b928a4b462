//! Carries an opening's halls over to the next one, with their standard prices and blocked seats.

use std::collections::BTreeSet;

use usher_events::halls::SeatLabels;
use usher_events::plan::Plan;
use usher_halls::{Block, BlockScope, StatedHall};

use super::OpeningContent;
use super::blocks::BlockChoice;
use super::inputs::set_prices;
use super::known_bands::KnownBand;
use super::prepared_halls::PreparedHalls;
use super::standards::{PriceDoubt, Standards};

/// An opening from which a draft takes halls.
#[derive(Debug)]
pub struct EarlierOpening {
    pub id: String,
    pub content: OpeningContent,
    pub stated: Vec<StatedHall>,
    pub blocked_seats: BlockChoice,
}

#[derive(Clone)]
pub(super) struct EarlierHall {
    /// With today's standard prices, and the layout's blocks that are kept.
    pub(super) plan: Plan,
    /// With only the blocks that are kept.
    pub(super) stated: StatedHall,
    pub(super) doubt: Option<PriceDoubt>,
    pub(super) bands: Vec<KnownBand>,
}

/// Finds the seats of `blocks` in `plan`, which may be another layout of their hall. Returns the blocks with that plan's
/// seats, and those with the seats that it lacks, because they were removed or renamed.
pub(super) fn match_blocks(plan: &Plan, blocks: &[Block]) -> (Vec<Block>, Vec<Block>) {
    let labels = SeatLabels::new(plan);
    let mut matched = Vec::new();
    let mut unmatched = Vec::new();

    for block in blocks {
        let mut found = Block { seats: Vec::new(), ..block.clone() };
        let mut lacking = found.clone();
        for mut seat in block.seats.iter().cloned() {
            let Some(id) = labels.find(&seat.seat, &seat.label) else {
                lacking.seats.push(seat);
                continue;
            };
            seat.seat = id.clone();
            found.seats.push(seat);
        }

        found.seats.sort();
        found.seats.dedup_by(|one, other| one.seat == other.seat);
        matched.extend((!found.seats.is_empty()).then_some(found));
        unmatched.extend((!lacking.seats.is_empty()).then_some(lacking));
    }
    (matched, unmatched)
}

/// Blocks in `plan` the seats of those `blocks` that are part of a layout.
pub(super) fn add_layout_blocks(plan: &mut Plan, blocks: &[Block]) {
    for block in blocks.iter().filter(|block| block.scope == BlockScope::Layout) {
        for blocked in &block.seats {
            plan.details.opens_at.remove(&blocked.seat);
            plan.details.blocked.entry(blocked.seat.clone()).or_insert_with(|| block.reason.clone());
        }
    }
}

impl EarlierOpening {
    pub(super) fn halls(self) -> Vec<EarlierHall> {
        // Such a plan blocks another showing's seats, and nothing tells those from the hall's own blocks.
        let plans_of = |shares_hall: bool| {
            let showings = self.content.showings.iter().filter(|it| it.shares_hall == shares_hall);
            BTreeSet::from_iter(showings.map(|it| it.plan.clone()))
        };
        let partial_plans = &plans_of(true) - &plans_of(false);
        let PreparedHalls { plans, programme, .. } = PreparedHalls::published(self.content, self.stated);

        let mut halls = Vec::new();
        for standard in Standards::new(&programme)
            .all()
            .filter(|it| it.is_current && !partial_plans.contains(&it.hall.plan))
        {
            let hall = standard.hall;
            let Some((mut plan, mut stated)) = plans.get(&hall.plan).cloned().zip(hall.stated.clone()) else {
                continue;
            };
            stated.blocks.retain(|it| match it.scope {
                BlockScope::Released => false,
                // The server keeps these out of service in any case.
                BlockScope::Lasting if !it.is_inferred => true,
                BlockScope::Lasting | BlockScope::Layout => self.blocked_seats == BlockChoice::Keep,
            });

            set_prices(&mut plan, standard.complete_standard());
            // The times at which seats went on sale belong to the earlier sale.
            plan.details.opens_at.clear();
            plan.details.blocked.clear();
            add_layout_blocks(&mut plan, &stated.blocks);
            halls.push(EarlierHall {
                plan,
                stated,
                doubt: standard.doubt.clone(),
                bands: standard.known_bands(),
            });
        }
        halls
    }
}
