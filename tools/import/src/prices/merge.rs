//! Merges a price table's prices into a plan.

use std::collections::BTreeMap;

use usher_events::plan::Plan;
use usher_events::prices::{Prices, TicketType};

use super::{ParsedPrices, PriceLine, PriceTarget, normalize_name, plan_currencies};
use crate::cause::Cause;
use crate::files::ImportError;

/// Returns the plan with the table's standard prices, and the complete prices of each band. Categories and
/// seats that the table does not name keep their prices.
pub(crate) fn apply_prices(
    plan: &Plan,
    parsed: &ParsedPrices,
) -> Result<(Plan, BTreeMap<String, Prices>), ImportError> {
    // A chain's table also prices the categories of other halls.
    let is_for_plan = |line: &&PriceLine| match &line.of {
        PriceTarget::Category(name) => plan.seating.categories.iter().any(|it| it.name == *name),
        PriceTarget::Seat(_) => true,
    };
    let priced = |indexes: &[usize]| {
        let lines = Vec::from_iter(indexes.iter().map(|at| &parsed.lines[*at]).filter(is_for_plan));
        apply_lines(plan.clone(), &parsed.ticket_types, &lines)
    };
    let standard = priced(&parsed.standard_lines)?;
    let mut bands = BTreeMap::new();
    for (name, indexes) in &parsed.bands {
        bands.insert(name.clone(), priced(indexes)?.details.prices());
    }
    Ok((standard, bands))
}

/// Finds the ticket type called `name`, unless it is the default, whose prices are the categories' own.
fn other_type<'a>(types: &'a mut [TicketType], name: Option<&str>) -> Option<&'a mut TicketType> {
    types.iter_mut().skip(1).find(|one| name.is_some_and(|name| has_name(one, name)))
}

fn apply_lines(mut plan: Plan, type_names: &[String], lines: &[&PriceLine]) -> Result<Plan, ImportError> {
    let mut types = merged_ticket_types(&plan.details.ticket_types, type_names, lines)?;
    for PriceLine { of: target, price, ticket_type, .. } in lines {
        match (target.clone(), other_type(&mut types, ticket_type.as_deref())) {
            (PriceTarget::Seat(seat), _) => plan.details.seat_prices.insert(seat, price.clone()),
            (PriceTarget::Category(name), Some(other)) => other.category_prices.insert(name, price.clone()),
            (PriceTarget::Category(name), None) => plan.details.category_prices.insert(name, price.clone()),
        };
    }
    // Drop ticket types, other than the default, that have no price in any category.
    let sold =
        types.into_iter().enumerate().filter(|(nth, one)| *nth == 0 || !one.category_prices.is_empty());
    plan.details.ticket_types = sold.map(|(_, one)| one).collect();
    if let [one, other, ..] = Vec::from_iter(plan_currencies(&plan))[..] {
        return Err(ImportError::new(Cause::TwoCurrencies, &[&one, &other]));
    }
    plan.check().map_err(ImportError::from_plan_error)?;
    Ok(plan)
}

fn has_name(ticket_type: &TicketType, name: &str) -> bool {
    normalize_name(&ticket_type.name) == normalize_name(name)
}

/// Replaces the `old` ticket types with the table's. A type that remains keeps its name, its translations,
/// and its prices in the categories that the table does not name.
fn merged_ticket_types(
    old: &[TicketType],
    names: &[String],
    lines: &[&PriceLine],
) -> Result<Vec<TicketType>, ImportError> {
    let Some(first) = names.first() else { return Ok(old.to_vec()) };
    let is_alone = names.len() == 1;
    if let [default, others @ ..] = old
        && !has_name(default, first)
        && (is_alone || others.iter().any(|other| has_name(other, first)))
    {
        return Err(ImportError::new(Cause::OtherDefault, &[first, &default.name]));
    }
    if is_alone {
        return Ok(old.to_vec());
    }

    let merged = |name: &String| {
        let new = || TicketType {
            name: name.clone(),
            titles: Default::default(),
            category_prices: Default::default(),
        };
        let mut merged = old.iter().find(|one| has_name(one, name)).cloned().unwrap_or_else(new);
        for line in lines {
            if let PriceTarget::Category(category) = &line.of {
                merged.category_prices.remove(category);
            }
        }
        merged
    };

    Ok(names.iter().map(merged).collect())
}
