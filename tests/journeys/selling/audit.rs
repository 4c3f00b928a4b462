//! Tests of `usher audit` on live and finished logs.

use std::path::Path;
use std::process::Command;

use reqwest::Method;
use serde_json::{Value, json};
use usher_events::ids::Hash;
use usher_log::embedded::{Appended, EmbeddedLog, Frames};
use usher_log::partition::partition_of;
use usher_log::record::chain;
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Visitor, binary, until};
use uuid::Uuid;

use crate::selling::embedded::environment;
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

/// Runs `usher audit`. Returns its exit code and output.
async fn run_audit(log: &Path, words: &str) -> (i32, String) {
    let (log, words) = (log.to_owned(), words.to_owned());
    let run = move || {
        let mut command = Command::new(binary());
        command.arg("audit").args(words.split_whitespace()).arg("--log").arg(log).output().unwrap()
    };
    let output = tokio::task::spawn_blocking(run).await.unwrap();
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    (output.status.code().unwrap(), printed)
}

/// Runs a sale in which two visitors buy a seat each, and a third enters but finds no free seat.
async fn run_small_sale(doors: &ApiClient) -> [Visitor; 3] {
    doors.schedule(2, 10).await;
    let visitors = [(); 3].map(|()| Visitor::new());
    for visitor in &visitors {
        assert_eq!(visitor.join(doors).await.status, 201);
    }
    for (visitor, seat) in visitors.iter().zip(["S0", "S1"]) {
        let hold = Uuid::new_v4();
        assert_eq!(visitor.enter(doors).await.status, 201);
        assert_eq!(visitor.hold(doors, hold, &[seat]).await.status, 201);
        assert_eq!(visitor.book(doors, Uuid::new_v4(), hold).await.status, 201);
    }
    assert_eq!(visitors[2].enter(doors).await.status, 201);
    assert_eq!(visitors[2].hold(doors, Uuid::new_v4(), &["S1"]).await.status, 409);
    visitors
}

#[tokio::test]
async fn audit_checks_and_explains_an_opening_while_usher_is_running() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;
    let doors = ApiClient::new(vec![usher.url()], usher.url(), "audited");
    let [_, second, third] = run_small_sale(&doors).await;

    let (code, printed) =
        run_audit(dir.path(), &format!("check --opening audited --views {}", usher.url())).await;
    assert_eq!(code, 0, "{printed}");
    assert!(printed.starts_with("Every rule held"), "{printed}");
    assert!(
        printed.contains("held    the screens show what the log says (2 seats, 3 tickets, and the queue)"),
        "{printed}"
    );
    let (code, printed) =
        run_audit(dir.path(), &format!("why --opening audited --ticket {}", third.ticket)).await;
    assert!(code == 0 && printed.contains("Entered seat selection"), "{printed}");
    let (code, printed) = run_audit(dir.path(), "why --opening audited --seat S1").await;
    assert!(code == 0 && printed.contains("had 1 holder"), "{printed}");
    let (code, printed) = run_audit(dir.path(), "why --opening another --seat S1").await;
    assert!(code == 2 && printed.contains("has no records of opening `another`"), "{printed}");

    // After more events, a report with the same `--as-of` position is identical.
    let page = |name: &str| dir.path().join(name);
    let report = |name| format!("report --opening audited --html {}", page(name).display());
    let (code, printed) = run_audit(dir.path(), &format!("{} --json -", report("first.html"))).await;
    assert_eq!(code, 0, "{printed}");
    let figures: Value = serde_json::from_str(&printed).unwrap();
    assert_eq!((&figures["came"], &figures["buyers"], &figures["sold"]), (&json!(3), &json!(2), &json!(2)));
    doors.command(Method::DELETE, &format!("/tickets/{}", third.ticket), &third.secret, None).await;
    let as_of = figures["as_of"].as_str().unwrap();
    let (code, printed) = run_audit(dir.path(), &format!("{} --as-of {as_of}", report("again.html"))).await;
    assert_eq!(code, 0, "{printed}");
    let read = |name| std::fs::read_to_string(page(name)).unwrap();
    assert_eq!(read("first.html"), read("again.html"));
    assert!(read("first.html").contains(&format!("--as-of {as_of} --lang en")));
    usher.stop().await;
    drop(second);
}

/// Fetches the receipt for a visitor's place in the queue, as the waiting room page does.
async fn fetch_receipt(doors: &ApiClient, visitor: &Visitor) -> String {
    let path = format!("/tickets/{}/receipt", visitor.ticket);
    let response = doors.command(Method::POST, &path, &visitor.secret, Some(json!({}))).await;
    assert_eq!(response.status, 200, "{response:?}");
    response.body["receipt"].as_str().unwrap().to_owned()
}

