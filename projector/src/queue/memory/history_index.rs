//! The log offsets of each ticket's events, as compact linked lists from newest to oldest. Links are small
//! because a large queue has millions.

use std::sync::Arc;

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use usher_log::record::Offset;

use super::packed::{read_blocks, write_blocks};

/// The number of history links per chunk. Clones of the index share all unmodified chunks.
const LINKS_PER_CHUNK: usize = 4_096;
/// Size of a packed link: a log offset and the id of the previous link.
const LINK_BYTES: usize = 8 + 4;

#[derive(Debug, Clone, Copy)]
struct HistoryLink {
    offset: Offset,
    previous: u32,
}

/// The history links of all tickets, in log order.
#[derive(Debug, Clone, Default)]
pub(super) struct HistoryIndex(Vec<Arc<Vec<HistoryLink>>>);

impl HistoryIndex {
    fn len(&self) -> usize {
        let last = self.0.last().map_or(0, |chunk| chunk.len());
        self.0.len().saturating_sub(1) * LINKS_PER_CHUNK + last
    }

    /// Adds the event at `offset` to the list whose newest link is `previous` (0 for an empty list). Returns
    /// the new link's id, counted from 1.
    pub(super) fn add(&mut self, offset: Offset, previous: u32) -> u32 {
        if self.0.last().is_none_or(|chunk| chunk.len() == LINKS_PER_CHUNK) {
            self.0.push(Arc::new(Vec::with_capacity(if self.0.is_empty() { 16 } else { LINKS_PER_CHUNK })));
        }
        if let Some(chunk) = self.0.last_mut() {
            Arc::make_mut(chunk).push(HistoryLink { offset, previous });
        }
        u32::try_from(self.len()).unwrap_or(u32::MAX)
    }

    /// Returns the offsets in the list that ends at link `last`, newest first.
    pub(super) fn offsets_from(&self, last: u32) -> impl Iterator<Item = Offset> {
        let step = |link_id: u32| {
            let at = (link_id as usize).checked_sub(1)?;
            self.0.get(at / LINKS_PER_CHUNK)?.get(at % LINKS_PER_CHUNK).copied()
        };
        std::iter::successors(step(last), move |newer| step(newer.previous)).map(|step| step.offset)
    }
}

impl Serialize for HistoryIndex {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let pack = |step: &HistoryLink, bytes: &mut Vec<u8>| {
            bytes.extend(step.offset.to_le_bytes());
            bytes.extend(step.previous.to_le_bytes());
        };
        write_blocks(self.0.iter().map(|chunk| chunk.as_slice()), pack, serializer)
    }
}

impl<'de> Deserialize<'de> for HistoryIndex {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut index = Self::default();
        for step in read_blocks::<LINK_BYTES, D>(deserializer)?.into_iter().flatten() {
            let (offset, previous) = step.split_at(8);
            let invalid = |_| D::Error::custom("invalid step");
            let offset = Offset::from_le_bytes(offset.try_into().map_err(invalid)?);
            index.add(offset, u32::from_le_bytes(previous.try_into().map_err(invalid)?));
        }
        Ok(index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_tickets_offsets_survive_cloning_and_serialisation() {
        let (mut index, mut last) = (HistoryIndex::default(), [0; 3]);
        for offset in 0..20_000 {
            let ticket = offset as usize % 3;
            last[ticket] = index.add(offset, last[ticket]);
        }
        let copy = index.clone();
        index.add(20_000, last[0]);
        let read_back: HistoryIndex = rmp_serde::from_slice(&rmp_serde::to_vec(&copy).unwrap()).unwrap();
        for index in [copy, read_back] {
            for (ticket, last) in (0..).zip(last) {
                let expected: Vec<Offset> = (0..20_000).filter(|offset| offset % 3 == ticket).rev().collect();
                assert_eq!(index.offsets_from(last).collect::<Vec<_>>(), expected);
            }
            assert_eq!(index.offsets_from(0).count(), 0);
        }
    }
}
