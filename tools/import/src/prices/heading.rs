//! Infers a price table column's contents from its heading, in English, German and Korean.

use super::{amount, normalize_name};
use crate::sheet::is_hangul;

/// What a price table column holds, according to its heading.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ColumnRole {
    Category,
    Seat,
    /// A column of row names, which tell seats with the same number apart.
    Row,
    /// A column of sections or floors, in a table that also has row and seat columns.
    Section,
    /// A column of names that may be categories or seats.
    CategoryOrSeat,
    Price,
    /// A column with the prices of one ticket type.
    TicketTypePrice,
    /// A column of ticket type names.
    TicketType,
    Currency,
    /// A column of numbers that are not prices, such as counts or ids.
    OtherNumber,
    Note,
    Unknown,
}

const CATEGORY_WORDS: &str = "category categories class grade tier level band zone section catégorie kategorie \
    preiskategorie preisgruppe 등급 구분 구역";
const PRICE_WORDS: &str = "amount price prices cost fare preis preise betrag prix precio prezzo preço prijs pris cena \
    가격 금액 요금 판매가 정가 단가 관람료 입장료 価格 料金 价格 票价";
/// Words that mean a price alone or in `Ticket amount`, but not in `Discount amount`.
pub(super) const AMOUNT_WORDS: &str = "amount betrag 금액";
pub(crate) const TOTAL_WORDS: &str =
    "total totals subtotal grandtotal sum summe gesamt 합계 총계 소계 계 총합 총액";
const TICKET_TYPE_HEADING_WORDS: &str = "type tickettype ticketart tarif 권종 대상";
pub(crate) const NOTE_WORDS: &str = "note notes comment comments description remark remarks memo info details \
    bemerkung bemerkungen hinweis beschreibung 비고 설명 메모 참고 특이사항";
/// Headings of a column of seat counts.
pub(crate) const COUNT_WORDS: &str = "count seats seatcount capacity anzahl plätze 좌석수 석수 객석수";
const NON_PRICE_NUMBER_WORDS: &str = "no nr number # id code seats row rows count capacity quantity qty sold revenue color \
    colour date anzahl plätze reihe 번호 순번 연번 코드 좌석수 수량 매수 인원 매출 날짜";
/// Words for surcharges. They do not mean a price on their own, but `Price + fee` does.
const SURCHARGE_WORDS: &str = "fee fees tax vat gst gebühr mwst 수수료 부가세";
pub(super) const FULL_PRICE_TYPE_WORDS: &str = "adult adults standard regular full general normal erwachsene \
    erwachsener vollpreis normalpreis 성인 일반 어른 대인";
pub(super) const REDUCED_TYPE_WORDS: &str = "youth teen junior child children kid kids infant student students senior \
    seniors concession concessions reduced disabled member members veteran veterans ermäßigt ermässigt jugendliche \
    kind kinder schüler studenten senioren 청소년 학생 대학생 중고생 어린이 아동 소인 유아 경로 시니어 우대 경로우대 장애인 \
    국가유공자 유공자 군인 회원";
/// Words that may accompany a ticket type's name, as in `Child under 12`.
const QUALIFIER_WORDS: &str = "under over and or to years ticket tickets ab bis 만 이상 이하 미만";
const DISCOUNT_WORDS: &str = "% discount off rabatt 할인 할인액 할인율";
/// ISO 4217 codes that are also English words or abbreviations.
const WORD_LIKE_CURRENCY_CODES: &str = "all bob cup gel mad mop pen sos std top try";

const EXACT_HEADING_ROLES: [(ColumnRole, &str); 7] = [
    (ColumnRole::Row, "row rowname rownumber rowno reihe 열 행 열번호"),
    (ColumnRole::Category, CATEGORY_WORDS),
    (ColumnRole::Seat, "seat seatguid seatid seatno seatnumber platz sitz sitzplatz 좌석 좌석번호"),
    (ColumnRole::CategoryOrSeat, "name categoryorseat categoryseat categoryname 이름 등급명"),
    (ColumnRole::Price, PRICE_WORDS),
    (ColumnRole::TicketType, TICKET_TYPE_HEADING_WORDS),
    (ColumnRole::Currency, "currency währung 통화"),
];

