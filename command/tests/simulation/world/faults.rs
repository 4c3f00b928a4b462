//! The faults of the simulated processes. The log injects its own.

use rand::RngExt;
use rand::seq::IndexedRandom;
use usher_command::writer::Signal;
use usher_command::writer::Snapshots;
use usher_events::time::Timestamp;

use super::{NODE_COUNT, World};

impl World {
    fn random_time_ahead(&mut self) -> Timestamp {
        Timestamp(self.now.0 + self.random.random_range(1_000..40_000))
    }

    pub(super) fn pause_random_node(&mut self) {
        let (node_index, until) = (self.random.random_range(0..NODE_COUNT), self.random_time_ahead());
        self.nodes[node_index].pause.get_or_insert(self.now..until);
    }

    /// Ends a process's pause, if it has one.
    pub(super) fn resume(&mut self, node_index: usize) {
        let node = &mut self.nodes[node_index];
        let Some(pause) = node.pause.take() else { return };
        self.observers.get_mut(&node.address).unwrap().on_pause(pause.start, self.now);
        node.partition.on_pause(pause.start, self.now, self.random.random());
        self.execute_outputs(node_index);
    }

    /// Delays the acknowledgements or the reads of a process that keeps running, as a silent broker does.
    pub(super) fn delay_random_node(&mut self) {
        let (node_index, until) = (self.pick_node(), self.random_time_ahead());
        let node = &mut self.nodes[node_index];
        *if self.random.random() { &mut node.reports_delayed_until } else { &mut node.reads_delayed_until } =
            until;
    }

    /// Tells a process that its visitors or the consumer group are gone or back, whether or not that is true.
    pub(super) fn signal_random_node(&mut self) {
        use Signal::{GraceExhausted, GroupContact, VisitorsBack, VisitorsCutOff};
        let signals = [VisitorsCutOff, VisitorsBack, GraceExhausted, GroupContact(false), GroupContact(true)];
        let signal = *signals.choose(&mut self.random).unwrap();
        if let Some(node_index) = self.random_running_node() {
            self.signal(node_index, signal);
        }
    }

    pub(super) fn end_signalled_faults(&mut self) {
        for node_index in 0..NODE_COUNT {
            self.resume(node_index);
            self.signal(node_index, Signal::GroupContact(true));
            self.signal(node_index, Signal::GraceExhausted);
        }
    }

    fn signal(&mut self, node_index: usize, signal: Signal) {
        signal.deliver(&mut self.nodes[node_index].partition, self.now, self.random.random());
        self.execute_outputs(node_index);
    }

    /// Crashes a random process and replaces it. Waiting clients retry.
    pub(super) fn crash_random_node(&mut self) {
        let node_index = self.random.random_range(0..NODE_COUNT);
        self.log.crash(self.nodes[node_index].id, &mut self.random);
        let mut node = self.new_node();
        if self.random.random_bool(0.5) {
            // Resume from a snapshot of any node's state.
            let source_node = self.random.random_range(0..NODE_COUNT);
            let snapshots = Snapshots::in_directory(self.directory.path().to_owned());
            snapshots
                .save(0, self.nodes[source_node].partition.state().clone())
                .expect("cannot save the snapshot");
            node.partition.resume(snapshots.load(0).expect("the saved snapshot must load"));
        }
        self.nodes[node_index] = node;
        // A real caller's connection would break. Here every waiting client retries the same command with the
        // same id.
        self.batches.clear();
        let mut lost: Vec<u64> = self.pending_requests.keys().copied().collect();
        lost.sort_unstable();
        for token in lost {
            self.retry(token);
        }
        let owner = self.random.random_range(0..NODE_COUNT);
        self.assign_exclusively(owner);
    }
}
