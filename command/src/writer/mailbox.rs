//! Where commands come in: a bounded number per partition and priority, refused early.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot, watch};
use usher_events::event::{Beacon, KeyChange, KeysChanged};
use usher_events::ids::{CommandId, OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_log::Partition as PartitionId;
use usher_log::partition::partition_of;
use usher_log::record::Offset;
use usher_opening::{Command, CommandResult, Refusal, Request};
use usher_trace::{Stage, Step};

use super::config::WriterConfig;
use super::inbox::Sender;
use super::keys::LoggedKeys;
use super::partition::SubmittedCommand;
use super::priority::{ByPriority, Priority};
use super::threads::WriterInput;
use crate::presence::{Presence, PresentVisitor};

/// How long a request waits for this instance to learn of a partition's next owner.
const HANDOVER_TIMEOUT: Duration = Duration::from_secs(2);

/// What became of a command.
#[derive(Debug, Clone)]
pub enum Reply {
    /// It is durable, or was before.
    Done {
        /// Whether this command did it; else the same one had, earlier.
        created: bool,
        /// The resource as it is now.
        resource: Box<CommandResult>,
        /// The position of the partition that this is true of.
        position: Offset,
    },
    /// It was refused; the same command may be accepted later.
    Refused {
        /// Why.
        refusal: Box<Refusal>,
        /// The position of the partition that this is true of.
        position: Offset,
    },
    /// It is not known whether it was done: repeat it with the same id.
    Unknown,
    /// Another instance owns the partition.
    Elsewhere(Owner),
}

impl Reply {
    /// What became of the command, in a word.
    pub(crate) fn outcome(&self) -> &'static str {
        match self {
            Self::Done { .. } => "done",
            Self::Refused { refusal, .. } => refusal.kind(),
            Self::Unknown => "unknown",
            Self::Elsewhere(_) => "elsewhere",
        }
    }
}

/// Who owns a partition, as far as this instance knows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Owner {
    /// This instance.
    Me,
    /// Another one, at this address.
    Other(Arc<str>),
    /// Nobody yet; commands wait here.
    Nobody,
}

/// The partition has as many commands waiting as it takes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("too many commands are queued for this partition")]
pub struct Overloaded;

/// Whom to answer; also one permit of the mailbox.
#[derive(Debug)]
pub(super) struct ReplyTo {
    sender: oneshot::Sender<Reply>,
    /// The writer's part, where the command is followed.
    step: Option<Step>,
    _permit: OwnedSemaphorePermit,
}

impl ReplyTo {
    /// The writer's thread has taken the command.
    pub(super) fn begin_trace_step(&mut self, command: CommandId) {
        self.step = Step::begin(command, Stage::Writer);
    }

    /// Answers; a caller who is gone misses nothing that the log does not hold.
    pub(super) fn send(self, reply: Reply) {
        if let Some(step) = self.step {
            step.end(reply.outcome(), matches!(reply, Reply::Unknown));
        }
        drop(self.sender.send(reply));
    }
}

/// The way to the writers of this process. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Writers {
    shared: Arc<WritersInner>,
}

#[derive(Debug)]
struct WritersInner {
    partitions: u32,
    command_timeout: Duration,
    mailboxes: Vec<Mailbox>,
    presence: Arc<Presence>,
    keys: watch::Sender<Option<LoggedKeys>>,
}

/// One partition's mailbox.
#[derive(Debug)]
struct Mailbox {
    inbox: Sender,
    permits: ByPriority<Arc<Semaphore>>,
    owner: watch::Sender<Owner>,
    /// The group has assigned the partition elsewhere, so another instance may already own it.
    is_retiring: AtomicBool,
    blocking_error: Mutex<Option<String>>,
    awaited_beacons: watch::Sender<Vec<(OpeningId, Beacon)>>,
}

