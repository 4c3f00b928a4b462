//! Compares a price table with the halls' standard prices, and decides which halls get new ones.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use jiff::civil::Date;
use serde::Serialize;
use usher_events::prices::Prices;
use usher_halls::{levels_amounts, price_differences, short_list};
use usher_text::user_text::escape_line;

use super::options::TablePurpose;
use super::standards::HallStandard;
use super::{Hall, ScheduleError};
use crate::prices::PriceGroup;

const MAX_NAMED_HALLS: usize = 10;
pub(super) const MIXED_STANDARDS: &str = "halls whose standard prices differ would get the same prices";
pub(super) const MIXED_STANDARDS_REMEDY: &str = "give a hall that is priced differently rows of its own, with `Venue` and `Hall` columns in the price table";

/// Two complete price lists of a hall, such as its old and its new standard prices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[schema(as = ScheduleStandardChange)]
pub(super) struct StandardChange {
    #[schema(example = "hall-1")]
    pub(super) plan: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) venue: Option<String>,
    pub(super) before: Prices,
    pub(super) after: Prices,
    /// The first business day, if it is later than today.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Date)]
    pub(super) from: Option<Date>,
    /// The hall's name for people.
    #[serde(skip)]
    pub(super) place: String,
}

impl StandardChange {
    pub(super) fn is_about(&self, hall: &Hall) -> bool {
        self.plan == hall.plan && self.venue == hall.venue
    }

    fn keeps_amounts(&self) -> bool {
        let Self { before, after, .. } = self;
        // A table whose bands have ticket types must name a type for the standard prices too.
        let has_one_type = before.ticket_types.is_empty() && after.ticket_types.len() == 1;
        before.category_prices == after.category_prices
            && before.seat_prices == after.seat_prices
            && (before.ticket_types == after.ticket_types || has_one_type)
    }
}

/// Writes `Hall 1: Prime 15.00 EUR -> 16.00 EUR; IMAX: ...`. One hall stands for all that have its amounts, so that a
/// long list cannot hide the one that differs.
pub(super) fn amounts_by_hall(differences: &[StandardChange]) -> String {
    let mut seen = HashSet::new();
    let all = differences.iter().map(|it| (&it.place, price_differences(&it.before, &it.after)));
    let distinct = all.filter(|(_, amounts)| seen.insert(amounts.clone())).take(MAX_NAMED_HALLS + 1);

    let mut named = Vec::from_iter(distinct.map(|(place, amounts)| format!("{place}: {amounts}")));
    if let Some(last) = named.get_mut(MAX_NAMED_HALLS) {
        "…".clone_into(last);
    }
    named.join("; ")
}

impl Hall {
    /// Returns the price table's standard prices, if this hall has read one.
    pub(super) fn table_standard(&self) -> Option<&Prices> {
        self.bands.get("")
    }

    pub(super) fn difference(&self, before: Prices, after: Prices) -> StandardChange {
        let place = self.place_name();
        StandardChange {
            plan: self.plan.clone(),
            venue: self.venue.clone(),
            before,
            after,
            from: None,
            place,
        }
    }
}

impl HallStandard<'_> {
    /// Compares `prices` with the standard on the day `from`, or today. Returns `None` if they are that standard.
    pub(super) fn change_to(&self, prices: &Prices, from: Option<Date>) -> Option<StandardChange> {
        let before = self.complete(from.map_or(&self.standard.prices, |day| self.standard.on(day)));
        let change = StandardChange { from, ..self.hall.difference(before, self.complete(prices)) };
        Some(change).filter(|change| !change.keeps_amounts())
    }

    /// Returns what the table would change as a new standard. It replaces the prices that apply on the file's first day,
    /// unless it has those of a later day.
    fn table_change(&self) -> Option<StandardChange> {
        let table = self.hall.table_standard()?;
        let days = || self.standard.later.iter().map(|later| Some(later.from));
        let from = days().rfind(|day| *day <= self.first_day_in_file).flatten();

        let is_stated = days().any(|day| day > from && self.change_to(table, day).is_none());
        self.change_to(table, from).filter(|_| !is_stated)
    }

    /// Returns the change that the price table makes, given its `purpose`. A hall without prices needs none.
    pub(super) fn change_for(&self, purpose: Option<TablePurpose>) -> Option<StandardChange> {
        match purpose {
            Some(TablePurpose::OneOff) => None,
            Some(TablePurpose::BandsOnly) if !self.standard.prices.is_empty() => None,
            // Without a purpose, any other hall gets a question, and its rows are only previewed.
            _ => self.table_change(),
        }
    }

    /// Returns the hall's standard prices and the table's, if it has both and they differ.
    pub(super) fn table_difference(&self) -> Option<StandardChange> {
        self.table_change().filter(|change| !change.before.is_empty())
    }

    /// Returns whether the hall had the table's standard prices before this import.
    pub(super) fn is_confirmed_by_table(&self) -> bool {
        self.hall.table_standard().is_some() && !self.hall.is_priced_by_table && self.table_change().is_none()
    }

    pub(super) fn replaced_by(&self, change: &StandardChange) -> ReplacedStandard {
        ReplacedStandard {
            group: self.hall.price_group.clone(),
            lists: (vec![change.before.clone()], change.after.clone()),
            change: Some(change.clone()),
        }
    }

    /// For a hall that has the table's standard already. It may have got it before the others, from the same old prices.
    pub(super) fn kept(&self) -> ReplacedStandard {
        let later = self.standard.later.iter().map(|it| &it.prices);
        let all = self.standard.former.iter().chain([&self.standard.prices]).chain(later);
        let after = self.complete(self.hall.table_standard().unwrap_or(&self.standard.prices));
        ReplacedStandard {
            group: self.hall.price_group.clone(),
            lists: (all.map(|prices| self.complete(prices)).collect(), after),
            change: None,
        }
    }
}