/// Splits `text` into lower-case words, also at camel case: `priceCents` has two.
pub(crate) fn words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut after_lower = false;
    for c in text.chars() {
        if after_lower && c.is_uppercase() {
            spaced.push(' ');
        }
        after_lower = c.is_lowercase();
        spaced.push(if "()[]（）_/:.,;-*·※".contains(c) { ' ' } else { c });
    }
    normalize_name(&spaced).split_whitespace().map(str::to_owned).collect()
}

pub(crate) fn is_in_word_list(word: &str, known: &str) -> bool {
    known.split(' ').any(|known| known == word)
}

/// Returns whether any word of `text` is in the space-separated list `known`, or is a Korean compound that contains a
/// noun from that list.
pub(crate) fn mentions(text: &str, known: &str) -> bool {
    let is_in = |word: &str, known: &str| {
        word == known || (known.len() > 3 && known.contains(is_hangul) && word.contains(known))
    };
    words(text).iter().any(|word| known.split(' ').any(|known| is_in(word, known)))
}

fn is_ticket_type_word(word: &str) -> bool {
    is_in_word_list(word, FULL_PRICE_TYPE_WORDS) || is_in_word_list(word, REDUCED_TYPE_WORDS)
}

/// Returns whether `word` is in the list, or is a Korean compound that ends in a listed noun: 좌석등급 is a 등급.
pub(super) fn matches_word_list(word: &str, known: &str) -> bool {
    known.split(' ').any(|known| known == word || (!known.is_ascii() && word.ends_with(known)))
}

/// Splits a cell into the text before a bracket and the text inside it.
fn split_at_bracket(cell: &str) -> (&str, &str) {
    let (outer, inner) = cell.split_once(['(', '[', '（']).unwrap_or((cell, ""));
    (outer.trim(), inner.trim().trim_end_matches([')', ']', '）']))
}

/// Returns the role of a heading that consists of exactly one known term.
pub(super) fn exact_role(cell: &str) -> Option<ColumnRole> {
    let whole = words(split_at_bracket(cell).0).concat();
    EXACT_HEADING_ROLES.iter().find(|(_, known)| is_in_word_list(&whole, known)).map(|(role, _)| *role)
}

pub(super) fn heading_role(cell: &str) -> ColumnRole {
    if !ticket_type_words(cell).is_empty() {
        return ColumnRole::TicketTypePrice;
    }
    if let Some(role) = exact_role(cell) {
        return role;
    }

    // A heading's last noun decides its role: `Price category` holds categories, and
    // `Category price per seat` holds prices.
    let mut nouns = words(split_at_bracket(cell).0);
    let end = nouns.iter().position(|word| is_in_word_list(word, "per pro for with without incl excl inkl"));
    nouns.truncate(end.unwrap_or(nouns.len()));

    let ends_in = |known| nouns.last().is_some_and(|word| matches_word_list(word, known));
    let by_noun = [
        (ColumnRole::Category, CATEGORY_WORDS),
        (ColumnRole::TicketType, TICKET_TYPE_HEADING_WORDS),
        (ColumnRole::Note, NOTE_WORDS),
        (ColumnRole::OtherNumber, NON_PRICE_NUMBER_WORDS),
    ];
    if let Some((role, _)) = by_noun.into_iter().find(|(_, known)| ends_in(known)) {
        role
    } else if nouns.iter().any(|word| matches_word_list(word, PRICE_WORDS))
        || !amount::currency_codes(cell).is_empty()
    {
        ColumnRole::Price
    } else if ends_in(SURCHARGE_WORDS) {
        ColumnRole::OtherNumber
    } else {
        ColumnRole::Unknown
    }
}

