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

#[test]
fn western_signs_are_read_beside_words_and_numbers() {
    let quoted = ["« # »", "«\u{a0}#\u{a0}»", "«#»", "»#«", "‹#›", "“#”", "‘#’", "¿#?", "¡#!"];
    let marked = ["#®", "#™", "© #", "#²", "#…", "• #", "# – 3D", "# — 3D", "#†", "#\u{a0}: 3D"];
    let counted =
        ["# 8½", "# ¾", "# 360°", "# n° 1", "# 5€", "# £5", "# ¥500", "# 5 µm", "# m²", "# 2×2", "# §3"];
    for pattern in quoted.into_iter().chain(marked).chain(counted) {
        for word in ["Club", "Ciné", "Été", "Élève", "Ermäßigt", "Niño", "Sessão", "Città", "Børn", "CAFÉ"]
        {
            let name = pattern.replace('#', word);
            assert_read(WINDOWS_1252, &hall_with(&name));
            assert_read(WINDOWS_1252, &hall_with(&format!("Standard|{name}|12,50\u{a0}€")));
        }
    }
}

#[test]
fn western_signs_are_read_among_the_words_of_several_languages() {
    for categories in [
        "„Club“",
        "‚Club‘",
        "„Große Loge“|Café Crème",
        "„Almodóvar“|Schüler",
        "Manhã®",
        "Kind¹|¹ bis 12 Jahre",
        "Étudiant|Carte Ciné®",
        "IMAX®3D|Dolby Atmos™|L’«\u{a0}Été\u{a0}»",
        "Amélie®|¡Átame!|Brødre|8½|Das weiße Band",
    ] {
        assert_read(WINDOWS_1252, &hall_with(categories));
    }
}

#[test]
fn signs_do_not_make_another_language_western() {
    for (encoding, categories) in [
        (WINDOWS_1250, "„Dítě“"),
        (WINDOWS_1250, "„Felnőtt“"),
        (WINDOWS_1250, "Mały|Klub®"),
        (WINDOWS_1250, "Z kartą|« Klub »"),
        (WINDOWS_1250, "Duży|Klub™"),
        (WINDOWS_1250, "Dospělý|Klub®"),
        (WINDOWS_1250, "«Reducere întreagă»"),
        (encoding_rs::WINDOWS_1254, "«Yetişkin»"),
        (encoding_rs::MACINTOSH, "Réduit|• Club"),
        (WINDOWS_1251, "«Клуб»"),
        (SHIFT_JIS, "土"),
        (SHIFT_JIS, "ｼﾆｱ"),
    ] {
        assert_eq!(decode(&saved_as(encoding, &hall_with(categories))), None, "{categories}");
    }
}

#[test]
fn letters_saved_for_ms_dos_are_not_taken_for_signs() {
    let names: [&[u8]; 3] = [b"R\x82duit", b"Gr\x94\xe1e", b"Erm\x84\xe1igt"];
    for name in names {
        assert_eq!(decode(&[b"Seat,Category\r\nA1,", name].concat()), None, "{}", name.escape_ascii());
    }
}

#[test]
fn everyday_korean_is_read_with_any_hanja_and_signs() {
    for word in ["성인", "경로", "청소년", "멤버십", "커플석", "조조 할인"] {
        for addition in ["(老)", "(大)", "優待", "|大人|小人|學生", "(金) ※", "★特", "㈜新羅", "① 無料 ℃"]
        {
            assert_read(EUC_KR, &hall_with(&format!("{word}{addition}")));
        }
    }
}

#[test]
fn a_hanja_without_any_korean_word_is_refused() {
    for categories in ["Senior (老)", "Adult (大)", "特"] {
        assert_eq!(decode(&saved_as(EUC_KR, &hall_with(categories))), None, "{categories}");
    }
}

#[test]
fn chinese_ticket_types_are_not_taken_for_korean_with_hanja() {
    for categories in ["成人|学生|老人", "成人票|儿童票|学生票", "普通|会员|优惠", "全价|半价|团体"]
    {
        assert_eq!(decode(&saved_as(GBK, &hall_with(categories))), None, "{categories}");
    }
}
