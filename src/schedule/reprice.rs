//! `usher schedule reprice`: changes the standard prices of halls in published openings.

use std::fmt::Write as _;

use clap::Args;
use secrecy::SecretString;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_import::schedule::repricing::{PlannedRepricing, Repricing, RepricingOptions};

use super::api::{Api, PublishedOpening};
use super::{CommandError, warning_lines};

#[derive(Debug, Args)]
pub(crate) struct RepriceArgs {
    /// URL of the usher server.
    #[arg(long)]
    url: String,
    /// A published opening that has the halls. Repeatable.
    #[arg(long = "opening", value_name = "ID", required = true)]
    openings: Vec<OpeningId>,
    /// Make the changes, instead of only listing them.
    #[arg(long)]
    apply: bool,
    /// Fail, and change nothing, if there is a warning.
    #[arg(long)]
    strict: bool,
    #[command(flatten)]
    options: RepricingOptions,
}

/// Checks all openings before it changes the first.
pub(super) async fn run(key: SecretString, args: &RepriceArgs) -> Result<String, CommandError> {
    let api = Api::new(&args.url, key)?;
    let mut plans: Vec<(&OpeningId, PlannedRepricing)> = Vec::new();
    for opening in &args.openings {
        if plans.iter().all(|(planned, _)| *planned != opening) {
            plans.push((opening, plan(&api, opening, args).await?));
        }
    }

    let preview = preview(&plans);
    if args.strict && plans.iter().any(|(_, planned)| !planned.warnings.is_empty()) {
        return Err(CommandError::Strict(preview.trim_end().to_owned()));
    }

    if args.apply {
        let mut finished = Vec::new();
        for (opening, planned) in &plans {
            match api.apply(opening, &planned.requests).await {
                Ok(()) => finished.push(format!("`{opening}`")),
                Err(error) if finished.is_empty() => return Err(error),
                Err(error) => return Err(CommandError::RepricedInPart(error.into(), finished.join(", "))),
            }
        }
    }

    let repriced: usize = plans.iter().map(|(_, planned)| planned.repriced).sum();
    let kept: usize = plans.iter().map(|(_, planned)| planned.kept).sum();
    let outcome = match (plans.iter().all(|(_, planned)| planned.requests.is_empty()), args.apply) {
        (true, _) => "Nothing to change.",
        (false, true) => "Changed.",
        (false, false) => "Nothing was changed. Add --apply to change the prices.",
    };
    Ok(format!("{preview}{repriced} repriced, {kept} kept\n{outcome}\n"))
}

async fn plan(api: &Api, opening: &OpeningId, args: &RepriceArgs) -> Result<PlannedRepricing, CommandError> {
    if api.read(opening, "?compact=true").await?["state"] == "closed" {
        return Err(CommandError::Closed(opening.clone()));
    }

    let PublishedOpening { content, bookings, stated } = api.opening(opening).await?;
    let repricing = Repricing::new(content, bookings, stated, &args.options, Timestamp::now())
        .map_err(|error| CommandError::InOpening(opening.clone(), error))?;

    let mut others = api.openings_at_venues(repricing.venues()).await?;
    others.retain(|other| !args.openings.contains(&other.opening));
    Ok(repricing.plan(&others))
}

/// Ends with the notes and warnings of all openings, so that the showings cannot hide them.
fn preview(plans: &[(&OpeningId, PlannedRepricing)]) -> String {
    let mut text = String::new();
    let mut notes = String::new();
    let mut warnings = Vec::new();
    for (opening, planned) in plans {
        let _ = write!(text, "Opening `{opening}`\n{}", planned.preview);
        notes.extend(planned.notes.iter().map(|note| format!("note: `{opening}`: {note}\n")));
        warnings.extend(planned.warnings.iter().map(|warning| format!("`{opening}`: {warning}")));
    }
    text + &notes + &warning_lines(&warnings)
}
