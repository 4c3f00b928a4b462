//! A pooler of one test's own, in front of the stack's Postgres.

use std::net::TcpStream;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use tempfile::TempDir;

use super::own_redis::free_port;

/// How long a pooler may take until it listens.
const PATIENCE: Duration = Duration::from_secs(30);

/// PgBouncer, which ends with this.
pub(crate) struct OwnPooler {
    process: Child,
    address: String,
    settings: PathBuf,
    _dir: TempDir,
}

impl OwnPooler {
    /// One that gives a client its session for as long as `mode` says.
    pub(crate) fn start(mode: &str) -> Self {
        let url = std::env::var("USHER_POSTGRES__URL").unwrap();
        let (account, server) = url.split_once("://").unwrap().1.rsplit_once('@').unwrap();
        let (user, password) = account.split_once(':').unwrap();
        let (host, port) = server.split_once('/').unwrap().0.split_once(':').unwrap();
        let own = free_port();
        let dir = tempfile::tempdir().unwrap();
        let settings = dir.path().join("pgbouncer.ini");
        let text = format!(
            "[databases]\n* = host={host} port={port} user={user} password={password}\n\
             [pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {own}\nunix_socket_dir =\n\
             auth_type = any\npool_mode = {mode}\n"
        );
        std::fs::write(&settings, text).unwrap();
        std::fs::set_permissions(dir.path(), PermissionsExt::from_mode(0o755)).unwrap();
        let process = spawn(&settings);
        let pooler = Self { process, address: format!("127.0.0.1:{own}"), settings, _dir: dir };
        pooler.await_listening();
        pooler
    }

    fn await_listening(&self) {
        let begun = Instant::now();
        while TcpStream::connect(&self.address).is_err() {
            assert!(begun.elapsed() < PATIENCE, "PgBouncer does not listen");
            std::thread::sleep(Duration::from_millis(10));
        }
    }

    /// Has it pool otherwise, and restarts it: its sessions keep what was prepared.
    pub(crate) fn change(&mut self, from: &str, to: &str) {
        let settings = std::fs::read_to_string(&self.settings).unwrap();
        std::fs::write(&self.settings, settings.replace(from, to)).unwrap();
        self.process.kill().unwrap();
        self.process.wait().unwrap();
        self.process = spawn(&self.settings);
        self.await_listening();
    }

    /// The address of `database` through it.
    pub(crate) fn url(&self, database: &str) -> String {
        format!("postgres://somebody@{}/{database}", self.address)
    }
}

fn spawn(settings: &Path) -> Child {
    let program =
        ["/usr/sbin/pgbouncer", "pgbouncer"].into_iter().find(|path| std::fs::exists(path).unwrap());
    let mut command = Command::new(program.unwrap_or("pgbouncer"));
    // It does not run as root.
    if settings.metadata().unwrap().uid() == 0 {
        command.args(["-u", "postgres"]);
    }
    let process = command.arg(settings).stdout(Stdio::null()).stderr(Stdio::null()).spawn();
    process.expect("`compose/stack install` has installed PgBouncer")
}

impl Drop for OwnPooler {
    fn drop(&mut self) {
        drop(self.process.kill());
        drop(self.process.wait());
    }
}
