//! The two ways in which a machine falls silent.

use std::process::Command;

use usher_testing::send_signal;

/// Set for the copy of the test binary that runs in its own network namespace.
const OWN_NETWORK_VARIABLE: &str = "USHER_STACK_OWN_NETWORK";

#[derive(Debug, Clone, Copy)]
pub(super) enum Fault {
    /// The processes stop, but their kernel still accepts connections and acknowledges data.
    Pause,
    /// The processes run, but no packet reaches or leaves them.
    DropPackets,
}

/// The processes and sockets of one machine.
#[derive(Debug, Default)]
pub(super) struct Victim {
    pub(super) pid: String,
    /// The port that it serves on.
    pub(super) port: String,
    /// The group id that marks its other sockets, if it has any.
    pub(super) group_id: Option<u32>,
    /// Its id, if it is a Kafka broker.
    pub(super) broker: Option<i32>,
}

/// A fault that lasts until it is dropped.
pub(super) enum InjectedFault {
    Paused(Vec<String>),
    PacketsDropped,
}

fn run(program: &str, arguments: &[&str]) -> String {
    let output = Command::new(program).args(arguments).output();
    let output = output.unwrap_or_else(|error| panic!("cannot run {program}: {error}"));
    assert!(output.status.success(), "{program}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

impl Fault {
    pub(super) fn inject(self, Victim { pid, port, group_id, .. }: &Victim) -> InjectedFault {
        match self {
            Self::Pause => {
                // Postgres has a process for each connection. Once it is stopped, it starts and reaps none.
                send_signal(pid, "STOP");
                let children = std::fs::read_to_string(format!("/proc/{pid}/task/{pid}/children")).unwrap();
                let mut pids: Vec<_> = children.split_whitespace().map(str::to_owned).collect();
                pids.iter().for_each(|child| send_signal(child, "STOP"));
                pids.push(pid.clone());
                InjectedFault::Paused(pids)
            }
            Self::DropPackets => {
                let own_sockets = group_id.map(|id| format!("meta skgid {id}"));
                drop_packets(
                    own_sockets.into_iter().chain([format!("tcp dport {port}"), format!("tcp sport {port}")]),
                )
            }
        }
    }
}

/// Drops only the packets that `client` sends to `server`.
pub(super) fn cut_link(client: &Victim, server: &Victim) -> InjectedFault {
    drop_packets([format!("meta skgid {} tcp dport {}", client.group_id.unwrap(), server.port)])
}

/// Drops the packets that match any of these nftables expressions.
fn drop_packets(matches: impl IntoIterator<Item = String>) -> InjectedFault {
    assert!(std::env::var_os(OWN_NETWORK_VARIABLE).is_some(), "the machine's firewall must not change");
    // Drop on input, because a sender learns at once of a packet that is dropped on output.
    let marking: String = matches.into_iter().map(|packets| packets + " meta mark set 1; ").collect();
    let rules = format!(
        "table inet fault {{ \
         chain sent {{ type filter hook output priority 0; {marking} }}; \
         chain received {{ type filter hook input priority 0; meta mark 1 drop; }}; }}"
    );
    run("nft", &[&rules]);
    InjectedFault::PacketsDropped
}

impl Drop for InjectedFault {
    fn drop(&mut self) {
        match self {
            Self::Paused(pids) => pids.iter().for_each(|pid| send_signal(pid, "CONT")),
            Self::PacketsDropped => drop(run("nft", &["delete table inet fault"])),
        }
    }
}

/// Returns true in a network namespace of the test's own. Anywhere else, runs the test `name` in a new one, requires
/// that it passes, and returns false.
pub(super) fn in_own_network(name: &str) -> bool {
    if let Some(started) = std::env::var_os(OWN_NETWORK_VARIABLE) {
        std::fs::write(started, name).unwrap();
        run("ip", &["link", "set", "lo", "up"]);
        return true;
    }
    let (started, mut unshare) = (tempfile::NamedTempFile::new().unwrap(), Command::new("unshare"));
    unshare.arg("--net").arg(std::env::current_exe().unwrap()).args([
        "--exact",
        name,
        "--ignored",
        "--nocapture",
    ]);
    unshare.env(OWN_NETWORK_VARIABLE, started.path());
    unshare.env("KAFKA_GROUP_ID_BASE", super::deployment::BROKER_GROUP_IDS.to_string());
    assert!(unshare.status().unwrap().success(), "the trial failed, or is not run as root");
    assert_eq!(std::fs::read_to_string(started).unwrap(), name, "there must be a test with this name");
    false
}
