//! Runs the roles of `compose/compose.yaml` natively, with the environment and proxy that it defines.

use std::path::Path;

use serde_norway::Value;
use usher_testing::{Process, until};

use crate::setup::readme;
use crate::setup::smoke::{SmokeTarget, SmokeTest};
use crate::support::events::Subscriber;
use crate::support::machine;
use crate::support::proxy::Proxy;
use crate::support::servers::Deployment;

fn read_compose_file(name: &str) -> String {
    std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("compose").join(name)).unwrap()
}

/// Replaces each `${VARIABLE:-default}` with its default, as Compose does if no variable is set.
fn with_defaults(text: &str) -> String {
    let mut parts = text.split("${");
    let start = parts.next().unwrap().to_owned();
    parts.fold(start, |done, part| {
        let (_, rest) = part.split_once(":-").expect("every variable must have a default");
        done + &rest.replacen('}', "", 1)
    })
}

/// Returns the services of `compose.yaml`, by name.
fn compose_services() -> Value {
    let mut file: Value = serde_norway::from_str(&with_defaults(&read_compose_file("compose.yaml"))).unwrap();
    file.apply_merge().unwrap();
    file["services"].clone()
}

/// Returns a service's environment as the file defines it, except that it uses the test's own Kafka, Redis
/// and Postgres.
fn service_environment(service: &Value, deployment: &Deployment, data: &Path) -> Vec<(String, String)> {
    assert_eq!(service["image"], "usher");
    let stated = service["environment"].as_mapping().unwrap().iter();
    let stated = stated.map(|(name, value)| (name.as_str().unwrap(), value.as_str().unwrap()));
    let servers = ["USHER_KAFKA__", "USHER_REDIS__", "USHER_POSTGRES__"];
    let is_server_setting =
        |name: &str| servers.iter().any(|section| name.starts_with(section)) && !name.ends_with("_MS");
    let mut environment: Vec<(String, String)> =
        deployment.environment.iter().filter(|(name, _)| is_server_setting(name)).cloned().collect();
    for (name, value) in stated {
        if is_server_setting(name) {
            assert!(
                environment.iter().any(|(existing, _)| existing == name),
                "compose.yaml sets {name}, but the test deployment does not"
            );
        } else {
            environment.push((name.to_owned(), value.to_owned()));
        }
    }
    environment.push(("USHER_DATA__DIR".to_owned(), data.display().to_string()));
    // If `compose.yaml` gives the service no address for a server, the test must not supply one either.
    for address in ["USHER_KAFKA__BROKERS", "USHER_REDIS__URL", "USHER_POSTGRES__URL"] {
        environment.retain(|(name, _)| name != address || service["environment"].get(address).is_some());
    }
    environment
}

#[test]
fn one_service_builds_the_image_on_every_start_and_the_others_do_not_pull_it() {
    let services = compose_services();
    let users = services.as_mapping().unwrap().values().filter(|service| service["image"] == "usher");
    let (builders, others): (Vec<_>, Vec<_>) = users.partition(|service| service.get("build").is_some());
    assert_eq!(builders, [&services["migrate"]]);
    assert_eq!(services["migrate"]["pull_policy"], "build");
    for service in others {
        assert!(
            service["pull_policy"] == "never" && service["depends_on"].get("migrate").is_some(),
            "{service:?}"
        );
    }
}

/// Whether Docker's `COPY . .` copies `path`. The last matching rule of `.dockerignore` decides.
fn is_in_build_context(path: &str) -> bool {
    let matches = |pattern: &str| match pattern.strip_prefix("**/") {
        Some(name) => path.split('/').any(|part| part == name),
        None => pattern == "*" || Path::new(path).starts_with(pattern.trim_start_matches('/')),
    };

    include_str!("../../../.dockerignore")
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .rfind(|rule| matches(rule.trim_start_matches('!')))
        .is_none_or(|rule| rule.starts_with('!'))
}

