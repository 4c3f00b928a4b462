//! Renders the records behind each row of the first page.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};

use maud::{Markup, html};
use usher_events::event::{Event, GateChanged, HallChanged, PlanAdded, ShowingChanged};
use usher_events::ids::{ActorHeader, SeatId, ShowingId};
use usher_events::plan::{Money, Showing};
use usher_events::venues::showings_in;
use usher_events::{queue_events, sale_events, writer_events};
use usher_halls::{HallRecord, price_list};

use super::action_totals::{ActionTotals, kind_id};
use super::{ReportPage, actor_without_reason, policy};
use crate::formatting::format_count;
use crate::history::{Action, ActionKind, Effect, Terms};
use crate::settings::{Difference, Settings};

/// Maximum number of listed actions of one kind.
const MAX_ROWS: usize = 500;
/// Maximum number of listed actions of one kind for each staff key and [`Occasion`], so that a busy key does not crowd
/// out the others.
const MAX_ROWS_PER_KEY: usize = 100;
const MAX_PURCHASE_STEPS_PER_KEY: usize = 10;

/// The column of the first page that counts an action, in the order in which a shortened list prefers them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Occasion {
    BeforeDraw,
    OthersPresent,
    Ordinary,
}

impl Occasion {
    fn of(action: &Action) -> Self {
        if action.is_before_draw {
            Self::BeforeDraw
        } else if action.were_others_present {
            Self::OthersPresent
        } else {
            Self::Ordinary
        }
    }
}

