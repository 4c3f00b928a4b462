//! Finds bookings that were made while a setting or a price differed from its value at opening time.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use usher_events::event::Event;
use usher_log::record::Offset;

use super::benefits::{BenefitCase, TemporaryRule};
use super::policy;
use crate::history::{EventTime, History, TransitionCause};
use crate::settings::{self, Difference, Settings, Step, null_if_off};

const PRICES_SETTING: &str = "prices";

/// A period during which a setting had a value that was not announced.
struct UnannouncedPeriod<'a> {
    actor: &'a str,
    value: Value,
    from: EventTime,
    until: EventTime,
}

/// The periods in which one setting had an unannounced value, in order.
#[derive(Default)]
struct UnannouncedPeriods<'a>(Vec<UnannouncedPeriod<'a>>);

impl<'a> UnannouncedPeriods<'a> {
    /// Records a change of the setting. `unannounced` holds the actor and the new value, or is `None` if the
    /// value was announced.
    fn record_change(&mut self, history: &History, when: EventTime, unannounced: Option<(&'a str, Value)>) {
        if let Some(last) = self.0.last_mut().filter(|last| last.until.offset == Offset::MAX) {
            last.until = when;
        }
        let until = EventTime {
            at: history.closed_at().unwrap_or(history.last.0).at.max(when.at),
            offset: Offset::MAX,
        };
        self.0.extend(unannounced.map(|(actor, value)| UnannouncedPeriod {
            actor,
            value,
            from: when,
            until,
        }));
    }

    fn period_at(&self, when: EventTime) -> Option<&UnannouncedPeriod<'a>> {
        let period = self.0.get(self.0.partition_point(|period| period.until.offset < when.offset));
        period.filter(|period| period.from.offset < when.offset)
    }
}

fn unannounced_policy_periods(history: &History) -> BTreeMap<&'static str, UnannouncedPeriods<'_>> {
    let (opening, mut all) =
        (policy::opening_time_offset(history), BTreeMap::<_, UnannouncedPeriods<'_>>::new());
    let (at_opening, mut announced) = (policy::policy_at_opening(history), BTreeMap::new());
    for policy::SettingChange { event, difference } in policy::setting_changes(history) {
        let Difference { setting, to, .. } = difference;
        if setting.step.is_none() {
            continue;
        }
        let promised =
            announced.entry(setting.name).or_insert_with(|| null_if_off(at_opening.value_of(setting.name)));
        let author = history.policy_change_origin(event);
        if !event.is_by_staff() && author.when.offset < opening {
            promised.clone_from(&to);
        }
        let is_announced = *promised == to;
        all.entry(setting.name).or_default().record_change(
            history,
            event.when,
            (!is_announced).then_some((&author.actor, to)),
        );
    }
    all
}

fn unannounced_price_periods(history: &History) -> BTreeMap<u32, UnannouncedPeriods<'_>> {
    let edited = history.acts.iter().filter_map(|act| {
        let Event::ShowingChanged(event) = &*act.event else { return None };
        history.halls.find(&event.showing.showing)
    });
    let periods = |showing| {
        let mut periods = UnannouncedPeriods::default();
        for (act, prices, is_announced) in history.price_changes(showing) {
            periods.record_change(history, act.when, (!is_announced).then(|| (&*act.actor, json!(prices))));
        }
        (showing, periods)
    };
    BTreeSet::from_iter(edited).into_iter().map(periods).collect()
}

/// Returns one case for each booking made under an unannounced setting or price. It names the shortest-lived
/// change that applied.
pub(super) fn temporary_rule_cases(history: &History) -> impl Iterator<Item = BenefitCase> {
    let (settings, prices) = (unannounced_policy_periods(history), unannounced_price_periods(history));
    // Collect each visitor's admissions and entries, because some settings apply before any seat is held.
    let mut entries = BTreeMap::<u32, Vec<EventTime>>::new();
    if !settings.is_empty() {
        for step in history
            .steps
            .iter()
            .filter(|step| matches!(step.how, TransitionCause::Admitted | TransitionCause::Entered))
        {
            entries.entry(step.visitor).or_default().push(step.when);
        }
    }
    history.sales.bookings.iter().filter_map(move |booking| {
        let hold = history.sales.hold_by_index(booking.hold);
        let (visitor, chosen) = (hold.visitor?, hold.spans.iter().map(|span| span.from));
        let moments = |setting: &str| match settings::find(setting).and_then(|setting| setting.step) {
            Some(Step::Join) => vec![history.visitors[visitor as usize].joined],
            Some(Step::Turn) => entries.get(&visitor).cloned().unwrap_or_default(),
            Some(Step::Hold) => chosen.clone().collect(),
            Some(Step::Sale) => chosen.clone().chain([booking.when]).collect(),
            None => Vec::new(),
        };
        let all = settings.iter().map(|(setting, periods)| (*setting, periods));
        let during = all.chain(prices.get(&hold.showing).map(|periods| (PRICES_SETTING, periods))).flat_map(
            |(setting, periods)| {
                moments(setting).into_iter().filter_map(move |when| Some((setting, periods.period_at(when)?)))
            },
        );
        let lasted_ms = |period: &UnannouncedPeriod<'_>| period.until.at.ms_since(period.from.at);
        let (setting, period) = during.min_by_key(|(_, period)| lasted_ms(period))?;
        let rule = TemporaryRule {
            setting: setting.into(),
            value: period.value.clone(),
            lasted_ms: lasted_ms(period),
        };
        let case =
            BenefitCase { rule: Some(rule), booked: true, ..BenefitCase::new(period.from, period.actor) };
        Some(case.with_seats(history, hold.showing, &booking.seats).with_visitors(history, [visitor]))
    })
}
