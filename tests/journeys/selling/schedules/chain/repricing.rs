//! `usher schedule reprice`, on a hall that plays daily at 14,000 won.

use serde_json::{Value, json};
use usher_testing::OPERATOR_KEY;

use super::prices::{imax, morning, table_with_imax};
use super::{Chain, NATIONAL, NEXT_WEEK, Outcome, Row, assert_says, daily, evening, film, table};
use crate::support::machine;
use crate::support::proxy::Proxy;

const BANDS_ONLY: &str = "--prices prices.csv --bands-only";
const RISE: &str = "usher schedule reprice --url $URL --opening $OPENING --hall 'Hall 1' --prices prices.csv --strict --apply";

impl Chain {
    /// Runs `command` on `jeju-w1`, with a weekly table whose standard price is `price`.
    fn with_table(&self, price: u64, command: &str) -> Outcome {
        self.write("prices.csv", &table(price));
        self.run("jeju-w1", command)
    }

    async fn prices(&self, rows: &[Row]) -> Vec<u64> {
        let mut prices = Vec::new();
        for row in rows {
            prices.push(self.price("jeju-w1", *row).await);
        }
        prices
    }

    async fn showings_without_prices(&self) -> Value {
        let mut showings = self.api("jeju-w1").query("/showings", OPERATOR_KEY).await.body["showings"].take();
        for showing in showings.as_array_mut().unwrap() {
            showing.as_object_mut().unwrap().retain(|field, _| !["prices", "version"].contains(&&**field));
        }
        showings
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rise_keeps_a_gala_that_a_cached_list_of_showings_does_not_have_yet() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_imax().await;
    let [gala, ordinary] = [1, 2].map(film);
    let cached = chain.api("jeju-w1").query("/showings", "").await.body;
    let cache = Proxy::start(&format!(
        "{{\nadmin off\n}}\n:8080 {{\n\
         @cached expression `{{uri}} == '/v1/openings/jeju-w1/showings' && {{method}} == 'GET'`\n\
         respond @cached `{cached}`\n\
         reverse_proxy {}\n}}",
        chain.0.usher.url()
    ))
    .await;

    chain.reprice(&[gala], 40_000).await;
    chain.with_table(15_000, &format!("URL={}; {RISE}", cache.url())).unwrap();

    assert_eq!(chain.prices(&[gala, ordinary]).await, [40_000, 15_000]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rise_changes_only_the_prices_of_upcoming_showings_that_have_the_standard() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_imax().await;
    let [gala, replaced, postponed, cancelled, started, ordinary] = [1, 2, 3, 4, 5, 6].map(film);
    let banded = morning(film(7), "Morning");
    let seat_price = json!({"A1": {"amount": 5_000, "currency": "KRW"}});
    let change = async |row, body| chain.patch("jeju-w1", &[row], "", body).await;

    chain.amend("jeju-w1", &[banded], BANDS_ONLY).unwrap();
    chain.reprice(&[gala], 40_000).await;
    change(replaced, json!({"title": "Winter Train"})).await;
    change(postponed, json!({"starts_at": "2036-04-03T11:00:00Z", "ends_at": "2036-04-03T12:00:00Z"})).await;
    change(cancelled, json!({"cancelled": true})).await;
    change(ordinary, json!({"prices": {"seat_prices": seat_price}})).await;
    let (started_path, _) = chain.showing("jeju-w1", started).await;
    let an_hour_ago = jiff::Timestamp::now() - jiff::SignedDuration::from_hours(1);
    change(started, json!({"starts_at": an_hour_ago.to_string(), "ends_at": null})).await;
    let before = chain.showings_without_prices().await;

    let preview = chain.with_table(15_000, &RISE.replace(" --apply", "")).unwrap();
    assert!(preview.contains("4 repriced, 2 kept\nNothing was changed."), "{preview}");
    assert_eq!(chain.price("jeju-w1", ordinary).await, 14_000);

    chain.with_table(15_000, RISE).unwrap();
    assert_eq!(chain.showings_without_prices().await, before);
    assert_eq!(chain.prices(&[replaced, evening(3), ordinary]).await, [15_000; 3]);
    assert_eq!(chain.prices(&[gala, banded, cancelled, imax(1)]).await, [40_000, 9_000, 14_000, 20_000]);
    assert_eq!(chain.showing("jeju-w1", ordinary).await.1["prices"]["seat_prices"], seat_price);
    let started = chain.api("jeju-w1").query(&started_path, "").await.body;
    assert_eq!(started["effective_prices"]["category_prices"]["Standard"]["amount"], 14_000);

    chain.reprice(&[replaced], 14_000).await;
    let again = chain.with_table(15_000, RISE).unwrap();
    assert!(again.ends_with("0 repriced, 0 kept\nNothing to change.\n"), "{again}");

    chain.publish("jeju-w2", &[film(8)], &format!("{NEXT_WEEK} {BANDS_ONLY}")).await.unwrap();
    assert_eq!(chain.price("jeju-w2", film(8)).await, 15_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_second_run_finishes_a_rise_whose_showings_have_the_new_prices_already() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    let prices = json!({"category_prices": {"Standard": {"amount": 15_000, "currency": "KRW"}}});
    chain.patch("jeju-w1", &daily(1..=7), "", json!({"prices": prices, "price_basis": "standard"})).await;

    let output = chain.with_table(15_000, RISE).unwrap();
    assert!(output.contains("0 repriced") && output.ends_with("Changed.\n"), "{output}");
    let halls = chain.api("jeju-w1").query("/halls", OPERATOR_KEY).await.body;
    assert_eq!(halls["halls"][0]["standard"]["source"], "change", "{halls}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rise_from_a_day_raises_the_bands_keeps_what_its_table_omits_and_can_be_undone() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    let rows = [film(3), morning(film(3), "Morning"), film(4), morning(film(4), "Morning")];
    chain.amend("jeju-w1", &[rows[1], rows[3]], BANDS_ONLY).unwrap();
    let rise = |rows: &str| {
        chain.write("prices.csv", &format!("Band,Category,Price (KRW)\n{rows}"));
        chain.run("jeju-w1", &format!("{RISE} --from 2036-04-04"))
    };

    let stop = rise(",Standard,15000\nMornin,Standard,10000").unwrap_err();
    assert_says(&stop, "warning", &["`Morning`", "`Mornin`"]);

    rise(",Standard,15000\nMorning,Standard,14000").unwrap();
    assert_eq!(chain.prices(&rows).await, [14_000, 9_000, 15_000, 14_000]);
    let (_, banded) = chain.showing("jeju-w1", rows[3]).await;
    assert_eq!(banded["prices"]["ticket_types"][1]["category_prices"]["Standard"]["amount"], 7_000);

    assert_says(&rise(",Standard,14000").unwrap(), "note", &["keep their prices", "`Morning`"]);
    rise(",Standard,16000").unwrap();
    assert_eq!(chain.prices(&rows).await, [14_000, 9_000, 16_000, 14_000]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rise_leaves_no_later_week_behind_unasked_and_changes_several_only_if_all_are_valid() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.publish("jeju-w2", &[film(8)], NEXT_WEEK).await.unwrap();
    chain.write("prices.csv", &table(33_000));
    chain.publish("national", &[evening(9)], NATIONAL).await.unwrap();
    let rise = |more: &str| chain.with_table(15_000, &format!("{RISE} {more}"));

    let stop = rise("--opening jeju-w9").unwrap_err();
    assert!(stop.contains("jeju-w9"), "{stop}");
    assert_eq!(chain.price("jeju-w1", film(1)).await, 14_000);

    let stop = rise("").unwrap_err();
    assert_says(&stop, "warning", &["old prices: `jeju-w2` add", "--leave-opening"]);
    assert_says(&rise("--leave-opening jeju-w2").unwrap(), "note", &["other openings", "`jeju-w2`"]);
    assert_eq!(chain.price("jeju-w2", film(8)).await, 14_000);

    let both = rise("--opening 'jeju-*'").unwrap();
    assert_says(&both, "note", &["other openings that use the halls are not changed: `national` if"]);
    assert_eq!(chain.price("jeju-w2", film(8)).await, 15_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rise_of_only_a_band_stops_for_the_later_weeks_that_have_that_band() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    let [first, second] = [3, 8].map(|day| morning(film(day), "Morning"));
    chain.amend("jeju-w1", &[first], BANDS_ONLY).unwrap();
    chain.publish("jeju-w2", &[second], &format!("{NEXT_WEEK} {BANDS_ONLY}")).await.unwrap();
    chain.publish("jeju-w3", &[film(15)], NEXT_WEEK).await.unwrap();
    chain.write("prices.csv", &table(14_000).replace("9000,7000", "9500,7000"));

    let stop = chain.run("jeju-w1", RISE).unwrap_err();
    assert_says(&stop, "warning", &["old prices: `jeju-w2` add"]);

    chain.run("jeju-w1", &format!("{RISE} --opening jeju-w2")).unwrap();
    assert_eq!([chain.price("jeju-w1", first).await, chain.price("jeju-w2", second).await], [9_500; 2]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_unclear_hall_or_mixed_standards_stop_a_rise_before_any_change() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_imax().await;
    let seoul = Row { venue: "Seoul", ..film(1) };
    chain.amend("jeju-w1", &[seoul], "--hall 'Seoul/Hall 1=hall.csv' --prices prices.csv").unwrap();
    let rise = |halls: &str| chain.with_table(15_000, &RISE.replace("--hall 'Hall 1'", halls));

    let unknown = rise("--hall IMX").unwrap_err();
    assert!(unknown.contains("no hall `IMX`; choose from `Jeju/Hall 1`, `Jeju/IMAX`"), "{unknown}");
    let ambiguous = rise("--hall 1관").unwrap_err();
    assert!(ambiguous.contains("choose from `Jeju/Hall 1`, `Seoul/Hall 1`"), "{ambiguous}");
    assert_says(
        &rise("--all-halls").unwrap_err(),
        "warning",
        &["prices differ", "IMAX: Standard Adult 20000"],
    );

    rise("--hall 'Seoul/Hall 1'").unwrap();
    assert_eq!(chain.prices(&[seoul, film(1), imax(1)]).await, [15_000, 14_000, 20_000]);

    chain.write("prices.csv", &table_with_imax(15_000, 21_000));
    chain.run("jeju-w1", &RISE.replace("--hall 'Hall 1'", "--all-halls")).unwrap();
    assert_eq!(chain.prices(&[seoul, film(1), imax(1)]).await, [15_000, 15_000, 21_000]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_table_that_withdraws_a_ticket_type_or_changes_the_currency_stops_a_rise() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    let rise = |table: &str| {
        chain.write("prices.csv", table);
        chain.run("jeju-w1", RISE)
    };

    let dropped = rise("Category,Adult (KRW),Youth (KRW)\nStandard,15000,-\n").unwrap_err();
    assert_says(&dropped, "warning", &["no longer be sold", "Standard Youth"]);
    let replaced = rise("Category,Regular (KRW),Student (KRW)\nStandard,15000,12000\n").unwrap_err();
    assert_says(&replaced, "warning", &["no longer be sold", "Standard Adult, Standard Youth"]);
    let in_euros = rise("Category,Adult (EUR),Youth (EUR)\nStandard,15,11\n").unwrap_err();
    assert_says(&in_euros, "warning", &["currency", "KRW -> EUR"]);
    assert_eq!(chain.price("jeju-w1", film(1)).await, 14_000);

    rise("Category,Adult (KRW),Youth (KRW),Senior (KRW)\nStandard,15000,11000,7000\n").unwrap();
    assert_eq!(chain.price("jeju-w1", film(1)).await, 15_000);

    chain.with_table(15_000, &format!("{RISE} --withdraw-tickets")).unwrap();
    assert!(!chain.showing("jeju-w1", film(1)).await.1["effective_prices"].to_string().contains("Senior"));
}
