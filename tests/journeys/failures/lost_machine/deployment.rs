//! Three brokers and two instances of `command` and `projector`, with the settings of `compose/`.

use std::time::Instant;

use usher_events::ids::OpeningId;
use usher_log::kafka::{KafkaConfig, KafkaLog};
use usher_log::partition::partition_of;
use usher_testing::{ApiClient, Process, Stack, Wait, until};
use uuid::Uuid;

use super::brokers::{self, Coordinator};
use super::faults::Victim;
use super::pauses::metric_total;
use crate::failures::broken_host::host::Host;
use crate::support::events::TOPIC_SETTING;
use crate::support::roles::{PARTITIONS, RoleProcesses};
use crate::support::servers::Deployment;

/// Broker `n` and `command` instance `n` run with these group ids plus `n`, which firewall rules match.
pub(super) const BROKER_GROUP_IDS: u32 = 61_000;
const COMMAND_GROUP_IDS: u32 = 62_000;
/// The partition of all openings.
const PARTITION: u32 = 0;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Machine {
    Leader,
    GroupCoordinator,
    TransactionCoordinator,
    Owner,
    OtherCommand,
    /// The projector of the sale's partition, which also publishes the events.
    Projector,
    Redis,
    Postgres,
}

impl Machine {
    pub(super) fn has_replacement(self) -> bool {
        !matches!(self, Self::Redis | Self::Postgres)
    }
}

pub(super) struct Cluster {
    pub(super) roles: RoleProcesses,
    /// The machine of each `command` instance.
    pub(super) hosts: [Host; 2],
    second_projector: Process,
    pub(super) deployment: Deployment,
    stack: Stack,
}

/// The port of an address or URL.
fn port_of(address: &str) -> String {
    address.rsplit_once(':').unwrap().1.split('/').next().unwrap().to_owned()
}

impl Cluster {
    pub(super) async fn start(has_group_ids: bool) -> Self {
        let stack = if has_group_ids { Stack::up(3) } else { Stack::three_brokers() };
        let mut deployment = Deployment::on_servers(&stack.addresses()).await.with_events_topic();
        deployment.configure(&[("USHER_KAFKA__SESSION_TIMEOUT_MS", "1500".to_owned())]);
        let mut roles = RoleProcesses::start(&deployment, 0).await;
        let hosts = [Host::new(), Host::new()];
        for (group_id, host) in (COMMAND_GROUP_IDS..).zip(&hosts) {
            let group = format!("--regid={group_id}");
            let wrapper = if has_group_ids { &["setpriv", &group, "--keep-groups"][..] } else { &["env"] };
            roles.commands.push(Process::start_via(
                wrapper,
                &["command"],
                &host.environment(&deployment.environment),
            ));
        }
        let second_projector = Process::start(&["projector"], &deployment.environment);
        Self { roles, hosts, second_projector, deployment, stack }
    }

    pub(super) fn projectors(&self) -> [&Process; 2] {
        [&self.roles.projector, &self.second_projector]
    }

    /// A new connection to the log, which has not seen the fault.
    pub(super) fn log(&self) -> KafkaLog {
        let Deployment { brokers, topic, .. } = &self.deployment;
        KafkaLog::new(KafkaConfig {
            topic: topic.clone(),
            partitions: PARTITIONS,
            ..KafkaConfig::new(brokers)
        })
        .unwrap()
    }

    fn broker_address(&self, id: i32) -> &str {
        self.deployment.brokers.split(',').nth(usize::try_from(id - 1).unwrap()).unwrap()
    }

    /// Waits until all replicas are in sync, no role reports a problem, and the projectors share the partitions.
    pub(super) async fn wait_until_whole(&self) {
        until("all replicas to be in sync", async || {
            let states = (1..=3).map(|id| brokers::partitions(self.broker_address(id), None));
            states.into_iter().all(|states| states.is_ok_and(|it| it.iter().all(|state| state.in_sync == 3)))
        })
        .await;
        for process in self.roles.commands.iter().chain(self.projectors()).chain([&self.roles.query]) {
            let is_healthy = |ready: &serde_json::Value| {
                ready["ready"] == true && ready["parts"].as_object().unwrap().values().all(|it| it.is_null())
            };
            until("a role to be healthy", async || match process.readiness().await {
                Some(ready) if is_healthy(&ready) => Ok(()),
                other => Err(other),
            })
            .await;
        }
        for projector in self.projectors() {
            let has_half =
                async || metric_total(&projector.url(), "usher_projector_partitions").await == Some(2);
            until("the projectors to share the partitions", has_half).await;
        }
    }

    /// Waits until each `command` instance owns half of the partitions.
    pub(super) async fn wait_for_balance(&self) {
        let is_balanced = async || {
            let mut owned_by_second = 0;
            for [opening] in (0..PARTITIONS).map(Self::new_openings_in) {
                owned_by_second += self.roles.owner_index(&opening).await;
            }
            owned_by_second == PARTITIONS as usize / 2
        };
        Wait::DEFAULT.every_ms(500).until("the instances to share the partitions", is_balanced).await;
    }

