//! Visitors' requests for receipts, which any instance may answer.

use rand::RngExt;
use usher_command::writer::{QueueReceipt, Read, ReadValue, Reply, SubmittedRead};
use usher_events::ids::Ticket;
use usher_log::record::Offset;
use usher_opening::Refusal;

use super::{NODE_COUNT, World};
use crate::simulation::crowd::opening;

/// A request for a receipt that has no reply yet.
pub(super) struct PendingReceipt {
    ticket: Ticket,
    value: ReadValue<QueueReceipt>,
}

/// What a visitor was told about their queue ticket, and the log position at which that holds.
pub(crate) struct ObservedReceipt {
    pub(crate) ticket: Ticket,
    pub(crate) position: Offset,
    pub(crate) outcome: Result<QueueReceipt, Refusal>,
}

impl World {
    pub(super) fn request_receipt(&mut self) {
        let node_index = self.random.random_range(0..NODE_COUNT);
        if self.nodes[node_index].pause.is_some() {
            return;
        }

        let ticket = self.crowd.any_ticket(&mut self.random);
        let token = self.next_token;
        self.next_token += 1;
        let patience_until = self.now + self.config.patience;
        let (submitted, value) = SubmittedRead::new(opening(), Read::receipt(ticket), patience_until, token);

        self.pending_receipts.insert(token, PendingReceipt { ticket, value });
        self.nodes[node_index].partition.submit_read(submitted, self.now);
        self.execute_outputs(node_index);
    }

    /// Records the reply. A visitor does without a receipt that is not issued at the first attempt.
    pub(super) fn observe_receipt(&mut self, node_index: usize, pending: PendingReceipt, reply: Reply) {
        let (position, outcome) = match reply {
            Reply::Done { position, .. } => {
                (position, Ok(pending.value.take().expect("a read must leave a value")))
            }
            Reply::Refused { refusal, position } => (position, Err(*refusal)),
            Reply::Unknown | Reply::Elsewhere(_) => return,
            Reply::Reserved(_) | Reply::Answered(_) => unreachable!("a single partition asks no other"),
        };

        let is_follower = self.nodes[node_index].partition.is_following();
        self.coverage_counts.follower_receipts += u64::from(is_follower && outcome.is_ok());
        self.receipts.push(ObservedReceipt { ticket: pending.ticket, position, outcome });
    }
}
