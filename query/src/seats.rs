//! Routes for a showing's seat map and for seating plans.

pub(crate) mod holds;
pub(crate) mod only;

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use usher_events::ids::{OpeningId, PlanName, SeatId, ShowingId};
use usher_events::plan::{Front, Plan, SeatDetails, Seating};
use usher_events::states::SeatState;
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::booking::{SeatChanges, SeatMap, SeatView};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::response::{PreparedResponse, get_or_try_init};
use crate::state::{DocumentKey, QueryState, view_unavailable};
use crate::status::halls::count_booking_view_read;
use crate::views::after::{AfterParam, RequiredViews};
use crate::views::cache::{Cached, Freshness};

/// The label of a blocked seat that says nothing more. The seat map does not show it.
const NEUTRAL_LABEL: &str = "not for sale";

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(seats)).routes(routes!(get_plan))
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct SeatsQuery {
    since: Option<u64>,
    #[serde(default)]
    compact: bool,
    after: Option<AsOf>,
}

/// A seat.
#[derive(Serialize, ToSchema)]
struct SeatDocument<'a> {
    /// The seat's id: its `seat_guid` in the plan.
    #[schema(value_type = String, example = "G7")]
    seat: &'a SeatId,
    /// The seat's state.
    state: SeatState,
}

/// A showing's seats, or only those that changed.
#[derive(Serialize, ToSchema)]
pub(crate) struct SeatsDocument<'a> {
    #[schema(value_type = String, example = "gangnam-1-1900")]
    showing: &'a ShowingId,
    /// The seat map's version, which increases with each change. Pass it as `?since=` to get later changes.
    #[schema(example = 417)]
    version: u64,
    /// The seat map version after which changes are listed. Omitted from a full map.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = 411)]
    since: Option<u64>,
    /// How many seats are set aside for called visitors at this version. They are a count, so any free seat can be
    /// held while that many remain.
    #[schema(required = false, example = 4)]
    set_aside: u64,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
    /// The seats with their states. Omitted from a compact map.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<SeatDocument<'static>>>)]
    seats: Option<&'a RawValue>,
    /// Only in a compact map: one letter per seat of the plan, ordered by `seat_guid` as UTF-8 bytes: `f` free, `h`
    /// held, `b` booked, `x` blocked. 50 kB for 50,000 seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "ffhhbbbfx")]
    states: Option<&'a str>,
}

/// The serialised forms of a seat map, each built on first use.
#[derive(Debug, Default)]
struct SerialisedSeats {
    seats: OnceLock<Box<RawValue>>,
    states: OnceLock<String>,
}

/// A showing's seat map as last read, with its prepared responses.
#[derive(Debug)]
pub(crate) struct CachedSeatMap {
    pub(crate) map: Arc<SeatMap>,
    as_of: AsOf,
    /// The serialised seats, reused for as long as the seat map's version is unchanged.
    serialised: Arc<SerialisedSeats>,
    full_response: OnceLock<PreparedResponse>,
    compact_response: OnceLock<PreparedResponse>,
}

impl CachedSeatMap {
    fn new(map: Arc<SeatMap>, old: Option<&Self>, as_of: AsOf) -> Self {
        let old = old.filter(|old| old.map.version == map.version);
        let written = old.map(|old| Arc::clone(&old.serialised)).unwrap_or_default();
        Self {
            map,
            as_of,
            serialised: written,
            full_response: OnceLock::new(),
            compact_response: OnceLock::new(),
        }
    }

    fn full_response(&self, showing: &ShowingId) -> Result<&PreparedResponse, Problem> {
        let SeatMap { version, set_aside, .. } = *self.map;
        let as_of = self.as_of.clone();
        get_or_try_init(&self.full_response, || {
            let seats = get_or_try_init(&self.serialised.seats, || serialise_seats(&self.map.seats))?;
            let document = SeatsDocument {
                showing,
                version,
                since: None,
                set_aside,
                as_of,
                seats: Some(seats),
                states: None,
            };
            PreparedResponse::with_weak_etag(&document, &(showing, version))
        })
    }

