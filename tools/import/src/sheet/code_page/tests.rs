use encoding_rs::{WINDOWS_1250, WINDOWS_1251};

use super::*;

fn saved_as(encoding: &'static Encoding, text: &str) -> Vec<u8> {
    let (bytes, _, is_lossy) = encoding.encode(text);
    assert!(!is_lossy, "{} must be able to represent {text}", encoding.name());
    bytes.into_owned()
}

fn hall_with(categories: &str) -> String {
    let seats = (1..).zip(categories.split('|')).map(|(seat, category)| format!("A{seat},{category}\r\n"));
    format!("Seat,Category\r\n{}", String::from_iter(seats))
}

#[track_caller]
fn assert_read(encoding: &'static Encoding, table: &str) {
    assert_eq!(decode(&saved_as(encoding, table)).as_deref(), Some(table));
}

#[test]
fn a_korean_schedule_is_read_with_hanja_and_rare_syllables() {
    for title in ["겨울 기차", "겨울 기차(冬)", "똠얌꿍 여행", "英雄本色", "기생충(寄生蟲) 無間道", "뷁"]
    {
        assert_read(EUC_KR, &format!("영화,상영관,날짜,시작\r\n{title},1관,2036-04-01,19:00\r\n"));
    }
}

#[test]
fn a_korean_heading_outweighs_any_number_of_hanja() {
    assert_read(EUC_KR, "구분,大人,小人\r\nPrime,9000,7000\r\n");
}

#[test]
fn a_single_korean_word_or_sign_is_read() {
    for categories in ["R석", "A층B", "1관|샾", "○|■", "Ａ"] {
        assert_read(EUC_KR, &hall_with(categories));
    }
}

#[test]
fn western_words_are_read_even_if_they_are_valid_in_an_east_asian_encoding() {
    let words =
        ["Äußere Loge", "Größe", "Director’s Cut", "ŒUVRE", "A–C", "SEÇÃO", "Seção", "20°C", "€\u{a0}50"];
    for categories in words.into_iter().chain(["Amélie|Señor|Brødre", "“Dune”", "Schüler „ermäßigt“"])
    {
        assert_read(WINDOWS_1252, &hall_with(categories));
    }
}

#[test]
fn a_japanese_hall_is_read() {
    for categories in ["アリーナ", "指定席|自由席|車椅子", "S席|A席|スタンド"] {
        assert_read(SHIFT_JIS, &hall_with(categories));
    }
}

#[test]
fn a_few_kanji_are_refused_however_often_they_are_repeated() {
    for categories in ["S席|A席", "2階", "1列", "一般", "A館", "東|ｱﾘｰﾅ", &["S席"; 500].join("|")]
    {
        assert_eq!(decode(&saved_as(SHIFT_JIS, &hall_with(categories))), None, "{categories}");
    }
}

#[test]
fn other_languages_are_not_taken_for_korean_or_western() {
    for (encoding, categories) in [
        (GBK, "一等座|二等座|贵宾席|普通区"),
        (BIG5, "貴賓席|普通區"),
        (WINDOWS_1250, "Přízemí|Balkón"),
        (WINDOWS_1251, "Партер|Балкон"),
    ] {
        assert_eq!(decode(&saved_as(encoding, &hall_with(categories))), None, "{categories}");
    }
}
