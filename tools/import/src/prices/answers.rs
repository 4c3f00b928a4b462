//! Tries the answers to a price table's question before they are offered, and drops those that lead nowhere.

use super::groups::TableSource;
use super::reader::PriceReader;
use super::{ParsedPrices, TableMapping};
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};

/// Limits the work for one question: the table's size times the number of trials. Each answer gets an equal share,
/// so that the first ones cannot use it up. Untried answers stay on offer.
const MAX_TRIED_BYTES: usize = 1024 * 1024;
const MAX_TRIALS_PER_ANSWER: usize = 200;

/// Reads the table. If no answer to its question would work, returns the errors that the user would meet instead.
pub(super) fn read(reader: PriceReader<'_>, sheet: &TableSource<'_>) -> ParsedPrices {
    let mut read = reader.read(sheet);
    let Some(question) = read.errors.pop_if(|error| is_triable(error)) else { return read };
    let (question, mut candidates) = question.split_candidates();
    let share = MAX_TRIALS_PER_ANSWER.min(MAX_TRIED_BYTES / (sheet.len() * candidates.len()).max(1));
    let mut obstacles = Vec::new();
    // A reduced price may be missing in some categories, so its column works only after that of the default type.
    let after_default = candidates.first().map(|first| with_answer(reader.mapping.clone(), first));
    candidates.retain(|candidate| {
        let mut trials = Trials { sheet, remaining: share };
        let Err(errors) = trials.follow(reader, candidate) else { return true };
        obstacles.push(errors);
        let mapping = after_default.as_ref().filter(|_| candidate.field == MappingField::PriceColumns);
        mapping.is_some_and(|mapping| trials.follow(PriceReader { mapping, ..reader }, candidate).is_ok())
    });
    // If no column fits, the errors of reading the wrong one would only confuse.
    let is_refusal = matches!(question.cause, Cause::NoNameColumn | Cause::NoPriceColumn);
    match obstacles.into_iter().min_by_key(Vec::len).filter(|_| candidates.is_empty() && !is_refusal) {
        Some(errors) => read.errors.extend(errors),
        None => read.errors.push(question.with_candidates(candidates)),
    }
    read
}

/// Notes are asked about last, and a unit changes only the amounts, so their answers need no trial. A mistyped answer
/// stays in the request, so trying another beside it would always fail.
fn is_triable(error: &ImportError) -> bool {
    !error.candidates.is_empty()
        && !matches!(
            error.cause,
            Cause::UnusedNote | Cause::WhichUnit | Cause::UnknownColumn | Cause::SameHeading
        )
}

struct Trials<'a> {
    sheet: &'a TableSource<'a>,
    remaining: usize,
}

impl Trials<'_> {
    /// Succeeds if some sequence of answers that starts with `candidate` reads the table.
    fn follow(
        &mut self,
        reader: PriceReader<'_>,
        candidate: &MappingCandidate,
    ) -> Result<(), Vec<ImportError>> {
        let Some(remaining) = self.remaining.checked_sub(1) else { return Ok(()) };
        self.remaining = remaining;

        let mapping = with_answer(reader.mapping.clone(), candidate);
        let reader = PriceReader { mapping: &mapping, ..reader };
        let errors = reader.read(self.sheet).errors;

        if let Some(question) = errors.last().filter(|error| is_triable(error)) {
            let mut obstacles = Vec::new();
            for next in &question.candidates {
                match self.follow(reader, next) {
                    Ok(()) => return Ok(()),
                    Err(errors) => obstacles.push(errors),
                }
            }
            return Err(obstacles.into_iter().min_by_key(Vec::len).unwrap_or_default());
        }

        let is_answerable = |error: &ImportError| {
            match error.cause {
                Cause::NoCurrency | Cause::AmbiguousAmount => true,
                // The trial has chosen a column twice.
                Cause::UnknownColumn => false,
                _ => !error.candidates.is_empty(),
            }
        };
        if errors.iter().all(is_answerable) { Ok(()) } else { Err(errors) }
    }
}

fn with_answer(
    mut mapping: TableMapping,
    MappingCandidate { field, value, .. }: &MappingCandidate,
) -> TableMapping {
    let value = value.clone();
    match field {
        MappingField::NameColumn => mapping.name_column = Some(value),
        MappingField::TypeColumn => mapping.type_column = Some(value),
        MappingField::DefaultType => mapping.default_type = Some(value),
        MappingField::StandardBand => mapping.standard_band = Some(value),
        MappingField::PriceColumns => mapping.price_columns.push(value),
        MappingField::BandColumns => mapping.band_columns.push(value),
        MappingField::IgnoreColumns => mapping.ignore_columns.push(value),
        // The other fields do not answer questions about a price table's layout.
        _ => {}
    }
    mapping
}
