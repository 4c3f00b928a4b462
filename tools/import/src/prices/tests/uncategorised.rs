//! Tests of price lists that name no seat category, and of the notes around any price table.

use super::sales::import_into;
use super::*;

const ONE_CATEGORY: &str = "A,1,2";
const TWO_CATEGORIES: &str = "A,Prime:1,2";

/// Lists the prices of `Standard` in the plan and in each band, or else the first error's cause and answers.
fn read(hall: &str, table: impl Into<SavedTable>, flags: &str) -> String {
    let ImportResult { plan, bands, faults, .. } = import_into(hall, table, flags);
    if let Some(fault) = faults.first() {
        let answers = fault.candidates.iter().map(|one| format!(" {} {}", one.field.flag(), one.value));
        return format!("{:?}{}", fault.cause, String::from_iter(answers));
    }
    let listed = [("plan".to_owned(), plan.unwrap().details.prices())].into_iter().chain(bands).map(
        |(name, prices)| {
            let lists = [&prices.category_prices]
                .into_iter()
                .chain(prices.ticket_types.iter().map(|it| &it.category_prices));
            let amounts = lists.filter_map(|list| Some(list.get("Standard")?.amount.to_string()));
            format!("{name} {}", Vec::from_iter(amounts).join("/"))
        },
    );
    Vec::from_iter(listed).join(", ")
}

#[test]
fn ticket_types_and_bands_price_a_halls_only_category() {
    let plain = [
        "Ticket|Price\nAdult|14\nChild|9",
        "구분|요금\n청소년|9\n성인|14",
        "Adult|Child\n14|9",
        "Adult|14\nChild|9",
    ];
    let standard_as_type = ["Ticket type|Price\nStandard|14\nConcession|9"];
    let banded = [
        "시간대|성인|청소년\n일반|14|9\n조조|10|7",
        "요금표|2027\n권종|일반|조조\n성인|14|10\n청소년|9|7",
        "구분|시간대|요금\n성인|일반|14\n|조조|10\n청소년|일반|9\n|조조|7",
        "구분|요금\n성인|14\n청소년|9\n조조 성인|10\n청소년(조조)|7",
    ];
    let cases = plain.into_iter().chain(standard_as_type).map(|table| (table, "plan 14/9"));
    for (table, expected) in cases.chain(banded.map(|table| (table, "plan 14/9, 조조 10/7"))) {
        for variant in csv_variants(table) {
            assert_eq!(read(ONE_CATEGORY, variant, ""), expected, "{table}");
        }
    }
}

#[test]
fn with_several_categories_the_user_says_which_the_prices_are_for() {
    let table = "Ticket,Price\nAdult,14\nChild,9";
    let answers = "--name-column none --name-column only:Prime --name-column only:Standard";
    assert_eq!(read(TWO_CATEGORIES, table, ""), format!("WhichCategories {answers}"));
    let unpriced = |flags| Vec::from_iter(import_into(TWO_CATEGORIES, table, flags).unpriced);
    assert!(unpriced("--name-column none").is_empty());
    assert_eq!(unpriced("--name-column only:Standard"), ["Prime"]);
}

#[test]
fn a_row_that_may_not_be_a_ticket_type_is_not_put_on_sale() {
    let table = |row: &str| format!("Ticket,Price\nAdult,14\n{row}");
    assert_eq!(
        read(ONE_CATEGORY, table("3D glasses,2"), ""),
        "TypeOrOther --type-column 1 --ignore-column line:3"
    );
    assert_eq!(read(ONE_CATEGORY, table("3D glasses,2"), "--ignore-column line:3"), "plan 14");
    assert_eq!(read(ONE_CATEGORY, table("Film club,8"), "--type-column 1"), "plan 14/8");
    assert!(read(ONE_CATEGORY, table("2 adults,25"), "").starts_with("TypeOrOther"));
    assert_eq!(read(ONE_CATEGORY, table("Matinee,8"), ""), "BandAmongTypes");
    assert_eq!(read(ONE_CATEGORY, "Category,Adult,Child\nStandrad,14,9", ""), "UnknownName");
    assert_eq!(read(TWO_CATEGORIES, table("Prime,20"), ""), "UnknownName");
}

