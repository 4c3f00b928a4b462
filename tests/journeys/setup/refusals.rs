//! Refusing a large input takes little memory, and the error stays short.

use usher_testing::{OPERATOR_KEY, Process};

use crate::support::machine;

const BODY_BYTES: usize = 2 * 1024 * 1024;
/// Accepting a plan takes about 17 times its size, and a tree of small JSON objects 85 times.
const MAX_BYTES_PER_BODY_BYTE: usize = 30;

fn peak_memory_bytes(process: &Process) -> usize {
    let status = std::fs::read_to_string(format!("/proc/{}/status", process.id())).unwrap();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.strip_suffix("kB")).unwrap();
    peak.trim().parse::<usize>().unwrap() * 1024
}

#[tokio::test]
async fn refusing_a_large_body_takes_little_memory_wherever_it_is_wrong() {
    let _permit = machine::light_permit().await;
    let many = |item: &str| vec![item; BODY_BYTES / (item.len() + 1)].join(",");
    let objects = many(r#"{"a":0}"#);
    let plans =
        |zone: String| format!(r#""plans":{{"hall":{{"name":"Hall","zones":[{{"rows":[],{zone}}}]}}}}"#);

    for (fields, field) in [
        (format!(r#""title":1,"showings":[{objects}]"#), "title"),
        (format!(r#""policy":null,{},"rehearsal":7"#, plans(format!(r#""uuid":[{objects}]"#))), "rehearsal"),
        (plans(format!(r#""areas":[{}]"#, many("{}"))), "plans.hall.zones[0].areas"),
        (format!(r#""rehearsal":"{}""#, "x".repeat(BODY_BYTES)), "rehearsal"),
    ] {
        let dir = tempfile::tempdir().unwrap();
        let settings = [
            ("USHER_DATA__DIR", dir.path().display().to_string()),
            ("USHER_LOG__PARTITIONS", "1".to_owned()),
            ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY.to_owned()),
        ];
        let serve = Process::start(&["serve"], &settings.map(|(name, value)| (name.to_owned(), value)));
        serve.ready().await;
        let before = peak_memory_bytes(&serve);

        let request = reqwest::Client::new().put(format!("{}/v1/openings/week", serve.url()));
        let request = request.bearer_auth(OPERATOR_KEY).header("content-type", "application/json");
        let problem = request.body(format!("{{{fields}}}")).send().await.unwrap().text().await.unwrap();

        let grown = peak_memory_bytes(&serve) - before;
        assert!(grown < MAX_BYTES_PER_BODY_BYTE * BODY_BYTES, "{field}: {grown} bytes");
        assert!(problem.len() < 1_000, "{field}: {} bytes", problem.len());
        assert!(
            problem.contains(&format!(r#""field":"{field}"#)) && problem.contains("at line 1"),
            "{problem}"
        );
    }
}
