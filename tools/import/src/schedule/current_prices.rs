//! Infers a hall's current standard prices from its showings.
//!
//! A plan is immutable, so a price change exists only as the showings' own prices. Nothing records whether those are a
//! rise, a band or a one-off, so every result says whether it is certain.

use std::collections::{BTreeMap, HashMap};

use jiff::civil::{Date, Weekday};
use usher_events::prices::Prices;

use super::halls::{Room, venue_key};
use super::times::wall_clock;
use super::{Hall, Programme, ScheduledShowing};

/// Bands repeat weekly, so this many days show all the prices that are in use.
const WEEK_DAYS: i32 = 7;
/// Other prices for no more than this many days are more likely a weekend's band than a change.
const WEEKEND_DAYS: i32 = 3;
/// In finding a showing's counterpart, another weekday counts like this difference in the time of day.
const OTHER_DAY_MINUTES: i64 = 120;
/// The index of the plan's own prices in `PriceHistory::lists`.
const PLAN_PRICES: usize = 0;

pub(super) struct StandardPrices<'a> {
    /// The overrides of the plan's prices.
    pub(super) prices: &'a Prices,
    pub(super) is_certain: bool,
}

struct PriceList {
    overrides: Prices,
    is_band: bool,
    /// Whether these are the standard prices or a band of the price table.
    is_in_table: bool,
}

struct PricedShowing<'a> {
    showing: &'a ScheduledShowing,
    day: Date,
    minutes_into_day: i64,
    list: usize,
}

fn minutes_into_day(showing: &ScheduledShowing) -> i64 {
    let start = wall_clock(showing.starts_at, showing.time_zone.as_deref());
    start.duration_since(showing.day().at(0, 0, 0, 0)).as_mins()
}

impl PricedShowing<'_> {
    /// Measures how unlike this showing's time of the week is to another. Bands follow the hour and the weekend.
    fn distance(&self, day: Date, minutes_into_day: i64) -> i64 {
        let is_weekend = |day: Date| matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday);
        let days = i64::from(self.day.weekday() != day.weekday())
            + i64::from(is_weekend(self.day) != is_weekend(day));
        (self.minutes_into_day - minutes_into_day).abs() + days * OTHER_DAY_MINUTES
    }
}

/// The prices of one plan's showings at one venue.
pub(super) struct PriceHistory<'a> {
    pub(super) hall: &'a Hall,
    lists: Vec<PriceList>,
    /// The index of the hall's `remembered_standard` in `lists`.
    remembered: Option<usize>,
    /// In order, without the cancelled ones.
    showings: Vec<PricedShowing<'a>>,
    /// The hall's last week in the opening that it comes from.
    inherited: Vec<PricedShowing<'a>>,
    /// Whether something other than these showings casts doubt on their prices.
    is_doubtful: bool,
}

