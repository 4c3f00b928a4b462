//! Decides when an instance that cannot serve leaves the writers' consumer group, and when it joins again.
//!
//! It leaves only for trouble that another instance may not have: its clock, its connections or a hanging writer.
//! In case all have that too, the last member never leaves, and the others wait for a sign that the trouble is over.

use std::time::{Duration, Instant};

use usher_outbound::backoff::Backoff;

use super::partition::{ClockCheck, PartitionHealth};

/// A shorter interruption is an ordinary failover of a broker.
const MAX_INTERRUPTION: Duration = Duration::from_secs(15);
/// The longest backoff. An instance that stays in the group for this long starts again with the shortest.
const MAX_BACKOFF: Duration = Duration::from_mins(10);
const BACKOFF: Backoff = Backoff::new(Duration::from_secs(10), MAX_BACKOFF).with_jitter(1.0, 1.5);
/// How long the list of members may take to show that this instance has left.
const MEMBERS_LAG: Duration = Duration::from_secs(2);
/// How long to stay after finding the group empty. The jitter keeps all instances from leaving together again.
const MIN_STAY: Backoff = Backoff::new(Duration::from_secs(30), MAX_BACKOFF).with_jitter(1.0, 2.0);

/// Why an instance has given way.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Trouble {
    /// A takeover has shown that its clock is wrong.
    #[error(
        "its clock differs from Kafka's by more than 10 s: check time synchronisation here and on the brokers"
    )]
    Clock,
    /// It could not serve this partition for too long, and a leader does not respond.
    #[error(
        "it could not serve partition {0}: see its earlier messages, and check its connection to each broker"
    )]
    Partition(usize),
    /// The thread that writes this partition hangs.
    #[error("the writer of partition {0} hangs: check this instance's disk, and restart it")]
    Hang(usize),
}

/// What an instance knows at one moment.
#[derive(Debug, Clone, Copy)]
pub struct Surroundings<'a> {
    /// The health of each partition, in order.
    pub partitions: &'a [PartitionHealth],
    /// The group's size, or `None` if it is unknown.
    pub member_count: Option<usize>,
    /// Whether the leaders of all partitions respond.
    pub is_log_reachable: bool,
    /// Whether this instance's clock has recently agreed with a broker's.
    pub is_clock_confirmed: bool,
}

impl Surroundings<'_> {
    /// Whether this instance's clock has failed a check, and passed none. Otherwise one broker's may be wrong instead.
    pub fn is_clock_wrong(&self) -> bool {
        let has = |result| self.partitions.iter().any(|health| health.clock == result);
        has(ClockCheck::Failed) && !has(ClockCheck::Passed)
    }
}

/// One instance's decision to be in the group or not.
#[derive(Debug, Default)]
pub struct GiveWay {
    interrupted_since: Vec<Option<Instant>>,
    absence: Option<Absence>,
    absence_count: u32,
    /// Until when this instance stays in the group after its last absence.
    stay_until: Option<Instant>,
}

#[derive(Debug)]
struct Absence {
    trouble: Trouble,
    since: Instant,
    backoff: Duration,
    /// The partition that could not be served.
    partition: usize,
}

impl GiveWay {
    /// Returns why this instance must be outside the group now, if it must. `random` is from 0 to 1.
    pub fn decide(&mut self, surroundings: Surroundings<'_>, now: Instant, random: f64) -> Option<Trouble> {
        if let Some(absence) = &self.absence {
            if surroundings.member_count == Some(0) && now - absence.since >= MEMBERS_LAG {
                self.rejoin(now + MIN_STAY.jittered(self.absence_count, random));
            } else if absence.is_over(surroundings, now) {
                self.rejoin(now);
            }
        } else if let Some((partition, trouble)) = self.find_trouble(surroundings, now) {
            if self.stay_until.is_some_and(|until| now > until + MAX_BACKOFF) {
                self.absence_count = 0;
            }
            self.absence = Some(Absence {
                trouble,
                since: now,
                backoff: BACKOFF.jittered(self.absence_count, random),
                partition,
            });
        }
        self.absence.as_ref().map(|absence| absence.trouble)
    }

    fn rejoin(&mut self, stay_until: Instant) {
        *self =
            Self { absence_count: self.absence_count + 1, stay_until: Some(stay_until), ..Self::default() };
    }