impl ReportPage<'_> {
    pub(super) fn staff_actions_section(&self) -> Markup {
        let lists = html! {
            p.note { (t!(self, "hand-note")) }
            (self.key_names.legend())
            @for totals in &self.figures.actions { (self.action_list(totals)) }
        };
        self.section("hand", &t!(self, "hand-answer", n = self.history.action_count()), lists)
    }

    fn action_list(&self, totals: &ActionTotals) -> Markup {
        let id = kind_id(totals.kind);
        let keys =
            totals.keys.iter().map(|key| format!("{} ×{}", self.actor(&key.actor), format_count(key.count)));
        let listed = self.listed_actions(totals);

        let row = |action: &&Action| {
            let (says, text) = self.describe_action(action);
            let reason = ActorHeader::parse(&action.actor).reason.filter(|reason| Some(*reason) != text);
            html! {
                th scope="row" { b.badge { (action.number) } }
                td {
                    (self.time(action.when.at))
                    @if action.is_before_draw { " " small { (t!(self, "column-before-draw")) } }
                    @if action.were_others_present { " " small { (t!(self, "column-others-present")) } }
                }
                td { (self.actor(&action.actor)) }
                td {
                    (says)
                    @if let Some(terms) = &action.effect.terms { " " (self.describe_terms(terms)) }
                    (self.quote(text)) (self.quote(reason))
                }
                td { code { (self.history.partition) "." (action.when.offset) } }
            }
        };

        html! {
            h3 id=(id) { (t!(self, &id)) ": " (self.count_with_unit("times", totals.count)) }
            @if totals.keys.len() > 1 { p.note { (Vec::from_iter(keys).join(", ")) } }
            (self.table("rows hand", &["number", "when", "who", "what", "position"], MAX_ROWS, listed.iter(), row))
            (self.omitted_rows_note(totals.count - listed.len()))
        }
    }

    /// Returns the actions that get a row. A complete list is in order of time. A shortened one begins with what the
    /// first page counts separately, and otherwise prefers actions with a reason, and then the largest.
    fn listed_actions(&self, totals: &ActionTotals) -> Vec<&Action> {
        let kind = totals.kind;
        let mut actions = Vec::from_iter(self.history.actions().iter().filter(|it| it.effect.kind == kind));
        actions.sort_by_cached_key(|it| {
            let has_reason = ActorHeader::parse(&it.actor).reason.is_some();
            (Occasion::of(it), Reverse((has_reason, it.effect.seat_count)))
        });

        let mut row_counts = HashMap::<_, usize>::new();
        actions.retain(|action| {
            let is_routine = kind.is_purchase_step() && !action.is_before_draw;
            let rows =
                row_counts.entry((actor_without_reason(&action.actor), Occasion::of(action))).or_default();
            *rows += 1;
            *rows <= if is_routine { MAX_PURCHASE_STEPS_PER_KEY } else { MAX_ROWS_PER_KEY }
        });
        actions.truncate(MAX_ROWS);

        let is_shortened = actions.len() < totals.count;
        actions.sort_by_key(|action| (is_shortened.then(|| Occasion::of(action)), action.number));
        actions
    }

    fn describe_terms(&self, terms: &Terms) -> String {
        let money = |money: &Money| self.report.language.format_money(&money.currency, money.amount);
        match terms {
            Terms::Paid { paid, price } => t!(self, "act-paid", paid = money(paid), price = money(price)),
            Terms::Deadline(at) => t!(self, "act-deadline", time = self.date_time(*at)),
            Terms::TakenOver => t!(self, "refund-taken-over"),
            Terms::CallsWithdrawn(numbers) => {
                let list = Vec::from_iter(numbers.iter().map(u32::to_string)).join(", ");
                t!(self, "act-calls-withdrawn", who = t!(self, "queue-number", list = list))
            }
        }
    }

    /// Describes an action on a hold or booking by its event type and seats.
    fn describe_step(&self, Action { when, event, effect, .. }: &Action) -> String {
        let Effect { kind, seat_count, seats, .. } = effect;
        let seats = seats.as_ref().and_then(|(showing, seats)| {
            let hall = &self.history.halls.showing_at(*showing)?.hall;
            Some(self.seats_with_showing(
                *showing,
                &Vec::from_iter(seats.iter().filter_map(|seat| hall.find(seat))),
            ))
        });
        let event = match *event {
            "HoldSwapped" if *kind == ActionKind::Release => "HoldReleased",
            "BookingConfirmed" if self.history.exchanges.step_at(*when).is_some() => "BookingExchanged",
            event => event,
        };
        t!(
            self,
            "act-step",
            event = event,
            count = self.count_with_unit("seats", *seat_count),
            seats = seats.unwrap_or_default()
        )
    }

    /// Returns a description of an action, and any free text that its event carries.
    fn describe_action<'a>(&'a self, action: &'a Action) -> (String, Option<&'a str>) {
        if let Some(fact) = &action.effect.fact {
            return self.describe_fact(fact);
        }
        let kind = action.effect.kind;
        if matches!(kind, ActionKind::Exchange | ActionKind::Other)
            && let Some(step) = self.history.exchanges.step_at(action.when)
        {
            return (self.describe_exchange(step), None);
        }
        let Some(act) = self.history.act_of(action) else {
            return (self.describe_step(action), None);
        };

        let is_of_kind = |difference: &&Difference| difference.setting.kind == kind;
        let count = self.count_with_unit("seats", action.effect.seat_count);
        let named = |showing: &ShowingId, seats: &[SeatId]| {
            let halls = &self.history.halls;
            let found = halls.find(showing).and_then(|at| Some((at, &halls.showing_at(at)?.hall)));
            found.map_or_else(String::new, |(at, hall)| {
                self.seats_with_showing(at, &Vec::from_iter(seats.iter().filter_map(|seat| hall.find(seat))))
            })
        };
        let on_seats = |id: &str, showing: &ShowingId, seats: &[SeatId]| {
            t!(self, id, count = self.count_with_unit("seats", seats.len()), seats = named(showing, seats))
        };
        let on_showing = |id: &str, showing: &Showing| {
            t!(self, id, title = self.title_with_place(showing), time = self.date_time(showing.starts_at))
        };

        let mut text = None;
        let says = match &*act.event {
            _ if kind == ActionKind::Reserved => match showings_in(&act.event) {
                [showing] => {
                    t!(self, "act-reserved-in", count = count, title = self.title_with_place(showing))
                }
                _ => t!(self, "act-reserved", count = count),
            },
            Event::OpeningScheduled(_) => t!(self, "act-scheduled", count = count),
            Event::OpeningRescheduled(event) => {
                let differences =
                    self.history.schedule_before(act.when).map(|before| before.differences(event));
                t!(
                    self,
                    "act-rescheduled",
                    list = self.setting_text().differences(differences.iter().flatten().filter(is_of_kind))
                )
            }
            Event::PolicyChanged(_) => {
                t!(
                    self,
                    "act-policy",
                    list = self
                        .setting_text()
                        .differences(policy::changed_by(&self.policy_changes, act).filter(is_of_kind))
                )
            }
            Event::PlanAdded(event) => {
                match HallRecord::decode_price_change(event.name.as_str(), &event.plan) {
                    Some(record) => t!(
                        self,
                        "act-standard-prices",
                        name = record.hall_name(),
                        list = price_list(&record.prices)
                    ),
                    None => t!(self, "act-plan", name = self.plan_with_venue(event)),
                }
            }
            Event::ShowingAdded(event) => on_showing("act-showing-added", &event.showing),
            Event::ShowingChanged(ShowingChanged { showing, .. })
            | Event::HallChanged(HallChanged { showing, .. }) => {
                let differences = self.history.showing_differences(act.when, showing);
                let list = self.setting_text().differences(differences.iter().filter(is_of_kind));
                let id = match kind {
                    ActionKind::ShowingCancellation => "act-showing-cancelled",
                    ActionKind::Reinstatement => "act-showing-reinstated",
                    _ if list.is_empty() => "act-hall",
                    _ => "act-showing-changed",
                };
                let time = self.date_time(showing.starts_at);
                t!(self, id, title = self.title_with_place(showing), time = time, list = list, count = count)
            }
            Event::HouseSeatsReleased(event) => on_showing("act-house-seats", &event.showing),
            Event::SeatsBlocked(event) => {
                text = Some(event.reason.as_str());
                on_seats("act-blocked", &event.showing, &[&event.seats[..], &event.kept].concat())
            }
            Event::BookingMoved(event) => {
                text = event.blocked.as_deref();
                let id = match text {
                    None => "act-moved",
                    Some(_) if event.blocked_seats.is_empty() => "act-moved-and-blocked",
                    Some(_) => "act-moved-and-blocked-some",
                };
                t!(
                    self,
                    id,
                    blocked = named(&event.showing, &event.blocked_seats),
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
            Event::VisitsEnded(event) => {
                let visitors = event.visits.iter().filter_map(|visit| self.history.find(&visit.ticket));
                let numbers = visitors.map(|at| self.history.visitors[at as usize].number.to_string());
                t!(
                    self,
                    "act-visit-ended",
                    who = t!(self, "queue-number", list = Vec::from_iter(numbers).join(", "))
                )
            }
            Event::MessageChanged(event) => {
                text = event.message.as_deref();
                t!(self, if text.is_some() { "act-message" } else { "act-message-removed" })
            }
            Event::GateChanged(event) => self.describe_gate_change(kind, event),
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
            Event::ShowingsChanged(_)
            | Event::HallFactsStated(_)
            | Event::OpeningOpened(_)
            | queue_events!()
            | sale_events!()
            | writer_events!() => self.describe_step(action),
        };

        (says, text)
    }

    /// Returns a plan's name, with its venue and hall if only one venue uses it.
    fn plan_with_venue(&self, PlanAdded { name, plan, .. }: &PlanAdded) -> String {
        if let Some(record) = HallRecord::decode(name.as_str(), plan) {
            return format!("{name} ({})", record.hall_name());
        }

        let users = self.history.halls.showings.iter().filter(|it| it.showing.plan == *name);
        let venues = BTreeSet::from_iter(users.map(|it| it.showing.venue.as_deref()));
        match Vec::from_iter(venues)[..] {
            [venue @ Some(_)] => format!("{name} ({})", self.history.halls.place_name(venue, name)),
            _ => name.to_string(),
        }
    }

    /// Describes the gate flag that the row `kind` counts.
    fn describe_gate_change(&self, kind: ActionKind, after: &GateChanged) -> String {
        let bypass = if after.bypass { "act-gate-bypassed" } else { "act-gate-queues" };
        // The gate never replaces an opening that has showings, so there the flag has no such explanation.
        let rollover = match (after.rollover, self.has_seats()) {
            (true, true) => "act-gate-rollover-unexpected",
            (true, false) => "act-gate-rollover",
            (false, _) => "act-gate-rollover-ended",
        };
        t!(self, if kind == ActionKind::Pause { rollover } else { bypass })
    }
}
