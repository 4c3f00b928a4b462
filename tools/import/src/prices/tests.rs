mod encodings;
mod sales;
mod uncategorised;

use std::collections::BTreeMap;

use encoding_rs::{EUC_KR, SHIFT_JIS, WINDOWS_1252};
use serde_json::json;

use super::*;
use crate::encoding::tests::SavedTable;
use crate::files::ImportResult;

impl ImportResult {
    /// Reads Unicode files without any answers.
    pub(crate) fn from_files(plan: impl Into<Vec<u8>>, table: Option<&[u8]>, hints: &PriceHints) -> Self {
        Self::read(&plan.into(), table, hints, &TableMapping::default())
    }
}

fn import_saved(plan: &[u8], table: impl Into<SavedTable>, hints: &PriceHints) -> ImportResult {
    let table = table.into();
    let mapping = TableMapping { decoding: table.decoding(), ..TableMapping::default() };
    ImportResult::read(plan, Some(&table.bytes), hints, &mapping)
}

fn plan_json(details: serde_json::Value) -> Vec<u8> {
    let categories = ["Prime", "R석", "Bühne", "B", "Standard"].map(|name| json!({"name": name}));
    let seats = ["A1", "B", "1", "28"].map(|seat| json!({"seat_guid": seat, "category": "Prime"}));
    let seating = json!({"name": "Hall", "categories": categories, "zones": [{"rows": [{"seats": seats}]}]});
    json!({"seating": seating, "details": details}).to_string().into_bytes()
}

/// Summarises the plan's resulting prices and ticket types, or the errors.
fn summarize_import(result: ImportResult) -> String {
    if !result.faults.is_empty() {
        return Vec::from_iter(result.faults.iter().map(ImportError::to_string)).join("; ");
    }
    let details = result.plan.unwrap().details;
    let listed = |prices: &BTreeMap<String, Money>| {
        Vec::from_iter(prices.iter().map(|(name, price)| format!("{name} {price}")))
    };
    let seats = details.seat_prices.iter().map(|(seat, price)| format!("seat {seat} {price}"));
    let types = details
        .ticket_types
        .iter()
        .map(|one| format!("{} [{}]", one.name, listed(&one.category_prices).join(", ")));
    Vec::from_iter(listed(&details.category_prices).into_iter().chain(seats).chain(types)).join("; ")
}

fn import_summary(table: impl Into<SavedTable>, currency: &str, decimal: Option<Decimal>) -> String {
    let hints = PriceHints { currency: Some(currency.to_owned()), decimal };
    let result = import_saved(&plan_json(json!({})), table, &hints);
    let has_prices = !result.plan.as_ref().unwrap().details.prices().is_empty();
    assert_eq!(
        has_prices,
        result.faults.is_empty(),
        "prices must be imported only from a table without errors"
    );
    summarize_import(result)
}

fn import_summary_with_mapping(table: &str, currency: &str, mapping: &TableMapping) -> String {
    let hints = PriceHints { currency: Some(currency.to_owned()), decimal: None };
    summarize_import(ImportResult::read(&plan_json(json!({})), Some(table.as_bytes()), &hints, mapping))
}

/// Encodes a table with `|` between its cells in each separator, line ending and encoding that spreadsheets
/// use.
pub(crate) fn csv_variants(table: &str) -> Vec<SavedTable> {
    let mut variants = Vec::new();
    for (separator, ending) in [(b',', "\r\n"), (b';', "\n"), (b'\t', "\r")] {
        let mut writer =
            csv::WriterBuilder::new().delimiter(separator).flexible(true).from_writer(Vec::new());
        table.lines().for_each(|line| writer.write_record(line.split('|')).unwrap());
        let text = String::from_utf8(writer.into_inner().unwrap()).unwrap().replace('\n', ending);
        variants
            .push(Vec::from_iter(format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes)).into());
        variants.extend([WINDOWS_1252, EUC_KR].into_iter().find_map(|it| SavedTable::try_new(it, &text)));
        variants.push(text.into());
    }
    variants
}

