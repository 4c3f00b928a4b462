//! Which venue a visitor came for, and what became of them.

use serde::{Deserialize, Serialize};

use super::waits::{Call, RecordTime, Wait, WaitHistory, WaitOutcome};
use super::{DemandRecord, VenueKey};
use crate::event::{CallOutcome, Called, Event, Party, TicketsRemoved, VisitorsCalled, VisitsEnded};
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
    /// Chose to wait for a venue, and that wait has not ended.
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

/// What one record says about one visitor.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FanStep<'a> {
    time: RecordTime,
    change: Change<'a>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum Change<'a> {
    /// They entered the seat window, and stated this venue.
    Entered(VenueKey),
    /// They gave up their turn, and stated this venue.
    Declined(VenueKey),
    /// They alone were marked away.
    WentAway,
    StartedWaiting(&'a str, Party),
    StoppedWaiting,
    Called(&'a VisitorsCalled, &'a Called),
    CallEnded(CallOutcome),
    /// They did not enter in time.
    Missed,
    Held,
    Booked(&'a ShowingId),
    /// Their place moved to this queue ticket.
    Moved(Ticket),
    /// Their queue ticket ended.
    Ended,
}

impl FanStep<'_> {
    /// The visitor's queue ticket after this step, if it was `ticket` before.
    pub fn ticket_after(&self, ticket: Ticket) -> Ticket {
        if let Change::Moved(to) = self.change { to } else { ticket }
    }
}

/// Returns the steps in `record`, each with its visitor's queue ticket.
pub fn fan_steps<'a>(record: &DemandRecord<'a>) -> Vec<(Ticket, FanStep<'a>)> {
    let time = RecordTime { offset: record.offset, at: record.event.at() };

    changes(record).into_iter().map(|(ticket, change)| (ticket, FanStep { time, change })).collect()
}

fn changes<'a>(record: &DemandRecord<'a>) -> Vec<(Ticket, Change<'a>)> {
    let venue = || record.metadata.venue.as_deref().map(name_key);
    let ended = |ticket: &Ticket| (*ticket, Change::Ended);

    match record.event {
        Event::VisitorEntered(event) => vec![(event.ticket, Change::Entered(venue()))],
        Event::VisitorsRequeued(event) if record.by_visitor => {
            event.waiting.iter().map(|ticket| (*ticket, Change::Declined(venue()))).collect()
        }
        Event::VisitorsWentAway(event) if event.tickets.len() == 1 => {
            vec![(event.tickets[0], Change::WentAway)]
        }
        Event::VenueWaitStarted(event) => {
            vec![(event.ticket, Change::StartedWaiting(&event.venue, event.party))]
        }
        Event::VenueWaitStopped(event) => vec![(event.ticket, Change::StoppedWaiting)],
        Event::VisitorsCalled(event) => {
            event.called.iter().map(|called| (called.ticket, Change::Called(event, called))).collect()
        }
        Event::CallsEnded(event) => {
            event.calls.iter().map(|call| (call.ticket, Change::CallEnded(call.outcome))).collect()
        }
        Event::TicketMoved(event) => vec![(event.from, Change::Moved(event.to))],
        Event::VisitorLeft(event) => vec![ended(&event.ticket)],
        Event::AdmissionsExpired(event) => {
            let missed = event.away.iter().chain(&event.spent).map(|ticket| (*ticket, Change::Missed));
            missed.chain(event.spent.iter().map(ended)).collect()
        }
        Event::TicketsAbandoned(event) => event.tickets.iter().map(ended).collect(),
        Event::VisitsEnded(VisitsEnded { visits, .. })
        | Event::TicketsRemoved(TicketsRemoved { visits, .. }) => {
            visits.iter().map(|visit| ended(&visit.ticket)).collect()
        }
        sale_events!() => ledger::entries(record.event, None).iter().filter_map(sale_change).collect(),
        Event::VisitorJoined(_)
        | Event::LobbyClosed(_)
        | Event::DrawHeld(_)
        | Event::VisitorsAdmitted(_)
        | Event::VisitorsWentAway(_)
        | Event::VisitorsReturned(_)
        | Event::VisitorWaitlisted(_)
        | Event::VisitorsRequeued(_)
        | Event::SourceRuled(_)
        | setup_events!()
        | writer_events!() => Vec::new(),
    }
}

