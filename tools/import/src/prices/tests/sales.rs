//! Tests that the import either applies or asks about everything in a price table that could affect what is sold.

use super::*;
use crate::files::ImportErrorKind;

const HALL: &str = "Section,Row,Seat,Category\nStalls,A,1,R석\nStalls,A,2,R석\nStalls,C,1,1\nStalls,C,2,2\n\
    Balcony,A,1,Standard\nBalcony,A,2,Standard";

/// Imports `table` in won, with the command line's `flags`.
fn import(table: impl Into<SavedTable>, flags: &str) -> ImportResult {
    import_into(HALL, table, flags)
}

pub(super) fn import_into(hall: &str, table: impl Into<SavedTable>, flags: &str) -> ImportResult {
    let command = <TableMapping as clap::Args>::augment_args(clap::Command::new("check"))
        .arg(clap::Arg::new("prices").long("prices"));
    let matches =
        command.get_matches_from(["check", "--prices=table"].into_iter().chain(flags.split_whitespace()));
    let table = table.into();
    let mapping = TableMapping {
        decoding: table.decoding(),
        ..clap::FromArgMatches::from_arg_matches(&matches).unwrap()
    };
    let hints = PriceHints { currency: Some("KRW".to_owned()), decimal: None };
    ImportResult::read(hall.as_bytes(), Some(&table.bytes), &hints, &mapping)
}

fn summary(table: &str, flags: &str) -> String {
    summarize_import(import(table, flags)).replace(" KRW", "")
}

fn first_cause(table: &str) -> Option<Cause> {
    import(table, "").faults.first().map(|fault| fault.cause)
}

/// Lists each band's prices of `R석`, one for each ticket type that is sold there.
fn band_prices(table: impl Into<SavedTable>, flags: &str) -> String {
    let ImportResult { plan, bands, faults, .. } = import(table, flags);
    assert!(faults.is_empty(), "{faults:?}");
    let listed = [("plan".to_owned(), plan.unwrap().details.prices())].into_iter().chain(bands).map(
        |(name, prices)| {
            let lists = [&prices.category_prices]
                .into_iter()
                .chain(prices.ticket_types.iter().map(|one| &one.category_prices));
            let amounts = lists.filter_map(|list| Some(list.get("R석")?.amount.to_string()));
            format!("{name} {}", Vec::from_iter(amounts).join("/"))
        },
    );
    Vec::from_iter(listed).join(", ")
}

#[test]
fn the_full_price_is_the_default_however_the_table_is_sorted() {
    for (table, expected) in [
        ("Category,Child,Adult,Senior\nR석,9,14,11", "R석 14; Adult []; Child [R석 9]; Senior [R석 11]"),
        (
            "등급,권종,요금\nR석,경로,7\nR석,성인,14\nR석,청소년,11",
            "R석 14; 성인 []; 경로 [R석 7]; 청소년 [R석 11]",
        ),
        ("등급,구분,요금\nR석,문화패스,7\nR석,일반,14", "R석 14; 일반 []; 문화패스 [R석 7]"),
        ("Category,Child,Adult\nR석,-,14\nStalls-A1,,20", "R석 14; seat Stalls-A1 20; Adult []"),
    ] {
        assert_eq!(summary(table, ""), expected);
    }
    assert_eq!(first_cause("Category,Adult,Child\nR석,14,9\nStalls-A1,,5"), Some(Cause::NoDefaultPrice));
}

#[test]
fn the_default_is_asked_for_if_no_type_is_clearly_the_full_price() {
    let unknown = "Category,Type,Price\nR석,Crew,2\nR석,Guest,3";
    for table in [unknown, "Category,Senior,Child\nR석,11,9", "Category,Child\nR석,9"] {
        assert_eq!(first_cause(table), Some(Cause::WhichDefaultType), "{table}");
    }
    assert_eq!(summary(unknown, "--default-type guest"), "R석 3; Guest []; Crew [R석 2]");
    assert!(
        summary("Category,Child,Navy,Adult\nR석,9,8,14", "")
            .ends_with("4 (`Adult`), 3 (`Navy`), 2 (`Child`)")
    );
}

