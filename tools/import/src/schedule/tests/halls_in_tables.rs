//! Tests of price table files: their `Venue` and `Hall` columns, and what one-off prices may leave out.

use clap::Parser;
use usher_events::ids::SeatId;

use super::drafts::{Arguments, earlier_opening};
use super::*;
use crate::schedule::opening::ImportContext;

const CHAIN_TABLE: &str = "Venue,Hall,Band,Category,Adult (KRW),Youth (KRW)\n\
    ,,,Standard,14000,11000\n,,,Prime,16000,13000\n,,Morning,Standard,9000,7000\n,,Weekend,Standard,15000,12000\n\
    ,IMAX,,Standard,20000,17000\n,IMAX,,Prime,24000,21000\n,IMAX,Morning,Standard,17000,14000\n\
    Jeju,,,Standard,12000,9000\nJeju,,,Prime,13000,10000\n\
    Seoul,IMAX,,Standard,22000,19000\nSeoul,IMAX,,Prime,26000,23000\n";
const HALLS: [&str; 5] = ["Seoul/Hall 1", "Seoul/IMAX", "Jeju/Hall 1", "Jeju/IMAX", "Busan/IMAX"];

/// Imports a showing into each of `halls` of `draft`, which are written `VENUE/HALL` or `VENUE/HALL/BAND`.
fn import(
    mut draft: Value,
    earlier: Option<&Value>,
    halls: &[&str],
    table: &str,
    flags: &str,
) -> Result<Value, String> {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: &str| {
        let file = folder.path().join(name);
        std::fs::write(&file, text).unwrap();
        file.display().to_string()
    };
    let layout = write("hall.csv", "Row,Seat,Category\nA,1,Standard\nA,2,Standard\nB,1,Prime\n");
    let day = 1 + draft["showings"].as_array().map_or(0, Vec::len);

    let mut schedule = "Film,Date,Start,Venue,Hall,Band\n".to_owned();
    let mut arguments =
        vec!["--time-zone=UTC".to_owned(), format!("--prices={}", write("prices.csv", table))];
    for hall in halls {
        schedule += &format!("Dune,2027-03-{day:02},19:00,{}\n", hall.replace('/', ","));
        arguments.push(format!("--hall={}={layout}", Vec::from_iter(hall.split('/').take(2)).join("/")));
    }
    arguments.extend(flags.split_whitespace().map(str::to_owned));
    let files = Arguments::parse_from(
        ["usher".to_owned(), write("week.csv", &schedule)].into_iter().chain(arguments),
    )
    .files;

    let context = ImportContext { earlier: earlier.map(earlier_opening), ..ImportContext::default() };
    let content = OpeningContent::from_draft(&draft.to_string()).unwrap();
    let planned =
        context.prepare(content, ImportTarget::Draft, &files, now()).and_then(|it| it.plan(Vec::new()));
    planned.map_err(|error| error.to_string())?.import.apply_to_draft(&mut draft).unwrap();
    Ok(draft)
}

fn first_week(halls: &[&str], table: &str, flags: &str) -> Result<Value, String> {
    import(json!({}), None, halls, table, flags)
}

/// Returns what `seat` costs in each showing, or `None` where the ticket type is not sold.
fn fares(draft: &Value, seat: &str, ticket_type: &str) -> Vec<Option<u64>> {
    let OpeningContent { plans, showings, .. } = OpeningContent::from_draft(&draft.to_string()).unwrap();
    let category = if seat.starts_with('A') { "Standard" } else { "Prime" };
    Vec::from_iter(showings.iter().map(|it| {
        let plan = plans[&it.plan].details.prices();
        Some(it.prices.fare(&plan, &SeatId::new(seat).unwrap(), category, Some(ticket_type))?.price?.amount)
    }))
}

#[test]
fn a_hall_takes_the_most_specific_rows_that_name_it() {
    let korean =
        CHAIN_TABLE.replace("Venue,Hall,Band,Category", "극장,상영관,요금대,등급").replace("IMAX", "imax");
    for table in [CHAIN_TABLE, &korean] {
        let week = first_week(&HALLS, table, "").unwrap();
        assert_eq!(fares(&week, "A1", "Adult"), [14_000, 22_000, 12_000, 20_000, 20_000].map(Some));
    }
}

#[test]
fn a_hall_with_rows_of_its_own_never_gets_a_band_of_the_general_rows() {
    let week = first_week(&["Busan/Hall 1/Morning", "Busan/IMAX/Morning"], CHAIN_TABLE, "").unwrap();
    assert_eq!(fares(&week, "A1", "Adult"), [9_000, 17_000].map(Some));
    assert_eq!(fares(&week, "B1", "Adult"), [16_000, 24_000].map(Some));

    let refused = first_week(&["Busan/IMAX/Weekend"], CHAIN_TABLE, "").unwrap_err();
    assert!(refused.contains("the band `Weekend` has no prices"), "{refused}");
}

#[test]
fn rows_that_name_a_hall_need_its_standard_prices() {
    let table =
        "Hall,Band,Category,Price (KRW)\n,,Standard,14000\n,,Prime,16000\nIMAX,Morning,Standard,17000\n";
    let refused = first_week(&["Busan/IMAX/Morning"], table, "").unwrap_err();
    assert!(refused.contains("the rows for `IMAX` have no standard prices"), "{refused}");
}

