//! Tests of what `usher schedule import` says about files that are not Unicode.

use clap::Parser;
use encoding_rs::EUC_KR;

use super::*;
use crate::schedule::opening::ImportContext;

const SCHEDULE: &str = "영화,상영관,날짜,시작\n겨울 기차,1관,2027-03-14,19:30";

#[derive(Parser)]
struct Arguments {
    #[command(flatten)]
    files: ImportFiles,
}

/// Imports a schedule, a hall and a price table in CP949, and returns the preview or the errors.
fn import(prices: &str, flags: &str) -> Result<String, String> {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: &str| {
        let file = folder.path().join(name);
        std::fs::write(&file, SavedTable::new(EUC_KR, text).bytes).unwrap();
        file.display().to_string()
    };
    let files = [
        write("week.csv", SCHEDULE),
        format!("--hall=1관={}", write("hall.csv", "Seat,Category\nA1,R석")),
        format!("--prices={}", write("prices.csv", prices)),
    ];
    let arguments = ["usher"].into_iter().chain(files.iter().map(String::as_str)).chain(flags.split(' '));
    let files = Arguments::parse_from(arguments).files;

    ImportContext::default()
        .prepare(OpeningContent::default(), ImportTarget::Draft, &files, now())
        .and_then(|prepared| prepared.plan(Vec::new()))
        .map(|planned| planned.import.preview)
        .map_err(|error| error.to_string())
}

#[test]
fn the_preview_names_each_files_encoding_and_shows_its_names() {
    let preview = import("R석,14000원", "--time-zone=Asia/Seoul").unwrap();

    for (file, names) in
        [("week", "영화, 상영관, 날짜, 시작, 겨울 기차, 1관"), ("hall", "R석"), ("prices", "R석")]
    {
        assert!(
            preview.contains(&format!("{file}.csv: read as EUC-KR, which is a guess: {names}")),
            "{preview}"
        );
    }
}

#[test]
fn a_chosen_encoding_applies_to_all_files() {
    let preview = import("R석,14000원", "--time-zone=Europe/Berlin --encoding=cp949").unwrap();

    assert_eq!(preview.matches(".csv: read as EUC-KR: ").count(), 3, "{preview}");
}

#[test]
fn an_error_names_the_guessed_encodings_and_the_flag() {
    let errors = import("S석,14000원", "--time-zone=Asia/Seoul").unwrap_err();

    for part in ["hall.csv: read as EUC-KR", "prices.csv: read as EUC-KR", "--encoding"] {
        assert!(errors.contains(part), "{errors}");
    }
}
