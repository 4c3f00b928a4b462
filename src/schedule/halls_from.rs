//! Reads the openings that `--halls-from` names.

use axum::http::StatusCode;
use futures::{StreamExt, TryStreamExt, stream};
use usher_events::ids::OpeningId;
use usher_import::schedule::blocks::BlockChoice;
use usher_import::schedule::next_opening::EarlierOpening;
use usher_import::schedule::prepared_halls::ScheduledHalls;

use super::CommandError;
use super::api::{Api, MAX_CONCURRENT_REQUESTS};

/// Returns whether `id` matches `pattern`, in which `*` stands for any text.
pub(super) fn matches(pattern: &str, id: &str) -> bool {
    let Some((start, rest)) = pattern.split_once('*') else { return pattern == id };
    let (middle, end) = rest.rsplit_once('*').unwrap_or(("", rest));
    let Some(inner) = id.strip_prefix(start).and_then(|it| it.strip_suffix(end)) else { return false };

    middle.split('*').try_fold(inner, |left, part| Some(left.split_once(part)?.1)).is_some()
}

/// Returns the matching openings that have any of the `scheduled` halls, each with only those halls.
pub(super) async fn read_openings(
    api: &Api,
    patterns: &[String],
    scheduled: &ScheduledHalls,
    blocked_seats: BlockChoice,
) -> Result<Vec<EarlierOpening>, CommandError> {
    let mut ids = api.current_openings().await?;
    // A mistyped pattern would otherwise go unnoticed when the draft has all its halls, and only needs their blocks.
    if let Some(unused) = patterns.iter().find(|pattern| !ids.iter().any(|id| matches(pattern, id.as_str())))
    {
        return Err(CommandError::NoMatchingOpening(unused.clone()));
    }
    ids.retain(|id| patterns.iter().any(|pattern| matches(pattern, id.as_str())));

    let reads = Vec::from_iter(ids.iter().map(|id| read_opening(api, id, scheduled, blocked_seats)));
    let openings: Vec<_> = stream::iter(reads).buffered(MAX_CONCURRENT_REQUESTS).try_collect().await?;
    Ok(openings.into_iter().flatten().collect())
}

async fn read_opening(
    api: &Api,
    id: &OpeningId,
    scheduled: &ScheduledHalls,
    blocked_seats: BlockChoice,
) -> Result<Option<EarlierOpening>, CommandError> {
    let mut listed = match api.halls(id).await {
        Err(CommandError::Refused(_, StatusCode::FORBIDDEN, _)) => {
            return Err(CommandError::UncoveredOpening(id.clone()));
        }
        halls => halls?,
    };
    listed.halls.retain(|hall| scheduled.contains(hall));
    if listed.halls.is_empty() {
        return Ok(None);
    }

    Ok(Some(api.earlier_opening(id, listed, blocked_seats).await?))
}

#[cfg(test)]
mod tests {
    use super::matches;

    #[test]
    fn a_pattern_must_match_the_whole_id_and_a_star_matches_any_text() {
        for pattern in ["jeju-w1", "*", "*-w1", "jeju-*", "jeju-w1*", "j*u*1", "**-w1"] {
            assert!(matches(pattern, "jeju-w1"), "{pattern}");
        }
        for pattern in ["", "jeju", "*-w", "*-w11", "seoul-*", "jeju-w1*1", "j*w*u*1"] {
            assert!(!matches(pattern, "jeju-w1"), "{pattern}");
        }
    }
}
