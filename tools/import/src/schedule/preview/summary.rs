//! The first lines of a preview: the distinct price lists, changes of the standard prices, and the blocked seats.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use usher_events::halls::SeatLabels;
use usher_events::plan::Plan;
use usher_events::prices::{PriceBasis, Prices};
use usher_events::time::Timestamp;
use usher_halls::{BlockScope, StandardSource, named_amounts, price_differences, short_list};
use usher_text::user_text::{escape_line, isolate};

use crate::schedule::blocks;
use crate::schedule::options::TablePurpose;
use crate::schedule::other_openings::Occupancy;
use crate::schedule::prepared_halls::PreparedHalls;
use crate::schedule::standard_changes::StandardChange;
use crate::schedule::standards::{HallStandard, ShowingsByHall, Standards};
use crate::schedule::{Hall, Programme, ScheduleCheck, ScheduleOptions, ScheduledShowing};
use crate::{count_with_noun, shorten};

pub(super) const NEW_STANDARD_HEADING: &str = "Standard prices from now on";
/// Less than `short_list` keeps of an item, so that it never cuts off an isolation mark.
const MAX_LISTED_NAME_CHARS: usize = 200;

pub(in crate::schedule) fn summary(
    check: &ScheduleCheck,
    halls: &PreparedHalls,
    options: &ScheduleOptions,
) -> String {
    let standards = Standards::new(&halls.programme);
    let imported = check.showings.iter().filter(|line| line.is_imported());
    let used = standards.group(imported.map(|line| &line.showing));
    let blocked = used.iter().flat_map(|(it, _)| blocked_seats(it.hall, &halls.plans[&it.hall.plan]));
    let changes = standard_changes(check, &standards);

    let sections = [
        ("Prices", price_lists(&used, check, options)),
        (NEW_STANDARD_HEADING, changed_standards(changes.map(|(standard, change)| (standard.hall, change)))),
        ("Blocked seats", blocked.collect()),
    ];
    String::from_iter(sections.into_iter().filter(|(_, lines)| !lines.is_empty()).map(|(heading, lines)| {
        format!(
            "{heading}:\n{}",
            String::from_iter(lines.iter().map(|line| format!("  {}\n", escape_line(line))))
        )
    }))
}

fn list_names(names: impl IntoIterator<Item = String>) -> String {
    short_list(names.into_iter().map(|name| isolate(shorten(name, MAX_LISTED_NAME_CHARS))))
}

fn source(
    showing: &ScheduledShowing,
    standard: &HallStandard<'_>,
    check: &ScheduleCheck,
    options: &ScheduleOptions,
) -> String {
    let hall = standard.hall;
    let has_table = hall.table_standard().is_some();
    if has_table
        && options.table_purpose() == Some(TablePurpose::OneOff)
        && showing.price_basis == Some(PriceBasis::Own)
    {
        return "one-off, from the price table".to_owned();
    }
    if let Some(PriceBasis::Band(band)) = &showing.price_basis {
        let origin = if hall.has_band(&showing.prices, band) { "from the price table" } else { "kept" };
        return format!("band `{}`, {origin}", isolate(band));
    }
    if !standard.follows_a_standard(showing) {
        return "the showing's own, kept".to_owned();
    }
    if hall.is_priced_by_table || check.standard_changes.iter().any(|it| it.is_about(hall)) {
        return "standard, from the price table".to_owned();
    }
    if let Some(opening) = &hall.origin {
        return format!("standard, from the opening `{opening}`");
    }

    let is_plans = standard.standard.source == StandardSource::Plan && standard.is_in_period(showing, None);
    let text = match (standard.has_standard(showing), is_plans) {
        (false, _) => "an earlier standard, kept",
        (true, true) => "standard, from the hall's plan",
        (true, false) => "standard, as last changed",
    };
    text.to_owned()
}

/// Lists every amount. Single seats are counted by price, because a hall can have a price for each.
fn all_amounts(mut prices: Prices) -> String {
    let mut seats = BTreeMap::<_, usize>::new();
    for price in std::mem::take(&mut prices.seat_prices).into_values() {
        *seats.entry((price.amount, price.to_string())).or_default() += 1;
    }

    let mut parts = Vec::from_iter(named_amounts(&prices));
    parts.extend(
        seats
            .iter()
            .map(|((_, price), count)| format!("{} {price}", count_with_noun(*count, "seat", "seats"))),
    );
    if parts.is_empty() { "no prices".to_owned() } else { parts.join(", ") }
}

fn price_lists(used: &ShowingsByHall<'_>, check: &ScheduleCheck, options: &ScheduleOptions) -> Vec<String> {
    let mut lists = BTreeMap::<_, (usize, BTreeSet<String>)>::new();
    for (standard, showings) in used {
        for showing in showings {
            let source = source(showing, standard, check, options);
            let key = (source, all_amounts(standard.complete(&showing.prices)));
            let (count, halls) = lists.entry(key).or_default();
            *count += 1;
            halls.insert(standard.hall.place_name());
        }
    }

    let mut lists = Vec::from_iter(lists);
    lists.sort_by_key(|(_, (count, _))| std::cmp::Reverse(*count));
    Vec::from_iter(lists.into_iter().flat_map(|((source, amounts), (count, halls))| {
        let count = count_with_noun(count, "showing", "showings");
        [amounts, format!("  {source}: {count} in {}", list_names(halls))]
    }))
}

