//! Explains a visitor's wait for one venue: the choice, the seats that the venue had, and those that came back.

use usher_events::event::TicketState;
use usher_text::user_text::isolate;

use super::{LocalizedExplainer, join_sentences};
use crate::history::{EventTime, TicketTransition, TransitionCause, VenueSeats};
use crate::messages::say;

/// Maximum number of venues that one sentence names.
const MAX_NAMED_VENUES: usize = 10;

/// A wait for a venue.
pub(super) struct VenueWait<'a> {
    /// The step with which the visitor chose to wait.
    decline: &'a TicketTransition,
    /// When that turn had begun.
    admitted: EventTime,
}

impl<'a> VenueWait<'a> {
    /// `before` holds the visitor's steps before `decline`.
    fn new(decline: &'a TicketTransition, before: &[TicketTransition]) -> Self {
        let admission = before.iter().rfind(|step| step.how == TransitionCause::Admitted);
        Self { decline, admitted: admission.unwrap_or(decline).when }
    }

    /// Whether the writer calls the visitor. Before 0.10.0, they asked for a turn themselves.
    pub(super) fn is_kept_by_writer(&self) -> bool {
        self.decline.how == TransitionCause::WaitStarted
    }
}

impl LocalizedExplainer<'_> {
    /// Returns the wait for a venue in which a visitor is after `steps`, if any.
    pub(super) fn running_venue_wait<'a>(&self, steps: &'a [TicketTransition]) -> Option<VenueWait<'a>> {
        if let Some(start) = steps.iter().rposition(|step| step.how == TransitionCause::WaitStarted) {
            let is_running = steps.last().is_some_and(|step| self.history.waits_for_venue_after(step));
            return is_running.then(|| VenueWait::new(&steps[start], &steps[..start]));
        }

        let last_present = steps.iter().rposition(|step| step.became != TicketState::Away)?;
        let decline = &steps[last_present];
        let has_begun = steps.get(last_present + 1).is_some_and(|step| self.history.is_choice_to_wait(step));

        has_begun.then(|| VenueWait::new(decline, &steps[..last_present]))
    }

    /// Names the venue that a visitor stated when they entered.
    pub(super) fn explain_stated_venue(&self, entry: &TicketTransition) -> Option<String> {
        let venue = self.venue_name(self.history.wanted_venue(entry)?);
        Some(say!(self.language, "why-venue-stated", venue = venue))
    }

    /// Explains the step with which a visitor chose to wait. `before` holds their earlier steps.
    pub(super) fn explain_choice_to_wait(
        &self,
        decline: &TicketTransition,
        before: &[TicketTransition],
    ) -> String {
        let language = self.language;
        if let Some(venue) = self.history.wanted_venue(decline) {
            let chose = say!(language, "why-chose-to-wait", venue = self.venue_name(venue));
            return join_sentences([Some(chose), Some(self.explain_seats_at(venue, decline.when))]);
        }

        let sold_out = self.sold_out_during_turn(&VenueWait::new(decline, before));
        let seats = match sold_out.is_empty() {
            true => say!(language, "why-venues-had-seats"),
            false => say!(language, "why-venues-sold-out", venues = self.venue_list(sold_out.iter())),
        };
        join_sentences([Some(say!(language, "why-chose-to-wait-unstated")), Some(seats)])
    }

    /// Explains the seats of the venue that a visitor stated in the turn that `end` ended, if they stated one.
    pub(super) fn explain_seats_after_turn(
        &self,
        end: &TicketTransition,
        before: &[TicketTransition],
    ) -> Option<String> {
        let turn = before.iter().rev().take_while(|step| step.how != TransitionCause::Admitted);
        let venue = std::iter::once(end).chain(turn).find_map(|step| self.history.wanted_venue(step))?;

        Some(self.explain_seats_at(venue, end.when))
    }

    /// States that a visitor was still waiting for their venue.
    pub(super) fn explain_still_waiting(&self, wait: &VenueWait<'_>) -> String {
        match self.history.wanted_venue(wait.decline) {
            Some(venue) => say!(self.language, "why-still-waiting", venue = self.venue_name(venue)),
            None => say!(self.language, "why-still-waiting-unstated"),
        }
    }

    /// Explains whether seats became free at the visitor's venue between their choice to wait and `until`. Without a
    /// stated venue, it explains that for the venues that were sold out during their turn.
    pub(super) fn explain_seats_meanwhile(&self, wait: &VenueWait<'_>, until: EventTime) -> Option<String> {
        let language = self.language;
        let from = wait.decline.when;
        let until = self.history.closed_at().map_or(until, |closed| closed.min(until));

        let Some(venue) = self.history.wanted_venue(wait.decline) else {
            let sold_out = self.sold_out_during_turn(wait);
            let mut seats =
                self.history.free_seats_by_venue(from, until, |key| sold_out.iter().any(|it| it == key));
            seats.retain(|_, series| increases(series).next().is_some());

            return (!sold_out.is_empty()).then(|| match seats.is_empty() {
                true => say!(language, "why-none-came-back-unstated"),
                false => say!(language, "why-came-back-unstated", venues = self.venue_list(seats.keys())),
            });
        };

        Some(self.explain_seats_freed(venue, from, until))
    }

    /// Explains whether seats became free at a venue between `from` and `until`.
    pub(super) fn explain_seats_freed(&self, venue: &str, from: EventTime, until: EventTime) -> String {
        let language = self.language;
        let series = self.seats_of_venue(venue, from, until);
        let venue = self.venue_name(venue);
        let off_sale_from = series.iter().rev().take_while(|seats| !seats.is_on_sale).last();
        let off_sale = off_sale_from.map(|seats| {
            say!(
                language,
                "why-venue-off-sale",
                venue = venue.as_str(),
                time = self.format_time(seats.when.at, until.at)
            )
        });

        let Some((first, peak)) = increases(&series).next().zip(increases(&series).max_by_key(|it| it.all()))
        else {
            return join_sentences([Some(say!(language, "why-none-came-back", venue = venue)), off_sale]);
        };

        let times = increases(&series).count();
        let time = self.format_time(first.when.at, until.at);
        join_sentences([
            Some(say!(language, "why-came-back", venue = venue, times = times, time = time)),
            Some(say!(language, "why-came-back-peak", free = peak.all())),
            (peak.reserved > 0).then(|| say!(language, "why-came-back-reserved", reserved = peak.reserved)),
            off_sale,
        ])
    }

    pub(super) fn explain_seats_at(&self, venue: &str, when: EventTime) -> String {
        let seats = self.seats_of_venue(venue, when, when).pop().unwrap_or_default();

        join_sentences([
            Some(say!(self.language, "why-venue-seats", venue = self.venue_name(venue), free = seats.open)),
            (seats.reserved > 0)
                .then(|| say!(self.language, "why-venue-reserved", reserved = seats.reserved)),
        ])
    }

    fn seats_of_venue(&self, venue: &str, from: EventTime, until: EventTime) -> Vec<VenueSeats> {
        self.history.free_seats_by_venue(from, until, |key| key == venue).remove(venue).unwrap_or_default()
    }

    /// Returns the keys of the venues that had no seat to offer at some moment of the turn before a wait.
    fn sold_out_during_turn(&self, wait: &VenueWait<'_>) -> Vec<String> {
        let mut seats = self.history.free_seats_by_venue(wait.admitted, wait.decline.when, |_| true);
        seats.retain(|_, series| series.iter().any(|seats| seats.is_on_sale && seats.open == 0));
        seats.into_keys().collect()
    }

    /// Falls back to the key for a venue that the opening does not have, which only a forged log can state.
    pub(super) fn venue_name(&self, key: &str) -> String {
        isolate(self.history.halls.venue_name(self.history.venue_id(key)).unwrap_or(key))
    }

    fn venue_list<'a>(&self, keys: impl ExactSizeIterator<Item = &'a String>) -> String {
        let rest = keys.len().saturating_sub(MAX_NAMED_VENUES);
        let list = Vec::from_iter(keys.take(MAX_NAMED_VENUES).map(|key| self.venue_name(key))).join(", ");

        if rest == 0 { list } else { say!(self.language, "and-more", list = list, n = rest) }
    }
}

/// Returns the moments at which more seats were free than just before.
fn increases(series: &[VenueSeats]) -> impl Iterator<Item = &VenueSeats> {
    series.windows(2).filter(|pair| pair[1].all() > pair[0].all()).map(|pair| &pair[1])
}
