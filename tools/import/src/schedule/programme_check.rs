//! Checks changes that do not come from a file: copies, a showing from a form, a draft, or new prices.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use usher_events::prices::Prices;
use usher_events::time::Timestamp;

use super::blocks::{self, BlockChoice};
use super::requests::{self, PlannedRequest};
use super::size::{ResultSize, SizeError};
use super::standards::{HallStandard, PriceDoubt, Standards};
use super::warnings::{Concern, Warning, Warnings};
use super::{MAX_SHOWINGS, Programme, ScheduledShowing};

/// New prices for a hall of a published opening.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ProgrammePriceChange)]
pub struct PriceChange {
    #[schema(example = "hall-1")]
    plan: String,
    venue: Option<String>,
    /// What they omit costs what the plan says.
    prices: Prices,
    /// The ids of the hall's showings that get them.
    #[serde(default)]
    showings: Vec<String>,
    /// True makes them the hall's standard, and also gives them to its upcoming showings without prices of their own.
    #[serde(default)]
    from_now_on: bool,
    /// True also removes the showings' own prices of single seats.
    #[serde(default)]
    resets_seat_prices: bool,
}

#[derive(Debug, Default)]
pub struct ProgrammeChanges {
    pub showings: Vec<ScheduledShowing>,
    pub single_blocks: Option<BlockChoice>,
    pub price_changes: Vec<PriceChange>,
}

/// A hall's standard prices.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ProgrammeHallPrices)]
struct HallPrices {
    #[schema(example = "hall-1")]
    plan: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    venue: Option<String>,
    /// False if the hall mostly uses another plan now, or has neither showings nor `stated`.
    is_current: bool,
    /// The standard prices, as overrides of the plan's.
    prices: Prices,
    /// False if there is a `doubt`.
    is_certain: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    doubt: Option<PriceDoubt>,
    /// The `remembered_bands` from before the last change of the standard prices.
    outdated_bands: Vec<String>,
}

/// What adding showings to an opening would do.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ProgrammeCheckDocument)]
pub struct ProgrammeCheck {
    /// What is allowed, but probably not intended.
    pub(super) warnings: Vec<Warning>,
    /// What staff should know, although it is probably intended.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub(super) notes: Vec<Warning>,
    /// The requests that make the changes in a published opening.
    pub(super) requests: Vec<PlannedRequest>,
    /// The halls' standard prices before the changes.
    halls: Vec<HallPrices>,
    /// For a draft, the plans to publish with it, by name. They keep the venue and time zone of halls without showings.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, Object>, required = false)]
    records: BTreeMap<String, Value>,
}

impl ProgrammeCheck {
    pub fn new(programme: &Programme, changes: ProgrammeChanges, now: Timestamp) -> Result<Self, SizeError> {
        let ProgrammeChanges { mut showings, single_blocks, price_changes } = changes;
        if showings.len().max(price_changes.len()) > MAX_SHOWINGS {
            return Err(SizeError::TooMany);
        }

        let standards = Standards::new(programme, now);
        let mut warnings = Warnings::new(programme);
        let mut requests = Vec::new();
        let mut size = ResultSize::default();
        if programme.is_published() {
            for showing in &mut showings {
                if let Some(concern) = standards.of(showing).and_then(|it| update_prices(showing, it)) {
                    warnings.add(concern, showing);
                }
                size.add(showing)?;
            }
            requests = requests::for_new_showings(&Vec::from_iter(&showings), programme);
            let added = showings.iter().map(|showing| (showing, true));
            requests.extend(blocks::requests(added, &standards, single_blocks, &mut warnings)?);
            for change in &price_changes {
                requests.extend(change.requests(programme, &standards, &mut size, now)?);
            }
            requests.sort_by_key(|request| request.stage);
        }

        warnings.check_sale_end(showings.iter());
        warnings.check_other_openings(showings.iter());
        warnings.check_own_opening(&showings);

        let unused = standards.all().filter(|it| programme.draft && it.showings.is_empty());
        let records = unused.filter_map(|it| it.hall.place_record()).map(|it| (it.plan_name(), it.encode()));
        let halls = hall_prices(&standards, &mut size)?;
        let (warnings, notes) = warnings.finish();
        Ok(Self { warnings, notes, requests, halls, records: records.collect() })
    }
}

impl PriceChange {
    fn requests(
        &self,
        programme: &Programme,
        standards: &Standards<'_>,
        size: &mut ResultSize,
        now: Timestamp,
    ) -> Result<Vec<PlannedRequest>, SizeError> {
        let Some(standard) = standards.at(&self.plan, self.venue.as_ref()) else { return Ok(Vec::new()) };
        let hall = standard.hall;
        let named = programme
            .showings
            .iter()
            .filter(|it| it.plan == self.plan && self.showings.contains(&it.showing));
        let ordinary = standard.upcoming_at_standard(now).filter(|_| self.from_now_on);

        let mut repriced = Vec::new();
        for old in BTreeMap::from_iter(named.chain(ordinary).map(|it| (&it.showing, it))).into_values() {
            let mut prices = hall.overrides(&self.prices);
            if !self.resets_seat_prices {
                prices = hall.with_own_seat_prices(prices, &old.prices);
            }
            let showing = ScheduledShowing { prices, ..old.clone() };
            size.add(&showing)?;
            repriced.extend((showing.prices != old.prices).then_some(showing));
        }

        let mut requests = Vec::from_iter(repriced.iter().map(requests::prices_request));
        if programme.accepts_records() {
            let change = self.from_now_on.then(|| standard.change_to(&self.prices)).flatten();
            let record = standard.record_after(change.as_ref(), &Vec::from_iter(&repriced), &[], now);
            let request = record.map(requests::record_request);
            size.add(&request)?;
            requests.extend(request);
        }
        Ok(requests)
    }
}

/// Gives a showing the standard prices if it asks for them, or has earlier ones. Any other copy keeps its original's.
fn update_prices(showing: &mut ScheduledShowing, standard: &HallStandard<'_>) -> Option<Concern> {
    if showing.band.as_deref() == Some("") {
        showing.prices = Prices::default();
    }
    if !standard.is_ordinary(&showing.prices) {
        return standard.is_left_behind(&showing.prices).then_some(Concern::LowerPrices);
    }

    showing.prices = standard.hall.with_own_seat_prices(standard.overrides(), &showing.prices);
    standard.doubt.clone().map(Concern::UncertainPrices)
}

fn hall_prices(standards: &Standards<'_>, size: &mut ResultSize) -> Result<Vec<HallPrices>, SizeError> {
    Result::from_iter(standards.all().map(|standard| {
        let hall = standard.hall;
        let prices = HallPrices {
            plan: hall.plan.clone(),
            venue: hall.venue.clone(),
            is_current: standard.is_current && (hall.stated.is_some() || !standard.showings.is_empty()),
            prices: standard.overrides(),
            is_certain: standard.doubt.is_none(),
            doubt: standard.doubt.clone(),
            outdated_bands: hall
                .remembered_bands
                .iter()
                .filter(|band| standard.is_outdated(band))
                .cloned()
                .collect(),
        };
        size.add(&prices)?;
        Ok(prices)
    }))
}
