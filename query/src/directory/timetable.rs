//! The route for the showings of all openings, against which new ones are checked.

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::State;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use usher_events::film::film_code_of;
use usher_events::halls::{ASSUMED_LENGTH_MS, ShownNames, hall_key};
use usher_events::ids::{OpeningId, PlanName, ShowingId};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_projector::directory::{DirectoryEntries, SlotFilter, TimetableSlot};
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::VenueKey;
use crate::callers::DeploymentStaff;
use crate::response::private_json;
use crate::state::{QueryState, view_unavailable};
use crate::timetable::TitleKey;
use crate::views::after::AfterParam;

pub(super) const MAX_SLOTS: usize = 50_000;
/// A showing without an end reaches this far beyond its start, and its length depends on the one before it.
pub(super) const MARGIN_MS: i64 = 2 * ASSUMED_LENGTH_MS;

pub(super) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_timetable))
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct TimetableParams {
    /// Only the showings at this venue, and those that name none
    #[param(value_type = Option<String>)]
    venue: Option<VenueKey>,
    /// Only the showings in a hall of this name
    hall: Option<String>,
    /// Only the showings of the film with this title, in all its formats
    #[param(value_type = Option<String>)]
    film: Option<TitleKey>,
    /// Only the showings of the film with this code. Pass its title as `film` too, to find those that lack the code
    film_code: Option<String>,
    /// Only the showings with one of these external ids, separated by line feeds
    external_id: Option<String>,
    /// The start of the period; by default, now
    #[serde(default, with = "rfc3339::option")]
    #[param(value_type = Option<String>, format = DateTime)]
    from: Option<Timestamp>,
    /// The end of the period; by default, it has none
    #[serde(default, with = "rfc3339::option")]
    #[param(value_type = Option<String>, format = DateTime)]
    to: Option<Timestamp>,
    /// An `as_of` token: wait until the view reaches it
    #[param(value_type = Option<String>)]
    after: Option<AsOf>,
}

/// Returns the slots of the film that a showing with this title and code would belong to. If the title is all that
/// identifies it, that is every slot with the title.
fn slots_of_film(
    slots: &[TimetableSlot],
    title: Option<&TitleKey>,
    code: Option<&str>,
) -> Vec<TimetableSlot> {
    let titles = Vec::from_iter(slots.iter().map(|slot| TitleKey::from(slot.title.clone())));
    let stated =
        titles.iter().zip(slots).filter_map(|(title, slot)| Some((title, slot.film_code.as_deref()?)));
    let mut codes = BTreeMap::<_, BTreeSet<_>>::new();
    for (title, code) in stated.chain(title.zip(code)) {
        codes.entry(title).or_default().insert(code);
    }

    let codes_of = |title: Option<_>| title.and_then(|title| codes.get(title)).into_iter().flatten().copied();
    let wanted = film_code_of(code, codes_of(title));
    let found = titles.iter().zip(slots).filter(|(own_title, slot)| match wanted {
        Some(_) => film_code_of(slot.film_code.as_deref(), codes_of(Some(*own_title))) == wanted,
        None => Some(*own_title) == title,
    });
    found.map(|(_, slot)| slot.clone()).collect()
}

impl TimetableParams {
    fn into_filter(self, current: &DirectoryEntries) -> SlotFilter {
        let venue = self.venue.map(|venue| venue.0).filter(|key| !key.is_empty());
        let openings = current.iter().filter(|(_, entry)| {
            !entry.is_rehearsal && venue.as_ref().is_none_or(|key| entry.may_be_at(key))
        });
        // No id has a control character, and Postgres refuses some.
        let split = |ids: String| ids.split(char::is_control).map(str::to_owned).collect();
        let from = self.from.unwrap_or_else(Timestamp::now).0 - MARGIN_MS;
        let to = self.to.map_or(i64::MAX, |to| to.0 + MARGIN_MS);

        SlotFilter {
            openings: openings.map(|(opening, _)| opening.clone()).collect(),
            venue_keys: venue.map(|key| vec![key, String::new()]),
            hall_key: self.hall.as_deref().map(hall_key),
            external_ids: self.external_id.map(split),
            period: Timestamp(from)..=Timestamp(to),
            limit: MAX_SLOTS + 1,
        }
    }
}

