//! The command line as scripts and administrators see it: exit codes, error messages, help and options.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use usher_testing::{Process, binary, free_port, isolated_command};

use crate::support::machine;

struct Outcome {
    code: i32,
    stdout: String,
    stderr: String,
}

/// Runs `usher` in `dir` through the shell, after the variable assignments in `environment`.
fn run(dir: &Path, environment: &str, arguments: &str) -> Outcome {
    // `timeout` ends a server that starts unexpectedly. The empty settings file hides that of an installed package.
    let config = if arguments.contains(".toml") { "" } else { "--config /dev/null" };
    let script = format!("{environment} timeout 120 \"$0\" {config} {arguments}");
    let output = isolated_command("sh").args(["-c", &script, binary()]).current_dir(dir).output().unwrap();
    let [stdout, stderr] = [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap());
    Outcome { code: output.status.code().unwrap(), stdout, stderr }
}

/// A subcommand, its required arguments, its exit code with invalid settings if it reads any, and its exit code and
/// error in a directory that has no data and no input files.
type ExitCase = (&'static str, &'static str, Option<i32>, i32, &'static str);

const NO_LOG: &str = "data/log.usher";
const EXIT_CASES: &[ExitCase] = &[
    ("serve", "--data /dev/null/data --listen 127.0.0.1:0", Some(1), 1, "/dev/null/data"),
    ("command", "", Some(1), 1, "kafka.brokers"),
    ("query", "", Some(1), 1, "is required"),
    ("projector", "", Some(1), 1, "kafka.brokers"),
    ("projector inspect", "", Some(1), 1, "postgres.url"),
    ("projector lost-records", "", Some(1), 1, "postgres.url"),
    ("projector rebuild", "--projection till", Some(1), 1, "postgres.url"),
    ("projector resume", "--projection a --partition 0 --by b", Some(1), 1, "postgres.url"),
    (
        "projector skip",
        "--projection a --partition 0 --offset 0 --by b --reason c",
        Some(1),
        1,
        "postgres.url",
    ),
    ("migrate", "", Some(1), 1, "kafka.brokers"),
    ("snapshot", "", Some(1), 1, "is required"),
    ("rehearse", "--url nowhere", Some(2), 2, "nowhere"),
    ("audit check", "", Some(2), 3, NO_LOG),
    ("audit report", "--opening a --html a.html", Some(2), 3, NO_LOG),
    ("audit watch", "", Some(2), 3, NO_LOG),
    ("audit receipt", "absent.txt", Some(2), 3, NO_LOG),
    ("audit why", "--opening a --booking ABC", Some(2), 3, NO_LOG),
    ("audit what-if", "--opening a --capacity 1", Some(2), 3, NO_LOG),
    ("audit keys", "", Some(2), 3, NO_LOG),
    ("audit extract", "--opening a --to a.usher", Some(2), 3, NO_LOG),
    ("events", "", Some(2), 3, NO_LOG),
    ("export", "--opening a --out tables", Some(2), 3, NO_LOG),
    ("key", "operator >/dev/full", None, 1, "standard output"),
    ("verify-draw", "--draw absent.json --cohort absent.bin", None, 2, "absent.json"),
    ("plan check", "absent.csv", None, 1, "absent.csv"),
    ("schedule import", "absent.csv --draft absent.json", Some(1), 1, "absent.json"),
    ("schedule publish", "absent.csv --url nowhere --name w1", Some(1), 1, "operator"),
    ("schedule reprice", "--url nowhere --opening a --all-halls --prices absent.csv", Some(1), 1, "operator"),
    ("schedule template", "tables --draft absent.json", Some(1), 1, "absent.json"),
    ("log copy", "--from data --to backup.usher", Some(1), 1, NO_LOG),
    ("subjects list", "", Some(1), 1, NO_LOG),
    ("subjects destroy", "--opening a", Some(1), 1, NO_LOG),
    ("signing-keys list", "", Some(1), 1, NO_LOG),
    ("signing-keys remove", "a", Some(1), 1, NO_LOG),
    ("settings", ">/dev/full", None, 1, "standard output"),
    ("settings check", "--role query", Some(1), 1, "is required"),
    ("sample", ">/dev/full", None, 1, "standard output"),
];

/// Returns the lines of a section of a help page.
fn section<'a>(help: &'a str, heading: &str) -> impl Iterator<Item = &'a str> {
    let rest = help.split_once(&format!("\n{heading}:\n")).map_or("", |(_, rest)| rest);
    rest.lines().take_while(|line| !line.is_empty())
}

/// Returns the help of `command` and of every subcommand below it.
fn help_pages(command: &str) -> Vec<(String, String)> {
    let help = run(Path::new("/"), "COLUMNS=80", &format!("{command} --help"));
    assert_eq!((help.code, &*help.stderr), (0, ""), "{command}");
    let names =
        section(&help.stdout, "Commands").filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let below = names.filter(|name| !["", "help"].contains(name));
    let mut pages: Vec<_> = below.flat_map(|name| help_pages(format!("{command} {name}").trim())).collect();
    pages.push((command.to_owned(), help.stdout));
    pages
}

