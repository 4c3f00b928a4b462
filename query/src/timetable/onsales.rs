//! The route for the sales that a visitor cannot find by choosing a venue, or that lead a start page.

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use serde::Serialize;
use serde_json::value::RawValue;
use usher_events::calendar::BusinessDay;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_projector::directory::DirectoryEntries;
use usher_projector::queue::OpeningStatus;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::Positions;
use super::index::Index;
use super::on_sale::RunOnSale;
use crate::response::PreparedResponse;
use crate::state::QueryState;
use crate::status::StatusDocument;
use crate::views::after::AfterParam;
use crate::views::cache::{CACHE_TTL, Freshness};

const MAX_ONSALES: usize = 20;

pub(super) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(list_onsales))
}

/// A summary of an opening's showings that are on sale, or will be.
#[derive(Serialize, ToSchema)]
struct OnsaleProgramme {
    #[schema(value_type = String, format = Date, example = "2026-03-14")]
    first_day: BusinessDay,
    #[schema(value_type = String, format = Date, example = "2026-03-15")]
    last_day: BusinessDay,
    #[schema(example = 1)]
    films: usize,
    #[schema(example = 190)]
    venues: usize,
}

impl OnsaleProgramme {
    fn of(index: &Index, opening: &OpeningId, status: &Arc<OpeningStatus>, now: Timestamp) -> Option<Self> {
        let all_runs = index.openings.get(opening)?.runs.iter();
        let runs = Vec::from_iter(all_runs.filter_map(|run| RunOnSale::new(run, status, now)));
        let days = runs.iter().flat_map(RunOnSale::screenings).map(|screening| screening.day);
        let venues = runs.iter().map(|it| &it.run.venue_key).filter(|key| !key.is_empty());

        Some(Self {
            first_day: days.clone().min()?,
            last_day: days.max()?,
            films: BTreeSet::from_iter(runs.iter().map(|it| index.film_ids.of(it.run, now))).len(),
            venues: BTreeSet::from_iter(venues).len(),
        })
    }
}

/// An opening that spans venues, names no venue, or is the only one.
#[derive(Serialize, ToSchema)]
struct Onsale {
    /// The compact status.
    #[schema(value_type = StatusDocument<'static>)]
    status: Box<RawValue>,
    /// Omitted if the opening has no upcoming showing.
    #[serde(skip_serializing_if = "Option::is_none")]
    programme: Option<OnsaleProgramme>,
    /// The venues with no seat that anybody may hold. Only the first onsale has them, if it spans venues.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = json!(["Lumen Gangnam"]))]
    sold_out_venues: Option<Vec<String>>,
}

/// The onsales.
#[derive(Serialize, ToSchema)]
struct OnsalesDocument {
    /// At most 20. Those with upcoming showings come first, and among them the one that opens or opened nearest to now.
    onsales: Vec<Onsale>,
    /// How many there are. `GET /v1/openings` lists all openings.
    #[schema(example = 1)]
    total: usize,
    #[schema(value_type = String, example = "3.1042_7.12")]
    as_of: AsOf,
}

#[derive(Debug)]
pub(super) struct PreparedOnsales {
    response: PreparedResponse,
    as_of: AsOf,
}

fn onsale_ids<'a>(index: &'a Index, entries: &DirectoryEntries) -> Vec<&'a OpeningId> {
    let is_at_one_venue =
        |id| entries.get(id).is_some_and(|it| it.venues.len() == 1 && !it.venues.contains_key(""));

    index.openings.keys().filter(|id| index.openings.len() == 1 || !is_at_one_venue(*id)).collect()
}

impl QueryState {
    /// Returns the openings in the order of the response, with their programmes.
    async fn rank_onsales<'a>(
        &self,
        index: &Index,
        ids: Vec<&'a OpeningId>,
        after: &AfterParam,
    ) -> Result<Vec<(&'a OpeningId, Option<OnsaleProgramme>)>, Problem> {
        let now = Timestamp::now();
        let mut ranked = Vec::new();

        for id in ids {
            let partition = self.partition_of(id);
            let freshness = Freshness { at_least: after.position(partition), max_staleness: CACHE_TTL };
            let Some(status) = &self.queue_status(id, partition, freshness).await?.value.status else {
                continue;
            };

            let programme = OnsaleProgramme::of(index, id, status, now);
            ranked.push(((programme.is_none(), status.opens_at.0.abs_diff(now.0)), id, programme));
        }

        ranked.sort_by_key(|(rank, ..)| *rank);
        Ok(ranked.into_iter().map(|(_, id, programme)| (id, programme)).collect())
    }

    async fn prepare_onsales(&self, after: &AfterParam) -> Result<PreparedOnsales, Problem> {
        let (index, current) = self.timetable_index(after).await?;
        let ranked = self.rank_onsales(&index, onsale_ids(&index, &current.value.entries), after).await?;
        let total = ranked.len();

        let mut onsales = Vec::new();
        let mut content_hashes = Vec::new();
        let mut positions = Positions::new(&current.value.as_of);
        for (id, programme) in ranked.into_iter().take(MAX_ONSALES) {
            let partition = self.partition_of(id);
            let at_least = after.position(partition);
            let cached = self.status(id, partition, Freshness::at_least(at_least)).await?;
            let Some(status) = cached.value.as_ref().filter(|status| !status.is_closed()) else { continue };
            let Some(body) = &status.prepared_response(true)?.body else { continue };
            positions.include(partition, cached.position);

            let mut sold_out_venues = None;
            if onsales.is_empty() && programme.as_ref().is_some_and(|it| it.venues > 1) {
                let availability = self.availability(id, partition, at_least).await?;
                positions.include(partition, availability.position);
                sold_out_venues = Some(availability.value.venues_without_seats_on_offer());
            }

            content_hashes.push(status.content_hash);
            let status = serde_json::from_slice(body).map_err(Problem::internal)?;
            onsales.push(Onsale { status, programme, sold_out_venues });
        }

        let document = OnsalesDocument { onsales, total, as_of: positions.into_as_of() };
        let details = Vec::from_iter(document.onsales.iter().map(|it| (&it.programme, &it.sold_out_venues)));
        let response = PreparedResponse::with_weak_etag(&document, &(content_hashes, details, total))?;
        Ok(PreparedOnsales { response, as_of: document.as_of })
    }
}

/// List the onsales that lead a start page.
///
/// These are the openings that span venues or name none, or else the only opening. Closed openings and rehearsals are left
/// out.
#[utoipa::path(
    get, path = "/v1/onsales", operation_id = "onsales", tag = "openings",
    params(("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")),
    responses(
        (status = 200, description = "The current state", body = OnsalesDocument),
        (status = 304, description = "Not modified")
    )
)]
async fn list_onsales(
    State(state): State<QueryState>,
    Query(after): Query<AfterParam>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    // Wait here, so that a position in the future does not hold up the requests that share the cached response.
    if !after.positions().is_empty() {
        state.timetable_index(&after).await?;
    }

    let slot = &state.timetable.onsales;
    let read = |_| async { Ok::<_, Problem>((state.prepare_onsales(&after).await?, 0)) };
    let mut cached = slot.get(Freshness { at_least: 0, max_staleness: CACHE_TTL }, read).await?;
    if !state.is_recent_enough(&cached.value.as_of, &after) {
        slot.invalidate();
        cached = slot.get(Freshness::latest(0), read).await?;
    }

    cached
        .value
        .response
        .to_response(&headers)
        .ok_or_else(|| Problem::internal("there is no list of onsales"))
}