    fn compact_response(&self, showing: &ShowingId) -> Result<&PreparedResponse, Problem> {
        let SeatMap { version, set_aside, .. } = *self.map;
        let as_of = self.as_of.clone();
        get_or_try_init(&self.compact_response, || {
            let letters = self.map.seats.iter();
            let states =
                self.serialised.states.get_or_init(|| letters.map(|seat| state_letter(seat.state)).collect());
            let document = SeatsDocument {
                showing,
                version,
                since: None,
                set_aside,
                as_of,
                seats: None,
                states: Some(states),
            };
            PreparedResponse::with_weak_etag(&document, &(showing, version, "compact"))
        })
    }
}

fn state_letter(state: SeatState) -> char {
    match state {
        SeatState::Free => 'f',
        SeatState::Held => 'h',
        SeatState::Booked => 'b',
        SeatState::Blocked => 'x',
    }
}

fn serialise_seats<'a>(seats: impl IntoIterator<Item = &'a SeatView>) -> Result<Box<RawValue>, Problem> {
    let seats = seats.into_iter().map(|seat| SeatDocument { seat: &seat.seat, state: seat.state });
    let seats: Vec<_> = seats.collect();
    serde_json::value::to_raw_value(&seats).map_err(Problem::internal)
}

/// Builds the response with the seats that changed after version `since`.
pub(crate) fn changes_since(
    showing: &ShowingId,
    map: &SeatMap,
    since: u64,
    as_of: AsOf,
) -> Result<PreparedResponse, Problem> {
    let changed = map.seats.iter().filter(|seat| seat.version > since);
    let seats = serialise_seats(changed)?;
    let SeatMap { version, set_aside, .. } = *map;
    let document = SeatsDocument {
        showing,
        version,
        since: Some(since),
        set_aside,
        as_of,
        seats: Some(&seats),
        states: None,
    };
    PreparedResponse::with_weak_etag(&document, &(showing, version, since))
}

/// Builds the response that gives the map's version, and lists no changes.
pub(crate) fn no_changes_response(
    showing: &ShowingId,
    map: &SeatMap,
    as_of: AsOf,
) -> Result<PreparedResponse, Problem> {
    let seats = serialise_seats([])?;
    let SeatMap { version, set_aside, .. } = *map;
    let document = SeatsDocument {
        showing,
        version,
        since: Some(version),
        set_aside,
        as_of,
        seats: Some(&seats),
        states: None,
    };
    PreparedResponse::with_weak_etag(&document, &(showing, version, version))
}

/// Returns the map with `changes` applied.
fn apply_changes(map: &Arc<SeatMap>, changes: SeatChanges) -> Arc<SeatMap> {
    if changes.version == map.version {
        return Arc::clone(map);
    }
    let mut seats = map.seats.clone();
    for change in changes.seats {
        match seats.binary_search_by(|seat| seat.seat.cmp(&change.seat)) {
            Ok(at) => seats[at] = change,
            Err(at) => seats.insert(at, change),
        }
    }
    Arc::new(SeatMap { plan: changes.plan, version: changes.version, set_aside: changes.set_aside, seats })
}

impl QueryState {
    /// Returns a showing's seat map with the requested freshness; `None` if there is no such showing. A
    /// refresh reads only the changed seats, and nothing if the queue view has recorded no change to this showing.
    pub(crate) async fn seats(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        freshness: Freshness,
    ) -> Result<Arc<Cached<Option<CachedSeatMap>>>, Problem> {
        let read = |cached: Option<Arc<Cached<Option<CachedSeatMap>>>>| async move {
            let old = cached.as_ref().and_then(|cached| cached.value.as_ref());
            if let (Some(cached), Some(old)) = (&cached, old)
                && let Some(position) =
                    self.seats_unchanged_until(opening, partition, showing, cached.position).await
                && position >= freshness.at_least
            {
                let as_of = AsOf::one(partition, position);
                return Ok((Some(CachedSeatMap::new(Arc::clone(&old.map), Some(old), as_of)), position));
            }
            self.read_seats(opening, partition, showing, old).await
        };
        self.booking_view_breaker.guard(self.seat_maps.get(opening, showing.clone(), freshness, read)).await
    }

