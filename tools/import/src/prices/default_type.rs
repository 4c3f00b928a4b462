//! Chooses the default ticket type. The table's order does not decide it, because tables get sorted.

use super::bands::IN_HEADINGS;
use super::heading::{FULL_PRICE_TYPE_WORDS, REDUCED_TYPE_WORDS, mentions};
use super::reader::PriceReader;
use super::{TableMapping, choice_error, index_of_name};
use crate::cause::Cause;
use crate::files::{ImportError, MappingField};

/// How likely a ticket type is to be the default, judging by its name. The most likely sorts first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    FullPrice,
    Unknown,
    Reduced,
}

pub(super) fn rank(name: &str) -> Rank {
    match (mentions(name, FULL_PRICE_TYPE_WORDS), mentions(name, REDUCED_TYPE_WORDS)) {
        (true, false) => Rank::FullPrice,
        (false, true) => Rank::Reduced,
        _ => Rank::Unknown,
    }
}

/// Returns the index of the default among `types`, which is not empty.
pub(super) fn choose(
    reader: &PriceReader<'_>,
    types: &[String],
    is_first_dearest: bool,
) -> Result<usize, ImportError> {
    let question = || choice_error(Cause::WhichDefaultType, MappingField::DefaultType, types.iter());
    if let Some(name) = &reader.mapping.default_type {
        return index_of_name(types, name).ok_or_else(question);
    }

    let of_plan = reader.plan.details.ticket_types.first();
    // If the user chose the price columns, the first one is the default. If the table has a single type and the plan
    // already has types, `merge` checks that it is the plan's default.
    let TableMapping { price_columns, band_columns, .. } = reader.mapping;
    let are_chosen = price_columns.len() == types.len() && !band_columns.iter().any(|one| one == IN_HEADINGS);
    if are_chosen || (types.len() == 1 && of_plan.is_some()) {
        return Ok(0);
    }
    if let Some(at) = of_plan.and_then(|default| index_of_name(types, &default.name)) {
        return Ok(at);
    }

    match Vec::from_iter((0..types.len()).filter(|at| rank(&types[*at]) == Rank::FullPrice))[..] {
        [only] => Ok(only),
        _ if is_first_dearest && rank(&types[0]) != Rank::Reduced => Ok(0),
        _ => Err(question()),
    }
}
