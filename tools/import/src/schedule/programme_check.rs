//! Checks changes that do not come from a file: copies, a showing from a form, a draft, or new prices.

use std::collections::{BTreeMap, HashMap, HashSet};

use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use usher_events::prices::{PriceBasis, Prices};
use usher_events::time::{Timestamp, rfc3339};

use super::halls::venue_key;
use super::names::{ShownPlaces, hall_key};
use super::overlaps::{Involvement, Occupant, find_overlaps, find_unknown_ends};
use super::requests::{Batch, PlannedRequest};
use super::running_times::RunningTimes;
use super::size::{ResultSize, SizeError};
use super::standards::{HallStandard, PriceDoubt, Standards};
use super::warnings::{Concern, Warning, Warnings};
use super::{MAX_SHOWINGS, Programme, ScheduledShowing};
use crate::band_names::band_key;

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
    /// Why the `showings` have the prices, without `from_now_on`; `own` by default. `standard` ignores `prices`, and
    /// gives each showing the standard prices of its day.
    price_basis: Option<PriceBasis>,
    /// True makes them the hall's standard, and also gives them to its upcoming showings that have the standard.
    #[serde(default)]
    from_now_on: bool,
    /// With `from_now_on`, the first business day. Defaults to today.
    #[schema(value_type = Option<String>, format = Date, example = "2036-03-10")]
    from: Option<Date>,
    /// With `from_now_on`, new prices for the upcoming showings that have these bands.
    #[serde(default)]
    bands: BTreeMap<String, Prices>,
    /// True also removes the showings' own prices of single seats.
    #[serde(default)]
    resets_seat_prices: bool,
}

#[derive(Debug, Default)]
pub struct ProgrammeChanges {
    pub showings: Vec<ScheduledShowing>,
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
    /// The `remembered_bands` from before the last stated change of the standard prices.
    outdated_bands: Vec<String>,
}

/// A showing for which the opening would refuse the change, as in the problem `hall-in-use`.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ProgrammeOverlap)]
pub(super) struct OverlapDocument {
    #[schema(example = "hall-1-0302-1900")]
    showing: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    venue: Option<String>,
    #[schema(example = "Hall 1")]
    hall: String,
    /// The start of the other showing.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2036-03-02T10:00:00Z")]
    starts_at: Timestamp,
    /// Its end, or the one that is assumed.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2036-03-02T12:00:00Z")]
    ends_at: Timestamp,
    other: OccupantDocument,
}

/// The showing that is in the hall at that time.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ProgrammeOverlapOccupant)]
struct OccupantDocument {
    /// Omitted if it is in the same opening.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "week-9")]
    opening: Option<String>,
    #[schema(example = "premiere")]
    showing: String,
    #[schema(example = "Paper Moons")]
    title: String,
}

/// What adding showings to an opening would do.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ProgrammeCheckDocument)]
pub struct ProgrammeCheck {
    /// What is allowed, but probably not intended.
    pub(super) warnings: Vec<Warning>,
    /// The requests that make the changes in a published opening.
    pub(super) requests: Vec<PlannedRequest>,
    /// The halls' standard prices before the changes.
    halls: Vec<HallPrices>,
    /// The first overlap of each new showing, or in a draft of any. The opening refuses a change that has one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub(super) overlaps: Vec<OverlapDocument>,
}

impl ProgrammeCheck {
    pub fn new(programme: &Programme, changes: ProgrammeChanges, now: Timestamp) -> Result<Self, SizeError> {
        let ProgrammeChanges { mut showings, price_changes } = changes;
        if showings.len().max(price_changes.len()) > MAX_SHOWINGS {
            return Err(SizeError::TooMany);
        }

        let standards = Standards::new(programme);
        let mut warnings = Warnings::new(programme);
        let mut requests = Vec::new();
        let mut size = ResultSize::default();
        if programme.is_published() {
            let running_times = RunningTimes::of(programme.showings.iter().chain(&showings));
            for showing in &mut showings {
                showing.import_mark = None;
                showing.ends_at = showing.ends_at.or_else(|| running_times.end_of(showing));
                if let Some(concern) = standards.of(showing).and_then(|it| update_prices(showing, it, now)) {
                    warnings.add(concern, showing);
                }
                size.add(showing)?;
            }

            let mut batch = Batch::default();
            showings.iter().for_each(|showing| batch.add(showing));
            for change in &price_changes {
                change.add_to(&mut batch, programme, &standards, &mut size, now)?;
            }
            requests = batch.into_requests(&standards);
            ResultSize::default().add(&requests)?;
        }

        warnings.check_sale_end(showings.iter());
        let overlaps = overlaps(programme, &showings, &mut warnings, &mut size, now)?;
        let halls = hall_prices(&standards, &mut size)?;
        Ok(Self { warnings: warnings.finish(), requests, halls, overlaps })
    }
}