    async fn read_seats(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        old: Option<&CachedSeatMap>,
    ) -> Result<(Option<CachedSeatMap>, Offset), Problem> {
        if let Some(CachedSeatMap { map, .. }) = old {
            count_booking_view_read("changes");
            let found = self
                .bookings
                .changes(opening, partition, showing, map.version)
                .await
                .map_err(view_unavailable)?;
            // After a change of hall, reload the whole map, because changes do not list removed seats.
            if let Some(changes) = found.value.filter(|changes| changes.plan == map.plan) {
                let as_of = AsOf::one(partition, found.position);
                return Ok((
                    Some(CachedSeatMap::new(apply_changes(map, changes), old, as_of)),
                    found.position,
                ));
            }
        }

        count_booking_view_read("seats");
        let found = self.bookings.seats(opening, partition, showing).await.map_err(view_unavailable)?;
        let as_of = AsOf::one(partition, found.position);
        Ok((found.value.map(|map| CachedSeatMap::new(Arc::new(map), None, as_of)), found.position))
    }
}

/// Get a showing's seats.
///
/// With `since`, returns only the seats that changed after that version. Any earlier version works, because each
/// seat stores the version of its last change. With `compact`, returns one letter per seat.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/showings/{showing}/seats", tag = "seats",
    params(
        ("opening" = String, Path), ("showing" = String, Path),
        ("since" = Option<u64>, Query, description = "`version` from an earlier response"),
        ("compact" = Option<bool>, Query, description = "`true`: return the whole map as `states`, one letter per \
            seat"),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "Current state", body = SeatsDocument<'static>),
        (status = 304, description = "Not modified"),
        (status = 422, description = "Problem `invalid`: `since` cannot be combined with `compact`"),
        (status = 404, description = "Problem `not-found`: no such showing, or it never had version `since`, at \
            `as_of`")
    )
)]
async fn seats(
    State(state): State<QueryState>,
    Path((opening, showing)): Path<(OpeningId, ShowingId)>,
    Query(SeatsQuery { since, compact, after }): Query<SeatsQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    if compact && since.is_some() {
        return Err(Problem::invalid("compact", "changes have no compact form: omit `compact`"));
    }

    let (partition, at_least) =
        AfterParam::new(after).wait_for_views(&state, &opening, RequiredViews::Booking).await?;
    let cached = state.seats(&opening, partition, &showing, Freshness::at_least(at_least)).await?;
    let not_found = |what| state.not_found_as_of(what, partition, cached.position);
    let seat_map = cached.value.as_ref().ok_or_else(|| not_found("showing"))?;

    let response = match since {
        None if compact => seat_map.compact_response(&showing)?.to_response(&headers),
        None => seat_map.full_response(&showing)?.to_response(&headers),
        Some(since) if since <= seat_map.map.version => {
            let as_of = AsOf::one(partition, cached.position);
            changes_since(&showing, &seat_map.map, since, as_of)?.to_response(&headers)
        }
        Some(_) => None,
    };
    response.ok_or_else(|| not_found("version of the showing"))
}

/// A hall's seating plan.
#[derive(Serialize, ToSchema)]
struct PlanDocument<'a> {
    #[schema(value_type = String, example = "gangnam-1")]
    plan: &'a PlanName,
    /// The hall's layout, in the seating-plan format of the pretix ticket shop.
    seating: &'a Seating,
    /// Seat kinds, blocked seats, later releases and prices.
    details: &'a SeatDetails,
    /// The side that the audience faces, if the plan specifies or draws it. If null, the first row is the
    /// front.
    #[schema(required = true)]
    front: Option<Front>,
    /// Whether the plan includes a shape for the stage, screen or court.
    stage_drawn: bool,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

