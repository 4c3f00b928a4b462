//! Finds a venue's earlier week among its openings, and derives the id of the new one.
//!
//! An opening does not record that it is a week, so its id decides: `jeju-w10` is a week before `w11`, and `jeju-opera`
//! is not. Where the ids leave a choice, the user is asked.

use std::collections::BTreeSet;

use usher_events::calendar::BusinessDay;
use usher_events::ids::OpeningId;

use crate::schedule::names::slug;

/// The id of every national opening that `usher schedule publish` makes starts with this.
pub const NATIONAL_PREFIX: &str = "national-";

/// An opening whose showings are all at one venue.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VenueOpening {
    pub id: OpeningId,
    pub first_day: BusinessDay,
}

impl VenueOpening {
    pub fn is_numbered(&self) -> bool {
        self.id.as_str().ends_with(|c: char| c.is_ascii_digit())
    }

    fn has_name(&self, name: &str) -> bool {
        self.id.as_str().strip_suffix(name).is_some_and(|prefix| prefix.is_empty() || prefix.ends_with('-'))
    }

    /// Returns what precedes a name that differs from `name` only in its numbers.
    fn prefix_before(&self, name: &str) -> Option<&str> {
        let id = self.id.as_str();
        let starts = [0].into_iter().chain(id.match_indices('-').map(|(at, _)| at + 1));
        starts.map(|at| id.split_at(at)).find(|(_, end)| shape(end) == shape(name)).map(|(prefix, _)| prefix)
    }
}

/// Replaces each number by `#`.
fn shape(id: &str) -> String {
    let runs = id.as_bytes().chunk_by(|one, next| one.is_ascii_digit() && next.is_ascii_digit());
    runs.map(|run| if run[0].is_ascii_digit() { '#' } else { char::from(run[0]) }).collect()
}

/// The openings that are equally likely to be the earlier week.
#[derive(Debug, PartialEq, Eq)]
pub struct UnclearWeek(pub Vec<OpeningId>);

/// What is about to be published at one venue.
#[derive(Debug, Clone, Copy)]
pub struct NewWeek<'a> {
    pub venue: &'a str,
    /// `None` for a national opening.
    pub name: Option<&'a str>,
    pub first_day: BusinessDay,
}

