//! Merges a price table's prices into a plan.

use usher_events::plan::Plan;
use usher_events::prices::TicketType;

use super::{ParsedPrices, PriceLine, PriceTarget, normalize_name, plan_currencies};
use crate::cause::Cause;
use crate::files::ImportError;

/// Returns the plan with the table's prices. Categories and seats that the table does not name keep their
/// prices.
pub(crate) fn apply_prices(mut plan: Plan, parsed: &ParsedPrices) -> Result<Plan, ImportError> {
    let mut types = merged_ticket_types(&plan.details.ticket_types, parsed)?;
    for PriceLine { of: target, price, ticket_type, .. } in &parsed.lines {
        let other =
            types.iter_mut().skip(1).find(|one| ticket_type.as_ref().is_some_and(|name| has_name(one, name)));
        match (target.clone(), other) {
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
fn merged_ticket_types(old: &[TicketType], parsed: &ParsedPrices) -> Result<Vec<TicketType>, ImportError> {
    let Some(first) = parsed.ticket_types.first() else { return Ok(old.to_vec()) };
    let is_alone = parsed.ticket_types.len() == 1;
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
        for line in &parsed.lines {
            if let PriceTarget::Category(category) = &line.of {
                merged.category_prices.remove(category);
            }
        }
        merged
    };
    Ok(parsed.ticket_types.iter().map(merged).collect())
}