/// Where and when a showing takes place.
#[derive(Serialize, ToSchema)]
pub(super) struct TimetableShowing<'a> {
    #[schema(value_type = String, example = "concert-2026")]
    opening: &'a OpeningId,
    #[schema(value_type = String, example = "gangnam-1-1900")]
    showing: &'a ShowingId,
    #[schema(example = "Northern Lights")]
    title: &'a str,
    #[schema(value_type = String, example = "gangnam-1")]
    plan: &'a PlanName,
    /// The hall's id: the name in its plan, or else the plan's own.
    #[schema(example = "Hall 1")]
    hall: &'a str,
    /// The name that people see, if the hall has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Dolby Cinema")]
    hall_name: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    venue: Option<&'a str>,
    /// The name that people see, if the venue has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam Station")]
    venue_name: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    time_zone: Option<&'a str>,
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-02T10:00:00Z")]
    starts_at: Timestamp,
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    ends_at: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    external_id: Option<&'a str>,
    /// True if another showing may use the seats that its plan blocks at the same time; otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    shares_hall: bool,
    /// True if its sale has ended for good, so that it occupies only its held and booked seats; otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    sale_ended: bool,
}

impl<'a> TimetableShowing<'a> {
    pub(super) fn new(slot: &'a TimetableSlot, names: &'a ShownNames) -> Self {
        Self {
            opening: &slot.opening,
            showing: &slot.showing,
            title: &slot.title,
            plan: &slot.plan,
            hall: &slot.hall,
            hall_name: names.hall(slot.venue.as_deref(), &slot.hall),
            venue: slot.venue.as_deref(),
            venue_name: names.venue(slot.venue.as_deref()),
            time_zone: slot.time_zone.as_deref(),
            starts_at: slot.starts_at,
            ends_at: slot.ends_at,
            external_id: slot.external_id.as_deref(),
            shares_hall: slot.shares_hall,
            sale_ended: slot.sale_ended,
        }
    }
}

/// One opening's matching showings, by start.
#[derive(Serialize, ToSchema)]
struct TimetableOpening<'a> {
    #[schema(value_type = String, example = "concert-2026")]
    opening: &'a OpeningId,
    showings: Vec<TimetableShowing<'a>>,
}

/// Showings by opening.
#[derive(Serialize, ToSchema)]
struct TimetableDocument<'a> {
    /// The checks of schedules and programmes take this as `other_openings`.
    openings: Vec<TimetableOpening<'a>>,
    #[schema(value_type = String, example = "3.1042_7.12")]
    as_of: AsOf,
}

/// List the showings of all current openings, for staff.
///
/// It includes those within two hours of the period, but no rehearsal or cancelled showing. Showings are public, so the
/// key's prefixes do not limit it.
#[utoipa::path(
    get, path = "/v1/showings", operation_id = "timetable", tag = "console",
    security(("operator" = [])),
    params(TimetableParams),
    responses(
        (status = 200, description = "The current state", body = TimetableDocument<'static>),
        (status = 403, description = "Problem `forbidden`"),
        (status = 422, description = "Problem `invalid`: more than 50,000 showings match")
    )
)]
async fn get_timetable(
    State(state): State<QueryState>,
    Query(mut params): Query<TimetableParams>,
    _: DeploymentStaff,
) -> Result<Response, Problem> {
    let current = state.current_openings(&AfterParam::new(params.after.take())).await?;

    let title = params.film.take();
    let code = params.film_code.take();
    let filter = params.into_filter(&current.value.entries);
    let mut slots = state.directory.slots(&filter).await.map_err(view_unavailable)?;
    if slots.len() > MAX_SLOTS {
        return Err(Problem::invalid("venue", format!("more than {MAX_SLOTS} showings match: name a venue")));
    }
    if title.is_some() || code.is_some() {
        slots = slots_of_film(&slots, title.as_ref(), code.as_deref());
    }
    slots.sort_by_cached_key(|slot| (slot.opening.clone(), slot.starts_at, slot.showing.clone()));

    let openings = slots.chunk_by(|one, next| one.opening == next.opening).map(|slots| TimetableOpening {
        opening: &slots[0].opening,
        showings: slots.iter().map(|slot| TimetableShowing::new(slot, &current.value.names)).collect(),
    });
    private_json(&TimetableDocument { openings: openings.collect(), as_of: current.value.as_of.clone() })
}
