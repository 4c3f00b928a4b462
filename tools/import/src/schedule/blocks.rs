//! A hall's blocked seats.

use usher_halls::{Block, short_list};

use super::Hall;

/// Whether an earlier opening's blocked seats are also blocked in the next one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum BlockChoice {
    Keep,
    Release,
}

/// Names the seats and the reason, as in `G7, G8: broken`.
pub(super) fn describe(block: &Block) -> String {
    format!("{}: {}", short_list(block.seats.iter().map(|it| it.label.clone())), block.reason)
}

impl Hall {
    pub(super) fn blocks(&self) -> impl Iterator<Item = &Block> {
        self.stated.iter().flat_map(|stated| &stated.blocks).chain(&self.inherited_facts.out_of_service)
    }
}
