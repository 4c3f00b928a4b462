//! How many files this process may have open: each connection is one.

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tracing::warn;
use usher_config::Config;
use usher_http::server::ConnectionLimit;

/// How many files a role may come to open for itself, beside its connections
/// to the database and to other instances: the log and its snapshots, brokers,
/// Redis, receivers of webhooks.
const OWN: u64 = 64;
/// How many connections are for those who do not listen: a page that does asks
/// for other things, too. Where there are few, it is a quarter.
const NOT_LISTENING: u64 = 1_000;

/// Raises the limit of open files as far as this process may: the usual 1,024
/// is for programs of old that cannot count further.
pub fn raise_limit() {
    let Rlimit { maximum, .. } = getrlimit(Resource::Nofile);
    // Where this is not allowed, the limit that there is counts.
    setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum }).ok();
}

fn limit() -> u64 {
    getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX)
}

/// How much room there is for connections beside what the role itself opens.
pub fn room(config: &Config) -> ConnectionLimit {
    // An instance has a connection to the owner of each partition.
    let own = OWN + u64::from(config.log.partitions) + u64::from(config.postgres.max_connections);
    ConnectionLimit::new(limit(), own)
}

/// How many may listen to updates: as many as is promised, or else as many as
/// there is room for, with a warning.
pub fn listeners(config: &Config) -> usize {
    let promised = config.query.updates_connections;
    let listeners = promised.min(room_for_listeners(room(config).staying()));
    if listeners < promised {
        warn!(
            promised,
            listeners,
            open_files = limit(),
            "lowered query.updates_connections to fit the open file limit; raise the limit (`ulimit -Hn`, or \
             LimitNOFILE in systemd)"
        );
    }
    listeners
}

/// Of the files that may be open before nobody may stay any more.
fn room_for_listeners(files: u64) -> usize {
    // Those that a role has open from its start are about as many.
    let connections = files.saturating_sub(OWN);
    usize::try_from(connections - NOT_LISTENING.min(connections / 4)).unwrap_or(usize::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn those_who_do_not_listen_have_a_thousand_connections_or_a_quarter_of_few() {
        assert_eq!([50, 164, 4_064, 20_064].map(room_for_listeners), [0, 75, 3_000, 19_000]);
    }
}
