//! Decides which film each run belongs to. A film's id is `code:` and its code, or else the key of its title.

use std::collections::{BTreeMap, BTreeSet};

use usher_events::film::film_code_of;
use usher_events::time::Timestamp;

use super::index::Run;
use super::titles::TitleKey;

const CODE_PREFIX: &str = "code:";

pub(super) fn coded_id(code: &str) -> String {
    format!("{CODE_PREFIX}{code}")
}

/// Returns the code in `id`, which is that of a film with this title. A title such as `Code: Red` has the prefix too.
pub(super) fn code_in<'a>(id: &'a str, title: &TitleKey) -> Option<&'a str> {
    id.strip_prefix(CODE_PREFIX).filter(|_| id != title.0)
}

/// For each title, the coded ids that its runs have, and when the last showing of each ends.
///
/// Showings that have ended do not count. Otherwise the ids would depend on when an instance built its index.
#[derive(Debug, Default)]
pub(super) struct FilmIds(BTreeMap<TitleKey, BTreeMap<Option<String>, Timestamp>>);

impl FilmIds {
    pub(super) fn add(&mut self, run: &Run) {
        let ids = self.0.entry(run.title_key.clone()).or_default();
        let ends_at = ids.entry(run.coded_id.clone()).or_default();
        *ends_at = run.ends_at().max(*ends_at);
    }

    /// Returns the id of the film of `run`.
    pub(super) fn of<'a>(&'a self, run: &'a Run, now: Timestamp) -> &'a str {
        self.id(&run.title_key, run.coded_id.as_deref(), now)
    }

    /// Returns the ids of the films that `name` means, which is an id or a title.
    pub(super) fn named(&self, name: &str, now: Timestamp) -> BTreeSet<String> {
        let title = TitleKey::from(name.to_owned());
        let mut ids = BTreeSet::from_iter(self.upcoming(&title, now).map(|it| self.id(&title, it, now)));

        // An id means only its own film, even if coded films have the same title.
        if ids.contains(name) {
            ids.clear();
        }
        ids.into_iter().chain([name]).map(str::to_owned).collect()
    }

    fn id<'a>(&'a self, title: &'a TitleKey, coded_id: Option<&'a str>, now: Timestamp) -> &'a str {
        film_code_of(coded_id, self.upcoming(title, now).flatten()).unwrap_or(&title.0)
    }

    fn upcoming<'a>(
        &'a self,
        title: &TitleKey,
        now: Timestamp,
    ) -> impl Iterator<Item = Option<&'a str>> + use<'a> {
        let ids = self.0.get(title).into_iter().flatten();
        ids.filter(move |(_, ends_at)| **ends_at > now).map(|(id, _)| id.as_deref())
    }
}
