//! Runs a draw in one process, and recomputes every number from the published data.

use std::process::Command;

use reqwest::Method;
use serde_json::Value;
use usher_events::draw::drawn_order;
use usher_events::ids::Ticket;
use usher_testing::{ApiClient, LONG_LOBBY_S, OPERATOR_KEY, Process, Visitor, Wait, binary};

use crate::support::machine;

const VISITOR_COUNT: usize = 40;

fn environment(dir: &tempfile::TempDir) -> Vec<(String, String)> {
    let settings = [
        ("USHER_DATA__DIR", dir.path().display().to_string()),
        ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY.to_owned()),
    ];
    settings.map(|(name, value)| (name.to_owned(), value)).to_vec()
}

/// Runs `usher verify-draw`. Returns whether it succeeded, and its output.
async fn run_verify_draw(arguments: Vec<String>) -> (bool, String) {
    let run = move || Command::new(binary()).arg("verify-draw").args(arguments).output().unwrap();
    let output = tokio::task::spawn_blocking(run).await.unwrap();
    let printed = [output.stdout, output.stderr].concat();
    (output.status.success(), String::from_utf8(printed).unwrap())
}

#[tokio::test]
async fn verify_draw_accepts_the_published_draw_and_rejects_a_forged_one() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;
    let doors = ApiClient::new(vec![usher.url()], usher.url(), "drawn");
    doors.schedule_in(LONG_LOBBY_S, 20, 5).await;
    let visitors: Vec<Visitor> = (0..VISITOR_COUNT).map(|_| Visitor::new()).collect();
    for visitor in &visitors {
        assert_eq!(visitor.join(&doors).await.body["state"], "lobby");
    }
    let (gone, lobby) = visitors.split_last().unwrap();
    let path = format!("/tickets/{}", gone.ticket);
    assert_eq!(doors.command(Method::DELETE, &path, &gone.secret, None).await.status, 200);
    let opening = format!("{}/v1/openings/drawn", usher.url());
    let (succeeded, printed) = run_verify_draw(vec![opening.clone()]).await;
    assert!(!succeeded && printed.contains("run this again after the draw"), "{printed}");
    doors.open_now().await;

    // This visitor joins only after the draw.
    let late = Visitor::new();
    let drawn = async || !doors.query("/draw", "").await.body["order_root"].is_null();
    Wait::DEFAULT.every_ms(20).until("the draw", drawn).await;
    let joined = late.join(&doors).await;
    assert_eq!(joined.body["number"], VISITOR_COUNT, "a late visitor must be numbered after the whole lobby");
    doors.caught_up(&joined.as_of()).await;

    let draw = doors.query("/draw", "").await.body;
    let bytes = reqwest::get(format!("{opening}/draw/cohort")).await.unwrap().bytes().await.unwrap();
    let cohort: Vec<Ticket> = bytes.as_chunks::<32>().0.iter().map(|ticket| Ticket(*ticket)).collect();
    let mut expected: Vec<Ticket> = lobby.iter().map(|visitor| visitor.ticket).collect();
    expected.sort_unstable();
    assert_eq!(cohort, expected);
    let hash = |field: &str| draw[field].as_str().unwrap().parse().unwrap();
    let order = drawn_order(&hash("seed"), &hash("cohort_root"), None, &cohort);
    for (number, ticket) in (1..).zip(&order) {
        let seen = doors.query(&format!("/tickets/{ticket}"), "").await.body;
        assert_eq!(seen["number"], number);
    }

    let mut arguments = vec![opening];
    arguments.extend(order.iter().take(5).flat_map(|ticket| ["--ticket".to_owned(), ticket.to_string()]));
    let (succeeded, printed) = run_verify_draw(arguments.clone()).await;
    assert!(succeeded && printed.matches("ok    the proofs of ticket").count() == 5, "{printed}");
    let (succeeded, printed) =
        run_verify_draw(vec![arguments[0].clone(), "--ticket".to_owned(), late.ticket.to_string()]).await;
    assert!(!succeeded, "a ticket that joined after the draw must fail verification: {printed}");

    let changed = dir.path().join("draw.json");
    let mut forged = draw.clone();
    forged["seed"] = Value::from("00".repeat(32));
    std::fs::write(&changed, forged.to_string()).unwrap();
    let (succeeded, printed) =
        run_verify_draw(vec![arguments[0].clone(), "--draw".to_owned(), changed.display().to_string()]).await;
    assert!(!succeeded && printed.contains("FAIL  the seed opens the commitment"), "{printed}");
    usher.stop().await;
}