    pub(super) fn new_openings<const N: usize>(&self) -> [String; N] {
        Self::new_openings_in(PARTITION)
    }

    pub(super) fn new_openings_in<const N: usize>(partition: u32) -> [String; N] {
        let names = std::iter::repeat_with(|| format!("sale-{}", Uuid::new_v4().simple()));
        let mut names =
            names.filter(|name| partition_of(&OpeningId::new(name).unwrap(), PARTITIONS) == partition);
        [(); N].map(|()| names.next().unwrap())
    }

    /// Finds a partition whose leader is not the coordinator of the writers' group. Returns it with these two brokers.
    pub(super) fn leader_and_other_coordinator(&self) -> (u32, Victim, Victim) {
        let any_broker = self.broker_address(1);
        let coordinator = brokers::coordinator(
            any_broker,
            Coordinator::Group,
            self.deployment.setting("USHER_KAFKA__GROUP"),
        );
        let partitions = brokers::partitions(any_broker, Some(&self.deployment.topic)).unwrap();
        let found = (0..).zip(partitions).find(|(_, state)| state.leader != coordinator);
        let (partition, state) = found.expect("one broker must not lead everything");
        (partition, self.broker(state.leader), self.broker(coordinator))
    }

    fn server(&self, name: &str, address: &str) -> Victim {
        Victim { pid: self.stack.pid(name), port: port_of(address), ..Victim::default() }
    }

    fn broker(&self, id: i32) -> Victim {
        let group_id = Some(BROKER_GROUP_IDS + id.cast_unsigned());
        Victim { group_id, broker: Some(id), ..self.server(&format!("kafka-{id}"), self.broker_address(id)) }
    }

    pub(super) fn command(&self, index: usize) -> Victim {
        let (process, group_id) =
            (&self.roles.commands[index], COMMAND_GROUP_IDS + u32::try_from(index).unwrap());
        Victim {
            pid: process.id().to_string(),
            port: port_of(&process.url()),
            group_id: Some(group_id),
            broker: None,
        }
    }

    async fn projector_of_the_partition(&self) -> Victim {
        let has_partition = |process: &&Process| {
            let output = process.output();
            output.lines().rfind(|line| line.contains("projects these partitions")).unwrap().contains("{0,")
        };
        let find = async || self.projectors().into_iter().find(has_partition);
        Victim {
            pid: until("a projector of the partition", find).await.id().to_string(),
            ..Victim::default()
        }
    }

    /// Finds `machine`, and returns it with a client of `opening` that avoids it, as a load balancer would. The client's
    /// commands are forwarded, unless only the owner is left.
    pub(super) async fn locate(&self, machine: Machine, opening: &str) -> (Victim, ApiClient) {
        let (deployment, any_broker) = (&self.deployment, self.broker_address(1));
        let coordinator =
            |kind, setting| self.broker(brokers::coordinator(any_broker, kind, deployment.setting(setting)));
        let owner = self.roles.owner_index(opening).await;
        let victim = match machine {
            Machine::Leader => {
                let leader = async || {
                    let partitions = brokers::partitions(any_broker, Some(&deployment.topic)).ok()?;
                    Some(partitions[PARTITION as usize].leader).filter(|leader| *leader != -1)
                };
                self.broker(until("the partition to have a leader", leader).await)
            }
            Machine::GroupCoordinator => coordinator(Coordinator::Group, "USHER_KAFKA__GROUP"),
            Machine::TransactionCoordinator => coordinator(Coordinator::Transaction, TOPIC_SETTING),
            Machine::Owner => self.command(owner),
            Machine::OtherCommand => self.command(1 - owner),
            Machine::Projector => self.projector_of_the_partition().await,
            Machine::Redis => self.server("redis", deployment.setting("USHER_REDIS__URL")),
            Machine::Postgres => self.server("postgres", deployment.setting("USHER_POSTGRES__URL")),
        };
        let entry = if machine == Machine::OtherCommand { owner } else { 1 - owner };
        let commands = vec![self.roles.commands[entry].url()];
        (victim, ApiClient { commands, ..self.roles.api_client(opening) })
    }

    /// Returns when Kafka had moved all leaders and coordinators off a lost broker. A role's replacement is running
    /// already.
    pub(super) async fn wait_for_replacement(&self, victim: &Victim) -> Instant {
        if let Some(lost) = victim.broker {
            let is_replaced = async || {
                let states = brokers::partitions(self.broker_address(lost % 3 + 1), None);
                states.is_ok_and(|states| states.iter().all(|state| ![lost, -1].contains(&state.leader)))
            };
            Wait::DEFAULT.every_ms(200).until("Kafka to replace the broker", is_replaced).await;
        }
        Instant::now()
    }
}
