//! Checks showings that do not come from a file: copies, a showing from a form, or those of a draft.

use std::collections::HashSet;

use jiff::civil::Date;
use serde::Serialize;
use usher_events::prices::Prices;

use super::current_prices::{PriceHistories, PriceHistory};
use super::requests::{self, PlannedRequest};
use super::size::{ResultSize, SizeError};
use super::warnings::{Concern, Warning, Warnings};
use super::{MAX_SHOWINGS, Programme, ScheduledShowing};

/// A hall's prices at the end of its programme.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ProgrammeHallPrices)]
struct HallPrices {
    #[schema(example = "hall-1")]
    plan: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    venue: Option<String>,
    /// False if the hall has no showings, or mostly uses another plan now.
    is_current: bool,
    /// The standard prices, as overrides of the plan's.
    prices: Prices,
    /// False if `prices` are only the likeliest.
    is_certain: bool,
    /// The `remembered_bands` whose prices seem to have changed.
    outdated_bands: Vec<String>,
}

/// What adding showings to an opening would do.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ProgrammeCheckDocument)]
pub struct ProgrammeCheck {
    /// What is allowed, but probably not intended.
    pub(super) warnings: Vec<Warning>,
    /// The requests that add the showings to a published opening.
    pub(super) requests: Vec<PlannedRequest>,
    /// The halls' current prices, without the new showings.
    halls: Vec<HallPrices>,
}

impl ProgrammeCheck {
    pub fn new(programme: &Programme, mut showings: Vec<ScheduledShowing>) -> Result<Self, SizeError> {
        if showings.len() > MAX_SHOWINGS {
            return Err(SizeError::TooMany);
        }
        let histories = PriceHistories::new(programme);
        let mut warnings = Warnings::new(programme);
        let mut requests = Vec::new();
        let mut size = ResultSize::default();
        if programme.is_published() {
            for showing in &mut showings {
                if let Some(concern) =
                    histories.of(showing).and_then(|history| update_prices(showing, history))
                {
                    warnings.add(concern, showing);
                }
                size.add(showing)?;
            }
            requests = requests::for_new_showings(&Vec::from_iter(&showings), programme);
        }
        warnings.check_sale_end(showings.iter());
        warnings.check_other_openings(showings.iter());
        Ok(Self { warnings: warnings.finish(), requests, halls: hall_prices(&histories, &mut size)? })
    }
}

/// Gives a showing the hall's current prices if it asks for the standard band, or has the plan's prices after the hall
/// has left them behind. Any other copy keeps its original's.
fn update_prices(showing: &mut ScheduledShowing, history: &PriceHistory<'_>) -> Option<Concern> {
    let day = showing.day();
    let is_in_use = history.is_in_use(&showing.prices, day);
    if showing.band.as_deref() == Some("") || (showing.prices.is_empty() && !is_in_use) {
        let standard = history.standard_on(day);
        showing.prices = standard.prices.clone();
        return (!standard.is_certain).then_some(Concern::UncertainPrices);
    }
    let may_be_band = is_in_use && !showing.prices.is_empty();
    (!may_be_band && history.is_undercut_by(&showing.prices, day)).then_some(Concern::LowerPrices)
}

fn hall_prices(histories: &PriceHistories<'_>, size: &mut ResultSize) -> Result<Vec<HallPrices>, SizeError> {
    let current = HashSet::<_>::from_iter(histories.current().map(|it| (&it.hall.plan, &it.hall.venue)));
    Result::from_iter(histories.all().map(|history| {
        let hall = history.hall;
        let standard = history.latest_standard();
        let outdated = hall.remembered_bands.iter().filter(|band| history.is_outdated(band, Date::MAX));
        let prices = HallPrices {
            plan: hall.plan.clone(),
            venue: hall.venue.clone(),
            is_current: current.contains(&(&hall.plan, &hall.venue)),
            prices: standard.prices.clone(),
            is_certain: standard.is_certain,
            outdated_bands: outdated.cloned().collect(),
        };
        size.add(&prices)?;
        Ok(prices)
    }))
}
