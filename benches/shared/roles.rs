//! The roles as processes, on the servers of `compose/stack run`, with default settings.

use std::net::SocketAddr;
use std::process::Command;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use tempfile::TempDir;

use super::servers::{Process, binary, free_address, usher_command, wait_until_ready};

/// A role's process, and where it listens.
pub(crate) struct Role {
    pub(crate) process: Process,
    pub(crate) address: SocketAddr,
}

/// Some `command` instances, a projector and a query, all ready.
pub(crate) struct Roles {
    pub(crate) commands: Vec<Role>,
    pub(crate) projector: Role,
    pub(crate) query: Role,
    _data: TempDir,
}

impl Roles {
    pub(crate) fn start(commands: usize) -> Self {
        assert!(usher("migrate").status().unwrap().success(), "usher migrate failed");
        let data = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
        let start = |role: &str| {
            let (mut command, address) = (usher(role), free_address());
            command.env("USHER_HTTP__LISTEN", address.to_string());
            command.env("USHER_DATA__DIR", data.path().join(address.port().to_string()));
            Role { process: Process(command.spawn().unwrap()), address }
        };
        let commands: Vec<Role> = (0..commands).map(|_| start("command")).collect();
        let (projector, query) = (start("projector"), start("query"));
        commands.iter().chain([&projector, &query]).for_each(|role| wait_until_ready(role.address));
        Self { commands, projector, query, _data: data }
    }
}

/// A subcommand that is configured for the stack's servers.
pub(crate) fn usher(subcommand: &str) -> Command {
    let mut command = usher_command(&binary());
    for name in ["USHER_KAFKA__BROKERS", "USHER_REDIS__URL", "USHER_POSTGRES__URL"] {
        command.env(name, std::env::var(name).expect("this benchmark needs `compose/stack run`"));
    }
    for (ring, byte) in [("USHER_DRAW__KEYS", 1), ("USHER_PASS__KEYS", 2)] {
        command.env(ring, format!(r#"[{{id = "a", secret = "{}"}}]"#, URL_SAFE_NO_PAD.encode([byte; 32])));
    }
    command.arg(subcommand).env("USHER_TRACE__FILTER", "warn");
    command
}
