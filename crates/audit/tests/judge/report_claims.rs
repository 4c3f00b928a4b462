//! The report claims only what the log supports, in every language.

use serde_json::json;
use usher_audit::evidence::Evidence;
use usher_audit::formatting::Language;
use usher_events::ids::Ticket;
use usher_testing::simulated_sale::{ScriptedSale, shop};
use usher_testing::small_sale::small_sale;

use crate::protected::join;
use crate::report_statements::{assert_contains_all, html, reports, with_report};
use crate::steps::Steps;
use crate::validate_log;

fn first_page(page: &str) -> &str {
    page.split_once("</header>").unwrap().0
}

#[track_caller]
fn assert_never_says(sale: &ScriptedSale, phrases: &[&str]) {
    let pages = reports(&sale.log).concat();
    for phrase in phrases {
        assert!(!pages.contains(phrase), "the report must not say `{phrase}`");
    }
}

/// Renders a log of 41 records, of which checkpoints cover `checkpointed` and a receipt covers all.
fn reports_with_evidence(checkpointed: u64, witness: Option<&str>) -> [String; 2] {
    let log = small_sale().log;
    let mut validator = validate_log(&log).unwrap();
    validator.evidence = Evidence {
        checkpoints: usize::from(checkpointed > 0),
        witnesses: Vec::from_iter(witness.map(str::to_owned)),
        receipts: 1,
        records: 41,
        ..Evidence::default()
    };
    validator.set_checkpointed_records(checkpointed);

    [Language::English, Language::Korean].map(|language| with_report(&log, &validator, language, html))
}

#[test]
fn the_organisers_own_checkpoints_and_receipts_keep_the_warning_about_a_rewritten_log() {
    for checkpointed in [0, 41] {
        let [english, korean] = reports_with_evidence(checkpointed, None);
        assert_contains_all(first_page(&english), &["signed afterwards, would pass"]);
        assert_contains_all(first_page(&korean), &["새로 서명했더라도 알 수 없습니다"]);
        assert_contains_all(&english, &["without a verified cosignature: 41."]);
    }
}

#[test]
fn a_witness_vouches_only_for_what_it_cosigned_even_if_receipts_reach_further() {
    let [english, korean] = reports_with_evidence(10, Some("witness.example"));
    assert_contains_all(&english, &["The first 10 were cosigned", "without a verified cosignature: 31."]);
    assert_contains_all(&korean, &["처음 10개에 공동 서명한 증인"]);
    assert!(!english.contains("signed afterwards"));
}

#[test]
fn counter_sales_are_sales_even_before_opening_time_or_of_the_whole_hall() {
    for mut sale in [ScriptedSale::new(json!({})), ScriptedSale::open(json!({}))] {
        sale.buy(Ticket::HOUSE, "A1 A2 A3 A4 A5");

        let [english, korean] = reports(&sale.log);
        assert_contains_all(
            &english,
            &["Sold: 5 of 5 seats", "5 at the box office", "5 seats sold, 1 booking"],
        );
        assert_contains_all(&korean, &["5석 중 5석이 판매", "매표소 5석", "5석 판매, 예매 1건"]);
    }
}

#[test]
fn the_first_page_counts_joins_without_a_source_only_while_a_limit_applied() {
    let mut sale = ScriptedSale::new(json!({}));
    sale.join(1);
    sale.set_policy(json!({"max_per_source": 1}));
    assert_never_says(&sale, &["without a recorded address", "비회원 참여"]);

    join(&mut sale, 2, None, None);
    join(&mut sale, 3, None, None);
    let [english, korean] = reports(&sale.log);
    assert_contains_all(first_page(&english), &["the limit per address was not applied: 2."]);
    assert_contains_all(first_page(&korean), &["비회원 참여는 2건"]);
}

#[test]
fn the_report_does_not_name_a_coupon_user() {
    let mut sale = ScriptedSale::open(json!({}));
    let fan = sale.arrive(1);
    let hold = sale.hold(fan, "A1");
    sale.confirm(shop(), hold, "A1", 10_000);

    for page in reports(&sale.log) {
        let mut rows = page.split("<tr").skip(1).map(|row| row.split_once("</tr>").unwrap().0);
        assert_eq!(rows.find(|row| row.contains("No. 1") || row.contains("대기 1번")), None);
    }
}

#[test]
fn fans_who_fall_silent_in_a_sold_out_sale_are_no_interruption() {
    let mut sale = ScriptedSale::open(json!({"capacity": 1, "max_seats": 6, "books_again": true}));
    let buyer = sale.arrive(1);
    sale.buy(buyer, "A1 A2 A3 A4 A5");
    for fan in 2..=61 {
        sale.join(fan);
    }
    let causes = ["interrupt", "outage", "went wrong", "중단되", "서버 중단", "장애"];
    assert_never_says(&sale, &causes);

    // A writer that hears from nobody repeats its takeover.
    for _ in 0..3 {
        sale.wait(20);
        sale.take_over();
    }
    assert_contains_all(&reports(&sale.log)[0], &["In 1 period, the server extended"]);
    assert_never_says(&sale, &causes);
}