#[test]
fn a_mistyped_hall_or_venue_does_not_give_a_new_hall_other_rows_unasked() {
    let halls = ["Gangnam/Hall 1", "Gangnam/IMAX"];
    for (right, mistyped) in [(",IMAX,", ",IMX,"), ("Seoul,IMAX", "Gangnan,IMAX")] {
        let table = CHAIN_TABLE.replace(right, mistyped);
        let refused = first_week(&halls, &table, "").unwrap_err();
        assert!(refused.contains("match no hall") && refused.contains("--ignore-unused-rows"), "{refused}");
        first_week(&halls, &table, "--ignore-unused-rows").unwrap();
    }

    let week = first_week(&halls, CHAIN_TABLE, "").unwrap();
    let unused = format!("{CHAIN_TABLE},4DX,,Standard,25000,22000\n");
    import(week, None, &halls, &unused, "").expect("halls that have their prices ignore unused rows");
}

#[test]
fn a_chains_table_may_price_other_venues_categories_but_not_mistype_a_halls_own() {
    let with_sofas = format!("{CHAIN_TABLE},,,Sofa,30000,25000\n,,Morning,Sofa,20000,15000\n");
    let halls = ["Busan/Hall 1/Morning", "Busan/IMAX"];
    assert_eq!(
        fares(&first_week(&halls, &with_sofas, "").unwrap(), "A1", "Adult"),
        [9_000, 20_000].map(Some)
    );

    for (right, mistyped) in [(",,,Prime", ",,,Prme"), (",,Morning,Standard", ",,Morning,Standart")] {
        let refused = first_week(&halls, &with_sofas.replace(right, mistyped), "").unwrap_err();
        assert!(refused.contains("no category and no seat"), "{refused}");
    }
}

#[test]
fn empty_venue_and_hall_columns_change_nothing_and_rows_for_no_hall_are_refused() {
    let table = |hall| {
        format!(
            "Venue,Hall,Category,Adult (KRW),Youth (KRW)\n,{hall},Standard,14000,1\n,{hall},Prime,16000,1\n"
        )
    };
    assert_eq!(fares(&first_week(&["Busan/Hall 1"], &table(""), "").unwrap(), "A1", "Adult"), [Some(14_000)]);

    let refused = first_week(&["Busan/Hall 1"], &table("Main"), "").unwrap_err();
    assert!(refused.contains("no rows for `Busan · Hall 1`"), "{refused}");
    first_week(&["Busan/Hall 1"], &table("Main"), "--ignore-column Hall").unwrap();
}

#[test]
fn a_new_layout_keeps_a_premium_halls_prices_and_asks_about_a_table_that_does_not_name_it() {
    let week = first_week(&["Busan/IMAX"], CHAIN_TABLE, "").unwrap();
    let general = "Category,Adult (KRW),Youth (KRW)\nStandard,14000,11000\nPrime,16000,13000\n";

    let asked = import(json!({}), Some(&week), &["Busan/IMAX"], general, "").unwrap_err();
    assert!(asked.contains("20000 KRW -> 14000 KRW") && asked.contains(": --bands-only"), "{asked}");
    let next = import(json!({}), Some(&week), &["Busan/IMAX"], CHAIN_TABLE, "").unwrap();
    assert_eq!(fares(&next, "A1", "Adult"), [Some(20_000)]);
}

#[test]
fn one_off_prices_sell_nothing_at_the_halls_own_prices() {
    let usual = "Category,Adult (KRW),Youth (KRW)\nStandard,14000,11000\nPrime,16000,13000\nA2,5000,\n";
    let week = first_week(&["Busan/Hall 1"], usual, "").unwrap();
    let event = |table: &str| import(week.clone(), None, &["Busan/Hall 1"], table, "--one-off-prices");

    let opera = event("Category,Price (KRW)\nStandard,40000\nPrime,50000\n").unwrap();
    assert_eq!(fares(&opera, "B1", "Adult"), [Some(16_000), Some(50_000)]);
    assert_eq!(fares(&opera, "B1", "Youth"), [Some(13_000), None]);
    assert_eq!(fares(&opera, "A2", "Adult"), [Some(5_000), Some(40_000)]);
    assert_eq!(opera["showings"][1]["price_basis"], "own");

    let with_youth = event("Category,Adult (KRW),Youth (KRW)\nStandard,40000,30000\nPrime,50000,\n").unwrap();
    assert_eq!(
        [fares(&with_youth, "A1", "Youth")[1], fares(&with_youth, "B1", "Youth")[1]],
        [Some(30_000), None]
    );

    let incomplete = event("Category,Price (KRW)\nStandard,40000\n").unwrap_err();
    assert!(incomplete.contains("`Busan · Hall 1` gets none for Prime"), "{incomplete}");
}

#[test]
fn an_event_is_refused_in_a_hall_that_its_table_leaves_out_and_its_bands_are_its_own() {
    let week = first_week(&["Busan/Hall 1", "Busan/IMAX"], CHAIN_TABLE, "").unwrap();
    let table = "Hall,Band,Category,Price (KRW)\nIMAX,,Standard,40000\nIMAX,,Prime,50000\nIMAX,Morning,Standard,30000\n";
    let event = |hall| import(week.clone(), None, &[hall], table, "--one-off-prices");

    assert!(event("Busan/Hall 1").unwrap_err().contains("one-off prices must be complete"));
    let matinee = event("Busan/IMAX/Morning").unwrap();
    assert_eq!(fares(&matinee, "A1", "Adult")[2], Some(30_000));
    assert_eq!(matinee["showings"][2]["price_basis"], "own");
}
