mod sales;

use encoding_rs::{EUC_KR, GBK, SHIFT_JIS, WINDOWS_1252};

use super::*;
use crate::encoding::tests::SavedTable;
use crate::files::ImportResult;
use crate::prices::{PriceHints, TableMapping};

fn import_hall(table: impl Into<SavedTable>, columns: &str) -> ImportResult {
    let plan_columns = columns.split_whitespace().map(str::to_owned).collect();
    let table = table.into();
    let mapping = TableMapping {
        decoding: table.decoding(),
        hall: HallMapping { plan_columns, ..HallMapping::default() },
        ..TableMapping::default()
    };
    ImportResult::read(&table.bytes, None, &PriceHints::default(), &mapping)
}

/// Returns the hall's rows as the CLI draws them, or the first error.
fn drawn_rows(table: impl Into<SavedTable>, columns: &str) -> String {
    let ImportResult { plan, faults, .. } = import_hall(table, columns);
    let Some(plan) = plan else { return faults[0].to_string() };
    rows_of(&plan)
}

pub(crate) fn rows_of(plan: &Plan) -> String {
    let text = crate::text::draw(plan);
    let rows = text.lines().take_while(|line| !line.ends_with("seats")).filter(|line| line.starts_with("  "));
    Vec::from_iter(rows.map(|row| row.trim().replacen("  ", ":", 1))).join("/")
}

fn seat_ids(table: &str) -> String {
    Vec::from_iter(import_hall(table, "").plan.unwrap().seating.seats().map(|seat| seat.seat_guid.as_str()))
        .join(" ")
}

#[test]
fn lists_and_grids_of_the_same_hall_give_the_same_seats() {
    for table in [
        "Row|Seat|Category|Kind\nA|1|Prime|wheelchair\nA|2|Prime|\na|４|prime.|\nB|2|Rest|standard\nB|4|Rest|",
        "Seats of 2027\n\nNo|Price category|Seat No.|Row|Accessible\n1|Prime|4.0|A|no\n2|Rest|B4|B|\n3|Prime|01|A|x\n\
         4|Rest|2|B|\n5|Prime|2|A|\nTotal||5||",
        "좌석번호|등급|휠체어석\nA열 1번|R석|O\nA열 2번|R석|X\nA열 4번|R석|X\nB열 2번|S석|X\nB열 4번|S석|X",
        "id|x|y|category|type\nA1|1,5|2|Prime|Wheelchair\nA2|2|2|Prime|\nA4|3|2|Prime|\nB2|2|3|Rest|\nB4|3|3|Rest|",
        "|STAGE\nPrime:A1+|Prime:A2||Prime:A4\n|B2|-|B4",
        "A|Bühne:1+|Bühne:2||Bühne:4|A\nB||2||4|B",
        "Row|1|2|3|4\nA|R+|R||R\nB||S||S\nTotal|1|2||2",
    ] {
        assert_eq!(seat_ids(table), "A1 A2 A4 B2 B4", "{table}");
        for variant in crate::prices::tests::csv_variants(table) {
            assert_eq!(
                drawn_rows(variant.clone(), ""),
                "A:wA A/B: B B",
                "{}",
                String::from_utf8_lossy(&variant.bytes)
            );
        }
    }
    let ignored = import_hall("Hall 1\nRow,Seat,Door\nA,1,2\nTotal,1,", "").ignored_in_hall;
    assert_eq!((ignored.lines, ignored.columns), (vec![1, 4], vec!["Door".to_owned()]));
    let subtotals = "구역,열,번호\n1층,A,1\n1층,A,2\n1층,A열 계,2\n1층,Row A total,2\n1층,A,소계";
    assert_eq!(import_hall(subtotals, "").ignored_in_hall.lines, [4, 5, 6]);
    assert_eq!(import_hall("A1,A2\nScreen", "").plan.unwrap().details.front, Some(Front::Bottom));
}

#[test]
fn seats_without_positions_are_placed_by_their_numbers() {
    let list = |seats: &str| format!("Seat\n{}", seats.replace(' ', "\n"));
    assert_eq!(seat_ids(&list("A5 A3 A1 A2 A4 A6")), "A5 A3 A1 A2 A4 A6");
    assert_eq!(seat_ids(&list("10-1 10-10 10-2 2-1")), "2-1 10-1 10-2 10-10");
    assert_eq!(drawn_rows(list("A1 A3 A5 A9"), ""), "A:AAA A");
    assert_eq!(drawn_rows(list("A101 A102 A103 A104 B201 B202"), ""), "A:AAAA/B: AA");
}

