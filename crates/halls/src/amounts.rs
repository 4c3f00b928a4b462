//! Compares price lists, and writes them as text.

use std::collections::{BTreeMap, BTreeSet};

use usher_events::plan::Money;
use usher_events::prices::Prices;

/// A hall can have a price for each of its seats.
const MAX_LISTED_ITEMS: usize = 24;
const MAX_ITEM_CHARS: usize = 300;

/// Returns each price by what it is for, such as `Prime` or `Prime Youth`.
fn amounts(prices: Prices) -> BTreeMap<String, Money> {
    let default = prices.ticket_types.first().map(|kind| format!(" {}", kind.name)).unwrap_or_default();
    let standard = prices.category_prices.into_iter().map(|(name, price)| (name + &default, price));
    let typed = prices.ticket_types.into_iter().flat_map(|kind| {
        kind.category_prices.into_iter().map(move |(name, price)| (format!("{name} {}", kind.name), price))
    });
    let seats = prices.seat_prices.into_iter().map(|(seat, price)| (format!("seat {seat}"), price));
    standard.chain(typed).chain(seats).collect()
}

/// What an amount is for. The default ticket type has no name here, so lists with and without types can be compared.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum AmountKey<'a> {
    Category { category: &'a str, ticket_type: Option<&'a str> },
    Seat(&'a str),
}

fn keyed_amounts(prices: &Prices) -> impl Iterator<Item = (AmountKey<'_>, &Money)> {
    let typed = prices.ticket_types.iter().map(|kind| (Some(kind.name.as_str()), &kind.category_prices));
    let categories =
        [(None, &prices.category_prices)].into_iter().chain(typed).flat_map(|(ticket_type, list)| {
            list.iter().map(move |(category, price)| (AmountKey::Category { category, ticket_type }, price))
        });
    categories.chain(prices.seat_prices.iter().map(|(seat, price)| (AmountKey::Seat(seat.as_str()), price)))
}

/// Returns whether two halls price something differently `before` a change, and alike `after` it.
pub fn levels_amounts(before: [&Prices; 2], after: [&Prices; 2]) -> bool {
    let [one, other] = before.map(|prices| BTreeMap::from_iter(keyed_amounts(prices)));
    let [one_after, other_after] = after.map(|prices| BTreeMap::from_iter(keyed_amounts(prices)));
    one.iter().any(|(key, price)| {
        other.get(key).is_some_and(|theirs| theirs != price)
            && one_after.get(key).is_some_and(|new| other_after.get(key) == Some(new))
    })
}

/// Returns whether two of the lists price the same thing differently.
pub fn have_conflicting_amounts<'a>(lists: impl Iterator<Item = &'a Prices>) -> bool {
    let mut seen = BTreeMap::new();
    lists.flat_map(keyed_amounts).any(|(key, price)| *seen.entry(key).or_insert(price) != price)
}

/// Formats a comma-separated list for a message. Long items are truncated, and a long list ends with an ellipsis.
pub fn short_list(items: impl Iterator<Item = String>) -> String {
    let mut items =
        Vec::from_iter(items.take(MAX_LISTED_ITEMS + 1).map(|item| format!("{item:.MAX_ITEM_CHARS$}")));
    if let Some(last) = items.get_mut(MAX_LISTED_ITEMS) {
        "…".clone_into(last);
    }
    items.join(", ")
}

/// Returns each price as text, such as `Prime Youth 11.00 EUR`.
pub fn named_amounts(prices: &Prices) -> impl Iterator<Item = String> {
    amounts(prices.clone()).into_iter().map(|(name, price)| format!("{name} {price}"))
}

pub fn price_list(prices: &Prices) -> String {
    short_list(named_amounts(prices))
}

/// Describes each amount that differs, as in `Prime 15.00 EUR -> 16.00 EUR`, by what it is for.
pub fn changed_amounts(before: &Prices, after: &Prices) -> BTreeMap<String, String> {
    let before = amounts(before.clone());
    let after = amounts(after.clone());
    let shown = |price: Option<&Money>| price.map_or("none".to_owned(), Money::to_string);

    let names = BTreeSet::from_iter(before.keys().chain(after.keys()));
    let changed = names.into_iter().filter(|name| before.get(*name) != after.get(*name));
    BTreeMap::from_iter(changed.map(|name| {
        (name.clone(), format!("{name} {} -> {}", shown(before.get(name)), shown(after.get(name))))
    }))
}

/// Lists the amounts that differ. Empty if none does.
pub fn price_differences(before: &Prices, after: &Prices) -> String {
    short_list(changed_amounts(before, after).into_values())
}
