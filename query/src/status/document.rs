//! The JSON document of an opening's status.

use serde::Serialize;
use serde_json::value::RawValue;
use usher_events::event::TicketState;
use usher_events::ids::OpeningId;
use usher_events::plan::Titles;
use usher_events::policy::{Join, Payment, Policy};
use usher_events::states::{OpeningState, SeatState};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_projector::queue::OpeningStatus;
use utoipa::ToSchema;

use super::halls::HallSummary;
use super::inventory::Inventory;
use super::polling::{POLL_JITTER, poll_after_ms, poll_within_ms};
use super::showings::ShowingDocument;
use crate::queue::admission_rate::AdmissionRate;
use crate::queue::hold_up::is_held_up;
use crate::status::sold_out::SeatsLeft;

/// Seat counts across all showings. The seats of a showing that is cancelled or past are not free.
#[derive(Debug, Clone, Copy, Default, Serialize, ToSchema)]
pub(super) struct SeatCountsDocument {
    #[schema(example = 812)]
    pub(super) free: u64,
    #[schema(example = 64)]
    pub(super) held: u64,
    #[schema(example = 120)]
    pub(super) booked: u64,
    /// How many of the free seats are set aside for called visitors. Omitted if none is.
    #[serde(skip_serializing_if = "is_zero")]
    #[schema(required = false, example = 4)]
    pub(super) set_aside: u64,
}

impl SeatCountsDocument {
    pub(super) fn from_halls(halls: &HallSummary, policy: &Policy) -> Self {
        let now = Timestamp::now();
        Self {
            free: halls.free_seat_count(policy, now),
            set_aside: halls.set_aside_seat_count(policy, now),
            held: halls.seats_in_state(SeatState::Held),
            booked: halls.seats_in_state(SeatState::Booked),
        }
    }
}

fn is_zero<T: Default + PartialEq>(count: &T) -> bool {
    *count == T::default()
}

/// Admission limits.
#[derive(Serialize, ToSchema)]
struct Rate {
    /// Maximum admissions per minute. If null, only the capacity applies.
    #[schema(required = true, example = 600)]
    limit_per_minute: Option<u32>,
    /// Maximum number of visitors admitted or inside at once. Visitors who are called for a venue may exceed it.
    #[schema(example = 200)]
    capacity: u32,
    /// Number of admissions in the last five minutes, without calls to a venue.
    #[schema(example = 2950)]
    admitted_in_last_5_min: u32,
}

/// Inputs for wait estimates.
///
/// A visitor with `n` present visitors ahead is admitted after about `(n + 1) / per_minute` minutes.
#[derive(Serialize, ToSchema)]
struct Estimate {
    /// `measured`: based on admissions in the last few minutes. `policy`: based on what the policy allows, until
    /// enough admissions have been measured.
    #[schema(example = "measured")]
    basis: &'static str,
    /// Length of the measurement period in seconds.
    #[schema(example = 290)]
    measured_s: u32,
    /// Number of admissions during the measurement period.
    #[schema(example = 2950)]
    admitted: u32,
    /// Admissions per minute.
    #[schema(example = 610.3)]
    per_minute: f64,
    /// Lower bound of the admissions per minute, given the measured variation.
    #[schema(example = 585.0)]
    slowest_per_minute: f64,
    /// Upper bound of the admissions per minute; null if unbounded.
    #[schema(required = true, example = 635.7)]
    fastest_per_minute: Option<f64>,
}

