//! Runs `tests/smoke.py` against a deployment.

use std::process::{Command, Output};

use usher_testing::{Process, binary, free_port};

use crate::selling::embedded;
use crate::support::machine;

const MERCHANT_KEY: &str = "merchant-key-merchant-key-merchant-key";
const WEBHOOK_SECRET: &str = "whsec_c21va2UtdGVzdC13ZWJob29rLXNlY3JldA==";

/// The deployment under test.
#[derive(Clone, Copy)]
pub(crate) struct SmokeTarget<'a> {
    pub(crate) query_url: &'a str,
    pub(crate) command_url: &'a str,
    /// The log's location, as `usher audit --log` takes it.
    pub(crate) log_location: &'a str,
    /// The deployment's settings, including the operator and merchant API keys.
    pub(crate) environment: &'a [(String, String)],
}

/// The smoke test, with the port on which it receives webhooks.
pub(crate) struct SmokeTest {
    webhook_port: u16,
}

impl SmokeTest {
    pub(crate) fn new() -> Self {
        Self { webhook_port: free_port() }
    }

    /// The setting that sends webhooks to the smoke test.
    pub(crate) fn receiver_setting(&self) -> (String, String) {
        let url = format!("http://127.0.0.1:{}/", self.webhook_port);
        let receivers = format!(r#"[{{name = "smoke", url = "{url}", secrets = ["{WEBHOOK_SECRET}"]}}]"#);
        ("USHER_WEBHOOKS__RECEIVERS".to_owned(), receivers)
    }

    /// Returns the settings for the webhook receiver and a merchant key.
    pub(crate) fn settings(&self) -> [(String, String); 2] {
        [self.receiver_setting(), ("USHER_AUTH__MERCHANT_KEY".to_owned(), MERCHANT_KEY.to_owned())]
    }

    /// Panics unless the smoke test passes. `options` are `--save FILE` and `--verify FILE`.
    pub(crate) async fn assert_passes(&self, target: SmokeTarget<'_>, options: &[&str]) {
        let Output { status, stdout, stderr } = self.run(target, options).await;
        assert!(status.success(), "{}", String::from_utf8_lossy(&[stdout, stderr].concat()));
    }

    async fn run(&self, target: SmokeTarget<'_>, options: &[&str]) -> Output {
        let mut command = Command::new(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/smoke.py"));
        command
            .args(["--url", target.query_url, "--commands", target.command_url, "--log", target.log_location])
            .args(["--usher", binary(), "--webhook-port", &self.webhook_port.to_string()])
            .args(options)
            .env_clear()
            .envs(std::env::vars().filter(|(name, _)| !name.starts_with("USHER_")))
            .envs(target.environment.iter().cloned())
            .env("SMOKE_WEBHOOK_SECRET", WEBHOOK_SECRET);
        tokio::task::spawn_blocking(move || command.output().expect("cannot run Python")).await.unwrap()
    }
}

#[tokio::test]
async fn smoke_test_verifies_saved_state_on_the_original_data_and_fails_on_empty_data() {
    let _permit = machine::light_permit().await;
    let (smoke, file) = (SmokeTest::new(), tempfile::NamedTempFile::new().unwrap());
    let saved = file.path().to_str().unwrap();
    let (original, empty) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    for (dir, option, failure) in [
        (&original, "--save", None),
        (&original, "--verify", None),
        (&empty, "--verify", Some("the saved API key is rejected")),
    ] {
        let environment = [embedded::environment(dir), smoke.settings().to_vec()].concat();
        let usher = Process::start(&["serve"], &environment);
        usher.ready().await;
        let (url, log) = (&usher.url(), dir.path().to_str().unwrap());
        let target =
            SmokeTarget { query_url: url, command_url: url, log_location: log, environment: &environment };
        match failure {
            None => smoke.assert_passes(target, &[option, saved]).await,
            Some(cause) => {
                let output = smoke.run(target, &[option, saved]).await;
                let error = String::from_utf8_lossy(&output.stderr);
                assert!(!output.status.success() && error.contains(cause), "{error}");
            }
        }
    }
}
