//! A hall's blocked seats: those of its plan, and those that staff took out of service.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use serde::{Deserialize, Serialize};
use usher_events::halls::{SeatLabels, SeatsInService, SeatsOutOfService};
use usher_events::ids::SeatId;

use crate::stated::{PlacedPlan, Plans};

/// Why the seats are listed. `lasting` seats are out of service. `layout` seats are blocked in the plan. `released` seats
/// are blocked in the plan, but staff have ended that block.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = HallBlockScope)]
pub enum BlockScope {
    Lasting,
    Layout,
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
    /// True if nobody stated this, and it follows from blocks or releases in single showings under a release before
    /// 0.10.0. New showings get it only once it is stated. Otherwise omitted.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    pub is_inferred: bool,
    /// The upcoming showings that were added after an inferred block, and lack it.
    #[serde(default)]
    #[schema(required = true, example = json!([]))]
    pub missing_in: Vec<String>,
    pub seats: Vec<BlockedSeat>,
}

impl Block {
    pub(crate) fn new(scope: BlockScope, reason: &str) -> Self {
        Self {
            scope,
            reason: reason.to_owned(),
            is_inferred: false,
            missing_in: Vec::new(),
            seats: Vec::new(),
        }
    }

    pub(crate) fn inferred(scope: BlockScope, reason: &str) -> Self {
        Self { is_inferred: true, ..Self::new(scope, reason) }
    }
}

pub(crate) enum SeatFact<'a> {
    OutOfService(&'a SeatsOutOfService),
    InService(&'a SeatsInService),
}

/// Returns the blocks of `hall`, with the seat ids of its plan. `facts` are those of its physical hall, in the order of
/// the log, and override what was `inferred`.
pub(crate) fn blocks_of(
    hall: &PlacedPlan<'_>,
    plans: &Plans<'_>,
    facts: &[SeatFact<'_>],
    inferred: BTreeMap<SeatId, Block>,
) -> Vec<Block> {
    let layout = &hall.plan.details.blocked;
    if layout.is_empty() && facts.is_empty() && inferred.is_empty() {
        return Vec::new();
    }

    let (mut lasting, inferred): (BTreeMap<_, _>, BTreeMap<_, _>) =
        inferred.into_iter().partition(|(_, block)| block.scope == BlockScope::Lasting);
    let of_layout =
        layout.iter().map(|(seat, reason)| (seat.clone(), Block::new(BlockScope::Layout, reason)));
    let mut in_plan = BTreeMap::from_iter(of_layout);
    in_plan.extend(inferred);

    let labels = SeatLabels::new(hall.plan);
    let mut labels_by_plan = HashMap::new();
    let mut own_ids = |name: &str, seats: &[SeatId]| {
        let Some((name, plan)) = plans.get_key_value(name) else { return Vec::new() };
        let other = labels_by_plan.entry(*name).or_insert_with(|| SeatLabels::new(plan));
        Vec::from_iter(seats.iter().filter_map(|seat| labels.find(seat, other.label(seat)?).cloned()))
    };
    for fact in facts {
        match fact {
            SeatFact::OutOfService(fact) => {
                let seats = own_ids(fact.plan.as_str(), &fact.seats).into_iter();
                lasting.extend(seats.map(|seat| (seat, Block::new(BlockScope::Lasting, &fact.reason))));
            }
            SeatFact::InService(fact) => {
                let ends_plan_block = fact.unblock_plan && fact.plan.as_str() == hall.plan_name;
                for seat in own_ids(fact.plan.as_str(), &fact.seats) {
                    lasting.remove(&seat);
                    if let Some(reason) = layout.get(&seat).filter(|_| ends_plan_block) {
                        in_plan.insert(seat, Block::new(BlockScope::Released, reason));
                    }
                }
            }
        }
    }

    let mut groups = BTreeMap::<Block, BTreeSet<_>>::new();
    for (seat, block) in lasting.into_iter().chain(in_plan) {
        let Some(label) = labels.label(&seat).map(str::to_owned) else { continue };
        groups.entry(block).or_default().insert(BlockedSeat { seat, label });
    }
    groups.into_iter().map(|(block, seats)| Block { seats: Vec::from_iter(seats), ..block }).collect()
}
