//! Validates the texts, times, policies and showings that staff enter.
//!
//! A check here must never become stricter for existing logs. Releases 0.1.0 and 0.2.0 accepted more, so
//! their input is not checked.

use garde::Validate;
use jiff::tz::{TimeZone, TimeZoneDatabase};
use usher_events::plan::{Plan, Showing, Titles};
use usher_events::policy::{Join, Phase, Policy};
use usher_events::prices::{PriceBasis, Prices};
use usher_events::text;
use usher_events::time::Timestamp;

use super::check::EventCheck;
use super::hall::Hall;

const MAX_TEXT_CHARS: usize = 2_000;

fn is_valid_text(text: &str) -> bool {
    !text.trim().is_empty()
        && text.chars().count() <= MAX_TEXT_CHARS
        && text::validation_error(text).is_none()
}

fn is_language_tag(tag: &str) -> bool {
    let mut parts = tag.split('-');
    let is_first = |part: &str| matches!(part.len(), 2 | 3) && part.bytes().all(|b| b.is_ascii_lowercase());
    let is_later =
        |part: &str| (1..=8).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_alphanumeric());
    parts.next().is_some_and(is_first) && parts.all(is_later)
}

/// Whether `name` is a known time zone. It also tries the bundled database, because the auditor's machine may
/// know fewer zones than the writer's.
fn is_time_zone(name: &str) -> bool {
    TimeZone::get(name).is_ok() || TimeZoneDatabase::bundled().get(name).is_ok()
}

impl EventCheck<'_> {
    pub(super) fn require_valid_input(&mut self, is_valid: bool, requires: &'static str) {
        self.require(is_valid || self.is_legacy_release, requires);
    }

    pub(super) fn validate_text(&mut self, text: Option<&String>) {
        self.require_valid_input(
            text.is_none_or(|text| is_valid_text(text)),
            "texts that are not blank and are printable",
        );
    }

    pub(super) fn validate_date(&mut self, time: Timestamp) {
        self.require_valid_input(time.validation_error().is_none(), "times between the years 1970 and 2200");
    }

    pub(super) fn validate_titles(&mut self, title: &String, titles: &Titles) {
        titles.values().chain([title]).for_each(|title| self.validate_text(Some(title)));
        self.require_valid_input(titles.keys().all(|tag| is_language_tag(tag)), "valid language tags");
    }

    pub(super) fn validate_poster(&mut self, url: Option<&String>) {
        self.validate_text(url);
        let is_https = |url: &String| url.starts_with("https://") && !url.contains(char::is_whitespace);
        self.require_valid_input(url.is_none_or(is_https), "an HTTPS address for the poster");
    }

    pub(super) fn validate_plan(&mut self, plan: &Plan) {
        self.require_valid_input(plan.check().is_ok(), "a valid seating plan");
    }

    pub(super) fn validate_showing(&mut self, showing: &Showing) {
        self.validate_titles(&showing.title, &showing.titles);
        let place = [&showing.venue, &showing.region, &showing.external_id];
        let film = [&showing.film_code, &showing.age_rating, &showing.distributor];
        for text in place.into_iter().chain(film).chain([&showing.import_mark]) {
            self.validate_text(text.as_ref());
        }
        if let Some(PriceBasis::Band(band)) = &showing.price_basis {
            self.validate_text(Some(band));
        }

        self.validate_time_zone(showing.time_zone.as_deref());
        showing.ends_at.into_iter().chain([showing.starts_at]).for_each(|time| self.validate_date(time));
        self.require_valid_input(
            showing.ends_at.is_none_or(|end| end > showing.starts_at),
            "a showing that ends after its start",
        );
    }

    pub(super) fn validate_time_zone(&mut self, name: Option<&str>) {
        self.require_valid_input(name.is_none_or(is_time_zone), "a known time zone");
    }

    pub(super) fn validate_prices(&mut self, prices: &Prices, hall: &Hall) {
        let has_category = |name: &str| hall.categories.iter().any(|known| text::eq_normalized(known, name));
        let errors = || prices.errors(&hall.prices, |seat| hall.find(seat).is_some(), has_category);
        self.require_valid_input(prices.is_empty() || errors().is_empty(), "prices that fit the hall");
    }

    /// Validates a new policy. Phases that the previous policy, `before`, already announced may be in the
    /// past.
    pub(super) fn validate_policy(&mut self, policy: &Policy, before: &Policy) {
        // This pattern lists every policy field, so adding one fails to compile until it is listed. Validate
        // it here, and make the rule checker verify that it is enforced.
        let Policy {
            join,
            groups,
            phases,
            max_per_source,
            max_per_source_after_draw,
            only_while_seats_last,
            return_within_s,
            waitlist_enter_within_s,
            // `policy.validate()` fully covers the following fields.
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
            sold_until_s: _,
            books_again: _,
            cancel_until_s: _,
            max_payment_s: _,
            rejoin: _,
        } = policy;

        self.require_valid_input(policy.validate().is_ok(), "a policy within the documented ranges");
        let phase_rules =
            phases.iter().map(|Phase { join, groups, starts_at: _, max_seats: _ }| (join, groups));
        for (join, groups) in phase_rules.chain([(join, groups)]) {
            self.require(*join == Join::Claim || groups.is_empty(), "claims where groups are required");
            groups.iter().for_each(|group| self.validate_text(Some(group)));
        }

        let is_higher = |after_draw| max_per_source.is_some_and(|in_lobby| in_lobby <= after_draw);
        self.require(
            max_per_source_after_draw.is_none_or(is_higher),
            "a limit per source that does not fall after the draw",
        );
        self.require(
            *only_while_seats_last || return_within_s.or(*waitlist_enter_within_s).is_none(),
            "`only_while_seats_last` for withheld returns and the waitlist",
        );

        if !before.phases.ends_with(phases) {
            let starts = phases.iter().map(|phase| phase.starts_at);
            starts.clone().for_each(|start| self.validate_date(start));
            let is_ordered = [self.at].into_iter().chain(starts).is_sorted_by(|one, next| one < next);
            self.require(is_ordered, "phases that are in the future and in order");
        }
    }
}
