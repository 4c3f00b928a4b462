//! An opening's announcement, times and state.

use serde::{Deserialize, Serialize};
use usher_events::event::{
    GateChanged, MessageChanged, OpeningClosed, OpeningDrained, OpeningPaused, OpeningRescheduled,
    OpeningResumed, OpeningScheduled,
};
use usher_events::ids::CommandId;
use usher_events::plan::Titles;
use usher_events::policy::Policy;
use usher_events::states::{ARCHIVED_AFTER_S, OpeningState};
use usher_events::time::Timestamp;

use super::checks::{check_poster, check_text, check_times, check_titles};
use crate::draw::Draw;
use crate::{CommandResult, Decision, Refusal};

/// How the gate in front of a site treats an opening.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GateFlags {
    /// Whether the gate lets everybody through without queueing.
    pub bypass: bool,
    /// Whether automatic admissions are off, because the gate is replacing one opening with another and controls
    /// admissions itself.
    pub rollover: bool,
}

/// The state machine of an opening. It opens, drains and closes in that order, `opens_at` is fixed once the
/// lobby has closed, and the closed state is final.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Lifecycle {
    /// The id of the command that scheduled the opening, or `None` until the opening exists.
    scheduled_by: Option<CommandId>,
    state: OpeningState,
    title: String,
    titles: Titles,
    poster: Option<String>,
    message: Option<String>,
    gate: GateFlags,
    opens_at: Timestamp,
    drains_at: Option<Timestamp>,
    closes_at: Timestamp,
    /// When the opening closed, or when archiving was last postponed. Meaningless until it is closed.
    closed_at: Timestamp,
}

impl Lifecycle {
    pub(crate) fn scheduled_by(&self) -> Option<CommandId> {
        self.scheduled_by
    }

    pub(crate) fn state(&self) -> OpeningState {
        self.state
    }

    pub(crate) fn gate(&self) -> GateFlags {
        self.gate
    }

    pub(crate) fn opens_at(&self) -> Timestamp {
        self.opens_at
    }

    pub(crate) fn closed_at(&self) -> Option<Timestamp> {
        self.is_closed().then_some(self.closed_at)
    }

    pub(crate) fn is_closed(&self) -> bool {
        self.state == OpeningState::Closed
    }

    /// Whether the opening is open or draining.
    pub(crate) fn is_admitting(&self) -> bool {
        matches!(self.state, OpeningState::Open | OpeningState::Draining)
    }

    pub(crate) fn check_not_closed(&self) -> Result<(), Refusal> {
        if self.is_closed() { Err(Refusal::WrongState { state: self.state }) } else { Ok(()) }
    }

    /// The opening's end time: the start of its last showing or, without showings, its closing time.
    pub(super) fn over_at(&self, last_showing_at: Option<Timestamp>) -> Timestamp {
        last_showing_at.unwrap_or(self.closes_at)
    }

    /// Whether the opening has been closed for long enough to be archived.
    pub(super) fn may_be_archived(&self, now: Timestamp) -> bool {
        self.is_closed() && now >= self.closed_at.plus_s(ARCHIVED_AFTER_S)
    }

    /// When the lobby closes, if it is still open.
    pub(crate) fn lobby_closes_at(&self) -> Option<Timestamp> {
        (self.state == OpeningState::Scheduled).then_some(self.opens_at)
    }

    pub(crate) fn drain_due_at(&self) -> Option<Timestamp> {
        self.drains_at.filter(|_| matches!(self.state, OpeningState::Open | OpeningState::Paused))
    }

    /// When the opening closes automatically: at `closes_at`, or immediately once it is draining and empty.
    pub(crate) fn close_due_at(&self, is_empty: impl FnOnce() -> bool) -> Option<Timestamp> {
        match self.state {
            OpeningState::Closed | OpeningState::Scheduled => None,
            OpeningState::Draining if is_empty() => Some(Timestamp::default()),
            _ => Some(self.closes_at),
        }
    }

