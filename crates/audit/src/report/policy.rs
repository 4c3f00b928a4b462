//! The policy at opening time, and its changes setting by setting.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use usher_events::event::{Event, OpeningScheduled, PolicyChanged};
use usher_events::policy::Policy;
use usher_log::record::Offset;

use crate::history::{History, OpeningEvent};

/// The change of one policy setting by one event. A setting that is switched off is null.
pub(super) struct SettingChange<'a> {
    pub(super) event: &'a OpeningEvent,
    pub(super) setting: String,
    pub(super) from: Value,
    pub(super) to: Value,
}

pub(super) fn settings_by_name(policy: &Policy) -> BTreeMap<String, Value> {
    // This pattern lists every policy setting, so adding one fails to compile until you decide here how its
    // default is reported. Also classify it in `changed_rules.rs` and `checks.rs`, which list settings by
    // name.
    let Policy {
        // Serialisation omits these settings at their default values, but those do not mean "off".
        join,
        sold_until_s,
        // These settings are always serialised, or omitted only when off.
        capacity: _,
        admissions_per_minute: _,
        enter_within_s: _,
        stay_for_s: _,
        hold_for_s: _,
        max_extensions: _,
        max_seats: _,
        payment: _,
        late_payment_grace_s: _,
        away_after_s: _,
        misses: _,
        max_tickets: _,
        no_single_seat: _,
        wheelchair_until_s: _,
        companion_with_wheelchair: _,
        booking_names_seats: _,
        only_while_seats_last: _,
        books_again: _,
        cancel_until_s: _,
        max_payment_s: _,
        max_per_source: _,
        max_per_source_after_draw: _,
        return_within_s: _,
        waitlist_enter_within_s: _,
        rejoin: _,
        groups: _,
        phases: _,
    } = policy;
    let mut all: BTreeMap<String, Value> =
        serde_json::to_value(policy).and_then(serde_json::from_value).unwrap_or_default();
    all.insert("join".to_owned(), json!(join));
    all.insert("sold_until_s".to_owned(), json!(sold_until_s));
    all
}

/// Returns the log offset at which the opening time was reached. Admissions start later if the draw waits for
/// a randomness beacon.
pub(super) fn opening_time_offset(history: &History) -> Offset {
    let opens = |act: &&OpeningEvent| matches!(*act.event, Event::LobbyClosed(_) | Event::OpeningOpened(_));
    history.acts.iter().find(opens).map_or(Offset::MAX, |act| act.when.offset)
}

/// Returns the policy at opening time, or the latest policy if the opening has not opened yet.
pub(super) fn policy_at_opening(history: &History) -> Policy {
    let opening = opening_time_offset(history);
    let before = history.policies().take_while(|(when, _)| when.offset < opening);
    before.last().map(|(_, policy)| policy.clone()).unwrap_or_default()
}

/// Returns every change of a policy setting since the opening was scheduled, in order.
pub(super) fn setting_changes(history: &History) -> Vec<SettingChange<'_>> {
    let (mut changes, mut current) = (Vec::new(), None);
    for act in &history.acts {
        let (Event::OpeningScheduled(OpeningScheduled { policy, .. })
        | Event::PolicyChanged(PolicyChanged { policy, .. })) = &*act.event
        else {
            continue;
        };
        let after = settings_by_name(policy);
        let Some(before) = current.replace(after.clone()) else { continue };
        for setting in before.keys().chain(after.keys()).collect::<BTreeSet<_>>() {
            let [from, to] = [&before, &after].map(|all| all.get(setting).cloned().unwrap_or_default());
            if from != to {
                changes.push(SettingChange { event: act, setting: setting.clone(), from, to });
            }
        }
    }
    changes
}
