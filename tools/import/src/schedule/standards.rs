//! Looks up each hall's standard prices, and finds reasons to warn about them.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde::Serialize;
use usher_events::calendar::business_day_at;
use usher_events::prices::{PriceBasis, Prices};
use usher_events::time::Timestamp;
use usher_halls::{LaterStandard, Standard, StandardSource, is_same_list, price_list};

use super::halls::{Room, venue_key};
use super::marks::Mark;
use super::{Hall, Programme, ScheduledShowing};

const WEEK_DAYS: i32 = 7;

/// Standard prices that no showing of the hall's last week has. Staff may have repriced the showings without stating a
/// new standard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[schema(as = SchedulePriceDoubt)]
pub(super) struct PriceDoubt {
    /// The prices that apply.
    standard: Prices,
    /// The most common prices of that week.
    other: Prices,
}

impl std::fmt::Display for PriceDoubt {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let [standard, other] = [&self.standard, &self.other]
            .map(|prices| if prices.is_empty() { "-".to_owned() } else { price_list(prices) });
        write!(
            f,
            "no showing of the hall's last week has its standard prices ({standard}); most have {other}"
        )
    }
}

/// One plan at one venue.
pub(super) struct HallStandard<'a> {
    pub(super) hall: &'a Hall,
    pub(super) standard: Standard,
    /// By start, without the cancelled ones.
    pub(super) showings: Vec<&'a ScheduledShowing>,
    /// False if the hall used another plan more in its last week.
    pub(super) is_current: bool,
    pub(super) doubt: Option<PriceDoubt>,
    /// The first day on which the schedule has an upcoming showing in the hall.
    pub(super) first_day_in_file: Option<Date>,
}

impl<'a> HallStandard<'a> {
    fn new(hall: &'a Hall, mut showings: Vec<&'a ScheduledShowing>) -> Self {
        showings.sort_by_key(|it| it.starts_at);
        let stated = hall.stated.as_ref().map(|stated| stated.standard.clone());
        let mut standard = stated.unwrap_or_else(|| Standard::of_plan(hall.prices.clone()));
        standard.later.extend_from_slice(&hall.inherited_facts.later);
        Self { hall, standard, showings, is_current: false, doubt: None, first_day_in_file: None }
    }

