//! Standard prices from a hall record, or from a script that repriced all of a hall's upcoming showings.

use std::collections::HashMap;

use usher_events::ids::ShowingId;
use usher_events::prices::Prices;
use usher_events::time::Timestamp;

use super::{HallRecord, HallStep, LegacyShowing};
use crate::standard::{Standard, StandardSource, is_same_list};

/// Replays a hall's `steps`. `records` are its price changes with their plan names, by revision.
pub(super) fn replay(
    plan: &Prices,
    records: &[(&str, &HallRecord)],
    showings: &[&LegacyShowing],
    steps: &[&HallStep],
) -> Standard {
    let mut standard = Standard::of_plan(plan.clone());
    let recorded_at = |name: &str| {
        steps.iter().position(|step| matches!(step, HallStep::Recorded { plan } if plan.as_str() == name))
    };
    for (_, record) in records {
        standard.set(record.prices.merged_over(plan), StandardSource::Change);
    }

    // A record supersedes every repricing before it.
    let first = records.last().and_then(|(name, _)| recorded_at(name)).unwrap_or(0);
    let mut replay = Replay::before(&steps[first..], showings, plan, standard);
    steps[first..].iter().for_each(|step| replay.apply(step));
    replay.standard
}

struct PricedShowing {
    starts_at: Timestamp,
    is_on_sale: bool,
    prices: Prices,
    /// Whether it has had standard prices since they last changed.
    was_ordinary: bool,
    is_repriced: bool,
}

struct Replay<'a> {
    plan: &'a Prices,
    /// What the plan or the last record says. A script that ends a promotion returns to it.
    stated: Standard,
    standard: Standard,
    showings: HashMap<&'a ShowingId, PricedShowing>,
}

impl<'a> Replay<'a> {
    /// Returns the state before `steps`, by undoing them.
    fn before(
        steps: &[&HallStep],
        current: &[&'a LegacyShowing],
        plan: &'a Prices,
        standard: Standard,
    ) -> Self {
        let priced = |showing: &LegacyShowing| PricedShowing {
            starts_at: showing.starts_at,
            is_on_sale: !showing.cancelled,
            prices: showing.prices.clone(),
            was_ordinary: false,
            is_repriced: false,
        };
        let mut showings = HashMap::from_iter(current.iter().map(|it| (&it.showing, priced(it))));

        for step in steps.iter().rev() {
            let Some(showing) = step.showing().and_then(|id| showings.get_mut(id)) else { continue };
            match step {
                HallStep::Added { .. } => showing.is_on_sale = false,
                HallStep::Cancelled { .. } => showing.is_on_sale = true,
                HallStep::Repriced { before, .. } => showing.prices.clone_from(before),
                HallStep::Recorded { .. } => {}
            }
        }
        Self { plan, stated: standard.clone(), standard, showings }
    }

    fn apply(&mut self, step: &HallStep) {
        let Some(showing) = step.showing().and_then(|id| self.showings.get_mut(id)) else { return };
        match step {
            HallStep::Added { .. } => showing.is_on_sale = true,
            HallStep::Cancelled { .. } => showing.is_on_sale = false,
            HallStep::Recorded { .. } => {}
            HallStep::Repriced { at, before, after, .. } => {
                showing.was_ordinary |= self.standard.is_ordinary(&before.merged_over(self.plan))
                    || is_same_list(&after.merged_over(self.plan), &self.standard.prices);
                showing.is_repriced = true;
                showing.prices.clone_from(after);
                if let Some(prices) = self.new_standard(*at) {
                    self.change_standard(prices);
                }
            }
        }
    }

    /// Returns the prices that all ordinary upcoming showings now share, if no upcoming showing was left out. Showings
    /// that were added with a band therefore never set the standard, even if only they remain.
    fn new_standard(&self, at: Timestamp) -> Option<Prices> {
        let upcoming = || self.showings.values().filter(|it| it.is_on_sale && it.starts_at > at);
        let last = upcoming().filter(|it| it.was_ordinary).max_by_key(|it| it.starts_at)?;
        let mut prices = last.prices.merged_over(self.plan);
        if is_same_list(&prices, &self.standard.prices) {
            return None;
        }

        let agrees = |it: &PricedShowing| {
            (it.is_repriced && !it.was_ordinary) || is_same_list(&it.prices.merged_over(self.plan), &prices)
        };
        // A price for the last showing of a programme is far more often a one-off than a rise.
        let is_one_off =
            upcoming().count() == 1 && self.showings.values().filter(|it| it.is_on_sale).count() > 1;
        if is_one_off || !upcoming().all(agrees) {
            return None;
        }

        if upcoming().any(|it| it.was_ordinary && it.prices.seat_prices != last.prices.seat_prices) {
            prices.seat_prices.clone_from(&self.standard.prices.seat_prices);
        }
        Some(prices)
    }

    fn change_standard(&mut self, prices: Prices) {
        if prices == self.stated.prices {
            self.standard = self.stated.clone();
        } else {
            self.standard.set(prices, StandardSource::Repricing);
        }
        for showing in self.showings.values_mut() {
            showing.was_ordinary = false;
            showing.is_repriced = false;
        }
    }
}
