//! Runs nginx with TLS in front of usher, from the configuration that the package ships.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use rcgen::{CertificateParams, KeyPair, PKCS_ECDSA_P256_SHA256};
use tempfile::TempDir;

use crate::{Process, Wait, free_port};

pub const NGINX_SERVER_BLOCK: &str = include_str!("../../../packaging/nginx/usher.conf");
const MAIN_CONFIG: &str = include_str!("../../../packaging/nginx/nginx.conf");

/// The limits in `nginx.conf`.
#[derive(Debug, Clone, Copy)]
pub enum NginxLimits {
    /// Those of the package's `nginx.conf`.
    Shipped,
    /// Debian's 1,024 open files, with this many workers and connections per worker.
    Low { workers: u32, connections: u32 },
}

/// A running nginx, stopped on drop.
pub struct Nginx {
    master: Process,
    http_port: u16,
    dir: TempDir,
}

impl Nginx {
    /// Starts nginx with `server_block` in front of `upstream`. Only addresses and paths are changed.
    pub fn start(limits: NginxLimits, server_block: &str, upstream: &str) -> Self {
        Self::start_with_environment(limits, server_block, upstream, &[])
    }

    pub fn start_with_environment(
        limits: NginxLimits,
        server_block: &str,
        upstream: &str,
        environment: &[(&str, &Path)],
    ) -> Self {
        let dir = tempfile::tempdir().unwrap();
        // Under root, the workers run as another user.
        fs::set_permissions(&dir, Permissions::from_mode(0o755)).unwrap();
        let root = dir.path().display().to_string();
        let write = |name: &str, text: String| fs::write(dir.path().join(name), text).unwrap();
        // Certbot's default type of key. The type decides much of a handshake's cost.
        let key = KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256).unwrap();
        let certificate =
            CertificateParams::new(["127.0.0.1".to_owned()]).unwrap().self_signed(&key).unwrap();
        write("fullchain.pem", certificate.pem());
        write("privkey.pem", key.serialize_pem());

        let port = free_port();
        let http_port = free_port();
        let site = replace(server_block, "127.0.0.1:8080", upstream);
        let site = replace(&site, "listen 443", &format!("listen 127.0.0.1:{port}"));
        let site = replace(&site, "/etc/letsencrypt/live/tickets.example", &root);
        // The benchmarks also run the block of an earlier release, which lacks some of these.
        let site = site
            .replace("listen 80", &format!("listen 127.0.0.1:{http_port}"))
            .replace("/var/cache", &root)
            .replace("/var/log/nginx", &root)
            .replace("/var/www/html", &root);
        let temp_paths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
            .map(|module| format!("{module}_temp_path {root}/{module};\n"));
        write("usher.conf", temp_paths.concat() + &site);
        write("nginx.conf", main_config(limits, &root));

        let mut command = Command::new("nginx");
        command.env("PATH", format!("{}:/usr/sbin", std::env::var("PATH").unwrap()));
        command.envs(environment.iter().copied());
        command.args(["-g", "daemon off;", "-c", &format!("{root}/nginx.conf")]);
        let mut master = Process::spawn(command, port);
        Wait::DEFAULT.every_ms(20).until_blocking("nginx to start", || {
            assert!(master.is_running(), "nginx refused its configuration");
            master.is_listening()
        });
        Self { master, http_port, dir }
    }

    pub fn address(&self) -> String {
        self.master.address()
    }

    /// The URL that stands for port 80.
    pub fn http_url(&self) -> String {
        format!("http://127.0.0.1:{}", self.http_port)
    }

    /// The directory that stands for `/var/log/nginx` and `/var/www/html`.
    pub fn directory(&self) -> &Path {
        self.dir.path()
    }

    /// The certificate to trust, for `SSL_CERT_FILE`.
    pub fn certificate(&self) -> PathBuf {
        self.dir.path().join("fullchain.pem")
    }

    pub fn error_log(&self) -> String {
        self.master.output()
    }

    /// The process ids of the workers and the cache's helpers.
    pub fn child_ids(&self) -> Vec<u32> {
        let children = fs::read_to_string(format!("/proc/{0}/task/{0}/children", self.master.id())).unwrap();
        children.split_whitespace().map(|id| id.parse().unwrap()).collect()
    }
}

impl Drop for Nginx {
    fn drop(&mut self) {
        // Killing the master would leave its workers running.
        self.master.signal("TERM");
        Wait::DEFAULT.every_ms(20).until_blocking("nginx to stop", || !self.master.is_running());
    }
}

fn main_config(limits: NginxLimits, root: &str) -> String {
    let mut changes = vec![
        ("/run/nginx.pid", format!("{root}/nginx.pid")),
        ("/var/log/nginx/error.log", "stderr".to_owned()),
        ("/var/log/nginx", root.to_owned()),
        ("/etc/nginx/conf.d/*.conf", format!("{root}/usher.conf")),
        ("include /etc/nginx/modules-enabled/*.conf;", String::new()),
        ("include /etc/nginx/sites-enabled/*;", String::new()),
    ];
    if let NginxLimits::Low { workers, connections } = limits {
        changes.extend([
            ("worker_processes auto", format!("worker_processes {workers}")),
            ("worker_cpu_affinity auto;", String::new()),
            ("worker_rlimit_nofile 20000", "worker_rlimit_nofile 1024".to_owned()),
            ("worker_connections 16384", format!("worker_connections {connections}")),
        ]);
    }
    changes.iter().fold(MAIN_CONFIG.to_owned(), |config, (old, new)| replace(&config, old, new))
}

fn replace(config: &str, old: &str, new: &str) -> String {
    assert!(config.contains(old), "the nginx configuration must contain `{old}`");
    config.replace(old, new)
}
