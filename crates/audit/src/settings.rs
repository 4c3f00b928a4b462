//! Classifies every field that staff can change: those of the policy, the schedule and a showing.
//!
//! Each `classify!` table expands to an exhaustive struct pattern, so a new field does not compile until it has a row.
//! A field's label is the translated message `setting-NAME`.

use serde_json::{Value, json};
use usher_events::event::OpeningRescheduled;
use usher_events::plan::Showing;
use usher_events::policy::Policy;

use crate::history::ActionKind;
use crate::rule_checker::Rule;

/// How a setting's value is shown to readers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Unit {
    Count,
    Switch,
    Seconds,
    /// Seconds before a showing starts.
    BeforeStart,
    /// Seconds after a showing starts, or before it if negative.
    AfterStart,
    Time,
    /// One of a fixed set of values, each shown as the translated message `value-NAME`.
    Choice,
    /// A text, a list of texts, or texts by language.
    Text,
    Phases,
    Prices,
}

/// How the audit displays and classifies one setting.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Setting {
    /// The field's name in the API.
    pub(crate) name: &'static str,
    pub(crate) unit: Unit,
    /// The row of the report's first page that counts changes of this setting.
    pub(crate) kind: ActionKind,
    /// The audited rule next to which the report lists changes of this setting.
    pub(crate) rule: Option<Rule>,
}

/// A changed setting, with its old and new values. A value that is switched off or empty is null.
#[derive(Debug, Clone)]
pub(crate) struct Difference {
    pub(crate) setting: Setting,
    pub(crate) from: Value,
    pub(crate) to: Value,
}

/// A struct whose fields are settings.
pub(crate) trait Settings {
    const ALL: &'static [Setting];

    /// Returns the value of each setting in [`Self::ALL`], in that order.
    fn values(&self) -> Vec<Value>;

    /// Returns the value of the setting called `name`, or null if there is none.
    fn value_of(&self, name: &str) -> Value {
        let found = Self::ALL.iter().zip(self.values()).find(|(setting, _)| setting.name == name);
        found.map(|(_, value)| value).unwrap_or_default()
    }

    /// Returns the settings that have another value in `after`.
    fn differences(&self, after: &Self) -> Vec<Difference> {
        let values = self.values().into_iter().zip(after.values());
        let changed = Self::ALL.iter().zip(values).filter(|(_, (from, to))| from != to);
        changed
            .map(|(setting, (from, to))| Difference {
                setting: *setting,
                from: null_if_off(from),
                to: null_if_off(to),
            })
            .collect()
    }
}

/// Replaces `false` and an empty list with null, so that every setting that is turned off has the same value.
fn null_if_off(value: Value) -> Value {
    if value == false || value.as_array().is_some_and(Vec::is_empty) { Value::Null } else { value }
}

macro_rules! optional_rule {
    (-) => {
        None
    };
    ($variant:ident) => {
        Some(Rule::$variant)
    };
}

/// Implements [`Settings`] from rows of `field: unit kind rule`, where `-` stands for `None`.
macro_rules! classify {
    ($type:ident $(except $($ignored:ident)+)? { $($field:ident: $unit:ident $kind:ident $rule:tt,)+ }) => {
        impl Settings for $type {
            const ALL: &'static [Setting] = &[$(Setting {
                name: stringify!($field),
                unit: Unit::$unit,
                kind: ActionKind::$kind,
                rule: optional_rule!($rule),
            }),+];

            fn values(&self) -> Vec<Value> {
                let Self { $($($ignored: _,)+)? $($field),+ } = self;
                vec![$(json!($field)),+]
            }
        }
    };
}

classify!(Policy {
    join:                      Choice      JoinRules    Joins,
    groups:                    Text        JoinRules    Joins,
    rejoin:                    Switch      JoinRules    Joins,
    max_per_source:            Count       JoinRules    Joins,
    max_per_source_after_draw: Count       JoinRules    Joins,
    max_tickets:               Count       JoinRules    Joins,
    phases:                    Phases      JoinRules    Phases,
    capacity:                  Count       Pace         Capacity,
    admissions_per_minute:     Count       Pace         Capacity,
    only_while_seats_last:     Switch      Pace         Capacity,
    away_after_s:              Seconds     TimeLimits   Order,
    misses:                    Count       TimeLimits   Order,
    enter_within_s:            Seconds     TimeLimits   Deadlines,
    waitlist_enter_within_s:   Seconds     TimeLimits   Deadlines,
    stay_for_s:                Seconds     TimeLimits   Deadlines,
    hold_for_s:                Seconds     TimeLimits   Deadlines,
    max_extensions:            Count       TimeLimits   Deadlines,
    max_payment_s:             Seconds     TimeLimits   Deadlines,
    max_seats:                 Count       SeatRules    Shares,
    books_again:               Switch      SeatRules    Shares,
    payment:                   Choice      PaymentRules Payments,
    late_payment_grace_s:      Seconds     TimeLimits   Payments,
    return_within_s:           Seconds     SeatRules    Returns,
    sold_until_s:              AfterStart  TimeLimits   -,
    wheelchair_until_s:        BeforeStart SeatRules    -,
    companion_with_wheelchair: Switch      SeatRules    -,
    no_single_seat:            Switch      SeatRules    -,
    booking_names_seats:       Switch      PaymentRules Payments,
    cancel_until_s:            BeforeStart PaymentRules -,
});

classify!(OpeningRescheduled except at {
    opens_at:  Time Schedule -,
    drains_at: Time Schedule -,
    closes_at: Time Schedule -,
    title:     Text Notice   -,
    titles:    Text Notice   -,
    poster:    Text Notice   -,
});

// The price basis and the import mark only guide later imports and price changes.
classify!(Showing except showing price_basis import_mark {
    starts_at:   Time   ShowingTime         -,
    ends_at:     Time   ShowingTime         -,
    cancelled:   Switch ShowingCancellation -,
    plan:        Text   Plan                -,
    released:    Text   Plan                -,
    prices:      Prices Price               -,
    title:       Text   Notice              -,
    titles:      Text   Notice              -,
    time_zone:   Text   ShowingTime         -,
    venue:       Text   Notice              -,
    region:      Text   Notice              -,
    external_id: Text   Notice              -,
    shares_hall: Switch Notice              -,
    sale_ended:  Switch Schedule            -,
    film_code:   Text   Notice              -,
    age_rating:  Text   Notice              -,
    distributor: Text   Notice              -,
});

/// Returns every setting of the policy, the schedule and a showing.
pub(crate) fn all() -> impl Iterator<Item = Setting> {
    [Policy::ALL, OpeningRescheduled::ALL, Showing::ALL].into_iter().flatten().copied()
}

/// Returns the setting called `name`.
pub(crate) fn find(name: &str) -> Option<Setting> {
    all().find(|setting| setting.name == name)
}

#[cfg(test)]
mod tests {
    use crate::formatting::Language;
    use crate::messages::say;

    #[test]
    fn every_setting_has_a_label_in_every_language() {
        for setting in super::all() {
            for language in [Language::English, Language::Korean] {
                let label = say!(language, &format!("setting-{}", setting.name));
                assert!(!label.starts_with("setting-") && !label.contains('_'), "{label}");
            }
        }
    }
}
