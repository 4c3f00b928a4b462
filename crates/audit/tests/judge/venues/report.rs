//! Tests of what the report and what-if say about visitors who wait for a venue.

use serde_json::{Value, json};
use usher_audit::formatting::Language;
use usher_audit::report::ReportOptions;
use usher_audit::what_if::{RuleOverrides, SaleOutcome};
use usher_log::record::StoredRecord;
use usher_opening::ShowingPatch;
use usher_testing::small_sale::small_sale;

use super::{ChainSale, sale_with_every_outcome};
use crate::report_statements::{assert_contains_all, english_report, reports, with_report};
use crate::steps::Steps;
use crate::{valid_history, validate_log};

pub(super) fn report_json(log: &[StoredRecord]) -> Value {
    with_report(log, &validate_log(log).unwrap(), Language::English, |report| {
        serde_json::to_value(report.figures(ReportOptions::default())).unwrap()
    })
}

/// Returns the text of each row of the `nth` table by venue, with `|` after each cell.
pub(super) fn venue_rows(page: &str, nth: usize) -> Vec<String> {
    let table = page.split("class=\"venues\"").nth(nth + 1).unwrap().split_once("</table>").unwrap().0;
    let text = |row: &str| {
        let row = row.replace("</td>", "|").replace("</th>", "|");
        row.split('<').map(|part| part.split_once('>').map_or("", |(_, text)| text.trim_end())).collect()
    };
    table.split("<tr>").skip(2).map(text).collect()
}

#[test]
fn the_first_page_says_how_many_venues_sold_out_and_how_many_visitors_still_waited() {
    let pages = reports(&sale_with_every_outcome().log());
    let [english, korean] = pages.each_ref().map(|page| page.split_once("</header>").unwrap().0);

    assert_contains_all(english, &["1 of 3 venues sold out. 3 visitors were still waiting for a venue."]);
    assert_contains_all(korean, &["극장 3곳 중 1곳이 매진되었습니다. 3명은"]);
    assert_contains_all(
        &pages[0],
        &["8 visitors joined, 8 got a turn, and 2 booked. 3 visitors were still waiting"],
    );
}

#[test]
fn the_table_by_venue_has_a_part_for_not_stated_and_then_the_most_awaited_venue() {
    assert_eq!(
        venue_rows(&english_report(&sale_with_every_outcome().log()), 0),
        [
            "All||15|7|8|1|1|3|2|1|3|",
            "Not stated||0|0|2|0|0|1|1|0|1|",
            "Gangnam|11:00:02|5|5|6|1|1|2|1|1|2|",
            "Hongdae||5|0|0|0|0|0|0|0|0|",
            "Jeju||5|2|0|0|0|0|0|0|0|",
        ]
    );
}

#[test]
fn each_wait_of_an_old_log_counts_for_its_own_venue() {
    let (mut chain, _) = ChainSale::with_gangnam_sold_out(json!({}));
    let fan = chain.arrive_and_wait(Some("Gangnam"));
    chain.add_showing("s4", "Jeju");
    chain.come_back(fan, None);
    chain.wait_for(fan, Some("Jeju"));

    let page = english_report(&chain.log());
    assert_eq!(venue_rows(&page, 1), ["All|2|0|1|0|0|0|1|", "Gangnam|1|0|1|0|0|0|0|", "Jeju|1|0|0|0|0|0|1|"]);
    assert_contains_all(&page, &["Waits from before usher 0.10: 2.", "page watched the venue"]);
}

#[test]
fn a_sale_at_one_venue_has_no_figures_by_venue() {
    let log = small_sale().log;

    assert!(!english_report(&log).contains("id=\"venues\""));
    assert_eq!(report_json(&log).get("venues"), None);
}

#[test]
fn a_choice_to_wait_is_neither_a_departure_nor_an_absence_even_if_no_venue_is_stated() {
    for venue in [Some("Gangnam"), None] {
        let (mut chain, booking) = ChainSale::with_gangnam_sold_out(json!({}));
        let fan = chain.arrive_and_wait(venue);
        chain.arrive_and_wait(venue);
        chain.sale.wait(30);
        chain.return_seat(booking, "A1");
        chain.come_back(fan, venue);

        let page = english_report(&chain.log());
        assert!(!page.contains("Recorded departures") && !page.contains("Marked away"), "{page}");
        assert_contains_all(
            &page,
            &["0 because the visitor was marked away", "Another 1 went to visitors who had chosen"],
        );

        let json = report_json(&chain.log());
        assert_eq!([&json["totals"]["went_away"], &json["totals"]["returned"]], [0, 0]);

        let cancellation = json["actions"].as_array().unwrap().iter().find(|it| it["kind"] == "cancellation");
        assert_eq!(
            cancellation.unwrap()["others_present"],
            1,
            "fans who wait for a venue must count as present"
        );
    }
}

#[test]
fn silence_after_a_plain_decline_counts_as_an_absence() {
    let (mut chain, _) = ChainSale::with_gangnam_sold_out(json!({}));
    let visitor = chain.arrive(Some("Gangnam"));
    chain.decline(visitor);
    chain.sale.wait(30);
    chain.mark_away(visitor);

    let page = english_report(&chain.log());
    assert_contains_all(
        &page,
        &["Marked away or missed their turn: 1.", "Nobody was still waiting for a venue."],
    );
}

#[test]
fn what_if_keeps_the_purchase_of_a_fan_who_waited_first() {
    let (mut chain, booking) = ChainSale::with_gangnam_sold_out(json!({}));
    let fan = chain.arrive_and_wait(Some("Gangnam"));
    chain.sale.wait(30);
    chain.return_seat(booking, "A1");
    chain.come_back(fan, Some("Gangnam"));
    chain.buy(fan, "evening", "A1");

    assert_eq!(SaleOutcome::simulate(&valid_history(&chain.log()), &RuleOverrides::default()).buyers, 2);
}

#[test]
fn what_if_frees_the_slot_of_a_fan_who_chose_to_wait_without_entering() {
    let (mut chain, _) = ChainSale::with_gangnam_sold_out(json!({"capacity": 1, "enter_within_s": 120}));
    let fan = chain.join_as(2);
    chain.wait_for(fan, Some("Gangnam"));
    let next = chain.arrive(None);
    chain.buy(next, "s3", "A1");

    let history = valid_history(&chain.log());
    let simulated = SaleOutcome::simulate(&history, &RuleOverrides::default());
    assert_eq!(simulated.most_waited_ms, SaleOutcome::actual(&history).most_waited_ms);
}

#[test]
fn a_sold_out_venue_that_is_renamed_counts_once() {
    let mut chain = sale_with_every_outcome();
    chain.change_gangnam(ShowingPatch {
        venue: Some(Some("Gangnam Central".to_owned())),
        ..ShowingPatch::default()
    });

    assert_contains_all(&reports(&chain.log())[0], &["1 of 3 venues sold out."]);
}
