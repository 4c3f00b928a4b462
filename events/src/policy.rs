//! The rules that an operator configures for one opening.

use garde::Validate;
use serde::{Deserialize, Deserializer, Serialize};

use crate::plan::Showing;
use crate::time::{Timestamp, rfc3339};

/// How a hold becomes a booking.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = PaymentMode, example = "merchant"))]
pub enum Payment {
    /// The merchant confirms the hold with its API key after receiving the payment.
    Merchant,
    /// The visitor confirms the hold, without a payment.
    None,
}

/// Who may join the queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Join {
    /// Anyone may join.
    #[default]
    Anyone,
    /// Joining requires an entry claim, and each person gets one place.
    Claim,
}

impl Join {
    fn is_anyone(&self) -> bool {
        *self == Self::Anyone
    }
}

/// The maximum number of tickets that one opening ever issues, unless `max_tickets` is raised above its
/// default. See [`Policy::max_tickets_ever`].
pub(crate) const MAX_TICKETS_EVER: u32 = 4_000_000;
/// The highest value to which a policy may set `max_tickets`.
pub(crate) const MAX_LIVE_TICKETS: u32 = 15_000_000;
/// The hard limit on the tickets that one opening issues, under any policy. Heartbeat tracking stores a queue number in
/// 24 bits, and Redis stores the lobby in one string of at most 512 MiB.
pub const TICKET_CEILING: u32 = 16_000_000;

