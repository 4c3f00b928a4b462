//! Puts a table's prices into a plan.

use usher_events::plan::Plan;
use usher_events::prices::TicketType;

use super::{PriceLine, Priced, Read, currencies, folded};
use crate::cause::Cause;
use crate::files::Fault;

/// The plan with the table's prices. Categories and seats that the table does not name keep theirs.
pub(crate) fn put_into(mut plan: Plan, read: &Read) -> Result<Plan, Fault> {
    let mut types = ticket_types(&plan.details.ticket_types, read)?;
    for PriceLine { of, price, ticket_type, .. } in &read.lines {
        let other =
            types.iter_mut().skip(1).find(|one| ticket_type.as_ref().is_some_and(|name| is(one, name)));
        match (of.clone(), other) {
            (Priced::Seat(seat), _) => plan.details.seat_prices.insert(seat, price.clone()),
            (Priced::Category(name), Some(other)) => other.category_prices.insert(name, price.clone()),
            (Priced::Category(name), None) => plan.details.category_prices.insert(name, price.clone()),
        };
    }
    // A type that is sold nowhere is left out.
    let sold =
        types.into_iter().enumerate().filter(|(nth, one)| *nth == 0 || !one.category_prices.is_empty());
    plan.details.ticket_types = sold.map(|(_, one)| one).collect();
    if let [one, other, ..] = Vec::from_iter(currencies(&plan))[..] {
        return Err(Fault::new(Cause::TwoCurrencies, &[&one, &other]));
    }
    plan.check().map_err(Fault::of_plan)?;
    Ok(plan)
}

fn is(ticket_type: &TicketType, name: &str) -> bool {
    folded(&ticket_type.name) == folded(name)
}

/// The table's types replace the `old` ones. One that stays keeps its name, its translations, and its prices in the
/// categories that the table does not name.
fn ticket_types(old: &[TicketType], read: &Read) -> Result<Vec<TicketType>, Fault> {
    let Some(first) = read.types.first() else { return Ok(old.to_vec()) };
    let is_alone = read.types.len() == 1;
    if let [default, others @ ..] = old
        && !is(default, first)
        && (is_alone || others.iter().any(|other| is(other, first)))
    {
        return Err(Fault::new(Cause::OtherDefault, &[first, &default.name]));
    }
    if is_alone {
        return Ok(old.to_vec());
    }
    let kept = |name: &String| {
        let new = || TicketType {
            name: name.clone(),
            titles: Default::default(),
            category_prices: Default::default(),
        };
        let mut kept = old.iter().find(|one| is(one, name)).cloned().unwrap_or_else(new);
        for line in &read.lines {
            if let Priced::Category(category) = &line.of {
                kept.category_prices.remove(category);
            }
        }
        kept
    };
    Ok(read.types.iter().map(kept).collect())
}
