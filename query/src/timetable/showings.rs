//! The route for a day's showings, with the seats left in each.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use axum::extract::{RawQuery, State};
use axum::http::HeaderMap;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use usher_events::calendar::BusinessDay;
use usher_events::ids::{OpeningId, ShowingId};
use usher_events::plan::{Showing, Titles};
use usher_events::states::OpeningState;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::body::Query;
use usher_http::problem::Problem;
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::index::{Index, IndexedVenue, Run, Screening};
use super::on_sale::RunOnSale;
use super::{Positions, cacheable};
use crate::directory::VenueKey;
use crate::response::PreparedResponse;
use crate::state::QueryState;
use crate::status::availability::free_seats::{SeatCount, SeatCounter};
use crate::status::is_presale;
use crate::views::after::AfterParam;
use crate::views::cache::{CACHE_TTL, Freshness};

const PAGE_SIZE: usize = 250;
const MAX_DAYS: usize = 366;
const SORT_KEY_PARTS: usize = 4;

pub(super) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(list_day))
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct DayParams {
    /// Only the showings at this venue
    #[param(value_type = Option<String>)]
    venue: Option<VenueKey>,
    /// Only the showings at the venues of this region
    #[param(value_type = Option<String>)]
    region: Option<VenueKey>,
    /// Only the showings of this film: its `film`, or its title
    film: Option<String>,
    /// The business day, which begins at 05:00 at each venue. By default, the first of `days`
    #[param(value_type = Option<String>, format = Date)]
    day: Option<BusinessDay>,
    /// The previous page's `next`. Also pass that page's `day`
    cursor: Option<String>,
    /// An `as_of` token: wait until the view reaches it
    #[param(value_type = Option<String>)]
    after: Option<AsOf>,
}

impl DayParams {
    fn matching_runs<'a>(&self, index: &'a Index) -> Vec<&'a Run> {
        let now = Timestamp::now();
        let films = self.film.as_ref().map(|name| index.film_ids.named(name, now));
        let venues: Vec<&IndexedVenue> = match &self.venue {
            Some(venue) => index.venues.get(&venue.0).into_iter().collect(),
            None => index.venues.values().collect(),
        };

        venues
            .into_iter()
            .filter(|venue| self.region.as_ref().is_none_or(|region| region.0 == venue.region_key))
            .flat_map(|venue| &venue.runs)
            .filter(|run| films.as_ref().is_none_or(|films| films.contains(index.film_ids.of(run, now))))
            .map(AsRef::as_ref)
            .collect()
    }
}

/// A showing that is on sale, or will be when its opening opens.
#[derive(Serialize, ToSchema)]
struct DayShowing<'a> {
    /// The opening that sells it.
    #[schema(value_type = String, example = "gangnam-week-10")]
    opening: &'a OpeningId,
    #[schema(value_type = String, example = "gangnam-1-1900")]
    showing: &'a ShowingId,
    #[schema(example = "papermoons")]
    film: &'a str,
    /// The showing's own title, with its format.
    #[schema(example = "Paper Moons (3D)")]
    title: &'a str,
    /// Translations of the title, if any.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    #[schema(value_type = BTreeMap<String, String>, required = false, example = json!({"ko": "종이 달 (3D)"}))]
    titles: &'a Titles,
    /// The film's age rating, if the showing states one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "15+")]
    age_rating: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam")]
    venue: Option<&'a str>,
    /// The name that people see, if the venue has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam Station")]
    venue_name: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Hall 1")]
    hall: Option<&'a str>,
    /// The name that people see, if the hall has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Dolby Cinema")]
    hall_name: Option<&'a str>,
    /// True if the venue's upcoming showings, of any film and day, are in more than one hall; otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = true)]
    several_halls: bool,
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-02T10:00:00Z")]
    starts_at: Timestamp,
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-03-02T12:00:00Z")]
    ends_at: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Asia/Seoul")]
    time_zone: Option<&'a str>,
    /// Free seats, without unreleased `house` seats and those that are set aside for called visitors.
    #[schema(example = 212)]
    seats_left: u64,
    /// The seats left that anybody may hold, without those that are reserved for wheelchair users.
    #[schema(example = 204)]
    available: u64,
}

