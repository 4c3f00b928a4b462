//! Tests of price tables that Excel has saved in the code page of Windows.

use encoding_rs::{Encoding, UTF_8};

use super::*;
use crate::encoding::Decoding;

/// Reads `table` for a hall with one category, which may have a price already.
fn read_for(
    category: &str,
    table: impl Into<SavedTable>,
    currency: Option<&str>,
    plan_currency: Option<&str>,
) -> String {
    let seats = [json!({"seat_guid": "A1", "category": category})];
    let seating =
        json!({"name": "Hall", "categories": [{"name": category}], "zones": [{"rows": [{"seats": seats}]}]});
    let priced = |currency| json!({"category_prices": {category: {"amount": 1, "currency": currency}}});
    let plan = json!({"seating": seating, "details": plan_currency.map_or(json!({}), priced)});

    let hints = PriceHints { currency: currency.map(str::to_owned), decimal: None };
    summarize_import(import_saved(plan.to_string().as_bytes(), table, &hints))
}

/// Reads a table in which `category` costs `\2,000`.
fn read_backslash(encoding: &'static Encoding, category: &str, currency: Option<&str>) -> String {
    let table = format!("Category,Price\r\n{category},\"\\2,000\"\r\n");
    read_for(category, SavedTable::new(encoding, &table), currency, None)
}

#[test]
fn ticket_types_keep_their_signs_and_hanja_in_every_encoding() {
    for name in ["Tarif « Jeune »", "Carte Ciné®", "„Club“", "Kids™ ½", "경로 (老)", "멤버십 ★金"]
    {
        for table in csv_variants(&format!("Category|Type|Price\nPrime|Adult|12\nPrime|{name}|8")) {
            let read = import_summary(table.clone(), "EUR", None);
            assert!(
                read.contains(&format!("{name} [Prime 8.00 EUR]")),
                "{}: {read}",
                table.bytes.escape_ascii()
            );
        }
    }
}

#[test]
fn a_backslash_in_an_ascii_table_is_the_currency_of_the_named_encoding() {
    let read = |encoding: &str| {
        let decoding = Decoding::new(encoding.parse().ok(), None);
        let mapping = TableMapping { decoding, ..TableMapping::default() };
        let table = b"Category;Price\nPrime;\\1900";
        summarize_import(ImportResult::read(
            &plan_json(json!({})),
            Some(table),
            &PriceHints::default(),
            &mapping,
        ))
    };

    assert_eq!(read("cp932"), "Prime 1900 JPY");
    assert_eq!(read("cp949"), "Prime 1900 KRW");
}

#[test]
fn a_backslash_means_yen_in_the_japanese_code_page() {
    for category in ["アリーナ席", "S席", "一般"] {
        for currency in [None, Some("JPY")] {
            assert_eq!(read_backslash(SHIFT_JIS, category, currency), format!("{category} 2000 JPY"));
        }
    }
    assert!(read_backslash(SHIFT_JIS, "アリーナ席", Some("KRW")).contains("not the same currency"));

    for table in ["Category,Price,Note\nPrime,\\2000,2階", "Category,Price (\\),Note\nPrime,2000,アリーナ席"]
    {
        assert_eq!(
            read_for("Prime", SavedTable::new(SHIFT_JIS, table), None, None),
            "Prime 2000 JPY",
            "{table}"
        );
    }
}

#[test]
fn a_backslash_means_won_in_korean_and_plain_tables() {
    for (encoding, category) in [(EUC_KR, "지정석"), (EUC_KR, "特"), (UTF_8, "지정석 (特)"), (UTF_8, "Prime")]
    {
        for currency in [None, Some("KRW")] {
            assert_eq!(read_backslash(encoding, category, currency), format!("{category} 2000 KRW"));
        }
    }

    let table = SavedTable::new(EUC_KR, "지정석,\\2000");
    assert!(!read_for("지정석", table, None, Some("JPY")).contains("2000 JPY"));
}

#[test]
fn a_backslash_means_yen_if_the_flag_the_table_or_the_plan_says_so() {
    assert_eq!(read_backslash(UTF_8, "Prime", Some("JPY")), "Prime 2000 JPY");
    assert_eq!(read_backslash(EUC_KR, "지정석", Some("JPY")), "지정석 2000 JPY");
    assert_eq!(read_for("Prime", b"Category,Price (JPY)\nPrime,\\2000", None, None), "Prime 2000 JPY");
    assert_eq!(read_for("Prime", b"Prime,\\2000", None, Some("JPY")), "Prime 2000 JPY");
    assert_eq!(read_for("Prime", b"Prime,\\2000", Some("KRW"), Some("JPY")), "Prime 2000 KRW");
    assert!(read_backslash(UTF_8, "Prime", Some("EUR")).contains("not the same currency"));
}

#[test]
fn a_backslash_in_japanese_unicode_text_needs_a_currency() {
    assert!(read_backslash(UTF_8, "指定席", None).contains("the currency is not known"));
    for currency in ["JPY", "KRW"] {
        assert_eq!(read_backslash(UTF_8, "指定席", Some(currency)), format!("指定席 2000 {currency}"));
    }
}
