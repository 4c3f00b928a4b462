//! The requests that simulated visitors send, and the responses that they get.

use serde::{Deserialize, Serialize};
use usher_events::event::TicketState;
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;

/// The reason of an error response that did not come from usher, whose errors are all problem documents.
pub(super) const NO_PROBLEM_DOCUMENT: &str = "no problem document";

/// The kinds of request, each of which is measured separately.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum RequestKind {
    Join,
    Status,
    Place,
    Presence,
    Draw,
    Proof,
    Receipt,
    Entry,
    SeatMap,
    Hold,
    Extension,
    Release,
    Booking,
    LeaveWindow,
    Leave,
}

impl RequestKind {
    pub(super) const ALL: [Self; 15] = [
        Self::Join,
        Self::Status,
        Self::Place,
        Self::Presence,
        Self::Draw,
        Self::Proof,
        Self::Receipt,
        Self::Entry,
        Self::SeatMap,
        Self::Hold,
        Self::Extension,
        Self::Release,
        Self::Booking,
        Self::LeaveWindow,
        Self::Leave,
    ];

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Join => "join",
            Self::Status => "status (shared)",
            Self::Place => "own place",
            Self::Presence => "heartbeat",
            Self::Draw => "draw (shared)",
            Self::Proof => "proof",
            Self::Receipt => "receipt",
            Self::Entry => "enter",
            Self::SeatMap => "seat map",
            Self::Hold => "hold",
            Self::Extension => "extend",
            Self::Release => "release",
            Self::Booking => "book",
            Self::LeaveWindow => "leave the window",
            Self::Leave => "leave the line",
        }
    }

    /// Returns whether the request goes to a `query` instance.
    pub(super) fn is_query(self) -> bool {
        matches!(self, Self::Status | Self::Place | Self::Draw | Self::Proof | Self::SeatMap)
    }

    /// Returns whether this kind of request is a command, which is retried until its outcome is known. The
    /// other kinds are repeated periodically anyway.
    pub(super) fn is_command(self) -> bool {
        !self.is_query() && !matches!(self, Self::Presence | Self::Receipt)
    }
}

/// An HTTP request of a simulated visitor.
#[derive(Debug, Clone)]
pub(super) struct ApiRequest {
    pub(super) kind: RequestKind,
    pub(super) method: hyper::Method,
    pub(super) path: String,
    /// The `Authorization` header.
    pub(super) authorization: Option<hyper::header::HeaderValue>,
    /// The command's id, for commands whose URL does not contain one.
    pub(super) idempotency_key: Option<uuid::Uuid>,
    /// The `X-Forwarded-For` header.
    pub(super) forwarded_for: Option<std::net::Ipv6Addr>,
    pub(super) body: Option<String>,
    /// Whether to drop the connection before the response arrives, to simulate a network failure.
    pub(super) drop_connection: bool,
    /// Which free seats to choose from the seat map in the response.
    pub(super) seat_choice: Option<SeatChoice>,
    /// The ticket whose rank is to be estimated from the draw in the response.
    pub(super) ticket_to_rank: Option<Ticket>,
    /// Whether to keep the raw response body.
    pub(super) keep_body: bool,
}

/// Which seats to pick from a seat map: `count` consecutive free ones, starting at a given fraction of the
/// hall.
#[derive(Debug, Clone, Copy)]
pub(super) struct SeatChoice {
    pub(super) hall_fraction: f64,
    pub(super) count: usize,
    /// Whether fewer seats are acceptable if not enough are free.
    pub(super) accepts_fewer: bool,
}

/// The result of sending a request.
#[derive(Debug)]
#[allow(clippy::large_enum_variant, reason = "nearly every outcome is the large variant")]
pub(super) enum RequestOutcome {
    /// The server gave a definite response.
    Response { status: u16, response: ResponseData },
    /// The server responded with 429 or 5xx, so the request may be retried.
    RetryLater { status: u16, problem: Box<str>, retry_after_ms: u64 },
    /// No response arrived.
    NoResponse(NoResponse),
}