#[tokio::test]
async fn receipts_and_checkpoints_detect_a_tampered_log() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;
    let doors = ApiClient::new(vec![usher.url()], usher.url(), "audited");
    let [first, ..] = run_small_sale(&doors).await;
    let published = dir.path().join("published");
    let log = dir.path().display().to_string();
    let folder = published.display().to_string();
    let watch = ["audit", "watch", "--log", &log, "--publish", &folder, "--every", "1"];
    let mut watching = Process::start(&watch, &environment(&dir));
    until("a checkpoint", async || published.join("checkpoint").exists()).await;
    watching.signal("TERM");
    assert_eq!(watching.exited().await, Some(0), "{}", watching.output());
    let receipts_file = dir.path().join("receipts.txt");
    std::fs::write(&receipts_file, format!("{}\n", fetch_receipt(&doors, &first).await)).unwrap();
    usher.stop().await;

    let (code, printed) = run_audit(dir.path(), &format!("receipt {}", receipts_file.display())).await;
    assert!(code == 0 && printed.starts_with("The log kept its promise"), "{printed}");
    let (code, printed) = run_audit(dir.path(), &format!("check --published {folder}")).await;
    assert!(code == 0 && printed.contains("held    the published heads are signed"), "{printed}");

    let tampered_log = dir.path().join("false.usher");
    write_tampered_log(&dir.path().join("log.usher"), &tampered_log);
    let keys = dir.path().join("keys.json");
    std::fs::write(&keys, "{\"keys\": []}").unwrap();
    let with_keys = format!("receipt {} --keys {}", receipts_file.display(), keys.display());
    let (code, printed) = run_audit(&tampered_log, &with_keys).await;
    assert!(code == 2 && printed.contains("line 1: it was signed with the key"), "{printed}");
    std::fs::copy(dir.path().join("log.usher"), dir.path().join("honest.usher")).unwrap();
    std::fs::copy(&tampered_log, dir.path().join("log.usher")).unwrap();
    let (code, printed) = run_audit(dir.path(), &format!("receipt {}", receipts_file.display())).await;
    assert!(code == 1 && printed.starts_with("THE LOG WAS CHANGED"), "{printed}");
}

#[tokio::test]
async fn visitors_read_their_own_history_and_a_projector_exports_tables() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    let tables = tempfile::tempdir().unwrap();
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    let doors = roles.api_client("audited");
    let [first, _, third] = run_small_sale(&doors).await;
    let after =
        doors.command(Method::DELETE, &format!("/tickets/{}", third.ticket), &third.secret, None).await;
    let path = |visitor: &Visitor| format!("/tickets/{}/history?after={}", visitor.ticket, after.as_of());
    let history = doors.query(&path(&first), &first.secret).await;
    let events: Vec<&str> =
        history.body["events"].as_array().unwrap().iter().map(|it| it["event"].as_str().unwrap()).collect();
    assert!(events.ends_with(&["VisitorEntered", "SeatsHeld", "BookingConfirmed"]), "{events:?}");
    assert_eq!(doors.query(&path(&first), &third.secret).await.status, 403);

    let rehearsal = json!({
        "title": "Gala", "rehearsal": true, "opens_at": "2036-01-01T10:00:00Z", "closes_at": "2036-01-02T10:00:00Z",
        "policy": {"capacity": 10},
    });
    let scheduled =
        roles.api_client("load-test").command(Method::PUT, "", OPERATOR_KEY, Some(rehearsal)).await;
    assert_eq!(scheduled.status, 201, "{scheduled:?}");

    deployment.configure(&[("USHER_EXPORT__DIR", tables.path().display().to_string())]);
    let mut exporting = Process::start(&["projector"], &deployment.environment);
    let holds = tables.path().join("audited/holds_v2.parquet");
    until("the export", async || exporting.output().contains("exported")).await;
    assert!(holds.exists() && tables.path().join("exported.json").exists());
    assert!(!tables.path().join("load-test").exists(), "a rehearsal must not be exported");
    exporting.stop().await;
    roles.projector.stop().await;
}