#[test]
fn a_note_is_skipped_only_when_confirmed_unless_it_is_a_title_or_declares_the_currency() {
    for (table, line) in [
        ("Category,Price\nStandard,14\n※ 3D 2천원 추가", 3),
        ("Category,Price\nPrime seats are in row K\nStandard,14", 2),
        ("Category,Price\nStandard,14\n※ VAT 별도", 3),
        ("Members only\nCategory,Price\nStandard,14", 1),
    ] {
        let answer = format!("--ignore-column line:{line}");
        assert_eq!(read(ONE_CATEGORY, table, ""), format!("UnusedNote {answer}"));
        assert_eq!(read(ONE_CATEGORY, table, &answer), "plan 14");
    }
    assert_eq!(
        read(ONE_CATEGORY, "관람료 안내\nCategory,Price\nStandard,14\n(단위: 원)\n※ VAT 포함", ""),
        "plan 14"
    );
}

#[test]
fn an_answer_that_would_lead_to_an_error_is_not_offered() {
    assert_eq!(read(ONE_CATEGORY, "Price,Cost\n14,9", ""), "NoNameColumn");
    let partly_sold = "Category,Navy,Adult\nStandard,-,14\nPrime,9,20";
    assert_eq!(read(TWO_CATEGORIES, partly_sold, ""), "WhichPrices --price-column 3 --price-column 2");
    let repeated = "Category,Channel,Price\nStandard,Online,14\nStandard,Counter,15";
    assert_eq!(read(ONE_CATEGORY, repeated, ""), "UnusedColumn --band-column 2 --type-column 2");
}

#[test]
fn bands_are_offered_for_a_column_or_for_headings_that_usher_does_not_recognise() {
    let by_day_and_time = "요일,시간대,일반,청소년\n평일,모닝,9,7\n,일반( 13:00~ ),13,10\n주말,모닝,10,8\n,일반( 13:00~ ),14,11";
    assert!(read(ONE_CATEGORY, by_day_and_time, "").starts_with("OnePriceColumn --band-column 2"));
    assert!(read(ONE_CATEGORY, by_day_and_time, "--band-column 2").starts_with("WhichStandardBand"));
    let by_game = "Category,League,Cup\nStandard,14,20";
    assert!(read(ONE_CATEGORY, by_game, "").ends_with("--band-column headings"));
    let answers = "--band-column headings --standard-band League";
    assert_eq!(read(ONE_CATEGORY, by_game, answers), "plan 14, Cup 20, League 14");
}

#[test]
fn if_no_answer_works_the_errors_suggest_the_template() {
    let partly_typed =
        "Category,Type,Weekday,Weekend\nPrime,,20,22\nStandard,Adult,14,15\nStandard,Child,9,10";
    let faults = import_into(TWO_CATEGORIES, partly_typed, "").faults;
    assert!(faults[0].suggests_template(), "{faults:?}");
    assert_eq!(read("Seat\nArena block A row 1 seat 1\nArena block A row 1 seat 2", "", ""), "NotAHall");
}

#[test]
fn an_unknown_category_is_reported_with_the_known_ones() {
    let faults = import_into(TWO_CATEGORIES, "Category,Price\nPrme,20", "").faults;
    assert_eq!(*faults[0].values, ["Prme", "Prime, Standard"]);
}

#[test]
fn weekday_columns_are_not_offered_as_bands_if_a_cell_is_a_surcharge() {
    let offers_bands = |sunday: &str| {
        let table = format!(
            "Category,Mon,Tue,Wed,Thu,Fri,Sat,Sun\nStandard,8,8,8,8,9,9,9\nPrime,9,9,9,9,9,9,{sunday}"
        );
        let result =
            ImportResult::from_files(plan_json(json!({})), Some(table.as_bytes()), &PriceHints::default());
        result.faults[0].candidates.iter().any(|one| one.field == MappingField::BandColumns)
    };
    assert_eq!(["12", "+3"].map(offers_bands), [true, false]);
}