/// Returns whether a heading marks a price column. `Remaining`, `Discount amount` and `Price (%)` do not.
pub(crate) fn is_price_heading(cell: &str) -> bool {
    let outer = words(split_at_bracket(cell).0);
    let is_ticket =
        |text: &str| text.is_empty() || is_in_word_list(text, "ticket seat gross net 티켓 좌석 판매");
    let is_price =
        |(at, word): (usize, &String)| match AMOUNT_WORDS.split(' ').find_map(|noun| word.strip_suffix(noun))
        {
            Some(stem) => is_ticket(&(outer[..at].concat() + stem)),
            None => {
                matches_word_list(word, PRICE_WORDS)
                    || is_in_word_list(word, "tarif tariff admission eintritt")
                    || ["price", "preis", "preise"].iter().any(|noun| word.ends_with(noun))
            }
        };
    // A percent sign after a number, as in `incl. 19% VAT`, does not make the column a percentage.
    let is_percentage =
        cell.match_indices('%').any(|(at, _)| !cell[..at].trim_end().ends_with(char::is_numeric));
    let is_currency = !amount::currency_codes(cell.trim_matches(['(', ')', '[', ']'])).is_empty();
    !is_percentage && (is_currency || outer.iter().enumerate().any(is_price))
}

/// Extracts a ticket type's name from a heading: `Youth` from `Youth price (EUR)` and `Price (Youth)`. The
/// result may be empty.
pub(super) fn ticket_type_name(cell: &str) -> String {
    let without_money = |text: &str| {
        let tokens = text.split(|c: char| c.is_whitespace() || "_,".contains(c));
        let tokens = tokens.filter(|token| {
            !is_in_word_list(&normalize_name(token), PRICE_WORDS) && currency_in_heading(token).is_none()
        });
        let tokens = tokens.map(|token| {
            let stem = ["요금", "가격"].iter().find_map(|noun| token.strip_suffix(noun));
            let stem = stem.or_else(|| token.strip_suffix('가').filter(|stem| is_ticket_type_word(stem)));
            stem.unwrap_or(token)
        });
        Vec::from_iter(tokens.filter(|token| !token.is_empty())).join(" ")
    };
    let (outer, inner) = split_at_bracket(cell);
    let is_unit = super::unit::unit_in_heading(inner).is_some();
    match (without_money(outer), without_money(if is_unit { "" } else { inner })) {
        (outer, inner) if outer.is_empty() || inner.is_empty() => outer + &inner,
        (outer, inner) => format!("{outer} ({inner})"),
    }
}

/// Returns the known ticket type words in `cell`. Returns none if the cell also has unrelated words, as in
/// `Adult weekend` or `Youth discount`.
pub(super) fn ticket_type_words(cell: &str) -> Vec<String> {
    let name = ticket_type_name(cell);
    let (outer, inner) = split_at_bracket(&name);
    let (types, rest): (Vec<_>, Vec<_>) =
        words(outer).into_iter().partition(|word| is_ticket_type_word(word));
    let is_plain =
        rest.iter().all(|word| is_in_word_list(word, QUALIFIER_WORDS) || word.contains(char::is_numeric))
            && !words(inner).iter().any(|word| {
                is_in_word_list(word, DISCOUNT_WORDS) || matches_word_list(word, NON_PRICE_NUMBER_WORDS)
            });
    if is_plain { types } else { Vec::new() }
}

/// The currency sign or code in a heading such as `Price (EUR)`.
pub(super) fn currency_in_heading(cell: &str) -> Option<String> {
    words(cell).into_iter().find_map(|word| {
        let sign = if is_in_word_list(&word, "백원 천원 만원 百원 千원 萬원 万원") {
            "원".to_owned()
        } else {
            word.to_uppercase()
        };
        let is_meant = !is_in_word_list(&word, WORD_LIKE_CURRENCY_CODES)
            || cell.trim_end_matches([')', ']']).ends_with(&sign);
        (is_meant && !amount::currency_codes(&sign).is_empty()).then_some(sign)
    })
}

/// The currency that a title or footnote such as `All prices in EUR` declares for the whole table.
pub(super) fn declared_currency(note: &str) -> Option<String> {
    match &words(note)[..] {
        [only] => currency_in_heading(only),
        words => {
            let mut declaring = words
                .windows(2)
                .filter(|pair| is_in_word_list(&pair[0], "in currency unit währung 단위 통화"));
            declaring.find_map(|pair| currency_in_heading(&pair[1]))
        }
    }
}
