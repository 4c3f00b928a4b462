//! Finds policy changes that were reverted, and who gained while they lasted.

use std::collections::HashSet;

use serde_json::Value;
use usher_events::ledger::{self, Cause};
use usher_events::plan::SeatKind;
use usher_events::policy::Policy;

use super::sale_index::SaleIndex;
use super::{BRIEF_MS, BenefitCase, BenefitKind, Case, PROMPT_MS, TemporaryRule, name_if_few};
use crate::deadlines::{allows_cancellation, reserves_wheelchair_spaces};
use crate::history::{ActionKind, Booking, EventTime, OpeningEvent, TransitionCause};
use crate::report::policy::{SettingChange, policy_at_opening, setting_changes};
use crate::settings::{Difference, Gain, Settings, Unit, null_if_off};

/// A setting's value from one change until the change that reverted it.
struct Period<'a> {
    /// The staff action that decided the change.
    author: &'a OpeningEvent,
    difference: &'a Difference,
    from: EventTime,
    until: EventTime,
}

pub(super) fn cases(sale: &SaleIndex<'_>) -> Vec<Case> {
    let history = sale.history;
    let changes = setting_changes(sale.history);
    let mut periods = reverted_periods(sale, &changes);
    // A booking that relied on several changes is attributed to the briefest.
    periods.sort_by_key(Period::lasted_ms);
    let mut cases = Vec::new();
    let mut named = HashSet::new();
    for period in &periods {
        let gainers = Vec::from_iter(history.sales.bookings.iter().filter(|it| period.favoured(sale, it)));
        if gainers.is_empty() {
            cases.extend(period.unnamed_case(sale));
        }
        let new = gainers.into_iter().filter(|booking| named.insert(booking.id));
        cases.extend(name_if_few(new.map(|booking| period.case(sale, booking)).collect()));
    }
    cases
}

/// Returns whether setting the value `later` takes back all or part of `change`.
fn reverts(change: &Difference, later: &Value) -> bool {
    match [&change.from, &change.to, later].map(Value::as_i64) {
        [Some(from), Some(to), Some(later)] => later.cmp(&to) == from.cmp(&to),
        _ => {
            *later == change.from
                || later.is_null() == change.from.is_null() && later.is_null() != change.to.is_null()
        }
    }
}

fn reverted_periods<'a, 'h: 'a>(sale: &SaleIndex<'h>, changes: &'a [SettingChange<'h>]) -> Vec<Period<'a>> {
    let announced = policy_at_opening(sale.history);
    let mut periods = Vec::<Period<'_>>::new();
    for (nth, SettingChange { event, difference }) in changes.iter().enumerate() {
        let name = difference.setting.name;
        let author = sale.history.policy_change_origin(event);
        let is_announced = !event.is_by_staff() && author.when.offset < sale.opening;
        // At any pace, visitors are admitted in the order of the queue.
        let is_pace = difference.setting.kind == ActionKind::Pace;
        if is_announced || is_pace || difference.setting.unit == Unit::Phases {
            continue;
        }

        let mut later = changes[nth + 1..].iter().filter(|later| later.difference.setting.name == name);
        let Some(end) = later.find(|later| reverts(difference, &later.difference.to)) else { continue };
        let period = Period { author, difference, from: event.when, until: end.event.when };

        // The normal value between two briefer exceptions is not an exception itself.
        let is_usual =
            period.lasted_ms() > BRIEF_MS || difference.to == null_if_off(announced.value_of(name));
        let is_normal = is_usual
            && periods.iter().any(|ended| {
                ended.until == period.from
                    && ended.difference.setting.name == name
                    && ended.lasted_ms() <= period.lasted_ms()
            });
        periods.extend((!is_normal).then_some(period));
    }

    periods
}