/// The rules for visitors in the seat window.
#[derive(Serialize, ToSchema)]
struct Rules {
    /// `merchant`: the merchant confirms a hold after payment. `none`: the visitor confirms it without payment.
    payment: Payment,
    /// Maximum number of held and booked seats per visitor.
    #[schema(example = 4)]
    max_seats: u32,
    /// Maximum number of extensions per visitor, across all holds.
    #[schema(example = 1)]
    max_extensions: u32,
    /// Seconds after a showing starts at which sales stop.
    #[schema(example = 0)]
    sold_until_s: i32,
    /// Seconds after a hold expires during which a payment can still book it.
    #[schema(required = false, example = 600)]
    late_payment_grace_s: u32,
    /// Wheelchair spaces are reserved until this many seconds before a showing. Omitted if they are not reserved.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = 3_600)]
    wheelchair_until_s: Option<u32>,
    /// Admissions that a visitor can miss without losing their place.
    #[schema(example = 1)]
    misses: u32,
    /// Whether a visit continues after a booking.
    books_again: bool,
    /// Visitors can cancel until this many seconds before a showing. If null, they cannot cancel.
    #[schema(required = true, example = 86_400)]
    cancel_until_s: Option<u32>,
    /// Whether a person can join again after their turn, while under `max_seats`.
    rejoin: bool,
    /// Whether a visitor who finds no suitable seats can decline them and keep their place.
    #[schema(required = false, example = false)]
    decline: bool,
    /// Whether visitors can join a waitlist while no seat is left.
    waitlist: bool,
    /// True if joining needs an entry claim; otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    claim_needed: bool,
    /// True if only some groups can join, or if joining needs an entry claim now but a later phase lets anyone join;
    /// otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    presale: bool,
    /// When the next phase starts, if there is one.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-03-02T11:00:00Z")]
    next_phase_at: Option<Timestamp>,
}

/// The `showings` field of a status: the full list, or empty in a compact status, whose clients fetch
/// `.../showings`.
#[derive(Serialize)]
#[serde(untagged)]
enum ShowingsField<'a> {
    Listed(&'a RawValue),
    Omitted([(); 0]),
}