fn assert_all_csv_variants(table: &str, currency: &str, is_right: impl Fn(&str) -> bool) {
    for variant in csv_variants(table) {
        let outcome = import_summary(variant.clone(), currency, None);
        assert!(is_right(&outcome), "{}\n=> {outcome}", String::from_utf8_lossy(&variant.bytes));
    }
}

#[test]
fn the_same_prices_are_read_however_a_spreadsheet_saved_them() {
    for table in [
        "Prime,50\nA1,1219.5",
        "\u{feff}sep=;\r\nKategorie;Preis (€)\r\n prime ;50,-\r\n;\r\nA1;1.219,50 €\r\n",
        "Prices of 2027\n\nnote,amount (net),seat,category\nbest,50.00,,Prime\n,\"1,219.50\",A1,Prime",
        "catégorie\tprix\rPrime\t50\tEUR\rA1\t1\u{202f}219,50",
    ] {
        assert_eq!(import_summary(table, "EUR", None), "Prime 50.00 EUR; seat A1 1219.50 EUR", "{table}");
    }
    assert_eq!(
        import_summary(SavedTable::new(EUC_KR, "등급,가격\nR석,\"27,000원\""), "", None),
        "R석 27000 KRW"
    );
    assert_eq!(import_summary(SavedTable::new(WINDOWS_1252, "Bühne;9,90 €"), "", None), "Bühne 9.90 EUR");
}

#[test]
fn ambiguous_amounts_and_names_are_rejected_until_disambiguated() {
    let read = |decimal| import_summary("Prime;27.000", "KRW", decimal);
    assert!(read(None).starts_with("line 1: `27.000` can be 27000 KRW or 27 KRW"));
    assert_eq!(read(Some(Decimal::Comma)), "Prime 27000 KRW");
    assert_eq!(read(Some(Decimal::Point)), "Prime 27 KRW");
    assert!(import_summary("B;5", "EUR", None).starts_with("line 1: `B` can be category `B` or seat `B`"));
    assert_eq!(import_summary("seat;price\nB;5", "EUR", None), "seat B 5.00 EUR");
}

#[test]
fn an_invalid_table_sets_no_prices_and_reports_the_line_and_cause() {
    for (table, start) in [
        ("Prime;1.234", "line 1: `1.234` can be 1234.00 EUR or have too many"),
        ("Prime,19,50", "line 1: `Prime,19,50`: expected"),
        ("category,amount,note\nPrime,19,50", "line 2: `19,50` can be one amount or two"),
        ("Prme;5\nA1;6", "line 1: the plan has no category and no seat `Prme`"),
        ("Prime;5\r\n\r\nPrime;6", "line 3: category `Prime` is in line 1 too"),
        ("Prime;-5", "line 1: `-5` is not an amount"),
        ("Prime;0,005", "line 1: `0,005` is not an amount of EUR"),
        ("Prime;99999999999999999999", "line 1: `99999999999999999999` is not an amount"),
        ("Prime;$5", "line 1: `$` and `EUR` are not the same"),
        ("category;price (cents)\nPrime;500", "line 1: amounts in `cents`"),
        ("category;price;price reduced\nPrime;5;4", "line 1: there are several columns"),
        (
            "PK\u{3}\u{4}",
            if cfg!(feature = "xlsx") { "this is not a readable xlsx" } else { "this is a workbook" },
        ),
        ("", "there is no price"),
    ] {
        let outcome = import_summary(table, "EUR", None);
        assert!(outcome.starts_with(start), "{table}: {outcome}");
    }
    assert!(import_summary("Prime;5", "", None).starts_with("line 1: the currency is not known"));
    assert_eq!(
        import_summary("Prime;5 €\nA1;5원", "", None),
        "the hall would have prices in EUR and in KRW: use one currency for all of them"
    );
}