/// Why a request got no response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum NoResponse {
    /// The rehearsal dropped the connection on purpose.
    DroppedOnPurpose,
    /// The connection could not be established.
    NoConnection,
    /// The rehearsal ran out of open files or ports.
    NoLocalSocket,
    /// The TLS handshake failed, for the reason given.
    TlsFailed(&'static str),
    /// The connection failed during the request.
    ConnectionBroken,
    TimedOut,
}

impl NoResponse {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::DroppedOnPurpose => "connection cut on purpose",
            Self::NoConnection => "no connection",
            Self::NoLocalSocket => "no socket on this machine",
            Self::TlsFailed(_) => "TLS handshake failed",
            Self::ConnectionBroken => "connection broken",
            Self::TimedOut => "no answer in time",
        }
    }
}

/// The fields that the rehearsal reads from responses. Each kind of response has only some of them.
#[derive(Debug, Default, Deserialize)]
pub(super) struct ResponseData {
    /// The `type` of a problem document.
    #[serde(default, rename = "type")]
    pub(super) problem: Option<Box<str>>,
    #[serde(default)]
    pub(super) state: Option<Box<str>>,
    #[serde(default)]
    pub(super) number: Option<u32>,
    #[serde(default)]
    pub(super) serving_number: Option<u32>,
    #[serde(default)]
    pub(super) poll_after_ms: Option<u64>,
    #[serde(default)]
    pub(super) poll_within_ms: Option<u64>,
    #[serde(default)]
    pub(super) poll_jitter: Option<f64>,
    #[serde(default)]
    pub(super) next_in_s: Option<u64>,
    #[serde(default)]
    pub(super) eta: Option<Eta>,
    #[serde(default)]
    pub(super) chance: Option<f64>,
    #[serde(default)]
    pub(super) as_of: Option<Box<str>>,
    /// The seats chosen from a seat map response.
    #[serde(skip)]
    pub(super) chosen: Vec<Box<str>>,
    /// That seat map's version.
    #[serde(skip)]
    pub(super) seats_version: u64,
    /// The lowest rank that the draw can plausibly have given the visitor.
    #[serde(skip)]
    pub(super) lowest_rank: Option<u32>,
    #[serde(skip)]
    pub(super) body: Option<bytes::Bytes>,
}

/// The estimated admission time that a visitor is given, with its lower and upper bounds.
#[derive(Debug, Clone, Copy, Deserialize)]
pub(super) struct Eta {
    #[serde(with = "usher_events::time::rfc3339")]
    pub(super) expected: Timestamp,
    #[serde(with = "usher_events::time::rfc3339")]
    pub(super) early: Timestamp,
    #[serde(with = "usher_events::time::rfc3339")]
    pub(super) late: Timestamp,
}

impl ResponseData {
    /// Returns `state` as a ticket state, if it is one.
    pub(super) fn ticket_state(&self) -> Option<TicketState> {
        Some(match self.state.as_deref()? {
            "lobby" => TicketState::Lobby,
            "waiting" => TicketState::Waiting,
            "away" => TicketState::Away,
            "admitted" => TicketState::Admitted,
            "inside" => TicketState::Inside,
            "done" => TicketState::Done,
            "left" => TicketState::Left,
            "spent" => TicketState::Spent,
            _ => return None,
        })
    }

    /// Returns the problem's type without its URN prefix, or a placeholder if the response has no problem
    /// document.
    pub(super) fn reason(&self) -> &str {
        let kind = self.problem.as_deref().unwrap_or(NO_PROBLEM_DOCUMENT);
        kind.strip_prefix(usher_http::problem::TYPE_PREFIX).unwrap_or(kind)
    }
}

#[derive(Deserialize)]
struct SeatMap<'a> {
    #[serde(borrow)]
    seats: Vec<Seat<'a>>,
}

#[derive(Deserialize)]
struct Seat<'a> {
    #[serde(borrow)]
    seat: std::borrow::Cow<'a, str>,
    #[serde(borrow)]
    state: std::borrow::Cow<'a, str>,
}

/// Returns the version of a seat map, or of its changes.
pub(super) fn seats_version(map: &[u8]) -> Option<u64> {
    #[derive(Deserialize)]
    struct Versioned {
        version: u64,
    }

    serde_json::from_slice(map).ok().map(|Versioned { version }| version)
}