/// Returns the certain overlaps, and adds the possible ones to `warnings`.
fn overlaps(
    programme: &Programme,
    added: &[ScheduledShowing],
    warnings: &mut Warnings<'_>,
    size: &mut ResultSize,
    now: Timestamp,
) -> Result<Vec<OverlapDocument>, SizeError> {
    let replaced = HashSet::<_>::from_iter(added.iter().map(|it| &it.showing));
    let rest = programme.showings.iter().filter(|it| !replaced.contains(&it.showing));
    let of_rest = if programme.is_published() { Involvement::None } else { Involvement::Listed };
    let after = rest.map(|it| (it, of_rest)).chain(added.iter().map(|it| (it, Involvement::Rescheduled)));

    let places = ShownPlaces::new(programme);
    let hall = |it: &ScheduledShowing| {
        places.hall(it).map_or(it.plan.as_str(), |hall| hall.name_or_plan()).to_owned()
    };
    let room_of = |it: &ScheduledShowing| (venue_key(it.venue.as_ref()), hall_key(&hall(it)));

    let overlaps = find_overlaps(programme, after.clone(), room_of, now);
    let mut reported = HashSet::<_>::from_iter(overlaps.iter().map(|it| &it.showing.showing));
    for unknown in find_unknown_ends(programme, after, room_of, now) {
        if reported.insert(&unknown.showing.showing) {
            warnings.add(Concern::UnknownEnd, unknown.showing);
        }
    }

    Result::from_iter(overlaps.into_iter().map(|overlap| {
        let (opening, showing, title) = match overlap.occupant {
            Occupant::Own(other) => (None, &other.showing, &other.title),
            Occupant::Other(opening, other) => (Some(opening.to_string()), &other.showing, &other.title),
        };
        let document = OverlapDocument {
            showing: overlap.showing.showing.clone(),
            venue: overlap.showing.venue.clone(),
            hall: hall(overlap.showing),
            starts_at: overlap.period.start,
            ends_at: overlap.period.end,
            other: OccupantDocument { opening, showing: showing.clone(), title: title.clone() },
        };
        size.add(&document)?;
        Ok(document)
    }))
}

impl PriceChange {
    fn add_to(
        &self,
        batch: &mut Batch<'_>,
        programme: &Programme,
        standards: &Standards<'_>,
        size: &mut ResultSize,
        now: Timestamp,
    ) -> Result<(), SizeError> {
        let Some(standard) = standards.at(&self.plan, self.venue.as_ref()) else { return Ok(()) };
        let hall = standard.hall;
        let from = standard.first_day(self.from, now);

        let mut targets = BTreeMap::new();
        if self.from_now_on {
            for old in standard.following(from, now) {
                targets.insert(&old.showing, (old, &self.prices, PriceBasis::Standard));
            }

            let bands = HashMap::<_, _>::from_iter(self.bands.iter().map(|(name, it)| (band_key(name), it)));
            for old in standard.in_period(from, now) {
                if let Some(basis @ PriceBasis::Band(band)) = &old.price_basis
                    && let Some(&prices) = bands.get(&band_key(band))
                {
                    targets.insert(&old.showing, (old, prices, basis.clone()));
                }
            }
        }

        for old in
            programme.showings.iter().filter(|it| it.plan == self.plan && self.showings.contains(&it.showing))
        {
            let (prices, basis) = match (self.from_now_on, self.price_basis.clone()) {
                (true, _) if standard.is_in_period(old, from) => (&self.prices, PriceBasis::Standard),
                (true, _) | (false, None) => (&self.prices, PriceBasis::Own),
                (false, Some(PriceBasis::Standard)) => {
                    (standard.standard.on(old.day()), PriceBasis::Standard)
                }
                (false, Some(basis)) => (&self.prices, basis),
            };
            targets.insert(&old.showing, (old, prices, basis));
        }

        for (old, prices, basis) in targets.into_values() {
            let mut prices = hall.overrides(prices);
            if !self.resets_seat_prices {
                prices = hall.with_own_seat_prices(prices, &old.prices);
            }
            let has_other_basis = old.price_basis.as_ref().is_some_and(|old| *old != basis);
            let showing = ScheduledShowing { prices, price_basis: Some(basis), ..old.clone() };
            size.add(&showing)?;
            if showing.prices != old.prices || has_other_basis {
                batch.reprice(&showing);
            }
        }

        let changes_standard = self.from_now_on && programme.knows_standards();
        if let Some(change) = standard.change_to(&self.prices, from).filter(|_| changes_standard) {
            size.add(&change)?;
            batch.change_standard(hall, &change);
        }
        Ok(())
    }
}

/// Gives a showing what its basis costs on its day. If that is not known, a copy keeps its original's amounts.
fn update_prices(
    showing: &mut ScheduledShowing,
    standard: &HallStandard<'_>,
    now: Timestamp,
) -> Option<Concern> {
    if showing.price_basis.is_none() && showing.band.is_some() {
        showing.price_basis = Some(showing.basis_by_band());
    }
    match &showing.price_basis {
        Some(PriceBasis::Standard) if showing.band.is_some() => showing.prices = Prices::default(),
        Some(PriceBasis::Standard) => {}
        Some(PriceBasis::Own) => return None,
        Some(PriceBasis::Band(band)) => {
            // A form that names the `band` has shown its amounts to the user.
            if showing.band.is_none()
                && let Some(prices) = standard.band_around(band, showing, now)
            {
                showing.prices = standard.hall.with_own_seat_prices(prices, &showing.prices);
                return None;
            }
            return standard.has_outgrown_band(showing, now).then(|| Concern::OutdatedBand(band.clone()));
        }
        None if standard.is_ordinary(&showing.prices) => showing.price_basis = Some(PriceBasis::Standard),
        None => return standard.is_left_behind(&showing.prices).then_some(Concern::LowerPrices),
    }

    showing.prices =
        standard.hall.with_own_seat_prices(standard.overrides_on(showing.day()), &showing.prices);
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
                .filter(|band| standard.is_outdated(band, Date::MAX))
                .cloned()
                .collect(),
        };
        size.add(&prices)?;
        Ok(prices)
    }))
}
