//! Tests of tables that Excel has saved in the code page of Windows.

use clap::Parser;
use encoding_rs::{GBK, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252};

use super::*;

/// A table's file, with the hint that its venue's import has.
#[derive(Clone)]
pub(crate) struct SavedTable {
    pub(crate) bytes: Vec<u8>,
    pub(crate) zone: &'static str,
}

impl<T: AsRef<[u8]>> From<T> for SavedTable {
    fn from(bytes: T) -> Self {
        Self { bytes: bytes.as_ref().to_vec(), zone: "UTC" }
    }
}

impl SavedTable {
    /// Saves `text` at a venue whose Windows uses `encoding`. Returns `None` if that lacks one of its characters.
    pub(crate) fn try_new(encoding: &'static Encoding, text: &str) -> Option<Self> {
        let zones = [
            (EUC_KR, "Asia/Seoul"),
            (SHIFT_JIS, "Asia/Tokyo"),
            (GBK, "Asia/Shanghai"),
            (WINDOWS_1250, "Europe/Prague"),
            (WINDOWS_1251, "Europe/Sofia"),
            (WINDOWS_1252, "Europe/Berlin"),
        ];
        let zone = zones.into_iter().find(|(used, _)| *used == encoding).map_or("UTC", |(_, zone)| zone);

        let (bytes, _, is_lossy) = encoding.encode(text);
        (!is_lossy).then(|| Self { bytes: bytes.into_owned(), zone })
    }

    pub(crate) fn new(encoding: &'static Encoding, text: &str) -> Self {
        Self::try_new(encoding, text).unwrap()
    }

    pub(crate) fn decoding(&self) -> Decoding {
        Decoding::default().in_zones([self.zone])
    }
}

fn hall_with(categories: &str) -> String {
    let seats = (1..).zip(categories.split('|')).map(|(seat, category)| format!("A{seat},{category}\r\n"));
    format!("Seat,Category\r\n{}", String::from_iter(seats))
}

fn chosen(name: &str) -> Decoding {
    Decoding::new(Some(name.parse().unwrap()), None)
}

fn text_of(decoding: Decoding, bytes: &[u8]) -> Result<String, Cause> {
    decoding.decode(bytes).map(|(text, _)| text).map_err(|error| error.cause)
}

#[test]
fn a_short_table_is_read_in_the_encoding_of_its_time_zone() {
    for (encoding, halls) in [
        (EUC_KR, &["R석", "A층B", "1관|샾", "똠얌꿍 여행", "英雄本色", "경로 (老)", "멤버십 ★金"][..]),
        (SHIFT_JIS, &["アリーナ", "指定席|自由席|車椅子", "S席|A席", "2階", "一般"]),
        (WINDOWS_1252, &["Äußere Loge", "Größe", "Director’s Cut", "ŒUVRE", "SEÇÃO", "Amélie|Señor|Brødre"]),
        (GBK, &["一等座|二等座|贵宾席|普通区"]),
        (WINDOWS_1250, &["Přízemí|Balkón"]),
        (WINDOWS_1251, &["Партер|Балкон"]),
    ] {
        for table in halls.iter().map(|categories| hall_with(categories)) {
            let saved = SavedTable::new(encoding, &table);
            assert_eq!(text_of(saved.decoding(), &saved.bytes), Ok(table));
        }
    }
}

#[test]
fn the_language_is_the_hint_only_if_no_time_zone_has_a_country() {
    let table = hall_with("一般");
    let korean = Decoding::new(None, Some(UploadLanguage::Ko));
    let bytes = SavedTable::new(SHIFT_JIS, &table).bytes;
    assert_eq!(text_of(korean.in_zones(["UTC", "Asia/Tokyo"]), &bytes), Ok(table));

    let table = hall_with("R석");
    assert_eq!(text_of(korean.in_zones(["UTC"]), &SavedTable::new(EUC_KR, &table).bytes), Ok(table));
}

#[test]
fn a_table_that_is_not_unicode_is_refused_without_a_hint() {
    let bytes = SavedTable::new(EUC_KR, "영화,상영관,날짜,시작\n겨울 기차,1관,2036-04-01,19:00").bytes;
    let error = Decoding::default().in_zones(["UTC"]).decode(&bytes).unwrap_err();
    assert!(crate::describe_error(error).ends_with("\"CSV UTF-8\", or specify `--encoding`"));
}

