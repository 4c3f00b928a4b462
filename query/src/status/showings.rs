//! The list of an opening's showings, as the API returns it.

use std::collections::{BTreeSet, HashMap};

use serde::Serialize;
use serde_json::value::RawValue;
use sha2::{Digest, Sha256};
use usher_events::halls::ShownNames;
use usher_events::ids::{Hash, OpeningId, PlanName, SeatId, ShowingId};
use usher_events::plan::{Showing, Titles};
use usher_events::prices::{PriceBasis, Prices};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::problem::Problem;
use usher_log::Partition;
use utoipa::ToSchema;

use crate::seats::only::ShowingFilter;
use crate::state::{QueryState, view_unavailable};

/// A showing.
#[derive(Serialize, ToSchema)]
pub(crate) struct ShowingDocument {
    #[schema(example = "gangnam-1-1900")]
    showing: String,
    #[schema(example = "Lumen Gangnam, hall 1, 19:00")]
    title: String,
    /// Translations of the title, if any.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    #[schema(value_type = std::collections::BTreeMap<String, String>, required = false, example = json!({"ko": "루멘 강남 1관, 19:00"}))]
    titles: Titles,
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-02T10:00:00Z")]
    starts_at: Timestamp,
    /// The venue's IANA time zone, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Asia/Seoul")]
    time_zone: Option<String>,
    /// Name of the hall's seating plan.
    #[schema(example = "gangnam-1")]
    plan: String,
    /// The hall's id: the plan's `seating.name`. Omitted if that is blank.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Hall 1")]
    hall: Option<String>,
    /// The name that people see, if the hall has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Dolby Cinema")]
    hall_name: Option<String>,
    /// True if the showing is cancelled; otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    cancelled: bool,
    /// True if its sale has ended for good, also at the box office; otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    sale_ended: bool,
    /// True if another showing may use the seats that its plan blocks at the same time; otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    shares_hall: bool,
    /// `house` seats that have been released for sale, if any.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    #[schema(value_type = Vec<String>, required = false, example = json!(["H7"]))]
    released: BTreeSet<SeatId>,
    /// End time, if known.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-03-02T12:00:00Z")]
    ends_at: Option<Timestamp>,
    /// The id of the cinema or theatre, which is its first name, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam")]
    venue: Option<String>,
    /// The name that people see, if the venue has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam Station")]
    venue_name: Option<String>,
    /// The venue's city or region, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Seoul")]
    region: Option<String>,
    /// The performance's id in the operator's own system, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "0013-20260302-01-4")]
    external_id: Option<String>,
    /// Prices that override the plan's, if any.
    #[serde(skip_serializing_if = "Prices::is_empty")]
    #[schema(required = false)]
    prices: Prices,
    /// Why the showing has its prices, if that was stated.
    #[serde(skip_serializing_if = "Option::is_none")]
    price_basis: Option<PriceBasis>,
    /// The film's code, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "20361234")]
    film_code: Option<String>,
    /// The film's age rating, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "15+")]
    age_rating: Option<String>,
    /// The film's distributor, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Pictures")]
    distributor: Option<String>,
}

impl ShowingDocument {
    fn new(showing: &Showing, hall_names: &HashMap<PlanName, String>, names: &ShownNames) -> Self {
        let venue = showing.venue.as_deref();
        let hall = hall_name(hall_names, &showing.plan);
        Self {
            showing: showing.showing.to_string(),
            title: showing.title.clone(),
            titles: showing.titles.clone(),
            starts_at: showing.starts_at,
            time_zone: showing.time_zone.clone(),
            plan: showing.plan.to_string(),
            hall: hall.map(str::to_owned),
            hall_name: names.hall(venue, hall.unwrap_or(showing.plan.as_str())).map(str::to_owned),
            cancelled: showing.cancelled,
            sale_ended: showing.sale_ended,
            shares_hall: showing.shares_hall,
            released: showing.released.clone(),
            ends_at: showing.ends_at,
            venue: showing.venue.clone(),
            venue_name: names.venue(venue).map(str::to_owned),
            region: showing.region.clone(),
            external_id: showing.external_id.clone(),
            prices: showing.prices.clone(),
            price_basis: showing.price_basis.clone(),
            film_code: showing.film_code.clone(),
            age_rating: showing.age_rating.clone(),
            distributor: showing.distributor.clone(),
        }
    }
}

fn hall_name<'a>(hall_names: &'a HashMap<PlanName, String>, plan: &PlanName) -> Option<&'a str> {
    hall_names.get(plan).map(String::as_str).filter(|name| !name.trim().is_empty())
}

