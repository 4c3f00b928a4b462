//! The input queue of a writer thread.
//!
//! Ordinary channels yield the processor a few times before they sleep. When every processor is busy, each
//! yield costs about a millisecond, during which new commands wait. This queue sleeps immediately and is
//! woken by the next input.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::{Condvar, Mutex};

use super::priority::{ByPriority, Priority};
use super::threads::WriterInput;

/// The writer thread has stopped and accepts no more inputs.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct InboxClosed;

/// The sending end of a writer's inbox. Cheap to clone.
#[derive(Debug, Clone)]
pub(super) struct Sender(Arc<Inbox>);

/// The receiving end of a writer's inbox. Dropping it discards all queued inputs.
#[derive(Debug)]
pub(super) struct Receiver(Arc<Inbox>);

#[derive(Debug, Default)]
struct Inbox {
    state: Mutex<InboxState>,
    input_available: Condvar,
}

#[derive(Debug, Default)]
struct InboxState {
    inputs: ByPriority<VecDeque<WriterInput>>,
    is_asleep: bool,
    is_closed: bool,
}

/// Creates an unbounded inbox. Senders must limit how much they queue.
pub(super) fn inbox() -> (Sender, Receiver) {
    let inbox = Arc::<Inbox>::default();
    (Sender(Arc::clone(&inbox)), Receiver(inbox))
}

impl Sender {
    /// Queues `input` behind all earlier inputs of its priority.
    pub(super) fn send(&self, input: WriterInput) -> Result<(), InboxClosed> {
        let priority = match &input {
            WriterInput::Submit(_, submitted) => Priority::for_command(&submitted.request.command),
            WriterInput::Read(_, submitted) => submitted.priority,
            WriterInput::EarlyHeartbeat(..) => Priority::Low,
            _ => Priority::High,
        };
        let mut waiting = self.0.state.lock();
        if waiting.is_closed {
            return Err(InboxClosed);
        }
        waiting.inputs.get_mut(priority).push_back(input);
        let is_asleep = std::mem::take(&mut waiting.is_asleep);
        drop(waiting);
        // Waking the writer is a system call, so only the first input after it falls asleep wakes it.
        if is_asleep {
            self.0.input_available.notify_one();
        }
        Ok(())
    }
}

impl Receiver {
    /// Takes up to `limit` inputs, high priority first. If there are none, sleeps until one arrives or `wait`
    /// elapses.
    pub(super) fn take(&self, limit: usize, wait: Duration) -> VecDeque<WriterInput> {
        let mut waiting = self.0.state.lock();
        if waiting.inputs.high.is_empty() && waiting.inputs.low.is_empty() {
            waiting.is_asleep = true;
            self.0.input_available.wait_while_for(&mut waiting, |waiting| waiting.is_asleep, wait);
            waiting.is_asleep = false;
        }
        let ByPriority { high, low } = &mut waiting.inputs;
        let from_high = limit.min(high.len());
        let from_low = (limit - from_high).min(low.len());
        high.drain(..from_high).chain(low.drain(..from_low)).collect()
    }
}

impl Drop for Receiver {
    fn drop(&mut self) {
        let mut waiting = self.0.state.lock();
        waiting.is_closed = true;
        let inputs = std::mem::take(&mut waiting.inputs);
        drop(waiting);
        drop(inputs);
    }
}

#[cfg(test)]
mod tests {
    use tokio::sync::Semaphore;
    use usher_events::ids::OpeningId;
    use usher_log::Partition;

    use super::*;
    use usher_opening::Command;

    const LONG_TIMEOUT: Duration = Duration::from_secs(60);

    fn end_seen_partitions(inputs: VecDeque<WriterInput>) -> Vec<Partition> {
        let end = |input| match input {
            WriterInput::EndOffsetSeen(partition, _) => partition,
            other => panic!("{other:?}"),
        };
        inputs.into_iter().map(end).collect()
    }

    #[test]
    fn inputs_are_taken_in_fifo_order_up_to_the_limit() {
        let (sender, receiver) = inbox();
        for partition in 0..5 {
            sender.send(WriterInput::EndOffsetSeen(partition, 0)).unwrap();
        }
        assert_eq!(end_seen_partitions(receiver.take(3, LONG_TIMEOUT)), [0, 1, 2]);
        assert_eq!(end_seen_partitions(receiver.take(3, LONG_TIMEOUT)), [3, 4]);
        assert!(receiver.take(3, Duration::ZERO).is_empty());
    }

    #[test]
    fn each_input_wakes_a_sleeping_receiver() {
        const INPUT_COUNT: Partition = 1_000;
        let (sender, receiver) = inbox();
        let (taken, seen) = std::sync::mpsc::channel();
        let thread = std::thread::spawn(move || {
            for _ in 0..INPUT_COUNT {
                taken.send(end_seen_partitions(receiver.take(1, LONG_TIMEOUT))).unwrap();
            }
        });
        for partition in 0..INPUT_COUNT {
            sender.send(WriterInput::EndOffsetSeen(partition, 0)).unwrap();
            assert_eq!(seen.recv_timeout(LONG_TIMEOUT / 2), Ok(vec![partition]));
        }
        thread.join().unwrap();
    }

    #[test]
    fn dropping_the_receiver_discards_queued_inputs_and_fails_later_sends() {
        let (sender, receiver) = inbox();
        let permits = Arc::new(Semaphore::new(1));
        let permit = Arc::clone(&permits).try_acquire_owned().unwrap();
        let (opening, command) =
            (OpeningId::new("premiere").unwrap(), Command::Return { indexes: Vec::new() });
        sender
            .send(WriterInput::PresenceNotice { partition: 0, opening, command: Box::new(command), permit })
            .unwrap();
        drop(receiver);
        assert_eq!(permits.available_permits(), 1);
        assert_eq!(sender.send(WriterInput::Stop), Err(InboxClosed));
    }
}
