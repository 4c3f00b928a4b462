use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use futures::{FutureExt, TryStreamExt};
use usher_events::draw::{drawn_order, inclusion_proof, merkle_root};
use usher_events::event::{DrawHeld, Event, LobbyClosed, OpeningScheduled, VisitorJoined};
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::queue::{DrawView, QueueReader};
use usher_projector::store::{Batch, Checkpoint, PositionedEvent, Store};

use super::cohort::{Cohort, DrawRoots};
use super::cohorts::CohortCache;
use super::draw_roots;

const SEED: Hash = Hash([7; 32]);

fn opening(name: &str) -> OpeningId {
    OpeningId::new(name).unwrap()
}

/// A view of the opening `a` after its draw.
#[derive(Clone)]
struct DrawnLobby {
    view: Arc<dyn QueueReader>,
    draw: DrawView,
    cohort: Vec<Ticket>,
    order: Vec<Ticket>,
}

impl DrawnLobby {
    async fn of(count: u32) -> Self {
        let ticket = |n: u32| Ticket::from_secret(&n.to_be_bytes().repeat(8).try_into().unwrap());
        let mut cohort: Vec<Ticket> = (0..count).map(ticket).collect();
        cohort.sort_unstable();
        let (at, cohort_root) = (Timestamp(0), merkle_root(&cohort));
        let order = drawn_order(&SEED, &cohort_root, None, &cohort);
        let joined = |ticket: &Ticket| VisitorJoined {
            at,
            ticket: *ticket,
            number: None,
            subject: None,
            source: None,
        };
        let events = std::iter::once(Event::from(scheduled()))
            .chain(cohort.iter().map(|it| joined(it).into()))
            .chain([
                LobbyClosed { at, cohort_root, count }.into(),
                DrawHeld { at, seed: SEED, beacon: None, order_root: merkle_root(&order) }.into(),
            ]);
        let checkpoint = |position| Checkpoint { position, ..Checkpoint::default() };
        let positioned = |(offset, event)| PositionedEvent {
            offset,
            opening: opening("a"),
            event: Arc::new(event),
            value: Vec::new().into(),
            operator: None,
            by_visitor: false,
            before: checkpoint(offset),
        };
        let (view, events): (_, Vec<_>) = (MemoryQueues::new(1), (0..).zip(events).map(positioned).collect());
        let to = checkpoint(events.len() as u64);
        view.apply(&Batch { partition: 0, follows: checkpoint(0), to, events }).await.unwrap();
        let draw = view.status(&opening("a"), 0).await.unwrap().value.unwrap().draw;
        Self { view: Arc::new(view), draw, cohort, order }
    }

    fn roots(&self) -> DrawRoots {
        draw_roots(&self.draw).unwrap()
    }

    fn read(&self) -> impl Future<Output = Result<Cohort, Problem>> + use<> {
        Cohort::read(Arc::clone(&self.view), opening("a"), self.draw.clone())
    }
}

fn scheduled() -> OpeningScheduled {
    OpeningScheduled {
        at: Timestamp(0),
        title: "A".to_owned(),
        titles: Default::default(),
        poster: None,
        opens_at: Timestamp(0),
        drains_at: None,
        closes_at: Timestamp(1),
        policy: Default::default(),
        seed_commitment: Hash::default(),
        draw_key_id: "k".to_owned(),
        beacon: None,
        plans: Default::default(),
        showings: Vec::new(),
        halls: Default::default(),
        rehearsal: None,
    }
}

#[tokio::test]
async fn only_tickets_of_the_cohort_have_membership_and_position_proofs() {
    for count in [0, 1, 32, 33, 100] {
        let lobby = DrawnLobby::of(count).await;
        let cohort = lobby.read().await.unwrap();
        for (index, (member, drawn)) in lobby.cohort.iter().zip(&lobby.order).enumerate() {
            let proof = cohort.prove_membership(member).await.unwrap().unwrap();
            assert_eq!((proof.index, Some(proof.path)), (index, inclusion_proof(&lobby.cohort, index)));
            let proof = cohort.prove_position(drawn).await.unwrap().unwrap();
            assert_eq!((proof.index, Some(proof.path)), (index, inclusion_proof(&lobby.order, index)));
        }
        for outsider in [0, 0x80, 0xff] {
            assert_eq!(cohort.prove_membership(&Ticket([outsider; 32])).await.unwrap(), None);
        }
    }
}

#[tokio::test]
async fn a_download_has_all_tickets_whether_served_from_memory_or_from_the_view() {
    for count in [0, 1_000, 4_100] {
        let lobby = DrawnLobby::of(count).await;
        let download = Arc::new(lobby.read().await.unwrap()).download().await.unwrap();
        let chunks: Vec<_> = download.try_collect().await.unwrap();
        assert_eq!(chunks.concat(), lobby.cohort.iter().flat_map(|ticket| ticket.0).collect::<Vec<_>>());
    }
}

#[tokio::test]
async fn a_cohort_that_does_not_match_the_published_root_is_not_served() {
    let mut lobby = DrawnLobby::of(100).await;
    lobby.draw.cohort_root = lobby.draw.order_root;
    assert_eq!(lobby.read().await.err().unwrap().kind(), "view-unavailable");
}

#[tokio::test]
async fn concurrent_requests_read_a_cohort_only_once() {
    let (cohorts, reads, lobby) = (CohortCache::default(), AtomicUsize::new(0), DrawnLobby::of(100).await);
    let opening = opening("a");
    let read = || {
        reads.fetch_add(1, Ordering::Relaxed);
        lobby.read()
    };
    futures::future::try_join_all((0..50).map(|_| cohorts.get(&opening, lobby.roots(), read))).await.unwrap();
    assert_eq!(reads.load(Ordering::Relaxed), 1);
}

#[tokio::test]
async fn a_read_finishes_after_its_request_is_dropped() {
    let (cohorts, opening, lobby) = (CohortCache::default(), opening("a"), DrawnLobby::of(100).await);
    let (finish_read, read) = tokio::sync::oneshot::channel();
    assert!(cohorts.get(&opening, lobby.roots(), || async { read.await.unwrap() }).now_or_never().is_none());
    assert!(finish_read.send(lobby.read().await).is_ok(), "the read must outlive its request");
    let next = cohorts.get(&opening, lobby.roots(), || async { Err(Problem::internal("read again")) }).await;
    assert_eq!(next.unwrap().len(), 100);
}

#[tokio::test(start_paused = true)]
async fn a_read_that_hangs_does_not_block_later_reads() {
    let (cohorts, opening, lobby) = (CohortCache::default(), opening("a"), DrawnLobby::of(100).await);
    let hung = cohorts.get(&opening, lobby.roots(), std::future::pending).await;
    assert_eq!(hung.err().unwrap().kind(), "view-unavailable");
    assert!(cohorts.get(&opening, lobby.roots(), || lobby.read()).await.is_ok());
}

#[tokio::test]
async fn the_least_recently_used_cohort_is_evicted_first() {
    let (cohorts, lobby) = (CohortCache::default(), DrawnLobby::of(100).await);
    for name in ["a", "b", "a", "c"] {
        cohorts.get(&opening(name), lobby.roots(), || lobby.read()).await.unwrap();
    }
    for (name, is_cached) in [("a", true), ("b", false), ("c", true)] {
        let found =
            cohorts.get(&opening(name), lobby.roots(), || async { Err(Problem::internal("a miss")) }).await;
        assert_eq!(found.is_ok(), is_cached, "{name}");
    }
}
