//! A streaming Postgres replica that a test can promote.

use std::os::unix::fs::MetadataExt;
use std::path::PathBuf;
use std::process::Command;

use sqlx::{Connection, PgConnection};
use tempfile::TempDir;

use crate::{Process, Wait, free_port, until};

/// A hot standby of another server. It is stopped on drop.
pub struct PostgresReplica {
    process: Process,
    url: String,
    _dir: TempDir,
}

impl PostgresReplica {
    /// Copies the server of `primary_url`, and waits until the copy accepts connections.
    pub async fn of(primary_url: &str) -> Self {
        let port = free_port();
        let dir = tempfile::tempdir().unwrap();
        let is_root = dir.path().metadata().unwrap().uid() == 0;
        if is_root {
            run(Command::new("chown").arg("postgres:").arg(dir.path()));
        }
        let data = dir.path().join("data");
        let mut backup = postgres_command("pg_basebackup", is_root);
        backup.args(["--write-recovery-conf", "--checkpoint=fast", "--no-sync", "--dbname", primary_url]);
        run(backup.arg("--pgdata").arg(&data).current_dir(dir.path()));

        let mut server = postgres_command("postgres", is_root);
        server.arg("-D").arg(&data).args(["-h", "127.0.0.1", "-k", "", "-p", &port.to_string()]);
        // Match the `max_connections` that `compose/stack` gives the primary: a standby refuses to start with fewer.
        server.args([
            "-c",
            "max_connections=400",
            "-c",
            "fsync=off",
            "-c",
            "dynamic_shared_memory_type=mmap",
        ]);
        server.current_dir(dir.path());
        let process = Process::spawn(server, port);
        let (account, rest) = primary_url.rsplit_once('@').unwrap();
        let url = format!("{account}@{}/{}", process.address(), rest.split_once('/').unwrap().1);
        until("the replica to start", async || PgConnection::connect(&url).await.map(drop)).await;
        Self { process, url, _dir: dir }
    }

    /// The server's address, as `host:port`.
    pub fn address(&self) -> String {
        self.process.address()
    }

    /// The primary's URL, with this server's address.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Makes this server a primary, and waits until it accepts writes.
    pub async fn promote(&self) {
        let mut connection = PgConnection::connect(&self.url).await.unwrap();
        let promotion = sqlx::query_scalar::<_, bool>("SELECT pg_promote()");
        assert!(promotion.fetch_one(&mut connection).await.unwrap(), "{}", self.process.output());
    }
}

impl Drop for PostgresReplica {
    fn drop(&mut self) {
        // SIGKILL would leave the server's child processes and shared memory behind.
        if self.process.is_running() {
            self.process.signal("QUIT");
            let wait = Wait::DEFAULT.every_ms(10);
            wait.until_blocking("the replica to stop", || !self.process.is_running());
        }
    }
}

/// Builds a command for one of Postgres's programs, which refuse to run as root. Like `compose/stack`, it prefers
/// the newest version in Debian's layout.
fn postgres_command(program: &str, is_root: bool) -> Command {
    let versions = std::fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
    let newest = versions.filter_map(|entry| entry.file_name().to_str()?.parse::<u32>().ok()).max();
    let directory = newest.map(|version| PathBuf::from(format!("/usr/lib/postgresql/{version}/bin")));
    let path = directory.unwrap_or_default().join(program);
    if !is_root {
        return Command::new(path);
    }
    let mut command = Command::new("setpriv");
    command.args(["--reuid=postgres", "--regid=postgres", "--init-groups", "--"]).arg(path);
    command
}

fn run(command: &mut Command) {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
}
