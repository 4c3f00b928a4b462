//! The thread that notifies the writers of visitors whose heartbeats have stopped or resumed.

use std::sync::Arc;
use std::thread::JoinHandle;

use crossbeam_channel::{RecvTimeoutError, Sender, bounded};
use parking_lot::Mutex;
use tokio::sync::Semaphore;
use tracing::error;
use usher_log::Partition as PartitionId;
use usher_opening::Command;

use super::config::WriterConfig;
use super::inbox;
use super::threads::WriterInput;
use crate::presence::{Presence, PresenceNotice};

/// How many times per second the writers are notified of away visitors who have returned.
const POLLS_PER_SECOND: u32 = 10;
/// The maximum number of presence notices that may be queued for one partition's writer.
const MAX_PENDING_NOTICES: usize = 8;

/// A handle to the running presence thread.
#[derive(Debug)]
pub(super) struct PresenceThread {
    stop: Sender<()>,
    join_handle: JoinHandle<()>,
    notifier: Arc<Mutex<Notifier>>,
}

impl PresenceThread {
    pub(super) fn start(
        config: &WriterConfig,
        presence: Arc<Presence>,
        inboxes: Vec<inbox::Sender>,
    ) -> std::io::Result<Self> {
        let (stop, stopped) = bounded::<()>(0);
        let poll_interval = config.presence_second / POLLS_PER_SECOND;
        let writer = |inbox| WriterInbox { inbox, permits: Arc::new(Semaphore::new(MAX_PENDING_NOTICES)) };
        let inboxes = inboxes.into_iter().map(writer).collect();
        let notifier = Arc::new(Mutex::new(Notifier { presence, inboxes }));

        let thread_notifier = Arc::clone(&notifier);
        let builder = std::thread::Builder::new().name("usher-presence".to_owned());
        let thread = builder.spawn(move || {
            for poll_index in (0..POLLS_PER_SECOND).cycle() {
                if stopped.recv_timeout(poll_interval) != Err(RecvTimeoutError::Timeout) {
                    return;
                }
                thread_notifier.lock().send_notices(poll_index == 0);
            }
        })?;
        Ok(Self { stop, join_handle: thread, notifier })
    }

    /// Runs an extra tick on the caller's thread.
    pub(super) fn tick(&self) {
        self.notifier.lock().send_notices(true);
    }

    /// Stops the thread and waits for it to exit.
    pub(super) fn stop(self) {
        drop(self.stop);
        if self.join_handle.join().is_err() {
            error!("the presence thread panicked");
        }
    }
}

/// One partition's inbox, with a limit on pending notices.
#[derive(Debug)]
struct WriterInbox {
    inbox: inbox::Sender,
    permits: Arc<Semaphore>,
}

impl WriterInbox {
    /// The number of further notices that the inbox accepts now.
    fn available_permits(&self) -> usize {
        self.permits.available_permits()
    }

    fn send_notice(
        &self,
        partition: PartitionId,
        notice: PresenceNotice,
        command: impl Fn(Vec<u32>) -> Command,
    ) {
        // Acquiring a permit cannot fail: only the notifier takes permits, and it has checked how many are
        // available.
        let Ok(permit) = Arc::clone(&self.permits).try_acquire_owned() else { return };
        let opening = notice.opening;
        let command = command(notice.indexes);
        drop(self.inbox.send(WriterInput::PresenceNotice {
            partition,
            opening,
            command: Box::new(command),
            permit,
        }));
    }
}

/// Passes presence changes to the partitions' writers.
#[derive(Debug)]
struct Notifier {
    presence: Arc<Presence>,
    inboxes: Vec<WriterInbox>,
}

impl Notifier {
    fn send_notices(&self, is_new_tick: bool) {
        let Self { presence, inboxes } = self;
        let mut signal = None;
        if is_new_tick {
            presence.advance_tick();
            presence.sample_attendance();
            signal = presence.check_contact();
        }

        for (partition, writer) in (0..).zip(inboxes) {
            for notice in presence.take_returned(partition, writer.available_permits()) {
                writer.send_notice(partition, notice, |indexes| Command::Return { indexes });
            }
            if is_new_tick {
                if let Some(signal) = signal {
                    drop(writer.inbox.send(WriterInput::Signal(partition, signal)));
                }
                for notice in presence.take_timed_out(partition, writer.available_permits()) {
                    writer.send_notice(partition, notice, |indexes| Command::GoAway { indexes });
                }
            }
        }
    }
}
