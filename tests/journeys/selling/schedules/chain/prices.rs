//! What a price table does to a hall that plays daily at 14,000 won, with each flag, and when the command stops instead.

use serde_json::json;

use super::{Chain, NEXT_WEEK, Row, assert_says, daily, evening, film, table};
use crate::support::machine;

pub(super) fn imax(day: i8) -> Row {
    Row { hall: "IMAX", ..film(day) }
}

pub(super) fn morning(row: Row, band: &'static str) -> Row {
    Row { hour: 9, band, ..row }
}

/// Like `table`, with rows for an IMAX whose standard price is `premium`.
pub(super) fn table_with_imax(standard: u64, premium: u64) -> String {
    format!(
        "Hall,Band,Category,Adult (KRW),Youth (KRW)\n,,Standard,{standard},11000\n,Morning,Standard,{},7000\n\
         IMAX,,Standard,{premium},11000\nIMAX,Morning,Standard,17000,10000\n",
        standard - 5_000
    )
}

impl Chain {
    /// Publishes a week without a table after `earlier`, and returns the price of its film on `day`.
    async fn price_after(&self, earlier: &str, day: i8) -> u64 {
        let next = format!("{earlier}-next");
        self.publish(&next, &[film(day)], &NEXT_WEEK.replace("jeju-w1", earlier)).await.unwrap();
        self.price(&next, film(day)).await
    }

    pub(super) async fn with_imax() -> Self {
        let chain = Self::with_first_week().await;
        chain.write("imax.csv", &table(20_000));
        let flags = "--hall IMAX=hall.csv --prices imax.csv --new-standard";
        chain.amend("jeju-w1", &[imax(1), imax(2)], flags).unwrap();
        chain
    }

