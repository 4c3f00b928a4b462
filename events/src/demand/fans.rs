//! Which venue a visitor came for, and what became of them.

use serde::{Deserialize, Serialize};

use super::{DemandRecord, VenueKey};
use crate::event::{Event, TicketsRemoved, VisitsEnded};
use crate::ids::{ShowingId, Ticket};
use crate::ledger::{self, Cause};
use crate::time::Timestamp;
use crate::venues::name_key;

/// What became of a fan. The first variant that fits applies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FanOutcome {
    /// Booked at the stated venue, even if that booking was cancelled later.
    BookedThere,
    /// Booked only at other venues.
    BookedElsewhere,
    /// Chose to wait for a venue, has held no seats since, and still has a place in the queue.
    AskedToWait,
    /// Is still in the queue, or choosing seats.
    Queuing,
    /// The queue ticket has ended.
    Left,
}

impl FanOutcome {
    /// All outcomes, in the order of their precedence.
    pub const ALL: [Self; 5] =
        [Self::BookedThere, Self::BookedElsewhere, Self::AskedToWait, Self::Queuing, Self::Left];

    /// The outcome's name in the analysts' tables.
    pub fn name(self) -> &'static str {
        match self {
            Self::BookedThere => "booked_there",
            Self::BookedElsewhere => "booked_elsewhere",
            Self::AskedToWait => "asked_to_wait",
            Self::Queuing => "queuing",
            Self::Left => "left_queue",
        }
    }
}

/// A record's position and time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordTime {
    offset: u64,
    at: Timestamp,
}

/// What one record says about one visitor.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FanStep<'a> {
    /// They entered the seat window, and stated this venue.
    Entered(VenueKey),
    /// They gave up their turn, and stated this venue.
    Declined(RecordTime, VenueKey),
    /// They alone were marked away.
    WentAway(RecordTime),
    /// They held seats.
    Held,
    /// They booked seats in this showing.
    Booked(&'a ShowingId),
    /// Their place moved to this queue ticket.
    Moved(Ticket),
    /// Their queue ticket ended.
    Ended,
}

impl FanStep<'_> {
    /// The visitor's queue ticket after this step, if it was `ticket` before.
    pub fn ticket_after(&self, ticket: Ticket) -> Ticket {
        if let Self::Moved(to) = self { *to } else { ticket }
    }
}

/// Returns the steps in `record`, each with its visitor's queue ticket.
pub fn fan_steps<'a>(record: &DemandRecord<'a>) -> Vec<(Ticket, FanStep<'a>)> {
    let time = RecordTime { offset: record.offset, at: record.event.at() };
    let venue = || record.metadata.venue.as_deref().map(name_key);
    let ended = |ticket: &Ticket| (*ticket, FanStep::Ended);

    match record.event {
        Event::VisitorEntered(event) => vec![(event.ticket, FanStep::Entered(venue()))],
        Event::VisitorsRequeued(event) if record.by_visitor => {
            event.waiting.iter().map(|ticket| (*ticket, FanStep::Declined(time, venue()))).collect()
        }
        Event::VisitorsWentAway(event) if event.tickets.len() == 1 => {
            vec![(event.tickets[0], FanStep::WentAway(time))]
        }
        Event::TicketMoved(event) => vec![(event.from, FanStep::Moved(event.to))],
        Event::VisitorLeft(event) => vec![ended(&event.ticket)],
        Event::AdmissionsExpired(event) => event.spent.iter().map(ended).collect(),
        Event::TicketsAbandoned(event) => event.tickets.iter().map(ended).collect(),
        Event::VisitsEnded(VisitsEnded { visits, .. })
        | Event::TicketsRemoved(TicketsRemoved { visits, .. }) => {
            visits.iter().map(|visit| ended(&visit.ticket)).collect()
        }
        sale_events!() => ledger::entries(record.event, None).iter().filter_map(sale_step).collect(),
        Event::VisitorJoined(_)
        | Event::LobbyClosed(_)
        | Event::DrawHeld(_)
        | Event::VisitorsAdmitted(_)
        | Event::VisitorsWentAway(_)
        | Event::VisitorsReturned(_)
        | Event::VisitorWaitlisted(_)
        | Event::VisitorsRequeued(_)
        | Event::SourceRuled(_)
        | Event::VenueWaitStarted(_)
        | Event::VenueWaitStopped(_)
        | Event::VisitorsCalled(_)
        | Event::CallsEnded(_)
        | setup_events!()
        | writer_events!() => Vec::new(),
    }
}