    pub(crate) fn reschedule(
        &self,
        now: Timestamp,
        (title, titles, poster): (Option<&String>, Option<&Titles>, Option<&Option<String>>),
        opens_at: Option<Timestamp>,
        drains_at: Option<Option<Timestamp>>,
        closes_at: Option<Timestamp>,
        draw: &Draw,
    ) -> Result<Decision, Refusal> {
        self.check_not_closed()?;
        if let Some(title) = title {
            check_text("title", title)?;
        }
        if let Some(titles) = titles {
            check_titles("titles", titles)?;
        }
        check_poster(poster.and_then(Option::as_ref))?;
        if opens_at.is_some_and(|requested| requested != self.opens_at)
            && self.state != OpeningState::Scheduled
        {
            return Err(Refusal::LobbyClosed);
        }

        let event = OpeningRescheduled {
            at: now,
            title: title.unwrap_or(&self.title).clone(),
            titles: titles.unwrap_or(&self.titles).clone(),
            poster: poster.unwrap_or(&self.poster).clone(),
            opens_at: opens_at.unwrap_or(self.opens_at),
            drains_at: drains_at.unwrap_or(self.drains_at),
            closes_at: closes_at.unwrap_or(self.closes_at),
        };

        let times = (event.opens_at, event.drains_at, event.closes_at);
        let has_same_texts =
            event.title == self.title && event.titles == self.titles && event.poster == self.poster;
        if has_same_texts && times == (self.opens_at, self.drains_at, self.closes_at) {
            return Ok(Decision::Already);
        }

        check_times(now, event.opens_at, event.drains_at, event.closes_at)?;
        draw.check_beacon_timing(event.opens_at, event.closes_at)?;
        Ok(Decision::Accepted(event.into()))
    }

    pub(crate) fn set_message(&self, now: Timestamp, message: Option<&String>) -> Result<Decision, Refusal> {
        if let Some(message) = message {
            check_text("message", message)?;
        }
        if message == self.message.as_ref() {
            return Ok(Decision::Already);
        }
        Ok(Decision::Accepted(MessageChanged { at: now, message: message.cloned() }.into()))
    }

    pub(crate) fn change_gate(
        &self,
        now: Timestamp,
        bypass: Option<bool>,
        rollover: Option<bool>,
    ) -> Decision {
        let bypass = bypass.unwrap_or(self.gate.bypass);
        let rollover = rollover.unwrap_or(self.gate.rollover);
        if self.gate == (GateFlags { bypass, rollover }) {
            return Decision::Already;
        }
        Decision::Accepted(GateChanged { at: now, bypass, rollover }.into())
    }

    pub(crate) fn pause(&self, now: Timestamp) -> Result<Decision, Refusal> {
        match self.state {
            OpeningState::Open => Ok(Decision::Accepted(OpeningPaused { at: now }.into())),
            OpeningState::Paused => Ok(Decision::Already),
            state => Err(Refusal::WrongState { state }),
        }
    }

    pub(crate) fn resume(&self, now: Timestamp) -> Result<Decision, Refusal> {
        match self.state {
            OpeningState::Paused => Ok(Decision::Accepted(OpeningResumed { at: now }.into())),
            OpeningState::Open => Ok(Decision::Already),
            state => Err(Refusal::WrongState { state }),
        }
    }

    pub(crate) fn drain(&self, now: Timestamp) -> Result<Decision, Refusal> {
        match self.state {
            OpeningState::Open | OpeningState::Paused => {
                Ok(Decision::Accepted(OpeningDrained { at: now }.into()))
            }
            OpeningState::Draining => Ok(Decision::Already),
            state => Err(Refusal::WrongState { state }),
        }
    }

    pub(crate) fn close(&self, now: Timestamp) -> Result<Decision, Refusal> {
        match self.state {
            OpeningState::Closed => Ok(Decision::Already),
            _ => Ok(Decision::Accepted(OpeningClosed { at: now }.into())),
        }
    }

    pub(crate) fn command_result(&self, policy: &Policy) -> CommandResult {
        CommandResult::Opening {
            opening: None,
            state: self.state,
            title: self.title.clone(),
            titles: self.titles.clone(),
            poster: self.poster.clone(),
            opens_at: self.opens_at,
            drains_at: self.drains_at,
            closes_at: Some(self.closes_at),
            message: self.message.clone(),
            policy: Box::new(policy.clone()),
        }
    }

    // --- applying events ---

    pub(super) fn apply_scheduled(&mut self, command_id: CommandId, event: &OpeningScheduled) {
        self.scheduled_by = Some(command_id);
        self.title.clone_from(&event.title);
        self.titles.clone_from(&event.titles);
        self.poster.clone_from(&event.poster);
        (self.opens_at, self.drains_at, self.closes_at) = (event.opens_at, event.drains_at, event.closes_at);
    }

    pub(crate) fn apply_rescheduled(&mut self, event: &OpeningRescheduled) {
        self.title.clone_from(&event.title);
        self.titles.clone_from(&event.titles);
        self.poster.clone_from(&event.poster);
        (self.opens_at, self.drains_at, self.closes_at) = (event.opens_at, event.drains_at, event.closes_at);
    }

    pub(crate) fn apply_message_changed(&mut self, event: &MessageChanged) {
        self.message.clone_from(&event.message);
    }

    pub(crate) fn apply_gate_changed(&mut self, event: &GateChanged) {
        self.gate = GateFlags { bypass: event.bypass, rollover: event.rollover };
    }

    pub(crate) fn set_state(&mut self, state: OpeningState, at: Timestamp) {
        self.state = state;
        if self.is_closed() {
            self.closed_at = at;
        }
    }
}
