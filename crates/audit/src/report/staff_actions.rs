//! Renders the report's list of staff actions.

use std::collections::BTreeSet;

use maud::{Markup, html};
use serde_json::{Value, json};
use usher_events::event::{Event, OpeningRescheduled, OpeningScheduled, ShowingChanged};
use usher_events::ids::{ActorHeader, SeatId, ShowingId};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, writer_events};

use super::ReportPage;
use super::benefit_tables::truncate_chars;
use super::benefits::find_seats;
use super::policy::{self, SettingChange};
use crate::history::{History, OpeningEvent};

/// Maximum number of staff actions that the report lists.
const MAX_LISTED_ACTIONS: usize = 500;
/// Setting values, such as lists of phases and groups, are truncated to this many characters.
const MAX_VALUE_CHARS: usize = 200;

/// Actions of staff and the shop, except for scheduling the opening.
pub(super) fn staff_events(history: &History) -> impl Iterator<Item = &OpeningEvent> {
    history.acts.iter().filter(|act| act.is_by_staff() && !matches!(*act.event, Event::OpeningScheduled(_)))
}

impl ReportPage<'_> {
    pub(super) fn staff_actions_section(&self) -> Markup {
        let (acts, changes) =
            (Vec::from_iter(staff_events(self.history)), policy::setting_changes(self.history));
        let row = |(nth, act): (usize, &&OpeningEvent)| {
            let (says, text) = self.describe_action(act, &changes);
            let reason = ActorHeader::parse(&act.actor).reason.filter(|reason| Some(*reason) != text);
            html! {
                th scope="row" { b.badge { (nth + 1) } }
                td { (self.time(act.when.at)) }
                td { (self.actor(&act.actor)) }
                td { (says) (self.quote(text)) (self.quote(reason)) }
            }
        };
        self.section("hand", &t!(self, "hand-answer", n = acts.len()), html! {
            (self.table("rows hand", &["number", "when", "who", "what"], MAX_LISTED_ACTIONS, acts.iter().enumerate(), row))
            p.note { (t!(self, "hand-note")) }
        })
    }

    pub(super) fn format_setting_value(&self, value: &Value) -> String {
        if value.is_null() {
            t!(self, "setting-off")
        } else {
            truncate_chars(value.to_string(), MAX_VALUE_CHARS)
        }
    }

    pub(super) fn describe_change(
        &self,
        SettingChange { setting, from, to, .. }: &SettingChange<'_>,
    ) -> String {
        t!(
            self,
            "setting-changed",
            setting = setting.as_str(),
            from = self.format_setting_value(from),
            to = self.format_setting_value(to)
        )
    }

    /// Lists the fields that differ between two versions of an opening or a showing.
    fn describe_differences(&self, before: &Value, after: &Value) -> String {
        let fields =
            [before, after].into_iter().filter_map(Value::as_object).flat_map(|fields| fields.keys());
        let changed =
            BTreeSet::from_iter(fields.filter(|field| *field != "at" && before[field] != after[field]));
        let changes = changed.into_iter().map(|field| {
            let [from, to] = [&before[field], &after[field]].map(|value| match value.as_i64() {
                Some(ms) if field.ends_with("_at") => self.date_time(Timestamp(ms)),
                _ => self.format_setting_value(value),
            });
            t!(self, "setting-changed", setting = field.as_str(), from = from, to = to)
        });
        Vec::from_iter(changes).join(", ")
    }

    /// Returns a description of a staff action, and any free text that its event carries.
    fn describe_action<'e>(
        &self,
        act: &'e OpeningEvent,
        changes: &[SettingChange<'_>],
    ) -> (String, Option<&'e str>) {
        let named = |showing: &ShowingId, seats: &[SeatId]| {
            let found = find_seats(self.history, showing, seats);
            found.map(|(showing, seats)| self.seats_with_showing(showing, &seats)).unwrap_or_default()
        };
        let on_seats = |id: &str, showing: &ShowingId, seats: &[SeatId]| {
            t!(self, id, count = self.count_with_unit("seats", seats.len()), seats = named(showing, seats))
        };
        let on_showing = |id: &str, showing: &Showing| {
            t!(self, id, title = showing.title.as_str(), time = self.date_time(showing.starts_at))
        };
        let mut text = None;
        let says = match &*act.event {
            Event::OpeningRescheduled(event) => {
                let mut earlier = self.history.acts.iter().rev().filter(|earlier| earlier.when < act.when);
                let before = earlier
                    .find_map(|earlier| {
                        if let Event::OpeningRescheduled(before) = &*earlier.event {
                            Some(json!(before))
                        } else {
                            None
                        }
                    })
                    .or_else(|| {
                        let OpeningScheduled {
                            title, titles, opens_at, drains_at, closes_at, poster, ..
                        } = self.history.initial_schedule()?.clone();
                        Some(json!(OpeningRescheduled {
                            at: event.at,
                            title,
                            titles,
                            opens_at,
                            drains_at,
                            closes_at,
                            poster
                        }))
                    });
                t!(
                    self,
                    "act-rescheduled",
                    list = self.describe_differences(&before.unwrap_or_default(), &json!(event))
                )
            }
            Event::PolicyChanged(_) => {
                let own = changes.iter().filter(|change| change.event.when == act.when);
                t!(
                    self,
                    "act-policy",
                    list = own.map(|change| self.describe_change(change)).collect::<Vec<_>>().join(", ")
                )
            }
            Event::PlanAdded(event) => t!(self, "act-plan", name = event.name.to_string()),
            Event::ShowingAdded(event) => on_showing("act-showing-added", &event.showing),
            Event::ShowingChanged(ShowingChanged { showing, .. }) => {
                let versions = self
                    .history
                    .halls
                    .find(&showing.showing)
                    .into_iter()
                    .flat_map(|at| self.history.showing_versions(at));
                let before = versions
                    .take_while(|(earlier, _)| earlier.when < act.when)
                    .last()
                    .map_or(showing, |(_, it)| it);
                let list = self.describe_differences(
                    &json!(Showing { cancelled: showing.cancelled, ..before.clone() }),
                    &json!(showing),
                );
                let (title, time) = (showing.title.as_str(), self.date_time(showing.starts_at));
                let id = if showing.cancelled { "act-showing-cancelled" } else { "act-showing-reinstated" };
                let toggled = (before.cancelled != showing.cancelled).then(|| on_showing(id, showing));
                let edited = (!list.is_empty())
                    .then(|| t!(self, "act-showing-changed", title = title, time = time, list = list));
                Vec::from_iter(toggled.into_iter().chain(edited)).join(" ")
            }
            Event::HallChanged(event) => on_showing("act-hall", &event.showing),
            Event::HouseSeatsReleased(event) => on_showing("act-house-seats", &event.showing),
            Event::SeatsUnblocked(event) => on_seats("act-unblocked", &event.showing, &event.seats),
            Event::SeatsBlocked(event) => {
                text = Some(event.reason.as_str());
                on_seats("act-blocked", &event.showing, &[&event.seats[..], &event.kept].concat())
            }
            Event::BookingMoved(event) => {
                text = event.blocked.as_deref();
                t!(
                    self,
                    "act-moved",
                    former = named(&event.showing, &event.left),
                    seats = named(&event.showing, &event.taken)
                )
            }
            Event::BookingCancelled(event) => {
                text = event.blocked.as_deref();
                on_seats(
                    if text.is_some() { "act-cancelled-and-blocked" } else { "act-cancelled" },
                    &event.showing,
                    &event.freed,
                )
            }
            Event::SeatsHeld(event) => {
                let held = on_seats("act-held", &event.showing, &event.seats);
                match self.history.sales.hold(&event.hold).filter(|hold| hold.spans.len() > 1) {
                    Some(hold) => {
                        let (count, seats) = (
                            self.count_with_unit("seats", hold.seats().len()),
                            self.seats_with_showing(hold.showing, hold.seats()),
                        );
                        t!(self, "act-swapped", held = held, count = count, seats = seats)
                    }
                    None => held,
                }
            }
            Event::MessageChanged(event) => {
                text = event.message.as_deref();
                t!(self, if text.is_some() { "act-message" } else { "act-message-removed" })
            }
            Event::GateChanged(event) => {
                let state = t!(self, if event.bypass { "act-gate-bypassed" } else { "act-gate-queues" });
                let rollover = event.rollover.then(|| t!(self, "act-gate-rollover"));
                Vec::from_iter([state].into_iter().chain(rollover)).join(" ")
            }
            Event::OpeningPaused(_) => t!(self, "act-paused"),
            Event::OpeningResumed(_) => t!(self, "act-resumed"),
            Event::OpeningDrained(_) => t!(self, "act-drained"),
            Event::OpeningClosed(_) => t!(self, "act-closed"),
            Event::DrawHeld(_) => t!(self, "act-draw"),
            Event::VisitorsAdmitted(event) => {
                t!(self, "act-admitted", visitors = self.count_with_unit("visitors", event.admitted.len()))
            }
            Event::TicketsRemoved(event) => {
                text = Some(event.reason.as_str());
                t!(self, "act-removed", tickets = self.count_with_unit("tickets", event.visits.len()))
            }
            Event::SourceRuled(event) => self.describe_source_rule(event.source, event.rule),
            other @ (Event::OpeningScheduled(_)
            | Event::OpeningOpened(_)
            | queue_events!()
            | sale_events!()
            | writer_events!()) => other.kind().to_owned(),
        };
        (says, text)
    }
}
