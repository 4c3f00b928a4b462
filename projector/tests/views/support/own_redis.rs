//! A Redis of one test's own, for what nobody else should suffer from.

use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use tempfile::TempDir;

/// How long a server may take until it serves.
const PATIENCE: Duration = Duration::from_secs(30);

/// A port that nobody listens on, and that no other test of this process gets. It is below the ports of
/// `compose/stack` and those that the system assigns, so nothing takes it before it is used, or between two uses.
pub(crate) fn free_port() -> u16 {
    static TRIED: AtomicU32 = AtomicU32::new(0);
    const PORTS: u32 = 5_000;
    let first = std::process::id() % 50 * 100;
    let next = |_| u16::try_from(11_000 + (first + TRIED.fetch_add(1, Ordering::Relaxed)) % PORTS).unwrap();
    (0..PORTS).map(next).find(|port| std::net::TcpListener::bind(("127.0.0.1", *port)).is_ok()).unwrap()
}

/// A server with nothing in it, which ends with this.
pub(crate) struct OwnRedis {
    process: Child,
    /// `host:port`
    pub(crate) address: String,
    _dir: TempDir,
}

impl OwnRedis {
    pub(crate) fn start() -> Self {
        Self::start_with(&[])
    }

    /// Two that share the keys; where each of them is.
    pub(crate) fn start_shards() -> [Self; 2] {
        let buses = [free_port().to_string(), free_port().to_string()];
        let start = |bus: &String| Self::start_with(&["--cluster-enabled", "yes", "--cluster-port", bus]);
        let shards = [start(&buses[0]), start(&buses[1])];
        shards[0].tell(&["CLUSTER", "ADDSLOTSRANGE", "0", "8191"]);
        shards[1].tell(&["CLUSTER", "ADDSLOTSRANGE", "8192", "16383"]);
        let (host, port) = shards[1].address.split_once(':').unwrap();
        shards[0].tell(&["CLUSTER", "MEET", host, port, &buses[1]]);
        shards
    }

    fn start_with(options: &[&str]) -> Self {
        let port = free_port();
        let dir = tempfile::tempdir().unwrap();
        let process = Command::new("redis-server")
            .args(["--bind", "127.0.0.1", "--port", &port.to_string(), "--save", "", "--dir"])
            .arg(dir.path())
            .args(options)
            .stdout(Stdio::null())
            .spawn()
            .expect("`compose/stack install` has installed Redis");
        let server = Self { process, address: format!("127.0.0.1:{port}"), _dir: dir };
        let begun = Instant::now();
        while server.client().get_connection().is_err() {
            assert!(begun.elapsed() < PATIENCE, "Redis does not serve");
            std::thread::sleep(Duration::from_millis(10));
        }
        server
    }

    fn client(&self) -> ::redis::Client {
        ::redis::Client::open(format!("redis://{}", self.address)).unwrap()
    }

    /// Gives it a command, as an operator does.
    pub(crate) fn tell(&self, words: &[&str]) {
        let mut command = ::redis::cmd(words[0]);
        command.arg(&words[1..]);
        command.query::<()>(&mut self.client().get_connection().unwrap()).unwrap();
    }
}

impl Drop for OwnRedis {
    fn drop(&mut self) {
        drop(self.process.kill());
        drop(self.process.wait());
    }
}