    pub(super) async fn reprice(&self, rows: &[Row], amount: u64) {
        let prices = json!({"category_prices": {"Standard": {"amount": amount, "currency": "KRW"}}});
        self.patch("jeju-w1", rows, "", json!({"prices": prices})).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn next_week_keeps_the_standard_without_a_table_and_with_an_unchanged_one() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.amend("jeju-w1", &[morning(film(7), "Morning")], "--prices prices.csv --bands-only").unwrap();

    for (day, flags) in (8..).zip(["", "--prices prices.csv", "--prices prices.csv --bands-only"]) {
        let opening = format!("day-{day}");
        let output = chain.publish(&opening, &[film(day)], &format!("{NEXT_WEEK} {flags}")).await.unwrap();
        assert!(!output.contains("note:"), "{output}");
        assert_eq!(chain.price(&opening, film(day)).await, 14_000, "{flags}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rise_or_a_cut_with_a_whole_week_lasts() {
    let _permit = machine::light_permit().await;
    for price in [15_000, 13_000] {
        let chain = Chain::with_first_week().await;
        let flags = "--prices prices.csv --new-standard";

        chain.write("prices.csv", &table(price));
        chain.publish("jeju-w2", &daily(8..=14), &format!("{NEXT_WEEK} {flags}")).await.unwrap();
        assert_eq!(chain.price_after("jeju-w2", 28).await, price, "a new draft");

        chain.amend("jeju-w1", &daily(1..=7), flags).unwrap();
        assert_eq!(chain.price_after("jeju-w1", 29).await, price, "the same week again");

        chain.write("prices.csv", &table(price + 100));
        let stop = chain.amend("jeju-w2", &daily(15..=21), flags).unwrap_err();
        assert_says(&stop, "warning", &["would keep the old prices: `jeju-w1-next`, `jeju-w2-next`"]);
        chain.amend("jeju-w2", &daily(15..=21), &format!("{flags} --leave-opening '*-next'")).unwrap();
        chain.amend("jeju-w2", &[film(22)], "").unwrap();
        assert_eq!(chain.price("jeju-w2", film(22)).await, price + 100, "an added week");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_standard_withdraws_a_ticket_type_only_when_told_to() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.write("prices.csv", "Category,Adult (KRW),Senior (KRW)\nStandard,15000,7000\n");
    let flags = "--prices prices.csv --new-standard";

    let stop = chain.amend("jeju-w1", &[film(8)], flags).unwrap_err();
    assert_says(&stop, "warning", &["no longer be sold: Standard Youth", "--withdraw-tickets"]);

    chain.amend("jeju-w1", &[film(8)], &format!("{flags} --withdraw-tickets")).unwrap();
    assert_eq!(chain.price("jeju-w1", film(8)).await, 15_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_a_rise_the_old_table_stops_the_next_week_even_without_strict() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.write("raised.csv", &table(15_000));
    chain.amend("jeju-w1", &daily(1..=7), "--prices raised.csv --new-standard").unwrap();
    let weekly =
        format!("eval \"$(declare -f publish | sed s/--strict//)\"; {NEXT_WEEK} --prices prices.csv");

    let stop = chain.publish("jeju-w2", &[film(8)], &format!("{weekly} --bands-only")).await.unwrap_err();
    assert_says(&stop, "warning", &["Jeju · Hall 1", "15000 KRW -> 14000 KRW"]);

    let asked = chain.publish("jeju-w2", &[film(8)], &weekly).await.unwrap_err();
    for part in ["15000 KRW -> 14000 KRW", ": --new-standard", ": --one-off-prices", ": --bands-only"] {
        assert!(asked.contains(part), "{asked}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_weekly_table_gives_a_premium_hall_bands_only_if_it_names_that_hall() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_imax().await;
    let weekly = format!("{NEXT_WEEK} --prices prices.csv");

    let unnamed = [film(8), morning(imax(8), "IMAX Morning")];
    let stop = chain.publish("jeju-w2", &unnamed, &format!("{weekly} --bands-only")).await.unwrap_err();
    assert!(stop.contains("`Jeju · IMAX`") && stop.contains("with a `Hall` column"), "{stop}");
    let stop = chain.publish("jeju-w2", &[imax(8)], &format!("{weekly} --new-standard")).await.unwrap_err();
    assert_says(&stop, "warning", &["IMAX: Standard Adult 20000 KRW -> 14000 KRW", "`Hall`"]);

    chain.write("prices.csv", &table_with_imax(14_000, 20_000));
    let rows = [film(8), imax(8), morning(film(8), "Morning"), morning(imax(8), "Morning")];
    chain.publish("jeju-w2", &rows, &weekly).await.unwrap();
    for (row, price) in rows.into_iter().zip([14_000, 20_000, 9_000, 17_000]) {
        assert_eq!(chain.price("jeju-w2", row).await, price, "{row:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn with_bands_only_a_new_layout_keeps_its_halls_prices_and_a_new_hall_takes_the_tables() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_imax().await;
    chain.write("larger.csv", "Row,Seat\nA,1\nA,2\nA,3\nA,4\n");
    let new_hall = Row { hall: "Hall 2", ..film(8) };

    let flags = "--prices prices.csv --bands-only --hall IMAX=larger.csv --hall 'Hall 2=hall.csv'";
    chain.publish("jeju-w2", &[film(8), imax(8), new_hall], &format!("{NEXT_WEEK} {flags}")).await.unwrap();
    assert_eq!(chain.price("jeju-w2", imax(8)).await, 20_000);
    assert_eq!(chain.price("jeju-w2", new_hall).await, 14_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn operas_sell_one_ticket_type_and_keep_their_price_to_themselves_even_weeks_ahead() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.write("opera.csv", "Category,Price (KRW)\nStandard,40000\n");
    let operas = [4, 26].map(evening);

    chain.amend("jeju-w1", &operas, "--prices opera.csv").unwrap_err();
    chain.amend("jeju-w1", &operas, "--prices opera.csv --one-off-prices").unwrap();
    let (_, opera) = chain.showing("jeju-w1", operas[0]).await;
    assert_eq!(opera["effective_prices"]["ticket_types"], json!([{"name": "Adult"}]));
    assert_eq!(chain.price("jeju-w1", operas[1]).await, 40_000);
    assert_eq!(chain.price_after("jeju-w1", 9).await, 14_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_corrected_week_keeps_a_gala_and_asks_once_if_the_galas_own_row_changes() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.reprice(&[film(1)], 40_000).await;
    let mut week = daily(1..=7);
    let amend =
        |week: &[Row], answer: &str| chain.amend("jeju-w1", week, &format!("--prices prices.csv {answer}"));

    week[1].band = "Morning";
    let output = amend(&week, "").unwrap();
    assert!(output.contains("1 changed, 5 unchanged, 1 kept as staff changed it"), "{output}");

    week[0].band = "Morning";
    assert!(amend(&week, "").unwrap_err().contains("--keep hall-1-0401-1400"));
    amend(&week, "--staff-changes keep").unwrap();
    assert!(amend(&week, "").unwrap().ends_with("Nothing to import.\n"));
    assert_eq!(chain.price("jeju-w1", film(1)).await, 40_000);

    amend(&week, "--staff-changes overwrite").unwrap();
    assert_eq!(chain.price("jeju-w1", film(1)).await, 9_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn repricing_every_showing_leaves_the_standard_and_stops_next_week_until_it_is_stated() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.reprice(&daily(1..=7), 15_000).await;

    let stop = chain.publish("jeju-w2", &[film(8)], NEXT_WEEK).await.unwrap_err();
    assert_says(&stop, "warning", &["last week", "Adult 14000 KRW", "Adult 15000 KRW"]);

    let prices = json!({"category_prices": {"Standard": {"amount": 15_000, "currency": "KRW"}}});
    chain.state("jeju-w1", json!({"standard_prices": [{"plan": "hall-1", "prices": prices}]})).await;
    assert_eq!(chain.price_after("jeju-w1", 8).await, 15_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rise_that_is_stated_for_a_later_day_reaches_the_weeks_from_that_day() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    let prices = json!({"category_prices": {"Standard": {"amount": 15_000, "currency": "KRW"}}});
    let rise = json!({"plan": "hall-1", "prices": prices, "from": "2036-04-16"});
    chain.state("jeju-w1", json!({"standard_prices": [rise]})).await;

    chain.publish("jeju-w2", &[film(8)], NEXT_WEEK).await.unwrap();
    chain.publish("jeju-w3", &daily(15..=16), "publish --from jeju-w2").await.unwrap();
    for (opening, day, price) in [("jeju-w2", 8, 14_000), ("jeju-w3", 15, 14_000), ("jeju-w3", 16, 15_000)] {
        assert_eq!(chain.price(opening, film(day)).await, price, "day {day}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_table_can_have_only_one_purpose() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    let stop =
        chain.amend("jeju-w1", &[film(8)], "--prices prices.csv --new-standard --bands-only").unwrap_err();
    assert!(stop.contains("cannot be used with"), "{stop}");

    let body = json!({"schedule": "", "options": {"one_off_prices": "true", "bands_only": true}});
    let request = chain.0.api.client.post(format!("{}/v1/schedule-checks", chain.0.usher.url()));
    let refused = request.bearer_auth(usher_testing::OPERATOR_KEY).json(&body).send().await.unwrap();
    assert_eq!(refused.status(), 422);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_purpose_without_a_table_is_refused_unless_an_earlier_release_accepted_it() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;

    for flag in ["--new-standard", "--bands-only"] {
        let stop = chain.amend("jeju-w1", &[film(8)], flag).unwrap_err();
        assert!(stop.contains(&format!("{flag} needs a price table")), "{stop}");

        let next_week = format!("{NEXT_WEEK} {flag}");
        let stop = chain.publish("jeju-w2", &[film(9)], &next_week).await.unwrap_err();
        assert!(stop.contains(&format!("{flag} needs a price table")), "{stop}");
    }

    chain.amend("jeju-w1", &[film(8)], "--one-off-prices").unwrap();
    assert_eq!(chain.price("jeju-w1", film(8)).await, 14_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_mistyped_band_stops_the_week_and_a_corrected_one_ends_the_preview_with_its_notes() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.write("prime.csv", "Row,Seat,Category\nA,1,Standard\nB,1,Prime\n");
    let rows = [morning(imax(8), "IMAX Weekend")];
    let publish = async |band_of_prime: &str| {
        let standard = "Band,Category,Price (KRW)\n,Standard,14000\n,Prime,16000";
        chain.write(
            "prices.csv",
            &format!("{standard}\nIMAX Weekend,Standard,21000\n{band_of_prime},Prime,23000\n"),
        );
        let flags = "--prices prices.csv --bands-only --hall IMAX=prime.csv --hall Studio=hall.csv";
        chain.publish("jeju-w2", &rows, &format!("{NEXT_WEEK} {flags}")).await
    };

    let stop = publish("IMAX Weeknd").await.unwrap_err();
    assert_says(&stop, "warning", &["`IMAX Weekend` lacks", "`IMAX Weeknd`", "Prime 16000 KRW -> 23000 KRW"]);

    let output = publish("IMAX Weekday").await.unwrap();
    assert_says(output.rsplit_once("\nnew: ").unwrap().1, "note", &["`Studio`: not added"]);
}
