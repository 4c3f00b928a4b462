//! Caddy in front of the processes, as in docs/operations.md.

use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use crate::support::own_redis::free_port;

/// How long it may take to listen.
const PATIENCE: Duration = Duration::from_secs(120);

/// A running proxy.
pub(crate) struct Proxy {
    child: Child,
    home: tempfile::TempDir,
    port: u16,
}

impl Proxy {
    /// Starts one with this Caddyfile, where `:8080` stands for its own address.
    pub(crate) async fn start(caddyfile: &str) -> Self {
        let (home, port) = (tempfile::tempdir().unwrap(), free_port());
        let config = home.path().join("Caddyfile");
        assert!(caddyfile.contains("\n:8080 {"), "{caddyfile}");
        let caddyfile =
            caddyfile.replace("\n:8080 {", &format!("\nhttp://127.0.0.1:{port} {{\n\tbind 127.0.0.1"));
        std::fs::write(&config, &caddyfile).unwrap();
        let log = std::fs::File::create(home.path().join("log")).unwrap();
        let child = Command::new("caddy")
            .args(["run", "--adapter", "caddyfile", "--config"])
            .arg(&config)
            .envs(["HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME"].map(|name| (name, home.path())))
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(log)
            .spawn()
            .expect("there is Caddy: run this through `compose/stack run -- cargo test`");
        let proxy = Self { child, home, port };
        let begun = Instant::now();
        while std::net::TcpStream::connect(("127.0.0.1", port)).is_err() {
            assert!(begun.elapsed() < PATIENCE, "{}", proxy.log());
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        proxy
    }

    pub(crate) fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    fn log(&self) -> String {
        std::fs::read_to_string(self.home.path().join("log")).unwrap_or_default()
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
        if std::thread::panicking() {
            println!("--- the log of the proxy:\n{}", self.log());
        }
    }
}