impl<'a> PriceHistory<'a> {
    fn new(hall: &'a Hall, showings: Vec<&'a ScheduledShowing>) -> Self {
        let mut lists = Vec::new();
        let mut indexes = HashMap::new();
        let mut intern = |prices: &Prices, may_be_band: bool| {
            let overrides = hall.overrides(prices);
            *indexes.entry(serde_json::json!(overrides).to_string()).or_insert_with(|| {
                let is_in_table = hall.bands.keys().any(|name| hall.has_band(&overrides, name));
                let is_band = may_be_band && is_in_table && !hall.has_band(&overrides, "");
                lists.push(PriceList { overrides, is_band, is_in_table });
                lists.len() - 1
            })
        };
        // The standard prices come first, because a band such as `Weekday` may equal them.
        intern(&Prices::default(), false);
        let remembered = hall.remembered_standard.as_ref().map(|prices| intern(prices, false));
        let mut priced = |showing: &'a ScheduledShowing| PricedShowing {
            showing,
            day: showing.day(),
            minutes_into_day: minutes_into_day(showing),
            list: intern(&showing.prices, true),
        };
        let inherited = hall.origin.iter().flat_map(|origin| &origin.last_week).map(&mut priced).collect();
        let mut showings = Vec::from_iter(showings.into_iter().map(priced));
        showings.sort_by_key(|it| (it.day, it.showing.starts_at));
        let is_doubtful = hall.origin.as_ref().is_some_and(|origin| !origin.has_certain_prices);
        Self { hall, lists, remembered, showings, inherited, is_doubtful }
    }

    pub(super) fn latest_first(&self) -> impl Iterator<Item = &'a ScheduledShowing> {
        self.showings.iter().rev().map(|it| it.showing)
    }

    /// Returns the hall's last week of showings up to `day`, or its first day if all are later, and those after that.
    fn week_and_later(&self, day: Date) -> (&[PricedShowing<'a>], &[PricedShowing<'a>]) {
        let day = self.showings.first().map_or(day, |first| first.day.max(day));
        let (earlier, later) = self.showings.split_at(self.showings.partition_point(|it| it.day <= day));
        let last_day = earlier.last().map_or(day, |last| last.day);
        (&earlier[earlier.partition_point(|it| (last_day - it.day).get_days() >= WEEK_DAYS)..], later)
    }

    pub(super) fn last_week(&self) -> impl Iterator<Item = &'a ScheduledShowing> {
        self.week_and_later(Date::MAX).0.iter().map(|it| it.showing)
    }

    pub(super) fn latest_standard(&self) -> StandardPrices<'_> {
        self.standard_on(Date::MAX)
    }

    /// Returns the prices for a showing without a band: the most common ones of the hall's last week up to `day`.
    pub(super) fn standard_on(&self, day: Date) -> StandardPrices<'_> {
        let (week, later) = self.week_and_later(day);
        let has_no_band = |it: &&PricedShowing<'_>| !self.lists[it.list].is_band;
        let result = |list: usize, is_certain: bool| {
            let mut later = later.iter().filter(has_no_band).peekable();
            let lasts = later.peek().is_none() || later.any(|it| it.list == list);
            StandardPrices {
                prices: &self.lists[list].overrides,
                is_certain: is_certain && lasts && !self.is_doubtful,
            }
        };
        let unbanded = Vec::from_iter(week.iter().filter(has_no_band));
        let Some(last) = unbanded.last() else {
            return result(self.remembered.unwrap_or(PLAN_PRICES), week.is_empty());
        };
        if self.remembered == Some(last.list) {
            return result(last.list, true);
        }
        let mut counts = HashMap::<usize, usize>::new();
        for showing in &unbanded {
            *counts.entry(showing.list).or_default() += 1;
        }
        // While the plan's prices are in use, the others are more likely bands. Of equally common lists, the latest wins.
        let rank = |it: &&&PricedShowing<'_>| {
            (it.list == PLAN_PRICES && (last.day - it.day).get_days() <= WEEKEND_DAYS, counts[&it.list])
        };
        let list = unbanded.iter().max_by_key(rank).unwrap_or(last).list;
        // A single showing may be a gala, and cheaper ones may all be matinees.
        let may_be_special = list != PLAN_PRICES
            && (unbanded.len() == 1 || self.is_cheaper(&self.lists[list].overrides, &Prices::default()));
        result(list, counts.len() == 1 && !may_be_special)
    }

    /// Returns whether a category costs less with the overrides `one` than with `other`, for any ticket type.
    fn is_cheaper(&self, one: &Prices, other: &Prices) -> bool {
        let one = one.merged_over(&self.hall.prices);
        let other = other.merged_over(&self.hall.prices);
        let by_type = one.ticket_types.iter().filter_map(|own| {
            let theirs = other.ticket_types.iter().find(|kind| kind.name == own.name)?;
            Some((&own.category_prices, &theirs.category_prices))
        });
        by_type.chain([(&one.category_prices, &other.category_prices)]).any(|(own, theirs)| {
            own.iter()
                .any(|(category, price)| theirs.get(category).is_some_and(|it| price.amount < it.amount))
        })
    }

    /// Returns whether a showing of the last week up to `day` has `prices`.
    pub(super) fn is_in_use(&self, prices: &Prices, day: Date) -> bool {
        let overrides = self.hall.overrides(prices);
        self.week_and_later(day).0.iter().any(|it| self.lists[it.list].overrides == overrides)
    }

    pub(super) fn is_undercut_by(&self, prices: &Prices, day: Date) -> bool {
        self.is_cheaper(prices, self.standard_on(day).prices)
    }

    /// Returns whether `showing`, priced from `band`, is cheaper than that band has been. Showings do not store their
    /// band, so it is compared with the one at the most similar time of the last week that has no other band's prices.
    pub(super) fn is_lowered_by(&self, showing: &ScheduledShowing, band: &str) -> bool {
        let day = showing.day();
        let standard = self.standard_on(day);
        if band.is_empty() && standard.is_certain {
            return self.is_cheaper(&showing.prices, standard.prices);
        }
        let has_table = self.hall.bands.contains_key("");
        let week = self.week_and_later(day).0.iter().chain(&self.inherited).filter(|it| {
            let list = &self.lists[it.list];
            let is_other_band = list.is_in_table || (!has_table && list.overrides == *standard.prices);
            !is_other_band || list.overrides == showing.prices
        });
        let minutes = minutes_into_day(showing);
        let counterpart = week.rev().min_by_key(|it| it.distance(day, minutes));
        counterpart.is_some_and(|it| self.is_cheaper(&showing.prices, &self.lists[it.list].overrides))
    }

    /// Returns whether a remembered band is no longer in use, while prices that the client does not know are.
    pub(super) fn is_outdated(&self, band: &str, day: Date) -> bool {
        let is_unknown = |it: &PricedShowing<'_>| {
            !self.lists[it.list].is_band && it.list != PLAN_PRICES && Some(it.list) != self.remembered
        };
        self.hall.remembered_bands.contains(band)
            && self.hall.bands.get(band).is_some_and(|prices| !self.is_in_use(prices, day))
            && self.week_and_later(day).0.iter().any(is_unknown)
    }
}

