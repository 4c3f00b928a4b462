use std::io::Write;

use usher_events::time::Timestamp;
use zip::write::{SimpleFileOptions, ZipWriter};

use super::*;
use crate::files::ImportResult;
use crate::halls::tests::rows_of;
use crate::prices::{PriceHints, TableMapping};
use crate::schedule::ScheduleCheck;

const RELATIONSHIPS_NAMESPACE: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
const SAMPLE_HALL_TABLE: &str = "Row|Seat|Category\nA|1|Prime\nA|2|Prime\n\nB|1|R석";

fn zip_archive(parts: &[(String, String)]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in parts {
        zip.start_file(name, SimpleFileOptions::default().compression_level(Some(1))).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

/// Builds a workbook from sheets, each given as its name and its rows in XML, and from other archive parts.
fn workbook(sheets: &[(&str, &str)], others: &[(&str, &str)]) -> Vec<u8> {
    let link = |id, kind, target: &str| {
        format!(r#"<Relationship Id="r{id}" Type="{RELATIONSHIPS_NAMESPACE}/{kind}" Target="{target}"/>"#)
    };
    let (mut parts, mut listed, mut links) = (Vec::new(), String::new(), String::new());
    for (id, (name, rows)) in sheets.iter().enumerate() {
        let path = format!("worksheets/sheet{id}.xml");
        listed.push_str(&format!(r#"<sheet name="{name}" sheetId="{id}" r:id="r{id}"/>"#));
        links.push_str(&link(id, "worksheet", &path));
        let (rows, after) = rows.split_once("</sheetData>").unwrap_or((rows, ""));
        parts.push((
            format!("xl/{path}"),
            format!("<worksheet><sheetData>{rows}</sheetData>{after}</worksheet>"),
        ));
    }
    let root = link(0, "officeDocument", "xl/workbook.xml");
    let fixed = [
        ("_rels/.rels", format!("<Relationships>{root}</Relationships>")),
        ("xl/_rels/workbook.xml.rels", format!("<Relationships>{links}</Relationships>")),
        (
            "xl/workbook.xml",
            format!(r#"<workbook xmlns:r="{RELATIONSHIPS_NAMESPACE}"><sheets>{listed}</sheets></workbook>"#),
        ),
    ];
    parts.extend(fixed.map(|(name, text)| (name.to_owned(), text)));
    parts.extend(others.iter().map(|(name, text)| ((*name).to_owned(), (*text).to_owned())));
    zip_archive(&parts)
}

/// Converts a table with `|` between its cells to sheet XML. Numbers become number cells, and XML is passed
/// through.
fn rows_xml(table: &str) -> String {
    let cell = |text: &str| match text.parse::<f64>() {
        Ok(_) => format!("<c><v>{text}</v></c>"),
        _ if text.starts_with('<') => text.to_owned(),
        _ => format!(r#"<c t="inlineStr"><is><t>{text}</t></is></c>"#),
    };
    table.lines().map(|line| format!("<row>{}</row>", String::from_iter(line.split('|').map(cell)))).collect()
}

fn first_hall_error(bytes: Vec<u8>) -> String {
    ImportResult::from_files(bytes, None, &PriceHints::default()).faults[0].to_string()
}

#[test]
fn a_hall_and_its_prices_are_read_from_the_chosen_sheets_as_from_csv() {
    let prices = rows_xml("2027; \"draft\"\n\nCategory|Price (KWD)\nPrime|1.234\nR석|19.499999999999996");
    let both = workbook(&[("Hall", &rows_xml(SAMPLE_HALL_TABLE)), ("Empty", ""), ("Prices", &prices)], &[]);
    let mut mapping = TableMapping::default();
    let read =
        |mapping: &TableMapping| ImportResult::read(&both, Some(&both), &PriceHints::default(), mapping);
    assert!(read(&mapping).faults[0].problem.ends_with("Candidates: Hall (`Hall`), Prices (`Prices`)"));
    mapping.hall.plan_sheet = Some("Hall".to_owned());
    assert_eq!(read(&mapping).faults[0].candidates[1].field, MappingField::PricesSheet);
    mapping.prices_sheet = Some("Prices".to_owned());
    let csv = ImportResult::from_files(
        SAMPLE_HALL_TABLE,
        Some("Prime;1,2340 KWD\nR석;19,5 KWD".as_bytes()),
        &PriceHints::default(),
    );
    assert_eq!(csv.plan.as_ref().unwrap().details.category_prices["Prime"].amount, 1_234);
    let read = read(&mapping);
    assert_eq!((read.plan, read.ignored_lines), (csv.plan, vec![1]));
}

/// Cell formats 1 to 4 are grey, yellow, struck through, and a number followed by `만원`.
const STYLES: &str = r#"<styleSheet><numFmts><numFmt numFmtId="164" formatCode="0&quot;만원&quot;"/></numFmts>
    <fonts><font></font><font><strike/></font></fonts>
    <fills><fill><patternFill patternType="none"/></fill>
    <fill><patternFill patternType="solid"><fgColor rgb="FF999999"/></patternFill></fill>
    <fill><patternFill patternType="solid"><fgColor rgb="FFFFFF00"/></patternFill></fill></fills>
    <cellXfs><xf numFmtId="0"/><xf fillId="1"/><xf fillId="2"/><xf fontId="1"/><xf numFmtId="164"/></cellXfs></styleSheet>"#;

fn styled(style: u8, text: &str) -> String {
    format!(r#"<c s="{style}" t="inlineStr"><is><t>{text}</t></is></c>"#)
}

fn with_merge(table: &str, range: &str) -> String {
    format!(r#"{}</sheetData><mergeCells><mergeCell ref="{range}"/></mergeCells>"#, rows_xml(table))
}

/// Imports the hall, and returns its rows as the CLI draws them or the first error's cause. If `answers` is set, each
/// question gets its first suggested answer.
fn drawn_hall(sheet: &str, others: &[(&str, &str)], answers: bool) -> Result<String, Cause> {
    let bytes = workbook(&[("Hall", sheet)], &[others, &[("xl/styles.xml", STYLES)]].concat());
    let mut mapping = TableMapping::default();
    let read = |mapping: &TableMapping| ImportResult::read(&bytes, None, &PriceHints::default(), mapping);
    for fault in read(&mapping).faults.iter().filter(|_| answers) {
        let MappingCandidate { field, value, .. } = &fault.candidates[0];
        if *field == MappingField::PlanSheet {
            mapping.hall.plan_sheet = Some(value.clone());
        } else {
            mapping.hall.plan_marks.push(value.clone());
        }
    }
    let ImportResult { plan, faults, .. } = read(&mapping);
    plan.map(|plan| rows_of(&plan)).ok_or_else(|| faults[0].cause)
}

#[test]
fn hidden_or_struck_through_seats_stop_the_import_instead_of_going_on_sale() {
    let hidden = rows_xml("Seat\nA1\nA2") + &rows_xml("A3").replace("<row>", r#"<row hidden="1">"#);
    assert_eq!(drawn_hall(&hidden, &[], false), Err(Cause::HiddenCells));
    assert_eq!(drawn_hall(&hidden, &[], true).as_deref(), Ok("A:AA"));
    let struck = rows_xml(&format!("A1|{}", styled(3, "A2")));
    assert_eq!(drawn_hall(&struck, &[], false), Err(Cause::StruckThrough));
}

#[test]
fn a_seat_colour_raises_a_question_unless_it_is_in_a_legend_or_only_decorative() {
    let (grey, yellow) = (|text: &str| styled(1, text), |text: &str| styled(2, text));
    for table in [format!("A1|{}|A3", grey("A2")), format!("Seat\nA1\n{}\nA3", grey("A2"))] {
        assert_eq!(drawn_hall(&rows_xml(&table), &[], false), Err(Cause::UnknownColor));
        assert_eq!(drawn_hall(&rows_xml(&table), &[], true).as_deref(), Ok("A:AxA"));
    }
    for (table, drawn) in [
        (
            format!("A1|{}|{}\n\n{}|판매불가|{}|휠체어석", grey("A2"), yellow("A3"), grey(""), yellow("")),
            "A:Axw",
        ),
        (format!("Seat|Category\nA1|{}\nA2|{}", grey("R"), yellow("S")), "A:AB"),
        (format!("Seat\nA1\n{}\nA3\n{}", grey("A2"), grey("A4")), "A:AAAA"),
    ] {
        assert_eq!(drawn_hall(&rows_xml(&table), &[], false).as_deref(), Ok(drawn), "{table}");
    }
}

fn comment_parts(cell: &str, text: &str) -> [(&'static str, String); 2] {
    let link = format!(
        r#"<Relationships><Relationship Id="c" Type="{RELATIONSHIPS_NAMESPACE}/comments" Target="../comments1.xml"/></Relationships>"#
    );
    let comments =
        format!("<comments><comment ref=\"{cell}\"><text><t>{text}</t></text></comment></comments>");
    [("xl/worksheets/_rels/sheet0.xml.rels", link), ("xl/comments1.xml", comments)]
}

#[test]
fn a_comment_is_a_note_about_its_seat_and_elsewhere_in_a_hall_raises_a_question() {
    for (cell, expected) in
        [("C1", Ok("A:AxA")), ("A1", Err(&Cause::UnusedNote)), ("B7", Err(&Cause::UnusedNote))]
    {
        let parts = comment_parts(cell, "Box office:\nKill");
        let parts = parts.each_ref().map(|(name, xml)| (*name, xml.as_str()));
        assert_eq!(drawn_hall(&rows_xml("A|1|2|3"), &parts, false).as_deref(), expected, "{cell}");
    }
}

#[test]
fn a_comment_anywhere_in_a_schedule_raises_a_question() {
    for cell in ["A1", "D3", "A2", "F9"] {
        let parts = comment_parts(cell, "private hire");
        let parts = parts.each_ref().map(|(name, xml)| (*name, xml.as_str()));
        let file = workbook(&[("Week", &rows_xml("Film|Hall|Date|Start\n\nA|1|2036-03-14|19:00"))], &parts);
        let check = ScheduleCheck::new(
            &file,
            Default::default(),
            &Default::default(),
            &Default::default(),
            Timestamp(0),
        );
        let fault = serde_json::to_value(check).unwrap()["faults"][0].take();
        assert_eq!([&fault["cause"], &fault["values"][0]], ["unread-comment", "private hire"], "{cell}");
    }
}

#[test]
fn a_merged_cell_applies_to_every_row_and_column_that_it_covers() {
    for (sheet, drawn) in
        [(with_merge("Row|Seat\nA|1\n|2", "A2:A3"), "A:AA"), (with_merge("Row|1|2|3\nA|R", "B2:D2"), "A:AAA")]
    {
        assert_eq!(drawn_hall(&sheet, &[], false).as_deref(), Ok(drawn));
    }
    let prices = with_merge("등급|성인|청소년\nR석|<c s=\"4\"><v>17</v></c>", "B2:C2");
    let prices = workbook(&[("Prices", &prices)], &[("xl/styles.xml", STYLES)]);
    let read = ImportResult::from_files(SAMPLE_HALL_TABLE, Some(&prices), &PriceHints::default());
    assert_eq!(Vec::from_iter(read.prices.iter().map(|line| line.price.to_string())), ["170000 KRW"; 2]);
}

#[test]
fn errors_name_unusable_cells_and_unsupported_archive_formats() {
    let styles = r#"<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>"#;
    for (cell, start) in [
        (r#"<c t="e"><v>#REF!</v></c>"#, "cell B2 has the error #REF!"),
        ("<c><f>B1+1</f></c>", "cell B2 has a formula without a result"),
        (r#"<c s="1"><v>46024</v></c>"#, "line 2: `2026-01-02` is not a seat"),
        (r#"<c s="1"><v>1e300</v></c>"#, "line 2: "),
    ] {
        let sheet = rows_xml(&format!("Row|Seat\nA|{cell}"));
        let error = first_hall_error(workbook(&[("Hall", &sheet)], &[("xl/styles.xml", styles)]));
        assert!(error.starts_with(start), "{error}");
    }
    assert!(
        first_hall_error(zip_archive(&[("content.xml".to_owned(), String::new())])).contains("OpenDocument")
    );
    assert!(first_hall_error(workbook(&[], &[])[..100].to_vec()).contains("not a readable xlsx"));
}

#[test]
fn workbooks_that_would_fill_the_memory_are_refused() {
    let strings = |text: &str| format!("<sst><si><t>{text}</t></si></sst>");
    let with_strings = |sheet: &str, size| {
        workbook(&[("Hall", sheet)], &[("xl/sharedStrings.xml", &strings(&"x".repeat(size)))])
    };
    let styles = format!(
        "<styleSheet>{}<cellXfs>{}</cellXfs></styleSheet>",
        " ".repeat(BYTES_PER_MB),
        "<xf/>".repeat(999)
    );
    let far_right = String::from_iter((1..999).map(|row| format!(r#"<c r="XFD{row}"><v>1</v></c>"#)));
    let entries = format!("<sheets>{}</sheets>", r#"<x:sheet r:id="r0"/>"#.repeat(2_000));
    let link = format!(r#"<Relationship Id="r0" Target="{}"/>"#, "x".repeat(BYTES_PER_MB / 8));
    for bytes in [
        workbook(&[("Hall", "")], &[("xl/book.xml", &entries), ("xl/_rels/book.xml.rels", &link)]),
        with_strings("", 9 * BYTES_PER_MB),
        with_strings(&r#"<c t="s"><v>0</v></c>"#.repeat(10_000), BYTES_PER_MB),
        workbook(&[("Hall", "")], &[("xl/styles.xml", &styles)]),
        workbook(&[("Hall", &far_right)], &[]),
    ] {
        assert!(first_hall_error(bytes).starts_with("the workbook is too large"));
    }
    let corners = r#"<c r="A1"><v>1</v></c><c r="XFD1048576"><v>1</v></c>"#;
    assert!(first_hall_error(workbook(&[("Hall", corners)], &[])).starts_with("the table has more than"));

    // The first entry of the central directory is the sheet. Its unpacked size is at offset 24.
    let declaring = |size: u32| {
        let mut bytes = workbook(&[("Hall", &rows_xml(SAMPLE_HALL_TABLE))], &[]);
        let at = bytes.windows(4).position(|mark| mark == b"PK\x01\x02").unwrap() + 24;
        bytes[at..at + 4].copy_from_slice(&size.to_le_bytes());
        ImportResult::from_files(bytes, None, &PriceHints::default()).faults[0].cause
    };
    assert_eq!(declaring(1 << 30), Cause::WorkbookTooLarge);
    assert!(matches!(declaring(10), Cause::WorkbookTooLarge | Cause::BrokenWorkbook));
}