/// An opening's status, byte-identical for all requests within a second. `ETag` covers all fields except
/// `server_time` and `as_of`.
#[derive(Serialize, ToSchema)]
pub(crate) struct StatusDocument<'a> {
    #[schema(value_type = String, example = "concert-2026")]
    opening: &'a OpeningId,
    /// The opening's state.
    state: OpeningState,
    #[schema(example = "Northern Lights: the concert film")]
    title: &'a str,
    /// Translations of the title, if any.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    #[schema(value_type = std::collections::BTreeMap<String, String>, required = false, example = json!({"ko": "노던 라이츠"}))]
    titles: &'a Titles,
    /// URL of the poster, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "https://tickets.example/poster.jpg")]
    poster: Option<&'a str>,
    /// Present only if the visitors are simulated by `usher rehearse`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    rehearsal: bool,
    /// When the lobby closes and the opening opens.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:00:00Z")]
    opens_at: Timestamp,
    /// When the opening starts draining automatically.
    #[serde(with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime, required = true, example = json!(null))]
    drains_at: Option<Timestamp>,
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T15:00:00Z")]
    closes_at: Timestamp,
    /// Only for a closed opening: when it closed, which is before `closes_at` if staff ended the sale.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-03-01T14:20:00Z")]
    closed_at: Option<Timestamp>,
    /// The highest number admitted so far. Visitors at or below it should fetch their own ticket.
    #[schema(example = 1250)]
    serving_number: u32,
    #[schema(example = 0)]
    lobby: u32,
    #[schema(example = 8640)]
    waiting: u32,
    /// Includes the visitors who wait for a venue.
    #[schema(example = 120)]
    away: u32,
    #[schema(example = 12)]
    admitted: u32,
    /// How many of the `admitted` visitors were called to a venue. They take no room in the seat window until they
    /// enter. Omitted if there are none.
    #[serde(skip_serializing_if = "is_zero")]
    #[schema(required = false, example = 2)]
    called: u32,
    #[schema(example = 188)]
    inside: u32,
    #[schema(example = 900)]
    done: u32,
    #[schema(example = 100)]
    left: u32,
    #[schema(example = 50)]
    spent: u32,
    seats: SeatCountsDocument,
    /// True while the booking view is unavailable; otherwise omitted. `seats`, `sold_out` and the showings
    /// then have their last known values, which may be older than `as_of`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    seats_stale: bool,
    /// True if the booking view is unavailable and no earlier seat data is known; otherwise omitted. `seats`
    /// is then all zeros, `sold_out` is false and no showings are listed, so do not display them.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    seats_unknown: bool,
    /// Whether a visitor entering now would find no seat, because all are taken, reserved or no longer on sale.
    /// Held seats may become available again. Seats that are set aside count as free.
    #[schema(example = false)]
    sold_out: bool,
    /// True if the opening is `sold_out` except for spaces that are reserved for wheelchair users; otherwise omitted.
    /// Visitors are still admitted for those.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    only_wheelchair_spaces: bool,
    /// True if visitors wait while the seat window is full, mostly of visitors who were admitted over 30 seconds ago
    /// and have not entered; otherwise omitted. `estimate` is then null.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    held_up: bool,
    /// True while sales are paused after a restore, if the opening has showings; otherwise omitted. Nobody is admitted
    /// automatically, and only staff can take seats. Visitors keep their places and turns.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    sales_paused: bool,
    /// True if every showing is cancelled; otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    cancelled: bool,
    /// True if every showing that is not cancelled has ended or is no longer sold; otherwise omitted. `sold_out`
    /// is then true as well.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false, example = false)]
    ended: bool,
    /// Only for a closed opening with showings: when the last one starts, which may be long after `closes_at`.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-03-14T10:00:00Z")]
    last_showing_at: Option<Timestamp>,
    rules: Rules,
    rate: Rate,
    /// The admission rate for estimating wait times. Null while no visitors are being admitted.
    #[schema(required = true)]
    estimate: Option<Estimate>,
    /// The operator's message to all visitors.
    #[schema(required = true, example = json!(null))]
    message: Option<&'a str>,
    /// The opening's showings. Empty in a compact status, which is always used for more than 500 showings.
    #[schema(value_type = Vec<ShowingDocument>)]
    showings: ShowingsField<'a>,
    /// Only in a compact status: the version of the list of showings. When it changes, fetch `.../showings`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "3f1b6c0d9a27e854")]
    showings_version: Option<&'a str>,
    /// Polling interval in milliseconds. It grows with the number of waiting visitors, but with its jitter never
    /// exceeds `poll_within_ms`.
    #[schema(example = 10_640)]
    poll_after_ms: u32,
    /// Each client adds a random delay, from 0 to this fraction of `poll_after_ms`. Jitter is applied by the client
    /// because all clients get the same response.
    #[schema(example = 0.25)]
    poll_jitter: f64,
    /// The longest safe gap between polls, in milliseconds; use it to limit backoff. It ensures that an
    /// admitted visitor finds out within half of the policy's `enter_within_s`.
    #[schema(example = 50_000)]
    poll_within_ms: u32,
    /// Server time when the response was generated. A conditional request gets 304 while the other fields are
    /// unchanged; use the `Date` header as the clock then.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:04:32.118Z")]
    server_time: Timestamp,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

impl<'a> StatusDocument<'a> {
    /// Adds the time and the log position, which the `ETag` does not cover.
    pub(super) fn with_time_and_position(self, server_time: Timestamp, as_of: AsOf) -> Self {
        Self { server_time, as_of, ..self }
    }

    /// Turns a compact status into a full one. `list` is `None` while the showings are unknown.
    pub(super) fn with_showings(self, list: Option<&'a RawValue>) -> Self {
        let showings = list.map_or(ShowingsField::Omitted([]), ShowingsField::Listed);
        Self { showings, showings_version: None, ..self }
    }
}

/// Whether visitors are still admitted, given the seats that are left and a pause of sales.
pub(super) fn is_admitting(status: &OpeningStatus, inventory: &Inventory) -> bool {
    !inventory.are_sales_paused
        && (inventory.seats_left == SeatsLeft::ForAnybody || !status.policy.only_while_seats_last)
}

pub(crate) fn is_presale(policy: &Policy) -> bool {
    let opens_to_anyone = policy.phases.iter().any(|phase| phase.join == Join::Anyone);
    !policy.groups.is_empty() || (policy.join == Join::Claim && opens_to_anyone)
}