#[test]
fn settings_and_data_in_a_clone_do_not_rebuild_the_image() {
    for path in [
        "compose/.env",
        "compose/compose.yaml",
        "data/log",
        "examples/shop/data/orders.db",
        "my-shop/shop.mjs",
        "packaging/nginx/usher.conf",
        "usher.toml",
    ] {
        assert!(!is_in_build_context(path), ".dockerignore must leave out {path}");
    }
}

#[test]
fn the_image_is_built_from_every_workspace_member_and_embedded_file() {
    let (_, rest) = include_str!("../../../Cargo.toml").split_once("members = [").unwrap();
    let (members, _) = rest.split_once(']').unwrap();
    let embedded = ["migrations", "usher.default.toml", "web/console"];

    for path in members.split('"').skip(1).step_by(2).chain(embedded) {
        assert!(is_in_build_context(path), ".dockerignore must let {path} through");
    }
}

#[test]
fn every_port_on_the_host_comes_from_a_variable_that_the_manual_lists() {
    let files = ["compose.yaml", "observe.yaml"].map(read_compose_file).concat();
    let settings = files.lines().filter(|line| !line.trim_start().starts_with('#'));
    let ports = Vec::from_iter(settings.filter_map(|line| Some(line.split_once("127.0.0.1:")?.1)));
    assert!(!ports.is_empty());

    for port in ports {
        let variable = port.strip_prefix("${").and_then(|rest| rest.split_once(":-"));
        let (name, _) = variable.unwrap_or_else(|| panic!("{port} must be a variable with a default"));
        assert!(include_str!("../../../docs/start/demo.md").contains(&format!("`{name}`")), "{name}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn compose_roles_sell_the_sample_and_pass_the_smoke_test_behind_the_proxy() {
    // With the default 16 partitions, the projector starts over a hundred projections at once.
    let _permit = machine::heavy_permit().await;
    let (services, deployment, data) = (
        compose_services(),
        Deployment::with_empty_database().await.with_events_topic(),
        tempfile::tempdir().unwrap(),
    );
    let smoke = SmokeTest::new();
    let settings = |name: &str| {
        [service_environment(&services[name], &deployment, data.path()), vec![smoke.receiver_setting()]]
            .concat()
    };
    let start = |name: &str| {
        let arguments: Vec<&str> = services[name]["command"].as_str().unwrap().split(' ').collect();
        Process::start(&arguments, &settings(name))
    };
    let mut migrate = start("migrate");
    assert_eq!(migrate.exited().await, Some(0), "{}", migrate.output());
    let roles = ["command", "projector", "query"].map(|name| (name, start(name)));
    let mut caddyfile = read_compose_file("Caddyfile");
    for (name, role) in &roles {
        role.ready().await;
        caddyfile = caddyfile.replace(&format!("{name}:8080"), role.url().trim_start_matches("http://"));
    }
    let proxy = Proxy::start(&caddyfile).await;
    let status =
        async |path: &str| reqwest::get(format!("{}{path}", proxy.url())).await.unwrap().status().as_u16();
    assert_eq!(status("/openings/concert").await, 200);
    // The command role schedules the sample opening once it owns all partitions.
    until("the sample opening", async || status("/v1/openings/concert").await == 200).await;
    assert_eq!([status("/metrics").await, status("/health/ready").await], [404, 404]);
    let (url, saved) = (&proxy.url(), data.path().join("smoke.json"));
    let target = SmokeTarget {
        query_url: url,
        command_url: url,
        log_location: "kafka",
        environment: &settings("command"),
    };
    // With `--save`, the smoke test creates and revokes API keys, which every role must learn of.
    smoke.assert_passes(target, &["--save", saved.to_str().unwrap()]).await;
    let key = services["command"]["environment"]["USHER_AUTH__OPERATOR_KEY"].as_str().unwrap();
    assert!(
        include_str!("../../../docs/start/demo.md").contains(key),
        "the manual must give the console's key"
    );
    readme::run_tutorial(
        &format!("USHER_AUTH__OPERATOR_KEY={key}"),
        &[readme::TUTORIAL_PURCHASE],
        &proxy.url(),
    );
    Subscriber::new(&deployment).wait_for(1).await;
}
