//! A draft's `halls`: reads them as the writer will, and adds what the draft inherits from an earlier opening.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use serde_json::{Map, Value, json};
use usher_events::ids::{PlanName, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::prices::PriceBasis;
use usher_events::time::Timestamp;
use usher_halls::legacy::HallRecord;
use usher_halls::{Block, HallHistory, LaterStandard, StatedHall, stated_halls};

use super::facts::Facts;
use super::halls::venue_key;
use super::requests::plan_prices_as_own;
use super::standards::Standards;
use super::{Change, Hall, OpeningContent, Programme, ScheduleCheck, ScheduledShowing};

/// What an earlier opening states about a hall, and the draft does not yet.
#[derive(Debug, Clone, Default)]
pub(super) struct InheritedFacts {
    /// With the seat ids of the hall's own plan.
    pub(super) out_of_service: Vec<Block>,
    pub(super) later: Vec<LaterStandard>,
}

impl InheritedFacts {
    pub(super) fn is_empty(&self) -> bool {
        self.out_of_service.is_empty() && self.later.is_empty()
    }
}

impl Hall {
    /// `plan` is the hall's plan as it is written.
    pub(super) fn state_inherited(&self, plan: &Plan, facts: &mut Facts) {
        let InheritedFacts { out_of_service, later } = &self.inherited_facts;
        out_of_service.iter().for_each(|block| facts.add_block(self, block));

        for LaterStandard { from, prices } in later {
            let mut overrides = Self::from_plan(&self.plan, plan).overrides(prices);
            overrides.seat_prices.retain(|seat, _| plan.seating.seats().any(|it| it.seat_guid == *seat));
            facts.add_standard(self, &overrides, Some(*from));
        }
    }
}

/// Returns `None` if an id is invalid, which publishing reports.
fn as_published(draft: &ScheduledShowing) -> Option<Showing> {
    Some(Showing {
        showing: ShowingId::new(&draft.showing).ok()?,
        title: draft.title.clone(),
        titles: draft.titles.clone(),
        starts_at: draft.starts_at,
        time_zone: draft.time_zone.clone(),
        plan: PlanName::new(&draft.plan).ok()?,
        cancelled: draft.cancelled,
        released: BTreeSet::new(),
        ends_at: draft.ends_at,
        venue: draft.venue.clone(),
        region: draft.region.clone(),
        prices: draft.prices.clone(),
        external_id: None,
        shares_hall: draft.shares_hall,
        sale_ended: false,
        film_code: draft.film_code.clone(),
        age_rating: draft.age_rating.clone(),
        distributor: draft.distributor.clone(),
        price_basis: draft.price_basis.clone(),
        import_mark: draft.import_mark.clone(),
    })
}

/// Returns the halls of a draft, and gives its showings without prices those that the writer will give them.
pub(super) fn draft_halls(draft: &mut OpeningContent, now: Timestamp) -> Vec<StatedHall> {
    let showings = Vec::from_iter(draft.showings.iter().filter_map(as_published));
    let history = HallHistory::of_draft(&draft.facts, &showings);
    let mut halls = stated_halls(&draft.plans, &showings, &history, now);
    // A draft's plans are all waiting for their showings.
    halls.iter_mut().for_each(|hall| hall.is_spare = false);

    // Releases up to 0.9.0 wrote hall records into drafts. The writer does not read them.
    draft.plans.retain(|name, plan| HallRecord::decode(name, plan).is_none());
    if draft.facts.standard_prices.is_empty() {
        return halls;
    }

    let stated = stated_halls(&draft.plans, &showings, &history, now);
    let standards = HashMap::<_, _>::from_iter(stated.iter().filter_map(|it| {
        let hall = Hall::from_plan(&it.plan, draft.plans.get(&it.plan)?);
        Some(((it.plan.clone(), venue_key(it.venue.as_ref())), (hall, &it.standard)))
    }));
    let gets_standard = |showing: &&mut ScheduledShowing| {
        showing.prices.is_empty() && showing.price_basis.as_ref().is_none_or(|it| *it == PriceBasis::Standard)
    };
    for showing in draft.showings.iter_mut().filter(gets_standard) {
        if let Some((hall, standard)) =
            standards.get(&(showing.plan.clone(), venue_key(showing.venue.as_ref())))
        {
            showing.prices = hall.overrides(standard.on(showing.day()));
        }
    }
    halls
}

/// Keeps the prices that the preview shows, although the writer gives a showing without prices its hall's standard.
/// Returns the changes to the draft's existing showings that this needs. `written` has the plans that the import writes.
pub(super) fn keep_prices(
    programme: &Programme,
    written: &BTreeMap<String, Plan>,
    check: &mut ScheduleCheck,
) -> Vec<(String, Map<String, Value>)> {
    let standards = Standards::new(programme);
    let ScheduleCheck { showings: lines, standard_changes, .. } = check;
    let gets_standard = |hall: &Hall| !hall.is_new && standard_changes.iter().any(|it| it.is_about(hall));
    let own_prices = |showing: &ScheduledShowing| {
        let standard = standards.of(showing)?;
        let hall = standard.hall;
        let is_stated =
            gets_standard(hall) || !standard.is_in_period(showing, None) || !standard.overrides().is_empty();
        let plan = || written.get(&hall.plan).map_or_else(|| hall.prices.clone(), |it| it.details.prices());
        (is_stated && showing.prices.is_empty()).then(|| plan_prices_as_own(&plan()))
    };

    let mut repriced = BTreeSet::new();
    for line in lines.iter_mut().filter(|it| it.change == Change::New || it.fields.contains(&"prices")) {
        repriced.insert(line.showing.showing.clone());
        if let Some(prices) = own_prices(&line.showing) {
            line.showing.prices = prices;
        }
    }

    let affected = programme.showings.iter().filter(|old| {
        let has_new_fact = |hall: &Hall| gets_standard(hall) || !hall.inherited_facts.later.is_empty();
        !repriced.contains(&old.showing) && standards.of(old).is_some_and(|it| has_new_fact(it.hall))
    });
    Vec::from_iter(affected.map(|old| {
        let prices = own_prices(old).unwrap_or_else(|| old.prices.clone());
        (old.showing.clone(), Map::from_iter([("prices".to_owned(), json!(prices))]))
    }))
}