/// Copies a log, altering it so that the second visitor holds the first one's seat.
fn write_tampered_log(from: &Path, to: &Path) {
    let mut frames = Frames::open(from).unwrap();
    let log = EmbeddedLog::open_partial(to, 4).unwrap();
    while let Some(Appended { partition, mut records }) = frames.next_append().unwrap() {
        for stored in &mut records {
            let text = String::from_utf8(stored.record.value.to_vec()).unwrap();
            if text.starts_with(r#"{"type":"SeatsHeld""#) {
                stored.record.value =
                    text.replace(r#""seats":["S1"]"#, r#""seats":["S0"]"#).into_bytes().into();
            }
        }
        log.restore(&[Appended { partition, records }]).unwrap();
    }
}

#[tokio::test]
async fn audit_watch_reports_a_rule_violation_in_metrics_logs_and_exit_code() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;
    let doors = ApiClient::new(vec![usher.url()], usher.url(), "audited");
    let log = dir.path().join("log.usher");
    let mut honest =
        Process::start(&["audit", "watch", "--log", &log.display().to_string()], &environment(&dir));
    run_small_sale(&doors).await;
    honest.ready().await;
    usher.stop().await;
    let tampered_log = dir.path().join("false.usher");
    write_tampered_log(&log, &tampered_log);
    let watch = ["audit", "watch", "--log", &tampered_log.display().to_string()];
    let mut watching = Process::start(&watch, &environment(&dir));
    let broken = |metrics: &str, rule: &str| {
        let line = format!("usher_rules_broken_total{{rule=\"{rule}\"}} ");
        metrics.lines().find_map(|it| it.strip_prefix(&line)?.parse::<u64>().ok())
    };
    let metrics = |url: String| async move { reqwest::get(format!("{url}/metrics")).await?.text().await };
    until("both violations to appear in the metrics", async || {
        let printed = metrics(watching.url()).await.unwrap_or_default();
        let counted = broken(&printed, "seats") == Some(1) && broken(&printed, "unchanged") == Some(1);
        counted.then_some(()).ok_or(printed)
    })
    .await;
    watching.logged("A RULE WAS BROKEN").await;
    let printed = metrics(honest.url()).await.unwrap();
    assert_eq!(broken(&printed, "seats"), Some(0), "a valid log must have no violations: {printed}");
    for (watching, code) in [(&mut watching, 1), (&mut honest, 0)] {
        watching.signal("TERM");
        assert_eq!(watching.exited().await, Some(code), "{}", watching.output());
    }
    let (code, printed) = run_audit(&tampered_log, "check").await;
    assert!(code == 1 && printed.starts_with("A RULE WAS BROKEN"), "{printed}");
}

/// Copies a log as if a faulty writer had written `forged` for `text` in the opening `guest`. The hash chain stays intact.
fn write_forged_log(from: &Path, to: &Path, guest: &str, [text, forged]: [&str; 2]) {
    let mut frames = Frames::open(from).unwrap();
    let log = EmbeddedLog::open_partial(to, 4).unwrap();
    let mut head = Hash::default();
    while let Some(Appended { partition, mut records }) = frames.next_append().unwrap() {
        for record in records.iter_mut().map(|stored| &mut stored.record) {
            let Some(opening) = record.key.as_ref().filter(|key| key.as_str() == guest) else { continue };
            let value = String::from_utf8(record.value.to_vec()).unwrap();
            record.value = value.replace(text, forged).into_bytes().into();
            head = chain(&head, opening, &record.value, &record.headers);
            record.headers.chain = head;
        }
        log.restore(&[Appended { partition, records }]).unwrap();
    }
}

/// Schedules `host`, an opening in another partition, and `other`. Each has a hall of its own.
async fn schedule_three_openings(usher: &Process) -> [ApiClient; 3] {
    let partition = |name: &str| partition_of(&name.parse().unwrap(), 4);
    let guest =
        (0..).map(|nth| format!("guest-{nth}")).find(|it| partition(it) != partition("host")).unwrap();
    let openings = ["host", &guest, "other"].map(|name| ApiClient::new(vec![usher.url()], usher.url(), name));
    for api in &openings {
        api.schedule_in(600, 2, 10).await;
    }
    openings
}

async fn put_as_operator(api: &ApiClient, path: &str, body: Value) {
    let response = api.command(Method::PUT, path, OPERATOR_KEY, Some(body)).await;
    assert_eq!(response.status, 201, "{response:?}");
}

async fn hold_s1(api: &ApiClient) -> Uuid {
    let hold = Uuid::new_v4();
    put_as_operator(api, &format!("/holds/{hold}"), json!({"showing": "evening", "seats": ["S1"]})).await;
    hold
}

async fn sell_s1(api: &ApiClient) -> Uuid {
    let booking = Uuid::new_v4();
    let body = json!({"hold": hold_s1(api).await, "payment_reference": "cash"});
    put_as_operator(api, &format!("/bookings/{booking}"), body).await;
    booking
}

