//! Runs Caddy as a reverse proxy in front of usher, as described in docs/operations.md.

use std::process::Command;

use usher_testing::{Process, Wait, free_port};

/// A running Caddy process, killed on drop.
pub(crate) struct Proxy {
    process: Process,
    _home_dir: tempfile::TempDir,
}

impl Proxy {
    /// Starts Caddy with `caddyfile`, replacing its `:8080` address with a free local port.
    pub(crate) async fn start(caddyfile: &str) -> Self {
        let (home, port) = (tempfile::tempdir().unwrap(), free_port());
        let config = home.path().join("Caddyfile");
        assert!(caddyfile.contains("\n:8080 {"), "{caddyfile}");
        let caddyfile =
            caddyfile.replace("\n:8080 {", &format!("\nhttp://127.0.0.1:{port} {{\n\tbind 127.0.0.1"));
        std::fs::write(&config, &caddyfile).unwrap();
        let mut command = Command::new("caddy");
        command.args(["run", "--adapter", "caddyfile", "--config"]).arg(&config);
        command.envs(["HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME"].map(|name| (name, home.path())));
        let process = Process::spawn(command, port);
        Wait::DEFAULT.every_ms(20).until("Caddy to start", async || process.is_listening()).await;
        Self { process, _home_dir: home }
    }

    pub(crate) fn url(&self) -> String {
        self.process.url()
    }
}
