//! `usher schedule reprice`: changes the standard and band prices of halls in published openings.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use clap::Args;
use futures::{StreamExt, TryStreamExt, stream};
use secrecy::SecretString;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_halls::short_list;
use usher_import::schedule::ScheduleError;
use usher_import::schedule::repricing::{PlannedRepricing, Repricing, RepricingOptions, check_prices};

use super::CommandError;
use super::api::{Api, MAX_CONCURRENT_REQUESTS, PublishedOpening};
use super::halls_from::matches;
use super::later_weeks::LaterWeekArgs;

#[derive(Debug, Args)]
pub(crate) struct RepriceArgs {
    /// URL of the usher server.
    #[arg(long)]
    url: String,
    /// A published opening that has the halls. `*` matches any text, among the openings that have not closed. Repeatable.
    #[arg(long = "opening", value_name = "PATTERN", required = true)]
    openings: Vec<String>,
    #[command(flatten)]
    later: LaterWeekArgs,
    /// Make the changes, instead of only listing them.
    #[arg(long)]
    apply: bool,
    /// Stop at a warning, as this command always does.
    #[arg(long)]
    strict: bool,
    #[command(flatten)]
    options: RepricingOptions,
}

type Plans = Vec<(OpeningId, PlannedRepricing)>;

/// Checks all openings before it changes the first.
pub(super) async fn run(key: SecretString, args: &RepriceArgs) -> Result<String, CommandError> {
    let api = Api::new(&args.url, key)?;
    let openings = find_openings(&api, &args.openings).await?;
    let planning = Vec::from_iter(openings.iter().map(|opening| plan(&api, opening, &openings, args)));
    let plans: Vec<_> = stream::iter(planning).buffered(MAX_CONCURRENT_REQUESTS).try_collect().await?;
    let plans: Plans = plans.into_iter().flatten().collect();
    if plans.is_empty() {
        return Err(invalid("all openings that match have closed; name the openings that are on sale"));
    }

    let later_weeks = plans.iter().flat_map(|(_, planned)| planned.later_weeks()).collect();
    check_prices(&plans, &args.later.left_behind(&api, later_weeks).await?, &args.options)?;
    if args.apply {
        apply(&api, &plans).await?;
    }

    let repriced: usize = plans.iter().map(|(_, planned)| planned.repriced).sum();
    let kept: usize = plans.iter().map(|(_, planned)| planned.kept).sum();
    let outcome = match (plans.iter().all(|(_, planned)| planned.requests.is_empty()), args.apply) {
        (true, _) => "Nothing to change.",
        (false, true) => "Changed.",
        (false, false) => "Nothing was changed. Add --apply to change the prices.",
    };
    Ok(format!("{}{repriced} repriced, {kept} kept\n{outcome}\n", preview(&plans)))
}

fn invalid(problem: &str) -> CommandError {
    ScheduleError::Invalid(format!("--opening: {problem}")).into()
}

async fn find_openings(api: &Api, patterns: &[String]) -> Result<BTreeSet<OpeningId>, CommandError> {
    let has_pattern = patterns.iter().any(|pattern| pattern.contains('*'));
    let current = if has_pattern { api.current_openings().await? } else { Vec::new() };

    let mut openings = BTreeSet::new();
    for pattern in patterns {
        let mut found = Vec::from_iter(current.iter().filter(|id| matches(pattern, id.as_str())).cloned());
        found.extend(OpeningId::new(pattern).ok().filter(|_| !pattern.contains('*')));
        if found.is_empty() {
            return Err(invalid(&format!(
                "no current opening's id matches `{pattern}`; check the pattern, and put it in quotes"
            )));
        }
        openings.extend(found);
    }
    Ok(openings)
}

/// Returns `None` for a closed opening that only a pattern names.
async fn plan(
    api: &Api,
    opening: &OpeningId,
    all: &BTreeSet<OpeningId>,
    args: &RepriceArgs,
) -> Result<Option<(OpeningId, PlannedRepricing)>, CommandError> {
    if api.read(opening, "?compact=true").await?["state"] == "closed" {
        let is_named = args.openings.iter().any(|id| id == opening.as_str());
        return if is_named { Err(CommandError::Closed(opening.clone())) } else { Ok(None) };
    }

    let PublishedOpening { content, bookings, stated } = api.opening(opening).await?;
    let repricing = Repricing::new(content, bookings, stated, &args.options, all.len() > 1, Timestamp::now())
        .map_err(|error| CommandError::InOpening(opening.clone(), error))?;

    let mut others = api.openings_at_venues(repricing.venues()).await?;
    others.retain(|other| !all.contains(&other.opening));
    Ok(Some((opening.clone(), repricing.plan(&others))))
}

/// Starts no further opening after a failure.
async fn apply(api: &Api, plans: &Plans) -> Result<(), CommandError> {
    let mut finished = Vec::new();
    for chunk in plans.chunks(MAX_CONCURRENT_REQUESTS) {
        let applying = chunk.iter().map(|(opening, planned)| api.apply(opening, &planned.requests));
        let mut failure = None;
        for ((opening, _), result) in chunk.iter().zip(futures::future::join_all(applying).await) {
            match result {
                Ok(()) => finished.push(format!("`{opening}`")),
                Err(error) => failure = failure.or(Some(error)),
            }
        }

        match failure {
            None => {}
            Some(error) if finished.is_empty() => return Err(error),
            Some(error) => {
                return Err(CommandError::RepricedInPart(error.into(), short_list(finished.into_iter())));
            }
        }
    }
    Ok(())
}

/// Ends with the notes of all openings, so that the showings cannot hide them.
fn preview(plans: &Plans) -> String {
    let mut text = String::new();
    let mut notes = BTreeMap::<_, Vec<_>>::new();
    for (opening, planned) in plans {
        let _ = write!(text, "Opening `{opening}`\n{}", planned.preview);
        planned.notes.iter().for_each(|note| notes.entry(note).or_default().push(format!("`{opening}`")));
    }
    for (note, openings) in notes {
        let _ = writeln!(text, "note: {}: {note}", short_list(openings.into_iter()));
    }
    text
}
