//! Lists and counts the upcoming showings that sell the same seats at the same time. The writers refuse new ones, but
//! releases before 0.10.0 accepted them.

mod scan;
mod seats;

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Weak};
use std::time::Duration;

use axum::extract::State;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use usher_http::as_of::AsOf;
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_projector::directory::{DirectoryEntries, TimetableSlot};
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use self::scan::{Overlap, VenueScan};
use super::VenueKey;
use super::timetable::TimetableShowing;
use crate::callers::DeploymentStaff;
use crate::response::private_json;
use crate::state::{QueryServices, QueryState};
use crate::views::after::AfterParam;

const COUNT_INTERVAL: Duration = Duration::from_secs(15);
const MAX_LISTED_OVERLAPS: usize = 100;

pub(super) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(list_overlaps))
}

/// The last scan of each venue, by normalised name. Its lock also lets only one scan run at a time.
#[derive(Default)]
pub(crate) struct OverlapCache(tokio::sync::Mutex<HashMap<String, VenueScan>>);

impl QueryState {
    /// Returns the overlaps at all venues, or `only` at one. A venue is scanned again only after a change.
    async fn overlaps(
        &self,
        current: &DirectoryEntries,
        only: Option<&VenueKey>,
    ) -> Result<Vec<Arc<Overlap>>, Problem> {
        let mut venues = BTreeMap::<_, DirectoryEntries>::new();
        for (opening, entry) in current.iter().filter(|(_, entry)| !entry.is_rehearsal) {
            for key in entry.venues.keys() {
                venues.entry(key).or_default().insert(opening.clone(), Arc::clone(entry));
            }
        }
        self.overlap_cache.0.lock().await.retain(|key, _| venues.contains_key(key));
        venues.retain(|key, _| only.is_none_or(|only| key.is_empty() || only.0 == **key));

        let mut overlaps = Vec::new();
        for (key, openings) in venues {
            let mut scans = self.overlap_cache.0.lock().await;
            let scan = match scans.remove(key).filter(|scan| scan.is_current(self, &openings)) {
                Some(scan) => scan,
                None => VenueScan::run(self, key, openings).await?,
            };
            overlaps.extend_from_slice(&scan.overlaps);
            scans.insert(key.clone(), scan);
        }

        if only.is_none() {
            metrics::gauge!("usher_overlapping_showings").set(overlaps.len() as f64);
        }
        Ok(overlaps)
    }
}

/// Keeps the metric up to date, until the query state is dropped.
pub(crate) async fn count_periodically(services: Weak<QueryServices>) {
    metrics::gauge!("usher_overlapping_showings").increment(0);
    loop {
        tokio::time::sleep(COUNT_INTERVAL).await;
        let Some(state) = services.upgrade().map(QueryState) else { return };

        let counting = async {
            let current = state.current_openings(&AfterParam::new(None)).await?;
            state.overlaps(&current.value.entries, None).await
        };
        // Log only at debug level, because a view that is down or behind has its own alerts.
        if let Err(problem) = counting.await {
            tracing::debug!(problem = problem.kind(), "cannot count overlapping showings");
        }
    }
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct OverlapsParams {
    /// Only the overlaps at this venue, and those of showings that name none
    #[param(value_type = Option<String>)]
    venue: Option<VenueKey>,
    /// An `as_of` token: wait until the view reaches it
    #[param(value_type = Option<String>)]
    after: Option<AsOf>,
}

/// Two showings that sell at least one seat for the same time.
#[derive(Serialize, ToSchema)]
struct OverlapDocument<'a> {
    earlier: TimetableShowing<'a>,
    later: TimetableShowing<'a>,
}

/// Overlaps that are not over yet.
#[derive(Serialize, ToSchema)]
struct OverlapsDocument<'a> {
    /// The first 100, soonest first.
    overlaps: Vec<OverlapDocument<'a>>,
    /// How many there are. Each venue counts up to 100.
    #[schema(example = 1)]
    total: usize,
    #[schema(value_type = String, example = "3.1042_7.12")]
    as_of: AsOf,
}

/// List the showings that sell the same seats at the same time, for staff.
///
/// Only releases before 0.10.0 accepted such showings. They are in the same hall, and the key may read at least one of
/// them. Rehearsals and cancelled showings are left out. Blocked seats do not count, nor do the free seats of a showing
/// with `sale_ended`. Those of a closed opening do, because its box office sells them.
#[utoipa::path(
    get, path = "/v1/overlaps", operation_id = "overlaps", tag = "console",
    security(("operator" = [])),
    params(OverlapsParams),
    responses(
        (status = 200, description = "The current state", body = OverlapsDocument<'static>),
        (status = 403, description = "Problem `forbidden`")
    )
)]
async fn list_overlaps(
    State(state): State<QueryState>,
    Query(params): Query<OverlapsParams>,
    staff: DeploymentStaff,
) -> Result<Response, Problem> {
    let current = state.current_openings(&AfterParam::new(params.after)).await?;

    let mut overlaps = state.overlaps(&current.value.entries, params.venue.as_ref()).await?;
    let may_read = |slot: &TimetableSlot| staff.covers(&slot.opening, slot.venue.as_deref());
    overlaps.retain(|it| may_read(&it.earlier) || may_read(&it.later));
    overlaps.sort_by_key(|it| it.later.starts_at);

    let document = |slot| TimetableShowing::new(slot, &current.value.names);
    let listed = overlaps.iter().take(MAX_LISTED_OVERLAPS);
    private_json(&OverlapsDocument {
        overlaps: listed
            .map(|it| OverlapDocument { earlier: document(&it.earlier), later: document(&it.later) })
            .collect(),
        total: overlaps.len(),
        as_of: current.value.as_of.clone(),
    })
}
