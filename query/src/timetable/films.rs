//! The route that lists the films that are on.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use usher_events::calendar::BusinessDay;
use usher_events::plan::Titles;
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::body::Query;
use usher_http::problem::Problem;
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::film_ids::code_in;
use super::index::{Index, Run};
use super::on_sale::RunOnSale;
use super::titles::film_title;
use super::{Positions, cacheable};
use crate::response::PreparedResponse;
use crate::state::QueryState;
use crate::views::after::AfterParam;
use crate::views::cache::Freshness;

const PAGE_SIZE: usize = 200;
/// A change to the showings makes a new index. Otherwise the list changes only as their sales end.
const FRESHNESS: Freshness = Freshness { at_least: 0, max_staleness: Duration::from_secs(5) };

pub(super) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(list_films))
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct FilmsParams {
    /// The previous page's `next`
    cursor: Option<String>,
    /// An `as_of` token: wait until the view reaches it
    #[param(value_type = Option<String>)]
    after: Option<AsOf>,
}

/// A film in all its formats, or an event whose showings are named after their halls.
#[derive(Debug, Serialize, ToSchema)]
struct Film {
    /// Identifies the film in the timetable. It changes when the film gets a code.
    #[schema(example = "papermoons")]
    film: String,
    /// The title without its format.
    #[schema(example = "Paper Moons")]
    title: String,
    /// Translations of the title, if any.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    #[schema(value_type = BTreeMap<String, String>, required = false, example = json!({"ko": "종이 달"}))]
    titles: Titles,
    /// The film's code, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "20361234")]
    film_code: Option<String>,
    /// The age rating that most of its showings state, if any does.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "15+")]
    age_rating: Option<String>,
    /// The distributor that most of its showings state, if any does.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Pictures")]
    distributor: Option<String>,
    /// How many of its showings are on sale, or will be.
    #[schema(example = 420)]
    showings: usize,
    /// The regions that show it.
    #[schema(value_type = Vec<String>, example = json!(["Busan", "Seoul"]))]
    regions: BTreeSet<String>,
    #[schema(value_type = String, format = Date, example = "2026-03-02")]
    first_day: BusinessDay,
    #[schema(value_type = String, format = Date, example = "2026-03-15")]
    last_day: BusinessDay,
}

/// The films that are on, ordered by `film`.
#[derive(Serialize, ToSchema)]
struct FilmsDocument<'a> {
    /// At most 200.
    #[schema(value_type = Vec<Film>)]
    films: &'a [Film],
    /// The `cursor` of the next page; null on the last page.
    #[schema(required = true, example = json!(null))]
    next: Option<&'a str>,
    #[schema(value_type = String, example = "3.1042_7.12")]
    as_of: AsOf,
}

/// All films that are on, ordered by `film`.
#[derive(Debug)]
pub(super) struct FilmList {
    films: Vec<Film>,
    as_of: AsOf,
}

