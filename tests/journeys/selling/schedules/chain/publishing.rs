//! What `usher schedule publish` takes from earlier weeks, and what it does when something is wrong.

use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::OPERATOR_KEY;

use super::{Chain, Outcome, Row, evening, film, schedule, table};
use crate::support::machine;

const FIRST: &str = "--halls halls --time-zone Asia/Seoul --apply";

fn in_seoul(row: Row) -> Row {
    Row { venue: "Seoul", ..row }
}

fn both(row: Row) -> [Row; 2] {
    [row, in_seoul(row)]
}

impl Chain {
    async fn with_hall_folder() -> Self {
        let chain = Self::start().await;
        std::fs::create_dir(chain.0.files.path().join("halls")).unwrap();
        chain.write("halls/Hall 1.csv", "Row,Seat\nA,1\nA,2\nA,3\n");
        chain
    }

    fn publish_all(&self, name: &str, rows: &[Row], flags: &str) -> Outcome {
        self.write("week.csv", &schedule(rows));
        let start = "--opens-at 2036-03-01T10:00:00+09:00";
        self.run(
            "",
            &format!(
                "usher schedule publish week.csv --url $URL --name {name} {start} --prices prices.csv {flags}"
            ),
        )
    }

    async fn is_published(&self, opening: &str) -> bool {
        self.api(opening).query("/halls", OPERATOR_KEY).await.status == 200
    }