    pub(super) fn upcoming(&self, now: Timestamp) -> impl Iterator<Item = &'a ScheduledShowing> {
        self.showings.iter().copied().filter(move |it| it.starts_at > now)
    }

    fn last_day(&self) -> Option<Date> {
        self.showings.last().map(|it| it.day())
    }

    /// Returns the showings of the week that ends on `last_day`, the latest first.
    fn week_until(&self, last_day: Option<Date>) -> impl Iterator<Item = &'a ScheduledShowing> {
        let is_recent = move |it: &&ScheduledShowing| {
            last_day.is_some_and(|last| (last - it.day()).get_days() < WEEK_DAYS)
        };
        self.showings.iter().copied().rev().take_while(is_recent)
    }

    fn is_in_last_week(&self, overrides: &Prices) -> bool {
        let prices = self.complete(overrides);
        self.week_until(self.last_day()).any(|it| is_same_list(&self.complete(&it.prices), &prices))
    }

    fn most_common_prices(&self) -> Option<&'a Prices> {
        let mut counts = BTreeMap::new();
        for ScheduledShowing { prices, .. } in self.week_until(self.last_day()) {
            counts.entry(price_list(prices)).or_insert((prices, 0)).1 += 1;
        }
        counts.into_values().max_by_key(|(_, count)| *count).map(|(prices, _)| prices)
    }

    pub(super) fn complete(&self, overrides: &Prices) -> Prices {
        self.hall.overrides(overrides).merged_over(&self.hall.prices)
    }

    pub(super) fn complete_standard(&self) -> Prices {
        self.complete(&self.standard.prices)
    }

    /// Returns the standard prices as a showing's overrides.
    pub(super) fn overrides(&self) -> Prices {
        self.hall.overrides(&self.standard.prices)
    }

    /// Returns the standard prices of a business day, as a showing's overrides.
    pub(super) fn overrides_on(&self, day: Date) -> Prices {
        self.hall.overrides(self.standard.on(day))
    }

    /// Returns whether `overrides` give today's standard prices.
    pub(super) fn is_standard(&self, overrides: &Prices) -> bool {
        is_same_list(&self.complete(overrides), &self.complete_standard())
    }

    /// Returns whether `showing` has the standard prices of its day.
    pub(super) fn has_standard(&self, showing: &ScheduledShowing) -> bool {
        is_same_list(&self.complete(&showing.prices), &self.complete(&self.overrides_on(showing.day())))
    }

    /// Returns whether a showing has the standard prices of any time, and so no band or one-off price.
    pub(super) fn is_ordinary(&self, overrides: &Prices) -> bool {
        self.is_standard(overrides) || self.standard.is_ordinary(&self.complete(overrides))
    }

    /// Returns whether `showing` has a band or one-off prices. Only one without a basis is judged by its amounts.
    pub(super) fn has_own_prices(&self, showing: &ScheduledShowing) -> bool {
        match &showing.price_basis {
            Some(basis) => *basis != PriceBasis::Standard,
            None => !showing.prices.is_empty() && !self.has_standard(showing),
        }
    }

    /// Returns whether `showing` was given the standard prices, which may have changed since.
    pub(super) fn follows_a_standard(&self, showing: &ScheduledShowing) -> bool {
        match &showing.price_basis {
            Some(basis) => *basis == PriceBasis::Standard,
            None => self.is_ordinary(&showing.prices),
        }
    }

    pub(super) fn day_at(&self, at: Timestamp) -> Date {
        let of_showing = || self.showings.last()?.time_zone.as_ref();
        business_day_at(at, self.hall.time_zone().or_else(of_showing).map(String::as_str))
    }

    /// Returns the first day of a change that is wanted from `day`. `None` stands for today.
    pub(super) fn first_day(&self, day: Option<Date>, now: Timestamp) -> Option<Date> {
        day.filter(|day| *day > self.day_at(now))
    }

    /// Returns the schedule's first day in the hall that has the same standard prices as `day`.
    pub(super) fn first_day_like(&self, day: Date) -> Date {
        let since = self.standard.later.iter().map(|later| later.from).rfind(|from| *from <= day);
        since.max(self.first_day_in_file).unwrap_or(day)
    }

    /// Returns the first change that is stated for after the day `from`, or after today.
    pub(super) fn next_change(&self, from: Option<Date>) -> Option<&LaterStandard> {
        self.standard.later.iter().find(|later| Some(later.from) > from)
    }

    /// Returns whether a change from the day `from`, or from today, applies on the day of `showing`. One that is stated
    /// for later still follows.
    pub(super) fn is_in_period(&self, showing: &ScheduledShowing, from: Option<Date>) -> bool {
        let day = showing.day();
        Some(day) >= from && self.next_change(from).is_none_or(|next| day < next.from)
    }

    pub(super) fn in_period(
        &self,
        from: Option<Date>,
        now: Timestamp,
    ) -> impl Iterator<Item = &'a ScheduledShowing> {
        self.upcoming(now).filter(move |it| self.is_in_period(it, from))
    }

    /// Returns the showings that follow a change of the standard.
    pub(super) fn following(
        &self,
        from: Option<Date>,
        now: Timestamp,
    ) -> impl Iterator<Item = &'a ScheduledShowing> {
        // Once the programme has moved on to the current standard, a showing at an earlier one was given it on purpose.
        let first = self.showings.iter().find(|it| self.is_standard(&it.prices));
        self.in_period(from, now).filter(move |it| {
            self.follows_a_standard(it)
                && (it.price_basis.is_some()
                    || self.is_standard(&it.prices)
                    || self.has_standard(it)
                    || first.is_none_or(|first| it.starts_at < first.starts_at))
        })
    }

    /// Returns whether the hall has the band and the amounts of `copy` only in showings under other standard prices.
    pub(super) fn has_outgrown_band(&self, copy: &ScheduledShowing, now: Timestamp) -> bool {
        let is_alike =
            |it: &&ScheduledShowing| it.price_basis == copy.price_basis && it.prices == copy.prices;
        // A rise does not reprice past showings, and the day of the last one is not known.
        let is_current = |it: &ScheduledShowing| {
            (it.starts_at > now || self.standard.former.is_empty())
                && self.standard.on(it.day()) == self.standard.on(copy.day())
        };

        let mut alike = self.showings.iter().copied().filter(is_alike).peekable();
        alike.peek().is_some() && !alike.any(is_current)
    }

    /// Returns whether the prices are below a standard that has changed, and have fallen out of use.
    pub(super) fn is_left_behind(&self, overrides: &Prices) -> bool {
        let standard = &self.standard.prices.category_prices;
        let own = self.complete(overrides).category_prices;
        self.standard.source != StandardSource::Plan
            && own.iter().any(|(name, price)| standard.get(name).is_some_and(|it| price.amount < it.amount))
            && !self.is_in_last_week(overrides)
    }

    /// Returns whether the standard prices on `day` are not those with which the client saved `band`.
    pub(super) fn is_outdated(&self, band: &str, day: Date) -> bool {
        let remembered =
            || self.complete(self.hall.remembered_standard.as_ref().unwrap_or(&Prices::default()));
        self.hall.remembered_bands.contains(band)
            && !is_same_list(&remembered(), &self.complete(self.standard.on(day)))
    }

    /// Returns whether it is known that the prices of `showing` were not meant as a new standard.
    fn is_explained(&self, showing: &ScheduledShowing) -> bool {
        match showing.price_basis {
            Some(PriceBasis::Standard | PriceBasis::Band(_)) => true,
            Some(PriceBasis::Own) => Mark::of(showing, Some(self.hall)).is_some_and(|mark| mark.is_one_off),
            None => false,
        }
    }

    /// `current` is the plan that the hall used most in its last week.
    fn find_doubt(&self, current: &Self) -> Option<PriceDoubt> {
        let standard = self.complete(&current.last_day().map(|day| self.overrides_on(day))?);
        let uses_standard = |hall: &Self| {
            hall.week_until(current.last_day()).any(|it| {
                hall.is_explained(it)
                    || is_same_list(&hall.complete(&it.prices), &self.complete(&self.overrides_on(it.day())))
            })
        };
        let last_week = Vec::from_iter(current.week_until(current.last_day()));
        let is_gala = matches!(last_week[..], [only] if only.price_basis.is_some());
        if is_gala || uses_standard(self) || uses_standard(current) {
            return None;
        }

        Some(PriceDoubt { standard, other: current.complete(current.most_common_prices()?) })
    }
}

