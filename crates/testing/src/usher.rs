//! Runs the usher binary.

use std::process::Command;
use std::sync::LazyLock;

use serde_json::Value;

use crate::{Process, free_port, until};

pub const OPERATOR_KEY: &str = "operator-key-operator-key-operator-key";

/// The binary under test: `USHER_STACK_BINARY` if set, otherwise the one that cargo built with the running test.
/// Its file name must be `usher`, because documented procedures find it through `PATH`.
pub fn binary() -> &'static str {
    static BINARY: LazyLock<String> = LazyLock::new(|| {
        let variable = |name| std::env::var_os(name).filter(|path| !path.is_empty());
        let path = match variable("USHER_STACK_BINARY").or_else(|| variable("CARGO_BIN_EXE_usher")) {
            Some(path) => std::path::absolute(path).unwrap(),
            // The test was started without cargo, from a directory below `target/PROFILE`.
            None => {
                let test = std::env::current_exe().unwrap();
                let mut candidates = test.ancestors().map(|directory| directory.join("usher"));
                candidates.find(|path| path.is_file()).expect("usher is not built: run `cargo build`")
            }
        };
        path.display().to_string()
    });
    &BINARY
}

/// A command that does not inherit the `USHER_` variables, which usher would read as settings.
pub fn isolated_command(program: &str) -> Command {
    let mut command = Command::new(program);
    for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("USHER_")) {
        command.env_remove(name);
    }
    command
}

/// Runs a subcommand of the binary under test, which must exit with 0.
pub async fn succeeds(arguments: &[&str], environment: &[(String, String)]) {
    let mut process = Process::start(arguments, environment);
    assert_eq!(process.exited().await, Some(0), "{}", process.output());
}

impl Process {
    /// Starts the binary under test on a free port.
    pub fn start(arguments: &[&str], environment: &[(String, String)]) -> Self {
        Self::start_other(binary(), arguments, environment)
    }

    /// Starts the binary under test through `wrapper`, a command line that must `exec` its arguments.
    pub fn start_via(wrapper: &[&str], arguments: &[&str], environment: &[(String, String)]) -> Self {
        Self::start_other(wrapper[0], &[&wrapper[1..], &[binary()], arguments].concat(), environment)
    }

    /// Starts another program, such as an older release.
    pub fn start_other(program: &str, arguments: &[&str], environment: &[(String, String)]) -> Self {
        let mut command = isolated_command(program);
        let port = free_port();
        command.args(arguments).envs(environment.iter().cloned());
        command.env("USHER_HTTP__LISTEN", format!("127.0.0.1:{port}"));
        Self::spawn(command, port)
    }

    /// Stops the process, and starts `binary` with the same arguments, settings and port.
    pub async fn replace_with(&mut self, binary: &str) {
        self.stop().await;
        let mut command = isolated_command(binary);
        command.args(self.command.get_args());
        command.envs(self.command.get_envs().filter_map(|(name, value)| Some((name, value?))));
        self.command = command;
        self.start_again();
    }

    /// Waits until `/health/ready` succeeds.
    pub async fn ready(&self) {
        let is_ready = async || match self.readiness().await {
            Some(body) if body["ready"] == true => Ok(()),
            other => Err(other),
        };
        until(&format!("{} to be ready", self.url()), is_ready).await;
    }

    /// The body of `/health/ready`, or `None` if there is no response.
    pub async fn readiness(&self) -> Option<Value> {
        let response = reqwest::get(format!("{}/health/ready", self.url())).await.ok()?;
        let status = response.status();
        let body: Value = response.json().await.ok()?;
        assert_eq!(status.is_success(), body["ready"] == true, "{status} {body}");
        Some(body)
    }
}