    async fn rules(&self, opening: &str) -> Value {
        self.api(opening).query("/policy", OPERATOR_KEY).await.body["policy"].take()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_first_week_has_the_consoles_rules_with_room_for_a_family_and_the_next_has_that_weeks_rules() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_hall_folder().await;
    let preview = chain.publish_all("w1", &both(film(1)), &FIRST.replace(" --apply", "")).unwrap();
    assert!(preview.contains("14000 KRW") && preview.contains("Openings: 2 new"), "{preview}");
    assert!(!chain.is_published("jeju-w1").await);

    let output = chain.publish_all("w1", &both(film(1)), FIRST).unwrap();
    assert!(
        output.ends_with("[1/2] jeju-w1: published\n[2/2] seoul-w1: published\nPublished.\n"),
        "{output}"
    );
    let rules = chain.rules("jeju-w1").await;
    let names = ["max_seats", "sold_until_s", "only_while_seats_last", "payment", "max_per_source"];
    assert_eq!(json!(names.map(|rule| &rules[rule])), json!([8, 0, true, "none", 10]), "{rules}");
    assert_eq!(chain.api("jeju-w1").query("", "").await.body["closes_at"], "2036-04-01T20:00:00Z");

    let changed = chain.api("jeju-w1").patch("/policy", OPERATOR_KEY, json!({"max_seats": 6})).await;
    chain.wait_for("jeju-w1", &changed.as_of()).await;
    chain.write("prices.csv", "Category,Price (KRW)\nStandard,33000\n");
    chain.publish_all("2036", &[evening(5)], "--national --apply").unwrap();
    chain.write("prices.csv", &table(14_000));
    chain.publish_all("w2", &both(film(8)), "--apply").unwrap();

    for (opening, max_seats) in [("national-2036", 4), ("jeju-w2", 6), ("seoul-w2", 8)] {
        assert_eq!(chain.rules(opening).await["max_seats"], max_seats, "{opening}");
    }
    assert_eq!(chain.price("jeju-w2", film(8)).await, 14_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_mistyped_venue_an_overlap_or_other_standard_prices_publish_no_venue() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_hall_folder().await;
    chain.publish_all("w1", &both(film(1)), FIRST).unwrap();

    let mistyped = [film(8), Row { venue: "Seol", ..film(8) }];
    let error = chain.publish_all("w2", &mistyped, FIRST).unwrap_err();
    assert!(error.contains("(Seol):\n    usher knows no week at this venue"), "{error}");

    let error = chain.publish_all("w2", &[film(8), in_seoul(film(1))], "--apply").unwrap_err();
    assert!(error.contains("`seoul-w2`") && error.contains("of the opening `seoul-w1`"), "{error}");

    chain.write("prices.csv", &table(15_000));
    let error = chain.publish_all("w2", &both(film(8)), "--apply").unwrap_err();
    assert!(error.contains("--new-standard"), "{error}");
    assert!(!chain.is_published("jeju-w2").await);

    chain.publish_all("w2", &both(film(8)), "--new-standard --apply").unwrap();
    chain.publish_all("w3", &both(film(15)), "--apply").unwrap();
    assert_eq!(
        [chain.price("jeju-w1", film(1)).await, chain.price("jeju-w3", film(15)).await],
        [14_000, 15_000]
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_second_run_stops_for_another_end_of_the_sale_and_for_a_later_week_at_the_old_prices() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_hall_folder().await;
    chain.publish_all("w1", &[film(1)], FIRST).unwrap();
    chain.publish_all("w2", &[film(8)], "--apply").unwrap();

    let error = chain.publish_all("w1", &[film(1)], "--closes-at 2036-04-05T00:00:00Z --apply").unwrap_err();
    assert!(error.contains("another time than --closes-at"), "{error}");
    chain.publish_all("w1", &[film(1)], "--closes-at 2036-04-01T20:00:00Z --apply").unwrap();

    chain.write("prices.csv", &table(15_000));
    let error = chain.publish_all("w1", &[film(1)], "--new-standard --apply").unwrap_err();
    assert!(error.contains("would keep the old prices: `jeju-w2`"), "{error}");
    assert_eq!(chain.price("jeju-w1", film(1)).await, 14_000);

    chain
        .run(
            "",
            "usher schedule reprice --url $URL --opening jeju-w2 --all-halls --prices prices.csv --apply",
        )
        .unwrap();
    chain.publish_all("w1", &[film(1)], "--new-standard --apply").unwrap();
    assert_eq!(chain.price("jeju-w1", film(1)).await, 15_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_refused_venue_is_named_while_the_others_stay_and_a_second_run_finishes_the_week() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_hall_folder().await;
    let key = json!({"name": "seoul", "role": "operator", "prefixes": ["@Seoul"]});
    let request = reqwest::Client::new().request(Method::POST, format!("{}/v1/keys", chain.0.usher.url()));
    let key: Value = request.bearer_auth(OPERATOR_KEY).json(&key).send().await.unwrap().json().await.unwrap();

    chain.write("week.csv", &schedule(&both(film(1))));
    let command = format!(
        "USHER_AUTH__OPERATOR_KEY={} usher schedule publish week.csv --url $URL --name w1 --prices prices.csv \
         --opens-at 2036-03-01T10:00:00+09:00 {FIRST}",
        key["key"].as_str().unwrap()
    );
    let error = chain.run("", &command).unwrap_err();
    assert!(
        error.contains("1 of 2 openings are not finished") && error.contains("`jeju-w1` (Jeju):"),
        "{error}"
    );
    assert_eq!([chain.is_published("jeju-w1").await, chain.is_published("seoul-w1").await], [false, true]);

    let output = chain.publish_all("w1", &both(film(1)), FIRST).unwrap();
    assert!(output.contains("Openings: 1 new, 0 changed, 1 unchanged"), "{output}");
    assert!(chain.publish_all("w1", &both(film(1)), FIRST).unwrap().ends_with("Nothing to publish.\n"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_week_continues_an_imported_one_and_a_venue_that_joins_a_national_opening_brings_its_broken_seats()
{
    let _permit = machine::light_permit().await;
    let chain = Chain::with_hall_folder().await;
    chain.publish("island-w9", &[film(1)], super::FIRST_WEEK).await.unwrap();
    chain.break_seat("island-w9", "A2").await;
    chain.write("halls/Seoul Hall 1.csv", "Row,Seat\nA,1\nA,2\n");
    chain.publish_all("w10", &both(film(8)), FIRST).unwrap();

    chain.write("prices.csv", "Category,Price (KRW)\nStandard,33000\n");
    chain.publish_all("lights", &[in_seoul(evening(9))], "--national --apply").unwrap();
    chain.publish_all("lights", &both(evening(9)), "--national --apply").unwrap();

    for (opening, row, price) in [("island-w10", film(8), 14_000), ("national-lights", evening(9), 33_000)] {
        assert_eq!(chain.blocked(opening, row).await, ["A2"], "{opening}");
        assert_eq!(chain.price(opening, row).await, price, "{opening}");
        assert_eq!(chain.showing(opening, row).await.1["region"], "Korea", "{opening}");
    }
    assert_eq!(chain.blocked("national-lights", in_seoul(evening(9))).await, [""; 0]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_week_with_an_announced_rise_in_its_middle_has_each_days_standard_and_bands() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_hall_folder().await;
    let morning = |day| Row { hour: 9, band: "Morning", ..film(day) };
    chain.publish_all("w1", &[morning(2), film(2)], FIRST).unwrap();

    chain.write("prices.csv", &table(15_000).replace("9000,7000", "9500,7000"));
    let rise = "usher schedule reprice --url $URL --opening '*-w1' --all-halls --prices prices.csv --from 2036-04-14";
    chain.run("", &format!("{rise} --apply")).unwrap();
    let week = [morning(13), film(13), morning(14), film(14)];
    chain.publish_all("w2", &week, "--apply").unwrap();

    for (row, price) in week.into_iter().zip([9_000, 14_000, 9_500, 15_000]) {
        assert_eq!(chain.price("jeju-w2", row).await, price, "{row:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_published_week_takes_a_new_hall_from_the_earlier_one_and_asks_about_a_far_move_and_an_unknown_venue()
 {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_hall_folder().await;
    chain.publish_all("w1", &both(film(1)), FIRST).unwrap();
    chain.publish_all("w2", &both(film(8)), "--apply").unwrap();

    let imax = |day| Row { hall: "IMAX", ..film(day) };
    let prices =
        "Venue,Hall,Category,Adult (KRW),Youth (KRW)\n,,Standard,14000,11000\nSeoul,,Standard,14000,11000\n";
    chain.write("halls/IMAX.csv", "Row,Seat\nA,1\nA,2\n");
    chain.write("prices.csv", &format!("{prices},IMAX,Standard,20000,17000\n"));
    chain.publish_all("w1", &[film(1), imax(1)], FIRST).unwrap();
    let broken = json!([{"plan": "jeju-imax", "seats": ["A2"], "reason": "broken"}]);
    chain.state("jeju-w1", json!({"out_of_service": broken})).await;

    chain.publish_all("w2", &[film(8), imax(8)], "--apply").unwrap();
    assert_eq!(chain.price("jeju-w2", imax(8)).await, 20_000);
    assert_eq!(chain.blocked("jeju-w2", imax(8)).await, ["A2"]);

    let question = chain.publish_all("w2", &both(evening(8)), "--apply").unwrap_err();
    let offered =
        Vec::from_iter(question.lines().filter_map(|line| line.split_once("to have both: ")).map(|it| it.1));
    assert_eq!(offered, ["--keep jeju-w2/jeju-hall-1-0408-1400", "--keep seoul-w2/seoul-hall-1-0408-1400"]);
    chain.publish_all("w2", &both(evening(8)), &format!("{} --apply", offered.join(" "))).unwrap();

    chain.write("prices.csv", &prices.replace("Seoul", "Seol"));
    let error = chain.publish_all("w3", &both(film(15)), "--apply").unwrap_err();
    assert!(error.contains("rows for `Seol`, and there is no such venue"), "{error}");
}
