//! Input validation for an opening's texts, times, plans and policy.

use garde::Validate;
use jiff::tz::TimeZone;
use usher_events::event::Beacon;
use usher_events::limits::{MAX_LANGUAGES, MAX_SHOWINGS, MAX_TEXT_CHARS, MAX_VENUE_CHARS};
use usher_events::plan::{Plan, Showing, Titles};
use usher_events::policy::{Join, Policy};
use usher_events::prices::PriceBasis;
use usher_events::text;
use usher_events::time::Timestamp;

use crate::{Refusal, quicknet};

/// The maximum plans per opening. Every showing may have its own hall.
const MAX_PLANS: usize = MAX_SHOWINGS;
/// The maximum seats across an opening's plans, enough for 150 cinemas with eight halls each.
const MAX_TOTAL_PLAN_SEATS: usize = 500_000;
/// The maximum seats across an opening's showings, enough for a hundred games in the largest stadium. Each
/// seat takes about ten bytes.
const MAX_TOTAL_SHOWING_SEATS: usize = 10_000_000;

pub(crate) fn check_text(field: &str, text: &str) -> Result<(), Refusal> {
    if text.trim().is_empty() {
        return Err(Refusal::invalid(field, "must not be empty"));
    }
    if text.chars().count() > MAX_TEXT_CHARS {
        return Err(Refusal::invalid(field, format!("longer than {MAX_TEXT_CHARS} characters")));
    }
    text::validation_error(text).map_or(Ok(()), |problem| Err(Refusal::invalid(field, problem)))
}

pub(crate) fn check_time(field: &str, time: Timestamp) -> Result<(), Refusal> {
    time.validation_error().map_or(Ok(()), |problem| Err(Refusal::invalid(field, problem)))
}

/// Validates a showing. `path` is the prefix of its fields in the request.
pub(crate) fn check_showing(path: &str, showing: &Showing) -> Result<(), Refusal> {
    let field = |name: &str| format!("{path}{name}");
    check_text(&field("title"), &showing.title)?;
    check_titles(&field("titles"), &showing.titles)?;
    check_time_zone(&field("time_zone"), showing.time_zone.as_ref())?;
    check_time(&field("starts_at"), showing.starts_at)?;
    if let Some(ends_at) = showing.ends_at {
        check_time(&field("ends_at"), ends_at)?;
        if ends_at <= showing.starts_at {
            return Err(Refusal::invalid(field("ends_at"), "must be after `starts_at`"));
        }
    }
    if let Some(PriceBasis::Band(band)) = &showing.price_basis {
        check_text(&field("price_basis.band"), band)?;
    }
    if showing.venue.as_ref().is_some_and(|venue| venue.chars().count() > MAX_VENUE_CHARS) {
        return Err(Refusal::invalid(field("venue"), format!("longer than {MAX_VENUE_CHARS} characters")));
    }

    let texts = [
        ("venue", &showing.venue),
        ("region", &showing.region),
        ("external_id", &showing.external_id),
        ("film_code", &showing.film_code),
        ("age_rating", &showing.age_rating),
        ("distributor", &showing.distributor),
        ("import_mark", &showing.import_mark),
    ];
    texts.into_iter().try_for_each(|(name, text)| text.iter().try_for_each(|it| check_text(&field(name), it)))
}

/// Requires an HTTPS URL, because pages load images only over HTTPS.
pub(crate) fn check_poster(url: Option<&String>) -> Result<(), Refusal> {
    let Some(url) = url else { return Ok(()) };
    check_text("poster", url)?;
    let host = url.strip_prefix("https://").and_then(|rest| rest.split(['/', '?', '#']).next());
    if host.is_none_or(|host| host.is_empty() || host.contains('@')) || url.contains(char::is_whitespace) {
        return Err(Refusal::invalid(
            "poster",
            "expected an image's URL like `https://example.com/poster.jpg`",
        ));
    }
    Ok(())
}

/// Validates translated titles, whose keys must be language tags such as `ko` or `zh-Hant`.
pub(crate) fn check_titles(field: &str, titles: &Titles) -> Result<(), Refusal> {
    if titles.len() > MAX_LANGUAGES {
        let count = titles.len();
        let problem =
            format!("{count} languages, but the limit is {MAX_LANGUAGES}; remove some translations");
        return Err(Refusal::invalid(field, problem));
    }

    for (tag, title) in titles {
        let mut parts = tag.split('-');
        let language = parts.next().unwrap_or_default();
        let is_part =
            |part: &str| (1..=8).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_alphanumeric());
        let is_tag = matches!(language.len(), 2 | 3) && language.bytes().all(|b| b.is_ascii_lowercase());
        if !is_tag || tag.len() > 35 || !parts.all(is_part) {
            let problem = format!("`{tag}` is not a language tag like `ko` or `zh-Hant`");
            return Err(Refusal::invalid(field, problem));
        }
        check_text(&format!("{field}.{tag}"), title)?;
    }
    Ok(())
}

/// Requires an IANA time zone name, because browsers and calendars accept no others.
pub(crate) fn check_time_zone(field: &str, name: Option<&String>) -> Result<(), Refusal> {
    let Some(name) = name else { return Ok(()) };
    let known = TimeZone::get(name).is_ok_and(|zone| zone.iana_name().is_some());
    let unknown = || Refusal::invalid(field, format!("`{name}` is not a time zone like `Asia/Seoul`"));
    if known { Ok(()) } else { Err(unknown()) }
}

