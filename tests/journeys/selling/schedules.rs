//! Imports schedules with the documented commands, and through the console's route.

mod chain;
mod new_layouts;
mod seasons;

use std::path::Path;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Process, binary, send_validated};
use uuid::Uuid;

use crate::selling::embedded::environment;
use crate::setup::readme::{run_shell, shell_blocks};
use crate::support::machine;

const SAMPLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/samples");

/// A running usher, and a directory with the documentation's sample files.
struct Cinema {
    usher: Process,
    api: ApiClient,
    files: tempfile::TempDir,
    _data: tempfile::TempDir,
}

impl Cinema {
    async fn start() -> Self {
        let (files, data) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        for sample in std::fs::read_dir(SAMPLES).unwrap().map(Result::unwrap) {
            std::fs::copy(sample.path(), files.path().join(sample.file_name())).unwrap();
        }
        let usher = Process::start(&["serve"], &environment(&data));
        usher.ready().await;
        Self { api: ApiClient::new(vec![usher.url()], usher.url(), "march"), usher, files, _data: data }
    }

    fn run(&self, script: &str) -> String {
        let directory = Path::new(binary()).parent().unwrap().display();
        let path = format!("{directory}:{}", std::env::var("PATH").unwrap());
        let (url, script) = (self.usher.url(), format!("cd '{}'\n{script}", self.files.path().display()));
        let variables = [("PATH", &*path), ("URL", &*url), ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY)];
        tokio::task::block_in_place(|| run_shell(&script, &variables))
    }

    /// Publishes the sample schedule as documented, and waits for the views.
    async fn publish(&self) {
        let output = self.run(&documented("Setting up a week from the command line"));
        assert!(output.contains("5 new, 0 changed, 0 unchanged\nImported."), "{output}");
        let published: Value = serde_json::from_str(output.lines().last().unwrap()).unwrap();
        self.wait_for_sales(published["as_of"].as_str().unwrap()).await;
    }

    async fn wait_for_sales(&self, as_of: &str) {
        assert_eq!(self.api.query(&format!("/sales?after={as_of}"), OPERATOR_KEY).await.status, 200);
    }

    async fn take_out_of_service(&self, plan: &str, seat: &str) {
        let facts = json!({"out_of_service": [{"plan": plan, "seats": [seat], "reason": "broken"}]});
        let stated = self.api.patch("/halls", OPERATOR_KEY, facts).await;
        assert_eq!(stated.status, 200, "{stated:?}");
        self.wait_for_sales(&stated.as_of()).await;
    }

    async fn showing(&self, id: &str) -> Value {
        self.api.query(&format!("/showings?only={id}"), "").await.body["showings"][0].take()
    }
}

