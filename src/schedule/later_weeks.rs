//! Reads the later openings that a price change could leave at the old prices.

use std::collections::{BTreeMap, BTreeSet};

use axum::http::StatusCode;
use clap::Args;
use futures::{StreamExt, TryStreamExt, stream};
use usher_events::ids::OpeningId;
use usher_import::schedule::OpeningContent;
use usher_import::schedule::later_weeks::LaterWeek;

use super::CommandError;
use super::api::{Api, MAX_CONCURRENT_REQUESTS};
use super::halls_from::matches;

#[derive(Debug, Args)]
pub(super) struct LaterWeekArgs {
    /// A later opening that is to keep the old prices. `*` matches any text. Repeatable.
    #[arg(long = "leave-opening", value_name = "PATTERN")]
    left_openings: Vec<String>,
}

impl LaterWeekArgs {
    /// Returns the openings of `weeks` that have the old prices, and that the user could change but has not named.
    pub(super) async fn left_behind(
        &self,
        api: &Api,
        weeks: Vec<&LaterWeek>,
    ) -> Result<BTreeSet<OpeningId>, CommandError> {
        let mut by_opening = BTreeMap::<_, Vec<_>>::new();
        for week in weeks {
            by_opening.entry(&week.opening).or_default().push(week);
        }
        by_opening.retain(|id, _| !self.left_openings.iter().any(|pattern| matches(pattern, id.as_str())));

        let reads = Vec::from_iter(by_opening.iter().map(|(id, weeks)| has_old_prices(api, id, weeks)));
        let found: Vec<bool> = stream::iter(reads).buffered(MAX_CONCURRENT_REQUESTS).try_collect().await?;
        Ok(by_opening
            .into_keys()
            .zip(found)
            .filter(|(_, is_left)| *is_left)
            .map(|(id, _)| id.clone())
            .collect())
    }
}

/// Returns false for an opening that has closed, or that the key does not cover.
async fn has_old_prices(api: &Api, id: &OpeningId, weeks: &[&LaterWeek]) -> Result<bool, CommandError> {
    let is_closed = api.read(id, "?compact=true").await?["state"] == "closed";
    let listed = match api.halls(id).await {
        Ok(listed) if !is_closed => listed,
        Ok(_) | Err(CommandError::Refused(_, StatusCode::FORBIDDEN, _)) => return Ok(false),
        Err(error) => return Err(error),
    };

    let mut content = OpeningContent::default();
    if weeks.iter().any(|week| week.band.is_some()) {
        content = api.showings(id, &listed.as_of).await?;
        content.plans = api.plans(id, content.plans_in_use()).await?;
    }
    Ok(weeks.iter().any(|week| week.is_left_behind(&listed.halls, &content)))
}
