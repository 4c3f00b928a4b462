//! The index of a cohort (a closed lobby's tickets), which serves proofs and downloads. The tickets stay in the view.

use std::sync::Arc;

use bytes::Bytes;
use futures::StreamExt;
use futures::stream::{self, BoxStream};
use tokio::sync::{Mutex, OnceCell};
use usher_events::draw::{merkle_root, sort_key};
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_http::problem::{Problem, ProblemType};
use usher_projector::queue::{DrawBlock, DrawList, DrawView, QueueReader, TICKETS_PER_BLOCK};
use usher_telemetry::spawn_in_context;

use super::tree::MerkleTree;
use crate::state::view_unavailable;

/// A cohort of up to this many tickets is kept in memory for all downloads. A larger one is streamed from the view.
const MAX_RESIDENT_TICKETS: usize = if cfg!(test) { 1_000 } else { 2_000_000 };
/// Number of tickets per chunk of a download; a multiple of the block size.
const TICKETS_PER_CHUNK: usize = 2_048;

/// The Merkle root of the cohort, and that of the drawn order once the draw is held.
pub(super) type DrawRoots = (Hash, Option<Hash>);

/// A leaf's index in a Merkle tree, and its audit path.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct InclusionProof {
    /// The leaf's index, from 0.
    pub(super) index: usize,
    /// Sibling hashes from the leaf up.
    pub(super) path: Vec<Hash>,
}

pub(super) fn unreadable() -> Problem {
    Problem::of(ProblemType::ViewUnavailable).detail("the cohort cannot be read now")
}

struct IndexedList {
    /// The first ticket of each block.
    firsts: Vec<Ticket>,
    tree: MerkleTree,
}

impl IndexedList {
    /// Reads a list's index, and checks it against the published `root`.
    async fn read(
        view: &dyn QueueReader,
        opening: &OpeningId,
        list: DrawList,
        root: Hash,
    ) -> Result<Self, Problem> {
        let blocks = view.draw_index(opening, list).await.map_err(view_unavailable)?;
        let (firsts, roots) = blocks.into_iter().map(|DrawBlock { first, root }| (first, root)).unzip();
        let tree = tokio::task::spawn_blocking(|| MerkleTree::new(roots)).await.map_err(Problem::internal)?;
        if tree.root() != root {
            tracing::warn!(%opening, ?list, "the draw's list is missing from the view, as during a rebuild, or differs from its root");
            return Err(unreadable());
        }
        Ok(Self { firsts, tree })
    }
}

/// The index of a closed lobby, and of its drawn order once the draw is held.
pub(super) struct Cohort {
    view: Arc<dyn QueueReader>,
    opening: OpeningId,
    draw: DrawView,
    ascending: IndexedList,
    drawn: Option<IndexedList>,
    resident_tickets: OnceCell<Arc<[Ticket]>>,
    /// Lets only one download at a time read a chunk, so that downloads cannot overload the view.
    download_turn: Mutex<()>,
}

impl Cohort {
    /// Reads the index of the closed lobby, and that of the drawn order if `draw` has its Merkle root. A drawn order
    /// that reached the view after `draw` was read is ignored.
    pub(super) async fn read(
        view: Arc<dyn QueueReader>,
        opening: OpeningId,
        draw: DrawView,
    ) -> Result<Self, Problem> {
        let root = draw.cohort_root.ok_or_else(unreadable)?;
        let ascending = IndexedList::read(&*view, &opening, DrawList::Cohort, root).await?;
        let drawn = match draw.order_root {
            Some(root) => Some(IndexedList::read(&*view, &opening, DrawList::Order, root).await?),
            None => None,
        };
        let (resident_tickets, download_turn) = Default::default();
        Ok(Self { view, opening, draw, ascending, drawn, resident_tickets, download_turn })
    }

    pub(super) fn len(&self) -> usize {
        self.draw.count.unwrap_or(0) as usize
    }

    /// An upper bound on the cohort's memory: two indexes with three hashes per block, and the tickets kept for
    /// downloads.
    pub(super) fn max_bytes(&self) -> usize {
        let copy = if self.len() <= MAX_RESIDENT_TICKETS { self.len() } else { 0 };
        32 * (6 * self.ascending.firsts.len() + copy)
    }