fn sale_change<'a>(entry: &ledger::Entry<'a>) -> Option<(Ticket, Change<'a>)> {
    let ticket = entry.ticket.filter(|ticket| !ticket.is_reserved())?;

    match entry.cause {
        Cause::Held => Some((ticket, Change::Held)),
        Cause::Booked { .. } => Some((ticket, Change::Booked(entry.showing?))),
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
    latest_wait: Option<Wait>,
    /// Whether `latest_wait` goes on. The rows that 0.9.0 stored have no `Wait::end`.
    is_waiting: bool,
    /// The call whose outcome has not been recorded yet. It can outlast the wait by a record.
    open_call: Option<Box<Call>>,
    booked_at: Vec<VenueKey>,
    has_ended: bool,
}

impl Fan {
    /// Applies the visitor's next step. Returns the waits and calls that it started or ended.
    pub fn apply(&mut self, step: &FanStep<'_>, venue_of: impl Fn(&ShowingId) -> VenueKey) -> WaitHistory {
        let time = step.time;
        let mut changed = WaitHistory::default();

        match &step.change {
            Change::Entered(venue) if !self.has_entered => {
                self.has_entered = true;
                self.came_for.clone_from(venue);
            }
            Change::Entered(_) | Change::Moved(_) => {}
            Change::Declined(venue) => self.latest_decline = Some(Decline { time, venue: venue.clone() }),
            Change::WentAway => {
                if let Some(wait) = self.take_old_wait(time) {
                    changed.waits = self.start_wait(wait);
                }
            }
            Change::StartedWaiting(venue, party) => {
                let wait = Wait { start: time, venue: Some(name_key(venue)), party: Some(*party), end: None };
                changed.waits = self.start_wait(wait);
            }
            Change::StoppedWaiting => changed.waits.extend(self.end_wait(time, WaitOutcome::Stopped)),
            Change::Called(event, called) => changed.calls.extend(self.start_call(time, event, called)),
            Change::CallEnded(outcome) => changed.calls.extend(self.end_call(time, *outcome)),
            // Before 0.10.0, a fan who missed a turn could go on watching their venue.
            Change::Missed if !self.latest_wait.as_ref().is_some_and(Wait::is_kept_by_writer) => {}
            Change::Missed => changed.waits.extend(self.end_wait(time, WaitOutcome::Missed)),
            Change::Held => changed.waits.extend(self.end_wait(time, WaitOutcome::Held)),
            Change::Booked(showing) => {
                let venue = venue_of(showing);
                if !self.booked_at.contains(&venue) {
                    self.booked_at.push(venue);
                }
            }
            Change::Ended => {
                changed.waits.extend(self.end_wait(time, WaitOutcome::Left));
                self.has_ended = true;
            }
        }

        changed
    }

    /// Before 0.10.0, the writer recorded a wait as a decline and an absence, in adjacent records with one time. Silence
    /// after a plain decline gives the same two events, but later.
    fn take_old_wait(&mut self, absence: RecordTime) -> Option<Wait> {
        let Decline { time, venue } = self.latest_decline.take()?;
        let is_wait = time.at == absence.at && time.offset + 1 == absence.offset;

        is_wait.then(|| Wait {
            start: time,
            venue: venue.or_else(|| self.came_for.clone()),
            party: None,
            end: None,
        })
    }

    /// Returns the wait that `wait` replaces, if any, and `wait`.
    fn start_wait(&mut self, wait: Wait) -> Vec<Wait> {
        let replaced = self.end_wait(wait.start, WaitOutcome::Changed);
        self.latest_wait = Some(wait.clone());
        self.is_waiting = true;

        replaced.into_iter().chain([wait]).collect()
    }

    fn end_wait(&mut self, time: RecordTime, outcome: WaitOutcome) -> Option<Wait> {
        let was_waiting = std::mem::take(&mut self.is_waiting);
        let wait = self.latest_wait.as_mut().filter(|_| was_waiting)?;

        wait.end = Some((time, outcome));
        Some(wait.clone())
    }

    fn start_call(&mut self, time: RecordTime, event: &VisitorsCalled, called: &Called) -> Option<Call> {
        let call = Call {
            start: time,
            number: called.number,
            wait: self.latest_wait.as_ref()?.start.offset,
            venue: Some(name_key(&event.venue)),
            showing: event.showing.clone(),
            party: called.party,
            enter_by: event.enter_by,
            end: None,
        };

        self.open_call = Some(Box::new(call.clone()));
        Some(call)
    }

    fn end_call(&mut self, time: RecordTime, outcome: CallOutcome) -> Option<Call> {
        self.open_call.take().map(|call| Call { end: Some((time, outcome)), ..*call })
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

    /// How many seats they wait for. That is 0 unless their outcome is [`FanOutcome::AskedToWait`].
    pub fn seats_wanted(&self) -> u32 {
        let wait = self.latest_wait.as_ref().filter(|_| self.outcome() == FanOutcome::AskedToWait);
        wait.map_or(0, |wait| wait.party().seats)
    }

    /// When they last chose to wait for a venue.
    pub fn asked_to_wait_at(&self) -> Option<Timestamp> {
        self.latest_wait.as_ref().map(|wait| wait.start.at)
    }

    /// Whether the record at `offset` is the `VisitorsWentAway` of a wait from before 0.10.0, and that is their latest.
    pub fn chose_to_wait_with(&self, offset: u64) -> bool {
        self.latest_wait
            .as_ref()
            .is_some_and(|wait| !wait.is_kept_by_writer() && wait.start.offset + 1 == offset)
    }
}