impl QueryState {
    /// Replaces each label of a blocked seat that staff have typed as the reason for a block, because that can name a guest.
    async fn hide_typed_reasons(&self, plan: &mut Plan) -> Result<(), Problem> {
        let labels = plan.details.blocked.values().map(String::as_str);
        let labels = BTreeSet::from_iter(labels.filter(|label| *label != NEUTRAL_LABEL));
        if labels.is_empty() {
            return Ok(());
        }

        // A partition that is being rebuilt may lack a reason, but must not stop the sales of the others.
        let views = RequiredViews::Booking.projections();
        let is_complete = (0..self.config.partitions)
            .all(|partition| self.rebuild_tracker.ensure_not_rebuilding(partition, views).is_ok());
        let hidden = if is_complete {
            self.hall_histories.typed_reasons(&labels).await.map_err(view_unavailable)?
        } else {
            labels.into_iter().map(str::to_owned).collect()
        };

        for label in plan.details.blocked.values_mut().filter(|label| hidden.contains(label.as_str())) {
            NEUTRAL_LABEL.clone_into(label);
        }
        Ok(())
    }
}

fn render_plan(name: &PlanName, plan: &Plan, as_of: AsOf) -> Result<PreparedResponse, Problem> {
    let Plan { seating, details } = plan;
    let front = plan.front();
    let stage_drawn = plan.stage().is_some();
    PreparedResponse::with_weak_etag(
        &PlanDocument { plan: name, seating, details, front, stage_drawn, as_of },
        plan,
    )
}

/// Get a hall's seating plan, seat kinds and prices. Plans are immutable.
///
/// A label in `details.blocked` reads `not for sale` if staff have typed the same text as the reason for a block, in any
/// opening. Staff read the exact text in `GET .../halls`.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/plans/{plan}", operation_id = "plan", tag = "seats",
    params(
        ("opening" = String, Path), ("plan" = String, Path),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The plan as it was added", body = PlanDocument<'static>),
        (status = 304, description = "Not modified"),
        (status = 404, description = "Problem `not-found`: no such plan at `as_of`")
    )
)]
async fn get_plan(
    State(state): State<QueryState>,
    Path((opening, plan)): Path<(OpeningId, PlanName)>,
    Query(after): Query<AfterParam>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let (partition, at_least) = after.wait_for_views(&state, &opening, RequiredViews::Booking).await?;
    let read = |_| async {
        count_booking_view_read("plan");
        let found = async {
            let mut found =
                state.bookings.plan(&opening, partition, &plan).await.map_err(view_unavailable)?;
            if let Some(plan) = &mut found.value {
                state.hide_typed_reasons(plan).await?;
            }
            Ok::<_, Problem>(found)
        };
        let found = state.booking_view_breaker.guard(found).await?;
        let as_of = AsOf::one(partition, found.position);
        let ready = found.value.map(|body| render_plan(&plan, &body, as_of));
        Ok::<_, Problem>((ready.unwrap_or_else(|| Ok(PreparedResponse::missing()))?, found.position))
    };

    // A plan never changes, so only a missing one is read again, or one whose `as_of` is too early for the caller.
    let document = DocumentKey::Plan(plan.clone());
    let known = state.documents.peek(&opening, &document);
    let cached = match known.filter(|known| known.value.body.is_some() && known.position >= at_least) {
        Some(known) => known,
        None => state.documents.get(&opening, document, Freshness::at_least(at_least), read).await?,
    };
    cached
        .value
        .to_response(&headers)
        .ok_or_else(|| state.not_found_as_of("plan", partition, cached.position))
}
