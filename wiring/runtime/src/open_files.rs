//! The process's open file limit, which bounds its connections.

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tracing::warn;
use usher_config::Config;
use usher_http::server::ConnectionLimit;

/// The number of files reserved for a role's own use, apart from connections to the database and other
/// instances: the log and its snapshots, brokers, Redis and webhook receivers.
const RESERVED_FILES: u64 = 64;
/// The number of connections that event streams must leave free for ordinary requests. If a quarter of all
/// connections is fewer, only that quarter is reserved.
const NON_SUBSCRIBER_CONNECTIONS: u64 = 1_000;
/// macOS starts a process with 256 files and no maximum, but may refuse a limit above this one.
const MACOS_OPEN_MAX: u64 = 10_240;

/// Raises the open file limit to the allowed maximum. The usual 1,024 exists only for old programs that
/// cannot handle more descriptors.
pub fn raise_limit() {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let raised = maximum.or(current.map(|limit| limit.max(MACOS_OPEN_MAX)));

    // If raising the limit is not permitted, the current limit stays in force.
    setrlimit(Resource::Nofile, Rlimit { current: raised, maximum }).ok();
}

fn open_file_limit() -> u64 {
    getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX)
}

/// Returns the limit on client connections, after reserving the files that the role itself opens.
pub(crate) fn connection_limit(config: &Config) -> ConnectionLimit {
    // An instance has a connection to the owner of each partition.
    let reserved =
        RESERVED_FILES + u64::from(config.log.partitions) + u64::from(config.postgres.max_connections);
    ConnectionLimit::new(open_file_limit(), reserved)
}

/// Returns the maximum number of event stream subscribers: the configured number, or fewer, with a warning,
/// if the open file limit requires it.
pub fn max_subscribers(config: &Config) -> usize {
    let promised = config.query.updates_connections;
    let listeners = promised.min(subscriber_capacity(connection_limit(config).soft_limit()));
    if listeners < promised {
        warn!(
            promised,
            listeners,
            open_files = open_file_limit(),
            "lowered query.updates_connections to fit the open file limit; raise the limit (`ulimit -Hn`, or \
             LimitNOFILE in systemd)"
        );
    }
    listeners
}

/// Returns how many subscribers fit when `files` descriptors are available for long-lived connections.
fn subscriber_capacity(files: u64) -> usize {
    // Subtract the files that a role keeps open from startup.
    let connections = files.saturating_sub(RESERVED_FILES);
    usize::try_from(connections - NON_SUBSCRIBER_CONNECTIONS.min(connections / 4)).unwrap_or(usize::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subscriber_capacity_leaves_connections_free_for_ordinary_requests() {
        assert_eq!([50, 164, 4_064, 20_064].map(subscriber_capacity), [0, 75, 3_000, 19_000]);
    }
}
