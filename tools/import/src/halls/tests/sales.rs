//! Tests that the import either applies or asks about everything in a hall's table that could affect what is sold.

use super::*;

/// Imports a hall with the given column roles and meanings of notes. Returns its rows drawn as text, or the cause of
/// the first error.
fn answered(table: &str, columns: &str, marks: &[&str]) -> Result<String, Cause> {
    let hall = HallMapping {
        plan_columns: columns.split_whitespace().map(str::to_owned).collect(),
        plan_marks: marks.iter().map(|mark| (*mark).to_owned()).collect(),
        ..HallMapping::default()
    };
    let mapping = TableMapping { hall, ..TableMapping::default() };
    let ImportResult { plan, faults, .. } =
        ImportResult::read(table.as_bytes(), None, &PriceHints::default(), &mapping);
    plan.map(|plan| rows_of(&plan)).ok_or_else(|| faults[0].cause)
}

fn read(table: &str) -> Result<String, Cause> {
    answered(table, "", &[])
}

fn seat_list(numbers: &str) -> String {
    format!("Seat\nA{}", numbers.replace(' ', "\nA"))
}

#[test]
fn a_row_listed_from_left_to_right_keeps_its_order_and_gets_aisles() {
    for (numbers, drawn) in [
        ("5 3 1 101 102 103 104 2 4 6", "AAA AAAA AAA"),
        ("1 3 5 101 102 103 6 4 2", "AAA AAA AAA"),
        ("6 4 2 23 22 21 1 3 5", "AAA AAA AAA"),
        ("1 101 102 2", "A AA A"),
        ("201 202 101 102 301 302", "AA AA AA"),
        ("3 1 2", "AAA"),
    ] {
        assert_eq!(seat_ids(&seat_list(numbers)).replace('A', ""), numbers);
        assert_eq!(read(&seat_list(numbers)), Ok(format!("A:{drawn}")));
    }
    assert_eq!(seat_ids("A,1,2,3,4,5,6,7,8,9,11,10,12").replace('A', ""), "1 2 3 4 5 6 7 8 9 11 10 12");
    assert_eq!(read(&seat_list("1 3 5 2 4 6 101 102")), Err(Cause::UnclearOrder));
}

#[test]
fn a_row_listed_in_text_order_or_with_stray_numbers_is_sorted_by_seat_number() {
    for numbers in ["1 10 11 2 3 4 5 6 7 8 9", "1 2 10 11 3 4 5 6 7 8 9", "1 3 4 5 6 7 8 9 10 11 2"] {
        assert_eq!(seat_ids(&seat_list(numbers)).replace('A', ""), "1 2 3 4 5 6 7 8 9 10 11");
    }
}

#[test]
fn known_marks_apply_to_their_seats_in_any_column_or_table_layout() {
    for table in [
        "열,번호,비고\nA,1,휠체어석\nA,2,통로석\nA,3,판매불가(기둥)\nA,4,",
        "Row,Seat,Category,Misc\nA,1,Prime,♿\nA,2,Prime,\nA,3,Prime,KILL\nA,4,Prime,",
        "Row,Seat,Status\nA,1♿,Available\nA,2,Available\nA,3,Not for sale\nA,4,Available",
        "Row,Seat,♿,Kill\nA,1,♿,\nA,2,,\nA,3,,1\nA,4,,",
        "열,번호,판매여부,휠체어\nA,1,O,O\nA,2,O,X\nA,3,X,X\nA,4,가능,X",
        "Row,Seat,Category,Kind\nA,1,Prime,wheelchair\nA,2,Prime,\nA,3,Kill,\nA,4,Prime,",
        "Row,From,To,Note\nA,1,1,Wheelchair\nA,2,2,\nA,3,3,Kill\nA,4,4,",
        "♿A1,A2,A3 (Kill),A4\n♿,Wheelchair",
        "A,♿,2,3 판매불가,4",
        "Row,1,2,3,4\nA,♿,R,판매불가,R",
    ] {
        assert_eq!(read(table).as_deref(), Ok("A:wAxA"), "{table}");
        assert_eq!(import_hall(table, "").plan.unwrap().seating.categories.len(), 1, "{table}");
    }
    assert_eq!(read("A,1,2,♿,3"), Err(Cause::BadSeat));
}

#[test]
fn unknown_notes_are_asked_about_one_by_one() {
    let table = "Row,Seat,Notes\nA,1,Not wheelchair accessible\nA,2,Press\nA,3,press\nA,4,Kill";
    assert_eq!(import_hall(table, "").faults.len(), 2);
    assert_eq!(answered(table, "", &["house=Press"]), Err(Cause::UnknownNote));
    assert_eq!(answered(table, "", &["house=Press", "seat=*"]).as_deref(), Ok("A:Ahhx"));
    assert_eq!(answered(table, "", &["category=Press", "seat=*"]).as_deref(), Ok("A:ABBx"));
    assert_eq!(answered(table, "", &["sold=Press"]), Err(Cause::UnknownMeaning));
}

#[test]
fn a_footnote_that_marks_seats_is_ignored_only_if_the_user_says_so() {
    for table in ["Row,Seat\nA,1\nA,2\n※ A2 판매불가", "A1,A2\n※ A2 판매불가"] {
        assert_eq!(read(table), Err(Cause::UnusedNote));
        assert_eq!(answered(table, "", &["seat=※ A2 판매불가"]).as_deref(), Ok("A:AA"));
    }
    assert_eq!(read("Opera House\nA1+,A2\n+ is a wheelchair space").as_deref(), Ok("A:wA"));
}