/// A hall that has a table's standard prices after a command.
#[derive(Debug, Clone)]
pub struct ReplacedStandard {
    group: PriceGroup,
    /// The prices that it may have had before, and those that it has afterwards.
    lists: (Vec<Prices>, Prices),
    change: Option<StandardChange>,
}

impl ReplacedStandard {
    fn is_levelled_with(&self, other: &Self) -> bool {
        let ((own, own_after), (theirs, their_after)) = (&self.lists, &other.lists);
        own.iter()
            .all(|own| theirs.iter().all(|theirs| levels_amounts([own, theirs], [own_after, their_after])))
    }
}

/// Returns the changes that give halls with different standard prices the same ones, because they take the same rows. A
/// premium hall would lose its surcharge.
pub(super) fn flattened<'a>(halls: impl IntoIterator<Item = &'a ReplacedStandard>) -> Vec<StandardChange> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for hall in halls.into_iter().filter(|it| it.group.venue.is_none() || it.group.hall.is_none()) {
        groups.entry(&hall.group).or_default().push(hall);
    }

    let mut changes = Vec::new();
    for halls in groups.into_values() {
        let mut distinct = Vec::<&ReplacedStandard>::new();
        for &hall in &halls {
            if distinct.iter().all(|other| other.lists != hall.lists) {
                distinct.push(hall);
            }
        }
        let changed = halls.into_iter().filter_map(|hall| Some((hall, hall.change.as_ref()?)));
        let levelled = changed.filter(|(hall, _)| distinct.iter().any(|other| hall.is_levelled_with(other)));
        changes.extend(levelled.map(|(_, change)| change.clone()));
    }
    changes
}

/// Like the check that each import makes of its own halls, for those of several openings.
pub fn check_replaced_standards<'a>(
    halls: impl IntoIterator<Item = &'a ReplacedStandard>,
) -> Result<(), ScheduleError> {
    ScheduleError::unless_empty(mixed_standards_problem(halls))
}

pub(super) fn mixed_standards_problem<'a>(
    halls: impl IntoIterator<Item = &'a ReplacedStandard>,
) -> Option<String> {
    let amounts = escape_line(amounts_by_hall(&flattened(halls)));
    (!amounts.is_empty()).then(|| format!("{MIXED_STANDARDS} ({amounts})\n  {MIXED_STANDARDS_REMEDY}"))
}

/// Lists each ticket type with the categories in which it was sold and is not any more, as in `Prime Youth`.
fn withdrawn_tickets(StandardChange { before, after, .. }: &StandardChange) -> Vec<String> {
    let no_plan = Prices::default();
    let tickets = before.ticket_types.iter().flat_map(|kind| {
        let categories = before.category_prices.keys().chain(kind.category_prices.keys());
        categories.map(move |category| (category, &kind.name))
    });

    tickets
        .filter(|(category, kind)| {
            before.sells(&no_plan, category, kind) && !after.sells(&no_plan, category, kind)
        })
        .map(|(category, kind)| format!("{category} {kind}"))
        .collect()
}

pub(super) fn withdrawal_problem<'a>(changes: impl Iterator<Item = &'a StandardChange>) -> Option<String> {
    let tickets =
        escape_line(short_list(BTreeSet::from_iter(changes.flat_map(withdrawn_tickets)).into_iter()));
    let remedy = "add them to the table, or confirm that with --withdraw-tickets";
    (!tickets.is_empty()).then(|| format!("these tickets would no longer be sold: {tickets}\n  {remedy}"))
}
