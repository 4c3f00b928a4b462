//! How many files this process may have open: each connection is one.

pub use crate::deprecated::open_files::*;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tracing::warn;
use usher_config::Config;
use usher_http::server::ConnectionLimit;

/// How many files a role may come to open for itself, beside its connections
/// to the database and to other instances: the log and its snapshots, brokers,
/// Redis, receivers of webhooks.
const RESERVED_FILES: u64 = 64;
/// How many connections are for those who do not listen: a page that does asks
/// for other things, too. Where there are few, it is a quarter.
const NON_SUBSCRIBER_CONNECTIONS: u64 = 1_000;

/// Raises the limit of open files as far as this process may: the usual 1,024
/// is for programs of old that cannot count further.
pub fn raise_limit() {
    let Rlimit { maximum, .. } = getrlimit(Resource::Nofile);
    // Where this is not allowed, the limit that there is counts.
    setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum }).ok();
}

fn open_file_limit() -> u64 {
    getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX)
}

/// How much room there is for connections beside what the role itself opens.
pub fn connection_limit(config: &Config) -> ConnectionLimit {
    // An instance has a connection to the owner of each partition.
    let reserved =
        RESERVED_FILES + u64::from(config.log.partitions) + u64::from(config.postgres.max_connections);
    ConnectionLimit::new(open_file_limit(), reserved)
}

/// How many may listen to updates: as many as is promised, or else as many as
/// there is room for, with a warning.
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

/// Of the files that may be open before nobody may stay any more.
fn subscriber_capacity(files: u64) -> usize {
    // Those that a role has open from its start are about as many.
    let connections = files.saturating_sub(RESERVED_FILES);
    usize::try_from(connections - NON_SUBSCRIBER_CONNECTIONS.min(connections / 4)).unwrap_or(usize::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn those_who_do_not_listen_have_a_thousand_connections_or_a_quarter_of_few() {
        assert_eq!([50, 164, 4_064, 20_064].map(subscriber_capacity), [0, 75, 3_000, 19_000]);
    }
}