fn serialise<'a>(
    showings: impl Iterator<Item = &'a Showing>,
    hall_names: &HashMap<PlanName, String>,
    names: &ShownNames,
) -> Result<Box<RawValue>, Problem> {
    let listed: Vec<_> = showings.map(|showing| ShowingDocument::new(showing, hall_names, names)).collect();
    serde_json::value::to_raw_value(&listed).map_err(Problem::internal)
}

/// An opening's showings, with their serialised form.
#[derive(Debug)]
pub(crate) struct ShowingList {
    pub(crate) showings: Vec<Showing>,
    pub(crate) json: Box<RawValue>,
    /// A hash of the serialised list of showings, so that every instance computes the same version.
    pub(crate) version: String,
    hall_names: HashMap<PlanName, String>,
    /// The new names of renamed venues and halls.
    pub(crate) names: ShownNames,
    /// Each showing's index in `showings`.
    index_by_id: HashMap<ShowingId, usize>,
}

impl ShowingList {
    fn new(
        showings: Vec<Showing>,
        hall_names: HashMap<PlanName, String>,
        names: ShownNames,
    ) -> Result<Self, Problem> {
        let json = serialise(showings.iter(), &hall_names, &names)?;
        // Hash the list without hall names, as 0.9.0 does. Otherwise the version would differ between instances
        // during a rolling release, and pages would reload the list at every poll. The plans determine the names
        // anyway, unless something has been renamed.
        let without_names = serialise(showings.iter(), &HashMap::new(), &names)?;
        let hashed = if names.is_empty() { &without_names } else { &json };
        let mut version = Hash(Sha256::digest(hashed.get()).into()).to_string();
        version.truncate(16);
        let index_by_id = showings.iter().map(|showing| showing.showing.clone()).zip(0..).collect();
        Ok(Self { showings, json, version, hall_names, names, index_by_id })
    }

    pub(super) fn is_up_to_date(&self, showings: &[Showing], names: &ShownNames) -> bool {
        self.showings == showings
            && self.names == *names
            && showings.iter().all(|showing| self.hall_names.contains_key(&showing.plan))
    }

    pub(crate) fn get(&self, id: &ShowingId) -> Option<&Showing> {
        self.showings.get(*self.index_by_id.get(id)?)
    }

    pub(crate) fn document(&self, showing: &Showing) -> ShowingDocument {
        ShowingDocument::new(showing, &self.hall_names, &self.names)
    }

    /// The name of a plan's hall, unless it is blank.
    pub(crate) fn hall_name(&self, plan: &PlanName) -> Option<&str> {
        hall_name(&self.hall_names, plan)
    }

    /// The new name of a showing's hall, if it has been renamed.
    pub(crate) fn new_hall_name(&self, showing: &Showing) -> Option<&str> {
        self.names
            .hall(showing.venue.as_deref(), self.hall_name(&showing.plan).unwrap_or(showing.plan.as_str()))
    }

    /// The indices in `showings` that `only` selects, in ascending order. Unknown ids are ignored.
    pub(crate) fn indices(&self, only: &ShowingFilter) -> Vec<usize> {
        let Some(ids) = only.ids() else {
            return (0..self.showings.len()).collect();
        };
        let mut indices: Vec<_> = ids.iter().filter_map(|id| self.index_by_id.get(id).copied()).collect();
        indices.sort_unstable();
        indices
    }

    /// Serialises the showings that `only` selects as a JSON list.
    pub(crate) fn select(&self, only: &ShowingFilter) -> Result<Box<RawValue>, Problem> {
        serialise(
            self.indices(only).into_iter().map(|index| &self.showings[index]),
            &self.hall_names,
            &self.names,
        )
    }

    pub(crate) fn are_all_cancelled(&self) -> bool {
        !self.showings.is_empty() && self.showings.iter().all(|showing| showing.cancelled)
    }
}

impl QueryState {
    /// Builds the list of `showings`. Hall names that are already in `previous` are reused, because plans are
    /// immutable.
    pub(super) async fn showing_list(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: Vec<Showing>,
        names: ShownNames,
        previous: Option<&ShowingList>,
    ) -> Result<ShowingList, Problem> {
        let mut hall_names = previous.map(|previous| previous.hall_names.clone()).unwrap_or_default();
        let plans = BTreeSet::from_iter(showings.iter().map(|showing| &showing.plan));
        let missing =
            Vec::from_iter(plans.into_iter().filter(|plan| !hall_names.contains_key(plan)).cloned());

        if !missing.is_empty() {
            let found =
                self.bookings.hall_names(opening, partition, &missing).await.map_err(view_unavailable)?;
            hall_names.extend(found.value);
        }
        ShowingList::new(showings, hall_names, names)
    }
}
