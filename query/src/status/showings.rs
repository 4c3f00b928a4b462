//! The list of an opening's showings, as the API returns it.

use std::collections::{BTreeSet, HashMap};

use futures::{StreamExt, TryStreamExt, stream};
use serde::Serialize;
use serde_json::value::RawValue;
use sha2::{Digest, Sha256};
use usher_events::ids::{Hash, OpeningId, PlanName, SeatId, ShowingId};
use usher_events::plan::{Showing, Titles};
use usher_events::prices::Prices;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::problem::Problem;
use usher_log::Partition;
use utoipa::ToSchema;

use crate::seats::only::ShowingFilter;
use crate::state::QueryState;

/// Maximum number of plans that are read concurrently for their halls' names.
const MAX_CONCURRENT_READS: usize = 4;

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
    /// The hall's display name: the plan's `seating.name`. Omitted if that is blank.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Hall 1")]
    hall: Option<String>,
    /// True if the showing is cancelled; otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    cancelled: bool,
    /// `house` seats that have been released for sale, if any.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    #[schema(value_type = Vec<String>, required = false, example = json!(["H7"]))]
    released: BTreeSet<SeatId>,
    /// End time, if known.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-03-02T12:00:00Z")]
    ends_at: Option<Timestamp>,
    /// The cinema or theatre, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam")]
    venue: Option<String>,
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
}

impl ShowingDocument {
    fn new(showing: &Showing, hall_names: &HashMap<PlanName, String>) -> Self {
        Self {
            showing: showing.showing.to_string(),
            title: showing.title.clone(),
            titles: showing.titles.clone(),
            starts_at: showing.starts_at,
            time_zone: showing.time_zone.clone(),
            plan: showing.plan.to_string(),
            hall: hall_name(hall_names, &showing.plan).map(str::to_owned),
            cancelled: showing.cancelled,
            released: showing.released.clone(),
            ends_at: showing.ends_at,
            venue: showing.venue.clone(),
            region: showing.region.clone(),
            external_id: showing.external_id.clone(),
            prices: showing.prices.clone(),
        }
    }
}

fn hall_name<'a>(hall_names: &'a HashMap<PlanName, String>, plan: &PlanName) -> Option<&'a str> {
    hall_names.get(plan).map(String::as_str).filter(|name| !name.trim().is_empty())
}

fn serialise<'a>(
    showings: impl Iterator<Item = &'a Showing>,
    hall_names: &HashMap<PlanName, String>,
) -> Result<Box<RawValue>, Problem> {
    let listed: Vec<_> = showings.map(|showing| ShowingDocument::new(showing, hall_names)).collect();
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
    /// Each showing's index in `showings`.
    index_by_id: HashMap<ShowingId, usize>,
}

impl ShowingList {
    fn new(showings: Vec<Showing>, hall_names: HashMap<PlanName, String>) -> Result<Self, Problem> {
        let json = serialise(showings.iter(), &hall_names)?;
        // Hash the list without hall names, as 0.9.0 does. Otherwise the version would differ between instances
        // during a rolling release, and pages would reload the list at every poll. The plans determine the names
        // anyway.
        let without_names = serialise(showings.iter(), &HashMap::new())?;
        let mut version = Hash(Sha256::digest(without_names.get()).into()).to_string();
        version.truncate(16);
        let index_by_id = showings.iter().map(|showing| showing.showing.clone()).zip(0..).collect();
        Ok(Self { showings, json, version, hall_names, index_by_id })
    }

    pub(super) fn is_up_to_date(&self, showings: &[Showing]) -> bool {
        self.showings == showings
            && showings.iter().all(|showing| self.hall_names.contains_key(&showing.plan))
    }

    pub(crate) fn get(&self, id: &ShowingId) -> Option<&Showing> {
        self.showings.get(*self.index_by_id.get(id)?)
    }

    pub(crate) fn document(&self, showing: &Showing) -> ShowingDocument {
        ShowingDocument::new(showing, &self.hall_names)
    }

    /// The name of a plan's hall, unless it is blank.
    pub(crate) fn hall_name(&self, plan: &PlanName) -> Option<&str> {
        hall_name(&self.hall_names, plan)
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
        serialise(self.indices(only).into_iter().map(|index| &self.showings[index]), &self.hall_names)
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
        previous: Option<&ShowingList>,
    ) -> Result<ShowingList, Problem> {
        let plans: BTreeSet<_> = showings.iter().map(|showing| showing.plan.clone()).collect();
        let hall_name = |plan: PlanName| async move {
            let name = match previous.and_then(|previous| previous.hall_names.get(&plan)) {
                Some(known) => Some(known.clone()),
                None => self.plan_summary(opening, partition, &plan).await?.hall_name.clone(),
            };
            Ok::<_, Problem>(name.map(|name| (plan, name)))
        };
        let names: Vec<_> =
            stream::iter(plans).map(hall_name).buffer_unordered(MAX_CONCURRENT_READS).try_collect().await?;
        ShowingList::new(showings, names.into_iter().flatten().collect())
    }
}
