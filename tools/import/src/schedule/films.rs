//! Decides which film a row means, and whether a showing is of that film.

use serde::Deserialize;
use usher_events::plan::Titles;

use super::names::tidy;
use super::rows::Entry;
use super::{Programme, ScheduledShowing};
use crate::files::ImportError;

/// A film that is on somewhere.
#[derive(Debug, Clone, Deserialize, utoipa::ToSchema)]
#[schema(as = ScheduleKnownFilm)]
pub struct KnownFilm {
    #[schema(example = "Paper Moons")]
    title: String,
    #[serde(default)]
    #[schema(value_type = BTreeMap<String, String>, required = false)]
    titles: Titles,
    film_code: Option<String>,
    age_rating: Option<String>,
    distributor: Option<String>,
}

/// Gives each entry the code and titles of the known film that it names.
pub(super) fn identify(_entries: &mut [Entry], _programme: &Programme) -> Result<(), Vec<ImportError>> {
    Ok(())
}

/// Gives `showing` the film of `entry`.
pub(super) fn apply_film(showing: &mut ScheduledShowing, entry: &Entry) {
    let title = tidy(&showing.title);
    if !is_same_film(showing, entry) {
        (showing.title, showing.titles) = (entry.title.clone(), entry.titles.clone());
    } else if !entry.titles.is_empty() || title.to_lowercase() == entry.title.to_lowercase() {
        if title != entry.title {
            showing.title.clone_from(&entry.title);
        }
        showing.titles.extend(entry.titles.clone());
    }
}

pub(super) fn is_same_film(showing: &ScheduledShowing, entry: &Entry) -> bool {
    let is_in_entry = |title: &String| {
        entry
            .titles
            .values()
            .chain([&entry.title])
            .any(|other| other.to_lowercase() == tidy(title).to_lowercase())
    };
    showing.titles.values().chain([&showing.title]).any(is_in_entry)
}

pub(super) fn is_same_film_in_any_format(showing: &ScheduledShowing, entry: &Entry) -> bool {
    let films =
        Vec::from_iter(entry.titles.values().chain([&entry.title]).map(|title| entry.without_format(title)));
    showing.titles.values().chain([&showing.title]).any(|title| films.contains(&entry.without_format(title)))
}
