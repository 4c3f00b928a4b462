//! Events for the waiting room: joins, the draw, admissions and visits.

use serde::{Deserialize, Serialize};

use crate::booking::ReleasedHold;
use crate::ids::{AdmissionId, Hash, Source, Ticket};
use crate::time::Timestamp;

/// The state of a queue ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(example = "waiting"))]
pub enum TicketState {
    /// The visitor joined before the opening opened, and has no number yet.
    Lobby,
    /// The visitor is in the queue and sending heartbeats.
    Waiting,
    /// The visitor has no recent heartbeat, and is skipped for admission but keeps their place.
    Away,
    /// The visitor may enter the seat window until a deadline.
    Admitted,
    /// The visitor is in the seat window.
    Inside,
    /// Final state: the visitor booked, and the visit is over.
    Done,
    /// Final: the visitor left, or their place moved to another ticket.
    Left,
    /// Final: the visitor missed too many admissions, ran out of time without a booking, or was removed.
    Spent,
}

impl TicketState {
    /// Whether the state is final: done, left or spent.
    pub fn is_final(self) -> bool {
        matches!(self, Self::Done | Self::Left | Self::Spent)
    }
}

/// A visitor joined the lobby or the queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VisitorJoined {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The visitor's queue ticket.
    pub ticket: Ticket,
    /// The ticket's number, or `None` in the lobby.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub number: Option<u32>,
    /// A keyed hash of the person's identity, if the join had an entry claim.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subject: Option<Hash>,
    /// Where the join came from, if the policy limits sources.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<Source>,
}

/// A person's place in the queue was transferred to their new ticket.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TicketMoved {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The old ticket, whose state becomes `left`.
    pub from: Ticket,
    /// The ticket that takes over the place.
    pub to: Ticket,
    /// The transferred number, or `None` in the lobby.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub number: Option<u32>,
    /// The new ticket's state. It is away only if the visitor waits for a venue.
    pub state: TicketState,
    /// The keyed hash of the person's identity.
    pub subject: Hash,
}

/// A visitor left the queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VisitorLeft {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The visitor's queue ticket.
    pub ticket: Ticket,
    /// The ticket's final state: left, or done if the visitor has a booking.
    pub state: TicketState,
    /// The visitor's live holds, which are released.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub released: Vec<ReleasedHold>,
}

/// The lobby closed, which fixes the set of tickets in the draw.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LobbyClosed {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The RFC 6962 Merkle root of the lobby's tickets in ascending order.
    pub cohort_root: Hash,
    /// The number of tickets in the lobby when it closed.
    pub count: u32,
}

/// The verified value of a randomness beacon's round.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeaconValue {
    /// The beacon's name.
    pub source: String,
    /// The beacon's round number.
    pub round: u64,
    /// The random value that the beacon published in this round.
    pub randomness: Hash,
    /// The round's signature, in hexadecimal.
    pub signature: String,
}

/// The draw shuffled the lobby and assigned the numbers from 1 to the lobby's size.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawHeld {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The draw's revealed seed, whose hash was published in advance as a commitment.
    pub seed: Hash,
    /// The beacon's value, if the opening uses a beacon.
    pub beacon: Option<BeaconValue>,
    /// RFC 6962 tree hash of the tickets in drawn order.
    pub order_root: Hash,
}

/// An admitted visitor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Admitted {
    /// The visitor's queue ticket.
    pub ticket: Ticket,
    /// The ticket's number.
    pub number: u32,
}

/// Visitors were admitted and may enter the seat window.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VisitorsAdmitted {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The id of the manual admission, or `None` for an automatic one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admission: Option<AdmissionId>,
    /// The admitted visitors, ordered by number.
    pub admitted: Vec<Admitted>,
    /// The deadline for entering the seat window.
    pub enter_by: Timestamp,
    /// The greatest number admitted so far.
    pub serving_number: u32,
    /// When the admission rate allows the next admission.
    pub next_admission_at: Timestamp,
    /// Whether the visitors are on the waitlist, in which case the shop notifies them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub waitlist: bool,
}

/// Admitted visitors did not enter in time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdmissionsExpired {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// Tickets that are marked away and keep their place.
    pub away: Vec<Ticket>,
    /// Tickets that are spent because they missed too many admissions.
    pub spent: Vec<Ticket>,
}

/// Waiting visitors stopped sending heartbeats.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VisitorsWentAway {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The tickets that are marked away.
    pub tickets: Vec<Ticket>,
}

/// Visitors who were away returned to their places.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VisitorsReturned {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The tickets that are waiting again.
    pub tickets: Vec<Ticket>,
}

/// An admitted visitor entered the seat window.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VisitorEntered {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The visitor's queue ticket.
    pub ticket: Ticket,
    /// When the visit ends.
    pub leave_by: Timestamp,
}

/// One visit that ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndedVisit {
    /// The visitor's queue ticket.
    pub ticket: Ticket,
    /// The ticket's final state: done if the visitor has a booking, otherwise left or spent.
    pub state: TicketState,
    /// The visitor's live holds, which are released.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub released: Vec<ReleasedHold>,
}

/// Visits ended, because the visitors left the seat window or reached their deadline.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VisitsEnded {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The visits that ended.
    pub visits: Vec<EndedVisit>,
}

/// A waiting visitor joined the waitlist, and counts as present without heartbeats until admitted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VisitorWaitlisted {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The visitor's queue ticket.
    pub ticket: Ticket,
}

/// Visitors who were admitted or inside returned to the queue without having held seats. They keep their
/// numbers, and no miss is counted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VisitorsRequeued {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The tickets that are waiting again, and need heartbeats.
    pub waiting: Vec<Ticket>,
    /// The tickets that are waiting again on the waitlist.
    pub waitlisted: Vec<Ticket>,
    /// Whether admissions skip these visitors until other seats are free.
    pub skipped: bool,
}

impl VisitorsRequeued {
    /// All tickets that are waiting again.
    pub fn tickets(&self) -> impl Iterator<Item = &Ticket> {
        self.waiting.iter().chain(&self.waitlisted)
    }
}

/// Tickets that had been away for a long time became spent, to make room for a join under their source's limit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TicketsAbandoned {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The source that had reached its limit.
    pub source: Source,
    /// The spent tickets, longest away first.
    pub tickets: Vec<Ticket>,
}

/// An operator removed queue tickets. Nobody else's number changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TicketsRemoved {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The removed tickets. Each becomes spent, or done if it has a booking. Their holds are released,
    /// including those with slow payments.
    pub visits: Vec<EndedVisit>,
    /// The tickets' source, if they were removed by source.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<Source>,
    /// The reason for the removal, which is shown to the visitors.
    pub reason: String,
}

/// How a source's joins without an entry claim are treated.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub enum SourceRule {
    /// The policy's limit on tickets per source applies.
    #[default]
    Limited,
    /// The source is exempt from the limit on tickets per source.
    Exempt,
    /// All joins from the source without an entry claim are refused.
    Blocked,
}

/// An operator exempted or blocked a source, or undid that.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceRuled {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The source that the rule applies to.
    pub source: Source,
    /// The source's new rule.
    pub rule: SourceRule,
}
