//! Reads each venue's openings, and finds its earlier week and the week itself among them.

use std::collections::HashMap;

use futures::{StreamExt, TryStreamExt, stream};
use usher_events::calendar::business_day_at;
use usher_events::ids::OpeningId;
use usher_events::venues::venue_key;
use usher_halls::short_list;
use usher_import::schedule::chain::ChainVenue;
use usher_import::schedule::chain::weeks::{NATIONAL_PREFIX, NewWeek, UnclearWeek, VenueOpening};
use usher_import::schedule::other_openings::OtherOpening;
use usher_text::user_text::isolate;

use super::{PublishArgs, PublishError, report};
use crate::schedule::CommandError;
use crate::schedule::api::{Api, HallList, MAX_CONCURRENT_REQUESTS};
use crate::schedule::halls_from::matches;

/// A venue of the schedule, with what the server has there.
pub(super) struct Venue<'a> {
    pub(super) scheduled: &'a ChainVenue,
    pub(super) openings: Vec<OtherOpening>,
    pub(super) earlier: Option<(OpeningId, HallList)>,
    /// The id of the venue's week. It is not validated yet, and unused in a national opening.
    pub(super) week_id: String,
    pub(super) is_published: bool,
}

pub(super) async fn read<'a>(
    api: &Api,
    scheduled: &'a [ChainVenue],
    args: &PublishArgs,
) -> Result<Vec<Venue<'a>>, CommandError> {
    let reads = Vec::from_iter(scheduled.iter().map(|venue| api.all_showings_at(&venue.id)));
    let timetables: Vec<_> = stream::iter(reads).buffered(MAX_CONCURRENT_REQUESTS).try_collect().await?;

    // This spares each venue from reading the halls of every national opening.
    let mut venue_counts = HashMap::<_, usize>::new();
    timetables.iter().flatten().for_each(|it| *venue_counts.entry(it.opening.clone()).or_default() += 1);
    let is_national =
        |id: &OpeningId| id.as_str().starts_with(NATIONAL_PREFIX) || venue_counts.get(id) > Some(&1);

    let reads =
        scheduled.iter().zip(timetables).map(|(venue, it)| find_weeks(api, venue, it, &is_national, args));
    let results: Vec<_> =
        stream::iter(Vec::from_iter(reads)).buffered(MAX_CONCURRENT_REQUESTS).collect().await;
    let labels = scheduled.iter().map(|venue| isolate(&venue.name));
    let mut venues = report::all_or_errors(labels.zip(results))?;

    let is_used = |pattern: &str| {
        let earlier = venues.iter().flat_map(|it| &it.earlier).map(|(id, _)| id.as_str());
        earlier.chain(venues.iter().map(|it| it.week_id.as_str())).any(|id| matches(pattern, id))
    };
    if let Some(unused) = args.from.iter().find(|pattern| !is_used(pattern)) {
        return Err(PublishError::UnusedPattern(unused.clone()).into());
    }

    separate_ids(&mut venues, args.name.as_str(), |id| venue_counts.keys().any(|it| it.as_str() == id));
    Ok(venues)
}

async fn find_weeks<'a>(
    api: &Api,
    scheduled: &'a ChainVenue,
    openings: Vec<OtherOpening>,
    is_national: &impl Fn(&OpeningId) -> bool,
    args: &PublishArgs,
) -> Result<Venue<'a>, CommandError> {
    let mut own = own_openings(api, scheduled, &openings, is_national).await?;
    let name = (!args.national).then_some(args.name.as_str());
    let week = NewWeek { venue: &scheduled.name, name, first_day: scheduled.first_day };
    let is_chosen = |id: &OpeningId| args.from.iter().any(|pattern| matches(pattern, id.as_str()));

    // Only an opening's halls tell whether it also has venues that the schedule lacks. Each round rules out at least one.
    loop {
        let choice = week.earlier(&own, is_chosen).and_then(|it| Ok((it, week.published(&own, it)?)));
        let involved = match &choice {
            Ok((earlier, published)) => {
                Vec::from_iter(earlier.iter().chain(published).map(|it| it.id.clone()))
            }
            Err(UnclearWeek(ids)) => ids.clone(),
        };
        let mut halls = HashMap::new();
        for id in &involved {
            let listed = api.halls(id).await?;
            halls.extend(is_only_at(&listed, scheduled).then_some((id.clone(), listed)));
        }
        if halls.len() < involved.len() {
            own.retain(|it| halls.contains_key(&it.id) || !involved.contains(&it.id));
            continue;
        }

        let unclear =
            |UnclearWeek(ids)| PublishError::UnclearWeek(short_list(ids.iter().map(|id| format!("`{id}`"))));
        let (earlier, published) = choice.map_err(unclear)?;
        return Ok(Venue {
            scheduled,
            openings,
            earlier: earlier.and_then(|it| halls.remove_entry(&it.id)),
            week_id: published.map_or_else(|| week.id_after(earlier), |it| it.id.to_string()),
            is_published: published.is_some(),
        });
    }
}

/// Returns the openings that may be the venue's weeks. After a long closure, those are no longer current.
async fn own_openings(
    api: &Api,
    venue: &ChainVenue,
    current: &[OtherOpening],
    is_national: &impl Fn(&OpeningId) -> bool,
) -> Result<Vec<VenueOpening>, CommandError> {
    let dated = current
        .iter()
        .filter_map(|it| Some(VenueOpening { id: it.opening.clone(), first_day: it.first_day()? }));
    let mut own = Vec::from_iter(dated.filter(|it| !is_national(&it.id)));
    if own.iter().any(VenueOpening::is_numbered) {
        return Ok(own);
    }

    let mut past = api.openings(("venue", &venue.id)).await?;
    past.retain(|it| !is_national(&it.opening) && current.iter().all(|other| other.opening != it.opening));
    own.extend(
        past.into_iter()
            .map(|it| VenueOpening { id: it.opening, first_day: business_day_at(it.opens_at, None) }),
    );
    Ok(own)
}

fn is_only_at(listed: &HallList, venue: &ChainVenue) -> bool {
    let mut used = listed.halls.iter().filter(|hall| !hall.is_spare).peekable();
    used.peek().is_some() && used.all(|hall| venue_key(hall.venue.as_deref()) == venue_key(Some(&venue.id)))
}

/// Gives a new week another id if one of another venue has it, as when two names are the same in Latin letters.
fn separate_ids(venues: &mut [Venue<'_>], name: &str, exists: impl Fn(&str) -> bool) {
    for at in 0..venues.len() {
        let (before, [venue, ..]) = venues.split_at_mut(at) else { return };
        let prefix = venue.week_id.strip_suffix(name).unwrap_or_default().to_owned();
        let mut count = 1;
        while !venue.is_published
            && (exists(&venue.week_id) || before.iter().any(|it| it.week_id == venue.week_id))
        {
            count += 1;
            venue.week_id = format!("{prefix}{count}-{name}");
        }
    }
}
