//! An opening's title and times, as announced and as they turned out.

use usher_events::event::{Event, OpeningRescheduled, OpeningScheduled};
use usher_events::time::Timestamp;

use super::{EventTime, History};

impl History {
    /// Returns the event that first scheduled the opening.
    pub(crate) fn initial_schedule(&self) -> Option<&OpeningScheduled> {
        if let Event::OpeningScheduled(event) = self.scheduled.as_deref()? { Some(event) } else { None }
    }

    /// Returns the opening's latest title.
    pub fn title(&self) -> &str {
        let renamed = self.last_reschedule().map(|event| event.title.as_str());
        renamed.or_else(|| self.initial_schedule().map(|event| event.title.as_str())).unwrap_or_default()
    }

    /// Returns the last change of the opening's title or times.
    fn last_reschedule(&self) -> Option<&OpeningRescheduled> {
        let mut events = self.acts.iter().rev().map(|act| &*act.event);
        events.find_map(|event| if let Event::OpeningRescheduled(event) = event { Some(event) } else { None })
    }

    /// Returns the opening and closing times according to the latest schedule.
    fn opening_times(&self) -> (Timestamp, Timestamp) {
        let last = self.last_reschedule().map(|event| (event.opens_at, event.closes_at));
        let last = last.or_else(|| self.initial_schedule().map(|event| (event.opens_at, event.closes_at)));
        last.unwrap_or_default()
    }

    /// Returns the scheduled opening time, at which the lobby closes.
    pub(crate) fn opened_at(&self) -> Timestamp {
        self.opening_times().0
    }

    /// Returns the scheduled closing time.
    pub fn closes_at(&self) -> Timestamp {
        self.opening_times().1
    }

    /// Returns when the opening was closed, if it was.
    pub(crate) fn closed_at(&self) -> Option<EventTime> {
        self.acts.iter().find(|act| matches!(*act.event, Event::OpeningClosed(_))).map(|act| act.when)
    }

    /// Returns when admissions could begin: the time of `OpeningOpened`, or else the scheduled opening time.
    pub fn began_at(&self) -> Timestamp {
        let opened = self.acts.iter().find(|act| matches!(&*act.event, Event::OpeningOpened(_)));
        opened.map_or_else(|| self.opened_at(), |act| act.when.at)
    }

    /// Returns the title and times just before `when`.
    pub(crate) fn schedule_before(&self, when: EventTime) -> Option<OpeningRescheduled> {
        let earlier = &self.acts[..self.acts.partition_point(|act| act.when.offset < when.offset)];
        let latest = earlier.iter().rev().find_map(|act| {
            if let Event::OpeningRescheduled(event) = &*act.event { Some(event.clone()) } else { None }
        });
        latest.or_else(|| {
            let OpeningScheduled { at, title, titles, opens_at, drains_at, closes_at, poster, .. } =
                self.initial_schedule()?.clone();
            Some(OpeningRescheduled { at, title, titles, opens_at, drains_at, closes_at, poster })
        })
    }
}
