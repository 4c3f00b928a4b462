//! Halls and regions that a draft takes from other openings.

use serde_json::{Value, json};

use super::{Chain, NATIONAL, NEXT_WEEK, Row, evening, film, schedule};
use crate::support::machine;

const CONCERT_TABLE: &str = "Category,Price (KRW)\nStandard,33000\n";

impl Chain {
    fn draft(&self, opening: &str) -> Value {
        let file = self.0.files.path().join(format!("{opening}.json"));
        serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap()
    }

    /// Imports `rows` into the draft of `opening`, which must exist, and does not publish it.
    fn import_draft(&self, opening: &str, rows: &[Row], flags: &str) -> super::Outcome {
        self.write("rows.csv", &schedule(rows));
        let import = "usher schedule import rows.csv --draft $OPENING.json --url $URL --strict --apply";
        self.run(opening, &format!("{import} {flags}"))
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_national_onsale_gets_the_venues_halls_and_broken_seats_but_not_their_prices() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    let unused = Row { hall: "Hall 2", ..film(1) };
    chain.amend("jeju-w1", &[unused], "--hall 'Hall 2=hall.csv' --prices prices.csv --new-standard").unwrap();
    assert_eq!(chain.showing("jeju-w1", unused).await.1["region"], "Korea");
    chain.break_seat("jeju-w1", "A2").await;
    chain.write("prices.csv", CONCERT_TABLE);

    let without_prices = "publish --halls-from '*-w1'";
    let error = chain.publish("national", &[evening(6)], without_prices).await.unwrap_err();
    assert!(error.contains("`Hall 1` has seats without a price: Standard"), "{error}");

    chain.publish("national", &[evening(6)], NATIONAL).await.unwrap();
    let (_, concert) = chain.showing("national", evening(6)).await;
    assert_eq!(chain.blocked("national", evening(6)).await, ["A2"]);
    assert_eq!(chain.price("national", evening(6)).await, 33_000);
    assert!(!concert["effective_prices"].to_string().contains("Youth"), "{concert}");
    assert_eq!(concert["region"], "Korea");
    assert_eq!(chain.draft("national")["plans"].as_object().unwrap().len(), 1);

    let from_file = "publish --hall 'Jeju/Hall 1=hall.csv' --prices prices.csv --new-standard";
    chain.publish("from-file", &[evening(7)], from_file).await.unwrap();
    assert_eq!(chain.blocked("from-file", evening(7)).await, ["A2"], "a hall from a file is the same hall");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn taking_the_halls_again_adds_newer_blocks_to_the_draft() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.write("national.json", "{}");
    chain.write("prices.csv", CONCERT_TABLE);
    let flags = "--halls-from 'jeju-*' --prices prices.csv --new-standard";
    chain.import_draft("national", &[evening(6)], flags).unwrap();
    assert_eq!(chain.draft("national")["showings"][0]["time_zone"], "Asia/Seoul");

    chain.break_seat("jeju-w1", "A3").await;
    chain.import_draft("national", &[evening(6)], flags).unwrap();
    let details = chain.draft("national")["details"]["jeju-hall-1"].take();
    let broken = json!({"plan": "jeju-hall-1", "venue": "Jeju", "seats": ["A3"], "reason": "broken"});
    assert_eq!(chain.draft("national")["halls"], json!({"out_of_service": [broken]}));
    assert_eq!(details["category_prices"]["Standard"]["amount"], 33_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hall_that_no_matching_opening_has_or_that_two_have_is_named_in_an_error() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.publish("jeju-w2", &[film(8)], NEXT_WEEK).await.unwrap();
    chain.write("national.json", "{}");
    let rows = [evening(6), Row { venue: "Busan", ..evening(6) }];

    let error = chain.import_draft("national", &rows, "--halls-from '*-w1' --halls-from '*-w2'").unwrap_err();
    assert!(error.contains("`Busan · Hall 1`: no matching opening has it"), "{error}");
    assert!(error.contains("`Jeju · Hall 1`: found more than once, in `jeju-w1`, `jeju-w2`"), "{error}");

    let error = chain.import_draft("national", &rows, "--halls-from '*-w3'").unwrap_err();
    assert!(error.contains("no current opening's id matches `*-w3`"), "{error}");

    let with_file =
        "--halls-from '*-w1' --hall 'Busan/Hall 1=hall.csv' --time-zone Asia/Seoul --prices prices.csv";
    chain.import_draft("national", &rows, with_file).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_that_would_be_too_large_to_publish_is_written_without_indentation() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    // Indentation grows with depth, so nested lists reach the size of 190 halls with little content.
    let nested = (0..100).fold(json!(vec![0; 100_000]), |inner, _| json!([inner]));

    for (padding, is_indented) in [(json!([]), true), (nested, false)] {
        chain.write("large.json", &json!({"padding": padding}).to_string());
        chain.import_draft("large", &[film(8)], "--halls-from jeju-w1 --prices prices.csv").unwrap();

        let text = std::fs::read_to_string(chain.0.files.path().join("large.json")).unwrap();
        assert_eq!(text.lines().count() > 1, is_indented);
        assert!(text.len() < 1 << 20, "the draft has {} bytes", text.len());
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stated_region_replaces_the_earlier_openings_also_for_a_hall_without_showings() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    let second_hall = |day| Row { hall: "Hall 2", ..film(day) };
    let added = format!("{NEXT_WEEK} --hall 'Hall 2=hall.csv' --prices prices.csv --bands-only");
    chain.publish("jeju-w2", &[film(8), second_hall(8)], &added).await.unwrap();

    chain.publish("jeju-w3", &[film(15)], "publish --from jeju-w2 --region Islands").await.unwrap();
    chain.publish("jeju-w4", &[second_hall(22)], "publish --from jeju-w3").await.unwrap();
    assert_eq!(chain.showing("jeju-w3", film(15)).await.1["region"], "Islands");
    assert_eq!(chain.showing("jeju-w4", second_hall(22)).await.1["region"], "Islands");

    chain.write("later.json", "{}");
    for (flag, region) in [("", "Islands"), ("--region South", "South")] {
        chain.import_draft("later", &[film(29)], &format!("--from jeju-w4 {flag}")).unwrap();
        assert_eq!(chain.draft("later")["showings"][0]["region"], region);
    }
}