pub(crate) fn check_times(
    now: Timestamp,
    opens_at: Timestamp,
    drains_at: Option<Timestamp>,
    closes_at: Timestamp,
) -> Result<(), Refusal> {
    check_time("opens_at", opens_at)?;
    if closes_at <= opens_at {
        return Err(Refusal::invalid("closes_at", "must be after `opens_at`"));
    }
    if closes_at <= now {
        return Err(Refusal::invalid("closes_at", "this time has passed"));
    }
    if drains_at.is_some_and(|drains_at| drains_at <= opens_at || drains_at > closes_at) {
        return Err(Refusal::invalid("drains_at", "must be after `opens_at` and not after `closes_at`"));
    }
    Ok(())
}

/// Requires a beacon that usher can verify, and a round that is published only after the lobby closes.
pub(crate) fn check_beacon(
    beacon: &Beacon,
    opens_at: Timestamp,
    closes_at: Timestamp,
) -> Result<(), Refusal> {
    if beacon.source != quicknet::SOURCE {
        return Err(Refusal::invalid("beacon.source", format!("expected `{}`", quicknet::SOURCE)));
    }
    let Some(round_at) = quicknet::time_of(beacon.round) else {
        return Err(Refusal::invalid("beacon.round", "this round will never be published"));
    };
    if beacon.round_at != round_at {
        return Err(Refusal::invalid("beacon.round_at", format!("this round is published at {round_at}")));
    }
    if round_at <= opens_at {
        return Err(Refusal::invalid("beacon.round_at", "the round must be published after `opens_at`"));
    }
    if round_at >= closes_at {
        return Err(Refusal::invalid("beacon.round_at", "the round must be published before `closes_at`"));
    }
    Ok(())
}

/// Refuses too many plans or plan seats, because they determine an opening's memory use in the writer and the
/// views. The limits apply only to commands; replay accepts any size.
pub(crate) fn check_plan_limits(field: &str, plans: usize, seats: usize) -> Result<(), Refusal> {
    check_count_limit(field, plans, "plans", MAX_PLANS)?;
    check_count_limit(field, seats, "seats in all its plans", MAX_TOTAL_PLAN_SEATS)
}

/// Limits an opening's showings and their total seats.
pub(crate) fn check_showing_limits(field: &str, showings: usize, seats: usize) -> Result<(), Refusal> {
    check_count_limit(field, showings, "showings", MAX_SHOWINGS)?;
    check_count_limit(field, seats, "seats in all its showings", MAX_TOTAL_SHOWING_SEATS)
}

pub(crate) fn check_count_limit(field: &str, count: usize, what: &str, max: usize) -> Result<(), Refusal> {
    let problem = || {
        format!(
            "the opening would have {count} {what}, but the limit is {max}; put the rest into another \
             opening"
        )
    };
    if count > max { Err(Refusal::invalid(field, problem())) } else { Ok(()) }
}

/// Validates a plan. `seating` and `details` are the paths of its two parts in the request.
pub(crate) fn check_plan(plan: &Plan, seating: &str, details: &str) -> Result<(), Refusal> {
    plan.check().map_err(|error| {
        let field = match error.path.strip_prefix("details") {
            Some(rest) => format!("{details}{rest}"),
            None if error.path == "." => seating.trim_end_matches('.').to_owned(),
            None => format!("{seating}{}", error.path),
        };
        Refusal::invalid(field, error.problem)
    })
}

pub(crate) fn check_policy(policy: &Policy) -> Result<(), Refusal> {
    let report = policy.validate();
    let first = report.as_ref().err().and_then(|report| report.iter().next());
    if let Some((path, error)) = first {
        return Err(Refusal::invalid(format!("policy.{path}"), error.to_string()));
    }

    let phases = policy.phases.iter().enumerate();
    let phases = phases.map(|(i, phase)| (format!("policy.phases[{i}].groups"), phase.join, &phase.groups));
    for (field, join, groups) in
        [("policy.groups".to_owned(), policy.join, &policy.groups)].into_iter().chain(phases)
    {
        if join != Join::Claim && !groups.is_empty() {
            return Err(Refusal::invalid(field, "requires `join` to be `claim`"));
        }
        groups.iter().try_for_each(|group| check_text(&field, group))?;
    }

    if let Some(after_draw) = policy.max_per_source_after_draw
        && policy.max_per_source.is_none_or(|in_draw| in_draw > after_draw)
    {
        let problem = "requires a `max_per_source` that is not greater";
        return Err(Refusal::invalid("policy.max_per_source_after_draw", problem));
    }

    // Without `only_while_seats_last`, the whole queue is admitted to a sold-out hall, and nobody is left
    // waiting for returned seats.
    for (field, rule) in [
        ("policy.return_within_s", policy.return_within_s),
        ("policy.waitlist_enter_within_s", policy.waitlist_enter_within_s),
    ] {
        if rule.is_some() && !policy.only_while_seats_last {
            return Err(Refusal::invalid(field, "requires `only_while_seats_last`"));
        }
    }

    Ok(())
}