#[test]
fn every_subcommand_fails_with_the_exit_code_that_its_help_gives_for_the_cause() {
    let mut pages = help_pages("");
    for (command, help) in &pages {
        let too_long = help.lines().find(|line| line.chars().count() > 80 && !line.contains("usher"));
        assert_eq!(too_long, None, "the help of `{command}` must be wrapped");
    }
    pages.retain(|(_, help)| !help.contains(" <COMMAND>\n"));
    assert_eq!(
        pages.iter().map(|(command, _)| command.as_str()).collect::<BTreeSet<_>>(),
        EXIT_CASES.iter().map(|case| case.0).collect(),
        "every subcommand needs a row in EXIT_CASES"
    );
    for &(command, arguments, with_bad_settings, without_data, cause) in EXIT_CASES {
        let dir = tempfile::tempdir().unwrap();
        let help = &pages.iter().find(|(name, _)| name == command).unwrap().1;
        let assert_fails = |environment: &str, more: &str, expected: i32, cause: &str, meaning: &str| {
            let call = format!("{command} {arguments} {more}");
            let Outcome { code, stderr, .. } = run(dir.path(), environment, &call);
            assert_eq!(code, expected, "{environment} {call}: {stderr}");
            assert!(stderr.starts_with("usher: ") && stderr.contains(cause), "{call}: {stderr}");
            let documented =
                section(help, "Exit codes").find(|line| line.starts_with(&format!("  {code}  ")));
            assert!(documented.is_some_and(|line| line.contains(meaning)), "{call}: {code}: {help}");
        };
        assert_fails("", "--no-such-option", 2, "--no-such-option", "arguments");
        if let Some(code) = with_bad_settings {
            assert_fails("USHER_HTTP__LISTN=a", "", code, "http.listn", "settings");
            assert_fails("USHER_TRACE__FILTER==a=", "", code, "trace.filter", "settings");
            assert_fails("", "--config absent.toml", code, "absent.toml", "settings");
        }
        let meaning = if without_data == 3 { "the log could not be read" } else { "" };
        assert_fails("USHER_HTTP__LISTEN=127.0.0.1:0", "", without_data, cause, meaning);
    }
}

#[test]
fn an_unusable_option_or_setting_exits_with_its_own_code_and_is_named() {
    let dir = tempfile::tempdir().unwrap();
    let issuers = r#"USHER_CLAIMS__ISSUERS='[{issuer = "a", jwks = "absent.json"}]'"#;
    for (environment, call, expected, cause) in [
        ("", "audit check --log kafka", 2, "kafka.brokers"),
        ("", "events --log kafka:absent", 2, "absent"),
        ("", "serve --listen nonsense", 2, "--listen"),
        (issuers, "settings check", 1, "absent.json"),
    ] {
        let Outcome { code, stderr, .. } = run(dir.path(), environment, call);
        assert!(
            code == expected && stderr.starts_with("usher: ") && stderr.contains(cause),
            "{call}: {stderr}"
        );
    }
}

#[test]
fn a_json_log_gets_the_final_error_as_an_error_record() {
    let dir = tempfile::tempdir().unwrap();
    let failed = run(dir.path(), "USHER_TRACE__FORMAT=json", "log copy --from data --to standby --follow");
    let record: serde_json::Value = serde_json::from_str(&failed.stderr).unwrap();
    assert_eq!((failed.code, &record["level"]), (1, &"ERROR".into()));
    assert!(record["error"].as_str().unwrap().contains(NO_LOG), "{record}");
}

#[test]
fn settings_check_gives_the_error_that_would_stop_the_role() {
    let servers = "kafka.brokers = '127.0.0.1:1'\npostgres.url = 'postgres://127.0.0.1:1/a'";
    for (role, settings) in [
        ("serve", "http.listn = ''"),
        ("serve", "http.listen = '8080'"),
        ("serve", "http.allowed_origins = ['shop.example']"),
        ("serve", "auth.operator_key = 'short'"),
        ("serve", "draw.keys = [{ id = 'a', secret = 'short' }]"),
        ("serve", "pass.keys = [{ id = 'a', secret = 'short' }]"),
        ("serve", "receipt.keys = [{ id = 'a', secret = 'short' }]"),
        ("serve", "limits.trusted_proxies = ['proxy']"),
        ("serve", "claims.issuers = [{ issuer = 'a', audience = '', jwks = 'absent.json' }]"),
        ("serve", "webhooks.receivers = [{ name = 'a', url = 'shop.example', secrets = [] }]"),
        ("serve", "pages.logo = 'absent.png'"),
        ("serve", "export.dir = 'tables'"),
        ("command", servers),
        ("projector", servers),
        ("query", servers),
    ] {
        let dir = tempfile::tempdir().unwrap();
        fs::write(dir.path().join("usher.toml"), settings).unwrap();
        let port = if settings.contains("http.listen") { "" } else { "USHER_HTTP__LISTEN=127.0.0.1:0" };
        let checked = run(dir.path(), port, &format!("settings check usher.toml --role {role}"));
        assert!(!dir.path().join("data").exists(), "the check must not create files");
        let started = run(dir.path(), port, &format!("--config usher.toml {role}"));
        assert_eq!((checked.code, started.code), (1, 1), "{settings}: {}", checked.stderr);
        assert_eq!(checked.stderr.lines().last(), started.stderr.lines().last(), "{settings}");
    }
}