/// An opening that sells a listed showing.
#[derive(Serialize, ToSchema)]
struct SellingOpening<'a> {
    #[schema(value_type = String, example = "gangnam-week-10")]
    opening: &'a OpeningId,
    state: OpeningState,
    #[schema(example = "Gangnam, week 10")]
    title: &'a str,
    /// Translations of the title, if any.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    #[schema(value_type = BTreeMap<String, String>, required = false, example = json!({"ko": "강남 10주차"}))]
    titles: &'a Titles,
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-02-25T02:00:00Z")]
    opens_at: Timestamp,
    /// True if only some visitors can join for now; otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    presale: bool,
}

/// One day's showings.
#[derive(Serialize, ToSchema)]
struct DayDocument<'a> {
    /// Null if no day was asked for, and none has a matching showing.
    #[schema(value_type = Option<String>, format = Date, required = true, example = "2026-03-02")]
    day: Option<BusinessDay>,
    /// The first 366 days that have a matching showing.
    #[schema(value_type = Vec<String>, example = json!(["2026-03-02", "2026-03-03"]))]
    days: Vec<BusinessDay>,
    /// At most 250, by venue and then by start.
    showings: Vec<DayShowing<'a>>,
    openings: Vec<SellingOpening<'a>>,
    /// The `cursor` of the next page; null on the last page.
    #[schema(required = true, example = json!(null))]
    next: Option<&'a str>,
    #[schema(value_type = String, example = "3.1042_7.12")]
    as_of: AsOf,
}

/// A showing in the index.
struct Candidate<'a> {
    /// Orders the showings, and is the cursor of the page that follows this one.
    sort_key: String,
    run: &'a Run,
    screening: &'a Screening,
}

fn candidates_on<'a>(runs: &[RunOnSale<'a>], day: BusinessDay) -> Vec<Candidate<'a>> {
    let mut candidates = Vec::new();
    for on_sale in runs {
        let run = on_sale.run;
        for screening in on_sale.screenings().filter(|screening| screening.day == day) {
            let Screening { starts_at, showing, .. } = screening;
            let sort_key = format!("{},{:015},{},{showing}", run.venue_key, starts_at.0, run.opening);
            candidates.push(Candidate { sort_key, run, screening });
        }
    }

    candidates.sort_unstable_by(|one, other| one.sort_key.cmp(&other.sort_key));
    candidates
}

/// Reads the openings of one response, each at most once.
struct OpeningReader<'a> {
    state: &'a QueryState,
    after: &'a AfterParam,
    now: Timestamp,
    /// `None` for an opening that the queue view does not have yet.
    counters: BTreeMap<&'a OpeningId, Option<SeatCounter<'a>>>,
}

impl<'a> OpeningReader<'a> {
    async fn load(&mut self, opening: &'a OpeningId) -> Result<(), Problem> {
        let Entry::Vacant(entry) = self.counters.entry(opening) else { return Ok(()) };
        let partition = self.state.partition_of(opening);
        let freshness = Freshness { at_least: self.after.position(partition), max_staleness: CACHE_TTL };

        // One opening that a stalled view lacks must not take down the timetable of all others.
        let status = self.state.status(opening, partition, freshness).await?;
        if status.value.as_ref().is_some_and(|status| status.is_missing_from_booking_view()) {
            entry.insert(None);
            return Ok(());
        }

        match SeatCounter::new(self.state, opening, freshness).await {
            Ok(counter) => entry.insert(Some(counter)),
            Err(problem) if problem.kind() == "not-found" => entry.insert(None),
            Err(problem) => return Err(problem),
        };
        Ok(())
    }

    /// Returns a showing of a loaded opening, unless its sale has ended since the candidates were chosen.
    fn on_sale(&self, candidate: &Candidate<'_>) -> Option<(&SeatCounter<'a>, &Showing)> {
        let counter = self.counters.get(&candidate.run.opening)?.as_ref()?;
        let showing = counter.halls.showings.value.get(&candidate.screening.showing)?;

        let is_open = counter.status.state != OpeningState::Closed;
        (is_open && counter.status.policy.is_on_sale(showing, self.now)).then_some((counter, showing))
    }
}