fn documented(section: &str) -> String {
    shell_blocks("docs/run/import.md", section).concat()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn documented_commands_publish_and_correct_a_schedule_and_repeating_them_changes_nothing() {
    let _permit = machine::light_permit().await;
    let cinema = Cinema::start().await;
    cinema.publish().await;
    let morning = cinema.showing("hall-1-0314-0930").await;
    assert_eq!(["title", "venue", "hall"].map(|it| &morning[it]), ["Paper Moons", "Star Cinema", "Hall 1"]);
    assert_eq!(morning["prices"]["category_prices"]["Prime"]["amount"], 11_000);
    assert_eq!(morning["prices"]["ticket_types"][1]["category_prices"]["Prime"]["amount"], 9_000);
    assert_eq!(cinema.showing("hall-1-0315-0110").await["starts_at"], "2036-03-14T16:10:00Z");

    let draft = documented("Setting up a week from the command line");
    let import = &draft[draft.find("usher schedule").unwrap()..draft.find("curl").unwrap()];
    assert_eq!(cinema.run(import), "0 new, 0 changed, 5 unchanged\nNothing to import.\n");

    let correction = documented("Correcting a published programme");
    let preview = cinema.run(&correction.replace(" --apply", ""));
    assert!(preview.contains("0 new, 1 changed, 4 unchanged\nNothing was changed."), "{preview}");
    assert_eq!(cinema.showing("hall-1-0314-1900").await["starts_at"], "2036-03-14T10:00:00Z");
    cinema.run(&correction);
    assert_eq!(cinema.showing("hall-1-0314-1900").await["starts_at"], "2036-03-14T10:10:00Z");
    assert_eq!(cinema.run(&correction), "0 new, 0 changed, 5 unchanged\nNothing to import.\n");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_gets_the_default_rules_that_it_neither_states_nor_contradicts() {
    let _permit = machine::light_permit().await;
    let cinema = Cinema::start().await;
    let names = [
        "payment",
        "cancel_until_s",
        "max_seats",
        "max_per_source",
        "max_per_source_after_draw",
        "return_within_s",
    ];
    let rules = |policy: &Value| json!(names.map(|rule| &policy[rule]));

    cinema.publish().await;
    let published = cinema.api.query("/policy", OPERATOR_KEY).await.body;
    assert_eq!(rules(&published["policy"]), json!(["none", 0, 8, 10, 100, 600]));

    let script = documented("Setting up a week from the command line");
    let own = r#"{"max_seats": 2, "max_per_source": null, "only_while_seats_last": false}"#;
    cinema.run(&script[..script.find("curl").unwrap()].replace(r#"{"payment": "none"}"#, own));
    let draft: Value = serde_json::from_str(&cinema.run("cat week.json")).unwrap();
    assert_eq!(rules(&draft["policy"]), json!([null, null, 2, null, null, null]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_import_adds_a_hall_and_moves_a_showing_with_held_seats_only_when_told_to() {
    let _permit = machine::light_permit().await;
    let cinema = Cinema::start().await;
    cinema.publish().await;
    let (path, seats) =
        (format!("/holds/{}", Uuid::new_v4()), json!({"showing": "hall-1-0314-1900", "seats": ["A1", "A2"]}));
    let hold = cinema.api.command(Method::PUT, &path, OPERATOR_KEY, Some(seats)).await;
    assert_eq!(hold.status, 201, "{hold:?}");
    let cancellation = json!({"cancelled": true, "only_if_unsold": true});
    let refused = cinema.api.patch("/showings/hall-1-0314-1900", OPERATOR_KEY, cancellation).await;
    assert_eq!((refused.status, &refused.body["seats"][0]["why"]), (409, &json!("held")), "{refused:?}");
    cinema.wait_for_sales(&hold.as_of()).await;
    cinema.run("echo 'Winter Train,,Star Cinema,3관,2036-03-15,14:00,,' >> schedule.csv");
    let correction = documented("Correcting a published programme");
    let import = |flags: &str| cinema.run(&format!("{correction} --hall 3관=hall.csv {flags}"));

    let unpriced = correction.replace("--prices prices.csv", "");
    let refusal = cinema.run(&format!("{unpriced} --hall 3관=hall.csv 2>&1 || echo exit $?"));
    for part in [
        "(seats booked or held: 2) would become `Paper Moons` at 2036-03-14 19:10",
        "`3관` has seats without",
        "exit 1",
    ] {
        assert!(refusal.contains(part), "{part}: {refusal}");
    }
    let kept = import("--sold-showings keep");
    assert!(kept.contains("1 new, 0 changed, 4 unchanged, 1 kept for its buyers"), "{kept}");
    assert_eq!(cinema.showing("hall-3-0315-1400").await["titles"]["ko"], "겨울 기차");
    assert_eq!(cinema.showing("hall-1-0314-1900").await["starts_at"], "2036-03-14T10:00:00Z");
    import("--change hall-1-0314-1900");
    assert_eq!(cinema.showing("hall-1-0314-1900").await["starts_at"], "2036-03-14T10:10:00Z");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_template_imports_unchanged_and_an_edited_one_replaces_a_pulled_film() {
    let _permit = machine::light_permit().await;
    let cinema = Cinema::start().await;
    cinema.publish().await;
    let output = cinema.run(&documented("Templates"));
    assert!(output.ends_with("0 new, 0 changed, 5 unchanged\nNothing to import.\n"), "{output}");

    let output = cinema.run(&documented("Replacing a film"));
    assert!(output.contains("1 new, 0 changed, 0 unchanged, 1 cancelled\nImported."), "{output}");
    assert_eq!(cinema.showing("hall-2-0315-1400").await["cancelled"], true);
    assert_ne!(cinema.showing("hall-2-0314-2230").await["cancelled"], true);
    assert_eq!(cinema.showing("hall-2-0315-1330").await["title"], "Summer Orchard");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_next_opening_gets_halls_rules_and_blocked_seats_and_a_repeated_showing_is_refused() {
    let _permit = machine::light_permit().await;
    let cinema = Cinema::start().await;
    cinema.publish().await;
    cinema.take_out_of_service("hall-2", "A1").await;
    let draft = || -> Value {
        serde_json::from_slice(&std::fs::read(cinema.files.path().join("next.json")).unwrap()).unwrap()
    };
    let next = documented("Starting the next opening");
    let failing = |script: String| cinema.run(&format!("! {{ {script}\n}} 2>&1"));

    let broken = json!([{"plan": "hall-2", "venue": "Star Cinema", "seats": ["A1"], "reason": "broken"}]);
    cinema.run(&next);
    assert_eq!(draft()["halls"]["out_of_service"], broken);
    assert_eq!(draft()["policy"]["payment"], "none");
    assert_eq!(draft()["showings"][0]["time_zone"], "Asia/Seoul");

    // Another layout names the blocked seats that it lacks, and still passes `--strict`.
    cinema.run("sed 's/^A,/AA,/' hall.csv > renamed.csv");
    let with_layout = |file: &str| cinema.run(&format!("{next} --hall 'Hall 2={file}'"));
    let output = with_layout("renamed.csv");
    assert!(output.contains("the new layout lacks: Star Cinema · Hall 2, A1: broken"), "{output}");
    assert!(!with_layout("hall.csv").contains("the new layout lacks"));

    let repeated = next.replace("import next.csv", "import schedule.csv");
    let refusal = failing(repeated.replace("--strict", ""));
    assert!(
        refusal.contains("overlaps `Paper Moons` at 2036-03-14 09:30 of the opening `march`"),
        "{refusal}"
    );
    assert_eq!(draft()["showings"], Value::Null);

    // The seat stays out of service in the week after, even if the plans' blocks are released.
    cinema.run(&next);
    let second = ApiClient::new(vec![cinema.usher.url()], cinema.usher.url(), "second");
    let published = second.command(Method::PUT, "", OPERATOR_KEY, Some(draft())).await;
    assert_eq!(second.query(&format!("/sales?after={}", published.as_of()), OPERATOR_KEY).await.status, 200);
    let third = next.replace("--from march", "--from second").replace("/2036-03-2", "/2036-04-2");
    let third = third.replace("--strict", "");
    cinema.run(&third);
    assert_eq!(draft()["halls"]["out_of_service"], broken);
    cinema.run(&format!("{third} --blocked-seats release"));
    assert_eq!(draft()["halls"]["out_of_service"], broken);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rise_is_previewed_first_and_an_earlier_draft_learns_of_it_and_of_a_block() {
    let _permit = machine::light_permit().await;
    let cinema = Cinema::start().await;
    cinema.publish().await;
    cinema.run(&documented("Starting the next opening"));

    let rise = shell_blocks("docs/run/prices.md", "A rise or a cut from the command line").concat();
    let output = cinema.run(&rise);
    assert!(output.contains("from 2036-03-14: Standard Adult 14000 KRW -> 14500 KRW in Star"), "{output}");
    assert!(cinema.run(&rise).ends_with("Nothing to change.\n"));
    let acts = cinema.api.query("/acts", OPERATOR_KEY).await.body;
    assert!(acts["acts"][0]["detail"].as_str().unwrap().starts_with("standard prices of "), "{acts}");

    cinema.take_out_of_service("hall-2", "A1").await;
    let next = documented("Starting the next opening");
    let import = next[next.find("usher").unwrap()..].trim_end();
    cinema.run(&import.replace("prices.csv", "raised.csv"));
    let draft: Value = serde_json::from_str(&cinema.run("cat next.json")).unwrap();
    assert_eq!(draft["showings"][1]["prices"]["category_prices"]["Standard"]["amount"], 14_500, "{draft}");
    assert_eq!(draft["halls"]["out_of_service"][0]["reason"], "broken");

    cinema.run(&rise.replace("--from 2036-03-14", ""));
    let stop = cinema.run(&format!("! {import} --bands-only 2>&1").replace("prices.csv", "raised.csv"));
    assert!(stop.contains("of the earlier opening: Standard Adult 14000 KRW -> 14500 KRW"), "{stop}");

    let close = cinema.api.client.post(format!("{}/v1/openings/march/close", cinema.usher.url()));
    let close = close.bearer_auth(OPERATOR_KEY).header("Idempotency-Key", Uuid::new_v4().to_string());
    let closed = send_validated(close).await.1;
    cinema.api.caught_up(closed["as_of"].as_str().unwrap()).await;
    let refusal = cinema.run(&format!("! {{ {}\n}} 2>&1", rise.replace("14500", "14900")));
    assert!(refusal.contains("`march` has closed"), "{refusal}");
}

#[tokio::test]
async fn a_schedule_check_lists_a_drafts_new_halls_and_price_bands_and_refuses_an_oversized_file() {
    let _permit = machine::light_permit().await;
    let cinema = Cinema::start().await;
    let check = async |file: &[u8]| {
        let body = json!({
            "schedule": STANDARD.encode(file), "options": {"time_zone": "Asia/Seoul"},
            "programme": {"draft": true, "halls": [{"plan": "first", "name": "1관"}]},
        });
        let request = cinema.api.client.post(format!("{}/v1/schedule-checks", cinema.usher.url()));
        send_validated(request.bearer_auth(OPERATOR_KEY).json(&body)).await.1
    };
    let sample = check(&std::fs::read(format!("{SAMPLES}/schedule.csv")).unwrap()).await;
    assert_eq!(["plan", "band"].map(|field| &sample["showings"][0]["showing"][field]), ["first", "morning"]);
    assert_eq!(
        sample["new_halls"],
        json!([{"plan": "star-cinema-hall-2", "name": "Hall 2", "venue": "Star Cinema"}])
    );
    assert_eq!(check(&vec![b'x'; 6 << 20]).await["faults"][0]["cause"], "file-too-large");
}
