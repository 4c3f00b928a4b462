//! Tests of what the audit concludes from takeovers: outages, and the release that a writer claims to be.

use serde_json::json;
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale};

use crate::report_statements::{assert_contains_all, english_report, reports};

#[test]
fn an_outage_that_delayed_the_draw_is_on_the_first_page_and_among_the_incidents() {
    let mut sale = ScriptedSale::new(json!({}));
    sale.join(1);
    sale.now = OPENS_AT.plus_s(40);
    sale.take_over();
    sale.advance_to(45);
    let [english, korean] = reports(&sale.log);
    let (header, rest) = english.split_once("</header>").unwrap();
    assert_contains_all(header, &["A server outage or restart may have delayed the draw by up to 40 s."]);
    assert_contains_all(rest, &["The server was restarted or replaced once.", "<td>40 s</td>"]);
    assert_contains_all(&korean, &["추첨이 최대 40초 늦어졌을 수 있습니다."]);
}

#[test]
fn a_restart_before_the_draw_is_due_is_no_outage() {
    let mut sale = ScriptedSale::new(json!({}));
    sale.join(1);
    sale.advance_to(-5);
    sale.take_over();
    sale.advance_to(45);
    let page = english_report(&sale.log);
    assert_contains_all(&page, &["no outage that could have affected visitors"]);
    assert!(!page.contains("delayed the draw"));
}
