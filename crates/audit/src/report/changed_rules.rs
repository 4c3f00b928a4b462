//! Bookings that were made while a setting or a price differed from that at opening time.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use usher_events::event::Event;
use usher_log::record::Offset;

use super::benefits::{Case, TemporaryRule};
use super::policy;
use crate::history::{History, How, Moment};

/// These settings change the pace of the queue for everybody, and staff tune them during a sale. `phases` has
/// no effect until a phase starts.
const NEUTRAL: [&str; 4] = ["capacity", "admissions_per_minute", "max_tickets", "phases"];
/// These settings apply when a visitor joins.
const ON_JOIN: [&str; 5] = ["join", "groups", "max_per_source", "max_per_source_after_draw", "rejoin"];
const PRICES: &str = "prices";

/// The time for which a setting had a value that was not announced.
struct Period<'a> {
    actor: &'a str,
    value: Value,
    from: Moment,
    until: Moment,
}

/// One setting's periods, in order.
#[derive(Default)]
struct Periods<'a>(Vec<Period<'a>>);

impl<'a> Periods<'a> {
    /// The setting changes; `unannounced` has the new value and who chose it, unless that value was announced.
    fn change(&mut self, history: &History, when: Moment, unannounced: Option<(&'a str, Value)>) {
        if let Some(last) = self.0.last_mut().filter(|last| last.until.offset == Offset::MAX) {
            last.until = when;
        }
        let until =
            Moment { at: history.closed().unwrap_or(history.last.0).at.max(when.at), offset: Offset::MAX };
        self.0.extend(unannounced.map(|(actor, value)| Period { actor, value, from: when, until }));
    }

    fn at(&self, when: Moment) -> Option<&Period<'a>> {
        let period = self.0.get(self.0.partition_point(|period| period.until.offset < when.offset));
        period.filter(|period| period.from.offset < when.offset)
    }
}

fn of_policy(history: &History) -> BTreeMap<String, Periods<'_>> {
    let (opening, mut all) = (policy::opening_position(history), BTreeMap::<_, Periods<'_>>::new());
    let mut announced = policy::settings(&policy::promised(history));
    for policy::Change { act, setting, to, .. } in policy::changes(history) {
        if NEUTRAL.contains(&setting.as_str()) {
            continue;
        }
        let author = history.policy_author(act);
        if !act.is_by_hand() && author.when.offset < opening {
            announced.insert(setting.clone(), to.clone());
        }
        let is_announced = *announced.get(&setting).unwrap_or(&Value::Null) == to;
        all.entry(setting).or_default().change(
            history,
            act.when,
            (!is_announced).then_some((&author.actor, to)),
        );
    }
    all
}

fn of_prices(history: &History) -> BTreeMap<u32, Periods<'_>> {
    let edited = history.acts.iter().filter_map(|act| {
        let Event::ShowingChanged(event) = &*act.event else { return None };
        history.halls.find(&event.showing.showing)
    });
    let periods = |showing| {
        let mut periods = Periods::default();
        for (act, prices, is_announced) in history.price_changes(showing) {
            periods.change(history, act.when, (!is_announced).then(|| (&*act.actor, json!(prices))));
        }
        (showing, periods)
    };
    BTreeSet::from_iter(edited).into_iter().map(periods).collect()
}

/// One case per booking, for the briefest change that applied to it.
pub(super) fn cases(history: &History) -> impl Iterator<Item = Case> {
    let (settings, prices) = (of_policy(history), of_prices(history));
    // These deadlines are set on admission and entry, before any seat is held.
    let mut entries = BTreeMap::<u32, Vec<Moment>>::new();
    if !settings.is_empty() {
        for step in history.steps.iter().filter(|step| matches!(step.how, How::Admitted | How::Entered)) {
            entries.entry(step.visitor).or_default().push(step.when);
        }
    }
    history.sales.bookings.iter().filter_map(move |booking| {
        let hold = history.sales.hold_of(booking.hold);
        let (visitor, chosen) = (hold.visitor?, hold.spans.iter().map(|span| span.from));
        let moments = |setting: &str| match setting {
            _ if ON_JOIN.contains(&setting) => vec![history.visitors[visitor as usize].joined],
            "enter_within_s" | "stay_for_s" => entries.get(&visitor).cloned().unwrap_or_default(),
            // A hold keeps the price that it had.
            PRICES => chosen.clone().collect(),
            _ => chosen.clone().chain([booking.when]).collect(),
        };
        let all = settings.iter().map(|(setting, periods)| (setting.as_str(), periods));
        let during = all.chain(prices.get(&hold.showing).map(|periods| (PRICES, periods))).flat_map(
            |(setting, periods)| {
                moments(setting).into_iter().filter_map(move |when| Some((setting, periods.at(when)?)))
            },
        );
        let lasted_ms = |period: &Period<'_>| period.until.at.ms_since(period.from.at);
        let (setting, period) = during.min_by_key(|(_, period)| lasted_ms(period))?;
        let rule = TemporaryRule {
            setting: setting.into(),
            value: period.value.clone(),
            lasted_ms: lasted_ms(period),
        };
        let case = Case { rule: Some(rule), booked: true, ..Case::new(period.from, period.actor) };
        Some(case.with_seats(history, hold.showing, &booking.seats).with_visitors(history, [visitor]))
    })
}
