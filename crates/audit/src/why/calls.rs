//! Explains the waits that the writer keeps for a visitor, and each call with its outcome.

use usher_events::demand::{Call, RecordTime, Wait, WaitHistory, WaitOutcome};
use usher_events::event::Party;

use super::{LocalizedExplainer, Statement, join_sentences, showing_label, statement};
use crate::history::{EventTime, Visitor};
use crate::messages::say;

fn event_time(RecordTime { at, offset }: RecordTime) -> EventTime {
    EventTime { at, offset }
}

/// Returns the waits that the writer keeps, each with its venue's key.
fn kept_waits(own: &WaitHistory) -> impl Iterator<Item = (&Wait, &str)> {
    let kept = own.waits.iter().filter(|wait| wait.is_kept_by_writer());
    kept.filter_map(|wait| Some((wait, wait.venue.as_deref()?)))
}

impl LocalizedExplainer<'_> {
    /// Returns a statement for the start of each wait, and for the start and the end of each call.
    pub(super) fn explain_waits_and_calls(&self, own: &WaitHistory, number: u32) -> Vec<Statement> {
        let starts = kept_waits(own).map(|(wait, venue)| self.explain_wait_start(wait, venue, number));

        starts.chain(own.calls.iter().flat_map(|call| self.explain_call(call))).collect()
    }

    /// Adds what happened at the venue during each finished wait to the statement of the record that ended it.
    pub(super) fn add_wait_summaries(&self, told: &mut [Statement], own: &WaitHistory, number: u32) {
        for (wait, venue) in kept_waits(own) {
            let Some((end, outcome)) = wait.end else { continue };
            let Some(ending) = told.iter_mut().find(|it| it.when.offset == end.offset) else { continue };

            let duration = self.format_duration(end.at.ms_since(wait.start.at));
            let ended =
                say!(self.language, "why-wait-over", venue = self.venue_name(venue), duration = duration);
            let summary = self.summarize_wait(wait, venue, number, event_time(end));
            let says = std::mem::take(&mut ending.says);

            // A change starts the next wait too, which reads best after the end of this one.
            ending.says = match outcome {
                WaitOutcome::Changed => join_sentences([ended, summary, says].map(Some)),
                _ => join_sentences([says, ended, summary].map(Some)),
            };
        }
    }

    /// Explains what happened at the venue until `until`, if the visitor's latest wait has not ended.
    pub(super) fn summarize_open_wait(&self, visitor: &Visitor, until: EventTime) -> Option<String> {
        let (wait, venue) =
            kept_waits(self.history.waits_of(visitor)?).find(|(wait, _)| wait.end.is_none())?;

        Some(self.summarize_wait(wait, venue, visitor.number, until))
    }

    fn explain_wait_start(&self, wait: &Wait, venue: &str, number: u32) -> Statement {
        let language = self.language;
        let when = event_time(wait.start);

        let is_running = |other: &Wait| {
            other.start.offset < when.offset && other.end.is_none_or(|(end, _)| end.offset > when.offset)
        };
        let ahead = self.history.waits().filter(|(visitor, _)| visitor.number < number);
        let ahead =
            ahead.flat_map(|(_, own)| kept_waits(own)).filter(|(it, key)| *key == venue && is_running(it));

        let says = [
            say!(language, "why-chose-to-wait", venue = self.venue_name(venue)),
            say!(language, "why-wait-party", party = self.describe_party(wait.party())),
            self.explain_seats_at(venue, when),
            say!(language, "why-wait-ahead", ahead = ahead.count()),
        ];
        statement(when, "VenueWaitStarted", join_sentences(says.map(Some)))
    }

    fn explain_call(&self, call: &Call) -> impl Iterator<Item = Statement> {
        let halls = &self.history.halls;
        let showing = halls.find(&call.showing).and_then(|at| halls.showing_at(at));
        let called = say!(
            self.language,
            "why-called",
            party = self.describe_party(call.party),
            showing =
                showing.map_or_else(|| call.showing.to_string(), |it| showing_label(halls, &it.showing)),
            until = self.format_time(call.enter_by, call.start.at)
        );
        let ended = call.end.map(|(time, outcome)| {
            let says = say!(self.language, &format!("why-call-{}", outcome.as_str()));
            statement(event_time(time), "CallsEnded", says)
        });

        std::iter::once(statement(event_time(call.start), "VisitorsCalled", called)).chain(ended)
    }

    fn describe_party(&self, Party { seats, wheelchair }: Party) -> String {
        say!(self.language, if wheelchair { "why-party-wheelchair" } else { "why-party" }, seats = seats)
    }

    /// Explains which seats became free at the venue during a wait, and who else was called for them.
    fn summarize_wait(&self, wait: &Wait, venue: &str, number: u32, until: EventTime) -> String {
        let from = event_time(wait.start);
        let until = self.history.closed_at().map_or(until, |closed| closed.min(until));

        let calls = self.history.waits().flat_map(|(_, own)| &own.calls);
        let during =
            calls.filter(|it| it.venue == wait.venue && (from..until).contains(&event_time(it.start)));
        let numbers = Vec::from_iter(during.map(|call| call.number));
        let lower = numbers.iter().filter(|other| **other < number).count();
        let higher = numbers.iter().filter(|other| **other > number).count();

        join_sentences([
            Some(self.explain_seats_freed(venue, from, until)),
            numbers.is_empty().then(|| say!(self.language, "why-calls-none")),
            (lower > 0).then(|| say!(self.language, "why-calls-lower", calls = lower)),
            (higher > 0).then(|| say!(self.language, "why-calls-higher", calls = higher)),
        ])
    }
}
