//! A Redis server or PgBouncer for one test.

use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::process::Command;

use tempfile::TempDir;

use crate::{Process, Wait, free_port, stack_env};

const STARTUP_WAIT: Wait = Wait::DEFAULT.every_ms(10);

/// A private, empty Redis server, for tests that would disturb the shared one.
pub struct RedisServer {
    _process: Process,
    /// The server's address, as `host:port`.
    pub address: String,
    _dir: TempDir,
}

impl RedisServer {
    pub fn start() -> Self {
        Self::start_with(&[])
    }

    /// Starts a Redis Cluster of two shards.
    pub fn start_shards() -> [Self; 2] {
        let buses = [free_port().to_string(), free_port().to_string()];
        let start = |bus: &String| Self::start_with(&["--cluster-enabled", "yes", "--cluster-port", bus]);
        let shards = [start(&buses[0]), start(&buses[1])];
        shards[0].execute(&["CLUSTER", "ADDSLOTSRANGE", "0", "8191"]);
        shards[1].execute(&["CLUSTER", "ADDSLOTSRANGE", "8192", "16383"]);
        let (host, port) = shards[1].address.split_once(':').unwrap();
        shards[0].execute(&["CLUSTER", "MEET", host, port, &buses[1]]);
        shards
    }

    fn start_with(options: &[&str]) -> Self {
        let port = free_port();
        let dir = tempfile::tempdir().unwrap();
        let mut command = Command::new("redis-server");
        command.args(["--bind", "127.0.0.1", "--port", &port.to_string(), "--save", "", "--dir"]);
        command.arg(dir.path()).args(options);
        let process = Process::spawn(command, port);
        let server = Self { address: process.address(), _process: process, _dir: dir };
        STARTUP_WAIT.until_blocking("Redis to start", || server.connect());
        server
    }

    fn connect(&self) -> redis::RedisResult<redis::Connection> {
        redis::Client::open(format!("redis://{}", self.address))?.get_connection()
    }

    /// Runs a Redis command, and panics if it fails.
    pub fn execute(&self, arguments: &[&str]) {
        redis::cmd(arguments[0]).arg(&arguments[1..]).query::<()>(&mut self.connect().unwrap()).unwrap();
    }
}

/// A private PgBouncer in front of the shared Postgres.
pub struct PgBouncer {
    process: Process,
    dir: TempDir,
}

impl PgBouncer {
    pub fn start(pool_mode: &str) -> Self {
        let url = stack_env("USHER_POSTGRES__URL");
        let (account, server) = url.split_once("://").unwrap().1.rsplit_once('@').unwrap();
        let (user, password) = account.split_once(':').unwrap();
        let (host, port) = server.split_once('/').unwrap().0.split_once(':').unwrap();

        let listen_port = free_port();
        let dir = tempfile::tempdir().unwrap();
        let settings = dir.path().join("pgbouncer.ini");
        let text = format!(
            "[databases]\n* = host={host} port={port} user={user} password={password}\n\
             [pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {listen_port}\nunix_socket_dir =\n\
             auth_type = any\npool_mode = {pool_mode}\n"
        );
        std::fs::write(&settings, text).unwrap();
        std::fs::set_permissions(dir.path(), PermissionsExt::from_mode(0o755)).unwrap();

        let program = Some("/usr/sbin/pgbouncer").filter(|path| std::fs::exists(path).unwrap());
        let mut command = Command::new(program.unwrap_or("pgbouncer"));
        // PgBouncer refuses to run as root.
        if settings.metadata().unwrap().uid() == 0 {
            command.args(["-u", "postgres"]);
        }
        command.arg(settings);

        let process = Process::spawn(command, listen_port);
        STARTUP_WAIT.until_blocking("PgBouncer to start", || process.is_listening());
        Self { process, dir }
    }

    /// Changes the pool mode. Restarts PgBouncer, because its sessions would keep their prepared statements.
    pub fn change_mode(&mut self, from: &str, to: &str) {
        let settings = self.dir.path().join("pgbouncer.ini");
        std::fs::write(&settings, std::fs::read_to_string(&settings).unwrap().replace(from, to)).unwrap();
        self.process.kill_and_restart();
        STARTUP_WAIT.until_blocking("PgBouncer to restart", || self.process.is_listening());
    }

    /// The URL of `database` through PgBouncer.
    pub fn url(&self, database: &str) -> String {
        format!("postgres://somebody@{}/{database}", self.process.address())
    }
}