    /// Finds a partition that another member might serve better.
    fn find_trouble(&mut self, surroundings: Surroundings<'_>, now: Instant) -> Option<(usize, Trouble)> {
        let Surroundings { partitions, member_count, is_log_reachable, is_clock_confirmed } = surroundings;
        let has_peers = member_count.is_some_and(|count| count > 1);
        self.interrupted_since.resize(partitions.len(), None);
        for (since, health) in self.interrupted_since.iter_mut().zip(partitions) {
            let is_troubled = health.is_writer_hung || health.is_interrupted && !health.lacks_draw_key;
            *since = (has_peers && is_troubled).then(|| since.unwrap_or(now));
        }

        if self.stay_until.is_some_and(|until| now < until) {
            return None;
        }

        self.interrupted_since.iter().enumerate().find_map(|(partition, since)| {
            let duration = now - (*since)?;
            if partitions[partition].is_writer_hung {
                return (duration >= MAX_INTERRUPTION).then_some((partition, Trouble::Hang(partition)));
            }
            if partitions[partition].clock == ClockCheck::Failed {
                return (!is_clock_confirmed).then_some((partition, Trouble::Clock));
            }
            (duration >= MAX_INTERRUPTION && !is_log_reachable)
                .then_some((partition, Trouble::Partition(partition)))
        })
    }
}

impl Absence {
    fn is_over(&self, surroundings: Surroundings<'_>, now: Instant) -> bool {
        let has_improved = surroundings.partitions[self.partition].clock != ClockCheck::Failed;
        surroundings.is_log_reachable
            && !surroundings.is_clock_wrong()
            && !surroundings.partitions.iter().any(|health| health.is_writer_hung)
            && now - self.since >= if has_improved { self.backoff } else { MAX_BACKOFF }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEALTHY: Surroundings<'_> = Surroundings {
        partitions: &[],
        member_count: Some(3),
        is_log_reachable: true,
        is_clock_confirmed: true,
    };

    /// The decision after a partition has not been served for a minute.
    fn decision(health: PartitionHealth, surroundings: Surroundings<'_>) -> Option<Trouble> {
        let partitions = &[PartitionHealth { is_interrupted: true, ..health }];
        let surroundings = Surroundings { partitions, ..surroundings };
        let start = Instant::now();
        let mut give_way = GiveWay::default();

        give_way.decide(surroundings, start, 0.0);
        give_way.decide(surroundings, start + Duration::from_mins(1), 0.0)
    }

    #[test]
    fn an_instance_gives_way_for_a_lost_connection_but_not_for_appends_that_the_broker_refuses() {
        let disconnected = Surroundings { is_log_reachable: false, ..HEALTHY };
        assert_eq!(decision(PartitionHealth::default(), disconnected), Some(Trouble::Partition(0)));
        assert_eq!(decision(PartitionHealth::default(), HEALTHY), None);
    }

    #[test]
    fn an_instance_whose_writer_hangs_gives_way_until_it_works_again_unless_it_is_the_last() {
        let hung = [PartitionHealth { is_writer_hung: true, ..PartitionHealth::default() }];
        assert_eq!(decision(hung[0].clone(), Surroundings { member_count: Some(1), ..HEALTHY }), None);

        let start = Instant::now();
        let mut give_way = GiveWay::default();
        let mut decide = |partitions: &[PartitionHealth], minutes| {
            give_way.decide(Surroundings { partitions, ..HEALTHY }, start + Duration::from_mins(minutes), 0.0)
        };
        assert_eq!(decide(&hung, 0), None);
        assert_eq!(decide(&hung, 1), Some(Trouble::Hang(0)));
        assert_eq!(decide(&hung, 60), Some(Trouble::Hang(0)));
        assert_eq!(decide(&[PartitionHealth::default()], 61), None);
    }

    #[test]
    fn a_missing_draw_key_moves_nothing_even_while_a_broker_restarts() {
        let health = PartitionHealth { lacks_draw_key: true, ..PartitionHealth::default() };
        assert_eq!(decision(health, Surroundings { is_log_reachable: false, ..HEALTHY }), None);
    }

    #[test]
    fn an_instance_gives_way_for_its_own_clock_but_not_for_one_brokers() {
        let health = PartitionHealth { clock: ClockCheck::Failed, ..PartitionHealth::default() };
        assert_eq!(decision(health.clone(), HEALTHY), None);
        assert_eq!(
            decision(health, Surroundings { is_clock_confirmed: false, ..HEALTHY }),
            Some(Trouble::Clock)
        );
    }
}