#[test]
fn a_line_between_rows_such_as_a_second_halls_name_is_ignored_only_if_the_user_says_so() {
    let table = "1관\nA,1,2\n\n2관\nB,1,2";
    assert_eq!(read(table), Err(Cause::UnusedNote));
    assert_eq!(answered(table, "", &["seat=2관"]).as_deref(), Ok("A:AA/B:AA"));
}

#[test]
fn an_unknown_column_whose_values_differ_between_seats_raises_a_question() {
    let list = |heading: &str, one: &str, two: &str| format!("Row,Seat,{heading}\nA,1,{one}\nA,2,{two}");
    for (table, cause, answer, drawn) in [
        (list("Web", "Y", "N"), Cause::UnusedColumn, "available=3", "A:Ax"),
        (list("PL", "3", "1"), Cause::UnusedColumn, "category=PL", "A:AB"),
        (list("Sponsor", "", "Bank"), Cause::UnusedColumn, "ignore=3", "A:AA"),
        (list("Price", "50", "40"), Cause::PricesInHall, "category=3", "A:AB"),
    ] {
        assert_eq!(read(&table), Err(cause), "{table}");
        assert!(
            import_hall(&table, "").faults[0]
                .candidates
                .iter()
                .any(|one| one.value == answer.replace("PL", "3"))
        );
        assert_eq!(answered(&table, answer, &[]).as_deref(), Ok(drawn));
    }
}

#[test]
fn a_seat_list_with_prices_can_be_its_own_price_table() {
    let table = "Row,Seat,Price\nA,1,50 €\nA,2,40 €";
    let plan = ImportResult::from_files(table, Some(table.as_bytes()), &PriceHints::default()).plan.unwrap();
    assert_eq!(Vec::from_iter(plan.details.seat_prices.values().map(|price| price.amount)), [5_000, 4_000]);
}

#[test]
fn a_line_can_be_a_range_of_seats() {
    for table in [
        "Row,From,To\nA,1,3\nB,2,3",
        "No,열,시작번호,끝번호,좌석수\n1,A,1번,3번,3\n2,B,3,2,2",
        "Row,First seat,Last seat\nA,A1,A3\nB,B2,B3",
    ] {
        assert_eq!(seat_ids(table), "A1 A2 A3 B2 B3", "{table}");
    }
    assert_eq!(seat_ids("Row,From,To,Seats\nA,5,1,3\nA,101,102,2\nA,2,6,3"), "A5 A3 A1 A101 A102 A2 A4 A6");
    assert_eq!(answered("Fila,Desde,Hasta\nA,1,2\nB,1,2", "row=1 seat=2", &[]), Err(Cause::UnusedColumn));
    assert_eq!(
        answered("Fila,Desde,Hasta\nA,1,2\nB,1,2", "row=1 seat=2 to=3", &[]).as_deref(),
        Ok("A:AA/B:AA")
    );
    for (line, cause) in [
        ("A,1,,", Cause::BadRange),
        ("A,1,20,18", Cause::WrongCount),
        ("A,1,4000000000,", Cause::TooManySeats),
    ] {
        assert_eq!(read(&format!("Row,From,To,Count\n{line}")), Err(cause));
    }
}

#[test]
fn a_number_at_a_rows_end_that_could_be_a_seat_or_a_seat_count_is_asked_about() {
    for (table, end) in [
        ("A,8,7,6,5,,4", "last"),
        ("A,8,7,6,5,4\nB,8,7,6,5,4", "last"),
        ("A,1,2,3,,,4\nB,1,2,3,4,,5", "last"),
        ("A,4,5,6,7,8", "first"),
    ] {
        assert_eq!(read(table), Err(Cause::CountOrSeat), "{table}");
        let seats = |meaning| answered(table, "", &[&format!("{meaning}={end}-number")]).unwrap();
        assert!(seats("gap").ends_with(":AAAA") && !seats("seat").ends_with(":AAAA"), "{table}");
    }
    assert_eq!(seat_ids(",,,,좌석수\nA,1,2,3,4"), "A1 A2 A3");
    assert_eq!(seat_ids("Row,1,2,3,Total\nA,R,R,R,3"), "A1 A2 A3");
    assert_eq!(seat_ids("A,5,3,1,2,4,6"), "A5 A3 A1 A2 A4 A6");
}

#[test]
fn an_obstacle_that_spans_several_seats_does_not_become_a_category() {
    let grid = |word: &str| format!("Row,1,2,3,4,5\nA,R,R,R,R,R\nB,R,{word},{word},{word},R");
    assert_eq!(read(&grid("음향콘솔")).as_deref(), Ok("A:AAAAA/B:A   A"));
    assert_eq!(read(&grid("VIP")).as_deref(), Ok("A:AAAAA/B:ABBBA"));
    assert_eq!(read(&grid("Regie")), Err(Cause::ObstacleOrSeat));
    for (word, meaning, row) in
        [("Regie", "gap", "A   A"), ("Regie", "category", "ABBBA"), ("x", "blocked", "AxxxA")]
    {
        assert_eq!(
            answered(&grid(word), "", &[&format!("{meaning}={word}")]),
            Ok(format!("A:AAAAA/B:{row}"))
        );
    }
}
