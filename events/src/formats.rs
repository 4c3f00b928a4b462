//! Log formats, which define the events that a build can read.
//!
//! Old and new builds run side by side during an upgrade, and an operator may roll back afterwards. An event
//! is therefore written in the oldest version that can represent it, and events that need a newer format are
//! written only once every instance supports that format. [`event`](crate::event) declares each version's
//! format, and this module has the longer conditions. `docs/reference/formats.md` lists the first commit of each format.

use crate::event::{KeysChanged, OpeningScheduled, PolicyChanged};
use crate::plan::Showing;
use crate::policy::{Phase, Policy};

/// The newest log format that this build reads; it also reads all earlier ones. Increment it when adding the
/// first event or event version that the last release cannot read.
pub const NEWEST: u32 = 5;

/// The first format whose builds ask each other before they put a showing into a hall.
pub const HALL_CHECKS: u32 = 5;

/// The first format in which the writer calls the visitors who wait for a venue.
pub const VENUE_WAITS: u32 = 5;

/// The first format that records the pause after a restore.
pub const SALES_PAUSES: u32 = 5;

/// The highest `max_tickets` that is supported by builds that read only formats up to 3. They would refuse the
/// additional joins of a larger queue, and report them as violations in an audit.
const FORMAT_3_MAX_TICKETS: u32 = 2_000_000;

/// A version of an event type.
#[derive(Clone, Copy)]
pub(crate) struct Version {
    pub(crate) number: u32,
    /// The first log format that has this version.
    pub(crate) format: u32,
}

/// A version of the event type `T` after its first.
pub(crate) struct LaterVersion<T> {
    pub(crate) version: Version,
    /// Whether an event uses a field or value that this version added.
    pub(crate) is_needed: fn(&T) -> bool,
}

/// Returns the oldest version that can represent `event`. `later` is in ascending order.
pub(crate) fn oldest_sufficient<T>(event: &T, first_format: u32, later: &[LaterVersion<T>]) -> Version {
    let needed = later.iter().rfind(|later| (later.is_needed)(event));
    needed.map_or(Version { number: 1, format: first_format }, |needed| needed.version)
}

/// The condition of a version whose predecessors are only read.
pub(crate) fn always<T>(_: &T) -> bool {
    true
}

pub(crate) fn schedule_needs_2(event: &OpeningScheduled) -> bool {
    policy_needs(&event.policy).format_2
        || event.plans.values().any(|plan| !plan.fits_format_1())
        || !event.titles.is_empty()
        || event.showings.iter().any(showing_needs_2)
}

pub(crate) fn schedule_needs_3(event: &OpeningScheduled) -> bool {
    policy_needs(&event.policy).format_3
        || event.poster.is_some()
        || event.plans.values().any(|plan| !plan.details.ticket_types.is_empty())
        || event.showings.iter().any(showing_needs_3)
}

pub(crate) fn schedule_needs_5(event: &OpeningScheduled) -> bool {
    event.rehearsal.is_some() || !event.halls.is_empty() || event.showings.iter().any(showing_needs_5)
}

pub(crate) fn key_changes_need_5(event: &KeysChanged) -> bool {
    event.changes.iter().any(|change| change.action.concerns_sales())
}

pub(crate) fn policy_change_needs_2(event: &PolicyChanged) -> bool {
    policy_needs(&event.policy).format_2
        || event.changed.iter().any(|rule| FORMAT_2_POLICY_FIELDS.contains(&rule.as_str()))
}

pub(crate) fn showing_needs_2(showing: &Showing) -> bool {
    showing.time_zone.is_some() || !showing.titles.is_empty()
}

pub(crate) fn showing_needs_3(showing: &Showing) -> bool {
    showing.ends_at.is_some()
        || showing.venue.is_some()
        || showing.region.is_some()
        || showing.external_id.is_some()
        || !showing.prices.is_empty()
}

pub(crate) fn showing_needs_5(showing: &Showing) -> bool {
    let texts = [&showing.film_code, &showing.age_rating, &showing.distributor, &showing.import_mark];
    showing.shares_hall
        || showing.sale_ended
        || showing.price_basis.is_some()
        || texts.iter().any(|text| text.is_some())
}

/// Policy fields that format 1 builds cannot read.
const FORMAT_2_POLICY_FIELDS: [&str; 5] =
    ["booking_names_seats", "sold_until_s", "only_while_seats_last", "books_again", "cancel_until_s"];

/// For each log format, whether a policy uses a rule or value that the format added.
pub(crate) struct PolicyNeeds {
    pub(crate) format_2: bool,
    pub(crate) format_3: bool,
    pub(crate) format_4: bool,
}

/// The patterns have no `..`, so a new field does not compile until it is assigned to a format. Older builds reject
/// unknown fields, and would stop at the event.
pub(crate) fn policy_needs(policy: &Policy) -> PolicyNeeds {
    let Policy {
        // Policy fields of log format 1.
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
        max_tickets,
        no_single_seat: _,
        wheelchair_until_s: _,
        companion_with_wheelchair: _,
        join: _,
        // Policy fields added in log format 2.
        booking_names_seats,
        sold_until_s,
        only_while_seats_last,
        books_again,
        cancel_until_s,
        // Policy fields added in log format 3.
        max_payment_s,
        max_per_source,
        max_per_source_after_draw,
        return_within_s,
        waitlist_enter_within_s,
        rejoin,
        groups,
        phases,
    } = policy;

    let format_2 = *booking_names_seats
        || *sold_until_s != Policy::default().sold_until_s
        || *only_while_seats_last
        || *books_again
        || cancel_until_s.is_some();
    let format_3 = max_payment_s.is_some()
        || max_per_source.is_some()
        || max_per_source_after_draw.is_some()
        || return_within_s.is_some()
        || waitlist_enter_within_s.is_some()
        || *rejoin
        || !groups.is_empty()
        // Any phase needs log format 3. The exhaustive pattern fails to compile if `Phase` gains a field.
        || phases.iter().any(|Phase { starts_at: _, join: _, groups: _, max_seats: _ }| true);

    PolicyNeeds { format_2, format_3, format_4: *max_tickets > FORMAT_3_MAX_TICKETS }
}