#[test]
fn ticket_types_are_read_from_columns_or_rows_in_the_order_of_the_table() {
    let expected = "Prime 15.00 EUR; Standard 12.00 EUR; seat A1 20.00 EUR; Adult []; \
        Youth [Prime 11.00 EUR, Standard 9.00 EUR]; Senior [Standard 8.00 EUR]";
    for table in [
        "Category|Adult|Youth|Senior|Child\nPrime|15|11|-|\nStandard|12|9|8|\nA1|20|||",
        "|Adult price (EUR)|Price (Youth)|Senior €|Seats\nPrime|15|11||40\nStandard|12|9|8|90\nA1|20|20||1",
        "Category|Price||\n|Adult|Youth|Senior\nPrime|15|11|–\nStandard|12|9|8\nA1|20||",
        "Category|Ticket type|Price\nPrime|Adult|15\n|Youth|11\n|Senior|-\nStandard|Senior|8\nStandard|adult|12\n\
         Standard|Youth|9\nA1||20",
    ] {
        assert_all_csv_variants(table, "EUR", |outcome| outcome == expected);
    }
    let expected = "R석 15000 KRW; 성인 []; 청소년 (만 18세 이하) [R석 12000 KRW]; 경로 [R석 7000 KRW]; 우대 [R석 0 KRW]";
    for table in [
        "관람료 안내\n(단위: 원)\n구분|성인|청소년(만 18세 이하)|경로 요금|우대가\nR석|15,000|12,000|7,000|0",
        "좌석등급|구분|요금(원)\nR석|성인|15000\nR석|청소년 (만 18세 이하)|12000\nR석|경로|7000\nR석|우대|0",
    ] {
        assert_all_csv_variants(table, "", |outcome| outcome == expected);
    }
    let expected = "Bühne 9.90 EUR; Erwachsene []; Ermäßigt [Bühne 5.00 EUR]";
    assert_all_csv_variants("Kategorie|Erwachsene|Ermäßigt\nBühne|9,90 €|5,- €", "", |outcome| {
        outcome == expected
    });
}

#[test]
fn a_price_table_replaces_ticket_types_but_keeps_prices_of_unlisted_categories() {
    let euros = json!({"amount": 100, "currency": "EUR"});
    let both = json!({"Prime": euros, "B": euros});
    let details = json!({"category_prices": both, "ticket_types": [
        {"name": "Adult"}, {"name": "Youth", "titles": {"ko": "청소년"}, "category_prices": both},
    ]});
    let read = |table: &str| {
        ImportResult::from_files(plan_json(details.clone()), Some(table.as_bytes()), &PriceHints::default())
    };
    let typed = "category;adult;youth;child\nPrime;5;-;2";
    assert_eq!(read(typed).plan.unwrap().details.ticket_types[1].titles["ko"], "청소년");
    let standard = "B 1.00 EUR; Prime 5.00 EUR; Adult []";
    assert_eq!(
        summarize_import(read(typed)),
        format!("{standard}; Youth [B 1.00 EUR]; child [Prime 2.00 EUR]")
    );
    assert_eq!(summarize_import(read("Prime;5")), format!("{standard}; Youth [B 1.00 EUR, Prime 1.00 EUR]"));
    assert!(
        summarize_import(read("category;Youth\nPrime;5")).contains("is `Youth`, but the plan's is `Adult`")
    );
}

#[test]
fn only_iso_4217_codes_and_known_signs_are_currencies() {
    let read =
        |heading: &str, currency| import_summary(format!("Category,{heading}\nPrime,2700"), currency, None);
    assert_eq!(read("Price (Yen)", ""), "Prime 2700 JPY");
    assert_eq!(read("price_chf", ""), "Prime 2700.00 CHF");
    for heading in ["Price (incl. GST)", "Price (all fees)", "Price (XAU)"] {
        assert!(read(heading, "").contains("the currency is not known"), "{heading}");
        assert_eq!(read(heading, "AUD"), "Prime 2700.00 AUD");
    }
    assert!(read("Price", "GST").contains("`GST` is not a currency"));
    assert!(import_summary("Prime;5\nAll prices in USD", "EUR", None).contains("are not the same currency"));
}