#[tokio::test]
async fn serve_options_override_the_settings_and_a_plain_key_signs_in() {
    let _permit = machine::light_permit().await;
    let (dir, port) = (tempfile::tempdir().unwrap(), free_port());
    let key = run(dir.path(), "", "key operator --plain").stdout;
    let key = key.strip_suffix('\n').unwrap();
    let settings = format!("http.listen = 'unused'\ndata.dir = 'unused'\nauth.operator_key = '{key}'");
    fs::write(dir.path().join("usher.toml"), settings).unwrap();
    let mut serve = isolated_command(binary());
    serve.current_dir(&dir).args(["--config", "usher.toml", "serve", "--data", "data", "--listen"]);
    serve.arg(format!("127.0.0.1:{port}"));
    let mut usher = Process::spawn(serve, port);
    usher.ready().await;
    let console = reqwest::Client::new().get(format!("{}/v1/console", usher.url())).bearer_auth(key);
    assert_eq!(console.send().await.unwrap().status(), 200);
    assert!(dir.path().join(NO_LOG).exists() && !dir.path().join("unused").exists());

    // The check works beside the running service, and compares the settings with its log.
    let listen = format!("USHER_HTTP__LISTEN=127.0.0.1:{port}");
    assert_eq!(run(dir.path(), &listen, "settings check").code, 0);
    let repartitioned = run(dir.path(), "USHER_LOG__PARTITIONS=3", "settings check");
    assert!(repartitioned.code == 1 && repartitioned.stderr.contains("16"), "{}", repartitioned.stderr);
    // Exit code 1 is reserved for violations.
    for audit in ["keys", "check", "check --json -"] {
        assert_eq!(run(dir.path(), "", &format!("audit {audit} >/dev/full")).code, 2, "{audit}");
    }
    assert_eq!(run(dir.path(), "", "signing-keys list >/dev/full").code, 1);
    usher.stop().await;
}

#[tokio::test]
async fn an_unreadable_file_in_the_data_directory_is_named_in_the_error() {
    let _permit = machine::light_permit().await;
    let receiver = "[{name = 'a', url = 'http://127.0.0.1:1/', secrets = ['whsec_c2VjcmV0LXNlY3JldC1zZWNyZXQtc2VjcmV0']}]";
    let environment = format!("USHER_WEBHOOKS__RECEIVERS=\"{}\"", receiver.replace('\'', "\\\""));
    // Caches are rebuilt instead, and subject keys are read on first use.
    let files = usher_backup::inventory::files()
        .filter(|name| !["log.index", "snapshots", "subjects"].contains(name));
    for name in files {
        let dir = tempfile::tempdir().unwrap();
        // Not even root can read a directory as a file.
        fs::create_dir_all(dir.path().join("data").join(name)).unwrap();
        let Outcome { code, stderr, .. } = run(dir.path(), &environment, "serve --listen 127.0.0.1:0");
        let error = stderr.lines().last().unwrap();
        assert!(
            code == 1 && error.starts_with("usher: ") && error.contains(&format!("data/{name}")),
            "{stderr}"
        );
    }
}

#[test]
fn an_oversized_input_file_is_refused_by_name() {
    let dir = tempfile::tempdir().unwrap();
    std::fs::File::create(dir.path().join("huge.json")).unwrap().set_len(1 << 31).unwrap();

    for (command, code) in [
        ("schedule import absent.csv --draft huge.json", 1),
        ("schedule template tables --draft huge.json", 1),
        ("rehearse --draft huge.json", 2),
        ("verify-draw --draw huge.json --cohort huge.json", 2),
    ] {
        let output = run(dir.path(), "", command);
        assert_eq!(output.code, code, "{command}");
        assert!(output.stderr.contains("huge.json: the file is too large"), "{command}: {}", output.stderr);
    }
}

#[test]
fn an_import_does_not_replace_a_pipe_that_is_given_as_the_draft() {
    let dir = tempfile::tempdir().unwrap();
    rustix::fs::mkfifoat(rustix::fs::CWD, dir.path().join("draft"), rustix::fs::Mode::RWXU).unwrap();

    let output = run(dir.path(), "", "schedule import absent.csv --draft draft --apply");
    assert_eq!(output.code, 1);
    assert!(output.stderr.contains("give a regular file"), "{}", output.stderr);
}