#[test]
fn bands_are_read_from_a_column_or_from_headings() {
    let expected = "plan 14/11, 조조 10/8";
    for table in [
        "등급|시간대|성인|청소년\nR석|조조|10|8\nR석|일반|14|11",
        "구분|등급|권종|요금\n일반|R석|성인|14\n일반|R석|청소년|11\n조조|R석|청소년|8\n조조|R석|성인|10",
        "구분|등급|권종|요금\n일반|R석|성인|14\n||청소년|11\n조조|R석|성인|10\n||청소년|8",
    ] {
        csv_variants(table)
            .into_iter()
            .for_each(|variant| assert_eq!(band_prices(variant, ""), expected, "{table}"));
    }
    for table in [
        "등급,권종,일반,조조\nR석,성인,14,10\nR석,청소년,11,8",
        "등급,조조 성인,조조 청소년,일반 성인,일반 청소년\nR석,10,8,14,11",
    ] {
        assert!(summary(table, "").ends_with("headings (`all, as price bands`)"), "{table}");
        assert_eq!(band_prices(table, "--band-column headings"), expected);
    }
    assert_eq!(first_cause("구분,좌석,요금\n2D,R석,14\n3D,R석,16"), Some(Cause::UnusedColumn));
    let named_freely = "Band,Category,Price\n,R석,14\nGala,R석,20";
    assert_eq!(band_prices(named_freely, ""), "plan 14, Gala 20");
}

#[test]
fn a_band_inherits_the_standard_prices_that_it_does_not_override() {
    let table =
        "Category,Time,Type,Price\nR석,,Adult,14\nR석,,Child,9\nR석,Morning,Adult,10\nR석,Late,Child,-";
    assert_eq!(band_prices(table, ""), "plan 14/9, Late 14, Morning 10/9");
}

#[test]
fn the_user_must_choose_the_standard_band_if_no_band_is_named_standard() {
    let table = "요일,시간대,등급,요금\n주중,조조,R석,9\n주중,주간,R석,13\n주말,주간,R석,15";
    assert_eq!(first_cause(table), Some(Cause::WhichStandardBand));
    assert_eq!(
        first_cause("Category,Time,Price\nR석,Morning,8\nStandard,Evening,10"),
        Some(Cause::WhichStandardBand)
    );
    let table = "Category,Day,Price\nR석,Weekend,15\nR석,Mon-Fri,13";
    assert_eq!(band_prices(table, "--standard-band mon-fri"), "plan 13, Mon-Fri 13, Weekend 15");
}

#[test]
fn a_mistyped_standard_band_is_asked_for_again_although_some_rows_have_no_band() {
    let table = "Category,Day,Price\nStandard,,9\nR석,Weekend,15\nR석,Weekday,13";
    let faults = import(table, "--standard-band Wekday").faults;
    assert_eq!(Vec::from_iter(faults.iter().map(|fault| fault.cause)), [Cause::WhichStandardBand]);
    assert_eq!(Vec::from_iter(faults[0].candidates.iter().map(|it| &it.value)), ["Weekend", "Weekday"]);
    assert_eq!(band_prices(table, "--standard-band Weekday"), "plan 13, Weekday 13, Weekend 15");
    assert_eq!(summary(table, "--standard-band regular"), "Standard 9");
}

#[test]
fn an_unknown_standard_band_is_ignored_if_only_the_rows_without_a_band_can_be_standard() {
    let table = "Category,Day,Price\nR석,,13\nR석,Weekend,15";
    assert_eq!(band_prices(table, "--standard-band Weekday"), "plan 13, Weekend 15");
    assert_eq!(band_prices("Category,Price\nR석,13", "--standard-band Weekday"), "plan 13");
}

#[test]
fn spellings_that_a_schedule_cannot_tell_apart_are_one_band() {
    let table = "Category,Band,Price\nR석,,13\nStandard,Off-peak,7\nR석,off peak,9";
    assert_eq!(band_prices(table, ""), "plan 13, Off-peak 9");
    assert_eq!(first_cause(&format!("{table}\nR석,Off-peak,8")), Some(Cause::PricedTwice));
}

#[test]
fn a_standard_band_with_a_symbol_is_listed_so_that_a_schedule_can_name_it() {
    assert_eq!(
        band_prices("Category,Band,Price\nR석,Regular*,13\nR석,Late,9", ""),
        "plan 13, Late 9, Regular* 13"
    );
}

#[test]
fn a_standard_band_that_conflicts_with_rows_without_a_band_is_explained() {
    let faults = import("Category,Day,Price\nR석,,13\nR석,Weekend,15", "--standard-band Weekend").faults;
    assert!(faults[0].problem.contains("line 2 too, and both prices count as standard"), "{faults:?}");
}

#[test]
fn a_band_name_over_200_characters_is_refused_instead_of_cut() {
    let cause = |length| first_cause(&format!("Category,Band,Price\nR석,,13\nR석,{},9", "밤".repeat(length)));
    assert_eq!([200, 201].map(cause), [None, Some(Cause::BadName)]);
}

#[test]
fn a_bands_symbols_and_times_in_a_heading_do_not_become_a_ticket_type() {
    for (written, band) in [
        ("Weekend ★", "Weekend ★"),
        ("조조(~10:00)", "조조 ~10:00"),
        ("조조 10시 이전", "조조 10시 이전"),
        ("Off peak", "Off peak"),
    ] {
        let table =
            format!("Category,Adult,Child to 12,{written} Adult,{written} Child to 12\nR석,14,9,10,7");
        assert_eq!(band_prices(table, "--band-column headings"), format!("plan 14/9, {band} 10/7"));
    }
}