#[test]
fn titles_totals_and_columns_without_prices_are_ignored() {
    for table in [
        "Price category|Price\nPrime|27000",
        "등급|가격|좌석수\nPrime|27,000|28\n합계|27,000|28",
        "No|좌석등급|판매가\n1|Prime|27000",
        "구분|요금(원)\nPrime|27000*",
        "No|Category|Price\n#1|Prime|27000",
        "Ticket type|Description|Price\nPrime|near|27000",
        "Prices|Hall 1\nCategory|Type|Price per seat (incl. fee)|Fee\nPrime|Recliner|27000|500\nTotal||27000|",
        "Gruppe|Eintrittspreis\nPrime|27000",
        "Category|Weekend price (incl. 10% VAT)\nPrime|27000",
        "Catégorie|Tarif\nPrime|27000",
        "Category|KRW\nPrime|27000",
    ] {
        assert_all_csv_variants(table, "KRW", |outcome| outcome == "Prime 27000 KRW");
    }
}

#[test]
fn a_unit_that_the_table_mentions_is_applied_only_when_it_is_confirmed() {
    let (thousands, won) = (Unit::Thousands, "Prime 27000 KRW");
    for (table, unit, expected) in [
        ("구분|요금(천 원)\nPrime|27", thousands, won),
        ("(단위: 천원, VAT 포함)|\n구분|요금\nPrime|27", thousands, won),
        ("(단위: 1000원)|\n구분|요금\nPrime|27", thousands, won),
        ("구분|요금\nPrime|27\n※ 단위: 1,000원|", thousands, won),
        ("구분|요금|단위\nPrime|27|천원", thousands, won),
        ("Category|Price ('000 KRW)\nPrime|27", thousands, won),
        ("Category|Price (thousand won)\nPrime|27", thousands, won),
        ("등급|요금(千원)\nPrime|27", thousands, won),
        ("등급|요금(백원)\nPrime|270", Unit::Hundreds, won),
        ("등급|요금(100원)\nPrime|270", Unit::Hundreds, won),
        ("등급|가격(만원)\nPrime|2.7", Unit::TenThousands, won),
        ("category|priceCents\nPrime|5000", Unit::Minor, "Prime 50.00 EUR"),
    ] {
        let currency = &expected[expected.len() - 3..];
        let expected_error = format!("confirm the unit. Candidates: {} (", unit.name_and_example().0);
        assert_all_csv_variants(table, currency, |outcome| outcome.contains(&expected_error));
        assert_eq!(
            import_summary_with_mapping(
                table,
                currency,
                &TableMapping { unit: Some(unit), ..TableMapping::default() }
            ),
            expected
        );
    }
    assert!(import_summary("등급;요금(백만원)\nR석;2", "KRW", None).contains("`백만원` are not supported"));
    let minor = TableMapping { unit: Some(Unit::Minor), ..TableMapping::default() };
    assert!(import_summary_with_mapping("Prime;19.5", "EUR", &minor).contains("is not an amount"));
    assert!(
        import_summary_with_mapping("등급;성인(만원);청소년(천원)\nR석;2;9", "KRW", &minor)
            .contains("different units")
    );
}

#[test]
fn a_numeric_column_with_a_non_price_heading_is_used_only_if_the_user_chooses_it() {
    let chosen = TableMapping { price_columns: vec!["2".to_owned()], ..TableMapping::default() };
    for heading in ["잔여", "할인율(%)", "할인금액", "Discount %", "Tax amount", "Price (%)", "unit_amount"]
    {
        let table = format!("Category|{heading}\nPrime|10");
        assert_all_csv_variants(&table, "EUR", |outcome| {
            outcome.contains("` is not a known heading of prices")
        });
        let expected = if heading == "unit_amount" { "Candidates: minor" } else { "Prime 10.00 EUR" };
        assert!(import_summary_with_mapping(&table, "EUR", &chosen).contains(expected), "{heading}");
    }
}

