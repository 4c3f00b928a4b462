//! Kafka, Redis and Postgres, as `compose/stack` runs them.

use std::path::Path;
use std::process::Command;

use tempfile::TempDir;

/// The environment variables with the addresses of Kafka, Redis and Postgres.
pub const ADDRESS_VARIABLES: [&str; 3] = ["USHER_KAFKA__BROKERS", "USHER_REDIS__URL", "USHER_POSTGRES__URL"];

/// Reads a variable that `compose/stack run` sets, such as the address of a shared server.
pub fn stack_env(name: &str) -> String {
    std::env::var(name)
        .unwrap_or_else(|_| panic!("{name} is not set: run this through `compose/stack run --`"))
}

/// A command that runs `compose/stack`.
pub fn stack_command() -> Command {
    let in_repository = concat!(env!("CARGO_MANIFEST_DIR"), "/../../compose/stack");
    Command::new(std::env::var("USHER_STACK").as_deref().unwrap_or(in_repository))
}

/// Private servers that a test may disrupt. They are stopped on drop.
pub struct Stack {
    dir: TempDir,
    /// Options for the brokers' JVM.
    java_options: String,
}

impl Stack {
    /// Creates a stack with no running servers. Pass `up` to [`Self::call`] to start them.
    pub fn empty() -> Self {
        Self { dir: tempfile::tempdir().unwrap(), java_options: String::new() }
    }

    /// Starts Redis, Postgres and a Kafka cluster with `brokers` brokers.
    pub fn up(brokers: u32) -> Self {
        Self::start_with_arguments(&["up", "--brokers", &brokers.to_string()], "")
    }

    /// Starts only Postgres.
    pub fn postgres() -> Self {
        Self::start_with_arguments(&["up", "--only", "postgres"], "")
    }

    /// Starts only Kafka, with three brokers.
    pub fn three_brokers() -> Self {
        Self::start_with_arguments(&["up", "--only", "kafka", "--brokers", "3"], "")
    }

    /// Starts one Kafka broker with extra `settings`, and lets it fetch OAuth keys from `jwks_url`.
    pub fn with_kafka(settings: &str, jwks_url: &str) -> Self {
        Self::with_java_options(
            settings,
            &format!("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls={jwks_url}"),
        )
    }

    /// Starts one Kafka broker with extra `settings` and JVM options.
    pub fn with_java_options(settings: &str, java_options: &str) -> Self {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), settings).unwrap();
        Self::start_with_arguments(
            &["up", "--only", "kafka", "--kafka", file.path().to_str().unwrap()],
            java_options,
        )
    }

    fn start_with_arguments(arguments: &[&str], java_options: &str) -> Self {
        let stack = Self { dir: tempfile::tempdir().unwrap(), java_options: java_options.to_owned() };
        stack.call(arguments);
        stack
    }

    pub fn path(&self) -> &Path {
        self.dir.path()
    }

    /// The process id of a running server, such as `redis` or `kafka-1`.
    pub fn pid(&self, server: &str) -> String {
        let file = std::fs::read_to_string(self.path().join(server).join("pid")).unwrap();
        file.split_whitespace().next().unwrap().to_owned()
    }

    /// The values of [`ADDRESS_VARIABLES`]. The shared stack supplies the servers that this one did not start.
    pub fn addresses(&self) -> [String; 3] {
        let exports = std::fs::read_to_string(self.path().join("env"))
            .expect("a running stack must have an `env` file");
        ADDRESS_VARIABLES.map(|name| {
            let value = exports.lines().find_map(|line| line.strip_prefix(&format!("export {name}=")));
            value.map_or_else(|| stack_env(name), |value| value.trim_matches(['\'', '"']).replace('\\', ""))
        })
    }

    /// Runs the `compose/stack` script with `arguments` on these servers, and panics if it fails.
    pub fn call(&self, arguments: &[&str]) {
        let mut command = stack_command();
        command.args(arguments).env("USHER_STACK_DIR", self.path()).env("KAFKA_OPTS", &self.java_options);
        let output = command.env_remove("USHER_KAFKA__BROKERS").output().expect("cannot run compose/stack");
        assert!(output.status.success(), "stack {arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    }
}

impl Drop for Stack {
    fn drop(&mut self) {
        self.call(&["down"]);
    }
}
