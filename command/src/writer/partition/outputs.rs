//! The instructions that a partition gives to its driver: the writer thread or the simulator.

use std::collections::BTreeMap;

use usher_events::event::Beacon;
use usher_events::ids::OpeningId;
use usher_log::record::{Offset, Record};

use super::HashRequest;
use crate::presence::PresenceChange;
use crate::writer::{Owner, Reply};

/// An instruction from a partition to the thread that drives it.
#[derive(Debug)]
pub enum Output<T> {
    /// Append these records, in this order, after all earlier ones.
    Append(Vec<Record>),
    /// Send this reply to a command's caller.
    Reply(T, Reply),
    /// Read the partition from this offset, and pass the records to
    /// [`on_records_read`](super::Partition::on_records_read).
    Follow(Offset),
    /// Stop reading: the writer already knows the records that it appends.
    Unfollow,
    /// Run this job on another thread, and pass the result to
    /// [`on_hash_result`](super::Partition::on_hash_result).
    Hash(Box<HashRequest>),
    /// Tell the command router who owns the partition now.
    Owner(Owner),
    /// Report the error that prevents this instance from owning the partition, or clear it.
    Fault(Option<String>),
    /// Publish which openings wait for a beacon round.
    Beacons(Vec<(OpeningId, Beacon)>),
    /// Update presence tracking with the changes made by durable events up to this log position. This output
    /// precedes the replies to the commands that caused them.
    Changed(Vec<PresenceChange>, Offset),
}

/// A partition's queue of outputs. It remembers the owner, error and beacons last reported, so that only
/// changes are sent.
#[derive(Debug)]
pub(super) struct Outputs<T> {
    queue: Vec<Output<T>>,
    is_following: bool,
    owner: Owner,
    blocking_error: Option<String>,
    awaited_beacons: BTreeMap<OpeningId, Beacon>,
}

impl<T> Outputs<T> {
    pub(super) fn new() -> Self {
        let queue = vec![Output::Follow(0)];
        Self {
            queue,
            is_following: true,
            owner: Owner::Nobody,
            blocking_error: None,
            awaited_beacons: BTreeMap::new(),
        }
    }

    pub(super) fn push(&mut self, output: Output<T>) {
        self.queue.push(output);
    }

    pub(super) fn take(&mut self) -> Vec<Output<T>> {
        std::mem::take(&mut self.queue)
    }

    /// Makes the first read of the log start at `offset` instead of 0.
    pub(super) fn start_at(&mut self, offset: Offset) {
        self.queue = vec![Output::Follow(offset)];
    }

    /// Requests reading of the log from `offset`, unless it is being read already.
    pub(super) fn follow(&mut self, offset: Offset) {
        if !std::mem::replace(&mut self.is_following, true) {
            self.push(Output::Follow(offset));
        }
    }

    pub(super) fn unfollow(&mut self) {
        self.is_following = false;
        self.push(Output::Unfollow);
    }

    pub(super) fn is_following(&self) -> bool {
        self.is_following
    }

    pub(super) fn set_owner(&mut self, owner: &Owner) {
        if *owner != self.owner {
            self.owner = owner.clone();
            self.push(Output::Owner(owner.clone()));
        }
    }

    pub(super) fn is_owned_elsewhere(&self) -> bool {
        matches!(self.owner, Owner::Other(_))
    }

    /// Sets the error that prevents ownership. Returns whether it changed.
    pub(super) fn set_error(&mut self, error: Option<String>) -> bool {
        let changed = error != self.blocking_error;
        if changed {
            self.blocking_error.clone_from(&error);
            self.push(Output::Fault(error));
        }
        changed
    }

    /// Sets the beacon round that `opening` waits for, if any.
    pub(super) fn set_beacon(&mut self, opening: &OpeningId, awaited: Option<&Beacon>) {
        let before = match awaited {
            Some(beacon) => self.awaited_beacons.insert(opening.clone(), beacon.clone()),
            None => self.awaited_beacons.remove(opening),
        };
        if before.as_ref() != awaited {
            self.publish_beacons();
        }
    }

    /// Replaces and publishes the beacon rounds that all openings wait for. Called when a tenure starts.
    pub(super) fn replace_beacons(&mut self, awaited: BTreeMap<OpeningId, Beacon>) {
        self.awaited_beacons = awaited;
        self.publish_beacons();
    }

    /// Clears the awaited beacon rounds when a tenure ends, because another instance may own the partition
    /// now.
    pub(super) fn clear_beacons(&mut self) {
        if !self.awaited_beacons.is_empty() {
            self.replace_beacons(BTreeMap::new());
        }
    }

    fn publish_beacons(&mut self) {
        let awaited = self.awaited_beacons.iter().map(|(opening, beacon)| (opening.clone(), beacon.clone()));
        self.queue.push(Output::Beacons(awaited.collect()));
    }
}
