use serde_json::json;

use super::*;
use crate::files::Understood;

/// The prices that the plan has afterwards, or the faults.
fn told(table: impl AsRef<[u8]>, currency: &str, decimal: Option<Decimal>) -> String {
    let categories = ["Prime", "R석", "Bühne", "B"].map(|name| json!({"name": name}));
    let seats = ["A1", "B"].map(|seat| json!({"seat_guid": seat, "category": "Prime"}));
    let plan = json!({"name": "Hall", "categories": categories, "zones": [{"rows": [{"seats": seats}]}]});
    let hints = Hints { currency: Some(currency.to_owned()), decimal };
    let understood = Understood::of(plan.to_string().into_bytes(), Some(table.as_ref()), &hints);
    let details = understood.plan.unwrap().details;
    let categories = details.category_prices.iter().map(|(name, price)| format!("{name} {price}"));
    let seats = details.seat_prices.iter().map(|(seat, price)| format!("seat {seat} {price}"));
    categories
        .chain(seats)
        .chain(understood.faults.iter().map(Fault::to_string))
        .collect::<Vec<_>>()
        .join("; ")
}

#[test]
fn the_same_prices_are_read_however_a_spreadsheet_saved_them() {
    for table in [
        "Prime,50\nA1,1219.5",
        "\u{feff}sep=;\r\nKategorie;Preis (€)\r\n prime ;50,-\r\n;\r\nA1;1.219,50 €\r\n",
        "Prices of 2027\n\nnote,amount (net),seat,category\nbest,50.00,,Prime\n,\"1,219.50\",A1,Prime",
        "catégorie\tprix\rPrime\t50\tEUR\rA1\t1\u{202f}219,50",
    ] {
        assert_eq!(told(table, "EUR", None), "Prime 50.00 EUR; seat A1 1219.50 EUR", "{table}");
    }
    assert_eq!(told(EUC_KR.encode("등급,가격\nR석,\"27,000원\"").0, "", None), "R석 27000 KRW");
    assert_eq!(told(WINDOWS_1252.encode("Bühne;9,90 €").0, "", None), "Bühne 9.90 EUR");
}

#[test]
fn what_can_be_read_in_two_ways_is_read_only_when_somebody_says_which() {
    let read = |decimal| told("Prime;27.000", "KRW", decimal);
    assert!(read(None).starts_with("line 1: `27.000` can be 27000 KRW or 27 KRW"));
    assert_eq!(read(Some(Decimal::Comma)), "Prime 27000 KRW");
    assert_eq!(read(Some(Decimal::Point)), "Prime 27 KRW");
    assert!(told("B;5", "EUR", None).starts_with("line 1: `B` can be category `B` or seat `B`"));
    assert_eq!(told("seat;price\nB;5", "EUR", None), "seat B 5.00 EUR");
}

#[test]
fn a_table_with_a_fault_gives_no_price_and_names_line_and_cause() {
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
        ("PK\u{3}\u{4}", "this is a workbook"),
        ("", "there is no price"),
    ] {
        let told = told(table, "EUR", None);
        assert!(told.starts_with(start), "{table}: {told}");
    }
    assert!(told("Prime;5", "", None).starts_with("line 1: the currency is not known"));
    assert_eq!(told("Prime;5 €\nA1;5원", "", None), "the hall would have prices in EUR and in KRW");
}
