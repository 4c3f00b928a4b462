//! How a showing changed over time.

use std::collections::{BTreeMap, HashMap};

use usher_events::calendar::{BusinessDay, business_day_at};
use usher_events::event::Event;
use usher_events::ids::ShowingId;
use usher_events::plan::Showing;
use usher_events::prices::Prices;
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

use super::{EventTime, History, Hold, OpeningEvent};
use crate::deadlines::allows_slow_payment;
use crate::formatting::TimeFormatter;
use crate::settings::{Difference, Settings};

impl History {
    /// Returns a formatter for the time zone of most of the opening's showings, or for UTC if they have none.
    pub fn clock(&self) -> TimeFormatter {
        let mut counts = BTreeMap::<&str, usize>::new();
        for zone in self.halls.showings.iter().filter_map(|shown| shown.showing.time_zone.as_deref()) {
            *counts.entry(zone).or_default() += 1;
        }

        let most_common = counts.into_iter().max_by_key(|(_, count)| *count);
        most_common.and_then(|(zone, _)| TimeFormatter::new(zone).ok()).unwrap_or_default()
    }

    /// Returns a function that gives a moment's business day as the till does: in the time zone that a showing had then.
    pub(crate) fn business_days(&self) -> impl Fn(&ShowingId, Timestamp) -> BusinessDay {
        let mut zones = HashMap::<_, Vec<_>>::new();
        for change in &self.acts {
            for showing in showings_in(&change.event) {
                zones
                    .entry(&showing.showing)
                    .or_default()
                    .push((change.when.at, showing.time_zone.as_deref()));
            }
        }

        move |showing, at| {
            let then = zones.get(showing).and_then(|zones| zones.iter().rfind(|(since, _)| *since <= at));
            business_day_at(at, then.and_then(|(_, zone)| *zone))
        }
    }

    /// Returns each version of a showing, with the event that created it.
    pub(crate) fn showing_versions(&self, showing: u32) -> impl Iterator<Item = (&OpeningEvent, &Showing)> {
        let id = self.halls.showing_at(showing).map(|shown| &shown.showing.showing);
        self.acts.iter().filter_map(move |change| {
            Some((change, showings_in(&change.event).iter().find(|showing| Some(&showing.showing) == id)?))
        })
    }

    /// Returns each change of a showing's prices after opening time, and whether it restored the original
    /// prices.
    pub(crate) fn price_changes(&self, showing: u32) -> Vec<(&OpeningEvent, &Prices, bool)> {
        let opened = self.lobby_closed_at();
        let mut changes = Vec::new();
        let mut announced = None;
        let mut before = None;
        for (change, Showing { prices, .. }) in self.showing_versions(showing) {
            if announced.is_none() || opened.is_none_or(|opened| change.when < opened) {
                announced = Some(prices);
            } else if before != Some(prices) {
                changes.push((change, prices, announced == Some(prices)));
            }
            before = Some(prices);
        }
        changes
    }

    /// Returns the version of a showing at `when`, or `None` if it had not been added yet.
    pub(crate) fn showing_at(&self, showing: u32, when: EventTime) -> Option<&Showing> {
        self.showing_versions(showing)
            .take_while(|(change, _)| change.when <= when)
            .last()
            .map(|(_, version)| version)
    }

    /// Returns the settings that the event at `when` changed in a showing. `after` is the showing's new version.
    pub(crate) fn showing_differences(&self, when: EventTime, after: &Showing) -> Vec<Difference> {
        let versions = self.halls.find(&after.showing).into_iter().flat_map(|at| self.showing_versions(at));
        let before = versions.take_while(|(earlier, _)| earlier.when < when).last();
        before.map(|(_, before)| before.differences(after)).unwrap_or_default()
    }

    /// Whether `event`, which has not been applied yet, changes only a showing's price basis or import mark. That affects
    /// nobody, so it is not listed as an action.
    pub(super) fn changes_no_setting(&self, event: &Event) -> bool {
        let Event::ShowingChanged(event) = event else { return false };
        let before = self.halls.find(&event.showing.showing).and_then(|at| self.halls.showing_at(at));

        before.is_some_and(|before| before.showing.differences(&event.showing).is_empty())
    }

    /// Whether `hold` had a slow payment, and its showing no longer accepted slow payments at `when`.
    pub(crate) fn is_slow_payment_after_showing(&self, hold: &Hold, when: EventTime) -> bool {
        let rules = self.policy_at(when.at).zip(self.showing_at(hold.showing, when));
        rules.is_some_and(|(policy, showing)| !allows_slow_payment(policy, showing, when.at))
            && self.hold_records(hold).any(|record| record.payment_deadline().is_some())
    }

    /// Whether the venue cancelled a showing between two moments, even if it reinstated it later.
    pub(crate) fn was_cancelled_between(&self, showing: u32, from: EventTime, to: EventTime) -> bool {
        self.showing_versions(showing)
            .any(|(change, version)| version.cancelled && from < change.when && change.when < to)
    }
}