    /// Proves that a ticket is in the cohort. Returns `None` if it is not.
    pub(super) async fn prove_membership(&self, ticket: &Ticket) -> Result<Option<InclusionProof>, Problem> {
        let later_blocks = self.ascending.firsts.partition_point(|first| first <= ticket);
        self.prove(DrawList::Cohort, &self.ascending, later_blocks, ticket).await
    }

    /// Proves the drawn position of a ticket of the cohort. Returns `None` before the draw.
    pub(super) async fn prove_position(&self, ticket: &Ticket) -> Result<Option<InclusionProof>, Problem> {
        let (Some(drawn), Some(seed)) = (&self.drawn, &self.draw.seed) else { return Ok(None) };
        let beacon = self.draw.beacon_value.as_ref().map(|value| &value.randomness);
        let key = sort_key(seed, &self.ascending.tree.root(), beacon);
        let own = key(ticket);
        let later_blocks = drawn.firsts.partition_point(|first| key(first) <= own);
        self.prove(DrawList::Order, drawn, later_blocks, ticket).await?.ok_or_else(unreadable).map(Some)
    }

    /// Returns the inclusion proof of `ticket` in `list`, or `None` if the ticket is absent. `later_blocks` is the
    /// index of the first block that starts after the ticket, so only block `later_blocks - 1` is searched.
    async fn prove(
        &self,
        list: DrawList,
        index: &IndexedList,
        later_blocks: usize,
        ticket: &Ticket,
    ) -> Result<Option<InclusionProof>, Problem> {
        let Some(block) = later_blocks.checked_sub(1) else { return Ok(None) };
        let start = block * TICKETS_PER_BLOCK;
        let read = self.view.draw_slice(&self.opening, list, start..start + TICKETS_PER_BLOCK);
        let tickets = read.await.map_err(view_unavailable)?;
        let at = tickets.iter().position(|found| found == ticket);
        // Verify the block even if the ticket is not in it, so that an emptied view gives 503 instead of 404.
        let path = index.tree.audit_path(block, &tickets, at.unwrap_or(0)).ok_or_else(unreadable)?;
        Ok(at.map(|at| InclusionProof { index: start + at, path }))
    }

    /// Streams the tickets in ascending order, as raw bytes.
    pub(super) async fn download(
        self: Arc<Self>,
    ) -> Result<BoxStream<'static, std::io::Result<Bytes>>, Problem> {
        if self.len() <= MAX_RESIDENT_TICKETS {
            self.resident_tickets.get_or_try_init(|| self.read_whole_cohort()).await?;
        }
        let starts = stream::iter((0..self.len()).step_by(TICKETS_PER_CHUNK));
        // Read in a separate task, so that a client that stops receiving cannot hold `download_turn` and block others.
        let chunks = starts.then(move |start| spawn_in_context(Arc::clone(&self).read_chunk(start)));
        let failed = || std::io::Error::other("the cohort cannot be read now");
        Ok(chunks.map(move |chunk| chunk.ok().and_then(Result::ok).ok_or_else(failed)).boxed())
    }

    async fn read_whole_cohort(&self) -> Result<Arc<[Ticket]>, Problem> {
        let tickets = self.view.cohort(&self.opening).await.map_err(view_unavailable)?;
        let hashed = tokio::task::spawn_blocking(|| (merkle_root(&tickets), tickets));
        let (root, tickets) = hashed.await.map_err(Problem::internal)?;
        if root == self.ascending.tree.root() { Ok(tickets) } else { Err(unreadable()) }
    }

    async fn read_chunk(self: Arc<Self>, start: usize) -> Result<Bytes, Problem> {
        let range = start..self.len().min(start + TICKETS_PER_CHUNK);
        let pack = |tickets: &[Ticket]| tickets.iter().flat_map(|ticket| ticket.0).collect();
        if let Some(tickets) = self.resident_tickets.get() {
            return tickets.get(range).map(pack).ok_or_else(unreadable);
        }
        let _turn = self.download_turn.lock().await;
        let read = self.view.draw_slice(&self.opening, DrawList::Cohort, range.clone());
        let tickets = read.await.map_err(view_unavailable)?;
        // Hashing every download would be too slow. Checking the chunk's length and first ticket detects a view that
        // was emptied or rebuilt meanwhile.
        let is_intact = tickets.len() == range.len()
            && tickets.first() == self.ascending.firsts.get(start / TICKETS_PER_BLOCK);
        if is_intact { Ok(pack(&tickets)) } else { Err(unreadable()) }
    }
}