/// An opening's policy. Changes never move existing deadlines.
// Every field has a default. The doc comments also appear in the OpenAPI document.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Validate)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = RulesDocument))]
pub struct Policy {
    /// Maximum number of visitors admitted or inside the seat window at once.
    #[garde(range(min = 1, max = 1_000_000))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 200, minimum = 1, maximum = 1_000_000))]
    pub capacity: u32,
    /// Maximum admissions per minute, evenly spread. If null, only the capacity applies.
    #[garde(inner(range(min = 1, max = 1_000_000)))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 600, minimum = 1, maximum = 1_000_000))]
    pub admissions_per_minute: Option<u32>,
    /// Seconds an admitted visitor has to enter.
    #[garde(range(min = 5, max = 3_600))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 120, minimum = 5, maximum = 3_600))]
    pub enter_within_s: u32,
    /// Length of a visit in seconds, unless an active hold lasts longer. New holds must start within this time.
    #[garde(range(min = 10, max = 86_400))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 600, minimum = 10, maximum = 86_400))]
    pub stay_for_s: u32,
    /// Length of a hold, and of each extension, in seconds.
    #[garde(range(min = 5, max = 86_400))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 300, minimum = 5, maximum = 86_400))]
    pub hold_for_s: u32,
    /// Maximum number of extensions per visitor, across all holds.
    #[garde(range(max = 10))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 1, maximum = 10))]
    pub max_extensions: u32,
    /// Maximum number of held and booked seats per person in the opening, across all showings and, if claims
    /// identify people, across all of their queue tickets.
    #[garde(range(min = 1, max = 100))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 4, minimum = 1, maximum = 100))]
    pub max_seats: u32,
    /// Who confirms a hold. With `merchant`, the shop does. With `none`, the visitor does, and pays at the venue.
    #[garde(skip)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub payment: Payment,
    /// Seconds after a hold expires during which a payment can still book it, if every seat is still free.
    #[garde(range(max = 604_800))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 600, maximum = 604_800))]
    pub late_payment_grace_s: u32,
    /// Maximum seconds without a heartbeat before a waiting visitor is marked away.
    #[garde(range(min = 10, max = 86_400))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 600, minimum = 10, maximum = 86_400))]
    pub away_after_s: u32,
    /// How many admissions a visitor may let expire. After one more, the queue ticket is spent.
    #[garde(range(max = 100))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 1, maximum = 100))]
    pub misses: u32,
    /// Maximum number of visitors queueing or inside at once, including those who are away. Visitors who have left
    /// or had their turn do not count. From 1 to 15,000,000.
    #[garde(range(min = 1, max = MAX_LIVE_TICKETS))]
    #[cfg_attr(
        feature = "schema",
        schema(required = true, example = 2_000_000, minimum = 1, maximum = 15_000_000)
    )]
    pub max_tickets: u32,
    /// Whether to refuse a hold that leaves an isolated free seat, if another selection of its size would not.
    #[serde(deserialize_with = "deserialize_null_as_default", skip_serializing_if = "is_false")]
    #[garde(skip)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub no_single_seat: bool,
    /// Wheelchair spaces are reserved for wheelchair users until this many seconds before a showing starts. If
    /// null, they are never reserved.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(inner(range(max = 31_536_000)))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 7200, maximum = 31_536_000))]
    pub wheelchair_until_s: Option<u32>,
    /// Whether a companion seat can be held only with its wheelchair space, until that space is on general sale.
    #[serde(deserialize_with = "deserialize_null_as_default", skip_serializing_if = "is_false")]
    #[garde(skip)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub companion_with_wheelchair: bool,
    /// Who may join: `anyone` or `claim`.
    // The default is omitted when serialized, to match policies stored before this field existed.
    #[serde(skip_serializing_if = "Join::is_anyone")]
    #[garde(skip)]
    #[cfg_attr(feature = "schema", schema(required = true, value_type = String, example = "anyone"))]
    pub join: Join,
    /// Whether a booking must list the seats that were paid for, which prevents swapping them for more expensive
    /// ones during payment.
    #[serde(deserialize_with = "deserialize_null_as_default", skip_serializing_if = "is_false")]
    #[garde(skip)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub booking_names_seats: bool,
    /// Seconds after a showing starts at which sales stop. 0 stops them at the start, -1800 half an hour earlier.
    /// They stop at the showing's `ends_at` at the latest. Staff can still sell.
    #[serde(skip_serializing_if = "is_default_sold_until")]
    #[garde(range(min = -2_592_000, max = 31_536_000))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 0, minimum = -2_592_000, maximum = 31_536_000))]
    pub sold_until_s: i32,
    /// Whether to admit visitors only while seats are left for them, so that nobody enters a sold-out sale.
    #[serde(deserialize_with = "deserialize_null_as_default", skip_serializing_if = "is_false")]
    #[garde(skip)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub only_while_seats_last: bool,
    /// Whether a visit continues after a booking, until it expires or the person has `max_seats`. With a limit of
    /// four, a visitor can book two seats and then two more.
    #[serde(deserialize_with = "deserialize_null_as_default", skip_serializing_if = "is_false")]
    #[garde(skip)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub books_again: bool,
    /// Visitors can cancel their own bookings until this many seconds before a showing starts. If null, only the
    /// merchant and operators can cancel.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(inner(range(max = 31_536_000)))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 86_400, maximum = 31_536_000))]
    pub cancel_until_s: Option<u32>,
    /// Maximum seconds that a shop can give a slow payment, such as a bank transfer. Its seats stay held after the
    /// visit. If null, payments cannot have a deadline of their own.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(inner(range(min = 5, max = 1_209_600)))]
    #[cfg_attr(
        feature = "schema",
        schema(required = true, example = 86_400, minimum = 5, maximum = 1_209_600)
    )]
    pub max_payment_s: Option<u32>,
    /// Maximum number of live queue tickets without a claim from one IPv4 address or IPv6 /64. If null, sources are
    /// neither limited nor recorded.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(inner(range(min = 1, max = 2_000_000)))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 10, minimum = 1, maximum = 2_000_000))]
    pub max_per_source: Option<u32>,
    /// A higher limit per source that applies once the lobby has closed, so that visitors who share an
    /// address can still join after the draw. If null, `max_per_source` still applies.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(inner(range(min = 1, max = 2_000_000)))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 100, minimum = 1, maximum = 2_000_000))]
    pub max_per_source_after_draw: Option<u32>,
    /// Maximum random delay, in seconds, before returned seats go on sale again. It applies to cancelled
    /// seats and to holds that end in a sold-out showing, and starts once the visits under way have ended.
    /// Requires `only_while_seats_last`. If null, the seats go on sale at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(inner(range(min = 1, max = 86_400)))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 600, minimum = 1, maximum = 86_400))]
    pub return_within_s: Option<u32>,
    /// Seconds that a visitor on the waitlist has to enter. Requires `only_while_seats_last`. If null, there is no
    /// waitlist.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(inner(range(min = 5, max = 86_400)))]
    #[cfg_attr(feature = "schema", schema(required = true, example = 1800, minimum = 5, maximum = 86_400))]
    pub waitlist_enter_within_s: Option<u32>,
    /// Whether a person with a claim can join again at the back after their turn, while under `max_seats`.
    #[serde(deserialize_with = "deserialize_null_as_default", skip_serializing_if = "is_false")]
    #[garde(skip)]
    #[cfg_attr(feature = "schema", schema(required = true))]
    pub rejoin: bool,
    /// The groups that may join. If not empty, a claim's `groups` must include one of them. Requires `join`
    /// to be `claim`.
    #[serde(deserialize_with = "deserialize_null_as_default", skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 32), inner(length(min = 1, max = 64)))]
    #[cfg_attr(feature = "schema", schema(required = true, example = json!([])))]
    pub groups: Vec<String>,
    /// Upcoming phases, in order. When one starts, it changes this policy and leaves the list.
    #[serde(deserialize_with = "deserialize_null_as_default", skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 16), dive)]
    #[cfg_attr(feature = "schema", schema(required = true, example = json!([])))]
    pub phases: Vec<Phase>,
}