impl NewWeek<'_> {
    fn is(&self, opening: &VenueOpening) -> bool {
        self.name.is_some_and(|name| opening.has_name(name))
    }

    /// Returns the latest week that starts no later than this one, or else the first later one. `is_chosen` tells the
    /// openings that the user has named.
    pub fn earlier<'o>(
        &self,
        openings: &'o [VenueOpening],
        is_chosen: impl Fn(&OpeningId) -> bool,
    ) -> Result<Option<&'o VenueOpening>, UnclearWeek> {
        let likelihood = |it: &VenueOpening| {
            let is_alike = self.name.is_some_and(|name| it.prefix_before(name).is_some());
            (is_chosen(&it.id), is_alike, it.is_numbered())
        };
        let best = openings.iter().map(likelihood).max();
        let weeks = openings.iter().filter(|it| Some(likelihood(it)) == best && !self.is(it));

        let (earlier, later): (Vec<_>, Vec<_>) = weeks.partition(|it| it.first_day <= self.first_day);
        let weeks = if earlier.is_empty() { later } else { earlier };
        if BTreeSet::from_iter(weeks.iter().map(|it| shape(it.id.as_str()))).len() > 1 {
            return Err(UnclearWeek(weeks.iter().map(|it| it.id.clone()).collect()));
        }
        Ok(weeks.into_iter().min_by_key(|it| (it.first_day - self.first_day).get_days().abs()))
    }

    /// Returns the opening that is this week, if it has been published.
    pub fn published<'o>(
        &self,
        openings: &'o [VenueOpening],
        earlier: Option<&VenueOpening>,
    ) -> Result<Option<&'o VenueOpening>, UnclearWeek> {
        let id = self.id_after(earlier);
        let named = Vec::from_iter(openings.iter().filter(|it| self.is(it)));
        if let Some(opening) = named.iter().find(|it| it.id.as_str() == id) {
            return Ok(Some(opening));
        }

        // A week of another series, such as `jeju-kids-w11`, has earlier weeks of its own.
        let is_other_series = |it: &&VenueOpening| {
            let is_sibling =
                |other: &VenueOpening| other != *it && shape(other.id.as_str()) == shape(it.id.as_str());
            earlier.is_some() && openings.iter().any(is_sibling)
        };
        match Vec::from_iter(named.into_iter().filter(|it| !is_other_series(it)))[..] {
            [] => Ok(None),
            [only] => Ok(Some(only)),
            ref several => Err(UnclearWeek(several.iter().map(|it| it.id.clone()).collect())),
        }
    }

    /// Returns the id that continues the `earlier` week's, or else starts with the venue's name.
    pub fn id_after(&self, earlier: Option<&VenueOpening>) -> String {
        let name = self.name.unwrap_or_default();
        let venue = slug(&any_ascii::any_ascii(self.venue));
        let Some(earlier) = earlier else { return format!("{venue}-{name}") };
        if let Some(prefix) = earlier.prefix_before(name) {
            return format!("{prefix}{name}");
        }

        let id = earlier.id.as_str();
        let up_to_venue = id.find(&format!("{venue}-")).map(|at| &id[..at + venue.len()]);
        let prefix = up_to_venue.or(id.rsplit_once('-').map(|(prefix, _)| prefix)).unwrap_or(id);
        format!("{prefix}-{name}")
    }
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    /// Each opening is an id and its first day in April. The new week starts on the 15th.
    fn openings(listed: &[(&str, i8)]) -> Vec<VenueOpening> {
        let opening = |(id, day): &(&str, i8)| VenueOpening {
            id: OpeningId::new(id).unwrap(),
            first_day: date(2036, 4, *day),
        };
        listed.iter().map(opening).collect()
    }

    fn week(name: &str) -> NewWeek<'_> {
        NewWeek { venue: "Jeju", name: Some(name), first_day: date(2036, 4, 15) }
    }

    fn earlier_and_id(name: &str, listed: &[(&str, i8)]) -> (Option<String>, String) {
        let openings = openings(listed);
        let earlier = week(name).earlier(&openings, |_| false).unwrap();
        (earlier.map(|it| it.id.to_string()), week(name).id_after(earlier))
    }

    #[test]
    fn a_week_follows_the_latest_earlier_week_and_not_an_event_or_a_later_week() {
        let listed = [("cj-w9", 1), ("cj-w10", 8), ("cj-opera-2036", 14), ("cj-gala", 14), ("cj-w12", 22)];
        assert_eq!(earlier_and_id("w11", &listed), (Some("cj-w10".into()), "cj-w11".into()));
    }

    #[test]
    fn a_week_before_all_others_takes_the_nearest() {
        let listed = [("cj-w13", 29), ("cj-w12", 22)];
        assert_eq!(earlier_and_id("w11", &listed), (Some("cj-w12".into()), "cj-w11".into()));
    }

    #[test]
    fn an_id_keeps_its_prefix_when_the_weeks_are_named_differently() {
        for (name, earlier, id) in [
            ("2036-04-15", "cj-2036-04-08", "cj-2036-04-15"),
            ("2036-04-15", "lumen-cj-w10", "lumen-cj-2036-04-15"),
            ("apr-3", "jeju-mar-4", "jeju-apr-3"),
            ("summer", "cj-spring", "cj-summer"),
            ("w11", "w10", "w11"),
            ("w11", "march", "march-w11"),
        ] {
            assert_eq!(earlier_and_id(name, &[(earlier, 8)]).1, id);
        }
    }

    #[test]
    fn a_first_week_starts_with_its_venues_name_in_latin_letters() {
        for (venue, id) in [("Lumen Jeju", "lumen-jeju-w1"), ("강남", "gangnam-w1"), ("Köln", "koln-w1")] {
            assert_eq!(NewWeek { venue, ..week("w1") }.id_after(None), id);
        }
    }

    #[test]
    fn two_series_of_weeks_are_a_question_until_one_is_chosen() {
        let openings = openings(&[("cj-w10", 8), ("cj-kids-w10", 8), ("cj-kids-w11", 15)]);
        assert_eq!(week("w11").earlier(&openings, |_| false).unwrap_err().0.len(), 2);

        let earlier = week("w11").earlier(&openings, |id| id.as_str() == "cj-w10").unwrap();
        assert_eq!(earlier, Some(&openings[0]));
        assert_eq!(week("w11").published(&openings, earlier), Ok(None));
    }

    #[test]
    fn a_second_run_finds_its_own_week_and_does_not_take_it_for_the_earlier_one() {
        let openings = openings(&[("cj-w1", 15), ("opera", 3)]);
        assert_eq!(week("w1").earlier(&openings, |_| false), Ok(None));
        assert_eq!(week("w1").published(&openings, None), Ok(Some(&openings[0])));
    }

    #[test]
    fn a_national_opening_takes_a_numbered_week_rather_than_an_event() {
        let openings = openings(&[("cj-w9", 1), ("cj-w10", 8), ("cj-opera", 14)]);
        let national = NewWeek { name: None, ..week("") };
        assert_eq!(national.earlier(&openings, |_| false), Ok(Some(&openings[1])));
    }
}