impl<'a> DayShowing<'a> {
    fn new(
        index: &'a Index,
        run: &'a Run,
        counter: &'a SeatCounter<'_>,
        showing: &'a Showing,
        seats: SeatCount,
        now: Timestamp,
    ) -> Self {
        let list = &counter.halls.showings.value;
        Self {
            opening: &run.opening,
            showing: &showing.showing,
            film: index.film_ids.of(run, now),
            title: &showing.title,
            titles: &showing.titles,
            age_rating: showing.age_rating.as_deref(),
            venue: showing.venue.as_deref(),
            venue_name: list.names.venue(showing.venue.as_deref()),
            hall: list.hall_name(&showing.plan),
            hall_name: list.new_hall_name(showing),
            several_halls: index.venues[&run.venue_key].has_several_halls,
            starts_at: showing.starts_at,
            ends_at: showing.ends_at,
            time_zone: showing.time_zone.as_deref(),
            seats_left: seats.left - seats.set_aside,
            available: seats.available.saturating_sub(seats.set_aside),
        }
    }
}

impl<'a> From<&'a SeatCounter<'_>> for SellingOpening<'a> {
    fn from(SeatCounter { opening, status, .. }: &'a SeatCounter<'_>) -> Self {
        Self {
            opening,
            state: status.state,
            title: &status.title,
            titles: &status.titles,
            opens_at: status.opens_at,
            presale: is_presale(&status.policy),
        }
    }
}

async fn prepare_day(state: &QueryState, mut params: DayParams) -> Result<PreparedResponse, Problem> {
    let after = AfterParam::new(params.after.take());
    let (index, current) = state.timetable_index(&after).await?;
    let mut positions = Positions::new(&current.value.as_of);

    let permit = state.timetable_permit().await?;
    let runs = state.runs_on_sale(params.matching_runs(&index), &after, &mut positions).await?;
    let days = BTreeSet::from_iter(runs.iter().flat_map(RunOnSale::screenings).map(|it| it.day));
    let days = Vec::from_iter(days.into_iter().take(MAX_DAYS));
    let day = params.day.or(days.first().copied());

    let mut candidates = day.map(|day| candidates_on(&runs, day)).unwrap_or_default();
    candidates.retain(|it| params.cursor.as_ref().is_none_or(|cursor| it.sort_key > *cursor));
    let page = &candidates[..candidates.len().min(PAGE_SIZE)];
    let next = page.last().filter(|_| candidates.len() > PAGE_SIZE).map(|last| last.sort_key.as_str());

    let mut reader = OpeningReader { state, after: &after, now: Timestamp::now(), counters: BTreeMap::new() };
    for candidate in page {
        reader.load(&candidate.run.opening).await?;
    }

    let mut showings = Vec::new();
    let mut openings = BTreeMap::new();
    for candidate in page {
        let Some((counter, showing)) = reader.on_sale(candidate) else { continue };
        let (seats, position) = counter.count(showing, after.position(counter.partition)).await?;

        showings.push(DayShowing::new(&index, candidate.run, counter, showing, seats, reader.now));
        openings.entry(counter.opening).or_insert_with(|| SellingOpening::from(counter));
        positions.include(counter.partition, position);
    }
    drop(permit);

    let openings = openings.into_values().collect();
    let document = DayDocument { day, days, showings, openings, next, as_of: positions.into_as_of() };
    let content = (day, &document.days, &document.showings, &document.openings, next);
    PreparedResponse::with_weak_etag(&document, &content)
}

/// List a day's showings, with the seats left in each.
///
/// The showings are those of all openings that have not closed, except rehearsals. A showing is left out if it is
/// cancelled, has ended or is no longer sold. Names are compared without case, spaces and punctuation, and an unknown
/// one matches nothing. The counts can be a few seconds old.
#[utoipa::path(
    get, path = "/v1/timetable", operation_id = "public_timetable", tag = "openings",
    params(DayParams),
    responses(
        (status = 200, description = "The current state", body = DayDocument<'static>),
        (status = 304, description = "Not modified")
    )
)]
async fn list_day(
    State(state): State<QueryState>,
    Query(params): Query<DayParams>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    if params.cursor.as_ref().is_some_and(|cursor| cursor.split(',').count() != SORT_KEY_PARTS) {
        return Err(
            Problem::malformed("`cursor` must be the `next` of an earlier page").with("field", "cursor")
        );
    }

    let slot = state.timetable.shared_response(query.unwrap_or_default());
    let read = |_| async { Ok::<_, Problem>((prepare_day(&state, params).await?, 0)) };

    cacheable(&slot.get(Freshness::latest(0), read).await?.value, &headers)
}