#[test]
fn unusual_seats_are_not_mistaken_for_totals_or_obstacles() {
    for (table, seats) in [
        ("Row,Seat\nA,1\nA,2\nB,2\nBox,1", "A1 A2 B2 Box1"),
        ("Row,Seat\nA,1\nBox,1\nA,2\nBox,2", "A1 A2 Box1 Box2"),
        ("Row,Seat\nA,1\nA,3\nA,4\nA,2", "A1 A3 A4 A2"),
        ("A,5,3,1,,2,4\nB,1,2,3,,4", "A5 A3 A1 A2 A4 B1 B2 B3 B4"),
        ("Row,1,2,3\nA,R,VIP:2,R\nB,R,VIP,R", "A1 A2 A3 B1 B2 B3"),
    ] {
        assert_eq!(seat_ids(table), seats, "{table}");
    }
}

#[test]
fn x_and_o_marks_are_accepted_only_if_their_column_is_unambiguous() {
    for (heading, [one, two], expected) in [
        ("Blocked", ["X", ""], Ok("A1")),
        ("Blocked", ["no", "O"], Ok("A2")),
        ("판매불가", ["X", "O"], Ok("A2")),
        ("판매불가", ["X", "X"], Ok("")),
        ("판매불가", ["X", ""], Err(Cause::UnclearFlag)),
        ("Blocked", ["X", "O"], Err(Cause::UnclearFlag)),
        ("Blocked", ["X", "X"], Err(Cause::UnclearFlag)),
        ("Wheelchair", ["X", "yes"], Err(Cause::UnclearFlag)),
        ("Wheelchair,Blocked", ["O,", ",X"], Err(Cause::UnclearFlag)),
    ] {
        let ImportResult { plan, faults, .. } =
            import_hall(format!("Seat,{heading}\nA1,{one}\nA2,{two}"), "");
        let blocked = plan.map(|plan| String::from_iter(plan.details.blocked.keys().map(SeatId::as_str)));
        assert_eq!(blocked.as_deref().ok_or_else(|| faults[0].cause), expected, "{heading}: {one} {two}");
    }
}

#[test]
fn sections_are_named_and_do_not_overlap() {
    let seats = (0..12).flat_map(|section| (0..24 + section * 6).map(move |at| (section, at / 6, at % 6)));
    let lines = String::from_iter(seats.map(|(section, row, seat)| format!("\n2,S{section},{row},{seat}")));
    let zones = import_hall(format!("Floor,Block,Row,Seat{lines}"), "").plan.unwrap().seating.zones;
    assert_eq!(zones[1].rows[2].seats[3].seat_guid.as_str(), "2F S1-2-3");
    assert_eq!(zones[1].areas[0].text.as_ref().unwrap().text, "2F S1");
    for (at, one) in zones.iter().enumerate() {
        let bottom = one.position.y + one.rows.last().unwrap().position.y;
        let right = one.position.x + one.rows[0].seats[5].position.x;
        assert!(
            zones[at + 1..]
                .iter()
                .all(|next| next.position.x > right + 60.0 || next.position.y > bottom + 60.0)
        );
    }
    assert!(zones[11].position.y > 0.0, "the sections must wrap onto another row");
}

#[test]
fn ambiguous_columns_give_errors_with_candidates_until_all_are_chosen() {
    let table = "Fila,Butaca,Zona\nA,1,Platea\nA,2,Palco";
    assert!(
        drawn_rows(table, "")
            .starts_with("line 1: which column has each seat's seat? Candidates: seat=1 (`Fila: A")
    );
    assert!(drawn_rows(table, "seat=Butaca").contains("seat's row? Candidates: row=1"));
    assert!(drawn_rows(table, "seat=2 row=1").contains("seat's category? Candidates: category=3"));
    assert_eq!(drawn_rows(table, "seat=2 row=1 category=3"), "A:AB");
    assert_eq!(drawn_rows("A,1,Platea\nA,2,Palco", "seat=2 row=1 category=none"), "A:AA");
    assert!(drawn_rows("행,열,등급\n1,1,R\n1,2,R", "").contains("row=1 (`행: 1, ...`), row=2"));
    assert!(drawn_rows(table, "chair=2").starts_with("`chair=2`: expected ROLE=COLUMN"));
    assert!(drawn_rows(table, "seat=9").contains("there is no column `9`"));
}

#[test]
fn a_hall_in_a_code_page_keeps_its_categories() {
    let category = |encoding: &'static encoding_rs::Encoding, name: &str| {
        let plan = import_hall(SavedTable::new(encoding, &format!("Seat,Category\nA1,{name}")), "").plan;
        plan.map(|plan| plan.seating.categories[0].name.clone())
    };
    assert_eq!(category(EUC_KR, "R석").as_deref(), Some("R석"));
    assert_eq!(category(WINDOWS_1252, "Äußere Loge").as_deref(), Some("Äußere Loge"));
    assert_eq!(category(GBK, "一等座位").as_deref(), Some("一等座位"));
    assert_eq!(category(SHIFT_JIS, "アリーナ").as_deref(), Some("アリーナ"));
    assert_eq!(category(SHIFT_JIS, "S席").as_deref(), Some("S席"));
}