fn sale_step<'a>(entry: &ledger::Entry<'a>) -> Option<(Ticket, FanStep<'a>)> {
    let ticket = entry.ticket.filter(|ticket| !ticket.is_reserved())?;

    match entry.cause {
        Cause::Held => Some((ticket, FanStep::Held)),
        Cause::Booked { .. } => Some((ticket, FanStep::Booked(entry.showing?))),
        _ => None,
    }
}

/// A decline, with the venue that it stated.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Decline {
    time: RecordTime,
    venue: VenueKey,
}

/// One visitor. Postgres stores this as JSON, so a new field needs a default.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Fan {
    has_entered: bool,
    /// The venue that their first entry stated.
    came_for: VenueKey,
    latest_decline: Option<Decline>,
    /// The latest decline with which they chose to wait.
    latest_wait: Option<Decline>,
    is_waiting: bool,
    booked_at: Vec<VenueKey>,
    has_ended: bool,
}

impl Fan {
    /// Applies the visitor's next step.
    pub fn apply(&mut self, step: &FanStep<'_>, venue_of: impl Fn(&ShowingId) -> VenueKey) {
        match step {
            FanStep::Entered(venue) if !self.has_entered => {
                self.has_entered = true;
                self.came_for.clone_from(venue);
            }
            FanStep::Entered(_) | FanStep::Moved(_) => {}
            FanStep::Declined(time, venue) => {
                self.latest_decline = Some(Decline { time: *time, venue: venue.clone() });
            }
            FanStep::WentAway(time) => {
                // The writer appends both records of a choice to wait in one step. Silence after a plain decline gives
                // the same two events, but later.
                let follows = |it: &Decline| it.time.at == time.at && it.time.offset + 1 == time.offset;
                if let Some(decline) = self.latest_decline.take().filter(follows) {
                    self.latest_wait = Some(decline);
                    self.is_waiting = true;
                }
            }
            FanStep::Held => self.is_waiting = false,
            FanStep::Booked(showing) => {
                let venue = venue_of(showing);
                if !self.booked_at.contains(&venue) {
                    self.booked_at.push(venue);
                }
            }
            FanStep::Ended => {
                self.is_waiting = false;
                self.has_ended = true;
            }
        }
    }

    /// The venue of their latest wait, or else that of their first entry.
    pub fn venue(&self) -> VenueKey {
        self.latest_wait.as_ref().and_then(|wait| wait.venue.clone()).or_else(|| self.came_for.clone())
    }

    /// What has become of them so far.
    pub fn outcome(&self) -> FanOutcome {
        if self.booked_at.is_empty() {
            return match (self.is_waiting, self.has_ended) {
                (true, _) => FanOutcome::AskedToWait,
                (false, false) => FanOutcome::Queuing,
                (false, true) => FanOutcome::Left,
            };
        }
        if self.booked_at.contains(&self.venue()) {
            FanOutcome::BookedThere
        } else {
            FanOutcome::BookedElsewhere
        }
    }

    /// When they last chose to wait for a venue.
    pub fn asked_to_wait_at(&self) -> Option<Timestamp> {
        self.latest_wait.as_ref().map(|wait| wait.time.at)
    }

    /// Whether the record at `offset` is the `VisitorsWentAway` of their latest choice to wait.
    pub fn chose_to_wait_with(&self, offset: u64) -> bool {
        self.latest_wait.as_ref().is_some_and(|wait| wait.time.offset + 1 == offset)
    }
}