impl Writers {
    /// Mailboxes that lead to `inboxes`, one for each partition.
    pub(super) fn new(config: &WriterConfig, inboxes: Vec<Sender>, presence: Arc<Presence>) -> Self {
        let mailbox = |inbox| Mailbox {
            inbox,
            permits: ByPriority::new(|| Arc::new(Semaphore::new(config.mailbox))),
            owner: watch::Sender::new(Owner::Nobody),
            is_retiring: AtomicBool::new(false),
            blocking_error: Mutex::default(),
            awaited_beacons: watch::Sender::default(),
        };
        let mailboxes = inboxes.into_iter().map(mailbox).collect();
        let (partitions, patience) = (config.partitions, config.patience);
        Self {
            shared: Arc::new(WritersInner {
                partitions,
                command_timeout: patience,
                mailboxes,
                presence,
                keys: watch::Sender::default(),
            }),
        }
    }

    /// The partition of `opening`.
    pub fn partition_of(&self, opening: &OpeningId) -> PartitionId {
        partition_of(opening, self.shared.partitions)
    }

    /// Who owns the partition of `opening`.
    pub fn owner(&self, opening: &OpeningId) -> Owner {
        self.mailbox(self.partition_of(opening))
            .map_or(Owner::Nobody, |mailbox| mailbox.owner.borrow().clone())
    }

    /// Waits until somebody else than `owner` owns the partition of
    /// `opening`, or nobody.
    pub async fn owner_changed(&self, opening: &OpeningId, owner: &Owner) {
        if let Some(mailbox) = self.mailbox(self.partition_of(opening)) {
            // An error means that there are no writers any more.
            drop(mailbox.owner.subscribe().wait_for(|now| now != owner).await);
        }
    }

    /// Like [`Self::owner_changed`], but waits no longer than a planned handover takes. Returns whether the owner
    /// changed.
    pub(crate) async fn wait_for_handover(&self, opening: &OpeningId, from: &Owner) -> bool {
        tokio::time::timeout(HANDOVER_TIMEOUT, self.owner_changed(opening, from)).await.is_ok()
    }

    /// How many partitions this instance owns.
    pub fn owned_count(&self) -> usize {
        self.owned_partitions().len()
    }

    /// Which partitions this instance owns.
    pub fn owned_partitions(&self) -> Vec<PartitionId> {
        let mailboxes = (0..).zip(&self.shared.mailboxes);
        mailboxes.filter(|(_, mailbox)| *mailbox.owner.borrow() == Owner::Me).map(|(id, _)| id).collect()
    }

    /// Which partitions have no owner that this instance knows, each with what
    /// keeps this instance from owning it, if something does.
    pub fn ownerless_partitions(&self) -> Vec<(PartitionId, Option<String>)> {
        let mailboxes = (0..).zip(&self.shared.mailboxes);
        let ownerless = mailboxes.filter(|(_, mailbox)| *mailbox.owner.borrow() == Owner::Nobody);
        ownerless.map(|(id, mailbox)| (id, mailbox.blocking_error.lock().clone())).collect()
    }

    /// Sets who owns a partition.
    pub(super) fn set_owner(&self, partition: PartitionId, owner: Owner) {
        if let Some(mailbox) = self.mailbox(partition) {
            mailbox.owner.send_replace(owner);
        }
    }

    /// Whether something keeps this instance from owning a partition.
    pub(super) fn has_blocking_error(&self, partition: PartitionId) -> bool {
        self.mailbox(partition).is_some_and(|mailbox| mailbox.blocking_error.lock().is_some())
    }

    /// Sets what keeps this instance from owning a partition.
    pub(super) fn set_blocking_error(&self, partition: PartitionId, fault: Option<String>) {
        if let Some(mailbox) = self.mailbox(partition) {
            *mailbox.blocking_error.lock() = fault;
        }
    }

    /// The openings of this instance whose draw waits for its beacon's round.
    pub fn awaited_beacons(&self) -> Vec<(OpeningId, Beacon)> {
        let mailboxes = self.shared.mailboxes.iter();
        mailboxes.flat_map(|mailbox| mailbox.awaited_beacons.borrow().clone()).collect()
    }

    /// Sets which openings of a partition wait for their beacon's round.
    pub(super) fn set_beacons(&self, partition: PartitionId, awaited: Vec<(OpeningId, Beacon)>) {
        if let Some(mailbox) = self.mailbox(partition) {
            mailbox.awaited_beacons.send_replace(awaited);
        }
    }

    /// The key changes in the log; `None` until it has been read.
    pub fn logged_keys(&self) -> watch::Receiver<Option<LoggedKeys>> {
        self.shared.keys.subscribe()
    }