#[test]
fn ambiguous_or_invalid_hall_files_are_rejected_with_their_cause() {
    for (table, start) in [
        ("", "no seats were found"),
        ("1,2,3\n4,5,6", "no seats were found"),
        ("Row,Seat", "no seats were found"),
        ("열,좌석\nA,20\nB,22", "these look like seat counts"),
        ("A,1,20\nB,1,22", "these look like seat counts"),
        ("Row,Seat\nA,NaN", "line 2: `NaN` is not a seat"),
        ("Row,Seat\n1,1-20", "line 2: `1-20` is not a seat"),
        ("Row,Seat\nA,1\n,2", "line 3: the cell under `Row` is empty"),
        ("Row,Seat\nA,1\nA;2", "line 3: the cell under `Seat` is empty"),
        ("Row,Seat\nA,1\nA,2\na,1", "line 4: seat `A1` is in line 2 too"),
        ("Seat,Kind\nA1,sofa", "line 2: `sofa` is not a kind"),
        ("Seat,Blocked\nA1,maybe", "line 2: `maybe` under `Blocked`"),
        ("Seat,x,y\nA1,1,5,2", "line 2: `2` has no heading"),
        ("Seat;x;y\nA1;1,200;2", "line 2: `1,200` is not a coordinate"),
        ("Seat,x,y\nA1,1,1\nA2,1,1", "line 3: this seat has the same position"),
        (",1,2,3\nA,R,R,x", "line 2: `x` can be a seat or a gap"),
        ("A1,A2,piano,A4", "line 1: `piano` is not a seat"),
        ("열,번호\nA,1\nA,2\n총 좌석수,2", "line 4: `총 좌석수` with `2` looks like a total"),
        ("Row,Seat\n1,1\n1,2\nAll,2\n2,1\n2,2\n2,3\nAll,3", "line 4: `All` with `2` looks like a total"),
        ("Section,Row,Seat\nLeft,1,1\nLeft,1,2\nHall,1,2", "line 4: `Hall 1` with `2` looks like"),
        ("A,1,2,3\n전체,3", "line 2: `전체` with `3` looks like a total"),
        ("Row,Seat\nA,1\nA,전체", "line 3: `전체` is not a seat"),
        ("A,101,102,103,104,,4\nB,101,102,103,,,3", "line 1: `4` looks like the number of seats in row `A`"),
        ("A,3,101,102,103", "line 1: `3` looks like the number"),
        ("A,1,2,4,,3", "line 1: `3` looks like the number"),
        ("Row,1,2,4\nA,R,R,R,3", "line 2: `3` looks like the number"),
        ("Row,1,2,3,4\nA,R,R,통로,R\nB,S,화단,통로,S", "line 3: `화단` can be a category or an obstacle"),
        ("Row,Seat\nA,1\nA,3\nA,5\nA,2\nA,4\nA,6", "line 5: `A5` and `A2` may not be neighbours"),
        ("%PDF-1.7", "this is PDF, which is not supported: use a table"),
        ("<?xml version=\"1.0\"?><svg>", "this is SVG"),
        (r#"{"name": "x", "venueType": "MIXED", "subChart": {}}"#, "this is seats.io JSON"),
        (&"A1,".repeat(1_001), "the table has more than"),
        (&",".repeat(3_000_001), "the table has more than"),
        (&" ".repeat((16 << 20) + 1), "the file is larger than 16 MB"),
    ] {
        let message = drawn_rows(table, "");
        assert!(message.starts_with(start), "{table:.80}: {message}");
    }
}

#[test]
fn an_unclosed_quote_is_refused_instead_of_swallowing_the_rows_below_it() {
    for below in ["A,3,Prime\n", "A,3,\"Prime\"\nA,4,Prime", ""] {
        let error = drawn_rows(format!("Row,Seat,Category\nA,1,\"Two\nlines\"\nA,2,\"Prime\n{below}"), "");
        assert!(error.starts_with("line 4: a cell starts with a quotation mark"), "{below}: {error}");
    }
    let closed = "Row,Seat,Category\nA,1,\"Two\n\"\"lines\"\"\" \nA,2,24\" wide\nA,3,\"Prime\" plus";
    assert_eq!(seat_ids(closed), "A1 A2 A3");
}