/// A scheduled change of who may join and of the seat limit, such as the general sale after a presale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct Phase {
    /// When the phase starts.
    #[serde(with = "rfc3339")]
    #[garde(skip)]
    #[cfg_attr(feature = "schema", schema(value_type = String, format = DateTime, example = "2026-03-02T11:00:00Z"))]
    pub starts_at: Timestamp,
    /// Who may join: `anyone` or `claim`.
    #[garde(skip)]
    #[cfg_attr(feature = "schema", schema(value_type = String, example = "anyone"))]
    pub join: Join,
    /// Replaces the policy's `groups`. If omitted, no group is required.
    #[serde(default, deserialize_with = "deserialize_null_as_default")]
    #[garde(length(max = 32), inner(length(min = 1, max = 64)))]
    #[cfg_attr(feature = "schema", schema(required = false, example = json!([])))]
    pub groups: Vec<String>,
    /// The new value of the policy's `max_seats`, which counts seats across all phases. If null, the limit is
    /// unchanged.
    #[serde(default)]
    #[garde(inner(range(min = 1, max = 100)))]
    #[cfg_attr(feature = "schema", schema(example = 4, minimum = 1, maximum = 100))]
    pub max_seats: Option<u32>,
}

impl Policy {
    /// The maximum number of tickets that the opening ever issues, including those of visitors who left. It
    /// bounds the opening's memory, because `max_tickets` counts only live tickets.
    pub fn max_tickets_ever(&self) -> u32 {
        self.max_tickets.saturating_mul(2).clamp(MAX_TICKETS_EVER, TICKET_CEILING)
    }

    /// Whether the policy requires entry claims now or in a later phase.
    pub fn uses_claims(&self) -> bool {
        self.join == Join::Claim || self.phases.iter().any(|phase| phase.join == Join::Claim)
    }

    /// Gives the rules that a request left out the API's defaults, where those differ from [`Policy::default`]. That one
    /// cannot change, because it says what a stored policy means by omitting a rule.
    pub fn with_api_defaults(mut self, has_seats: bool, is_left_out: impl Fn(&str) -> bool) -> Self {
        if is_left_out("sold_until_s") {
            self.sold_until_s = 0;
        }
        if is_left_out("only_while_seats_last") {
            self.only_while_seats_last = has_seats;
        }
        self
    }

    /// The policy of a new opening with seats whose request states no rule.
    pub fn api_default() -> Self {
        Self::default().with_api_defaults(true, |_| true)
    }