impl Period<'_> {
    fn lasted_ms(&self) -> i64 {
        self.until.at.ms_since(self.from.at)
    }

    fn contains(&self, when: EventTime) -> bool {
        (self.from.offset..self.until.offset).contains(&when.offset)
    }

    fn facts(&self) -> BenefitCase {
        let setting = self.difference.setting.name.into();
        let value = self.difference.to.clone();
        let rule = Some(TemporaryRule { setting, value, lasted_ms: self.lasted_ms() });
        BenefitCase { rule, ..BenefitCase::new(self.from, &self.author.actor) }
    }

    fn access_case(&self, facts: BenefitCase) -> Case {
        let is_queue = self.difference.setting.kind == ActionKind::JoinRules;
        let kind = if is_queue { BenefitKind::QueueAccess } else { BenefitKind::SeatAccess };
        Case::new(kind, BenefitCase { event: Some("PolicyChanged"), ..facts })
    }

    fn case(&self, sale: &SaleIndex<'_>, booking: &Booking) -> Case {
        let facts = self.facts().with_booking(sale.history, booking);
        match self.difference.setting.gain {
            Some(Gain::Place) => self.access_case(facts),
            _ => Case::new(BenefitKind::TemporaryRule, facts),
        }
    }

    /// Returns a case without a beneficiary if the change was brief, visitors were there, and it either kept some of
    /// them out or helps in a way that the log does not record.
    fn unnamed_case(&self, sale: &SaleIndex<'_>) -> Option<Case> {
        let Difference { setting, from, to } = self.difference;
        let limit = |value: &Value| value.as_i64().or((setting.unit == Unit::Count).then_some(i64::MAX));
        let restricts = match setting.unit {
            Unit::Count | Unit::Seconds | Unit::AfterStart => {
                limit(to).zip(limit(from)).is_some_and(|(to, from)| to < from)
            }
            _ => *to == "claim",
        };
        let is_unknown = setting.gain.is_none() || sale.history.halls.showings.is_empty();
        let next = [
            sale.steps_after(self.from).first().map(|step| step.when),
            sale.holds_after(self.from).first().map(|hold| hold.created_at()),
        ];
        let had_visitors = next.iter().flatten().any(|next| next.at.ms_since(self.until.at) <= PROMPT_MS);
        let is_case = self.lasted_ms() <= BRIEF_MS && had_visitors && (restricts || is_unknown);
        (is_case && setting.kind != ActionKind::PaymentRules).then(|| self.access_case(self.facts()))
    }

    /// Returns whether a booking got something that neither the earlier nor the later policy would have allowed.
    fn favoured(&self, sale: &SaleIndex<'_>, booking: &Booking) -> bool {
        let Some(visitor) = sale.history.sales.hold_by_index(booking.hold).visitor else { return false };
        let last = booking.cancelled.last().map_or(booking.when, |cancelled| cancelled.when);
        sale.history.visitors[visitor as usize].joined < self.until
            && last > self.from
            && [self.from.offset.saturating_sub(1), self.until.offset].into_iter().all(|offset| {
                sale.policy(offset).and_then(|usual| self.gained(sale, booking, visitor, usual)) == Some(true)
            })
    }

    fn gained(&self, sale: &SaleIndex<'_>, booking: &Booking, visitor: u32, usual: &Policy) -> Option<bool> {
        let history = sale.history;
        let changed = sale.policy(self.from.offset)?;
        let hold = history.sales.hold_by_index(booking.hold);
        let joined = history.visitors[visitor as usize].joined;
        let chosen = hold.spans.last()?.from;

        // The admission and entry of the visit in which the seats were held.
        let last_step =
            |how| sale.steps_of(visitor).iter().rfind(|step| step.how == how && step.when < chosen);
        let admitted =
            last_step(TransitionCause::Admitted).map(|step| step.when).filter(|it| self.contains(*it));
        let starts_at =
            |when: EventTime| sale.showing(hold.showing, when.offset).map(|showing| showing.starts_at);

        Some(match self.difference.setting.gain? {
            Gain::Purchase => {
                let policies = |rule, when: EventTime| {
                    let applies = rule == self.difference.setting.name && self.contains(when);
                    sale.policy(when.offset).filter(|_| applies).map(|current| (usual.clone(), current))
                };
                !history
                    .rules_needed(booking, sale.buyer(visitor)?, sale.entered(visitor), policies)
                    .is_empty()
            }
            Gain::Group => self.contains(joined),
            Gain::Place => {
                let counts = sale.queue(joined.offset);
                self.contains(joined)
                    && i64::from(counts.waiting + counts.away + counts.active) > i64::from(usual.max_tickets)
            }
            Gain::Entry => {
                changed.enter_within_s > usual.enter_within_s
                    && last_step(TransitionCause::Entered)?.when.at
                        > admitted?.at.plus_s(usual.enter_within_s)
            }
            Gain::Wheelchair => {
                let hall = &history.halls.showing_at(hold.showing)?.hall;
                let starts_at = starts_at(chosen)?;
                let kinds = &hall.plan.as_ref()?.details.kinds;
                let is_space =
                    |seat: &u32| kinds.get(&hall.seats[*seat as usize]) == Some(&SeatKind::Wheelchair);
                let reserves =
                    |policy| reserves_wheelchair_spaces(policy, starts_at, chosen.at) == Some(true);
                self.contains(chosen)
                    && booking.seats.iter().any(is_space)
                    && reserves(usual)
                    && !reserves(changed)
            }
            Gain::Return => {
                usual.return_within_s.is_some()
                    && changed.return_within_s.is_none()
                    && self.took_returned_seat(sale, booking, chosen)
            }
            Gain::Cancellation => booking.cancelled.iter().any(|cancelled| {
                cancelled.actor.starts_with("visitor:")
                    && self.contains(cancelled.when)
                    && starts_at(cancelled.when)
                        .is_some_and(|start| !allows_cancellation(usual, start, cancelled.when.at))
            }),
        })
    }

    /// Returns whether a booking promptly took a seat that was cancelled during this period.
    fn took_returned_seat(&self, sale: &SaleIndex<'_>, booking: &Booking, chosen: EventTime) -> bool {
        let history = sale.history;
        let showing = sale.history.sales.hold_by_index(booking.hold).showing;
        let seats = history.halls.seat_ids(showing, &booking.seats);
        let id = history.halls.showing_at(showing).map(|shown| &shown.showing.showing);
        let earlier = history.acts[..history.acts.partition_point(|act| act.when < chosen)].iter().rev();
        let recent = earlier.take_while(|act| chosen.at.ms_since(act.when.at) <= PROMPT_MS);
        recent.filter(|act| self.contains(act.when)).flat_map(|act| ledger::entries(&act.event, None)).any(
            |entry| {
                entry.cause == Cause::Cancelled
                    && entry.showing == id
                    && entry.seats.iter().any(|seat| seats.contains(&seat))
            },
        )
    }
}