/// Returns the `detail` that most showings of `runs` state.
fn most_stated(runs: &[RunOnSale<'_>], detail: fn(&Run) -> Option<&String>) -> Option<String> {
    let mut counts = BTreeMap::<_, usize>::new();
    for on_sale in runs {
        if let Some(text) = detail(on_sale.run) {
            *counts.entry(text).or_default() += on_sale.screenings().count();
        }
    }
    counts.into_iter().max_by_key(|(_, count)| *count).map(|(text, _)| text.clone())
}

impl QueryState {
    async fn read_films(&self, index: &Index, as_of: &AsOf, after: &AfterParam) -> Result<FilmList, Problem> {
        let now = Timestamp::now();
        let mut positions = Positions::new(as_of);
        let all_runs = index.venues.values().flat_map(|venue| &venue.runs).map(AsRef::as_ref).collect();
        let mut runs_by_film = BTreeMap::<_, Vec<_>>::new();
        for on_sale in self.runs_on_sale(all_runs, after, &mut positions).await? {
            runs_by_film.entry(index.film_ids.of(on_sale.run, now)).or_default().push(on_sale);
        }

        let mut films = Vec::new();
        for (film, runs) in runs_by_film {
            let Some(longest) = runs.iter().min_by_key(|run| Reverse(run.screenings().count())) else {
                continue;
            };
            let (title, titles) = self.film_titles(longest).await?;

            let days = runs.iter().flat_map(RunOnSale::screenings).map(|screening| screening.day);
            let regions = runs.iter().filter_map(|it| index.venues[&it.run.venue_key].region.clone());
            films.push(Film {
                film: film.to_owned(),
                title,
                titles,
                film_code: code_in(film, &longest.run.title_key).map(str::to_owned),
                age_rating: most_stated(&runs, |run| run.age_rating.as_ref()),
                distributor: most_stated(&runs, |run| run.distributor.as_ref()),
                showings: days.clone().count(),
                regions: regions.collect(),
                first_day: days.clone().min().unwrap_or_default(),
                last_day: days.max().unwrap_or_default(),
            });
        }
        Ok(FilmList { films, as_of: positions.into_as_of() })
    }

    /// Returns the title of a run's film, with its translations.
    async fn film_titles(&self, on_sale: &RunOnSale<'_>) -> Result<(String, Titles), Problem> {
        let run = on_sale.run;
        let partition = self.partition_of(&run.opening);
        self.wait_for_status(partition, run.position).await?;
        let cached = self.status(&run.opening, partition, Freshness::at_least(run.position)).await?;
        let Some(status) = &cached.value else {
            return Ok((run.title.clone().unwrap_or_default(), Titles::default()));
        };

        let Some(title) = &run.title else {
            return Ok((status.queue().title.clone(), status.queue().titles.clone()));
        };

        let showings = on_sale.screenings().filter_map(|it| status.showings()?.value.get(&it.showing));
        let translations = showings.flat_map(|showing| &showing.titles);
        let titles = translations.map(|(language, title)| (language.clone(), film_title(title).to_owned()));
        Ok((title.clone(), titles.collect()))
    }
}

/// List the films that are on.
///
/// A film is on while an opening that has not closed still sells a showing of it, or will. Showings are of one film if they
/// have the same `film_code`. One without a code joins the only coded film of its title, or else the other showings of
/// that title without one. Titles are compared without case, spaces or a final bracket of format words, such as `(3D)`.
/// Rehearsals are left out.
#[utoipa::path(
    get, path = "/v1/films", operation_id = "films", tag = "openings",
    params(FilmsParams),
    responses(
        (status = 200, description = "The current state", body = FilmsDocument<'static>),
        (status = 304, description = "Not modified")
    )
)]
async fn list_films(
    State(state): State<QueryState>,
    Query(FilmsParams { cursor, after }): Query<FilmsParams>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let after = AfterParam::new(after);
    let (index, current) = state.timetable_index(&after).await?;

    let read =
        |_| async { Ok::<_, Problem>((state.read_films(&index, &current.value.as_of, &after).await?, 0)) };
    let mut cached = index.films.get(FRESHNESS, read).await?;
    if !state.is_recent_enough(&cached.value.as_of, &after) {
        index.films.invalidate();
        cached = index.films.get(Freshness::latest(0), read).await?;
    }

    let all = &cached.value.films;
    let start = cursor.map_or(0, |cursor| all.partition_point(|film| film.film <= cursor));
    let rest = &all[start..];
    let films = &rest[..rest.len().min(PAGE_SIZE)];
    let next = films.last().filter(|_| rest.len() > PAGE_SIZE).map(|film| film.film.as_str());

    let document = FilmsDocument { films, next, as_of: cached.value.as_of.clone() };
    cacheable(&PreparedResponse::with_weak_etag(&document, &(films, next))?, &headers)
}