    pub(super) fn update_keys(&self, update: impl FnOnce(&mut Option<LoggedKeys>) -> bool) {
        self.shared.keys.send_if_modified(update);
    }

    /// Appends key changes if this instance owns their partition. Success shows in
    /// [`Writers::logged_keys`].
    pub fn record_keys(&self, changes: Vec<KeyChange>) {
        if let Some(mailbox) = self.mailbox(KeysChanged::PARTITION) {
            drop(mailbox.inbox.send(WriterInput::RecordKeys(changes)));
        }
    }

    /// Has the writer of `opening` decide `request`, and waits for its answer,
    /// at most as long as the configured patience.
    ///
    /// The command is on its way when this returns; dropping the future does
    /// not take it back. A crowd waits at a time: the future holds only where
    /// the answer comes.
    pub fn decide(
        &self,
        opening: OpeningId,
        request: Request,
    ) -> impl Future<Output = Result<Reply, Overloaded>> + Send + use<> {
        let receiver = self.submit(opening, request);
        // The partition answers in time, also when it knows no answer.
        async move { Ok(receiver?.await.unwrap_or(Reply::Unknown)) }
    }

    fn submit(&self, opening: OpeningId, request: Request) -> Result<oneshot::Receiver<Reply>, Overloaded> {
        let partition = self.partition_of(&opening);
        let mailbox = self.mailbox(partition).ok_or(Overloaded)?;
        let permits = mailbox.permits.get(Priority::for_command(&request.command));
        let permit = Arc::clone(permits).try_acquire_owned().map_err(|_| {
            metrics::counter!("usher_mailbox_full_total").increment(1);
            Overloaded
        })?;
        let (sender, receiver) = oneshot::channel();
        let submitted = SubmittedCommand {
            opening,
            request,
            patience_until: Timestamp::now() + self.shared.command_timeout,
            reply_to: ReplyTo { sender, step: None, _permit: permit },
        };
        // Where nobody takes it any more, the receiver learns that.
        drop(mailbox.inbox.send(WriterInput::Submit(partition, Box::new(submitted))));
        Ok(receiver)
    }

    /// Asks the writer of `opening` for what changes nothing, on this process's
    /// own account.
    pub async fn query(&self, opening: &OpeningId, command: Command) -> Reply {
        let request = Request::for_timer(opening, command, Timestamp::default(), Timestamp::default());
        self.decide(opening.clone(), request).await.unwrap_or(Reply::Unknown)
    }

    /// A visitor of `opening` says that they are there; nothing when this
    /// instance does not own its partition. The answer is true of the
    /// position that comes with it; none when its writer is to be asked, by
    /// [`Command::AskTicket`].
    pub fn heartbeat(
        &self,
        opening: &OpeningId,
        ticket: &Ticket,
    ) -> Option<(Offset, Result<Option<PresentVisitor>, Refusal>)> {
        let partition = self.partition_of(opening);
        let is_retiring = self.mailbox(partition)?.is_retiring.load(Ordering::Relaxed);
        Some(match self.shared.presence.heartbeat(partition, opening, ticket)? {
            // A successor may have accepted the join. The writer proves its ownership before it refuses.
            (position, Err(Refusal::UnknownTicket | Refusal::UnknownOpening)) if is_retiring => {
                (position, Ok(None))
            }
            outcome => outcome,
        })
    }

    pub(super) fn set_retiring(&self, partition: PartitionId, is_retiring: bool) {
        if let Some(mailbox) = self.mailbox(partition) {
            mailbox.is_retiring.store(is_retiring, Ordering::Relaxed);
        }
    }

    /// A visitor who showed their secret sends a command of another kind.
    pub fn record_activity(&self, opening: &OpeningId, ticket: &Ticket) {
        self.shared.presence.record_activity(self.partition_of(opening), opening, ticket);
    }

    /// What is known of the owned openings without asking a writer.
    pub(crate) fn presence(&self) -> &Presence {
        &self.shared.presence
    }

    fn mailbox(&self, partition: PartitionId) -> Option<&Mailbox> {
        self.shared.mailboxes.get(partition as usize)
    }
}
