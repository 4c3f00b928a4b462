//! Formats the names and values of settings as text in the report's language.

use serde::Deserialize as _;
use serde_json::{Value, json};
use usher_events::plan::Money;
use usher_events::policy::Phase;
use usher_events::prices::Prices;
use usher_events::time::Timestamp;
use usher_text::user_text::isolate;

use crate::formatting::{Language, TimeFormatter, format_count, truncate_chars};
use crate::messages::say;
use crate::settings::{Difference, Setting, Unit};

/// Values, such as lists of phases and groups, are truncated to this many characters.
const MAX_VALUE_CHARS: usize = 200;

fn quoted_texts(value: &Value) -> String {
    match value {
        Value::String(text) => format!("“{}”", isolate(text)),
        Value::Array(texts) => Vec::from_iter(texts.iter().map(quoted_texts)).join(", "),
        Value::Object(texts) => Vec::from_iter(texts.values().map(quoted_texts)).join(", "),
        Value::Null | Value::Bool(_) | Value::Number(_) => value.to_string(),
    }
}

pub(crate) struct SettingText<'a> {
    pub(crate) language: Language,
    pub(crate) clock: &'a TimeFormatter,
}

impl SettingText<'_> {
    /// Lists changes, such as `hold time from 5 min to 10 min`.
    pub(crate) fn differences<'d>(&self, differences: impl IntoIterator<Item = &'d Difference>) -> String {
        let describe = |Difference { setting, from, to }: &Difference| {
            let [from, to] = [from, to].map(|value| self.value(setting.unit, value));
            say!(self.language, "changed-setting", setting = self.label(*setting), from = from, to = to)
        };
        Vec::from_iter(differences.into_iter().map(describe)).join("; ")
    }

    pub(crate) fn label(&self, setting: Setting) -> String {
        say!(self.language, &format!("setting-{}", setting.name))
    }

    pub(crate) fn value(&self, unit: Unit, value: &Value) -> String {
        let is_unset = value.is_null() || *value == json!({});
        let number = value.as_i64().unwrap_or_default();
        let text = match unit {
            Unit::Switch => say!(self.language, if *value == true { "value-on" } else { "value-off" }),
            Unit::Seconds | Unit::BeforeStart if is_unset => say!(self.language, "value-off"),
            Unit::Prices if is_unset => say!(self.language, "value-plan-prices"),
            _ if is_unset => say!(self.language, "value-unset"),
            Unit::Count => format_count(number),
            Unit::Seconds => self.exact_duration(number),
            Unit::BeforeStart => self.relative_to_start(-number),
            Unit::AfterStart => self.relative_to_start(number),
            Unit::Time => self.clock.date_time(Timestamp(number)),
            Unit::Choice => say!(self.language, &format!("value-{}", value.as_str().unwrap_or_default())),
            Unit::Text => quoted_texts(value),
            Unit::Phases => {
                let phases = Vec::<Phase>::deserialize(value).unwrap_or_default();
                Vec::from_iter(phases.iter().map(|phase| self.describe_phase(phase))).join(", ")
            }
            Unit::Prices => self.describe_prices(&Prices::deserialize(value).unwrap_or_default()),
        };
        truncate_chars(text, MAX_VALUE_CHARS)
    }

    /// Formats a duration without rounding, so that different values never read the same.
    fn exact_duration(&self, seconds: i64) -> String {
        let parts = [
            ("unit-days", seconds / 86_400),
            ("unit-h", seconds / 3_600 % 24),
            ("unit-min", seconds / 60 % 60),
            ("unit-s", seconds % 60),
        ];
        let shown = parts.into_iter().filter(|(id, n)| *n > 0 || seconds == 0 && *id == "unit-s");
        Vec::from_iter(shown.map(|(id, n)| say!(self.language, id, n = n))).join(" ")
    }

    fn relative_to_start(&self, seconds: i64) -> String {
        let id = match seconds {
            ..0 => "value-before-start",
            0 => "value-at-start",
            1.. => "value-after-start",
        };
        say!(self.language, id, time = self.exact_duration(seconds.abs()))
    }

    fn describe_phase(&self, Phase { starts_at, join, groups, max_seats }: &Phase) -> String {
        let terms = [
            Some(self.value(Unit::Choice, &json!(join))),
            (!groups.is_empty()).then(|| quoted_texts(&json!(groups))),
            max_seats.map(|seats| say!(self.language, "n-seats", n = seats)),
        ];
        format!(
            "{} ({})",
            self.clock.date_time(*starts_at),
            Vec::from_iter(terms.into_iter().flatten()).join(", ")
        )
    }

    fn describe_prices(&self, Prices { category_prices, seat_prices, ticket_types }: &Prices) -> String {
        let priced = |name: &str, price: &Money| {
            format!("{} {}", isolate(name), self.language.format_money(&price.currency, price.amount))
        };
        let mut parts =
            Vec::from_iter(category_prices.iter().map(|(category, price)| priced(category, price)));
        parts.extend(seat_prices.iter().map(|(seat, price)| priced(seat.as_str(), price)));
        for ticket_type in ticket_types {
            let prices = ticket_type
                .category_prices
                .iter()
                .map(|(category, price)| format!(" {}", priced(category, price)));
            parts.push(format!("“{}”{}", isolate(&ticket_type.name), String::from_iter(prices)));
        }
        parts.join(", ")
    }
}