    /// When a showing's sale stops for everybody but staff. No policy sells a showing that has ended.
    pub fn sold_until(&self, starts_at: Timestamp, ends_at: Option<Timestamp>) -> Timestamp {
        let cutoff = Timestamp(starts_at.0.saturating_add(i64::from(self.sold_until_s) * 1_000));
        ends_at.map_or(cutoff, |ends_at| cutoff.min(ends_at))
    }

    /// Whether anybody but staff may take seats of `showing` at `at`.
    pub fn is_on_sale(&self, showing: &Showing, at: Timestamp) -> bool {
        !showing.cancelled && !showing.sale_ended && at < self.sold_until(showing.starts_at, showing.ends_at)
    }

    /// When wheelchair spaces stop being reserved for wheelchair users. `None` if they are never reserved.
    pub fn wheelchair_until(&self, starts_at: Timestamp) -> Option<Timestamp> {
        self.wheelchair_until_s.map(|before_s| seconds_before(starts_at, before_s))
    }

    /// The deadline for visitors to cancel their own bookings. `None` if they cannot cancel.
    pub fn cancel_until(&self, starts_at: Timestamp) -> Option<Timestamp> {
        self.cancel_until_s.map(|before_s| seconds_before(starts_at, before_s))
    }
}

fn seconds_before(at: Timestamp, seconds: u32) -> Timestamp {
    Timestamp(at.0 - i64::from(seconds) * 1_000)
}

/// A stored policy without `sold_until_s` sells for a day after the start, as the releases without that rule did.
const OMITTED_SOLD_UNTIL_S: i32 = 86_400;

fn is_default_sold_until(seconds: &i32) -> bool {
    *seconds == OMITTED_SOLD_UNTIL_S
}

/// Deserializes null as the default value.
pub(crate) fn deserialize_null_as_default<'de, D: Deserializer<'de>, T: Deserialize<'de> + Default>(
    deserializer: D,
) -> Result<T, D::Error> {
    Option::deserialize(deserializer).map(Option::unwrap_or_default)
}

fn is_false(switch: &bool) -> bool {
    !switch
}

impl Default for Policy {
    fn default() -> Self {
        Self {
            capacity: 200,
            admissions_per_minute: None,
            enter_within_s: 120,
            stay_for_s: 600,
            hold_for_s: 300,
            max_extensions: 1,
            max_seats: 4,
            payment: Payment::Merchant,
            late_payment_grace_s: 600,
            away_after_s: 600,
            misses: 1,
            max_tickets: 2_000_000,
            no_single_seat: false,
            wheelchair_until_s: None,
            companion_with_wheelchair: false,
            join: Join::Anyone,
            booking_names_seats: false,
            sold_until_s: OMITTED_SOLD_UNTIL_S,
            only_while_seats_last: false,
            books_again: false,
            cancel_until_s: None,
            max_payment_s: None,
            max_per_source: None,
            max_per_source_after_draw: None,
            return_within_s: None,
            waitlist_enter_within_s: None,
            rejoin: false,
            groups: Vec::new(),
            phases: Vec::new(),
        }
    }
}

#[cfg(all(test, feature = "schema"))]
mod tests {
    use serde_json::json;
    use utoipa::PartialSchema;

    use super::*;

    #[test]
    fn the_schema_gives_each_numeric_rule_the_bounds_that_are_enforced() {
        let is_valid = |rule: &str, value: i64| {
            serde_json::from_value::<Policy>(json!({rule: value}))
                .is_ok_and(|policy| policy.validate().is_ok())
        };
        let schema = serde_json::to_value(Policy::schema()).unwrap();
        let rules = schema["properties"].as_object().unwrap();
        for (rule, field) in rules.iter().filter(|(_, field)| field["format"] == "int32") {
            let [min, max] = ["minimum", "maximum"].map(|bound| field[bound].as_i64().expect(rule));
            let accepted = [min - 1, min, max, max + 1].map(|value| is_valid(rule, value));
            assert_eq!(accepted, [false, true, true, false], "{rule}");
        }
    }
}
