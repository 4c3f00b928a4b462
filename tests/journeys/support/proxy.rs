//! Runs Caddy as a reverse proxy in front of usher, as described in docs/operate/proxy.md.

use std::process::Command;

use usher_testing::{Process, Wait, free_port};

/// A running Caddy process, killed on drop.
pub(crate) struct Proxy {
    url: String,
    _process: Process,
    _home_dir: tempfile::TempDir,
}

impl Proxy {
    /// Starts Caddy with `caddyfile`, replacing its `:8080` address with a free local port.
    pub(crate) async fn start(caddyfile: &str) -> Self {
        Self::start_with_scheme("http", caddyfile).await
    }

    /// Starts Caddy as an HTTPS proxy for `upstream`, with the certificate and key in the file `pem`.
    pub(crate) async fn start_tls(upstream: &str, pem: &str) -> Self {
        let options = "{\nadmin off\nauto_https off\ndefault_sni 127.0.0.1\n}";
        let caddyfile = format!("{options}\n:8080 {{\ntls {pem} {pem}\nreverse_proxy {upstream}\n}}");
        Self::start_with_scheme("https", &caddyfile).await
    }

    async fn start_with_scheme(scheme: &str, caddyfile: &str) -> Self {
        let (home_dir, port) = (tempfile::tempdir().unwrap(), free_port());
        let config = home_dir.path().join("Caddyfile");
        assert!(caddyfile.contains("\n:8080 {"), "{caddyfile}");
        let caddyfile =
            caddyfile.replace("\n:8080 {", &format!("\n{scheme}://127.0.0.1:{port} {{\n\tbind 127.0.0.1"));
        std::fs::write(&config, &caddyfile).unwrap();
        let mut command = Command::new("caddy");
        command.args(["run", "--adapter", "caddyfile", "--config"]).arg(&config);
        command.envs(["HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME"].map(|name| (name, home_dir.path())));
        let process = Process::spawn(command, port);
        Wait::DEFAULT.every_ms(20).until("Caddy to start", async || process.is_listening()).await;
        Self { url: format!("{scheme}://{}", process.address()), _process: process, _home_dir: home_dir }
    }

    pub(crate) fn url(&self) -> String {
        self.url.clone()
    }
}
