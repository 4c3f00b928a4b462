//! Carries an opening's halls over to the next one, with their current prices.

use usher_events::plan::Plan;

use super::current_prices::PriceHistories;
use super::inputs::set_prices;
use super::{OpeningContent, ScheduledShowing};

/// What a hall keeps from an earlier opening besides its plan.
#[derive(Debug, Clone)]
pub(super) struct Origin {
    /// Supplies the venue, the region and the time zone.
    pub(super) last_showing: ScheduledShowing,
    /// With their complete prices, to compare a price table with.
    pub(super) last_week: Vec<ScheduledShowing>,
    pub(super) has_certain_prices: bool,
}

/// A hall of an earlier opening.
#[derive(Debug)]
pub struct EarlierHall {
    /// The hall's plan, with its current prices.
    pub plan: Plan,
    /// The ids of the hall's showings, the latest first.
    pub showings: Vec<String>,
    pub(super) origin: Origin,
}

impl EarlierHall {
    pub fn all_of(content: &OpeningContent) -> Vec<Self> {
        let programme = content.programme();
        let histories = PriceHistories::new(&programme);
        let halls = histories.current().filter_map(|history| {
            let standard = history.latest_standard();
            let mut plan = content.plans.get(&history.hall.plan)?.clone();
            set_prices(&mut plan, standard.prices.merged_over(&history.hall.prices));
            // The times at which seats went on sale belong to the earlier sale.
            plan.details.opens_at.clear();
            let last_showing = history.latest_first().next()?.clone();
            let last_week = Vec::from_iter(history.last_week().map(|showing| ScheduledShowing {
                prices: showing.prices.merged_over(&history.hall.prices),
                ..showing.clone()
            }));
            Some(Self {
                plan,
                showings: history.latest_first().map(|showing| showing.showing.clone()).collect(),
                origin: Origin { last_showing, last_week, has_certain_prices: standard.is_certain },
            })
        });
        halls.collect()
    }
}