#[test]
fn a_divider_before_the_ticket_type_is_not_part_of_the_band() {
    for divider in ["-", "/", "|", ">"] {
        let table = format!("Category,Weekday {divider} Adult,Weekend {divider} Adult\nR석,13,15");
        let prices = band_prices(table, "--band-column headings --standard-band Weekday");
        assert_eq!(prices, "plan 13, Weekday 13, Weekend 15", "{divider}");
    }
}

#[test]
fn a_heading_names_its_band_without_the_word_for_money_and_its_dash() {
    let table = "Category,Price - Standard,Price - Weekend,Late - KRW\nR석,13,15,9";
    assert_eq!(band_prices(table, "--band-column headings"), "plan 13, Late 9, Weekend 15");
    let table = "Category,₩,₩₩\nR석,9,13";
    assert_eq!(band_prices(table, "--band-column headings --standard-band ₩₩"), "plan 13, ₩ 9, ₩₩ 13");
}

#[test]
fn row_and_seat_columns_match_seats_and_never_categories_with_the_same_name() {
    for table in ["Row,Seat,Price\nC,1,5\nc,2,6", "구역,열,번호,가격\nStalls,C열,1번,5\nStalls,C,2,6"]
    {
        assert_eq!(summary(table, ""), "seat Stalls-C1 5; seat Stalls-C2 6");
    }
    assert_eq!(summary("Section,Row,Seat,Price\nBalcony,A,1,5", ""), "seat Balcony-A1 5");
    for (table, cause) in [
        ("Row,Seat,Price\nA,1,5", Cause::WhichSection),
        ("Section,Row,Seat,Price\nBalcony,C,1,5", Cause::UnknownName),
        ("Seat,Price\n1,5", Cause::UnknownName),
        ("Row,Seat,Category,Price\nA,,R석,5", Cause::RowPrice),
    ] {
        assert_eq!(first_cause(table), Some(cause), "{table}");
    }
}

#[test]
fn a_column_that_may_restrict_when_a_price_applies_is_ignored_only_if_the_user_says_so() {
    for (heading, cell) in [
        ("Channel", "Online"),
        ("Row", "A"),
        ("Date", "2027-03-02"),
        ("비고", "판매불가"),
        ("Note", "weekends only"),
    ] {
        let table = format!(
            "Category,Price,{heading}\nR석,5,{cell}\nStandard,4,{}",
            if heading == "Date" { "2027-03-03" } else { "" }
        );
        assert_eq!(first_cause(&table), Some(Cause::UnusedColumn), "{table}");
        assert_eq!(summary(&table, "--ignore-column 3"), "R석 5; Standard 4");
        assert_eq!(import(&table, "--ignore-column 3").ignored_columns, [heading]);
    }
}

#[test]
fn an_amount_that_may_be_revenue_is_a_price_only_if_the_user_says_so() {
    for table in [
        "등급,판매수량,금액\nR석,97,\"14,230,000\"",
        "등급,좌석수,판매금액\nR석,100,15000000",
        "Category,Sold,Amount\nR석,3,450",
        "등급,금액\nR석,900\nStandard,100\n합계,1000",
        "3월 매출\n등급,금액\nR석,900",
    ] {
        assert_eq!(first_cause(table), Some(Cause::PriceOrRevenue), "{table}");
    }
    assert_eq!(summary("Category,Sold,Amount\nR석,3,450", "--price-column Amount"), "R석 450");
    assert_eq!(summary("등급,금액,좌석수\nR석,150000,28", ""), "R석 150000");
}

#[test]
fn amounts_can_be_written_with_numerals_or_as_free() {
    for (cell, amount) in [
        ("17만원", 170_000),
        ("1만 5천 원", 15_000),
        ("1.5만", 15_000),
        ("1만5,500원", 15_500),
        ("₩9천5백", 9_500),
        ("Free", 0),
        ("무료", 0),
    ] {
        assert_eq!(summary(&format!("등급;가격\nR석;{cell}"), ""), format!("R석 {amount}"));
    }
    for cell in ["1만5", "5천1만", "1만20천", "만원", "17만원~", "1,5만"] {
        assert_eq!(
            import(format!("등급;가격\nR석;{cell}"), "").faults[0].kind,
            ImportErrorKind::Amount,
            "{cell}"
        );
    }
    assert_eq!(
        summary("등급,가격(천원)\nR석,17만원\nStandard,90", "--unit thousands"),
        "R석 170000; Standard 90000"
    );
    assert_eq!(import_summary("Prime;Free\nR석;17만원", "", None), "Prime 0 KRW; R석 170000 KRW");
    assert_eq!(first_cause("R석;5\nStandrad;Free"), Some(Cause::UnknownName));
}