fn standard_changes<'s>(
    check: &'s ScheduleCheck,
    standards: &'s Standards<'s>,
) -> impl Iterator<Item = (&'s HallStandard<'s>, &'s StandardChange)> {
    check.standard_changes.iter().filter_map(|it| Some((standards.at(&it.plan, it.venue.as_ref())?, it)))
}

/// Returns a line for each distinct change, with the halls that it applies to.
pub(super) fn changed_standards<'s>(
    changes: impl Iterator<Item = (&'s Hall, &'s StandardChange)>,
) -> Vec<String> {
    let mut halls = BTreeMap::<_, Vec<_>>::new();
    for (hall, change) in changes {
        let day = change.from.map(|day| format!("from {day}: ")).unwrap_or_default();
        halls
            .entry(day + &price_differences(&change.before, &change.after))
            .or_default()
            .push(hall.place_name());
    }

    halls.into_iter().map(|(amounts, halls)| format!("{amounts} in {}", list_names(halls))).collect()
}

/// Returns a note for each kind of thing that new standard prices do not reach: showings, halls and openings.
pub(in crate::schedule) fn left_out_of_new_standard(
    check: &ScheduleCheck,
    programme: &Programme,
    now: Timestamp,
) -> Vec<String> {
    if check.standard_changes.is_empty() {
        return Vec::new();
    }

    let standards = Standards::new(programme);
    let occupancy = Occupancy::new(&programme.other_openings);
    let listed = check.showings.iter().map(|line| &line.showing).chain(&check.removed);
    let listed = HashSet::<_>::from_iter(listed.map(|it| &it.showing));
    let mut changed = HashSet::new();
    let mut openings = BTreeSet::new();
    let mut unlisted = 0;
    for (standard, _) in standard_changes(check, &standards) {
        changed.insert(standard.hall.place_name());
        openings.extend(occupancy.openings_in(&standard.hall.room(), now));
        unlisted += standard.upcoming(now).filter(|it| !listed.contains(&it.showing)).count();
    }

    let is_used = |hall: &Hall| check.table_differences.iter().any(|it| it.is_about(hall));
    let differing = standards.all().filter(|it| it.table_difference().is_some() && !is_used(it.hall));
    let other_halls =
        list_names(differing.map(|it| it.hall.place_name()).filter(|name| !changed.contains(name)));
    let openings = short_list(openings.iter().map(|id| format!("`{id}`")));

    let mut left_out = Vec::new();
    if unlisted > 0 {
        left_out.push(format!(
            "{} that the file does not list",
            count_with_noun(unlisted, "showing", "showings")
        ));
    }
    if !other_halls.is_empty() {
        left_out.push(format!("{other_halls}, which the file does not use"));
    }
    if !openings.is_empty() {
        left_out.push(format!("{openings}; if one of them needs these prices, use `usher schedule reprice`"));
    }
    left_out
        .iter()
        .map(|what| format!("the new standard prices do not change {}", escape_line(what)))
        .collect()
}

fn blocked_seats(hall: &Hall, plan: &Plan) -> Vec<String> {
    let mut layout = BTreeMap::from_iter(&plan.details.blocked);
    let mut lines = Vec::new();
    for block in hall.blocks() {
        let effect = match block.scope {
            BlockScope::Layout => continue,
            BlockScope::Lasting => "out of service",
            BlockScope::Released => "released by staff, so on sale in new showings",
        };
        for seat in &block.seats {
            layout.remove(&seat.seat);
        }
        lines.push(format!(
            "{}, {} ({effect})",
            isolate(hall.place_name()),
            isolate(blocks::describe(block))
        ));
    }

    let labels = SeatLabels::new(plan);
    let mut by_reason = BTreeMap::<_, Vec<_>>::new();
    for (seat, reason) in layout {
        by_reason.entry(reason).or_default().extend(labels.label(seat).map(str::to_owned));
    }
    lines.extend(by_reason.into_iter().map(|(reason, seats)| {
        format!("{}, {}: {} (in the plan)", isolate(hall.place_name()), list_names(seats), isolate(reason))
    }));
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_right_to_left_name_in_a_list_is_isolated_even_if_it_is_cut() {
        let listed = list_names(["قاعة · Hall 1".to_owned(), "Hall 2".to_owned(), "ق".repeat(1_000)]);
        let cut = "ق".repeat(MAX_LISTED_NAME_CHARS);
        assert_eq!(listed, format!("\u{2068}قاعة · Hall 1\u{2069}, Hall 2, \u{2068}{cut}…\u{2069}"));
    }
}