#[test]
fn ambiguous_price_columns_are_listed_as_candidates_and_can_be_chosen() {
    for (one, other) in [
        ("Price", "Sale price"),
        ("Amount", "Online"),
        ("정가", "할인가"),
        ("2026", "2027"),
        ("Adult (weekday)", "Adult (weekend)"),
        ("Adult", "Youth discount"),
    ] {
        let table = format!("Category|Seats|{one}|{other}\nPrime|40|5|4");
        assert_all_csv_variants(&table, "EUR", |outcome| {
            outcome.contains(&format!("3 (`{one}`), 4 (`{other}`)"))
        });
        for column in [other, "4"] {
            let mapping = TableMapping { price_columns: vec![column.to_owned()], ..TableMapping::default() };
            assert_eq!(import_summary_with_mapping(&table, "EUR", &mapping), "Prime 4.00 EUR");
        }
    }
    let table = "Old|New|For|Price|Club\nB|Prime|Guest|5|3\nB|Prime|Crew|4|2";
    let mut mapping = TableMapping::default();
    assert!(import_summary_with_mapping(table, "EUR", &mapping).ends_with("Candidates: 2 (`New`)"));
    (mapping.name_column, mapping.type_column) = (Some("new".to_owned()), Some("3".to_owned()));
    mapping.price_columns = vec!["Cost".to_owned()];
    assert!(
        import_summary_with_mapping(table, "EUR", &mapping).starts_with("line 1: there is no column `Cost`")
    );
    mapping.price_columns = vec!["Club".to_owned()];
    assert_eq!(
        import_summary_with_mapping(table, "EUR", &mapping),
        "Prime 3.00 EUR; Guest []; Crew [Prime 2.00 EUR]"
    );
}

#[test]
fn unreadable_price_rows_are_reported_as_errors_and_not_skipped() {
    for (table, start) in [
        ("category;adult;youth\nPrime;-;4", "line 2: category `Prime` needs a price for `adult`"),
        (
            "category;type;price\nB;adult;5\nPrime;youth;4",
            "line 3: category `Prime` needs a price for `adult`",
        ),
        ("category;adult;youth\nPrime;5;half", "line 2: `half` is not an amount"),
        ("category;adult;youth\nA1;5;4", "line 2: seat `A1` has one price"),
        ("category,adult,youth\nPrime,22,000", "line 2: `22,000` can be one amount or two"),
        ("category,price,seats\nPrime,19,50,", "line 2: `19,50` can be one amount or two"),
        ("category,price\nPrime,22,000", "line 2: `Prime,22,000`: expected one amount"),
        ("category;seats\nPrime;40", "line 1: no column has prices"),
        ("category;price\nStandard;ask\nPrime;5", "line 2: `ask` is not an amount"),
        ("category;seat;price\nPrime;Z9;5", "line 2: the plan has no category and no seat `Z9`"),
        ("Prime;5\nA1;6\nStandard 7", "line 3: the plan has no category and no seat `Standard 7`"),
        ("Prime;5\n*Standard;7", "line 2: the plan has no category and no seat `*Standard`"),
        ("Prime;5\n;7", "line 2: `;7`: expected a category or seat"),
        ("category;adult;youth\nB;5;4\ncategory;youth;adult\nPrime;4;5", "line 3: another table"),
        ("구분;Prime;R석\n성인;5;4", "line 1: the categories are columns"),
        (&format!("Prime{}5", ";".repeat(100)), "the table has more than"),
    ] {
        let outcome = import_summary(table, "EUR", None);
        assert!(outcome.starts_with(start), "{table}: {outcome}");
    }
}