/// Builds the status document, with default `server_time` and `as_of`.
pub(super) fn status_document<'a>(
    opening: &'a OpeningId,
    status: &'a OpeningStatus,
    pace: Option<&AdmissionRate>,
    inventory: &'a Inventory,
    seats: SeatCountsDocument,
    now: Timestamp,
) -> StatusDocument<'a> {
    let halls = inventory.halls.as_ref();
    let cancelled = halls.is_some_and(|halls| halls.showings.value.are_all_cancelled());
    let count = |state| status.count(state);
    let queue_length = count(TicketState::Waiting) + count(TicketState::Lobby);

    StatusDocument {
        opening,
        state: status.state,
        title: &status.title,
        titles: &status.titles,
        poster: status.poster.as_deref(),
        rehearsal: inventory.is_rehearsal(status),
        opens_at: status.opens_at,
        drains_at: status.drains_at,
        closes_at: status.closes_at,
        closed_at: status.closed_at,
        serving_number: status.serving_number,
        lobby: count(TicketState::Lobby),
        waiting: count(TicketState::Waiting),
        away: count(TicketState::Away),
        admitted: count(TicketState::Admitted),
        called: status.called,
        inside: count(TicketState::Inside),
        done: count(TicketState::Done),
        left: count(TicketState::Left),
        spent: count(TicketState::Spent),
        seats,
        seats_stale: inventory.is_stale(),
        seats_unknown: halls.is_none(),
        sold_out: inventory.is_sold_out(),
        only_wheelchair_spaces: inventory.seats_left == SeatsLeft::WheelchairSpaces,
        held_up: is_held_up(status, now) && !inventory.are_sales_paused,
        sales_paused: inventory.are_sales_paused,
        cancelled,
        ended: inventory.seats_left == SeatsLeft::NoShowings && !cancelled,
        last_showing_at: halls
            .filter(|_| status.state == OpeningState::Closed)
            .and_then(|halls| halls.showings.value.showings.iter().map(|showing| showing.starts_at).max()),
        rules: Rules {
            payment: status.policy.payment,
            max_seats: status.policy.max_seats,
            max_extensions: status.policy.max_extensions,
            sold_until_s: status.policy.sold_until_s,
            late_payment_grace_s: status.policy.late_payment_grace_s,
            wheelchair_until_s: status.policy.wheelchair_until_s,
            misses: status.policy.misses,
            books_again: status.policy.books_again,
            cancel_until_s: status.policy.cancel_until_s,
            rejoin: status.policy.rejoin,
            decline: status.policy.only_while_seats_last,
            waitlist: status.policy.waitlist_enter_within_s.is_some(),
            claim_needed: status.policy.join == Join::Claim,
            presale: is_presale(&status.policy),
            next_phase_at: status.policy.phases.first().map(|phase| phase.starts_at),
        },
        rate: Rate {
            limit_per_minute: status.policy.admissions_per_minute,
            capacity: status.policy.capacity,
            admitted_in_last_5_min: status.recent_admissions(now),
        },
        estimate: pace.filter(|_| is_admitting(status, inventory)).map(wait_estimate_from_rate),
        message: status.message.as_deref(),
        showings: ShowingsField::Omitted([]),
        showings_version: Some(halls.map_or("unknown", |halls| &halls.showings.value.version)),
        poll_after_ms: poll_after_ms(queue_length, status.policy.enter_within_s),
        poll_jitter: POLL_JITTER,
        poll_within_ms: poll_within_ms(status.policy.enter_within_s),
        server_time: Timestamp::default(),
        as_of: AsOf::default(),
    }
}

fn wait_estimate_from_rate(pace: &AdmissionRate) -> Estimate {
    let speed = pace.rate_bounds();
    let rounded = |per_s: f64| (per_s * 600.0).round() / 10.0;
    Estimate {
        basis: pace.estimate_basis(),
        measured_s: pace.measured_seconds(),
        admitted: pace.admitted_count(),
        per_minute: rounded(speed.expected),
        slowest_per_minute: rounded(speed.slowest),
        fastest_per_minute: speed.fastest.map(rounded),
    }
}