/// How full a hall is. Blocked seats do not count.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Occupancy {
    pub(super) free: usize,
    pub(super) total: usize,
}

pub(super) fn occupancy(map: &[u8]) -> Result<Occupancy, serde_json::Error> {
    let SeatMap { seats } = serde_json::from_slice(map)?;
    let count = |state| seats.iter().filter(|seat| seat.state == state).count();
    Ok(Occupancy { free: count("free"), total: seats.len() - count("blocked") })
}

/// Chooses free seats from a seat map. Returns none if too few are free.
pub(super) fn choose_seats(map: &[u8], choice: SeatChoice) -> Result<Vec<Box<str>>, serde_json::Error> {
    let map: SeatMap<'_> = serde_json::from_slice(map)?;
    let mut free: Vec<&str> =
        map.seats.iter().filter(|seat| seat.state == "free").map(|seat| &*seat.seat).collect();
    // Sort by row and then numerically, so that a party gets adjacent seats. The seat map lists A10 before A2.
    free.sort_by_key(|seat| (seat.trim_end_matches(|c: char| c.is_ascii_digit()), seat.len(), *seat));
    let count = if choice.accepts_fewer { choice.count.min(free.len()) } else { choice.count };
    if free.len() < count {
        return Ok(Vec::new());
    }
    #[allow(
        clippy::cast_precision_loss,
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "the result is an index into a hall's seats"
    )]
    let first = (choice.hall_fraction * (free.len() - count + 1) as f64) as usize;
    Ok(free.into_iter().skip(first).take(count).map(Box::from).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    const SAMPLE_SEAT_MAP: &[u8] = br#"{"showing": "a", "version": 3, "as_of": "0.1", "seats": [
        {"seat": "A1", "state": "free"}, {"seat": "A2", "state": "held"},
        {"seat": "A3", "state": "free"}, {"seat": "A4", "state": "free"}]}"#;

    fn chosen_seats(part: f64, count: usize) -> Vec<String> {
        choose_seats(SAMPLE_SEAT_MAP, SeatChoice { hall_fraction: part, count, accepts_fewer: false })
            .unwrap()
            .iter()
            .map(ToString::to_string)
            .collect()
    }

    #[test]
    fn a_party_gets_consecutive_seat_numbers() {
        let map = br#"{"seats": [{"seat": "A1", "state": "free"}, {"seat": "A10", "state": "free"},
            {"seat": "A2", "state": "free"}]}"#;
        let chosen = choose_seats(map, SeatChoice { hall_fraction: 0.0, count: 2, accepts_fewer: false });
        assert_eq!(chosen.unwrap(), ["A1", "A2"].map(Box::from));
    }

    #[test]
    fn only_free_seats_are_chosen_and_none_when_there_are_too_few() {
        assert_eq!(chosen_seats(0.0, 2), ["A1", "A3"]);
        assert_eq!(chosen_seats(0.99, 2), ["A3", "A4"]);
        assert_eq!(chosen_seats(0.5, 3), ["A1", "A3", "A4"]);
        assert_eq!(chosen_seats(0.5, 4), [""; 0]);
        assert_eq!(
            choose_seats(SAMPLE_SEAT_MAP, SeatChoice { hall_fraction: 0.5, count: 4, accepts_fewer: true })
                .unwrap()
                .len(),
            3
        );
    }

    #[test]
    fn parses_ticket_and_problem_responses() {
        let response: ResponseData = serde_json::from_str(
            r#"{"ticket": "00", "state": "waiting", "number": 7, "seats": [1], "eta": {"expected":
            "2026-03-01T11:20:00Z", "early": "2026-03-01T11:18:30Z", "late": "2026-03-01T11:22:10Z"}}"#,
        )
        .unwrap();
        assert_eq!((response.ticket_state(), response.number), (Some(TicketState::Waiting), Some(7)));
        assert!(response.eta.unwrap().early < response.eta.unwrap().expected);
        let response: ResponseData =
            serde_json::from_str(r#"{"type": "urn:usher:problem:seats-taken"}"#).unwrap();
        assert_eq!(response.reason(), "seats-taken");
    }
}
