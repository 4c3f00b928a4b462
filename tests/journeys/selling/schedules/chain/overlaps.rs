//! An import changes all of its showings or none, and never puts two into one hall.

use serde_json::{Value, json};

use super::{Chain, NEXT_WEEK, Outcome, daily, evening, film, table};
use crate::support::machine;
use crate::support::proxy::Proxy;

impl Chain {
    /// Imports rows of a film, a start and an end, for Hall 1 on 10 April.
    fn amend_day(&self, rows: &[[&str; 3]]) -> Outcome {
        let lines = rows.iter().map(|[film, start, end]| format!("{film},Hall 1,2036-04-10,{start},{end}\n"));
        self.write("day.csv", &format!("Film,Hall,Date,Start,End\n{}", String::from_iter(lines)));
        self.run("jeju-w1", "amend day.csv")
    }

    async fn first_week(&self) -> Value {
        self.api("jeju-w1").query("/showings", "").await.body["showings"].take()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_showings_swap_although_either_change_alone_would_overlap() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.amend_day(&[["Long", "14:00", "15:00"], ["Short", "15:00", "15:30"]]).unwrap();

    let output = chain.amend_day(&[["Short", "14:10", ""], ["Long", "14:40", ""]]).unwrap();
    assert!(output.contains("0 new, 2 changed"), "{output}");

    let showings = chain.first_week().await;
    let times = |title: &str| {
        let showing = showings.as_array().unwrap().iter().find(|it| it["title"] == title).unwrap();
        json!([showing["starts_at"], showing["ends_at"]])
    };
    assert_eq!(times("Short"), json!(["2036-04-10T05:10:00Z", "2036-04-10T05:40:00Z"]));
    assert_eq!(times("Long"), json!(["2036-04-10T05:40:00Z", "2036-04-10T06:40:00Z"]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_overlap_that_the_preview_missed_changes_no_showing_and_no_price() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.publish("national", &[evening(5), evening(6)], NEXT_WEEK).await.unwrap();
    let before = chain.first_week().await;
    chain.write("prices.csv", &table(15_000));
    let rows = [daily(1..=8), vec![evening(5), evening(6)]].concat();
    let flags = "--prices prices.csv --new-standard";

    let preview = chain.amend("jeju-w1", &rows, flags).unwrap_err();
    assert!(preview.contains("2036-04-05 20:00 of the opening `national`"), "{preview}");

    // The preview reads the other openings as they were before the national one was published.
    let outdated = Proxy::start(&format!(
        "{{\nadmin off\n}}\n:8080 {{\nrespond /v1/showings `{}`\nreverse_proxy {}\n}}",
        json!({"openings": []}),
        chain.0.usher.url()
    ))
    .await;
    let refusal =
        chain.run("jeju-w1", &format!("URL={}; amend rows.csv {flags}", outdated.url())).unwrap_err();
    for part in [
        "`hall-1-0405-2000` overlaps",
        "`hall-1-0406-2000` overlaps",
        "of `national`",
        "No showing was changed",
    ] {
        assert!(refusal.contains(part), "{part}: {refusal}");
    }

    chain.amend("jeju-w1", &[film(9)], "").unwrap();
    let after = chain.first_week().await;
    assert_eq!(after.as_array().unwrap().len(), before.as_array().unwrap().len() + 1);
    assert_eq!([chain.price("jeju-w1", film(1)).await, chain.price("jeju-w1", film(9)).await], [14_000; 2]);
}