#[test]
fn a_command_refuses_a_table_that_is_not_in_the_encoding_of_its_country() {
    for (encoding, categories, zone) in [
        (WINDOWS_1252, "12,50\u{a0}€|Kids™|8,00\u{a0}€", "Europe/Paris"),
        (WINDOWS_1252, "Amélie|Réduit", "Asia/Seoul"),
        (EUC_KR, "겨울 기차|종이 달|상영관|일반석", "Europe/Berlin"),
        (EUC_KR, "겨울 기차|종이 달|상영관|일반석|청소년|해운대|범죄도시", "Asia/Shanghai"),
        (SHIFT_JIS, "指定席|自由席|紙の月|冬の列車|千と千尋の神隠し|アリーナ|シニア", "Asia/Seoul"),
    ] {
        let bytes = SavedTable::new(encoding, &hall_with(categories)).bytes;
        let command = Decoding::default().in_zones([zone]);
        assert_eq!(text_of(command, &bytes), Err(Cause::UnknownEncoding), "{categories}");

        let console = Decoding::new(None, None).in_zones([zone]);
        assert!(text_of(console, &bytes).is_ok(), "the console shows the names and offers other encodings");
    }
}

#[test]
fn a_long_korean_table_is_read_in_korea_however_often_it_repeats_a_short_name() {
    for name in ["R석", "A층", "英雄"] {
        let table = hall_with(
            &(format!("{name}|").repeat(300) + "겨울 기차|종이 달|상영관|일반석|청소년|해운대|범죄도시"),
        );
        let saved = SavedTable::new(EUC_KR, &table);
        assert_eq!(text_of(saved.decoding(), &saved.bytes), Ok(table), "{name}");
    }
}

#[test]
fn utf_8_with_a_row_in_another_encoding_is_refused() {
    let bytes = [hall_with("Bühne|Größe").as_bytes(), b"A3,Cin\xe9"].concat();
    assert_eq!(text_of(Decoding::default().in_zones(["Europe/Berlin"]), &bytes), Err(Cause::InvalidText));
}

#[test]
fn a_polish_table_is_read_in_the_encoding_of_windows_and_not_that_of_the_web() {
    let table = hall_with("Śląska|Loża|Miejsca stojące|Środek");
    let bytes = SavedTable::new(WINDOWS_1250, &table).bytes;
    assert_eq!(text_of(Decoding::default().in_zones(["Europe/Warsaw"]), &bytes), Ok(table));
}

#[test]
fn a_chosen_encoding_overrides_the_guess_but_not_unicode() {
    let table = hall_with("R석");
    let decoding = chosen("CP949").in_zones(["Asia/Tokyo"]);
    assert_eq!(text_of(decoding, &SavedTable::new(EUC_KR, &table).bytes).as_ref(), Ok(&table));

    let (text, legacy) = decoding.decode(table.as_bytes()).unwrap();
    assert_eq!(text, table);
    assert!(legacy.is_none(), "a Unicode table needs no note");
}

#[test]
fn invalid_bytes_are_refused_instead_of_replaced() {
    let western = SavedTable::new(WINDOWS_1252, &hall_with("Ciné")).bytes;
    for name in ["cp949", "cp932", "utf-8"] {
        assert_eq!(text_of(chosen(name), &western), Err(Cause::InvalidText), "{name}");
    }

    let marked = [b"\xef\xbb\xbf", &western[..]].concat();
    assert_eq!(text_of(chosen("windows-1252"), &marked), Err(Cause::InvalidText));
}

#[test]
fn utf_16_without_a_mark_is_refused_with_the_cause() {
    for table in ["Seat\nA1", "좌석\nA1"] {
        let bytes = Vec::from_iter(table.encode_utf16().flat_map(u16::to_le_bytes));
        assert_eq!(text_of(chosen("cp949"), &bytes), Err(Cause::UnmarkedUtf16), "{table}");
    }
}

#[test]
fn an_encoding_that_no_table_can_have_is_refused() {
    #[derive(Parser)]
    struct Arguments {
        #[command(flatten)]
        decoding: Decoding,
    }

    for name in ["ansi", "utf-16le", "iso-2022-kr", ""] {
        let error =
            Arguments::try_parse_from(["usher", "--encoding", name]).map(|it| it.decoding).unwrap_err();
        assert!(error.to_string().contains("such as cp949"), "{error}");
    }
}

#[test]
fn the_note_names_the_encoding_and_shows_the_names_before_the_amounts() {
    let saved = SavedTable::new(EUC_KR, "등급,가격\nR석,\"27,000원\"\nR석,무료\nPrime,1");
    let note =
        |decoding: Decoding| decoding.decode(&saved.bytes).unwrap().1.unwrap().note(Path::new("a.csv"));

    assert_eq!(note(chosen("cp949")), "a.csv: read as EUC-KR: 등급, 가격, R석, 무료, 000원");
    assert!(note(saved.decoding()).starts_with("a.csv: read as EUC-KR, which is a guess: 등급, "));
    assert!(note(saved.decoding()).ends_with("--encoding"));
}