pub(super) type ShowingsByHall<'a> = [(&'a HallStandard<'a>, Vec<&'a ScheduledShowing>)];

/// A programme's halls, by plan and normalised venue.
pub(super) struct Standards<'a>(BTreeMap<&'a str, BTreeMap<String, HallStandard<'a>>>);

impl<'a> Standards<'a> {
    pub(super) fn new(programme: &'a Programme) -> Self {
        let mut showings = BTreeMap::<_, Vec<_>>::new();
        for showing in programme.showings.iter().filter(|showing| !showing.cancelled) {
            showings.entry((&showing.plan, venue_key(showing.venue.as_ref()))).or_default().push(showing);
        }

        let mut rooms = BTreeMap::<Room, Vec<_>>::new();
        for hall in &programme.halls {
            let own = showings.remove(&(&hall.plan, venue_key(hall.venue.as_ref()))).unwrap_or_default();
            rooms.entry(hall.room()).or_default().push(HallStandard::new(hall, own));
        }

        let mut all = Self(BTreeMap::new());
        for standard in rooms.into_values().flat_map(compare_plans) {
            let Hall { plan, venue, .. } = standard.hall;
            all.0.entry(plan).or_default().entry(venue_key(venue.as_ref())).or_insert(standard);
        }
        all
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &HallStandard<'a>> {
        self.0.values().flat_map(BTreeMap::values)
    }

    /// Falls back to another venue with the plan, because a file may name a venue that the hall did not have.
    pub(super) fn at(&self, plan: &str, venue: Option<&String>) -> Option<&HallStandard<'a>> {
        let venues = self.0.get(plan)?;
        venues.get(&venue_key(venue)).or_else(|| venues.values().next())
    }

    pub(super) fn add_day_in_file(&mut self, hall: &Hall, day: Date) {
        let venues = self.0.get_mut(hall.plan.as_str());
        if let Some(standard) = venues.and_then(|it| it.get_mut(&venue_key(hall.venue.as_ref()))) {
            standard.first_day_in_file = Some(standard.first_day_in_file.map_or(day, |first| first.min(day)));
        }
    }

    pub(super) fn of(&self, showing: &ScheduledShowing) -> Option<&HallStandard<'a>> {
        self.at(&showing.plan, showing.venue.as_ref())
    }

    /// Groups `showings` by their hall.
    pub(super) fn group<'s>(
        &self,
        showings: impl IntoIterator<Item = &'s ScheduledShowing>,
    ) -> Vec<(&HallStandard<'a>, Vec<&'s ScheduledShowing>)> {
        let mut groups = BTreeMap::new();
        for showing in showings {
            let Some(standard) = self.of(showing) else { continue };
            let key = (&standard.hall.venue, &standard.hall.plan);
            groups.entry(key).or_insert((standard, Vec::new())).1.push(showing);
        }
        groups.into_values().collect()
    }

    /// Returns the overrides that replace a plan's prices at its next showing, unless they differ between its venues.
    pub(super) fn changed_standard(&self, plan: &str, now: Timestamp) -> Option<Prices> {
        let mut venues = self.0.get(plan)?.values().map(|it| {
            it.upcoming(now).next().map_or_else(|| it.overrides(), |next| it.overrides_on(next.day()))
        });
        let prices = venues.next()?;
        (!prices.is_empty() && venues.all(|other| other == prices)).then_some(prices)
    }
}

/// Sets what depends on all plans of a physical hall.
fn compare_plans(mut plans: Vec<HallStandard<'_>>) -> Vec<HallStandard<'_>> {
    let last_day = plans.iter().filter_map(HallStandard::last_day).max();
    let usage = |it: &HallStandard<'_>| {
        (it.week_until(last_day).count(), it.showings.last().map(|last| last.starts_at))
    };
    let current = (0..plans.len()).max_by_key(|at| usage(&plans[*at])).unwrap_or(0);

    for at in 0..plans.len() {
        plans[at].is_current = at == current;
        plans[at].doubt = plans[at].find_doubt(&plans[current]);
    }
    plans
}
