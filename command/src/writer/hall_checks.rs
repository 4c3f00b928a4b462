//! Reserve, ask, write: how the writers of different partitions keep two showings out of one hall. This is the caller's
//! side. The writer's is in `partition/halls.rs`, and the rules are in `docs/contributing/writer.md`.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use futures::future::{BoxFuture, join_all, try_join_all};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;
use usher_events::ids::OpeningId;
use usher_http::auth::venues::KeyReach;
use usher_log::Partition as PartitionId;
use usher_log::record::Offset;
use usher_opening::{HallClaim, HallFindings, Refusal, Request};
use usher_outbound::backoff::Backoff;

use super::{Overloaded, Owner, Reply, Writers};

/// How long a command goes on asking while a rival has the hall reserved, or a partition is changing its owner.
const ASKING_TIME: Duration = Duration::from_secs(3);
const RETRY_BACKOFF: Backoff =
    Backoff::new(Duration::from_millis(20), Duration::from_millis(300)).with_jitter(0.5, 1.5);

/// Identifies a reservation among all of its partition's.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReservationId {
    /// The offset of the takeover of the tenure in which it was made.
    pub(super) epoch: Option<Offset>,
    pub(super) number: u64,
}

/// A command that takes hall time. Its writer has reserved that, and needs the other partitions' answers.
#[derive(Debug, Clone)]
pub struct ReservedCommand {
    /// The command, to be submitted again with a [`HallClearance`].
    pub request: Request,
    /// The reservation.
    pub reservation: ReservationId,
    /// What to ask every other partition.
    pub question: HallQuestion,
    /// The log position of the writer's confirmed state.
    pub position: Offset,
}

/// Asks a partition what its openings have in the halls that another opening claims.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct HallQuestion {
    /// The opening that asks.
    pub opening: OpeningId,
    /// What it has reserved, or was told about seats.
    pub claim: Arc<HallClaim>,
    /// For a claim about seats, who stated it. The partition then applies it to its openings, and finds nothing.
    pub stated_by: Option<Arc<StatingStaff>>,
}

/// The sender of a statement about seats. It applies only in the openings that their key reaches.
#[derive(Debug, Serialize, Deserialize)]
pub struct StatingStaff {
    /// The content of their [`Actor::Operator`](usher_events::ids::Actor::Operator).
    pub(crate) operator: String,
    pub(crate) reach: KeyReach<'static>,
}

/// A partition's answer to a [`HallQuestion`].
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HallAnswer {
    /// What its openings have. It was true while the writer owned the partition.
    Found(HallFindings),
    /// An opening with a smaller id has reserved the same time, so the asker must give way and try again.
    Contested,
}

/// What all other partitions have found while a reservation stood.
#[derive(Debug, Clone)]
pub struct HallClearance {
    /// The reservation.
    pub reservation: ReservationId,
    /// The merged findings.
    pub found: HallFindings,
}

/// Why a partition gave no answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AskFailure {
    /// Its owner does not know the question.
    OlderInstance,
    Unavailable,
}

/// Puts a question to a partition's writer on the instance at an address.
pub(crate) struct RemoteAsker(pub(crate) Box<AskRemotely>);

type AskRemotely = dyn Fn(Arc<str>, PartitionId, HallQuestion) -> BoxFuture<'static, Result<HallAnswer, AskFailure>>
    + Send
    + Sync;

impl fmt::Debug for RemoteAsker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RemoteAsker")
    }
}

/// Releases a reservation also if the caller hangs up, so that it does not keep rivals waiting until it lapses.
struct ReservationGuard<'a> {
    writers: &'a Writers,
    partition: PartitionId,
    reservation: ReservationId,
}

impl Drop for ReservationGuard<'_> {
    fn drop(&mut self) {
        self.writers.release_halls(self.partition, self.reservation);
    }
}

impl Writers {
    /// Asks the other partitions about a reserved command, and then has its writer decide it.
    pub(super) async fn finish_reserved(
        &self,
        mut reserved: Box<ReservedCommand>,
    ) -> Result<Reply, Overloaded> {
        let deadline = Instant::now() + ASKING_TIME;
        let mut failures = 0;
        loop {
            let ReservedCommand { request, reservation, question, position } = *reserved;
            let refused = |refusal| Ok(Reply::Refused { refusal: Box::new(refusal), position });
            let partition = self.partition_of(&question.opening);
            let guard = ReservationGuard { writers: self, partition, reservation };

            let clearance = match self.ask_others(partition, &question).await {
                Ok(found) => Some(Box::new(HallClearance { reservation, found })),
                Err(AskFailure::OlderInstance) => return refused(Refusal::OlderInstances),
                Err(AskFailure::Unavailable) if Instant::now() >= deadline => {
                    return refused(Refusal::HallsUnchecked);
                }
                Err(AskFailure::Unavailable) => {
                    drop(guard);
                    tokio::time::sleep(RETRY_BACKOFF.jittered(failures, rand::random())).await;
                    failures += 1;
                    None
                }
            };

            match self.submit(question.opening, request, clearance)?.await.unwrap_or(Reply::Unknown) {
                Reply::Reserved(again) if Instant::now() < deadline => reserved = again,
                Reply::Reserved(again) => {
                    self.release_halls(partition, again.reservation);
                    return refused(Refusal::HallsUnchecked);
                }
                reply => return Ok(reply),
            }
        }
    }

    /// Has every partition apply the claim about seats that `opening` has accepted. Returns whether that is durable in all.
    pub(crate) async fn pass_on(&self, opening: OpeningId, claim: HallClaim, staff: StatingStaff) -> bool {
        let question = &HallQuestion { opening, claim: Arc::new(claim), stated_by: Some(Arc::new(staff)) };
        let deadline = Instant::now() + ASKING_TIME;

        let outcomes = join_all((0..self.partition_count()).map(|partition| async move {
            let mut failures = 0;
            while self.ask(partition, question).await.is_err() {
                if Instant::now() >= deadline {
                    return false;
                }
                tokio::time::sleep(RETRY_BACKOFF.jittered(failures, rand::random())).await;
                failures += 1;
            }
            true
        }));
        !outcomes.await.contains(&false)
    }

    async fn ask_others(
        &self,
        own: PartitionId,
        question: &HallQuestion,
    ) -> Result<HallFindings, AskFailure> {
        let others = (0..self.partition_count()).filter(|partition| *partition != own);
        let answers = try_join_all(others.map(|partition| async move {
            match self.ask(partition, question).await? {
                HallAnswer::Found(found) => Ok(found),
                HallAnswer::Contested => Err(AskFailure::Unavailable),
            }
        }));

        let mut found = HallFindings::default();
        answers.await?.iter().for_each(|answer| found.merge(answer));
        Ok(found)
    }

    async fn ask(&self, partition: PartitionId, question: &HallQuestion) -> Result<HallAnswer, AskFailure> {
        match (self.partition_owner(partition), self.remote_asker()) {
            (Owner::Other(address), Some(RemoteAsker(ask))) => {
                ask(address, partition, question.clone()).await
            }
            _ => self.ask_here(partition, question.clone()).await.ok_or(AskFailure::Unavailable),
        }
    }
}