/// The history of each of a programme's halls, by plan and normalised venue.
pub(super) struct PriceHistories<'a>(BTreeMap<&'a str, BTreeMap<String, PriceHistory<'a>>>);

impl<'a> PriceHistories<'a> {
    pub(super) fn new(programme: &'a Programme) -> Self {
        let mut showings = HashMap::<_, Vec<_>>::new();
        for showing in programme.showings.iter().filter(|showing| !showing.cancelled) {
            showings.entry((&showing.plan, venue_key(showing.venue.as_ref()))).or_default().push(showing);
        }
        let mut histories = Self(BTreeMap::new());
        for hall in &programme.halls {
            let venue = venue_key(hall.venue.as_ref());
            let own = showings.remove(&(&hall.plan, venue.clone())).unwrap_or_default();
            histories
                .0
                .entry(&hall.plan)
                .or_default()
                .entry(venue)
                .or_insert_with(|| PriceHistory::new(hall, own));
        }
        // Prices can also be changed by giving a hall's showings another plan.
        let current: HashMap<Room, &'a Hall> =
            histories.current().map(|it| (it.hall.room(), it.hall)).collect();
        for history in histories.0.values_mut().flat_map(BTreeMap::values_mut) {
            history.is_doubtful |=
                current.get(&history.hall.room()).is_some_and(|it| it.prices != history.hall.prices);
        }
        histories
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &PriceHistory<'a>> {
        self.0.values().flat_map(BTreeMap::values)
    }

    /// Returns, for each physical hall, the history of the plan that it used most in its last week.
    pub(super) fn current(&self) -> impl Iterator<Item = &PriceHistory<'a>> {
        let mut rooms = BTreeMap::<Room, Vec<_>>::new();
        for history in self.all() {
            rooms.entry(history.hall.room()).or_default().push(history);
        }
        rooms.into_values().filter_map(|plans| {
            let last_day = plans.iter().filter_map(|it| it.showings.last()).map(|it| it.day).max()?;
            plans.into_iter().max_by_key(|history| {
                let recent = history.showings.iter().filter(|it| (last_day - it.day).get_days() < WEEK_DAYS);
                (recent.count(), history.showings.last().map(|it| it.showing.starts_at))
            })
        })
    }

    /// Falls back to another venue with the plan, because a file may name a venue that the hall did not have.
    pub(super) fn of(&self, showing: &ScheduledShowing) -> Option<&PriceHistory<'a>> {
        let venues = self.0.get(showing.plan.as_str())?;
        venues.get(&venue_key(showing.venue.as_ref())).or_else(|| venues.values().next())
    }

    /// Returns the standard prices that have replaced a plan's for a whole week, unless they differ between venues.
    pub(super) fn changed_standard(&self, plan: &str) -> Option<&Prices> {
        let venues = self.0.get(plan)?;
        let prices = venues.values().next()?.latest_standard().prices;
        let has_changed = venues.values().all(|history| {
            history.latest_standard().prices == prices && !history.is_in_use(&Prices::default(), Date::MAX)
        });
        (has_changed && !prices.is_empty()).then_some(prices)
    }
}