#[tokio::test]
async fn a_seat_sold_by_openings_of_two_partitions_fails_check_watch_and_both_reports() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;

    let openings = schedule_three_openings(&usher).await;
    let guest = openings[1].opening.clone();
    for api in &openings {
        sell_s1(api).await;
    }
    usher.stop().await;
    assert_eq!(run_audit(dir.path(), "check --strict").await.0, 0);

    let log = dir.path().join("one-hall.usher");
    write_forged_log(
        &dir.path().join("log.usher"),
        &log,
        &guest,
        [&format!("Hall of {guest}"), "Hall of host"],
    );
    let finding = format!("seat S1 was booked in both host/evening and {guest}/evening");
    for words in ["check", "check --opening host"] {
        let (code, printed) = run_audit(&log, words).await;
        assert!(code == 1 && printed.contains(&finding), "{words}: {printed}");
        assert_eq!(printed.matches("  BROKEN  ").count(), 1, "{printed}");
    }

    let page = dir.path().join("audit.html");
    for (opening, is_concerned) in [("host", true), (&guest, true), ("other", false)] {
        let (code, printed) =
            run_audit(&log, &format!("report --opening {opening} --html {}", page.display())).await;
        assert_eq!(code, i32::from(is_concerned), "{opening}: {printed}");
        assert_eq!(std::fs::read_to_string(&page).unwrap().contains(&finding), is_concerned, "{opening}");
    }

    let mut watching =
        Process::start(&["audit", "watch", "--log", &log.display().to_string()], &environment(&dir));
    watching.logged(&finding).await;
    watching.signal("TERM");
    assert_eq!(watching.exited().await, Some(1), "{}", watching.output());
}

#[tokio::test]
async fn a_seat_booked_in_two_showings_with_one_external_id_fails_check_watch_and_both_reports() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;

    let [host, guest, other] = schedule_three_openings(&usher).await;
    for (api, id) in [(&other, "performance-2"), (&host, "performance-1"), (&guest, "performance-1")] {
        let changed = api.patch("/showings/evening", OPERATOR_KEY, json!({"external_id": id})).await;
        assert_eq!(changed.status, 200, "{changed:?}");
        sell_s1(api).await;
    }
    usher.stop().await;

    let finding = format!("seat S1 was booked in both host/evening and {}/evening", guest.opening);
    for (opening, is_concerned) in [("host", true), (&guest.opening, true), ("other", false)] {
        let (code, printed) = run_audit(dir.path(), &format!("check --opening {opening}")).await;
        assert_eq!(code, i32::from(is_concerned), "{opening}: {printed}");

        let (code, printed) = run_audit(dir.path(), &format!("report --opening {opening} --json -")).await;
        assert_eq!(code, i32::from(is_concerned), "{opening}: {printed}");
        assert_eq!(printed.matches(&finding).count(), usize::from(is_concerned), "{opening}: {printed}");
    }

    let mut watching =
        Process::start(&["audit", "watch", "--log", &dir.path().display().to_string()], &environment(&dir));
    watching.logged(&finding).await;
    let metrics = reqwest::get(format!("{}/metrics", watching.url())).await.unwrap().text().await.unwrap();
    assert!(metrics.contains("usher_rules_broken_total{rule=\"seats\"} 1\n"), "{metrics}");

    watching.signal("TERM");
    assert_eq!(watching.exited().await, Some(1), "{}", watching.output());
}

#[tokio::test]
async fn an_exchange_on_which_two_openings_disagree_fails_the_check_and_the_report_of_each() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;

    let [host, guest, _] = schedule_three_openings(&usher).await;
    let path = format!("/bookings/{}/exchanges/{}", sell_s1(&host).await, Uuid::new_v4());
    let body =
        json!({"opening": guest.opening, "hold": hold_s1(&guest).await, "payment_reference": "till-1"});
    put_as_operator(&host, &path, body).await;
    usher.stop().await;

    let honest = dir.path().join("log.usher");
    let forged = dir.path().join("forged.usher");
    write_forged_log(&honest, &forged, &guest.opening, ["till-1", "till-2"]);

    for (log, opening, expected) in [
        (&honest, "host", 0),
        (&honest, guest.opening.as_str(), 0),
        (&forged, "host", 1),
        (&forged, guest.opening.as_str(), 1),
        (&forged, "other", 0),
    ] {
        let (code, printed) = run_audit(log, &format!("check --opening {opening}")).await;
        assert_eq!(code, expected, "{opening}: {printed}");
        assert_eq!(printed.contains("than it started with"), expected == 1, "{opening}: {printed}");

        let (code, printed) = run_audit(log, &format!("report --opening {opening} --json -")).await;
        assert_eq!(code, expected, "{opening}: {printed}");
    }
}
